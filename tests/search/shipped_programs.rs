//! Model-checks every program that the app or the manual presents as correct, and checks that a log
//! line with `now()` neither removes nor adds a cross.
//!
//! The fixes of the cases are judged in `tests/protocols/programs.rs`.

use bivalent::protocols::cases::{CASES, Case};
use bivalent::protocols::python::{self, Python};
use bivalent::run::{Protocol, Scenario};
use bivalent::session::{Link, link_of, open};
use bivalent::wire::link::fragment::{pack, unpack};
use bivalent::wire::{Conclusion, SearchTarget, VerdictStatus};
use bivalent::words::Language::English;
use bivalent_content::cases::Entry;
use bivalent_playground::export::block_start;
use bivalent_playground::with_late_start;
use bivalent_portfolio::SearchPortfolio;
use bivalent_portfolio::tuning::SEARCHES_PER_FIX_CHECK;
use bivalent_testing::sample;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

/// The length of each search. It suffices to find a Paxos proposer that reuses its ballot.
const ROUNDS: u32 = 8;

/// The examples that CI always checks, because they depend on a subtle rule or assumption.
const ALWAYS_CHECKED: [&str; 4] = ["paxos", "snapshot", "lamport-order", "total-order"];

/// A piece of each program that a lesson or the manual presents as wrong.
const WRONG_ON_PURPOSE: [&str; 6] = [
    "def on_news(sender, value):\n    pass",
    "def on_news(sender, value):\n    deliver(value)",
    "def on_claim():",
    "def never_twice(",
    "# too early",
    "if len(values) == n - 1:",
];

/// Runs the visitor's search, and describes the counterexample if there is one. A run that only
/// blocks after an undeclared fault is no counterexample.
fn counterexample(link: &str) -> Option<String> {
    let run = open(link).expect("a valid link");
    let mut search = SearchPortfolio::new(SearchTarget::Violation, None).with_max_searches(ROUNDS);
    while let Some((nth, round)) = search.assign_next_search() {
        let result = run.search(SearchTarget::Violation, round, English);
        search.record_result(nth, result.expect("a run that can be searched"));
        if let Some(found) = search.counterexample() {
            return Some(found.full_description(English));
        }
    }
    None
}

fn start_link(scenario: Scenario) -> String {
    link_of(Scenario { name: None, at: 0, interventions: Vec::new(), ..scenario })
}

fn assert_correct(programs: impl Iterator<Item = (String, Scenario)>) {
    let distinct: BTreeMap<_, _> = programs.map(|(name, it)| (start_link(it), name)).collect();
    let failure = |(link, name): (&String, &String)| {
        Some(format!("{name}: {}\n{link}", counterexample(link)?))
    };
    let failures: Vec<String> = distinct.iter().filter_map(failure).collect();
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}

fn scenario_of(source: &str) -> Scenario {
    python::scenario_of(source).expect("the program fits in a link")
}

/// Returns the built-in examples, which include the model solutions of the exercises.
fn examples() -> Vec<(String, Scenario)> {
    let mut scenarios = Python.scenarios();
    scenarios.retain(|it| it.expect.iter().all(|(_, status)| *status != VerdictStatus::Violated));
    let scenarios = scenarios.into_iter().map(|it| (it.name.to_owned(), it.scenario));

    let algorithms = CASES.iter().filter(|case| case.algorithm.is_some());
    scenarios.chain(algorithms.map(|it| (it.name.to_owned(), scenario_of(it.program)))).collect()
}

fn markdown_files(path: PathBuf) -> Vec<PathBuf> {
    match fs::read_dir(&path) {
        Ok(entries) => entries.flatten().flat_map(|entry| markdown_files(entry.path())).collect(),
        Err(_) if path.extension().is_some_and(|it| it == "md") => vec![path],
        Err(_) => Vec::new(),
    }
}

/// Returns the programs in the links and Python blocks of a text. A block without a handler is only
/// an excerpt.
fn programs_in(text: &str) -> Vec<Scenario> {
    let links = text.split_whitespace().filter(|word| word.starts_with("#v1/own?"));
    let linked = links.map(|link| Link::read(link).expect(link).scenario);

    let blocks = text.split("```python\n").skip(1).filter_map(|rest| rest.split("```").next());
    linked.chain(blocks.filter(|block| block.contains("def on_")).map(scenario_of)).collect()
}

fn is_wrong_on_purpose(scenario: &Scenario) -> bool {
    let source = unpack(scenario.settings.text_value(&python::CODE)).expect("a program");
    let lacks_fifo_links = source.contains("def on_marker") && !scenario.fifo;
    let has_too_few_generals = source.contains("# Byzantine generals") && scenario.processes < 4;
    lacks_fifo_links
        || has_too_few_generals
        || WRONG_ON_PURPOSE.iter().any(|it| source.contains(it))
}

fn assert_correct_in(folder: &str) {
    let mut programs = Vec::new();
    for file in markdown_files(Path::new(env!("CARGO_MANIFEST_DIR")).join(folder)) {
        let text = fs::read_to_string(&file).expect("a readable file");
        let correct = programs_in(&text).into_iter().filter(|it| !is_wrong_on_purpose(it));
        programs.extend(correct.map(|scenario| (file.display().to_string(), scenario)));
    }
    assert!(!programs.is_empty(), "{folder} has no programs");
    assert_correct(programs.into_iter());
}

#[test]
#[ignore = "slow"]
fn search_finds_a_proposer_that_reuses_its_ballot_after_a_restart() {
    let paxos = CASES.iter().find(|case| case.name == "paxos").expect("a case").program;
    let faulty = scenario_of(&paxos.replace("if proposing and ", "if "));
    let found = counterexample(&start_link(faulty)).expect("a counterexample");
    assert!(found.contains("agreement"), "{found}");
}

#[test]
#[ignore = "more"]
fn subtle_examples_have_no_counterexample() {
    let all = examples();
    let named = |name: &str| all.iter().find(|it| it.0 == name).expect(name).clone();
    assert_correct(ALWAYS_CHECKED.into_iter().map(named));
}

#[test]
#[ignore = "slow"]
fn other_examples_have_no_counterexample() {
    assert_correct(examples().into_iter().filter(|it| !ALWAYS_CHECKED.contains(&it.0.as_str())));
}

#[test]
#[ignore = "slow"]
fn programs_in_lessons_and_the_manual_have_no_counterexample() {
    assert_correct_in("www/lessons");
    assert_correct_in("docs");
}

/// Returns the scenario of a case's figure, whose settings may switch a rule of the program off.
fn figure_of(case: &Case) -> Scenario {
    let block = case.article.en.split("```bivalent\n").nth(1).and_then(|it| it.split("```").next());
    let link = block_start(block.expect("a block"), English, &|_| Ok(case.program.to_owned()));
    Link::read(&link.expect(case.name)).expect("a valid link").scenario
}

/// Returns each case with each of its fixes, the exercises and the built-in examples, as links
/// by name.
fn programs_and_fixes() -> BTreeMap<String, String> {
    let examples = Python.scenarios().into_iter();
    let mut all: Vec<_> =
        examples.map(|it| (format!("example {}", it.name), it.scenario)).collect();
    for case in CASES {
        let name = case.name;
        all.push((name.to_owned(), figure_of(case)));
        all.extend(case.exercise.map(|source| (format!("{name} exercise"), scenario_of(source))));

        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/protocols/cases");
        let entry: Entry = bivalent_content::read(&folder.join(name).join("catalog.toml"))
            .expect("the build has read it");
        for fix in entry.fixes.iter().chain(&entry.false_fixes) {
            let mut scenario = figure_of(case);
            for (setting, value) in fix.split('&').filter_map(|it| it.split_once('=')) {
                scenario.set(setting, value).expect(fix);
            }
            all.push((format!("{name} {fix}"), scenario));
        }
    }

    let distinct: BTreeMap<_, _> =
        all.into_iter().map(|(name, it)| (start_link(it), name)).collect();
    distinct.into_iter().map(|(link, name)| (name, link)).collect()
}

/// Returns the link of a program that also logs the time of each start.
fn with_logged_time(link: &str) -> String {
    let scenario = Link::read(link).expect("a valid link").scenario;
    let code = scenario.settings.text_value(&python::CODE);
    let mut source = unpack(code).expect("a program");
    if !source.contains("def on_start():") {
        source += "\ndef on_start():\n";
    }
    let handler = source.find("def on_start():").expect("a handler");
    let body = handler + source[handler..].find('\n').expect("a body") + 1;
    source.insert_str(body, "    log(f\"started at {now()}\")\n");

    let mut logged = scenario.clone();
    logged.set(python::CODE.name, &pack(&source)).expect("the program fits in a link");
    for (parameter, value) in scenario.settings.all_values() {
        if parameter.name != python::CODE.name {
            logged.set(parameter.name, &value).expect("the program keeps its settings");
        }
    }
    link_of(logged)
}

/// True if the command's search gives a program a cross within some rounds.
fn gets_cross(link: &str, rounds: u32) -> bool {
    let run = open(link).expect("a valid link");
    let run = with_late_start(&run).unwrap_or(run);
    let mut search = SearchPortfolio::new(SearchTarget::Violation, None)
        .with_simulated_rounds()
        .with_max_searches(rounds);
    while search.counterexample().is_none()
        && let Some((nth, round)) = search.assign_next_search()
    {
        let result = run.search(SearchTarget::Violation, round, English);
        search.record_result(nth, result.expect("a run that can be searched"));
    }
    search.verdict().conclusion() == Conclusion::Refuted
}

#[test]
#[ignore = "slow"]
fn logging_the_time_keeps_every_cross_and_adds_none() {
    let mut failures = Vec::new();
    for (name, link) in sample(programs_and_fixes()) {
        let links = [&link, &with_logged_time(&link)];
        let mut crosses = links.map(|it| gets_cross(it, ROUNDS));
        if crosses[0] != crosses[1] {
            crosses = links.map(|it| gets_cross(it, SEARCHES_PER_FIX_CHECK));
        }

        if crosses[0] != crosses[1] {
            failures.push(format!("{name}: crosses without and with `now()` are {crosses:?}"));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
