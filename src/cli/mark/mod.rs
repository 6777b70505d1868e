//! `mark`: solutions that were handed in, each replayed and judged.
//!
//! | file | what it holds |
//! |---|---|
//! | `table` | the files: links, or tables of learning platforms |
//! | `judge` | one link |
//! | `copies` | whose a solution is, and which are the same |

mod copies;
mod judge;
mod table;

use self::copies::{Roster, Signer, compare};
use self::judge::{Judged, Result};
use self::table::{Entry, Table};
use super::{Format, Outcome, Report, text};
use crate::session::task::Deeds;
use crate::wire::{Question, Worksheet, without_question};
use crate::words::{Language, Phrase, clip, list};
use crate::{phrase, say};
use indicatif::ProgressBar;
use rayon::prelude::*;
use serde::Serialize;
use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

/// The most bytes that are taken from a file.
const MOST: u64 = 256 * 1024 * 1024;

#[derive(clap::Args)]
pub struct Arguments {
    /// The solutions: links, one a line, or a table (CSV) as learning platforms export it; - for standard input
    #[arg(value_name = "FILE", required = true)]
    files: Vec<PathBuf>,
    /// The link of the task or the worksheet that was set; solutions of anything else do not count
    #[arg(long, value_name = "LINK")]
    task: Option<String>,
    /// The column with the names: its title or its number [default: as the titles tell]
    #[arg(long, value_name = "COLUMN")]
    name: Option<String>,
    /// Prints a table for spreadsheets
    #[arg(long, conflicts_with = "json")]
    csv: bool,
    #[command(flatten)]
    format: Format,
}

/// A solution, or a row without one.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct Mark {
    file: String,
    line: usize,
    name: String,
    signed: String,
    /// The number of its task, from 1.
    task: Option<usize>,
    result: Result,
    steps: u32,
    acts: u32,
    means: BTreeMap<String, u32>,
    answer: String,
    /// The other lines of its file with the same solution.
    same_as: Vec<usize>,
    /// A number that it shares with all solutions that are the same, in whichever file.
    group: Option<usize>,
    why: Option<String>,
    link: String,
    #[serde(skip)]
    way: String,
    /// Where it stands, and where the same solution does, for people.
    #[serde(skip)]
    place: String,
    #[serde(skip)]
    same: String,
}

/// A row of one of the files.
struct Row<'a> {
    file: &'a str,
    /// Its line, after its file if there are several.
    place: String,
    entry: &'a Entry,
    /// True if its table says whose it is.
    is_named: bool,
}

/// A task, and how it went.
#[derive(Debug, Serialize)]
struct Task {
    number: usize,
    text: String,
    solved: usize,
    of: usize,
}

/// All solutions of some files.
pub fn mark(arguments: &Arguments, language: Language) -> Outcome {
    let (mut tables, mut empty) = (Vec::new(), Vec::new());
    let mut tasks = set(arguments.task.as_deref(), language)?;
    let is_set = !tasks.is_empty();
    for file in &arguments.files {
        let name = file.display().to_string();
        let bytes = bytes(file).map_err(|error| format!("cannot read {name}: {error}"))?;
        let table = table::read(bytes, arguments.name.as_deref()).map_err(|titles| {
            let column = clip(arguments.name.as_deref().unwrap_or_default());
            say!(
                language,
                "{name} has no column `{column}`; there are: {titles}",
                "{name} 中没有名为 `{column}` 的列；现有：{titles}"
            )
        })?;
        if table.entries.iter().all(|entry| entry.links.is_empty()) {
            empty.push(say!(
                language,
                "{name}: no link of a solution is in it; one begins with #v1/ or with the address of the page",
                "{name}：其中没有解答的链接；链接以 #v1/ 或页面地址开头"
            ));
        }
        tables.push((name, table));
    }
    // One student who hands in nothing does not keep the others from their marks.
    if empty.len() == arguments.files.len() {
        return Err(empty.join("\n").into());
    }
    let marks = of_rows(&rows(&tables), &mut tasks, is_set, language);
    let tasks: Vec<Task> = (1..)
        .zip(&tasks)
        .map(|(number, (_, text))| {
            let of = marks.iter().filter(|mark| mark.task == Some(number));
            let solved = of.clone().filter(|mark| mark.result == Result::Solved).count();
            Task { number, text: text.clone(), solved, of: of.count() }
        })
        .collect();
    let text = match (arguments.format.json, arguments.csv) {
        (true, _) => text::json(&serde_json::json!({ "tasks": tasks, "solutions": marks }))?,
        (_, true) => spreadsheet(&marks, language)?,
        _ => in_words(&tasks, &marks, language),
    };
    Ok(Report { text, remarks: empty, ..Report::default() })
}

/// The bytes of a file, or of standard input.
fn bytes(file: &Path) -> io::Result<Vec<u8>> {
    let source: Box<dyn Read> =
        if file == Path::new("-") { Box::new(io::stdin()) } else { Box::new(File::open(file)?) };
    let mut bytes = Vec::new();
    source.take(MOST + 1).read_to_end(&mut bytes)?;
    match bytes.len() as u64 > MOST {
        true => Err(io::Error::other("it is longer than 256 MiB")),
        false => Ok(bytes),
    }
}

/// What tells tasks apart: the question, and where it begins.
fn key(question: &Question, start: &str) -> String {
    let start = Deeds::of(start).map_or_else(|_| start.to_owned(), |deeds| format!("{deeds:?}"));
    format!("{question:?} {start}")
}

/// The tasks that were set: (what tells it apart, its text).
fn set(
    link: Option<&str>,
    language: Language,
) -> std::result::Result<Vec<(String, String)>, String> {
    let Some(link) = link else { return Ok(Vec::new()) };
    let links = match Worksheet::of_link(link) {
        Ok(Some(sheet)) => sheet.tasks,
        _ => vec![link.to_owned()],
    };
    let read = |link: &String| {
        let question = Question::of_link(link).ok()??;
        let question = Question { solution: None, ..question };
        Some((key(&question, without_question(link)), question.text))
    };
    links.iter().map(read).collect::<Option<Vec<_>>>().ok_or_else(|| {
        say!(
            language,
            "--task: this link sets no task, or was cut off",
            "--task：这个链接没有布置任务，或者被截断了"
        )
    })
}

/// The rows of all files, each of which has a name.
fn rows(tables: &[(String, Table)]) -> Vec<Row<'_>> {
    let all = tables.iter().flat_map(|(file, table)| {
        table.entries.iter().map(move |entry| {
            let line = entry.line;
            let place = if tables.len() > 1 { format!("{file}:{line}") } else { line.to_string() };
            Row { file, place, entry, is_named: table.has_names }
        })
    });
    all.collect()
}

/// Judges the solutions in these rows, in their order. Tasks that are new are added unless they were set.
fn of_rows(
    rows: &[Row],
    tasks: &mut Vec<(String, String)>,
    is_set: bool,
    language: Language,
) -> Vec<Mark> {
    let all: Vec<(usize, String)> = rows
        .iter()
        .enumerate()
        .flat_map(|(nth, row)| {
            let links: Vec<String> = row.entry.links.iter().flat_map(|link| single(link)).collect();
            let links = if links.is_empty() { vec![String::new()] } else { links };
            links.into_iter().map(move |link| (nth, link))
        })
        .collect();
    let bar = ProgressBar::new(all.len() as u64);
    let judged: Vec<Judged> = all
        .par_iter()
        .map(|(_, link)| {
            let judged = match link.is_empty() {
                true => Judged::unread(NOTHING.say(language).to_owned()),
                false => judge::link(link, language),
            };
            bar.inc(1);
            judged
        })
        .collect();
    bar.finish_and_clear();
    let mut marks: Vec<Mark> = Vec::new();
    let roster = Roster::of(rows.iter().map(|row| row.entry));
    for ((nth, link), judged) in all.into_iter().zip(judged) {
        let Row { file, ref place, entry, is_named } = rows[nth];
        let mut mark = Mark {
            file: file.to_owned(),
            place: place.clone(),
            line: entry.line,
            name: entry.name.clone(),
            task: None,
            result: judged.result,
            steps: judged.steps,
            acts: judged.acts,
            means: judged.means.into_iter().collect(),
            answer: judged.answer,
            same_as: Vec::new(),
            group: None,
            same: String::new(),
            why: judged.why,
            way: judged.way,
            signed: judged.signed,
            link,
        };
        if let Some((question, start)) = &judged.task {
            let key = key(question, start);
            let known = tasks.iter().position(|(other, _)| *other == key);
            if known.is_none() && !is_set {
                tasks.push((key, question.text.clone()));
            }
            mark.task = known.or_else(|| (!is_set).then(|| tasks.len() - 1)).map(|place| place + 1);
            if mark.task.is_none() {
                let text = &question.text;
                mark.result = Result::Unread;
                mark.why = Some(say!(
                    language,
                    "A solution of another task: {text}",
                    "这是另一道题的解答：{text}"
                ));
            }
        }
        match is_named.then(|| roster.signer(nth, &mark.signed)) {
            None | Some(Signer::Own) => {}
            Some(Signer::Other(other)) => {
                let place = Some(rows[other].place.as_str());
                mark.result = Result::Unread;
                mark.why = Some(judge::of_somebody_else(place, &mark.signed, language));
            }
            Some(Signer::Unknown) => {
                mark.why = Some(judge::of_somebody_else(None, &mark.signed, language));
            }
        }
        marks.push(mark);
    }
    compare(&mut marks, language);
    marks
}

const NOTHING: Phrase = phrase!("Nothing was handed in.", "没有提交。");

/// The links of a worksheet, or the link itself.
fn single(link: &str) -> Vec<String> {
    match Worksheet::of_link(link) {
        Ok(Some(sheet)) => sheet.tasks,
        _ => vec![link.to_owned()],
    }
}

const TITLES: [Phrase; 9] = [
    phrase!("line", "行"),
    phrase!("name", "姓名"),
    phrase!("task", "题目"),
    phrase!("result", "结果"),
    phrase!("steps", "步数"),
    phrase!("interventions", "干预"),
    phrase!("means or answer", "手段或答案"),
    phrase!("same as line", "与哪行相同"),
    phrase!("remark", "说明"),
];

fn cells(mark: &Mark, language: Language) -> [String; 9] {
    let number = |number: u32| if number == 0 { String::new() } else { number.to_string() };
    let means = mark.means.iter().map(|(kind, count)| format!("{kind} {count}"));
    let means = list(language, means);
    [
        mark.place.clone(),
        if mark.name.is_empty() { mark.signed.clone() } else { mark.name.clone() },
        mark.task.map(|task| task.to_string()).unwrap_or_default(),
        mark.result.title().say(language).to_owned(),
        number(mark.steps),
        number(mark.acts),
        if means.is_empty() { mark.answer.clone() } else { means },
        mark.same.clone(),
        mark.why.clone().unwrap_or_default(),
    ]
}

fn in_words(tasks: &[Task], marks: &[Mark], language: Language) -> String {
    let task = |Task { number, text, solved, of }: &Task| {
        let text = text::printable(text);
        say!(
            language,
            "Task {number}: {text}\n  solved: {solved} of {of}\n",
            "题目 {number}：{text}\n  已解决：{solved} / {of}\n"
        )
    };
    let or_dash =
        |cell: String| if cell.is_empty() { "-".to_owned() } else { text::printable(&cell) };
    let titles = TITLES.map(|title| title.say(language).to_owned()).to_vec();
    let rows = marks.iter().map(|mark| cells(mark, language).map(or_dash).to_vec());
    let rows: Vec<Vec<String>> = [titles].into_iter().chain(rows).collect();
    tasks.iter().map(task).collect::<String>() + "\n" + &text::columns(0, &rows)
}

/// What others wrote stays text: a spreadsheet would compute what begins like this.
fn as_text(cell: String) -> String {
    let begins = cell.starts_with(['=', '+', '-', '@', '\t', '\r', '\n', '＝', '＋', '－', '＠']);
    if begins { format!("'{cell}") } else { cell }
}

fn spreadsheet(
    marks: &[Mark],
    language: Language,
) -> std::result::Result<String, Box<dyn std::error::Error>> {
    let mut writer = csv::Writer::from_writer(Vec::new());
    let link = phrase!("link", "链接");
    writer.write_record(TITLES.iter().chain([&link]).map(|title| title.say(language)))?;
    for mark in marks {
        let cells = cells(mark, language).into_iter().chain([mark.link.clone()]);
        writer.write_record(cells.map(as_text))?;
    }
    Ok(String::from_utf8(writer.into_inner()?)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_students_write_stays_text_in_a_spreadsheet() {
        for cell in ["=1+1", "+1", "-1", "@SUM(A1)", "\tx", "＝1"] {
            assert!(as_text(cell.to_owned()).starts_with('\''), "{cell:?}");
        }
        assert_eq!(as_text("Ann = Lee".to_owned()), "Ann = Lee");
    }

    #[test]
    fn the_usual_mistakes_get_a_sentence_each() {
        let start = "#v1/attempts?n=3&rule=all-but-one&values=odd-one-out";
        let way = format!("{start}&do=1:delay.0-2.300&at=9");
        let task = Question::task("Break it", "agreement is violated").in_link(start);
        let task = task.expect("it is complete");
        let other =
            Question::task("Stop it", "decided = 0").in_link(start).expect("it is complete");
        let solve = |task: &str, way: &str, by: &str| {
            Question::solution(task, way, by, "").expect("it is a task")
        };
        let good = solve(&task, &way, "s1");
        let own_rule = format!("{start}&do=1:delay.0-2.300&at=9").replace("all-but-one", "own");
        let handed = [
            (good.clone(), Result::Solved),
            (solve(&task, &way, "s2"), Result::Solved),
            (solve(&task, start, "s3"), Result::NotSolved),
            (solve(&task, &own_rule, "s4"), Result::NotSolved),
            (good[..good.len() - 9].to_owned(), Result::Unread),
            (task.clone(), Result::Unread),
            (way.clone(), Result::Unread),
            (good.clone(), Result::Unread),
            (solve(&other, start, "s9"), Result::Unread),
            (String::new(), Result::Unread),
        ];
        let entry = |(nth, (link, _)): (usize, &(String, Result))| Entry {
            line: nth + 2,
            about: vec![format!("s{}", nth + 1)],
            links: table::links(link),
            ..Entry::default()
        };
        let table =
            Table { entries: handed.iter().enumerate().map(entry).collect(), has_names: true };
        let mut tasks = set(Some(&task), Language::English).expect("it sets a task");
        let class = [("class.csv".to_owned(), table)];
        let marks = of_rows(&rows(&class), &mut tasks, true, Language::English);
        let results: Vec<Result> = marks.iter().map(|mark| mark.result).collect();
        assert_eq!(results, handed.each_ref().map(|(_, result)| *result), "{marks:#?}");
        assert_eq!((&marks[0].same_as[..], marks[0].acts), (&[3, 9][..], 1));
        let mut why: Vec<&String> = marks.iter().filter_map(|mark| mark.why.as_ref()).collect();
        assert_eq!(why.len(), 8, "{why:#?}");
        why.sort_unstable();
        why.dedup();
        assert_eq!(why.len(), 8, "a sentence says two things: {why:#?}");

        let alone = |entry: &Entry| {
            let entries = vec![Entry { line: 2, ..entry.clone() }];
            (format!("{}.csv", entry.about[0]), Table { entries, has_names: true })
        };
        let files: Vec<_> = class[0].1.entries.iter().map(alone).collect();
        let apart = of_rows(&rows(&files), &mut tasks, true, Language::English);
        let judged = |marks: &[Mark]| Vec::from_iter(marks.iter().map(|it| (it.result, it.group)));
        assert_eq!(judged(&apart), judged(&marks), "a file each comes to the same");
        assert_eq!(apart[0].same, "s2.csv:2 s8.csv:2");
        assert!(apart[7].why.as_ref().is_some_and(|why| why.contains("s1.csv:2")), "{apart:#?}");
    }
}
