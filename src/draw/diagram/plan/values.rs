//! The values of a program in a plan: the texts of its bands, timers and arrows, and their sizes.

use super::{PlanArrow, PlanNode, PlanOptions};
use crate::diagram::tokens::TokenText;
use crate::scene::geometry::{Point, Rect, Size, lerp};
use bivalent_wire::link::figure::TimeDirection;
use bivalent_wire::{BandSegment, BandToken, TokenForm};

/// Half the thickness of a band if time runs across, and of the strip that stands for it otherwise.
const HALF_BAND: f64 = 11.0;
const HALF_STRIP: f64 = 5.0;

/// The room to the left and right of a text in its box.
const PADDING: f64 = 6.0;

/// The distance between an event's label and the texts beside it.
const GAP: f64 = 2.5;

/// The width of a box at most, if time runs down.
const MAX_BOX_WIDTH: f64 = 170.0;

/// The least length of a segment without words.
const WORDLESS_LENGTH: f64 = 24.0;

/// The distance from a label's end at which an arrow meets it, if time runs across.
const LABEL_INSET: f64 = 8.0;

/// The amount of text that is left out so that a run fits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Brevity {
    Full,
    /// Inner segments show only what changed, and last ones only what the property reads.
    ShortBands,
    /// In addition, arrows lose their second argument.
    ShortArrows,
    /// In addition, only arrows with a colour, a loss or a duration have labels.
    FewArrows,
    Wordless,
}

/// A text with its area, relative to the point of an event.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeText {
    pub text: TokenText,
    pub area: Rect,
}

/// The parts of a program's event that show its values.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct NodeValues {
    /// The segment that begins at the event.
    pub segment: Option<BandSegment>,
    /// True if no later segment of the process is drawn.
    pub is_last: bool,
    /// True if the process has a band after the event.
    pub is_on_band: bool,
    /// The timer that fires or is cancelled.
    pub timer: Vec<BandToken>,
    /// True if that timer changes a variable.
    pub is_changed_by_timer: bool,
    /// The segment's text. If time runs across, it may slide on from this area.
    pub text: Option<NodeText>,
    pub note: Option<NodeText>,
    /// The position at which the next segment can begin, relative to the event.
    pub length: f64,
    /// The points at which arrows arrive and leave, on the side of the later lines.
    entry: Point,
    exit: Point,
}

/// The label of an arrow.
#[derive(Clone, Debug, PartialEq)]
pub struct ArrowText {
    pub text: TokenText,
    /// The place that the plan has kept free.
    pub spot: ArrowSpot,
    /// The places that look better, the best first. They may be free once the plan is stretched.
    pub better: Vec<ArrowSpot>,
}

/// A place for the label of an arrow.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ArrowSpot {
    /// The fraction of the arrow's length before the label's centre.
    pub fraction: f64,
    /// The distance from the arrow to the label's centre, across the lines.
    pub shift: f64,
}

impl ArrowSpot {
    pub const MIDDLE: Self = Self { fraction: 0.5, shift: 0.0 };

    /// Returns the area of a label on the arrow between two points.
    pub fn area(self, text: &TokenText, from: Point, to: Point, time: TimeDirection) -> Rect {
        let (Point { x, y }, half) = (lerp(from, to, self.fraction), half_box(text).turned(time));
        Rect::around(Point::new(x, y + self.shift), half)
    }
}

/// Returns half the size of a band across its line.
pub fn half_thickness(time: TimeDirection, row_height: f64) -> f64 {
    if time.is_down() { HALF_STRIP } else { (row_height * 0.3).min(HALF_BAND) }
}

/// Returns half the size of the box around a text, on the screen.
fn half_box(text: &TokenText) -> Size {
    Size::new(text.half.width + PADDING, text.half.height + 1.0)
}

fn wrap(tokens: &[BandToken], options: PlanOptions<'_>) -> Option<TokenText> {
    let width = (options.row_height + 2.0 * PADDING).min(MAX_BOX_WIDTH) - PADDING;
    TokenText::new(tokens, if options.time.is_down() { width } else { f64::MAX })
}

/// Returns the distance across the lines that moves an area inside `rows` of them. The first is at 0.
pub fn shift_inside(area: Rect, rows: usize, row_height: f64) -> f64 {
    let (first, last) = (-0.5 * row_height, (rows as f64 - 0.5) * row_height);
    (last - area.max.y).min(0.0).max(first - area.min.y)
}

impl NodeValues {
    fn band_tokens(&self, segment: &BandSegment, brevity: Brevity) -> Vec<BandToken> {
        let all = &segment.tokens;
        let is_inner = !self.is_last && !segment.is_outlined && segment.step > 0;
        let of_variable = |token: &BandToken, test: fn(&BandToken) -> bool| {
            all.iter().any(|it| it.variable == token.variable && test(it))
        };
        let is_kept = |token: &&BandToken| match brevity {
            Brevity::Wordless => false,
            _ if is_inner && segment.status.is_down() => false,
            Brevity::Full => true,
            _ if token.variable.is_none() => true,
            _ if is_inner && all.iter().any(|it| it.change.is_some()) => {
                let names_cells = token.form == TokenForm::Name
                    && of_variable(token, |it| it.form == TokenForm::Cell);
                of_variable(token, |it| it.change.is_some()) && !names_cells
            }
            _ => {
                !token.is_secondary || all.iter().all(|it| it.is_secondary || it.variable.is_none())
            }
        };
        all.iter().filter(is_kept).cloned().collect()
    }

    /// Returns the point at which an arrow arrives, relative to the event. `heading` has the sign of
    /// the arrow's way across the lines.
    pub fn entry(&self, heading: f64) -> Point {
        Point::new(self.entry.x, -self.entry.y.copysign(heading))
    }

    /// Like [`Self::entry`], for an arrow that leaves.
    pub fn exit(&self, heading: f64) -> Point {
        Point::new(self.exit.x, self.exit.y.copysign(heading))
    }

    /// True if arrows end at the edge of a band or a box, and not at a dot.
    pub fn has_edge(&self) -> bool {
        self.entry.y > 0.0
    }
}

impl PlanNode {
    /// Sets the texts and the ends of arrows, after the label is measured. The event is on the line at
    /// `y` of `rows`, and its arrow leaves in the direction of `heading`, or 0 if it has none.
    pub(super) fn measure_values(
        &mut self,
        (y, rows): (f64, usize),
        heading: f64,
        brevity: Brevity,
        options: PlanOptions<'_>,
    ) {
        let PlanOptions { time, row_height, .. } = options;
        let inside =
            |area: Rect| shift_inside(area.translated_by(Point::new(0.0, y)), rows, row_height);
        let label = if self.has_box() { self.half } else { Size::ZERO };
        let mut occupied = self.area(Point::ZERO);
        let (has_box, is_loss, values) = (self.has_box(), self.is_loss, &mut self.values);
        let tokens = values.segment.as_ref().map(|it| values.band_tokens(it, brevity));
        let start = if has_box { label.width + GAP } else { 0.0 };
        values.text = wrap(&tokens.unwrap_or_default(), options).map(|text| {
            let half = half_box(&text).turned(time);
            let area = Rect::around(Point::new(start + half.width, 0.0), half);
            NodeText { text, area: area.translated_by(Point::new(0.0, inside(area))) }
        });
        let text_end = values.text.as_ref().map(|it| it.area.max.x);
        let least = if values.is_on_band { WORDLESS_LENGTH } else { 0.0 };
        values.length = text_end.unwrap_or(least.max(label.width));
        let band =
            if values.is_on_band && !is_loss { half_thickness(time, row_height) } else { 0.0 };
        if time.is_down() {
            let side = if has_box { HALF_STRIP } else { band };
            values.entry = Point::new(-label.width, side);
            values.exit = Point::new(text_end.unwrap_or(label.width), side);
            if let Some(text) = &values.text {
                occupied = occupied.joined_with(&text.area);
            }
        } else {
            let (inset, side) = ((label.width - LABEL_INSET).max(0.0), band.max(label.height));
            (values.entry, values.exit) = (Point::new(-inset, side), Point::new(inset, side));
        }
        let timer = wrap(&values.timer, options).filter(|_| brevity != Brevity::Wordless);
        values.note = timer.map(|text| {
            let half = Size::new(text.half.width + 1.0, text.half.height - 1.0).turned(time);
            let beside = |side: f64| {
                let edge = if side < 0.0 { -occupied.min.y } else { occupied.max.y };
                let along = match time.is_down() {
                    true if side * heading > 0.0 => -half.width / 2.0,
                    true => 0.0,
                    false => half.width - PADDING,
                };
                let away = edge.max(half_thickness(time, row_height)) + GAP + half.height;
                Rect::around(Point::new(along, side * away), half)
            };
            let side = if heading < 0.0 { 1.0 } else { -1.0 };
            let area = if inside(beside(side)) == 0.0 { beside(side) } else { beside(-side) };
            NodeText { text, area }
        });
    }

    /// Returns the areas that the texts of values take from other events, relative to the event.
    pub(super) fn value_claims(&self, time: TimeDirection) -> impl Iterator<Item = Rect> {
        let NodeValues { text, note, .. } = &self.values;
        text.iter().filter(move |_| time.is_down()).chain(note).map(|it| it.area)
    }
}

impl PlanArrow {
    /// Returns the label with the message's values, if it has one.
    pub(super) fn token_text(
        &self,
        brevity: Brevity,
        options: PlanOptions<'_>,
    ) -> Option<TokenText> {
        let matters = self.end.is_lost()
            || BandToken::has_duration(&self.tokens)
            || self.tokens.iter().any(|it| it.colour.is_some());
        let is_kept = |token: &&BandToken| match brevity {
            Brevity::Full | Brevity::ShortBands => true,
            Brevity::ShortArrows => !token.is_secondary,
            Brevity::FewArrows => matters && !token.is_secondary,
            Brevity::Wordless => false,
        };
        wrap(&self.tokens.iter().filter(is_kept).cloned().collect::<Vec<_>>(), options)
    }
}
