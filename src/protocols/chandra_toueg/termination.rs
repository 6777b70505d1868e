//! Termination of Chandra-Toueg: whether a process can still decide, and what it waits for.

use super::messages::{Disk, Message, RoundState};
use super::process::{Bug, ChandraTouegProcess, coordinator};
use crate::shared::consensus::is_decision_in_flight;
use bivalent_engine::check::{
    Consensus, ConsensusEvent, ConsensusTerminology, MessageWait, Value, WaitingFor, majority,
    senders_in_transit,
};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, ProcessSet};
use bivalent_wire::phrase;

type State<'a> = &'a dyn GlobalState<ChandraTouegProcess>;

fn state_of(configuration: State<'_>, p: ProcessId) -> &Disk {
    configuration.state_of(p).persistent_state(|process| &process.state)
}

/// True if `q` can still take part in `round`: it has not left the round, or its disk is `wiped`.
fn can_reach_round(configuration: State<'_>, q: ProcessId, round: u32, wiped: ProcessSet) -> bool {
    state_of(configuration, q).round <= round || wiped.contains(q)
}

/// Returns the survivors that can still ack the proposal of `round`. A process that has left the
/// round acks only if it adopted the proposal.
fn possible_ackers(configuration: State<'_>, round: u32, wiped: ProcessSet) -> ProcessSet {
    // With this bug, a nack is as good as an ack, and any process can send one.
    if configuration.state_of(ProcessId(0)).process.config.bug == Bug::IgnoresNacks {
        return configuration.surviving();
    }

    let has_agreed =
        |q| state_of(configuration, q).estimate.is_some_and(|it| it.timestamp == round);
    let is_able =
        |q: &ProcessId| can_reach_round(configuration, *q, round, wiped) || has_agreed(*q);
    configuration.surviving().iter().filter(is_able).collect()
}

/// True if `p` can decide although too few processes survive to answer a new proposal, assuming
/// that the `wiped` processes lose their disks. Either the decision is known or in flight to `p`,
/// or a majority has acked its current proposal or still can.
fn may_decide(configuration: State<'_>, p: ProcessId, wiped: ProcessSet) -> bool {
    let Disk { decided, round_state, round, .. } = *state_of(configuration, p);
    if decided.is_some() || is_decision_in_flight(configuration, p) {
        return true;
    }
    let others = wiped.without(ProcessSet::from_iter([p]));
    if [others, wiped].iter().any(|who| has_replies_in_flight(configuration, p, *who)) {
        return true;
    }
    let ignores_nacks = configuration.state_of(p).process.config.bug == Bug::IgnoresNacks;
    let RoundState::AwaitingAcks { acks, nacks } = round_state else { return false };
    let coming = senders_in_transit(configuration, p, |it| match it {
        Message::Ack(of) => *of == round,
        Message::Nack(of) => *of == round && ignores_nacks,
        _ => false,
    });
    let able = possible_ackers(configuration, round, others);
    let all = acks.union(nacks).union(coming).union(able);
    (nacks.is_empty() || ignores_nacks) && all.len() >= majority(configuration.processes())
}

/// True if enough replies are in flight to `p` for a proposal that it has yet to make. The replies
/// are nacks, if an injected bug counts them, or acks to an earlier proposal, if `p` is `wiped` and
/// starts over.
fn has_replies_in_flight(configuration: State<'_>, p: ProcessId, wiped: ProcessSet) -> bool {
    let state = state_of(configuration, p);
    let n = configuration.processes();
    let begins_anew = wiped.contains(p);
    let ignores_nacks = configuration.state_of(p).process.config.bug == Bug::IgnoresNacks;
    let answered = |message: &Message| match *message {
        Message::Ack(round) if begins_anew => Some(round),
        Message::Nack(round) if ignores_nacks => Some(round),
        _ => None,
    };
    let mut rounds = configuration.messages_to(p).filter_map(|it| answered(it.message));
    rounds.any(|round| {
        let is_made = round < state.round
            || round == state.round && state.round_state != RoundState::CollectingEstimates;
        let told = state.estimates.keys().filter(|(of, _)| *of == round && !begins_anew);
        let told: ProcessSet = told.map(|(_, q)| *q).collect();
        let is_estimate = |it: &Message| matches!(it, Message::Estimate(of, _) if *of == round);
        let estimates = senders_in_transit(configuration, p, is_estimate);
        let left = configuration.surviving();
        let tellers =
            left.iter().filter(|q| can_reach_round(configuration, *q, round, wiped)).collect();
        let answers = senders_in_transit(configuration, p, |it| answered(it) == Some(round));
        let able = possible_ackers(configuration, round, wiped);
        (begins_anew || !is_made)
            && answers.union(able).len() >= majority(n)
            && estimates.union(told).union(tellers).len() >= majority(n)
    })
}

impl Consensus for ChandraTouegProcess {
    const TERMINOLOGY: ConsensusTerminology = ConsensusTerminology {
        outcome: phrase!("decide", "已决定"),
        ..ConsensusTerminology::PAXOS_TERMS
    };

    fn consensus_event(output: &ConsensusEvent) -> Option<ConsensusEvent> {
        Some(*output)
    }

    fn announced_decision(message: &Message) -> Option<Value> {
        if let Message::Decide(value) = message { Some(*value) } else { None }
    }

    fn decision(local_state: LocalState<'_, Self>) -> Option<Value> {
        local_state.stable.decided
    }

    fn proposal(local_state: LocalState<'_, Self>) -> Option<Value> {
        local_state.stable.proposed
    }

    fn waiting_for(configuration: State<'_>, p: ProcessId) -> WaitingFor {
        let state = state_of(configuration, p);
        let n = configuration.processes();
        let (round, coordinator) = (state.round, coordinator(state.round, n));
        let others = configuration.surviving().without(ProcessSet::from_iter([p]));
        let can_begin = configuration.surviving().len() >= majority(n);
        let round_of = |q| self::state_of(configuration, q).round;
        // It keeps retransmitting, and processes that have decided reply with the decision.
        let knows = |q: &ProcessId| self::state_of(configuration, *q).decided.is_some();
        let informed: ProcessSet = others.iter().filter(knows).collect();
        let nobody = ProcessSet::default();
        if !can_begin && !may_decide(configuration, p, nobody) {
            let can = |q: &ProcessId| may_decide(configuration, *q, nobody);
            return WaitingFor::Decision(others.iter().filter(can).collect());
        }
        let (kind, have, sent) = match state.round_state {
            RoundState::AwaitingProposal if informed.contains(coordinator) => {
                return WaitingFor::Decision(ProcessSet::from_iter([coordinator]));
            }
            RoundState::AwaitingProposal => {
                let is_match =
                    |it: &Message| matches!(it, Message::Proposal(of, _) if *of == round);
                let sent = senders_in_transit(configuration, p, is_match);
                let from = ProcessSet::from_iter([coordinator]);
                let is_due = others.contains(coordinator);
                let kind = match sent.is_empty() && round_of(coordinator) > round {
                    // The coordinator will reply with a heartbeat from its later round.
                    true => phrase!("message", "条消息"),
                    false => phrase!("proposal", "个提议"),
                };
                let wait = MessageWait::new(p, kind, 1, from);
                return match is_due || !sent.is_empty() {
                    true => WaitingFor::Messages(MessageWait { sent, ..wait }),
                    // It will suspect the crashed coordinator and enter the next round.
                    false => WaitingFor::Retry,
                };
            }
            RoundState::CollectingEstimates => {
                let is_match =
                    |it: &Message| matches!(it, Message::Estimate(of, _) if *of == round);
                let sent = senders_in_transit(configuration, p, is_match);
                (phrase!("estimate", "个估计值"), state.estimate_senders(), sent)
            }
            RoundState::AwaitingAcks { acks, nacks } => {
                let is_match = |it: &Message| matches!(it, Message::Ack(of) | Message::Nack(of) if *of == round);
                let sent = senders_in_transit(configuration, p, is_match);
                (phrase!("reply", "个应答"), acks.union(nacks), sent)
            }
        };
        let sent = sent.without(have);
        let need = majority(n).saturating_sub(have.len()).max(1);
        if sent.len() < need && !informed.is_empty() {
            return WaitingFor::Decision(informed);
        }
        let from = others.union(sent).without(have);
        let is_past = |q: ProcessId| round_of(q) > round && !sent.contains(q);
        let kind = match state.round_state {
            // A process in a later round sends no estimate for this one.
            RoundState::CollectingEstimates if from.iter().any(is_past) => {
                phrase!("message", "条消息")
            }
            _ => kind,
        };
        if from.len() < need {
            return WaitingFor::Retry;
        }
        WaitingFor::Messages(MessageWait { sent, ..MessageWait::new(p, kind, need, from) })
    }

    fn retries_by_itself(_: State<'_>, _: ProcessId) -> bool {
        true
    }

    /// Returns whether a decision is still possible: always if a majority survives, and otherwise
    /// only if replies already received or in flight suffice.
    fn can_decide(configuration: State<'_>, _: ProcessId, wiped: ProcessSet) -> bool {
        let left = configuration.surviving();
        left.len() >= Self::quorum_size(configuration)
            || left.iter().any(|q| may_decide(configuration, q, wiped))
    }

    fn guarantees_agreement(configuration: State<'_>) -> bool {
        configuration.ids().all(|p| configuration.state_of(p).process.config.bug == Bug::None)
    }
}
