//! Fills the card of an embedded run.

use super::attack::explain_failure;
use super::{EmbedContext, EmbedControls, EmbedParts, YOUR_TURN};
use crate::components::sentence::Sentence;
use crate::components::{IconButton, Tabs, icons, session_button};
use crate::figure::picture::render_picture;
use crate::figure::playback::end;
use crate::figure::what_ifs::what_if_comparison;
use crate::run::gestures::gesture_hints;
use crate::run::narration::wording;
use crate::run::track::last_step;
use crate::screen::card::{self, VIEWS};
use crate::screen::sentence::run_button;
use crate::screen::track::{play_button, run_track, speed_button, undo_button};
use crate::session::SessionHandle;
use crate::state::IdentityRc;
use crate::state::narration::{Buttons, Line, Place, narrate};
use crate::texts;
use bivalent_wire::figure::Figure;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::what_if::Offer;
use bivalent_wire::words::Phrase;
use bivalent_wire::{Command, RunView, StepNote, phrase};
use std::ops::RangeInclusive;
use yew::prelude::*;

const HINT: Phrase = phrase!("Change the run from here.", "从这一步起改变运行。");
const GESTURE_HINT: Phrase = phrase!(
    "In the network view, crash a process or drop a message.",
    "在网络视图中，让一个进程崩溃，或者丢弃一条消息。"
);
const TRACE_HINT: Phrase =
    phrase!("Drag an arrowhead to delay its message.", "拖动箭头的尖端，可以延迟这条消息。");

/// `shows_network` is true if the reader left the figure's view for the network, which has the
/// actions.
pub fn run_parts(
    embed: &EmbedContext<'_>,
    view: &IdentityRc<RunView>,
    shows_network: &UseStateHandle<bool>,
) -> EmbedParts {
    let EmbedContext { state, figure, options, .. } = *embed;
    let language = state.language;
    let is_usable = |it: &ViewKind| *it == ViewKind::History || it.is_available(view);
    let chosen = figure.view.or(options.played_view).filter(is_usable);
    let own = chosen.unwrap_or_else(|| ViewKind::default_for(view));
    let has_tabs = !options.readonly && own != ViewKind::Network;
    let is_network = has_tabs && **shows_network;
    let words = [own, ViewKind::Network].map(|it| AttrValue::from(it.title().say(language)));
    let set_network = shows_network.setter();
    let onopen = Callback::from(move |index: usize| set_network.set(index == 1));
    // The captions may give away the answer.
    let is_asking = state.course.has_unanswered_question();
    let mut captions = Figure::captions_of(view);
    captions.retain(|caption| {
        caption.step >= figure.from.unwrap_or(0) && (!is_asking || caption.step <= view.step)
    });
    let shown = if is_network { ViewKind::Network } else { own };
    EmbedParts {
        bugs: view.broken_rules.clone(),
        tabs: html! {
            if has_tabs {
                <Tabs label={VIEWS.say(language)} words={words.to_vec()} open={usize::from(is_network)} {onopen} />
            }
        },
        picture: render_picture(state, view, shown),
        hints: html! { if !options.readonly && shown == ViewKind::Network { { gesture_hints(shown, view, language) } } },
        properties: card::properties(state, view, figure),
        caption: sentence(embed, view, &captions).unwrap_or_default(),
        warnings: view.warnings.clone(),
        controls: match options.controls {
            EmbedControls::None => Html::default(),
            _ => controls(embed, view, &captions),
        },
    }
}

fn sentence(embed: &EmbedContext<'_>, view: &RunView, captions: &[StepNote]) -> Option<Html> {
    let EmbedContext { session, state, options, .. } = *embed;
    let is_at_offers = state.figure.invitation.as_ref().is_some_and(|it| it.step == view.step);
    let place = Place {
        captions,
        section: None,
        buttons: if options.readonly { Buttons::None } else { Buttons::OfRun },
        is_invited: is_at_offers && (embed.is_authors || view.trace.is_some()),
        broken_fix: options.attacked.and_then(|check| explain_failure(view, check)),
    };
    match narrate(state, view, place) {
        (Line::Comparison, _) => what_if_comparison(state),
        (Line::Invitation, _) => invitation(embed, view),
        (line, button) => Some(html! {
            <Sentence children={run_button(session, view, button)} ..wording(state, view, &line) />
        }),
    }
}

/// Renders the interventions that "Try it yourself" offers.
fn invitation(embed: &EmbedContext<'_>, view: &RunView) -> Option<Html> {
    let invitation = embed.state.figure.invitation.as_ref()?;
    let language = embed.state.language;
    let hint = if view.trace.is_some() {
        TRACE_HINT
    } else if invitation.offers.is_empty() {
        GESTURE_HINT
    } else {
        HINT
    };
    let button = |offer: &Offer| {
        let accepted = offer.clone();
        let accept = move |session: &SessionHandle| session.accept_offer(&accepted);
        let label = html! { <>{ &offer.label }<small>{ &offer.difference }</small></> };
        session_button(embed.session, "button what-if offer", label, accept)
    };
    Some(html! {
        <Sentence headline={YOUR_TURN.say(language)} text={hint.say(language)}>
            { for invitation.offers.iter().map(button) }
        </Sentence>
    })
}

/// Renders the track, with the buttons that the attribute `controls` asks for.
fn controls(embed: &EmbedContext<'_>, view: &RunView, captions: &[StepNote]) -> Html {
    let (session, language) = (embed.session, embed.state.language);
    let steps = range(embed, view);
    let (first, last) = (*steps.start(), *steps.end());
    let (is_first, is_last) = (view.step <= first, view.step >= last);
    let is_over = view.quiescent || (is_last && embed.is_authors && embed.figure.to.is_some());
    let is_full = embed.options.controls == EmbedControls::Full;
    let can_act = !embed.options.readonly;
    let button = |icon: Html, label: Phrase, command: Command, disabled: bool| {
        let session = session.clone();
        let onclick = Callback::from(move |()| session.execute_command(command.clone()));
        html! { <IconButton {icon} label={label.say(language)} {disabled} {onclick} /> }
    };
    html! {
        <>
            { play_button(session, language) }
            if is_full { { button(icons::skip_to_start(), texts::FIRST_STEP_LABEL, Command::Seek { step: first }, is_first) } }
            { button(icons::step_back(), texts::STEP_BACK_LABEL, Command::Back { steps: 1 }, is_first) }
            { button(icons::step_forward(), texts::STEP_FORWARD_LABEL, Command::Step { steps: 1 }, is_over) }
            if is_full { { button(icons::skip_to_end(), texts::LATEST_STEP_LABEL, Command::Seek { step: last }, is_last) } }
            { run_track(session, view, steps, captions) }
            if can_act && (is_full || view.script.is_changed) { { undo_button(session, view, language) } }
            if can_act && is_full { { button(icons::redo(), texts::REDO_LABEL, Command::Redo, !view.can_redo) } }
            if is_full || (can_act && view.script.is_changed) { { speed_button(session, embed.state.playback.speed, language) } }
        </>
    }
}

/// Returns the steps of the track.
fn range(embed: &EmbedContext<'_>, view: &RunView) -> RangeInclusive<u32> {
    let is_cut =
        embed.state.course.open_question.is_some() || (embed.is_authors && view.target > 0);
    let last = end(embed.figure, view).filter(|_| embed.is_authors);
    let last = last.unwrap_or(if is_cut { view.steps } else { last_step(view) });
    embed.figure.from.unwrap_or(0).min(view.step)..=last.max(view.step)
}
