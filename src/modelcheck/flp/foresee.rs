//! What is still open in a run.

use super::{advice, go_on, silence};
use bivalent_engine::run::{Protocol, gesture};
use bivalent_session::{Session, events_of, fair_rounds, portraits};
use bivalent_wire::words::Language;
use bivalent_wire::{Future, Outlook};

/// With more processes there are too many futures to be followed at every step.
const MOST_PROCESSES: u32 = 9;

/// So many choices ahead a way to keep a run undecided is looked for.
const AHEAD: u32 = 1;

pub(super) fn has_decided(run: &Session) -> bool {
    let configuration = run.tree().machine().engine().configuration();
    let portraits = portraits(run.protocol(), configuration, Language::English);
    portraits.iter().any(|portrait| portrait.decided.is_some())
}

/// What is decided for each choice of who is silent from now on; with `advise` also which keeps the run undecided.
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
