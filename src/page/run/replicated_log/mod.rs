//! The panels with a grid: a replicated log, or a protocol's own grid.
//! Both end with a summary of the current activity.

mod account;
mod grid;

pub use self::account::render_process_button;
pub use self::grid::{Grid, GridContent};

use self::account::{LogPanelProps, render_activity_summary};
use crate::context::use_page_context;
use bivalent_wire::words::Phrase;
use bivalent_wire::{CounterpartRun, phrase};
use yew::prelude::*;

const OTHER_PROTOCOL: Phrase =
    phrase!("The same scenario under other rules: ", "同一场景，换一种规则：");

/// Shows the replicas' logs and a summary of the protocol's activity.
#[component]
pub fn LogPanel(props: &LogPanelProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let view = &props.view;
    let Some(log) = &view.log else { return html! {} };
    let has_details = !page.session.state().shows_card();
    html! {
        <section class="panel ledger" tabindex="0" aria-label={log.title.clone()}>
            <Grid content={GridContent::Log(log.clone())} look={props.look} has_menus=true />
            if let Some(CounterpartRun { title, link, .. }) = view.beside.as_ref().filter(|_| has_details) {
                <p class="quiet">{ OTHER_PROTOCOL.say(language) }<a href={link.clone()}>{ title }</a></p>
            }
            if let Some(summary) = view.summary.as_ref().filter(|_| has_details) { { render_activity_summary(page, props, summary) } }
        </section>
    }
}

/// Shows the protocol's own grid and its summary of what can happen now.
#[component]
pub fn GridPanel(props: &LogPanelProps) -> Html {
    let page = &use_page_context();
    let Some(grid) = &props.view.grid else { return html! {} };
    let summary = props.view.summary.as_ref().filter(|_| !page.session.state().shows_card());
    html! {
        <section class="panel ledger" tabindex="0" aria-label={grid.title.clone()}>
            <Grid content={GridContent::Own(grid.clone(), props.focus.clone())} look={props.look} has_menus=true />
            if let Some(summary) = summary { { render_activity_summary(page, props, summary) } }
        </section>
    }
}
