//! Tests what the page's gestures, buttons and remedies do to a run.

use crate::figures::story::built_in;
use bivalent::protocols::AnyProtocol;
use bivalent::run::Protocol;
use bivalent::session::{Session, gallery, open, plain_link};
use bivalent::wire::MoveRules::{FreePlay, Paused, Workbench};
use bivalent::wire::{CLEAN_RUN, Move, OutcomeKind, ProcessStatus, RunView, VerdictStatus};
use bivalent::words::Language::English;
use bivalent_playground::catalog;
use bivalent_testing::sample;
use bivalent_wire::Outcome;

/// Opens the run that a protocol's first screen begins with.
pub fn opening(protocol: &str) -> Box<Session> {
    let mut plain = open(&plain_link(protocol)).expect(protocol);
    open(&plain.view(English).screen.opening).expect(protocol)
}

pub fn gesture(text: &str) -> Move {
    Move::Gesture(text.to_owned())
}

pub fn button(name: &str) -> Move {
    Move::Button(name.to_owned())
}

/// Acts as the simple screen does, and plays on to the outcome.
pub fn play(session: &mut Session, action: &Move) -> Outcome {
    let place = format!("{action:?} in {}", session.link().write());
    session.perform(action, FreePlay, English).expect(&place);
    let outcome = session.view(English).outcome.expect(&place);
    assert!(outcome.step >= session.current_step(), "{place}");
    session.seek(outcome.step);
    assert_eq!(session.current_step(), outcome.step, "{place}");
    outcome
}

pub fn interventions(session: &Session) -> Vec<String> {
    session.link().scenario.interventions.iter().map(ToString::to_string).collect()
}

/// Returns one gesture of each kind. The run's digest seeds the choice of their targets.
fn gestures(view: &RunView, seed: u64) -> Vec<Move> {
    let pick = |count: usize| (seed % count.max(1) as u64) as usize;
    let with = |status| view.processes.iter().filter(move |process| process.status == status);
    let running: Vec<u32> = with(ProcessStatus::Up).map(|process| process.id).collect();
    let p = running[pick(running.len())];
    let mut all = vec![
        format!("crash.{p}"),
        format!("split.{p}"),
        format!("move.{p}.450.550"),
        format!("move.{p}.0.0;lag.{p}.{}", view.edge_lag),
    ];
    all.extend(with(ProcessStatus::Crashed).map(|process| format!("recover.{}", process.id)));
    if let Some(message) = view.messages.get(pick(view.messages.len())) {
        all.extend([format!("drop.{}", message.id), format!("delay.{}.100", message.id)]);
    }
    all.into_iter().map(Move::Gesture).collect()
}

/// Tries every button and gesture at the start, midway and at rest, and undoes it.
fn try_everything(session: &mut Session, until: u32, crashes_each: bool) {
    session.seek(until);
    let rest = session.current_step();
    for step in [0, rest / 2, rest] {
        session.seek(step);
        let (view, before) = (session.view(English), session.link());
        let mut all = gestures(&view, session.digest());
        all.extend(view.screen.buttons.iter().map(|offered| button(&offered.name)));
        if crashes_each {
            all.extend(view.processes.iter().map(|it| gesture(&format!("crash.{}", it.id))));
        }
        for action in all {
            let outcome = play(session, &action);
            assert!(!outcome.headline.is_empty(), "{action:?} in {}", view.link);
            assert_eq!(outcome.assumed, None, "{action:?} in {}", view.link);
            session.undo();
            assert_eq!(session.link(), before, "{action:?} is undone at once");
        }
    }
}

#[test]
fn every_action_on_a_first_screen_reaches_an_outcome() {
    let openings: Vec<_> = AnyProtocol::ALL.iter().filter_map(|it| it.opening()).collect();
    assert!(openings.len() >= 22, "all but the two editors");
    for scenario in sample(openings.into_iter().map(|opening| opening.scenario)) {
        try_everything(&mut opening(scenario.protocol), scenario.at, true);
    }
}

#[test]
#[ignore = "slow"]
fn every_action_in_a_first_scenario_reaches_an_outcome() {
    for protocol in gallery(English).protocols.iter().filter(|it| it.name != "diagram") {
        let first = &protocol.scenarios[0];
        try_everything(&mut open(&first.link).expect("it opens"), first.until, false);
    }
}

#[test]
fn remedies_can_be_performed() {
    for protocol in sample(AnyProtocol::ALL.iter().filter(|protocol| protocol.screen().is_some())) {
        let name = protocol.info().name;
        for offered in opening(name).view(English).screen.buttons {
            let mut session = opening(name);
            let outcome = play(&mut session, &button(&offered.name));
            if outcome.remedy.is_some() {
                let after = play(&mut session, &Move::Remedy);
                assert_ne!(after.kind, OutcomeKind::Blocked, "{name}: {}", offered.name);
            }
        }
    }
}

#[test]
fn scripts_can_perform_the_actions_that_no_screen_lists() {
    for (protocol, names) in [
        ("paxos", &["crash", "crash-second", "crash-third"][..]),
        ("raft", &["cut-off-leader", "heal", "crash-leader", "restart"]),
        ("register", &["crash", "restart-and-read"]),
        ("pastry", &["crash-next-hop", "crash-another-hop"]),
        ("pbft", &["byzantine", "second-liar"]),
        ("memory", &["protect", "flip-two"]),
        ("primary-backup", &["local-reads"]),
        ("dls", &["late", "timely"]),
    ] {
        let mut session = opening(protocol);
        for name in names {
            let before = session.link();
            play(&mut session, &button(name));
            assert_ne!(session.link().scenario.interventions, before.scenario.interventions);
        }
    }
}

#[test]
fn third_late_crash_blocks_paxos_and_the_remedy_applies_in_place() {
    let mut session = opening("paxos");
    session.seek(24);
    for crash in ["crash.3", "crash.4"] {
        assert_eq!(play(&mut session, &gesture(crash)).kind, OutcomeKind::Survived);
    }
    assert_eq!(interventions(&session), ["3:crash.3", "4:crash.4"]);
    let blocked = play(&mut session, &button("crash"));
    assert_eq!(blocked.kind, OutcomeKind::Blocked);

    assert_eq!(play(&mut session, &Move::Remedy).kind, OutcomeKind::Survived);
    let screen = session.view(English).screen;
    assert_eq!((screen.acted[3].step, screen.run_number), (blocked.step + 1, 4));
    assert!(screen.acted.iter().all(|action| !action.is_replayed));
}

#[test]
fn paxos_survives_its_proposer_whenever_the_button_is_pressed() {
    for step in 0..=24 {
        let mut session = opening("paxos");
        session.seek(step);
        let outcome = play(&mut session, &button("crash-proposer"));
        assert_eq!(outcome.kind, OutcomeKind::Survived, "step {step}");
        assert!(outcome.headline.contains("X is chosen"), "step {step}: {}", outcome.headline);
    }
}

#[test]
fn paxos_survives_a_second_crash_after_that_of_its_proposer() {
    for second in [button("crash-proposer"), button("crash"), gesture("crash.2")] {
        let mut session = opening("paxos");
        play(&mut session, &button("crash-proposer"));
        assert_eq!(play(&mut session, &second).kind, OutcomeKind::Survived, "{second:?}");
        assert_eq!(play(&mut session, &button("crash")).kind, OutcomeKind::Blocked, "{second:?}");
    }
}

/// Opens a first screen with other settings.
pub fn opening_with(protocol: &str, settings: &[(String, String)]) -> Box<Session> {
    let mut session = opening(protocol);
    for (parameter, value) in settings {
        session.set(parameter, value).expect(parameter);
    }
    session
}

#[test]
fn buttons_expose_a_rule_that_was_switched_off_before() {
    for (protocol, bug, buttons) in [
        ("paxos", "ignore-votes", &["crash-proposer", "propose"][..]),
        ("pbft", "first-reply", &["byzantine"]),
    ] {
        for step in [0, 14, 24] {
            let mut session = opening_with(protocol, &[("bug".into(), bug.into())]);
            session.seek(step);
            let kinds: Vec<_> =
                buttons.iter().map(|it| play(&mut session, &button(it)).kind).collect();
            assert_eq!(kinds.last(), Some(&OutcomeKind::Violated), "{}", session.link().write());
        }
    }
}

/// Returns up to `depth` buttons that lead to a violation which the `restoring` settings prevent.
fn exposing_buttons(
    session: &mut Session,
    restoring: &[(String, String)],
    depth: u32,
) -> Option<String> {
    let is_violated = |it: &Outcome| it.kind == OutcomeKind::Violated;
    for offered in session.view(English).screen.buttons {
        if session.perform(&button(&offered.name), FreePlay, English).is_err() {
            continue;
        }

        let outcome = session.outcome(English).expect("an outcome");
        session.seek(outcome.step);
        if is_violated(&outcome) {
            let mut restored = open(&outcome.link).expect("it opens");
            for (parameter, value) in restoring {
                restored.set(parameter, value).expect(parameter);
            }
            if !restored.outcome(English).is_some_and(|it| is_violated(&it)) {
                return Some(offered.name);
            }
        } else if depth > 1
            && let Some(rest) = exposing_buttons(session, restoring, depth - 1)
        {
            return Some(format!("{}, {rest}", offered.name));
        }
        session.undo();
    }
    None
}

/// With `--nocapture`, this prints the buttons for each switch.
#[test]
#[ignore = "slow"]
fn two_buttons_expose_many_switches() {
    let mut exposed = 0;
    for algorithm in catalog(&gallery(English), Vec::new(), &[], English).algorithms {
        let (name, rules) = (&algorithm.name, &algorithm.rules);
        for switch in &rules.switches {
            let view = opening(name).view(English);
            let mut session = opening_with(name, &rules.switching_off(switch, &view));
            session.seek(view.script.length);

            let restoring = rules.restoring(&session.view(English));
            // A result judges only the latest move, so no button repeats the opening's own violation.
            let needs_no_button =
                session.first_property_with_status(VerdictStatus::Violated).is_some();
            let buttons = exposing_buttons(&mut session, &restoring, 2);
            println!("{name} {}: {buttons:?}, or none: {needs_no_button}", switch.name);
            exposed += u32::from(needs_no_button || buttons.is_some());
        }
    }
    assert!(exposed >= 12, "{exposed}");
}

/// With `--nocapture`, this prints each result.
#[test]
#[ignore = "more"]
fn no_result_denies_an_earlier_violation() {
    const DENIALS: [&str; 4] = ["violates no", "no property is", "still holds", "lie fails"];

    let mut denials = Vec::new();
    for algorithm in catalog(&gallery(English), Vec::new(), &[], English).algorithms {
        for switch in &algorithm.rules.switches {
            let mut session = built_in(&format!("{}/{}", algorithm.name, switch.scenario));
            let end = session.view(English).script.length;
            session.seek(end);
            if session.first_property_with_status(VerdictStatus::Violated).is_none() {
                continue;
            }

            let view = session.view(English);
            let buttons = view.screen.buttons.iter().map(|it| button(&it.name));
            for action in buttons.chain(sample(gestures(&view, 0))) {
                if session.perform(&action, FreePlay, English).is_err() {
                    continue;
                }

                let outcome = session.outcome(English).expect("an outcome");
                let text = outcome.text(English);
                session.seek(outcome.step);
                if session.first_property_with_status(VerdictStatus::Violated).is_some() {
                    let line = format!("{} {} {action:?}: {text}", algorithm.name, switch.name);
                    println!("{:?} {line}", outcome.kind);

                    // Two values can be chosen while the processes still agree.
                    let mut claims = text.to_lowercase();
                    let mut properties = session.view(English).properties.into_iter();
                    if properties
                        .any(|it| it.name == "agreement" && it.verdict == VerdictStatus::Holds)
                    {
                        claims = claims.replace("agreement still holds", "");
                    }
                    let denies = DENIALS.iter().any(|it| claims.contains(it));
                    denials.extend(denies.then_some(line));
                }
                session.undo();
                session.seek(end);
            }
        }
    }
    assert_eq!(denials, [""; 0]);
}

#[test]
fn only_a_request_that_the_app_adds_is_called_a_test() {
    let mut session = opening("register");
    session.seek(9);
    let added = play(&mut session, &gesture("crash.2"));
    assert!(added.headline.starts_with("A new write of 4 at p0"), "{}", added.headline);

    let headline = |link: &str| open(link).expect(link).outcome(English).expect(link).headline;
    let link = session.link().write();
    assert_eq!(headline(&link), added.headline);

    // Outside an opening, the author may have written the request.
    assert_eq!(headline(&link.replace("&name=opening", "")), "p0's write of 4 completes anyway.");
}

#[test]
fn lookup_finds_an_added_node() {
    for overlay in ["chord", "pastry", "kademlia"] {
        let mut session = opening(overlay);
        let new = session.link().scenario.processes;
        assert_eq!(play(&mut session, &button("add-node")).kind, OutcomeKind::Survived);
        let lookup = session.view(English).overlay.and_then(|view| view.lookup).expect(overlay);
        assert_eq!(lookup.owner, Some(new), "{overlay}");
    }
}

#[test]
fn coordinator_crashes_after_the_votes_whenever_the_button_is_pressed() {
    for step in [0, 2, 6] {
        let mut session = opening("commit");
        session.seek(step);
        assert_eq!(play(&mut session, &button("crash-coordinator")).kind, OutcomeKind::Blocked);
        assert_eq!(interventions(&session), ["3:crash.0"]);
        let before = session.link();
        let error = session.perform(&button("crash-coordinator"), FreePlay, English).unwrap_err();
        assert!(error.contains("undo"), "{error}");
        assert_eq!(session.link(), before);
    }
}

#[test]
fn pbft_survives_one_liar_but_not_two() {
    let mut session = opening("pbft");
    session.seek(29);
    assert_eq!(play(&mut session, &button("byzantine")).kind, OutcomeKind::Survived);
    assert!(session.view(English).screen.promise.starts_with("Four replicas"));
    assert_eq!(play(&mut session, &button("second-liar")).kind, OutcomeKind::Violated);
}

#[test]
fn workbench_offers_the_earlier_step_instead_of_a_new_run() {
    let mut session = opening("commit");
    session.seek(6);
    session.perform(&gesture("crash.0"), Workbench, English).expect("it is possible");
    assert_eq!(interventions(&session), ["7:crash.0"]);
    assert_eq!(play(&mut session, &Move::Earlier).kind, OutcomeKind::Blocked);
    assert_eq!(interventions(&session).len(), 1);
}

#[test]
fn first_action_discards_the_future_of_a_built_in_scenario() {
    let mut session = built_in("paxos/three-ballots");
    session.seek(15);
    session.perform(&gesture("move.2.500.500"), Workbench, English).expect("it is possible");
    assert_eq!(interventions(&session).last().expect("the move"), "16:move.2.500.500");
    let script = session.view(English).script;
    assert_eq!((script.length, script.next_pause(15)), (0, None));
    session.undo();
    assert_eq!(session.view(English).script.next_pause(15), Some(17));
}

#[test]
fn action_that_repeats_the_script_has_an_outcome() {
    let mut session = built_in("memory/bit-flip");
    assert_eq!(session.view(English).outcome, None);
    assert_eq!(play(&mut session, &gesture("ask.1.flip.6")).kind, OutcomeKind::Violated);
    session.undo();
    assert_eq!(session.view(English).outcome, None);
}

#[test]
fn only_the_workbench_keeps_later_interventions_of_an_own_run() {
    for (rules, expected) in
        [(Workbench, &["1:crash.4", "6:crash.3"][..]), (FreePlay, &["1:crash.4"])]
    {
        let mut session = open("#v1/paxos?do=6:crash.3").expect("it opens");
        session.perform(&gesture("crash.4"), rules, English).expect("it is possible");
        assert_eq!(interventions(&session), expected);
    }
}

#[test]
fn added_request_is_replaced_by_the_next_action_and_is_not_the_users() {
    let mut session = opening("register");
    session.seek(9);
    for crash in ["crash.2", "crash.1"] {
        session.perform(&gesture(crash), Workbench, English).expect("it is possible");
    }
    assert_eq!(interventions(&session)[1..], ["10:crash.2", "11:crash.1", "12:ask.0.write"]);
    let acted = session.view(English).screen.acted;
    assert_eq!(acted.iter().map(|it| &it.text).collect::<Vec<_>>(), ["p2 crashes.", "p1 crashes."]);
    assert_eq!(open(&session.link().write()).expect("it opens").view(English).screen.acted, acted);
}

#[test]
fn another_number_of_processes_starts_a_clean_run() {
    let mut session = built_in("paxos/three-ballots");
    session.seek(20);
    session.set(CLEAN_RUN, "n=3").expect("a good value");
    assert_eq!(interventions(&session), ["1:ask.0.propose.1"]);
    let view = session.view(English);
    assert_eq!((view.step, view.script.length, view.warnings.len()), (0, 0, 0));
    assert_eq!(view.screen.promise, "The processes must choose one value.");
    session.undo();
    assert_eq!((session.current_step(), session.link().scenario.processes), (20, 5));
}

#[test]
fn opening_keeps_the_bug_of_the_open_run() {
    let link = built_in("raft/count-old-terms").view(English).screen.opening;
    let view = open(&link).expect("it opens").view(English);
    assert!(view.screen.is_opening && view.broken_rules.len() == 1 && link.contains("no-op=off"));
}

#[test]
fn edit_adds_only_its_own_interventions_as_one_undo_entry() {
    for (protocol, step) in
        [("paxos", 20), ("pbft", 29), ("raft", 40), ("register", 9), ("chord", 0)]
    {
        let mut session = opening(protocol);
        session.seek(step);
        let (step, before) = (session.current_step(), interventions(&session));

        session.perform(&gesture("crash.1;recover.1"), Paused, English).expect(protocol);
        assert_eq!(session.current_step(), step + 2, "{protocol}");
        let after = interventions(&session);
        let own = [format!("{}:crash.1", step + 1), format!("{}:recover.1", step + 2)];
        assert!(own.iter().all(|action| after.contains(action)), "{protocol}: {after:?}");
        assert!(after.len() <= before.len() + own.len(), "{protocol}: {after:?}");
        assert!(session.view(English).outcome.is_some(), "{protocol}");

        session.undo();
        assert_eq!((session.current_step(), interventions(&session)), (step, before), "{protocol}");
    }
}

#[test]
fn form_proposes_the_next_value_by_its_name() {
    let last_choice = |session: &mut Session| session.view(English).inputs[0].choices.pop();
    for link in ["#v1/paxos?proposers=1", "#v1/attempts?proposers=1"] {
        let mut session = open(link).expect(link);
        assert_eq!(last_choice(&mut session), Some((2, "Y".to_owned())), "{link}");

        session.perform(&gesture("ask.1.propose.2"), Paused, English).expect(link);
        assert_eq!(session.value_names(English)[2], "Y", "{link}");
        assert_eq!(last_choice(&mut session), Some((3, "Z".to_owned())), "{link}");
    }

    let numbered =
        open("#v1/paxos?proposers=0&do=ask.0.propose.7").expect("it opens").view(English);
    assert_eq!((numbered.inputs[0].proposed, numbered.inputs[0].choices.len()), (8, 0));
}

#[test]
fn forgery_of_a_request_is_proposed_or_refused_for_its_real_cause() {
    let mut session = open("#v1/pbft?n=9&clients=2&do=turn.0.hand&at=2").expect("it opens");
    session.seek(2);
    for (client, cause) in [
        (7, "no request of p7 has reached p0 yet"),
        (8, "already has the only request of p8"),
        (3, "p3 is not a client"),
    ] {
        let refusal =
            session.perform(&gesture(&format!("forge.0-1.request.{client}")), Paused, English);
        assert!(refusal.as_ref().is_err_and(|it| it.contains(cause)), "{refusal:?}");
    }

    session.seek(3);
    let view = session.view(English);
    let fields = &view.message("0-1").expect("it is in flight").parts;
    let request = fields.iter().find(|field| field.name == "request").expect("it has the field");
    assert_eq!((request.value, request.proposed), (Some(8), Some(7)));
}
