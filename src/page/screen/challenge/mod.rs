//! The parts of a screen that sets a challenge: the bar with its verdict, and the ladder's steps.

mod bar;
mod guided;
mod history;
mod sentence;
mod steps;

pub use bar::{ChallengeBar, invitation_button};
pub use history::HistoryDiagram;
pub use steps::{rungs, step_buttons, steps};

use crate::state::{ChallengeStage, PageState};
use bivalent_wire::link::figure::Figure;
use std::rc::Rc;

/// Returns the loop in which the run plays until the visitor starts the home page's challenge.
pub fn introduction(state: &PageState) -> Option<Rc<Figure>> {
    let (view, challenge) = (state.run_view()?, state.open_challenge()?);
    if state.challenge.stage != ChallengeStage::Introduction || state.search.is_some() {
        return None;
    }

    // Without a length, the loop would end at the step where the challenge waits.
    let end = Some(view.script.length).filter(|length| *length > challenge.start);
    Some(Rc::new(Figure { to: end.or(Some(u32::MAX)), looping: true, ..Figure::default() }))
}
