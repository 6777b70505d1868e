//! The text of a lesson. Each section ("beat") may have a prediction question, an explanation and a
//! task, or else a challenge.

mod challenge;
mod footer;
mod task;

pub use challenge::ChallengeTask;
pub use footer::section_count;
pub use task::SectionTask;

use self::footer::footer;
use crate::components::{answer_choices, correction, number_at, text_button};
use crate::context::{PageContext, use_page_context};
use crate::gallery::switcher::{ALL_LESSONS, dialog_link};
use crate::platform::press::{closest, intercept_click};
use crate::platform::scroll;
use crate::session::course::course_lessons;
use crate::session::lesson::{self, LessonProgress};
use crate::state::{
    CourseAction, Dialog, Document, IdentityRc, OpenLesson, PageState, SelectionAction,
};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{AnswerOption, Lesson, LessonSection, phrase, say};
use web_sys::Element;
use yew::prelude::*;

const LESSON: Phrase = phrase!("Lesson", "课程");
const LOADING: Phrase = phrase!("Loading the lesson", "正在加载课程");
const AGAIN: Phrase = phrase!("Restart this part", "重新开始这一节");
const PREDICT: Phrase = phrase!("What do you predict?", "预测一下");
const RIGHT: Phrase = phrase!("Correct. ", "正确。");
const WRONG: Phrase = phrase!("Not quite. ", "不对。");
const RUN: Phrase = phrase!("Play the run", "播放运行");
const IN_CONTROL: Phrase = phrase!("Try it yourself", "自己试试");
const TO_END: Phrase = phrase!("Skip to the end of the run", "直接看运行的结尾");

/// The CSS selectors of the lesson's scrolling container and of the chosen answer in it.
const BEAT_SELECTOR: &str = ".lesson-text > .lesson-beat";
const CHOSEN_SELECTOR: &str = ".answer[aria-pressed=true]";

/// Renders the current section of the open lesson, and the way to the others. `tools` follows the
/// section's task.
pub fn lesson_text(state: &PageState, reading: &OpenLesson, tools: Html) -> Html {
    let document = state.document.as_ref();
    html! {
        <section class="lesson lesson-text" aria-label={LESSON.say(state.language)}>
            if let (Some(lesson), Some(section)) = (&reading.lesson, reading.section()) {
                <SectionText key={format!("{}/{}", lesson.id, reading.section)} lesson={lesson.clone()} reading={reading.clone()}
                    is_at_end={document.is_some_and(|document| is_at_end(document, section))}
                    step={state.run_view().filter(|_| reading.is_playing_out()).map(|view| view.step)}
                    is_playing={state.playback.is_playing()} link={judged_link(state, reading)}
                    has_replay={state.section_challenge().is_some_and(|it| it.repair.is_some())} {tools} />
            } else {
                <p role="status">{ LOADING.say(state.language) }</p>
            }
        </section>
    }
}

/// True if the run has reached the section's last step, or its scripted actions have completed.
fn is_at_end(document: &Document, section: &LessonSection) -> bool {
    match (document, section.until, &section.does) {
        (Document::Run(view), Some(until), _) => view.step >= until || view.quiescent,
        (Document::Overlay(overlay), _, Some(does)) => {
            overlay.view.work.is_none() && overlay.view.link.ends_with(does.as_str())
        }
        _ => false,
    }
}

/// Returns the link of the open document, if a task's goals are to be evaluated on it now.
pub fn judged_link(state: &PageState, reading: &OpenLesson) -> Option<AttrValue> {
    let is_idle = state.overlay_network().is_none_or(|overlay| overlay.view.work.is_none());
    state.scenario_url().filter(|_| is_idle && reading.is_readers_turn()).cloned().map(Into::into)
}

#[derive(PartialEq, Properties)]
struct SectionProps {
    lesson: IdentityRc<Lesson>,
    reading: OpenLesson,
    is_at_end: bool,
    /// The run's step, while it plays to the end of the section.
    step: Option<u32>,
    is_playing: bool,
    link: Option<AttrValue>,
    /// True while the card offers to replay a win with the rule.
    has_replay: bool,
    tools: Html,
}

/// One section, revealed part by part as the reader progresses.
#[component]
fn SectionText(props: &SectionProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let SectionProps { lesson, reading, .. } = props;
    let section = &lesson.sections[reading.section];
    let progress = reading.progress;
    let answer = reading.current_answer();
    let saved = LessonProgress::load(&lesson.id);
    let explains = match section.prediction {
        Some(_) => answer.is_some(),
        None if section.challenge.is_some() => progress.is_solved,
        None => reading.has_played() || saved.is_done(section.names()),
    };
    let is_completed = explains && (section.task.is_none() || progress.is_solved);
    let earns_tick = is_completed && section.role.is_none() && !progress.is_shown;
    use_effect_with(earns_tick.then(|| (lesson.id.clone(), section.id.clone())), |completed| {
        if let Some((lesson, section)) = completed {
            LessonProgress::mark_section_completed(lesson, section);
        }
    });
    use_playback_progress(props);
    let farthest = use_farthest_step(props.step);
    let then = match reading.is_playing_out() {
        true => farthest.map(|step| section.then_up_to(step)),
        false => section.then.as_deref().filter(|_| explains),
    };
    let then = then.unwrap_or_default();
    let is_news = progress.has_started || (section.challenge.is_some() && explains);
    let explanation = use_scroll_to_explanation(is_news.then_some(then.len()));
    let session = page.session.clone();
    let onclick = move |event: MouseEvent| {
        if let Some(step) = number_at(&event, "data-to") {
            session.seek(step);
            session.dispatch(SelectionAction::HoverStep(Some(step)));
        } else if let Some(challenge) = linked_challenge(&event)
            && intercept_click(&event)
        {
            session.go_to_named_challenge(&challenge);
        }
    };
    let restart = page.session.callback(lesson::restart_section);
    let chosen = section.prediction.as_ref().and_then(|asked| asked.options.get(answer?));
    let is_turn = reading.is_readers_turn();
    let is_next = is_completed && !reading.is_playing_out() && !props.has_replay;
    // The card of a challenge has its own buttons.
    let can_restart = section.challenge.is_none() && (section.role.is_none() || chosen.is_some());
    html! {
        <>
            <article class="lesson-beat" tabindex="0" {onclick}>
                if let Some(place) = place(page, lesson, reading.section) { <p class="lesson-chapter">{ place }</p> }
                <h1 tabindex="-1">{ &section.title }</h1>
                { prose(&section.text) }
                if let Some(prediction) = &section.prediction {
                    <fieldset class="prediction">
                        <legend class="hidden">{ PREDICT.say(language) }</legend>
                        { prose(&prediction.question) }
                        { answers(page, reading, answer) }
                    </fieldset>
                }
                <div ref={explanation} role="status">
                    if let Some((option, asked)) = chosen.zip(section.prediction.as_ref()) { { feedback(option, &asked.options, language) } }
                    if !then.is_empty() { { prose(then) } }
                </div>
                if !reading.has_played() && !reading.awaits_prediction() {
                    { run_button(page, section, progress.has_started) }
                }
                if let (true, Some(task)) = (is_turn, &section.task) {
                    <SectionTask task={task.clone()} {progress} link={props.link.clone()} />
                }
                if let (true, Some(yours)) = (is_turn, &section.yours) {
                    <h2>{ IN_CONTROL.say(language) }</h2>
                    { prose(yours) }
                }
                <div>{ props.tools.clone() }</div>
                if explains && can_restart {
                    <p class="ways-out">
                        { text_button("text-link", AGAIN.say(language), restart) }
                        if reading.section + 1 == lesson.sections.len() { { dialog_link(page, ALL_LESSONS, Dialog::Lessons) } }
                    </p>
                }
            </article>
            { footer(page, lesson, reading, &saved, is_next) }
        </>
    }
}

/// Returns the line above a section's title: the lesson's place in the course for an opening or a
/// closing, and otherwise the title of a later chapter.
fn place(page: &PageContext, lesson: &Lesson, section: usize) -> Option<String> {
    if lesson.sections[section].role.is_none() {
        let start = lesson.chapter_of(section).start;
        return lesson.sections[start].chapter.clone().filter(|_| start > 0);
    }

    let course = course_lessons(page.catalog.as_ref()?);
    let number = course.iter().position(|entry| entry.id == lesson.id)? + 1;
    let total = course.len();
    Some(say!(page.language, "Lesson {number} of {total}", "第 {number} 课，共 {total} 课"))
}

/// Starts the section when the track's button plays the run, and records when it has played.
#[hook]
fn use_playback_progress(props: &SectionProps) {
    let session = use_page_context().session;
    let reading = &props.reading;
    let has_started = reading.progress.has_started;
    let starts = props.is_playing && !has_started && !reading.awaits_prediction();
    let started = reading.section().filter(|section| starts && section.plays()).cloned();
    use_effect_with((session.clone(), started), |(session, started)| {
        if let Some(section) = started {
            lesson::play_section(session, section);
        }
    });
    use_effect_with(has_started && props.is_at_end, move |arrives| {
        if *arrives {
            session.dispatch(CourseAction::Progress(|progress| progress.has_arrived = true));
        }
    });
}

/// Returns the farthest step since playback began, so that going back hides no text.
#[hook]
fn use_farthest_step(step: Option<u32>) -> Option<u32> {
    let farthest = use_mut_ref(|| None);
    let step = step.and(step.max(*farthest.borrow()));
    farthest.replace(step);
    step
}

/// Returns the reference for the explanation, which scrolls into view with the chosen answer
/// whenever its `length` changes.
#[hook]
fn use_scroll_to_explanation(length: Option<usize>) -> NodeRef {
    let explanation = use_node_ref();
    use_effect_with((length, explanation.clone()), |(length, explanation)| {
        if let Some(explanation) = explanation.cast::<Element>().filter(|_| length.is_some()) {
            let section = explanation.parent_element();
            let answer =
                section.and_then(|section| section.query_selector(CHOSEN_SELECTOR).ok()?);
            let first = answer.as_ref().unwrap_or(&explanation);
            scroll::scroll_into_view(first, &explanation, BEAT_SELECTOR);
        }
    });
    explanation
}

/// Renders HTML that the build generated from Markdown, with its glossary terms marked.
fn prose(html: &str) -> Html {
    html! { <crate::glossary::Prose html={html.to_owned()} /> }
}

/// Renders HTML that the build generated from Markdown.
pub fn markup(html: &str) -> Html {
    Html::from_html_unchecked(AttrValue::from(html.to_owned()))
}

/// Returns the name of the challenge that a clicked element links to.
fn linked_challenge(event: &Event) -> Option<String> {
    let address = closest(event, "a")?.get_attribute("href")?;
    address.strip_prefix("?exercise=").map(str::to_owned)
}

/// Renders the answers to the current section's question. Choosing one plays the run.
pub fn answers(page: &PageContext, reading: &OpenLesson, chosen: Option<usize>) -> Html {
    let Some(lesson) = reading.lesson.clone() else { return Html::default() };
    let section = reading.section;
    let Some(prediction) = &lesson.sections[section].prediction else { return Html::default() };

    let order = lesson.sections[section].answer_order();
    let options = order.iter().map(|index| &prediction.options[*index]);
    let answers: Vec<_> = options.map(|option| (markup(&option.text), option.right)).collect();
    let chosen = order.iter().position(|index| Some(*index) == chosen);

    let session = page.session.clone();
    let onchoose = Callback::from(move |place: usize| {
        session.pause();
        lesson::record_answer(&session, &lesson, section, Some(order[place]));
        lesson::play_section(&session, &lesson.sections[section]);
    });
    answer_choices(&answers, chosen, &onchoose, page.language)
}

fn feedback(option: &AnswerOption, options: &[AnswerOption], language: Language) -> Html {
    let verdict = if option.right { RIGHT } else { WRONG }.say(language);
    let mut text = option.reveal.replacen("<p>", &format!("<p><b>{verdict}</b>"), 1);
    if !option.right {
        let (correct, why) = correction(options, language);
        text += &why.replacen("<p>", &format!("<p>{correct}"), 1);
    }
    html! { <div class={classes!("reveal", option.right.then_some("right"))}>{ prose(&text) }</div> }
}

/// Renders the button that starts the section's run or, once it has started, skips to its end.
fn run_button(page: &PageContext, section: &LessonSection, has_started: bool) -> Html {
    let section = section.clone();
    let (label, onclick) = match (has_started, section.until) {
        (false, _) => {
            (RUN, page.session.callback(move |session| lesson::play_section(session, &section)))
        }
        (true, Some(until)) => (TO_END, page.session.callback(move |session| session.seek(until))),
        (true, None) => return Html::default(),
    };
    let class = if has_started { "button go" } else { "button go primary" };
    text_button(class, label.say(page.language), onclick)
}
