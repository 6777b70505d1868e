//! A primary-backup process: a client and a replica of the store. p0 is the primary.

use super::messages::{Message, Reason, StoreOperation, Timer, VersionedStore};
use crate::shared::access::{Input, OptionalKey, Output, Workload, is_next_write, value_to_write};
use bivalent_engine::check::{ReadWriteEvent, RegisterEvent, RegisterProtocol, StoreKey, Value};
use bivalent_engine::sim::{Context, Effects, Process, ProcessId, Time};

/// The time that a process waits for a reply before it retransmits.
const RETRY_TIMEOUT: Time = Time::millis(400);

pub const PRIMARY: ProcessId = ProcessId(0);

/// A deliberate bug that can be enabled in primary-backup replication.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    None,
    /// Reads use the local replica instead of asking the primary.
    LocalReads,
    /// Reads are local, and a backup keeps the last store that arrives, even if it is older.
    LastArrivalWins,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    pub bug: Bug,
    /// True if a write waits until every backup has it.
    pub is_synchronous: bool,
    /// The operations that each process issues automatically.
    pub workload: Workload,
}

/// The persistent state of a process.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    pub store: VersionedStore,
    /// At the primary: each process's last write, as (request serial number, store version).
    pub last_writes: Vec<(u32, u32)>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PrimaryBackupProcess {
    pub config: Config,
    pub disk: Disk,
    /// The operation that this process has invoked and that has not completed, if any.
    pub pending: Option<StoreOperation>,
    /// The number of operations invoked. It survives crashes, because replies refer to these
    /// numbers.
    pub begun: u32,
    /// At the primary: the store version that each process has acknowledged.
    pub acked_versions: Vec<u32>,
}

impl PrimaryBackupProcess {
    pub fn new(config: Config, processes: u32) -> Self {
        let everyone = processes as usize;
        let disk = Disk { store: VersionedStore::default(), last_writes: vec![(0, 0); everyone] };
        Self { config, disk, pending: None, begun: 0, acked_versions: vec![0; everyone] }
    }

    fn invoke(&mut self, cx: Context, key: StoreKey, writes: bool, fx: &mut Effects<Self>) {
        self.begun += 1;
        let operation =
            StoreOperation { key, writes: writes.then(|| value_to_write(cx, cx.me, self.begun)) };
        fx.output(Output::invocation(OptionalKey(Some(key)), operation.writes));
        self.pending = Some(operation);
        if !writes && self.config.bug != Bug::None {
            return self.complete(self.disk.store.get(key), fx);
        }
        self.send_request(cx, fx);
    }

    /// Sends the pending operation to the primary, or serves it locally at the primary.
    fn send_request(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let Some(operation) = self.pending else { return };
        if cx.me == PRIMARY {
            return self.serve(cx, PRIMARY, self.begun, operation, fx);
        }
        fx.send(PRIMARY, Message::Request(self.begun, operation));
        fx.set_timer(Timer::Retry, RETRY_TIMEOUT, RETRY_TIMEOUT);
    }

    /// At the primary: executes an operation. A duplicate write is not applied again.
    fn serve(
        &mut self,
        cx: Context,
        p: ProcessId,
        serial: u32,
        operation: StoreOperation,
        fx: &mut Effects<Self>,
    ) {
        let Some(value) = operation.writes else {
            let found = self.disk.store.get(operation.key);
            return self.reply(cx, p, serial, found, fx);
        };
        let served = &mut self.disk.last_writes[p.0 as usize];
        if served.0 < serial {
            self.disk.store.set(operation.key, value);
            *served = (serial, self.disk.store.version);
            fx.persist(self.disk.clone());
            self.replicate(cx, fx);
        }
        if !self.config.is_synchronous
            || self.is_fully_replicated(cx, self.disk.last_writes[p.0 as usize].1)
        {
            self.reply(cx, p, serial, value, fx);
        }
    }

    fn reply(
        &mut self,
        cx: Context,
        p: ProcessId,
        serial: u32,
        value: Value,
        fx: &mut Effects<Self>,
    ) {
        match p == cx.me {
            false => fx.send(p, Message::Reply(serial, value)),
            true if serial == self.begun => self.complete(value, fx),
            true => {}
        }
    }

    fn is_fully_replicated(&self, cx: Context, number: u32) -> bool {
        cx.others().all(|p| self.acked_versions[p.0 as usize] >= number)
    }

    /// At the primary: sends the store to the backups that have not acknowledged it.
    fn replicate(&self, cx: Context, fx: &mut Effects<Self>) {
        let state = self.disk.store;
        let lacks = |p: &ProcessId| self.acked_versions[p.0 as usize] < state.version;
        let behind: Vec<ProcessId> = cx.others().filter(lacks).collect();
        if !behind.is_empty() {
            fx.set_timer(Timer::Replicate, RETRY_TIMEOUT, RETRY_TIMEOUT);
        }
        fx.send_all(behind, &Message::Replicate(state));
    }

    fn complete(&mut self, value: Value, fx: &mut Effects<Self>) {
        let Some(StoreOperation { key, writes }) = self.pending.take() else { return };
        let how = if writes.is_some() {
            ReadWriteEvent::WriteReturned
        } else {
            ReadWriteEvent::ReadReturned
        };
        fx.output(Output(OptionalKey(Some(key)), how(value)));
        fx.cancel_timer(Timer::Retry);
        self.schedule_next_operation(fx);
    }

    fn schedule_next_operation(&self, fx: &mut Effects<Self>) {
        self.config.workload.schedule_next(self.begun, Timer::NextOperation, fx);
    }

    /// At the primary: replies to the writes that have just become fully replicated.
    fn reply_to_replicated_writes(&mut self, cx: Context, before: u32, fx: &mut Effects<Self>) {
        for p in cx.everyone() {
            let (serial, number) = self.disk.last_writes[p.0 as usize];
            if self.config.is_synchronous && number > before && self.is_fully_replicated(cx, number)
            {
                self.reply(cx, p, serial, value_to_write(cx, p, serial), fx);
            }
        }
    }

    /// Returns the highest version that every backup has acknowledged.
    fn min_acked_version(&self, cx: Context) -> u32 {
        cx.others().map(|p| self.acked_versions[p.0 as usize]).min().unwrap_or(u32::MAX)
    }
}

impl Process for PrimaryBackupProcess {
    type Message = Message;
    type Timer = Timer;
    type Stable = Disk;
    type Input = Input;
    type Output = Output;
    type Reason = Reason;

    fn start(&mut self, _: Context, fx: &mut Effects<Self>) {
        self.schedule_next_operation(fx);
    }

    fn receive(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        match *message {
            Message::Request(serial, operation) => self.serve(cx, from, serial, operation, fx),
            Message::Reply(serial, value) if serial == self.begun && self.pending.is_some() => {
                self.complete(value, fx);
            }
            Message::Reply(..) => fx.ignored(Reason::StaleReply),
            Message::Replicate(state) => {
                let is_news = state.version > self.disk.store.version;
                if is_news || self.config.bug == Bug::LastArrivalWins {
                    self.disk.store = state;
                    fx.persist(self.disk.clone());
                } else {
                    fx.ignored(Reason::Outdated);
                }
                fx.send(from, Message::Ack(state.version));
            }
            Message::Ack(number) => {
                let before = self.min_acked_version(cx);
                let known = &mut self.acked_versions[from.0 as usize];
                if *known >= number {
                    return fx.ignored(Reason::StaleReply);
                }
                *known = number;
                self.reply_to_replicated_writes(cx, before, fx);
            }
        }
    }

    fn timer(&mut self, cx: Context, timer: Timer, fx: &mut Effects<Self>) {
        match timer {
            Timer::Retry => self.send_request(cx, fx),
            Timer::Replicate => self.replicate(cx, fx),
            Timer::NextOperation if self.pending.is_none() => {
                let key = StoreKey((self.begun % 2) as u8);
                self.invoke(cx, key, is_next_write(cx.me, self.begun), fx);
            }
            Timer::NextOperation => fx.ignored(Reason::Busy),
        }
    }

    fn is_routine_timer(timer: Timer) -> bool {
        timer == Timer::NextOperation
    }

    fn input(&mut self, cx: Context, input: &Input, fx: &mut Effects<Self>) {
        match (self.pending, *input) {
            (Some(_), _) => fx.ignored(Reason::Busy),
            (None, Input::Read(of)) => self.invoke(cx, of.key_or_default(), false, fx),
            (None, Input::Write(of)) => self.invoke(cx, of.key_or_default(), true, fx),
        }
    }

    fn interrupted(&mut self, after: &Self) {
        self.begun = after.begun;
    }

    fn rebooted(&self) -> Self {
        Self { begun: self.begun, ..Self::new(self.config, self.acked_versions.len() as u32) }
    }

    fn recover(&mut self, cx: Context, stable: &Disk, fx: &mut Effects<Self>) {
        // A blank disk has no per-process entries, so keep the initial ones.
        if !stable.last_writes.is_empty() {
            self.disk = stable.clone();
        }
        if cx.me == PRIMARY {
            self.replicate(cx, fx);
        }
        self.schedule_next_operation(fx);
    }
}

impl RegisterProtocol for PrimaryBackupProcess {
    fn register_event(output: &Output) -> Option<(StoreKey, RegisterEvent)> {
        Some(output.to_register_event())
    }
}
