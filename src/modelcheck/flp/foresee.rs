//! The valence of an open run: which values can still be decided.

use super::{advice, go_on, silence};
use bivalent_engine::run::{Protocol, gesture};
use bivalent_session::{Session, events_of, fair_rounds, portraits};
use bivalent_wire::words::Language;
use bivalent_wire::{Future, Outlook};

/// The maximum number of processes for which the valence is estimated. With more it is too slow to
/// compute at every step.
const MOST_PROCESSES: u32 = 9;

/// The number of further critical steps that the suggestion for keeping a run undecided looks
/// ahead.
const AHEAD: u32 = 1;

pub(super) fn has_decided(run: &Session) -> bool {
    let configuration = run.tree().machine().engine().configuration();
    let portraits = portraits(run.protocol(), configuration, Language::English);
    portraits.iter().any(|portrait| portrait.decided.is_some())
}

/// Estimates the valence: the value decided for each choice of a process to pause from now on. With
/// `advise`, also suggests a choice that keeps the run undecided.
pub fn foresee(run: &Session, advise: bool) -> Outlook {
    let (protocol, engine) = (run.protocol(), run.tree().machine().engine());
    let processes = engine.configuration().processes();
    let events = events_of(run, u32::MAX, Language::English);
    let rounds = fair_rounds(processes, &events);
    if has_decided(run) || processes > MOST_PROCESSES {
        return Outlook { rounds, until: engine.steps(), ..Outlook::default() };
    }
    let future = |future: super::Future| {
        let acts = silence(engine, future.silent);
        Future {
            silent: future.silent.map(|p| p.0),
            value: future.value.map(|value| value.0),
            act: (!acts.is_empty()).then(|| gesture(&acts)),
        }
    };
    let futures: Vec<Future> =
        super::Outlook::of(protocol, engine).0.into_iter().map(future).collect();
    let found = advise.then(|| advice(protocol, engine, AHEAD)).flatten();
    let advice = found.and_then(|silent| {
        let place = futures.iter().position(|future| future.silent == silent.map(|p| p.0))?;
        u32::try_from(place).ok()
    });
    let mut run = engine.clone();
    go_on(protocol, &mut run);
    Outlook { futures, rounds, until: run.steps(), is_answer: protocol.about().answers, advice }
}
