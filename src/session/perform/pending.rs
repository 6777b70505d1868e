//! The parts of the outcome that actions use, in their simplest form.

use crate::OpenRun;
use bivalent_engine::run::Intervention;
use bivalent_wire::Outcome;
use bivalent_wire::words::Language;

impl OpenRun {
    pub(crate) fn outcome(&self, _: Language) -> Option<Outcome> {
        None
    }

    pub(crate) fn outcome_requests(&self) -> Vec<Intervention> {
        Vec::new()
    }

    pub(crate) fn outcome_action_step(&self) -> Option<u32> {
        None
    }

    pub(crate) fn is_settled(&self) -> bool {
        self.tree.current_run().is_over()
    }

    pub(crate) fn decides_once(&self) -> bool {
        self.tree.current_run().verdict_timelines().any(|(name, _)| name == "integrity")
    }
}
