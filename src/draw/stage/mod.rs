//! The stage: processes in their places and messages on their way, as elements of a drawing.
//!
//! `picture` says where everything is at any moment of playback, and `spacing` keeps messages clickable; `process`,
//! `links`, `tokens`, `crowd` and `scale` draw it. The page adds what the pointer and the keys do; an exported page
//! plays the same drawing.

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

/// What the reader points at, has chosen or is about to cut.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Marks {
    pub chosen: Option<Thing>,
    /// The process at which the event under the pointer happened.
    pub pointed: Option<u32>,
    /// The processes whose steps prove the verdict that is lit.
    pub proves: BTreeSet<u32>,
    /// While a line is being drawn: the processes that it cuts off.
    pub off: Option<Vec<u32>>,
    /// The link that is in the order of the focus.
    pub link: Option<(u32, u32)>,
}

impl Marks {
    /// What concerns one process.
    fn of(&self, id: u32) -> (bool, bool, bool, Option<bool>) {
        let is_off = self.off.as_ref().map(|off| off.contains(&id));
        let is_chosen = self.chosen == Some(Thing::Process(id));
        (is_chosen, self.pointed == Some(id), self.proves.contains(&id), is_off)
    }
}

/// What is drawn, and in which language.
#[derive(Clone, Copy)]
pub struct Scene<'a> {
    pub picture: &'a Picture,
    pub language: Language,
    pub marks: &'a Marks,
}
