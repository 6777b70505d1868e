//! Tests that the picture of a sequence diagram has the marks that its author chose.

use bivalent::draw::{PictureOptions, Point, Primitive, Rect, Shape, ShapeRole, draw_run};
use bivalent::session::{Document, recent_events};
use bivalent::wire::link::figure::Figure;
use bivalent::wire::view::trace::Tint;
use bivalent::words::Language::English;

/// Draws a diagram whose statements are separated by semicolons.
fn draw(statements: &str, fields: &str, width: f64) -> Vec<Shape> {
    let Ok(Document::Run(mut run)) = Document::import(&format!("sequenceDiagram\n{statements}"))
    else {
        panic!("no trace: {statements}")
    };
    let events = recent_events(&run, u32::MAX, English).into_iter().collect();
    let figure = Figure::parse(fields).expect("a figure");
    draw_run(&run.view(English), &events, &PictureOptions::new(&figure, width, English)).shapes
}

fn forms(shapes: &[Shape], role: ShapeRole) -> impl Iterator<Item = &Primitive> {
    shapes.iter().filter(move |shape| shape.role == role).map(|shape| &shape.form)
}

fn texts(shapes: &[Shape], role: ShapeRole) -> Vec<&str> {
    let texts = forms(shapes, role).filter_map(|form| match form {
        Primitive::Text { text, .. } => Some(text.as_str()),
        _ => None,
    });
    texts.collect()
}

/// Returns the steps whose dots lie in the first rectangle that has a role.
fn steps_within(shapes: &[Shape], role: ShapeRole) -> Vec<u32> {
    let Some(Primitive::Box(min, size)) = forms(shapes, role).next() else { panic!("no {role:?}") };
    let area = Rect { min: *min, max: Point::new(min.x + size.width, min.y + size.height) };
    let is_inside = |dot: &Primitive| matches!(dot, Primitive::Circle(centre, _) if area.distance_to(*centre) < 0.1);
    let dots = (1..).zip(forms(shapes, ShapeRole::Dot));
    dots.filter_map(|(step, dot)| is_inside(dot).then_some(step)).collect()
}

#[test]
fn marks_cover_their_events_in_both_directions() {
    let text = "box Green West; participant A; participant B; end; A->>+B: ask; \
        rect rgb(255, 225, 225); B->>C: log; end; opt found; B-->>-A: answer; end; C->>B: done";
    for fields in ["fig-time=down", "fig-time=across"] {
        let shapes = draw(text, fields, 700.0);
        assert_eq!(steps_within(&shapes, ShapeRole::Participant), [2, 3, 5]);
        assert_eq!(steps_within(&shapes, ShapeRole::Shade(Tint::Hue(0))), [3, 4]);
        assert_eq!(steps_within(&shapes, ShapeRole::Frame), [5, 6]);
        assert_eq!(steps_within(&shapes, ShapeRole::GroupShade(Tint::Hue(4))), [1, 2, 3, 5, 6, 8]);
        assert_eq!(forms(&shapes, ShapeRole::DashedArrow).count(), 1);
        assert!(texts(&shapes, ShapeRole::Name).contains(&"West"));
    }
}

#[test]
fn arrows_are_numbered_as_in_mermaid() {
    let text = "autonumber; A->>B: a; Note over A: b; B->>B: c; autonumber off; A->>B: d; \
        autonumber; A<<->>B: e; autonumber 10 0.5; A->>B: f; A-xB: g";
    assert_eq!(
        texts(&draw(text, "", 700.0), ShapeRole::CursorLabelText),
        ["1", "2", "4", "10", "10.5"]
    );
}

#[test]
fn copy_of_a_multicast_is_labelled_again_only_among_other_messages() {
    let count = |text: &str, label: &str| {
        let shapes = draw(text, "", 700.0);
        texts(&shapes, ShapeRole::Name).into_iter().filter(|text| *text == label).count()
    };
    let multicast = "A->>B: question\n%% @also\nA->>C: question\n";
    assert_eq!(count(multicast, "question"), 1);

    let overtaken = format!("{multicast}%% @delay q\nB->>C: answer\n%% @deliver q");
    assert_eq!(["question", "answer"].map(|label| count(&overtaken, label)), [2, 1]);
}

#[test]
fn block_that_begins_before_a_figure_is_drawn() {
    let shapes = draw(&format!("loop; {} end", "A->>B: x;".repeat(40)), "fig-from=70", 700.0);
    assert_eq!(
        steps_within(&shapes, ShapeRole::Frame).len(),
        forms(&shapes, ShapeRole::Dot).count()
    );
}

#[test]
fn each_name_touches_only_its_own_lifeline() {
    let text = (0..7).map(|nth| format!("participant orders-database/ReplicaSet{nth};"));
    let text: String = text.collect();
    for width in [700.0, 360.0] {
        let shapes = draw(&text, "", width);
        assert_eq!(forms(&shapes, ShapeRole::Participant).count(), 7);
        for form in forms(&shapes, ShapeRole::Participant) {
            let Primitive::Polygon(corners) = form else { panic!("no box: {form:?}") };
            let touches = |line: &&Primitive| {
                let Primitive::Line(top, _) = line else { return false };
                corners.iter().any(|corner| corner.x < top.x && corner.y > top.y - 0.1)
                    && corners.iter().any(|corner| corner.x > top.x)
            };
            assert_eq!(forms(&shapes, ShapeRole::ProcessUp).filter(touches).count(), 1);
        }
        assert!(texts(&shapes, ShapeRole::Name).contains(&"database/"));
    }
}
