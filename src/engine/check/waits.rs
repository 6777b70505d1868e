//! Wait-for relations between processes, and the faults that currently block them: crashes, pauses,
//! cut links.

use super::verdict::VerdictClaim;
use crate::sim::{GlobalState, PARTS_PER_THOUSAND, Process, ProcessId, ProcessSet, ProcessStatus};
use bivalent_wire::words::{Language, Phrase, concat_spaced, list, one_of};
use bivalent_wire::{phrase, say};

/// The messages that a process is waiting for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageWait {
    pub who: ProcessId,
    /// The kind of message: `prepare`, with its measure word in Chinese.
    pub kind: Phrase,
    /// The number of senders whose messages are needed.
    pub need: u32,
    /// The processes whose message may still arrive.
    pub from: ProcessSet,
    /// The processes whose message is in transit.
    pub sent: ProcessSet,
    /// The processes that send the message only on request.
    pub idle: ProcessSet,
    /// The processes that have already sent the message, and resend it only on request.
    pub spent: ProcessSet,
    /// The view (the term of a primary) in which the process waits, if it matters.
    pub view: Option<u32>,
    /// The sequence number that the messages are for, if it matters.
    pub sequence: Option<u32>,
}

impl MessageWait {
    pub fn new(who: ProcessId, kind: Phrase, need: u32, from: ProcessSet) -> Self {
        let [sent, idle, spent] = [ProcessSet::default(); 3];
        Self { who, kind, need, from, sent, idle, spent, view: None, sequence: None }
    }

    pub fn claim(&self) -> VerdictClaim {
        VerdictClaim::Awaits { who: self.who, kind: self.kind, need: self.need, from: self.from }
    }

    /// Describes the wait, including the faults that block it.
    pub fn describe<P: Process>(&self, engine: &dyn GlobalState<P>, language: Language) -> String {
        let MessageWait { who, need, from, sent, idle, spent, view, sequence, .. } = *self;
        let kind = self.kind.say(language);
        let whom = match from.len() > need {
            true => one_of(language, from.iter()),
            false => list(language, from.iter()),
        };
        let whose = concat_spaced(&whom, "的");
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
        let text = match (view, sequence) {
            (Some(view), Some(sequence)) => say!(
                language,
                "{who} waits for {what} in view {view}, for sequence number {sequence}",
                "{who} 在视图 {view} 的序号 {sequence} 上还差 {what}",
            ),
            (Some(view), None) => say!(
                language,
                "{who} waits for {what} to enter view {view}",
                "{who} 要进入视图 {view}，还差 {what}",
            ),
            _ => say!(language, "{who} waits for {what}", "{who} 还差 {what}"),
        };
        append_blocking_faults(engine, text, who, (from, sent, idle, spent), language)
    }
}

/// True if a message from `q` can currently reach `p`: one that is in transit, or a reply to a
/// request from `p`.
pub fn can_hear_from<P: Process>(
    engine: &dyn GlobalState<P>,
    p: ProcessId,
    q: ProcessId,
    is_sent: bool,
) -> bool {
    let is_up = engine.state_of(q).status == ProcessStatus::Up;
    match is_sent {
        true => !engine.network().is_cut(q, p) && !is_held(engine, q, p),
        false => q == p || is_up && link_works(engine, p, q) && link_works(engine, q, p),
    }
}

/// True if there are messages in transit from `from` to `to`, and the user has blocked all of them.
fn is_held<P: Process>(engine: &dyn GlobalState<P>, from: ProcessId, to: ProcessId) -> bool {
    let messages = engine.messages();
    let mut between = messages.filter(|(_, it)| it.id.from == from && it.to == to).peekable();
    engine.has_rescheduled()
        && between.peek().is_some()
        && between.all(|(key, _)| engine.delivery_state(key).held)
}

/// Appends to `clause` the faults that keep `p` from exchanging messages with the processes in `others`.
pub fn with_blocking_faults<P: Process>(
    engine: &dyn GlobalState<P>,
    clause: String,
    p: ProcessId,
    others: ProcessSet,
    language: Language,
) -> String {
    let nobody = ProcessSet::default();
    let clause =
        append_blocking_faults(engine, clause, p, (others, nobody, nobody, nobody), language);
    match engine.state_of(p).status {
        ProcessStatus::Paused => {
            say!(language, "{clause}, and {p} is paused", "{clause}，而且 {p} 已暂停")
        }
        _ => clause,
    }
}

/// Groups the processes that are blocked for the same reason: (their names, the reason).
pub(super) fn group_by_reason<R: PartialEq>(
    reasons: impl Iterator<Item = (ProcessId, R)>,
    language: Language,
) -> Vec<(String, R)> {
    let mut groups: Vec<(Vec<ProcessId>, R)> = Vec::new();
    for (p, reason) in reasons {
        match groups.iter_mut().find(|(_, known)| *known == reason) {
            Some((processes, _)) => processes.push(p),
            None => groups.push((vec![p], reason)),
        }
    }
    groups.into_iter().map(|(processes, reason)| (list(language, processes), reason)).collect()
}

/// Writes the reason for a pending verdict, given a clause that says what is `missing`.
pub fn describe_pending<P: Process>(
    engine: &dyn GlobalState<P>,
    waiting: ProcessSet,
    missing: &str,
    language: Language,
) -> String {
    let who = list(language, waiting.iter());
    let why = say!(language, "Still pending at {who}: {missing}.", "{who} 尚未完成：{missing}。");
    match engine.is_quiescent() {
        true => say!(language, "{why} No more events are scheduled.", "{why}已没有待发生的事件。"),
        false => why,
    }
}

/// True if a link currently delivers messages.
pub fn link_works<P: Process>(engine: &dyn GlobalState<P>, from: ProcessId, to: ProcessId) -> bool {
    let network = engine.network();
    !network.is_cut(from, to) && network.quality(from, to).loss < PARTS_PER_THOUSAND
}

/// Appends to `sentence` the faults that keep each sender's message from reaching `p`, grouped by
/// reason: `p1 down, nothing gets to p2`. Messages of `sent` are in transit, those of `idle` have to
/// be requested, and those of `spent` requested again.
pub(super) fn append_blocking_faults<P: Process>(
    engine: &dyn GlobalState<P>,
    sentence: String,
    p: ProcessId,
    (from, sent, idle, spent): (ProcessSet, ProcessSet, ProcessSet, ProcessSet),
    language: Language,
) -> String {
    let life = |q: ProcessId| engine.state_of(q).status;
    let others = from.without(ProcessSet::from_iter([p]));
    let coming = others.intersection(sent);
    let asked = others.without(sent);
    let of = |all: ProcessSet, is_so: &dyn Fn(ProcessId) -> bool| -> ProcessSet {
        all.iter().filter(|q| is_so(*q)).collect()
    };
    let down = of(asked, &|q| life(q).is_down());
    let paused = of(asked, &|q| life(q) == ProcessStatus::Paused);
    let up = asked.without(down).without(paused);
    let unheard = of(up, &|q| !link_works(engine, q, p))
        .union(of(coming, &|q| engine.network().is_cut(q, p)));
    let held = of(coming.without(unheard), &|q| is_held(engine, q, p));
    let unreached = of(up, &|q| !link_works(engine, p, q)).without(unheard);
    let free = up.without(unheard).without(unreached);
    let lying = of(up, &|q| engine.state_of(q).behaviour.is_some());
    let text = [
        (down, phrase!("{} down", "{} 已崩溃")),
        (paused, phrase!("{} paused", "{} 已暂停")),
        (lying, phrase!("{} Byzantine", "{} 是拜占庭节点")),
        (unheard, phrase!("no messages from {} arrive", "收不到 {} 的消息")),
        (held, phrase!("messages from {} are held", "{} 发来的消息被挂起")),
        (unreached, phrase!("no messages reach {}", "消息到不了 {}")),
        (free.intersection(idle), phrase!("{} only on request", "{} 收到请求才会发送")),
        (
            free.intersection(spent),
            phrase!("{} only if asked to resend", "{} 收到重传请求才会再发"),
        ),
    ];
    let text = text.into_iter().filter(|(who, _)| !who.is_empty());
    let text =
        text.map(|(who, phrase)| phrase.say(language).replace("{}", &list(language, who.iter())));
    let why = text.collect::<Vec<_>>().join(&say!(language, ", ", "，"));
    if why.is_empty() {
        sentence
    } else {
        say!(language, "{sentence} ({why})", "{sentence}（{why}）")
    }
}
