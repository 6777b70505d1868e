//! Tests the graph of configurations: its valencies agree with `explore --other-than`, and the
//! strategy of the FLP proof never runs out of moves.

use crate::support::exhaustive::explore;
use bivalent::session::{self, Session};
use bivalent::wire::{FLP_LINK, FaultBudget, GraphView, SearchTarget, Valency};
use bivalent::words::Language;

fn open(link: &str) -> Box<Session> {
    session::import(link).expect("the link opens")
}

fn finished_graph(run: &mut Session) -> GraphView {
    let mut graphs = (0..1000).map(|_| run.graph(20_000, Language::English));
    graphs.find(|graph| !graph.is_searching).expect("the searches end")
}

fn play(run: &mut Session, labels: &[&str]) {
    for label in labels {
        let moves = finished_graph(run).moves;
        let found = moves.iter().find(|it| it.text() == *label);
        run.act(&found.unwrap_or_else(|| panic!("{label}: {moves:?}")).act).expect(label);
    }
}

/// Returns the valency according to two searches of the kind that the command runs.
fn explored_valency(run: &mut Session) -> Valency {
    let faults = FaultBudget { crashes: 0, timeouts: 1, duplicates: 0, lies: 0 };
    let decides_other_than = |value| {
        let status = explore(run, SearchTarget::DecisionOtherThan(value), faults);
        status.trace.is_some() && !status.is_stuck
    };
    match [decides_other_than(1), decides_other_than(0)] {
        [true, true] => Valency::Bivalent,
        [true, false] => Valency::Univalent(0),
        [false, true] => Valency::Univalent(1),
        [false, false] => Valency::Blocked,
    }
}

const DUEL: [&str; 5] =
    ["Prepare 1 to p2", "Promise 1 to p0", "Prepare 2 to p2", "Promise 2 to p1", "p0 times out"];

#[test]
#[ignore = "slow"]
fn valencies_of_all_moves_agree_with_the_exhaustive_search() {
    let mut run = open(FLP_LINK);
    let mut seen = Vec::new();
    for label in DUEL {
        play(&mut run, &[label]);
        for it in finished_graph(&mut run).moves {
            let mut after = open(&run.link().text());
            after.act(&it.act).expect("an offered move is possible");
            assert_eq!(it.valency, explored_valency(&mut after), "{label}, {}", it.text());
            seen.push(it.valency);
        }
    }
    for valency in [Valency::Bivalent, Valency::Univalent(0), Valency::Univalent(1)] {
        assert!(seen.contains(&valency), "{valency:?}");
    }
}

#[test]
fn graph_shows_the_path_its_exits_and_a_way_to_deliver_the_oldest_message() {
    let mut run = open(FLP_LINK);
    play(&mut run, &DUEL);
    let graph = finished_graph(&mut run);
    let labels: Vec<&str> = graph.path.iter().map(|node| node.label.as_str()).collect();
    assert_eq!(labels[1..], DUEL);
    assert!(graph.path.iter().all(|node| node.valency == Valency::Bivalent));
    assert_eq!((graph.start, graph.move_count(), graph.timeouts), (6, 5, 1));
    assert_eq!(graph.path[2].exits, [(0, vec!["Accept 1 to p2".to_owned()])]);
    let oldest = &graph.moves[0];
    assert!(oldest.is_oldest);
    assert_eq!((&*oldest.text(), oldest.valency), ("Accept 2 to p2", Valency::Univalent(1)));
    assert_eq!(graph.plan, ["Prepare 4 to p2"]);

    play(&mut run, &["Accept 2 to p2"]);
    let lost = finished_graph(&mut run);
    assert_eq!((lost.valency(), lost.moves.len()), (Valency::Univalent(1), 0));
    run.step(500);
    assert_eq!(run.view(Language::English).processes[0].decided, Some(1));
    assert_eq!(finished_graph(&mut run).valency(), Valency::Univalent(1));
    run.seek(graph.path[5].step);
    assert_eq!(finished_graph(&mut run), graph);
}

#[test]
fn unfinished_search_claims_no_valency() {
    let mut run = open(FLP_LINK);
    play(&mut run, &DUEL);
    play(&mut run, &["Accept 2 to p2"]);
    let mut fresh = open(&run.link().text());
    let first = fresh.graph(1, Language::English);
    assert!(first.is_searching);
    assert_eq!(first.valency(), Valency::Unknown);
}

#[test]
#[ignore = "slow"]
fn proof_keeps_the_run_bivalent_and_fair() {
    for link in [FLP_LINK, "#v1/paxos?n=3&jitter=0&name=undecided"] {
        let mut run = open(link);
        for _ in 0..40 {
            let mut graphs = (0..1000).map(|_| run.graph(20_000, Language::English));
            let graph = graphs.find(|it| !it.is_searching || !it.plan.is_empty()).expect(link);
            let planned = graph.moves.iter().find(|it| it.is_planned);
            let planned = planned.unwrap_or_else(|| panic!("{}", run.link().text()));
            run.act(&planned.act).expect("a planned move is possible");
        }
        let graph = finished_graph(&mut run);
        assert_eq!(graph.valency(), Valency::Bivalent, "{link}");
        assert!(graph.rounds >= 5, "{link}: {}", graph.rounds);
    }
}

#[test]
fn page_opens_on_its_built_in_scenario() {
    let view = open(FLP_LINK).view(Language::English);
    assert_eq!((&*view.algorithm, &*view.title), ("FLP impossibility", "Keep them from deciding."));
    assert!(!view.can_undo && view.warnings.is_empty());
}

#[test]
fn no_valency_is_shown_after_a_fault() {
    for fault in
        ["split.0", "mute.0", "crash.0", "crash.0;recover.0", "drop.0-3", "drop.0-3;next.1-3"]
    {
        let mut run = open(FLP_LINK);
        run.act(fault).expect(fault);
        let graph = finished_graph(&mut run);
        assert_eq!(graph.path[0].valency, Valency::Bivalent, "{fault}");
        assert_eq!(graph.valency(), Valency::Unsearched, "{fault}");
        assert!(graph.moves.is_empty() && graph.plan.is_empty(), "{fault}");
    }
    let mut lossy = open(&format!("{FLP_LINK}&loss=1"));
    assert_eq!(finished_graph(&mut lossy).valency(), Valency::Unsearched);
}

#[test]
fn delays_do_not_change_the_valency() {
    for delay in ["pause.0", "hold.0-2;hold.0-3", "delay.0-3.500", "split.0;join"] {
        let mut run = open(FLP_LINK);
        run.act(delay).expect(delay);
        assert_eq!(finished_graph(&mut run).valency(), Valency::Bivalent, "{delay}");
    }
}
