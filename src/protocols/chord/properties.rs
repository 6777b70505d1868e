//! Zave's invariants and assumptions for Chord's ring, and its convergence.
//!
//! A member's *best successor* is the first member in its list. The members that reach themselves
//! by best successors are on a *ring*, and the others are *appendages*.
//!
//! The assumptions are checked after each crash, leave, lost leave message, and late timeout of a
//! restarted node. Zave's *ordered merges* and *valid successor lists* are not invariants, because
//! stabilization repairs them. They only explain why the ring is not yet ideal.

use super::Cx;
use crate::peers::monitors::{Departure, Evidence, Facts, Kind, Property};
use crate::peers::{PeerProcess, State, correct_delivery, name, names, retrievable, to_id};
use bivalent_engine::check::Monitor;
use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_overlay::Node;
use bivalent_overlay::chord::node::{Bug, ChordNode, Message, successor_list};
use bivalent_overlay::chord::strictly_within;
use bivalent_overlay::id::Id;
use bivalent_wire::property::{self, ASSUMPTIONS};
use bivalent_wire::words::{self, Language};
use bivalent_wire::{phrase, say};
use std::iter::{once, successors};

/// The pointers that maintain the ring.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Pointers {
    successors: Box<[Node]>,
    /// Always `None` for invariants and assumptions, so that a search has fewer states.
    predecessor: Option<Node>,
}

type Network = Facts<ChordNode, Pointers>;

const AT_LEAST_ONE_RING: Property = Property {
    name: property::AT_LEAST_ONE_RING,
    title: phrase!("at least one ring", "至少一个环"),
    holds: phrase!(
        "Following each node's first live successor leads around a ring.",
        "沿着每个节点的第一个在线后继走，能绕成一个环。"
    ),
};

const AT_MOST_ONE_RING: Property = Property {
    name: property::AT_MOST_ONE_RING,
    title: phrase!("at most one ring", "至多一个环"),
    holds: phrase!("The nodes have not split into several rings.", "节点没有分裂成多个环。"),
};

const ORDERED_RING: Property = Property {
    name: "ordered-ring",
    title: phrase!("ordered ring", "环有序"),
    holds: phrase!("No ring passes its nodes out of order.", "没有哪个环上的节点顺序错乱。"),
};

const CONNECTED_APPENDAGES: Property = Property {
    name: "connected-appendages",
    title: phrase!("connected appendages", "分支连通"),
    holds: phrase!("No member is cut off from an existing ring.", "没有成员与现有的环断开。"),
};

pub const IDEAL_RING: Property = Property {
    name: "ideal-ring",
    title: phrase!("ideal ring", "理想环"),
    holds: phrase!(
        "Every member has the correct successor list and predecessor.",
        "每个成员的后继列表和前驱都正确。"
    ),
};

const ASSUMED: Property = Property {
    name: ASSUMPTIONS,
    title: phrase!("assumptions", "前提"),
    holds: phrase!(
        "No request that was sent to a live member has timed out, and no crash was more than the successor lists tolerate.",
        "发给在线成员的请求都没有超时，崩溃也没有超出后继列表的容错能力。"
    ),
};

pub fn monitors() -> Vec<Box<dyn Monitor<PeerProcess<ChordNode>>>> {
    fn lists(node: &ChordNode, _: Cx<'_>) -> Pointers {
        Pointers { successors: node.successors().into(), predecessor: None }
    }
    fn all(node: &ChordNode, cx: Cx<'_>) -> Pointers {
        Pointers { predecessor: node.predecessor(), ..lists(node, cx) }
    }
    vec![
        AT_LEAST_ONE_RING.monitor(lists, Kind::Invariant(no_ring)),
        AT_MOST_ONE_RING.monitor(lists, Kind::Invariant(two_rings)),
        ORDERED_RING.monitor(lists, Kind::Invariant(disordered_ring)),
        CONNECTED_APPENDAGES.monitor(lists, Kind::Invariant(lost_appendage)),
        IDEAL_RING.monitor(all, Kind::Convergence(wrong_pointer, broken_ring)),
        correct_delivery(phrase!(
            "The paper does not promise this during a join or after a failure, until stabilization has corrected the successors.",
            "在节点加入或发生故障之后、稳定化修正后继之前，论文并不保证这一点。"
        )),
        retrievable(),
        ASSUMED.monitor(lists, Kind::CrashAssumption(broken_assumption)),
    ]
}

fn is_between(facts: &Network, from: Node, node: Node, to: Node) -> bool {
    strictly_within(facts.id(node), facts.id(from), facts.id(to))
}

fn list(facts: &Network, node: Node) -> &[Node] {
    facts.get(node).map_or(&[], |it| &it.successors)
}

/// Returns the first member in a node's list. A successor that has left stands for the list in its
/// leave message, while that is in transit.
fn best_successor(facts: &Network, node: Node) -> Option<Node> {
    let first_member = |list: &[Node]| list.iter().copied().find(|it| facts.is_member(*it));
    let handed =
        list(facts, node).first().and_then(|first| match facts.handover(*first, node)? {
            Message::Leave(_, handed) if !facts.is_member(*first) => first_member(handed),
            _ => None,
        });
    handed.or_else(|| first_member(list(facts, node)))
}

fn members(facts: &Network) -> impl Iterator<Item = Node> + Clone {
    facts.members().map(|(node, _)| node)
}

/// Returns each ring in the order of its best successors.
fn rings(facts: &Network) -> Vec<Vec<Node>> {
    let (mut rings, mut seen) = (Vec::new(), ProcessSet::default());
    for first in members(facts) {
        let walk = successors(Some(first), |node| best_successor(facts, *node));
        let mut path: Vec<Node> = walk.take_while(|node| seen.insert(ProcessId(*node))).collect();
        let next = path.last().and_then(|last| best_successor(facts, *last));
        if let Some(start) = path.iter().position(|node| Some(*node) == next) {
            rings.push(path.split_off(start));
        }
    }
    rings
}

fn describe_ring(ring: &[Node]) -> String {
    let all = ring.iter().chain(ring.first()).map(|node| name(*node).to_string());
    all.collect::<Vec<_>>().join(" → ")
}

/// Returns the key that directly follows a node's identifier.
fn key_after(facts: &Network, node: Node) -> Id {
    let space = &facts.setup.space;
    to_id(space, space.format.after(space.id(name(node)), 1))
}

/// Returns the steps at which the given nodes crashed or left.
fn departures(facts: &Network, nodes: &[Node]) -> Vec<u32> {
    nodes.iter().filter_map(|node| Some(facts.departure(*node)?.step)).collect()
}

/// Returns the departures of the nodes that members have as their first successor.
fn dead_successors(facts: &Network) -> Vec<u32> {
    let first = members(facts).filter_map(|node| list(facts, node).first().copied());
    departures(facts, &first.collect::<Vec<_>>())
}

/// Finds a member without a best successor.
fn stranded_member(facts: &Network) -> Option<Evidence> {
    let node = members(facts).find(|node| best_successor(facts, *node).is_none())?;
    let known = list(facts, node).to_vec();
    let steps = departures(facts, &known);
    let departure = known.first().and_then(|it| facts.departure(*it));
    let evidence = Evidence::new(move |language| {
        let (node, list) = (name(node), names(known.iter().copied()));
        match (known.len(), departure) {
            (0, _) => say!(language, "{node} has no successor left.", "{node} 已经没有后继。"),
            (1, Some(Departure { step, is_crash: false })) => say!(
                language,
                "The only successor of {node} is {list}, which left at step {step}. No leave message in transit gives {node} a live one.",
                "{node} 唯一的后继是 {list}，而它已在第 {step} 步离开。也没有在途的离开消息能给 {node} 一个在线后继。"
            ),
            (1, Some(Departure { step, .. })) => say!(
                language,
                "The only successor of {node} is {list}, which crashed at step {step}.",
                "{node} 唯一的后继是 {list}，而它已在第 {step} 步崩溃。"
            ),
            _ => {
                let successors = words::list(language, known.iter().copied().map(name));
                say!(
                    language,
                    "No successor of {node} ({list}) is still a member.",
                    "{node} 的后继 {successors} 都已不在环上。"
                )
            }
        }
    });
    Some(evidence.with_steps(steps).with_lookup(node, key_after(facts, node)))
}

fn no_ring(facts: &Network) -> Option<Evidence> {
    rings(facts).is_empty().then(|| {
        stranded_member(facts).unwrap_or_else(|| {
            Evidence::new(|language| say!(language, "No member is left.", "已经没有成员。"))
        })
    })
}

fn two_rings(facts: &Network) -> Option<Evidence> {
    let rings = rings(facts);
    let [first, second, ..] = &rings[..] else { return None };
    let (origin, key) = (first[0], facts.id(second[0]));
    let text = move |language| {
        let [first, second] = [0, 1].map(|index| describe_ring(&rings[index]));
        say!(
            language,
            "There are separate rings: {first}, and {second}.",
            "出现了互不相连的环：{first}，以及 {second}。"
        )
    };
    Some(Evidence::new(text).with_steps(dead_successors(facts)).with_lookup(origin, key))
}

fn disordered_ring(facts: &Network) -> Option<Evidence> {
    let (ring, node, skipped) = rings(facts).into_iter().find_map(|ring| {
        let mut pairs = ring.iter().zip(ring.iter().cycle().skip(1));
        // An ordered ring passes identifier 0 once.
        let wraps = pairs.clone().filter(|(from, to)| facts.id(**to) <= facts.id(**from)).count();
        let skip = |(from, to): (&Node, &Node)| {
            Some((*from, *ring.iter().find(|it| is_between(facts, *from, **it, *to))?))
        };
        let (node, skipped) = (wraps > 1).then(|| pairs.find_map(skip))??;
        Some((ring, node, skipped))
    })?;
    let text = move |language| {
        let (ring, node, skipped) = (describe_ring(&ring), name(node), name(skipped));
        say!(
            language,
            "The ring is {ring}. {node} skips {skipped}, which is on the ring.",
            "环的顺序是 {ring}。{node} 跳过了同在环上的 {skipped}。"
        )
    };
    let key = facts.id(skipped);
    Some(Evidence::new(text).with_steps(dead_successors(facts)).with_lookup(node, key))
}

/// Finds an appendage that does not reach a ring. Its path ends at a member without a best successor.
fn lost_appendage(facts: &Network) -> Option<Evidence> {
    stranded_member(facts).filter(|_| !rings(facts).is_empty())
}

/// Finds a violation of Zave's *ordered merges*: an appendage that enters a ring at the wrong node.
fn misordered_merge(facts: &Network) -> Option<Evidence> {
    let on_ring = rings(facts).concat();
    let mut appendages = members(facts).filter(|node| !on_ring.contains(node));
    let (appendage, entry, before) = appendages.find_map(|node| {
        let entry = best_successor(facts, node)?;
        let before = *on_ring.iter().find(|it| best_successor(facts, **it) == Some(entry))?;
        (!is_between(facts, before, node, entry)).then(|| (name(node), name(entry), name(before)))
    })?;
    Some(Evidence::new(move |language| {
        say!(
            language,
            "A merge is out of order: {appendage} enters the ring at {entry}, but does not lie between {before} and {entry}.",
            "汇入顺序有误：{appendage} 从 {entry} 处汇入环，却不在 {before} 与 {entry} 之间。"
        )
    }))
}

/// Finds a violation of Zave's *valid successor lists*: a list skips a member that the list of the
/// node before it contains.
fn invalid_list(facts: &Network) -> Option<Evidence> {
    let (before, node, skipped) = members(facts).find_map(|before| {
        let (&node, rest) = list(facts, before).split_first()?;
        let [first, second, ..] = *list(facts, node) else { return None };
        let is_skipped = |it: &&Node| {
            **it != node && facts.is_member(**it) && is_between(facts, first, **it, second)
        };
        Some((name(before), name(node), name(*rest.iter().find(is_skipped)?)))
    })?;
    Some(Evidence::new(move |language| {
        say!(
            language,
            "A successor list is invalid: {node} skips {skipped}, which {before} lists after {node}.",
            "后继列表无效：{node} 跳过了 {skipped}，而 {before} 的列表中它排在 {node} 之后。"
        )
    }))
}

fn wrong_pointer(facts: &Network) -> Option<Evidence> {
    let all: Vec<Node> = members(facts).collect();
    let (count, length) = (all.len(), facts.setup.config.list as usize);
    let wrong_list = |(rank, &node): (usize, &Node)| {
        let correct = (1..=count.min(length)).map(|step| all[(rank + step) % count]);
        if list(facts, node).iter().copied().eq(correct.clone()) {
            return None;
        }
        let (node, actual) = (name(node), names(list(facts, node).iter().copied()));
        let correct = names(correct);
        Some(Evidence::new(move |language| {
            say!(
                language,
                "The successor list of {node} is [{actual}], but should be [{correct}].",
                "{node} 的后继列表是 [{actual}]，应为 [{correct}]。"
            )
        }))
    };
    let wrong_predecessor = |(rank, &node): (usize, &Node)| {
        let correct = all[(rank + count - 1) % count];
        (facts.get(node)?.predecessor != Some(correct)).then(|| {
            let (node, correct) = (name(node), name(correct));
            Evidence::new(move |language| {
                say!(
                    language,
                    "{node} does not know that its predecessor is {correct}.",
                    "{node} 还不知道它的前驱是 {correct}。"
                )
            })
        })
    };
    let Some(wrong) = all.iter().enumerate().find_map(wrong_list) else {
        return all.iter().enumerate().find_map(wrong_predecessor);
    };
    misordered_merge(facts).or_else(|| invalid_list(facts)).or(Some(wrong))
}

/// True if a message in transit may tell `node` of a member that its list lacks.
fn expects_news(facts: &Network, state: State<'_, ChordNode>, node: Node) -> bool {
    let is_new = |it: &Node| facts.is_member(*it) && !list(facts, node).contains(it);
    let mut incoming = state.messages().filter(|(_, it)| it.to.0 == node);
    incoming.any(|(_, it)| match it.message.payload() {
        Some(Message::Notify) => {
            best_successor(facts, it.id.from.0).is_some_and(|best| best != node)
        }
        Some(Message::Neighbours(Some(closer), _)) if is_new(closer) && *closer != node => true,
        Some(Message::Leave(..)) => true,
        other => other.and_then(Message::offered_list).is_some_and(|it| it.iter().any(is_new)),
    })
}

/// Finds a violated invariant that no message in transit and no predecessor can repair.
fn broken_ring(facts: &Network, state: State<'_, ChordNode>) -> Option<Evidence> {
    let may_repair = |node: Node| {
        let has_closer = best_successor(facts, node).is_some_and(|best| {
            let closer = facts.get(best).and_then(|it| it.predecessor);
            closer.is_some_and(|it| facts.is_member(it) && is_between(facts, node, it, best))
        });
        has_closer || expects_news(facts, state, node)
    };
    let evidence = match members(facts).find(|node| best_successor(facts, *node).is_none()) {
        Some(_) if facts.setup.config.falls_back => None,
        Some(stranded) => stranded_member(facts).filter(|_| !may_repair(stranded)),
        None => (two_rings(facts).or_else(|| disordered_ring(facts)))
            .filter(|_| !members(facts).any(may_repair)),
    };
    Some(
        evidence?
            .followed_by(phrase!(" Stabilization cannot repair this.", "稳定化无法修复这一点。")),
    )
}

/// Checks Zave's assumptions after a crash. Her queries are atomic, but here a list that is in
/// transit can go stale, so those lists count too.
fn broken_assumption(facts: &Network, in_transit: &[(Node, &Message)]) -> Option<Evidence> {
    if let Some(evidence) = stranded_member(facts) {
        let evidence = evidence.against_assumption(phrase!(
            "a node has lost all its successors, and Chord assumes that one survives",
            "有节点失去了全部后继，而 Chord 假定至少有一个后继在线"
        ));
        return Some(evidence.followed_by(phrase!(
            " Chord assumes that a node keeps a live successor when others crash or leave.",
            "Chord 假定其他节点的崩溃或离开不会让任何节点失去全部在线后继。"
        )));
    }
    if members(facts).next().is_none() {
        return no_ring(facts);
    }
    let config = &facts.setup.config;
    let offered = |&(to, message): &(Node, &Message)| {
        let nodes = message.offered_list().filter(|_| facts.get(to).is_some())?;
        Some((to, successor_list(to, config.list, nodes.iter().copied())))
    };
    let offered: Vec<_> = in_transit.iter().filter_map(offered).collect();
    if let Some((to, list)) = offered.iter().find(|it| !it.1.iter().any(|it| facts.is_member(*it)))
    {
        let (to, list) = (name(*to), names(list.iter().copied()));
        return Some(Evidence::new(move |language| {
            say!(
                language,
                "The successor list in transit to {to} ({list}) contains no live member.",
                "正发往 {to} 的后继列表（{list}）中已没有在线成员。"
            )
        }));
    }
    let lists = members(facts).map(|node| (node, list(facts, node)));
    let lists = lists.chain(offered.iter().map(|(to, list)| (*to, &list[..])));
    let gaps = lists.flat_map(|(node, list)| once(node).chain(list.iter().copied()).zip(list));
    let is_principal =
        |it: &Node| !gaps.clone().any(|(from, to)| is_between(facts, from, *it, *to));
    // The rules of 2001 do not assume a minimum size.
    let needed = if config.bug == Bug::Paper { 0 } else { config.list as usize + 1 };
    let count = members(facts).filter(is_principal).take(needed).count();
    (count < needed).then(|| Evidence::new(move |language| too_few(count, needed, language)))
}

fn too_few(count: usize, needed: usize, language: Language) -> String {
    say!(
        language,
        "Members that no successor list skips: {count}. The proof of correctness needs {needed}.",
        "未被任何后继列表跳过的成员只有 {count} 个，而正确性证明需要 {needed} 个。"
    )
}
