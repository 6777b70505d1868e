//! Monitors the assumptions of lease reads: bounded clock drift, punctual timers and intact disks.

use super::messages::ServerOutput;
use super::process::{Role, Server};
use bivalent_engine::check::{Monitor, PropertyVerdict, VerdictStatus};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, digest_of};
use bivalent_wire::phrase;
use bivalent_wire::property::ASSUMPTIONS;
use bivalent_wire::say;
use bivalent_wire::words::{Clause, Language, Phrase};
use std::collections::BTreeMap;

/// Checks that no leader is elected while another server holds a lease, and that no disk is lost.
#[derive(Clone, Debug, Default)]
pub struct LeaseAssumptions {
    /// The latest term that had a leader.
    latest_term: u32,
    /// The current lease holders, with their terms.
    holders: BTreeMap<ProcessId, u32>,
    /// The step of the first violation, with the stale lease holder, or `None` if a disk was lost.
    violation: Option<(u32, Option<ProcessId>)>,
}

impl Monitor<Server> for LeaseAssumptions {
    fn property(&self) -> (&'static str, Phrase) {
        (ASSUMPTIONS, phrase!("assumptions", "前提"))
    }

    fn on_state(&mut self, step: u32, p: ProcessId, it: LocalState<'_, Server>) {
        self.holders.remove(&p);
        let server = it.process;
        let term = it.process.disk.current_term;
        let Role::Leader { next_index, .. } = &server.role else { return };
        if it.status.is_down() {
            return;
        }
        self.latest_term = self.latest_term.max(term);
        // A leader that sent TimeoutNow has released the followers from the lease itself, so the
        // clocks are not at fault.
        if server.holds_lease(p, next_index.len() as u32)
            && !server.leader_state.sent_any_timeout_now
        {
            self.holders.insert(p, term);
        }
        let late = self.holders.iter().find(|(_, term)| **term < self.latest_term);
        self.violation = self.violation.or(late.map(|(p, _)| (step, Some(*p))));
    }

    fn on_step_end(&mut self, all: &dyn GlobalState<Server>) {
        if !all.storage_losses().is_empty() {
            self.violation.get_or_insert((all.step_count(), None));
        }
    }

    fn violates_timing(&self) -> Option<bool> {
        Some(matches!(self.violation, Some((_, Some(_)))))
    }

    fn input_digest(&self, _: &[ServerOutput], _: LocalState<'_, Server>) -> Option<u128> {
        None
    }

    fn status(&self, _: &dyn GlobalState<Server>) -> VerdictStatus {
        if self.violation.is_some() { VerdictStatus::Impossible } else { VerdictStatus::Holds }
    }

    fn verdict(&self, all: &dyn GlobalState<Server>, language: Language) -> PropertyVerdict {
        let why = match self.violation {
            None => say!(
                language,
                "No leader was elected while another server held a lease.",
                "有服务器持有租约期间，没有其他服务器当选。"
            ),
            Some((step, Some(p))) => say!(
                language,
                "At step {step}, {p} held a lease although a later term had a leader. Leases require equal clock rates and punctual timers.",
                "第 {step} 步时 {p} 持有租约，而更晚的任期已有领导者：租约要求时钟走得一样快，定时器准时。"
            ),
            Some((step, None)) => say!(
                language,
                "At step {step}, a server had lost its disk, and with it the record of its commitments.",
                "第 {step} 步时，有服务器丢失了磁盘数据，它作过的保证也随之丢失。"
            ),
        };
        let witness = self.violation.map(|(step, _)| step).into_iter().collect();
        PropertyVerdict { status: self.status(all), why, witness }
    }

    fn broken_assumption(&self, _: &dyn GlobalState<Server>, language: Language) -> Option<Clause> {
        let (_, holder) = self.violation?;
        let p = holder?;
        Some(Clause::new(say!(
            language,
            "{p}'s lease outlasts its term, and Raft's leases assume accurate clocks",
            "{p} 的租约在任期结束后仍未到期，而 Raft 的租约假定时钟准确"
        )))
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&self.violation.is_some())
    }
}
