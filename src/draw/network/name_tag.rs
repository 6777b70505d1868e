//! The name beside a message's token: its kind, its most important content, and the length of its queue.

use super::layout::StageLayout;
use super::marker::{TIP, token_letters};
use crate::scene::element::{SvgElement, group_element, rect_element, text_element};
use crate::scene::geometry::{Point, Rect, unit_direction};
use crate::scene::labels::{badge_text, message_kind_label};
use crate::scene::path::round_to_tenths;
use crate::scene::text::{bold_width, text_width};
use bivalent_wire::words::capitalize;
use bivalent_wire::{MessageView, say};

const FONT_SIZE: f64 = 12.0;
const HALF_HEIGHT: f64 = 8.0;

/// The gap between two words.
const GAP: f64 = 4.0;

/// The margin of the background around the words.
const PADDING: f64 = 2.0;

/// The widest content that follows a name where there is room, and elsewhere.
const MAX_DETAIL_WIDTH: f64 = 90.0;
const MAX_SHORT_DETAIL_WIDTH: f64 = 24.0;

/// The cosine of the angle within which a side counts as ahead of a token, or as behind it.
const IN_LINE: f64 = 0.8;

/// A side of a token. Each coordinate is -1, 0 or 1.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Side(i8, i8);

/// The sides in order of preference.
const SIDES: [Side; 8] = [
    Side(1, 0),
    Side(-1, 0),
    Side(0, -1),
    Side(0, 1),
    Side(1, -1),
    Side(-1, -1),
    Side(1, 1),
    Side(-1, 1),
];

impl Side {
    fn direction(self) -> Point {
        unit_direction(Point::ZERO, Point::new(self.0.into(), self.1.into()))
    }

    /// Returns the cosine of the angle to a unit vector.
    fn alignment(self, heading: Point) -> f64 {
        let Point { x, y } = self.direction();
        x * heading.x + y * heading.y
    }
}

/// Returns the part of a name's area that its words cover. The background may touch other things.
pub(super) fn words_of(area: Rect) -> Rect {
    area.grown_by(-PADDING)
}

/// The words of a name, each with its CSS class and its width.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct NameTag {
    words: Vec<(String, &'static str, f64)>,
}

impl NameTag {
    fn push(&mut self, text: String, class: &'static str) {
        let measure = if class == "kind" { bold_width } else { text_width };
        let width = measure(&text, FONT_SIZE);
        self.words.push((text, class, width));
    }

    fn half_width(&self) -> f64 {
        let width: f64 = self.words.iter().map(|(.., width)| width + GAP).sum();
        (width - GAP) / 2.0 + PADDING
    }

    /// Draws the name on a background that hides the lines below it.
    pub fn draw(&self, area: Rect) -> SvgElement {
        let mut tag = group_element("name-tag").with_children([rect_element("plate", area, 4.0)]);
        let mut left = area.min.x + PADDING;
        for (text, class, width) in &self.words {
            // The fixed length keeps the text on its background in any typeface.
            let word = text_element(class, Point::new(left, area.centre().y + 4.2), text)
                .with_attribute("textLength", round_to_tenths(*width))
                .with_attribute("lengthAdjust", "spacingAndGlyphs");
            tag.children.push(word);
            left += width + GAP;
        }
        tag
    }
}

impl StageLayout {
    /// Returns the name of `message` and the `count - 1` messages behind it, or `None` if its token
    /// says everything.
    pub(super) fn name_tag(&self, message: &MessageView, count: usize) -> Option<NameTag> {
        let (label, language) = (&message.label, self.language);
        let mut tag = NameTag::default();

        let kind = label.name.as_ref().unwrap_or(&message.title);
        if let Some(claim) = &label.claim {
            tag.push(claim.clone(), "kind");
        } else if !kind.is_empty() {
            let kind = capitalize(&message_kind_label(language, kind, message.forged));
            tag.push(kind, if self.is_minor(message) { "content" } else { "kind" });
        }

        if let Some(detail) = self.detail(message) {
            tag.push(detail.to_owned(), "content");
        }
        if message.is_delayed {
            tag.push(say!(language, "delayed", "已延迟"), "delay");
        }
        if count > 1 {
            tag.push(format!("(+{})", count - 1), "count");
        }
        (!tag.words.is_empty()).then_some(tag)
    }

    /// Returns the content that follows the name, unless it is long or the token already shows it.
    /// It must not depend on the other messages, or a name would change in flight.
    fn detail<'a>(&self, message: &'a MessageView) -> Option<&'a str> {
        let (view, label) = (&self.view, &message.label);
        if !label.terms.is_empty() {
            // A challenge's text calls entries by their commands. Elsewhere, their terms matter more.
            return label.detail.as_deref().filter(|_| view.challenge.is_some());
        }

        let text = label.detail.as_ref().unwrap_or(&message.text);
        let is_text_of = |value: u32| {
            // A program sends the number of a value that its figure names.
            let is_named = view.value_name(value) != value.to_string();
            badge_text(&view.values, value) == *text || is_named && value.to_string() == *text
        };
        let is_on_token = label.detail.is_none()
            && message.mark.is_some_and(is_text_of)
            && token_letters(view, message).is_some();
        if text.is_empty() || is_on_token || label.claim.is_some() {
            return None;
        }

        // A visitor who delivers messages by hand chooses by their ballots or terms.
        let has_room = self.viewport.has_side_space && !self.is_terse() && !self.is_minor(message);
        let shows_long = has_room || self.is_delivered_by_hand();
        let limit = if shows_long { MAX_DETAIL_WIDTH } else { MAX_SHORT_DETAIL_WIDTH };
        (text_width(text, FONT_SIZE) <= limit).then_some(text)
    }

    /// Returns the areas that a name can have, relative to its token, in order of preference. None
    /// of them covers the line from the sender.
    pub(super) fn name_areas(&self, message: &MessageView, tag: &NameTag) -> Vec<(Side, Rect)> {
        let heading = self.heading(message);
        let (radius, half_width) = (self.token_radius(message), tag.half_width());

        let mut areas = Vec::new();
        for side in SIDES {
            let alignment = side.alignment(heading);
            if alignment < -IN_LINE {
                continue;
            }

            let reach = if alignment > IN_LINE { radius * TIP } else { radius } + 2.5;
            let Point { x, y } = side.direction();
            let centre = Point::new(
                x * reach + f64::from(side.0) * half_width,
                y * reach + f64::from(side.1) * HALF_HEIGHT,
            );
            areas.push((side, Rect::from_centre(centre, half_width, HALF_HEIGHT)));
        }
        areas
    }
}
