//! Shows the user's crashes and drops before the engine has answered.
//!
//! The answer may rewind the run and replace the whole picture. So it waits until the disc has
//! greyed or the message has shrunk, as if the engine were that slow.

use super::SessionHandle;
use crate::platform::browser;
use crate::state::{Selection, SelectionAction};
use bivalent_wire::intervention::Action;
use bivalent_wire::{Command, Move, Response};

/// The duration of the animation in www/style/stage.css, in milliseconds.
const STRIKE_MS: i32 = 200;

/// The crashes and drops that the page shows, but the engine has not confirmed.
#[derive(Default)]
pub(super) struct Strikes {
    /// The id of the latest one's request.
    request: Option<u32>,
    /// The responses that wait for the end of its animation; `None` if none is running.
    held: Option<Vec<Response>>,
}

impl Strikes {
    /// Keeps a response during an animation, and otherwise returns it.
    pub fn hold(&mut self, response: Response) -> Option<Response> {
        let Some(held) = &mut self.held else { return Some(response) };
        held.push(response);
        None
    }
}

/// Returns the process that a command crashes, or the message that it drops.
pub(super) fn struck_item(command: &Command) -> Option<Selection> {
    let act = match command {
        Command::Perform { action: Move::Gesture(act), .. } => act,
        Command::Act { act } | Command::Intervene { act } => act,
        _ => return None,
    };
    match act.parse().ok()? {
        Action::Crash(process) => Some(Selection::Process(process.0)),
        Action::Drop(message) => Some(Selection::Message(message.to_string())),
        _ => None,
    }
}

impl SessionHandle {
    /// Shows an item as crashed or dropped until `request` is answered.
    pub(super) fn strike(&self, item: Selection, request: u32) {
        self.strikes.borrow_mut().request = Some(request);
        let is_drawn = browser::has_element(&format!(".stage-drawing {}", item.css_selector()));
        self.dispatch(SelectionAction::Strike(item));

        if is_drawn && !browser::prefers_reduced_motion() {
            self.strikes.borrow_mut().held.get_or_insert_default();
            let session = self.clone();
            browser::set_timeout(STRIKE_MS, move || session.release_responses());
        }
    }

    fn release_responses(&self) {
        let held = self.strikes.borrow_mut().held.take();
        for response in held.into_iter().flatten() {
            self.receive(response);
        }
    }

    /// Leaves the picture to the view once the latest strike is answered, or another document opens.
    pub(super) fn settle_strikes(&self, answered: u32, has_opened: bool) {
        let request = self.strikes.borrow_mut().request.take_if(|id| *id == answered || has_opened);
        if request.is_some() {
            self.dispatch(SelectionAction::ClearStrikes);
        }
    }
}
