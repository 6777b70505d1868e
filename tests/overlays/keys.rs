//! Small overlays: notations, names, stored keys, and repeated requests.

use bivalent::session::{self, Session};
use bivalent::wire::VerdictStatus;
use bivalent::wire::overlays::id_list::{infer_bits, infer_radix, parse_list};
use bivalent::wire::overlays::identifiers::{
    ADD_NODE, IDENTIFIERS, IdSpaceView, LookupStatus, StoredKey,
};
use bivalent::words::Language::English;

const RINGS: [&str; 3] = ["chord?base=16", "one-hop?base=16", "pastry?b=4"];
const KADEMLIA: &str = "kademlia?base=16&k=1";

fn open(link: &str) -> Box<Session> {
    session::open(&format!("#v1/{link}")).expect(link)
}

/// Performs each action, and lets the run come to rest after it.
fn act(run: &mut Session, actions: &str) -> IdSpaceView {
    for action in actions.split_terminator(';') {
        run.act(action).expect(action);
        run.step(1000);
    }
    run.view(English).overlay.expect("it is an overlay")
}

fn holders(view: &IdSpaceView) -> Vec<Vec<u32>> {
    view.keys.iter().map(|key| key.holders.clone()).collect()
}

fn result(view: IdSpaceView) -> (LookupStatus, Option<u32>) {
    view.lookup.map(|it| (it.status, it.owner)).expect("a request was made")
}

#[test]
fn keys_move_as_in_the_chord_paper() {
    let mut run = open("chord?bits=3&ids=0,1,3&joins=7&keys=1,2,6");
    assert_eq!(holders(&act(&mut run, "")), [[1], [2], [0]]);
    assert_eq!(holders(&act(&mut run, "ask.3.join;ask.3.stabilize")), [[1], [2], [3]]);
    // N3 still takes N0 for its successor.
    assert_eq!(result(act(&mut run, "ask.2.get.6")), (LookupStatus::Correct, Some(3)));
    assert_eq!(holders(&act(&mut run, "ask.1.leave")), [[2], [2], [3]]);
}

#[test]
fn every_overlay_stores_moves_and_loses_keys_of_32_bits() {
    for overlay in RINGS.into_iter().chain([KADEMLIA]) {
        let nodes = "bits=32&ids=0,40000000,80000000,ffffffff&joins=f0000000";
        let mut run = open(&format!("{overlay}&{nodes}&keys=40000000"));
        assert_eq!(holders(&act(&mut run, "ask.1.put.f0000000")), [[1], [3]], "{overlay}");
        let joined = act(&mut run, "ask.4.join;ask.4.upkeep;ask.2.upkeep;ask.0.get.f0000000");
        assert!(joined.keys[1].holders.contains(&4), "{overlay}");
        assert_eq!(result(joined).0, LookupStatus::Correct, "{overlay}");
        assert_eq!(holders(&act(&mut run, "ask.4.leave")), [[1], [3]], "{overlay}");
        let crashed = act(&mut run, "crash.3;crash.1;ask.0.get.f0000000");
        assert!(crashed.keys.iter().map(StoredKey::is_lost).eq([true; 2]), "{overlay}");
        assert!(crashed.lookup.is_some_and(|it| it.is_absent), "{overlay}");
    }
}

#[test]
#[ignore = "slow"]
fn concurrent_joins_with_loss_and_duplication_leave_each_key_at_its_owner() {
    for (overlay, seed) in RINGS.into_iter().flat_map(|it| (0..3).map(move |seed| (it, seed))) {
        let link = format!(
            "{overlay}&bits=8&ids=10,80,f0&joins=30,50,c0&keys=0,2f,41,4f,70,bb\
             &upkeep=timed&attempts=4&loss=10&dup=10&seed={seed}"
        );
        let mut run = open(&link);
        run.step(2000);
        for key in act(&mut run, "").keys {
            assert_eq!(key.holders, Vec::from_iter(key.owner), "{link}: {key:?}");
        }
    }
}

#[test]
fn key_returns_if_its_new_owner_crashes_before_the_handover() {
    let mut run = open("pastry?b=4&ids=10,80&joins=30&keys=31&do=ask.2.join-via.0");
    run.step(2);
    assert_eq!(act(&mut run, "").keys[0].transfer, Some((0, 2)));
    assert_eq!(holders(&act(&mut run, "crash.2")), [[0]]);
}

#[test]
fn names_survive_a_new_base_a_new_node_and_the_link() {
    let mut run = open("chord?n=4");
    run.set(IDENTIFIERS, "8&Alice = 0x1F, 80：乙&&keys=K2a:song.mp3&base=16").unwrap();
    run.set("base", "10").unwrap();
    run.set(ADD_NODE, "200").unwrap();
    let link = run.view(English).link;
    assert!(link.contains("ids=31:Alice,128:%E4%B9%99&joins=200&keys=42:song.mp3"), "{link}");
    let view = session::open(&link).unwrap().view(English);
    assert_eq!([0, 1, 2].map(|p| view.name(p)), ["Alice", "乙", "N200"]);
    assert_eq!(view.overlay.unwrap().keys[0].name.as_deref(), Some("song.mp3"));
}

#[test]
#[ignore = "slow"]
fn three_attempts_tell_loss_from_a_crash() {
    for (overlay, steps) in [("pastry?n=8", 1500), ("one-hop?n=12", 1500), ("chord?n=8", 3000)] {
        let is_violated = |attempts: u32, seed: u32| {
            let mut run =
                open(&format!("{overlay}&upkeep=timed&loss=10&attempts={attempts}&seed={seed}"));
            run.step(steps);
            run.view(English).properties.iter().any(|it| it.verdict == VerdictStatus::Violated)
        };
        assert!((0..40).any(|seed| is_violated(1, seed)), "{overlay}");
        assert_eq!((0..40).find(|seed| is_violated(3, *seed)), None, "{overlay}");
    }
}

#[test]
fn only_the_app_adds_attempts_to_periodic_runs() {
    let mut run = open("pastry?n=8");
    run.set("upkeep", "timed").unwrap();
    assert!(run.view(English).link.contains("attempts=3"));
    assert!(!open("pastry?n=8&upkeep=timed").view(English).link.contains("attempts"));
}

#[test]
fn chord_with_fallback_forms_a_ring_on_each_side_of_a_partition() {
    let mut run = open("chord?n=8&upkeep=timed&fallback=on&do=split.0-1-2-3");
    run.step(1500);
    let successors: Vec<u32> = act(&mut run, "").nodes.iter().map(|it| it.pointers[0].to).collect();
    assert_eq!(successors, [1, 2, 3, 0, 5, 6, 7, 4]);
}

#[test]
fn error_of_the_identifier_form_begins_with_its_reason() {
    let mut run = bivalent::session::Document::open("#v1/chord?n=4").unwrap();
    let error = run.set(IDENTIFIERS, "6&0, 4, 64&", Default::default()).unwrap_err();
    assert!(error.starts_with("64 is not an identifier"), "{error}");
}

#[test]
fn lists_are_read_as_course_pages_print_them() {
    for (typed, written) in [
        ("{N1, N8, and N14}", "1,8,14"),
        ("１，８、１４", "1,8,14"),
        ("Node 1, Node 8", "1,8"),
        (
            "mercury.cs.example.edu\t12\r\nvenus.cs.example.edu\t5",
            "12:mercury.cs.example.edu,5:venus.cs.example.edu",
        ),
        ("10.0.0.1:4000 -> 3, Bob: 9, Carol (20)", "3:10.0.0.1:4000,9:Bob,20:Carol"),
        ("hash(\"my host\") = 7", "7:my_host"),
    ] {
        let mut run = open("chord?n=4");
        run.set("ids", typed).expect(typed);
        let link = run.view(English).link;
        assert!(link.ends_with(&format!("ids={written}")), "{link}");
        assert_eq!(session::open(&link).expect(&link).view(English).link, link);
    }
}

#[test]
fn notation_follows_from_the_identifiers() {
    let (ring, pastry) = (&[2, 10, 16][..], &[2, 4, 8, 16][..]);
    for (list, bases, notation) in [
        ("1, 10, 11", ring, (10, 4)),
        ("16, 32, 112", ring, (10, 7)),
        ("0101, 0001", ring, (2, 4)),
        ("0x80, 0x10", ring, (16, 8)),
        ("1111, 4013, 4331", pastry, (8, 12)),
        ("10233102, 02212102", pastry, (4, 16)),
        ("65A1FC", pastry, (16, 24)),
    ] {
        let entries = parse_list(list).expect(list);
        let radix = infer_radix(&entries, bases, false);
        assert_eq!((radix, infer_bits(&entries, radix, None)), notation, "{list}");
    }
}

#[test]
fn link_widens_only_identifiers_that_do_not_fit() {
    for (link, bits) in
        [("chord?ids=0,1,3", 6), ("chord?ids=1,8&keys=300", 9), ("pastry?b=3&ids=1111,4013", 12)]
    {
        assert_eq!(act(&mut open(link), "").format.bits, bits, "{link}");
    }
}

#[test]
fn two_keys_share_a_hash() {
    let mut run = open("chord?ids=8,24&keys=12:a.txt,12:b.txt");
    run.set("base", "16").unwrap();
    let names: Vec<_> = act(&mut run, "").keys.into_iter().map(|key| key.name).collect();
    assert_eq!(names, [Some("a.txt, b.txt".to_owned())]);
}

#[test]
fn single_node_owns_every_key_and_admits_another() {
    for overlay in RINGS.into_iter().chain([KADEMLIA]) {
        let mut run = open(&format!("{overlay}&ids=2a"));
        let alone = act(&mut run, "ask.0.upkeep;ask.0.lookup.3");
        assert_eq!(result(alone), (LookupStatus::Correct, Some(0)), "{overlay}");
        run.set(ADD_NODE, "10").expect(overlay);
        run.step(100);
        assert!(act(&mut run, "").nodes[1].is_member, "{overlay}");
        let restarted = act(&mut open(&format!("{overlay}&ids=2a")), "crash.0;recover.0");
        assert!(restarted.nodes[0].is_member, "{overlay}");
    }
}

#[test]
fn chord_without_fingers_follows_the_successors() {
    let view = act(&mut open("chord?ids=1,8,21,38,56&fingers=off"), "ask.0.lookup.54");
    assert_eq!(view.lookup.unwrap().hops, [(0, 1), (1, 2), (2, 3), (3, 4)]);
}
