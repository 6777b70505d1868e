//! Spaces the selected events by causality.

use super::route::crosses;
use super::select::{EventGraph, Selection};
use super::{DiagramPlan, PlanArrow, PlanNode, STUB_LENGTH, half_size};
use crate::layout::DiagramInput;
use crate::shape::Point;
use crate::stage::{Rect, text_width};
use crate::style::SMALL_FONT_SIZE;
use bivalent_wire::LabelTone;

/// The least distance between two events on a line, and between two columns.
const GAPS: (f64, f64) = (7.0, 12.0);

/// The distances by which a column may move on, to take its arrows clear of labels.
const PUSHES: [f64; 5] = [0.0, 8.0, 16.0, 24.0, 32.0];

/// Returns the selected events of each column.
///
/// An event's column is its longest causal path, also through hidden messages. A timer, request or
/// fault comes after everything before it, and before everything after it; adjacent ones share a
/// column.
fn assign(graph: &EventGraph<'_>, shown: &[bool], processes: usize) -> Vec<Vec<usize>> {
    let mut columns: Vec<Vec<usize>> = Vec::new();
    // For each event and each process: the first column that can follow it.
    let (mut after, mut free) = (vec![0; shown.len()], vec![0; processes]);
    let (mut floor, mut previous) = (0, None::<usize>);
    for (index, event) in graph.events.iter().enumerate() {
        let process = event.node.process as usize;
        let causes = graph.incoming[index].iter().map(|arrow| after[graph.arrows[*arrow].from]);
        let causal = causes.fold(free[process], usize::max);
        if !shown[index] {
            (after[index], free[process]) = (causal, causal);
            continue;
        }
        let is_shared = |other: Option<usize>| {
            other.is_some_and(|it| graph.events[it].node.step == event.node.step)
        };
        let has_several = is_shared(Some(index + 1).filter(|next| *next < shown.len()));
        let follows_alike = previous.is_some_and(|it| graph.events[it].is_spontaneous());
        let column = match event.is_spontaneous() {
            true if is_shared(previous) || follows_alike && !has_several => causal.max(floor - 1),
            true => causal.max(columns.len()),
            false => causal.max(floor),
        };
        if event.is_spontaneous() {
            floor = column + 1;
        }
        (after[index], free[process], previous) = (column + 1, column + 1, Some(index));
        columns.resize(columns.len().max(column + 1), Vec::new());
        columns[column].push(index);
    }
    columns.retain(|column| !column.is_empty());
    columns
}

/// Returns half the room that an event needs on its line.
fn reach(node: &PlanNode) -> f64 {
    let stamp = node.label.as_ref().filter(|label| label.tone == LabelTone::Clock);
    let formula = stamp.and_then(|label| label.note.as_ref());
    let beside = formula.map_or(0.0, |note| (text_width(note, SMALL_FONT_SIZE) * 0.36).min(32.0));
    half_size(node.label.as_ref()).0.max(beside)
}

/// Puts each column as early as its labels and arrows allow.
pub fn place(
    run: DiagramInput<'_>,
    graph: &EventGraph<'_>,
    selection: &Selection,
    row_height: f64,
) -> DiagramPlan {
    let processes = run.view.processes.len();
    let mut plan = DiagramPlan::default();
    let mut indexes = vec![0; graph.events.len()];
    let y = |process: u32| run.row(process).unwrap_or(0) as f64 * row_height;
    let (mut edges, mut position) = (vec![-GAPS.0 - 10.0; processes], -GAPS.1);
    for column in assign(graph, &selection.events, processes) {
        let first = plan.nodes.len();
        for event in &column {
            indexes[*event] = plan.nodes.len();
            plan.nodes.push(graph.events[*event].node.clone());
        }
        let incoming = column.iter().flat_map(|event| &graph.incoming[*event]);
        let incoming = incoming.filter(|it| selection.arrows[**it]).map(|it| &graph.arrows[*it]);
        let tails: Vec<(usize, &PlanArrow)> = incoming.map(|it| (indexes[it.from], it)).collect();
        let point = |node: &PlanNode| (node.position, y(node.process));
        let by_labels =
            plan.nodes[first..].iter().map(|it| edges[it.process as usize] + GAPS.0 + reach(it));
        let by_arrows = tails.iter().map(|(from, arrow)| {
            let (x, from) = point(&plan.nodes[*from]);
            let rows = (from - y(arrow.receiver)).abs() / row_height;
            x + 22.0 + 3.0 * rows.min(8.0) + if arrow.text.is_some() { 8.0 } else { 0.0 }
        });
        let earliest = by_labels.chain(by_arrows).fold(position + GAPS.1, f64::max);
        let near = first.saturating_sub(3 * processes.min(12))..plan.nodes.len();
        let cost = |push: &f64| {
            let centre = |index: usize| -> Point {
                let (x, y) = point(&plan.nodes[index]);
                (if index < first { x } else { earliest + push }, y)
            };
            let is_blocked = |(from, arrow): &&(usize, &PlanArrow)| {
                near.clone().any(|index| {
                    let node = &plan.nodes[index];
                    let (across, down) = half_size(node.label.as_ref());
                    let is_end = index == *from || index >= first && node.process == arrow.receiver;
                    let area = Rect::from_centre(centre(index), across + 1.0, down + 1.0);
                    !is_end
                        && down > 5.0
                        && crosses(centre(*from), (earliest + push, y(arrow.receiver)), area)
                })
            };
            tails.iter().take(24).filter(is_blocked).count() as f64 * 16.0 + push * 0.4
        };
        let costs = PUSHES.iter().map(|push| (cost(push), *push));
        let best = costs
            .take(if cost(&0.0) > 0.0 { PUSHES.len() } else { 1 })
            .min_by(|a, b| a.0.total_cmp(&b.0));
        position = earliest + best.map_or(0.0, |(_, push)| push);
        for node in &mut plan.nodes[first..] {
            node.position = position;
            edges[node.process as usize] = position + reach(node);
        }
    }
    let drawn = graph.arrows.iter().zip(&selection.arrows).filter(|(_, is_drawn)| **is_drawn);
    plan.arrows = drawn
        .map(|(it, _)| PlanArrow {
            from: indexes[it.from],
            to: it.to.map(|to| indexes[to]),
            ..it.clone()
        })
        .collect();
    let stubs = plan.arrows.iter().filter(|arrow| arrow.to.is_none());
    let stubs = stubs.map(|arrow| plan.nodes[arrow.from].position + STUB_LENGTH);
    plan.length = edges.into_iter().chain(stubs).fold(0.0, f64::max);
    plan
}
