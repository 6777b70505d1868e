//! Monitors the assumptions of lease reads: bounded clock drift, punctual timers and intact disks.

use super::process::{Role, Server};
use bivalent_engine::check::{Monitor, Status, Verdict};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, digest_of};
use bivalent_wire::phrase;
use bivalent_wire::property::ASSUMPTIONS;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use std::collections::BTreeMap;

/// Checks that no leader is elected while another server holds a lease, and that no disk is lost.
#[derive(Clone, Debug, Default)]
pub struct Promise {
    /// The latest term that had a leader.
    latest: u32,
    /// The current lease holders, with their terms.
    holders: BTreeMap<ProcessId, u32>,
    /// The step of the first violation, with the stale lease holder, or `None` if a disk was lost.
    broken: Option<(u32, Option<ProcessId>)>,
}

impl Monitor<Server> for Promise {
    fn name(&self) -> &'static str {
        ASSUMPTIONS
    }

    fn title(&self) -> Phrase {
        phrase!("assumptions", "前提")
    }

    fn state(&mut self, step: u32, p: ProcessId, it: LocalState<'_, Server>) {
        self.holders.remove(&p);
        let (server, term) = (it.process, it.process.disk.term);
        let Role::Leader { next, .. } = &server.role else { return };
        if it.status.is_down() {
            return;
        }
        self.latest = self.latest.max(term);
        // A leader that sent TimeoutNow has released the followers from the lease itself, so the
        // clocks are not at fault.
        if server.holds_lease(p, next.len() as u32) && !server.duty.has_offered {
            self.holders.insert(p, term);
        }
        let late = self.holders.iter().find(|(_, term)| **term < self.latest);
        self.broken = self.broken.or(late.map(|(p, _)| (step, Some(*p))));
    }

    fn settled(&mut self, all: &dyn GlobalState<Server>) {
        if !all.forgotten().is_empty() {
            self.broken.get_or_insert((all.steps(), None));
        }
    }

    fn is_untimely(&self) -> Option<bool> {
        Some(matches!(self.broken, Some((_, Some(_)))))
    }

    fn heeds(&self, _: &[super::messages::Notice], _: LocalState<'_, Server>) -> Option<u128> {
        None
    }

    fn status(&self, _: &dyn GlobalState<Server>) -> Status {
        if self.broken.is_some() { Status::Impossible } else { Status::Holds }
    }

    fn verdict(&self, all: &dyn GlobalState<Server>, language: Language) -> Verdict {
        let why = match self.broken {
            None => say!(
                language,
                "Nobody was elected while another server held a lease.",
                "有服务器持有租约时，没有别人当选。"
            ),
            Some((step, Some(p))) => say!(
                language,
                "At step {step} {p} held a lease, though a later term had a leader: a lease needs clocks that run alike and \
                 timers on time.",
                "第 {step} 步时 {p} 持有租约，而更晚的任期已有领导者：租约要求时钟走得一样快，定时器准时。"
            ),
            Some((step, None)) => say!(
                language,
                "At step {step} a server had lost its disk, and with it what it had promised.",
                "第 {step} 步时，有服务器丢失了磁盘数据，也忘了自己的承诺。"
            ),
        };
        let witness = self.broken.map(|(step, _)| step).into_iter().collect();
        Verdict { status: self.status(all), why, witness }
    }

    fn memory(&self) -> u128 {
        digest_of(&self.broken.is_some())
    }

    fn boxed(&self) -> Box<dyn Monitor<Server>> {
        Box::new(self.clone())
    }
}
