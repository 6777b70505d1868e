//! Collects the warnings that an author should see before publishing a run or its figure.

use super::MAX_STEPS;
use crate::{Document, what_if};
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::words::Language;
use bivalent_wire::{RunView, say, without_question};

/// A problem that does not prevent an export.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExportWarning {
    pub subject: WarningSubject,
    pub text: String,
}

/// The part of a link that a warning is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WarningSubject {
    Run,
    /// The caption of this step.
    Caption(u32),
    /// The note at the event of this step.
    Point(u32),
    WhatIf {
        question: String,
    },
}

/// Returns the warnings of a run.
pub fn run_warnings(run: &RunView) -> Vec<ExportWarning> {
    let of_run = |text| ExportWarning { subject: WarningSubject::Run, text };
    run.warnings.iter().cloned().map(of_run).collect()
}

/// Returns the warnings of a figure's run and of its what-ifs. `at` replaces the link's step.
///
/// Errors are left to [`Film::record`](super::Film::record), and omitted texts to the gate.
pub fn figure_warnings(link: &str, at: Option<u32>, language: Language) -> Vec<ExportWarning> {
    if LinkFragment::read(link).is_ok_and(|fragment| fragment.is_large_overlay()) {
        return Vec::new();
    }
    let Ok(Document::Run(mut session)) = Document::open(link) else { return Vec::new() };
    if let Some(step) = at {
        session.seek(step);
    }
    let scenario = session.link().scenario;
    let end = session.shared_end();
    // The figure links to its run, which may be longer.
    let run_end = match scenario.at {
        0 => scenario.interventions.last().map_or(0, |last| last.step),
        step => step,
    };
    session.seek(end.max(run_end));
    let run = session.view(language);
    let mut warnings = run_warnings(&run);
    let last = end.min(run.step);
    if scenario.figure.from.is_none() && last > MAX_STEPS {
        let first = last - MAX_STEPS;
        let text = say!(
            language,
            "This run is too long for one figure, which leaves out everything before step {first}. To choose the steps, set `from` and `to` in the editor, or `fig-from` and `fig-to` in the link.",
            "这次运行太长，插图省略了第 {first} 步之前的内容。要自选范围，请在编辑器中设置 `from` 和 `to`，或在链接中设置 `fig-from` 和 `fig-to`。"
        );
        warnings.push(ExportWarning { subject: WarningSubject::Run, text });
    }
    if without_question(link) != link {
        let text = say!(
            language,
            "A figure's files cannot ask the link's question, and show only its run. To ask it, embed the link in an iframe.",
            "插图文件无法提出链接中的问题，只会显示这次运行。要提问，请用 iframe 嵌入这个链接。"
        );
        warnings.push(ExportWarning { subject: WarningSubject::Run, text });
    }
    for alternative in what_if::list(link, last, language).unwrap_or_default().all {
        let question = &alternative.what_if.question;
        let own = alternative.warnings.iter().filter(|text| !run.warnings.contains(text));
        warnings.extend(own.map(|text| ExportWarning {
            subject: WarningSubject::WhatIf { question: question.clone() },
            text: say!(language, "In “{question}”: {text}", "在“{question}”中：{text}"),
        }));
    }
    warnings
}
