//! The open worksheet with its saved progress, and the draft of a worksheet being composed.

use super::progress::{self, Done, digest};
use crate::platform::browser;
use bivalent_wire::fragment::{Fragment, unpack};
use bivalent_wire::{Asks, Question, Worksheet, without_question};
use std::collections::BTreeMap;
use std::rc::Rc;

/// An ordered list of questions and tasks, one of which is open.
#[derive(Clone, Debug, PartialEq)]
pub struct Working {
    pub sheet: Rc<Worksheet>,
    /// The index of the open task.
    pub place: usize,
    /// The solutions, by task index.
    pub done: BTreeMap<usize, Done>,
    /// The submitter's name, if the link is a submitted worksheet.
    pub handed_in_by: Option<String>,
    /// The key under which this tab stores the index of the open task.
    key: String,
}

impl Working {
    /// Opens the worksheet of a link with the stored progress. Solutions in the link are added to that progress.
    pub fn begin(sheet: Worksheet, link: &str) -> Self {
        import_sheet_entry(link, &sheet.tasks);
        let (mut done, mut handed_in_by) = (BTreeMap::new(), None);
        for (index, link) in sheet.tasks.iter().enumerate() {
            let Ok(Some(Question { solution: Some(signature), asks, .. })) =
                Question::of_link(link)
            else {
                continue;
            };
            let solution =
                Done { way: without_question(link).to_owned(), answer: signature.answer };
            restore(link, &asks, &solution);
            done.insert(index, solution);
            handed_in_by = Some(signature.by);
        }
        let key = format!("bivalent.place.{}", digest(link));
        let mut working = Self { sheet: Rc::new(sheet), place: 0, done, handed_in_by, key };
        working.reload();
        let last = browser::kept_here(&working.key).and_then(|index| index.parse().ok());
        working.place = last.filter(|index| *index < working.sheet.tasks.len()).unwrap_or(0);
        working.place = working.next().unwrap_or(working.place);
        working
    }

    /// Merges in the stored solutions, which other tabs may have added to. A submitted worksheet is
    /// left unchanged.
    pub fn reload(&mut self) {
        if self.handed_in_by.is_none() {
            let tasks = self.sheet.tasks.iter().enumerate();
            self.done
                .extend(tasks.filter_map(|(index, it)| Some((index, progress::solution(it)?))));
        }
    }

    /// Opens the task with this index.
    pub fn turn_to(&mut self, index: usize) {
        self.place = index;
        browser::keep_here(&self.key, &index.to_string());
        self.reload();
    }

    /// Returns the link of the open task.
    pub fn task(&self) -> &str {
        self.sheet.tasks.get(self.place).map_or("", String::as_str)
    }

    /// Returns the first unsolved task, starting at the open one and wrapping around.
    pub fn next(&self) -> Option<usize> {
        let count = self.sheet.tasks.len();
        let places = (self.place..count).chain(0..self.place);
        places.into_iter().find(|place| !self.done.contains_key(place))
    }

    /// Stores the solution of the open task, if `task` is its link.
    pub fn finish(&mut self, task: &str, way: &str, answer: String) {
        // The link of a solution differs from that of its task, so looking at one stores nothing.
        if self.task() == task {
            let done = Done { way: way.to_owned(), answer };
            progress::save_solution(task, &done);
            self.done.insert(self.place, done);
            self.reload();
        }
    }

    /// Returns the link to submit: all solutions, signed with the name `by`.
    pub fn solution(&self, by: &str) -> Option<String> {
        let solved = |(place, Done { way, answer }): (&usize, &Done)| {
            let task = Question::unsolved_link(self.sheet.tasks.get(*place)?)?;
            Question::solution(&task, way, by, answer)
        };
        let tasks = self.done.iter().filter_map(solved).collect();
        Worksheet { title: self.sheet.title.clone(), tasks }.link()
    }
}

/// The storage key of the worksheet draft.
const COMPOSED: &str = "bivalent.sheet";

/// A worksheet that is being composed.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Composed {
    pub title: String,
    /// The links of its tasks.
    pub tasks: Vec<String>,
}

impl Composed {
    /// Loads the saved draft.
    pub fn load() -> Self {
        let kept = browser::kept(COMPOSED).unwrap_or_default();
        let mut lines = kept.lines().map(str::to_owned);
        Self { title: lines.next().unwrap_or_default(), tasks: lines.collect() }
    }

    pub fn keep(&self) {
        let lines = [&self.title].into_iter().chain(&self.tasks).map(String::as_str);
        browser::keep(COMPOSED, &lines.collect::<Vec<_>>().join("\n"));
    }

    /// Appends a task, or removes it if it is already listed.
    pub fn toggle(mut self, link: &str) -> Self {
        let count = self.tasks.len();
        self.tasks.retain(|task| task != link);
        if self.tasks.len() == count {
            self.tasks.push(link.to_owned());
        }
        self
    }

    /// Swaps a task with the one before it.
    pub fn earlier(mut self, place: usize) -> Self {
        self.tasks.swap(place, place.saturating_sub(1));
        self
    }

    pub fn link(&self, title: &str) -> Option<String> {
        Worksheet { title: title.to_owned(), tasks: self.tasks.clone() }.link()
    }
}

/// Stores a solution from a link, and its program as the draft, unless the browser has its own.
fn restore(link: &str, asks: &Asks, solution: &Done) {
    if progress::solution(link).is_none() {
        progress::save_solution(link, solution);
    }
    if matches!(asks, Asks::Task(task) if task.means.program.is_some())
        && let Some(task) = Question::unsolved_link(link).filter(|it| progress::draft(it).is_none())
        && let Ok(fragment) = Fragment::read(link)
        && let Some((_, code)) = fragment.fields().find(|(key, _)| *key == "code")
        && let Ok(source) = unpack(code)
    {
        progress::save_draft(&task, &source);
    }
}

/// Imports progress stored in the older format, one entry for the whole sheet of `link`, as solutions of `tasks`.
pub fn import_sheet_entry(link: &str, tasks: &[String]) {
    let entry = browser::kept(&format!("bivalent.worksheet.{}", digest(link))).unwrap_or_default();
    for (index, done) in read(&entry) {
        if let Some(task) = tasks.get(index).filter(|task| progress::solution(task).is_none()) {
            progress::save_solution(task, &done);
        }
    }
}

fn read(kept: &str) -> BTreeMap<usize, Done> {
    let done = |line: &str| {
        let (place, done) = line.split_once('\t')?;
        Some((place.parse().ok()?, Done::parse(done)?))
    };
    kept.lines().filter_map(done).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_kept_is_read_again() {
        let done = read("0\t#v1/paxos?n=3&at=9\t\n2\t#v1/paxos\t1 3\nnonsense");
        assert_eq!(done.keys().copied().collect::<Vec<_>>(), [0, 2]);
        assert_eq!(done[&2].answer, "1 3");
    }
}
