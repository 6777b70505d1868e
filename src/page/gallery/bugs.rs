//! The injected bugs of the open document, and the buttons that inject and remove them.

use crate::context::PageContext;
use crate::state::Document;
use bivalent_wire::navigation::catalog::Bug;
use bivalent_wire::words::Phrase;
use bivalent_wire::{Command, InjectedBug, phrase, say};
use yew::prelude::*;

const SWITCH_OFF: Phrase = phrase!("Switch clause off", "关闭条件");
const SWITCH_ON: Phrase = phrase!("Switch clause on", "恢复条件");
const ADD: Phrase = phrase!("Add bug", "加入缺陷");
const REMOVE: Phrase = phrase!("Remove bug", "移除缺陷");

/// Returns each bug of a document: the parameter, its value, and the value that removes the bug.
pub fn injected_bugs(document: &Document) -> Vec<[String; 3]> {
    let (bugs, parameters) = match document {
        Document::Run(view) => (&view.broken_rules, &view.parameters),
        Document::Overlay(overlay) => (&overlay.view.broken_rules, &overlay.view.parameters),
        Document::History(_) => return Vec::new(),
    };
    let setting = |bug: &InjectedBug| {
        let parameter = parameters.iter().find(|it| it.name == bug.parameter)?;
        Some([bug.parameter.clone(), parameter.value.clone(), bug.restored.clone()])
    };
    bugs.iter().filter_map(setting).collect()
}

/// Renders the button that injects a bug into the user's run, or removes it if it is among `injected`.
pub fn toggle_button(page: &PageContext, bug: &Bug, injected: &[[String; 3]]) -> Html {
    let is_this =
        |[parameter, value, _]: &&[String; 3]| (parameter, value) == (&bug.parameter, &bug.value);
    let state = page.session.state();
    let is_clause = state.rules().is_some_and(|rules| rules.switch(&bug.value).is_some());
    let (add, remove) = if is_clause { (SWITCH_OFF, SWITCH_ON) } else { (ADD, REMOVE) };
    let (label, value) = match injected.iter().find(is_this) {
        Some([_, _, restored]) => (remove, restored),
        None => (add, &bug.value),
    };

    let setting = Command::Set { parameter: bug.parameter.clone(), value: value.clone() };
    let onclick = page.session.callback(move |session| {
        session.return_to_picture();
        session.execute_command(setting.clone());
    });

    let (label, title) = (label.say(page.language), &bug.title);
    let name = say!(page.language, "{label}: {title}", "{label}：{title}");
    html! { <button type="button" class="text-link" aria-label={name} {onclick}>{ label }</button> }
}
