//! Prints the causes and the key lines of a program's violation.

use super::text;
use bivalent_wire::words::Language;
use bivalent_wire::{CheckedCause, KeyLine, ViolationView, say};

/// Returns a paragraph that starts with an empty line, or nothing unless a program was explained.
pub fn format(violation: Option<&ViolationView>, language: Language) -> String {
    let Some(ViolationView { cause: Some(cause), data_flow: Some(_), .. }) = violation else {
        return String::new();
    };
    format!("\n{}\n{}", text::replace_controls(cause), format_key_lines(violation, language))
}

/// Returns one line for each cause.
pub fn format_causes(causes: &[CheckedCause]) -> String {
    causes.iter().map(|cause| text::replace_controls(&cause.text) + "\n").collect()
}

/// Returns the link of the run without a cause, below its question.
pub fn format_safe_run(cause: &CheckedCause, language: Language) -> String {
    let (question, link) = (text::replace_controls(&cause.question), &cause.link);
    say!(language, "\n{question} The safe run:\n{link}\n", "\n{question}满足性质的运行：\n{link}\n")
}

/// Returns one row for each key line, and then the line on which a program's own property failed.
pub fn format_key_lines(violation: Option<&ViolationView>, language: Language) -> String {
    let Some(ViolationView { data_flow: Some(flow), .. }) = violation else {
        return String::new();
    };
    let row = |KeyLine { step, line, code, text }: &KeyLine| {
        vec![
            say!(language, "step {step}", "第 {step} 步"),
            text::replace_controls(text),
            say!(language, "line {line}", "第 {line} 行"),
            text::replace_controls(code),
        ]
    };
    let rows: Vec<_> = flow.lines.iter().map(row).collect();
    let check = flow.check.iter().filter(|_| !flow.variables.is_empty());
    let check = check.map(|check| format!("  {}\n", text::replace_controls(&check.text)));
    text::align_columns(2, &rows) + &check.collect::<String>()
}
