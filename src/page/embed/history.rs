//! Fills the card of an embedded history of operations.

use super::{EmbedContext, EmbedParts, YOUR_TURN, caption};
use crate::components::sentence::Sentence;
use crate::figure::verdict_chip;
use crate::figure::what_ifs::what_if_comparison;
use crate::history::{DRAG_HINT, HistoryEditor};
use crate::state::IdentityRc;
use bivalent_wire::{HistoryView, VerdictStatus};
use yew::prelude::*;

pub fn history_parts(embed: &EmbedContext<'_>, view: &IdentityRc<HistoryView>) -> EmbedParts {
    let EmbedContext { state, figure, options, is_authors, .. } = *embed;
    let language = state.language;
    let is_open = state.course.open_question.is_none();
    let shown = || view.properties.iter().filter(|verdict| is_open && figure.shows(&verdict.name));
    // After "Try it yourself", the sentence replaces the editor's panels, which have no room.
    let sentence = match (options.is_invited, is_authors) {
        (true, true) => Some(html! {
            <Sentence headline={YOUR_TURN.say(language)} text={DRAG_HINT.say(language)} />
        }),
        (true, false) => {
            let violated = shown().find(|verdict| verdict.status == VerdictStatus::Violated);
            violated.or(shown().next()).map(|verdict| caption(&verdict.why))
        }
        (false, true) => figure.captions.last().map(|last| caption(&last.text)),
        (false, false) => None,
    };
    let chips = shown().map(|verdict| verdict_chip((verdict.status, verdict.title.clone())));
    EmbedParts {
        pictures: vec![html! {
            <HistoryEditor view={view.clone()} waits={state.course.has_unanswered_question()} />
        }],
        caption: what_if_comparison(embed.state).or(sentence).unwrap_or_default(),
        properties: chips.collect(),
        ..EmbedParts::default()
    }
}
