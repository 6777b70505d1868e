//! The cause of a program's failure, with a button that plays the safe run.

use crate::components::{icons, session_button, with_code};
use crate::context::use_page_context;
use crate::session::SessionHandle;
use crate::state::LayoutAction;
use bivalent_wire::{Answer, CheckedCause, Command, DataFlow};
use yew::prelude::*;

/// Identifies a failure.
#[derive(Clone, PartialEq, Properties)]
pub struct CauseProps {
    pub branch: Option<u32>,
    pub step: u32,
    pub flow: Option<DataFlow>,
}

/// Asks for the cause once the failure is on the screen, so that the verdict does not wait for it.
#[component]
pub fn Cause(failure: &CauseProps) -> Html {
    let page = use_page_context();
    let answered = use_state_eq(|| None::<(CauseProps, Box<CheckedCause>)>);

    let (session, set_answered) = (page.session.clone(), answered.setter());
    use_effect_with((failure.clone(), page.language), move |(failure, _)| {
        let failure = failure.clone();
        session.send_request_quietly(
            Command::FindCause { step: failure.step },
            move |_, answer| {
                if let Answer::Cause(Some(cause)) = answer {
                    set_answered.set(Some((failure, cause.clone())));
                }
            },
        );
    });

    let Some((_, cause)) = answered.as_ref().filter(|(asked, _)| asked == failure) else {
        return Html::default();
    };
    let (link, fork) = (cause.link.clone(), cause.fork);
    let label = html! { <>{ icons::play() }{ &cause.question }</> };
    let play = move |session: &SessionHandle| play_safe_run(session, link.clone(), fork);
    html! {
        <div class="checked-cause">
            <p>{ with_code(&cause.text) }</p>
            <div class="replays">{ session_button(&page.session, "button", label, play) }</div>
        </div>
    }
}

/// Opens the safe run as a branch, from which *Undo* returns, and plays it from the step `fork`.
fn play_safe_run(session: &SessionHandle, link: String, fork: u32) {
    session.pause();
    // On a phone, the side panel covers the picture.
    session.dispatch(LayoutAction::Close);
    session.send_request_then(Command::Fork { link }, move |session, answer| {
        if let Answer::View(view) = answer {
            session.replay(fork, view.step);
        }
    });
}
