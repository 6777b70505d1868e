//! A PBFT client: section 4.1 of the paper. It has one outstanding request at a time, and accepts a
//! result after f+1 matching replies.
//!
//! With fast reads (`reads=on`), it needs a quorum of matching replies, even for a write. The
//! quorum that answers a read must include a correct replica that has executed every completed
//! write (Berger, Reiser and Bessani, SRDS 2021).

use super::byzantine::Behaviour;
use super::config::Config;
use super::digest::Digest;
use super::messages::{
    Message, Output, Reason, Reply, ReplyResult, Request, SignedRequest, Timer, View,
};
use super::monitors::{ReplicationEvent, RequestId, RequestedOperation};
use super::process::{Disk, PbftProcess};
use super::replica::{insert_by_signer, signers};
use bivalent_engine::check::{KEY_COUNT, KeyValueOperation, StoreKey};
use bivalent_engine::sim::{Context, Effects, ProcessId, ProcessSet, Signed};
use std::sync::Arc;

/// A client request that has been sent and has no accepted result yet.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PendingRequest {
    /// The request as last sent.
    pub request: SignedRequest,
    /// The last reply of each replica.
    pub replies: Vec<Signed<Reply>>,
    /// The number of retransmissions.
    pub retries: u32,
}

impl PendingRequest {
    /// True if `reply` counts toward a quorum of the replies from `view`.
    ///
    /// A tentative reply says that the request has prepared in the reply's view. A view change
    /// keeps a request that a quorum has prepared in one view, but can lose one that has prepared
    /// in several, at a few replicas each. All other replies come from committed state.
    pub fn counts_in_view(&self, reply: &Reply, view: View) -> bool {
        reply.view == view || !reply.tentative || self.request.read_only
    }
}

/// The persistent state of a client.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ClientState {
    /// The timestamp of the last request.
    pub timestamp: u32,
    /// The latest known view, which identifies the primary.
    pub view: View,
    /// The number of automatically generated requests that the client has issued so far.
    pub issued: u32,
    /// The operations that the user has requested and that are not issued yet.
    pub queue: Vec<KeyValueOperation>,
    /// The outstanding request, if any.
    pub pending: Option<PendingRequest>,
    /// The last result that the client accepted, with the ID of its request.
    pub accepted: Option<(RequestId, u32)>,
}

impl ClientState {
    /// Returns the ID of the outstanding request, if any.
    pub fn pending_id(&self) -> Option<RequestId> {
        Some(RequestId::of(&self.pending.as_ref()?.request))
    }
}

/// Returns the output with which a client reports a request that it sends.
fn issued(request: &SignedRequest) -> Output {
    let (operation, read) = (RequestedOperation(request.operation), request.read_only);
    Output::Event(ReplicationEvent::Issued { request: RequestId::of(request), operation, read })
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Client {
    pub config: Config,
    pub state: ClientState,
    /// The Byzantine behaviour, or `None` for a correct client.
    pub behaviour: Option<Behaviour>,
}

impl Client {
    pub(super) fn new(config: Config) -> Self {
        Self { config, state: ClientState::default(), behaviour: None }
    }

    /// Returns the `k`-th operation of a client's automatic workload.
    fn workload_operation(client_index: u32, k: u32) -> KeyValueOperation {
        let key = StoreKey((k as usize % KEY_COUNT) as u8);
        match (client_index + k) % 3 {
            0 => KeyValueOperation::Put(key, 10 * (client_index + 1) + k),
            1 => KeyValueOperation::Add(key, client_index + k + 1),
            _ => KeyValueOperation::Get(key),
        }
    }

    /// Issues the next request, if there is one and none is outstanding.
    pub(super) fn issue_next(&mut self, cx: Context, fx: &mut Effects<PbftProcess>) {
        if self.state.pending.is_some() {
            return;
        }
        let state = &mut self.state;
        let operation = if !state.queue.is_empty() {
            state.queue.remove(0)
        } else if state.issued < self.config.requests {
            state.issued += 1;
            Self::workload_operation(cx.me.0 - self.config.replicas, state.issued - 1)
        } else {
            return;
        };
        state.timestamp += 1;
        let timestamp = state.timestamp;
        let read = self.config.fast_reads && matches!(operation, KeyValueOperation::Get(_));
        let full =
            (self.config.digest_replies).then_some(ProcessId(timestamp % self.config.replicas));
        let request = self.sign(cx, operation, read, full);
        self.state.pending =
            Some(PendingRequest { request: Arc::clone(&request), replies: Vec::new(), retries: 0 });
        fx.output(issued(&request));
        let primary = self.config.primary(self.state.view);
        match read {
            true => fx.send_all(self.config.replica_ids(), &Message::Request(request)),
            false => fx.send(primary, Message::Request(request)),
        }
        if self.behaviour == Some(Behaviour::Equivocate) {
            self.equivocate(cx, operation, fx);
        }
        self.start_retry_timer(fx);
    }

    fn sign(
        &self,
        cx: Context,
        operation: KeyValueOperation,
        read_only: bool,
        designated_replier: Option<ProcessId>,
    ) -> SignedRequest {
        let primary = self.config.primary(self.state.view);
        let invalid_macs = match self.behaviour {
            Some(Behaviour::InvalidMacs) => self.config.other_replicas(primary).collect(),
            _ => ProcessSet::default(),
        };
        let timestamp = self.state.timestamp;
        let request = Request { timestamp, operation, read_only, designated_replier, invalid_macs };
        Arc::new(cx.sign(request))
    }

    /// Equivocates: sends the backups a different request with the same timestamp.
    fn equivocate(&self, cx: Context, operation: KeyValueOperation, fx: &mut Effects<PbftProcess>) {
        let other = match operation {
            KeyValueOperation::Put(key, value) => KeyValueOperation::Put(key, value + 1),
            KeyValueOperation::Add(key, value) => KeyValueOperation::Put(key, value),
            KeyValueOperation::Get(key) => KeyValueOperation::Add(key, 1),
        };
        let request = self.sign(cx, other, false, None);
        let primary = self.config.primary(self.state.view);
        fx.send_all(self.config.other_replicas(primary), &Message::Request(request));
    }

    fn start_retry_timer(&self, fx: &mut Effects<PbftProcess>) {
        let tries = self.state.pending.as_ref().map_or(0, |pending| pending.retries);
        let timeout = self.config.client_timeout(tries);
        fx.set_timer(Timer::Retry, timeout, timeout);
    }

    /// Handles a timeout: resends the request to all replicas and asks each for the full result. A
    /// read-only request is reissued as a regular, ordered one.
    pub(super) fn retry(&mut self, cx: Context, fx: &mut Effects<PbftProcess>) {
        let Some(mut pending) = self.state.pending.take() else { return };
        if pending.request.read_only {
            // Use a new timestamp, so that late replies to the read-only request do not count.
            self.state.timestamp += 1;
            pending.replies.clear();
        }
        let operation = pending.request.operation;
        let request = self.sign(cx, operation, false, None);
        fx.output(issued(&request));
        pending.request = Arc::clone(&request);
        pending.retries += 1;
        self.state.pending = Some(pending);
        fx.send_all(self.config.replica_ids(), &Message::Request(request));
        self.start_retry_timer(fx);
    }

    /// Resumes after a crash, resending any outstanding request.
    pub(super) fn resume(&mut self, cx: Context, fx: &mut Effects<PbftProcess>) {
        match self.state.pending {
            Some(_) => self.retry(cx, fx),
            None => self.issue_next(cx, fx),
        }
    }

    /// Handles REPLY. f+1 matching replies include one from a correct replica. Tentative replies
    /// and reads need 2f+1, and tentative ones must be from one view.
    pub(super) fn on_reply(
        &mut self,
        cx: Context,
        reply: Signed<Reply>,
        fx: &mut Effects<PbftProcess>,
    ) {
        let is_replica = self.config.is_replica(reply.signer());
        let Some(pending) = &mut self.state.pending else {
            return fx.ignored(Reason::UnexpectedReply);
        };
        let fits = reply.client == cx.me && reply.timestamp == pending.request.timestamp;
        if !is_replica || !fits {
            return fx.ignored(Reason::UnexpectedReply);
        }
        pending.replies.retain(|known| known.signer() != reply.signer());
        insert_by_signer(&mut pending.replies, reply);
        if let Some((result, view)) = self.agreed_result() {
            self.accept(cx, result, view, fx);
        }
    }

    /// Returns the result on which enough replies agree, and the lowest view among them.
    fn agreed_result(&self) -> Option<(u32, View)> {
        let pending = self.state.pending.as_ref()?;
        let replies = &pending.replies;
        let mut results = replies.iter().filter_map(|reply| reply.outcome.full());
        let matching = |result: u32| {
            let digest = Digest::of_result(result);
            replies.iter().filter(move |reply| match reply.outcome {
                ReplyResult::Full(other) => other == result,
                ReplyResult::Digest(other) => other == digest,
            })
        };
        let is_believed = |result: &u32| {
            let committed = matching(*result).filter(|reply| !reply.tentative).count() as u32;
            let completes_quorum = |reply: &Signed<Reply>| {
                let others = matching(*result).filter(|it| pending.counts_in_view(it, reply.view));
                others.count() as u32 >= self.config.quorum
            };
            committed >= self.config.reply_quorum()
                || matching(*result).any(completes_quorum)
                || !self.config.bug.waits_for_matching_replies()
        };
        let result = results.find(is_believed)?;
        let view = matching(result).map(|reply| reply.view).min();
        Some((result, view.unwrap_or_default()))
    }

    fn accept(&mut self, cx: Context, result: u32, view: View, fx: &mut Effects<PbftProcess>) {
        let Some(pending) = self.state.pending.take() else { return };
        let Request { timestamp, operation, read_only: read, .. } = **pending.request;
        let request = RequestId { client: cx.me, timestamp };
        self.state.view = self.state.view.max(view);
        self.state.accepted = Some((request, result));
        fx.cancel_timer(Timer::Retry);
        fx.output(Output::Event(ReplicationEvent::Accepted { request, operation, read, result }));
        self.issue_next(cx, fx);
    }

    /// Returns how many more replies the client needs and which replicas have not replied, or
    /// `None` if no request is outstanding.
    pub fn missing_replies(&self) -> Option<(u32, ProcessSet)> {
        let pending = self.state.pending.as_ref()?;
        let answered = signers(&pending.replies);
        let need = if pending.request.read_only || self.config.tentative {
            self.config.quorum
        } else {
            self.config.reply_quorum()
        };
        let from = ProcessSet::from_count(self.config.replicas).without(answered);
        Some((need.saturating_sub(answered.len()).max(1), from))
    }

    pub(super) fn persistent_state(&self) -> Disk {
        Disk::Client(Box::new(self.state.clone()))
    }
}
