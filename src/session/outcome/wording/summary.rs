//! Words an outcome as part of a sentence, for a title or an offer.

use super::Wording;
use crate::outcome::obstacle::Obstacle;
use bivalent_engine::sim::{Action, ProcessId, ProcessSet};
use bivalent_wire::words::{Clause, Language, agreeing};
use bivalent_wire::{OutcomeKind, say};

/// The maximum number of blocked processes that are named.
const MAX_NAMED: u32 = 3;

impl Wording<'_> {
    /// False for a service that had nothing to do, and so proves nothing.
    pub fn has_result(&self) -> bool {
        let trial = &self.analysis.trial;
        let is_idle = trial.answer.is_none()
            && trial.lookup.is_none()
            && trial.served.is_empty()
            && self.failed_join().is_none();
        !(self.purpose.is_service() && self.analysis.kind == OutcomeKind::Survived && is_idle)
    }

    /// Returns the outcome's headline, or a clause in its place if it cannot stand in a sentence:
    /// `p1 and p2 are blocked`.
    pub fn clause(&self) -> Option<Clause> {
        let (language, waiting) = (self.language, self.analysis.trial.waiting());
        let is_few = (1..=MAX_NAMED).contains(&waiting.len());
        let is = agreeing(waiting.len(), "is", "are");
        let is_only_action = self.run.scenario().interventions.len() == self.analysis.actions.len();

        Some(match (self.analysis.kind, &self.analysis.obstacle) {
            _ if !self.has_result() => return None,
            _ if let Some(failure) = self.failed_join() => failure,
            (_, Some(Obstacle::LostLookup)) => self.sentence().headline,
            (OutcomeKind::Blocked, Some(Obstacle::TooFew(_) | Obstacle::Fragmented)) => {
                let quorum = self.quorum_word();
                Clause::new(say!(language, "no {quorum} is left", "凑不齐{quorum}"))
            }
            (OutcomeKind::Blocked, Some(Obstacle::NoClient)) => Clause::new(say!(
                language,
                "no process is left to make a request",
                "再也没有进程能发出请求"
            )),
            (OutcomeKind::Blocked, _) if let Some(blockage) = self.blockage() => {
                Clause::new(blockage)
            }
            (OutcomeKind::Blocked, _) if is_few => {
                self.about_group(waiting, say!(language, "{is} blocked", "陷入阻塞"))
            }
            (OutcomeKind::Blocked, _) => {
                Clause::new(say!(language, "the system is blocked", "系统陷入阻塞"))
            }
            _ if let Some(deposing) = self.deposing() => deposing,
            (OutcomeKind::Stalled, _) if self.is_partly_served() => {
                let rest = say!(language, ", but others are still waiting", "，但还有进程在等待");
                self.sentence().headline.followed_by(&rest)
            }
            (OutcomeKind::Stalled, _) if is_few => {
                self.about_group(waiting, say!(language, "{is} still waiting", "仍在等待"))
            }
            (OutcomeKind::Stalled, _) => {
                Clause::new(say!(language, "the wait goes on", "迟迟没有结果"))
            }
            (OutcomeKind::TooLate, _) if is_only_action => {
                Clause::new(say!(language, "the decision is already made", "决定已经做出"))
            }
            (OutcomeKind::Survived, _) if let Some(result) = self.result_of_routed_join() => result,
            (OutcomeKind::Survived, _) if let Some(loser) = self.losing_proposal() => {
                self.achievement(false).followed_by(&loser)
            }
            (OutcomeKind::TooLate | OutcomeKind::Unchanged, _) => self.achievement(true),
            _ => self.sentence().headline,
        })
    }

    /// Returns the end of a title whose action has proposed another value than the one decided.
    fn losing_proposal(&self) -> Option<String> {
        let Action::Input(p, _) = self.analysis.action().filter(|_| self.is_title)? else {
            return None;
        };
        let (wanted, decided) = (self.analysis.start.effects.proposed?, self.now.decided_value()?);
        let name = self.decision(wanted).name;
        (wanted != decided).then(|| {
            say!(self.language, ", although {p} wanted {name}", "，而不是 {p} 想提议的 {name}")
        })
    }

    pub(super) fn about_group(&self, group: ProcessSet, predicate: String) -> Clause {
        match group.iter().next().filter(|_| group.len() == 1) {
            Some(p) => Clause::about(p, predicate),
            None => Clause::new(format!("{} {predicate}", self.names(group))),
        }
    }
}

pub fn takeover(p: ProcessId, language: Language) -> Clause {
    Clause::new(say!(language, "{p} takes over", "由 {p} 接任"))
}
