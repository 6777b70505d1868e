//! Step 4 of a join in MSPastry and LuPastry: probes, and then leases.
//!
//! T. Lu, S. Merz and C. Weidenbach, *Towards verification of the Pastry protocol using TLA+*, FORTE
//! 2011; N. Azmy, S. Merz and C. Weidenbach, *A rigorous correctness proof for Pastry*, ABZ 2016.
//!
//! The new node probes its leaves. Probes and their replies carry leaf sets, and a node named in one is
//! probed before it becomes a leaf. The new node then asks its two ring neighbours for a lease, which
//! confirms that it is their neighbour on that side. The proof of LuPastry covers joins only, without
//! failures.
//!
//! These rules are this project's own, or could not be checked against the specification:
//!
//! - In LuPastry, the admitting node takes the new node as a leaf at once.
//! - A lease counts only for a side on which its sender knows no node between the two. If the new
//!   node suspects such a node, both check it again.
//! - A node refills an empty side of its leaf set by probing the next node that it knows.

use super::join::Stage;
use super::{Cx, JoinTimer, Message, Out, PastryNode, Purpose, Side, distinct};
use crate::Node;

impl PastryNode {
    pub(super) fn start_probing(&mut self, out: &mut Out) {
        let Some(join) = &mut self.join else { return };
        join.stage = Stage::Probing;
        self.probe(distinct(self.tables.leaves()), out);
    }

    /// Repeats the probes and leases. A deferred request has no timeout, and a refusal is not followed
    /// by a grant.
    pub(super) fn retry_probing(&mut self, cx: Cx<'_>, out: &mut Out) {
        let Some(join) = &mut self.join else { return };
        join.awaited.clear();
        join.leases = Default::default();
        join.retries = join.retries.saturating_add(1);
        self.probing.clear();
        out.set_timer(JoinTimer, cx.config.join_timeout);
        self.start_probing(out);
    }

    pub(super) fn probe(&mut self, targets: Vec<Node>, out: &mut Out) {
        let leaves = distinct(self.tables.leaves());
        for node in targets {
            if let Err(index) = self.probing.binary_search(&node) {
                self.probing.insert(index, node);
                out.request(node, Message::Probe(leaves.clone()));
            }
        }
    }

    /// Considers the sender of a probe or reply as a leaf, and probes those of its leaves that would
    /// become leaves too.
    pub(super) fn merge_leaves(&mut self, cx: Cx<'_>, from: Node, leaves: &[Node], out: &mut Out) {
        self.learn(cx, from);
        let mut merged = self.tables.clone();
        let may_extend = Side::BOTH.map(|side| self.may_extend(cx, side));
        for node in leaves.iter().filter(|node| !self.is_suspected(cx, **node)) {
            merged.insert(cx, *node, may_extend);
        }
        let is_new = |node: &Node| self.tables.leaves().all(|leaf| leaf != *node);
        self.probe(distinct(merged.leaves().filter(is_new)), out);
    }

    /// Returns the nearest leaf on each side.
    fn ring_neighbours(&self) -> Vec<Node> {
        distinct(Side::BOTH.into_iter().filter_map(|side| self.tables.side(side).first().copied()))
    }

    /// Requests the missing leases, or finishes the join.
    pub(super) fn advance_probing(&mut self, cx: Cx<'_>, out: &mut Out) {
        match self.stage() {
            Some(Stage::Probing) if self.probing.is_empty() => {}
            Some(Stage::Leasing) => {}
            _ => return,
        }
        if Side::BOTH.into_iter().any(|side| self.tables.side(side).is_empty()) {
            // Failures have emptied a side, so the node cannot tell which keys are its own.
            self.join.iter_mut().for_each(|join| join.stage = Stage::Routing);
            return out.retry_join();
        }
        let Some(join) = &mut self.join else { return };
        let missing = distinct(Side::BOTH.into_iter().filter_map(|side| {
            let neighbour = self.tables.side(side).first()?;
            (!join.leases[side as usize].contains(neighbour)).then_some(*neighbour)
        }));
        if missing.is_empty() || !cx.config.protocol.requires_leases() {
            return self.finish_join(cx, out);
        }
        for node in missing.iter().filter(|node| !join.awaited.contains(node)) {
            out.request(*node, Message::LeaseRequest { is_retry: join.retries > 0 });
        }
        (join.stage, join.awaited) = (Stage::Leasing, missing);
    }

    /// Becomes ready, and tells the admitting node and the known nodes that were not probed.
    fn finish_join(&mut self, cx: Cx<'_>, out: &mut Out) {
        let Some(join) = &self.join else { return };
        let admitted_by =
            if cx.config.protocol.admits_one_at_a_time() { join.admitted_by } else { None };
        // Any leaf may have admitted an earlier attempt.
        let is_told = |node: &Node| join.attempt > 1 || self.tables.leaves().all(|it| it != *node);
        for node in distinct(self.tables.known().filter(is_told).chain(admitted_by)) {
            out.send(node, Message::Ready);
        }
        self.become_ready(out);
    }

    pub(super) fn on_lease_request(&self, from: Node, is_retry: bool, out: &mut Out) {
        let neighbours = self.ring_neighbours();
        let is_granted = neighbours.contains(&from);
        out.reply(Message::LeaseReply { is_granted, leaves: distinct(self.tables.leaves()) });
        if is_retry && !is_granted {
            // A crashed node may lie between the two.
            for node in neighbours {
                out.request(node, Message::Ping(Purpose::KeepAlive));
            }
        }
    }

    /// Records a lease for each side on which the sender knows no node between the two.
    pub(super) fn on_lease_reply(
        &mut self,
        cx: Cx<'_>,
        from: Node,
        is_granted: bool,
        leaves: &[Node],
        out: &mut Out,
    ) {
        leaves.iter().for_each(|node| self.learn(cx, *node));
        for side in Side::BOTH {
            let Some(join) = self.join.as_mut().filter(|join| join.stage == Stage::Leasing) else {
                return;
            };
            let distance = |node: Node| side.distance(cx.my_id(), cx.id(node));
            let is_between = |node: &Node| *node != cx.me && distance(*node) < distance(from);
            let between = distinct(leaves.iter().copied().filter(is_between));
            let is_neighbour = self.tables.side(side).first() == Some(&from);
            if is_granted && between.is_empty() {
                let leases = &mut join.leases[side as usize];
                *leases = distinct(leases.iter().copied().chain([from]));
            } else if is_neighbour && (is_granted || join.retries > 1) {
                // The nodes between are suspected here, but may have restarted. Both ends check
                // them. After a refusal, the first retry leaves that to the sender.
                between.iter().for_each(|node| out.send(from, Message::Suspect(*node)));
                self.probe(between, out);
            }
        }
    }
}
