//! Leader election: the rules of figure 2 for followers and candidates, followed by the
//! dissertation's extensions: PreVote (9.6), CheckQuorum (6.2), leader stickiness (4.2.3) and
//! leadership transfer (3.10).

use super::messages::{Entry, EntryPayload, LogPosition, Message, Reason, ServerOutput, Timer};
use super::process::{Bug, LeaderState, Role, Server};
use bivalent_engine::sim::{Context, Effects, ProcessId, ProcessSet, Time};

/// RequestVote, and the rules for candidates.
impl Server {
    pub fn on_request_vote(
        &mut self,
        from: ProcessId,
        term: u32,
        last: LogPosition,
        fx: &mut Effects<Self>,
    ) {
        let own = self.disk.log.last();
        let is_up_to_date = match self.config.bug {
            Bug::LongestLogWins => last.index >= own.index,
            Bug::NoLogCheckOnVote => true,
            _ => last >= own,
        };
        let rejection = match self.disk.voted_for {
            _ if term != self.disk.current_term => Some(Reason::TermTooLow(self.disk.current_term)),
            Some(voted) if voted != from => Some(Reason::AlreadyVoted(voted)),
            _ => (!is_up_to_date).then_some(Reason::NewerLog(own)),
        };
        let granted = rejection.is_none();
        if granted {
            self.disk.voted_for = Some(from);
        }
        if granted || self.has_bug(Bug::TimerByAnyRequest) && !self.is_leader() {
            self.reset_election_timer(fx);
        }
        fx.send(from, Message::RequestVoteReply { term: self.disk.current_term, granted });
        if let Some(reason) = rejection {
            fx.rejected(reason);
        }
    }

    /// Converts to candidate and starts an election. `is_transfer` is true if the previous leader
    /// requested it with TimeoutNow.
    pub fn start_election(&mut self, cx: Context, is_transfer: bool, fx: &mut Effects<Self>) {
        let votes = match &self.role {
            Role::Candidate { votes, .. } if self.has_bug(Bug::VotesSurvive) => *votes,
            _ => ProcessSet::default(),
        };
        self.disk.current_term += 1;
        (self.disk.voted_for, self.leader) = (Some(cx.me), None);
        self.role = Role::Candidate { votes, count: 0 };
        self.reset_election_timer(fx);
        let term = self.disk.current_term;
        let last_log = self.disk.log.last();
        let request = match is_transfer {
            true => Message::RequestTransferVote { term, last_log },
            false => Message::RequestVote { term, last_log },
        };
        fx.send_all(self.other_voters(cx).iter(), &request);
        self.count_vote(cx, cx.me, fx);
    }

    pub fn on_request_vote_reply(
        &mut self,
        cx: Context,
        from: ProcessId,
        granted: bool,
        fx: &mut Effects<Self>,
    ) {
        match self.role {
            Role::Candidate { .. } if granted => self.count_vote(cx, from, fx),
            Role::Candidate { .. } => {}
            _ => fx.ignored(Reason::NotCandidate),
        }
    }

    /// Counts a vote, and converts to leader on a majority.
    fn count_vote(&mut self, cx: Context, from: ProcessId, fx: &mut Effects<Self>) {
        let counts_duplicates = self.has_bug(Bug::CountDuplicateVotes);
        let members = self.members(cx.processes);
        let Role::Candidate { votes, count } = &mut self.role else { return };
        votes.insert(from);
        *count += 1;
        let is_elected = match counts_duplicates {
            true => *count > members.current.len() / 2,
            false => members.is_quorum(*votes),
        };
        if is_elected {
            self.become_leader(cx, fx);
        }
    }

    fn become_leader(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let n = cx.processes as usize;
        let term = self.disk.current_term;
        self.role = Role::Leader {
            next_index: vec![self.disk.log.length() + 1; n],
            match_index: vec![0; n],
        };
        self.leader = Some(cx.me);
        fx.output(ServerOutput::BecameLeader(term));
        fx.cancel_timer(Timer::Election);
        if self.config.no_op {
            self.disk.log.push(Entry { term, content: EntryPayload::NoOp });
        }
        for nth in 0..self.config.commands {
            let content = self.generate_command(cx, term, nth);
            self.disk.log.push(Entry { term, content });
        }
        self.replicate_to_followers(cx, fx);
        self.start_check_quorum_period(fx);
    }
}

/// A follower's role and election timer.
impl Server {
    pub fn reset_election_timer(&self, fx: &mut Effects<Self>) {
        let (from, to) = self.config.election_timeout;
        fx.set_timer(Timer::Election, Time::millis(from.into()), Time::millis(to.into()));
    }

    /// Converts to follower in the current term.
    pub fn become_follower(&mut self, fx: &mut Effects<Self>) {
        if self.is_leader() {
            fx.cancel_timer(Timer::Heartbeat);
            self.clear_leader_state(fx);
            self.reset_election_timer(fx);
        }
        self.role = Role::Follower;
    }

    /// Records a message from the leader of the current term, and resets the election timer.
    pub fn follow_leader(&mut self, leader: ProcessId, fx: &mut Effects<Self>) {
        self.become_follower(fx);
        self.leader = Some(leader);
        self.reset_election_timer(fx);
        self.note_leader_contact(fx);
    }
}

/// Election extensions beyond figure 2 of the Raft paper: PreVote, CheckQuorum and leadership
/// transfer.
impl Server {
    /// Starts an election or a PreVote round when the election timer expires, unless this server is
    /// no longer a member.
    pub fn on_election_timeout(&mut self, cx: Context, fx: &mut Effects<Self>) {
        self.heard_from_leader = false;
        match self.may_start_election(cx) {
            true if self.config.pre_vote => self.start_pre_vote(cx, fx),
            true => self.start_election(cx, false, fx),
            false => {}
        }
    }

    /// Starts a PreVote round. The term is not incremented until a majority would grant its vote.
    fn start_pre_vote(&mut self, cx: Context, fx: &mut Effects<Self>) {
        self.role = Role::PreCandidate { votes: ProcessSet::default() };
        self.reset_election_timer(fx);
        let term = self.disk.current_term + 1;
        let last_log = self.disk.log.last();
        fx.send_all(self.other_voters(cx).iter(), &Message::PreVote { term, last_log });
        self.on_pre_vote_reply(cx, cx.me, term, fx);
    }

    pub fn on_pre_vote(
        &mut self,
        from: ProcessId,
        term: u32,
        last: LogPosition,
        fx: &mut Effects<Self>,
    ) {
        let own = self.disk.current_term;
        if term <= own && self.has_bug(Bug::IgnoreStalePreVote) {
            return fx.ignored(Reason::StaleTerm(term));
        }
        let rejection = if term <= own {
            Some(Reason::TermTooLow(own))
        } else if last < self.disk.log.last() {
            Some(Reason::NewerLog(self.disk.log.last()))
        } else {
            self.has_recent_leader().then_some(Reason::HasRecentLeader)
        };
        let granted = rejection.is_none();
        fx.send(from, Message::PreVoteReply { term: if granted { term } else { own }, granted });
        if let Some(reason) = rejection {
            fx.rejected(reason);
        }
    }

    /// Counts a granted pre-vote, if it is for this server's next term.
    pub fn on_pre_vote_reply(
        &mut self,
        cx: Context,
        from: ProcessId,
        term: u32,
        fx: &mut Effects<Self>,
    ) {
        let members = self.members(cx.processes);
        let Role::PreCandidate { votes } = &mut self.role else {
            return fx.ignored(Reason::NotCandidate);
        };
        if term != self.disk.current_term + 1 {
            if !votes.contains(from) {
                fx.output(ServerOutput::Corrected);
            }
            return fx.ignored(Reason::WrongPreVoteTerm(term));
        }
        votes.insert(from);
        if members.is_quorum(*votes) {
            self.start_election(cx, false, fx);
        }
    }

    /// True if this server is the leader, or has heard from one within the minimum election
    /// timeout.
    pub fn has_recent_leader(&self) -> bool {
        self.heard_from_leader || self.is_leader()
    }

    /// Records that a leader was just heard from. The record expires after the minimum election
    /// timeout, and is kept only with PreVote or leader stickiness.
    pub fn note_leader_contact(&mut self, fx: &mut Effects<Self>) {
        if self.config.pre_vote || self.config.leader_stickiness {
            self.heard_from_leader = true;
            let span = Time::millis(self.config.election_timeout.0.into());
            fx.set_timer(Timer::LeaderContact, span, span);
        }
    }

    fn start_check_quorum_period(&mut self, fx: &mut Effects<Self>) {
        if self.config.check_quorum && self.is_leader() {
            self.leader_state.recently_active = ProcessSet::default();
            let span = Time::millis(self.config.election_timeout.0.into());
            fx.set_timer(Timer::CheckQuorum, span, span);
        }
    }

    /// CheckQuorum: the leader steps down if no majority has replied within the minimum election
    /// timeout.
    pub fn check_quorum(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let heard = self.leader_state.recently_active.union(ProcessSet::from_iter([cx.me]));
        match self.members(cx.processes).is_quorum(heard) {
            true => self.start_check_quorum_period(fx),
            false => {
                self.leader = None;
                self.become_follower(fx);
            }
        }
    }

    /// Clears the leader-only state and timers.
    fn clear_leader_state(&mut self, fx: &mut Effects<Self>) {
        if self.leader_state != LeaderState::default() || self.config.check_quorum {
            self.leader_state = LeaderState::default();
            let timers = [Timer::CheckQuorum, Timer::Transfer, Timer::Lease];
            timers.into_iter().for_each(|timer| fx.cancel_timer(timer));
        }
    }

    /// Steps down after removal from the cluster, and starts no further election.
    pub fn step_down_after_removal(&mut self, fx: &mut Effects<Self>) {
        self.leader = None;
        self.become_follower(fx);
        fx.cancel_timer(Timer::Election);
    }

    /// Starts a leadership transfer: stops accepting commands, and sends TimeoutNow once the
    /// target's log is up to date.
    pub fn transfer_leadership(&mut self, cx: Context, to: ProcessId, fx: &mut Effects<Self>) {
        if !self.other_voters(cx).contains(to) {
            return fx.ignored(Reason::NoChange);
        }
        (self.leader_state.transfer_target, self.leader_state.sent_timeout_now) = (Some(to), false);
        let span = Time::millis(self.config.election_timeout.0.into());
        fx.set_timer(Timer::Transfer, span, span);
        self.send_entries(to, fx);
        self.try_send_timeout_now(cx, fx);
    }

    /// Sends TimeoutNow to the transfer target, if its log is up to date.
    pub fn try_send_timeout_now(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let (Role::Leader { match_index, .. }, Some(to)) =
            (&self.role, self.leader_state.transfer_target)
        else {
            return;
        };
        if match_index[to.0 as usize] == self.disk.log.length()
            && !self.leader_state.sent_timeout_now
        {
            // Followers vote for the transfer target despite a recent leader, which invalidates the
            // lease.
            (self.leader_state.sent_timeout_now, self.leader_state.sent_any_timeout_now) =
                (true, true);
            if !self.has_bug(Bug::LeaseAfterTransfer) {
                self.end_lease(cx, fx);
            }
            fx.send(to, Message::TimeoutNow { term: self.disk.current_term });
        }
    }
}
