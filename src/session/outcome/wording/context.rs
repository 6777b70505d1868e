//! The parts of a sentence that say under which conditions it holds.

use super::{Sentence, Wording};
use crate::outcome::analysis::Analysis;
use crate::outcome::obstacle::Obstacle;
use crate::run::Cursor;
use bivalent_engine::run::{Protocol, Purpose};
use bivalent_engine::sim::{Action, ProcessId, ProcessSet};
use bivalent_wire::property::is_assumption;
use bivalent_wire::words::{Clause, agreeing};
use bivalent_wire::{OperationKind, OutcomeKind, VerdictStatus, say};

impl Wording<'_> {
    /// Puts a broken assumption before all other reasons.
    pub fn with_assumption(&self, Sentence { headline, reason }: Sentence) -> Sentence {
        let assumption = self.broken_assumption().map(|it| it.sentence(self.language));
        let assumption = assumption.or_else(|| self.newly_broken_assumption());
        self.explained(headline, &[assumption, Some(reason)])
    }

    /// True if the reason begins with an assumption, which leaves a phone no room for details.
    pub(super) fn states_assumption(&self) -> bool {
        self.broken_assumption().is_some() || self.newly_broken_assumption().is_some()
    }

    /// True if that assumption has no short form, and so leaves even less room.
    pub(super) fn states_assumption_at_length(&self) -> bool {
        self.assumption_at(self.now).is_none() && self.newly_broken_assumption().is_some()
    }

    /// Says which assumption of an overlay the action has broken, although its lookup succeeds.
    fn newly_broken_assumption(&self) -> Option<String> {
        let Analysis { kind, actions, start, side_effects, .. } = self.analysis;
        let has_succeeded = self.purpose == Purpose::Lookup && *kind == OutcomeKind::Survived;
        // The headline already tells of a false suspicion.
        if !has_succeeded || actions.is_empty() || side_effects.suspicion.is_some() {
            return None;
        }

        let is_broken = |cursor: &Cursor, index: usize| {
            let monitor = &cursor.state.monitors()[index];
            is_assumption(monitor.name())
                && monitor.status(cursor.engine()) == VerdictStatus::Impossible
        };
        let monitors = self.now.state.monitors();
        let broken: Vec<usize> =
            (0..monitors.len()).filter(|it| is_broken(self.now, *it)).collect();
        if broken.is_empty() {
            return None;
        }

        let before = Cursor::at(self.run, start.step() - actions.len() as u32);
        if let Some(assumption) = self.assumption_at(self.now) {
            let is_new = self.assumption_at(&before).is_none();
            return is_new.then(|| assumption.sentence(self.language));
        }

        // An assumption that explains no failed lookup has no short form.
        let index = broken.into_iter().find(|it| !is_broken(&before, *it))?;
        Some(monitors[index].verdict(self.now.engine(), self.language).why)
    }

    /// Says which assumption of the algorithm the run has broken.
    pub fn broken_assumption(&self) -> Option<Clause> {
        // An overlay keeps a record of every suspicion, long after it has recovered from it.
        let has_lookup_succeeded = self.purpose == Purpose::Lookup
            && self.analysis.trial.answer.is_some()
            && self.analysis.kind != OutcomeKind::Violated;
        // An injected bug may be the cause, and an assumption would then excuse it.
        let may_be_bug = self.now.scenario.settings.has_bug() && !self.now.violated().is_empty();
        // No number of faulty replicas explains why no client is left.
        let lacks_client = self.analysis.obstacle == Some(Obstacle::NoClient);
        if has_lookup_succeeded || may_be_bug || lacks_client {
            return None;
        }

        // If the action hides a node too, an earlier suspicion may have no part in the lookup.
        let hides_node =
            matches!(self.analysis.action(), Some(Action::Partition(_) | Action::Lag(..)));
        let is_unrelated = self.purpose == Purpose::Lookup
            && hides_node
            && self.now.violated().is_empty()
            && self.assumption_at(&self.analysis.start).is_some();
        self.assumption_at(self.now).filter(|_| !is_unrelated).or_else(|| self.lost_disks())
    }

    fn assumption_at(&self, cursor: &Cursor) -> Option<Clause> {
        let mut monitors = cursor.state.monitors().iter();
        monitors.find_map(|monitor| monitor.broken_assumption(cursor.engine(), self.language))
    }

    fn lost_disks(&self) -> Option<Clause> {
        let engine = self.now.engine();
        // Overlays keep nothing on disk, a program states its own assumptions, and a Byzantine
        // protocol counts such a replica as faulty.
        let relies_on_disks = !matches!(self.purpose, Purpose::Lookup | Purpose::Properties)
            && self.run.scenario().settings.offers_bugs()
            && !self.now.goal.has_clients;
        let lost: ProcessSet = engine.storage_losses().iter().map(|(_, p)| *p).collect();
        if !relies_on_disks || lost.is_empty() {
            return None;
        }

        let (who, disk) = (self.names(lost), agreeing(lost.len(), "its disk", "their disks"));
        let algorithm = self.now.protocol().info().title.say(self.language);
        Some(Clause::new(say!(
            self.language,
            "{who} lost {disk}, and {algorithm} assumes that disks survive",
            "{who} 丢失了磁盘数据，而 {algorithm} 假定磁盘数据不会丢失"
        )))
    }

    /// Names a request that was added to test a service, unless the headline does.
    pub(super) fn added_request(&self) -> Option<String> {
        let (language, trial) = (self.language, &self.analysis.trial);
        if !self.analysis.assumed.is_empty() && self.failed_join().is_none() {
            return Some(match self.purpose {
                _ if let Some(who) = self.owners_of_values() => say!(
                    language,
                    "This assumes a proposal by {who}.",
                    "这里假设 {who} 提议自己的值。"
                ),
                Purpose::Lookup => {
                    say!(language, "This assumes a new lookup.", "这里假设再发起一次查找。")
                }
                _ => say!(language, "This assumes a new request.", "这里假设又来了一个请求。"),
            });
        }

        // The sentence about maintenance matters more.
        let (p, _) = trial.test.filter(|_| self.analysis.repair.is_none())?;
        let is_waiting = trial.answer.is_none() && trial.lookup.is_none();
        (self.is_test() && is_waiting && trial.waiting().contains(p)).then(|| {
            say!(language, "{p}'s request was added as a test.", "{p} 的请求是额外添加的测试请求。")
        })
    }

    /// Names the processes to which the trial has given a value.
    pub(super) fn owners_of_values(&self) -> Option<String> {
        let owners: ProcessSet =
            self.analysis.trial.own_values.iter().map(|it| it.process).collect();
        (!owners.is_empty()).then(|| self.names(owners))
    }

    /// Adds the fate of a request that the action has interrupted. It comes before the success of a
    /// request that nobody asked for.
    pub(super) fn with_interrupted_request(&self, sentence: Sentence) -> Sentence {
        let Some(fate) = self.interrupted_request() else { return sentence };
        let Sentence { headline, reason } = sentence;

        if self.analysis.kind == OutcomeKind::Survived && self.is_test() {
            return self.explained(fate, &[Some(headline.sentence(self.language)), Some(reason)]);
        }
        self.explained(headline, &[Some(reason), Some(fate.sentence(self.language))])
    }

    /// Says that the action has crashed a process in the middle of a read, a write or a lookup.
    pub(super) fn interrupted_request(&self) -> Option<Clause> {
        let (language, p) = (self.language, self.analysis.interrupted.iter().next()?);
        let operation = match self.purpose {
            Purpose::Lookup => say!(language, "lookup", "查找"),
            Purpose::Requests => match self.unfinished_operation(p)? {
                OperationKind::Read => say!(language, "read", "读操作"),
                _ => say!(language, "write", "写操作"),
            },
            _ => return None,
        };
        Some(Clause::new(say!(
            language,
            "{p}'s {operation} was in progress, and does not complete",
            "{p} 崩溃时正在进行的{operation}没有完成"
        )))
    }

    fn unfinished_operation(&self, p: ProcessId) -> Option<OperationKind> {
        let histories = self.now.state.monitors().iter().map(|monitor| monitor.history());
        let last = histories.flatten().rfind(|it| ProcessId(it.client) == p)?;
        last.end.is_none().then_some(last.kind)
    }
}
