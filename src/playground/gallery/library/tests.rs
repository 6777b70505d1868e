//! Tests of the example programs.

use super::*;
use bivalent_wire::SearchTarget;
use bivalent_wire::search::schedule::SearchPortfolio;

/// The number of search rounds within which every bug is found, and for which the correct programs
/// are searched.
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

fn example(name: &str) -> Scenario {
    let example = EXAMPLE_PROGRAMS.iter().find(|it| it.name == name).expect("an example's name");
    scenario(name, &example.source(Language::English))
}

#[test]
fn examples_compile_without_warnings_and_their_ordinary_runs_succeed() {
    for language in [Language::English, Language::Chinese] {
        for example in EXAMPLE_PROGRAMS {
            let [correct, wrong] = [example.source(language), example.source_with_bug(language)];
            let name = example.name;
            assert!(correct.contains(example.bug.0), "programs.toml: `{name}` lacks `bug.replace`");
            for source in [&correct, &wrong] {
                assert_eq!(own::compile_errors(source, language), [], "{source}");
            }
            let code = bivalent_wire::fragment::pack(&correct);
            assert_eq!(own::compile_warnings(&code, language), [], "{correct}");
            let ScenarioView { link, title, expect: expected, .. } = example.view(language);
            assert_eq!(crate::open(&link).expect("a valid link").view(language).title, title);
            assert!(expected.iter().all(|it| it.verdict == VerdictStatus::Holds), "{expected:?}");
        }
    }
}

#[test]
fn search_clears_each_example() {
    for ExampleProgram { name, .. } in EXAMPLE_PROGRAMS {
        assert!(!has_counterexample(example(name)), "{name}");
    }
}

#[test]
fn search_refutes_each_bug() {
    for example in EXAMPLE_PROGRAMS {
        let source = example.source_with_bug(Language::English);
        assert!(has_counterexample(scenario(example.name, &source)), "{}", example.name);
    }
}

#[test]
fn three_generals_cannot_tolerate_a_byzantine_one() {
    assert!(has_counterexample(Scenario { processes: 3, ..example("generals") }));
}

/// Returns the decisions of p1 and p2 if general `p` also sends `kind` with the value 0, after
/// `delay`. The commander's orders are 1, 0 and 1 if it is `p`, and otherwise all 1.
fn decisions_despite_forgery(p: u32, kind: &str, delay: u32) -> [Option<u32>; 2] {
    let example = EXAMPLE_PROGRAMS.iter().find(|it| it.name == "generals").expect("an example");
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
fn lessons_and_posts_run_the_current_examples() {
    let www = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../../www");
    let program = |code: &str| own::without_comments(code).expect("a valid program");
    let [generals, ring] = ["generals", "self-stabilizing-ring"]
        .map(|name| program(example(name).settings.text_value(&own::CODE)));
    for (file, expected) in [
        ("lessons/liars/en.md", [&generals, &generals]),
        ("lessons/faults/en.md", [&ring, &ring]),
        ("post/index.md", [&generals, &ring]),
    ] {
        let text = std::fs::read_to_string(www.join(file)).expect("a readable file");
        let codes = text.split("code=").skip(1).filter_map(|rest| rest.split(['&', '\n']).next());
        assert_eq!(codes.map(program).collect::<Vec<_>>(), expected.map(String::clone), "{file}");
    }
}
