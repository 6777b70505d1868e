//! The graph of configurations. The run goes down the middle while it is bivalent, and there is a
//! lane on each side for the configurations in which only one value is left.

use crate::scene::element::{
    SvgElement, circle_element, draw_value_badge, group_element, mark_class, path_element,
    rect_element, text_element, tooltip_element,
};
use crate::scene::geometry::{Point, Rect, Size};
use crate::scene::labels::value_name;
use crate::scene::path::{arrowhead, line_path, round_to_tenths};
use crate::scene::text::{bold_width, text_width};
use crate::scene::wrap::wrap_text;
use bivalent_wire::compact::CompactSort;
use bivalent_wire::words::{Language, list};
use bivalent_wire::{GraphMove, GraphNode, GraphView, Valency, say};

const FONT: f64 = 12.0;
/// The height of the lanes' titles.
const HEADER: f64 = 48.0;
/// The least and the greatest distance between two configurations of the run.
const PATH_SPACING: (f64, f64) = (40.0, 50.0);
const RADIUS: f64 = 10.0;
const CURRENT_RADIUS: f64 = 16.0;
/// The least and the greatest width of a lane.
const LANE_WIDTH: (f64, f64) = (52.0, 116.0);
/// The width that a move needs besides its label: the branch, the arrow and the configuration.
const MOVE_EXTRA: f64 = 56.0;
const LINE_HEIGHT: f64 = 15.0;

#[derive(Clone, Copy)]
pub struct GraphOptions<'a> {
    /// The available space. The graph omits early configurations to fit it.
    pub size: Size,
    /// The names of the values.
    pub values: &'a [String],
    pub language: Language,
    /// True to leave the valencies of the possible moves to the user's judgement.
    pub hides_valencies: bool,
    /// True to highlight the first move of the plan.
    pub shows_plan: bool,
    /// True to mark moves with `data-act` and earlier configurations with `data-step`, as buttons.
    pub is_interactive: bool,
}

pub struct GraphPicture {
    pub element: SvgElement,
    /// Larger than the available space if the current configuration and its moves do not fit.
    pub size: Size,
}

impl GraphPicture {
    /// Returns the element, scaled down and centred if it is larger than `room`.
    pub fn fitted(self, room: Size) -> SvgElement {
        let scale = self.size.zoom_into(room).min(1.0);
        let scale = (scale * 1000.0).floor() / 1000.0;
        let left = round_to_tenths((room.width - scale * self.size.width) / 2.0);
        self.element.with_attribute("transform", format!("translate({left} 0) scale({scale})"))
    }
}

/// Draws the run's latest configurations, and below them the moves that are possible now.
pub fn draw_graph(graph: &GraphView, options: GraphOptions<'_>) -> GraphPicture {
    let layout = Layout::new(graph, options);
    let (width, available) = (layout.width, options.size.height);
    let caption = wrap_text(&describe_bounds(graph, options.language), 11.0, width - 8.0);
    let caption_height = caption.len() as f64 * 14.0 + 8.0;
    let columns = layout.columns();
    let rows = columns[0].len().max(columns[1].len()) as f64;
    let fan = if rows > 0.0 { 30.0 + rows * layout.row_height() } else { 52.0 };
    let room = available - caption_height - HEADER - fan - 24.0;
    let fitting = (room / PATH_SPACING.0).max(0.0) as usize + 1;
    let first = graph.path.len().saturating_sub(fitting);
    let edges = (graph.path.len() - first).saturating_sub(1) as f64;
    let spacing = (room / edges.max(1.0)).clamp(PATH_SPACING.0, PATH_SPACING.1);
    let top = HEADER + 24.0;
    let current = top + edges * spacing;
    let bottom = (current + fan).max(available - caption_height);

    let mut children = layout.lanes(bottom);
    let mut nodes = Vec::new();
    let mut previous = None;
    for (index, node) in graph.path.iter().enumerate().skip(first) {
        let at = Point::new(layout.x_of(node.valency), top + (index - first) as f64 * spacing);
        let number = graph.earlier + index as u32;
        let is_current = index + 1 == graph.path.len();
        let radius = if is_current { CURRENT_RADIUS + 4.0 } else { RADIUS };
        children.extend(match previous {
            Some(from) => layout.path_edge(from, at, radius, &node.label),
            None => layout.origin(node, at, radius, number),
        });
        children.extend(node.exits.iter().flat_map(|exit| layout.exit(at, exit)));
        nodes.push(if is_current {
            layout.current(node, at)
        } else {
            layout.past(node, at, number)
        });
        previous = Some(at);
    }
    let mut moves = Vec::new();
    for (side, column) in [-1.0, 1.0].into_iter().zip(&columns) {
        for (row, &index) in column.iter().enumerate() {
            let y = current + 26.0 + (row as f64 + 0.5) * layout.row_height();
            let (edge, button) = layout.possible_move(&graph.moves[index], current, side, y);
            children.push(edge);
            moves.push((index, button));
        }
    }
    // The keyboard reaches the moves in the order of their age, whichever side they are on.
    moves.compact_sort_by_key(|(index, _)| *index);
    children.push(group_element("graph-path").with_children(nodes));
    children.push(group_element("graph-moves").with_children(moves.into_iter().map(|it| it.1)));
    for (line, text) in caption.into_iter().enumerate() {
        let at = Point::new(width / 2.0, bottom + 17.0 + line as f64 * 14.0);
        children.push(text_element("graph-note middle small", at, text));
    }
    let element = group_element("graph").with_children(children);
    GraphPicture { element, size: Size::new(width, bottom + caption_height) }
}

/// States the bounds of the searches.
fn describe_bounds(graph: &GraphView, language: Language) -> String {
    let most = graph.timeouts;
    let plural = if most == 1 { "" } else { "s" };
    say!(
        language,
        "Searched: any order of delivery, up to {most} more timeout{plural}. Grey: unknown.",
        "搜索范围：任意送达顺序，至多再超时 {most} 次。灰色表示未知。"
    )
}

/// Describes a valency in a sentence.
fn describe_valency(graph: &GraphView, valency: Valency, options: GraphOptions<'_>) -> String {
    let (language, most) = (options.language, graph.timeouts);
    let plural = if most == 1 { "" } else { "s" };
    match valency {
        _ if options.hides_valencies && valency == Valency::Unknown => {
            say!(language, "The valency is hidden.", "价态已隐藏。")
        }
        Valency::Unknown if graph.is_searching => {
            say!(language, "The search has not finished.", "搜索尚未结束。")
        }
        Valency::Unknown => say!(
            language,
            "Unknown: there are too many states to search.",
            "未知：状态太多，无法搜索完。"
        ),
        Valency::Unsearched => say!(
            language,
            "Unknown: the search does not cover runs with faults.",
            "未知：搜索不涵盖有故障的运行。"
        ),
        Valency::Bivalent => say!(
            language,
            "Bivalent: the search found runs that decide different values.",
            "二价：搜索找到了决定不同值的运行。"
        ),
        Valency::Univalent(value) => {
            let name = value_name(options.values, value);
            say!(
                language,
                "{name}-valent: no run with at most {most} more timeout{plural} decides another value.",
                "{name} 价：至多再超时 {most} 次的运行都不会决定别的值。"
            )
        }
        Valency::Blocked => say!(
            language,
            "No run with at most {most} more timeout{plural} decides a value.",
            "至多再超时 {most} 次的运行都不会做出决定。"
        ),
    }
}

/// The horizontal layout. A side is -1 for the left and 1 for the right.
struct Layout<'a> {
    graph: &'a GraphView,
    options: GraphOptions<'a>,
    width: f64,
    lane: f64,
    /// The width of the moves' labels.
    pill: f64,
    has_two_lines: bool,
}

impl<'a> Layout<'a> {
    fn new(graph: &'a GraphView, options: GraphOptions<'a>) -> Self {
        let widest = |text: fn(&GraphMove) -> String| {
            graph.moves.iter().map(|it| bold_width(&text(it), FONT)).fold(0.0, f64::max)
        };
        let half = options.size.width / 2.0;
        let lane = (half - 182.0).clamp(LANE_WIDTH.0, LANE_WIDTH.1);
        let one_line = widest(GraphMove::text) + 18.0;
        let has_two_lines = one_line + MOVE_EXTRA + lane > half;
        let two_lines = widest(|it| it.label.0.clone()).max(widest(|it| it.label.1.clone())) + 12.0;
        let pill = if has_two_lines { two_lines } else { one_line };
        let width = options.size.width.max(2.0 * (pill + MOVE_EXTRA + lane));
        Self { graph, options, width, lane, pill, has_two_lines }
    }

    fn centre(&self) -> f64 {
        self.width / 2.0
    }

    /// The distance from the centre to a lane.
    fn inner(&self) -> f64 {
        self.centre() - self.lane
    }

    fn row_height(&self) -> f64 {
        if self.has_two_lines { 50.0 } else { 44.0 }
    }

    /// Returns the side of the lane for a valency. Only the first two values have one.
    fn side_of(&self, valency: Valency) -> Option<f64> {
        let mut lanes = self.graph.values.iter().zip([-1.0, 1.0]);
        lanes.find(|(value, _)| valency == Valency::Univalent(**value)).map(|(_, side)| side)
    }

    fn x_of(&self, valency: Valency) -> f64 {
        self.centre() + self.side_of(valency).unwrap_or(0.0) * (self.inner() + self.lane / 2.0)
    }

    fn shown_valency(&self, it: &GraphMove) -> Valency {
        if self.options.hides_valencies { Valency::Unknown } else { it.valency }
    }

    /// Returns the indices of the moves on the left and on the right, from the top.
    fn columns(&self) -> [Vec<usize>; 2] {
        let mut columns = [Vec::new(), Vec::new()];
        let sides = || self.graph.moves.iter().map(|it| self.side_of(self.shown_valency(it)));
        for (index, side) in sides().enumerate() {
            side.into_iter().for_each(|side| columns[usize::from(side > 0.0)].push(index));
        }
        for (index, _) in sides().enumerate().filter(|(_, side)| side.is_none()) {
            columns[usize::from(columns[1].len() < columns[0].len())].push(index);
        }
        columns
    }

    fn lanes(&self, bottom: f64) -> Vec<SvgElement> {
        let language = self.options.language;
        let name = |value: &u32| value_name(self.options.values, *value);
        let heading = |x: f64, title: String, note: String, room: f64| {
            let note = (text_width(&note, FONT) <= room).then_some(note);
            let size = (13.5 * room / bold_width(&title, 13.5)).min(13.5);
            let title = text_element("graph-title", Point::new(x, 22.0), title);
            let title = title.with_attribute("font-size", round_to_tenths(size));
            [title]
                .into_iter()
                .chain(note.map(|it| text_element("graph-note middle", Point::new(x, 39.0), it)))
        };
        let mut all = Vec::new();
        for value in self.graph.values.iter().take(2) {
            let (x, name) = (self.x_of(Valency::Univalent(*value)), name(value));
            let area = Rect::from_edges(x - self.lane / 2.0, 0.0, x + self.lane / 2.0, bottom);
            all.push(
                rect_element("graph-lane", area, 12.0)
                    .with_class(&mark_class(self.options.values, Some(*value))),
            );
            let title = say!(language, "{name}-valent", "{name} 价");
            let note = say!(language, "only {name} possible", "只可能是 {name}");
            all.extend(heading(x, title, note, self.lane - 4.0));
        }
        let note = match &self.graph.values[..] {
            [one, other] => {
                let (one, other) = (name(one), name(other));
                say!(language, "{one} and {other} are both possible", "{one} 和 {other} 都有可能")
            }
            _ => say!(language, "several values are possible", "不止一个值有可能"),
        };
        let title = say!(language, "Bivalent", "二价");
        all.extend(heading(self.centre(), title, note, 2.0 * self.inner()));
        all
    }

    fn token(&self, valency: Valency, at: Point, radius: f64) -> SvgElement {
        let half = |sweep: usize| {
            let (r, d) = (round_to_tenths(radius), round_to_tenths(2.0 * radius));
            let value = self.graph.values.get(sweep).copied().unwrap_or_default();
            path_element("graph-half", format!("M0-{r}a{r} {r} 0 0 {sweep} 0 {d}z"))
                .with_class(&mark_class(self.options.values, Some(value)))
        };
        let sign = |text| {
            [
                circle_element("graph-unknown", radius),
                text_element("graph-sign", Point::new(0.0, 4.0), text),
            ]
        };
        let parts = match valency {
            Valency::Univalent(value) => {
                vec![draw_value_badge(self.options.values, value, Point::ZERO, radius + 1.0, false)]
            }
            Valency::Bivalent => vec![half(0), half(1), circle_element("graph-outline", radius)],
            Valency::Unknown | Valency::Unsearched => sign("?").into(),
            Valency::Blocked => sign("–").into(),
        };
        let tooltip = tooltip_element(describe_valency(self.graph, valency, self.options));
        let is_hidden = self.options.hides_valencies && valency == Valency::Unknown;
        let tooltip = (!is_hidden).then_some(tooltip);
        group_element("graph-token").translated_to(at).with_children(tooltip).with_children(parts)
    }

    /// Marks an element as a button, if the picture is interactive.
    fn button(
        &self,
        element: SvgElement,
        data: (&'static str, String),
        name: String,
    ) -> SvgElement {
        if !self.options.is_interactive {
            return element;
        }
        element
            .with_key(data.1.clone())
            .with_attribute(data.0, data.1)
            .with_attribute("role", "button")
            .with_attribute("tabindex", 0)
            .with_attribute("aria-label", name)
    }

    fn past(&self, node: &GraphNode, at: Point, number: u32) -> SvgElement {
        let reach = circle_element("graph-reach", 18.0).translated_to(at);
        let group = group_element("graph-node")
            .with_children([reach, self.token(node.valency, at, RADIUS)]);
        let name = match number {
            0 => say!(self.options.language, "Go back to the start", "回到起点"),
            _ => say!(self.options.language, "Go back to move {number}", "回到第 {number} 手"),
        };
        self.button(group, ("data-step", node.step.to_string()), name)
    }

    fn current(&self, node: &GraphNode, at: Point) -> SvgElement {
        let language = self.options.language;
        let here = say!(language, "You are here", "当前位置");
        let label = match (self.side_of(node.valency), node.valency) {
            (Some(_), Valency::Univalent(value)) => {
                let name = value_name(self.options.values, value);
                let text =
                    say!(language, "Only {name} can be decided now.", "现在只可能决定 {name}。");
                text_element("graph-here middle", Point::new(self.centre(), at.y + 24.0), text)
            }
            _ => text_element("graph-here end", Point::new(at.x - 28.0, at.y + 4.0), here),
        };
        let halo = circle_element("graph-halo", CURRENT_RADIUS + 6.0).translated_to(at);
        let token = self.token(node.valency, at, CURRENT_RADIUS);
        let group = group_element("graph-current").with_children([halo, token, label]);
        if self.options.is_interactive { group.with_key("current") } else { group }
    }

    /// Labels the first configuration that is drawn.
    fn origin(&self, node: &GraphNode, at: Point, radius: f64, number: u32) -> Vec<SvgElement> {
        let language = self.options.language;
        let text = match number {
            0 => say!(language, "Start", "起点"),
            _ => say!(language, "Move {number}", "第 {number} 手"),
        };
        let is_right = self.side_of(node.valency).is_some_and(|side| side > 0.0);
        let (class, dx) = if is_right { ("graph-note end", -8.0) } else { ("graph-note", 8.0) };
        let x = at.x + dx + dx.signum() * radius;
        // The label of an exit lies above its edge, so this one gives way.
        let label = text_element(class, Point::new(x, at.y + 4.0), text);
        if node.exits.is_empty() { vec![label] } else { Vec::new() }
    }

    /// Draws the move from one configuration of the run to the next, whose radius is `radius`.
    fn path_edge(&self, from: Point, to: Point, radius: f64, label: &str) -> Vec<SvgElement> {
        let start = Point::new(from.x, from.y + RADIUS + 2.0);
        let turn = to.x - from.x;
        let (data, before, tip) = if turn.abs() < 1.0 {
            let tip = Point::new(to.x, to.y - radius - 2.0);
            (line_path(start, Point::new(tip.x, tip.y - 4.0)), start, tip)
        } else {
            let tip = Point::new(to.x - turn.signum() * (radius + 4.0), to.y);
            let neck = Point::new(tip.x - turn.signum() * 4.0, tip.y);
            (elbow(start, neck), Point::new(from.x, to.y), tip)
        };
        let y = from.y + (to.y - radius + RADIUS - from.y) / 2.0 + 3.0;
        let offset = from.x - self.centre();
        let (class, x, room) = match offset {
            ..-1.0 => ("graph-label", self.lane + 6.0, 2.0 * self.inner() - 12.0),
            1.0.. => ("graph-label end", self.width - self.lane - 6.0, 2.0 * self.inner() - 12.0),
            _ => ("graph-label", from.x + 14.0, self.inner() - 16.0),
        };
        vec![
            path_element("graph-edge taken", data),
            path_element("graph-tip taken", arrowhead(before, tip, 6.5)),
            fitted_text(class, Point::new(x, y), label, room),
        ]
    }

    /// Draws the moves that were not taken from `from`, and would have left only `value`.
    fn exit(&self, from: Point, (value, labels): &(u32, Vec<String>)) -> Vec<SvgElement> {
        let valency = Valency::Univalent(*value);
        let Some(side) = self.side_of(valency) else { return Vec::new() };
        let to = Point::new(self.x_of(valency), from.y);
        let (start, tip) =
            (Point::new(from.x + side * 13.0, from.y), Point::new(to.x - side * 15.0, to.y));
        let room = self.inner() - 18.0;
        let all = list(self.options.language, labels.iter());
        let text = match &labels[..] {
            [first, rest @ ..] if !rest.is_empty() && text_width(&all, 11.0) > room => {
                format!("{first} +{}", rest.len())
            }
            _ => all.clone(),
        };
        // On the right, the labels of the run's own moves take the space further up.
        let at = Point::new(self.centre() + side * (self.inner() - 4.0), from.y - 4.0);
        let class = if side > 0.0 { "graph-note small end" } else { "graph-note small" };
        let label = group_element("")
            .with_children([tooltip_element(all), fitted_text(class, at, &text, room + 8.0)]);
        vec![
            path_element("graph-edge", line_path(start, tip)),
            path_element("graph-tip", arrowhead(start, tip, 6.5)),
            label,
            self.token(valency, to, RADIUS),
        ]
    }

    /// Draws a move from the current configuration, which is at height `top`. Returns its edge and
    /// its button.
    fn possible_move(
        &self,
        it: &GraphMove,
        top: f64,
        side: f64,
        y: f64,
    ) -> (SvgElement, SvgElement) {
        let language = self.options.language;
        let valency = self.shown_valency(it);
        let is_planned = it.is_planned && self.options.shows_plan;
        let slack = (self.inner() - self.pill - MOVE_EXTRA).max(0.0);
        let gap = 12.0 + (slack / 2.0).min(14.0);
        let middle = self.centre() + side * (gap + self.pill / 2.0);
        let target = match self.side_of(valency) {
            Some(_) => self.x_of(valency),
            None => self.centre() + side * (gap + self.pill + 30.0 + (slack / 2.0).min(10.0)),
        };
        let start = Point::new(self.centre(), top + CURRENT_RADIUS + 6.0);
        let tip = Point::new(target - side * 14.0, y);
        let edge = group_element("").with_class_if(is_planned, "planned").with_children([
            path_element("graph-edge open", elbow(start, Point::new(tip.x - side * 4.0, y))),
            path_element("graph-tip open", arrowhead(Point::new(middle, y), tip, 6.5)),
        ]);
        let half = if self.has_two_lines { 18.0 } else { 14.0 };
        let centre = Point::new(middle, y);
        let area = Rect::from_centre(centre, self.pill / 2.0, half);
        let reach = Rect::from_centre(centre, self.pill / 2.0 + 4.0, self.row_height() / 2.0);
        let mut parts =
            vec![rect_element("graph-reach", reach, 14.0), rect_element("graph-pill", area, 14.0)];
        let mut line = |dy: f64, text: &str| {
            parts.push(text_element("graph-action", Point::new(middle, y + 4.0 + dy), text));
        };
        if self.has_two_lines {
            line(-LINE_HEIGHT / 2.0, &format!("{} ", it.label.0));
            line(LINE_HEIGHT / 2.0, &it.label.1);
        } else {
            line(0.0, &it.text());
        }
        // These texts stay outside the button, whose visible text must be part of its name.
        let mut marks = vec![edge, self.token(valency, Point::new(target, y), RADIUS)];
        if it.is_oldest {
            let text = match self.has_two_lines {
                true => say!(language, "oldest", "最早的消息"),
                false => say!(language, "oldest message", "最早的消息"),
            };
            let above = Point::new(middle, y - half - 3.0);
            marks.push(text_element("graph-note middle small", above, text));
        }
        parts
            .push(circle_element("graph-reach", RADIUS + 2.0).translated_to(Point::new(target, y)));
        let button = group_element("graph-move")
            .with_class_if(it.is_timeout, "timeout")
            .with_class_if(is_planned, "planned")
            .with_children(parts);
        let (text, outcome) = (it.text(), describe_valency(self.graph, valency, self.options));
        let name = say!(language, "{text}. {outcome}", "{text}。{outcome}");
        let button = self.button(button, ("data-act", it.act.clone()), name);
        (group_element("").with_children(marks), button)
    }
}

/// Returns a path that goes down from `from`, and then sideways to `to`.
fn elbow(from: Point, to: Point) -> String {
    let bend = 12.0_f64.min(to.y - from.y);
    let [x, top, corner, y, turned, end] =
        [from.x, from.y, to.y - bend, to.y, from.x + (to.x - from.x).signum() * bend, to.x]
            .map(round_to_tenths);
    format!("M{x} {top}V{corner}Q{x} {y} {turned} {y}H{end}")
}

/// Draws a text, shortened with an ellipsis if it is wider than `room`.
fn fitted_text(class: &str, at: Point, text: &str, room: f64) -> SvgElement {
    if text_width(text, FONT) <= room {
        return text_element(class, at, text);
    }
    let mut short = String::new();
    for letter in text.chars() {
        if text_width(&short, FONT) + 2.0 * FONT > room {
            break;
        }
        short.push(letter);
    }
    group_element("").with_children([tooltip_element(text), text_element(class, at, short + "…")])
}
