//! The summary of the protocol's current activity, shown below the replicated log.

use crate::components::{icons, optional_badge, subheading};
use crate::context::PageContext;
use crate::run::menu::floating::open_menu_at;
use crate::state::{IdentityRc, Selection};
use crate::texts;
use bivalent_draw::Look;
use bivalent_wire::{RunView, SummaryLineView, SummarySectionView, SummaryView};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct LogPanelProps {
    pub view: IdentityRc<RunView>,
    pub look: Look,
    /// The steps whose cells are highlighted.
    #[prop_or_default]
    pub focus: Vec<u32>,
}

/// A button with a process's name that opens its menu. Byzantine processes get an icon.
pub fn render_process_button(page: &PageContext, view: &RunView, id: u32) -> Html {
    let process = view.processes.get(id as usize);
    let is_byzantine = process.is_some_and(|process| process.is_byzantine);
    let session = page.session.clone();
    let onclick = move |event: MouseEvent| open_menu_at(&session, Selection::Process(id), &event);
    html! {
        <button type="button" class={classes!("text-link", "who")} {onclick}>
            if is_byzantine { { icons::byzantine() }<span class="hidden">{ texts::BYZANTINE_LABEL.say(page.language) }{ " " }</span> }
            <span translate="no">{ view.name(id) }</span>
        </button>
    }
}

/// The protocol's summary of the current activity, in sections.
pub fn render_activity_summary(
    page: &PageContext,
    props: &LogPanelProps,
    account: &SummaryView,
) -> Html {
    let line = |line: &SummaryLineView| {
        html! {
            <li>
                if let Some(id) = line.who { { render_process_button(page, &props.view, id) } }
                <span>
                    { optional_badge(line.mark) }
                    { &line.text }
                </span>
            </li>
        }
    };
    let part = |chapter: &SummarySectionView| {
        let lines =
            html! { <ul class="plain account-lines">{ for chapter.lines.iter().map(line) }</ul> };
        html! {
            <li key={chapter.title.clone()}>
                if let Some(answer) = &chapter.answer {
                    <details><summary><span>{ &chapter.title }</span>{ " " }<b>{ answer }</b></summary>{ lines }</details>
                } else {
                    <h4>{ &chapter.title }</h4>{ lines }
                }
            </li>
        }
    };
    html! {
        <section class="account" aria-label={account.title.clone()}>
            { subheading(&account.title) }
            <ol class="plain">{ for account.parts.iter().map(part) }</ol>
        </section>
    }
}
