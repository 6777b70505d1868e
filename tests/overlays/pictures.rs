//! Tests the routes, events and keys that the pictures of small overlays show.

use bivalent::draw::{
    Look, PreviousFrame, Selection, Size, StageHighlights, StageLayout, StageScene, StageViewport,
    Surface, SvgElement, draw_links, draw_process, draw_routing_table,
};
use bivalent::export::Film;
use bivalent::session::{Link, open_at_link_step};
use bivalent::wire::overlays::routing::{RoutedHop, TrailStage, Transit};
use bivalent::wire::{ColourTheme, IdentityRc, RunView};
use bivalent::words::Language::English;

const PASTRY: &str = "pastry?ids=0010,0210,1020,1300,2001,2130,2210,2302,2320,2331,3110,3300";
const ONE_HOP: &str = "one-hop?slices=3&units=2&ids=1,4,7,9,12,15,17,20,23,25,28,31,33,36,39,41,44,47,49,52,55,57,60,63";
const KADEMLIA: &str =
    "kademlia?ids=0000,0001,0010,0100,0101,0110,1000,1001,1010,1011,1101,1110&joins=1111";
const DESK: Size = Size::new(600.0, 560.0);
const PHONE: Size = Size::new(374.0, 320.0);
/// The page lays out once before it knows its size.
const UNMEASURED: Size = Size::ZERO;

fn view(link: &str) -> RunView {
    let link = Link::read(&format!("#v1/{link}")).expect("the link is valid");
    open_at_link_step(link).expect("the link opens").view(English)
}

/// Returns each hop's rule, the table entry that it used, and its fate.
fn route(link: &str) -> Vec<String> {
    let describe = |RoutedHop { choice, transit, .. }: &RoutedHop| {
        let used = choice.table.rows.iter().flatten().find(|cell| cell.is_used);
        format!("{}: {} {transit:?}", choice.rule, used.expect("a cell is marked").text)
    };
    view(link).overlay.expect("it is an overlay").route.iter().map(describe).collect()
}

/// Collects the texts of a drawing, with a bar after an underlined prefix.
fn collect_texts(element: &SvgElement, texts: &mut Vec<String>) {
    assert!(!element.attributes.iter().any(|it| it.1.contains("NaN")), "{element:?}");
    if has_class(element, "on-demand") {
        return;
    }
    if element.name == "text" {
        let spans: Vec<&str> = element.children.iter().map(|span| span.text.as_str()).collect();
        texts.push(element.text.clone() + &spans.join("|"));
    }
    element.children.iter().for_each(|child| collect_texts(child, texts));
}

fn lay_out(view: &IdentityRc<RunView>, panel: Size) -> StageLayout {
    let viewport =
        StageViewport::new(panel, &view.processes, Look::new(Surface::Workbench, &[]), 3.0);
    StageLayout::new(view, viewport, English, &[], None, None, &PreviousFrame::default())
}

/// Returns the texts that are visible without the pointer.
fn drawn_texts(picture: &StageLayout, selected: Option<Selection>) -> Vec<String> {
    let highlights = &StageHighlights { selected, ..StageHighlights::default() };
    let scene = StageScene { picture, language: English, highlights };
    let processes =
        picture.view.processes.iter().filter_map(|process| draw_process(&scene, process, ""));
    let mut texts = Vec::new();
    let links = draw_links(&scene);
    processes.chain([links.lines, links.labels]).for_each(|it| collect_texts(&it, &mut texts));
    texts
}

fn has_class(element: &SvgElement, class: &str) -> bool {
    element
        .attributes
        .iter()
        .any(|(name, value)| *name == "class" && value.split(' ').any(|it| it == class))
}

#[track_caller]
fn assert_shows(link: &str, expected: &[&str]) {
    let view = IdentityRc::new(view(link));
    for panel in [DESK, PHONE, UNMEASURED] {
        let texts = drawn_texts(&lay_out(&view, panel), None);
        for text in expected.iter().filter(|_| panel != UNMEASURED) {
            assert!(
                texts.iter().any(|it| it == text),
                "{link} in {panel:?} lacks {text}: {texts:?}"
            );
        }
    }
}

#[test]
fn each_hop_names_its_rule_and_its_entry() {
    let link = format!("{PASTRY}&do=ask.1.lookup.2322&at=3");
    assert_eq!(
        route(&link),
        ["table row 0: 2001 Delivered", "table row 1: 2302 Delivered", "leaf set: 2320 InFlight"]
    );
    assert_shows(&link, &["2|001", "23|02", "232|0", "232|2", "table row 0", "2…"]);
}

#[test]
fn hop_keeps_its_entry_after_the_table_has_changed() {
    let hops = route(&format!("{PASTRY}&do=crash.7;ask.1.lookup.2322&at=100"));
    assert_eq!(
        hops[..3],
        ["table row 0: 2001 Delivered", "table row 1: 2302 Lost", "closer node:  Delivered"]
    );
}

#[test]
fn repeated_lookup_does_not_end_with_the_earlier_one() {
    let link = format!("{PASTRY}&do=ask.1.lookup.2322");
    assert_eq!(
        route(&format!("{link};4:ask.1.lookup.2322&at=20")),
        route(&format!("{link}&at=20"))
    );
}

#[test]
fn event_has_its_trail_and_the_nodes_that_know() {
    let link = |step| format!("{ONE_HOP}&do=crash.1;ask.0.keep-alive&at={step}");
    let spread = |step| view(&link(step)).overlay.unwrap().spread;
    assert_eq!(spread(0), None);
    let [unnoticed, halfway, end] = [1, 39, 74].map(|step| spread(step).unwrap());
    assert_eq!([&unnoticed, &halfway, &end].map(|it| it.informed.len()), [0, 11, 23]);
    assert_eq!(halfway.trail.iter().filter(|it| it.transit == Transit::InFlight).count(), 4);
    assert_eq!((end.title.as_str(), end.of(0).unwrap().time), ("N4 is gone", Some(200_000)));
    let count = |stage| end.trail.iter().filter(|it| it.stage == stage).count();
    assert_eq!(TrailStage::ALL.map(count), [1, 2, 6, 17]);
    assert_shows(&link(39), &["Slice 1", "Slice 2", "Slice 3", "slice update", "Unit leader"]);
}

#[test]
fn lost_event_is_shown_instead_of_a_later_one_that_has_spread() {
    let link = "one-hop?ids=1,6,11,17,22,27,33,38,43,49,54,59&bug=no-recovery&do=crash.1;ask.0.keep-alive;ask.2.keep-alive;16:crash.3;ask.2.keep-alive&at=200";
    let spread = view(link).overlay.unwrap().spread.unwrap();
    assert_eq!((spread.title.as_str(), spread.informed.len()), ("N6 is gone", 2));
}

#[test]
fn keys_and_the_sides_of_a_partition_are_labelled() {
    assert_shows(
        "chord?bits=3&ids=0,1,3&keys=1,2,6:song&do=crash.2&at=1",
        &["K1", "song", "K2 lost"],
    );
    assert_shows("kademlia?n=8&keys=1011:song", &["song"]);
    assert_shows("chord?n=12&do=split.0-2-4-6-8-10&at=1", &["A", "B", "Partition B"]);
}

#[test]
fn widest_identifiers_are_drawn() {
    for overlay in ["chord?base=16", "one-hop?base=16", "pastry?b=4", "kademlia?base=16"] {
        let link =
            format!("{overlay}&bits=32&ids=0,80000000,ffffffff&do=ask.1.lookup.fffffffe&at=20");
        let key = if overlay.starts_with("pastry") { "fffffff|e" } else { "fffffffe" };
        assert_shows(&link, &[key]);
    }
}

#[test]
fn every_overlay_explains_its_hops() {
    let chord = "chord?ids=1,8,14,21,32,38,42,48,51,56&do=ask.1.lookup.54&at=20";
    let fingers =
        ["finger 6: N42 Delivered", "finger 4: N51 Delivered", "successor: N56 Delivered"];
    assert_eq!(route(chord), fingers);
    assert_eq!(route(&format!("{chord}&routing=iterative")), fingers);
    assert_eq!(
        route(&format!("{ONE_HOP}&do=crash.15;ask.1.lookup.40&at=20")),
        ["membership table: N41 Lost", "membership table: N44 Delivered"]
    );
}

#[test]
fn kademlia_shows_distances_and_referrers_below_its_tree() {
    let link = "kademlia?ids=0000,0001,0010,0100,0101,0110,1000,1001,1010,1011,1101,1110&do=ask.4.lookup.1011&at=20";
    assert_eq!(
        route(link),
        ["XOR 2: 1001 Delivered", "XOR 0: 1011 Delivered", "XOR 1: 1010 Delivered"]
    );
    let picture = lay_out(&IdentityRc::new(view(link)), DESK);
    assert!(drawn_texts(&picture, None).contains(&"XOR 0, named by 1001".to_owned()));
    let track = picture.track_between(4, 9).unwrap();
    assert!(picture.points.iter().all(|leaf| leaf.y < track.from.y.min(track.to.y)));
}

#[test]
fn join_names_the_supplier_of_each_row_as_it_arrives() {
    let link = format!("{PASTRY}&joins=2333&do=ask.12.join-via.1");
    let join = |rest: &str| view(&format!("{link}{rest}")).overlay.unwrap().join;
    let suppliers = |rest| -> Vec<String> {
        let rows = &join(rest).unwrap().tables[0].rows;
        rows.iter().map(|row| row.last().unwrap().text.clone()).collect()
    };
    assert_eq!(suppliers("&at=5"), ["0210", "–", "–", "–"]);
    assert_eq!(suppliers("&at=60"), ["0210", "2001", "2302", "2331"]);
    let receivers: Vec<u32> = join("&at=60").unwrap().route.iter().map(|hop| hop.to).collect();
    assert_eq!(receivers, [1, 4, 7, 9]);
    assert!(join(";30:ask.0.lookup.2333&at=60").is_some(), "the lookup only tests the join");
    assert_eq!(join(";30:ask.0.lookup.1111&at=60"), None);
    assert_shows(&format!("{link}&at=60"), &["2333 joins", "23|02"]);
}

#[test]
fn partition_has_one_sentence_and_details_on_selection() {
    let link = "pastry?n=12&upkeep=timed&do=split.0-2-4-6-8-10&at=600";
    assert_shows(link, &["Split into 2 sides:", "have two owners"]);
    let picture = lay_out(&IdentityRc::new(view(link)), DESK);
    let details = |selected| {
        drawn_texts(&picture, selected).iter().filter(|text| text.starts_with("owned by")).count()
    };
    assert_eq!(
        [None, Some(Selection::Key(9)), Some(Selection::Process(0))].map(details),
        [0, 1, 2]
    );
}

#[test]
fn violation_dims_the_nodes_that_its_verdict_does_not_cite() {
    let undimmed = |rest: &str| -> Vec<u32> {
        let link = format!("{PASTRY}&joins=0100&bug=announce&do=ask.12.join{rest}");
        let picture = &lay_out(&IdentityRc::new(view(&link)), DESK);
        let scene =
            StageScene { picture, language: English, highlights: &StageHighlights::default() };
        let processes = picture.view.processes.iter();
        processes
            .filter(|process| !has_class(&draw_process(&scene, process, "").unwrap(), "id-dimmed"))
            .map(|process| process.id)
            .collect()
    };
    assert_eq!(undimmed("&at=1").len(), 13);
    assert_eq!(undimmed("&at=4"), [0, 12]);
    assert_eq!(undimmed(";6:ask.5.keep-alive&at=6").len(), 13);
}

#[test]
fn every_name_is_written_whole() {
    for overlay in ["chord", "one-hop", "pastry", "kademlia"] {
        for count in [8, 16, 24, 40, 64] {
            let view = IdentityRc::new(view(&format!("{overlay}?n={count}&bits=8")));
            let has_room = overlay != "kademlia" || count <= 40;
            for panel in [DESK].into_iter().chain(has_room.then_some(PHONE)) {
                let texts = drawn_texts(&lay_out(&view, panel), None);
                let missing = view.processes.iter().find(|process| !texts.contains(&process.name));
                assert_eq!(
                    missing.map(|process| &process.name),
                    None,
                    "{overlay} {count} {panel:?}"
                );
            }
        }
    }
}

#[test]
fn route_omits_the_hops_of_another_lookup_of_its_key() {
    let overlays = [
        ("chord?ids=1,8,14,21,32,38,42,48,51,56", "54"),
        (PASTRY, "2322"),
        ("kademlia?n=16", "1110"),
    ];
    for (overlay, key) in overlays {
        let hops = |earlier: &str| {
            let link = format!("{overlay}&do={earlier}ask.2.lookup.{key}&at=60");
            let mut hops = view(&link).overlay.unwrap().lookup.unwrap().hops;
            hops.sort_unstable();
            hops
        };
        assert_eq!(hops(&format!("ask.1.lookup.{key};")), hops(""), "{overlay}");
    }
}

#[test]
fn table_of_a_join_fits_beside_the_ring_of_a_figure() {
    let link = format!("#v1/{PASTRY}&joins=2333&do=ask.12.join-via.1&at=32");
    let film = Film::record(&link, English).expect("a figure");
    let svg = film.frame(film.poster, ColourTheme::Light).svg;
    // Columns that do not fit continue below, and repeat the headings of the rows.
    assert_eq!(svg.matches(">row 3<").count(), 1);
}

#[test]
fn new_node_stays_labelled_during_the_lookup_that_tests_it() {
    let chord = "chord?ids=1,8,14,21,32,38,42,48,51,56&joins=26&do=ask.1.lookup.54;9:ask.10.join;\
        12:ask.10.stabilize;16:ask.3.stabilize;22:ask.0.lookup";
    assert_shows(&format!("{chord}.26&at=27"), &["N26 joined"]);
    let kademlia = format!("{KADEMLIA}&do=ask.4.lookup.1011;25:ask.12.join;60:ask.5.lookup.1111");
    assert_shows(&format!("{kademlia}&at=66"), &["1111 joined"]);

    let other_key = view(&format!("{chord}.40&at=27"));
    assert_eq!(other_key.overlay.expect("it is an overlay").newcomer, None);
}

#[test]
fn eviction_shows_its_bucket_in_the_tree_and_in_the_table() {
    let link = format!("{KADEMLIA}&bug=evicts-live&do=ask.0.put.1111;next.0-1&at=2");
    assert_shows(&link, &["bucket 0xxx of 1110", "evicted"]);

    for (width, correction) in [(DESK.width, "0000, not 0100"), (280.0, "not 0100")] {
        let table = draw_routing_table(&view(&link), width, English).expect("it has a table");
        let mut texts = Vec::new();
        collect_texts(&table.element, &mut texts);
        assert!(texts[0].starts_with("1110: "), "{texts:?}");
        assert!(texts.iter().any(|it| it == correction), "{texts:?}");
    }
}
