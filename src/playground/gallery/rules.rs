//! Builds an algorithm's list of rules for the catalog.

use bivalent_protocols::shared::content::{RuleSpec, RulesSpec};
use bivalent_wire::navigation::catalog::Bug;
use bivalent_wire::navigation::rules::{Rule, RuleList, RulePart, Switch, SwitchKind};
use bivalent_wire::words::Language;

/// Returns the rules in `language`. `bugs` are those of the same algorithm.
pub(super) fn rule_list(spec: &RulesSpec, bugs: &[Bug], language: Language) -> RuleList {
    let rule = |rule: &RuleSpec| Rule {
        key: rule.key.to_owned(),
        role: rule.role.say(language).to_owned(),
        name: rule.name.say(language).to_owned(),
        text: RulePart::split(rule.text.say(language)),
        source: rule.source.map(|source| source.say(language).to_owned()),
    };
    let rules: Vec<Rule> = spec.rules.iter().map(rule).collect();

    let mut switches = Vec::new();
    for (index, rule) in rules.iter().enumerate() {
        for name in rule.text.iter().filter_map(|part| part.switch.as_deref()) {
            let setting = setting_switch(spec, name, index, language);
            switches.extend(setting.or_else(|| bug_switch(bugs, name, index)));
        }
    }

    let variants = spec.variants.iter().map(|&name| name.to_owned()).collect();
    let omits = spec.omits.map_or("", |omits| omits.say(language)).to_owned();
    RuleList { rules, switches, variants, omits, code: spec.code.to_owned() }
}

fn setting_switch(spec: &RulesSpec, name: &str, rule: usize, language: Language) -> Option<Switch> {
    let switch = spec.switches.iter().find(|switch| switch.name == name)?;
    let kind = match switch.quorums {
        Some(sizes) => SwitchKind::Quorums(sizes.map(str::to_owned)),
        None => SwitchKind::Zero(switch.zero?.to_owned()),
    };
    let title = switch.title.say(language).to_owned();
    Some(Switch { name: name.to_owned(), title, scenario: name.to_owned(), rule, kind })
}

fn bug_switch(bugs: &[Bug], name: &str, rule: usize) -> Option<Switch> {
    let bug = bugs.iter().find(|bug| bug.value == name && !bug.is_large)?;
    Some(Switch {
        name: name.to_owned(),
        title: bug.title.clone(),
        scenario: bug.scenario.clone()?,
        rule,
        kind: SwitchKind::Bug(bug.parameter.clone()),
    })
}
