//! The properties of Kademlia: values stay retrievable, and live contacts stay in their buckets.

use crate::peers::{
    self, Overlay, PeerProcess, Setup, World, key_ref, name, names, reachable, to_id, to_number,
};
use bivalent_engine::check::{Monitor, PropertyVerdict, VerdictStatus};
use bivalent_engine::sim::{ProcessId, ProcessSet, digest_of};
use bivalent_overlay::Node;
use bivalent_overlay::id::Id;
use bivalent_overlay::kademlia::node::{KademliaNode, Message, Output, Purpose, Query};
use bivalent_overlay::peer::Peer;
use bivalent_wire::compact::CompactSort;
use bivalent_wire::property::{ASSUMPTIONS, RETRIEVABLE};
use bivalent_wire::words::{Clause, Language, Phrase};
use bivalent_wire::{phrase, say};

pub const LIVE_CONTACTS: &str = "live-contacts";

type Process = PeerProcess<KademliaNode>;
type ProcessOutput = peers::Output<Output>;
type State<'a> = peers::State<'a, KademliaNode>;
type NodeState<'a> = peers::NodeState<'a, KademliaNode>;

pub fn monitors(k: u32) -> Vec<Box<dyn Monitor<Process>>> {
    let assumptions = Assumptions { k, ..Assumptions::default() };
    vec![
        Box::new(Retrievability::default()),
        Box::new(LiveContacts::default()),
        peers::correct_delivery(phrase!(
            "The paper does not promise this for every lookup, only with high probability.",
            "论文并不保证每次查找都如此，只保证以高概率成立。"
        )),
        Box::new(assumptions),
    ]
}

fn own_output(output: &ProcessOutput) -> Option<&Output> {
    if let peers::Output::Peer(output) = output { Some(output) } else { None }
}

/// Returns the state of a node that is up, in the overlay, and not Byzantine.
fn correct_peer(state: NodeState<'_>) -> Option<&KademliaNode> {
    state.process.peer().filter(|_| !state.status.is_down() && state.behaviour.is_none())
}

fn stored_keys(state: NodeState<'_>) -> Vec<Id> {
    correct_peer(state).into_iter().flat_map(|peer| peer.records().map(|it| it.key)).collect()
}

/// Returns the keys of the `Store` requests for which a correct node awaits the answer.
fn outgoing_keys(state: NodeState<'_>) -> Vec<Id> {
    let pending = correct_peer(state).into_iter().flat_map(|_| state.process.pending());
    pending.filter_map(|(_, request)| KademliaNode::carried_key(request)).collect()
}

/// True if `origin` is correct, and its get would find no value if only some nodes answered.
fn get_fails(
    world: &World<'_, KademliaNode>,
    origin: Node,
    key: Id,
    answers: impl Fn(Node) -> bool,
) -> bool {
    let local = world.state.state_of(name(origin));
    let (query, asked) =
        (Query { key, purpose: Purpose::Get }, |it| world.peer(it).filter(|_| answers(it)));
    let get = |peer: &KademliaNode| peer.simulate(local.process.context(), query, asked);
    correct_peer(local).is_some_and(|peer| get(peer).owner.is_none())
}

/// The first completed put of a key.
#[derive(Clone)]
struct Put {
    key: Id,
    step: u32,
    /// The nodes that acknowledged it.
    replicas: Vec<Node>,
    /// True if a `Store` may carry the value. The model checker shows no messages, so there it stays
    /// true.
    may_be_in_transit: bool,
}

impl Put {
    fn new(key: Id, step: u32, replicas: Vec<Node>) -> Self {
        Self { key, step, replicas, may_be_in_transit: false }
    }
}

#[derive(Clone)]
enum Violation {
    /// No correct node that is up stores the value, and no `Store` carries it.
    Lost,
    /// A get at this node found no value.
    Missed(Node),
}

/// Monitors that every value that was put can be retrieved.
///
/// The property is violated when no correct replica and no `Store` has a value, or when a get that
/// began after the put finds nothing. It is pending while a get would fail with the current buckets
/// and links, because maintenance or a restored link may still repair that.
#[derive(Clone, Default)]
struct Retrievability {
    /// Sorted by key.
    puts: Vec<Put>,
    /// The gets in progress that began after a put of their key, sorted.
    gets: Vec<(Node, Id)>,
    /// The keys that each correct node stores, by node.
    stored: Vec<Vec<Id>>,
    byzantine: ProcessSet,
    /// The first violation: (step, put, kind).
    violation: Option<(u32, Put, Violation)>,
}

impl Retrievability {
    /// Counts the initial keys as puts of step 0.
    fn start(&mut self, setup: &Setup<KademliaNode>) {
        self.stored = vec![Vec::new(); setup.ids.len()];
        for key in setup.space.keys.iter().map(|key| to_id(&setup.space, *key)) {
            let mut replicas: Vec<Node> = (0..setup.space.members).collect();
            replicas.compact_sort_by_key(|node| setup.id(*node).xor(key));
            replicas.truncate(setup.config.k as usize);
            if let Err(index) = self.find_put(key) {
                self.puts.insert(index, Put::new(key, 0, replicas));
            }
        }
    }

    fn find_put(&self, key: Id) -> Result<usize, usize> {
        self.puts.binary_search_by_key(&key, |put| put.key)
    }

    fn replicas(&self, key: Id) -> impl Iterator<Item = Node> {
        (0..).zip(&self.stored).filter(move |(_, keys)| keys.contains(&key)).map(|(node, _)| node)
    }

    fn lost(&self) -> Option<&Put> {
        let has_replica = |put: &Put| self.replicas(put.key).next().is_some();
        self.puts.iter().find(|put| !put.may_be_in_transit && !has_replica(put))
    }

    /// Returns a correct member and a key that it would not find with the current buckets and links.
    fn unreachable(&self, state: State<'_>) -> Option<(Node, &Put)> {
        self.puts.first()?;
        let world = World::new(state);
        world.members.iter().find_map(|&node| {
            let misses =
                |put: &&Put| get_fails(&world, node, put.key, |it| world.can_ask(node, it));
            Some((node, self.puts.iter().find(misses)?))
        })
    }

    /// Explains why a get at `origin` would fail.
    fn describe_miss(
        &self,
        world: &World<'_, KademliaNode>,
        origin: Node,
        put: &Put,
        language: Language,
    ) -> String {
        let (node, key, replicas) = (name(origin), key_ref(put.key), names(self.replicas(put.key)));
        let contacts = |node| world.peer(node).into_iter().flat_map(|it| it.buckets().contacts());
        let known = reachable(origin, |node| contacts(node).copied());
        if self.replicas(put.key).next().is_none() {
            say!(
                language,
                "No correct node stores key {key}, but a message still carries its value.",
                "已经没有正确的节点存有键 {key}，但它的值还在一条在途消息中。"
            )
        } else if !get_fails(world, origin, put.key, |_| true) {
            say!(
                language,
                "Key {key} is stored at {replicas}, but a get at {node} would not reach it until the cut links are restored and the paused nodes resume.",
                "键 {key} 存放在 {replicas}，但在中断的链路恢复、暂停的节点继续运行之前，{node} 的读取找不到它。"
            )
        } else if self.replicas(put.key).all(|it| !known.contains(name(it))) {
            say!(
                language,
                "Key {key} is stored at {replicas}, but no chain of contacts leads there from {node}. It needs a new contact, for example from a ping or a join.",
                "键 {key} 存放在 {replicas}，但从 {node} 出发，沿联系人无法到达那里。它需要新的联系人，例如通过 ping 或节点加入获得。"
            )
        } else {
            say!(
                language,
                "Key {key} is stored at {replicas}, but with the current buckets a get at {node} would not reach it.",
                "键 {key} 存放在 {replicas}，但按当前的 k 桶，{node} 的读取找不到它。"
            )
        }
    }
}

impl Monitor<Process> for Retrievability {
    fn property(&self) -> (&'static str, Phrase) {
        (RETRIEVABLE, phrase!("retrievable data", "值可读取"))
    }

    fn on_output(&mut self, step: u32, ProcessId(node): ProcessId, output: &ProcessOutput) {
        match own_output(output) {
            _ if self.byzantine.contains(name(node)) => {}
            Some(Output::Put(key, replicas)) if !replicas.is_empty() => {
                if let Err(index) = self.find_put(*key) {
                    self.puts.insert(index, Put::new(*key, step, replicas.clone()));
                }
            }
            Some(Output::GetStarted(key)) if self.find_put(*key).is_ok() => {
                if let Err(index) = self.gets.binary_search(&(node, *key)) {
                    self.gets.insert(index, (node, *key));
                }
            }
            Some(Output::Got(trace, publisher)) => {
                let Ok(index) = self.gets.binary_search(&(node, trace.key)) else { return };
                self.gets.remove(index);
                if let (None, Ok(put)) = (publisher, self.find_put(trace.key)) {
                    let put = self.puts[put].clone();
                    self.violation.get_or_insert((step, put, Violation::Missed(node)));
                }
            }
            _ => {}
        }
    }

    fn on_byzantine(&mut self, _: u32, process: ProcessId) {
        self.byzantine.insert(process);
    }

    fn on_state(&mut self, _: u32, ProcessId(node): ProcessId, state: NodeState<'_>) {
        if self.stored.is_empty() {
            self.start(&state.process.setup);
        }
        self.stored[node as usize] = stored_keys(state);
        let outgoing = outgoing_keys(state);
        for put in &mut self.puts {
            put.may_be_in_transit |= outgoing.contains(&put.key);
        }
        if !correct_peer(state).is_some_and(Peer::is_member) {
            self.gets.retain(|(origin, _)| *origin != node);
        }
    }

    fn on_step_end(&mut self, state: State<'_>) {
        // A `Store` of the first put can outlast its timeout, and so the end of that put.
        let step = state.step_count();
        for put in self.puts.iter_mut().filter(|put| put.may_be_in_transit || put.step == step) {
            let mut messages = state.messages().filter_map(|(_, sent)| sent.message.payload());
            put.may_be_in_transit = messages
                .any(|it| KademliaNode::carried_key(it) == Some(put.key))
                || state.ids().any(|p| outgoing_keys(state.state_of(p)).contains(&put.key));
        }

        if let (None, Some(put)) = (&self.violation, self.lost()) {
            self.violation = Some((step, put.clone(), Violation::Lost));
        }
    }

    fn input_digest(&self, outputs: &[ProcessOutput], state: NodeState<'_>) -> Option<u128> {
        let is_member = correct_peer(state).is_some_and(Peer::is_member);
        Some(digest_of(&(outputs, is_member, stored_keys(state), outgoing_keys(state))))
    }

    fn is_violated(&self) -> Option<bool> {
        Some(self.violation.is_some() || self.lost().is_some())
    }

    fn demonstration(&self, state: State<'_>) -> Option<(ProcessId, String)> {
        let (_, _, Violation::Lost) = self.violation.as_ref()? else { return None };
        let (node, put) = self.unreachable(state)?;
        let space = &state.state_of(name(node)).process.setup.space;
        Some((name(node), format!("get.{}", space.format.write(to_number(space, put.key)))))
    }

    fn status(&self, state: State<'_>) -> VerdictStatus {
        match self.violation {
            Some(_) => VerdictStatus::Violated,
            None if self.unreachable(state).is_some() => VerdictStatus::Pending,
            None => VerdictStatus::Holds,
        }
    }

    fn verdict(&self, state: State<'_>, language: Language) -> PropertyVerdict {
        if let Some((step, put, violation)) = &self.violation {
            let (key, put_step) = (key_ref(put.key), put.step);
            let replicas = names(put.replicas.iter().copied());
            let why = match violation {
                Violation::Lost => say!(
                    language,
                    "The put of key {key} was acknowledged by {replicas} (step {put_step}). At step {step}, every replica had crashed, had left or was Byzantine.",
                    "键 {key} 的存入得到了 {replicas} 的确认（第 {put_step} 步）。到第 {step} 步，所有副本节点都已崩溃、离开或是拜占庭节点。"
                ),
                Violation::Missed(node) => {
                    let node = name(*node);
                    say!(
                        language,
                        "The put of key {key} was acknowledged by {replicas} (step {put_step}), but a later get at {node} found no value (step {step}).",
                        "键 {key} 的存入得到了 {replicas} 的确认（第 {put_step} 步），但之后 {node} 的读取没有找到值（第 {step} 步）。"
                    )
                }
            };
            return PropertyVerdict::new(VerdictStatus::Violated, why, &[put_step, *step]);
        }
        if let Some((node, put)) = self.unreachable(state) {
            let why = self.describe_miss(&World::new(state), node, put, language);
            return PropertyVerdict::new(VerdictStatus::Pending, why, &[put.step]);
        }
        let why = match self.puts.is_empty() {
            true => say!(language, "No put has completed yet.", "还没有完成的存入操作。"),
            false => say!(
                language,
                "From every correct member, the buckets lead to a replica of each value that was put.",
                "从每个正确的成员出发，沿 k 桶都能找到每个已存入的值的副本。"
            ),
        };
        PropertyVerdict::new(VerdictStatus::Holds, why, &[])
    }

    fn fingerprint(&self) -> u128 {
        let keys: Vec<_> = self.puts.iter().map(|put| (put.key, put.may_be_in_transit)).collect();
        digest_of(&(keys, &self.gets, &self.stored, self.byzantine, self.violation.is_some()))
    }
}

/// Monitors that a contact that is up is removed only after a request to it has timed out.
#[derive(Clone, Default)]
struct LiveContacts {
    /// The nodes that are up and in the overlay.
    live: ProcessSet,
    /// The first violation: (step, node, evicted contact, new contact).
    violation: Option<(u32, ProcessId, Node, Node)>,
}

fn is_live(state: NodeState<'_>) -> bool {
    state.process.peer().is_some() && !state.status.is_down()
}

impl Monitor<Process> for LiveContacts {
    fn property(&self) -> (&'static str, Phrase) {
        (LIVE_CONTACTS, phrase!("live contacts stay", "在线联系人不被替换"))
    }

    fn on_output(&mut self, step: u32, node: ProcessId, output: &ProcessOutput) {
        if let Some(&Output::Evicted(contact, new)) = own_output(output)
            && self.live.contains(name(contact))
        {
            self.violation.get_or_insert((step, node, contact, new));
        }
    }

    fn on_state(&mut self, _: u32, node: ProcessId, state: NodeState<'_>) {
        self.live.set(node, is_live(state));
    }

    fn input_digest(&self, outputs: &[ProcessOutput], state: NodeState<'_>) -> Option<u128> {
        Some(digest_of(&(outputs, is_live(state))))
    }

    fn is_violated(&self) -> Option<bool> {
        Some(self.violation.is_some())
    }

    fn verdict(&self, _: State<'_>, language: Language) -> PropertyVerdict {
        let Some((step, node, contact, new)) = self.violation else {
            let why = say!(
                language,
                "No node has removed a live contact, except after a timeout.",
                "除非请求超时，没有节点移除过在线的联系人。"
            );
            return PropertyVerdict::new(VerdictStatus::Holds, why, &[]);
        };
        let (contact, new) = (name(contact), name(new));
        let why = say!(
            language,
            "At step {step}, {node} replaced its contact {contact} with {new}, although {contact} was up.",
            "在第 {step} 步，{node} 用 {new} 替换了联系人 {contact}，而 {contact} 仍然在线。"
        );
        PropertyVerdict::new(VerdictStatus::Violated, why, &[step])
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&(self.live, self.violation.is_some()))
    }
}

/// Monitors the conditions under which k replicas suffice without maintenance: fewer than k nodes
/// crash, leave, join or are Byzantine, and no request to any other node times out. An overlay of
/// fewer than k nodes has fewer replicas, so one of its initial members must remain.
#[derive(Clone, Default)]
struct Assumptions {
    k: u32,
    changed: ProcessSet,
    /// The initial members.
    members: ProcessSet,
    /// The step at which `changed` reached k nodes or all initial members, with those nodes.
    exceeded: Option<(u32, ProcessSet)>,
    /// The first timeout of a request to an unchanged member: (step, sender, receiver).
    suspicion: Option<(u32, ProcessId, ProcessId)>,
    /// Such a timeout during the current step: (sender, receiver).
    timeout: Option<(ProcessId, ProcessId)>,
    all_suspicions: peers::monitors::FalseSuspicions,
}

impl Assumptions {
    fn hold(&self) -> bool {
        self.exceeded.is_none() && self.suspicion.is_none()
    }
}

impl Monitor<Process> for Assumptions {
    fn property(&self) -> (&'static str, Phrase) {
        (ASSUMPTIONS, phrase!("assumptions", "前提"))
    }

    fn on_output(&mut self, step: u32, node: ProcessId, output: &ProcessOutput) {
        if let peers::Output::Timeout(suspect) = *output
            && self.members.without(self.changed).contains(name(suspect))
        {
            self.suspicion.get_or_insert((step, node, name(suspect)));
            self.timeout = Some((node, name(suspect)));
        }
    }

    fn on_step_end(&mut self, state: State<'_>) {
        if let Some((node, suspect)) = self.timeout.take() {
            self.all_suspicions.record(node, suspect, state.network());
        }
    }

    fn on_state(&mut self, step: u32, node: ProcessId, state: NodeState<'_>) {
        self.members = ProcessSet::from_count(state.process.setup.space.members);
        if state.is_byzantine || is_live(state) != self.members.contains(node) {
            self.changed.insert(node);
        }
        if self.changed.len() >= self.k || self.members.without(self.changed).is_empty() {
            self.exceeded.get_or_insert((step, self.changed));
        }
    }

    fn input_digest(&self, outputs: &[ProcessOutput], state: NodeState<'_>) -> Option<u128> {
        Some(digest_of(&(outputs, is_live(state), state.is_byzantine)))
    }

    fn assumptions_hold(&self, _: &[(ProcessId, &peers::Message<Message>)]) -> Option<bool> {
        Some(self.hold())
    }

    fn depends_on_algorithm(&self) -> bool {
        false
    }

    fn status(&self, _: State<'_>) -> VerdictStatus {
        if self.hold() { VerdictStatus::Holds } else { VerdictStatus::Impossible }
    }

    fn verdict(&self, state: State<'_>, language: Language) -> PropertyVerdict {
        let k = self.k;
        let why = match (self.exceeded, self.suspicion) {
            (Some((step, nodes)), _) if nodes.len() < k => say!(
                language,
                "By step {step}, every initial member had crashed, left or become Byzantine. They were too few for k = {k} replicas, so a value may now be lost.",
                "到第 {step} 步，初始成员都已崩溃、离开或成为拜占庭节点。它们不足以存放 k = {k} 个副本，所以此后值可能丢失。"
            ),
            (Some((step, nodes)), _) => {
                let nodes = names(nodes.iter().map(|node| node.0));
                say!(
                    language,
                    "By step {step}, the number of nodes that had crashed, left, joined or become Byzantine reached k = {k}: {nodes}. A value may now be lost or missed.",
                    "到第 {step} 步，已有至少 k = {k} 个节点崩溃、离开、加入或成为拜占庭节点：{nodes}。此后值可能丢失或读不到。"
                )
            }
            (None, Some((step, node, suspect))) => say!(
                language,
                "At step {step}, a request from {node} to {suspect} timed out, although {suspect} had not crashed.",
                "在第 {step} 步，{node} 发给 {suspect} 的请求超时，但 {suspect} 并未崩溃。"
            ),
            (None, None) => say!(
                language,
                "The number of nodes that have crashed, left, joined or become Byzantine is below k = {k}, and no request to another node has timed out.",
                "崩溃、离开、加入或成为拜占庭节点的少于 k = {k} 个，发给其他节点的请求也没有超时。"
            ),
        };
        let step = self.exceeded.map(|(step, _)| step).or(self.suspicion.map(|(step, ..)| step));
        PropertyVerdict::new(self.status(state), why, step.as_slice())
    }

    /// Leaves out the limit on changes, which concerns only stored values.
    fn broken_assumption(&self, state: State<'_>, language: Language) -> Option<Clause> {
        self.all_suspicions.describe(state, language)
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&(self.changed, self.hold()))
    }
}
