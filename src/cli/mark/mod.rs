//! `mark`: grades submitted solutions by replaying each one.

mod carried;
mod columns;
mod duplicates;
mod folding;
mod header;
mod ids;
mod input;
mod judge;
mod links;
mod names;
mod students;
mod table;
mod tasks;
mod titles;
mod totals;
mod workbook;

use self::carried::CarriedColumns;
use self::columns::ChosenColumns;
use self::duplicates::flag_duplicates;
use self::judge::Grade;
use self::names::{Roster, SignatureOwner};
use self::students::Class;
use self::table::{StudentRow, Table};
use self::tasks::{Task, assigned_tasks, find_lookalike};
use self::totals::{StudentTotal, count_solved_tasks};
use super::{CommandResult, OutputFormat, Report, text};
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{Question, Worksheet, phrase, say};
use indicatif::ProgressBar;
use rayon::prelude::*;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::path::PathBuf;
use std::sync::Arc;

/// The maximum number of bytes read from a file.
const MAX_FILE_BYTES: u64 = 256 * 1024 * 1024;

#[derive(clap::Args)]
pub struct Arguments {
    /// The submissions: one link per line, or a table (CSV or .xlsx) exported by a learning
    /// platform; - for standard input
    #[arg(value_name = "FILE", required = true)]
    files: Vec<PathBuf>,
    /// The link of the assigned task or sheet, by which all solutions are graded
    #[arg(long, value_name = "LINK")]
    task: Option<String>,
    /// The column with student names, by title or number [default: inferred]
    #[arg(long, value_name = "COLUMN")]
    name: Option<String>,
    /// The column that identifies students, such as their number or email address, by title or
    /// number [default: inferred]
    #[arg(long, value_name = "COLUMN")]
    id: Option<String>,
    /// Prints CSV, for spreadsheets, with the input's other columns appended
    #[arg(long, conflicts_with = "json")]
    csv: bool,
    /// Prints the number of solved tasks per student, instead of a row per solution; JSON has both.
    /// Needs --task
    #[arg(long)]
    totals: bool,
    #[command(flatten)]
    format: OutputFormat,
}

/// The grade of one submission, or of a row without a submission.
#[derive(Clone, Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
struct GradedSubmission {
    file: String,
    line: usize,
    name: String,
    signed: String,
    /// The number of the task that this submission answers, from 1.
    task: Option<usize>,
    result: Grade,
    steps: u32,
    acts: u32,
    means: BTreeMap<String, u32>,
    answer: String,
    /// Other lines of the same file with an identical solution; long lists are truncated.
    same_as: Vec<usize>,
    /// A group number shared by all identical solutions, across files.
    group: Option<usize>,
    why: Option<String>,
    link: Arc<str>,
    /// The link of the run because of which a program is refused.
    failing_run: Option<String>,
    /// The index of the student who handed it in.
    #[serde(skip)]
    owner: usize,
    /// The task that the solution's link names, which identical solutions share.
    #[serde(skip)]
    named_task: Option<Arc<Task>>,
    /// A canonical form of the solution, which is equal for identical solutions.
    #[serde(skip)]
    trace: Arc<str>,
    /// The submission's line number for display, with the file name if there are several files.
    #[serde(skip)]
    place: String,
    #[serde(skip)]
    same: String,
}

impl GradedSubmission {
    /// Returns the student's name from the table, or else the name with which the solution was
    /// signed.
    fn student(&self) -> &str {
        if self.name.is_empty() { &self.signed } else { &self.name }
    }
}

/// The output of `--json`.
#[derive(Serialize)]
struct JsonOutput<'a> {
    solutions: &'a [GradedSubmission],
    tasks: &'a [TaskSummary],
    #[serde(skip_serializing_if = "Option::is_none")]
    totals: Option<&'a [StudentTotal]>,
}

/// A task, with the numbers of correct and of all submissions.
#[derive(Debug, Serialize)]
struct TaskSummary {
    number: usize,
    text: String,
    solved: usize,
    of: usize,
}

/// Grades all submissions in the given files.
pub fn grade_submissions(arguments: &Arguments, language: Language) -> CommandResult {
    let mut tasks = assigned_tasks(arguments.task.as_deref(), language)?;
    let is_assigned = !tasks.is_empty();
    if arguments.totals && !is_assigned {
        return Err(say!(
            language,
            "--totals needs the assigned link as --task, because a student can change the task in a submitted link",
            "--totals 需要用 --task 指定布置的链接，因为学生可以改动所提交链接里的题目"
        )
        .into());
    }

    let chosen = ChosenColumns { name: arguments.name.as_deref(), id: arguments.id.as_deref() };
    let (tables, mut notices) =
        input::read_files(&arguments.files, chosen, arguments.totals, language)?;
    let submissions = submissions(&tables);
    let class = Class::new(&submissions);
    let overused = class.overused_id().map(|id| {
        say!(
            language,
            "different students have the same id, such as {id}; choose another column with --id",
            "不同的学生有相同的学号或账号，例如 {id}；请用 --id 指定其他列"
        )
    });
    let ambiguous = tables.iter().filter_map(|(file, table)| table.layout.refusal(file, language));
    for why in ambiguous.chain(overused) {
        if arguments.totals {
            return Err(say!(language, "cannot total: {why}", "无法统计：{why}").into());
        }
        notices.push(why);
    }

    let marks = grade_all(&submissions, &class, &mut tasks, is_assigned, language);
    if !is_assigned && let Some(why) = find_lookalike(&tasks, language) {
        notices.push(why);
    }
    notices.extend(class.doubts(&submissions, language));
    let notices = notices.iter().map(|notice| text::replace_controls(notice)).collect();

    let task = |(number, task): (usize, Task)| TaskSummary {
        number,
        text: task.question.text,
        solved: 0,
        of: 0,
    };
    let mut tasks: Vec<TaskSummary> = (1..).zip(tasks).map(task).collect();
    for mark in &marks {
        let Some(number) = mark.task else { continue };
        tasks[number - 1].of += 1;
        tasks[number - 1].solved += usize::from(mark.result == Grade::Solved);
    }
    let totals = arguments.totals.then(|| count_solved_tasks(&class.students, &marks, tasks.len()));
    let text = if arguments.format.json {
        let output = JsonOutput { solutions: &marks, tasks: &tasks, totals: totals.as_deref() };
        text::format_json(&output)?
    } else {
        let rows = table_rows(&marks, totals.as_deref(), arguments.csv, language);
        match (arguments.csv, arguments.totals) {
            (true, _) => {
                let carried = CarriedColumns::new(&tables, arguments.totals, language);
                let sources = source_rows(&submissions, &class, totals.as_deref());
                let cells = sources.iter().map(|rows| carried.cells(rows));
                let appended = [carried.titles.clone()].into_iter().chain(cells);
                spreadsheet(rows.zip(appended).map(|(own, more)| [own, more].concat()))?
            }
            (false, true) => format_table(&tasks, rows, language),
            (false, false) => {
                format_table(&tasks, rows, language) + &failing_runs(&marks, language)
            }
        }
    };
    Ok(Report { text, notices, ..Report::default() })
}

/// A link that was handed in; empty for a row without one.
struct Submission<'a> {
    file: &'a str,
    row: &'a StudentRow,
    /// The row's line, with the file name if there are several files.
    place: String,
    link: Arc<str>,
    signed: String,
    /// Submissions with the same hash get the same grade.
    hash: [u8; 32],
}

/// Returns the submissions in the named `tables`, one for each task of a worksheet.
fn submissions<'a>(tables: &'a [(String, Table)]) -> Vec<Submission<'a>> {
    let mut all: Vec<(&str, &StudentRow, Arc<str>)> = Vec::new();
    let mut interned: BTreeSet<Arc<str>> = BTreeSet::new();
    for (file, table) in tables {
        for row in &table.entries {
            let links: Vec<Arc<str>> = row.links.iter().flat_map(task_links).collect();
            for link in if links.is_empty() { vec![Arc::default()] } else { links } {
                let link = interned.get(&link).cloned().unwrap_or(link);
                interned.insert(link.clone());
                all.push((file, row, link));
            }
        }
    }

    let submission = |(file, row, link): (&'a str, &'a StudentRow, Arc<str>)| {
        let line = row.line;
        let place = if tables.len() > 1 { format!("{file}:{line}") } else { line.to_string() };
        let (signed, hash) = judge::signature_and_hash(&link);
        Submission { file, row, place, link, signed, hash }
    };
    all.into_par_iter().map(submission).collect()
}

/// Grades `submissions`, in order. Unless tasks were assigned, appends each newly seen task to
/// `tasks`.
fn grade_all(
    submissions: &[Submission],
    class: &Class,
    tasks: &mut Vec<Task>,
    is_assigned: bool,
    language: Language,
) -> Vec<GradedSubmission> {
    let distinct: BTreeMap<[u8; 32], &str> =
        submissions.iter().map(|it| (it.hash, &*it.link)).collect();
    let bar = ProgressBar::new(distinct.len() as u64);
    let judged: BTreeMap<[u8; 32], GradedSubmission> = distinct
        .into_par_iter()
        .map(|(hash, link)| {
            let judged = judge::grade_solution(link, tasks, language);
            bar.inc(1);
            (hash, judged)
        })
        .collect();
    bar.finish_and_clear();
    let mut marks: Vec<GradedSubmission> = Vec::with_capacity(submissions.len());
    let roster = Roster::new(&class.students);
    let mut numbers: BTreeMap<&str, Option<usize>> = BTreeMap::new();
    for (submission, &owner) in submissions.iter().zip(&class.owners) {
        let Submission { file, row, place, link, signed, hash } = submission;
        let judged = &judged[hash];
        let student = &class.students[owner];
        let name = [row.name.as_str(), student.name].into_iter().find(|name| !name.is_empty());
        let name = name.filter(|_| student.is_listed()).map_or_else(|| student.id(), str::to_owned);
        let missing = if row.has_text { NO_LINK } else { NO_SUBMISSION };
        let missing = link.is_empty().then(|| missing.say(language).to_owned());
        let mut mark = GradedSubmission {
            file: (*file).to_owned(),
            place: place.clone(),
            line: row.line,
            name,
            owner,
            why: missing.or_else(|| judged.why.clone()),
            signed: signed.clone(),
            link: link.clone(),
            ..judged.clone()
        };
        if let Some(task) = &judged.named_task {
            mark.task = *numbers.entry(&task.key).or_insert_with(|| {
                if is_assigned {
                    return task.position_in(tasks).map(|index| index + 1);
                }
                tasks.push(Task::clone(task));
                Some(tasks.len())
            });
            if mark.task.is_none() {
                let text = &task.question.text;
                mark.result = Grade::Unread;
                mark.why = Some(say!(
                    language,
                    "A solution to another task: {text}",
                    "这是另一道题的解答：{text}"
                ));
            }
        }
        match student.is_listed().then(|| roster.identify_signer(owner, signed)) {
            None | Some(SignatureOwner::Own) => {}
            Some(SignatureOwner::Other(other)) => {
                let line = class.students[other].place;
                mark.result = Grade::Unread;
                mark.why = Some(say!(
                    language,
                    "Another student's solution: signed {signed}, who is listed in line {line}.",
                    "这是别人的解答：署名 {signed}，此人所在的行是 {line}。"
                ));
            }
            Some(SignatureOwner::Unknown) => {
                let remark = say!(
                    language,
                    "Signed {signed}, which matches no name or number in the table. The result is not affected.",
                    "署名为 {signed}，与表中的姓名和学号都不符。评判结果不受影响。"
                );
                mark.why = Some(match mark.why {
                    Some(why) => say!(language, "{why} {remark}", "{why}{remark}"),
                    None => remark,
                });
            }
        }
        marks.push(mark);
    }
    flag_duplicates(&mut marks, language);
    marks
}

const NO_SUBMISSION: Phrase = phrase!("Nothing was submitted.", "没有提交。");
const NO_LINK: Phrase = phrase!(
    "The text contains no solution link; a link contains #v1/.",
    "有文字，但其中没有解答的链接；链接中应含有 #v1/。"
);

/// Returns the URL of each solution in a worksheet, or of each task if it has no solution. Any other
/// link is returned as it is.
fn task_links(link: &Arc<str>) -> Vec<Arc<str>> {
    let Ok(Some(Worksheet { mut tasks, .. })) = Worksheet::of_link(link) else {
        return vec![link.clone()];
    };

    let is_solved = |task: &String| {
        Question::of_link(task).is_ok_and(|it| it.and_then(|it| it.solution).is_some())
    };
    if tasks.iter().any(is_solved) {
        tasks.retain(is_solved);
    }
    tasks.into_iter().map(Arc::from).collect()
}

const SAME_AS: Phrase = phrase!("same as line", "与哪行相同");
const TITLES: [Phrase; 9] = [
    phrase!("line", "行"),
    phrase!("name", "姓名"),
    phrase!("task", "题目"),
    phrase!("result", "结果"),
    phrase!("steps", "步数"),
    phrase!("interventions", "干预"),
    phrase!("means or answer", "干预类型或答案"),
    SAME_AS,
    phrase!("remark", "说明"),
];

fn cells(mark: &GradedSubmission, language: Language) -> [String; 9] {
    let number = |number: u32| if number == 0 { String::new() } else { number.to_string() };
    let means = mark.means.iter().map(|(kind, count)| format!("{kind} {count}"));
    let means = list(language, means);
    [
        mark.place.clone(),
        mark.student().to_owned(),
        mark.task.map_or_default(|task| task.to_string()),
        mark.result.title().say(language).to_owned(),
        number(mark.steps),
        number(mark.acts),
        if means.is_empty() { mark.answer.clone() } else { means },
        mark.same.clone(),
        mark.why.clone().unwrap_or_default(),
    ]
}

/// Returns the header and rows of the printed table: the totals if requested, or else the
/// submissions.
fn table_rows<'a>(
    marks: &'a [GradedSubmission],
    totals: Option<&'a [StudentTotal]>,
    with_links: bool,
    language: Language,
) -> Box<dyn Iterator<Item = Vec<String>> + 'a> {
    let title = move |title: Phrase| title.say(language).to_owned();
    if let Some(all) = totals {
        let has_copies = all.iter().any(|total| !total.same_as.is_empty());
        let titles = totals::COLUMN_TITLES.into_iter().chain(has_copies.then_some(SAME_AS));
        let row = move |total: &StudentTotal| {
            let same = has_copies.then(|| total.same_as.join(" "));
            total.to_table_row().into_iter().chain(same).collect()
        };
        return Box::new([titles.map(title).collect()].into_iter().chain(all.iter().map(row)));
    }

    let has_runs = with_links && marks.iter().any(|mark| mark.failing_run.is_some());
    let titles = TITLES
        .into_iter()
        .chain(with_links.then_some(phrase!("link", "链接")))
        .chain(has_runs.then_some(phrase!("failing run", "出错的运行")))
        .map(title)
        .collect();
    let row = move |mark: &GradedSubmission| {
        let link = with_links.then(|| mark.link.to_string());
        let run = has_runs.then(|| mark.failing_run.clone().unwrap_or_default());
        cells(mark, language).into_iter().chain(link).chain(run).collect()
    };
    Box::new([titles].into_iter().chain(marks.iter().map(row)))
}

/// Returns the input rows, with their files, behind each of the [`table_rows`] below the header.
fn source_rows<'a>(
    submissions: &[Submission<'a>],
    class: &Class,
    totals: Option<&[StudentTotal]>,
) -> Vec<Vec<(&'a str, &'a StudentRow)>> {
    let rows = submissions.iter().map(|it| (it.file, it.row));
    let Some(totals) = totals else { return rows.map(|row| vec![row]).collect() };

    let mut of_student = vec![Vec::new(); class.students.len()];
    for (row, &owner) in rows.zip(&class.owners) {
        of_student[owner].push(row);
    }
    totals.iter().map(|total| std::mem::take(&mut of_student[total.owner])).collect()
}

fn format_table(
    tasks: &[TaskSummary],
    rows: impl Iterator<Item = Vec<String>>,
    language: Language,
) -> String {
    let task = |TaskSummary { number, text, solved, of }: &TaskSummary| {
        let text = text::replace_controls(text);
        say!(
            language,
            "Task {number}: {text}\n  solved: {solved} of {of}\n",
            "题目 {number}：{text}\n  已解决：{solved} / {of}\n"
        )
    };
    let or_dash =
        |cell: String| if cell.is_empty() { "-".to_owned() } else { text::replace_controls(&cell) };
    let rows: Vec<Vec<String>> = rows.map(|row| row.into_iter().map(or_dash).collect()).collect();
    tasks.iter().map(task).collect::<String>() + "\n" + &text::align_columns(0, &rows)
}

/// Lists the runs because of which programs are refused. Their links are too long for the table.
fn failing_runs(marks: &[GradedSubmission], language: Language) -> String {
    let describe = |mark: &GradedSubmission| {
        let (place, link) = (text::replace_controls(&mark.place), mark.failing_run.as_ref()?);
        Some(say!(
            language,
            "\nThe failing run of line {place}:\n{link}\n",
            "\n第 {place} 行的解答出错的运行：\n{link}\n"
        ))
    };
    marks.iter().filter_map(describe).collect()
}

/// Keeps a spreadsheet from reading a cell as a formula. Where Excel splits at semicolons, each one begins a cell.
fn escape_formula(cell: String) -> String {
    let guarded = |part: &str| {
        let start = part.trim_start_matches(|c: char| c.is_whitespace() || c == '"');
        let is_formula = start.starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠']);
        if is_formula { format!("'{part}") } else { part.to_owned() }
    };
    text::replace_controls(&cell).split(';').map(guarded).collect::<Vec<_>>().join(";")
}

fn spreadsheet(rows: impl Iterator<Item = Vec<String>>) -> Result<String, Box<dyn Error>> {
    // Without a byte order mark Excel reads the file in the system's code page.
    let mut writer = csv::Writer::from_writer("\u{feff}".as_bytes().to_vec());
    for row in rows {
        writer.write_record(row.into_iter().map(escape_formula))?;
    }
    Ok(String::from_utf8(writer.into_inner()?)?)
}

#[cfg(test)]
mod tests {
    use super::ids::{Id, IdKind};
    use super::*;
    use bivalent_wire::Question;

    fn grade(tables: &[(String, Table)], tasks: &mut Vec<Task>) -> Vec<GradedSubmission> {
        let submissions = submissions(tables);
        grade_all(&submissions, &Class::new(&submissions), tasks, true, Language::English)
    }

    #[test]
    fn csv_cells_cannot_be_read_as_formulas() {
        for cell in ["=1+1", "+1", "-1", "@SUM(A1)", "\t=x", " =1", "＝1"] {
            assert!(escape_formula(cell.to_owned()).starts_with('\''), "{cell:?}");
        }
        assert_eq!(escape_formula("Ann = Lee".to_owned()), "Ann = Lee");
        assert_eq!(escape_formula("Ann;=1+1".to_owned()), "Ann;'=1+1");
    }

    #[test]
    fn common_submission_errors_get_distinct_explanations() {
        let start = "#v1/attempts?n=3&rule=all-but-one&values=odd-one-out";
        let attempt = format!("{start}&do=1:delay.0-2.300&at=9");
        let task = Question::task("Break it", "agreement is violated").in_link(start);
        let task = task.expect("it is complete");
        let other =
            Question::task("Stop it", "decided = 0").in_link(start).expect("it is complete");
        let solve = |task: &str, attempt: &str, by: &str| {
            Question::solution(task, attempt, by, "").expect("it is a task")
        };
        let good = solve(&task, &attempt, "s1");
        let own_rule = format!("{start}&do=1:delay.0-2.300&at=9").replace("all-but-one", "own");
        let handed = [
            (good.clone(), Grade::Solved),
            (solve(&task, &attempt, "s2"), Grade::Solved),
            (solve(&task, start, "s3"), Grade::NotSolved),
            (solve(&task, &own_rule, "s4"), Grade::NotSolved),
            (good[..good.len() - 9].to_owned(), Grade::Unread),
            (task.clone(), Grade::Unread),
            (attempt.clone(), Grade::Unread),
            (good.clone(), Grade::Unread),
            (solve(&other, start, "s9"), Grade::Unread),
            (String::new(), Grade::Unread),
        ];
        let entry = |(nth, (link, _)): (usize, &(String, Grade))| StudentRow {
            line: nth + 2,
            other_cells: vec![format!("s{}", nth + 1)],
            ids: Vec::from_iter(Id::read(&format!("s{}", nth + 1), &IdKind::Number)),
            links: links::find_links(link).into_iter().map(|found| found.link).collect(),
            ..StudentRow::default()
        };
        let table =
            Table { entries: handed.iter().enumerate().map(entry).collect(), ..Table::default() };
        let mut tasks = assigned_tasks(Some(&task), Language::English).expect("it sets a task");
        let class = [("class.csv".to_owned(), table)];
        let marks = grade(&class, &mut tasks);
        let results: Vec<Grade> = marks.iter().map(|mark| mark.result).collect();
        assert_eq!(results, handed.each_ref().map(|(_, result)| *result), "{marks:#?}");
        assert_eq!((&marks[0].same_as[..], marks[0].acts), (&[3, 9][..], 1));
        let mut why: Vec<&String> = marks.iter().filter_map(|mark| mark.why.as_ref()).collect();
        assert_eq!(why.len(), 8, "{why:#?}");
        why.sort_unstable();
        why.dedup();
        assert_eq!(why.len(), 8, "a sentence says two things: {why:#?}");

        let alone = |entry: &StudentRow| {
            let entries = vec![StudentRow { line: 2, ..entry.clone() }];
            (format!("{}.csv", entry.other_cells[0]), Table { entries, ..Table::default() })
        };
        let files: Vec<_> = class[0].1.entries.iter().map(alone).collect();
        let apart = grade(&files, &mut tasks);
        let judged = |marks: &[GradedSubmission]| {
            Vec::from_iter(marks.iter().map(|it| (it.result, it.group)))
        };
        assert_eq!(judged(&apart), judged(&marks), "a file each comes to the same");
        assert_eq!(apart[0].same, "s2.csv:2 s8.csv:2");
        assert!(apart[7].why.as_ref().is_some_and(|why| why.contains("s1.csv:2")), "{apart:#?}");
    }
}
