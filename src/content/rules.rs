//! The format of `rules.toml`: the rules that stand beside an algorithm's picture.
//!
//! Every injected bug must be either a switch or a quotation. A switch needs a scenario, and *Show
//! me* plays the first one that fails. A quotation repeats the English words that the bug
//! contradicts, as in `bugs.no-raise = "A vote is also a promise"`.
//!
//! The tests check the quotations, that each switch causes a failure, and that the replay with the
//! rule pauses at the step in `tests/courses/first_differences.txt`.

use crate::file::{Content, Text, check_names};
use crate::rust::{option, slice};
use serde::Deserialize;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

/// The number of rules that fit beside the picture, and still say how an algorithm works.
const RULE_COUNT: RangeInclusive<usize> = 3..=9;

/// Injected bugs that are no switch, each with the English words of a text that account for it.
/// Only the tests read them.
pub type QuotedBugs = BTreeMap<String, String>;

/// An algorithm's rules. They become a `RulesSpec`.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Rules {
    /// The parameters that change a rule when they differ from their defaults.
    #[serde(default)]
    pub variants: Vec<String>,
    #[serde(rename = "rule")]
    pub all: Vec<Rule>,
    #[serde(default, rename = "switch")]
    pub switches: Vec<SettingSwitch>,
    /// `None` only for an algorithm without rules.
    pub omits: Option<Omissions>,
}

/// The last line of the list, which says what the rules assume and leave out.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Omissions {
    pub text: Text,
    /// The path of the algorithm's source file in the repository.
    pub code: String,
    /// The bugs of the omitted extensions.
    #[serde(default)]
    pub bugs: QuotedBugs,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Rule {
    pub key: String,
    /// The heading, which neighbouring rules with the same role share.
    pub role: Text,
    pub name: Text,
    /// The rule, in which `[clause](name)` marks a clause that a bug or a setting switches off.
    pub text: Text,
    /// The tooltip of the rule's number.
    pub source: Option<Text>,
    /// The bugs that contradict the rule.
    #[serde(default)]
    pub bugs: QuotedBugs,
}

/// A switch that is a setting, and not an injected bug.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SettingSwitch {
    /// The name in the rule's text, and that of the scenario which shows the failure.
    pub name: String,
    pub title: Text,
    /// The parameter that is 0 when the clause is off.
    pub zero: Option<String>,
    /// The sizes of the two quorums that need not overlap when the clause is off.
    pub quorums: Option<[String; 2]>,
}

impl Rules {
    /// Formats the switches that are settings as a `&[SwitchSpec]`.
    pub fn switches_to_rust(&self) -> String {
        slice(self.switches.iter().map(|SettingSwitch { name, title, zero, quorums }| {
            format!(
                "SwitchSpec {{ name: {name:?}, title: {title}, zero: {zero:?}, quorums: {quorums:?} }}"
            )
        }))
    }
}

impl Content for Rules {
    fn validate(&self) -> Result<(), String> {
        if !RULE_COUNT.contains(&self.all.len()) {
            return Err(format!("the number of rules must be in {RULE_COUNT:?}"));
        }
        check_names(self.all.iter().map(|rule| &rule.key))?;
        if self.omits.is_none() {
            return Err("the table [omits] is missing".to_owned());
        }

        for SettingSwitch { name, zero, quorums, .. } in &self.switches {
            if zero.is_some() == quorums.is_some() {
                return Err(format!("switch `{name}` needs one of `zero` and `quorums`"));
            }
        }
        check_names(self.switches.iter().map(|switch| &switch.name))
    }

    fn to_rust(&self) -> String {
        let rules = slice(self.all.iter().map(|Rule { key, role, name, text, source, .. }| {
            let source = option(source.as_ref());
            format!(
                "RuleSpec {{ key: {key:?}, role: {role}, name: {name}, text: {text}, source: {source} }}"
            )
        }));
        let switches = self.switches_to_rust();
        let omits = option(self.omits.as_ref().map(|omits| &omits.text));
        let code = self.omits.as_ref().map_or("", |omits| &omits.code);
        let variants = &self.variants;
        format!(
            "RulesSpec {{ rules: {rules}, switches: {switches}, variants: &{variants:?}, \
             omits: {omits}, code: {code:?} }}"
        )
    }
}
