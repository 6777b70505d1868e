//! A process of Lamport's mutual exclusion algorithm.

use super::messages::{Ask, Body, Kind, Message, Notice, Past, Reason, Timer};
use crate::access::Habit;
use crate::ordering::{Arrival, FORGOTTEN, Ordered, Peer, Stamp, coming, silence, suspects};
use bivalent_engine::sim::{
    Context, Effects, GlobalState, LocalState, Process, ProcessId, ProcessSet, Time,
};
use bivalent_wire::words::Phrase;
use std::collections::BTreeSet;

/// A seeded bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    None,
    /// Channels are not FIFO.
    Overtaking,
    /// Omits the "greater than Tm" condition of rule IR2.
    NoJump,
    /// Each process breaks timestamp ties in its own favour.
    OwnFirst,
    /// A RELEASE removes the first request in the queue, regardless of its sender.
    RemovesFirst,
    /// p0 grants requests as they arrive.
    Scheduler,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rules {
    pub bug: Bug,
    /// True if an ACK is omitted when a later message was already sent to the requester (footnote
    /// 5).
    pub spares: bool,
    /// The number and pace of automatic requests.
    pub habit: Habit,
    /// The minimum time for which the resource is held. The maximum is twice as long.
    pub stay: Time,
    /// The minimum time after which a request is withdrawn, or `None` to wait forever. The maximum
    /// is twice as long.
    pub patience: Option<Time>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    pub stamp: Stamp,
    /// The requests that happened before this one.
    pub past: Past,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    Idle,
    Waits(Request),
    /// The process holds the resource.
    Inside(Request),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Member {
    pub rules: Rules,
    pub peer: Peer<Body>,
    /// The request queue, including the process's own request.
    pub queue: BTreeSet<Stamp>,
    pub phase: Phase,
    /// The number of requests made so far.
    pub asked: u32,
    past: Past,
    /// The latest timestamp sent to each process. Empty unless ACKs are omitted.
    told: Vec<u64>,
    /// At the central scheduler: the requesters in arrival order. The first holds the grant.
    line: Vec<ProcessId>,
}

impl Member {
    pub fn new(rules: Rules, processes: u32) -> Self {
        let mut peer = Peer::new(processes);
        peer.is_fifo = rules.bug != Bug::Overtaking;
        peer.jumps = rules.bug != Bug::NoJump;
        Self {
            rules,
            peer,
            queue: BTreeSet::new(),
            phase: Phase::Idle,
            asked: 0,
            past: vec![0; processes as usize].into(),
            told: if rules.spares { vec![0; processes as usize] } else { Vec::new() },
            line: Vec::new(),
        }
    }

    pub fn is_inside(&self) -> bool {
        matches!(self.phase, Phase::Inside(_))
    }

    /// Returns the pending request, if any.
    pub fn waiting(&self) -> Option<&Request> {
        if let Phase::Waits(request) = &self.phase { Some(request) } else { None }
    }

    fn send(&mut self, to: ProcessId, kind: Kind, fx: &mut Effects<Self>) {
        if let Some(told) = self.told.get_mut(to.0 as usize) {
            *told = self.peer.clock;
        }
        self.peer.send(to, Body { kind, past: self.past.clone() }, fx);
    }

    /// Sends a message to all others as one event, with one timestamp (rule IR1).
    fn tell_all(&mut self, cx: Context, kind: Kind, fx: &mut Effects<Self>) {
        cx.others().for_each(|p| self.send(p, kind, fx));
    }

    fn rest(&self, fx: &mut Effects<Self>) {
        self.rules.habit.rest(self.asked, Timer::Next, fx);
    }

    /// Rule 1: requests the resource.
    fn request(&mut self, cx: Context, fx: &mut Effects<Self>) {
        self.peer.clock += 1;
        let stamp = Stamp { clock: self.peer.clock, process: cx.me };
        fx.output(Notice::Requests(stamp));
        self.phase = Phase::Waits(Request { stamp, past: self.past.clone() });
        self.queue.insert(stamp);
        self.asked += 1;
        let own =
            |(p, count): (usize, &u32)| if p == cx.me.0 as usize { self.asked } else { *count };
        self.past = self.past.iter().enumerate().map(own).collect();
        self.tell_all(cx, Kind::Request, fx);
        if let Some(patience) = self.rules.patience {
            fx.set_timer(Timer::GiveUp, patience, Time(2 * patience.0));
        }
        match self.rules.bug {
            Bug::Scheduler => self.line_up(cx, cx.me, fx),
            _ => self.enter_if_granted(cx, fx),
        }
    }

    /// Handles a message that the FIFO channel has delivered.
    fn take(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        self.peer.hear(from, message.timestamp);
        let known = message.body.past.iter().zip(self.past.iter());
        self.past = known.map(|(theirs, mine)| *theirs.max(mine)).collect();
        match (message.body.kind, self.rules.bug) {
            (Kind::Request, Bug::Scheduler) => self.line_up(cx, from, fx),
            (Kind::Release, Bug::Scheduler) => self.go_on(cx, fx),
            (Kind::Grant, _) => self.enter(fx),
            // Rule 2.
            (Kind::Request, _) => {
                let stamp = Stamp { clock: message.timestamp, process: from };
                self.queue.insert(stamp);
                let told = self.told.get(from.0 as usize);
                let knows = told.is_some_and(|&clock| Stamp { clock, process: cx.me } > stamp);
                if !knows {
                    self.peer.clock += 1;
                    self.send(from, Kind::Ack, fx);
                }
            }
            // Rule 4.
            (Kind::Release, Bug::RemovesFirst) => drop(self.queue.pop_first()),
            (Kind::Release, _) => self.queue.retain(|it| it.process != from),
            (Kind::Ack, _) => {}
        }
        self.enter_if_granted(cx, fx);
    }

    /// True if the queued request `other` precedes the process's `own`.
    fn is_before(&self, other: Stamp, own: Stamp) -> bool {
        match self.rules.bug {
            Bug::OwnFirst => other.clock < own.clock,
            _ => other < own,
        }
    }

    /// Rule 5: takes the resource if the process's request is first and no earlier one can still
    /// arrive.
    fn enter_if_granted(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let Some(&Request { stamp, .. }) = self.waiting() else { return };
        let is_first = !self.queue.iter().any(|other| self.is_before(*other, stamp));
        let is_settled = cx.others().all(|q| self.peer.is_past(q, stamp));
        if is_first && is_settled && self.rules.bug != Bug::Scheduler {
            self.enter(fx);
        }
    }

    fn enter(&mut self, fx: &mut Effects<Self>) {
        let Some(request) = self.waiting().cloned() else { return };
        self.phase = Phase::Inside(request);
        if self.rules.patience.is_some() {
            fx.cancel_timer(Timer::GiveUp);
        }
        fx.output(Notice::Enters);
        fx.set_timer(Timer::Leave, self.rules.stay, Time(2 * self.rules.stay.0));
    }

    /// Rule 3: releases the resource, or withdraws the request.
    fn release(&mut self, cx: Context, notice: Notice, fx: &mut Effects<Self>) {
        self.phase = Phase::Idle;
        self.queue.retain(|it| it.process != cx.me);
        self.peer.clock += 1;
        fx.output(notice);
        self.tell_all(cx, Kind::Release, fx);
        if self.rules.bug == Bug::Scheduler {
            self.go_on(cx, fx);
        }
        self.rest(fx);
    }

    /// At the central scheduler: queues a request.
    fn line_up(&mut self, cx: Context, who: ProcessId, fx: &mut Effects<Self>) {
        if cx.me.0 == 0 {
            self.line.push(who);
            if self.line.len() == 1 {
                self.grant(cx, fx);
            }
        }
    }

    /// At the central scheduler: passes the released resource to the next requester.
    fn go_on(&mut self, cx: Context, fx: &mut Effects<Self>) {
        if !self.line.is_empty() {
            self.line.remove(0);
            self.grant(cx, fx);
        }
    }

    fn grant(&mut self, cx: Context, fx: &mut Effects<Self>) {
        match self.line.first() {
            Some(&me) if me == cx.me => self.enter(fx),
            Some(&next) => {
                self.peer.clock += 1;
                self.send(next, Kind::Grant, fx);
            }
            None => {}
        }
    }

    /// True if some prefix of `messages` from `q` may give the pending request all that it needs
    /// from `q`.
    fn is_served_by(&self, me: ProcessId, q: ProcessId, messages: &[Message]) -> bool {
        let mut later = self.clone();
        self.rules.bug == Bug::Scheduler
            || messages.iter().any(|it| {
                later.peer.hear(q, it.timestamp);
                match it.body.kind {
                    Kind::Request => {
                        _ = later.queue.insert(Stamp { clock: it.timestamp, process: q })
                    }
                    Kind::Release => later.queue.retain(|other| other.process != q),
                    Kind::Ack | Kind::Grant => {}
                }
                !later.needs(me, q)
            })
    }

    /// True if the pending request needs another message from `q`.
    fn needs(&self, me: ProcessId, q: ProcessId) -> bool {
        let Some(&Request { stamp, .. }) = self.waiting() else { return false };
        let blocks = |other: &Stamp| other.process == q && self.is_before(*other, stamp);
        match self.rules.bug {
            Bug::Scheduler if me.0 == 0 => self.line.first() == Some(&q),
            Bug::Scheduler => q.0 == 0,
            // Another RELEASE may remove the request of `q`.
            Bug::RemovesFirst => !self.peer.is_past(q, stamp),
            _ => !self.peer.is_past(q, stamp) || self.queue.iter().any(blocks),
        }
    }
}

impl Process for Member {
    type Message = Message;
    type Timer = Timer;
    type Stable = ();
    type Input = Ask;
    type Output = Notice;
    type Reason = Reason;

    fn start(&mut self, _: Context, fx: &mut Effects<Self>) {
        self.rest(fx);
    }

    fn receive(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        if self.peer.is_out {
            return fx.ignored(Reason::Forgotten);
        }
        match self.peer.receive(from, message) {
            Arrival::Counts(all) => all.iter().for_each(|it| self.take(cx, from, it, fx)),
            Arrival::Early => fx.output(Notice::KeepsBack),
            Arrival::Again => fx.ignored(Reason::Again),
        }
    }

    fn timer(&mut self, cx: Context, timer: Timer, fx: &mut Effects<Self>) {
        match (timer, &self.phase) {
            _ if self.peer.is_out => fx.ignored(Reason::Forgotten),
            (Timer::Next, Phase::Idle) => self.request(cx, fx),
            (Timer::Leave, Phase::Inside(_)) => self.release(cx, Notice::Leaves, fx),
            (Timer::GiveUp, Phase::Waits(_)) => self.release(cx, Notice::GivesUp, fx),
            _ => fx.ignored(Reason::Busy),
        }
    }

    fn is_ordinary(timer: Timer) -> bool {
        timer != Timer::GiveUp
    }

    fn input(&mut self, cx: Context, _: &Ask, fx: &mut Effects<Self>) {
        match self.phase {
            _ if self.peer.is_out => fx.ignored(Reason::Forgotten),
            Phase::Idle => self.request(cx, fx),
            _ => fx.ignored(Reason::Busy),
        }
    }

    fn rebooted(&self) -> Self {
        let peer = self.peer.rebooted();
        Self { peer, ..Self::new(self.rules, self.past.len() as u32) }
    }

    fn recover(&mut self, _: Context, (): &(), _: &mut Effects<Self>) {}
}

impl Ordered for Member {
    type Body = Body;

    fn peer(&self) -> &Peer<Body> {
        &self.peer
    }
}

/// True if a process is running, has not lost its state, and has no pending request.
pub fn is_content(it: LocalState<'_, Member>) -> bool {
    !it.status.is_down() && !it.process.peer.is_out && it.process.waiting().is_none()
}

/// Returns the waiting processes that can never get the resource, each with the reason.
pub fn obstacles(all: &dyn GlobalState<Member>, waiting: ProcessSet) -> Vec<(ProcessId, Phrase)> {
    let suspects = suspects(all);
    if suspects.is_empty() {
        return Vec::new();
    }
    let coming = coming(all);
    let why = |p: ProcessId| {
        let LocalState { process, status, .. } = all.slot(p);
        if status.is_down() || process.peer.is_out {
            return Some(FORGOTTEN);
        }
        // A process that eventually withdraws its request does not wait forever.
        if process.rules.patience.is_some() {
            return None;
        }
        let mut others = suspects.iter().filter(|q| *q != p && process.needs(p, *q));
        others.find_map(|q| {
            silence(all, (p, coming[p.0 as usize]), q, |last| process.is_served_by(p, q, last))
        })
    };
    waiting.iter().filter_map(|p| Some((p, why(p)?))).collect()
}
