//! Tests the sample post: its figures export, and what it says about their runs is true.

use bivalent::export::Film;
use bivalent::session::{Condition, Document, open};
use bivalent::wire::{ColourTheme, EventView};
use bivalent::words::Language;
use std::fs;
use std::path::Path;

const POSTS: [(&str, Language); 2] =
    [("index.html", Language::English), ("zh-Hans.html", Language::Chinese)];

/// The post's statements about its runs: figure, step, condition.
const CLAIMS: &[(&str, u32, &str)] = &[
    ("clocks", 6, "clock(p0) = 1 and clock(p1) = 1"),
    ("clocks", 7, "clock(p1) = 2 and past(p0 of p1) = 1"),
    ("clocks", 14, "clock(p1) = 3"),
    ("clocks", 15, "clock(p1) = 4 and past(p0 of p1) = 2"),
    ("clocks", 24, "clock(p2) = 3 and clock(p0) = 4"),
    ("clocks", 25, "clock(p2) = 5 and clock(p1) = 7 and clock-condition is holds"),
    ("clocks", 25, "past(p0 of p2) = 4 and past(p1 of p2) = 1 and past(p2 of p1) = 3"),
    ("bit-flip", 0, "no-fault is holds and no-error is holds"),
    ("bit-flip", 1, "no-fault is violated and no-error is violated and no-failure is holds"),
    ("bit-flip", 5, "no-failure is violated"),
    ("naive-consensus", 5, "decision(p2) = 1 and delivered(value by p0 to p2) = 1"),
    ("naive-consensus", 9, "decision(p1) = 2 and delivered(value by p0 to p1) = 0"),
    ("naive-consensus", 9, "agreement is violated and validity is holds and termination is holds"),
    ("crash-stop", 6, "p0 is stopped"),
    ("crash-stop", 18, "decision(p1) = 2 and decision(p2) = 2 and termination is holds"),
    ("omission", 3, "cuts = 2 and down = 0"),
    ("omission", 8, "lost(prepare by p0) = 2"),
    ("omission", 17, "decided = 3 and values = 1 and decision(p0) = 2"),
    ("recovery", 11, "decision(p0) = 1 and decision(p1) = 1 and decided = 2 and cuts = 4"),
    ("recovery", 12, "p1 is crashed"),
    ("recovery", 21, "delivered(promise by p1 to p2) = 1 and times(accept by p2) = 1"),
    ("recovery", 25, "decision(p2) = 1 and agreement is holds"),
    ("amnesia", 11, "decision(p0) = 1 and decision(p1) = 1 and decided = 2"),
    ("amnesia", 25, "decision(p2) = 2 and decision(p0) = 1 and agreement is violated"),
    ("byzantine", 1, "traitors = 1"),
    ("byzantine", 25, "forged = 1 and delivered(reply) = 1 and delivered(reply by p0) = 1"),
    ("byzantine", 28, "termination is pending"),
    ("byzantine", 29, "delivered(reply) = 3 and termination is holds and replies is holds"),
    ("replicated-log", 3, "messages = 6 and delivered(command) = 0"),
    ("replicated-log", 8, "delivered(command to p0) = 2"),
    ("replicated-log", 21, "order is holds and progress is holds"),
    ("flp", 9, "p1 is paused and sent(promise by p0 to p1) = 1 and sent(promise by p2 to p1) = 1"),
    ("flp", 17, "paused = 0 and times(accept by p0) = 1"),
    ("flp", 42, "decided = 0 and down = 0 and losses = 0"),
    ("flp", 200, "termination is holds and agreement is holds"),
    ("pbft", 1, "sent(pre-prepare) = 3"),
    ("pbft", 4, "times(prepare) = 3"),
    ("pbft", 13, "times(commit) = 4"),
    ("pbft", 27, "sent(pre-prepare) = 3 and sent(prepare) = 9 and sent(commit) = 12"),
    ("pbft", 27, "delivered(reply) = 2 and termination is holds"),
    ("three-replicas", 3, "traitors = 1 and delivered(request) = 2"),
    ("three-replicas", 10, "agreement is violated"),
    ("generals", 6, "traitors = 1 and forged = 1 and decision(p0) = 1"),
    ("generals", 9, "decision(p1) = 0 and validity is violated"),
    ("self-stabilization", 4, "eventually_one_privilege is holds"),
    ("self-stabilization", 8, "eventually_one_privilege is pending and acts = 2"),
    ("self-stabilization", 16, "eventually_one_privilege is pending"),
    ("self-stabilization", 20, "eventually_one_privilege is holds"),
    ("pastry", 1, "sent(lookup by p1 to p4) = 1"),
    ("pastry", 2, "sent(lookup by p4 to p7) = 1"),
    ("pastry", 3, "sent(lookup by p7 to p9) = 1"),
    ("pastry", 7, "sent(lookup) = 3 and messages = 0 and correct-delivery is holds"),
    ("one-hop", 6, "p1 is crashed and sent(report by p0 to p3) = 1"),
    ("one-hop", 10, "sent(events by p3) = 2"),
    ("one-hop", 16, "delivered(to-slice by p3 to p9) = 1"),
    ("one-hop", 36, "delivered(events to p6) = 0 and complete-tables is pending"),
    ("one-hop", 37, "delivered(events to p6) = 1 and complete-tables is holds"),
];

/// The steps whose descriptions support a caption: figure, step, parts of the description.
const EVENTS: &[(&str, u32, &[&str])] = &[
    ("bit-flip", 5, &["74"]),
    ("recovery", 21, &["voted 1"]),
    ("amnesia", 13, &["empty disk"]),
    ("amnesia", 21, &["no vote yet"]),
    ("replicated-log", 8, &["has written 1"]),
    ("flp", 27, &["ballot 4", "ignores", "ballot 8"]),
    ("flp", 42, &["ballot 8", "ignores", "ballot 10"]),
    ("three-replicas", 7, &["executes", "(a += 2) at 1"]),
    ("three-replicas", 10, &["executes", "(a := 10) at 1"]),
    ("pastry", 4, &["finds key 2332 at 2331", "0210 → 2001 → 2302 → 2331"]),
];

/// Returns the id and the link of each figure in a post.
fn figures(post: &str) -> Vec<(String, String)> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("www/post").join(post);
    let text = fs::read_to_string(path).expect("the post exists");
    let attribute = |text: &str, name: &str| {
        let (_, rest) = text.split_once(name).expect("an attribute");
        rest.split_once('"').expect("a closed attribute").0.replace("&amp;", "&")
    };
    let elements = text.split("<bivalent-run").skip(1);
    elements.map(|element| (attribute(element, " id=\""), attribute(element, " src=\""))).collect()
}

fn link(id: &str) -> String {
    figures("index.html").into_iter().find(|(name, _)| name == id).expect("a figure's id").1
}

/// Opens a history, or a run at a step.
fn document(link: &str, step: Option<u32>) -> Document {
    let mut document = Document::open(link).expect("a valid link");
    if let (Document::Run(run), Some(step)) = (&mut document, step) {
        run.seek(step);
    }
    document
}

fn holds(link: &str, step: Option<u32>, condition: &str) -> bool {
    let condition: Condition = condition.parse().expect("a valid condition");
    condition.holds(&document(link, step).facts(Language::English))
}

fn event(id: &str, step: u32) -> EventView {
    let mut run = open(&link(id)).expect("a valid link");
    run.seek(step);
    run.events(step, step + 1, Language::English).events.pop().expect("the step exists")
}

#[test]
fn both_languages_have_the_same_seventeen_figures() {
    let untranslated = |(id, link): (String, String)| {
        let (fields, notes) = link.split_once("&notes=").expect("captions");
        let fields = fields.split('&').filter(|field| !field.starts_with("fig-names="));
        let fields = fields.map(|field| field.split_once('/').map_or(field, |(_, run)| run));
        let steps = notes.split(';').filter_map(|note| note.split(':').next());
        format!("{id} {:?}", fields.chain(steps).collect::<Vec<_>>())
    };
    let [english, chinese] =
        POSTS.map(|(post, _)| figures(post).into_iter().map(untranslated).collect::<Vec<_>>());
    assert_eq!(english.len(), 17);
    assert_eq!(english, chinese);
}

#[test]
fn every_figure_shows_all_its_captions() {
    for (post, language) in POSTS {
        for (id, link) in figures(post) {
            let film = Film::record(&link, language).expect("a valid figure");
            let frames = (0..film.frame_count()).map(|index| film.frame(index, ColourTheme::Light));
            let shown: Vec<String> = frames.map(|frame| frame.caption).collect();
            for note in link.split_once("&notes=").expect("captions").1.split(';') {
                let (_, text) = note.split_once(':').expect("a step and a text");
                assert!(shown.iter().any(|caption| caption == text), "{id}: {text}");
            }
        }
    }
}

#[test]
fn statements_about_runs_are_true() {
    let untrue = CLAIMS.iter().filter(|(id, step, claim)| !holds(&link(id), Some(*step), claim));
    let untrue: Vec<_> = untrue.collect();
    assert!(untrue.is_empty(), "{untrue:?}");
    for (id, step, parts) in EVENTS {
        let text = event(id, *step).text;
        assert!(parts.iter().all(|part| text.contains(part)), "{id}, step {step}: {text}");
    }
    let crashed = "#v1/total-order?n=3&crashes=stop&operations=0&do=crash.2;ask.0.write";
    assert!(holds(crashed, Some(6), "progress is impossible"));
    assert_eq!([7, 10].map(|step| event("three-replicas", step).process), [Some(1), Some(2)]);
    let corrected = link("bit-flip").replace('?', "?protection=ecc&");
    assert!(holds(&corrected, Some(5), "no-fault is violated and no-error is holds"));
    let run = |id| link(id).split("&fig-").next().map(str::to_owned);
    assert_eq!(run("recovery").map(|link| link.replace("stable", "nothing")), run("amnesia"));
}

#[test]
fn statements_about_the_history_are_true() {
    let stale = link("stale-read");
    assert!(holds(&stale, None, "linearizable is violated and sequential is holds"));
    let overlapping = stale.replace("1.r0.15-25", "1.r0.5-25");
    assert!(holds(&overlapping, None, "linearizable is holds and sequential is holds"));
}

#[test]
fn readers_can_break_the_overlays_as_the_captions_say() {
    let changed = |id, last: &str, more: &str| {
        let link = link(id);
        let (run, _) = link.split_once(last).expect("the figure has this intervention");
        format!("{run}{last};{more}")
    };
    let detour = changed("pastry", "lookup.2332", "3:crash.7");
    assert!(holds(&detour, Some(60), "delivered(lookup to p9) = 1 and correct-delivery is holds"));
    let gap = changed("pastry", "lookup.2332", "crash.7;crash.8");
    assert!(holds(&gap, Some(60), "delivered(lookup to p9) = 0 and correct-delivery is violated"));
    let cut_off = changed("one-hop", "keep-alive", "20:split.6");
    assert!(holds(&cut_off, Some(100), "delivered(events to p6) = 0"));
    assert!(!holds(&cut_off, Some(100), "complete-tables is holds"));
}
