//! Log replication: figure 2's rules for AppendEntries and for advancing the commit index.

use super::messages::{Answer, Content, Entry, Message, Notice, Position, Reason, Timer};
use super::process::{Bug, Role, Server};
use bivalent_engine::check::Value;
use bivalent_engine::sim::{Context, Effects, ProcessId, ProcessSet, Time};
use std::sync::Arc;

impl Server {
    pub fn beat(&self, fx: &mut Effects<Self>) {
        let pause = Time::millis(u64::from(self.rules.timeout.0 / 3).max(1));
        fx.set_timer(Timer::Heartbeat, pause, pause);
    }

    /// Returns a generated command that is unique to this server, term and `nth`.
    pub fn command(&self, cx: Context, term: u32, nth: u32) -> Content {
        let before = (term - 1).wrapping_mul(self.rules.commands.max(1)).wrapping_add(nth);
        Content::Command(Value(before.wrapping_mul(cx.processes).wrapping_add(cx.me.0 + 1)))
    }

    /// At the leader: appends an entry and replicates it.
    pub fn take(&mut self, cx: Context, content: Content, fx: &mut Effects<Self>) {
        self.disk.log.push(Entry { term: self.disk.term, content });
        self.replicate(cx, fx);
    }

    /// Sends AppendEntries to all followers. For one that is up to date, it is a heartbeat.
    pub fn replicate(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let mut last = None;
        self.others(cx).iter().for_each(|p| self.send_behind(p, &mut last, fx));
        self.beat(fx);
        self.ask_again(cx, fx);
        self.advance(cx, fx);
    }

    pub fn send_entries(&self, to: ProcessId, fx: &mut Effects<Self>) {
        self.send_behind(to, &mut None, fx);
    }

    /// Sends a follower the entries from its `next_index` on, or the snapshot if those are
    /// compacted. `last` caches the previous follower's entries and their preceding index, because
    /// most followers need the same ones.
    fn send_behind(
        &self,
        to: ProcessId,
        last: &mut Option<(u32, Arc<Vec<Entry>>)>,
        fx: &mut Effects<Self>,
    ) {
        let Role::Leader { next, .. } = &self.role else { return };
        let (log, index) = (&self.disk.log, next[to.0 as usize] - 1);
        let (term, commit) = (self.disk.term, self.commit);
        if index < log.start().index {
            let (last, snapshot) = (log.start(), self.disk.snapshot.clone());
            return fx.send(to, Message::Install { term, last, snapshot });
        }
        let same = last.take().filter(|(from, _)| *from == index).map(|(_, entries)| entries);
        let entries = same.unwrap_or_else(|| Arc::new(log.after(index).collect()));
        *last = Some((index, entries.clone()));
        let previous = log.at(index);
        fx.send(to, Message::Append { term, previous, entries, commit });
    }

    /// Sends an AppendEntries without entries, even if the follower is behind.
    pub fn send_beat(&self, to: ProcessId, fx: &mut Effects<Self>) {
        let Role::Leader { next, .. } = &self.role else { return };
        let log = &self.disk.log;
        let previous = match self.has(Bug::HeartbeatUnchecked) {
            true => log.last(),
            false => log.at(next[to.0 as usize] - 1),
        };
        let (term, commit) = (self.disk.term, self.commit);
        fx.send(to, Message::Append { term, previous, entries: Arc::default(), commit });
    }

    /// Advances the commit index to the highest entry of the current term that a majority stores.
    /// Earlier entries are committed with it.
    pub fn advance(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let Role::Leader { matched, .. } = &self.role else { return };
        let (log, members) = (&self.disk.log, self.members(cx.processes));
        let is_known = |p: &ProcessId, index| *p == cx.me || matched[p.0 as usize] >= index;
        let is_on_majority = |index: &u32| {
            let have: ProcessSet = members.all().iter().filter(|p| is_known(p, *index)).collect();
            members.agree(have)
        };
        let counts =
            |index: &u32| self.has(Bug::CountOldTerms) || log.at(*index).term == self.disk.term;
        let last =
            (self.commit + 1..=log.length()).rev().find(|it| counts(it) && is_on_majority(it));
        if let Some(index) = last {
            self.apply(index, fx);
            self.confirm(cx, fx);
            self.settle(cx, fx);
        }
    }

    /// True if the leader has committed an entry of its own term, and therefore knows all committed
    /// entries.
    pub fn has_committed_own(&self) -> bool {
        self.disk.log.at(self.commit).term == self.disk.term
    }

    /// Raises the commit index to `index` and applies the new entries.
    fn apply(&mut self, index: u32, fx: &mut Effects<Self>) {
        if index > self.commit {
            let (log, before) = (self.disk.log.clone(), self.commit);
            let new = || (before + 1..=index).filter_map(|index| log.get(index));
            self.commit = index;
            fx.output(Notice::Commits(index, new().rev().find_map(|entry| entry.command())));
            for entry in new() {
                if let Content::Request(request) = entry.content {
                    self.execute(request, fx);
                }
            }
        }
    }

    pub fn on_append(
        &mut self,
        from: ProcessId,
        (term, previous, entries, commit): (u32, Position, &[Entry], u32),
        fx: &mut Effects<Self>,
    ) {
        let own = self.disk.term;
        if term < own {
            let answer = Answer::Conflict { term: None, first: previous.index };
            fx.send(from, Message::Appended { term: own, answer });
            return fx.rejected(Reason::InTerm(own));
        }
        if self.has(Bug::VoteForgottenOnHeartbeat) {
            self.disk.voted = None;
        }
        self.hear(from, fx);
        let is_trusted = self.has(Bug::HeartbeatUnchecked) && entries.is_empty();
        let log = &mut self.disk.log;
        // Entries in the snapshot are committed, so they match the leader's.
        let start = log.start().index;
        let has_previous = previous.index < start || log.at(previous.index) == previous;
        if !has_previous && !is_trusted {
            let conflict = log.get(previous.index).map(|entry| entry.term);
            let first = conflict.map_or(log.length() + 1, |term| log.first_of(term));
            let is_lost = previous.term == term;
            let answer =
                if is_lost { Answer::LogLost } else { Answer::Conflict { term: conflict, first } };
            fx.send(from, Message::Appended { term: own, answer });
            if is_lost {
                fx.output(Notice::Corrected);
            }
            return fx.rejected(Reason::Lacks(previous, conflict));
        }
        if self.rules.bug == Bug::CutAlways {
            log.truncate(previous.index);
        }
        let new = (previous.index + 1..).zip(entries);
        for (index, entry) in new.filter(|(index, _)| *index > start) {
            match log.get(index) {
                Some(known) if known.term == entry.term => continue,
                Some(_) => log.truncate(index - 1),
                None => {}
            }
            log.push(*entry);
        }
        let (known, length) = (previous.index + entries.len() as u32, log.length());
        let most = if self.has(Bug::CommitUnsent) { length } else { known.min(length) };
        self.apply(commit.min(most), fx);
        let matches = if self.has(Bug::AckWholeLog) { length } else { known };
        fx.send(from, Message::Appended { term: own, answer: Answer::Matches(matches) });
    }

    pub fn on_appended(
        &mut self,
        cx: Context,
        from: ProcessId,
        answer: Answer,
        fx: &mut Effects<Self>,
    ) {
        let (is_hasty, length) = (self.has(Bug::MatchFromNow), self.disk.log.length());
        let log = &self.disk.log;
        let Role::Leader { next, matched } = &mut self.role else {
            return fx.ignored(Reason::NoLeader(self.leader));
        };
        if self.rules.check_quorum {
            self.duty.heard.insert(from);
        }
        let place = from.0 as usize;
        match answer {
            Answer::Matches(index) => {
                let index = if is_hasty { length } else { index.min(length) };
                matched[place] = matched[place].max(index);
                next[place] = next[place].max(matched[place] + 1);
                self.offer(cx, fx);
                self.advance(cx, fx);
            }
            Answer::Conflict { term, first } => {
                // If the leader has entries of the conflicting term, the follower may share them.
                let own = term.map(|term| log.last_of(term));
                let has =
                    own.filter(|index| *index > 0 && log.at(*index).term == term.unwrap_or(0));
                let back = has.map_or(first, |index| index + 1);
                // Once an entry of this term is acknowledged, a conflict can only be a delayed
                // reply. Before that, the follower may also have lost its disk, so `next_index`
                // backs up as in figure 2.
                let acknowledged = matched[place];
                let may_be_lost =
                    acknowledged >= log.start().index && log.at(acknowledged).term < self.disk.term;
                let lowest = if may_be_lost { 1 } else { acknowledged + 1 };
                next[place] = back.min(next[place] - 1).max(lowest);
                let is_below_match = next[place] <= acknowledged;
                self.send_entries(from, fx);
                if is_below_match {
                    fx.output(Notice::Corrected);
                }
            }
            Answer::LogLost => {
                (next[place], matched[place]) = (1, 0);
                self.send_entries(from, fx);
            }
        }
    }
}
