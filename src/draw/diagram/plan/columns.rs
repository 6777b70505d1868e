//! Groups the selected events into columns, and spaces the columns.

use super::route::crosses;
use super::select::{Event, EventGraph, Selection};
use super::value_room::{LabelRoom, Request, touches};
use super::values::{ArrowSpot, ArrowText, Brevity};
use super::{DiagramPlan, JUST_AFTER, PlanArrow, PlanNode, PlanOptions, STUB_LENGTH};
use crate::diagram::bars;
use crate::diagram::layout::{CROSS_RADIUS, DiagramInput};
use crate::diagram::words::{NOTE_GAP, Words};
use crate::scene::geometry::{Point, Rect};
use crate::scene::styles::shapes::SMALL_FONT_SIZE;
use crate::scene::text::text_width;
use bivalent_wire::{BarChange, LabelTone};

/// The least distance between two events on a line, and between two columns.
const GAPS: (f64, f64) = (7.0, 12.0);

/// The distances by which a column may move on, to take its arrows clear of labels.
const PUSHES: [f64; 5] = [0.0, 8.0, 16.0, 24.0, 32.0];

/// The extra length of a column for an arrow of another sender, without and with words.
const ARROW_SPREAD: f64 = 5.0;
const WORDS_SPREAD: f64 = 18.0;
const MAX_SPREAD_ARROWS: usize = 3;

/// The distance along time beyond which two labels cannot touch.
const MAX_REACH: f64 = 240.0;

/// The steps by which an event moves on until the labels of its arrows have room, and their number.
const LABEL_PUSH: f64 = 5.0;
const MAX_LABEL_PUSHES: u32 = 24;

/// The distance between the events before and after a wall begins or ends.
const WALL_GAP: f64 = 14.0;

/// Returns the selected events of each column.
///
/// The columns keep the order of the run, so no event is drawn after a later one. An event joins the
/// last column if it is like the events there, and none of them happened before it, even through
/// hidden messages. An invocation never joins an earlier response, and no column
/// belongs to two bands.
fn assign(
    graph: &EventGraph<'_>,
    shown: &[bool],
    processes: usize,
    bands: &[(u32, f64)],
) -> Vec<Vec<usize>> {
    let mut columns: Vec<Vec<usize>> = Vec::new();
    // For each event and each process: the first column that can follow it.
    let (mut after, mut free) = (vec![0; shown.len()], vec![0; processes]);
    let mut previous = None::<&Event<'_>>;
    for (index, event) in graph.events.iter().enumerate() {
        let process = event.node.process as usize;
        let causes = graph.incoming[index].iter().map(|arrow| after[graph.arrows[*arrow].from]);
        let causal = causes.fold(free[process], usize::max);
        if !shown[index] {
            (after[index], free[process]) = (causal, causal);
            continue;
        }
        let band = |event: &Event<'_>| bands.partition_point(|band| band.0 < event.node.step);
        let next = graph.events.get(index + 1);
        // The events of one step stay together.
        let has_several = next.is_some_and(|next| next.node.step == event.node.step);
        let is_alike = previous.is_some_and(|previous| {
            previous.node.step == event.node.step
                || !has_several && band(previous) == band(event) && event.may_share_column(previous)
        });
        let mut others = columns.last().into_iter().flatten().map(|other| &graph.events[*other]);
        let follows_response =
            event.invokes && others.any(|it| it.returns && it.node.step < event.node.step);
        let is_concurrent = causal < columns.len() && !follows_response;
        match columns.last_mut().filter(|_| is_alike && is_concurrent) {
            Some(column) => column.push(index),
            None => columns.push(vec![index]),
        }
        after[index] = columns.len();
        free[process] = columns.len();
        previous = Some(event);
    }
    columns
}

/// An event that awaits its position.
struct Unplaced {
    /// The event's index in the graph.
    event: usize,
    node: PlanNode,
    /// The room that the event needs, if it were at position 0.
    claim: Rect,
    /// The room before the event, across all lines, for the long texts of its arrows.
    lead: f64,
}

fn share_lines(a: &Rect, b: &Rect) -> bool {
    a.min.y < b.max.y + 2.0 && b.min.y < a.max.y + 2.0
}

/// Splits a column whose labels would touch those of neighbouring lines.
fn stagger(column: impl Iterator<Item = Unplaced>) -> Vec<Vec<Unplaced>> {
    let mut parts: Vec<Vec<Unplaced>> = Vec::new();
    for one in column {
        let touches = |other: &Unplaced| share_lines(&other.claim, &one.claim);
        match parts.last_mut().filter(|part| !part.iter().any(touches)) {
            Some(part) => part.push(one),
            None => parts.push(vec![one]),
        }
    }
    parts
}

struct Placer<'a> {
    run: DiagramInput<'a>,
    graph: &'a EventGraph<'a>,
    selection: &'a Selection,
    options: PlanOptions<'a>,
    plan: DiagramPlan,
    /// For each event of the graph, the index of its node.
    indexes: Vec<usize>,
    /// The room that each node and each cross takes.
    claims: Vec<Rect>,
    /// The position of the latest cross in the gap after each line.
    crosses: Vec<Option<f64>>,
    /// For each process with an open bar: where its free part begins, and the length of its text.
    bars: Vec<Option<(f64, f64)>>,
    brevity: Brevity,
    /// For each process, the position at which the text of its band ends.
    text_ends: Vec<f64>,
    labels: LabelRoom<'a>,
    /// For each arrow of the graph that arrives, its label with values.
    value_labels: Vec<Option<ArrowText>>,
    /// The number of times that a partition has begun or ended before the last column.
    partitions: usize,
    /// The position at which the labels of all responses so far have ended.
    responses_end: f64,
}

/// Puts each column as early as its labels and arrows allow.
pub fn place(
    run: DiagramInput<'_>,
    graph: &EventGraph<'_>,
    selection: &Selection,
    brevity: Brevity,
    options: PlanOptions<'_>,
) -> DiagramPlan {
    let processes = run.view.processes.len();
    let drawn = || graph.arrows.iter().zip(&selection.arrows).filter(|it| *it.1).map(|it| it.0);
    let mut outgoing = vec![Vec::new(); graph.events.len()];
    drawn().for_each(|arrow| outgoing[arrow.from].push(arrow));
    let mut placer = Placer {
        run,
        graph,
        selection,
        options,
        plan: DiagramPlan::default(),
        indexes: vec![0; graph.events.len()],
        claims: Vec::new(),
        crosses: vec![None; processes],
        bars: vec![None; processes],
        brevity,
        text_ends: vec![f64::MIN; processes],
        labels: LabelRoom::new(options, run.cache.rows()),
        value_labels: vec![None; graph.arrows.len()],
        partitions: 0,
        responses_end: f64::MIN,
    };
    let mut arrows: Vec<PlanArrow> = drawn().cloned().collect();
    let mut lost = arrows.iter_mut().filter(|arrow| arrow.has_planned_stub()).peekable();
    for column in assign(graph, &selection.events, processes, options.bands) {
        let step = graph.events[column[0]].node.step;
        while let Some(arrow) = lost.next_if(|arrow| arrow.ended < step) {
            placer.add_cross(arrow);
        }
        placer.plan.end_bands_before(step, options.bands);
        for part in stagger(column.iter().map(|event| placer.measure(*event, &outgoing[*event]))) {
            placer.add_column(part);
        }
    }
    lost.for_each(|arrow| placer.add_cross(arrow));
    placer.plan.end_bands_before(u32::MAX, options.bands);
    let Placer { mut plan, indexes, bars, value_labels, text_ends, .. } = placer;
    let labels = value_labels.into_iter().zip(&selection.arrows).filter(|it| *it.1);
    for (arrow, (label, _)) in arrows.iter_mut().zip(labels) {
        arrow.value_label = arrow.value_label.take().or(label);
        (arrow.from, arrow.to) = (indexes[arrow.from], arrow.to.map(|to| indexes[to]));
    }
    plan.arrows = arrows;
    let stubs = plan.arrows.iter().filter(|arrow| arrow.to.is_none());
    let stubs = stubs.map(|arrow| plan.nodes[arrow.from].position + STUB_LENGTH);
    let bars = bars.into_iter().flatten().map(|(start, length)| start + length);
    plan.length = stubs.chain(bars).chain(text_ends).fold(plan.length, f64::max);
    plan
}

impl DiagramPlan {
    pub(super) fn end_bands_before(&mut self, step: u32, bands: &[(u32, f64)]) {
        let Self { band_ends, length, .. } = self;
        for (_, least) in bands[band_ends.len()..].iter().take_while(|it| it.0 < step) {
            *length = (*length + GAPS.0).max(band_ends.last().unwrap_or(&-GAPS.1) + least);
            band_ends.push(*length);
        }
    }
}

impl Placer<'_> {
    fn y(&self, process: u32) -> f64 {
        self.run.row(process).unwrap_or(0) as f64 * self.options.row_height
    }

    fn has_values(&self) -> bool {
        self.run.view.value_bands.is_some()
    }

    /// Returns the areas of an event and of the texts beside it.
    fn claims_at(&self, one: &Unplaced, position: f64) -> Vec<Rect> {
        let at = Point::new(position, self.y(one.node.process));
        let texts = one.node.value_claims(self.options.time).map(|area| area.translated_by(at));
        texts.chain([one.claim.translated_by(Point::new(position, 0.0))]).collect()
    }

    fn words_of(&self, arrow: &PlanArrow) -> Option<(Words, bool)> {
        let PlanOptions { time, row_height, .. } = self.options;
        Some(Words::of_arrow(arrow.text.as_ref()?, arrow.is_timestamp, time, row_height))
    }

    fn measure(&self, event: usize, outgoing: &[&PlanArrow]) -> Unplaced {
        let mut node = self.graph.events[event].node.clone();
        node.measure(self.run, self.options);
        let y = self.y(node.process);
        if self.has_values() {
            let heading = outgoing.first().map_or(0.0, |arrow| self.y(arrow.receiver) - y);
            node.measure_values((y, self.run.cache.rows()), heading, self.brevity, self.options);
        }
        let (mut claim, mut lead) = (node.area(Point::new(0.0, y)), 0.0_f64);
        let label = node.label.as_ref().filter(|it| it.tone == LabelTone::Clock);
        if self.options.time.is_down() {
            for area in node.value_claims(self.options.time) {
                claim = claim.joined_with(&area.translated_by(Point::new(0.0, y)));
            }
            // Arrows and formulas need a gap between two timestamps.
            claim.max.x += if label.is_some() { GAPS.1 } else { 0.0 };
            for arrow in outgoing {
                let Some((words, true)) = self.words_of(arrow) else { continue };
                let far = y + (2.0 * words.half.width + 12.0).copysign(self.y(arrow.receiver) - y);
                (claim.min.y, claim.max.y) = (claim.min.y.min(far), claim.max.y.max(far));
                lead = lead.max(2.0 * words.half.height + node.half.width + 2.0);
            }
        } else if let Some(formula) = label.and_then(|label| label.note.as_ref()) {
            let reach =
                (text_width(formula, SMALL_FONT_SIZE) * 0.36).min(32.0).max(node.half.width);
            (claim.min.x, claim.max.x) = (-reach, reach);
        }
        Unplaced { event, node, claim, lead }
    }

    /// Returns the ends of the recent claims that are in the way of another.
    fn edges_before(&self, claim: &Rect) -> impl Iterator<Item = f64> {
        let latest = self.plan.nodes.last().map_or(0.0, |node| node.position);
        let recent = self.claims.iter().rev().take_while(move |it| it.max.x > latest - MAX_REACH);
        recent.filter(move |it| share_lines(it, claim)).map(|it| it.max.x)
    }

    /// Returns the first position at which an event leaves room for the labels and bars before it.
    fn after_labels(&self, Unplaced { event, node, claim, lead }: &Unplaced) -> f64 {
        let edges = self.edges_before(claim);
        let start = self.plan.band_ends.last().copied().unwrap_or(-GAPS.0 - 10.0);
        let bar = self.bars[node.process as usize].zip(self.graph.events[*event].bars.first());
        let bar = bar.map(|((start, length), change)| match change {
            BarChange::Return(text) => start + self.bar_length(text) - GAPS.0,
            _ => start + length - GAPS.0,
        });
        // Operations whose labels overlap in time would look concurrent, on whichever lines they are.
        let response = self.graph.events[*event].invokes.then_some(self.responses_end);
        let free = edges.chain(bar).chain(response).fold(start, f64::max) + GAPS.0 - claim.min.x;
        if *lead > 0.0 { free.max(self.plan.length + lead) } else { free }
    }

    /// Returns the first position at which an event leaves room for the texts of bands and timers.
    fn after_values(&self, one: &Unplaced) -> f64 {
        let node = &one.node;
        let notes = self.claims_at(one, 0.0).into_iter().filter(|_| node.values.note.is_some());
        let notes = notes.flat_map(|claim| {
            let edges: Vec<f64> = self.edges_before(&claim).collect();
            edges.into_iter().map(move |edge| edge + GAPS.0 - claim.min.x)
        });
        let covers_band = node.values.segment.is_some() || node.has_box() || node.is_loss;
        let label = if node.has_box() || node.is_loss { node.half.width } else { 0.0 };
        let text = covers_band.then(|| self.text_ends[node.process as usize] + label + 2.0);
        let is_after_wall =
            self.has_values() && self.graph.events[one.event].partitions != self.partitions;
        let wall = is_after_wall.then(|| self.latest_end() + WALL_GAP + label);
        notes.chain(text).chain(wall).fold(f64::MIN, f64::max)
    }

    /// Returns the position of the latest event or cross.
    fn latest_end(&self) -> f64 {
        let latest = self.plan.nodes.last().map_or(0.0, |node| node.position);
        self.crosses.iter().flatten().copied().fold(latest, f64::max)
    }

    /// Returns the point at which a program's arrow leaves its event.
    fn tail_point(&self, arrow: &PlanArrow) -> Point {
        let tail = &self.plan.nodes[self.indexes[arrow.from]];
        let exit = tail.values.exit(self.y(arrow.receiver) - self.y(tail.process));
        Point::new(tail.position + exit.x, self.y(tail.process) + exit.y)
    }

    /// Returns the request for a label with values, unless the arrow needs none. `to` is its end at
    /// position 0.
    fn request<'b>(&mut self, arrow: &'b PlanArrow, to: Point) -> Option<Request<'b>> {
        let text = arrow.token_text(self.brevity, self.options)?;
        let from = self.tail_point(arrow);
        self.labels.is_first(arrow).then_some(Request { arrow, text, from, to })
    }

    /// Returns the first position from `earliest` on at which the requested labels have room, and
    /// those labels. `claims` are the areas of the arrows' ends at position 0.
    fn make_room(
        &mut self,
        requests: &[Request<'_>],
        claims: &[Rect],
        earliest: f64,
    ) -> (f64, Vec<ArrowText>) {
        let is_down = self.options.time.is_down();
        // An arrow must show on both sides of its label.
        let least = requests.iter().map(|it| {
            let length =
                if is_down { 2.0 * it.text.half.height + 22.0 } else { 1.1 * it.text.half.width };
            it.from.x + length - it.to.x
        });
        let earliest = least.fold(earliest, f64::max);
        let start = requests.iter().map(|it| it.from.x).fold(earliest, f64::min) - MAX_REACH;
        let near = |all: &[Rect]| -> Vec<Rect> {
            all.iter().filter(|it| it.max.x > start).copied().collect()
        };
        let (labels, events) = (near(&self.labels.areas), near(&self.claims));
        let attempt = |nth: u32| {
            let position = earliest + f64::from(nth) * LABEL_PUSH;
            let own: Vec<Rect> =
                claims.iter().map(|it| it.translated_by(Point::new(position, 0.0))).collect();
            let is_free = !own.iter().any(|it| touches(it, &labels));
            let grants =
                self.labels.grant(requests, position, [&labels[..], &events, &own].concat());
            (is_free && grants.iter().all(Option::is_some), position, grants)
        };
        let found = (0..MAX_LABEL_PUSHES).map(attempt).find(|(fits, ..)| *fits);
        let (_, position, grants) = found.unwrap_or_else(|| attempt(0));
        let mut placed = Vec::new();
        for (grant, request) in grants.into_iter().zip(requests) {
            self.labels.areas.extend(grant.as_ref().map(|it| it.area));
            self.plan.length =
                grant.iter().fold(self.plan.length, |end, it| end.max(it.area.max.x));
            // Without a place of its own, a label takes any that is left when it is drawn.
            let anywhere = || ArrowText {
                text: request.text.clone(),
                spot: ArrowSpot::MIDDLE,
                better: Vec::new(),
            };
            placed.push(grant.map_or_else(anywhere, |it| it.label));
        }
        (position, placed)
    }

    /// Moves a program's column on until the labels of its arrows have room.
    fn place_value_labels(&mut self, column: &[Unplaced], earliest: f64) -> f64 {
        let Self { graph, selection, .. } = *self;
        let (mut indexes, mut requests) = (Vec::new(), Vec::new());
        for Unplaced { event, node, .. } in column {
            for index in graph.incoming[*event].iter().filter(|it| selection.arrows[**it]) {
                let (arrow, y) = (&graph.arrows[*index], self.y(node.process));
                let entry = node.values.entry(y - self.tail_point(arrow).y);
                if let Some(request) = self.request(arrow, Point::new(entry.x, y + entry.y)) {
                    indexes.push(*index);
                    requests.push(request);
                }
            }
        }
        let claims: Vec<Rect> = column.iter().flat_map(|it| self.claims_at(it, 0.0)).collect();
        let (position, labels) = self.make_room(&requests, &claims, earliest);
        for (index, label) in indexes.into_iter().zip(labels) {
            self.value_labels[index] = Some(label);
        }
        position
    }

    fn bar_length(&self, text: &str) -> f64 {
        bars::text_length(text, self.options.time, self.options.row_height)
    }

    /// Returns the first position at which an arrow can end, given half the length of its event.
    fn after_arrow(&self, arrow: &PlanArrow, half: f64) -> f64 {
        let tail = &self.plan.nodes[self.indexes[arrow.from]];
        let rows = (self.y(tail.process) - self.y(arrow.receiver)).abs() / self.options.row_height;
        let slope = 22.0 + 3.0 * rows.min(8.0);
        if self.has_values() && arrow.text.is_none() {
            let entry = if self.options.time.is_down() && half > 5.0 { half } else { 0.0 };
            return self.tail_point(arrow).x + entry + slope - 4.0;
        }
        tail.position
            + match (self.words_of(arrow), self.options.time.is_down()) {
                (None, false) => slope,
                (Some((_, false)), false) => slope + 8.0,
                (Some((words, true)), false) => 2.0 * words.half.width + GAPS.1,
                (None, true) => slope.max(tail.half.width + half + 14.0),
                (Some((_, false)), true) => slope.max(tail.half.width + half + 28.0),
                (Some((_, true)), true) => GAPS.1,
            }
    }

    /// Returns the extra length for the arrows of several senders, which lie flat if time runs down.
    fn spread(&self, arrows: &[(&PlanArrow, f64)]) -> f64 {
        let Some((first, _)) = arrows.first().filter(|_| self.options.time.is_down()) else {
            return 0.0;
        };
        let others = arrows.iter().filter(|(arrow, _)| arrow.from != first.from);
        let room = |(arrow, _): &(&PlanArrow, f64)| {
            if arrow.text.is_some() { WORDS_SPREAD } else { ARROW_SPREAD }
        };
        others.take(MAX_SPREAD_ARROWS).map(room).sum()
    }

    /// Returns the number of arrows that would cross a label if the column were at `position`.
    fn blocked(&self, column: &[Unplaced], arrows: &[(&PlanArrow, f64)], position: f64) -> usize {
        let point = |node: &PlanNode| -> Point { Point::new(node.position, self.y(node.process)) };
        let near = self.plan.nodes.iter().rev().take(3 * self.bars.len().min(12));
        let own = column.iter().map(|it| (&it.node, Point::new(position, self.y(it.node.process))));
        let labels = near.map(|it| (it, point(it))).chain(own).filter(|it| it.0.has_box());
        let is_blocked = |(arrow, _): &&(&PlanArrow, f64)| {
            let from = point(&self.plan.nodes[self.indexes[arrow.from]]);
            let to = Point::new(position, self.y(arrow.receiver));
            let mut others = labels.clone().filter(|(_, at)| *at != from && *at != to);
            others.any(|(node, at)| crosses(from, to, node.area(at).grown_by(1.0)))
        };
        arrows.iter().take(24).filter(is_blocked).count()
    }

    /// Ends a message that is lost in transit after the events so far, and keeps labels off its cross.
    fn add_cross(&mut self, arrow: &mut PlanArrow) {
        let tail = &self.plan.nodes[self.indexes[arrow.from]];
        let y = arrow.end.y(self.y(tail.process), self.y(arrow.target()), self.options.row_height);
        let claim = Rect::square(Point::new(0.0, y), CROSS_RADIUS);
        let latest = self.plan.nodes.last().map_or(0.0, |node| node.position);
        // The words of the arrow need room beside the cross.
        let is_down = self.options.time.is_down();
        let words = self.words_of(arrow).map_or(0.0, |(words, _)| match is_down {
            true => 2.0 * words.half.height + tail.half.width,
            false => 2.0 * words.half.width,
        });
        let (sent, start) = (tail.position, self.tail_point(arrow).x);
        let earliest = (start + STUB_LENGTH + words).max(latest + JUST_AFTER);
        let lead = if is_down { words } else { 0.0 };
        let free = self.edges_before(&claim).map(|edge| edge + GAPS.0 + CROSS_RADIUS + lead);
        // Messages that are lost in one gap at about the same time share a cross.
        let gap = (y / self.options.row_height) as usize;
        let shared = self.crosses[gap].filter(|cross| *cross >= earliest);
        let free = free.fold(earliest, f64::max);
        let mut position = shared.unwrap_or(free);
        if self.has_values() {
            let request = self.request(arrow, Point::new(0.0, y));
            let (end, mut labels) = self.make_room(request.as_slice(), &[claim], position);
            (position, arrow.value_label) = (end, labels.pop());
        }
        self.crosses[gap] = Some(position);
        arrow.stub_length = position - sent;
        self.plan.length = self.plan.length.max(position + CROSS_RADIUS);
        self.claims.push(claim.translated_by(Point::new(position, 0.0)));
    }

    /// Keeps all lines free after an event that has a note, if time runs down. Otherwise the note fits
    /// between two lines.
    fn keep_room_for_note(&mut self, node: &PlanNode, start: f64) {
        let PlanOptions { time, row_height, .. } = self.options;
        let note = self.options.notes(self.run).find(|note| note.step == node.step);
        let Some(note) = note.filter(|_| time.is_down()) else { return };

        let width = self.run.cache.rows() as f64 * row_height;
        let end = start + NOTE_GAP + 2.0 * Words::of_note(&note.text, width).half.height;
        self.claims.push(Rect::from_edges(start, -row_height, end, width));
        self.plan.length = self.plan.length.max(end);
    }

    fn add_column(&mut self, column: Vec<Unplaced>) {
        let Self { graph, selection, .. } = *self;
        let mut arrows = Vec::new();
        for one in &column {
            let drawn = graph.incoming[one.event].iter().filter(|it| selection.arrows[**it]);
            arrows.extend(drawn.map(|it| (&graph.arrows[*it], one.node.half.width)));
        }
        let by_labels = column.iter().map(|it| self.after_labels(it).max(self.after_values(it)));
        let spread = self.spread(&arrows);
        let by_arrows = arrows.iter().map(|(arrow, half)| self.after_arrow(arrow, *half) + spread);
        let next = self.plan.nodes.last().map_or(0.0, |node| node.position + GAPS.1);
        // In a program, a loss is often the cause of the next event.
        let next = if self.has_values() { next.max(self.latest_end()) } else { next };
        let earliest = by_labels.chain(by_arrows).fold(next, f64::max);
        let cost =
            |push: f64| self.blocked(&column, &arrows, earliest + push) as f64 * 16.0 + push * 0.4;
        let pushes = PUSHES.into_iter().take(if cost(0.0) > 0.0 { PUSHES.len() } else { 0 });
        let best = pushes.map(|push| (cost(push), push)).min_by(|a, b| a.0.total_cmp(&b.0));
        let mut position = earliest + best.map_or(0.0, |(_, push)| push);
        if self.has_values() {
            position = self.place_value_labels(&column, position);
        }
        for Unplaced { event, node, claim, .. } in column {
            self.keep_room_for_note(&node, position + claim.max.x);
            let at = Point::new(position, self.y(node.process));
            for area in node.value_claims(self.options.time).map(|it| it.translated_by(at)) {
                self.plan.length = self.plan.length.max(area.max.x);
                self.claims.push(area);
            }
            if node.values.segment.is_some() {
                self.text_ends[node.process as usize] = position + node.values.length;
            }
            if graph.events[event].returns {
                self.responses_end = self.responses_end.max(position + node.half.width);
            }
            self.partitions = graph.events[event].partitions;
            let (claim, process) =
                (claim.translated_by(Point::new(position, 0.0)), node.process as usize);
            self.bars[process] = match graph.events[event].bars.last() {
                Some(BarChange::Open(_, text)) => Some((claim.max.x, self.bar_length(text))),
                Some(_) => None,
                None if node.has_box() => self.bars[process].map(|it| (claim.max.x, it.1)),
                None => self.bars[process],
            };
            self.indexes[event] = self.plan.nodes.len();
            self.plan.length = self.plan.length.max(claim.max.x);
            self.plan.nodes.push(PlanNode { position, ..node });
            self.claims.push(claim);
        }
    }
}
