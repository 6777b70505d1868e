//! Tests the claims behind verdicts: a message that a process waits for must let it progress, and a
//! value that is claimed to be fixed must stay fixed under faults.

use super::interventions::{RequestSpecs, changes_fault_model};
use super::liveness::{apply_if_possible, heal_all, recover_all, with_single_monitor};
use super::safety::decision;
use super::{Budget, CheckAborted, FalseClaim, State, interventions};
use bivalent_engine::check::{Value, VerdictClaim, VerdictStatus};
use bivalent_engine::sim::{
    Action, HONEST_BEHAVIOUR, KeyedRng, LinkQuality, MessageId, ProcessId, ProcessSet,
    ProcessStatus, RecoveredState, RngStream, digest_of,
};
use std::collections::BTreeSet;

/// The number of possible futures simulated to test each claim of a monitor. Each runs for `STEPS`
/// steps.
const CONTINUATIONS: u32 = 20;
const STEPS: u32 = 300;
/// The number of steps in the first simulated future of a claim, which is long enough for timeouts
/// to back off.
const FIRST_CONTINUATION_STEPS: u32 = 10_000;
/// The interval, in steps, at which crashed processes are recovered.
const RECOVERY_INTERVAL: u32 = 30;
/// The number of random actions injected in each future that tests whether a value stays fixed.
const INTERVENTIONS: u32 = 12;

/// Tries to refute the monitors' current claims about the future.
pub fn check_claims(
    now: &State,
    inputs: RequestSpecs,
    budget: &Budget<'_>,
) -> Result<(), CheckAborted> {
    for monitor in now.monitors() {
        let property = monitor.name();
        for claim in monitor.claims(now.engine()) {
            let Some(start) = with_single_monitor(now, property) else { continue };
            let flaw = match claim {
                VerdictClaim::Awaits { who, from, .. } => {
                    refute_awaits(&start, claim, who, from, inputs, budget)?
                }
                VerdictClaim::Retries { who } => {
                    is_idle(&start, who).then(|| format!("{who} does nothing by itself"))
                }
                VerdictClaim::Stuck { who } => refute_stuck(&start, who, budget)?,
                VerdictClaim::ValueLocked { value } => refute_binds(&start, value, inputs, budget)?,
            };
            if let Some(flaw) = flaw {
                let description = format!("{property} says {claim:?}, but {flaw}");
                return Err(FalseClaim { claim: "a reason", description }.into());
            }
        }
    }
    Ok(())
}

/// Refutes the claim that `who` waits for `from`, if messages from them arrive but never end the
/// wait.
fn refute_awaits(
    start: &State,
    claim: VerdictClaim,
    who: ProcessId,
    from: ProcessSet,
    inputs: RequestSpecs,
    budget: &Budget<'_>,
) -> Result<Option<String>, CheckAborted> {
    let is_still_claimed = |run_state: &State| {
        let monitors = run_state.monitors().iter();
        monitors.flat_map(|monitor| monitor.claims(run_state.engine())).any(|other| other == claim)
    };
    // With an injected bug, only messages without effect may ever arrive. That does not refute the
    // claim.
    let mut had_effect = false;
    let state = |run_state: &State| digest_of(run_state.engine().configuration().state_of(who));
    for continuation in 0..CONTINUATIONS {
        let mut run_state = start.clone();
        heal_all(&mut run_state);
        // With an injected bug, the awaited message may have to arrive twice.
        if continuation % 2 == 1 {
            let duplicating = LinkQuality { duplicate: 1000, ..LinkQuality::default() };
            apply_if_possible(&mut run_state, &Action::SetLink(None, duplicating));
        }
        if continuation > 0 {
            run_state = run_state.with_random_schedule(continuation.into());
        }
        let mut rng = KeyedRng::keyed(continuation.into(), RngStream::Workload, 9, 0);
        // Short timeouts must double many times first, so the first continuation is long and keeps
        // the timed schedule.
        let steps = if continuation == 0 { FIRST_CONTINUATION_STEPS } else { STEPS };
        budget.spend(steps)?;
        let mut multiplied = BTreeSet::new();
        for step in 0..steps {
            // Crashed processes recover and Byzantine ones turn honest, so that they can send the
            // awaited messages.
            if step % RECOVERY_INTERVAL == 0 {
                recover_all(&mut run_state);
                make_all_honest(&mut run_state);
            }
            if continuation % 4 == 2 {
                multiply_messages(&mut run_state, &mut multiplied);
            }
            // If the wait has ended for any reason, the claim is not refuted.
            if !is_still_claimed(&run_state) {
                return Ok(None);
            }
            let in_transit = run_state.engine().configuration().buffer.iter().map(|(_, it)| it);
            let news = in_transit.filter(|it| it.to == who && from.contains(it.id.from));
            match news.map(|it| it.id).min() {
                Some(id) if run_state.engine().check_action(&Action::Deliver(id)).is_ok() => {
                    let before = (!had_effect).then(|| state(&run_state));
                    run_state.intervene(Action::Deliver(id));
                    had_effect |= before.is_some_and(|before| state(&run_state) != before);
                }
                _ if run_state.step() => {}
                // Some processes wait until a client request arrives.
                _ => {
                    let p = rng.below(run_state.engine().configuration().process_count());
                    let Some(request) = interventions::random_request(inputs, p, &mut rng) else {
                        break;
                    };
                    apply_if_possible(&mut run_state, &request);
                }
            }
        }
    }
    Ok(had_effect.then(|| format!("no message of {from:?} brings {who} further")))
}

/// Makes a quorum of copies of each new message between running processes, which is what a minority
/// needs if an injected bug counts duplicates. `done` holds the messages that have their copies.
fn multiply_messages(run_state: &mut State, done: &mut BTreeSet<MessageId>) {
    let configuration = run_state.engine().configuration();
    let is_up = |p: ProcessId| configuration.state_of(p).status == ProcessStatus::Up;
    let n = configuration.process_count();
    let running = configuration.process_ids().filter(|p| is_up(*p)).count() as u32;
    let messages = configuration.buffer.iter().map(|(_, it)| it);
    let new = messages.filter(|it| 2 * running <= n && it.id.copy == 0 && is_up(it.to));
    let new: Vec<MessageId> = new.map(|it| it.id).filter(|id| done.insert(*id)).collect();
    for id in new {
        (0..n / 2 / running).for_each(|_| apply_if_possible(run_state, &Action::Duplicate(id)));
    }
}

/// Makes all Byzantine processes follow the protocol again.
fn make_all_honest(run_state: &mut State) {
    let configuration = run_state.engine().configuration();
    let is_byzantine = |p: &ProcessId| configuration.state_of(*p).behaviour().is_some();
    let byzantine: Vec<ProcessId> = configuration.process_ids().filter(is_byzantine).collect();
    byzantine.iter().for_each(|p| {
        apply_if_possible(run_state, &Action::SetBehaviour(vec![*p], HONEST_BEHAVIOUR.to_owned()))
    });
}

/// True if a process has no timer and its state does not change within `STEPS` steps.
fn is_idle(start: &State, who: ProcessId) -> bool {
    let state = |run_state: &State| digest_of(run_state.engine().configuration().state_of(who));
    let mut run_state = start.clone();
    let before = state(start);
    let has_timer = !start.engine().configuration().state_of(who).timers.is_empty();
    !has_timer && !(0..STEPS).any(|_| run_state.step() && state(&run_state) != before)
}

/// Disproves the claim that process `who` is stuck, if it finishes unaided under some random
/// schedule.
fn refute_stuck(
    start: &State,
    who: ProcessId,
    budget: &Budget<'_>,
) -> Result<Option<String>, CheckAborted> {
    let is_awaited = |run_state: &State| {
        let monitors = run_state.monitors().iter();
        // The claim does not cover a process that crashes meanwhile.
        run_state.engine().configuration().state_of(who).status != ProcessStatus::Up
            || monitors.clone().any(|it| it.status(run_state.engine()) == VerdictStatus::Impossible)
            || monitors.flat_map(|it| it.claims(run_state.engine())).any(|claim| match claim {
                VerdictClaim::Awaits { who: p, .. }
                | VerdictClaim::Retries { who: p }
                | VerdictClaim::Stuck { who: p } => p == who,
                VerdictClaim::ValueLocked { .. } => false,
            })
    };
    for continuation in 0..CONTINUATIONS {
        budget.spend(STEPS)?;
        let mut run_state = start.with_random_schedule(continuation.into());
        let steps = (0..STEPS).take_while(|_| run_state.step()).count();
        if !is_awaited(&run_state) {
            return Ok(Some(format!("{who} gets there within {steps} steps")));
        }
    }
    Ok(None)
}

/// Disproves the claim that only `value` can be decided, if a process decides another value
/// although no disk is lost.
fn refute_binds(
    start: &State,
    value: Value,
    inputs: RequestSpecs,
    budget: &Budget<'_>,
) -> Result<Option<String>, CheckAborted> {
    let n = start.engine().configuration().process_count();
    let is_allowed = |it: &Action| {
        !changes_fault_model(it) && !matches!(it, Action::Forge(..) | Action::Recover(..))
    };
    for continuation in 0..CONTINUATIONS {
        budget.spend(STEPS)?;
        let mut rng = KeyedRng::keyed(continuation.into(), RngStream::Workload, 10, 0);
        let mut run_state = start.clone();
        for _ in 0..INTERVENTIONS {
            let intervention = interventions::random_possible_action(&run_state, inputs, &mut rng);
            if let Some(intervention) = intervention.filter(is_allowed) {
                apply_if_possible(&mut run_state, &intervention);
            }
            let recovery = Action::Recover(ProcessId(rng.below(n)), Some(RecoveredState::Stable));
            apply_if_possible(&mut run_state, &recovery);
            (0..rng.below(20)).for_each(|_| _ = run_state.step());
        }
        heal_all(&mut run_state);
        (0..STEPS).for_each(|_| _ = run_state.step());
        for p in run_state.engine().configuration().process_ids() {
            if let Some(other) = decision(&run_state, p).filter(|other| *other != value) {
                return Ok(Some(format!("{p} decides {other} on way {continuation}")));
            }
        }
    }
    Ok(None)
}
