//! A process that runs a user-written program: it handles events and returns effects.

use crate::boot::{BootState, GivenValues, boot};
use crate::diagnostic::{Diagnostic, SourceLocation, diagnostic};
use crate::differences::runtime::Difference;
use crate::dispatch::handler;
use crate::interpreter::{Effect, EvalStop, Interpreter, TimerKeys};
use crate::lexer::MAX_DIAGNOSTICS;
use crate::observations::Observations;
use crate::program::{Program, ProgramProperty, TemporalOperator, TruthValues};
use crate::property_cache::{self, PropertyCall};
use crate::supplied::{Clock, SuppliedInputs, racing_time};
use crate::value::{Sharing, Value};
use bivalent_wire::words::Phrase;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// The indexes of predefined variables.
pub(crate) const ME: usize = 0;
pub(crate) const N: usize = 1;
pub(crate) const EVERYONE: u16 = 2;
pub(crate) const OTHERS: u16 = 3;
pub(crate) const DECIDED: usize = 5;
pub(crate) const PROPOSED: usize = 6;

/// A message: its kind, and its fields in order.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Message {
    pub kind: Arc<str>,
    pub fields: Arc<Vec<Value>>,
    /// The number of the call, if this is its request or its reply.
    pub call: Option<u32>,
}

impl Message {
    /// Creates a message that belongs to no call.
    pub fn new(kind: impl Into<Arc<str>>, fields: Vec<Value>) -> Self {
        Self { kind: kind.into(), fields: Arc::new(fields), call: None }
    }

    /// Adds the message to the digest of a run. Links rely on this form, in which a missing call
    /// adds nothing.
    pub fn digest(&self, hasher: &mut impl Hasher) {
        (&self.kind, self.fields.len()).hash(hasher);
        self.fields.iter().for_each(|field| field.digest(hasher));
        self.call.iter().for_each(|call| call.hash(hasher));
    }
}

/// Unlike the digest, this covers the order of dicts.
impl Hash for Message {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (&self.kind, &self.fields).hash(hasher);
        self.call.iter().for_each(|call| call.hash(hasher));
    }
}

/// An event that a process handles.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Stimulus {
    /// The process starts, for the first time or after a crash.
    Start,
    /// A message arrives from the given sender.
    Receive(u32, Message),
    /// The named timer expires.
    Timer(Arc<str>, TimerKeys),
    /// A user input, with an optional number.
    Input(Arc<str>, Option<u32>),
    /// The option picked in response to [`Effect::Choose`].
    Chosen(u32),
}

/// The result of one step of a process.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reaction {
    /// The effects, in order.
    pub effects: Vec<Effect>,
    /// The line that caused each effect.
    pub effect_lines: Vec<u32>,
    /// The first line of the handler that ran or of the `await` that it resumed at, and the last line
    /// that it reached.
    pub lines: Option<(u32, u32)>,
}

/// A quorum that a process is collecting, inferred from a condition such as
/// `len(votes) >= majority`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Quorum {
    /// The kind of message that carries the replies.
    pub name: Arc<str>,
    /// The processes that have replied.
    pub have: Vec<u32>,
    pub need: u32,
}

/// The state of a process. Clones share their values; equal states compare and hash alike.
#[derive(Clone, Debug, Eq)]
pub struct Process {
    /// In the order of [`Program::variables`].
    variables: Arc<[Value]>,
    sharing: Sharing,
    /// Steps that are waiting for a random choice, each with the choices made so far.
    pending: Vec<(Stimulus, Vec<u32>)>,
    failure: Option<Arc<Diagnostic>>,
    origin: Arc<Origin>,
    /// The simulator's clock, in milliseconds. The caller sets it before each event. It is no part
    /// of the state.
    pub clock: i64,
    /// The number of steps that have read a [`Clock::Racing`]. It survives every crash.
    clock_jumps: u32,
    /// A digest of the numbers whose remainders the last step has taken. It is no part of the state.
    /// If it changes with the clock, the process may be waiting for a phase of some period.
    pub dividends: u64,
    /// The variables just before each message and disk write of the last step, except the first.
    /// Those that equal the final ones are left off the end. They are no part of the state.
    moments: Vec<Arc<[Value]>>,
}

/// The program of a process, and its state after the top level has run for the first time.
struct Origin {
    program: Arc<Program>,
    /// The values of the predefined variables and of the settings.
    given: GivenValues,
    supplied: SuppliedInputs,
    state: BootState,
    observations: Observations,
}

impl PartialEq for Origin {
    fn eq(&self, other: &Self) -> bool {
        (&self.program, &self.given, &self.supplied, &self.state)
            == (&other.program, &other.given, &other.supplied, &other.state)
    }
}

impl Eq for Origin {}

impl std::fmt::Debug for Origin {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Origin")
    }
}

impl PartialEq for Process {
    fn eq(&self, other: &Self) -> bool {
        (&self.variables, &self.sharing, &self.pending, &self.failure, &self.origin)
            == (&other.variables, &other.sharing, &other.pending, &other.failure, &other.origin)
            && self.clock_jumps == other.clock_jumps
    }
}

/// The digests of links depend on this order.
impl Hash for Process {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (&self.variables, &self.pending, &self.failure).hash(hasher);
        if !self.sharing.is_empty() {
            self.sharing.hash(hasher);
        }
        if self.clock_jumps > 0 {
            self.clock_jumps.hash(hasher);
        }
    }
}

impl Process {
    /// Creates process `me` of `n`, not yet started. `settings` are in declaration order; missing
    /// ones keep their initial values.
    pub fn new(program: &Arc<Program>, me: u32, n: u32, settings: &[Value]) -> Self {
        Self::with_inputs(program, me, n, settings, SuppliedInputs::default())
    }

    /// Like [`Self::new`], with inputs from a grader.
    pub fn with_inputs(
        program: &Arc<Program>,
        me: u32,
        n: u32,
        settings: &[Value],
        supplied: SuppliedInputs,
    ) -> Self {
        let number = |number: u32| Value::Int(number.into());
        let all = |but: u32| Value::list((0..n).filter(|p| *p != but).map(number).collect());
        let predefined = [number(me), number(n), all(n), all(me), number(n / 2 + 1)];
        let mut given: GivenValues = predefined.into_iter().enumerate().collect();

        let is_setting = |index: &usize| program.variables[*index].default.is_some();
        let declared = program.initializers.iter().filter_map(|it| it.declared);
        given.extend(declared.filter(is_setting).zip(settings.iter().cloned()));

        let observations = Observations::new(program);
        let state = boot(program, &given, &observations);
        let origin =
            Arc::new(Origin { program: program.clone(), given, supplied, state, observations });
        Self::booted(&origin, &origin.state)
    }

    fn booted(origin: &Arc<Origin>, state: &BootState) -> Self {
        Self {
            variables: state.variables.clone(),
            sharing: Sharing::of(&state.variables),
            pending: Vec::new(),
            failure: state.failure.clone(),
            origin: origin.clone(),
            clock: 0,
            clock_jumps: 0,
            dividends: 0,
            moments: Vec::new(),
        }
    }

    /// Returns this process after a crash, once its top level has run again and before `on_start`.
    /// `disk` is its last persisted state, or is empty if that is lost.
    pub fn after_crash(&self, disk: &[Value]) -> Self {
        let mut process = self.initial();
        if !disk.is_empty() && process.failure.is_none() {
            let mut given = self.origin.given.clone();
            given.extend(self.program().disk.iter().copied().zip(disk.iter().cloned()));
            let state = boot(self.program(), &given, self.observations());
            process = Self::booted(&self.origin, &state);
            self.observations().note_changes(self.initial_variables(), &process.variables);
        }
        process.keep_counters(self);
        process
    }

    /// Takes over the parts of `other`'s state that outlast a crash without a disk.
    pub fn keep_counters(&mut self, other: &Self) {
        self.clock_jumps = self.clock_jumps.max(other.clock_jumps);
        self.keep_call_numbers(other);
    }

    /// Takes over the variables that `other` had in its last step, after `done` messages and disk
    /// writes and just before the next. A crash leaves these.
    pub fn keep_variables(&mut self, other: &Self, done: usize) {
        self.variables = other.variables_after(done).clone();
        self.sharing = Sharing::of(&self.variables);
        self.moments.clear();
        self.keep_call_numbers(other);

        // A handler that has stopped at a limit leaves variables that no run of the program has.
        if other.failure().is_some_and(|error| error.limit.is_some()) {
            self.failure.clone_from(&other.failure);
        }
    }

    /// True if a crash after `done` messages and disk writes of the last step leaves other variables
    /// than a crash after one more.
    pub fn changes_variables_after(&self, done: usize) -> bool {
        !self.look_alike(self.variables_after(done), self.variables_after(done + 1))
    }

    /// Returns the index of the latest moment of the last step at which the variables were those of
    /// `crashed`, unless they are the final ones.
    pub fn moment_of(&self, crashed: &Self) -> Option<usize> {
        self.moments.iter().rposition(|moment| self.look_alike(moment, &crashed.variables))
    }

    fn variables_after(&self, done: usize) -> &Arc<[Value]> {
        assert!(done > 0, "a crash before the first message or write leaves no trace of its step");
        self.moments.get(done - 1).unwrap_or(&self.variables)
    }

    /// True if two lists of variables differ only in the compiler's own, which no property can read.
    fn look_alike(&self, one: &Arc<[Value]>, other: &Arc<[Value]>) -> bool {
        let mut all = self.program().variables.iter().zip(one.iter().zip(other.iter()));
        Arc::ptr_eq(one, other) || all.all(|(variable, (a, b))| variable.is_generated || a == b)
    }

    /// Takes over the numbers of the calls that `other` has made, so that their replies never answer
    /// another call. A real system gets this from its connections, so it needs no disk.
    fn keep_call_numbers(&mut self, other: &Self) {
        let Some(tables) = self.program().calls.tables else { return };
        let index = usize::from(tables.taken);
        if let (Value::Dict(own), Value::Dict(more)) =
            (&self.variables[index], &other.variables[index])
        {
            let mut all = Value::dict([&more[..], &own[..]].concat());
            all.forget_order();
            Arc::make_mut(&mut self.variables)[index] = all;
        }
    }

    /// Returns this process as it was before its first step.
    pub fn initial(&self) -> Self {
        Self::booted(&self.origin, &self.origin.state)
    }

    pub fn program(&self) -> &Arc<Program> {
        &self.origin.program
    }

    pub fn supplied_inputs(&self) -> &SuppliedInputs {
        &self.origin.supplied
    }

    /// Returns the result of `now()` in the next step.
    pub(crate) fn now(&self) -> i64 {
        match self.origin.supplied.clock {
            Clock::Real => self.clock,
            Clock::Stopped => 0,
            Clock::Racing => racing_time(self.clock_jumps),
        }
    }

    /// Returns the record of the steps that this process and its clones have taken.
    pub fn observations(&self) -> &Observations {
        &self.origin.observations
    }

    /// Returns the line and the kind of each warning that those steps have met, unless the compiler
    /// has given it already.
    pub fn differences(&self) -> Vec<(u32, Difference)> {
        let is_new = |&(line, difference): &(u32, Difference)| {
            let warning = difference.warning(line);
            let mut known = self.program().warnings.iter();
            !known.any(|it| it.at.line == line && it.has_same_message(&warning))
        };
        self.observations().differences().into_iter().filter(is_new).take(MAX_DIAGNOSTICS).collect()
    }

    /// Returns the variables after the top level has run.
    pub(crate) fn initial_variables(&self) -> &Arc<[Value]> {
        &self.origin.state.variables
    }

    /// Returns the number of processes in the system.
    pub fn process_count(&self) -> u32 {
        consensus_value(&self.variables()[N]).unwrap_or(0)
    }

    /// Returns the values of the variables, in the order of [`Program::variables`].
    pub fn variables(&self) -> &[Value] {
        &self.variables
    }

    /// The variables in stable storage, as [`Effect::Persist`] writes them.
    pub fn disk(&self) -> Arc<[Value]> {
        self.program().disk.iter().map(|index| self.variables()[*index].clone()).collect()
    }

    /// Returns the decided value, if any.
    pub fn decision(&self) -> Option<u32> {
        consensus_value(&self.variables()[DECIDED])
    }

    /// Returns the proposed value, if any.
    pub fn proposal(&self) -> Option<u32> {
        consensus_value(&self.variables()[PROPOSED])
    }

    /// Returns the runtime error that halted this process, if any.
    pub fn failure(&self) -> Option<&Diagnostic> {
        self.failure.as_deref()
    }

    /// Halts the process with a runtime error that the caller found in an effect of `line`.
    pub fn halt(&mut self, line: u32, why: Phrase, limit: Option<Difference>) {
        let at = SourceLocation { line, column: 1 };
        let mut error = diagnostic!(at, "{why}", "{why}", why = why);
        error.limit = limit;
        self.fail(error);
    }

    fn fail(&mut self, error: Diagnostic) {
        self.observations().note_error(&error);
        self.failure.get_or_insert(Arc::new(error));
    }

    /// Handles an event and returns its effects. After a runtime error, the process keeps its
    /// variables and ignores all events.
    pub fn react(&mut self, stimulus: Stimulus) -> Reaction {
        self.moments.clear();
        let (stimulus, choices) = match stimulus {
            Stimulus::Chosen(option) if !self.pending.is_empty() => {
                let (stimulus, mut choices) = self.pending.remove(0);
                choices.push(option);
                (stimulus, choices)
            }
            other => (other, Vec::new()),
        };
        if self.failure.is_some() {
            return Reaction::default();
        }
        self.run(&stimulus, choices)
    }

    /// Makes `on_start` wait for [`Stimulus::Chosen`]. It must make no random choice of its own.
    pub fn postpone_start(&mut self) {
        self.pending.push((Stimulus::Start, Vec::new()));
    }

    /// Returns the event that `react` would handle, with its random choices.
    pub(crate) fn resolve(&self, stimulus: &Stimulus) -> (Stimulus, Vec<u32>) {
        match (stimulus, self.pending.first()) {
            (Stimulus::Chosen(option), Some((first, choices))) => {
                (first.clone(), [&choices[..], &[*option]].concat())
            }
            _ => (stimulus.clone(), Vec::new()),
        }
    }

    /// Runs the handler of an event, with the random choices that were made for it so far.
    fn run(&mut self, stimulus: &Stimulus, choices: Vec<u32>) -> Reaction {
        let program = &*self.origin.program;
        let Some(call) = handler(program, stimulus) else { return Reaction::default() };
        let create = || {
            let mut interpreter =
                Interpreter::with_effects(program, self.variables.clone(), &choices);
            interpreter.clock = self.now();
            interpreter.proposals = &self.origin.supplied.proposals;
            interpreter.observations = Some(&self.origin.observations);
            interpreter
        };
        let execute = |interpreter: &mut Interpreter<'_>| {
            let arguments = call.numbers.iter().flatten().chain(call.fields).cloned();
            let (done, last_line) = call.run(program, interpreter, arguments);
            (done.map(|()| interpreter.persist()), last_line)
        };

        let mut interpreter = create();
        let (done, last_line) = execute(&mut interpreter);
        interpreter.count_operations();
        if done.is_ok() {
            interpreter.check_set_order(&self.variables, create, |other| execute(other).0.is_ok());
        }
        // A limit may be met in a helper above the handler, which still counts as reached.
        let is_at_limit = matches!(&done, Err(EvalStop::Error(error)) if error.limit.is_some());
        let last_line = if is_at_limit { last_line.max(call.line) } else { last_line };
        // A loop can lead from an `await` to an earlier line.
        let lines = Some((call.line.min(last_line), call.line.max(last_line)));
        let Interpreter {
            variables,
            effects,
            effect_lines,
            mut moments,
            line,
            has_read_clock,
            dividends,
            ..
        } = interpreter;
        self.dividends = dividends;
        if has_read_clock {
            self.observations().note_clock_reading();
        }
        match done {
            Err(EvalStop::Choice(options)) => {
                // The step is rerun once the choice has been made.
                self.pending.push((stimulus.clone(), choices));
                let effects = vec![Effect::Choose(options)];
                let effect_lines = vec![line];
                return Reaction { effects, effect_lines, lines: None };
            }
            Err(EvalStop::Error(error)) => self.fail(*error),
            Ok(()) => {}
        }

        if has_read_clock && self.origin.supplied.clock == Clock::Racing {
            self.clock_jumps += 1;
        }
        if !Arc::ptr_eq(&self.variables, &variables) {
            self.observations().note_changes(&self.variables, &variables);
            self.sharing = Sharing::of(&variables);
            self.variables = variables;
        }

        // Most handlers change their variables first, and so need to keep nothing.
        while moments.pop_if(|moment| self.look_alike(moment, &self.variables)).is_some() {}
        moments.shrink_to_fit();
        self.moments = moments;
        Reaction { effects, effect_lines, lines }
    }

    /// Calls a property function with the [`Self::view_with_faults`] of each process.
    ///
    /// # Errors
    /// Returns the runtime error of the function, if any.
    pub fn evaluate_property(
        &self,
        property: &ProgramProperty,
        views: Vec<Value>,
    ) -> Result<TruthValues, Diagnostic> {
        let (function, processes) = (property.function, Value::list(views));
        let call = PropertyCall { function, variables: self.variables.clone(), processes };
        let (value, differences) =
            property_cache::get_or_evaluate(self.program(), call, |call, met| {
                let create =
                    || Interpreter::without_effects(self.program(), call.variables.clone());
                let evaluate = |interpreter: &mut Interpreter<'_>| -> Result<_, EvalStop> {
                    // The cache ignores which objects are shared, so the result must not depend on that.
                    let arguments = std::iter::once(call.processes.unshared());
                    let value = interpreter.call(&self.program().functions[function], arguments)?;

                    if property.operator == TemporalOperator::LeadsTo {
                        return Ok(read_pairs(&value, property, met)?);
                    }
                    if has_unreduced_conditions(&value, property.operator) {
                        met.note_difference(property.at.line, Difference::UnreducedConditions);
                    }
                    Ok(TruthValues { goals: value.is_true().into(), ..TruthValues::default() })
                };

                let mut interpreter = create();
                interpreter.observations = Some(met);
                let result = evaluate(&mut interpreter);
                interpreter.count_operations();
                if let Ok(first) = result {
                    let repeat = |other: &mut Interpreter<'_>| evaluate(other).ok() == Some(first);
                    interpreter.check_set_order(&call.variables, create, repeat);
                }
                result
            });
        for (line, difference) in differences {
            self.observations().note_difference(line, difference);
        }

        value.map_err(|stop| match stop {
            EvalStop::Error(error) => {
                self.observations().note_error(&error);
                *error
            }
            EvalStop::Choice(_) => {
                Diagnostic::new(SourceLocation::default(), format_args!(""), format_args!(""))
            }
        })
    }

    /// Records that a property has returned another number of pairs than before, and returns the error.
    pub fn reject_property(&self, property: &ProgramProperty) -> Diagnostic {
        let error = property.malformed();
        self.observations().note_error(&error);
        error
    }

    /// Returns the quorums that the process is collecting.
    pub fn quorums(&self) -> Vec<Quorum> {
        let conditions = self.program().quorum_conditions.iter();
        conditions
            .filter_map(|condition| {
                let threshold = &condition.threshold;
                let need = Interpreter::without_effects(self.program(), self.variables.clone())
                    .evaluate(&threshold.need)
                    .ok()?;
                let have = self.variables()[usize::from(threshold.variable)].items()?;
                let need = consensus_value(&need)?.saturating_add(threshold.exceeds.into());
                let have = have.iter().filter_map(consensus_value).collect();
                Some(Quorum { name: condition.name.clone(), have, need })
            })
            .collect()
    }
}

/// Reads the result of a `leads_to_` function: one pair, or a list of pairs.
fn read_pairs(
    result: &Value,
    property: &ProgramProperty,
    met: &Observations,
) -> Result<TruthValues, Diagnostic> {
    let pairs = match result {
        Value::List(pairs) => &pairs[..],
        one => std::slice::from_ref(one),
    };
    if pairs.is_empty() || pairs.len() > u128::BITS as usize {
        return Err(property.malformed());
    }

    let mut all = TruthValues { pairs: pairs.len() as u32, ..TruthValues::default() };
    for (bit, pair) in pairs.iter().enumerate() {
        let items = if let Value::Tuple(items) = pair { &items[..] } else { &[] };
        let [condition, goal] = items else { return Err(property.malformed()) };
        if items.iter().any(|it| has_unreduced_conditions(it, property.operator)) {
            met.note_difference(property.at.line, Difference::UnreducedConditions);
        }
        all.conditions |= u128::from(condition.is_true()) << bit;
        all.goals |= u128::from(goal.is_true()) << bit;
    }
    Ok(all)
}

/// True if the result of a property is a collection of truth values that lacks its `all` or `any`.
fn has_unreduced_conditions(result: &Value, operator: TemporalOperator) -> bool {
    let is_condition = |item: &Value| match item {
        // A `never_` property may return the list of its witnesses, which are all true.
        Value::Bool(true) => operator != TemporalOperator::Never,
        Value::Bool(false) => true,
        _ => false,
    };
    match result {
        Value::Tuple(items) | Value::List(items) | Value::Set(items) => {
            items.iter().any(is_condition)
        }
        Value::Dict(entries) => entries.iter().any(|(_, value)| is_condition(value)),
        _ => false,
    }
}

/// Converts a value to a consensus value or process id, which is a non-negative integer.
pub(crate) fn consensus_value(value: &Value) -> Option<u32> {
    if let Value::Int(number) = value.plain() { u32::try_from(*number).ok() } else { None }
}
