//! The choice of the processes and the kinds of message that the diagram shows.

use crate::components::{Popover, quiet_span, state_setter, toggle_chip};
use crate::context::use_page_context;
use crate::state::IdentityRc;
use bivalent_draw::id_space_of;
use bivalent_wire::link::figure::{Figure, TimeDirection, place_word};
use bivalent_wire::words::Language;
use bivalent_wire::{ProcessView, RunView, say};
use yew::prelude::*;

/// A checkbox for each process and each kind of message.
pub fn filters(
    view: &RunView,
    figure: &Figure,
    onchange: &Callback<Figure>,
    language: Language,
) -> Html {
    let is_shown = |item: &String| !figure.hidden.contains(item);
    let checkbox = |items: &[String], title: Html, is_last: bool| {
        let checked = items.iter().any(is_shown);
        let mut next = figure.clone();
        items.iter().for_each(|item| next.set_hidden(item, checked));
        let onchange = onchange.reform(move |_| next.clone());
        html! { <label><input type="checkbox" {checked} disabled={checked && is_last} {onchange} />{ title }</label> }
    };
    let processes = view.processes.iter().map(|it| (process_word(view, figure, it), &it.name));
    let is_last = processes.clone().filter(|(item, _)| is_shown(item)).count() == 1;
    let kinds = view.kinds.iter().enumerate().map(|(index, (kind, title))| {
        let count = view.outline.kind_counts.get(index);
        let title = html! { <>{ title }if let Some(count) = count { { quiet_span(&count.to_string()) } }</> };
        checkbox(std::slice::from_ref(kind), title, false)
    });
    let maintenance = id_space_of(view).map(|space| &space.maintenance).filter(|it| !it.is_empty());
    html! {
        <div class="diagram-filters">
            <fieldset>
                <legend>{ say!(language, "Processes", "进程") }</legend>
                { for processes.map(|(item, name)| checkbox(&[item], name.as_str().into(), is_last)) }
            </fieldset>
            <fieldset>
                <legend>{ say!(language, "Messages", "消息") }</legend>
                { maintenance.map(|kinds| checkbox(kinds, say!(language, "all maintenance", "所有维护消息").into(), false)) }
                { for kinds }
            </fieldset>
        </div>
    }
}

/// Returns the word that hides a process. A figure refuses `p2` if that may be another's name.
fn process_word(view: &RunView, figure: &Figure, process: &ProcessView) -> String {
    let (number, place) = (format!("p{}", process.id), place_word(process.id));
    if let Some(used) = figure.hidden.iter().find(|word| **word == number || **word == place) {
        return used.clone();
    }

    // A trace also has identifiers, which the view lacks.
    let may_be_name = view.trace.is_some()
        || view.processes.iter().any(|other| other.name.eq_ignore_ascii_case(&number));
    if may_be_name && process.name != number { place } else { number }
}

#[derive(PartialEq, Properties)]
pub struct ViewMenuProps {
    pub view: IdentityRc<RunView>,
    pub figure: Figure,
    /// The direction in which time now runs; `None` if the picture cannot turn.
    pub time: Option<TimeDirection>,
    /// Further tools, for which the diagram's header has no room.
    pub tools: Option<Html>,
    pub onchange: Callback<Figure>,
}

/// The menu with the direction of time and the filters.
#[component]
pub fn ViewMenu(ViewMenuProps { view, figure, time, tools, onchange }: &ViewMenuProps) -> Html {
    let language = use_page_context().language;
    let is_open = use_state_eq(|| false);
    let label = match figure.hidden.len() {
        0 => say!(language, "View", "视图"),
        count => say!(language, "View: {count} hidden", "视图：已隐藏 {count} 项"),
    };
    let direction = |own: TimeDirection, title: String| {
        let next = Figure { time: Some(own), ..figure.clone() };
        toggle_chip(&title, None, Some(own) == *time, onchange.reform(move |_| next.clone()))
    };
    html! {
        <Popover icon={Html::default()} {label} class="chip view-menu" is_open={*is_open} ontoggle={state_setter(&is_open)}>
            <div class="diagram-filters">
                if time.is_some() {
                    <fieldset>
                        <legend>{ say!(language, "Time", "时间方向") }</legend>
                        { direction(TimeDirection::Across, say!(language, "Across", "向右")) }
                        { direction(TimeDirection::Down, say!(language, "Down", "向下")) }
                    </fieldset>
                }
                if let Some(tools) = tools { <fieldset>{ tools.clone() }</fieldset> }
            </div>
            { filters(view, figure, onchange, language) }
        </Popover>
    }
}
