//! Leader election: the rules of figure 2 for followers and candidates, followed by the
//! dissertation's extensions: PreVote (9.6), CheckQuorum (6.2), leader stickiness (4.2.3) and
//! leadership transfer (3.10).

use super::messages::{Content, Entry, Message, Notice, Position, Reason, Timer};
use super::process::{Bug, Duty, Role, Server};
use bivalent_engine::sim::{Context, Effects, ProcessId, ProcessSet, Time};

impl Server {
    pub fn wait(&self, fx: &mut Effects<Self>) {
        let (from, to) = self.rules.timeout;
        fx.set_timer(Timer::Election, Time::millis(from.into()), Time::millis(to.into()));
    }

    /// Converts to follower in the current term.
    pub fn follow(&mut self, fx: &mut Effects<Self>) {
        if self.leads() {
            fx.cancel_timer(Timer::Heartbeat);
            self.resign(fx);
            self.wait(fx);
        }
        self.role = Role::Follower;
    }

    /// Records a message from the leader of the current term, and resets the election timer.
    pub fn hear(&mut self, leader: ProcessId, fx: &mut Effects<Self>) {
        self.follow(fx);
        self.leader = Some(leader);
        self.wait(fx);
        self.listen(fx);
    }

    /// Converts to candidate and starts an election. `is_transfer` is true if the previous leader
    /// requested it with TimeoutNow.
    pub fn stand(&mut self, cx: Context, is_asked: bool, fx: &mut Effects<Self>) {
        let votes = match &self.role {
            Role::Candidate { votes, .. } if self.has(Bug::VotesSurvive) => *votes,
            _ => ProcessSet::default(),
        };
        self.disk.term += 1;
        (self.disk.voted, self.leader) = (Some(cx.me), None);
        self.role = Role::Candidate { votes, count: 0 };
        self.wait(fx);
        let (term, last) = (self.disk.term, self.disk.log.last());
        let request = match is_asked {
            true => Message::RequestSuccession { term, last },
            false => Message::RequestVote { term, last },
        };
        fx.send_all(self.others(cx).iter(), &request);
        self.count(cx, cx.me, fx);
    }

    /// Counts a vote, and converts to leader on a majority.
    fn count(&mut self, cx: Context, from: ProcessId, fx: &mut Effects<Self>) {
        let (is_lax, members) = (self.has(Bug::CountVotes), self.members(cx.processes));
        let Role::Candidate { votes, count } = &mut self.role else { return };
        votes.insert(from);
        *count += 1;
        let is_elected = match is_lax {
            true => *count > members.now.len() / 2,
            false => members.agree(*votes),
        };
        if is_elected {
            self.lead(cx, fx);
        }
    }

    fn lead(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let (n, term) = (cx.processes as usize, self.disk.term);
        self.role = Role::Leader { next: vec![self.disk.log.length() + 1; n], matched: vec![0; n] };
        self.leader = Some(cx.me);
        fx.output(Notice::Leads(term));
        fx.cancel_timer(Timer::Election);
        if self.rules.no_op {
            self.disk.log.push(Entry { term, content: Content::Empty });
        }
        for nth in 0..self.rules.commands {
            let content = self.command(cx, term, nth);
            self.disk.log.push(Entry { term, content });
        }
        self.replicate(cx, fx);
        self.watch_followers(fx);
    }

    pub fn on_request_vote(
        &mut self,
        from: ProcessId,
        term: u32,
        last: Position,
        fx: &mut Effects<Self>,
    ) {
        let own = self.disk.log.last();
        let is_up_to_date = match self.rules.bug {
            Bug::LongestLogWins => last.index >= own.index,
            Bug::VoteForAnybody => true,
            _ => last >= own,
        };
        let refusal = match self.disk.voted {
            _ if term != self.disk.term => Some(Reason::InTerm(self.disk.term)),
            Some(voted) if voted != from => Some(Reason::Voted(voted)),
            _ => (!is_up_to_date).then_some(Reason::NewerLog(own)),
        };
        let granted = refusal.is_none();
        if granted {
            self.disk.voted = Some(from);
        }
        if granted || self.has(Bug::TimerByAnyRequest) && !self.leads() {
            self.wait(fx);
        }
        fx.send(from, Message::Vote { term: self.disk.term, granted });
        if let Some(reason) = refusal {
            fx.rejected(reason);
        }
    }

    pub fn on_vote(&mut self, cx: Context, from: ProcessId, granted: bool, fx: &mut Effects<Self>) {
        match self.role {
            Role::Candidate { .. } if granted => self.count(cx, from, fx),
            Role::Candidate { .. } => {}
            _ => fx.ignored(Reason::NoCandidate),
        }
    }
}

/// Extensions beyond figure 2.
impl Server {
    /// Handles the election timeout.
    pub fn lose_patience(&mut self, cx: Context, fx: &mut Effects<Self>) {
        self.is_led = false;
        match self.may_stand(cx) {
            true if self.rules.pre_vote => self.sound_out(cx, fx),
            true => self.stand(cx, false, fx),
            false => {}
        }
    }

    /// Starts a PreVote round. The term is not incremented until a majority would grant its vote.
    fn sound_out(&mut self, cx: Context, fx: &mut Effects<Self>) {
        self.role = Role::Asking { votes: ProcessSet::default() };
        self.wait(fx);
        let (term, last) = (self.disk.term + 1, self.disk.log.last());
        fx.send_all(self.others(cx).iter(), &Message::PreVote { term, last });
        self.on_pre_voted(cx, cx.me, term, fx);
    }

    pub fn on_pre_vote(
        &mut self,
        from: ProcessId,
        term: u32,
        last: Position,
        fx: &mut Effects<Self>,
    ) {
        let own = self.disk.term;
        if term <= own && self.has(Bug::PrevoteDeaf) {
            return fx.ignored(Reason::Stale(term));
        }
        let refusal = if term <= own {
            Some(Reason::InTerm(own))
        } else if last < self.disk.log.last() {
            Some(Reason::NewerLog(self.disk.log.last()))
        } else {
            self.is_content().then_some(Reason::HasLeader)
        };
        let granted = refusal.is_none();
        fx.send(from, Message::PreVoted { term: if granted { term } else { own }, granted });
        if let Some(reason) = refusal {
            fx.rejected(reason);
        }
    }

    /// Counts a granted pre-vote, if it is for this server's next term.
    pub fn on_pre_voted(
        &mut self,
        cx: Context,
        from: ProcessId,
        term: u32,
        fx: &mut Effects<Self>,
    ) {
        let members = self.members(cx.processes);
        let Role::Asking { votes } = &mut self.role else { return fx.ignored(Reason::NoCandidate) };
        if term != self.disk.term + 1 {
            if !votes.contains(from) {
                fx.output(Notice::Corrected);
            }
            return fx.ignored(Reason::OtherPreVote(term));
        }
        votes.insert(from);
        if members.agree(*votes) {
            self.stand(cx, false, fx);
        }
    }

    /// True if this server is the leader, or has heard from one within the minimum election
    /// timeout.
    pub fn is_content(&self) -> bool {
        self.is_led || self.leads()
    }

    /// Records contact with a leader for the minimum election timeout, if PreVote or leader
    /// stickiness is enabled.
    pub fn listen(&mut self, fx: &mut Effects<Self>) {
        if self.rules.pre_vote || self.rules.is_loyal {
            self.is_led = true;
            let span = Time::millis(self.rules.timeout.0.into());
            fx.set_timer(Timer::Silence, span, span);
        }
    }

    fn watch_followers(&mut self, fx: &mut Effects<Self>) {
        if self.rules.check_quorum && self.leads() {
            self.duty.heard = ProcessSet::default();
            let span = Time::millis(self.rules.timeout.0.into());
            fx.set_timer(Timer::Quorum, span, span);
        }
    }

    /// CheckQuorum: the leader steps down if no majority has replied within the minimum election
    /// timeout.
    pub fn count_followers(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let heard = self.duty.heard.or(ProcessSet::from_iter([cx.me]));
        match self.members(cx.processes).agree(heard) {
            true => self.watch_followers(fx),
            false => {
                self.leader = None;
                self.follow(fx);
            }
        }
    }

    /// Clears the leader-only state and timers.
    fn resign(&mut self, fx: &mut Effects<Self>) {
        if self.duty != Duty::default() || self.rules.check_quorum {
            self.duty = Duty::default();
            let timers = [Timer::Quorum, Timer::Transfer, Timer::Lease];
            timers.into_iter().for_each(|timer| fx.cancel_timer(timer));
        }
    }

    /// Steps down after removal from the cluster, and starts no further election.
    pub fn retire(&mut self, fx: &mut Effects<Self>) {
        self.leader = None;
        self.follow(fx);
        fx.cancel_timer(Timer::Election);
    }

    /// Starts a leadership transfer: stops accepting commands, and sends TimeoutNow once the
    /// target's log is up to date.
    pub fn hand_over(&mut self, cx: Context, to: ProcessId, fx: &mut Effects<Self>) {
        if !self.others(cx).contains(to) {
            return fx.ignored(Reason::NoChange);
        }
        (self.duty.successor, self.duty.is_told) = (Some(to), false);
        let span = Time::millis(self.rules.timeout.0.into());
        fx.set_timer(Timer::Transfer, span, span);
        self.send_entries(to, fx);
        self.offer(cx, fx);
    }

    /// Sends TimeoutNow to the transfer target, if its log is up to date.
    pub fn offer(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let (Role::Leader { matched, .. }, Some(to)) = (&self.role, self.duty.successor) else {
            return;
        };
        if matched[to.0 as usize] == self.disk.log.length() && !self.duty.is_told {
            // Followers vote for the transfer target despite a recent leader, which invalidates the
            // lease.
            (self.duty.is_told, self.duty.has_offered) = (true, true);
            if !self.has(Bug::LeaseAfterTransfer) {
                self.end_lease(cx, fx);
            }
            fx.send(to, Message::TimeoutNow { term: self.disk.term });
        }
    }
}
