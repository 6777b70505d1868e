//! Whether the reasons of verdicts are so: what somebody waits for has to bring it further once it comes, and what an
//! argument rests on has to stay so whatever fails.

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

/// How many ways on are tried for each claim, and how many steps each has.
const WAYS: u32 = 20;
const STEPS: u32 = 300;
/// How many the first of them has.
const PATIENCE: u32 = 10_000;
/// After so many steps those come back who crashed meanwhile.
const PAUSE: u32 = 30;
/// How many random things are done on a way.
const DEEDS: u32 = 12;

/// Tries to refute what the reasons at this moment say of what is to come.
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

/// That nothing which `who` gets from those whom it waits for brings it further.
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
    // Where a rule is broken, only what tells it nothing may ever come; whether more can is another question.
    let mut has_come = false;
    let state = |moment: &Moment<P>| digest_of(moment.engine().configuration().slot(who));
    for way in 0..WAYS {
        patience.check()?;
        let mut moment = start.clone();
        help(&mut moment);
        // Where a rule is broken, what is waited for may have to arrive twice.
        if way % 2 == 1 {
            let duplicating = LinkQuality { duplicate: 1000, ..LinkQuality::default() };
            act(&mut moment, &Action::SetLink(None, duplicating));
        }
        if way > 0 {
            moment = moment.in_another_order(way.into());
        }
        let mut dice = Dice::keyed(way.into(), Part::Workload, 9, 0);
        // Where timers are short, their delays have to double many times first, and time has to pass as it does.
        let steps = if way == 0 { PATIENCE } else { STEPS };
        for step in 0..steps {
            // Who crashes on the way comes back, and a traitor may say what the others wait for.
            if step % PAUSE == 0 {
                revive(&mut moment);
                reform(&mut moment);
            }
            // Whatever else has ended the waiting, the claim was not wrong.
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
                // Some wait until somebody asks.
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

/// Has all traitors keep to the protocol again.
fn reform<P: Protocol>(moment: &mut Moment<P>) {
    let configuration = moment.engine().configuration();
    let lies = |p: &ProcessId| configuration.slot(*p).conduct().is_some();
    let liars: Vec<ProcessId> = configuration.ids().filter(lies).collect();
    liars.iter().for_each(|p| act(moment, &Action::Turn(vec![*p], HONEST.to_owned())));
}

/// Whether a process has no timer, and nothing happens to it otherwise.
fn is_idle<P: Protocol>(start: &Moment<P>, who: ProcessId) -> bool {
    let state = |moment: &Moment<P>| digest_of(moment.engine().configuration().slot(who));
    let (mut moment, before) = (start.clone(), state(start));
    let has_timer = !start.engine().configuration().slot(who).timers.is_empty();
    !has_timer && !(0..STEPS).any(|_| moment.step() && state(&moment) != before)
}

/// How a process gets to its end by itself.
fn ends<P: Protocol>(
    start: &Moment<P>,
    who: ProcessId,
    patience: Patience<'_>,
) -> Result<Option<String>, Halt> {
    let is_awaited = |moment: &Moment<P>| {
        let monitors = moment.monitors().iter();
        // Of one that crashes meanwhile nothing is said.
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

/// Who decides something else, though all keep what is on their disks.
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
