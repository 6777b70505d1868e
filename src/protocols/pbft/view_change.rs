//! PBFT view changes: starting one, validating VIEW-CHANGE and NEW-VIEW, and computing the new
//! view's initial requests.

use super::config::Config;
use super::digest::Digest;
use super::messages::{
    Checkpoint, Message, NewView, Output, Phase, PreparedCertificate, PreparedClaim, Reason, Timer,
    View, ViewChange, Vote,
};
use super::monitors::SequenceNumber;
use super::replica::{ReplicaStep, signers};
use bivalent_engine::sim::{ProcessSet, Signed};
use std::collections::BTreeSet;
use std::sync::Arc;

impl ReplicaStep<'_> {
    /// Leaves the current view and multicasts a VIEW-CHANGE for `view`.
    pub fn start_view_change(&mut self, view: View) {
        let replica = self.state_mut();
        if replica.active {
            replica.last_active = replica.view;
        }
        replica.view = view;
        replica.active = false;
        replica.view_change_attempts += 1;
        let undone = replica.tentative.take().is_some();
        let sequence = replica.last_executed + 1;
        let had_timer = std::mem::take(&mut replica.is_view_change_timer_set);
        if undone {
            self.emit_output(Output::RolledBack(sequence));
        }
        if had_timer {
            self.fx.cancel_timer(Timer::ViewChange);
        }
        let change = Arc::new(self.cx.sign(self.view_change()));
        self.send_to_others(&Message::ViewChange(Arc::clone(&change)));
        let me = self.cx.me;
        self.state_mut().view_changes.insert(me, change);
        self.emit_output(Output::StartedViewChange(view));
        self.check_view_change_quorum();
    }

    /// Builds this replica's VIEW-CHANGE message from its last stable checkpoint and its log.
    fn view_change(&self) -> ViewChange {
        let replica = &self.state;
        let log = replica.log.values();
        let prepared = log.clone().filter_map(|entry| entry.prepared.clone()).collect();
        let (proof, pre_prepared, checkpoints) = match self.config.macs {
            false => (replica.proof.clone(), Vec::new(), Vec::new()),
            true => {
                let held = replica.checkpoints.iter();
                let held = held.map(|(&sequence, &(digest, _))| Checkpoint { sequence, digest });
                let pre_prepared =
                    log.flat_map(|entry| entry.pre_prepared.iter().cloned()).collect();
                (Vec::new(), pre_prepared, held.collect())
            }
        };
        let view = replica.view;
        let stable = replica.low_water_mark;
        ViewChange { view, stable, proof, prepared, pre_prepared, checkpoints }
    }

    /// Handles VIEW-CHANGE. The replica joins a view change once f+1 replicas ask for later views.
    /// A view starts once 2f+1 ask for it.
    pub fn on_view_change(&mut self, change: &Arc<Signed<ViewChange>>) {
        let replica = &self.state;
        let is_past = change.view < replica.view || change.view == replica.view && replica.active;
        if is_past {
            let from = change.signer();
            if let Some(new_view) = replica.new_view.clone().filter(|_| replica.active) {
                self.fx.send(from, Message::NewView(new_view));
            }
            return self.fx.ignored(Reason::OtherView(self.state.view));
        }
        let known = replica.view_changes.get(&change.signer());
        if known.is_some_and(|known| known.view >= change.view) {
            return self.fx.ignored(Reason::AlreadyKnown);
        }
        if !is_valid_view_change(self.config, change) {
            return self.fx.ignored(Reason::Invalid);
        }
        self.state_mut().view_changes.insert(change.signer(), Arc::clone(change));
        while let Some(view) = self.view_to_join() {
            self.start_view_change(view);
        }
        self.check_view_change_quorum();
    }

    /// Returns the smallest later view requested, if f+1 replicas request later views (or all
    /// others, if those are fewer).
    fn view_to_join(&self) -> Option<View> {
        if self.config.never_joins_view_change() {
            return None;
        }
        let views = self.state.view_changes.values().map(|change| change.view);
        let later: Vec<View> = views.filter(|view| *view > self.state.view).collect();
        let enough = later.len() as u32 >= self.config.weak_quorum().min(self.config.replicas - 1);
        later.into_iter().min().filter(|_| enough)
    }

    /// Once 2f+1 replicas have asked for the new view or a later one, starts the view change timer.
    /// The new primary starts the view once 2f+1 have asked for exactly that view.
    pub fn check_view_change_quorum(&mut self) {
        if self.state.active {
            return;
        }
        let view = self.state.view;
        let asked = self.state.view_changes.values().filter(|c| c.view >= view).count() as u32;
        if asked >= self.config.quorum && !self.state.is_view_change_timer_set {
            let timeout = self.config.view_change_timeout(self.state.view_change_attempts);
            self.fx.set_timer(Timer::ViewChange, timeout, timeout);
            self.state_mut().is_view_change_timer_set = true;
        }
        let changes: Vec<Arc<Signed<ViewChange>>> =
            self.state.view_changes.values().filter(|c| c.view == view).cloned().collect();
        if self.is_primary() && changes.len() as u32 >= self.config.quorum {
            match compute_view_start(self.config, &changes) {
                Some(start) => self.begin_view(view, changes, &start),
                None => self.fx.ignored(Reason::Undecided),
            }
        }
    }

    fn begin_view(
        &mut self,
        view: View,
        view_changes: Vec<Arc<Signed<ViewChange>>>,
        start: &ViewStart,
    ) {
        let vote = |&(sequence, digest): &(SequenceNumber, Digest)| {
            self.cx.sign(Vote { phase: Phase::PrePrepare, view, sequence, digest })
        };
        let pre_prepares = start.order.iter().map(vote).collect();
        let new_view = Arc::new(self.cx.sign(NewView { view, view_changes, pre_prepares }));
        self.send_to_others(&Message::NewView(Arc::clone(&new_view)));
        self.enter_view(&new_view, start);
    }

    /// Handles NEW-VIEW. It is accepted only if its PRE-PREPAREs follow from the VIEW-CHANGEs that
    /// it includes.
    pub fn on_new_view(&mut self, new_view: &Arc<Signed<NewView>>) {
        let replica = &self.state;
        let view = new_view.view;
        if view < replica.view || view == replica.view && replica.active {
            return self.fx.ignored(Reason::OtherView(replica.view));
        }
        let primary = self.config.primary(view);
        if view == 0 || new_view.signer() != primary || primary == self.cx.me {
            return self.fx.ignored(Reason::WrongRole);
        }
        match self.validate_new_view(new_view) {
            Some(start) => self.enter_view(new_view, &start),
            None => self.fx.ignored(Reason::Invalid),
        }
    }

    /// Validates a NEW-VIEW and returns the start of the view, or `None` if it is invalid.
    fn validate_new_view(&self, new_view: &Signed<NewView>) -> Option<ViewStart> {
        let NewView { view, view_changes, pre_prepares } = &**new_view;
        let fits =
            |c: &Arc<Signed<ViewChange>>| c.view == *view && is_valid_view_change(self.config, c);
        let authors: BTreeSet<u32> = view_changes.iter().map(|change| change.signer().0).collect();
        let proposes = |vote: &Signed<Vote>| {
            vote.signer() == new_view.signer()
                && vote.phase == Phase::PrePrepare
                && vote.view == *view
        };
        let is_complete = authors.len() == view_changes.len()
            && view_changes.len() as u32 >= self.config.quorum
            && view_changes.iter().all(fits)
            && pre_prepares.iter().all(proposes);
        let start = compute_view_start(self.config, view_changes).filter(|_| is_complete)?;
        let claimed = pre_prepares.iter().map(|vote| (vote.sequence, vote.digest));
        let is_same = claimed.eq(start.order.iter().copied());
        (is_same || self.config.skips_new_view_check()).then_some(start)
    }

    /// Enters a new view: the primary logs the PRE-PREPAREs in the NEW-VIEW, and the backups
    /// prepare them.
    fn enter_view(&mut self, new_view: &Arc<Signed<NewView>>, start: &ViewStart) {
        let view = new_view.view;
        let drop_prepared = self.config.drops_certificates();
        let replica = self.state_mut();
        replica.view = view;
        replica.active = true;
        replica.last_active = view;
        replica.new_view = Some(Arc::clone(new_view));
        replica.view_changes.retain(|_, change| change.view > view);
        replica.timed_request = None;
        let had_timer = std::mem::take(&mut replica.is_view_change_timer_set);
        for entry in replica.log.values_mut().map(Arc::make_mut) {
            entry.pre_prepare = None;
            entry.awaits_body = false;
            entry.prepares.clear();
            entry.commits.clear();
            if drop_prepared {
                entry.prepared = None;
            }
        }
        if had_timer {
            self.fx.cancel_timer(Timer::ViewChange);
        }
        self.fx.cancel_timer(Timer::Request);
        self.emit_output(Output::EnteredView(view));
        let last = new_view.pre_prepares.last().map_or(0, |vote| vote.sequence);
        self.state_mut().last_assigned = last.max(start.stable).max(self.state.low_water_mark);
        self.adopt_starting_checkpoint(start);
        self.log_new_view_pre_prepares();
        self.fetch_bodies();
        self.propose_queued_requests();
        for vote in std::mem::take(&mut self.state_mut().future_votes) {
            match vote.phase {
                Phase::PrePrepare => self.on_pre_prepare(vote, None),
                _ => self.on_vote(vote),
            }
        }
    }

    /// Logs the PRE-PREPAREs of the current NEW-VIEW that lie between the water marks. The rest
    /// follow when the marks advance.
    pub fn log_new_view_pre_prepares(&mut self) {
        let Some(new_view) = self.state.new_view.clone().filter(|_| self.state.active) else {
            return;
        };
        for vote in new_view.pre_prepares.iter().copied() {
            let entry = self.state.log.get(&vote.sequence);
            let is_taken = entry.is_some_and(|entry| entry.pre_prepare.is_some());
            if is_taken || self.check_water_marks(vote.sequence).is_err() {
                continue;
            }
            if self.is_primary() {
                let knows = self.state.has_request(vote.digest);
                let entry = self.state_mut().entry_mut(vote.sequence);
                entry.pre_prepare = Some(vote);
                entry.awaits_body = !knows;
                self.record_pre_prepared(vote);
                self.check_prepared(vote.sequence);
            } else {
                self.accept_pre_prepare(vote);
            }
        }
    }

    /// Adopts the new view's starting checkpoint, and fetches its state if necessary. The
    /// checkpoint becomes stable only with a full proof. With MACs, just f+1 replicas vouch for it
    /// and only one of them may be correct, so discarding the log could leave neither log nor
    /// state.
    fn adopt_starting_checkpoint(&mut self, start: &ViewStart) {
        let ViewStart { stable: sequence, state, .. } = *start;
        self.state_mut().view_start = 0;
        let Some(digest) = state.filter(|_| sequence > self.state.low_water_mark) else { return };
        self.state_mut().view_start = sequence;
        let new_view = self.state.new_view.clone();
        let changes = new_view.iter().flat_map(|new_view| &new_view.view_changes);
        let proofs = changes.filter(|change| change.stable == sequence).map(|change| &change.proof);
        let proof = proofs.max_by_key(|proof| proof.len()).cloned().unwrap_or_default();
        if signers(&proof).len() >= self.config.quorum {
            self.make_checkpoint_stable(sequence, proof);
        }
        if sequence > self.state.last_executed {
            self.state_mut().fetch_target = Some(Checkpoint { sequence, digest });
            self.fetch_state(sequence);
        }
    }
}

/// The start of a new view: a stable checkpoint, and the request for each sequence number after it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ViewStart {
    /// The sequence number of the latest stable checkpoint in the VIEW-CHANGEs.
    pub stable: SequenceNumber,
    /// The digest of the checkpoint's state, if there is a proof.
    pub state: Option<Digest>,
    /// The request digest for each sequence number from the checkpoint to the highest prepared
    /// request, with the null request in the gaps.
    pub order: Vec<(SequenceNumber, Digest)>,
}

/// The maximum number of sequence numbers that a new view fills. Without water marks, a Byzantine
/// primary could otherwise create an arbitrarily large gap.
const MAX_GAP: SequenceNumber = 200;

/// Computes the start of a new view from the VIEW-CHANGEs alone, so that every backup can recompute
/// it. Returns `None` if they do not suffice, which happens only with MACs.
pub fn compute_view_start(
    config: &Config,
    changes: &[Arc<Signed<ViewChange>>],
) -> Option<ViewStart> {
    if config.cross_checks_claims() {
        return view_start_from_claims(config, changes);
    }
    let latest = changes.iter().max_by_key(|change| change.stable)?;
    let stable = latest.stable;
    let state = latest.proof.first().map(|checkpoint| checkpoint.digest);
    let prepared = || changes.iter().flat_map(|change| &change.prepared);
    let last = prepared().map(|one| one.sequence).max().unwrap_or(stable);
    let last = last.min(stable.saturating_add(MAX_GAP.max(config.window)));
    let pick = |sequence| {
        let here = prepared().filter(|one| one.sequence == sequence);
        let by_view = |one: &&Arc<PreparedClaim>| (one.view, one.digest);
        match config.selects_lowest_view() {
            true => here.min_by_key(by_view),
            false => here.max_by_key(by_view),
        }
    };
    let order = (stable + 1..=last).filter_map(|sequence| match pick(sequence) {
        Some(one) => Some((sequence, one.digest)),
        None if config.skips_null_requests() => None,
        None => Some((sequence, Digest::NULL)),
    });
    Some(ViewStart { stable, state, order: order.collect() })
}

/// Computes the start of a new view with MACs, where claims cannot be proved to others (Castro and
/// Liskov, TOCS 2002, Figure 4).
fn view_start_from_claims(
    config: &Config,
    changes: &[Arc<Signed<ViewChange>>],
) -> Option<ViewStart> {
    let count = |wanted: &dyn Fn(&ViewChange) -> bool| {
        changes.iter().filter(|change| wanted(change)).count() as u32
    };
    let held: BTreeSet<(SequenceNumber, Digest)> =
        changes.iter().flat_map(|c| &c.checkpoints).map(|c| (c.sequence, c.digest)).collect();
    let (stable, state) = held.into_iter().rev().find(|&(sequence, digest)| {
        count(&|c| c.stable <= sequence) >= config.quorum
            && count(&|c| c.checkpoints.contains(&Checkpoint { sequence, digest }))
                >= config.weak_quorum()
    })?;
    let mut order = Vec::new();
    // A committed request is claimed by some replica whose stable checkpoint is not after this one,
    // so claims beyond the log's capacity cannot matter.
    let claimed = changes.iter().flat_map(|change| &change.prepared).map(|one| one.sequence);
    let last = claimed.max().unwrap_or(stable).min(stable.saturating_add(config.log_capacity()));
    for sequence in stable + 1..=last {
        order.push((sequence, select_from_claims(config, changes, sequence)?));
    }
    while order.last().is_some_and(|(_, digest)| *digest == Digest::NULL) {
        order.pop();
    }
    Some(ViewStart { stable, state: Some(state), order })
}

/// With MACs: a replica's claim that a request prepared at some sequence number.
#[derive(Clone, Copy)]
struct Claim {
    view: View,
    digest: Digest,
}

impl Claim {
    /// Condition A1: true if another prepared claim for this sequence number does not contradict
    /// this one.
    fn is_consistent_with(self, other: &PreparedClaim) -> bool {
        other.view < self.view || other.view == self.view && other.digest == self.digest
    }

    /// Condition A2: true if another replica's pre-prepared claim vouches for this one.
    fn is_vouched_by(self, other: &PreparedClaim) -> bool {
        other.view >= self.view && other.digest == self.digest
    }
}

/// Selects the request for a sequence number. Condition A selects a claim that a quorum does not
/// contradict (A1) and a correct replica vouches for (A2). Condition B selects the null request.
/// Returns `None` if neither holds yet.
fn select_from_claims(
    config: &Config,
    changes: &[Arc<Signed<ViewChange>>],
    sequence: SequenceNumber,
) -> Option<Digest> {
    let here = |all: &[Arc<PreparedClaim>]| -> Vec<Arc<PreparedClaim>> {
        all.iter().filter(|one| one.sequence == sequence).cloned().collect()
    };
    let mut claims: Vec<Arc<PreparedClaim>> =
        changes.iter().flat_map(|change| here(&change.prepared)).collect();
    claims.sort_by_key(|claim| std::cmp::Reverse((claim.view, claim.digest)));
    let count = |wanted: &dyn Fn(&ViewChange) -> bool| {
        changes.iter().filter(|c| c.stable < sequence && wanted(c)).count() as u32
    };
    let chosen = claims.iter().find(|one| {
        let claim = Claim { view: one.view, digest: one.digest };
        count(&|c| here(&c.prepared).iter().all(|other| claim.is_consistent_with(other)))
            >= config.quorum
            && count(&|c| here(&c.pre_prepared).iter().any(|other| claim.is_vouched_by(other)))
                >= config.weak_quorum()
    });
    let nobody = || count(&|c| here(&c.prepared).is_empty()) >= config.quorum;
    chosen.map(|claim| claim.digest).or_else(|| nobody().then_some(Digest::NULL))
}

/// The reason why a new view assigns a request to a sequence number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Justification {
    /// The request has a prepared certificate, and no request has one from a later view.
    Certificate {
        view: View,
        by: ProcessSet,
        /// The latest view of a certificate for a different request, if any.
        passed_over: Option<View>,
    },
    /// No request prepared at this sequence number, but one did at a later one, so the null request
    /// fills the gap.
    Gap,
    /// With MACs: a quorum does not contradict the claim that the request prepared, and f+1
    /// replicas vouch for it.
    Vouched {
        view: View,
        /// The replicas that do not contradict the claim.
        consistent: ProcessSet,
        /// The replicas that vouch for the claim.
        vouchers: ProcessSet,
    },
    /// With MACs: a quorum reports no prepared request at this sequence number, so it gets the null
    /// request.
    Unclaimed { by: ProcessSet },
}

/// Returns the reason why a new view assigns the request `digest` to `sequence`. `digest` must be
/// the one that follows from the VIEW-CHANGEs.
pub fn justify_assignment(
    config: &Config,
    changes: &[Arc<Signed<ViewChange>>],
    sequence: SequenceNumber,
    digest: Digest,
) -> Justification {
    let here = |change: &ViewChange| -> Vec<Arc<PreparedClaim>> {
        change.prepared.iter().filter(|one| one.sequence == sequence).cloned().collect()
    };
    let all: Vec<Arc<PreparedClaim>> = changes.iter().flat_map(|change| here(change)).collect();
    let who = |wanted: &dyn Fn(&ViewChange) -> bool| -> ProcessSet {
        changes.iter().filter(|change| wanted(change)).map(|change| change.signer()).collect()
    };
    let chosen = all.iter().filter(|one| one.digest == digest).map(|one| one.view).max();
    if config.cross_checks_claims() {
        return match chosen {
            Some(view) => {
                let claim = Claim { view, digest };
                let fits = |c: &ViewChange| here(c).iter().all(|one| claim.is_consistent_with(one));
                let vouches = |c: &ViewChange| {
                    c.pre_prepared
                        .iter()
                        .any(|one| one.sequence == sequence && claim.is_vouched_by(one))
                };
                Justification::Vouched {
                    view,
                    consistent: who(&|c| c.stable < sequence && fits(c)),
                    vouchers: who(&|c| c.stable < sequence && vouches(c)),
                }
            }
            None => {
                Justification::Unclaimed { by: who(&|c| c.stable < sequence && here(c).is_empty()) }
            }
        };
    }
    let Some(view) = chosen else { return Justification::Gap };
    let shows = |one: &Arc<PreparedClaim>| one.digest == digest && one.view == view;
    let others = all.iter().filter(|one| one.digest != digest).map(|one| one.view);
    Justification::Certificate {
        view,
        by: who(&|c| here(c).iter().any(shows)),
        passed_over: others.max(),
    }
}

/// True if a VIEW-CHANGE is well formed and, with signatures, proves its checkpoint and prepared
/// requests.
pub fn is_valid_view_change(config: &Config, change: &Signed<ViewChange>) -> bool {
    let in_window = |sequence: SequenceNumber| {
        let high = change.stable.saturating_add(config.log_capacity());
        sequence > change.stable && (sequence <= high || config.ignores_high_water_mark())
    };
    let places = change.prepared.iter().chain(&change.pre_prepared);
    let plausible = config.is_replica(change.signer())
        && places.into_iter().all(|one| in_window(one.sequence) && one.view < change.view);
    if config.macs {
        return plausible;
    }
    plausible
        && proves_checkpoint(config, change)
        && change.prepared.iter().all(|one| proves_prepared(config, one))
}

fn proves_checkpoint(config: &Config, change: &ViewChange) -> bool {
    let Some(first) = change.proof.first() else { return change.stable == 0 };
    let fits = |checkpoint: &Signed<Checkpoint>| {
        **checkpoint == **first && config.is_replica(checkpoint.signer())
    };
    first.sequence == change.stable
        && change.proof.iter().all(fits)
        && signers(&change.proof).len() >= config.quorum
}

fn proves_prepared(config: &Config, prepared: &PreparedClaim) -> bool {
    let PreparedClaim { view, sequence, digest, proof } = prepared;
    let Some(PreparedCertificate { pre_prepare, prepares }) = proof else { return false };
    let primary = config.primary(*view);
    let says = |vote: &Vote, phase| {
        *vote == Vote { phase, view: *view, sequence: *sequence, digest: *digest }
    };
    let backs = |vote: &Signed<Vote>| {
        says(vote, Phase::Prepare) && vote.signer() != primary && config.is_replica(vote.signer())
    };
    says(pre_prepare, Phase::PrePrepare)
        && pre_prepare.signer() == primary
        && prepares.iter().all(backs)
        && signers(prepares).len() + 1 >= config.quorum
}
