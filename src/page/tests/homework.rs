//! Tests that a student's work is kept, and that a handed-in link adds nothing to it unasked.
//!
//! Without a browser, the work is stored in memory, and each test's thread has its own.

use crate::state::drafts::Draft;
use crate::state::progress::{self, EXERCISE_HASHES, fnv1a_hex, program_in};
use crate::state::worksheet::OpenWorksheet;
use crate::state::{CourseAction, HandedInWork, OpenQuestion, PageState, ReplacedWork};
use bivalent_playground::course::exercises::exercises;
use bivalent_wire::link::fragment::pack;
use bivalent_wire::words::Language;
use bivalent_wire::{FaultBudget, Question, QuestionKind, TaskSpec, Worksheet};
use std::rc::Rc;
use yew::Reducible;

const RUN: &str = "#v1/paxos?n=3&do=crash.0&at=9";

fn run_task() -> String {
    Question::task("Crash one.", "down = 1").in_link("#v1/paxos?n=3").unwrap()
}

fn program(source: &str) -> String {
    format!("#v1/own?code={}", pack(source))
}

fn program_task() -> String {
    let mut task = TaskSpec { condition: "decided = 3".to_owned(), ..TaskSpec::default() };
    task.means.program = Some(FaultBudget::default());
    Question::new("Decide.", QuestionKind::Task(task)).in_link(&program("starter")).unwrap()
}

fn sheet(tasks: Vec<String>) -> String {
    Worksheet { title: "Week 3".to_owned(), tasks }.link().unwrap()
}

/// Returns the links in which Ann hands in a program: alone, and on a sheet.
fn links_of_ann() -> [String; 2] {
    let solution = Question::solution(&program_task(), &program("Ann's"), "Ann", "").unwrap();
    let other = Question::solution(&run_task(), RUN, "Ann", "").unwrap();
    [solution.clone(), sheet(vec![solution, other])]
}

struct Page(Rc<PageState>);

impl Page {
    /// Loads the page with a link.
    fn open(link: &str) -> Self {
        let sheet = Worksheet::of_link(link).unwrap().map(|sheet| OpenWorksheet::open(sheet, link));
        let task = sheet.as_ref().map_or(link, OpenWorksheet::current_task_url);
        let asked = OpenQuestion::new(task, Question::of_link(task).unwrap().unwrap());

        let mut page = Self(Rc::default());
        page.apply(CourseAction::SetWorksheet(sheet));
        page.apply(CourseAction::SetQuestion(Some(Box::new(asked))));
        page
    }

    fn apply(&mut self, action: CourseAction) {
        self.0 = self.0.clone().reduce(action.into());
    }

    fn asked(&self) -> &OpenQuestion {
        self.0.course.open_question.as_ref().unwrap()
    }

    fn accept(&mut self, run_link: &str) {
        let (task, run_link) = (self.asked().opened.clone(), run_link.to_owned());
        self.apply(CourseAction::Solve { task, run_link });
    }

    fn link_to_hand_in(&self, by: &str) -> Option<String> {
        match &self.0.course.open_worksheet {
            Some(sheet) => sheet.submission_url(by),
            None => self.asked().submission_url(by),
        }
    }

    fn program_to_hand_in(&self) -> Option<String> {
        let link = self.link_to_hand_in("")?;
        program_in(&Worksheet::of_link(&link).unwrap().map_or(link, |sheet| sheet.tasks[0].clone()))
    }

    fn handed_in(&self) -> HandedInWork {
        self.0.course.handed_in_work().unwrap()
    }

    /// Returns whether the page says "Done!", and whether it says that it hands in other work.
    fn says(&self, shown: &str) -> (bool, bool) {
        (self.asked().is_solved_in(shown), self.asked().hands_in_earlier_work(shown))
    }
}

#[test]
fn link_holds_the_last_accepted_program() {
    for link in [program_task(), sheet(vec![program_task()])] {
        let mut page = Page::open(&link);
        for source in ["first", "second"] {
            page.accept(&program(source));
            assert_eq!(page.program_to_hand_in().unwrap(), source);
        }

        page.apply(CourseAction::Refuse { refuted: None });
        assert_eq!(page.program_to_hand_in().unwrap(), "second");
        assert_eq!(Page::open(&link).program_to_hand_in().unwrap(), "second");
    }
}

#[test]
fn only_the_accepted_program_is_done() {
    let (accepted, edited) = (program("accepted"), program("edited"));
    let mut page = Page::open(&program_task());
    assert_eq!(page.says(&accepted), (false, false));

    page.accept(&accepted);
    for page in [&page, &Page::open(&program_task())] {
        assert_eq!(page.says(&format!("{accepted}&at=7")), (true, false));
        assert_eq!(page.says(&edited), (false, true));
    }

    // The run keeps the accepted program while the editor's text has errors.
    page.apply(CourseAction::SetProgramErrors(true));
    assert_eq!(page.says(&accepted), (false, true));
    page.apply(CourseAction::SetProgramErrors(false));

    page.apply(CourseAction::Refuse { refuted: None });
    assert_eq!(page.says(&accepted), (false, false));
}

#[test]
fn only_the_refuted_program_fails_the_search() {
    let mut page = Page::open(&program_task());
    page.apply(CourseAction::Refuse { refuted: Some(program("wrong")) });
    assert!(page.asked().is_refuted_in(&format!("{}&at=7", program("wrong"))));
    assert!(!page.asked().is_refuted_in(&program("edited")));
}

#[test]
fn handed_in_sheet_keeps_its_unsolved_tasks_and_their_numbers() {
    let task = |n| Question::task("Crash.", &format!("down = {n}")).in_link("#v1/paxos?n=3");
    let tasks: Vec<String> = (1..=3).filter_map(task).collect();
    let solution = |index: usize| Question::solution(&tasks[index], RUN, "Ann", "").unwrap();

    for solved in [&[0][..], &[1], &[2], &[0, 1], &[0, 2], &[1, 2], &[0, 1, 2]] {
        // The thread is a browser without stored work.
        let restore = || {
            let part = |it| if solved.contains(&it) { solution(it) } else { tasks[it].clone() };
            let link = sheet((0..3).map(part).collect());
            let viewed = Page::open(&link);
            let shown = viewed.0.course.open_worksheet.as_ref().unwrap();
            assert_eq!((shown.task_index, shown.next_unsolved_task()), (solved[0], None));

            assert_eq!(viewed.handed_in().restore(), Some(sheet(tasks.clone())));
            let restored = Page::open(&sheet(tasks.clone()));
            let own = restored.0.course.open_worksheet.as_ref().unwrap();
            assert!(own.solutions.keys().eq(solved));
            assert_eq!(restored.link_to_hand_in("Ann"), Some(link));
        };
        std::thread::scope(|scope| _ = scope.spawn(restore));
    }

    // Earlier versions handed in only the solved tasks.
    let old = Page::open(&sheet(vec![solution(2)]));
    assert_eq!(old.handed_in().restore(), Some(sheet(vec![tasks[2].clone()])));
}

#[test]
fn run_keeps_its_first_solution_and_says_so_after_a_reload() {
    let mut page = Page::open(&run_task());
    page.accept(RUN);
    page.accept(&RUN.replace("at=9", "at=10"));
    assert_eq!(page.says(RUN), (true, false));

    let reloaded = Page::open(&run_task());
    assert_eq!(reloaded.says(&run_task()), (false, true));
    assert_eq!(reloaded.link_to_hand_in("Cy"), Question::solution(&run_task(), RUN, "Cy", ""));
}

#[test]
fn every_exercise_that_is_done_alone_is_done_in_the_list_and_on_a_sheet() {
    let list = exercises(Language::English);
    for exercise in list.topics.iter().flat_map(|topic| &topic.exercises) {
        assert!(!progress::is_exercise_done(exercise), "{}", exercise.name);
        let mut page = Page::open(&exercise.link);
        match exercise.is_task {
            true => page.accept(RUN),
            false => page.apply(CourseAction::AnswerQuestion(vec![0], String::new())),
        }

        assert!(progress::is_exercise_done(exercise), "{}", exercise.name);
        assert_eq!(Page::open(&exercise.link).link_to_hand_in("").is_some(), exercise.is_task);
        assert!(Page::open(&sheet(vec![exercise.link.clone()])).link_to_hand_in("").is_some());
    }
}

#[test]
fn every_link_of_an_exercise_has_its_hash_listed() {
    let identity = |link: &str| Question::of_link(link).unwrap().unwrap().identity(link);
    let lists = [Language::English, Language::Chinese].map(exercises);

    let mut missing = String::new();
    for name in lists[0].all().map(|exercise| &exercise.name) {
        let line = EXERCISE_HASHES.lines().find(|line| line.starts_with(&format!("{name} ")));
        let mut hashes = Vec::new();
        for exercise in lists.iter().filter_map(|list| list.named(name)) {
            let is_reworded = |link: &&String| identity(link) == identity(&exercise.link);
            let links = [&exercise.link].into_iter().chain(&exercise.previous_link);
            for hash in links.filter(is_reworded).map(|link| fnv1a_hex(link)) {
                if !line.is_some_and(|line| line.contains(&hash)) && !hashes.contains(&hash) {
                    hashes.push(hash);
                }
            }
            // A superseded edition keeps its own work.
            for hash in exercise.superseded_links.iter().map(|link| fnv1a_hex(link)) {
                assert!(!EXERCISE_HASHES.contains(&hash), "remove {hash} from exercise_hashes.txt");
            }
        }
        if !hashes.is_empty() {
            missing += &format!("{name} {}\n", hashes.join(" "));
        }
    }
    assert!(missing.is_empty(), "add these to their lines of exercise_hashes.txt:\n{missing}");
}

/// Returns the links of a programming exercise, in English and in Chinese.
fn links_of_programming_exercise() -> [String; 2] {
    let link = |language| exercises(language).named("all-have-to-agree").unwrap().link.clone();
    [Language::English, Language::Chinese].map(link)
}

#[test]
fn work_on_an_exercise_is_found_by_each_of_its_links() {
    let tasks = links_of_programming_exercise();
    let sheets = tasks.clone().map(|task| sheet(vec![task]));
    let links = [tasks.clone(), sheets].concat();

    for (turn, solved) in links.iter().enumerate() {
        let source = format!("solution {turn}");
        progress::save_program_draft(&tasks[turn % 2], &source);
        Page::open(solved).accept(&program(&source));

        for language in [Language::English, Language::Chinese] {
            exercises(language).all().for_each(progress::migrate_exercise_progress);
            for link in &links {
                assert_eq!(Page::open(link).program_to_hand_in().as_ref(), Some(&source));
            }
            for task in &tasks {
                assert_eq!(progress::load_program_draft(task).as_ref(), Some(&source));
            }
        }
    }
}

#[test]
fn work_under_the_hashes_of_both_languages_is_merged() {
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
    enum Work {
        None,
        Begun,
        Solved,
    }
    let tasks = links_of_programming_exercise();
    let sources = ["English", "Chinese"];
    let all = [Work::None, Work::Begun, Work::Solved];

    for stored in all.iter().flat_map(|english| all.map(|chinese| [*english, chinese])) {
        // The thread is a browser without other work.
        let merge = || {
            for ((task, source), work) in tasks.iter().zip(sources).zip(stored) {
                let hash = fnv1a_hex(task);
                if work >= Work::Begun {
                    progress::save(&format!("bivalent.draft.{hash}"), source);
                }
                if work == Work::Solved {
                    progress::save(&format!("bivalent.solution.{hash}"), &(program(source) + "\t"));
                }
            }

            let best = usize::from(stored[1] > stored[0]);
            let kept = |index: usize, least| (stored[index] >= least).then_some(sources[index]);
            for task in &tasks {
                let handed_in = Page::open(task).program_to_hand_in();
                assert_eq!(handed_in.as_deref(), kept(best, Work::Solved), "{stored:?}");
                assert_eq!(progress::load_program_draft(task).as_deref(), kept(best, Work::Begun));
            }
            let drafts: Vec<String> = Draft::all().into_iter().map(|(_, text)| text).collect();
            assert_eq!(drafts, Vec::from_iter(kept(1 - best, Work::Begun)), "{stored:?}");
        };
        std::thread::scope(|scope| _ = scope.spawn(merge));
    }
}

#[test]
fn viewing_a_handed_in_link_stores_nothing() {
    for link in links_of_ann() {
        let mut page = Page::open(&link);
        assert_eq!(page.handed_in().by, "Ann");
        page.accept(&program("Ann's"));

        let own = Page::open(&sheet(vec![program_task(), run_task()]));
        assert_eq!((own.link_to_hand_in("Cy"), own.0.course.handed_in_work()), (None, None));
        assert_eq!(progress::load_program_draft(&program_task()), None);
        assert_eq!(progress::load_name(), "");
    }
}

#[test]
fn restoring_says_what_it_replaces_and_keeps_the_programs() {
    for link in links_of_ann() {
        Page::open(&program_task()).accept(&program("Cy's"));
        progress::save_program_draft(&program_task(), "Cy's draft");
        progress::save_name("Cy");

        let work = Page::open(&link).handed_in();
        let name = ReplacedWork::Name("Cy".to_owned());
        assert_eq!(work.replaces(), [ReplacedWork::Solution(0), ReplacedWork::Program(0), name]);

        let restored = Page::open(&work.restore().unwrap());
        assert_eq!(restored.link_to_hand_in(&progress::load_name()), Some(link));
        assert_eq!(progress::load_program_draft(&program_task()).unwrap(), "Ann's");
        assert_eq!(work.replaces(), []);

        let drafts: Vec<String> = Draft::all().into_iter().map(|(_, text)| text).collect();
        assert_eq!(drafts, ["Cy's draft", "Cy's"]);
    }
}

#[test]
fn edit_that_was_stored_under_a_handed_in_link_becomes_a_draft() {
    let [link, _] = links_of_ann();
    progress::save_program_draft(&link, "continued");
    Page::open(&link);
    assert_eq!(Draft::all()[0].1, "continued");
}
