//! Tests interactive overlay sessions: a link determines the overlay, every command can be undone,
//! work is incremental, and untrusted links cause no panic.

use bivalent::overlay::open::{OverlayError, OverlayKind, OverlayLink, OverlaySession};
use bivalent::session::gallery;
use bivalent::wire::link::fragment::LinkEncoding;
use bivalent::wire::overlays::overlay::{
    EntryView, NodeView, OverlayAnswer, OverlayCommand, OverlayView, TableRowView,
};
use bivalent::wire::{Answer, Command, FigureOptions, Request, ScenarioView};
use bivalent::words::{Language, LocalizedError};
use bivalent::worker::Worker;
use proptest::collection::vec;
use proptest::prelude::*;
use std::assert_matches;

fn open(link: &str) -> OverlaySession {
    OverlaySession::open(link).unwrap_or_else(|error| panic!("{link}: {error}"))
}

/// Completes all pending work, `slice` steps at a time.
fn finish_in(session: &mut OverlaySession, slice: u64) {
    while !session.is_idle() {
        session.advance(slice);
    }
}

fn finish(session: &mut OverlaySession) {
    finish_in(session, 10_000);
}

fn view(session: &OverlaySession) -> OverlayView {
    session.view(Language::English)
}

fn command(session: &mut OverlaySession, command: OverlayCommand) -> OverlayAnswer {
    session.answer(command, Language::English).expect("this can be done")
}

fn act(session: &mut OverlaySession, act: &str) -> OverlayView {
    session.act(act).expect("a good act");
    finish(session);
    view(session)
}

fn name(session: &OverlaySession, node: u32) -> String {
    session.outline().names().name(node)
}

fn look(session: &mut OverlaySession, node: u32) -> NodeView {
    match command(session, OverlayCommand::Look { node }) {
        OverlayAnswer::Node(node) => *node,
        other => panic!("{other:?}"),
    }
}

#[test]
fn undo_restores_exactly_the_previous_view() {
    let mut session = open("#v1/pastry?nodes=100&seed=3&do=kill.5;route.3.9f2c");
    finish(&mut session);
    let before = view(&session);
    for intervention in [
        "kill.12.4",
        "route.7.00ff",
        "lookups.50;fail.200",
        "live.5",
        "revive",
        "move.1.5.9",
        "repair",
        "hand.7.00ff",
    ] {
        let after = act(&mut session, intervention);
        assert_ne!(after.link, before.link, "{intervention}");
        session.undo();
        finish(&mut session);
        let undone = view(&session);
        assert!(undone.can_redo);
        assert_eq!(OverlayView { can_redo: false, ..undone }, before, "{intervention}");
        session.redo();
        finish(&mut session);
        assert_eq!(view(&session), after, "{intervention}");
        session.undo();
        finish(&mut session);
    }
}

#[test]
fn view_is_independent_of_the_step_budget() {
    let link =
        "#v1/pastry?nodes=60&build=joins&do=kill.12.4;lookups.100;live.20;revive;route.3.9f2c";
    let views: Vec<OverlayView> = [1, 7, 1000, 1 << 20]
        .into_iter()
        .map(|slice| {
            let mut session = open(link);
            finish_in(&mut session, slice);
            view(&session)
        })
        .collect();
    assert!(views.iter().all(|view| *view == views[0]));
}

#[test]
fn node_view_shows_the_tables_of_figure_1() {
    let mut session = open("#v1/pastry?nodes=64&b=2&l=8&m=5&do=kill.10");
    finish(&mut session);
    let node = look(&mut session, 9);
    let names: Vec<&str> = node.tables.iter().map(|table| table.name.as_str()).collect();
    assert_eq!(names, ["leaf-set", "routing-table", "neighbourhood"]);
    let named = |row: &TableRowView| -> Vec<Option<u32>> {
        row.entries.iter().map(|entry| entry.node).collect()
    };
    let [leaves, routes, near] = &node.tables[..] else { panic!("three tables") };
    assert_eq!(named(&leaves.rows[0]), [8, 7, 6, 5].map(Some), "the smaller, the nearest first");
    assert_eq!(named(&leaves.rows[1]), [10, 11, 12, 13].map(Some), "the larger");
    assert!(!leaves.rows[1].entries[0].up, "node 10 does not answer, and nobody knows");
    assert_eq!(near.rows[0].entries.len(), 5);
    assert_eq!(routes.columns.len(), 4);
    for (row, entries) in routes.rows.iter().map(|row| &row.entries).enumerate() {
        let own: Vec<&EntryView> = entries.iter().filter(|entry| entry.own).collect();
        assert!(own.len() == 1 && own[0].node.is_none(), "its own digit needs no entry");
        for (column, entry) in entries.iter().enumerate().filter(|(_, entry)| entry.node.is_some())
        {
            assert_eq!((entry.shared.len(), &entry.digit), (row, &column.to_string()));
        }
    }
    let error = session.answer(OverlayCommand::Look { node: 64 }, Language::English);
    assert_eq!(
        error,
        Err("there is no node number 64; links number the nodes from 0 to 63".to_owned())
    );
}

#[test]
fn hop_names_the_table_entry_that_it_used() {
    let mut session = open("#v1/pastry?nodes=200&b=2&l=8&do=route.15.a42c");
    finish(&mut session);
    let route = view(&session).route.expect("a lookup was made");
    assert!(route.right && route.hops.len() == 3);
    let mut matched = route.shared;
    for hop in &route.hops {
        let (table, row, column) = hop.used.expect("somebody named the next");
        let node = look(&mut session, hop.from);
        let entry = &node.tables[table as usize].rows[row as usize].entries[column as usize];
        assert_eq!(entry.node, Some(hop.to), "{}", hop.why);
        assert!(hop.rule == "table" && hop.shared > matched, "{}", hop.why);
        assert!(hop.why.contains(&format!(
            "column {column} of the routing table holds node {}",
            name(&session, hop.to)
        )));
        matched = hop.shared;
    }
}

#[test]
fn manually_routed_lookup_is_compared_with_pastry() {
    let mut session = open("#v1/pastry?nodes=1000&l=8&do=hand.100.d3f");
    finish(&mut session);
    let hand = |view: &OverlayView| view.hand.clone().expect("it is in hand");
    let begun = view(&session);
    assert_eq!((hand(&begun).at, hand(&begun).shared, hand(&begun).next.as_str()), (100, 0, "d"));
    assert_eq!((hand(&begun).usual, begun.ended()), (3, None));

    // Take a detour to a neighbour that matches no digit either.
    let strayed = act(&mut session, "pass.101");
    let hop = &strayed.route.as_ref().expect("it is shown").hops[0];
    assert!(
        hop.why.contains(&format!(
            "Pastry chooses node {} from the routing table",
            name(&session, 846)
        )),
        "{}",
        hop.why
    );
    assert_eq!(hop.used, Some((0, 1, 0)), "the first larger leaf");

    for (to, shared) in [(100, 0), (846, 1), (823, 2)] {
        let on = act(&mut session, &format!("pass.{to}"));
        assert_eq!((hand(&on).at, hand(&on).shared, hand(&on).over), (to, shared, false));
    }
    let over = act(&mut session, "pass.824");
    let route = over.ended().expect("it has ended");
    assert!(route.right && route.hops.len() == 5 && route.owner == Some(824), "{route:?}");
    assert!(route.outcome.contains("you took 5 hops, Pastry takes 3"), "{}", route.outcome);
    assert!(
        route.hops[1].why.contains(&format!("Pastry chooses node {}", name(&session, 828))),
        "{}",
        route.hops[1].why
    );
    assert!(route.hops[4].why.contains("as Pastry does"), "{}", route.hops[4].why);
}

#[test]
fn manually_routed_lookup_goes_only_to_known_live_nodes() {
    let mut session = open("#v1/pastry?nodes=1000&l=8&do=kill.846");
    finish(&mut session);
    let refused =
        |session: &mut OverlaySession, act: &str| session.act(act).expect_err(act).to_string();
    assert!(refused(&mut session, "pass.101").contains("you are not routing a lookup"));
    act(&mut session, "hand.100.d3f");
    let before = view(&session);
    let unknown = format!("node 1c66 does not know node {}", name(&session, 500));
    assert!(refused(&mut session, "pass.500").contains(&unknown));
    assert!(refused(&mut session, "pass.846").contains("does not respond"));
    assert_eq!(view(&session), before, "nothing changed");

    // In a link, the same commands are no-ops.
    let mut linked = open("#v1/pastry?nodes=1000&l=8&do=kill.846;hand.100.d3f;pass.500;pass.846");
    finish(&mut linked);
    assert_eq!(view(&linked).hand, before.hand);
    assert_eq!(view(&linked).route, before.route);

    // If the current node fails, the lookup is lost.
    let lost = act(&mut session, "kill.100");
    assert!(lost.ended().is_some_and(|route| !route.right), "{:?}", lost.route);
}

fn scenarios() -> Vec<ScenarioView> {
    let overlays = gallery(Language::English).overlays.into_iter();
    let all = overlays.flat_map(|overlay| overlay.scenarios);
    all.filter(|scenario| !scenario.link.contains("nodes=100000")).collect()
}

#[test]
#[ignore = "slow"]
fn gallery_scenarios_have_their_expected_verdicts() {
    let mut wrong = Vec::new();
    for scenario in scenarios() {
        let mut session = open(&scenario.link);
        finish(&mut session);
        let view = view(&session);
        assert_eq!((&view.title, &view.link), (&scenario.title, &scenario.link));
        for expected in &scenario.expect {
            let property =
                view.properties.iter().find(|property| property.name == expected.property);
            let property = property.unwrap_or_else(|| panic!("no lane {}", expected.property));
            assert_eq!(property.title, expected.title);
            if property.status != expected.verdict {
                wrong.push(format!("{}: {} {}", scenario.link, property.status, property.why));
            }
        }
        println!(
            "{}: {:?}",
            scenario.link,
            view.properties.iter().map(|l| l.why.clone()).collect::<Vec<_>>()
        );
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
#[ignore = "slow"]
fn every_violation_has_a_witness_that_replays() {
    let mut violations = 0;
    for scenario in scenarios() {
        let mut session = open(&scenario.link);
        finish(&mut session);
        let property = view(&session).properties.remove(0);
        if property.status.name() != "violated" || property.why.contains("no longer be reproduced")
        {
            continue;
        }
        let witness =
            property.witness.unwrap_or_else(|| panic!("{}: {}", scenario.link, property.why));
        let shown = act(&mut session, &witness);
        let route = shown.route.expect("the witness is a lookup");
        assert!(!route.right, "{}: {witness} ended at {}", scenario.link, route.end);
        let key = session.outline().names().key(&route.key);
        assert!(property.why.contains(&key) || !property.why.contains("for "), "{}", property.why);
        // The witness also replays from the link.
        let mut again = open(&shown.link);
        finish(&mut again);
        assert_eq!(view(&again).route, Some(route));
        violations += 1;
    }
    assert!(violations >= 6, "{violations} scenarios have a violation");
}

#[test]
fn violation_is_found_without_lookups_and_stays_on_record() {
    for (link, undo) in [
        ("#v1/pastry?l=8&do=kill.30.4", "revive"),
        ("#v1/chord?list=2&do=kill.30.2", "revive"),
        ("#v1/one-hop?session=0&do=kill.20.10", "revive;live.120"),
    ] {
        let mut session = open(link);
        finish(&mut session);
        let found = view(&session).properties.remove(0);
        assert!(found.status.name() == "violated" && found.witness.is_some(), "{link}: {found:?}");
        for action in ["fail.50", undo] {
            let later = act(&mut session, action).properties.remove(0);
            assert_eq!(later.status.name(), "violated", "{link}, after {action}: {}", later.why);
        }
    }
}

#[test]
fn chord_and_kademlia_repair_their_tables_and_take_nodes_back() {
    for overlay in ["chord?list=8", "kademlia?k=4&refresh=30"] {
        for repair in ["repair;repair", "live.240"] {
            let mut session = open(&format!("#v1/{overlay}&session=10000000&absence=10000000"));
            let broken = act(&mut session, "fail.250;lookups.300").measured;
            // An action without an effect resets the statistics.
            let repaired = act(&mut session, &format!("{repair};fail.0;lookups.300")).measured;
            assert!(repaired.timeouts * 4 < broken.timeouts, "{overlay}, {repair}: {repaired:?}");
            let revived = act(&mut session, "revive;lookups.300");
            assert_eq!((revived.live, revived.measured.right), (64, 300), "{overlay}, {repair}");
        }
    }
}

#[test]
fn node_has_one_name_in_texts_and_tables() {
    for overlay in ["pastry?b=2&l=4&m=4", "one-hop?session=0", "chord?list=2", "kademlia?k=2"] {
        let mut session = open(&format!("#v1/{overlay}&nodes=16"));
        finish(&mut session);
        let source = view(&session).up[0].trailing_zeros();
        let route =
            act(&mut session, &format!("route.{source}.d8")).route.expect("a lookup was made");
        assert!(route.outcome.contains(&name(&session, route.end)), "{}", route.outcome);
        for hop in &route.hops {
            let name = name(&session, hop.to);
            assert!(hop.why.contains(&name) && !hop.why.contains('#'), "{}", hop.why);
        }
        let tables = look(&mut session, source).tables;
        for entry in tables.iter().flat_map(|table| &table.rows).flat_map(|row| &row.entries) {
            let text = format!("{}{}{}", entry.shared, entry.digit, entry.rest);
            assert!(entry.node.is_none_or(|node| name(&session, node) == text), "{text}");
        }
    }
}

#[test]
fn half_a_leaf_set_of_adjacent_nodes_breaks_delivery_and_one_fewer_does_not() {
    let broken = |first: u32, count: u32| {
        let link =
            format!("#v1/pastry?nodes=300&l=8&repair=off&do=kill.{first}.{count};lookups.4000");
        let mut session = open(&link);
        finish(&mut session);
        let view = view(&session);
        assert_eq!(view.breaking, Some(4));
        view.properties[0].status.name() == "violated"
    };
    let arcs = [10, 50, 90, 130, 170, 298];
    assert!(arcs.into_iter().all(|first| !broken(first, 3)), "three are too few");
    assert!(arcs.into_iter().any(|first| broken(first, 4)), "four are enough somewhere");
}

#[test]
#[ignore = "slow"]
fn cancelled_work_leaves_a_state_that_matches_the_link() {
    for (link, intervention) in [
        ("#v1/pastry?nodes=100", "lookups.100000"),
        ("#v1/pastry?nodes=100&session=60&absence=60", "live.5000"),
        ("#v1/pastry?nodes=400&do=fail.500", "revive"),
        ("#v1/pastry?nodes=1000&do=fail.100", "repair"),
        ("#v1/one-hop?nodes=200&session=600", "live.5000"),
        ("#v1/one-hop?nodes=200", "lookups.100000"),
        ("#v1/chord?nodes=100", "lookups.100000"),
        ("#v1/kademlia?nodes=100", "lookups.100000"),
        ("#v1/chord?nodes=100&session=600", "live.5000"),
        ("#v1/kademlia?nodes=100&do=fail.500", "revive"),
    ] {
        let mut session = open(link);
        finish(&mut session);
        session.act(&format!("{intervention};kill.3")).expect("good acts");
        command(&mut session, OverlayCommand::Advance { budget: 3333 });
        let work = view(&session).work.unwrap_or_else(|| panic!("{link}: {intervention} is short"));
        assert!(work.can_cancel && work.done < work.total, "{link}: {work:?}");
        command(&mut session, OverlayCommand::Cancel);
        finish(&mut session);
        let left = view(&session);
        assert!(!left.link.contains("kill.3"), "what was to follow is not done: {}", left.link);
        assert_ne!(left.link, view(&open(link)).link, "what was done stays");
        let mut again = open(&left.link);
        finish(&mut again);
        let again = view(&again);
        assert_eq!(OverlayView { work: None, ..left }, again, "{intervention}");
        session.undo();
        finish(&mut session);
        assert!(view(&session).link.starts_with(&view(&open(link)).link));
    }
}

#[test]
#[ignore = "slow"]
fn large_overlay_is_built_in_short_increments() {
    let mut session = open("#v1/pastry?nodes=100000");
    let mut slices = 0;
    let mut before = 0;
    while let Some(work) = view(&session).work {
        assert!(!work.can_cancel, "tables that are half built are nothing");
        assert!(work.done - before <= 20_500, "a slice is as long as was asked for");
        before = work.done;
        command(&mut session, OverlayCommand::Advance { budget: 20_000 });
        slices += 1;
    }
    assert!(slices > 20, "{slices} slices");
    let view = view(&session);
    assert_eq!((view.nodes, view.live, view.up.len()), (100_000, 100_000, 12_500));
    assert!(view.bytes < 80 << 20, "{} bytes", view.bytes);
    match command(&mut session, OverlayCommand::Outline) {
        OverlayAnswer::Outline(outline) => {
            assert!(outline.ids.is_sorted() && outline.xs.len() == 100_000)
        }
        other => panic!("{other:?}"),
    }
}

#[test]
fn changing_a_parameter_replays_the_interventions() {
    let mut session = open("#v1/pastry?nodes=100&do=kill.5;kill.80;lookups.100");
    finish(&mut session);
    let set =
        |session: &mut OverlaySession, parameter: &str, value: &str| session.set(parameter, value);
    set(&mut session, "l", "8").expect("8 leaves are fine");
    finish(&mut session);
    let mut straight = open("#v1/pastry?nodes=100&l=8&do=kill.5;kill.80;lookups.100");
    finish(&mut straight);
    assert_eq!(view(&session), view(&straight));
    set(&mut session, "nodes", "64").expect("64 nodes are fine");
    finish(&mut session);
    assert_eq!(view(&session).link, "#v1/pastry?l=8&do=kill.5;lookups.100", "there is no node 80");
    let before = view(&session);
    for (parameter, value) in
        [("l", "1000"), ("nodes", "0"), ("do", "kill.1"), ("n", "5"), ("variant", "x")]
    {
        let error = set(&mut session, parameter, value).expect_err("this cannot be").to_string();
        assert!(error.contains(parameter), "{error}");
        assert_eq!(view(&session), before, "nothing changed");
    }
}

#[test]
fn comparison_leaves_the_open_overlay_unchanged() {
    let mut session = open("#v1/pastry?nodes=200&do=route.3.9f2c");
    finish(&mut session);
    let before = view(&session);
    let compare = OverlayCommand::Compare { dead: 100, lookups: 1000, session: 0, time: 0 };
    let mut rounds = 0;
    let overlays = loop {
        match command(&mut session, compare.clone()) {
            OverlayAnswer::Compared { work: None, overlays, .. } => break overlays,
            OverlayAnswer::Compared { work: Some(work), .. } => assert!(work.done < work.total),
            other => panic!("{other:?}"),
        }
        rounds += 1;
        assert!(rounds < 100);
    };
    let names: Vec<&str> = overlays.iter().map(|one| one.name.as_str()).collect();
    assert_eq!(names, ["pastry", "one-hop", "chord", "kademlia"]);
    for one in &overlays {
        assert_eq!(one.hops.iter().sum::<u64>() + one.failed, 1000, "{one:?}");
    }
    assert!(overlays[1].mean < overlays[0].mean && overlays[0].mean < overlays[2].mean);
    assert_eq!(view(&session), before, "the open one is as it was");
}

#[test]
fn comparison_under_churn_completes_and_can_be_cancelled() {
    let mut session = open("#v1/chord?nodes=60");
    finish(&mut session);
    let compare = OverlayCommand::Compare { dead: 100, lookups: 60, session: 600, time: 120 };
    let first = command(&mut session, compare.clone());
    assert_matches!(first, OverlayAnswer::Compared { work: Some(_), nodes: 60, .. });
    // An intervention on the open overlay does not cancel the comparison.
    session.act("kill.3").expect("a good act");
    assert!(view(&session).comparing);
    let mut rounds = 0;
    let overlays = loop {
        match command(&mut session, OverlayCommand::Advance { budget: 10_000 }) {
            OverlayAnswer::Compared { work: None, overlays, .. } => break overlays,
            OverlayAnswer::Compared { work: Some(work), .. } => assert!(work.done < work.total),
            other => panic!("{other:?}"),
        }
        rounds += 1;
        assert!(rounds < 1000);
    };
    for one in &overlays {
        assert!(one.upkeep > 0 && one.looking > 0 && one.state > 10_000, "{one:?}");
        assert!(one.lookups > 50 && one.failed * 4 < one.lookups, "{one:?}");
    }
    assert!(!view(&session).comparing);
    // A comparison that is cancelled midway stays cancelled.
    let other = OverlayCommand::Compare { dead: 0, lookups: 5000, session: 600, time: 3600 };
    command(&mut session, other);
    let stopped = command(&mut session, OverlayCommand::Cancel);
    assert_matches!(stopped, OverlayAnswer::Compared { work: None, .. });
    let next = command(&mut session, OverlayCommand::Advance { budget: 10 });
    assert_matches!(next, OverlayAnswer::View(view) if !view.comparing);
}

#[test]
#[ignore = "slow"]
fn comparison_cancelled_while_building_tables_can_be_resumed() {
    let mut session = open("#v1/pastry?nodes=20000&do=route.3.9f2c");
    finish(&mut session);
    let compare = OverlayCommand::Compare { dead: 100, lookups: 100, session: 0, time: 0 };
    let begun = command(&mut session, compare.clone());
    assert_matches!(begun, OverlayAnswer::Compared { work: Some(_), .. });
    let stopped = command(&mut session, OverlayCommand::Cancel);
    let OverlayAnswer::Compared { work: None, overlays, .. } = stopped else {
        panic!("{stopped:?}")
    };
    assert!(overlays.iter().all(|one| one.lookups == 0));
    assert!(!view(&session).comparing);
    let mut answer = command(&mut session, compare);
    while matches!(answer, OverlayAnswer::Compared { work: Some(_), .. }) {
        answer = command(&mut session, OverlayCommand::Advance { budget: 100_000 });
    }
    let OverlayAnswer::Compared { overlays, .. } = answer else { panic!("{answer:?}") };
    assert!(overlays.iter().all(|one| one.lookups == 100));
}

/// Generates untrusted links, from nearly valid to arbitrary.
fn hostile() -> impl Strategy<Value = String> {
    let name = prop_oneof![Just("pastry"), Just("one-hop"), Just("chord"), Just("kademlia")];
    let number =
        prop_oneof![any::<u32>().prop_map(|n| n % 70), any::<u32>(), Just(0), Just(u32::MAX)];
    let field = (
        "(nodes|build|b|l|m|variant|join|repair|keys|copies|best|attempts|session|absence|rate|slices|units|t_big|t_small|misses|representatives|list|k|alpha|seed|name|[a-z]{0,4})",
        prop_oneof![number.clone().prop_map(|n| n.to_string()), "[a-z-]{0,12}", "\\PC{0,6}"],
    )
        .prop_map(|(name, value)| format!("{name}={value}"));
    let act = (
        "(kill|fail|revive|move|turn|traitors|repair|route|hand|pass|lookups|live|[a-z]{0,3})",
        vec(prop_oneof![number.prop_map(|n| n.to_string()), "[0-9a-f]{0,40}", "\\PC{0,4}"], 0..5),
    )
        .prop_map(|(verb, arguments)| [vec![verb], arguments].concat().join("."));
    let interventions =
        vec(act, 0..4).prop_map(|interventions| format!("do={}", interventions.join(";")));
    let fields = (vec(field, 0..4), interventions);
    let link = (name, fields).prop_map(|(name, (mut fields, interventions))| {
        fields.push(interventions);
        format!("#v1/{name}?{}", fields.join("&"))
    });
    prop_oneof![4 => link, 1 => "#v1z?/(pastry)?\\PC{0,40}"]
}

proptest! {
    #[test]
    fn hostile_link_never_panics(link in hostile(), more in "\\PC{0,12}") {
        prop_assume!(!link.contains("nodes=") || OverlayLink::read(&link).is_err() || OverlayLink::read(&link).is_ok_and(|it| it.nodes() < 300));
        let speak = |error: &OverlayError| [Language::English, Language::Chinese].map(|it| error.explain(it));
        match OverlaySession::open(&link) {
            Err(error) => prop_assert!(speak(&error).iter().all(|text| !text.is_empty())),
            Ok(mut session) => {
                session.advance(2000);
                let view = view(&session);
                prop_assert_eq!(OverlayLink::read(&view.link).map(|link| link.write()), Ok(view.link.clone()));
                let interventions = ["kill.1.4294967295", "route.0.", "revive.5.4294967295", more.as_str()];
                for act in interventions {
                    let _ = session.act(act);
                    let _ = session.answer(OverlayCommand::Cancel, Language::Chinese);
                }
                session.advance(2000);
                for node in [0, 1, u32::MAX] {
                    let _ = session.answer(OverlayCommand::Look { node }, Language::English);
                }
            }
        }
        if let Ok(mut session) = OverlaySession::open_leniently(&link) {
            session.advance(500);
        }
    }

    #[test]
    fn overlay_links_round_trip_in_both_forms(interventions in vec((0u32..64, any::<u128>(), 0u32..1000), 0..30)) {
        let interventions: Vec<String> = interventions.iter().map(|(node, key, number)| match number % 7 {
            0 => format!("kill.{node}"),
            1 => format!("route.{node}.{key:032x}"),
            2 => format!("move.{node}.{number}.7"),
            3 => format!("lookups.{number}"),
            4 => format!("hand.{node}.{key:032x}"),
            5 => format!("pass.{node}"),
            _ => format!("turn.{node}.drop"),
        }).collect();
        let link = OverlayLink::read(&format!("#v1/pastry?seed=9&do={}", interventions.join(";"))).expect("a good link");
        prop_assert_eq!(OverlayLink::read(&link.write()), Ok(link.clone()));
        prop_assert_eq!(OverlayLink::read(&link.write_as(LinkEncoding::Packed)), Ok(link.clone()));
        prop_assert_eq!(OverlayKind::of_link(&link.write_as(LinkEncoding::Packed)), Some(OverlayKind::Pastry));
    }
}

#[test]
fn link_errors_say_what_is_expected() {
    for (link, english, chinese) in [
        ("#v1/pastry?l=300", "between 2 and 128", "2 到 128"),
        ("#v1/pastry?variant=odd", "table-first", "table-first"),
        ("#v1/pastry?leaves=3", "seed, nodes, build", "seed、nodes、build"),
        ("#v1/pastry?do=kill.64", "0 to 63", "0 到 63"),
        ("#v1/pastry?do=explode.3", "kill, fail", "kill、fail"),
        ("#v1/pastry?do=move.3", "move.12.500000.250000", "move.12.500000.250000"),
        ("#v1/chord?do=traitors.3", "route, lookups", "route、lookups"),
        ("#v1/pastry?nodes=200000&b=8", "at most", "最多"),
        ("#v1/pastry?nodes=100000&build=joins", "20000", "20000"),
        ("#v1z/x", "damaged", "损坏"),
    ] {
        let error = match OverlayLink::read(link) {
            Err(error) => error,
            Ok(_) => panic!("{link} cannot be read"),
        };
        let (en, zh) = (error.explain(Language::English), error.explain(Language::Chinese));
        assert!(en.contains(english) || en.contains("but the limit is"), "{link}: {en}");
        assert!(zh.contains(chinese), "{link}: {zh}");
    }
}

/// Sends a command to the worker and returns its answer.
fn ask(worker: &mut Worker, command: Command) -> Answer {
    let mut answers = Vec::new();
    worker.handle(Request { id: 1, command, events_from: None }, &mut |response| {
        answers.push(response.answer)
    });
    answers.remove(0)
}

fn overlay(answer: Answer) -> OverlayView {
    match answer {
        Answer::Overlay(OverlayAnswer::View(view)) => *view,
        other => panic!("{other:?}"),
    }
}

#[test]
fn worker_switches_between_overlays_and_runs() {
    let mut worker = Worker::default();
    let link = "https://example.org/?lang=en#v1/pastry?nodes=50&do=kill.3".to_owned();
    let opened = overlay(ask(&mut worker, Command::Open { link }));
    assert_eq!((opened.name.as_str(), opened.live, opened.work), ("pastry", 49, None));
    let killed = overlay(ask(&mut worker, Command::Act { act: "kill.7".to_owned() }));
    assert_eq!((killed.live, killed.link.as_str()), (48, "#v1/pastry?nodes=50&do=kill.3;kill.7"));
    for command in [Command::Step { steps: 1 }, Command::Back { steps: 1 }, Command::Matrix] {
        match ask(&mut worker, command) {
            Answer::Error { message } => assert!(message.contains("no run is open")),
            other => panic!("{other:?}"),
        }
    }
    let spoken = overlay(ask(&mut worker, Command::SetLanguage { language: Language::Chinese }));
    assert_eq!(spoken.verbs, killed.verbs);
    assert_ne!(spoken.about, killed.about);
    // Saving, sharing and importing all go through the link.
    let Answer::Saved(saved) = ask(&mut worker, Command::Save) else { panic!("it can be kept") };
    let Answer::Link(packed) = ask(&mut worker, Command::Link { packed: true }) else {
        panic!("it can be shared")
    };
    assert!(packed.starts_with("#v1z/"));
    let mut other = Worker::default();
    ask(&mut other, Command::SetLanguage { language: Language::Chinese });
    assert_eq!(overlay(ask(&mut other, Command::Restore { saved })), spoken);
    assert_eq!(overlay(ask(&mut other, Command::Open { link: packed.clone() })), spoken);
    assert_eq!(overlay(ask(&mut other, Command::Import { text: packed })), spoken);
    // A run replaces the overlay, and another overlay replaces the run.
    let run = ask(&mut worker, Command::Open { link: "#v1/paxos".to_owned() });
    assert_matches!(run, Answer::View(_));
    let gone = ask(&mut worker, Command::Overlay(OverlayCommand::Outline));
    assert_matches!(gone, Answer::Error { .. });
    let wrong = ask(&mut worker, Command::Open { link: "#v1/chord?nodes=0".to_owned() });
    assert_matches!(wrong, Answer::Error { .. });
    assert_matches!(ask(&mut worker, Command::View), Answer::View(_), "the run is still open");
    let chord = overlay(ask(&mut worker, Command::Open { link: "#v1/chord".to_owned() }));
    assert_eq!((chord.name.as_str(), chord.nodes), ("chord", 64));
}

#[test]
fn damaged_link_is_salvaged_with_a_warning() {
    let mut worker = Worker::default();
    let link = "#v1/pastry?nodes=50&l=999&do=kill.3;kill.4;ki".to_owned();
    assert_matches!(ask(&mut worker, Command::Open { link: link.clone() }), Answer::Error { .. });
    let salvaged = overlay(ask(&mut worker, Command::OpenLeniently { link }));
    assert_eq!(salvaged.link, "#v1/pastry?nodes=50&do=kill.3;kill.4");
    let warning = &salvaged.warnings[0];
    assert!(warning.starts_with("Part of this link could not be read"), "{warning}");
}

#[test]
#[ignore = "slow"]
fn every_overlay_scenario_has_a_distinct_picture() {
    let mut worker = Worker::default();
    let mut seen = Vec::new();
    for overlay in gallery(Language::English).overlays {
        for scenario in overlay.scenarios {
            let (link, figure) = (Some(scenario.link.clone()), FigureOptions::default());
            let Answer::Drawing(svg) = ask(&mut worker, Command::Draw { link, step: None, figure })
            else {
                panic!("{} has no picture", scenario.link)
            };
            assert!(svg.starts_with("<svg") && svg.len() < 200_000, "{}", scenario.link);
            assert!(!svg.contains("NaN") && svg.contains(&format!("<title>{}", scenario.title)));
            seen.push(svg);
        }
    }
    let count = seen.len();
    seen.sort();
    seen.dedup();
    assert_eq!(seen.len(), count, "no two are the same");
}
