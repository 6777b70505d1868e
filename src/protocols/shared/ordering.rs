//! Shared parts of Lamport's mutual exclusion and totally ordered multicast: timestamps, FIFO
//! channels, and the test that no earlier message can still arrive.
//!
//! The paper assumes reliable FIFO channels. Here each message has a per-channel sequence number
//! and is buffered if it arrives early. Lost messages are not retransmitted, so a loss blocks the
//! receiver forever but never violates safety.

use bivalent_engine::check::{can_hear_from, with_blocking_faults};
use bivalent_engine::run::quorum_progress;
use bivalent_engine::sim::{Effects, GlobalState, Process, ProcessId, ProcessSet};
use bivalent_wire::words::{Language, Phrase, agreeing, list};
use bivalent_wire::{QuorumProgress, phrase, say};
use std::collections::BTreeMap;
use std::fmt;

/// A Lamport timestamp with the process ID as a tie-breaker, which makes the order total.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Timestamp {
    pub clock: u64,
    pub process: ProcessId,
}

impl fmt::Display for Timestamp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.clock, self.process.0)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Message<B> {
    /// The per-channel sequence number, from 1.
    pub sequence: u32,
    /// The sender's Lamport clock at the time of sending (Tm in Lamport's paper).
    pub timestamp: u64,
    pub body: B,
}

/// The result of receiving a message on a FIFO channel: delivered, buffered or duplicate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Arrival<B> {
    /// The messages that can now be delivered, in order.
    Delivered(Vec<Message<B>>),
    /// An earlier message on the channel is missing, so this one is buffered.
    Buffered,
    /// The message is a duplicate of one that arrived earlier.
    Duplicate,
}

/// A process's Lamport clock and its endpoints of the FIFO channels.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Peer<B> {
    pub clock: u64,
    /// True after a restart. The process has lost all its state and no longer participates.
    pub has_restarted: bool,
    /// False if messages are delivered in arrival order.
    pub is_fifo: bool,
    /// False if receiving a message does not advance the clock past the message's timestamp.
    pub advances_on_receive: bool,
    /// The latest timestamp from each process.
    latest_timestamps: Vec<u64>,
    /// The number of messages sent to each process.
    sent: Vec<u32>,
    /// The number of messages delivered from each process.
    received: Vec<u32>,
    buffered: BTreeMap<(ProcessId, u32), Message<B>>,
}

impl<B: Clone> Peer<B> {
    pub fn new(processes: u32) -> Self {
        let n = processes as usize;
        Self {
            clock: 0,
            has_restarted: false,
            is_fifo: true,
            advances_on_receive: true,
            latest_timestamps: vec![0; n],
            sent: vec![0; n],
            received: vec![0; n],
            buffered: BTreeMap::new(),
        }
    }

    /// Returns the state of this process after a crash and restart, which loses everything.
    pub fn rebooted(&self) -> Self {
        Self { has_restarted: true, ..Self::new(self.sent.len() as u32) }
    }

    /// Sends a message stamped with the current clock value.
    pub fn send<P>(&mut self, to: ProcessId, body: B, fx: &mut Effects<P>)
    where
        P: Process<Message = Message<B>>,
    {
        let nth = &mut self.sent[to.0 as usize];
        *nth += 1;
        fx.send(to, Message { sequence: *nth, timestamp: self.clock, body });
    }

    pub fn receive(&mut self, from: ProcessId, message: &Message<B>) -> Arrival<B> {
        if !self.is_fifo {
            return Arrival::Delivered(vec![message.clone()]);
        }
        let received = &mut self.received[from.0 as usize];
        let key = (from, message.sequence);
        if message.sequence <= *received || self.buffered.contains_key(&key) {
            return Arrival::Duplicate;
        }
        self.buffered.insert(key, message.clone());
        let mut all = Vec::new();
        while let Some(next) = self.buffered.remove(&(from, *received + 1)) {
            *received += 1;
            all.push(next);
        }
        if all.is_empty() { Arrival::Buffered } else { Arrival::Delivered(all) }
    }

    /// Advances the Lamport clock past the timestamp of a received message (rule IR2 (b) of
    /// Lamport's paper).
    pub fn observe_timestamp(&mut self, from: ProcessId, timestamp: u64) {
        let heard = &mut self.latest_timestamps[from.0 as usize];
        *heard = timestamp.max(*heard);
        let least = if self.advances_on_receive { timestamp } else { 0 };
        self.clock = self.clock.max(least) + 1;
    }

    /// True if no message from `q` that is ordered before `stamp` can still arrive.
    pub fn has_heard_past(&self, q: ProcessId, stamp: Timestamp) -> bool {
        Timestamp { clock: self.latest_timestamps[q.0 as usize], process: q } >= stamp
    }

    /// Returns the progress of this process's request `stamp`, which needs a later message from
    /// every other process.
    pub fn quorum_progress(&self, stamp: Timestamp, n: u32, language: Language) -> QuorumProgress {
        let others = (0..n).map(ProcessId).filter(|q| *q != stamp.process);
        let have = others.filter(|q| self.has_heard_past(*q, stamp));
        quorum_progress(phrase!("later messages", "更晚的消息"), have, n - 1, None, language)
    }
}

/// A process that uses a Lamport clock and FIFO channels.
pub trait FifoProcess: Process<Message = Message<Self::Body>> {
    type Body: Clone;

    fn peer(&self) -> &Peer<Self::Body>;
}

/// The reason why a message, timer or input was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// The process's previous request is not finished.
    Busy,
    /// The message was already received.
    Duplicate,
    LostState,
}

impl Reason {
    /// Describes the reason. `busy` is the protocol's own text for [`Self::Busy`].
    pub fn describe(self, busy: Phrase, language: Language) -> String {
        let text = match self {
            Self::Busy => busy,
            Self::Duplicate => phrase!("the message is a duplicate", "这条消息已经收到过"),
            Self::LostState => LOST_STATE_REASON,
        };
        text.say(language).to_owned()
    }
}

pub const LOST_STATE_REASON: Phrase = phrase!(
    "it crashed and lost its state, and the paper defines no recovery",
    "它崩溃后丢失了状态，而论文没有给出恢复的办法"
);

/// The largest system in which lost messages are detected at every step. Detection scans all
/// messages, so larger systems wait until the run is quiescent.
const MAX_PROCESSES_FOR_SCAN: u32 = 20;

/// Returns the processes whose messages may never arrive.
pub fn unreliable_senders<P: FifoProcess>(all: &dyn GlobalState<P>) -> ProcessSet {
    let is_gone = |q: &ProcessId| {
        let it = all.state_of(*q);
        it.status.is_down() || it.process.peer().has_restarted
    };
    let looks_for_losses = all.processes() <= MAX_PROCESSES_FOR_SCAN || all.is_quiescent();
    all.ids().filter(|q| looks_for_losses || is_gone(q)).collect()
}

/// The channels into one process.
#[derive(Clone, Default)]
pub struct Inbound {
    /// The senders whose next deliverable message is in flight.
    coming: ProcessSet,
    /// The number of new messages in flight from each sender, without duplicates.
    counts: BTreeMap<ProcessId, u32>,
}

/// Returns the channels into each process.
pub fn inbound_channels<P: FifoProcess>(all: &dyn GlobalState<P>) -> Vec<Inbound> {
    let mut channels = vec![Inbound::default(); all.processes() as usize];
    for (_, it) in all.messages() {
        let (from, sequence) = (it.id.from, it.message.sequence);
        let peer = all.state_of(it.to).process.peer();
        let inbound = &mut channels[it.to.0 as usize];
        let received = peer.received[from.0 as usize];
        if !peer.is_fifo || sequence == received + 1 {
            inbound.coming.insert(from);
        }
        let is_new = || sequence > received && !peer.buffered.contains_key(&(from, sequence));
        if all.processes() <= MAX_PROCESSES_FOR_SCAN && it.id.copy == 0 && is_new() {
            *inbound.counts.entry(from).or_default() += 1;
        }
    }
    channels
}

/// Returns, in order, the messages from `q` that `p` will process if all in-flight messages arrive.
fn last_messages<P: FifoProcess>(
    all: &dyn GlobalState<P>,
    p: ProcessId,
    q: ProcessId,
) -> Vec<Message<P::Body>> {
    let mut peer = all.state_of(p).process.peer().clone();
    let mut messages = Vec::new();
    for it in all.messages_to(p).filter(|it| it.id.from == q) {
        if let Arrival::Delivered(next) = peer.receive(q, it.message) {
            messages.extend(next);
        }
    }
    messages
}

/// Returns the reason why `p` can never get the message that it needs from `q`, or `None` if it
/// still can. `inbound` is the entry of `p` in [`inbound_channels`]. `is_enough` decides whether
/// the last messages before a crash of `q`, or before a lost one, suffice.
pub fn blocked_reason<P: FifoProcess>(
    all: &dyn GlobalState<P>,
    (p, inbound): (ProcessId, &Inbound),
    q: ProcessId,
    is_enough: impl Fn(&[Message<P::Body>]) -> bool,
) -> Option<Phrase> {
    let mine = all.state_of(p).process.peer();
    let sender = all.state_of(q);
    let theirs = sender.process.peer();
    let is_gone = sender.status.is_down() || theirs.has_restarted;
    let undelivered = theirs.sent[p.0 as usize].saturating_sub(mine.received[q.0 as usize]);
    if inbound.coming.contains(q) {
        let buffered = mine.buffered.range((q, 0)..=(q, u32::MAX)).count() as u32;
        let may_have_gap = inbound.counts.get(&q).unwrap_or(&0) + buffered < undelivered;
        // Collecting the last messages of a process takes another scan of all messages.
        if !((is_gone || may_have_gap) && mine.is_fifo && all.processes() <= MAX_PROCESSES_FOR_SCAN)
        {
            return None;
        }
        let last = last_messages(all, p, q);
        if is_enough(&last) || !is_gone && last.len() as u32 >= undelivered {
            return None;
        }
    }
    if is_gone {
        return Some(phrase!(
            "it needs to hear from every process, and one has crashed",
            "它要等所有进程的消息，而有进程已经崩溃"
        ));
    }
    let is_lost = mine.is_fifo && undelivered > 0;
    is_lost.then_some(phrase!(
        "a message to it was lost and is never retransmitted",
        "发给它的一条消息丢失了，而且不会重传"
    ))
}

/// The maximum number of processes whose waits a reason describes.
const MAX_LISTED_WAITS: usize = 3;

/// Describes what the first waiting processes lack. `wait` returns a clause about one of them, and
/// the processes that it waits for.
pub fn describe_waits<P: Process>(
    all: &dyn GlobalState<P>,
    waiting: ProcessSet,
    language: Language,
    wait: impl Fn(ProcessId) -> (String, ProcessSet),
) -> String {
    let clauses = waiting.iter().take(MAX_LISTED_WAITS).map(|p| {
        let (clause, awaited) = wait(p);
        with_blocking_faults(all, clause, p, awaited, language)
    });
    clauses.collect::<Vec<_>>().join(&say!(language, "; ", "；"))
}

/// Says that `p` waits until no earlier message can come from `unheard`.
pub fn describe_unheard(p: ProcessId, unheard: ProcessSet, language: Language) -> String {
    let who = list(language, unheard.iter());
    say!(
        language,
        "{p} waits for a later timestamp from {who}",
        "{p} 在等待 {who} 发来更晚的时间戳"
    )
}

/// Says whom the waiting processes of a silent run lack. `needs(p, q)` is true if `p` cannot go on
/// without another message from `q`. `fate` says what becomes of a process that has missed one.
pub fn explain_blocking<P: FifoProcess>(
    all: &dyn GlobalState<P>,
    waiting: ProcessSet,
    fate: Phrase,
    language: Language,
    needs: impl Fn(ProcessId, ProcessId) -> bool,
) -> Option<String> {
    if !all.is_quiescent() {
        return None;
    }

    let restarted = waiting.iter().find(|p| all.state_of(*p).process.peer().has_restarted);
    let restart = restarted.map(|p| {
        say!(
            language,
            "{p} lost its queue in the crash, and the algorithm cannot take it back.",
            "{p} 崩溃时丢失了队列，算法无法让它重新加入。"
        )
    });
    match (describe_absent(all, waiting, language, &needs), restart) {
        (Some(absent), Some(restart)) => Some(absent + language.gap() + &restart),
        (None, None) => describe_loss(all, waiting, fate, language, needs),
        (absent, restart) => absent.or(restart),
    }
}

/// Names a process that waits for a lost message, and the others that wait.
fn describe_loss<P: FifoProcess>(
    all: &dyn GlobalState<P>,
    waiting: ProcessSet,
    fate: Phrase,
    language: Language,
    needs: impl Fn(ProcessId, ProcessId) -> bool,
) -> Option<String> {
    // A message that is held may still arrive.
    if all.messages().next().is_some() {
        return None;
    }

    let peer = |p: ProcessId| all.state_of(p).process.peer();
    let has_missed = |p: ProcessId, q: ProcessId| {
        peer(p).is_fifo && peer(p).received[q.0 as usize] < peer(q).sent[p.0 as usize]
    };
    let mut channels = waiting.iter().flat_map(|p| all.ids().map(move |q| (p, q)));
    let (p, q) = channels.find(|&(p, q)| has_missed(p, q) && needs(p, q))?;

    let fate = fate.say(language);
    let loss = say!(
        language,
        "{p} {fate}: it waits for a lost message, which {q} never sends again.",
        "{p} {fate}：它在等一条已经丢失的消息，而 {q} 不会重传。"
    );
    let others = waiting.without(ProcessSet::from_iter([p]));
    if others.is_empty() {
        return Some(loss);
    }

    let (who, is) = (list(language, others.iter()), agreeing(others.len(), "is", "are"));
    Some(say!(language, "{loss} {who} {is} waiting too.", "{loss}{who} 也在等待。"))
}

/// Names the processes that a waiting process needs and cannot hear from.
fn describe_absent<P: FifoProcess>(
    all: &dyn GlobalState<P>,
    waiting: ProcessSet,
    language: Language,
    needs: impl Fn(ProcessId, ProcessId) -> bool,
) -> Option<String> {
    // A process that is out of reach may have answered before the fault.
    let lacked_by = |p| -> ProcessSet {
        all.ids().filter(|q| !can_hear_from(all, p, *q, false) && needs(p, *q)).collect()
    };
    let absent = waiting.iter().map(lacked_by).find(|absent| !absent.is_empty())?;
    let blocked = waiting.iter().filter(|p| absent.without(lacked_by(*p)).is_empty());

    let (who, whom) = (list(language, blocked), list(language, absent.iter()));
    Some(say!(
        language,
        "{who} must hear from every process, including {whom}.",
        "{who} 必须收到所有进程的消息，包括 {whom}。"
    ))
}
