//! Tests the notations of textbooks: Paxos tables, and histories with one line per process.

use bivalent::history::{ConsistencyModel, ConsistencyVerdict, DEFAULT_LIMIT, read};
use bivalent::session::{Document, Link, Session, open_at_link_step};
use bivalent::wire::{Answer, HistoryView, VerdictStatus};
use bivalent::words::Language::{Chinese, English};
use bivalent::words::LocalizedError;
use bivalent_testing::sample_size;

/// Opens a text whose lines are separated by ` / `.
fn import(text: &str) -> Result<Document, String> {
    Document::import(&text.replace(" / ", "\n")).map_err(|error| {
        assert!(!error.explain(Chinese).is_ascii());
        error.to_string()
    })
}

fn error(text: &str) -> String {
    import(text).err().unwrap_or_else(|| panic!("`{text}` was accepted"))
}

fn open(link: &str) -> Box<Session> {
    open_at_link_step(Link::read(link).expect("it is a link")).expect("it opens")
}

fn run(table: &str) -> Box<Session> {
    let mut document = import(table).unwrap_or_else(|why| panic!("{table}\n{why}"));
    open(&document.run(English).expect("it is a run").link().text())
}

/// Writes down what each acceptor has done. With `has_columns`, each step has its own column.
fn table_of(run: &mut Session, has_columns: bool) -> String {
    let view = run.view(English);
    let mut rows: Vec<String> = (1..=view.processes.len()).map(|p| format!("S{p}:")).collect();
    let interventions = run.link().scenario.interventions;
    for event in run.events(0, view.step + 1, English).events {
        let action = interventions.iter().find(|it| it.step == event.step);
        let action = action.map_or_default(|it| it.action.to_string());
        let refusal = if event.sends.is_empty() { "✗" } else { "" };
        let (p, entry) = match (event.received, action.strip_prefix("recover.")) {
            (Some(it), _) if it.kind == "prepare" => (it.to, format!("p{}{refusal}", it.text)),
            (Some(it), _) if it.kind == "accept" => {
                let (value, ballot) = it.text.split_once(" in ballot ").expect("it has both");
                (it.to, format!("a{ballot}v{value}{refusal}"))
            }
            (_, Some(p)) => (p.parse().expect("it is a process"), "reboot".to_owned()),
            _ => continue,
        };
        let width = rows.iter().map(|row| row.chars().count()).max().filter(|_| has_columns);
        let row = &mut rows[p as usize];
        *row = format!("{row:width$} {entry}", width = width.unwrap_or(0));
    }
    rows.join(" / ")
}

fn still_possible(run: &mut Session) -> String {
    let section = run.view(English).summary.expect("there is a summary").parts.remove(0);
    assert_eq!(section.title, "Which values can still be chosen?");
    section.answer.expect("it has an answer")
}

#[test]
fn tables_of_random_runs_open_as_runs_with_the_same_table() {
    for seed in 0..sample_size(3, 300) {
        let (n, ballots) = (3 + seed % 3, ["numbers", "pairs"][seed / 3 % 2]);
        let (step, p) = (5 + seed % 37, seed / 7 % 3);
        let link = format!(
            "#v1/paxos?n={n}&proposers=3&schedule=async&loss=150&dup=50&ballots={ballots}&seed={seed}\
             &do={step}:crash.{p};recover.{p}&at={}",
            45 + seed % 50
        );
        let mut original = open(&link);
        let table = table_of(&mut original, false);
        for text in [&table, &table_of(&mut original, true)] {
            let mut copy = run(text);
            assert_eq!(table_of(&mut copy, false), table, "{link}");
            let answer = still_possible(&mut copy);
            copy.step(200);
            let view = copy.view(English);
            assert!(
                view.properties.iter().all(|it| it.verdict != VerdictStatus::Violated),
                "{text}"
            );
            for value in view.processes.iter().filter_map(|process| process.decided) {
                assert!(
                    answer == "Any value" || answer.contains(&view.value_name(value)),
                    "{text}"
                );
            }
        }
    }
}

#[test]
fn table_says_which_values_can_still_be_chosen() {
    for (table, answer) in [
        ("S1: p1 a1v1 / S2: p1 / S3:", "Any value"),
        ("S1: p7 a7B dB / S2: p7 a7B dB / S3: dead...", "Only B"),
        ("S1: p4 a4X p9 / S2: p4 p8 a8Y / S3: p4 p8 p9 a9X", "Y or X"),
        ("S1: p1 a1foo / S2: p1 a1foo reboot p2 a2? / S3: p2 a2?", "Only foo"),
        ("S1: p20 a20v7 / S2: p20 p30 a30v8 / S3: p30", "7 or 8"),
        // Ballot 2 has the promises of a majority without votes, and S1 would still accept it.
        ("S1: p1 a1X / S2: p1 p2 p3 a3Y / S3: p2 p3", "Any value"),
        ("S1: p1 a1X p3 / S2: p1 p2 p3 a3Y / S3: p2 p3", "X or Y"),
    ] {
        assert_eq!(still_possible(&mut run(table)), answer, "{table}");
    }
}

#[test]
fn forbidden_entry_is_named_with_a_bug_that_allows_it() {
    for (table, entry, rule, bug) in [
        (
            "S1: p1 a1X p3 a3X / S2: p1 p2 a2Y / S3: p2 a2Y p3",
            "`a3X` at S1",
            "must propose Y",
            "wrong-pick",
        ),
        ("S1: p4 a5Y a4X / S2: p4 p5 / S3: p5 a5Y", "`a4X` at S1", "in ballot 5", "no-raise"),
        (
            "S1: p7 a7X / S2: p7 p8 reboot a7X a8Y / S3: p8 a8Y",
            "`a7X` at S2",
            "in ballot 8",
            "promise-amnesia",
        ),
        ("S1: p1 a1X / S2: p1 p2 a1X / S3: p2", "`a1X` at S2", "in ballot 2", "ignore-promise"),
        (
            "S1: p1 a1X / S2: p1 p2 a2Y / S3: p1 a1X p2 a2Y",
            "`a2Y` at S2",
            "must propose X",
            "ignore-votes",
        ),
        ("A1: a1X / A2: a1X / A3: a2Y", "`a2Y` at A3", "lists every vote", "ignore-votes"),
        (
            "S1: p1 a1X / S2: p1 a1X reboot p2 a2Y / S3: p2 a2Y",
            "`a2Y` at S3",
            "must propose X",
            "vote-amnesia",
        ),
        ("S1: p1 a1X / S2: / S3:", "`a1X` at S1", "1 of the 2 promises", "count-twice"),
        ("S1: p1 a1X / S2: p1 a1Y / S3:", "`a1Y` at S2", "has the value X", "ballot-reuse"),
        ("S1: p1 p4 a4X / S2: p1 / S3:", "`a4X` at S1", "1 of the 2 promises", "stale-replies"),
        ("S1: p1 a1X p4 / S2: p1 p4 a4X dX / S3:", "`dX` at S2", "no majority", "count-by-value"),
    ] {
        let (why, line) = (error(table), format!("bug: {bug}"));
        assert!([entry, rule, &line].iter().all(|part| why.contains(part)), "{table}\n{why}");
        assert_eq!(run(&format!("{table} / {line}")).view(English).broken_rules.len(), 1);
    }
}

#[test]
fn promises_are_inferred_if_a_table_lists_none() {
    for (table, answer) in [
        ("A1: a1X / A2: a2Y / A3:", "X or Y"),
        ("A1: (1, X) / A2：（2，Y） / A3: -", "X or Y"),
        ("A1: a4X / A2: a1X a4X / A3: a2Y crash", "Only X"),
        ("A1: a1X / A2: a1X✗ a2Y / A3: a2Y", "Only Y"),
    ] {
        assert_eq!(still_possible(&mut run(table)), answer, "{table}");
    }
}

#[test]
fn spellings_of_a_table_give_the_same_run() {
    for table in [
        "Question 3: what is chosen? / S1: p10 a10X / S2: p10 p11 / S3: / S1 is slow.",
        "\u{feff}S₁：P 10，A 10 X\r\nS₂：P 10，P 11\r\nS₃：\r\n",
        "- S1: prepare(10), accept(10, \"X\") / - S2: prepare(n=10) -> prepare(11) # late / - S3: -",
        "| Server | 1 | 2 | / |---|---|---| / | S1 | p10 | a10vX | / | S2 | p10 | p11 | / | S3 | | |",
        "S1\tp10\ta10X / S2\tp10\tp11 / S3\t\t",
        "S1 wants to propose X. / S1: p10 a10X / S2: p10 p11 / S3: / “p10” is a prepare.",
        "Alice: p10 a10X / Bob: p10 p11 / Carol: -",
        "```text / S1: p10 a10X / S2: p10 p11 / S3: (nothing yet) / ```",
        "A: prepare(n10) accept(n10,X) / B: promise(N₁₀) promise(b11) / C:",
    ] {
        assert_eq!(
            table_of(&mut run(table), false),
            "S1: p10 a10vX / S2: p10 p11 / S3:",
            "{table}"
        );
    }
}

fn acceptors(table: &str) -> Vec<String> {
    let view = run(table).view(English);
    view.processes.iter().map(|it| view.name(it.id)).collect()
}

/// The ways to write a row, given its name and its entries.
const LAYOUTS: [fn(&str, &str) -> String; 4] = [
    |name, entries| format!("{name}: {entries}\n"),
    |name, entries| format!("{name}: {entries}\n\n"),
    |name, entries| format!("- {name}: {entries}\n# A comment\n"),
    |name, entries| format!("| {name} | {entries} |\n"),
];

#[test]
fn idle_row_is_an_acceptor_or_an_error_that_says_how_to_mark_it() {
    for (names, have_one_stem) in [
        (["S1", "S2", "S3"], true),
        (["A", "B", "C"], true),
        (["Athens", "Rio de Oro", "Cyrene"], false),
        (["us-east-1", "eu-west-1", "ap-south-1"], false),
        (["主节点", "乙", "备用节点"], false),
    ] {
        for (layout, busy) in LAYOUTS.iter().flat_map(|it| (1..7).map(move |set| (it, set))) {
            let table = |idle: &str| -> String {
                let row = |p: usize| layout(names[p], if busy >> p & 1 == 1 { "p1" } else { idle });
                (0..names.len()).map(row).collect()
            };
            assert_eq!(acceptors(&table("-")), names, "{}", table("-"));

            let is_idle_at_edge = busy & 0b101 != 0b101;
            for table in ["", "(nothing yet)"].map(table) {
                match is_idle_at_edge && !have_one_stem {
                    true => assert!(error(&table).contains(": -`"), "{table}"),
                    false => assert_eq!(acceptors(&table), names, "{table}"),
                }
            }
        }
    }
}

/// The meaning of a line without entries.
#[derive(Clone, Copy, PartialEq)]
enum Role {
    /// It has the form of a row, so it is refused whatever the result is.
    Row,
    /// It is refused if further acceptors would change the result.
    Doubtful,
    Heading,
}

/// Checks a line beside three rows. `place` joins the line with them.
fn assert_role(label: &str, names: [&str; 3], place: fn(&str, &str) -> String, role: Role) {
    // Two votes are a majority only of three. One vote is none, however many acceptors there are.
    for (entries, is_decisive) in [(["p1 a1X", "p1 a1X", "p1"], true), (["p1"; 3], false)] {
        let rows = [0, 1, 2].map(|p| format!("{}: {}", names[p], entries[p])).join("\n");
        let table = place(label, &rows);
        if role == Role::Heading || role == Role::Doubtful && !is_decisive {
            assert_eq!(acceptors(&table), names, "{table}");
            continue;
        }

        let line = 1 + table.lines().position(|line| line == label).expect("it has the label");
        let why = error(&table);
        assert!(why.starts_with(&format!("line {line}:")) && why.contains("`#`"), "{why}");
        assert_eq!(acceptors(&place(&format!("#{label}"), &rows)), names, "{table}");
    }
}

const FREE_NAMES: [&str; 3] = ["Ann", "Bob", "Cy"];
const SERIES: [&str; 3] = ["S1", "S2", "S3"];
const SPACED_SERIES: [&str; 3] = ["Server 1", "Server 2", "Server 3"];
const LETTERS: [&str; 3] = ["A", "B", "C"];

#[test]
fn line_above_a_table_is_a_heading_unless_it_is_named_like_the_rows() {
    use Role::{Doubtful, Heading, Row};
    for (label, roles) in [
        ("Figure 2:", [Heading; 4]),
        ("Consider this run:", [Heading; 4]),
        ("Question 3: what is chosen?", [Heading; 4]),
        ("The second run", [Heading; 4]),
        ("| Name | |\n|---|---|", [Heading; 4]),
        ("Athens:", [Row, Heading, Heading, Heading]),
        ("情况如下：", [Row, Heading, Heading, Heading]),
        ("New York: (nothing yet)", [Row, Heading, Heading, Heading]),
        ("Athens: none", [Doubtful, Heading, Heading, Heading]),
        ("Q:", [Row, Heading, Heading, Row]),
        ("west1:", [Row; 4]),
        ("Server 7:", [Heading, Heading, Row, Heading]),
        ("S7, S8:", [Heading, Doubtful, Heading, Heading]),
        ("S7, S8: -", [Row; 4]),
        ("St. Louis: p1", [Row; 4]),
    ] {
        for (names, role) in [FREE_NAMES, SERIES, SPACED_SERIES, LETTERS].into_iter().zip(roles) {
            assert_role(label, names, |label, rows| format!("{label}\n{rows}"), role);
        }
    }
}

#[test]
fn line_below_a_table_is_refused_if_it_could_change_the_result() {
    use Role::{Doubtful, Heading, Row};
    for (label, names, role) in [
        ("S4, S5: -", SERIES, Row),
        ("S7:", SERIES, Row),
        ("Server 4:", SERIES, Doubtful),
        ("Servers 4 to 7: no messages", SERIES, Doubtful),
        ("S4 and S5 are down.", SERIES, Doubtful),
        ("Answer: only X", SERIES, Doubtful),
        ("S1 is slow.", SERIES, Heading),
        ("Is X chosen?", LETTERS, Heading),
        ("Nothing reaches D or E.", LETTERS, Doubtful),
        ("Di:", FREE_NAMES, Row),
        ("Athens", FREE_NAMES, Doubtful),
        ("Athens: none", FREE_NAMES, Doubtful),
    ] {
        assert_role(label, names, |label, rows| format!("{rows}\n{label}"), role);
        assert_role(label, names, |label, rows| format!("{rows}\n\n---\n{label}"), role);
    }

    // Three votes of three survive one more acceptor, but a range may name any number.
    let unanimous = "S1: p1 a1X / S2: p1 a1X / S3: p1 a1X";
    assert_eq!(acceptors(&format!("{unanimous} / Answer: only X")), SERIES);
    assert!(error(&format!("{unanimous} / S4-S7: idle")).contains("`S4-S7`"));
    assert!(error("S1: p1 a1X / Phase 2: / S2: p1 a1X / S3: p1").contains("`Phase 2`"));
}

#[test]
fn row_of_several_acceptors_is_refused() {
    for (names, list) in [
        (SERIES, "S4 and S5"),
        (SERIES, "S4-S5"),
        (SERIES, "S4 5"),
        (SPACED_SERIES, "Server 4-5"),
        (LETTERS, "D E"),
        (FREE_NAMES, "Di and Ed"),
        (FREE_NAMES, "丁和戊"),
    ] {
        for entries in ["down", "-", "p1"] {
            let rows = names.map(|name| format!("{name}: p1 / ")).concat();
            let why = error(&format!("{rows}{list}: {entries}"));
            assert!(why.starts_with("line 4: expected a line of its own"), "{list}: {why}");
        }
    }
}

#[test]
fn only_the_next_or_previous_name_continues_a_series() {
    let series = [
        ["S1", "S2", "S3", "S4", "S5"],
        ["A", "B", "C", "D", "E"],
        ["dc1-n1", "dc1-n2", "dc1-n3", "dc1-n4", "dc1-n5"],
        ["node08", "node09", "node10", "node11", "node12"],
        ["Server 1", "Server 2", "Server 3", "Server 4", "Server 5"],
    ];
    for (names, present) in series.iter().flat_map(|it| (0..32_u32).map(move |set| (it, set))) {
        if present & 0b100 == 0 {
            continue;
        }

        let listed: Vec<&str> =
            (0..names.len()).filter(|p| present >> p & 1 == 1).map(|p| names[p]).collect();
        let row = |name: &&str| format!("{name}: {}\n", if *name == names[2] { "p1" } else { "" });
        let table: String = listed.iter().map(row).collect();

        let has_no_hole =
            (present >> present.trailing_zeros()).trailing_ones() == present.count_ones();
        match has_no_hole {
            true => assert_eq!(acceptors(&table), listed, "{table}"),
            false => assert!(error(&table).contains("idle acceptor"), "{table}"),
        }
    }
}

#[test]
fn one_error_lists_all_doubtful_lines() {
    let why = error("veiw: grid / Given: / Ann: p1 a1X / Bob: p1 /  / west1: / west2:");
    let expected = "line 1: `veiw` is a misspelt setting: write `view`. \
        `Given` (line 2), `west1` (line 6) and `west2` (line 7) may be idle acceptors or headings.";
    assert!(why.starts_with(expected), "{why}");
    assert!(error("title: T / A: p1 / veiw: grid").contains("misspelt setting"));
}

#[test]
fn remark_can_confirm_its_entry() {
    for remark in ["(chosen)", "(ok)", "(OK)", "（已选定）"] {
        let table = format!("S1: p1 {remark} a1X / S2: p1 a1X {remark} / S3:");
        assert_eq!(still_possible(&mut run(&table)), "Only X", "{table}");
    }
    for remark in ["(not chosen)", "(ok?)", "(ok) (in flight)"] {
        let why = error(&format!("S1: p1 a1X / S2: p1 a1X {remark} / S3:"));
        assert!(why.contains("would change the result"), "{why}");
    }
}

#[test]
fn idle_acceptor_of_a_block_is_no_caption() {
    let block = "title: T / New York: - / 甲: - / Cy: p1 a1X / Di: p1 a1X / Ed: p1";
    assert_eq!(still_possible(&mut run(block)), "Any value");
}

#[test]
fn unknown_remark_is_an_error_if_the_result_depends_on_its_entry() {
    for voters in 1..=3 {
        for remarked in 0..1_u32 << voters {
            let row = |p: u32| match (p < voters, remarked >> p & 1 == 1) {
                (false, _) => format!("S{p}: p1\n"),
                (true, false) => format!("S{p}: p1 a1X\n"),
                (true, true) => format!("S{p}: p1 a1X (in flight)\n"),
            };
            let table: String = (0..3).map(row).collect();
            let needs_remarked = voters >= 2 && voters - remarked.count_ones() < 2;
            let refusal = import(&table).err();
            assert_eq!(refusal.is_some(), needs_remarked, "{table}");
            assert!(refusal.is_none_or(|why| why.contains("`(in flight)`")), "{table}");
        }
    }

    for table in [
        "S1: (pending) a1X / S2: a1X / S3:",
        "S1: p1 a1X / S2: p1 (sent) / S3:",
        "S1: p1 a1X / S2: p1 p2 a2Y (maybe) / S3: p2",
    ] {
        assert!(error(table).contains("would change the result"), "{table}");
    }
}

#[test]
fn malformed_text_is_refused_at_its_line() {
    for (text, expected) in [
        ("S1: p1 / S2: p1 / S3: q1", "line 3: expected an entry"),
        ("S1: p1 a1 p2 / S2: p1", "found `a1`"),
        ("A: prepare(m) / B: prepare(m)", "line 1: expected an entry such as p1"),
        ("S1: p1 / S2: p2.2", "line 2: expected ballots"),
        ("S1: p1 / S1: p2", "line 2: expected only one line"),
        ("S1: p1 / p2 a2X", "line 2: expected the name"),
        ("S1: p1 crash p2 / S2: p2", "S1 is down"),
        ("S1: p1 a1X p2 / S2: p1 p2 / S3: p2          a2?", "X or the proposer's own value"),
        (&format!("S1: {}", "p1 ".repeat(201)), "200 entries"),
        ("P1: W(x)1 / P2: R(x)", "line 2: expected a register and a value"),
        ("P1: W(x)1 / P2: E(x)1", "line 2: expected an operation"),
        ("P1: |-Wx1-| / P2: Rx1", "line 2: expected intervals"),
        ("x = 0 / x = 1 / P1: R(x)0 R(y)1", "line 2: expected one initial value"),
        ("P1: R(x)0 / x = 0", "line 2: expected no equation below"),
        ("x = 0 / P1: W(x)1 / x = 1", "line 3: expected no equation below"),
        ("P1: W(x)1 / and then the other one does R(x)2", "line 2: expected the name"),
        ("P1: W(x)1 / 随后另一个进程执行R(x)2", "line 2: expected the name"),
        ("P1: W(x)1 / P1 then R(x)2", "line 2: expected the name"),
        ("P1: W(x)1 / P2: R(x)1 /  / R(x)2", "line 4: expected the name"),
        ("Ann: W(x)1 / Bob: inc(x)", "line 2: expected an operation"),
        ("P1: W(x)1 / P1 (later): R(x)2", "line 2: expected the same name"),
        ("(a) / P1: W(x)1 / (b) / P1: R(x)2", "line 4: expected one history"),
        ("H1: P1: W(x)1 P2: R(x)1 / H2: P1: R(x)2", "line 2: expected one history"),
        ("P1: W(x)1    P1: W(x)2", "line 1: expected one history"),
        ("P1: |-Wx1-| P2: |-Rx0-|", "line 1: expected a line for each"),
        ("A: q.enq(1) / B: q.deq()", "line 2: expected an operation"),
    ] {
        assert!(error(text).contains(expected), "{text}\n{}", error(text));
    }
}

/// Imports a history, and returns what its link opens.
fn history(text: &str) -> HistoryView {
    let view = |mut document: Document| match document.view(English) {
        Answer::History(view) => *view,
        _ => panic!("`{text}` is no history"),
    };
    let imported = view(import(text).unwrap_or_else(|why| panic!("{text}\n{why}")));
    assert_eq!(view(Document::open(&imported.link).expect("its link opens")), imported);
    imported
}

#[test]
fn spellings_of_a_history_give_the_same_operations() {
    for text in [
        "P1: W(x)1 R(y)0 / P2: R(x)1",
        "Is this allowed? / P1: W(x)=1, R(y)=0; / P2: ──── R(x) → 1 ──▶ ← late",
        "P₁：w₁（x）1　r₁（y）0\r\nP₂：r₂（x）1",
        "P1: W(x,1) R(y,0) P2: R(x,1)",
        "History: P1: W(x) 1; P2:; P1: R(y) 0; P2: R(x) 1",
        "P1: W(x)1 /     R(y)0 / P2: R(x)1",
        "P1: / W(x)1 / R(y)0 /  / P2: / R(x)1",
        "1. P1: W(x)1 / 2. P1: R(y)0 / 3. P2: R(x)1",
        "9\tP1: W(x)1 / 10\tR(y)0 / 11\tP2: R(x)1",
        "We're to read (slowly) this. / P1: x.write(1) y.read() → 0 / P2: x.read(1) / # R(x)2?",
        "P1: Wx1 Ry0 / P2: Rx(1)",
        "P1: store(x, 1) load(y) -> 0 / P2: x.load() = 1",
        "P1: write(x, 1) => ok read(y) => 0 / P2: get(\"x\"): 1",
        "| P1 | W(x) 1 | R(y,0) | / |---|---|---| / | P2 | | R(x=1) |",
    ] {
        let told: Vec<String> =
            history(text).operations.into_iter().map(|it| it.description).collect();
        assert_eq!(told, ["P1 wrote 1 at x", "P1 read 0 at y", "P2 read 1 at x"], "{text}");
    }
    let named = history("Alice: W(flag)Up W(余额)-2500 / Bob: R(flag)NIL").operations;
    assert_eq!(named[0].description, "Alice wrote \"Up\" at flag");
    assert!(named[1].description.contains("-2500") && named[1].description.ends_with("余额"));
}

#[test]
fn history_is_checked_for_linearizability_only_if_it_has_intervals() {
    for (text, expected) in [
        ("P1: W(x)a / P2:          R(x)NIL R(x)a", &[("sequential", true)][..]),
        ("P1: W(x)1 R(y)0 / P2: W(y)1 R(x)0", &[("sequential", false)]),
        ("x = 5 / P1: R(x)5 W(initial)1", &[("sequential", true)]),
        ("initially nil / P1: R(x)5 W(x)5", &[("sequential", false)]),
        ("Initially x = 5. / P1: R(x)5 cas(x,5,6) cas(x,5,7) fails", &[("sequential", true)]),
        ("C1: |-Wx1-| / C2:     |-Rx0-|", &[("linearizable", true), ("sequential", true)]),
        ("|-Wx1-| /          |-Rx0-|", &[("linearizable", false), ("sequential", true)]),
        (
            "P: --|Wx1|--------> / Q: --------|Rx0|-->",
            &[("linearizable", false), ("sequential", true)],
        ),
        (
            "P: |Wx1|--|Wx2|--> / Q: --------[Rx1]-->",
            &[("linearizable", true), ("sequential", true)],
        ),
        ("P: --Wx1--------> / Q: --------Rx0-->", &[("sequential", true)]),
        ("|P1|Wx1|--| / |P2|--|Rx0|", &[("sequential", true)]),
        ("|-Wx1-- /          |-Rx0-|", &[("linearizable", true), ("sequential", true)]),
    ] {
        let properties = history(text).properties;
        let found: Vec<_> =
            properties.iter().map(|it| (&*it.name, it.status == VerdictStatus::Holds)).collect();
        assert_eq!(found, expected, "{text}");
        let record = read(&text.replace(" / ", "\n"), None).expect("it was imported");
        let record = read(&record.json(), None).expect("its export can be read");
        let holds = matches!(record.linearizable(DEFAULT_LIMIT), ConsistencyVerdict::Yes { .. });
        assert_eq!(holds, expected[0].1, "{text}");
    }
}

#[test]
fn command_and_page_agree_on_lines_and_initial_values() {
    for (text, is_consistent) in [
        ("P1: R(x)0 W(x)1 / P2: R(x)1 W(x)0", true),
        ("P1: R(x)5 W(x)1 / P2: R(x)1 W(x)5", false),
        ("P1: R(x)1 W(y)1 / P2: R(y)1 W(x)1", false),
        ("P1: R(x)5 R(x)6", false),
        ("initially x = 0, y = 1 / P1: R(x)0", true),
        ("x = 0 / y = 1 / P1: R(x)0 R(y)1", true),
        ("x = 5 / P1: R(x)5 R(y)0", true),
        ("x = 5 / P1: R(x)5 R(y)5", false),
        ("z = x = y = 5 / P1: R(x)5 R(y)5", true),
        ("All registers are initially 5. / b = 6 / P1: R(a)5 R(b)6 R(c)5", true),
        ("初始 余额 = 100，库存 = 3。 / P1: R(余额)100 R(库存)3", true),
        ("P1: R(x)1 R(y)2 / Initially x = 1, y = 2", true),
        ("P1: W(x)a P2: W(x)b P3: R(x)b R(x)a P4: R(x)a R(x)b", false),
        ("P1: W(x)1 P2: W(x)2 P3: R(x)0 R(x)2 R(x)1 P4: R(x)1 R(x)2", false),
        ("P1: R(y)0 W(x)1 W(x)2 / P2: R(x)2 R(x)1", false),
        ("所有变量的初始值为0。 / P1: R(x)1", false),
        ("Problem 2 asks for the initial value. / P1: R(x)0", true),
        ("P1: W(x)1 W(x)2 / P2: R(x)2 / Process three (slow): R(x)2 R(x)1", false),
        ("P1: W(x)1 W(x)2 / Client #2: R(x)2 R(x)1", false),
        ("1: W(x)1 W(x)2 / 2: R(x)1", true),
        ("P1:       W(x)1 W(x)2 / P2: R(x)2 / P1: R(x)1", false),
        ("A: q.enq(1) q.enq(2) / B: q.deq() → empty q.deq(1)", true),
        ("A: q.enq(x) q.enq(y) / B: q.deq(): y", false),
    ] {
        let record = read(&text.replace(" / ", "\n"), None).expect(text);
        let holds = matches!(record.sequential(DEFAULT_LIMIT), ConsistencyVerdict::Yes { .. });
        assert_eq!(holds, is_consistent, "{text}");
        assert_eq!(history(text).properties[0].status == VerdictStatus::Holds, holds, "{text}");
    }
}

#[test]
fn assumed_initial_values_are_named() {
    let record = read("P1: R(x)0 R(y)0", None).expect("a history");
    let why = record.explain(&record.sequential(DEFAULT_LIMIT), English);
    assert!(why.ends_with("if the initial value is 0."), "{why}");
}

#[test]
fn unnamed_line_is_a_client_of_its_own_whatever_the_others_are_called() {
    let names = ["", "C1:", "C2:", "C3:"];
    for choice in 0..names.len().pow(3) {
        let rows = [choice % 4, choice / 4 % 4, choice / 16].map(|index| names[index]);
        let repeats_name =
            names[1..].iter().any(|name| rows.iter().filter(|it| *it == name).count() > 1);

        // All three writes overlap, which is an error only within one client.
        let text = rows.map(|name| format!("{name:4}|--Wx1--|\n")).concat();
        assert_eq!(read(&text, None).is_err(), repeats_name, "{text}");
    }
}

#[test]
fn long_history_inherits_the_weak_models_or_names_their_limit() {
    let causal = |last_read: u32| {
        let write = |value| format!("0 :invoke :write {value}\n0 :ok :write {value}\n");
        let writes: String = (0..2001).map(write).collect();
        let text = format!("{writes}0 :invoke :read nil\n0 :ok :read {last_read}\n");

        let models = [ConsistencyModel::Linearizable, ConsistencyModel::WEAK[0]];
        read(&text, None).expect("a history").judge_all(&models, DEFAULT_LIMIT, English).remove(1)
    };

    assert_eq!(causal(2000).status, VerdictStatus::Holds);
    let stale = causal(1999);
    assert_eq!(stale.status, VerdictStatus::Unknown);
    assert!(stale.why.contains("up to 2,000 operations"), "{}", stale.why);
}

#[test]
fn client_is_named_once() {
    let operations = history("Client 1: W(x)1 Client 2: R(x)1").operations;
    assert_eq!(operations[0].description, "Client 1 wrote 1 at x");
}

#[test]
fn table_can_have_remarks_and_leading_rejections() {
    let done =
        |row: &str| table_of(&mut run(&format!("S1: p1 a1vA / S2: {row} / S3: p2 a2vB")), false);
    let expected = done("p1 p2 a1vA✗ a2vB");
    for row in [
        "p1 p2 rejected a1 a2vB",
        "p1 p2 (rejected a1vA) a2v??",
        "p1 p2 rejected a1vA a2vB",
        "p1 p2 a1 (rejected) a2vB",
        "p1 p2 a1vA rejected a2vB",
        "p1 p2 a1vA (rejected: too old) （太晚了） a2vB",
    ] {
        assert_eq!(done(row), expected, "{row}");
    }
    assert!(error("S1: p1 a1X / S2: p1 a1X (lost) / S3:").contains("`(lost)`"));
}
