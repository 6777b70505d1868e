//! Progress analysis for Raft: the servers that have not committed everything yet, and those that
//! never will.

use super::bugs::Bug;
use super::membership::Membership;
use super::messages::{AppendResult, Message};
use super::process::{Role, Server};
use crate::shared::progress::{LogReplica, ReplicationState};
use bivalent_engine::check::senders_in_transit;
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, ProcessSet};

impl LogReplica for Server {
    fn replication(state: LocalState<'_, Self>) -> ReplicationState {
        let server = state.process;
        let last = server.disk.log.last();
        let leader = server.leader.filter(|_| server.is_leader());
        let voters = server.members(ProcessSet::CAPACITY).voters();
        ReplicationState {
            commit_index: server.commit_index,
            uncommitted: (server.commit_index != last.index).then_some(last.term),
            leads: server.is_leader().then_some(server.disk.current_term),
            leaders_append: server.config.no_op || server.config.commands > 0,
            // A leader that removes itself remains a member until the removal is committed.
            members: voters.union(leader.into_iter().collect()),
            recency: (last.term, last.index, server.is_leader()),
        }
    }

    fn is_committing(&self) -> bool {
        self.disk.log.last().term == self.disk.current_term || self.has_bug(Bug::CountOldTerms)
    }

    fn stuck(all: &dyn GlobalState<Self>, waiting: ProcessSet, target: u32) -> ProcessSet {
        let left = all.surviving();
        let is_up = |p: &ProcessId| !all.state_of(*p).status.is_down();
        // If leaders append nothing by themselves, empty logs leave nothing to commit.
        let config = all.state_of(ProcessId(0)).process.config;
        let may_be_empty =
            |p| all.state_of(p).stable.log.length() == 0 || all.may_lose_storage().contains(p);
        if may_have_quorum(all, left)
            || left.iter().filter(is_up).any(|p| may_finish(all, p))
            || !config.no_op && config.commands == 0 && left.iter().all(may_be_empty)
        {
            return ProcessSet::default();
        }
        // A leader that is stuck can still send its snapshot.
        let sends_snapshots = |p: ProcessId| {
            let server = all.state_of(p).process;
            server.is_leader() && server.config.snapshot_interval > 0 && server.commit_index > 0
        };
        let senders: ProcessSet =
            left.iter().filter(is_up).filter(|p| sends_snapshots(*p)).collect();
        let completed = all.messages().filter(|(_, one)| completes_log(one.message));
        let completed: ProcessSet = completed.map(|(_, one)| one.to).collect();
        let is_helped = |p: ProcessId| {
            // A server restarts with what its snapshot covers, and that can be its whole log.
            let log = &all.state_of(p).stable.log;
            let restarts_done =
                log.length() >= target && log.snapshot_position().index == log.length();
            (!is_up(&p) && restarts_done) || senders.iter().any(|leader| leader != p)
        };
        waiting.without(completed).iter().filter(|p| !is_helped(*p)).collect()
    }

    /// True if no server can be elected, advance its commit index as leader, or confirm a read.
    fn lacks_quorum(all: &dyn GlobalState<Self>) -> bool {
        let left = all.surviving();
        let is_powerless = |p: ProcessId| {
            let server = all.state_of(p).process;
            let members = server.members(all.processes());
            let supporters = left.union(senders_in_transit(all, p, is_supporting));
            let is_quorum = |others: ProcessSet| members.is_quorum(others.union(supporters));
            match &server.role {
                _ if !server.has_bug(Bug::None) => false,
                Role::Follower | Role::PreCandidate { .. } => true,
                Role::Candidate { votes, .. } => !is_quorum(*votes),
                Role::Leader { match_index, .. } => {
                    let ahead =
                        all.ids().filter(|q| match_index[q.0 as usize] > server.commit_index);
                    let may_change =
                        2 * members.current.intersection(left).len() >= members.current.len();
                    !may_change
                        && !is_quorum(ahead.collect())
                        && !is_quorum(server.leader_state.reads.confirming_servers())
                }
            }
        };
        left.iter().all(is_powerless) && !may_have_quorum(all, left)
    }

    /// True if `p` can still learn that the entry at `index` is committed: from its snapshot, a leader,
    /// or a message in flight.
    fn may_catch_up(all: &dyn GlobalState<Self>, p: ProcessId, index: u32) -> bool {
        let tells = |server: &Server| server.is_leader() && server.commit_index >= index;
        let informs = |message: &Message| match message {
            Message::AppendEntries { leader_commit, .. } => *leader_commit >= index,
            Message::InstallSnapshot { last_included, .. } => last_included.index >= index,
            _ => false,
        };
        all.state_of(p).stable.log.snapshot_position().index >= index
            || all.surviving().iter().any(|q| tells(all.state_of(q).process))
            || all.messages_to(p).any(|one| informs(one.message))
    }
}

/// True if the message can count towards a quorum of its receiver.
fn is_supporting(message: &Message) -> bool {
    matches!(
        message,
        Message::RequestVoteReply { granted: true, .. }
            | Message::AppendEntriesReply { result: AppendResult::Success(_), .. }
            | Message::ConfirmLeaderReply { .. }
    )
}

/// True if the message may leave its receiver with a fully committed log.
fn completes_log(message: &Message) -> bool {
    match message {
        Message::AppendEntries { prev_log, entries, leader_commit, .. } => {
            *leader_commit >= (prev_log.index + entries.len() as u32).max(1)
        }
        Message::InstallSnapshot { .. } => true,
        _ => false,
    }
}

/// True if the surviving servers are a majority of a configuration that one of them has or may
/// receive.
fn may_have_quorum(all: &dyn GlobalState<Server>, left: ProcessSet) -> bool {
    let n = all.processes();
    let is_quorum_for = |p: ProcessId| all.state_of(p).process.members(n).is_quorum(left);
    let initial =
        Membership::initial(all.state_of(ProcessId(0)).process.config.initial_members.min(n));
    left.iter().any(is_quorum_for)
        || initial.is_quorum(left) && all.any_may_lose_storage()
        || all.messages().any(|(_, one)| {
            one.message.carries_log() && left.contains(one.to) && is_quorum_for(one.id.from)
        })
}

/// True if a server without a quorum may still commit its whole log and replicate it as leader.
fn may_finish(all: &dyn GlobalState<Server>, p: ProcessId) -> bool {
    let server = all.state_of(p).process;
    let log = &server.disk.log;
    let members = server.members(all.processes());
    let is_done = server.commit_index > 0 && server.commit_index == log.length();
    let senders = |counts: &dyn Fn(&Message) -> bool| {
        senders_in_transit(all, p, counts).union(all.surviving())
    };
    match &server.role {
        // Votes from servers that have since crashed can elect it, but cannot commit anything that
        // it appends.
        Role::Candidate { votes, .. } => {
            let is_vote =
                |it: &Message| matches!(it, Message::RequestVoteReply { granted: true, .. });
            let appends = server.config.no_op || server.config.commands > 0;
            is_done && !appends && members.is_quorum(senders(&is_vote).union(*votes))
        }
        Role::Leader { match_index, .. } => {
            let assumes_whole_log = server.has_bug(Bug::MatchFromNow);
            let may_commit = |index: u32| {
                let acknowledges = |it: &Message| matches!(it, Message::AppendEntriesReply { result: AppendResult::Success(up_to), .. } if *up_to >= index || assumes_whole_log);
                let known = all.ids().filter(|q| match_index[q.0 as usize] >= index).collect();
                index <= server.commit_index
                    || members.is_quorum(senders(&acknowledges).union(known))
            };
            let first_own = match server.has_committed_in_term() {
                true => 0,
                false => log.first_index_of_term(server.disk.current_term),
            };
            let unless = |bug, index| if server.has_bug(bug) { 0 } else { index };
            // With half of the members left, adding or removing one server makes them a majority.
            let last_change = log.membership_changes().last().map_or(0, |(index, _)| *index);
            let may_change = 2 * members.current.intersection(all.surviving()).len()
                >= members.current.len()
                && may_commit(last_change.max(unless(Bug::MembersTooSoon, first_own)));
            let end = log.length().max(1).max(unless(Bug::CountOldTerms, first_own));
            is_done || may_change || may_commit(end)
        }
        Role::Follower | Role::PreCandidate { .. } => false,
    }
}
