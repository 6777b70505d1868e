//! Termination of the ABD register: whether an operation can still return, and what it waits for.

use super::messages::Timer;
use super::process::{AbdProcess, Bug, PendingOperation, Phase};
use bivalent_engine::check::{MessageWait, ProgressObstacle, SharedRegister};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, ProcessSet, ProcessStatus};
use bivalent_wire::words::{Language, list};
use bivalent_wire::{phrase, say};

impl SharedRegister for AbdProcess {
    fn has_operations_left(LocalState { process, status, .. }: LocalState<'_, Self>) -> bool {
        // An operation interrupted by a crash is not resumed.
        let is_at_one = process.operation.is_some() && !status.is_down();
        status != ProcessStatus::Stopped && (is_at_one || process.has_more())
    }

    fn will_start_operation(configuration: &dyn GlobalState<Self>, p: ProcessId) -> bool {
        configuration.is_timer_set(p, Timer::NextOperation)
    }

    fn can_never_finish(
        configuration: &dyn GlobalState<Self>,
        surviving: ProcessSet,
        p: ProcessId,
    ) -> bool {
        let LocalState { process, status, .. } = configuration.state_of(p);
        let left = surviving.intersection(ProcessSet::from_count(process.config.replicas));
        if left.len() >= process.majority() {
            return false;
        }
        // In-flight replies may still complete the last phase.
        let is_stuck = process.operation.filter(|_| !status.is_down()).is_some_and(|one| {
            let all = one.replied.union(left).union(process.replies_in_flight(configuration, p));
            !process.is_last_phase(&one) || all.len() < process.majority()
        });
        // The user can still ask it to read instead of its next operation.
        let can_read = process.config.bug == Bug::LocalReads && process.is_replica(p);
        is_stuck || process.has_more() && !can_read
    }

    fn explain_obstacle(
        configuration: &dyn GlobalState<Self>,
        p: ProcessId,
        language: Language,
    ) -> ProgressObstacle {
        let process = &configuration.state_of(p).process;
        let need = process.majority();
        let copies = process.config.replicas;
        let all: ProcessSet = configuration.ids().filter(|q| process.is_replica(*q)).collect();
        let gone = all.without(configuration.surviving());
        let who = list(language, gone.iter());
        let left = all.len() - gone.len();
        if copies == 1 {
            let why = say!(
                language,
                "the only replica was at {who}, which crashed permanently",
                "唯一的副本在 {who}，而它已永久崩溃",
            );
            return ProgressObstacle::from_crashes(why, gone);
        }
        let why = say!(
            language,
            "a quorum is {need} of {copies} replicas, and {who} crashed permanently: {left} left",
            "读写需要 {copies} 个副本中的 {need} 个，而 {who} 已永久崩溃：只剩下 {left} 个",
        );
        ProgressObstacle::from_crashes(why, gone)
    }

    fn wait_chain(configuration: &dyn GlobalState<Self>, p: ProcessId) -> Vec<MessageWait> {
        let process = &configuration.state_of(p).process;
        let Some(PendingOperation { phase, replied, .. }) = process.operation else {
            return Vec::new();
        };
        let sent = process.replies_in_flight(configuration, p).without(replied);
        let copies = configuration.surviving().iter().filter(|q| process.is_replica(*q)).collect();
        let from = sent.union(copies).without(replied);
        let kind = match phase {
            Phase::Query => phrase!("response", "个应答"),
            Phase::Update => phrase!("ack", "个确认"),
        };
        let need = process.majority().saturating_sub(replied.len()).max(1);
        vec![MessageWait { sent, ..MessageWait::new(p, kind, need, from) }]
    }
}
