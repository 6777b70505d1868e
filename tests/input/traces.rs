//! Tests sequence diagrams and vector-clock logs as runs, and the Mermaid export that writes them.

use bivalent::draw::{CausalCone, CausalRelation, EventCache, PictureOptions, Primitive, draw_run};
use bivalent::export::export;
use bivalent::protocols::AnyProtocol;
use bivalent::run::Protocol;
use bivalent::session::{Document, Link, Session, link_of, open};
use bivalent::sim::KeyedRng;
use bivalent::wire::link::figure::Figure;
use bivalent::wire::{EventKind, EventView, ExportFormat, FigureOptions, FileContent};
use bivalent::words::Language::English;
use bivalent_testing::{sample, sample_size};
use proptest::prelude::*;
use serde_json::Value;
use std::collections::BTreeSet;
use std::path::Path;

const DESIGN: &str = include_str!("../samples/diagram-design.md");
const LOG: &str = "c {\"a\":1, \"b\":1, \"c\":1}\njoin\na {\"a\":1}\nleft\na {\"a\":2, \"b\":1, \"c\":1}\ndone\nb {\"b\":1}\nright\n";

fn part(text: &str, index: usize) -> Box<Session> {
    match Document::import_in(text, index, English)
        .unwrap_or_else(|error| panic!("{error}\n{text}"))
    {
        Document::Run(run) => run,
        _ => panic!("no run: {text}"),
    }
}

/// Returns a diagram whose lines are separated by `|`.
fn diagram(lines: &str) -> String {
    format!("sequenceDiagram\n{}\n", lines.replace('|', "\n"))
}

fn error(text: &str) -> String {
    Document::import(text).err().unwrap_or_else(|| panic!("accepted: {text}")).to_string()
}

fn events(run: &Session) -> Vec<EventView> {
    bivalent::session::recent_events(run, u32::MAX, English)
}

fn sentences(run: &Session) -> Vec<String> {
    events(run).into_iter().skip(1).map(|event| event.text).collect()
}

fn counts(run: &mut Session) -> [u32; 3] {
    let trace = run.view(English).trace.expect("a trace");
    [trace.participants, trace.messages, trace.events]
}

fn file(run: &mut Session, format: ExportFormat) -> String {
    match export(run, format, FigureOptions::default(), English, None).expect("a file").content {
        FileContent::Text(text) => text,
        FileContent::Bytes(_) => panic!("no text"),
    }
}

#[test]
fn directives_delay_lose_and_crash() {
    let mut run = part(
        &diagram(
            "p1->>p0: ask p0|%% @delay old|%% @also|p1-xC: ask p0|%% @crash C|p0->>C: hi|%% @at 2.5|\
         %% @deliver old|%% @caption Late.|%% @recover C|C->>p1: never|%% @delay open",
        ),
        0,
    );
    let expected = [
        "p1 sends “ask p0” to p0 and C.",
        "C never receives “ask p0”.",
        "C crashes.",
        "p0 sends “hi” to C.",
        "C never receives “hi”.",
        "p0 receives “ask p0” from p1.",
        "C restarts.",
        "C sends “never” to p1.",
    ];
    assert_eq!((run.step(5), sentences(&run)), (0, expected.map(str::to_owned).into()));
    let view = run.view(English);
    assert_eq!((view.now, view.in_flight, view.quiescent), (2500, 1, true));
    let captions = Figure::captions_of(&view);
    assert_eq!((captions[0].step, captions[0].text.as_str()), (6, "Late."));
    assert!(run.act("crash.0").is_err() && open(&format!("{}&do=crash.0", view.link)).is_err());
    let mut shared = open(&view.link).expect("its own link");
    shared.seek(view.step);
    assert_eq!(shared.view(English).digest, view.digest);
}

#[test]
fn link_can_carry_plain_text() {
    let link = "#v1/diagram?text=sequenceDiagram%0AA-%3E%3EB%3A%20a%20%26%20%23b%20%3D%2050%25&fig-names=X";
    let mut run = open(link).expect("a trace");
    run.seek(2);
    assert_eq!(run.view(English).happened, "B receives “a & #b = 50%” from X.");
}

#[test]
fn markdown_offers_each_diagram_however_it_was_saved() {
    for text in [
        DESIGN.to_owned(),
        DESIGN.replace('\n', "\r"),
        format!("\u{feff}{}", DESIGN.replace('\n', "\r\n")),
    ] {
        let mut run = part(&text, 0);
        assert_eq!(counts(&mut run), [5, 6, 12]);
        assert_eq!(run.view(English).outline.parts, ["Checkout", "Refund"]);
        run.set("part", "2").expect("a second diagram");
        assert_eq!(
            sentences(&run),
            ["Shop sends “refund” to Bank.", "Bank receives “refund” from Shop."]
        );
    }
}

#[test]
fn errors_name_their_line_in_the_file() {
    for (lines, expected) in [
        ("A=>B: x", "line 4: unsupported syntax `A=>B: x`"),
        ("A->>B: x|loop|A->>B: y", "line 5: this block has no `end`"),
        ("A->>B: x|%% @deliver m", "line 5: no message named `m`"),
        ("participant A@{|type: queue|}|A=>B: x", "line 7: unsupported syntax"),
        ("A->>B: x|%% @crash A|A->>B: y", "line 6: `A` has crashed"),
    ] {
        let found = error(&format!("# Title\n```mermaid\n{}```\n", diagram(lines)));
        assert!(found.starts_with(expected), "{found}");
    }
    assert!(
        error(&format!("{LOG}b {{\"b\":1, \"a\":1}}\nagain"))
            .starts_with("line 9: this clock contradicts")
    );
}

#[test]
fn error_in_other_markup_names_the_line_of_the_diagram() {
    for (before, indent, after) in [
        ("Joining\n=======\n\n.. mermaid::\n\n", "    ", "\nMore text.\n"),
        ("= Joining\n\n[mermaid]\n----\n", "", "----\n"),
        ("* Joining\n#+begin_src mermaid\n", "", "#+end_src\n"),
        ("---\nlayout: post\n---\n<Mermaid chart={`\n", "  ", "`} />\n"),
        ("```\nls\n```\ntitle of the post\n", "", ""),
    ] {
        let why = error(&format!("{before}{indent}sequenceDiagram\n{indent}A->>B: x\n{after}"));
        let line = before.lines().count() + 1;
        assert!(why.starts_with(&format!("line {line}: a diagram begins here")), "{why}");
    }
}

#[test]
fn unknown_directive_is_a_comment_with_a_warning() {
    let text = diagram("A->>B: x|%% @see the notes|%% @delay m");
    let view = part(&format!("%% @author Ann\n{text}"), 0).view(English);
    assert_eq!((view.step, view.warnings.len()), (1, 1));
    assert!(view.warnings[0].starts_with("line 4: unknown directive `@see`"));
}

#[test]
fn rare_syntax_reads_like_the_usual() {
    let reversed = ["/|-", "/|--", "\\|-", "\\|--", "//-", "//--", "\\\\-", "\\\\--"];
    let others = [
        " participant A; B->>A: x",
        "\nparticipant X@{ \"type\": \"queue\", \"alias\": \"A\" }\nB->>X: x",
        "\nparticipant X@{\n  alias: A\n}\nB->>X: x",
        "\nparticipant X@{ \"alias\": \"known as Y\" } as A\nB->>X: x",
        "\nactivate B\ndestroy C\nparticipant A\nB->>A: x",
    ];
    let reversed = reversed.map(|sign| format!("\nA{sign}B: x"));
    for rest in reversed.iter().map(String::as_str).chain(others) {
        let view = part(&format!("sequenceDiagram{rest}"), 0).view(English);
        assert_eq!(view.happened, "A receives “x” from B.", "{rest}");
        assert_eq!((view.name(0).as_str(), view.processes.len()), ("A", 2), "{rest}");
    }
}

#[test]
fn no_branch_causes_another() {
    use CausalRelation::{Concurrent, Future, Past, Same};
    for (open, next) in [("alt", "else"), ("par", "and"), ("critical", "option")] {
        let lines =
            format!("A->>B: ask|{open}|rect red|B->>A: 200|end|{next}|B->>A: 401|end|A->>B: bye");
        let mut run = part(&diagram(&lines), 0);
        let all = events(&run);
        assert_eq!(
            Vec::from_iter(all.iter().map(|event| event.lamport)),
            [0, 1, 2, 3, 4, 3, 4, 5, 6]
        );
        let cone = CausalCone::new(&all.into_iter().collect(), 4);
        let relations = Vec::from_iter((2..=7).map(|step| cone.relation(step)));
        assert_eq!(relations, [Past, Past, Same, Concurrent, Concurrent, Future]);
        assert!(file(&mut run, ExportFormat::Plantuml).contains(&format!("\nend\nelse {next}\n")));
        let link = format!("{}&event-clocks=vector", run.view(English).link);
        let mut stamped = part(&link, 0);
        assert!(stamped.view(English).warnings[0].contains("different branches"));
        for format in [ExportFormat::Svg, ExportFormat::Text] {
            assert!(file(&mut stamped, format).contains("different branches"));
        }
    }
}

#[test]
fn trailing_comma_is_dropped_only_outside_texts() {
    for line in [r#"{"host":"a","event":"[1,]","clock":{"a":1,},},"#, r#"a {"a":1,} x[1,]"#] {
        assert!(sentences(&part(line, 0))[0].ends_with("[1,]"), "{line}");
    }
}

#[test]
fn size_limit_is_exact() {
    let log = |events: u32| {
        (1..=events).map(|nth| format!("a {{\"a\":{nth}}}\ntick\n")).collect::<String>()
    };
    assert_eq!(counts(&mut part(&log(10_000), 0)), [1, 0, 10_000]);
    for text in [log(10_001), diagram(&"A->>B: x|".repeat(5001))] {
        assert!(error(&text).contains("10,000"));
    }
}

#[test]
fn dragging_an_arrowhead_rewrites_the_text() {
    let text = diagram("A->>B: one|%% @caption Here.|A->>B: two|B->>A: ok");
    let mut run = part(&text, 0);
    let before = sentences(&run);
    run.reschedule_delivery("0-1", 4).expect("a later arrival");
    let moved = "A->>B: one|%% @delay m1|A->>B: two|%% @deliver m1|%% @caption Here.|B->>A: ok";
    assert_eq!(file(&mut run, ExportFormat::Mermaid), diagram(moved));
    run.reschedule_delivery("0-1", 2).expect("an earlier arrival");
    assert_eq!(sentences(&run), before);
    run.undo();
    run.undo();
    assert_eq!(file(&mut run, ExportFormat::Mermaid), text);
}

#[test]
fn log_is_sorted_and_its_messages_come_from_the_clocks() {
    let lines: Vec<&str> = LOG.lines().collect();
    let layout = |write: fn(&[&str]) -> String| lines.chunks(2).map(write).collect::<String>();
    for text in [
        LOG.to_owned(),
        layout(|it| format!("\u{1b}[1;32m{}\u{1b}[0m\r\n{}\r\n", it[0], it[1])),
        layout(|it| format!("{}\n{}\n", it[1], it[0])),
        layout(|it| format!("[INFO] {} {}\n", it[0].replace('"', "\\\""), it[1])),
    ] {
        let mut run = part(&text, 0);
        assert_eq!(counts(&mut run), [3, 3, 4]);
        let last =
            ["c receives “right” from b and sends “join” to a.", "a receives “join” from c: done"];
        assert_eq!(sentences(&run)[3..], last);
    }
    let warnings = part(&lines[..6].join("\n"), 0).view(English).warnings;
    assert!(warnings[0].contains("the log lacks, at b."), "{warnings:?}");
}

/// Returns the lines of a random log, in full and without some entries that their events inherit.
fn logs_with_omissions(seed: u64) -> [Vec<String>; 2] {
    const HOSTS: usize = 4;
    let mut rng = KeyedRng::new(seed, 0);
    let mut clocks = [[0; HOSTS]; HOSTS];
    let mut sent: Vec<(usize, [u32; HOSTS])> = Vec::new();
    let mut logs = [Vec::new(), Vec::new()];

    for event in 0..20 {
        let host = rng.below(HOSTS as u32) as usize;
        let message = sent.get(rng.below(2 * sent.len() as u32 + 1) as usize).copied();
        let (sender, stamp) = message.unwrap_or((host, [0; HOSTS]));
        let clock = &mut clocks[host];
        *clock = std::array::from_fn(|p| clock[p].max(stamp[p]) + u32::from(p == host));
        sent.push((host, *clock));

        for (log, omits) in logs.iter_mut().zip([false, true]) {
            let is_written = |p: &usize| !omits || [host, sender].contains(p) || rng.below(2) == 0;
            let written = (0..HOSTS).filter(|p| clock[*p] > 0).filter(is_written);
            let entries: Vec<String> = written.map(|p| format!("\"h{p}\":{}", clock[p])).collect();
            log.push(format!("h{host} {{{}}}\nevent {event}\n", entries.join(", ")));
        }
    }
    logs
}

#[test]
fn omitted_entry_of_a_clock_is_inherited_with_a_warning() {
    for seed in 0..sample_size(12, 500) {
        let mut logs = logs_with_omissions(seed);
        if seed % 2 == 1 {
            logs.iter_mut().for_each(|log| log.reverse());
        }

        let [full, short] = logs.map(|log| log.concat());
        let (mut expected, mut run) = (part(&full, 0), part(&short, 0));
        assert_eq!(sentences(&run), sentences(&expected), "{short}");
        assert_eq!(expected.view(English).warnings, [""; 0], "{full}");

        let warnings = run.view(English).warnings;
        assert_eq!(warnings.iter().any(|it| it.contains("omit entries")), short != full, "{short}");
    }
}

#[test]
fn contradiction_between_clocks_names_its_entry() {
    for (log, expected) in [
        (r#"a {"a":1} x|a {"a":2} x|b {"a":2,"b":1} x|b {"a":1,"b":2} x"#, r#"line 3 ("a": 2)"#),
        (r#"a {"a":1,"b":1} x|b {"a":1,"b":1} x"#, r#"line 2 ("a": 1)"#),
        (r#"a {"a":1,"c":1} x|b {"a":1,"b":1} x|c {"b":1,"c":1} x"#, "contradicts the one in line"),
    ] {
        let why = error(&log.replace('|', "\n"));
        assert!(why.contains(expected) && !why.contains("executions"), "{why}");
    }
}

/// Returns the lines of a log in a layout with the words HOST, TEXT and CLOCK.
fn ping_pong(layout: &str) -> [String; 4] {
    [
        ("ann", "ping bob", r#"{"ann":1}"#),
        ("bob", "heard ann", r#"{"ann":1,"bob":1}"#),
        ("bob", "pong ann", r#"{"ann":1,"bob":2}"#),
        ("ann", "heard bob", r#"{"ann":2,"bob":2}"#),
    ]
    .map(|(host, text, clock)| {
        layout.replace("HOST", host).replace("TEXT", text).replace("CLOCK", clock)
    })
}

#[test]
fn host_is_the_one_whose_entry_is_new() {
    let expected = sentences(&part(&ping_pong("HOST CLOCK\nTEXT").join("\n"), 0));
    assert_eq!(expected[1], "bob receives “ping bob” from ann: heard ann");
    for layout in [
        "10:00:03 HOST: TEXT CLOCK",
        "INFO [HOST] TEXT vc=CLOCK",
        "TEXT HOST CLOCK",
        "TEXT CLOCK",
        r#"{"host":"HOST","event":"TEXT","clock":CLOCK,"msg_id":1}"#,
        r#"{"sizes":{"ann":9},"vector_clock":CLOCK,"msg":"TEXT","by":"HOST","to":"ann"},"#,
        r#"{"host":"HOST","event":"TEXT","clock":CLOCK, }"#,
        r#"{"fields":{"node":"HOST","vc":CLOCK},"what":"TEXT"}"#,
    ] {
        let mut lines = ping_pong(layout);
        assert_eq!(sentences(&part(&lines.join("\n"), 0)), expected, "{layout}");
        lines.reverse();
        assert_eq!(sentences(&part(&lines.join("\n"), 0)), expected, "{layout}");
    }
}

#[test]
fn file_of_one_host_has_no_event_of_its_peer() {
    for layout in ["HOST: TEXT CLOCK", "TEXT HOST CLOCK"] {
        let run = part(&ping_pong(layout)[1..3].join("\n"), 0);
        assert_eq!(sentences(&run), ["bob: heard ann", "bob: pong ann"], "{layout}");
    }
}

#[test]
fn host_can_be_any_json_string() {
    for host in ["Thread[main,5,main]", "pool{1}", "[::1]:80", "ann's node"] {
        let mut run = part(&ping_pong("HOST CLOCK\nTEXT").join("\n").replace("ann", host), 0);
        assert_eq!(counts(&mut run), [2, 2, 4], "{host}");
        assert_eq!(run.view(English).processes[0].name, host);
    }
}

/// Returns both ends of each delivered message, as a process and a rank among its ends. These
/// determine the happened-before relation.
fn communication(run: &Session) -> Vec<[(u32, usize); 2]> {
    let all = events(run);
    let deliveries = all.iter().filter(|it| it.kind == EventKind::Deliver);
    let arrows: Vec<_> = (deliveries.filter_map(|event| {
        let message = event.received.as_ref()?;
        let original = message.id.split('.').next()?;
        let send = all.iter().find(|it| it.sends.iter().any(|sent| sent.id == original))?;
        Some(((message.from, send.step), (message.to, event.step)))
    }))
    .collect();
    let ends: BTreeSet<_> = arrows.iter().flat_map(|it| [it.0, it.1]).collect();
    let rank = |(p, step): (u32, u32)| (p, ends.range((p, 0)..(p, step)).count());
    arrows.iter().map(|(send, delivery)| [rank(*send), rank(*delivery)]).collect()
}

#[test]
fn mermaid_export_of_every_scenario_imports_with_the_same_causal_order() {
    let built_in =
        AnyProtocol::ALL.iter().flat_map(Protocol::scenarios).map(|it| link_of(it.scenario));
    let stormy =
        (1..9).map(|seed| format!("#v1/paxos?seed={seed}&storm=30&dup=200&loss=100&at=150"));
    let mut arrows = 0;
    for link in sample(built_in.chain(stormy)) {
        let mut run = open(&link).expect("a valid link");
        run.seek(Link::read(&link).expect("a valid link").scenario.at.min(300));
        let imported = part(&file(&mut run, ExportFormat::Mermaid), 0);
        let original = communication(&run);
        assert_eq!(communication(&imported), original, "{link}");
        arrows += original.len();
    }
    assert!(arrows > 1000, "{arrows}");
}

#[test]
fn multicast_has_one_vector_timestamp_in_every_text_format() {
    let mut run = open("#v1/diagram?n=3&event-clocks=vector&do=ask.0.send.1-2;next.0-1;next.0-2")
        .expect("a link");
    run.seek(3);
    assert!(file(&mut run, ExportFormat::Text).contains("(1,0,1)  p2 receives"));
    assert!(file(&mut run, ExportFormat::Mermaid).contains("Note over p2: (1,0,1)"));
    let json: Value = serde_json::from_str(&file(&mut run, ExportFormat::Json)).expect("JSON");
    assert_eq!(json["events"][3]["vector"], serde_json::json!([1, 0, 1]));
}

#[test]
fn every_label_is_whole_and_uncovered_unless_it_is_filtered() {
    let mut run = part(DESIGN, 0);
    let (view, all) = (run.view(English), events(&run));
    let cache: EventCache = all.iter().cloned().collect();
    let bare = |text: &str| text.replace(char::is_whitespace, "");
    for (width, fields) in [(700.0, ""), (360.0, ""), (700.0, "fig-hide=charge")] {
        let figure = Figure::parse(fields).expect("a figure");
        let picture = draw_run(&view, &cache, &PictureOptions::new(&figure, width, English));
        let lines = picture.shapes.iter().filter_map(|shape| match &shape.form {
            Primitive::Text { text, .. } => Some(bare(text)),
            _ => None,
        });
        let drawn: String = lines.collect();
        let labels = (all.iter().flat_map(|it| &it.sends).map(|it| &it.text))
            .chain(all.iter().flat_map(|it| &it.labels).filter_map(|it| it.note.as_ref()))
            .chain(view.outline.sections.iter().map(|it| &it.text))
            .chain(view.processes.iter().map(|it| &it.name));
        for label in labels {
            let is_shown = fields.is_empty() || !label.starts_with("charge");
            assert_eq!(drawn.contains(&bare(label)), is_shown, "{label} at {width}");
        }
        for (index, area) in picture.word_areas.iter().enumerate() {
            assert!(area.min.x >= 0.0 && area.max.x <= width, "{area:?}");
            assert!(!picture.word_areas[..index].iter().any(|it| it.intersects(area)), "{area:?}");
        }
    }
}

const STATEMENTS: [&str; 23] = [
    "autonumber",
    "A-->>+B: x",
    "B-)-A: x",
    "deactivate A",
    "destroy B",
    "create actor D",
    "rect red|par|B->>+B: x|and|Note left of A: n|end|end",
    "A->>B: x",
    "B-xA: é",
    "A->>A: y",
    "B<<->>C: z; C->>A:",
    "A->>B: x|%% @delay m",
    "B->>B: x|%% @delay m",
    "%% @deliver m",
    "%% @drop m",
    "%% @also",
    "%% @crash B",
    "%% @recover B",
    "%% @caption c",
    "Note over B: n",
    "Note over A,C: n",
    "alt|A->>C: #|else|end",
    "%% @at 1",
];

proptest! {
    #![proptest_config(ProptestConfig::with_cases(sample_size(24, 256)))]

    #[test]
    fn accepted_diagrams_replay_without_refusals(
        lines in prop::collection::vec(prop::sample::select(&STATEMENTS[..]), 0..20),
        (nth, step) in (0..4u32, 0..20u32),
    ) {
        let mut text = diagram("A->>B: first");
        for line in lines {
            let longer = format!("{text}{}\n", line.replace('|', "\n"));
            text = if Document::import(&longer).is_ok() { longer } else { text };
        }
        let mut run = part(&text, 0);
        let messages = counts(&mut run)[1];
        run.reschedule_delivery(&format!("0-{nth}"), step).ok();
        let all = events(&run);
        prop_assert!(all.iter().all(|event| event.kind != EventKind::Refused));
        let sent = all.iter().flat_map(|it| &it.sends).filter(|it| it.lost.is_none());
        prop_assert_eq!(sent.count() as u32, messages);
        prop_assert!(file(&mut run, ExportFormat::Svg).contains("first"));
    }
}

#[test]
#[ignore = "needs the external data sets in ../shared/data"]
fn external_logs_have_the_counts_that_shiviz_finds() {
    for folder in ["shiviz", "traces/shiviz"] {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../shared/data").join(folder);
        let read = |name: &str| std::fs::read_to_string(folder.join(name)).expect("the data set");
        for log in serde_json::from_str::<Vec<Value>>(&read("expected.json")).expect("a list") {
            let text = read(log["file"].as_str().expect("a name"));
            for (index, expected) in
                log["executions"].as_array().expect("a list").iter().enumerate()
            {
                let expected =
                    ["hosts", "message_edges", "events"].map(|key| expected[key].clone());
                assert_eq!(
                    counts(&mut part(&text, index)).map(Value::from),
                    expected,
                    "{}",
                    log["file"]
                );
            }
        }
    }
}

#[test]
fn other_text_is_told_which_notations_open() {
    for text in ["flowchart LR\nA-->B\n", "# Design\n\nNo diagram yet.\n"] {
        let error = bivalent::session::Document::import(text).err().expect("it is no run");
        assert!(error.to_string().contains("sequenceDiagram"), "{error}");
    }
}

#[test]
fn unknown_text_is_told_which_formats_are_read() {
    for (text, advice) in [
        ("hello", "no known format"),
        ("sequenceDiagam\nA->>B: hi", "the line `sequenceDiagram`"),
        ("flowchart LR\nA --> B", "only sequence diagrams"),
    ] {
        let error = Document::import(text).err().expect(text).to_string();
        assert!(error.contains(advice), "{text}: {error}");
    }
}
