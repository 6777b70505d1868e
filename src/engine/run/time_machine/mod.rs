//! The time machine: a run that can be stepped forwards and rewound to any step.

mod lookback;
mod observers;
mod plan;
mod state;

pub use state::RunState;

use super::fault_injection::random_faults;
use super::limit;
use super::log::{EventLog, LogPage, LogReader};
use super::protocol::{InputError, Protocol};
use super::scenario::Scenario;
use super::standing::{Standings, standing_of};
use crate::check::{
    Monitor, PropertyVerdict, VerdictStatus, hybrid_clock_monitors, verdict_with_lost_disks,
};
use crate::sim::{
    Action, Engine, EngineSettings, Event, LocalClock, MessageId, Process, ProcessId, ProcessSet,
    Time, TimerId,
};
use bivalent_wire::OperationView;
use bivalent_wire::intervention::Intervention;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use lookback::KeptTransition;
use observers::{MonitorObserver, PageObserver, PreviewObserver, RecordingObserver};
use plan::{InterventionPlan, parse_inputs, take_step};
use std::cell::RefCell;
use std::collections::BTreeMap;

/// The maximum length of a run, which bounds its log.
pub const MAX_STEPS: u32 = 200_000;

/// The maximum number of snapshots. When it is exceeded, every second one is dropped.
const MAX_SNAPSHOTS: usize = 32;

/// The maximum estimated size of all snapshots but the first, in bytes. One snapshot may take half of it.
const MAX_SNAPSHOT_BYTES: u64 = 64_000_000;

/// The initial number of steps between snapshots.
const FIRST_STRIDE: u32 = 16;

type ActionOf<P> = Action<<<P as Protocol>::Process as Process>::Input>;

/// A difference between the digests stored in a scenario URL and those of the replayed run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DigestMismatch {
    /// The last step whose digest agrees.
    pub same_until: u32,
    /// The first step whose digest differs.
    pub differs_at: u32,
}

/// A property with its verdict over a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MonitoredProperty<'a> {
    /// The property's name in scripts.
    pub name: &'static str,
    /// The display name.
    pub title: Phrase,
    /// The verdict at the current step.
    pub verdict: PropertyVerdict,
    /// The processes that contradict each other in a violation, if the monitor names them.
    pub conflicting: ProcessSet,
    /// The changes of the verdict: (first step, status).
    pub timeline: &'a [(u32, VerdictStatus)],
    /// The history of client operations that the property is checked on, if any.
    pub history: Vec<OperationView>,
}

/// A preview of the next step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StepPreview {
    /// The virtual time of the next step.
    pub time: Time,
    /// The message that will be delivered, or lost at its receiver.
    pub message: Option<MessageId>,
    /// The timer that will fire.
    pub timer: Option<TimerId>,
    /// The process at which the next step will happen.
    pub process: Option<ProcessId>,
    /// False if the step changes nothing, as when a message is ignored.
    pub has_effect: bool,
    /// True if the step violates a property that holds so far.
    pub violates: bool,
}

/// A run positioned at one of its steps, with its event log.
///
/// Going back restores the nearest snapshot and replays the steps from there. The distance between
/// snapshots grows with the run.
pub struct TimeMachine<P: Protocol> {
    plan: InterventionPlan<P::Process>,
    now: RunState<P>,
    events: EventLog<P::Process>,
    /// The standings after the last logged step.
    standings: Standings,
    timelines: Vec<Vec<(u32, VerdictStatus)>>,
    snapshots: BTreeMap<u32, RunState<P>>,
    stride: u32,
    checks: BTreeMap<u32, u16>,
    mismatch: Option<DigestMismatch>,
    /// Descriptions of the deliberate bugs that are enabled.
    bugs: Vec<Phrase>,
    kinds: &'static [(&'static str, Phrase)],
    /// The state after the last replayed page of the event log, from which the replay of the next
    /// page continues.
    replay_cursor: RefCell<Option<Engine<P::Process>>>,
    /// The states around the steps that were explained last, the latest first.
    transitions: RefCell<Vec<KeptTransition<P::Process>>>,
}

impl<P: Protocol> TimeMachine<P> {
    /// Creates the run of `scenario`, at step 0.
    ///
    /// # Errors
    ///
    /// Returns an error if an intervention contains an invalid request to a process.
    pub fn new(protocol: P, scenario: &Scenario) -> Result<Self, InputError> {
        let recorded = protocol.recorded_steps(&scenario.settings);
        let is_recorded = recorded.is_some();
        let Scenario { seed, processes, random_fault_count, crashes, .. } = *scenario;
        let derived = recorded.unwrap_or_else(|| {
            random_faults(seed, processes, random_fault_count, crashes.recovery)
        });
        let plan = InterventionPlan {
            interventions: parse_inputs(&protocol, &scenario.interventions)?,
            derived: parse_inputs(&protocol, &derived)?,
            is_recorded,
        };
        let n = scenario.processes;
        let processes = scenario.ids().map(|p| protocol.process(p, n, &scenario.settings));
        let mut monitors = protocol.monitors(&scenario.settings);
        if scenario.clocks.hybrid {
            monitors.extend(hybrid_clock_monitors());
        }
        let mut events = EventLog::default();
        let mut recorder =
            RecordingObserver { events: &mut events, monitors: &mut monitors, step: 0 };
        let clocks = protocol.clocks(n, &scenario.settings);
        let mut settings = EngineSettings { clocks, ..scenario.surroundings() };
        if let Some(positions) = protocol.positions(n, &scenario.settings) {
            settings.positions = positions;
        }
        let engine = Engine::new(settings, processes, &mut recorder);
        events.index.set_digest(engine.digest());
        let mut now = RunState { protocol, engine, monitors };
        now.finish_step();
        let timelines = now.statuses().map(|(_, status)| vec![(0, status)]).collect();
        let snapshots = BTreeMap::from([(0, now.clone())]);
        Ok(Self {
            plan,
            standings: Standings::new(&now.protocol, &now.engine),
            bugs: scenario.settings.enabled_bugs().map(|(_, wrong)| wrong).collect(),
            kinds: now.protocol.kinds(&scenario.settings),
            now,
            events,
            timelines,
            snapshots,
            stride: FIRST_STRIDE,
            checks: BTreeMap::new(),
            mismatch: None,
            replay_cursor: RefCell::default(),
            transitions: RefCell::default(),
        })
    }

    /// Adds expected digests, as (step, digest), to compare the run with.
    pub fn add_check_digests(&mut self, checks: impl IntoIterator<Item = (u32, u16)>) {
        self.checks.extend(checks);
    }

    /// Returns the first known difference between the run and its expected digests. A run that ends
    /// before a step with an expected digest differs at that step.
    pub fn digest_mismatch(&self) -> Option<DigestMismatch> {
        let last = self.events.last_step();
        let missing = || {
            let (&differs_at, _) = self.checks.range(last + 1..).next()?;
            let is_over =
                self.step() == last && self.is_over() && self.engine().memory_overrun().is_none();
            is_over.then_some(DigestMismatch { same_until: last, differs_at })
        };
        self.mismatch.or_else(missing)
    }

    pub fn protocol(&self) -> &P {
        &self.now.protocol
    }

    /// Returns the kinds of message of this run: (name in code, display name).
    pub fn message_kinds(&self) -> &'static [(&'static str, Phrase)] {
        self.kinds
    }

    /// The engine at the current step.
    pub fn engine(&self) -> &Engine<P::Process> {
        &self.now.engine
    }

    /// Returns the engine after a logged step, by replaying from a snapshot.
    pub fn engine_at(&self, step: u32) -> Engine<P::Process> {
        let mut engine = self.nearest_state(step).engine.clone();
        self.replay_to(&mut engine, step);
        engine
    }

    /// Returns the latest state up to `step` that needs no replay.
    pub fn nearest_state(&self, step: u32) -> &RunState<P> {
        match self.snapshots.range(..=step).next_back() {
            Some((&at, snapshot)) if !(at..=step).contains(&self.step()) => snapshot,
            _ => &self.now,
        }
    }

    /// The state of the run at the current step.
    pub fn state(&self) -> &RunState<P> {
        &self.now
    }

    /// The log of the run.
    pub fn log(&self) -> LogReader<'_, P> {
        LogReader::new(&self.events, self)
    }

    /// Returns the minimum latency that the distance between two processes causes at a step.
    pub(super) fn latency(&self, a: ProcessId, b: ProcessId, step: u32) -> Time {
        let start = &self.snapshots[&0].engine;
        let position = |p| {
            let mut earlier = self.plan.interventions.range(..=step).rev();
            let moved = earlier.find_map(|(at, action)| match action {
                Action::Move(whose, to) if *whose == p => {
                    let record = self.log().step_record(*at)?;
                    (!matches!(record.event, Event::Refused(_))).then_some(*to)
                }
                _ => None,
            });
            moved.unwrap_or_else(|| start.position(p))
        };
        let network = start.network();
        network.base + Time(network.per_unit.0.saturating_mul(position(a).distance(position(b))))
    }

    /// Returns the clock of a process at a step: the initial one, unless a user action set it.
    pub(super) fn clock(&self, p: ProcessId, step: u32) -> LocalClock {
        let mut earlier = self.plan.interventions.range(..=step).rev();
        let set = earlier.find_map(|(_, action)| match action {
            // An intervention with a larger drift was refused.
            Action::SetClock(whose, clock) if *whose == p => {
                (clock.drift.abs() <= LocalClock::MAX_DRIFT).then_some(*clock)
            }
            _ => None,
        });
        set.unwrap_or_else(|| self.snapshots[&0].engine.clock(p))
    }

    /// Returns each property with its current verdict and the changes of that verdict.
    pub fn properties(&self, language: Language) -> Vec<MonitoredProperty<'_>> {
        let judged = self.now.monitors.iter().zip(self.verdicts(language));
        let timelines =
            judged.zip(&self.timelines).map(|((monitor, verdict), timeline)| MonitoredProperty {
                name: monitor.name(),
                title: monitor.title(),
                verdict,
                conflicting: monitor.conflicting_processes(),
                timeline,
                history: monitor.history(),
            });
        timelines.collect()
    }

    /// Returns the verdict of each monitor at the current step.
    pub fn verdicts(&self, language: Language) -> Vec<PropertyVerdict> {
        let judge = |monitor: &dyn Monitor<P::Process>| {
            let mut verdict = verdict_with_lost_disks(monitor, &self.now.engine, language);
            let is_to_blame =
                verdict.status == VerdictStatus::Violated && monitor.depends_on_algorithm();
            for bug in self.bugs.iter().filter(|_| is_to_blame) {
                let bug = bug.say(language);
                verdict.why += &say!(language, " Injected bug: {bug}.", "注入的缺陷：{bug}。");
            }
            verdict
        };
        self.now.monitors.iter().map(|monitor| judge(monitor.as_ref())).collect()
    }

    /// Returns each property's name with the changes of its verdict: (first step, status).
    pub fn verdict_timelines(
        &self,
    ) -> impl Iterator<Item = (&'static str, &[(u32, VerdictStatus)])> {
        let named = self.now.monitors.iter().map(|monitor| monitor.name());
        named.zip(self.timelines.iter().map(Vec::as_slice))
    }

    /// The steps at which there are snapshots.
    pub fn snapshot_steps(&self) -> impl Iterator<Item = u32> {
        self.snapshots.keys().copied()
    }

    pub fn step(&self) -> u32 {
        self.now.engine.step_count()
    }

    /// True if there is no next step: nothing is pending or planned, or the run has reached a limit.
    pub fn is_over(&self) -> bool {
        self.is_at_limit()
            || (self.is_recorded() || self.now.engine.is_quiescent())
                && !self.plan.has_planned_from(self.step() + 1)
    }

    /// True if the run only replays [`Protocol::recorded_steps`].
    pub(super) fn is_recorded(&self) -> bool {
        self.plan.is_recorded
    }

    fn is_at_limit(&self) -> bool {
        self.step() >= MAX_STEPS || self.now.engine.memory_overrun().is_some()
    }

    /// Returns the message to show if the memory limit ends the run at the current step.
    pub fn describe_memory_limit(&self, language: Language) -> Option<String> {
        let overrun = self.now.engine.memory_overrun()?;
        Some(limit::describe_memory_overrun(overrun, self.step(), language))
    }

    /// Previews the next step, if there is one, by taking it on a copy of the current state.
    pub fn preview_next(&self) -> Option<StepPreview> {
        if self.is_over() {
            return None;
        }
        let mut next = self.now.clone();
        let step = self.step() + 1;
        let next_number = self.events.index.first_effect(step);
        let listener = MonitorObserver { monitors: &mut next.monitors, step, next_number };
        let mut preview = PreviewObserver { listener, coming: None };
        take_step(&mut next.engine, &self.plan, &mut preview);
        let next_step = preview.coming?;
        next.finish_step();
        let violates = next.statuses().zip(self.now.statuses()).any(|((_, after), (_, before))| {
            after == VerdictStatus::Violated && before != VerdictStatus::Violated
        });
        let standing = |run: &RunState<P>, p| standing_of(&run.protocol, &run.engine, p);
        let has_effect = next_step.has_effect
            || next_step.process.is_some_and(|p| standing(&self.now, p) != standing(&next, p));
        Some(StepPreview { violates, has_effect, ..next_step })
    }

    /// Takes one step. Returns false if there is none.
    pub fn advance(&mut self) -> bool {
        if self.is_at_limit() {
            return false;
        }
        let known = self.step() < self.events.last_step();
        let moved = if known { self.replay_step() } else { self.record_step() };
        if moved {
            let touched = self.now.finish_step();
            if !known {
                self.after_new_step(touched);
            }
        }
        moved
    }

    /// Goes to `step`, and extends the run if it is not that long yet. Returns the step reached, which is earlier if
    /// the run ends before.
    pub fn seek(&mut self, step: u32) -> u32 {
        let step = step.min(MAX_STEPS);
        let nearest = self.snapshots.range(..=step).next_back();
        if let Some((&at, snapshot)) = nearest
            && (step < self.step() || at > self.step())
        {
            self.now = snapshot.clone();
        }
        self.events.pages.evict();
        while self.step() < step && self.advance() {}
        self.step()
    }

    /// Discards the steps after the current one, and plans `action` as the next step. Randomly
    /// generated faults stay, because they belong to the scenario.
    pub(super) fn replace_future_with(&mut self, action: ActionOf<P>) {
        self.discard_future();
        self.plan.interventions.insert(self.step() + 1, action);
    }

    /// Discards the steps and the planned user actions after the current step.
    pub(super) fn discard_future(&mut self) {
        let step = self.step();
        // The last page will be appended to, so it must be in memory.
        self.log().step_record(step);
        self.events.truncate(step);
        self.standings = Standings::new(&self.now.protocol, &self.now.engine);
        self.replay_cursor.take();
        self.transitions.get_mut().clear();
        self.timelines.iter_mut().for_each(|timeline| timeline.retain(|(at, _)| *at <= step));
        self.snapshots.retain(|&at, _| at <= step);
        self.plan.interventions.retain(|at, _| *at <= step);
        self.checks.retain(|&at, _| at <= step);
    }

    /// Replaces the planned user actions. Those of the logged steps must stay the same.
    pub(super) fn replace_plan(
        &mut self,
        interventions: &[Intervention],
    ) -> Result<(), InputError> {
        self.plan.interventions = parse_inputs(&self.now.protocol, interventions)?;
        Ok(())
    }

    /// Returns the steps of the planned user actions, in order.
    pub(super) fn planned_steps(&self) -> impl Iterator<Item = u32> {
        self.plan.interventions.keys().copied()
    }

    /// Replays a step that is already logged. Only the monitors observe it.
    fn replay_step(&mut self) -> bool {
        let step = self.step() + 1;
        let next_number = self.events.index.first_effect(step);
        let mut listener = MonitorObserver { monitors: &mut self.now.monitors, step, next_number };
        take_step(&mut self.now.engine, &self.plan, &mut listener)
    }

    /// Takes a new step and logs it.
    fn record_step(&mut self) -> bool {
        let step = self.step() + 1;
        let mut recorder =
            RecordingObserver { events: &mut self.events, monitors: &mut self.now.monitors, step };
        take_step(&mut self.now.engine, &self.plan, &mut recorder)
    }

    /// Rebuilds the page of the event log that begins at step `start`, by replaying from a
    /// snapshot.
    pub(super) fn replay_page(&self, start: u32) -> LogPage<P::Process> {
        let before = self.snapshots.range(..start).next_back();
        let Some((&at, snapshot)) = before else {
            unreachable!("the first page is never let go, and of the start there is a snapshot")
        };
        let nearer = |engine: &Engine<_>| (at..start).contains(&engine.step_count());
        let ended = self.replay_cursor.take().filter(nearer);
        let mut engine = ended.unwrap_or_else(|| snapshot.engine.clone());
        let index = &self.events.index;
        let step = engine.step_count();
        let page = LogPage::new(start, index.first_effect(start));
        let mut reader =
            PageObserver { page, start, step, next_number: index.first_effect(step + 1) };
        let mut standings = Standings::new(self.protocol(), &engine);
        while !reader.page.is_full() && take_step(&mut engine, &self.plan, &mut reader) {
            let (step, touched) = (engine.step_count(), engine.take_touched());
            let changes = standings.update(self.protocol(), &engine, touched);
            reader.page.push_changes(step, changes.filter(|_| step >= start));
        }
        self.replay_cursor.replace(Some(engine));
        reader.page
    }

    /// Updates verdicts, digests and snapshots after a new step.
    fn after_new_step(&mut self, touched: ProcessSet) {
        let step = self.step();
        let digest = self.now.engine.digest();
        self.events.index.set_digest(digest);
        let RunState { protocol, engine, .. } = &self.now;
        self.events.writing().push_changes(step, self.standings.update(protocol, engine, touched));
        self.events.index.adopt_process_clock(|p| {
            protocol.logical_clock(&engine.configuration().get(p)?.process)
        });
        for (timeline, (_, status)) in self.timelines.iter_mut().zip(self.now.statuses()) {
            if timeline.last().is_none_or(|(_, last)| *last != status) {
                timeline.push((step, status));
            }
        }
        if let Some(&expected) = self.checks.get(&step)
            && expected != digest as u16
            && self.mismatch.is_none()
        {
            let same_until = self.checks.range(..step).next_back().map_or(0, |(&at, _)| at);
            self.mismatch = Some(DigestMismatch { same_until, differs_at: step });
        }
        if step.is_multiple_of(self.stride)
            && self.now.engine.snapshot_size() <= MAX_SNAPSHOT_BYTES / 2
        {
            self.snapshots.insert(step, self.now.clone());
            self.thin_snapshots();
        }
    }

    fn thin_snapshots(&mut self) {
        let bytes = |snapshots: &BTreeMap<u32, RunState<P>>| -> u64 {
            snapshots.range(1..).map(|(_, moment)| moment.engine.snapshot_size()).sum()
        };
        while self.snapshots.len() > MAX_SNAPSHOTS || bytes(&self.snapshots) > MAX_SNAPSHOT_BYTES {
            self.stride *= 2;
            let stride = self.stride;
            self.snapshots.retain(|step, _| step.is_multiple_of(stride));
        }
    }
}
