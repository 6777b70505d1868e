//! The questions that the session asks a small overlay about its nodes, messages and outputs.

use super::identifiers::{IdSpace, KeyRef, OverlayEvent};
use super::step::Step;
use crate::sim::{GlobalState, Process, ProcessId, ProcessSet};
use bivalent_wire::overlays::identifiers::IdSpaceView;
use bivalent_wire::overlays::routing::{JoinView, RoutingChoice, SpreadView};
use bivalent_wire::words::Language;

/// The tables, lookups and joins of an overlay whose nodes are the processes `P`.
pub trait OverlayQueries<P: Process> {
    /// Describes the nodes. `key` is that of the latest lookup. The session fills in the format,
    /// the shape, the identifiers and the lookup.
    fn view(
        &self,
        space: &IdSpace,
        all: &dyn GlobalState<P>,
        key: Option<u32>,
        language: Language,
    ) -> IdSpaceView;

    /// Explains a hop of a lookup, given as (from, to), in the state after it was sent.
    fn explain_hop(
        &self,
        all: &dyn GlobalState<P>,
        hop: (ProcessId, ProcessId),
        key: u32,
        language: Language,
    ) -> Option<RoutingChoice>;

    /// Returns the new node if this message is a hop of a join that is routed like a lookup.
    fn joiner(&self, message: &P::Message) -> Option<ProcessId>;

    /// Describes such a join from the new node's steps since its request. The session fills in the
    /// route.
    fn routed_join(
        &self,
        steps: Vec<Step<'_, P>>,
        all: &dyn GlobalState<P>,
        language: Language,
    ) -> Option<JoinView>;

    /// Describes the spread of a membership event. `steps` collects the latest steps, oldest first.
    fn spread<'a>(
        &self,
        steps: &dyn Fn() -> Vec<Step<'a, P>>,
        all: &dyn GlobalState<P>,
        language: Language,
    ) -> Option<SpreadView>;

    /// Returns the key if this message is a hop of a lookup: a request, and not a reply.
    fn lookup_key(&self, message: &P::Message) -> Option<KeyRef>;

    /// Returns the node that started the lookup of such a hop. `None` stands for the hop's sender.
    fn lookup_origin(&self, message: &P::Message) -> Option<ProcessId>;

    /// Returns what an output means for the membership or the lookups.
    fn event(&self, output: &P::Output) -> Option<OverlayEvent>;

    /// True if a message or a running node is still working on a lookup of `key`.
    fn is_lookup_active(&self, space: &IdSpace, all: &dyn GlobalState<P>, key: u32) -> bool;

    /// Returns the nodes that a node knows from its leaf set, its successor list and predecessor,
    /// or its membership table.
    fn neighbours(&self, process: &P) -> Vec<ProcessId>;

    /// Names each entry among the neighbours of `p` that differs between two states, and its new value.
    fn changed_entries(
        &self,
        p: ProcessId,
        before: &dyn GlobalState<P>,
        now: &dyn GlobalState<P>,
        language: Language,
    ) -> Vec<String>;

    /// Returns the one of the `members` that should own a key.
    fn key_owner(&self, space: &IdSpace, key: u32, members: ProcessSet) -> Option<ProcessId>;
}
