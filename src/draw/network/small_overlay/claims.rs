//! Draws the keys that nodes claim, and those that have no owner or several.

use super::Painter;
use super::layout::IdLayout;
use super::names::{FULL_LENGTH, shortened};
use crate::network::selection::Selection;
use crate::scene::element::{path_element, stripe_pattern};
use crate::scene::geometry::{Point, Rect, Size};
use crate::scene::ring_parts::{FONT_SIZE, RingPainter};
use crate::scene::text::text_width;
use bivalent_wire::overlays::claims::{KeyRange, name_keys};
use bivalent_wire::overlays::identifiers::IdFormat;
use bivalent_wire::words::{Language, list};
use bivalent_wire::{RunView, say};

/// More ranges without exactly one owner share a sentence.
const MAX_LABELLED_RANGES: usize = 2;
/// In a smaller ring, the sentence leaves the number of sides to the colours.
const MIN_RADIUS_FOR_SIDES: f64 = 110.0;
/// The label of a range names at most this many owners.
const MAX_NAMED_OWNERS: usize = 2;

/// Returns the lines of a range's label, unless it has exactly one owner.
fn range_label(
    range: &KeyRange,
    view: &RunView,
    format: IdFormat,
    language: Language,
) -> Option<[String; 2]> {
    let owners = match range.owners.len() {
        0 => say!(language, "no owner", "无节点负责"),
        1 => return None,
        2..=MAX_NAMED_OWNERS => {
            let names = range.owners.iter().map(|owner| shortened(&view.name(*owner), FULL_LENGTH));
            let names = list(language, names);
            say!(language, "owned by {names}", "{names} 都负责")
        }
        count => say!(language, "{count} owners", "{count} 个节点都负责"),
    };
    Some([name_keys([range], format, language), owners])
}

impl IdLayout {
    /// Returns the ranges that have no owner or several.
    fn conflicts(&self) -> impl Iterator<Item = &KeyRange> {
        self.ranges.iter().filter(|range| range.owners.len() != 1)
    }

    /// Returns the turns at which a range starts and ends.
    fn turns_of(&self, range: &KeyRange) -> (f64, f64) {
        let start = f64::from(range.first) - 0.5;
        let lap = if range.last < range.first { self.size } else { 0.0 };
        (self.turn(start), self.turn(f64::from(range.last) + lap + 0.5))
    }
}

/// Returns positions for the label of an arc, first inside the ring and then outside.
fn near_arc(pen: &RingPainter, (from, to): (f64, f64), half: Size) -> Vec<Point> {
    let gaps = [-11.0, -24.0, -36.0, -52.0, 42.0].into_iter().filter(|gap| -gap < pen.radius * 0.6);
    let points = [0.0, 0.025, -0.025].map(|shift| pen.point(f64::midpoint(from, to) + shift, 0.0));
    gaps.flat_map(|gap| points.map(|at| pen.beside(at, gap, half))).collect()
}

impl Painter<'_> {
    /// Marks the ranges that have no owner or several.
    pub(super) fn conflicts(&mut self) {
        self.pen.shapes.push(stripe_pattern("id-stripes", path_element("id-stripe", "M3 0v6")));
        for range in self.layout.conflicts() {
            self.pen.band("id-conflict", self.layout.turns_of(range));
        }

        // No label may cover the keys that a violation is about.
        let half = self.pen.band_width() / 2.0;
        for range in self.layout.conflicts().filter(|range| range.is_disputed_by(&self.space.cited))
        {
            let (from, to) = self.layout.turns_of(range);
            let count = ((to - from) * self.pen.radius).ceil().max(1.0);
            for nth in 0..=count as u32 {
                let at = self.pen.point(from + (to - from) * f64::from(nth) / count, 0.0);
                self.pen.kept_clear.push(Rect::from_centre(at, half, half));
            }
        }
    }

    /// True if the picture is about the nodes that a violation cites. In a partition, it is so only
    /// if they dispute the one range with several owners.
    pub(super) fn is_about_cited(&self) -> bool {
        let mut shared = self.layout.conflicts().filter(|range| range.owners.len() > 1);
        let is_disputed = shared.next().is_some_and(|it| it.is_disputed_by(&self.space.cited));
        let has_one_dispute = is_disputed && shared.next().is_none();
        !self.space.cited.is_empty() && (self.layout.sides.is_empty() || has_one_dispute)
    }

    /// True if one sentence stands for all ranges without exactly one owner.
    fn is_summarized(&self) -> bool {
        !self.layout.sides.is_empty() || self.layout.conflicts().count() > MAX_LABELLED_RANGES
    }

    /// Says what is wrong with the marked ranges.
    pub(super) fn explain_conflicts(&mut self) {
        if self.is_summarized() && !self.is_about_cited() {
            self.pen.callout(&self.summary(), None, &self.arrow_areas());
            return;
        }
        // A route around a crashed node, or to a new one, needs the room.
        let is_busy = !self.space.shown_route().is_empty() || self.space.spread.is_some();
        let layout = self.layout;
        let is_shown = |range: &&KeyRange| match &range.owners[..] {
            [] => !is_busy,
            owners => owners.iter().all(|owner| !layout.is_dimmed[*owner as usize]),
        };
        let is_disputed = |range: &&KeyRange| range.is_disputed_by(&self.space.cited);
        let (disputed, others): (Vec<_>, Vec<_>) =
            layout.conflicts().filter(is_shown).partition(is_disputed);
        for range in disputed.into_iter().chain(others).take(MAX_LABELLED_RANGES) {
            self.explain_range(range);
        }
    }

    fn explain_range(&mut self, range: &KeyRange) {
        if let Some(lines) =
            range_label(range, &self.picture.view, self.space.format, self.language)
        {
            let (from, to) = self.layout.turns_of(range);
            let middle = self.pen.point(f64::midpoint(from, to), 0.0);
            let arrows = self.arrow_areas();
            // The owners of a disputed range have red rings, so a small ring may omit their names.
            if !self.pen.callout(&lines, Some(middle), &arrows)
                && range.is_disputed_by(&self.space.cited)
            {
                self.pen.callout(&lines[..1], Some(middle), &arrows);
            }
        }
    }

    /// Returns the lines of the sentence about a partition, or about many ranges.
    fn summary(&self) -> Vec<String> {
        let (language, format, sides) = (self.language, self.space.format, self.layout.sides.len());
        let most = self.layout.conflicts().map(|range| range.owners.len()).max();
        let alike =
            self.layout.conflicts().filter(|range| range.owners.is_empty() == (most == Some(0)));
        let keys: u64 =
            alike.map(|range| u64::from(format.distance(range.first, range.last)) + 1).sum();
        let percent = (keys * 100 / format.count()).max(1);
        let share = match percent {
            100 => say!(language, "all keys", "所有键都"),
            _ => say!(language, "{percent}% of the keys", "{percent}% 的键"),
        };
        let owners = most.map(|most| match most {
            0 => say!(language, "have no owner", "无节点负责"),
            2 => say!(language, "have two owners", "有两个负责节点"),
            _ => say!(language, "have several owners", "有多个负责节点"),
        });
        let split = say!(language, "Split into {sides} sides", "网络分成 {sides} 个分区");
        match owners {
            None => vec![split],
            Some(owners) if sides == 0 || self.pen.radius < MIN_RADIUS_FOR_SIDES => {
                vec![share, owners]
            }
            Some(owners) => vec![split + &say!(language, ":", "："), share, owners],
        }
    }

    /// Gives the details that the summary omits about the selected node or key.
    pub(super) fn selected_conflicts(&mut self, selected: &Selection) {
        let format = self.space.format;
        let is_selected = |range: &&KeyRange| match selected {
            Selection::Process(p) => range.owners.contains(p),
            Selection::Key(key) => {
                format.distance(range.first, *key) <= format.distance(range.first, range.last)
            }
            _ => false,
        };
        if self.is_summarized() {
            for range in self.layout.conflicts().filter(is_selected) {
                self.explain_range(range);
            }
        }
    }

    pub(super) fn describe_conflicts(&self) -> impl Iterator<Item = String> {
        let label = |range: &KeyRange| {
            range_label(range, &self.picture.view, self.space.format, self.language)
        };
        let labels = self.layout.ranges.iter().filter_map(label);
        labels.map(|lines| lines.join(&say!(self.language, ": ", "：")))
    }

    /// Highlights the keys that the selected node claims.
    pub(super) fn selected_claim(&mut self) {
        let Some(node) = self.selected.filter(|node| self.is_up(*node)) else { return };
        let Some((first, last)) = self.space.nodes[node].claim else { return };
        let (layout, format) = (self.layout, self.space.format);
        let range = KeyRange { first, last, owners: Vec::new() };
        let (from, to) = layout.turns_of(&range);
        self.pen.band("id-claim", (from, to));
        let (name, keys) = (self.name(node), range.write(format));
        let text = say!(self.language, "{name} owns {keys}", "{name} 负责 {keys}");
        // A long label would cross all the node's routing entries.
        if text_width(&text, FONT_SIZE) < layout.radius * 0.75 {
            self.pen.label("id-chosen", &[text], &|pen, half| near_arc(pen, (from, to), half));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::network::small_overlay::layout::tests::ring_view;
    use bivalent_wire::ProcessStatus;

    #[test]
    fn keys_without_exactly_one_live_owner_are_named() {
        let mut view = ring_view(&[8, 24, 40, 56]);
        view.processes[1].status = ProcessStatus::Stopped;
        let mut space = view.overlay.clone().unwrap();
        for (node, claim) in space.nodes.iter_mut().zip([(56, 8), (9, 24), (25, 40), (41, 56)]) {
            node.claim = Some(claim);
        }
        let label = |range: &KeyRange| range_label(range, &view, space.format, Language::English);
        let labels: Vec<_> = space.key_ranges(&view).iter().filter_map(label).collect();
        assert_eq!(labels, [["Keys 9–24", "no owner"], ["Key 56", "owned by N8 and N56"]]);
    }
}
