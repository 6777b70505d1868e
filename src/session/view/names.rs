//! Replaces `p0`, `p1`, ... in a run's texts by the names that a figure's author chose, or by an
//! overlay's identifiers. Likewise writes keys (`k12`) and values (`V2`) as the run names them.
//!
//! Protocols and monitors know only numbers, so the names cannot affect a run.

use super::texts::Texts;
use crate::OpenRun;
use bivalent_engine::check::Value;
use bivalent_engine::run::{IdSpace, KeyRef, ProtocolText, Scenario};
use bivalent_engine::sim::ProcessId;
use bivalent_protocols::parts::ID_SPACES;
use bivalent_wire::EventView;
use bivalent_wire::figure::{Figure, replace_numbered};
use bivalent_wire::words::Language;

/// The words after which a number is a value, in the texts of protocols without placeholders.
const BEFORE_VALUES: &str = "decides |decided |proposes |proposed |propose |votes |value |read |write |wrote |writing |\
    written |stores |returned |:= |→ |a=|b=|决定 |决定了 |提出 |提出了 |投给 |值 |值为 |读到 |读到了 |写 |写入 |写入了 ";

/// The names of a run's processes, keys and values.
pub(crate) struct Names<'a> {
    figure: &'a Figure,
    space: Option<IdSpace>,
    /// The names of values by number, if the protocol's texts have placeholders for them.
    values: Option<Vec<String>>,
}

/// Returns the names of values by number, with the author's in place of the protocol's.
fn renamed(mut names: Vec<String>, figure: &Figure) -> Vec<String> {
    for (value, name) in &figure.values {
        names.extend((names.len()..=*value as usize).map(|number| number.to_string()));
        names[*value as usize].clone_from(name);
    }
    names
}

impl OpenRun {
    pub(crate) fn names(&self) -> Names<'_> {
        self.names_in(self.scenario())
    }

    pub(super) fn names_in<'a>(&self, scenario: &'a Scenario) -> Names<'a> {
        Names {
            figure: &scenario.figure,
            space: self.id_space_in(scenario),
            values: self
                .protocol()
                .placeholder_names(scenario)
                .map(|it| renamed(it, &scenario.figure)),
        }
    }

    /// Returns the names of proposed values, by number. A value past the end has none.
    pub fn value_names(&self, language: Language) -> Vec<String> {
        let own = self.protocol().placeholder_names(self.scenario()).unwrap_or_else(|| {
            let fixed = self.protocol().value_names().iter();
            fixed.map(|name| name.say(language).to_owned()).collect()
        });
        renamed(own, &self.scenario().figure)
    }

    /// Returns the name of a proposed value, or its number if it has none.
    pub fn value_name(&self, value: u32, language: Language) -> String {
        let name = self.value_names(language).into_iter().nth(value as usize);
        name.unwrap_or_else(|| value.to_string())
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
        let has_names = !self.figure.names.is_empty() || !self.figure.values.is_empty();
        if self.space.is_some() || self.values.is_some() || has_names {
            view.for_each_text(&mut |text| self.in_text(text));
        }
    }

    /// Like [`Self::apply`], and also renames the labels that consist of a value's number.
    pub fn apply_to_events(&self, events: &mut Vec<EventView>) {
        for EventView { labels, received, sends, .. } in events.iter_mut() {
            let messages = received.iter_mut().chain(sends);
            let arrows =
                messages.filter_map(|it| Some((it.label.text.as_mut()?, it.mark.unwrap_or(0))));
            let labels = labels.iter_mut().filter_map(|it| Some((&mut it.text, it.mark?)));
            for (text, value) in labels.chain(arrows) {
                if let Some(name) =
                    self.figure.value_name(value).filter(|_| *text == value.to_string())
                {
                    name.clone_into(text);
                }
            }
        }
        self.apply(events);
    }

    fn in_text(&self, text: &mut String) {
        if let Some(names) = &self.values {
            replace_numbered(Value::PREFIX, text, &|value| {
                Some(names.get(value).cloned().unwrap_or_else(|| value.to_string()))
            });
        } else if !self.figure.values.is_empty() {
            for word in BEFORE_VALUES.split('|') {
                replace_numbered(word, text, &|value| {
                    Some(format!("{word}{}", self.figure.value_name(value.try_into().ok()?)?))
                });
            }
        }
        if let Some(space) = self.space.as_ref().filter(|_| ID_SPACES.is_linked()) {
            replace_numbered("k", text, &|key| {
                Some(space.format.write(space.resolve(KeyRef(key.try_into().ok()?))))
            });
            replace_numbered("p", text, &|p| match self.figure.name(p) {
                Some(name) => Some(name.to_owned()),
                None => (p < space.ids.len()).then(|| space.name(ProcessId(p as u32))),
            });
        } else {
            self.figure.rename("p", text);
        }
    }
}
