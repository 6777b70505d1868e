//! The initial values that processes propose in consensus scenarios.

use bivalent_engine::run::{EnumOption, Parameter, Scenario};
use bivalent_engine::sim::{Action, ProcessId};
use bivalent_wire::ParameterGroup;
use bivalent_wire::phrase;
use bivalent_wire::words::{Phrase, VALUE_LETTERS};

/// The name of the value 0, which precedes X, Y and Z.
const LETTER_OF_ZERO: char = 'W';

/// The name of the request that proposes a value.
pub const PROPOSE: &str = "propose";

/// Maps a process to the value that it proposes.
pub type Proposal = fn(ProcessId) -> u32;

pub const DISTINCT_PROPOSALS: EnumOption<Proposal> =
    (|p| p.0 + 1, "distinct", phrase!("all different", "各不相同"));
pub const ALTERNATING_PROPOSALS: EnumOption<Proposal> =
    (|p| p.0 % 2, "mixed", phrase!("alternating", "两个值交替"));
pub const IDENTICAL_PROPOSALS: EnumOption<Proposal> =
    (|_| 1, "same", phrase!("all equal", "全部相同"));

/// Returns the `values` parameter, which selects the proposed values.
pub const fn values_parameter(options: &'static [(&'static str, Phrase)]) -> Parameter {
    let help = phrase!("Which values the processes propose.", "各个进程提议哪些值。");
    Parameter::new_choice("values", phrase!("values", "提议的值"), help, options)
        .in_group(ParameterGroup::Basics)
}

/// Returns the argument of each request that proposes a value.
pub fn requested_values(scenario: &Scenario) -> impl Iterator<Item = &str> {
    scenario.interventions.iter().filter_map(|intervention| {
        let Action::Input(_, input) = &intervention.action else { return None };
        let (verb, arguments) = input.split_once('.')?;
        if verb == PROPOSE { arguments.split('.').next() } else { None }
    })
}

/// Returns the end of the unbroken sequence of values that requests add after `highest`.
pub fn last_in_sequence(scenario: &Scenario, mut highest: u32) -> u32 {
    let is_requested = |value| requested_values(scenario).any(|text| text.parse() == Ok(value));
    while (highest as usize) < VALUE_LETTERS.len() && is_requested(highest + 1) {
        highest += 1;
    }
    highest
}

/// Returns letters, by number, for the proposals of the first `proposers` processes and the requests
/// that continue them, so that readers do not take values for rounds.
pub fn letters(scenario: &Scenario, proposers: u32, proposal: Proposal) -> Option<Vec<String>> {
    let mut values = (0..proposers.min(scenario.processes)).map(ProcessId).map(proposal);
    let highest = last_in_sequence(scenario, values.clone().max()?);
    let zero = if values.any(|value| value == 0) { LETTER_OF_ZERO } else { '0' };
    let letters = VALUE_LETTERS.chars().take(highest as usize);
    Some(std::iter::once(zero).chain(letters).map(String::from).collect())
}
