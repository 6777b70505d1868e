//! Tests of the history editor.

use super::view::CUSTOM_TITLE;
use super::*;
use bivalent_wire::VerdictStatus;
use bivalent_wire::link::fragment::{LinkEncoding, LinkFragment};
use bivalent_wire::words::Language;

fn open(link: &str) -> Result<HistoryEditor, HistoryEditorError> {
    HistoryEditor::of_fragment(&LinkFragment::read(link).expect("it is a link"))
}

#[test]
fn built_in_histories_have_their_expected_verdicts() {
    for scenario in gallery(Language::English).scenarios {
        let editor = open(&scenario.link).expect("it can be read");
        let view = editor.view(Language::English);
        assert_eq!(view.title, scenario.title);
        let stands = editor.statuses();
        for expected in &scenario.expect {
            let found = stands.iter().find(|(name, _)| *name == expected.property);
            assert_eq!(found.map(|it| it.1), Some(expected.verdict), "{}", scenario.link);
        }
    }
}

#[test]
fn drag_is_one_undo_group_and_edited_history_loses_its_title() {
    let mut editor = open("#v1/history?name=stale-read").expect("it is built in");
    let first = editor.link(LinkEncoding::Readable);
    editor.act("set.1.1.r0.12-25").expect("it can be moved");
    editor.act("~set.1.1.r0.5-25").expect("it can be moved on");
    assert_eq!(editor.view(Language::English).title, CUSTOM_TITLE.en);
    assert_eq!(editor.statuses()[0].1, VerdictStatus::Holds);
    let last = editor.link(LinkEncoding::Readable);
    editor.undo();
    assert_eq!(editor.link(LinkEncoding::Readable), first);
    editor.redo();
    assert_eq!(editor.link(LinkEncoding::Readable), last);
    for bad in [
        "",
        "add",
        "add.24.w1.0-5",
        "add.0.w.0-5",
        "order.0-0",
        "add.0.w1.7-5",
        "remove.7",
        "set.0",
    ] {
        assert!(editor.act(bad).is_err(), "{bad}");
    }
    assert_eq!(editor.link(LinkEncoding::Readable), last, "nothing was changed");
}

#[test]
fn operations_of_one_client_never_overlap() {
    let both = "#v1/history?ops=0.w1.0-10;0.r0.2-8";
    let error = open(both).expect_err("they overlap").to_string();
    assert!(error.contains("`0.w1.0-10` and `0.r0.2-8`"), "{error}");
    assert_eq!(
        HistoryEditor::open_leniently(&LinkFragment::read(both).expect("a link"))
            .expect("one")
            .current
            .operations
            .len(),
        1
    );
    let mut editor = open("#v1/history?ops=0.w1.0-10;1.r0.15-25;0.w2.12-20").expect("it is right");
    // An operation dropped on another of the same client shifts to the next free interval.
    editor.act("set.1.0.r0.5-15").expect("there is room later");
    assert_eq!(editor.current.operations[1].text(), "0.r0.21-31");
    editor.act("add.0.w3.3-4").expect("there is room later");
    assert_eq!(editor.current.operations[3].text(), "0.w3.32-33");
    // A dragged end stops at the neighbouring operation.
    editor.act("set.0.0.w1.0-14").expect("it is shortened");
    assert_eq!(editor.current.operations[0].text(), "0.w1.0-11");
    editor.act("set.2.0.w2.3-20").expect("it begins later");
    assert_eq!(editor.current.operations[2].text(), "0.w2.12-20");
}

#[test]
fn linearizable_history_is_sequentially_consistent() {
    for (operations, holds) in [
        ("0.w1.0-10;0.r0.10-20", false),
        ("0.w1.0-10;0.r1.10-20", true),
        ("0.w1.0-10;0.r1.10-20;1.r0.10-20", true),
    ] {
        let editor = open(&format!("#v1/history?ops={operations}")).expect("it can be read");
        let is_so: Vec<bool> =
            editor.statuses().iter().map(|it| it.1 == VerdictStatus::Holds).collect();
        assert_eq!(is_so[..2], [holds, holds], "{operations}");
    }
}

#[test]
fn read_concurrent_with_write_may_return_either_value() {
    let editor = open("#v1/history?ops=0.w1.0-20;1.r1.5-10").expect("it can be read");
    let view = editor.view(Language::English);
    assert_eq!(view.operations[1].may_return, [0, 1].map(HistoryValue::Number));
}

#[test]
fn history_converts_between_object_types() {
    let mut editor = open("#v1/history?name=stale-read").expect("it is built in");
    for (object, link) in [
        ("queue", "ops=0.e1.0-10;1.d0.15-25"),
        ("lock", "ops=0.l.0-10;1.u.15-25"),
        ("register", "ops=0.w1.0-10;1.r.15-25"),
    ] {
        editor.act(&format!("share.{object}")).expect("it can be shared");
        assert_eq!(editor.link(LinkEncoding::Readable), format!("#v1/history?{link}"));
    }
    assert_eq!(editor.act("add.0.e1.0-5"), Err(HistoryEditorError::Mixed));
}

#[test]
fn proposed_order_is_checked_incrementally_and_saved_in_the_link() {
    let mut editor = open("#v1/history?name=new-then-old").expect("it is built in");
    for (order, status, said) in [
        ("1", VerdictStatus::Violated, "client 1 read 1: not possible"),
        ("0", VerdictStatus::Pending, "Operations left: 2"),
        ("0-1-2", VerdictStatus::Violated, "client 2 read 0: not possible"),
        (
            "2-0-1",
            VerdictStatus::Holds,
            "violates real-time order: client 1 read 1, and only later client 2 read 0",
        ),
    ] {
        editor.act(&format!("order.{order}")).expect("it can be proposed");
        let link = editor.link(LinkEncoding::Readable);
        let view = open(&link).expect("it can be read").view(Language::English);
        let verdict = view.properties.last().expect("there are lanes");
        assert_eq!((verdict.name.as_str(), verdict.status), ("proposed", status), "{link}");
        assert!(verdict.why.contains(said), "{link}: {}", verdict.why);
    }
    let editor = open("#v1/history?name=either&ops=0.w1.0-30;1.r0.4-12;2.r1.8-22&order=1-0-2");
    let view = editor.expect("it can be read").view(Language::English);
    assert!(view.properties[2].why.contains("is linearizable"), "{}", view.properties[2].why);
    assert!(open("#v1/history?ops=0.w1.0-30&order=3").is_err());
}

#[test]
fn damaged_link_is_salvaged() {
    let link = LinkFragment::read("#v1/history?ops=0.w1.0-20;1.r1.5-").expect("it is a link");
    assert_eq!(
        HistoryEditor::open_leniently(&link).expect("some of it").current.operations.len(),
        2
    );
    let link = LinkFragment::read("#v1/history?ops=0.w1.0-20;1.r1").expect("it is a link");
    let editor = HistoryEditor::open_leniently(&link).expect("some of it");
    assert_eq!((editor.current.operations.len(), editor.salvage_error.is_some()), (1, true));
    let link = "#v1/history?ops=0.w1.0-20;0.r1.10-30;1.r1.5-9";
    let editor = HistoryEditor::open_leniently(&LinkFragment::read(link).expect("it is a link"))
        .expect("some of it");
    let view = editor.view(Language::English);
    assert_eq!(view.operations.len(), 2);
    assert!(
        view.about.contains("0.w1.0-20") && view.about.contains("0.r1.10-30"),
        "{}",
        view.about
    );
}

#[test]
fn long_history_says_how_many_operations_are_drawn() {
    let view = |count: u32| {
        let mut file = String::new();
        for value in 0..count {
            for kind in ["invoke", "ok"] {
                file += &format!("{{:process 0, :type :{kind}, :f :write, :value {value}}}\n");
            }
        }
        HistoryEditor::import(&file).expect("a history").view(Language::English)
    };
    assert!(!view(3).is_excerpt);

    let long = view(200);
    assert_eq!((long.is_excerpt, long.operations.len()), (true, 8));
    assert!(
        long.about.ends_with("200 operations of the file were checked. The first 8 are drawn.")
    );
}
