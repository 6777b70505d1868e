//! Termination of primary-backup replication: whether an operation can still return, and what it waits for.

use super::messages::{Message, Timer};
use super::process::{Bug, PRIMARY, PrimaryBackupProcess};
use bivalent_engine::check::{
    MessageWait, ProgressObstacle, SharedRegister, can_hear_from, senders_in_transit,
};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, ProcessSet, ProcessStatus};
use bivalent_wire::words::{Language, list};
use bivalent_wire::{phrase, say};

type State<'a> = &'a dyn GlobalState<PrimaryBackupProcess>;

impl SharedRegister for PrimaryBackupProcess {
    fn has_operations_left(LocalState { process, status, .. }: LocalState<'_, Self>) -> bool {
        // An operation interrupted by a crash is not resumed.
        let is_at_one = process.pending.is_some() && !status.is_down();
        status != ProcessStatus::Stopped
            && (is_at_one || !process.config.workload.remaining(process.begun).is_empty())
    }

    fn will_start_operation(configuration: State<'_>, p: ProcessId) -> bool {
        configuration.is_timer_set(p, Timer::NextOperation)
    }

    fn can_never_finish(configuration: State<'_>, _: ProcessSet, p: ProcessId) -> bool {
        let LocalState { process, status, .. } = configuration.state_of(p);
        let is_stuck = process.pending.filter(|_| !status.is_down()).is_some_and(|operation| {
            let is_answer =
                |one: &Message| matches!(one, Message::Reply(serial, _) if *serial == process.begun);
            !can_complete_pending(configuration, process, p, operation.writes.is_some())
                && !configuration.messages_to(p).any(|one| is_answer(one.message))
        });
        // The user can still ask it to read instead of its next operation.
        let has_more = !process.config.workload.remaining(process.begun).is_empty();
        let can_begin = |writes| can_complete_new(configuration, process, writes);
        is_stuck || has_more && !can_begin(true) && !can_begin(false)
    }

    fn explain_obstacle(
        configuration: State<'_>,
        _: ProcessId,
        language: Language,
    ) -> ProgressObstacle {
        let gone = configuration.stopped();
        let primary = ProcessSet::from_iter([PRIMARY]);
        if gone.contains(PRIMARY) {
            let why = say!(
                language,
                "the primary {PRIMARY} crashed permanently, and there is no failover here",
                "主节点 {PRIMARY} 已永久崩溃，而这里没有故障转移",
            );
            return ProgressObstacle::from_crashes(why, primary);
        }
        let who = list(language, gone.iter());
        let why = say!(
            language,
            "a write waits for every backup, and {who} crashed permanently",
            "写入要等每个备份，而 {who} 已永久崩溃",
        );
        ProgressObstacle::from_crashes(why, gone)
    }

    fn wait_chain(configuration: State<'_>, p: ProcessId) -> Vec<MessageWait> {
        let process = &configuration.state_of(p).process;
        if process.pending.is_none() {
            return Vec::new();
        }
        let is_reply =
            |it: &Message| matches!(it, Message::Reply(serial, _) if *serial == process.begun);
        let sent = senders_in_transit(configuration, p, is_reply);
        let kind = phrase!("response", "个应答");
        let primary = ProcessSet::from_iter([PRIMARY]);
        let answer = MessageWait { sent, ..MessageWait::new(p, kind, 1, primary) };
        // The primary may wait for the backups before it answers.
        let PrimaryBackupProcess { config, disk, acked_versions, .. } =
            &configuration.state_of(PRIMARY).process;
        let (serial, number) = disk.last_writes[p.0 as usize];
        let lacks = |q: &ProcessId| *q != PRIMARY && acked_versions[q.0 as usize] < number;
        let lacking: ProcessSet = configuration.ids().filter(lacks).collect();
        let is_served = config.is_synchronous && serial == process.begun && sent.is_empty();
        let kept = (is_served && !lacking.is_empty()).then(|| {
            let is_kept = |it: &Message| matches!(it, Message::Ack(kept) if *kept >= number);
            let sent = senders_in_transit(configuration, PRIMARY, is_kept).intersection(lacking);
            let kind = phrase!("ack", "个确认");
            MessageWait { sent, ..MessageWait::new(PRIMARY, kind, lacking.len(), lacking) }
        });
        (p != PRIMARY).then_some(answer).into_iter().chain(kept).collect()
    }
}

/// True if an operation invoked from now on can complete.
fn can_complete_new(
    configuration: State<'_>,
    process: &PrimaryBackupProcess,
    writes: bool,
) -> bool {
    let is_gone = |p: ProcessId| configuration.state_of(p).status == ProcessStatus::Stopped;
    match writes {
        true if process.config.is_synchronous => !configuration.ids().any(is_gone),
        true => !is_gone(PRIMARY),
        false => process.config.bug != Bug::None || !is_gone(PRIMARY),
    }
}

/// True if the pending operation of `p` can complete. Crashed backups may have acknowledged its
/// write before they crashed.
fn can_complete_pending(
    configuration: State<'_>,
    process: &PrimaryBackupProcess,
    p: ProcessId,
    writes: bool,
) -> bool {
    let primary = configuration.state_of(PRIMARY);
    let (serial, number) = primary.process.disk.last_writes[p.0 as usize];
    let is_served = writes
        && process.config.is_synchronous
        && serial == process.begun
        && !primary.status.is_down();
    if !is_served {
        return can_complete_new(configuration, process, writes);
    }
    let has_acked = |q: ProcessId| {
        let mut sent_by = configuration.messages().filter(|(_, one)| one.id.from == q);
        sent_by.any(|(_, one)| matches!(*one.message, Message::Ack(kept) if kept >= number))
    };
    let mut gone = configuration.stopped().iter();
    gone.all(|q| primary.process.acked_versions[q.0 as usize] >= number || has_acked(q))
}

/// Names the primary or the backups without which the waiting operations cannot return.
pub(super) fn explain_blocking(
    all: State<'_>,
    waiting: ProcessSet,
    language: Language,
) -> Option<String> {
    if waiting.iter().any(|p| all.state_of(p).process.pending.is_none()) {
        return None;
    }
    if all.state_of(PRIMARY).status.is_down() {
        return Some(say!(
            language,
            "The primary {PRIMARY} is down, and no backup takes over.",
            "主节点 {PRIMARY} 已崩溃，也没有备份接替它。"
        ));
    }
    let mut missing = ProcessSet::default();
    for p in waiting.iter().filter(|p| can_hear_from(all, *p, PRIMARY, false)) {
        let acks = PrimaryBackupProcess::wait_chain(all, p)
            .into_iter()
            .find(|wait| wait.who == PRIMARY)?;
        missing.insert(
            acks.from.iter().find(|q| !can_hear_from(all, PRIMARY, *q, acks.sent.contains(*q)))?,
        );
    }
    let who = list(language, missing.iter());
    (!missing.is_empty()).then(|| {
        say!(
            language,
            "A write waits for every backup, including {who}.",
            "写入要等所有备份确认，包括 {who}。"
        )
    })
}
