//! Checks a user's program in stages: an ordinary run, the portfolio search, and then the link's
//! task if there is one.

use crate::components::icons;
use crate::context::{Page, use_page};
use crate::platform::browser;
use crate::platform::client::Connection;
use crate::search::form;
use crate::search::pool::{Crew, Progress, Quest};
use crate::state::{CourseAction, State};
use bivalent_wire::fragment::Fragment;
use bivalent_wire::widening::{PROGRAM_ROUNDS, TASK_ROUNDS, Widening};
use bivalent_wire::words::{Language, Phrase, grouped};
use bivalent_wire::{
    Answer, Asks, Assumed, Attempt, Bounds, Command, Faults, Finding, Sought, Status, View,
};
use bivalent_wire::{phrase, say};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use yew::prelude::*;

const BEGIN: Phrase = phrase!("Is it right?", "写对了吗？");
const STOP: Phrase = phrase!("Stop", "停止");
const WATCH: Phrase = phrase!("Watch it", "看看怎么回事");
const ORDINARY: Phrase = phrase!("An ordinary run", "一次普通的运行");
const SEARCH: Phrase = phrase!("The search", "搜索");
const OTHERS: Phrase = phrase!("Other properties", "其他性质");
const TASK: Phrase = phrase!("The task", "这道题");

/// The fault budgets that a task's author can choose from. All allow timeouts, without which most
/// programs do nothing.
pub const FAULTS: [(Phrase, Faults); 3] = [
    (phrase!("Messages late or lost", "消息迟到或丢失"), Faults { timeouts: 2, ..NONE }),
    (
        phrase!("A message that arrives twice", "一条消息到达两次"),
        Faults { timeouts: 1, duplicates: 1, ..NONE },
    ),
    (
        phrase!("A process that crashes and comes back", "一个进程崩溃后恢复"),
        Faults { timeouts: 1, crashes: 1, ..NONE },
    ),
];
const NONE: Faults = Faults { crashes: 0, timeouts: 0, duplicates: 0, lies: 0 };

/// The length of the ordinary run, in steps after the last intervention.
const STEPS: u32 = 300;

#[derive(Clone, Debug, PartialEq)]
struct Row {
    title: Phrase,
    status: Status,
    told: String,
    /// The step at which a replayable trace starts, and that trace.
    run: Option<(u32, Watch)>,
}

#[derive(Clone, Debug, PartialEq)]
enum Watch {
    Counterexample(Finding),
    /// The interventions that lead to a run without progress.
    Stuck(String),
}

impl Row {
    fn new(title: Phrase, status: Status, told: String) -> Self {
        Self { title, status, told, run: None }
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
struct Report {
    rows: Vec<Row>,
    /// The title of the stage that is running.
    going: Option<Phrase>,
    /// The step at which the running search started, and its state.
    search: Option<(u32, Widening)>,
}

/// The task that a program is written for.
#[derive(Clone, Debug, PartialEq)]
struct Task {
    link: String,
    faults: Faults,
}

impl Task {
    fn of(state: &State) -> Option<Self> {
        let asked = state.course.asked.as_ref()?;
        let Asks::Task(task) = &asked.question.asks else { return None };
        Some(Self { link: asked.link.clone(), faults: task.means.program? })
    }
}

/// The workers of the running stage. Dropping this stops them.
enum Work {
    Engine { _engine: Connection },
    Search { _crew: Crew },
}

#[derive(Clone)]
struct Trial {
    page: Page,
    /// The link of the run. `from` is the step of its last intervention.
    link: String,
    from: u32,
    task: Option<Task>,
    /// The results so far.
    rows: Vec<Row>,
    report: UseStateSetter<Report>,
    work: Rc<RefCell<Option<Work>>>,
}

/// A stage of the check: its title, and the function that starts it.
type Stage = (Phrase, fn(Trial) -> Option<Work>);

#[derive(PartialEq, Properties)]
pub struct TrialsProps {
    pub source: String,
}

/// A button that checks the program, and the results.
#[component]
pub fn Trials(props: &TrialsProps) -> Html {
    let page = &use_page();
    let language = page.language;
    let report = use_state_eq(Report::default);
    let work = use_mut_ref(|| None::<Work>);
    use_effect_with(props.source.clone(), {
        let (report, work) = (report.setter(), work.clone());
        move |_| {
            work.replace(None);
            report.set(Report::default());
        }
    });
    let begin = {
        let (page, report, work) = (page.clone(), report.setter(), work.clone());
        Callback::from(move |_: MouseEvent| {
            page.session.pause();
            let task = Task::of(&page.session.state());
            let (page, report, work) = (page.clone(), report.clone(), work.clone());
            page.session.clone().ask_for(Command::Link { packed: false }, move |answer| {
                if let Answer::Link(link) = answer {
                    let (link, from) = (link.clone(), last_act(link));
                    let trial = Trial { page, link, from, task, rows: Vec::new(), report, work };
                    trial.enter(Some((ORDINARY, Trial::run)));
                }
            });
        })
    };
    let stop = {
        let (report, work) = (report.clone(), work.clone());
        Callback::from(move |_: MouseEvent| {
            work.replace(None);
            let mut rows = report.rows.clone();
            if let Some((from, search)) = &report.search {
                rows.extend(searched(search, *from, language));
            }
            report.set(Report { rows, ..Report::default() });
        })
    };
    html! {
        <div class="trials">
            <ul class="plain" role="status" tabindex={(!report.rows.is_empty()).then_some("0")}>{ for report.rows.iter().map(|row| told(page, row)) }</ul>
            if let Some(title) = report.going {
                { progress(title, report.search.as_ref().map(|(_, search)| search), language) }
                <button type="button" class="deed" onclick={stop}>{ STOP.say(language) }</button>
            } else {
                <button type="button" class="deed" onclick={begin}>{ BEGIN.say(language) }</button>
            }
        </div>
    }
}

fn progress(title: Phrase, search: Option<&Widening>, language: Language) -> Html {
    let title = title.say(language);
    let (done, total) = search.map(Widening::progress).unzip();
    let [value, max] = [done, total].map(|count| count.map(|count| count.to_string()));
    let visited = search.map(|search| {
        let count = grouped(search.configurations());
        say!(language, "{count} configurations", "{count} 个配置")
    });
    html! {
        <p class="quiet">
            <progress aria-label={title} {value} {max} />{ " " }{ title }{ " … " }{ for visited }
        </p>
    }
}

fn told(page: &Page, row: &Row) -> Html {
    let language = page.language;
    let watch = row.run.clone().map(|(from, run)| {
        let session = page.session.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            session.seek(from);
            match run.clone() {
                Watch::Counterexample(finding) => form::show(&session, from, finding),
                Watch::Stuck(way) => {
                    session.act(way);
                    session.play_from(Some(from));
                }
            }
        });
        html! { <button type="button" class="chip" {onclick}>{ WATCH.say(language) }</button> }
    });
    html! {
        <li>
            { icons::verdict(row.status) }
            <span>
                <b>{ row.title.say(language) }</b>{ say!(language, ": ", "：") }{ &row.told }{ " " }{ for watch }
            </span>
        </li>
    }
}

/// Returns the step of the last intervention in a readable link. An intervention without a step
/// number takes the step after the previous one.
fn last_act(link: &str) -> u32 {
    let Ok(fragment) = Fragment::read(link) else { return 0 };
    let acts = fragment.fields().filter(|(key, _)| *key == "do");
    acts.flat_map(|(_, acts)| acts.split(';')).fold(0, |last, act| {
        let step = act.split_once(':').and_then(|(step, _)| step.parse().ok());
        step.unwrap_or(0).max(last + 1)
    })
}

impl Trial {
    /// Shows the results so far, and starts the next stage if there is one.
    fn enter(self, stage: Option<Stage>) {
        let going = stage.map(|(title, _)| title);
        self.report.set(Report { rows: self.rows.clone(), going, search: None });
        let work = stage.and_then(|(_, start)| start(self.clone()));
        self.work.replace(work);
    }

    /// Records a stage's results and continues unless one is a violation. This is deferred, because
    /// a worker must not be dropped inside its own message handler.
    fn settle(mut self, rows: Vec<Row>, next: Option<Stage>) {
        browser::after(0, move || {
            // The user may have stopped the check in the meantime.
            if self.work.borrow().is_some() {
                let is_refuted = rows.iter().any(|row| row.status == Status::Violated);
                self.rows.extend(rows);
                self.enter(next.filter(|_| !is_refuted));
            }
        });
    }

    fn run(self) -> Option<Work> {
        let step = self.from + STEPS;
        self.ask(ORDINARY, Command::Seek { step }, |trial, answer| {
            if let Answer::View(view) = answer {
                let row = ordinary(&view, trial.page.language);
                trial.settle(vec![row], Some((SEARCH, Self::search)));
            }
        })
    }

    fn search(self) -> Option<Work> {
        let (language, from, link) = (self.page.language, self.from, self.link.clone());
        let limits = self.task.as_ref().map(|task| task.faults);
        let rounds = Some(if limits.is_some() { TASK_ROUNDS } else { PROGRAM_ROUNDS });
        let (sought, assumed) =
            (Sought::Violation, limits.map(Assumed::of_task).unwrap_or_default());
        let quest = Quest { link, step: from, sought, limits, assumed, rounds, language };
        let is_over = Cell::new(false);
        let hear = Callback::from(move |Progress { search, refused, is_going }| {
            if is_going {
                let (rows, search) = (self.rows.clone(), Some((from, search)));
                return self.report.set(Report { rows, going: Some(SEARCH), search });
            }
            if is_over.replace(true) {
                return;
            }
            let task: Stage = (TASK, Self::hand_over);
            match refused.filter(|_| search.finding().is_none()) {
                Some(why) => {
                    self.clone().settle(vec![Row::new(SEARCH, Status::Pending, why)], None)
                }
                None => {
                    self.clone().settle(searched(&search, from, language), limits.map(|_| task))
                }
            }
        });
        Some(Work::Search { _crew: Crew::start(quest, hear) })
    }

    /// Checks the task in the same way as grading does.
    fn hand_over(self) -> Option<Work> {
        let task = self.task.as_ref()?.link.clone();
        self.ask(TASK, Command::Attempt { task }, |mut trial, answer| {
            let Answer::Attempted(Attempt { solved, refused, bounds, .. }) = answer else { return };
            let Some(task) = trial.task.clone().filter(|_| solved) else {
                let row = Row::new(TASK, Status::Pending, refused.unwrap_or_default());
                return trial.settle(vec![row], None);
            };
            trial
                .page
                .session
                .dispatch(CourseAction::Solve { task: task.link, way: trial.link.clone() });
            let Bounds { told, is_complete } = bounds.unwrap_or_default();
            let told = say!(trial.page.language, "solved. {told}", "已完成。{told}");
            // The bounds repeat the result of the search.
            trial.rows.retain(|row| row.title == ORDINARY);
            trial.settle(vec![Row::new(TASK, proven(is_complete), told)], None);
        })
    }

    /// Opens the run in a dedicated worker, sends `last` and passes the answer to `then`.
    fn ask(self, title: Phrase, last: Command, then: fn(Self, Answer)) -> Option<Work> {
        let commands = vec![Command::Open { link: self.link.clone() }, last];
        let language = self.page.language;
        let engine = Connection::for_commands(language, commands, move |answer| match answer {
            Ok(answer) => then(self.clone(), answer),
            Err(why) => self.clone().settle(vec![Row::new(title, Status::Pending, why)], None),
        })?;
        Some(Work::Engine { _engine: engine })
    }
}

/// Returns `Holds` only for a search that explored every run within its bounds.
fn proven(is_complete: bool) -> Status {
    if is_complete { Status::Holds } else { Status::Unknown }
}

/// Returns the result of the ordinary run: its first violated, unsatisfiable or pending property,
/// if any.
fn ordinary(view: &View, language: Language) -> Row {
    let with = |status| view.lanes.iter().find(|lane| lane.verdict == status);
    let bad = with(Status::Violated).or(with(Status::Impossible)).or(with(Status::Pending));
    let told = match bad.map(|lane| (&lane.title, &lane.why)) {
        Some((title, why)) => say!(language, "{title}: {why}", "{title}：{why}"),
        None => {
            let step = view.step;
            say!(
                language,
                "all properties hold at step {step}.",
                "在第 {step} 步，所有性质都成立。"
            )
        }
    };
    Row::new(ORDINARY, bad.map_or(Status::Holds, |lane| lane.verdict), told)
}

/// Returns the results of a search that has ended or was stopped.
fn searched(search: &Widening, from: u32, language: Language) -> Vec<Row> {
    if let Some(finding) = search.finding() {
        let row = Row::new(SEARCH, Status::Violated, form::explained(finding, language));
        return vec![Row { run: Some((from, Watch::Counterexample(finding.clone()))), ..row }];
    }
    let safety = Row::new(SEARCH, proven(search.is_exhausted()), search.safety(language));
    let run = search.stuck().map(|way| (from, Watch::Stuck(way.to_owned())));
    let others = Row { run, ..Row::new(OTHERS, Status::Unknown, search.liveness(language)) };
    [safety, others].into_iter().filter(|row| !row.told.is_empty()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_search_begins_after_what_was_done_last() {
        assert_eq!(last_act("#v1/own?n=3&code=x&do=1:ask.0.tell.7;12:crash.1;crash.2&at=30"), 13);
        assert_eq!(last_act("#v1/own?n=3&code=do&do=crash.1&at=30"), 1);
        assert_eq!(last_act("#v1/own"), 0);
    }
}
