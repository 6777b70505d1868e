//! The key below a diagram. It explains only the marks that cannot be named where they are.

use super::DiagramPicture;
use crate::diagram::layout::DiagramInput;
use crate::diagram::words::Words;
use crate::scene::geometry::{Point, Rect};
use crate::scene::labels::phase_of;
use crate::scene::shape::{Primitive, Shape, TextAnchor, rounded_box};
use crate::scene::styles::shapes::ShapeRole;
use bivalent_wire::LabelTone;
use bivalent_wire::view::trace::BRANCH_TIMESTAMPS;
use bivalent_wire::words::{Language, capitalize};

const FONT_SIZE: f64 = 12.0;
const SYMBOL_WIDTH: f64 = 18.0;

/// The mark that an entry explains.
pub enum Symbol {
    Shape(ShapeRole),
    Text(String),
}

pub type Entry = (Symbol, String);

/// Returns the key of a run.
pub fn of_run(run: DiagramInput<'_>, language: Language) -> Vec<Entry> {
    let plan = &run.cache.plan;
    let mut key = Vec::new();
    for (text, meaning) in plan.explained() {
        key.push((Symbol::Text(text.to_owned()), meaning.to_owned()));
    }
    let mut labels = plan.nodes.iter().filter_map(|node| node.label.as_ref());
    let has_timestamps = !run.view.clocks.hidden && labels.any(|it| it.tone == LabelTone::Clock);
    if has_timestamps && run.view.outline.has_branches() {
        key.push((Symbol::Shape(ShapeRole::Divider), BRANCH_TIMESTAMPS.say(language).to_owned()));
    }
    for (kind, title) in &run.view.kinds {
        if let Some(phase) = phase_of(run.view, kind)
            && plan.arrows.iter().any(|it| it.kind == *kind && it.text.is_none())
        {
            key.push((Symbol::Shape(ShapeRole::PhaseArrow(phase)), capitalize(title)));
        }
    }
    key
}

/// Returns a sample of a mark, around a point.
fn sample(role: ShapeRole, centre: Point) -> Primitive {
    let reach = Point::new(SYMBOL_WIDTH / 2.0, 0.0);
    match role {
        ShapeRole::CursorLabel => Primitive::Circle(centre, 4.0),
        ShapeRole::WaitingBar => rounded_box(Rect::from_centre(centre, reach.x, 5.0), 3.0),
        _ => Primitive::Line(centre - reach, centre + reach),
    }
}

/// Adds the entries below a picture, in as many rows as they need.
pub fn append(picture: &mut DiagramPicture, entries: Vec<Entry>, padding: f64) {
    let right = picture.size.width - padding;
    let (mut x, mut top) = (padding, picture.size.height + 4.0);
    for (symbol, meaning) in entries {
        let indent = 8.0
            + match &symbol {
                Symbol::Shape(_) => SYMBOL_WIDTH,
                Symbol::Text(text) => 2.0 * Words::line(text, FONT_SIZE, true).half.width,
            };
        let words = Words::new(&meaning, FONT_SIZE, false, right - padding - indent);
        let width = indent + 2.0 * words.half.width;
        if x > padding && x + width > right {
            (x, top) = (padding, picture.size.height);
        }
        match symbol {
            Symbol::Shape(role) => {
                let centre = Point::new(x + SYMBOL_WIDTH / 2.0, top + 7.5);
                picture.shapes.push(Shape::plain(role, sample(role, centre)));
            }
            Symbol::Text(text) => {
                let text = Words::line(&text, FONT_SIZE, true);
                let lines = text.anchored(Point::new(x, top + 7.5), TextAnchor::Start);
                picture.shapes.extend(lines.map(|line| Shape::plain(ShapeRole::Name, line)));
            }
        }
        let at = Point::new(x + indent, top + words.half.height);
        let lines = words.anchored(at, TextAnchor::Start);
        picture.shapes.extend(lines.map(|line| Shape::plain(ShapeRole::AxisLabel, line)));
        picture.size.height = picture.size.height.max(top + 2.0 * words.half.height + 5.0).ceil();
        x += width * 1.04 + 14.0;
    }
}
