//! Tests the claims behind verdicts: a message that a process waits for must let it progress, and a
//! value that is claimed to be fixed must stay fixed under faults.

use super::deeds::Inputs;
use super::futures::{act, help, only, revive};
use super::{Halt, Patience, Wrong, deeds};
use bivalent_engine::check::{Claim, Status, Value};
use bivalent_engine::run::{Moment, Protocol, Words};
use bivalent_engine::sim::{
    Action, Dice, HONEST, LinkQuality, Memory, Part, ProcessId, ProcessSet, Status as Life,
    digest_of,
};
use bivalent_wire::words::Language;

/// The number of continuations tried for each claim, and the number of steps in each.
const WAYS: u32 = 20;
const STEPS: u32 = 300;
/// The number of steps in the first continuation.
const PATIENCE: u32 = 10_000;
/// The interval, in steps, at which crashed processes are recovered.
const PAUSE: u32 = 30;
/// The number of random interventions in a continuation.
const DEEDS: u32 = 12;

/// Tries to refute the monitors' current claims about the future.
pub fn look<P: Protocol + Words>(
    now: &Moment<P>,
    inputs: Inputs,
    patience: Patience<'_>,
) -> Result<(), Halt> {
    for monitor in now.monitors() {
        let lane = monitor.name();
        for claim in monitor.claims(now.engine()) {
            let Some(start) = only(now, lane) else { continue };
            let flaw = match claim {
                Claim::Awaits { who, from, .. } => {
                    useless(&start, claim, who, from, inputs, patience)?
                }
                Claim::Retries { who } => {
                    is_idle(&start, who).then(|| format!("{who} does nothing by itself"))
                }
                Claim::Stuck { who } => ends(&start, who, patience)?,
                Claim::Binds { value } => other_value(&start, value, inputs, patience)?,
            };
            if let Some(flaw) = flaw {
                let told = format!("{lane} says {claim:?}, but {flaw}");
                return Err(Wrong { claim: "a reason", told }.into());
            }
        }
    }
    Ok(())
}

/// Refutes the claim that `who` waits for `from`, if messages from them arrive but never end the
/// wait.
fn useless<P: Protocol>(
    start: &Moment<P>,
    claim: Claim,
    who: ProcessId,
    from: ProcessSet,
    inputs: Inputs,
    patience: Patience<'_>,
) -> Result<Option<String>, Halt> {
    let is_so = |moment: &Moment<P>| {
        let monitors = moment.monitors().iter();
        monitors.flat_map(|monitor| monitor.claims(moment.engine())).any(|other| other == claim)
    };
    // With a seeded bug, only messages without effect may ever arrive. That does not refute the
    // claim.
    let mut has_come = false;
    let state = |moment: &Moment<P>| digest_of(moment.engine().configuration().slot(who));
    for way in 0..WAYS {
        patience.check()?;
        let mut moment = start.clone();
        help(&mut moment);
        // With a seeded bug, the awaited message may have to arrive twice.
        if way % 2 == 1 {
            let duplicating = LinkQuality { duplicate: 1000, ..LinkQuality::default() };
            act(&mut moment, &Action::SetLink(None, duplicating));
        }
        if way > 0 {
            moment = moment.in_another_order(way.into());
        }
        let mut dice = Dice::keyed(way.into(), Part::Workload, 9, 0);
        // Short timeouts must double many times first, so the first continuation is long and keeps
        // the timed schedule.
        let steps = if way == 0 { PATIENCE } else { STEPS };
        for step in 0..steps {
            // Crashed processes recover and Byzantine ones turn honest, so that they can send the
            // awaited messages.
            if step % PAUSE == 0 {
                revive(&mut moment);
                reform(&mut moment);
            }
            // If the wait has ended for any reason, the claim is not refuted.
            if !is_so(&moment) {
                return Ok(None);
            }
            let under_way = moment.engine().configuration().buffer.iter().map(|(_, it)| it);
            let news = under_way.filter(|it| it.to == who && from.contains(it.id.from));
            match news.map(|it| it.id).min() {
                Some(id) if moment.engine().possible(&Action::Deliver(id)).is_ok() => {
                    let before = (!has_come).then(|| state(&moment));
                    moment.act(Action::Deliver(id));
                    has_come |= before.is_some_and(|before| state(&moment) != before);
                }
                _ if moment.step() => {}
                // Some processes wait until a client request arrives.
                _ => {
                    let p = dice.below(moment.engine().configuration().processes());
                    let Some(question) = deeds::question(inputs, p, &mut dice) else {
                        break;
                    };
                    act(&mut moment, &question);
                }
            }
        }
    }
    Ok(has_come.then(|| format!("no message of {from:?} brings {who} further")))
}

/// Makes all Byzantine processes follow the protocol again.
fn reform<P: Protocol>(moment: &mut Moment<P>) {
    let configuration = moment.engine().configuration();
    let lies = |p: &ProcessId| configuration.slot(*p).conduct().is_some();
    let liars: Vec<ProcessId> = configuration.ids().filter(lies).collect();
    liars.iter().for_each(|p| act(moment, &Action::Turn(vec![*p], HONEST.to_owned())));
}

/// True if a process has no timer and its state does not change within `STEPS` steps.
fn is_idle<P: Protocol>(start: &Moment<P>, who: ProcessId) -> bool {
    let state = |moment: &Moment<P>| digest_of(moment.engine().configuration().slot(who));
    let (mut moment, before) = (start.clone(), state(start));
    let has_timer = !start.engine().configuration().slot(who).timers.is_empty();
    !has_timer && !(0..STEPS).any(|_| moment.step() && state(&moment) != before)
}

/// Refutes the claim that `who` is stuck, if it finishes without intervention in some continuation.
fn ends<P: Protocol>(
    start: &Moment<P>,
    who: ProcessId,
    patience: Patience<'_>,
) -> Result<Option<String>, Halt> {
    let is_awaited = |moment: &Moment<P>| {
        let monitors = moment.monitors().iter();
        // The claim does not cover a process that crashes meanwhile.
        moment.engine().configuration().slot(who).status != Life::Up
            || monitors.clone().any(|it| it.status(moment.engine()) == Status::Impossible)
            || monitors.flat_map(|it| it.claims(moment.engine())).any(|claim| match claim {
                Claim::Awaits { who: p, .. }
                | Claim::Retries { who: p }
                | Claim::Stuck { who: p } => p == who,
                Claim::Binds { .. } => false,
            })
    };
    for way in 0..WAYS {
        patience.check()?;
        let mut moment = start.in_another_order(way.into());
        let steps = (0..STEPS).take_while(|_| moment.step()).count();
        if !is_awaited(&moment) {
            return Ok(Some(format!("{who} gets there within {steps} steps")));
        }
    }
    Ok(None)
}

/// Refutes the claim that `value` is fixed, if a process decides another value although no disk is
/// lost.
fn other_value<P: Protocol + Words>(
    start: &Moment<P>,
    value: Value,
    inputs: Inputs,
    patience: Patience<'_>,
) -> Result<Option<String>, Halt> {
    let n = start.engine().configuration().processes();
    for way in 0..WAYS {
        patience.check()?;
        let mut dice = Dice::keyed(way.into(), Part::Workload, 10, 0);
        let mut moment = start.clone();
        for _ in 0..DEEDS {
            let deed = deeds::any(&moment, inputs, &mut dice).filter(|deed| {
                !matches!(
                    deed,
                    Action::SetCrashSemantics(_)
                        | Action::SetFailures(..)
                        | Action::Turn(..)
                        | Action::Forge(..)
                        | Action::Recover(..)
                )
            });
            deed.iter().for_each(|deed| act(&mut moment, deed));
            act(&mut moment, &Action::Recover(ProcessId(dice.below(n)), Some(Memory::Stable)));
            (0..dice.below(20)).for_each(|_| _ = moment.step());
        }
        help(&mut moment);
        (0..STEPS).for_each(|_| _ = moment.step());
        let configuration = moment.engine().configuration();
        let other = configuration.ids().find_map(|p| {
            let slot = configuration.slot(p);
            let decided = moment
                .protocol()
                .portrait(&slot.process, &slot.stable, n, Language::English)
                .decided;
            decided.filter(|other| *other != value).map(|other| (p, other))
        });
        if let Some((p, other)) = other {
            return Ok(Some(format!("{p} decides {other} on way {way}")));
        }
    }
    Ok(None)
}
