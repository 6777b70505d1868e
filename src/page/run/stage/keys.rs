//! Keyboard input in the network view.

use super::offer::Click;
use super::parts::reachable_tokens;
use super::pointer::{Attention, PointerController, selection_from_event};
use crate::components::arrow_direction;
use crate::platform::focus;
use crate::run::legend::refuse_click;
use crate::run::shortcuts::{actions_for_shortcut, is_direct_key};
use crate::state::{Selection, SelectionAction};
use bivalent_draw::{StageLayout, id_space_of, partition_groups, visible_links};
use bivalent_wire::intervention::CanvasPosition;
use web_sys::Element;
use yew::prelude::*;

/// The distance that an arrow key moves a process, in layout units.
const KEY_STEP: i32 = 25;

/// The same on the simple screen, where one or two presses reach the edge.
const SIMPLE_KEY_STEP: i32 = 125;

impl PointerController {
    /// Handles a `keydown` event for the focused item.
    pub fn handle_keydown(&self, event: &KeyboardEvent) {
        let Some(thing) = selection_from_event(event) else { return };
        let key = event.key();
        let has_menus = !self.is_in_challenge();
        let clicks = is_direct_key(&key) || key == "Enter" && !has_menus;
        if self.is_on_card()
            && clicks
            && let Some(click) = self.offer(&thing).click
            && !matches!(click, Click::OpenMenu)
        {
            if !event.repeat() {
                self.carry_out(click, thing);
            }
        } else if matches!(key.as_str(), "Enter" | " ") {
            if has_menus {
                self.session.select_and_pause(thing);
            } else if !event.repeat() {
                refuse_click(&self.session);
            }
        } else if let Some(step) = arrow_direction(&key).filter(|_| !event.shift_key()) {
            self.arrow(thing, step);
        } else if !self.session.state().shortcuts || !has_menus {
            return;
        } else {
            let acts = actions_for_shortcut(&self.picture.view, &thing, &key);
            let state = self.session.state();
            if acts.is_empty() || !acts.iter().all(|act| state.offers(act)) {
                return;
            }
            // The action comes first, since it depends on whether the run was playing.
            self.session.apply_actions(&acts);
            if !self.is_on_card() {
                self.session.pause();
            }
        }
        event.prevent_default();
    }

    /// Notes an item that the keyboard has reached.
    pub fn handle_focus_in(&self, event: &FocusEvent) {
        let target = event.target_dyn_into::<Element>();
        if target.is_some_and(|target| target.matches(":focus-visible").unwrap_or(false)) {
            self.attention.set(selection_from_event(event).map(Attention::Focus));
        }
    }

    pub fn handle_focus_out(&self, _: &FocusEvent) {
        if matches!(*self.attention, Some(Attention::Focus(_))) {
            self.attention.set(None);
        }
    }

    fn arrow(&self, thing: Selection, (dx, dy): (i32, i32)) {
        match thing {
            Selection::Process(_) if self.offer(&thing).drag.is_none() => {
                refuse_click(&self.session)
            }
            Selection::Process(id) => self.nudge(id, (dx, dy)),
            Selection::Message(id) => {
                let Some(next) = adjacent_message(&self.picture, &id, dx + dy) else { return };
                // On a crowded stage, the message becomes an element only with the next render.
                self.roving.takes_focus.set(self.picture.is_crowded());
                focus::focus(&Selection::Message(next.clone()).focus_selector());
                self.roving.message.set(Some(next));
            }
            Selection::Link(a, b) => {
                let next = self.next_link((a, b), dx + dy);
                self.roving.link.set(Some(next));
                focus::focus(&Selection::Link(next.0, next.1).focus_selector());
            }
            Selection::Key(key) => {
                let Some(space) = id_space_of(&self.picture.view) else { return };
                let next = key.wrapping_add_signed(dx - dy) & space.format.last();
                self.session.dispatch(SelectionAction::Inspect(Selection::Key(next)));
            }
            Selection::Network | Selection::Event(_) => {}
        }
    }

    /// Moves a process by one step, avoiding other processes.
    fn nudge(&self, id: u32, (dx, dy): (i32, i32)) {
        let step = if self.is_on_card() { SIMPLE_KEY_STEP } else { KEY_STEP };
        if let Some(drag) = self.picture.drag_by(id, CanvasPosition { x: dx * step, y: dy * step })
        {
            self.session.apply_actions(&self.picture.drag_actions(drag));
        }
    }

    fn next_link(&self, link: (u32, u32), by: i32) -> (u32, u32) {
        let view = &self.picture.view;
        let all = visible_links(view, self.picture.shows_all_links(), &partition_groups(view));
        cyclic_neighbour(&all, |other| *other == link, by).copied().unwrap_or(link)
    }
}

/// Returns the next or previous message in drawing order.
fn adjacent_message(picture: &StageLayout, id: &str, by: i32) -> Option<String> {
    let drawn = reachable_tokens(picture);
    let all: Vec<&String> =
        drawn.map(|token| &picture.view.messages[token.message_index].id).collect();
    cyclic_neighbour(&all, |other| *other == id, by).map(|id| (*id).clone())
}

/// Returns the element after (`by > 0`) or before the one that matches, wrapping around.
fn cyclic_neighbour<T>(all: &[T], is: impl Fn(&T) -> bool, by: i32) -> Option<&T> {
    let place = all.iter().position(is)?;
    let next = if by > 0 { place + 1 } else { place + all.len() - 1 } % all.len();
    all.get(next)
}
