//! The step-by-step account below a replicated log.

use crate::components::{Mark, icons};
use crate::context::Page;
use crate::state::{SelectionAction, Shared, Thing};
use crate::texts;
use bivalent_wire::{AccountView, ChapterView, LineView, View};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct LedgerProps {
    pub view: Shared<View>,
}

/// A button with a process's name that selects the process. Byzantine processes get an icon.
pub fn who(page: &Page, props: &LedgerProps, id: u32) -> Html {
    let process = props.view.processes.get(id as usize);
    let is_traitor = process.is_some_and(|process| process.traitor);
    let session = page.session.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        session.dispatch(SelectionAction::Choose(Thing::Process(id)))
    });
    html! {
        <button type="button" class={classes!("text-link", "who")} {onclick}>
            if is_traitor { { icons::traitor() }<span class="hidden">{ texts::TRAITOR.say(page.language) }{ " " }</span> }
            { props.view.name(id) }
        </button>
    }
}

/// The protocol's summary of the current activity, in sections.
pub fn story(page: &Page, props: &LedgerProps, account: &AccountView) -> Html {
    let line = |line: &LineView| {
        html! {
            <li class={classes!(line.who.is_none().then_some("plain-line"))}>
                if let Some(id) = line.who { { who(page, props, id) } }
                <span>
                    if let Some(value) = line.mark { <Mark {value} /> }
                    { &line.text }
                </span>
            </li>
        }
    };
    let part = |chapter: &ChapterView| {
        html! {
            <li key={chapter.title.clone()}>
                <h4>{ &chapter.title }</h4>
                <ul class="plain account-lines">{ for chapter.lines.iter().map(line) }</ul>
            </li>
        }
    };
    html! {
        <section class="account" aria-label={account.title.clone()}>
            <h3>{ &account.title }</h3>
            <ol class="plain">{ for account.parts.iter().map(part) }</ol>
        </section>
    }
}
