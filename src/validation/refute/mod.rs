//! Tries to prove the page wrong.
//!
//! A random run, in which everything is done that a person can do, is looked at step by step: what is said
//! of it against what is so. `truth` computes again from states and inputs what safety properties say;
//! `futures` tries many ways on from where something is called impossible, promised or still awaited;
//! `reasons` holds against runs what verdicts argue from; `statements` checks what a reason says of the processes
//! that it names; `sentences` reads what is written. Protocols come
//! from the registry, and a new one is tried without a word here. What is found is made as small as it can
//! be, and is a scenario like any other.

mod deeds;
mod futures;
mod reasons;
mod sentences;
mod statements;
#[cfg(test)]
mod tests;
mod truth;

use bivalent_engine::run::{Kind, Machine, Parameter, Protocol, Scenario, Tree, Words};
use bivalent_engine::sim::{Dice, Part};
use bivalent_protocols::AnyProtocol;
use bivalent_wire::words::Language;
use futures::Futures;
use statements::Statements;
use truth::Truth;

/// Something that is said of a run and is not so.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refutation {
    /// Which kind of claim is refuted.
    pub claim: &'static str,
    /// What is said, and what is so.
    pub told: String,
    /// The run, to be looked at in its last step.
    pub scenario: Scenario,
}

/// A claim that is refuted at the present step of a run, and by what.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Wrong {
    claim: &'static str,
    told: String,
}

/// Why a run is looked at no further.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Halt {
    Wrong(Wrong),
    Stopped,
}

impl From<Wrong> for Halt {
    fn from(wrong: Wrong) -> Self {
        Self::Wrong(wrong)
    }
}

/// Says whether to stop. It is asked every few milliseconds.
#[derive(Clone, Copy)]
struct Patience<'a>(&'a (dyn Fn() -> bool + Sync));

impl Patience<'_> {
    fn check(self) -> Result<(), Halt> {
        if (self.0)() { Err(Halt::Stopped) } else { Ok(()) }
    }
}

/// How many things are done in a run at most.
const DEEDS: u32 = 50;

/// The reasons of verdicts are read in every so many steps, and in the last.
const READ_EVERY: u32 = 4;

/// Draws the run of a seed and tries to refute what is said of it.
///
/// # Errors
/// What is not so, with the smallest run found that shows it.
pub fn refute(seed: u64) -> Result<(), Box<Refutation>> {
    refute_until(seed, &|| false).unwrap_or(Ok(()))
}

/// The same until `stop` is true; nothing if that came first. A claim that was refuted by then is told, by a run that
/// may not be the smallest.
pub fn refute_until(
    seed: u64,
    stop: &(dyn Fn() -> bool + Sync),
) -> Option<Result<(), Box<Refutation>>> {
    let place = (seed % AnyProtocol::ALL.len() as u64) as usize;
    let (protocol, mut dice) = (AnyProtocol::ALL[place], Dice::keyed(seed, Part::Workload, 7, 0));
    smallest(&protocol, &draw(&protocol, &mut dice), Patience(stop))
}

/// Tries to refute what is said of one scenario.
///
/// # Errors
/// What is not so, with the smallest run found that shows it.
pub fn examine(scenario: &Scenario) -> Result<(), Box<Refutation>> {
    let Some(protocol) = AnyProtocol::named(scenario.protocol) else { return Ok(()) };
    smallest(&protocol, scenario, Patience(&|| false)).unwrap_or(Ok(()))
}

/// A random scenario, and random things done in it.
fn draw<P: Protocol>(protocol: &P, dice: &mut Dice) -> Scenario {
    let mut scenario = protocol.plain();
    scenario.processes = dice.between(1, 8) as u32;
    scenario.seed = dice.next_u32().into();
    for parameter in protocol.about().parameters {
        if dice.chance(200) {
            let value = value(protocol, parameter, dice);
            // A value of its own range is always taken.
            let _ = scenario.settings.set(parameter.name, &value);
        }
    }
    let common: [(&str, &[&str]); 8] = [
        ("crashes", &["stop", "stop.lost.lost.lost", "amnesia", "stable.kept.lost.kept"]),
        ("schedule", &["async", "gst.100"]),
        ("loss", &["100", "1000"]),
        ("dup", &["200"]),
        ("reorder", &["300"]),
        ("jitter", &["0", "30"]),
        ("fifo", &["1"]),
        ("storm", &["3", "12"]),
    ];
    for (name, values) in common {
        if dice.chance(if name == "crashes" { 500 } else { 150 }) {
            let value = values[dice.below(values.len() as u32) as usize];
            let _ = scenario.set(name, value);
        }
    }
    let Ok(mut tree) = Tree::new(protocol.clone(), scenario.clone(), Vec::new()) else {
        return scenario;
    };
    let inputs = protocol.inputs(&scenario.settings);
    for _ in 0..dice.below(DEEDS) {
        if dice.chance(600) {
            let on = tree.machine().step() + 1 + dice.below(4);
            tree.machine_mut().seek(on);
        } else if let Some(deed) = deeds::any(tree.machine().moment(), inputs, dice) {
            // What is possible can be done, unless the run is as long as a run may be.
            let _ = tree.intervene(&[deed]);
        }
    }
    Scenario { at: tree.machine().step(), ..tree.current().scenario.clone() }
}

/// A random value of a parameter; of a text, one that a built-in scenario has.
fn value<P: Protocol>(protocol: &P, parameter: &Parameter, dice: &mut Dice) -> String {
    match parameter.kind.options().len() {
        _ if matches!(parameter.kind, Kind::Text(_)) => {
            let all = protocol.scenarios();
            let nth = dice.below(all.len().max(1) as u32) as usize;
            all.get(nth)
                .map(|it| it.scenario.settings.text(parameter).to_owned())
                .unwrap_or_default()
        }
        0 => {
            let (low, high) = parameter.kind.range();
            let most = (2 * parameter.default + 2).clamp(low, high);
            dice.between(low.into(), most.into()).to_string()
        }
        options => parameter.show(dice.below(options as u32)),
    }
}

/// Whether the scenario runs an algorithm that is as its paper describes it, and not one that is known to
/// fail.
fn is_correct<P: Protocol>(protocol: &P, scenario: &Scenario) -> bool {
    let has_variants =
        protocol.about().parameters.iter().any(|p| matches!(p.kind, Kind::Variant(_)));
    has_variants && !scenario.settings.has_bug()
}

/// What is wrongly said of a run at any of its steps, and at which; or that there was no time to see.
fn wrong<P: Protocol + Words>(
    protocol: &P,
    scenario: &Scenario,
    patience: Patience<'_>,
) -> Result<(), (u32, Halt)> {
    let Ok(mut machine) = Machine::new(protocol.clone(), scenario) else { return Ok(()) };
    let mut truth = Truth::new(is_correct(protocol, scenario));
    let inputs = protocol.inputs(&scenario.settings);
    let mut futures = Futures::new(is_correct(protocol, scenario), inputs, patience);
    let mut statements = Statements::default();
    loop {
        let step = machine.step();
        let mut look = || {
            patience.check()?;
            truth.look(&machine)?;
            statements.record(&machine);
            if step % READ_EVERY == 0 || step >= scenario.at {
                let lanes = machine.lanes(Language::English);
                sentences::read(&machine, &lanes)?;
                for lane in &lanes {
                    statements.check_present(&machine, lane.name, &lane.verdict.why)?;
                }
            }
            futures.look(&machine)
        };
        look().map_err(|halt| (step, halt))?;
        if step >= scenario.at || !machine.advance() {
            let end = || {
                futures.end(&machine)?;
                reasons::look(machine.moment(), inputs, patience)?;
                for lane in machine.lanes(Language::English) {
                    statements::check_future(
                        machine.moment(),
                        lane.name,
                        &lane.verdict.why,
                        patience,
                    )?;
                }
                Ok(sentences::read_page(scenario)?)
            };
            return end().map_err(|halt| (step, halt));
        }
    }
}

/// The smallest run that shows the same as this one, if it shows anything; nothing if there was no time to see.
fn smallest<P: Protocol + Words>(
    protocol: &P,
    scenario: &Scenario,
    patience: Patience<'_>,
) -> Option<Result<(), Box<Refutation>>> {
    let (at, mut found) = match wrong(protocol, scenario, patience) {
        Ok(()) => return Some(Ok(())),
        Err((_, Halt::Stopped)) => return None,
        Err((at, Halt::Wrong(found))) => (at, found),
    };
    let mut scenario = cut(scenario, at);
    let mut shows = |simpler: Scenario| match wrong(protocol, &simpler, patience) {
        Err((at, Halt::Wrong(wrong))) if wrong.claim == found.claim => {
            found = wrong;
            Some(cut(&simpler, at))
        }
        _ => None,
    };
    loop {
        let before = scenario.clone();
        scenario = fewer(scenario, &mut shows);
        for (name, _) in scenario.changed() {
            scenario = unset(&scenario, name).and_then(&mut shows).unwrap_or(scenario);
        }
        if scenario == before {
            break;
        }
    }
    let Wrong { claim, told } = found;
    Some(Err(Box::new(Refutation { claim, told, scenario })))
}

/// The scenario up to a step.
fn cut(scenario: &Scenario, at: u32) -> Scenario {
    let mut scenario = Scenario { at, ..scenario.clone() };
    scenario.interventions.retain(|one| one.step <= at);
    scenario
}

/// The scenario with as little done in it as still shows the same: at first half of it is left out, in the end single
/// interventions.
fn fewer(mut scenario: Scenario, shows: &mut impl FnMut(Scenario) -> Option<Scenario>) -> Scenario {
    let mut size = scenario.interventions.len();
    while size > 0 {
        let mut end = scenario.interventions.len();
        while end > 0 {
            let start = end.saturating_sub(size);
            let mut simpler = scenario.clone();
            simpler.interventions.drain(start..end);
            scenario = shows(simpler).unwrap_or(scenario);
            end = start.min(scenario.interventions.len());
        }
        size /= 2;
    }
    scenario
}

/// The scenario with a parameter as it usually is.
fn unset(scenario: &Scenario, name: &str) -> Option<Scenario> {
    let usual = match Scenario::new(scenario.protocol, &[]).common(name) {
        common if common.is_empty() => scenario.settings.usual(name)?,
        common => common,
    };
    let mut simpler = scenario.clone();
    simpler.set(name, &usual).ok()?;
    Some(simpler)
}
