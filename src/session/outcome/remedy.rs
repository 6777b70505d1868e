//! Searches for the repairs of standing faults that let a stuck run go on.

use super::request::Request;
use super::trial::{Trial, budget};
use crate::actions::{network_repairs, process_repairs};
use crate::run::Cursor;
use bivalent_engine::run::Purpose;
use bivalent_engine::sim::{Action, HONEST_BEHAVIOUR, ProcessSet, Schedule};
use bivalent_wire::compact::CompactSort;

/// The maximum number of parts of a remedy. Each costs a trial.
const MAX_PARTS: usize = 16;

/// Returns actions that serve all who wait in `stuck` if applied `now`, and of which none is needless.
pub(super) fn find(now: &Cursor, stuck: &Trial) -> Option<Vec<Action>> {
    let (engine, waiting) = (now.engine(), stuck.waiting());
    let byzantine = now.processes(|state| state.behaviour().is_some());
    let mut repairs = network_repairs(engine);
    repairs.extend((!engine.is_timed()).then_some(Action::SetSchedule(Schedule::Timed)));
    // The last parts are the first to be left out, so a process that needs only a restart is kept.
    let mut restarts = process_repairs(engine, None);
    restarts.compact_sort_by_key(|repair| other_faults(now, repair));
    repairs.extend(restarts);
    repairs.extend(
        byzantine.iter().map(|p| Action::SetBehaviour(vec![p], HONEST_BEHAVIOUR.to_owned())),
    );

    let first: ProcessSet = waiting.iter().take(1).collect();
    let asked = match now.goal.purpose {
        Purpose::Lookup => vec![first],
        Purpose::Decision => vec![first, now.running()],
        _ => Vec::new(),
    };
    let mut candidates = vec![repairs.clone()];
    for group in asked {
        let requests = group.iter().filter_map(|p| stuck.request.action(now, p));
        candidates.push(repairs.iter().cloned().chain(requests).collect());
    }
    candidates.dedup();
    let helps =
        |parts: &[Action]| try_out(now, parts, stuck).is_some_and(|trial| serves(&trial, waiting));
    let mut parts =
        candidates.into_iter().find(|parts| parts.len() <= MAX_PARTS && helps(parts))?;
    let without = |parts: &[Action], index: usize| [&parts[..index], &parts[index + 1..]].concat();
    loop {
        let count = parts.len();
        for index in (0..count).rev() {
            let fewer = without(&parts, index);
            if helps(&fewer) {
                parts = fewer;
            }
        }
        if parts.len() == count {
            return works(now, &parts, stuck).then_some(parts);
        }
    }
}

/// Counts the faults that a process still has after `repair` has revived it.
fn other_faults(now: &Cursor, repair: &Action) -> usize {
    let (Action::Recover(p, _) | Action::Resume(p)) = *repair else { return 0 };
    let network = now.engine().network();
    let cuts = network.cuts.iter().filter(|(from, to)| *from == p || *to == p).count();
    let is_byzantine = now.engine().configuration().state_of(p).behaviour().is_some();
    cuts + usize::from(network.lags.contains_key(&p)) + usize::from(is_byzantine)
}

/// True if the actions serve all who wait in `stuck`, and no property fails afterwards.
pub(super) fn works(now: &Cursor, parts: &[Action], stuck: &Trial) -> bool {
    let Some(trial) = try_out(now, parts, stuck).map(Trial::watched) else { return false };
    serves(&trial, stuck.waiting()) && trial.cursor.unpromised_failure_since(now).is_none()
}

fn try_out(now: &Cursor, parts: &[Action], stuck: &Trial) -> Option<Trial> {
    let (last, earlier) = parts.split_last()?;
    let before = now.after(earlier)?;
    let after = before.after(std::slice::from_ref(last))?;
    let request = Request::testing(last, &before, &after).giving_values(stuck.request.gives_values);
    Some(Trial::run(&after, request, budget(now.scenario.processes)))
}

fn serves(trial: &Trial, waiting: ProcessSet) -> bool {
    let end = &trial.cursor;
    // A restarted process may stay undecided, since it was not among those who waited.
    let have_decided = end.goal.purpose.decides_once()
        && !waiting.is_empty()
        && waiting.iter().all(|p| end.decision(p).is_some());
    let are_running = waiting.without(end.running()).is_empty();
    !trial.is_violated && are_running && (trial.served_at.is_some() || have_decided)
}
