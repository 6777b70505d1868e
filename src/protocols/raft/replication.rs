//! Log replication: figure 2 of the paper, and its sections 5.3 and 5.4.2.
//!
//! The functions follow one entry: the leader sends it, a follower appends it, the leader counts
//! the replies and commits it, and every server applies it. Comments cite figure 2 by its headings:
//! *AppendEntries* for the receiver's numbered rules, and *Leaders* and *All Servers* for the rules
//! for servers.
//!
//! Each method of `self.config.bug` names a rule, which holds unless an injected bug breaks it.

use super::messages::{
    AppendResult, Entry, EntryPayload, LogPosition, Message, Reason, ServerOutput, Timer,
};
use super::process::{Role, Server};
use bivalent_engine::check::Value;
use bivalent_engine::sim::{Context, Effects, ProcessId, ProcessSet, Time};
use std::sync::Arc;

/// The entries that were last sent to a follower, with the index that precedes them. Most followers
/// need the same entries, so their messages share one copy.
type EntryCache = Option<(u32, Arc<Vec<Entry>>)>;

/// The leader sends its entries.
impl Server {
    /// Leaders: appends a client's command to the log, and replicates it. A leader never changes or
    /// removes an entry of its own log (Leader Append-Only).
    pub fn append_and_replicate(
        &mut self,
        cx: Context,
        content: EntryPayload,
        fx: &mut Effects<Self>,
    ) {
        self.disk.log.push(Entry { term: self.disk.current_term, content });
        self.replicate_to_followers(cx, fx);
    }

    /// Leaders: sends heartbeats while idle, which keep the followers from starting an election. A
    /// heartbeat is an ordinary AppendEntries, so it also resends any entries that were lost.
    pub fn on_heartbeat_timer(&mut self, cx: Context, fx: &mut Effects<Self>) {
        if self.config.bug.sends_entries_with_heartbeats() {
            self.replicate_to_followers(cx, fx);
        } else {
            self.send_empty_heartbeats(cx, fx);
        }
    }

    /// Sends AppendEntries to all followers. For one that is up to date, it has no entries.
    pub fn replicate_to_followers(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let mut cache = None;
        for follower in self.other_voters(cx).iter() {
            self.send_entries_cached(follower, &mut cache, fx);
        }
        self.schedule_heartbeat(fx);

        // Pending reads may have lost their messages too.
        self.request_confirmations(cx, fx);

        // In a cluster of one, the leader's own copy is already a majority.
        self.advance_commit_index(cx, fx);
    }

    /// Sends AppendEntries to one follower.
    pub fn send_entries(&self, follower: ProcessId, fx: &mut Effects<Self>) {
        self.send_entries_cached(follower, &mut None, fx);
    }

    /// Leaders: sends a follower the entries from its `nextIndex` on.
    fn send_entries_cached(
        &self,
        follower: ProcessId,
        cache: &mut EntryCache,
        fx: &mut Effects<Self>,
    ) {
        let Role::Leader { next_index, .. } = &self.role else { return };
        let prev_index = next_index[follower.0 as usize] - 1;
        let term = self.disk.current_term;
        let log = &self.disk.log;

        // Section 7: entries that have been compacted can be sent only as a snapshot.
        let last_included = log.snapshot_position();
        if prev_index < last_included.index {
            let snapshot = self.disk.snapshot.clone();
            return fx.send(follower, Message::InstallSnapshot { term, last_included, snapshot });
        }

        let entries = match cache.take() {
            Some((cached_index, entries)) if cached_index == prev_index => entries,
            _ => Arc::new(log.entries_after(prev_index).collect()),
        };
        *cache = Some((prev_index, Arc::clone(&entries)));

        let prev_log = log.position_at(prev_index);
        let leader_commit = self.commit_index;
        fx.send(follower, Message::AppendEntries { term, prev_log, entries, leader_commit });
    }
}

/// A follower appends them.
impl Server {
    /// Handles AppendEntries. `prev_log` is the paper's `prevLogIndex` and `prevLogTerm`.
    pub fn on_append_entries(
        &mut self,
        leader: ProcessId,
        term: u32,
        prev_log: LogPosition,
        entries: &[Entry],
        leader_commit: u32,
        fx: &mut Effects<Self>,
    ) {
        let current_term = self.disk.current_term;
        let bug = self.config.bug;

        // AppendEntries, rule 1: a leader of an earlier term is refused. It learns currentTerm from
        // the reply, and steps down.
        if term < current_term {
            let result = AppendResult::Conflict { term: None, first: prev_log.index };
            fx.send(leader, Message::AppendEntriesReply { term: current_term, result });
            return fx.rejected(Reason::TermTooLow(current_term));
        }

        // The sender leads this term, whether or not the logs match. votedFor stays as it is, or
        // this server could vote a second time in the term.
        if !bug.keeps_vote_within_term() {
            self.disk.voted_for = None;
        }
        self.follow_leader(leader, fx);

        // AppendEntries, rule 2, the consistency check: the logs must agree on the entry before the
        // new ones. By induction, they then agree on all earlier entries (Log Matching). Entries in
        // the snapshot are committed, so they match the leader's.
        let is_in_snapshot = prev_log.index < self.disk.log.snapshot_position().index;
        let logs_match = is_in_snapshot || self.disk.log.position_at(prev_log.index) == prev_log;
        if !logs_match && bug.checks_consistency(entries) {
            return self.reject_mismatch(leader, prev_log, fx);
        }

        // Rules 3 and 4: the leader's entries replace any that conflict with them.
        self.store_entries(prev_log.index, entries);

        // AppendEntries, rule 5: commitIndex follows leaderCommit, but only up to the last new
        // entry. Any later entries were not compared with the leader's, and may differ from them.
        let last_new_index = prev_log.index + entries.len() as u32;
        let log_length = self.disk.log.length();
        let commit_limit = bug.commit_limit(last_new_index, log_length);
        self.commit_and_apply(leader_commit.min(commit_limit), fx);

        // For the same reason, the reply acknowledges no later entries. The paper's reply has no
        // index, because the caller of an RPC knows which request is being answered.
        let result = AppendResult::Success(bug.acknowledged_index(last_new_index, log_length));
        fx.send(leader, Message::AppendEntriesReply { term: current_term, result });
    }

    /// Stores the leader's `entries`, which follow `prev_index`.
    fn store_entries(&mut self, prev_index: u32, entries: &[Entry]) {
        let log = &mut self.disk.log;
        let snapshot_index = log.snapshot_position().index;

        // Nothing is removed without a conflict. A delayed message may end before the log does, and
        // the leader relies on the entries that were acknowledged in the meantime.
        if !self.config.bug.truncates_only_conflicts() {
            log.truncate(prev_index);
        }

        for (index, entry) in (prev_index + 1..).zip(entries) {
            if index <= snapshot_index {
                continue;
            }

            // AppendEntries, rule 3: an entry of another term conflicts with the leader's. The
            // leader has every committed entry, so this one and all after it can be discarded.
            if let Some(existing) = log.get(index) {
                if existing.term == entry.term {
                    continue;
                }
                log.truncate(index - 1);
            }

            // AppendEntries, rule 4: the log lacks this entry, so it is appended.
            log.push(*entry);
        }
    }

    /// Rejects an AppendEntries that has failed the consistency check, with a hint of where the
    /// leader should try next.
    fn reject_mismatch(&self, leader: ProcessId, prev_log: LogPosition, fx: &mut Effects<Self>) {
        let term = self.disk.current_term;
        let log = &self.disk.log;
        let conflict_term = log.get(prev_log.index).map(|entry| entry.term);

        // A leader names an entry of its own term as `prev_log` only after this server has
        // acknowledged it. The paper assumes stable storage, and so has no such case.
        let has_lost_log = prev_log.term == term;
        if has_lost_log {
            fx.send(leader, Message::AppendEntriesReply { term, result: AppendResult::LogLost });
            fx.output(ServerOutput::Corrected); // Only marks the step in the run's digest.
            return fx.rejected(Reason::LogMismatch(prev_log, conflict_term));
        }

        // The optimization of section 5.3: with the start of the conflicting term, the leader needs
        // one attempt per term instead of one per entry.
        let first = match conflict_term {
            Some(conflict_term) => log.first_index_of_term(conflict_term),
            None => log.length() + 1,
        };
        let result = AppendResult::Conflict { term: conflict_term, first };
        fx.send(leader, Message::AppendEntriesReply { term, result });
        fx.rejected(Reason::LogMismatch(prev_log, conflict_term));
    }
}

/// The leader handles the replies.
impl Server {
    /// Handles the reply to an AppendEntries or InstallSnapshot of the current term.
    pub fn on_append_entries_reply(
        &mut self,
        cx: Context,
        follower: ProcessId,
        result: AppendResult,
        fx: &mut Effects<Self>,
    ) {
        if !self.is_leader() {
            return fx.ignored(Reason::NotLeader(self.leader));
        }
        if self.config.check_quorum {
            self.leader_state.recently_active.insert(follower);
        }

        match result {
            AppendResult::Success(index) => self.on_success(cx, follower, index, fx),
            AppendResult::Conflict { term, first } => self.on_conflict(follower, term, first, fx),
            AppendResult::LogLost => self.on_log_lost(follower, fx),
        }
    }

    /// Leaders: updates `nextIndex` and `matchIndex` after a successful AppendEntries.
    fn on_success(
        &mut self,
        cx: Context,
        follower: ProcessId,
        acknowledged: u32,
        fx: &mut Effects<Self>,
    ) {
        let Role::Leader { next_index, match_index } = &mut self.role else { return };
        let next_index = &mut next_index[follower.0 as usize];
        let match_index = &mut match_index[follower.0 as usize];

        // The reply covers only what was sent, and the log may have grown since. Replies can also
        // overtake each other, so a success never lowers either index.
        let matched = self.config.bug.matched_index(acknowledged, self.disk.log.length());
        *match_index = matched.max(*match_index);
        *next_index = (*match_index + 1).max(*next_index);

        self.try_send_timeout_now(cx, fx);
        self.advance_commit_index(cx, fx);
    }

    /// Leaders: lowers `nextIndex` and retries after a failed consistency check. The follower's
    /// entries of `conflict_term` start at `first`. Without a term, its log ends before `first`.
    fn on_conflict(
        &mut self,
        follower: ProcessId,
        conflict_term: Option<u32>,
        first: u32,
        fx: &mut Effects<Self>,
    ) {
        let Role::Leader { next_index, match_index } = &mut self.role else { return };
        let next_index = &mut next_index[follower.0 as usize];
        let match_index = match_index[follower.0 as usize];
        let log = &self.disk.log;

        // The whole conflicting term is resent, except for entries that the leader has of that term
        // too, because the follower may share them.
        let mut hint = first;
        if let Some(term) = conflict_term {
            let last = log.last_index_of_term(term);
            let has_term = last > 0 && log.position_at(last).term == term;
            if has_term {
                hint = last + 1;
            }
        }

        // Once an entry of this term is acknowledged, a conflict can only be a delayed reply, and
        // nextIndex stays above matchIndex. Before that, the follower may also have lost its disk.
        let may_have_lost_log = match_index >= log.snapshot_position().index
            && log.position_at(match_index).term < self.disk.current_term;
        let lowest = if may_have_lost_log { 1 } else { match_index + 1 };
        *next_index = hint.min(*next_index - 1).max(lowest);

        let resends_acknowledged_entries = *next_index <= match_index;
        self.send_entries(follower, fx);

        // This output is no part of Raft. It only marks the step in the run's digest.
        if resends_acknowledged_entries {
            fx.output(ServerOutput::Corrected);
        }
    }

    /// Starts over with a follower that has lost entries that it had acknowledged.
    fn on_log_lost(&mut self, follower: ProcessId, fx: &mut Effects<Self>) {
        let Role::Leader { next_index, match_index } = &mut self.role else { return };
        next_index[follower.0 as usize] = 1;
        match_index[follower.0 as usize] = 0;
        self.send_entries(follower, fx);
    }
}

/// The leader commits entries, and all servers apply them.
impl Server {
    /// Leaders: advances `commitIndex`. The followers learn it from the next AppendEntries.
    pub fn advance_commit_index(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let Some(index) = self.highest_committable_index(cx) else { return };
        self.commit_and_apply(index, fx);

        // Reads and membership changes may have been waiting for this entry.
        self.start_read_round(cx, fx);
        self.finish_membership_change(cx, fx);
    }

    /// Returns the paper's N: the highest index above `commitIndex` whose entry is of the current
    /// term and is stored on a majority.
    fn highest_committable_index(&self, cx: Context) -> Option<u32> {
        let Role::Leader { match_index, .. } = &self.role else { return None };
        let members = self.members(cx.processes);
        let log = &self.disk.log;

        for index in (self.commit_index + 1..=log.length()).rev() {
            // Section 5.4.2 and figure 8: a majority does not protect an entry of an earlier term,
            // because a server whose log ends in a later term can still be elected and overwrite
            // it. Such an entry is committed only along with one of the current term.
            let is_of_current_term = log.position_at(index).term == self.disk.current_term;
            if !is_of_current_term && self.config.bug.counts_only_current_term() {
                continue;
            }

            // The leader has the entry, and so has every follower whose matchIndex has reached it.
            let has_entry = |p: &ProcessId| *p == cx.me || match_index[p.0 as usize] >= index;
            let replicas: ProcessSet = members.voters().iter().filter(has_entry).collect();
            if members.is_quorum(replicas) {
                return Some(index);
            }
        }
        None
    }

    /// All Servers: raises `commitIndex` to `index`, and applies the newly committed entries in log
    /// order (State Machine Safety). They are applied at once, so `lastApplied` needs no variable.
    fn commit_and_apply(&mut self, index: u32, fx: &mut Effects<Self>) {
        let last_applied = self.commit_index;
        if index <= last_applied {
            return;
        }
        self.commit_index = index;

        // The copy shares the log's memory, and leaves `self` free to be changed.
        let log = self.disk.log.clone();
        let committed = (last_applied + 1..=index).filter_map(|index| log.get(index));
        let last_command = committed.clone().rev().find_map(|entry| entry.command());
        fx.output(ServerOutput::Applied(index, last_command));

        // Leaders: a client gets its reply only now, when its command can no longer be lost.
        for entry in committed {
            if let EntryPayload::Request(request) = entry.content {
                self.apply_client_request(request, fx);
            }
        }
    }
}

/// Helpers.
impl Server {
    /// True if the leader has committed an entry of its own term, and therefore knows all committed
    /// entries.
    pub fn has_committed_in_term(&self) -> bool {
        self.disk.log.position_at(self.commit_index).term == self.disk.current_term
    }

    /// Returns the `nth` command that this server generates as leader of `term`. Its value differs
    /// for each server, term and `nth`.
    pub fn generate_command(&self, cx: Context, term: u32, nth: u32) -> EntryPayload {
        let before = (term - 1).wrapping_mul(self.config.commands.max(1)).wrapping_add(nth);
        EntryPayload::Command(Value(before.wrapping_mul(cx.processes).wrapping_add(cx.me.0 + 1)))
    }

    /// Sets the heartbeat timer to a third of the minimum election timeout, so that one lost
    /// heartbeat does not cause an election.
    fn schedule_heartbeat(&self, fx: &mut Effects<Self>) {
        let interval = Time::millis(u64::from(self.config.election_timeout.0 / 3).max(1));
        fx.set_timer(Timer::Heartbeat, interval, interval);
    }

    /// Sends each follower an AppendEntries without entries, even if it is behind. Only injected
    /// bugs use this.
    fn send_empty_heartbeats(&self, cx: Context, fx: &mut Effects<Self>) {
        if let Role::Leader { next_index, .. } = &self.role {
            let term = self.disk.current_term;
            let leader_commit = self.commit_index;
            let log = &self.disk.log;

            for follower in self.other_voters(cx).iter() {
                let next_index = next_index[follower.0 as usize];
                let prev_index = self.config.bug.heartbeat_prev_index(next_index, log.length());
                let prev_log = log.position_at(prev_index);
                let entries = Arc::default();
                let heartbeat = Message::AppendEntries { term, prev_log, entries, leader_commit };
                fx.send(follower, heartbeat);
            }
        }
        self.schedule_heartbeat(fx);
    }
}
