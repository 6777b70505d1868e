//! Tests the layout of the stage (the network view) in real runs: every message in flight can be
//! clicked, and no label overlaps another or leaves the panel.

use bivalent::draw::{
    Camera, DiagramHighlights, DiagramInput, EventCache, HIT_RADIUS, LayoutCache, Look, Playhead,
    Point, PreviousFrame, Primitive, Rect, Shape, Size, StageLayout, StageMotion, StageViewport,
    Surface, draw_diagram,
};
use bivalent::session::{gallery, open};
use bivalent::wire::{DiagramAxis, EventView, IdentityRc};
use bivalent::words::Language;
use bivalent_testing::sample;
use std::rc::Rc;

/// Panel sizes from a phone with a task above the stage to a desktop.
const PANELS: [Size; 5] = [
    Size::new(390.0, 176.0),
    Size::new(390.0, 300.0),
    Size::new(320.0, 200.0),
    Size::new(700.0, 160.0),
    Size::new(1440.0, 520.0),
];

/// The two buttons in the upper corners of a phone's stage.
fn buttons(width: f64) -> Vec<Rect> {
    [6.0, width - 106.0]
        .map(|x| Rect { min: Point::new(x, 4.0), max: Point::new(x + 100.0, 40.0) })
        .to_vec()
}

fn assert_clickable(picture: &StageLayout, playhead: Playhead, context: &str) {
    let positions = picture.message_positions(playhead);
    let tokens = picture.channels.iter().flat_map(|property| &property.tokens);
    let drawn: Vec<usize> = tokens.filter(|it| it.count > 0).map(|it| it.message_index).collect();
    let panel =
        Rect { min: Point::ZERO, max: Point::new(picture.viewport.width, picture.viewport.height) };
    for &index in &drawn {
        let (at, id) = (positions[index], &picture.view.messages[index].id);
        let centre = Rect::from_centre(at, 1.0, 1.0);
        assert!(panel.contains(&centre), "{context}: {id} is outside the panel");
        assert!(
            !picture.buttons.iter().any(|it| it.intersects(&centre)),
            "{context}: {id} is hidden"
        );
        if picture.is_crowded() {
            continue;
        }
        let hit = picture.message_within(HIT_RADIUS, &positions, at);
        assert_eq!(hit, Some(index), "{context}: {id}");
        for &other in drawn.iter().filter(|other| **other != index) {
            let distance = (at.x - positions[other].x).hypot(at.y - positions[other].y);
            assert!(distance > HIT_RADIUS, "{context}: {id} is {distance} from another message");
        }
    }
}

#[test]
fn every_message_in_flight_is_clickable() {
    for link in [
        "#v1/attempts?n=3&rule=all-but-one&values=odd-one-out",
        "#v1/attempts?n=6&rule=all",
        "#v1/paxos?n=5",
        "#v1/paxos?n=12&proposers=4",
        "#v1/pbft",
    ] {
        let mut run = open(link).expect("a valid link");
        let view = |step| {
            run.seek(step);
            IdentityRc::new(run.view(Language::English))
        };
        let views: Vec<_> = (0..12).map(view).collect();
        let modes = [(false, false), (true, false), (false, true), (true, true)];
        for (first, (playing, on_clock)) in
            sample((0..PANELS.len()).flat_map(|it| modes.map(|mode| (it, mode))))
        {
            let mut drawn = PreviousFrame::default();
            for view in &views {
                // Messages keep their position along a link when the panel is resized.
                for panel in [PANELS[first], PANELS[(first + 1) % PANELS.len()]] {
                    let (frame, playhead) = (
                        StageViewport::new(
                            panel,
                            &view.processes,
                            Look::new(Surface::Workbench, &[]),
                            3.0,
                        ),
                        Playhead::within(view, 0.0),
                    );
                    let motion = StageMotion { playhead, playing, on_clock };
                    let buttons = buttons(frame.width);
                    let picture = StageLayout::new(
                        view,
                        frame,
                        Language::English,
                        &buttons,
                        None,
                        Some(motion),
                        &drawn,
                    );
                    for part in [0.0, 0.3, 0.7, 1.0] {
                        let context = format!("{link} in {panel:?} at {} + {part}", view.step);
                        assert_clickable(&picture, Playhead::within(view, part), &context);
                    }
                    drawn = PreviousFrame {
                        layout: Some(Rc::new(picture)),
                        playhead,
                        positions: Vec::new(),
                    };
                }
                drawn.playhead = Playhead::within(view, 1.0);
            }
        }
    }
}

/// The first pane on a desk, on a laptop and on a phone.
const PANES: [Size; 3] =
    [Size::new(600.0, 560.0), Size::new(450.0, 400.0), Size::new(370.0, 280.0)];

/// Returns the flaws of a layout whose messages are waiting.
fn flaws(picture: &StageLayout) -> Vec<String> {
    let StageViewport { width, height, radius, .. } = picture.viewport;
    let panel = Rect { min: Point::ZERO, max: Point::new(width, height) };
    let areas = picture.label_areas();
    let mut flaws = Vec::new();
    for (nth, area) in areas.iter().enumerate() {
        if !panel.contains(area) {
            flaws.push(format!("{area:?} is cut off"));
        }
        if areas[..nth].iter().any(|other| other.intersects(area)) {
            flaws.push(format!("{area:?} overlaps a label"));
        }
    }
    let positions = picture.message_positions(picture.start_playhead());
    let tokens = || picture.channels.iter().flat_map(|channel| &channel.tokens);
    if tokens().map(|token| token.count).sum::<usize>() != picture.view.messages.len() {
        flaws.push("a message has no marker".to_owned());
    }
    for token in tokens().filter(|token| token.count > 0 && !picture.is_crowded()) {
        let at = positions[token.message_index];
        let is_there =
            |area: &&Rect| Rect::from_centre(area.centre(), 0.1, 0.1).distance_to(at) == 0.0;
        match areas.iter().find(is_there) {
            Some(area) if picture.points.iter().all(|it| area.distance_to(*it) >= radius) => {}
            _ => flaws.push(format!("the message at {at:?} is displaced or covers a process")),
        }
    }
    for process in picture.view.processes.iter().filter(|_| picture.shows_all_links()) {
        if (process.role.is_some() || !process.glance.is_empty())
            && !picture.is_labelled(process.id)
        {
            flaws.push(format!("{} has no label", process.name));
        }
    }
    flaws
}

#[test]
#[ignore = "more"]
fn no_label_overlaps_or_is_cut_off_in_any_scenario() {
    let mut found = Vec::new();
    for scenario in sample(gallery(Language::English).protocols.iter().flat_map(|it| &it.scenarios))
    {
        let mut run = open(&scenario.link).expect("a valid link");
        let last = scenario.until.min(120);
        for step in [last * 2 / 3, 1, last / 3, last] {
            run.seek(step);
            for language in [Language::English, Language::Chinese] {
                let view = IdentityRc::new(run.view(language));
                for pane in PANES {
                    let frame = StageViewport::new(
                        pane,
                        &view.processes,
                        Look::new(Surface::Workbench, &[]),
                        3.0,
                    );
                    let before = PreviousFrame::default();
                    let picture =
                        StageLayout::new(&view, frame, language, &[], None, None, &before);
                    let context = format!(
                        "{}/{} at {step}, {pane:?}, {language:?}",
                        view.protocol, scenario.name
                    );
                    found.extend(flaws(&picture).first().map(|flaw| format!("{context}: {flaw}")));
                }
            }
        }
    }
    assert!(
        found.is_empty(),
        "{} flaws:\n{}",
        found.len(),
        found[..found.len().min(40)].join("\n")
    );
}

#[test]
fn crashed_leader_is_not_labelled_leader() {
    for link in ["#v1/raft", "#v1/multi-paxos", "#v1/pbft", "#v1/commit", "#v1/primary-backup"] {
        let mut run = open(link).expect("a valid link");
        let mut leader_at = |step| {
            run.seek(step);
            run.view(Language::English).leader().map(|leader| leader.id)
        };
        let leader = (0..40).find_map(&mut leader_at).expect("a leader");
        run.act(&format!("crash.{leader}")).expect("it can crash");
        let view = run.view(Language::English);
        assert_eq!(view.leader(), None, "{link}");
        assert_eq!(view.processes[leader as usize].role.as_ref().expect("a role").title, "crashed");
        assert!(view.log.iter().flat_map(|log| &log.holders).all(|replica| !replica.leads));
    }
}

/// Returns the texts in the space-time diagram of a run, in a pane of a desktop screen.
fn diagram_texts(link: &str, step: u32) -> Vec<String> {
    let mut run = open(link).expect("a valid link");
    run.seek(step);
    let view = run.view(Language::English);
    let mut events = EventCache::default();
    events.extend(run.events(0, step + 1, Language::English).events);
    let cache = LayoutCache::new(&view, &events);
    let input = DiagramInput { view: &view, events: &events, cache: &cache, reordering: None };
    let extent = input.extent(DiagramAxis::Order);
    let mut camera =
        Camera::new(DiagramAxis::Order, Size::new(580.0, 480.0), view.processes.len(), extent);
    camera.fit_script(step, extent);
    let marks = DiagramHighlights { show_current_step: true, ..DiagramHighlights::default() };
    let text = |shape: Shape| match shape.form {
        Primitive::Text { text, .. } => Some(text),
        _ => None,
    };
    draw_diagram(input, &camera, &marks).into_iter().filter_map(text).collect()
}

#[test]
fn diagram_of_all_steps_has_the_labels_too() {
    let raft = diagram_texts("#v1/raft", 14);
    assert!(["term 1", "vote p3"].iter().all(|name| raft.contains(&name.to_string())), "{raft:?}");
}

#[test]
fn internal_event_can_be_drawn_between_others() {
    let mut run = open("#v1/diagram?n=3&event-clocks=lamport&name=empty").expect("a valid link");
    run.send_message((0, 1), u32::MAX, u32::MAX).expect("a message");
    run.send_message((1, 1), 2, 2).expect("an event");
    let events = run.events(1, 9, Language::English).events;
    let outline = |it: &EventView| (it.process, it.sends.len(), it.received.is_some());
    let events: Vec<_> = events.iter().map(outline).collect();
    assert_eq!(events, [(Some(0), 1, false), (Some(1), 0, false), (Some(1), 0, true)]);
}

#[test]
fn main_properties_are_those_of_consensus_or_the_protocols_own() {
    let main = |link| open(link).expect("a valid link").view(Language::English).main_properties;
    for link in ["#v1/paxos", "#v1/pbft", "#v1/ben-or"] {
        assert_eq!(main(link), ["agreement", "validity", "termination"], "{link}");
    }
    assert_eq!(main("#v1/commit"), ["agreement", "unanimity", "termination"]);
    assert_eq!(main("#v1/raft"), ["election-safety", "state-machine-safety", "progress"]);
    assert_eq!(main("#v1/lamport"), ["clock-condition"]);
}

#[test]
fn every_byzantine_behaviour_is_explained() {
    for scenario in gallery(Language::English).protocols.iter().flat_map(|it| it.scenarios.first())
    {
        let view = open(&scenario.link).expect("a valid link").view(Language::English);
        // The last one is following the protocol.
        for (name, _) in view.behaviours.iter().rev().skip(1) {
            let is_explained = view.actions.behaviours.iter().any(|(it, _)| it == name);
            assert!(is_explained, "{}: {name}", view.protocol);
        }
    }
}

#[test]
fn move_is_described_by_the_new_latencies() {
    // A link takes 2 ms, and 1 ms more for every 20 units.
    let link = "#v1/lamport?n=3&do=move.0.100.100;move.1.500.100;move.2.100.900;move.1.900.900";
    let mut run = open(link).expect("a valid link");
    run.seek(4);
    let lines = |language| run.events(3, 4, language).events.remove(0).text;
    assert_eq!(
        [Language::English, Language::Chinese].map(lines),
        [
            "p2 moves and is now 42 ms from p0 and 47 ms from p1.",
            "p2 移动后，距 p0 42 毫秒，距 p1 47 毫秒。"
        ]
    );
}
