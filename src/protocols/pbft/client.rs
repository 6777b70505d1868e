//! A PBFT client. It has one outstanding request at a time, and accepts a result after f+1 matching
//! replies.
//!
//! With fast reads (`reads=on`), it needs a quorum of matching replies, even for a write. The
//! quorum that answers a read must include a correct replica that has executed every completed
//! write (Berger, Reiser and Bessani, SRDS 2021).

use super::digest::Digest;
use super::messages::{
    Message, Outcome, Output, Reason, Reply, Request, SignedRequest, Timer, View,
};
use super::process::{Disk, Node};
use super::replica::log_signed;
use super::rules::Rules;
use super::traitor::Conduct;
use bivalent_engine::check::{Asks, Deed, KEYS, Key, Operation, RequestId};
use bivalent_engine::sim::{Context, Effects, ProcessId, ProcessSet, Signed};
use std::sync::Arc;

/// An outstanding request.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Pending {
    /// The request as last sent.
    pub request: SignedRequest,
    /// The last reply of each replica.
    pub replies: Vec<Signed<Reply>>,
    /// The number of retransmissions.
    pub tries: u32,
}

/// The persistent state of a client.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Notebook {
    /// The timestamp of the last request.
    pub timestamp: u32,
    /// The latest known view, which identifies the primary.
    pub view: View,
    /// The number of workload requests issued so far.
    pub made: u32,
    /// The operations that the user has requested and that are not issued yet.
    pub queue: Vec<Operation>,
    /// The outstanding request, if any.
    pub pending: Option<Pending>,
    /// The last accepted result.
    pub accepted: Option<(RequestId, u32)>,
}

impl Notebook {
    /// Returns the ID of the outstanding request, if any.
    pub fn awaits(&self) -> Option<RequestId> {
        let request = &self.pending.as_ref()?.request;
        Some(RequestId { client: request.by(), timestamp: request.timestamp })
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Client {
    pub rules: Rules,
    pub notebook: Notebook,
    /// The Byzantine behaviour, or `None` for a correct client.
    pub conduct: Option<Conduct>,
}

impl Client {
    pub(super) fn new(rules: Rules) -> Self {
        Self { rules, notebook: Notebook::default(), conduct: None }
    }

    /// Returns the `k`-th operation of a client's automatic workload.
    fn scripted(place: u32, k: u32) -> Operation {
        let key = Key((k as usize % KEYS) as u8);
        match (place + k) % 3 {
            0 => Operation::Put(key, 10 * (place + 1) + k),
            1 => Operation::Add(key, place + k + 1),
            _ => Operation::Get(key),
        }
    }

    /// Issues the next request, if there is one and none is outstanding.
    pub(super) fn go_on(&mut self, cx: Context, fx: &mut Effects<Node>) {
        if self.notebook.pending.is_some() {
            return;
        }
        let notebook = &mut self.notebook;
        let operation = if !notebook.queue.is_empty() {
            notebook.queue.remove(0)
        } else if notebook.made < self.rules.requests {
            notebook.made += 1;
            Self::scripted(cx.me.0 - self.rules.replicas, notebook.made - 1)
        } else {
            return;
        };
        notebook.timestamp += 1;
        let timestamp = notebook.timestamp;
        let read = self.rules.reads && matches!(operation, Operation::Get(_));
        let full = (self.rules.digests).then_some(ProcessId(timestamp % self.rules.replicas));
        let request = self.sign(cx, operation, read, full);
        self.notebook.pending =
            Some(Pending { request: Arc::clone(&request), replies: Vec::new(), tries: 0 });
        let id = RequestId { client: cx.me, timestamp };
        fx.output(Output::Deed(Deed::Issued { request: id, asks: Asks(operation), read }));
        let primary = self.rules.primary(self.notebook.view);
        match read {
            true => fx.send_all(self.rules.everyone(), &Message::Request(request)),
            false => fx.send(primary, Message::Request(request)),
        }
        if self.conduct == Some(Conduct::Equivocate) {
            self.contradict(cx, operation, fx);
        }
        self.wait(fx);
    }

    fn sign(
        &self,
        cx: Context,
        operation: Operation,
        read: bool,
        full: Option<ProcessId>,
    ) -> SignedRequest {
        let primary = self.rules.primary(self.notebook.view);
        let unreadable = match self.conduct {
            Some(Conduct::Unreadable) => self.rules.others(primary).collect(),
            _ => ProcessSet::default(),
        };
        let timestamp = self.notebook.timestamp;
        Arc::new(cx.sign(Request { timestamp, operation, read, full, unreadable }))
    }

    /// Equivocates: sends the backups a different request with the same timestamp.
    fn contradict(&self, cx: Context, operation: Operation, fx: &mut Effects<Node>) {
        let other = match operation {
            Operation::Put(key, value) => Operation::Put(key, value + 1),
            Operation::Add(key, value) => Operation::Put(key, value),
            Operation::Get(key) => Operation::Add(key, 1),
        };
        let request = self.sign(cx, other, false, None);
        let primary = self.rules.primary(self.notebook.view);
        fx.send_all(self.rules.others(primary), &Message::Request(request));
    }

    fn wait(&self, fx: &mut Effects<Node>) {
        let tries = self.notebook.pending.as_ref().map_or(0, |pending| pending.tries);
        fx.set_timer(Timer::Retry, self.rules.wait(tries), self.rules.wait(tries));
    }

    /// Handles a timeout: resends the request to all replicas and asks each for the full result. A
    /// read-only request is reissued as a regular, ordered one.
    pub(super) fn retry(&mut self, cx: Context, fx: &mut Effects<Node>) {
        let Some(mut pending) = self.notebook.pending.take() else { return };
        if pending.request.read {
            // Use a new timestamp, so that late replies to the read-only request do not count.
            self.notebook.timestamp += 1;
            pending.replies.clear();
        }
        let operation = pending.request.operation;
        let request = self.sign(cx, operation, false, None);
        let timestamp = self.notebook.timestamp;
        let id = RequestId { client: cx.me, timestamp };
        fx.output(Output::Deed(Deed::Issued { request: id, asks: Asks(operation), read: false }));
        pending.request = Arc::clone(&request);
        pending.tries += 1;
        self.notebook.pending = Some(pending);
        fx.send_all(self.rules.everyone(), &Message::Request(request));
        self.wait(fx);
    }

    /// Resumes after a crash, resending any outstanding request.
    pub(super) fn wake(&mut self, cx: Context, fx: &mut Effects<Node>) {
        match self.notebook.pending {
            Some(_) => self.retry(cx, fx),
            None => self.go_on(cx, fx),
        }
    }

    /// Handles REPLY. f+1 matching replies include one from a correct replica. Tentative replies
    /// and reads need 2f+1.
    pub(super) fn on_reply(&mut self, cx: Context, reply: Signed<Reply>, fx: &mut Effects<Node>) {
        let is_replica = self.rules.is_replica(reply.by());
        let Some(pending) = &mut self.notebook.pending else {
            return fx.ignored(Reason::NotAsked);
        };
        let fits = reply.client == cx.me && reply.timestamp == pending.request.timestamp;
        if !is_replica || !fits {
            return fx.ignored(Reason::NotAsked);
        }
        pending.replies.retain(|known| known.by() != reply.by());
        log_signed(&mut pending.replies, reply);
        if let Some((result, view)) = self.believed() {
            self.accept(cx, result, view, fx);
        }
    }

    /// Returns the result on which enough replies agree, and the lowest view among them.
    fn believed(&self) -> Option<(u32, View)> {
        let replies = &self.notebook.pending.as_ref()?.replies;
        let results = replies.iter().filter_map(|reply| match reply.outcome {
            Outcome::Full(result) => Some(result),
            Outcome::Digest(_) => None,
        });
        let matching = |result: u32| {
            let digest = Digest::of_result(result);
            replies.iter().filter(move |reply| match reply.outcome {
                Outcome::Full(other) => other == result,
                Outcome::Digest(other) => other == digest,
            })
        };
        let is_believed = |result: &u32| {
            let count = |sure: bool| {
                matching(*result).filter(|reply| !sure || !reply.tentative).count() as u32
            };
            count(true) >= self.rules.answers()
                || count(false) >= self.rules.quorum
                || self.rules.believes_anybody()
        };
        let result = results.into_iter().find(is_believed)?;
        let view = matching(result).map(|reply| reply.view).min();
        Some((result, view.unwrap_or_default()))
    }

    fn accept(&mut self, cx: Context, result: u32, view: View, fx: &mut Effects<Node>) {
        let Some(pending) = self.notebook.pending.take() else { return };
        let Request { timestamp, operation, read, .. } = **pending.request;
        let request = RequestId { client: cx.me, timestamp };
        self.notebook.view = self.notebook.view.max(view);
        self.notebook.accepted = Some((request, result));
        fx.cancel_timer(Timer::Retry);
        fx.output(Output::Deed(Deed::Accepted { request, operation, read, result }));
        self.go_on(cx, fx);
    }

    /// Returns the number of further replies needed, and the replicas that have not replied.
    pub fn missing(&self) -> Option<(u32, ProcessSet)> {
        let pending = self.notebook.pending.as_ref()?;
        let answered: ProcessSet = pending.replies.iter().map(Signed::by).collect();
        let need = if pending.request.read || self.rules.tentative {
            self.rules.quorum
        } else {
            self.rules.answers()
        };
        let from = ProcessSet::first(self.rules.replicas).without(answered);
        Some((need.saturating_sub(answered.len()).max(1), from))
    }

    pub(super) fn disk(&self) -> Disk {
        Disk::Client(Box::new(self.notebook.clone()))
    }
}
