//! Exports a run as plain text, one line per event.

use super::{RunReport, milliseconds, single_line};
use bivalent_wire::RunView;
use bivalent_wire::say;
use bivalent_wire::view::trace::BRANCH_TIMESTAMPS;

/// Returns the run's title, its events and its current verdicts.
pub fn render_text(report: &RunReport) -> String {
    let language = report.language;
    let RunView { title, about, link, properties, digest, step, .. } = &report.view;
    let rules = report.view.broken_rules.iter().map(|rule| format!("{}\n", rule.title));
    let mut text = format!("{title}\n{}{about}\n{link}\n\n", rules.collect::<String>());
    let steps = report.view.step.to_string().len();
    let times = milliseconds(report.view.now).len();
    for event in &report.events {
        let at = event.step;
        let time = milliseconds(event.time);
        let what = single_line(&event.text);
        let stamp = report.timestamps.format_label(event).map_or_default(|it| it + "  ");
        text += &format!("{at:>steps$}  {time:>times$} ms  {stamp}{what}\n");
        if let Some(note) = report.note(at) {
            let indent = " ".repeat(steps + times + 7);
            let note = single_line(note);
            text += &say!(language, "{indent}Note: {note}\n", "{indent}备注：{note}\n");
        }
    }
    if report.timestamps.is_any_shown() && report.view.outline.has_branches() {
        text.extend(["\n", BRANCH_TIMESTAMPS.say(language), "\n"]);
    }
    text += &say!(
        language,
        "\nAt step {step} (digest {digest}):\n",
        "\n第 {step} 步（摘要 {digest}）：\n",
    );
    for property in properties {
        let title = &property.title;
        let verdict = property.shown_verdict_title(language);
        let why = &property.why;
        text += &say!(language, "{title}: {verdict}. {why}\n", "{title}：{verdict}。{why}\n");
    }
    text
}
