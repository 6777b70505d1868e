//! The replicated log panel: the log grid, the votes for one log slot, and a summary of the current
//! activity.

mod account;
mod grid;

pub use self::account::render_process_button;
pub use self::grid::LogGrid;

use self::account::{LogPanelProps, render_activity_summary};
use crate::components::icons;
use crate::context::{PageContext, use_page_context};
use crate::state::{Selection, SelectionAction};
use crate::texts;
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{
    CounterpartRun, LogEntryView, LogRowView, QuorumProgress, ReplicaView, ReplicatedLogView,
};
use yew::prelude::*;

const BEFORE: Phrase = phrase!("Previous sequence number", "上一个序号");
const AFTER: Phrase = phrase!("Next sequence number", "下一个序号");
const FOLLOW: Phrase = phrase!("Follow the request in progress", "跟随正在处理的请求");
const OTHER_PROTOCOL: Phrase =
    phrase!("The same scenario under other rules: ", "同一场景，换一种规则：");
const WATER_MARKS: Phrase = phrase!("water marks", "水位");
const REACHED: Phrase = phrase!("reached", "已到达");
const NOT_YET: Phrase = phrase!("not yet", "尚未");

/// Shows the replicas' logs, the votes for the selected log slot and a summary of the protocol's
/// activity.
#[component]
pub fn LogPanel(props: &LogPanelProps) -> Html {
    let page = &use_page_context();
    // The slot that the user selected. Without one, the slot in progress is shown.
    let chosen = use_state_eq(|| None::<u32>);
    let language = page.language;
    let view = &props.view;
    let Some(ledger) = &view.ledger else { return html! {} };
    let is_there = |place: &u32| ledger.rows.iter().any(|row| row.place == *place);
    let place = chosen.filter(is_there).or(ledger.focus).filter(is_there);
    let row = place.and_then(|place| ledger.rows.iter().find(|row| row.place == place));
    let choose = {
        let chosen = chosen.setter();
        Callback::from(move |place| chosen.set(place))
    };
    let session = page.session.clone();
    let onselect = move |id| session.dispatch(SelectionAction::Select(Selection::Process(id)));
    // With only two phases, the grid already shows them.
    let row = row.filter(|_| ledger.stages.len() > 2);
    html! {
        <section class="panel ledger" tabindex="0" aria-label={ledger.title.clone()}>
            <LogGrid log={ledger.clone()} onselect={Callback::from(onselect)} />
            if let Some(row) = row {
                { head(page, ledger, row, chosen.is_some(), &choose) }
                { phases(page, props, ledger, row) }
            }
            if let Some(CounterpartRun { title, link, .. }) = &view.beside {
                <p class="quiet">{ OTHER_PROTOCOL.say(language) }<a href={link.clone()}>{ title }</a></p>
            }
            if let Some(account) = &view.account { { render_activity_summary(page, props, account) } }
        </section>
    }
}

fn slot_title(place: u32, language: Language) -> String {
    say!(language, "Sequence number {place}", "序号 {place}")
}

/// The selected slot and its request, with buttons for the previous and next slot.
fn head(
    page: &PageContext,
    ledger: &ReplicatedLogView,
    row: &LogRowView,
    is_chosen: bool,
    choose: &Callback<Option<u32>>,
) -> Html {
    let language = page.language;
    let to = |place: Option<u32>, icon: Html, label: Phrase| {
        let choose = choose.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            if place.is_some() {
                choose.emit(place);
            }
        });
        html! {
            <button type="button" class="tool" aria-label={label.say(language)}
                title={label.say(language)} aria-disabled={place.is_none().to_string()} {onclick}>{ icon }</button>
        }
    };
    let places = || ledger.rows.iter().map(|row| row.place);
    let before = places().filter(|place| *place < row.place).max();
    let after = places().filter(|place| *place > row.place).min();
    let known = |cell: &&LogEntryView| cell.what.is_some();
    let what = row.cells.iter().filter(known).max_by_key(|cell| cell.stage);
    let follow = choose.reform(|_: MouseEvent| None);
    html! {
        <div class="ledger-head">
            { to(before, icons::step_back(), BEFORE) }
            <h3 aria-live="off">
                { slot_title(row.place, language) }
                if let Some(cell) = what {
                    <span>{ cell.what.clone().unwrap_or_default() }</span>
                }
            </h3>
            { to(after, icons::step_forward(), AFTER) }
            if is_chosen {
                <button type="button" class="chip" onclick={follow}>{ FOLLOW.say(language) }</button>
            }
        </div>
    }
}

/// A table of the phases that each replica has reached for the selected slot, with their votes.
fn phases(
    page: &PageContext,
    props: &LogPanelProps,
    ledger: &ReplicatedLogView,
    row: &LogRowView,
) -> Html {
    let language = page.language;
    let line = |(replica, cell): (&ReplicaView, &LogEntryView)| {
        let ids = &ledger.holders;
        let stage =
            |(nth, title): (usize, &String)| phase(page, props, ids, cell, nth as u32, title);
        html! {
            <tr key={replica.process} class={classes!(replica.leads.then_some("leads"))}>
                <th scope="row">
                    { render_process_button(page, &props.view, replica.process) }
                    <span class="room-marks">{ format!("{}–{}", replica.room.0, replica.room.1) }</span>
                </th>
                { for ledger.stages.iter().enumerate().map(stage) }
            </tr>
        }
    };
    let title = slot_title(row.place, language);
    html! {
        <div class="ledger-room" tabindex="0" role="region" aria-label={title}>
            <table class="phases">
                <thead>
                    <tr>
                        <td>{ WATER_MARKS.say(language) }</td>
                        { for ledger.stages.iter().map(|stage| html! { <th scope="col">{ stage }</th> }) }
                    </tr>
                </thead>
                <tbody>{ for ledger.holders.iter().zip(&row.cells).map(line) }</tbody>
            </table>
            { for ledger.holders.iter().zip(&row.cells).filter_map(|(replica, cell)| note(page, props, replica, cell)) }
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

/// One phase at one replica: whether it is reached, and the votes for it.
fn phase(
    page: &PageContext,
    props: &LogPanelProps,
    replicas: &[ReplicaView],
    cell: &LogEntryView,
    nth: u32,
    title: &str,
) -> Html {
    let language = page.language;
    let reached = nth < cell.stage;
    let votes = cell.votes.iter().find(|(stage, _)| *stage == nth).map(|(_, votes)| votes);
    let said = if reached { REACHED } else { NOT_YET }.say(language);
    let label = match votes {
        Some(votes) => format!("{title}: {said}, {}", describe_votes(page, props, votes)),
        None => format!("{title}: {said}"),
    };
    html! {
        <td class={classes!("phase", reached.then_some("reached"))} title={label.clone()}>
            <span class="hidden">{ label }</span>
            if let Some(votes) = votes { { dots(replicas, votes) } }
            <span class="phase-sign" aria-hidden="true">
                if reached { { icons::done() } } else if votes.is_none() { { "·" } }
            </span>
        </td>
    }
}

fn describe_votes(page: &PageContext, props: &LogPanelProps, votes: &QuorumProgress) -> String {
    let language = page.language;
    let who = list(language, votes.have.iter().map(|id| props.view.name(*id)));
    let gathered =
        texts::describe_quorum_progress(language, &votes.title, votes.have.len(), votes.need);
    if who.is_empty() { gathered } else { format!("{gathered} ({who})") }
}

/// The maximum number of replicas for which votes are drawn as dots. A hundred replicas would need
/// twenty thousand dots.
const MAX_DOTS: usize = 16;

/// One dot per replica, filled if its vote has arrived, and the count towards the quorum. With many
/// replicas only the count is shown.
fn dots(replicas: &[ReplicaView], votes: &QuorumProgress) -> Html {
    let dot = |replica: &ReplicaView| {
        let have = votes.have.contains(&replica.process);
        html! { <i class={classes!("vote", have.then_some("have"))}>{ replica.process }</i> }
    };
    html! {
        <span class="votes" aria-hidden="true">
            if replicas.len() <= MAX_DOTS { { for replicas.iter().map(dot) } }
            <b>{ format!("{}/{}", votes.have.len(), votes.need) }</b>
        </span>
    }
}
