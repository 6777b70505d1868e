//! Finds what a fault does to a replicated service on the way, which its final state may not show.

use crate::outcome::{MAX_PROCESS_STEPS, Overwrite};
use crate::run::{Cursor, Run, Tenure};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::words::Language;
use std::sync::Arc;

#[derive(Default)]
pub(super) struct Turns {
    /// The leader before the first fault.
    pub old_leader: Option<ProcessId>,
    /// The leader at the end, if another led before.
    pub leader: Option<Tenure>,
    /// The first command that the old leader loses, or else that any replica does.
    pub overwrite: Option<Overwrite>,
}

impl Turns {
    /// Follows `run` from `now` to its current step.
    pub fn find(mut now: Cursor, run: &Run, language: Language) -> Self {
        if !now.goal.replaces_leaders() {
            return Self::default();
        }
        now.scenario = Arc::new(run.scenario().clone());
        let overwrite = Overwrite::find(run, now.clone(), run.current_step(), None, language);

        let end = run.current_step().min(now.step() + MAX_PROCESS_STEPS / now.scenario.processes);
        let mut leader = now.leader();
        let old_leader = leader.map(|old| old.process);
        let mut takeover = None;
        while now.step() < end && now.advance() {
            let is_newer = |new: &Tenure| leader.is_none_or(|old| new.epoch > old.epoch);
            if let Some(new) = now.leader().filter(is_newer)
                && leader.replace(new).is_some_and(|old| old.process != new.process)
            {
                takeover = Some(new);
            }
        }

        let last = Cursor::here(run).leader().map(|last| last.process);
        Self { old_leader, leader: takeover.filter(|new| Some(new.process) == last), overwrite }
    }
}
