//! A figure's diagram without its words, for the tile of a case.

use super::event_cache::EventCache;
use super::picture::{PictureOptions, draw_run};
use crate::scene::geometry::{Point, Size};
use crate::scene::shape::{Primitive, Shape};
use crate::scene::svg::{SvgDocument, render_svg};
use bivalent_wire::link::figure::{Figure, TimeDirection};
use bivalent_wire::words::Language;
use bivalent_wire::{ColourTheme, EventView, RunView};

/// The width at which the diagram is laid out.
const LAYOUT_WIDTH: f64 = 560.0;

/// The margin around the lines, which holds the marks at their ends.
const MARGIN: Size = Size::new(24.0, 18.0);

/// Renders the diagram of a run up to its current step as SVG, without names, labels or key.
pub fn render_sketch_svg(view: &RunView, events: Vec<EventView>, theme: ColourTheme) -> String {
    let cache = EventCache::from_iter(events);
    let figure = Figure { time: Some(TimeDirection::Across), ..Figure::of_link(&view.link) };
    let options = PictureOptions::new(&figure, LAYOUT_WIDTH, Language::English);
    let options = PictureOptions { is_wordless: true, ..options };
    let picture = draw_run(view, &cache, &options);
    let [lines, bars, arrows, words] = picture.layers();

    let corners = [lines, bars, arrows].into_iter().flatten().flat_map(|it| points(&it.form));
    let (mut min, mut max) = (Point::new(f64::MAX, f64::MAX), Point::new(0.0, 0.0));
    for Point { x, y } in corners {
        min = Point::new(min.x.min(x - MARGIN.width), min.y.min(y - MARGIN.height));
        max = Point::new(max.x.max(x + MARGIN.width), max.y.max(y + MARGIN.height));
    }
    let is_inside = |at: &Point| (min.x..=max.x).contains(&at.x) && (min.y..=max.y).contains(&at.y);
    let is_under_word = |shape: &Shape| {
        let corners = points(&shape.form);
        let covers = |at: &Point| {
            corners.iter().any(|it| it.x <= at.x && it.y <= at.y)
                && corners.iter().any(|it| it.x >= at.x && it.y >= at.y)
        };
        words.iter().any(|word| matches!(&word.form, Primitive::Text { at, .. } if covers(at)))
    };
    let marks = words.iter().filter(|it| points(&it.form).iter().all(is_inside));
    let marks = marks.filter(|shape| !is_under_word(shape));

    let shapes = [lines, bars, arrows].into_iter().flatten().chain(marks);
    let shapes: Vec<Shape> = shapes.filter_map(|shape| without_words(shape, min)).collect();
    render_svg(&SvgDocument {
        size: Size::new((max.x - min.x).max(0.0), (max.y - min.y).max(0.0)),
        title: figure.title.as_ref().unwrap_or(&view.title),
        description: "",
        language: "en",
        theme,
        shapes: &shapes,
    })
}

/// Returns the points that bound a shape. A text has none.
fn points(form: &Primitive) -> Vec<Point> {
    match *form {
        Primitive::Line(from, to) => vec![from, to],
        Primitive::Polygon(ref corners) => corners.clone(),
        Primitive::Circle(Point { x, y }, radius) => {
            vec![Point::new(x - radius, y - radius), Point::new(x + radius, y + radius)]
        }
        Primitive::Box(at, size) => vec![at, at + Point::new(size.width, size.height)],
        Primitive::Text { .. } => Vec::new(),
    }
}

/// Returns a shape as it is at the last step, relative to `origin`, unless it is a text.
fn without_words(shape: &Shape, origin: Point) -> Option<Shape> {
    let is_text = matches!(shape.form, Primitive::Text { .. });
    let mut shape = shape.at_step(u32::MAX).filter(|_| !is_text)?;
    shape.form.translate(Point::ZERO - origin);
    Some(shape)
}
