//! Finds the cause of a stale read in a run of primary-backup replication.

use super::process::{Bug, PRIMARY, PrimaryBackupProcess};
use crate::shared::stale_read::{Response, StaleRead};
use bivalent_engine::run::{Cause, Trace};
use bivalent_wire::words::Language;

pub fn find(run: &Trace<'_, PrimaryBackupProcess>, language: Language) -> Option<Cause> {
    let version = |response: Response| {
        let key = response.key.key_or_default();
        let mut stores = run.states.iter().map(|(.., it)| it.disk.store);
        stores.find(|it| it.get(key) == response.value).map(|it| it.version)
    };
    let stale = StaleRead::find(run, version)?;

    let (.., process) = run.states.first()?;
    // The primary's replica is stale only if it has lost its disk.
    let is_at_fault = process.config.bug == Bug::LocalReads && stale.read.process != PRIMARY;
    is_at_fault.then(|| stale.blame_own_replica(language))
}
