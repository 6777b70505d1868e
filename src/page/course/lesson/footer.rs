//! The way from a lesson's section to the others and, after the last, to its challenges.

use crate::components::{IconButton, icons};
use crate::context::PageContext;
use crate::platform::browser;
use crate::session::layout::set_presentation_mode;
use crate::session::lesson::go_to_section;
use crate::state::{Dialog, IdentityRc, LayoutAction, OpenLesson};
use crate::texts;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Lesson, LessonSection, phrase, say};
use std::collections::BTreeSet;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

const BACK: Phrase = phrase!("Back", "上一节");
const NEXT: Phrase = phrase!("Next", "下一节");
const SKIP: Phrase = phrase!("Skip", "跳过");
const CHALLENGES: Phrase = phrase!("Challenges", "去挑战");
const PARTS: Phrase = phrase!("Parts of the lesson", "课程进度");

/// Returns the position of the section with index `beat`, as in "8 of 16".
pub fn section_count(lesson: &Lesson, beat: usize, language: Language) -> String {
    let (number, total) = (beat + 1, lesson.beats.len());
    say!(language, "{number} of {total}", "{number} / {total}")
}

/// Renders the footer. `done` has the ids of the completed sections.
pub(super) fn footer(
    page: &PageContext,
    lesson: &IdentityRc<Lesson>,
    reading: &OpenLesson,
    done: &BTreeSet<String>,
    shows_explanation: bool,
) -> Html {
    let language = page.language;
    let beat = reading.beat;
    let turn = {
        let (session, lesson) = (page.session.clone(), lesson.clone());
        Callback::from(move |beat: usize| {
            go_to_section(&session, &lesson, beat);
            browser::focus_when_rendered(".lesson-text h1");
        })
    };
    let is_last = beat + 1 == lesson.beats.len();
    let state = page.session.state();
    let ladder = state.ladder_of_lesson().filter(|_| is_last);
    let session = page.session.clone();
    let onward: Callback<MouseEvent> = match lesson.beats[beat].until {
        // A run that is still playing skips to its end first, so that its result is not missed.
        Some(until) if reading.progress.has_started && !shows_explanation => {
            Callback::from(move |_| session.seek(until))
        }
        _ if let Some(ladder) = ladder.cloned() => Callback::from(move |_| {
            let index = session.state().challenge.unsolved(&ladder, 0).unwrap_or(0);
            session.start_challenge(&ladder, index);
        }),
        _ if is_last => {
            Callback::from(move |_| session.dispatch(LayoutAction::OpenDialog(Dialog::Lessons)))
        }
        _ => turn.reform(move |_| beat + 1),
    };
    let label = match (is_last, reading.awaits_prediction()) {
        (true, _) if ladder.is_some() => CHALLENGES,
        (true, _) => texts::LESSONS_LABEL,
        (false, true) => SKIP,
        (false, false) => NEXT,
    };
    let option = |(index, section): (usize, &LessonSection)| {
        let tick = if done.contains(&section.id) { " ✓" } else { "" };
        html! {
            <option value={index.to_string()} selected={index == beat}>{ format!("{}. {}{tick}", index + 1, section.title) }</option>
        }
    };
    let onchange = turn.reform(move |event: Event| {
        let select = event.target_dyn_into::<HtmlSelectElement>();
        select.and_then(|select| select.value().parse().ok()).unwrap_or(beat)
    });
    let is_done = shows_explanation && done.contains(&lesson.beats[beat].id);
    let session = page.session.clone();
    let present = move |()| set_presentation_mode(&session, true);
    html! {
        <div class="lesson-turn">
            <button type="button" class="button" disabled={beat == 0} onclick={turn.reform(move |_: MouseEvent| beat.saturating_sub(1))}>
                { icons::step_back() }{ BACK.say(language) }
            </button>
            <IconButton class="lesson-present" icon={icons::maximize()} label={texts::PRESENT_LABEL.say(language)} key_hint="F" worded=true
                onclick={present} />
            <span class="lesson-count">
                <span aria-hidden="true">{ section_count(lesson, beat, language) }</span>{ icons::chevron_down() }
                <select aria-label={PARTS.say(language)} {onchange}>{ for lesson.beats.iter().enumerate().map(option) }</select>
            </span>
            <button type="button" class={classes!("button", "lesson-next", is_done.then_some("primary"))} onclick={onward}>
                { label.say(language) }
                // The longest label needs the arrow's room.
                if ladder.is_none() { { icons::step_forward() } }
            </button>
        </div>
    }
}
