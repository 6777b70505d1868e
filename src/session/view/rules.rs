//! Finds the rules of the algorithm that a run's current step uses, and the one that is off.

use crate::OpenRun;
use crate::describe;
use bivalent_engine::run::{ProtocolText, TimeMachine, Trigger};
use bivalent_protocols::AnyProtocol;
use bivalent_wire::navigation::rules::RulePart;
use bivalent_wire::words::Language;
use bivalent_wire::{OffRule, RunView, say};

impl OpenRun {
    /// Gives a view, which may be of a later step, the decision and the rules of the current one.
    pub fn explain_in(&self, view: &mut RunView, language: Language) {
        let machine = self.tree.current_run();
        view.rules = rules_at_current_step(machine).into_iter().map(str::to_owned).collect();

        let decision = describe::decision(machine.log(), machine.step(), language);
        view.happened = decision.unwrap_or_default();
        self.names().apply(&mut view.happened);
    }

    /// Returns the first rule that has a clause which is switched off.
    pub(super) fn off_rule(&self, language: Language) -> Option<OffRule> {
        let bugs = self.scenario().settings.bug_settings();
        // A bug's scenario may also fix the timing, which is then not what the run is about.
        let off: Vec<&str> = if bugs.is_empty() {
            let switches = self.protocol().setting_switches().iter();
            switches.filter(|it| it.is_off(self.scenario())).map(|it| it.name).collect()
        } else {
            bugs.iter().map(|(_, name)| name.as_str()).collect()
        };
        if off.is_empty() {
            return None;
        }

        (1..).zip(self.protocol().listed_rules()).find_map(|(number, rule)| {
            let parts = RulePart::split(rule.text.say(language));
            let mut switches = parts.iter().filter_map(|part| part.switch.as_deref());
            let switch = switches.find(|name| off.contains(name))?;

            let name = rule.name.say(language);
            let mark =
                |part: &RulePart| (part.text.clone(), part.switch.as_deref() == Some(switch));
            let bug = bugs.iter().find(|(_, name)| name == switch);
            Some(OffRule {
                number,
                heading: say!(language, "Rule {number}, {name}:", "规则 {number}（{name}）："),
                text: parts.iter().map(mark).collect(),
                bug: bug.map(|(parameter, _)| parameter.clone()),
                restoring: self.restoring_settings(),
            })
        })
    }
}

/// Returns the keys of the rules that the current step marks, each once. The rule of the step's
/// trigger comes first.
pub(crate) fn rules_at_current_step(machine: &TimeMachine<AnyProtocol>) -> Vec<&'static str> {
    let all = machine.log().current_state();
    let mut keys = Vec::new();
    for step in machine.log().reactions(machine.step()) {
        // A Byzantine process is bound by no rule.
        if matches!(step.trigger, Trigger::Crash) || all.state_of(step.process).is_byzantine {
            continue;
        }

        for key in machine.protocol().rules(&step, all.state_of(step.process).process) {
            if !keys.contains(&key) {
                keys.push(key);
            }
        }
    }
    keys
}
