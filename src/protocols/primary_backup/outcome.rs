//! The phrases for the outcome of a run of primary-backup replication.

use bivalent_engine::run::GoalText;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

pub(super) struct Store;

impl GoalText for Store {
    fn rule(&self) -> Option<Phrase> {
        Some(phrase!("Every read and write goes through the primary.", "所有读写都经过主节点。"))
    }
}
