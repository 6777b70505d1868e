//! The table of the logs of all PBFT replicas.

use super::digest::{Digest, display_value};
use super::monitors::SequenceNumber;
use super::process::PbftProcess;
use super::replica::Replica;
use super::state::{LogEntry, ReplicaState};
use super::text::request_name;
use bivalent_engine::sim::{GlobalState, ProcessId};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{LogEntryView, LogRowView, ReplicaView, ReplicatedLogView, phrase, say};

/// The maximum number of sequence numbers shown at once.
const MAX_ROWS: u32 = 16;

/// The labels of the phases that a request passes through at a replica, in order.
pub const PHASE_LABELS: &[Phrase] = &[
    phrase!("pre-prepared", "已预准备"),
    phrase!("prepared", "已准备"),
    phrase!("committed", "已提交"),
    phrase!("executed", "已执行"),
];

/// Returns how many of the phases in [`PHASE_LABELS`] the request at `sequence` has completed at a
/// replica.
pub fn completed_phases(state: &ReplicaState, sequence: SequenceNumber) -> u32 {
    let entry = state.log.get(&sequence);
    let has = |reached: fn(&LogEntry) -> bool| entry.is_some_and(|entry| reached(entry));
    if sequence <= state.last_executed {
        4
    } else if has(|entry| entry.committed.is_some()) {
        3
    } else if has(|entry| entry.pre_prepare.is_some_and(|vote| entry.is_prepared_in(vote.view))) {
        2
    } else {
        u32::from(has(|entry| entry.pre_prepare.is_some()))
    }
}

/// Returns the processes that are replicas, leaving out the clients.
fn replicas(configuration: &dyn GlobalState<PbftProcess>) -> Vec<(ProcessId, &Replica)> {
    let all = configuration.ids();
    all.filter_map(|p| Some((p, configuration.state_of(p).process.as_replica()?))).collect()
}

/// Returns the name that the pictures give a request.
fn name_of(digest: Digest, language: Language) -> String {
    match digest {
        Digest::NULL => say!(language, "null", "空请求"),
        _ => request_name(digest),
    }
}

/// Returns the table of all replicas' logs between the water marks.
pub fn log_table(
    configuration: &dyn GlobalState<PbftProcess>,
    language: Language,
) -> Option<ReplicatedLogView> {
    let all = replicas(configuration);
    let memories = || all.iter().map(|(_, replica)| &replica.state);
    let first = memories().map(|state| state.low_water_mark).min()? + 1;
    let logged = memories().filter_map(|state| state.log.keys().next_back().copied());
    let last = logged.chain(memories().map(|state| state.last_executed)).max()?;
    let started = |sequence: &SequenceNumber| {
        memories().any(|state| completed_phases(state, *sequence) > 0)
            && memories().any(|state| completed_phases(state, *sequence) < 4)
    };
    let focus = (first..=last).find(started).or((last >= first).then_some(last));
    let from = first.max(focus.unwrap_or(last).saturating_sub(MAX_ROWS / 2));
    let to = last.min(from + MAX_ROWS - 1);
    let header =
        |(p, replica): &(ProcessId, &Replica)| replica_header(configuration, *p, replica, language);
    let row = |sequence| LogRowView {
        index: sequence,
        cells: all.iter().map(|(_, replica)| log_cell(replica, sequence, language)).collect(),
    };
    Some(ReplicatedLogView {
        title: phrase!("Log", "日志").say(language).to_owned(),
        stages: PHASE_LABELS.iter().map(|stage| stage.say(language).to_owned()).collect(),
        holders: all.iter().map(header).collect(),
        rows: (from..=to).map(row).collect(),
        focus,
        index_title: say!(language, "seq. number", "序号"),
        commit_title: say!(language, "last executed", "已执行到"),
        ..ReplicatedLogView::default()
    })
}

fn replica_header(
    configuration: &dyn GlobalState<PbftProcess>,
    process: ProcessId,
    replica: &Replica,
    language: Language,
) -> ReplicaView {
    let state = &replica.state;
    let rules = &replica.config;
    let view = state.view;
    let leads = rules.primary(view) == process;
    let part = match (state.active, leads) {
        _ if configuration.state_of(process).status.is_down() => say!(language, "down", "已崩溃"),
        (true, true) => say!(language, "view {view}, primary", "视图 {view}，主节点"),
        (true, false) => say!(language, "view {view}", "视图 {view}"),
        (false, _) => say!(language, "changing to view {view}", "正在切换到视图 {view}"),
    };
    ReplicaView {
        process: process.0,
        part,
        leads: leads && state.active,
        commit_index: state.last_executed,
        ..ReplicaView::default()
    }
}

fn log_cell(replica: &Replica, sequence: SequenceNumber, language: Language) -> LogEntryView {
    let state = &replica.state;
    let stage = completed_phases(state, sequence);
    if sequence <= state.low_water_mark {
        let low = state.low_water_mark;
        let note = say!(
            language,
            "discarded: covered by the stable checkpoint at {low}",
            "已丢弃：已包含在序号 {low} 的稳定检查点中",
        );
        return LogEntryView { stage, note: Some(note), ..LogEntryView::default() };
    }
    let Some(entry) = state.log.get(&sequence) else {
        let note = checkpoint_note(state, sequence, language);
        return LogEntryView { stage, note, ..LogEntryView::default() };
    };
    let proposed = entry.pre_prepare.map(|vote| vote.digest);
    let pending = proposed.or(entry.prepared.as_ref().map(|one| one.digest));
    // A state transfer may have overtaken a proposal that never committed.
    let pending = pending.filter(|_| sequence > state.last_executed);
    // A second commit at an executed number violates agreement, which the log must show.
    let second = second_commit(state, entry);
    let digest = second.or(entry.executed).or(entry.committed).or(pending);
    let lacks =
        digest.is_some_and(|digest| !state.has_request(digest) && sequence > state.last_executed);
    let note = lacks.then(|| say!(language, "the request body is missing", "缺少请求内容"));
    LogEntryView {
        what: digest.map(|digest| name_of(digest, language)),
        mark: digest.and_then(display_value).map(|value| value.0),
        term: None,
        stage,
        is_proposed: proposed.is_some(),
        note: note
            .or_else(|| second.and_then(|_| executed_before(entry, language)))
            .or_else(|| checkpoint_note(state, sequence, language)),
    }
}

/// Returns the request that an entry has committed after it executed another.
fn second_commit(state: &ReplicaState, entry: &LogEntry) -> Option<Digest> {
    let (committed, executed) = entry.committed.zip(entry.executed)?;
    // A replica that does not check digests may store, and execute, a request under a wrong one.
    let stored = state.bodies.get(&committed).map_or(committed, |it| Digest::of_request(it));
    (stored != executed).then_some(committed)
}

fn executed_before(entry: &LogEntry, language: Language) -> Option<String> {
    let name = name_of(entry.executed?, language);
    Some(say!(language, "has already executed {name} here", "此前已在该序号执行 {name}"))
}

/// Returns a note for a checkpoint at `sequence` that is not stable yet.
fn checkpoint_note(
    state: &ReplicaState,
    sequence: SequenceNumber,
    language: Language,
) -> Option<String> {
    let (digest, _) = state.checkpoints.get(&sequence)?;
    let votes = state.checkpoint_votes_at(sequence);
    let count = votes.iter().filter(|vote| vote.digest == *digest).count();
    Some(say!(
        language,
        "checkpoint {digest}, signed by {count}",
        "检查点 {digest}，已有 {count} 个签名",
    ))
}
