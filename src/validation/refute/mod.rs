//! Fuzzes the verdicts: compares the monitors with independent oracles on random runs.
//!
//! A random run, with every kind of intervention a user can make, is checked step by step. `safety`
//! recomputes the safety properties from states and inputs. `liveness` tries many continuations
//! where a property is reported as impossible, guaranteed or pending. `reasons` tests the claims
//! from which verdicts argue, `statements` checks what an explanation says about the processes it
//! names, and `sentences` checks the generated text.
//!
//! Protocols come from the registry, so a new one is fuzzed without changes here. A failing run is
//! shrunk and reported as an ordinary scenario.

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

/// A false claim that the monitors make about a run, with the run that shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refutation {
    /// The kind of claim that is refuted.
    pub claim: &'static str,
    /// A description of what was claimed and what is true.
    pub told: String,
    /// The run, whose last step shows the false claim.
    pub scenario: Scenario,
}

/// A claim that is refuted at the current step of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Wrong {
    claim: &'static str,
    told: String,
}

/// The reason why checking a run ended early.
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

/// A callback that returns true if checking should stop. It is polled every few milliseconds.
#[derive(Clone, Copy)]
struct Patience<'a>(&'a (dyn Fn() -> bool + Sync));

impl Patience<'_> {
    fn check(self) -> Result<(), Halt> {
        if (self.0)() { Err(Halt::Stopped) } else { Ok(()) }
    }
}

/// The maximum number of random actions (interventions or advances) in a generated run.
const DEEDS: u32 = 50;

/// The interval, in steps, at which explanations are checked. The last step is always checked.
const READ_EVERY: u32 = 4;

/// Generates the random run for `seed` and tries to refute its verdicts.
///
/// # Errors
/// Returns the false claim, with the smallest run found that shows it.
pub fn refute(seed: u64) -> Result<(), Box<Refutation>> {
    refute_until(seed, &|| false).unwrap_or(Ok(()))
}

/// Like `refute`, but gives up when `stop` returns true, and then returns `None`. A claim refuted
/// before that is still reported, possibly with a run that is not fully shrunk.
pub fn refute_until(
    seed: u64,
    stop: &(dyn Fn() -> bool + Sync),
) -> Option<Result<(), Box<Refutation>>> {
    let place = (seed % AnyProtocol::ALL.len() as u64) as usize;
    let (protocol, mut dice) = (AnyProtocol::ALL[place], Dice::keyed(seed, Part::Workload, 7, 0));
    smallest(&protocol, &draw(&protocol, &mut dice), Patience(stop))
}

/// Tries to refute the verdicts of one scenario.
///
/// # Errors
/// Returns the false claim, with the smallest run found that shows it.
pub fn examine(scenario: &Scenario) -> Result<(), Box<Refutation>> {
    let Some(protocol) = AnyProtocol::named(scenario.protocol) else { return Ok(()) };
    smallest(&protocol, scenario, Patience(&|| false)).unwrap_or(Ok(()))
}

/// Generates a scenario with random parameters and random interventions.
fn draw<P: Protocol>(protocol: &P, dice: &mut Dice) -> Scenario {
    let mut scenario = protocol.plain();
    scenario.processes = dice.between(1, 8) as u32;
    scenario.seed = dice.next_u32().into();
    for parameter in protocol.about().parameters {
        if dice.chance(200) {
            let value = value(protocol, parameter, dice);
            // A value within the parameter's range is always accepted.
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
            // A possible intervention fails only if the run has reached its maximum length.
            let _ = tree.intervene(&[deed]);
        }
    }
    Scenario { at: tree.machine().step(), ..tree.current().scenario.clone() }
}

/// Returns a random value for a parameter. Text values are taken from a built-in scenario.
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

/// True if the scenario runs an algorithm as published, without a seeded bug and not one that is
/// known to be incorrect.
fn is_correct<P: Protocol>(protocol: &P, scenario: &Scenario) -> bool {
    let has_variants =
        protocol.about().parameters.iter().any(|p| matches!(p.kind, Kind::Variant(_)));
    has_variants && !scenario.settings.has_bug()
}

/// Checks every step of a run. The error holds the step at which a claim was refuted or checking
/// was stopped.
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

/// Checks a run and, if a claim is refuted, shrinks the run. Returns `None` if stopped before a
/// result.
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

/// Truncates the scenario at a step.
fn cut(scenario: &Scenario, at: u32) -> Scenario {
    let mut scenario = Scenario { at, ..scenario.clone() };
    scenario.interventions.retain(|one| one.step <= at);
    scenario
}

/// Removes as many interventions as possible while the run still fails, in chunks of halving size
/// (delta debugging).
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

/// Returns the scenario with one parameter reset to its default.
fn unset(scenario: &Scenario, name: &str) -> Option<Scenario> {
    let usual = match Scenario::new(scenario.protocol, &[]).common(name) {
        common if common.is_empty() => scenario.settings.usual(name)?,
        common => common,
    };
    let mut simpler = scenario.clone();
    simpler.set(name, &usual).ok()?;
    Some(simpler)
}
