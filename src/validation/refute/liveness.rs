//! Checks liveness verdicts by simulating many possible futures (continuations) of a run.

use super::interventions::{RequestSpecs, TypedAction, changes_fault_model};
use super::{Budget, CheckAborted, FalseClaim, Machine, State, interventions};
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::Protocol;
use bivalent_engine::sim::{
    Action, KeyedRng, LinkQuality, LocalClock, ProcessId, ProcessStatus, RecoveredState, Recovery,
    RngStream, Schedule, Time, TimerId,
};
use bivalent_modelcheck::explore::{FaultCounts, ModelChecker, SearchStatus};
use bivalent_wire::overlays::overlay::OVERLAY_NAMES;
use bivalent_wire::property::{ASSUMPTIONS, TERMINATION};
use bivalent_wire::words::Language;
use std::cell::Cell;
use std::collections::BTreeMap;

/// The number of possible futures simulated for a liveness property that is not yet satisfied. One
/// that satisfies it is enough, but sometimes few do.
const PENDING_CONTINUATIONS: u32 = 2000;
/// For a property reported as impossible, every third of this many possible futures is simulated.
/// Checking more runs finds more bugs than simulating more futures of one run.
const IMPOSSIBLE_CONTINUATIONS: u32 = 34;
/// The number of simulated futures, counted from the first, in which no random faults are injected.
const GUIDED_CONTINUATIONS: u32 = 16;
/// The maximum number of random actions injected in one simulated future. Each is followed by fewer
/// than `MAX_STEPS_BETWEEN` steps.
const MAX_INTERVENTIONS: u32 = 12;
const MAX_STEPS_BETWEEN: u32 = 5;
/// After all faults are healed, a simulated future runs `ROUNDS` batches of `STEPS_PER_ROUND`
/// steps. Between batches every process gets a client request.
const STEPS_PER_ROUND: u32 = 500;
const ROUNDS: u32 = 3;
/// The steps for which some simulated futures keep their faults after disks are lost.
const STEPS_BEFORE_HEALING: u32 = 100;
/// Each node of an overlay runs its maintenance tasks `MAINTENANCE_ROUNDS` times, and each task is
/// followed by at most `STEPS_PER_TASK` steps.
const MAINTENANCE_ROUNDS: u32 = 6;
const STEPS_PER_TASK: u32 = 30;
/// The interval, in steps, at which some simulated futures reboot all processes.
const REBOOT_INTERVAL: u32 = 50;
/// Some simulated futures send the same request to most processes for a multiple of this many
/// steps.
const REPEATED_REQUEST_STEPS: u32 = 40;
/// The number of undisturbed steps within which a run must make the progress that a monitor
/// guarantees.
const MAX_STEPS_TO_PROGRESS: u32 = 30_000;

/// The number of states that the model checker visits to confirm that a property can no longer be
/// satisfied. This is exhaustive for small runs.
const MAX_STATES: usize = 3000;
const STATES_PER_BATCH: usize = 100;
const FAULTS: FaultCounts = FaultCounts { crashes: 1, timeouts: 1, duplicates: 1, byzantine: 0 };

/// The oracle for liveness verdicts. It remembers each property's previous status.
pub struct LivenessOracle<'a> {
    /// True if the algorithm is as published, without an injected bug.
    is_correct: bool,
    inputs: RequestSpecs,
    budget: &'a Budget<'a>,
    previous: BTreeMap<&'static str, VerdictStatus>,
}

impl<'a> LivenessOracle<'a> {
    pub fn new(is_correct: bool, inputs: RequestSpecs, budget: &'a Budget<'a>) -> Self {
        Self { is_correct, inputs, budget, previous: BTreeMap::new() }
    }

    /// Tries to refute the liveness verdicts of the current step.
    pub fn check_step(&mut self, machine: &Machine) -> Result<(), CheckAborted> {
        for (property, status) in machine.state().statuses() {
            let before = self.previous.insert(property, status);
            let asked =
                matches!(machine.log().intervention(machine.step()), Some(Action::Input(..)));
            if property == TERMINATION
                && before == Some(VerdictStatus::Holds)
                && status != VerdictStatus::Holds
                && !asked
            {
                let description =
                    format!("{property} held one step before, and is {}", status.name());
                return Err(FalseClaim { claim: "a final verdict", description }.into());
            }
            if status == VerdictStatus::Impossible && before != Some(VerdictStatus::Impossible) {
                self.check_impossible(machine, property)?;
            }
        }
        Ok(())
    }

    /// Tries to refute the liveness verdicts of the last step.
    pub fn check_last_step(&self, machine: &Machine) -> Result<(), CheckAborted> {
        for (property, status) in machine.state().statuses() {
            if status == VerdictStatus::Impossible {
                self.check_impossible(machine, property)?;
            }
        }
        if !self.is_correct {
            return Ok(());
        }
        let now = machine.state();
        let is = |property, wanted| status(now, property) == Some(wanted);
        if is(ASSUMPTIONS, VerdictStatus::Holds) && !is(TERMINATION, VerdictStatus::Holds) {
            let Some(mut run_state) = with_single_monitor(now, TERMINATION) else { return Ok(()) };
            let mut steps = 0;
            while steps < MAX_STEPS_TO_PROGRESS && !is_satisfied(&run_state) && run_state.step() {
                self.budget.spend(1)?;
                steps += 1;
            }
            if !is_satisfied(&run_state) {
                let description =
                    format!("progress is promised, and {steps} steps later nothing has come");
                return Err(FalseClaim { claim: "a promise", description }.into());
            }
        }
        // A process that will crash during its next event does not count as failed yet.
        let engine = machine.engine();
        let is_doomed =
            engine.configuration().process_ids().any(|p| engine.planned_crash(p).is_some());
        if is_doomed || is(ASSUMPTIONS, VerdictStatus::Impossible) {
            return Ok(());
        }
        self.check_still_satisfiable(now, PENDING_CONTINUATIONS)
    }

    /// Checks that each liveness property that is not yet satisfied holds in at least one of
    /// `count` simulated futures.
    pub fn check_still_satisfiable(&self, now: &State, count: u32) -> Result<(), CheckAborted> {
        // Timeliness can depend on the distances between processes, which no continuation here changes.
        let is_pending =
            |(property, status): &_| *status == VerdictStatus::Pending && *property != ASSUMPTIONS;
        for (property, _) in now.statuses().filter(is_pending) {
            if self.find_continuation(now, property, 0..count, VerdictStatus::Pending)?.is_none() {
                let description =
                    format!("{property} is pending, and holds in none of {count} continuations");
                return Err(FalseClaim { claim: "pending", description }.into());
            }
        }
        Ok(())
    }

    fn check_impossible(
        &self,
        machine: &Machine,
        property: &'static str,
    ) -> Result<(), CheckAborted> {
        let now = machine.state();
        if property == TERMINATION
            && let Some(mut search) = ModelChecker::for_liveness_goal(now, FAULTS, false)
        {
            for _ in 0..MAX_STATES / STATES_PER_BATCH {
                self.budget.spend(STATES_PER_BATCH as u32)?;
                if let SearchStatus::Violation(_) = search.advance(STATES_PER_BATCH) {
                    let description =
                        format!("{property} is called impossible, and a search found how it comes");
                    return Err(FalseClaim { claim: "impossible", description }.into());
                }
            }
        }
        // The model checker issues no client requests, and some runs are too large for it.
        let continuations = (0..IMPOSSIBLE_CONTINUATIONS).step_by(3);
        let found =
            self.find_continuation(now, property, continuations, VerdictStatus::Impossible)?;
        let Some(continuation) = found else { return Ok(()) };
        let properties = machine.properties(Language::English);
        let why = properties.into_iter().find(|it| it.name == property).map(|it| it.verdict.why);
        let description =
            format!("{property} is called impossible, and comes on way {continuation}: {why:?}");
        Err(FalseClaim { claim: "impossible", description }.into())
    }

    /// Simulates the futures numbered by `continuations` and returns the first in which `property`
    /// holds at some step.
    fn find_continuation(
        &self,
        now: &State,
        property: &str,
        continuations: impl Iterator<Item = u32>,
        verdict: VerdictStatus,
    ) -> Result<Option<u32>, CheckAborted> {
        let Some(now) = with_single_monitor(now, property) else { return Ok(None) };
        if OVERLAY_NAMES.contains(&now.protocol().info().name) {
            // An overlay's convergence is about maintenance once membership stops changing. Nodes
            // that leave and join again could repair any state.
            let is_impossible = verdict == VerdictStatus::Impossible;
            let converges = converges_by_maintenance(now.clone(), self.inputs, !is_impossible);
            if converges || is_impossible {
                return Ok(converges.then_some(0));
            }
        }
        for continuation in continuations {
            self.budget.spend(ROUNDS * STEPS_PER_ROUND)?;
            if try_continuation(&now, self.inputs, continuation, verdict) {
                return Ok(Some(continuation));
            }
        }
        Ok(None)
    }
}

/// Returns the status of a property, if it is monitored.
pub fn status(run_state: &State, property: &str) -> Option<VerdictStatus> {
    let monitor = run_state.monitors().iter().find(|monitor| monitor.name() == property)?;
    Some(monitor.status(run_state.engine()))
}

/// Returns a copy of the state in which only `property` is monitored, which makes steps faster.
pub fn with_single_monitor(run_state: &State, property: &str) -> Option<State> {
    let monitor = run_state.monitors().iter().find(|monitor| monitor.name() == property)?;
    Some(run_state.with_only_monitor(monitor.clone()))
}

/// True if the only monitored property is satisfied.
fn is_satisfied(run_state: &State) -> bool {
    run_state.monitors().first().is_some_and(|monitor| {
        let is_awaited = monitor.is_goal_reached();
        is_awaited.unwrap_or_else(|| monitor.status(run_state.engine()) == VerdictStatus::Holds)
    })
}

pub fn apply_if_possible(run_state: &mut State, intervention: &Action) {
    if let Some(action) = interventions::to_typed_action(run_state.protocol(), intervention) {
        try_action(run_state, action);
    }
}

/// Applies an action. Returns false if it is not possible.
fn try_action(run_state: &mut State, action: TypedAction) -> bool {
    let is_possible = run_state.engine().check_action(&action).is_ok();
    if is_possible {
        run_state.intervene(action);
    }
    is_possible
}

/// Simulates one future that the failure model allows. Returns true if the only monitored property
/// holds at some step.
///
/// If `verdict` is `Pending`, it is enough that each process that is waiting now is served, even if
/// others are waiting by then.
///
/// No process fails permanently in that future, since liveness would then hold for it vacuously. If
/// a protocol has Byzantine faults, losing the disk counts as one.
fn try_continuation(
    now: &State,
    inputs: RequestSpecs,
    continuation: u32,
    verdict: VerdictStatus,
) -> bool {
    let mut run_state = now.clone();
    let start = u64::from(now.engine().step_count());
    let mut rng = KeyedRng::keyed(continuation.into(), RngStream::Workload, 8, start);
    let has_byzantine_faults = !now.engine().configuration().byzantine_behaviours().is_empty();
    let before = stopped_count(now);
    let waiting = |run_state: &State| run_state.monitors()[0].waiting_processes();
    let unserved = Cell::new(
        Some(waiting(now)).filter(|it| verdict == VerdictStatus::Pending && !it.is_empty()),
    );
    let goal_reached = |run_state: &State| {
        unserved.update(|it| it.map(|it| it.intersection(waiting(run_state))));
        (is_satisfied(run_state) || unserved.get().is_some_and(|it| it.is_empty()))
            && stopped_count(run_state) == before
    };
    if continuation / 8 % 2 == 1 {
        drop_messages_of_stopped(&mut run_state);
    }
    let interventions =
        if continuation < GUIDED_CONTINUATIONS { 0 } else { rng.below(MAX_INTERVENTIONS) };
    for _ in 0..interventions {
        let intervention = interventions::random_possible_action(&run_state, inputs, &mut rng);
        let engine = run_state.engine();
        let mut all = engine.configuration().process_ids();
        let is_amnesia = all.any(|p| engine.crash_semantics_of(p).recovery == Recovery::Amnesia);
        let forgets = |intervention: &Action| match intervention {
            Action::Recover(_, memory) => is_amnesia || *memory == Some(RecoveredState::Nothing),
            _ => false,
        };
        let is_allowed =
            |it: &Action| !(changes_fault_model(it) || has_byzantine_faults && forgets(it));
        if let Some(intervention) = intervention.filter(is_allowed) {
            apply_if_possible(&mut run_state, &intervention);
        }
        for _ in 0..rng.below(MAX_STEPS_BETWEEN) {
            run_state.step();
        }
        if goal_reached(&run_state) {
            return true;
        }
    }
    if continuation % 8 == 7 && !has_byzantine_faults {
        restart_with_empty_disks(&mut run_state, &mut rng, continuation / 8);

        // A partition can keep the restarted processes from hearing one that would block them.
        if continuation % 32 == 15 {
            for _ in 0..STEPS_BEFORE_HEALING {
                run_state.step();
            }
        }
    }
    heal_all(&mut run_state);
    // In every second continuation messages arrive before any timer fires, and in half of them all
    // coins show the same side.
    let is_prompt = continuation % 2 == 1;
    let coin = (continuation / 2 % 2 == 1).then_some(continuation / 4 % 2);
    // Without client requests, further rounds seldom satisfy a property that is reported as
    // impossible.
    let rounds = if verdict == VerdictStatus::Impossible && inputs.is_empty() { 1 } else { ROUNDS };
    for round in 0..rounds {
        if stopped_count(&run_state) > before {
            return false;
        }
        for step in 0..STEPS_PER_ROUND {
            if goal_reached(&run_state) {
                return true;
            }
            // A process that crashes abandons its current operation.
            if continuation % 8 == 3 && step % REBOOT_INTERVAL == 0 {
                reboot(&mut run_state);
            }
            // A process that keeps getting a simple request has no time for its own workload.
            if [4, 9].contains(&(continuation % 16))
                && step < REPEATED_REQUEST_STEPS * (1 + continuation / 16 % 8)
            {
                request_at_most_processes(&mut run_state, inputs, continuation / 16, &mut rng);
            }
            coin.iter().for_each(|side| force_coins(&mut run_state, *side));
            // Some processes are served only while they lead.
            let favoured = unserved.get().filter(|_| continuation % 16 == 13);
            let is_quiet = run_state.engine().configuration().buffer.iter().next().is_none();
            let favoured = favoured.and_then(|it| it.iter().next()).filter(|_| is_quiet);
            let moved = is_prompt && deliver_oldest(&mut run_state)
                || favoured.is_some_and(|p| fire_timer(&mut run_state, p, &mut rng))
                || run_state.step();
            if !moved {
                break;
            }
        }
        if round + 1 < rounds {
            for p in run_state.engine().configuration().process_ids() {
                if let Some(request) = interventions::random_request(inputs, p.0, &mut rng) {
                    apply_if_possible(&mut run_state, &request);
                }
            }
        }
    }
    goal_reached(&run_state)
}

/// Runs an overlay's maintenance on timely links, after healing all faults if `heals` is true.
/// Returns true if the only monitored property holds at some step.
fn converges_by_maintenance(mut run_state: State, inputs: RequestSpecs, heals: bool) -> bool {
    if heals {
        heal_all(&mut run_state);
    }
    apply_if_possible(&mut run_state, &Action::SetSchedule(Schedule::Timed));
    apply_if_possible(&mut run_state, &Action::SetLink(None, LinkQuality::default()));
    let tasks = inputs.iter().filter(|it| it.number.is_none());
    let tasks = tasks.filter(|it| !["join", "leave"].contains(&it.name));
    let count = run_state.engine().configuration().process_count();
    for p in (0..count).cycle().take((MAINTENANCE_ROUNDS * count) as usize) {
        for task in tasks.clone() {
            apply_if_possible(&mut run_state, &Action::Input(ProcessId(p), task.name.to_owned()));
            for _ in 0..STEPS_PER_TASK {
                if is_satisfied(&run_state) {
                    return true;
                }
                if !run_state.step() {
                    break;
                }
            }
        }
    }
    is_satisfied(&run_state)
}

/// Sends the same request to almost all processes.
fn request_at_most_processes(
    run_state: &mut State,
    inputs: RequestSpecs,
    nth: u32,
    rng: &mut KeyedRng,
) {
    let Some(form) = inputs.get(nth as usize % inputs.len().max(1)) else { return };
    let number = form.number.map_or_default(|_| ".0");
    for p in run_state.engine().configuration().process_ids().filter(|_| rng.below(8) > 0) {
        apply_if_possible(run_state, &Action::Input(p, format!("{}{number}", form.name)));
    }
}

/// Crashes and recovers every process that can recover, keeping its disk.
fn reboot(run_state: &mut State) {
    for p in run_state.engine().configuration().process_ids() {
        apply_if_possible(run_state, &Action::Resume(p));
        if run_state.engine().crash_semantics_of(p).recovery != Recovery::Never {
            apply_if_possible(run_state, &Action::Crash(p));
        }
        apply_if_possible(run_state, &Action::Recover(p, Some(RecoveredState::Stable)));
    }
}

/// Restarts processes with an empty disk: either all that can recover, dropping all messages in
/// transit, or a random subset, keeping the oldest messages.
fn restart_with_empty_disks(run_state: &mut State, rng: &mut KeyedRng, nth: u32) {
    let all = || run_state.engine().configuration().process_ids();
    let can_return = |p: &ProcessId| {
        let is_down =
            run_state.engine().configuration().state_of(*p).status == ProcessStatus::Crashed;
        is_down || run_state.engine().crash_semantics_of(*p).recovery != Recovery::Never
    };
    let mut who: Vec<ProcessId> = all().filter(can_return).collect();
    let mut kept = 0;
    if nth.is_multiple_of(2) {
        who.retain(|_| rng.chance(500));
        kept = rng.below(run_state.engine().configuration().buffer.iter().count() as u32 + 1);
    }
    for &p in &who {
        apply_if_possible(run_state, &Action::Resume(p));
        apply_if_possible(run_state, &Action::Crash(p));
    }
    let engine = run_state.engine();
    let messages = engine.configuration().buffer.iter();
    let mut messages: Vec<_> =
        messages.map(|(key, envelope)| (engine.delivery_state(key).sent, envelope.id)).collect();
    messages.sort_unstable();
    let newer = messages.into_iter().skip(kept as usize);
    newer.for_each(|(_, id)| apply_if_possible(run_state, &Action::Drop(id)));
    who.iter().for_each(|&p| {
        apply_if_possible(run_state, &Action::Recover(p, Some(RecoveredState::Nothing)))
    });
}

/// Drops the messages of permanently crashed processes, since their receivers might wait for more
/// from them.
fn drop_messages_of_stopped(run_state: &mut State) {
    let configuration = run_state.engine().configuration();
    let is_dead = |p: ProcessId| configuration.state_of(p).status == ProcessStatus::Stopped;
    let messages = configuration.buffer.iter().map(|(_, envelope)| envelope.id);
    let lost: Vec<_> = messages.filter(|id| is_dead(id.from)).collect();
    lost.into_iter().for_each(|id| apply_if_possible(run_state, &Action::Drop(id)));
}

/// Makes every coin flip that a process is waiting for come out as `side`.
fn force_coins(run_state: &mut State, side: u32) {
    for p in run_state.engine().configuration().process_ids() {
        try_action(run_state, Action::Choose(p, side));
    }
}

/// Returns the number of permanently crashed processes.
fn stopped_count(run_state: &State) -> usize {
    let configuration = run_state.engine().configuration();
    let is_stopped = |p: &ProcessId| configuration.state_of(*p).status == ProcessStatus::Stopped;
    configuration.process_ids().filter(is_stopped).count()
}

/// Delivers the oldest message in transit. Returns false if that is not possible.
fn deliver_oldest(run_state: &mut State) -> bool {
    let engine = run_state.engine();
    let in_transit = engine.configuration().buffer.iter();
    let first =
        in_transit.min_by_key(|(key, envelope)| (engine.delivery_state(*key).sent, envelope.id));
    let action = first.map(|(_, envelope)| Action::Deliver(envelope.id));
    action.is_some_and(|it| try_action(run_state, it))
}

/// Fires a random timer of `p`. Returns false if that is not possible.
fn fire_timer(run_state: &mut State, p: ProcessId, rng: &mut KeyedRng) -> bool {
    let timers = &run_state.engine().configuration().state_of(p).timers;
    let timer = timers.get(rng.below(timers.len().max(1) as u32) as usize);
    let action = timer.map(|it| Action::Fire(TimerId { process: p, nth: it.nth }));
    action.is_some_and(|it| try_action(run_state, it))
}

/// Heals all faults: makes the network reliable and timely, stops clock drift and brings back the
/// processes.
pub fn heal_all(run_state: &mut State) {
    let engine = run_state.engine();
    let network = engine.network();
    let reliable = LinkQuality::default();
    let mut interventions = vec![
        Action::HealAll,
        Action::SetLink(None, reliable),
        Action::Slow(None, Time(0)),
        Action::SetSchedule(Schedule::Timed),
    ];
    interventions.extend(network.links.keys().map(|link| Action::SetLink(Some(*link), reliable)));
    interventions
        .extend(network.link_extra_latency.keys().map(|link| Action::Slow(Some(*link), Time(0))));
    let drifting = engine.configuration().process_ids().filter(|p| engine.clock(*p).drift != 0);
    interventions.extend(drifting.map(|p| Action::SetClock(p, LocalClock::default())));
    let in_transit = engine.configuration().buffer.iter();
    let held = in_transit.filter(|(key, _)| engine.delivery_state(*key).held);
    interventions.extend(held.map(|(_, envelope)| Action::Release(envelope.id)));
    interventions.iter().for_each(|intervention| apply_if_possible(run_state, intervention));
    recover_all(run_state);
}

/// Resumes or recovers every process that can come back.
pub fn recover_all(run_state: &mut State) {
    for p in run_state.engine().configuration().process_ids() {
        if run_state.engine().configuration().state_of(p).status != ProcessStatus::Up {
            apply_if_possible(run_state, &Action::Resume(p));
            apply_if_possible(run_state, &Action::Recover(p, Some(RecoveredState::Stable)));
        }
    }
}
