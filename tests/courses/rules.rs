//! Tests the rules beside the picture through the worker: their marks, and their switches.

use super::content::{protocol_files, scenario_files};
use crate::figures::story::holds;
use bivalent::run::Protocol;
use bivalent::session::gallery;
use bivalent::wire::navigation::rules::{RuleList, Switch};
use bivalent::wire::{
    Answer, CLEAN_RUN, Command, Gallery, Request, RunView, ScenarioView, VerdictStatus,
};
use bivalent::words::Language::{self, Chinese, English};
use bivalent::worker::Worker;
use bivalent_content::rules::Rules;
use bivalent_content::scenarios::Scenario;
use bivalent_playground::catalog;
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::LazyLock;

/// The algorithms that have rules: the name in links, and the rules.
type Algorithms = Vec<(String, RuleList)>;

static GALLERY: LazyLock<Gallery> = LazyLock::new(|| gallery(English));
static ALGORITHMS: LazyLock<Algorithms> = LazyLock::new(|| algorithms(&GALLERY, English));

fn algorithms(gallery: &Gallery, language: Language) -> Algorithms {
    let all = catalog(gallery, Vec::new(), &[], language).algorithms.into_iter();
    all.map(|it| (it.name, it.rules)).filter(|(_, list)| !list.rules.is_empty()).collect()
}

fn rules_of(algorithm: &str) -> &'static RuleList {
    &ALGORITHMS.iter().find(|(name, _)| name == algorithm).expect(algorithm).1
}

fn prepared_run(algorithm: &str, switch: &Switch) -> &'static ScenarioView {
    let mut scenarios = GALLERY.scenarios(algorithm).into_iter();
    scenarios.find(|scenario| scenario.name == switch.scenario).expect(&switch.name)
}

fn ask(worker: &mut Worker, command: Command) -> Answer {
    let mut answer = Answer::Nothing;
    worker.handle(Request { id: 0, command, events_from: None }, &mut |it| answer = it.answer);
    answer
}

#[track_caller]
fn send(worker: &mut Worker, command: Command) -> RunView {
    match ask(worker, command) {
        Answer::View(view) => *view,
        other => panic!("{other:?}"),
    }
}

fn open(link: &str) -> (Worker, RunView) {
    let mut worker = Worker::default();
    let view = send(&mut worker, Command::Open { link: link.to_owned() });
    (worker, view)
}

/// Returns the step to which the next use of a rule leads, and whether there is one.
fn seek_rule(worker: &mut Worker, key: &str) -> (u32, bool) {
    match ask(worker, Command::SeekRule { key: key.to_owned() }) {
        Answer::Ran { view, met } => (view.step, met),
        other => panic!("{other:?}"),
    }
}

fn is_violated(view: &RunView) -> bool {
    view.properties.iter().any(|property| property.verdict == VerdictStatus::Violated)
}

#[test]
fn both_languages_have_the_same_clauses_and_each_has_a_switch() {
    let clauses = |list: &RuleList| -> Vec<BTreeSet<String>> {
        let of_rule = |rule: &bivalent::wire::navigation::rules::Rule| {
            rule.text.iter().filter_map(|part| part.switch.clone()).collect()
        };
        list.rules.iter().map(of_rule).collect()
    };

    assert_eq!(ALGORITHMS.len(), 9);
    for ((name, english), (_, chinese)) in
        ALGORITHMS.iter().zip(algorithms(&gallery(Chinese), Chinese))
    {
        assert_eq!(clauses(english), clauses(&chinese), "{name}");
        for clause in clauses(english).iter().flatten() {
            assert!(
                english.switch(clause).is_some(),
                "{name}: `{clause}` is no bug with a scenario"
            );
        }

        let (_, view) = open(&prepared_run(name, &english.switches[0]).link);
        for variant in &english.variants {
            assert!(view.parameters.iter().any(|it| it.name == *variant), "{name}: {variant}");
        }
    }
}

#[test]
fn every_bug_contradicts_a_rule_or_belongs_to_an_omitted_extension() {
    let catalog = catalog(&GALLERY, Vec::new(), &[], English);
    for (path, protocol, rules) in protocol_files::<Rules>("rules.toml") {
        let (path, omits) = (path.display(), rules.omits.expect("the file is valid"));
        assert!(Path::new(&omits.code).is_file(), "{path}: there is no {}", omits.code);

        let mut quoted = BTreeSet::new();
        let texts = rules.all.iter().map(|rule| (&rule.text, &rule.bugs));
        for (text, bugs) in texts.chain([(&omits.text, &omits.bugs)]) {
            for (bug, words) in bugs {
                assert!(text.en.0.contains(words), "{path}: `{bug}` misquotes its text");
                quoted.insert(bug);
            }
        }

        let algorithm = catalog.algorithm(protocol.info().name).expect("it is in the catalog");
        let bugs = algorithm.bugs.iter().map(|bug| &bug.value);
        let others = bugs.filter(|bug| algorithm.rules.switch(bug).is_none());
        assert_eq!(quoted, others.collect(), "{path}: the bugs that are no switch");
    }
}

#[test]
fn a_step_marks_its_rule() {
    assert_eq!(open("#v1/commit?n=3&bug=impatient&do=3:crash.0&at=6").1.rules, ["wait"]);
    let overtaken = "#v1/mutex?n=2&turns=0&do=ask.0.request;ask.1.request;next.1-1;next.0-2";
    assert_eq!(open(&format!("{overtaken}&at=3")).1.rules, ["queue", "enter"]);
    assert_eq!(open(&format!("{overtaken}&at=4")).1.rules, ["order"]);
    assert_eq!(open("#v1/paxos?n=3&at=16").1.rules, ["vote"]);
    assert_eq!(open("#v1/pbft?at=6").1.rules, ["commit"]);
    assert_eq!(open("#v1/paxos?n=3&do=3:crash.1&at=3").1.rules, [""; 0]);
}

#[test]
fn seeking_a_rule_wraps_around_and_stays_if_it_is_not_used() {
    let (mut worker, _) = open("#v1/paxos?n=3&proposers=1");
    let uses: Vec<(u32, bool)> = (0..4).map(|_| seek_rule(&mut worker, "promise")).collect();
    assert!(uses.iter().all(|(_, is_used)| *is_used), "{uses:?}");
    assert!(uses[..3].is_sorted_by(|one, next| one < next) && uses[3] == uses[0], "{uses:?}");

    assert_eq!(seek_rule(&mut worker, "remember"), (uses[0].0, false));
}

#[test]
#[ignore = "slow"]
fn every_rule_is_used_in_a_scenario_and_every_mark_names_a_rule() {
    for (name, list) in ALGORITHMS.iter() {
        let protocol = GALLERY.protocols.iter().find(|it| it.name == *name).expect(name);
        let mut used = BTreeSet::new();
        for scenario in &protocol.scenarios {
            let mut run = bivalent::session::open(&scenario.link).expect("it opens");
            for step in 0..=scenario.until.min(100) {
                run.seek(step);
                used.extend(run.view_without_outcome(English).rules);
            }
        }
        assert_eq!(used, list.rules.iter().map(|rule| rule.key.clone()).collect(), "{name}");
    }
}

/// The switches whose prepared runs violate nothing, each with a condition that holds once the run
/// has its result.
const STALLS: [(&str, &str); 4] = [
    ("duel", "decided > 0"),
    ("split-votes", "sent(append) > 0"),
    ("no-join", "termination is holds"),
    ("no-null", "termination is holds"),
];

/// The number of steps after a prepared run's end in which its failure must not return.
const AFTERMATH: u32 = 300;

fn switch_off(worker: &mut Worker, view: &RunView, name: &str) -> RunView {
    let list = rules_of(&view.protocol);
    let settings = list.switching_off(list.switch(name).expect(name), view);
    send(worker, Command::Switch { settings, is_on: false })
}

fn open_opening(algorithm: &str) -> (Worker, RunView) {
    open(&open(&bivalent::session::plain_link(algorithm)).1.screen.opening)
}

/// True if every clause of a caption's check holds at a step of a run.
fn holds_at(link: &str, step: u32, check: &str) -> bool {
    let mut run = bivalent::session::open(link).expect(link);
    run.seek(step);
    check.split(" and ").all(|clause| holds(clause, &mut run).expect(clause))
}

/// Switches a clause off in the opening, plays its prepared run, and replays that with the rule.
/// Returns the step at which the replay pauses.
fn show_and_replay(algorithm: &str, switch: &Switch, written: &Scenario) -> u32 {
    let (list, about) = (rules_of(algorithm), format!("{algorithm} {}", switch.name));
    let (mut worker, opening) = open_opening(algorithm);
    let switched = switch_off(&mut worker, &opening, &switch.name);
    assert_eq!(list.off_switch(&switched), Some(switch), "{about}");
    assert_eq!(list.off_switch(&open(&switched.screen.opening).1), Some(switch), "{about}");

    let ScenarioView { link, until, .. } = prepared_run(algorithm, switch);
    send(&mut worker, Command::Open { link: link.clone() });
    let failed = send(&mut worker, Command::Seek { step: *until });
    let stall = STALLS.iter().find(|(name, _)| *name == switch.name);
    assert_eq!(list.off_switch(&failed), Some(switch), "{about}");
    assert_eq!(is_violated(&failed), stall.is_none(), "{about}");
    assert_eq!(failed.fails_with_rule, stall.is_none().then_some(false), "{about}");

    assert!(!failed.script.stops.is_empty(), "{about} is not narrated");
    for stop in &written.stops {
        assert!(holds_at(link, stop.step, &stop.check.0), "{about}: stop {}", stop.step);
    }

    let settings = list.restoring(&failed);
    let restored = send(&mut worker, Command::Switch { settings, is_on: true });
    let difference = restored.difference.as_ref().expect(&about);
    assert_eq!(list.off_switch(&restored), None, "{about}");
    assert_eq!(list.restored_switch(difference), Some(switch), "{about}");

    let ending = restored.outcome.as_ref().expect(&about);
    assert!(Some(ending.step) >= difference.step, "{about} ends before its difference");
    assert!(ending.assumed.is_none(), "{about} ends with a forecast");
    assert_eq!(ending.headline.starts_with("With the rule,"), stall.is_none(), "{about}");

    let step = until + AFTERMATH;
    let end = send(&mut worker, Command::Seek { step });
    assert!(!is_violated(&end) && end.failed_property.is_none(), "{about} fails with the rule");
    assert_eq!(end.warnings, [""; 0], "{about}");
    if let Some((_, result)) = stall {
        assert!(!holds_at(link, step, result), "{about} does not stall");
        assert!(holds_at(&end.link, step, result), "{about} stalls with the rule");
    }
    difference.step.expect(&about)
}

#[test]
#[ignore = "more"]
fn every_switch_leads_to_a_narrated_failure_that_its_rule_prevents() {
    let files = scenario_files();
    let mut pauses = Vec::new();
    for (name, list) in ALGORITHMS.iter() {
        let file = files.iter().find(|file| file.protocol.info().name == name).expect(name);
        for switch in &list.switches {
            let written = file.scenarios.all.iter().find(|it| it.name == switch.scenario);
            let pause = show_and_replay(name, switch, written.expect(&switch.scenario));
            pauses.push(format!("{name} {} {pause}", switch.name));
        }
    }
    assert_eq!(pauses, Vec::from_iter(include_str!("first_differences.txt").lines()));
}

#[test]
fn a_changed_scenario_is_compared_from_its_start() {
    let pbft = rules_of("pbft");
    let switch = pbft.switch("quorum-off-by-one").expect("a switch");
    let (mut worker, _) = open(&prepared_run("pbft", switch).link);
    send(&mut worker, Command::Seek { step: 14 });
    let changed = send(&mut worker, Command::Act { act: "crash.2".to_owned() });

    let settings = pbft.restoring(&changed);
    let restored = send(&mut worker, Command::Switch { settings, is_on: true });
    assert_eq!(restored.difference.expect("the runs are compared").step, Some(5));
}

#[test]
fn a_clause_is_not_blamed_if_the_same_moves_fail_with_it() {
    let lost_disk = "n=3&proposers=1&learn=off&at=26\
        &do=split.2;12:crash.1;recover.1.nothing;split.0;heal.1-2;heal.2-1;ask.2.propose.2";
    let no_majority = "n=3&crashes=stop&do=crash.0;crash.1&at=2";
    for (fields, expected) in [
        (format!("bug=count-by-value&{lost_disk}"), Some(true)),
        (format!("spread=0&{no_majority}"), Some(true)),
        (lost_disk.to_owned(), None),
    ] {
        let (_, view) = open(&format!("#v1/paxos?{fields}"));
        assert!(view.failed_property.is_some(), "{fields}");
        assert_eq!(view.fails_with_rule, expected, "{fields}");
    }
}

#[test]
fn starting_over_keeps_the_size_and_the_switch() {
    for (algorithm, fields, switch, processes) in [
        ("paxos", "n=7", "small-quorums", 7),
        ("raft", "n=3", "split-votes", 3),
        ("mutex", "n=5", "own-first", 5),
        // The seven replicas stay, but not the second client.
        ("pbft", "n=9&clients=2", "first-reply", 8),
    ] {
        let (mut worker, _) = open_opening(algorithm);
        let resize = Command::Set { parameter: CLEAN_RUN.to_owned(), value: fields.to_owned() };
        let resized = send(&mut worker, resize);
        switch_off(&mut worker, &resized, switch);
        let crashed = send(&mut worker, Command::Act { act: "crash.1".to_owned() });

        let (list, (_, again)) = (rules_of(algorithm), open(&crashed.screen.opening));
        assert_eq!(again.processes.len(), processes, "{algorithm}");
        assert_eq!(list.off_switch(&again), list.switch(switch), "{algorithm}");
        assert_eq!((again.script.faults.len(), again.script.length), (0, 0), "{algorithm}");
    }
}

#[test]
fn one_clause_is_off_at_a_time_and_one_undo_reverts_a_switch() {
    let paxos = rules_of("paxos");
    let (mut worker, mut view) = open("#v1/paxos?n=4&do=3:crash.3");
    for name in ["small-quorums", "ignore-promise", "duel"] {
        view = switch_off(&mut worker, &view, name);

        // The link keeps both the clause and the move.
        let (_, shared) = open(&view.link);
        let off = paxos.switches.iter().filter(|switch| switch.is_off(&shared));
        assert_eq!(Vec::from_iter(off.map(|switch| switch.name.as_str())), [name]);
        assert!(shared.link.contains("3:crash.3") && paxos.variants_in(&shared).is_empty());
    }

    let undone = send(&mut worker, Command::Undo);
    assert_eq!(paxos.off_switch(&undone), paxos.switch("ignore-promise"));
}

#[test]
fn a_clause_that_the_run_does_not_need_makes_no_difference() {
    let (mut worker, view) = open("#v1/paxos?n=3&proposers=1&bug=vote-amnesia");
    let settings = rules_of("paxos").restoring(&view);
    let restored = send(&mut worker, Command::Switch { settings, is_on: true });
    assert_eq!(restored.difference.expect("the runs are compared").step, None);

    assert_eq!(send(&mut worker, Command::Act { act: "crash.1".to_owned() }).difference, None);
}
