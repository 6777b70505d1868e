//! The liveness property of a replicated log: every member commits its whole log, and all that others have committed.

use crate::broadcast::TOO_FEW;
use bivalent_engine::check::{Monitor, Status, Verdict};
use bivalent_engine::sim::{
    GlobalState, LocalState, Process, ProcessId, ProcessSet, Status as Life, digest_of,
};
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{phrase, say};

/// The part of a server's state that progress depends on.
#[derive(Clone, Copy, Debug, Hash)]
pub struct Replication {
    /// The commit index.
    pub committed: u32,
    /// True if the log has uncommitted entries.
    pub has_open_entries: bool,
    /// The cluster members, according to this server.
    pub members: ProcessSet,
    /// Orders the servers by how recent their `members` are.
    pub recency: (u32, u32, bool),
}

/// A server with a replicated log.
pub trait Replica: Process {
    fn replication(state: LocalState<'_, Self>) -> Replication;

    /// Returns the waiting servers that can never commit both their logs and the entries up to
    /// `target`, because no quorum is left.
    fn stuck(all: &dyn GlobalState<Self>, waiting: ProcessSet, target: u32) -> ProcessSet;
}

/// The monitor of the property `progress`.
pub fn monitor<P: Replica>() -> Box<dyn Monitor<P>> {
    Box::new(Progress::default())
}

/// The observed state of a server that has not crashed permanently.
#[derive(Clone, Copy, Debug, Hash)]
struct Observed {
    is_down: bool,
    replication: Replication,
}

fn observe<P: Replica>(state: LocalState<'_, P>) -> Option<Observed> {
    (state.status != Life::Stopped)
        .then(|| Observed { is_down: state.status.is_down(), replication: P::replication(state) })
}

#[derive(Clone, Default)]
struct Progress {
    servers: Vec<Option<Observed>>,
}

impl Progress {
    /// Returns the members that have not crashed permanently.
    fn members(&self) -> impl Iterator<Item = (ProcessId, &Observed)> {
        let all = self.servers.iter().flatten().map(|it| it.replication);
        let members = all.max_by_key(|it| it.recency).map(|it| it.members).unwrap_or_default();
        let servers = (0..).map(ProcessId).zip(&self.servers);
        servers.filter_map(move |(p, it)| Some((p, it.as_ref().filter(|_| members.contains(p))?)))
    }

    /// The highest commit index of a running member.
    fn target(&self) -> u32 {
        let running = self.members().filter(|(_, it)| !it.is_down);
        running.map(|(_, it)| it.replication.committed).max().unwrap_or_default()
    }

    fn waiting(&self) -> ProcessSet {
        let target = self.target().max(1);
        let waits = |Observed { is_down, replication }: &Observed| {
            *is_down || replication.has_open_entries || replication.committed < target
        };
        self.members().filter(|(_, it)| waits(it)).map(|(p, _)| p).collect()
    }
}

impl<P: Replica> Monitor<P> for Progress {
    fn name(&self) -> &'static str {
        "progress"
    }

    fn title(&self) -> Phrase {
        phrase!("progress", "进展")
    }

    fn state(&mut self, _: u32, p: ProcessId, state: LocalState<'_, P>) {
        let index = p.0 as usize;
        self.servers.resize(self.servers.len().max(index + 1), None);
        self.servers[index] = observe(state);
    }

    fn heeds(&self, _: &[P::Output], state: LocalState<'_, P>) -> Option<u128> {
        Some(digest_of(&observe(state)))
    }

    fn has_come(&self) -> Option<bool> {
        Some(self.waiting().is_empty())
    }

    fn status(&self, all: &dyn GlobalState<P>) -> Status {
        match self.waiting() {
            waiting if waiting.is_empty() => Status::Holds,
            waiting if P::stuck(all, waiting, self.target()).is_empty() => Status::Pending,
            _ => Status::Impossible,
        }
    }

    fn verdict(&self, all: &dyn GlobalState<P>, language: Language) -> Verdict {
        let (status, waiting, target) = (self.status(all), self.waiting(), self.target());
        let who = list(language, waiting.iter());
        let why = match status {
            Status::Holds if target == 0 => {
                say!(language, "No member is left to wait.", "已没有成员在等待。")
            }
            Status::Holds => say!(
                language,
                "No command is waiting to be committed: every running member has committed up to entry {target}.",
                "没有命令在等待提交：每个运行中的成员都已提交到条目 {target}。"
            ),
            Status::Impossible => {
                let who = list(language, P::stuck(all, waiting, target).iter());
                let why = TOO_FEW.say(language);
                say!(language, "Never at {who}: {why}.", "{who} 永远等不到：{why}。")
            }
            _ if all.is_quiescent() => say!(
                language,
                "Not yet at {who}, and nothing more happens by itself.",
                "{who} 还在等，而且不会再自动发生什么。"
            ),
            _ => say!(language, "Not yet at {who}.", "{who} 还在等。"),
        };
        Verdict { status, why, witness: Vec::new() }
    }

    fn memory(&self) -> u128 {
        digest_of(&self.servers)
    }

    fn boxed(&self) -> Box<dyn Monitor<P>> {
        Box::new(self.clone())
    }
}
