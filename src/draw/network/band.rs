//! The band behind the processes of the latest final quorum, and the sentence about it.

use super::layout::StageLayout;
use crate::scene::element::{SvgElement, group_element, mark_class, path_element, text_element};
use crate::scene::geometry::{Point, Rect, spanning_tree};
use crate::scene::path::{line_path, round_to_tenths};
use crate::scene::text::bold_width;
use bivalent_wire::{GridQuorum, RunView};

const FONT_SIZE: f64 = 13.0;

/// The distance by which the band extends beyond a process.
const MARGIN: f64 = 13.0;

/// The distance between two positions that are tried for the sentence.
const SEARCH_STEP: f64 = 4.0;

fn latest_final_quorum(view: &RunView) -> Option<&GridQuorum> {
    let quorums = view.grid.as_ref()?.groups.iter().flat_map(|group| &group.quorums);
    quorums.filter(|quorum| quorum.outcome.is_some()).max_by_key(|quorum| quorum.step)
}

impl StageLayout {
    /// Finds room for the sentence about the band, or else for its outcome, preferably below the
    /// processes.
    pub(super) fn place_band_caption(&self) -> Option<(Rect, String)> {
        let quorum = latest_final_quorum(&self.view).filter(|_| !self.viewport.is_simple)?;
        let lowest = self.points.iter().map(|at| at.y).fold(0.0, f64::max);
        let first = ((lowest + self.viewport.radius + MARGIN + FONT_SIZE) / SEARCH_STEP) as u32;
        let last = (self.viewport.height / SEARCH_STEP) as u32;
        // The strip at the bottom is free unless the scale bar is there.
        let bottom = match self.viewport.has_side_space {
            true => self.viewport.content_height(),
            false => self.viewport.height,
        };
        let panel = Rect { min: Point::ZERO, max: Point::new(self.viewport.width, bottom) };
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

/// Draws the band, if the run has a final quorum.
pub(super) fn draw_band(picture: &StageLayout) -> Option<SvgElement> {
    let quorum = latest_final_quorum(&picture.view)?;
    let points: Vec<Point> =
        quorum.members.iter().filter_map(|id| picture.position_of_process(*id)).collect();
    let dot = line_path(*points.first()?, points[0]);
    let lines = spanning_tree(&points).into_iter().map(|(a, b)| line_path(points[a], points[b]));
    let width = round_to_tenths(2.0 * (picture.viewport.radius + MARGIN));
    let band = path_element("", lines.fold(dot, |path, line| path + &line));
    let group = group_element("quorum-band")
        .with_class(&mark_class(&picture.view.values, quorum.mark))
        .with_class_if(!picture.conflicting().is_empty(), "faded");
    Some(group.with_children([band.with_attribute("stroke-width", width)]))
}

/// Draws the sentence about the band, if it has room.
pub(super) fn draw_band_caption(picture: &StageLayout) -> Option<SvgElement> {
    let (area, text) = picture.band_caption.as_ref()?;
    let Point { x, y } = area.centre();
    Some(text_element("band-caption", Point::new(x, y + 4.5), text))
}
