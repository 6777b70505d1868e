//! Cross-check of the exhaustive search against the simulator: no random run within a fault budget violates a property
//! that the search has proven for that budget, under any link type and crash model.

use bivalent::check::VerdictStatus;
use bivalent::protocols::python::Python;
use bivalent::run::{RunState, TimeMachine};
use bivalent::session::{Link, open};
use bivalent::sim::{Action, KeyedRng, ProcessId, ProcessStatus, TimerId};
use bivalent::wire::link::fragment::pack;
use bivalent::wire::{FaultBudget, SearchRound, SearchTarget};
use bivalent::words::Language;

/// p0 sends 1 and 2 to p1, and 3 when its timer fires. p1 acknowledges each.
const PROGRAM: &str = "got = []
acks = []
kept: disk = []
starts: disk = 0
late = False
def on_start():
    starts += 1
    if me == 0 and starts == 1:
        send(1, \"m\", 1)
        send(1, \"m\", 2)
        set_timer(\"late\", 10)
def on_late():
    late = True
    send(1, \"m\", 3)
def on_m(sender, k):
    got.append(k)
    kept.append(k)
    send(0, \"ack\", k)
def on_ack(sender, k):
    acks.append(k)
def never_bad(processes):
    a, b = processes
    return ";

/// Violation conditions. Each needs a different fault or combination of faults.
const VIOLATIONS: [&str; 9] = [
    "b.got == [2]",
    "b.got == [2, 1]",
    "b.got == [1, 1]",
    "b.got == [1, 3] and a.acks == [3]",
    "a.acks == [2, 2]",
    "b.kept == [1, 2] and b.got == [2]",
    "1 in a.acks and 1 not in b.kept",
    "a.late and a.starts == 2",
    "b.got == [1, 2, 1] and a.acks == [2]",
];

const LINKS: [&str; 4] = ["", "&fifo=1", "&loss=300&reorder=500", "&fifo=1&loss=300"];

const BUDGETS: [FaultBudget; 3] = [
    FaultBudget { crashes: 0, timeouts: 0, duplicates: 0, lies: 0 },
    FaultBudget { crashes: 0, timeouts: 1, duplicates: 1, lies: 0 },
    FaultBudget { crashes: 1, timeouts: 1, duplicates: 0, lies: 0 },
];

const RUNS: u64 = 40;
const STEPS: usize = 30;

/// Plays a run of random interventions within a budget. Returns true if it violates a property.
fn violates(mut run: RunState<Python>, mut left: FaultBudget, seed: u64) -> bool {
    let rng = &mut KeyedRng::new(seed, 0);
    let spend = |count: &mut u8| count.checked_sub(1).map(|rest| *count = rest).is_some();
    for _ in 0..STEPS {
        let (configuration, p) = (run.engine().configuration(), ProcessId(rng.below(2)));
        let ids: Vec<_> = configuration.buffer.iter().map(|(_, it)| it.id).collect();
        let (id, slot) = ((!ids.is_empty()).then(|| *rng.pick(&ids)), configuration.state_of(p));
        let action = match (rng.below(12), id, slot.timers.first()) {
            (0, Some(id), _) => Action::Drop(id),
            (1, Some(id), _) if spend(&mut left.duplicates) => Action::Duplicate(id),
            (2 | 3, _, Some(timer))
                if slot.status == ProcessStatus::Up && spend(&mut left.timeouts) =>
            {
                Action::Fire(TimerId { process: p, nth: timer.nth })
            }
            (4, ..) if slot.status == ProcessStatus::Up && spend(&mut left.crashes) => {
                Action::Crash(p)
            }
            (5..=7, ..) if slot.status == ProcessStatus::Crashed => Action::Recover(p, None),
            (_, Some(id), _) => Action::Deliver(id),
            _ => continue,
        };
        run.intervene(action);
    }
    run.statuses().any(|(_, status)| status == VerdictStatus::Violated)
}

/// Compares the search with the simulator. Returns whether the search gave a proof, and whether a
/// random run violated a property.
fn compare(link: &str, faults: FaultBudget) -> (bool, bool) {
    let round = SearchRound::Exhaustive { faults, most: 20_000 };
    let mut session = open(link).expect("the link opens");
    let searched = session.search(SearchTarget::Violation, round, Language::English);
    let searched = searched.unwrap_or_else(|why| panic!("{link} {faults:?}: {}", why.en));
    if let Some(finding) = &searched.finding {
        session.act(&finding.trace).expect("the simulator takes the steps");
        assert!(
            session.first_property_with_status(VerdictStatus::Violated).is_some(),
            "{link}: {}",
            finding.trace
        );
    }
    let covered = searched.excluded.unwrap_or(faults);
    assert!(searched.excluded.is_some() || searched.finding.is_some(), "{link} is too large");
    let scenario = Link::read(link).expect("it is a link").scenario;
    let machine = TimeMachine::new(Python, &scenario).expect("the scenario runs");
    let start = machine.state();
    let seed = (0..RUNS).find(|seed| violates(start.with_random_schedule(*seed), covered, *seed));
    assert!(searched.excluded.is_none() || seed.is_none(), "{link} {covered:?}, seed {seed:?}");
    (searched.excluded.is_some(), seed.is_some())
}

fn cross_check(recovery: &str) {
    let (mut proofs, mut violations) = (0, 0);
    let keep = |bit: usize| if bit == 0 { "lost" } else { "kept" };
    for violation in VIOLATIONS {
        let code = pack(&format!("{PROGRAM}{violation}\n"));
        for (bits, links) in (0..8).flat_map(|bits| LINKS.map(|links| (bits, links))) {
            let crashes = [recovery, keep(bits & 1), keep(bits & 2), keep(bits & 4)].join(".");
            let link = format!("#v1/own?n=2&code={code}&crashes={crashes}{links}");
            // Budgets without a crash do not depend on what a crash loses.
            for faults in BUDGETS.into_iter().filter(|it| it.crashes > 0 || bits == 2) {
                let (is_proven, is_violated) = compare(&link, faults);
                proofs += u32::from(is_proven);
                violations += u32::from(is_violated);
            }
        }
    }
    // Both outcomes must occur often, or the comparison is vacuous.
    assert!(proofs > 50 && violations > 20, "{proofs} proofs, {violations} violations");
}

#[test]
#[ignore = "more"]
fn proofs_hold_in_random_runs_with_each_budget() {
    let (mut proofs, mut violations) = (0, 0);
    for (violation, links) in VIOLATIONS.into_iter().zip(LINKS.into_iter().cycle()) {
        let code = pack(&format!("{PROGRAM}{violation}\n"));
        for faults in BUDGETS {
            let (is_proven, is_violated) =
                compare(&format!("#v1/own?n=2&code={code}{links}"), faults);
            proofs += u32::from(is_proven);
            violations += u32::from(is_violated);
        }
    }
    assert!(proofs >= 5 && violations >= 3, "{proofs} proofs, {violations} violations");
}

#[test]
#[ignore = "slow"]
fn proofs_hold_in_random_runs_with_crash_stop() {
    cross_check("stop");
}

#[test]
#[ignore = "slow"]
fn proofs_hold_in_random_runs_with_stable_storage() {
    cross_check("stable");
}

#[test]
#[ignore = "slow"]
fn proofs_hold_in_random_runs_with_amnesia() {
    cross_check("amnesia");
}
