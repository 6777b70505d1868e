//! One-Hop's properties: dissemination, one leader per slice, and complete membership tables.

use super::Cx;
use crate::peers::monitors::{Evidence, Facts, Kind, Property};
use crate::peers::{PeerProcess, State, correct_delivery, name, retrievable};
use bivalent_engine::check::Monitor;
use bivalent_overlay::Node;
use bivalent_overlay::one_hop::node::{Change, Message, OneHopNode, Route};
use bivalent_wire::property::{self, ASSUMPTIONS};
use bivalent_wire::{phrase, say};

pub const DISSEMINATION: Property = Property {
    name: "dissemination",
    title: phrase!("dissemination", "事件传播"),
    holds: phrase!(
        "No membership event has been lost on its way to a member.",
        "没有成员变更事件在传给成员的途中丢失。"
    ),
};

const ONE_LEADER: Property = Property {
    name: property::ONE_LEADER,
    title: phrase!("one leader per slice", "每个切片一个领导者"),
    holds: phrase!(
        "No slice has had two leaders at once, or a leader outside it.",
        "没有切片同时有过两个领导者，领导者也从未位于切片之外。"
    ),
};

const COMPLETE_TABLES: Property = Property {
    name: property::COMPLETE_TABLES,
    title: phrase!("complete tables", "成员表完整"),
    holds: phrase!(
        "Every member's table lists exactly the live members.",
        "每个成员的成员表都恰好列出所有存活的成员。"
    ),
};

const SEPARATE_JOINS: Property = Property {
    name: property::SEPARATE_JOINS,
    title: phrase!("separate joins (assumed)", "加入互不重叠（前提）"),
    holds: phrase!(
        "No join has overlapped with another event. Otherwise two nodes can lead one slice.",
        "加入从未与其他事件重叠。否则两个节点可能同时领导同一个切片。"
    ),
};

const NO_FALSE_SUSPICION: Property = Property {
    name: ASSUMPTIONS,
    title: phrase!("accurate timeouts (assumed)", "超时不误判（前提）"),
    holds: phrase!(
        "No live node has been suspected. Otherwise two nodes can lead one slice.",
        "没有在线节点被怀疑过。否则两个节点可能同时领导一个切片。"
    ),
};

/// A node's table, and its progress in passing events on.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Knowledge {
    table: Vec<Change>,
    neighbours: [Option<Node>; 2],
    has_queued_events: bool,
}

type Tables = Facts<OneHopNode, Knowledge>;

fn knowledge(node: &OneHopNode, cx: Cx<'_>) -> Knowledge {
    Knowledge {
        table: (0..cx.ids.len() as Node).map(|other| node.latest(other)).collect(),
        neighbours: [Route::Predecessor, Route::Successor].map(|route| node.partner(route)),
        has_queued_events: node.queues().any(|(_, _, queue)| !queue.is_empty()),
    }
}

fn is_joining(facts: &Tables, node: Node) -> bool {
    facts.get(node).is_some() && !facts.is_member(node)
}

/// Returns a member whose table is wrong about `node`.
fn uninformed(facts: &Tables, node: Node) -> Option<Node> {
    let is_wrong = |it: &Knowledge| it.table[node as usize].is_join() != facts.is_member(node);
    facts.members().find(|(_, it)| is_wrong(it)).map(|(member, _)| member)
}

fn stale_entry(facts: &Tables) -> Option<Evidence> {
    let mut nodes = 0..facts.setup.count();
    let (member, node) = nodes.find_map(|node| Some((uninformed(facts, node)?, node)))?;
    let (is_up, departure) = (facts.is_member(node), facts.departure(node));
    let (key, origin) = (facts.id(node), member);
    let (member, node) = (name(member), name(node));
    let evidence = Evidence::new(move |language| match is_up {
        true => say!(
            language,
            "The table of {member} lacks the member {node}.",
            "{member} 的成员表缺少成员 {node}。"
        ),
        false => say!(
            language,
            "The table of {member} lists {node}, which is not a live member.",
            "{member} 的成员表列有 {node}，但它不是存活的成员。"
        ),
    });
    Some(evidence.with_steps(departure.map(|it| it.step)).with_lookup(origin, key))
}

/// True if no node has events to pass on, and keep-alives would reveal nothing new.
fn is_at_rest(facts: &Tables) -> bool {
    let agree = |a: Node, ours: &Knowledge, b: Node| {
        facts.get(b).is_some_and(|theirs| {
            [a, b].iter().all(|&it| ours.table[it as usize] == theirs.table[it as usize])
        })
    };
    !(0..facts.setup.count()).any(|node| is_joining(facts, node))
        && facts.members().all(|(node, it)| {
            !it.has_queued_events
                && !facts.has_outstanding_work(node)
                && it.neighbours.iter().flatten().all(|&other| agree(node, it, other))
        })
}

fn lost_event(facts: &Tables) -> Option<Evidence> {
    let stale = is_at_rest(facts).then(|| stale_entry(facts))??;
    Some(stale.followed_by(phrase!(
        " No node is still passing the event on.",
        "已经没有节点在传播这个事件。"
    )))
}

/// Finds a lost event that no message in transit can bring back.
fn obstacle(facts: &Tables, state: State<'_, OneHopNode>) -> Option<Evidence> {
    let may_inform = |from: Node, to: Node, message: &Message| {
        facts.get(to).is_some_and(|receiver| match message {
            Message::Notify { changes, version, .. } => {
                let entry = receiver.table[from as usize];
                !changes.is_empty() || !entry.is_join() || entry.version < *version
            }
            _ => true,
        })
    };
    lost_event(facts).filter(|_| {
        let mut messages = state.messages().map(|(_, it)| (it.id.from.0, it.to.0, it.message));
        !messages.any(|(from, to, it)| it.payload().is_some_and(|it| may_inform(from, to, it)))
    })
}

fn leader_conflict(facts: &Facts<OneHopNode, Option<Node>>) -> Option<Evidence> {
    let config = &facts.setup.config;
    let leaders = facts.members().filter(|(node, leader)| **leader == Some(*node));
    facts.members().find_map(|(node, leader)| {
        let (leader, slice) = ((*leader)?, config.slice_of(node));
        let (first, number) = (name(node), slice + 1);
        if config.slice_of(leader) != slice {
            let leader = name(leader);
            return Some(Evidence::new(move |language| {
                say!(
                    language,
                    "{first} takes {leader} for the leader of slice {number}, but {leader} is in another slice.",
                    "{first} 把 {leader} 当作切片 {number} 的领导者，但 {leader} 属于另一个切片。"
                )
            }));
        }
        let is_rival = |other: &Node| *other != node && config.slice_of(*other) == slice;
        let rival = leaders.clone().map(|(other, _)| other).find(is_rival);
        let second = name(rival.filter(|_| leader == node)?);
        Some(Evidence::new(move |language| {
            say!(
                language,
                "{first} and {second} both lead slice {number}.",
                "{first} 和 {second} 同时领导切片 {number}。"
            )
        }))
    })
}

/// True if a node is joining, or has joined and some member has not heard of that. A member that was
/// wrongly suspected is missing from tables too, but with a later version.
fn is_join_spreading(facts: &Tables, node: Node) -> bool {
    let entry = |it: &Knowledge| it.table[node as usize];
    let is_unheard = |joined: Change| {
        facts.members().any(|(_, it)| !entry(it).is_join() && entry(it).version < joined.version)
    };
    is_joining(facts, node)
        || facts.is_member(node) && facts.arrival(node).map(entry).is_some_and(is_unheard)
}

fn overlapping_join(facts: &Tables) -> Option<Evidence> {
    let is_spreading = |node: &Node| is_joining(facts, *node) || uninformed(facts, *node).is_some();
    let mut spreading = (0..facts.setup.count()).filter(is_spreading);
    let joiner = spreading.clone().find(|node| is_join_spreading(facts, *node))?;
    let (joiner, other) = (name(joiner), name(spreading.find(|node| *node != joiner)?));
    Some(Evidence::new(move |language| {
        say!(
            language,
            "The join of {joiner} overlaps with an event about {other}.",
            "{joiner} 的加入与关于 {other} 的事件同时在传播。"
        )
    }))
}

pub fn monitors() -> Vec<Box<dyn Monitor<PeerProcess<OneHopNode>>>> {
    let leader = |node: &OneHopNode, _: Cx<'_>| node.partner(Route::Leader);
    vec![
        DISSEMINATION.monitor(knowledge, Kind::Invariant(lost_event)),
        ONE_LEADER.monitor(leader, Kind::Invariant(leader_conflict)),
        COMPLETE_TABLES.monitor(knowledge, Kind::Convergence(stale_entry, obstacle)),
        correct_delivery(phrase!(
            "The paper does not promise this while a membership event spreads, or if a live node is suspected.",
            "成员变更事件还在传播，或在线节点被误判时，论文并不保证这一点。"
        )),
        retrievable(),
        SEPARATE_JOINS.monitor(knowledge, Kind::Assumption(|facts, _| overlapping_join(facts))),
        NO_FALSE_SUSPICION.monitor(|_: &OneHopNode, _| (), Kind::Assumption(|_, _| None)),
    ]
}
