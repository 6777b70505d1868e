//! The liveness property of a replicated log: every member eventually commits its whole log, and
//! every entry that another member has committed.

use super::broadcast::NO_QUORUM;
use bivalent_engine::check::{
    Monitor, PropertyVerdict, VerdictStatus, can_hear_from, describe_pending, with_blocking_faults,
};
use bivalent_engine::sim::{
    GlobalState, LocalState, Process, ProcessId, ProcessSet, ProcessStatus, digest_of,
};
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{phrase, say};

/// The part of a server's state that the liveness property `progress` reads.
#[derive(Clone, Copy, Debug, Hash)]
pub struct ReplicationState {
    pub commit_index: u32,
    /// The highest term or ballot of an uncommitted entry, if the log has one.
    pub uncommitted: Option<u32>,
    /// The term or ballot in which the server is leader.
    pub leads: Option<u32>,
    /// True if every new leader appends an entry, so that even empty logs wait for a commit.
    pub leaders_append: bool,
    /// The cluster members, according to this server.
    pub members: ProcessSet,
    /// A sort key: the server with the highest one has the most recent `members`.
    pub recency: (u32, u32, bool),
}

/// A server with a replicated log.
pub trait LogReplica: Process {
    /// True if an uncommitted entry is not awaited while a leader of a later ballot is running.
    const KEEPS_SUPERSEDED_ENTRIES: bool = false;

    fn replication(state: LocalState<'_, Self>) -> ReplicationState;

    /// True if this leader has proposed an entry whose commitment advances its commit index.
    fn is_committing(&self) -> bool;

    /// Returns the servers in `waiting` that can never commit their own entries and all entries up
    /// to index `target`, because no quorum is left.
    fn stuck(all: &dyn GlobalState<Self>, waiting: ProcessSet, target: u32) -> ProcessSet;

    /// True if too few servers are left for any leader to execute another entry or to answer a
    /// client, even with the replies that crashed servers have already sent.
    fn lacks_quorum(all: &dyn GlobalState<Self>) -> bool;

    /// True if server `p` may still execute the log entry at `index` although no quorum is left.
    fn may_catch_up(all: &dyn GlobalState<Self>, p: ProcessId, index: u32) -> bool;
}

/// Returns the monitor that checks that every member eventually commits its whole log.
pub fn progress_monitor<P: LogReplica>() -> Box<dyn Monitor<P>> {
    let keeps_superseded_entries = P::KEEPS_SUPERSEDED_ENTRIES;
    Box::new(Progress { servers: Vec::new(), keeps_superseded_entries })
}

/// The observed state of a server that has not crashed permanently.
#[derive(Clone, Copy, Debug, Hash)]
struct ObservedServer {
    is_down: bool,
    replication: ReplicationState,
}

fn observe<P: LogReplica>(state: LocalState<'_, P>) -> Option<ObservedServer> {
    (state.status != ProcessStatus::Stopped).then(|| ObservedServer {
        is_down: state.status.is_down(),
        replication: P::replication(state),
    })
}

/// Returns the running leader with the highest term or ballot.
pub fn current_leader<P: LogReplica>(all: &dyn GlobalState<P>) -> Option<ProcessId> {
    let leaders = all.running().filter_map(|p| Some((P::replication(all.state_of(p)).leads?, p)));
    leaders.max().map(|(_, p)| p)
}

/// Says that a cluster has no leader, and names the faults that hinder an election.
pub fn describe_missing_leader<P: Process>(all: &dyn GlobalState<P>, language: Language) -> String {
    let clause = say!(
        language,
        "there is no leader, and electing one takes a quorum",
        "现在没有领导者，而选出领导者需要多数派"
    );
    let everyone: ProcessSet = all.ids().collect();
    let is_up = |p: &ProcessId| all.state_of(*p).status == ProcessStatus::Up;
    let reach = |p: &ProcessId| all.ids().filter(|q| can_hear_from(all, *p, *q, false)).count();
    let best = all.ids().filter(is_up).max_by_key(reach).unwrap_or(ProcessId(0));
    with_blocking_faults(all, clause, best, everyone, language)
}

#[derive(Clone)]
struct Progress {
    servers: Vec<Option<ObservedServer>>,
    keeps_superseded_entries: bool,
}

impl Progress {
    /// Returns the members that have not crashed permanently.
    fn members(&self) -> impl Iterator<Item = (ProcessId, &ObservedServer)> {
        let all = self.servers.iter().flatten().map(|it| it.replication);
        let members = all.max_by_key(|it| it.recency).map_or_default(|it| it.members);
        let servers = (0..).map(ProcessId).zip(&self.servers);
        servers.filter_map(move |(p, it)| Some((p, it.as_ref().filter(|_| members.contains(p))?)))
    }

    fn running(&self) -> impl Iterator<Item = ReplicationState> {
        self.members().filter(|(_, it)| !it.is_down).map(|(_, it)| it.replication)
    }

    /// The index up to which every member must commit.
    fn target(&self) -> u32 {
        let least = self.members().any(|(_, it)| it.replication.leaders_append);
        self.running().map(|it| it.commit_index).fold(least.into(), u32::max)
    }

    fn waiting(&self) -> ProcessSet {
        let target = self.target();
        let leaders = self.running().filter_map(|it| it.leads);
        let oldest = leaders.max().filter(|_| self.keeps_superseded_entries).unwrap_or(0);
        let waits = |ObservedServer { is_down, replication }: &ObservedServer| {
            *is_down || replication.uncommitted >= Some(oldest) || replication.commit_index < target
        };
        self.members().filter(|(_, it)| waits(it)).map(|(p, _)| p).collect()
    }

    /// Describes what the waiting members lack.
    fn describe_missing<P: LogReplica>(
        &self,
        all: &dyn GlobalState<P>,
        language: Language,
    ) -> String {
        let waiting = self.waiting();
        let down: ProcessSet =
            waiting.iter().filter(|p| all.state_of(*p).status.is_down()).collect();
        let running = waiting.without(down);
        if running.is_empty() {
            let who = list(language, down.iter());
            return say!(language, "{who} must restart", "{who} 需要重启");
        }
        let Some(leader) = current_leader(all) else {
            return describe_missing_leader(all, language);
        };
        let state = |p| P::replication(all.state_of(p));
        let committed = state(leader).commit_index;
        let next = committed + 1;
        let is_behind = |p: &ProcessId| down.contains(*p) || state(*p).commit_index < committed;
        let behind: ProcessSet = waiting.iter().filter(is_behind).collect();
        let (clause, awaited) = if !waiting.contains(leader) && !behind.is_empty() {
            let who = list(language, behind.iter());
            let clause = say!(
                language,
                "{who} must catch up with the leader {leader}",
                "{who} 需要赶上领导者 {leader}"
            );
            (clause, behind)
        } else if waiting.contains(leader) && all.state_of(leader).process.is_committing() {
            let clause = say!(
                language,
                "the leader {leader} needs a quorum to commit entry {next}",
                "领导者 {leader} 需要多数派的确认才能提交条目 {next}"
            );
            (clause, all.ids().filter(|p| state(leader).members.contains(*p)).collect())
        } else {
            let clause = say!(
                language,
                "the leader {leader} has proposed nothing that would commit entry {next}",
                "领导者 {leader} 还没有提出能让条目 {next} 提交的新条目"
            );
            (clause, ProcessSet::default())
        };
        with_blocking_faults(all, clause, leader, awaited, language)
    }
}

impl<P: LogReplica> Monitor<P> for Progress {
    fn property(&self) -> (&'static str, Phrase) {
        ("progress", phrase!("liveness", "活性"))
    }

    fn on_state(&mut self, _: u32, p: ProcessId, state: LocalState<'_, P>) {
        let index = p.0 as usize;
        self.servers.resize(self.servers.len().max(index + 1), None);
        self.servers[index] = observe(state);
    }

    fn input_digest(&self, _: &[P::Output], state: LocalState<'_, P>) -> Option<u128> {
        Some(digest_of(&observe(state)))
    }

    fn is_goal_reached(&self) -> Option<bool> {
        Some(self.waiting().is_empty())
    }

    fn waiting_processes(&self) -> ProcessSet {
        self.waiting()
    }

    fn status(&self, all: &dyn GlobalState<P>) -> VerdictStatus {
        match self.waiting() {
            waiting if waiting.is_empty() => VerdictStatus::Holds,
            waiting if P::stuck(all, waiting, self.target()).is_empty() => VerdictStatus::Pending,
            _ => VerdictStatus::Impossible,
        }
    }

    fn verdict(&self, all: &dyn GlobalState<P>, language: Language) -> PropertyVerdict {
        let status = self.status(all);
        let waiting = self.waiting();
        let target = self.target();
        let why = match status {
            VerdictStatus::Holds if target == 0 => {
                say!(language, "No command is waiting to be committed.", "没有命令在等待提交。")
            }
            VerdictStatus::Holds => say!(
                language,
                "No command is waiting to be committed: every running member has committed up to entry {target}.",
                "没有命令在等待提交：每个运行中的成员都已提交到条目 {target}。"
            ),
            VerdictStatus::Impossible => {
                let who = list(language, P::stuck(all, waiting, target).iter());
                let why = NO_QUORUM.say(language);
                say!(language, "Never at {who}: {why}.", "在 {who} 上永远无法满足：{why}。")
            }
            _ => describe_pending(all, waiting, &self.describe_missing(all, language), language),
        };
        PropertyVerdict { status, why, witness: Vec::new() }
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&self.servers)
    }
}
