//! Decisions and their reasons.

use super::{Ballot, Consensus, ConsensusEvent, Value};
use crate::sim::{LocalState, ProcessId, ProcessSet, digest_of};
use bivalent_wire::say;
use bivalent_wire::words::{Language, list};
use std::collections::BTreeMap;

/// A decision of a process, with its step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Decision {
    pub step: u32,
    pub process: ProcessId,
    pub value: Value,
    /// The ballot and the votes for it; `None` if the process crashed before it reported them.
    pub quorum: Option<(Ballot, ProcessSet)>,
}

/// The decisions that were reported in the current step.
#[derive(Clone, Debug, Default)]
pub(super) struct ReportedDecisions(Vec<Decision>);

impl ReportedDecisions {
    pub fn record(&mut self, step: u32, process: ProcessId, notice: ConsensusEvent) {
        if let ConsensusEvent::Decided { value, ballot, voters } = notice {
            self.0.push(Decision { step, process, value, quorum: Some((ballot, voters)) });
        }
    }

    /// Passes a step's decisions to `take`: the reported ones, then the one in the state of
    /// `process`, which may be a repeat.
    pub fn drain_decisions<P: Consensus>(
        &mut self,
        step: u32,
        process: ProcessId,
        state: LocalState<'_, P>,
        mut take: impl FnMut(Decision),
    ) {
        self.0.drain(..).for_each(&mut take);
        if let Some(value) = P::decision(state) {
            take(Decision { step, process, value, quorum: None });
        }
    }
}

/// Digest of the part of a step that matters for decisions, as in [`crate::check::Monitor::input_digest`].
pub(super) fn decision_digest<P: Consensus>(
    outputs: &[P::Output],
    state: LocalState<'_, P>,
) -> Option<u128> {
    let notices = outputs.iter().filter_map(P::consensus_event);
    let notices: Vec<ConsensusEvent> =
        notices.filter(|notice| !matches!(notice, ConsensusEvent::Voted { .. })).collect();
    let decision = P::decision(state);
    let proposal = P::proposal(state);
    let is_nothing = notices.is_empty() && decision.is_none() && proposal.is_none();
    (!is_nothing).then(|| digest_of(&(notices, decision, proposal)))
}

/// The votes so far: the step in which each process voted for a value in a ballot.
pub(super) type Votes = BTreeMap<(Ballot, Value, ProcessId), u32>;

/// Explains a decision by the votes cast in its ballot, and names voters that it counted although
/// they had not voted.
pub(super) fn explain_decision<P: Consensus>(
    votes: &Votes,
    decision: &Decision,
    language: Language,
) -> String {
    let Decision { process, step, quorum, .. } = decision;
    let value = decision.value;
    let Some((ballot, voters)) = quorum.filter(|(_, voters)| !voters.is_empty()) else {
        return say!(
            language,
            "{process} decided {value} at step {step}",
            "{process} 在第 {step} 步决定了 {value}",
        );
    };
    let (cast, counted): (Vec<ProcessId>, Vec<ProcessId>) =
        voters.iter().partition(|p| votes.contains_key(&(ballot, decision.value, *p)));
    let who = list(language, cast);
    let accepted = P::TERMINOLOGY.accepted.say(language);
    let attempt = P::describe_ballot(ballot, language);
    let reason = match (who.is_empty(), ballot.round) {
        (true, _) => say!(
            language,
            "{process} decided {value} at step {step}, though no process {accepted} {value} in {attempt}",
            "{process} 在第 {step} 步决定了 {value}，但没有进程在{attempt}{accepted} {value}",
        ),
        (false, 0) => say!(
            language,
            "{process} decided {value} at step {step}, because {who} {accepted} {value}",
            "{process} 在第 {step} 步决定了 {value}，因为 {who} {accepted}了 {value}",
        ),
        _ => say!(
            language,
            "{process} decided {value} at step {step}, because {who} {accepted} {value} in {attempt}",
            "{process} 在第 {step} 步决定了 {value}，因为 {who} 在{attempt}{accepted}了 {value}",
        ),
    };
    if counted.is_empty() {
        return reason;
    }
    let others = list(language, counted);
    say!(
        language,
        "{reason} (it also counted {others}, which had not {accepted} it there)",
        "{reason}（它还计入了 {others}，但 {others} 当时并没有{accepted}）",
    )
}

/// Returns the steps of the given decisions and of the votes for them, in any order.
pub(super) fn decision_and_vote_steps<'a>(
    votes: &Votes,
    decisions: impl IntoIterator<Item = &'a Decision>,
) -> Vec<u32> {
    let mut steps = Vec::new();
    for Decision { step, value, quorum, .. } in decisions {
        let cast = quorum.iter().flat_map(|(ballot, voters)| {
            voters.iter().filter_map(|p| votes.get(&(*ballot, *value, p)))
        });
        steps.extend(cast.copied().chain([*step]));
    }
    steps
}
