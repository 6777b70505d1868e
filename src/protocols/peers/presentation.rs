//! The traits through which an overlay is drawn and put into words.

use super::{Overlay, PeerProcess, Setup, World, names};
use bivalent_engine::run::{ProcessSummary, Step};
use bivalent_engine::sim::ProcessId;
use bivalent_overlay::Node;
use bivalent_overlay::id::Id;
use bivalent_overlay::peer::Context;
use bivalent_wire::overlays::identifiers::{PeerCell, PeerView};
use bivalent_wire::overlays::routing::RoutingChoice;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};

/// The surroundings in which a node's tables are described.
pub struct Scene<'a, P: Overlay> {
    pub cx: Context<'a, P>,
    pub world: &'a World<'a, P>,
    pub language: Language,
}

/// A step of a node with its states around it, and the language in which to tell of it.
pub struct PeerTransition<'a, P: Overlay> {
    pub step: &'a Step<'a, PeerProcess<P>>,
    pub before: &'a P,
    pub after: &'a P,
    pub cx: Context<'a, P>,
    pub language: Language,
}

/// The views of a node's state.
pub trait OverlayTables: Overlay {
    /// Summarizes the node's state.
    fn summary(&self, cx: Context<'_, Self>, language: Language) -> ProcessSummary;

    /// Returns the node's pointers, claim, mark and tables. `key` is that of the latest lookup.
    fn view(&self, scene: &Scene<'_, Self>, key: Option<Id>) -> PeerView;

    /// Names each entry among the [neighbours](Overlay::neighbours) that has changed since `before`,
    /// and its new value.
    fn changed_entries(&self, _before: &Self, _: Context<'_, Self>, _: Language) -> Vec<String> {
        Vec::new()
    }

    /// Returns the number of slices and of units per slice, if the ring is divided.
    fn hierarchy(_: &Setup<Self>) -> Option<(u32, u32)> {
        None
    }
}

/// The reasons for the hops of lookups.
pub trait OverlayRouting: Overlay {
    /// Explains why the node has just sent a request for `key` to `to`.
    fn explain_hop(&self, scene: &Scene<'_, Self>, key: Id, to: Node) -> Option<RoutingChoice>;
}

/// The reasons for all other steps.
pub trait OverlaySteps: Overlay {
    /// Says why a node acted as it did. The hops of lookups are left to
    /// [`OverlayRouting::explain_hop`].
    fn explain_step(_: &PeerTransition<'_, Self>) -> Vec<String> {
        Vec::new()
    }

    /// Returns a title for sending a message, if that is worth a stop in free play.
    fn milestone(
        _from: ProcessId,
        _to: ProcessId,
        _: &Self::Message,
        _: Language,
    ) -> Option<String> {
        None
    }
}

/// The names of an overlay's messages, timers and outputs, which complete its presentation.
pub trait OverlayText: OverlayTables + OverlayRouting + OverlaySteps {
    /// Returns the index of a message's kind in [`Overlay::ABOUT`].
    fn kind_of(message: &Self::Message) -> usize;

    /// Describes a message's content in a few words.
    fn describe_message(message: &Self::Message, language: Language) -> String;

    /// Returns the most important field of a message, for its label.
    fn message_detail(_: &Self::Message, _: Language) -> Option<String> {
        None
    }

    fn timer_title(_: Self::Timer) -> Phrase {
        phrase!("timer", "定时器")
    }

    /// Describes an output as a predicate, such as `stores 7`, or returns `None` to hide it.
    fn describe_output(_: &Self::Output, _: Language) -> Option<String> {
        None
    }
}

/// Creates the cell of a table entry, with a correction if it is not the `correct` one.
pub fn entry_cell(actual: Option<Node>, correct: Option<Node>, is_used: bool) -> PeerCell {
    let cell = actual.map_or_else(|| PeerCell::text(names(None)), PeerCell::node);
    PeerCell { is_used, correction: (actual != correct).then(|| names(correct)), ..cell }
}
