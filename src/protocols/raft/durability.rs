//! Determines which log entries can still be lost.
//!
//! An entry is lost when a server without it becomes leader and overwrites the other logs. Whether
//! that is still possible depends only on the last entries of the logs.
//!
//! **It can be lost** if a server without it could be elected: that server's log, with one more
//! entry if it is already a leader, is at least as up to date as those of a majority. If the other
//! servers crash and it starts an election, it overwrites the entry.
//!
//! **It cannot be lost** if so many servers have both the entry and a log more up to date than any
//! log without it that the remaining servers are no majority. The next leader needs a vote from one
//! of them, so its log is as up to date and contains the entry. Followers that copy that log gain
//! both, so the condition holds at every later election. The logs without the entry include those
//! that can still arise from in-flight messages, or from leaders and candidates of possibly
//! outdated terms.
//!
//! In between, the outcome depends on in-flight messages, and the result says so.

use super::log::Log;
use super::messages::{Disk, Entry, LogPosition, Message};
use super::process::{Role, Server};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, ProcessSet};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Durability {
    /// The entry can be lost: the given server lacks it, and the given set of servers would elect
    /// that server.
    CanBeLost(ProcessId, ProcessSet),
    /// Every server that can still be elected has the entry.
    Safe,
    /// An election alone cannot lose the entry, but an in-flight message may lead to one that does.
    Undetermined,
}

/// The election-related state of a server. For a server that is down, it comes from the disk.
struct Voter<'a> {
    p: ProcessId,
    disk: &'a Disk,
    is_leader: bool,
    /// True if the server leads its term, or can still be elected in it.
    may_lead: bool,
    /// The votes received in the current term, if the server is a candidate.
    votes: Option<ProcessSet>,
}

impl Voter<'_> {
    /// Returns the position of the last log entry, after one more append if `leads` is set.
    fn last_position(&self, leads: bool) -> LogPosition {
        let log = &self.disk.log;
        if leads {
            LogPosition { term: self.disk.current_term, index: log.length() + 1 }
        } else {
            log.last()
        }
    }
}

/// A snapshot of all logs and in-flight entries, shared by the queries for all entries.
pub struct ClusterLogs<'a> {
    servers: Vec<Voter<'a>>,
    /// The in-flight AppendEntries whose term the receiver would accept, as (receiver, term,
    /// previous position, entries).
    in_flight: Vec<(ProcessId, u32, LogPosition, &'a [Entry])>,
    majority: u32,
}

impl<'a> ClusterLogs<'a> {
    /// Collects the logs of all servers. Returns `None` if there are membership changes or
    /// snapshots, because the logs alone then do not determine which entries can be lost.
    pub fn new(all: &'a dyn GlobalState<Server>) -> Option<Self> {
        let voter = |p: ProcessId| {
            let LocalState { process, stable, status, .. } = all.state_of(p);
            let is_up = !status.is_down();
            let votes = match process.role {
                Role::Candidate { votes, .. } if is_up => Some(votes),
                _ => None,
            };
            let is_leader = is_up && process.is_leader();
            let disk = if is_up { &process.disk } else { stable };
            Voter { p, disk, is_leader, may_lead: is_leader, votes }
        };
        let servers: Vec<Voter<'_>> = all.surviving().iter().map(voter).collect();
        let is_plain = |it: &Voter<'_>| {
            it.disk.log.membership_changes().is_empty()
                && it.disk.log.snapshot_position().index == 0
        };
        let members = all.state_of(ProcessId(0)).process.config.initial_members;
        if !servers.iter().all(is_plain) || members < all.processes() {
            return None;
        }
        let in_flight = all.messages().filter_map(|(_, one)| match one.message {
            Message::AppendEntries { term, prev_log, entries, .. } => {
                let to =
                    servers.iter().find(|it| it.p == one.to && it.disk.current_term <= *term)?;
                Some((to.p, *term, *prev_log, &entries[..]))
            }
            _ => None,
        });
        let in_flight = in_flight.collect();
        let mut cluster = Self { servers, in_flight, majority: all.processes() / 2 + 1 };
        // A possible leader can truncate another server's log, which may then vote for a further
        // candidate.
        while let Some(position) = cluster.servers.iter().position(|it| cluster.can_win(it, all)) {
            cluster.servers[position].may_lead = true;
        }
        Some(cluster)
    }

    /// True if a candidate can still win its current term, given the votes and requests in flight.
    fn can_win(&self, candidate: &Voter<'_>, all: &dyn GlobalState<Server>) -> bool {
        let Some(votes) = candidate.votes.filter(|_| !candidate.may_lead) else { return false };
        let term = candidate.disk.current_term;
        let last = candidate.disk.log.last();
        let would = |voter: &Voter<'_>| {
            let Disk { current_term: own, voted_for, log, .. } = voter.disk;
            let is_free =
                *own < term || *own == term && voted_for.is_none_or(|it| it == candidate.p);
            is_free && (log.last() <= last || self.may_shrink(voter, last))
        };
        let coming = all.messages().filter_map(|(_, one)| match one.message {
            Message::RequestVoteReply { term: of, granted: true }
                if one.to == candidate.p && *of == term =>
            {
                Some(one.id.from)
            }
            Message::RequestVote { term: of, .. }
            | Message::RequestTransferVote { term: of, .. }
                if one.id.from == candidate.p && *of == term =>
            {
                self.servers.iter().find(|it| it.p == one.to && would(it)).map(|it| it.p)
            }
            _ => None,
        });
        coming.collect::<ProcessSet>().union(votes).len() >= self.majority
    }

    /// Returns whether `entry`, which some server has at `index`, can still be overwritten by a
    /// future leader.
    pub fn durability(&self, index: u32, entry: Entry) -> Durability {
        let (with, without): (Vec<_>, Vec<_>) =
            self.servers.iter().partition(|it| it.disk.log.get(index) == Some(entry));
        // A leader can append an entry of its term before it is replaced.
        if let Some(best) = without.iter().max_by_key(|it| it.last_position(it.is_leader)) {
            let last = best.last_position(best.is_leader);
            let votes =
                self.servers.iter().filter(|it| it.p == best.p || it.disk.log.last() <= last);
            let votes: ProcessSet = votes.map(|it| it.p).collect();
            if votes.len() >= self.majority {
                return Durability::CanBeLost(best.p, votes);
            }
        }
        let ends = without.iter().map(|it| it.last_position(it.may_lead));
        let coming = self.in_flight.iter();
        let coming = coming.filter(|(_, _, at, new)| self.may_lack(*at, new, index, entry));
        let coming = coming.map(|(_, _, previous, entries)| last_position(*previous, entries));
        let latest = ends.chain(coming).max().unwrap_or_default();
        let is_firm =
            |it: &&&Voter<'_>| it.disk.log.last() > latest && !self.may_shrink(it, latest);
        let firm = with.iter().filter(is_firm).count();
        match (self.servers.len() - firm) < self.majority as usize {
            true => Durability::Safe,
            false => Durability::Undetermined,
        }
    }

    /// True if a server that accepts these entries may then lack `entry` at `index`.
    fn may_lack(
        &self,
        mut previous: LogPosition,
        mut entries: &'a [Entry],
        index: u32,
        entry: Entry,
    ) -> bool {
        // By log matching, any log or message that contains `previous` shows what comes before it.
        while previous.index >= index {
            let mut logs = self.servers.iter().map(|it| &it.disk.log);
            if let Some(log) = logs.find(|log| log.position_at(previous.index) == previous) {
                return log.get(index) != Some(entry);
            }
            let carrier = self.in_flight.iter().find(|(_, _, before, new)| {
                entry_at(*before, new, previous.index).is_some_and(|it| it.term == previous.term)
            });
            // Without one, no server can pass the consistency check.
            let Some(carrier) = carrier else { return false };
            (previous, entries) = (carrier.2, carrier.3);
        }
        entry_at(previous, entries, index) != Some(entry)
    }

    /// True if a leader or an in-flight message whose term this server still accepts can truncate
    /// its log, so that it is no more up to date than `latest`.
    fn may_shrink(&self, server: &Voter<'_>, latest: LogPosition) -> bool {
        let Disk { current_term: own, log, .. } = server.disk;
        let leaders = self.servers.iter().filter(|it| it.may_lead && it.p != server.p);
        let leaders = leaders.map(|Voter { disk, .. }| {
            let conflicts =
                disk.log.common_prefix_end(log, 0) < disk.log.length().min(log.length());
            (disk.current_term, disk.log.last(), conflicts)
        });
        let messages = self.in_flight.iter().filter(|(to, ..)| *to == server.p);
        let messages = messages.map(|(_, term, previous, entries)| {
            let mut new = (previous.index + 1..).zip(*entries);
            let conflicts =
                new.any(|(index, entry)| log.get(index).is_some_and(|own| own != *entry));
            (*term, last_position(*previous, entries), conflicts)
        });
        let sources: Vec<_> = leaders.chain(messages).filter(|(term, ..)| term >= own).collect();
        // After one source has replaced entries, a source of a later term may conflict with the new ones.
        let replaced_in = sources.iter().filter(|(.., conflicts)| *conflicts).map(|it| it.0).min();
        sources.iter().any(|(term, last, conflicts)| {
            *last <= latest && (*conflicts || replaced_in.is_some_and(|first| first < *term))
        })
    }
}

/// Returns the position of the last of `entries`, which follow `previous`.
fn last_position(previous: LogPosition, entries: &[Entry]) -> LogPosition {
    let term = entries.last().map_or(previous.term, |last| last.term);
    LogPosition { term, index: previous.index + entries.len() as u32 }
}

/// Returns the entry for a log index among `entries`, which follow `previous`.
fn entry_at(previous: LogPosition, entries: &[Entry], index: u32) -> Option<Entry> {
    entries.get(index.checked_sub(previous.index + 1)? as usize).copied()
}

/// A range of consecutive log entries that are all safe, all at risk of being overwritten, or all
/// undetermined.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EntryRange {
    pub first: u32,
    pub last: u32,
    /// The term of the last entry.
    pub term: u32,
    pub durability: Durability,
}

/// Returns which entries can still be overwritten, grouped into ranges. Only the last `max_indices`
/// log indices are examined.
pub fn durability_ranges(
    all: &dyn GlobalState<Server>,
    max_indices: u32,
) -> Option<Vec<EntryRange>> {
    let cluster = ClusterLogs::new(all)?;
    let longest = cluster.servers.iter().map(|it| it.disk.log.length()).max()?;
    let mut found: Vec<EntryRange> = Vec::new();
    for index in longest.saturating_sub(max_indices) + 1..=longest {
        let mut entries: Vec<Entry> =
            cluster.servers.iter().filter_map(|it| it.disk.log.get(index)).collect();
        entries.sort_unstable_by_key(|entry| entry.term);
        entries.dedup();
        let before = found.len();
        for entry in entries {
            let durability = cluster.durability(index, entry);
            let term = entry.term;
            let follows = |it: &&mut EntryRange| {
                let is_same = |log: &Log| {
                    log.get(index) == Some(entry) && log.position_at(it.last).term == it.term
                };
                it.last + 1 == index
                    && it.durability == durability
                    && cluster.servers.iter().any(|it| is_same(&it.disk.log))
            };
            match found[..before].iter_mut().find(follows) {
                Some(range) => (range.last, range.term) = (index, term),
                None => found.push(EntryRange { first: index, last: index, term, durability }),
            }
        }
    }
    // If the first entry shown is safe, so are all earlier ones.
    if let Some(first) = found.first_mut().filter(|it| it.durability == Durability::Safe) {
        first.first = 1;
    }
    Some(found)
}
