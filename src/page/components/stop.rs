//! The lettered marker of a stop.

use bivalent_wire::{RunView, StopKind};
use yew::prelude::*;

/// Returns the classes of the marker of the stop with this index.
pub fn stop_class(view: &RunView, index: usize) -> Classes {
    let script = &view.script;
    let current = script.current_stop(view.step);
    let is_cause = script.stops.get(index).is_some_and(|stop| stop.kind == StopKind::Cause);
    classes!(
        "stop",
        is_cause.then_some("cause"),
        (Some(index) == current).then_some("now"),
        (Some(index) < current).then_some("past")
    )
}
