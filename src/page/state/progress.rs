//! A student's work in `localStorage`: one solution and one program draft per task, the name that
//! signs them, and the names of the solved challenges.
//!
//! Each task has its own keys, so tabs never overwrite each other's solutions. What cannot be stored is held in
//! memory until the page is closed.

use crate::platform::storage;
use bivalent_wire::link::fragment::{LinkFragment, unpack};
use bivalent_wire::{ExerciseView, Question, without_question};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

const CHALLENGES_KEY: &str = "bivalent.challenges";
const NAME_KEY: &str = "bivalent.signature";

thread_local! {
    /// Entries that the browser refused to store.
    static UNSAVED: RefCell<BTreeMap<String, String>> = const { RefCell::new(BTreeMap::new()) };
}

/// The solution of a task, or the answer to a question.
#[derive(Clone, Debug, PartialEq)]
pub struct TaskSolution {
    /// The scenario URL of the run that solves the task. If the run solves a superseded edition of
    /// the task, the URL contains that edition.
    pub run_link: String,
    /// The student's answer to the question, or empty for a task.
    pub answer: String,
}

impl TaskSolution {
    /// Parses a scenario URL and an answer, separated by a tab.
    pub fn parse(text: &str) -> Option<Self> {
        let (way, answer) = text.split_once('\t')?;
        Some(Self { run_link: way.to_owned(), answer: answer.to_owned() })
    }

    /// Returns the solution that a URL hands in, if it has one.
    pub fn in_link(link: &str) -> Option<Self> {
        let answer = Question::of_link(link).ok()??.solution?.answer;
        Some(Self { run_link: without_question(link).to_owned(), answer })
    }

    /// Returns the URL that hands in this solution of `task` under the name `by`. It names the
    /// edition that was solved.
    pub fn submission_url(&self, task: &str, by: &str) -> Option<String> {
        let task = Question::unsolved_link(&self.run_link).or(Question::unsolved_link(task))?;
        Question::solution(&task, &self.run_link, by, &self.answer)
    }

    /// True if both have the same run and answer.
    pub fn is_same_as(&self, other: &Self) -> bool {
        without_question(&self.run_link) == without_question(&other.run_link)
            && self.answer == other.answer
    }
}

/// Returns the source of the program in a URL, if it has one.
pub fn program_in(link: &str) -> Option<String> {
    unpack(LinkFragment::read(link).ok()?.field("code")?).ok()
}

/// Returns the name with which the student signs solutions, which is empty until they enter one.
pub fn load_name() -> String {
    load(NAME_KEY).unwrap_or_default()
}

pub fn save_name(name: &str) {
    save(NAME_KEY, name);
}

/// Returns the stored solution of a task, given the URL of the task or of a solution.
pub fn load_solution(task: &str) -> Option<TaskSolution> {
    TaskSolution::parse(&load(&solution_key(task))?)
}

pub fn save_solution(task: &str, TaskSolution { run_link, answer }: &TaskSolution) {
    save(&solution_key(task), &format!("{run_link}\t{answer}"));
}

fn solution_key(task: &str) -> String {
    let unsolved = Question::unsolved_link(task);
    format!("bivalent.solution.{}", fnv1a_hex(unsolved.as_deref().unwrap_or(task)))
}

/// Returns the program that the student last typed for the task with this URL.
pub fn load_program_draft(task: &str) -> Option<String> {
    load(&draft_key(task))
}

/// Stores the program typed for the task with this URL. Returns false if the browser's storage is
/// full or blocked.
pub fn save_program_draft(task: &str, source: &str) -> bool {
    save(&draft_key(task), source)
}

pub(super) fn remove_program_draft(task: &str) {
    let key = draft_key(task);
    UNSAVED.with_borrow_mut(|unsaved| unsaved.remove(&key));
    storage::remove_local(&key);
}

fn draft_key(task: &str) -> String {
    format!("bivalent.draft.{}", fnv1a_hex(task))
}

/// Brings the saved solution and draft of a built-in exercise to its current URL, which depends on
/// the language and the edition.
pub fn migrate_exercise_progress(exercise: &ExerciseView) {
    let key = format!("bivalent.exercise.{}", exercise.name);
    let link = fnv1a_hex(&exercise.link);
    let is_superseded =
        |hash: &str| exercise.superseded_links.iter().any(|it| fnv1a_hex(it) == hash);
    if let Some(before) = load(&key).filter(|before| *before != link && !is_superseded(before)) {
        for kind in ["solution", "draft", "done"] {
            let [from, to] = [&before, &link].map(|link| format!("bivalent.{kind}.{link}"));
            if load(&to).is_none() && load(&from).is_some_and(|value| save(&to, &value)) {
                storage::remove_local(&from);
            }
        }
    }
    save(&key, &link);

    for superseded in &exercise.superseded_links {
        copy_work(superseded, &exercise.link);
    }
}

/// Copies the work on a superseded edition to the current one, unless that has its own. The
/// original stays, because links to that edition may have been handed out.
fn copy_work(superseded: &str, current: &str) {
    if load_program_draft(current).is_none()
        && let Some(draft) = load_program_draft(superseded)
    {
        save_program_draft(current, &draft);
    }

    if load_solution(current).is_none()
        && let Some(TaskSolution { run_link, answer }) = load_solution(superseded)
        && let Some(run_link) = Question::solution(superseded, &run_link, "", &answer)
    {
        save_solution(current, &TaskSolution { run_link, answer });
    }
}

/// Returns true if a built-in exercise was done, alone or on a worksheet, in any language and
/// edition.
pub fn is_exercise_done(exercise: &ExerciseView) -> bool {
    let last_opened = load(&format!("bivalent.exercise.{}", exercise.name));
    let has = |kind: &str, link: &str| load(&format!("bivalent.{kind}.{link}")).is_some();
    let editions = exercise.superseded_links.iter().chain([&exercise.link]);
    let mut links = editions.map(|link| fnv1a_hex(link)).chain(last_opened);
    // Earlier versions stored only `done` for an exercise outside a worksheet.
    links.any(|link| has("done", &link) || has("solution", &link))
}

pub(super) fn solved_challenges() -> BTreeSet<String> {
    load(CHALLENGES_KEY).unwrap_or_default().split_whitespace().map(str::to_owned).collect()
}

/// Stores a solved challenge, and returns all of them, including those of other tabs.
pub(super) fn add_solved_challenge(name: String) -> BTreeSet<String> {
    let mut solved = solved_challenges();
    solved.insert(name);

    let names: Vec<&str> = solved.iter().map(String::as_str).collect();
    save(CHALLENGES_KEY, &names.join(" "));
    solved
}

/// Retries failed writes, and returns true if all of the student's work is stored and
/// `localStorage` accepts more.
pub fn is_all_work_saved() -> bool {
    UNSAVED.with_borrow_mut(|unsaved| {
        unsaved.retain(|key, value| !storage::try_save_local(key, value));
        unsaved.is_empty() && storage::can_save_local()
    })
}

pub(super) fn load(key: &str) -> Option<String> {
    UNSAVED.with_borrow(|unsaved| unsaved.get(key).cloned()).or_else(|| storage::load_local(key))
}

pub(super) fn save(key: &str, value: &str) -> bool {
    let is_saved = storage::try_save_local(key, value);
    UNSAVED.with_borrow_mut(|unsaved| match is_saved {
        true => unsaved.remove(key),
        false => unsaved.insert(key.to_owned(), value.to_owned()),
    });
    is_saved
}

/// Returns the FNV-1a hash of `text`, in hexadecimal.
pub fn fnv1a_hex(text: &str) -> String {
    let digest = text.bytes().fold(0xcbf2_9ce4_8422_2325_u64, |digest, byte| {
        (digest ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
    });
    format!("{digest:016x}")
}
