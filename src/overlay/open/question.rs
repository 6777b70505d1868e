//! The fields of a link that name nodes by identifier, as a small overlay does: `crashed`, `joined`
//! and `lookup`. They become the link's first actions.

use crate::Node;
use crate::churn::half;
use crate::id::Id;
use crate::open::action::{ActionError, OverlayAction, parse_key};
use crate::open::link::OverlayLink;
use crate::open::parameters::{self, OverlayKind};
use crate::population::Population;
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::overlays::overlay::SPREAD_SECONDS;
use bivalent_wire::words::clip;

pub const FIELDS: [&str; 3] = ["crashed", "joined", "lookup"];

/// Returns the actions that the fields stand for.
///
/// # Errors
/// Returns an error if an identifier is not hexadecimal.
pub fn actions(
    link: &OverlayLink,
    fragment: &LinkFragment,
) -> Result<Vec<OverlayAction>, ActionError> {
    let [crashed, joined, lookup] = FIELDS.map(|name| fragment.field(name));
    if crashed.or(joined).or(lookup).is_none() {
        return Ok(Vec::new());
    }
    let crashed = crashed.map(|text| parse_id(text, "crashed=65a1fc")).transpose()?;
    let joined = joined.map(|text| parse_id(text, "joined=65a1fc")).transpose()?;
    let lookup = lookup.map(parse_lookup).transpose()?;

    let is_one_hop = link.kind == OverlayKind::OneHop;
    let mut ring = Ring::new(link);
    let mut actions = Vec::new();
    if let Some(id) = joined {
        // Only One-Hop has nodes that wait outside. Elsewhere a node joins again, with empty tables.
        let node = ring.closest(id, !is_one_hop);
        actions.extend((!is_one_hop).then_some(OverlayAction::Kill(node, 1)));
        actions.push(OverlayAction::Revive(node, 1));
    }
    if let Some(id) = crashed {
        let node = ring.closest(id, true);
        ring.up[node as usize] = false;
        actions.push(OverlayAction::Kill(node, 1));
    }
    // One-Hop shows an event by its spread, and the others by a lookup from across the ring.
    let event = crashed.or(joined);
    let across = event.filter(|_| !is_one_hop).map(|key| (Id(key.0 ^ 1 << (Id::BITS - 1)), key));
    if let Some((origin, key)) = lookup.or(across) {
        actions.push(OverlayAction::Route(ring.successor(origin), key, None));
    }
    if is_one_hop && event.is_some() {
        actions.push(OverlayAction::Live(SPREAD_SECONDS));
    }
    Ok(actions)
}

fn parse_id(text: &str, form: &'static str) -> Result<Id, ActionError> {
    parse_key(text).ok_or_else(|| ActionError::Syntax { text: clip(text), form })
}

fn parse_lookup(text: &str) -> Result<(Id, Id), ActionError> {
    let parsed = text.split_once('.').and_then(|(id, key)| parse_key(id).zip(parse_key(key)));
    parsed.ok_or_else(|| ActionError::Syntax { text: clip(text), form: "lookup=65a1fc.d46a1c" })
}

/// The nodes of a link, before its simulation exists.
struct Ring {
    kind: OverlayKind,
    population: Population,
    up: Vec<bool>,
}

impl Ring {
    fn new(link: &OverlayLink) -> Self {
        let count = parameters::total_nodes(link);
        let up = match link.kind {
            OverlayKind::OneHop => half(count, link.seed),
            _ => vec![true; count as usize],
        };
        Self { kind: link.kind, population: Population::random(count, link.seed), up }
    }

    fn nearest(&self, is_up: bool, distance: impl Fn(Id) -> u128) -> Node {
        let nodes = (0..self.population.len()).filter(|node| self.up[*node as usize] == is_up);
        nodes.min_by_key(|node| distance(self.population.id(*node))).unwrap_or(0)
    }

    fn successor(&self, key: Id) -> Node {
        self.nearest(true, |node| key.clockwise(node))
    }

    /// Returns the node that would own a key, among those that are up or those that are down.
    fn closest(&self, key: Id, is_up: bool) -> Node {
        self.nearest(is_up, |node| match self.kind {
            OverlayKind::Pastry => key.closeness(node).0,
            OverlayKind::Kademlia => key.xor(node),
            OverlayKind::Chord | OverlayKind::OneHop => key.clockwise(node),
        })
    }
}
