//! A student's work in `localStorage`: one solution and one program draft per task, the name that
//! signs them, and the names of the solved challenges.
//!
//! Each task has its own keys, so tabs never overwrite each other's solutions. They contain the name
//! of a built-in exercise, and the hash of any other task's URL. What cannot be stored is held in
//! memory until the page is closed.

use super::drafts::Draft;
use crate::platform::storage;
use bivalent_wire::link::fragment::{LinkFragment, unpack};
use bivalent_wire::{ExerciseView, Question, without_question};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

const CHALLENGES_KEY: &str = "bivalent.challenges";
const NAME_KEY: &str = "bivalent.signature";

/// The built-in exercises, one per line: the name, and the hashes of the URLs that open it in any
/// language and wording. A hash is never removed, because its URL may have been handed out.
pub const EXERCISE_HASHES: &str = include_str!("exercise_hashes.txt");

/// The kinds of a task's entries. Only earlier versions wrote `done`, for an exercise outside a
/// worksheet.
const KINDS: [&str; 3] = ["solution", "draft", "done"];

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
    key("solution", &id_of(unsolved.as_deref().unwrap_or(task)))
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

/// True if the draft of the task with this URL is only in memory.
pub(super) fn is_program_draft_unsaved(task: &str) -> bool {
    let key = draft_key(task);
    UNSAVED.with_borrow(|unsaved| unsaved.contains_key(&key))
}

pub(super) fn remove_program_draft(task: &str) {
    remove(&draft_key(task));
}

fn draft_key(task: &str) -> String {
    key("draft", &id_of(task))
}

fn key(kind: &str, id: &str) -> String {
    format!("bivalent.{kind}.{id}")
}

/// Returns the part of its keys that identifies the task with this URL. The work that earlier
/// versions stored under the hashes of a built-in exercise is first moved to its name.
fn id_of(task: &str) -> String {
    let hash = fnv1a_hex(task);
    let line = EXERCISE_HASHES.lines().find(|line| line.contains(&hash));
    let Some((name, hashes)) = line.and_then(|line| line.split_once(' ')) else { return hash };

    for hash in hashes.split(' ') {
        if KINDS.iter().any(|kind| load(&key(kind, hash)).is_some()) {
            merge_work(hash, name);
            KINDS.iter().for_each(|kind| remove_copied(&key(kind, hash)));
        }
    }
    name.to_owned()
}

/// Adds the work under the id `from` to that under `to`. A solved program wins, and the programs
/// that lose stay among the editor's drafts.
fn merge_work(from: &str, to: &str) {
    let has = |kind: &str, id: &str| load(&key(kind, id)).is_some();
    let is_from_better = !has("solution", to) && (has("solution", from) || !has("draft", to));
    let [winner, loser] = if is_from_better { [from, to] } else { [to, from] };

    // Without a draft, the program of a solution is the one that the task came with.
    if let Some(draft) = load(&key("draft", loser)) {
        let solution = load(&key("solution", loser)).and_then(|it| TaskSolution::parse(&it));
        let solved = solution.and_then(|it| program_in(&it.run_link));
        let kept = load(&key("draft", winner));
        for program in solved.into_iter().chain([draft]) {
            if kept.as_ref() != Some(&program) {
                Draft::adopt(&program);
            }
        }
    }

    for kind in KINDS {
        let is_missing = kind == "done" || !has(kind, to);
        if let Some(value) = load(&key(kind, from)).filter(|_| is_from_better || is_missing) {
            save(&key(kind, to), &value);
        }
    }
}

/// Brings the work on other editions of a built-in exercise to the current one.
pub fn migrate_exercise_progress(exercise: &ExerciseView) {
    // Earlier versions recorded the URL that was opened last, whose wording may be unknown by now.
    let last_opened = key("exercise", &exercise.name);
    if let Some(hash) = load(&last_opened) {
        let is_superseded = exercise.superseded_links.iter().any(|it| fnv1a_hex(it) == hash);
        if !is_superseded {
            merge_work(&hash, &id_of(&exercise.link));
        }
        remove_copied(&last_opened);
    }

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
    let editions = exercise.superseded_links.iter().chain([&exercise.link]);
    let mut ids = editions.map(|link| id_of(link)).chain(load(&key("exercise", &exercise.name)));
    ids.any(|id| load(&key("done", &id)).is_some() || load(&key("solution", &id)).is_some())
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

pub fn load(key: &str) -> Option<String> {
    UNSAVED.with_borrow(|unsaved| unsaved.get(key).cloned()).or_else(|| storage::load_local(key))
}

pub fn save(key: &str, value: &str) -> bool {
    let is_saved = storage::try_save_local(key, value);
    UNSAVED.with_borrow_mut(|unsaved| match is_saved {
        true => unsaved.remove(key),
        false => unsaved.insert(key.to_owned(), value.to_owned()),
    });
    is_saved
}

fn remove(key: &str) {
    UNSAVED.with_borrow_mut(|unsaved| unsaved.remove(key));
    storage::remove_local(key);
}

/// Removes an entry whose content was saved elsewhere. It stays in a full storage, which may have
/// refused the copy.
fn remove_copied(key: &str) {
    UNSAVED.with_borrow_mut(|unsaved| unsaved.remove(key));
    if is_all_work_saved() {
        storage::remove_local(key);
    }
}

/// Returns the FNV-1a hash of `text`, in hexadecimal.
pub fn fnv1a_hex(text: &str) -> String {
    let digest = text.bytes().fold(0xcbf2_9ce4_8422_2325_u64, |digest, byte| {
        (digest ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
    });
    format!("{digest:016x}")
}
