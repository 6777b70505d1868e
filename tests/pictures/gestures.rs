//! Tests what gestures in the network do to a run, and the marks that they leave.

use bivalent::draw::{
    Look, Point, PreviousFrame, Size, StageHighlights, StageLayout, StageScene, StageViewport,
    Surface, SvgElement, draw_links, draw_message,
};
use bivalent::session::{Session, open};
use bivalent::wire::intervention::{CanvasPosition, format_actions};
use bivalent::wire::{IdentityRc, RunView};
use bivalent::words::Language::English;

const DESK: Size = Size::new(700.0, 400.0);
const PHONE: Size = Size::new(370.0, 380.0);

fn run_at(link: &str, step: u32) -> Box<Session> {
    let mut run = open(link).expect("a valid link");
    run.seek(step);
    run
}

fn lay_out(run: &mut Session, panel: Size) -> StageLayout {
    lay_out_view(run.view(English), panel)
}

fn lay_out_view(view: RunView, panel: Size) -> StageLayout {
    let view = IdentityRc::new(view);
    let viewport = StageViewport::new(panel, &view.processes, Look::new(Surface::Card, &[]), 1.5);
    StageLayout::new(&view, viewport, English, &[], None, None, &PreviousFrame::default())
}

fn drag(run: &mut Session, panel: Size, id: u32, pointer: Point) {
    let picture = lay_out(run, panel);
    let drag = picture.drag_to(id, pointer).expect("there is room");
    run.act(&format_actions(&picture.drag_actions(drag))).expect("a process can move");
}

fn texts(element: &SvgElement) -> Vec<String> {
    let own = (element.name == "text").then(|| element.text.clone());
    own.into_iter().chain(element.children.iter().flat_map(texts)).collect()
}

fn losses(view: &RunView) -> Vec<(u32, u32, u32)> {
    let mut all: Vec<_> = view.losses.iter().map(|loss| (loss.from, loss.to, loss.count)).collect();
    all.sort_unstable();
    all
}

#[test]
fn leader_at_the_edge_is_replaced_and_comes_back() {
    for (link, panel) in
        [("#v1/raft", DESK), ("#v1/raft?timeout=900", PHONE), ("#v1/raft?n=3", PHONE)]
    {
        let mut run = run_at(link, 60);
        let before = lay_out(&mut run, panel);
        let old = before.view.leader().expect("a leader").id;
        let home = before.points[old as usize];
        drag(&mut run, panel, old, Point::new(2.0, home.y));
        run.step(300);
        let view = run.view(English);
        assert!(view.leader().is_some_and(|leader| leader.id != old), "{link}");
        assert!(!view.processes[old as usize].is_leader(), "{link}");

        drag(&mut run, panel, old, home);
        run.step(300);
        let view = run.view(English);
        let logs = view.log.expect("Raft has a log").holders;
        assert_eq!(view.processes[old as usize].lag, 0);
        assert!(logs.iter().all(|log| log.commit_index == logs[0].commit_index), "{link}");
    }
}

#[test]
fn only_the_edge_makes_a_process_slow() {
    let picture = lay_out(&mut run_at("#v1/paxos", 3), PHONE);
    for (id, at) in (0..).zip(&picture.points) {
        let small = picture.drag_to(id, Point::new(at.x + 8.0, at.y + 8.0)).expect("there is room");
        assert_eq!(picture.drag_actions(small).len(), 1, "p{id}");
    }
    let lag_after = |y| picture.drag_by(0, CanvasPosition { x: 0, y }).expect("there is room").lag;
    assert_eq!([-25, -125].map(lag_after), [0, picture.view.edge_lag]);
    assert!(picture.view.edge_lag >= 600);
}

#[test]
fn lag_shifts_messages_in_flight_until_it_is_removed() {
    let mut run = run_at("#v1/attempts?n=3&rule=all", 3);
    let before = run.view(English).messages;
    run.act("lag.2.600").expect("p2 exists");
    for (old, new) in before.iter().zip(run.view(English).messages) {
        let is_slow = (old.from == 2) != (old.to == 2);
        assert_eq!(new.due - old.due, if is_slow { 600_000 } else { 0 }, "{}", old.id);
    }
    run.act("lag.2.0").expect("p2 exists");
    assert_eq!(run.view(English).messages, before);
}

#[test]
fn losses_merge_by_link_until_a_restart_or_a_rewind() {
    let mut run = run_at("#v1/paxos?proposers=1&do=3:crash.3;crash.4", 22);
    assert_eq!(losses(&run.view(English)), [(0, 3, 3), (0, 4, 3)]);
    run.act("recover.3").expect("p3 is down");
    assert_eq!(losses(&run.view(English)), [(0, 4, 3)]);
    run.seek(2);
    assert_eq!(losses(&run.view(English)), []);
}

#[test]
fn dropped_message_leaves_its_value_and_a_label() {
    let link = "#v1/attempts?n=3&values=odd-one-out&rule=all-but-one&do=4:drop.0-2";
    let picture = &lay_out(&mut run_at(link, 9), DESK);
    let scene = StageScene { picture, language: English, highlights: &StageHighlights::default() };
    assert_eq!(texts(&draw_links(&scene).labels), ["X", "dropped"]);
}

#[test]
fn crash_leaves_one_cross_and_one_for_each_message_that_it_destroys() {
    let link = "#v1/attempts?n=3&crashes=stop.lost.lost.lost&rule=all-but-one&do=4:crash.2";
    let picture = &lay_out(&mut run_at(link, 8), DESK);
    let scene = StageScene { picture, language: English, highlights: &StageHighlights::default() };
    assert_eq!(picture.view.losses.len(), 4);
    assert_eq!(
        texts(&draw_links(&scene).labels),
        ["2 messages lost", "Z", "1 message lost", "Z", "1 message lost"]
    );
}

#[test]
fn faded_cross_has_no_label() {
    let link = "#v1/attempts?n=3&crashes=stop.lost.lost.lost&rule=all-but-one&do=4:crash.2";
    let mut view = run_at(link, 8).view(English);
    view.script.faded = Some(Vec::new());
    let picture = &lay_out_view(view, DESK);
    let scene = StageScene { picture, language: English, highlights: &StageHighlights::default() };
    assert_eq!(texts(&draw_links(&scene).labels), ["Z", "1 message lost", "Z", "1 message lost"]);
}

#[test]
fn slow_leader_has_one_marker_on_each_link() {
    let picture = lay_out(&mut run_at("#v1/raft?do=32:lag.3.600", 200), DESK);
    let mut slow_links = 0;
    for channel in &picture.channels {
        let message = &picture.view.messages[channel.tokens[0].message_index];
        if message.from == 3 || message.to == 3 {
            assert_eq!(channel.tokens.iter().filter(|token| token.count > 0).count(), 1);
            slow_links += 1;
        }
    }
    assert!(slow_links >= 4);
}

#[test]
fn heartbeat_is_named_as_delayed_once_it_is() {
    let words = |run: &mut Session| -> Vec<String> {
        let picture = &lay_out(run, DESK);
        let scene =
            StageScene { picture, language: English, highlights: &StageHighlights::default() };
        let tokens = picture.channels.iter().flat_map(|channel| &channel.tokens);
        tokens
            .flat_map(|token| texts(&draw_message(&scene, token, Point::ZERO, false, "")))
            .collect()
    };
    let mut run = run_at("#v1/raft", 200);
    assert!(!words(&mut run).contains(&"delayed".to_owned()));
    let id = run.view(English).messages[0].id.clone();
    run.act(&format!("delay.{id}.100")).expect("it is in flight");
    assert!(run.view(English).message(&id).is_some_and(|message| message.is_delayed));
    assert!(words(&mut run).contains(&"delayed".to_owned()));
}

#[test]
fn requests_have_the_letters_of_the_phase_figure() {
    let view = run_at("#v1/pbft?n=6&clients=2", 0).view(English);
    let marks = view.messages.iter().filter_map(|message| message.mark);
    assert_eq!(marks.map(|value| view.value_name(value)).collect::<Vec<_>>(), ["X", "Y"]);
}

#[test]
fn the_game_of_flp_is_no_drawing_at_its_start() {
    assert!(!run_at(bivalent::wire::FLP_LINK, 0).view(English).by_hand);
}
