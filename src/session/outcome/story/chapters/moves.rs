//! Divides a run into its moves, each with the steps that follow it.

use crate::OpenRun;
use crate::outcome::attempt::Attempt;
use crate::outcome::repair::Maintenance;
use crate::perform::is_request;
use crate::upkeep::asked_to_maintain;
use crate::view::screen::ActionKinds;
use bivalent_engine::run::Intervention;
use std::ops::Range;

/// The number of latest moves that have chapters.
const MAX_MOVES: usize = 4;

/// The number of latest groups of interventions among which those moves are sought.
const MAX_GROUPS: usize = 3 * MAX_MOVES;

/// The number of steps after a move in which its chapters are sought.
pub(super) const MAX_STEPS: u32 = 1000;

/// Returns the steps from each of the latest moves to the next one. The last move is at step
/// `acted_at`, and has its result at step `result`. A run without moves counts from its start.
pub(super) fn aftermaths(run: &OpenRun, acted_at: u32, result: u32) -> Vec<Range<u32>> {
    let mut starts = first_steps(run, acted_at);
    starts.drain(..starts.len().saturating_sub(MAX_MOVES));
    if starts.is_empty() {
        starts.push(0);
    }

    let ends = starts.iter().skip(1).chain([&result]);
    starts.iter().zip(ends).map(|(&start, &end)| start..end.min(start + MAX_STEPS)).collect()
}

/// Returns the first step of each move. Adjacent interventions are one move.
fn first_steps(run: &OpenRun, acted_at: u32) -> Vec<u32> {
    let all = &run.scenario().interventions;
    let (kinds, goal) = (ActionKinds::of(all), run.goal());
    let is_wave = |done: &Intervention| {
        run.repairs_itself() && asked_to_maintain(&done.action, goal).is_some()
    };

    let past = all.iter().take_while(|done| done.step <= acted_at);
    let acts: Vec<_> = past.filter(|done| kinds.get(done).is_some() && !is_wave(done)).collect();
    let groups: Vec<_> = acts.chunk_by(|one, next| one.step + 1 == next.step).collect();

    let mut moves: Vec<&[&Intervention]> = Vec::new();
    for &group in &groups[groups.len().saturating_sub(MAX_GROUPS)..] {
        // A link does not record which requests were added for its author, but a trial adds them again.
        let is_last = group[group.len() - 1].step == acted_at;
        let may_be_added = !is_last && group.iter().all(|done| is_request(&done.action));
        let is_added = may_be_added
            && moves
                .last()
                .is_some_and(|previous| adds(run, previous[previous.len() - 1].step, group));
        if !is_added {
            moves.push(group);
        }
    }
    moves.iter().map(|group| group[0].step).collect()
}

/// True if the trial of the move that ends at `step` makes these requests.
fn adds(run: &OpenRun, step: u32, requests: &[&Intervention]) -> bool {
    let all = &run.scenario().interventions;
    let until_move = &all[..all.partition_point(|done| done.step <= step)];

    Attempt::new(run, until_move, Maintenance::of(run), 0).is_some_and(|attempt| {
        let made = &attempt.trial.cursor.scenario.interventions;
        requests.iter().all(|request| made.contains(request))
    })
}
