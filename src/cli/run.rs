//! `run`: replays a link up to a step.

use super::look::look;
use super::{Format, Outcome, Report, text};
use bivalent_playground::{Link, LinkError, MAX_STEPS, Opened, start};
use bivalent_wire::fragment::Fragment;
use bivalent_wire::say;
use bivalent_wire::words::Language;
use bivalent_wire::{ChapterView, Field, Lane, LineView, ProcessView, View};

/// The number of steps to run if neither the link nor an option gives one.
pub const STEPS: u32 = 1000;
/// The maximum number of witness steps printed.
const MAX_WITNESS: usize = 8;

#[derive(clap::Args)]
pub struct Arguments {
    /// The run: a URL or the part after its #
    link: String,
    /// The step to stop at [default: the link's `at`, or else the end of the run, up to step 1000]
    #[arg(long, value_name = "STEP", value_parser = text::steps)]
    to: Option<u32>,
    #[command(flatten)]
    format: Format,
}

/// Reports the run at the requested step.
pub fn run(arguments: &Arguments, language: Language) -> Outcome {
    let link = match Link::read(&arguments.link) {
        Err(LinkError::Overlay { .. } | LinkError::History) if arguments.to.is_none() => {
            return look(Opened::open(&arguments.link)?, &arguments.format, language);
        }
        link => link?,
    };
    let named = arguments.to.or_else(|| named_step(&arguments.link, &link));
    let (to, asked) = (named.unwrap_or(STEPS), named.is_some());
    let mut session = start(link)?;
    session.seek(to);
    let view = session.view(language);
    let remarks: Vec<String> = how_far(&view, to, asked, language).into_iter().collect();
    report(&view, remarks, &arguments.format, language)
}

/// Returns the link's `at`, if it has one. Only the raw `text` distinguishes `at=0` from a missing
/// `at`.
pub fn named_step(text: &str, link: &Link) -> Option<u32> {
    let has_field = |fragment: Fragment| fragment.fields().any(|(key, _)| key == "at");
    Fragment::read(text).is_ok_and(has_field).then_some(link.scenario.at)
}

/// Formats a run as text or JSON.
pub fn report(view: &View, remarks: Vec<String>, format: &Format, language: Language) -> Outcome {
    Ok(match format.json {
        true => Report { text: text::json(view)?, remarks, code: 0 },
        false => {
            let remarks = remarks.iter().map(|remark| format!("\n{remark}\n"));
            let text = remarks.fold(summary(view, language), |text, remark| text + &remark);
            Report { text, ..Report::default() }
        }
    })
}

/// Returns a notice if the step shown is the last one or is not a requested one.
fn how_far(view: &View, to: u32, asked: bool, language: Language) -> Option<String> {
    let step = view.step;
    if step >= MAX_STEPS {
        return Some(say!(
            language,
            "This is step {step}, the last that a run can have here. It would go on.",
            "这是第 {step} 步，也是这里一次运行所能有的最后一步；它本可继续。",
        ));
    }
    if step < to && asked {
        return Some(say!(
            language,
            "The run ends at step {step}; step {to} was asked for.",
            "运行在第 {step} 步结束；要求的是第 {to} 步。",
        ));
    }
    if view.quiescent {
        return Some(say!(language, "The run ends at step {step}.", "运行在第 {step} 步结束。"));
    }
    (!asked).then(|| {
        say!(
            language,
            "The link names no step, so this is step {step}; more follow. Give another by --to.",
            "链接没有指定步，因此显示第 {step} 步；之后还有。可用 --to 指定。",
        )
    })
}

fn summary(view: &View, language: Language) -> String {
    let View { title, protocol, link, step, digest, happened, under_way, .. } = view;
    let now = text::milliseconds(view.now);
    let rules = view.broken_rules.iter().map(|rule| format!("{}\n", rule.title));
    let rules: String = rules.collect();
    let mut text = say!(
        language,
        "{title} ({protocol})\n{rules}{link}\n\nstep {step}, {now}, digest {digest}\n{happened}\n",
        "{title}（{protocol}）\n{rules}{link}\n\n第 {step} 步，{now}，摘要 {digest}\n{happened}\n",
    );
    let lanes: Vec<Vec<String>> = view.lanes.iter().map(|it| lane(it, language)).collect();
    text += &format!("\n{}", text::columns(0, &lanes));
    let processes: Vec<Vec<String>> =
        view.processes.iter().map(|it| process(it, language)).collect();
    text += &format!("\n{}", text::columns(0, &processes));
    text += &say!(language, "messages in flight: {under_way}\n", "在途消息：{under_way}\n");
    // If logs can diverge, also print which processes could be elected and which entries can be
    // lost.
    if let (Some(ledger), Some(account)) = (&view.ledger, &view.account)
        && ledger.parts
    {
        text.extend(account.parts.iter().map(chapter));
    }
    for warning in &view.warnings {
        text += &say!(language, "\nWarning: {warning}\n", "\n警告：{warning}\n");
    }
    text
}

fn chapter(ChapterView { title, lines }: &ChapterView) -> String {
    let line = |LineView { who, text, .. }: &LineView| match who {
        Some(p) => format!("  p{p}  {text}\n"),
        None => format!("  {text}\n"),
    };
    format!("\n{title}\n{}", lines.iter().map(line).collect::<String>())
}

fn lane(lane: &Lane, language: Language) -> Vec<String> {
    let Lane { title, verdict_title, why, witness, .. } = lane;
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
    vec![title.clone(), verdict_title.clone(), why]
}

fn process(process: &ProcessView, language: Language) -> Vec<String> {
    let ProcessView { name, status_title, glance, decided, .. } = process;
    let value = |Field { name, value, .. }: &Field| format!("{name} {value}");
    let decided = decided.map(|value| say!(language, "decided {value}", "已决定 {value}"));
    let glance = glance.iter().map(value).chain(decided);
    [name.clone(), status_title.clone()].into_iter().chain(glance).collect()
}
