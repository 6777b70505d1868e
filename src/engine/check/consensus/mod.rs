//! Consensus: processes propose values and decide on one of them.
//!
//! Decisions are read from a process's state, or from its stable storage while it is down, even if
//! it crashed before reporting them. Its report supplies the reason.

mod agreement;
mod ballot;
mod decisions;
mod integrity;
mod termination;
mod validity;

pub use agreement::Agreement;
pub use ballot::Ballot;
pub use integrity::Integrity;
pub use termination::Termination;
pub use validity::Validity;

use crate::check::value::Value;
use crate::check::{MessageWait, Monitor};
use crate::sim::{GlobalState, LocalState, Process, ProcessId, ProcessSet};
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{phrase, say};

/// An output of a consensus protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ConsensusEvent {
    /// The process proposed a value.
    Proposed(Value),
    /// The process voted for a value in a ballot.
    Voted { ballot: Ballot, value: Value },
    Decided {
        value: Value,
        /// The ballot in which the value was chosen, as far as the process knows.
        ballot: Ballot,
        /// The voters, as far as the process knows.
        voters: ProcessSet,
    },
}

impl ConsensusEvent {
    /// Describes the event.
    pub fn describe(&self, language: Language) -> String {
        match self {
            ConsensusEvent::Proposed(value) => say!(language, "proposes {value}", "提议 {value}"),
            ConsensusEvent::Voted { ballot: Ballot { round: 0, .. }, value } => {
                say!(language, "accepts {value}", "接受 {value}")
            }
            ConsensusEvent::Voted { ballot, value } => {
                say!(language, "accepts {value} in ballot {ballot}", "在第 {ballot} 轮接受 {value}")
            }
            ConsensusEvent::Decided { value, .. } => {
                say!(language, "decides {value}", "决定 {value}")
            }
        }
    }

    /// Returns the event's value as (decided, proposed). A vote has neither.
    pub fn values(&self) -> (Option<Value>, Option<Value>) {
        match self {
            ConsensusEvent::Decided { value, .. } => (Some(*value), None),
            ConsensusEvent::Proposed(value) => (None, Some(*value)),
            ConsensusEvent::Voted { .. } => (None, None),
        }
    }
}

/// The event that an undecided process is waiting for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WaitingFor {
    /// A proposal.
    Proposal,
    /// Messages of other processes.
    Messages(MessageWait),
    /// The process's own timer, after which it tries again.
    Retry,
    /// The result of the process's coin flip.
    Coin,
    /// News of the decision from one of the given processes, which know it or can still reach it.
    Decision(ProcessSet),
    /// A request from the user, without which the process makes no progress.
    Request(Phrase),
}

/// The reason why a process can no longer decide, with the evidence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProgressObstacle {
    /// The reason, as a clause.
    pub why: String,
    /// The processes whose crashes cause the obstacle.
    pub crashed: ProcessSet,
    /// The processes whose votes cause the obstacle.
    pub voters: ProcessSet,
}

impl ProgressObstacle {
    /// Creates an obstacle that follows from crashes alone.
    pub fn from_crashes(why: String, crashed: ProcessSet) -> Self {
        Self { why, crashed, voters: ProcessSet::default() }
    }
}

/// The protocol's own words for votes, ballots and decisions, used in explanations.
#[derive(Clone, Copy, Debug)]
pub struct ConsensusTerminology {
    /// The verb for voting: `accepted`.
    pub accepted: Phrase,
    /// The phrase for later attempts: `later ballots`.
    pub later: Phrase,
    /// The message that announces a decision: `chosen`.
    pub outcome: Phrase,
}

impl ConsensusTerminology {
    pub const PAXOS_TERMS: Self = Self {
        accepted: phrase!("accepted", "接受"),
        later: phrase!("later ballots", "以后的轮次"),
        outcome: phrase!("decision", "决定"),
    };
}

/// The interface through which monitors check consensus: processes propose values, and all must
/// decide on the same one of them.
pub trait Consensus: Process {
    const TERMINOLOGY: ConsensusTerminology = ConsensusTerminology::PAXOS_TERMS;

    /// Describes a ballot in the protocol's own terms.
    fn describe_ballot(ballot: Ballot, language: Language) -> String {
        say!(language, "ballot {ballot}", "第 {ballot} 轮")
    }

    /// The consensus event in an output.
    fn consensus_event(output: &Self::Output) -> Option<ConsensusEvent>;

    /// The decision that a message announces; its receiver decides the same.
    fn announced_decision(_: &Self::Message) -> Option<Value> {
        None
    }

    /// Returns the value that a process has decided. For a process that is down, returns the value
    /// that it will have after recovery.
    fn decision(state: LocalState<'_, Self>) -> Option<Value>;

    /// The proposal of a process.
    fn proposal(state: LocalState<'_, Self>) -> Option<Value>;

    /// Returns the event that an undecided, running process is waiting for. Called only if it can
    /// still decide and no message in transit announces the decision to it.
    fn waiting_for(configuration: &dyn GlobalState<Self>, p: ProcessId) -> WaitingFor;

    /// True if process `p` starts a new attempt by itself when its current one fails.
    fn retries_by_itself(_: &dyn GlobalState<Self>, _p: ProcessId) -> bool {
        false
    }

    /// Returns the quorum size of a new attempt.
    fn quorum_size(configuration: &dyn GlobalState<Self>) -> u32 {
        majority(configuration.processes())
    }

    /// True only if [`Self::can_decide`] holds for every process. This shortcut
    /// saves asking about each of them after every step.
    fn all_can_decide(_: &dyn GlobalState<Self>) -> bool {
        false
    }

    /// True if the undecided process `p` can still decide, given that the processes in `wiped` may
    /// recover without their stable storage and take part again. It may overestimate, by assuming
    /// that all survivors do.
    fn can_decide(configuration: &dyn GlobalState<Self>, p: ProcessId, wiped: ProcessSet) -> bool;

    /// True if agreement holds as long as no process loses its stable storage.
    fn guarantees_agreement(configuration: &dyn GlobalState<Self>) -> bool;

    /// True if a majority's votes for a value in one ballot rule out other values in later ballots,
    /// as long as no stable storage is lost.
    fn locks_value(
        _: &dyn GlobalState<Self>,
        _ballot: Ballot,
        _value: Value,
        _voters: ProcessSet,
    ) -> bool {
        false
    }

    /// Explains why `p` can no longer decide. By default, no quorum survives.
    fn explain_obstacle(
        configuration: &dyn GlobalState<Self>,
        _p: ProcessId,
        language: Language,
    ) -> ProgressObstacle {
        explain_too_few_survivors(configuration, Self::quorum_size(configuration), language)
    }
}

/// Returns the size of a majority of `n` processes.
pub fn majority(n: u32) -> u32 {
    n / 2 + 1
}

/// Returns the senders of the messages in transit to a process that match a predicate.
pub fn senders_in_transit<P: Process>(
    configuration: &dyn GlobalState<P>,
    to: ProcessId,
    matches: impl Fn(&P::Message) -> bool,
) -> ProcessSet {
    let all = configuration.messages().map(|(_, envelope)| envelope);
    all.filter(|one| one.to == to && matches(one.message)).map(|one| one.id.from).collect()
}

/// Returns what `p` waits for when too few processes survive for a new attempt: messages that
/// crashed processes sent, to `p` or to others that may then decide.
pub fn waiting_for_crashed_senders<P: Process>(
    configuration: &dyn GlobalState<P>,
    p: ProcessId,
) -> WaitingFor {
    let left = configuration.surviving();
    let messages = || configuration.messages().map(|(_, envelope)| envelope);
    let words = || messages().filter(|one| !left.contains(one.id.from) && left.contains(one.to));
    let to_it: ProcessSet = words().filter(|one| one.to == p).map(|one| one.id.from).collect();
    if !to_it.is_empty() {
        let wait = MessageWait::new(p, phrase!("message", "条消息"), 1, to_it);
        return WaitingFor::Messages(MessageWait { sent: to_it, ..wait });
    }
    let told: ProcessSet = words().map(|one| one.to).collect();
    let others = left.without(ProcessSet::from_iter([p]));
    WaitingFor::Decision(if told.is_empty() { others } else { told })
}

/// Explains that no process can decide any more, because fewer than `need` survive.
pub fn explain_too_few_survivors<P: Process>(
    configuration: &dyn GlobalState<P>,
    need: u32,
    language: Language,
) -> ProgressObstacle {
    let left = configuration.surviving();
    let n = configuration.processes();
    let gone = ProcessSet::from_count(n).without(left);
    let who = list(language, gone.iter());
    let why = match left.len() {
        1 => say!(
            language,
            "a decision needs {need} of {n} processes, and only one is left ({who} crashed permanently)",
            "做出决定需要 {n} 个进程中的 {need} 个，而只剩下 1 个（{who} 已永久崩溃）",
        ),
        left => say!(
            language,
            "a decision needs {need} of {n} processes, and only {left} are left ({who} crashed permanently)",
            "做出决定需要 {n} 个进程中的 {need} 个，而只剩下 {left} 个（{who} 已永久崩溃）",
        ),
    };
    ProgressObstacle::from_crashes(why, gone)
}

/// Creates the monitors of agreement, validity, termination and integrity.
pub fn consensus_monitors<P: Consensus>() -> Vec<Box<dyn Monitor<P>>> {
    vec![
        Box::new(Agreement::default()),
        Box::new(Validity::default()),
        Box::new(Termination::default()),
        Box::new(Integrity::default()),
    ]
}
