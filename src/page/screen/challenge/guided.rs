//! The bar of a guided challenge: the reason for the last click or else the closing sentence,
//! *Undo* and *Hint*.

use super::bar::{HINT, PRIMARY, SECONDARY, TRY_AGAIN, on_challenge};
use super::sentence::{WAITING, with_hint, without_star};
use crate::components::sentence::{Sentence, SentenceProps, Tone};
use crate::components::{StateProps, plain_button, session_button, text_button};
use crate::context::use_page_context;
use crate::platform::focus;
use crate::run::narration::plain;
use crate::session::SessionHandle;
use crate::state::{ChallengeAction, OpenLesson, PageState};
use crate::texts;
use bivalent_wire::{ChallengeView, Command, RunView};
use yew::prelude::*;

/// The selector of the buttons and messages that take the next move.
const MOVES: &str = ".stage-button, .takes-clicks .token [tabindex=\"0\"]";

#[component]
pub(super) fn GuidedBar(StateProps { state }: &StateProps) -> Html {
    let session = &use_page_context().session;

    // A button on the picture disappears with its move, and the keyboard would lose its place.
    let awaiting = state.open_challenge().filter(|it| it.accepts_moves).map(|it| it.spent);
    use_effect_with(awaiting, |spent| {
        if spent.is_some_and(|spent| spent > 0) && focus::is_focus_lost() {
            focus::focus(MOVES);
        }
    });

    let (view, challenge) = (state.run_view(), state.open_challenge());
    let Some((view, challenge)) = view.zip(challenge) else { return html! { <div /> } };
    let section = state.course.open_lesson.as_ref().and_then(OpenLesson::section);
    let has_caption = challenge.spent > 0 && section.is_none_or(|it| !it.hides_captions);

    let sentence = match state.reached_verdict() {
        Some(verdict) => {
            let closing =
                SentenceProps { headline: verdict.headline.clone().into(), ..plain(&verdict.text) };
            match verdict.is_solved {
                true => {
                    without_star(SentenceProps { tone: Tone::Solved, is_stacked: true, ..closing })
                }
                // No star is at stake, so a miss shows no outline of one.
                false => {
                    let mark = Some(Html::default());
                    SentenceProps { mark, ..closing.judged(false, state.language) }
                }
            }
        }
        None if has_caption => with_hint(state, challenge, plain(&view.happened)),
        None => {
            let text = state.guided_instruction().unwrap_or_default();
            let headline = WAITING.say(state.language).into();
            with_hint(state, challenge, SentenceProps { headline, ..plain(&text) })
        }
    };

    let sentence = SentenceProps { children: buttons(session, state, view, challenge), ..sentence };
    html! { <div class="guided-bar"><Sentence ..sentence /></div> }
}

fn buttons(
    session: &SessionHandle,
    state: &PageState,
    view: &RunView,
    challenge: &ChallengeView,
) -> Html {
    let language = state.language;
    let is_won = state.has_won_challenge();
    let is_lost = state.reached_verdict().is_some() && !is_won;

    let class = if is_lost { PRIMARY } else { SECONDARY };
    let label = texts::UNDO_LABEL.say(language).into();
    let undo = plain_button(class, label, view.can_undo, session.on_command(Command::Undo));

    let index = challenge.index as usize;
    let other = if is_won {
        Html::default()
    } else if challenge.accepts_moves {
        let hint = |session: &SessionHandle| session.dispatch(ChallengeAction::Hint);
        session_button(session, SECONDARY, HINT.say(language).into(), hint)
    } else {
        text_button(SECONDARY, TRY_AGAIN.say(language), on_challenge(session, index))
    };
    html! { <>{ undo }{ other }</> }
}
