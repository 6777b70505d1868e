//! A process of the ABD register: a client that may also hold a replica.

use super::messages::{Body, Copies, Message, Reason, Timer, Version};
use crate::access::{Habit, Input, Of, Output, would_write, written};
use bivalent_engine::check::{
    Event, Key, Moment, Obstacle, Registers, SharedRegister, Value, Wait, under_way,
};
use bivalent_engine::sim::{
    Context, Effects, GlobalState, LocalState, Process, ProcessId, ProcessSet, Status, Time,
};
use bivalent_wire::words::{Language, list};
use bivalent_wire::{phrase, say};

/// The time that a process waits for replies before it retransmits.
const PATIENCE: Time = Time::millis(400);

/// A seeded bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    None,
    /// A read returns the value found, without ensuring that a majority has it.
    NoWriteBack,
    /// A read returns the local replica without asking the others.
    OwnCopy,
    /// A write returns before other replicas have it.
    NoWait,
    /// Tags omit the writer's ID, so two writes can have the same tag.
    SharedNumber,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rules {
    pub bug: Bug,
    /// The number of replicas. They are the processes with the lowest IDs.
    pub copies: u32,
    /// True for one register per key, false for a single register.
    pub has_keys: bool,
    /// The operations that each process issues automatically.
    pub habit: Habit,
}

/// A pending read or write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Operation {
    pub of: Of,
    /// The value to write, or `None` for a read.
    pub writes: Option<Value>,
    pub phase: Phase,
    /// The replicas that have replied in this phase.
    pub heard: ProcessSet,
    /// In the query phase, the newest version seen. In the update phase, the version being stored.
    pub version: Version,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /// Asking a majority for the newest version.
    Asks,
    /// Waiting for a majority to store the version.
    Spreads,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Member {
    pub rules: Rules,
    pub copies: Copies,
    pub operation: Option<Operation>,
    /// The number of operations invoked. It survives crashes, because replies refer to these
    /// numbers.
    pub begun: u32,
}

impl Member {
    pub fn new(rules: Rules) -> Self {
        Self { rules, copies: Copies::default(), operation: None, begun: 0 }
    }

    pub fn majority(&self) -> u32 {
        self.rules.copies / 2 + 1
    }

    pub fn has_copy(&self, p: ProcessId) -> bool {
        p.0 < self.rules.copies
    }

    /// Returns the local replica's version of a key.
    pub fn copy(&self, of: Of) -> Version {
        self.copies[usize::from(of.key().0)]
    }

    fn begin(&mut self, cx: Context, of: Of, writes: bool, fx: &mut Effects<Self>) {
        self.begun += 1;
        let writes = writes.then(|| written(cx, cx.me, self.begun));
        fx.output(Output(of, writes.map_or(Moment::Reads, Moment::Writes)));
        if writes.is_none() && self.rules.bug == Bug::OwnCopy && self.has_copy(cx.me) {
            return self.end(of, Moment::HasRead(self.copy(of).value()), fx);
        }
        let (phase, heard, version) = (Phase::Asks, ProcessSet::default(), Version::default());
        self.operation = Some(Operation { of, writes, phase, heard, version });
        self.send(cx, fx);
        if self.has_copy(cx.me) {
            self.hear(cx, cx.me, self.copy(of), fx);
        }
    }

    /// Sends the current phase's request to the replicas that have not replied.
    fn send(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let Some(Operation { of, phase, heard, version, .. }) = self.operation else { return };
        let body = match phase {
            Phase::Asks => Body::Ask,
            Phase::Spreads => Body::Store(version),
        };
        let silent = cx.others().filter(|p| self.has_copy(*p) && !heard.contains(*p));
        fx.send_all(silent, &Message { of, operation: self.begun, body });
        fx.set_timer(Timer::Again, PATIENCE, PATIENCE);
    }

    /// Counts a reply to the current phase, and advances the operation on a majority.
    fn hear(&mut self, cx: Context, from: ProcessId, version: Version, fx: &mut Effects<Self>) {
        let majority = self.majority();
        let Some(operation) = &mut self.operation else { return };
        operation.heard.insert(from);
        operation.version = operation.version.max(version);
        if operation.heard.len() < majority {
            return;
        }
        let of = operation.of;
        match (operation.phase, operation.writes) {
            (Phase::Asks, None) if self.rules.bug == Bug::NoWriteBack => {
                let found = operation.version.value();
                self.end(of, Moment::HasRead(found), fx);
            }
            (Phase::Asks, writes) => {
                if let Some(value) = writes {
                    let writer = match self.rules.bug {
                        Bug::SharedNumber => ProcessId(0),
                        _ => cx.me,
                    };
                    let number = (operation.version.number.0 + 1, writer);
                    operation.version = Version { number, value: value.0 };
                }
                self.spread(cx, fx);
            }
            (Phase::Spreads, None) => {
                let found = operation.version.value();
                self.end(of, Moment::HasRead(found), fx);
            }
            (Phase::Spreads, Some(value)) => self.end(of, Moment::HasWritten(value), fx),
        }
    }

    /// Starts the update phase, which stores the version at a majority.
    fn spread(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let Some(operation) = &mut self.operation else { return };
        (operation.phase, operation.heard) = (Phase::Spreads, ProcessSet::default());
        let Operation { of, version, writes, .. } = *operation;
        if self.has_copy(cx.me) {
            self.keep(of, version, fx);
        }
        self.send(cx, fx);
        match writes {
            Some(value) if self.rules.bug == Bug::NoWait => {
                self.end(of, Moment::HasWritten(value), fx);
            }
            _ if self.has_copy(cx.me) => self.hear(cx, cx.me, version, fx),
            _ => {}
        }
    }

    fn end(&mut self, of: Of, how: Moment, fx: &mut Effects<Self>) {
        self.operation = None;
        fx.output(Output(of, how));
        fx.cancel_timer(Timer::Again);
        self.rest(fx);
    }

    /// True if the workload has more operations.
    fn has_more(&self) -> bool {
        !self.rules.habit.left(self.begun).is_empty()
    }

    /// True if an operation completes with its current phase.
    fn is_last(&self, one: &Operation) -> bool {
        let skips = if one.writes.is_some() { Bug::NoWait } else { Bug::NoWriteBack };
        one.phase == Phase::Spreads || self.rules.bug == skips
    }

    /// Returns the senders of the in-flight replies to the current phase.
    fn coming(&self, configuration: &dyn GlobalState<Self>, me: ProcessId) -> ProcessSet {
        let phase = self.operation.map(|one| one.phase);
        under_way(configuration, me, |it| {
            let of = match it.body {
                Body::Answer(_) => Some(Phase::Asks),
                Body::Stored => Some(Phase::Spreads),
                Body::Ask | Body::Store(_) => None,
            };
            it.operation == self.begun && of.is_some() && of == phase
        })
    }

    fn rest(&self, fx: &mut Effects<Self>) {
        self.rules.habit.rest(self.begun, Timer::Next, fx);
    }

    fn keep(&mut self, of: Of, version: Version, fx: &mut Effects<Self>) {
        if version.number > self.copy(of).number {
            self.copies[usize::from(of.key().0)] = version;
            fx.persist(self.copies);
        }
    }
}

impl Process for Member {
    type Message = Message;
    type Timer = Timer;
    type Stable = Copies;
    type Input = Input;
    type Output = Output;
    type Reason = Reason;

    fn start(&mut self, _: Context, fx: &mut Effects<Self>) {
        self.rest(fx);
    }

    fn receive(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        let Message { of, operation, body } = *message;
        let is_due = |phase| {
            operation == self.begun
                && self.operation.is_some_and(|one| one.phase == phase && !one.heard.contains(from))
        };
        match body {
            Body::Ask => {
                fx.send(from, Message { of, operation, body: Body::Answer(self.copy(of)) })
            }
            Body::Store(version) => {
                self.keep(of, version, fx);
                fx.send(from, Message { of, operation, body: Body::Stored });
            }
            Body::Answer(version) if is_due(Phase::Asks) => self.hear(cx, from, version, fx),
            Body::Stored if is_due(Phase::Spreads) => self.hear(cx, from, Version::default(), fx),
            Body::Answer(_) | Body::Stored => fx.ignored(Reason::NotNeeded),
        }
    }

    fn timer(&mut self, cx: Context, timer: Timer, fx: &mut Effects<Self>) {
        match timer {
            Timer::Again => self.send(cx, fx),
            Timer::Next if self.operation.is_none() => {
                let of = Of(self.rules.has_keys.then_some(Key((self.begun % 2) as u8)));
                self.begin(cx, of, would_write(cx.me, self.begun), fx);
            }
            Timer::Next => fx.ignored(Reason::Busy),
        }
    }

    fn is_ordinary(timer: Timer) -> bool {
        timer == Timer::Next
    }

    fn input(&mut self, cx: Context, input: &Input, fx: &mut Effects<Self>) {
        let (Input::Read(of) | Input::Write(of)) = *input;
        // A link may name a key although there is only one register.
        let of = Of(self.rules.has_keys.then_some(of.key()));
        match self.operation {
            Some(_) => fx.ignored(Reason::Busy),
            None => self.begin(cx, of, matches!(input, Input::Write(_)), fx),
        }
    }

    fn interrupted(&mut self, after: &Self) {
        self.begun = after.begun;
    }

    fn rebooted(&self) -> Self {
        Self { begun: self.begun, ..Self::new(self.rules) }
    }

    fn recover(&mut self, _: Context, stable: &Copies, fx: &mut Effects<Self>) {
        self.copies = *stable;
        self.rest(fx);
    }
}

impl Registers for Member {
    fn event(output: &Output) -> Option<(Key, Event)> {
        Some(output.event())
    }
}

impl SharedRegister for Member {
    fn is_busy(LocalState { process, status, .. }: LocalState<'_, Self>) -> bool {
        // An operation interrupted by a crash is not resumed.
        let is_at_one = process.operation.is_some() && !status.is_down();
        status != Status::Stopped && (is_at_one || process.has_more())
    }

    fn is_due(configuration: &dyn GlobalState<Self>, p: ProcessId) -> bool {
        configuration.is_set(p, Timer::Next)
    }

    fn is_hopeless(configuration: &dyn GlobalState<Self>, p: ProcessId) -> bool {
        let LocalState { process, status, .. } = configuration.slot(p);
        let left: ProcessSet =
            configuration.left().iter().filter(|q| process.has_copy(*q)).collect();
        if left.len() >= process.majority() {
            return false;
        }
        // In-flight replies may still complete the last phase.
        let is_stuck = process.operation.filter(|_| !status.is_down()).is_some_and(|one| {
            let all = one.heard.or(left).or(process.coming(configuration, p));
            !process.is_last(&one) || all.len() < process.majority()
        });
        // The user can still ask it to read instead of its next operation.
        let can_read = process.rules.bug == Bug::OwnCopy && process.has_copy(p);
        is_stuck || process.has_more() && !can_read
    }

    fn obstacle(
        configuration: &dyn GlobalState<Self>,
        p: ProcessId,
        language: Language,
    ) -> Obstacle {
        let process = &configuration.slot(p).process;
        let (need, copies) = (process.majority(), process.rules.copies);
        let all: ProcessSet = configuration.ids().filter(|q| process.has_copy(*q)).collect();
        let gone = all.without(configuration.left());
        let (who, left) = (list(language, gone.iter()), all.len() - gone.len());
        if copies == 1 {
            let why = say!(
                language,
                "the only copy was at {who}, which crashed for good",
                "唯一的副本在 {who}，而它已永久停止",
            );
            return Obstacle::of_crashes(why, gone);
        }
        let why = say!(
            language,
            "it takes {need} of {copies} copies to read or write, and {who} crashed for good: {left} left",
            "读写需要 {copies} 个副本中的 {need} 个，而 {who} 已永久停止：只剩下 {left} 个",
        );
        Obstacle::of_crashes(why, gone)
    }

    fn missing(configuration: &dyn GlobalState<Self>, p: ProcessId) -> Vec<Wait> {
        let process = &configuration.slot(p).process;
        let Some(Operation { phase, heard, .. }) = process.operation else { return Vec::new() };
        let sent = process.coming(configuration, p).without(heard);
        let copies = configuration.left().iter().filter(|q| process.has_copy(*q)).collect();
        let from = sent.or(copies).without(heard);
        let kind = match phase {
            Phase::Asks => phrase!("answer", "个应答"),
            Phase::Spreads => phrase!("confirmation", "个确认"),
        };
        let need = process.majority().saturating_sub(heard.len()).max(1);
        vec![Wait { sent, ..Wait::new(p, kind, need, from) }]
    }
}
