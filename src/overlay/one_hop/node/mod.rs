//! One node of One-Hop, with its own membership table and real messages.
//!
//! Small overlays consist of these nodes. Large ones use the aggregate model in the parent module,
//! because 100,000 separate tables do not fit in a browser.
//!
//! A node joins through the leader of its slice, which sends the table. Neighbours on the ring exchange
//! keep-alives, and report a timeout to their slice leader. A node that hears of its own failure
//! announces itself again with a higher version.

mod config;
mod dissemination;
mod messages;
#[cfg(test)]
mod tests;

pub use config::{Bug, Config};
pub use messages::{Change, KeepAlive, Message, Output, Route, Timer};

use crate::Node;
use crate::id::Id;
use crate::peer::{Context, Event, LookupTrace, NextHop, Outbox, Peer};
use bivalent_engine::sim::Time;
use dissemination::Channel;
use std::convert::Infallible;

type Cx<'a> = Context<'a, OneHopNode>;
type Out = Outbox<OneHopNode>;

/// A lookup fails after this many timeouts.
const MAX_TIMEOUTS: u32 = 4;

/// A row of the membership table. Each field is the highest version of a [`Change`] that took one
/// path, so that an event that a node noticed itself is still passed on when it arrives.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Entry {
    /// From any source.
    known: u32,
    /// Passed on along the unit.
    heard: u32,
    /// Reported to the slice leader.
    reported: u32,
    /// Queued for the unit leaders, as slice leader.
    logged: u32,
    /// Queued for the other slice leaders, as slice leader.
    announced: u32,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct OneHopNode {
    is_member: bool,
    table: Vec<Entry>,
    channels: Vec<Channel>,
    timers: Vec<Timer>,
    /// The nodes that did not answer this node's request to join, each with the version of its join.
    silent: Vec<Change>,
    /// The leader to which that request was last redirected.
    redirection: Option<Change>,
}

/// Returns the version of a join that supersedes `version`.
fn next_join(version: u32) -> u32 {
    (version.max(1) + 1) | 1
}

impl OneHopNode {
    /// Returns the latest event about `node` in the table.
    pub fn latest(&self, node: Node) -> Change {
        Change { node, version: self.table[node as usize].known }
    }

    /// True if the table lists `node` as a member.
    pub fn believes(&self, node: Node) -> bool {
        self.latest(node).is_join()
    }

    /// Records events in the table, and updates the edges.
    fn learn(&mut self, cx: Cx<'_>, changes: &[Change], out: &mut Out) {
        for &change in changes {
            let known = &mut self.table[change.node as usize].known;
            if change.version > *known {
                *known = change.version;
                if change.node != cx.me {
                    out.output(Output::Learned(change));
                }
            }
        }
        if !self.is_member {
            return;
        }
        let is_suspected = !self.believes(cx.me);
        if is_suspected {
            let known = &mut self.table[cx.me as usize].known;
            *known = next_join(*known);
        }
        self.update_channels(cx, out);
        if is_suspected {
            self.report(self.latest(cx.me));
        }
    }

    /// Declares a node failed, and reports that.
    fn suspect(&mut self, cx: Cx<'_>, node: Node, out: &mut Out) {
        if self.believes(node) && node != cx.me {
            out.output(Output::Suspected(node));
            self.table[node as usize].known += 1;
            self.update_channels(cx, out);
            self.report(self.latest(node));
        }
    }

    /// Handles `Join`. An empty slice is served by the leader of the next one.
    fn admit(&mut self, cx: Cx<'_>, joiner: Node, silent: &[Change], out: &mut Out) {
        if !self.is_member {
            return out.reply(Message::AskLeader(None));
        }

        // The joiner's timeout says nothing about a node that may have joined again since.
        for incarnation in silent {
            if self.latest(incarnation.node).version <= incarnation.version {
                self.suspect(cx, incarnation.node, out);
            }
        }

        let config = cx.config;
        let is_other = |node| node != joiner && self.believes(node);
        let leader_of = |node| config.slice_leader(config.slice_of(node), is_other);
        let successor = config.after(joiner).find(|&node| is_other(node));
        let leader = leader_of(joiner).or_else(|| leader_of(successor?));
        if leader != Some(cx.me) {
            return out.reply(Message::AskLeader(leader.map(|node| self.latest(node))));
        }
        let change = Change { node: joiner, version: next_join(self.latest(joiner).version) };
        self.learn(cx, &[change], out);
        self.report(change);
        out.reply(Message::Table(self.table.iter().map(|entry| entry.known).collect()));
    }

    fn become_member(&mut self, cx: Cx<'_>, versions: &[u32], out: &mut Out) {
        for (entry, &version) in self.table.iter_mut().zip(versions) {
            entry.known = entry.known.max(version);
        }
        (self.is_member, self.silent, self.redirection) = (true, Vec::new(), None);
        self.learn(cx, &[], out);
        self.table[cx.me as usize].reported = self.latest(cx.me).version;
        // Events that arrived during the join.
        for node in (0..self.table.len() as Node).filter(|&node| node != cx.me) {
            let version = self.table[node as usize].reported;
            if version > 1 {
                self.report(Change { node, version });
            }
        }
        self.send_queues(cx, Some(Timer::KeepAlive), true, out);
    }

    fn owner(&self, cx: Cx<'_>, key: Id, silent: &[Node]) -> Option<Node> {
        cx.config.from_key(cx.ids, key).find(|node| self.believes(*node) && !silent.contains(node))
    }

    /// Sends a lookup to the key's owner according to the table.
    fn look_up(&self, cx: Cx<'_>, lookup: LookupTrace, out: &mut Out) {
        let is_hopeless =
            lookup.timeouts >= MAX_TIMEOUTS || lookup.requests > self.table.len() as u32;
        match self.owner(cx, lookup.key, &[]).filter(|_| !is_hopeless) {
            Some(owner) if owner != cx.me => {
                let nodes = cx.config.from_key(cx.ids, lookup.key);
                let skipped = nodes.take_while(|&node| node != owner).map(|node| self.latest(node));
                let failed = skipped.filter(|change| change.version > 0).collect();
                let lookup = LookupTrace { requests: lookup.requests + 1, ..lookup };
                out.request(owner, Message::Lookup(lookup, failed));
            }
            owner => out.found(LookupTrace { owner, ..lookup }),
        }
    }

    fn receive(&mut self, cx: Cx<'_>, from: Node, message: Message, out: &mut Out) {
        match message {
            Message::Notify { route, version, changes, is_recovery } => {
                self.learn(cx, &[Change { node: from, version }], out);
                self.learn(cx, &changes, out);
                if !self.believes(from) {
                    out.reply(Message::Suspected(self.latest(from)));
                }
                self.forward(cx, (from, route), &changes, is_recovery);
            }
            Message::Suspected(change) => self.learn(cx, &[change], out),
            Message::Leave(change) => {
                self.learn(cx, &[change], out);
                self.report(change);
            }
            Message::Join { silent } => self.admit(cx, from, &silent, out),
            Message::AskLeader(_) | Message::Table(_) if self.is_member => {}
            Message::AskLeader(Some(leader)) => {
                self.redirection = Some(leader);
                out.request(leader.node, Message::Join { silent: self.silent.clone() });
            }
            Message::AskLeader(None) => out.retry_join(),
            Message::Table(versions) => self.become_member(cx, &versions, out),
            Message::Lookup(mut lookup, failed) => {
                self.learn(cx, &failed, out);
                lookup.path.push(cx.me);
                out.reply(match self.owner(cx, lookup.key, &[]).filter(|_| self.is_member) {
                    Some(owner) if owner != cx.me => Message::Redirect(lookup, self.latest(owner)),
                    owner => Message::Answer(LookupTrace { owner, ..lookup }),
                });
            }
            Message::Answer(lookup) => out.found(lookup),
            Message::Redirect(lookup, closer) => {
                self.learn(cx, &[closer], out);
                self.look_up(cx, lookup, out);
            }
        }
    }

    /// Records that a node has not answered the request to join.
    fn note_silence(&mut self, node: Node) {
        // Unless a member has named the node, the joiner knows only of the initial membership.
        let named = self.redirection.take().filter(|leader| leader.node == node);
        let incarnation = named.unwrap_or(Change { node, version: 1 });

        match self.silent.iter_mut().find(|known| known.node == node) {
            Some(known) => known.version = known.version.max(incarnation.version),
            None => self.silent.push(incarnation),
        }
    }

    fn time_out(&mut self, cx: Cx<'_>, to: Node, message: Message, out: &mut Out) {
        if !self.is_member {
            self.note_silence(to);
            return out.retry_join();
        }
        self.suspect(cx, to, out);
        match message {
            Message::Notify { route, changes, .. } => self.requeue(cx, route, &changes),
            Message::Lookup(lookup, _) => {
                self.look_up(cx, LookupTrace { timeouts: lookup.timeouts + 1, ..lookup }, out);
            }
            _ => {}
        }
    }
}

impl Peer for OneHopNode {
    type Config = Config;
    type Message = Message;
    type Timer = Timer;
    type Task = KeepAlive;
    type Command = Infallible;
    type Output = Output;

    fn new(cx: Cx<'_>) -> Self {
        Self { table: vec![Entry::default(); cx.ids.len()], ..Self::default() }
    }

    fn converged(cx: Cx<'_>, members: &[Node]) -> Self {
        let mut node = Self { is_member: true, ..Self::new(cx) };
        members.iter().for_each(|&member| node.table[member as usize].known = 1);
        node.update_channels(cx, &mut Out::default());
        node
    }

    fn is_member(&self) -> bool {
        self.is_member
    }

    fn tasks(_: &Config) -> &'static [KeepAlive] {
        &[KeepAlive]
    }

    fn period(config: &Config, _: KeepAlive) -> Time {
        config.t_small
    }

    fn next_hop(&self, cx: Cx<'_>, key: Id, silent: &[Node]) -> NextHop {
        match self.owner(cx, key, silent) {
            Some(owner) if owner == cx.me => NextHop::Owner(owner),
            Some(owner) => NextHop::Forward(owner),
            None => NextHop::Stuck,
        }
    }

    fn handle(&mut self, cx: Cx<'_>, event: Event<Self>, out: &mut Out) {
        match event {
            Event::Join(Some(contact)) => {
                out.request(contact, Message::Join { silent: self.silent.clone() });
            }
            Event::Join(None) => self.become_member(cx, &[], out),
            Event::Leave => {
                let change = Change { node: cx.me, version: self.latest(cx.me).version + 1 };
                let neighbours = [Route::Predecessor, Route::Successor].map(|it| self.partner(it));
                for to in neighbours.into_iter().flatten() {
                    out.send(to, Message::Leave(change));
                }
                return;
            }
            Event::Lookup(key) => {
                let lookup =
                    LookupTrace { key, path: vec![cx.me], owner: None, requests: 0, timeouts: 0 };
                self.look_up(cx, lookup, out);
            }
            Event::Message(from, message) => self.receive(cx, from, message, out),
            Event::Timeout(to, message) => self.time_out(cx, to, message, out),
            Event::Timer(timer) => {
                self.timers.retain(|other| *other != timer);
                self.send_queues(cx, Some(timer), false, out);
            }
            Event::Task(KeepAlive) => self.send_queues(cx, Some(Timer::KeepAlive), true, out),
            Event::Moved => {}
            Event::Command(never) => match never {},
        }
        self.send_queues(cx, None, false, out);
        self.update_timers(cx, out);
    }
}
