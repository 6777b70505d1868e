//! Tests of the example programs.

use super::*;
use bivalent_portfolio::SearchPortfolio;
use bivalent_wire::SearchTarget;

/// The number of search rounds within which every bug is found.
const ROUNDS: u32 = 12;

fn has_counterexample(scenario: Scenario) -> bool {
    let run = crate::open(&link_of(scenario)).expect("a valid link");
    let mut search = SearchPortfolio::new(SearchTarget::Violation, None).with_max_searches(ROUNDS);
    while let Some((nth, round)) = search.assign_next_search() {
        let result = run.search(SearchTarget::Violation, round, Language::English);
        search.record_result(nth, result.expect("a run that can be searched"));
    }
    search.counterexample().is_some()
}

fn find(name: &str) -> ExampleProgram {
    example_programs().find(|it| it.case.name == name).expect("an example's name")
}

fn example(name: &str) -> Scenario {
    scenario(name, &find(name).source(Language::English))
}

/// Returns the digest of a run after [`STEPS`] steps.
fn digest(link: &str) -> String {
    let mut run = crate::open(link).expect("a valid link");
    run.seek(STEPS);
    run.view(Language::English).digest
}

/// The digests of the runs that published addresses open: without the bug, and with it.
const PUBLISHED: [(&str, [&str; 2]); 9] = [
    ("bully", ["adadc00996a44f5f", "adadc00996a44f5f"]),
    ("ricart-agrawala", ["2f918b5dcd256574", "2f918b5dcd256574"]),
    ("alternating-bit", ["eac9fc9d7e6477c8", "eac9fc9d7e6477c8"]),
    ("reliable-broadcast", ["a245e17aae80d803", "a245e17aae80d803"]),
    ("bracha", ["2f1de1d9047c93fb", "d0f447a65b2f85bd"]),
    ("three-phase-commit", ["9a378921ea3b73f1", "9a378921ea3b73f1"]),
    ("flooding", ["71b62bc9defb2350", "cdf94ce96af9978a"]),
    ("generals", ["419e12b9a87272ed", "419e12b9a87272ed"]),
    ("self-stabilizing-ring", ["8a23d4da10ab3348", "3fa1d2abea4c0aab"]),
];

#[test]
fn published_addresses_open_the_same_runs() {
    for language in [Language::English, Language::Chinese] {
        for (name, expected) in PUBLISHED {
            let links =
                [find(name).algorithm(language).link, find(name).view_with_bug(language).link];
            assert_eq!(links.map(|link| digest(&link)), expected, "{name}");
        }
    }
}

#[test]
fn examples_compile_without_warnings_and_their_ordinary_runs_succeed() {
    for language in [Language::English, Language::Chinese] {
        for example in example_programs() {
            let correct = example.source(language);
            assert_eq!(python::compile_errors(&correct, language), [], "{correct}");
            let code = bivalent_wire::link::fragment::pack(&correct);
            assert_eq!(python::compile_warnings(&code, language), [], "{correct}");
            let ScenarioView { link, title, expect: expected, .. } = example.view(language);
            assert_eq!(crate::open(&link).expect("a valid link").view(language).title, title);
            assert!(expected.iter().all(|it| it.verdict == VerdictStatus::Holds), "{expected:?}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn search_refutes_each_bug() {
    for example in example_programs() {
        let scenario = example.scenario_with_bug(Language::English);
        assert!(has_counterexample(scenario), "{}", example.case.name);
    }
}

#[test]
fn three_generals_cannot_tolerate_a_byzantine_one() {
    assert!(has_counterexample(Scenario { processes: 3, ..example("generals") }));
}

/// Returns the decisions of p1 and p2 if general `p` also sends `kind` with the value 0, after
/// `delay`. The commander's orders are 1, 0 and 1 if it is `p`, and otherwise all 1.
fn decisions_despite_forgery(p: u32, kind: &str, delay: u32) -> [Option<u32>; 2] {
    let example = find("generals");
    let start =
        format!("def on_start():\n    if me == {p}:\n        set_timer(\"lie\", {delay})\n");
    let mut source = example.source(Language::English).replace("def on_start():\n", &start);
    source += &format!("\ndef on_lie():\n    send([1, 2] if me else [1], \"{kind}\", 0)\n");
    source = match p {
        0 => source.replace(
            "send(others, \"order\", proposed)",
            "send([1, 3], \"order\", 1)\n        send([2], \"order\", 0)",
        ),
        // The commander waits, so that a forged order can arrive before or after its own.
        _ => {
            source.replace("send(others, \"order\", proposed)", "set_timer(\"command\", 100)")
                + "\ndef on_command():\n    send(others, \"order\", proposed)\n"
        }
    };
    let mut run = crate::open(&link_of(scenario("generals", &source))).expect("a valid link");
    run.seek(100);
    let processes = run.view(Language::English).processes;
    [1, 2].map(|p| processes[p].decided)
}

#[test]
fn loyal_generals_ignore_messages_from_the_wrong_sender_or_round() {
    for (p, kind, delay) in
        [(3, "order", 1), (3, "order", 150), (0, "relay", 300), (0, "order", 300)]
    {
        assert_eq!(decisions_despite_forgery(p, kind, delay), [Some(1); 2], "{kind} from p{p}");
    }
}

#[test]
fn programs_in_lessons_run_like_the_examples() {
    let www = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../../www");
    let program = |code: &str| digest(&format!("#v1/own?n=4&code={code}"));
    let [generals, ring] = ["generals", "self-stabilizing-ring"]
        .map(|name| program(example(name).settings.text_value(&python::CODE)));
    for (file, expected) in
        [("lessons/liars/en.md", [&generals, &generals]), ("lessons/faults/en.md", [&ring, &ring])]
    {
        let text = std::fs::read_to_string(www.join(file)).expect("a readable file");
        let codes = text.split("code=").skip(1).filter_map(|rest| rest.split(['&', '\n']).next());
        assert_eq!(codes.map(program).collect::<Vec<_>>(), expected.map(String::clone), "{file}");
    }
}
