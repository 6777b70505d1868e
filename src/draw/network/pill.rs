//! The marker of a message or of a bundle of messages: a rounded box with a name and symbols.

use crate::scene::element::{
    SvgElement, badge_with_text, circle_element, group_element, path_element, rect_element,
    shape_element, term_class, text_element,
};
use crate::scene::geometry::{Point, Rect};
use crate::scene::labels::{badge_text, message_kind_label, network_badge_text, value_look};
use crate::scene::path::round_to_tenths;
use crate::scene::shape::jagged_outline;
use crate::scene::text::{bold_width, capitalized, text_width};
use bivalent_wire::words::Language;
use bivalent_wire::{MessageView, RunView, say};

const FONT_SIZE: f64 = 12.0;

/// The gap between two parts.
const GAP: f64 = 4.0;

/// A message's content is shown only if it is at most this wide.
const MAX_DETAIL_WIDTH: f64 = 90.0;

/// The radius of a value's badge that is drawn without a box.
const BARE_RADIUS: f64 = 11.0;

const DOT_RADIUS: f64 = 5.5;

const CLOCK_PATH: &str = "M0-5.5a5.5 5.5 0 0 0 0 11a5.5 5.5 0 0 0 0-11M0-3V0L2.2 1.5";

/// True if a user or a Byzantine process has interfered with a message.
pub fn is_tampered_with(message: &MessageView) -> bool {
    message.held || message.is_delayed || message.forged
}

/// True if a message is drawn as a dot even where its label has room.
pub fn is_routine(message: &MessageView) -> bool {
    message.label.is_routine && !is_tampered_with(message)
}

/// True for a message such as `commit`, whose badge would only abbreviate its name.
pub fn is_named_after_value(view: &RunView, title: &str, value: u32) -> bool {
    view.values.get(value as usize).is_some_and(|name| name == title)
}

/// The forms of a marker, from the largest to the smallest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PillForm {
    /// The name and the most important content.
    Detailed,
    Named,
    /// Only the value and other symbols, or else a dot.
    Token,
    /// Only the number of messages.
    Count,
}

#[derive(Clone, Debug, PartialEq)]
enum Part {
    /// A tick for a reply that accepts, or a cross for one that rejects.
    Sign(bool),
    Forged,
    /// A clock for a message that the user has delayed.
    Delayed,
    /// A text and its CSS class.
    Text(String, &'static str),
    /// The term of a log entry.
    Term(u32),
    /// The look of a proposed value and the text on its badge.
    Value(u32, String),
}

impl Part {
    fn width(&self) -> f64 {
        match self {
            Self::Sign(_) => 10.0,
            Self::Forged | Self::Delayed => 13.0,
            Self::Text(text, "content") => text_width(text, FONT_SIZE),
            Self::Text(text, _) => bold_width(text, FONT_SIZE),
            Self::Term(term) => text_width(&term.to_string(), 11.0) + 7.0,
            Self::Value(_, letters) if letters.is_empty() => 11.0,
            Self::Value(..) => 16.0,
        }
    }

    fn draw(&self, x: f64) -> SvgElement {
        let half = self.width() / 2.0;
        match self {
            Self::Sign(accepts) => {
                let path = if *accepts { "M-4 0l3 3l5-6" } else { "M-3.5-3.5l7 7m0-7l-7 7" };
                path_element("sign", path).translated_to(Point::new(x, 0.0))
            }
            Self::Forged => shape_element(&jagged_outline(Point::new(x, 0.0), half), "jagged"),
            Self::Delayed => {
                path_element("delay-mark", CLOCK_PATH).translated_to(Point::new(x, 0.0))
            }
            // The fixed length keeps the text inside its box in any typeface.
            Self::Text(text, class) => text_element(class, Point::new(x, 4.2), text)
                .with_attribute("textLength", round_to_tenths(self.width()))
                .with_attribute("lengthAdjust", "spacingAndGlyphs"),
            Self::Term(term) => {
                group_element("term-chip").with_class(term_class(*term)).with_children([
                    rect_element("", Rect::from_centre(Point::new(x, 0.0), half, 7.5), 3.0),
                    text_element("", Point::new(x, 3.9), term.to_string()),
                ])
            }
            Self::Value(value, letters) => {
                badge_with_text(*value, letters, Point::new(x, 0.0), half - 0.5, false)
            }
        }
    }
}

/// The content of a message's marker.
#[derive(Clone, Debug, PartialEq)]
pub struct Pill {
    pub form: PillForm,
    parts: Vec<Part>,
    is_held: bool,
    is_reply: bool,
    /// The message's column in the protocol's phase diagram, whose colour the outline takes.
    phase: Option<usize>,
}

impl Pill {
    /// Creates the marker for `count` messages that look like `message`.
    pub fn new(
        view: &RunView,
        message: &MessageView,
        count: usize,
        form: PillForm,
        language: Language,
    ) -> Self {
        let label = &message.label;
        let is_token = form == PillForm::Token;
        let terms = if count == 1 { &label.terms[..] } else { &[] };
        let name = label.name.as_ref().unwrap_or(&message.title);
        let mut parts = Vec::new();
        parts.extend(message.forged.then_some(Part::Forged));
        parts.extend(label.accepts.map(Part::Sign));
        parts.extend(message.is_delayed.then_some(Part::Delayed));
        if !is_token && !name.is_empty() && label.claim.is_none() {
            let name = message_kind_label(language, name, message.forged);
            parts.push(Part::Text(capitalized(&name), "kind"));
        }
        // A challenge's text calls entries by their commands. Elsewhere, their terms matter more.
        let commands = label.detail.as_ref().filter(|_| !terms.is_empty());
        let has_detail = label.claim.is_none() && commands.is_none();
        if form == PillForm::Detailed && count == 1 && has_detail {
            parts.extend(
                detail(view, message).map(|detail| Part::Text(detail.to_owned(), "content")),
            );
        }
        let most = if is_token { 2 } else { 3 };
        if let Some(commands) = commands.filter(|_| view.challenge.is_some()) {
            parts.push(Part::Text(commands.clone(), "content"));
        } else if terms.len() > most {
            parts.push(Part::Term(terms[0]));
            parts.push(Part::Text(format!("+{}", terms.len() - 1), "content"));
        } else {
            parts.extend(terms.iter().map(|term| Part::Term(*term)));
        }
        let letters = |value| match is_named_after_value(view, &message.title, value) {
            true => String::new(),
            false => network_badge_text(view, value),
        };
        let value = message.mark.filter(|_| label.terms.is_empty());
        parts.extend(
            value.map(|value| Part::Value(value_look(&view.values, value), letters(value))),
        );
        parts.extend(label.claim.clone().map(|claim| Part::Text(claim, "kind")));
        parts.extend((count > 1).then(|| Part::Text(format!("×{count}"), "count")));

        let mut figures = view.phases.iter();
        let phase = figures.find_map(|it| it.iter().position(|phase| phase.kind == message.kind));
        Self { parts, phase, ..Self::dot(message, form) }
    }

    /// Creates the marker that tells only the number of messages.
    pub fn mixed(count: usize, is_held: bool, form: PillForm, language: Language) -> Self {
        let text = match form {
            PillForm::Count => count.to_string(),
            PillForm::Token => format!("×{count}"),
            _ => say!(language, "{count} messages", "{count} 条消息"),
        };
        Self { form, parts: vec![Part::Text(text, "count")], is_held, is_reply: false, phase: None }
    }

    /// Creates the marker without words or symbols: a dot, which is hollow for a reply.
    pub fn dot(message: &MessageView, form: PillForm) -> Self {
        Self {
            form,
            parts: Vec::new(),
            is_held: message.held,
            is_reply: message.label.accepts.is_some(),
            phase: None,
        }
    }

    /// True if the marker shows the name of its message.
    pub fn has_name(&self) -> bool {
        self.parts.iter().any(|part| matches!(part, Part::Text(_, "kind")))
    }

    /// True if the marker is a dot or a bare value.
    pub fn is_minimal(&self) -> bool {
        matches!(self.parts[..], [] | [Part::Value(..)])
    }

    /// Returns the marker with only its value, or else as a dot.
    pub fn minimal(&self) -> Self {
        let parts = self.parts.iter().filter(|part| matches!(part, Part::Value(..)));
        Self { parts: parts.cloned().collect(), ..*self }
    }

    fn content_width(&self) -> f64 {
        self.parts.iter().map(|part| part.width() + GAP).sum::<f64>() - GAP
    }

    fn box_bounds(&self) -> Rect {
        let (half_width, half_height) = match (&self.parts[..], self.form) {
            ([], _) => (DOT_RADIUS + 2.0, DOT_RADIUS + 2.0),
            ([Part::Value(..)], _) => (BARE_RADIUS + 1.0, BARE_RADIUS + 1.0),
            (_, PillForm::Token | PillForm::Count) => {
                ((self.content_width() / 2.0 + 5.0).max(10.0), 10.0)
            }
            _ => (self.content_width() / 2.0 + 9.0, 12.0),
        };
        Rect::from_centre(Point::ZERO, half_width, half_height)
    }

    /// Returns the area of the marker when it is centred on `at`.
    pub fn bounds(&self, at: Point) -> Rect {
        self.box_bounds().grown_by(if self.is_held { 4.0 } else { 0.0 }).translated_by(at)
    }

    /// Draws the marker, centred on the origin.
    pub fn draw(&self) -> SvgElement {
        let Point { x, y } = self.bounds(Point::ZERO).grown_by(-1.0).max;
        let (x, y) = (x as i32, y as i32);
        let clasp = self.is_held.then(|| {
            let inner = x - 5;
            path_element(
                "clasp",
                format!("M-{inner} -{y}H-{x}V{y}H-{inner}M{inner} -{y}H{x}V{y}H{inner}"),
            )
        });
        let phase = self.phase.map(|phase| format!("phase-{phase}")).unwrap_or_default();
        let pill = group_element("said")
            .with_class_if(self.is_reply, "reply")
            .with_class(&phase)
            .with_children(clasp);
        if self.parts.is_empty() {
            return pill.with_children([circle_element("token-dot", DOT_RADIUS)]);
        }
        if let [Part::Value(value, letters)] = &self.parts[..] {
            let badge = badge_with_text(*value, letters, Point::ZERO, BARE_RADIUS, false);
            return pill.with_children([badge.with_class("bare")]);
        }
        let mut right = -self.content_width() / 2.0 - GAP;
        let part = |part: &Part| {
            right += GAP + part.width();
            part.draw(right - part.width() / 2.0)
        };
        let face = self.box_bounds();
        pill.with_children([rect_element("face", face, face.max.y)])
            .with_children(self.parts.iter().map(part))
    }
}

/// Returns the content to show after the name, unless it is long or a symbol already shows it.
fn detail<'a>(view: &RunView, message: &'a MessageView) -> Option<&'a str> {
    let text = message.label.detail.as_ref().unwrap_or(&message.text);
    let shows = |value: u32| {
        // A program sends the number of a value that its figure names.
        let is_named = view.value_name(value) != value.to_string();
        badge_text(&view.values, value) == *text || is_named && value.to_string() == *text
    };
    let is_on_badge = message.label.detail.is_none() && message.mark.is_some_and(shows);
    let fits = !text.is_empty() && text_width(text, FONT_SIZE) <= MAX_DETAIL_WIDTH;
    (fits && !is_on_badge).then_some(text)
}
