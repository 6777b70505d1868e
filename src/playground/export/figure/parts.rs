//! Turns the recorded changes of a picture into its parts, each with the frames that show it.

use super::super::film::{MOVING_LAYER, Movement, SvgNode, TAIL_LAYER};
use super::Layout;
use super::cascade::Cascade;
use bivalent_draw::{Point, SvgElement, line_path, round_to_tenths};
use std::collections::BTreeMap;
use std::ops::Range;

/// A part of a picture that looks the same in some consecutive frames.
#[derive(Clone)]
pub struct Part {
    pub frames: Range<usize>,
    layer: usize,
    /// The rank in which it was drawn. Within a layer, a later part covers an earlier one.
    rank: usize,
    node: usize,
    /// The start of the tail and the position of the token, if the part belongs to a message.
    message: Option<(Point, Point)>,
}

/// Returns the parts of the frames up to `last`, in painting order.
pub fn parts(layout: &Layout, last: usize) -> Vec<Part> {
    let mut parts: Vec<Part> = Vec::new();
    // The index of each current part, by its layer and its name.
    let mut current: BTreeMap<(usize, &str), usize> = BTreeMap::new();
    let mut messages: BTreeMap<&str, (Point, Point)> = BTreeMap::new();

    for (frame, delta) in layout.deltas[..=last].iter().enumerate() {
        let frames = frame..last + 1;
        for (id, movement) in &delta.moves {
            let message = still_message(movement);
            if messages.insert(id, message) == Some(message) {
                continue;
            }
            for layer in [TAIL_LAYER, MOVING_LAYER] {
                let Some(index) = current.get_mut(&(layer, id.as_str())) else { continue };
                let moved =
                    Part { frames: frames.clone(), message: Some(message), ..parts[*index] };
                parts[*index].frames.end = frame;
                *index = parts.len();
                parts.push(moved);
            }
        }

        for (layer, name, node) in &delta.parts {
            let (layer, name) = (*layer, name.as_str());
            if let Some(index) = current.remove(&(layer, name)) {
                parts[index].frames.end = frame;
            }
            let Some(node) = *node else { continue };

            let moves = [TAIL_LAYER, MOVING_LAYER].contains(&layer);
            let message = messages.get(name).copied().filter(|_| moves);
            current.insert((layer, name), parts.len());
            parts.push(Part { frames: frames.clone(), layer, rank: parts.len(), node, message });
        }
    }

    parts.retain(|part| !part.frames.is_empty());
    parts.sort_by_key(|part| (part.layer, part.rank));
    parts
}

/// Returns the start of a message's tail, and the position of its token in a still picture.
fn still_message(Movement([start, end, sender], ..): &Movement) -> (Point, Point) {
    let point = |[x, y]: [i64; 2]| Point::new(x as f64 / 10.0, y as f64 / 10.0);
    // At the start of the step, a message that was just sent would cover its sender.
    let halfway = [0, 1].map(|axis| i64::midpoint(start[axis], end[axis]));
    (point(*sender), point(halfway))
}

impl Part {
    /// Returns the part as one line of SVG, in a picture whose top left corner is at `corner`.
    pub fn markup(&self, layout: &Layout, cascade: &Cascade, corner: Point) -> String {
        let (mut nodes, mut svg) = (Vec::new(), String::new());
        let root = self.copy(layout, corner, &mut nodes);
        cascade.write(&nodes, root, layout.class, &mut svg);
        svg
    }

    /// Appends the part to `nodes`, placed as for [`Self::markup`], and returns its index.
    pub fn copy(&self, layout: &Layout, corner: Point, nodes: &mut Vec<SvgNode>) -> usize {
        let copied = copy_node(&layout.nodes, self.node, nodes);
        if let Some((sender, token)) = self.message.filter(|_| self.layer == TAIL_LAYER) {
            nodes[copied].1.extend(["d".to_owned(), line_path(sender, token)]);
        }

        let token = self.message.filter(|_| self.layer == MOVING_LAYER);
        let at = token.map_or(Point::ZERO, |(_, at)| at);
        let [x, y] = [corner.x + at.x, corner.y + at.y].map(round_to_tenths);
        let attributes = vec!["transform".to_owned(), format!("translate({x} {y})")];
        nodes.push(("g", attributes, String::new(), vec![copied]));
        nodes.len() - 1
    }
}

/// Appends a node of `source` after its descendants, and returns its new index.
fn copy_node(source: &[SvgNode], node: usize, nodes: &mut Vec<SvgNode>) -> usize {
    let (tag, attributes, text, children) = &source[node];
    let children = children.iter().map(|child| copy_node(source, *child, nodes)).collect();
    nodes.push((tag, attributes.clone(), text.clone(), children));
    nodes.len() - 1
}

/// Appends an element after its descendants, and returns its index.
pub fn flatten(element: SvgElement, nodes: &mut Vec<SvgNode>) -> usize {
    let children = element.children.into_iter().map(|child| flatten(child, nodes)).collect();
    let attributes =
        element.attributes.into_iter().flat_map(|(name, value)| [name.to_owned(), value]);
    nodes.push((element.name, attributes.collect(), element.text, children));
    nodes.len() - 1
}
