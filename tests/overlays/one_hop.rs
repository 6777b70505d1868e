//! Tests One-Hop against the verifiable claims of its papers, and the dissemination of membership
//! events.

use bivalent::overlay::one_hop::{Kind, NONE, OneHop, Role, Settings, Step, Variant, formula};
use bivalent::papers::{ExperimentSize, ResultRow, ResultTable, all_figures};
use bivalent::sim::Time;

fn figure(name: &str) -> ResultTable {
    let figure =
        all_figures().find(|figure| figure.name == name).expect("the figure is in the list");
    let table = figure.measure(ExperimentSize::Small, 1, &|_| {});
    assert_eq!(table.cells_outside_tolerance(), []);
    table
}

/// Builds 30 nodes in three slices of three units, without churn and with every message logged.
fn small(variant: Variant) -> OneHop {
    OneHop::new(Settings {
        slices: 3,
        units: 3,
        session: Time::NEVER,
        lookups: 0,
        log: true,
        variant,
        ..Settings::for_nodes(30)
    })
}

const LATER: Time = Time::millis(120_000);

fn first(system: &OneHop, up: bool, other: impl Fn(u32) -> bool) -> u32 {
    let mut nodes = (0..system.pool()).filter(|&node| system.is_up(node) == up && other(node));
    nodes.next().expect("there is such a node")
}

fn leads(system: &OneHop, node: u32) -> bool {
    (0..system.layout().slices()).any(|slice| system.acting_leader(slice) == Some(node))
}

/// Runs one join (`up`) or one failure of a non-leader. Returns the system, and how often each node
/// was notified.
fn one_event(variant: Variant, up: bool) -> (OneHop, Vec<(u32, u32)>) {
    let mut system = small(variant);
    let units = 0..system.layout().arcs();
    let heads: Vec<u32> = units.map(|unit| system.believed_unit_leader(0, unit)).collect();
    let node = first(&system, !up, |node| !leads(&system, node) && !heads.contains(&node));
    system.ask(Time::millis(1_000), node, up);
    system.run_until(LATER, u64::MAX);
    assert_eq!(system.history().len(), 1);
    let told = told(&system.path(0));
    (system, told)
}

/// Returns each node that received an event, with the number of times.
///
/// Without failures, every node except the event's subject receives it once.
fn told(path: &[Step]) -> Vec<(u32, u32)> {
    let mut told: Vec<(u32, u32)> = Vec::new();
    let mut receivers: Vec<u32> = path.iter().map(|step| step.to).collect();
    receivers.sort_unstable();
    for node in receivers {
        match told.last_mut() {
            Some((last, times)) if *last == node => *times += 1,
            _ => told.push((node, 1)),
        }
    }
    told
}

#[test]
fn every_node_is_notified_of_each_event_exactly_once() {
    for up in [true, false] {
        let (system, told) = one_event(Variant::AsDescribed, up);
        let event = system.history().event(0);
        let origin = system.acting_leader(event.logged[0].0).expect("the slice is led");
        for node in (0..system.pool()).filter(|&node| system.is_up(node)) {
            assert!(system.knows(node, 0), "{node} has not heard");
            let times = told.iter().find(|(who, _)| *who == node).map_or(0, |(_, times)| *times);
            // The leader that logs a join has served it, so it needs no notification.
            let expected = u32::from(!(up && node == origin));
            assert_eq!(times, expected, "{node} of {:?}", system.path(0));
        }
        assert_eq!(system.spread().lost, 0);
    }
}

#[test]
fn crossing_unit_boundaries_causes_duplicate_notifications() {
    let (_, told) = one_event(Variant::CrossesUnits, true);
    assert!(told.iter().any(|(_, times)| *times > 1));
}

#[test]
fn event_reaches_its_slice_leader_before_other_slices_and_units() {
    let (system, _) = one_event(Variant::AsDescribed, false);
    let path = system.path(0);
    let times = |kind| path.iter().filter(move |step| step.kind == kind).map(|step| step.arrived);
    let first = |kind| times(kind).min().expect("there is such a step");
    assert!(
        first(Kind::Report) < first(Kind::ToSlice) && first(Kind::Report) < first(Kind::ToUnit)
    );
    assert_eq!(times(Kind::ToSlice).count(), 2, "once to each other slice");
    assert!(path.iter().all(|step| step.sent < step.arrived));
    // A node forwards an event only after it has received it.
    for step in &path {
        let before = path.iter().filter(|other| other.to == step.from).map(|other| other.arrived);
        let noticer = system.history().event(0).noticer == step.from;
        assert!(noticer || before.min().is_some_and(|at| at <= step.sent), "{step:?}");
    }
    // Keep-alives stay within a unit.
    let unit = |node| system.layout().unit_of(node);
    let along = path.iter().filter(|step| step.kind == Kind::KeepAlive);
    assert!(along.clone().count() > 10 && along.into_iter().all(|s| unit(s.from) == unit(s.to)));
}

#[test]
fn nodes_with_equal_tables_agree_on_a_leader_within_each_slice() {
    let has_foreign_leader = |variant| {
        (1..9).any(|seed| {
            let settings = Settings {
                slices: 7,
                units: 1,
                seed,
                session: Time::NEVER,
                variant,
                ..Settings::for_nodes(20)
            };
            let system = OneHop::new(settings);
            let live = (0..system.pool()).filter(|&node| system.is_up(node));
            (0..7).any(|slice| {
                let leaders: Vec<u32> =
                    live.clone().map(|node| system.believed_leader(node, slice)).collect();
                assert!(leaders.iter().all(|leader| *leader == leaders[0]));
                leaders[0] != NONE && system.layout().slice_of(leaders[0]) != slice
            })
        })
    };
    assert!(!has_foreign_leader(Variant::AsDescribed));
    assert!(has_foreign_leader(Variant::LeaderAnywhere));
}

#[test]
fn failed_slice_leader_is_replaced_and_its_events_survive_only_with_catch_up() {
    for catch_up in [true, false] {
        let settings = Settings {
            slices: 3,
            units: 3,
            session: Time::NEVER,
            lookups: 0,
            log: true,
            catch_up,
            ..Settings::for_nodes(30)
        };
        let mut system = OneHop::new(settings);
        let leader = system.acting_leader(1).expect("the slice is led");
        let slice = |system: &OneHop, node| system.layout().slice_of(node) == 1;
        let newcomer = first(&system, false, |node| slice(&system, node));
        system.ask(Time::millis(5_000), newcomer, true);
        // Fail the leader before its `t_wait` has expired.
        system.run_until(Time::millis(5_500), u64::MAX);
        let leader = system.acting_leader(1).unwrap_or(leader);
        system.ask(Time::millis(6_000), leader, false);
        system.run_until(Time::millis(6_500), u64::MAX);
        assert_eq!(system.acting_leader(1), None, "nobody has noticed yet");
        system.run_until(LATER, u64::MAX);
        let next = system.acting_leader(1).expect("the next one has taken over");
        assert!(next != leader && system.is_up(next));
        let heard = (0..system.pool())
            .filter(|&node| system.is_up(node) && node != newcomer && system.knows(node, 0));
        let others = system.live() - 1;
        assert_eq!(heard.count() as u32 == others, catch_up);
        assert_eq!(system.spread().lost == 0, catch_up);
        // The leader's own failure reaches every node in either case.
        assert!((0..system.pool()).all(|node| !system.is_up(node) || system.knows(node, 1)));
    }
}

#[test]
fn lost_event_is_rediscovered_by_a_failed_lookup() {
    let settings = Settings {
        slices: 3,
        units: 1,
        session: Time::NEVER,
        lookups: 0,
        catch_up: false,
        ..Settings::for_nodes(30)
    };
    let mut system = OneHop::new(settings);
    let leader = system.acting_leader(1).expect("the slice is led");
    let slice = |node| system.layout().slice_of(node) == 1 && node != leader;
    let victim = first(&system, true, |node| slice(node) && slice(node - 1) && slice(node + 1));
    system.ask(Time::millis(1_000), victim, false);
    let mut at = Time::millis(1_000);
    while system.history().is_empty() || system.history().event(0).logged.is_empty() {
        at += Time::millis(10);
        system.run_until(at, u64::MAX);
    }
    let leader = system.acting_leader(system.history().event(0).logged[0].0).expect("it is led");
    system.ask(at, leader, false);
    system.run_until(at + LATER, u64::MAX);
    let asker = first(&system, true, |node| !system.knows(node, 0));
    let key = system.id(victim);
    assert_eq!(system.look_up(asker, key), system.owner(key));
    assert_eq!((system.lookups().timeouts, system.lookups().first_try_failed), (1, 1));
    // The requester now skips the failed node, and eventually so does every node.
    assert_eq!(system.look_up(asker, key), system.owner(key));
    assert_eq!(system.lookups().timeouts, 1);
    system.run_until(at + LATER + LATER, u64::MAX);
    assert!((0..system.pool()).all(|node| !system.is_up(node) || system.knows(node, 0)));
}

/// Settings for 200 nodes under heavy churn.
fn busy(seed: u64) -> Settings {
    Settings { session: Time::millis(1_800_000), lookups: 20, seed, ..Settings::for_nodes(200) }
}

#[test]
fn membership_table_reflects_the_received_notifications() {
    // Compares the shared event history with what each node would know from its messages alone.
    for seed in 1..4 {
        let mut system = OneHop::new(Settings { log: true, lookups: 0, ..busy(seed) });
        let until = Time::millis(400_000);
        system.run_until(until, u64::MAX);
        let events = system.history().len();
        assert!(events > 50);
        let mut checked = 0;
        for event in 0..events {
            let record = system.history().event(event);
            let path = system.path(event);
            for node in (0..system.pool()).filter(|&node| system.is_up(node)) {
                let told = path.iter().any(|step| step.to == node && step.arrived <= until);
                if told {
                    assert!(system.knows(node, event), "{node} was told of {event}");
                    checked += 1;
                } else if record.noticed > until {
                    assert!(!system.knows(node, event) || record.node == node);
                }
            }
        }
        assert!(checked > 5_000);
    }
}

#[test]
fn every_event_eventually_reaches_every_node() {
    let mut system = OneHop::new(busy(9));
    system.run_until(Time::millis(1_200_000), u64::MAX);
    assert!(system.spread().leaders_lost > 5, "leaders died in between");
    let long_ago = system.now().since(Time::millis(180_000));
    for node in (0..system.pool()).filter(|&node| system.is_up(node)) {
        let late = system.unheard(node, Time(0)).into_iter().find(|&event| {
            let record = system.history().event(event);
            record.at < long_ago && system.history().last(record.node) == event
        });
        assert_eq!(late, None, "{node} has not heard of {late:?}");
    }
}

#[test]
#[ignore = "slow"]
fn event_rate_is_two_per_node_and_session() {
    let table = figure("one-hop-events");
    let rate = table.rows[0].cells[0].measured.expect("it was measured");
    // With 2,000 nodes, the expected rate is 0.383 per second.
    assert!(rate.abs_diff(3_831) < 400, "{rate} in ten thousand seconds");
}

#[test]
#[ignore = "slow"]
fn simulation_cost_per_node_grows_at_most_logarithmically() {
    let table = figure("one-hop-events");
    let [small, large] = &table.rows[..] else { panic!("two sizes") };
    assert_eq!((small.at, large.at), (2_000, 18_000));
    // The columns are bytes and simulator steps per hour. log2 18,000 / log2 2,000 is 1.29.
    for column in [2, 3] {
        let of = |row: &ResultRow| row.cells[column].measured.expect("it was measured");
        let (before, after) = (of(small), of(large));
        assert!(after * 100 <= before * 129, "column {column} grew from {before} to {after}");
    }
}

#[test]
#[ignore = "slow"]
fn first_attempt_failures_are_linear_in_the_dissemination_delay() {
    let table = figure("one-hop-failures");
    for row in &table.rows {
        let value = |column: usize| row.cells[column].measured.expect("it was measured");
        let (time, failed, predicted) = (value(0), value(1), value(2));
        let apart = failed.abs_diff(predicted) * 100;
        assert!(apart < 15 * predicted as u64, "{failed} against {predicted} at {time}");
        assert!(time < 520_000 && failed < 10_500, "{failed} failed at {time}");
    }
}

#[test]
fn bandwidth_by_role_matches_the_formula() {
    let table = figure("one-hop-bandwidth");
    let [ordinary, unit, slice] = &table.rows[..] else { panic!("three roles") };
    for row in [ordinary, unit] {
        let value = |column: usize| row.cells[column].measured.expect("it was measured");
        let apart = value(0).abs_diff(value(1)) * 100;
        assert!(apart < 10 * value(1) as u64, "{} against {}", value(0), value(1));
    }
    assert!(slice.cells[0].measured > unit.cells[0].measured);
    assert!(unit.cells[0].measured > ordinary.cells[0].measured);
    // With r = 20 events per second, 10 bytes per event and 20 per message: 240 bytes per second.
    let settings = Settings::for_nodes(100_000);
    assert_eq!(formula(Role::Ordinary, &settings, 20_000), 240_000);
}

#[test]
#[ignore = "slow"]
fn two_hop_scheme_finds_every_key_with_smaller_tables() {
    let session = Time::NEVER;
    let settings =
        Settings { representatives: Some(3), session, lookups: 100, ..Settings::for_nodes(1_000) };
    let mut system = OneHop::new(settings);
    system.run_until(Time::millis(20_000), u64::MAX);
    let lookups = system.lookups();
    assert!(lookups.asked > 1_900 && lookups.first_try_failed == 0 && lookups.abandoned == 0);
    assert!(lookups.hops[2] > lookups.hops[1] && lookups.hops[3..] == [0, 0, 0]);
    assert!(system.table_entries() < 1_000 * 200);
    let table = figure("one-hop-two-hops");
    let column = |row: usize, column: usize| table.rows[row].cells[column].measured;
    assert!(column(1, 0) < column(0, 0) && column(1, 1) < column(0, 1), "smaller and cheaper");
    assert!(column(1, 2) < Some(20_000), "two percent fail at first at most");
}

#[test]
fn notifying_all_leaders_at_once_causes_bursts() {
    let bursts = |variant| {
        let mut system = small(variant);
        let away: Vec<u32> = (0..system.pool()).filter(|&node| !system.is_up(node)).collect();
        for (nth, &node) in away.iter().take(5).enumerate() {
            system.ask(Time::millis(1_000 + 200 * nth as u64), node, true);
        }
        system.run_until(LATER, u64::MAX);
        let mut sent: Vec<(Time, u32)> = (0..5)
            .flat_map(|event| system.path(event))
            .filter(|step| step.kind == Kind::ToSlice)
            .map(|step| (step.sent, step.from))
            .collect();
        sent.sort_unstable();
        sent.dedup();
        let events: usize = (0..5)
            .map(|event| system.path(event).iter().filter(|s| s.kind == Kind::ToSlice).count())
            .sum();
        events > sent.len()
    };
    assert!(bursts(Variant::AllAtOnce));
}

#[test]
fn run_is_independent_of_the_step_budget() {
    let run = |budget| {
        let mut system = OneHop::new(busy(4));
        while !system.run_until(Time::millis(200_000), budget).is_done() {}
        (system.lookups().clone(), *system.spread(), system.traffic().up)
    };
    assert_eq!(run(u64::MAX), run(3));
}
