//! Tests that the search covers the simulator.
//!
//! Random runs of the simulator take the interventions that a tick claims. The search without
//! reductions must visit each of their states. Every reduction must find such a state too, by a
//! run that the simulator repeats. The two share the states that a crash inside a step leaves, so
//! `interrupted.rs` has CPython judge those.

use bivalent::check::{Monitor, PropertyVerdict, SearchTraits, VerdictStatus};
use bivalent::explore::{FaultCounts, ModelChecker, Reductions, SearchStatus, max_faults};
use bivalent::phrase;
use bivalent::protocols::cases::CASES;
use bivalent::protocols::python::Python;
use bivalent::protocols::python::messages::Output;
use bivalent::protocols::python::process::ScriptProcess;
use bivalent::run::{RunState, TimeMachine};
use bivalent::session::Link;
use bivalent::sim::{
    Action, CrashRetention, GlobalState, KeyedRng, LocalState, Process, ProcessId, Recovery,
    SystemModel, Time, TimerId, Timing, digest_of,
};
use bivalent::wire::ActionKind;
use bivalent::wire::link::fragment::pack;
use bivalent::words::{Language, Phrase};
use bivalent_portfolio::tuning::MAX_REDUCTION_BYTES;
use bivalent_testing::sample_size;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};

type Run = RunState<Python>;

/// The declarations and the link's parameters of each system model that is tried.
const MODELS: [(&str, &str); 16] = [
    ("", ""),
    ("", "&crashes=stop"),
    ("", "&crashes=stop.lost.lost.lost"),
    ("", "&crashes=stable.lost.lost.lost"),
    ("", "&crashes=stable.kept.kept.kept"),
    ("", "&fifo=1&crashes=amnesia"),
    ("links: assume = 'reliable'\ncrashes: assume = 1", ""),
    ("links: assume = 'reliable'\ncrashes: assume = 1", "&late-start=on"),
    ("links: assume = 'reliable'\ncrashes: assume = 1", "&crashes=stable"),
    ("links: assume = 'reliable'\ncrashes: assume = 2, 'recover'", ""),
    ("links: assume = 'fifo', 'reliable'\ncrashes: assume = 1", ""),
    ("links: assume = 'fifo', 'reliable'\ncrashes: assume = 1, 'recover'", ""),
    ("links: assume = 'fifo', 'reliable', 'duplicating'\ncrashes: assume = 1, 'amnesia'", ""),
    ("links: assume = 'fifo', 'lossy'\ncrashes: assume = 1, 'recover'\ncorrect: assume = 1", ""),
    ("links: assume = 'reliable'\ntimers: assume = 'on time'\ncrashes: assume = 1", ""),
    ("links: assume = 'reliable'\ntimers: assume = 'on time'\ncrashes: assume = 1, 'recover'", ""),
];

/// The models in which the time of a restart matters.
const TIMED_MODELS: [(&str, &str); 4] = [
    ("crashes: assume = 1, 'recover'", ""),
    ("crashes: assume = 2, 'recover'", ""),
    ("crashes: assume = 1, 'recover'", "&crashes=stable.kept.kept.lost"),
    ("crashes: assume = 1, 'recover'", "&crashes=stable.lost.kept.kept"),
];

/// The milliseconds that a run may let pass between two events.
const WAITS: [u64; 3] = [5, 15, 35];

/// The kind of property that the probe stands for, which selects the model of the search.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Kind {
    Safety,
    /// A safety property that reads `p.crashed`.
    SafetyWithCrashes,
    /// A goal that is missed by a run which ends in the target.
    Liveness,
}

/// A monitor that sees the variables and the disk of every process.
#[derive(Clone)]
struct Probe {
    kind: Kind,
    /// False under amnesia. A restart that crashes before it does anything empties the disk alone,
    /// which the next restart would do anyway. The variables on disk are seen in any case.
    sees_disks: bool,
    views: BTreeMap<ProcessId, u128>,
    target: Option<u128>,
    /// The states that this monitor and its clones have seen.
    seen: Arc<Mutex<BTreeSet<u128>>>,
}

impl Probe {
    fn new(run: &Run, kind: Kind, target: Option<u128>) -> Self {
        let sees_disks =
            run.engine().crash_semantics_of(ProcessId(0)).recovery != Recovery::Amnesia;
        let mut probe =
            Self { kind, sees_disks, views: BTreeMap::new(), target, seen: Arc::default() };
        let all = run.engine().configuration();
        for p in all.process_ids() {
            probe.views.insert(p, probe.view(all.state_of(p).local_state()));
        }
        probe.seen.lock().expect("no test has panicked").insert(probe.fingerprint());
        probe
    }

    fn view(&self, state: LocalState<'_, ScriptProcess>) -> u128 {
        let process = &state.process.inner;
        let variables = process.program().variables.iter().zip(process.variables());
        // The compiler's own variables hold the tasks, which no property can read.
        let named = variables.filter(|(it, _)| !it.is_generated);
        let values: Vec<_> = named.map(|(_, value)| value).collect();
        let disk = self.sees_disks.then_some(state.stable);
        digest_of(&(values, disk, self.kind != Kind::Safety && state.status.is_down()))
    }

    fn is_at_target(&self) -> bool {
        self.target == Some(self.fingerprint())
    }
}

impl Monitor<ScriptProcess> for Probe {
    fn property(&self) -> (&'static str, Phrase) {
        ("probe", phrase!("probe", "probe"))
    }

    fn on_state(&mut self, _: u32, p: ProcessId, state: LocalState<'_, ScriptProcess>) {
        self.views.insert(p, self.view(state));
        self.seen.lock().expect("no test has panicked").insert(self.fingerprint());
    }

    fn input_digest(&self, _: &[Output], state: LocalState<'_, ScriptProcess>) -> Option<u128> {
        Some(self.view(state))
    }

    fn is_violated(&self) -> Option<bool> {
        Some(self.kind != Kind::Liveness && self.is_at_target())
    }

    fn is_goal_reached(&self) -> Option<bool> {
        self.must_hold_eventually().then(|| !self.is_at_target())
    }

    fn must_hold_eventually(&self) -> bool {
        self.kind == Kind::Liveness
    }

    fn search_traits(&self) -> SearchTraits {
        let reads_crashes = self.kind == Kind::SafetyWithCrashes;
        SearchTraits { reads_crashes, ..SearchTraits::default() }
    }

    fn verdict(&self, _: &dyn GlobalState<ScriptProcess>, _: Language) -> PropertyVerdict {
        PropertyVerdict { status: VerdictStatus::Holds, why: String::new(), witness: Vec::new() }
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&self.views)
    }
}

fn system_model(run: &Run) -> SystemModel {
    run.engine().configuration().state_of(ProcessId(0)).process.system_model()
}

/// Returns the interventions that the assumptions allow, besides those of `budget` that are spent.
fn claimed_actions(run: &Run, budget: FaultCounts) -> Vec<Action> {
    let (model, all) = (system_model(run), run.engine().configuration());
    let mut actions = Vec::new();
    for p in all.process_ids() {
        let state = all.state_of(p);
        if budget.crashes > 0 && state.process.may_crash() {
            actions.push(Action::Crash(p));
            actions.extend((0..5).map(|effects| Action::CrashDuring(p, effects)));
            if model.crashes.is_none_or(|it| it.recovers) {
                actions.extend((0..5).map(|effects| Action::CrashDuringRestart(p, effects)));
            }
        }
        if model.crashes.is_none_or(|it| it.recovers) {
            actions.push(Action::Recover(p, None));
        }
        let options = state.choices.first().copied().unwrap_or(0);
        actions.extend((0..options).map(|option| Action::Choose(p, option)));
    }

    // A random choice belongs to the step that makes it. Only the simulator keeps timers on time.
    let is_choosing = all.process_ids().any(|p| !all.state_of(p).choices.is_empty());
    if is_choosing {
        return actions;
    }
    if model.timing == Timing::OnTime {
        let may_wait = all.buffer.iter().all(|(_, it)| {
            let keeps_messages = run.engine().crash_semantics().inbound == CrashRetention::Kept;
            keeps_messages && all.state_of(it.to).status.is_down()
        });
        actions.extend(WAITS.iter().filter(|_| may_wait).map(|it| Action::Wait(Time::millis(*it))));
        return actions;
    }
    for process in all.process_ids().filter(|_| budget.timeouts > 0) {
        let timers = all.state_of(process).timers.iter();
        actions.extend(timers.map(|it| Action::Fire(TimerId { process, nth: it.nth })));
    }
    for (_, envelope) in all.buffer.iter() {
        actions.extend([(); 3].map(|()| Action::Deliver(envelope.id)));
        actions.extend((model.loss != Some(false)).then_some(Action::Drop(envelope.id)));
        actions.extend((budget.duplicates > 0).then_some(Action::Duplicate(envelope.id)));
    }
    actions
}

/// A state of the simulator.
struct Reached {
    /// The actions that lead to it. `step` is the simulator's own next step.
    actions: Vec<String>,
    has_ended: bool,
}

/// Plays a random run, and enters its states.
fn play(start: &Run, search: &Search, rng: &mut KeyedRng, states: &mut BTreeMap<u128, Reached>) {
    let (mut run, mut left, mut actions) = (start.clone(), search.budget, Vec::new());
    let is_on_time = system_model(start).timing == Timing::OnTime;
    for _ in 0..search.max_steps {
        let typed = |action: Action| action.try_map_input(|_| Err(())).expect("it is no request");
        let mut possible = claimed_actions(&run, left);
        possible.retain(|it| run.engine().check_action(&typed(it.clone())).is_ok());
        // Most runs save their crash for a later step.
        if rng.chance(700) {
            possible.retain(|it| it.kind() != Some(ActionKind::Crash));
        }

        if is_on_time && (possible.is_empty() || rng.chance(500)) {
            run.step();
            actions.push("step".to_owned());
        } else if !possible.is_empty() {
            let action = rng.pick(&possible).clone();
            match action {
                _ if action.kind() == Some(ActionKind::Crash) => left.crashes -= 1,
                Action::Fire(_) => left.timeouts -= 1,
                Action::Duplicate(_) => left.duplicates -= 1,
                _ => {}
            }
            actions.push(action.to_string());
            run.intervene(typed(action));
        }

        let recovers = system_model(start).crashes.is_none_or(|it| it.recovers);
        let all = run.engine().configuration();
        let awaits_restart =
            recovers && all.process_ids().any(|p| all.state_of(p).status.is_down());
        let has_ended = run.engine().is_quiescent() && !awaits_restart;
        let state = Probe::new(&run, search.kind, None).fingerprint();
        if states.get(&state).is_none_or(|known| has_ended && !known.has_ended) {
            states.insert(state, Reached { actions: actions.clone(), has_ended });
        }
    }
}

/// The limits of one comparison.
struct Search {
    kind: Kind,
    budget: FaultCounts,
    max_steps: usize,
    max_states: usize,
}

/// The numbers of comparisons that have had a result.
#[derive(Debug, Default)]
struct Counts {
    searches: usize,
    /// The searches that have visited all their states. Only those can miss one of the simulator.
    finished: usize,
    visited: usize,
    found: usize,
    found_with_reduction: usize,
}

/// Compares the search of a program with random runs, and returns the first difference.
fn compare(link: &str, mut search: Search, seed: u64, counts: &mut Counts) -> Result<(), String> {
    let scenario = Link::read(link).expect("it is a link").scenario;
    let machine = TimeMachine::new(Python, &scenario).expect("the scenario runs");
    let start = machine.state().with_monitors(Vec::new());
    let max = max_faults(&start);
    search.budget.crashes = search.budget.crashes.min(max.crashes);
    search.budget.duplicates = search.budget.duplicates.min(max.duplicates);
    let model = system_model(&start);
    if search.kind == Kind::Liveness && model.loss != Some(false) {
        search.kind = Kind::SafetyWithCrashes;
    }

    let (mut states, rng) = (BTreeMap::new(), &mut KeyedRng::new(seed, 1));
    for _ in 0..sample_size(60, 200) {
        play(&start, &search, rng, &mut states);
    }
    let Search { kind, budget, max_states, .. } = search;
    let new_search = |probe: &Probe| {
        let start = start.with_only_monitor(Box::new(probe.clone()));
        ModelChecker::new(&start, budget, false).expect("it has a property")
    };
    let fail = |what: &str, state: &Reached| {
        Err(format!("{what} with {kind:?}, {budget:?}: {}", state.actions.join(";")))
    };

    let probe = Probe::new(&start, kind, None);
    let is_exhausted = new_search(&probe).advance(max_states) == SearchStatus::Exhausted;
    counts.searches += 1;
    counts.finished += usize::from(is_exhausted);
    let seen = probe.seen.lock().expect("no test has panicked").clone();
    let missed = states.iter().filter(|(state, _)| is_exhausted && !seen.contains(state));
    if let Some((_, state)) = missed.min_by_key(|(_, state)| state.actions.len()) {
        return fail("not visited", state);
    }
    states.retain(|state, _| seen.contains(state));
    counts.visited += states.len();

    // The states after a crash inside a step are the rarest.
    states.remove(&probe.fingerprint());
    let mut targets: Vec<_> = states.iter().collect();
    targets.retain(|(_, it)| kind != Kind::Liveness || it.has_ended);
    targets.sort_by_key(|(_, it)| !it.actions.iter().any(|it| it.starts_with("crashduring")));

    // A reduction that exceeds its limits would do so for every target, and takes long to find that out.
    let mut is_reducible = true;
    for (target, state) in targets.into_iter().take(sample_size(2, 8)) {
        let all = Reductions { merging: true, symmetry: true, order: true };
        for reductions in [Reductions::NONE, Reductions::MERGING, all] {
            let mut search = new_search(&Probe::new(&start, kind, Some(*target)));
            if reductions != Reductions::NONE {
                if is_reducible {
                    search = search.with_memory_limit(MAX_REDUCTION_BYTES);
                    search.apply_reductions(reductions, max_states);
                }
                is_reducible = search.reductions() != Reductions::NONE;
                if !is_reducible {
                    break;
                }
            }
            match search.advance(max_states) {
                SearchStatus::InProgress => continue,
                SearchStatus::Exhausted => {
                    return fail(&format!("missed by {reductions:?}"), state);
                }
                SearchStatus::Violation(end) if search.counterexample_to(end).is_none() => {
                    return fail(&format!("no replay by {reductions:?}"), state);
                }
                SearchStatus::Violation(_) => {}
            }
            counts.found += 1;
            counts.found_with_reduction += usize::from(reductions != Reductions::NONE);
        }
    }
    Ok(())
}

/// Returns a program whose processes mix messages, timers and disk writes in a few steps.
fn random_program(rng: &mut KeyedRng) -> String {
    let mut source = "x = 0\nsteps = 0\nd: disk = 0\n".to_owned();
    source += "def on_start():\n    x = d\n    send(1 - me, 'a', me)\n";
    source += *rng.pick(&[
        "",
        "    d = (d + 1) % 3\n",
        "    set_timer('t', 100)\n",
        "    x = choice([0, 1])\n",
    ]);
    for handler in ["a(sender, v)", "t()"] {
        source += &format!("def on_{handler}:\n    if steps == 2:\n        return\n");
        source += "    steps += 1\n";
        let value = if handler.contains('v') { "v" } else { "2" };
        for _ in 0..3 + rng.below(2) {
            let statement = match rng.below(12) {
                0..=2 => format!("d = (d + {value} + 1) % 3"),
                3 | 4 => format!("x = (x + d + {value}) % 3"),
                5..=7 => "send(1 - me, 'a', x)".to_owned(),
                8 => "send(me, 'a', d)".to_owned(),
                9 => format!("set_timer('t', 100, {})", rng.pick(&[100, 200])),
                10 => (*rng.pick(&["cancel_timer('t')", "log(x)"])).to_owned(),
                _ => "x = choice([0, 1])".to_owned(),
            };
            source += &match rng.below(4) {
                p @ 0..=1 => format!("    if me == {p}:\n        {statement}\n"),
                _ => format!("    {statement}\n"),
            };
        }
    }
    source
}

/// Returns a program whose processes pass through phases of different lengths, and report some.
fn random_timed_program(rng: &mut KeyedRng) -> String {
    let mut lengths = || [(); 3].map(|()| 10 * (1 + rng.below(8)));
    let lengths = [lengths(), lengths()];
    let reported = rng.below(6);
    format!(
        "links: assume = 'reliable'\ntimers: assume = 'on time'\n\
         phase = 0\nheard = 0\nstarts: disk = 0\n\
         def on_start():\n    starts += 1\n    set_timer('t', {lengths:?}[me][0])\n\
         def on_t():\n    phase += 1\n    if phase == {reported}:\n        send(1 - me, 'a')\n    \
         if phase < 3:\n        set_timer('t', {lengths:?}[me][phase])\n\
         def on_a(sender):\n    heard = phase + 1\n"
    )
}

const KINDS: [Kind; 3] = [Kind::Safety, Kind::SafetyWithCrashes, Kind::Liveness];

fn assert_covers_generated_programs(kind: Kind) {
    let mut counts = Counts::default();
    for seed in 0..sample_size(2, 30) {
        for (nth, (declarations, parameters)) in (0..).zip(MODELS) {
            let rng = &mut KeyedRng::new(seed, 3 * nth + kind as u64);
            let source = format!("{declarations}\n{}", random_program(rng));
            let link = format!("#v1/own?n=2&seed={seed}&code={}{parameters}", pack(&source));
            let [crashes, timeouts, duplicates] =
                *rng.pick(&[[1, 1, 0], [1, 1, 0], [1, 0, 1], [2, 0, 0]]);
            let budget = FaultCounts { crashes, timeouts, duplicates, byzantine: 0 };
            let search =
                Search { kind, budget, max_steps: 16, max_states: sample_size(10_000, 20_000) };
            if let Err(failure) = compare(&link, search, seed, &mut counts) {
                panic!("seed {seed}{parameters}: {failure}\n{source}");
            }
        }
    }
    assert!(counts.visited > 500 && counts.found_with_reduction > 10, "{counts:?}");
    assert!(10 * counts.finished >= 8 * counts.searches, "{counts:?}");
}

#[test]
#[ignore = "more"]
fn search_covers_restarts_at_any_time() {
    let mut counts = Counts::default();
    for seed in 0..sample_size(4, 40) {
        for (nth, (declarations, parameters)) in (0..).zip(TIMED_MODELS) {
            let source =
                format!("{declarations}\n{}", random_timed_program(&mut KeyedRng::new(seed, nth)));
            let link = format!("#v1/own?n=2&seed={seed}&code={}{parameters}", pack(&source));
            let budget = FaultCounts { crashes: 2, ..FaultCounts::NONE };
            let search = Search {
                kind: Kind::SafetyWithCrashes,
                budget,
                max_steps: 30,
                max_states: 100_000,
            };
            if let Err(failure) = compare(&link, search, seed, &mut counts) {
                panic!("seed {seed}{parameters}: {failure}\n{source}");
            }
        }
    }
    assert!(counts.visited > 500 && counts.finished == counts.searches, "{counts:?}");
}

#[test]
#[ignore = "more"]
fn search_covers_generated_programs() {
    assert_covers_generated_programs(Kind::Safety);
}

#[test]
#[ignore = "more"]
fn search_covers_generated_programs_whose_properties_read_crashes() {
    assert_covers_generated_programs(Kind::SafetyWithCrashes);
}

#[test]
#[ignore = "more"]
fn search_covers_the_ends_of_generated_programs() {
    assert_covers_generated_programs(Kind::Liveness);
}

#[test]
#[ignore = "more"]
fn search_covers_shipped_programs() {
    let (mut failures, mut counts) = (Vec::new(), Counts::default());
    // Clocks stand still in a search, so a program that reads them gets no tick.
    let cases = CASES.iter().filter(|case| !case.program.contains("now()"));
    let has_crashes = |program: &str| program.contains("crashes: assume = 1");
    for case in cases.filter(|case| sample_size(has_crashes(case.program), true)) {
        for kind in KINDS.into_iter().take(sample_size(1, 3)) {
            let link = format!("#v1/own?code={}", pack(case.program));
            let budget = FaultCounts { crashes: 1, timeouts: 1, ..FaultCounts::NONE };
            let search =
                Search { kind, budget, max_steps: 30, max_states: sample_size(5_000, 30_000) };
            if let Err(failure) = compare(&link, search, 0, &mut counts) {
                failures.push(format!("{}: {failure}", case.name));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert!(counts.visited > 50 && counts.found > 2, "{counts:?}");
    assert!(2 * counts.finished >= counts.searches, "{counts:?}");
}
