//! Checks that a property means what it means in CPython, in runs and in searches. `properties.py`
//! generates the conditions, and evaluates them on real objects.

use crate::support::exhaustive::explore;
use bivalent::session::{Session, open};
use bivalent::wire::link::fragment::pack;
use bivalent::wire::{FaultBudget, SearchTarget, VerdictStatus};
use bivalent::words::Language::English;
use bivalent_testing::{sample, sample_size};
use std::process::Command;

const RECORDED: &str = include_str!("properties.golden");

/// The processes p1 and p2 are symmetric, and often have equal variables. No handler counts
/// duplicates, which would rule out the reductions.
const PROGRAM: &str = "processes: assume = 3
links: assume = 'reliable'
crashes: assume = 0
steps = 0
term = 0
leader = False
log = []
votes = set()
counts = defaultdict(int)
def on_start():
    if me == 0:
        send(others, 'ask')
def on_ask(sender):
    steps, term, leader = 1, 1, True
    log = [1]
    votes.add(0)
    send(0, 'answer')
def on_answer(sender):
    votes.add(sender)
    steps = term = counts[7] = len(votes)
    log = [1] * len(votes)
";

/// The deliveries that advance p1 and p2 by one phase each.
const DELIVERIES: [[&str; 2]; 2] = [["next.0-1", "next.1-1"], ["next.0-2", "next.2-1"]];

/// Orders in which p1 and p2 advance. Together they visit all nine states.
const PATHS: [[usize; 4]; 3] = [[0, 0, 1, 1], [1, 1, 0, 0], [0, 1, 0, 1]];

/// A condition, and its result for each phase of p1 and of p2.
struct Case<'a> {
    condition: &'a str,
    results: &'a [u8],
}

fn cases(output: &str) -> Vec<Case<'_>> {
    let columns = output.lines().skip(1).map(|line| line.split_once('\t').expect("two columns"));
    columns.map(|(results, condition)| Case { condition, results: results.as_bytes() }).collect()
}

fn link(property: &str) -> String {
    format!("#v1/own?code={}", pack(&format!("{PROGRAM}{property}\n")))
}

/// Returns the value of the first property at the current step, in the notation of the results.
fn result_in_run(run: &Session) -> u8 {
    let (name, verdict) = &run.verdicts(English)[0];
    assert_eq!(*name, "eventually_x", "{}", verdict.why);
    match verdict.status {
        VerdictStatus::Holds => b'1',
        _ if verdict.why.contains("cannot be evaluated") => b'e',
        _ => b'0',
    }
}

impl Case<'_> {
    fn agrees_in_runs(&self) -> bool {
        let link = link(&format!("def eventually_x(processes):\n    return {}", self.condition));
        PATHS.iter().all(|path| {
            let (mut run, mut phases) = (open(&link).expect(self.condition), [0, 0]);
            let mut agrees = self.agrees_in(&run, phases);
            for &p in path {
                run.act(DELIVERIES[p][phases[p]]).expect("the message is in transit");
                phases[p] += 1;
                agrees &= self.agrees_in(&run, phases);
            }
            agrees
        })
    }

    /// An error of CPython may be a warning here. Nothing else may cost the tick.
    fn agrees_in(&self, run: &Session, [a, b]: [usize; 2]) -> bool {
        let (found, has_warning) = (result_in_run(run), run.difference_line().is_some());
        match self.results[3 * a + b] {
            b'e' => found == b'e' || has_warning,
            expected => found == expected && (!has_warning || self.results.contains(&b'e')),
        }
    }

    /// Returns links whose property fails if the condition has one value after some number of steps,
    /// each with whether a run gets there.
    fn searches(&self, steps: usize) -> [(String, bool); 2] {
        [("", b'1'), ("not ", b'0')].map(|(negation, result)| {
            let property = format!(
                "def never_x(processes):\n    \
                return sum(p.steps for p in processes) == {steps} and {negation}({})",
                self.condition
            );
            let mut states = (0..9).filter(|state| state / 3 + state % 3 == steps);
            (link(&property), states.any(|state| self.results[state] == result))
        })
    }
}

/// Returns the searches for the cases without errors. Up to three steps, the runs differ.
fn searches<'a>(cases: &'a [Case<'a>]) -> impl Iterator<Item = (&'a str, String, bool)> {
    let valid = cases.iter().filter(|case| !case.results.contains(&b'e'));
    valid.zip([1, 2, 3].into_iter().cycle()).flat_map(|(case, steps)| {
        case.searches(steps).map(|(link, is_violated)| (case.condition, link, is_violated))
    })
}

fn assert_none(what: &str, mut conditions: Vec<&str>) {
    conditions.sort_by_key(|condition| condition.len());
    let shortest = &conditions[..conditions.len().min(20)];
    assert!(shortest.is_empty(), "{} differ in {what}:\n{}", conditions.len(), shortest.join("\n"));
}

fn compare_with_cpython(output: &str, count: usize) {
    let cases = &cases(output)[..count];
    let in_runs = cases.iter().filter(|case| !case.agrees_in_runs());
    assert_none("a run", in_runs.map(|case| case.condition).collect());

    let in_searches = searches(cases).filter(|(_, link, is_violated)| {
        let run = open(link).expect("a valid link");
        let status = explore(&run, SearchTarget::Violation, FaultBudget::default());
        status.trace.is_some() != *is_violated || run.difference_line().is_some()
    });
    assert_none("a search", in_searches.map(|(condition, ..)| condition).collect());
}

#[test]
fn recorded_properties_mean_what_cpython_means() {
    compare_with_cpython(RECORDED, sample_size(100, 400));
}

#[test]
fn reading_a_missing_count_of_a_chosen_process_is_explained() {
    let [first, second] =
        ["max(processes, key=lambda x: x.leader)", "min(processes, key=lambda x: x.term)"];
    let condition = format!("{first}.counts[7] < {second}.counts[7]");
    assert!(Case { condition: &condition, results: b"000001010" }.agrees_in_runs());
}

#[test]
#[cfg(feature = "cli")]
fn reductions_keep_what_cpython_means() {
    let cases = cases(RECORDED);
    let mut has_symmetry = false;
    let differing = sample(searches(&cases)).filter(|(_, link, is_violated)| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
        command.args(["explore", link, "--timeouts", "0", "--workers", "1", "--require-proof"]);
        command.args(["--reduce", "merging,symmetry,order", "--details"]);
        let output = command.output().expect("the command starts");
        has_symmetry |= String::from_utf8_lossy(&output.stdout).contains("Symmetry reduction");
        output.status.code() != Some((*is_violated).into())
    });
    assert_none("a reduced search", differing.map(|(condition, ..)| condition).collect());
    assert!(has_symmetry);
}

#[test]
#[ignore = "slow"]
fn five_thousand_properties_mean_what_cpython_means() {
    let script = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/protocols/cpython/properties.py");
    let seed = std::env::var("SEED").unwrap_or_else(|_| "2".to_owned());
    let output = Command::new("python3").args([script, "5000", &seed]).output().expect("python3");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    compare_with_cpython(&String::from_utf8_lossy(&output.stdout), 5000);
}
