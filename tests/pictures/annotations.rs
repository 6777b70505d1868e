//! Tests that the labels, bars, grids and charts of the protocols agree with their runs.

use crate::support::variants::injected_bugs;
use bivalent::check::VerdictStatus::Violated;
use bivalent::session::{Session, gallery, open};
use bivalent::wire::presentation::ViewKind;
use bivalent::wire::{BarChange, BarTone, CellForm, EventView, GridView, LabelTone, StatusChange};
use bivalent::words::Language::{Chinese, English};
use bivalent_testing::sample;
use std::collections::{BTreeMap, BTreeSet};

/// Returns a protocol's built-in scenarios, and seeded runs with each bug and with faults, each
/// after at most `steps` steps.
fn runs(protocol: &str, steps: u32) -> Vec<(String, Box<Session>)> {
    let listed = gallery(English).protocols.into_iter().find(|it| it.name == protocol);
    let scenarios = listed.expect("the protocol exists").scenarios.into_iter().map(|it| it.link);
    let bugs = injected_bugs().into_iter().filter(|(name, _)| *name == protocol);
    let fields =
        bugs.map(|(_, bug)| format!("bug={bug}")).chain(["loss=100&dup=100&storm=3".to_owned()]);
    let seeded = fields.flat_map(|fields| {
        (1..=5).map(move |seed| format!("#v1/{protocol}?n={seed}&seed={seed}&{fields}"))
    });
    let run = |link: String| {
        let mut session = open(&link).unwrap_or_else(|error| panic!("{link}: {error}"));
        session.seek(steps);
        (link, session)
    };
    scenarios.chain(seeded).map(run).collect()
}

fn events(session: &mut Session) -> Vec<EventView> {
    let end = session.view(English).step + 1;
    session.events(0, end, English).events
}

fn grid(session: &mut Session) -> GridView {
    session.view(English).grid.expect("the protocol has a grid")
}

fn is_violated(session: &Session, name: &str) -> bool {
    let verdicts = session.verdicts(English);
    verdicts.iter().find(|(it, _)| *it == name).expect("the property exists").1.status == Violated
}

/// Returns the processes that have a bar of this tone after each step.
fn bars(session: &mut Session, tone: BarTone) -> Vec<BTreeSet<u32>> {
    let mut open = BTreeSet::new();
    let after = |event: EventView| {
        for label in &event.labels {
            match label.bar {
                Some(BarChange::Open(it, _)) if it == tone => _ = open.insert(label.process),
                Some(BarChange::Open(BarTone::Value, _)) | None => {}
                Some(_) => _ = open.remove(&label.process),
            }
        }
        if event.turn == Some(StatusChange::Crash) {
            open.retain(|p| Some(*p) != event.process);
        }
        open.clone()
    };
    events(session).into_iter().map(after).collect()
}

#[test]
fn a_final_quorum_is_a_majority_of_votes_at_the_step_of_a_decision() {
    for protocol in ["ben-or", "chandra-toueg", "dls"] {
        let mut count = 0;
        for (link, mut session) in runs(protocol, 400) {
            let (grid, events) = (grid(&mut session), events(&mut session));
            let mut values = BTreeSet::new();
            for group in &grid.groups {
                for quorum in group.quorums.iter().filter(|it| it.outcome.is_some()) {
                    assert!(2 * quorum.members.len() >= grid.rows.len(), "{link}");
                    assert_eq!(events[quorum.step as usize].decided, quorum.mark, "{link}");
                    for p in &quorum.members {
                        let mut cells = group
                            .cells
                            .iter()
                            .filter(|it| (it.process, it.column) == (*p, quorum.column));
                        assert!(
                            cells.any(|it| (it.form, it.mark) == (CellForm::Final, quorum.mark)),
                            "{link}: p{p}"
                        );
                    }
                    values.extend(quorum.mark);
                    count += 1;
                }
            }
            let decided: BTreeSet<u32> = events.iter().filter_map(|event| event.decided).collect();
            assert!(values.is_subset(&decided), "{link}");
            assert!(link.contains("bug=") || values == decided, "{link}");
            let mut remarks = grid.groups.iter().flat_map(|group| &group.footer);
            let has_conflict = remarks.any(|remark| remark.tone == LabelTone::Fault);
            assert_eq!(has_conflict, decided.len() > 1, "{link}");
        }
        assert!(count > 10, "{protocol}: {count}");
    }
}

#[test]
fn paxos_fades_exactly_the_promises_outside_a_ballots_quorum() {
    let (mut faint, mut counted) = (0, 0);
    for (link, mut session) in runs("paxos", 100) {
        // With this bug, a quorum may hold an earlier promise than the cell does.
        if link.contains("stale-replies") {
            continue;
        }

        for group in grid(&mut session).groups {
            let (promises, votes): (Vec<_>, Vec<_>) =
                group.cells.iter().partition(|it| it.column == 0);
            assert!(votes.iter().all(|it| !it.is_faint), "{link}");

            let Some(quorum) = group.quorums.iter().find(|it| it.column == 0) else { continue };
            for cell in promises {
                assert_eq!(cell.is_faint, !quorum.members.contains(&cell.process), "{link}");
                *(if cell.is_faint { &mut faint } else { &mut counted }) += 1;
            }
        }
    }
    assert!(faint > 5 && counted > 5, "{faint} and {counted}");
}

#[test]
fn paxos_ballot_without_a_value_has_nothing_to_propose() {
    let link = "#v1/paxos?n=3&schedule=async&proposers=0&do=fire.0-1;next.0-1;next.0-2;next.0-3;\
        next.0-4;next.1-1;next.2-1";
    let mut session = open(link).expect(link);
    for (step, footer, faint) in [
        (4, "0 promises, needs 2", &[0, 1, 2][..]),
        (5, "1 promise, needs 2", &[1, 2]),
        (6, "nothing to propose", &[2]),
        (7, "nothing to propose", &[2]),
    ] {
        session.seek(step);
        let ballot = grid(&mut session).groups.remove(0);
        let faded: Vec<_> =
            ballot.cells.iter().filter(|it| it.is_faint).map(|it| it.process).collect();
        assert_eq!((ballot.footer[0].text.as_str(), &faded[..]), (footer, faint), "step {step}");
    }
}

#[test]
fn a_link_joins_two_cells_of_the_same_value() {
    for protocol in ["ben-or", "chandra-toueg"] {
        let mut count = 0;
        for (link, mut session) in runs(protocol, 400) {
            let grid = grid(&mut session);
            let value = |(id, column, process): (u32, u32, u32)| {
                let group = grid.groups.iter().find(|group| group.id == id)?;
                group.cells.iter().rfind(|it| (it.column, it.process) == (column, process))?.mark
            };
            for arrow in &grid.links {
                assert!(value(arrow.from).is_some(), "{link}: {arrow:?}");
                assert_eq!(value(arrow.from), value(arrow.to), "{link}: {arrow:?}");
                count += 1;
            }
        }
        assert!(count > 5, "{protocol}: {count}");
    }
}

#[test]
fn critical_sections_overlap_exactly_when_mutual_exclusion_is_violated() {
    let mut seen = BTreeSet::new();
    for (link, mut session) in runs("mutex", 300) {
        let overlap = bars(&mut session, BarTone::Holding).iter().any(|inside| inside.len() > 1);
        assert_eq!(overlap, is_violated(&session, "exclusion"), "{link}");
        seen.insert(overlap);
    }
    assert_eq!(seen.len(), 2);
}

#[test]
fn error_bars_appear_exactly_when_the_monitor_finds_an_error() {
    let mut seen = BTreeSet::new();
    let deposits = "#v1/memory?n=3&do=ask.0.deposit.5;9:ask.0.flip.1;10:ask.0.deposit.1";
    let mut more = open(deposits).expect("it opens");
    more.seek(60);
    assert_eq!(bars(&mut more, BarTone::Error).last(), Some(&BTreeSet::from([0, 1, 2])));
    for (link, mut session) in runs("memory", 60) {
        let has_error = bars(&mut session, BarTone::Error).iter().any(|wrong| !wrong.is_empty());
        assert_eq!(has_error, is_violated(&session, "no-error"), "{link}");
        seen.insert(has_error);
    }
    assert_eq!(seen.len(), 2);
}

#[test]
fn a_running_participant_is_in_doubt_exactly_while_its_log_says_prepared() {
    let mut count = 0;
    for (link, mut session) in runs("commit", 40) {
        let bars = bars(&mut session, BarTone::Waiting);
        for (step, in_doubt) in (0..).zip(bars).filter(|_| !link.contains("unlogged-vote")) {
            session.seek(step);
            let grid = grid(&mut session);
            let prepared = grid.groups[0].cells.iter().filter(|cell| cell.text == "prepared");
            let is_running = |p: &u32| !grid.rows[*p as usize].status.is_down();
            let prepared: BTreeSet<u32> =
                prepared.map(|cell| cell.process).filter(is_running).collect();
            assert_eq!(in_doubt, prepared, "{link} at {step}");
            count += in_doubt.len();
        }
    }
    assert!(count > 100, "{count}");
}

#[test]
fn operation_bars_and_value_lanes_end_where_the_run_does() {
    for protocol in ["register", "primary-backup"] {
        for (link, mut session) in runs(protocol, 70) {
            let view = session.view(English);
            let has_operation = |it: &&bivalent::wire::ProcessView| {
                !it.status.is_down() && it.state.iter().any(|field| field.name == "operation")
            };
            let busy: BTreeSet<u32> =
                view.processes.iter().filter(has_operation).map(|it| it.id).collect();
            assert_eq!(bars(&mut session, BarTone::Operation).pop(), Some(busy), "{link}");
            let labels = events(&mut session).into_iter().flat_map(|event| event.labels);
            let properties =
                labels.filter(|it| matches!(it.bar, Some(BarChange::Open(BarTone::Value, _))));
            let properties: BTreeMap<_, _> = properties.map(|it| (it.process, it.mark)).collect();
            let grid = grid(&mut session);
            let cells = grid.groups.iter().flat_map(|group| &group.cells);
            for cell in
                cells.filter(|cell| cell.form == CellForm::Final && view.processes.len() > 1)
            {
                assert!(
                    properties.get(&cell.process).is_none_or(|it| *it == cell.mark),
                    "{link}: {cell:?}"
                );
            }
        }
    }
}

#[test]
fn a_timeout_a_new_leader_and_a_commit_are_milestones() {
    for protocol in ["raft", "multi-paxos"] {
        let mut session = open(&format!("#v1/{protocol}?n=3")).expect("it opens");
        session.seek(40);
        let view = session.view(English);
        let leader = view.processes.iter().find(|it| it.is_leader()).expect("one is elected").id;
        session.intervene(&format!("ask.{leader}.command.7")).expect("it takes commands");
        session.seek(80);
        let labels = events(&mut session).into_iter().flat_map(|event| event.labels);
        let titles: Vec<String> = labels.filter_map(|label| label.milestone).collect();
        let place =
            |what: &str| titles.iter().position(|it| it.starts_with(&format!("p{leader} {what}")));
        let places = ["times out", "becomes leader", "commits index"].map(place);
        assert!(places[0].is_some() && places.is_sorted(), "{protocol}: {titles:?}");
    }
}

#[test]
fn the_clocks_in_the_chart_differ_by_the_skew() {
    let mut session = open("#v1/physical-clocks?n=3&period=1000&apart=0").expect("it opens");
    for step in [60, 5000] {
        session.seek(step);
        let view = session.view(English);
        let curve = view.curve.expect("there is a chart");
        let now: Vec<i64> =
            curve.series.iter().filter_map(|it| Some(it.points.last()?.1)).collect();
        // The clock of p0 runs 1% fast, and is never adjusted.
        assert!(now[0].abs_diff(view.now as i64 / 100) <= 1, "{now:?}");
        assert!(now[0] > now[2] && now[0].abs_diff(now[2]) <= curve.bound, "{now:?}");
        assert!(
            curve
                .series
                .iter()
                .all(|it| it.points.len() < 500 && it.points.is_sorted_by_key(|it| it.0))
        );
    }
}

#[test]
fn labels_are_short_in_both_languages() {
    let protocols = [
        "attempts",
        "ben-or",
        "chandra-toueg",
        "commit",
        "dls",
        "initially-dead",
        "memory",
        "mutex",
        "primary-backup",
        "register",
        "ring",
        "total-order",
    ];
    for (link, mut session) in sample(protocols).flat_map(|protocol| runs(protocol, 60)) {
        let end = session.view(English).step + 1;
        for language in [English, Chinese] {
            for event in session.events(0, end, language).events {
                let is_short = |text: &str| text.chars().count() <= 12;
                assert!(event.labels.iter().all(|it| is_short(&it.text)), "{link}: {event:?}");
            }
        }
    }
}

#[test]
fn stores_keep_their_history_and_figures_their_default_view() {
    for protocol in ["commit", "register", "primary-backup", "memory", "ben-or", "dls"] {
        let mut run = open(&format!("#v1/{protocol}")).expect("it opens");
        run.seek(30);
        let view = run.view(English);
        assert_eq!(ViewKind::default_for(&view), ViewKind::Network, "{protocol}");
        let is_store = matches!(protocol, "register" | "primary-backup");
        assert_eq!((view.has_history, !view.operations.is_empty()), (is_store, is_store));
    }
}
