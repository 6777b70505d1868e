//! The liveness property of total order broadcast: every replica executes every command.

use super::process::{Bug, Replica};
use crate::shared::ordering::{
    self, LOST_STATE_REASON, Timestamp, blocked_reason, describe_unheard, describe_waits,
    inbound_channels, unreliable_senders,
};
use bivalent_engine::check::{
    Monitor, PropertyVerdict, VerdictStatus, describe_obstacles, describe_pending,
};
use bivalent_engine::sim::{
    GlobalState, LocalState, Process, ProcessId, ProcessSet, ProcessStatus, digest_of,
};
use bivalent_wire::property::PROGRESS;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};

type State<'a> = &'a dyn GlobalState<Replica>;

/// The part of a replica's state that the property reads.
#[derive(Clone, Copy, Hash)]
enum Observed {
    /// The replica has crashed permanently, and is exempt.
    Stopped,
    LostState,
    /// The numbers of commands that the replica has executed, and that it knows of.
    Intact {
        executed: usize,
        known: usize,
    },
}

fn has_lost_state(state: &LocalState<'_, Replica>) -> bool {
    state.status.is_down() || state.process.peer.has_restarted
}

fn observe(state: &LocalState<'_, Replica>) -> Observed {
    let Replica { log, queue, .. } = state.process;
    match state.status {
        ProcessStatus::Stopped => Observed::Stopped,
        _ if has_lost_state(state) => Observed::LostState,
        _ => Observed::Intact { executed: log.len(), known: log.len() + queue.len() },
    }
}

#[derive(Clone, Default)]
pub struct Progress {
    replicas: Vec<Observed>,
}

impl Monitor<Replica> for Progress {
    fn property(&self) -> (&'static str, Phrase) {
        (PROGRESS, phrase!("every command executes", "命令都会执行"))
    }

    fn on_state(&mut self, _: u32, p: ProcessId, state: LocalState<'_, Replica>) {
        let index = p.0 as usize;
        self.replicas.resize(self.replicas.len().max(index + 1), Observed::Stopped);
        self.replicas[index] = observe(&state);
    }

    fn input_digest(
        &self,
        _: &[<Replica as Process>::Output],
        state: LocalState<'_, Replica>,
    ) -> Option<u128> {
        Some(digest_of(&observe(&state)))
    }

    fn is_goal_reached(&self) -> Option<bool> {
        Some(self.waiting_processes().is_empty())
    }

    fn waiting_processes(&self) -> ProcessSet {
        let known = self.replicas.iter().map(|replica| match replica {
            Observed::Intact { known, .. } => *known,
            Observed::Stopped | Observed::LostState => 0,
        });
        let target = known.max().unwrap_or(0);

        let waits = |replica: &Observed| match replica {
            Observed::Stopped => false,
            Observed::LostState => true,
            Observed::Intact { executed, .. } => *executed < target,
        };
        (0..).zip(&self.replicas).filter(|(_, it)| waits(it)).map(|(p, _)| ProcessId(p)).collect()
    }

    fn status(&self, all: &dyn GlobalState<Replica>) -> VerdictStatus {
        match self.waiting_processes() {
            waiting if waiting.is_empty() => VerdictStatus::Holds,
            waiting if obstacles(all, waiting).is_empty() => VerdictStatus::Pending,
            _ => VerdictStatus::Impossible,
        }
    }

    fn verdict(&self, all: &dyn GlobalState<Replica>, language: Language) -> PropertyVerdict {
        let (status, waiting) = (self.status(all), self.waiting_processes());
        let why = match status {
            VerdictStatus::Holds => say!(language, "No process is waiting.", "没有进程在等待。"),
            VerdictStatus::Impossible => describe_obstacles(&obstacles(all, waiting), language),
            _ => {
                describe_pending(all, waiting, &describe_missing(all, waiting, language), language)
            }
        };
        PropertyVerdict { status, why, witness: Vec::new() }
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&self.replicas)
    }
}

/// Returns the timestamp of the last command that any replica knows of.
fn last_command(all: State<'_>) -> Option<Timestamp> {
    let intact = all.ids().map(|p| all.state_of(p)).filter(|state| !has_lost_state(state));
    let last = intact.filter_map(|it| it.process.queue.last().or(it.process.log.last()));
    last.map(|(stamp, _)| *stamp).max()
}

/// Returns the processes from which `p` needs another message to execute the command with `stamp`.
fn unheard(all: State<'_>, p: ProcessId, stamp: Timestamp) -> ProcessSet {
    let Replica { config, peer, .. } = all.state_of(p).process;
    let is_awaited = |q: ProcessId| config.bug != Bug::ExecutesEarly || q == stamp.process;
    all.ids().filter(|q| *q != p && is_awaited(*q) && !peer.has_heard_past(*q, stamp)).collect()
}

/// Returns the waiting replicas that can never execute all commands, each with the reason.
fn obstacles(all: State<'_>, waiting: ProcessSet) -> Vec<(ProcessId, Phrase)> {
    let suspects = unreliable_senders(all);
    if suspects.is_empty() {
        return Vec::new();
    }

    let (inbound, last) = (inbound_channels(all), last_command(all));
    let why = |p: ProcessId| {
        let state = all.state_of(p);
        if has_lost_state(&state) {
            return Some(LOST_STATE_REASON);
        }

        // A hasty replica can skip a command, so its count may still catch up with the others'.
        let stamp = last.filter(|_| state.process.config.bug != Bug::ExecutesEarly)?;
        unheard(all, p, stamp).intersection(suspects).iter().find_map(|q| {
            blocked_reason(all, (p, &inbound[p.0 as usize]), q, |last| {
                last.iter().any(|it| Timestamp { clock: it.timestamp, process: q } >= stamp)
            })
        })
    };
    waiting.iter().filter_map(|p| Some((p, why(p)?))).collect()
}

/// Describes the messages that the waiting replicas need to execute their next commands.
fn describe_missing(all: State<'_>, waiting: ProcessSet, language: Language) -> String {
    describe_waits(all, waiting, language, |p| {
        if let Some((next, _)) = all.state_of(p).process.queue.first() {
            let unheard = unheard(all, p, *next);
            return (describe_unheard(p, unheard, language), unheard);
        }

        let unheard = last_command(all).map_or_default(|last| unheard(all, p, last));
        (say!(language, "{p} has not received every command", "{p} 还没有收到全部命令"), unheard)
    })
}

/// Says whom or what the waiting replicas of a silent run lack.
pub fn explain_blocking(all: State<'_>, waiting: ProcessSet, language: Language) -> Option<String> {
    let last = last_command(all);
    let needs = |p, q| {
        !has_lost_state(&all.state_of(p)) && last.is_some_and(|it| unheard(all, p, it).contains(q))
    };
    let fate = phrase!("does not execute every command", "无法执行全部命令");
    ordering::explain_blocking(all, waiting, fate, language, needs)
}
