//! The names of the values in a run of Paxos. They are letters, so that nobody takes them for
//! ballots.

use crate::shared::proposals::{last_in_sequence, requested_values};
use bivalent_engine::check::Value;
use bivalent_engine::run::Scenario;
use bivalent_wire::words::VALUE_LETTERS;

/// Returns the value that a letter stands for.
pub fn of_letter(text: &str) -> Option<Value> {
    let index = VALUE_LETTERS.find(text).filter(|_| text.len() == 1)?;
    Some(Value(index as u32 + 1))
}

/// Returns the names of the values, by number. The values from 1 to `configured`, those that are
/// written as letters and those of a built-in scenario have letters, and so do the requested values
/// that continue them.
pub fn names(scenario: &Scenario, configured: u32) -> Vec<String> {
    let own_letter = |value: u32| Some((value, VALUE_LETTERS.chars().nth(value as usize - 1)?));
    let written = requested_values(scenario).filter_map(of_letter).map(|value| value.0);
    let mut letters: Vec<(u32, char)> =
        (1..=configured).chain(written).filter_map(own_letter).collect();

    for value in scripted_values(scenario) {
        if letters.iter().all(|(named, _)| *named != value) {
            let is_free = |letter: &char| letters.iter().all(|(_, used)| used != letter);
            let free = VALUE_LETTERS.chars().find(is_free);
            letters.extend(free.map(|letter| (value, letter)));
        }
    }

    let Some(highest) = letters.iter().map(|(value, _)| *value).max() else { return Vec::new() };
    let last = last_in_sequence(scenario, highest);
    for (value, letter) in (highest + 1..=last).filter_map(own_letter) {
        if letters.iter().all(|(_, used)| *used != letter) {
            letters.push((value, letter));
        }
    }

    let name = |value: u32| match letters.iter().find(|(named, _)| *named == value) {
        Some((_, letter)) => letter.to_string(),
        None => value.to_string(),
    };
    (0..=last).map(name).collect()
}

/// Returns the values that the run's built-in scenario proposes.
fn scripted_values(scenario: &Scenario) -> impl Iterator<Item = u32> {
    let mut specs = crate::shared::content::paxos::SCENARIOS.iter();
    let spec = specs.find(|spec| Some(spec.name) == scenario.name.as_deref());
    let script = spec.map_or("", |spec| spec.run.interventions);
    script.split(';').filter_map(|act| act.split_once(".propose.")?.1.parse().ok())
}
