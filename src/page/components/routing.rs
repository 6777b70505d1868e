//! The tables and hops of overlays, at both sizes.

use super::{column_heading, hidden_span, quiet_line, quiet_span};
use bivalent_wire::overlays::identifiers::{PeerCell, PeerTable};
use bivalent_wire::say;
use bivalent_wire::words::{Language, capitalize};
use yew::prelude::*;

/// Renders an identifier that is given as its matched prefix and the rest.
pub fn marked_digits([prefix, rest]: [String; 2]) -> Html {
    html! { <span class="digits"><b>{ prefix }</b>{ rest }</span> }
}

/// The route of a lookup or a join, in any overlay.
#[derive(Default)]
pub struct Route {
    /// The words before the destination.
    pub title: String,
    /// The destination, as its matched prefix and the rest.
    pub destination: [String; 2],
    /// The result, which stands above the hops.
    pub answer: Html,
    pub hops: Vec<RouteHop>,
    pub footer: Html,
}

impl Route {
    pub fn render(self, language: Language) -> Html {
        let is_marked = !self.destination[0].is_empty();
        html! {
            <section class="route" aria-label={say!(language, "The hops", "每一跳")}>
                <div class="route-title">
                    <h3>{ self.title }{ " " }{ marked_digits(self.destination) }</h3>
                    if is_marked {
                        { quiet_span(&say!(language, "Underlined: the shared prefix", "下划线：公共前缀")) }
                    }
                </div>
                { self.answer }
                <div class="hops">{ for self.hops.into_iter().map(|hop| hop.render(language)) }</div>
                { self.footer }
            </section>
        }
    }
}

/// A hop, which unfolds to its explanation.
#[derive(Default)]
pub struct RouteHop {
    pub number: usize,
    /// The sender and the receiver, each as its matched prefix and the rest.
    pub ends: [[String; 2]; 2],
    /// The rule in a few words.
    pub rule: String,
    /// The distance, or the fate of a request that has not arrived.
    pub distance: String,
    pub why: String,
    pub table: Html,
    pub is_open: bool,
    pub is_lost: bool,
    /// True if the picture has not reached this hop.
    pub is_ahead: bool,
    /// True if the picture ends with this hop.
    pub is_current: bool,
    pub onclick: Option<Callback<MouseEvent>>,
}

impl RouteHop {
    pub fn render(self, language: Language) -> Html {
        let Self { number, ends: [from, to], onclick, .. } = self;
        let class =
            classes!("hop", (!self.is_ahead).then_some("shown"), self.is_lost.then_some("lost"));
        html! {
            <details {class} open={self.is_open}>
                <summary class="row" {onclick} aria-current={self.is_current.then_some("step")}>
                    <span class="hop-number" title={say!(language, "Hop {number}", "第 {number} 跳")}>{ number }</span>
                    <span class="hop-ends">{ marked_digits(from) }{ " → " }{ marked_digits(to) }</span>
                    <span class="hop-rule">{ self.rule }</span>
                    <span class="hop-distance">{ self.distance }</span>
                </summary>
                { quiet_line(&self.why) }
                { self.table }
            </details>
        }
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
        let title = capitalize(&table.title);
        let heading = |text: &String| match text.is_empty() {
            true => html! { <td /> },
            false => column_heading(text),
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
                if cell.is_used { { hidden_span(&say!(language, " (on the route)", "（在路由路径上）")) } }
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
                if is_down { { hidden_span(&say!(self.language, " (crashed)", "（已崩溃）")) } }
            </>
        }
    }
}
