//! Arranges the two pictures of a figure, and merges them into one layout.

use super::super::film::{MOVING_LAYER, Movement, TAIL_LAYER};
use super::{Layout, WIDTHS};
use bivalent_wire::RunView;
use bivalent_wire::link::figure::FigureViews;
use bivalent_wire::presentation::ViewKind;

/// The widths of a network and of an overlay's ring beside a table.
const NETWORK_WIDTH: u32 = 290;
const RING_WIDTH: u32 = 410;

/// The width of a network beside another picture on a slide.
const SLIDE_NETWORK_WIDTH: u32 = 360;

/// The distance by which a network moves into the margin of the table beside it. Its labels reach
/// its edges, and would otherwise touch the figure's border.
const NETWORK_INSET: u32 = 9;

/// Returns the part of the width `whole` that one of `views` gets. A network shares an article's
/// column with a table, and a slide with any picture.
pub fn share_of_width(whole: u32, view: ViewKind, views: FigureViews, run: &RunView) -> u32 {
    let is_slide = whole > WIDTHS[0];
    let is_shared = match is_slide {
        true => views.second.is_some() && views.contains(ViewKind::Network),
        // In a part of the column, a log would fold the entries that the captions name.
        false => views.are_side_by_side(run) && !views.contains(ViewKind::Log),
    };
    if !is_shared {
        return whole;
    }

    let network = match run.overlay {
        Some(_) => RING_WIDTH,
        None if is_slide => SLIDE_NETWORK_WIDTH,
        None => NETWORK_WIDTH,
    };
    if view == ViewKind::Network { network } else { whole - network }
}

/// Puts two pictures side by side if they fit into `width`, and otherwise one below the other.
pub fn merge(mut first: Layout, mut second: Layout, width: u32) -> Layout {
    // The player keeps the names of a diagram that runs down at the top.
    if first.names_height == 0 && second.names_height > 0 {
        std::mem::swap(&mut first, &mut second);
    }
    if first.size.0 + second.size.0 <= width {
        let height = first.size.1.max(second.size.1);
        let inset = |layout: &Layout| if layout.class.is_empty() { 0 } else { NETWORK_INSET };
        first.translate(inset(&first), (height - first.size.1) / 2);
        second.translate(first.size.0 - inset(&second), (height - second.size.1) / 2);
        first.size = (width, height);
        first.append(second);
    } else {
        first.stack(second);
    }
    first
}

impl Layout {
    /// Adds another picture below this one.
    pub(super) fn stack(&mut self, mut lower: Self) {
        lower.translate(0, self.size.1);
        self.size.1 += lower.size.1;
        self.append(lower);
    }

    fn translate(&mut self, x: u32, y: u32) {
        for corner in self.targets.iter_mut().flat_map(|(.., corners)| corners) {
            *corner = [corner[0] + i64::from(x), corner[1] + i64::from(y)];
        }

        let has_messages = !self.class.is_empty();
        for delta in &mut self.deltas {
            for (_, Movement(points, ..)) in &mut delta.moves {
                for (tenths, by) in points.iter_mut().flat_map(|point| point.iter_mut().zip([x, y]))
                {
                    *tenths += 10 * i64::from(by);
                }
            }
            let fixed = delta
                .parts
                .iter_mut()
                .filter(|(layer, ..)| !has_messages || ![MOVING_LAYER, TAIL_LAYER].contains(layer));
            for node in fixed.filter_map(|(.., node)| node.as_mut()) {
                let attributes = vec!["transform".to_owned(), format!("translate({x} {y})")];
                self.nodes.push(("g", attributes, String::new(), vec![*node]));
                *node = self.nodes.len() - 1;
            }
        }
    }

    fn append(&mut self, mut other: Self) {
        let offset = self.nodes.len();
        for child in other.nodes.iter_mut().flat_map(|(.., children)| children) {
            *child += offset;
        }
        self.nodes.append(&mut other.nodes);
        self.views.append(&mut other.views);
        self.targets.append(&mut other.targets);
        let rename = |name: String| name + "'";
        for (delta, added) in self.deltas.iter_mut().zip(other.deltas) {
            for (layer, name, node) in added.parts {
                delta.parts.push((layer, rename(name), node.map(|node| node + offset)));
            }
            delta.moves.extend(added.moves.into_iter().map(|(name, way)| (rename(name), way)));
        }
        self.time = self.time.or(other.time);
        self.lacks_values |= other.lacks_values;
        self.is_cramped |= other.is_cramped;
        if self.class.is_empty() {
            self.class = other.class;
        }
    }
}
