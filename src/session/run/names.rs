//! Replaces `p0`, `p1`, ... in a run's texts by the names that a figure's author chose, or by an
//! overlay's identifiers. Likewise writes keys (`k12`) and values as the run names them.
//!
//! Protocols and monitors know only numbers, so the names cannot affect a run. Users' data
//! enters a text through [`verbatim`], which protects it.

use super::Run;
use super::requests::Requests;
use super::texts::Texts;
use crate::describe;
use bivalent_engine::run::{IdSpace, KeyRef, ProtocolText};
use bivalent_engine::sim::ProcessId;
use bivalent_protocols::parts::ID_SPACES;
use bivalent_protocols::pbft::digest::REQUEST_MARK;
use bivalent_wire::EventView;
use bivalent_wire::link::figure::{Figure, replace_numbered};
use bivalent_wire::words::{Language, VALUE_MARK, VERBATIM_MARK, verbatim};

/// The names of a run's processes, keys and values.
pub(crate) struct Names<'a> {
    figure: &'a Figure,
    /// The names that a trace gives its processes.
    participants: Vec<String>,
    space: Option<IdSpace>,
    /// The names of values by number.
    values: Vec<String>,
    requests: Option<Requests>,
}

/// Returns the names of values by number, with the author's in place of the protocol's.
fn renamed(mut names: Vec<String>, figure: &Figure) -> Vec<String> {
    for (value, name) in &figure.values {
        names.extend((names.len()..=*value as usize).map(|number| number.to_string()));
        names[*value as usize].clone_from(name);
    }
    names
}

impl Run {
    pub(crate) fn names(&self) -> Names<'_> {
        let scenario = self.scenario();
        let participants =
            self.trace().map_or_else(|| self.chosen_names(), |trace| trace.names.clone());
        let values = self.protocol().placeholder_names(scenario).unwrap_or_default();
        Names {
            figure: &scenario.figure,
            participants,
            space: self.id_space(),
            values: renamed(values, &scenario.figure),
            requests: self.requests(),
        }
    }

    /// Returns the events of steps `from..to` with `p0`, `p1`, ... in place of the processes' names.
    pub fn unnamed_events(&self, from: u32, to: u32, language: Language) -> Vec<EventView> {
        let log = self.log();
        let mut events: Vec<_> =
            (from..to).map_while(|step| describe::event_view(log, step, language)).collect();
        let figure = Figure::default();
        Names { figure: &figure, participants: Vec::new(), ..self.names() }.apply(&mut events);
        events
    }

    /// Returns the names that the processes give themselves, if any does. Equal ones get their numbers.
    fn chosen_names(&self) -> Vec<String> {
        let all = self.engine().configuration();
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

    /// Returns the names of values in pictures, where requests have letters too.
    pub(crate) fn drawn_value_names(&self, language: Language) -> Vec<String> {
        let mut names = self.value_names(language);
        if !names.is_empty() {
            return names;
        }
        for (letter, value) in self.requests().unwrap_or_default().letters() {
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
        view.rename(self);
    }

    /// Returns the number that a protocol's value has in views.
    pub fn number(&self, value: u32) -> u32 {
        self.requests.as_ref().map_or(value, |requests| requests.number(value))
    }

    /// Returns the name that the pictures give a request.
    fn of_request(&self, identifier: u32) -> String {
        let number = self.number(identifier) as usize;

        // As in the pictures, an author's names take the place of all letters.
        if !self.values.is_empty() {
            return self.values.get(number).map_or_else(|| number.to_string(), verbatim);
        }

        let mut letters = self.requests.iter().flat_map(Requests::letters);
        let letter = letters.find(|(_, other)| *other == number);
        letter.map_or_else(|| number.to_string(), |(letter, _)| letter.to_string())
    }

    pub(super) fn in_text(&self, text: &mut String) {
        if !text.is_ascii() {
            replace_numbered(REQUEST_MARK, text, &|identifier| {
                Some(self.of_request(identifier.try_into().ok()?))
            });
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
