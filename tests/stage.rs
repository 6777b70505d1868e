//! Tests the layout of the stage (the network view) in real runs: every message in flight can be
//! clicked.

use bivalent::draw::stage::{
    HIT_RADIUS, PreviousFrame, Rect, StageLayout, StageMotion, StageViewport,
};
use bivalent::session::open;
use bivalent::wire::IdentityRc;
use bivalent::words::Language;
use std::rc::Rc;

/// Panel sizes from a phone with a task above the stage to a desktop.
const PANELS: [(f64, f64); 5] =
    [(390.0, 176.0), (390.0, 300.0), (320.0, 200.0), (700.0, 160.0), (1440.0, 520.0)];

/// The two buttons in the upper corners of a phone's stage.
fn buttons(width: f64) -> Vec<Rect> {
    [6.0, width - 106.0].map(|x| Rect { min: (x, 4.0), max: (x + 100.0, 40.0) }).to_vec()
}

fn assert_clickable(picture: &StageLayout, playhead: f64, context: &str) {
    let positions = picture.message_positions(playhead);
    let tokens = picture.channels.iter().flat_map(|lane| &lane.tokens);
    let drawn: Vec<usize> = tokens.filter(|it| it.count > 0).map(|it| it.message_index).collect();
    let panel = Rect { min: (0.0, 0.0), max: (picture.viewport.width, picture.viewport.height) };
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
        assert_eq!(picture.message_at(&positions, at), Some(index), "{context}: {id}");
        for &other in drawn.iter().filter(|other| **other != index) {
            let distance = (at.0 - positions[other].0).hypot(at.1 - positions[other].1);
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
        for (first, playing) in (0..PANELS.len()).flat_map(|it| [(it, false), (it, true)]) {
            let mut drawn = PreviousFrame::default();
            for view in &views {
                // Messages keep their position along a link when the panel is resized.
                for panel in [PANELS[first], PANELS[(first + 1) % PANELS.len()]] {
                    let (frame, playhead) =
                        (StageViewport::new(panel, &view.processes), view.step.into());
                    let motion = StageMotion { playhead, playing, flows: false };
                    let mut picture = StageLayout::new(view, frame, None, Some(motion), &drawn);
                    picture.buttons = buttons(frame.width);
                    for part in [0.0, 0.3, 0.7, 1.0] {
                        let context = format!("{link} in {panel:?} at {}", playhead + part);
                        assert_clickable(&picture, playhead + part, &context);
                    }
                    drawn = PreviousFrame {
                        layout: Some(Rc::new(picture)),
                        playhead,
                        positions: Vec::new(),
                    };
                }
                drawn.playhead += 1.0;
            }
        }
    }
}
