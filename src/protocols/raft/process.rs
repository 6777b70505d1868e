//! A Raft server: the *State* of figure 2, and the dispatch of messages, timers and inputs to the
//! rules in `elections.rs` and `replication.rs`.

use super::bugs::Bug;
use super::clients::{ReadMode, ReadState};
use super::membership::MembershipChange;
use super::messages::{Disk, EntryPayload, Input, Message, Reason, ServerOutput, Timer};
use crate::shared::access::Workload;
use crate::shared::service::{Client, ClientHost, StateMachine};
use bivalent_engine::sim::{
    Context, Digest, Effects, GlobalState, Process, ProcessId, ProcessSet, StateSize,
};
use std::hash::Hash;
use std::mem::discriminant;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Role {
    Follower,
    Candidate {
        votes: ProcessSet,
        /// The number of vote messages received, including duplicates. Only an injected bug uses it.
        count: u32,
    },
    Leader {
        /// `nextIndex`: for each server, where the next AppendEntries to it starts.
        next_index: Vec<u32>,
        /// `matchIndex`: for each server, how far its log is known to match the leader's.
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
    /// The persistent state: `currentTerm`, `votedFor` and the log.
    pub disk: Disk,
    pub role: Role,
    /// `commitIndex`: the highest index known to be committed. Entries are applied at once, so this
    /// is also `lastApplied`.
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

    fn size(&self) -> StateSize {
        const ENTRY_BYTES: u64 = 24;
        let entries = self.disk.log.length() - self.disk.log.snapshot_position().index;
        StateSize { log: ENTRY_BYTES * u64::from(entries), variables: 0 }
    }

    fn digest_message(message: &Message, digest: &mut Digest) {
        match message {
            // The digests in published links do not cover `request_term`.
            Message::ConfirmLeaderReply { term, round, .. } => {
                (discriminant(message), term, round).hash(digest);
            }
            _ => message.hash(digest),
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
        self.with_persistence(cx, fx, |it, fx| it.on_message(cx, from, message, fx));
    }

    fn timer(&mut self, cx: Context, timer: Timer, fx: &mut Effects<Self>) {
        self.with_persistence(cx, fx, |it, fx| match timer {
            Timer::Election => it.on_election_timeout(cx, fx),
            Timer::Heartbeat => it.on_heartbeat_timer(cx, fx),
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

        // All other inputs are for a leader that is not handing over its office.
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
                let new = it.first_non_member(cx).unwrap_or(p);
                it.propose_membership_change(cx, MembershipChange::Replace(new, p), fx);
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
        // Only the persistent state survives a crash. The server restarts as a follower.
        self.disk = disk.clone();
        if !self.config.bug.keeps_disk_after_removal()
            && !self.members(cx.processes).current.contains(cx.me)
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

    /// True if the server is collecting votes or pre-votes.
    pub fn is_campaigning(&self) -> bool {
        matches!(self.role, Role::Candidate { .. } | Role::PreCandidate { .. })
    }

    pub fn has_bug(&self, bug: Bug) -> bool {
        self.config.bug == bug
    }

    /// Compares a message's term with `currentTerm`, and passes the message to its handler.
    fn on_message(
        &mut self,
        cx: Context,
        from: ProcessId,
        message: &Message,
        fx: &mut Effects<Self>,
    ) {
        // Leader stickiness comes first, because even the candidate's term would depose the leader.
        let is_vote_request = matches!(message, Message::RequestVote { .. });
        if is_vote_request && self.config.leader_stickiness && self.has_recent_leader() {
            return fx.ignored(Reason::LeaderStickiness);
        }

        // All Servers: a later term in any request or reply is adopted before anything else.
        let message_term = message.term().unwrap_or(self.disk.current_term);
        if message_term > self.disk.current_term {
            self.adopt_term(cx, message_term, fx);
        }

        // A request of an earlier term is refused by its handler. A reply of an earlier term is
        // discarded here, because it answers a request from a role that this server has given up.
        let is_current = message_term == self.disk.current_term;
        let counts_vote = is_current || !self.config.bug.discards_stale_votes();
        let counts_reply = is_current || !self.config.bug.discards_stale_replies();

        match *message {
            // Figure 2.
            Message::RequestVote { term, last_log }
            | Message::RequestTransferVote { term, last_log } => {
                self.on_request_vote(from, term, last_log, fx);
            }
            Message::RequestVoteReply { granted, .. } if counts_vote => {
                self.on_request_vote_reply(cx, from, granted, fx);
            }
            Message::AppendEntries { term, prev_log, ref entries, leader_commit } => {
                self.on_append_entries(from, term, prev_log, entries, leader_commit, fx);
            }
            Message::AppendEntriesReply { result, .. } if counts_reply => {
                self.on_append_entries_reply(cx, from, result, fx);
            }

            // PreVote, leadership transfer and snapshots.
            Message::PreVote { term, last_log } => self.on_pre_vote(from, term, last_log, fx),
            Message::PreVoteReply { term, granted: true } => {
                self.on_pre_vote_reply(cx, from, term, fx);
            }
            Message::PreVoteReply { .. } => {}
            Message::TimeoutNow { .. } if is_current && !self.is_leader() => {
                self.start_election(cx, true, fx);
            }
            Message::InstallSnapshot { term, last_included, ref snapshot } => {
                self.on_install_snapshot(from, (term, last_included, snapshot), fx);
            }

            // Clients and their reads.
            Message::ClientRequest(request) => self.on_client_request(cx, request, fx),
            Message::ClientReply { number, value } => self.on_reply(number, value, fx),
            Message::NotLeader { number, leader } => self.on_not_leader(cx, number, leader, fx),
            Message::ConfirmLeader { term, round } => self.on_confirm_leader(from, term, round, fx),
            Message::ConfirmLeaderReply { request_term, round, .. } => {
                self.on_confirm_leader_reply(cx, from, request_term, round, fx);
            }

            Message::RequestVoteReply { term, .. }
            | Message::AppendEntriesReply { term, .. }
            | Message::TimeoutNow { term } => fx.ignored(Reason::StaleTerm(term)),
        }
    }

    /// Runs a handler, and writes any change of the persistent state before the handler's messages
    /// are sent. Other servers rely on a vote or an acknowledgement, so it must survive a crash.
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
            fx.persist_first(self.config.bug.state_to_persist(&before, self.disk.clone()));
        }
    }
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
