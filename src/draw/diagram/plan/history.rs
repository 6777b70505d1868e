//! Arranges a history: a bar per operation, its linearization point, and a line of the values that
//! the points give each register.

use super::{DiagramPlan, LinearizationPoint};
use crate::diagram::bars::{self, Bar, BarResult};
use crate::diagram::camera::Camera;
use bivalent_wire::compact::CompactSort;
use bivalent_wire::link::figure::Figure;
use bivalent_wire::words::Language;
use bivalent_wire::{BarTone, HistoryValue, HistoryView, OperationKind, OperationView, say};
use std::collections::BTreeMap;

/// The least distance between two different times.
const TIME_GAP: f64 = 14.0;

/// The least length of the gap that arrows cross.
const ARROW_GAP: f64 = 52.0;

/// The distances between linearization points that are tried.
const POINT_GAPS: [f64; 5] = [36.0, 24.0, 12.0, 4.0, 0.0];

/// A history, and what to draw of it.
pub struct HistoryPlanner<'a> {
    pub history: &'a HistoryView,
    pub figure: &'a Figure,
    pub language: Language,
    /// A linearization, as indexes of operations; empty to draw no points.
    pub order: &'a [u32],
    /// Each register with the line of its values.
    pub value_lines: Vec<(u32, u32)>,
    /// The step at which each operation appears.
    pub steps: Vec<u32>,
    /// Two operations between which there must be room for arrows.
    pub gap: Option<[u32; 2]>,
    /// True if the bar of a pending operation says so, because the picture has no key.
    pub names_pending: bool,
    /// The time at the end of a proportional axis; `None` to space the times by their order.
    pub axis_end: Option<u32>,
}

/// Returns the step at which each operation appears: its rank by start, from 1.
pub fn steps(operations: &[OperationView]) -> Vec<u32> {
    let mut order: Vec<(u32, usize)> = operations.iter().map(|it| it.start).zip(0..).collect();
    order.compact_sort();
    let mut steps = vec![0; order.len()];
    order.into_iter().zip(1..).for_each(|((_, index), step)| steps[index] = step);
    steps
}

/// Returns the value to which an operation sets a register that holds `value`, if it sets any.
fn apply(operation: &OperationView, value: &HistoryValue) -> Option<HistoryValue> {
    let own = &operation.value;
    match operation.kind {
        OperationKind::Write => Some(own.clone()),
        OperationKind::Swap | OperationKind::Miss => {
            (operation.expected == *value).then(|| own.clone())
        }
        OperationKind::Append => Some(HistoryValue::Text(format!("{value}{own}"))),
        OperationKind::Add => {
            Some(HistoryValue::Number(value.number().unwrap_or(0) + own.number()?))
        }
        _ => None,
    }
}

/// Returns the number of the colour of an operation's bar.
pub fn operation_colour(operation: &OperationView) -> Option<u32> {
    colour(&operation.value)
        .filter(|_| operation.kind != OperationKind::Miss && !operation.has_failed)
}

fn colour(value: &HistoryValue) -> Option<u32> {
    match value {
        HistoryValue::Text(text) => Some(text.bytes().map(u32::from).sum()),
        _ => value.number(),
    }
}

/// Returns a point in each span, in order and at least `gap` apart, if there are such points.
fn spread(spans: &[(f64, f64)], gap: f64) -> Option<Vec<f64>> {
    let mut bounds: Vec<(f64, f64)> = spans.to_vec();
    for nth in 1..bounds.len() {
        let back = bounds.len() - 1 - nth;
        bounds[nth].0 = bounds[nth].0.max(bounds[nth - 1].0 + gap);
        bounds[back].1 = bounds[back].1.min(bounds[back + 1].1 - gap);
    }
    let middle =
        |(first, last): (f64, f64)| (first + gap * 0.3 <= last).then(|| f64::midpoint(first, last));
    bounds.into_iter().map(middle).collect()
}

impl HistoryPlanner<'_> {
    pub fn name(&self, value: &HistoryValue) -> String {
        match value.number().and_then(|number| self.figure.value_name(number)) {
            Some(name) => name.to_owned(),
            None if *value == HistoryValue::Nothing => say!(self.language, "empty", "空"),
            None => value.to_string(),
        }
    }

    /// Returns the text on an operation's bar.
    pub fn bar_text(&self, operation: &OperationView) -> String {
        let text = self.text(operation);
        if operation.has_failed {
            return say!(self.language, "{text} fails", "{text} 失败");
        }
        match self.names_pending && operation.end.is_none() {
            true => say!(self.language, "{text} (no reply)", "{text}（无响应）"),
            false => text,
        }
    }

    /// Names an operation with its argument or result.
    pub fn text(&self, operation: &OperationView) -> String {
        let language = self.language;
        let of = self.history.object_title(operation.of).map_or_default(|it| format!(" {it}"));
        let (value, old) = (self.name(&operation.value), self.name(&operation.expected));
        let result = operation.end.map_or_default(|_| format!(" → {value}"));
        match operation.kind {
            OperationKind::Read => say!(language, "read{of}{result}", "读{of}{result}"),
            OperationKind::Write => say!(language, "write{of} {value}", "写{of} {value}"),
            OperationKind::Append => say!(language, "append{of} {value}", "追加{of} {value}"),
            OperationKind::Add => say!(language, "add{of} {value}", "加{of} {value}"),
            OperationKind::Swap => format!("CAS{of} {old} → {value}"),
            OperationKind::Miss => {
                say!(language, "CAS{of} {old} → {value} fails", "CAS{of} {old} → {value} 失败")
            }
            OperationKind::Enqueue => say!(language, "enqueue{of} {value}", "入队{of} {value}"),
            OperationKind::Dequeue => say!(language, "dequeue{of}{result}", "出队{of}{result}"),
            OperationKind::Acquire => say!(language, "lock{of}", "加锁{of}"),
            OperationKind::Release => say!(language, "unlock{of}", "解锁{of}"),
        }
    }

    /// Returns the moments at which an operation starts and ends. A time has two moments, so that an
    /// operation without a duration has room for its text. `u32::MAX` is the end of the axis.
    fn moments(&self, operation: &OperationView) -> (u32, u32) {
        let OperationView { client, start, end, .. } = *operation;
        let at_once = |it: &&OperationView| it.client == client && it.start == start;
        let is_widened = end == Some(start)
            && self.axis_end.is_none()
            && self.history.operations.iter().filter(at_once).count() == 1;
        (2 * start, end.map_or(u32::MAX, |end| 2 * end + u32::from(is_widened)))
    }

    /// Returns the position of each moment at which an operation starts or ends.
    fn positions(&self, camera: &Camera, length: f64) -> BTreeMap<u32, f64> {
        let operations = &self.history.operations;
        let spans: Vec<(u32, u32)> = operations.iter().map(|it| self.moments(it)).collect();
        let mut positions = BTreeMap::new();
        for moment in spans.iter().flat_map(|(start, end)| [*start, *end]).chain([u32::MAX]) {
            let part =
                self.axis_end.map_or(0.0, |end| f64::from(end.min(moment / 2)) / f64::from(end));
            positions.insert(moment, part * length);
        }
        if self.axis_end.is_some() {
            return positions;
        }

        let gap = self.gap.map(|[from, to]| (spans[from as usize].1, spans[to as usize].0));
        let mut last = -TIME_GAP;
        for moment in positions.keys().copied().collect::<Vec<_>>() {
            last += TIME_GAP;
            for (operation, (start, end)) in operations.iter().zip(&spans) {
                if *end == moment && start < end {
                    let text = self.bar_text(operation);
                    let room = bars::text_length(&text, camera.time, camera.row_height) + 8.0;
                    last = last.max(positions[start] + room);
                }
            }
            if let Some((from, _)) = gap.filter(|(from, to)| *to == moment && from < to) {
                last = last.max(positions[&from] + ARROW_GAP);
            }
            positions.insert(moment, last);
        }
        let stretch = (length / last.max(1.0)).max(1.0);
        positions.values_mut().for_each(|position| *position *= stretch);
        positions
    }

    /// Returns a plan of at least `length`. Its first bars are the operations, in their order.
    pub fn arrange(&self, camera: &Camera, length: f64) -> DiagramPlan {
        let operations = &self.history.operations;
        let positions = self.positions(camera, length);
        let at = |moment: u32| positions.get(&moment).copied().unwrap_or(0.0);
        let mut plan = DiagramPlan { length: at(u32::MAX), ..DiagramPlan::default() };
        for (operation, &step) in operations.iter().zip(&self.steps) {
            let text = self.bar_text(operation);
            let mark = operation_colour(operation);
            let (start, end) = self.moments(operation);
            plan.bars.push(Bar {
                step,
                process: operation.client,
                span: (at(start), at(end)),
                tone: BarTone::Operation,
                result: operation.end.map(|_| BarResult { step, text: text.clone(), mark }),
                mark: mark.filter(|_| !operation.kind.asks()),
                text,
            });
        }
        self.linearize(&mut plan);
        plan
    }

    fn value_bar(&self, process: u32, value: &HistoryValue, span: (f64, f64)) -> Bar {
        let (step, text) = (self.history.operations.len() as u32, self.name(value));
        Bar { step, process, span, tone: BarTone::Value, text, mark: colour(value), result: None }
    }

    /// Adds the linearization points, and the values between them.
    fn linearize(&self, plan: &mut DiagramPlan) {
        let spans: Vec<_> = self.order.iter().map(|it| plan.bars[*it as usize].span).collect();
        let Some(points) = POINT_GAPS.into_iter().find_map(|gap| spread(&spans, gap)) else {
            return;
        };
        let initial = |(object, _): &(u32, u32)| (self.history.initial_of(*object).clone(), -8.0);
        let mut held: Vec<_> = self.value_lines.iter().map(initial).collect();
        for (index, position) in self.order.iter().zip(points) {
            let operation = &self.history.operations[*index as usize];
            let of = self.value_lines.partition_point(|(object, _)| *object < operation.of);
            let object = self.value_lines.get(of).map(|(_, line)| *line);
            let new = held.get(of).and_then(|(value, _)| apply(operation, value));
            let (process, sets) = (operation.client, new.is_some());
            plan.points.push(LinearizationPoint { process, position, object, sets });
            if let Some((line, new)) = object.zip(new) {
                let (old, since) = std::mem::replace(&mut held[of], (new, position));
                plan.bars.push(self.value_bar(line, &old, (since, position)));
            }
        }
        for ((_, line), (value, since)) in self.value_lines.iter().zip(held) {
            plan.bars.push(self.value_bar(*line, &value, (since, plan.length + 8.0)));
        }
    }
}
