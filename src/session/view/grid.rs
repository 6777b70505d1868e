//! Completes the protocol's grid with the processes' names, roles and statuses.

use crate::describe::role;
use bivalent_engine::run::{ProtocolText, TimeMachine};
use bivalent_engine::sim::ProcessId;
use bivalent_protocols::AnyProtocol;
use bivalent_wire::words::Language;
use bivalent_wire::{GridView, RoleKind};

/// The number of latest steps from which a grid is made.
const GRID_STEPS: u32 = 2000;

/// The number of cells beyond which the oldest groups of a grid are left out.
const GRID_CELLS: usize = 400;

/// Returns the protocol's grid at the current step, with the name and status of each process.
pub(super) fn grid(machine: &TimeMachine<AnyProtocol>, language: Language) -> Option<GridView> {
    let (protocol, all) = (machine.protocol(), machine.engine().configuration());
    let numbers = machine.step().saturating_sub(GRID_STEPS)..=machine.step();
    let steps = || numbers.flat_map(|number| machine.log().reactions(number)).collect();
    let mut grid = protocol.grid(steps, machine.engine(), language)?;
    grid.keep_latest(GRID_CELLS);
    for row in &mut grid.rows {
        let p = ProcessId(row.process);
        let role = role(protocol, machine.engine(), p, language);
        row.name = p.to_string();
        row.status = all.state_of(p).status;
        row.byzantine = all.state_of(p).byzantine.is_some();
        row.leads = role.as_ref().is_some_and(|role| role.kind == RoleKind::Leader);
        row.about.splice(0..0, role.map(|role| role.title));
    }
    Some(grid)
}
