//! View changes: section 4.4 of the paper, with the rules for liveness of section 4.5.2.
//!
//! The functions follow one view change: a backup times out and sends VIEW-CHANGE, the new primary
//! collects a quorum of them and sends NEW-VIEW, and the backups verify it and enter the view.
//!
//! A view change must keep every request that may have committed, at its sequence number. It can
//! because f+1 correct replicas have prepared such a request, and any 2f+1 VIEW-CHANGEs include
//! one of theirs (section 4.5.1).
//!
//! Each method of `config.bug` names a rule, which holds unless an injected bug breaks it.

use super::claims::{claims_at, view_start_from_claims};
use super::config::Config;
use super::digest::Digest;
use super::messages::{
    Checkpoint, Message, NewView, Output, Phase, PreparedCertificate, PreparedClaim, Reason, Timer,
    View, ViewChange, Vote,
};
use super::monitors::SequenceNumber;
use super::replica::{ReplicaStep, signers};
use bivalent_engine::sim::Signed;
use std::collections::BTreeSet;
use std::sync::Arc;

/// The maximum number of sequence numbers that a new view fills. Without water marks, a Byzantine
/// primary could otherwise create an arbitrarily large gap.
const MAX_GAP: SequenceNumber = 200;

/// VIEW-CHANGE: the replicas give up on a primary.
impl ReplicaStep<'_> {
    /// Moves on to view v+1 when a request, or the view change to v, has taken too long. The
    /// primaries take turns, so at most f faulty ones come in a row (section 4.5.2).
    pub fn on_view_timeout(&mut self) {
        let replica = self.state_mut();
        replica.timed_request = None;
        replica.is_view_change_timer_set = false;

        let next_view = replica.view.saturating_add(1);
        self.start_view_change(next_view);
    }

    /// Leaves the current view, and multicasts a VIEW-CHANGE for `view`.
    fn start_view_change(&mut self, view: View) {
        // While it is not active, the replica accepts no PRE-PREPARE, PREPARE or COMMIT.
        let replica = self.state_mut();
        if replica.active {
            replica.last_active = replica.view;
        }
        replica.view = view;
        replica.active = false;

        // Section 4.5.2: each attempt doubles the timeout, until a view lasts long enough to
        // execute a request.
        replica.view_change_attempts += 1;

        self.roll_back_tentative_execution();
        self.cancel_view_change_timer();

        // The replica's own VIEW-CHANGE counts toward the quorum.
        let me = self.cx.me;
        let change = Arc::new(self.cx.sign(self.build_view_change()));
        self.send_to_others(&Message::ViewChange(Arc::clone(&change)));
        self.state_mut().view_changes.insert(me, change);
        self.fx.output(Output::StartedViewChange(view));
        self.check_view_change_quorum();
    }

    /// Builds ⟨VIEW-CHANGE, v+1, n, C, P, i⟩, which reports all that may have committed as far as
    /// this replica knows.
    fn build_view_change(&self) -> ViewChange {
        let replica = &self.state;

        // n is the last stable checkpoint. P has the certificate of each later request that has
        // prepared here, in whichever view.
        let mut change = ViewChange {
            view: replica.view,
            stable: replica.low_water_mark,
            proof: Vec::new(),
            prepared: replica.log.values().filter_map(|entry| entry.prepared.clone()).collect(),
            pre_prepared: Vec::new(),
            checkpoints: Vec::new(),
        };

        // C proves the checkpoint. MACs prove nothing, so the replica instead lists its set Q and
        // its checkpoints, with which the claims of others can be confirmed.
        if self.config.macs {
            // A primary's Q can reach beyond its log's capacity. The others would reject such
            // claims, so they wait for a VIEW-CHANGE with a later checkpoint.
            let high = match self.config.bug.checks_high_water_mark() {
                true => replica.low_water_mark.saturating_add(self.config.log_capacity()),
                false => SequenceNumber::MAX,
            };
            for (_, entry) in replica.log.range(..=high) {
                change.pre_prepared.extend_from_slice(&entry.pre_prepared);
            }
            for (&sequence, &(digest, _)) in replica.checkpoints.iter() {
                change.checkpoints.push(Checkpoint { sequence, digest });
            }
        } else {
            change.proof.clone_from(&replica.proof);
        }
        change
    }

    /// Handles VIEW-CHANGE.
    pub fn on_view_change(&mut self, change: &Arc<Signed<ViewChange>>) {
        let sender = change.signer();

        // The sender is behind, and can catch up with the current view's NEW-VIEW.
        if !self.state.is_future_view(change.view) {
            if self.state.active {
                self.resend_new_view(sender);
            }
            return self.fx.ignored(Reason::OtherView(self.state.view));
        }

        // Only the latest valid VIEW-CHANGE of each replica is kept.
        if let Some(known) = self.state.view_changes.get(&sender)
            && known.view >= change.view
        {
            return self.fx.ignored(Reason::AlreadyKnown);
        }
        if !is_valid_view_change(self.config, change) {
            return self.fx.ignored(Reason::Invalid);
        }
        self.state_mut().view_changes.insert(sender, Arc::clone(change));

        while let Some(view) = self.view_to_join() {
            self.start_view_change(view);
        }
        self.check_view_change_quorum();
    }

    /// Returns the view change that this replica must join, although its own timer has not expired.
    fn view_to_join(&self) -> Option<View> {
        if !self.config.bug.joins_view_changes() {
            return None;
        }

        // Section 4.5.2: if f+1 replicas ask for later views, a correct one has left this view, and
        // the replica follows to the smallest of them. The f faulty replicas alone cannot force a
        // view change. If f is so large that there are no f+1 others, all others suffice.
        let views = self.state.view_changes.values().map(|change| change.view);
        let later_views = views.filter(|view| *view > self.state.view);
        let needed = self.config.weak_quorum().min(self.config.replicas - 1);
        if (later_views.clone().count() as u32) < needed {
            return None;
        }
        later_views.min()
    }

    /// Acts on a quorum of VIEW-CHANGEs: starts the timer and, at the new primary, the view.
    pub fn check_view_change_quorum(&mut self) {
        if self.state.active {
            return;
        }

        // Section 4.5.2: the timer T starts only when 2f+1 replicas have come this far. A replica
        // that timed out alone would otherwise run ever further ahead of the others. Those that ask
        // for a later view count too, because their earlier VIEW-CHANGEs are not kept.
        let changes = self.state.view_changes.values();
        let arrived = changes.filter(|change| change.view >= self.state.view).count() as u32;
        if arrived >= self.config.quorum && !self.state.is_view_change_timer_set {
            let timeout = self.config.view_change_timeout(self.state.view_change_attempts);
            self.fx.set_timer(Timer::ViewChange, timeout, timeout);
            self.state_mut().is_view_change_timer_set = true;
        }

        if self.is_primary() {
            self.try_send_new_view();
        }
    }

    fn cancel_view_change_timer(&mut self) {
        if self.state.is_view_change_timer_set {
            self.state_mut().is_view_change_timer_set = false;
            self.fx.cancel_timer(Timer::ViewChange);
        }
    }
}

/// NEW-VIEW: the new primary starts its view, and the backups verify that it does so correctly.
impl ReplicaStep<'_> {
    /// At the new primary: multicasts ⟨NEW-VIEW, v+1, V, O⟩ and enters the view, if it can yet.
    fn try_send_new_view(&mut self) {
        // V is a quorum of VIEW-CHANGEs for this view: the primary's own and 2f others.
        let view = self.state.view;
        let for_view = self.state.view_changes.values().filter(|change| change.view == view);
        let view_changes: Vec<_> = for_view.cloned().collect();
        if (view_changes.len() as u32) < self.config.quorum {
            return;
        }

        // O proposes again, in the new view, whatever may have committed according to V.
        let Some(start) = compute_view_start(self.config, &view_changes) else {
            return self.fx.ignored(Reason::Undecided);
        };
        let mut pre_prepares = Vec::with_capacity(start.order.len());
        for &(sequence, digest) in &start.order {
            let pre_prepare = Vote { phase: Phase::PrePrepare, view, sequence, digest };
            pre_prepares.push(self.cx.sign(pre_prepare));
        }

        let new_view = Arc::new(self.cx.sign(NewView { view, view_changes, pre_prepares }));
        self.send_to_others(&Message::NewView(Arc::clone(&new_view)));
        self.enter_view(&new_view, &start);
    }

    /// At a backup: handles NEW-VIEW. The backup need not have asked for that view itself.
    pub fn on_new_view(&mut self, new_view: &Arc<Signed<NewView>>) {
        let view = new_view.view;
        if !self.state.is_future_view(view) {
            return self.fx.ignored(Reason::OtherView(self.state.view));
        }

        // Only a view's primary can start it, and view 0 has no NEW-VIEW.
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

        // V has valid VIEW-CHANGEs for this view from a quorum of different replicas.
        let senders: BTreeSet<_> = view_changes.iter().map(|change| change.signer()).collect();
        let has_duplicates = senders.len() < view_changes.len();
        if has_duplicates || (senders.len() as u32) < self.config.quorum {
            return None;
        }
        for change in view_changes {
            if change.view != *view || !is_valid_view_change(self.config, change) {
                return None;
            }
        }

        // O has only the primary's PRE-PREPAREs for this view.
        for vote in pre_prepares {
            let is_pre_prepare = vote.phase == Phase::PrePrepare && vote.view == *view;
            if !is_pre_prepare || vote.signer() != new_view.signer() {
                return None;
            }
        }

        // O follows from V. The new primary may be Byzantine too, and could replace a committed
        // request, so each backup repeats the computation.
        let start = compute_view_start(self.config, view_changes)?;
        let proposed = pre_prepares.iter().map(|vote| (vote.sequence, vote.digest));
        let follows = proposed.eq(start.order.iter().copied());
        if !follows && self.config.bug.recomputes_new_view() {
            return None;
        }

        Some(start)
    }

    /// Enters a new view, as its primary or as a backup.
    fn enter_view(&mut self, new_view: &Arc<Signed<NewView>>, start: &ViewStart) {
        let view = new_view.view;
        let replica = self.state_mut();
        replica.view = view;
        replica.active = true;
        replica.last_active = view;
        replica.new_view = Some(Arc::clone(new_view));
        replica.view_changes.retain(|_, change| change.view > view);

        // New requests get the sequence numbers after those in O.
        let max_s = new_view.pre_prepares.last().map_or(0, |vote| vote.sequence);
        replica.last_assigned = max_s.max(start.stable).max(replica.low_water_mark);

        // The new primary gets a full timeout for the first waiting request.
        replica.timed_request = None;
        self.cancel_view_change_timer();
        self.fx.cancel_timer(Timer::Request);

        self.discard_old_votes();

        // A backup that has sent no VIEW-CHANGE leaves its old view only now.
        self.roll_back_tentative_execution();
        self.fx.output(Output::EnteredView(view));

        // The replica continues from min-s, and the requests in O go through the three phases
        // again. Those that it has already executed are not executed twice.
        self.adopt_starting_checkpoint(new_view, start);
        self.log_new_view_pre_prepares();
        self.fetch_bodies();

        // Normal-case operation resumes, with the requests and votes that have been waiting.
        self.propose_queued_requests();
        for vote in std::mem::take(&mut self.state_mut().future_votes) {
            if vote.phase == Phase::PrePrepare {
                self.on_pre_prepare(vote, None);
            } else {
                self.on_vote(vote);
            }
        }
    }

    /// Discards the PRE-PREPAREs, PREPAREs and COMMITs of the previous view from the log.
    fn discard_old_votes(&mut self) {
        let bug = self.config.bug;
        for entry in self.state_mut().log.values_mut().map(Arc::make_mut) {
            entry.pre_prepare = None;
            entry.awaits_body = false;
            entry.prepares.clear();
            entry.commits.clear();

            // The prepared certificate stays. This view may fail before the request prepares
            // again, and the next VIEW-CHANGE must still report it.
            if !bug.keeps_certificates() {
                entry.prepared = None;
            }
        }
    }

    /// Adopts the checkpoint min-s, if it is later than this replica's last stable one.
    fn adopt_starting_checkpoint(&mut self, new_view: &NewView, start: &ViewStart) {
        let sequence = start.stable;
        self.state_mut().view_start = 0;
        let Some(digest) = start.state else { return };
        if sequence <= self.state.low_water_mark {
            return;
        }
        self.state_mut().view_start = sequence;

        // The checkpoint becomes stable only with a full proof from V. With MACs, just f+1 replicas
        // vouch for it and only one of them may be correct, so discarding the log could leave
        // neither log nor state.
        let changes = new_view.view_changes.iter().filter(|change| change.stable == sequence);
        let proof = changes.map(|change| &change.proof).max_by_key(|proof| proof.len());
        if let Some(proof) = proof
            && signers(proof).len() >= self.config.quorum
        {
            self.make_checkpoint_stable(sequence, proof.clone());
        }

        // A NEW-VIEW has only the digest of the state, so a replica that is behind must fetch it.
        if sequence > self.state.last_executed {
            self.state_mut().fetch_target = Some(Checkpoint { sequence, digest });
            self.fetch_state(sequence);
        }
    }

    /// Logs the PRE-PREPAREs in the current view's O that lie between the water marks. The rest
    /// follow when the marks advance.
    pub fn log_new_view_pre_prepares(&mut self) {
        if !self.state.active {
            return;
        }
        let Some(new_view) = self.state.new_view.clone() else { return };

        for &pre_prepare in &new_view.pre_prepares {
            let Vote { sequence, digest, .. } = *pre_prepare;
            let entry = self.state.log.get(&sequence);
            let is_logged = entry.is_some_and(|entry| entry.pre_prepare.is_some());
            if is_logged || sequence <= self.state.low_water_mark {
                continue;
            }

            // A primary that is behind has proposed the request all the same, and backups may
            // prepare it. With MACs, later views cannot start unless the primary vouches for it.
            if self.check_water_marks(sequence).is_err() {
                if self.is_primary() {
                    self.record_pre_prepared(pre_prepare);
                }
                continue;
            }

            // As in the normal case, only a backup answers with a PREPARE.
            if self.is_primary() {
                let has_request = self.state.has_request(digest);
                let entry = self.state_mut().entry_mut(sequence);
                entry.pre_prepare = Some(pre_prepare);
                entry.awaits_body = !has_request;
                self.record_pre_prepared(pre_prepare);
                self.check_prepared(sequence);
            } else {
                self.accept_pre_prepare(pre_prepare);
            }
        }
    }
}

/// The start of a new view: a stable checkpoint, and the request for each sequence number after it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ViewStart {
    /// The paper's min-s: the sequence number of the latest stable checkpoint in the VIEW-CHANGEs.
    pub stable: SequenceNumber,
    /// The digest of the checkpoint's state, if there is a proof.
    pub state: Option<Digest>,
    /// The contents of the paper's O: the request digest for each sequence number after min-s, up
    /// to max-s.
    pub order: Vec<(SequenceNumber, Digest)>,
}

/// Computes O from V. The result depends on nothing else, so that every backup can check it.
/// Returns `None` if the VIEW-CHANGEs do not suffice, which happens only with MACs.
pub fn compute_view_start(
    config: &Config,
    changes: &[Arc<Signed<ViewChange>>],
) -> Option<ViewStart> {
    if config.cross_checks_claims() {
        return view_start_from_claims(config, changes);
    }

    // Step 1: min-s is the latest stable checkpoint in V, which covers all earlier requests. max-s
    // is the highest sequence number that has prepared, so nothing after it can have committed.
    let latest = changes.iter().max_by_key(|change| change.stable)?;
    let min_s = latest.stable;
    let prepared = changes.iter().flat_map(|change| &change.prepared);
    let highest_prepared = prepared.map(|claim| claim.sequence).max().unwrap_or(min_s);
    let max_s = highest_prepared.min(min_s.saturating_add(MAX_GAP.max(config.window)));

    // Step 2: each sequence number in between gets a PRE-PREPARE.
    let mut order = Vec::new();
    for sequence in min_s + 1..=max_s {
        // Case 1: the request that has prepared in the highest view. Once a request has committed,
        // every later view proposes it again, so no other can have a later certificate.
        let certificates = changes.iter().flat_map(|change| claims_at(&change.prepared, sequence));
        let by_view = certificates.map(|certificate| (certificate.view, certificate.digest));
        let selected =
            if config.bug.selects_highest_view() { by_view.max() } else { by_view.min() };
        if let Some((_, digest)) = selected {
            order.push((sequence, digest));
            continue;
        }

        // Case 2: nothing has prepared here. Requests execute in order, so a gap would block all
        // later ones. The null request fills it, and does nothing.
        if config.bug.fills_gaps() {
            order.push((sequence, Digest::NULL));
        }
    }

    let state = latest.proof.first().map(|checkpoint| checkpoint.digest);
    Some(ViewStart { stable: min_s, state, order })
}

/// True if a VIEW-CHANGE is valid. A Byzantine sender can still leave requests out, but with
/// signatures it cannot make any up.
pub fn is_valid_view_change(config: &Config, change: &Signed<ViewChange>) -> bool {
    if !config.is_replica(change.signer()) {
        return false;
    }

    // A correct replica reports only requests of earlier views, between its water marks.
    let high = change.stable.saturating_add(config.log_capacity());
    for claim in change.prepared.iter().chain(&change.pre_prepared) {
        let is_too_high = claim.sequence > high && config.bug.checks_high_water_mark();
        if claim.sequence <= change.stable || is_too_high || claim.view >= change.view {
            return false;
        }
    }

    // With MACs there are no proofs to check.
    if config.macs {
        return true;
    }
    proves_checkpoint(config, change)
        && change.prepared.iter().all(|claim| proves_prepared(config, claim))
}

/// True if C proves the sender's stable checkpoint: it has matching CHECKPOINTs from 2f+1 replicas.
fn proves_checkpoint(config: &Config, change: &ViewChange) -> bool {
    // The initial state needs no proof.
    let Some(first) = change.proof.first() else { return change.stable == 0 };

    let expected = Checkpoint { sequence: change.stable, digest: first.digest };
    let is_valid =
        |vote: &Signed<Checkpoint>| **vote == expected && config.is_replica(vote.signer());
    change.proof.iter().all(is_valid) && signers(&change.proof).len() >= config.quorum
}

/// True if an element of P proves that its request has prepared.
fn proves_prepared(config: &Config, claim: &PreparedClaim) -> bool {
    let Some(PreparedCertificate { pre_prepare, prepares }) = &claim.proof else { return false };
    let PreparedClaim { view, sequence, digest, .. } = *claim;
    let primary = config.primary(view);

    // It has the PRE-PREPARE of that view's primary.
    let expected = Vote { phase: Phase::PrePrepare, view, sequence, digest };
    if **pre_prepare != expected || pre_prepare.signer() != primary {
        return false;
    }

    // It also has matching PREPAREs from 2f different backups.
    let expected = Vote { phase: Phase::Prepare, ..expected };
    for prepare in prepares {
        let is_from_backup = config.is_replica(prepare.signer()) && prepare.signer() != primary;
        if **prepare != expected || !is_from_backup {
            return false;
        }
    }
    signers(prepares).len() + 1 >= config.quorum
}
