//! Tests the scripts of runs: captions, derived stops, kept faults and the causes of violations.

use crate::courses::content::{ScenarioFile, protocol_files, scenario_files};
use crate::simulator::actions::opening;
use crate::support::variants::run_link;
use bivalent::run::Protocol;
use bivalent::session::{Condition, ConditionFacts, Session, gallery, open};
use bivalent::wire::{RunView, ScenarioView, StopKind, VerdictStatus};
use bivalent::words::Language::{Chinese, English};
use bivalent_content::scenarios::Stop;
use bivalent_content::screen::Screen;
use bivalent_testing::sample;
use std::error::Error;

/// Returns the built-in scenarios with their names, such as `raft/figure-8`.
pub fn scenarios() -> Vec<(String, ScenarioView)> {
    let protocols = gallery(English).protocols.into_iter();
    let named = protocols.flat_map(|protocol| {
        let name = protocol.name;
        protocol.scenarios.into_iter().map(move |one| (format!("{name}/{}", one.name), one))
    });
    named.collect()
}

pub fn built_in(name: &str) -> Box<Session> {
    let (_, scenario) = scenarios().into_iter().find(|(it, _)| it == name).expect(name);
    open(&scenario.link).expect("a built-in link opens")
}

fn stops(view: &RunView) -> Vec<(u32, &str)> {
    let planned = view.script.stops.iter().filter(|stop| !stop.is_milestone);
    planned.map(|stop| (stop.step, stop.title.as_str())).collect()
}

/// Evaluates a clause of the lessons' condition language, or one of these:
/// `at p0`, `says TEXT`, `all hold`, `leader p0`, `terms p0 1 1 2`, `committed p0 2`.
pub fn holds(clause: &str, session: &mut Session) -> Result<bool, Box<dyn Error>> {
    if let Some(clause) = clause.strip_prefix("not ") {
        return Ok(!holds(clause, session)?);
    }
    let view = session.view(English);
    let words: Vec<&str> = clause.split(' ').collect();
    let process = || {
        let number = words.get(1).and_then(|word| word.strip_prefix('p')?.parse::<usize>().ok());
        number.filter(|p| *p < view.processes.len()).ok_or("expected a process, such as p0")
    };
    let numbers = || words.iter().skip(2).map(|word| word.parse()).collect::<Result<Vec<u32>, _>>();
    let log = || view.log.as_ref().ok_or("the protocol has no log");
    Ok(match words[0] {
        "at" => {
            let events = session.events(view.step, view.step + 1, English).events;
            events[0].process == Some(process()? as u32)
        }
        "says" => view.happened.contains(&words[1..].join(" ")),
        "all" => view.properties.iter().all(|property| property.verdict == VerdictStatus::Holds),
        "leader" => log()?.holders[process()?].leads,
        "terms" => {
            let p = process()?;
            log()?.rows.iter().filter_map(|row| row.cells[p].term).eq(numbers()?)
        }
        "committed" => {
            let (log, p) = (log()?, process()?);
            let rows =
                log.rows.iter().filter(|row| row.cells[p].stage as usize == log.stages.len());
            numbers()? == [rows.count() as u32]
        }
        _ => {
            let condition = clause.parse::<Condition>().map_err(|error| error.to_string())?;
            condition.holds(&ConditionFacts::of(session))
        }
    })
}

#[test]
fn every_caption_is_true_of_its_run() {
    let mut wrong = Vec::new();
    let links = scenarios();
    for ScenarioFile { path, protocol, scenarios } in scenario_files() {
        for scenario in sample(scenarios.all) {
            let place = format!("{}: scenario `{}`", path.display(), scenario.name);
            let name = format!("{}/{}", protocol.info().name, scenario.name);
            let (_, view) = links.iter().find(|(it, _)| *it == name).expect(&place);
            let mut session = open(&view.link).expect(&place);
            let script = session.view(English).script;
            assert!(script.stops.is_sorted_by(|a, b| a.step < b.step), "{place}");
            let shown = script.stops.iter().filter(|stop| stop.kind == StopKind::Caption);
            let shown: Vec<u32> = shown.map(|stop| stop.step).collect();
            let written: Vec<u32> = scenario.stops.iter().map(|stop| stop.step).collect();
            assert_eq!(shown, written, "{place}: the stops that are shown");
            for opened in script.stops.iter().filter_map(|stop| stop.focus.view) {
                assert!(
                    opened.has_tab(&session.view(English)),
                    "{place}: the run has no view {opened:?}"
                );
            }
            let stops = scenario.stops.into_iter().map(|stop| (stop.step, stop.check));
            let points = scenario.points.into_iter().map(|point| (point.step, point.check));
            for (step, check) in stops.chain(points) {
                let place = format!("{place}, step {step}");
                assert!(step <= script.length, "{place} is after the end");
                session.seek(step);
                for clause in check.0.split(" and ") {
                    match holds(clause, &mut session) {
                        Ok(true) => {}
                        Ok(false) => wrong.push(format!("{place}: `{clause}` is false")),
                        Err(error) => wrong.push(format!("{place}: `{clause}`: {error}")),
                    }
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn every_caption_of_an_opening_is_true_and_its_run_has_no_fault() {
    let mut wrong = Vec::new();
    for (path, protocol, screen) in protocol_files::<Screen>("screen.toml") {
        let (path, mut session) = (path.display(), opening(protocol.info().name));
        let script = session.view(English).script;
        assert!(script.faults.is_empty() && script.violation.is_none(), "{path}");
        assert_eq!(script.length, if screen.opening.endless { 0 } else { screen.opening.until });
        assert_eq!(script.stops.len(), screen.opening.stops.len(), "{path}");
        for stop in screen.opening.stops {
            session.seek(stop.step);
            for clause in stop.check.0.split(" and ") {
                if !holds(clause, &mut session).expect(clause) {
                    wrong.push(format!("{path}: stop {}: `{clause}` is false", stop.step));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// True if a caption describes a state that may end, and not an event.
fn may_expire(caption: &str) -> bool {
    let caption = caption.to_lowercase();
    let mut words = caption.split(|letter: char| !letter.is_alphabetic());
    let is_temporary = |word| ["yet", "still", "wait", "waits", "alone", "neither"].contains(&word);
    words.any(is_temporary) || caption.contains("nothing is")
}

/// Returns the clauses of such captions that become false before the next caption, or the `end`.
fn expired_claims(session: &mut Session, stops: &[Stop], end: u32) -> Vec<String> {
    let mut expired = Vec::new();
    for (index, stop) in stops.iter().enumerate().filter(|(_, stop)| may_expire(&stop.text.en.0)) {
        let next = stops.get(index + 1).map_or(end + 1, |next| next.step);
        let is_about_event =
            |clause: &str| clause.starts_with("at ") || clause.starts_with("says ");

        for clause in stop.check.0.split(" and ").filter(|clause| !is_about_event(clause)) {
            let false_from = (stop.step..next).find(|step| {
                session.seek(*step);
                !holds(clause, session).expect(clause)
            });
            if let Some(step) = false_from {
                expired.push(format!("“{}”: `{clause}` is false at step {step}", stop.text.en.0));
            }
        }
    }
    expired
}

#[test]
fn no_caption_becomes_false_while_it_is_shown() {
    let mut expired = Vec::new();
    for (_, protocol, screen) in protocol_files::<Screen>("screen.toml") {
        let mut session = opening(protocol.info().name);
        expired.extend(expired_claims(&mut session, &screen.opening.stops, screen.opening.until));
    }

    let links = scenarios();
    for ScenarioFile { protocol, scenarios, .. } in scenario_files() {
        let at_risk =
            scenarios.all.iter().filter(|it| it.stops.iter().any(|it| may_expire(&it.text.en.0)));
        for scenario in at_risk {
            let name = format!("{}/{}", protocol.info().name, scenario.name);
            let (_, view) = links.iter().find(|(it, _)| *it == name).expect(&name);
            let mut session = open(&view.link).expect(&name);
            let end = session.view(English).script.length;
            expired.extend(expired_claims(&mut session, &scenario.stops, end));
        }
    }
    assert!(expired.is_empty(), "{}", expired.join("\n"));
}

#[test]
fn dropped_messages_and_verdicts_are_no_stops() {
    let mut session = open("#v1/paxos?proposers=1&do=drop.0-2;6:crash.3&at=40").expect("it opens");
    assert_eq!(stops(&session.view(English)), [(6, "p3 crashes")]);
}

#[test]
fn intervene_keeps_scripted_faults_and_withdraws_later_captions() {
    let mut session = built_in("raft/leader-crashes");
    session.seek(10);
    session.intervene("move.0.480.120").expect("a process can be moved");
    let view = session.view(English);
    assert_eq!(stops(&view)[..3], [(7, "p3 wins term 1"), (24, "p3 crashes"), (71, "p3 restarts")]);
    assert!(view.script.stops[1..].iter().all(|stop| stop.kind == StopKind::Event));
    session.seek(79);
    let mut reopened = open(&session.link().write()).expect("its link opens");
    reopened.seek(79);
    assert_eq!(reopened.digest(), session.digest());
    session.undo();
    assert_eq!(stops(&session.view(English))[1], (24, "The leader crashes"));
}

#[test]
fn scripted_faults_move_aside_or_go_when_they_become_impossible() {
    let faults_after = |step, act| {
        let mut session = built_in("raft/leader-crashes");
        session.seek(step);
        session.intervene(act).expect("it is possible");
        let view = session.view(English);
        assert_eq!(view.warnings, [""; 0]);
        view.script.faults.iter().map(|fault| fault.step).collect::<Vec<_>>()
    };
    assert_eq!(faults_after(23, "crash.0"), [24, 25, 71]);
    assert_eq!(faults_after(10, "crash.3"), [11, 71]);
}

#[test]
fn link_scripts_its_faults_and_notes_but_a_plain_run_has_no_script() {
    let mut plain = open("#v1/raft?at=60").expect("it opens").view(English).script;
    plain.stops.retain(|stop| !stop.is_milestone);
    assert_eq!(plain, Default::default());
    let mut session = open("#v1/paxos?n=3&crashes=stop&do=6:crash.0").expect("it opens");
    session.seek(2);
    session.set_note("Look here").expect("there is room");
    session.intervene("crash.1").expect("it is possible");
    let view = session.view(English);
    assert_eq!(stops(&view)[..2], [(2, "Look here"), (3, "p1 crashes")]);
    assert_eq!((view.script.length, view.script.faults.len()), (6, 2));
}

#[test]
fn figure_8_keeps_few_messages_in_flight() {
    let mut session = built_in("raft/figure-8");
    let script = session.view(English).script;
    assert_eq!((script.length, script.stops.len()), (79, 4));
    for stop in script.stops {
        session.seek(stop.step);
        assert!(session.view(English).in_flight <= 12, "step {}", stop.step);
    }
}

/// Scenarios that violate a property, with the cause that must be found.
const CAUSES: &[(&str, &str)] = &[
    ("raft/forget-vote", "p1 voted twice in term 1"),
    ("raft/vote-forgotten-on-heartbeat", "p1 voted twice in term 1"),
    ("raft/same-name-new-disk", "p1 voted twice in term 1"),
    ("raft/count-votes", "p0 counted p1's vote twice"),
    ("raft/votes-survive", "p0 counted a vote from an earlier term"),
    ("raft/count-old-terms", "p0 committed an entry from an earlier term"),
    ("raft/forget-term", "p1 lost entry 1 after acknowledging it"),
    ("raft/answer-before-disk", "p1 lost entry 1 after acknowledging it"),
    ("raft/cut-always", "p1 lost entry 1 after acknowledging it"),
    ("raft/snapshot-cuts-tail", "p1 lost entry 2 after acknowledging it"),
    ("raft/longest-log-wins", "p2 voted for a candidate with a stale log"),
    ("raft/vote-for-anybody", "p1 voted for a candidate with a stale log"),
    ("raft/commit-unsent", "p0 applied an entry that no leader committed"),
    ("raft/heartbeat-commits", "p0 applied an entry that no leader committed"),
    ("raft/heartbeat-unchecked", "p0 committed entry 1 without a majority"),
    ("raft/ack-whole-log", "p0 committed entry 1 without a majority"),
    ("raft/match-from-now", "p0 committed entry 1 without a majority"),
    ("raft/old-replies-count", "p0 committed entry 2 without a majority"),
    ("raft/relabelled-entry", "p0 created an entry of term 2 without leading it"),
    ("raft/members-too-soon", "p1 and p0 used disjoint quorums"),
    ("raft/alone", "p0 and p1 used disjoint quorums"),
    ("paxos/small-quorums", "Two quorums do not intersect"),
    ("paxos/ignore-votes", "p1 proposed Y instead of X"),
    ("paxos/ignore-promise", "p2 broke its promise"),
    ("paxos/promise-amnesia", "p1 broke its promise"),
    ("paxos/vote-amnesia", "p0 forgot its vote for X"),
    ("paxos/late-persist", "p2 forgot its vote for X"),
    ("paxos/wrong-pick", "p0 adopted X instead of Y"),
    ("paxos/count-by-value", "p0 decided X, which was not chosen"),
    ("paxos/ballot-reuse", "p0 used ballot 1 twice"),
    ("paxos/no-raise", "p0 went back to a lower ballot"),
    ("paxos/count-twice", "p0 counted p2's vote twice"),
    ("paxos/stale-replies", "p0 proposed without a quorum of promises"),
    ("multi-paxos/promise-amnesia", "p1 broke its promise"),
    ("multi-paxos/vote-amnesia", "p1 forgot its vote for 1"),
    ("multi-paxos/ballot-reuse", "p0 used ballot 1 twice"),
    ("multi-paxos/wrong-pick", "p0 adopted 1 instead of 2"),
    ("multi-paxos/no-raise", "p1 went back to a lower ballot"),
    ("multi-paxos/skip-prepare", "p0 proposed without a quorum of promises"),
    ("multi-paxos/mark-unchecked", "p0 decided 1, which was not chosen"),
    ("multi-paxos/skip-gaps", "p2 skipped slot 1"),
    ("commit/by-hand", "An operator decided for p1"),
    ("commit/unlogged-vote", "p1 forgot its yes vote"),
    ("commit/impatient", "p1 aborted after voting yes"),
    ("commit/silence-is-yes", "p0 committed without p2's yes"),
    ("commit/late-log", "p0 forgot that it had sent commit"),
    ("chord/lost-ring", "N8 adopted N24 without a check"),
    ("chord/two-rings", "N40 adopted N56 without a check"),
    ("chord/disordered-ring", "N40 adopted N48 without a check"),
    ("chord/short-join", "N16 joined with only one successor"),
    ("chord/blind", "N8 adopted N16 without a check"),
    ("chord/replaces", "N8 overwrote its successor N24"),
    ("chord/lazy-list", "N8 did not copy the list of N40"),
    ("pbft/three-replicas", "The primary p0 equivocated"),
    ("pbft/six-replicas", "The primary p0 equivocated"),
    ("pbft/too-many-traitors", "The primary p0 equivocated"),
    ("pbft/quorum-off-by-one", "A quorum of 2 is too small"),
    ("pbft/unchecked-digest", "The primary p0 equivocated"),
    ("pbft/commit-on-prepared", "p3 skipped the commit phase"),
    ("pbft/older-proof", "p2 adopted an older certificate"),
    ("pbft/not-highest-view", "p2 adopted an older certificate"),
    ("pbft/drop-prepared", "p0 forgot a prepared request"),
    ("pbft/no-recompute", "p0 did not verify a NEW-VIEW"),
    ("pbft/believe-claims", "p3's claim was believed without proof"),
    ("pbft/late-votes", "p2 voted in view 0 after leaving it"),
    ("pbft/stay-in-view", "p2 voted in view 0 after leaving it"),
    ("pbft/first-reply", "p4 trusted a Byzantine reply"),
    ("pbft/cheap-reads", "p5 trusted a Byzantine reply"),
    ("lamport/no-jump", "p2 did not advance its clock past 4"),
    ("mutex/overtaking", "A later message overtook p0's request"),
    ("mutex/scheduler", "p0 granted requests in order of arrival"),
    ("physical-clocks/silent", "No process sent its time"),
    ("physical-clocks/set-back", "p2 set its clock back"),
    ("register/cache", "p2 read only its own replica"),
    ("register/two-caches", "p0 read only its own replica"),
    ("register/no-write-back", "p1 read 1 without writing it back"),
    ("primary-backup/own-write", "p1 read only its own replica"),
    ("primary-backup/wait-for-all", "p2 read only its own replica"),
    ("pastry/announce", "030 became ready before 000 had it as a leaf"),
    ("pastry/timestamps", "130 became ready before 000 had it as a leaf"),
    ("pastry/probes", "130 became ready before 030 had it as a leaf"),
    ("pastry/leases", "132 became ready before 110 had it as a leaf"),
    ("pastry/adjacent-failures", "2210 lost its leaves towards 2331"),
    ("pastry/two-owners-near-zero", "The leaf set of 0210 does not wrap around"),
    ("pastry/no-wraparound", "The leaf set of 0210 does not wrap around"),
    ("pastry/two-owners-at-a-gap", "0010 stops at an empty table entry"),
    ("pastry/no-rare-case", "0010 stops at an empty table entry"),
    ("one-hop/two-leaders", "N22 wrongly suspected N17"),
    ("one-hop/slice-leader-loses-event", "An event was lost with N17"),
    ("one-hop/unit-leader-loses-event", "An event was lost with N11"),
    ("one-hop/leader-anywhere", "N11 chose a leader outside its slice"),
    (
        "own/snapshot-overtaken",
        "p0 has counted = 12 and closed = {1, 2}; p1 has counted = 8 and closed = {0, 2}; …",
    ),
    ("own/write-lamport-clocks", "p0 stamps an event 8"),
    ("own/write-two-phase-commit", "p0 decides 0"),
    ("own/write-lamport-order", "p0 delivers 7, then p1 delivers 8"),
    ("own/write-raft-election", "p0 has term = 1 and leader = 0; p1 has term = 1 and leader = 1"),
    ("own/write-paxos", "p0 decides 1, then p1 decides 2"),
];

#[test]
#[ignore = "more"]
fn prepared_counterexamples_have_their_causes() {
    let mut wrong = Vec::new();
    let mut found = 0;
    for (name, scenario) in scenarios() {
        let expected = CAUSES.iter().find(|(of, _)| *of == name).map(|(_, cause)| *cause);
        let mut session = open(&scenario.link).expect("a built-in link opens");
        let cause = session.view(English).script.violation.and_then(|it| it.cause);
        found += usize::from(cause.is_some());
        if cause.as_deref() != expected {
            wrong.push(format!("{name}: {cause:?}, not {expected:?}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert_eq!(found, CAUSES.len());
}

#[test]
fn key_steps_are_both_votes_the_restart_and_both_wins() {
    let mut session = built_in("raft/forget-vote");
    let view = session.view(English);
    let expected = [
        (2, "p1 votes for p0"),
        (3, "p0 wins term 1"),
        (5, "p1 restarts"),
        (7, "p1 votes for p2"),
        (8, "p2 also wins term 1"),
    ];
    assert_eq!(stops(&view), expected);
    let blamed = view.script.stops.iter().filter(|stop| stop.kind == StopKind::Cause);
    assert_eq!(
        blamed.map(|stop| (stop.step, stop.process)).collect::<Vec<_>>(),
        [(2, Some(1)), (7, Some(1))]
    );
    let violation = session.view(Chinese).script.violation.expect("a violation");
    assert_eq!(violation.cause.as_deref(), Some("p1 在任期 1 投了两次票"));
}

#[test]
fn violation_without_a_cause_is_explained_by_its_verdict() {
    let mut session = built_in("raft/read-local");
    let violation = session.view(English).script.violation.expect("a violation");
    session.seek(violation.step);
    let view = session.view(English);
    let property =
        view.properties.iter().find(|property| property.name == "linearizable").expect("a lane");
    assert_eq!((violation.cause, &violation.explanation), (None, &property.why));
    assert_eq!(stops(&view).last(), Some(&(21, "Linearizability is violated")));
}

#[test]
fn shared_violation_is_not_the_readers_change() {
    let link = "#v1/paxos?n=3&proposers=1&learn=off&do=split.2;12:crash.1;recover.1.nothing;split.0;heal.1-2;heal.2-1;ask.2.propose.2&at=26";
    let mut session = open(link).expect("it opens");
    session.seek(26);
    let script = session.view(English).script;
    assert!(!script.is_changed);
    let cause = script.violation.and_then(|it| it.cause);
    assert_eq!(cause.as_deref(), Some("p1 forgot its vote for X"));
    session.intervene("crash.0").expect("it is possible");
    assert!(session.view(English).script.is_changed);
}

#[test]
fn crash_stop_rules_out_bugs_that_need_a_restart() {
    let offer = |link: &str| open(link).expect("it opens").view(English).script.allow_restarts;
    let allowed = offer("#v1/raft?crashes=stop&bug=forget-vote").expect("an offer");
    assert_eq!(offer(&format!("#v1/raft?crashes={allowed}&bug=forget-vote")), None);
    assert_eq!(offer("#v1/raft?crashes=stop&bug=count-votes"), None);
    let mut ruled_out = 0;
    for (name, scenario) in scenarios() {
        let (protocol, _) = name.split_once('/').expect("a name");
        for (parameter, bug) in &scenario.broken {
            if offer(&run_link(protocol, &format!("crashes=stop&{parameter}={bug}"))).is_some() {
                assert!(scenario.link.contains("recover"), "{name} shows without a restart");
                ruled_out += 1;
            }
        }
    }
    assert_eq!(ruled_out, 4 + 4 + 3 + 2, "Raft, Paxos, Multi-Paxos and two-phase commit");
}

fn milestones(view: &RunView) -> Vec<&str> {
    let stops = view.script.stops.iter().filter(|stop| stop.is_milestone);
    stops.map(|stop| stop.title.as_str()).collect()
}

#[test]
fn the_workbench_marks_chapters_without_pausing_at_them() {
    let mut session = open("#v1/raft?at=60").expect("it opens");
    session.seek(60);
    let old = session.view(English).leader().expect("a leader").id;
    session.intervene(&format!("crash.{old}")).expect("it can crash");
    session.seek(120);
    let view = session.view(English);
    let new = &view.leader().expect("a new leader").name;
    let told = milestones(&view);
    assert!(told[0].contains("for votes in term"), "{told:?}");
    let result = &view.outcome.as_ref().expect("a result").headline;
    assert!(result.starts_with(&format!("{new} is the new leader")), "{result}");
    assert_eq!(view.script.next_pause(61), None);
    session.seek(61);
    assert_eq!(milestones(&session.view(English)), told, "going back keeps the later ones");
    session.seek(2000);
    assert_eq!(milestones(&session.view(English)), told, "playing on adds none");
}

#[test]
fn chosen_value_is_a_stop_before_any_process_decides() {
    let mut session = open("#v1/paxos?n=3&proposers=1").expect("it opens");
    let stops = session.view(English).script.stops;
    let chosen = stops.iter().find(|it| it.title.ends_with(" is chosen")).expect("a stop");
    assert!(!may_expire(&chosen.caption), "{}", chosen.caption);

    session.seek(chosen.step);
    assert!(session.view(English).processes.iter().all(|process| process.decided.is_none()));
}
