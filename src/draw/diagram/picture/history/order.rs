//! Draws a history again in the order that makes it sequentially consistent, with a ghost where
//! each operation was that has to move against real time.

use super::marks::{Ink, Marks};
use super::time_loop::as_loop;
use super::{COMPACT_ROW_HEIGHT, Scene, fit};
use crate::diagram::bars::{self, Bar};
use crate::diagram::plan::DiagramPlan;
use crate::diagram::words::Words;
use crate::scene::geometry::{Point, Rect, turned_area};
use crate::scene::shape::{Primitive, rounded_box};
use crate::scene::styles::shapes::{SMALL_FONT_SIZE, ShapeRole};
use bivalent_wire::link::figure::TimeDirection;
use bivalent_wire::words::list;
use bivalent_wire::{HistoryView, VerdictStatus, say};

/// The maximum number of operations that are drawn again.
const MAX_OPERATIONS: usize = 8;

/// The distance between two consecutive operations, which leaves room for a number.
const SLOT_GAP: f64 = 10.0;

const BADGE_RADIUS: f64 = 8.0;

/// Returns the order of a short history that is sequentially consistent but not linearizable.
pub fn sequential_order(history: &HistoryView) -> Option<&[u32]> {
    let (strong, weak) = (history.verdict("linearizable")?, history.verdict("sequential")?);
    let is_whole = !history.is_excerpt && history.operations.len() <= MAX_OPERATIONS;
    let differs = strong.status == VerdictStatus::Violated && weak.status == VerdictStatus::Holds;
    (is_whole && differs && !weak.order.is_empty()).then_some(&weak.order[..])
}

impl Scene<'_> {
    /// Returns the fewest operations without which `order` respects real time, or none if that
    /// takes more than two.
    fn moved(&self, order: &[u32]) -> Vec<u32> {
        let mut inverted = Vec::new();
        for (nth, earlier) in order.iter().enumerate() {
            let start = self.operation(*earlier).start;
            let ended = |it: &&u32| self.operation(**it).end.is_some_and(|end| end < start);
            inverted.extend(order[nth + 1..].iter().filter(ended).map(|later| [*earlier, *later]));
        }

        // The loop has just said that its tail must come earlier, so the reader expects it to move.
        let arrows = self.planner.history.verdict("linearizable").map(|it| &it.arrows[..]);
        let tail = arrows.and_then(as_loop).map(|[_, back]| back.from);
        let candidates: Vec<u32> = tail.into_iter().chain(order.iter().copied()).collect();

        let mut choices: Vec<Vec<u32>> = candidates.iter().map(|one| vec![*one]).collect();
        for one in &candidates {
            choices.extend(candidates.iter().map(|other| vec![*one, *other]));
        }
        let suffices =
            |moved: &Vec<u32>| inverted.iter().all(|pair| pair.iter().any(|it| moved.contains(it)));
        choices.into_iter().find(suffices).unwrap_or_default()
    }

    /// Returns the least length of each operation of an order, with the gap after it.
    fn slot_lengths(&self, order: &[u32], time: TimeDirection, row_height: f64) -> Vec<f64> {
        let length = |index: &u32| {
            let text = self.planner.bar_text(self.operation(*index));
            bars::text_length(&text, time, row_height) + 6.0 + SLOT_GAP
        };
        order.iter().map(length).collect()
    }

    /// Returns the length that an order needs on the axis.
    pub(super) fn order_length(&self, order: &[u32], time: TimeDirection, row_height: f64) -> f64 {
        self.slot_lengths(order, time, row_height).iter().sum::<f64>() - SLOT_GAP
    }

    /// Draws `order` on the axis of the timeline, whose operations are the first bars of `timeline`.
    pub(super) fn draw_order(
        &self,
        order: &[u32],
        time: TimeDirection,
        timeline: &DiagramPlan,
    ) -> Marks {
        let mut camera = self.camera(time, COMPACT_ROW_HEIGHT);
        let lengths = self.slot_lengths(order, time, camera.row_height);
        let length = timeline.length.max(lengths.iter().sum::<f64>() - SLOT_GAP);
        let original = |index: u32| {
            let bar = &timeline.bars[index as usize];
            let stretch = length / timeline.length;
            Bar { span: (bar.span.0 * stretch, bar.span.1 * stretch), ..bar.clone() }
        };

        let moved = self.moved(order);
        let wanted = order.iter().map(|it| (!moved.contains(it)).then(|| original(*it).span));
        let spans = slots(&wanted.collect::<Vec<_>>(), &lengths, length);
        let bars = order.iter().zip(spans).map(|(index, span)| Bar { span, ..original(*index) });
        let mut plan = DiagramPlan::default();
        (plan.length, plan.bars) = (length, bars.collect());
        fit(&mut camera, &plan);

        let areas = self.areas(&plan.bars, &camera);
        let picture = self.paint(&camera, plan, &[]);
        let mut rows = Marks {
            shapes: picture.at_step(u32::MAX),
            height: picture.size.height,
            word_areas: picture.word_areas,
        };
        for index in moved {
            let bar = original(index);
            let ghost = self.areas(std::slice::from_ref(&bar), &camera)[0];
            if let Some(nth) = order.iter().position(|it| *it == index) {
                let words = bars::words(&bar.text, time, camera.row_height);
                draw_ghost(&mut rows, ghost, &words, areas[nth], &areas, time);
            }
        }
        for (number, area) in (1_u32..).zip(&areas) {
            let corner = turned_area(time, *area).min;
            let centre = Point::new(corner.x + 1.0, corner.y - 1.0);
            rows.add(ShapeRole::HoldsFill, Primitive::Circle(centre, BADGE_RADIUS));
            let number = Words::line(&number.to_string(), SMALL_FONT_SIZE, true);
            number.centred(centre).for_each(|form| rows.add(ShapeRole::CursorLabelText, form));
        }

        let heading = say!(
            self.options.language,
            "Sequentially consistent, in this order",
            "按下面的顺序，满足顺序一致性"
        );
        let mut marks = Marks::heading(VerdictStatus::Holds, &heading, &self.options);
        // The lines have a margin of their own above them.
        marks.height -= if time.is_down() { 0.0 } else { 10.0 };
        marks.append(rows);
        marks
    }

    /// Returns the order as a sentence, for a screen reader.
    pub(super) fn order_sentence(&self, order: &[u32]) -> String {
        let language = self.options.language;
        let names = list(language, order.iter().map(|index| self.full_name(*index)));
        say!(
            language,
            "The history is sequentially consistent in this order: {names}.",
            "按以下顺序，这段历史满足顺序一致性：{names}。"
        )
    }
}

/// Returns consecutive spans on an axis of `length`, each as near to its `wanted` one as the others
/// allow. `lengths` are their least lengths, each with the gap after it.
fn slots(wanted: &[Option<(f64, f64)>], lengths: &[f64], length: f64) -> Vec<(f64, f64)> {
    // An operation that moves goes just before its successor.
    let mut spans = vec![(0.0, 0.0); wanted.len()];
    let mut next = length + SLOT_GAP;
    for nth in (0..wanted.len()).rev() {
        spans[nth] = wanted[nth].unwrap_or((next - lengths[nth], 0.0));
        next = spans[nth].0;
    }

    // Each makes room for those before it.
    let mut free = 0.0_f64;
    for (span, least) in spans.iter_mut().zip(lengths) {
        span.0 = span.0.max(free);
        free = span.0 + least;
        span.1 = span.1.max(free - SLOT_GAP);
    }

    // Each makes room for those after it.
    let mut limit = length;
    for (span, least) in spans.iter_mut().zip(lengths).rev() {
        span.1 = span.1.min(limit);
        span.0 = span.0.min(span.1 + SLOT_GAP - least);
        limit = span.0 - SLOT_GAP;
    }
    spans
}

/// Draws where an operation was, and an arrow to its `slot`. The areas have time along x.
fn draw_ghost(
    marks: &mut Marks,
    ghost: Rect,
    words: &Words,
    slot: Rect,
    bars: &[Rect],
    time: TimeDirection,
) {
    if ghost.intersects_any(bars) {
        return;
    }

    let area = turned_area(time, ghost);
    let radius = (area.size().width.min(area.size().height) / 2.0).min(5.0);
    marks.add(ShapeRole::Margin, rounded_box(area, radius));
    marks.add(ShapeRole::NoteMarker, rounded_box(area, radius));
    if area.grown_by(2.0).contains(&words.area(area.centre())) {
        marks.write(ShapeRole::AxisLabel, words, area.centre());
    }

    let y = ghost.centre().y;
    let ends = match slot.max.x <= ghost.min.x {
        true => [ghost.min.x, slot.max.x],
        false => [ghost.max.x, slot.min.x],
    };
    let [from, to] = ends.map(|x| Point::new(x, y));

    // Another operation of the client may lie in the way, and the arrow then passes beside it.
    let is_blocked = bars.iter().any(|it| *it != slot && it.distance_to_segment(from, to) < 1.0);
    let aside = |x: f64| Point::new(x, ghost.max.y + 9.0);
    let path = match is_blocked {
        true => {
            let [start, end] = [ghost.centre().x, slot.centre().x];
            let (from, to) = (Point::new(start, ghost.max.y), Point::new(end, slot.max.y));
            vec![from, aside(start), aside(end), to]
        }
        false => vec![from, to],
    };
    marks.arrow(Ink::HOLDS, &path.into_iter().map(|at| at.turned(time)).collect::<Vec<_>>());
}
