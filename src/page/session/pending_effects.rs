//! Shows the user's crashes, drops and deliveries before the engine has answered.
//!
//! The answer may start a new run and replace the whole picture. So it waits until the disc has
//! greyed or the message has shrunk or arrived, as if the engine were that slow.

use super::SessionHandle;
use crate::platform::{browser, media, timers};
use crate::state::{Selection, SelectionAction};
use bivalent_wire::intervention::Action;
use bivalent_wire::{Command, Move, MoveRules, Response};

/// The duration of the animation in www/style/stage.css, in milliseconds.
const FAULT_MS: i32 = 200;

/// The duration of a delivered message's flight in www/style/challenge.css, in milliseconds.
const FLIGHT_MS: i32 = 500;

/// The effect of one command on the picture.
pub(super) enum PendingEffect {
    /// Crashes a process or drops a message.
    Fault(Selection),
    Delivery(Vec<Selection>),
}

/// The effects that the page shows, but the engine has not confirmed.
#[derive(Default)]
pub(super) struct PendingEffects {
    /// The id of the latest one's request.
    request: Option<u32>,
    /// The responses that wait for the end of its animation; `None` if none is running.
    held: Option<Vec<Response>>,
}

impl PendingEffects {
    /// Keeps a response during an animation, and otherwise returns it.
    pub fn hold(&mut self, response: Response) -> Option<Response> {
        let Some(held) = &mut self.held else { return Some(response) };
        held.push(response);
        None
    }
}

/// Returns the process that a command crashes, or the messages that it drops or delivers.
pub(super) fn effect_of(command: &Command) -> Option<PendingEffect> {
    let act = match command {
        // A gesture in a paused workbench starts no new run, so its answer need not wait.
        Command::Perform { rules: MoveRules::Paused, .. } => return None,
        Command::Perform { action: Move::Gesture(act), .. } => act,
        Command::Act { act } | Command::Intervene { act } => act,
        _ => return None,
    };
    let delivered = |action: &str| match action.parse().ok()? {
        Action::Deliver(message) => Some(Selection::Message(message.to_string())),
        _ => None,
    };

    match act.parse() {
        Ok(Action::Crash(process)) => Some(PendingEffect::Fault(Selection::Process(process.0))),
        Ok(Action::Drop(message)) => {
            Some(PendingEffect::Fault(Selection::Message(message.to_string())))
        }
        _ => act.split(';').map(delivered).collect::<Option<_>>().map(PendingEffect::Delivery),
    }
}

impl SessionHandle {
    /// Shows items as crashed, dropped or delivered until `request` is answered.
    pub(super) fn show_effect(&self, effect: PendingEffect, request: u32) {
        let (items, milliseconds) = match effect {
            PendingEffect::Fault(item) => (vec![item], FAULT_MS),
            PendingEffect::Delivery(messages) if self.state().is_stepped() => (messages, FLIGHT_MS),
            // Elsewhere a delivery comes from a menu or a graph, and not from a click on its message.
            PendingEffect::Delivery(_) => return,
        };

        self.pending_effects.borrow_mut().request = Some(request);
        let is_drawn = items
            .iter()
            .any(|item| browser::has_element(&format!(".stage-drawing {}", item.css_selector())));
        for item in items {
            self.dispatch(SelectionAction::ShowEffect(item));
        }

        if is_drawn && !media::prefers_reduced_motion() {
            self.pending_effects.borrow_mut().held.get_or_insert_default();
            let session = self.clone();
            timers::set_timeout(milliseconds, move || session.release_responses());
        }
    }

    fn release_responses(&self) {
        let held = self.pending_effects.borrow_mut().held.take();
        for response in held.into_iter().flatten() {
            self.receive(response);
        }
    }

    /// Leaves the picture to the view once the latest effect is answered, or another document opens.
    pub(super) fn settle_effects(&self, answered: u32, has_opened: bool) {
        let request =
            self.pending_effects.borrow_mut().request.take_if(|id| *id == answered || has_opened);
        if request.is_some() {
            self.dispatch(SelectionAction::ClearEffects);
        }
    }
}
