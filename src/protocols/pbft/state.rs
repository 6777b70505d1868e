//! The state of a PBFT replica: its message log, the replicated service state and its timer flags.

use super::config::Config;
use super::digest::Digest;
use super::messages::{Checkpoint, NewView, PreparedClaim, SignedRequest, View, ViewChange, Vote};
use super::monitors::{RequestId, SequenceNumber};
use bivalent_engine::check::KeyValueStore;
use bivalent_engine::sim::{ProcessId, ProcessSet, Signed};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The timestamp and result of the last request that a replica executed for one client.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct LastReply {
    /// The timestamp of the request, or 0 if there was none.
    pub timestamp: u32,
    pub result: u32,
}

/// The replicated service state: the store, and the last reply to each client, which ensures
/// exactly-once execution.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ServiceState {
    pub store: KeyValueStore,
    /// The last reply to each client, indexed from the first client.
    pub replies: Vec<LastReply>,
}

/// The messages that a replica has logged for one sequence number.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct LogEntry {
    /// The PRE-PREPARE accepted in the current view.
    pub pre_prepare: Option<Signed<Vote>>,
    /// The PREPAREs of the current view, at most one per backup, including the replica's own.
    pub prepares: Vec<Signed<Vote>>,
    /// The COMMITs of the current view, at most one per replica, including its own.
    pub commits: Vec<Signed<Vote>>,
    /// True if the replica cannot prepare yet, because it lacks the request body.
    pub awaits_body: bool,
    /// The request most recently prepared at this sequence number, in any view. VIEW-CHANGE
    /// messages report it.
    pub prepared: Option<Arc<PreparedClaim>>,
    /// With MACs: each request digest ever pre-prepared at this sequence number, with its latest
    /// view.
    pub pre_prepared: Vec<Arc<PreparedClaim>>,
    pub committed: Option<Digest>,
    /// The request that the replica executed, for display only. It differs from `committed` only
    /// with an injected bug or too many Byzantine replicas.
    pub executed: Option<Digest>,
}

impl LogEntry {
    /// True if a request has prepared at this sequence number in `view`.
    pub(super) fn is_prepared_in(&self, view: View) -> bool {
        self.prepared.as_ref().is_some_and(|prepared| prepared.view == view)
    }

    /// Returns the request that has committed here, or else the one that is proposed.
    pub(super) fn digest(&self) -> Option<Digest> {
        self.committed.or(self.pre_prepare.map(|vote| vote.digest))
    }
}

/// The result of tentatively executing the request prepared at the next sequence number.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct TentativeState {
    pub digest: Digest,
    /// The service state after the tentatively executed request.
    pub state: Arc<ServiceState>,
}

/// The entire state of a replica. It is persisted before any message that depends on it is sent, so
/// a crash makes a replica slow but never Byzantine.
///
/// Every step that changes it makes a copy, so the collections that few steps change are shared.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ReplicaState {
    /// The current view, or the one requested during a view change.
    pub view: View,
    /// True if the view is active. False while the replica waits for NEW-VIEW.
    pub active: bool,
    /// The last view that was active at this replica.
    pub last_active: View,
    /// The sequence number of the last stable checkpoint. The log up to it has been discarded.
    pub low_water_mark: SequenceNumber,
    /// The sequence number after which the current view began. With MACs, this can be a checkpoint
    /// that is not stable yet, because only f+1 replicas vouch for it.
    pub view_start: SequenceNumber,
    /// The CHECKPOINTs that prove the low water mark.
    pub proof: Vec<Signed<Checkpoint>>,
    /// The log between the water marks.
    pub log: BTreeMap<SequenceNumber, Arc<LogEntry>>,
    /// The last sequence number assigned as primary.
    pub last_assigned: SequenceNumber,
    /// The last sequence number executed after it committed.
    pub last_executed: SequenceNumber,
    /// The service state after executing all requests up to `last_executed`.
    pub service: Arc<ServiceState>,
    /// The tentative execution of the next request, if any.
    pub tentative: Option<TentativeState>,
    /// The replica's own checkpoints from the last stable one onwards, with their states.
    pub checkpoints: Arc<BTreeMap<SequenceNumber, (Digest, Arc<ServiceState>)>>,
    /// The CHECKPOINT messages received for each sequence number above the last stable checkpoint.
    pub checkpoint_votes: Arc<BTreeMap<SequenceNumber, Vec<Signed<Checkpoint>>>>,
    /// The checkpoint from which a new view starts, if this replica still has to fetch it.
    pub fetch_target: Option<Checkpoint>,
    /// The known requests, by digest.
    pub bodies: Arc<BTreeMap<Digest, SignedRequest>>,
    /// The requests awaiting execution, in arrival order.
    pub waiting: Vec<(RequestId, Digest)>,
    /// Read-only requests, each with the sequence number that must execute before it is answered.
    pub reads: Vec<(SignedRequest, SequenceNumber)>,
    /// The last VIEW-CHANGE of each replica.
    pub view_changes: BTreeMap<ProcessId, Arc<Signed<ViewChange>>>,
    /// The NEW-VIEW of the current view.
    pub new_view: Option<Arc<Signed<NewView>>>,
    /// The number of view changes since the last execution. Each one doubles the timeouts.
    pub view_change_attempts: u32,
    /// The number of status messages sent without progress.
    pub status_attempts: u32,
    /// The request that the request timer is waiting for.
    pub timed_request: Option<RequestId>,
    /// True while the view change timer is running.
    pub is_view_change_timer_set: bool,
    /// True while the status timer is running.
    pub is_status_timer_set: bool,
    /// Buffered votes for a view that the replica has not entered yet.
    pub future_votes: Vec<Signed<Vote>>,
}

impl ReplicaState {
    pub(super) fn new(config: &Config) -> Self {
        let replies = vec![LastReply::default(); config.clients as usize];
        let service = Arc::new(ServiceState { store: KeyValueStore::default(), replies });
        let first = (Digest::of_state(&service), Arc::clone(&service));
        let checkpoints = Arc::new(BTreeMap::from([(0, first)]));
        Self { active: true, service, checkpoints, ..Self::default() }
    }

    /// Returns the sequence number above which votes are accepted: the low water mark, or the start
    /// of the view if that is higher.
    pub(super) fn effective_low_water_mark(&self) -> SequenceNumber {
        self.low_water_mark.max(self.view_start)
    }

    /// Returns the highest sequence number that the replica accepts. It is capped by the log's
    /// capacity if the view began at a checkpoint that is not stable yet.
    pub(super) fn high_water_mark(&self, config: &Config) -> SequenceNumber {
        let most = self.low_water_mark.saturating_add(config.log_capacity());
        self.effective_low_water_mark().saturating_add(config.window).min(most)
    }

    /// True if the replica has neither entered `view` nor moved beyond it.
    pub(super) fn is_future_view(&self, view: View) -> bool {
        view > self.view || (view == self.view && !self.active)
    }

    /// Returns the replicas whose last VIEW-CHANGE asks for `view`.
    pub(super) fn view_change_senders(&self, view: View) -> ProcessSet {
        self.view_changes.iter().filter(|(_, it)| it.view == view).map(|(p, _)| *p).collect()
    }

    /// Returns the logged CHECKPOINT messages for a sequence number.
    pub(super) fn checkpoint_votes_at(&self, sequence: SequenceNumber) -> &[Signed<Checkpoint>] {
        self.checkpoint_votes.get(&sequence).map_or_default(Vec::as_slice)
    }

    /// Returns the log entry for a sequence number, creating it if necessary.
    pub(super) fn entry_mut(&mut self, sequence: SequenceNumber) -> &mut LogEntry {
        Arc::make_mut(self.log.entry(sequence).or_default())
    }

    /// True if the request with this digest is known. The null request always is.
    pub fn has_request(&self, digest: Digest) -> bool {
        digest == Digest::NULL || self.bodies.contains_key(&digest)
    }
}
