//! The lesson panel. Each beat (page) of a lesson has a text and may have a prediction, an
//! explanation and a task.

use crate::components::{Answers, Home, Tool, done, goal, icons, met, use_judged};
use crate::context::{Page, use_page};
use crate::platform::browser;
use crate::session::lesson::{self, Progress};
use crate::state::{Dialog, LayoutAction, Reading, SelectionAction, Shared};
use crate::texts;
use bivalent_wire::overlay::OverlayView;
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Beat, Choice, Goal, Judgement, LabView, Lesson, Prediction, Task, View};
use std::collections::BTreeSet;
use web_sys::{Element, HtmlSelectElement};
use yew::prelude::*;

const LESSON: Phrase = phrase!("Lesson", "课程");
const LOADING: Phrase = phrase!("Loading the lesson", "正在加载课程");
const LEAVE: Phrase = phrase!("Close the lesson; the run stays open", "关闭课程，保留当前运行");
const GROW: Phrase = phrase!("Only the text", "只看文字");
const SHRINK: Phrase = phrase!("The text and the run", "文字和运行都看");
const MORE: Phrase = phrase!("More", "更多");
const FREE: Phrase = phrase!("Open in the playground", "离开课程，自由操作");
const AGAIN: Phrase = phrase!("Restart this part", "重新开始这一节");
const BACK: Phrase = phrase!("Back", "上一节");
const NEXT: Phrase = phrase!("Next", "下一节");
const PREDICT: Phrase = phrase!("What do you expect?", "猜一猜");
const RIGHT: Phrase = phrase!("Right. ", "正确。");
const WRONG: Phrase = phrase!("Not quite. ", "不对。");
const REMEMBER: Phrase = phrase!("What to remember", "要点回顾");
const RUN: Phrase = phrase!("Let it run", "运行");
const YOURS: Phrase = phrase!("You are in control", "由你操控");
const HINT: Phrase = phrase!("Hint", "提示");
const SHOW: Phrase = phrase!("Show a solution", "看一种做法");
const TO_END: Phrase = phrase!("Skip to the end of the run", "直接看运行的结尾");
const PROGRESS: Phrase = phrase!("Parts of the lesson", "课程进度");

/// The state of the run, overlay or history beside the lesson, as far as the lesson needs it.
#[derive(Clone, PartialEq)]
pub struct Beside {
    /// The link of its current state.
    link: AttrValue,
    /// The current step, if it is a run.
    step: Option<u32>,
    /// False while an overlay is still computing.
    rests: bool,
}

impl Beside {
    pub fn run(view: &View) -> Self {
        Self { link: view.link.clone().into(), step: Some(view.step), rests: true }
    }

    pub fn overlay(view: &OverlayView) -> Self {
        Self { link: view.link.clone().into(), step: None, rests: view.work.is_none() }
    }

    pub fn lab(view: &LabView) -> Self {
        Self { link: view.link.clone().into(), step: None, rests: true }
    }

    /// Returns true if the run has reached the beat's last step, or the beat's interventions have
    /// completed.
    fn has_come(&self, beat: &Beat) -> bool {
        match (self.step, &beat.does) {
            (Some(step), _) => beat.until.is_some_and(|until| step >= until),
            (None, does) => {
                does.as_ref().is_some_and(|acts| self.rests && self.link.ends_with(acts.as_str()))
            }
        }
    }
}

/// Returns true if the beat plays the run or applies interventions.
fn goes_on(beat: &Beat) -> bool {
    beat.until.is_some() || beat.does.is_some()
}

#[derive(PartialEq, Properties)]
pub struct LessonPanelProps {
    /// The open lesson and its current beat.
    pub reading: Reading,
    /// The run, overlay or history beside the lesson.
    pub beside: Beside,
}

/// The current beat, with a footer that navigates to other beats and, after the last, to the lesson
/// list.
#[component]
pub fn LessonPanel(props: &LessonPanelProps) -> Html {
    let page = &use_page();
    let language = page.language;
    // Progress is in `localStorage`, which does not trigger a render.
    let again = use_force_update();
    let onfinish = use_callback((), move |(), ()| again.force_update());
    // On a small screen the text can be maximized, and rarely used controls are hidden behind
    // "More".
    let (tall, more) = (use_state_eq(|| false), use_state_eq(|| false));
    let Some(lesson) = &props.reading.lesson else {
        return html! {
            <section class="panel lesson" aria-label={LESSON.say(language)}>
                <p role="status">{ LOADING.say(language) }</p>
            </section>
        };
    };
    let place = props.reading.beat.min(lesson.beats.len().saturating_sub(1));
    let key = format!("{}/{place}", lesson.id);
    let done = Progress::of(&lesson.id).done;
    html! {
        <section class={classes!("panel", "lesson", tall.then_some("tall"))} aria-label={LESSON.say(language)}>
            { head(page, lesson, &tall, &more) }
            <BeatText {key} lesson={lesson.clone()} {place} answer={props.reading.answer()} {done}
                beside={props.beside.clone()} {onfinish} />
        </section>
    }
}

fn head(
    page: &Page,
    lesson: &Lesson,
    tall: &UseStateHandle<bool>,
    more: &UseStateHandle<bool>,
) -> Html {
    let language = page.language;
    let session = page.session.clone();
    let onclick = Callback::from(move |()| lesson::leave(&session));
    let minutes = lesson.minutes;
    let (icon, word) = if **tall { (icons::together(), SHRINK) } else { (icons::alone(), GROW) };
    let toggle = |state: &UseStateHandle<bool>| {
        let state = state.clone();
        move || state.set(!*state)
    };
    let (grow, unfold) = (toggle(tall), toggle(more));
    html! {
        <header class="lesson-head">
            <Home />
            <p>
                <span class="lesson-name">{ &lesson.title }</span>
                <span class="quiet">{ say!(language, "· {minutes} minutes", "· {minutes} 分钟") }</span>
            </p>
            <Tool class="lesson-grow" {icon} label={word.say(language)} onclick={move |()| grow()} />
            <button type="button" class="tool lesson-more" aria-expanded={more.to_string()}
                onclick={move |_: MouseEvent| unfold()}>{ MORE.say(language) }</button>
            <Tool icon={icons::close()} label={LEAVE.say(language)} {onclick} />
        </header>
    }
}

#[derive(PartialEq, Properties)]
struct BeatProps {
    lesson: Shared<Lesson>,
    place: usize,
    /// The index of the option chosen for the beat's question.
    answer: Option<usize>,
    /// The ids of the completed beats.
    done: BTreeSet<String>,
    beside: Beside,
    onfinish: Callback<()>,
}

impl BeatProps {
    fn beat(&self) -> &Beat {
        &self.lesson.beats[self.place]
    }

    /// Returns true if the run has reached the end of the beat.
    fn has_run(&self, pace: Pace) -> bool {
        pace.arrived || !goes_on(self.beat())
    }

    /// Returns true if the explanation may be shown: once the question is answered or, without a
    /// question, once the run has played, now or in an earlier visit.
    fn explains(&self, pace: Pace) -> bool {
        match self.beat().prediction {
            Some(_) => self.answer.is_some(),
            None => self.has_run(pace) || self.done.contains(&self.beat().id),
        }
    }

    /// Returns true once the user may intervene in the run.
    fn hands_over(&self, pace: Pace) -> bool {
        self.explains(pace) && self.has_run(pace)
    }

    /// Returns true if the beat is completed.
    fn is_through(&self, pace: Pace) -> bool {
        self.explains(pace) && (self.beat().task.is_none() || pace.won)
    }
}

/// The user's progress within a beat.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Pace {
    /// True once the user has started the run.
    released: bool,
    /// True once the run has reached the end of the beat.
    arrived: bool,
    /// True if the hint was requested.
    hint: bool,
    /// True once the task's goals have been met.
    won: bool,
}

/// The selectors of the scrolling container and of the chosen answer in it.
const BEAT: &str = ".lesson-beat";
const CHOSEN: &str = ".answer[aria-pressed=true]";

/// The content of one beat, revealed section by section as the user progresses.
#[component]
fn BeatText(props: &BeatProps) -> Html {
    let page = &use_page();
    let pace = use_state_eq(Pace::default);
    let (beat, beside) = (props.beat(), &props.beside);
    let (explains, hands_over) = (props.explains(*pace), props.hands_over(*pace));
    let arrives = pace.released && beside.has_come(beat);
    use_effect_with(arrives, {
        let pace = pace.clone();
        move |arrives| {
            if *arrives {
                pace.set(Pace { arrived: true, ..*pace });
            }
        }
    });
    let goals = beat.task.iter().flat_map(|task| &task.goals);
    let conditions = goals.map(|goal| goal.condition.clone()).collect();
    let is_asked = beside.rests && hands_over;
    let judged = use_judged(conditions, is_asked.then(|| beside.link.clone()));
    let wins = !judged.is_empty() && judged.iter().all(|judgement| judgement.met);
    use_effect_with(wins, {
        let pace = pace.clone();
        move |wins| {
            if *wins {
                pace.set(Pace { won: true, ..*pace });
            }
        }
    });
    let told = use_node_ref();
    use_effect_with(explains && pace.released, {
        let told = told.clone();
        move |explains| {
            if let Some(told) = told.cast::<Element>().filter(|_| *explains) {
                // Keep the chosen answer in view too.
                let answer = told.closest(BEAT).ok().flatten();
                let answer = answer.and_then(|beat| beat.query_selector(CHOSEN).ok().flatten());
                browser::reveal(answer.as_ref().unwrap_or(&told), &told, BEAT);
            }
        }
    });
    use_effect_with(props.is_through(*pace), {
        let (lesson, beat) = (props.lesson.id.clone(), beat.id.clone());
        let onfinish = props.onfinish.clone();
        move |through| {
            if *through {
                Progress::finish(&lesson, &beat);
                onfinish.emit(());
            }
        }
    });
    let parts = Parts { page, props, pace: &pace, judged: &judged };
    let session = page.session.clone();
    let onclick = Callback::from(move |event: MouseEvent| {
        if let Some(step) = event.target_dyn_into::<Element>().and_then(|at| linked(&at)) {
            session.seek(step);
            session.dispatch(SelectionAction::Point(Some(step)));
        }
    });
    html! {
        <>
        <article class="lesson-beat" tabindex="-1" {onclick}>
            <h2>{ &beat.title }</h2>
            { text(&beat.text) }
            { parts.prediction() }
            { parts.run() }
            <div ref={told} role="status">
                { parts.reveal() }
                if let (true, Some(then)) = (explains, &beat.then) { { text(then) } }
            </div>
            if let (true, Some(task)) = (hands_over, &beat.task) { { parts.task(task) } }
            if let (true, Some(yours)) = (hands_over, &beat.yours) {
                <h3>{ YOURS.say(page.language) }</h3>
                { text(yours) }
            }
            { parts.remember() }
            { parts.ways_out() }
            { parts.state() }
        </article>
        { parts.foot() }
        </>
    }
}

/// Renders HTML that the build generated from Markdown without raw HTML.
fn text(html: &str) -> Html {
    html! { <div class="prose">{ markup(html) }</div> }
}

fn markup(html: &str) -> Html {
    Html::from_html_unchecked(AttrValue::from(html.to_owned()))
}

/// Returns the step that a clicked element links to.
fn linked(pressed: &Element) -> Option<u32> {
    let link = pressed.closest("[data-to]").ok().flatten()?;
    link.get_attribute("data-to")?.parse().ok()
}

/// The context for rendering a beat's sections.
struct Parts<'a> {
    page: &'a Page,
    props: &'a BeatProps,
    pace: &'a UseStateHandle<Pace>,
    judged: &'a [Judgement],
}

impl Parts<'_> {
    fn language(&self) -> Language {
        self.page.language
    }

    /// Returns a callback that sets the progress and, if `runs` is true, plays the beat.
    fn press(&self, pace: Pace, runs: bool) -> Callback<()> {
        let (handle, session) = (self.pace.clone(), self.page.session.clone());
        let (until, does) = (self.props.beat().until, self.props.beat().does.clone());
        Callback::from(move |()| {
            handle.set(pace);
            if let Some(until) = until.filter(|_| runs) {
                session.play_to(until);
            }
            if let Some(does) = does.clone().filter(|_| runs) {
                session.act(does);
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

    fn answers(&self, options: &[Choice]) -> Html {
        let pace = **self.pace;
        let answers = options.iter().map(|option| (markup(&option.text), option.right));
        let runs = self.press(Pace { released: true, ..pace }, !pace.released);
        let (session, lesson, beat) =
            (self.page.session.clone(), self.props.lesson.clone(), self.props.place);
        let onchoose = Callback::from(move |place| {
            lesson::answer(&session, &lesson, beat, Some(place));
            runs.emit(());
        });
        html! {
            <Answers answers={answers.collect::<Vec<_>>()} chosen={self.props.answer} {onchoose} />
        }
    }

    /// The button that starts the run, or skips to the beat's end while it plays.
    fn run(&self) -> Html {
        let (pace, language) = (**self.pace, self.language());
        let beat = self.props.beat();
        if pace.arrived || !goes_on(beat) {
            return html! {};
        }
        match pace.released {
            false if beat.prediction.is_some() && self.props.answer.is_none() => html! {},
            false => {
                let press = self.press(Pace { released: true, ..pace }, true);
                let onclick = press.reform(|_: MouseEvent| ());
                html! { <button type="button" class="deed go" {onclick}>{ RUN.say(language) }</button> }
            }
            true => beat.until.map(|until| self.skip(until)).unwrap_or_default(),
        }
    }

    fn skip(&self, until: u32) -> Html {
        let session = self.page.session.clone();
        let onclick = Callback::from(move |_: MouseEvent| session.seek(until));
        html! {
            <button type="button" class="deed go" {onclick}>{ TO_END.say(self.language()) }</button>
        }
    }

    /// The feedback for the chosen answer.
    fn reveal(&self) -> Html {
        let (prediction, answer) = (&self.props.beat().prediction, self.props.answer);
        let option = prediction.as_ref().zip(answer).and_then(|(all, i)| all.options.get(i));
        let Some(Choice { right, reveal, .. }) = option else { return html! {} };
        let verdict = if *right { RIGHT } else { WRONG }.say(self.language());
        let said = reveal.replacen("<p>", &format!("<p><b>{verdict}</b>"), 1);
        html! { <div class="reveal">{ text(&said) }</div> }
    }

    /// A review of all questions and their correct answers, shown on the last beat.
    fn remember(&self) -> Html {
        let beats = &self.props.lesson.beats;
        if self.props.place + 1 < beats.len() {
            return html! {};
        }
        let asked = beats.iter().filter_map(|beat| {
            let Prediction { question, options } = beat.prediction.as_ref()?;
            let right = options.iter().find(|option| option.right)?;
            Some(html! {
                <li>
                    <p class="quiet">{ &beat.title }</p>
                    { text(question) }
                    <p><b>{ markup(&right.text) }</b></p>
                    { text(&right.reveal) }
                </li>
            })
        });
        html! {
            <section class="remember">
                <h3>{ REMEMBER.say(self.language()) }</h3>
                <ul class="plain">{ for asked }</ul>
            </section>
        }
    }

    /// The first unmet goal, which stays visible on small screens.
    fn state(&self) -> Html {
        let (props, pace) = (self.props, **self.pace);
        let Some(task) = props.beat().task.as_ref().filter(|_| props.hands_over(pace)) else {
            return html! {};
        };
        let judged = |place: usize| self.judged.get(place).copied().unwrap_or_default();
        let aims = || task.goals.iter().enumerate();
        let open = aims().find(|(place, _)| !pace.won && !judged(*place).met);
        let (place, aim) = match open {
            Some(open) => open,
            None => {
                return html! { <p class="task-state won" aria-hidden="true">{ done(self.language()) }</p> };
            }
        };
        html! {
            <ul class="plain task-state" aria-hidden="true">
                { goal(self.language(), markup(&aim.text), judged(place)) }
            </ul>
        }
    }

    /// The footer that navigates to other beats and, after the last, to the lesson list.
    fn foot(&self) -> Html {
        let (language, props, pace) = (self.language(), self.props, **self.pace);
        let (lesson, place) = (&props.lesson, props.place);
        let to = |to: usize| {
            let (session, lesson) = (self.page.session.clone(), lesson.clone());
            move || {
                lesson::turn(&session, &lesson, to);
                browser::focus(BEAT);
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
        let is_missed = pace.released && !props.explains(pace);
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
        let is_done = |beat: &Beat| props.done.contains(&beat.id);
        let step = |(i, beat): (usize, &Beat)| {
            let label = format!("{}. {}", i + 1, beat.title);
            html! {
                <button type="button" class={classes!("lesson-step", is_done(beat).then_some("done"))}
                    title={label.clone()} aria-label={label} onclick={turn(i)}
                    aria-current={(i == place).then_some("step")} />
            }
        };
        let option = |(i, beat): (usize, &Beat)| {
            let done = if is_done(beat) { " ✓" } else { "" };
            html! {
                <option value={i.to_string()} selected={i == place}>
                    { format!("{} / {last}{done} {}", i + 1, beat.title) }
                </option>
            }
        };
        let ways: Vec<_> = (0..last).map(to).collect();
        let onchange = Callback::from(move |event: Event| {
            let chosen = event.target_dyn_into::<HtmlSelectElement>();
            let way = chosen.and_then(|select| ways.get(select.value().parse::<usize>().ok()?));
            if let Some(way) = way {
                way();
            }
        });
        html! {
            <footer class="lesson-foot">
                <nav class="lesson-steps" aria-label={PROGRESS.say(language)}>
                    { for lesson.beats.iter().enumerate().map(step) }
                </nav>
                <div class="lesson-turn">
                    <button type="button" class="deed" disabled={place == 0} onclick={turn(place.saturating_sub(1))}>
                        { BACK.say(language) }
                    </button>
                    <select aria-label={PROGRESS.say(language)} {onchange}>
                        { for lesson.beats.iter().enumerate().map(option) }
                    </select>
                    <button type="button" class="deed lesson-next" onclick={onward}>
                        { if next.is_some() { NEXT } else { texts::LESSONS }.say(language) }
                    </button>
                </div>
            </footer>
        }
    }

    fn task(&self, task: &Task) -> Html {
        let (pace, language) = (**self.pace, self.language());
        let session = self.page.session.clone();
        let solution = task.solution.clone();
        let show = Callback::from(move |_: MouseEvent| session.demonstrate(&solution));
        let judged = |(place, aim): (usize, &Goal)| {
            let judgement = self.judged.get(place).copied().unwrap_or_default();
            goal(language, markup(&aim.text), judgement)
        };
        html! {
            <section class="task" aria-label={texts::YOUR_TURN.say(language)}>
                <h3>{ texts::YOUR_TURN.say(language) }</h3>
                { text(&task.text) }
                <ul class="plain goals">
                    { for task.goals.iter().enumerate().map(judged) }
                </ul>
                { met(language, pace.won) }
                if pace.hint {
                    <p class="quiet">{ markup(&task.hint) }</p>
                    <button type="button" class="text-link" onclick={show}>{ SHOW.say(language) }</button>
                } else if !pace.won {
                    <button type="button" class="text-link"
                        onclick={self.press(Pace { hint: true, ..pace }, false).reform(|_: MouseEvent| ())}>
                        { HINT.say(language) }
                    </button>
                }
            </section>
        }
    }

    /// The buttons that restart the beat and that leave the lesson.
    fn ways_out(&self) -> Html {
        let language = self.language();
        let (props, handle) = (self.props, self.pace.clone());
        let (session, lesson, place) =
            (self.page.session.clone(), props.lesson.clone(), props.place);
        let again = Callback::from(move |_: MouseEvent| {
            handle.set(Pace::default());
            lesson::answer(&session, &lesson, place, None);
            lesson::open(&session, &lesson, place);
        });
        let session = self.page.session.clone();
        let free = Callback::from(move |_: MouseEvent| lesson::leave(&session));
        html! {
            <p class="ways-out">
                <button type="button" class="text-link" onclick={again}>{ AGAIN.say(language) }</button>
                <button type="button" class="text-link" onclick={free}>{ FREE.say(language) }</button>
            </p>
        }
    }
}
