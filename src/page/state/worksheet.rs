//! The open worksheet with its saved progress, and the draft of a worksheet being composed.

use super::progress::{self, TaskSolution, fnv1a_hex};
use crate::platform::storage;
use bivalent_wire::compact::CompactCollect;
use bivalent_wire::{Question, Worksheet};
use std::collections::BTreeMap;
use std::rc::Rc;

/// The worksheet that a student is working on: an ordered list of questions and tasks, with the
/// solutions so far.
#[derive(Clone, Debug, PartialEq)]
pub struct OpenWorksheet {
    pub worksheet: Rc<Worksheet>,
    /// The index of the open task.
    pub task_index: usize,
    /// The solutions, by task index.
    pub solutions: BTreeMap<usize, TaskSolution>,
    /// The student's name, if the URL is that of a submitted worksheet.
    pub submitted_by: Option<String>,
    /// The `sessionStorage` key under which this tab stores the index of the open task.
    key: String,
}

impl OpenWorksheet {
    /// Opens the worksheet from the URL `link`: with the solutions that it hands in, or else with
    /// the stored ones.
    pub fn open(sheet: Worksheet, link: &str) -> Self {
        let tasks = sheet.tasks.iter().enumerate();
        let solutions = tasks
            .filter_map(|(index, it)| Some((index, TaskSolution::in_link(it)?)))
            .compact_collect();
        let signature = |task: &String| Some(Question::of_link(task).ok()??.solution?.by);
        let submitted_by = sheet.tasks.iter().find_map(signature);
        if submitted_by.is_none() {
            import_legacy_progress(link, &sheet.tasks);
        }

        let key = format!("bivalent.place.{}", fnv1a_hex(link));
        let mut working =
            Self { worksheet: Rc::new(sheet), task_index: 0, solutions, submitted_by, key };
        working.reload_solutions();
        let last = storage::load_session(&working.key).and_then(|index| index.parse().ok());
        let first = (0..working.worksheet.tasks.len()).find(|index| working.can_open(*index));
        working.task_index = last.filter(|index| working.can_open(*index)).or(first).unwrap_or(0);
        working.task_index = working.next_unsolved_task().unwrap_or(working.task_index);
        working
    }

    /// True if the task with this index can be opened. A submitted worksheet shows only its solutions.
    pub fn can_open(&self, index: usize) -> bool {
        match self.submitted_by {
            Some(_) => self.solutions.contains_key(&index),
            None => index < self.worksheet.tasks.len(),
        }
    }

    /// Merges in the stored solutions, which other tabs may have added to. A submitted worksheet is
    /// left unchanged.
    pub fn reload_solutions(&mut self) {
        if self.submitted_by.is_none() {
            let tasks = self.worksheet.tasks.iter().enumerate();
            self.solutions.extend(
                tasks.filter_map(|(index, it)| Some((index, progress::load_solution(it)?))),
            );
        }
    }

    /// Opens the task with this index.
    pub fn go_to_task(&mut self, index: usize) {
        self.task_index = index;
        storage::save_session(&self.key, &index.to_string());
        self.reload_solutions();
    }

    /// Returns the URL of the open task.
    pub fn current_task_url(&self) -> &str {
        self.worksheet.tasks.get(self.task_index).map_or("", String::as_str)
    }

    /// Returns the index of the first unsolved task, starting at the open one and wrapping around.
    pub fn next_unsolved_task(&self) -> Option<usize> {
        let count = self.worksheet.tasks.len();
        let mut indices = (self.task_index..count).chain(0..self.task_index);
        indices.find(|index| self.can_open(*index) && !self.solutions.contains_key(index))
    }

    /// Returns the label of the name field, if a task requires a name.
    pub fn name_label(&self) -> Option<String> {
        self.worksheet.tasks.iter().find_map(|task| Question::of_link(task).ok()??.signed)
    }

    /// Returns the URL that the student submits: the whole worksheet, with the solutions signed with
    /// the name `by`. Returns `None` if there is no solution yet.
    pub fn submission_url(&self, by: &str) -> Option<String> {
        if self.solutions.is_empty() {
            return None;
        }

        let mut tasks = self.worksheet.tasks.clone();
        for (index, solution) in &self.solutions {
            if let Some(solved) = solution.submission_url(&tasks[*index], by) {
                tasks[*index] = solved;
            }
        }
        Worksheet { title: self.worksheet.title.clone(), tasks }.link()
    }
}

/// The storage key of the worksheet draft.
const DRAFT_KEY: &str = "bivalent.sheet";

/// Loads the worksheet that a teacher is composing.
pub fn load_draft() -> Worksheet {
    let saved = storage::load_local(DRAFT_KEY).unwrap_or_default();
    let mut lines = saved.lines().map(str::to_owned);
    Worksheet { title: lines.next().unwrap_or_default(), tasks: lines.collect() }
}

pub fn save_draft(draft: &Worksheet) {
    let lines = [&draft.title].into_iter().chain(&draft.tasks).map(String::as_str);
    storage::save_local(DRAFT_KEY, &lines.collect::<Vec<_>>().join("\n"));
}

/// Appends a task to a draft, or removes it if it is already listed.
pub fn toggle_task(draft: &mut Worksheet, link: &str) {
    let count = draft.tasks.len();
    draft.tasks.retain(|task| task != link);
    if draft.tasks.len() == count {
        draft.tasks.push(link.to_owned());
    }
}

/// Imports progress saved in the older format, which has one storage entry per worksheet, as
/// solutions of `tasks`. `link` is the worksheet's URL.
pub fn import_legacy_progress(link: &str, tasks: &[String]) {
    let entry =
        storage::load_local(&format!("bivalent.worksheet.{}", fnv1a_hex(link))).unwrap_or_default();
    for (index, done) in parse_sheet_entry(&entry) {
        if let Some(task) = tasks.get(index).filter(|task| progress::load_solution(task).is_none())
        {
            progress::save_solution(task, &done);
        }
    }
}

fn parse_sheet_entry(saved: &str) -> BTreeMap<usize, TaskSolution> {
    let done = |line: &str| {
        let (index, done) = line.split_once('\t')?;
        Some((index.parse().ok()?, TaskSolution::parse(done)?))
    };
    saved.lines().filter_map(done).compact_collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn old_worksheet_entry_is_parsed() {
        let done = parse_sheet_entry("0\t#v1/paxos?n=3&at=9\t\n2\t#v1/paxos\t1 3\nnonsense");
        assert_eq!(done.keys().copied().collect::<Vec<_>>(), [0, 2]);
        assert_eq!(done[&2].answer, "1 3");
    }
}
