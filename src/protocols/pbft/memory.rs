//! The state of a PBFT replica: its message log, the replicated service state and its timer flags.

use super::digest::Digest;
use super::messages::{Checkpoint, NewView, Prepared, SignedRequest, View, ViewChange, Vote};
use super::rules::Rules;
use bivalent_engine::check::{RequestId, Sequence, Store};
use bivalent_engine::sim::{ProcessId, Signed};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The last reply to a client.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct LastReply {
    /// The timestamp of the request, or 0 if there was none.
    pub timestamp: u32,
    pub result: u32,
}

/// The replicated service state: the store, and the last reply to each client, which ensures
/// exactly-once execution.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    pub store: Store,
    /// The last reply to each client, indexed from the first client.
    pub replies: Vec<LastReply>,
}

/// The messages that a replica has logged for one sequence number.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Entry {
    /// The PRE-PREPARE accepted in the current view.
    pub proposal: Option<Signed<Vote>>,
    /// The PREPAREs of the current view, at most one per backup, including the replica's own.
    pub prepares: Vec<Signed<Vote>>,
    /// The COMMITs of the current view, at most one per replica, including its own.
    pub commits: Vec<Signed<Vote>>,
    /// True if the replica cannot prepare yet, because it lacks the request body.
    pub owes: bool,
    /// The request most recently prepared here, in any view. It goes into the set P of a
    /// VIEW-CHANGE.
    pub prepared: Option<Arc<Prepared>>,
    /// With MACs: each digest ever pre-prepared here, with its latest view (the set Q of TOCS'02).
    pub proposed: Vec<Arc<Prepared>>,
    pub committed: Option<Digest>,
}

/// The result of tentatively executing the request prepared at the next sequence number.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Ahead {
    pub digest: Digest,
    /// The service state after the request.
    pub state: Arc<State>,
}

/// The entire state of a replica. It is persisted before any message that depends on it is sent, so
/// a crash makes a replica slow but never Byzantine.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Memory {
    /// The current view, or the one requested during a view change.
    pub view: View,
    /// True if the view is active. False while the replica waits for NEW-VIEW.
    pub active: bool,
    /// The last view that was active at this replica.
    pub last_active: View,
    /// h, the low water mark: the last stable checkpoint.
    pub low: Sequence,
    /// The sequence number after which the current view began. With MACs, this can be a checkpoint
    /// that is not stable yet, because only f+1 replicas vouch for it.
    pub floor: Sequence,
    /// The CHECKPOINTs that prove the low water mark.
    pub proof: Vec<Signed<Checkpoint>>,
    /// The log between the water marks.
    pub log: BTreeMap<Sequence, Arc<Entry>>,
    /// The last sequence number assigned as primary.
    pub assigned: Sequence,
    /// The last sequence number executed after it committed.
    pub executed: Sequence,
    /// The service state after executing it.
    pub state: Arc<State>,
    /// The tentative execution of the next request, if any.
    pub ahead: Option<Ahead>,
    /// The replica's own checkpoints from the last stable one onwards, with their states.
    pub checkpoints: BTreeMap<Sequence, (Digest, Arc<State>)>,
    /// The CHECKPOINTs of all replicas after the last stable one.
    pub votes: BTreeMap<Sequence, Vec<Signed<Checkpoint>>>,
    /// The checkpoint from which a new view starts, if this replica still has to fetch it.
    pub target: Option<Checkpoint>,
    /// The known requests, by digest.
    pub bodies: BTreeMap<Digest, SignedRequest>,
    /// The requests awaiting execution, in arrival order.
    pub waiting: Vec<(RequestId, Digest)>,
    /// Read-only requests, each with the sequence number that must execute before it is answered.
    pub reads: Vec<(SignedRequest, Sequence)>,
    /// The last VIEW-CHANGE of each replica.
    pub changes: BTreeMap<ProcessId, Arc<Signed<ViewChange>>>,
    /// The NEW-VIEW of the current view.
    pub new_view: Option<Arc<Signed<NewView>>>,
    /// The number of view changes since the last execution. Each one doubles the timeouts.
    pub attempts: u32,
    /// The number of status messages sent without progress.
    pub asked: u32,
    /// The request that the request timer is waiting for.
    pub watched: Option<RequestId>,
    /// True while the view change timer is running.
    pub hurried: bool,
    /// True while the status timer is running.
    pub restless: bool,
    /// Buffered votes for a view that the replica has not entered yet.
    pub early: Vec<Signed<Vote>>,
}

impl Memory {
    pub(super) fn new(rules: &Rules) -> Self {
        let replies = vec![LastReply::default(); rules.clients as usize];
        let state = Arc::new(State { store: Store::default(), replies });
        let first = (Digest::of_state(&state), Arc::clone(&state));
        Self {
            view: 0,
            active: true,
            last_active: 0,
            low: 0,
            floor: 0,
            proof: Vec::new(),
            log: BTreeMap::new(),
            assigned: 0,
            executed: 0,
            state,
            ahead: None,
            checkpoints: BTreeMap::from([(0, first)]),
            votes: BTreeMap::new(),
            target: None,
            bodies: BTreeMap::new(),
            waiting: Vec::new(),
            reads: Vec::new(),
            changes: BTreeMap::new(),
            new_view: None,
            attempts: 0,
            asked: 0,
            watched: None,
            hurried: false,
            restless: false,
            early: Vec::new(),
        }
    }

    /// Returns the sequence number above which votes are accepted: the low water mark, or the start
    /// of the view if that is higher.
    pub(super) fn settled(&self) -> Sequence {
        self.low.max(self.floor)
    }

    /// Returns H, the high water mark. Only a stable checkpoint truncates the log, so H is capped
    /// by the log's capacity if the view began at a checkpoint that is not stable yet.
    pub(super) fn high(&self, rules: &Rules) -> Sequence {
        let most = self.low.saturating_add(rules.most_logged());
        self.settled().saturating_add(rules.window).min(most)
    }

    /// Returns the log entry for a sequence number, creating it if necessary.
    pub(super) fn entry(&mut self, place: Sequence) -> &mut Entry {
        Arc::make_mut(self.log.entry(place).or_default())
    }

    /// True if the request with this digest is known. The null request always is.
    pub fn knows(&self, digest: Digest) -> bool {
        digest == Digest::NULL || self.bodies.contains_key(&digest)
    }
}
