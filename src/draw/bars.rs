//! The bars on the process lines: waiting, holding a resource, an error, or a stored value.

use super::layout::DiagramLayout;
use super::shape::{Primitive, rounded_box};
use super::stage::Rect;
use super::style::ShapeRole;
use bivalent_wire::{BarChange, BarTone, DiagramAxis, StatusChange};
use std::collections::BTreeMap;

/// The number of steps before the visible ones that are searched for the beginning of a bar.
const LOOKBACK: u32 = 512;

/// A bar on a process's line.
pub struct Bar<'a> {
    /// The step in which the bar begins.
    pub step: u32,
    /// The x coordinates of its ends.
    pub span: (f64, f64),
    pub y: f64,
    pub tone: BarTone,
    pub text: &'a str,
    mark: Option<u32>,
}

impl Bar<'_> {
    pub fn shape(&self, row_height: f64) -> (ShapeRole, Primitive) {
        let half = (row_height * 0.3).min(if self.tone == BarTone::Value { 2.5 } else { 11.0 });
        let area = Rect { min: (self.span.0, self.y - half), max: (self.span.1, self.y + half) };
        let role = match self.tone {
            BarTone::Waiting => ShapeRole::WaitingBar,
            BarTone::Holding => ShapeRole::Name,
            BarTone::Error => ShapeRole::FaultBox,
            BarTone::Value => self.mark.map_or(ShapeRole::Tick, ShapeRole::ValueLine),
        };
        (role, rounded_box(area, half.min(5.0).min(area.size().0 / 2.0)))
    }
}

/// Returns the visible bars, those of values first. An open bar reaches to `end`.
pub fn visible_bars(layout: DiagramLayout<'_>, end: f64) -> Vec<Bar<'_>> {
    let camera = layout.camera;
    let steps = || layout.visible_events().map(|event| event.step);
    let Some(first) = steps().min().filter(|_| camera.axis != DiagramAxis::Phase) else {
        return Vec::new();
    };
    let last = if layout.plan().is_some() {
        layout.run.view.steps
    } else {
        steps().max().unwrap_or(first)
    };
    let (mut bars, mut open) = (Vec::<Bar<'_>>::new(), BTreeMap::new());
    let events =
        layout.run.events.range(first.saturating_sub(LOOKBACK)..=last.min(first + 24 * LOOKBACK));
    for (step, event) in events {
        let crash = event.process.filter(|_| event.turn == Some(StatusChange::Crash));
        let changes =
            event.labels.iter().filter_map(|it| Some((it.process, it.bar.as_ref()?, it.mark)));
        for (process, change, mark) in changes.chain(crash.map(|it| (it, &BarChange::Close, None)))
        {
            let x = layout.event_x(event);
            let line = (process, matches!(change, BarChange::Open(BarTone::Value, _)));
            if let Some(bar) = open.remove(&line).and_then(|index: usize| bars.get_mut(index)) {
                bar.span.1 = x;
            }
            if let (BarChange::Open(tone, text), Some(y)) = (change, layout.process_y(process)) {
                open.insert(line, bars.len());
                bars.push(Bar { step, span: (x, end), y, tone: *tone, text, mark });
            }
        }
    }
    for bar in &mut bars {
        bar.span =
            (bar.span.0.max(camera.margins.names - 8.0), bar.span.1.min(camera.size.0 + 8.0));
    }
    bars.retain(|bar| bar.span.0 < bar.span.1);
    let (values, others): (Vec<_>, Vec<_>) =
        bars.into_iter().partition(|bar| bar.tone == BarTone::Value);
    values.into_iter().chain(others).collect()
}
