//! The crosses at which messages were dropped or lost: one per link, with a count.

use super::layout::{StageLayout, is_partitioned, partition_groups};
use super::motion::PreviousFrame;
use super::pill::is_named_after_value;
use super::track::Track;
use crate::scene::element::{
    SvgElement, circle_element, draw_value_badge, group_element, path_element, text_element,
    tooltip_element,
};
use crate::scene::geometry::{Point, Rect, point_at_turn};
use crate::scene::path::line_path;
use crate::scene::text::{bold_width, capitalized};
use bivalent_wire::routing::Transit;
use bivalent_wire::words::Language;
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

/// This many crosses at one crashed receiver share a label with their total.
const MIN_SHARING: usize = 3;

/// Higher counts are not exact, because a view counts only recent losses.
const MAX_COUNT: u32 = 99;

/// The widest name of a message that a label repeats.
const MAX_NAME_WIDTH: f64 = 56.0;

/// The directions from a cross to its label in order of preference, in turns from the top.
const LABEL_TURNS: [f64; 8] = [0.25, 0.75, 0.0, 0.5, 0.125, 0.875, 0.375, 0.625];

/// The cross of one link.
#[derive(Clone, PartialEq)]
pub(super) struct LossMark {
    loss: LossView,
    track: Track,
    /// The fraction of the track at which the cross stands.
    part: f64,
    /// The value that is drawn faded before the cross.
    value: Option<u32>,
    label: Option<LossLabel>,
}

#[derive(Clone, PartialEq)]
struct LossLabel {
    area: Rect,
    text: String,
}

impl LossMark {
    /// Returns the point that lies `distance` before the cross, but not before the track's start.
    fn point_before(&self, distance: f64) -> Point {
        self.track.point_at((self.part - distance / self.track.length().max(1.0)).max(0.0))
    }

    fn cross(&self) -> Point {
        self.track.point_at(self.part)
    }

    /// Returns the areas of the cross, and of the value or the trail before it.
    fn areas(&self) -> [Rect; 2] {
        [self.cross(), self.point_before(VALUE_DISTANCE)]
            .map(|at| Rect::from_centre(at, MARK_RADIUS, MARK_RADIUS))
    }

    fn verb(&self, language: Language) -> String {
        match self.loss.is_dropped {
            true => say!(language, "dropped", "已丢弃"),
            false => say!(language, "lost", "丢失"),
        }
    }

    fn text(&self, count: u32, language: Language) -> String {
        let (title, verb) = (&self.loss.title, self.verb(language));
        if count > 1 {
            let count = if count > MAX_COUNT { format!("{MAX_COUNT}+") } else { count.to_string() };
            say!(language, "{count} messages {verb}", "{verb} {count} 条消息")
        } else if self.value.is_none() && bold_width(title, FONT_SIZE) <= MAX_NAME_WIDTH {
            let name = capitalized(title);
            say!(language, "{name} {verb}", "“{name}”{verb}")
        } else {
            verb
        }
    }

    pub(super) fn draw(&self, picture: &StageLayout) -> SvgElement {
        let StageLayout { view, language, .. } = picture;
        let LossView { from, to, title, .. } = &self.loss;
        let text = self.text(self.loss.count, *language);
        let (from, to) = (view.name(*from), view.name(*to));
        let about = say!(
            *language,
            "{text} between {from} and {to} ({title})",
            "{from} 与 {to} 之间：{text}（{title}）"
        );
        let trail = line_path(self.point_before(TRAIL_LENGTH), self.point_before(MARK_RADIUS));
        let value = self.value.map(|value| {
            draw_value_badge(
                &view.values,
                value,
                self.point_before(VALUE_DISTANCE),
                MARK_RADIUS,
                false,
            )
        });
        let label = self.label.as_ref().map(|LossLabel { area, text }| {
            text_element("loss-label", Point::new(area.centre().x, area.centre().y + 4.2), text)
        });
        group_element("loss")
            .with_class_if(picture.omissions.fades_loss(&self.loss), "faded")
            .with_attribute("role", "img")
            .with_attribute("aria-label", &about)
            .with_children([
                tooltip_element(about),
                path_element("loss-trail", trail),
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

/// Returns the number of messages lost at the receiver of `loss`, if its crosses share a label.
fn total_at_receiver(losses: &[LossView], loss: &LossView) -> Option<u32> {
    let around = losses.iter().filter(|other| other.is_at_receiver && other.to == loss.to);
    let shares = loss.is_at_receiver && around.clone().count() >= MIN_SHARING;
    shares.then(|| around.map(|other| other.count).sum())
}

/// Merges the losses of both directions of each link. What the user dropped keeps its own cross.
fn merge_directions(losses: &[LossView]) -> Vec<LossView> {
    // The cross stands at a crashed receiver. Otherwise it must not change sides with each loss.
    let rank = |loss: &LossView| (loss.is_at_receiver, loss.from < loss.to);

    let mut merged: Vec<LossView> = Vec::new();
    for loss in losses {
        let opposite = merged.iter_mut().find(|it| (it.from, it.to) == (loss.to, loss.from));
        match opposite {
            Some(other) if !loss.is_dropped && !other.is_dropped => {
                let kept = if rank(loss) > rank(other) { loss } else { &*other };
                *other = LossView { count: loss.count + other.count, ..kept.clone() };
            }
            _ => merged.push(loss.clone()),
        }
    }
    merged
}

/// True if the route of an overlay already has a cross at the end of this link.
fn is_lost_hop(view: &RunView, loss: &LossView) -> bool {
    let mut hops = view.overlay.iter().flat_map(|space| space.shown_route());
    loss.is_at_receiver
        && hops.any(|hop| (hop.from, hop.to, hop.transit) == (loss.from, loss.to, Transit::Lost))
}

impl StageLayout {
    /// Puts a cross where the latest lost message of each link ended, and labels those with room.
    pub(super) fn place_losses(&mut self, before: &PreviousFrame) {
        let view = self.view.clone();
        let groups = partition_groups(&view);
        let is_cut_off = |loss: &LossView| {
            !loss.is_dropped && !loss.is_at_receiver && is_partitioned(&groups, loss.from, loss.to)
        };
        let side_size = |id: u32| groups.iter().find(|group| group.contains(&id)).map(Vec::len);
        let mark = |loss: &LossView| {
            let track = self.track_between(loss.from, loss.to)?.shortened(self.radius);
            let border = (BORDER_DISTANCE / track.length().max(1.0)).min(0.5);
            let part = match loss.is_at_receiver {
                _ if is_cut_off(loss) => {
                    if side_size(loss.from) <= side_size(loss.to) {
                        border
                    } else {
                        1.0 - border
                    }
                }
                true => (1.0 - MARK_RADIUS / track.length().max(1.0)).max(0.5),
                false => last_seen(loss, before).unwrap_or(DEFAULT_PART),
            };
            // With a replicated log, the numbers of values mean nothing.
            let shows_value = loss.count == 1
                && self.view.ledger.is_none()
                && part * track.length() >= VALUE_DISTANCE;
            let value = loss
                .mark
                .filter(|value| shows_value && !is_named_after_value(&view, &loss.title, *value));
            Some(LossMark { loss: loss.clone(), track, part, value, label: None })
        };
        let losses = merge_directions(&view.losses);
        let mut marks: Vec<LossMark> = losses
            .iter()
            .filter(|loss| !is_lost_hop(&view, loss) && !self.omissions.hides_loss(loss))
            // An overlay has one sentence for its partition.
            .filter(|loss| view.overlay.is_none() || !is_cut_off(loss))
            .filter_map(mark)
            .collect();
        let crosses: Vec<Rect> = marks.iter().flat_map(LossMark::areas).collect();
        let is_simple = self.viewport.is_simple;
        let mut summed_receivers = Vec::new();
        // The crosses in an overlay or along a partition are too close together for labels.
        let is_labelled = |mark: &&mut LossMark| {
            mark.loss.is_dropped || view.overlay.is_none() && !(is_simple && is_cut_off(&mark.loss))
        };
        for mark in marks.iter_mut().filter(is_labelled).take(MAX_LABELS) {
            let total = total_at_receiver(&losses, &mark.loss);
            if total.is_some() && summed_receivers.contains(&mark.loss.to) {
                continue;
            }

            let texts = [
                mark.text(total.unwrap_or(mark.loss.count), self.language),
                mark.verb(self.language),
            ];
            mark.label = texts.into_iter().find_map(|text| self.loss_label(mark, text, &crosses));
            if let Some(label) = &mark.label {
                self.taken.push(label.area);
                summed_receivers.extend(total.map(|_| mark.loss.to));
            }
        }
        self.losses = marks;
    }

    /// Places a text beside a cross, if there is room that is clear of all `crosses`.
    fn loss_label(&self, mark: &LossMark, text: String, crosses: &[Rect]) -> Option<LossLabel> {
        let half_width = bold_width(&text, FONT_SIZE) / 2.0;
        let beside = |turn: f64| {
            let (cross, direction) = (mark.cross(), point_at_turn(turn));
            let x = cross.x + direction.x * (half_width + MARK_RADIUS + 3.0);
            let y = cross.y + direction.y.round() * 2.0 * MARK_RADIUS;
            Rect::from_centre(Point::new(x, y), half_width, FONT_SIZE / 2.0 + 1.0)
        };
        let area = LABEL_TURNS.map(beside).into_iter().find(|area| self.is_free(area, crosses))?;
        Some(LossLabel { area, text })
    }
}
