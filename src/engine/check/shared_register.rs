//! Consistency of shared registers.

use super::consensus::ProgressObstacle;
use super::register_history::{RegisterEvent, RegisterHistory, to_history_value};
use super::store::StoreKey;
use super::value::Value;
use super::verdict::{Monitor, PropertyVerdict, VerdictClaim, describe_storage_losses};
use super::waits::{MessageWait, group_by_reason};
use crate::sim::{
    GlobalState, LocalState, Process, ProcessId, ProcessSet, ProcessStatus, Recovery, digest_of,
};
use bivalent_consistency::{OrderConstraint, RegisterAction};
use bivalent_wire::property::TERMINATION;
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{OperationView, VerdictStatus};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

/// The invocation or the response of an operation. A process has one at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ReadWriteEvent {
    InvokeRead,
    InvokeWrite(Value),
    ReadReturned(Value),
    WriteReturned(Value),
}

impl From<ReadWriteEvent> for RegisterEvent {
    fn from(moment: ReadWriteEvent) -> Self {
        match moment {
            ReadWriteEvent::InvokeRead => Self::Invoke(RegisterAction::Read(None)),
            ReadWriteEvent::InvokeWrite(value) => {
                Self::Invoke(RegisterAction::Write(to_history_value(value.0)))
            }
            ReadWriteEvent::ReadReturned(value) => {
                Self::Respond(RegisterAction::Read(Some(to_history_value(value.0))))
            }
            ReadWriteEvent::WriteReturned(value) => {
                Self::Respond(RegisterAction::Write(to_history_value(value.0)))
            }
        }
    }
}

/// A protocol whose clients read and write one register, or one per key. Registers start at 0.
pub trait RegisterProtocol: Process {
    /// True if the model checker checks the consistency of this protocol's responses. False if a
    /// stricter monitor covers that.
    const IS_MODEL_CHECKED: bool = true;

    /// Returns the register and the invocation or response that an output reports, if any.
    fn register_event(output: &Self::Output) -> Option<(StoreKey, RegisterEvent)>;

    /// Returns a possible cause of an inconsistency up to `step`, with the steps that are its
    /// evidence.
    fn inconsistency_cause(
        engine: &dyn GlobalState<Self>,
        step: u32,
        language: Language,
    ) -> Option<(String, Vec<u32>)> {
        describe_storage_losses(engine, engine.ids().collect(), step, language)
    }
}

/// The interface through which monitors check that every operation on a shared register returns.
pub trait SharedRegister: RegisterProtocol {
    /// True if a process has operations left. A permanently crashed process has none.
    fn has_operations_left(state: LocalState<'_, Self>) -> bool;

    /// True if a process will start one more operation by itself although its workload is used up,
    /// because a user's request replaced its last operation.
    fn will_start_operation(configuration: &dyn GlobalState<Self>, p: ProcessId) -> bool;

    /// True if a process with operations left can never finish, regardless of further requests.
    fn can_never_finish(
        configuration: &dyn GlobalState<Self>,
        surviving: ProcessSet,
        p: ProcessId,
    ) -> bool;

    /// Explains why process `p` can never finish its operations.
    fn explain_obstacle(
        configuration: &dyn GlobalState<Self>,
        p: ProcessId,
        language: Language,
    ) -> ProgressObstacle;

    /// Returns the messages that a running process's unfinished operation waits for, directly or
    /// through other processes.
    fn wait_chain(configuration: &dyn GlobalState<Self>, p: ProcessId) -> Vec<MessageWait>;
}

/// The monitors of linearizability, sequential consistency and termination.
pub fn register_monitors<P: SharedRegister>() -> Vec<Box<dyn Monitor<P>>> {
    let [one, other] = consistency_monitors();
    vec![one, other, Box::new(RegisterTermination::default())]
}

/// The monitors of linearizability and sequential consistency.
pub fn consistency_monitors<P: RegisterProtocol>() -> [Box<dyn Monitor<P>>; 2] {
    [OrderConstraint::RealTime, OrderConstraint::Program].map(|order| -> Box<dyn Monitor<P>> {
        let (history, byzantine) = (RegisterHistory::new(order), ProcessSet::default());
        Box::new(ConsistencyMonitor { history, byzantine, byzantine_client: None })
    })
}

/// The monitor of a consistency model.
#[derive(Clone, Debug)]
struct ConsistencyMonitor {
    history: RegisterHistory,
    byzantine: ProcessSet,
    /// The first Byzantine client. If there is one, the history cannot be checked.
    byzantine_client: Option<ProcessId>,
}

impl<P: RegisterProtocol> Monitor<P> for ConsistencyMonitor {
    fn property(&self) -> (&'static str, Phrase) {
        self.history.model_names()
    }

    fn on_output(&mut self, step: u32, process: ProcessId, output: &P::Output) {
        let Some((key, event)) = P::register_event(output) else { return };
        if self.byzantine.contains(process) {
            self.byzantine_client.get_or_insert(process);
        }
        if self.byzantine_client.is_none() {
            self.history.add_event(step, process, key, event);
        }
    }

    fn on_byzantine(&mut self, _: u32, process: ProcessId) {
        self.byzantine.insert(process);
        if self.history.has_client(process) {
            self.byzantine_client.get_or_insert(process);
        }
    }

    fn is_violated(&self) -> Option<bool> {
        P::IS_MODEL_CHECKED.then(|| self.history.is_violated())
    }

    fn status(&self, _: &dyn GlobalState<P>) -> VerdictStatus {
        match self.byzantine_client {
            Some(_) if !self.history.is_violated() => VerdictStatus::Unknown,
            _ => self.history.status(),
        }
    }

    fn verdict(&self, engine: &dyn GlobalState<P>, language: Language) -> PropertyVerdict {
        if let Some(byzantine_client) = self.byzantine_client
            && !self.history.is_violated()
        {
            let why = say!(
                language,
                "{byzantine_client} is Byzantine and may have written anything, so the other clients' reads cannot be checked.",
                "{byzantine_client} 是拜占庭节点，可能写入过任何值，因此无法检查其他客户端读到的值。"
            );
            return PropertyVerdict { status: VerdictStatus::Unknown, why, witness: Vec::new() };
        }

        let verdict = self.history.verdict(language);
        let last = verdict.witness.last().copied().unwrap_or_default();
        let is_violated = verdict.status == VerdictStatus::Violated;
        let cause = P::inconsistency_cause(engine, last, language).filter(|_| is_violated);
        verdict.with_cause(cause, language)
    }

    fn history(&self) -> Vec<OperationView> {
        if self.byzantine_client.is_none() { self.history.operation_views() } else { Vec::new() }
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&(self.history.fingerprint(), self.byzantine, self.byzantine_client))
    }
}

/// Termination: every operation returns. A finite run never violates it.
#[derive(Clone, Debug, Default)]
struct RegisterTermination {
    /// The processes with operations left.
    busy: ProcessSet,
    /// The processes that are about to start an operation. The model checker does not track them.
    due: ProcessSet,
    /// The step at which each process crashed permanently.
    stopped: BTreeMap<ProcessId, u32>,
}

impl RegisterTermination {
    /// Returns the processes that cannot finish their current operation. Those that may crash and
    /// recover can still abandon it.
    fn stuck<P: SharedRegister>(&self, engine: &dyn GlobalState<P>) -> ProcessSet {
        let surviving = engine.surviving();
        self.busy.iter().filter(|p| P::can_never_finish(engine, surviving, *p)).collect()
    }

    fn hopeless<P: SharedRegister>(&self, engine: &dyn GlobalState<P>) -> ProcessSet {
        let stays = |p: &ProcessId| engine.crash_semantics_of(*p).recovery == Recovery::Never;
        self.stuck(engine).iter().filter(stays).collect()
    }

    /// Explains which processes can never finish and why. Also returns the steps of the crashes
    /// that cause this.
    fn impossible<P: SharedRegister>(
        &self,
        engine: &dyn GlobalState<P>,
        language: Language,
    ) -> (String, Vec<u32>) {
        let obstacle = |p| (p, P::explain_obstacle(engine, p, language));
        let reasons = group_by_reason(self.hopeless(engine).iter().map(obstacle), language);
        let text = reasons.iter().map(|(who, ProgressObstacle { why, .. })| {
            say!(language, "{who} can never finish: {why}", "{who} 永远无法完成：{why}")
        });
        let text = text.collect::<Vec<_>>().join(&say!(language, "; ", "；"));
        let gone = reasons.iter().flat_map(|(_, it)| it.crashed.iter());
        let steps = gone.filter_map(|p| self.stopped.get(&p).copied()).collect();
        (say!(language, "{text}.", "{text}。"), steps)
    }

    /// Returns, for each unfinished operation, the messages that it waits for, directly or through
    /// other processes.
    fn waits<P: SharedRegister>(
        &self,
        engine: &dyn GlobalState<P>,
    ) -> Vec<(ProcessId, Vec<MessageWait>)> {
        let able = self.busy.without(self.stuck(engine));
        let up = able.iter().filter(|p| engine.state_of(*p).status == ProcessStatus::Up);
        let waits = up.map(|p| (p, P::wait_chain(engine, p)));
        waits.filter(|(_, waits)| !waits.is_empty()).collect()
    }

    fn pending<P: SharedRegister>(
        &self,
        engine: &dyn GlobalState<P>,
        language: Language,
    ) -> String {
        let waits = self.waits(engine);
        let at_one: ProcessSet = waits.iter().map(|(p, _)| *p).collect();
        let one = |(_, waits): &(ProcessId, Vec<MessageWait>)| {
            let text = waits.iter().map(|wait| wait.describe(engine, language));
            text.collect::<Vec<_>>().join(&say!(language, ", ", "，"))
        };
        let stuck = self.stuck(engine);
        let obstacles = stuck.iter().map(|p| (p, P::explain_obstacle(engine, p, language)));
        let reasons = group_by_reason(obstacles, language).into_iter();
        let given_up = reasons.map(|(who, ProgressObstacle { why, .. })| {
            say!(
                language,
                "{who} can finish only by crashing and restarting, which abandons the operation: {why}",
                "{who} 只有崩溃并重启、放弃手头的操作，才能完成：{why}",
            )
        });
        let mut text: Vec<String> = given_up.chain(waits.iter().map(one)).collect();
        let later = self.busy.union(self.due).without(at_one).without(stuck);
        if !later.is_empty() {
            let who = list(language, later.iter());
            let still = if text.is_empty() { "Still" } else { "still" };
            text.push(say!(language, "{still} to read or write: {who}", "还要读写的进程：{who}"));
        }
        let text = text.join(&say!(language, "; ", "；"));
        say!(language, "{text}.", "{text}。")
    }
}

impl<P: SharedRegister> Monitor<P> for RegisterTermination {
    fn property(&self) -> (&'static str, Phrase) {
        (TERMINATION, phrase!("termination", "可终止性"))
    }

    fn on_state(&mut self, step: u32, process: ProcessId, state: LocalState<'_, P>) {
        if state.status == ProcessStatus::Stopped {
            self.stopped.entry(process).or_insert(step);
        }
        self.busy.set(process, P::has_operations_left(state));
        self.due.remove(process);
    }

    fn on_step_end(&mut self, engine: &dyn GlobalState<P>) {
        self.due =
            engine.surviving().iter().filter(|p| P::will_start_operation(engine, *p)).collect();
    }

    fn input_digest(&self, _: &[P::Output], state: LocalState<'_, P>) -> Option<u128> {
        Some(u128::from(P::has_operations_left(state)))
    }

    fn waiting_processes(&self) -> ProcessSet {
        self.busy.union(self.due)
    }

    fn is_goal_reached(&self) -> Option<bool> {
        Some(self.busy.union(self.due).is_empty())
    }

    fn status(&self, engine: &dyn GlobalState<P>) -> VerdictStatus {
        match (self.busy.union(self.due).is_empty(), self.hopeless(engine).is_empty()) {
            (true, _) => VerdictStatus::Holds,
            (false, true) => VerdictStatus::Pending,
            (false, false) => VerdictStatus::Impossible,
        }
    }

    fn verdict(&self, engine: &dyn GlobalState<P>, language: Language) -> PropertyVerdict {
        let status = self.status(engine);
        let (why, witness) = match status {
            VerdictStatus::Impossible => self.impossible(engine, language),
            VerdictStatus::Pending => (self.pending(engine, language), Vec::new()),
            _ => {
                let why = say!(
                    language,
                    "Every process has finished its reads and writes.",
                    "所有进程都已读写完毕。"
                );
                (why, Vec::new())
            }
        };
        PropertyVerdict::new(status, why, &witness)
    }

    fn claims(&self, engine: &dyn GlobalState<P>) -> Vec<VerdictClaim> {
        match self.status(engine) {
            VerdictStatus::Pending => {
                let waits = self.waits(engine);
                waits.iter().flat_map(|(_, waits)| waits.iter().map(MessageWait::claim)).collect()
            }
            _ => Vec::new(),
        }
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&self.busy)
    }
}
