//! Renders the sentence and the button that [`narrate`] has chosen.

use super::challenge::invitation_button;
use super::lies;
use crate::components::sentence::{Sentence, SentenceProps, Tone};
use crate::components::{outcome_button, session_button};
use crate::figure::what_ifs::what_if_comparison;
use crate::rules::{REPLAY_WITH_RULE, chapter_chip, rule_chip, show_me_button};
use crate::run::narration::wording;
use crate::search::SearchResult;
use crate::session::SessionHandle;
use crate::state::narration::{Button, Line, Place, narrate};
use crate::state::remark::{Remark, RemarkKind};
use bivalent_wire::words::Phrase;
use bivalent_wire::{RunView, phrase};
use yew::prelude::*;

pub(super) const SKIP: Phrase = phrase!("Skip to the result", "直接看结果");
const ALSO_FAILS: Phrase = phrase!("It also fails with the rule.", "即使恢复规则，也同样会出错。");

/// Renders the sentence of a card in the app. Embeds must not call this, or they link the search.
pub(super) fn sentence(session: &SessionHandle, view: &RunView, place: Place<'_>) -> Html {
    let state = &*session.state();
    let (line, button) = narrate(state, view, place);
    let mut sentence = match line {
        Line::Search => return html! { <SearchResult state={state.clone()} /> },
        Line::Comparison => return what_if_comparison(state).unwrap_or_default(),
        Line::Lies => lies::sentence(state, view),
        _ => wording(state, view, &line),
    };

    let is_verdict = matches!(line, Line::Outcome(_) | Line::Conclusion(_));
    if is_verdict && view.fails_with_rule == Some(true) && state.off_switch().is_some() {
        let parts = [sentence.text.as_str(), ALSO_FAILS.say(state.language)];
        sentence.text = parts.join(state.language.gap()).into();
    }

    let is_plain = sentence.tone == Tone::Watching && sentence.headline.is_empty();
    // A caption sums up several steps, so the rule of the last one may be another.
    let is_caption = matches!(line, Line::Remark(Remark { kind: RemarkKind::Caption(_), .. }, _));
    if let Line::Remark(remark, _) = &line
        && let Some((_, chapter)) = remark.explained_chapter(view)
    {
        sentence.chip = chapter_chip(session, state, chapter);
    } else if is_plain && !is_caption && button != Some(Button::Skip) {
        sentence.chip = rule_chip(session, state, view);
    }
    let is_passing = state.playback.is_passing() && !state.is_exercise();

    let children = match button {
        Some(Button::SendLies) => lies::send_button(session, state.language),
        Some(Button::FirstChallenge) => invitation_button(session, state.language),
        Some(Button::ShowMe) => show_me_button(session, state).unwrap_or_default(),
        Some(Button::Skip | Button::ReplayWithRule | Button::Outcome(_)) | None => {
            run_button(session, view, button)
        }
    };
    let sentence = SentenceProps { is_passing, children, ..sentence };
    html! { <Sentence ..sentence /> }
}

/// Renders a button that stays within the run. Embeds have only these.
pub fn run_button(session: &SessionHandle, view: &RunView, button: Option<Button<'_>>) -> Html {
    match button {
        Some(Button::Outcome(outcome)) => outcome_button(session, view, outcome),
        Some(Button::Skip) => {
            let label = SKIP.say(session.state().language).into();
            session_button(session, "button skip", label, SessionHandle::skip_to_outcome)
        }
        Some(Button::ReplayWithRule) => {
            let label = REPLAY_WITH_RULE.say(session.state().language).into();
            session_button(session, "button primary", label, SessionHandle::replay_with_rule)
        }
        _ => Html::default(),
    }
}
