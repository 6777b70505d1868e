//! The requests that a run accepts, with the arguments that their forms propose.

use crate::actions::unused_command;
use crate::perform::unused_value;
use crate::run::Run;
use bivalent_engine::run::{InputSpec, Protocol, ProtocolText, Purpose};
use bivalent_protocols::shared::proposals::PROPOSE;
use bivalent_wire::InputView;
use bivalent_wire::words::{Language, VALUE_LETTERS};

pub(super) fn input_views(run: &Run, language: Language) -> Vec<InputView> {
    let goal = run.goal();
    let view = |spec: &InputSpec| {
        let is_command = goal.purpose == Purpose::Log && goal.request == Some(spec.name);
        let command = || unused_command(run.scenario(), run.machine().state());
        let unused = if is_command { command() } else { unused_value(run) };
        let choices =
            if spec.name == PROPOSE { named_proposals(run, language) } else { Vec::new() };
        InputView {
            name: spec.name.to_owned(),
            title: spec.title.say(language).to_owned(),
            number: spec.number.map(|number| number.say(language).to_owned()),
            high: spec.high,
            is_process: spec.is_process,
            is_key: spec.takes_key(),
            proposed: choices.last().map_or(unused.min(spec.high), |(value, _)| *value),
            choices,
        }
    };
    run.protocol().inputs(&run.scenario().settings).iter().map(view).collect()
}

/// Returns the values that have names, and then the next one with its letter. Empty if the
/// run's values are numbers.
fn named_proposals(run: &Run, language: Language) -> Vec<(u32, String)> {
    let letters = run.protocol().placeholder_names(run.scenario()).unwrap_or_default();
    let next = letters.len();
    let Some(letter) = next.checked_sub(1).and_then(|index| VALUE_LETTERS.chars().nth(index))
    else {
        return Vec::new();
    };

    let all = (0..).zip(run.value_names(language)).take(next);
    let mut named: Vec<_> = all.filter(|(value, name)| name.parse() != Ok(*value)).collect();
    named.push((next as u32, letter.to_string()));
    named
}
