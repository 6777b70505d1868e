//! Scenario URLs in unit tests. The session reads and writes all of their syntax, but depends on
//! this crate.

use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{Protocol, TimeMachine};

/// Replays a link up to its step `at`. The link may have only settings, `do` and `at`.
pub fn replay<P: Protocol>(protocol: P, link: &str) -> TimeMachine<P> {
    let prefix = format!("#v1/{}?", protocol.info().name);
    let fields = link.strip_prefix(&prefix).expect("the link names this protocol");

    let (mut settings, mut interventions, mut at) = (Vec::new(), "", 0);
    for field in fields.split('&') {
        match field.split_once('=').expect("a field has a value") {
            ("do", value) => interventions = value,
            ("at", value) => at = value.parse().expect("a step is a number"),
            setting => settings.push(setting),
        }
    }

    let scenario = protocol.scripted_scenario(&settings, interventions, at);
    let mut machine = TimeMachine::new(protocol, &scenario).expect("its requests are valid");
    machine.seek(at);
    machine
}

/// Asserts that these properties hold at the current step.
#[track_caller]
pub fn assert_holds<P: Protocol>(machine: &TimeMachine<P>, properties: &[&str]) {
    for property in properties {
        let found = machine.state().statuses().find(|(name, _)| name == property);
        assert_eq!(found, Some((*property, VerdictStatus::Holds)));
    }
}
