//! The buttons of named actions, and the outcome with its remedy.

use super::sentence::{SentenceProps, Tone};
use super::{icons, session_button};
use crate::session::SessionHandle;
use crate::state::outcome::{has_button, has_survived};
use crate::texts;
use bivalent_wire::words::Phrase;
use bivalent_wire::{ActionButton, ActionKind, Move, Outcome, OutcomeKind, RunView, phrase};
use bivalent_wire::{Command, VerdictStatus};
use yew::prelude::*;

const REPLAY: Phrase = phrase!("Replay", "重放");

/// Renders an icon beside a label.
pub fn labelled(icon: Html, label: &str) -> Html {
    html! { <>{ icon }<span>{ label }</span></> }
}

/// Renders the button of a move. That of a fault ignores the second click of a double click.
fn move_button(
    session: &SessionHandle,
    class: &'static str,
    content: Html,
    (action, is_fault): (Move, bool),
) -> Html {
    let onclick = session.callback(move |session| session.perform(action.clone()));
    html! {
        <button type="button" {class} data-move="" data-once={is_fault.then_some("")} {onclick}>{ content }</button>
    }
}

/// Renders the algorithm's named actions.
pub fn named_buttons(session: &SessionHandle, view: &RunView) -> Html {
    let render = |button: &ActionButton| {
        let action = Move::Button(button.name.clone());
        let content = labelled(icons::action(button.kind), &button.label);
        let is_request = matches!(button.kind, ActionKind::Request | ActionKind::Lookup);
        let is_fault = !is_request && button.kind != ActionKind::Repair;
        move_button(session, "button move", content, (action, is_fault))
    };
    view.screen.buttons.iter().map(render).collect()
}

/// Renders the button of an outcome: its setting, remedy or sequel, or else a replay.
pub fn outcome_button(session: &SessionHandle, view: &RunView, outcome: &Outcome) -> Html {
    const CLASS: &str = "button primary";
    let language = session.state().language;
    if let Some(setting) = &outcome.setting {
        return move_button(session, CLASS, setting.label.as_str().into(), (Move::Setting, false));
    }
    if let Some(remedy) = &outcome.remedy {
        return move_button(session, CLASS, remedy.label.as_str().into(), (Move::Remedy, false));
    }
    if let Some(earlier) = &outcome.earlier {
        return move_button(session, CLASS, earlier.label.as_str().into(), (Move::Earlier, false));
    }
    if let Some(sequel) = &outcome.sequel {
        let step = sequel.step;
        let play = move |session: &SessionHandle| session.play_to(step);
        return session_button(session, CLASS, sequel.label.as_str().into(), play);
    }
    match outcome.kind {
        OutcomeKind::Violated => {
            let start = view.screen.acted.first().map_or(0, |first| first.step.saturating_sub(1));
            let end = outcome.step;
            let replay = move |session: &SessionHandle| session.replay(start, end);
            session_button(session, CLASS, REPLAY.say(language).into(), replay)
        }
        _ if has_button(view, outcome) => {
            let undo = |session: &SessionHandle| session.execute_command(Command::Undo);
            session_button(session, CLASS, texts::UNDO_LABEL.say(language).into(), undo)
        }
        _ => Html::default(),
    }
}

/// Returns the sentence of an outcome, without its button.
pub fn outcome_sentence(view: &RunView, outcome: &Outcome) -> SentenceProps {
    let is_stuck = view.properties.iter().any(|property| property.is_shown_as_stuck());
    let is_waiting = outcome.is_forecast || outcome.kind == OutcomeKind::Partial && !is_stuck;
    let tone = match outcome.kind {
        _ if is_waiting => Tone::Open,
        OutcomeKind::Violated => Tone::Broken,
        OutcomeKind::Blocked | OutcomeKind::Partial => Tone::Stuck,
        _ if has_survived(view, outcome) => Tone::Survived,
        _ => Tone::Open,
    };
    let is_about_time =
        is_waiting || matches!(outcome.kind, OutcomeKind::Stalled | OutcomeKind::TooLate);
    let mark = is_about_time.then(|| icons::verdict(VerdictStatus::Pending));
    let sentence = SentenceProps::new(tone, outcome.headline.clone(), outcome.reason.clone());
    SentenceProps { mark, ..sentence }
}
