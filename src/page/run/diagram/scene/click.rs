//! Clicks in the diagram. Each acts on what was pressed, wherever the pointer has slipped since.

use super::pointer::Press;
use super::{CanvasState, DiagramCanvas};
use crate::platform::press;
use crate::run::menu::floating::click_process;
use crate::state::{Selection, SelectionAction};
use bivalent_draw::{DiagramGrip, DiagramHit, DragEffect, DragPreview, DrawnMessage, Point};
use bivalent_wire::{Gesture, say};
use yew::prelude::*;

/// The length of the arrow of a message that has no receiver yet, in pixels.
const STUB_LENGTH: f64 = 24.0;

impl DiagramCanvas {
    pub(super) fn click(&self, Press { grip, hit, is_touch }: Press, event: &PointerEvent) {
        let at = grip.start;
        let process = self.named_process(at);
        let message = self.0.borrow().completed_message(at, is_touch);

        // The first click of a double click may have removed its arrow from under the second.
        let is_on_arrow = matches!(hit, Some(DiagramHit::Tip(_) | DiagramHit::Arrow(_)));
        let acts = is_on_arrow || process.is_some() || message.is_some();
        let has_acted = std::mem::replace(&mut self.0.borrow_mut().has_click_acted, acts);
        if press::is_repeated() && (acts || has_acted) {
            return;
        }

        let session = self.session();
        let asks_to_send =
            session.state().open_challenge().is_some_and(|it| it.accepts(Gesture::Send));
        if let Some(message) = message {
            self.send(message);
        } else if let Some(id) = process {
            click_process(&session, id, event);
        } else if let Some(from) = grip.sender.filter(|_| asks_to_send) {
            self.clear_selection();
            self.0.borrow_mut().begin_message(from, at.x);
        } else if let Some(hit) = hit {
            self.click_item(hit, is_touch);
        } else {
            self.click_background(&grip);
        }
    }

    /// Clears the selection. A click on a line adds an internal event in a hand-drawn diagram.
    fn click_background(&self, grip: &DiagramGrip) {
        self.clear_selection();
        let state = self.0.borrow();
        let process = grip.sender.filter(|_| state.can_draw_events());
        let step = state.layout().map(|layout| layout.step_after(grip.start.x));
        drop(state);

        if let Some((process, step)) = process.zip(step) {
            self.session().draw_message((process, process), step, step);
        }
    }

    fn click_item(&self, hit: DiagramHit, is_touch: bool) {
        match hit {
            DiagramHit::Event(step) if is_touch => {
                let again = self.0.borrow().selected == Some(step);
                self.select_event(step);
                if again {
                    self.seek_to_selected();
                }
            }
            DiagramHit::Event(step) => {
                let session = self.session();
                session.dispatch(SelectionAction::Inspect(Selection::Event(step)));
                session.seek(step);
            }
            DiagramHit::Tip(message) | DiagramHit::Arrow(message) if self.is_direct() => {
                self.drop_message(&message);
            }
            DiagramHit::Tip(message) | DiagramHit::Arrow(message) => self.select_message(message),
        }
    }
}

impl CanvasState {
    /// Draws the beginning of a message. A challenge has no menu from which to send one without
    /// dragging.
    fn begin_message(&mut self, from: u32, x: f64) {
        let language = self.session.state().language;
        self.ghost = Some(DragPreview {
            message: String::new(),
            tail: x,
            from,
            to: from,
            x: x + STUB_LENGTH,
            is_blocked: false,
            label: say!(language, "Now click the receiver's line", "再点击接收方的线"),
        });
    }

    /// Returns the message that the previous click began, if this click is on another line.
    fn completed_message(&self, at: Point, is_touch: bool) -> Option<DrawnMessage> {
        let (from, tail) = self.clicked_sender.filter(|_| self.line_at(at, is_touch).is_some())?;
        let grip = DiagramGrip { start: Point::new(tail, 0.0), sender: Some(from), delivery: None };
        match grip.effect(&self.layout()?, at) {
            DragEffect::Send(message) => Some(message),
            _ => None,
        }
    }
}
