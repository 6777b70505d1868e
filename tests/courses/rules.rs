//! Tests the rules beside the picture through the worker: their marks, and their switches.

use bivalent::session::gallery;
use bivalent::wire::rules::{RuleList, Switch};
use bivalent::wire::{Answer, Command, Gallery, Request, RunView, ScenarioView, VerdictStatus};
use bivalent::words::Language::{self, Chinese, English};
use bivalent::worker::Worker;
use bivalent_playground::catalog;
use std::collections::BTreeSet;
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
    worker.handle(Request { id: 0, command, lacks: None }, &mut |it| answer = it.answer);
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
    view.lanes.iter().any(|property| property.verdict == VerdictStatus::Violated)
}

#[test]
fn both_languages_have_the_same_clauses_and_each_has_a_switch() {
    let clauses = |list: &RuleList| -> Vec<BTreeSet<String>> {
        let of_rule = |rule: &bivalent::wire::rules::Rule| {
            rule.text.iter().filter_map(|part| part.switch.clone()).collect()
        };
        list.rules.iter().map(of_rule).collect()
    };

    assert_eq!(ALGORITHMS.len(), 8);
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
fn a_step_marks_its_rule() {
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

#[test]
fn every_prepared_run_fails_and_its_rule_makes_a_difference() {
    let mut found = Vec::new();
    for (name, list) in ALGORITHMS.iter() {
        for switch in &list.switches {
            let (scenario, about) = (prepared_run(name, switch), format!("{name} {}", switch.name));
            let (mut worker, _) = open(&scenario.link);
            let failed = send(&mut worker, Command::Seek { step: scenario.until });
            assert_eq!(list.off_switch(&failed), Some(switch), "{about}");
            assert!(failed.lanes.iter().any(|it| it.verdict != VerdictStatus::Holds), "{about}");

            let settings = list.restoring(&failed);
            let restored = send(&mut worker, Command::Switch { settings, is_on: true });
            let difference = restored.difference.as_ref().expect(&about);
            assert_eq!(list.off_switch(&restored), None, "{about}");
            assert_eq!(list.restored_switch(difference), Some(switch), "{about}");
            found.push(format!("{about} {}", difference.step.expect(&about)));

            let end = send(&mut worker, Command::Seek { step: scenario.until });
            assert!(!is_violated(&end) && end.warnings.is_empty(), "{about}: {:?}", end.warnings);
        }
    }
    assert_eq!(found, Vec::from_iter(include_str!("first_differences.txt").lines()));
}

#[test]
fn one_clause_is_off_at_a_time_and_one_undo_reverts_a_switch() {
    let paxos = rules_of("paxos");
    let (mut worker, mut view) = open("#v1/paxos?n=4&do=3:crash.3");
    for name in ["small-quorums", "ignore-promise", "duel"] {
        let settings = paxos.switching_off(paxos.switch(name).expect(name), &view);
        view = send(&mut worker, Command::Switch { settings, is_on: false });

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
