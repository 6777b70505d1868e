//! Plays runs frame by frame, and tests the tokens of their messages and the names beside them.

use bivalent::draw::{
    Look, Playhead, Point, PreviousFrame, Rect, Size, StageHighlights, StageLayout, StageMotion,
    StageScene, StageViewport, Surface, SvgElement, draw_links, draw_message,
};
use bivalent::session::open;
use bivalent::wire::IdentityRc;
use bivalent::words::Language;
use bivalent_testing::sample;
use std::collections::BTreeMap;
use std::rc::Rc;

const PANELS: [Size; 2] = [Size::new(700.0, 480.0), Size::new(370.0, 340.0)];

/// Openings, and runs after a partition and a slow process, each with the step at which to begin.
const RUNS: [(&str, u32); 8] = [
    ("#v1/paxos?proposers=1&name=opening", 0),
    ("#v1/paxos?proposers=1&do=2:split.2-3;14:ask.4.propose.Y;18:move.2.1000.747;lag.2.2400", 19),
    ("#v1/raft?name=opening", 0),
    ("#v1/raft?name=opening&do=32:split.3;ask.3.command.901;60:move.1.1000.227;lag.1.600", 61),
    ("#v1/pbft?name=opening", 0),
    ("#v1/commit?n=3&name=opening", 0),
    ("#v1/ben-or", 0),
    ("#v1/chord?n=10&ids=1,8,14,21,32,38,42,48,51,56&name=opening&do=ask.1.lookup.54", 0),
];

const STEPS: u32 = 24;
const FRAMES_PER_STEP: u32 = 4;

/// Plays a run on the clock, and calls `look` with each frame.
fn play(
    (link, first): (&str, u32),
    panel: Size,
    language: Language,
    look: &mut dyn FnMut(&StageLayout, Playhead),
) {
    let mut run = open(link).expect("a valid link");
    let mut drawn = PreviousFrame::default();
    for step in first..first + STEPS {
        run.seek(step);
        let view = IdentityRc::new(run.view(language));
        let viewport =
            StageViewport::new(panel, &view.processes, Look::new(Surface::Card, &[]), 1.0);
        let playhead = Playhead::within(&view, 0.0);
        let motion = Some(StageMotion { playhead, playing: true, on_clock: true });
        let mut picture = StageLayout::new(&view, viewport, language, &[], None, motion, &drawn);
        picture.emphasis = None;

        for frame in 0..FRAMES_PER_STEP {
            look(&picture, Playhead::within(&view, f64::from(frame) / f64::from(FRAMES_PER_STEP)));
        }
        let playhead = Playhead::within(&view, 1.0);
        drawn = PreviousFrame { layout: Some(Rc::new(picture)), playhead, positions: Vec::new() };
    }
}

/// Returns the elements of a drawing that have a class.
fn find<'a>(element: &'a SvgElement, class: &str) -> Vec<&'a SvgElement> {
    let has_class =
        |(name, value): &(&str, String)| *name == "class" && value.split(' ').any(|it| it == class);
    let own = element.attributes.iter().any(has_class).then_some(element);
    own.into_iter().chain(element.children.iter().flat_map(|child| find(child, class))).collect()
}

fn words(element: &SvgElement) -> Vec<&str> {
    let own = (element.name == "text").then_some(element.text.as_str());
    own.into_iter().chain(element.children.iter().flat_map(words)).collect()
}

fn still(link: &str, step: u32) -> StageLayout {
    let mut run = open(link).expect("a valid link");
    run.seek(step);
    let view = IdentityRc::new(run.view(Language::English));
    let look = Look::new(Surface::Card, &[]);
    let viewport = StageViewport::new(PANELS[0], &view.processes, look, 1.0);
    StageLayout::new(&view, viewport, Language::English, &[], None, None, &PreviousFrame::default())
}

fn draw<T>(picture: &StageLayout, draw: impl FnOnce(&StageScene<'_>) -> T) -> T {
    let highlights = &StageHighlights::default();
    draw(&StageScene { picture, language: Language::English, highlights })
}

/// Returns the names beside the tokens of a picture.
fn names(picture: &StageLayout) -> Vec<String> {
    let mut names = Vec::new();
    for token in picture.drawn_tokens() {
        let drawn = draw(picture, |scene| draw_message(scene, token, Point::ZERO, false, ""));
        names.extend(find(&drawn, "name-tag").into_iter().map(|tag| words(tag).join(" ")));
    }
    names.sort();
    names
}

#[test]
fn name_never_changes_its_side_or_leaves_the_stage_during_playback() {
    let languages = [Language::English, Language::Chinese];
    let settings = PANELS.into_iter().flat_map(|panel| languages.map(|it| (panel, it)));
    for (panel, language) in sample(settings) {
        for run in RUNS {
            let mut sides = BTreeMap::new();
            play(run, panel, language, &mut |picture, playhead| {
                let positions = picture.message_positions(playhead);
                for token in picture.drawn_tokens() {
                    let Some(area) = picture.shown_name(token, playhead) else { continue };
                    let id = &picture.view.messages[token.message_index].id;
                    let context = format!("{id} of {run:?} at {playhead:?} in {panel:?}");

                    let Point { x, y } = area.centre();
                    let side = [x, y].map(|it| it.round().partial_cmp(&0.0));
                    assert_eq!(*sides.entry(id.clone()).or_insert(side), side, "{context}");

                    let words = area.translated_by(positions[token.message_index]).grown_by(-3.0);
                    assert!(Rect::from_size(panel).contains(&words), "{context}");
                }
            });
            assert!(!sides.is_empty(), "{run:?} names nothing in {panel:?}");
        }
    }
}

#[test]
fn few_messages_all_have_names_and_many_share_one() {
    assert_eq!(names(&still("#v1/paxos?n=3&proposers=1", 1)), ["Prepare 1"; 2]);
    assert_eq!(names(&still("#v1/paxos?n=7&proposers=1", 1)), ["Prepare 1"]);
}

#[test]
fn queue_is_named_after_its_first_message() {
    let names = names(&still("#v1/raft?name=opening&do=32:lag.1.600", 120));
    assert!(names.iter().any(|name| name.contains("(+")), "{names:?}");
}

#[test]
fn partition_outlines_the_smaller_side_and_has_one_cross() {
    for (split, outlines) in [
        ("name=opening&do=32:split.3", 1),
        ("name=opening&do=32:split.2-3", 1),
        ("n=4&do=32:split.2-3", 2),
    ] {
        let picture = still(&format!("#v1/raft?{split}"), 120);
        let links = draw(&picture, draw_links);
        assert_eq!(find(&links.lines, "region").len(), outlines, "{split}");
        if outlines == 1 {
            let total: u32 = picture.view.losses.iter().map(|loss| loss.count).sum();
            let crosses: Vec<_> = find(&links.labels, "loss").into_iter().map(words).collect();
            assert_eq!(crosses, [[format!("{total} lost")]], "{split}");
        }
    }
}

#[test]
fn accessible_name_of_a_message_calls_its_value_as_the_picture_does() {
    let code = bivalent::wire::link::fragment::pack(
        "def on_start():\n    send(others, 'vote', 2)\ndef on_vote(sender, value):\n    pass\n",
    );
    let picture = still(&format!("#v1/own?n=2&code={code}&fig-values=1:X,2:Y"), 0);
    let token = picture.channels.iter().flat_map(|it| &it.tokens).next().expect("a message");
    let drawn = draw(&picture, |scene| draw_message(scene, token, Point::ZERO, true, ""));

    let attributes = &find(&drawn, "body-of")[0].attributes;
    let (_, name) = attributes.iter().find(|(key, _)| *key == "aria-label").expect("a name");
    assert!(name.starts_with("vote Y, "), "{name}");
}
