//! Monitors for user-written programs: user-defined properties, absence of errors, and total order.

use super::messages::{InternedName, Output};
use super::process::ScriptProcess;
use super::program::identifier_title;
use crate::blocks::BlockList;
use bivalent_engine::check::{Monitor, PropertyVerdict, VerdictStatus};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, digest_of};
use bivalent_language::{Diagnostic, Process, Program, ProgramProperty, TemporalOperator, Value};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use std::sync::Arc;

/// Formats a diagnostic as `line 12: ...`.
pub fn describe_diagnostic(diagnostic: &Diagnostic, language: Language) -> String {
    let line = diagnostic.at.line;
    let sentence = diagnostic.message(language);
    say!(language, "line {line}: {sentence}", "第 {line} 行：{sentence}")
}

/// Monitors a user-defined property: a predicate over all processes.
#[derive(Clone)]
pub struct UserProperty {
    pub program: Arc<Program>,
    pub property: ProgramProperty,
    /// The variables of each process that the property reads.
    seen: Vec<Value>,
    /// Any one of the processes. The property reads the protocol settings from it.
    any_process: Option<Process>,
    violation: Option<(u32, Option<Diagnostic>)>,
}

impl UserProperty {
    pub fn new(program: Arc<Program>, property: ProgramProperty) -> Self {
        Self { program, property, seen: Vec::new(), any_process: None, violation: None }
    }

    /// Evaluates the property in the current state.
    fn holds(&self) -> Result<bool, Diagnostic> {
        let Some(one) = &self.any_process else { return Ok(true) };
        self.program.property_holds(&self.property, one, self.seen.clone())
    }

    fn is_eventual(&self) -> bool {
        self.property.operator == TemporalOperator::Eventually
    }
}

impl Monitor<ScriptProcess> for UserProperty {
    fn name(&self) -> &'static str {
        InternedName::new(&self.property.name).0
    }

    /// Returns the property's name in quotes, because it appears in sentences such as
    /// `You broke agreement`.
    fn title(&self) -> Phrase {
        identifier_title(&format!("“{}”", self.property.name))
    }

    fn on_state(&mut self, _: u32, p: ProcessId, local_state: LocalState<'_, ScriptProcess>) {
        let index = p.0 as usize;
        self.seen.resize(self.seen.len().max(index + 1), Value::None);
        self.seen[index] = local_state.process.inner.property_view(&self.property.reads);
        self.any_process.get_or_insert_with(|| local_state.process.inner.clone());
    }

    fn on_step_end(&mut self, engine: &dyn GlobalState<ScriptProcess>) {
        if self.violation.is_some() {
            return;
        }
        self.violation = match self.holds() {
            Err(diagnostic) => Some((engine.step_count(), Some(diagnostic))),
            Ok(false) if !self.is_eventual() => Some((engine.step_count(), None)),
            Ok(_) => None,
        };
    }

    fn input_digest(
        &self,
        _: &[Output],
        local_state: LocalState<'_, ScriptProcess>,
    ) -> Option<u128> {
        Some(digest_of(&local_state.process.inner.property_view(&self.property.reads)))
    }

    fn is_violated(&self) -> Option<bool> {
        let breaks = || match self.holds() {
            Ok(is_kept) => !is_kept && !self.is_eventual(),
            Err(_) => true,
        };
        Some(self.violation.is_some() || breaks())
    }

    fn is_goal_reached(&self) -> Option<bool> {
        self.is_eventual().then(|| self.holds() == Ok(true))
    }

    fn status(&self, _: &dyn GlobalState<ScriptProcess>) -> VerdictStatus {
        match (&self.violation, self.is_eventual()) {
            (Some(_), _) => VerdictStatus::Violated,
            (None, true) if self.holds() != Ok(true) => VerdictStatus::Pending,
            _ => VerdictStatus::Holds,
        }
    }

    fn verdict(
        &self,
        engine: &dyn GlobalState<ScriptProcess>,
        language: Language,
    ) -> PropertyVerdict {
        let status = self.status(engine);
        let name = &self.property.name;
        let why = match (&self.violation, status) {
            (Some((_, Some(diagnostic))), _) => describe_diagnostic(diagnostic, language),
            (Some((step, None)), _) => {
                say!(
                    language,
                    "`{name}` was violated at step {step}.",
                    "`{name}` 在第 {step} 步被违反。"
                )
            }
            (None, VerdictStatus::Pending) if engine.is_quiescent() => say!(
                language,
                "Not yet, and no more events are scheduled.",
                "尚未成立，而且已没有待发生的事件。"
            ),
            (None, VerdictStatus::Pending) => say!(language, "Not yet.", "尚未成立。"),
            (None, _) if self.is_eventual() => say!(language, "It holds now.", "现在成立。"),
            (None, _) => say!(language, "It has held at every step.", "到目前为止，每一步都成立。"),
        };
        PropertyVerdict {
            status,
            why,
            witness: self.violation.iter().map(|(step, _)| *step).collect(),
        }
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&(&self.seen, self.violation.is_some()))
    }

    fn clone_box(&self) -> Box<dyn Monitor<ScriptProcess>> {
        Box::new(self.clone())
    }
}

/// The property that the program compiles and no process hits a runtime error.
#[derive(Clone, Default)]
pub struct NoErrors {
    /// The first compile error, if any.
    pub compile_error: Option<Diagnostic>,
    runtime_error: Option<(u32, ProcessId, Diagnostic)>,
}

impl NoErrors {
    pub fn new(compile_error: Option<Diagnostic>) -> Self {
        Self { compile_error, runtime_error: None }
    }
}

impl Monitor<ScriptProcess> for NoErrors {
    fn name(&self) -> &'static str {
        "no-errors"
    }

    fn title(&self) -> Phrase {
        phrase!("“no errors”", "“程序无错误”")
    }

    fn on_state(&mut self, step: u32, p: ProcessId, local_state: LocalState<'_, ScriptProcess>) {
        if self.runtime_error.is_none() {
            self.runtime_error =
                local_state.process.inner.failure().map(|diagnostic| (step, p, diagnostic.clone()));
        }
    }

    fn input_digest(
        &self,
        _: &[Output],
        local_state: LocalState<'_, ScriptProcess>,
    ) -> Option<u128> {
        Some(u128::from(local_state.process.inner.failure().is_some()))
    }

    fn is_violated(&self) -> Option<bool> {
        Some(self.runtime_error.is_some() || self.compile_error.is_some())
    }

    fn verdict(
        &self,
        engine: &dyn GlobalState<ScriptProcess>,
        language: Language,
    ) -> PropertyVerdict {
        let why = match (&self.compile_error, &self.runtime_error) {
            (Some(diagnostic), _) => {
                let description = describe_diagnostic(diagnostic, language);
                say!(
                    language,
                    "The program does not compile, so no process runs it. {description}",
                    "程序无法编译，所以没有进程运行它。{description}"
                )
            }
            (None, Some((step, p, diagnostic))) => {
                let description = describe_diagnostic(diagnostic, language);
                say!(
                    language,
                    "{p} stopped on a program error at step {step}. {description}",
                    "{p} 在第 {step} 步因程序出错而停止。{description}"
                )
            }
            (None, None) => {
                say!(
                    language,
                    "The program has run without errors so far.",
                    "到目前为止，程序运行没有出错。"
                )
            }
        };
        let witness = self.runtime_error.iter().map(|(step, ..)| *step).collect();
        PropertyVerdict { status: self.status(engine), why, witness }
    }

    fn fingerprint(&self) -> u128 {
        u128::from(self.runtime_error.is_some())
    }

    fn clone_box(&self) -> Box<dyn Monitor<ScriptProcess>> {
        Box::new(self.clone())
    }
}

/// Total order: the sequences of messages that the processes deliver are prefixes of one another.
#[derive(Clone, Default)]
pub struct TotalOrder {
    delivered: Vec<BlockList<Value>>,
    /// The first conflicting delivery: its step, its position in the order, and the two processes.
    violation: Option<(u32, usize, [ProcessId; 2])>,
}

impl Monitor<ScriptProcess> for TotalOrder {
    fn name(&self) -> &'static str {
        "total-order"
    }

    fn title(&self) -> Phrase {
        phrase!("total order", "全序")
    }

    fn on_output(&mut self, step: u32, p: ProcessId, output: &Output) {
        let Output::Delivered(value) = output else { return };
        let me = p.0 as usize;
        self.delivered.resize(self.delivered.len().max(me + 1), BlockList::default());
        let index = self.delivered[me].len();
        self.delivered[me].push(value.clone());
        let differs = |one: &BlockList<Value>| one.get(index).is_some_and(|other| other != value);
        if let Some(other) = self.delivered.iter().position(differs) {
            self.violation.get_or_insert((step, index, [p, ProcessId(other as u32)]));
        }
    }

    fn input_digest(&self, outputs: &[Output], _: LocalState<'_, ScriptProcess>) -> Option<u128> {
        let delivered = outputs.iter().filter(|one| matches!(one, Output::Delivered(_)));
        let delivered: Vec<&Output> = delivered.collect();
        (!delivered.is_empty()).then(|| digest_of(&delivered))
    }

    fn is_violated(&self) -> Option<bool> {
        Some(self.violation.is_some())
    }

    fn verdict(
        &self,
        engine: &dyn GlobalState<ScriptProcess>,
        language: Language,
    ) -> PropertyVerdict {
        let why = match self.violation {
            Some((_, index, [p, q])) => {
                let [mine, theirs] = [p, q].map(|one| {
                    let value = self.delivered[one.0 as usize].get(index);
                    value.map(Value::to_string).unwrap_or_default()
                });
                let nth = index + 1;
                say!(
                    language,
                    "As message {nth}, {p} delivered {mine} and {q} delivered {theirs}.",
                    "第 {nth} 条消息，{p} 交付的是 {mine}，{q} 交付的是 {theirs}。"
                )
            }
            None => {
                let most = self.delivered.iter().map(BlockList::len).max().unwrap_or_default();
                say!(
                    language,
                    "Most messages delivered by one process: {most}. All deliver in the same order.",
                    "单个进程最多交付了 {most} 条消息，顺序都相同。"
                )
            }
        };
        let witness = self.violation.iter().map(|(step, ..)| *step).collect();
        PropertyVerdict { status: self.status(engine), why, witness }
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&(&self.delivered, self.violation.is_some()))
    }

    fn clone_box(&self) -> Box<dyn Monitor<ScriptProcess>> {
        Box::new(self.clone())
    }
}
