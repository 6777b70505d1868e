//! The identifier space of a small overlay.

use bivalent_wire::RunView;
use bivalent_wire::overlays::identifiers::IdSpaceView;

/// Returns the identifier space of a run, if it has one.
pub fn id_space_of(view: &RunView) -> Option<&IdSpaceView> {
    view.overlay.as_ref()
}
