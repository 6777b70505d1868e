//! The row of actions above the panes, and the buttons that all documents have in it.

use super::{icon_button, icons, labelled, plain_button};
use crate::context::PageContext;
use crate::platform::focus;
use crate::state::PageState;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Command, InjectedBug, phrase};
use yew::prelude::*;

pub const ACTIONS: Phrase = phrase!("Actions", "操作");
const REMOVE: Phrase = phrase!("Remove the bug", "移除缺陷");

pub fn action_row(language: Language, buttons: Html) -> Html {
    html! { <div class="actions" role="group" aria-label={ACTIONS.say(language)}>{ buttons }</div> }
}

pub fn action_button(icon: Html, label: String, onclick: Callback<MouseEvent>) -> Html {
    plain_button("button action", labelled(icon, &label), true, onclick)
}

/// Renders the injected bugs, each with a button that removes it. A lesson controls its bugs itself,
/// and they may give away the answer to a question.
pub fn bug_buttons(page: &PageContext, state: &PageState, bugs: &[InjectedBug]) -> Html {
    let is_free = state.course.open_lesson.is_none();
    if state.course.has_unanswered_question() {
        return Html::default();
    }
    let bug = |bug: &InjectedBug| {
        let restore =
            Command::Set { parameter: bug.parameter.clone(), value: bug.restored.clone() };
        let onclick = page.session.callback(move |session| {
            session.execute_command(restore.clone());
            focus::pass_to(".actions > :last-child");
        });
        html! {
            <p class="broken-rule" title={bug.title.clone()}>
                { icons::bug() }<span>{ &bug.title }</span>
                if is_free { { icon_button(icons::close(), REMOVE.say(page.language), onclick) } }
            </p>
        }
    };
    bugs.iter().map(bug).collect()
}
