//! Finds the liveness assumption that a run breaks.

use super::Simulation;
use super::run::Run;
use bivalent_engine::run::{LoggedEffect, Survivor, TimeMachine};
use bivalent_engine::sim::{Action, Process, ProcessId, ProcessSet, ProcessStatus};
use bivalent_protocols::AnyProtocol;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};

const RELIABLE: Phrase = phrase!(
    "every message arrives exactly once and no process restarts",
    "每条消息恰好送达一次，且没有进程重启"
);
const STABLE_STORAGE: Phrase = phrase!("no disk is lost", "磁盘数据不会丢失");

/// An assumption that a run breaks.
#[derive(Clone, Copy)]
pub(super) enum Broken {
    Survivor(Survivor),
    /// More than this number of servers are faulty.
    MaxFaulty(u32),
    Timing,
    Other(Phrase),
}

impl Broken {
    /// States the assumption as a clause.
    pub fn describe(self, language: Language) -> String {
        match self {
            Self::Survivor(Survivor { assumption, .. }) | Self::Other(assumption) => {
                assumption.say(language).to_owned()
            }
            Self::MaxFaulty(0) => {
                say!(language, "no process fails permanently", "没有进程永久失效")
            }
            Self::MaxFaulty(1) => {
                say!(language, "at most one process fails permanently", "至多一个进程永久失效")
            }
            Self::MaxFaulty(max) => {
                say!(
                    language,
                    "at most {max} processes fail permanently",
                    "至多 {max} 个进程永久失效"
                )
            }
            Self::Timing => say!(
                language,
                "messages eventually arrive before timeouts expire",
                "消息最终能在超时之前送达"
            ),
        }
    }
}

/// True if a process has restarted, or a message between survivors was lost or duplicated.
pub(super) fn had_loss(machine: &TimeMachine<AnyProtocol>) -> bool {
    let (log, all) = (machine.log(), machine.engine().configuration());
    let survives = |p: ProcessId| all.get(p).is_some_and(|it| it.status != ProcessStatus::Stopped);
    (0..=machine.step()).any(|step| {
        matches!(log.intervention(step), Some(Action::Recover(..)))
            || log.effects(step).iter().any(|effect| match effect {
                LoggedEffect::Lost { id, to, .. } => survives(id.from) && survives(*to),
                LoggedEffect::Sent { id, .. } => id.copy > 0,
                _ => false,
            })
    })
}

impl Simulation<'_> {
    pub(super) fn servers(&self) -> ProcessSet {
        self.start.processes(|it| !it.process.is_client()).intersection(self.guarantee.servers)
    }

    pub(super) fn faulty_servers(&self, run: &Run) -> ProcessSet {
        let faulty =
            run.processes(|it| it.status == ProcessStatus::Stopped || it.byzantine.is_some());
        faulty.intersection(self.servers())
    }

    /// Returns the protocol's known flaw, if the run has the faulty server that it needs.
    pub(super) fn known_flaw(&self, run: &Run) -> Option<Phrase> {
        self.guarantee.flaw.filter(|_| !self.faulty_servers(run).is_empty())
    }

    /// Returns an assumption that a run breaks. Its faults must have ended.
    pub(super) fn broken_by(&self, run: &Run) -> Option<Broken> {
        let (guarantee, faulty) = (self.guarantee, self.faulty_servers(run));
        if !guarantee.is_liveness {
            return None;
        }
        let has_restart =
            run.interventions.iter().any(|it| matches!(it.action, Action::Recover(..)));
        let failed_survivor = guarantee.survivor.filter(|it| it.among.without(faulty).is_empty());
        let all = [
            guarantee.unmet.map(Broken::Other),
            failed_survivor.map(Broken::Survivor),
            (faulty.len() > guarantee.max_faulty)
                .then_some(Broken::MaxFaulty(guarantee.max_faulty)),
            (self.had_loss || has_restart && !guarantee.tolerates_loss)
                .then_some(Broken::Other(RELIABLE)),
            run.engine().storage_losses().first().map(|_| Broken::Other(STABLE_STORAGE)),
        ];
        all.into_iter().flatten().next()
    }
}
