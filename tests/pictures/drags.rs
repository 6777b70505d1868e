//! Enumerates the drags in the diagram of the logical clocks. Each must give the order that was
//! drawn, and keep every other event.

use bivalent::draw::{
    Camera, DiagramGrip, DiagramInput, DiagramLayout, DragEffect, DrawnMessage, EventCache,
    LayoutCache, MovableDelivery, PlanOptions, Point, RunExtent, Size, Timestamps,
};
use bivalent::session::{Session, open};
use bivalent::wire::MoveRules::FreePlay;
use bivalent::wire::{DiagramAxis, Move, OutcomeKind, RunView};
use bivalent::words::Language::English;
use bivalent_wire::Outcome;

const OPENING: &str = "#v1/lamport?n=3&pattern=quiet&name=opening&do=ask.0.event;ask.0.send.1";

/// The moves that follow the opening's first three steps, in the runs whose drags are enumerated.
const MOVES: [&str; 4] = [
    ";4:ask.2.send.1",
    ";drop.0-1;ask.2.send.1",
    ";4:ask.2.send.0;6:crash.2",
    ";4:ask.0.send.2;delay.0-2.70;ask.0.send.2",
];

/// The events of a diagram as their process and x coordinate, and the arrows between their indexes.
#[derive(Clone)]
struct Drawing {
    events: Vec<(u32, f64)>,
    arrows: Vec<(usize, Option<usize>)>,
}

/// An event as its process and its rank on that line.
type Place = (u32, usize);

impl Drawing {
    /// Returns what any process could know: the events of each line, and the ends of the arrows.
    fn order(&self) -> (Vec<Place>, Vec<(Place, Option<Place>)>) {
        let place = |index: usize| {
            let (process, x) = self.events[index];
            (process, self.events.iter().filter(|it| it.0 == process && it.1 < x).count())
        };
        let mut events: Vec<_> = (0..self.events.len()).map(place).collect();
        let mut arrows: Vec<_> =
            self.arrows.iter().map(|(tail, head)| (place(*tail), head.map(place))).collect();
        events.sort_unstable();
        arrows.sort_unstable();
        (events, arrows)
    }

    /// Returns a point in each gap between two columns, before the first and after the last.
    fn gaps(&self) -> Vec<f64> {
        let mut columns: Vec<f64> = self.events.iter().map(|(_, x)| *x).collect();
        columns.sort_by(f64::total_cmp);
        columns.dedup();
        let between = columns.array_windows().map(|&[a, b]| f64::midpoint(a, b));
        [columns[0] - 20.0]
            .into_iter()
            .chain(between)
            .chain(columns.last().map(|x| x + 40.0))
            .collect()
    }
}

/// A run's diagram, as the page lays it out.
struct Diagram {
    view: RunView,
    events: EventCache,
    cache: LayoutCache,
    camera: Camera,
}

impl Diagram {
    fn of(run: &mut Session) -> Self {
        let view = run.view_without_outcome(English);
        let events: EventCache =
            run.events(0, view.steps + 1, English).events.into_iter().collect();
        let (rows, size) = (view.processes.len(), Size::new(1400.0, 300.0));
        let camera = Camera::new(DiagramAxis::Causal, size, rows, RunExtent::default());
        let clocks = Timestamps::new(&events, rows, view.clocks);
        let options = PlanOptions::new(&camera, &clocks, English);
        let cache = LayoutCache::new(&view, &events).planned(&view, &events, options);
        Self { view, events, cache, camera }
    }

    fn input(&self) -> DiagramInput<'_> {
        let Self { view, events, cache, .. } = self;
        DiagramInput { view, events, cache, reordering: None }
    }

    fn drawing(&self) -> Drawing {
        let (nodes, arrows) = (self.cache.plan.nodes.iter(), self.cache.plan.arrows.iter());
        Drawing {
            events: nodes.map(|it| (it.process, self.camera.axis_to_x(it.position))).collect(),
            arrows: arrows.map(|it| (it.from, it.to)).collect(),
        }
    }

    /// Returns the effect of a drag between two places, each a process and an x coordinate.
    fn drag(&self, start: (u32, f64), message: Option<&str>, end: (u32, f64)) -> DragEffect {
        let point =
            |(process, x): (u32, f64)| Point::new(x, self.camera.row_to_y(process as usize));
        let delivery = message.and_then(|id| MovableDelivery::from_message_id(self.input(), id));
        let grip = DiagramGrip { start: point(start), sender: Some(start.0), delivery };
        grip.effect(&DiagramLayout::new(self.input(), &self.camera), point(end))
    }
}

fn finished(link: &str) -> Box<Session> {
    let mut run = open(link).expect("a valid link");
    run.step(100);
    run
}

fn perform(run: &mut Session, action: Move) -> Outcome {
    run.perform(&action, FreePlay, English).expect("the move is possible");
    let outcome = run.outcome(English).expect("a move has an outcome");
    run.seek(outcome.step);
    outcome
}

fn reason(run: &Session) -> String {
    run.outcome(English).expect("an edit has an outcome").reason
}

#[test]
fn every_message_lands_where_it_is_drawn() {
    for moves in MOVES {
        let mut run = finished(&format!("{OPENING}{moves}"));
        let diagram = Diagram::of(&mut run);
        let before = diagram.drawing();
        assert!(diagram.view.screen.keeps_drawing && !diagram.view.by_hand, "{moves}");

        // A message that is drawn from an event follows it, even from the left of its disc.
        let gaps = before.gaps();
        let from_gaps = (0..3).flat_map(|from| gaps.iter().map(move |x| ((from, *x), *x)));
        let from_events = before.events.iter().map(|(from, x)| ((*from, x - 3.0), x + 0.1));

        for (start @ (from, _), tail) in from_gaps.chain(from_events) {
            assert_eq!(diagram.drag(start, None, (from, tail + 50.0)), DragEffect::None);

            let ends = (0..3).flat_map(|to| gaps.iter().map(move |x| (to, *x)));
            for (to, head) in ends.filter(|(to, head)| *to != from && *head >= tail) {
                let about = format!("{moves}: from p{from} at {tail} to p{to} at {head}");
                let effect = diagram.drag(start, None, (to, head));
                let DragEffect::Send(DrawnMessage { sent, arrival, .. }) = effect else {
                    panic!("{about}: {effect:?}");
                };

                // The crash of p2 is its last event.
                let is_last = before.events.iter().all(|it| it.0 != from || it.1 < tail);
                let is_down = moves.ends_with("crash.2") && from == 2 && is_last;
                assert_eq!(
                    run.send_message((from, to), sent, arrival).is_err(),
                    is_down,
                    "{about}"
                );
                if is_down {
                    assert_eq!(run.view_without_outcome(English).link, diagram.view.link);
                    continue;
                }

                let mut drawn = before.clone();
                drawn.arrows.push((drawn.events.len(), Some(drawn.events.len() + 1)));
                drawn.events.extend([(from, tail), (to, head)]);
                let after = Diagram::of(&mut run);
                assert_eq!(after.drawing().order(), drawn.order(), "{about}");
                assert!(after.view.screen.keeps_drawing && after.view.quiescent, "{about}");
                run.undo();
            }
        }
    }
}

#[test]
fn every_arrival_moves_to_where_it_is_dragged() {
    for moves in MOVES {
        let mut run = finished(&format!("{OPENING}{moves}"));
        let diagram = Diagram::of(&mut run);
        let before = diagram.drawing();

        for arrow in &diagram.cache.plan.arrows {
            let Some(head) = arrow.to else { continue };
            let start @ (to, was) = before.events[head];
            for x in before.gaps() {
                let about = format!("{moves}: {} to {x}", arrow.id);
                let effect = diagram.drag(start, Some(&arrow.id), (to, x));
                let DragEffect::Move(delivery, step) = effect else {
                    panic!("{about}: {effect:?}")
                };

                let is_passed = |at: f64| at != was && (was.min(x)..was.max(x)).contains(&at);
                let passes = before.events.iter().any(|(_, at)| is_passed(*at));
                assert_eq!(delivery.arrival != Some(step), passes, "{about}");
                if !passes {
                    continue;
                }

                let is_before_send = x < before.events[arrow.from].1;
                assert_eq!(
                    run.reschedule_delivery(&arrow.id, step).is_err(),
                    is_before_send,
                    "{about}"
                );
                if !is_before_send {
                    let mut drawn = before.clone();
                    drawn.events[head].1 = x;
                    assert_eq!(Diagram::of(&mut run).drawing().order(), drawn.order(), "{about}");
                    run.undo();
                }
            }
        }
    }
}

#[test]
fn a_drop_removes_only_its_arrival() {
    for moves in MOVES {
        let mut run = finished(&format!("{OPENING}{moves}"));
        let diagram = Diagram::of(&mut run);

        for (index, arrow) in diagram.cache.plan.arrows.iter().enumerate() {
            let Some(head) = arrow.to else { continue };
            let outcome = perform(&mut run, Move::Gesture(format!("drop.{}", arrow.id)));
            assert!(outcome.reason.starts_with("The lost message"), "{moves}: {outcome:?}");

            let mut drawn = diagram.drawing();
            drawn.events.remove(head);
            drawn.arrows[index].1 = None;
            let shift = |end: usize| end - usize::from(end > head);
            drawn.arrows.iter_mut().for_each(|it| *it = (shift(it.0), it.1.map(shift)));
            assert_eq!(Diagram::of(&mut run).drawing().order(), drawn.order(), "{moves}");
            run.undo();
        }
    }
}

#[test]
fn a_message_drawn_during_the_opening_leaves_none_in_flight() {
    for step in 0..=5 {
        let mut run = open(&format!("{OPENING}{}", MOVES[0])).expect("a valid link");
        run.seek(step);
        run.send_message((1, 2), 1, 2).expect("it can be drawn");
        let view = run.view(English);
        assert!(view.messages.is_empty() && view.step == 7, "{}", view.link);
    }
}

#[test]
fn undo_returns_to_the_step_at_which_an_edit_was_made() {
    let edits: [fn(&mut Session) -> bool; 3] = [
        |run| run.send_message((1, 2), 1, 2).is_ok(),
        |run| run.reschedule_delivery("0-1", 9).is_ok(),
        |run| run.perform(&Move::Gesture("drop.0-1".to_owned()), FreePlay, English).is_ok(),
    ];

    for (index, edit) in edits.iter().enumerate() {
        for step in 0..=5 {
            let mut run = open(&format!("{OPENING}{}", MOVES[0])).expect("a valid link");
            run.seek(step);
            let before = run.link().write();

            assert!(edit(&mut run), "edit {index} at step {step}");
            run.undo();
            assert_eq!(run.link().write(), before, "edit {index} at step {step}");
        }
    }
}

#[test]
fn a_message_to_a_missing_process_is_refused() {
    let mut run = finished(&format!("{OPENING}{}", MOVES[0]));
    let before = run.link().write();

    let refusal = run.send_message((0, 3), 1, 2).expect_err("there are three processes");
    assert!(refusal.to_string().starts_with("there is no process p3"), "{refusal}");
    assert_eq!(run.link().write(), before);
}

#[test]
fn a_reader_gets_the_authors_result_unless_an_edit_precedes_other_events() {
    for (bug, moves) in ["none", "no-jump"].into_iter().flat_map(|bug| MOVES.map(|it| (bug, it))) {
        for (sent, arrival) in [(1, 2), (1, 99), (3, 5), (99, 99)] {
            let mut run = finished(&format!("{OPENING}{moves}&bug={bug}"));
            run.send_message((1, 0), sent, arrival).expect("it can be drawn");
            let link = run.link().write();

            let mut authors = run.outcome(English).expect("an edit has an outcome");
            let readers = finished(&link).outcome(English).expect("its link has one too");
            // A link has the order of the events, but not of the edits.
            let edited_step = authors.edited_step.take();
            if arrival < 99 {
                authors.reason.clone_from(&readers.reason);
            } else {
                let last = finished(&link).current_step();
                assert!(edited_step.is_none_or(|step| step == last), "{link}: {edited_step:?}");
            }
            assert_eq!(readers, authors, "{link}");
        }
    }
}

#[test]
fn the_sentence_is_about_the_edited_message() {
    let mut run = finished(&format!("{OPENING}{}", MOVES[0]));
    run.send_message((1, 2), 1, 2).expect("it can be drawn");
    assert!(reason(&run).starts_with("p2 receives timestamp 1 from p1, so its clock goes from 0"));

    run.reschedule_delivery("1-1", 4).expect("it can be moved");
    assert!(reason(&run).starts_with("p2 receives timestamp 1 from p1, so its clock goes from 0"));

    // A message that is drawn before its sender's first one takes that one's number.
    run.send_message((0, 2), 1, 2).expect("it can be drawn");
    assert!(reason(&run).starts_with("p2 receives timestamp 1 from p0, so its clock goes from 0"));
}

#[test]
fn the_highlighted_event_is_that_of_the_edited_message() {
    let mut run = finished(&format!("{OPENING}{}", MOVES[0]));
    run.send_message((1, 2), 1, 2).expect("it can be drawn");
    run.seek(u32::MAX);

    let view = run.view(English);
    let step = view.told_step();
    let events = run.events(step, step + 1, English).events;
    assert_eq!(events[0].received.as_ref().map(|message| message.id.as_str()), Some("1-1"));
    assert!(step < view.step);

    run.seek(1);
    assert_eq!(run.view(English).told_step(), 1);
}

#[test]
fn a_message_drawn_across_a_partition_is_lost_and_later_ones_still_arrive() {
    let mut run = finished(&format!("{OPENING};4:split.2;join;ask.0.send.2"));
    run.send_message((0, 2), 5, 6).expect("it can be drawn");
    assert!(reason(&run).starts_with("The lost message"));
    let link = run.view(English).link;
    assert!(link.contains("split.2;ask.0.send.2;join;ask.0.send.2;next.0-3&"), "{link}");
}

#[test]
fn both_buttons_deliver_their_messages_even_after_a_violation() {
    for (bug, kind) in [("none", OutcomeKind::Safe), ("no-tick", OutcomeKind::Violated)] {
        for (button, arrivals) in [("send", &["0-2"][..]), ("delay", &["0-3", "0-2"])] {
            let mut run = finished(&format!("{OPENING}{}&bug={bug}", MOVES[0]));
            // A look at an earlier step erases nothing.
            run.send_message((1, 2), 1, 2).expect("it can be drawn");
            run.seek(2);

            let outcome = perform(&mut run, Move::Button(button.to_owned()));
            assert_eq!(outcome.kind, kind);
            assert!(outcome.reason.contains("receives"), "{bug} {button}: {outcome:?}");

            let events = run.events(8, outcome.step + 1, English).events;
            let received = events.iter().filter_map(|it| Some(it.received.as_ref()?.id.as_str()));
            assert_eq!(received.collect::<Vec<_>>(), arrivals, "{bug} {button}");
        }
    }
}

#[test]
fn a_move_that_removes_later_moves_says_so() {
    const REMOVED: &str = "Your later moves were removed.";
    let mut run = open("#v1/commit?n=3&name=opening").expect("a valid link");
    run.seek(5);
    let crash = perform(&mut run, Move::Gesture("crash.0".to_owned()));
    assert!(!crash.reason.contains(REMOVED), "{crash:?}");

    run.seek(4);
    let message = run.view(English).messages[0].id.clone();
    let drop = perform(&mut run, Move::Gesture(format!("drop.{message}")));
    assert!(drop.reason.ends_with(REMOVED), "{drop:?}");
}
