//! Tests that a block is settings followed by any notation, wherever it is read.
#![cfg(feature = "cli")]

use super::editor::check;
use super::markdown::Site;
use bivalent::export::resolve_block;
use bivalent::session::{Document, json, open};
use bivalent::wire::link::block::{BlockError, fenced};
use bivalent::wire::link::figure::Figure;
use bivalent::words::Language::English;
use std::process::Command;

const TABLE: &str = "A: p1 a1X\nB: p1 a1X p2 a2X\nC:        p2 a2X\n";
const HISTORY: &str = "P1: W(x)1\nP2: R(x)1\n";
const LOG: &str = include_str!("../samples/trace-vector-clocks.log");
const PROGRAM: &str =
    "# Ping\ndef on_start():\n    send(0, \"ping\")\n\ndef on_ping(sender):\n    pass\n";
const EDN: &str = "{:type :invoke, :process 0, :f :write, :value 4}\n\
                   {:type :ok, :process 0, :f :write, :value 4}\n";

/// Returns a text in each notation, with a view that it has.
fn notations() -> Vec<(String, &'static str)> {
    let mut run = open("#v1/commit?n=2").expect("a run");
    run.seek(2);
    vec![
        ("#v1/commit?n=2&at=2\n".to_owned(), "network"),
        (json(&mut run, English), "network"),
        (PROGRAM.to_owned(), "network"),
        (format!("program:\n{PROGRAM}"), "network"),
        ("sequenceDiagram\n  A->>B: ping\n".to_owned(), "network"),
        (LOG.to_owned(), "network"),
        (TABLE.to_owned(), "network"),
        ("1: p1 a1X\n2: p1 a1X\n3:\n".to_owned(), "grid"),
        (HISTORY.to_owned(), "history"),
        (EDN.to_owned(), "history"),
    ]
}

fn resolve(text: &str) -> Result<Figure, BlockError> {
    resolve_block(text, English, &|_| Err(String::new())).map(|it| Figure::of_link(&it.link))
}

#[test]
fn editor_export_and_markdown_show_the_same_figure_of_every_notation() {
    for (index, (notation, view)) in notations().into_iter().enumerate() {
        let text = format!("title: My title\nview: {view}\nend: My caption\n{notation}");
        let checked = check(&text);
        assert_eq!((checked.converted, checked.errors), (None, Vec::new()), "{text}");
        let figure = checked.figure.expect("a figure");
        let chosen = Figure::of_link(&figure.link).view;
        assert_eq!(chosen, Figure::of_link(&format!("#v1/paxos?fig-view={view}")).view);
        let poster = String::from_utf8_lossy(figure.files.poster.content.bytes()).into_owned();
        assert!(poster.contains(">My title<") && poster.contains(">My caption<"), "{text}");

        let site = Site::new(&format!("notation-{index}"));
        site.write("figure.txt", &text);
        let mut export = Command::new(env!("CARGO_BIN_EXE_bivalent"));
        export.current_dir(&site.0).args(["export", "figure.txt", "--format", "poster"]);
        let output = export.output().expect("the command starts");
        assert!(String::from_utf8_lossy(&output.stdout).trim() == poster.trim(), "{text}");

        site.write("post.md", fenced(&text));
        site.run("post.md --out out", 0);
        let is_poster = |name: &String| name.ends_with(".svg") && !name.contains("narrow");
        let name = site.figures().into_iter().find(is_poster).expect("a poster");
        assert!(site.read(&format!("out/figures/{name}")) == poster, "{text}");
    }
}

#[test]
fn every_kind_of_line_may_stand_above_or_below_a_table() {
    let lines = "names: Ann, Bob, Cy\n1: One\n\"ballot 2\": Two\nCy receives accept: Three\n\
                 what if: Q\n  after: 2\n  do: crash.0\n";
    let above = resolve(&format!("{lines}{TABLE}")).expect("a valid block");
    assert_eq!(above.names, ["Ann", "Bob", "Cy"]);
    assert_eq!((above.captions.len(), above.what_ifs.as_ref().map(Vec::len)), (3, Some(1)));
    assert_eq!(resolve(&format!("{TABLE}{lines}")), Ok(above));
}

#[test]
fn no_break_spaces_read_like_plain_ones() {
    let lines = "view: network, diagram\nother captions: generated\npoint at 2: Here\n\
                 what if: Q\n  after: 2\n  do: crash.0; crash.1\n";
    let words = "\"ballot 2\": Two\nC receives accept: Three\n";
    for text in [format!("#v1/commit?n=3&at=8\n{lines}"), format!("{lines}{words}{TABLE}")] {
        let expected = resolve(&text).expect(&text);
        assert_eq!(resolve(&text.replace(' ', "\u{a0}")).as_ref(), Ok(&expected), "{text}");
        assert_eq!(resolve(&text.replacen("  ", "\u{202f}\u{202f}", 1)), Ok(expected), "{text}");
    }
}

#[test]
fn errors_name_the_line_of_the_block() {
    for (text, line, words) in [
        (format!("title: T\nview: gird\n{TABLE}"), 2, "gird"),
        (format!("title: T\n{TABLE}No such step: X\n"), 5, "no step matches"),
        ("title: T\n\nA: p1 a1X\nB: p1 oops\n".to_owned(), 4, "oops"),
        ("title: T\nA: p1 p2 a1X\nB: p1 p2\n".to_owned(), 2, "Paxos forbids"),
        ("title: T\nP1: W(x)1\nP2: R(x)1 oops\n".to_owned(), 3, "found `oops`"),
    ] {
        let error = resolve(&text).expect_err(&text);
        assert!(error.line == line && error.message.contains(words), "{text}: {error:?}");
    }
}

/// Returns the lines of a block's warnings, which the editor must show too.
fn warned_lines(text: &str) -> Vec<usize> {
    let warnings = resolve_block(text, English, &|_| Err(String::new())).expect(text).warnings;
    let shown = check(text).warnings.into_iter();
    let shown = shown.map(|it| BlockError { line: it.line as usize, message: it.text });
    assert_eq!(shown.collect::<Vec<_>>(), warnings, "{text}");
    assert!(warnings.iter().all(|it| it.message.contains("title, ")), "{warnings:?}");
    warnings.into_iter().map(|warning| warning.line).collect()
}

#[test]
fn an_unknown_setting_above_the_first_row_gets_a_warning() {
    for notation in [TABLE, HISTORY, LOG] {
        assert_eq!(warned_lines(&format!("titel: T\n{notation}")), [1]);
        assert_eq!(warned_lines(&format!("title: T\n\nveiw: grid\nseed: 3\n{notation}")), [3, 4]);
        assert_eq!(warned_lines(&format!("title: T\nNote: it is prose\n{notation}")), [0; 0]);
    }
}

#[test]
fn lines_that_a_notation_reads_get_no_warning() {
    for text in [
        "ann: p1 a1X\nbob: p1\ncy: -\n".to_owned(),
        "a:\nb: p1 a1X\nc: p1\n".to_owned(),
        "ann: W(x)1\nbob: R(x)1\n".to_owned(),
        format!("bug: none\n{TABLE}"),
        format!("init: x = 0\n{HISTORY}"),
        format!("initially: 0\n{HISTORY}"),
        format!("time: ---->\n{HISTORY}"),
        "send: ping\na {\"a\":1}\nreceive: ping\nb {\"a\":1, \"b\":1}\n".to_owned(),
    ] {
        assert_eq!(warned_lines(&format!("title: T\n{text}")), [0; 0], "{text}");
    }
}

#[test]
fn prose_and_python_are_not_taken_for_settings() {
    let link = |text: &str| Document::import(text).expect(text).save();
    for prose in ["Show: X is chosen", "Values: X and Y", "time: ---->", "Question 3: explain"] {
        assert_eq!(link(&format!("{prose}\n\n{TABLE}")), link(TABLE));
    }
    for python in ["view: int", "view: int = 0", "names: list[str] = []"] {
        assert_eq!(resolve(&format!("{python}\n{PROGRAM}")).expect(python).view, None);
    }
}
