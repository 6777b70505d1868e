//! The names of the values in a run of Paxos. They are letters, so that nobody takes them for
//! ballots.

use bivalent_engine::check::Value;
use bivalent_engine::run::Scenario;
use bivalent_engine::sim::Action;
use bivalent_wire::words::{VALUE_LETTERS, refers_to_numbers};

/// Returns the value that a letter stands for.
pub fn of_letter(text: &str) -> Option<Value> {
    let index = VALUE_LETTERS.find(text).filter(|_| text.len() == 1)?;
    Some(Value(index as u32 + 1))
}

/// Returns the names of the values, by number. The values from 1 to `configured` and those of a
/// built-in scenario have letters, unless the user has typed them as numbers, in a request or in
/// the notes.
pub fn names(scenario: &Scenario, configured: u32) -> Vec<String> {
    let mut specs = crate::shared::content::paxos::SCENARIOS.iter();
    let spec = specs.find(|spec| Some(spec.name) == scenario.name.as_deref());
    let script = spec.map_or("", |spec| spec.run.interventions);
    let scripted = || script.split(';').filter_map(|act| Some(act.split_once("ask.")?.1));
    let own_letter = |value: u32| Some((value, VALUE_LETTERS.chars().nth(value as usize - 1)?));
    let mut letters: Vec<(u32, char)> = (1..=configured).filter_map(own_letter).collect();
    let mut typed: Vec<u32> = Vec::new();
    for intervention in &scenario.interventions {
        let Action::Input(p, input) = &intervention.action else { continue };
        let Some(text) = input.strip_prefix("propose.") else { continue };
        let text = text.split_once('.').map_or(text, |(value, _)| value);
        match of_letter(text) {
            Some(value) => letters.extend(own_letter(value.0)),
            None if scripted().any(|act| act == format!("{}.{input}", p.0)) => {}
            None => typed.extend(text.parse::<u32>()),
        }
    }
    for value in scripted().filter_map(|act| act.split_once(".propose.")?.1.parse().ok()) {
        if letters.iter().all(|(named, _)| *named != value) {
            let is_free = |letter: &char| letters.iter().all(|(_, used)| used != letter);
            let free = VALUE_LETTERS.chars().find(is_free);
            letters.extend(free.map(|letter| (value, letter)));
        }
    }
    letters.retain(|(value, _)| !typed.contains(value));
    let count = letters.iter().map(|(value, _)| value + 1).max().unwrap_or(0);
    let name = |value: u32| match letters.iter().find(|(named, _)| *named == value) {
        Some((_, letter)) => letter.to_string(),
        None => value.to_string(),
    };
    let names: Vec<String> = (0..count).map(name).collect();
    if refers_to_numbers(scenario.notes.values(), &names) { Vec::new() } else { names }
}
