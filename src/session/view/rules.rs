//! Adds the reason and the rules of a step to a view, and finds the rule that is off.

use crate::describe::{self, rules_at_current_step};
use crate::run::Run;
use crate::switch::restoring_settings;
use bivalent_wire::navigation::rules::RulePart;
use bivalent_wire::words::Language;
use bivalent_wire::{OffRule, RunView, say};

/// Gives a view, which may be of a later step, the decision and the rules of the current one.
pub fn explain_in(run: &Run, view: &mut RunView, language: Language) {
    let machine = run.machine();
    view.rules = rules_at_current_step(machine).into_iter().map(str::to_owned).collect();

    let decision = describe::decision(machine.log(), machine.step(), language);
    view.happened = decision.unwrap_or_default();
    run.names().apply(&mut view.happened);
}

/// Returns the first rule that has a clause which is switched off.
pub(super) fn off_rule(run: &Run, language: Language) -> Option<OffRule> {
    let bugs = run.scenario().settings.bug_settings();
    // A bug's scenario may also fix the timing, which is then not what the run is about.
    let off: Vec<&str> = if bugs.is_empty() {
        let switches = run.protocol().setting_switches().iter();
        switches.filter(|it| it.is_off(run.scenario())).map(|it| it.name).collect()
    } else {
        bugs.iter().map(|(_, name)| name.as_str()).collect()
    };
    if off.is_empty() {
        return None;
    }

    (1..).zip(run.protocol().listed_rules()).find_map(|(number, rule)| {
        let parts = RulePart::split(rule.text.say(language));
        let mut switches = parts.iter().filter_map(|part| part.switch.as_deref());
        let switch = switches.find(|name| off.contains(name))?;

        let name = rule.name.say(language);
        let mark = |part: &RulePart| (part.text.clone(), part.switch.as_deref() == Some(switch));
        let bug = bugs.iter().find(|(_, name)| name == switch);
        Some(OffRule {
            number,
            heading: say!(language, "Rule {number}, {name}:", "规则 {number}（{name}）："),
            text: parts.iter().map(mark).collect(),
            bug: bug.map(|(parameter, _)| parameter.clone()),
            restoring: restoring_settings(run),
        })
    })
}
