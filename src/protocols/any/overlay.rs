//! The adapter that asks a typed overlay about a type-erased run.

use super::{Downcast, TypedState, downcast_step};
use crate::{AnyMessage, AnyOutput, AnyProcess};
use bivalent_engine::run::{IdSpace, KeyRef, OverlayEvent, OverlayQueries, ProtocolText, Step};
use bivalent_engine::sim::{GlobalState, ProcessId, ProcessSet};
use bivalent_wire::overlays::identifiers::IdSpaceView;
use bivalent_wire::overlays::routing::{JoinView, RoutingChoice, SpreadView};
use bivalent_wire::words::Language;

type State<'a> = &'a dyn GlobalState<AnyProcess>;

/// Wraps a protocol that is an overlay.
pub struct ErasedOverlay<T>(pub T);

impl<T: ProtocolText> ErasedOverlay<T> {
    fn typed(&self) -> &'static dyn OverlayQueries<T::Process> {
        self.0.overlay().expect("only an overlay is wrapped")
    }
}

impl<T: ProtocolText> OverlayQueries<AnyProcess> for ErasedOverlay<T>
where
    AnyProcess: Downcast<T::Process>,
{
    fn view(
        &self,
        space: &IdSpace,
        all: State<'_>,
        key: Option<u32>,
        language: Language,
    ) -> IdSpaceView {
        self.typed().view(space, &TypedState(all), key, language)
    }

    fn explain_hop(
        &self,
        all: State<'_>,
        hop: (ProcessId, ProcessId),
        key: u32,
        language: Language,
    ) -> Option<RoutingChoice> {
        self.typed().explain_hop(&TypedState(all), hop, key, language)
    }

    fn joiner(&self, message: &AnyMessage) -> Option<ProcessId> {
        self.typed().joiner(AnyProcess::message(message))
    }

    fn routed_join(
        &self,
        steps: Vec<Step<'_, AnyProcess>>,
        all: State<'_>,
        language: Language,
    ) -> Option<JoinView> {
        let steps = steps.iter().map(downcast_step).collect();
        self.typed().routed_join(steps, &TypedState(all), language)
    }

    fn spread<'a>(
        &self,
        steps: &dyn Fn() -> Vec<Step<'a, AnyProcess>>,
        all: State<'_>,
        language: Language,
    ) -> Option<SpreadView> {
        let steps = || steps().iter().map(downcast_step).collect();
        self.typed().spread(&steps, &TypedState(all), language)
    }

    fn lookup_key(&self, message: &AnyMessage) -> Option<KeyRef> {
        self.typed().lookup_key(AnyProcess::message(message))
    }

    fn lookup_origin(&self, message: &AnyMessage) -> Option<ProcessId> {
        self.typed().lookup_origin(AnyProcess::message(message))
    }

    fn event(&self, output: &AnyOutput) -> Option<OverlayEvent> {
        self.typed().event(AnyProcess::output(output))
    }

    fn is_lookup_active(&self, space: &IdSpace, all: State<'_>, key: u32) -> bool {
        self.typed().is_lookup_active(space, &TypedState(all), key)
    }

    fn neighbours(&self, process: &AnyProcess) -> Vec<ProcessId> {
        self.typed().neighbours(AnyProcess::process(process))
    }

    fn changed_entries(
        &self,
        p: ProcessId,
        before: State<'_>,
        now: State<'_>,
        language: Language,
    ) -> Vec<String> {
        self.typed().changed_entries(p, &TypedState(before), &TypedState(now), language)
    }

    fn key_owner(&self, space: &IdSpace, key: u32, members: ProcessSet) -> Option<ProcessId> {
        self.typed().key_owner(space, key, members)
    }
}
