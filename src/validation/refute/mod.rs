//! Fuzzes the property monitors: compares their verdicts with independent oracles on random runs.
//!
//! A random run, with every kind of fault and request that a user can inject, is checked step by
//! step. `safety` recomputes the safety properties from states and inputs. `liveness` simulates
//! many possible futures where a property is reported as impossible, guaranteed or not yet
//! satisfied. `reasons` tests the claims from which verdicts argue, `statements` checks what an
//! explanation says about the processes it names, and `sentences` checks the generated text.
//! `forecasts` checks that no text tells the future as a fact.
//! `outcomes` checks what is said to come of the last action and the run's story, whose claims
//! `narration` reads back, with the help of `logs`. `unchanged` replays the run without that action,
//! and `new_request` tests both runs afterwards.
//!
//! Protocols come from the registry, so a new one is fuzzed without changes here. A failing run is
//! shrunk and reported as an ordinary scenario.

mod budget;
mod forecasts;
mod interventions;
mod liveness;
mod logs;
mod narration;
mod new_request;
mod outcomes;
#[cfg(test)]
mod pattern_tests;
mod reasons;
mod safety;
mod sentences;
mod statements;
#[cfg(test)]
mod tests;
mod unchanged;

use bivalent_engine::run::{
    MonitoredProperty, Parameter, ParameterKind, Protocol, RunState, RunTree, Scenario, TimeMachine,
};
use bivalent_engine::sim::{KeyedRng, RngStream, digest_of};
use bivalent_modelcheck::explore::shrink_list;
use bivalent_protocols::AnyProtocol;
use bivalent_wire::words::Language;
use budget::Budget;
use liveness::LivenessOracle;
use safety::SafetyOracle;
use statements::StatementChecker;

type Machine = TimeMachine<AnyProtocol>;
type State = RunState<AnyProtocol>;

/// A false claim that a property monitor makes about a run, with the run that shows it to be false.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refutation {
    /// A short label for the kind of false claim, such as `impossible` or a property's name.
    pub claim: &'static str,
    /// A description of what was claimed and what is true.
    pub description: String,
    /// The run, whose last step shows the false claim.
    pub scenario: Scenario,
}

/// A claim of a property monitor that is shown to be false at the current step of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
struct FalseClaim {
    claim: &'static str,
    description: String,
}

/// The reason why checking a run ended early.
#[derive(Clone, Debug, PartialEq, Eq)]
enum CheckAborted {
    Refuted(FalseClaim),
    Stopped,
    OverBudget,
}

impl From<FalseClaim> for CheckAborted {
    fn from(wrong: FalseClaim) -> Self {
        Self::Refuted(wrong)
    }
}

/// The result of checking a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CheckResult {
    /// No verdict was refuted.
    Confirmed,
    /// The first false claim, with the smallest run found that shows it.
    Refuted(Box<Refutation>),
    /// The check needs more work than one run may take.
    OverBudget,
    /// The caller stopped the check.
    Stopped,
}

/// The maximum number of random actions in a generated run. Each injects a fault or request, or
/// advances the run by a few steps.
const MAX_ACTIONS: u32 = 50;

/// The interval, in steps, at which the explanations of verdicts are checked. The last step is
/// always checked.
const TEXT_CHECK_INTERVAL: u32 = 4;

/// Generates the random run for `seed`. It depends on the version, so only its link is a lasting record.
pub fn random_run(seed: u64) -> Scenario {
    // With rendezvous hashing, a new protocol takes over only its own share of the seeds.
    let protocol = AnyProtocol::ALL.iter().max_by_key(|it| digest_of(&(seed, it.info().name)));
    let mut rng = KeyedRng::keyed(seed, RngStream::Workload, 7, 0);
    random_scenario(protocol.unwrap_or(&AnyProtocol::Paxos), &mut rng)
}

/// Checks the monitors' verdicts on a run against independent oracles, with a bounded amount of work.
///
/// Gives up when `stop` returns true, which is polled every few milliseconds. A false claim found
/// before that is still reported, possibly with a run that is not fully shrunk.
pub fn check_verdicts(scenario: &Scenario, stop: &(dyn Fn() -> bool + Sync)) -> CheckResult {
    let Some(protocol) = AnyProtocol::from_name(scenario.protocol) else {
        return CheckResult::Confirmed;
    };
    match check_run(&protocol, scenario, &Budget::new(stop)) {
        Ok(()) => CheckResult::Confirmed,
        Err((_, CheckAborted::Stopped)) => CheckResult::Stopped,
        Err((_, CheckAborted::OverBudget)) => CheckResult::OverBudget,
        Err((at, CheckAborted::Refuted(found))) => {
            let shrunk = shrink(&protocol, truncate(scenario, at), found, &Budget::new(stop));
            CheckResult::Refuted(Box::new(shrunk))
        }
    }
}

/// Generates a scenario with random parameters and random injected faults and requests.
fn random_scenario(protocol: &AnyProtocol, rng: &mut KeyedRng) -> Scenario {
    let mut scenario = protocol.default_scenario();
    scenario.processes = rng.between(1, 8) as u32;
    scenario.seed = rng.next_u32().into();
    for parameter in protocol.info().parameters {
        if rng.chance(200) {
            let value = random_value(protocol, parameter, rng);
            // A value within the parameter's range is always accepted.
            let _ = scenario.settings.set(parameter.name, &value);
        }
    }
    // An overlay's size and identifiers must fit each other.
    if protocol.settle(&mut scenario, &["n"]).is_err() {
        scenario = Scenario { seed: scenario.seed, ..protocol.default_scenario() };
    }
    // A trace takes neither network settings nor interventions.
    if let Some(steps) = protocol.recorded_steps(&scenario.settings) {
        return Scenario { at: steps.len() as u32, ..scenario };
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
        if rng.chance(if name == "crashes" { 500 } else { 150 }) {
            let value = values[rng.below(values.len() as u32) as usize];
            let _ = scenario.set(name, value);
        }
    }
    let Ok(mut tree) = RunTree::new(*protocol, scenario.clone(), Vec::new()) else {
        return scenario;
    };
    let inputs = protocol.inputs(&scenario.settings);
    for _ in 0..rng.below(MAX_ACTIONS) {
        if rng.chance(600) {
            let on = tree.current_run().step() + 1 + rng.below(4);
            tree.current_run_mut().seek(on);
        } else if let Some(intervention) =
            interventions::random_possible_action(tree.current_run().state(), inputs, rng)
        {
            // A possible intervention fails only if the run has reached its maximum length.
            let _ = tree.intervene(&[intervention]);
        }
    }
    Scenario { at: tree.current_run().step(), ..tree.current_branch().scenario.clone() }
}

/// Returns a random value for a parameter. Text values are taken from a built-in scenario.
fn random_value(protocol: &AnyProtocol, parameter: &Parameter, rng: &mut KeyedRng) -> String {
    match parameter.kind.options().len() {
        _ if matches!(parameter.kind, ParameterKind::Text(_)) => {
            let all = protocol.scenarios();
            let nth = rng.below(all.len().max(1) as u32) as usize;
            all.get(nth).map_or_default(|it| it.scenario.settings.text_value(parameter).to_owned())
        }
        0 => {
            let (low, high) = parameter.kind.range();
            let most = (2 * parameter.default + 2).clamp(low, high);
            rng.between(low.into(), most.into()).to_string()
        }
        options => parameter.format(rng.below(options as u32)),
    }
}

/// True if the scenario runs an algorithm as published, without an injected bug and not one that is
/// known to be incorrect.
fn is_correct(protocol: &AnyProtocol, scenario: &Scenario) -> bool {
    let has_variants =
        protocol.info().parameters.iter().any(|p| matches!(p.kind, ParameterKind::Variant(_)));
    has_variants && !scenario.settings.has_bug() && quorums_intersect(scenario)
}

/// True unless the scenario gives Paxos's two phases quorums that can be disjoint.
fn quorums_intersect(scenario: &Scenario) -> bool {
    let (changed, majority) = (scenario.changed(), scenario.processes / 2 + 1);
    let size = |parameter: &str| {
        let set = changed.iter().find(|(name, _)| *name == parameter);
        set.and_then(|(_, value)| value.parse().ok()).unwrap_or(majority)
    };
    size("q1").saturating_add(size("q2")) > scenario.processes
}

/// Checks every step of a run. The error holds the step at which a claim was refuted or checking
/// was stopped.
fn check_run(
    protocol: &AnyProtocol,
    scenario: &Scenario,
    budget: &Budget<'_>,
) -> Result<(), (u32, CheckAborted)> {
    let Ok(mut machine) = TimeMachine::new(*protocol, scenario) else { return Ok(()) };
    let mut truth = SafetyOracle::new(is_correct(protocol, scenario));
    let inputs = protocol.inputs(&scenario.settings);
    let mut futures = LivenessOracle::new(is_correct(protocol, scenario), inputs, budget);
    let mut statements = StatementChecker::default();
    loop {
        let step = machine.step();
        let mut look = || {
            budget.spend(1)?;
            truth.check_step(&machine)?;
            statements.record_crashes(&machine);
            if step % TEXT_CHECK_INTERVAL == 0 || step >= scenario.at {
                let properties = machine.properties(Language::English);
                sentences::check_explanations(&machine, &properties)?;
                for MonitoredProperty { name, verdict, .. } in &properties {
                    statements.check_current_statements(&machine, name, &verdict.why)?;
                }
            }
            futures.check_step(&machine)
        };
        look().map_err(|halt| (step, halt))?;
        if step >= scenario.at || !machine.advance() {
            let end = || {
                futures.check_last_step(&machine)?;
                reasons::check_claims(machine.state(), inputs, budget)?;
                for MonitoredProperty { name, verdict, .. } in machine.properties(Language::English)
                {
                    statements::check_predictions(machine.state(), name, &verdict.why, budget)?;
                }
                sentences::check_page_texts(scenario)?;
                outcomes::check_outcome(scenario, budget)?;
                outcomes::check_story(scenario, budget).map(drop)
            };
            return end().map_err(|halt| (step, halt));
        }
    }
}

/// Shrinks a run that shows a false claim, until no simpler one shows it or the budget is spent.
fn shrink(
    protocol: &AnyProtocol,
    mut scenario: Scenario,
    mut found: FalseClaim,
    budget: &Budget<'_>,
) -> Refutation {
    let mut still_fails = |simpler: Scenario| match check_run(protocol, &simpler, budget) {
        Err((at, CheckAborted::Refuted(wrong))) if wrong.claim == found.claim => {
            found = wrong;
            Some(truncate(&simpler, at))
        }
        _ => None,
    };
    loop {
        let before = scenario.clone();
        shrink_list(scenario.interventions.clone(), &mut |interventions| {
            scenario = still_fails(Scenario { interventions, ..scenario.clone() })?;
            Some(scenario.interventions.clone())
        });
        for (name, _) in scenario.changed() {
            scenario =
                reset_parameter(&scenario, name).and_then(&mut still_fails).unwrap_or(scenario);
        }
        if scenario == before {
            break;
        }
    }
    let FalseClaim { claim, description } = found;
    Refutation { claim, description, scenario }
}

/// Truncates the scenario at a step.
fn truncate(scenario: &Scenario, at: u32) -> Scenario {
    let mut scenario = Scenario { at, ..scenario.clone() };
    scenario.interventions.retain(|one| one.step <= at);
    scenario
}

/// Returns the scenario with one parameter reset to its default.
fn reset_parameter(scenario: &Scenario, name: &str) -> Option<Scenario> {
    let usual = match Scenario::new(scenario.protocol, &[]).common(name) {
        common if common.is_empty() => scenario.settings.default_value(name)?,
        common => common,
    };
    let mut simpler = scenario.clone();
    simpler.set(name, &usual).ok()?;
    Some(simpler)
}
