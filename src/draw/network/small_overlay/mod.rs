//! The layer of the stage that shows an overlay's identifier space: a ring or a binary tree, with
//! the nodes' pointers and the latest lookup.

mod keys;
mod layout;
mod nodes;
mod paths;
mod pointers;
mod ring;
mod tree;

pub use keys::key_name;
pub use layout::IdLayout;
pub(super) use layout::MAX_LABELLED_NODES;
pub(super) use nodes::NodeLook;
pub(super) use paths::has_arrow;

use super::StageScene;
use super::layout::StageLayout;
use super::selection::Selection;
use crate::scene::element::{SvgElement, group_element, name_size, text_element};
use crate::scene::geometry::{Point, Rect};
use crate::scene::ring_parts::{ARROW_GAP, RingPainter, Symbol};
use crate::scene::text::bold_width;
use bivalent_wire::identifiers::{IdSpaceView, LookupStatus, LookupTrace};
use bivalent_wire::words::Language;
use bivalent_wire::{RunView, say};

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
        rim: viewport.radius + 6.0 + if shows_neighbours(space) { ARROW_GAP } else { 0.0 },
        panel: Rect { min: Point::ZERO, max: Point::new(viewport.width, viewport.height) },
        language,
        hides_legend: viewport.is_simple,
        nodes: picture.points.clone(),
        taken: picture.taken.clone(),
        ..RingPainter::default()
    };
    let mut painter = Painter { picture, layout, space, language, selected: None, pen };
    if !space.is_tree {
        painter.ring();
    }
    let looks = painter.node_looks();
    painter.slow_nodes();
    painter.partition_sides();
    painter.stored_keys();
    painter.conflicts();
    if let Some(lookup) = &space.lookup {
        painter.key_marker(lookup.key, space.matched_digits(), "id-sought");
    }
    match space.hierarchy() {
        Some(_) => painter.pen.explain_hierarchy(space.spread.is_some()),
        None => painter.marks(),
    }
    (painter.pen, looks)
}

/// True if each node points to its neighbours. These arrows would distract from a hierarchy, and
/// from a route through many nodes.
fn shows_neighbours(space: &IdSpaceView) -> bool {
    !space.is_tree
        && space.regions.is_empty()
        && (space.digit_bits.is_none() || space.nodes.len() <= MAX_LABELLED_NODES)
}

/// Draws the identifier space of an overlay.
pub(super) fn draw_id_space(scene: &StageScene<'_>, space: &IdSpaceView) -> Option<SvgElement> {
    let StageScene { picture, language, highlights } = *scene;
    let layout = picture.id_layout()?;
    let selected = match highlights.selected {
        Some(Selection::Process(p)) => Some(p as usize).filter(|p| *p < space.nodes.len()),
        _ => None,
    };
    let pen = RingPainter { taken: picture.label_areas(), ..layout.fixed_parts.clone() };
    let mut painter = Painter { picture, layout, space, language, selected, pen };
    if let Some(Selection::Key(key)) = highlights.selected {
        painter.key_marker(key, 0, "id-chosen");
    }
    if shows_neighbours(space) {
        painter.neighbours();
    }
    painter.lookup();
    painter.trail();
    painter.leaf_set();
    painter.selected_claim();
    match space.digit_bits {
        _ if space.is_tree => painter.tree(),
        Some(bits) => painter.sectors(bits),
        None if space.regions.is_empty() => painter.scale(),
        None => {}
    }
    painter.routing_entries();

    let bits = space.format.bits;
    let mut description = vec![match space.is_tree {
        true => say!(language, "Tree of {bits}-bit identifiers", "{bits} 位标识符的二叉树"),
        false => say!(language, "Ring of {bits}-bit identifiers", "{bits} 位标识符的环"),
    }];
    description.extend(painter.describe_conflicts());
    if let Some(lookup) = &space.lookup {
        let text = describe_lookup(&picture.view, lookup, language);
        painter.pen.explain(Symbol::None, &text);
        description.push(text);
    }
    let handle = (!space.is_tree).then(|| painter.handle(highlights.selected.as_ref()));
    let layer = painter
        .pen
        .finish()
        .with_class(space.lookup.as_ref().map_or("", lookup_class))
        .with_attribute("role", "img")
        .with_attribute("aria-label", description.join(&say!(language, ". ", "。")));
    Some(group_element("").with_children([layer]).with_children(handle))
}

impl Painter<'_> {
    fn is_up(&self, node: usize) -> bool {
        !self.picture.view.processes[node].status.is_down()
    }

    fn name(&self, node: usize) -> &str {
        &self.picture.view.processes[node].name
    }
}

/// Describes a lookup: `Lookup of 54: N8 → N42 → N51; result: N56`.
pub fn describe_lookup(view: &RunView, lookup: &LookupTrace, language: Language) -> String {
    let key = view.overlay.as_ref().map(|space| space.format.write(lookup.key)).unwrap_or_default();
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

/// Draws a name that is too long for its circle in two lines, if that makes it fit.
pub(super) fn wrapped_name(name: &str, radius: f64) -> Option<SvgElement> {
    if name_size(name, radius).is_some() || !name.is_ascii() {
        return None;
    }
    let (first, second) = name.split_at(name.len().div_ceil(2));
    let size = (radius * 1.6 / bold_width(first, 1.0)).min(radius * 0.8).min(13.0).floor();
    let line = |text: &str, y: f64| {
        text_element("process-name", Point::new(0.0, y * size), text)
            .with_attribute("font-size", size as u32)
    };
    (size >= 7.0).then(|| group_element("").with_children([line(first, -0.12), line(second, 0.85)]))
}
