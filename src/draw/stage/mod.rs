//! The stage: the animated network view, with processes at their positions and messages moving
//! between them, as a tree of SVG elements.
//!
//! The page adds pointer and keyboard handling. An exported HTML page plays the same drawing.

mod crowd;
mod element;
mod geometry;
mod links;
mod picture;
mod process;
mod scale;
mod spacing;
mod thing;
mod tokens;

pub use crowd::{crowd, points};
pub use element::{Element, badge, pattern};
pub use geometry::{Frame, Rect, Tenths, across, line, side, tenths};
pub use links::{links, quality_words, shown};
pub use picture::{Drawn, Lane, Motion, Moved, Picture, Token, groups};
pub use process::{looks_alike, process};
pub use scale::{latencies, legend, scale};
pub use spacing::HIT_RADIUS;
pub use thing::Thing;
pub use tokens::{Spots, small_token, spots, token, tracks};

use bivalent_wire::words::Language;
use std::collections::BTreeSet;

/// The highlights on the stage: selection, hover, evidence and a partition in progress.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Marks {
    pub chosen: Option<Thing>,
    /// The process at which the event under the pointer happened.
    pub pointed: Option<u32>,
    /// The processes whose steps are evidence for the highlighted verdict.
    pub proves: BTreeSet<u32>,
    /// While the user draws a partition line: the processes that it cuts off.
    pub off: Option<Vec<u32>>,
    /// The link that is in the keyboard's tab order.
    pub link: Option<(u32, u32)>,
}

impl Marks {
    /// Returns the flags of one process: (selected, hovered, witness, cut off).
    fn of(&self, id: u32) -> (bool, bool, bool, Option<bool>) {
        let is_off = self.off.as_ref().map(|off| off.contains(&id));
        let is_chosen = self.chosen == Some(Thing::Process(id));
        (is_chosen, self.pointed == Some(id), self.proves.contains(&id), is_off)
    }
}

/// The input for drawing the stage.
#[derive(Clone, Copy)]
pub struct Scene<'a> {
    pub picture: &'a Picture,
    pub language: Language,
    pub marks: &'a Marks,
}
