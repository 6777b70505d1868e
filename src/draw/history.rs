//! A history of operations as SVG: a line per client, with an interval from each invocation to its
//! response.

use super::shape::{Anchor, Form, Point, Shape, lowered, value_form};
use super::style::{Role, Tone};
use super::svg::{Picture, svg};
use bivalent_wire::words::Language;
use bivalent_wire::{Deed, Figure, Item, LabView, OperationView, object_name};

/// The size of a thumbnail, and the width and row height of a full-size picture.
const SMALL: Point = (336.0, 168.0);
const WIDE: f64 = 720.0;
const ROW: f64 = 64.0;
/// The width of the column of client names in a full-size picture.
const NAMES: f64 = 72.0;

/// Renders a history as SVG.
pub fn history(view: &LabView, figure: Figure, language: Language) -> String {
    let clients = view.operations.iter().map(|it| it.client + 1).max().unwrap_or(1);
    let latest = view.operations.iter().map(|it| it.end.unwrap_or(it.start)).max();
    let size = if figure.small { SMALL } else { (WIDE, ROW * f64::from(clients + 1)) };
    let objects = view.operations.iter().map(|it| it.of + 1).max().unwrap_or(1);
    let history = History { size, clients, objects, latest: latest.unwrap_or(0).max(1) };
    let told: Vec<&str> = view.operations.iter().map(|it| it.told.as_str()).collect();
    let lanes = view.lanes.iter().map(|lane| format!("{}: {}", lane.title, lane.why));
    svg(&Picture {
        size,
        title: &view.title,
        about: &format!("{}. {}", told.join("; "), lanes.collect::<Vec<_>>().join(" ")),
        language: if language == Language::Chinese { "zh-Hans" } else { "en" },
        shade: figure.shade,
        shapes: &history.shapes(view),
    })
}

struct History {
    size: Point,
    clients: u32,
    objects: u32,
    latest: u32,
}

impl History {
    fn is_small(&self) -> bool {
        self.size.0 < WIDE
    }

    fn left(&self) -> f64 {
        if self.is_small() { 14.0 } else { NAMES }
    }

    fn x(&self, time: u32) -> f64 {
        let room = self.size.0 - self.left() - if self.is_small() { 14.0 } else { 24.0 };
        self.left() + room * f64::from(time) / f64::from(self.latest)
    }

    fn y(&self, client: u32) -> f64 {
        self.size.1 * (f64::from(client) + 1.0) / (f64::from(self.clients) + 1.0)
    }

    fn shapes(&self, view: &LabView) -> Vec<Shape> {
        let mut shapes = Vec::new();
        for client in 0..self.clients {
            let y = self.y(client);
            let line = Form::Line((self.left(), y), (self.size.0 - 8.0, y));
            shapes.push(shape(Role::Rule, line));
            if !self.is_small() {
                shapes.push(text(Role::Name, (12.0, y + 4.0), format!("c{client}"), Anchor::Start));
            }
        }
        let conflict = view.lanes.iter().find(|lane| !lane.conflict.is_empty());
        let is_guilty =
            |place: usize| conflict.is_some_and(|lane| lane.conflict.contains(&(place as u32)));
        for (place, operation) in view.operations.iter().enumerate() {
            shapes.extend(self.operation(operation, is_guilty(place)));
        }
        shapes
    }

    fn operation(&self, operation: &OperationView, is_guilty: bool) -> Vec<Shape> {
        let OperationView { start, end, of, .. } = operation;
        let (y, tip, radius) = match self.is_small() {
            true => (self.y(operation.client), 6.0, 7.0),
            false => (self.y(operation.client), 9.0, 10.0),
        };
        let (from, to) = (self.x(*start), end.map_or(self.size.0 - 8.0, |end| self.x(end)));
        let role = if end.is_some() { Role::Life } else { Role::Unknown };
        let mut shapes = vec![
            shape(role, Form::Line((from, y), (to, y))),
            shape(Role::Life, Form::Line((from, y - tip), (from, y + tip))),
        ];
        if end.is_some() {
            shapes.push(shape(Role::Life, Form::Line((to, y - tip), (to, y + tip))));
        }
        let middle = ((from + to) * 0.5, y);
        if operation.deed.has_value() {
            shapes.extend(item(&operation.value, middle, radius));
        }
        if is_guilty {
            shapes.push(shape(Role::Witness, Form::Circle(middle, radius + 5.0)));
        }
        let at = (middle.0 - radius - 8.0, y - 5.0);
        let object =
            if self.objects > 1 { format!(" {}", object_name(*of)) } else { String::new() };
        let deed = format!("{}{object}", short(operation));
        shapes.push(text(Role::Scale, at, deed, Anchor::End));
        shapes
    }
}

/// Returns a short label for an operation, in the style of papers.
fn short(operation: &OperationView) -> String {
    let expected = &operation.expected;
    match operation.deed {
        Deed::Read => "r".to_owned(),
        Deed::Write => "w".to_owned(),
        Deed::Append | Deed::Add => "+".to_owned(),
        Deed::Swap => format!("{expected}→"),
        Deed::Miss => format!("≠{expected}"),
        Deed::Enqueue => "enq".to_owned(),
        Deed::Dequeue => "deq".to_owned(),
        Deed::Acquire => "lock".to_owned(),
        Deed::Release => "unlock".to_owned(),
    }
}

fn item(value: &Item, middle: Point, radius: f64) -> Vec<Shape> {
    let Item::Number(number) = *value else {
        let told = if *value == Item::Nothing { "–".to_owned() } else { value.to_string() };
        return vec![text(Role::Scale, (middle.0, middle.1 - 5.0), told, Anchor::Middle)];
    };
    let at = (middle.0, middle.1 + lowered(number, radius));
    vec![
        shape(Role::Value(number), value_form(number, middle, radius)),
        text(Role::Number(number), at, number.to_string(), Anchor::Middle),
    ]
}

fn shape(role: Role, form: Form) -> Shape {
    Shape { role, tone: Tone::Plain, form }
}

fn text(role: Role, at: Point, text: String, anchor: Anchor) -> Shape {
    shape(role, Form::Text { at, text, size: 11.0, anchor, bold: false })
}
