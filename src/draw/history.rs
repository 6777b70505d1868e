//! A history of operations as SVG: a line per client, with an interval from each invocation to its
//! response.

use super::figure::{append_verdicts, title_shape};
use super::shape::{Point, Primitive, Shape, TextAnchor, baseline_offset, value_shape};
use super::style::{ShapeRole, ShapeTone};
use super::svg::{SvgDocument, render_svg};
use bivalent_wire::words::Language;
use bivalent_wire::{
    FigureOptions, HistoryValue, HistoryView, OperationKind, OperationView, object_name,
};

/// The width and height of a thumbnail, in pixels.
const THUMBNAIL_SIZE: Point = (336.0, 168.0);
const FULL_WIDTH: f64 = 720.0;
const ROW_HEIGHT: f64 = 64.0;
/// The width of the column of client names in a full-size picture.
const NAMES_WIDTH: f64 = 72.0;

/// Renders a history of client operations as an SVG timeline, with its title and verdicts unless it
/// is a thumbnail.
pub fn render_history_svg(view: &HistoryView, figure: FigureOptions, language: Language) -> String {
    let clients = view.operations.iter().map(|it| it.client + 1).max().unwrap_or(1);
    let latest = view.operations.iter().map(|it| it.end.unwrap_or(it.start)).max();
    let mut size = if figure.small {
        THUMBNAIL_SIZE
    } else {
        (FULL_WIDTH, ROW_HEIGHT * f64::from(clients + 1))
    };
    let objects = view.operations.iter().map(|it| it.of + 1).max().unwrap_or(1);
    let history = HistoryLayout { size, clients, objects, latest: latest.unwrap_or(0).max(1) };
    let description: Vec<&str> = view.operations.iter().map(|it| it.told.as_str()).collect();
    let verdicts = view.lanes.iter().map(|verdict| format!("{}: {}", verdict.title, verdict.why));
    let mut shapes = history.shapes(view);
    if !figure.small {
        shapes.push(title_shape(&view.title));
        let verdicts =
            view.lanes.iter().map(|it| (it.title.as_str(), it.status.title().say(language)));
        size.1 += append_verdicts(verdicts, size, language, &mut shapes);
    }
    render_svg(&SvgDocument {
        size,
        title: &view.title,
        description: &format!(
            "{}. {}",
            description.join("; "),
            verdicts.collect::<Vec<_>>().join(" ")
        ),
        language: if language == Language::Chinese { "zh-Hans" } else { "en" },
        theme: figure.shade,
        shapes: &shapes,
    })
}

/// Draws `shown`, which is a part of the history `whole`, at the scale of the whole.
pub fn history_shapes(whole: &HistoryView, shown: &HistoryView, size: Point) -> Vec<Shape> {
    let most = |of: fn(&OperationView) -> u32| whole.operations.iter().map(of).fold(1, u32::max);
    let (clients, objects) = (most(|it| it.client + 1), most(|it| it.of + 1));
    let latest = most(|it| it.end.unwrap_or(it.start));
    HistoryLayout { size, clients, objects, latest }.shapes(shown)
}

struct HistoryLayout {
    size: Point,
    clients: u32,
    objects: u32,
    latest: u32,
}

impl HistoryLayout {
    fn is_small(&self) -> bool {
        self.size.0 <= THUMBNAIL_SIZE.0
    }

    fn left(&self) -> f64 {
        if self.is_small() { 14.0 } else { NAMES_WIDTH }
    }

    fn x(&self, time: u32) -> f64 {
        let available = self.size.0 - self.left() - if self.is_small() { 14.0 } else { 24.0 };
        self.left() + available * f64::from(time) / f64::from(self.latest)
    }

    fn y(&self, client: u32) -> f64 {
        self.size.1 * (f64::from(client) + 1.0) / (f64::from(self.clients) + 1.0)
    }

    fn shapes(&self, view: &HistoryView) -> Vec<Shape> {
        let mut shapes = Vec::new();
        for client in 0..self.clients {
            let y = self.y(client);
            let line = Primitive::Line((self.left(), y), (self.size.0 - 8.0, y));
            shapes.push(shape(ShapeRole::Rule, line));
            if !self.is_small() {
                shapes.push(text(
                    ShapeRole::Name,
                    (12.0, y + 4.0),
                    view.clients.get(client as usize).cloned().unwrap_or(format!("c{client}")),
                    TextAnchor::Start,
                ));
            }
        }
        let conflict = view.lanes.iter().find(|verdict| !verdict.conflict.is_empty());
        let in_conflict = |index: usize| {
            conflict.is_some_and(|verdict| verdict.conflict.contains(&(index as u32)))
        };
        for (index, operation) in view.operations.iter().enumerate() {
            shapes.extend(self.operation(operation, in_conflict(index)));
        }
        shapes
    }

    fn operation(&self, operation: &OperationView, in_conflict: bool) -> Vec<Shape> {
        let OperationView { start, end, of, .. } = operation;
        let (y, tip, radius) = match self.is_small() {
            true => (self.y(operation.client), 6.0, 7.0),
            false => (self.y(operation.client), 9.0, 10.0),
        };
        let from = self.x(*start);
        let to = end.map_or(self.size.0 - 8.0, |end| self.x(end));
        let role = if end.is_some() { ShapeRole::ProcessUp } else { ShapeRole::Unknown };
        let mut shapes = Vec::new();
        if !self.is_small() {
            let interval = Primitive::Box((from, y - tip), (to - from, 2.0 * tip));
            shapes.push(shape(ShapeRole::Partition, interval));
        }
        shapes.extend([
            shape(role, Primitive::Line((from, y), (to, y))),
            shape(ShapeRole::ProcessUp, Primitive::Line((from, y - tip), (from, y + tip))),
        ]);
        if end.is_some() {
            shapes.push(shape(ShapeRole::ProcessUp, Primitive::Line((to, y - tip), (to, y + tip))));
        }
        let middle = ((from + to) * 0.5, y);
        if operation.deed.has_value() {
            shapes.extend(value_shapes(&operation.value, middle, radius));
        }
        if in_conflict {
            shapes.push(shape(ShapeRole::Witness, Primitive::Circle(middle, radius + 5.0)));
        }
        let object =
            if self.objects > 1 { format!(" {}", object_name(*of)) } else { String::new() };
        let label = format!("{}{object}", label(operation, self.is_small()));
        shapes.push(if self.is_small() {
            text(ShapeRole::AxisLabel, (middle.0 - radius - 8.0, y - 5.0), label, TextAnchor::End)
        } else {
            text(ShapeRole::Name, (middle.0, y - radius - 10.0), label, TextAnchor::Middle)
        });
        shapes
    }
}

/// Returns the label of an operation, such as `read` or `enq`.
fn label(operation: &OperationView, is_short: bool) -> String {
    let expected = &operation.expected;
    match operation.deed {
        OperationKind::Read => if is_short { "r" } else { "read" }.to_owned(),
        OperationKind::Write => if is_short { "w" } else { "write" }.to_owned(),
        OperationKind::Append | OperationKind::Add => "+".to_owned(),
        OperationKind::Swap => format!("{expected}→"),
        OperationKind::Miss => format!("≠{expected}"),
        OperationKind::Enqueue => "enq".to_owned(),
        OperationKind::Dequeue => "deq".to_owned(),
        OperationKind::Acquire => "lock".to_owned(),
        OperationKind::Release => "unlock".to_owned(),
    }
}

fn value_shapes(value: &HistoryValue, middle: Point, radius: f64) -> Vec<Shape> {
    let HistoryValue::Number(number) = *value else {
        let description =
            if *value == HistoryValue::Nothing { "–".to_owned() } else { value.to_string() };
        return vec![text(
            ShapeRole::AxisLabel,
            (middle.0, middle.1 - 5.0),
            description,
            TextAnchor::Middle,
        )];
    };
    let at = (middle.0, middle.1 + baseline_offset(number, radius));
    vec![
        shape(ShapeRole::Value(number), value_shape(number, middle, radius)),
        text(ShapeRole::Number(number), at, number.to_string(), TextAnchor::Middle),
    ]
}

fn shape(role: ShapeRole, form: Primitive) -> Shape {
    Shape { role, tone: ShapeTone::Plain, form }
}

fn text(role: ShapeRole, at: Point, text: String, anchor: TextAnchor) -> Shape {
    let size = if role == ShapeRole::Name { 13.0 } else { 11.0 };
    shape(role, Primitive::Text { at, text, size, anchor, bold: false })
}
