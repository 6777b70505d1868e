//! The layer of the stage that shows an overlay's identifier space: a ring or a binary tree, with
//! the nodes' pointers and the latest lookup.

mod layout;
mod pointers;
mod ring;
mod tree;

pub use layout::IdLayout;
pub(super) use layout::MAX_LABELLED_NODES;

use self::layout::ARROW_GAP;
use super::element::{SvgElement, circle_element, group_element, text_element};
use super::geometry::{Rect, StageViewport};
use super::layout::StageLayout;
use super::process::name_size;
use super::selection::Selection;
use super::text::{bold_width, capitalized, text_width};
use super::{StageHighlights, StageScene};
use crate::shape::Point;
use bivalent_wire::identifiers::{IdSpaceView, LookupStatus, LookupTrace};
use bivalent_wire::words::Language;
use bivalent_wire::{RunView, say};

const FONT_SIZE: f64 = 12.0;
const LINE_HEIGHT: f64 = 15.0;

/// Collects the elements of the layer, and keeps its labels apart.
struct Painter<'a> {
    picture: &'a StageLayout,
    layout: &'a IdLayout,
    space: &'a IdSpaceView,
    language: Language,
    /// The node whose arc and routing entries are shown.
    selected: Option<usize>,
    shapes: Vec<SvgElement>,
    hops: Vec<SvgElement>,
    labels: Vec<SvgElement>,
    label_areas: Vec<Rect>,
}

/// Draws the identifier space of an overlay.
pub(super) fn draw_id_space(scene: &StageScene<'_>, space: &IdSpaceView) -> Option<SvgElement> {
    let StageScene { picture, language, highlights } = *scene;
    let StageHighlights { selected, .. } = highlights;
    let mut painter = Painter {
        picture,
        layout: picture.id_layout()?,
        space,
        language,
        selected: match selected {
            Some(Selection::Process(p)) => Some(*p as usize).filter(|p| *p < space.nodes.len()),
            _ => None,
        },
        shapes: Vec::new(),
        hops: Vec::new(),
        labels: Vec::new(),
        label_areas: Vec::new(),
    };
    let mut description = Vec::new();
    if space.is_tree {
        painter.tree();
    } else {
        description = painter.ring();
        painter.neighbours();
    }
    if let Some(Selection::Key(key)) = selected {
        painter.key_marker(*key, "id-chosen");
    }
    painter.lookup();
    painter.routing_entries();
    if !space.is_tree {
        painter.numerals();
    }
    painter.marks();
    description.extend(space.lookup.iter().map(|it| describe_lookup(&picture.view, it, language)));
    let bits = space.format.bits;
    let title = match space.is_tree {
        true => say!(language, "Tree of {bits}-bit identifiers", "{bits} 位标识符的二叉树"),
        false => say!(language, "Ring of {bits}-bit identifiers", "{bits} 位标识符的环"),
    };
    description.insert(0, title);
    painter.caption();
    let layer = group_element("id-space")
        .with_class_if(space.lookup.is_some(), space.lookup.as_ref().map_or("", lookup_class))
        .with_attribute("role", "img")
        .with_attribute("aria-label", description.join(&say!(language, ". ", "。")));
    let handle = (!space.is_tree).then(|| painter.handle(selected.as_ref()));
    let layer = layer
        .with_children(painter.shapes)
        .with_children(painter.hops)
        .with_children(painter.labels);
    Some(group_element("").with_children([layer]).with_children(handle))
}

impl Painter<'_> {
    fn is_up(&self, node: usize) -> bool {
        !self.picture.view.processes[node].status.is_down()
    }

    fn name(&self, node: usize) -> &str {
        &self.picture.view.processes[node].name
    }

    /// Writes lines of text at the first position where they cover nothing. `positions` gets half
    /// the size of the text, and returns candidates for its centre.
    fn label(&mut self, class: &str, lines: &[String], positions: &dyn Fn(Point) -> Vec<Point>) {
        if let Some(area) = find_label_area(self.picture, &self.label_areas, lines, positions) {
            self.label_areas.push(area);
            self.write(class, lines, area);
        }
    }

    fn write(&mut self, class: &str, lines: &[String], area: Rect) {
        for (row, line) in (0..).zip(lines) {
            let at = (area.centre().0, area.min.1 + f64::from(row) * LINE_HEIGHT + 11.5);
            self.labels.push(text_element("id-label", at, line).with_class(class));
        }
    }

    /// Draws a dot beside each node that has a mark.
    fn marks(&mut self) {
        let offset = (self.picture.viewport.radius + 5.0) * 0.71;
        for (index, (node, at)) in self.space.nodes.iter().zip(&self.picture.points).enumerate() {
            if node.mark.is_some() && self.is_up(index) {
                let dot = circle_element("id-mark", 5.0);
                self.shapes.push(dot.translated_to((at.0 + offset, at.1 - offset)));
            }
        }
    }

    /// Explains the marks or else the lookup, in a free corner.
    fn caption(&mut self) {
        let StageViewport { width, height, radius, .. } = self.picture.viewport;
        let nodes = self.space.nodes.iter().enumerate();
        let mark = nodes.filter(|it| self.is_up(it.0)).find_map(|it| it.1.mark.as_deref());
        let lookup = self.space.lookup.as_ref();
        let text = mark.map(capitalized).or_else(|| {
            lookup.map(|lookup| describe_lookup(&self.picture.view, lookup, self.language))
        });
        let Some(text) = text else { return };
        let indent = if mark.is_some() { 15.0 } else { 0.0 };
        let half = f64::midpoint(text_width(&text, FONT_SIZE), indent);
        let (left, right, bottom) = (half + 12.0, width - half - 12.0, height - 12.0);
        let corners = [(left, bottom), (right, bottom), (right, 12.0)];
        let origin = self.layout.origin;
        let is_clear = |area: &Rect| {
            self.space.is_tree || area.distance_to(origin) > self.layout.radius + radius + ARROW_GAP
        };
        let corners =
            corners.map(|at| Rect::from_centre(at, half, 6.0)).into_iter().filter(is_clear);
        // A mark needs its explanation even if only the inside of the ring is free.
        let inside =
            [28.0, -28.0].map(|down| Rect::from_centre((origin.0, origin.1 + down), half, 6.0));
        let mut taken = self.picture.label_areas();
        taken.extend(&self.label_areas);
        let mut areas = corners.chain(inside.into_iter().filter(|_| mark.is_some()));
        let fits =
            |area: &Rect| 2.0 * half + 24.0 < width && self.picture.covers_nothing(area, &taken);
        let Some(area) = areas.find(fits) else { return };
        let (x, y) = (area.min.0, area.centre().1);
        self.labels.push(text_element("id-caption", (x + indent, y + 4.0), text));
        self.labels
            .extend(mark.map(|_| circle_element("id-mark", 5.0).translated_to((x + 5.0, y))));
    }
}

/// Returns the area of a label at the first of `positions` where it covers nothing.
fn find_label_area(
    picture: &StageLayout,
    others: &[Rect],
    lines: &[String],
    positions: &dyn Fn(Point) -> Vec<Point>,
) -> Option<Rect> {
    let width = lines.iter().map(|line| text_width(line, FONT_SIZE)).fold(0.0, f64::max);
    let half = (width / 2.0 + 1.0, lines.len() as f64 * LINE_HEIGHT / 2.0);
    let viewport = &picture.viewport;
    let panel = Rect { min: (0.0, 0.0), max: (viewport.width, viewport.height) };
    let is_free = |area: &Rect| {
        panel.contains(area)
            && !others.iter().chain(&picture.taken).any(|other| other.intersects(area))
            && picture.points.iter().all(|at| area.distance_to(*at) > viewport.radius + 3.0)
    };
    positions(half).into_iter().map(|at| Rect::from_centre(at, half.0, half.1)).find(is_free)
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
        text_element("process-name", (0.0, y * size), text).with_attribute("font-size", size as u32)
    };
    (size >= 7.0).then(|| group_element("").with_children([line(first, -0.12), line(second, 0.85)]))
}
