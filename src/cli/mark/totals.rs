//! The number of solved tasks per student.

use super::GradedSubmission;
use super::judge::Grade;
use super::names::canonical_name;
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

/// Counts the solved tasks of each student, in row order. Rows with the same name and id are one
/// student, and a task counts once.
pub fn count_solved_tasks(marks: &[GradedSubmission], of: usize) -> Vec<StudentTotal> {
    let mut totals = Vec::new();
    let mut indexes = BTreeMap::new();
    for mark in marks {
        let name = match mark.student() {
            "" if mark.id.is_empty() => &mark.place,
            name => name,
        };
        let index =
            *indexes.entry((canonical_name(name), mark.id.to_lowercase())).or_insert(totals.len());
        if index == totals.len() {
            let name = name.to_owned();
            let id = mark.id.clone();
            totals.push(StudentTotal { name, id, solved: 0, of, tasks: BTreeSet::new() });
        }
        let total = &mut totals[index];
        total.tasks.extend(mark.task.filter(|_| mark.result == Grade::Solved));
        total.solved = total.tasks.len();
    }
    totals
}
