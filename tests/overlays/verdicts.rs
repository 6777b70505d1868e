//! Tests the verdicts on small overlays and on their lookups, and runs with new identifiers.

use bivalent::overlay::open::OverlaySession;
use bivalent::session::{self, Link, Session, open_at_link_step};
use bivalent::wire::MoveRules::FreePlay;
use bivalent::wire::VerdictStatus::{self, Holds, Impossible, Pending, Violated};
use bivalent::wire::overlays::identifiers::{IDENTIFIERS, LookupStatus};
use bivalent::wire::{Move, OutcomeKind};
use bivalent::words::Language::{Chinese, English};
use bivalent_testing::sample_size;

/// Opens a link at its step.
fn open(link: &str) -> Box<Session> {
    let link = Link::read(&format!("#v1/{link}")).expect("the link is valid");
    open_at_link_step(link).expect("the link opens")
}

#[track_caller]
fn assert_verdict(link: &str, property: &str, status: VerdictStatus, reason: &str) {
    let properties = open(link).view(English).properties;
    let found = properties.iter().find(|it| it.name == property).expect("the property exists");
    assert!(found.verdict == status && found.why.contains(reason), "{link}: {found:?}");
}

#[track_caller]
fn assert_never_violated(link: &str) {
    for property in open(link).view(English).properties {
        assert!(
            property.timeline.iter().all(|(_, status)| *status != Violated),
            "{link}: {property:?}"
        );
    }
}

/// Returns the status of the latest lookup, with the names of its result and of the true owner.
fn lookup(link: &str) -> (LookupStatus, String) {
    let view = open(link).view(English);
    let lookup = view.overlay.as_ref().and_then(|it| it.lookup.clone()).expect("it has a lookup");
    let nodes = lookup.owner.into_iter().chain(lookup.true_owner).map(|p| view.name(p));
    (lookup.status, nodes.collect::<Vec<_>>().join(" "))
}

#[test]
fn restarted_node_is_not_evicted_by_a_request_from_before_its_restart() {
    let link = "pastry?seed=172&ids=1301,0021,3122,1033,1021,3010&upkeep=timed&do=20:crash.1;220:recover.1&at=600";
    assert_verdict(link, "correct-delivery", Holds, "");
    assert_verdict(link, "leaf-sets", Holds, "");
    for protocol in ["pastry", "one-hop"] {
        for seed in 0..sample_size(1, 24) {
            let (node, restart) = (seed % 6, 21 + seed * 7 % 90);
            assert_never_violated(&format!(
                "{protocol}?n=6&seed={seed}&upkeep=timed&do=20:crash.{node};{restart}:recover.{node}&at=350"
            ));
        }
    }
}

#[test]
fn leaving_chord_node_is_replaced_by_its_message_in_transit() {
    let link = "chord?ids=8,24,40,56&list=1&do=ask.1.leave";
    assert_never_violated(&format!("{link}&at=9"));
    assert_verdict(&format!("{link}&at=9"), "assumptions", Holds, "");
    assert_verdict(&format!("{link}&at=9"), "ideal-ring", Holds, "");
    for loss in ["drop.1-1", "crash.2"] {
        let lost = format!("{link};{loss}&at=2");
        assert_verdict(
            &lost,
            "at-least-one-ring",
            Violated,
            "The only successor of N8 is N24, which left at step 1.",
        );
        assert_verdict(&lost, "assumptions", Impossible, "Assumption broken at step 2.");
    }
}

#[test]
fn lost_pastry_handover_breaks_the_assumptions() {
    let link = "pastry?ids=0000,1000,2000,3000&l=2&do=ask.1.leave";
    assert_verdict(&format!("{link}&at=9"), "assumptions", Holds, "");
    assert_verdict(&format!("{link};drop.1-1&at=2"), "assumptions", Impossible, "without notice");
}

#[test]
fn unreachable_value_is_pending_until_the_links_are_back() {
    let put = "kademlia?n=8&do=ask.0.put.1011";
    assert_verdict(&format!("{put};20:split.0-1-2-3&at=20"), "retrievable", Pending, "cut links");
    assert_verdict(&format!("{put};20:split.0-1-2-3;join&at=21"), "retrievable", Holds, "");
    let paused = format!("{put};20:pause.4;pause.5;pause.6;pause.7&at=23");
    assert_verdict(&paused, "retrievable", Pending, "paused");
    let apart = "kademlia?n=8&upkeep=timed&do=ask.0.put.1011;20:split.0-1-2-3;900:join&at=1000";
    assert_verdict(apart, "retrievable", Pending, "no chain of contacts");
}

#[test]
fn false_suspicion_is_not_an_overlapping_join() {
    for link in [
        "one-hop?n=12&do=ask.0.keep-alive;drop.0-1&at=200",
        "one-hop?n=12&do=ask.0.keep-alive;drop.0-1;drop.0-2&at=200",
        "one-hop?n=7&joins=30&do=ask.6.join;90:ask.6.keep-alive;split.6&at=200",
    ] {
        assert_verdict(link, "separate-joins", Holds, "");
        assert_verdict(link, "assumptions", Impossible, "which is up");
    }
    let overlap = "one-hop?n=8&joins=20,40&do=ask.6.join;ask.7.join&at=2";
    assert_verdict(overlap, "separate-joins", Impossible, "Assumption broken at step 2.");
    assert_verdict(overlap, "assumptions", Holds, "");
}

#[test]
fn broken_assumption_is_called_broken() {
    for protocol in ["chord", "pastry", "one-hop", "kademlia"] {
        let mut run = open(&format!("{protocol}?n=6&do=split.0;ask.0.upkeep&at=30"));
        for (language, title) in [(English, "broken"), (Chinese, "不成立")] {
            let property = run.view(language).properties.pop().expect("there are properties");
            assert_eq!((property.verdict, property.verdict_title.as_str()), (Impossible, title));
            assert!(
                !property.why.contains("Violated") && !property.why.contains("被违反"),
                "{property:?}"
            );
        }
    }
}

#[test]
#[ignore = "slow"]
fn pastry_reports_leaf_sets_that_maintenance_cannot_repair() {
    let split = "pastry?n=8&upkeep=timed&do=split.0-1-2-3";
    assert_verdict(&format!("{split};600:join&at=900"), "leaf-sets", Impossible, "separate rings");
    assert_verdict(&format!("{split}&at=599"), "leaf-sets", Impossible, "separate rings");
}

#[test]
fn table_that_a_healing_can_repair_is_pending_while_the_link_is_cut() {
    for (overlay, property) in [("pastry", "leaf-sets"), ("chord", "ideal-ring")] {
        let cut = format!("{overlay}?n=8&do=cut.1-0;ask.0.upkeep");
        assert_verdict(&format!("{cut}&at=100"), property, Pending, "");

        let repair = "200:join;ask.1.upkeep;300:ask.0.upkeep;400:ask.7.upkeep;500:ask.6.upkeep";
        assert_verdict(&format!("{cut};{repair}&at=600"), property, Holds, "");
    }
}

#[test]
fn lookups_are_judged_against_the_true_owner() {
    use LookupStatus::{Correct, Failed, Misdelivered, Running};
    let chord = "chord?ids=0,4,7,12,32,50";
    let cases = [
        (
            format!("{chord}&joins=45&do=ask.6.join;10:ask.0.lookup.40&at=30"),
            Misdelivered,
            "N50 N45",
        ),
        (
            format!("{chord}&joins=45&do=ask.6.join;10:ask.0.lookup.40;25:crash.6;recover.6&at=26"),
            Misdelivered,
            "N50 N45",
        ),
        (format!("{chord}&do=ask.0.lookup.40;20:crash.5&at=20"), Correct, "N50"),
        (format!("{chord}&do=crash.5;ask.0.lookup.40&at=30"), Correct, "N0"),
        (format!("{chord}&do=ask.0.lookup.40&at=2"), Running, ""),
        (format!("{chord}&do=ask.0.lookup.40;crash.0&at=30"), Failed, ""),
        (format!("{chord}&do=split.0;ask.0.lookup.40&at=30"), Failed, ""),
        ("pastry?ids=0000,2000&do=ask.0.lookup.1001&at=9".into(), Correct, "2000"),
        (
            "pastry?ids=0000,2000&do=split.0;ask.0.lookup.2000&at=9".into(),
            Misdelivered,
            "0000 2000",
        ),
        ("one-hop?ids=1,20,40&do=ask.0.lookup.41&at=9".into(), Correct, "N1"),
        ("one-hop?ids=1,20,40&do=split.1;ask.0.lookup.5&at=30".into(), Misdelivered, "N40 N20"),
        ("kademlia?ids=0000,0111,1000&do=ask.2.lookup.0100&at=20".into(), Correct, "0111"),
        (
            "kademlia?ids=0000,0111,1000&do=split.1;ask.2.put.0100&at=20".into(),
            Misdelivered,
            "0000 0111",
        ),
        (
            "kademlia?ids=0000,0111,1000&do=ask.2.put.0100;20:ask.0.get.0100&at=20".into(),
            Correct,
            "0000",
        ),
        ("kademlia?ids=0000,0111,1000&do=ask.2.get.0100&at=20".into(), Correct, ""),
    ];
    for (link, status, nodes) in cases {
        assert_eq!(lookup(&link), (status, nodes.to_owned()), "{link}");
        let verdict = if status == Misdelivered { Violated } else { Holds };
        assert_verdict(&link, "correct-delivery", verdict, "");
    }
}

#[test]
fn one_failure_does_not_judge_the_rate_of_first_attempts() {
    let link = "#v1/one-hop?nodes=128&slices=4&units=3&session=0&do=kill.20;live.60";
    let mut session = OverlaySession::open(link).expect("the link opens");
    while !session.is_idle() {
        session.advance(10_000);
    }
    let property = session.view(English).properties.remove(1);
    assert!(property.status == Pending && property.why.contains("long-run rate"), "{property:?}");
}

/// Returns large One-Hop's verdict on duplicates.
fn no_event_twice(fields: &str) -> VerdictStatus {
    let mut session = OverlaySession::open(&format!("#v1/one-hop?{fields}")).expect(fields);
    while !session.is_idle() {
        session.advance(10_000);
    }
    session.view(English).properties.remove(2).status
}

#[test]
fn only_the_injected_bug_delivers_an_event_twice() {
    let restarts = (0..64).step_by(sample_size(20, 1)).map(|node| {
        format!("nodes=128&slices=4&units=3&session=0&do=kill.{node};live.60;revive.{node};live.60")
    });
    let churn = (0..sample_size(2, 20)).map(|seed| format!("seed={seed}&do=kill.9;live.600"));
    let failing_leaders = "session=300&do=live.600".to_owned();

    for fields in restarts.chain(churn).chain([failing_leaders]) {
        assert_eq!(no_event_twice(&format!("rate=1&{fields}")), Holds, "{fields}");
        let with_bug = format!("rate=1&variant=crosses-units&{fields}");
        assert_eq!(no_event_twice(&with_bug), Violated, "{fields}");
    }
}

#[test]
fn kademlia_value_is_lost_only_with_its_last_store_request() {
    let link =
        "kademlia?ids=0001,0100,1000,1110&do=ask.0.put.1011;10:crash.2;ask.3.republish;16:crash.3";
    assert_verdict(&format!("{link}&at=16"), "retrievable", Pending, "still carries its value");
    let keys = open(&format!("{link}&at=16")).view(English).overlay.expect("an overlay").keys;
    assert!(keys.len() == 1 && !keys[0].is_lost(), "{keys:?}");

    assert_never_violated(&format!("{link};30:ask.1.get.1011&at=60"));
    assert_verdict(
        &format!("{link};crash.0;crash.1&at=60"),
        "retrievable",
        Violated,
        "every replica",
    );
}

#[test]
fn value_is_called_lost_only_if_the_property_agrees() {
    for overlay in ["chord?base=16", "one-hop?base=16", "pastry?b=4", "kademlia?base=16&k=1"] {
        // Both the put's origin and the key's owner crash, at each step of the put.
        for step in 2..9 {
            let crashes = format!("{step}:crash.0;crash.2");
            let link = format!("{overlay}&bits=8&ids=10,40,80,c0&do=ask.0.put.80;{crashes}&at=40");
            let view = open(&link).view(English);

            let is_lost = view.overlay.expect(&link).keys.iter().any(|key| key.is_lost());
            let property = view.properties.iter().find(|it| it.name == "retrievable").expect(&link);
            assert_eq!(is_lost, property.verdict == Violated, "{link}");
        }
    }
}

#[test]
fn failed_join_is_told_without_a_tick() {
    for overlay in ["chord", "one-hop", "pastry", "kademlia"] {
        let nodes = format!("{overlay}?ids=01,10&joins=11");
        for join in ["ask.2.join", "ask.2.join;crash.2;recover.2"] {
            let mut run = open(&format!("{nodes}&do=split.2;{join}&at=99"));
            let outcome = run.view(English).outcome.expect(overlay);
            assert!(outcome.headline.ends_with("11 fails to join."), "{overlay}: {outcome:?}");
            assert!(outcome.is_unproved, "{overlay}: {outcome:?}");
        }

        let later = open(&format!("{nodes}&do=split.2;ask.2.join;99:ask.0.lookup.10&at=120"));
        let outcome = later.outcome(English).expect(overlay);
        assert!(outcome.reason.contains("11 failed to join"), "{overlay}: {outcome:?}");
    }
}

#[test]
fn new_identifiers_start_an_empty_run() {
    for (link, parameter, value) in [
        (
            "chord?n=10&ids=1,8,14,21,32,38,42,48,51,56&name=lookup&do=ask.1.lookup.54",
            IDENTIFIERS,
            "6&0,16,32,48&",
        ),
        ("kademlia?n=8&do=ask.0.put.1011;20:ask.1.get.1011", IDENTIFIERS, "4&0000,1000&"),
        ("one-hop?n=6&do=crash.1", "n", "7"),
        ("pastry?n=6&do=crash.1", "b", "4"),
    ] {
        let mut run = session::open(&format!("#v1/{link}")).expect("the link opens");
        run.intervene("crash.0").expect("the node is up");
        let before = run.view(English).link;
        run.set(parameter, value).expect("the value is valid");
        let view = run.view(English);
        assert!(view.quiescent && view.script.length == 0, "{link}");
        assert!(!view.link.contains("do=") && !view.link.contains("name="), "{}", view.link);
        run.undo();
        assert_eq!(run.view(English).link, before);
    }
    let mut run = open("chord?n=6&do=crash.1&at=1");
    run.set("list", "3").expect("the value is valid");
    assert!(run.view(English).link.contains("crash.1"));
}

#[test]
fn users_lookup_replaces_the_scripted_one() {
    let mut run =
        session::open("#v1/chord?n=6&do=3:crash.4;ask.1.lookup.54&at=0").expect("it opens");
    run.intervene("ask.0.lookup.20").expect("the node is up");
    run.step(50);
    let view = run.view(English);
    assert!(view.link.contains("crash.4"), "{}", view.link);
    assert_eq!(view.overlay.and_then(|space| space.lookup).map(|it| it.key), Some(20));
}

#[test]
fn missed_restart_is_blamed_for_two_owners_without_leases() {
    let link = "pastry?bits=6&ids=000,220&joins=030&bug=probes&do=ask.2.join;next.2-1;next.0-1;crash.0;fire.2-3;recover.0;next.0-3;next.1-1;next.0-4;next.2-3;next.1-4;next.1-3&at=12";
    let cause = open(link).view(English).script.violation.and_then(|violation| violation.cause);
    assert_eq!(cause.as_deref(), Some("030 missed the restart of 000"));
}

#[test]
fn lookup_that_overlaps_with_a_crash_may_return_the_old_owner() {
    let link = "chord?ids=8,24,40&do=ask.0.lookup.20;3:crash.1&at=9";
    assert_eq!(lookup(link), (LookupStatus::Correct, "N24".to_owned()));
    assert_verdict(link, "correct-delivery", Holds, "does not promise");
}

#[test]
fn value_is_retrievable_until_it_is_lost_or_missed() {
    for overlay in ["chord?base=16", "one-hop?base=16", "pastry?b=4"] {
        for (actions, status, reason) in [
            ("crash.2", Holds, ""),
            ("ask.1.leave", Holds, ""),
            ("ask.0.get.70", Holds, ""),
            ("crash.1", Violated, "Key 40 is lost with 40"),
            ("split.1;ask.1.leave", Violated, "Key 40 is lost"),
            ("ask.0.put.80;20:crash.2", Violated, "Key 80 is lost"),
            ("split.1;ask.0.get.40", Violated, "found no value"),
        ] {
            let link = format!("{overlay}&ids=10,40,80,c0&keys=40&do={actions}&at=60");
            assert_verdict(&link, "retrievable", status, reason);
        }
    }
}

#[test]
fn lost_value_decides_only_the_outcome_of_its_own_action() {
    let mut run = open("chord?ids=8,24,40,56&keys=20");
    for (action, kind) in
        [("crash.1", OutcomeKind::Violated), ("ask.0.lookup.50", OutcomeKind::Survived)]
    {
        run.perform(&Move::Gesture(action.to_owned()), FreePlay, English).expect(action);
        run.step(100);
        assert_eq!(run.view(English).outcome.map(|outcome| outcome.kind), Some(kind));
    }
}

#[test]
fn one_restart_keeps_chords_assumptions() {
    for seed in 0..sample_size(2, 30) {
        let (node, restart) = (seed % 8, 21 + seed * 7 % 90);
        let link = format!(
            "chord?n=8&seed={seed}&upkeep=timed&do=20:crash.{node};{restart}:recover.{node}&at=400"
        );
        assert_verdict(&link, "assumptions", Holds, "");
        assert_never_violated(&link);
    }
}

#[test]
fn one_hops_crash_button_waits_for_the_join() {
    for step in [0, 1, 2, 3, 4, 12, 30] {
        let mut run = open(&format!(
            "one-hop?ids=1,6,11,17,22,27,33,38,43,49,54&joins=59&name=opening&do=ask.11.join&at={step}"
        ));
        run.perform(&Move::Button("crash".to_owned()), FreePlay, English)
            .expect("the button applies");
        run.step(500);
        let properties = run.view(English).properties;
        assert!(
            properties.iter().all(|property| property.verdict == Holds),
            "step {step}: {properties:?}"
        );
    }
}

#[test]
fn joining_and_stabilizing_chord_makes_no_lookup_that_must_fail() {
    let mut run = open("chord?ids=0,1,3&bits=3");
    for action in ["add-node=7&1", "ask.0.upkeep;ask.1.upkeep;ask.2.upkeep;ask.3.upkeep"] {
        run.perform(&Move::Gesture(action.to_owned()), FreePlay, English).expect(action);
        run.step(500);
        let view = run.view(English);
        assert_eq!(view.outcome.expect(action).kind, OutcomeKind::Survived);
        assert!(!view.link.contains("lookup"), "{}", view.link);
    }
    let acted = run.view(English).screen.acted;
    assert_eq!(acted.iter().map(|action| &*action.target).collect::<Vec<_>>(), ["N7", "4 nodes"]);
}
