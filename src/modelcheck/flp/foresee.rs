//! Estimates the valence of the current state of a simulation: which values can still be decided.

use super::{actions_to_pause_only, run_to_critical_step, suggest_silent_process};
use bivalent_engine::run::{Protocol, format_actions};
use bivalent_session::{OpenRun, fair_rounds, process_summaries, recent_events};
use bivalent_wire::words::Language;
use bivalent_wire::{ContinuationView, ValenceView};

/// The maximum number of processes for which the valence is estimated. With more it is too slow to
/// compute at every step.
const MAX_PROCESSES: u32 = 9;

/// The number of further critical steps (steps that fix the decision) examined when suggesting how
/// to keep a run undecided.
const LOOKAHEAD: u32 = 1;

pub(super) fn has_decided(run: &OpenRun) -> bool {
    let configuration = run.tree().current_run().engine().configuration();
    let summaries = process_summaries(run.protocol(), configuration, Language::English);
    summaries.iter().any(|summary| summary.decided.is_some())
}

/// Estimates the valence: the value decided for each choice of a process to pause from now on. With
/// `advise`, also suggests a choice that keeps the run undecided.
pub fn estimate_valence(run: &OpenRun, advise: bool) -> ValenceView {
    let protocol = run.protocol();
    let engine = run.tree().current_run().engine();
    let processes = engine.configuration().process_count();
    let events = recent_events(run, u32::MAX, Language::English);
    let rounds = fair_rounds(processes, &events);
    if has_decided(run) || processes > MAX_PROCESSES {
        return ValenceView { rounds, until: engine.step_count(), ..ValenceView::default() };
    }
    let future = |future: super::PredictedDecision| {
        let acts = actions_to_pause_only(engine, future.silent);
        ContinuationView {
            silent: future.silent.map(|p| p.0),
            value: future.value.map(|value| value.0),
            act: (!acts.is_empty()).then(|| format_actions(&acts)),
        }
    };
    let futures: Vec<ContinuationView> =
        super::Valence::estimate(protocol, engine).0.into_iter().map(future).collect();
    let found = advise.then(|| suggest_silent_process(protocol, engine, LOOKAHEAD)).flatten();
    let advice = found.and_then(|silent| {
        let index = futures.iter().position(|future| future.silent == silent.map(|p| p.0))?;
        u32::try_from(index).ok()
    });
    let mut run = engine.clone();
    run_to_critical_step(protocol, &mut run);
    ValenceView {
        futures,
        rounds,
        until: run.step_count(),
        is_answer: protocol.info().is_store,
        advice,
    }
}
