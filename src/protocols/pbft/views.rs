//! Display data that covers all PBFT replicas: the table of their logs, and the explanation of a
//! view change.

use super::config::Config;
use super::digest::{Digest, display_value};
use super::justification::{Justification, justify_assignment};
use super::messages::{NewView, PreparedCertificate, PreparedClaim, ViewChange, Vote};
use super::monitors::SequenceNumber;
use super::process::PbftProcess;
use super::replica::{Replica, signers};
use super::state::{LogEntry, ReplicaState};
use super::text::request_name;
use super::view_change::compute_view_start;
use bivalent_engine::run::quorum_progress;
use bivalent_engine::sim::{GlobalState, ProcessId, ProcessSet, Signed};
use bivalent_wire::words::{Language, Phrase, concat_spaced, list};
use bivalent_wire::{
    LogEntryView, LogRowView, QuorumProgress, ReplicaView, ReplicatedLogView, SummaryLineView,
    SummarySectionView, SummaryView,
};
use bivalent_wire::{phrase, say};
use std::collections::BTreeSet;
use std::sync::Arc;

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
    } else if has(|entry| {
        entry.prepared.as_ref().map(|one| one.view) == entry.pre_prepare.map(|vote| vote.view)
            && entry.prepared.is_some()
    }) {
        2
    } else {
        u32::from(has(|entry| entry.pre_prepare.is_some()))
    }
}

/// Returns the processes that are replicas, leaving out the clients.
pub(super) fn replicas(configuration: &dyn GlobalState<PbftProcess>) -> Vec<(ProcessId, &Replica)> {
    let all = configuration.ids();
    all.filter_map(|p| Some((p, configuration.state_of(p).process.as_replica()?))).collect()
}

fn is_down(configuration: &dyn GlobalState<PbftProcess>, p: ProcessId) -> bool {
    configuration.state_of(p).status.is_down()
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
    let row = |sequence| LogRowView {
        index: sequence,
        cells: all.iter().map(|(_, replica)| log_cell(replica, sequence, language)).collect(),
    };
    Some(ReplicatedLogView {
        title: phrase!("Log", "日志").say(language).to_owned(),
        stages: PHASE_LABELS.iter().map(|stage| stage.say(language).to_owned()).collect(),
        holders: all
            .iter()
            .map(|(p, replica)| replica_header(configuration, *p, replica, language))
            .collect(),
        rows: (from..=to).map(row).collect(),
        focus,
        index_title: say!(language, "seq. number", "序号"),
        is_list: false,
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
        _ if is_down(configuration, process) => say!(language, "down", "已崩溃"),
        (true, true) => say!(language, "view {view}, primary", "视图 {view}，主节点"),
        (true, false) => say!(language, "view {view}", "视图 {view}"),
        (false, _) => say!(language, "changing to view {view}", "正在切换到视图 {view}"),
    };
    ReplicaView {
        process: process.0,
        part,
        leads: leads && state.active,
        room: replica.water_marks(),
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
        return LogEntryView {
            stage,
            note: checkpoint_note(state, sequence, language),
            ..LogEntryView::default()
        };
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
        votes: votes(replica, entry, language),
        note: note
            .or_else(|| second.and_then(|_| executed_before(entry, language)))
            .or_else(|| checkpoint_note(state, sequence, language))
            .or_else(|| committed_before(replica, entry, language)),
    }
}

/// Returns the progress of the current view's prepared and committed certificates. The PRE-PREPARE
/// stands in for the primary's PREPARE.
fn votes(replica: &Replica, entry: &LogEntry, language: Language) -> Vec<(u32, QuorumProgress)> {
    let Some(proposal) = entry.pre_prepare else { return Vec::new() };
    let agree = |votes: &[Signed<Vote>]| -> ProcessSet {
        votes.iter().filter(|vote| vote.digest == proposal.digest).map(Signed::signer).collect()
    };
    let mut prepares = agree(&entry.prepares);
    prepares.insert(proposal.signer());
    let votes = |title, have: ProcessSet| {
        quorum_progress(
            title,
            have.iter(),
            replica.config.quorum,
            display_value(proposal.digest),
            language,
        )
    };
    vec![
        (1, votes(phrase!("prepares", "准备"), prepares)),
        (2, votes(phrase!("commits", "提交"), agree(&entry.commits))),
    ]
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

/// Returns a note for a request that committed in an earlier view and lacks a quorum of votes in
/// the current one.
fn committed_before(replica: &Replica, entry: &LogEntry, language: Language) -> Option<String> {
    let proposal = entry.pre_prepare?;
    let rules = &replica.config;
    entry.committed?;
    let here = entry.prepared.as_ref().is_some_and(|one| one.view == proposal.view);
    let commits = entry.commits.iter().filter(|vote| vote.digest == proposal.digest).count() as u32;
    let suffice = commits >= rules.quorum || !rules.bug.waits_for_commits();
    let view = proposal.view;
    (!here || !suffice).then(|| {
        say!(
            language,
            "committed in an earlier view; votes are counted again in view {view}",
            "已在更早的视图中提交；视图 {view} 的票重新计数",
        )
    })
}

/// Returns a note for a checkpoint at `sequence` that is not stable yet.
fn checkpoint_note(
    state: &ReplicaState,
    sequence: SequenceNumber,
    language: Language,
) -> Option<String> {
    let (digest, _) = state.checkpoints.get(&sequence)?;
    let votes = state.checkpoint_votes.get(&sequence).map_or(&[][..], Vec::as_slice);
    let count = votes.iter().filter(|vote| vote.digest == *digest).count();
    Some(say!(
        language,
        "checkpoint {digest}, signed by {count}",
        "检查点 {digest}，已有 {count} 个签名",
    ))
}

/// Explains the latest view change: the replicas that requested it, the VIEW-CHANGEs at the new
/// primary, and the reason for each sequence number's request.
pub fn explain_view_change(
    configuration: &dyn GlobalState<PbftProcess>,
    language: Language,
) -> Option<SummaryView> {
    let all = replicas(configuration);
    let rules = all.first()?.1.config;
    let is_up = |(p, _): &&(ProcessId, &Replica)| !is_down(configuration, *p);
    let view = all.iter().filter(is_up).map(|(_, replica)| replica.state.view).max()?;
    if view == 0 {
        return None;
    }
    let primary = rules.primary(view);
    let begun = all.iter().find_map(|(_, replica)| {
        replica.state.new_view.as_ref().filter(|new_view| new_view.view == view)
    });
    let held = match begun {
        Some(new_view) => new_view.view_changes.clone(),
        None => received_view_changes(&all, primary, view),
    };
    let mut parts = vec![
        SummarySectionView {
            answer: None,
            title: say!(language, "View of each replica", "各副本的视图"),
            lines: describe_replica_views(configuration, &all, view, language),
        },
        SummarySectionView {
            answer: None,
            title: say!(
                language,
                "VIEW-CHANGEs at the new primary, {primary}",
                "新主节点 {primary} 收到的视图切换消息"
            ),
            lines: describe_view_changes(&rules, &held, begun.is_some(), language),
        },
    ];
    if let Some(new_view) = begun {
        parts.push(SummarySectionView {
            answer: None,
            title: say!(
                language,
                "Request chosen for each sequence number",
                "每个序号为什么是这个请求"
            ),
            lines: explain_new_view(&rules, new_view, language),
        });
    }
    let title = say!(language, "View change to view {view}", "切换到视图 {view} 的过程");
    Some(SummaryView { title, parts })
}

/// Returns the VIEW-CHANGEs for `view` that have reached its primary.
fn received_view_changes(
    all: &[(ProcessId, &Replica)],
    primary: ProcessId,
    view: u32,
) -> Vec<Arc<Signed<ViewChange>>> {
    let state = all.iter().find(|(p, _)| *p == primary).map(|(_, replica)| &replica.state);
    let changes = state.into_iter().flat_map(|state| state.view_changes.values());
    changes.filter(|change| change.view == view).cloned().collect()
}

fn describe_replica_views(
    configuration: &dyn GlobalState<PbftProcess>,
    all: &[(ProcessId, &Replica)],
    view: u32,
    language: Language,
) -> Vec<SummaryLineView> {
    let line = |(p, replica): &(ProcessId, &Replica)| {
        let state = &replica.state;
        let own = state.view;
        let last = replica.config.primary(state.last_active);
        let text = match (state.active, own == view) {
            _ if is_down(configuration, *p) => say!(language, "is down", "已崩溃"),
            (true, true) => say!(language, "has entered view {own}", "已进入视图 {own}"),
            (true, false) => {
                say!(language, "is still in view {own}", "仍处于视图 {own}")
            }
            (false, _) => say!(
                language,
                "suspects {last} and is changing to view {own}",
                "怀疑 {last}，正在切换到视图 {own}",
            ),
        };
        SummaryLineView { who: Some(p.0), text, mark: None }
    };
    all.iter().map(line).collect()
}

/// Describes the VIEW-CHANGEs and, before the view has begun, whether they suffice.
fn describe_view_changes(
    rules: &Config,
    held: &[Arc<Signed<ViewChange>>],
    begun: bool,
    language: Language,
) -> Vec<SummaryLineView> {
    let mut lines: Vec<SummaryLineView> = Vec::new();
    for change in held {
        let stable = change.stable;
        let says = match change.prepared.is_empty() {
            true => say!(
                language,
                "stable checkpoint {stable}; nothing prepared after it",
                "稳定检查点 {stable}；此后没有已准备的请求",
            ),
            false => say!(language, "stable checkpoint {stable}", "稳定检查点 {stable}"),
        };
        lines.push(SummaryLineView { who: Some(change.signer().0), text: says, mark: None });
        lines.extend(change.prepared.iter().map(|one| describe_claim(one, language)));
    }
    let have = held.len() as u32;
    let need = rules.quorum;
    if !begun {
        let text = match have < need {
            true => say!(
                language,
                "{have} of {need} VIEW-CHANGEs: the view cannot start yet",
                "需要 {need} 条视图切换消息，已有 {have} 条：新视图还不能开始",
            ),
            false => match compute_view_start(rules, held) {
                Some(_) => say!(
                    language,
                    "{have} of {need} VIEW-CHANGEs: enough to start the view",
                    "需要 {need} 条视图切换消息，已有 {have} 条：足以开始新视图",
                ),
                None => say!(
                    language,
                    "{have} VIEW-CHANGEs, but still undecided: it waits for another one",
                    "已有 {have} 条视图切换消息，但仍无法决定：还要再等一条",
                ),
            },
        };
        lines.push(SummaryLineView { who: None, text, mark: None });
    }
    lines
}

/// Describes one prepared claim in a VIEW-CHANGE, and its proof.
fn describe_claim(one: &PreparedClaim, language: Language) -> SummaryLineView {
    let PreparedClaim { view, sequence, digest, proof } = one;
    let what = name_of(*digest, language);
    let there = concat_spaced(&what, "在视图");
    let text = match proof {
        Some(PreparedCertificate { pre_prepare, prepares }) => {
            let by = pre_prepare.signer();
            let backups = list(language, signers(prepares).iter());
            let backups = match backups.is_empty() {
                true => String::new(),
                false => say!(language, ", {backups} (PREPARE)", "，{backups}（准备）"),
            };
            say!(
                language,
                "{sequence}: {what} prepared in view {view}; signed by {by} (PRE-PREPARE){backups}",
                "{sequence}：{there} {view} 中已准备；签名：{by}（预准备）{backups}",
            )
        }
        None => say!(
            language,
            "{sequence}: claims that {what} prepared in view {view}, without a certificate",
            "{sequence}：{there} {view} 中已准备（仅为声称，没有证书）",
        ),
    };
    SummaryLineView { who: None, text, mark: display_value(*digest).map(|value| value.0) }
}

/// Explains the request that a NEW-VIEW assigns to each sequence number.
fn explain_new_view(
    rules: &Config,
    new_view: &Signed<NewView>,
    language: Language,
) -> Vec<SummaryLineView> {
    let changes = &new_view.view_changes;
    let Some(begins) = compute_view_start(rules, changes) else { return Vec::new() };
    let stable = begins.stable;
    let vouches = |change: &ViewChange| {
        let mut held = change.checkpoints.iter();
        change.stable == stable
            || held.any(|one| one.sequence == stable && Some(one.digest) == begins.state)
    };
    let from = changes.iter().filter(|change| vouches(change));
    let who = list(language, from.map(|change| change.signer()).collect::<ProcessSet>().iter());
    let start = say!(
        language,
        "The view starts after checkpoint {stable}, the latest one vouched for ({who}).",
        "新视图从检查点 {stable} 之后开始：这是有副本担保的最新检查点（{who}）。",
    );
    let mut lines = vec![SummaryLineView { who: None, text: start, mark: None }];
    let planned: BTreeSet<SequenceNumber> =
        begins.order.iter().map(|(sequence, _)| *sequence).collect();
    for vote in &new_view.pre_prepares {
        let sequence = vote.sequence;
        let digest = vote.digest;
        let what = name_of(digest, language);
        let expected =
            begins.order.iter().find(|(at, _)| *at == sequence).map(|(_, digest)| *digest);
        let why = match expected == Some(digest) {
            true => describe_justification(
                &justify_assignment(rules, changes, sequence, digest),
                language,
            ),
            false => say!(
                language,
                "this does not follow from the included VIEW-CHANGEs",
                "从出示的视图切换消息推不出这一点",
            ),
        };
        let text = say!(language, "{sequence}: {what}, {why}", "{sequence}：{what}，{why}");
        lines.push(SummaryLineView {
            who: None,
            text,
            mark: display_value(digest).map(|value| value.0),
        });
    }
    if planned.is_empty() {
        let text = say!(
            language,
            "No request is known to have prepared after it, so none is carried over.",
            "此后没有已知的已准备请求，所以没有请求需要沿用。",
        );
        lines.push(SummaryLineView { who: None, text, mark: None });
    }
    lines
}

fn describe_justification(justification: &Justification, language: Language) -> String {
    match justification {
        Justification::Certificate { view, by, passed_over: None } => {
            let by = list(language, by.iter());
            say!(
                language,
                "with a certificate for view {view} from {by}",
                "{by} 出示了它在视图 {view} 中的证书",
            )
        }
        Justification::Certificate { view, by, passed_over: Some(older) } => {
            let by = list(language, by.iter());
            say!(
                language,
                "whose certificate for view {view}, from {by}, supersedes another request's for view {older}",
                "{by} 出示的视图 {view} 的证书，晚于另一请求在视图 {older} 的证书",
            )
        }
        Justification::Gap => say!(
            language,
            "since no VIEW-CHANGE has a certificate for it and gaps are not allowed",
            "因为这里没有副本出示证书，而序列不能有空缺",
        ),
        Justification::Vouched { view, consistent, vouchers } => {
            let consistent = list(language, consistent.iter());
            let vouchers = list(language, vouchers.iter());
            say!(
                language,
                "from view {view}: A1, not contradicted by {consistent}; A2, vouched for by {vouchers}",
                "来自视图 {view}：A1，{consistent} 与之不矛盾；A2，{vouchers} 为它担保",
            )
        }
        Justification::Unclaimed { by } => {
            let by = list(language, by.iter());
            say!(
                language,
                "by condition B: {by} report nothing prepared here",
                "按条件 B：{by} 在此序号没有已准备的请求"
            )
        }
    }
}
