//! Tests `bivalent mark` on the kinds of files that lecturers receive.
#![cfg(feature = "cli")]

use bivalent::wire::link::fragment::pack;
use bivalent::wire::{FaultBudget, Question, QuestionKind, Worksheet};
use serde_json::{Value, json};
use std::io::{Cursor, Write};
use std::process::{Command, Stdio};
use zip::write::SimpleFileOptions;

const START: &str = "#v1/lamport?n=3&pattern=quiet";

/// Runs `mark` on standard input: (exit code, standard output, standard error).
fn mark(file: impl AsRef<[u8]>, options: &[&str]) -> (i32, String, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
    command.args(["mark", "-"]).args(options);
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().expect("the command starts");
    child.stdin.take().expect("it is piped").write_all(file.as_ref()).expect("it reads the file");
    let output = child.wait_with_output().expect("the command ends");
    let text = |bytes| String::from_utf8(bytes).expect("it prints UTF-8");
    (output.status.code().expect("it exits"), text(output.stdout), text(output.stderr))
}

fn marked(file: impl AsRef<[u8]>, options: &[&str]) -> Value {
    let (code, out, err) = mark(file, &[options, &["--json"]].concat());
    assert_eq!(code, 0, "{err}");
    serde_json::from_str(&out).expect("it prints JSON")
}

/// Returns the values of `keys` in each object of a list.
fn pick(list: &Value, keys: &[&str]) -> Value {
    let row = |row: &Value| keys.iter().map(|key| row[key].clone()).collect::<Value>();
    list.as_array().expect("it is a list").iter().map(row).collect()
}

/// Returns a solution link in which the clock of `p` reaches `clock`. The task requires 2.
fn solution(p: u32, clock: usize, by: &str) -> String {
    let task = Question::task(&format!("Count at p{p}"), &format!("clock(p{p}) = 2"));
    let task = task.in_link(START).expect("it is complete");
    let interventions = vec![format!("ask.{p}.event"); clock].join(";");
    Question::solution(&task, &format!("{START}&do={interventions}&at={clock}"), by, "")
        .expect("it is a task")
}

/// Returns the link of the task that [`solution`] solves.
fn task(p: u32) -> String {
    Question::unsolved_link(&solution(p, 2, "")).expect("it is a task")
}

fn archive(parts: &[(&str, &str)]) -> Vec<u8> {
    let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, text) in parts {
        zip.start_file(*name, SimpleFileOptions::default()).expect("the name is new");
        zip.write_all(text.as_bytes()).expect("it is in memory");
    }
    zip.finish().expect("it is in memory").into_inner()
}

/// Builds a workbook with a sheet of notes, and a second sheet with the given cells and hyperlinks.
fn workbook(cells: &str, hyperlinks: &str) -> Vec<u8> {
    two_sheets(&row(1, &[("A", "Due on Monday")]), cells, hyperlinks)
}

fn two_sheets(first: &str, cells: &str, hyperlinks: &str) -> Vec<u8> {
    const OFFICE: &str = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    let relations = |all: &[(&str, &str)]| {
        let one = |(id, (kind, target)): (usize, &(&str, &str))| {
            format!(r#"<Relationship Id="r{id}" Type="{OFFICE}/{kind}" Target="{target}"/>"#)
        };
        format!(
            "<Relationships>{}</Relationships>",
            all.iter().enumerate().map(one).collect::<String>()
        )
    };
    let sheet = |cells: &str, hyperlinks: &str| {
        format!(
            r#"<worksheet xmlns:r="{OFFICE}"><sheetData>{cells}</sheetData><hyperlinks>{hyperlinks}</hyperlinks></worksheet>"#
        )
    };
    let sheets =
        r#"<sheet name="Notes" sheetId="1" r:id="r0"/><sheet name="Class" sheetId="2" r:id="r1"/>"#;
    archive(&[
        ("_rels/.rels", &relations(&[("officeDocument", "xl/workbook.xml")])),
        (
            "xl/workbook.xml",
            &format!(r#"<workbook xmlns:r="{OFFICE}"><sheets>{sheets}</sheets></workbook>"#),
        ),
        (
            "xl/_rels/workbook.xml.rels",
            &relations(&[
                ("worksheet", "worksheets/notes.xml"),
                ("worksheet", "worksheets/class.xml"),
            ]),
        ),
        ("xl/worksheets/notes.xml", &sheet(first, "")),
        ("xl/worksheets/class.xml", &sheet(cells, hyperlinks)),
        (
            "xl/worksheets/_rels/class.xml.rels",
            &relations(&[("hyperlink", "https://example.org/")]),
        ),
    ])
}

fn row(line: u32, cells: &[(&str, &str)]) -> String {
    let cell = |(column, text): &(&str, &str)| {
        let text = text.replace('&', "&amp;");
        match text.strip_prefix('=') {
            Some(formula) => {
                format!(r#"<c r="{column}{line}" t="str"><f>{formula}</f><v>link</v></c>"#)
            }
            None if text.parse::<u32>().is_ok() => {
                format!(r#"<c r="{column}{line}"><v>{text}</v></c>"#)
            }
            None => format!(r#"<c r="{column}{line}" t="inlineStr"><is><t>{text}</t></is></c>"#),
        }
    };
    format!(r#"<row r="{line}">{}</row>"#, cells.iter().map(cell).collect::<String>())
}

#[test]
fn sparse_workbook_is_read_with_hyperlinks_and_formulas() {
    let formula = format!("=HYPERLINK(\"https://example.org/{}\",\"link\")", solution(1, 2, "Cem"));
    let cells = [
        row(2, &[("B", "Student ID"), ("C", "Name"), ("D", "Solution")]),
        row(3, &[("B", "21006"), ("C", "Ann"), ("D", &solution(1, 2, "021006"))]),
        row(4, &[("C", "Bo"), ("D", "my solution")]),
        row(5, &[("C", "Cem"), ("D", &formula)]),
        row(1_048_576, &[("C", "Dana"), ("XFD", "late")]),
    ];
    let location = solution(1, 2, "Bo")[1..].replace('&', "&amp;");
    let hyperlink = format!(r#"<hyperlink ref="D4" r:id="r0" location="{location}"/>"#);
    let marks = marked(workbook(&cells.concat(), &hyperlink), &[]);
    let expected = json!([
        [3, "Ann", "solved", null],
        [4, "Bo", "solved", null],
        [5, "Cem", "solved", null],
        [1_048_576, "Dana", "unread", "Nothing was submitted."],
    ]);
    assert_eq!(pick(&marks["solutions"], &["line", "name", "result", "why"]), expected);
}

#[test]
fn unsupported_files_are_rejected_with_a_reason() {
    let compound = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1".to_vec();
    let stream = "EncryptedPackage".encode_utf16().flat_map(u16::to_le_bytes);
    let wide: String = (1..300).map(|line| row(line, &[("XFD", "x")])).collect();
    for (file, expected) in [
        (compound.clone(), ".xls"),
        (compound.into_iter().chain(stream).collect(), "encrypted"),
        (archive(&[("content.xml", "")]), ".ods"),
        (archive(&[("ann.txt", "")]), "extract"),
        (workbook("", "")[..200].to_vec(), "damaged"),
        (workbook(&wide, ""), "4,000,000 cells"),
    ] {
        let (code, _, err) = mark(file, &[]);
        assert!(code == 2 && err.contains(expected), "{expected}: {err}");
    }
}

#[test]
fn totals_count_each_task_once_per_student() {
    let rows = [
        ("José", "1", solution(0, 1, "Jose")),
        ("José", "1", solution(0, 2, "Jose")),
        ("jose", "1", solution(0, 2, "Jose")),
        ("José", "1", solution(1, 2, "Jose")),
        ("José", "2", solution(1, 2, "2")),
        ("=Bo", "3", "sorry".to_owned()),
    ];
    let rows: String = rows.map(|(name, id, link)| format!("{name},{id},{link}\n")).concat();
    let file = format!("Name,Student number,Solution\n{rows}");
    let sheet = Worksheet { title: String::new(), tasks: vec![task(0), task(1)] }.link();
    let sheet = sheet.expect("it has tasks");
    let marks = marked(&file, &["--totals", "--task", &sheet]);
    let expected =
        json!([["José", "1", 2, 2, [1, 2]], ["José", "2", 1, 2, [2]], ["=Bo", "3", 0, 2, []]]);
    assert_eq!(pick(&marks["totals"], &["name", "id", "solved", "of", "tasks"]), expected);
    assert_eq!(marks["solutions"][2]["why"], Value::Null, "handing in twice is not copying");
    assert!(
        marks["solutions"][5]["why"].as_str().is_some_and(|why| why.contains("no solution link"))
    );
    let csv = "\u{feff}name,id,solved,of,solved tasks\nJosé,1,2,2,1 2\nJosé,2,1,2,2\n'=Bo,3,0,2,\n";
    assert_eq!(mark(&file, &["--totals", "--csv", "--task", &sheet]).1, csv);
    assert!(mark(&file, &["--totals", "--task", &sheet]).1.contains("José  1   2       2   1 2\n"));
}

#[test]
fn csv_carries_the_other_columns_and_totals_show_equal_sheets() {
    let file = with_solutions(
        "Timestamp,Name,Link,Why\n9:00,Ann,<Ann>,\"=one\ntwo\"\n9:05,Bo,<!Bo>,guess\n\
         9:10,Cy,<Cy>,\n9:15,Bo,,later\n9:20,,,nobody\nTotal,,2,\n",
    );
    let expected = "\u{feff}name,id,solved,of,solved tasks,same as line,Timestamp,Why\n\
        Ann,,1,1,1,5,9:00,'=one two\nBo,,0,1,,,9:05 | 9:15,guess | later\nCy,,1,1,1,2,9:10,\n";
    assert_eq!(mark(&file, &["--totals", "--csv", "--task", &task(1)]).1, expected);

    let csv = mark(&file, &["--csv"]).1;
    let lines: Vec<&str> = csv.lines().collect();
    assert!(lines[0].ends_with(",remark,link,Timestamp,Why"), "{csv}");
    assert!(
        lines[2].starts_with("4,Bo,1,not solved") && lines[2].ends_with(",9:05,guess"),
        "{csv}"
    );
}

#[test]
fn row_of_totals_is_no_student() {
    for label in ["Total", "TOTAL:", "合计"] {
        let file = with_solutions(&format!("Name,Answer\nAnn,<Ann>\nTotal Lee,\n{label},1\n"));
        assert_eq!(totals(file, &[]).0, "Ann//1; Total Lee//0");
    }
}

#[test]
fn task_that_a_student_has_made_easier_earns_no_point() {
    let easier = Question::task("Count at p1", "step >= 0").in_link(START).expect("it is complete");
    let easier = Question::solution(&easier, START, "", "").expect("it is a task");
    let honest = solution(1, 2, "");
    let file = format!("Name,Answer\nAnn,{honest}\nBo,{easier}\n");

    assert_eq!(totals(&file, &[]).0, "Ann//1; Bo//0");
    let (_, _, err) = mark(&file, &[]);
    assert!(err.contains("different versions") && err.contains("--task"), "{err}");
}

#[test]
fn output_grows_linearly_with_identical_solutions() {
    let row = format!("Ann,{}\n", solution(1, 2, ""));
    let [few, many] = [300, 900].map(|rows| mark(row.repeat(rows), &["--json"]).1);
    assert!(many.len() < few.len() * 31 / 10, "{} and {} bytes", few.len(), many.len());
    let marks: Value = serde_json::from_str(&many).expect("it prints JSON");
    assert_eq!(marks["tasks"][0]["solved"], 900);
    let last = &marks["solutions"][899];
    assert_eq!((&last["group"], &last["sameAs"][0]), (&json!(1), &json!(1)));
}

#[test]
#[ignore = "slow"]
fn message_flood_fails_only_its_own_row() {
    let link = |body: &str| {
        let start = "def on_start():\n    propose(1)\n    send(me, \"tell\", [])\n";
        format!("#v1/own?n=3&code={}", pack(&format!("{start}def on_tell(sender, load):\n{body}")))
    };
    let mut task = Question::task("Decide", "termination is holds");
    if let QuestionKind::Task(assignment) = &mut task.asks {
        assignment.means.program = Some(FaultBudget::default());
    }
    let task = task.in_link(&link("    pass\n")).expect("it is complete");
    let flood = link("    decide(1)\n    send(everyone, \"tell\", [None] * 40000)\n");
    let attempts = [format!("{flood}&at=1"), format!("{flood}&at=5000"), link("    decide(1)\n")];
    let links =
        attempts.map(|attempt| Question::solution(&task, &attempt, "", "").expect("it is a task"));
    let marks = marked(links.join("\n"), &[]);
    assert_eq!(
        pick(&marks["solutions"], &["result"]),
        json!([["notSolved"], ["notSolved"], ["solved"]])
    );
    for row in 0..2 {
        let why = marks["solutions"][row]["why"].to_string();
        assert!(why.contains("memory limit") && why.contains("line 6"), "{why}");
    }
}

/// Replaces each `<SIGNATURE>` by a correct solution, and each `<!SIGNATURE>` by a wrong one.
fn with_solutions(table: &str) -> String {
    let mut parts = table.split(['<', '>']);
    let mut text = parts.next().unwrap_or_default().to_owned();
    while let (Some(by), Some(rest)) = (parts.next(), parts.next()) {
        let clock = if by.starts_with('!') { 1 } else { 2 };
        text += &format!(
            "https://example.org/{}{rest}",
            solution(1, clock, by.trim_start_matches('!'))
        );
    }
    text
}

/// Returns the totals as `NAME/ID/SOLVED; ...`, and standard error.
fn totals(file: impl AsRef<[u8]>, options: &[&str]) -> (String, String) {
    let (code, out, err) =
        mark(file, &[options, &["--totals", "--json", "--task", &task(1)]].concat());
    let marks: Value = serde_json::from_str(&out).unwrap_or_default();
    let total =
        |it: &Value| format!("{}/{}/{}", it["name"], it["id"], it["solved"]).replace('"', "");
    let all = marks["totals"].as_array().into_iter().flatten().map(total);
    (if code == 0 { all.collect::<Vec<_>>().join("; ") } else { "refused".to_owned() }, err)
}

#[test]
#[ignore = "more"]
fn students_are_told_apart_in_every_layout() {
    let mut failures = Vec::new();
    for case in include_str!("../samples/layouts.txt").split("\n# ").skip(1) {
        let (title, rest) = case.split_once('\n').expect("a case has a title");
        let (table, expected) = rest.split_once("\n= ").expect("a case has totals");
        let options: Vec<_> =
            title.split_once(" | ").map_or_default(|it| it.1.split(' ').collect());
        let (found, err) = totals(with_solutions(table), &options);
        let mut expected = expected.trim_end().lines();
        let is_right = expected.next() == Some(&found);
        if !is_right || !expected.all(|line| err.contains(line.trim_start_matches("! "))) {
            failures.push(format!("{title}\n{found}\n{err}"));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn sheet_without_submissions_lists_its_students() {
    let titles = row(1, &[("A", "學號"), ("B", "姓名"), ("C", "連結")]);
    let idle =
        [row(2, &[("A", "2026003"), ("B", "王五")]), row(3, &[("A", "2026001"), ("B", "張三")])];
    let done = row(2, &[("A", "2026001"), ("B", "張三"), ("C", &solution(1, 2, "張三"))]);
    let file = two_sheets(&format!("{titles}{}", idle.concat()), &format!("{titles}{done}"), "");
    assert_eq!(totals(file, &[]).0, "王五/2026003/0; 張三/2026001/1");
    let (found, err) = totals(workbook(&format!("{titles}{done}"), ""), &[]);
    assert!(found == "張三/2026001/1" && err.contains("-[Notes]: skipped"), "{found}\n{err}");
}

#[test]
fn wrapped_links_in_a_mail_keep_their_lines() {
    let wrapped = |by: &str| {
        let link = with_solutions(by);
        link.as_bytes().chunks(72).map(String::from_utf8_lossy).collect::<Vec<_>>().join("\n")
    };
    let (ann, bo) = (wrapped("<Ann>"), wrapped("<Bo>"));
    let marks =
        marked(format!("Name,Mail text\nAnn,\"Hi\n{ann}\nThanks\"\nBo,\"{bo} Bye\"\n"), &[]);
    let expected = json!([[2, "Ann", "solved"], [4 + ann.lines().count(), "Bo", "solved"]]);
    assert_eq!(pick(&marks["solutions"], &["line", "name", "result"]), expected);
    let mail = format!("Dear Dr Lee,\n\n{ann}\n\nBest regards,\nAnn\n");
    assert_eq!(totals(mail, &[]).0, "Ann//1");
}

#[test]
fn unsolved_tasks_of_a_handed_in_sheet_change_no_grade() {
    let unsolved = Question::unsolved_link(&solution(0, 2, "")).expect("it is a task");
    let sheet = |tasks| Worksheet { title: "Week 3".to_owned(), tasks }.link().expect("a sheet");
    let whole = sheet(vec![unsolved, solution(1, 2, "Ann")]);
    let only_solved = sheet(vec![solution(1, 2, "Ann")]);

    let (code, table, _) = mark(&whole, &[]);
    assert_eq!(
        (code, table.lines().filter(|line| line.contains("Ann")).count()),
        (0, 1),
        "{table}"
    );
    assert_eq!(table, mark(&only_solved, &[]).1);
}
