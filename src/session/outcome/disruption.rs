//! Finds a process whose timeouts depose leaders, because it is slow or receives nothing.

use crate::run::{Cursor, Tenure};
use bivalent_engine::check::link_works;
use bivalent_engine::run::{Epoch, Purpose};
use bivalent_engine::sim::{ProcessId, ProcessSet};
use std::collections::BTreeMap;

#[derive(Clone, Copy)]
pub(crate) struct Disruption {
    pub process: ProcessId,
    /// True if the process can send but not receive. Otherwise it is slow.
    pub is_deaf: bool,
    /// The number of times that a leader steps down for a term or ballot which the process began.
    pub count: u32,
    /// The step in which that happens first.
    pub step: u32,
}

impl Disruption {
    /// Follows a run from `start` to `end`, and returns the process that deposes most leaders.
    pub fn find(start: &Cursor, end: &Cursor) -> Option<Self> {
        if end.goal.purpose != Purpose::Log {
            return None;
        }
        let deaf = deaf_processes(end);
        let suspects = end.slow().union(deaf);
        if suspects.is_empty() {
            return None;
        }

        let mut now = start.following(end);
        let mut founders: BTreeMap<Epoch, Option<ProcessId>> = BTreeMap::new();
        let mut found: BTreeMap<ProcessId, Self> = BTreeMap::new();
        // Of the epochs that exist already, only one that a single process has reveals its founder.
        for p in now.running().iter() {
            let Some(epoch) = now.standing(p).epoch else { continue };
            founders.entry(epoch).and_modify(|founder| *founder = None).or_insert(Some(p));
        }

        let mut leader = now.leader();
        while now.step() < end.step() && now.advance() {
            for p in now.running().iter() {
                let Some(epoch) = now.standing(p).epoch else { continue };
                founders.entry(epoch).or_insert(Some(p));
            }

            let deposed = leader.filter(|old| !now.leads(old.process));
            if let Some(old) = deposed
                && let Some(epoch) = now.standing(old.process).epoch
                && Some(epoch) > old.epoch
                && let Some(&Some(founder)) = founders.get(&epoch)
                && suspects.contains(founder)
                && founder != old.process
            {
                let is_deaf = deaf.contains(founder);
                let first = Self { process: founder, is_deaf, count: 0, step: now.step() };
                found.entry(founder).or_insert(first).count += 1;
            }
            leader = now.leader();
        }
        found.into_values().max_by_key(|disruption| disruption.count)
    }
}

/// Returns the leader at `start`, if it steps down by `end` for the term or ballot of processes that
/// were ahead of it all along, and those processes.
pub(super) fn later_rivals(start: &Cursor, end: &Cursor) -> Option<(Tenure, ProcessSet)> {
    let leader = start.leader().filter(|_| start.goal.purpose == Purpose::Log)?;
    let is_ahead = |p: &ProcessId| start.standing(*p).epoch > leader.epoch;
    let ahead: ProcessSet = start.running().iter().filter(is_ahead).collect();
    if ahead.is_empty() {
        return None;
    }

    let mut now = start.following(end);
    while now.leads(leader.process) && now.step() < end.step() && now.advance() {}
    let adopted = now.standing(leader.process).epoch;
    let rivals: ProcessSet = ahead.iter().filter(|p| now.standing(*p).epoch >= adopted).collect();

    // A leader of Multi-Paxos steps down when it is rejected, before it has promised the new ballot.
    let is_rejected = matches!(leader.epoch, Some(Epoch::Ballot(_)))
        && !now.leads(leader.process)
        && now.running().contains(leader.process);
    let is_deposed = adopted > leader.epoch || is_rejected;
    (is_deposed && !rivals.is_empty()).then_some((leader, rivals))
}

/// Returns the running processes that can reach another, but that no other can reach.
fn deaf_processes(now: &Cursor) -> ProcessSet {
    let (engine, running) = (now.engine(), now.running());
    let is_deaf = |p: &ProcessId| {
        let others = || running.iter().filter(|q| q != p);
        others().any(|q| link_works(engine, *p, q)) && !others().any(|q| link_works(engine, q, *p))
    };
    running.iter().filter(is_deaf).collect()
}
