//! The game's row of actions.

use super::GraphSearch;
use crate::components::{action_button, action_row, icons, labelled, plain_button};
use crate::context::PageContext;
use crate::state::{GameAction, IdentityRc, PageState};
use crate::texts;
use bivalent_wire::{RunView, Valency, say};
use yew::prelude::*;

/// Renders the actions, and keeps the graph up to date. `bugs` has the buttons that remove injected bugs.
pub fn game_actions(
    page: &PageContext,
    state: &PageState,
    view: &IdentityRc<RunView>,
    bugs: Html,
) -> Html {
    let bugs = if view.broken_rules.is_empty() { Html::default() } else { bugs };
    html! {
        <>
            <GraphSearch view={view.clone()} game={state.game.clone()} />
            { game_buttons(page, state, bugs) }
        </>
    }
}

/// Renders the actions alone.
pub fn game_buttons(page: &PageContext, state: &PageState, bugs: Html) -> Html {
    let (language, game) = (page.language, &state.game);
    let (hides, plays) = (game.hides_valencies, game.is_proof_playing);
    let valency = game.graph.as_ref().map(|graph| graph.valency());
    let is_open = matches!(valency, Some(Valency::Bivalent | Valency::Unknown));
    let can_help = is_open && !state.course.has_unanswered_question();
    let hint = page.session.on_dispatch(GameAction::Hint);
    let hide = page.session.on_dispatch(GameAction::HideValencies(!hides));
    let play = page.session.callback(move |session| {
        session.pause();
        session.dispatch(GameAction::PlayProof(!plays));
    });
    let start = game.graph.as_ref().map_or(0, |it| it.start);
    let restart = page.session.callback(move |session| {
        session.dispatch(GameAction::PlayProof(false));
        session.seek(start);
    });
    let visibility = match hides {
        true => say!(language, "Show valencies", "显示价态"),
        false => say!(language, "Hide valencies", "隐藏价态"),
    };
    let (icon, label) = match plays {
        true => (icons::pause(), say!(language, "Stop the adversary", "让对手停下")),
        false => (icons::play(), say!(language, "Let the adversary play", "让对手来走")),
    };
    let buttons = html! {
        <>
            { plain_button("button action", labelled(icons::help(), &say!(language, "Hint", "提示")), can_help, hint) }
            { action_button(icons::theme(), visibility, hide) }
            if !state.shows_card() {
                { action_button(icons::skip_to_start(), texts::START_OVER_LABEL.say(language).to_owned(), restart) }
            }
            { bugs }
            { plain_button("button action primary", labelled(icon, &label), can_help || plays, play) }
        </>
    };
    action_row(language, buttons)
}
