//! Arranges still pictures as the panels of one: the runs of a comparison, or the stops of a run.

use super::super::film::{StageDelta, SvgNode};
use super::parts::{flatten, parts};
use super::still::{self, BOLD_WIDTH};
use super::{Layout, WIDTHS};
use bivalent_draw::{Point, SvgElement, path_element, text_width, wrap_text};
use bivalent_wire::VerdictStatus;

const WIDTH: f64 = WIDTHS[1] as f64;
const PADDING: f64 = 14.0;
/// The width of a panel's texts.
const ROOM: f64 = WIDTH - 2.0 * PADDING;
const FONT_SIZE: f64 = 14.0;
const LINE: f64 = 20.0;

/// One frame of a picture that is laid out for a phone, with its texts.
pub struct Panel<'a> {
    pub label: String,
    pub verdicts: &'a [(VerdictStatus, String)],
    pub layout: &'a Layout,
    pub frame: usize,
    pub caption: &'a str,
}

/// Returns a picture of one frame. In each row, the pictures start at one height, as do the captions.
pub fn arrange(panels: &[Panel<'_>], columns: usize) -> Layout {
    let width = WIDTH * columns as f64;
    let (mut nodes, mut children) = (Vec::new(), Vec::new());
    let mut rules = String::new();
    let mut bottom = 0.0;
    for row in panels.chunks(columns) {
        rules += &format!("M0 {bottom}.5H{width}");
        for draw in [Panel::heading, Panel::picture, Panel::caption] {
            let top = bottom;
            for (column, panel) in row.iter().enumerate() {
                let corner = Point::new(WIDTH * column as f64, top);
                let (drawn, height) = draw(panel, corner, &mut nodes);
                children.extend(drawn);
                bottom = f64::max(bottom, top + height);
            }
        }
    }

    for column in 1..columns {
        rules += &format!("M{}.5 0V{bottom}", WIDTH * column as f64);
    }
    let rules = path_element("", rules)
        .with_attribute("fill", "none")
        .with_attribute("stroke", "var(--rule)");
    children.push(flatten(rules, &mut nodes));

    let whole = (0, "panels".to_owned(), Some(nodes.len()));
    nodes.push(("g", Vec::new(), String::new(), children));
    Layout {
        size: (width as u32, bottom as u32),
        views: panels.first().map_or_default(|panel| panel.layout.views.clone()),
        nodes,
        deltas: vec![StageDelta { parts: vec![whole], moves: Vec::new() }],
        ..Layout::default()
    }
}

/// The indices of the nodes that draw a part of a panel, and the height of that part.
type Drawn = (Vec<usize>, f64);

impl Panel<'_> {
    /// Draws the label, with the verdicts beside it if they fit, and otherwise below it.
    fn heading(&self, corner: Point, nodes: &mut Vec<SvgNode>) -> Drawn {
        let label = wrap_text(&self.label, FONT_SIZE * BOLD_WIDTH, ROOM);
        let mut height = 8.0 + LINE * label.len() as f64;
        let mut elements: Vec<_> = lines(label, Point::new(corner.x, corner.y + 8.0))
            .map(|line| line.with_attribute("font-weight", 600))
            .collect();

        let verdicts_width = still::verdicts_width(self.verdicts);
        let is_beside = text_width(&self.label, FONT_SIZE * BOLD_WIDTH) + verdicts_width <= ROOM;
        let (left, top) = match is_beside {
            true => (WIDTH - PADDING + 10.0 - verdicts_width, 5.0),
            false => (PADDING, height - 2.0),
        };
        let at = Point::new(corner.x + left, corner.y + top);
        let (verdicts, verdicts_height) = still::draw_verdicts(self.verdicts, at, ROOM);
        elements.extend(verdicts);

        // Only a diagram that runs across begins with a margin.
        let is_across = self.layout.time.is_some_and(|time| !time.is_down());
        height = height.max(top + verdicts_height - 4.0) + if is_across { 0.0 } else { 6.0 };

        (elements.into_iter().map(|element| flatten(element, nodes)).collect(), height)
    }

    fn picture(&self, corner: Point, nodes: &mut Vec<SvgNode>) -> Drawn {
        let shown = parts(self.layout, self.frame).into_iter();
        let shown = shown.filter(|part| part.frames.contains(&self.frame));
        let drawn = shown.map(|part| part.copy(self.layout, corner, nodes)).collect();
        (drawn, f64::from(self.layout.size.1))
    }

    fn caption(&self, corner: Point, nodes: &mut Vec<SvgNode>) -> Drawn {
        if self.caption.is_empty() {
            return (Vec::new(), 0.0);
        }
        let caption = wrap_text(self.caption, FONT_SIZE, ROOM);
        let height = LINE * caption.len() as f64 + 10.0;
        (lines(caption, corner).map(|line| flatten(line, nodes)).collect(), height)
    }
}

/// Returns lines of text inside the padding of the panel whose left edge is at `corner`.
fn lines(texts: Vec<String>, corner: Point) -> impl Iterator<Item = SvgElement> {
    (0..).zip(texts).map(move |(row, text)| {
        let baseline = Point::new(corner.x + PADDING, corner.y + 15.0 + LINE * f64::from(row));
        still::text_element(baseline, FONT_SIZE, "ink", text)
    })
}
