//! A process that runs a user-written program.

use super::messages::{Message, Output, Reason, ScriptInput, Timer};
use super::program::LoadedProgram;
use super::task_inputs::Circumstances;
use super::{LATE_START, assumptions, forgery, invention, message_syntax, task_inputs};
use bivalent_engine::check::{
    Ballot, ClockEventKind, Consensus, ConsensusEvent, LogicalClock, ProgressObstacle,
    ReadWriteEvent, RegisterEvent, RegisterProtocol, StampedEvent, StoreKey, Value, WaitingFor,
};
use bivalent_engine::run::ProtocolSettings;
use bivalent_engine::sim::{
    Context, Digest, EffectSource, Effects, ForgeError, GlobalState, LocalState, MessageField,
    Process, ProcessId, ProcessSet, StateSize, SystemModel, Time,
};
use bivalent_python::{
    self as language, AwaitTimer, Difference, Effect, Program, Reaction, Stimulus,
};
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// The persistent state: the decision, the proposal, then the variables marked `disk`.
pub type Disk = Arc<[language::Value]>;

/// The name in links of the only Byzantine behaviour: the process follows its program, and the user
/// or a search forges its messages.
pub const FORGED_BY_HAND: &str = "hand";

/// The maximum number of timers with keys that are pending at one process.
const MAX_KEYED_TIMERS: usize = 256;

const TOO_MANY_TIMERS: Phrase = phrase!(
    "A process can have at most 256 pending timers with keys. Cancel those that are no longer needed.",
    "每个进程最多只能有 256 个带编号的定时器同时计时。请取消不再需要的定时器。"
);
const NO_OPERATION: Phrase = phrase!(
    "No operation is in progress. Call `respond` once for each read or write that a client requests.",
    "当前没有进行中的操作。客户端每请求一次读或写，只能调用一次 `respond`。"
);
const INVALID_RESULT: Phrase = phrase!(
    "A read must respond with a non-negative integer, or with `None` for the initial value 0.",
    "读操作的结果必须是非负整数，或者用 `None` 表示初始值 0。"
);

const LARGE_RESULT: Phrase = phrase!("This number is too large.", "这个数太大了。");

/// A runtime error in an effect, and the limit of the interpreter that has caused it, if one has.
type EffectError = (Phrase, Option<Difference>);

/// The state of all processes of a program.
pub(super) type Global<'a> = &'a dyn GlobalState<ScriptProcess>;
/// The state of one process of a program.
pub(super) type Local<'a> = LocalState<'a, ScriptProcess>;

#[derive(Clone, Debug)]
pub struct ScriptProcess {
    pub inner: language::Process,
    /// The most recent timestamp assigned.
    clock: u64,
    /// The invocation of the client's operation in progress.
    operation: Option<ReadWriteEvent>,
    /// The pending timers with keys, in order. They repeat the engine's list, so they are not
    /// compared or hashed.
    keyed_timers: Vec<Timer>,
    model: SystemModel,
    /// True if the process has recovered from a crash, and the declared problem depends on that. A
    /// search takes a crash and the recovery as one step, so monitors never see the process down.
    pub has_restarted: bool,
    /// True if [`LATE_START`] postpones the first `on_start`. It is constant in a run.
    pub starts_late: bool,
    pub(super) circumstances: Circumstances,
    /// The range of source lines that the last step ran. Not part of the state for comparison or
    /// hashing.
    pub last_lines: Option<(u32, u32)>,
}

impl PartialEq for ScriptProcess {
    fn eq(&self, other: &Self) -> bool {
        (&self.inner, self.clock, self.operation, self.has_restarted)
            == (&other.inner, other.clock, other.operation, other.has_restarted)
    }
}

impl Eq for ScriptProcess {}

impl Hash for ScriptProcess {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (&self.inner, self.clock).hash(hasher);
        self.operation.iter().for_each(|operation| operation.hash(hasher));
        if self.has_restarted {
            hasher.write_u8(1);
        }
    }
}

impl ScriptProcess {
    /// Creates process `p` of `n`. If the program has errors, the process does nothing.
    pub fn new(loaded: &LoadedProgram, p: ProcessId, n: u32, settings: &ProtocolSettings) -> Self {
        let nothing =
            || language::compile("").unwrap_or_else(|_| unreachable!("it has no mistakes"));
        let program = loaded.program.clone().unwrap_or_else(|_| nothing());
        let value = |(variable, usual): (&language::Variable, language::Value)| {
            let Some(parameter) = loaded.parameters.iter().find(|one| one.name == variable.name)
            else {
                return usual;
            };
            match usual {
                language::Value::Bool(_) => language::Value::Bool(settings.is_on(parameter)),
                _ => language::Value::Int(settings.get(parameter).into()),
            }
        };
        let values: Vec<language::Value> = program.settings().map(value).collect();
        let supplied = task_inputs::supplied_inputs(settings, p);
        let script =
            Self::from(language::Process::with_inputs(&program, p.0, n, &values, supplied));
        let starts_late =
            settings.is_on(&LATE_START) && script.may_crash() && script.has_lasting_start();
        Self { starts_late, circumstances: Circumstances::of(settings, p), ..script }
    }

    pub fn program(&self) -> &Arc<Program> {
        self.inner.program()
    }

    /// Returns the error at which the process has stopped, if a limit of the interpreter caused it.
    pub fn limit(&self) -> Option<&language::Diagnostic> {
        self.inner.failure().filter(|error| error.limit.is_some())
    }

    fn react(&mut self, cx: Context, stimulus: Stimulus, fx: &mut Effects<Self>) {
        if self.inner.failure().is_some() {
            return fx.ignored(Reason::Stopped);
        }
        self.inner.clock = self.circumstances.millis(cx.clock);
        let is_receipt = matches!(stimulus, Stimulus::Receive(..));
        let Reaction { effects, effect_lines, lines } = self.inner.react(stimulus);
        self.last_lines = lines;
        // Only timestamps have a kind of event.
        let events =
            if self.program().stamps { event_kinds(&effects, is_receipt) } else { Vec::new() };
        let events = events.into_iter().chain(std::iter::repeat(ClockEventKind::Internal));
        for ((effect, event), line) in effects.into_iter().zip(events).zip(effect_lines) {
            let bytes = self.payload_bytes(&effect);
            if let Err((why, limit)) = self.perform(effect, event, fx) {
                self.inner.halt(line, why, limit);
                break;
            }
            fx.set_last_source(EffectSource { line, bytes });
        }
        if let Some(diagnostic) = self.inner.failure() {
            fx.output(Output::Failed(Arc::new(diagnostic.clone())));
        }
    }

    /// The estimated memory that an effect takes in the event log, the monitors and the views.
    fn payload_bytes(&self, effect: &Effect) -> u64 {
        const MESSAGE_BYTES: u64 = 256;
        const TEXT_BYTES: u64 = 64;
        const CLOCK_COMPONENT_BYTES: u64 = 16;
        match effect {
            Effect::Send { message, .. } => {
                // The monitor of the clock condition keeps a vector clock for each message.
                let components = if self.program().stamps { self.inner.process_count() } else { 0 };
                let fields: u64 = message.fields.iter().map(language::Value::estimated_bytes).sum();
                MESSAGE_BYTES + CLOCK_COMPONENT_BYTES * u64::from(components) + fields
            }
            Effect::Deliver(value) | Effect::Submit(value) => TEXT_BYTES + value.estimated_bytes(),
            Effect::Ignore(text) | Effect::Log(text) => TEXT_BYTES + 3 * text.len() as u64,
            _ => 0,
        }
    }

    /// Performs an effect, or returns the runtime error that it causes.
    fn perform(
        &mut self,
        effect: Effect,
        event: ClockEventKind,
        fx: &mut Effects<Self>,
    ) -> Result<(), EffectError> {
        let ballot = Ballot::new(0, ProcessId(0));
        match effect {
            Effect::Send { to, message } => {
                let mut kinds = self.program().messages.iter();
                let kind = kinds.position(|one| one.name == message.kind).unwrap_or_default();
                let program = self.program().clone();
                fx.send(ProcessId(to), Message { inner: message, kind, program });
            }
            Effect::SetTimer { name, keys, from, to } => {
                let timer = Timer::new(&name, keys);
                self.track_timer(timer)?;
                let [from, to] = [from, to].map(|time| Time::millis(time.into()));
                fx.set_timer(timer, from, to);
            }
            Effect::CancelTimer(name, keys) => {
                let timer = Timer::new(&name, keys);
                self.keyed_timers.retain(|pending| *pending != timer);
                fx.cancel_timer(timer);
            }
            Effect::Persist(disk) => fx.persist(disk),
            Effect::Propose(value) => {
                fx.output(Output::Notice(ConsensusEvent::Proposed(Value(value))))
            }
            Effect::Decide(value) => {
                let value = Value(value);
                let voters = ProcessSet::default();
                fx.output(Output::Notice(ConsensusEvent::Decided { value, ballot, voters }));
            }
            Effect::Deliver(value) => fx.output(Output::Delivered(value)),
            Effect::Submit(value) => fx.output(Output::Submitted(value)),
            Effect::Respond(result) => fx.output(Output::Operation(self.end_operation(&result)?)),
            Effect::Stamp(clock) => {
                self.clock = clock;
                fx.output(Output::Stamped(StampedEvent { event, clock: self.clock }));
            }
            Effect::Ignore(why) => fx.ignored(Reason::Custom(why)),
            Effect::Log(text) => fx.output(Output::Log(text)),
            Effect::Choose(options) => fx.choose(options),
        }
        Ok(())
    }

    fn track_timer(&mut self, timer: Timer) -> Result<(), EffectError> {
        match self.keyed_timers.binary_search(&timer) {
            Err(_) if !timer.has_keys() => {}
            Err(_) if self.keyed_timers.len() == MAX_KEYED_TIMERS => {
                return Err((TOO_MANY_TIMERS, Some(Difference::TimerLimit)));
            }
            Err(index) => self.keyed_timers.insert(index, timer),
            Ok(_) => {}
        }
        Ok(())
    }

    /// True if the call with this number has a pending timeout.
    pub(super) fn has_call_timeout(&self, number: u32) -> bool {
        self.keyed_timers.iter().any(|timer| {
            let is_of_call =
                matches!(AwaitTimer::from_name(timer.name.0), Some(AwaitTimer::Call(_)));
            is_of_call && timer.keys()[0] == Some(number)
        })
    }

    /// Ends the client's operation with the argument of `respond`.
    fn end_operation(&mut self, result: &language::Value) -> Result<ReadWriteEvent, EffectError> {
        match (self.operation.take().ok_or((NO_OPERATION, None))?, result) {
            (ReadWriteEvent::InvokeWrite(value), _) => Ok(ReadWriteEvent::WriteReturned(value)),
            (_, language::Value::None) => Ok(ReadWriteEvent::ReadReturned(Value(0))),
            (_, result) if let Some(value) = as_number(result) => {
                Ok(ReadWriteEvent::ReadReturned(value))
            }
            (_, language::Value::Int(1..)) => Err((LARGE_RESULT, Some(Difference::LargeArgument))),
            _ => Err((INVALID_RESULT, None)),
        }
    }

    /// Returns the client operation that an input starts, if the program implements a register.
    fn invocation(&self, input: ScriptInput) -> Option<ReadWriteEvent> {
        match input.name.0 {
            _ if !self.program().responds => None,
            "read" => Some(ReadWriteEvent::InvokeRead),
            "write" => Some(ReadWriteEvent::InvokeWrite(Value(input.number.unwrap_or(0)))),
            _ => None,
        }
    }
}

/// Returns, for each effect, the kind of event that a timestamp there belongs to. The first
/// timestamp after a receipt belongs to the receipt, and one followed by a message belongs to the
/// send.
fn event_kinds(effects: &[Effect], mut is_receipt: bool) -> Vec<ClockEventKind> {
    let is_stamp = |effect: &Effect| matches!(effect, Effect::Stamp(_));
    let event = |(index, effect)| {
        if is_stamp(effect) && std::mem::take(&mut is_receipt) {
            return ClockEventKind::Receive;
        }
        let mut until_next = effects[index + 1..].iter().take_while(|later| !is_stamp(later));
        let is_sending = until_next.any(|later| matches!(later, Effect::Send { .. }));
        if is_sending { ClockEventKind::Send } else { ClockEventKind::Internal }
    };
    effects.iter().enumerate().map(event).collect()
}

impl From<language::Process> for ScriptProcess {
    fn from(inner: language::Process) -> Self {
        let model = assumptions::system_model(&inner);
        Self {
            inner,
            clock: 0,
            operation: None,
            keyed_timers: Vec::new(),
            model,
            has_restarted: false,
            starts_late: false,
            circumstances: Circumstances::default(),
            last_lines: None,
        }
    }
}

impl Process for ScriptProcess {
    type Message = Message;
    type Timer = Timer;
    type Stable = Disk;
    type Input = ScriptInput;
    type Output = Output;
    type Reason = Reason;

    fn size(&self) -> StateSize {
        let variables = self.inner.variables().iter().map(language::Value::estimated_bytes).sum();
        StateSize { log: 0, variables }
    }

    fn digest_message(message: &Message, digest: &mut Digest) {
        message.inner.digest(digest);
    }

    fn digest_output(output: &Output, digest: &mut Digest) {
        match output {
            Output::Delivered(value) | Output::Submitted(value) => {
                std::mem::discriminant(output).hash(digest);
                value.digest(digest);
            }
            _ => output.hash(digest),
        }
    }

    fn start(&mut self, cx: Context, fx: &mut Effects<Self>) {
        if self.circumstances.is_absent {
            return;
        }
        if self.starts_late {
            self.inner.postpone_start();
            return fx.choose(1);
        }
        self.react(cx, Stimulus::Start, fx);
    }

    fn receive(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        self.react(cx, Stimulus::Receive(from.0, message.inner.clone()), fx);
    }

    fn timer(&mut self, cx: Context, timer: Timer, fx: &mut Effects<Self>) {
        self.keyed_timers.retain(|pending| *pending != timer);
        self.react(cx, Stimulus::Timer(timer.name.0.into(), timer.keys()), fx);
    }

    fn system_model(&self) -> SystemModel {
        self.model
    }

    /// True unless the program declares this process `correct`.
    fn may_crash(&self) -> bool {
        let me = self.inner.variables().first().and_then(as_number);
        me.is_none_or(|Value(me)| !self.program().declarations.correct.contains(&me))
    }

    fn input(&mut self, cx: Context, request: &ScriptInput, fx: &mut Effects<Self>) {
        let ScriptInput { name, mut number } = *request;
        if !self.program().inputs.iter().any(|one| *one.name == *name.0) {
            return fx.ignored(Reason::Unknown(name));
        }
        if let Some(invocation) =
            self.invocation(*request).filter(|_| self.inner.failure().is_none())
        {
            if self.operation.is_some() {
                return fx.ignored(Reason::Busy);
            }
            self.operation = Some(invocation);
            number.get_or_insert(0);
            fx.output(Output::Operation(invocation));
        }
        self.react(cx, Stimulus::Input(name.0.into(), number), fx);
    }

    fn chosen(&mut self, cx: Context, option: u32, fx: &mut Effects<Self>) {
        self.react(cx, Stimulus::Chosen(option), fx);
    }

    fn last_handler(&self) -> Option<u32> {
        self.last_lines.map(|(first, _)| first)
    }

    fn interrupted(&mut self, after: &Self) {
        self.inner.keep_counters(&after.inner);
    }

    fn keep_progress(&mut self, after: &Self, lasting: usize) {
        self.inner.keep_variables(&after.inner, lasting);
    }

    fn has_progress_after(&self, lasting: usize) -> bool {
        self.inner.changes_variables_after(lasting)
    }

    fn rebooted(&self) -> Self {
        Self {
            starts_late: self.starts_late,
            circumstances: self.circumstances,
            ..self.inner.after_crash(&[]).into()
        }
    }

    fn empty_storage(&self) -> Disk {
        self.inner.after_crash(&[]).disk()
    }

    fn recover(&mut self, cx: Context, disk: &Disk, fx: &mut Effects<Self>) {
        self.inner = self.inner.after_crash(disk);
        self.has_restarted = self.program().declarations.problem.is_some();
        self.react(cx, Stimulus::Start, fx);
    }

    fn behaviours(&self) -> &'static [&'static str] {
        if self.model.byzantine > 0 { &[FORGED_BY_HAND] } else { &[] }
    }

    fn supports_behaviour(&self, _: u8) -> bool {
        self.may_crash()
    }

    fn parse_message(&self, text: &str) -> Option<Message> {
        message_syntax::parse(self.program(), text)
    }

    fn invented_messages(&self) -> Vec<String> {
        invention::messages(&self.inner)
    }

    fn forgeable_fields(_: ProcessId, message: &Message) -> Vec<MessageField> {
        forgery::forgeable_fields(message)
    }

    fn forge(
        &self,
        _: Context,
        message: &Message,
        field: &str,
        value: u32,
    ) -> Result<Message, ForgeError> {
        forgery::forge(message, field, value)
    }
}

/// Converts a non-negative integer to the value of a decision or a register.
pub(super) fn as_number(value: &language::Value) -> Option<Value> {
    match value {
        language::Value::Int(number) => u32::try_from(*number).ok().map(Value),
        _ => None,
    }
}

/// Reads a consensus value from the persistent variable at `index`.
fn on_disk(disk: &[language::Value], index: usize) -> Option<Value> {
    disk.get(index).and_then(as_number)
}

impl RegisterProtocol for ScriptProcess {
    fn register_event(output: &Output) -> Option<(StoreKey, RegisterEvent)> {
        let Output::Operation(event) = output else { return None };
        Some((StoreKey(0), (*event).into()))
    }
}

impl Consensus for ScriptProcess {
    fn consensus_event(output: &Output) -> Option<ConsensusEvent> {
        if let Output::Notice(notice) = output { Some(*notice) } else { None }
    }

    fn decision(local_state: LocalState<'_, Self>) -> Option<Value> {
        match local_state.status.is_down() {
            true => on_disk(local_state.stable, 0),
            false => local_state.process.inner.decision().map(Value),
        }
    }

    fn proposal(local_state: LocalState<'_, Self>) -> Option<Value> {
        match local_state.status.is_down() {
            true => on_disk(local_state.stable, 1),
            false => local_state.process.inner.proposal().map(Value),
        }
    }

    /// Reports no awaited process, since it cannot be inferred what a user's program is waiting
    /// for.
    fn waiting_for(_: &dyn GlobalState<Self>, _: ProcessId) -> WaitingFor {
        WaitingFor::Decision(ProcessSet::default())
    }

    fn can_decide(_: &dyn GlobalState<Self>, _: ProcessId, _: ProcessSet) -> bool {
        true
    }

    fn guarantees_agreement(_: &dyn GlobalState<Self>) -> bool {
        false
    }

    fn explain_obstacle(_: &dyn GlobalState<Self>, _: ProcessId, _: Language) -> ProgressObstacle {
        ProgressObstacle::from_crashes(String::new(), ProcessSet::default())
    }
}

impl LogicalClock for ScriptProcess {
    fn stamped_event(output: &Output) -> Option<StampedEvent> {
        if let Output::Stamped(stamp) = output { Some(*stamp) } else { None }
    }

    fn clock(&self) -> u64 {
        self.clock
    }
}
