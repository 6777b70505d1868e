//! What Lamport's mutual exclusion and his total order of commands have in common: timestamps, channels on which nothing
//! is overtaken, and the question whether anything earlier can still come.
//!
//! The paper presupposes that messages arrive in the order in which they were sent, and that all arrive. Here each has a
//! number on its channel, and one that comes too early is kept until its turn. Nobody sends a lost one again: whoever
//! waits for it waits for ever, and nothing wrong is done.

use bivalent_engine::sim::{Effects, GlobalState, Process, ProcessId, ProcessSet};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use std::collections::BTreeMap;
use std::fmt;

/// A timestamp with its process, which decides between equal ones: the total order of the paper.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Stamp {
    pub clock: u64,
    pub process: ProcessId,
}

impl fmt::Display for Stamp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.clock, self.process.0)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Message<B> {
    /// Its number on its channel, from 1.
    pub nth: u32,
    /// Tm in the paper.
    pub timestamp: u64,
    pub body: B,
}

/// What the arrival of a message means.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Arrival<B> {
    /// These messages count now, in this order.
    Counts(Vec<Message<B>>),
    /// An earlier one of its channel is missing.
    Early,
    /// The same message has arrived before.
    Again,
}

/// The clock of a process and its ends of the channels.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Peer<B> {
    pub clock: u64,
    /// True if it came back from a crash. It has forgotten everything, and takes no part any more.
    pub is_out: bool,
    /// False if messages count as they arrive.
    pub is_fifo: bool,
    /// False if a receipt does not set the clock past the timestamp of the message.
    pub jumps: bool,
    /// The latest timestamp from each process.
    heard: Vec<u64>,
    /// How many messages it has sent to each process.
    sent: Vec<u32>,
    /// How many messages from each process have counted.
    received: Vec<u32>,
    early: BTreeMap<(ProcessId, u32), Message<B>>,
}

impl<B: Clone> Peer<B> {
    pub fn new(processes: u32) -> Self {
        let n = processes as usize;
        Self {
            clock: 0,
            is_out: false,
            is_fifo: true,
            jumps: true,
            heard: vec![0; n],
            sent: vec![0; n],
            received: vec![0; n],
            early: BTreeMap::new(),
        }
    }

    /// The same process after a crash.
    pub fn rebooted(&self) -> Self {
        Self { is_out: true, ..Self::new(self.sent.len() as u32) }
    }

    /// Sends a message with the present time.
    pub fn send<P>(&mut self, to: ProcessId, body: B, fx: &mut Effects<P>)
    where
        P: Process<Message = Message<B>>,
    {
        let nth = &mut self.sent[to.0 as usize];
        *nth += 1;
        fx.send(to, Message { nth: *nth, timestamp: self.clock, body });
    }

    pub fn receive(&mut self, from: ProcessId, message: &Message<B>) -> Arrival<B> {
        if !self.is_fifo {
            return Arrival::Counts(vec![message.clone()]);
        }
        let received = &mut self.received[from.0 as usize];
        let key = (from, message.nth);
        if message.nth <= *received || self.early.contains_key(&key) {
            return Arrival::Again;
        }
        self.early.insert(key, message.clone());
        let mut all = Vec::new();
        while let Some(next) = self.early.remove(&(from, *received + 1)) {
            *received += 1;
            all.push(next);
        }
        if all.is_empty() { Arrival::Early } else { Arrival::Counts(all) }
    }

    /// IR2 (b): a receipt is later than the sending.
    pub fn hear(&mut self, from: ProcessId, timestamp: u64) {
        let heard = &mut self.heard[from.0 as usize];
        *heard = timestamp.max(*heard);
        let least = if self.jumps { timestamp } else { 0 };
        self.clock = self.clock.max(least) + 1;
    }

    /// True if nothing from `q` can come before `stamp` any more.
    pub fn is_past(&self, q: ProcessId, stamp: Stamp) -> bool {
        Stamp { clock: self.heard[q.0 as usize], process: q } >= stamp
    }
}

/// A process with channels of this kind.
pub trait Ordered: Process<Message = Message<Self::Body>> {
    type Body: Clone;

    fn peer(&self) -> &Peer<Self::Body>;
}

pub const FORGOTTEN: Phrase = phrase!(
    "it crashed and forgot everything, and the paper knows no way back",
    "它崩溃后忘记了一切，而论文没有给出恢复的办法"
);

/// With more processes than this, lost messages are looked for only once the run is quiescent: that takes
/// a look at every message in every step.
const MANY: u32 = 20;

/// Those from whom it may be in vain to wait.
pub fn suspects<P: Ordered>(all: &dyn GlobalState<P>) -> ProcessSet {
    let is_gone = |q: &ProcessId| {
        let it = all.slot(*q);
        it.status.is_down() || it.process.peer().is_out
    };
    let looks_for_losses = all.processes() <= MANY || all.is_quiescent();
    all.ids().filter(|q| looks_for_losses || is_gone(q)).collect()
}

/// From whom the next message that counts is under way to each process.
pub fn coming<P: Ordered>(all: &dyn GlobalState<P>) -> Vec<ProcessSet> {
    let mut coming = vec![ProcessSet::default(); all.processes() as usize];
    for (_, it) in all.messages() {
        let peer = all.slot(it.to).process.peer();
        if !peer.is_fifo || it.message.nth == peer.received[it.id.from.0 as usize] + 1 {
            coming[it.to.0 as usize].insert(it.id.from);
        }
    }
    coming
}

/// The messages that `p` will process from `q` if all that are in flight arrive, in order.
fn last_messages<P: Ordered>(
    all: &dyn GlobalState<P>,
    p: ProcessId,
    q: ProcessId,
) -> Vec<Message<P::Body>> {
    let (mut peer, mut messages) = (all.slot(p).process.peer().clone(), Vec::new());
    for (_, it) in all.messages().filter(|(_, it)| it.to == p && it.id.from == q) {
        if let Arrival::Counts(next) = peer.receive(q, it.message) {
            messages.extend(next);
        }
    }
    messages
}

/// Why `p` can never get what it needs from `q`, if that is so. `coming` is what [`coming`] says of `p`, and `is_enough`
/// tells whether the last messages of a crashed `q` suffice.
pub fn silence<P: Ordered>(
    all: &dyn GlobalState<P>,
    (p, coming): (ProcessId, ProcessSet),
    q: ProcessId,
    is_enough: impl Fn(&[Message<P::Body>]) -> bool,
) -> Option<Phrase> {
    let (mine, sender) = (all.slot(p).process.peer(), all.slot(q));
    let theirs = sender.process.peer();
    let is_gone = sender.status.is_down() || theirs.is_out;
    if coming.contains(q) {
        // Reading the last messages of a process takes another look at every message.
        let is_readable = is_gone && mine.is_fifo && all.processes() <= MANY;
        if !is_readable || is_enough(&last_messages(all, p, q)) {
            return None;
        }
    }
    if is_gone {
        return Some(phrase!(
            "it needs to hear from everybody, and somebody is gone",
            "它要等所有进程的消息，而有进程已经不在了"
        ));
    }
    let is_lost = mine.is_fifo && theirs.sent[p.0 as usize] > mine.received[q.0 as usize];
    is_lost.then_some(phrase!(
        "a message to it was lost, and nobody sends it again",
        "发给它的一条消息丢了，没有进程会重发"
    ))
}
