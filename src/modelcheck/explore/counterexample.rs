//! Converts the moves found by a search into actions (deliveries, timeouts and faults) that an
//! ordinary run can replay.
//!
//! Clocks stand still during a search, but advance at every step of an asynchronous run. If a
//! counterexample needs them to stand still, its first step switches to the timed schedule.

use super::forgery::Forgery;
use super::moves::{Move, MoveKind};
use super::{CounterexampleKind, CounterexampleTrace, TargetKind, system_model};
use bivalent_engine::run::{Intervention, Protocol, RunState};
use bivalent_engine::sim::{Action, LinkQuality, MessageId, Process, ProcessId, Schedule, TimerId};
use bivalent_wire::compact::CompactCollect;
use bivalent_wire::words::Phrase;
use std::collections::BTreeSet;

type MoveOf<P> = Move<<P as Protocol>::Process>;
type Timer<P> = <<P as Protocol>::Process as Process>::Timer;
type Message<P> = <<P as Protocol>::Process as Process>::Message;

/// A run together with the actions applied to it so far.
pub(crate) struct TracedRun<P: Protocol> {
    pub run: RunState<P>,
    pub trace: Vec<Intervention>,
}

/// Replays a trace in an ordinary run and removes the actions that the violation does not need.
/// Returns `None` if the run diverges from the trace.
pub(super) fn replay<P: Protocol>(
    start: &RunState<P>,
    target: TargetKind,
    steps: &[MoveOf<P>],
) -> Option<CounterexampleTrace> {
    let mut found = replays(start, steps).find_map(|it| to_counterexample(start, target, &it))?;
    // A move can take several actions, of which some may be needless.
    for index in (0..found.trace.len()).rev() {
        let shorter = replay_without(start, target, &found, index);
        found = shorter.filter(|it| it.is_timely || !found.is_timely).unwrap_or(found);
    }
    Some(found)
}

/// Returns the run after these moves, or `None` if one of them is not enabled.
#[cfg(test)]
pub(super) fn run_after<P: Protocol>(
    start: &RunState<P>,
    steps: &[MoveOf<P>],
) -> Option<RunState<P>> {
    replays(start, steps).next().map(|replay| replay.run)
}

/// Returns the runs after these moves, for each of the [`TracedRun::attempts`] that allows them.
fn replays<P: Protocol>(
    start: &RunState<P>,
    steps: &[MoveOf<P>],
) -> impl Iterator<Item = TracedRun<P>> {
    TracedRun::attempts(start).filter_map(|mut replay| {
        steps.iter().try_for_each(|step| replay.apply_move(step))?;
        Some(replay)
    })
}

/// Replays the counterexample without the action at `index`. Returns `None` unless it still reaches
/// the target.
fn replay_without<P: Protocol>(
    start: &RunState<P>,
    target: TargetKind,
    found: &CounterexampleTrace,
    index: usize,
) -> Option<CounterexampleTrace> {
    let rest = found.trace.iter().enumerate().filter(|(nth, _)| *nth != index);
    let shorter = TracedRun::after(start, rest.map(|(_, one)| &one.action))?;
    to_counterexample(start, target, &shorter)
}

/// Returns the property whose monitor has reached the target in `replay` but had not at `start`.
fn reached_property<P: Protocol>(
    start: &RunState<P>,
    target: TargetKind,
    replay: &TracedRun<P>,
) -> Option<(&'static str, Phrase)> {
    let mut all = start.monitors().iter().zip(replay.run.monitors());
    let (_, monitor) = all.find(|(before, after)| {
        let is_reached = [before, after].map(|one| target.is_reached(one.as_ref()));
        is_reached == [Some(false), Some(true)]
    })?;
    Some((monitor.name(), monitor.title()))
}

pub(super) fn to_counterexample<P: Protocol>(
    start: &RunState<P>,
    target: TargetKind,
    replay: &TracedRun<P>,
) -> Option<CounterexampleTrace> {
    let property = reached_property(start, target, replay)?;
    let is_untimely =
        |run: &RunState<P>| run.monitors().iter().any(|it| it.violates_timing() == Some(true));
    let keeps_timing = is_untimely(start) || !is_untimely(&replay.run);
    let is_timely = keeps_timing && !needs_still_clocks(start, target, &replay.trace);
    let kind = CounterexampleKind::Safety { demonstration_steps: 0 };
    let found = CounterexampleTrace::new(replay.trace.clone(), property, kind);
    Some(CounterexampleTrace { is_timely, ..found })
}

/// True if a trace no longer reaches the target when each timer fires at its deadline or later.
///
/// Clocks stand still in a search, so a program that waits five seconds reads the same time again.
fn needs_still_clocks<P: Protocol>(
    start: &RunState<P>,
    target: TargetKind,
    trace: &[Intervention],
) -> bool {
    if !system_model(start).reads_clocks {
        return false;
    }
    let mut replay = TracedRun::new(start);
    for Intervention { action, .. } in trace {
        if let Action::Fire(timer) = action {
            replay.run.advance_to_deadline(*timer);
        }
        if replay.apply(action.clone()).is_none() {
            break;
        }
    }
    reached_property(start, target, &replay).is_none()
}

impl<P: Protocol> TracedRun<P> {
    pub fn new(start: &RunState<P>) -> Self {
        Self { run: start.clone(), trace: Vec::new() }
    }

    /// Returns the run after some actions, or `None` if one of them is impossible.
    pub fn after<'a>(
        start: &RunState<P>,
        mut actions: impl Iterator<Item = &'a Action>,
    ) -> Option<Self> {
        let mut replay = Self::new(start);
        actions.try_for_each(|action| replay.apply(action.clone()))?;
        Some(replay)
    }

    /// Returns the runs in which to try a trace. A search assumes that clocks stand still, but an
    /// asynchronous run advances them, so a second attempt first switches to the timed schedule.
    pub fn attempts(start: &RunState<P>) -> impl Iterator<Item = Self> {
        let switches: &[bool] = if start.engine().is_timed() { &[false] } else { &[false, true] };
        switches.iter().filter_map(|&switches_schedule| {
            let mut replay = Self::new(start);
            if switches_schedule {
                replay.apply(Action::SetSchedule(Schedule::Timed))?;
            }
            replay.make_links_reliable()?;
            Some(replay)
        })
    }

    /// Makes all links reliable, since the trace specifies its own losses.
    pub fn make_links_reliable(&mut self) -> Option<()> {
        let network = self.run.engine().network();
        let own = network.links.iter().map(|(link, quality)| (Some(*link), *quality));
        let all: Vec<_> = std::iter::once((None, network.quality)).chain(own).collect();
        let reliable = LinkQuality::default();
        let mut unreliable = all.into_iter().filter(|(_, quality)| *quality != reliable);
        unreliable.try_for_each(|(link, _)| self.apply(Action::SetLink(link, reliable)))
    }

    /// Applies one move to the run.
    fn apply_move(&mut self, step: &MoveOf<P>) -> Option<()> {
        let process = step.process;
        let action = match &step.kind {
            MoveKind::Receive { envelope, is_duplicate } => {
                let id = self.in_transit((envelope.from, envelope.to), &envelope.message).min()?;
                self.drop_ahead_of(id, envelope.to)?;
                if *is_duplicate {
                    self.apply(Action::Duplicate(id))?;
                }
                Action::Deliver(id)
            }
            MoveKind::Fire(timer) => Action::Fire(self.find_timer(process, *timer)?),
            MoveKind::Choose(option) => Action::Choose(process, *option),
            MoveKind::Reboot => {
                self.apply(Action::Crash(process))?;
                Action::Recover(process, None)
            }
            MoveKind::Recover => Action::Recover(process, None),
            MoveKind::Resume => Action::Resume(process),
            MoveKind::ClientRequest(request) => Action::Input(process, request.0.clone()),
            MoveKind::BecomeByzantine(behaviour) => {
                return self.make_byzantine(process, *behaviour);
            }
            MoveKind::Forge(forgery) => return self.forge(process, forgery),
        };
        if let Some(after) = step.crashed_after {
            self.plan_crash(process, after)?;
        }
        self.apply(action)
    }

    /// Lets a process crash after some effects of its next step, which may be its restart.
    pub fn plan_crash(&mut self, process: ProcessId, effects: u32) -> Option<()> {
        if self.run.engine().configuration().state_of(process).status.is_down() {
            self.apply(Action::CrashDuringRestart(process, effects))
        } else {
            self.apply(Action::CrashDuring(process, effects))
        }
    }

    /// Drops the messages before this one, if links are FIFO.
    fn drop_ahead_of(&mut self, id: MessageId, to: ProcessId) -> Option<()> {
        let engine = self.run.engine();
        let all = engine.configuration().buffer.iter().map(|(_, one)| one);
        let on_link =
            all.filter(|it| engine.network().fifo && (it.id.from, it.to) == (id.from, to));
        let ahead: BTreeSet<_> =
            on_link.map(|it| it.id).filter(|other| *other < id).compact_collect();
        ahead.into_iter().try_for_each(|other| self.apply(Action::Drop(other)))
    }

    pub fn make_byzantine(&mut self, process: ProcessId, behaviour: u8) -> Option<()> {
        let name =
            self.run.engine().configuration().byzantine_behaviours().get(usize::from(behaviour))?;
        self.apply(Action::SetBehaviour(vec![process], (*name).to_owned()))
    }

    /// Applies a forgery to messages that were just sent.
    fn forge(&mut self, byzantine: ProcessId, forgery: &Forgery<Message<P>>) -> Option<()> {
        if self.run.engine().configuration().state_of(byzantine).behaviour().is_none() {
            self.make_byzantine(byzantine, 0)?;
        }
        let network = self.run.engine().network().clone();
        forgery.to.iter().filter(|to| !network.is_cut(byzantine, **to)).try_for_each(|to| {
            let link = (byzantine, *to);
            let id = self.in_transit(link, &forgery.original).max()?;
            self.apply(Action::Forge(id, forgery.field.to_owned(), forgery.value))
        })
    }

    /// Returns the id of a pending timer.
    pub fn find_timer(&self, process: ProcessId, timer: Timer<P>) -> Option<TimerId> {
        let timers = &self.run.engine().configuration().state_of(process).timers;
        Some(TimerId { process, nth: timers.iter().find(|it| it.timer == timer)?.nth })
    }

    /// Returns the ids of the messages in transit on `link` that equal `message`.
    pub fn in_transit<'a>(
        &'a self,
        link: (ProcessId, ProcessId),
        message: &'a Message<P>,
    ) -> impl Iterator<Item = MessageId> + 'a {
        let all = self.run.engine().configuration().buffer.iter().map(|(_, one)| one);
        let equal = all.filter(move |one| (one.id.from, one.to) == link && one.message == *message);
        equal.map(|one| one.id)
    }

    pub fn apply(&mut self, action: Action<String>) -> Option<()> {
        let typed =
            action.clone().try_map_input(|text| self.run.protocol().parse_input(&text)).ok()?;
        self.run.engine().check_action(&typed).ok()?;
        self.run.intervene(typed);
        self.trace.push(Intervention { step: self.run.engine().step_count(), action });
        Some(())
    }
}
