//! The tables and hops of overlays, at both sizes.

use bivalent_draw::capitalized;
use bivalent_wire::identifiers::{PeerCell, PeerTable};
use bivalent_wire::say;
use bivalent_wire::words::Language;
use yew::prelude::*;

/// Renders an identifier that is given as its matched prefix and the rest.
pub fn marked_digits([prefix, rest]: [String; 2]) -> Html {
    html! { <span class="digits"><b>{ prefix }</b>{ rest }</span> }
}

/// Renders the heading of a route.
pub fn route_heading(language: Language, key: [String; 2]) -> Html {
    let is_marked = !key[0].is_empty();
    html! {
        <div class="route-title">
            <h3>{ say!(language, "Key ", "键 ") }{ marked_digits(key) }</h3>
            if is_marked {
                <span class="quiet">{ say!(language, "Underlined: shared with the key", "下划线：与键的公共前缀") }</span>
            }
        </div>
    }
}

/// Renders the ends of a hop, its number and its distance.
pub fn hop_heading(
    language: Language,
    number: usize,
    [from, to]: [[String; 2]; 2],
    distance: &str,
) -> Html {
    html! {
        <>
            <span class="hop-ends">{ marked_digits(from) }{ " → " }{ marked_digits(to) }</span>
            <span class="hop-distance">{ say!(language, "hop {number} · {distance}", "第 {number} 跳 · {distance}") }</span>
        </>
    }
}

/// The information that a table needs about the nodes in its cells.
pub struct TableRenderer<'a> {
    pub language: Language,
    /// Returns the name of the node in a cell, as its marked prefix and the rest.
    pub name: &'a dyn Fn(u32, &PeerCell) -> [String; 2],
    pub is_down: &'a dyn Fn(u32) -> bool,
    /// If it is set, entries are buttons that call it with their node.
    pub onnode: Option<&'a Callback<u32>>,
}

impl TableRenderer<'_> {
    pub fn render(&self, table: &PeerTable) -> Html {
        let title = capitalized(&table.title);
        let heading = |text: &String| match text.is_empty() {
            true => html! { <td /> },
            false => html! { <th scope="col">{ text }</th> },
        };
        let row = |cells: &Vec<PeerCell>| {
            let is_used = table.rows.len() > 1 && cells.iter().any(|cell| cell.is_used);
            html! { <tr class={is_used.then_some("used-row")}>{ for cells.iter().map(|cell| self.cell(cell)) }</tr> }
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

    fn cell(&self, cell: &PeerCell) -> Html {
        let language = self.language;
        if cell.is_heading {
            return html! { <th scope="row">{ &cell.text }</th> };
        }
        html! {
            <td class={classes!(cell.is_used.then_some("used"), cell.node.is_none().then_some("no-entry"))}>
                if let Some(node) = cell.node { { self.entry(node, cell) } } else { { &cell.text } }
                if cell.is_used { <span class="hidden">{ say!(language, " (used by the lookup)", "（查找所用的表项）") }</span> }
                if let Some(correct) = &cell.correction {
                    <span class="correction">{ say!(language, " should be {correct}", " 应为 {correct}") }</span>
                }
                if let Some(note) = &cell.note { <small>{ note }</small> }
            </td>
        }
    }

    fn entry(&self, node: u32, cell: &PeerCell) -> Html {
        let is_down = (self.is_down)(node);
        let class = classes!("node-entry", self.onnode.map(|_| "entry"), is_down.then_some("down"));
        let name = marked_digits((self.name)(node, cell));
        html! {
            <>
                if let Some(onnode) = self.onnode {
                    <button type="button" {class} data-node={node.to_string()} onclick={onnode.reform(move |_| node)}>{ name }</button>
                } else {
                    <span {class}>{ name }</span>
                }
                if is_down { <span class="hidden">{ say!(self.language, " (crashed)", "（已崩溃）") }</span> }
            </>
        }
    }
}
