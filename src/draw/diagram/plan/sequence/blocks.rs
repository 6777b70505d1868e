//! Arranges the frames and shades of a trace. Each encloses only the lines that its content uses.

use super::{Arranger, GAP, Mark, PlanText, TEXT_WIDTH, TextKind};
use crate::scene::geometry::{Point, Rect};
use bivalent_wire::view::trace::Tint;

/// The distance between a block and its content.
const INDENT: f64 = 5.0;
/// The depth beyond which blocks are not indented further.
const MAX_DEPTH: usize = 6;

/// A block that is open.
pub struct Block {
    /// The indexes of its own mark and of its dividers.
    marks: Vec<usize>,
    /// The indexes of the texts of its headings, which are placed relative to its edge.
    headings: Vec<usize>,
    /// The edges of its content across the lines, if it has any.
    content: Option<[f64; 2]>,
}

impl Arranger<'_> {
    /// Returns the distance that texts keep from the edges, inside the open blocks.
    pub(super) fn inset(&self) -> f64 {
        INDENT * self.blocks.len().min(MAX_DEPTH) as f64
    }

    pub(super) fn shades(&self) -> Vec<Tint> {
        let tint = |block: &Block| match self.plan.marks[block.marks[0]].mark {
            Mark::Shade(tint) => Some(tint),
            _ => None,
        };
        self.blocks.iter().take(MAX_DEPTH).filter_map(tint).collect()
    }

    /// Widens the innermost block to a range across the lines.
    pub(super) fn enclose(&mut self, from: f64, to: f64) {
        if let Some(Block { content, .. }) = self.blocks.last_mut() {
            let [first, last] = content.unwrap_or([from, to]);
            *content = Some([first.min(from), last.max(to)]);
        }
    }

    pub(super) fn open_block(&mut self, mark: Mark, heading: &str, step: u32) {
        self.blocks.push(Block { marks: Vec::new(), headings: Vec::new(), content: None });
        self.begin_branch(mark, heading, step);
    }

    pub(super) fn begin_branch(&mut self, mark: Mark, heading: &str, step: u32) {
        let Some(innermost) = self.blocks.len().checked_sub(1) else { return };
        self.plan.length += GAP;
        let start = Point::new(self.take(0.0), 0.0);
        let index = self.mark(mark, Rect { min: start, max: start }, step);
        self.blocks[innermost].marks.push(index);
        let keyword_end = heading.find(|c: char| !c.is_ascii_alphabetic() && c != '_');
        let (keyword, condition) = heading.split_at(keyword_end.unwrap_or(heading.len()));
        let mut corner = start;
        for (words, kind) in [(keyword, TextKind::Keyword), (condition.trim(), TextKind::Heading)] {
            if words.is_empty() {
                continue;
            }
            let room = self.breadth() - 2.0 * self.inset() - corner.y;
            let text = self.measure(words, kind, step, room.min(2.0 * TEXT_WIDTH));
            let area = text.area.translated_by(text.area.max).translated_by(corner);
            corner = Point::new(start.x + 1.5, area.max.y + GAP / 2.0);
            self.plan.length = self.plan.length.max(area.max.x);
            self.blocks[innermost].headings.push(self.plan.texts.len());
            self.plan.texts.push(PlanText { area, ..text });
        }
    }

    /// Ends the innermost block. Returns false if there is none.
    pub(super) fn close_block(&mut self) -> bool {
        let Some(Block { marks, headings, content }) = self.blocks.pop() else { return false };
        let (least, most) = (self.inset(), self.breadth() - self.inset());
        let [first, last] = content.unwrap_or([least, most]);
        let widths = headings.iter().map(|index| self.plan.texts[*index].area.max.y);
        let needed = widths.fold(0.0, f64::max) + INDENT;
        let first = (first - INDENT).min(most - needed).max(least);
        let last = (last + INDENT).max(first + needed).min(most);
        self.plan.marks[marks[0]].area.max.x = self.take(1.0);
        for index in marks {
            let area = &mut self.plan.marks[index].area;
            (area.min.y, area.max.y) = (first, last);
        }
        for index in headings {
            let area = &mut self.plan.texts[index].area;
            *area = area.translated_by(Point::new(0.0, first));
        }
        self.enclose(first, last);
        true
    }
}
