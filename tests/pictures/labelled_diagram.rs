//! Tests the labelled diagram, the phase figure and the grid of ballots on real runs.

use bivalent::draw::{
    Camera, CausalCone, CausalRelation, DiagramHighlights, DiagramInput, EventCache, LayoutCache,
    PlanOptions, Point, Primitive, Rect, RunExtent, ShapeRole, ShapeTone, Size, Timestamps,
    draw_diagram, paint,
};
use bivalent::session::open;
use bivalent::wire::link::figure::TimeDirection;
use bivalent::wire::{DiagramAxis, LabelTone, RunView, VerdictStatus};
use bivalent::words::Language;
use bivalent_testing::{sample, sample_size};

/// Runs of seven protocols, half of them counterexamples, on which the layout was not tuned.
const RUNS: &str = include_str!("../diagram-runs.txt");

/// A run's diagram, planned for a width and drawn without scrolling.
struct Diagram {
    view: RunView,
    events: EventCache,
    cache: LayoutCache,
    camera: Camera,
    clocks: Timestamps,
    focus: Vec<u32>,
}

impl Diagram {
    fn new(link: &str, axis: DiagramAxis, width: f64, language: Language) -> Self {
        let mut run = open(link).unwrap_or_else(|error| panic!("{link}: {error}"));
        let target = run.view(language).target;
        run.seek(target);
        let view = run.view(language);
        let events: EventCache =
            run.events(0, view.step + 1, language).events.into_iter().collect();
        let violated = view.properties.iter().find(|it| it.verdict == VerdictStatus::Violated);
        let focus = violated.map_or_default(|it| it.witness.clone());
        let rows = view.processes.len();
        let clocks = Timestamps::new(&events, rows, view.clocks);
        let mut camera = Camera::new(
            axis,
            Size::new(width, 70.0 * rows as f64 + 50.0),
            rows,
            RunExtent::default(),
        );
        camera.fit_names(&view.processes);
        let width = camera.fitting_width();
        let options = PlanOptions { focus: &focus, ..PlanOptions::new(&camera, &clocks, language) };
        let cache = LayoutCache::new(&view, &events).planned(&view, &events, options);
        camera.size.width += (cache.plan.length - width).max(0.0);
        Self { view, events, cache, camera, clocks, focus }
    }

    fn input(&self) -> DiagramInput<'_> {
        DiagramInput {
            view: &self.view,
            events: &self.events,
            cache: &self.cache,
            reordering: None,
        }
    }

    fn highlights(&self) -> DiagramHighlights<'_> {
        DiagramHighlights {
            clocks: Some(&self.clocks),
            focus: &self.focus,
            show_current_step: true,
            ..DiagramHighlights::default()
        }
    }

    fn texts(&self) -> Vec<String> {
        let shapes = draw_diagram(self.input(), &self.camera, &self.highlights());
        let texts = shapes.into_iter().filter_map(|shape| match shape.form {
            Primitive::Text { text, .. } => Some(text),
            _ => None,
        });
        texts.collect()
    }
}

fn english(link: &str, axis: DiagramAxis) -> Diagram {
    Diagram::new(link, axis, 700.0, Language::English)
}

#[test]
fn every_label_is_whole_and_none_overlaps_another() {
    for (width, language) in [(700.0, Language::English), (390.0, Language::Chinese)] {
        for link in sample(RUNS.lines()) {
            let diagram = Diagram::new(link, DiagramAxis::Causal, width, language);
            let Camera { size, margins, .. } = diagram.camera;
            let plot = Rect { min: Point::new(margins.names, 0.0), ..Rect::from_size(size) };
            let areas = paint(diagram.input(), &diagram.camera, &diagram.highlights()).word_areas;
            for (nth, area) in areas.iter().enumerate() {
                assert!(plot.contains(area), "{link}: {area:?} is cut");
                assert!(!areas[..nth].iter().any(|it| it.intersects(area)), "{link}: {area:?}");
            }
            let mut texts = diagram.texts();
            let labels = diagram.cache.plan.nodes.iter().filter_map(|node| node.label.as_ref());
            for label in labels.filter(|label| !label.text.is_empty()) {
                let index = texts.iter().position(|text| *text == label.text);
                texts.swap_remove(index.unwrap_or_else(|| panic!("{link}: {label:?} is missing")));
            }
        }
    }
}

#[test]
fn arrows_run_forwards_and_show_only_real_causality() {
    for link in sample(RUNS.lines()) {
        let diagram = english(link, DiagramAxis::Causal);
        let plan = &diagram.cache.plan;
        for arrow in plan.arrows.iter().take(60) {
            let (from, Some(to)) = (&plan.nodes[arrow.from], arrow.to.map(|to| &plan.nodes[to]))
            else {
                continue;
            };
            assert!(from.position < to.position, "{link}: {arrow:?}");
            let relation = CausalCone::new(&diagram.events, to.step).relation(from.step);
            assert_eq!(relation, CausalRelation::Past, "{link}: {arrow:?}");
        }
        for (nth, node) in plan.nodes.iter().enumerate() {
            let mut earlier = plan.nodes[..nth].iter().filter(|it| it.process == node.process);
            // A crash that interrupts a step is drawn after what the process did in that step.
            let is_fault = node.label.as_ref().is_some_and(|it| it.tone == LabelTone::Fault);
            let is_earlier = |step: u32| step < node.step || step == node.step && is_fault;
            assert!(earlier.all(|it| is_earlier(it.step) && it.position < node.position), "{link}");
        }
    }
}

#[test]
fn steps_in_focus_are_never_left_out() {
    let mut checked = 0;
    for link in sample(RUNS.lines()) {
        let diagram = english(link, DiagramAxis::Causal);
        let plan = &diagram.cache.plan;
        for step in diagram.focus.iter().filter(|step| **step >= plan.first.max(1)) {
            let is_drawn = plan.nodes.iter().any(|node| node.step == *step)
                || plan.arrows.iter().any(|arrow| arrow.ended == *step);
            let has_process = diagram.events.get(step).is_some_and(|it| it.process.is_some());
            assert!(is_drawn || !has_process, "{link}: step {step}");
            checked += 1;
        }
    }
    assert!(checked > sample_size(5, 80), "{checked}");
}

#[test]
fn clocks_show_real_events_with_their_calculation() {
    let link = "#v1/lamport?n=3&name=happened-before&at=25";
    let diagram = Diagram::new(link, DiagramAxis::Causal, 1000.0, Language::English);
    let mut labels = diagram.cache.plan.nodes.iter().map(|node| node.label.as_ref());
    assert!(labels.all(|label| label.is_some_and(|it| it.tone == LabelTone::Clock)));
    assert!(diagram.texts().contains(&"max(3, 4) + 1".to_owned()), "{:?}", diagram.texts());
    let vectors = Diagram::new(
        &format!("{link}&event-clocks=vector"),
        DiagramAxis::Causal,
        1000.0,
        Language::English,
    );
    assert!(vectors.texts().contains(&"(4,1,4)".to_owned()), "{:?}", vectors.texts());
}

#[test]
fn formula_is_shown_only_where_the_clock_follows_it() {
    let diagram = english("#v1/lamport?n=3&bug=no-jump&name=no-jump&at=60", DiagramAxis::Causal);
    let mut wrong = 0;
    for node in &diagram.cache.plan.nodes {
        let event = diagram.events.get(&node.step).expect("it is loaded");
        let Some(message) = &event.received else { continue };
        let sent = diagram.events.get(&message.sent_step).and_then(|it| it.clock);
        if sent >= event.clock {
            assert_eq!(node.label.as_ref().and_then(|it| it.note.as_ref()), None);
            wrong += 1;
        }
    }
    assert!(wrong > 0);
}

#[test]
fn forged_message_is_drawn_once_and_is_not_lost() {
    for step in [4, 24] {
        let link = format!("#v1/pbft?do=2:turn.0.hand;forge.0-3.digest.1&at={step}");
        let diagram = english(&link, DiagramAxis::Causal);
        let arrows = diagram.cache.plan.arrows.iter().filter(|arrow| arrow.id == "0-3");
        let forged: Vec<bool> = arrows.map(|arrow| arrow.forged).collect();
        assert_eq!(forged, [true], "{link}");
    }
}

#[test]
fn grid_of_ballots_agrees_with_the_monitor_of_chosen_values() {
    let (mut chosen, mut conflicts) = (0, 0);
    let seeded = (0..sample_size(8, 40))
        .map(|seed| format!("#v1/paxos?seed={seed}&proposers=3&loss=150&storm=3&at=150"));
    let links = RUNS.lines().filter(|link| link.starts_with("v1/paxos")).map(str::to_owned);
    for link in links.chain(seeded) {
        let view = english(&link, DiagramAxis::Causal).view;
        let groups = view.grid.as_ref().expect("Paxos has a grid").groups.iter();
        let outcomes: Vec<_> =
            groups.flat_map(|it| &it.quorums).filter(|it| it.outcome.is_some()).collect();
        let monitor =
            view.properties.iter().find(|it| it.name == "one-chosen").expect("it is checked");
        let is_violated = monitor.verdict == VerdictStatus::Violated;
        assert_eq!(outcomes.iter().any(|it| it.is_conflict), is_violated, "{link}");
        assert_eq!(outcomes.is_empty(), monitor.why.starts_with("No value is chosen"), "{link}");
        assert!(outcomes.iter().all(|it| 2 * it.members.len() > view.processes.len()), "{link}");
        chosen += usize::from(!outcomes.is_empty());
        conflicts += usize::from(is_violated);
    }
    assert!(chosen > 20 && conflicts > 2, "{chosen}, {conflicts}");
}

#[test]
fn causal_counts_are_those_of_the_drawn_events() {
    let diagram = english("#v1/lamport?n=3&name=happened-before&at=25", DiagramAxis::Causal);
    let drawn = diagram.input().drawn_steps(DiagramAxis::Causal);
    for node in &diagram.cache.plan.nodes {
        let cone = CausalCone::new(&diagram.events, node.step);
        let counts = cone.count(drawn.clone());
        let counts = [counts.past, counts.future, counts.concurrent];
        let highlights = DiagramHighlights { cone: Some(&cone), ..diagram.highlights() };
        let shapes = draw_diagram(diagram.input(), &diagram.camera, &highlights);
        let dots = [ShapeTone::Past, ShapeTone::Future, ShapeTone::Concurrent].map(|tone| {
            shapes.iter().filter(|shape| shape.role == ShapeRole::Dot && shape.tone == tone).count()
        });
        assert_eq!(counts, dots, "step {}", node.step);
    }
    let fourth =
        diagram.events.values().find(|event| event.process == Some(1) && event.clock == Some(4));
    let counts = CausalCone::new(&diagram.events, fourth.expect("p1 reaches 4").step).count(drawn);
    assert_eq!((counts.past, counts.future, counts.concurrent), (5, 3, 6));
}

#[test]
fn events_of_hidden_processes_are_not_counted() {
    let mut diagram = english("#v1/paxos?n=3&at=24", DiagramAxis::Order);
    let all = diagram.input().drawn_steps(DiagramAxis::Order).len();
    let hidden = diagram.events.values().filter(|event| event.process == Some(2)).count();
    diagram.cache = diagram.cache.hiding(&["p2".to_owned()]);
    assert!(hidden > 0 && diagram.input().drawn_steps(DiagramAxis::Order).len() <= all - hidden);
}

#[test]
fn hiding_timestamps_leaves_other_numbers_on_arrows() {
    let hidden_texts = |link: &str| {
        let diagram = english(link, DiagramAxis::Causal);
        assert!(diagram.cache.plan.arrows.iter().any(|arrow| arrow.text.is_some()), "{link}");
        let highlights = DiagramHighlights { hide_timestamps: true, ..diagram.highlights() };
        let shapes = draw_diagram(diagram.input(), &diagram.camera, &highlights);
        let hidden = shapes
            .iter()
            .filter(|shape| matches!(&shape.form, Primitive::Text { text, .. } if text == "?"));
        (hidden.count(), diagram.cache.plan.nodes.len())
    };
    assert_eq!(hidden_texts("#v1/ring?at=8").0, 0, "identifiers are not timestamps");
    let (hidden, events) = hidden_texts("#v1/lamport?n=3&name=happened-before&at=25");
    assert!(hidden > events, "the arrows hide their timestamps too");
}

#[test]
fn key_explains_each_kind_of_label_once() {
    let plan = english("#v1/pbft?jitter=0&at=29", DiagramAxis::Causal).cache.plan;
    assert_eq!(plan.explained().len(), 3, "the request, prepared and executed");
}

#[test]
fn no_event_is_drawn_after_a_later_one_at_any_step() {
    const MAX_STEPS: u32 = 40;
    let language = Language::English;
    let protocols = ["commit", "paxos", "raft", "pbft", "lamport", "mutex", "ring", "ben-or"];
    let faults = [
        "do=3:crash.0",
        "do=4:split.1;12:join",
        "seed=1&storm=20&loss=100",
        "schedule=async&dup=100",
    ];
    let faulty =
        protocols.iter().flat_map(|name| faults.map(|faults| format!("#v1/{name}?{faults}")));
    for link in sample(RUNS.lines().map(str::to_owned).chain(faulty)) {
        let mut run = open(&link).expect(&link);
        let mut events = EventCache::default();
        for step in 0..=sample_size(MAX_STEPS / 2, MAX_STEPS) {
            run.seek(step);
            events.extend(run.events(step, step + 1, language).events);
            let view = run.view(language);
            let rows = view.processes.len();
            let clocks = Timestamps::new(&events, rows, view.clocks);
            for time in [TimeDirection::Across, TimeDirection::Down] {
                let camera = Camera::directed(
                    DiagramAxis::Causal,
                    time,
                    Size::new(390.0, 600.0),
                    rows,
                    RunExtent::default(),
                );
                let options = PlanOptions::new(&camera, &clocks, language);
                let plan = LayoutCache::new(&view, &events).planned(&view, &events, options).plan;
                let partitions = events.values().filter(|event| event.cut_off.is_some());
                let partitions = partitions.map(|event| (event.step, plan.position(event.step)));
                let mut drawn: Vec<_> = plan
                    .nodes
                    .iter()
                    .map(|node| (node.step, node.position))
                    .chain(partitions)
                    .collect();
                drawn.sort_by_key(|(step, _)| *step);
                assert!(
                    drawn.is_sorted_by_key(|(_, position)| *position),
                    "{link}, step {step}: {drawn:?}"
                );
            }
        }
    }
}

#[test]
fn crash_stays_before_the_losses_and_timeouts_that_follow_it() {
    for step in 5..12 {
        let plan = english(&format!("#v1/commit?n=3&do=3:crash.0&at={step}"), DiagramAxis::Causal)
            .cache
            .plan;
        let crash = plan.position(3);
        assert!(plan.nodes.iter().all(|node| node.step <= 3 || node.position > crash), "{step}");
        let lost = plan.arrows.iter().filter(|arrow| arrow.end.is_lost() && arrow.receiver == 0);
        let ends: Vec<f64> =
            lost.filter_map(|arrow| Some(plan.nodes[arrow.to?].position)).collect();
        assert!(ends.len() >= 2 && ends.iter().all(|end| *end > crash), "{step}: {ends:?}");
    }
}

#[test]
fn diagram_says_when_events_have_scrolled_out_of_view() {
    let mut diagram = english("#v1/paxos?n=3&proposers=1&at=12", DiagramAxis::Causal);
    let has_hint =
        |diagram: &Diagram| diagram.texts().iter().any(|it| it.ends_with("earlier events"));
    assert!(!has_hint(&diagram));

    diagram.camera.left = 120.0;
    assert!(has_hint(&diagram));
}
