//! Executes PBFT requests in sequence number order, and replies to clients: the end of section 4.2
//! of the paper. Tentative execution, digest replies and read-only requests are from section 5.1.

use super::digest::Digest;
use super::messages::{Message, Output, Reply, ReplyResult, SignedRequest};
use super::monitors::{ReplicationEvent, RequestId, SequenceNumber};
use super::replica::ReplicaStep;
use super::state::{LastReply, ServiceState, TentativeState};
use bivalent_engine::sim::ProcessId;
use std::sync::Arc;

impl ReplicaStep<'_> {
    /// Executes the committed requests in sequence number order.
    pub fn execute_ready_requests(&mut self) {
        loop {
            let sequence = self.state.last_executed + 1;
            let Some(digest) = self.state.log.get(&sequence).and_then(|entry| entry.committed)
            else {
                break;
            };
            if !self.state.has_request(digest) {
                break;
            }
            self.execute_committed(sequence, digest);
        }
        if self.config.tentative {
            self.execute_tentatively();
        }
    }

    fn execute_committed(&mut self, sequence: SequenceNumber, digest: Digest) {
        let request = self.state.bodies.get(&digest).cloned();
        let before = Arc::clone(&self.state.service);
        let tentative = self.state.tentative.as_ref().filter(|it| it.digest == digest);
        let tentative = tentative.map(|it| it.state.clone());
        let is_answered = tentative.is_some();
        let after = tentative.unwrap_or_else(|| self.state_after(&before, request.as_ref()));
        let state = Digest::of_state(&after).prefix_u64();
        if self.state.tentative.is_some() && !is_answered {
            self.fx.output(Output::RolledBack(sequence));
        }
        let replica = self.state_mut();
        replica.service = after;
        replica.last_executed = sequence;
        replica.entry_mut(sequence).executed =
            Some(request.as_deref().map_or(digest, Digest::of_request));
        replica.tentative = None;
        (replica.view_change_attempts, replica.status_attempts) = (0, 0);
        if !self.config.bug.keeps_timing_first_request() {
            self.state_mut().timed_request = None;
        }
        let id = request.as_deref().map(RequestId::of);
        let is_new =
            id.is_some_and(|id| self.last_reply(&before, id.client).timestamp < id.timestamp);
        let operation = request.as_ref().filter(|_| is_new).map(|request| request.operation);
        self.emit_event(ReplicationEvent::Executed { sequence, request: id, operation, state });
        if let Some(request) = request.filter(|_| !is_answered) {
            let last = self.last_reply(&self.state.service, request.signer());
            if last.timestamp == request.timestamp {
                self.send_reply(&request, last.result, false);
            }
        }
        self.dequeue_executed_requests();
        self.release_reads();
        if sequence.is_multiple_of(self.config.checkpoint_interval) {
            self.take_checkpoint(sequence);
        }
    }

    /// Returns the state after executing a request. It is unchanged if that request, or a later one
    /// from the same client, was already executed.
    fn state_after(
        &self,
        before: &Arc<ServiceState>,
        request: Option<&SignedRequest>,
    ) -> Arc<ServiceState> {
        let mut after = Arc::clone(before);
        let Some(request) = request else { return after };
        if self.last_reply(before, request.signer()).timestamp < request.timestamp {
            let state = Arc::make_mut(&mut after);
            let result = state.store.apply(request.operation);
            let client_index = (request.signer().0 - self.config.replicas) as usize;
            if let Some(reply) = state.replies.get_mut(client_index) {
                *reply = LastReply { timestamp: request.timestamp, result };
            }
        }
        after
    }

    /// Tentatively executes the request prepared at the next sequence number. All earlier ones have
    /// committed and executed.
    fn execute_tentatively(&mut self) {
        let sequence = self.state.last_executed + 1;
        let Some(entry) = self.state.log.get(&sequence) else { return };
        let Some(prepared) = entry.prepared.as_ref() else { return };
        let digest = prepared.digest;
        let is_now = self.state.active && prepared.view == self.state.view;
        if !is_now || self.state.tentative.is_some() || !self.state.has_request(digest) {
            return;
        }
        let request = self.state.bodies.get(&digest).cloned();
        let state = self.state_after(&self.state.service, request.as_ref());
        self.state_mut().tentative = Some(TentativeState { digest, state });
        self.fx.output(Output::Tentative(sequence));
        if let Some(request) = request {
            let last = self.last_reply_including_tentative(request.signer());
            if last.timestamp == request.timestamp {
                self.send_reply(&request, last.result, true);
            }
        }
    }

    /// Undoes a tentative execution when the replica leaves its view, because the request may not
    /// survive the view change (section 5.1).
    pub fn roll_back_tentative_execution(&mut self) {
        if self.state_mut().tentative.take().is_some() {
            self.fx.output(Output::RolledBack(self.state.last_executed + 1));
        }
    }

    /// Removes executed requests from the waiting queue.
    pub fn dequeue_executed_requests(&mut self) {
        let state = Arc::clone(&self.state.service);
        let last = |id: &RequestId| self.last_reply(&state, id.client).timestamp;
        if self.state.waiting.iter().any(|(id, _)| id.timestamp <= last(id)) {
            let replicas = self.config.replicas;
            self.state_mut().waiting.retain(|(id, _)| {
                let client_index = (id.client.0 - replicas) as usize;
                state.replies.get(client_index).is_some_and(|reply| id.timestamp > reply.timestamp)
            });
        }
    }

    /// Sends REPLY, with the full result or only its digest.
    pub fn send_reply(&mut self, request: &SignedRequest, result: u32, tentative: bool) {
        let only_digest = self.config.digest_replies
            && request.designated_replier.is_some_and(|replica| replica != self.cx.me);
        let outcome = match only_digest {
            true => ReplyResult::Digest(Digest::of_result(result)),
            false => ReplyResult::Full(result),
        };
        let client = request.signer();
        let timestamp = request.timestamp;
        let view = self.state.view;
        let reply = self.cx.sign(Reply { view, timestamp, client, outcome, tentative });
        self.fx.send(client, Message::Reply(reply));
    }

    /// Handles a read-only request. The reply is delayed until all requests prepared here, in any
    /// view, have executed, because a client may already have seen their results.
    pub fn on_read(&mut self, request: &SignedRequest) {
        // A NEW-VIEW can make a checkpoint stable that this replica has not reached. The log up to
        // there is then gone, and any of its requests may have been prepared.
        let last_prepared = self.state.log.iter().rfind(|(_, entry)| entry.prepared.is_some());
        let awaited = last_prepared.map_or(self.state.low_water_mark, |(sequence, _)| *sequence);

        if awaited > self.state.last_executed && self.config.bug.keeps_reads_fresh() {
            self.state_mut().reads.push((Arc::clone(request), awaited));
        } else {
            self.read(request);
        }
    }

    fn read(&mut self, request: &SignedRequest) {
        let mut store = self.state.service.store;
        let result = store.apply(request.operation);
        self.send_reply(request, result, true);
    }

    /// Answers the delayed reads whose sequence numbers have executed.
    pub fn release_reads(&mut self) {
        if self.state.reads.is_empty() {
            return;
        }
        let executed = self.state.last_executed;
        let reads = std::mem::take(&mut self.state_mut().reads);
        let (ready, later): (Vec<_>, _) =
            reads.into_iter().partition(|(_, sequence)| *sequence <= executed);
        self.state_mut().reads = later;
        ready.iter().for_each(|(request, _)| self.read(request));
    }

    /// Returns the last reply to a client, including tentative ones.
    pub fn last_reply_including_tentative(&self, client: ProcessId) -> LastReply {
        let state =
            self.state.tentative.as_ref().map_or(&self.state.service, |tentative| &tentative.state);
        self.last_reply(state, client)
    }

    /// Returns the last reply to a client that is recorded in `state`.
    pub fn last_reply(&self, state: &ServiceState, client: ProcessId) -> LastReply {
        let index = client.0.checked_sub(self.config.replicas);
        index.and_then(|index| state.replies.get(index as usize)).copied().unwrap_or_default()
    }
}
