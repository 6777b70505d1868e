//! Wait-for relations between processes, and the faults that currently block them: crashes, pauses,
//! cut links.

use super::replication::Sequence;
use super::verdict::Claim;
use crate::sim::{GlobalState, PARTS_PER_THOUSAND, Process, ProcessId, ProcessSet, Status as Life};
use bivalent_wire::words::{Language, Phrase, list, one_of, spaced};
use bivalent_wire::{phrase, say};

/// The messages that a process is waiting for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Wait {
    pub who: ProcessId,
    /// The kind of message: `prepare`, with its measure word in Chinese.
    pub kind: Phrase,
    /// The number of senders that suffices.
    pub need: u32,
    /// The processes whose message may still arrive.
    pub from: ProcessSet,
    /// The processes whose message is in transit.
    pub sent: ProcessSet,
    /// The processes that send one only on request.
    pub idle: ProcessSet,
    /// The processes that have sent theirs, and repeat it only on request.
    pub spent: ProcessSet,
    /// The view, if it matters.
    pub view: Option<u32>,
    /// The sequence number, if it matters.
    pub place: Option<Sequence>,
}

impl Wait {
    pub fn new(who: ProcessId, kind: Phrase, need: u32, from: ProcessSet) -> Self {
        let nobody = ProcessSet::default;
        let (sent, idle, spent) = (nobody(), nobody(), nobody());
        Self { who, kind, need, from, sent, idle, spent, view: None, place: None }
    }

    pub(super) fn claim(&self) -> Claim {
        Claim::Awaits { who: self.who, kind: self.kind, need: self.need, from: self.from }
    }

    /// Describes the wait, including the faults that block it.
    pub(super) fn told<P: Process>(
        &self,
        engine: &dyn GlobalState<P>,
        language: Language,
    ) -> String {
        let Wait { who, need, from, sent, idle, spent, view, place, .. } = *self;
        let kind = self.kind.say(language);
        let whom = match from.len() > need {
            true => one_of(language, from.iter()),
            false => list(language, from.iter()),
        };
        let whose = spaced(&whom, "的");
        let article = if kind.starts_with(['a', 'e', 'i', 'o', 'u']) { "an" } else { "a" };
        let what = match need {
            1 => say!(language, "{article} {kind} from {whom}", "{whose} 1 {kind}"),
            _ => {
                let kinds = match kind.strip_suffix('y') {
                    Some(stem) => format!("{stem}ies"),
                    None => format!("{kind}s"),
                };
                say!(language, "{need} {kinds} from {whom}", "{whose} {need} {kind}")
            }
        };
        let told = match (view, place) {
            (Some(view), Some(place)) => say!(
                language,
                "{who} waits for {what} in view {view}, for sequence number {place}",
                "{who} 在视图 {view} 的序号 {place} 上还差 {what}",
            ),
            (Some(view), None) => say!(
                language,
                "{who} waits for {what} to enter view {view}",
                "{who} 要进入视图 {view}，还差 {what}",
            ),
            _ => say!(language, "{who} waits for {what}", "{who} 还差 {what}"),
        };
        hindered(engine, told, who, (from, sent, idle, spent), language)
    }
}

/// True if a message from `q` can currently reach `p`: one that is in transit, or a reply to a
/// request from `p`.
pub(super) fn can_help<P: Process>(
    engine: &dyn GlobalState<P>,
    p: ProcessId,
    q: ProcessId,
    is_sent: bool,
) -> bool {
    let is_up = engine.slot(q).status == Life::Up;
    match is_sent {
        true => !engine.network().is_cut(q, p) && !is_held(engine, q, p),
        false => q == p || is_up && gets(engine, p, q) && gets(engine, q, p),
    }
}

/// True if all messages in transit from one process to another are held.
fn is_held<P: Process>(engine: &dyn GlobalState<P>, from: ProcessId, to: ProcessId) -> bool {
    let messages = engine.messages();
    let mut between = messages.filter(|(_, it)| it.id.from == from && it.to == to).peekable();
    between.peek().is_some() && between.all(|(key, _)| engine.flight(key).held)
}

/// Appends the faults that block a wait to a sentence.
pub(super) fn hindered<P: Process>(
    engine: &dyn GlobalState<P>,
    sentence: String,
    p: ProcessId,
    who: (ProcessSet, ProcessSet, ProcessSet, ProcessSet),
    language: Language,
) -> String {
    match hindrances(engine, p, who, language) {
        Some(why) => say!(language, "{sentence} ({why})", "{sentence}（{why}）"),
        None => sentence,
    }
}

/// True if a link currently delivers messages.
fn gets<P: Process>(engine: &dyn GlobalState<P>, from: ProcessId, to: ProcessId) -> bool {
    let network = engine.network();
    !network.is_cut(from, to) && network.quality(from, to).loss < PARTS_PER_THOUSAND
}

/// Describes the faults that block each sender, grouped by reason: `p1 down, nothing gets to p2`.
/// Messages of `sent` are in transit, those of `idle` have to be requested, and those of `spent`
/// requested again.
fn hindrances<P: Process>(
    engine: &dyn GlobalState<P>,
    p: ProcessId,
    (from, sent, idle, spent): (ProcessSet, ProcessSet, ProcessSet, ProcessSet),
    language: Language,
) -> Option<String> {
    let life = |q: ProcessId| engine.slot(q).status;
    let others = from.without(ProcessSet::from_iter([p]));
    let (coming, asked) = (others.and(sent), others.without(sent));
    let of = |all: ProcessSet, is_so: &dyn Fn(ProcessId) -> bool| -> ProcessSet {
        all.iter().filter(|q| is_so(*q)).collect()
    };
    let down = of(asked, &|q| life(q).is_down());
    let paused = of(asked, &|q| life(q) == Life::Paused);
    let up = asked.without(down).without(paused);
    let unheard =
        of(up, &|q| !gets(engine, q, p)).or(of(coming, &|q| engine.network().is_cut(q, p)));
    let held = of(coming.without(unheard), &|q| is_held(engine, q, p));
    let unreached = of(up, &|q| !gets(engine, p, q)).without(unheard);
    let free = up.without(unheard).without(unreached);
    let lying = of(up, &|q| engine.slot(q).conduct.is_some());
    let told = [
        (down, phrase!("{} down", "{} 已崩溃")),
        (paused, phrase!("{} paused", "{} 已暂停")),
        (lying, phrase!("{} turned traitor", "{} 已叛变")),
        (unheard, phrase!("nothing from {} arrives", "收不到 {} 的消息")),
        (held, phrase!("what {} sent is held", "{} 发来的消息被扣住")),
        (unreached, phrase!("nothing gets to {}", "消息到不了 {}")),
        (free.and(idle), phrase!("{} only if asked to", "{} 要有人要求才会发")),
        (
            free.and(spent),
            phrase!("{} only if asked to send it again", "{} 要有人要求重发才会再发"),
        ),
    ];
    let told = told.into_iter().filter(|(who, _)| !who.is_empty());
    let told =
        told.map(|(who, phrase)| phrase.say(language).replace("{}", &list(language, who.iter())));
    let told: Vec<String> = told.collect();
    (!told.is_empty()).then(|| told.join(&say!(language, ", ", "，")))
}
