//! Tests what small and large overlays share: settings, lookups and verbs.

use bivalent::overlay::open::{OverlayLink, OverlaySession};
use bivalent::session;
use bivalent::words::Language::English;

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
fn link_to_a_large_overlay_keeps_the_settings_and_the_lookup() {
    for (small, settings) in [
        (
            "pastry?ids=1200,3000&bug=leaf-set-on-a-line&do=ask.0.lookup.3110",
            "b=2&l=4&m=0&variant=leaf",
        ),
        ("chord?ids=24,48&list=3&seed=5&do=ask.0.lookup.53", "list=3&seed=5"),
        ("one-hop?ids=24,48&slices=4&units=3&do=ask.0.lookup.53", "slices=4&units=3"),
        ("kademlia?bits=8&base=16&ids=60,c0&do=ask.0.get.d4", "k=2&alpha=1"),
    ] {
        let mut run = session::open(&format!("#v1/{small}")).expect(small);
        let link = run.view(English).overlay.expect(small).large_link;
        let mut large = OverlaySession::open(&link.replace("=100000", "=500")).expect(&link);
        while !large.is_idle() {
            large.advance(10_000);
        }
        let view = large.view(English);
        assert!(view.link.contains(settings), "{}", view.link);
        let route = view.route.expect(&link);
        let first_digit = large.outline().ids[route.from as usize] >> 28;
        assert_eq!((first_digit, route.key.as_str(), route.right), (6, "d4", true), "{link}");
    }
}
