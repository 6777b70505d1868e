//! The identifier space of a small overlay.

use bivalent_wire::RunView;
use bivalent_wire::overlays::identifiers::IdSpaceView;

/// Returns the identifier space of a run, if it has one.
pub fn id_space_of(view: &RunView) -> Option<&IdSpaceView> {
    view.overlay.as_ref()
}

/// Returns the numbers of the slice and the unit in which a node lies. Both start at 1.
pub fn slice_and_unit(space: &IdSpaceView, (slices, units): (u32, u32), node: u32) -> (u32, u32) {
    let id = u64::from(space.nodes[node as usize].id);
    let index = ((id * u64::from(slices * units)) >> space.format.bits) as u32;
    (index / units + 1, index % units + 1)
}
