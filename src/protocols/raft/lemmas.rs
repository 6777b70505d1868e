//! The safety proof of Raft and its extensions, as checks for the random tester.
//!
//! The monitors in `properties.rs` check the five guarantees of figure 3. These are the steps that
//! lead to them.
//!
//! **Elections.** A server's term never decreases, and it votes once in a term. A leader has votes
//! from a quorum, so a term has at most one (Election Safety).
//!
//! **Logs.** Only the leader of a term creates entries of that term. Every log is therefore a prefix
//! of the log of the leader of its last term (Log Matching).
//!
//! **Commitment.** A leader commits an entry of its own term once a quorum has acknowledged it. A
//! server acknowledges only entries that it has, and gives one up only if it conflicts with a later
//! leader's log. Every later leader needs a vote from that quorum, and gets it only with a log that
//! is at least as up to date. It therefore has the entry (Leader Completeness). The leader counts
//! itself without a message, here and for reads, because it knows its own log and term.
//!
//! **Snapshots.** A state machine or a snapshot is the result of a committed prefix of the log
//! (State Machine Safety), so the argument above can treat a compacted log as complete.
//!
//! **Membership.** A server uses the latest configuration in its log. A leader changes it only after
//! the previous change and an entry of its own term are committed, and quorums of consecutive
//! configurations intersect. Any two quorums in the arguments above therefore intersect.
//!
//! **Reads.** A leader that has committed an entry of its term knows all earlier commits. If a
//! quorum confirms it after a read has first arrived, no later leader had committed anything by then.
//! A read that goes through the log is an entry like any other.
//!
//! **Leases.** A server that confirms a leader casts no vote for a minimum election timeout, except
//! in a transfer. It may repeat a vote that it cast before, which is of that leader's term and so
//! elects nobody else. A lease's timer is set to expire before a quorum is free to vote, and the
//! lease also ends with the first transfer. Only the step from here to linearizability assumes that
//! the timer is punctual.

use super::Raft;
use super::clients::ReadMode;
use super::membership::Membership;
use super::messages::{AppendResult, Disk, Entry, EntryPayload, LogPosition, Message, Timer};
use super::process::{Role, Server};
use crate::shared::service::{Request, StateMachine};
use crate::shared::swarm::{Checked, Lemmas, Transition, is_majority, require};
use bivalent_engine::check::Value;
use bivalent_engine::sim::{ProcessId, ProcessSet, Time};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

type Step<'a> = Transition<'a, Server>;
type Term = u32;

/// An entry, with the results of the log that ends with it.
struct Prefix {
    entry: Entry,
    members: Membership,
    store: StateMachine,
}

/// A log without compaction. Index 0 stands for the empty log.
type FullLog = Vec<Rc<Prefix>>;

#[derive(Default)]
pub struct RaftLemmas {
    n: u32,
    /// The candidate for which a server has voted in a term.
    votes: BTreeMap<(Term, ProcessId), ProcessId>,
    leaders: BTreeMap<Term, ProcessId>,
    /// The log of each term's leader. Term 0 has the empty log.
    logs: BTreeMap<Term, FullLog>,
    /// The highest index that a server has acknowledged in a term.
    acknowledged: BTreeMap<(Term, ProcessId), u32>,
    /// The last committed entry.
    committed: LogPosition,
    /// The time at which a read first reached a server, by (server, client, number).
    reads: BTreeMap<(ProcessId, ProcessId, u32), Time>,
    /// The time at which a server last confirmed the leader of a term.
    confirmed: BTreeMap<(Term, ProcessId), Time>,
    /// The time until which a server must not vote, because a lease may rely on it.
    bound_until: BTreeMap<ProcessId, Time>,
    /// The deadline with which a lease's timer was set, by (server, number of the timer). A change
    /// of the schedule moves the timer itself if it is overdue.
    lease_ends: BTreeMap<(ProcessId, u32), Time>,
    /// The terms whose leaders have sent TimeoutNow.
    transferred: BTreeSet<Term>,
}

impl Lemmas for RaftLemmas {
    type Process = Server;
    type Protocol = Raft;

    fn new(server: &Server, n: u32) -> Self {
        let empty = Prefix {
            entry: Entry { term: 0, content: EntryPayload::NoOp },
            members: Membership::initial(server.config.initial_members.min(n)),
            store: StateMachine::default(),
        };
        Self { n, logs: BTreeMap::from([(0, vec![Rc::new(empty)])]), ..Self::default() }
    }

    fn must_remember(server: &Server) -> Disk {
        server.disk.clone()
    }

    fn is_waiting(server: &Server) -> bool {
        server.client.operation.is_some()
    }

    fn check(&mut self, step: &Step<'_>) -> Checked {
        self.check_votes(step)?;
        self.check_election(step)?;
        self.check_new_entries(step)?;
        self.check_log(step)?;
        self.check_acknowledgements(step)?;
        self.check_commitment(step)?;
        self.check_state(step.after())?;
        self.check_clients(step)
    }
}

/// Elections.
impl RaftLemmas {
    fn check_votes(&mut self, step: &Step<'_>) -> Checked {
        let (before, after) = (&step.before.process.disk, &step.after().disk);
        require(after.current_term >= before.current_term, "a server's term never decreases")?;

        if after.voted_for == Some(step.me) {
            self.record_vote(step, step.me)?;
        }

        for (candidate, message) in step.sent {
            if let Message::RequestVoteReply { granted: true, .. } = message {
                let Some(
                    Message::RequestVote { term, last_log }
                    | Message::RequestTransferVote { term, last_log },
                ) = step.received
                else {
                    return Err("a vote answers a request");
                };
                require(*term == after.current_term, "a server votes only in its current term")?;

                let own = before.log.last();
                let is_up_to_date = (last_log.term, last_log.index) >= (own.term, own.index);
                require(
                    is_up_to_date,
                    "a voter's log is not more up to date than its candidate's",
                )?;
                self.record_vote(step, *candidate)?;
            }
        }
        Ok(())
    }

    fn record_vote(&mut self, step: &Step<'_>, candidate: ProcessId) -> Checked {
        match self.votes.insert((step.after().disk.current_term, step.me), candidate) {
            Some(earlier) => require(earlier == candidate, "a server votes once in a term"),
            None => self.check_vote_respects_leases(step),
        }
    }

    fn check_election(&mut self, step: &Step<'_>) -> Checked {
        let term = step.after().disk.current_term;
        let voters = self.servers(|p| self.votes.get(&(term, p)) == Some(&step.me));

        if let Role::Candidate { votes, .. } = step.after().role {
            let are_real = votes.without(voters).is_empty();
            return require(are_real, "a candidate counts only votes of its term");
        }

        // A server that is a quorum by itself can win and step down within one step.
        let has_led = step.after().is_leader() || step.after().disk.log.last().term == term;
        if !has_led || self.logs.contains_key(&term) {
            let is_usurper = step.after().is_leader() && self.leaders[&term] != step.me;
            return require(!is_usurper, "a term has at most one leader");
        }

        let log = self.full_log(step.before.process.disk.log.last())?.to_vec();
        let is_elected = is_quorum(voters, log[log.len() - 1].members);
        require(is_elected, "a leader has the votes of a quorum of its configuration")?;
        self.leaders.insert(term, step.me);
        self.logs.insert(term, log);
        Ok(())
    }
}

/// Logs and membership changes.
impl RaftLemmas {
    /// Adds the entries that a leader has appended to the log of its term.
    fn check_new_entries(&mut self, step: &Step<'_>) -> Checked {
        let Disk { current_term: term, log, .. } = &step.after().disk;
        if self.leaders.get(term) != Some(&step.me) {
            return Ok(());
        }

        for index in self.logs[term].len() as u32..=log.length() {
            let entry = log.get(index).filter(|entry| entry.term == *term);
            let entry = entry.ok_or("a leader appends only entries of its own term")?;

            let previous = &self.logs[term][index as usize - 1];
            let mut next =
                Prefix { entry, members: previous.members, store: previous.store.clone() };
            match entry.content {
                EntryPayload::Request(request) => _ = next.store.execute(request, false),
                EntryPayload::Change(change) => {
                    next.members = next.members.with_change(change);
                    self.check_membership_change(step, next.members)?;
                }
                EntryPayload::NoOp | EntryPayload::Command(_) => {}
            }
            self.logs.entry(*term).or_default().push(Rc::new(next));
        }
        Ok(())
    }

    fn check_membership_change(&self, step: &Step<'_>, new: Membership) -> Checked {
        let leader = step.after();
        let log = &self.logs[&leader.disk.current_term];
        let (old, all) = (log[log.len() - 1].members, ProcessSet::from_count(self.n));

        // What the leader has committed in this step counts only if the old members sufficed for it.
        let was_committed = |index: &u32| {
            *index <= self.committed.index || is_quorum(self.holders(step, *index), old)
        };
        let claimed = leader.commit_index.min(log.len() as u32 - 1);
        let committed = (0..=claimed).rfind(was_committed).unwrap_or_default() as usize;
        require(
            log[committed].entry.term == leader.disk.current_term,
            "a leader changes the membership only after committing an entry of its term",
        )?;

        let is_change = |it: &Rc<Prefix>| matches!(it.entry.content, EntryPayload::Change(_));
        require(
            !log[committed + 1..].iter().any(is_change),
            "a membership change begins only after the previous one is committed",
        )?;

        let mut subsets = (0..1u32 << self.n).map(|bits| self.servers(|p| bits >> p.0 & 1 == 1));
        require(
            !subsets.any(|some| is_quorum(some, old) && is_quorum(all.without(some), new)),
            "quorums of consecutive configurations intersect",
        )
    }

    fn check_log(&self, step: &Step<'_>) -> Checked {
        let (before, after) = (&step.before.process.disk.log, &step.after().disk.log);
        if before.ptr_eq(after) {
            return Ok(());
        }

        let (old, new) = (self.full_log(before.last())?, self.full_log(after.last())?);
        let start = after.snapshot_position();
        let expected = new[start.index as usize + 1..].iter().map(|it| it.entry);
        require(
            new[start.index as usize].entry.term == start.term
                && after.entries_after(start.index).eq(expected),
            "a log is a prefix of the log of the leader of its last term",
        )?;

        let kept = old.iter().zip(new).take_while(|(a, b)| Rc::ptr_eq(a, b)).count();
        let Some(removed) = old.get(kept) else { return Ok(()) };
        let leaders_log = self.logs.get(&step.after().disk.current_term);
        require(
            leaders_log.and_then(|it| it.get(kept)).is_some_and(|it| !Rc::ptr_eq(it, removed)),
            "a server removes an entry only if it conflicts with its leader's log",
        )
    }

    /// Returns the only log that can end at this position.
    fn full_log(&self, last: LogPosition) -> Result<&[Rc<Prefix>], &'static str> {
        let log = self.logs.get(&last.term).and_then(|it| it.get(..=last.index as usize));
        log.filter(|it| it[last.index as usize].entry.term == last.term)
            .ok_or("every entry was created by the leader of its term")
    }

    /// True if the log that ends at `last` has the same entry at `index` as the one that ends at
    /// `other`, and so the same earlier entries.
    fn agree_at(&self, index: u32, last: LogPosition, other: LogPosition) -> bool {
        let at = |last| self.full_log(last).ok()?.get(index as usize);
        at(last).zip(at(other)).is_some_and(|(a, b)| Rc::ptr_eq(a, b))
    }
}

/// Commitment and snapshots.
impl RaftLemmas {
    fn check_acknowledgements(&mut self, step: &Step<'_>) -> Checked {
        let server = step.after();
        for (_, message) in step.sent {
            if let Message::AppendEntriesReply { term, result: AppendResult::Success(index) } =
                *message
            {
                let log = self.logs.get(&term).ok_or("only a leader gets an acknowledgement")?;
                let last = LogPosition {
                    term: log[log.len() - 1].entry.term,
                    index: log.len() as u32 - 1,
                };
                require(
                    term == server.disk.current_term
                        && self.agree_at(index, server.disk.log.last(), last),
                    "a server acknowledges only entries that it shares with its leader",
                )?;

                let highest = self.acknowledged.entry((term, step.me)).or_default();
                *highest = index.max(*highest);
            }
        }

        let Role::Leader { match_index, .. } = &server.role else { return Ok(()) };
        let term = server.disk.current_term;
        let inflated = self.servers(|p| match_index[p.0 as usize] > self.acknowledged(term, p));
        require(inflated.is_empty(), "matchIndex counts only acknowledgements of the leader's term")
    }

    fn acknowledged(&self, term: Term, p: ProcessId) -> u32 {
        self.acknowledged.get(&(term, p)).copied().unwrap_or_default()
    }

    /// Returns the leader that takes the step, and those who have acknowledged its entry at `index`.
    fn holders(&self, step: &Step<'_>, index: u32) -> ProcessSet {
        let term = step.after().disk.current_term;
        self.servers(|p| p == step.me || self.acknowledged(term, p) >= index)
    }

    fn check_commitment(&mut self, step: &Step<'_>) -> Checked {
        let Server { disk, commit_index: index, .. } = step.after();
        let (term, index) = (disk.current_term, *index);

        if index > self.committed.index {
            require(self.leaders.get(&term) == Some(&step.me), "only a leader commits an entry")?;
            require(
                disk.log.position_at(index).term == term,
                "a leader commits only up to an entry of its own term",
            )?;

            require(
                self.is_quorum_in(step, self.holders(step, index)),
                "a quorum has acknowledged a committed entry",
            )?;

            let earlier = std::mem::replace(&mut self.committed, LogPosition { term, index });
            let extends = self.agree_at(earlier.index, earlier, self.committed);
            require(extends, "a leader has every entry that was committed before")?;
        }

        require(
            self.agree_at(index, disk.log.last(), self.committed),
            "a server applies only committed entries",
        )
    }

    fn check_state(&self, server: &Server) -> Checked {
        let log = self.full_log(server.disk.log.last())?;
        require(
            server.members(self.n) == log[log.len() - 1].members,
            "a server uses the latest configuration in its log",
        )?;
        require(
            server.store == log[server.commit_index as usize].store,
            "a server's state results from the entries that it has applied",
        )?;

        let index = server.disk.log.snapshot_position().index;
        let (snapshot, expected) = (&server.disk.snapshot, &log[index as usize]);
        require(
            index <= server.commit_index
                && snapshot.store == expected.store
                && snapshot.members.unwrap_or(log[0].members) == expected.members,
            "a snapshot has the state and configuration of the committed entries that it replaces",
        )
    }
}

/// Reads and leases.
impl RaftLemmas {
    fn check_clients(&mut self, step: &Step<'_>) -> Checked {
        let server = step.after();
        let term = server.disk.current_term;

        if let Some(Message::ClientRequest(Request { client, number, writes: None })) =
            step.received
            && server.config.read_mode != Some(ReadMode::Log)
        {
            self.reads.entry((step.me, *client, *number)).or_insert(step.now);
        }

        let timers = &step.all.state_of(step.me).timers;
        if let Some(lease) = timers.iter().find(|it| it.timer == Timer::Lease) {
            self.lease_ends.entry((step.me, lease.nth)).or_insert(lease.due);
        }

        for (to, message) in step.sent {
            match *message {
                Message::ConfirmLeaderReply { request_term, .. } if request_term == term => {
                    self.confirmed.insert((term, step.me), step.now);
                    self.bound_until.insert(step.me, step.now + minimum_timeout(server));
                }
                Message::TimeoutNow { .. } => _ = self.transferred.insert(term),
                Message::ClientReply { number, value } => {
                    self.check_reply(step, *to, number, value)?
                }
                _ => {}
            }
        }
        Ok(())
    }

    fn check_reply(
        &self,
        step: &Step<'_>,
        client: ProcessId,
        number: u32,
        value: Value,
    ) -> Checked {
        let server = step.after();
        let term = server.disk.current_term;
        let Some(&arrival) = self.reads.get(&(step.me, client, number)) else {
            let is_applied = server.store.has_executed(Request { client, number, writes: None });
            return require(is_applied, "a request in the log is answered only once it is applied");
        };

        require(
            server.disk.log.position_at(server.commit_index).term == term,
            "a leader serves reads only after committing an entry of its term",
        )?;
        require(value == server.store.value, "a read returns the leader's current state")?;

        let has_confirmed_since = |time: Time| {
            let is_recent = |p| self.confirmed.get(&(term, p)).is_some_and(|it| *it >= time);
            self.is_quorum_in(step, self.servers(|p| p == step.me || is_recent(p)))
        };
        if has_confirmed_since(arrival) {
            return Ok(());
        }

        let lease = step.before.timers.iter().find(|it| it.timer == Timer::Lease);
        let lease = lease.ok_or("a quorum confirms the leader after a read has arrived")?;
        require(!self.transferred.contains(&term), "a leader has no lease after a transfer")?;

        let end = self.lease_ends[&(step.me, lease.nth)];
        require(
            has_confirmed_since(end.since(minimum_timeout(server))),
            "a lease ends within a minimum election timeout of a quorum's confirmations",
        )
    }

    fn check_vote_respects_leases(&self, step: &Step<'_>) -> Checked {
        let has_leases = step.after().config.read_mode == Some(ReadMode::Lease);
        let is_transfer = matches!(
            step.received,
            Some(Message::TimeoutNow { .. } | Message::RequestTransferVote { .. })
        );
        require(
            !has_leases || is_transfer || self.bound_until.get(&step.me) <= Some(&step.now),
            "a server casts no vote within a minimum election timeout of confirming a leader",
        )
    }
}

/// Quorums.
impl RaftLemmas {
    fn servers(&self, filter: impl Fn(ProcessId) -> bool) -> ProcessSet {
        (0..self.n).map(ProcessId).filter(|p| filter(*p)).collect()
    }

    /// True if `some` is a quorum of the latest configuration of the server that takes the step.
    fn is_quorum_in(&self, step: &Step<'_>, some: ProcessSet) -> bool {
        let log = self.full_log(step.after().disk.log.last()).unwrap_or_default();
        log.last().is_some_and(|it| is_quorum(some, it.members))
    }
}

/// True if `some` is a majority of the members and, during joint consensus, of the old members.
fn is_quorum(some: ProcessSet, members: Membership) -> bool {
    [members.current].into_iter().chain(members.old).all(|all| is_majority(some, all))
}

fn minimum_timeout(server: &Server) -> Time {
    Time::millis(server.config.election_timeout.0.into())
}
