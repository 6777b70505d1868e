//! Collects the warnings that an author should see before publishing a run or its figure.

use super::MAX_STEPS;
use crate::{Document, what_if};
use bivalent_wire::link::figure::Figure;
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::{Language, clip};
use bivalent_wire::{RunView, StepNote, say, without_question};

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
    /// The hidden processes and kinds of message.
    Hidden,
    WhatIf {
        question: String,
    },
}

/// Returns the warnings of a run, and one for each hidden `p2` that is the name of another process.
pub fn run_warnings(run: &RunView, language: Language) -> Vec<ExportWarning> {
    let of_run = |text| ExportWarning { subject: WarningSubject::Run, text };
    let mut warnings: Vec<_> = run.warnings.iter().cloned().map(of_run).collect();
    for word in Figure::of_link(&run.link).hidden {
        let numbered = run.processes.iter().find(|it| word == format!("p{}", it.id));
        let named = run.processes.iter().find(|it| word == it.name);
        let Some((numbered, named)) = numbered.zip(named).filter(|(a, b)| a.id != b.id) else {
            continue;
        };
        let (hidden, id) = (clip(&numbered.name), named.id);
        let text = say!(
            language,
            "`{word}` counts the processes from 0, and so hides “{hidden}”. To hide “{word}”, write `p{id}`.",
            "`{word}` 按从 0 开始的编号指代进程，因此隐藏的是“{hidden}”。要隐藏“{word}”，请写 `p{id}`。"
        );
        warnings.push(ExportWarning { subject: WarningSubject::Hidden, text });
    }
    warnings
}

/// Returns the warnings of a figure's run and of its what-ifs. `at` replaces the link's step.
///
/// Errors are left to [`Film::record`](super::Film::record).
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
    let mut warnings = run_warnings(&run, language);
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
    let lacks_diagram = scenario.figure.views().is_some_and(|it| !it.contains(ViewKind::Diagram));
    for StepNote { step, text } in &scenario.figure.points {
        if lacks_diagram || !(scenario.figure.from.unwrap_or(0)..=last).contains(step) {
            let note = clip(text);
            let text = say!(
                language,
                "The note “{note}” is not shown. It needs the view `diagram`, and a step within the figure, which ends at step {last}.",
                "标注“{note}”不会显示。它需要 `diagram` 视图，所指的步骤也要在插图范围内（插图到第 {last} 步结束）。"
            );
            warnings.push(ExportWarning { subject: WarningSubject::Run, text });
        }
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
