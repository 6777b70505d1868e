//! The time machine: a run that can be stepped forwards and rewound to any step.

use super::limit;
use super::log::{EventLog, Happening, Log, Page, Record};
use super::protocol::{BadInput, Protocol};
use super::scenario::Scenario;
use super::storm::storm;
use crate::check::{Monitor, Status, Verdict, hybrid_monitors};
use crate::sim::{
    Action, Engine, EngineSettings, Event, LocalClock, MessageId, Observer, Performed, Process,
    ProcessId, Time, TimerId,
};
use bivalent_wire::OperationView;
use bivalent_wire::intervention::Intervention;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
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
type Monitors<P> = Vec<Box<dyn Monitor<<P as Protocol>::Process>>>;

/// A difference between the check digests in a link and the replayed run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mismatch {
    /// The last step whose digest agrees.
    pub same_until: u32,
    /// The first step whose digest differs.
    pub differs_at: u32,
}

/// The planned interventions, by step.
struct Plan<P: Process> {
    interventions: BTreeMap<u32, Action<P::Input>>,
    /// Faults from fault injection. An intervention at the same step goes first.
    injected_faults: BTreeMap<u32, Action<P::Input>>,
}

impl<P: Process> Plan<P> {
    fn at(&self, step: u32) -> Option<&Action<P::Input>> {
        self.interventions.get(&step).or_else(|| self.injected_faults.get(&step))
    }

    /// True if anything is planned for `step` or later.
    fn is_waiting(&self, step: u32) -> bool {
        let mut later = self.interventions.range(step..).chain(self.injected_faults.range(step..));
        later.next().is_some()
    }
}

fn typed<P: Protocol>(
    protocol: &P,
    interventions: &[Intervention],
) -> Result<BTreeMap<u32, ActionOf<P>>, BadInput> {
    let typed = |one: &Intervention| {
        Ok((one.step, one.action.clone().try_map(|text| protocol.parse_input(&text))?))
    };
    interventions.iter().map(typed).collect()
}

/// A property with its verdict over a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lane<'a> {
    /// Its name in scripts.
    pub name: &'static str,
    /// The display name.
    pub title: Phrase,
    /// The verdict at the current step.
    pub verdict: Verdict,
    /// The changes of the verdict: (first step, status).
    pub strip: &'a [(u32, Status)],
    /// The history of operations that it checks, if any.
    pub history: Vec<OperationView>,
}

/// A preview of the next step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Coming {
    /// Its virtual time.
    pub time: Time,
    /// The message that will be delivered, or lost at its receiver.
    pub message: Option<MessageId>,
    /// The timer that will fire.
    pub timer: Option<TimerId>,
    /// The process at which it will happen.
    pub process: Option<ProcessId>,
    /// False if it changes nothing, like a message that is ignored.
    pub matters: bool,
    /// True if it violates a property that holds so far.
    pub violates: bool,
}

/// The state of a run at one step, without its log. A clone is independent, so it can be stepped
/// without affecting the run.
pub struct Moment<P: Protocol> {
    protocol: P,
    engine: Engine<P::Process>,
    monitors: Monitors<P>,
}

impl<P: Protocol> Moment<P> {
    pub fn protocol(&self) -> &P {
        &self.protocol
    }

    pub fn engine(&self) -> &Engine<P::Process> {
        &self.engine
    }

    pub fn monitors(&self) -> &[Box<dyn Monitor<P::Process>>] {
        &self.monitors
    }

    /// Returns a copy with `monitor` as its only monitor.
    pub fn judged_by(&self, monitor: Box<dyn Monitor<P::Process>>) -> Self {
        Self {
            protocol: self.protocol.clone(),
            engine: self.engine.clone(),
            monitors: vec![monitor],
        }
    }

    /// The same state, continued under an asynchronous schedule with another seed.
    pub fn in_another_order(&self, seed: u64) -> Self {
        Self { engine: self.engine.in_another_order(seed), ..self.clone() }
    }

    /// The status of each property.
    pub fn statuses(&self) -> impl Iterator<Item = (&'static str, Status)> {
        self.monitors.iter().map(|monitor| (monitor.name(), monitor.status(&self.engine)))
    }

    /// Takes the next scheduled step. Returns false if nothing is pending, or a memory limit is exceeded.
    pub fn step(&mut self) -> bool {
        if self.engine.exceeded().is_some() {
            return false;
        }
        let step = self.engine.steps() + 1;
        let mut listener = Listener { monitors: &mut self.monitors, step, next_number: 0 };
        let moved = self.engine.step(&mut listener);
        self.settle();
        moved
    }

    /// Takes an intervention as the next step.
    pub fn act(&mut self, action: ActionOf<P>) {
        let step = self.engine.steps() + 1;
        let mut listener = Listener { monitors: &mut self.monitors, step, next_number: 0 };
        self.engine.act(action, &mut listener);
        self.settle();
    }

    /// Passes the state after a step to the monitors.
    fn settle(&mut self) {
        let (step, touched) = (self.engine.steps(), self.engine.take_touched());
        let configuration = self.engine.configuration();
        for monitor in &mut self.monitors {
            touched.iter().for_each(|p| monitor.state(step, p, configuration.slot(p).state()));
            monitor.settled(&self.engine);
        }
    }
}

impl<P: Protocol> Clone for Moment<P> {
    fn clone(&self) -> Self {
        Self {
            protocol: self.protocol.clone(),
            engine: self.engine.clone(),
            monitors: self.monitors.clone(),
        }
    }
}

/// A run positioned at one of its steps, with its event log.
///
/// Going back restores the nearest snapshot and replays the steps from there. The distance between
/// snapshots grows with the run.
pub struct Machine<P: Protocol> {
    plan: Plan<P::Process>,
    now: Moment<P>,
    events: EventLog<P::Process>,
    lanes: Vec<Vec<(u32, Status)>>,
    snapshots: BTreeMap<u32, Moment<P>>,
    stride: u32,
    checks: BTreeMap<u32, u16>,
    mismatch: Option<Mismatch>,
    /// Descriptions of the seeded bugs that are enabled.
    flaws: Vec<Phrase>,
    kinds: &'static [(&'static str, Phrase)],
    /// The state at the end of the last replayed page, from which the next one continues.
    recalled: RefCell<Option<Engine<P::Process>>>,
}

impl<P: Protocol> Machine<P> {
    /// Creates the run of `scenario`, at step 0.
    ///
    /// # Errors
    ///
    /// Returns an error if an intervention contains an invalid request to a process.
    pub fn new(protocol: P, scenario: &Scenario) -> Result<Self, BadInput> {
        let injected_faults =
            storm(scenario.seed, scenario.processes, scenario.storm, scenario.crashes.recovery);
        let plan = Plan {
            interventions: typed(&protocol, &scenario.interventions)?,
            injected_faults: typed(&protocol, &injected_faults)?,
        };
        let n = scenario.processes;
        let processes = scenario.ids().map(|p| protocol.process(p, n, &scenario.settings));
        let mut monitors = protocol.monitors(&scenario.settings);
        if scenario.clocks.hybrid {
            monitors.extend(hybrid_monitors());
        }
        let mut events = EventLog::default();
        let mut recorder = Recorder { events: &mut events, monitors: &mut monitors, step: 0 };
        let clocks = protocol.clocks(n, &scenario.settings);
        let surroundings = EngineSettings { clocks, ..scenario.surroundings() };
        let engine = Engine::new(surroundings, processes, &mut recorder);
        events.index.seal(engine.digest());
        let mut now = Moment { protocol, engine, monitors };
        now.settle();
        let lanes = now.statuses().map(|(_, status)| vec![(0, status)]).collect();
        let snapshots = BTreeMap::from([(0, now.clone())]);
        let (stride, checks) = (FIRST_STRIDE, BTreeMap::new());
        let flaws = scenario.settings.broken().map(|(_, wrong)| wrong).collect();
        let kinds = now.protocol.kinds(&scenario.settings);
        let (mismatch, recalled) = (None, RefCell::default());
        Ok(Self {
            plan,
            now,
            events,
            lanes,
            snapshots,
            stride,
            checks,
            mismatch,
            flaws,
            kinds,
            recalled,
        })
    }

    /// Adds check digests to compare the run with.
    pub fn check(&mut self, checks: impl IntoIterator<Item = (u32, u16)>) {
        self.checks.extend(checks);
    }

    /// The first known mismatch with the check digests. A run that ends before a step with a digest differs there,
    /// too.
    pub fn mismatch(&self) -> Option<Mismatch> {
        let last = self.events.last();
        let missing = || {
            let (&differs_at, _) = self.checks.range(last + 1..).next()?;
            let is_over =
                self.step() == last && self.is_over() && self.engine().exceeded().is_none();
            is_over.then_some(Mismatch { same_until: last, differs_at })
        };
        self.mismatch.or_else(missing)
    }

    pub fn protocol(&self) -> &P {
        &self.now.protocol
    }

    /// Returns the kinds of message of this run: (name in code, display name).
    pub fn kinds(&self) -> &'static [(&'static str, Phrase)] {
        self.kinds
    }

    /// The engine at the current step.
    pub fn engine(&self) -> &Engine<P::Process> {
        &self.now.engine
    }

    /// The state of the run at the current step.
    pub fn moment(&self) -> &Moment<P> {
        &self.now
    }

    /// The log of the run.
    pub fn log(&self) -> Log<'_, P> {
        Log::new(&self.events, self)
    }

    /// Returns the clock of a process at a step: the initial one, unless an intervention set it.
    pub(super) fn clock(&self, p: ProcessId, step: u32) -> LocalClock {
        let set =
            self.plan.interventions.range(..=step).rev().find_map(|(_, action)| match action {
                // An intervention with a larger drift was refused.
                Action::SetClock(whose, clock) if *whose == p => {
                    (clock.drift.abs() <= LocalClock::MAX_DRIFT).then_some(*clock)
                }
                _ => None,
            });
        set.unwrap_or_else(|| self.snapshots[&0].engine.clock(p))
    }

    /// Returns each property with its current verdict and the changes of that verdict.
    pub fn lanes(&self, language: Language) -> Vec<Lane<'_>> {
        let judged = self.now.monitors.iter().zip(self.verdicts(language));
        let lanes = judged.zip(&self.lanes).map(|((monitor, verdict), strip)| Lane {
            name: monitor.name(),
            title: monitor.title(),
            verdict,
            strip,
            history: monitor.history(),
        });
        lanes.collect()
    }

    /// Returns the verdict of each monitor at the current step.
    pub fn verdicts(&self, language: Language) -> Vec<Verdict> {
        let judge = |monitor: &dyn Monitor<P::Process>| {
            let verdict = monitor.verdict(&self.now.engine, language);
            let is_to_blame = verdict.status == Status::Violated && monitor.rests_on_rules();
            let flaws = self.flaws.iter().filter(|_| is_to_blame);
            flaws.fold(verdict, |Verdict { status, why, witness }, flaw| {
                let flaw = flaw.say(language);
                let why =
                    say!(language, "{why} Rule broken: {flaw}.", "{why}故意引入的缺陷：{flaw}。");
                Verdict { status, why, witness }
            })
        };
        self.now.monitors.iter().map(|monitor| judge(monitor.as_ref())).collect()
    }

    /// Returns the history of operations, if a monitor checks one. Times are steps.
    pub fn history(&self) -> Vec<OperationView> {
        let histories = self.now.monitors.iter().map(|monitor| monitor.history());
        histories.into_iter().find(|history| !history.is_empty()).unwrap_or_default()
    }

    /// Returns each property's name with the changes of its verdict: (first step, status).
    pub fn strips(&self) -> impl Iterator<Item = (&'static str, &[(u32, Status)])> {
        let named = self.now.monitors.iter().map(|monitor| monitor.name());
        named.zip(self.lanes.iter().map(Vec::as_slice))
    }

    /// The steps at which there are snapshots.
    pub fn snapshots(&self) -> impl Iterator<Item = u32> {
        self.snapshots.keys().copied()
    }

    pub fn step(&self) -> u32 {
        self.now.engine.steps()
    }

    /// True if there is no next step: nothing is pending or planned, or the run has reached a limit.
    pub fn is_over(&self) -> bool {
        self.is_at_limit()
            || self.now.engine.is_quiescent() && !self.plan.is_waiting(self.step() + 1)
    }

    fn is_at_limit(&self) -> bool {
        self.step() >= MAX_STEPS || self.now.engine.exceeded().is_some()
    }

    /// Returns the message to show if the memory limit ends the run at the current step.
    pub fn memory_limit(&self, language: Language) -> Option<String> {
        Some(limit::describe(self.now.engine.exceeded()?, self.step(), language))
    }

    /// Previews the next step, if there is one, by taking it on a copy of the current state.
    pub fn coming(&self) -> Option<Coming> {
        if self.is_over() {
            return None;
        }
        let mut next = self.now.clone();
        let step = self.step() + 1;
        let next_number = self.events.index.first(step);
        let listener = Listener { monitors: &mut next.monitors, step, next_number };
        let mut preview = Preview { listener, coming: None };
        take(&mut next.engine, &self.plan, &mut preview);
        let coming = preview.coming?;
        next.settle();
        let violates = next.statuses().zip(self.now.statuses()).any(|((_, after), (_, before))| {
            after == Status::Violated && before != Status::Violated
        });
        Some(Coming { violates, ..coming })
    }

    /// Takes one step. Returns false if there is none.
    pub fn advance(&mut self) -> bool {
        if self.is_at_limit() {
            return false;
        }
        let known = self.step() < self.events.last();
        let moved = if known { self.repeat() } else { self.explore() };
        if moved {
            self.now.settle();
            if !known {
                self.learn();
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
        self.events.pages.let_go();
        while self.step() < step && self.advance() {}
        self.step()
    }

    /// Discards the steps after the current one, and plans `action` as the next step. Injected
    /// faults stay, because they belong to the scenario.
    pub(super) fn diverge(&mut self, action: ActionOf<P>) {
        let step = self.step();
        // The last page will be appended to, so it must be in memory.
        self.log().record(step);
        self.events.truncate(step);
        self.recalled.take();
        self.lanes.iter_mut().for_each(|lane| lane.retain(|(at, _)| *at <= step));
        self.snapshots.retain(|&at, _| at <= step);
        self.plan.interventions.retain(|at, _| *at <= step);
        self.plan.interventions.insert(step + 1, action);
        self.checks.retain(|&at, _| at <= step);
    }

    /// Replays a step that is already logged. Only the monitors observe it.
    fn repeat(&mut self) -> bool {
        let step = self.step();
        let mut listener = Listener {
            monitors: &mut self.now.monitors,
            step: step + 1,
            next_number: self.events.index.first(step + 1),
        };
        take(&mut self.now.engine, &self.plan, &mut listener)
    }

    /// Takes a new step and logs it.
    fn explore(&mut self) -> bool {
        let step = self.step() + 1;
        let mut recorder =
            Recorder { events: &mut self.events, monitors: &mut self.now.monitors, step };
        take(&mut self.now.engine, &self.plan, &mut recorder)
    }

    /// Replays the steps of a page of the log that begins with `start`.
    pub(super) fn recall(&self, start: u32) -> Page<P::Process> {
        let before = self.snapshots.range(..start).next_back();
        let Some((&at, snapshot)) = before else {
            unreachable!("the first page is never let go, and of the start there is a snapshot")
        };
        let nearer = |engine: &Engine<_>| (at..start).contains(&engine.steps());
        let ended = self.recalled.take().filter(nearer);
        let mut engine = ended.unwrap_or_else(|| snapshot.engine.clone());
        let (index, step) = (&self.events.index, engine.steps());
        let page = Page::new(start, index.first(start));
        let mut reader = Reader { page, start, step, next_number: index.first(step + 1) };
        while !reader.page.is_full() && take(&mut engine, &self.plan, &mut reader) {}
        self.recalled.replace(Some(engine));
        reader.page
    }

    /// Updates verdicts, digests and snapshots after a new step.
    fn learn(&mut self) {
        let (step, digest) = (self.step(), self.now.engine.digest());
        self.events.index.seal(digest);
        let Moment { protocol, engine, .. } = &self.now;
        self.events
            .index
            .adopt_clock(|p| protocol.logical_clock(&engine.configuration().get(p)?.process));
        for (lane, (_, status)) in self.lanes.iter_mut().zip(self.now.statuses()) {
            if lane.last().is_none_or(|(_, last)| *last != status) {
                lane.push((step, status));
            }
        }
        if let Some(&expected) = self.checks.get(&step)
            && expected != digest as u16
            && self.mismatch.is_none()
        {
            let same_until = self.checks.range(..step).next_back().map_or(0, |(&at, _)| at);
            self.mismatch = Some(Mismatch { same_until, differs_at: step });
        }
        if step.is_multiple_of(self.stride)
            && self.now.engine.snapshot_size() <= MAX_SNAPSHOT_BYTES / 2
        {
            self.snapshots.insert(step, self.now.clone());
            self.thin_out();
        }
    }

    fn thin_out(&mut self) {
        let bytes = |snapshots: &BTreeMap<u32, Moment<P>>| -> u64 {
            snapshots.range(1..).map(|(_, moment)| moment.engine.snapshot_size()).sum()
        };
        while self.snapshots.len() > MAX_SNAPSHOTS || bytes(&self.snapshots) > MAX_SNAPSHOT_BYTES {
            self.stride *= 2;
            let stride = self.stride;
            self.snapshots.retain(|step, _| step.is_multiple_of(stride));
        }
    }
}

/// Takes one step: the planned intervention if there is one, otherwise the next scheduled event.
fn take<P: Process>(
    engine: &mut Engine<P>,
    plan: &Plan<P>,
    observer: &mut dyn Observer<P>,
) -> bool {
    let step = engine.steps() + 1;
    if let Some(action) = plan.at(step) {
        engine.act(action.clone(), observer);
        return true;
    }
    if engine.step(observer) {
        return true;
    }
    let waits = plan.is_waiting(step);
    if waits {
        engine.idle(observer);
    }
    waits
}

/// Passes an effect on to the monitors.
fn listen<P: Process>(monitors: &mut [Box<dyn Monitor<P>>], step: u32, what: &Performed<'_, P>) {
    match what {
        Performed::Output(p, output) => {
            monitors.iter_mut().for_each(|m| m.output(step, *p, output));
        }
        Performed::Sent { id, .. } => monitors.iter_mut().for_each(|m| m.sent(step, *id)),
        _ => {}
    }
}

fn hear<P: Process>(monitors: &mut [Box<dyn Monitor<P>>], step: u32, event: &Event<P>) {
    monitors.iter_mut().for_each(|m| m.began(event.process()));
    match event {
        Event::Deliver { id, to, .. } => {
            monitors.iter_mut().for_each(|m| m.delivered(step, *id, *to));
        }
        Event::Act(action) => {
            if let Action::Turn(group, _) = &**action {
                monitors.iter_mut().for_each(|m| group.iter().for_each(|p| m.turned(step, *p)));
            }
        }
        _ => {}
    }
}

struct Recorder<'a, P: Process> {
    events: &'a mut EventLog<P>,
    monitors: &'a mut [Box<dyn Monitor<P>>],
    step: u32,
}

impl<P: Process> Observer<P> for Recorder<'_, P> {
    fn event(&mut self, time: Time, event: &Event<P>) {
        hear(self.monitors, self.step, event);
        self.events.event(time, event);
    }

    fn performed(&mut self, what: Performed<'_, P>) -> u32 {
        listen(self.monitors, self.step, &what);
        self.events.performed(what)
    }
}

struct Listener<'a, P: Process> {
    monitors: &'a mut [Box<dyn Monitor<P>>],
    step: u32,
    next_number: u32,
}

impl<P: Process> Observer<P> for Listener<'_, P> {
    fn event(&mut self, _: Time, event: &Event<P>) {
        hear(self.monitors, self.step, event);
    }

    fn performed(&mut self, what: Performed<'_, P>) -> u32 {
        listen(self.monitors, self.step, &what);
        self.next_number += 1;
        self.next_number - 1
    }
}

/// An observer for [`Machine::coming`] that records a preview of the next step.
struct Preview<'a, P: Process> {
    listener: Listener<'a, P>,
    coming: Option<Coming>,
}

impl<P: Process> Observer<P> for Preview<'_, P> {
    fn event(&mut self, time: Time, event: &Event<P>) {
        let (message, timer) = match event {
            Event::Deliver { id, .. } => (Some(*id), None),
            Event::Fire { id, .. } => (None, Some(*id)),
            _ => (None, None),
        };
        let (process, matters) =
            (event.process(), !matches!(event, Event::Idle | Event::Refused(_)));
        self.coming = Some(Coming { time, message, timer, process, matters, violates: false });
        self.listener.event(time, event);
    }

    fn performed(&mut self, what: Performed<'_, P>) -> u32 {
        if let Some(coming) = &mut self.coming {
            match &what {
                Performed::Ignored(..) => coming.matters = false,
                Performed::Lost { id, .. } if coming.message == Some(*id) => coming.matters = false,
                Performed::CrashedHere(_) => coming.matters = true,
                _ => {}
            }
        }
        self.listener.performed(what)
    }
}

/// An observer that writes a page of replayed steps.
struct Reader<P: Process> {
    page: Page<P>,
    /// The first step of the page.
    start: u32,
    step: u32,
    next_number: u32,
}

impl<P: Process> Observer<P> for Reader<P> {
    fn event(&mut self, time: Time, event: &Event<P>) {
        self.step += 1;
        if self.step >= self.start {
            self.page.begin(Record { time, event: event.clone() });
        }
    }

    fn performed(&mut self, what: Performed<'_, P>) -> u32 {
        if self.step >= self.start {
            self.page.note(Happening::from(&what));
        }
        self.next_number += 1;
        self.next_number - 1
    }
}
