//! The rules of `rules.toml` that a step of Lamport clocks uses.

use super::process::LamportProcess;
use bivalent_engine::check::ClockEventKind;
use bivalent_engine::run::Step;

pub fn of_step(step: &Step<'_, LamportProcess>) -> Vec<&'static str> {
    let mut keys = Vec::new();
    for stamped in &step.outputs {
        match stamped.0.event {
            ClockEventKind::Send => keys.push("send"),
            ClockEventKind::Receive => keys.push("receive"),
            ClockEventKind::Internal => {}
        }
    }

    if !step.outputs.is_empty() {
        keys.push("tick");
    }
    keys
}
