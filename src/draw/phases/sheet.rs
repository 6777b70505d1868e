//! The surface on which a chart is drawn: its layers, its arrows, and the placing of its labels.

use crate::scene::element::{
    SvgElement, circle_element, group_element, path_element, text_element,
};
use crate::scene::geometry::{Point, Rect, Size, lerp, point_before_end};
use crate::scene::path::{arrowhead, line_path};
use crate::scene::text::{MIN_FONT_SIZE, bold_width, text_width};
use bivalent_wire::Fate;
use bivalent_wire::compact::CompactSort;

const HEAD_SIZE: f64 = 6.0;

/// The part of its way that an arrow covers while its message is in flight, and at least if it is lost.
const STUB_FRACTION: f64 = 0.6;

/// The distance from the cross of a lost message to its receiver.
const CROSS_DISTANCE: f64 = 22.0;

/// The least distance from a text to the sides.
const EDGE: f64 = 5.0;

/// The factor by which the bold letters of a reader's typeface may be wider than regular ones.
const WIDEST_BOLD: f64 = 1.11;

const LETTER_RADIUS: f64 = 8.0;

#[derive(Clone, Copy)]
pub enum Layer {
    Bands,
    Lines,
    Arrows,
    Marks,
    Words,
}

/// The look of a text. Labels are placed in this order, and the first two kinds must find room.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Tone {
    Change,
    Fault,
    Title,
    Result,
    Plain,
    Quiet,
}

impl Tone {
    fn class(self) -> &'static str {
        match self {
            Self::Change => "phases-text is-change",
            Self::Fault => "phases-text is-fault",
            Self::Title => "phases-text is-title",
            Self::Result => "phases-text is-result",
            Self::Plain => "phases-text",
            Self::Quiet => "phases-text is-quiet",
        }
    }

    pub fn width(self, text: &str, size: f64) -> f64 {
        match self < Self::Plain {
            true if text.is_ascii() => text_width(text, size) * WIDEST_BOLD,
            true => bold_width(text, size),
            false => text_width(text, size),
        }
    }
}

/// A place for a text.
#[derive(Clone, Copy)]
pub struct Spot {
    /// A point on the baseline of the first line, or of the last if the text `rises`.
    at: Point,
    /// The part of the text's width that lies to the left of that point.
    share: f64,
    rises: bool,
}

impl Spot {
    pub fn start(x: f64, y: f64) -> Self {
        Self { at: Point::new(x, y), share: 0.0, rises: false }
    }

    pub fn middle(x: f64, y: f64) -> Self {
        Self { share: 0.5, ..Self::start(x, y) }
    }

    pub fn end(x: f64, y: f64) -> Self {
        Self { share: 1.0, ..Self::start(x, y) }
    }

    /// Returns the places below a mark: centred, and flush with either side.
    pub fn below(area: Rect) -> [Self; 3] {
        let y = area.max.y + 14.0;
        [Self::middle(area.centre().x, y), Self::start(area.min.x, y), Self::end(area.max.x, y)]
    }

    pub fn above(area: Rect) -> [Self; 3] {
        let raise =
            |it: Self| Self { at: Point::new(it.at.x, area.min.y - 6.0), rises: true, ..it };
        Self::below(area).map(raise)
    }

    /// Returns the places around several marks, one of which will do, beginning below the last.
    pub fn around(areas: &[Rect]) -> Vec<Self> {
        let below = areas.iter().rev().flat_map(|area| Self::below(*area));
        below.chain(areas.iter().flat_map(|area| Self::above(*area))).collect()
    }

    /// Returns the places to the left and the right of a small symbol.
    pub fn beside(Point { x, y }: Point) -> [Self; 2] {
        [Self::end(x - 8.0, y + 4.0), Self::start(x + 8.0, y + 4.0)]
    }
}

/// Returns an area with a margin on its left and on its right.
fn widened(area: Rect, margin: f64) -> Rect {
    let Size { width, height } = area.size();
    Rect::from_centre(area.centre(), width / 2.0 + margin, height / 2.0)
}

struct Label {
    tone: Tone,
    /// The wordings, from the best to the shortest. They may have several lines.
    wordings: Vec<String>,
    spots: Vec<Spot>,
}

pub struct Sheet {
    width: f64,
    pub font: f64,
    layers: [Vec<SvgElement>; 5],
    /// The areas of the marks and the texts so far.
    taken: Vec<Rect>,
    /// The arrows and lines, which a label avoids if it can.
    strokes: Vec<(Point, Point)>,
    labels: Vec<Label>,
    /// The labels that had to find room, and did not.
    pub dropped: Vec<String>,
}

impl Sheet {
    pub fn new(width: f64, font: f64) -> Self {
        let (layers, taken, strokes, labels, dropped) = Default::default();
        Self { width, font, layers, taken, strokes, labels, dropped }
    }

    pub fn add(&mut self, layer: Layer, element: SvgElement) {
        self.layers[layer as usize].push(element);
    }

    /// Keeps all later texts off an area.
    pub fn reserve(&mut self, area: Rect) {
        self.taken.push(area);
    }

    /// Draws a piece of a process's line.
    pub fn line(&mut self, class: &str, from: Point, to: Point) {
        self.add(Layer::Lines, path_element(class, line_path(from, to)));
        self.strokes.push((from, to));
    }

    /// Draws an arrow, which can be clicked if it has an `id`. Returns the point at which it ends.
    pub fn arrow(
        &mut self,
        (from, to): (Point, Point),
        colour: &str,
        fate: Fate,
        id: Option<&str>,
    ) -> Point {
        let length = (to.x - from.x).abs().max((to.y - from.y).abs()).max(1.0);
        let (class, fraction) = match fate {
            Fate::Arrived => ("", 1.0),
            Fate::Uncounted => ("is-uncounted", 1.0),
            Fate::InFlight => ("is-in-flight", STUB_FRACTION),
            Fate::Lost => ("is-lost", STUB_FRACTION.max(1.0 - CROSS_DISTANCE / length)),
        };
        let end = lerp(from, to, fraction);

        let (neck, tip) = if fate == Fate::Lost {
            self.reserve(Rect::square(end, 3.5));
            (end, path_element("phases-cross", "M-3 -3l6 6m0 -6l-6 6").translated_to(end))
        } else {
            let head = path_element("phases-head", arrowhead(from, end, HEAD_SIZE));
            (point_before_end(from, end, HEAD_SIZE - 1.0), head)
        };
        let grip = id.filter(|_| fate != Fate::Lost).map(|id| {
            path_element("phases-grip", line_path(from, end)).with_attribute("data-arrow", id)
        });

        let arrow = group_element("phases-arrow").with_class(colour).with_class(class);
        let shaft = path_element("phases-shaft", line_path(from, neck));
        self.add(Layer::Arrows, arrow.with_children([shaft, tip]).with_children(grip));

        // A label would keep jumping if it avoided the messages in flight too.
        if fate != Fate::InFlight {
            self.strokes.push((from, end));
        }
        end
    }

    /// Asks for a label, which is placed when all marks are known.
    pub fn label(&mut self, tone: Tone, wordings: Vec<String>, spots: Vec<Spot>) {
        if !spots.is_empty() {
            self.labels.push(Label { tone, wordings, spots });
        }
    }

    pub fn place_labels(&mut self) {
        let mut labels = std::mem::take(&mut self.labels);
        labels.compact_sort_by_key(|label| label.tone);
        for Label { tone, mut wordings, spots } in labels {
            if !self.write_best(tone, &wordings, &spots, self.width) && tone <= Tone::Fault {
                self.dropped.extend(wordings.pop());
            }
        }
    }

    /// Writes the best wording of at most `room` pixels that is free at one of the spots. Returns
    /// false if none is.
    pub fn write_best(
        &mut self,
        tone: Tone,
        wordings: &[String],
        spots: &[Spot],
        room: f64,
    ) -> bool {
        for text in wordings {
            for size in [self.font, (self.font - 1.0).max(MIN_FONT_SIZE)] {
                let areas = spots.iter().map(|spot| (*spot, self.area(tone, text, size, *spot)));
                let mut free =
                    areas.filter(|(_, area)| area.size().width <= room && self.is_free(*area));
                let clear = free.clone().find(|(_, area)| !self.is_crossed(*area));
                if let Some((spot, _)) = clear.or_else(|| free.next()) {
                    self.write(tone, text, size, spot);
                    return true;
                }
            }
        }
        false
    }

    /// Writes a text, whether or not its place is free.
    pub fn write(&mut self, tone: Tone, text: &str, size: f64, spot: Spot) {
        let area = self.area(tone, text, size, spot);
        let x = area.min.x + area.size().width * spot.share;
        let anchor = ["start", "middle", "end"][(spot.share * 2.0) as usize];
        let is_crossed = self.is_crossed(area);
        for (index, line) in text.lines().enumerate() {
            let y = area.min.y + size * 0.8 + (size + 2.0) * index as f64;
            let element = text_element(tone.class(), Point::new(x, y), line)
                .with_class_if(is_crossed, "has-halo")
                .with_attribute("font-size", size)
                .with_attribute("text-anchor", anchor);
            self.add(Layer::Words, element);
        }

        // The counts of neighbouring tallies would otherwise read as one phrase.
        let gap = if tone == Tone::Plain { 5.0 } else { 0.0 };
        self.reserve(widened(area, gap));
    }

    /// Draws the letter of a stop at a free corner of its mark.
    pub fn letter(&mut self, letter: char, mark: Rect) {
        let Rect { min, max } = mark.grown_by(LETTER_RADIUS + 0.5);
        let corners = [(min.x, min.y), (max.x, min.y), (min.x, max.y), (max.x, max.y)];
        let disc = |(x, y)| Rect::square(Point::new(x, y), LETTER_RADIUS - 1.0);
        let Some(area) = corners.map(disc).into_iter().find(|area| self.is_free(*area)) else {
            return;
        };

        let text = text_element("", Point::new(0.0, 4.0), letter).with_attribute("font-size", 11);
        let stop = group_element("phases-stop").translated_to(area.centre());
        self.add(Layer::Words, stop.with_children([circle_element("", LETTER_RADIUS), text]));
        self.reserve(area);
    }

    pub fn finish(self) -> SvgElement {
        let layers = self.layers.map(|layer| group_element("").with_children(layer));
        group_element("phases-chart").with_children(layers)
    }

    /// Returns the area of a text, moved sideways into the picture if necessary.
    fn area(&self, tone: Tone, text: &str, size: f64, spot: Spot) -> Rect {
        let width = text.lines().map(|line| tone.width(line, size)).fold(0.0, f64::max);
        let further_lines = (size + 2.0) * (text.lines().count().max(1) - 1) as f64;
        let left = (spot.at.x - width * spot.share).min(self.width - EDGE - width).max(EDGE);
        let top = spot.at.y - size * 0.8 - if spot.rises { further_lines } else { 0.0 };
        Rect::from_edges(left, top, left + width, top + size + further_lines)
    }

    fn is_free(&self, area: Rect) -> bool {
        let is_inside = area.min.x >= 0.0 && area.max.x <= self.width;
        is_inside && !widened(area, 2.0).intersects_any(&self.taken)
    }

    fn is_crossed(&self, area: Rect) -> bool {
        self.strokes.iter().any(|(from, to)| area.distance_to_segment(*from, *to) < 0.5)
    }
}
