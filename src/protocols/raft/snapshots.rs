//! Log compaction, from section 7 of the paper. Each server replaces applied entries with a
//! snapshot of the resulting state.

use super::log::Log;
use super::membership::Membership;
use super::messages::{AppendResult, LogPosition, Message, Reason};
use super::process::Server;
use crate::shared::service::StateMachine;
use bivalent_engine::sim::{Context, Effects, ProcessId};
use std::sync::Arc;

/// The state machine and cluster configuration that result from the compacted log entries. The
/// log's `start` is the last included entry.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Snapshot {
    pub store: StateMachine,
    /// The cluster configuration at the snapshot's last included index. `None` before the first
    /// snapshot.
    pub members: Option<Membership>,
}

impl Server {
    /// Takes a snapshot if enough entries were applied since the last one.
    pub fn take_snapshot_if_due(&mut self, cx: Context) {
        let start = self.disk.log.snapshot_position().index;
        let interval = self.config.snapshot_interval;
        if interval > 0 && self.commit_index >= start + interval {
            let members = Some(self.members_at(cx.processes, self.commit_index));
            self.disk.snapshot = Arc::new(Snapshot { store: self.store.clone(), members });
            self.disk.log.compact(self.commit_index);
        }
    }

    /// Resets the state machine and the commit index from the stored snapshot.
    pub fn restore_snapshot(&mut self) {
        self.store = self.disk.snapshot.store.clone();
        self.commit_index = self.disk.log.snapshot_position().index;
    }

    /// Handles InstallSnapshot, which the leader sends when it has compacted the entries that this
    /// server lacks.
    pub fn on_install_snapshot(
        &mut self,
        from: ProcessId,
        (term, last_included, snapshot): (u32, LogPosition, &Arc<Snapshot>),
        fx: &mut Effects<Self>,
    ) {
        let own = self.disk.current_term;
        if term < own {
            let result = AppendResult::Conflict { term: None, first: last_included.index };
            fx.send(from, Message::AppendEntriesReply { term: own, result });
            return fx.rejected(Reason::TermTooLow(own));
        }
        self.follow_leader(from, fx);

        let bug = self.config.bug;
        let log = &mut self.disk.log;
        if last_included.index > self.commit_index || !bug.ignores_old_snapshots() {
            if bug.keeps_log_after_snapshot(log, last_included) {
                log.compact(last_included.index)
            } else {
                *log = Log::after_snapshot(last_included)
            }
            self.disk.snapshot = snapshot.clone();
            self.restore_snapshot();
        }
        let result = AppendResult::Success(last_included.index);
        fx.send(from, Message::AppendEntriesReply { term: own, result });
    }
}
