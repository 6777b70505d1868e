//! The rules of `rules.toml` that a step of One-Hop uses.

use crate::peers::{self, PeerProcess, steps};
use bivalent_engine::run::Step;
use bivalent_overlay::one_hop::node::{Message, OneHopNode, Output, Route};

pub fn of_step(step: &Step<'_, PeerProcess<OneHopNode>>) -> Vec<&'static str> {
    let mut keys = Vec::new();
    if let Some((_, message)) = steps::arrived(step) {
        add_rules_of(message, &mut keys);
    }

    for output in &step.outputs {
        match output {
            peers::Output::Lookup(_) => keys.push("lookup"),
            peers::Output::Peer(output) => match **output {
                Output::Suspected(_) => keys.push("report"),
                Output::TookOver => keys.push("lead"),
                Output::Learned(_) => {}
            },
            _ => {}
        }
    }

    for (_, message) in steps::sent(step) {
        add_rules_of(message, &mut keys);
    }
    keys
}

/// Adds the rules that a message marks, both when it is sent and when it arrives.
fn add_rules_of(message: &Message, keys: &mut Vec<&'static str>) {
    match message {
        Message::Lookup(..) | Message::Answer(_) | Message::Redirect(..) => keys.push("lookup"),
        Message::Join { .. } | Message::AskLeader(_) | Message::Table(_) => keys.push("join"),
        Message::Notify { route, is_recovery, .. } => {
            keys.push(match route {
                Route::Leader => "report",
                Route::Slice(_) => "slices",
                Route::Unit(_) => "units",
                Route::Successor | Route::Predecessor => "pass",
            });
            if *is_recovery {
                keys.push("resend");
            }
        }
        Message::Suspected(_) | Message::Leave(_) => {}
    }
}
