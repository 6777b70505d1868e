//! The messages that are in flight at a result: small tokens, with their number in a corner.

use super::layout::StageLayout;
use super::marker::is_tampered_with;
use crate::scene::element::{SvgElement, circle_element, group_element, text_element};
use crate::scene::geometry::{Point, Rect};
use crate::scene::text::text_width;
use bivalent_wire::{MessageView, say};

const FONT_SIZE: f64 = 12.0;
const HALF_HEIGHT: f64 = 8.0;

/// The distance of the count from the edges of the panel.
const MARGIN: f64 = 5.0;

/// In a panel of this width, the count keeps the margin of a figure's title.
const WIDE_PANEL: f64 = 600.0;
const WIDE_MARGIN: f64 = 24.0;

/// The width of the dot before the count, including the gap after it.
const INDENT: f64 = 12.0;

/// The number of parts into which the search beyond the corners divides each side of the panel.
const SEARCH_PARTS: u32 = 16;

impl StageLayout {
    /// True if a message is drawn as a small token, because the result does not depend on it.
    pub(super) fn is_idle(&self, message: &MessageView) -> bool {
        self.shows_result() && !self.is_crowded() && !is_tampered_with(message)
    }

    /// Finds room for the number of messages in flight, if a result fades some of them.
    pub(super) fn place_traffic_count(&self) -> Option<(Rect, String)> {
        let shown = self.view.messages.iter().filter(|it| !self.omissions.is_hidden_by_author(it));
        if !self.shows_result() || shown.clone().all(is_tampered_with) {
            return None;
        }

        let count = shown.count() + self.view.unlisted();
        let plural = if count == 1 { "" } else { "s" };
        let long =
            say!(self.language, "{count} message{plural} in flight", "{count} 条消息在传输中");
        let short = say!(self.language, "{count} in flight", "{count} 条在途");

        let side_margin = if self.viewport.width < WIDE_PANEL { MARGIN } else { WIDE_MARGIN };

        // The labels of a small panel can take all four corners.
        let place = |(text, parts): (&String, u32)| {
            let half = f64::midpoint(INDENT, text_width(text, FONT_SIZE));
            let (left, top) = (side_margin + half, MARGIN + HALF_HEIGHT);
            let (width, height) =
                (self.viewport.width - 2.0 * left, self.viewport.height - 2.0 * top);

            let fractions = || (0..=parts).map(|nth| f64::from(nth) / f64::from(parts));
            let at =
                |across: f64, down: f64| Point::new(left + across * width, top + down * height);
            let centres = fractions().flat_map(|down| fractions().map(move |it| at(it, down)));
            let mut areas = centres.map(|centre| Rect::from_centre(centre, half, HALF_HEIGHT));
            areas.find(|area| self.is_free(area, &[])).map(|area| (area, text.clone()))
        };
        [(&long, 1), (&short, 1), (&short, SEARCH_PARTS)].into_iter().find_map(place)
    }
}

/// Draws the number of messages in flight, while the result is emphasized.
pub(super) fn draw_traffic_count(picture: &StageLayout) -> Option<SvgElement> {
    let (area, text) = picture.traffic_count.as_ref().filter(|_| picture.shows_result())?;
    let (left, y) = (area.min.x, area.centre().y);

    let dot = circle_element("", 3.0).translated_to(Point::new(left + 3.0, y));
    let text = text_element("", Point::new(left + INDENT, y + 4.2), text);
    Some(group_element("traffic-count").with_children([dot, text]))
}
