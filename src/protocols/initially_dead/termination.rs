//! Termination of consensus with initially dead processes: whether a process can still decide, and what it waits for.

use super::messages::{Disk, Message};
use super::process::{Bug, InitiallyDeadProcess, ancestors};
use bivalent_engine::check::{
    Consensus, ConsensusEvent, MessageWait, ProgressObstacle, Value, WaitingFor, majority,
    senders_in_transit,
};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, ProcessSet};
use bivalent_wire::words::{Language, list};
use bivalent_wire::{phrase, say};

type State<'a> = &'a dyn GlobalState<InitiallyDeadProcess>;

fn state_of(configuration: State<'_>, p: ProcessId) -> &Disk {
    configuration.state_of(p).persistent_state(|process| &process.state)
}

/// Returns the number of others that each process waits for in stage 1.
fn stage_one_quorum(configuration: State<'_>) -> u32 {
    configuration.state_of(ProcessId(0)).process.stage_one_quorum(configuration.processes())
}

/// Returns the processes for which `p` can still get the reports of all ancestors. A survivor can
/// resend its report, while that of a crashed process must have arrived or be in flight. A process
/// that is still in stage 1, or that restarts with a `wiped` disk, can choose whom it hears from.
fn resolvable(configuration: State<'_>, p: ProcessId, wiped: ProcessSet) -> ProcessSet {
    let left = configuration.surviving();
    let known = |q: ProcessId| (!wiped.contains(q)).then_some(state_of(configuration, q));
    // The first report received stays, whatever its sender says after losing its disk.
    let heard_by = |q: ProcessId| known(p)?.reports.get(&q).map(|it| it.heard);
    let reports: ProcessSet = known(p).iter().flat_map(|it| it.reports.keys().copied()).collect();
    let mut signs = vec![left; configuration.processes() as usize];
    for (_, sent) in configuration.messages().filter(|(_, it)| *it.message != Message::Resend) {
        signs[sent.to.0 as usize].insert(sent.id.from);
    }
    let mut all = left.union(reports).union(reports_in_flight(configuration, p));
    loop {
        let is_helpful = |q: &ProcessId| {
            if let Some(heard) = heard_by(*q) {
                return heard.without(all).is_empty();
            }
            let heard = known(*q).map_or_default(|it| it.heard);
            let signs = signs[q.0 as usize].intersection(all);
            let need = stage_one_quorum(configuration);
            let can_choose =
                || heard.union(signs).without([*q].into_iter().collect()).len() >= need;
            let has_told = known(*q).is_some_and(|it| it.reports.contains_key(q));
            heard.without(all).is_empty() && (has_told || can_choose())
        };
        let still: ProcessSet = all.iter().filter(is_helpful).collect();
        if still == all {
            return all;
        }
        all = still;
    }
}

/// Returns the senders of the reports in flight to `p`.
fn reports_in_flight(configuration: State<'_>, p: ProcessId) -> ProcessSet {
    senders_in_transit(configuration, p, |it| matches!(it, Message::Report(_)))
}

/// True if `p` can still decide, given that the `wiped` processes may restart with empty disks.
fn may_decide(configuration: State<'_>, p: ProcessId, wiped: ProcessSet) -> bool {
    let config = configuration.state_of(p).process.config;
    let helpful = resolvable(configuration, p, wiped);
    let is_sure = helpful.contains(p) && helpful.len() > stage_one_quorum(configuration);
    is_sure || config.bug == Bug::DecidesEarly && may_decide_early(configuration, p, wiped)
}

/// True if `p` can get enough reports, from any senders, for `Bug::DecidesEarly`. Reports already
/// sent are resent only on request, and `p` asks only its known ancestors.
fn may_decide_early(configuration: State<'_>, p: ProcessId, wiped: ProcessSet) -> bool {
    let coming = reports_in_flight(configuration, p);
    let named = |q: ProcessId| {
        let is_told = configuration.surviving().contains(q) || coming.contains(q);
        let reports = state_of(configuration, p).reports.get(&q).map(|it| it.heard);
        reports.or(is_told.then(|| state_of(configuration, q).heard)).unwrap_or_default()
    };
    let asked = ancestors(p, named);
    let has_told = |q: ProcessId| state_of(configuration, q).reports.contains_key(&q);
    let may_hear_of_all = !has_told(p) || wiped.contains(p);
    let gives = |q: &ProcessId| {
        may_hear_of_all || *q == p || !has_told(*q) || wiped.contains(*q) || asked.contains(*q)
    };
    let given: ProcessSet = configuration.surviving().iter().filter(gives).collect();
    let reports: ProcessSet = state_of(configuration, p).reports.keys().copied().collect();
    let all = given.union(reports).union(coming);
    all.len() > stage_one_quorum(configuration)
}

impl Consensus for InitiallyDeadProcess {
    fn consensus_event(output: &ConsensusEvent) -> Option<ConsensusEvent> {
        Some(*output)
    }

    fn decision(local_state: LocalState<'_, Self>) -> Option<Value> {
        local_state.stable.decided
    }

    fn proposal(local_state: LocalState<'_, Self>) -> Option<Value> {
        local_state.stable.proposed
    }

    fn waiting_for(configuration: State<'_>, p: ProcessId) -> WaitingFor {
        let member = &configuration.state_of(p).process;
        let Disk { heard, reports, .. } = &member.state;
        let coming = senders_in_transit(configuration, p, |it| *it != Message::Resend);
        let others = configuration.surviving().without([p].into_iter().collect());
        let (kind, need, from) = match reports.contains_key(&p) {
            false => {
                let need = stage_one_quorum(configuration).saturating_sub(heard.len());
                (phrase!("alive message", "个存活信号"), need, others.union(coming).without(*heard))
            }
            true => {
                // A process that has sent its report has fixed its set of predecessors.
                let named = |q: ProcessId| {
                    let own = state_of(configuration, q).reports.get(&q);
                    reports.get(&q).or(own).map_or_default(|it| it.heard)
                };
                let from = ancestors(p, named).without(reports.keys().copied().collect());
                let need = match member.config.bug {
                    Bug::DecidesEarly => stage_one_quorum(configuration) + 1 - reports.len() as u32,
                    _ => from.len(),
                };
                (phrase!("report", "份名单"), need, from)
            }
        };
        let wait = MessageWait::new(p, kind, need.max(1), from);
        WaitingFor::Messages(MessageWait { sent: coming.intersection(from), ..wait })
    }

    fn guarantees_agreement(configuration: State<'_>) -> bool {
        configuration.ids().all(|p| configuration.state_of(p).process.config.bug == Bug::None)
    }

    /// Returns whether `p` can still decide. A crash during the run can block it, because only the
    /// crashed process knew whom it had heard from.
    fn can_decide(configuration: State<'_>, p: ProcessId, wiped: ProcessSet) -> bool {
        configuration.surviving().len() == configuration.processes()
            || may_decide(configuration, p, wiped)
    }

    fn explain_obstacle(
        configuration: State<'_>,
        p: ProcessId,
        language: Language,
    ) -> ProgressObstacle {
        let heard = |q: ProcessId| state_of(configuration, q).heard;
        let gone = ancestors(p, heard).without(configuration.surviving());
        let lost = gone.without(resolvable(configuration, p, ProcessSet::default()));
        let need = majority(configuration.processes());
        let is_hasty = configuration.state_of(p).process.config.bug == Bug::DecidesEarly;
        if lost.is_empty() || is_hasty {
            let why = say!(
                language,
                "{need} processes must be alive from the start",
                "从一开始就必须有 {need} 个进程存活"
            );
            return ProgressObstacle::from_crashes(why, configuration.stopped());
        }
        let who = list(language, lost.iter());
        let why = say!(
            language,
            "{who} crashed permanently, and no other process can report the predecessors of {who}",
            "{who} 已永久崩溃，别的进程都无法提供其前驱名单"
        );
        ProgressObstacle::from_crashes(why, lost)
    }
}
