//! The rules of all programming tasks, which the text of a solution must keep.

use super::program::{code_of, settings_of};
use crate::Link;
use bivalent_protocols::python;
use bivalent_wire::link::fragment::unpack;
use bivalent_wire::say;
use bivalent_wire::words::Language;

/// Describes a rule that a solution breaks, with the part of its text that does.
pub fn broken_rule(start: &Link, solution: &Link, language: Language) -> Option<String> {
    if !python::is_user_program(&solution.scenario) {
        return Some(say!(
            language,
            "The task requires a program, but this is not one.",
            "题目要求写程序，而这里不是程序。"
        ));
    }
    let code = code_of(solution);
    let Some(properties) = python::property_sources(code) else {
        return Some(describe_first_error(code, language));
    };

    let required = python::property_sources(code_of(start)).unwrap_or_default();
    if let Some((name, _)) = required.difference(&properties).next() {
        return Some(say!(
            language,
            "The function `{name}` must stay as it is in the task, because it defines a property.",
            "函数 `{name}` 定义了题目的性质，必须保持原样。"
        ));
    }
    if let Some(subject) = python::changed_assumption(&start.scenario, code) {
        return Some(say!(
            language,
            "The program must make the same assumptions as the task's program. Undo the change to `{subject}: assume`.",
            "程序的假设必须与题目给出的程序相同。请撤销对 `{subject}: assume` 的改动。"
        ));
    }

    let name = missing_setting(start, solution)?;
    Some(say!(
        language,
        "The program must keep the task's line `{name}: setting`.",
        "程序必须保留题目中的 `{name}: setting` 这一行。"
    ))
}

fn describe_first_error(code: &str, language: Language) -> String {
    let errors = python::compile_errors(&unpack(code).unwrap_or_default(), language);
    let (line, text) = errors.first().map_or((1, ""), |it| (it.line, it.text.as_str()));
    say!(
        language,
        "The program has an error on line {line}. {text}",
        "程序第 {line} 行有错误。{text}"
    )
}

/// Returns a setting of the task that the solution lacks, or has with another type.
fn missing_setting(start: &Link, solution: &Link) -> Option<&'static str> {
    let mut settings = solution.scenario.settings.clone();
    let mut given = settings_of(start, |_, value| value).into_iter();
    given.find(|(name, value)| settings.set(name, value).is_err()).map(|(name, _)| name)
}
