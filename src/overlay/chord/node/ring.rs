//! Ring maintenance: `stabilize`, `notify`, and leaving.

use super::{Bug, ChordNode, Context, Message, Outbox};
use crate::Node;
use crate::chord::strictly_within;
use bivalent_wire::phrase;
use std::iter::once;

/// Returns the successor list that `owner` makes of `nodes`: at most `length` of them, up to `owner`
/// itself and before the first repeated one.
pub fn successor_list(owner: Node, length: u32, nodes: impl Iterator<Item = Node>) -> Box<[Node]> {
    let mut list = Vec::new();
    for node in nodes.take(length as usize) {
        if list.last() == Some(&owner) || list.contains(&node) {
            break;
        }
        list.push(node);
    }
    list.into()
}

impl ChordNode {
    pub(super) fn set_successors(&mut self, cx: Context<'_>, nodes: impl Iterator<Item = Node>) {
        self.replace_successors(&successor_list(cx.me, cx.config.list, nodes));
    }

    /// Returns this node followed by its successors.
    pub(super) fn extended_list(&self, cx: Context<'_>) -> Box<[Node]> {
        once(cx.me).chain(self.successors().iter().copied()).collect()
    }

    /// Makes `closer` the successor without knowing its list.
    fn insert_successor(&mut self, cx: Context<'_>, closer: Node) {
        let old = self.successors().to_vec();
        let replaced = usize::from(cx.config.bug.includes(Bug::Replaces));
        self.set_successors(cx, once(closer).chain(old.iter().copied().skip(replaced)));
    }

    fn is_closer_successor(&self, cx: Context<'_>, node: Node) -> bool {
        self.successor().is_some_and(|it| strictly_within(cx.id(node), cx.my_id(), cx.id(it)))
    }

    fn remove_successor(&mut self, cx: Context<'_>, node: Node) {
        let others = self.successors().iter().copied().filter(|other| *other != node);
        self.replace_successors(&others.collect::<Vec<_>>());
        if cx.config.falls_back && self.successor().is_none() {
            let mut known = self.fingers().iter().copied().chain(self.predecessor);
            let next = known.find(|other| *other != cx.me).unwrap_or(cx.me);
            self.replace_successors(&[next]);
        }
    }

    fn ask(&mut self, to: Node, request: Message, out: &mut Outbox) {
        self.is_stabilizing = true;
        out.request(to, request);
    }

    pub(super) fn stabilize(&mut self, cx: Context<'_>, out: &mut Outbox) {
        match self.successor() {
            Some(me) if me == cx.me => self.on_neighbours(cx, me, self.predecessor, &[me], out),
            Some(successor) => self.ask(successor, Message::Stabilize, out),
            None => out.ignore(phrase!("its successor list is empty", "它的后继列表已空")),
        }
    }

    pub(super) fn copy_list(&mut self, cx: Context<'_>, out: &mut Outbox) {
        if let Some(successor) = self.successor().filter(|node| *node != cx.me) {
            self.ask(successor, Message::CopyList, out);
        }
    }

    pub(super) fn on_neighbours(
        &mut self,
        cx: Context<'_>,
        from: Node,
        predecessor: Option<Node>,
        list: &[Node],
        out: &mut Outbox,
    ) {
        self.is_stabilizing = false;
        // The sender may have left since it replied.
        if self.successor() != Some(from) {
            return;
        }
        if !cx.config.bug.includes(Bug::LazyList) {
            self.set_successors(cx, list.iter().copied());
        }
        if let Some(closer) = predecessor.filter(|node| self.is_closer_successor(cx, *node)) {
            if !cx.config.bug.includes(Bug::Blind) {
                return self.ask(closer, Message::Probe, out);
            }
            self.insert_successor(cx, closer);
        }
        self.notify(cx, out);
    }

    pub(super) fn on_successors(
        &mut self,
        cx: Context<'_>,
        from: Node,
        list: &[Node],
        out: &mut Outbox,
    ) {
        self.is_stabilizing = false;
        if self.successor() == Some(from) {
            self.set_successors(cx, list.iter().copied());
        } else if self.is_closer_successor(cx, from) {
            match cx.config.bug {
                Bug::Replaces | Bug::LazyList => self.insert_successor(cx, from),
                _ => self.set_successors(cx, list.iter().copied()),
            }
            self.notify(cx, out);
        }
    }

    fn notify(&mut self, cx: Context<'_>, out: &mut Outbox) {
        match self.successor() {
            _ if cx.config.bug == Bug::NoNotify => {}
            Some(me) if me == cx.me => self.on_notify(cx, me, out),
            Some(successor) => out.send(successor, Message::Notify),
            None => {}
        }
    }

    /// Zave's `rectify`: the sender becomes the predecessor if it is closer, or if the current one is
    /// down.
    pub(super) fn on_notify(&mut self, cx: Context<'_>, from: Node, out: &mut Outbox) {
        match self.predecessor {
            Some(old) if old == from => {}
            Some(old) if !strictly_within(cx.id(from), cx.id(old), cx.my_id()) => {
                out.request(old, Message::Ping(from));
            }
            _ => self.predecessor = Some(from),
        }
    }

    pub(super) fn on_timeout(
        &mut self,
        cx: Context<'_>,
        silent: Node,
        request: &Message,
        out: &mut Outbox,
    ) {
        self.remove_finger(silent);
        if self.predecessor == Some(silent) {
            self.predecessor = None;
        }
        match request {
            Message::Stabilize | Message::CopyList => {
                self.is_stabilizing = false;
                self.remove_successor(cx, silent);
                if self.successor().is_some() {
                    self.stabilize(cx, out);
                }
            }
            Message::Probe => {
                self.is_stabilizing = false;
                self.notify(cx, out);
            }
            Message::Ping(candidate) => {
                self.predecessor.get_or_insert(*candidate);
            }
            _ => {}
        }
    }

    pub(super) fn leave(&self, cx: Context<'_>, out: &mut Outbox) {
        let successor = self.successor().filter(|node| Some(*node) != self.predecessor);
        for node in self.predecessor.into_iter().chain(successor).filter(|node| *node != cx.me) {
            out.send(node, Message::Leave(self.predecessor, self.successors().into()));
        }
    }

    pub(super) fn on_leave(
        &mut self,
        cx: Context<'_>,
        from: Node,
        predecessor: Option<Node>,
        list: &[Node],
    ) {
        self.remove_finger(from);
        if self.predecessor == Some(from) {
            self.predecessor = predecessor;
        }
        if self.successor() == Some(from) && !list.is_empty() {
            self.set_successors(cx, list.iter().copied());
        }
        self.remove_successor(cx, from);
    }
}
