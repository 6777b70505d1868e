//! A tree of SVG elements. The page renders it, and an exported page embeds it as data.

use super::geometry::tenths;
use crate::shape::{Form, Point, lowered, value_form};
use crate::style::VALUES;
use crate::words::on_badge;
use std::fmt::Display;

/// An SVG element. Its appearance comes from the style sheet, through its classes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Element {
    pub name: &'static str,
    /// A key that identifies the element among its siblings from one frame to the next.
    pub key: Option<String>,
    pub attributes: Vec<(&'static str, String)>,
    pub text: String,
    pub children: Vec<Element>,
}

impl Element {
    pub fn new(name: &'static str, class: &str) -> Self {
        Self { name, ..Self::default() }.class(class)
    }

    pub fn with(mut self, name: &'static str, value: impl Display) -> Self {
        self.attributes.push((name, value.to_string()));
        self
    }

    /// Adds CSS classes.
    pub fn class(mut self, class: &str) -> Self {
        if class.is_empty() {
            return self;
        }
        match self.attributes.iter_mut().find(|(name, _)| *name == "class") {
            Some((_, classes)) => {
                classes.push(' ');
                classes.push_str(class);
                self
            }
            None => self.with("class", class),
        }
    }

    pub fn class_if(self, is: bool, class: &str) -> Self {
        if is { self.class(class) } else { self }
    }

    pub fn at(self, (x, y): Point) -> Self {
        self.with("transform", format!("translate({} {})", tenths(x), tenths(y)))
    }

    /// Hides the element from screen readers.
    pub fn unsaid(self) -> Self {
        self.with("aria-hidden", "true")
    }

    pub fn keyed(mut self, key: impl Into<String>) -> Self {
        self.key = Some(key.into());
        self
    }

    pub fn saying(mut self, text: impl Into<String>) -> Self {
        self.text = text.into();
        self
    }

    pub fn holding(mut self, children: impl IntoIterator<Item = Self>) -> Self {
        self.children.extend(children);
        self
    }
}

pub fn group(class: &str) -> Element {
    Element::new("g", class)
}

pub fn path(class: &str, way: impl Display) -> Element {
    Element::new("path", class).with("d", way)
}

pub fn circle(class: &str, radius: f64) -> Element {
    Element::new("circle", class).with("r", tenths(radius))
}

pub fn words(class: &str, (x, y): Point, text: impl Into<String>) -> Element {
    Element::new("text", class).with("x", tenths(x)).with("y", tenths(y)).saying(text)
}

/// Creates a tooltip.
pub fn title(text: impl Into<String>) -> Element {
    Element::new("title", "").saying(text)
}

/// Creates the hatch pattern for paused processes. A drawing must contain it once.
pub fn pattern() -> Element {
    let hatch = Element::new("pattern", "")
        .with("id", "hatch")
        .with("width", 6)
        .with("height", 6)
        .with("patternUnits", "userSpaceOnUse")
        .with("patternTransform", "rotate(45)")
        .holding([path("hatch", "M0 0v6")]);
    Element::new("defs", "").holding([hatch])
}

/// Converts a circle or polygon to an element.
pub fn figure(form: &Form, class: &str) -> Element {
    match form {
        Form::Circle((x, y), radius) => {
            circle(class, *radius).with("cx", tenths(*x)).with("cy", tenths(*y))
        }
        Form::Polygon(corners) => {
            let corners = corners.iter().map(|(x, y)| format!("{},{}", tenths(*x), tenths(*y)));
            Element::new("polygon", class).with("points", corners.collect::<Vec<_>>().join(" "))
        }
        _ => group(class),
    }
}

/// Returns the CSS class that gives a value its colour.
pub fn mark_class(value: u32) -> String {
    format!("value-{}", value % VALUES)
}

/// Draws a value's badge, with its number or the first letter of its name. `double` adds the ring
/// that marks a decision.
pub fn badge(names: &[String], value: u32, at: Point, radius: f64, double: bool) -> Element {
    lettered(value, &on_badge(names, value), at, radius, double)
}

/// Draws a value's full name on a pill as high as a badge of `radius`. `half` is half its width.
pub fn plate(value: u32, name: &str, at: Point, half: f64, radius: f64) -> Element {
    let shape = Element::new("rect", "badge-shape")
        .with("x", tenths(at.0 - half))
        .with("y", tenths(at.1 - radius))
        .with("width", tenths(2.0 * half))
        .with("height", tenths(2.0 * radius))
        .with("rx", tenths(radius));
    group("badge")
        .class(&mark_class(value))
        .holding([shape, words("", (at.0, at.1 + radius * 0.4), name)])
}

/// Draws a badge with a value's colour and shape but another text.
pub fn lettered(value: u32, letters: &str, at: Point, radius: f64, double: bool) -> Element {
    let ring = double.then(|| figure(&value_form(value, at, radius + 4.0), "badge-ring"));
    let number = words("", (at.0, at.1 + lowered(value, radius)), letters);
    let shape = figure(&value_form(value, at, radius), "badge-shape");
    group("badge").class(&mark_class(value)).holding(ring).holding([shape, number])
}
