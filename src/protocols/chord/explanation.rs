//! Says why a Chord node acted as it did in a step. The hops of a user's lookup are explained in
//! `choice.rs`.

use crate::peers::{OverlaySteps, PeerTransition, name, steps};
use bivalent_overlay::Node;
use bivalent_overlay::chord::node::{ChordNode, Message, Purpose};
use bivalent_overlay::peer::NextHop;
use bivalent_wire::say;
use bivalent_wire::words::Language;

impl OverlaySteps for ChordNode {
    fn explain_step(transition: &PeerTransition<'_, Self>) -> Vec<String> {
        let PeerTransition { step, before, after, language, .. } = *transition;
        let arrived = steps::arrived(step).map(|(_, message)| message);
        let mut reasons =
            Vec::from_iter(arrived.and_then(|message| found_finger(message, language)));
        if after.successor() != before.successor() {
            reasons.extend(new_successor(transition));
        }
        if let Some(node) =
            after.predecessor().filter(|it| Some(*it) != before.predecessor()).map(name)
        {
            reasons.push(match (arrived, before.predecessor().map(name)) {
                (Some(Message::Notify), Some(old)) => say!(
                    language,
                    "{node} is closer than {old}, and becomes its predecessor.",
                    "{node} 比 {old} 更近，成为它的前驱。"
                ),
                _ => say!(language, "Its predecessor is now {node}.", "它的前驱现在是 {node}。"),
            });
        }

        // One reason is enough for a step that sends many messages.
        let mut sent = steps::sent(step).into_iter();
        reasons.extend(sent.find_map(|(to, message)| why_sent(after, to, message, language)));
        if reasons.is_empty() {
            reasons.extend(arrived.and_then(|message| unchanged(message, language)));
        }
        reasons
    }
}

fn found_finger(message: &Message, language: Language) -> Option<String> {
    let (Message::Referral(lookup, NextHop::Owner(owner)) | Message::Found(lookup, Some(owner))) =
        message
    else {
        return None;
    };
    let Purpose::Finger(index) = lookup.purpose else { return None };
    let (owner, number) = (name(*owner), index + 1);
    Some(say!(language, "So its finger {number} is {owner}.", "所以它的指针 {number} 是 {owner}。"))
}

fn new_successor(transition: &PeerTransition<'_, ChordNode>) -> Option<String> {
    let PeerTransition { step, before, after, language, .. } = *transition;
    let node = name(after.successor()?);
    Some(match (steps::arrived(step), before.successor().map(name)) {
        (Some((_, Message::Successors(_))), Some(old)) => say!(
            language,
            "{node} is up and closer than {old}, so it becomes its successor.",
            "{node} 仍在运行，且比 {old} 更近，于是成为它的后继。"
        ),
        (Some((_, Message::Neighbours(..))), Some(old)) => say!(
            language,
            "{node} is closer than {old}, and becomes its successor without a probe.",
            "{node} 比 {old} 更近，未经探测就成为它的后继。"
        ),
        _ => say!(language, "Its successor is now {node}.", "它的后继现在是 {node}。"),
    })
}

fn why_sent(sender: &ChordNode, to: Node, message: &Message, language: Language) -> Option<String> {
    let receiver = name(to);
    Some(match message {
        Message::Stabilize => say!(
            language,
            "It checks whether a new node lies between it and its successor.",
            "它要检查自己与后继之间是否有了新节点。"
        ),
        Message::Neighbours(..) => say!(
            language,
            "From that, {receiver} can tell whether it has a closer successor.",
            "{receiver} 可以据此判断是否有更近的后继。"
        ),
        Message::Probe => say!(
            language,
            "{receiver} would be a closer successor, so it checks that {receiver} is up.",
            "{receiver} 是更近的后继，所以它先确认 {receiver} 仍在运行。"
        ),
        Message::Notify => say!(
            language,
            "It tells its successor that it may be the predecessor.",
            "它告诉后继：自己可能是对方的前驱。"
        ),
        Message::Ping(candidate) => {
            let candidate = name(*candidate);
            say!(
                language,
                "{candidate} is not closer than its predecessor {receiver}, and replaces it only if it is silent.",
                "{candidate} 不比前驱 {receiver} 更近，只有 {receiver} 不应答时才取代它。"
            )
        }
        Message::Welcome(_) => say!(
            language,
            "{receiver} belongs between it and its successor.",
            "{receiver} 的位置在它与后继之间。"
        ),
        Message::Referral(_, NextHop::Owner(owner)) if sender.successor() != Some(*owner) => {
            let owner = name(*owner);
            say!(
                language,
                "Of the nodes that it can use, {owner} is the first at or after the key.",
                "在它可用的节点中，从键开始顺时针的第一个是 {owner}。"
            )
        }
        Message::Referral(_, NextHop::Owner(owner)) => {
            let owner = name(*owner);
            say!(
                language,
                "The key lies between it and its successor {owner}.",
                "键位于它与后继 {owner} 之间。"
            )
        }
        Message::Referral(_, NextHop::Forward(next)) => {
            let next = name(*next);
            say!(
                language,
                "The key lies beyond its successor, and {next} is on the way.",
                "键在它的后继之后，{next} 在通往键的路上。"
            )
        }
        Message::Found(lookup, Some(_)) => {
            let origin = name(lookup.origin);
            say!(
                language,
                "The lookup ends here, and its result goes to {origin}, which started it.",
                "查找到此结束，结果发给发起者 {origin}。"
            )
        }
        Message::Find(lookup) => match lookup.purpose {
            Purpose::Finger(index) => {
                let (origin, number) = (name(lookup.origin), index + 1);
                say!(
                    language,
                    "The lookup that it sends is for finger {number} of {origin}.",
                    "它发出的查找用来刷新 {origin} 的指针 {number}。"
                )
            }
            Purpose::Join => say!(
                language,
                "It looks up its own identifier, to find its place in the ring.",
                "它查找自己的标识符，以确定自己在环上的位置。"
            ),
            Purpose::User => return None,
        },
        _ => return None,
    })
}

/// Explains a message that has changed neither neighbour.
fn unchanged(message: &Message, language: Language) -> Option<String> {
    match message {
        Message::Notify => {
            Some(say!(language, "The sender is already its predecessor.", "发送者已经是它的前驱。"))
        }
        Message::Ping(_) | Message::Probe => {
            Some(say!(language, "That shows that it is up.", "这表明它仍在运行。"))
        }
        _ => None,
    }
}
