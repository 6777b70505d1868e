//! The arcs around a process, which grow as its timers run out.

use super::layout::StageLayout;
use crate::scene::element::{SvgElement, group_element, path_element, tooltip_element};
use crate::scene::geometry::Point;
use crate::scene::path::{arc_path, round_to_tenths};
use bivalent_wire::{ProcessView, TimerView, say};

/// Timers are drawn only if there are at most this many processes.
const MAX_PROCESSES: usize = 13;

/// The maximum number of timers drawn per process.
const MAX_TIMERS: usize = 3;

/// The distance of the arcs from the outline of their process.
const GAP: f64 = 5.0;

/// The room at each end of an arc, in turns.
const END_GAP: f64 = 0.02;

/// The number of lengths that an arc has in a recording, which stores each of them.
const RECORDED_LENGTHS: f64 = 8.0;

/// A timer with its part of the circle around its process.
struct TimerArc<'a> {
    timer: &'a TimerView,
    radius: f64,
    /// The start and the full length, in turns.
    start: f64,
    length: f64,
}

impl TimerArc<'_> {
    /// Returns the path of the first `fraction` of the arc.
    fn path(&self, fraction: f64) -> String {
        arc_path(Point::ZERO, self.radius, self.start, self.start + self.length * fraction)
    }
}

fn arcs<'a>(picture: &StageLayout, process: &'a ProcessView) -> Vec<TimerArc<'a>> {
    let is_hidden = picture.omissions.hides_process(process.id);
    if is_hidden || picture.points.len() > MAX_PROCESSES || picture.id_layout().is_some() {
        return Vec::new();
    }

    let count = process.timers.len().min(MAX_TIMERS);
    let share = 1.0 / count.max(1) as f64;
    let arc = |(nth, timer): (usize, &'a TimerView)| TimerArc {
        timer,
        radius: picture.viewport.radius + GAP,
        start: nth as f64 * share + END_GAP,
        length: share - 2.0 * END_GAP,
    };
    process.timers[..count].iter().enumerate().map(arc).collect()
}

/// Returns the fraction of a timer's arc that is drawn at virtual time `now`.
///
/// Most timers are cancelled early, so their arcs begin to grow only after half of their time.
fn drawn_fraction(timer: &TimerView, now: f64) -> f64 {
    let (set, due) = (timer.set as f64, timer.due as f64);
    let elapsed = 1.0 - (due - now) / (due - set).max(1.0);
    let fraction = if timer.is_prominent { elapsed } else { 2.0 * elapsed - 1.0 };
    fraction.clamp(0.0, 1.0)
}

/// Draws each timer of a process, as a button except on the simple screen, where a click means the
/// process. Its arc is empty until it gets [`timer_dashes`].
pub fn draw_timers(picture: &StageLayout, process: &ProcessView) -> Option<SvgElement> {
    let at = picture.position_of_process(process.id)?;
    let (language, is_button) = (picture.language, !picture.viewport.is_on_card);

    let draw = |arc: &TimerArc<'_>| {
        let (name, title) = (&process.name, &arc.timer.title);
        let label = match is_button {
            true => say!(
                language,
                "{name}: {title}. Click to fire it now.",
                "{name}：{title}。点击可立即触发。"
            ),
            false => say!(language, "{name}: {title}", "{name}：{title}"),
        };
        let path = arc.path(1.0);
        let elapsed = path_element("timer-arc", &path)
            .with_attribute("pathLength", 100)
            .with_attribute("stroke-dasharray", "0 101");

        group_element("clock-face")
            .with_key(&arc.timer.id)
            .with_attribute("data-timer", &arc.timer.id)
            .with_attribute("role", if is_button { "button" } else { "img" })
            .with_attribute("tabindex", -1)
            .with_attribute("aria-label", &label)
            .with_children([tooltip_element(label), path_element("clock-reach", path), elapsed])
    };
    let timers = arcs(picture, process);
    Some(group_element("timers").translated_to(at).with_children(timers.iter().map(draw)))
}

/// Returns the `stroke-dasharray` of a timer's arc at virtual time `now`.
pub fn timer_dashes(timer: &TimerView, now: f64) -> String {
    format!("{} 101", round_to_tenths(drawn_fraction(timer, now) * 100.0))
}

/// Draws the timers of a process for a recording, as they are at the layout's step. Returns `None`
/// if none is visible.
pub fn draw_still_timers(picture: &StageLayout, process: &ProcessView) -> Option<SvgElement> {
    let mut path = String::new();
    for arc in arcs(picture, process) {
        let fraction = drawn_fraction(arc.timer, picture.view.now as f64);
        let fraction = (fraction * RECORDED_LENGTHS).floor() / RECORDED_LENGTHS;
        if fraction > 0.0 {
            path += &arc.path(fraction);
        }
    }
    if path.is_empty() {
        return None;
    }

    let at = picture.position_of_process(process.id)?;
    Some(group_element("").translated_to(at).with_children([path_element("timer-arc", path)]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arc_grows_in_the_second_half_unless_the_timer_is_prominent() {
        let dashes = |is_prominent| {
            let (id, title) = (String::new(), String::new());
            let timer = TimerView { id, title, set: 100, due: 500, is_prominent };
            [100.0, 300.0, 400.0, 600.0].map(|now| timer_dashes(&timer, now))
        };
        assert_eq!(dashes(false), ["0.0 101", "0.0 101", "50.0 101", "100.0 101"]);
        assert_eq!(dashes(true), ["0.0 101", "50.0 101", "75.0 101", "100.0 101"]);
    }
}
