//! An algorithm's rules, and the switches that turn their clauses off.
//!
//! A switch has no state of its own. It reads the run's parameters, so links and undo keep it.

use crate::view::run::{RunDifference, RunView};
use crate::view::script::Chapter;
use crate::view::settings::ParameterView;
use serde::{Deserialize, Serialize};

/// Parameters with their values, as written in links.
pub type Settings = Vec<(String, String)>;

/// The rules of an algorithm. Most algorithms have none.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RuleList {
    pub rules: Vec<Rule>,
    pub switches: Vec<Switch>,
    /// The parameters that change a rule when they differ from their defaults.
    pub variants: Vec<String>,
    /// The last line, which says what the rules assume and leave out.
    pub omits: String,
    /// The path of the algorithm's source file in the repository.
    pub code: String,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Rule {
    /// The name by which a view marks the rule.
    pub key: String,
    /// The process that follows the rule, such as "Acceptor".
    pub role: String,
    pub name: String,
    pub text: Vec<RulePart>,
    /// The rule's place in its paper.
    pub source: Option<String>,
}

/// A part of a rule's text.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RulePart {
    pub text: String,
    /// The name of its switch, if the part is a clause that can be switched off.
    pub switch: Option<String>,
}

impl RulePart {
    /// Splits a rule's text at its clauses, which are written as `[clause](name)`.
    pub fn split(mut text: &str) -> Vec<Self> {
        let plain = |text: &str| Self { text: text.to_owned(), switch: None };
        let mut parts = Vec::new();
        while let Some((before, rest)) = text.split_once('[')
            && let Some((clause, rest)) = rest.split_once("](")
            && let Some((name, rest)) = rest.split_once(')')
        {
            parts.push(plain(before));
            parts.push(Self { text: clause.to_owned(), switch: Some(name.to_owned()) });
            text = rest;
        }
        parts.push(plain(text));
        parts
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Switch {
    pub name: String,
    /// What the algorithm does without the clause.
    pub title: String,
    /// The name of the scenario in which the algorithm then fails.
    pub scenario: String,
    /// The index of the rule that has the clause.
    pub rule: usize,
    pub kind: SwitchKind,
}

/// The way in which a clause is switched off.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum SwitchKind {
    /// This parameter gets the switch's name, which is that of an injected bug.
    Bug(String),
    /// This parameter becomes 0.
    Zero(String),
    /// These two quorum sizes become too small to overlap. A size of 0 means a majority.
    Quorums([String; 2]),
}

fn parameter<'a>(view: &'a RunView, name: &str) -> Option<&'a ParameterView> {
    view.parameters.iter().find(|parameter| parameter.name == name)
}

impl Switch {
    fn parameters(&self) -> &[String] {
        match &self.kind {
            SwitchKind::Bug(name) | SwitchKind::Zero(name) => std::slice::from_ref(name),
            SwitchKind::Quorums(names) => names,
        }
    }

    /// True if the clause is off in a run.
    pub fn is_off(&self, view: &RunView) -> bool {
        let value = |name: &str| parameter(view, name).map(|parameter| parameter.value.as_str());
        let n = view.processes.len();
        match &self.kind {
            SwitchKind::Bug(name) => value(name) == Some(&self.name),
            SwitchKind::Zero(name) => value(name) == Some("0"),
            SwitchKind::Quorums(names) => {
                let size = |name: &String| match value(name).and_then(|size| size.parse().ok()) {
                    None | Some(0) => n / 2 + 1,
                    Some(size) => size,
                };
                names.iter().map(size).sum::<usize>() <= n
            }
        }
    }

    fn off_value(&self, view: &RunView) -> String {
        match self.kind {
            SwitchKind::Bug(_) => self.name.clone(),
            SwitchKind::Zero(_) => "0".to_owned(),
            SwitchKind::Quorums(_) => (view.processes.len() / 2).to_string(),
        }
    }
}

impl RuleList {
    /// Returns the rules that a chapter names.
    pub fn of_chapter<'a>(&'a self, chapter: &'a Chapter) -> impl Iterator<Item = &'a Rule> {
        let rule = |number: &u32| self.rules.get(number.checked_sub(1)? as usize);
        chapter.rules.iter().filter_map(rule)
    }

    pub fn switch(&self, name: &str) -> Option<&Switch> {
        self.switches.iter().find(|switch| switch.name == name)
    }

    /// Returns the index of the rule with this key.
    pub fn position(&self, key: &str) -> Option<usize> {
        self.rules.iter().position(|rule| rule.key == key)
    }

    /// Returns the switch whose clause is off in a run.
    pub fn off_switch(&self, view: &RunView) -> Option<&Switch> {
        self.switches.iter().find(|switch| switch.is_off(view))
    }

    /// Returns the switch whose return has made a difference. An injected bug may have none.
    pub fn restored_switch(&self, difference: &RunDifference) -> Option<&Switch> {
        self.switches.iter().find(|switch| {
            let was_off = |(name, value): &(String, String)| {
                let is_other_bug =
                    matches!(switch.kind, SwitchKind::Bug(_)) && *value != switch.name;
                switch.parameters().contains(name) && !is_other_bug
            };
            difference.settings.iter().any(was_off)
        })
    }

    /// Returns the settings that switch every clause on, and remove any other injected bug.
    pub fn restoring(&self, view: &RunView) -> Settings {
        let bugs = view.broken_rules.iter().map(|bug| &bug.parameter);
        let is_setting = |switch: &&Switch| !matches!(switch.kind, SwitchKind::Bug(_));
        let off = self.switches.iter().filter(is_setting).filter(|switch| switch.is_off(view));
        let names = bugs.chain(off.flat_map(Switch::parameters));

        let parameters = names.filter_map(|name| parameter(view, name));
        parameters.map(|parameter| (parameter.name.clone(), parameter.usual.clone())).collect()
    }

    /// Returns the settings with which `switch` is the only clause that is off.
    pub fn switching_off(&self, switch: &Switch, view: &RunView) -> Settings {
        let mut settings = self.restoring(view);
        let value = switch.off_value(view);
        settings.extend(switch.parameters().iter().map(|name| (name.clone(), value.clone())));
        settings
    }

    /// Returns the settings of a run that make it differ from these rules, except by a switch.
    pub fn variants_in<'a>(&self, view: &'a RunView) -> Vec<&'a ParameterView> {
        let switched = self.off_switch(view).map_or(&[][..], Switch::parameters);
        let names = self.variants.iter().filter(|name| !switched.contains(name));
        let parameters = names.filter_map(|name| parameter(view, name));
        parameters.filter(|parameter| parameter.value != parameter.usual).collect()
    }
}
