//! What-ifs: their links, their recording, those of built-in scenarios, and "Try it yourself".

use super::fields::{ask, open, run};
use super::story::{built_in, holds};
use crate::courses::content::{ScenarioFile, scenario_files};
use bivalent::export::Film;
use bivalent::run::Protocol;
use bivalent::session::{self, Session};
use bivalent::wire::link::figure::Figure;
use bivalent::wire::link::what_if::{Alternative, Invitation, WhatIf, WhatIfCommand};
use bivalent::wire::{Answer, Command, FileContent, OutcomeKind, VerdictStatus};
use bivalent::words::Language::English;
use bivalent::worker::Worker;
use bivalent_testing::sample;

/// Two proposers, one after the other. p1 is in both majorities.
const PAXOS: &str = "#v1/paxos?n=3&schedule=async&proposers=0&learn=off&fig-names=Ann,Bo,Cy\
    &do=ask.0.propose.1;next.0-1;next.0-2;next.0-4;next.1-1;next.0-5;next.0-6;next.0-8;next.1-2;\
    ask.2.propose.2;next.2-2;next.2-3;next.1-3;next.2-4;next.2-6;next.2-7;next.1-4;next.2-8&at=18";

fn list(link: &str, end: u32) -> Vec<Alternative> {
    match ask(&mut open(link).0, Command::WhatIf(WhatIfCommand::List { end })) {
        Answer::Alternatives(alternatives) => alternatives.all,
        other => panic!("{link}: {other:?}"),
    }
}

fn record(worker: &mut Worker, original: &str) -> WhatIf {
    match ask(worker, Command::WhatIf(WhatIfCommand::Record { original: original.to_owned() })) {
        Answer::WhatIf(what_if) => what_if,
        other => panic!("{other:?}"),
    }
}

fn invite(link: &str, end: u32) -> Invitation {
    match ask(&mut open(link).0, Command::WhatIf(WhatIfCommand::Invite { end })) {
        Answer::Invitation(invitation) => *invitation,
        other => panic!("{link}: {other:?}"),
    }
}

fn verdicts(alternative: &Alternative) -> [VerdictStatus; 2] {
    alternative.endings.clone().map(|ending| ending.verdict.expect("a property is compared").0)
}

#[test]
fn built_in_what_ifs_fork_where_they_say_and_their_answers_are_true() {
    let texts = |run: &mut Session, last: u32| -> Vec<String> {
        run.seek(last);
        run.events(1, last + 1, English).events.into_iter().map(|it| it.text).collect()
    };
    let mut wrong = Vec::new();
    for ScenarioFile { protocol, scenarios, .. } in scenario_files() {
        for scenario in sample(scenarios.all.iter().filter(|it| !it.what_ifs.is_empty())) {
            let name = format!("{}/{}", protocol.info().name, scenario.name);
            let mut original = built_in(&name);
            let played = list(&original.link().write(), scenario.until);
            assert_eq!(played.len(), scenario.what_ifs.len(), "{name}");
            for (written, Alternative { link, .. }) in scenario.what_ifs.iter().zip(played) {
                let mut changed = session::open(&link).expect(&link);
                assert_eq!(texts(&mut changed, written.fork), texts(&mut original, written.fork));
                changed.seek(written.until);
                let view = changed.view(English);
                assert_eq!((view.step, view.warnings), (written.until, Vec::new()), "{link}");
                for clause in written.check.0.split(" and ") {
                    let result = holds(clause, &mut changed);
                    if !matches!(result, Ok(true)) {
                        wrong.push(format!("{name}: `{clause}`: {result:?}"));
                    }
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn the_what_ifs_of_built_in_histories_make_them_linearizable() {
    for name in ["stale-read", "new-then-old"] {
        let played = list(&format!("#v1/history?name={name}"), 0);
        assert_eq!(verdicts(&played[0]), [VerdictStatus::Violated, VerdictStatus::Holds]);
    }
}

#[test]
fn a_scenario_offers_no_what_ifs_once_it_is_changed_cut_short_or_told_not_to() {
    let link = "#v1/commit?n=3&name=all-yes";
    assert_eq!(list(link, 6).len(), 2);
    for (more, end) in [("&do=crash.1", 6), ("", 3), ("&fig-if=", 6)] {
        assert_eq!(list(&format!("{link}{more}"), end), [], "{more}");
    }
}

#[test]
fn a_recorded_intervention_keeps_the_rest_of_the_script_and_replays_exactly() {
    let (mut worker, _) = open(PAXOS);
    ask(&mut worker, Command::WhatIf(WhatIfCommand::Rewind { step: 9 }));
    ask(&mut worker, Command::Intervene { act: "crash.1".to_owned() });
    ask(&mut worker, Command::Intervene { act: "recover.1.nothing".to_owned() });
    let what_if = record(&mut worker, PAXOS);
    assert_eq!((what_if.question.as_str(), what_if.fork), ("What if Bo crashes?", 9));

    let link = format!("{PAXOS}&fig-if={what_if}");
    let played = &list(&link, 18)[0];
    assert_eq!(verdicts(played), [VerdictStatus::Holds, VerdictStatus::Violated]);
    assert!(played.endings[1].text.starts_with("Both 1 and 2 are chosen"));
    let recorded = run(ask(&mut worker, Command::Seek { step: played.end }));
    assert_eq!(run(open(&played.link).1).digest, recorded.digest);

    let invitation = invite(&link, 18);
    assert_eq!(
        (invitation.step, invitation.offers),
        (9, vec![]),
        "the crash alone changes nothing"
    );
}

/// Three of five processes crash, so that no ballot can succeed.
const BLOCKED: &str =
    "#v1/paxos?proposers=1&backoff=on&name=opening&do=crash.1;crash.2;crash.3&at=20";

#[test]
fn a_repair_is_the_question_of_its_what_if() {
    for (fault, repair, question) in [
        ("crash.1", "recover.1", "What if p1 restarts?"),
        ("pause.1", "resume.1", "What if p1 resumes?"),
        ("cut.0-1", "heal.0-1", "What if a link heals?"),
        ("split.1", "join", "What if the network heals?"),
    ] {
        let original = format!("#v1/paxos?n=3&do={fault}&at=4");
        let (mut worker, _) = open(&original);
        run(ask(&mut worker, Command::Intervene { act: repair.to_owned() }));
        assert_eq!(record(&mut worker, &original).question, question);
    }
}

#[test]
fn a_comparison_has_the_authors_last_caption_and_the_goal_that_is_stuck() {
    let (mut worker, _) = open(BLOCKED);
    run(ask(&mut worker, Command::Intervene { act: "recover.1".to_owned() }));
    let what_if = record(&mut worker, BLOCKED);

    let played = &list(&format!("{BLOCKED}&notes=20:Mine&fig-if={what_if}"), 20)[0];
    assert_eq!(played.endings[0].text, "Mine");
    assert_eq!(verdicts(played), [VerdictStatus::Impossible, VerdictStatus::Holds]);
    let chips = played.endings.clone().map(|ending| ending.verdict.expect("a property").1);
    assert_eq!(chips, ["termination: stuck", "termination (for survivors) in this run"]);
}

#[test]
fn a_changed_setting_and_a_changed_history_are_what_ifs() {
    for (original, changed, fork) in [
        ("#v1/lamport?n=3&bug=no-jump&at=60", "#v1/lamport?n=3", None),
        ("#v1/history?name=stale-read", "#v1/history?ops=0.w1.0-10;1.r1.15-25", Some(1)),
    ] {
        let what_if = record(&mut open(changed).0, original);
        assert!(what_if.fork > 0 && fork.is_none_or(|it| it == what_if.fork), "{what_if}");
        let played = list(&format!("{original}&fig-if={what_if}"), 60);
        assert_eq!(verdicts(&played[0]), [VerdictStatus::Violated, VerdictStatus::Holds]);
    }
}

#[test]
fn what_ifs_survive_packed_links_and_run_files_and_stay_text() {
    let link = format!("{PAXOS}&fig-if=%3C%2Fscript%3E%3Cx%3E/9/do=crash.1&fig-if=B/0/seed=2/at=5");
    let (mut worker, _) = open(&link);
    let text = session::json(&mut session::open(&link).expect("it opens"), English);
    run(ask(&mut worker, Command::Import { text }));
    let Answer::Link(packed) = ask(&mut worker, Command::Link { packed: true }) else { panic!() };
    assert_eq!(Figure::of_link(&packed), Figure::of_link(&link));
    assert_eq!(list(&packed, 18), list(&link, 18));

    let player = Film::record(&link, English).expect("it plays").player_file();
    let FileContent::Text(page) = player.content else { panic!("not text") };
    assert!(!page.contains("<x>") && page.contains("\\u003cx>"));
}

#[test]
fn a_faulty_what_if_is_reported_with_its_cause() {
    for (fields, expected) in [
        ("&fig-if=Why".to_owned(), "QUESTION/STEP/FIELD=VALUE"),
        ("&fig-if=Why/1/fig-if=Again".to_owned(), "QUESTION/STEP/FIELD=VALUE"),
        ("&fig-if=Why/1/at=3".repeat(6), "at most 5 times"),
        ("&fig-if=Why/1/n=x".to_owned(), "“Why” cannot be played"),
    ] {
        let error = Film::record(&format!("#v1/commit?at=3{fields}"), English).err();
        assert!(error.as_ref().is_some_and(|it| it.to_string().contains(expected)), "{error:?}");
    }
}

#[test]
fn without_what_ifs_a_reader_starts_before_the_first_fault_with_offers_that_matter() {
    assert_eq!(invite("#v1/paxos?n=3&do=6:crash.0", 12).step, 5);
    let link = "#v1/chord?n=10&ids=1,8,14,21,32,38,42,48,51,56&do=ask.1.lookup.54&at=8";
    let Invitation { step, offers, .. } = invite(link, 8);
    assert_eq!((step, offers[0].label.as_str()), (0, "Crash N42"));
}

#[test]
fn an_offer_changes_the_result_and_says_how() {
    let offers = invite("#v1/commit?n=3", 8).offers;
    let differences: Vec<&str> = offers.iter().map(|offer| offer.difference.as_str()).collect();
    assert!(differences.contains(&"The transaction aborts"), "{offers:?}");
    assert_eq!(
        invite("#v1/paxos?name=ignore-votes", 16).offers[0].difference,
        "X is chosen instead of Y"
    );
    // No fault breaks the clock condition.
    assert_eq!(invite("#v1/lamport?n=3", 12).offers, []);
}

#[test]
fn an_offer_promises_only_the_outcome_that_the_reader_gets() {
    let two_leaders = "#v1/raft?schedule=async&commands=0&bug=votes-survive&no-op=off\
        &name=votes-survive&do=fire.0-1;next.0-1;next.1-1;fire.0-2;next.0-6;next.2-1;fire.4-1;\
        fire.4-2;next.4-6;next.1-2;next.4-8;next.3-1";
    let mut count = 0;
    for (link, end) in [
        ("#v1/pbft?n=6&clients=2&name=opening&do=turn.0.equivocate", 51),
        (two_leaders, 12),
        ("#v1/raft?name=opening", 31),
        ("#v1/commit?n=3", 8),
    ] {
        for offer in invite(link, end).offers {
            let (mut worker, _) = open(link);
            ask(&mut worker, Command::WhatIf(WhatIfCommand::Rewind { step: offer.step }));
            let acted = run(ask(&mut worker, Command::Intervene { act: offer.act.clone() }));
            let step = acted.outcome.as_ref().expect("an outcome").step;
            let shown = run(ask(&mut worker, Command::Seek { step }));
            let outcome = shown.outcome.as_ref().expect("an outcome");

            let (promise, told) = (&offer.difference, outcome.text(English));
            let about = format!("{}: {promise} / {told}", offer.label);
            if outcome.is_forecast {
                assert!(told.contains(promise), "{about}");
            } else if let Some(leader) = promise.strip_suffix(" takes over") {
                assert!(told.contains(leader), "{about}");
            } else if promise == "The violation does not occur" {
                assert_ne!(outcome.kind, OutcomeKind::Violated, "{about}");
            }
            count += 1;
        }
    }
    assert!(count >= 4, "{count} offers");
}

#[test]
fn a_property_holds_only_in_this_run_and_a_doubtful_what_if_gets_no_tick() {
    for (original, change, status) in [
        ("#v1/commit?n=3&at=2&fig-show=agreement", "seed=2", VerdictStatus::Holds),
        ("#v1/commit?n=3&at=2&fig-show=agreement", "do=drop.0-9", VerdictStatus::Unknown),
        ("#v1/own?n=3&at=2", "do=crash.0", VerdictStatus::Holds),
        ("#v1/own?n=3&at=2", "fifo=1", VerdictStatus::Unknown),
    ] {
        let link = format!("{original}&fig-if=Q/0/{change}");
        let played = &list(&link, 2)[0];
        let (verdict, text) = played.endings[1].verdict.clone().expect("a compared property");
        assert!(verdict == status && text.ends_with("in this run"), "{link}: {verdict} {text}");

        let player = Film::record(&link, English).expect("it plays").player_file();
        let FileContent::Text(page) = player.content else { panic!("not text") };
        let (_, frames_of_what_if) = page.rsplit_once("\"moments\":").expect("a track");
        assert_eq!(frames_of_what_if.contains("[\"holds\","), status == VerdictStatus::Holds);
        assert!(played.warnings.iter().all(|warning| page.contains(warning)), "{link}");
    }
}
