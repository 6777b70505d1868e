//! `run`: replays the run that a scenario URL describes, up to a given step.

use super::program::{ProgramText, format_warnings};
use super::stepless::report_overlay_or_history;
use super::{CommandResult, OutputFormat, Report, text};
use bivalent_playground::{Document, Link, LinkError, MAX_STEPS, blocked_line, open_at_start};
use bivalent_wire::link::fragment::{LinkFragment, seal};
use bivalent_wire::words::Language;
use bivalent_wire::{OfferedSetting, Outcome, Proposal, say};
use bivalent_wire::{
    ProcessView, PropertyStatus, RunView, StateField, SummaryLineView, SummarySectionView,
};

/// The number of steps to run if neither the scenario URL nor an option gives one.
pub const DEFAULT_STEP_COUNT: u32 = 1000;
/// The maximum number of step numbers printed as evidence for a property's verdict.
const MAX_WITNESS: usize = 8;

#[derive(clap::Args)]
pub struct Arguments {
    /// The run: a URL, the part after its #, or a file
    pub link: String,
    /// The step to stop at [default: the link's `at`, or else the end of the run, up to step 1000]
    #[arg(long, value_name = "STEP")]
    to: Option<u32>,
    #[command(flatten)]
    format: OutputFormat,
}

/// Runs `bivalent run`: replays a scenario URL and reports the state at the requested step.
pub fn replay_run(
    arguments: &Arguments,
    program: Option<&ProgramText>,
    language: Language,
) -> CommandResult {
    let link = match Link::read(&arguments.link) {
        Err(LinkError::Overlay { .. } | LinkError::History) if arguments.to.is_none() => {
            let document = Document::open(&arguments.link)?;
            return report_overlay_or_history(document, &arguments.format, language);
        }
        link => link?,
    };
    let named = arguments.to.or_else(|| explicit_step(&arguments.link, &link));
    let to = named.unwrap_or(DEFAULT_STEP_COUNT);
    let asked = named.is_some();
    let mut session = open_at_start(link)?;
    session.seek(to);
    let view = session.view_so_far(language);
    let mut notices = Vec::from_iter(step_notice(&view, to, asked, language));
    notices.extend(blocked_line(&session).map(|line| {
        say!(
            language,
            "A task still waits for the lock on line {line} of the program.",
            "仍有任务在程序第 {line} 行等待锁。"
        )
    }));

    let mut report = report_run(&view, notices, &arguments.format, language)?;
    report.notices.extend(format_warnings(
        &session,
        program,
        &session.run_warnings(language),
        language,
    ));
    Ok(report)
}

/// Returns the step in the `at` field of a scenario URL, if it has that field. Only the raw `text`
/// distinguishes `at=0` from a missing `at`.
pub fn explicit_step(text: &str, link: &Link) -> Option<u32> {
    let has_field = |fragment: LinkFragment| fragment.fields().any(|(key, _)| key == "at");
    LinkFragment::read(text).is_ok_and(has_field).then_some(link.scenario.at)
}

/// Formats a run as text or JSON.
pub fn report_run(
    view: &RunView,
    notices: Vec<String>,
    format: &OutputFormat,
    language: Language,
) -> CommandResult {
    Ok(match format.json {
        true => Report { text: format_json(view, language)?, notices, code: 0 },
        false => {
            let notices = notices.iter().map(|remark| format!("\n{remark}\n"));
            let text = notices.fold(summary(view, language), |text, remark| text + &remark);
            Report { text, ..Report::default() }
        }
    })
}

/// Formats a view, in which the outcome has its whole text and its proposals are plain actions.
fn format_json(view: &RunView, language: Language) -> serde_json::Result<String> {
    let Some(outcome) = &view.outcome else { return text::format_json(view) };
    let mut flat = serde_json::to_value(outcome)?;
    flat["text"] = outcome.text(language).into();
    flat["remedy"] = outcome.remedy.as_ref().map(|remedy| remedy.act.clone()).into();
    flat["earlier"] = outcome.earlier.as_ref().map(with_step).into();
    // Converting the whole view to a `Value` would reorder its keys.
    let field = |json: &str| format!("\n\"outcome\": {}", json.trim_end()).replace('\n', "\n  ");
    let rest = text::format_json(&RunView { outcome: None, ..view.clone() })?;
    Ok(rest.replacen(&field("null"), &field(&text::format_json(&flat)?), 1))
}

/// Writes proposed actions as in a link: `4:crash.0`.
fn with_step(proposal: &Proposal) -> String {
    format!("{}:{}", proposal.step + 1, proposal.act)
}

fn format_outcome(outcome: &Outcome, language: Language) -> String {
    let mut text = format!("\n{}\n", outcome.text(language));
    if outcome.is_forecast || outcome.assumed.is_some() {
        text += &format!("{}\n", seal(&outcome.link));
    }
    if let Some(OfferedSetting { label, parameter }) = &outcome.setting {
        text += &say!(
            language,
            "Try: {label} ({parameter}=on)\n",
            "试一试：{label}（{parameter}=on）\n"
        );
    }
    for proposal in outcome.remedy.iter().chain(&outcome.earlier) {
        let (label, act) = (&proposal.label, with_step(proposal));
        text += &say!(language, "Try: {label} ({act})\n", "试一试：{label}（{act}）\n");
    }
    text
}

/// Returns a notice if the run has ended, has reached the step limit, or was stopped at the default
/// step.
fn step_notice(view: &RunView, to: u32, asked: bool, language: Language) -> Option<String> {
    let step = view.step;
    if step >= MAX_STEPS {
        return Some(say!(
            language,
            "This is step {step}, the step limit. The run has not ended.",
            "这是第 {step} 步，已达步数上限；运行尚未结束。",
        ));
    }
    if step < to && asked {
        return Some(say!(
            language,
            "The run ends at step {step}, before the requested step {to}.",
            "运行在第 {step} 步结束；要求的是第 {to} 步。",
        ));
    }
    if view.quiescent {
        return Some(say!(language, "The run ends at step {step}.", "运行在第 {step} 步结束。"));
    }
    (!asked).then(|| {
        say!(
            language,
            "The link specifies no step, so this is step {step}; the run continues. Choose a step with --to.",
            "链接没有指定步，因此显示第 {step} 步；之后还有。可用 --to 指定。",
        )
    })
}

fn summary(view: &RunView, language: Language) -> String {
    let RunView { title, protocol, link, step, digest, happened, in_flight, .. } = view;
    let link = seal(link);
    let now = text::format_milliseconds(view.now);
    let rules = view.broken_rules.iter().map(|rule| format!("{}\n", rule.title));
    let rules: String = rules.collect();
    let mut text = say!(
        language,
        "{title} ({protocol})\n{rules}{link}\n\nstep {step}, {now}, digest {digest}\n{happened}\n",
        "{title}（{protocol}）\n{rules}{link}\n\n第 {step} 步，{now}，摘要 {digest}\n{happened}\n",
    );
    text.extend(view.conclusion.iter().chain(&view.outcome).map(|it| format_outcome(it, language)));
    let properties: Vec<Vec<String>> =
        view.properties.iter().map(|it| property_row(it, language)).collect();
    text += &format!("\n{}", text::align_columns(0, &properties));
    text += &super::cause::format(view.script.failure().filter(|it| it.step <= *step), language);
    let processes: Vec<Vec<String>> =
        view.processes.iter().map(|it| process_row(it, view, language)).collect();
    text += &format!("\n{}", text::align_columns(0, &processes));
    text += &say!(language, "messages in flight: {in_flight}\n", "在途消息：{in_flight}\n");
    // The summary is printed if it answers questions, such as which log entries can be lost.
    let sections = view.summary.iter().flat_map(|summary| &summary.parts);
    text.extend(sections.filter(|it| it.answer.is_some()).map(format_chapter));
    for warning in &view.warnings {
        text += &say!(language, "\nWarning: {warning}\n", "\n警告：{warning}\n");
    }
    text
}

fn format_chapter(SummarySectionView { title, answer, lines }: &SummarySectionView) -> String {
    let line = |SummaryLineView { who, text, .. }: &SummaryLineView| match who {
        Some(p) => format!("  p{p}  {text}\n"),
        None => format!("  {text}\n"),
    };
    let answer = answer.as_ref().map_or_default(|answer| format!(" {answer}"));
    format!("\n{title}{answer}\n{}", lines.iter().map(line).collect::<String>())
}

fn property_row(property: &PropertyStatus, language: Language) -> Vec<String> {
    let PropertyStatus { title, why, witness, .. } = property;
    let mut why = why.clone();
    if !witness.is_empty() {
        let shown: Vec<String> =
            witness.iter().take(MAX_WITNESS).map(ToString::to_string).collect();
        let between = say!(language, ", ", "、");
        let more =
            if witness.len() > MAX_WITNESS { between.clone() + "…" } else { String::new() };
        let steps = shown.join(&between) + &more;
        why += &say!(language, " (steps {steps})", "（第 {steps} 步）");
    }
    vec![title.clone(), property.shown_verdict_title(language), why]
}

fn process_row(process: &ProcessView, view: &RunView, language: Language) -> Vec<String> {
    let ProcessView { name, status_title, glance, decided, .. } = process;
    let value = |StateField { title, value, .. }: &StateField| format!("{title} {value}");
    let decided = decided.map(|value| view.value_name(value));
    let decided = decided.map(|value| say!(language, "decided {value}", "已决定 {value}"));
    let mut glance: Vec<String> = glance.iter().map(value).chain(decided).collect();
    glance.dedup();
    [name.clone(), status_title.clone()].into_iter().chain(glance).collect()
}
