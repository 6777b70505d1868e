//! The rules of `rules.toml` that a step of Pastry uses.

use super::choice;
use crate::peers::{Output, PeerProcess, steps};
use bivalent_engine::run::Step;
use bivalent_overlay::pastry::node::{Message, PastryNode, Rule};

/// Returns the keys of the rules. `process` is the state after the step.
pub fn of_step(
    step: &Step<'_, PeerProcess<PastryNode>>,
    process: &PeerProcess<PastryNode>,
) -> Vec<&'static str> {
    let mut keys = Vec::from_iter(steps::arrived(step).and_then(|(_, it)| of_received(it)));
    if steps::starts_join(step) {
        keys.push("join");
    }
    if steps::timed_out(step).is_some() {
        keys.push("repair");
    }

    let Some(node) = process.peer() else { return keys };
    let cx = process.context();
    for (to, message) in steps::sent(step) {
        keys.extend(match message {
            Message::Lookup(trace) => choice::rule(node, cx, trace.key, to).and_then(of_hop),
            Message::Probe(_) | Message::LeaseRequest { .. } | Message::Announce { .. } => {
                Some("ready")
            }
            Message::JoinState { .. } => Some("admit"),
            Message::Ping(_) => Some("repair"),
            _ => None,
        });
    }

    for output in &step.outputs {
        match output {
            Output::Joined => keys.push("ready"),
            // Outside its leaf set, a node keeps a key only if the rare case finds no better node.
            Output::Lookup(trace) if trace.owner.is_some() => {
                let is_covered = node.router(cx, trace.key, &[]).leaf_set_covers();
                keys.push(if is_covered { "leaf" } else { "rare" });
            }
            _ => {}
        }
    }
    keys
}

fn of_hop(rule: Rule) -> Option<&'static str> {
    match rule {
        Rule::LeafSet => Some("leaf"),
        Rule::Table => Some("table"),
        Rule::Rare => Some("rare"),
        Rule::Replica | Rule::Chance => None,
    }
}

fn of_received(message: &Message) -> Option<&'static str> {
    match message {
        Message::JoinState { .. } => Some("join"),
        Message::Probe(_)
        | Message::ProbeReply(_)
        | Message::LeaseRequest { .. }
        | Message::LeaseReply { .. }
        | Message::Announce { .. } => Some("ready"),
        Message::Join { .. } | Message::Rejoin(_) | Message::Ready => Some("admit"),
        Message::LeafSetRequest(_)
        | Message::LeafSetReply(..)
        | Message::EntryRequest(_)
        | Message::EntryReply(..)
        | Message::Ping(_)
        | Message::Pong(_) => Some("repair"),
        _ => None,
    }
}
