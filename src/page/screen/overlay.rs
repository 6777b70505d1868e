//! The parts of the simple screen for course questions about a small overlay.

use crate::components::{on_set, session_button, toggle_button};
use crate::context::PageContext;
use crate::platform::viewport::use_is_narrow_layout;
use crate::run::route::large_overlay_link;
use crate::session::SessionHandle;
use crate::state::{Dialog, LayoutAction};
use crate::texts;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Phrase;
use bivalent_wire::{RunView, phrase};
use yew::prelude::*;

const TABLES: Phrase = phrase!("Tables", "各节点的表");

/// True for an overlay that is no built-in scenario, so that the user chooses its keys and nodes.
pub fn is_own_network(view: &RunView) -> bool {
    view.overlay.is_some() && view.scenario.is_none() && view.challenge.is_none()
}

/// Returns whether the nodes' tables are shown. They are until there is a route or an event to
/// follow, and whenever the user asks for them.
#[hook]
pub fn use_tables(view: Option<&RunView>) -> UseStateHandle<bool> {
    let space = view.and_then(|view| view.overlay.as_ref());
    let lookup = space.and_then(|space| space.lookup.as_ref()).map(|it| (it.origin, it.key));
    // A phone shows one picture, and the ring shows keys and faults best.
    let is_narrow = use_is_narrow_layout();
    let needs_ring = view.zip(space).is_some_and(|(view, space)| {
        !space.keys.is_empty()
            || !view.cuts.is_empty()
            || view.processes.iter().any(|process| process.status.is_down())
    });
    let is_idle = lookup.is_none()
        && !(is_narrow && needs_ring)
        && space.is_some_and(|space| {
            space.join.is_none() && space.spread.is_none() && space.cited.is_empty()
        });
    // An opening plays in a loop, which must not undo the user's choice.
    let own = view.filter(|view| is_own_network(view)).map(|_| (is_idle, lookup));
    let shows_tables = use_state_eq(|| false);
    let set = shows_tables.setter();
    use_effect_with((own, view.map(|view| view.protocol.clone())), move |(own, _)| {
        set.set(own.is_some_and(|(is_idle, _)| is_idle));
    });
    shows_tables
}

/// Returns the card's pictures. A phone shows only the first, so there the tables come first.
pub fn pictures(view: &RunView, shows_tables: bool, is_phone: bool) -> Vec<ViewKind> {
    match (shows_tables && view.overlay.is_some(), is_phone) {
        (false, _) => view.screen.pictures.clone(),
        (true, false) => vec![ViewKind::Network, ViewKind::Inspector],
        (true, true) => vec![ViewKind::Inspector, ViewKind::Network],
    }
}

/// Renders the links to the form, to the tables and, in free play, to the large overlay.
pub fn links(page: &PageContext, view: &RunView, shows_tables: &UseStateHandle<bool>) -> Html {
    let Some(space) = &view.overlay else { return Html::default() };
    let language = page.language;
    let open_form = |session: &SessionHandle| {
        session.pause();
        session.dispatch(LayoutAction::OpenDialog(Dialog::Network));
    };
    html! {
        <p class="overlay-links">
            if view.challenge.is_none() {
                { session_button(&page.session, "text-link", texts::OWN_NETWORK_LABEL.say(language).into(), open_form) }
            }
            { toggle_button("text-link", TABLES.say(language), **shows_tables, on_set(shows_tables, !**shows_tables)) }
            if view.challenge.is_none() { { large_overlay_link(page, &space.large_link) } }
        </p>
    }
}
