//! Adapters that run a protocol's typed monitors on a type-erased run.

use crate::{AnyInput, AnyMessage, AnyOutput, AnyProcess, AnyStable, AnyTimer};
use bivalent_engine::check::{Monitor, PropertyVerdict, SearchTraits, VerdictClaim, VerdictStatus};
use bivalent_engine::run::{Step, Trace, Transfer, Trigger};
use bivalent_engine::sim::{
    Envelope, GlobalState, LocalState, MessageId, Process, ProcessId, ProcessSet, SearchRequest,
    SimEnvironment,
};
use bivalent_wire::words::{Clause, Language, Phrase};
use bivalent_wire::{DiagnosticView, OperationView, TimeSeriesView};

/// Converts between the type-erased enums and the types of process `P`.
///
/// # Panics
/// The downcasts panic if the value belongs to another protocol.
pub trait Downcast<P: Process> {
    fn process(it: &AnyProcess) -> &P;
    fn stable(it: &AnyStable) -> &P::Stable;
    fn message(it: &AnyMessage) -> &P::Message;
    fn output(it: &AnyOutput) -> &P::Output;
    fn input(it: &AnyInput) -> &P::Input;
    fn timer(it: AnyTimer) -> P::Timer;
    fn erase_timer(it: P::Timer) -> AnyTimer;
}

fn downcast_state<P: Process>(state: LocalState<'_, AnyProcess>) -> LocalState<'_, P>
where
    AnyProcess: Downcast<P>,
{
    let LocalState { process, stable, status, is_byzantine, behaviour } = state;
    let process = AnyProcess::process(process);
    let stable = AnyProcess::stable(stable);
    LocalState { process, stable, status, is_byzantine, behaviour }
}

/// Converts the record of a type-erased run to the types of process `P`.
pub fn downcast_trace<'a, P: Process>(trace: Trace<'a, AnyProcess>) -> Trace<'a, P>
where
    AnyProcess: Downcast<P>,
{
    let transfer = |Transfer { step, from, to, message }: Transfer<'a, AnyMessage>| Transfer {
        step,
        from,
        to,
        message: AnyProcess::message(message),
    };
    let outputs = trace.outputs.iter().map(|&(step, p, it)| (step, p, AnyProcess::output(it)));
    let states = trace.states.iter().map(|&(step, p, it)| (step, p, AnyProcess::process(it)));
    Trace {
        property: trace.property,
        processes: trace.processes,
        byzantine: trace.byzantine,
        down: trace.down,
        sent: trace.sent.into_iter().map(transfer).collect(),
        received: trace.received.into_iter().map(transfer).collect(),
        outputs: outputs.collect(),
        states: states.collect(),
        restarts: trace.restarts,
        marked: trace.marked,
        steps: trace.steps.iter().map(downcast_step).collect(),
    }
}

/// Converts a step of a type-erased run to the types of process `P`.
pub fn downcast_step<'a, P: Process>(step: &Step<'a, AnyProcess>) -> Step<'a, P>
where
    AnyProcess: Downcast<P>,
{
    let trigger = match step.trigger {
        Trigger::Start => Trigger::Start,
        Trigger::Message(from, message) => Trigger::Message(from, AnyProcess::message(message)),
        Trigger::Timer(timer) => Trigger::Timer(<AnyProcess as Downcast<P>>::timer(timer)),
        Trigger::Input(input) => Trigger::Input(<AnyProcess as Downcast<P>>::input(input)),
        Trigger::Choice(option) => Trigger::Choice(option),
        Trigger::Crash => Trigger::Crash,
        Trigger::Restart => Trigger::Restart,
    };
    let outputs = step.outputs.iter().map(|it| AnyProcess::output(it)).collect();
    let sent = step.sent.iter().map(|&(to, it)| (to, AnyProcess::message(it))).collect();
    Step {
        number: step.number,
        process: step.process,
        processes: step.processes,
        trigger,
        outputs,
        sent,
        change: step.change,
        has_persisted: step.has_persisted,
        is_ignored: step.is_ignored,
        is_rejected: step.is_rejected,
    }
}

/// A typed view of a type-erased global state.
pub struct TypedState<'a>(pub &'a dyn GlobalState<AnyProcess>);

impl<P: Process> GlobalState<P> for TypedState<'_>
where
    AnyProcess: Downcast<P>,
{
    fn processes(&self) -> u32 {
        self.0.processes()
    }

    fn state_of(&self, p: ProcessId) -> LocalState<'_, P> {
        downcast_state(self.0.state_of(p))
    }

    fn surviving(&self) -> ProcessSet {
        self.0.surviving()
    }

    fn is_timer_set(&self, p: ProcessId, timer: P::Timer) -> bool {
        self.0.is_timer_set(p, <AnyProcess as Downcast<P>>::erase_timer(timer))
    }

    fn message(&self, key: u32) -> Option<Envelope<&P::Message>> {
        let Envelope { id, to, message, forged } = self.0.message(key)?;
        Some(Envelope { id, to, message: AnyProcess::message(message), forged })
    }

    fn key_bound(&self) -> u32 {
        self.0.key_bound()
    }

    fn environment(&self) -> &SimEnvironment {
        self.0.environment()
    }

    fn is_quiescent(&self) -> bool {
        self.0.is_quiescent()
    }
}

/// Wraps a protocol's typed monitor as a monitor of type-erased runs.
#[derive(Clone)]
pub struct ErasedMonitor<P: Process>(pub Box<dyn Monitor<P>>);

impl<P: Process> Monitor<AnyProcess> for ErasedMonitor<P>
where
    AnyProcess: Downcast<P>,
{
    fn property(&self) -> (&'static str, Phrase) {
        self.0.property()
    }

    fn on_step_start(&mut self, p: Option<ProcessId>) {
        self.0.on_step_start(p);
    }

    fn on_output(&mut self, step: u32, p: ProcessId, output: &AnyOutput) {
        self.0.on_output(step, p, AnyProcess::output(output));
    }

    fn on_send(&mut self, step: u32, id: MessageId) {
        self.0.on_send(step, id);
    }

    fn on_deliver(&mut self, step: u32, id: MessageId, to: ProcessId) {
        self.0.on_deliver(step, id, to);
    }

    fn on_byzantine(&mut self, step: u32, p: ProcessId) {
        self.0.on_byzantine(step, p);
    }

    fn on_state(&mut self, step: u32, p: ProcessId, local_state: LocalState<'_, AnyProcess>) {
        self.0.on_state(step, p, downcast_state(local_state));
    }

    fn on_step_end(&mut self, engine: &dyn GlobalState<AnyProcess>) {
        self.0.on_step_end(&TypedState(engine));
    }

    fn input_digest(
        &self,
        outputs: &[AnyOutput],
        local_state: LocalState<'_, AnyProcess>,
    ) -> Option<u128> {
        let outputs: Vec<P::Output> =
            outputs.iter().map(|it| AnyProcess::output(it).clone()).collect();
        self.0.input_digest(&outputs, downcast_state(local_state))
    }

    fn is_violated(&self) -> Option<bool> {
        self.0.is_violated()
    }

    fn is_goal_reached(&self) -> Option<bool> {
        self.0.is_goal_reached()
    }

    fn waiting_processes(&self) -> ProcessSet {
        self.0.waiting_processes()
    }

    fn conflicting_processes(&self) -> ProcessSet {
        self.0.conflicting_processes()
    }

    fn violates_timing(&self) -> Option<bool> {
        self.0.violates_timing()
    }

    fn search_traits(&self) -> SearchTraits {
        self.0.search_traits()
    }

    fn failed_assertion(&self) -> Option<u32> {
        self.0.failed_assertion()
    }

    fn goal_error(&self, language: Language) -> Option<DiagnosticView> {
        self.0.goal_error(language)
    }

    fn select(&mut self) {
        self.0.select();
    }

    fn search_requests(&self, process: &AnyProcess) -> Vec<SearchRequest> {
        self.0.search_requests(AnyProcess::process(process))
    }

    fn must_hold_eventually(&self) -> bool {
        self.0.must_hold_eventually()
    }

    fn assumptions_hold(&self, in_transit: &[(ProcessId, &AnyMessage)]) -> Option<bool> {
        let typed: Vec<_> =
            in_transit.iter().map(|(to, message)| (*to, AnyProcess::message(message))).collect();
        self.0.assumptions_hold(&typed)
    }

    fn constrains_only_crashes(&self) -> bool {
        self.0.constrains_only_crashes()
    }

    fn demonstration(&self, engine: &dyn GlobalState<AnyProcess>) -> Option<(ProcessId, String)> {
        self.0.demonstration(&TypedState(engine))
    }

    fn status(&self, engine: &dyn GlobalState<AnyProcess>) -> VerdictStatus {
        self.0.status(&TypedState(engine))
    }

    fn verdict(&self, engine: &dyn GlobalState<AnyProcess>, language: Language) -> PropertyVerdict {
        self.0.verdict(&TypedState(engine), language)
    }

    fn depends_on_algorithm(&self) -> bool {
        self.0.depends_on_algorithm()
    }

    fn claims(&self, engine: &dyn GlobalState<AnyProcess>) -> Vec<VerdictClaim> {
        self.0.claims(&TypedState(engine))
    }

    fn history(&self) -> Vec<OperationView> {
        self.0.history()
    }

    fn broken_assumption(
        &self,
        engine: &dyn GlobalState<AnyProcess>,
        language: Language,
    ) -> Option<Clause> {
        self.0.broken_assumption(&TypedState(engine), language)
    }

    fn summary(
        &self,
        engine: &dyn GlobalState<AnyProcess>,
        language: Language,
    ) -> Option<(Clause, String)> {
        self.0.summary(&TypedState(engine), language)
    }

    fn time_series(&self, language: Language) -> Option<TimeSeriesView> {
        self.0.time_series(language)
    }

    fn fingerprint(&self) -> u128 {
        self.0.fingerprint()
    }
}
