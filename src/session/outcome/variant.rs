//! Finds the moment or the lie with which an action exposes a rule that is switched off.

use super::cursor::Cursor;
use super::earlier;
use super::request::Request;
use super::trial::{Trial, budget};
use crate::OpenRun;
use bivalent_engine::run::Intervention;
use bivalent_engine::sim::{Action, Process};
use std::slice;

impl OpenRun {
    /// Returns a replacement for `action`, the run's last, that violates a property. `None` if the
    /// algorithm has all its rules, or if the action does so as it is.
    pub(crate) fn violating_variant(&self, action: &Action) -> Option<Intervention> {
        let (last, others) = self.scenario().interventions.split_last()?;
        let has_variants = self.decides_once() || matches!(action, Action::SetBehaviour(..));
        if !has_variants || !self.lacks_rule() || last.action != *action || action.is_repair() {
            return None;
        }

        let before = Cursor::at(self, last.step - 1);
        if violates(&before, action) {
            return None;
        }

        if let Action::SetBehaviour(group, _) = action {
            let liar = &before.engine().configuration().state_of(*group.first()?).process;
            let lie = |name: &&str| Action::SetBehaviour(group.clone(), (*name).to_owned());
            let action = liar.behaviours().iter().map(lie).find(|lie| violates(&before, lie))?;
            return Some(Intervention { step: last.step, action });
        }

        let mut now = Cursor::at(self, others.last().map_or(0, |previous| previous.step));
        let step = earlier::find(now.clone(), slice::from_ref(action))?;
        now.seek(step);
        violates(&now, action).then(|| Intervention { step: step + 1, action: action.clone() })
    }

    /// True if the run has an injected bug, or quorums that need not overlap.
    fn lacks_rule(&self) -> bool {
        let has_small_quorums =
            self.goal().quorum.is_some_and(|it| 2 * it.size <= it.servers.len());
        has_small_quorums || self.scenario().settings.has_bug()
    }
}

fn violates(before: &Cursor, action: &Action) -> bool {
    let Some(after) = before.after(slice::from_ref(action)) else { return false };
    let request = Request::testing(action, before, &after);
    Trial::run(&after, request, budget(after.scenario.processes)).watched().is_violated
}
