//! Log compaction, from section 7 of the paper. Each server replaces applied entries with a
//! snapshot of the resulting state.

use super::log::Log;
use super::members::Members;
use super::messages::{Answer, Message, Position, Reason};
use super::process::{Bug, Server};
use crate::service::Store;
use bivalent_engine::sim::{Context, Effects, ProcessId};
use std::sync::Arc;

/// The state that results from the compacted entries. Its last included index is the log's `start`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Snapshot {
    pub store: Store,
    /// The cluster configuration at that index. `None` before the first snapshot.
    pub members: Option<Members>,
}

impl Server {
    /// Takes a snapshot if enough entries were applied since the last one.
    pub fn compact(&mut self, cx: Context) {
        let (start, often) = (self.disk.log.start().index, self.rules.snapshots);
        if often > 0 && self.commit >= start + often {
            let members = Some(self.members_at(cx.processes, self.commit));
            self.disk.snapshot = Arc::new(Snapshot { store: self.store.clone(), members });
            self.disk.log.compact(self.commit);
        }
    }

    /// Resets the state machine and the commit index from the stored snapshot.
    pub fn load(&mut self) {
        self.store = self.disk.snapshot.store.clone();
        self.commit = self.disk.log.start().index;
    }

    /// Handles InstallSnapshot, which the leader sends when it has compacted the entries that this
    /// server lacks.
    pub fn on_install(
        &mut self,
        from: ProcessId,
        (term, last, snapshot): (u32, Position, &Arc<Snapshot>),
        fx: &mut Effects<Self>,
    ) {
        let own = self.disk.term;
        if term < own {
            let answer = Answer::Conflict { term: None, first: last.index };
            fx.send(from, Message::Appended { term: own, answer });
            return fx.rejected(Reason::InTerm(own));
        }
        self.hear(from, fx);
        let log = &mut self.disk.log;
        let has_last = log.at(last.index) == last;
        if self.rules.bug == Bug::SnapshotCutsTail || last.index > self.commit {
            let is_kept = match self.rules.bug {
                Bug::SnapshotCutsTail => false,
                Bug::SnapshotKeepsConflict => log.get(last.index).is_some(),
                _ => has_last,
            };
            if is_kept {
                log.compact(last.index)
            } else {
                *log = Log::behind(last)
            }
            self.disk.snapshot = snapshot.clone();
            self.load();
        }
        fx.send(from, Message::Appended { term: own, answer: Answer::Matches(last.index) });
    }
}
