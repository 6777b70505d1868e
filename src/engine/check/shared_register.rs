//! Consistency of shared registers.

use super::answers::{Answers, Event, named, number};
use super::consensus::{Obstacle, Value};
use super::replication::Key;
use super::verdict::{Claim, Monitor, Verdict, lost_disks};
use super::waits::Wait;
use crate::sim::{
    GlobalState, LocalState, Process, ProcessId, ProcessSet, Recovery, Status as Life, digest_of,
};
use bivalent_consistency::{Order, RegisterAction};
use bivalent_wire::property::TERMINATION;
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{OperationView, Status};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

/// The invocation or the response of an operation. A process has one at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Moment {
    Reads,
    Writes(Value),
    HasRead(Value),
    HasWritten(Value),
}

impl From<Moment> for Event {
    fn from(moment: Moment) -> Self {
        match moment {
            Moment::Reads => Self::Begins(RegisterAction::Read(None)),
            Moment::Writes(value) => Self::Begins(RegisterAction::Write(number(value.0))),
            Moment::HasRead(value) => Self::Ends(RegisterAction::Read(Some(number(value.0)))),
            Moment::HasWritten(value) => Self::Ends(RegisterAction::Write(number(value.0))),
        }
    }
}

/// A protocol whose clients read and write one register, or one per key. Registers start at 0.
pub trait Registers: Process {
    /// True if the model checker looks for inconsistent responses. False if a stricter monitor
    /// covers that.
    const IS_SEARCHED: bool = true;

    /// The register and the event in an output.
    fn event(output: &Self::Output) -> Option<(Key, Event)>;

    /// Returns a possible cause of an inconsistency up to `step`, with the steps that are its
    /// evidence.
    fn cause(
        engine: &dyn GlobalState<Self>,
        step: u32,
        language: Language,
    ) -> Option<(String, Vec<u32>)> {
        lost_disks(engine, engine.ids().collect(), step, language)
    }
}

/// The problem trait of shared registers in which every operation must return.
pub trait SharedRegister: Registers {
    /// True if a process has operations left. A permanently crashed process has none.
    fn is_busy(slot: LocalState<'_, Self>) -> bool;

    /// True if a process will start an operation by itself even though none is left, because a
    /// requested operation replaced its last one.
    fn is_due(configuration: &dyn GlobalState<Self>, p: ProcessId) -> bool;

    /// True if a process with operations left can never finish, regardless of further requests.
    fn is_hopeless(configuration: &dyn GlobalState<Self>, p: ProcessId) -> bool;

    /// Explains why it cannot finish.
    fn obstacle(
        configuration: &dyn GlobalState<Self>,
        p: ProcessId,
        language: Language,
    ) -> Obstacle;

    /// The wait-for chain of a process that is up and has a pending operation.
    fn missing(configuration: &dyn GlobalState<Self>, p: ProcessId) -> Vec<Wait>;
}

/// The monitors of linearizability, sequential consistency and termination.
pub fn register_monitors<P: SharedRegister>() -> Vec<Box<dyn Monitor<P>>> {
    let [one, other] = consistency_monitors();
    vec![one, other, Box::new(Returns::default())]
}

/// The monitors of linearizability and sequential consistency.
pub fn consistency_monitors<P: Registers>() -> [Box<dyn Monitor<P>>; 2] {
    [Order::RealTime, Order::Program].map(|order| -> Box<dyn Monitor<P>> {
        let answers = Answers::new(order);
        Box::new(Explained { answers, traitors: ProcessSet::default(), liar: None })
    })
}

/// The monitor of a consistency model.
#[derive(Clone, Debug)]
struct Explained {
    answers: Answers,
    traitors: ProcessSet,
    /// A Byzantine client. If there is one, the history is unknown.
    liar: Option<ProcessId>,
}

impl<P: Registers> Monitor<P> for Explained {
    fn name(&self) -> &'static str {
        named(self.answers.order()).0
    }

    fn title(&self) -> Phrase {
        named(self.answers.order()).1
    }

    fn output(&mut self, step: u32, process: ProcessId, output: &P::Output) {
        let Some((key, event)) = P::event(output) else { return };
        if self.traitors.contains(process) {
            self.liar.get_or_insert(process);
        }
        if self.liar.is_none() {
            self.answers.hear(step, process, key, event);
        }
    }

    fn turned(&mut self, _: u32, process: ProcessId) {
        self.traitors.insert(process);
        if self.answers.know(process) {
            self.liar.get_or_insert(process);
        }
    }

    fn is_broken(&self) -> Option<bool> {
        P::IS_SEARCHED.then(|| self.answers.is_broken())
    }

    fn status(&self, _: &dyn GlobalState<P>) -> Status {
        match self.liar {
            Some(_) if !self.answers.is_broken() => Status::Unknown,
            _ => self.answers.status(),
        }
    }

    fn verdict(&self, engine: &dyn GlobalState<P>, language: Language) -> Verdict {
        match self.liar {
            Some(liar) if Monitor::<P>::status(self, engine) == Status::Unknown => {
                let why = say!(
                    language,
                    "{liar} lies, and may have written anything. So what others read says nothing.",
                    "{liar} 在说谎，它可能写入过任何值，因此无法根据其他客户端读到的值来判断。"
                );
                Verdict { status: Status::Unknown, why, witness: Vec::new() }
            }
            _ => {
                let verdict = self.answers.verdict(language);
                let last = verdict.witness.last().copied().unwrap_or_default();
                let is_violated = verdict.status == Status::Violated;
                match P::cause(engine, last, language).filter(|_| is_violated) {
                    Some(cause) => verdict.because(cause, language),
                    None => verdict,
                }
            }
        }
    }

    fn history(&self) -> Vec<OperationView> {
        if self.liar.is_none() { self.answers.history() } else { Vec::new() }
    }

    fn memory(&self) -> u128 {
        digest_of(&(self.answers.memory(), self.traitors, self.liar))
    }

    fn boxed(&self) -> Box<dyn Monitor<P>> {
        Box::new(self.clone())
    }
}

/// Termination: every operation returns. A finite run never violates it.
#[derive(Clone, Debug, Default)]
struct Returns {
    /// The processes with operations left.
    busy: ProcessSet,
    /// The processes that are about to start an operation. The model checker does not track them.
    due: ProcessSet,
    /// The step at which each process crashed permanently.
    stopped: BTreeMap<ProcessId, u32>,
}

impl Returns {
    /// The processes that cannot finish their pending operation. Those that may crash and recover can still abandon
    /// it.
    fn stuck<P: SharedRegister>(&self, engine: &dyn GlobalState<P>) -> ProcessSet {
        self.busy.iter().filter(|p| P::is_hopeless(engine, *p)).collect()
    }

    fn hopeless<P: SharedRegister>(&self, engine: &dyn GlobalState<P>) -> ProcessSet {
        let stays = |p: &ProcessId| engine.crashes_of(*p).recovery == Recovery::Never;
        self.stuck(engine).iter().filter(stays).collect()
    }

    /// Explains why these processes can never finish, with the evidence.
    fn impossible<P: SharedRegister>(
        &self,
        engine: &dyn GlobalState<P>,
        language: Language,
    ) -> (String, Vec<u32>) {
        let reasons = obstacles(engine, self.hopeless(engine), language);
        let told = reasons.iter().map(|(who, Obstacle { why, .. })| {
            say!(language, "{who} can never finish: {why}", "{who} 永远无法完成：{why}")
        });
        let told = told.collect::<Vec<_>>().join(&say!(language, "; ", "；"));
        let gone = reasons.iter().flat_map(|(_, it)| it.gone.iter());
        let mut steps: Vec<u32> = gone.filter_map(|p| self.stopped.get(&p).copied()).collect();
        steps.sort_unstable();
        steps.dedup();
        (say!(language, "{told}.", "{told}。"), steps)
    }

    /// The wait-for chains of all pending operations.
    fn waits<P: SharedRegister>(&self, engine: &dyn GlobalState<P>) -> Vec<(ProcessId, Vec<Wait>)> {
        let configuration = engine;
        let able = self.busy.without(self.stuck(engine));
        let up = able.iter().filter(|p| configuration.slot(*p).status == Life::Up);
        let waits = up.map(|p| (p, P::missing(configuration, p)));
        waits.filter(|(_, waits)| !waits.is_empty()).collect()
    }

    fn pending<P: SharedRegister>(
        &self,
        engine: &dyn GlobalState<P>,
        language: Language,
    ) -> String {
        let waits = self.waits(engine);
        let at_one: ProcessSet = waits.iter().map(|(p, _)| *p).collect();
        let one = |(_, waits): &(ProcessId, Vec<Wait>)| {
            let told = waits.iter().map(|wait| wait.told(engine, language));
            told.collect::<Vec<_>>().join(&say!(language, ", ", "，"))
        };
        let stuck = self.stuck(engine);
        let given_up = obstacles(engine, stuck, language).into_iter().map(|(who, obstacle)| {
            let why = obstacle.why;
            say!(
                language,
                "{who} can get done only by giving up, in a crash and a restart: {why}",
                "{who} 只有崩溃并重启、放弃手头的操作，才能完成：{why}",
            )
        });
        let mut told: Vec<String> = given_up.chain(waits.iter().map(one)).collect();
        let later = self.busy.or(self.due).without(at_one).without(stuck);
        if !later.is_empty() {
            let who = list(language, later.iter());
            told.push(say!(language, "still to read or write: {who}", "还要读写的进程：{who}"));
        }
        let told = told.join(&say!(language, "; ", "；"));
        // A sentence may begin with a name, which is never capitalized.
        let told = told.strip_prefix("still").map_or(told.clone(), |rest| format!("Still{rest}"));
        say!(language, "{told}.", "{told}。")
    }
}

/// Explains why these processes cannot finish, grouped by reason: (processes, reason).
fn obstacles<P: SharedRegister>(
    engine: &dyn GlobalState<P>,
    all: ProcessSet,
    language: Language,
) -> Vec<(String, Obstacle)> {
    let mut reasons: Vec<(Vec<ProcessId>, Obstacle)> = Vec::new();
    for p in all.iter() {
        let why = P::obstacle(engine, p, language);
        match reasons.iter_mut().find(|(_, known)| *known == why) {
            Some((who, _)) => who.push(p),
            None => reasons.push((vec![p], why)),
        }
    }
    reasons.into_iter().map(|(who, why)| (list(language, who), why)).collect()
}

impl<P: SharedRegister> Monitor<P> for Returns {
    fn name(&self) -> &'static str {
        TERMINATION
    }

    fn title(&self) -> Phrase {
        phrase!("termination", "可终止性")
    }

    fn state(&mut self, step: u32, process: ProcessId, slot: LocalState<'_, P>) {
        if slot.status == Life::Stopped {
            self.stopped.entry(process).or_insert(step);
        }
        let this = ProcessSet::from_iter([process]);
        let now = if P::is_busy(slot) { this } else { ProcessSet::default() };
        self.busy = self.busy.without(this).or(now);
        self.due = self.due.without(this);
    }

    fn settled(&mut self, engine: &dyn GlobalState<P>) {
        self.due = engine.left().iter().filter(|p| P::is_due(engine, *p)).collect();
    }

    fn heeds(&self, _: &[P::Output], slot: LocalState<'_, P>) -> Option<u128> {
        Some(u128::from(P::is_busy(slot)))
    }

    fn has_come(&self) -> Option<bool> {
        Some(self.busy.or(self.due).is_empty())
    }

    fn status(&self, engine: &dyn GlobalState<P>) -> Status {
        match (self.busy.or(self.due).is_empty(), self.hopeless(engine).is_empty()) {
            (true, _) => Status::Holds,
            (false, true) => Status::Pending,
            (false, false) => Status::Impossible,
        }
    }

    fn verdict(&self, engine: &dyn GlobalState<P>, language: Language) -> Verdict {
        let status = self.status(engine);
        let (why, witness) = match status {
            Status::Impossible => self.impossible(engine, language),
            Status::Pending => (self.pending(engine, language), Vec::new()),
            _ => {
                let why = say!(
                    language,
                    "Nobody has anything left to read or write.",
                    "所有进程都已读写完毕。"
                );
                (why, Vec::new())
            }
        };
        Verdict { status, why, witness }
    }

    fn claims(&self, engine: &dyn GlobalState<P>) -> Vec<Claim> {
        match self.status(engine) {
            Status::Pending => {
                let waits = self.waits(engine);
                waits.iter().flat_map(|(_, waits)| waits.iter().map(Wait::claim)).collect()
            }
            _ => Vec::new(),
        }
    }

    fn memory(&self) -> u128 {
        digest_of(&self.busy)
    }

    fn boxed(&self) -> Box<dyn Monitor<P>> {
        Box::new(self.clone())
    }
}
