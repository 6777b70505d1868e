//! Finds the cause of a lost event or of a wrong leader in One-Hop.

use super::properties::DISSEMINATION;
use super::text::describe_change;
use crate::peers::causes::{Run, false_suspicion, last_output, survivor};
use crate::peers::{Output, name};
use bivalent_engine::run::Cause;
use bivalent_overlay::Node;
use bivalent_overlay::one_hop::node::{self, Change, Config, Message, OneHopNode, Route};
use bivalent_wire::say;
use bivalent_wire::words::Language;

type Trace<'a> = Run<'a, OneHopNode>;

/// The live members at the end of the run.
type Members<'a> = [(Node, &'a OneHopNode)];

pub fn find(run: &Trace<'_>, language: Language) -> Option<Cause> {
    let setup = &run.states.first()?.2.setup;
    let member = |node: &Node| Some((*node, survivor(run, *node)?.peer()?));
    let members: Vec<_> = setup.ring.iter().filter_map(member).collect();
    if run.property == DISSEMINATION.name {
        return lost_event(run, &members, language).or_else(|| {
            let is_missing = |node: &Node| members.iter().any(|it| !it.1.believes(*node));
            let mut missing = members.iter().map(|it| it.0).filter(is_missing);
            missing.find_map(|node| suspected(run, node, language))
        });
    }
    foreign_leader(&setup.config, &members, language)
        .or_else(|| two_leaders(run, &members, language))
}

fn suspected(run: &Trace<'_>, suspect: Node, language: Language) -> Option<Cause> {
    let (_, node, _) = run.outputs.iter().rfind(|it| *it.2 == Output::Timeout(suspect))?;
    false_suspicion(run, node.0, suspect, language)
}

/// Blames the last node that failed after it had got an event that a member still lacks.
fn lost_event(run: &Trace<'_>, members: &Members<'_>, language: Language) -> Option<Cause> {
    let received = run.received.iter().flat_map(|it| {
        let changes = match it.message.payload() {
            Some(Message::Notify { changes, .. }) => &changes[..],
            _ => &[],
        };
        changes.iter().map(|change| (it.step, it.to, *change))
    });
    let noticed = run.outputs.iter().filter_map(|&(step, p, output)| {
        let Output::Peer(output) = output else { return None };
        match **output {
            node::Output::Learned(change) => Some((step, p, change)),
            node::Output::Suspected(node) => Some((step, p, Change { node, version: 0 })),
            node::Output::TookOver => None,
        }
    });
    let lost = received.chain(noticed).filter_map(|(step, holder, change)| {
        let is_current = change.is_join() == survivor(run, change.node).is_some();
        let uninformed =
            members.iter().find(|it| it.1.believes(change.node) != change.is_join())?;
        let has_failed = survivor(run, holder.0).is_none()
            || run.restarts.between(holder, step, u32::MAX).is_some();
        (is_current && has_failed).then_some((step, holder, change, name(uninformed.0)))
    });
    let (step, holder, change, uninformed) = lost.max_by_key(|it| it.0)?;
    let event = describe_change(change, language);
    let cause = Cause::new(
        say!(language, "An event was lost with {holder}", "事件随 {holder} 一起丢失"),
        say!(
            language,
            "{holder} knew that {event}, but crashed or left. No other node passes that event on to {uninformed}.",
            "{holder} 得知 {event}，随后却崩溃或离开了。没有其他节点把这个事件传给 {uninformed}。"
        ),
    );
    Some(cause.blame(
        step,
        say!(language, "{holder} holds the event that {event}", "{holder} 持有“{event}”这一事件"),
    ))
}

fn foreign_leader(config: &Config, members: &Members<'_>, language: Language) -> Option<Cause> {
    let mut choices = members.iter().filter_map(|it| Some((it.0, it.1.partner(Route::Leader)?)));
    let (node, leader) = choices.find(|it| config.slice_of(it.0) != config.slice_of(it.1))?;
    let (node, leader) = (name(node), name(leader));
    Some(Cause::new(
        say!(language, "{node} chose a leader outside its slice", "{node} 选了切片之外的领导者"),
        say!(
            language,
            "It knows no member in the second half of its slice, and took the next node, {leader}. The correct rule stays within the slice.",
            "它所知的成员都不在本切片的后半段，于是选了下一个节点 {leader}。正确的规则只在切片之内选择。"
        ),
    ))
}

/// Explains why one of two leaders of a slice does not list the other.
fn two_leaders(run: &Trace<'_>, members: &Members<'_>, language: Language) -> Option<Cause> {
    let config = &run.states.first()?.2.setup.config;
    let leaders = members.iter().filter(|it| it.1.is_slice_leader(it.0));
    let pairs = leaders.clone().flat_map(|a| leaders.clone().map(move |b| (a, b.0)));

    // Each may lack the other, but only one of them would give way if it knew better.
    let would_yield = |(node, peer): &(Node, &OneHopNode), rival: Node| {
        let is_member = |other| other == rival || peer.believes(other);
        !peer.believes(rival)
            && config.slice_leader(config.slice_of(*node), is_member) == Some(rival)
    };
    let mut unaware = pairs.filter(|(leader, rival)| would_yield(leader, *rival));
    unaware.clone().find_map(|(_, rival)| suspected(run, rival, language)).or_else(|| {
        let (&(node, _), rival) = unaware.find(|it| last_output(run, it.1, &Output::Joined).is_some())?;
        let (node, rival) = (name(node), name(rival));
        let table = run.sent.iter().rfind(|it| it.to == rival && matches!(it.message.payload(), Some(Message::Table(_))))?;
        let from = table.from;
        let cause = Cause::new(
            say!(language, "{node} has not heard that {rival} joined", "{node} 尚未得知 {rival} 已加入"),
            say!(language, "There is no election. Each node reads its leader from its own table, and the two tables differ.", "领导者不经选举，而由各节点根据自己的成员表确定，但这两张表并不一致。"),
        );
        Some(cause.blame(table.step, say!(language, "{from} lets {rival} join", "{from} 接纳 {rival} 加入")))
    })
}
