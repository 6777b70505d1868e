//! Finds the moment or the lie with which an action exposes a rule that is switched off.

use super::earlier;
use super::request::Request;
use super::trial::{Trial, budget};
use crate::run::{Cursor, Run};
use bivalent_engine::sim::{Action, Process};

/// The actions that take the place of a run's last ones.
pub(crate) struct Variant {
    /// The step that the actions follow.
    pub after: u32,
    pub actions: Vec<Action>,
}

/// Returns a replacement for `actions`, the run's last, that violates a property. `None` if the
/// algorithm has all its rules, or if the actions do so as they are.
pub(crate) fn violating_variant(run: &Run, actions: &[Action]) -> Option<Variant> {
    let all = &run.scenario().interventions;
    let (others, own) = all.split_at(all.len().checked_sub(actions.len())?);
    let (first, last) = (own.first()?, actions.last()?);
    let is_one_gesture = own.iter().map(|done| &done.action).eq(actions)
        && own.iter().zip(first.step..).all(|(done, step)| done.step == step);
    let has_variants = run.decides_once() || matches!(last, Action::SetBehaviour(..));
    if !has_variants || !lacks_rule(run) || !is_one_gesture || last.is_repair() {
        return None;
    }

    let before = Cursor::at(run, first.step - 1);
    if violates(&before, actions) {
        return None;
    }

    if let Action::SetBehaviour(group, _) = last {
        let liar = &before.engine().configuration().state_of(*group.first()?).process;
        let lie = |name: &&str| vec![Action::SetBehaviour(group.clone(), (*name).to_owned())];
        let actions = liar.behaviours().iter().map(lie).find(|lie| violates(&before, lie))?;
        return Some(Variant { after: before.step(), actions });
    }

    let mut now = Cursor::at(run, others.last().map_or(0, |previous| previous.step));
    let after = earlier::find(now.clone(), actions)?;
    now.seek(after);
    violates(&now, actions).then(|| Variant { after, actions: actions.to_vec() })
}

/// True if the algorithm is wrong as it is, has an injected bug, or has quorums that need not
/// overlap.
fn lacks_rule(run: &Run) -> bool {
    let goal = run.goal();
    let has_small_quorums = goal.quorum.is_some_and(|it| 2 * it.size <= it.servers.len());
    goal.is_naive || has_small_quorums || run.scenario().settings.has_bug()
}

fn violates(before: &Cursor, actions: &[Action]) -> bool {
    let Some((after, last)) = before.after(actions).zip(actions.last()) else { return false };
    let request = Request::testing(last, before, &after);
    Trial::run(&after, request, budget(after.scenario.processes)).watched().is_violated
}
