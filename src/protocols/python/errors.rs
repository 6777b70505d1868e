//! The monitor of a program's errors and assertions.

use super::messages::Output;
use super::process::{Global, Local, ScriptProcess};
use super::properties::{describe_diagnostic, quoted_title};
use bivalent_engine::check::{Monitor, PropertyVerdict, SearchTraits};
use bivalent_engine::sim::ProcessId;
use bivalent_python::{Assertion, Diagnostic, Process, Program};
use bivalent_wire::property::NO_ERRORS;
use bivalent_wire::words::{Language, Phrase, list, verbatim};
use bivalent_wire::{phrase, say};
use std::sync::Arc;

/// The maximum number of variables in the reason for a failed assertion.
const MAX_VALUES: usize = 3;

const ERRORS_TITLE: Phrase = phrase!("“no errors”", "“程序无错误”");

/// The property that the program compiles, and that no process hits a runtime error or fails an
/// assertion.
#[derive(Clone)]
pub struct NoErrors {
    /// The program, or its first compile error.
    program: Result<Arc<Program>, Diagnostic>,
    failure: Option<Failure>,
    /// Names what has failed. Until then, it names the assertions, if the program has any.
    title: Phrase,
}

impl NoErrors {
    pub fn new(program: Result<Arc<Program>, Diagnostic>) -> Self {
        let title = match program.as_ref().map(|program| &program.assertions[..]) {
            Err(_) | Ok([]) => ERRORS_TITLE,
            Ok([first, others @ ..]) if others.iter().all(|other| other.title == first.title) => {
                quoted_title(&first.title)
            }
            Ok(_) => phrase!("“every assertion holds”", "“所有断言都成立”"),
        };
        Self { program, failure: None, title }
    }

    fn assertions(&self) -> &[Assertion] {
        self.program.as_ref().map_or(&[], |program| &program.assertions)
    }
}

/// The first runtime error of a run, with the process that it has stopped.
#[derive(Clone)]
struct Failure {
    step: u32,
    p: ProcessId,
    process: Arc<Process>,
    error: Diagnostic,
}

impl Failure {
    fn assertion(&self) -> Option<&Assertion> {
        self.process.program().failed_assertion(&self.error)
    }

    fn describe(&self, language: Language) -> String {
        let Self { step, p, error, .. } = self;
        let Some(assertion) = self.assertion() else {
            let description = describe_diagnostic(error, language);
            return say!(
                language,
                "At step {step}, {p} stopped with an error on {description}",
                "{p} 在第 {step} 步因程序出错而停止，错误在{description}"
            );
        };

        let line = error.at.line;
        let clause = say!(
            language,
            "At step {step}, the assertion on line {line} fails at {p}",
            "在第 {step} 步，{p} 执行到第 {line} 行时断言失败"
        );
        let detail = if assertion.has_computed_message {
            verbatim(error.message(language).trim_end_matches(['.', '。']))
        } else {
            self.describe_values(assertion, language)
        };
        if detail.is_empty() {
            return say!(language, "{clause}.", "{clause}。");
        }
        say!(language, "{clause}: {detail}.", "{clause}：{detail}。")
    }

    /// Lists the variables in an assertion's condition, except for constants.
    fn describe_values(&self, assertion: &Assertion, language: Language) -> String {
        let (variables, values) = (&self.process.program().variables, self.process.variables());
        let changing = assertion.reads.iter().filter(|index| self.process.is_mutated(**index));
        let describe = |&index: &usize| {
            verbatim(format!("{} = {}", variables[index].name, values[index].to_short_literal()))
        };
        list(language, changing.take(MAX_VALUES).map(describe))
    }
}

impl Monitor<ScriptProcess> for NoErrors {
    fn property(&self) -> (&'static str, Phrase) {
        (NO_ERRORS, self.title)
    }

    fn on_state(&mut self, step: u32, p: ProcessId, local_state: Local<'_>) {
        if self.failure.is_some() || local_state.is_byzantine {
            return;
        }
        let process = &local_state.process.inner;
        if let Some(error) = process.failure().cloned() {
            let failure = Failure { step, p, process: Arc::new(process.clone()), error };
            self.title = failure.assertion().map_or(ERRORS_TITLE, |it| quoted_title(&it.title));
            self.failure = Some(failure);
        }
    }

    fn input_digest(&self, _: &[Output], local_state: Local<'_>) -> Option<u128> {
        Some(u128::from(local_state.process.inner.failure().is_some() && !local_state.is_byzantine))
    }

    fn is_violated(&self) -> Option<bool> {
        Some(self.failure.is_some() || self.program.is_err())
    }

    fn search_traits(&self) -> SearchTraits {
        SearchTraits { has_assertions: !self.assertions().is_empty(), ..SearchTraits::default() }
    }

    fn failed_assertion(&self) -> Option<u32> {
        Some(self.failure.as_ref()?.assertion()?.at.line)
    }

    fn verdict(&self, engine: Global<'_>, language: Language) -> PropertyVerdict {
        let why = match (&self.program, &self.failure) {
            (Err(diagnostic), _) => {
                let description = describe_diagnostic(diagnostic, language);
                say!(
                    language,
                    "The program does not compile, so no process runs it. {description}",
                    "程序无法编译，所以没有进程运行它。{description}"
                )
            }
            (Ok(_), Some(failure)) => failure.describe(language),
            (Ok(program), None) if !program.assertions.is_empty() => {
                say!(language, "No assertion has failed so far.", "到目前为止，没有断言失败。")
            }
            (Ok(_), None) => say!(
                language,
                "The program has run without errors so far.",
                "到目前为止，程序运行没有出错。"
            ),
        };
        let witness = self.failure.iter().map(|failure| failure.step).collect();
        PropertyVerdict { status: self.status(engine), why, witness }
    }

    fn fingerprint(&self) -> u128 {
        u128::from(self.failure.is_some())
    }
}
