//! Keyboard input for the diagram.

use super::DiagramCanvas;
use crate::run::diagram::ZOOM_STEP;
use crate::run::shortcuts::is_direct_key;
use crate::state::{Selection, SelectionAction};
use bivalent_draw::{NavigationDirection, Point, find_neighbour_event};
use bivalent_wire::InputView;
use yew::prelude::*;

/// The distance that one key press pans, in pixels.
const PAN_STEP: f64 = 120.0;

impl DiagramCanvas {
    /// Handles a `keydown` event.
    pub fn handle_keydown(&self, event: &KeyboardEvent) {
        if self.handle_key(&event.key(), event.shift_key()) {
            event.prevent_default();
        }
    }

    /// Handles a key. Returns false if the diagram does not use it.
    pub(super) fn handle_key(&self, key: &str, shift: bool) -> bool {
        if self.handle_draw_key(key) {
            return true;
        }
        let key = match (self.0.borrow().time().is_down(), key) {
            (true, "ArrowUp") => "ArrowLeft",
            (true, "ArrowDown") => "ArrowRight",
            (true, "ArrowLeft") => "ArrowUp",
            (true, "ArrowRight") => "ArrowDown",
            _ => key,
        };
        let pan = |x, y| self.update_camera(|camera, extent| camera.pan(Point::new(x, y), extent));
        match key {
            "+" | "=" => self.zoom(ZOOM_STEP),
            "-" => self.zoom(1.0 / ZOOM_STEP),
            "0" => self.zoom_to_fit(),
            "ArrowLeft" if shift => pan(-PAN_STEP, 0.0),
            "ArrowRight" if shift => pan(PAN_STEP, 0.0),
            "ArrowUp" if shift => pan(0.0, -PAN_STEP),
            "ArrowDown" if shift => pan(0.0, PAN_STEP),
            "ArrowLeft" => self.move_selection(NavigationDirection::Back),
            "ArrowRight" => self.move_selection(NavigationDirection::Forward),
            "ArrowUp" => self.move_selection(NavigationDirection::Up),
            "ArrowDown" => self.move_selection(NavigationDirection::Down),
            _ if is_direct_key(key) && self.is_direct() => return self.drop_selected(),
            "Enter" => return self.seek_to_selected(),
            "m" | "M" => return self.select_delivered_message(),
            "x" | "X" => return self.cut_after_selected(),
            "Escape" => return self.clear_selection(),
            _ => return false,
        }
        true
    }

    /// Handles the sequence of `D` and two process numbers, which appends a message to the run.
    /// Returns false if the key is not part of it.
    fn handle_draw_key(&self, key: &str) -> bool {
        let mut state = self.0.borrow_mut();
        let Some(view) = state.data.as_ref().map(|data| data.view.clone()) else { return false };
        let number = key.parse().ok().filter(|number| view.process(*number).is_some());
        match (state.typed.take(), number) {
            (None, _) if matches!(key, "d" | "D") && view.inputs.iter().any(InputView::is_send) => {
                state.typed = Some(None);
            }
            (Some(None), Some(from)) => state.typed = Some(Some(from)),
            (Some(Some(from)), Some(to)) if from != to || state.can_draw_events() => {
                let (session, draws_anywhere) = (state.session.clone(), state.draws_anywhere());
                drop(state);
                match draws_anywhere {
                    true => session.draw_message((from, to), u32::MAX, u32::MAX),
                    false => session.send_message(from, to),
                }
            }
            _ => return false,
        }
        true
    }

    /// Selects the neighbouring event in a direction, or the current event if none is selected.
    pub(super) fn move_selection(&self, direction: NavigationDirection) {
        let next = {
            let state = self.0.borrow();
            let (Some(data), Some(camera)) = (&state.data, &state.camera) else { return };
            match state.selected.filter(|step| data.log.contains_step(step)) {
                Some(step) => find_neighbour_event(data.run(), camera, step, direction),
                None => Some(data.view.step),
            }
        };
        if let Some(step) = next {
            self.select_event(step);
        }
    }

    /// Selects an event and scrolls it into view.
    pub(super) fn select_event(&self, step: u32) {
        self.0.borrow_mut().selected = Some(step);
        self.0.borrow_mut().reveal(step);

        let session = self.session();
        session.dispatch(SelectionAction::HoverStep(Some(step)));
        session.dispatch(SelectionAction::Inspect(Selection::Event(step)));
        self.request_frame();
    }

    pub(super) fn seek_to_selected(&self) -> bool {
        let selected = self.0.borrow().selected;
        selected.inspect(|step| self.session().seek(*step)).is_some()
    }

    pub(super) fn select_delivered_message(&self) -> bool {
        let chosen = self.0.borrow().selected_delivery();
        chosen.map(|message| self.select_message(message)).is_some()
    }

    /// Moves the cut to just after the selected event.
    fn cut_after_selected(&self) -> bool {
        let state = self.0.borrow();
        let event = state.selected.and_then(|step| state.run()?.events.get(&step).cloned());
        let place = event.and_then(|event| Some((event.process?, event.step)));
        place.map(|(process, step)| state.move_cut(process, step)).is_some()
    }

    /// Clears the selection. Returns false if there was none.
    pub(super) fn clear_selection(&self) -> bool {
        let selected = self.0.borrow_mut().selected.take();
        let ghost = self.0.borrow_mut().ghost.take();
        self.choose_message(None);
        self.session().dispatch(SelectionAction::HoverStep(None));
        self.request_frame();
        selected.is_some() || ghost.is_some()
    }
}
