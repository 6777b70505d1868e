//! Words the result of a check for the editor's status line.

use super::tracks::line_in_text;
use super::{Finding, Resolver, diagnostics};
use crate::notation::block::resolver::has_property;
use crate::parts::HISTORIES;
use crate::what_if::failure;
use crate::{Link, Session, open_at_link_step};
use bivalent_wire::link::block::BlockError;
use bivalent_wire::link::what_if::{Alternative, JudgedFix};
use bivalent_wire::property::{NO_ERRORS, describe_difference};
use bivalent_wire::words::{Language, capitalize, join_sentences};
use bivalent_wire::worker::check::{CheckResult, TextCheck};
use bivalent_wire::{
    ConsistencyVerdictView, DiagnosticView, PropertyStatus, SearchSummary, StuckCause,
    VerdictStatus, say,
};

const NUMBERS: [&str; 5] = ["None", "One", "Two", "Three", "Four"];

struct Status {
    result: CheckResult,
    headline: String,
    detail: String,
    line: Option<u32>,
}

impl Status {
    fn new(result: CheckResult, headline: String, detail: String) -> Self {
        Self { result, headline, detail, line: None }
    }
}

pub fn with_errors(check: TextCheck, errors: Vec<BlockError>, language: Language) -> TextCheck {
    let errors = diagnostics(errors);
    let (line, count) = (errors.first().map_or(1, |error| error.line), errors.len());
    let headline = match count {
        1 => say!(language, "Error in line {line}.", "第 {line} 行有错误。"),
        _ => say!(
            language,
            "{count} errors, the first in line {line}.",
            "有 {count} 处错误，第一处在第 {line} 行。"
        ),
    };
    let (result, line) = (CheckResult::Error, Some(line));
    TextCheck { result, headline, line, errors, has_more: false, ..check }
}

/// Returns the check of an empty text, which says how to begin.
pub fn of_empty_text(language: Language) -> TextCheck {
    let message = say!(
        language,
        "write or paste a program or a sequence diagram, or choose one of the examples",
        "请输入或粘贴程序、时序图，也可以从“示例”中选一个"
    );
    let check = with_errors(TextCheck::default(), vec![BlockError { line: 1, message }], language);
    TextCheck { headline: say!(language, "The text is empty.", "还没有内容。"), ..check }
}

/// Completes a check that has a figure.
pub fn with_result(check: TextCheck, resolver: &Resolver, finding: Option<&Finding>) -> TextCheck {
    let language = resolver.language;
    if let Some(error) = &resolver.runtime_error {
        let detail = say!(language, "The figure shows how it happens.", "图中是出错的经过。");
        let has_more = check.has_more;
        return TextCheck { detail, has_more, ..with_errors(check, vec![error.clone()], language) };
    }
    let Some(figure) = &check.figure else { return check };
    let fixes = of_fixes(&figure.files.what_ifs, language).filter(|_| !check.judges_fixes);
    let fixes = fixes.unwrap_or_default();

    let status = match (finding, open_at_its_step(&figure.tracks[0].link)) {
        (Some(Finding::Stuck(cause)), _) => of_stuck_run(cause, &fixes, resolver),
        (Some(Finding::NoFailure(result)), Some(run)) => {
            let status = of_search(result, &run, resolver);
            let detail = join_sentences(&[&status.detail, &fixes], language);
            Status { detail, ..status }
        }
        (_, Some(mut run)) => {
            let is_failure = matches!(finding, Some(Finding::Failure));
            let status = of_run(&mut run, is_failure, fixes, language);
            qualify_counterexample(status, &run, resolver)
        }
        // Histories and large overlay networks are no runs.
        (_, None) => {
            let file = resolver.source.history_file.as_ref();
            match file.and_then(|file| HISTORIES.require(file).file_verdicts(language)) {
                Some((description, verdicts)) => {
                    of_whole_history(&description, &verdicts, language)
                }
                None => Status::new(CheckResult::Shown, figure.title.clone(), String::new()),
            }
        }
    };
    let Status { result, headline, detail, line } = status;
    let is_exhausted = resolver.is_exhausted && matches!(finding, Some(Finding::NoFailure(_)));
    TextCheck { result, headline, detail, line, is_exhausted, ..check }
}

/// Gives the verdicts on a history of which the figure has only an excerpt.
fn of_whole_history(
    description: &str,
    verdicts: &[ConsistencyVerdictView],
    language: Language,
) -> Status {
    let mut answers = Vec::new();
    for verdict in verdicts {
        let model = capitalize(&verdict.title);
        answers.push(match verdict.status {
            VerdictStatus::Holds => say!(language, "{model}: yes.", "{model}：是。"),
            VerdictStatus::Violated => say!(language, "{model}: no.", "{model}：否。"),
            _ => say!(language, "{model}: unknown.", "{model}：未知。"),
        });
    }

    let why = verdicts.first().map_or_default(|it| capitalize(&it.why));
    let detail = join_sentences(&[&why, description], language);
    let is_violated = verdicts.iter().any(|it| it.status == VerdictStatus::Violated);
    let result = if is_violated { CheckResult::Counterexample } else { CheckResult::Shown };
    Status::new(result, answers.join(language.gap()), detail)
}

fn open_at_its_step(link: &str) -> Option<Box<Session>> {
    open_at_link_step(Link::read(link).ok()?).ok()
}

/// Describes a stuck run. A deadlock gets its line in the text, unless the program is packed in a link.
fn of_stuck_run(cause: &StuckCause, fixes: &str, resolver: &Resolver) -> Status {
    let language = resolver.language;
    let SearchSummary { headline, text, .. } = SearchSummary::of_stuck_run(Some(cause), language);
    let line = cause.deadlock_line.and_then(|line| line_in_text(resolver, line));
    let detail = match line {
        Some(line) => say!(
            language,
            "A task can wait forever for the lock on line {line}.",
            "任务可能在第 {line} 行永远等不到锁。"
        ),
        None => text,
    };
    let detail = join_sentences(&[&detail, fixes], language);
    Status { line, ..Status::new(CheckResult::NotProved, headline, detail) }
}

/// Describes a search that has no run to show.
fn of_search(result: &JudgedFix, run: &Session, resolver: &Resolver) -> Status {
    let language = resolver.language;
    let JudgedFix { status, headline, text, tick, unreached, .. } = result.clone();
    if let Some((claim, condition)) = tick {
        let detail = join_sentences(&[&condition, &unreached], language);
        return Status::new(CheckResult::Proved, claim, detail);
    }
    if status == VerdictStatus::Violated {
        let status = Status::new(CheckResult::Counterexample, headline, text);
        return qualify_counterexample(status, run, resolver);
    }

    let line = run.difference_line().or(resolver.run_warnings.first().map(|it| it.line));
    let line = line.and_then(|line| line_in_text(resolver, line));
    let detail = line.map_or(text, |line| {
        say!(
            language,
            "A warning withholds the tick: see line {line}.",
            "存在警告，所以不能确认正确：请看第 {line} 行。"
        )
    });
    Status { line, ..Status::new(CheckResult::NotProved, headline, detail) }
}

/// Adds to a counterexample the lines that may be its real cause: an error in a goal, and a
/// warning such as a difference from Python.
fn qualify_counterexample(mut status: Status, run: &Session, resolver: &Resolver) -> Status {
    let language = resolver.language;
    if status.result != CheckResult::Counterexample {
        return status;
    }

    if let Some(DiagnosticView { line, text, .. }) = run.goal_error(language) {
        let error = say!(
            language,
            "The property still has an error when the run ends. {text}",
            "直到运行结束，性质的求值仍然出错。{text}"
        );
        status.detail = join_sentences(&[&status.detail, &error], language);
        status.line = line_in_text(resolver, line);
    }

    if let Some(in_program) = run.difference_line() {
        let line = line_in_text(resolver, in_program);
        let difference = match line {
            Some(line) => say!(
                language,
                "A warning may affect this result: see line {line}.",
                "有警告可能影响这个结论：请看第 {line} 行。"
            ),
            None => describe_difference(in_program, language),
        };
        status.detail = join_sentences(&[&status.detail, &difference], language);
        status.line = status.line.or(line);
    }
    status
}

fn of_run(run: &mut Session, is_failure: bool, fixes: String, language: Language) -> Status {
    let view = run.view_without_outcome(language);
    let steps = view.step;
    if let Some(trace) = view.trace {
        let (participants, messages) = (trace.participants, trace.messages);
        let headline = say!(language, "Mermaid diagram.", "Mermaid 时序图。");
        let detail = say!(
            language,
            "Participants: {participants}. Messages: {messages}.",
            "{participants} 个参与者，{messages} 条消息。"
        );
        return Status::new(CheckResult::Shown, headline, detail);
    }

    // An error at the start, or in a packed program, is not placed below a line.
    let is_error =
        |it: &&PropertyStatus| it.name == NO_ERRORS && it.verdict == VerdictStatus::Violated;
    if let Some(error) = view.properties.iter().find(is_error)
        && failure::assertion(run).is_none()
    {
        let headline = say!(language, "The program stops with an error.", "程序因出错而停止。");
        return Status::new(CheckResult::Error, headline, error.why.clone());
    }

    if run.figure().comparison.is_some() && !is_failure {
        let headline = say!(language, "Comparison.", "对比。");
        let detail =
            say!(language, "Each panel shows how its run ends.", "每个分图显示一次运行的结局。");
        return Status::new(CheckResult::Shown, headline, detail);
    }

    let fails = failure::violated(run).is_some() || !failure::missed_goals(run).is_empty();
    if is_failure || fails && view.program.is_some() {
        let headline = match steps {
            0 => say!(language, "It fails at the start.", "一开始就出错。"),
            1 => say!(language, "Counterexample in 1 step.", "找到一个 1 步的反例。"),
            _ => say!(language, "Counterexample in {steps} steps.", "找到一个 {steps} 步的反例。"),
        };
        let timing = run.driver().timing_cause().map_or_default(|it| it.describe(language));
        let detail = join_sentences(&[&timing, &fixes], language);
        return Status::new(CheckResult::Counterexample, headline, detail);
    }

    if view.program.is_none() {
        let algorithm = view.algorithm;
        let headline = say!(language, "{algorithm}.", "{algorithm}。");
        let detail =
            say!(language, "One run, up to step {steps}.", "一次运行，到第 {steps} 步为止。");
        return Status::new(CheckResult::Shown, headline, detail);
    }
    if let Some(limit) = failure::limit(run) {
        let headline =
            say!(language, "No failure found, but no proof.", "没有发现错误，但这不是证明。");
        return Status::new(CheckResult::NotProved, headline, limit.describe(language));
    }
    let headline = say!(language, "One run.", "一次运行。");
    if !has_property(run) {
        let detail = say!(language, "There is no property to check.", "还没有要检查的性质。");
        return Status::new(CheckResult::NoProperty, headline, detail);
    }
    let advice = say!(
        language,
        "To search for a failure, add the line `run: counterexample`.",
        "要搜索反例，请加一行 `run: counterexample`。"
    );
    Status::new(CheckResult::Shown, headline, if fixes.is_empty() { advice } else { fixes })
}

/// Counts the fixes that work, if there are fixes.
fn of_fixes(what_ifs: &[Alternative], language: Language) -> Option<String> {
    let statuses: Vec<_> = what_ifs.iter().filter_map(|it| Some(it.fix.as_ref()?.status)).collect();
    let count = |status| statuses.iter().filter(|it| **it == status).count();
    let (total, working, failing) =
        (statuses.len(), count(VerdictStatus::Holds), count(VerdictStatus::Violated));
    let unproved = total - working - failing;
    let number = |count: usize| NUMBERS.get(count).copied().unwrap_or("Many");

    let result = match (total, working) {
        (0, _) => return None,
        (1, 1) => say!(language, "The fix works.", "修复有效。"),
        (1, _) if failing == 1 => say!(language, "The fix fails too.", "修复之后仍然出错。"),
        _ if failing == total => say!(language, "No fix works.", "这些修复都无效。"),
        (_, 0) => return Some(say!(language, "No fix is proved.", "这些修复都未得到证明。")),
        _ if working == total => say!(language, "Every fix works.", "每种修复都有效。"),
        _ => {
            let verb = if working == 1 { "works" } else { "work" };
            match language {
                Language::English => {
                    format!("{} of {} fixes {verb}.", number(working), number(total).to_lowercase())
                }
                Language::Chinese => format!("{total} 种修复中有 {working} 种有效。"),
            }
        }
    };
    let doubt = match (unproved, language) {
        (0, _) => String::new(),
        (_, Language::Chinese) => format!("另有 {unproved} 种未得到证明。"),
        (1, _) => "One is not proved.".to_owned(),
        _ => format!("{} are not proved.", number(unproved)),
    };
    Some(join_sentences(&[&result, &doubt], language))
}
