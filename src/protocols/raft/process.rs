//! A Raft server: its state, and the dispatch of messages, timers and inputs to their handlers.

use super::clients::{Reading, Reads};
use super::members::Change;
use super::messages::{Content, Disk, Entry, Input, Message, Notice, Reason, Timer};
use crate::access::Habit;
use crate::service::{Client, Hosts, Store};
use bivalent_engine::sim::{Context, Effects, GlobalState, Process, ProcessId, ProcessSet};

/// A seeded bug. `settings::BUGS` describes each one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    None,
    CountOldTerms,
    ForgetVote,
    ForgetTerm,
    AnswerBeforeDisk,
    LongestLogWins,
    VoteForAnybody,
    CutAlways,
    CommitUnsent,
    HeartbeatUnchecked,
    AckWholeLog,
    MatchFromNow,
    OldRepliesCount,
    CountVotes,
    VotesSurvive,
    VoteForgottenOnHeartbeat,
    RelabelledEntry,
    TimerByAnyRequest,
    PrevoteDeaf,
    RunTwice,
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
pub struct Rules {
    pub bug: Bug,
    /// True if a new leader appends a no-op entry, by which it learns what is committed.
    pub no_op: bool,
    /// The number of commands that each new leader appends.
    pub commands: u32,
    /// The minimum and maximum election timeout, in milliseconds.
    pub timeout: (u32, u32),
    /// True if a server runs a PreVote round before an election.
    pub pre_vote: bool,
    /// True if a leader steps down when no majority replies.
    pub check_quorum: bool,
    /// True if a server with a recent leader ignores RequestVote.
    pub is_loyal: bool,
    /// The way in which reads are served, or `None` if there are no clients.
    pub reads: Option<Reads>,
    pub habit: Habit,
    /// The number of applied entries after which a server takes a snapshot. 0 disables snapshots.
    pub snapshots: u32,
    /// The number of servers in the initial configuration.
    pub members: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Role {
    Follower,
    Candidate {
        votes: ProcessSet,
        /// The number of vote messages received, including duplicates. Only a seeded bug uses it.
        count: u32,
    },
    Leader {
        /// For each server, the index of the next entry to send.
        next: Vec<u32>,
        /// For each server, the highest index known to be replicated on it.
        matched: Vec<u32>,
    },
    /// The server is collecting pre-votes, and has not incremented its term.
    Asking {
        votes: ProcessSet,
    },
}

/// A leader's state for the extensions beyond figure 2.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Duty {
    /// The servers that have replied since the last CheckQuorum.
    pub heard: ProcessSet,
    /// The target of the leadership transfer in progress.
    pub successor: Option<ProcessId>,
    /// True if TimeoutNow was sent to the current target.
    pub is_told: bool,
    /// True if TimeoutNow was sent to any server in this term. It may still arrive.
    pub has_offered: bool,
    pub reading: Reading,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    pub rules: Rules,
    pub disk: Disk,
    pub role: Role,
    /// The highest index known to be committed. Entries are applied at once, so this is also
    /// `lastApplied`.
    pub commit: u32,
    /// The leader of the current term, if known.
    pub leader: Option<ProcessId>,
    /// True if a leader was heard from within the minimum election timeout. Tracked only with
    /// PreVote or leader stickiness.
    pub is_led: bool,
    pub duty: Duty,
    pub store: Store,
    pub client: Client,
}

impl Server {
    pub fn new(rules: Rules) -> Self {
        Self {
            rules,
            disk: Disk::default(),
            role: Role::Follower,
            commit: 0,
            leader: None,
            is_led: false,
            duty: Duty::default(),
            store: Store::default(),
            client: Client::default(),
        }
    }

    pub fn leads(&self) -> bool {
        matches!(self.role, Role::Leader { .. })
    }

    pub fn has(&self, bug: Bug) -> bool {
        self.rules.bug == bug
    }

    /// Returns the state to persist, given the state `before` this step. Some seeded bugs omit
    /// parts of it.
    fn written(&self, before: &Disk) -> Disk {
        let disk = self.disk.clone();
        match self.rules.bug {
            Bug::ForgetVote => Disk { voted: None, ..disk },
            Bug::ForgetTerm => Disk { term: 0, voted: None, ..disk },
            Bug::AnswerBeforeDisk => Disk { log: before.log.clone(), ..disk },
            _ => disk,
        }
    }

    /// Runs a handler, and persists any changes before the handler's messages are sent.
    fn react(
        &mut self,
        cx: Context,
        fx: &mut Effects<Self>,
        act: impl FnOnce(&mut Self, &mut Effects<Self>),
    ) {
        let before = self.disk.clone();
        self.compact(cx);
        act(self, fx);
        if self.disk != before {
            fx.persist_first(self.written(&before));
        }
    }

    /// Adopts a later term and converts to follower.
    fn adopt(&mut self, cx: Context, term: u32, fx: &mut Effects<Self>) {
        if self.has(Bug::RelabelledEntry) && self.leads() {
            let content = self.command(cx, term, 0);
            self.disk.log.push(Entry { term, content });
        }
        (self.disk.term, self.disk.voted, self.leader) = (term, None, None);
        self.follow(fx);
    }
}

impl Process for Server {
    type Message = Message;
    type Timer = Timer;
    type Stable = Disk;
    type Input = Input;
    type Output = Notice;
    type Reason = Reason;

    fn size(&self) -> bivalent_engine::sim::StateSize {
        const ENTRY_BYTES: u64 = 24;
        bivalent_engine::sim::StateSize {
            log: ENTRY_BYTES * u64::from(self.disk.log.length() - self.disk.log.start().index),
            variables: 0,
        }
    }

    fn start(&mut self, _: Context, fx: &mut Effects<Self>) {
        if self.disk != Disk::default() {
            fx.persist(self.disk.clone());
        }
        self.wait(fx);
        self.rest(fx);
    }

    fn receive(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        self.react(cx, fx, |it, fx| {
            if matches!(message, Message::RequestVote { .. })
                && it.rules.is_loyal
                && it.is_content()
            {
                return fx.ignored(Reason::Loyal);
            }
            let shown = message.term().unwrap_or(it.disk.term);
            if shown > it.disk.term {
                it.adopt(cx, shown, fx);
            }
            let is_stale = shown < it.disk.term;
            match message {
                Message::RequestVote { term, last } | Message::RequestSuccession { term, last } => {
                    it.on_request_vote(from, *term, *last, fx);
                }
                Message::Append { term, previous, entries, commit } => {
                    it.on_append(from, (*term, *previous, entries, *commit), fx);
                }
                Message::Vote { granted, .. } if !is_stale || it.has(Bug::VotesSurvive) => {
                    it.on_vote(cx, from, *granted, fx);
                }
                Message::Appended { answer, .. } if !is_stale || it.has(Bug::OldRepliesCount) => {
                    it.on_appended(cx, from, *answer, fx);
                }
                Message::PreVote { term, last } => it.on_pre_vote(from, *term, *last, fx),
                Message::PreVoted { term, granted: true } => it.on_pre_voted(cx, from, *term, fx),
                Message::PreVoted { .. } => {}
                Message::Install { term, last, snapshot } => {
                    it.on_install(from, (*term, *last, snapshot), fx);
                }
                Message::Confirm { term, round } => it.on_confirm(from, *term, *round, fx),
                Message::Confirmed { round, .. } if !is_stale => {
                    it.on_confirmed(cx, from, *round, fx)
                }
                Message::TimeoutNow { .. } if !is_stale && !it.leads() => it.stand(cx, true, fx),
                Message::Ask(request) => it.on_ask(cx, *request, fx),
                Message::Done { number, value } => it.on_done(*number, *value, fx),
                Message::Elsewhere { number, leader } => it.on_elsewhere(cx, *number, *leader, fx),
                Message::Vote { term, .. }
                | Message::Appended { term, .. }
                | Message::Confirmed { term, .. }
                | Message::TimeoutNow { term } => fx.ignored(Reason::Stale(*term)),
            }
        });
    }

    fn timer(&mut self, cx: Context, timer: Timer, fx: &mut Effects<Self>) {
        self.react(cx, fx, |it, fx| match timer {
            Timer::Election => it.lose_patience(cx, fx),
            // These bugs show only in heartbeats without entries.
            Timer::Heartbeat if it.has(Bug::HeartbeatUnchecked) || it.has(Bug::CommitUnsent) => {
                it.others(cx).iter().for_each(|p| it.send_beat(p, fx));
                it.beat(fx);
            }
            Timer::Heartbeat => it.replicate(cx, fx),
            Timer::Silence => it.is_led = false,
            Timer::Quorum => it.count_followers(cx, fx),
            Timer::Transfer => it.duty.successor = None,
            Timer::Lease => it.end_lease(cx, fx),
            Timer::Next => it.begin(cx, None, fx),
            Timer::Again => it.repeat(cx, fx),
        });
    }

    fn is_ordinary(timer: Timer) -> bool {
        timer == Timer::Next
    }

    fn needs(&self, timer: Timer) -> bool {
        timer == Timer::Again && self.client.is_refused
    }

    fn input(&mut self, cx: Context, input: &Input, fx: &mut Effects<Self>) {
        if let Input::Client(input) = input {
            return self.begin(cx, Some(*input), fx);
        }
        if !self.leads() {
            return fx.ignored(Reason::NoLeader(self.leader));
        }
        if let Some(successor) = self.duty.successor {
            return fx.ignored(Reason::Leaves(successor));
        }
        self.react(cx, fx, |it, fx| match *input {
            Input::Command(value) => it.take(cx, Content::Command(value), fx),
            Input::Transfer(to) => it.hand_over(cx, to, fx),
            Input::Add(p) => it.change(cx, Change::Add(p), fx),
            Input::Remove(p) => it.change(cx, Change::Remove(p), fx),
            Input::Replace(p) => {
                let unused = it.unused(cx);
                it.change(cx, Change::Replace(unused.unwrap_or(p), p), fx);
            }
            Input::Client(_) => {}
        });
    }

    fn interrupted(&mut self, after: &Self) {
        self.client.begun = after.client.begun;
    }

    fn rebooted(&self) -> Self {
        Self { client: self.client.rebooted(), ..Self::new(self.rules) }
    }

    fn recover(&mut self, cx: Context, disk: &Disk, fx: &mut Effects<Self>) {
        self.disk = disk.clone();
        if self.has(Bug::SameNameNewDisk) && !self.members(cx.processes).now.contains(cx.me) {
            self.disk = Disk::default();
            fx.persist(Disk::default());
        }
        self.load();
        self.wait(fx);
        // Before the crash, it may have confirmed a leader's lease, so it must not vote yet.
        self.listen(fx);
        self.rest(fx);
    }
}

/// Returns the running members whose logs allow them to vote for `candidate` in a new term.
pub fn voters(all: &dyn GlobalState<Server>, candidate: ProcessId) -> ProcessSet {
    let last = |p: ProcessId| all.slot(p).process.disk.log.last();
    let votes = |p: &ProcessId| !all.slot(*p).status.is_down() && last(candidate) >= last(*p);
    let members = all.slot(candidate).process.members(all.processes()).all();
    members.iter().filter(votes).collect()
}
