//! Measures how the language and the search do on programs that they were not designed for.
//!
//! The programs are read from `tests/programs/textbook`. Each gets the declarations that its first
//! comment describes, and the default search on one core. Arguments select files by name, and
//! `schedule` and `designs` select the comparisons of those modules.
//!
//! Raft as a program should be searched half as fast as the built-in Raft. Interpreting takes 28% of
//! its time, handling values 19%, and allocation 16%.
#![allow(
    clippy::disallowed_types,
    reason = "a measurement reads the machine's clock; a run never does"
)]

mod designs;
mod schedule;
mod spin;

use bivalent::protocols::python;
use bivalent::session::{self, Session, link_of};
use bivalent::wire::SearchTarget;
use bivalent::words::Language;
use bivalent_portfolio::SearchPortfolio;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::time::{Duration, Instant};

const TIME_LIMIT: Duration = Duration::from_secs(5);

const ANY_FAULT: &str = r#"links: assume = "lossy", "duplicating"
crashes: assume = "recover""#;
const NO_FAULT: &str = r#"links: assume = "reliable"
crashes: assume = 0"#;

/// The declarations of each algorithm, by the start of its file names.
const DECLARATIONS: [(&str, &str); 11] = [
    (
        "abd",
        r#"minority = (n - 1) // 2
crashes: assume = minority, "recover""#,
    ),
    (
        "alternating_bit",
        r#"links: assume = "fifo", "lossy", "duplicating"
crashes: assume = 0"#,
    ),
    ("bracha", "byzantine: assume = f\ncrashes: assume = 0"),
    (
        "bully",
        r#"links: assume = "reliable"
timers: assume = "on time"
crashes: assume = "stop""#,
    ),
    (
        "dijkstra_ring",
        r#"links: assume = "fifo", "reliable"
crashes: assume = 0"#,
    ),
    (
        "flooding",
        r#"links: assume = "reliable"
timers: assume = "on time"
crashes: assume = f, "stop""#,
    ),
    ("paxos", ANY_FAULT),
    ("raft", ANY_FAULT),
    (
        "reliable_broadcast",
        r#"links: assume = "reliable"
crashes: assume = 1, "stop""#,
    ),
    ("ricart", NO_FAULT),
    (
        "three_phase_commit",
        r#"links: assume = "reliable"
timers: assume = "on time"
crashes: assume = 1, "stop"
correct: assume = 0
problem: assume = "atomic commit""#,
    ),
];

/// A count of cases, and of those among them that have some property.
#[derive(Default)]
struct Share {
    some: u32,
    all: u32,
}

impl Share {
    fn add(&mut self, counts: bool) {
        self.some += u32::from(counts);
        self.all += 1;
    }

    fn percent(&self) -> u32 {
        100 * self.some / self.all.max(1)
    }

    fn text(&self) -> String {
        format!("{} of {} ({} %)", self.some, self.all, self.percent())
    }

    fn print(&self, figure: &str, target: &str, is_reached: bool) {
        print_row(figure, &self.text(), target, is_reached);
    }

    /// Prints a share that depends on the machine's speed, and therefore has no target.
    fn report(&self, figure: &str) {
        println!("{figure:<58} {:>18}", self.text());
    }
}

fn print_row(figure: &str, measured: &str, target: &str, is_reached: bool) {
    let result = if is_reached { "ok" } else { "NOT REACHED" };
    println!("{figure:<58} {measured:>18} {target:>10}  {result}");
}

fn print_ratio(figure: &str, ratio: f64, most: f64) {
    print_row(figure, &format!("{ratio:.2}"), &format!("<= {most:.1}"), ratio <= most);
}

/// Returns the link of a file with its declarations, or `None` if it does not compile.
/// `parameters` are in link syntax.
fn link(folder: &Path, file: &str, parameters: &str) -> Option<String> {
    let source = fs::read_to_string(folder.join(file)).expect("a readable program");
    let declarations = DECLARATIONS.iter().find(|(start, _)| file.starts_with(start));
    let source = format!("{source}\n{}\n", declarations.expect("a known algorithm").1);
    if !python::compile_errors(&source, Language::English).is_empty() {
        return None;
    }
    let mut scenario = python::scenario_of(&source).expect("a program that fits in a link");
    for (name, value) in parameters.split('&').filter_map(|field| field.split_once('=')) {
        scenario.set(name, value).expect("a valid parameter");
    }
    Some(link_of(scenario))
}

/// The default search of one run, on one core.
struct Search {
    run: Box<Session>,
    portfolio: SearchPortfolio,
    time: Duration,
}

impl Search {
    fn new(link: &str) -> Self {
        let start = Instant::now();
        let run = session::open(link).expect("a valid link");
        let portfolio = SearchPortfolio::new(SearchTarget::Violation, None);
        Self { run, portfolio, time: start.elapsed() }
    }

    /// Runs the next round, which may exceed the time limit. Returns false if there is none.
    fn advance(&mut self) -> bool {
        let start = Instant::now();
        if self.time >= TIME_LIMIT || self.portfolio.is_over() {
            return false;
        }
        let Some((nth, round)) = self.portfolio.assign_next_search() else { return false };
        let result = self.run.search(SearchTarget::Violation, round, Language::English);
        self.portfolio.record_result(nth, result.expect("a run that can be searched"));
        self.time += start.elapsed();
        true
    }

    fn states_per_second(&self) -> f64 {
        self.portfolio.visited_state_count() as f64 / self.time.as_secs_f64()
    }
}

fn search(link: &str) -> (SearchPortfolio, Duration) {
    let mut search = Search::new(link);
    while search.advance() {}
    (search.portfolio, search.time)
}

/// Returns the speed of the first search relative to the second. They take turns, so that a change
/// in the machine's speed affects both.
fn relative_speed(links: [&str; 2]) -> f64 {
    let [mut a, mut b] = links.map(Search::new);
    while if a.time <= b.time { a.advance() } else { b.advance() } {}
    a.states_per_second() / b.states_per_second()
}

fn main() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/programs/textbook");
    let cases = fs::read_to_string(folder.join("expected.tsv")).expect("a readable table");
    let filters: Vec<String> = std::env::args().skip(1).filter(|it| !it.starts_with('-')).collect();
    let is_selected = |file: &str| filters.is_empty() || filters.iter().any(|it| file.contains(it));
    let [mut accepted, mut refuted, mut refuted_cases, mut accused] =
        [(); 4].map(|()| Share::default());
    let mut seen = BTreeSet::new();
    for case in cases.lines().skip(1) {
        let [file, parameters, expected, ..] = case.split('\t').collect::<Vec<_>>()[..] else {
            continue;
        };
        if !is_selected(file) {
            continue;
        }
        let result = link(&folder, file, parameters).map(|link| search(&link));
        let found =
            result.as_ref().and_then(|(search, time)| search.counterexample().map(|_| *time));
        let outcome = match (&result, found) {
            (None, _) => "refused".to_owned(),
            (_, Some(time)) => format!("counterexample in {:.2} s", time.as_secs_f64()),
            (Some((search, _)), None) => format!("none in {} states", search.visited_state_count()),
        };
        println!("{file:<40} {parameters:<24} {expected:<9} {outcome}");
        let is_first_case = seen.insert(file);
        let is_in_time = found.is_some_and(|time| time <= TIME_LIMIT);
        if expected == "holds" {
            accepted.add(result.is_some());
            accused.add(found.is_some());
        } else {
            refuted_cases.add(is_in_time);
            if is_first_case {
                refuted.add(is_in_time);
            }
        }
    }
    println!("\n{:<58} {:>18} {:>10}", "users' programs", "measured", "target");
    accepted.print("accepted as first written", "all", accepted.some == accepted.all);
    refuted.report("wrong programs refuted within 5 s");
    refuted_cases.report("  counting each number of processes in expected.tsv");
    accused.print("correct programs accused", "none", accused.some == 0);
    if let Some(program) = link(&folder, "raft_log.py", "").filter(|_| is_selected("raft_log.py")) {
        let ratio = relative_speed([&program, "#v1/raft?n=3"]);
        let figure = "states per second of raft_log.py / of built-in Raft";
        print_row(figure, &format!("{ratio:.2}"), ">= 0.50", ratio >= 0.5);
    }
    if is_selected("schedule") {
        schedule::compare();
    }
    if is_selected("designs") {
        designs::compare();
    }
}
