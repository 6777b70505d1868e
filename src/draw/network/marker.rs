//! The token of a message: a disc with a tip towards the receiver. Its shape is the same for every
//! message, so that only its colour, its letter and its name say what it carries.

use super::layout::StageLayout;
use crate::scene::element::{
    SvgElement, group_element, mark_class, path_element, shape_element, term_class, text_element,
};
use crate::scene::geometry::{Point, Rect, unit_direction};
use crate::scene::labels::{network_badge_text, phase_of};
use crate::scene::path::round_to_tenths;
use crate::scene::shape::jagged_outline;
use bivalent_wire::{MessageView, RunView};

const RADIUS: f64 = 9.5;

/// The radius on a ring, where a larger token would pass for a node.
const RING_RADIUS: f64 = 7.0;

/// The size of a routine or faded token, relative to the others.
const SMALL_SCALE: f64 = 0.62;

/// The distance from the centre of a token to its tip, in radii.
pub(super) const TIP: f64 = 1.55;

/// The least half side of a token's area, which keeps the centres more than `HIT_RADIUS` apart.
const MIN_REACH: f64 = 8.0;

/// The distance by which the second outline of a queue lies behind the first.
const QUEUE_OFFSET: f64 = 4.5;

/// The distance from a token to the brackets of a held message, or the spikes of a forged one.
const MARK_GAP: f64 = 4.0;

/// The most characters that fit on a token.
const MAX_LETTERS: usize = 2;

/// The phase of PBFT's Prepare. It travels together with Commit, so they differ by more than colour.
const PALE_PHASE: u8 = 2;

/// True if a user or a Byzantine process has interfered with a message.
pub fn is_tampered_with(message: &MessageView) -> bool {
    message.held || message.is_delayed || message.forged
}

/// True for a message such as a heartbeat, unless it was tampered with.
pub fn is_routine(message: &MessageView) -> bool {
    message.label.is_routine && !is_tampered_with(message)
}

/// True for a message such as `commit`, whose letter would only abbreviate its name.
pub fn is_named_after_value(view: &RunView, title: &str, value: u32) -> bool {
    view.values.get(value as usize).is_some_and(|name| name == title)
}

/// Returns the term of a message's last entry or the letter of its value, if that fits on a token.
pub(super) fn token_letters(view: &RunView, message: &MessageView) -> Option<String> {
    let letters = match (message.label.terms.last(), message.mark) {
        (Some(term), _) => term.to_string(),
        (None, Some(value)) if !is_named_after_value(view, &message.title, value) => {
            network_badge_text(view, value)
        }
        _ => return None,
    };
    (1..=MAX_LETTERS).contains(&letters.chars().count()).then_some(letters)
}

/// Returns the CSS class that gives a message's outline, line and name the colour of its phase.
pub(super) fn phase_class(view: &RunView, message: &MessageView) -> String {
    phase_of(view, &message.kind).map_or_default(|phase| format!("phase-{phase}"))
}

impl StageLayout {
    /// True if a message has a small, grey token, also while no result is emphasized.
    pub(super) fn is_minor(&self, message: &MessageView) -> bool {
        is_routine(message) || self.recedes(message) || self.gives_way(message)
    }

    fn full_radius(&self) -> f64 {
        if self.id_layout().is_some() { RING_RADIUS } else { RADIUS }
    }

    /// Returns the radius of a token, including the marks of a held or forged message.
    pub(super) fn token_radius(&self, message: &MessageView) -> f64 {
        if self.is_minor(message) {
            return self.full_radius() * SMALL_SCALE;
        }
        let is_marked = message.held || message.forged;
        self.full_radius() + if is_marked { MARK_GAP } else { 0.0 }
    }

    /// Returns half the side of the square that a token keeps free of other tokens.
    pub(super) fn token_reach(&self, message: &MessageView) -> f64 {
        (self.token_radius(message) + 2.0).max(MIN_REACH)
    }

    pub(super) fn token_area(&self, message: &MessageView, at: Point) -> Rect {
        let reach = self.token_reach(message);
        Rect::square(at, reach)
    }

    /// Returns the unit vector in which a message travels.
    pub(super) fn heading(&self, message: &MessageView) -> Point {
        match self.track_between(message.from, message.to) {
            Some(track) if track.length() > 1.0 => unit_direction(track.from, track.to),
            _ => Point::new(1.0, 0.0),
        }
    }

    /// Draws the token of `message` and the `count - 1` messages behind it, centred on the origin.
    pub(super) fn draw_marker(&self, message: &MessageView, count: usize) -> SvgElement {
        let view = &self.view;
        let is_small = self.is_minor(message) || self.is_faded(message);
        let radius = self.full_radius() * if is_small { SMALL_SCALE } else { 1.0 };
        let heading = self.heading(message);

        let is_pale =
            message.label.accepts.is_some() || phase_of(view, &message.kind) == Some(PALE_PHASE);
        let colour = match message.label.terms.last() {
            Some(term) => term_class(*term).to_owned(),
            None => mark_class(&view.values, message.mark),
        };
        let mut marker = group_element("marker")
            .with_class(&colour)
            .with_class_if(is_pale, "is-pale")
            .with_class_if(is_small, "is-small");

        let outer = radius + MARK_GAP;
        if message.forged {
            marker.children.push(shape_element(&jagged_outline(Point::ZERO, outer), "jagged"));
        }
        if message.held {
            marker.children.push(path_element("clasp", brackets_path(outer)));
        }

        let shape = path_element("token-shape", token_path(heading, radius));
        if count > 1 {
            let behind = Point::new(-heading.x * QUEUE_OFFSET, -heading.y * QUEUE_OFFSET);
            marker.children.push(shape.clone().translated_to(behind));
        }
        marker.children.push(shape);

        if !is_small {
            marker.children.extend(draw_content(view, message));
        }
        marker
    }
}

/// Draws the letter, tick or cross on a token.
fn draw_content(view: &RunView, message: &MessageView) -> Option<SvgElement> {
    match (message.label.accepts, token_letters(view, message)) {
        // With only its value, a rejection would look like a vote.
        (Some(false), _) => Some(path_element("sign", "M-3.5-3.5l7 7m0-7l-7 7")),
        (_, Some(letters)) => Some(text_element("", Point::new(0.0, 3.9), letters)),
        (Some(true), None) => Some(path_element("sign", "M-4 0l3 3l5-6")),
        (None, None) => None,
    }
}

/// Returns the outline of a disc whose two tangents meet at the tip.
fn token_path(heading: Point, radius: f64) -> String {
    let point = |ahead: f64, aside: f64| {
        let x = round_to_tenths((heading.x * ahead - heading.y * aside) * radius);
        let y = round_to_tenths((heading.y * ahead + heading.x * aside) * radius);
        format!("{x} {y}")
    };
    let ahead = 1.0 / TIP;
    let aside = (1.0 - ahead * ahead).sqrt();

    let (tip, right, left) = (point(TIP, 0.0), point(ahead, aside), point(ahead, -aside));
    let radius = round_to_tenths(radius);
    format!("M{tip}L{right}A{radius} {radius} 0 1 1 {left}z")
}

/// Returns the path of two square brackets around the origin.
fn brackets_path(reach: f64) -> String {
    let (outer, inner) = (reach as i32, reach as i32 - 5);
    format!("M-{inner} -{outer}H-{outer}V{outer}H-{inner}M{inner} -{outer}H{outer}V{outer}H{inner}")
}
