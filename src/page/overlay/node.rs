//! The node panel: a node's routing tables, laid out as in the protocol's paper, and buttons that
//! act on the node.

use crate::components::routing::TableRenderer;
use crate::components::{inline_field, on_form_submit, quiet_line, text_button, use_field_value};
use crate::context::{PageContext, use_page_context};
use crate::state::overlay::OverlayState;
use bivalent_wire::overlays::identifiers::{PeerCell, PeerTable};
use bivalent_wire::overlays::overlay::{EntryView, NodeView, OverlayView, TableView};
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use yew::prelude::*;

const NONE_YET: Phrase =
    phrase!("Choose a node in the ring or in the plane.", "在环或平面上选择一个节点。");
const KILL: Phrase = phrase!("Crash it", "使它崩溃");
const REVIVE: Phrase = phrase!("Restart it", "重启它");
const DROP: Phrase = phrase!("Make it drop what it should forward", "让它丢弃应转发的消息");
const CORRECT: Phrase = phrase!("Let it forward again", "让它重新转发");
const ARC: Phrase = phrase!("Crash it with its successors, total nodes:", "使它和后继节点崩溃，共");
const KILL_ARC: Phrase = phrase!("Crash the arc", "使这段弧崩溃");
const RANDOM: Phrase = phrase!("Look up a random key from it", "从它查找一个随机键");

/// The maximum number of rows shown per table. Empty rows are skipped.
const MAX_ROWS: usize = 64;

/// Renders the `selected` node, once its state is fetched. `onnode` selects another.
pub fn node_panel(
    page: &PageContext,
    overlay: &OverlayState,
    selected: Option<u32>,
    onnode: &Callback<u32>,
) -> Html {
    let language = page.language;
    let Some(node) = overlay.node.as_ref().filter(|node| Some(node.node) == selected) else {
        return quiet_line(NONE_YET.say(language));
    };
    let (number, name) = (node.node, overlay.names().name(node.node));
    let title = say!(language, "node {name}", "节点 {name}");
    let id = &node.id;
    html! {
        <section key="node" class="node" aria-label={title.clone()}>
            <h3>{ title }<span class="quiet">{ " " }{ node.roles.join(", ") }</span></h3>
            { action_buttons(page, &overlay.view, node) }
            { routing_tables(language, node, onnode) }
            <p class="quiet node-id">{ say!(
                language,
                "Full identifier, in hexadecimal: {id}. Links refer to this node by the number {number}.",
                "完整标识符（十六进制）：{id}。链接中用编号 {number} 指代此节点。"
            ) }</p>
        </section>
    }
}

fn action_buttons(page: &PageContext, view: &OverlayView, node: &NodeView) -> Html {
    let language = page.language;
    let number = node.node;
    let action_button = |word: Phrase, act: String| {
        text_button("chip", word.say(language), page.session.on_action_text(act))
    };
    let drops = view.droppers.binary_search(&number).is_ok();
    // The proposed arc leaves at least half of the live nodes.
    let usual = view.breaking.unwrap_or(8).min(view.live / 2).max(1);
    let random = page.session.callback(move |session| super::look_up_random_key(session, number));
    html! {
        <div class="node-buttons">
            if node.up {
                { text_button("chip", RANDOM.say(language), random) }
                if view.supports("kill") { { action_button(KILL, format!("kill.{number}")) } }
            } else if view.supports("revive") {
                { action_button(REVIVE, format!("revive.{number}")) }
            }
            if view.supports("turn") {
                if drops {
                    { action_button(CORRECT, format!("turn.{number}.correct")) }
                } else {
                    { action_button(DROP, format!("turn.{number}.drop")) }
                }
            }
            if view.supports("kill") { <KillArcForm node={number} {usual} /> }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct KillArcProps {
    node: u32,
    usual: u32,
}

/// A form that takes down a number of adjacent nodes.
#[component]
fn KillArcForm(props: &KillArcProps) -> Html {
    let page = &use_page_context();
    let field = use_field_value(props.usual.to_string());
    let (session, node) = (page.session.clone(), props.node);
    let onsubmit = on_form_submit([&field], move |[count]| {
        session.apply_action_text(format!("kill.{node}.{count}"))
    });
    html! {
        <form class="ask" {onsubmit}>
            { inline_field(ARC.say(page.language), html! { <input ref={field} type="number" min="1" max="100000" /> }) }
            <button type="submit" class="chip">{ KILL_ARC.say(page.language) }</button>
        </form>
    }
}

/// A node's routing tables, with a button for each entry.
pub fn routing_tables(language: Language, node: &NodeView, onnode: &Callback<u32>) -> Html {
    let table = |table: &TableView| {
        let find =
            |node| table.rows.iter().flat_map(|row| &row.entries).find(|it| it.node == Some(node));
        let name = &|node, cell: &PeerCell| {
            [find(node).map_or_default(|it| it.shared.clone()), cell.text.clone()]
        };
        let is_down = &|node| find(node).is_some_and(|it| !it.up);
        html! {
            <div class="node-table" key={table.name.clone()}>
                { TableRenderer { language, name, is_down, onnode: Some(onnode) }.render(&peer_table(table, language)) }
                { quiet_line(&table.about) }
            </div>
        }
    };
    html! { { for node.tables.iter().map(table) } }
}

/// Converts a table. The text of an entry lacks the prefix that it shares with the table's owner.
fn peer_table(table: &TableView, language: Language) -> PeerTable {
    let cell = |entry: &EntryView| match entry.node {
        None if entry.own => PeerCell::itself(language),
        None => PeerCell::text("–"),
        node => PeerCell { node, ..PeerCell::text(entry.digit.clone() + &entry.rest) },
    };
    let filled =
        table.rows.iter().filter(|row| row.entries.iter().any(|entry| entry.node.is_some()));
    let rows = filled.take(MAX_ROWS).map(|row| {
        [PeerCell::heading(&row.title)].into_iter().chain(row.entries.iter().map(cell)).collect()
    });
    let corner = table.columns.first().map(|_| String::new());
    let columns = corner.into_iter().chain(table.columns.iter().map(|it| it.title.clone()));
    PeerTable { title: table.title.clone(), columns: columns.collect(), rows: rows.collect() }
}
