//! The two ends of a run: the step that its author shares, and the end of its timeline.

use crate::link::figure::Figure;
use serde::{Deserialize, Serialize};

/// The last steps of a run. Either may lie ahead of the steps that have been simulated.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RunEnds {
    /// The last step of the opened link as a shared run, an embed or a figure, unless the run is
    /// over before that.
    pub shared: u32,
    /// True if neither the link nor its run has an end, so that `shared` is just a usual length.
    pub is_default: bool,
    /// The last step of the timeline: that of the outcome, of the script or of the steps so far.
    pub timeline: u32,
}

impl RunEnds {
    /// Returns the end that an author has written into a link, which has this figure and opens at
    /// step `at`. `None` if the link leaves its end to the run.
    pub fn written(figure: &Figure, at: u32) -> Option<u32> {
        let has_step = at > figure.from.unwrap_or(0);
        figure.to.or(has_step.then(|| at.max(Self::last_noted(figure))))
    }

    /// Returns the last step that the author has given a caption or made the poster, or 0.
    pub fn last_noted(figure: &Figure) -> u32 {
        figure.captions.iter().map(|caption| caption.step).chain(figure.poster).max().unwrap_or(0)
    }
}
