//! A replica that executes the commands of all processes in timestamp order.

use super::messages::{Ask, Body, Call, Command, Message, Next, Notice, Reason};
use crate::access::{Habit, Input, Of, Output, would_write, written};
use crate::ordering::{Arrival, FORGOTTEN, Ordered, Peer, Stamp, coming, silence, suspects};
use bivalent_engine::check::{Event, Key, Moment, Registers, Value};
use bivalent_engine::sim::{
    Context, Effects, GlobalState, LocalState, Process, ProcessId, ProcessSet,
};
use bivalent_wire::words::Phrase;

/// A seeded bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    None,
    /// Channels are not FIFO.
    Overtaking,
    /// Each process breaks timestamp ties in its own favour.
    OwnFirst,
    /// A command is executed although an earlier one may still arrive.
    Hasty,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rules {
    pub bug: Bug,
    /// True if timestamps are never behind the process's physical clock.
    pub is_physical: bool,
    pub habit: Habit,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Replica {
    pub rules: Rules,
    pub peer: Peer<Body>,
    /// The queued commands, in timestamp order.
    pub waiting: Vec<(Stamp, Command)>,
    /// The executed commands.
    pub log: Vec<(Stamp, Command)>,
    pub value: Value,
    /// The timestamp of the replica's own pending command, if any.
    pub own: Option<Stamp>,
    begun: u32,
}

impl Replica {
    pub fn new(rules: Rules, processes: u32) -> Self {
        let mut peer = Peer::new(processes);
        peer.is_fifo = rules.bug != Bug::Overtaking;
        let (waiting, log) = (Vec::new(), Vec::new());
        Self { rules, peer, waiting, log, value: Value(0), own: None, begun: 0 }
    }

    fn rest(&self, fx: &mut Effects<Self>) {
        self.rules.habit.rest(self.begun, Next, fx);
    }

    /// Advances the clock (rule IR1). With physical timestamps, it also catches up with physical
    /// time, which orders it after events outside the system.
    fn tick(&mut self, cx: Context) {
        self.peer.clock += 1;
        if self.rules.is_physical {
            self.peer.clock = self.peer.clock.max(cx.clock.0);
        }
    }

    fn begin(&mut self, cx: Context, writes: bool, call: Option<Call>, fx: &mut Effects<Self>) {
        if let Some(Call { names: Some(timestamp) }) = call {
            self.peer.clock = self.peer.clock.max(timestamp.into());
        }
        self.tick(cx);
        self.begun += 1;
        let stamp = Stamp { clock: self.peer.clock, process: cx.me };
        let (command, moment) = match writes.then(|| written(cx, cx.me, self.begun)) {
            Some(value) => (Command::Write(value), Moment::Writes(value)),
            None => (Command::Read, Moment::Reads),
        };
        fx.output(Notice::Client(Output(Of(None), moment)));
        fx.output(Notice::Issues { stamp, is_called: call.is_some() });
        self.own = Some(stamp);
        cx.others().for_each(|p| self.peer.send(p, Body::Command(command), fx));
        self.enqueue(cx, stamp, command);
        self.execute(cx, fx);
    }

    fn take(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        self.peer.hear(from, message.timestamp);
        if let Body::Command(command) = message.body {
            self.enqueue(cx, Stamp { clock: message.timestamp, process: from }, command);
            self.tick(cx);
            // The ACK tells all that this process will send no earlier command.
            cx.others().for_each(|p| self.peer.send(p, Body::Ack, fx));
        }
        self.execute(cx, fx);
    }

    fn enqueue(&mut self, cx: Context, stamp: Stamp, command: Command) {
        let is_own_last = |it: Stamp| self.rules.bug != Bug::OwnFirst || it.process != cx.me;
        let order = |it: Stamp| (it.clock, is_own_last(it), it.process);
        let place = self.waiting.partition_point(|(other, _)| order(*other) < order(stamp));
        self.waiting.insert(place, (stamp, command));
    }

    /// Executes the queued commands that no earlier command can still precede.
    fn execute(&mut self, cx: Context, fx: &mut Effects<Self>) {
        while let Some(&(stamp, command)) = self.waiting.first() {
            let is_settled = cx.others().all(|q| self.peer.is_past(q, stamp));
            if !is_settled && self.rules.bug != Bug::Hasty {
                return;
            }
            self.log.push(self.waiting.remove(0));
            let moment = match command {
                Command::Read => Moment::HasRead(self.value),
                Command::Write(value) => {
                    self.value = value;
                    Moment::HasWritten(value)
                }
            };
            if self.own == Some(stamp) {
                self.own = None;
                fx.output(Notice::Client(Output(Of(None), moment)));
                self.rest(fx);
            }
        }
    }
}

impl Process for Replica {
    type Message = Message;
    type Timer = Next;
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

    fn timer(&mut self, cx: Context, _: Next, fx: &mut Effects<Self>) {
        match self.own {
            _ if self.peer.is_out => fx.ignored(Reason::Forgotten),
            None => self.begin(cx, would_write(cx.me, self.begun), None, fx),
            Some(_) => fx.ignored(Reason::Busy),
        }
    }

    fn is_ordinary(_: Next) -> bool {
        true
    }

    fn input(&mut self, cx: Context, ask: &Ask, fx: &mut Effects<Self>) {
        match self.own {
            _ if self.peer.is_out => fx.ignored(Reason::Forgotten),
            None => self.begin(cx, matches!(ask.operation, Input::Write(_)), ask.call, fx),
            Some(_) => fx.ignored(Reason::Busy),
        }
    }

    fn rebooted(&self) -> Self {
        let peer = self.peer.rebooted();
        Self { peer, ..Self::new(self.rules, 0) }
    }

    fn recover(&mut self, _: Context, (): &(), _: &mut Effects<Self>) {}
}

impl Ordered for Replica {
    type Body = Body;

    fn peer(&self) -> &Peer<Body> {
        &self.peer
    }
}

impl Registers for Replica {
    fn event(notice: &Notice) -> Option<(Key, Event)> {
        if let Notice::Client(output) = notice { Some(output.event()) } else { None }
    }
}

/// True if a process is running, has not lost its state, and has no pending command.
pub fn is_content(it: LocalState<'_, Replica>) -> bool {
    !it.status.is_down() && !it.process.peer.is_out && it.process.own.is_none()
}

/// Returns the waiting processes whose commands can never be executed, each with the reason.
pub fn obstacles(all: &dyn GlobalState<Replica>, waiting: ProcessSet) -> Vec<(ProcessId, Phrase)> {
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
        let stamp = process.own?;
        let mut awaited = suspects.iter().filter(|q| *q != p && !process.peer.is_past(*q, stamp));
        awaited.find_map(|q| {
            silence(all, (p, coming[p.0 as usize]), q, |last| {
                last.iter().any(|it| Stamp { clock: it.timestamp, process: q } >= stamp)
            })
        })
    };
    waiting.iter().filter_map(|p| Some((p, why(p)?))).collect()
}
