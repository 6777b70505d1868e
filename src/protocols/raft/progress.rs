//! Progress analysis for Raft: the servers that have not committed everything yet, and those that
//! never will.

use super::members::Members;
use super::messages::{Answer, Message};
use super::process::{Bug, Role, Server};
use crate::progress::{Replica, Replication};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, ProcessSet};

impl Replica for Server {
    fn replication(state: LocalState<'_, Self>) -> Replication {
        let server = state.process;
        let last = server.disk.log.last();
        let leader = server.leader.filter(|_| server.leads());
        Replication {
            committed: server.commit,
            has_open_entries: server.commit != last.index,
            // A leader that removes itself remains a member until the removal is committed.
            members: server.members(ProcessSet::CAPACITY).all().or(leader.into_iter().collect()),
            recency: (last.term, last.index, server.leads()),
        }
    }

    fn stuck(all: &dyn GlobalState<Self>, waiting: ProcessSet, target: u32) -> ProcessSet {
        let left = all.left();
        let is_up = |p: &ProcessId| !all.slot(*p).status.is_down();
        if may_have_quorum(all, left) || left.iter().filter(is_up).any(|p| may_finish(all, p)) {
            return ProcessSet::default();
        }
        // A leader that is stuck can still send its snapshot.
        let sends_snapshots = |p: ProcessId| {
            let server = all.slot(p).process;
            server.leads() && server.rules.snapshots > 0 && server.commit > 0
        };
        let senders: ProcessSet =
            left.iter().filter(is_up).filter(|p| sends_snapshots(*p)).collect();
        let completed = all.messages().filter(|(_, one)| completes_log(one.message));
        let completed: ProcessSet = completed.map(|(_, one)| one.to).collect();
        let is_helped = |p: ProcessId| {
            // A server restarts with what its snapshot covers, and that can be its whole log.
            let log = &all.slot(p).stable.log;
            let restarts_done = log.length() >= target.max(1) && log.start().index == log.length();
            (!is_up(&p) && restarts_done) || senders.iter().any(|leader| leader != p)
        };
        waiting.without(completed).iter().filter(|p| !is_helped(*p)).collect()
    }
}

/// True if no server can be elected, advance its commit index as leader, or confirm a read.
pub fn lacks_quorum(all: &dyn GlobalState<Server>) -> bool {
    let left = all.left();
    let is_powerless = |p: ProcessId| {
        let server = all.slot(p).process;
        let members = server.members(all.processes());
        let agree = |others: ProcessSet| members.agree(others.or(left));
        match &server.role {
            _ if !server.has(Bug::None) => false,
            Role::Follower | Role::Asking { .. } => true,
            Role::Candidate { votes, .. } => !agree(*votes),
            Role::Leader { matched, .. } => {
                let ahead = all.ids().filter(|q| matched[q.0 as usize] > server.commit);
                let may_change = 2 * members.now.and(left).len() >= members.now.len();
                !may_change && !agree(ahead.collect()) && !agree(server.duty.reading.confirmers())
            }
        }
    };
    left.iter().all(is_powerless) && !may_have_quorum(all, left)
}

/// True if `p` may learn that this index is committed: from its snapshot, a leader, or a message in
/// flight.
pub fn may_catch_up(all: &dyn GlobalState<Server>, p: ProcessId, index: u32) -> bool {
    let tells = |server: &Server| server.leads() && server.commit >= index;
    let informs = |message: &Message| match message {
        Message::Append { commit, .. } => *commit >= index,
        Message::Install { last, .. } => last.index >= index,
        _ => false,
    };
    all.slot(p).stable.log.start().index >= index
        || all.left().iter().any(|q| tells(all.slot(q).process))
        || all.messages().any(|(_, one)| one.to == p && informs(one.message))
}

/// True if the message may leave its receiver with a fully committed log.
fn completes_log(message: &Message) -> bool {
    match message {
        Message::Append { previous, entries, commit, .. } => {
            *commit >= (previous.index + entries.len() as u32).max(1)
        }
        Message::Install { .. } => true,
        _ => false,
    }
}

/// True if the surviving servers are a majority of a configuration that one of them has or may
/// receive.
fn may_have_quorum(all: &dyn GlobalState<Server>, left: ProcessSet) -> bool {
    let n = all.processes();
    let is_quorum_for = |p: ProcessId| all.slot(p).process.members(n).agree(left);
    let initial = Members::first(all.slot(ProcessId(0)).process.rules.members.min(n));
    left.iter().any(is_quorum_for)
        || initial.agree(left) && all.can_forget()
        || all.messages().any(|(_, one)| {
            let carries_log =
                matches!(one.message, Message::Append { .. } | Message::Install { .. });
            carries_log && left.contains(one.to) && is_quorum_for(one.id.from)
        })
}

/// True if a server without a quorum may still commit its whole log and replicate it as leader.
fn may_finish(all: &dyn GlobalState<Server>, p: ProcessId) -> bool {
    let server = all.slot(p).process;
    let (log, members) = (&server.disk.log, server.members(all.processes()));
    let is_done = server.commit > 0 && server.commit == log.length();
    let senders = |counts: &dyn Fn(&Message) -> bool| {
        let coming = all.messages().filter(|(_, one)| one.to == p && counts(one.message));
        coming.map(|(_, one)| one.id.from).collect::<ProcessSet>().or(all.left())
    };
    match &server.role {
        // Votes from servers that have since crashed can elect it, but cannot commit anything that
        // it appends.
        Role::Candidate { votes, .. } => {
            let is_vote = |it: &Message| matches!(it, Message::Vote { granted: true, .. });
            let appends = server.rules.no_op || server.rules.commands > 0;
            is_done && !appends && members.agree(senders(&is_vote).or(*votes))
        }
        Role::Leader { matched, .. } => {
            let is_hasty = server.has(Bug::MatchFromNow);
            let may_commit = |index: u32| {
                let acknowledges = |it: &Message| matches!(it, Message::Appended { answer: Answer::Matches(up_to), .. } if *up_to >= index || is_hasty);
                let known = all.ids().filter(|q| matched[q.0 as usize] >= index).collect();
                index <= server.commit || members.agree(senders(&acknowledges).or(known))
            };
            let first_own = match server.has_committed_own() {
                true => 0,
                false => log.first_of(server.disk.term),
            };
            let unless = |bug, index| if server.has(bug) { 0 } else { index };
            // With half of the members left, adding or removing one server makes them a majority.
            let last_change = log.changes().last().map_or(0, |(index, _)| *index);
            let may_change = 2 * members.now.and(all.left()).len() >= members.now.len()
                && may_commit(last_change.max(unless(Bug::MembersTooSoon, first_own)));
            let end = log.length().max(1).max(unless(Bug::CountOldTerms, first_own));
            is_done || may_change || may_commit(end)
        }
        Role::Follower | Role::Asking { .. } => false,
    }
}
