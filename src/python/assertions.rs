//! The `assert` statements that are checked like properties.

use crate::ast::{ExpressionKind, Statement, StatementKind, all_statements};
use crate::diagnostic::{Diagnostic, SourceLocation, diagnostic};
use crate::parse::ReferenceKind;
use crate::program::Program;
use crate::references::ReferenceIndex;
use crate::value::Value;
use std::collections::BTreeSet;

/// An `assert` in a handler, or in a function that a handler may call.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assertion {
    /// The location of its condition.
    pub at: SourceLocation,
    /// Its message if that is a string literal, or else the source of its condition.
    pub title: String,
    /// True if it has a message other than its title, which only a run can compute.
    pub has_computed_message: bool,
    /// The process variables in its condition, as indexes into [`Program::variables`].
    pub reads: Vec<usize>,
    /// True for `assert False`, which marks code that must not run.
    pub always_fails: bool,
}

/// Returns the assertions of a program, in source order.
///
/// One at the top level is a precondition, and one in a property is part of that property.
pub fn find_assertions(program: &Program, uses: &ReferenceIndex) -> Vec<Assertion> {
    let entries = program.handlers().map(|handler| handler.function).chain(program.start);
    let mut reached = BTreeSet::new();
    for entry in entries {
        reached.insert(entry);
        for reference in uses.reached_from(entry) {
            if let ReferenceKind::Call(function, _) = reference.kind {
                reached.insert(function);
            }
        }
    }

    let lines: Vec<&str> = program.source().trim_start_matches('\u{feff}').lines().collect();
    let functions = reached.into_iter().map(|index| &program.functions[index]);
    let statements = functions.chain(&program.closures).flat_map(|it| all_statements(&it.body));
    let mut all: Vec<_> = statements.filter_map(|it| read_assertion(it, &lines)).collect();
    all.sort_by_key(|assertion| assertion.at);
    all
}

fn read_assertion(statement: &Statement, lines: &[&str]) -> Option<Assertion> {
    let StatementKind::Assert(condition, message) = &statement.kind else { return None };
    // A `raise` is parsed as an assertion whose condition stands at the keyword.
    if condition.at == statement.at {
        return None;
    }

    let literal = match message.as_ref().map(|message| &message.kind) {
        Some(ExpressionKind::Constant(Value::Text(text))) if !text.trim().is_empty() => Some(text),
        _ => None,
    };
    Some(Assertion {
        at: condition.at,
        title: literal.map_or_else(|| condition_source(lines, statement.at), ToString::to_string),
        has_computed_message: message.is_some() && literal.is_none(),
        reads: BTreeSet::from_iter(condition.globals()).into_iter().collect(),
        always_fails: matches!(&condition.kind, ExpressionKind::Constant(it) if !it.is_true()),
    })
}

/// Returns the condition of the `assert` at `keyword` on one line, without comments.
fn condition_source(lines: &[&str], keyword: SourceLocation) -> String {
    let mut source = String::new();
    let mut depth = 0;
    let mut quote = None;
    let mut skipped = keyword.column as usize - 1 + "assert".len();

    for line in lines.iter().skip(keyword.line as usize - 1) {
        let mut is_escaped = false;
        for c in line.chars().skip(std::mem::take(&mut skipped)) {
            match (quote, c) {
                (Some(closing), _) if c == closing && !is_escaped => quote = None,
                (Some(_), _) => {}
                (None, '"' | '\'') => quote = Some(c),
                (None, '(' | '[' | '{') => depth += 1,
                (None, ')' | ']' | '}') => depth -= 1,
                (None, ',' | ';') if depth == 0 => return single_spaced(&source),
                (None, '#') => break,
                (None, _) => {}
            }
            is_escaped = c == '\\' && !is_escaped;
            source.push(c);
        }

        if is_escaped {
            source.pop();
        } else if depth == 0 {
            break;
        }
        source.push(' ');
    }
    single_spaced(&source)
}

fn single_spaced(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

impl Program {
    /// Returns the assertion that a runtime error reports as false, if it is that kind of error.
    pub fn failed_assertion(&self, error: &Diagnostic) -> Option<&Assertion> {
        let assertion = self.assertions.iter().find(|assertion| assertion.at == error.at)?;
        error.is_failed_assertion.then_some(assertion)
    }

    /// Returns the error of an `assert` or a `raise` whose condition is false.
    #[cold]
    pub(crate) fn assertion_error(&self, at: SourceLocation, message: Option<Value>) -> Diagnostic {
        let mut error = match message.map(|message| message.to_short_string()) {
            Some(text) => diagnostic!(at, "{text}", "{text}"),
            None => diagnostic!(at, "Assertion failed.", "断言失败。"),
        };
        error.is_failed_assertion = self.assertions.iter().any(|assertion| assertion.at == at);
        error
    }
}
