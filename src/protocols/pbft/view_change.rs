//! PBFT view changes: starting one, validating VIEW-CHANGE and NEW-VIEW, and computing the new
//! view's initial requests.

use super::digest::Digest;
use super::messages::{
    Certificate, Checkpoint, Message, NewView, Output, Phase, Prepared, Reason, Timer, View,
    ViewChange, Vote,
};
use super::replica::{Step, signers};
use super::rules::Rules;
use bivalent_engine::check::Sequence;
use bivalent_engine::sim::{ProcessSet, Signed};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The start of a new view: a stable checkpoint, and the request for each sequence number after it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Beginning {
    /// min-s: the last stable checkpoint.
    pub stable: Sequence,
    /// The digest of the checkpoint's state, if there is a proof.
    pub state: Option<Digest>,
    /// The digest for each sequence number up to max-s, with the null request in the gaps.
    pub order: Vec<(Sequence, Digest)>,
}

/// The maximum number of sequence numbers that a new view fills. Without water marks, a Byzantine
/// primary could otherwise create an arbitrarily large gap.
const MOST_GAPS: Sequence = 200;

/// Computes the start of a new view from the VIEW-CHANGEs alone, so that every backup can recompute
/// it. Returns `None` if they do not suffice, which happens only with MACs.
pub fn beginning(rules: &Rules, changes: &[Arc<Signed<ViewChange>>]) -> Option<Beginning> {
    if rules.weighs_claims() {
        return by_claims(rules, changes);
    }
    let latest = changes.iter().max_by_key(|change| change.stable)?;
    let stable = latest.stable;
    let state = latest.proof.first().map(|checkpoint| checkpoint.digest);
    let prepared = || changes.iter().flat_map(|change| &change.prepared);
    let last = prepared().map(|one| one.place).max().unwrap_or(stable);
    let last = last.min(stable.saturating_add(MOST_GAPS.max(rules.window)));
    let pick = |place| {
        let here = prepared().filter(|one| one.place == place);
        let by_view = |one: &&Arc<Prepared>| (one.view, one.digest);
        match rules.takes_oldest() {
            true => here.min_by_key(by_view),
            false => here.max_by_key(by_view),
        }
    };
    let order = (stable + 1..=last).filter_map(|place| match pick(place) {
        Some(one) => Some((place, one.digest)),
        None if rules.leaves_gaps() => None,
        None => Some((place, Digest::NULL)),
    });
    Some(Beginning { stable, state, order: order.collect() })
}

/// The decision procedure of TOCS'02 (Figure 4), for MACs, where claims cannot be proved to others.
fn by_claims(rules: &Rules, changes: &[Arc<Signed<ViewChange>>]) -> Option<Beginning> {
    let count = |wanted: &dyn Fn(&ViewChange) -> bool| {
        changes.iter().filter(|change| wanted(change)).count() as u32
    };
    let held: BTreeSet<(Sequence, Digest)> =
        changes.iter().flat_map(|c| &c.checkpoints).map(|c| (c.place, c.digest)).collect();
    let (stable, state) = held.into_iter().rev().find(|&(place, digest)| {
        count(&|c| c.stable <= place) >= rules.quorum
            && count(&|c| c.checkpoints.contains(&Checkpoint { place, digest })) >= rules.weak()
    })?;
    let mut order = Vec::new();
    // A committed request is claimed by some replica whose stable checkpoint is not after this one,
    // so claims beyond the log's capacity cannot matter.
    let claimed = changes.iter().flat_map(|change| &change.prepared).map(|one| one.place);
    let last = claimed.max().unwrap_or(stable).min(stable.saturating_add(rules.most_logged()));
    for place in stable + 1..=last {
        order.push((place, by_claims_at(rules, changes, place)?));
    }
    while order.last().is_some_and(|(_, digest)| *digest == Digest::NULL) {
        order.pop();
    }
    Some(Beginning { stable, state: Some(state), order })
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
    fn fits(self, other: &Prepared) -> bool {
        other.view < self.view || other.view == self.view && other.digest == self.digest
    }

    /// Condition A2: true if another replica's pre-prepared claim vouches for this one.
    fn is_vouched(self, other: &Prepared) -> bool {
        other.view >= self.view && other.digest == self.digest
    }
}

/// Selects the request for a sequence number. Condition A selects a claim that a quorum does not
/// contradict (A1) and a correct replica vouches for (A2). Condition B selects the null request.
/// Returns `None` if neither holds yet.
fn by_claims_at(
    rules: &Rules,
    changes: &[Arc<Signed<ViewChange>>],
    place: Sequence,
) -> Option<Digest> {
    let here = |all: &[Arc<Prepared>]| -> Vec<Arc<Prepared>> {
        all.iter().filter(|one| one.place == place).cloned().collect()
    };
    let mut claims: Vec<Arc<Prepared>> =
        changes.iter().flat_map(|change| here(&change.prepared)).collect();
    claims.sort_by_key(|claim| std::cmp::Reverse((claim.view, claim.digest)));
    let count = |wanted: &dyn Fn(&ViewChange) -> bool| {
        changes.iter().filter(|c| c.stable < place && wanted(c)).count() as u32
    };
    let chosen = claims.iter().find(|one| {
        let claim = Claim { view: one.view, digest: one.digest };
        count(&|c| here(&c.prepared).iter().all(|other| claim.fits(other))) >= rules.quorum
            && count(&|c| here(&c.proposed).iter().any(|other| claim.is_vouched(other)))
                >= rules.weak()
    });
    let nobody = || count(&|c| here(&c.prepared).is_empty()) >= rules.quorum;
    chosen.map(|claim| claim.digest).or_else(|| nobody().then_some(Digest::NULL))
}

/// The reason why a new view assigns a request to a sequence number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ground {
    /// The request has a certificate, and no request has one from a later view.
    Certificate {
        view: View,
        by: ProcessSet,
        /// The latest view of a certificate for a different request, if any.
        passed_over: Option<View>,
    },
    /// No certificate exists for this sequence number, but one does for a later one.
    Gap,
    /// With MACs: a quorum does not contradict the claim (A1), and a correct replica vouches for it
    /// (A2).
    Vouched {
        view: View,
        /// The replicas that do not contradict the claim.
        fits: ProcessSet,
        /// The replicas that vouch for the claim.
        vouchers: ProcessSet,
    },
    /// With MACs: a quorum claims nothing here (B).
    Unclaimed { by: ProcessSet },
}

/// Explains why `sequence` gets `digest`, which must be the digest that follows from the
/// VIEW-CHANGEs.
pub fn grounds(
    rules: &Rules,
    changes: &[Arc<Signed<ViewChange>>],
    place: Sequence,
    digest: Digest,
) -> Ground {
    let here = |change: &ViewChange| -> Vec<Arc<Prepared>> {
        change.prepared.iter().filter(|one| one.place == place).cloned().collect()
    };
    let all: Vec<Arc<Prepared>> = changes.iter().flat_map(|change| here(change)).collect();
    let who = |wanted: &dyn Fn(&ViewChange) -> bool| -> ProcessSet {
        changes.iter().filter(|change| wanted(change)).map(|change| change.by()).collect()
    };
    let chosen = all.iter().filter(|one| one.digest == digest).map(|one| one.view).max();
    if rules.weighs_claims() {
        return match chosen {
            Some(view) => {
                let claim = Claim { view, digest };
                let fits = |c: &ViewChange| here(c).iter().all(|one| claim.fits(one));
                let vouches = |c: &ViewChange| {
                    c.proposed.iter().any(|one| one.place == place && claim.is_vouched(one))
                };
                Ground::Vouched {
                    view,
                    fits: who(&|c| c.stable < place && fits(c)),
                    vouchers: who(&|c| c.stable < place && vouches(c)),
                }
            }
            None => Ground::Unclaimed { by: who(&|c| c.stable < place && here(c).is_empty()) },
        };
    }
    let Some(view) = chosen else { return Ground::Gap };
    let shows = |one: &Arc<Prepared>| one.digest == digest && one.view == view;
    let others = all.iter().filter(|one| one.digest != digest).map(|one| one.view);
    Ground::Certificate { view, by: who(&|c| here(c).iter().any(shows)), passed_over: others.max() }
}

/// True if a VIEW-CHANGE is well formed and, with signatures, proves its checkpoint and prepared
/// requests.
pub fn is_valid(rules: &Rules, change: &Signed<ViewChange>) -> bool {
    let in_window = |place: Sequence| {
        let high = change.stable.saturating_add(rules.most_logged());
        place > change.stable && (place <= high || rules.takes_any_place())
    };
    let places = change.prepared.iter().chain(&change.proposed);
    let plausible = rules.is_replica(change.by())
        && places.into_iter().all(|one| in_window(one.place) && one.view < change.view);
    if rules.macs {
        return plausible;
    }
    plausible
        && proves_checkpoint(rules, change)
        && change.prepared.iter().all(|one| proves_prepared(rules, one))
}

fn proves_checkpoint(rules: &Rules, change: &ViewChange) -> bool {
    let Some(first) = change.proof.first() else { return change.stable == 0 };
    let fits = |checkpoint: &Signed<Checkpoint>| {
        **checkpoint == **first && rules.is_replica(checkpoint.by())
    };
    first.place == change.stable
        && change.proof.iter().all(fits)
        && signers(&change.proof).len() >= rules.quorum
}

fn proves_prepared(rules: &Rules, prepared: &Prepared) -> bool {
    let Prepared { view, place, digest, proof } = prepared;
    let Some(Certificate { proposal, prepares }) = proof else { return false };
    let primary = rules.primary(*view);
    let says =
        |vote: &Vote, phase| *vote == Vote { phase, view: *view, place: *place, digest: *digest };
    let backs = |vote: &Signed<Vote>| {
        says(vote, Phase::Prepare) && vote.by() != primary && rules.is_replica(vote.by())
    };
    says(proposal, Phase::PrePrepare)
        && proposal.by() == primary
        && prepares.iter().all(backs)
        && signers(prepares).len() + 1 >= rules.quorum
}

impl Step<'_> {
    /// Leaves the current view and multicasts a VIEW-CHANGE for `view`.
    pub fn suspect(&mut self, view: View) {
        let memory = self.edit();
        if memory.active {
            memory.last_active = memory.view;
        }
        memory.view = view;
        memory.active = false;
        memory.attempts += 1;
        let undone = memory.ahead.take().is_some();
        let place = memory.executed + 1;
        let was_hurried = std::mem::take(&mut memory.hurried);
        if undone {
            self.tell(Output::Undone(place));
        }
        if was_hurried {
            self.fx.cancel_timer(Timer::Change);
        }
        let change = Arc::new(self.cx.sign(self.view_change()));
        self.send_to_others(&Message::ViewChange(Arc::clone(&change)));
        let me = self.cx.me;
        self.edit().changes.insert(me, change);
        self.tell(Output::Suspects(view));
        self.count_changes();
    }

    /// Builds VIEW-CHANGE(v, n, C, P, i).
    fn view_change(&self) -> ViewChange {
        let memory = &self.memory;
        let log = memory.log.values();
        let prepared = log.clone().filter_map(|entry| entry.prepared.clone()).collect();
        let (proof, proposed, checkpoints) = match self.rules.macs {
            false => (memory.proof.clone(), Vec::new(), Vec::new()),
            true => {
                let held = memory.checkpoints.iter();
                let held = held.map(|(&place, &(digest, _))| Checkpoint { place, digest });
                let proposed = log.flat_map(|entry| entry.proposed.iter().cloned()).collect();
                (Vec::new(), proposed, held.collect())
            }
        };
        let (view, stable) = (memory.view, memory.low);
        ViewChange { view, stable, proof, prepared, proposed, checkpoints }
    }

    /// Handles VIEW-CHANGE. f+1 for later views make this replica join. 2f+1 for one view start
    /// that view.
    pub fn on_view_change(&mut self, change: &Arc<Signed<ViewChange>>) {
        let memory = &self.memory;
        let is_past = change.view < memory.view || change.view == memory.view && memory.active;
        if is_past {
            let from = change.by();
            if let Some(new_view) = memory.new_view.clone().filter(|_| memory.active) {
                self.fx.send(from, Message::NewView(new_view));
            }
            return self.fx.ignored(Reason::OtherView(self.memory.view));
        }
        let known = memory.changes.get(&change.by());
        if known.is_some_and(|known| known.view >= change.view) {
            return self.fx.ignored(Reason::Known);
        }
        if !is_valid(self.rules, change) {
            return self.fx.ignored(Reason::Invalid);
        }
        self.edit().changes.insert(change.by(), Arc::clone(change));
        while let Some(view) = self.view_to_join() {
            self.suspect(view);
        }
        self.count_changes();
    }

    /// Returns the smallest later view requested, if f+1 replicas request later views (or all
    /// others, if those are fewer).
    fn view_to_join(&self) -> Option<View> {
        if self.rules.stays_alone() {
            return None;
        }
        let views = self.memory.changes.values().map(|change| change.view);
        let later: Vec<View> = views.filter(|view| *view > self.memory.view).collect();
        let enough = later.len() as u32 >= self.rules.weak().min(self.rules.replicas - 1);
        later.into_iter().min().filter(|_| enough)
    }

    /// With 2f+1 VIEW-CHANGEs, starts the view change timer and, at the new primary, the new view.
    /// Requests for later views also count for the timer, because their senders had requested this
    /// one.
    pub fn count_changes(&mut self) {
        if self.memory.active {
            return;
        }
        let view = self.memory.view;
        let asked = self.memory.changes.values().filter(|c| c.view >= view).count() as u32;
        if asked >= self.rules.quorum && !self.memory.hurried {
            let patience = self.rules.patience(self.memory.attempts);
            self.fx.set_timer(Timer::Change, patience, patience);
            self.edit().hurried = true;
        }
        let changes: Vec<Arc<Signed<ViewChange>>> =
            self.memory.changes.values().filter(|c| c.view == view).cloned().collect();
        if self.is_primary() && changes.len() as u32 >= self.rules.quorum {
            match beginning(self.rules, &changes) {
                Some(beginning) => self.begin_view(view, changes, &beginning),
                None => self.fx.ignored(Reason::Undecided),
            }
        }
    }

    fn begin_view(
        &mut self,
        view: View,
        changes: Vec<Arc<Signed<ViewChange>>>,
        beginning: &Beginning,
    ) {
        let vote = |&(place, digest): &(Sequence, Digest)| {
            self.cx.sign(Vote { phase: Phase::PrePrepare, view, place, digest })
        };
        let order = beginning.order.iter().map(vote).collect();
        let new_view = Arc::new(self.cx.sign(NewView { view, changes, order }));
        self.send_to_others(&Message::NewView(Arc::clone(&new_view)));
        self.enter(&new_view, beginning);
    }

    /// Handles NEW-VIEW. It is accepted only if O follows from V.
    pub fn on_new_view(&mut self, new_view: &Arc<Signed<NewView>>) {
        let memory = &self.memory;
        let view = new_view.view;
        if view < memory.view || view == memory.view && memory.active {
            return self.fx.ignored(Reason::OtherView(memory.view));
        }
        let primary = self.rules.primary(view);
        if view == 0 || new_view.by() != primary || primary == self.cx.me {
            return self.fx.ignored(Reason::WrongRole);
        }
        match self.follows(new_view) {
            Some(beginning) => self.enter(new_view, &beginning),
            None => self.fx.ignored(Reason::Invalid),
        }
    }

    /// Validates a NEW-VIEW and returns the start of the view, or `None` if it is invalid.
    fn follows(&self, new_view: &Signed<NewView>) -> Option<Beginning> {
        let NewView { view, changes, order } = &**new_view;
        let fits = |c: &Arc<Signed<ViewChange>>| c.view == *view && is_valid(self.rules, c);
        let authors: BTreeSet<u32> = changes.iter().map(|change| change.by().0).collect();
        let proposes = |vote: &Signed<Vote>| {
            vote.by() == new_view.by() && vote.phase == Phase::PrePrepare && vote.view == *view
        };
        let is_complete = authors.len() == changes.len()
            && changes.len() as u32 >= self.rules.quorum
            && changes.iter().all(fits)
            && order.iter().all(proposes);
        let beginning = beginning(self.rules, changes).filter(|_| is_complete)?;
        let claimed = order.iter().map(|vote| (vote.place, vote.digest));
        let is_same = claimed.eq(beginning.order.iter().copied());
        (is_same || self.rules.takes_any_order()).then_some(beginning)
    }

    /// Enters a new view: the primary logs the PRE-PREPAREs in O, and the backups prepare them.
    fn enter(&mut self, new_view: &Arc<Signed<NewView>>, beginning: &Beginning) {
        let view = new_view.view;
        let drop_prepared = self.rules.drops_certificates();
        let memory = self.edit();
        memory.view = view;
        memory.active = true;
        memory.last_active = view;
        memory.new_view = Some(Arc::clone(new_view));
        memory.changes.retain(|_, change| change.view > view);
        memory.watched = None;
        let was_hurried = std::mem::take(&mut memory.hurried);
        for entry in memory.log.values_mut().map(Arc::make_mut) {
            entry.proposal = None;
            entry.owes = false;
            entry.prepares.clear();
            entry.commits.clear();
            if drop_prepared {
                entry.prepared = None;
            }
        }
        if was_hurried {
            self.fx.cancel_timer(Timer::Change);
        }
        self.fx.cancel_timer(Timer::Request);
        self.tell(Output::Entered(view));
        let last = new_view.order.last().map_or(0, |vote| vote.place);
        self.edit().assigned = last.max(beginning.stable).max(self.memory.low);
        self.begin_at(beginning);
        self.take_order();
        self.fetch_bodies();
        self.propose_waiting();
        for vote in std::mem::take(&mut self.edit().early) {
            match vote.phase {
                Phase::PrePrepare => self.on_pre_prepare(vote, None),
                _ => self.on_vote(vote),
            }
        }
    }

    /// Logs the PRE-PREPAREs of the current NEW-VIEW that lie between the water marks. The rest
    /// follow when the marks advance.
    pub fn take_order(&mut self) {
        let Some(new_view) = self.memory.new_view.clone().filter(|_| self.memory.active) else {
            return;
        };
        for vote in new_view.order.iter().copied() {
            let entry = self.memory.log.get(&vote.place);
            let is_taken = entry.is_some_and(|entry| entry.proposal.is_some());
            if is_taken || self.between_marks(vote.place).is_err() {
                continue;
            }
            if self.is_primary() {
                let knows = self.memory.knows(vote.digest);
                let entry = self.edit().entry(vote.place);
                entry.proposal = Some(vote);
                entry.owes = !knows;
                self.note_proposed(vote);
                self.check_prepared(vote.place);
            } else {
                self.accept(vote);
            }
        }
    }

    /// Adopts the new view's starting checkpoint, and fetches its state if necessary. The
    /// checkpoint becomes stable only with a full proof. With MACs, just f+1 replicas vouch for it
    /// and only one of them may be correct, so discarding the log could leave neither log nor
    /// state.
    fn begin_at(&mut self, beginning: &Beginning) {
        let Beginning { stable: place, state, .. } = *beginning;
        self.edit().floor = 0;
        let Some(digest) = state.filter(|_| place > self.memory.low) else { return };
        self.edit().floor = place;
        let new_view = self.memory.new_view.clone();
        let changes = new_view.iter().flat_map(|new_view| &new_view.changes);
        let proofs = changes.filter(|change| change.stable == place).map(|change| &change.proof);
        let proof = proofs.max_by_key(|proof| proof.len()).cloned().unwrap_or_default();
        if signers(&proof).len() >= self.rules.quorum {
            self.stabilise(place, proof);
        }
        if place > self.memory.executed {
            self.edit().target = Some(Checkpoint { place, digest });
            self.fetch_state(place);
        }
    }
}
