//! Finds the reason why a Pastry node claims a key that belongs to another.

use super::claims::claims;
use super::properties::{WrongClaim, wrong_claim};
use crate::peers::causes::{Run, false_suspicion, last_output, state, survivor};
use crate::peers::{Output, key_ref, name};
use bivalent_engine::run::Cause;
use bivalent_overlay::Node;
use bivalent_overlay::pastry::node::{Cx, Message, PastryNode};
use bivalent_overlay::pastry::{JoinProtocol, Settings, Variant};
use bivalent_overlay::peer::{NextHop, Peer};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};

type Trace<'a> = Run<'a, PastryNode>;

pub fn find(run: &Trace<'_>, language: Language) -> Option<Cause> {
    let setup = &run.states.first()?.2.setup;
    let claimed = |node: &Node| {
        let process = survivor(run, *node)?;
        Some((*node, claims(process.peer()?, process.context())))
    };
    let members: Vec<_> = setup.ring.iter().filter_map(claimed).collect();
    let claim = wrong_claim(setup, &members.iter().map(|it| (it.0, &it.1)).collect::<Vec<_>>())?;
    routing_bug(run, &claim, language)
        .or_else(|| false_suspicion(run, claim.claimant, claim.owner, language))
        .or_else(|| stale_suspicion(run, claim.claimant, claim.owner, language))
        .or_else(|| stale_suspicion(run, claim.owner, claim.claimant, language))
        .or_else(|| early_join(run, &claim, language))
        .or_else(|| lost_leaves(run, &claim, language))
}

/// Blames the injected routing rule, if the paper's rule would forward the key.
fn routing_bug(run: &Trace<'_>, claim: &WrongClaim, language: Language) -> Option<Cause> {
    let process = survivor(run, claim.claimant)?;
    let sound = Settings { variant: Variant::Sound, ..process.setup.config.clone() };
    let cx = Cx { config: &sound, ..process.context() };
    let NextHop::Forward(next) = process.peer()?.next_hop(cx, claim.key, &[]) else { return None };
    let (node, next, key) = (name(claim.claimant), name(next), key_ref(claim.key));
    let title = match process.setup.config.variant {
        Variant::NoRareCase => {
            say!(language, "{node} stops at an empty table entry", "{node} 遇到空表项就停止转发")
        }
        _ => say!(
            language,
            "The leaf set of {node} does not wrap around",
            "{node} 的叶集没有首尾相接"
        ),
    };
    let explanation = say!(
        language,
        "It takes key {key} for its own. The paper's rule would forward that key to {next}.",
        "它把键 {key} 当作自己的。按论文的规则，这个键应转发给 {next}。"
    );
    Some(Cause::new(title, explanation))
}

/// Blames a timeout during the join of `node`, if `suspect` restarted before that join ended.
fn stale_suspicion(
    run: &Trace<'_>,
    node: Node,
    suspect: Node,
    language: Language,
) -> Option<Cause> {
    let timeout = last_output(run, node, &Output::Timeout(suspect))?;
    let ready = last_output(run, node, &Output::Joined)?;
    let (node, suspect) = (name(node), name(suspect));
    let restart = run.restarts.between(suspect, timeout, ready)?;
    let cause = Cause::new(
        say!(language, "{node} missed the restart of {suspect}", "{node} 不知道 {suspect} 已重启"),
        say!(
            language,
            "It found {suspect} down during its join, and became ready without it. LuPastry's proof does not cover crashes.",
            "它在加入过程中发现 {suspect} 已崩溃，于是撇开该节点完成了加入。LuPastry 的证明不涵盖崩溃。"
        ),
    );
    let title = say!(language, "{node} gives up on {suspect}", "{node} 不再等待 {suspect}");
    Some(cause.blame(timeout, title).show_restart(Some(restart), suspect, language))
}

/// Blames the joins of the two nodes, if the violation occurs as one of them becomes ready.
fn early_join(run: &Trace<'_>, claim: &WrongClaim, language: Language) -> Option<Cause> {
    let joined = |node| last_output(run, node, &Output::Joined);
    let (claimant, owner, end) = (name(claim.claimant), name(claim.owner), run.states.last()?.0);
    let title = if joined(claim.owner) == Some(end) {
        say!(
            language,
            "{owner} became ready before {claimant} had it as a leaf",
            "{claimant} 还没把 {owner} 加入叶集，后者就已就绪"
        )
    } else if joined(claim.claimant) == Some(end) {
        say!(
            language,
            "{claimant} became ready without {owner} as a leaf",
            "{claimant} 就绪时，叶集中没有 {owner}"
        )
    } else {
        return None;
    };
    let protocol = run.states[0].2.setup.config.protocol;
    let mut cause = Cause::new(title, flaw(protocol).say(language).to_owned());
    for (node, other) in [(claimant, owner), (owner, claimant)] {
        let Some(ready) = joined(node.0) else { continue };
        let mut sent = run.sent.iter().rev().filter(|it| it.to == node && it.step < ready);
        let (step, from, state) = sent.find_map(|it| match it.message.payload()? {
            Message::JoinState { state, is_last: true, .. } => Some((it.step, it.from, state)),
            _ => None,
        })?;
        let title = match from == other || state.tables.leaves().any(|leaf| leaf == other.0) {
            true => say!(language, "{from} lets {node} join", "{from} 接纳 {node} 加入"),
            false => say!(
                language,
                "{from} sends {node} a leaf set without {other}",
                "{from} 发给 {node} 的叶集中没有 {other}"
            ),
        };
        cause = cause.blame(step, title);
        if ready < end {
            cause = cause.show(ready, say!(language, "{node} is ready", "{node} 已就绪"));
        }
    }
    Some(cause)
}

fn flaw(protocol: JoinProtocol) -> Phrase {
    match protocol {
        JoinProtocol::Announce => phrase!(
            "A new node takes its keys as soon as it has its tables. Its neighbours keep those keys until its announcement arrives.",
            "新节点一得到路由状态就接管自己的键。而在通告到达之前，相邻节点仍认为这些键属于自己。"
        ),
        JoinProtocol::Timestamps => phrase!(
            "A new node waits only for the nodes in its own tables, and those can lack a node that joins at the same time.",
            "新节点只等待自己表中的节点确认，而同时加入的节点可能不在表中。"
        ),
        JoinProtocol::Probes => phrase!(
            "An answer to a probe does not confirm that two nodes are adjacent. The corrected join waits for a lease from both neighbours.",
            "探测得到应答，并不表示两个节点相邻。修正后的加入过程要等到两侧相邻节点都授予租约。"
        ),
        JoinProtocol::Leases => phrase!(
            "A lease is only as good as the leaf set of the node that grants it. The corrected join admits one node at a time.",
            "授予者的叶集不完整时，租约也不可靠。修正后的加入过程一次只接纳一个节点。"
        ),
        JoinProtocol::OneAtATime => phrase!(
            "Its leases rested on incomplete leaf sets. LuPastry's proof excludes that only without failures and departures.",
            "它的租约依据的是不完整的叶集。只有在没有故障、也没有节点离开时，LuPastry 的证明才排除这种情况。"
        ),
    }
}

/// Blames the timeouts that removed the claimant's leaves.
fn lost_leaves(run: &Trace<'_>, claim: &WrongClaim, language: Language) -> Option<Cause> {
    let (node, owner, key) = (name(claim.claimant), name(claim.owner), key_ref(claim.key));
    let mut cause = Cause::new(
        say!(
            language,
            "{node} lost its leaves towards {owner}",
            "{node} 失去了通往 {owner} 的叶节点"
        ),
        say!(
            language,
            "They did not answer. It has no other route to key {key}, and so takes it for its own.",
            "这些叶节点没有应答。它没有通往键 {key} 的其他路由，于是把这个键当作自己的。"
        ),
    );
    let distance = |other: Node| claim.key.distance(run.states[0].2.setup.id(other));
    for &(step, _, output) in run.outputs.iter().filter(|it| it.1 == node) {
        if let Output::Timeout(leaf) = *output
            && distance(leaf) < distance(node.0)
            && state(run, node, step - 1)?.peer()?.tables().leaves().any(|it| it == leaf)
        {
            let leaf = name(leaf);
            cause = cause.blame(
                step,
                say!(language, "{node} removes its leaf {leaf}", "{node} 删除叶节点 {leaf}"),
            );
        }
    }
    (!cause.steps.is_empty()).then_some(cause)
}
