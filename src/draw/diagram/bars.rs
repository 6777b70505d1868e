//! The bars on the process lines: an operation, waiting, holding a resource, an error, or a stored value.

use super::camera::Camera;
use super::layout::DiagramLayout;
use super::words::Words;
use crate::scene::geometry::{Rect, Size};
use crate::scene::shape::{Primitive, rounded_box};
use crate::scene::styles::shapes::{SMALL_FONT_SIZE, ShapeRole};
use bivalent_wire::link::figure::TimeDirection;
use bivalent_wire::{BarChange, BarTone, StatusChange};
use std::collections::BTreeMap;

/// The number of steps before the visible ones that are searched for the beginning of a bar.
const LOOKBACK: u32 = 512;

/// The distance by which the bar of an operation extends beyond its events.
const OVERHANG: f64 = 4.0;

/// A bar on a process's line.
#[derive(Clone, Debug, PartialEq)]
pub struct Bar {
    /// The step in which the bar begins.
    pub step: u32,
    pub process: u32,
    /// The positions of its ends on the axis.
    pub span: (f64, f64),
    pub tone: BarTone,
    pub text: String,
    pub mark: Option<u32>,
    pub result: Option<BarResult>,
}

/// The text and colour of an operation's bar once the operation has returned.
#[derive(Clone, Debug, PartialEq)]
pub struct BarResult {
    pub step: u32,
    pub text: String,
    pub mark: Option<u32>,
}

/// Returns half the size of a bar across its line.
pub fn half_thickness(tone: BarTone, has_text: bool, time: TimeDirection, row_height: f64) -> f64 {
    match (tone, has_text) {
        (BarTone::Value, false) => (row_height * 0.3).min(4.0),
        (_, true) if time.is_down() => (row_height * 0.4).min(34.0),
        (BarTone::Operation, _) => (row_height * 0.3).min((row_height * 0.22).clamp(12.0, 18.0)),
        _ => (row_height * 0.3).min(11.0),
    }
}

/// Returns the words on a bar.
pub fn words(text: &str, time: TimeDirection, row_height: f64) -> Words {
    if !time.is_down() {
        return Words::line(text, 12.0, true);
    }
    let width = 2.0 * half_thickness(BarTone::Operation, true, time, row_height) - 10.0;
    let size = if width < 50.0 { SMALL_FONT_SIZE } else { 12.0 };
    // An arrow stays on the line of its result.
    Words::new(&text.replace("→ ", "→"), size, true, width)
}

/// Returns the length that a text needs on a bar.
pub fn text_length(text: &str, time: TimeDirection, row_height: f64) -> f64 {
    if text.is_empty() {
        0.0
    } else {
        2.0 * words(text, time, row_height).half.turned(time).width + 12.0
    }
}

impl Bar {
    /// Returns the bar's area, given the y coordinate of its line.
    pub fn area(&self, camera: &Camera, y: f64) -> Rect {
        let half = half_thickness(self.tone, !self.text.is_empty(), camera.time, camera.row_height);
        let (from, to) = (camera.axis_to_x(self.span.0), camera.axis_to_x(self.span.1));
        // An operation that takes no time is still visible.
        let more =
            if self.tone == BarTone::Operation { (3.0 - (to - from) / 2.0).max(0.0) } else { 0.0 };
        let left = (from - more).max(camera.margins.names - 8.0);
        Rect::from_edges(left, y - half, (to + more).min(camera.size.width + 8.0), y + half)
    }

    /// Returns the roles in which the bar is painted, before or after its operation has returned.
    pub fn roles(&self, result: Option<&BarResult>) -> impl Iterator<Item = ShapeRole> + use<> {
        let mark = result.map_or(self.mark, |result| result.mark);
        let body = match self.tone {
            BarTone::Operation if result.is_some() => {
                mark.map_or(ShapeRole::NameCircle, ShapeRole::ValueOutline)
            }
            BarTone::Waiting | BarTone::Operation => ShapeRole::WaitingBar,
            BarTone::Holding => ShapeRole::Name,
            BarTone::Error => ShapeRole::FaultBox,
            BarTone::Value => ShapeRole::Margin,
        };
        let tint = match self.tone {
            BarTone::Operation => mark.map(ShapeRole::ValueTint),
            BarTone::Value => Some(mark.map_or(ShapeRole::NameBox, ShapeRole::ValueLine)),
            _ => None,
        };
        [body].into_iter().chain(tint)
    }

    pub fn outline(&self, area: Rect) -> Primitive {
        let Size { width: length, height: thickness } = area.size();
        match self.tone {
            BarTone::Value => Primitive::rectangle(area),
            _ => rounded_box(area, (length.min(thickness) / 2.0).min(5.0)),
        }
    }
}

/// Returns the visible bars with their areas. An open bar reaches to the x coordinate `end`.
pub fn visible_bars(layout: DiagramLayout<'_>, end: f64) -> Vec<(Bar, Rect)> {
    let planned = layout.plan().into_iter().flat_map(|plan| plan.bars.iter().cloned());
    let all = planned.chain(bars_of_events(layout, layout.camera.x_to_axis(end)));
    let placed = all.filter_map(|bar| {
        let area = bar.area(layout.camera, layout.process_y(bar.process)?);
        (area.size().width > 0.0).then_some((bar, area))
    });
    placed.collect()
}

fn bars_of_events(layout: DiagramLayout<'_>, end: f64) -> Vec<Bar> {
    let camera = layout.camera;
    let steps = || layout.visible_events().map(|event| event.step);
    let Some(first) = steps().min() else { return Vec::new() };
    let last_visible = || steps().max().unwrap_or(first);
    let last = if layout.plan().is_some() { layout.run.view.steps } else { last_visible() };
    let (mut bars, mut open) = (Vec::<Bar>::new(), BTreeMap::<_, usize>::new());
    // For each crashed process, the index of the bar of its value.
    let mut interrupted: BTreeMap<u32, usize> = BTreeMap::new();
    let events =
        layout.run.events.range(first.saturating_sub(LOOKBACK)..=last.min(first + 24 * LOOKBACK));
    for (step, event) in events {
        let crash = event.process.filter(|_| event.turn == Some(StatusChange::Crash));
        let restart = event.process.filter(|_| event.turn == Some(StatusChange::Recover));
        let x = layout.run.event_axis_position(camera.axis, event);

        // The bar of a value would cover the dashes of a crashed process.
        if let Some(process) = crash
            && let Some(index) = open.remove(&(process, true))
        {
            bars[index].span.1 = x;
            interrupted.insert(process, index);
        }
        if let Some(process) = restart
            && let Some(index) = interrupted.remove(&process)
        {
            open.insert((process, true), bars.len());
            bars.push(Bar { step, span: (x, end), ..bars[index].clone() });
        }

        let labels = event.labels.iter();
        let changes =
            labels.filter_map(|it| Some((it.process, it.bar.as_ref()?, layout.look(it.mark))));
        for (process, change, mark) in changes.chain(crash.map(|it| (it, &BarChange::Close, None)))
        {
            let line = (process, matches!(change, BarChange::Open(BarTone::Value, _)));
            if let Some(bar) = open.remove(&line).and_then(|index| bars.get_mut(index)) {
                bar.span.1 = x;
                if let BarChange::Return(text) = change {
                    bar.result = Some(BarResult { step, text: text.clone(), mark });
                }
            }
            if let BarChange::Open(tone, text) = change {
                open.insert(line, bars.len());
                let (tone, text) = (*tone, text.clone());
                bars.push(Bar { step, process, span: (x, end), tone, text, mark, result: None });
            }
        }
    }
    if layout.plan().is_some() {
        let planned_from = layout.run.cache.plan.first;
        bars.retain(|bar| bar.result.as_ref().is_none_or(|it| it.step >= planned_from));
        for bar in bars.iter_mut().filter(|bar| bar.tone == BarTone::Operation) {
            bar.span = (bar.span.0 - OVERHANG, (bar.span.1 + OVERHANG).min(end));
        }
    }
    bars
}
