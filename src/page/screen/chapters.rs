//! The row under a result, which leads back to the chapters of the latest move.

use crate::session::SessionHandle;
use crate::state::remark::{Mark, marks};
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Phrase;
use bivalent_wire::{RunView, StepNote, phrase};
use yew::prelude::*;

const CHAPTERS: Phrase = phrase!("How it came about", "经过");
const RESULT: Phrase = phrase!("Result", "结果");

/// Renders the row of free play. It keeps its room while it is empty, so that a result does not
/// shift the processes under the user's hand.
pub(super) fn reserved_chapter_row(
    session: &SessionHandle,
    view: &RunView,
    captions: &[StepNote],
) -> Html {
    let is_algorithm = view.program.is_none() && view.trace.is_none();
    let has_network = view.screen.pictures.contains(&ViewKind::Network);
    let is_reserved = is_algorithm && has_network && session.state().open_challenge().is_none();
    html! {
        <div class={classes!(is_reserved.then_some("chapters-room"))}>{ chapter_row(session, view, captions) }</div>
    }
}

/// Renders the chapters' titles as buttons, once the run has been at its result.
pub(super) fn chapter_row(session: &SessionHandle, view: &RunView, captions: &[StepNote]) -> Html {
    let state = session.state();
    let reached = view.outcome.as_ref().filter(|outcome| outcome.step <= view.steps);
    let Some(result) = reached.filter(|_| state.plays_to_outcome() && state.search.is_none())
    else {
        return Html::default();
    };

    let button = |step: u32, letter: Option<char>, title: &str| {
        let onclick = session.callback(move |session| session.seek(step));
        html! {
            <button type="button" {onclick} aria-current={(step == view.step).then_some("step")}>
                if let Some(letter) = letter { <b aria-hidden="true">{ letter }</b> }
                <span>{ title }</span>
            </button>
        }
    };
    let chapter = |mark: Mark| {
        let (stop, chapter) = view.script.chapter_at(mark.step)?;
        chapter.is_latest.then(|| button(mark.step, mark.letter, &stop.title))
    };
    let chapters: Vec<Html> = marks(view, captions).into_iter().filter_map(chapter).collect();

    html! {
        if !chapters.is_empty() {
            <div class="card-chapters" role="group" aria-label={CHAPTERS.say(state.language)}>
                { for chapters.into_iter() }
                { button(result.step, None, RESULT.say(state.language)) }
            </div>
        }
    }
}
