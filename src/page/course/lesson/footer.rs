//! The way from a lesson's section to the others and, after its core, to the next lesson.

use crate::components::{IconButton, event_value, icons, select_option};
use crate::context::PageContext;
use crate::platform::focus;
use crate::session::SessionHandle;
use crate::session::course::course_lessons;
use crate::session::layout::set_presentation_mode;
use crate::session::lesson::{LessonProgress, go_to_section, open_lesson};
use crate::state::address::LessonAddress;
use crate::state::{Dialog, IdentityRc, LayoutAction, OpenLesson};
use crate::texts;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Lesson, SectionRole, phrase, say};
use yew::prelude::*;

const BACK: Phrase = phrase!("Back", "上一节");
const NEXT: Phrase = phrase!("Next", "下一节");
const SKIP: Phrase = phrase!("Skip", "跳过");
const GO_DEEPER: Phrase = phrase!("Go deeper", "继续深入");
const NEXT_LESSON: Phrase = phrase!("Next lesson", "下一课");
const CHALLENGES: Phrase = phrase!("Challenges", "去挑战");
const PARTS: Phrase = phrase!("Parts of the lesson", "课程进度");

/// The label and the effect of the last button.
type WayOn = (Phrase, Callback<MouseEvent>);

/// Returns the position of the section with index `beat` in its chapter, as in "3 of 9".
pub fn section_count(lesson: &Lesson, section: usize, language: Language) -> String {
    let (number, total) = lesson.numbering(section);
    match lesson.sections[section].role {
        Some(SectionRole::Opening) => say!(language, "Intro", "引子"),
        Some(SectionRole::Closing) => say!(language, "Recap", "小结"),
        None => say!(language, "{number} of {total}", "{number} / {total}"),
    }
}

/// Renders the footer. With `is_next`, the reader has nothing left to do in the section.
pub(super) fn footer(
    page: &PageContext,
    lesson: &IdentityRc<Lesson>,
    reading: &OpenLesson,
    saved: &LessonProgress,
    is_next: bool,
) -> Html {
    let (language, section) = (page.language, reading.section);
    let turn = {
        let (session, lesson) = (page.session.clone(), lesson.clone());
        Callback::from(move |section: usize| {
            go_to_section(&session, &lesson, section);
            focus::focus_when_rendered(".lesson-text h1");
        })
    };
    let onchange = turn.reform(move |event: Event| event_value(&event).parse().unwrap_or(section));
    let has_tick = is_next && !reading.progress.is_shown;
    let is_done = |index: usize| {
        saved.is_done(lesson.sections[index].names()) || (index == section && has_tick)
    };

    let is_last = section + 1 == lesson.sections.len();
    let ends_core = section + 1 == lesson.chapter_of(0).end && !is_last;
    let in_course = if ends_core { after_core(page, lesson) } else { None };
    let deeper = in_course.is_some().then(|| turn.reform(move |_: MouseEvent| section + 1));
    let (label, onward) = in_course.unwrap_or_else(|| way_on(page, lesson, reading, &turn));

    let present = page.session.callback(|session| set_presentation_mode(session, true));
    html! {
        <div class="lesson-turn">
            <button type="button" class="button lesson-back" data-once="" disabled={section == 0} onclick={turn.reform(move |_: MouseEvent| section.saturating_sub(1))}>
                { icons::step_back() }<span>{ BACK.say(language) }</span>
            </button>
            <IconButton class="lesson-present" icon={icons::maximize()} label={texts::PRESENT_LABEL.say(language)} key_hint="F" worded=true
                onclick={present} />
            <span class="lesson-count">
                <span aria-hidden="true">{ section_count(lesson, section, language) }</span>{ icons::chevron_down() }
                <select aria-label={PARTS.say(language)} {onchange}>{ contents(lesson, section, &is_done) }</select>
            </span>
            if let Some(onclick) = deeper {
                <button type="button" class="button lesson-deeper" data-once="" {onclick}>{ GO_DEEPER.say(language) }</button>
            }
            <button type="button" class={classes!("button", "lesson-next", is_next.then_some("primary"))} data-once="" onclick={onward}>
                { label.say(language) }
                // The longer labels need the arrow's room.
                if !ends_core && !is_last { { icons::step_forward() } }
            </button>
        </div>
    }
}

/// Returns the way to the next section or, from the last, to the challenges.
fn way_on(
    page: &PageContext,
    lesson: &Lesson,
    reading: &OpenLesson,
    turn: &Callback<usize>,
) -> WayOn {
    let (session, section) = (page.session.clone(), reading.section);

    // A run that is still playing skips to its end first, so that its result is not missed.
    if let Some(until) = lesson.sections[section].until.filter(|_| reading.is_playing_out()) {
        return (NEXT, Callback::from(move |_| session.seek(until)));
    }
    if section + 1 < lesson.sections.len() {
        let label = if reading.awaits_prediction() { SKIP } else { NEXT };
        return (label, turn.reform(move |_| section + 1));
    }

    let state = page.session.state();
    let subject = state.lesson_subject().zip(page.catalog.as_ref());
    match subject.and_then(|(subject, catalog)| catalog.ladder(&subject.name)).cloned() {
        Some(ladder) => {
            let start = move |_| {
                let index = session.state().challenge.unsolved(&ladder, 0).unwrap_or(0);
                session.start_challenge(&ladder, index);
            };
            (CHALLENGES, Callback::from(start))
        }
        None => list_of_lessons(session),
    }
}

fn list_of_lessons(session: SessionHandle) -> WayOn {
    (texts::LESSONS_LABEL, session.on_dispatch(LayoutAction::OpenDialog(Dialog::Lessons)))
}

/// Returns the way on from the core of a lesson, if the lesson belongs to the course.
fn after_core(page: &PageContext, lesson: &Lesson) -> Option<WayOn> {
    let course = course_lessons(page.catalog.as_ref()?);
    let position = course.iter().position(|entry| entry.id == lesson.id)?;

    let session = page.session.clone();
    let Some(next) = course.get(position + 1).cloned() else {
        return Some(list_of_lessons(session));
    };
    let open = move |_| {
        open_lesson(&session, LessonAddress::new(&next.id, ""));
        focus::focus_when_rendered(".lesson-text h1");
    };
    Some((NEXT_LESSON, Callback::from(open)))
}

/// Renders an option for each section, below the title of its chapter if there are several.
fn contents(lesson: &Lesson, open: usize, is_done: &dyn Fn(usize) -> bool) -> Html {
    let option = |index: usize| {
        let section = &lesson.sections[index];
        let (number, _) = lesson.numbering(index);
        let tick = if is_done(index) { " ✓" } else { "" };
        let text = match section.role {
            Some(_) => section.title.clone(),
            None => format!("{number}. {}{tick}", section.title),
        };
        select_option(index, &text, index == open)
    };
    let all = 0..lesson.sections.len();
    if lesson.chapter_of(0) == all {
        return all.map(option).collect();
    }

    let chapter = |start: usize| {
        let title = lesson.sections[start].chapter.as_ref().unwrap_or(&lesson.title);
        html! { <optgroup label={title.clone()}>{ for lesson.chapter_of(start).map(&option) }</optgroup> }
    };
    all.filter(|index| lesson.chapter_of(*index).start == *index).map(chapter).collect()
}
