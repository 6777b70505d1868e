//! The crosses at which messages were dropped or lost: one for each cause, with a count.

use super::layout::{StageLayout, is_partitioned, partition_groups};
use super::marker::is_named_after_value;
use super::motion::PreviousFrame;
use super::regions::Lines;
use super::track::Track;
use crate::scene::element::{
    SvgElement, circle_element, draw_value_badge, group_element, path_element, text_element,
    tooltip_element,
};
use crate::scene::geometry::{Point, Rect, point_at_turn};
use crate::scene::path::line_path;
use crate::scene::text::bold_width;
use bivalent_wire::overlays::routing::Transit;
use bivalent_wire::words::{Language, agreeing, capitalize};
use bivalent_wire::{LossView, RunView, say};

const FONT_SIZE: f64 = 12.0;
const CROSS_PATH: &str = "M-5.5-5.5l11 11m0-11l-11 11";

/// Half the side of the square that a cross or a faded value occupies.
const MARK_RADIUS: f64 = 9.0;

/// The distance from a cross back to the faded value of its message.
const VALUE_DISTANCE: f64 = 22.0;

/// The length of the dotted line that leads to a cross.
const TRAIL_LENGTH: f64 = 48.0;

/// The fraction of the way at which a message ends if it was not seen on its way.
const DEFAULT_PART: f64 = 0.42;

/// The distance from the end of a track to a cross just outside a partition's border.
const BORDER_DISTANCE: f64 = 10.0;

/// The maximum number of crosses with a label. The others have only a tooltip.
const MAX_LABELS: usize = 6;

/// Higher counts are not exact, because a view counts only recent losses.
const MAX_COUNT: u32 = 99;

/// The widest name of a message that a label repeats.
const MAX_NAME_WIDTH: f64 = 56.0;

/// The directions from a cross to its label in order of preference, in turns from the top.
const LABEL_TURNS: [f64; 8] = [0.25, 0.75, 0.0, 0.5, 0.125, 0.875, 0.375, 0.625];

/// The reason for a loss. Losses with the same reason share a cross.
#[derive(Clone, Copy, PartialEq)]
enum Cause {
    /// The user dropped messages on the link from the first process to the second.
    Drop(u32, u32),
    /// This receiver was down.
    Crash(u32),
    /// The side of a partition with this index is cut off.
    Partition(usize),
    /// The whole network loses messages.
    Network,
    /// The link between two processes lost them, or their sender crashed before they got out.
    Link(u32, u32),
}

/// The cross of one cause.
#[derive(Clone, PartialEq)]
pub(super) struct LossMark {
    cause: Cause,
    /// The losses on the link of the cross, with the count of all links.
    loss: LossView,
    track: Track,
    /// The fraction of the track at which the cross stands.
    part: f64,
    /// The value that is drawn faded before the cross.
    value: Option<u32>,
    /// The area and the text of its label.
    label: Option<(Rect, String)>,
    /// True if the label says that the cross stands for messages.
    pub(super) explains_itself: bool,
}

impl LossMark {
    /// Returns the point that lies `distance` before the cross, but not before the track's start.
    fn point_before(&self, distance: f64) -> Point {
        self.track.point_at((self.part - distance / self.track.length().max(1.0)).max(0.0))
    }

    fn cross(&self) -> Point {
        self.track.point_at(self.part)
    }

    /// Returns the area of the cross.
    pub(super) fn area(&self) -> Rect {
        Rect::square(self.cross(), MARK_RADIUS)
    }

    /// Returns the areas of the cross, and of the value or the trail before it.
    fn areas(&self) -> [Rect; 2] {
        [self.cross(), self.point_before(VALUE_DISTANCE)].map(|at| Rect::square(at, MARK_RADIUS))
    }

    fn verb(&self, language: Language) -> String {
        match self.loss.is_dropped {
            true => say!(language, "dropped", "已丢弃"),
            false => say!(language, "lost", "丢失"),
        }
    }

    fn count(&self, view: &RunView) -> String {
        let count = self.loss.count;
        let is_partial = count > MAX_COUNT || view.losses.len() >= LossView::MAX_LINKS;
        format!("{}{}", count.min(MAX_COUNT), if is_partial { "+" } else { "" })
    }

    /// Returns the label for a result, whose reader may not have seen the messages on their way.
    fn long_text(&self, view: &RunView, language: Language) -> String {
        let (count, verb) = (self.count(view), self.verb(language));
        let messages = agreeing(self.loss.count, "message", "messages");
        say!(language, "{count} {messages} {verb}", "{verb} {count} 条消息")
    }

    fn text(&self, view: &RunView, language: Language) -> String {
        let (title, verb) = (&self.loss.title, self.verb(language));
        if self.loss.count > 1 {
            let count = self.count(view);
            say!(language, "{count} {verb}", "{verb} {count} 条")
        } else if self.value.is_none() && bold_width(title, FONT_SIZE) <= MAX_NAME_WIDTH {
            let name = capitalize(title);
            say!(language, "{name} {verb}", "“{name}”{verb}")
        } else {
            verb
        }
    }

    pub(super) fn draw(&self, picture: &StageLayout) -> SvgElement {
        let StageLayout { view, language, .. } = picture;
        let LossView { from, to, title, .. } = &self.loss;
        let text = self.text(view, *language);
        let (from, to) = (view.name(*from), view.name(*to));
        let about = match self.loss.count {
            1 => say!(
                *language,
                "{text} between {from} and {to} ({title})",
                "{from} 与 {to} 之间：{text}（{title}）"
            ),
            _ => say!(
                *language,
                "{text}, among them {title} from {from} to {to}",
                "{text}，其中有 {from} 发给 {to} 的“{title}”"
            ),
        };
        let trail = line_path(self.point_before(TRAIL_LENGTH), self.point_before(MARK_RADIUS));
        let at = self.point_before(VALUE_DISTANCE);
        let value = self.value.map(|it| draw_value_badge(&view.values, it, at, MARK_RADIUS, false));
        let label = self.label.as_ref().map(|(area, text)| {
            text_element("loss-label", Point::new(area.centre().x, area.centre().y + 4.2), text)
        });
        // A partition stops messages in many directions.
        let has_direction = !matches!(self.cause, Cause::Partition(_)) || self.loss.count == 1;
        group_element("loss")
            .with_class_if(picture.omissions.fades_loss(&self.loss), "faded")
            .with_attribute("role", "img")
            .with_attribute("aria-label", &about)
            .with_children([tooltip_element(about)])
            .with_children(has_direction.then(|| path_element("loss-trail", trail)))
            .with_children([
                circle_element("loss-reach", MARK_RADIUS).translated_to(self.cross()),
                path_element("loss-cross", CROSS_PATH).translated_to(self.cross()),
            ])
            .with_children(value)
            .with_children(label)
    }
}

/// Draws the cross into which a message shrinks when the user drops it.
pub fn draw_drop_cross() -> SvgElement {
    path_element("drop-cross", CROSS_PATH)
}

/// Returns the fraction of its way at which the previous frame showed a message or its cross.
fn last_seen(loss: &LossView, before: &PreviousFrame) -> Option<f64> {
    let layout = before.layout.as_ref()?;
    if let Some(mark) = layout.losses.iter().find(|mark| mark.loss.id == loss.id) {
        return Some(mark.part);
    }
    let mut tokens = layout.channels.iter().flat_map(|channel| &channel.tokens);
    let token = tokens.find(|token| layout.view.messages[token.message_index].id == loss.id)?;
    Some(token.trajectory.at(before.playhead))
}

/// Returns the index of the smaller of the two sides of a partition between which a message was lost.
fn smaller_side(groups: &[Vec<u32>], loss: &LossView) -> Option<usize> {
    let ends = [loss.from, loss.to].map(|id| groups.iter().position(|side| side.contains(&id)));
    ends.into_iter().flatten().min_by_key(|side| (groups[*side].len(), *side))
}

fn cause_of(view: &RunView, groups: &[Vec<u32>], loss: &LossView) -> Cause {
    let LossView { from, to, .. } = *loss;
    let is_sender_down = view.process(from).is_some_and(|sender| sender.status.is_down());
    if loss.is_dropped {
        Cause::Drop(from, to)
    } else if loss.is_at_receiver {
        Cause::Crash(to)
    } else if is_partitioned(groups, from, to) {
        Cause::Partition(smaller_side(groups, loss).unwrap_or_default())
    } else if view.quality.loss > 0 && !is_sender_down {
        Cause::Network
    } else {
        Cause::Link(from.min(to), from.max(to))
    }
}

/// True if the route of an overlay already has a cross at this receiver.
fn is_lost_hop(view: &RunView, loss: &LossView) -> bool {
    let mut hops = view.overlay.iter().flat_map(|space| space.shown_route());
    loss.is_at_receiver && hops.any(|hop| (hop.to, hop.transit) == (loss.to, Transit::Lost))
}

impl StageLayout {
    /// Puts a cross where the latest loss of each cause ended, and labels those with room.
    pub(super) fn place_losses(&mut self, before: &PreviousFrame) {
        let view = self.view.clone();
        let groups = partition_groups(&view);

        // The view lists the latest loss first.
        let mut marks: Vec<LossMark> = Vec::new();
        for loss in &view.losses {
            let Some(mark) = self.loss_mark(loss, &groups, before) else { continue };
            let Some(kept) = marks.iter_mut().find(|it| it.cause == mark.cause) else {
                marks.push(mark);
                continue;
            };

            let is_covered = |it: &LossMark| it.area().intersects_any(&self.taken);
            // Messages that a partition stops are never seen, so its cross need not jump to each.
            let rank = |it: &LossMark| {
                let LossView { from, to, .. } = it.loss;
                (is_covered(it), it.track.length() as u32, from, to)
            };
            let count = kept.loss.count + loss.count;
            let is_better = match mark.cause {
                Cause::Partition(_) => rank(&mark) < rank(kept),
                Cause::Crash(_) => is_covered(kept) && !is_covered(&mark),
                _ => false,
            };
            if is_better {
                *kept = mark;
            }
            (kept.loss.count, kept.value) = (count, None);
        }

        let crosses: Vec<Rect> = marks.iter().flat_map(LossMark::areas).collect();
        let is_labelled = |mark: &&mut LossMark| {
            // The crosses in an overlay are too close to its nodes for labels.
            let has_room = mark.loss.is_dropped || view.overlay.is_none();
            // A faded label would be too faint to read.
            has_room && !self.omissions.fades_loss(&mark.loss)
        };
        for mark in marks.iter_mut().filter(is_labelled).take(MAX_LABELS) {
            let place = |text: String| Some((self.label_area(mark, &text, &crosses)?, text));
            // The name of a dropped message says more.
            let is_long = self.shows_result() && !mark.loss.is_dropped;
            let long = is_long.then(|| mark.long_text(&view, self.language)).and_then(place);
            let short = [mark.text(&view, self.language), mark.verb(self.language)];
            let explains_itself = long.is_some();
            mark.label = long.or_else(|| short.into_iter().find_map(place));
            mark.explains_itself = explains_itself;
            self.taken.extend(mark.label.as_ref().map(|(area, _)| *area));
        }
        self.losses = marks;
    }

    /// Returns the cross for the losses on one link, unless the picture omits them.
    fn loss_mark(
        &self,
        loss: &LossView,
        groups: &[Vec<u32>],
        before: &PreviousFrame,
    ) -> Option<LossMark> {
        let view = &self.view;
        let cause = cause_of(view, groups, loss);
        // An overlay has one sentence for its partition.
        let is_explained = view.overlay.is_some() && matches!(cause, Cause::Partition(_));
        if is_explained || is_lost_hop(view, loss) || self.omissions.hides_loss(loss) {
            return None;
        }

        let track = self.track_between(loss.from, loss.to)?.shortened(self.radius);
        let length = track.length().max(1.0);
        let border = (BORDER_DISTANCE / length).min(0.5);
        let part = match cause {
            Cause::Partition(side) if groups[side].contains(&loss.from) => border,
            Cause::Partition(_) => 1.0 - border,
            _ if loss.is_at_receiver => self.free_part_near_end(&track),
            _ => last_seen(loss, before).unwrap_or(DEFAULT_PART),
        };

        // With a replicated log, the numbers of values mean nothing.
        let shows_value = loss.count == 1 && view.log.is_none() && part * length >= VALUE_DISTANCE;
        let is_named = |value: &u32| is_named_after_value(view, &loss.title, *value);
        let value = loss.mark.filter(|value| shows_value && !is_named(value));
        let loss = loss.clone();
        Some(LossMark { cause, loss, track, part, value, label: None, explains_itself: false })
    }

    /// Returns the fraction of a track that is nearest to its end, and where a cross covers no label.
    fn free_part_near_end(&self, track: &Track) -> f64 {
        let length = track.length().max(1.0);
        let parts =
            [1.0, 2.0, 3.0, 4.0, 5.0, 6.0].map(|it| (1.0 - it * MARK_RADIUS / length).max(0.5));
        let is_free = |part: &f64| {
            let area = Rect::square(track.point_at(*part), MARK_RADIUS);
            !area.intersects_any(&self.taken)
        };
        parts.into_iter().find(is_free).unwrap_or(parts[0])
    }

    /// Places a text beside a cross, if there is room that is clear of all `crosses`. It avoids links
    /// and outlines if it can.
    fn label_area(&self, mark: &LossMark, text: &str, crosses: &[Rect]) -> Option<Rect> {
        let half_width = bold_width(text, FONT_SIZE) / 2.0;
        let beside = |turn: f64| {
            let (cross, direction) = (mark.cross(), point_at_turn(turn));
            let x = cross.x + direction.x * (half_width + MARK_RADIUS + 3.0);
            let y = cross.y + direction.y.round() * 2.0 * MARK_RADIUS;
            Rect::from_centre(Point::new(x, y), half_width, FONT_SIZE / 2.0 + 1.0)
        };

        let lines = Lines::new(self);
        let free = LABEL_TURNS.map(beside).into_iter().filter(|area| self.is_free(area, crosses));
        free.min_by_key(|area| lines.interference(area))
    }
}
