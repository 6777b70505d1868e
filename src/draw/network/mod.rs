//! The stage: the animated network view, with processes at their positions and messages moving
//! between them, as a tree of SVG elements.
//!
//! The page adds pointer and keyboard handling. An exported HTML page plays the same drawing.

mod band;
mod batch;
mod callout;
mod disc;
mod drag;
mod drag_marks;
mod executed;
mod key;
mod layout;
mod links;
mod log_strip;
mod losses;
mod marker;
mod motion;
mod name_tag;
mod naming;
mod omissions;
mod placement;
mod process;
mod process_label;
mod quorums;
mod regions;
mod scale;
mod selection;
mod small_overlay;
mod spacing;
mod timers;
mod tokens;
mod track;
mod traffic;
mod viewport;

pub use batch::{batch_paths, draw_message_batch};
pub use callout::{draw_callout, draw_invitation, draw_win, invited_process};
pub use disc::BOLT_PATH;
pub use drag::ProcessDrag;
pub use drag_marks::{draw_drag_callout, draw_drag_marks};
pub use key::network_key;
pub use layout::{ChannelLayout, MessageToken, StageLayout, partition_groups};
pub use links::{LinkLayers, describe_link_quality, draw_links, visible_links};
pub use losses::draw_drop_cross;
pub use motion::{Playhead, PreviousFrame, StageMotion, is_under_way};
pub use process::{draw_process, is_process_unchanged};
pub use quorums::{
    QuorumPicture, draw_quorum_sets, draw_quorums, quorum_conclusion, shared_and_correct,
};
pub use scale::{draw_link_legend, draw_scale_bar};
pub use selection::{LieChoice, Selection};
pub use small_overlay::{IdLayout, describe_lookup, key_name, lookup_class};
pub use spacing::HIT_RADIUS;
pub use timers::{draw_still_timers, draw_timers, timer_dashes};
pub use tokens::{draw_arrows, draw_bare_message, draw_hover_name, draw_message, draw_tail};
pub use viewport::StageViewport;

use bivalent_wire::words::Language;
use std::collections::{BTreeMap, BTreeSet};

/// The parts of the network drawing that are highlighted, such as the selection and the process
/// under the pointer.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StageHighlights {
    pub selected: Option<Selection>,
    /// The process under the pointer, or the one at which the event under the pointer happened.
    pub hovered: Option<u32>,
    /// The process on which a pointer is down.
    pub pressed: Option<u32>,
    /// The processes and messages that the user has crashed or dropped, before the view shows it.
    pub pending_effects: Vec<Selection>,
    /// The messages, by ID, whose lie a click chooses.
    pub lies: BTreeMap<String, LieChoice>,
    /// The processes whose steps show why the highlighted property holds or is violated.
    pub witnesses: BTreeSet<u32>,
    /// The process or message that a hint points to.
    pub hinted: Option<Selection>,
    /// While the user draws a partition line: the processes that it cuts off.
    pub cut_off: Option<Vec<u32>>,
    /// The network link that is in the keyboard's tab order.
    pub focused_link: Option<(u32, u32)>,
}

/// The highlights of one process.
#[derive(PartialEq)]
struct ProcessHighlights {
    is_selected: bool,
    is_hovered: bool,
    is_pressed: bool,
    is_crashing: bool,
    is_witness: bool,
    is_hinted: bool,
    /// `None` unless the user draws a partition line.
    is_cut_off: Option<bool>,
}

impl StageScene<'_> {
    fn highlights_of(&self, id: u32) -> ProcessHighlights {
        let (all, process) = (self.highlights, Selection::Process(id));
        ProcessHighlights {
            is_selected: all.selected.as_ref() == Some(&process),
            is_hovered: all.hovered == Some(id),
            is_pressed: all.pressed == Some(id),
            is_crashing: all.pending_effects.contains(&process),
            is_witness: all.witnesses.contains(&id) || self.picture.conflicting().contains(&id),
            is_hinted: all.hinted.as_ref() == Some(&process),
            is_cut_off: all.cut_off.as_ref().map(|off| off.contains(&id)),
        }
    }
}

/// The input for drawing the network: its layout, the language and the highlights.
#[derive(Clone, Copy)]
pub struct StageScene<'a> {
    pub picture: &'a StageLayout,
    pub language: Language,
    pub highlights: &'a StageHighlights,
}
