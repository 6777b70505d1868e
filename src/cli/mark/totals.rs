//! The number of solved tasks per student.

use super::GradedSubmission;
use super::judge::Grade;
use super::students::Student;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use serde::Serialize;
use std::collections::BTreeSet;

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
    let total = |student: &Student| {
        let id = student.id();
        let name = [student.name, &id, student.place].into_iter().find(|it| !it.is_empty());
        let name = name.unwrap_or_default().to_owned();
        StudentTotal { name, id, solved: 0, of, tasks: BTreeSet::new() }
    };
    let mut totals: Vec<StudentTotal> = students.iter().map(total).collect();
    for mark in marks.iter().filter(|mark| mark.result == Grade::Solved) {
        let total = &mut totals[mark.owner];
        total.tasks.extend(mark.task);
        total.solved = total.tasks.len();
    }
    // In a list of links, a line of other text is not a student.
    let is_student = |it: &Student| {
        it.is_listed()
            || it.rows.iter().any(|row| !row.links.is_empty() || row.other_cells.len() > 1)
    };
    totals
        .into_iter()
        .zip(students)
        .filter(|(_, it)| is_student(it))
        .map(|(total, _)| total)
        .collect()
}
