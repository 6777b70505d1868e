//! Positions of a run's events and arrows, shared by drawing and hit testing.

use super::camera::{Camera, Extent};
use super::cut::Straight;
use super::shape::{Point, between};
use super::story::{Chunk, Story};
use bivalent_wire::{Axis, EventView, MessageView, Passage, View};
use std::collections::BTreeSet;

/// The distance between steps, in pixels, below which single events cannot be distinguished.
const FAR: f64 = 2.4;

/// The maximum number of arrows drawn when zoomed out.
const MOST_THREADS: f64 = 800.0;

/// Data about a run that is computed once and reused for every frame.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Index {
    /// The row of each process, by its number.
    rows: Vec<Option<usize>>,
    /// The indexes in the view of the messages that no loaded event delivers or loses.
    open: Vec<usize>,
    steps: u32,
    lamport: u32,
    time: u64,
}

impl Index {
    pub fn new(view: &View, story: &Story) -> Self {
        let most = view.processes.iter().map(|process| process.id as usize + 1).max();
        let mut rows = vec![None; most.unwrap_or(0)];
        for (row, process) in view.processes.iter().enumerate() {
            rows[process.id as usize] = Some(row);
        }
        let known = story.chunks().map(|(_, chunk)| (chunk.lamports.1, chunk.times.1));
        let (lamport, time) =
            known.fold((1, 1), |(l, t), (lamport, time)| (l.max(lamport), t.max(time)));
        let (time, steps) = (time.max(view.now), view.steps.max(view.step));
        Self { rows, open: open(view, story), steps, lamport, time }
    }
}

/// Returns the indexes of the messages in transit that no later loaded event delivers or loses.
fn open(view: &View, story: &Story) -> Vec<usize> {
    let mut open: BTreeSet<&str> = view.messages.iter().map(|message| &*message.id).collect();
    for (_, event) in story.range(view.step.saturating_add(1)..) {
        let lost = event.sends.iter().filter(|passage| passage.lost.is_some());
        for passage in event.received.iter().chain(lost) {
            open.remove(&*passage.id);
        }
    }
    let is_open = |(_, message): &(usize, &MessageView)| {
        message.from != message.to && open.contains(&*message.id)
    };
    view.messages.iter().enumerate().filter(is_open).map(|(place, _)| place).collect()
}

/// The data from which a space-time diagram is drawn.
#[derive(Clone, Copy)]
pub struct Run<'a> {
    /// The run at the current step.
    pub view: &'a View,
    pub story: &'a Story,
    pub index: &'a Index,
    /// An animated reordering of the events, with its progress from 0 to 1.
    pub slide: Option<(&'a Straight, f64)>,
}

impl<'a> Run<'a> {
    /// Returns the length of the run along an axis.
    pub fn extent(&self, axis: Axis) -> Extent {
        let steps = f64::from(self.index.steps.max(1));
        let units = match axis {
            Axis::Order => steps,
            Axis::Lamport => f64::from(self.index.lamport),
            Axis::Time => self.index.time as f64,
        };
        Extent { steps, units }
    }

    /// Returns the messages in transit that no loaded event delivers or loses.
    pub fn open(&self) -> impl Iterator<Item = &'a MessageView> + use<'a> {
        let messages = &self.view.messages;
        self.index.open.iter().filter_map(move |place| messages.get(*place))
    }

    /// Returns the row of a process.
    pub fn row(&self, process: u32) -> Option<usize> {
        self.index.rows.get(process as usize).copied().flatten()
    }

    /// Returns the position of a step on an axis, if it is known.
    pub fn unit(&self, axis: Axis, step: u32) -> Option<f64> {
        match axis {
            Axis::Order => Some(self.place(step)),
            _ => self.story.get(&step).map(|event| self.unit_of(axis, event)),
        }
    }

    /// Returns the position of an event on an axis.
    pub fn unit_of(&self, axis: Axis, event: &EventView) -> f64 {
        match axis {
            Axis::Order => self.place(event.step),
            Axis::Lamport => f64::from(event.lamport),
            Axis::Time => event.time as f64,
        }
    }

    /// Returns the position of a step in step order, allowing for an animated reordering.
    fn place(&self, step: u32) -> f64 {
        let here = f64::from(step);
        self.slide.map_or(here, |(straight, part)| here + (straight.place(step) - here) * part)
    }

    /// Returns the position of the current step on an axis.
    pub fn present(&self, axis: Axis) -> f64 {
        match axis {
            Axis::Time => self.view.now as f64,
            _ => self.unit(axis, self.view.step).unwrap_or_default(),
        }
    }

    /// Returns the position of the end of the known run on an axis.
    pub fn end(&self, axis: Axis) -> f64 {
        self.extent(axis).units
    }

    /// Returns the process in a row.
    pub fn process_at(&self, row: usize) -> Option<u32> {
        self.view.processes.get(row).map(|process| process.id)
    }
}

/// The way in which a message's arrow ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    Arrives,
    /// The message is lost on arrival.
    LostThere,
    /// The message is lost when it is sent or in transit.
    LostHere,
    /// The message is in transit. The flag is true if an intervention holds it back.
    UnderWay(bool),
}

/// The arrow of a message in the diagram.
#[derive(Clone, Debug)]
pub struct Way<'a> {
    pub id: &'a str,
    /// The point at which it is sent.
    pub from: Point,
    /// The point at which it arrives, is lost, or is now.
    pub to: Point,
    /// The step that sent it.
    pub sent: u32,
    /// The step in which it arrives or is lost; the current step if it is in transit.
    pub ended: u32,
    /// The value that it carries.
    pub mark: Option<u32>,
    pub fate: Fate,
    /// True if a Byzantine process forged it.
    pub forged: bool,
}

impl Way<'_> {
    /// True if it is a duplicate, made by the network or by an intervention.
    pub fn is_copy(&self) -> bool {
        self.id.contains('.')
    }
}

/// The level of detail at the current zoom.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Detail {
    /// The distance between two steps, in pixels.
    pub spacing: f64,
    /// The radius of an event.
    pub dot: f64,
    /// The length of an arrowhead.
    pub head: f64,
    /// True if the view is zoomed out too far to distinguish single events.
    pub far: bool,
    /// Only every n-th arrow is drawn.
    pub thin: u32,
}

impl Detail {
    fn new(camera: &Camera, extent: Extent) -> Self {
        let spacing = camera.spacing(extent);
        let small = camera.row * 0.11;
        let events = camera.room() / spacing;
        // Use powers of two, so that zooming out shows a subset of the arrows shown before.
        let thin = ((events / MOST_THREADS).ceil().max(1.0) as u32).next_power_of_two();
        Self {
            spacing,
            dot: (spacing * 0.32).clamp(1.5, 4.5).min(small),
            head: (spacing * 0.45).clamp(3.0, 8.0),
            far: spacing < FAR,
            thin,
        }
    }
}

/// The pixel positions of a run's events and arrows under a camera.
#[derive(Clone, Copy)]
pub struct Layout<'a> {
    pub run: Run<'a>,
    pub camera: &'a Camera,
    pub detail: Detail,
}

impl<'a> Layout<'a> {
    pub fn new(run: Run<'a>, camera: &'a Camera) -> Self {
        Self { run, camera, detail: Detail::new(camera, run.extent(camera.axis)) }
    }

    /// Returns the x coordinate of a step.
    pub fn x(&self, step: u32) -> Option<f64> {
        self.run.unit(self.camera.axis, step).map(|unit| self.camera.x(unit))
    }

    /// Returns the x coordinate of an event.
    pub fn x_of(&self, event: &EventView) -> f64 {
        self.camera.x(self.run.unit_of(self.camera.axis, event))
    }

    /// Returns the y coordinate of a process's line.
    pub fn y(&self, process: u32) -> Option<f64> {
        self.run.row(process).map(|row| self.camera.y(row))
    }

    /// Returns the position of an event. An event of no process is in the top margin.
    pub fn point(&self, event: &EventView) -> Point {
        let y = event.process.and_then(|process| self.y(process));
        (self.x_of(event), y.unwrap_or(self.camera.margins.above * 0.5))
    }

    /// Returns the x coordinate of the current step.
    pub fn present(&self) -> f64 {
        self.camera.x(self.run.present(self.camera.axis))
    }

    /// Returns the minimum and maximum axis position of a chunk.
    fn units(&self, number: u32, chunk: &Chunk) -> (f64, f64) {
        match self.camera.axis {
            Axis::Order if self.run.slide.is_some() => (0.0, self.run.end(Axis::Order)),
            Axis::Order => {
                let first = f64::from(number * super::story::CHUNK);
                (first, first + f64::from(super::story::CHUNK))
            }
            Axis::Lamport => (f64::from(chunk.lamports.0), f64::from(chunk.lamports.1)),
            Axis::Time => (chunk.times.0 as f64, chunk.times.1 as f64),
        }
    }

    /// Returns the visible events, plus a few just outside the view.
    pub fn events(&self) -> impl Iterator<Item = &'a EventView> + use<'a> {
        let layout = *self;
        let (from, to) = layout.camera.window();
        // The ring or badge of an event just outside the view may still be visible.
        let edge = 12.0 / layout.camera.per;
        let chunks = layout.run.story.chunks().filter(move |(number, chunk)| {
            let (least, most) = layout.units(*number, chunk);
            most >= from - edge && least <= to + edge
        });
        chunks.flat_map(|(_, chunk)| chunk.events()).filter(move |event| {
            let unit = layout.run.unit_of(layout.camera.axis, event);
            unit >= from - edge && unit <= to + edge
        })
    }

    /// Returns the arrows that are visible or nearly so.
    pub fn ways(&self) -> impl Iterator<Item = Way<'a>> + use<'a> {
        let layout = *self;
        let (from, to) = layout.camera.window();
        let chunks = layout.run.story.chunks().filter(move |(number, chunk)| {
            let (_, most) = layout.units(*number, chunk);
            let sent = match layout.camera.axis {
                // Lamport time does not grow with the steps.
                Axis::Lamport => None,
                Axis::Order if layout.run.slide.is_some() => None,
                axis => layout.run.unit(axis, chunk.earliest_send),
            };
            chunk.earliest_send < u32::MAX && most >= from && sent.is_none_or(|sent| sent <= to)
        });
        let events = chunks.flat_map(|(_, chunk)| chunk.events());
        let ended = events.flat_map(move |event| {
            let arrived =
                event.received.iter().filter_map(move |passage| layout.arrival(event, passage));
            let lost = event.sends.iter().filter(|passage| passage.lost.is_some());
            arrived.chain(lost.filter_map(move |passage| layout.loss(event, passage)))
        });
        let (left, right) = (layout.camera.x(from) - 8.0, layout.camera.x(to) + 8.0);
        ended.chain(layout.open_ways()).filter(move |way| way.from.0 <= right && way.to.0 >= left)
    }

    fn arrival(&self, event: &'a EventView, passage: &'a Passage) -> Option<Way<'a>> {
        if passage.from == passage.to {
            return None;
        }
        let from = (self.x(passage.sent_step)?, self.y(passage.from)?);
        let to = (self.x_of(event), self.y(passage.to)?);
        let fate = if passage.lost.is_some() { Fate::LostThere } else { Fate::Arrives };
        Some(self.way(passage, from, to, event.step, fate))
    }

    /// Returns the arrow of a message that was lost when sent or dropped in transit.
    fn loss(&self, event: &'a EventView, passage: &'a Passage) -> Option<Way<'a>> {
        let from = (self.x(passage.sent_step)?, self.y(passage.from)?);
        let reach = self.x_of(event).max(from.0 + self.detail.spacing.max(4.0) * 1.5);
        let part = if passage.sent_step == event.step { 0.45 } else { 0.75 };
        let to = between(from, (reach, self.y(passage.to)?), part);
        Some(self.way(passage, from, to, event.step, Fate::LostHere))
    }

    fn way(&self, passage: &'a Passage, from: Point, to: Point, ended: u32, fate: Fate) -> Way<'a> {
        let Passage { ref id, sent_step: sent, mark, forged, .. } = *passage;
        Way { id, from, to, sent, ended, mark, fate, forged }
    }

    /// Returns the arrows of the messages in transit, drawn towards their receivers up to the
    /// current step.
    fn open_ways(&self) -> impl Iterator<Item = Way<'a>> + use<'a> {
        let layout = *self;
        let view = layout.run.view;
        let reach = layout.present() + layout.detail.spacing.clamp(6.0, 40.0) * 0.75;
        layout.run.open().filter_map(move |message| {
            let from = (layout.x(message.sent_step)?, layout.y(message.from)?);
            let goal = (reach.max(from.0 + 6.0), layout.y(message.to)?);
            Some(Way {
                id: &message.id,
                from,
                to: between(from, goal, 0.8),
                sent: message.sent_step,
                ended: view.step,
                mark: message.mark,
                fate: Fate::UnderWay(message.held),
                forged: message.forged,
            })
        })
    }
}
