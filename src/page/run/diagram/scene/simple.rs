//! The diagram's gestures on the simple screen: a click drops a message, a drag delays it, and a
//! right click or a long press opens its menu.

use super::pointer::{HIT_RADIUS, PointerMode};
use super::{CanvasState, DiagramCanvas};
use crate::platform::press;
use crate::run::diagram::arrow::act_in_flight;
use crate::run::menu::floating::open_menu_at;
use crate::state::Selection;
use bivalent_draw::{DiagramHit, MovableDelivery, Point};
use bivalent_wire::intervention::{Action, Time};
use yew::prelude::*;

/// The extra delay of an arrowhead that is dragged past the last event.
const BEYOND_END_MS: i64 = 50;

impl CanvasState {
    fn is_direct(&self) -> bool {
        self.data.as_ref().is_some_and(|data| data.is_direct)
    }

    pub(super) fn hold_clock(&self, is_held: bool) {
        self.session.hold_clock(is_held && self.is_direct());
    }

    /// Returns the milliseconds by which a message must be delayed to arrive as `step`, negative to
    /// hurry it. Returns `None` if times do not determine that, or a lesson's task counts steps.
    fn shift_to(&self, delivery: &MovableDelivery, step: u32) -> Option<i64> {
        let run = self.run().filter(|run| self.is_direct() && run.view.timed)?;
        if self.session.state().course.open_lesson.is_some()
            || delivery.arrival == Some(step)
            || delivery.find_obstacle(run, step).is_some()
        {
            return None;
        }
        let due = match delivery.arrival {
            Some(arrival) => run.events.get(&arrival)?.time,
            None => run.view.message(&delivery.message)?.due,
        };
        match run.events.get(&step) {
            Some(event) => {
                let shift = event.time as i64 - due as i64;
                Some(shift / 1000 + if shift < 0 { -1 } else { 1 })
            }
            None => {
                let end = run.events.get(&run.view.steps)?.time;
                Some(end.saturating_sub(due) as i64 / 1000 + BEYOND_END_MS)
            }
        }
    }
}

impl DiagramCanvas {
    pub(super) fn is_direct(&self) -> bool {
        self.0.borrow().is_direct()
    }

    /// Drops a message. Returns false if it has no arrow that could be dropped.
    pub(super) fn drop_message(&self, message: &str) -> bool {
        let session = self.session();
        let delivery =
            self.0.borrow().run().and_then(|run| MovableDelivery::from_message_id(run, message));
        delivery.map(|delivery| act_in_flight(&session, &delivery, Action::Drop)).is_some()
    }

    /// Drops the message that the selected event receives. Returns false if there is none.
    pub(super) fn drop_selected(&self) -> bool {
        let message = self.0.borrow().selected_delivery();
        message.is_some_and(|message| self.drop_message(&message))
    }

    /// Moves an arrival to `step` by one delay, which has an outcome like any other action. Returns
    /// false if the delivery must be moved by steps instead.
    pub(super) fn shift_arrival(&self, delivery: &MovableDelivery, step: u32) -> bool {
        let Some(shift) = self.0.borrow().shift_to(delivery, step) else { return false };
        let session = self.session();
        self.0.borrow_mut().ghost = None;
        let by = Time::millis(shift.unsigned_abs());
        if shift > 0 {
            act_in_flight(&session, delivery, |id| Action::Delay(id, by));
        } else {
            let earlier = MovableDelivery { arrival: Some(step), ..delivery.clone() };
            act_in_flight(&session, &earlier, |id| Action::Hurry(id, by));
        }
        true
    }

    pub fn handle_context_menu(&self, event: &MouseEvent) {
        if !self.is_direct() {
            return;
        }

        event.prevent_default();
        if !press::is_touching() {
            self.0.borrow_mut().gesture = PointerMode::None;
            let at = self.0.borrow().point(event);
            self.open_menu(at, event);
        }
    }

    /// Opens the menu of the process or the arrow at a point.
    pub(super) fn open_menu(&self, at: Point, event: &MouseEvent) {
        let state = self.0.borrow();
        let message = state.hit(at, HIT_RADIUS.1).and_then(|hit| match hit {
            DiagramHit::Tip(message) | DiagramHit::Arrow(message) => Some(message),
            DiagramHit::Event(step) => state.message_at(step),
        });
        drop(state);
        if let Some(id) = self.named_process(at) {
            open_menu_at(&self.session(), Selection::Process(id), event);
        } else if let Some(message) = message {
            self.select_message(message);
        }
    }
}
