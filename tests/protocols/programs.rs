//! Tests every case in `src/protocols/cases`: its failure, its fixes and its translation.

use bivalent::check::VerdictStatus;
use bivalent::export::{Film, figure_warnings, fix_verdicts, resolve_block};
use bivalent::protocols::cases::{CASES, Case};
use bivalent::protocols::python::source_in_language;
use bivalent::session::{Link, link_of, open};
use bivalent::wire::ColourTheme;
use bivalent::wire::link::block::Block;
use bivalent::wire::link::figure::Figure;
use bivalent::wire::link::what_if::{FixResult, WhatIf};
use bivalent::words::Language::{self, Chinese, English};
use bivalent_content::cases::Entry;
use bivalent_testing::{sample, sample_size};
use std::fs;
use std::path::PathBuf;

const MAX_LINES: usize = 70;
/// Whole algorithms, to which the limit does not apply.
const LONG_PROGRAMS: [&str; 2] = ["raft-log", "three-phase-commit"];

fn path(case: &Case, file: &str) -> PathBuf {
    [env!("CARGO_MANIFEST_DIR"), "src/protocols/cases", case.name, file].iter().collect()
}

fn read(case: &Case, file: &str) -> Result<String, String> {
    fs::read_to_string(path(case, file)).map_err(|error| error.to_string())
}

fn entry(case: &Case) -> Entry {
    bivalent_content::read(&path(case, "catalog.toml")).expect("the build has read it")
}

/// Returns the text between the fences of a case's only block.
fn block(case: &Case, language: Language) -> String {
    let file = if language == English { "en.md" } else { "zh-Hans.md" };
    let text = read(case, file).expect("the build has found it");
    assert_eq!(text.matches("```bivalent").count(), 1, "{}/{file}", case.name);
    let rest = text.split_once("```bivalent\n").expect("a block").1;
    rest.split_once("```").expect("a closing fence").0.to_owned()
}

/// Returns the link of a block, which must have no errors or warnings.
fn resolve(case: &Case, block: &str, language: Language) -> String {
    let resolved = resolve_block(block, language, &|file| read(case, file));
    let resolved = resolved.unwrap_or_else(|error| panic!("{}: {error:?}", case.name));
    assert!(resolved.warnings.is_empty(), "{}: {:?}", case.name, resolved.warnings);
    resolved.link
}

/// Returns the link of a case's own run, without judging its fixes.
fn first_run(case: &Case, language: Language) -> String {
    let block = block(case, language);
    resolve(case, block.split("\nwhat if:").next().unwrap_or_default(), language)
}

/// Returns the settings that a what-if changes, in the form of `catalog.toml`.
fn settings(what_if: &WhatIf) -> String {
    let is_setting = |key: &str| !["do", "at", "notes"].contains(&key) && !key.starts_with("fig-");
    let changes = what_if.changes.iter().filter(|(key, _)| is_setting(key));
    changes.map(|(key, value)| format!("{key}={value}")).collect::<Vec<_>>().join("&")
}

#[test]
fn each_figure_shows_a_failure_that_the_search_finds() {
    for case in CASES.iter().take(sample_size(1, CASES.len())) {
        let link = first_run(case, English);
        let mut scenario = Link::read(&link).expect("a valid link").scenario;
        let mut run = open(&link).expect("a valid link");
        run.seek(scenario.at);
        let holds =
            run.view(English).properties.iter().all(|it| it.verdict == VerdictStatus::Holds);
        assert_eq!(holds, entry(case).holds, "{}: whether its run satisfies all", case.name);
        if !holds {
            scenario.interventions.clear();
            scenario.notes.clear();
            (scenario.at, scenario.figure) = (0, Figure::default());
            resolve(case, &format!("{}\nrun: counterexample", link_of(scenario)), English);
        }
    }
}

/// Judges the fixes of a case, and compares the verdicts with its `catalog.toml`.
fn assert_recorded_verdicts(case: &Case) {
    let link = resolve(case, &block(case, English), English);
    let warnings = figure_warnings(&link, None, English).into_iter().map(|it| it.text);
    assert_eq!(warnings.collect::<Vec<_>>(), [""; 0], "{}", case.name);

    let what_ifs = Figure::of_link(&link).what_ifs.unwrap_or_default();
    let judged = |fails: bool| {
        let is_wanted = |it: &&WhatIf| it.check().is_some_and(|it| it.result.fails() == fails);
        let mut all: Vec<_> = what_ifs.iter().filter(is_wanted).map(settings).collect();
        all.sort();
        all
    };

    let Entry { mut fixes, mut false_fixes, .. } = entry(case);
    fixes.sort();
    false_fixes.sort();
    assert_eq!(judged(true), false_fixes, "{}: the refuted fixes", case.name);
    assert_eq!(judged(false), fixes, "{}: the fixes without a counterexample", case.name);

    // Some proofs exceed the limits of the search, but nothing else may cost a true fix its tick.
    for what_if in &what_ifs {
        let result = what_if.check().unwrap_or_default().result;
        let is_doubted =
            matches!(result, FixResult::Deadlocks | FixResult::SkipsAssertion | FixResult::Idle);
        assert!(!is_doubted, "{}: {} is {result:?}", case.name, settings(what_if));
    }
    for (question, fix) in fix_verdicts(&link, English) {
        assert_eq!(fix.difference, "", "{}: {question}", case.name);
    }
}

#[test]
fn fixes_of_home_page_cases_get_their_recorded_verdicts() {
    for case in CASES.iter().filter(|case| case.is_on_home_page) {
        assert_recorded_verdicts(case);
    }
}

#[test]
#[ignore = "slow"]
fn fixes_of_other_cases_get_their_recorded_verdicts() {
    for case in CASES.iter().filter(|case| !case.is_on_home_page) {
        assert_recorded_verdicts(case);
    }
}

/// Plays a run of a case's program. Returns true if it violates a property.
fn fails(name: &str, header: &str) -> bool {
    let case = CASES.iter().find(|case| case.name == name).expect("a case");
    let link = resolve(case, &format!("program.py\n{header}\n"), English);
    let mut run = open(&link).expect("a valid link");
    run.seek(Link::read(&link).expect("a valid link").scenario.at);
    run.first_property_with_status(VerdictStatus::Violated).is_some()
}

#[test]
fn redlock_server_restores_the_lock_that_it_has_saved() {
    let run = "save_periodically: on\n\
        do: next.0-1;next.0-2;drop.0-3;next.1-1;next.2-1;fire.2-2;crash.2;recover.2;\
        fire.4-1;drop.4-1;next.4-2;next.4-3\nat: 14";
    assert!(!fails("redlock", run));
    assert!(fails("redlock", &run.replace("fire.2-2", "fire.1-2")), "only A has saved the lock");
}

#[test]
fn redlock_client_counts_a_duplicated_grant_once() {
    let run = "do: next.0-1;next.0-2;drop.0-3;next.1-1;next.2-1;\
        fire.4-1;drop.4-1;drop.4-2;next.4-3;dup.3-1\nat: 12";
    assert!(!fails("redlock", run));
}

#[test]
fn retry_database_remembers_a_charge_after_a_restart() {
    // Both charges count only if the first is still recorded.
    let run =
        "do: next.0-1;next.1-1;next.2-1;drop.1-2;crash.2;recover.2;fire.0-1;next.0-2;next.1-3";
    assert!(fails("retry", run));
}

#[test]
fn old_link_whose_top_level_reads_the_disk_says_where_it_differs() {
    let link = "#v1/own?n=3&code=NYxLCoAwDET3PUVw1ULxAIInEZFiI4qSlqTi9W38ZJWZNzOcLukgbrJDD8NoBJHqdyBZrsiZiAskmqQELtZ1BuopaUPOSNFqwT2uqExlRRYPjfqNhxf_I1VYjSF7mNNJ5RvMQcTc&do=crash.0;recover.0&at=10&d=db61";
    let mut run = open(link).expect("a valid link");
    run.seek(10);
    let warnings = run.view(English).warnings;
    assert!(warnings[0].contains("differs by step 10"), "{warnings:?}");
}

#[test]
fn each_objection_is_a_run_of_its_fix_that_violates_the_stated_property() {
    for case in sample(CASES.iter().filter(|case| !case.objections.is_empty())) {
        for (objection, stated) in case.objections.iter().zip(entry(case).objections) {
            let name = format!("{}#{}", case.name, objection.fix);
            for (language, violated) in [(English, "Violated"), (Chinese, "不成立")] {
                let link = resolve(case, &case.objection_block(objection, language), language);
                let mut run = open(&link).expect("a valid link");
                run.seek(100);
                let view = run.view(English);
                assert_eq!(view.warnings, [""; 0], "{name}");

                let setting = view.parameters.iter().find(|it| it.name == objection.fix);
                assert_eq!(setting.expect(&name).value, objection.value, "{name}");

                // The bands name a violation, or a goal that is false when nothing more can happen.
                let failure = view.value_bands.and_then(|bands| bands.failure).expect(&name);
                assert_eq!(failure.property, stated.violates, "{name}");

                let film = Film::record(&link, language).expect("a figure");
                let last = film.frame(film.frame_count() - 1, ColourTheme::Light);
                assert_eq!(last.caption, objection.end.say(language), "{name}");
                assert!(last.svg.contains(violated), "{name}");
            }
        }
    }
}

#[test]
fn a_duplicated_write_is_no_second_sale_in_the_case_of_the_lease() {
    let case = CASES.iter().find(|case| case.name == "lease").expect("a case");
    let interventions = "next.1-1;next.0-1;next.1-2;next.3-1;dup.1-3;next.1-3;next.1-3.1";
    let block = format!("program.py\nfence_reads_too: on\ndo: {interventions}");
    let mut run = open(&resolve(case, &block, English)).expect("a valid link");
    run.seek(100);

    let view = run.view(English);
    assert_eq!(view.warnings, [""; 0]);
    assert!(view.properties.iter().all(|it| it.verdict == VerdictStatus::Holds));
}

#[test]
#[ignore = "more"]
fn fixes_about_repeats_are_proved_with_duplicates() {
    for name in &["retry", "counter", "redelivery", "webhooks", "cart", "saga"] {
        let case = CASES.iter().find(|case| case.name == *name).expect(name);
        let setting = entry(case).fixes[0].replace('=', ": ");
        let original = block(case, English);
        let original = original.split("\nwhat if:").next().unwrap_or_default();
        let link = resolve(case, &format!("{original}\nwhat if: Fix\n  {setting}"), English);

        let what_ifs = Figure::of_link(&link).what_ifs.unwrap_or_default();
        let check = what_ifs[0].check().expect("a judged fix");
        assert!(check.result.is_proved() && check.duplicates > 0, "{name}: {check}");
    }
}

#[test]
fn no_property_holds_because_it_waits_for_a_step_that_never_comes() {
    for (name, interventions) in [
        // The delete is lost after the reader has stored the old price.
        ("cache", "next.0-1;next.1-1;next.0-2;next.2-1;next.0-3;next.3-1;next.2-2;drop.3-2"),
        // Cleo gets the answer, and never the question.
        ("causal-broadcast", "drop.0-1"),
        // A rejects the later write, and B never hears of the earlier one.
        ("last-write-wins", "next.2-1;drop.0-1"),
        // The service stays down with an order that it has not published.
        ("outbox", "next.1-1;crash.1"),
        // South crashes before dawn, and North attacks.
        ("two-generals", "next.0-1;next.1-1;next.0-2;crash.1"),
    ] {
        let case = CASES.iter().find(|case| case.name == name).expect(name);
        let block = format!("program.py\ndo: {interventions}");
        let mut run = open(&resolve(case, &block, English)).expect("a valid link");
        run.seek(100);
        let view = run.view(English);
        assert_eq!(view.warnings, [""; 0], "{name}");
        assert!(view.properties.iter().any(|it| it.verdict != VerdictStatus::Holds), "{name}");
    }
}

#[test]
fn both_languages_describe_the_same_run() {
    for case in sample(CASES) {
        let [english, chinese] = [English, Chinese].map(|language| {
            let scenario = Link::read(&first_run(case, language)).expect("a valid link").scenario;
            assert!(scenario.figure.title.is_some(), "{}: the block has no title", case.name);
            let mut parameters = scenario.changed();
            parameters.retain(|(name, _)| *name != "code");
            let (block, _) = Block::parse(&block(case, language), language).expect("a valid block");
            let fixes: Vec<_> = block.figure.what_ifs.iter().flatten().map(settings).collect();
            let captioned: Vec<_> = scenario.notes.keys().collect();
            format!("{:?}", (parameters, &scenario.interventions, scenario.at, captioned, fixes))
        });
        assert_eq!(english, chinese, "{}", case.name);
    }
}

#[test]
fn programs_are_short_and_their_comments_are_translated() {
    let is_chinese = |it: char| ('\u{4e00}'..='\u{9fff}').contains(&it);
    for case in CASES {
        let lines = source_in_language(case.program, English).trim_end().lines().count();
        assert!(lines <= MAX_LINES || LONG_PROGRAMS.contains(&case.name), "{}", case.name);
        for text in ["program.py", "exercise.py"].iter().flat_map(|file| read(case, file)) {
            let [english, chinese] = [English, Chinese].map(|it| source_in_language(&text, it));
            assert!(!english.contains(is_chinese) && chinese.contains(is_chinese), "{}", case.name);
            let mut lines = english.lines().chain(chinese.lines());
            assert!(lines.all(|line| line.chars().count() <= 100), "{}: a long line", case.name);
        }
    }
}

#[test]
fn the_home_page_has_one_row_of_cases() {
    assert_eq!(CASES.iter().filter(|case| case.is_on_home_page).count(), 4);
}

#[test]
fn the_gallery_has_no_example_program() {
    assert!(CASES.iter().all(|case| !case.is_in_gallery || case.algorithm.is_none()));
    assert_eq!(CASES.iter().filter(|case| !case.is_in_gallery).count(), 20);
}
