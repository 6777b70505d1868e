//! The routing state of an overlay's node, as the tables of the textbooks.

use crate::components::routing::TableRenderer;
use crate::components::{on_number, use_field_value};
use crate::context::{PageContext, use_page_context};
use crate::state::{Selection, SelectionAction};
use bivalent_draw::{describe_lookup, key_name, lookup_class};
use bivalent_wire::overlays::identifiers::{IdSpaceView, PeerCell, PeerTable, StoredKey};
use bivalent_wire::words::{Language, list};
use bivalent_wire::{RunView, say};
use yew::prelude::*;

/// Renders the name of node `p`, as a list from which another node can be chosen.
pub fn node_select(view: &RunView, space: &IdSpaceView, p: u32) -> Html {
    let options: Vec<_> = space.order().into_iter().map(|p| (p, view.name(p))).collect();
    html! { <NodeSelect value={p} {options} /> }
}

#[derive(PartialEq, Properties)]
struct NodeSelectProps {
    value: u32,
    options: Vec<(u32, String)>,
}

#[component]
fn NodeSelect(props: &NodeSelectProps) -> Html {
    let PageContext { session, language, .. } = use_page_context();
    let onchange =
        on_number(move |p| session.dispatch(SelectionAction::Inspect(Selection::Process(p))));
    let field = use_field_value(props.value.to_string());
    let option = |(p, name): &(u32, String)| {
        html! { <option key={*p} value={p.to_string()} selected={*p == props.value}>{ name }</option> }
    };
    html! {
        <select ref={field} class="node-select" aria-label={say!(language, "Node", "节点")} {onchange}>
            { for props.options.iter().map(option) }
        </select>
    }
}

/// Renders the tables of node `p`, the path of the latest lookup, and the stored keys.
pub fn node_tables(view: &RunView, space: &IdSpaceView, p: u32, language: Language) -> Html {
    let tables = space.nodes.get(p as usize).map_or(&[][..], |node| &node.tables);
    html! {
        <div class="node-tables">
            { lookup_path(view, space, language) }
            { stored_keys(view, space, language) }
            { for tables.iter().map(|it| render_table(view, space, it, language)) }
        </div>
    }
}

/// Renders the path and the result of the latest lookup.
pub fn lookup_path(view: &RunView, space: &IdSpaceView, language: Language) -> Html {
    html! {
        if let Some(lookup) = &space.lookup {
            <p class={classes!("lookup-path", lookup_class(lookup))}>{ describe_lookup(view, lookup, language) }</p>
        }
    }
}

/// Renders the holders of each stored key.
pub fn stored_keys(view: &RunView, space: &IdSpaceView, language: Language) -> Html {
    html! {
        if !space.keys.is_empty() {
            <p class="stored-keys">{ for space.keys.iter().map(|key| stored_key(view, space, key, language)) }</p>
        }
    }
}

fn stored_key(view: &RunView, space: &IdSpaceView, key: &StoredKey, language: Language) -> Html {
    let (name, holders) =
        (key_name(space.format, key), list(language, key.holders.iter().map(|p| view.name(*p))));
    let text = match key.transfer.map(|(_, to)| view.name(to)) {
        Some(to) => say!(language, "{name} moves to {to}", "{name} 正移交给 {to}"),
        None if key.is_lost() => say!(language, "{name} is lost", "{name} 已丢失"),
        None if let Some(owner) = key.owner.filter(|it| !key.holders.contains(it)) => {
            let owner = view.name(owner);
            say!(
                language,
                "{name} at {holders}, belongs at {owner}",
                "{name} 在 {holders}，应在 {owner}"
            )
        }
        None => say!(language, "{name} at {holders}", "{name} 在 {holders}"),
    };
    html! { <span class={key.is_lost().then_some("lost")}>{ text }</span> }
}

/// Returns a node's name in two parts: the digits that it shares with the latest key, and the rest.
pub fn marked_name(view: &RunView, space: &IdSpaceView, p: u32) -> [String; 2] {
    let (name, id) = (view.name(p), space.nodes[p as usize].id);
    let [prefix, rest] = space.split(id, space.shared_digits(id));
    match space.digit_bits {
        None if prefix.is_empty() => [prefix, name],
        _ if !space.nodes[p as usize].is_named => [prefix, rest],
        _ => [prefix, format!("{rest} {name}")],
    }
}

pub fn render_table(
    view: &RunView,
    space: &IdSpaceView,
    table: &PeerTable,
    language: Language,
) -> Html {
    let name = &|p, cell: &PeerCell| match cell.is_used {
        true => marked_name(view, space, p),
        false => [String::new(), cell.text.clone()],
    };
    let is_down = &|p| view.process(p).is_some_and(|it| it.status.is_down());
    TableRenderer { language, name, is_down, onnode: None }.render(table)
}
