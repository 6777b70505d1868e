//! Tests the space-time diagram of real runs, both as shapes and as SVG text.

use bivalent::draw::{
    Camera, CausalCone, CausalRelation, DeliveryObstacle, DiagramHighlights, DiagramHit,
    DiagramInput, EventCache, LayoutCache, MovableDelivery, NavigationDirection, Point, Primitive,
    Shape, ShapeRole, ShapeTone, Size, draw_diagram, find_neighbour_event, hit_test,
};
use bivalent::export::{link_svg, session_svg};
use bivalent::session::{Session, open};
use bivalent::wire::link::fragment::seal;
use bivalent::wire::{Answer, ColourTheme, Command, DiagramAxis, FigureOptions, Request, RunView};
use bivalent::words::Language;
use bivalent::worker::Worker;
use std::assert_matches;

const SIZE: Size = Size::new(1400.0, 300.0);

/// A run's view, event log and index.
struct RunFixture {
    view: RunView,
    event_log: EventCache,
    index: LayoutCache,
}

impl RunFixture {
    fn new(link: &str, step: u32, steps: u32) -> Self {
        let mut session = open(link).unwrap_or_else(|error| panic!("{link}: {error}"));
        session.seek(steps);
        session.seek(step);
        Self::of(session.as_mut())
    }

    fn of(session: &mut Session) -> Self {
        let view = session.view(Language::English);
        let mut event_log = EventCache::default();
        for from in (0..=view.steps).step_by(4000) {
            let events = session.events(from, from + 4000, Language::English).events;
            event_log.extend(events);
        }
        let index = LayoutCache::new(&view, &event_log);
        Self { view, event_log, index }
    }

    fn run(&self) -> DiagramInput<'_> {
        DiagramInput {
            view: &self.view,
            events: &self.event_log,
            cache: &self.index,
            reordering: None,
        }
    }

    fn camera(&self, axis: DiagramAxis) -> Camera {
        Camera::new(axis, SIZE, self.view.processes.len(), self.run().extent(axis))
    }

    fn shapes(&self, axis: DiagramAxis, marks: &DiagramHighlights<'_>) -> Vec<Shape> {
        draw_diagram(self.run(), &self.camera(axis), marks)
    }
}

fn plain() -> DiagramHighlights<'static> {
    DiagramHighlights { show_current_step: true, ..DiagramHighlights::default() }
}

fn count(shapes: &[Shape], is_one: impl Fn(&Shape) -> bool) -> usize {
    shapes.iter().filter(|shape| is_one(shape)).count()
}

fn of_role(shapes: &[Shape], role: ShapeRole) -> usize {
    count(shapes, |shape| shape.role == role)
}

#[test]
fn deliveries_are_drawn_at_their_step_and_process() {
    let fixture = RunFixture::new("#v1/paxos?n=3&at=24", 24, 24);
    let camera = fixture.camera(DiagramAxis::Order);
    let shapes = fixture.shapes(DiagramAxis::Order, &plain());
    for event in fixture.event_log.values().filter(|event| event.kind.name() == "deliver") {
        let process = event.process.expect("a delivery is somewhere");
        let at =
            Point::new(camera.axis_to_x(f64::from(event.step)), camera.row_to_y(process as usize));
        let is_there = |shape: &Shape| match &shape.form {
            Primitive::Circle(centre, _) => *centre == at,
            _ => event.decided.is_some() || event.turn.is_some(),
        };
        assert!(shapes.iter().any(is_there), "step {} is not drawn at {at:?}", event.step);
    }
    let arrived = fixture.event_log.values().filter_map(|event| event.received.as_ref());
    let arrived = arrived.filter(|message| message.from != message.to).count();
    let in_flight = fixture.view.messages.iter().filter(|message| message.from != message.to);
    assert_eq!(of_role(&shapes, ShapeRole::Head), arrived + in_flight.count());
    assert_eq!(of_role(&shapes, ShapeRole::Cursor), 1);
}

#[test]
fn faults_are_drawn_with_their_own_shapes() {
    let link = "#v1/paxos?do=2:dup.0-2;5:pause.1;8:hold.0-4;20:resume.1;22:split.0-1;30:join;31:crash.4;36:recover.4&at=44";
    let fixture = RunFixture::new(link, 44, 44);
    assert_eq!(fixture.view.warnings, Vec::<String>::new());
    let shapes = fixture.shapes(DiagramAxis::Order, &plain());
    let camera = fixture.camera(DiagramAxis::Order);
    let spans = |role| {
        let lines = shapes.iter().filter(move |shape| shape.role == role);
        lines.filter_map(|shape| match shape.form {
            Primitive::Line(from, to) => Some((from.x, to.x, from.y)),
            _ => None,
        })
    };
    let paused: Vec<_> = spans(ShapeRole::Pause).collect();
    assert_eq!(paused, [(camera.axis_to_x(5.0), camera.axis_to_x(20.0), camera.row_to_y(1))]);
    let dead: Vec<_> = spans(ShapeRole::ProcessDown).collect();
    assert_eq!(dead, [(camera.axis_to_x(31.0), camera.axis_to_x(36.0), camera.row_to_y(4))]);
    let wall: Vec<_> = spans(ShapeRole::Partition).collect();
    let between = f64::midpoint(camera.row_to_y(1), camera.row_to_y(2));
    assert_eq!(
        (wall[0].0, wall[wall.len() - 1].1, wall[0].2),
        (camera.axis_to_x(22.0), camera.axis_to_x(30.0), between),
        "two processes were cut off, until step 30"
    );
    assert_eq!(of_role(&shapes, ShapeRole::HoldBar), 1, "one message is held");
    assert!(of_role(&shapes, ShapeRole::Loss) > 0, "messages are lost at the cut");
    let crash =
        |shape: &Shape| shape.role == ShapeRole::Cross && matches!(shape.form, Primitive::Line(..));
    assert_eq!(count(&shapes, crash), 5 + 2, "five beginnings and a cross");
}

#[test]
fn decisions_are_drawn_as_rings_at_every_zoom_level() {
    let fixture = RunFixture::new("#v1/paxos", 37, 37);
    let decided = fixture.event_log.values().filter(|event| event.decided.is_some()).count();
    assert_eq!(decided, 5);
    let mut camera = fixture.camera(DiagramAxis::Order);
    for per in [30.0, 10.0, 1.0] {
        camera.scale = per;
        let shapes = draw_diagram(fixture.run(), &camera, &plain());
        assert_eq!(of_role(&shapes, ShapeRole::Ring), decided, "at {per} pixels a step");
    }
}

#[test]
fn hovered_event_highlights_its_causal_past_and_future() {
    let fixture = RunFixture::new("#v1/paxos?do=14:crash.0;30:recover.0", 43, 43);
    let cone = CausalCone::new(&fixture.event_log, 27);
    let counts = cone.count(fixture.run().drawn_steps(DiagramAxis::Order));
    assert_eq!((counts.past, counts.future, counts.concurrent), (22, 13, 8));
    assert_eq!(
        (cone.relation(43), cone.relation(24)),
        (CausalRelation::Future, CausalRelation::Concurrent)
    );
    let marks = DiagramHighlights { cone: Some(&cone), ..plain() };
    let shapes = fixture.shapes(DiagramAxis::Order, &marks);
    let dots = |tone| {
        count(&shapes, |shape| {
            shape.tone == tone && matches!(shape.role, ShapeRole::Dot | ShapeRole::Hollow)
        })
    };
    assert!(
        dots(ShapeTone::Past) >= 10
            && dots(ShapeTone::Future) >= 5
            && dots(ShapeTone::Concurrent) >= 3
    );
    let rings = |shape: &Shape| shape.role == ShapeRole::Hovered;
    assert_eq!(count(&shapes, rings), 2, "the one under the pointer and the present one");
}

#[test]
fn arrows_point_right_on_every_axis() {
    let fixture = RunFixture::new("#v1/paxos?loss=100&dup=100&reorder=200", 120, 120);
    for axis in [DiagramAxis::Order, DiagramAxis::Lamport, DiagramAxis::Time] {
        let shapes = fixture.shapes(axis, &plain());
        let arrows = shapes.iter().filter(|shape| shape.role == ShapeRole::Arrow);
        let mut arrows = arrows.filter_map(|shape| match shape.form {
            Primitive::Line(from, to) => Some((from, to)),
            _ => None,
        });
        assert!(arrows.all(|(from, to)| to.x >= from.x - 2.0), "along {axis:?}");
    }
}

#[test]
fn long_run_is_drawn_with_few_shapes() {
    let fixture =
        RunFixture::new("#v1/paxos?n=5&learn=off&retry=45&spread=0&jitter=0", 10_000, 10_000);
    assert_eq!(fixture.event_log.len(), 10_001);
    let mut camera = fixture.camera(DiagramAxis::Order);
    let near = draw_diagram(fixture.run(), &camera, &plain()).len();
    camera.zoom_to_fit(10_000.0, fixture.run().extent(DiagramAxis::Order));
    let far = draw_diagram(fixture.run(), &camera, &plain());
    let arrows = of_role(&far, ShapeRole::ThinArrow);
    assert!((200..1000).contains(&arrows), "{arrows} arrows");
    assert!(far.len() < 5000 && near < 2000, "{} and {near} shapes", far.len());
}

#[test]
fn hit_test_finds_events_and_arrows() {
    let fixture = RunFixture::new("#v1/paxos?do=14:crash.0;30:recover.0", 43, 43);
    let camera = fixture.camera(DiagramAxis::Order);
    let at = |step: f64, row| Point::new(camera.axis_to_x(step), camera.row_to_y(row));
    assert_eq!(hit_test(fixture.run(), &camera, at(27.0, 1), 12.0), Some(DiagramHit::Event(27)));
    let Point { x, y } = at(24.0, 4);
    assert_eq!(
        hit_test(fixture.run(), &camera, Point::new(x - 9.0, y - 9.0), 8.0),
        Some(DiagramHit::Tip("1-11".to_owned()))
    );
    let halfway = Point::new(
        camera.axis_to_x((15.0 + 24.0) / 2.0),
        (camera.row_to_y(1) + camera.row_to_y(4)) / 2.0,
    );
    assert_eq!(
        hit_test(fixture.run(), &camera, halfway, 12.0),
        Some(DiagramHit::Arrow("1-11".to_owned()))
    );
    assert_eq!(hit_test(fixture.run(), &camera, at(13.0, 4), 12.0), None);
}

#[test]
fn arrow_keys_move_along_and_between_process_lines() {
    let fixture = RunFixture::new("#v1/paxos?do=14:crash.0;30:recover.0", 43, 43);
    let camera = fixture.camera(DiagramAxis::Order);
    let lead = |step, direction| find_neighbour_event(fixture.run(), &camera, step, direction);
    assert_eq!(lead(27, NavigationDirection::Forward), Some(28));
    assert_eq!(lead(27, NavigationDirection::Back), Some(26));
    assert_eq!(lead(27, NavigationDirection::Down), Some(29));
    assert_eq!(
        lead(29, NavigationDirection::Up),
        Some(28),
        "the nearest, and of two as near the first"
    );
    assert_eq!(lead(43, NavigationDirection::Forward), None);
    assert_eq!(lead(14, NavigationDirection::Up), None);
    assert_eq!(
        lead(0, NavigationDirection::Forward),
        Some(1),
        "from the start one comes to the first step"
    );
}

/// Asserts that the drag preview and the engine agree on the steps at which `message` may be
/// redelivered. Returns the number of rejected steps.
fn assert_preview_matches_engine(link: &str, steps: u32, message: &str) -> usize {
    let fixture = RunFixture::new(link, steps, steps);
    let delivery =
        MovableDelivery::from_message_id(fixture.run(), message).expect("the message is known");
    let mut refused = 0;
    for step in 0..=steps + 1 {
        let mut session = open(link).expect("it was opened before");
        session.seek(steps);
        let said = delivery.find_obstacle(fixture.run(), step);
        let done = session.reschedule_delivery(message, step);
        assert_eq!(said.is_none(), done.is_ok(), "{message} as step {step}: {said:?}, {done:?}");
        refused += u32::from(done.is_err()) as usize;
    }
    refused
}

#[test]
fn arrow_drag_preview_matches_the_engine() {
    assert_eq!(
        assert_preview_matches_engine("#v1/paxos?do=14:crash.0;30:recover.0", 43, "1-8"),
        16
    );
    assert!(assert_preview_matches_engine("#v1/paxos?do=5:pause.1;20:resume.1", 30, "0-2") > 1);
    let fixture = RunFixture::new("#v1/paxos?fifo=1", 60, 60);
    let arrivals = fixture.event_log.values().filter_map(|event| event.received.as_ref());
    let between = |message: &&bivalent::wire::EventMessage| (message.from, message.to) == (0, 1);
    let second = arrivals.filter(between).nth(1).expect("two messages take the link");
    assert!(
        assert_preview_matches_engine("#v1/paxos?fifo=1", 60, &second.id)
            > second.sent_step as usize + 1
    );
    let delivery = MovableDelivery::from_message_id(fixture.run(), &second.id).expect("it arrives");
    assert_matches!(
        delivery.find_obstacle(fixture.run(), second.sent_step + 1),
        Some(DeliveryObstacle::Overtakes) | None
    );
}

#[test]
fn diagram_depends_only_on_its_link() {
    let mut session = open("#v1/paxos?n=3").expect("it is a link");
    session.seek(60);
    session.seek(20);
    let link = session.view(Language::English).link;
    let how = FigureOptions {
        axis: DiagramAxis::Lamport,
        shade: ColourTheme::Dark,
        ..FigureOptions::default()
    };
    let ours = session_svg(session.as_mut(), how, Language::English);
    assert_eq!(link_svg(&link, None, how, Language::English).as_ref(), Ok(&ours));
    assert!(ours.starts_with("<svg xmlns=\"http://www.w3.org/2000/svg\""));
    assert!(ours.contains("step 20") && ours.contains("#1c1f23"));
    assert!(ours.contains(&seal(&link).replace('&', "&amp;")), "it says which run it shows");
}

#[test]
fn worker_draws_the_open_run_or_a_given_link() {
    let mut worker = Worker::default();
    let mut ask = |command| {
        let mut answers = Vec::new();
        worker.handle(Request { id: 1, command, events_from: None }, &mut |response| {
            answers.push(response.answer)
        });
        answers.remove(0)
    };
    let figure = FigureOptions::default();
    let draw = |link: Option<&str>, step| {
        let link = link.map(str::to_owned);
        Command::Draw { link, step, figure }
    };
    assert_matches!(ask(draw(None, None)), Answer::Error { .. }, "nothing is open");
    let link = "#v1/paxos?n=3&at=20";
    ask(Command::Open { link: link.to_owned() });
    let Answer::Drawing(own) = ask(draw(None, None)) else { panic!("a drawing was asked for") };
    assert_eq!(ask(draw(Some(link), None)), Answer::Drawing(own.clone()));
    assert_ne!(ask(draw(Some(link), Some(12))), Answer::Drawing(own));
    let Answer::Error { message } = ask(draw(Some("#v1/raftt"), None)) else { panic!() };
    assert!(message.contains("raftt"));
}

#[test]
fn byzantine_process_and_forged_messages_are_drawn_jagged() {
    let link = "#v1/pbft?n=6&clients=2&jitter=0&do=turn.0.hand;4:forge.0-3.request.4&at=9";
    let fixture = RunFixture::new(link, 9, 9);
    let shapes = fixture.shapes(DiagramAxis::Order, &plain());
    let outline = |shape: &Shape| {
        shape.role == ShapeRole::Byzantine && matches!(shape.form, Primitive::Polygon(_))
    };
    assert_eq!(count(&shapes, outline), 1, "the name of the one traitor");
    let teeth = |shape: &Shape| {
        shape.role == ShapeRole::Byzantine && matches!(shape.form, Primitive::Line(..))
    };
    assert!(count(&shapes, teeth) > 5, "its line since it turned");
    let honest =
        RunFixture::new(&link.replace("turn.0.hand;4:forge.0-3.request.4", "2:crash.5"), 9, 9);
    let plain_shapes = honest.shapes(DiagramAxis::Order, &plain());
    assert_eq!(of_role(&plain_shapes, ShapeRole::Byzantine), 0);
    let arrows = |shapes: &[Shape]| {
        count(shapes, |it| matches!(it.role, ShapeRole::PhaseArrow(_) | ShapeRole::InTransit))
    };
    assert!(arrows(&shapes) > arrows(&plain_shapes) + 5, "a forged arrow is many strokes");
}

#[test]
fn events_show_timestamps_only_with_logical_clocks() {
    let fixture = RunFixture::new("#v1/lamport?n=3", 12, 12);
    let shapes = fixture.shapes(DiagramAxis::Order, &plain());
    let layout = fixture.camera(DiagramAxis::Order);
    let stamped = fixture.event_log.values().filter_map(|event| Some((event.step, event.clock?)));
    let stamped: Vec<(u32, u64)> = stamped.collect();
    assert!(stamped.len() > 5, "{stamped:?}");
    for (step, clock) in stamped {
        let x = layout.axis_to_x(f64::from(step));
        let is_it = |shape: &Shape| match &shape.form {
            Primitive::Text { at, text, .. } => {
                shape.role == ShapeRole::Label
                    && (at.x - x).abs() < 0.5
                    && *text == clock.to_string()
            }
            _ => false,
        };
        assert_eq!(count(&shapes, is_it), 1, "step {step}, {clock}");
    }
    let paxos = RunFixture::new("#v1/paxos?n=3", 12, 12);
    let is_timestamp = |shape: &Shape| {
        shape.role == ShapeRole::Label
            && matches!(&shape.form, Primitive::Text { text, .. } if text.parse::<u32>().is_ok())
    };
    assert_eq!(count(&paxos.shapes(DiagramAxis::Order, &plain()), is_timestamp), 0);
}
