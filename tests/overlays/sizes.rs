//! Tests what small and large overlays share: settings, lookups and verbs.

use bivalent::draw::{Size, SvgElement, draw_large_ring};
use bivalent::overlay::open::{OverlayLink, OverlaySession};
use bivalent::session::{self, Document};
use bivalent::wire::VerdictStatus::Violated;
use bivalent::wire::link::fragment::LinkFragment;
use bivalent::wire::overlays::overlay::OverlayView;
use bivalent::words::Language::English;

fn finished(link: &str) -> OverlaySession {
    let mut large = OverlaySession::open(link).expect(link);
    while !large.is_idle() {
        large.advance(10_000);
    }
    large
}

/// Follows the link from a small overlay to a large one, with fewer nodes.
fn enlarged(small: &str, nodes: u32) -> OverlaySession {
    let mut run = session::open(&format!("#v1/{small}")).expect(small);
    let link = run.view(English).overlay.expect(small).large_link;
    finished(&link.replace("nodes=100000", &format!("nodes={nodes}")))
}

fn informed(view: &OverlayView) -> (u32, u32) {
    view.event.as_ref().expect("there is an event").count_informed(0..view.nodes, view.now)
}

#[test]
fn large_overlay_accepts_the_words_of_a_small_one() {
    for (small, large) in [
        (
            "pastry?bug=no-rare-case&do=crash.3;upkeep;recover.3;lookup.1.f",
            "pastry?variant=no-rare-case&do=kill.3;repair;revive.3;route.1.f",
        ),
        ("one-hop?bug=no-recovery", "one-hop?repair=off"),
        ("chord?bug=none", "chord"),
        ("kademlia?bug=none", "kademlia"),
    ] {
        let read = |link| OverlayLink::read(&format!("#v1/{link}")).expect(link);
        assert_eq!(read(small), read(large));
    }
}

#[test]
fn link_to_a_large_overlay_keeps_the_lookup_but_not_the_table_sizes() {
    for (small, settings) in [
        (
            "pastry?ids=1200,3000&bug=leaf-set-on-a-line&do=ask.0.lookup.3110",
            "500&b=2&variant=leaf",
        ),
        ("chord?ids=24,48&list=3&seed=5&do=ask.0.lookup.53", "500&seed=5"),
        ("one-hop?ids=24,48&slices=4&units=3&do=ask.0.lookup.53", "500&do="),
        ("kademlia?bits=8&base=16&ids=60,c0&do=ask.0.get.d4", "500&alpha=1"),
    ] {
        let large = enlarged(small, 500);
        let view = large.view(English);
        assert!(view.link.contains(settings), "{}", view.link);
        let route = view.route.expect(small);
        let first_digit = large.outline().ids[route.from as usize] >> 28;
        // The keys have six or eight bits, and random ones follow.
        assert_eq!((first_digit, route.at >> 26, route.right), (6, 0xd4 >> 2, true), "{small}");
        assert_ne!(route.at << 8, 0, "{small}");
    }
}

#[test]
fn link_to_a_large_overlay_keeps_the_join_or_the_crash() {
    for overlay in ["chord?base=16", "pastry?b=4", "kademlia?base=16"] {
        for (action, verb, live) in [("crash.1", "kill.", 499), ("ask.2.join", "revive.", 500)] {
            let small = format!("{overlay}&ids=10,80&joins=c0&do={action}");
            let view = enlarged(&small, 500).view(English);
            assert!(view.link.contains(verb) && view.live == live, "{}", view.link);
            assert!(view.route.is_some_and(|route| route.right), "{small}");
        }
    }
}

#[test]
fn enlarged_one_hop_spreads_the_event_beyond_the_listed_messages() {
    for (action, is_join) in [("crash.1", false), ("ask.2.join", true)] {
        let small = format!("one-hop?ids=1,30&joins=50&slices=3&units=2&do={action}");
        let view = enlarged(&small, 5000).view(English);
        let (informed, all) = informed(&view);
        assert!(informed == all && all > 4900 && view.wave.len() < 4000, "{informed} of {all}");
        assert_eq!(view.event.map(|event| event.is_join), Some(is_join));
        assert!(
            view.properties.iter().all(|property| property.status != Violated),
            "{:?}",
            view.properties
        );
        // 2n/s is 0.96 events per second.
        assert!(view.measured.event_rate.is_some_and(|rate| (600..1400).contains(&rate)));
    }
}

#[test]
fn large_one_hop_shows_no_delivery_from_the_future() {
    let view = finished("#v1/one-hop?nodes=500&slices=1&units=1&do=kill.20;live.20").view(English);
    let (informed, all) = informed(&view);
    assert!(informed > 2 && informed < all / 2, "{informed} of {all}");
    assert!(view.wave.iter().all(|message| message.arrived <= view.now));
}

#[test]
fn fields_choose_the_size() {
    for (link, written) in [
        ("chord?bug=blind", "bug=blind"),
        ("pastry?variant=leases", "bug=leases"),
        ("chord?bits=6&keys=3,9", "keys=3,9"),
        ("pastry?upkeep=timed&loss=10", "loss=10"),
        ("kademlia?k=2&bits=4", "n=8"),
        ("chord?n=6&do=kill.1;revive.1", "do=crash.1;recover.1"),
        ("chord?nodes=8&do=ask.0.lookup.5", "n=8&do=ask.0.lookup.5"),
        ("one-hop?do=split.0-1", "split.0-1"),
    ] {
        let view = session::open(&format!("#v1/{link}")).expect(link).view(English);
        assert!(view.link.contains(written) && view.warnings.is_empty(), "{}", view.link);
    }
    for link in [
        "chord?list=2&do=crash.1;recover.1",
        "pastry?keys=nodes&attempts=2&fallback=any&do=turn.1.drop;move.1.5.5",
        "one-hop?bug=no-recovery&slices=2",
    ] {
        assert!(
            matches!(Document::open(&format!("#v1/{link}")), Ok(Document::Overlay(_))),
            "{link}"
        );
    }
}

#[test]
fn every_parameter_and_bug_opens_a_size_that_has_it() {
    for overlay in ["chord", "pastry", "one-hop", "kademlia"] {
        let small = session::open(&format!("#v1/{overlay}?n=4")).expect(overlay).view(English);
        let large = finished(&format!("#v1/{overlay}")).view(English);
        for parameter in small.parameters.iter().chain(&large.parameters) {
            let options = parameter.options.iter().map(|(value, _)| value);
            for value in options.chain([&parameter.value]) {
                let link = format!("#v1/{overlay}?{}={value}", parameter.name);
                let is_large = LinkFragment::read(&link).expect(&link).is_large_overlay();
                assert!(is_large || !large.parameters.contains(parameter), "{link}");
                assert!(Document::open(&link).is_ok(), "{link}");
            }
        }
    }
}

#[test]
fn known_field_is_not_called_truncation() {
    for (link, reason) in [
        ("pastry?n=8&variant=table-first", "`variant=table-first` needs a large overlay"),
        ("chord?n=6&nodes=1000", "`nodes=1000` needs a large overlay"),
        ("chord?n=6&do=lookups.100", "needs a large overlay"),
        ("chord?n=6&list=99", "between 1 and 8"),
        ("chord?nodes=100&bug=blind", "`bug=blind` needs a small overlay"),
        ("chord?bug=odd", "`bug` must be one of"),
    ] {
        let warnings = match Document::open_leniently(&format!("#v1/{link}")).expect(link) {
            Document::Run(mut run) => run.view(English).warnings,
            Document::Overlay(overlay) => overlay.view(English).warnings,
            Document::History(_) => Vec::new(),
        };
        assert!(warnings[0].contains(reason) && !warnings[0].contains("truncated"), "{warnings:?}");
    }
}

/// True if the ring of a large overlay has an element of a class, in a square of this side.
fn ring_has(large: &OverlaySession, side: f64, class: &str) -> bool {
    fn has(element: &SvgElement, class: &str) -> bool {
        element.attributes.iter().any(|it| it.1 == class)
            || element.children.iter().any(|child| has(child, class))
    }
    let (view, outline) = (large.view(English), large.outline());
    has(&draw_large_ring(&view, &outline, Size::new(side, side), English), class)
}

#[test]
fn list_of_hops_does_not_cover_the_ring_of_a_phone() {
    for (small, phone) in [
        ("kademlia?bits=4&ids=0101,1000&do=ask.0.lookup.1011", 300.0),
        ("pastry?ids=0210,2331&do=ask.0.lookup.2332", 370.0),
    ] {
        let large = enlarged(small, 2000);
        assert_eq!(
            [700.0, phone].map(|side| ring_has(&large, side, "id-ladder")),
            [true, false],
            "{small}"
        );
    }
}

#[test]
fn large_ring_labels_the_crash_that_it_carried_over() {
    let large = enlarged("pastry?ids=0210,2331,3110&do=crash.1;ask.0.lookup.2332", 2000);
    for side in [700.0, 370.0] {
        assert!(ring_has(&large, side, "id-pill id-lost"), "{side}");
    }
}
