//! Pastry's properties: correct delivery, convergence of the leaf sets, and the failure assumption.

use super::claims::{KeyRange, claims};
use super::convergence::{obstacle, wrong_leaves};
use crate::peers::monitors::{Evidence, Facts, Kind, Property};
use crate::peers::{PeerProcess, Setup, key_ref, name, names, retrievable, to_id, to_number};
use bivalent_engine::check::Monitor;
use bivalent_overlay::Node;
use bivalent_overlay::id::Id;
use bivalent_overlay::pastry::node::{Cx, Message, PastryNode, Side};
use bivalent_wire::property::{self, ASSUMPTIONS};
use bivalent_wire::words::Phrase;
use bivalent_wire::{phrase, say};

const CORRECT_DELIVERY: Property = Property {
    name: property::CORRECT_DELIVERY,
    title: phrase!("correct delivery", "正确送达"),
    holds: phrase!(
        "A ready node takes a key for its own only if no ready node is numerically closer.",
        "只有不存在数值上更接近的就绪节点时，就绪节点才把一个键当作自己的。"
    ),
};

pub const LEAF_SETS: Property = Property {
    name: "leaf-sets",
    title: phrase!("correct leaf sets", "叶集正确"),
    holds: phrase!(
        "Each ready node's leaf set holds its nearest ready nodes on both sides.",
        "每个就绪节点的叶集都是它两侧最近的就绪节点。"
    ),
};

const ASSUMED: Property = Property {
    name: ASSUMPTIONS,
    title: phrase!("assumptions", "前提"),
    holds: phrase!(
        "No side of a leaf set has crashed entirely, and no request to a live node has timed out. Correct delivery is proved only for joins, without crashes or departures.",
        "没有哪个叶集的一侧全部崩溃，发给在线节点的请求也没有超时。正确送达的证明只涵盖加入，不涵盖崩溃和离开。"
    ),
};

/// A node's leaves, by [`Side`].
pub type Leaves = [Box<[Node]>; 2];

pub fn monitors() -> Vec<Box<dyn Monitor<PeerProcess<PastryNode>>>> {
    vec![
        CORRECT_DELIVERY.monitor(claims, Kind::Invariant(misdelivery)),
        LEAF_SETS.monitor(leaves, Kind::Convergence(wrong_leaves, obstacle)),
        retrievable(),
        ASSUMED.monitor(leaves, Kind::CrashAssumption(crashed_side)),
    ]
}

fn leaves(node: &PastryNode, _: Cx<'_>) -> Leaves {
    Side::BOTH.map(|side| node.tables().side(side).into())
}

pub fn side_name(side: Side) -> Phrase {
    match side {
        Side::Larger => phrase!("larger", "较大"),
        Side::Smaller => phrase!("smaller", "较小"),
    }
}

/// A key that a node claims although another is closer.
pub struct WrongClaim {
    pub key: Id,
    pub claimant: Node,
    pub owner: Node,
    /// True if the owner claims the key too.
    is_shared: bool,
}

/// Looks for a claimed key to which another member is closer. If there is one, then a ring neighbour is
/// closer to an end of a claimed range, or a range contains that neighbour.
pub fn wrong_claim(
    setup: &Setup<PastryNode>,
    members: &[(Node, &Vec<KeyRange>)],
) -> Option<WrongClaim> {
    let space = &setup.space;
    let contains = |ranges: &[KeyRange], key| ranges.iter().any(|it| (it.0..=it.1).contains(&key));
    for (index, &(node, ranges)) in members.iter().enumerate() {
        for step in [1, members.len() - 1] {
            let rival = members[(index + step) % members.len()].0;
            let own = Some(to_number(space, setup.id(rival))).filter(|key| contains(ranges, *key));
            let mut keys = own.into_iter().chain(ranges.iter().flat_map(|it| [it.0, it.1]));
            let distance = |key, node| to_id(space, key).closeness(setup.id(node));
            let Some(key) = keys.find(|key| distance(*key, rival) < distance(*key, node)) else {
                continue;
            };
            let (owner, claimed) = *members.iter().min_by_key(|(it, _)| distance(key, *it))?;
            let is_shared = contains(claimed, key);
            return Some(WrongClaim { key: to_id(space, key), claimant: node, owner, is_shared });
        }
    }
    None
}

fn misdelivery(facts: &Facts<PastryNode, Vec<KeyRange>>) -> Option<Evidence> {
    let claim = wrong_claim(&facts.setup, &facts.members().collect::<Vec<_>>())?;
    let (claimant, owner, key) = (name(claim.claimant), name(claim.owner), key_ref(claim.key));
    let distance = |node| claim.key.distance(facts.setup.id(node));
    let is_tie = distance(claim.claimant) == distance(claim.owner);
    let evidence = Evidence::new(move |language| match is_tie {
        true => say!(
            language,
            "{claimant} takes key {key} for its own, but {owner} is ready, as close, and has the smaller ID.",
            "{claimant} 把键 {key} 当作自己的，但 {owner} 已就绪且同样接近，而距离相等时键归标识符较小的节点。"
        ),
        false => say!(
            language,
            "{claimant} takes key {key} for its own, but {owner} is ready and closer.",
            "{claimant} 把键 {key} 当作自己的，但 {owner} 已就绪，而且更接近。"
        ),
    });
    let evidence = evidence.with_lookup(claim.claimant, claim.key);
    Some(match claim.is_shared {
        true => evidence.followed_by(phrase!(" The key has two owners.", "这个键有两个负责节点。")),
        false => evidence,
    })
}

fn crashed_side(facts: &Facts<PastryNode, Leaves>, _: &[(Node, &Message)]) -> Option<Evidence> {
    // A node that leaves gracefully hands over its own leaves.
    let is_lost = |leaf, node| facts.get(leaf).is_none() && facts.handover(leaf, node).is_none();
    facts.members().nth(1)?;
    facts.members().find_map(|(node, leaves)| {
        let side = Side::BOTH.into_iter().find(|side| {
            let leaves = &leaves[*side as usize];
            !leaves.is_empty() && leaves.iter().all(|leaf| is_lost(*leaf, node))
        })?;
        let leaves = &leaves[side as usize];
        let (node, crashed) = (name(node), names(leaves.iter().copied()));
        let evidence = Evidence::new(move |language| {
            let side = side_name(side).say(language);
            say!(
                language,
                "Every leaf on the {side} side of {node} has crashed or left without notice: {crashed}. Pastry assumes fewer than |L|/2 adjacent failures.",
                "{node} 在{side}一侧的叶节点都已崩溃，或未经通知就离开了：{crashed}。Pastry 假设相邻的故障节点少于 |L|/2 个。"
            )
        });
        let evidence = evidence.against_assumption(phrase!(
            "a node has lost all its leaves on one side, and Pastry assumes that one survives",
            "有节点失去了一侧的全部叶节点，而 Pastry 假定至少有一个在线"
        ));
        Some(evidence.with_steps(leaves.iter().filter_map(|it| Some(facts.departure(*it)?.step))))
    })
}
