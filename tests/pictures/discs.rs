//! Tests what the disc of a process and its label show, at rest and during a drag.

use bivalent::draw::{
    Look, Point, PreviousFrame, ProcessDrag, Selection, Size, StageHighlights, StageLayout,
    StageScene, StageViewport, Surface, SvgElement, draw_drag_callout, draw_drag_marks, draw_links,
    draw_process, draw_still_timers, draw_tail,
};
use bivalent::session::{gallery, open};
use bivalent::wire::presentation::ViewKind;
use bivalent::wire::{IdentityRc, RunView};
use bivalent::words::Language::English;

const DESK: Size = Size::new(700.0, 400.0);
const SMALL: Size = Size::new(370.0, 200.0);
const PHONE: Size = Size::new(366.0, 250.0);
const PAXOS: &str = "#v1/paxos?n=3&proposers=1";

fn view_at(link: &str, step: u32) -> IdentityRc<RunView> {
    let mut run = open(link).expect("a valid link");
    run.seek(step);
    IdentityRc::new(run.view(English))
}

fn lay_out(view: &IdentityRc<RunView>, panel: Size, drag: Option<ProcessDrag>) -> StageLayout {
    let viewport = StageViewport::new(panel, &view.processes, Look::new(Surface::Card, &[]), 1.5);
    StageLayout::new(view, viewport, English, &[], drag, None, &PreviousFrame::default())
}

fn process(picture: &StageLayout, id: usize) -> SvgElement {
    let scene = StageScene { picture, language: English, highlights: &StageHighlights::default() };
    draw_process(&scene, &picture.view.processes[id], "").expect("the process exists")
}

fn text(element: &SvgElement) -> String {
    let parts = [element.text.clone()].into_iter().chain(element.children.iter().map(text));
    parts.collect::<Vec<_>>().join(" ").split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Counts the elements of a drawing that have a class.
fn count(element: &SvgElement, class: &str) -> usize {
    let classes = element.attributes.iter().filter(|(name, _)| *name == "class");
    let own = classes.flat_map(|(_, all)| all.split(' ')).filter(|it| *it == class).count();
    own + element.children.iter().map(|child| count(child, class)).sum::<usize>()
}

#[test]
fn decision_is_on_the_disc_or_else_in_the_label() {
    for (link, panel, words) in [
        (PAXOS, DESK, "p1 X decided"),
        (PAXOS, SMALL, "p1 X decided"),
        ("#v1/paxos?n=9&proposers=1", SMALL, "p1 decided X"),
        ("#v1/commit?n=3", DESK, "p1 decided commit"),
    ] {
        let disc = process(&lay_out(&view_at(link, 60), panel, None), 1);
        assert_eq!(text(&disc), words);
        assert_eq!([count(&disc, "decision"), count(&disc, "badge")], [1, 0]);
    }
}

#[test]
fn decided_leader_keeps_its_crown() {
    let view = view_at("#v1/commit?n=3", 60);
    for panel in [DESK, SMALL] {
        let disc = process(&lay_out(&view, panel, None), 0);
        assert_eq!([count(&disc, "decision"), count(&disc, "crown")], [1, 1]);
    }
}

#[test]
fn crashed_process_keeps_its_decision() {
    let mut run = open(PAXOS).expect("a valid link");
    run.seek(60);
    run.act("crash.1").expect("p1 is up");

    let disc = process(&lay_out(&IdentityRc::new(run.view(English)), DESK, None), 1);
    assert_eq!(text(&disc), "p1 X Crashed decided");
    assert_eq!([count(&disc, "decision"), count(&disc, "is-down")], [1, 1]);
}

#[test]
fn crash_is_drawn_before_the_view_has_it() {
    let picture = &lay_out(&view_at(PAXOS, 3), DESK, None);
    let pending_effects = vec![Selection::Process(1)];
    let highlights = &StageHighlights { pending_effects, ..StageHighlights::default() };
    let scene = StageScene { picture, language: English, highlights };

    let disc = draw_process(&scene, &picture.view.processes[1], "").expect("p1 exists");
    assert_eq!([count(&disc, "is-down"), count(&disc, "crash-sign")], [1, 1]);
    assert_eq!(count(&draw_links(&scene).lines, "to-crashed"), 2);
}

#[test]
fn recording_has_an_arc_only_for_a_late_timer_or_an_election() {
    let arcs = |view: &IdentityRc<RunView>| {
        let picture = lay_out(view, DESK, None);
        view.processes.iter().filter_map(|it| draw_still_timers(&picture, it)).count()
    };
    let paxos = view_at(PAXOS, 4);
    assert!(paxos.processes.iter().any(|process| !process.timers.is_empty()));
    assert_eq!(arcs(&paxos), 0);

    let raft = view_at("#v1/raft", 60);
    for process in &raft.processes {
        let prominent = process.timers.iter().filter(|timer| timer.is_prominent).count();
        assert_eq!(prominent, usize::from(!process.is_leader()), "{}", process.name);
    }
    assert!((1..12).any(|step| arcs(&view_at("#v1/raft", step)) > 0));
}

#[test]
fn drag_has_one_callout_and_one_line() {
    let view = view_at("#v1/paxos", 3);
    let rest = lay_out(&view, DESK, None);
    let Point { x, y } = rest.points[1];
    for (to, effect, line) in [
        (x + 60.0, "ms slower", "very slow →"),
        (x - 40.0, "ms faster", "very slow"),
        (rest.viewport.width - 2.0, "Very slow", "very slow →"),
        (2.0, "Very slow", "← very slow"),
    ] {
        let picture = lay_out(&view, DESK, rest.drag_to(1, Point::new(to, y)));
        let callout = text(&draw_drag_callout(&picture).expect("p1 is dragged"));
        assert!(callout.ends_with(effect), "{callout}");

        let marks = draw_drag_marks(&picture).expect("p1 is dragged");
        assert!(text(&marks).contains(line), "{}", text(&marks));
        assert_eq!(count(&marks, "slow-line"), 1);
    }
}

#[test]
fn drag_moves_no_label_but_that_of_its_process() {
    for link in [
        "#v1/paxos",
        "#v1/pbft",
        "#v1/pastry?ids=0010,0210,1020,2001,3110",
        "#v1/kademlia?ids=0000,0001,0100,1000,1101",
    ] {
        let view = view_at(link, 3);
        let rest = lay_out(&view, DESK, None);
        let dragged = lay_out(&view, DESK, rest.drag_to(1, Point::new(500.0, 60.0)));
        assert_ne!(rest.points[1], dragged.points[1], "{link}");

        // The first child is the disc. The others are placed relative to it.
        for id in 0..view.processes.len() {
            let [before, after] = [&rest, &dragged].map(|picture| process(picture, id));
            if id != 1 || rest.id_layout().is_none() {
                assert_eq!(before.children[1], after.children[1], "{link}: p{id}");
            }
            assert_eq!(before.children.get(2), after.children.get(2), "{link}: p{id}");
        }
    }
}

/// Returns the last view of a built-in scenario.
fn end_of(protocol: &str, name: &str) -> IdentityRc<RunView> {
    let gallery = gallery(English);
    let scenario = gallery.scenarios(protocol).into_iter().find(|it| it.name == name).unwrap();
    view_at(&scenario.link, view_at(&scenario.link, 0).script.length)
}

#[test]
fn servers_show_the_same_indices_unless_the_grid_is_in_view() {
    let view = view_at("#v1/raft?name=opening&do=32:crash.3", 80);
    let picture = lay_out(&view, PHONE, None);
    let cells = |id| ["strip-cell", "strip-gap"].map(|it| count(&process(&picture, id), it));
    let ([ahead, none], [behind, missing]) = (cells(1), cells(3));
    assert!(none == 0 && missing > 0 && behind + missing == ahead, "{ahead} {behind} {missing}");

    let look = Look::new(Surface::Card, &[ViewKind::Network, ViewKind::Log]);
    let viewport = StageViewport::new(PHONE, &view.processes, look, 1.0);
    let before = PreviousFrame::default();
    let beside_grid = StageLayout::new(&view, viewport, English, &[], None, None, &before);
    assert_eq!(count(&process(&beside_grid, 1), "log-strip"), 0);
}

#[test]
fn a_strip_marks_the_entries_that_it_leaves_out() {
    let link = "#v1/raft?do=32:crash.3;52:ask.0.command.901;81:ask.0.command.902;ask.0.command.903";
    for (step, marks) in [(32, 0), (107, 1)] {
        let picture = lay_out(&view_at(link, step), PHONE, None);
        assert_eq!(count(&process(&picture, 0), "strip-cut"), marks, "step {step}");
    }
}

#[test]
fn a_request_that_a_liar_repeats_is_not_shown_under_its_second_number() {
    let view = view_at("#v1/pbft?n=6&clients=2&name=opening&do=turn.0.equivocate", 51);
    let label = text(&process(&lay_out(&view, DESK, None), 1));
    assert!(label.contains('X') && !label.contains("#2"), "{label}");
}

#[test]
fn a_replica_whose_requests_are_all_in_a_checkpoint_shows_their_numbers() {
    let view = view_at("#v1/pbft?interval=2&requests=2", 200);
    let label = text(&process(&lay_out(&view, DESK, None), 1));
    assert!(label.contains("#1–2"), "{label}");
}

#[test]
fn three_servers_name_their_commands_and_fill_the_committed_ones() {
    let link = "#v1/raft?n=3&schedule=async&commands=0&no-op=off&do=fire.0-1;next.0-1;next.1-1;\
        next.0-2;next.0-3;next.0-4;next.2-1;next.1-2;next.2-2;ask.0.command.7;next.0-5;next.1-3";
    let picture = lay_out(&view_at(link, 12), PHONE, None);

    let shown = [0, 1, 2].map(|id| process(&picture, id));
    let shown = shown.map(|it| (text(&it).contains("cmd 7"), count(&it, "is-committed")));
    assert_eq!(shown, [(true, 1), (true, 0), (false, 0)]);
}

#[test]
fn logs_show_a_conflict_before_their_last_entries() {
    let mut view = RunView::clone(&view_at("#v1/multi-paxos?commands=8", 600));
    let log = view.log.as_mut().unwrap();
    assert!(log.rows.len() > 5);
    log.rows[0].cells[2].note = Some("differs".to_owned());

    let picture = lay_out(&IdentityRc::new(view), PHONE, None);
    assert_eq!([1, 2].map(|id| count(&process(&picture, id), "is-conflict")), [0, 1]);
}

#[test]
fn correct_replicas_show_the_requests_on_which_they_disagree() {
    // With an unchecked digest, p3 executes another request than the one that it has committed.
    for (name, expected) in [
        ("quorum-off-by-one", ["p1 X", "p2 X", "p3 Y"]),
        ("unchecked-digest", ["p1 Y", "p2 Y", "p3 X"]),
    ] {
        let picture = lay_out(&end_of("pbft", name), SMALL, None);
        let shown = [1, 2, 3].map(|id| text(&process(&picture, id))[..4].to_owned());
        assert_eq!(shown, expected);
        assert_eq!(count(&process(&picture, 0), "decision"), 0, "p0 is Byzantine");
    }
}

#[test]
fn violation_rings_its_processes_and_fades_all_but_delayed_messages() {
    for (protocol, name, fades) in [("raft", "votes-survive", true), ("commit", "impatient", false)]
    {
        let picture = lay_out(&end_of(protocol, name), PHONE, None);
        let rings = (0..picture.points.len()).map(|id| count(&process(&picture, id), "proves"));
        assert!(rings.sum::<usize>() >= 2, "{name}");

        let mut tails = picture.drawn_tokens().filter_map(|token| draw_tail(&picture, token));
        assert_eq!(tails.all(|it| count(&it, "faded") == 1), fades, "{name}");
    }
}

#[test]
fn accessible_name_has_the_role_once() {
    let view = view_at("#v1/raft?n=3&schedule=async&do=fire.0-1", 1);
    let button = &process(&lay_out(&view, DESK, None), 0).children[0];
    let (_, name) = button.attributes.iter().find(|(key, _)| *key == "aria-label").unwrap();
    assert_eq!(name.matches("candidate").count(), 1, "{name}");
}
