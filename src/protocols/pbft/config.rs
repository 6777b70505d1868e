//! The configuration of a PBFT run: sizes, options and the injected bug.

use bivalent_engine::run::ProtocolSettings;
use bivalent_engine::sim::{ProcessId, Time};

/// A deliberate bug that can be enabled in PBFT.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    /// A request is executed when it is prepared: there is no commit phase.
    CommitOnPrepared,
    /// The primary's PRE-PREPARE counts as a PREPARE too: quorums are one too small.
    QuorumOffByOne,
    /// A new view takes the request that prepared in the *lowest* view.
    NotHighestView,
    /// Prepared certificates are dropped when the next view is entered.
    DropPrepared,
    /// A backup accepts a NEW-VIEW without recomputing its PRE-PREPAREs from the VIEW-CHANGEs.
    NoRecompute,
    /// A replica accepts sequence numbers above the high water mark, so its log is unbounded.
    NoWaterMarks,
    /// A replica does not join a view change that f+1 others request.
    NoJoin,
    /// Executing any request resets a backup's timer, even if the request being timed still waits.
    TimerReset,
    /// The client accepts the first reply.
    FirstReply,
    /// A gap in the sequence of a new view is not filled with the null request.
    NoNull,
    /// A backup does not check that a request matches the digest that it prepares.
    UncheckedDigest,
    /// With MACs: the prepared claims in a VIEW-CHANGE are accepted without corroboration.
    BelieveClaims,
    /// A backup that relays a request does not start its timer.
    NoForwardTimer,
    /// A replica keeps participating in the old view after it has requested a new one.
    StayInView,
    /// Read-only requests do not wait for prepared writes to execute, and only f+1 replies confirm
    /// a write.
    CheapReads,
}

/// The configuration shared by all replicas and clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    /// The number of replicas. Their process IDs start at 0.
    pub replicas: u32,
    /// The number of clients. Their process IDs follow those of the replicas.
    pub clients: u32,
    /// f: the number of faulty replicas tolerated.
    pub faults: u32,
    /// The number of replicas needed to prepare, commit, stabilize a checkpoint or start a view.
    pub quorum: u32,
    /// The number of sequence numbers between checkpoints (K in the PBFT paper).
    pub checkpoint_interval: u32,
    /// The number of sequence numbers between the low and high water marks (L in the PBFT paper).
    pub window: u32,
    /// A backup's initial view change timeout, in milliseconds.
    pub timeout: u32,
    /// A client's initial retransmission timeout, in milliseconds.
    pub retry: u32,
    /// The number of requests that each client issues automatically.
    pub requests: u32,
    /// True if MAC authenticators replace signatures, except on VIEW-CHANGE and NEW-VIEW.
    pub macs: bool,
    /// True if replicas execute a request tentatively once it is prepared, before it commits.
    pub tentative: bool,
    /// True if read-only requests are answered without being assigned a sequence number.
    pub fast_reads: bool,
    /// True if one replica sends the client the full result and the others only its digest.
    pub digest_replies: bool,
    /// The injected bug, if any.
    pub bug: Option<Bug>,
}

/// The rule for the quorum size. The two rules agree for 3f+1 replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuorumRule {
    /// Quorums are large enough that any two share a correct replica.
    Safe,
    /// Quorums have n - f replicas, so that the correct replicas alone form one.
    Live,
}

/// The maximum number of times that the interval between retransmissions doubles.
const MAX_DOUBLINGS: u32 = 8;
/// The longest view change timeout, in milliseconds: a year. It exceeds every latency that can be
/// set, and keeps virtual time from overflowing.
const MAX_TIMEOUT_MS: u64 = 365 * 24 * 60 * 60 * 1000;

impl Config {
    /// Derives the configuration for `n` processes from the settings.
    pub fn new(n: u32, settings: &ProtocolSettings) -> Self {
        let bug = settings.selected_option(&super::BUG, &super::BUGS);
        let clients = settings.get(&super::CLIENTS).min(n.saturating_sub(1));
        let replicas = n - clients;
        let faults = match settings.get(&super::F) {
            0 => (replicas - 1) / 3,
            faults => faults.min(replicas - 1),
        };
        // Any two quorums share f+1 replicas: 2f+1 of 3f+1.
        let safe = (replicas + faults) / 2 + 1;
        let quorum = match settings.selected_option(&super::QUORUM, &super::QUORUMS) {
            QuorumRule::Safe => safe.min(replicas),
            QuorumRule::Live => replicas - faults,
        };
        let checkpoint_interval = settings.get(&super::INTERVAL);
        Self {
            replicas,
            clients,
            faults,
            quorum: if bug == Some(Bug::QuorumOffByOne) { quorum.max(2) - 1 } else { quorum },
            checkpoint_interval,
            window: settings.get(&super::WINDOW).max(checkpoint_interval),
            timeout: settings.get(&super::TIMEOUT),
            retry: settings.get(&super::RETRY),
            requests: settings.get(&super::REQUESTS),
            macs: settings.selected_option(&super::AUTH, &super::AUTHENTICATION),
            tentative: settings.is_on(&super::TENTATIVE),
            fast_reads: settings.is_on(&super::READ_ONLY_REQUESTS_PARAMETER),
            digest_replies: settings.is_on(&super::DIGESTS),
            bug,
        }
    }

    pub fn replica_ids(&self) -> impl Iterator<Item = ProcessId> + use<> {
        (0..self.replicas).map(ProcessId)
    }

    /// Returns all replicas except `me`.
    pub fn other_replicas(&self, me: ProcessId) -> impl Iterator<Item = ProcessId> + use<> {
        self.replica_ids().filter(move |p| *p != me)
    }

    pub fn is_replica(&self, p: ProcessId) -> bool {
        p.0 < self.replicas
    }

    /// Returns how many sequence numbers the log holds above the last stable checkpoint: `window`,
    /// or twice that with MACs, where a view can begin at a checkpoint that is not stable yet.
    pub fn log_capacity(&self) -> u32 {
        if self.macs { self.window.saturating_mul(2) } else { self.window }
    }

    /// Returns the primary of a view.
    pub fn primary(&self, view: u32) -> ProcessId {
        ProcessId(view % self.replicas)
    }

    /// Returns f+1, the smallest number of replicas that must include a correct one.
    pub fn weak_quorum(&self) -> u32 {
        self.faults + 1
    }

    /// Returns the number of matching non-tentative replies that a client needs.
    pub fn reply_quorum(&self) -> u32 {
        if self.fast_reads && !self.allows_stale_reads() { self.quorum } else { self.weak_quorum() }
    }

    /// Returns the view change timeout after `attempts` view changes without progress. Liveness
    /// needs it to outgrow any fixed delay.
    pub fn view_change_timeout(&self, attempts: u32) -> Time {
        let doubled = u64::from(self.timeout).saturating_mul(2u64.saturating_pow(attempts));
        Time::millis(doubled.min(MAX_TIMEOUT_MS))
    }

    /// Returns the wait after `sent` status messages without progress. Its limit grows with the view
    /// change timeout, so that a long view is not filled with status messages.
    pub fn status_interval(&self, sent: u32, view_changes: u32) -> Time {
        let doublings = sent.min(MAX_DOUBLINGS.max(view_changes));
        Time(self.view_change_timeout(doublings).0 / 2)
    }

    /// Returns a client's timeout after `tries` retransmissions.
    pub fn client_timeout(&self, tries: u32) -> Time {
        Time::millis(u64::from(self.retry) << tries.min(MAX_DOUBLINGS))
    }
}

/// The points at which an injected bug deviates from the protocol.
impl Config {
    /// True if the injected bug makes a client accept the first reply instead of waiting for matching
    /// ones.
    pub fn accepts_first_reply(&self) -> bool {
        self.bug == Some(Bug::FirstReply)
    }

    /// True if executing any request restarts a backup's timer for the first request in its queue.
    pub fn resets_timer_on_any_execution(&self) -> bool {
        self.bug == Some(Bug::TimerReset)
    }

    /// True if a backup that relays a request starts no timer for it.
    pub fn skips_timer_when_relaying(&self) -> bool {
        self.bug == Some(Bug::NoForwardTimer)
    }

    /// True if a backup prepares a request that does not match the signed digest.
    pub fn skips_digest_check(&self) -> bool {
        self.bug == Some(Bug::UncheckedDigest)
    }

    /// True if a prepared request counts as committed.
    pub fn skips_commits(&self) -> bool {
        self.bug == Some(Bug::CommitOnPrepared)
    }

    /// True if the injected bug makes a replica keep participating in a view that it has asked to
    /// leave.
    pub fn stays_in_old_view(&self) -> bool {
        self.bug == Some(Bug::StayInView)
    }

    /// True if sequence numbers above the high water mark are accepted.
    pub fn ignores_high_water_mark(&self) -> bool {
        self.bug == Some(Bug::NoWaterMarks)
    }

    /// True if a new view selects the request that prepared in the lowest view instead of the
    /// highest.
    pub fn selects_lowest_view(&self) -> bool {
        self.bug == Some(Bug::NotHighestView)
    }

    /// True if the injected bug makes a new view skip, instead of filling with null requests, the
    /// sequence numbers at which nothing prepared.
    pub fn skips_null_requests(&self) -> bool {
        self.bug == Some(Bug::NoNull)
    }

    /// True if a replica ignores f+1 others that request later views.
    pub fn never_joins_view_change(&self) -> bool {
        self.bug == Some(Bug::NoJoin)
    }

    /// True if the injected bug makes a backup accept a NEW-VIEW without recomputing its
    /// PRE-PREPAREs.
    pub fn skips_new_view_check(&self) -> bool {
        self.bug == Some(Bug::NoRecompute)
    }

    /// True if prepared certificates are dropped on entering the next view.
    pub fn drops_certificates(&self) -> bool {
        self.bug == Some(Bug::DropPrepared)
    }

    /// True if the injected bug lets read-only requests overtake prepared writes, and lets f+1
    /// replies confirm a write.
    pub fn allows_stale_reads(&self) -> bool {
        self.bug == Some(Bug::CheapReads)
    }

    /// True if the claims in a VIEW-CHANGE are checked against the other VIEW-CHANGEs. That is the
    /// correct behaviour with MACs.
    pub fn cross_checks_claims(&self) -> bool {
        self.macs && self.bug != Some(Bug::BelieveClaims)
    }
}
