//! Log replication: figure 2's rules for AppendEntries and for advancing the commit index.

use super::messages::{
    AppendResult, Entry, EntryPayload, LogPosition, Message, Reason, ServerOutput, Timer,
};
use super::process::{Bug, Role, Server};
use bivalent_engine::check::Value;
use bivalent_engine::sim::{Context, Effects, ProcessId, ProcessSet, Time};
use std::sync::Arc;

/// AppendEntries, and the rules for all servers and for leaders.
impl Server {
    pub fn on_append_entries(
        &mut self,
        from: ProcessId,
        (term, prev_log, entries, commit): (u32, LogPosition, &[Entry], u32),
        fx: &mut Effects<Self>,
    ) {
        let own = self.disk.current_term;
        if term < own {
            let result = AppendResult::Conflict { term: None, first: prev_log.index };
            fx.send(from, Message::AppendEntriesReply { term: own, result });
            return fx.rejected(Reason::TermTooLow(own));
        }
        if self.has_bug(Bug::VoteForgottenOnHeartbeat) {
            self.disk.voted_for = None;
        }
        self.follow_leader(from, fx);
        let is_trusted = self.has_bug(Bug::HeartbeatUnchecked) && entries.is_empty();
        let log = &mut self.disk.log;
        // Entries in the snapshot are committed, so they match the leader's.
        let start = log.snapshot_position().index;
        let has_previous = prev_log.index < start || log.position_at(prev_log.index) == prev_log;
        if !has_previous && !is_trusted {
            let conflict = log.get(prev_log.index).map(|entry| entry.term);
            let first = conflict.map_or(log.length() + 1, |term| log.first_index_of_term(term));
            let is_lost = prev_log.term == term;
            let result = if is_lost {
                AppendResult::LogLost
            } else {
                AppendResult::Conflict { term: conflict, first }
            };
            fx.send(from, Message::AppendEntriesReply { term: own, result });
            if is_lost {
                fx.output(ServerOutput::Corrected);
            }
            return fx.rejected(Reason::LogMismatch(prev_log, conflict));
        }
        if self.config.bug == Bug::AlwaysTruncate {
            log.truncate(prev_log.index);
        }
        let new = (prev_log.index + 1..).zip(entries);
        for (index, entry) in new.filter(|(index, _)| *index > start) {
            match log.get(index) {
                Some(known) if known.term == entry.term => continue,
                Some(_) => log.truncate(index - 1),
                None => {}
            }
            log.push(*entry);
        }
        let known = prev_log.index + entries.len() as u32;
        let length = log.length();
        let most =
            if self.has_bug(Bug::CommitsUncheckedEntries) { length } else { known.min(length) };
        self.commit_and_apply(commit.min(most), fx);
        let matches = if self.has_bug(Bug::AckWholeLog) { length } else { known };
        fx.send(
            from,
            Message::AppendEntriesReply { term: own, result: AppendResult::Success(matches) },
        );
    }

    /// Raises the commit index to `index` and applies the new entries.
    fn commit_and_apply(&mut self, index: u32, fx: &mut Effects<Self>) {
        if index > self.commit_index {
            let log = self.disk.log.clone();
            let before = self.commit_index;
            let new = || (before + 1..=index).filter_map(|index| log.get(index));
            self.commit_index = index;
            fx.output(ServerOutput::Applied(index, new().rev().find_map(|entry| entry.command())));
            for entry in new() {
                if let EntryPayload::Request(request) = entry.content {
                    self.apply_client_request(request, fx);
                }
            }
        }
    }

    /// At the leader: appends an entry and replicates it.
    pub fn append_and_replicate(
        &mut self,
        cx: Context,
        content: EntryPayload,
        fx: &mut Effects<Self>,
    ) {
        self.disk.log.push(Entry { term: self.disk.current_term, content });
        self.replicate_to_followers(cx, fx);
    }

    /// Sends AppendEntries to all followers. For one that is up to date, it is a heartbeat.
    pub fn replicate_to_followers(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let mut last = None;
        self.other_voters(cx).iter().for_each(|p| self.send_entries_cached(p, &mut last, fx));
        self.schedule_heartbeat(fx);
        self.request_confirmations(cx, fx);
        self.advance_commit_index(cx, fx);
    }

    pub fn send_entries(&self, to: ProcessId, fx: &mut Effects<Self>) {
        self.send_entries_cached(to, &mut None, fx);
    }

    /// Sends a follower the entries from its `next_index` on, or the snapshot if those are
    /// compacted. `last_included` caches the previous follower's entries and their preceding index, because
    /// most followers need the same ones.
    fn send_entries_cached(
        &self,
        to: ProcessId,
        last_included: &mut Option<(u32, Arc<Vec<Entry>>)>,
        fx: &mut Effects<Self>,
    ) {
        let Role::Leader { next_index, .. } = &self.role else { return };
        let log = &self.disk.log;
        let index = next_index[to.0 as usize] - 1;
        let term = self.disk.current_term;
        let leader_commit = self.commit_index;
        if index < log.snapshot_position().index {
            let last_included = log.snapshot_position();
            let snapshot = self.disk.snapshot.clone();
            return fx.send(to, Message::InstallSnapshot { term, last_included, snapshot });
        }
        let same =
            last_included.take().filter(|(from, _)| *from == index).map(|(_, entries)| entries);
        let entries = same.unwrap_or_else(|| Arc::new(log.entries_after(index).collect()));
        *last_included = Some((index, entries.clone()));
        let prev_log = log.position_at(index);
        fx.send(to, Message::AppendEntries { term, prev_log, entries, leader_commit });
    }

    pub fn on_append_entries_reply(
        &mut self,
        cx: Context,
        from: ProcessId,
        result: AppendResult,
        fx: &mut Effects<Self>,
    ) {
        let assumes_whole_log = self.has_bug(Bug::MatchFromNow);
        let length = self.disk.log.length();
        let log = &self.disk.log;
        let Role::Leader { next_index, match_index } = &mut self.role else {
            return fx.ignored(Reason::NotLeader(self.leader));
        };
        if self.config.check_quorum {
            self.leader_state.recently_active.insert(from);
        }
        let follower = from.0 as usize;
        match result {
            AppendResult::Success(index) => {
                let index = if assumes_whole_log { length } else { index.min(length) };
                match_index[follower] = match_index[follower].max(index);
                next_index[follower] = next_index[follower].max(match_index[follower] + 1);
                self.try_send_timeout_now(cx, fx);
                self.advance_commit_index(cx, fx);
            }
            AppendResult::Conflict { term, first } => {
                // If the leader has entries of the conflicting term, the follower may share them.
                let own = term.map(|term| log.last_index_of_term(term));
                let has = own.filter(|index| {
                    *index > 0 && log.position_at(*index).term == term.unwrap_or(0)
                });
                let back = has.map_or(first, |index| index + 1);
                // Once an entry of this term is acknowledged, a conflict can only be a delayed
                // reply. Before that, the follower may also have lost its disk, so `next_index`
                // backs up as in figure 2.
                let acknowledged = match_index[follower];
                let may_be_lost = acknowledged >= log.snapshot_position().index
                    && log.position_at(acknowledged).term < self.disk.current_term;
                let lowest = if may_be_lost { 1 } else { acknowledged + 1 };
                next_index[follower] = back.min(next_index[follower] - 1).max(lowest);
                let is_below_match = next_index[follower] <= acknowledged;
                self.send_entries(from, fx);
                if is_below_match {
                    fx.output(ServerOutput::Corrected);
                }
            }
            AppendResult::LogLost => {
                (next_index[follower], match_index[follower]) = (1, 0);
                self.send_entries(from, fx);
            }
        }
    }

    /// Advances the commit index to the highest entry of the current term that a majority stores.
    /// Earlier entries are committed with it.
    pub fn advance_commit_index(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let Role::Leader { match_index, .. } = &self.role else { return };
        let log = &self.disk.log;
        let members = self.members(cx.processes);
        let is_known = |p: &ProcessId, index| *p == cx.me || match_index[p.0 as usize] >= index;
        let is_on_majority = |index: &u32| {
            let have: ProcessSet =
                members.voters().iter().filter(|p| is_known(p, *index)).collect();
            members.is_quorum(have)
        };
        let counts = |index: &u32| {
            self.has_bug(Bug::CountOldTerms)
                || log.position_at(*index).term == self.disk.current_term
        };
        let last = (self.commit_index + 1..=log.length())
            .rev()
            .find(|it| counts(it) && is_on_majority(it));
        if let Some(index) = last {
            self.commit_and_apply(index, fx);
            self.start_read_round(cx, fx);
            self.finish_membership_change(cx, fx);
        }
    }
}

/// Heartbeats and other helpers.
impl Server {
    pub fn schedule_heartbeat(&self, fx: &mut Effects<Self>) {
        let pause = Time::millis(u64::from(self.config.election_timeout.0 / 3).max(1));
        fx.set_timer(Timer::Heartbeat, pause, pause);
    }

    /// Returns the `nth` command that this server generates as leader of `term`. Its value differs
    /// for each server, term and `nth`.
    pub fn generate_command(&self, cx: Context, term: u32, nth: u32) -> EntryPayload {
        let before = (term - 1).wrapping_mul(self.config.commands.max(1)).wrapping_add(nth);
        EntryPayload::Command(Value(before.wrapping_mul(cx.processes).wrapping_add(cx.me.0 + 1)))
    }

    /// Sends an AppendEntries without entries, even if the follower is behind.
    pub fn send_empty_heartbeat(&self, to: ProcessId, fx: &mut Effects<Self>) {
        let Role::Leader { next_index, .. } = &self.role else { return };
        let log = &self.disk.log;
        let prev_log = match self.has_bug(Bug::HeartbeatUnchecked) {
            true => log.last(),
            false => log.position_at(next_index[to.0 as usize] - 1),
        };
        let term = self.disk.current_term;
        let leader_commit = self.commit_index;
        fx.send(
            to,
            Message::AppendEntries { term, prev_log, entries: Arc::default(), leader_commit },
        );
    }

    /// True if the leader has committed an entry of its own term, and therefore knows all committed
    /// entries.
    pub fn has_committed_in_term(&self) -> bool {
        self.disk.log.position_at(self.commit_index).term == self.disk.current_term
    }
}
