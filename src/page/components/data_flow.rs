//! Shows the values and lines behind a program's violation.

use bivalent_wire::words::Language;
use bivalent_wire::{DataFlow, KeyLine, ReadVariable, ScriptView, Stop, say};
use yew::prelude::*;

fn data_flow(script: &ScriptView) -> Option<&DataFlow> {
    script.failure()?.data_flow.as_ref()
}

/// The notes that `www/editor.js` shows below lines.
#[derive(Clone, Default, PartialEq)]
pub struct LineNotes {
    /// Lines of `line:letter:text`. The property's line has no letter.
    pub encoded: String,
    /// The key line of the current step.
    pub current: Option<u32>,
}

impl LineNotes {
    /// Collects the key lines that have run up to `step`.
    pub fn new(script: &ScriptView, step: u32, language: Language) -> Self {
        let Some(flow) = data_flow(script) else { return Self::default() };
        let note = |KeyLine { step, line, text, .. }: &KeyLine| {
            let letter =
                script.stops.iter().position(|it| it.step == *step).map_or('·', Stop::letter);
            say!(
                language,
                "{line}:{letter}:Step {step}: {text}",
                "{line}:{letter}:第 {step} 步：{text}"
            )
        };
        let check = flow.check.iter().filter(|it| it.step <= step);
        let check = check.map(|it| format!("{}::{}", it.line, it.text));
        let notes = flow.lines.iter().filter(|it| it.step <= step).map(note).chain(check);
        let encoded = notes.map(|it| it.replace('\n', " ") + "\n").collect();

        let current = flow.check.iter().chain(&flow.lines).rfind(|it| it.step == step);
        Self { encoded, current: current.map(|it| it.line) }
    }
}

/// Quotes the key lines of a step.
pub fn quoted_lines(script: &ScriptView, step: u32, language: Language) -> Html {
    let all = data_flow(script).into_iter().flat_map(|flow| &flow.lines);
    let mut lines: Vec<_> = all.filter(|it| it.step == step).collect();
    lines.dedup_by_key(|it| it.line);
    let quote = |KeyLine { line, code, .. }: &KeyLine| {
        let number = say!(language, "line {line}", "第 {line} 行");
        html! { <span class="key-line"><span>{ number }</span>{ " " }<code translate="no">{ code }</code></span> }
    };
    lines.into_iter().map(quote).collect()
}

/// Lists the variables that violate the property, if that happens at `step`.
pub fn read_variables(script: &ScriptView, step: u32, language: Language) -> Option<Html> {
    let flow = data_flow(script).filter(|it| !it.variables.is_empty())?;
    flow.check.as_ref().filter(|it| it.step == step)?;
    let row = |ReadVariable { name, value, part, written }: &ReadVariable| {
        let written = match written {
            Some(step) => say!(language, "written at step {step}", "第 {step} 步写入"),
            None => say!(language, "initial value", "初值"),
        };
        let value = match value.split_once(part).filter(|(_, after)| !after.contains(part)) {
            Some((before, after)) => html! { <>{ before }<b>{ part }</b>{ after }</> },
            None => html! { { value } },
        };
        html! { <tr><th scope="row"><code translate="no">{ name }</code></th><td>{ value }</td><td class="quiet">{ written }</td></tr> }
    };
    let title = say!(language, "Read by the property", "性质读取的变量");
    Some(html! {
        <section class="panel read-variables" tabindex="0" aria-label={title.clone()}>
            <table><caption>{ title }</caption><tbody>{ for flow.variables.iter().map(row) }</tbody></table>
        </section>
    })
}
