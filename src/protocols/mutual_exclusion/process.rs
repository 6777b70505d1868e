//! A process of Lamport's mutual exclusion algorithm.

use super::messages::{
    Body, Message, MessageKind, MutexOutput, Reason, RequestClock, RequestInput, Timer,
};
use crate::shared::access::Workload;
use crate::shared::ordering::{
    Arrival, FifoProcess, LOST_STATE_REASON, Peer, Timestamp, blocked_reason, describe_unheard,
    describe_waits, inbound_channels, unreliable_senders,
};
use bivalent_engine::sim::{
    Context, Effects, GlobalState, LocalState, Process, ProcessId, ProcessSet, Time,
};
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{phrase, say};
use std::collections::BTreeSet;

/// A bug that can be deliberately injected into Lamport's mutual exclusion.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    None,
    /// Channels are not FIFO.
    NonFifo,
    /// On receipt, the Lamport clock is not advanced past the message's timestamp.
    NoClockUpdate,
    /// Each process breaks timestamp ties in its own favour.
    OwnFirst,
    /// A RELEASE removes the first request in the queue, regardless of its sender.
    RemovesFirst,
    /// p0 grants requests as they arrive.
    CentralScheduler,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    pub bug: Bug,
    /// True if an ACK is omitted when a later message was already sent to the requester (footnote 5
    /// of Lamport's paper).
    pub omits_acks: bool,
    /// The number of requests that the process makes automatically, and the pause between them.
    pub workload: Workload,
    /// The minimum time for which the resource is held. The maximum is twice as long.
    pub hold_time: Time,
    /// The minimum time after which a request is withdrawn, or `None` to wait forever. The maximum
    /// is twice as long.
    pub give_up_after: Option<Time>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    pub stamp: Timestamp,
    /// The vector clock of the requests that happened before this request.
    pub past: RequestClock,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    Idle,
    Waiting(Request),
    /// The process holds the resource.
    Holding(Request),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct MutexProcess {
    pub config: Config,
    pub peer: Peer<Body>,
    /// The request queue, including the process's own request.
    pub queue: BTreeSet<Timestamp>,
    pub phase: Phase,
    /// The number of requests made so far.
    pub request_count: u32,
    past: RequestClock,
    /// The latest timestamp sent to each process. Empty unless ACKs are omitted.
    last_sent: Vec<u64>,
    /// At the central scheduler: the requesters in arrival order. The first holds the grant.
    pub(super) scheduler_queue: Vec<ProcessId>,
}

impl MutexProcess {
    pub fn new(config: Config, processes: u32) -> Self {
        let mut peer = Peer::new(processes);
        peer.is_fifo = config.bug != Bug::NonFifo;
        peer.advances_on_receive = config.bug != Bug::NoClockUpdate;
        Self {
            config,
            peer,
            queue: BTreeSet::new(),
            phase: Phase::Idle,
            request_count: 0,
            past: vec![0; processes as usize].into(),
            last_sent: if config.omits_acks { vec![0; processes as usize] } else { Vec::new() },
            scheduler_queue: Vec::new(),
        }
    }

    pub fn holds_resource(&self) -> bool {
        matches!(self.phase, Phase::Holding(_))
    }

    /// Returns this process's request for the resource, if it is still waiting to be granted.
    pub fn waiting_request(&self) -> Option<&Request> {
        if let Phase::Waiting(request) = &self.phase { Some(request) } else { None }
    }

    fn send(&mut self, to: ProcessId, kind: MessageKind, fx: &mut Effects<Self>) {
        if let Some(last_sent) = self.last_sent.get_mut(to.0 as usize) {
            *last_sent = self.peer.clock;
        }
        self.peer.send(to, Body { kind, past: self.past.clone() }, fx);
    }

    /// Sends a message to all others as one event, with one timestamp (rule IR1).
    fn broadcast(&mut self, cx: Context, kind: MessageKind, fx: &mut Effects<Self>) {
        cx.others().for_each(|p| self.send(p, kind, fx));
    }

    fn schedule_next_request(&self, fx: &mut Effects<Self>) {
        self.config.workload.schedule_next(self.request_count, Timer::NextRequest, fx);
    }

    /// Requests the resource (rule 1 of Lamport's algorithm).
    fn request(&mut self, cx: Context, fx: &mut Effects<Self>) {
        self.peer.clock += 1;
        let stamp = Timestamp { clock: self.peer.clock, process: cx.me };
        fx.output(MutexOutput::Requests(stamp));
        self.phase = Phase::Waiting(Request { stamp, past: self.past.clone() });
        self.queue.insert(stamp);
        self.request_count += 1;
        let own = |(p, count): (usize, &u32)| {
            if p == cx.me.0 as usize { self.request_count } else { *count }
        };
        self.past = self.past.iter().enumerate().map(own).collect();
        self.broadcast(cx, MessageKind::Request, fx);
        if let Some(timeout) = self.config.give_up_after {
            fx.set_timer(Timer::GiveUp, timeout, Time(2 * timeout.0));
        }
        match self.config.bug {
            Bug::CentralScheduler => self.scheduler_enqueue(cx, cx.me, fx),
            _ => self.enter_if_granted(cx, fx),
        }
    }

    /// Handles a message that the FIFO channel has delivered.
    fn on_deliver(
        &mut self,
        cx: Context,
        from: ProcessId,
        message: &Message,
        fx: &mut Effects<Self>,
    ) {
        self.peer.observe_timestamp(from, message.timestamp);
        let known = message.body.past.iter().zip(self.past.iter());
        self.past = known.map(|(theirs, mine)| *theirs.max(mine)).collect();
        match (message.body.kind, self.config.bug) {
            (MessageKind::Request, Bug::CentralScheduler) => self.scheduler_enqueue(cx, from, fx),
            (MessageKind::Release, Bug::CentralScheduler) => self.scheduler_grant_next(cx, fx),
            (MessageKind::Grant, _) => self.enter(fx),
            // Rule 2.
            (MessageKind::Request, _) => {
                let stamp = Timestamp { clock: message.timestamp, process: from };
                self.queue.insert(stamp);
                let last_sent = self.last_sent.get(from.0 as usize);
                let knows =
                    last_sent.is_some_and(|&clock| Timestamp { clock, process: cx.me } > stamp);
                if !knows {
                    self.peer.clock += 1;
                    self.send(from, MessageKind::Ack, fx);
                }
            }
            // Rule 4.
            (MessageKind::Release, Bug::RemovesFirst) => drop(self.queue.pop_first()),
            (MessageKind::Release, _) => self.queue.retain(|it| it.process != from),
            (MessageKind::Ack, _) => {}
        }
        self.enter_if_granted(cx, fx);
    }

    /// True if the queued request `other` precedes the process's `own`.
    pub(super) fn is_before(&self, other: Timestamp, own: Timestamp) -> bool {
        match self.config.bug {
            Bug::OwnFirst => other.clock < own.clock,
            _ => other < own,
        }
    }

    /// Takes the resource if this process's request is first in the queue and no earlier one can
    /// still arrive (rule 5 of Lamport's algorithm).
    fn enter_if_granted(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let Some(&Request { stamp, .. }) = self.waiting_request() else { return };
        let is_first = !self.queue.iter().any(|other| self.is_before(*other, stamp));
        let is_settled = cx.others().all(|q| self.peer.has_heard_past(q, stamp));
        if is_first && is_settled && self.config.bug != Bug::CentralScheduler {
            self.enter(fx);
        }
    }

    fn enter(&mut self, fx: &mut Effects<Self>) {
        let Some(request) = self.waiting_request().cloned() else { return };
        self.phase = Phase::Holding(request);
        if self.config.give_up_after.is_some() {
            fx.cancel_timer(Timer::GiveUp);
        }
        fx.output(MutexOutput::Enters);
        fx.set_timer(Timer::Leave, self.config.hold_time, Time(2 * self.config.hold_time.0));
    }

    /// Releases the resource or withdraws the request (rule 3 of Lamport's algorithm).
    fn release(&mut self, cx: Context, notice: MutexOutput, fx: &mut Effects<Self>) {
        self.phase = Phase::Idle;
        self.queue.retain(|it| it.process != cx.me);
        self.peer.clock += 1;
        fx.output(notice);
        self.broadcast(cx, MessageKind::Release, fx);
        if self.config.bug == Bug::CentralScheduler {
            self.scheduler_grant_next(cx, fx);
        }
        self.schedule_next_request(fx);
    }

    /// At the central scheduler: queues a request.
    fn scheduler_enqueue(&mut self, cx: Context, who: ProcessId, fx: &mut Effects<Self>) {
        if cx.me.0 == 0 {
            self.scheduler_queue.push(who);
            if self.scheduler_queue.len() == 1 {
                self.grant(cx, fx);
            }
        }
    }

    /// At the central scheduler: passes the released resource to the next requester.
    fn scheduler_grant_next(&mut self, cx: Context, fx: &mut Effects<Self>) {
        if !self.scheduler_queue.is_empty() {
            self.scheduler_queue.remove(0);
            self.grant(cx, fx);
        }
    }

    fn grant(&mut self, cx: Context, fx: &mut Effects<Self>) {
        match self.scheduler_queue.first() {
            Some(&me) if me == cx.me => self.enter(fx),
            Some(&next) => {
                self.peer.clock += 1;
                self.send(next, MessageKind::Grant, fx);
            }
            None => {}
        }
    }

    /// True if, after some prefix of `messages` from `q`, this process's waiting request would need
    /// nothing more from `q`.
    fn is_served_by(&self, me: ProcessId, q: ProcessId, messages: &[Message]) -> bool {
        let mut later = self.clone();
        self.config.bug == Bug::CentralScheduler
            || messages.iter().any(|it| {
                later.peer.observe_timestamp(q, it.timestamp);
                match it.body.kind {
                    MessageKind::Request => {
                        _ = later.queue.insert(Timestamp { clock: it.timestamp, process: q })
                    }
                    MessageKind::Release => later.queue.retain(|other| other.process != q),
                    MessageKind::Ack | MessageKind::Grant => {}
                }
                !later.needs(me, q)
            })
    }

    /// True if this process's waiting request cannot be granted without another message from `q`.
    pub(super) fn needs(&self, me: ProcessId, q: ProcessId) -> bool {
        let Some(&Request { stamp, .. }) = self.waiting_request() else { return false };
        let blocks = |other: &Timestamp| other.process == q && self.is_before(*other, stamp);
        match self.config.bug {
            Bug::CentralScheduler if me.0 == 0 => self.scheduler_queue.first() == Some(&q),
            Bug::CentralScheduler => q.0 == 0,
            // Another RELEASE may remove the request of `q`.
            Bug::RemovesFirst => !self.peer.has_heard_past(q, stamp),
            _ => !self.peer.has_heard_past(q, stamp) || self.queue.iter().any(blocks),
        }
    }
}

impl Process for MutexProcess {
    type Message = Message;
    type Timer = Timer;
    type Stable = ();
    type Input = RequestInput;
    type Output = MutexOutput;
    type Reason = Reason;

    fn start(&mut self, _: Context, fx: &mut Effects<Self>) {
        self.schedule_next_request(fx);
    }

    fn receive(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        if self.peer.has_restarted {
            return fx.ignored(Reason::LostState);
        }
        match self.peer.receive(from, message) {
            Arrival::Delivered(all) => all.iter().for_each(|it| self.on_deliver(cx, from, it, fx)),
            Arrival::Buffered => fx.output(MutexOutput::Buffered),
            Arrival::Duplicate => fx.ignored(Reason::Duplicate),
        }
    }

    fn timer(&mut self, cx: Context, timer: Timer, fx: &mut Effects<Self>) {
        match (timer, &self.phase) {
            _ if self.peer.has_restarted => fx.ignored(Reason::LostState),
            (Timer::NextRequest, Phase::Idle) => self.request(cx, fx),
            (Timer::Leave, Phase::Holding(_)) => self.release(cx, MutexOutput::Leaves, fx),
            (Timer::GiveUp, Phase::Waiting(_)) => self.release(cx, MutexOutput::GivesUp, fx),
            _ => fx.ignored(Reason::Busy),
        }
    }

    fn is_routine_timer(timer: Timer) -> bool {
        timer != Timer::GiveUp
    }

    fn input(&mut self, cx: Context, _: &RequestInput, fx: &mut Effects<Self>) {
        match self.phase {
            _ if self.peer.has_restarted => fx.ignored(Reason::LostState),
            Phase::Idle => self.request(cx, fx),
            _ => fx.ignored(Reason::Busy),
        }
    }

    fn rebooted(&self) -> Self {
        let peer = self.peer.rebooted();
        Self { peer, ..Self::new(self.config, self.past.len() as u32) }
    }

    fn recover(&mut self, _: Context, (): &(), _: &mut Effects<Self>) {}
}

impl FifoProcess for MutexProcess {
    type Body = Body;

    fn peer(&self) -> &Peer<Body> {
        &self.peer
    }
}

/// True if a process is running, has not lost its state, and is not waiting for the resource.
pub fn has_no_waiting_request(it: LocalState<'_, MutexProcess>) -> bool {
    !it.status.is_down() && !it.process.peer.has_restarted && it.process.waiting_request().is_none()
}

const LOST_REQUEST_REASON: Phrase = phrase!(
    "a message from it was lost, so its request and any earlier one wait for each other",
    "它发出的一条消息丢失了，所以它的请求与时间戳更早的请求只能互相等待"
);

/// Returns the latest timestamp that the next request can have, if nothing else can happen first.
fn latest_next_request(all: &dyn GlobalState<MutexProcess>) -> Option<Timestamp> {
    let process = |p: ProcessId| all.state_of(p).process;
    if all.messages().next().is_some() || all.ids().any(|p| process(p).holds_resource()) {
        return None;
    }
    let idle = all.ids().filter(|p| has_no_waiting_request(all.state_of(*p)));
    idle.map(|p| Timestamp { clock: process(p).peer.clock + 1, process: p }).max()
}

/// Returns the waiting processes that can never get the resource, each with the reason.
pub fn starved_processes(
    all: &dyn GlobalState<MutexProcess>,
    waiting: ProcessSet,
) -> Vec<(ProcessId, Phrase)> {
    let suspects = unreliable_senders(all);
    if suspects.is_empty() {
        return Vec::new();
    }
    let inbound = inbound_channels(all);
    let blocked_by = |p: ProcessId, q: ProcessId| {
        let process = all.state_of(p).process;
        if p == q || !suspects.contains(q) || !process.needs(p, q) {
            return None;
        }
        blocked_reason(all, (p, &inbound[p.0 as usize]), q, |last| process.is_served_by(p, q, last))
    };
    let next_request = latest_next_request(all);
    // Requests are granted in timestamp order, and an earlier one needs a message from `p`.
    let is_deadlocked = |p: ProcessId| {
        let stamp =
            |q: ProcessId| all.state_of(q).process.waiting_request().map(|request| request.stamp);
        next_request.is_some() && next_request < stamp(p)
            || waiting.iter().any(|q| {
                stamp(q) < stamp(p)
                    && !all.state_of(q).status.is_down()
                    && blocked_by(q, p).is_some()
            })
    };
    let why = |p: ProcessId| {
        let LocalState { process, status, .. } = all.state_of(p);
        if status.is_down() || process.peer.has_restarted {
            return Some(LOST_STATE_REASON);
        }
        // A process that eventually withdraws its request does not wait forever.
        if process.config.give_up_after.is_some() {
            return None;
        }
        suspects.iter().find_map(|q| blocked_by(p, q)).or_else(|| {
            (process.config.bug == Bug::None && is_deadlocked(p)).then_some(LOST_REQUEST_REASON)
        })
    };
    waiting.iter().filter_map(|p| Some((p, why(p)?))).collect()
}

/// Describes the messages that the waiting processes need before they can take the resource.
pub fn describe_missing_messages(
    all: &dyn GlobalState<MutexProcess>,
    waiting: ProcessSet,
    language: Language,
) -> String {
    describe_waits(all, waiting, language, |p| {
        let process = all.state_of(p).process;
        let stamp = process.waiting_request().map(|request| request.stamp);
        let is_unheard =
            |q: &ProcessId| stamp.is_some_and(|it| !process.peer.has_heard_past(*q, it));
        let unheard: ProcessSet = all.ids().filter(|q| *q != p).filter(is_unheard).collect();
        if process.config.bug == Bug::CentralScheduler {
            let clause = say!(language, "{p} waits for its turn at p0", "{p} 在 p0 处排队");
            return (clause, all.ids().filter(|q| process.needs(p, *q)).collect());
        }
        if !unheard.is_empty() {
            return (describe_unheard(p, unheard, language), unheard);
        }
        let ahead =
            process.queue.iter().filter(|it| stamp.is_some_and(|own| process.is_before(**it, own)));
        let ahead: ProcessSet = ahead.map(|it| it.process).collect();
        let who = list(language, ahead.iter());
        (say!(language, "{p} waits for a release from {who}", "{p} 在等待 {who} 释放资源"), ahead)
    })
}
