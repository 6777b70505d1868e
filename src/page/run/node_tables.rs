//! The routing state of an overlay's node, as the tables of the textbooks.

use crate::components::use_field_value;
use crate::context::{PageContext, use_page_context};
use crate::state::{Selection, SelectionAction};
use bivalent_draw::stage::{capitalized, describe_lookup, lookup_class};
use bivalent_wire::identifiers::{IdSpaceView, PeerCell, PeerTable};
use bivalent_wire::words::Language;
use bivalent_wire::{RunView, say};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// Renders the name of node `p`, as a list from which another node can be chosen.
pub fn node_select(page: &PageContext, view: &RunView, space: &IdSpaceView, p: u32) -> Html {
    let session = page.session.clone();
    let onchange = move |event: Event| {
        let select = event.target_dyn_into::<HtmlSelectElement>();
        if let Some(p) = select.and_then(|select| select.value().parse().ok()) {
            session.dispatch(SelectionAction::Inspect(Selection::Process(p)));
        }
    };
    let options: Vec<_> = space.order().into_iter().map(|p| (p, view.name(p))).collect();
    html! { <NodeSelect value={p} {options} {onchange} /> }
}

#[derive(PartialEq, Properties)]
struct NodeSelectProps {
    value: u32,
    options: Vec<(u32, String)>,
    onchange: Callback<Event>,
}

#[component]
fn NodeSelect(props: &NodeSelectProps) -> Html {
    let language = use_page_context().language;
    let field = use_field_value(props.value.to_string());
    let option = |(p, name): &(u32, String)| {
        html! { <option key={*p} value={p.to_string()} selected={*p == props.value}>{ name }</option> }
    };
    html! {
        <select ref={field} class="node-select" aria-label={say!(language, "Node", "节点")} onchange={props.onchange.clone()}>
            { for props.options.iter().map(option) }
        </select>
    }
}

/// Renders the tables of node `p`, and the path of the latest lookup.
pub fn node_tables(view: &RunView, space: &IdSpaceView, p: u32, language: Language) -> Html {
    let tables = space.nodes.get(p as usize).map_or(&[][..], |node| &node.tables);
    html! {
        <div class={classes!("node-tables", space.lookup.as_ref().map(lookup_class))}>
            if let Some(lookup) = &space.lookup {
                <p class={classes!("lookup-path", lookup_class(lookup))}>{ describe_lookup(view, lookup, language) }</p>
            }
            { for tables.iter().map(|it| table(view, it, language)) }
        </div>
    }
}

fn table(view: &RunView, table: &PeerTable, language: Language) -> Html {
    let title = capitalized(&table.title);
    let cell = |it: &PeerCell| cell(view, it, language);
    if let ([], [] | [_]) = (&table.columns[..], &table.rows[..]) {
        let cells = || table.rows.iter().flatten();
        return html! {
            <p class="node-list">
                <span class="quiet">{ title }</span>
                { for cells().map(cell) }
                if cells().next().is_none() { <span>{ "–" }</span> }
            </p>
        };
    }
    let heading = |text: &String| match text.is_empty() {
        true => html! { <td /> },
        false => html! { <th scope="col">{ text }</th> },
    };
    let row = |cells: &Vec<PeerCell>| {
        html! { <tr>{ for cells.iter().map(|it| html! { <td>{ cell(it) }</td> }) }</tr> }
    };
    html! {
        <div class="peer-table" role="group" aria-label={title.clone()} tabindex="0">
            <table>
                <caption>{ title }</caption>
                if !table.columns.is_empty() {
                    <thead><tr>{ for table.columns.iter().map(heading) }</tr></thead>
                }
                <tbody>{ for table.rows.iter().map(row) }</tbody>
            </table>
        </div>
    }
}

fn cell(view: &RunView, cell: &PeerCell, language: Language) -> Html {
    let is_down = cell.node.and_then(|p| view.process(p)).is_some_and(|it| it.status.is_down());
    let class = classes!(
        cell.node.map(|_| "node-entry"),
        is_down.then_some("down"),
        cell.is_used.then_some("used")
    );
    html! {
        <span>
            <span {class}>{ &cell.text }</span>
            if is_down { <span class="hidden">{ say!(language, " (crashed)", "（已崩溃）") }</span> }
            if cell.is_used { <span class="hidden">{ say!(language, " (used by the lookup)", "（查找所用的表项）") }</span> }
            if let Some(correct) = &cell.correction {
                <span class="correction">{ say!(language, " should be {correct}", " 应为 {correct}") }</span>
            }
        </span>
    }
}
