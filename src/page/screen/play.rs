//! An algorithm's first screen, with a challenge or in free play. It also shows scenarios and bugs.

use super::card::RunCard;
use super::challenge::ChallengeBar;
use super::chapters::reserved_chapter_row;
use super::heading;
use super::overlay;
use super::sentence::sentence;
use super::title_tools::TitleTools;
use super::track::{play_button, run_track, skip_button, speed_button, step_buttons, undo_button};
use crate::components::{
    ACTIONS, IconButton, StateProps, icons, labelled, named_buttons, session_button, toggle_button,
};
use crate::context::{PageContext, use_page_context};
use crate::figure::playback::use_figure_playback;
use crate::figure::what_ifs::what_if_buttons;
use crate::platform::media;
use crate::platform::viewport::{use_is_narrow_layout, use_is_upright_tablet};
use crate::run::graph::{GraphSearch, game_actions};
use crate::run::partition::PartitionButton;
use crate::run::track::first_step;
use crate::search::find_counterexample;
use crate::shell::actions::RunActions;
use crate::shell::system_size::size_control;
use crate::state::PageState;
use crate::state::narration::{Buttons, Place};
use crate::state::remark::stop_captions;
use crate::texts;
use bivalent_wire::link::figure::Figure;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Phrase;
use bivalent_wire::{InputView, RunView, ShownClocks, phrase};
use std::rc::Rc;
use yew::prelude::*;

const VECTOR_CLOCKS: Phrase = phrase!("Vector clocks", "向量时钟");
const IDEAL_CLOCKS: Phrase = phrase!(
    "These are the correct timestamps. Hide the vector clocks to see those with the bug.",
    "这里显示的是正确的时间戳。关闭“向量时钟”，才能看到有缺陷的时间戳。"
);

/// Returns how an unchanged run plays, with time to read: an opening in a loop, and a scenario once.
fn figure_of(state: &PageState) -> Option<Rc<Figure>> {
    if state.open_challenge().is_some() || state.awaits_difference() {
        return None;
    }
    let view = state.run_view().filter(|view| view.outcome.is_none() && !view.script.is_changed)?;
    // An opening that never ends has no length, but its captions need their pauses too.
    let to = Some(view.script.length).filter(|length| *length > 0);
    if state.search.is_some() || to.is_none() && !view.screen.is_opening {
        return None;
    }

    let looping = view.screen.is_opening && to.is_some() && !media::prefers_reduced_motion();
    Some(Rc::new(Figure { to, looping, ..Figure::default() }))
}

#[component]
pub fn PlayScreen(StateProps { state }: &StateProps) -> Html {
    let page = &use_page_context();
    let shows_tables = overlay::use_tables(state.run_view().map(|view| &**view));
    let is_upright = use_is_upright_tablet();
    let is_phone = use_is_narrow_layout() && !is_upright;
    let Some(view) = state.run_view() else { return Html::default() };

    html! {
        <main class="screen">
            <div class="screen-head">{ title(page, state, view) }<TitleTools state={state.clone()} /></div>
            <PlayCard state={state.clone()} pictures={overlay::pictures(view, *shows_tables, is_phone)} />
            if state.is_stepped() {
                // The card has the search of the game.
            } else if view.opens.0 == ViewKind::Game {
                { game_actions(page, state, view, Html::default()) }
            } else {
                { action_row(page, state, view) }
            }
            { overlay::links(page, view, &shows_tables) }
        </main>
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct PlayCardProps {
    pub state: PageState,
    pub pictures: Vec<ViewKind>,
    /// True if the screen shows the grid of the log outside the card.
    #[prop_or_default]
    pub has_log_outside: bool,
}

/// The card of a challenge or of free play.
#[component]
pub(super) fn PlayCard(props: &PlayCardProps) -> Html {
    let PlayCardProps { state, pictures, has_log_outside } = props;
    let page = &use_page_context();
    let (session, language) = (&page.session, page.language);
    use_figure_playback(session, state, figure_of(state));
    let Some(view) = state.run_view() else { return Html::default() };
    let is_game = view.opens.0 == ViewKind::Game;

    // The stops of a challenge's start would be noise on its track.
    let has_budget = state.open_challenge().is_some_and(|challenge| challenge.budget.is_some());
    let captions = if has_budget { Vec::new() } else { stop_captions(view) };
    let challenge = state.open_challenge().map(|challenge| challenge.index as usize);
    let opening = view.screen.opening.clone();
    let start_over = session.callback(move |session| match challenge {
        Some(index) => session.go_to_challenge(index),
        None => session.navigate_to(&opening, !is_game),
    });
    let is_free = challenge.is_none() && !is_game;
    let settings = html! { if is_free { { size_control(session, view, language) }{ clock_switch(page, view) } } };
    let track = html! {
        <>
            if !state.is_stepped() { { play_button(session, language) } }
            if is_free { { step_buttons(session, view, language) }{ skip_button(session, state) } }
            { run_track(session, view, first_step(view)..=view.ends.timeline, &captions) }
            if is_free { { speed_button(session, state.playback.speed, language) } }
            { undo_button(session, view, language) }
            <IconButton icon={icons::skip_to_start()} label={texts::START_OVER_LABEL.say(language)} worded=true onclick={start_over} />
        </>
    };
    // A lesson leads the reader from move to move.
    let is_guided = state.is_guided();
    let track = if is_guided { Html::default() } else { track };
    let place = Place { captions: &captions, buttons: Buttons::All, ..Place::default() };
    let sentence = match challenge {
        Some(_) if state.search.is_none() => html! { <ChallengeBar state={state.clone()} /> },
        _ => sentence(session, view, place),
    };
    let chapters = reserved_chapter_row(session, view, &captions);
    html! {
        <>
            <RunCard state={state.clone()} view={view.clone()} pictures={pictures.clone()}
                has_log_outside={*has_log_outside} {sentence} {chapters} {settings} {track} />
            if state.is_stepped() && !is_guided { <GraphSearch view={view.clone()} game={state.game.clone()} /> }
        </>
    }
}

/// Renders the switch to vector clocks, on the card whose subject is logical time.
fn clock_switch(page: &PageContext, view: &RunView) -> Option<Html> {
    let has_diagram = view.screen.pictures.contains(&ViewKind::Diagram);
    if !has_diagram || !view.inputs.iter().any(InputView::is_send) {
        return None;
    }

    // The Lamport timestamps stay beside the vectors, because the sentences quote them.
    let is_on = view.clocks.vector;
    let toggled = ShownClocks { lamport: !is_on, vector: !is_on, ..view.clocks };
    let onclick = page.session.callback(move |session| session.show_clocks(toggled));
    Some(html! {
        <>
            { toggle_button("button clock-switch", VECTOR_CLOCKS.say(page.language), is_on, onclick) }
            if is_on && !view.broken_rules.is_empty() { <p class="allowed-note">{ IDEAL_CLOCKS.say(page.language) }</p> }
        </>
    })
}

/// Renders the challenge, else the question of a what-if without a fault, else the run's headline.
pub(super) fn title(page: &PageContext, state: &PageState, view: &RunView) -> Html {
    if let Some(challenge) = state.open_challenge() {
        return heading(&challenge.premise, &challenge.title, page.language);
    }

    let (subject, fault) = &view.screen.headline;
    let what_if = state.figure.alternative().filter(|_| fault.is_empty());
    heading(what_if.map_or(subject, |it| &it.what_if.question), fault, page.language)
}

/// Renders a scenario's what-ifs, or else the algorithm's named actions and the partition, and the search.
pub(super) fn action_row(page: &PageContext, state: &PageState, view: &RunView) -> Html {
    let (session, language) = (&page.session, page.language);

    // A challenge has only its gestures.
    if state.open_challenge().is_some() {
        return Html::default();
    }

    let what_ifs =
        what_if_buttons(session, state).filter(|_| !view.screen.is_opening || state.is_story());
    // A partition shows only in the picture of the network.
    let has_network = view.screen.pictures.contains(&ViewKind::Network);
    let has_partition = has_network && what_ifs.is_none() && !state.is_story();
    let search = labelled(icons::explore(), texts::FIND_COUNTEREXAMPLE_LABEL.say(language));
    html! {
        <div class="screen-actions" role="group" aria-label={ACTIONS.say(language)}>
            if let Some(what_ifs) = what_ifs {
                { what_ifs }
            } else if let Some(view) = state.run_view().filter(|view| overlay::is_own_network(view) && !state.is_story()) {
                <RunActions view={view.clone()} selected={state.selection.selected.clone()} refusals={state.refusals.clone()}
                    bugs={Html::default()} can_search=false is_requests_only=true />
            } else {
                { named_buttons(session, view) }
            }
            if let Some(view) = state.run_view().filter(|_| has_partition) {
                <PartitionButton view={view.clone()} />
            }
            if !state.is_story() {
                { session_button(session, "button screen-search", search, find_counterexample) }
            }
        </div>
    }
}
