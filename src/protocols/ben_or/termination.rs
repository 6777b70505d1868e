//! Termination of Ben-Or: whether a process can still decide, and what it waits for.

use super::messages::{Disk, Message, Phase, RoundPhase};
use super::process::{BenOrProcess, Bug, quorum};
use crate::shared::consensus::is_decision_in_flight;
use bivalent_engine::check::{
    Consensus, ConsensusEvent, ConsensusTerminology, MessageWait, Value, WaitingFor,
    senders_in_transit,
};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, ProcessSet};
use bivalent_wire::phrase;
use std::collections::{BTreeMap, BTreeSet};

type State<'a> = &'a dyn GlobalState<BenOrProcess>;

fn state_of(configuration: State<'_>, p: ProcessId) -> &Disk {
    configuration.state_of(p).persistent_state(|process| &process.state)
}

/// Returns the senders of the in-flight messages to `p` for the given round and phase.
fn in_flight(configuration: State<'_>, p: ProcessId, stage: RoundPhase) -> ProcessSet {
    let is_match = |it: &Message| matches!(it, Message::ReportOrVote(of, _) if *of == stage);
    senders_in_transit(configuration, p, is_match)
}

/// True if `p` can still decide although the survivors alone are too few for a quorum.
///
/// Follows `p` from phase to phase as long as messages of crashed processes complete its quorums,
/// and succeeds if one value can get enough votes. Sent messages are fixed, and a process that has
/// left a round answers only with its current round. The `forgetful` processes restart with wiped
/// disks and may send any value.
fn may_decide(configuration: State<'_>, p: ProcessId, forgetful: ProcessSet) -> bool {
    let n = configuration.processes();
    let left = configuration.surviving();
    let blank = Disk::default();
    let state = |q: ProcessId| match forgetful.contains(q) {
        true => &blank,
        false => state_of(configuration, q),
    };
    let own = state(p);
    if own.decided.is_some() || is_decision_in_flight(configuration, p) {
        return true;
    }
    let enough = configuration.state_of(p).process.config.votes_needed(n);
    let said = |stage: RoundPhase| -> BTreeMap<ProcessId, Option<Value>> {
        let coming = configuration.messages_to(p).filter_map(|it| match *it.message {
            Message::ReportOrVote(of, said) if of == stage => Some((it.id.from, said)),
            _ => None,
        });
        let known = left.iter().filter_map(|q| {
            // A process can resend its old message before it loses its disk.
            let said = self::state_of(configuration, q).received.get(&(stage, q))?;
            Some((q, *said))
        });
        own.received_in(stage).chain(coming).chain(known).collect()
    };
    // `p` polls the processes that it has not heard from, and those that have decided reply with
    // the decision.
    let knows = |q: &ProcessId| *q != p && state(*q).decided.is_some();
    let informed: ProcessSet = left.iter().filter(knows).collect();
    let ahead = configuration.messages_to(p).filter_map(|it| match *it.message {
        Message::CatchUp(round, _) => Some(round),
        _ => None,
    });
    let others = left.iter().map(|q| state(q).stage.round);
    let ahead = ahead.chain(others).filter(|round| *round > own.stage.round);
    let ahead = ahead.map(|round| RoundPhase { round, phase: Phase::Report });
    ahead.chain([own.stage]).any(|first| {
        let mut stage = first;
        loop {
            if informed.iter().any(|q| !own.received.contains_key(&(stage, q))) {
                return true;
            }
            let reports = RoundPhase { phase: Phase::Report, ..stage };
            // A vote needs a quorum of reports, and after leaving a phase the others resend only
            // their own report.
            let reporters = left.iter().filter(|q| {
                state(*q).stage <= reports || state(*q).received.contains_key(&(reports, *q))
            });
            let reporters: ProcessSet = reporters.collect();
            let can_vote = |q: ProcessId| {
                let heard = state(q).received_in(reports).map(|(of, _)| of).collect();
                reporters.union(in_flight(configuration, q, reports)).union(heard).len()
                    >= quorum(n)
            };
            let is_free = |q: &ProcessId| {
                let may_say = forgetful.contains(*q) || state(*q).stage < stage;
                may_say && (stage == reports || can_vote(*q))
            };
            let mut said = said(stage);
            said.retain(|q, _| !(left.contains(*q) && is_free(q)));
            let free = left.iter().filter(is_free).count();
            if said.len() + free < quorum(n) as usize {
                return false;
            }
            let can_win = |value: Value| {
                let votes = said.values().filter(|said| **said == Some(value)).count();
                let may_gain = may_be_voted_for(configuration, value, reports, forgetful);
                let more = if may_gain { free } else { 0 };
                votes + more >= enough as usize
            };
            stage = match stage.phase {
                Phase::Vote if values(configuration).into_iter().any(can_win) => return true,
                Phase::Vote => RoundPhase { round: stage.round + 1, phase: Phase::Report },
                Phase::Report => RoundPhase { phase: Phase::Vote, ..stage },
            };
        }
    })
}

/// Returns the values that can be reported: the proposals and both sides of the coin.
fn values(configuration: State<'_>) -> BTreeSet<Value> {
    let proposals = configuration.ids().map(|p| configuration.state_of(p).process.config.proposal);
    proposals.chain([Value(0), Value(1)]).collect()
}

/// True if a majority can have reported `value`, so that it can get votes. In the first round,
/// every process reports its proposal, even after losing its disk.
fn may_be_voted_for(
    configuration: State<'_>,
    value: Value,
    reports: RoundPhase,
    forgetful: ProcessSet,
) -> bool {
    let left = configuration.surviving();
    let is_heard = |p: ProcessId| {
        let said = (reports, p);
        let mut known = left.iter().filter_map(|q| state_of(configuration, q).received.get(&said));
        let mut messages = configuration.messages().map(|(_, it)| it);
        known.any(|said| *said == Some(value))
            || messages.any(|it| {
                it.id.from == p && *it.message == Message::ReportOrVote(reports, Some(value))
            })
    };
    let may_report = |p: &ProcessId| {
        let is_free = forgetful.contains(*p) || state_of(configuration, *p).stage < reports;
        let proposal = configuration.state_of(*p).process.config.proposal;
        left.contains(*p) && is_free && (reports.round > 1 || proposal == value) || is_heard(*p)
    };
    let is_plurality = configuration.state_of(ProcessId(0)).process.config.bug == Bug::Plurality;
    is_plurality
        || 2 * configuration.ids().filter(may_report).count() as u32 > configuration.processes()
}

/// True if `p`, or a process that would then inform it, can decide when the `forgetful` processes
/// lose their disks (the deciding process may keep its own). A process that has already decided
/// replies only when asked.
fn may_any_decide(configuration: State<'_>, p: ProcessId, forgetful: ProcessSet) -> bool {
    let will_tell = |q: &ProcessId| {
        *q == p || forgetful.contains(*q) || state_of(configuration, *q).decided.is_none()
    };
    configuration.surviving().iter().filter(will_tell).any(|p| {
        let others = forgetful.without(ProcessSet::from_iter([p]));
        may_decide(configuration, p, forgetful) || may_decide(configuration, p, others)
    })
}

impl Consensus for BenOrProcess {
    const TERMINOLOGY: ConsensusTerminology = ConsensusTerminology {
        outcome: phrase!("decided", "已决定"),
        ..ConsensusTerminology::PAXOS_TERMS
    };

    fn consensus_event(output: &ConsensusEvent) -> Option<ConsensusEvent> {
        Some(*output)
    }

    fn announced_decision(message: &Message) -> Option<Value> {
        if let Message::Decided(value) = message { Some(*value) } else { None }
    }

    fn decision(local_state: LocalState<'_, Self>) -> Option<Value> {
        local_state.stable.decided
    }

    fn proposal(local_state: LocalState<'_, Self>) -> Option<Value> {
        local_state.stable.proposed
    }

    fn waiting_for(configuration: State<'_>, p: ProcessId) -> WaitingFor {
        let is_few = configuration.surviving().len() < quorum(configuration.processes());
        let nobody = ProcessSet::default();
        if is_few && !may_decide(configuration, p, nobody) {
            let can = |q: &ProcessId| {
                state_of(configuration, *q).decided.is_none()
                    && may_decide(configuration, *q, nobody)
            };
            return WaitingFor::Decision(configuration.surviving().iter().filter(can).collect());
        }
        if configuration.state_of(p).process.is_flipping {
            return WaitingFor::Coin;
        }
        let Disk { stage, .. } = state_of(configuration, p);
        let heard = state_of(configuration, p).current_phase_senders();
        let need = quorum(configuration.processes()).saturating_sub(heard.len()).max(1);
        let sent = in_flight(configuration, p, *stage).without(heard);
        // It polls the processes that it has not heard from, in turn.
        let asked = configuration.surviving().without(heard);
        let knows = |q: &ProcessId| state_of(configuration, *q).decided.is_some();
        let informed: ProcessSet = asked.iter().filter(knows).collect();
        let from = asked.union(sent);
        let is_behind = |q| state_of(configuration, q).stage.round > stage.round;
        let kind = match stage.phase {
            // They reply with `CatchUp`.
            _ if asked.without(sent).iter().any(is_behind) => phrase!("message", "条消息"),
            Phase::Report => phrase!("report", "个报告"),
            Phase::Vote => phrase!("vote", "张票"),
        };
        if from.len() < need || sent.len() < need && !informed.is_empty() {
            return WaitingFor::Decision(informed);
        }
        WaitingFor::Messages(MessageWait { sent, ..MessageWait::new(p, kind, need, from) })
    }

    /// Returns whether `p` can still decide: always if a quorum survives, and otherwise only if
    /// in-flight messages suffice.
    fn can_decide(configuration: State<'_>, p: ProcessId, wiped: ProcessSet) -> bool {
        // A process that loses its disk may use messages that it would otherwise ignore as stale.
        configuration.surviving().len() >= Self::quorum_size(configuration)
            || may_any_decide(configuration, p, wiped)
    }

    fn guarantees_agreement(configuration: State<'_>) -> bool {
        let is_sound = |bug| matches!(bug, Bug::None | Bug::NoCoin);
        configuration.ids().all(|p| is_sound(configuration.state_of(p).process.config.bug))
    }
}
