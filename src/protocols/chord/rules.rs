//! The rules of `rules.toml` that a step of Chord uses.

use crate::peers::{Output, PeerProcess, steps};
use bivalent_engine::run::Step;
use bivalent_overlay::chord::node::{ChordNode, Message, Purpose};

pub fn of_step(step: &Step<'_, PeerProcess<ChordNode>>) -> Vec<&'static str> {
    let mut keys = Vec::from_iter(steps::arrived(step).and_then(|(_, it)| of_message(it)));
    if steps::starts_join(step) {
        keys.push("join");
    }
    if steps::timed_out(step).is_some() {
        keys.push("skip");
    }

    keys.extend(steps::sent(step).into_iter().filter_map(|(_, it)| of_message(it)));
    if step.outputs.iter().any(|output| matches!(output, Output::Lookup(_))) {
        keys.push("find");
    }
    keys
}

/// Returns the rule that a message marks, both when it is sent and when it arrives.
fn of_message(message: &Message) -> Option<&'static str> {
    Some(match message {
        Message::Find(lookup)
        | Message::Referral(lookup, _)
        | Message::Confirm(lookup)
        | Message::Found(lookup, _) => match lookup.purpose {
            Purpose::User | Purpose::Join => "find",
            Purpose::Finger(_) => "fingers",
        },
        Message::Welcome(_) => "join",
        Message::Stabilize
        | Message::Neighbours(..)
        | Message::Probe
        | Message::CopyList
        | Message::Successors(_) => "stabilize",
        Message::Notify | Message::Ping(_) => "notify",
        Message::Leave(..) => return None,
    })
}
