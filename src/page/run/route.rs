//! The hops of a small overlay's latest lookup or join, each with the table entry that chose it.

use super::menu::identifiers::running_nodes;
use super::node_tables::{lookup_path, marked_name, render_table, stored_keys};
use super::spread::spread_by_unit;
use crate::components::fitted::Fitted;
use crate::components::routing::{Route, RouteHop};
use crate::components::{quiet_line, subheading};
use crate::context::PageContext;
use crate::state::Selection;
use bivalent_wire::overlays::identifiers::{IdSpaceView, LookupTrace, PeerTable};
use bivalent_wire::overlays::routing::{JoinView, RepairView, RoutedHop, Transit};
use bivalent_wire::words::Phrase;
use bivalent_wire::{RunView, phrase, say};
use yew::prelude::*;

const NO_LOOKUP: Phrase =
    phrase!("Choose Look up to follow a key hop by hop.", "点击“查找”，即可逐跳跟踪一个键。");
const LOCATIONS: Phrase = phrase!(
    "Here a node's location is its place on the ring. In a large network, locations are random, so the distances differ.",
    "这里节点的位置就是它在环上的位置。大规模网络中节点的位置是随机的，各跳的距离因而不同。"
);

/// The number of table rows up to which the workbench unfolds the latest hops.
const UNFOLDED_ROWS: usize = 12;
/// The scale at which the headings of a table have 11 px.
const MIN_ZOOM: f64 = 0.92;

/// Renders the latest join, lookup or repair, and the spread of a membership event. Without them, it
/// renders the tables of one node.
pub fn route_panel(
    view: &RunView,
    space: &IdSpaceView,
    page: &PageContext,
    is_narrow: bool,
) -> Html {
    let shows_card = page.session.state().shows_card();
    let panel = RouteRenderer { view, space, page, is_narrow, shows_card };
    let has_names = space.nodes.iter().any(|node| node.is_named);
    let has_slices = space.hierarchy.is_some();
    let route = match (&space.join, space.shown_lookup()) {
        // The bucket explains an eviction, and the lookup that caused it does not.
        _ if space.eviction().is_some() => None,
        (Some(join), _) => Some(panel.join(join)),
        (_, lookup) => lookup.map(|lookup| panel.lookup(lookup)),
    };
    // Below a route, the tables of a crashed node would seem to explain it.
    let is_up = |p: &u32| view.process(*p).is_some_and(|node| !node.status.is_down());
    let shows_cited = space.cited.iter().any(|p| route.is_none() || is_up(p));
    let rest = match &route {
        _ if space.spread.is_some() => spread_by_unit(view, space, page.language),
        None if has_slices => spread_by_unit(view, space, page.language),
        _ if let Some(repair) = &space.repair => panel.repair(repair),
        _ if shows_cited && !has_slices && !space.is_tree => panel.cited_tables(route.is_some()),
        None => panel.node_tables(),
        Some(_) => Html::default(),
    };
    html! {
        <Fitted min_zoom={MIN_ZOOM}>
            <div class={classes!("panel", "route-panel", has_names.then_some("has-names"))} tabindex="0">
                { for route.map(|route| route.render(page.language)) }
                { rest }
                { stored_keys(view, space, page.language) }
            </div>
        </Fitted>
    }
}

struct RouteRenderer<'a> {
    view: &'a RunView,
    space: &'a IdSpaceView,
    page: &'a PageContext,
    is_narrow: bool,
    shows_card: bool,
}

impl RouteRenderer<'_> {
    fn table(&self, table: &PeerTable) -> Html {
        render_table(self.view, self.space, table, self.page.language)
    }

    fn table_of(&self, p: u32, table: &PeerTable) -> Html {
        let (title, name) = (&table.title, self.view.name(p));
        let title = say!(self.page.language, "{name}: {title}", "{name}：{title}");
        self.table(&PeerTable { title, ..table.clone() })
    }

    /// Renders the tables of the selected node, or else of one that is new or has a wrong neighbour.
    fn node_tables(&self) -> Html {
        let members = running_nodes(self.view, self.space, true);
        let p = match &self.page.session.state().selection.selected {
            Some(Selection::Process(p)) => Some(*p),
            _ => self
                .space
                .main_node()
                .or_else(|| members.iter().copied().find(|p| self.space.has_wrong_neighbour(*p))),
        };
        let p = p.or(members.first().copied()).unwrap_or(0);
        let tables = self.space.nodes.get(p as usize).map_or(&[][..], |node| &node.tables);
        html! {
            <>
                if !self.shows_card && self.space.lookup.is_none() { { quiet_line(NO_LOOKUP.say(self.page.language)) } }
                { for tables.iter().map(|table| self.table_of(p, table)) }
            </>
        }
    }

    /// Renders the neighbours of the nodes that a violation cites or, if those are right, all tables
    /// of the first. Without a route above them, the disputed keys are their title.
    fn cited_tables(&self, has_route: bool) -> Html {
        let tables = self.space.cited_tables(self.view);
        let title = self.space.disputed_keys(self.view, self.page.language).filter(|_| !has_route);
        html! {
            <>
                if let Some(title) = title { <div class="route-title">{ subheading(&title) }</div> }
                if tables.is_empty() { { self.node_tables() } }
                { for tables.into_iter().map(|(p, table)| self.table_of(p, table)) }
            </>
        }
    }

    /// Lists the changes of a repair. The workbench adds the tables of one node.
    fn repair(&self, repair: &RepairView) -> Html {
        html! {
            <>
                <section class="repair">
                    <div class="route-title">{ subheading(&repair.title) }</div>
                    <ul class="plain">{ for repair.changes.iter().map(|change| html! { <li>{ &change.text }</li> }) }</ul>
                </section>
                if !self.shows_card { { self.node_tables() } }
            </>
        }
    }

    fn join(&self, join: &JoinView) -> Route {
        let (space, language) = (self.space, self.page.language);
        let is_tested = space.lookup.as_ref().map(|lookup| lookup.key) == space.destination();
        Route {
            title: say!(language, "New node", "新节点"),
            destination: space.split(space.nodes[join.node as usize].id, space.matched_digits()),
            answer: html! { <div class="join-tables">{ for join.tables.iter().map(|table| self.table(table)) }</div> },
            hops: join.route.iter().enumerate().map(|(index, hop)| self.hop(index, hop)).collect(),
            footer: html! { if is_tested && !self.shows_card { { lookup_path(self.view, space, language) } } },
        }
    }

    fn lookup(&self, lookup: &LookupTrace) -> Route {
        let Self { view, space, page, shows_card, .. } = *self;
        let language = page.language;
        let hop =
            |(index, hop)| RouteHop { is_open: self.is_unfolded(index), ..self.hop(index, hop) };
        let explains_distances = space.digit_bits.is_some()
            && space.route.len() > 1
            && lookup.owner.is_some()
            && !space.nodes.iter().any(|node| node.is_moved);
        Route {
            title: say!(language, "Key", "键"),
            destination: space.split(lookup.key, space.matched_digits()),
            answer: html! { if !shows_card || space.route.is_empty() { { lookup_path(view, space, language) } } },
            hops: space.route.iter().enumerate().map(hop).collect(),
            footer: html! {
                if explains_distances && !shows_card {
                    <p class="quiet">{ LOCATIONS.say(language) }{ " " }{ large_overlay_link(page, &space.large_link) }</p>
                }
            },
        }
    }

    /// True if a hop of the lookup shows its table at first.
    fn is_unfolded(&self, index: usize) -> bool {
        let route = &self.space.route;
        let has_list_below = self.space.spread.is_some() || self.space.repair.is_some();
        if has_list_below || !self.space.cited.is_empty() && !self.space.is_tree {
            return false;
        }
        if self.shows_card || self.is_narrow {
            // One hop has room, preferably the one at which the route had to change.
            let failed = route.iter().position(|hop| hop.transit == Transit::Lost);
            return index == failed.unwrap_or(route.len() - 1);
        }
        route[index..].iter().map(|hop| hop.choice.table.rows.len()).sum::<usize>() <= UNFOLDED_ROWS
    }

    fn hop(&self, index: usize, hop: &RoutedHop) -> RouteHop {
        let (language, choice) = (self.page.language, &hop.choice);
        let (ms, rule) = ((hop.latency + 500) / 1000, &choice.rule);
        RouteHop {
            number: index + 1,
            ends: [hop.from, hop.to].map(|p| marked_name(self.view, self.space, p)),
            rule: match choice.referrer.map(|p| self.view.name(p)) {
                Some(name) => say!(language, "{rule}, named by {name}", "{rule}，由 {name} 给出"),
                None => rule.clone(),
            },
            distance: match hop.transit {
                Transit::Delivered => say!(language, "{ms} ms", "{ms} 毫秒"),
                Transit::InFlight => say!(language, "in flight", "传输中"),
                Transit::Lost => say!(language, "not delivered", "未送达"),
            },
            why: choice.why.clone(),
            table: html! { if !choice.table.rows.is_empty() { { self.table(&choice.table) } } },
            is_lost: hop.transit == Transit::Lost,
            ..RouteHop::default()
        }
    }
}

pub fn large_overlay_link(page: &PageContext, link: &str) -> Html {
    let (session, href) = (page.session.clone(), link.to_owned());
    let link = href.clone();
    let onclick = move |event: MouseEvent| {
        event.prevent_default();
        session.navigate_to(&link, false);
    };
    html! {
        <a class="text-link large-overlay" {href} {onclick}>
            { say!(page.language, "The same with 100,000 nodes", "换成 100,000 个节点") }
        </a>
    }
}
