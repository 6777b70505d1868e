//! The lesson panel. Each section ("beat") of a lesson has a text and may have a prediction
//! question, an explanation and a task.

use crate::components::{
    AnswerChoices, IconButton, done_label, icons, render_goal, render_success_status,
    use_condition_results,
};
use crate::context::{PageContext, use_page_context};
use crate::platform::browser;
use crate::session::lesson::{self, LessonProgress};
use crate::state::{Dialog, IdentityRc, LayoutAction, OpenLesson, SelectionAction};
use crate::texts;
use bivalent_wire::overlay::OverlayView;
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{
    AnswerOption, ConditionResult, HistoryView, Lesson, LessonSection, LessonTask, Prediction,
    RunView, TaskGoal,
};
use std::collections::BTreeSet;
use web_sys::{Element, HtmlSelectElement};
use yew::prelude::*;

const LESSON: Phrase = phrase!("Lesson", "课程");
const LOADING: Phrase = phrase!("Loading the lesson", "正在加载课程");
const LEAVE: Phrase = phrase!("Close the lesson; the run stays open", "关闭课程，保留当前运行");
const OPEN_IN_PLAYGROUND: Phrase = phrase!("Open in the playground", "离开课程，自由操作");
const AGAIN: Phrase = phrase!("Restart this part", "重新开始这一节");
const BACK: Phrase = phrase!("Back", "上一节");
const NEXT: Phrase = phrase!("Next", "下一节");
const PREDICT: Phrase = phrase!("What do you predict?", "预测一下");
const RIGHT: Phrase = phrase!("Correct. ", "正确。");
const WRONG: Phrase = phrase!("Not quite. ", "不对。");
const RUN: Phrase = phrase!("Play the run", "播放运行");
const IN_CONTROL: Phrase = phrase!("Try it yourself", "自己试试");
const HINT: Phrase = phrase!("Hint", "提示");
const SHOW: Phrase = phrase!("Show a solution", "查看参考解法");
const TO_END: Phrase = phrase!("Skip to the end of the run", "直接看运行的结尾");
const PROGRESS: Phrase = phrase!("Parts of the lesson", "课程进度");

/// The state of the document shown beside a lesson: a run, an overlay network or a history of
/// operations.
#[derive(Clone, PartialEq)]
pub struct LessonSubject {
    /// The URL that encodes the document's current state.
    link: AttrValue,
    /// The current step, if the document is a run.
    step: Option<u32>,
    /// False while an overlay network is still being simulated.
    is_idle: bool,
}

impl LessonSubject {
    pub fn from_run(view: &RunView) -> Self {
        Self { link: view.link.clone().into(), step: Some(view.step), is_idle: true }
    }

    pub fn from_overlay(view: &OverlayView) -> Self {
        Self { link: view.link.clone().into(), step: None, is_idle: view.work.is_none() }
    }

    pub fn from_history(view: &HistoryView) -> Self {
        Self { link: view.link.clone().into(), step: None, is_idle: true }
    }

    /// Returns true if the run has reached the lesson section's last step, or the section's
    /// scripted actions have completed.
    fn has_reached(&self, beat: &LessonSection) -> bool {
        match (self.step, &beat.does) {
            (Some(step), _) => beat.until.is_some_and(|until| step >= until),
            (None, does) => {
                does.as_ref().is_some_and(|acts| self.is_idle && self.link.ends_with(acts.as_str()))
            }
        }
    }
}

/// Returns true if the lesson section plays the run or applies scripted actions.
fn advances_subject(beat: &LessonSection) -> bool {
    beat.until.is_some() || beat.does.is_some()
}

#[derive(PartialEq, Properties)]
pub struct LessonPanelProps {
    /// The open lesson and its current section.
    pub reading: OpenLesson,
    /// The run, overlay network or history of operations shown beside the lesson.
    pub beside: LessonSubject,
}

/// Shows the current section of a lesson, with a footer that navigates to other sections and, after
/// the last, to the lesson list.
#[component]
pub fn LessonPanel(props: &LessonPanelProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    // Progress is in `localStorage`, which does not trigger a render.
    let again = use_force_update();
    let onfinish = use_callback((), move |(), ()| again.force_update());
    let Some(lesson) = &props.reading.lesson else {
        return html! {
            <section class="panel lesson" aria-label={LESSON.say(language)}>
                <p role="status">{ LOADING.say(language) }</p>
            </section>
        };
    };
    let place = props.reading.beat.min(lesson.beats.len().saturating_sub(1));
    let key = format!("{}/{place}", lesson.id);
    let done = LessonProgress::load(&lesson.id).done;
    html! {
        <section class="panel lesson" aria-label={LESSON.say(language)}>
            { head(page, lesson) }
            <BeatText {key} lesson={lesson.clone()} {place} answer={props.reading.current_answer()} {done}
                beside={props.beside.clone()} {onfinish} />
        </section>
    }
}

fn head(page: &PageContext, lesson: &Lesson) -> Html {
    let language = page.language;
    let session = page.session.clone();
    let onclick = Callback::from(move |()| lesson::close_lesson(&session));
    let minutes = lesson.minutes;
    html! {
        <header class="lesson-head">
            <p>
                <span class="lesson-name">{ &lesson.title }</span>
                <span class="quiet">{ say!(language, "· {minutes} minutes", "· {minutes} 分钟") }</span>
            </p>
            <IconButton icon={icons::close()} label={LEAVE.say(language)} {onclick} />
        </header>
    }
}

#[derive(PartialEq, Properties)]
struct BeatProps {
    lesson: IdentityRc<Lesson>,
    place: usize,
    /// The index of the option chosen for the lesson section's question.
    answer: Option<usize>,
    /// The ids of the completed lesson sections.
    done: BTreeSet<String>,
    beside: LessonSubject,
    onfinish: Callback<()>,
}

impl BeatProps {
    fn beat(&self) -> &LessonSection {
        &self.lesson.beats[self.place]
    }

    /// Returns true if the run has reached the end of the lesson section.
    fn has_run(&self, progress: BeatProgress) -> bool {
        progress.arrived || !advances_subject(self.beat())
    }

    /// Returns true if the explanation may be shown: once the question is answered or, without a
    /// question, once the run has played, now or in an earlier visit.
    fn shows_explanation(&self, progress: BeatProgress) -> bool {
        match self.beat().prediction {
            Some(_) => self.answer.is_some(),
            None => self.has_run(progress) || self.done.contains(&self.beat().id),
        }
    }

    /// Returns true once the user may inject faults or otherwise change the run.
    fn is_interactive(&self, progress: BeatProgress) -> bool {
        self.shows_explanation(progress) && self.has_run(progress)
    }

    /// Returns true if the lesson section's explanation is shown and its task, if any, is solved.
    fn is_completed(&self, progress: BeatProgress) -> bool {
        self.shows_explanation(progress) && (self.beat().task.is_none() || progress.solved)
    }
}

/// The user's progress within one section of a lesson.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct BeatProgress {
    /// True once the user has started the run.
    started: bool,
    /// True once the run has reached the end of the lesson section.
    arrived: bool,
    /// True if the hint was requested.
    hint: bool,
    /// True once the task's goals have been met.
    solved: bool,
}

/// The CSS selectors of the lesson's scrolling container and of the chosen answer in it.
const BEAT_SELECTOR: &str = ".lesson-beat";
const CHOSEN_SELECTOR: &str = ".answer[aria-pressed=true]";

/// The content of one lesson section, revealed part by part as the user progresses.
#[component]
fn BeatText(props: &BeatProps) -> Html {
    let page = &use_page_context();
    let progress = use_state_eq(BeatProgress::default);
    let beat = props.beat();
    let beside = &props.beside;
    let explains = props.shows_explanation(*progress);
    let is_interactive = props.is_interactive(*progress);
    let arrives = progress.started && beside.has_reached(beat);
    use_effect_with(arrives, {
        let progress = progress.clone();
        move |arrives| {
            if *arrives {
                progress.set(BeatProgress { arrived: true, ..*progress });
            }
        }
    });
    let goals = beat.task.iter().flat_map(|task| &task.goals);
    let conditions = goals.map(|goal| goal.condition.clone()).collect();
    let is_asked = beside.is_idle && is_interactive;
    let judged = use_condition_results(conditions, is_asked.then(|| beside.link.clone()));
    let wins = !judged.is_empty() && judged.iter().all(|judgement| judgement.met);
    use_effect_with(wins, {
        let progress = progress.clone();
        move |wins| {
            if *wins {
                progress.set(BeatProgress { solved: true, ..*progress });
            }
        }
    });
    let explanation = use_node_ref();
    use_effect_with(explains && progress.started, {
        let explanation = explanation.clone();
        move |explains| {
            if let Some(explanation) = explanation.cast::<Element>().filter(|_| *explains) {
                // Keep the chosen answer in view too.
                let answer = explanation.closest(BEAT_SELECTOR).ok().flatten();
                let answer =
                    answer.and_then(|beat| beat.query_selector(CHOSEN_SELECTOR).ok().flatten());
                browser::scroll_into_view(
                    answer.as_ref().unwrap_or(&explanation),
                    &explanation,
                    BEAT_SELECTOR,
                );
            }
        }
    });
    use_effect_with(props.is_completed(*progress), {
        let lesson = props.lesson.id.clone();
        let beat = beat.id.clone();
        let onfinish = props.onfinish.clone();
        move |through| {
            if *through {
                LessonProgress::mark_section_completed(&lesson, &beat);
                onfinish.emit(());
            }
        }
    });
    let parts = BeatSections { page, props, progress: &progress, judged: &judged };
    let session = page.session.clone();
    let onclick = Callback::from(move |event: MouseEvent| {
        if let Some(step) = event.target_dyn_into::<Element>().and_then(|at| linked_step(&at)) {
            session.seek(step);
            session.dispatch(SelectionAction::HoverStep(Some(step)));
        }
    });
    html! {
        <>
        <article class="lesson-beat" tabindex="-1" {onclick}>
            <h2>{ &beat.title }</h2>
            { text(&beat.text) }
            { parts.prediction() }
            { parts.run() }
            <div ref={explanation} role="status">
                { parts.feedback() }
                if let (true, Some(then)) = (explains, &beat.then) { { text(then) } }
            </div>
            if let (true, Some(task)) = (is_interactive, &beat.task) { { parts.task(task) } }
            if let (true, Some(yours)) = (is_interactive, &beat.yours) {
                <h3>{ IN_CONTROL.say(page.language) }</h3>
                { text(yours) }
            }
            { parts.exit_buttons() }
            { parts.task_status() }
        </article>
        { parts.footer() }
        </>
    }
}

/// Renders HTML that the build generated from Markdown without raw HTML.
fn text(html: &str) -> Html {
    html! { <crate::glossary::Prose html={html.to_owned()} /> }
}

fn markup(html: &str) -> Html {
    Html::from_html_unchecked(AttrValue::from(html.to_owned()))
}

/// Returns the step that a clicked element links to.
fn linked_step(pressed: &Element) -> Option<u32> {
    let link = pressed.closest("[data-to]").ok().flatten()?;
    link.get_attribute("data-to")?.parse().ok()
}

/// The context for rendering the parts of a lesson section.
struct BeatSections<'a> {
    page: &'a PageContext,
    props: &'a BeatProps,
    progress: &'a UseStateHandle<BeatProgress>,
    judged: &'a [ConditionResult],
}

impl BeatSections<'_> {
    fn language(&self) -> Language {
        self.page.language
    }

    /// Returns a callback that sets the progress and, if `runs` is true, plays the lesson section's
    /// run.
    fn press(&self, progress: BeatProgress, runs: bool) -> Callback<()> {
        let handle = self.progress.clone();
        let session = self.page.session.clone();
        let until = self.props.beat().until;
        let does = self.props.beat().does.clone();
        Callback::from(move |()| {
            handle.set(progress);
            if let Some(until) = until.filter(|_| runs) {
                session.play_to(until);
            }
            if let Some(does) = does.clone().filter(|_| runs) {
                session.apply_action_text(does);
            }
        })
    }

    fn prediction(&self) -> Html {
        let Some(Prediction { question, options }) = &self.props.beat().prediction else {
            return html! {};
        };
        html! {
            <fieldset class="prediction">
                <legend>{ PREDICT.say(self.language()) }</legend>
                { text(question) }
                { self.answers(options) }
            </fieldset>
        }
    }

    fn answers(&self, options: &[AnswerOption]) -> Html {
        let progress = **self.progress;
        let answers = options.iter().map(|option| (markup(&option.text), option.right));
        let runs = self.press(BeatProgress { started: true, ..progress }, !progress.started);
        let session = self.page.session.clone();
        let lesson = self.props.lesson.clone();
        let beat = self.props.place;
        let onchoose = Callback::from(move |place| {
            lesson::record_answer(&session, &lesson, beat, Some(place));
            runs.emit(());
        });
        html! {
            <AnswerChoices answers={answers.collect::<Vec<_>>()} chosen={self.props.answer} {onchoose} />
        }
    }

    /// Renders the button that starts the run or, while it plays, skips to the end of the lesson
    /// section.
    fn run(&self) -> Html {
        let progress = **self.progress;
        let language = self.language();
        let beat = self.props.beat();
        if progress.arrived || !advances_subject(beat) {
            return html! {};
        }
        match progress.started {
            false if beat.prediction.is_some() && self.props.answer.is_none() => html! {},
            false => {
                let press = self.press(BeatProgress { started: true, ..progress }, true);
                let onclick = press.reform(|_: MouseEvent| ());
                html! { <button type="button" class="button go" {onclick}>{ RUN.say(language) }</button> }
            }
            true => beat.until.map(|until| self.skip(until)).unwrap_or_default(),
        }
    }

    fn skip(&self, until: u32) -> Html {
        let session = self.page.session.clone();
        let onclick = Callback::from(move |_: MouseEvent| session.seek(until));
        html! {
            <button type="button" class="button go" {onclick}>{ TO_END.say(self.language()) }</button>
        }
    }

    /// The feedback for the chosen answer.
    fn feedback(&self) -> Html {
        let prediction = &self.props.beat().prediction;
        let answer = self.props.answer;
        let option = prediction.as_ref().zip(answer).and_then(|(all, i)| all.options.get(i));
        let Some(AnswerOption { right, reveal, .. }) = option else { return html! {} };
        let verdict = if *right { RIGHT } else { WRONG }.say(self.language());
        let said = reveal.replacen("<p>", &format!("<p><b>{verdict}</b>"), 1);
        html! { <div class="reveal">{ text(&said) }</div> }
    }

    /// The first unmet goal, which stays visible on small screens.
    fn task_status(&self) -> Html {
        let props = self.props;
        let progress = **self.progress;
        let Some(task) = props.beat().task.as_ref().filter(|_| props.is_interactive(progress))
        else {
            return html! {};
        };
        let judged = |place: usize| self.judged.get(place).copied().unwrap_or_default();
        let task_goals = || task.goals.iter().enumerate();
        let open = task_goals().find(|(place, _)| !progress.solved && !judged(*place).met);
        let (place, task_goal) = match open {
            Some(open) => open,
            None => {
                return html! { <p class="task-state won" aria-hidden="true">{ done_label(self.language()) }</p> };
            }
        };
        html! {
            <ul class="plain task-state" aria-hidden="true">
                { render_goal(self.language(), markup(&task_goal.text), judged(place)) }
            </ul>
        }
    }

    /// Renders the footer that navigates to other lesson sections and, after the last, to the
    /// lesson list.
    fn footer(&self) -> Html {
        let language = self.language();
        let props = self.props;
        let progress = **self.progress;
        let lesson = &props.lesson;
        let place = props.place;
        let to = |to: usize| {
            let session = self.page.session.clone();
            let lesson = lesson.clone();
            move || {
                lesson::go_to_section(&session, &lesson, to);
                browser::focus(BEAT_SELECTOR);
            }
        };
        let turn = |place: usize| {
            let to = to(place);
            Callback::from(move |_: MouseEvent| to())
        };
        let last = lesson.beats.len();
        let next = (place + 1 < last).then_some(place + 1);
        // While the run is still playing, "Next" skips to its end first, so that the result is not
        // missed.
        let is_missed = progress.started && !props.shows_explanation(progress);
        let session = self.page.session.clone();
        let onward = match (next, props.beat().until) {
            (_, Some(until)) if is_missed => {
                Callback::from(move |_: MouseEvent| session.seek(until))
            }
            (Some(next), _) => turn(next),
            (None, _) => {
                Callback::from(move |_| session.dispatch(LayoutAction::OpenDialog(Dialog::Lessons)))
            }
        };
        let is_done = |beat: &LessonSection| props.done.contains(&beat.id);
        let step = |(i, beat): (usize, &LessonSection)| {
            let class = classes!("lesson-step", is_done(beat).then_some("done"));
            html! { <span {class} aria-current={(i == place).then_some("step")} /> }
        };
        let option = |(i, beat): (usize, &LessonSection)| {
            let done = if is_done(beat) { " ✓" } else { "" };
            html! {
                <option value={i.to_string()} selected={i == place}>
                    { format!("{} / {last}{done} {}", i + 1, beat.title) }
                </option>
            }
        };
        let handlers: Vec<_> = (0..last).map(to).collect();
        let onchange = Callback::from(move |event: Event| {
            let chosen = event.target_dyn_into::<HtmlSelectElement>();
            let handler =
                chosen.and_then(|select| handlers.get(select.value().parse::<usize>().ok()?));
            if let Some(handler) = handler {
                handler();
            }
        });
        html! {
            <footer class="lesson-foot">
                <div class="lesson-steps" aria-hidden="true">
                    { for lesson.beats.iter().enumerate().map(step) }
                </div>
                <div class="lesson-turn">
                    <button type="button" class="button" disabled={place == 0} onclick={turn(place.saturating_sub(1))}>
                        { BACK.say(language) }
                    </button>
                    <select aria-label={PROGRESS.say(language)} {onchange}>
                        { for lesson.beats.iter().enumerate().map(option) }
                    </select>
                    <button type="button" class="button primary lesson-next" onclick={onward}>
                        { if next.is_some() { NEXT } else { texts::LESSONS_LABEL }.say(language) }
                    </button>
                </div>
            </footer>
        }
    }

    fn task(&self, task: &LessonTask) -> Html {
        let progress = **self.progress;
        let language = self.language();
        let session = self.page.session.clone();
        let solution = task.solution.clone();
        let show = Callback::from(move |_: MouseEvent| session.open_and_replay(&solution));
        let judged = |(place, task_goal): (usize, &TaskGoal)| {
            let judgement = self.judged.get(place).copied().unwrap_or_default();
            render_goal(language, markup(&task_goal.text), judgement)
        };
        html! {
            <section class="task" aria-label={texts::YOUR_TURN_LABEL.say(language)}>
                <h3>{ texts::YOUR_TURN_LABEL.say(language) }</h3>
                { text(&task.text) }
                <ul class="plain goals">
                    { for task.goals.iter().enumerate().map(judged) }
                </ul>
                { render_success_status(language, progress.solved) }
                if progress.hint {
                    <p class="quiet">{ markup(&task.hint) }</p>
                    <button type="button" class="text-link" onclick={show}>{ SHOW.say(language) }</button>
                } else if !progress.solved {
                    <button type="button" class="text-link"
                        onclick={self.press(BeatProgress { hint: true, ..progress }, false).reform(|_: MouseEvent| ())}>
                        { HINT.say(language) }
                    </button>
                }
            </section>
        }
    }

    /// Renders the buttons that restart the lesson section and that leave the lesson.
    fn exit_buttons(&self) -> Html {
        let language = self.language();
        let props = self.props;
        let handle = self.progress.clone();
        let session = self.page.session.clone();
        let lesson = props.lesson.clone();
        let place = props.place;
        let again = Callback::from(move |_: MouseEvent| {
            handle.set(BeatProgress::default());
            lesson::record_answer(&session, &lesson, place, None);
            lesson::open_section_run(&session, &lesson, place);
        });
        let session = self.page.session.clone();
        let free = Callback::from(move |_: MouseEvent| lesson::close_lesson(&session));
        html! {
            <p class="ways-out">
                <button type="button" class="text-link" onclick={again}>{ AGAIN.say(language) }</button>
                <button type="button" class="text-link" onclick={free}>{ OPEN_IN_PLAYGROUND.say(language) }</button>
            </p>
        }
    }
}
