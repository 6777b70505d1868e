//! A lesson's section with a challenge: its text beside the challenge's card.

use super::history::challenge_card;
use super::play::PlayCard;
use crate::components::fitted::look;
use crate::context::PageContext;
use crate::course::lesson::{ChallengeTask, lesson_text};
use crate::run::panel::PanelRenderer;
use crate::state::{Document, OpenLesson, PageState};
use bivalent_wire::presentation::ViewKind;
use yew::prelude::*;

pub fn screen(page: &PageContext, state: &PageState, reading: &OpenLesson, is_phone: bool) -> Html {
    let log = log_for_phone(page, state).filter(|_| is_phone);
    let has_log = log.is_some();
    let has_moved = state.section_challenge().is_some_and(|challenge| challenge.spent > 0);
    let task = html! {
        <>
            <div class="lesson-log">{ log }</div>
            <ChallengeTask state={state.clone()} />
        </>
    };

    let class = classes!(
        "screen",
        "with-prose",
        "lesson-screen",
        "with-challenge",
        reading.is_in_core().then_some("in-core"),
        state.is_guided().then_some("guided-part"),
        has_log.then_some("with-log"),
        has_moved.then_some("has-moved")
    );
    html! {
        <main {class}>
            <div class="screen-prose">{ lesson_text(state, reading, task) }</div>
            <div class="lesson-run">{ card(state, has_log) }</div>
        </main>
    }
}

/// Renders the card of the section's challenge. With `omits_log`, the log is shown elsewhere.
pub fn card(state: &PageState, omits_log: bool) -> Html {
    match (&state.document, state.section_challenge()) {
        (Some(Document::History(view)), Some(open)) => challenge_card(state, view, open),
        (Some(Document::Run(view)), Some(_)) => {
            let section = state.course.open_lesson.as_ref().and_then(OpenLesson::section);
            let mut pictures = match section.and_then(|section| section.focus.view) {
                Some(only) => vec![only],
                None => view.screen.pictures.clone(),
            };
            pictures.retain(|kind| !omits_log || *kind != ViewKind::Log);
            html! { <PlayCard state={state.clone()} {pictures} has_log_outside={omits_log} /> }
        }
        // The challenge is still loading.
        _ => html! { <div class="card" /> },
    }
}

/// Renders the log that a guided challenge changes. A phone has no room for it in the card, where
/// the clicks need the network, so it stands below the text, which the first move hides.
fn log_for_phone(page: &PageContext, state: &PageState) -> Option<Html> {
    let (view, challenge) = (state.run_view()?, state.section_challenge()?);
    let has_entries = view.log.as_ref().is_some_and(|log| !log.rows.is_empty());
    let is_subject = has_entries && view.screen.pictures.contains(&ViewKind::Log);

    (challenge.is_guided && is_subject).then(|| {
        let look = look(state, &view.screen.pictures, &[ViewKind::Log]);
        PanelRenderer { page, state, latest: view, view, log: &state.log, look, is_narrow: true }
            .panel(ViewKind::Log)
    })
}
