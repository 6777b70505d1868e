//! A tree of SVG elements. The page renders it, and an exported page embeds it as data.

use super::geometry::{Point, Rect};
use super::labels::{badge_text, value_look};
use super::path::round_to_tenths;
use super::shape::{Primitive, baseline_offset, value_shape};
use super::styles::shapes::VALUE_COLOUR_COUNT;
use super::text::{MIN_FONT_SIZE, bold_width};
use std::fmt::Display;

/// An SVG element. Its appearance comes from the style sheet, through its classes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SvgElement {
    pub name: &'static str,
    /// A key that identifies the element among its siblings from one frame to the next.
    pub key: Option<String>,
    pub attributes: Vec<(&'static str, String)>,
    pub text: String,
    pub children: Vec<SvgElement>,
}

impl SvgElement {
    pub fn new(name: &'static str, class: &str) -> Self {
        Self { name, ..Self::default() }.with_class(class)
    }

    pub fn with_attribute(mut self, name: &'static str, value: impl Display) -> Self {
        self.attributes.push((name, value.to_string()));
        self
    }

    /// Adds CSS classes.
    pub fn with_class(mut self, class: &str) -> Self {
        if class.is_empty() {
            return self;
        }
        match self.attributes.iter_mut().find(|(name, _)| *name == "class") {
            Some((_, classes)) => {
                classes.push(' ');
                classes.push_str(class);
                self
            }
            None => self.with_attribute("class", class),
        }
    }

    pub fn with_class_if(self, is: bool, class: &str) -> Self {
        if is { self.with_class(class) } else { self }
    }

    pub fn translated_to(self, Point { x, y }: Point) -> Self {
        let [x, y] = [x, y].map(round_to_tenths);
        self.with_attribute("transform", format!("translate({x} {y})"))
    }

    /// Hides the element from screen readers.
    pub fn aria_hidden(self) -> Self {
        self.with_attribute("aria-hidden", "true")
    }

    pub fn with_key(mut self, key: impl Into<String>) -> Self {
        self.key = Some(key.into());
        self
    }

    pub fn with_text(mut self, text: impl Into<String>) -> Self {
        self.text = text.into();
        self
    }

    pub fn with_children(mut self, children: impl IntoIterator<Item = Self>) -> Self {
        self.children.extend(children);
        self
    }
}

pub fn group_element(class: &str) -> SvgElement {
    SvgElement::new("g", class)
}

pub fn path_element(class: &str, data: impl Display) -> SvgElement {
    SvgElement::new("path", class).with_attribute("d", data)
}

pub fn circle_element(class: &str, radius: f64) -> SvgElement {
    SvgElement::new("circle", class).with_attribute("r", round_to_tenths(radius))
}

/// Creates a rectangle whose corners have the given radius.
pub fn rect_element(class: &str, area: Rect, corner: f64) -> SvgElement {
    SvgElement::new("rect", class)
        .with_attribute("x", round_to_tenths(area.min.x))
        .with_attribute("y", round_to_tenths(area.min.y))
        .with_attribute("width", round_to_tenths(area.size().width))
        .with_attribute("height", round_to_tenths(area.size().height))
        .with_attribute("rx", round_to_tenths(corner))
}

pub fn text_element(class: &str, Point { x, y }: Point, text: impl Into<String>) -> SvgElement {
    SvgElement::new("text", class)
        .with_attribute("x", round_to_tenths(x))
        .with_attribute("y", round_to_tenths(y))
        .with_text(text)
}

/// Creates a tooltip.
pub fn tooltip_element(text: impl Into<String>) -> SvgElement {
    SvgElement::new("title", "").with_text(text)
}

/// Creates the hatch pattern for paused processes. A drawing must contain it once.
pub fn hatch_pattern() -> SvgElement {
    stripe_pattern("hatch", path_element("hatch", "M0 0v6"))
}

/// Defines a pattern that repeats a vertical `stripe` diagonally.
pub fn stripe_pattern(id: &str, stripe: SvgElement) -> SvgElement {
    let pattern = SvgElement::new("pattern", "")
        .with_attribute("id", id)
        .with_attribute("width", 6)
        .with_attribute("height", 6)
        .with_attribute("patternUnits", "userSpaceOnUse")
        .with_attribute("patternTransform", "rotate(45)")
        .with_children([stripe]);
    SvgElement::new("defs", "").with_children([pattern])
}

/// Converts a circle or polygon to an element.
pub fn shape_element(form: &Primitive, class: &str) -> SvgElement {
    match form {
        Primitive::Circle(Point { x, y }, radius) => circle_element(class, *radius)
            .with_attribute("cx", round_to_tenths(*x))
            .with_attribute("cy", round_to_tenths(*y)),
        Primitive::Polygon(corners) => {
            let corners = corners
                .iter()
                .map(|Point { x, y }| format!("{},{}", round_to_tenths(*x), round_to_tenths(*y)));
            SvgElement::new("polygon", class)
                .with_attribute("points", corners.collect::<Vec<_>>().join(" "))
        }
        _ => group_element(class),
    }
}

/// Returns the CSS class that gives a value its colour.
pub fn value_class(value: u32) -> String {
    format!("value-{}", value % VALUE_COLOUR_COUNT)
}

/// Returns the CSS class for a value that may have one of `names`; empty without a value.
pub fn mark_class(names: &[String], mark: Option<u32>) -> String {
    mark.map_or_default(|value| value_class(value_look(names, value)))
}

/// Returns the CSS class that gives a term, ballot or view its colour. Term 0 has none.
pub fn term_class(term: u32) -> &'static str {
    // With five colours, the ballots of five servers differ.
    const CLASSES: [&str; 5] = ["term-1", "term-2", "term-3", "term-4", "term-5"];
    match term.checked_sub(1) {
        Some(term) => CLASSES[term as usize % CLASSES.len()],
        None => "term-0",
    }
}

/// Draws a value's badge, with its number or the first letter of its name. `double` adds the ring
/// that marks a decision.
pub fn draw_value_badge(
    names: &[String],
    value: u32,
    at: Point,
    radius: f64,
    double: bool,
) -> SvgElement {
    badge_with_text(value_look(names, value), &badge_text(names, value), at, radius, double)
}

/// Draws a badge in the colour and shape of `value`, labelled with `letters`.
pub fn badge_with_text(
    value: u32,
    letters: &str,
    at: Point,
    radius: f64,
    double: bool,
) -> SvgElement {
    let ring = double.then(|| shape_element(&value_shape(value, at, radius + 4.0), "badge-ring"));
    let number = text_element("", Point::new(at.x, at.y + baseline_offset(value, radius)), letters);
    let shape = shape_element(&value_shape(value, at, radius), "badge-shape");
    group_element("badge")
        .with_class(&value_class(value))
        .with_children(ring)
        .with_children([shape, number])
}

/// Returns the font size at which a name fits into a circle, or `None` if it is too long.
pub fn name_size(name: &str, radius: f64) -> Option<u32> {
    let fitting = radius * 1.75 / bold_width(name, 1.0);
    let size = fitting.min(radius * 0.3 + 7.5).max(MIN_FONT_SIZE);
    (fitting >= MIN_FONT_SIZE || name.len() <= 3).then_some(size as u32)
}

/// Returns a name if it fits into a circle, or else an abbreviation that differs from those of `all`
/// other names.
pub fn shortened_name(name: &str, all: &[&str], radius: f64) -> String {
    match name_size(name, radius) {
        Some(_) => name.to_owned(),
        None => super::labels::abbreviation(name, all),
    }
}

/// Draws a [`shortened_name`] in a circle, `down` from its centre.
pub fn name_element(name: &str, all: &[&str], radius: f64, down: f64) -> SvgElement {
    let text = shortened_name(name, all, radius);
    let size = name_size(&text, radius).unwrap_or(MIN_FONT_SIZE as u32);
    text_element("process-name", Point::new(0.0, down + f64::from(size) * 0.34), text)
        .with_attribute("font-size", size)
}
