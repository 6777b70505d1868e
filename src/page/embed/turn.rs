//! The caption of a figure after "Try it yourself": offered interventions, and then their outcome.

use super::EmbedContext;
use crate::figure::what_ifs::comparison;
use bivalent_wire::what_if::{Ending, Offer};
use bivalent_wire::words::Phrase;
use bivalent_wire::{RunView, phrase};
use yew::prelude::*;

const YOUR_TURN: Phrase = phrase!("Your turn.", "轮到你了。");
const HINT: Phrase = phrase!("Change the run from here.", "从这一步起改变运行。");
const TRACE_HINT: Phrase =
    phrase!("Drag an arrowhead to delay its message.", "拖动箭头的尖端，可以延迟这条消息。");

/// Returns `None` while the usual caption applies.
pub fn caption(embed: &EmbedContext<'_>, view: &RunView) -> Option<Html> {
    let EmbedContext { state, figure, .. } = *embed;
    let (invitation, language) = (state.figure.invitation.as_ref()?, state.language);
    let hint = if view.trace.is_some() { TRACE_HINT } else { HINT };
    if !embed.is_authors && view.trace.is_none() {
        let has_ended = view.quiescent || view.step >= invitation.until;
        let now = has_ended.then(|| Ending::of_run(view, figure, language))?;
        return Some(comparison(&invitation.original.compare(&now), language));
    }
    let button = |offer: &Offer| {
        let (session, accepted, until) = (embed.session.clone(), offer.clone(), invitation.until);
        let onclick = move |_| session.accept_offer(&accepted, until);
        html! { <button type="button" class="button what-if" {onclick}>{ &offer.label }</button> }
    };
    (view.step == invitation.step).then(|| {
        html! {
            <div class="embed-happened embed-turn">
                <p><b>{ YOUR_TURN.say(language) }</b>{ language.gap() }{ hint.say(language) }</p>
                <div>{ for invitation.offers.iter().map(button) }</div>
            </div>
        }
    })
}
