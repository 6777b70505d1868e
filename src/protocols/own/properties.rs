//! Monitors for user-written programs: user-defined properties, absence of errors, and total order.

use super::messages::{Name, Output};
use super::process::Script;
use super::program::title;
use crate::blocks::Blocks;
use bivalent_engine::check::{Monitor, Status, Verdict};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, digest_of};
use bivalent_language::{Demand, Mistake, Process, Program, Promise, Value};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use std::sync::Arc;

/// Formats a diagnostic as `line 12: ...`.
pub fn told(mistake: &Mistake, language: Language) -> String {
    let (line, sentence) = (mistake.at.line, mistake.sentence(language));
    say!(language, "line {line}: {sentence}", "第 {line} 行：{sentence}")
}

/// Monitors a user-defined property: a predicate over all processes.
#[derive(Clone)]
pub struct Promised {
    pub program: Arc<Program>,
    pub promise: Promise,
    /// The variables of each process that the property reads.
    seen: Vec<Value>,
    /// An arbitrary process, which supplies the settings.
    one: Option<Process>,
    broken: Option<(u32, Option<Mistake>)>,
}

impl Promised {
    pub fn new(program: Arc<Program>, promise: Promise) -> Self {
        Self { program, promise, seen: Vec::new(), one: None, broken: None }
    }

    /// Evaluates the property in the current state.
    fn holds(&self) -> Result<bool, Mistake> {
        let Some(one) = &self.one else { return Ok(true) };
        self.program.holds(&self.promise, one, self.seen.clone())
    }

    fn is_eventual(&self) -> bool {
        self.promise.demand == Demand::Eventually
    }
}

impl Monitor<Script> for Promised {
    fn name(&self) -> &'static str {
        Name::new(&self.promise.name).0
    }

    /// The title is quoted, because it appears in sentences such as `You broke agreement`.
    fn title(&self) -> Phrase {
        title(&format!("“{}”", self.promise.name))
    }

    fn state(&mut self, _: u32, p: ProcessId, slot: LocalState<'_, Script>) {
        let place = p.0 as usize;
        self.seen.resize(self.seen.len().max(place + 1), Value::None);
        self.seen[place] = slot.process.inner.view(&self.promise.reads);
        self.one.get_or_insert_with(|| slot.process.inner.clone());
    }

    fn settled(&mut self, engine: &dyn GlobalState<Script>) {
        if self.broken.is_some() {
            return;
        }
        self.broken = match self.holds() {
            Err(mistake) => Some((engine.steps(), Some(mistake))),
            Ok(false) if !self.is_eventual() => Some((engine.steps(), None)),
            Ok(_) => None,
        };
    }

    fn heeds(&self, _: &[Output], slot: LocalState<'_, Script>) -> Option<u128> {
        Some(digest_of(&slot.process.inner.view(&self.promise.reads)))
    }

    fn is_broken(&self) -> Option<bool> {
        let breaks = || match self.holds() {
            Ok(is_kept) => !is_kept && !self.is_eventual(),
            Err(_) => true,
        };
        Some(self.broken.is_some() || breaks())
    }

    fn has_come(&self) -> Option<bool> {
        self.is_eventual().then(|| self.holds() == Ok(true))
    }

    fn status(&self, _: &dyn GlobalState<Script>) -> Status {
        match (&self.broken, self.is_eventual()) {
            (Some(_), _) => Status::Violated,
            (None, true) if self.holds() != Ok(true) => Status::Pending,
            _ => Status::Holds,
        }
    }

    fn verdict(&self, engine: &dyn GlobalState<Script>, language: Language) -> Verdict {
        let status = self.status(engine);
        let name = &self.promise.name;
        let why = match (&self.broken, status) {
            (Some((_, Some(mistake))), _) => told(mistake, language),
            (Some((step, None)), _) => {
                say!(
                    language,
                    "`{name}` was broken at step {step}.",
                    "`{name}` 在第 {step} 步被违反。"
                )
            }
            (None, Status::Pending) if engine.is_quiescent() => say!(
                language,
                "Not yet, and nothing more happens by itself.",
                "还没有实现，而且不会再自动发生什么。"
            ),
            (None, Status::Pending) => say!(language, "Not yet.", "还没有实现。"),
            (None, _) if self.is_eventual() => say!(language, "It is so now.", "现在成立。"),
            (None, _) => say!(language, "It has held in every step.", "到目前为止，每一步都成立。"),
        };
        Verdict { status, why, witness: self.broken.iter().map(|(step, _)| *step).collect() }
    }

    fn memory(&self) -> u128 {
        digest_of(&(&self.seen, self.broken.is_some()))
    }

    fn boxed(&self) -> Box<dyn Monitor<Script>> {
        Box::new(self.clone())
    }
}

/// The property that the program compiles and no process hits a runtime error.
#[derive(Clone, Default)]
pub struct NoErrors {
    /// The first compile error, if any.
    pub unread: Option<Mistake>,
    met: Option<(u32, ProcessId, Mistake)>,
}

impl NoErrors {
    pub fn new(unread: Option<Mistake>) -> Self {
        Self { unread, met: None }
    }
}

impl Monitor<Script> for NoErrors {
    fn name(&self) -> &'static str {
        "no-errors"
    }

    fn title(&self) -> Phrase {
        phrase!("“no errors”", "“程序无错误”")
    }

    fn state(&mut self, step: u32, p: ProcessId, slot: LocalState<'_, Script>) {
        if self.met.is_none() {
            self.met = slot.process.inner.failure().map(|mistake| (step, p, mistake.clone()));
        }
    }

    fn heeds(&self, _: &[Output], slot: LocalState<'_, Script>) -> Option<u128> {
        Some(u128::from(slot.process.inner.failure().is_some()))
    }

    fn is_broken(&self) -> Option<bool> {
        Some(self.met.is_some() || self.unread.is_some())
    }

    fn verdict(&self, engine: &dyn GlobalState<Script>, language: Language) -> Verdict {
        let why = match (&self.unread, &self.met) {
            (Some(mistake), _) => {
                let told = told(mistake, language);
                say!(
                    language,
                    "The program cannot be read, so nobody runs it. {told}",
                    "程序无法读取，所以没有进程运行它。{told}"
                )
            }
            (None, Some((step, p, mistake))) => {
                let told = told(mistake, language);
                say!(
                    language,
                    "{p} ran into a mistake of the program at step {step} and stopped there. {told}",
                    "{p} 在第 {step} 步遇到程序的错误，就此停下。{told}"
                )
            }
            (None, None) => {
                say!(
                    language,
                    "The program has run without a mistake so far.",
                    "到目前为止，程序运行没有出错。"
                )
            }
        };
        let witness = self.met.iter().map(|(step, ..)| *step).collect();
        Verdict { status: self.status(engine), why, witness }
    }

    fn memory(&self) -> u128 {
        u128::from(self.met.is_some())
    }

    fn boxed(&self) -> Box<dyn Monitor<Script>> {
        Box::new(self.clone())
    }
}

/// Total order: the sequences of messages that the processes deliver are prefixes of one another.
#[derive(Clone, Default)]
pub struct TotalOrder {
    delivered: Vec<Blocks<Value>>,
    /// The first conflicting delivery: its step, its position in the order, and the two processes.
    broken: Option<(u32, usize, [ProcessId; 2])>,
}

impl Monitor<Script> for TotalOrder {
    fn name(&self) -> &'static str {
        "total-order"
    }

    fn title(&self) -> Phrase {
        phrase!("total order", "全序")
    }

    fn output(&mut self, step: u32, p: ProcessId, output: &Output) {
        let Output::Delivered(value) = output else { return };
        let me = p.0 as usize;
        self.delivered.resize(self.delivered.len().max(me + 1), Blocks::default());
        let place = self.delivered[me].len();
        self.delivered[me].push(value.clone());
        let differs = |one: &Blocks<Value>| one.get(place).is_some_and(|other| other != value);
        if let Some(other) = self.delivered.iter().position(differs) {
            self.broken.get_or_insert((step, place, [p, ProcessId(other as u32)]));
        }
    }

    fn heeds(&self, told: &[Output], _: LocalState<'_, Script>) -> Option<u128> {
        let delivered = told.iter().filter(|one| matches!(one, Output::Delivered(_)));
        let delivered: Vec<&Output> = delivered.collect();
        (!delivered.is_empty()).then(|| digest_of(&delivered))
    }

    fn is_broken(&self) -> Option<bool> {
        Some(self.broken.is_some())
    }

    fn verdict(&self, engine: &dyn GlobalState<Script>, language: Language) -> Verdict {
        let why = match self.broken {
            Some((_, place, [p, q])) => {
                let [mine, theirs] = [p, q].map(|one| {
                    let value = self.delivered[one.0 as usize].get(place);
                    value.map(Value::to_string).unwrap_or_default()
                });
                let nth = place + 1;
                say!(
                    language,
                    "As message {nth}, {p} delivered {mine} and {q} delivered {theirs}.",
                    "第 {nth} 条消息，{p} 交付的是 {mine}，{q} 交付的是 {theirs}。"
                )
            }
            None => {
                let most = self.delivered.iter().map(Blocks::len).max().unwrap_or_default();
                say!(
                    language,
                    "Messages delivered by one process at most: {most}. All have the same order.",
                    "单个进程最多交付了 {most} 条消息，顺序都相同。"
                )
            }
        };
        let witness = self.broken.iter().map(|(step, ..)| *step).collect();
        Verdict { status: self.status(engine), why, witness }
    }

    fn memory(&self) -> u128 {
        digest_of(&(&self.delivered, self.broken.is_some()))
    }

    fn boxed(&self) -> Box<dyn Monitor<Script>> {
        Box::new(self.clone())
    }
}
