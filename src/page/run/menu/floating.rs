//! The menu of a process or message outside the network view.

use super::{ContextMenu, close_menu};
use crate::platform::{browser, location, media};
use crate::run::legend::refuse_click;
use crate::session::SessionHandle;
use crate::state::{PageState, Selection, SelectionAction, direct_action};
use bivalent_draw::{Point, Size};
use bivalent_wire::Gesture;
use web_sys::Element;
use yew::prelude::*;

/// Pauses playback and opens the menu of `thing` at the pointer, or at the activated control.
pub fn open_menu_at(session: &SessionHandle, thing: Selection, event: &MouseEvent) {
    let control = event.target_dyn_into::<Element>().map(|it| it.get_bounding_client_rect());
    // The click that a key causes has no position.
    let at = match (event.client_x(), event.client_y(), control) {
        (0, 0, Some(control)) => Point::new(control.right(), control.top()),
        (x, y, _) => Point::new(f64::from(x), f64::from(y)),
    };
    session.pause_for_menu();
    session.dispatch(match location::is_embedded() {
        true => SelectionAction::Select(thing),
        false => SelectionAction::SelectAt(thing, at),
    });
}

/// Handles a click on the name of a process in a picture. It acts at once on the simple screen,
/// and opens the menu in the workbench and in an exercise.
pub fn click_process(session: &SessionHandle, id: u32, event: &MouseEvent) {
    let (state, thing) = (session.state(), Selection::Process(id));
    if let Some(challenge) =
        state.open_challenge().filter(|it| !it.gestures.contains(&Gesture::Crash))
    {
        match challenge.click_on(id) {
            Some(act) => session.apply_action_text(act),
            None => refuse_click(session),
        }
        return;
    }

    let acts_at_once = state.shows_card() && !state.is_exercise();
    let view = state.run_view().filter(|view| acts_at_once && view.trace.is_none());
    match view.and_then(|view| direct_action(view, &thing)) {
        Some(action) => session.apply_actions(&[action]),
        None => open_menu_at(session, thing, event),
    }
}

/// Renders the menu that [`open_menu_at`] has opened, above the whole page.
pub fn floating_menu(session: &SessionHandle, state: &PageState) -> Html {
    let selection = &state.selection;
    let (true, Some(at), Some(thing), Some(view)) =
        (selection.is_menu_open, selection.menu_anchor, &selection.selected, state.run_view())
    else {
        return Html::default();
    };
    if matches!(thing, Selection::Message(id) if view.message(id).is_none()) {
        return Html::default();
    }
    let width = browser::root_element().map_or(0.0, |root| f64::from(root.client_width()));
    let room = Size::new(width, media::viewport_height());
    let (session, closed) = (session.clone(), thing.clone());
    html! {
        <div class="menu-layer">
            <div key="backdrop" class="popover-backdrop" onclick={move |_| close_menu(&session, &closed)} />
            <ContextMenu key={thing.css_selector()} view={view.clone()} refusals={state.refusals.clone()}
                thing={thing.clone()} {at} {room} />
        </div>
    }
}
