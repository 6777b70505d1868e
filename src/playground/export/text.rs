//! Exports a run as plain text, one line per event.

use super::{Told, line, milliseconds};
use bivalent_wire::View;
use bivalent_wire::say;

/// Returns the run's title, its events and its current verdicts.
pub fn text(told: &Told) -> String {
    let (language, View { title, about, link, lanes, digest, step, .. }) =
        (told.language, &told.view);
    let rules = told.view.broken_rules.iter().map(|rule| format!("{}\n", rule.title));
    let mut text = format!("{title}\n{}{about}\n{link}\n\n", rules.collect::<String>());
    let steps = told.view.step.to_string().len();
    let times = milliseconds(told.view.now).len();
    for event in &told.events {
        let (at, time, what) = (event.step, milliseconds(event.time), line(&event.text));
        text += &format!("{at:>steps$}  {time:>times$} ms  {what}\n");
        if let Some(note) = told.note(at) {
            let (indent, note) = (" ".repeat(steps + times + 7), line(note));
            text += &say!(language, "{indent}Note: {note}\n", "{indent}备注：{note}\n");
        }
    }
    text += &say!(
        language,
        "\nAt step {step} (digest {digest}):\n",
        "\n第 {step} 步（摘要 {digest}）：\n",
    );
    for lane in lanes {
        let (title, verdict, why) = (&lane.title, &lane.verdict_title, &lane.why);
        text += &say!(language, "{title}: {verdict}. {why}\n", "{title}：{verdict}。{why}\n");
    }
    text
}
