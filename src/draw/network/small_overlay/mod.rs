//! The layer of the stage that shows an overlay's identifier space: a ring or a binary tree, with
//! the nodes' pointers and the latest lookup, join or repair.

mod claims;
mod keys;
mod lanes;
mod layout;
mod names;
mod nodes;
mod paths;
mod pointers;
mod repair;
mod ring;
mod tree;

pub use keys::key_name;
pub use layout::IdLayout;
pub(super) use nodes::NodeLook;
pub(super) use paths::has_arrow;

use super::StageScene;
use super::layout::{StageLayout, partition_groups};
use super::selection::Selection;
use crate::scene::element::{SvgElement, group_element};
use crate::scene::geometry::Point;
use crate::scene::ring_parts::{RingPainter, Symbol};
use bivalent_wire::overlays::identifiers::{IdSpaceView, LookupStatus, LookupTrace};
use bivalent_wire::overlays::routing::{JoinView, Transit};
use bivalent_wire::words::Language;
use bivalent_wire::{ProcessView, RunView, say};

/// In a larger ring, only wrong successors get arrows.
const MAX_LINKED_NODES: usize = 32;

/// Draws a small overlay with a [`RingPainter`].
struct Painter<'a> {
    picture: &'a StageLayout,
    layout: &'a IdLayout,
    space: &'a IdSpaceView,
    language: Language,
    /// The node whose arc and routing entries are shown.
    selected: Option<usize>,
    pen: RingPainter,
}

/// Draws the parts whose labels the messages must avoid. They do not depend on the selection.
fn draw_fixed_parts(
    picture: &StageLayout,
    layout: &IdLayout,
    space: &IdSpaceView,
) -> (RingPainter, Vec<NodeLook>) {
    let (viewport, language) = (&picture.viewport, picture.language);
    let pen = RingPainter {
        centre: layout.origin,
        radius: if space.is_tree { 0.0 } else { layout.radius },
        node_radius: viewport.radius,
        rim: layout.rim,
        has_arrows_inside: !shows_neighbours(space),
        panel: viewport.bounds(),
        language,
        // On a phone, no second picture explains the marks of a hierarchy.
        hides_legend: viewport.look.is_panel
            || viewport.is_on_card && (space.hierarchy.is_none() || !viewport.is_narrow()),
        nodes: picture.points.clone(),
        taken: picture.taken.clone(),
        ..RingPainter::default()
    };
    let mut painter = Painter { picture, layout, space, language, selected: None, pen };
    let mut looks = painter.node_looks();
    if let Some(lookup) = space.shown_lookup() {
        painter.reserve_key_mark(lookup.key);
    }
    painter.name_nodes(&mut looks);
    if !space.is_tree {
        painter.ring();
        painter.conflicts();
    }
    painter.slow_nodes();
    painter.partition_sides(&mut looks);
    if let Some(node) = painter.announced_newcomer() {
        painter.newcomer(node);
    }
    if let Some(eviction) = space.eviction() {
        painter.eviction(eviction);
    }
    painter.stored_keys();
    if let Some(lookup) = space.shown_lookup() {
        painter.key_marker(lookup.key, space.matched_digits(), "id-sought");
        painter.misdelivery(lookup);
    }
    if let Some(join) = &space.join {
        painter.join(join);
    }
    if let Some(repair) = space.shown_repair() {
        painter.repair(repair);
    }
    painter.explain_conflicts();
    if layout.sides.is_empty() {
        painter.cited_marks();
    }
    match space.hierarchy {
        Some(_) if !layout.sides.is_empty() => {}
        Some(_) => painter.explain_hierarchy(),
        None => painter.marks(),
    }
    (painter.pen, looks)
}

/// True if each node points to its neighbours. These arrows would distract from a hierarchy, and
/// from a route through many nodes.
fn shows_neighbours(space: &IdSpaceView) -> bool {
    let most = if space.digit_bits.is_some() { layout::FEW_NODES } else { MAX_LINKED_NODES };
    !space.is_tree && space.hierarchy.is_none() && space.nodes.len() <= most
}

/// Returns, for each node, whether a violation's picture can do without it. Crashes and the latest
/// lookup stay in view, and a partition concerns every node.
fn dimmed_nodes(view: &RunView, space: &IdSpaceView) -> Vec<bool> {
    let dims = !space.cited.is_empty() && partition_groups(view).is_empty();
    let has_part = |process: &ProcessView| {
        space.cited.contains(&process.id)
            || process.status.is_down()
            || space.shown_route().iter().any(|hop| hop.from == process.id || hop.to == process.id)
    };
    view.processes.iter().map(|process| dims && !has_part(process)).collect()
}

/// Draws the identifier space of an overlay, and returns its lines and its labels.
pub(super) fn draw_id_space(
    scene: &StageScene<'_>,
    space: &IdSpaceView,
) -> Option<(SvgElement, SvgElement)> {
    let StageScene { picture, language, highlights } = *scene;
    let layout = picture.id_layout()?;
    let selected = match highlights.selected {
        Some(Selection::Process(p)) => Some(p as usize).filter(|p| *p < space.nodes.len()),
        _ => None,
    };
    let pen = RingPainter { taken: picture.label_areas(), ..layout.fixed_parts.clone() };
    let mut painter = Painter { picture, layout, space, language, selected, pen };
    if let Some(selected) = &highlights.selected {
        // Details that the user asks for do not make way for messages.
        painter.pen.taken.truncate(picture.taken.len());
        painter.selected_conflicts(selected);
        painter.pen.taken.extend(picture.message_areas());
    }
    if let Some(Selection::Key(key)) = highlights.selected {
        painter.key_marker(key, 0, "id-chosen");
    }
    painter.neighbours();
    if let Some(lanes) = &layout.lanes {
        painter.lanes(lanes);
    }
    painter.lookup();
    painter.trail();
    painter.leaf_set();
    painter.selected_claim();
    match space.digit_bits {
        _ if space.is_tree => painter.tree(),
        Some(_) if !space.cited.is_empty() || !layout.sides.is_empty() => {}
        Some(_) if space.repair.is_some() => {}
        Some(bits) => painter.sectors(bits),
        None if space.hierarchy.is_none() => painter.scale(),
        None => {}
    }
    painter.routing_entries();

    let bits = space.format.bits;
    let mut description = vec![match space.is_tree {
        true => say!(language, "Tree of {bits}-bit identifiers", "{bits} 位标识符的二叉树"),
        false => say!(language, "Ring of {bits}-bit identifiers", "{bits} 位标识符的环"),
    }];
    description.extend(painter.describe_conflicts());
    description
        .extend(space.join.as_ref().map(|join| describe_join(&picture.view, join, language)));
    let changes = space.shown_repair().into_iter().flat_map(|repair| &repair.changes);
    description.extend(changes.map(|change| change.text.clone()));
    if let Some(lookup) = space.shown_lookup() {
        let text = describe_lookup(&picture.view, lookup, language);
        if !picture.viewport.is_on_card {
            painter.pen.explain(Symbol::None, &text);
        }
        description.push(text);
    }
    let handle = (!space.is_tree).then(|| painter.handle(highlights.selected.as_ref()));
    let verdict = space.shown_lookup().map_or("lookup-running", lookup_class);
    let labels = group_element("id-labels")
        .with_class(verdict)
        .aria_hidden()
        .with_children(std::mem::take(&mut painter.pen.labels));
    let layer = painter
        .pen
        .finish()
        .with_class(verdict)
        .with_attribute("role", "img")
        .with_attribute("aria-label", description.join(&say!(language, ". ", "。")));
    Some((group_element("").with_children([layer]).with_children(handle), labels))
}

impl Painter<'_> {
    fn point(&self, node: u32) -> Point {
        self.picture.points[node as usize]
    }

    fn is_up(&self, node: usize) -> bool {
        !self.picture.view.processes[node].status.is_down()
    }

    fn name(&self, node: usize) -> String {
        names::shortened(&self.picture.view.processes[node].name, names::FULL_LENGTH)
    }
}

/// Describes a join: `Join of 2333: 0210 → 2001 → 2331`.
fn describe_join(view: &RunView, join: &JoinView, language: Language) -> String {
    let reached = join.route.iter().filter(|hop| hop.transit != Transit::Lost);
    let path = reached.map(|hop| view.name(hop.to)).collect::<Vec<_>>().join(" → ");
    let name = view.name(join.node);
    say!(language, "Join of {name}: {path}", "{name} 加入：{path}")
}

/// Describes a lookup: `Lookup of 54: N8 → N42 → N51; result: N56`.
pub fn describe_lookup(view: &RunView, lookup: &LookupTrace, language: Language) -> String {
    let key = view.overlay.as_ref().map_or_default(|space| space.format.write(lookup.key));
    let mut path = view.name(lookup.origin);
    let mut last = (None, lookup.origin);
    for &(from, to) in &lookup.hops {
        // In an iterative lookup, one node asks several others.
        path += &match last {
            (_, receiver) if receiver == from => " → ".to_owned(),
            (Some(sender), _) if sender == from => say!(language, ", ", "、"),
            _ => say!(language, "; ", "；") + &view.name(from) + " → ",
        };
        path += &view.name(to);
        last = (Some(from), to);
    }
    let [found, owner] = [lookup.owner, lookup.true_owner].map(|it| it.map(|p| view.name(p)));
    let result = match (found, owner) {
        (Some(found), Some(owner)) => say!(
            language,
            "result: {found}, but the owner is {owner}",
            "结果：{found}，但负责节点是 {owner}"
        ),
        _ if lookup.is_absent => say!(language, "result: no value", "结果：没有值"),
        (Some(found), None) => say!(language, "result: {found}", "结果：{found}"),
        _ if lookup.status == LookupStatus::Running => say!(language, "in progress", "正在进行"),
        _ => say!(language, "no result", "没有结果"),
    };
    say!(language, "Lookup of {key}: {path}; {result}", "查找 {key}：{path}；{result}")
}

/// Returns the CSS class that colours a lookup by its verdict.
pub fn lookup_class(lookup: &LookupTrace) -> &'static str {
    match lookup.status {
        LookupStatus::Running => "lookup-running",
        LookupStatus::Correct => "lookup-correct",
        LookupStatus::Misdelivered | LookupStatus::Failed => "lookup-wrong",
    }
}
