//! The panels with a grid: a replicated log with the votes for one slot, or a protocol's own grid.
//! Both end with a summary of the current activity.

mod account;
mod grid;

pub use self::account::render_process_button;
pub use self::grid::{Grid, GridContent};

use self::account::{LogPanelProps, render_activity_summary};
use crate::components::fitted::shows_details;
use crate::components::{icons, on_set, step_tool, text_button};
use crate::context::{PageContext, use_page_context};
use crate::platform::viewport::use_is_narrow_layout;
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{CounterpartRun, LogEntryView, LogRowView, ReplicaView, ReplicatedLogView};
use yew::prelude::*;

const BEFORE: Phrase = phrase!("Previous sequence number", "上一个序号");
const AFTER: Phrase = phrase!("Next sequence number", "下一个序号");
const FOLLOW: Phrase = phrase!("Follow the request in progress", "跟随正在处理的请求");
const OTHER_PROTOCOL: Phrase =
    phrase!("The same scenario under other rules: ", "同一场景，换一种规则：");

/// Shows the replicas' logs, the votes for the selected log slot and a summary of the protocol's
/// activity.
#[component]
pub fn LogPanel(props: &LogPanelProps) -> Html {
    let page = &use_page_context();
    let is_narrow = use_is_narrow_layout();
    // The slot that the user selected. Without one, the slot in progress is shown.
    let chosen = use_state_eq(|| None::<u32>);
    let language = page.language;
    let view = &props.view;
    let Some(log) = &view.log else { return html! {} };
    let is_there = |index: &u32| log.rows.iter().any(|row| row.index == *index);
    let index = chosen.filter(is_there).or(log.focus).filter(is_there);
    let row = index.and_then(|index| log.rows.iter().find(|row| row.index == index));
    let state = page.session.state();
    let has_details = !state.is_simple();
    let has_room = !is_narrow && !state.layout.is_presenting();
    let shows_votes = has_details || (shows_details(&state) && has_room);
    // With only two phases, the grid already shows them.
    let row = row.filter(|_| shows_votes && log.stages.len() > 2);
    html! {
        <section class="panel ledger" tabindex="0" aria-label={log.title.clone()}>
            <Grid content={GridContent::Log(log.clone())} look={props.look} has_menus=true />
            if let Some(row) = row {
                { head(page, log, row, &chosen) }
                <Grid content={GridContent::Certificates(log.clone(), row.clone())} look={props.look} has_menus=true />
                if has_details {
                    { for log.holders.iter().zip(&row.cells).filter_map(|(replica, cell)| note(page, props, replica, cell)) }
                }
            }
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
    let summary = props.view.summary.as_ref().filter(|_| !page.session.state().is_simple());
    html! {
        <section class="panel ledger" tabindex="0" aria-label={grid.title.clone()}>
            <Grid content={GridContent::Own(grid.clone(), props.focus.clone())} look={props.look} has_menus=true />
            if let Some(summary) = summary { { render_activity_summary(page, props, summary) } }
        </section>
    }
}

fn slot_title(index: u32, language: Language) -> String {
    say!(language, "Sequence number {index}", "序号 {index}")
}

/// The selected slot and its request, with buttons for the previous and next slot.
fn head(
    page: &PageContext,
    log: &ReplicatedLogView,
    row: &LogRowView,
    chosen: &UseStateHandle<Option<u32>>,
) -> Html {
    let language = page.language;
    let to = |index: Option<u32>, icon: Html, label: Phrase| {
        step_tool(icon, label.say(language), index.map(|_| on_set(chosen, index)))
    };
    let indices = || log.rows.iter().map(|row| row.index);
    let before = indices().filter(|index| *index < row.index).max();
    let after = indices().filter(|index| *index > row.index).min();
    let known = |cell: &&LogEntryView| cell.what.is_some();
    let what = row.cells.iter().filter(known).max_by_key(|cell| cell.stage);
    html! {
        <div class="ledger-head">
            { to(before, icons::step_back(), BEFORE) }
            <h3 aria-live="off">
                { slot_title(row.index, language) }
                if let Some(cell) = what {
                    <span>{ cell.what.clone().unwrap_or_default() }</span>
                }
            </h3>
            { to(after, icons::step_forward(), AFTER) }
            if chosen.is_some() { { text_button("chip", FOLLOW.say(language), on_set(chosen, None)) } }
        </div>
    }
}

/// A replica's note about the selected slot, if any.
fn note(
    page: &PageContext,
    props: &LogPanelProps,
    replica: &ReplicaView,
    cell: &LogEntryView,
) -> Option<Html> {
    let text = cell.note.as_ref()?;
    Some(
        html! { <p class="quiet ledger-note">{ render_process_button(page, &props.view, replica.process) }{ " " }{ text }</p> },
    )
}
