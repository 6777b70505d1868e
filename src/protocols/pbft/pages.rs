//! Cluster-wide views of PBFT: the table of all logs, and the explanation of a view change.

use super::digest::Digest;
use super::memory::{Entry, Memory};
use super::messages::{Certificate, NewView, Prepared, ViewChange, Vote};
use super::process::Node;
use super::replica::{Replica, signers};
use super::rules::Rules;
use super::view_change::{Ground, beginning, grounds};
use super::words::mark;
use bivalent_engine::check::{RequestId, Sequence};
use bivalent_engine::run::{Price, Tariff, gathering};
use bivalent_engine::sim::{GlobalState, ProcessId, ProcessSet, Signed};
use bivalent_wire::words::{Language, Phrase, list, spaced};
use bivalent_wire::{
    AccountView, ChapterView, Gathering, HolderView, HoldingView, LedgerView, LineView, RowView,
};
use bivalent_wire::{phrase, say};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The maximum number of sequence numbers shown at once.
const MOST_PLACES: u32 = 16;

/// The stages of a request at a replica, in order.
pub const STAGES: &[Phrase] = &[
    phrase!("pre-prepared", "已预准备"),
    phrase!("prepared", "已准备"),
    phrase!("committed", "已提交"),
    phrase!("executed", "已执行"),
];

/// Returns the number of [`STAGES`] that `sequence` has completed at a replica.
pub fn stage(memory: &Memory, place: Sequence) -> u32 {
    let entry = memory.log.get(&place);
    let has = |reached: fn(&Entry) -> bool| entry.is_some_and(|entry| reached(entry));
    if place <= memory.executed {
        4
    } else if has(|entry| entry.committed.is_some()) {
        3
    } else if has(|entry| {
        entry.prepared.as_ref().map(|one| one.view) == entry.proposal.map(|vote| vote.view)
            && entry.prepared.is_some()
    }) {
        2
    } else {
        u32::from(has(|entry| entry.proposal.is_some()))
    }
}

/// Returns the replicas of a run.
fn replicas(configuration: &dyn GlobalState<Node>) -> Vec<(ProcessId, &Replica)> {
    let all = configuration.ids();
    all.filter_map(|p| Some((p, configuration.slot(p).process.replica()?))).collect()
}

fn is_down(configuration: &dyn GlobalState<Node>, p: ProcessId) -> bool {
    configuration.slot(p).status.is_down()
}

/// Resolves a digest to a request ID, if any replica knows the request.
struct Names<'a>(Vec<(ProcessId, &'a Replica)>);

impl Names<'_> {
    fn of(&self, digest: Digest, language: Language) -> String {
        if digest == Digest::NULL {
            return say!(language, "null", "空请求");
        }
        let known = self.0.iter().find_map(|(_, replica)| replica.memory.bodies.get(&digest));
        known.map_or_else(
            || digest.to_string(),
            |request| RequestId { client: request.by(), timestamp: request.timestamp }.to_string(),
        )
    }
}

/// Returns the table of all replicas' logs between the water marks.
pub fn ledger(configuration: &dyn GlobalState<Node>, language: Language) -> Option<LedgerView> {
    let all = replicas(configuration);
    let names = Names(all.clone());
    let memories = || all.iter().map(|(_, replica)| &replica.memory);
    let first = memories().map(|memory| memory.low).min()? + 1;
    let logged = memories().filter_map(|memory| memory.log.keys().next_back().copied());
    let last = logged.chain(memories().map(|memory| memory.executed)).max()?;
    let started = |place: &Sequence| {
        memories().any(|memory| stage(memory, *place) > 0)
            && memories().any(|memory| stage(memory, *place) < 4)
    };
    let focus = (first..=last).find(started).or((last >= first).then_some(last));
    let from = first.max(focus.unwrap_or(last).saturating_sub(MOST_PLACES / 2));
    let to = last.min(from + MOST_PLACES - 1);
    let row = |place| RowView {
        place,
        cells: all.iter().map(|(_, replica)| holding(replica, place, &names, language)).collect(),
    };
    Some(LedgerView {
        title: phrase!("Log", "日志").say(language).to_owned(),
        stages: STAGES.iter().map(|stage| stage.say(language).to_owned()).collect(),
        holders: all
            .iter()
            .map(|(p, replica)| holder(configuration, *p, replica, language))
            .collect(),
        rows: (from..=to).map(row).collect(),
        focus,
        ..LedgerView::default()
    })
}

fn holder(
    configuration: &dyn GlobalState<Node>,
    process: ProcessId,
    replica: &Replica,
    language: Language,
) -> HolderView {
    let (memory, rules) = (&replica.memory, &replica.rules);
    let view = memory.view;
    let leads = rules.primary(view) == process;
    let part = match (memory.active, leads) {
        _ if is_down(configuration, process) => say!(language, "down", "已崩溃"),
        (true, true) => say!(language, "view {view}, primary", "视图 {view}，主节点"),
        (true, false) => say!(language, "view {view}", "视图 {view}"),
        (false, _) => say!(language, "asks for view {view}", "要求视图 {view}"),
    };
    HolderView { process: process.0, part, leads: leads && memory.active, room: replica.marks() }
}

fn holding(
    replica: &Replica,
    place: Sequence,
    names: &Names<'_>,
    language: Language,
) -> HoldingView {
    let memory = &replica.memory;
    let stage = stage(memory, place);
    if place <= memory.low {
        let low = memory.low;
        let note = say!(
            language,
            "discarded: covered by the stable checkpoint at {low}",
            "已丢弃：已包含在序号 {low} 的稳定检查点中",
        );
        return HoldingView { stage, note: Some(note), ..HoldingView::default() };
    }
    let Some(entry) = memory.log.get(&place) else {
        return HoldingView {
            stage,
            note: checkpoint(memory, place, language),
            ..HoldingView::default()
        };
    };
    let proposed = entry.proposal.map(|vote| vote.digest);
    let digest = entry.committed.or(proposed).or(entry.prepared.as_ref().map(|one| one.digest));
    let lacks = digest.is_some_and(|digest| !memory.knows(digest) && place > memory.executed);
    let note = lacks.then(|| say!(language, "the request itself is missing", "缺少请求内容"));
    HoldingView {
        what: digest.map(|digest| names.of(digest, language)),
        mark: digest.and_then(mark).map(|value| value.0),
        term: None,
        stage,
        votes: votes(replica, entry, language),
        note: note
            .or_else(|| checkpoint(memory, place, language))
            .or_else(|| committed_before(replica, entry, language)),
    }
}

/// Returns the progress of the current view's prepared and committed certificates. The PRE-PREPARE
/// stands in for the primary's PREPARE.
fn votes(replica: &Replica, entry: &Entry, language: Language) -> Vec<(u32, Gathering)> {
    let Some(proposal) = entry.proposal else { return Vec::new() };
    let agree = |votes: &[Signed<Vote>]| -> ProcessSet {
        votes.iter().filter(|vote| vote.digest == proposal.digest).map(Signed::by).collect()
    };
    let mut prepares = agree(&entry.prepares);
    prepares.insert(proposal.by());
    let votes = |title, have: ProcessSet| {
        gathering(title, have.iter(), replica.rules.quorum, mark(proposal.digest), language)
    };
    vec![
        (1, votes(phrase!("prepares", "准备"), prepares)),
        (2, votes(phrase!("commits", "提交"), agree(&entry.commits))),
    ]
}

/// Returns a note for a request that committed in an earlier view and lacks a quorum of votes in
/// the current one.
fn committed_before(replica: &Replica, entry: &Entry, language: Language) -> Option<String> {
    let (proposal, rules) = (entry.proposal?, &replica.rules);
    entry.committed?;
    let here = entry.prepared.as_ref().is_some_and(|one| one.view == proposal.view);
    let commits = entry.commits.iter().filter(|vote| vote.digest == proposal.digest).count() as u32;
    let suffice = commits >= rules.quorum || rules.skips_commits();
    let view = proposal.view;
    (!here || !suffice).then(|| {
        say!(
            language,
            "committed in an earlier view; the votes of view {view} are counted anew",
            "已在更早的视图中提交；视图 {view} 的票重新计数",
        )
    })
}

/// Returns a note for a checkpoint at `sequence` that is not stable yet.
fn checkpoint(memory: &Memory, place: Sequence, language: Language) -> Option<String> {
    let (digest, _) = memory.checkpoints.get(&place)?;
    let votes = memory.votes.get(&place).map_or(&[][..], Vec::as_slice);
    let count = votes.iter().filter(|vote| vote.digest == *digest).count();
    Some(say!(
        language,
        "checkpoint {digest}, signed by {count}",
        "检查点 {digest}，已有 {count} 个签名",
    ))
}

/// Explains the latest view change: the replicas that requested it, the VIEW-CHANGEs at the new
/// primary, and the reason for each sequence number's request.
pub fn account(configuration: &dyn GlobalState<Node>, language: Language) -> Option<AccountView> {
    let all = replicas(configuration);
    let names = Names(all.clone());
    let rules = all.first()?.1.rules;
    let is_up = |(p, _): &&(ProcessId, &Replica)| !is_down(configuration, *p);
    let view = all.iter().filter(is_up).map(|(_, replica)| replica.memory.view).max()?;
    if view == 0 {
        return None;
    }
    let primary = rules.primary(view);
    let begun = all.iter().find_map(|(_, replica)| {
        replica.memory.new_view.as_ref().filter(|new_view| new_view.view == view)
    });
    let held = match begun {
        Some(new_view) => new_view.changes.clone(),
        None => asked(&all, primary, view),
    };
    let mut parts = vec![
        ChapterView {
            title: say!(language, "Who asks for it", "谁要求切换"),
            lines: accusers(configuration, &all, view, language),
        },
        ChapterView {
            title: say!(
                language,
                "What the new primary, {primary}, was shown",
                "新主节点 {primary} 收到的证明"
            ),
            lines: shown(&rules, &held, begun.is_some(), &names, language),
        },
    ];
    if let Some(new_view) = begun {
        parts.push(ChapterView {
            title: say!(
                language,
                "Why each sequence number has its request",
                "每个序号为什么是这个请求"
            ),
            lines: reasons(&rules, new_view, &names, language),
        });
    }
    let title = say!(language, "How view {view} came about", "怎样进入视图 {view}");
    Some(AccountView { title, parts })
}

/// Returns the VIEW-CHANGEs for `view` that have reached its primary.
fn asked(
    all: &[(ProcessId, &Replica)],
    primary: ProcessId,
    view: u32,
) -> Vec<Arc<Signed<ViewChange>>> {
    let memory = all.iter().find(|(p, _)| *p == primary).map(|(_, replica)| &replica.memory);
    let changes = memory.into_iter().flat_map(|memory| memory.changes.values());
    changes.filter(|change| change.view == view).cloned().collect()
}

fn accusers(
    configuration: &dyn GlobalState<Node>,
    all: &[(ProcessId, &Replica)],
    view: u32,
    language: Language,
) -> Vec<LineView> {
    let line = |(p, replica): &(ProcessId, &Replica)| {
        let memory = &replica.memory;
        let (own, last) = (memory.view, replica.rules.primary(memory.last_active));
        let text = match (memory.active, own == view) {
            _ if is_down(configuration, *p) => say!(language, "is down", "已崩溃"),
            (true, true) => say!(language, "has entered view {own}", "已进入视图 {own}"),
            (true, false) => {
                say!(language, "still takes part in view {own}", "仍处于视图 {own}")
            }
            (false, _) => say!(
                language,
                "has given up {last} and asks for view {own}",
                "已放弃 {last}，要求视图 {own}",
            ),
        };
        LineView { who: Some(p.0), text, mark: None }
    };
    all.iter().map(line).collect()
}

/// Describes the VIEW-CHANGEs and, before the view has begun, whether they suffice.
fn shown(
    rules: &Rules,
    held: &[Arc<Signed<ViewChange>>],
    begun: bool,
    names: &Names<'_>,
    language: Language,
) -> Vec<LineView> {
    let mut lines: Vec<LineView> = Vec::new();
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
        lines.push(LineView { who: Some(change.by().0), text: says, mark: None });
        lines.extend(change.prepared.iter().map(|one| certificate(one, names, language)));
    }
    let (have, need) = (held.len() as u32, rules.quorum);
    if !begun {
        let text = match have < need {
            true => say!(
                language,
                "{have} of {need} VIEW-CHANGEs: the view cannot begin yet",
                "需要 {need} 条视图切换消息，已有 {have} 条：新视图还不能开始",
            ),
            false => match beginning(rules, held) {
                Some(_) => say!(
                    language,
                    "{have} of {need} VIEW-CHANGEs: enough to begin the view",
                    "需要 {need} 条视图切换消息，已有 {have} 条：足以开始新视图",
                ),
                None => say!(
                    language,
                    "{have} VIEW-CHANGEs, but still undecided: it waits for another one",
                    "已有 {have} 条视图切换消息，但仍无法决定：还要再等一条",
                ),
            },
        };
        lines.push(LineView { who: None, text, mark: None });
    }
    lines
}

/// Describes one prepared claim in a VIEW-CHANGE, and its proof.
fn certificate(one: &Prepared, names: &Names<'_>, language: Language) -> LineView {
    let Prepared { view, place, digest, proof } = one;
    let what = names.of(*digest, language);
    let there = spaced(&what, "在视图");
    let text = match proof {
        Some(Certificate { proposal, prepares }) => {
            let (by, backups) = (proposal.by(), list(language, signers(prepares).iter()));
            let backups = match backups.is_empty() {
                true => String::new(),
                false => say!(language, ", {backups} (PREPARE)", "，{backups}（准备）"),
            };
            say!(
                language,
                "{place}: {what} prepared in view {view}; signed by {by} (PRE-PREPARE){backups}",
                "{place}：{there} {view} 中已准备；签名：{by}（预准备）{backups}",
            )
        }
        None => say!(
            language,
            "{place}: claims that {what} prepared in view {view}; nothing proves it",
            "{place}：{there} {view} 中已准备，只是它的声称；没有证明",
        ),
    };
    LineView { who: None, text, mark: mark(*digest).map(|value| value.0) }
}

/// Explains the request that a NEW-VIEW assigns to each sequence number.
fn reasons(
    rules: &Rules,
    new_view: &Signed<NewView>,
    names: &Names<'_>,
    language: Language,
) -> Vec<LineView> {
    let changes = &new_view.changes;
    let Some(begins) = beginning(rules, changes) else { return Vec::new() };
    let stable = begins.stable;
    let vouches = |change: &ViewChange| {
        let mut held = change.checkpoints.iter();
        change.stable == stable
            || held.any(|one| one.place == stable && Some(one.digest) == begins.state)
    };
    let from = changes.iter().filter(|change| vouches(change));
    let who = list(language, from.map(|change| change.by()).collect::<ProcessSet>().iter());
    let start = say!(
        language,
        "It starts after checkpoint {stable}, the latest one that is vouched for ({who}).",
        "从检查点 {stable} 之后开始：这是有人担保的最新检查点（{who}）。",
    );
    let mut lines = vec![LineView { who: None, text: start, mark: None }];
    let told: BTreeSet<Sequence> = begins.order.iter().map(|(place, _)| *place).collect();
    for vote in &new_view.order {
        let (place, digest) = (vote.place, vote.digest);
        let what = names.of(digest, language);
        let expected = begins.order.iter().find(|(at, _)| *at == place).map(|(_, digest)| *digest);
        let why = match expected == Some(digest) {
            true => why(&grounds(rules, changes, place, digest), language),
            false => say!(
                language,
                "this does not follow from the VIEW-CHANGEs shown",
                "从出示的视图切换消息推不出这一点",
            ),
        };
        let text = say!(language, "{place}: {what}, {why}", "{place}：{what}，{why}");
        lines.push(LineView { who: None, text, mark: mark(digest).map(|value| value.0) });
    }
    if told.is_empty() {
        let text = say!(
            language,
            "Nothing is known to have prepared after it, so the order starts afresh.",
            "此后没有已知的已准备请求，所以顺序重新开始。",
        );
        lines.push(LineView { who: None, text, mark: None });
    }
    lines
}

fn why(ground: &Ground, language: Language) -> String {
    match ground {
        Ground::Certificate { view, by, passed_over: None } => {
            let by = list(language, by.iter());
            say!(
                language,
                "whose certificate of view {view} is shown by {by}",
                "{by} 出示了它在视图 {view} 中的证书",
            )
        }
        Ground::Certificate { view, by, passed_over: Some(older) } => {
            let by = list(language, by.iter());
            say!(
                language,
                "whose certificate of view {view}, shown by {by}, is later than that of another request of view {older}",
                "{by} 出示的视图 {view} 的证书，晚于另一请求在视图 {older} 的证书",
            )
        }
        Ground::Gap => say!(
            language,
            "since nobody shows a certificate here and the sequence must not have a gap",
            "因为这里没有副本出示证书，而序列不能有空缺",
        ),
        Ground::Vouched { view, fits, vouchers } => {
            let (fits, vouchers) = (list(language, fits.iter()), list(language, vouchers.iter()));
            say!(
                language,
                "of view {view}: A1, not contradicted by {fits}; A2, vouched for by {vouchers}",
                "来自视图 {view}：A1，{fits} 与之不矛盾；A2，{vouchers} 为它担保",
            )
        }
        Ground::Unclaimed { by } => {
            let by = list(language, by.iter());
            say!(language, "by B: {by} claim nothing here", "按条件 B：{by} 在此处没有声称")
        }
    }
}

/// Returns the message complexity of a request without faults: 2n² - n + 1.
pub fn tariff(configuration: &dyn GlobalState<Node>) -> Option<Tariff> {
    let n = replicas(configuration).first()?.1.rules.replicas;
    let price = |kind, formula, count| Price { kind, formula, count };
    Some(Tariff {
        prices: vec![
            price(0, "1", 1),
            price(1, "n − 1", n - 1),
            price(2, "(n − 1)²", (n - 1) * (n - 1)),
            price(3, "n(n − 1)", n * (n - 1)),
            price(4, "n", n),
        ],
        formula: "2n² − n + 1",
    })
}

pub fn tolerated(configuration: &dyn GlobalState<Node>) -> Option<u32> {
    replicas(configuration).first().map(|(_, replica)| replica.rules.faults)
}
