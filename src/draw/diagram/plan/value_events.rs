//! Attaches a program's bands, timers and arguments to the events and arrows of its graph.

use super::values::NodeValues;
use super::{PlanArrow, PlanOptions};
use crate::diagram::layout::{ArrowEnd, DiagramInput};
use crate::scene::labels::value_look;
use bivalent_wire::compact::CompactCollect;
use bivalent_wire::{
    BandSegment, BandToken, EventLabel, EventMessage, EventView, StatusChange, TimerMark,
    TokenChange, TokenForm, ValueBands,
};
use std::collections::{BTreeMap, BTreeSet};

/// A pass over the steps of a program's run, in their order.
pub struct ValueReader<'a> {
    run: DiagramInput<'a>,
    bands: &'a ValueBands,
    is_figure: bool,
    is_wordless: bool,
    /// True if there are so many messages that only those that lead to a change are drawn.
    is_crowded: bool,
    /// The segments after the current step, up to the last one that is planned.
    later: &'a [BandSegment],
    /// The segments that begin at the current step.
    current: BTreeMap<u32, &'a BandSegment>,
    banded: BTreeSet<u32>,
    /// The timers that have been named: (process, name, whether it changed a variable).
    named_timers: BTreeSet<(u32, &'a str, bool)>,
}

impl<'a> ValueReader<'a> {
    /// Returns `None` unless the run has bands.
    pub fn new(
        run: DiagramInput<'a>,
        steps: &[&EventView],
        options: PlanOptions<'_>,
    ) -> Option<Self> {
        let bands = run.view.value_bands.as_ref()?;
        let last = steps.last()?.step;
        let received = steps.iter().filter_map(|event| event.received.as_ref());
        let deliveries = received.filter(|message| message.from != message.to).count();
        Some(Self {
            run,
            bands,
            is_figure: options.is_figure,
            is_wordless: options.is_wordless,
            is_crowded: deliveries > ValueBands::FEW_MESSAGES && !bands.segments.is_empty(),
            later: &bands.segments[..bands.segments.partition_point(|it| it.step <= last)],
            current: BTreeMap::new(),
            banded: BTreeSet::new(),
            named_timers: BTreeSet::new(),
        })
    }

    /// Moves on to a step, and returns the processes on whose lines it is drawn, given those that its
    /// labels and messages name. The first step also gets the bands that began before it.
    pub fn advance(&mut self, event: &EventView, mut processes: BTreeSet<u32>) -> BTreeSet<u32> {
        let (begun, later) =
            self.later.split_at(self.later.partition_point(|it| it.step <= event.step));
        self.current = begun.iter().map(|segment| (segment.process, segment)).compact_collect();
        self.later = later;
        if event.cut_off.is_some() {
            // The wall stands for the labels.
            processes.clear();
        }
        processes.extend(self.current.keys());
        processes
    }

    /// Returns the label of an event, unless a band says the same or the event changes nothing.
    pub fn label(&self, event: &EventView, label: EventLabel) -> Option<EventLabel> {
        let is_dot = label.text.is_empty() && label.mark.is_none();
        match event.turn {
            Some(StatusChange::Pause | StatusChange::Resume) => None,
            _ if is_dot && self.is_crowded => None,
            _ if self.is_wordless => Some(EventLabel { text: String::new(), ..label }),
            _ => Some(label),
        }
    }

    pub fn node(&mut self, event: &EventView, process: u32) -> NodeValues {
        let segment = self.current.get(&process).map(|segment| BandSegment {
            tokens: self.with_looks(&segment.tokens),
            colour: segment.colour.map(|colour| value_look(&self.run.view.values, colour)),
            ..(*segment).clone()
        });
        match &segment {
            Some(segment) if segment.tokens.is_empty() => _ = self.banded.remove(&process),
            Some(_) => _ = self.banded.insert(process),
            None => {}
        }
        let mut values = NodeValues::default();
        values.is_last = segment.is_some() && self.later.iter().all(|it| it.process != process);
        values.segment = segment;
        values.is_on_band = self.banded.contains(&process);
        if event.process == Some(process)
            && let Some(timer) = self.timer_at(event.step)
        {
            values.timer = self.timer_tokens(timer, process);
            values.is_changed_by_timer = timer.changes_variable;
        }
        values
    }

    /// Returns the timer that fires or is cancelled at a step.
    fn timer_at(&self, step: u32) -> Option<&'a TimerMark> {
        let timers = &self.bands.timers;
        let index = timers.binary_search_by_key(&step, |it| it.step).ok()?;
        Some(&timers[index])
    }

    /// Returns a clock, with the timer's name the first time.
    fn timer_tokens(&mut self, timer: &'a TimerMark, process: u32) -> Vec<BandToken> {
        // The first change gets the name again, because a firing without one may not be drawn.
        let is_first = self.named_timers.insert((process, &timer.name, timer.changes_variable));
        let is_named = timer.is_cancelled || is_first;
        let name = is_named.then(|| BandToken {
            change: timer.is_cancelled.then_some(TokenChange::Removed),
            ..BandToken::new(TokenForm::Name, &timer.name)
        });
        [BandToken::new(TokenForm::Clock, "")].into_iter().chain(name).collect()
    }

    /// Gives the arrow of a message its arguments, unless it ends at a wall.
    pub fn complete(&self, arrow: &mut PlanArrow, message: &EventMessage) {
        let Some(label) = self.bands.message(&message.id, message.sent_step) else { return };
        arrow.text = None;
        if arrow.barrier.is_none() {
            arrow.tokens = self.with_looks(&label.tokens);
        }
        arrow.is_minor |=
            self.is_figure && arrow.end == ArrowEnd::LostAtReceiver && !label.is_relevant;
    }

    pub fn is_slow(&self, message: &EventMessage) -> bool {
        let label = self.bands.message(&message.id, message.sent_step);
        label.is_some_and(|it| BandToken::has_duration(&it.tokens))
    }

    fn with_looks(&self, tokens: &[BandToken]) -> Vec<BandToken> {
        let look = |colour| value_look(&self.run.view.values, colour);
        tokens.iter().map(|it| BandToken { colour: it.colour.map(look), ..it.clone() }).collect()
    }
}
