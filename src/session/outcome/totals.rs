//! Counts that depend on every step of a run so far.

use super::overwrite::{logs, replaced_entries};
use crate::run::{Cursor, Run};
use bivalent_engine::run::ProtocolText;
use bivalent_engine::sim::ProcessId;
use bivalent_wire::RoleKind;
use bivalent_wire::words::Language;

/// True if a process leads, by its protocol's roles or by its program's `leader: show`.
fn is_shown_as_leader(now: &Cursor, p: ProcessId) -> bool {
    let process = &now.engine().configuration().state_of(p).process;
    let shown = now.protocol().appearance(process, Language::English).role;
    now.leads(p) || shown.is_some_and(|role| role.kind == RoleKind::Leader)
}

/// Returns the most running processes that have led at once, up to the current step.
pub fn most_leaders(run: &Run) -> u32 {
    let mut most = 0;
    visit_steps(run, |now| {
        most = most.max(now.running().iter().filter(|p| is_shown_as_leader(now, *p)).count());
    });
    most as u32
}

/// Returns the number of times that a replica has replaced a command in its log by another
/// entry, up to the current step.
pub fn overwritten_entries(run: &Run) -> u32 {
    let (mut count, mut before) = (0, None);
    visit_steps(run, |now| {
        let after = logs(now, Language::English);
        if let (Some(old), Some(new)) = (&before, &after) {
            count += replaced_entries(old, new, now).count();
        }
        before = after;
    });
    count as u32
}

fn visit_steps(run: &Run, mut visit: impl FnMut(&Cursor)) {
    let end = Cursor::here(run);
    let mut now = Cursor::at(run, 0).following(&end);
    visit(&now);
    while now.step() < end.step() && now.advance() {
        visit(&now);
    }
}
