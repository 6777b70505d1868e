//! Tests that the texts and markers of the network can be read: on a phone, and among arrows.

use bivalent::draw::{
    Look, MIN_FONT_SIZE, PreviousFrame, Size, StageHighlights, StageLayout, StageScene,
    StageViewport, Surface, SvgElement, draw_links, draw_message, draw_process,
};
use bivalent::export::Film;
use bivalent::session::open;
use bivalent::wire::{ColourTheme, IdentityRc};
use bivalent::words::Language::English;
use std::collections::{BTreeMap, BTreeSet};

const DESK: Size = Size::new(700.0, 400.0);
const PHONE: Size = Size::new(370.0, 280.0);
const LOW_PHONE: Size = Size::new(370.0, 170.0);

const RING: &str = "#v1/pastry?ids=0010,0210,1020,2001,3110&do=lag.1.600";
const LOSSES: &str = "#v1/attempts?n=3&crashes=stop.lost.lost.lost&rule=all-but-one&do=4:crash.2";

fn lay_out(link: &str, step: u32, panel: Size) -> StageLayout {
    let mut run = open(link).expect("a valid link");
    run.seek(step);
    let view = IdentityRc::new(run.view(English));
    let look = Look::new(Surface::Card, &view.screen.pictures);
    let viewport = StageViewport::new(panel, &view.processes, look, 1.5);
    StageLayout::new(&view, viewport, English, &[], None, None, &PreviousFrame::default())
}

/// Returns the values of an attribute in an element and its descendants.
fn values(element: &SvgElement, attribute: &str) -> Vec<String> {
    let own = element.attributes.iter().filter(|(name, _)| *name == attribute);
    let below = element.children.iter().flat_map(|child| values(child, attribute));
    own.map(|(_, value)| value.clone()).chain(below).collect()
}

fn has_text(element: &SvgElement) -> bool {
    element.name == "text" || element.children.iter().any(has_text)
}

fn figure(link: &str) -> String {
    let film = Film::record(link, English).expect("a figure");
    film.frame(0, ColourTheme::Light).svg
}

#[test]
fn no_label_is_in_the_layer_below_the_arrows() {
    let highlights = &StageHighlights::default();
    for (link, step) in [(RING, 2), (LOSSES, 8)] {
        let picture = &lay_out(link, step, DESK);
        let layers = draw_links(&StageScene { picture, language: English, highlights });
        assert!(has_text(&layers.labels) && !has_text(&layers.lines), "{link}");
    }
}

#[test]
fn exported_arrows_pass_behind_labels() {
    let svg = figure("#v1/paxos?at=2&fig-from=1&fig-view=stage");
    let last_arrow = svg
        .rfind("fill=\"none\" stroke=\"#1b1b1a\" stroke-width=\"1.5\"")
        .expect("a message is in flight");
    let first_name = svg.find(">p0<").expect("p0 is drawn");
    assert!(last_arrow < first_name, "{svg}");
}

#[test]
fn names_on_a_ring_have_a_halo() {
    let svg = figure(&format!("{RING}&at=2&fig-from=1&fig-view=stage"));
    let mut names = svg.split("<text").filter(|text| text.contains(">3110<"));
    let [halo, letters] = [(); 2].map(|()| names.next().expect("the node has its name"));
    assert!(halo.contains("stroke=\"#ffffff\"") && halo.contains("fill=\"none\""), "{halo}");
    assert!(letters.contains("stroke=\"none\""), "{letters}");
}

#[test]
fn names_on_discs_are_legible_on_a_phone() {
    let highlights = &StageHighlights::default();
    for link in ["#v1/paxos?n=3&do=crash.2", "#v1/raft?n=9&do=crash.2"] {
        for panel in [PHONE, LOW_PHONE] {
            let picture = &lay_out(link, 40, panel);
            let scene = StageScene { picture, language: English, highlights };
            let discs = picture.view.processes.iter().filter_map(|it| draw_process(&scene, it, ""));
            let sizes = discs.flat_map(|disc| values(&disc, "font-size"));
            let sizes = sizes.map(|size| size.parse::<f64>().expect("a number"));
            let smallest = sizes.reduce(f64::min).expect("the discs have names");
            assert!(smallest * picture.viewport.zoom >= MIN_FONT_SIZE, "{link} in {panel:?}");
        }
    }
}

#[test]
fn prepares_and_commits_differ_without_their_names() {
    let picture = &lay_out("#v1/pbft", 8, PHONE);
    let scene = StageScene { picture, language: English, highlights: &StageHighlights::default() };

    let mut colours: BTreeMap<&str, BTreeSet<String>> = BTreeMap::new();
    let tokens = picture.channels.iter().flat_map(|channel| &channel.tokens);
    for token in tokens.filter(|token| token.count == 1) {
        let marker = draw_message(&scene, token, picture.points[0], false, "");
        let classes = values(&marker, "class").into_iter().filter(|it| it.contains("phase-"));
        let kind = &picture.view.messages[token.message_index].kind;
        colours.entry(kind).or_default().extend(classes);
    }
    assert_eq!(Vec::from_iter(&colours["prepare"]), ["token phase-2"]);
    assert_eq!(Vec::from_iter(&colours["commit"]), ["token phase-3"]);
}
