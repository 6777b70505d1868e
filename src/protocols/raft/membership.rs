//! Cluster membership changes: chapter 4 of the dissertation and section 6 of the paper.
//!
//! A change is a log entry, and takes effect on a server as soon as it is in that server's log,
//! committed or not. Single-server changes add or remove one server at a time, so the old and new
//! majorities always overlap. Replacing a server uses joint consensus, with two entries. From the
//! first (C_old,new), decisions need a majority of the old *and* of the new servers. From the
//! second (C_new), the new servers decide alone.

use super::messages::{EntryPayload, Reason, ServerOutput};
use super::process::{Server, possible_voters};
use bivalent_engine::check::majority;
use bivalent_engine::run::Quorum;
use bivalent_engine::sim::{Context, Effects, GlobalState, ProcessId, ProcessSet};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum MembershipChange {
    Add(ProcessId),
    Remove(ProcessId),
    /// Replaces the second server with the first. Starts joint consensus, which lasts until
    /// `LeaveJoint`.
    Replace(ProcessId, ProcessId),
    LeaveJoint,
}

/// A cluster configuration, as one server knows it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Membership {
    pub current: ProcessSet,
    /// The old configuration, during joint consensus.
    pub old: Option<ProcessSet>,
}

fn has_majority(of: ProcessSet, have: ProcessSet) -> bool {
    of.intersection(have).len() > of.len() / 2
}

impl Membership {
    pub fn initial(n: u32) -> Self {
        Self { current: ProcessSet::from_count(n), old: None }
    }

    /// Returns all voting servers, old and new.
    pub fn voters(&self) -> ProcessSet {
        self.current.union(self.old.unwrap_or_default())
    }

    /// True if `have` is a quorum: a majority of the current configuration and, during joint
    /// consensus, of the old one.
    pub fn is_quorum(&self, have: ProcessSet) -> bool {
        has_majority(self.current, have) && self.old.is_none_or(|before| has_majority(before, have))
    }

    pub fn with_change(self, change: MembershipChange) -> Self {
        let one = |p| ProcessSet::from_iter([p]);
        match change {
            MembershipChange::Add(p) => Self { current: self.current.union(one(p)), ..self },
            MembershipChange::Remove(p) => Self { current: self.current.without(one(p)), ..self },
            MembershipChange::Replace(new, old) => Self {
                current: self.current.without(one(old)).union(one(new)),
                old: Some(self.current),
            },
            MembershipChange::LeaveJoint => Self { old: None, ..self },
        }
    }
}

/// Returns the majority that any progress needs now. Returns `None` if there is no single one:
/// during joint consensus, or while servers with different configurations can be elected.
pub fn current_quorum(all: &dyn GlobalState<Server>) -> Option<Quorum> {
    let members = deciding_members(all)?;
    let servers = match members.old {
        None => members.current,
        // Joint consensus needs two majorities, so one that is missing is the obstacle.
        Some(old) => {
            let running = all.running().collect();
            [members.current, old].into_iter().find(|it| !has_majority(*it, running))?
        }
    };
    Some(Quorum { servers, size: majority(servers.len()) })
}

/// Returns the configuration of the servers that can be elected, if they agree. If none can, returns
/// that of the running server with the most up-to-date log.
fn deciding_members(all: &dyn GlobalState<Server>) -> Option<Membership> {
    let members = |p: ProcessId| all.state_of(p).process.members(all.processes());
    let first = members(ProcessId(0));
    if all.ids().all(|p| members(p) == first) {
        return Some(first);
    }

    let can_win = |p: &ProcessId| members(*p).is_quorum(possible_voters(all, *p));
    let mut of_winners = all.running().filter(can_win).map(members);
    match of_winners.next() {
        Some(one) => of_winners.all(|other| other == one).then_some(one),
        None => all.running().max_by_key(|p| all.state_of(*p).process.disk.log.last()).map(members),
    }
}

impl Server {
    /// Returns the latest configuration in the server's log.
    pub fn members(&self, n: u32) -> Membership {
        let is_immediate = self.config.bug.changes_members_on_append();
        self.members_at(n, if is_immediate { u32::MAX } else { self.commit_index })
    }

    /// Returns the configuration in effect at a log index.
    pub fn members_at(&self, n: u32, index: u32) -> Membership {
        let initial = Membership::initial(self.config.initial_members.min(n));
        let first = self.disk.snapshot.members.unwrap_or(initial);
        let changes = self.disk.log.membership_changes().iter().filter(|(at, _)| *at <= index);
        changes.fold(first, |members, (_, change)| members.with_change(*change))
    }

    /// Returns the voting servers other than this one.
    pub fn other_voters(&self, cx: Context) -> ProcessSet {
        self.members(cx.processes).voters().without(ProcessSet::from_iter([cx.me]))
    }

    /// Returns the first server that is not a member.
    pub fn first_non_member(&self, cx: Context) -> Option<ProcessId> {
        let members = self.members(cx.processes).voters();
        cx.everyone().find(|p| !members.contains(*p))
    }

    /// True if the server may start an election: it is a member, or the latest membership change,
    /// which may be its removal, is not yet committed.
    pub fn may_start_election(&self, cx: Context) -> bool {
        self.members(cx.processes).voters().contains(cx.me) || self.has_uncommitted_change()
    }

    /// True if the latest membership change in the log is not committed yet.
    fn has_uncommitted_change(&self) -> bool {
        self.disk.log.membership_changes().last().is_some_and(|(at, _)| *at > self.commit_index)
    }

    /// Appends a membership change to the leader's log, if the change is valid and no other is in
    /// progress.
    pub fn propose_membership_change(
        &mut self,
        cx: Context,
        change: MembershipChange,
        fx: &mut Effects<Self>,
    ) {
        let members = self.members(cx.processes);
        let is_one = |p: ProcessId| members.voters().contains(p);
        let is_new = |p: ProcessId| p.0 < cx.processes && !is_one(p);
        let is_change = match change {
            MembershipChange::Add(p) => is_new(p),
            MembershipChange::Remove(p) => is_one(p) && members.voters().len() > 1,
            MembershipChange::Replace(new, old) => is_new(new) && is_one(old),
            MembershipChange::LeaveJoint => false,
        };
        if !is_change {
            return fx.ignored(Reason::NoChange);
        }
        let is_pending =
            self.config.bug.changes_members_on_append() && self.has_uncommitted_change();
        let has_own =
            self.has_committed_in_term() || !self.config.bug.commits_before_membership_changes();
        if is_pending || members.old.is_some() || !has_own {
            return fx.ignored(Reason::ChangeNotAllowedYet);
        }
        self.append_and_replicate(cx, EntryPayload::Change(change), fx);
    }

    /// At the leader, once the last change is committed: leaves joint consensus, or steps down if
    /// it is no longer a member.
    pub fn finish_membership_change(&mut self, cx: Context, fx: &mut Effects<Self>) {
        if self.has_uncommitted_change() || !self.is_leader() {
            return;
        }
        // The change itself may be in the snapshot.
        let members = self.members(cx.processes);
        if members.old.is_some() {
            let last = self.disk.log.membership_changes().last();
            if !matches!(last, Some((_, MembershipChange::Replace(..)))) {
                fx.output(ServerOutput::Corrected);
            }
            self.append_and_replicate(cx, EntryPayload::Change(MembershipChange::LeaveJoint), fx);
        } else if !members.voters().contains(cx.me) {
            self.step_down_after_removal(fx);
        }
    }
}
