//! What every process is told once for all: sizes, options, and which rule is broken.

use bivalent_engine::run::Settings;
use bivalent_engine::sim::{ProcessId, Time};

/// A rule of the paper that is broken.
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
    /// A NEW-VIEW is believed without computing O again.
    NoRecompute,
    /// There are no water marks.
    NoWaterMarks,
    /// A replica does not join f+1 others who ask for a later view.
    NoJoin,
    /// Any execution resets the backup's timer.
    TimerReset,
    /// The client accepts the first reply.
    FirstReply,
    /// A gap in the sequence of a new view is not filled with the null request.
    NoNull,
    /// A backup does not check that the request has the digest that it prepares.
    UncheckedDigest,
    /// With MACs: what a VIEW-CHANGE claims to have prepared is believed on its word.
    BelieveClaims,
    /// A backup that passes a request on does not start its timer.
    NoForwardTimer,
    /// A replica goes on taking part in the old view after it asked for a new one.
    StayInView,
    /// Fast reads do not cost anything: they see what is executed only, and f+1 replies confirm a write.
    CheapReads,
}

/// The rules of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rules {
    /// How many replicas there are: the processes from 0.
    pub replicas: u32,
    /// How many clients there are: the processes after them.
    pub clients: u32,
    /// How many replicas may be faulty.
    pub faults: u32,
    /// How many replicas it takes to prepare, to commit, for a stable checkpoint, for a new view.
    pub quorum: u32,
    /// K: every how manieth place there is a checkpoint.
    pub interval: u32,
    /// L: how many places there are between the water marks.
    pub window: u32,
    /// T: how long a backup waits, in ms.
    pub timeout: u32,
    /// How long a client waits, in ms.
    pub retry: u32,
    /// How many requests each client makes by itself.
    pub requests: u32,
    /// MAC authenticators instead of signatures, except on VIEW-CHANGE and NEW-VIEW.
    pub macs: bool,
    /// Requests are executed tentatively when they are prepared.
    pub tentative: bool,
    /// Reads take no place in the sequence.
    pub reads: bool,
    /// All replicas but one reply with a digest.
    pub digests: bool,
    /// Which rule is broken.
    pub bug: Option<Bug>,
}

/// How many replicas make a quorum where there are fewer than 3f+1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quorum {
    /// Enough that any two share a correct replica.
    Safe,
    /// No more than answer without the traitors.
    Live,
}

/// The longest wait is this many doublings of the first.
const MOST_DOUBLINGS: u32 = 8;

impl Rules {
    /// The rules for `n` processes with these settings.
    pub fn new(n: u32, settings: &Settings) -> Self {
        let bug = settings.choice(&super::BUG, &super::BUGS);
        let clients = settings.get(&super::CLIENTS).min(n.saturating_sub(1));
        let replicas = n - clients;
        let faults = match settings.get(&super::F) {
            0 => (replicas - 1) / 3,
            faults => faults.min(replicas - 1),
        };
        // Any two quorums share f+1 replicas: 2f+1 of 3f+1.
        let safe = (replicas + faults) / 2 + 1;
        let quorum = match settings.choice(&super::QUORUM, &super::QUORUMS) {
            Quorum::Safe => safe.min(replicas),
            Quorum::Live => replicas - faults,
        };
        let interval = settings.get(&super::INTERVAL);
        Self {
            replicas,
            clients,
            faults,
            quorum: if bug == Some(Bug::QuorumOffByOne) { quorum.max(2) - 1 } else { quorum },
            interval,
            window: settings.get(&super::WINDOW).max(interval),
            timeout: settings.get(&super::TIMEOUT),
            retry: settings.get(&super::RETRY),
            requests: settings.get(&super::REQUESTS),
            macs: settings.choice(&super::AUTH, &super::AUTHENTICATION),
            tentative: settings.is_on(&super::TENTATIVE),
            reads: settings.is_on(&super::READS),
            digests: settings.is_on(&super::DIGESTS),
            bug,
        }
    }

    pub fn everyone(&self) -> impl Iterator<Item = ProcessId> + use<> {
        (0..self.replicas).map(ProcessId)
    }

    /// All replicas but `me`.
    pub fn others(&self, me: ProcessId) -> impl Iterator<Item = ProcessId> + use<> {
        self.everyone().filter(move |p| *p != me)
    }

    /// Whether this process is a replica.
    pub fn is_replica(&self, p: ProcessId) -> bool {
        p.0 < self.replicas
    }

    /// How many places a log can hold after the last stable checkpoint: L, and with MACs once more,
    /// because a view can begin after a checkpoint before it is stable.
    pub fn most_logged(&self) -> u32 {
        if self.macs { self.window.saturating_mul(2) } else { self.window }
    }

    /// The primary of a view.
    pub fn primary(&self, view: u32) -> ProcessId {
        ProcessId(view % self.replicas)
    }

    /// How many matching messages come from at least one correct replica.
    pub fn weak(&self) -> u32 {
        self.faults + 1
    }

    /// How many matching replies confirm what is executed for good.
    pub fn answers(&self) -> u32 {
        if self.reads && !self.reads_cheaply() { self.quorum } else { self.weak() }
    }

    /// T after so many view changes without progress.
    pub fn patience(&self, attempts: u32) -> Time {
        Time::millis(u64::from(self.timeout) << attempts.min(MOST_DOUBLINGS))
    }

    /// How long a client waits after so many tries.
    pub fn wait(&self, tries: u32) -> Time {
        Time::millis(u64::from(self.retry) << tries.min(MOST_DOUBLINGS))
    }
}

/// Where a variant departs from the protocol: each is so only if exactly this rule is broken.
impl Rules {
    /// Whether a client believes the first reply.
    pub fn believes_anybody(&self) -> bool {
        self.bug == Some(Bug::FirstReply)
    }

    /// Whether a backup waits anew for the first request in its queue when another is executed.
    pub fn rests_after_any_request(&self) -> bool {
        self.bug == Some(Bug::TimerReset)
    }

    /// Whether a backup that passes a request on starts no timer for it.
    pub fn forgets_what_it_forwards(&self) -> bool {
        self.bug == Some(Bug::NoForwardTimer)
    }

    /// Whether a backup prepares a proposal whose request does not have the digest that was signed.
    pub fn takes_any_body(&self) -> bool {
        self.bug == Some(Bug::UncheckedDigest)
    }

    /// Whether what is prepared is committed.
    pub fn skips_commits(&self) -> bool {
        self.bug == Some(Bug::CommitOnPrepared)
    }

    /// Whether a replica goes on taking part in a view that it asked to leave.
    pub fn lingers(&self) -> bool {
        self.bug == Some(Bug::StayInView)
    }

    /// Whether a place beyond the high water mark is taken.
    pub fn takes_any_place(&self) -> bool {
        self.bug == Some(Bug::NoWaterMarks)
    }

    /// Whether a new view takes the request that prepared in the lowest view, not in the highest.
    pub fn takes_oldest(&self) -> bool {
        self.bug == Some(Bug::NotHighestView)
    }

    /// Whether a new view leaves a place empty at which nothing prepared.
    pub fn leaves_gaps(&self) -> bool {
        self.bug == Some(Bug::NoNull)
    }

    /// Whether a replica ignores f+1 others who ask for later views.
    pub fn stays_alone(&self) -> bool {
        self.bug == Some(Bug::NoJoin)
    }

    /// Whether a backup believes a NEW-VIEW without computing O again.
    pub fn takes_any_order(&self) -> bool {
        self.bug == Some(Bug::NoRecompute)
    }

    /// Whether prepared certificates are dropped when the next view is entered.
    pub fn drops_certificates(&self) -> bool {
        self.bug == Some(Bug::DropPrepared)
    }

    /// Whether fast reads see only what is executed, and f+1 replies confirm a write.
    pub fn reads_cheaply(&self) -> bool {
        self.bug == Some(Bug::CheapReads)
    }

    /// With MACs: whether what a VIEW-CHANGE claims is weighed against what the others say.
    pub fn weighs_claims(&self) -> bool {
        self.macs && self.bug != Some(Bug::BelieveClaims)
    }
}
