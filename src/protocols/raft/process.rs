//! A Raft server: its state, and the dispatch of messages, timers and inputs to their handlers.

use super::clients::{ReadMode, ReadState};
use super::membership::MembershipChange;
use super::messages::{Disk, Entry, EntryPayload, Input, Message, Reason, ServerOutput, Timer};
use crate::shared::access::Workload;
use crate::shared::service::{Client, ClientHost, StateMachine};
use bivalent_engine::sim::{Context, Effects, GlobalState, Process, ProcessId, ProcessSet};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Role {
    Follower,
    Candidate {
        votes: ProcessSet,
        /// The number of vote messages received, including duplicates. Only an injected bug uses it.
        count: u32,
    },
    Leader {
        /// For each server, the index of the next entry to send.
        next_index: Vec<u32>,
        /// For each server, the highest index known to be replicated on it.
        match_index: Vec<u32>,
    },
    /// The server is collecting pre-votes, and has not incremented its term.
    PreCandidate {
        votes: ProcessSet,
    },
}

/// A leader's state for CheckQuorum, leadership transfer and reads.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct LeaderState {
    /// The servers that have replied since the last CheckQuorum.
    pub recently_active: ProcessSet,
    /// The target of the leadership transfer in progress.
    pub transfer_target: Option<ProcessId>,
    /// True if TimeoutNow was sent to the target of the current leadership transfer.
    pub sent_timeout_now: bool,
    /// True if TimeoutNow was sent to any server in this term. It may still arrive.
    pub sent_any_timeout_now: bool,
    pub reads: ReadState,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    pub config: Config,
    pub disk: Disk,
    pub role: Role,
    /// The highest index known to be committed. Entries are applied at once, so this is also
    /// `lastApplied`.
    pub commit_index: u32,
    /// The leader of the current term, if known.
    pub leader: Option<ProcessId>,
    /// True if a leader was heard from within the minimum election timeout. Tracked only with
    /// PreVote or leader stickiness.
    pub heard_from_leader: bool,
    pub leader_state: LeaderState,
    pub store: StateMachine,
    pub client: Client,
}

impl Process for Server {
    type Message = Message;
    type Timer = Timer;
    type Stable = Disk;
    type Input = Input;
    type Output = ServerOutput;
    type Reason = Reason;

    fn size(&self) -> bivalent_engine::sim::StateSize {
        const ENTRY_BYTES: u64 = 24;
        bivalent_engine::sim::StateSize {
            log: ENTRY_BYTES
                * u64::from(self.disk.log.length() - self.disk.log.snapshot_position().index),
            variables: 0,
        }
    }

    fn start(&mut self, _: Context, fx: &mut Effects<Self>) {
        if self.disk != Disk::default() {
            fx.persist(self.disk.clone());
        }
        self.reset_election_timer(fx);
        self.schedule_next_operation(fx);
    }

    fn receive(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        self.with_persistence(cx, fx, |it, fx| {
            if matches!(message, Message::RequestVote { .. })
                && it.config.leader_stickiness
                && it.has_recent_leader()
            {
                return fx.ignored(Reason::LeaderStickiness);
            }
            let message_term = message.term().unwrap_or(it.disk.current_term);
            if message_term > it.disk.current_term {
                it.adopt_term(cx, message_term, fx);
            }
            let is_stale = message_term < it.disk.current_term;
            match message {
                Message::RequestVote { term, last_log }
                | Message::RequestTransferVote { term, last_log } => {
                    it.on_request_vote(from, *term, *last_log, fx);
                }
                Message::AppendEntries { term, prev_log, entries, leader_commit } => {
                    it.on_append_entries(from, (*term, *prev_log, entries, *leader_commit), fx);
                }
                Message::RequestVoteReply { granted, .. }
                    if !is_stale || it.has_bug(Bug::VotesSurvive) =>
                {
                    it.on_request_vote_reply(cx, from, *granted, fx);
                }
                Message::AppendEntriesReply { result, .. }
                    if !is_stale || it.has_bug(Bug::OldRepliesCount) =>
                {
                    it.on_append_entries_reply(cx, from, *result, fx);
                }
                Message::PreVote { term, last_log } => it.on_pre_vote(from, *term, *last_log, fx),
                Message::PreVoteReply { term, granted: true } => {
                    it.on_pre_vote_reply(cx, from, *term, fx)
                }
                Message::PreVoteReply { .. } => {}
                Message::InstallSnapshot { term, last_included: last_log, snapshot } => {
                    it.on_install_snapshot(from, (*term, *last_log, snapshot), fx);
                }
                Message::ConfirmLeader { term, round } => {
                    it.on_confirm_leader(from, *term, *round, fx)
                }
                Message::ConfirmLeaderReply { round, .. } if !is_stale => {
                    it.on_confirm_leader_reply(cx, from, *round, fx)
                }
                Message::TimeoutNow { .. } if !is_stale && !it.is_leader() => {
                    it.start_election(cx, true, fx)
                }
                Message::ClientRequest(request) => it.on_client_request(cx, *request, fx),
                Message::ClientReply { number, value } => it.on_reply(*number, *value, fx),
                Message::NotLeader { number, leader } => it.on_not_leader(cx, *number, *leader, fx),
                Message::RequestVoteReply { term, .. }
                | Message::AppendEntriesReply { term, .. }
                | Message::ConfirmLeaderReply { term, .. }
                | Message::TimeoutNow { term } => fx.ignored(Reason::StaleTerm(*term)),
            }
        });
    }

    fn timer(&mut self, cx: Context, timer: Timer, fx: &mut Effects<Self>) {
        self.with_persistence(cx, fx, |it, fx| match timer {
            Timer::Election => it.on_election_timeout(cx, fx),
            // These bugs show only in heartbeats without entries.
            Timer::Heartbeat
                if it.has_bug(Bug::HeartbeatUnchecked)
                    || it.has_bug(Bug::CommitsUncheckedEntries) =>
            {
                it.other_voters(cx).iter().for_each(|p| it.send_empty_heartbeat(p, fx));
                it.schedule_heartbeat(fx);
            }
            Timer::Heartbeat => it.replicate_to_followers(cx, fx),
            Timer::LeaderContact => it.heard_from_leader = false,
            Timer::CheckQuorum => it.check_quorum(cx, fx),
            Timer::Transfer => it.leader_state.transfer_target = None,
            Timer::Lease => it.end_lease(cx, fx),
            Timer::NextOperation => it.invoke(cx, None, fx),
            Timer::ClientRetry => it.retry(cx, fx),
        });
    }

    fn is_routine_timer(timer: Timer) -> bool {
        timer == Timer::NextOperation
    }

    fn needs_timeout(&self, timer: Timer) -> bool {
        timer == Timer::ClientRetry && self.client.is_refused
    }

    fn input(&mut self, cx: Context, input: &Input, fx: &mut Effects<Self>) {
        if let Input::Client(input) = input {
            return self.invoke(cx, Some(*input), fx);
        }
        if !self.is_leader() {
            return fx.ignored(Reason::NotLeader(self.leader));
        }
        if let Some(successor) = self.leader_state.transfer_target {
            return fx.ignored(Reason::TransferInProgress(successor));
        }
        self.with_persistence(cx, fx, |it, fx| match *input {
            Input::Command(value) => it.append_and_replicate(cx, EntryPayload::Command(value), fx),
            Input::Transfer(to) => it.transfer_leadership(cx, to, fx),
            Input::Add(p) => it.propose_membership_change(cx, MembershipChange::Add(p), fx),
            Input::Remove(p) => it.propose_membership_change(cx, MembershipChange::Remove(p), fx),
            Input::Replace(p) => {
                let unused = it.first_non_member(cx);
                it.propose_membership_change(
                    cx,
                    MembershipChange::Replace(unused.unwrap_or(p), p),
                    fx,
                );
            }
            Input::Client(_) => {}
        });
    }

    fn interrupted(&mut self, after: &Self) {
        self.client.begun = after.client.begun;
    }

    fn rebooted(&self) -> Self {
        Self { client: self.client.after_reboot(), ..Self::new(self.config) }
    }

    fn recover(&mut self, cx: Context, disk: &Disk, fx: &mut Effects<Self>) {
        self.disk = disk.clone();
        if self.has_bug(Bug::SameNameNewDisk) && !self.members(cx.processes).current.contains(cx.me)
        {
            self.disk = Disk::default();
            fx.persist(Disk::default());
        }
        self.restore_snapshot();
        self.reset_election_timer(fx);
        // Before the crash, it may have confirmed a leader's lease, so it must not vote yet.
        self.note_leader_contact(fx);
        self.schedule_next_operation(fx);
    }
}

impl Server {
    pub fn new(config: Config) -> Self {
        Self {
            config,
            disk: Disk::default(),
            role: Role::Follower,
            commit_index: 0,
            leader: None,
            heard_from_leader: false,
            leader_state: LeaderState::default(),
            store: StateMachine::default(),
            client: Client::default(),
        }
    }

    pub fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader { .. })
    }

    pub fn has_bug(&self, bug: Bug) -> bool {
        self.config.bug == bug
    }

    /// Returns the state to persist, given the state `before` this step. Some injected bugs omit
    /// parts of it.
    fn state_to_persist(&self, before: &Disk) -> Disk {
        let disk = self.disk.clone();
        match self.config.bug {
            Bug::ForgetVote => Disk { voted_for: None, ..disk },
            Bug::ForgetTerm => Disk { current_term: 0, voted_for: None, ..disk },
            Bug::AnswerBeforeDisk => Disk { log: before.log.clone(), ..disk },
            _ => disk,
        }
    }

    /// Runs a handler, and persists any changes before the handler's messages are sent.
    fn with_persistence(
        &mut self,
        cx: Context,
        fx: &mut Effects<Self>,
        handler: impl FnOnce(&mut Self, &mut Effects<Self>),
    ) {
        let before = self.disk.clone();
        self.take_snapshot_if_due(cx);
        handler(self, fx);
        if self.disk != before {
            fx.persist_first(self.state_to_persist(&before));
        }
    }

    /// Adopts a later term and converts to follower.
    fn adopt_term(&mut self, cx: Context, term: u32, fx: &mut Effects<Self>) {
        if self.has_bug(Bug::RelabelledEntry) && self.is_leader() {
            let content = self.generate_command(cx, term, 0);
            self.disk.log.push(Entry { term, content });
        }
        (self.disk.current_term, self.disk.voted_for, self.leader) = (term, None, None);
        self.become_follower(fx);
    }
}

/// A deliberate bug that can be enabled in Raft. `settings::BUGS` describes each one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    None,
    CountOldTerms,
    ForgetVote,
    ForgetTerm,
    AnswerBeforeDisk,
    LongestLogWins,
    NoLogCheckOnVote,
    AlwaysTruncate,
    CommitsUncheckedEntries,
    HeartbeatUnchecked,
    AckWholeLog,
    MatchFromNow,
    OldRepliesCount,
    CountDuplicateVotes,
    VotesSurvive,
    VoteForgottenOnHeartbeat,
    RelabelledEntry,
    TimerByAnyRequest,
    IgnoreStalePreVote,
    ExecutesTwice,
    ReadLocal,
    ReadIndexEarly,
    LeaseAfterTransfer,
    MembersTooSoon,
    MembersWhenApplied,
    SnapshotCutsTail,
    SnapshotKeepsConflict,
    SameNameNewDisk,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    pub bug: Bug,
    /// True if a new leader appends a no-op entry, by which it learns what is committed.
    pub no_op: bool,
    /// The number of commands that each new leader appends.
    pub commands: u32,
    /// The minimum and maximum election timeout, in milliseconds.
    pub election_timeout: (u32, u32),
    /// True if a server runs a PreVote round before an election.
    pub pre_vote: bool,
    /// True if a leader steps down when no majority replies.
    pub check_quorum: bool,
    /// True if a server with a recent leader ignores RequestVote.
    pub leader_stickiness: bool,
    /// The way in which reads are served, or `None` if there are no clients.
    pub read_mode: Option<ReadMode>,
    pub workload: Workload,
    /// The number of applied entries after which a server takes a snapshot. 0 disables snapshots.
    pub snapshot_interval: u32,
    /// The number of servers in the initial configuration.
    pub initial_members: u32,
}

/// Returns the running members whose logs allow them to vote for `candidate` in a new term.
pub fn possible_voters(all: &dyn GlobalState<Server>, candidate: ProcessId) -> ProcessSet {
    let last = |p: ProcessId| all.state_of(p).process.disk.log.last();
    let votes = |p: &ProcessId| !all.state_of(*p).status.is_down() && last(candidate) >= last(*p);
    let members = all.state_of(candidate).process.members(all.processes()).voters();
    members.iter().filter(votes).collect()
}
