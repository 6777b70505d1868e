//! Replaces `p0`, `p1`, ... in a run's texts by the names that a figure's author chose, or by an
//! overlay's identifiers. Likewise writes keys (`k12`) and values as the run names them.
//!
//! Protocols and monitors know only numbers, so the names cannot affect a run. Users' data
//! enters a text through [`verbatim`], which protects it.

use super::texts::Texts;
use crate::OpenRun;
use bivalent_engine::run::{
    IdSpace, KeyRef, LogReader, LoggedEffect, Protocol, ProtocolText, Scenario,
};
use bivalent_engine::sim::ProcessId;
use bivalent_protocols::AnyProtocol;
use bivalent_protocols::parts::ID_SPACES;
use bivalent_protocols::pbft::digest::REQUEST_MARK;
use bivalent_wire::EventView;
use bivalent_wire::figure::{Figure, replace_numbered};
use bivalent_wire::words::{Language, VALUE_LETTERS, VALUE_MARK, VERBATIM_MARK, verbatim};
use std::collections::BTreeSet;

/// The number of requests that get a letter, and the last step at which one does.
const LETTERED_REQUESTS: usize = 3;
const LAST_LETTERED_STEP: u32 = 500;

/// The names of a run's processes, keys and values.
pub(crate) struct Names<'a> {
    figure: &'a Figure,
    /// The names that a trace gives its processes.
    participants: Vec<String>,
    space: Option<IdSpace>,
    /// The names of values by number.
    values: Vec<String>,
    /// The log, in which requests get their letters.
    log: LogReader<'a, AnyProtocol>,
}

/// Returns the names of values by number, with the author's in place of the protocol's.
fn renamed(mut names: Vec<String>, figure: &Figure) -> Vec<String> {
    for (value, name) in &figure.values {
        names.extend((names.len()..=*value as usize).map(|number| number.to_string()));
        names[*value as usize].clone_from(name);
    }
    names
}

/// Returns the letters of the first requests that appear up to step `last`, with their numbers.
fn request_letters(
    log: LogReader<'_, AnyProtocol>,
    last: u32,
) -> impl Iterator<Item = (char, usize)> {
    let effects = (0..=last.min(LAST_LETTERED_STEP)).flat_map(move |step| log.effects(step));
    let values = effects.filter_map(move |effect| match effect {
        LoggedEffect::Sent { message, .. } | LoggedEffect::Lost { message, .. } => {
            log.protocol().proposed_value(message)
        }
        _ => None,
    });

    let mut seen = BTreeSet::new();
    let distinct = values.map(|value| value.0 as usize).filter(move |value| seen.insert(*value));
    VALUE_LETTERS.chars().take(LETTERED_REQUESTS).zip(distinct)
}

impl OpenRun {
    pub(crate) fn names(&self) -> Names<'_> {
        self.names_in(self.scenario())
    }

    pub(super) fn names_in<'a>(&'a self, scenario: &'a Scenario) -> Names<'a> {
        Names {
            figure: &scenario.figure,
            participants: self
                .trace()
                .map_or_else(|| self.chosen_names(), |trace| trace.names.clone()),
            space: self.id_space_in(scenario),
            values: renamed(
                self.protocol().placeholder_names(scenario).unwrap_or_default(),
                &scenario.figure,
            ),
            log: self.tree.current_run().log(),
        }
    }

    /// Returns the names that the processes give themselves, if any does. Equal ones get their numbers.
    fn chosen_names(&self) -> Vec<String> {
        let all = self.tree.current_run().engine().configuration();
        let chosen =
            |p| self.protocol().appearance(&all.state_of(p).process, Language::English).name;
        let names: Vec<_> = all.process_ids().map(chosen).collect();
        if names.iter().all(Option::is_none) {
            return Vec::new();
        }
        let name = |(p, chosen): (usize, &Option<String>)| match chosen {
            Some(name) if names.iter().filter(|it| *it == chosen).count() > 1 => {
                format!("{name}{p}")
            }
            Some(name) => name.clone(),
            None => format!("p{p}"),
        };
        names.iter().enumerate().map(name).collect()
    }

    /// Returns the names of proposed values, by number. A value past the end has none.
    pub fn value_names(&self, language: Language) -> Vec<String> {
        let own = self.protocol().placeholder_names(self.scenario()).unwrap_or_else(|| {
            let fixed = self.protocol().value_names().iter();
            fixed.map(|name| name.say(language).to_owned()).collect()
        });
        renamed(own, &self.scenario().figure)
    }

    /// Returns the names of values in pictures. A phase figure gives requests letters in their order
    /// of appearance, and the other pictures follow it.
    pub(crate) fn drawn_value_names(&self, language: Language) -> Vec<String> {
        let mut names = self.value_names(language);
        if !names.is_empty() || self.protocol().info().presentation.phases.is_empty() {
            return names;
        }
        let machine = self.tree.current_run();
        for (letter, value) in request_letters(machine.log(), machine.step()) {
            names.extend((names.len()..=value).map(|number| number.to_string()));
            names[value] = letter.to_string();
        }
        names
    }

    /// Returns the name of a proposed value, or its number if it has none.
    pub fn value_name(&self, value: u32, language: Language) -> String {
        let name = self.value_names(language).into_iter().nth(value as usize);
        name.unwrap_or_else(|| value.to_string())
    }

    /// Labels each arrow that stands for a value with the author's name for it.
    pub(crate) fn name_arrows(&self, events: &mut [EventView]) {
        let figure = &self.scenario().figure;
        for message in events.iter_mut().flat_map(|it| it.received.iter_mut().chain(&mut it.sends))
        {
            let value = message.mark.filter(|_| message.label.is_value);
            if let Some(name) = value.and_then(|value| figure.value_name(value)) {
                message.label.text = Some(verbatim(name));
            }
        }
    }

    /// Replaces `p0`, `p1`, ... in a text by the names of the processes, and likewise its keys and
    /// values.
    pub fn with_names(&self, mut text: String) -> String {
        self.names().apply(&mut text);
        text
    }
}

impl Names<'_> {
    /// Renames the processes, keys and values in all texts of a finished view.
    pub fn apply(&self, view: &mut impl Texts) {
        view.for_each_text(&mut |text| self.in_text(text));
    }

    /// Returns the name that the pictures give a request.
    fn of_request(&self, number: usize) -> String {
        // As in the pictures, an author's names take the place of all letters.
        if !self.values.is_empty() {
            return self.values.get(number).map_or_else(|| number.to_string(), verbatim);
        }

        let mut letters = request_letters(self.log, self.log.last_step());
        let letter = letters.find(|(_, other)| *other == number);
        letter.map_or_else(|| number.to_string(), |(letter, _)| letter.to_string())
    }

    fn in_text(&self, text: &mut String) {
        if !text.is_ascii() {
            replace_numbered(REQUEST_MARK, text, &|number| Some(self.of_request(number)));
            replace_numbered(VALUE_MARK, text, &|value| {
                Some(self.values.get(value).map_or_else(|| value.to_string(), verbatim))
            });
        }
        if let Some(space) = self.space.as_ref().filter(|_| ID_SPACES.is_linked()) {
            replace_numbered("k", text, &|key| {
                Some(space.format.write(space.resolve(KeyRef(key.try_into().ok()?))))
            });
            replace_numbered("p", text, &|p| match self.figure.name(p) {
                Some(name) => Some(name.to_owned()),
                None => (p < space.ids.len()).then(|| space.name(ProcessId(p as u32))),
            });
        } else if !self.figure.names.is_empty() || !self.participants.is_empty() {
            replace_numbered("p", text, &|p| {
                self.figure.name(p).map(str::to_owned).or_else(|| self.participants.get(p).cloned())
            });
        }
        if !text.is_ascii() {
            text.retain(|c| c != VERBATIM_MARK);
        }
    }
}
