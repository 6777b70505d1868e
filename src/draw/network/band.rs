//! The band behind the processes of the latest final quorum, or of each of two that conflict, and
//! the words about them.

use super::layout::StageLayout;
use crate::scene::element::{SvgElement, group_element, mark_class, path_element, text_element};
use crate::scene::geometry::{Point, Rect, lerp, spanning_tree};
use crate::scene::path::{line_path, round_to_tenths};
use crate::scene::text::bold_width;
use bivalent_wire::{GridQuorum, RunView};

const FONT_SIZE: f64 = 13.0;

/// The distance by which the band extends beyond a process.
const MARGIN: f64 = 13.0;

/// The distance between two positions that are tried for the sentence.
const SEARCH_STEP: f64 = 4.0;

/// The positions of an outcome along a line of its band, in order of preference.
const OUTCOME_POSITIONS: [f64; 5] = [0.5, 0.4, 0.6, 0.3, 0.7];

/// The distances by which an outcome may move down from that line.
const OUTCOME_SHIFTS: [f64; 5] = [0.0, 10.0, -10.0, 20.0, -20.0];

fn final_quorums(view: &RunView) -> impl Iterator<Item = &GridQuorum> {
    let groups = view.grid.iter().flat_map(|grid| &grid.groups);
    groups.flat_map(|group| &group.quorums).filter(|quorum| quorum.outcome.is_some())
}

pub(super) fn latest_final_quorum(view: &RunView) -> Option<&GridQuorum> {
    final_quorums(view).max_by_key(|quorum| quorum.step)
}

/// Returns the first two quorums that contradict each other.
fn conflicting_quorums(picture: &StageLayout) -> Option<[&GridQuorum; 2]> {
    let mut all = final_quorums(&picture.view).filter(|quorum| quorum.is_conflict);
    let first = all.next().filter(|_| picture.is_plain_card())?;
    Some([first, all.find(|other| other.mark != first.mark)?])
}

/// Returns the lines that join the members of a quorum.
fn band_lines(picture: &StageLayout, quorum: &GridQuorum) -> Vec<(Point, Point)> {
    let points: Vec<Point> =
        quorum.members.iter().filter_map(|id| picture.position_of_process(*id)).collect();
    match points[..] {
        [only] => vec![(only, only)],
        _ => spanning_tree(&points),
    }
}

impl StageLayout {
    /// Finds room for the words about the bands, and reserves it.
    pub(super) fn place_band_captions(&mut self) {
        let captions = match conflicting_quorums(self) {
            Some([first, second]) => {
                let one = self.place_outcome(first, second, &[]);
                let taken = Vec::from_iter(one.as_ref().map(|(area, _)| *area));
                one.into_iter().chain(self.place_outcome(second, first, &taken)).collect()
            }
            None => Vec::from_iter(self.place_sentence()),
        };
        self.taken.extend(captions.iter().map(|(area, _)| *area));
        self.band_captions = captions;
    }

    /// Finds room for the outcome of a quorum on its band, preferably off the band of the `other`.
    fn place_outcome(
        &self,
        quorum: &GridQuorum,
        other: &GridQuorum,
        taken: &[Rect],
    ) -> Option<(Rect, String)> {
        let text = quorum.outcome.as_ref()?;
        let others = band_lines(self, other);
        let is_shared =
            |&(a, b): &(Point, Point)| others.contains(&(a, b)) || others.contains(&(b, a));
        let (shared, own): (Vec<_>, Vec<_>) =
            band_lines(self, quorum).into_iter().partition(is_shared);

        let half = bold_width(text, FONT_SIZE) / 2.0;
        for (from, to) in own.into_iter().chain(shared) {
            for down in OUTCOME_SHIFTS {
                for Point { x, y } in OUTCOME_POSITIONS.map(|part| lerp(from, to, part)) {
                    let area = Rect::from_centre(Point::new(x, y + down), half, 9.0);
                    if self.is_free(&area, taken) {
                        return Some((area, text.clone()));
                    }
                }
            }
        }
        None
    }

    /// Finds room for the sentence about the latest band, or else for its outcome, preferably below
    /// the processes.
    fn place_sentence(&self) -> Option<(Rect, String)> {
        let quorum = latest_final_quorum(&self.view).filter(|_| !self.viewport.is_on_card)?;
        let lowest = self.points.iter().map(|at| at.y).fold(0.0, f64::max);
        let first = ((lowest + self.viewport.radius + MARGIN + FONT_SIZE) / SEARCH_STEP) as u32;
        let last = (self.viewport.height / SEARCH_STEP) as u32;
        // The strip at the bottom is free unless the scale bar is there.
        let panel = match self.viewport.has_side_space {
            true => self.viewport.content_area(),
            false => self.viewport.bounds(),
        };
        let texts =
            || [&quorum.about].into_iter().chain(&quorum.outcome).filter(|it| !it.is_empty());
        let place = |text: &String, row: u32| {
            let centre = Point::new(self.viewport.width / 2.0, f64::from(row) * SEARCH_STEP);
            let area = Rect::from_centre(centre, bold_width(text, FONT_SIZE) / 2.0, 9.0);
            (panel.contains(&area) && self.covers_nothing(&area, &[])).then(|| (area, text.clone()))
        };
        let below = texts().find_map(|text| (first..=last).find_map(|row| place(text, row)));
        below.or_else(|| texts().find_map(|text| (0..first).rev().find_map(|row| place(text, row))))
    }
}

/// Draws the bands of two conflicting quorums, or else that of the latest final one.
pub(super) fn draw_bands(picture: &StageLayout) -> Vec<SvgElement> {
    if let Some(both) = conflicting_quorums(picture) {
        return both.map(|quorum| draw_band(picture, quorum)).into();
    }

    let is_faded = !picture.conflicting().is_empty();
    let latest = latest_final_quorum(&picture.view);
    Vec::from_iter(latest.map(|quorum| draw_band(picture, quorum).with_class_if(is_faded, "faded")))
}

fn draw_band(picture: &StageLayout, quorum: &GridQuorum) -> SvgElement {
    let lines = band_lines(picture, quorum).into_iter().map(|(from, to)| line_path(from, to));
    let width = round_to_tenths(2.0 * (picture.viewport.radius + MARGIN));
    let band = path_element("", lines.collect::<String>()).with_attribute("stroke-width", width);
    group_element("quorum-band")
        .with_class(&mark_class(&picture.view.values, quorum.mark))
        .with_children([band])
}

/// Draws the words about the bands that have room.
pub(super) fn draw_band_captions(picture: &StageLayout) -> impl Iterator<Item = SvgElement> {
    picture.band_captions.iter().map(|(area, text)| {
        let Point { x, y } = area.centre();
        text_element("band-caption", Point::new(x, y + 4.5), text)
    })
}
