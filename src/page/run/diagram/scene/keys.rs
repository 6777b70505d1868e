//! Keyboard input for the diagram.

use super::Scene;
use crate::state::{SelectionAction, Thing};
use bivalent_draw::{Way, neighbour};
use yew::prelude::*;

/// The zoom factor of one key press.
const ZOOM: f64 = 1.4;

/// The distance that one key press pans, in pixels.
const SHIFT: f64 = 120.0;

impl Scene {
    /// Returns the `keydown` handler.
    pub fn keys(&self) -> Callback<KeyboardEvent> {
        let scene = self.clone();
        Callback::from(move |event: KeyboardEvent| {
            let bare = !(event.ctrl_key() || event.alt_key() || event.meta_key());
            if bare && scene.key(&event.key(), event.shift_key()) {
                event.prevent_default();
            }
        })
    }

    /// Handles a key. Returns false if the diagram does not use it.
    pub(super) fn key(&self, key: &str, shift: bool) -> bool {
        if self.draw(key) {
            return true;
        }
        match key {
            "+" | "=" => self.zoom(ZOOM),
            "-" => self.zoom(1.0 / ZOOM),
            "0" => self.fit(),
            "ArrowLeft" if shift => self.look(|camera, e| camera.pan((-SHIFT, 0.0), e)),
            "ArrowRight" if shift => self.look(|camera, e| camera.pan((SHIFT, 0.0), e)),
            "ArrowUp" if shift => self.look(|camera, e| camera.pan((0.0, -SHIFT), e)),
            "ArrowDown" if shift => self.look(|camera, e| camera.pan((0.0, SHIFT), e)),
            "ArrowLeft" => self.rove(Way::Back),
            "ArrowRight" => self.rove(Way::On),
            "ArrowUp" => self.rove(Way::Up),
            "ArrowDown" => self.rove(Way::Down),
            "Enter" => return self.enter(),
            "m" | "M" => return self.carry_selected(),
            "x" | "X" => return self.bend_at_selected(),
            "Escape" => return self.let_go(),
            _ => return false,
        }
        true
    }

    /// Handles the sequence of `D` and two process numbers, which appends a message to the run.
    /// Returns false if the key is not part of it.
    fn draw(&self, key: &str) -> bool {
        let mut stage = self.0.borrow_mut();
        let Some(view) = stage.shown.as_ref().map(|shown| shown.view.clone()) else { return false };
        let number = key.parse().ok().filter(|number| view.process(*number).is_some());
        match (stage.typed.take(), number) {
            (None, _) if matches!(key, "d" | "D") && stage.is_drawing() => {
                stage.typed = Some(None);
            }
            (Some(None), Some(from)) => stage.typed = Some(Some(from)),
            (Some(Some(from)), Some(to)) if from != to => {
                let session = stage.session.clone();
                drop(stage);
                session.draw_message((from, to), u32::MAX, u32::MAX);
            }
            _ => return false,
        }
        true
    }

    /// Selects the neighbouring event in a direction, or the current event if none is selected.
    pub(super) fn rove(&self, way: Way) {
        let next = {
            let stage = self.0.borrow();
            let (Some(shown), Some(camera)) = (&stage.shown, &stage.camera) else { return };
            match stage.selected.filter(|step| shown.known.contains_key(step)) {
                Some(step) => neighbour(shown.run(), camera, step, way),
                None => Some(shown.view.step),
            }
        };
        if let Some(step) = next {
            self.select(step);
        }
    }

    /// Selects an event and scrolls it into view.
    pub(super) fn select(&self, step: u32) {
        let session = {
            let mut stage = self.0.borrow_mut();
            stage.selected = Some(step);
            stage.reveal(step);
            stage.session.clone()
        };
        session.dispatch(SelectionAction::Point(Some(step)));
        session.dispatch(SelectionAction::Inspect(Thing::Event(step)));
        self.request();
    }

    pub(super) fn enter(&self) -> bool {
        let (session, selected) = {
            let stage = self.0.borrow();
            (stage.session.clone(), stage.selected)
        };
        selected.inspect(|step| session.seek(*step)).is_some()
    }

    pub(super) fn carry_selected(&self) -> bool {
        let selected = self.0.borrow().selected;
        let chosen = selected.and_then(|step| self.0.borrow().arriving(step));
        chosen.map(|message| self.choose(message)).is_some()
    }

    /// Moves the cut to just after the selected event.
    fn bend_at_selected(&self) -> bool {
        let stage = self.0.borrow();
        let event = stage.selected.and_then(|step| stage.run()?.story.get(&step).cloned());
        let place = event.and_then(|event| Some((event.process?, event.step)));
        place.map(|(process, step)| stage.bend(process, step)).is_some()
    }

    /// Clears the selection. Returns false if there was none.
    pub(super) fn let_go(&self) -> bool {
        let (session, choose, was) = {
            let mut stage = self.0.borrow_mut();
            let was = stage.selected.take().is_some() | stage.ghost.take().is_some();
            (stage.session.clone(), stage.choose.clone(), was)
        };
        choose.emit(None);
        session.dispatch(SelectionAction::Point(None));
        self.request();
        was
    }
}
