//! A process of the ABD register: a client that may also hold a replica.

use super::messages::{Body, Disk, Message, Reason, Timer, Version};
use crate::shared::access::{Input, OptionalKey, Output, Workload, is_next_write, value_to_write};
use bivalent_engine::check::{
    ReadWriteEvent, RegisterEvent, RegisterProtocol, StoreKey, Value, senders_in_transit,
};
use bivalent_engine::sim::{Context, Effects, GlobalState, Process, ProcessId, ProcessSet, Time};

/// The time that a process waits for replies before it retransmits.
const RETRY_TIMEOUT: Time = Time::millis(400);

/// A deliberate bug that can be enabled in the ABD register.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    None,
    /// A read returns the value found, without ensuring that a majority has it.
    NoWriteBack,
    /// A read returns the local replica without asking the others.
    LocalReads,
    /// A write returns before other replicas have it.
    NoWait,
    /// Tags omit the writer's ID, so two writes can have the same tag.
    NoWriterId,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    pub bug: Bug,
    /// The number of replicas. They are the processes with the lowest IDs.
    pub replicas: u32,
    /// True for one register per key, false for a single register.
    pub has_keys: bool,
    /// The operations that each process issues automatically.
    pub workload: Workload,
}

/// A read or write that has been invoked and has not completed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct PendingOperation {
    pub key: OptionalKey,
    /// The value to write, or `None` for a read.
    pub writes: Option<Value>,
    pub phase: Phase,
    /// The replicas that have replied in this phase.
    pub replied: ProcessSet,
    /// In the query phase, the newest version seen. In the update phase, the version being stored.
    pub version: Version,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /// Asking a majority for the newest version.
    Query,
    /// Waiting for a majority to store the version.
    Update,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct AbdProcess {
    pub config: Config,
    pub disk: Disk,
    pub operation: Option<PendingOperation>,
    /// The number of operations invoked. It survives crashes, because replies refer to these
    /// numbers.
    pub begun: u32,
}

impl AbdProcess {
    pub fn new(config: Config) -> Self {
        Self { config, disk: Disk::default(), operation: None, begun: 0 }
    }

    pub fn majority(&self) -> u32 {
        self.config.replicas / 2 + 1
    }

    pub fn is_replica(&self, p: ProcessId) -> bool {
        p.0 < self.config.replicas
    }

    /// Returns the local replica's version of a key.
    pub fn local_version(&self, of: OptionalKey) -> Version {
        self.disk.versions[usize::from(of.key_or_default().0)]
    }

    fn invoke(&mut self, cx: Context, key: OptionalKey, writes: bool, fx: &mut Effects<Self>) {
        self.begun += 1;
        let writes = writes.then(|| value_to_write(cx, cx.me, self.begun));
        fx.output(Output::invocation(key, writes));
        if writes.is_none() && self.config.bug == Bug::LocalReads && self.is_replica(cx.me) {
            let found = self.local_version(key).value();
            return self.complete(Output(key, ReadWriteEvent::ReadReturned(found)), fx);
        }
        let phase = Phase::Query;
        let replied = ProcessSet::default();
        let version = Version::default();
        self.operation = Some(PendingOperation { key, writes, phase, replied, version });
        self.send_requests(cx, fx);
        if self.is_replica(cx.me) {
            self.on_reply(cx, cx.me, self.local_version(key), fx);
        }
    }

    /// Sends the current phase's request to the replicas that have not replied.
    fn send_requests(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let Some(PendingOperation { key, phase, replied, version, .. }) = self.operation else {
            return;
        };
        let body = match phase {
            Phase::Query => Body::Query,
            Phase::Update => Body::Update(version),
        };
        let silent = cx.others().filter(|p| self.is_replica(*p) && !replied.contains(*p));
        fx.send_all(silent, &Message { key, operation: self.begun, body });
        fx.set_timer(Timer::Retry, RETRY_TIMEOUT, RETRY_TIMEOUT);
    }

    /// Counts a reply to the current phase, and advances the operation on a majority.
    fn on_reply(&mut self, cx: Context, from: ProcessId, version: Version, fx: &mut Effects<Self>) {
        let majority = self.majority();
        let Some(operation) = &mut self.operation else { return };
        operation.replied.insert(from);
        operation.version = operation.version.max(version);
        if operation.replied.len() < majority {
            return;
        }
        let PendingOperation { key, phase, writes, version, .. } = *operation;
        let skips_write_back = writes.is_none() && self.config.bug == Bug::NoWriteBack;
        if phase == Phase::Query && !skips_write_back {
            if let Some(value) = writes {
                self.assign_version(cx, value, fx);
            }
            return self.start_update(cx, fx);
        }

        self.complete(Output::response(key, writes, version.value()), fx);
    }

    /// Gives a write a version that is newer than any that its query has found, and than any that
    /// this process has sent before.
    fn assign_version(&mut self, cx: Context, value: Value, fx: &mut Effects<Self>) {
        let is_replica = self.is_replica(cx.me);
        let Some(operation) = &mut self.operation else { return };
        let last_written =
            &mut self.disk.last_written[usize::from(operation.key.key_or_default().0)];

        let number = operation.version.tag.0.max(*last_written) + 1;
        let writer = match self.config.bug {
            Bug::NoWriterId => ProcessId(0),
            _ => cx.me,
        };
        operation.version = Version { tag: (number, writer), value: value.0 };

        // A crash can leave this write at a minority, which the next query may miss. A replica
        // finds the write in its own copy. Any other writer would give two values the same tag.
        if !is_replica {
            *last_written = number;
            fx.persist(self.disk);
        }
    }

    /// Starts the update phase, which stores the version at a majority.
    fn start_update(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let Some(operation) = &mut self.operation else { return };
        (operation.phase, operation.replied) = (Phase::Update, ProcessSet::default());
        let PendingOperation { key, version, writes, .. } = *operation;
        if self.is_replica(cx.me) {
            self.store_if_newer(key, version, fx);
        }
        self.send_requests(cx, fx);
        match writes {
            Some(value) if self.config.bug == Bug::NoWait => {
                self.complete(Output(key, ReadWriteEvent::WriteReturned(value)), fx);
            }
            _ if self.is_replica(cx.me) => self.on_reply(cx, cx.me, version, fx),
            _ => {}
        }
    }

    fn complete(&mut self, response: Output, fx: &mut Effects<Self>) {
        self.operation = None;
        fx.output(response);
        fx.cancel_timer(Timer::Retry);
        self.schedule_next_operation(fx);
    }

    /// True if the workload has more operations.
    pub(super) fn has_more(&self) -> bool {
        !self.config.workload.remaining(self.begun).is_empty()
    }

    /// True if an operation completes with its current phase.
    pub(super) fn is_last_phase(&self, one: &PendingOperation) -> bool {
        let skips = if one.writes.is_some() { Bug::NoWait } else { Bug::NoWriteBack };
        one.phase == Phase::Update || self.config.bug == skips
    }

    /// Returns the senders of the in-flight replies to the current phase.
    pub(super) fn replies_in_flight(
        &self,
        configuration: &dyn GlobalState<Self>,
        me: ProcessId,
    ) -> ProcessSet {
        let phase = self.operation.map(|one| one.phase);
        senders_in_transit(configuration, me, |it| {
            let of = match it.body {
                Body::QueryReply(_) => Some(Phase::Query),
                Body::UpdateAck => Some(Phase::Update),
                Body::Query | Body::Update(_) => None,
            };
            it.operation == self.begun && of.is_some() && of == phase
        })
    }

    fn schedule_next_operation(&self, fx: &mut Effects<Self>) {
        self.config.workload.schedule_next(self.begun, Timer::NextOperation, fx);
    }

    fn store_if_newer(&mut self, of: OptionalKey, version: Version, fx: &mut Effects<Self>) {
        if version.tag > self.local_version(of).tag {
            self.disk.versions[usize::from(of.key_or_default().0)] = version;
            fx.persist(self.disk);
        }
    }
}

impl Process for AbdProcess {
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
        let Message { key, operation, body } = *message;
        let reply = |body| Message { key, operation, body };
        let is_due = |phase| {
            operation == self.begun
                && self
                    .operation
                    .is_some_and(|one| one.phase == phase && !one.replied.contains(from))
        };
        match body {
            Body::Query => fx.send(from, reply(Body::QueryReply(self.local_version(key)))),
            Body::Update(version) => {
                self.store_if_newer(key, version, fx);
                fx.send(from, reply(Body::UpdateAck));
            }
            Body::QueryReply(version) if is_due(Phase::Query) => {
                self.on_reply(cx, from, version, fx)
            }
            Body::UpdateAck if is_due(Phase::Update) => {
                self.on_reply(cx, from, Version::default(), fx)
            }
            Body::QueryReply(_) | Body::UpdateAck => fx.ignored(Reason::StaleReply),
        }
    }

    fn timer(&mut self, cx: Context, timer: Timer, fx: &mut Effects<Self>) {
        match timer {
            Timer::Retry => self.send_requests(cx, fx),
            Timer::NextOperation if self.operation.is_none() => {
                let of =
                    OptionalKey(self.config.has_keys.then_some(StoreKey((self.begun % 2) as u8)));
                self.invoke(cx, of, is_next_write(cx.me, self.begun), fx);
            }
            Timer::NextOperation => fx.ignored(Reason::Busy),
        }
    }

    fn is_routine_timer(timer: Timer) -> bool {
        timer == Timer::NextOperation
    }

    fn input(&mut self, cx: Context, input: &Input, fx: &mut Effects<Self>) {
        let (Input::Read(of) | Input::Write(of)) = *input;
        // A scenario URL may name a key although there is only one register.
        let of = OptionalKey(self.config.has_keys.then_some(of.key_or_default()));
        match self.operation {
            Some(_) => fx.ignored(Reason::Busy),
            None => self.invoke(cx, of, matches!(input, Input::Write(_)), fx),
        }
    }

    fn interrupted(&mut self, after: &Self) {
        self.begun = after.begun;
    }

    fn rebooted(&self) -> Self {
        Self { begun: self.begun, ..Self::new(self.config) }
    }

    fn recover(&mut self, _: Context, stable: &Disk, fx: &mut Effects<Self>) {
        self.disk = *stable;
        self.schedule_next_operation(fx);
    }
}

impl RegisterProtocol for AbdProcess {
    fn register_event(output: &Output) -> Option<(StoreKey, RegisterEvent)> {
        Some(output.to_register_event())
    }
}
