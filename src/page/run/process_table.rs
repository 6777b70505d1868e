//! A table of each process's role, most important state and decision.

use super::replicated_log::render_process_button;
use crate::components::{ValueBadge, ViewProps, column_heading};
use crate::context::use_page_context;
use bivalent_draw::labels::value_name;
use bivalent_wire::words::capitalize;
use bivalent_wire::{ProcessView, RunView, StateField, say};
use yew::prelude::*;

/// Returns the fields to show: all variables of a program, or else the most important ones.
fn fields<'a>(view: &RunView, process: &'a ProcessView) -> &'a [StateField] {
    if view.program.is_some() { &process.state } else { &process.glance }
}

fn field<'a>(view: &RunView, process: &'a ProcessView, name: &str) -> Option<&'a StateField> {
    fields(view, process).iter().find(|field| field.name == name)
}

/// A value with its badge. The text is hidden if the badge already shows it.
fn value(names: &[String], text: &str, mark: Option<u32>, double: bool) -> Html {
    let is_on_badge = mark.is_some_and(|mark| value_name(names, mark) == text && text.len() <= 3);
    html! {
        <>
            if let Some(value) = mark { <ValueBadge {value} {double} /> }
            <span class={classes!(is_on_badge.then_some("hidden"))}>{ text }</span>
        </>
    }
}

/// Shows a row per process. Fields that all processes have are columns; others follow the role.
#[component]
pub fn ProcessTable(props: &ViewProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let view = &props.view;
    let is_shared = |it: &&StateField| {
        view.processes.iter().all(|process| field(view, process, &it.name).is_some())
    };
    let first = view.processes.iter().take(1);
    let columns: Vec<&StateField> =
        first.flat_map(|process| fields(view, process)).filter(is_shared).collect();
    let decides = view.program.is_none() || view.processes.iter().any(|it| it.decided.is_some());
    let row = |process: &ProcessView| {
        let status = process.status.is_down().then_some(&process.status_title);
        let role = process.role.as_ref().map(|role| &role.title).or(status);
        let own = fields(view, process).iter().filter(|it| !is_shared(it));
        let own = own.map(|it| html! { <small>{ format!("{} {}", it.title, it.value) }</small> });
        let cell = |column: &&StateField| {
            let Some(it) = field(view, process, &column.name) else { return html! { <td /> } };
            html! { <td class={classes!(it.changed.then_some("changed"))}>{ value(&view.values, &it.value, it.mark, false) }</td> }
        };
        let decision = process.decided.map_or("–".to_owned(), |it| value_name(&view.values, it));
        html! {
            <tr class={classes!(process.is_leader().then_some("leads"), status.map(|_| "down"))}>
                <th scope="row">
                    { render_process_button(page, view, process.id) }
                    <span class="part">{ role.map(|role| capitalize(role)) }{ for own }</span>
                </th>
                { for columns.iter().map(cell) }
                if decides { <td>{ value(&view.values, &decision, process.decided, true) }</td> }
            </tr>
        }
    };
    let titles = columns.iter().map(|column| capitalize(&column.title));
    let titles = [say!(language, "Process", "进程")].into_iter().chain(titles);
    let titles = titles.chain(decides.then(|| say!(language, "Decision", "决定")));
    html! {
        <section class="panel ledger" tabindex="0" aria-label={say!(language, "State of each process", "各进程的状态")}>
            <table class="process-table">
                <thead><tr>{ for titles.map(|title| column_heading(&title)) }</tr></thead>
                <tbody>{ for view.processes.iter().map(row) }</tbody>
            </table>
        </section>
    }
}
