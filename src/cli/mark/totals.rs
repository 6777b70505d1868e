//! The number of solved tasks per student.

use super::GradedSubmission;
use super::duplicates::MAX_NAMED;
use super::judge::Grade;
use super::students::Student;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

pub const COLUMN_TITLES: [Phrase; 5] = [
    phrase!("name", "姓名"),
    phrase!("id", "学号或账号"),
    phrase!("solved", "已解决"),
    phrase!("of", "题目总数"),
    phrase!("solved tasks", "已解决的题目"),
];

#[derive(Debug, Serialize)]
pub struct StudentTotal {
    name: String,
    /// The student's number, user name or email address, as far as the table has them.
    id: String,
    solved: usize,
    of: usize,
    /// The numbers of the solved tasks.
    tasks: BTreeSet<usize>,
    /// The first lines of other students whose solutions all equal this one's.
    #[serde(rename = "sameAs")]
    pub same_as: Vec<String>,
    /// The index of the student in the class.
    #[serde(skip)]
    pub owner: usize,
}

impl StudentTotal {
    pub fn to_table_row(&self) -> Vec<String> {
        let tasks: Vec<String> = self.tasks.iter().map(ToString::to_string).collect();
        vec![
            self.name.clone(),
            self.id.clone(),
            self.solved.to_string(),
            self.of.to_string(),
            tasks.join(" "),
        ]
    }
}

/// Counts the solved tasks of each student. A task counts once.
pub fn count_solved_tasks(
    students: &[Student],
    marks: &[GradedSubmission],
    of: usize,
) -> Vec<StudentTotal> {
    let total = |(owner, student): (usize, &Student)| {
        let id = student.id();
        let name = [student.name, &id, student.place].into_iter().find(|it| !it.is_empty());
        let name = name.unwrap_or_default().to_owned();
        StudentTotal { name, id, solved: 0, of, tasks: BTreeSet::new(), same_as: Vec::new(), owner }
    };
    let mut totals: Vec<StudentTotal> = students.iter().enumerate().map(total).collect();
    for mark in marks.iter().filter(|mark| mark.result == Grade::Solved) {
        let total = &mut totals[mark.owner];
        total.tasks.extend(mark.task);
        total.solved = total.tasks.len();
    }

    for group in equal_sheets(marks, students.len()) {
        for &owner in &group {
            let others = group.iter().filter(|it| **it != owner).take(MAX_NAMED);
            totals[owner].same_as = others.map(|it| students[*it].place.to_owned()).collect();
        }
    }

    // A row that names nobody and has no link is not a student.
    let is_student =
        |it: &Student| it.is_listed() || it.rows.iter().any(|row| !row.links.is_empty());
    totals.retain(|total| is_student(&students[total.owner]));
    totals
}

/// Groups the students who have handed in the same solutions. Answers to questions do not count,
/// because all right ones are equal.
fn equal_sheets(marks: &[GradedSubmission], students: usize) -> Vec<Vec<usize>> {
    let mut sheets = vec![BTreeSet::new(); students];
    for mark in marks.iter().filter(|mark| !mark.trace.is_empty()) {
        sheets[mark.owner].insert((mark.task, &*mark.trace));
    }

    let mut groups: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for (owner, sheet) in sheets.iter().enumerate().filter(|(_, sheet)| !sheet.is_empty()) {
        groups.entry(sheet).or_default().push(owner);
    }
    groups.into_values().collect()
}
