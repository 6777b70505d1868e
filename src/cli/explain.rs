//! `explain`: describes a scenario URL field by field.

use super::{CommandResult, Report, text};
use bivalent_playground::{Link, LinkError, Session, open_at_start};
use bivalent_wire::link::fragment::{LinkEncoding, LinkFragment};
use bivalent_wire::say;
use bivalent_wire::words::Language;
use bivalent_wire::{ParameterView, RunView};

#[derive(clap::Args)]
pub struct Arguments {
    /// The link to explain: a URL, the part after its #, or a file
    pub link: String,
}

/// Explains each field of a scenario URL, and reports whether a replay still matches the state
/// digests stored in the URL.
pub fn explain_link(arguments: &Arguments, language: Language) -> CommandResult {
    let link = Link::read(&arguments.link)?;
    let plain = default_link(&link)?;
    let defaults = open_at_start(plain.clone())?.view(language);
    let mut session = open_at_start(link.clone())?;
    let checks = checks(&link, session.as_mut(), language);
    session.seek(link.scenario.at);
    let view = session.view(language);
    let parts = [
        identity(&arguments.link, &link, &view, &defaults, language),
        parameters(&link, &plain, &view, language),
        interventions(&link, session.as_mut(), language),
        at(&link, &view, language),
        checks,
        notes(&view, language),
        lengths(&link, language),
    ];
    Ok(Report { text: parts.join("\n"), ..Report::default() })
}

/// Returns a scenario link for the protocol of `link`, with default settings.
fn default_link(link: &Link) -> Result<Link, LinkError> {
    Link::read(&bivalent_playground::plain_link(link.scenario.protocol))
}

fn identity(
    given: &str,
    link: &Link,
    view: &RunView,
    defaults: &RunView,
    language: Language,
) -> String {
    let is_packed = LinkFragment::read(given).is_ok_and(|it| it.form == LinkEncoding::Packed);
    let version = match is_packed {
        true => say!(language, "version: 1, packed", "版本：1，压缩形式"),
        false => say!(language, "version: 1, readable", "版本：1，可读形式"),
    };
    let RunView { protocol, title, about, .. } = defaults;
    let mut text = say!(
        language,
        "{version}\nprotocol: {title} ({protocol}). {about}\n",
        "{version}\n协议：{title}（{protocol}）。{about}\n",
    );
    if let Some(name) = &link.scenario.name {
        // If the link names a scenario that is not built in, the view has the protocol's title.
        let what = match view.title == *title {
            true => say!(language, "not a built-in scenario", "不是内置场景"),
            false => format!("{}. {}", view.title, view.about),
        };
        text += &say!(language, "scenario: {name}: {what}\n", "场景：{name}：{what}\n");
    }
    text
}

fn parameters(link: &Link, plain: &Link, view: &RunView, language: Language) -> String {
    let row = |parameter: &ParameterView| {
        // The view abbreviates a choice to its first word. The link has the full value.
        let full_value = |link: &Link| link.scenario.common(&parameter.name);
        let (now, default_value) = match full_value(link).is_empty() {
            true => (parameter.value.clone(), parameter.usual.clone()),
            false => (full_value(link), full_value(plain)),
        };
        let state = match now == default_value {
            true => say!(language, "default", "默认"),
            false => say!(language, "set; default {default_value}", "已设置；默认 {default_value}"),
        };
        let is_plain = parameter.options.is_empty() && !parameter.per_mille;
        let words = parameter.words(&parameter.value);
        let words = match (is_plain, language) {
            (true, _) => String::new(),
            (false, Language::English) => format!(" Here: {words}."),
            (false, Language::Chinese) => format!("此处：{words}。"),
        };
        // The title explains special values, as in `f (0: as many as fit)`.
        let title = match (parameter.title == parameter.name, language) {
            (true, _) => String::new(),
            (false, Language::English) => format!("{}: ", parameter.title),
            (false, Language::Chinese) => format!("{}：", parameter.title),
        };
        let help = title + &parameter.help + &words;
        vec![format!("{}={now}", parameter.name), state, help]
    };
    let rows: Vec<Vec<String>> = view.parameters.iter().map(row).collect();
    let crashes = &view.crashes_title;
    let text = say!(language, "parameters:\n", "参数：\n") + &text::align_columns(2, &rows);
    text + &say!(language, "  failure model: {crashes}\n", "  故障模型：{crashes}\n")
}

/// Lists the user actions, such as injected faults, in a scenario link. Those after the current
/// step are replayed too, because their effect is only known from the replay.
fn interventions(link: &Link, session: &mut Session, language: Language) -> String {
    let interventions = &link.scenario.interventions;
    let Some(last) = interventions.last() else {
        return say!(language, "interventions: none\n", "干预：无\n");
    };
    session.seek(last.step.max(link.scenario.at));
    let mut rows = Vec::new();
    for intervention in interventions {
        let step = intervention.step;
        let text = match session.events(step, step + 1, language).events.into_iter().next() {
            Some(event) => event.text,
            None => say!(language, "the run ends before this step", "运行在此之前结束"),
        };
        rows.push(vec![intervention.to_string(), text]);
    }
    let text = say!(language, "interventions, by step:\n", "干预（按步）：\n");
    text + &text::align_columns(2, &rows)
}

fn at(link: &Link, view: &RunView, language: Language) -> String {
    let at = link.scenario.at;
    let step = view.step;
    let now = text::format_milliseconds(view.now);
    if step < at {
        return say!(
            language,
            "at: {at}; but the run ends at step {step}, {now}\n",
            "当前步：{at}；但运行在第 {step} 步（{now}）结束\n",
        );
    }
    match at {
        0 => say!(language, "at: 0, the start\n", "当前步：0，即开头\n"),
        _ => say!(language, "at: {at}, {now}\n", "当前步：{at}，{now}\n"),
    }
}

fn checks(link: &Link, session: &mut Session, language: Language) -> String {
    if link.checks.is_empty() {
        return say!(language, "check digests: none\n", "校验摘要：无\n");
    }
    let row = |(step, expected): (u32, u16)| {
        session.seek(step);
        let here = session.digest() as u16;
        let judgement = if session.current_step() < step {
            let at = session.current_step();
            say!(language, "the replay ends at step {at}", "重放在第 {at} 步结束")
        } else if here == expected {
            say!(language, "matches the replay", "与重放一致")
        } else {
            say!(language, "differs: the replay has {here:04x}", "不一致：重放得到 {here:04x}")
        };
        vec![say!(language, "step {step}", "第 {step} 步"), format!("{expected:04x}"), judgement]
    };
    let rows: Vec<Vec<String>> = link.checked_steps().map(row).collect();
    say!(language, "check digests:\n", "校验摘要：\n") + &text::align_columns(2, &rows)
}

fn notes(view: &RunView, language: Language) -> String {
    if view.notes.is_empty() {
        return say!(language, "notes: none\n", "注释：无\n");
    }
    let row = |note: &bivalent_wire::StepNote| {
        let step = note.step;
        vec![say!(language, "step {step}", "第 {step} 步"), text::replace_controls(&note.text)]
    };
    let rows: Vec<Vec<String>> = view.notes.iter().map(row).collect();
    say!(language, "notes:\n", "注释：\n") + &text::align_columns(2, &rows)
}

fn lengths(link: &Link, language: Language) -> String {
    let readable = link.write().len();
    let packed = link.write_as(LinkEncoding::Packed).len();
    say!(
        language,
        "length: {readable} characters readable, {packed} packed\n",
        "长度：可读形式 {readable} 个字符，压缩形式 {packed} 个字符\n",
    )
}
