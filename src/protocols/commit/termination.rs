//! Termination analysis for two-phase commit: the messages that each undecided process is waiting
//! for.

use super::messages::{CommitOutput, Message, Outcome, TransactionState};
use super::process::{COORDINATOR, CommitProcess};
use super::properties::{can_report_outcome, logged_outcome};
use bivalent_engine::check::{
    self, Consensus, MessageWait, ProgressObstacle, Value, WaitingFor, senders_in_transit,
};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, ProcessSet, Recovery};
use bivalent_wire::words::{Language, list};
use bivalent_wire::{phrase, say};

impl Consensus for CommitProcess {
    /// A vote alone decides nothing, so no output is reported as a consensus event.
    fn consensus_event(_: &CommitOutput) -> Option<check::ConsensusEvent> {
        None
    }

    fn decision(local_state: LocalState<'_, Self>) -> Option<Value> {
        logged_outcome(local_state.stable).map(Outcome::to_value)
    }

    fn proposal(_: LocalState<'_, Self>) -> Option<Value> {
        None
    }

    fn waiting_for(configuration: &dyn GlobalState<Self>, p: ProcessId) -> WaitingFor {
        let member = &configuration.state_of(p).process;
        let left = configuration.surviving();
        let others = left.without(ProcessSet::from_iter([p]));
        let coordinator = ProcessSet::from_iter([COORDINATOR]);
        let sent = |is_match: fn(&Message) -> bool| senders_in_transit(configuration, p, is_match);
        let (kind, need, from, sent) = match member.record.stage {
            TransactionState::Decided(_) => {
                let sent = sent(|it| *it == Message::Acknowledgement);
                let from = others.union(sent).without(member.acknowledged);
                if from.is_empty() {
                    return WaitingFor::Retry;
                }
                (phrase!("acknowledgement", "个确认"), from.len(), from, sent)
            }
            TransactionState::Working if p == COORDINATOR => {
                let sent = sent(|it| *it == Message::Yes);
                let from = ProcessSet::from_count(configuration.processes()).without(member.votes);
                (phrase!("yes vote", "张赞成票"), from.len(), from, sent)
            }
            TransactionState::Working => {
                let sent = sent(|it| *it == Message::Prepare);
                (phrase!("prepare request", "个准备请求"), 1, coordinator, sent)
            }
            TransactionState::Prepared => {
                let sent = sent(|it| matches!(it, Message::Outcome(_)));
                let can_tell = |q: &ProcessId| can_report_outcome(*q, configuration.state_of(*q));
                let from = others.iter().filter(can_tell).collect::<ProcessSet>().union(sent);
                if from.is_empty() {
                    return WaitingFor::Request(phrase!(
                        "commit or abort manually",
                        "人工提交或中止"
                    ));
                }
                (phrase!("decision", "个决定"), 1, from, sent)
            }
        };
        WaitingFor::Messages(MessageWait { sent, ..MessageWait::new(p, kind, need.max(1), from) })
    }

    fn guarantees_agreement(configuration: &dyn GlobalState<Self>) -> bool {
        let bug = |p| configuration.state_of(p).process.config.bug;
        configuration.ids().all(|p| bug(p) == super::process::Bug::None)
    }

    /// Returns whether `p` can still decide. An operator or a restart can always end the
    /// transaction, unless `p` has already announced a decision that it has not logged.
    fn can_decide(configuration: &dyn GlobalState<Self>, p: ProcessId, _: ProcessSet) -> bool {
        let can_restart = configuration.crash_semantics_of(p).recovery != Recovery::Never;
        can_restart || lost_acknowledgements(configuration, p).is_empty()
    }

    fn explain_obstacle(
        configuration: &dyn GlobalState<Self>,
        p: ProcessId,
        language: Language,
    ) -> ProgressObstacle {
        let gone = lost_acknowledgements(configuration, p);
        let who = list(language, gone.iter());
        let why = say!(
            language,
            "it logs the outcome only after all have acknowledged it, and {who} crashed permanently",
            "它要等所有进程都确认之后才把结果写入日志，而 {who} 已永久崩溃"
        );
        ProgressObstacle::from_crashes(why, gone)
    }
}

/// Returns the permanently crashed processes whose missing acknowledgements keep `p` from logging
/// its decision (`Bug::LateLog`).
fn lost_acknowledgements(
    configuration: &dyn GlobalState<CommitProcess>,
    p: ProcessId,
) -> ProcessSet {
    let local_state = configuration.state_of(p);
    let is_told = matches!(local_state.process.record.stage, TransactionState::Decided(_))
        && !local_state.status.is_down();
    if !is_told || logged_outcome(local_state.stable).is_some() {
        return ProcessSet::default();
    }
    let sent = senders_in_transit(configuration, p, |it| *it == Message::Acknowledgement);
    let heard = local_state.process.acknowledged.union(sent).union(configuration.surviving());
    ProcessSet::from_count(configuration.processes()).without(heard)
}
