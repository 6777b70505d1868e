//! Agreement: no two processes decide differently.

use super::decisions::{
    Decision, ReportedDecisions, Votes, decision_and_vote_steps, decision_digest, explain_decision,
};
use super::{Ballot, Consensus, ConsensusEvent, Value};
use crate::check::verdict::describe_storage_losses;
use crate::check::{Monitor, PropertyVerdict, VerdictClaim};
use crate::sim::{GlobalState, LocalState, ProcessId, ProcessSet, digest_of};
use bivalent_wire::property::AGREEMENT;
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

/// Uniform agreement: no two processes decide differently, even if they crash later.
#[derive(Clone, Debug, Default)]
pub struct Agreement {
    votes: Votes,
    announced: ReportedDecisions,
    first: Option<Decision>,
    other: Option<Decision>,
    decided: ProcessSet,
}

impl Agreement {
    /// The value that a majority has accepted in one ballot: (ballot, value, voters).
    fn chosen(&self, processes: u32) -> Option<(Ballot, Value, ProcessSet)> {
        let mut accepted: BTreeMap<(Ballot, Value), ProcessSet> = BTreeMap::new();
        for (ballot, value, p) in self.votes.keys() {
            accepted.entry((*ballot, *value)).or_default().insert(*p);
        }
        let mut accepted = accepted.into_iter();
        let ((ballot, value), who) = accepted.find(|(_, who)| 2 * who.len() > processes)?;
        Some((ballot, value, who))
    }

    /// Returns the votes that lock the value for all later ballots, if any: (ballot, value,
    /// voters).
    fn locking_votes<P: Consensus>(
        &self,
        engine: &dyn GlobalState<P>,
    ) -> Option<(Ballot, Value, ProcessSet)> {
        let votes = match (&self.first, &self.other) {
            (_, Some(_)) => return None,
            (Some(Decision { value, quorum, .. }), None) => {
                let (ballot, voters) = (*quorum)?;
                (ballot, *value, voters)
            }
            (None, None) => self.chosen(engine.processes())?,
        };
        let (ballot, value, voters) = votes;
        let is_cast = voters.iter().all(|p| self.votes.contains_key(&(ballot, value, p)));
        let is_majority = voters.len() > 1 && 2 * voters.len() > engine.processes();
        let binds = is_cast
            && is_majority
            && engine.storage_losses().is_empty()
            && P::locks_value(engine, ballot, value, voters);
        binds.then_some(votes)
    }

    /// Explains why these votes lock the value for all later ballots.
    fn describe_lock<P: Consensus>(
        engine: &dyn GlobalState<P>,
        (ballot, value, voters): (Ballot, Value, ProcessSet),
        language: Language,
    ) -> String {
        let who = list(language, voters.iter());
        let attempt = P::describe_ballot(ballot, language);
        let accepted = P::TERMINOLOGY.accepted.say(language);
        let later = P::TERMINOLOGY.later.say(language);
        let condition = match engine.any_may_lose_storage() {
            true => say!(language, ". As long as no disk is lost,", "。只要没有磁盘数据丢失，"),
            false => say!(language, ":", "："),
        };
        say!(
            language,
            "a majority ({who}) {accepted} it in {attempt}, and every later majority includes one of them{condition} {later} can only choose {value}",
            "多数派（{who}）在{attempt}{accepted}了它，以后的每个多数派都至少包含其中一个{condition}{later}只能选定 {value}",
        )
    }

    /// Returns the processes whose lost stable storage may explain two different decisions: those
    /// that voted for both, otherwise for one, otherwise all that lost it.
    fn suspects<P: Consensus>(&self, engine: &dyn GlobalState<P>) -> ProcessSet {
        let voters = |one: &Option<Decision>| {
            one.and_then(|it| it.quorum).map_or_default(|(_, voters)| voters)
        };
        let first = voters(&self.first);
        let other = voters(&self.other);
        let forgetful: ProcessSet = engine.storage_losses().iter().map(|(_, p)| *p).collect();
        let is_sound = P::guarantees_agreement(engine);
        let groups = [first.intersection(other), first.union(other), forgetful];
        let groups = groups.into_iter().take(if is_sound { 3 } else { 1 });
        groups
            .map(|who| who.intersection(forgetful))
            .find(|who| !who.is_empty())
            .unwrap_or_default()
    }
}

impl<P: Consensus> Monitor<P> for Agreement {
    fn property(&self) -> (&'static str, Phrase) {
        (AGREEMENT, phrase!("agreement", "一致性"))
    }

    fn on_output(&mut self, step: u32, process: ProcessId, output: &P::Output) {
        match P::consensus_event(output) {
            Some(ConsensusEvent::Voted { ballot, value }) => {
                self.votes.entry((ballot, value, process)).or_insert(step);
            }
            Some(notice) => self.announced.record(step, process, notice),
            None => {}
        }
    }

    fn on_state(&mut self, step: u32, process: ProcessId, state: LocalState<'_, P>) {
        let Self { announced, first, other, decided, .. } = self;
        announced.drain_decisions(step, process, state, |decision| {
            decided.insert(decision.process);
            let first = first.get_or_insert(decision);
            if first.value != decision.value {
                other.get_or_insert(decision);
            }
        });
    }

    fn input_digest(&self, outputs: &[P::Output], state: LocalState<'_, P>) -> Option<u128> {
        decision_digest(outputs, state)
    }

    fn conflicting_processes(&self) -> ProcessSet {
        match (self.first, self.other) {
            (Some(first), Some(other)) => ProcessSet::from_iter([first.process, other.process]),
            _ => ProcessSet::default(),
        }
    }

    fn is_violated(&self) -> Option<bool> {
        Some(self.other.is_some())
    }

    fn verdict(&self, engine: &dyn GlobalState<P>, language: Language) -> PropertyVerdict {
        let binding = self.locking_votes(engine);
        let lasts = binding.map(|votes| Self::describe_lock(engine, votes, language));
        let mut witness =
            decision_and_vote_steps(&self.votes, self.first.iter().chain(&self.other));
        let why = match (&self.first, &self.other) {
            (Some(first), Some(other)) => {
                let suspects = self.suspects(engine);
                let cause = describe_storage_losses(engine, suspects, other.step, language);
                let first = explain_decision::<P>(&self.votes, first, language);
                let other = explain_decision::<P>(&self.votes, other, language);
                match cause {
                    Some((cause, steps)) => {
                        witness.extend(steps);
                        say!(language, "{first}; {other}. {cause}.", "{first}；{other}。{cause}。")
                    }
                    None => say!(language, "{first}; {other}.", "{first}；{other}。"),
                }
            }
            (Some(first), None) => {
                let who = list(language, self.decided.iter());
                let value = first.value;
                let decided = match self.decided.len() {
                    1 => say!(language, "{who} decided {value}", "{who} 决定了 {value}"),
                    2 => say!(language, "{who} both decided {value}", "{who} 都决定了 {value}"),
                    _ => say!(language, "{who} all decided {value}", "{who} 都决定了 {value}"),
                };
                match lasts {
                    Some(why) => say!(language, "{decided}: {why}.", "{decided}：{why}。"),
                    None => say!(
                        language,
                        "{decided}, and no process decided differently.",
                        "{decided}，没有进程决定别的值。",
                    ),
                }
            }
            (None, _) => {
                let undecided = say!(language, "No process has decided yet", "还没有进程做出决定");
                match (binding, lasts) {
                    (Some((ballot, value, voters)), Some(why)) => {
                        let cast =
                            voters.iter().filter_map(|p| self.votes.get(&(ballot, value, p)));
                        witness.extend(cast.copied());
                        say!(
                            language,
                            "{undecided}, but {value} is chosen: {why}.",
                            "{undecided}，但 {value} 已被选定：{why}。",
                        )
                    }
                    _ => say!(language, "{undecided}.", "{undecided}。"),
                }
            }
        };
        PropertyVerdict::new(Monitor::<P>::status(self, engine), why, &witness)
    }

    fn claims(&self, engine: &dyn GlobalState<P>) -> Vec<VerdictClaim> {
        let binding = self.locking_votes(engine);
        binding.map(|(_, value, _)| VerdictClaim::ValueLocked { value }).into_iter().collect()
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&(self.first.map(|d| d.value), self.other.map(|d| d.value)))
    }
}
