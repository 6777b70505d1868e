//! The sentence and the button for the lies that the user has chosen.

use crate::components::sentence::SentenceProps;
use crate::components::{icons, session_button};
use crate::session::SessionHandle;
use crate::state::{PageState, other_claim};
use bivalent_draw::LieChoice;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{MessageView, RunView, phrase, say};
use yew::prelude::*;

const SEND: Phrase = phrase!("Send", "发送");
const NOT_SENT: Phrase =
    phrase!("The run waits until you send them.", "点击“发送”，运行才会继续。");

/// Lists the chosen lies, if there are any.
pub(super) fn summary(state: &PageState, view: &RunView) -> Option<String> {
    let language = state.language;
    let has_one_liar = view.processes.iter().filter(|process| process.is_byzantine).count() == 1;

    let describe = |message: &MessageView| {
        let what = if state.lie_choice(message) == Some(LieChoice::Withheld) {
            None
        } else {
            Some(other_claim(view, message).unwrap_or_else(|| say!(language, "a lie", "假话")))
        };

        let (from, to) = (view.name(message.from), view.name(message.to));
        match what {
            Some(what) if has_one_liar => say!(language, "{what} to {to}", "对 {to} 说 {what}"),
            None if has_one_liar => say!(language, "nothing to {to}", "对 {to} 沉默"),
            Some(what) => say!(language, "{what} from {from}", "{from} 说 {what}"),
            None => say!(language, "nothing from {from}", "{from} 沉默"),
        }
    };
    let parts: Vec<String> = state.chosen_lies().iter().map(|(it, _)| describe(it)).collect();
    if parts.is_empty() {
        return None;
    }

    let parts = parts.join(&say!(language, ", ", "，"));
    Some(say!(language, "Your lies: {parts}.", "你的谎言：{parts}。"))
}

pub(super) fn send_button(session: &SessionHandle, language: Language) -> Html {
    session_button(session, "button primary", SEND.say(language).into(), SessionHandle::send_lies)
}

/// Returns the sentence of free play while lies wait to be sent.
pub(super) fn sentence(state: &PageState, view: &RunView) -> SentenceProps {
    SentenceProps {
        mark: Some(icons::pause()),
        headline: summary(state, view).unwrap_or_default().into(),
        text: NOT_SENT.say(state.language).into(),
        ..SentenceProps::default()
    }
}
