//! Tests that a figure holds only what it shows. Every word that it must not hold starts with "hush".
#![cfg(feature = "cli")]

use super::markdown::Site;
use bivalent::export::{ExportError, Extent, Film, FilmError, export_slides, outgoing_link};
use bivalent::session::Document;
use bivalent::wire::link::figure::Figure;
use bivalent::wire::link::fragment::{LinkEncoding, pack, unpack};
use bivalent::wire::link::what_if::WhatIf;
use bivalent::wire::{Answer, ColourTheme, Command, ExportFormat, FigureOptions, Request};
use bivalent::words::Language::English;
use bivalent::worker::Worker;
use std::fs;
use std::path::Path;

/// A word that each figure shows.
const SHOWN: &str = "login";

/// The statements of a diagram that no figure shows, around the steps 1 and 2.
const START: &str = "\
%% hushcomment
sequenceDiagram
  accTitle: hushtitle
  participant Web %% hushremark
  participant Auth
  link Web: hushlabel @ https://a.example/hushaddress
  Web->>Auth: login
  %% @delay hushdelay
  %% @hushdirective
  %% @deliver hushdelay
";

/// Events that involve a third participant.
const VAULT: &str = "\
  box Hushbox
    participant HushV@{ \"type\": \"hushtype\" } as Hushvault
  end
  Auth->>HushV: hushfetch hushkey
  %% @also
  Note over HushV: hushreceipt
  HushV->>HushV: hushself
  HushV-->>Auth: hushreply
  %% @also
  Note over Auth: hushreaction
  %% @crash HushV
  Note over HushV: hushdown
";

/// Texts that only an earlier end leaves out.
const LATER: &str = "\
  Note over Web,Auth: hushspan
  alt hushcondition
    Auth-->>Web: hushanswer
    %% @caption hushcaption
  else hushotherwise
    Note left of Web: hushnote
  end
";

const LOG: &str = "\
web {\"web\":1}
login
auth {\"web\":1,\"auth\":1}
received
auth {\"web\":1,\"auth\":2}
hushfetch hushkey
hushvault {\"web\":1,\"auth\":2,\"hushvault\":1,\"hushmissing\":1}
hushreceipt
";

/// Returns a text, followed by everything that is packed in its links.
fn unpacked(text: &str) -> String {
    // The link of a panel is percent-encoded.
    let text = &text.replace("%3D", "=").replace("%2D", "-").replace("%5F", "_");
    let is_outside = |c: char| !c.is_ascii_alphanumeric() && !"-_".contains(c);
    let starts = ["text=", "code=", "v1z/"].into_iter().flat_map(|start| text.split(start).skip(1));
    let packed = starts.filter_map(|rest| unpack(rest.split(is_outside).next()?).ok());
    packed.fold(text.clone(), |all, inner| all + &unpacked(&inner))
}

#[track_caller]
fn assert_discreet(route: &str, published: &str) {
    let all = unpacked(published).to_lowercase();
    let words = all.split(|c: char| !c.is_ascii_alphanumeric());
    let leaked: Vec<&str> = words.filter(|word| word.contains("hush")).collect();
    assert!(leaked.is_empty(), "{route}\npublishes {leaked:?}");
    assert!(all.contains(SHOWN), "{route}\nshows nothing: {published}");
}

fn ask(worker: &mut Worker, command: Command) -> Answer {
    let mut answer = Answer::Nothing;
    worker.handle(Request { id: 1, command, events_from: None }, &mut |it| answer = it.answer);
    answer
}

fn json(value: &impl serde::Serialize) -> String {
    serde_json::to_string(value).expect("it is data")
}

/// Returns the names and the contents of all files in a folder.
fn contents(folder: &Path) -> String {
    let mut all = String::new();
    for path in fs::read_dir(folder).expect("a folder").flatten().map(|entry| entry.path()) {
        all += &path.file_name().unwrap_or_default().to_string_lossy();
        all +=
            &if path.is_dir() { contents(&path) } else { fs::read_to_string(path).expect("text") };
    }
    all
}

/// Runs the command, and returns its standard output.
fn command(site: &Site, arguments: &[&str]) -> String {
    let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_bivalent"));
    let output = command.current_dir(&site.0).args(arguments).output().expect("it starts");
    assert!(output.status.success(), "{arguments:?}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).into_owned()
}

/// Checks the routes that start from a block: the editor, `markdown`, `import` and `export`.
fn check_block(name: &str, block: &str) {
    let mut worker = Worker::default();
    ask(&mut worker, Command::CheckText { text: block.to_owned() });
    let Answer::Checked(check) = ask(&mut worker, Command::CheckFurther) else { panic!("{block}") };
    let mut figure = check.figure.clone().unwrap_or_else(|| panic!("{block}\n{}", json(&check)));
    // The author's own run opens in the workbench.
    figure.tracks[0].link.clear();
    assert_discreet(&format!("the editor with\n{block}"), &json(&figure));

    let site = Site::new(name);
    site.write("a.md", format!("```bivalent\n{block}\n```\n"));
    site.run("a.md --out out --home /", 0);
    assert_discreet(&format!("markdown of\n{block}"), &contents(&site.0.join("out")));

    site.write("a.txt", block);
    for line in ["import a.txt --json", "export a.txt --format player"] {
        let arguments: Vec<&str> = line.split(' ').collect();
        assert_discreet(&format!("{line} of\n{block}"), &command(&site, &arguments));
    }
}

/// Returns a link that holds the whole of `source`, with further fields.
fn link_of(source: &str, fields: &str) -> String {
    let whole = Document::import(source).expect(source).link(LinkEncoding::Readable);
    // The digests belong to the last step.
    let kept: Vec<&str> = whole.split('&').filter(|field| !field.starts_with("d=")).collect();
    format!("{}&{fields}", kept.join("&"))
}

/// Returns all that the figure of a link publishes. Its own link must pass the gate unchanged.
#[track_caller]
fn published(link: &str) -> String {
    let files = Film::record(link, English).expect(link).files(ColourTheme::Light, None);
    let again = outgoing_link(&files.link, Extent::Figure).expect(link);
    assert_eq!(again.link, files.link);
    json(&files)
}

/// Returns a diagram in which the second of `names` has a secret, and the third gets `login`.
/// `order` is that of their declarations.
fn three(names: [&str; 3], order: [usize; 3]) -> String {
    let declarations = order.map(|index| format!("  participant {}\n", names[index])).concat();
    let [first, second, third] = names;
    let messages = format!("  {first}->>{second}: hushkey\n  {first}->>{third}: login\n");
    format!("sequenceDiagram\n{declarations}{messages}")
}

const ORDERS: [[usize; 3]; 6] = [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]];

/// Checks what *Share* offers for a link that holds the whole of `source`.
fn check_link(source: &str, fields: &str, formats: &[ExportFormat]) {
    let link = link_of(source, fields);
    let mut worker = Worker::default();
    ask(&mut worker, Command::Open { link });

    let figure = FigureOptions::default();
    let files = Command::Figure { shade: ColourTheme::Light, language: English, step: None };
    let exports = formats.iter().map(|&format| Command::Export { format, figure });
    for command in exports.chain([files, Command::Slides { figure }]) {
        let route = format!("{command:?} with {fields} of\n{source}");
        let mut answer = ask(&mut worker, command);
        // Only the author reads them.
        if let Answer::Figure(files) = &mut answer {
            files.warnings.clear();
        }
        assert_discreet(&route, &json(&answer));
    }
}

/// The formats of figures that the files of [`Command::Figure`] do not include. A GIF is made from the first.
const FIGURES: [ExportFormat; 2] = [ExportFormat::AnimatedSvg, ExportFormat::Panels];

/// Checks every route for a trace with a line such as `hide: p2`.
fn check_trace(name: &str, source: &str, key: &str, value: &str) {
    // A PNG is made from the SVG.
    let is_readable = |it: &ExportFormat| ![ExportFormat::Png, ExportFormat::Edn].contains(it);
    let formats: Vec<_> = ExportFormat::ALL.into_iter().filter(is_readable).collect();
    match key {
        "at" => check_link(source, &format!("at={value}"), &formats),
        "to" => check_link(source, &format!("fig-to={value}"), &FIGURES),
        _ => check_link(source, &format!("fig-{key}={value}"), &formats),
    }
    check_block(name, &format!("title: T\n{key}: {value}\n{source}"));
}

#[test]
fn diagram_ends_where_its_figure_does() {
    let source = [START, VAULT, LATER].concat();
    check_trace("at", &source, "at", "2");
    check_trace("to", &source, "to", "2");
    check_trace("capital", &source.replace("sequenceD", "SequenceD"), "at", "2");
}

#[test]
fn diagram_hides_a_participant_by_any_of_its_names() {
    let source = [START, VAULT].concat();
    check_trace("name", &source, "hide", "Hushvault");
    for name in ["hushVAULT", "HushV", "p2"] {
        check_link(&source.replace("sequenceD", "SequenceD"), &format!("fig-hide={name}"), &[]);
    }
    check_link(&source, "fig-names=,,Hushsafe&fig-hide=Hushsafe", &[]);
}

#[test]
fn diagram_hides_a_kind_of_message_with_its_first_word() {
    let own = "Web->>Web: hushping hushtimer\n%% @delay a\n%% @deliver a\n";
    let source = [START, own, "Auth->>Web: hushping hushtext\nWeb->>Auth: hidden"].concat();
    check_trace("kind", &source, "hide", "hushping");
}

#[test]
fn what_if_with_its_own_diagram_hides_the_same() {
    let source = [START, VAULT].concat();
    let other = pack(&format!("{source}  Web->>Auth: logout\n"));
    check_link(&source, &format!("fig-hide=Hushvault&fig-if=Why/0/text={other}/at=20"), &[]);
}

#[test]
fn what_ifs_and_panels_hide_a_participant_wherever_they_declare_it() {
    for (names, word) in [
        (["Web", "Hushvault", "Auth"], "Hushvault"),
        (["Web", "Hushvault", "Auth"], "p1"),
        (["Web", "Hushvault", "Auth"], "@2"),
        (["p0", "p1", "p2"], "p1"),
        (["p1", "p2", "p3"], "@2"),
        (["P1", "P2", "P3"], "P2"),
    ] {
        for order in ORDERS {
            let other = three(names, order).replace("login", "logout");
            let mut panel = WhatIf { question: "Panel".to_owned(), ..WhatIf::default() };
            panel.set_own_link(&link_of(&other, "fig-title=T"));

            let what_if = format!("fig-if=Why/0/text={}", pack(&other));
            for fields in [what_if, format!("fig-compare=A&fig-if={panel}")] {
                let link = link_of(&three(names, ORDERS[0]), &format!("fig-hide={word}&{fields}"));
                let all = published(&link);
                assert_discreet(&link, &all);
                assert!(all.contains(">logout<") || all.contains("\\\"logout\\\""), "{link}");
            }
        }
    }
}

#[test]
fn every_route_hides_a_participant_of_a_what_if_or_a_panel() {
    let names = ["Web", "Hushvault", "Auth"];
    let other = three(names, ORDERS[4]);
    let what_if = format!("what if: Why\n  text: {}\n", pack(&other));
    let panel = format!("compare: A\nwhat if: B\n  link: {}\n", link_of(&other, "fig-title=T"));

    check_block("reordered", &format!("hide: Hushvault\n{what_if}{}", three(names, ORDERS[0])));
    // Only the panel has this participant.
    check_block("panel-hide", &format!("#v1/commit?n=2&at=2\nhide: Hushvault\n{panel}"));
}

#[test]
fn word_with_two_readings_stops_a_figure_but_its_link_opens() {
    let links = [
        link_of(&three(["P1", "P2", "P3"], ORDERS[0]), "fig-hide=p2"),
        link_of(&three(["p1", "p2", "p3"], ORDERS[0]), "fig-hide=p2"),
        link_of(
            &three(["a", "p2 as Vault", "c"], ORDERS[0]).replace(">p2 as Vault", ">p2"),
            "fig-hide=p2",
        ),
        "#v1/commit?n=3&at=2&fig-names=P1,P2,P3&fig-hide=p2".to_owned(),
        "#v1/history?ops=0.w1.0-4;1.r1.5-6;2.r1.5-6&clients=P1,P2,P3&fig-hide=p2".to_owned(),
    ];
    for link in links {
        let error = Film::record(&link, English).err();
        let is_refused = matches!(error, Some(ExportError::Figure(FilmError::Ambiguous { .. })));
        assert!(is_refused, "{link}: {error:?}");

        let opened = Document::open(&link).expect(&link).link(LinkEncoding::Readable);
        assert_eq!(Figure::of_link(&opened).hidden, ["p2"]);
        published(&link.replace("fig-hide=p2", "fig-hide=%402"));
    }

    // An earlier version has published this for `hide: P2`.
    published(&link_of(&three(["P1", "p1", "P3"], ORDERS[0]), "fig-hide=p1"));
}

#[test]
fn diagram_ends_at_its_step_despite_later_captions() {
    let source = [START, VAULT, LATER].concat();
    check_block(
        "at-caption",
        &format!("title: T\nat: 2\n4: hushcaption\npoint at 4: hushnote\n{source}"),
    );
    check_block("at-zero", &format!("title: login\nat: 0\n{}", source.replace("login", "hush")));

    let other = pack(&format!("{source}  Web->>Auth: hushlater\n"));
    for fields in [
        "at=2&fig-poster=5",
        "at=2&notes=5:hushcaption",
        "at=2&fig-from=2",
        "at=1&fig-if=Why/1/at=2/notes=5:hushcaption;end:Done",
        &format!("at=2&fig-if=Why/0/text={other}/notes=end:Done"),
    ] {
        let link = link_of(&source, fields);
        assert_discreet(fields, &published(&link));

        let warnings = outgoing_link(&link, Extent::Figure).expect(fields).warnings(English);
        assert_eq!(warnings.len(), fields.matches("hushcaption").count(), "{fields}");
    }
}

#[test]
fn diagram_has_no_text_before_its_pictures_begin() {
    let early = format!("{START}{VAULT}{LATER}").replace("login", "hushlogin").replace("Hush", "");
    let early = early.replace("\"hushtype\"", "\"database\"");
    let slow = "  Web->>Auth: slow\n  %% @delay slow\n";
    let ticks = "  Auth->>Web: tick\n".repeat(21);
    let source = format!("{early}{slow}{ticks}  Web->>Auth: login\n  %% @deliver slow\n");
    let last =
        Document::import(&source).expect("a diagram").run(English).expect("a run").current_step();
    let from = last - 2;

    check_block("from", &format!("from: {from}\n1: hushcaption\n{source}"));
    let diagram = unpacked(&published(&link_of(&source, &format!("fig-from={from}"))));
    assert!(diagram.contains(">tick<") && diagram.contains("slow"), "{diagram}");

    // A network does not show the steps that lead to its first.
    let source = source.replace("tick", "hushtick");
    let network = published(&link_of(&source, &format!("fig-from={from}&fig-view=network")));
    assert_discreet("the network", &network);
}

#[test]
fn still_picture_describes_no_later_step() {
    let source = [START, "  Auth->>Web: hushreply\n"].concat();
    let link = link_of(&source, "fig-poster=2&notes=2:First;4:Hushsecond");
    let film = Film::record(&link, English).expect("a figure");
    assert_discreet("the poster", &json(&film.poster_file(ColourTheme::Light)));
    assert_discreet("the description", &film.description);

    let link = link_of(&source, "notes=2:First;4:Hushsecond");
    let slides = export_slides(&link, FigureOptions::default(), English, None).expect("slides");
    assert_discreet("the first slide", &json(&slides[0]));
    assert!(json(&slides[1]).contains("Auth to Web: hushreply"));
}

#[test]
fn long_history_hides_any_client_and_keeps_its_verdict() {
    let operation = |client: &str, call: &str, value: u32| {
        let event =
            |kind| format!("{{:process :{client}, :type :{kind}, :f :{call}, :value {value}}}\n");
        event("invoke") + &event("ok")
    };
    let pairs =
        (1..=32).map(|it| operation("login", "write", it) + &operation("hushbob", "read", it));
    let valid: String = pairs.collect();

    let site = Site::new("long-history");
    for (reader, value, verdict) in [
        ("cy", 32, "Linearizable (8 of 65"),
        ("cy", 31, "Not linearizable"),
        ("hushbob", 31, "Not linearizable"),
    ] {
        let block = format!("hide: hushbob\n{valid}{}", operation(reader, "read", value));
        check_block("history-file", &block);

        site.write("a.txt", &block);
        let poster = command(&site, &["export", "a.txt", "--format", "poster"]);
        assert!(poster.contains(verdict), "{reader} reads {value}: {poster}");
    }
}

#[test]
fn panel_with_its_own_link_passes_the_gate_too() {
    let source = [START, VAULT, LATER].concat();
    let whole = Document::import(&source).expect("a diagram").link(LinkEncoding::Readable);
    for (name, fields) in
        [("panel-to", "fig-to=2"), ("panel-nested", "fig-to=2&fig-if=hushwhy/0/at=1")]
    {
        let panel = format!("compare: A\nwhat if: B\n  link: {whole}&{fields}\n");
        check_block(name, &format!("#v1/commit?n=2&at=2\n{panel}"));
        check_block(name, &format!("{panel}sequenceDiagram\n  A->>B: login\n"));
    }
}

#[test]
fn published_link_passes_the_gate_unchanged() {
    let source = [START, VAULT, LATER].concat();
    let whole = Document::import(&source).expect("a diagram").link(LinkEncoding::Readable);
    for fields in ["fig-to=2", "fig-to=0", "fig-hide=hushanswer,Hushvault", "fig-hide=login&at=9"] {
        let first = outgoing_link(&format!("{whole}&{fields}"), Extent::Figure).expect(fields).link;
        assert_eq!(outgoing_link(&first, Extent::Figure).expect(fields).link, first, "{fields}");
    }
}

#[test]
fn figure_of_a_whole_diagram_has_no_comments() {
    check_link(START, "fig-title=T", &FIGURES);
    let site = Site::new("comments");
    site.write("a.md", format!("```mermaid\n{START}```\n"));
    site.run("a.md --out out --home / --mermaid", 0);
    assert_discreet("markdown --mermaid", &contents(&site.0.join("out")));
}

#[test]
fn log_has_neither_later_nor_hidden_events() {
    check_trace("log-to", LOG, "to", "2");
    check_trace("log-hide", LOG, "hide", "hushvault");
}

#[test]
fn table_has_no_later_value_or_caption_and_no_hidden_name() {
    let table = "# hushcomment\nAnn: p1 a1login\nBob: p1 p2\nHushcy: p2 a2hushvalue\n";
    check_block("table", &format!("to: 6\nhide: Hushcy\n40: hushcaption\n{table}"));
    check_link(table, "fig-to=6&fig-hide=hushcy&notes=9:hushcaption", &FIGURES);
}

#[test]
fn run_file_has_no_later_note() {
    let file = r#"{"format": "bivalent-run", "version": 1, "scenario": {"protocol": "commit",
        "at": 6, "notes": [{"step": 1, "text": "login"}, {"step": 5, "text": "hushnote"}]}}"#;
    check_block("file", &format!("to: 2\n{file}"));
    check_link(file, "fig-to=2", &FIGURES);
}

#[test]
fn history_has_no_later_operation_and_no_hidden_name() {
    let link = "#v1/history?ops=2.whushvalue_b.20-30;0.wlogin.0-4;1.rlogin.6-10\
                &objects=x,hushobject&clients=Ann,Hushbob,Hushcy";
    check_block("history", &format!("{link}\nto: 2\nhide: Hushbob\n3: hushcaption"));
    check_link(link, "fig-to=2&fig-hide=p1", &FIGURES);
}

#[test]
fn command_exports_and_draws_only_up_to_its_step() {
    let site = Site::new("exports");
    site.write("a.mmd", [START, VAULT, LATER].concat().replace("sequenceD", "SequenceD"));
    for format in ["text", "mermaid", "json", "html", "poster"] {
        let printed = command(&site, &["export", "a.mmd", "--to", "2", "--format", format]);
        assert_discreet(format, &printed);
    }
    assert_discreet("draw", &command(&site, &["draw", "a.mmd", "--to", "2", "--svg"]));
}

#[test]
fn whole_run_keeps_its_source() {
    let source = [START, VAULT, LATER].concat();
    let site = Site::new("whole");
    site.write("a.mmd", &source);
    site.write("a.txt", format!("title: T\n{source}"));
    for line in [
        "import a.mmd",
        "import a.txt",
        "export a.mmd --format mermaid",
        "export a.mmd --format json",
    ] {
        let arguments: Vec<&str> = line.split(' ').collect();
        assert!(unpacked(&command(&site, &arguments)).contains(source.trim()), "{line}");
    }
}

#[test]
fn word_that_hides_nothing_stops_a_figure_but_its_link_opens() {
    let whole = Document::import(START).expect("a diagram").link(LinkEncoding::Readable);
    for link in [&whole, "#v1/commit?n=2&at=1", "#v1/history?ops=0.w1.0-4"] {
        let mut worker = Worker::default();
        let opened = ask(&mut worker, Command::Open { link: format!("{link}&fig-hide=Vault") });
        assert!(!matches!(opened, Answer::Error { .. }), "{link}");

        let figure = FigureOptions::default();
        for format in [ExportFormat::Svg, ExportFormat::Panels] {
            let answer = ask(&mut worker, Command::Export { format, figure });
            let is_refused =
                matches!(answer, Answer::Error { message } if message.contains("`Vault`"));
            assert!(is_refused, "{link} as {format:?}");
        }
    }
}
