//! Node departure: how a node detects failures and repairs its tables (section 2.4 of the paper).
//!
//! | Table | A failure is found by | A replacement is requested from |
//! |---|---|---|
//! | Leaf set `L` | Keep-alives | The furthest leaf on that side |
//! | Routing table `R` | A message that is forwarded to the entry | The same row, then the following rows |
//! | Neighbourhood set `M` | Keep-alives | The other neighbours |
//!
//! The three repairs have the same steps: ask a node for candidates, ping a candidate, and take it if
//! it answers. The ping is needed because the node that named it may not have noticed its failure.
//! The nodes to try next travel with the requests, so that a timeout can continue the repair.

use super::{Cx, EntrySearch, Message, Out, PastryNode, Purpose, Side, distinct};
use crate::{NO_NODE, Node};
use bivalent_engine::sim::Time;

/// The time for which a node that timed out is not accepted from other nodes' tables. Otherwise a
/// failed node could be passed from table to table for ever.
const SUSPICION: Time = Time::millis(15 * 60_000);

// Detecting failures.
impl PastryNode {
    /// Pings the leaves and neighbours, and tries to fill vacancies in the leaf set.
    pub(super) fn send_keep_alives(&mut self, cx: Cx<'_>, out: &mut Out) {
        // An earlier repair may have found no candidate. A leaf set that spans the ring already holds
        // every node, so nothing can fill its vacancies.
        for side in Side::BOTH {
            if self.tables.has_vacancy(side) && !self.tables.spans_ring(cx) {
                self.repair_leaves(cx, side, out);
            }
        }

        // The routing table is not pinged. A failed entry only delays a message, whereas correct
        // delivery depends on the leaf set.
        let neighbours = self.tables.neighbours().iter().copied();
        for node in distinct(self.tables.leaves().chain(neighbours)) {
            out.request(node, Message::Ping(Purpose::KeepAlive));
        }
    }

    /// Answers a ping.
    pub(super) fn on_ping(&mut self, cx: Cx<'_>, from: Node, purpose: Purpose, out: &mut Out) {
        // Not in the paper: a keep-alive restores a leaf that was wrongly suspected.
        if purpose == Purpose::KeepAlive && cx.config.protocol.uses_probes() {
            self.learn(cx, from);
        }

        out.reply(Message::Pong(purpose));
    }

    /// Treats a node as failed: removes it from the leaf set and the neighbourhood set, and starts
    /// their repair.
    pub(super) fn suspect(&mut self, cx: Cx<'_>, other: Node, out: &mut Out) {
        self.suspects.retain(|(node, since)| *node != other && cx.now.since(*since) < SUSPICION);
        self.suspects.push((other, cx.now));
        self.clear_seen();

        // No join may go on waiting for the failed node.
        self.probing.retain(|node| *node != other);
        if self.admitting == Some(other) {
            self.admitting = None;
        }

        // In a small overlay, it can be a leaf on both sides.
        for side in Side::BOTH {
            if self.tables.remove_leaf(side, other) {
                self.leaves_changed(cx);
                self.repair_leaves(cx, side, out);
            }
        }

        if self.tables.remove_neighbour(other) {
            self.repair_neighbours(cx, self.tables.neighbours().to_vec(), out);
        }
    }

    /// Like [`Self::suspect`], and also replaces the node's routing table entry.
    pub(in crate::pastry) fn suspect_next_hop(&mut self, cx: Cx<'_>, other: Node, out: &mut Out) {
        self.suspect(cx, other, out);

        if let Some((row, column)) = self.tables.remove_entry(cx, other) {
            let remaining = self.entry_sources(cx, row, column);
            self.repair_entry(cx, EntrySearch { row, column, remaining, was_answered: false }, out);
        }
    }

    /// True if a node has timed out recently, and has sent nothing since.
    pub(super) fn is_suspected(&self, cx: Cx<'_>, other: Node) -> bool {
        self.suspects.iter().any(|(node, since)| *node == other && cx.now.since(*since) < SUSPICION)
    }

    /// True if a node that another has named could replace a failed one.
    fn is_candidate(&self, cx: Cx<'_>, node: Node) -> bool {
        node != cx.me && !self.is_suspected(cx, node)
    }
}

// Repairing the leaf set.
impl PastryNode {
    /// Asks for the nodes that can fill a vacancy on one side of the leaf set.
    fn repair_leaves(&mut self, cx: Cx<'_>, side: Side, out: &mut Out) {
        if !cx.config.repair {
            return;
        }

        // The replacement lies just beyond the end of this side. Of all leaves, the one with the
        // largest index sees furthest in that direction, so ask for its leaf set, the paper's L'.
        if let Some(&furthest) = self.tables.side(side).last() {
            return out.request(furthest, Message::LeafSetRequest(side));
        }

        // An empty side leaves no node to ask, which is why the paper assumes fewer than |L|/2
        // adjacent failures. Not in the paper: probes can search from the next known node.
        if self.is_ready && cx.config.protocol.uses_probes() {
            let known = self.tables.known().filter(|node| !self.is_suspected(cx, *node));
            let next = known.min_by_key(|node| side.distance(cx.my_id(), cx.id(*node)));
            self.probe(Vec::from_iter(next), out);
        }
    }

    /// Receives `L'`, and pings the first of its nodes that belongs on this side of the leaf set.
    pub(super) fn on_leaf_set(
        &self,
        cx: Cx<'_>,
        from: Node,
        side: Side,
        all: &[Node],
        out: &mut Out,
    ) {
        let leaves = self.tables.side(side);
        let distance = |node: &Node| side.distance(cx.my_id(), cx.id(*node));

        // The other half of L' reaches back past this node. Taken as leaves on this side, the nodes
        // there would make the leaf set cover the whole ring.
        let mut named = side_of_leaf_set(cx, from, all, side).to_vec();
        named.extend(all.iter().filter(|node| distance(node) < distance(&from)));

        // The two leaf sets overlap. Only the new nodes matter, in their order on the ring.
        named.retain(|node| !leaves.contains(node) && self.is_candidate(cx, *node));
        named.sort_by_key(distance);
        named.dedup();

        // A candidate fits if fewer than |L|/2 leaves and other candidates come before it.
        let capacity = cx.config.leaves as usize / 2;
        let mut fitting = 0;
        for candidate in &named {
            let leaves_before = leaves.iter().filter(|leaf| distance(leaf) < distance(candidate));
            if leaves_before.count() + fitting >= capacity {
                break;
            }
            fitting += 1;
        }
        named.truncate(fitting);

        ping_leaf(side, named, out);
    }

    /// Takes a candidate leaf that has answered its ping, and goes on until the side is full.
    fn take_leaf(&mut self, cx: Cx<'_>, side: Side, leaf: Node, out: &mut Out) {
        // An arbitrary node must not extend a side after a failure, because unknown nodes could lie
        // before it. This one may, because L' has shown what lies in between.
        let may_extend = true;
        if !self.tables.insert_leaf(cx, side, leaf, may_extend) {
            return;
        }
        self.leaves_changed(cx);

        // The repairs of simultaneous failures all find the same node, so the first to take it
        // goes on for the others.
        if self.tables.has_vacancy(side) {
            self.repair_leaves(cx, side, out);
        }
    }
}

/// Returns one side of a node's leaf set. `all` has the larger leaves and then the smaller ones, of
/// which the first lies furthest clockwise from that node.
fn side_of_leaf_set<'a>(cx: Cx<'_>, owner: Node, all: &'a [Node], side: Side) -> &'a [Node] {
    let clockwise = |index: &usize| cx.id(owner).clockwise(cx.id(all[*index]));
    let (larger, smaller) = all.split_at((0..all.len()).max_by_key(clockwise).unwrap_or(0));
    match side {
        Side::Larger => larger,
        Side::Smaller => smaller,
    }
}

/// Pings the first candidate for the leaf set. The others are tried only if it times out.
fn ping_leaf(side: Side, mut candidates: Vec<Node>, out: &mut Out) {
    if let Some(node) = pop_front(&mut candidates) {
        out.request(node, Message::Ping(Purpose::Leaf(side, candidates)));
    }
}

// Repairing the routing table.
impl PastryNode {
    /// Returns the nodes to ask for a replacement of `R[l][d]`, in order.
    ///
    /// The entries `R[l][i]` with `i != d` share `l` digits with this node, so their own `R[l][d]` has
    /// the prefix that it needs. So does that of the entries in row `l + 1` and beyond, which come next.
    fn entry_sources(&self, cx: Cx<'_>, row: u32, column: u32) -> Vec<Node> {
        let mut sources = Vec::new();
        for entries in self.tables.rows().chunks(self.tables.width()).skip(row as usize) {
            let start = sources.len();
            for (other_column, &node) in (0u32..).zip(entries) {
                if other_column != column && node != NO_NODE {
                    sources.push(node);
                }
            }

            // Within a row the nearest comes first, because its entries are likely to be near too.
            sources[start..].sort_by_key(|node| cx.distance(*node));
        }
        sources
    }

    /// Asks the next source for its own entry in the vacant row and column.
    fn repair_entry(&self, cx: Cx<'_>, mut search: EntrySearch, out: &mut Out) {
        // Another message may have filled the entry since the search began.
        let is_vacant = self.tables.entry(search.row, search.column).is_none();
        if !cx.config.repair || !is_vacant {
            return;
        }

        if let Some(source) = pop_front(&mut search.remaining) {
            out.request(source, Message::EntryRequest(search));
        }
    }

    /// Receives a source's entry, and pings it. If it is of no use, asks the next source.
    pub(super) fn on_entry(
        &self,
        cx: Cx<'_>,
        entry: Option<Node>,
        search: EntrySearch,
        out: &mut Out,
    ) {
        let search = EntrySearch { was_answered: true, ..search };

        if let Some(node) = entry
            && self.is_candidate(cx, node)
        {
            out.request(node, Message::Ping(Purpose::Entry(search)));
        } else {
            self.repair_entry(cx, search, out);
        }
    }
}

// Repairing the neighbourhood set.
impl PastryNode {
    /// Asks the next of `sources` for its neighbourhood set. A neighbour's neighbours are near too.
    fn repair_neighbours(&self, cx: Cx<'_>, mut sources: Vec<Node>, out: &mut Out) {
        let has_vacancy = self.tables.neighbours().len() < cx.config.neighbours as usize;
        if !cx.config.repair || !has_vacancy {
            return;
        }

        if let Some(source) = pop_front(&mut sources) {
            out.request(source, Message::NeighboursRequest(sources));
        }
    }

    /// Receives a neighbourhood set, and tries its new nodes, nearest first.
    pub(super) fn on_neighbours(
        &self,
        cx: Cx<'_>,
        mut named: Vec<Node>,
        sources: Vec<Node>,
        out: &mut Out,
    ) {
        let neighbours = self.tables.neighbours();
        named.retain(|node| !neighbours.contains(node) && self.is_candidate(cx, *node));
        named.sort_by_key(|node| cx.distance(*node));

        self.ping_neighbour(cx, named, sources, out);
    }

    /// Pings the first candidate. If none is left, asks the next source for more.
    fn ping_neighbour(
        &self,
        cx: Cx<'_>,
        mut candidates: Vec<Node>,
        sources: Vec<Node>,
        out: &mut Out,
    ) {
        match pop_front(&mut candidates) {
            Some(node) => out.request(node, Message::Ping(Purpose::Neighbour(candidates, sources))),
            None => self.repair_neighbours(cx, sources, out),
        }
    }
}

// Finishing or continuing any of the three repairs.
impl PastryNode {
    /// Takes a candidate that has answered its ping, and continues its repair if a vacancy is left.
    pub(super) fn on_pong(&mut self, cx: Cx<'_>, from: Node, purpose: Purpose, out: &mut Out) {
        match purpose {
            Purpose::KeepAlive => return,
            Purpose::Leaf(side, _) => self.take_leaf(cx, side, from, out),
            Purpose::Neighbour(_, sources) if !self.tables.neighbours().contains(&from) => {
                self.tables.insert_neighbour(cx, from);
                self.repair_neighbours(cx, [vec![from], sources].concat(), out);
            }
            Purpose::Neighbour(..) | Purpose::Entry(_) => {}
        }

        self.learn(cx, from);
    }

    /// Suspects the receiver of a message, and continues the repair that the message was part of.
    pub(super) fn on_repair_timeout(
        &mut self,
        cx: Cx<'_>,
        to: Node,
        message: Message,
        out: &mut Out,
    ) {
        // An entry request goes to another entry of the routing table, which now needs repair too.
        if matches!(message, Message::EntryRequest(_)) {
            self.suspect_next_hop(cx, to, out);
        } else {
            self.suspect(cx, to, out);
        }

        match message {
            Message::LeafSetRequest(side) => self.repair_leaves(cx, side, out),
            // L' may name further candidates, for which there was no room beside the failed ones.
            Message::Ping(Purpose::Leaf(side, candidates))
                if candidates.is_empty() && self.tables.has_vacancy(side) =>
            {
                self.repair_leaves(cx, side, out);
            }
            Message::Ping(Purpose::Leaf(side, candidates)) => ping_leaf(side, candidates, out),
            Message::EntryRequest(search) | Message::Ping(Purpose::Entry(search)) => {
                self.repair_entry(cx, search, out);
            }
            Message::NeighboursRequest(sources) => self.repair_neighbours(cx, sources, out),
            Message::Ping(Purpose::Neighbour(candidates, sources)) => {
                self.ping_neighbour(cx, candidates, sources, out);
            }
            _ => {}
        }
    }
}

// Leaving gracefully. In the paper, every departure is silent.
impl PastryNode {
    /// Sends the leaf set to every known node, so that they need not wait for a timeout.
    pub(super) fn leave(&self, out: &mut Out) {
        for node in distinct(self.tables.known()) {
            let leaves = Side::BOTH.map(|side| self.tables.side(side).to_vec());
            out.send(node, Message::Leave(leaves));
        }
    }

    /// Removes a node that leaves from all three tables.
    pub(super) fn on_leave(
        &mut self,
        cx: Cx<'_>,
        from: Node,
        leaves: &[Vec<Node>; 2],
        out: &mut Out,
    ) {
        // Its leaves on a side continue this node's on that side, so they can fill the vacancy.
        let may_extend = true;
        for side in Side::BOTH {
            if !self.tables.remove_leaf(side, from) {
                continue;
            }
            self.leaves_changed(cx);
            for &node in &leaves[side as usize] {
                if self.is_candidate(cx, node) {
                    self.tables.insert_leaf(cx, side, node, may_extend);
                }
            }
        }

        // The other two tables are repaired as after a failure.
        self.suspect_next_hop(cx, from, out);
    }
}

fn pop_front(list: &mut Vec<Node>) -> Option<Node> {
    if list.is_empty() { None } else { Some(list.remove(0)) }
}
