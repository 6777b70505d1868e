//! The form for a task. The open run is the author's solution, which shows that the task can be
//! solved. A task that is already open can be reworded without one.

use super::fields::{
    OPTIONAL_PLACEHOLDER, checkbox, render_question_url, signature_option, text_field,
    update_draft_callback,
};
use super::program::{self, ProgramDraft, ProgramForm};
use crate::components::{event_value, quiet_line, select_option, use_answer};
use crate::context::use_page_context;
use crate::course::{line_field, warning_line};
use crate::share::ShareTarget;
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{
    Answer, Command, GoalCandidate, Question, QuestionKind, TaskRestrictions, TaskSpec,
    TaskSuggestions, without_question,
};
use std::collections::BTreeSet;
use yew::prelude::*;

const TASK_LABEL: Phrase = phrase!("Task", "任务");
const HINT_LABEL: Phrase = phrase!("Hint", "提示");
const KEEP: Phrase =
    phrase!("Keep the open task's start, goals and limits", "沿用当前任务的起点、目标和限制");
const ABOUT: Phrase = phrase!(
    "Solve the task yourself first: what is open now is the solution. Then choose which outcomes are required.",
    "先自己完成任务：现在打开的就是它的解答。然后选择必须达成哪些结果。"
);
const NOTHING_DONE: Phrase = phrase!(
    "You have not intervened yet. Close this dialog, solve the task yourself, then open it again.",
    "你还没有进行任何干预。请关闭此窗口，先自己完成任务，再回来。"
);
const TASK_PLACEHOLDER: Phrase =
    phrase!("Make two processes decide different values.", "让两个进程决定不同的值。");
const DONE_WHEN: Phrase =
    phrase!("The task is solved when all of these hold", "以下各项全部成立时，任务完成");
const BEGINS: Phrase = phrase!("Starting point", "起点");
const ALLOWED: Phrase = phrase!("Allowed interventions", "允许的手段");
const TIMING: Phrase = phrase!("only delays, pauses and reordering", "只允许推迟、暂停和改变顺序");
const SETUP: Phrase = phrase!("changing the settings", "改动设置");
const SEARCH: Phrase = phrase!("the search", "使用搜索");
const ALREADY_MET: Phrase = phrase!(
    "Every ticked goal already holds at the start, so there is nothing to solve. Tick an outcome that you caused.",
    "所选各项在任务开始时就已成立，没有什么可做的。请勾选你做到的事。"
);
const MET_WITHOUT_INTERVENTION: Phrase = phrase!(
    "This also happens if the run plays without any intervention.",
    "什么都不做，只播放运行，也会出现这种情况。"
);
const INCOMPLETE: Phrase =
    phrase!("The link appears here once you enter a task.", "写好任务，链接就会出现在这里。");

/// The current content of the form.
#[derive(Clone, Default, PartialEq)]
pub struct TaskDraft {
    text: String,
    hint: String,
    /// The ticked goal conditions. `None` selects the first goal that is not reached without user
    /// action.
    goals: Option<BTreeSet<String>>,
    means: TaskRestrictions,
    from: Option<u32>,
    signed: Option<String>,
    pub program: ProgramDraft,
    /// The task that was open when the form was opened, and the URL at which it starts.
    pub original: Option<(TaskSpec, String)>,
    /// True if only the words of the original change.
    keeps_original: bool,
}

impl TaskDraft {
    /// Returns a form that is filled in from the task in a URL, if it has one.
    pub fn of(link: &str) -> Option<Self> {
        let Question { text, asks, signed, .. } = Question::of_link(link).ok()??;
        let QuestionKind::Task(task) = asks else { return None };
        Some(Self {
            text,
            hint: task.hint.clone().unwrap_or_default(),
            signed,
            original: Some((task, without_question(link).to_owned())),
            keeps_original: true,
            ..Self::default()
        })
    }

    fn is_checked(&self, posed: &TaskSuggestions, aim: &GoalCandidate) -> bool {
        match &self.goals {
            Some(aims) => aims.contains(&aim.condition),
            None => posed.aims.iter().find(|it| !it.by_itself) == Some(aim),
        }
    }

    pub fn question(&self, condition: String, means: TaskRestrictions) -> Question {
        let hint = Some(self.hint.clone()).filter(|hint| !hint.trim().is_empty());
        let task = TaskSpec { condition, means, hint };
        let question = Question::new(&self.text, QuestionKind::Task(task));
        Question { signed: self.signed.clone(), ..question }
    }
}

#[derive(PartialEq, Properties)]
pub struct TaskFormProps {
    pub given: ShareTarget,
    pub draft: UseStateHandle<TaskDraft>,
}

#[component]
pub fn TaskForm(TaskFormProps { given, draft }: &TaskFormProps) -> Html {
    let language = use_page_context().language;
    let suggest = Some(Command::SuggestTasks { from: draft.from });
    let posed =
        use_answer((given.link.clone(), draft.from, language), suggest, |answer| match answer {
            Answer::TaskSuggestions(posed) => Some((**posed).clone()),
            _ => None,
        });
    let about = |text: Phrase| quiet_line(text.say(language));

    let form = match (draft.original.as_ref().filter(|_| draft.keeps_original), &posed) {
        (Some((task, start)), _) => {
            let question = draft.question(task.condition.clone(), task.means);
            html! {
                <>
                    { wording_fields(language, draft, TASK_PLACEHOLDER) }
                    { render_question_url(given, question, start, INCOMPLETE, language) }
                </>
            }
        }
        (None, None) => Html::default(),
        (None, Some(posed)) if posed.acts > 0 => html! {
            <>
                { about(ABOUT) }
                { wording_fields(language, draft, TASK_PLACEHOLDER) }
                { run_fields(language, given, draft, posed) }
            </>
        },
        _ if given.run.as_ref().is_some_and(|run| run.program.is_some()) => html! {
            <>
                { about(program::ABOUT) }
                { wording_fields(language, draft, program::TASK_PLACEHOLDER) }
                <ProgramForm given={given.clone()} draft={draft.clone()} />
            </>
        },
        _ => html! { <>{ about(ABOUT) }<p role="status">{ NOTHING_DONE.say(language) }</p></> },
    };

    let onkeep = update_draft_callback(draft, |draft, is_on| draft.keeps_original = is_on);
    html! {
        <>
            if draft.original.is_some() { { checkbox(KEEP.say(language), draft.keeps_original, onkeep) } }
            <div>{ form }</div>
        </>
    }
}

/// Renders the fields that do not affect grading.
fn wording_fields(language: Language, draft: &UseStateHandle<TaskDraft>, example: Phrase) -> Html {
    let ontext = update_draft_callback(draft, |draft, text| draft.text = text);
    let onhint = update_draft_callback(draft, |draft, hint| draft.hint = hint);
    let onsign = update_draft_callback(draft, |draft, signed| draft.signed = signed);
    html! {
        <>
            { text_field(TASK_LABEL.say(language), &draft.text, example.say(language), ontext) }
            { line_field(HINT_LABEL.say(language), &draft.hint, Some("300"), Some(OPTIONAL_PLACEHOLDER.say(language)), onhint) }
            { signature_option(language, draft.signed.as_ref(), onsign) }
        </>
    }
}

/// Renders the start, the goals and the limits of a task that the open run solves, and its link.
fn run_fields(
    language: Language,
    given: &ShareTarget,
    draft: &UseStateHandle<TaskDraft>,
    posed: &TaskSuggestions,
) -> Html {
    let chosen: Vec<&GoalCandidate> =
        posed.aims.iter().filter(|aim| draft.is_checked(posed, aim)).collect();
    let is_met = chosen.iter().all(|aim| aim.at_start);
    let is_idle = !is_met && chosen.iter().all(|aim| aim.by_itself);
    let onbegin = update_draft_callback(draft, |draft, event: Event| {
        draft.from = event_value(&event).parse().ok()
    });
    let begin = |(from, words): &(u32, String)| select_option(from, words, *from == posed.from);
    let missing = if is_met { ALREADY_MET } else { INCOMPLETE };
    let conditions: Vec<&str> = chosen.iter().map(|aim| aim.condition.as_str()).collect();
    let question = match is_met {
        true => Question::task("", ""),
        false => draft.question(conditions.join(" and "), draft.means),
    };
    html! {
        <>
            <label class="ask-aim">
                { BEGINS.say(language) }
                <select onchange={onbegin}>{ for posed.begins.iter().map(begin) }</select>
            </label>
            { goal_fields(language, draft, posed, &chosen) }
            { means_fields(language, draft, posed, given.run.is_some()) }
            if is_idle { { warning_line(MET_WITHOUT_INTERVENTION.say(language)) } }
            { render_question_url(given, question, &posed.start, missing, language) }
        </>
    }
}

/// The checkboxes for the conditions that complete the task.
fn goal_fields(
    language: Language,
    draft: &UseStateHandle<TaskDraft>,
    posed: &TaskSuggestions,
    chosen: &[&GoalCandidate],
) -> Html {
    let aim = |aim: &GoalCandidate| {
        let now: BTreeSet<String> = chosen.iter().map(|aim| aim.condition.clone()).collect();
        let condition = aim.condition.clone();
        let is_on = now.contains(&condition);
        let onset = update_draft_callback(draft, move |draft, is_on: bool| {
            let aims = draft.goals.insert(now.clone());
            if is_on {
                aims.insert(condition.clone());
            } else {
                aims.remove(&condition);
            }
        });
        checkbox(&aim.title, is_on, onset)
    };
    html! {
        <fieldset class="ask-ticks">
            <legend>{ DONE_WHEN.say(language) }</legend>
            { for posed.aims.iter().map(aim) }
        </fieldset>
    }
}

/// Renders the checkboxes for the actions (such as crashes) and tools that a student may use.
fn means_fields(
    language: Language,
    draft: &UseStateHandle<TaskDraft>,
    posed: &TaskSuggestions,
    has_search: bool,
) -> Html {
    let TaskRestrictions { only_timing, crashes, acts, setup, search, .. } = draft.means;
    let (crashed, done) = (posed.crashes, posed.acts);
    let ontiming = update_draft_callback(draft, |draft, is_on| draft.means.only_timing = is_on);
    let oncrashes = update_draft_callback(draft, |draft, most| draft.means.crashes = most);
    let onacts = update_draft_callback(draft, |draft, most| draft.means.acts = most);
    let onsetup = update_draft_callback(draft, |draft, is_on| draft.means.setup = is_on);
    let onsearch = update_draft_callback(draft, |draft, is_on| draft.means.search = is_on);
    let most_crashes = say!(language, "crashes: at most {crashed}", "崩溃：最多 {crashed} 次");
    let most_acts = say!(language, "interventions: at most {done}", "干预：最多 {done} 次");
    html! {
        <fieldset class="ask-ticks">
            <legend>{ ALLOWED.say(language) }</legend>
            if posed.only_timing { { checkbox(TIMING.say(language), only_timing, ontiming) } }
            { checkbox(&most_crashes, crashes.is_some(), oncrashes.reform(move |is_on: bool| is_on.then_some(crashed))) }
            { checkbox(&most_acts, acts.is_some(), onacts.reform(move |is_on: bool| is_on.then_some(done))) }
            { checkbox(SETUP.say(language), setup, onsetup) }
            if has_search { { checkbox(SEARCH.say(language), search, onsearch) } }
        </fieldset>
    }
}
