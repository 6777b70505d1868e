//! The trait by which each overlay supplies its lookups, tables and sentences.

use crate::id::Id;
use crate::open::action::{ActionError, OverlayAction, write_key};
use crate::open::properties::Misroute;
use crate::open::samples::Sample;
use crate::population::{NodeSet, Population};
use crate::{Node, Progress};
use bivalent_engine::sim::Time;
use bivalent_wire::overlays::overlay::{OverlayPropertyStatus, OverlayView, RouteView, TableView};
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use dyn_clone::DynClone;

/// A position in a node's tables: (table, row, column).
pub type TableCell = (u32, u32, u32);

/// An overlay as [`Simulation`](super::simulation::Simulation) uses it.
pub trait Overlay: DynClone {
    fn population(&self) -> &Population;

    /// The nodes that are up.
    fn up(&self) -> &NodeSet;

    /// The size of the tables, in bytes.
    fn bytes(&self) -> u64;

    /// Builds about `budget` more rows of the tables.
    fn build(&mut self, _budget: u64) -> Progress {
        Progress::default()
    }

    /// Returns the nodes in the order in which they join, if the tables are built by joins.
    fn newcomers(&self) -> Vec<Node> {
        Vec::new()
    }

    // Actions and jobs.

    /// Resets the measurements before a change.
    fn reset_measurements(&mut self);

    /// Restarts nodes, or crashes them.
    fn set_online(&mut self, nodes: &[Node], up: bool);

    /// Makes the lookup that is shown hop by hop. The number keys its random choices.
    fn route(&mut self, from: Node, key: Id, number: u64);

    /// Makes a random lookup. The number keys its source, key and choices.
    fn look_up(&mut self, number: u64);

    /// Makes a node run one round of maintenance.
    fn check_tables(&mut self, _node: Node) {}

    /// Applies any other action. `index` is its position in the link.
    fn apply(&mut self, _action: &OverlayAction, _index: u32) {}

    /// Returns the reason why such an action would have no effect now, if any.
    fn refusal(&self, _action: &OverlayAction) -> Option<ActionError> {
        None
    }

    /// Called after each job, with the action that started it.
    fn finish(&mut self, _action: Option<&OverlayAction>) {}

    // Messages, if all of them are delivered after each action and not only while time passes.

    /// The number of messages in flight.
    fn in_flight(&self) -> Option<u64> {
        None
    }

    /// Delivers the next message. Returns whether there was one.
    fn deliver(&mut self) -> bool {
        false
    }

    // Virtual time.

    fn now(&self) -> Time;

    /// Handles the next event that is due by `until`. Returns whether there was one.
    fn run_until(&mut self, until: Time) -> bool;

    /// The measurements since the last sample.
    fn sample(&mut self) -> Sample;

    // Properties.

    /// Returns the verdicts on the measurements since the last change. The first is `owner`.
    fn properties(&self, language: Language) -> Vec<OverlayPropertyStatus>;

    /// Returns the sources and keys of the lookups that failed nodes are most likely to break.
    fn probes(&self) -> Box<dyn Iterator<Item = (Node, Id)> + '_>;

    /// Follows a lookup without changing or counting anything. Returns `None` unless it goes wrong.
    fn probe(&mut self, from: Node, key: Id) -> Option<Misroute>;

    // The view.

    /// Fills in the route, the measurements, and the fields that only this overlay uses.
    fn describe(&self, view: &mut OverlayView, language: Language);

    /// Fills in the spread of a membership event. That is too slow for every slice of a job.
    fn describe_event(&self, _view: &mut OverlayView) {}

    /// Returns a node's current roles, such as joining or leader.
    fn roles(&self, node: Node) -> Vec<Phrase>;

    fn tables(&self, node: Node, language: Language) -> Vec<TableView>;
}

dyn_clone::clone_trait_object!(Overlay);

/// Returns the live nodes on both sides of each run of at least `width` nodes that are not in `up`.
pub fn gaps<'a>(
    population: &'a Population,
    up: &'a NodeSet,
    width: u32,
) -> impl Iterator<Item = (Node, Node)> + 'a {
    let neighbours = up.iter().map(|node| (node, up.after(node)));
    neighbours.filter(move |(node, next)| population.clockwise(*node, *next) > width)
}

/// Returns the part of a route's view that is the same in all overlays. Digits have `bits` bits, if
/// identifiers are compared digit by digit.
pub fn route(
    population: &Population,
    (from, end): (Node, Node),
    key: Id,
    bits: Option<u32>,
) -> RouteView {
    RouteView {
        from,
        key: write_key(key),
        at: (key.0 >> 96) as u32,
        bits,
        shared: population.id(from).shared(key, bits.unwrap_or(1)),
        end,
        direct: population.distance(from, end),
        ..RouteView::default()
    }
}

/// Prefixes the reason for a hop with the number of timeouts before it.
pub fn with_timeouts(silent: u32, why: String, language: Language) -> String {
    match silent {
        0 => why,
        1 => say!(language, "one did not respond; then {why}", "有 1 个没有响应；于是{why}"),
        _ => say!(
            language,
            "{silent} did not respond; then {why}",
            "有 {silent} 个没有响应；于是{why}"
        ),
    }
}
