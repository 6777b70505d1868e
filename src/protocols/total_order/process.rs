//! A replica that executes the commands of all processes in timestamp order.

use super::messages::{
    Body, ClientInput, Command, Message, NextOperationTimer, PhoneCall, Reason, ReplicaOutput,
};
use crate::shared::access::{Input, OptionalKey, Output, Workload, is_next_write, value_to_write};
use crate::shared::ordering::{Arrival, FifoProcess, Peer, Timestamp};
use bivalent_engine::check::{ReadWriteEvent, RegisterEvent, RegisterProtocol, StoreKey, Value};
use bivalent_engine::sim::{Context, Effects, Process, ProcessId};

/// A deliberate bug that can be enabled in totally ordered multicast.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    None,
    /// Channels are not FIFO.
    NonFifo,
    /// Each process breaks timestamp ties in its own favour.
    OwnFirst,
    /// A command is executed although an earlier one may still arrive.
    ExecutesEarly,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    pub bug: Bug,
    /// True if timestamps are never behind the process's physical clock.
    pub is_physical: bool,
    pub workload: Workload,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Replica {
    pub config: Config,
    pub peer: Peer<Body>,
    /// The queued commands, in timestamp order.
    pub queue: Vec<(Timestamp, Command)>,
    /// The executed commands.
    pub log: Vec<(Timestamp, Command)>,
    pub value: Value,
    /// The timestamp of the replica's own command that has not been executed yet, if any.
    pub pending: Option<Timestamp>,
    begun: u32,
}

impl Replica {
    pub fn new(config: Config, processes: u32) -> Self {
        let mut peer = Peer::new(processes);
        peer.is_fifo = config.bug != Bug::NonFifo;
        let queue = Vec::new();
        let log = Vec::new();
        Self { config, peer, queue, log, value: Value(0), pending: None, begun: 0 }
    }

    fn schedule_next_operation(&self, fx: &mut Effects<Self>) {
        self.config.workload.schedule_next(self.begun, NextOperationTimer, fx);
    }

    /// Advances the clock (rule IR1). With physical timestamps, it also catches up with physical
    /// time, which orders it after events outside the system.
    fn tick(&mut self, cx: Context) {
        self.peer.clock += 1;
        if self.config.is_physical {
            self.peer.clock = self.peer.clock.max(cx.clock.0);
        }
    }

    fn invoke(
        &mut self,
        cx: Context,
        writes: bool,
        call: Option<PhoneCall>,
        fx: &mut Effects<Self>,
    ) {
        if let Some(PhoneCall { timestamp: Some(timestamp) }) = call {
            self.peer.clock = self.peer.clock.max(timestamp.into());
        }
        self.tick(cx);
        self.begun += 1;
        let stamp = Timestamp { clock: self.peer.clock, process: cx.me };
        let writes = writes.then(|| value_to_write(cx, cx.me, self.begun));
        let command = writes.map_or(Command::Read, Command::Write);
        fx.output(ReplicaOutput::Client(Output::invocation(OptionalKey(None), writes)));
        fx.output(ReplicaOutput::Issued { stamp, after_call: call.is_some() });
        self.pending = Some(stamp);
        cx.others().for_each(|p| self.peer.send(p, Body::Command(command), fx));
        self.enqueue(cx, stamp, command);
        self.execute(cx, fx);
    }

    fn on_deliver(
        &mut self,
        cx: Context,
        from: ProcessId,
        message: &Message,
        fx: &mut Effects<Self>,
    ) {
        self.peer.observe_timestamp(from, message.timestamp);
        if let Body::Command(command) = message.body {
            self.enqueue(cx, Timestamp { clock: message.timestamp, process: from }, command);
            self.tick(cx);
            // The ACK tells all that this process will send no earlier command.
            cx.others().for_each(|p| self.peer.send(p, Body::Ack, fx));
        }
        self.execute(cx, fx);
    }

    fn enqueue(&mut self, cx: Context, stamp: Timestamp, command: Command) {
        let is_own_last = |it: Timestamp| self.config.bug != Bug::OwnFirst || it.process != cx.me;
        let order = |it: Timestamp| (it.clock, is_own_last(it), it.process);
        let index = self.queue.partition_point(|(other, _)| order(*other) < order(stamp));
        self.queue.insert(index, (stamp, command));
    }

    /// Executes the queued commands that no earlier command can still precede.
    fn execute(&mut self, cx: Context, fx: &mut Effects<Self>) {
        while let Some(&(stamp, command)) = self.queue.first() {
            let is_settled = cx.others().all(|q| self.peer.has_heard_past(q, stamp));
            if !is_settled && self.config.bug != Bug::ExecutesEarly {
                return;
            }
            self.log.push(self.queue.remove(0));
            let moment = match command {
                Command::Read => ReadWriteEvent::ReadReturned(self.value),
                Command::Write(value) => {
                    self.value = value;
                    ReadWriteEvent::WriteReturned(value)
                }
            };
            if self.pending == Some(stamp) {
                self.pending = None;
                fx.output(ReplicaOutput::Client(Output(OptionalKey(None), moment)));
                self.schedule_next_operation(fx);
            }
        }
    }
}

impl Process for Replica {
    type Message = Message;
    type Timer = NextOperationTimer;
    type Stable = ();
    type Input = ClientInput;
    type Output = ReplicaOutput;
    type Reason = Reason;

    fn start(&mut self, _: Context, fx: &mut Effects<Self>) {
        self.schedule_next_operation(fx);
    }

    fn receive(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        if self.peer.has_restarted {
            return fx.ignored(Reason::LostState);
        }
        match self.peer.receive(from, message) {
            Arrival::Delivered(all) => all.iter().for_each(|it| self.on_deliver(cx, from, it, fx)),
            Arrival::Buffered => fx.output(ReplicaOutput::Buffered),
            Arrival::Duplicate => fx.ignored(Reason::Duplicate),
        }
    }

    fn timer(&mut self, cx: Context, _: NextOperationTimer, fx: &mut Effects<Self>) {
        match self.pending {
            _ if self.peer.has_restarted => fx.ignored(Reason::LostState),
            None => self.invoke(cx, is_next_write(cx.me, self.begun), None, fx),
            Some(_) => fx.ignored(Reason::Busy),
        }
    }

    fn is_routine_timer(_: NextOperationTimer) -> bool {
        true
    }

    fn input(&mut self, cx: Context, request: &ClientInput, fx: &mut Effects<Self>) {
        match self.pending {
            _ if self.peer.has_restarted => fx.ignored(Reason::LostState),
            None => self.invoke(cx, matches!(request.operation, Input::Write(_)), request.call, fx),
            Some(_) => fx.ignored(Reason::Busy),
        }
    }

    fn rebooted(&self) -> Self {
        let peer = self.peer.rebooted();
        Self { peer, ..Self::new(self.config, 0) }
    }

    fn recover(&mut self, _: Context, (): &(), _: &mut Effects<Self>) {}
}

impl FifoProcess for Replica {
    type Body = Body;

    fn peer(&self) -> &Peer<Body> {
        &self.peer
    }
}

impl RegisterProtocol for Replica {
    fn register_event(notice: &ReplicaOutput) -> Option<(StoreKey, RegisterEvent)> {
        let ReplicaOutput::Client(output) = notice else { return None };
        Some(output.to_register_event())
    }
}
