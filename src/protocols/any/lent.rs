//! Adapters that run a protocol's typed monitors on a type-erased run.

use crate::{AnyMessage, AnyOutput, AnyProcess, AnyStable, AnyTimer};
use bivalent_engine::check::{Claim, Monitor, Status, Verdict};
use bivalent_engine::sim::{
    Envelope, GlobalState, LocalState, MessageId, Process, ProcessId, ProcessSet, Surroundings,
};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{CurveView, OperationView};

/// Converts between the type-erased enums and the types of process `P`.
///
/// # Panics
/// The downcasts panic if the value belongs to another protocol.
pub trait Lends<P: Process> {
    fn process(it: &AnyProcess) -> &P;
    fn stable(it: &AnyStable) -> &P::Stable;
    fn message(it: &AnyMessage) -> &P::Message;
    fn output(it: &AnyOutput) -> &P::Output;
    fn timer(it: P::Timer) -> AnyTimer;
}

fn lent<P: Process>(state: LocalState<'_, AnyProcess>) -> LocalState<'_, P>
where
    AnyProcess: Lends<P>,
{
    let LocalState { process, stable, status, is_traitor, conduct } = state;
    let (process, stable) = (AnyProcess::process(process), AnyProcess::stable(stable));
    LocalState { process, stable, status, is_traitor, conduct }
}

/// A typed view of a type-erased global state.
pub struct Through<'a>(pub &'a dyn GlobalState<AnyProcess>);

impl<P: Process> GlobalState<P> for Through<'_>
where
    AnyProcess: Lends<P>,
{
    fn processes(&self) -> u32 {
        self.0.processes()
    }

    fn slot(&self, p: ProcessId) -> LocalState<'_, P> {
        lent(self.0.slot(p))
    }

    fn left(&self) -> ProcessSet {
        self.0.left()
    }

    fn is_set(&self, p: ProcessId, timer: P::Timer) -> bool {
        self.0.is_set(p, <AnyProcess as Lends<P>>::timer(timer))
    }

    fn message(&self, key: u32) -> Option<Envelope<&P::Message>> {
        let Envelope { id, to, message, forged } = self.0.message(key)?;
        Some(Envelope { id, to, message: AnyProcess::message(message), forged })
    }

    fn keys(&self) -> u32 {
        self.0.keys()
    }

    fn surroundings(&self) -> &Surroundings {
        self.0.surroundings()
    }

    fn is_quiescent(&self) -> bool {
        self.0.is_quiescent()
    }
}

/// Wraps a protocol's typed monitor as a monitor of type-erased runs.
pub struct Lent<P: Process>(pub Box<dyn Monitor<P>>);

impl<P: Process> Monitor<AnyProcess> for Lent<P>
where
    AnyProcess: Lends<P>,
{
    fn name(&self) -> &'static str {
        self.0.name()
    }

    fn title(&self) -> Phrase {
        self.0.title()
    }

    fn began(&mut self, p: Option<ProcessId>) {
        self.0.began(p);
    }

    fn output(&mut self, step: u32, p: ProcessId, output: &AnyOutput) {
        self.0.output(step, p, AnyProcess::output(output));
    }

    fn sent(&mut self, step: u32, id: MessageId) {
        self.0.sent(step, id);
    }

    fn delivered(&mut self, step: u32, id: MessageId, to: ProcessId) {
        self.0.delivered(step, id, to);
    }

    fn turned(&mut self, step: u32, p: ProcessId) {
        self.0.turned(step, p);
    }

    fn state(&mut self, step: u32, p: ProcessId, slot: LocalState<'_, AnyProcess>) {
        self.0.state(step, p, lent(slot));
    }

    fn settled(&mut self, engine: &dyn GlobalState<AnyProcess>) {
        self.0.settled(&Through(engine));
    }

    fn heeds(&self, told: &[AnyOutput], slot: LocalState<'_, AnyProcess>) -> Option<u128> {
        let told: Vec<P::Output> = told.iter().map(|it| AnyProcess::output(it).clone()).collect();
        self.0.heeds(&told, lent(slot))
    }

    fn is_broken(&self) -> Option<bool> {
        self.0.is_broken()
    }

    fn has_come(&self) -> Option<bool> {
        self.0.has_come()
    }

    fn waiting(&self) -> ProcessSet {
        self.0.waiting()
    }

    fn is_untimely(&self) -> Option<bool> {
        self.0.is_untimely()
    }

    fn status(&self, engine: &dyn GlobalState<AnyProcess>) -> Status {
        self.0.status(&Through(engine))
    }

    fn verdict(&self, engine: &dyn GlobalState<AnyProcess>, language: Language) -> Verdict {
        self.0.verdict(&Through(engine), language)
    }

    fn rests_on_rules(&self) -> bool {
        self.0.rests_on_rules()
    }

    fn claims(&self, engine: &dyn GlobalState<AnyProcess>) -> Vec<Claim> {
        self.0.claims(&Through(engine))
    }

    fn history(&self) -> Vec<OperationView> {
        self.0.history()
    }

    fn curve(&self, language: Language) -> Option<CurveView> {
        self.0.curve(language)
    }

    fn memory(&self) -> u128 {
        self.0.memory()
    }

    fn boxed(&self) -> Box<dyn Monitor<AnyProcess>> {
        Box::new(Self(self.0.boxed()))
    }
}
