//! Termination of DLS: whether a process can still decide, and what it waits for.

use super::messages::{Disk, Message};
use super::process::{
    Bug, DlsProcess, ROUNDS_PER_PHASE, RoundKind, coordinator, phase_of_round, round_kind,
};
use crate::shared::consensus::is_decision_in_flight;
use bivalent_engine::check::{
    Ballot, Consensus, ConsensusEvent, ConsensusTerminology, MessageWait, ProgressObstacle, Value,
    WaitingFor, explain_too_few_survivors, senders_in_transit, waiting_for_crashed_senders,
};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, ProcessSet};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use std::collections::BTreeSet;

type State<'a> = &'a dyn GlobalState<DlsProcess>;

fn state_of(configuration: State<'_>, p: ProcessId) -> &Disk {
    configuration.state_of(p).persistent_state(|process| &process.state)
}

/// Returns the senders of the in-flight messages to `p` for `round`.
fn in_flight(configuration: State<'_>, p: ProcessId, round: u32) -> ProcessSet {
    senders_in_transit(configuration, p, |it| matches!(it, Message::Round(of, ..) if *of == round))
}

/// If in-flight messages would complete the quorum that coordinator `p` needs in this round,
/// returns (message kind, number missing, senders).
fn pending_quorum(configuration: State<'_>, p: ProcessId) -> Option<(Phrase, u32, ProcessSet)> {
    let n = configuration.processes();
    let state = state_of(configuration, p);
    let (kind, need) = match round_kind(state.round) {
        _ if coordinator(state.round, n) != p => return None,
        RoundKind::List => (phrase!("list", "张清单"), lists_needed(configuration)),
        RoundKind::Ack if state.chosen.is_some() => {
            (phrase!("ack", "个确认"), acks_needed(configuration))
        }
        _ => return None,
    };
    let heard: ProcessSet = state.received.keys().copied().collect();
    let need = need.saturating_sub(heard.len());
    let sent = in_flight(configuration, p, state.round).without(heard);
    (need > 0 && sent.len() >= need).then_some((kind, need, sent))
}

/// True if coordinator `p` can choose a value in `round`: enough lists with a common value have
/// arrived, are in flight or can still be sent. A process that has left the round sends a list
/// again only if it loses its disk.
fn can_choose(configuration: State<'_>, p: ProcessId, round: u32, may_lose_disk: bool) -> bool {
    let now = state_of(configuration, p);
    let is_its_own =
        round_kind(round) == RoundKind::List && coordinator(round, configuration.processes()) == p;
    if !is_its_own || now.round > round && !may_lose_disk {
        return false;
    }
    let heard =
        now.received.iter().filter(|_| now.round == round).map(|(q, payload)| (*q, payload));
    let coming = configuration.messages_to(p).filter_map(|one| match one.message {
        Message::Round(of, payload, _) if *of == round => Some((one.id.from, payload)),
        _ => None,
    });
    let lists: Vec<(ProcessId, &BTreeSet<Value>)> =
        heard.chain(coming).filter_map(|(q, payload)| Some((q, payload.list()?))).collect();
    let is_enough = |value: Value| {
        // In the first round, each process knows only its own proposal.
        let can_list = |q: &ProcessId| {
            (state_of(configuration, *q).round < round || may_lose_disk)
                && (round > 1 || configuration.state_of(*q).process.config.proposal == value)
        };
        let able: ProcessSet = configuration.surviving().iter().filter(can_list).collect();
        let told = lists.iter().filter(|(_, values)| values.contains(&value)).map(|(q, _)| *q);
        able.union(told.collect()).len() >= self::lists_needed(configuration)
    };
    let proposals = configuration.ids().map(|q| configuration.state_of(q).process.config.proposal);
    proposals.collect::<BTreeSet<Value>>().into_iter().any(is_enough)
}

/// Returns the number of acceptable-value lists that a coordinator needs in order to choose a
/// value.
fn lists_needed(configuration: State<'_>) -> u32 {
    configuration.state_of(ProcessId(0)).process.config.lists_needed(configuration.processes())
}

/// Returns the number of acks that a coordinator needs in order to decide.
fn acks_needed(configuration: State<'_>) -> u32 {
    configuration.state_of(ProcessId(0)).process.config.acks_needed(configuration.processes())
}

/// Returns the number of processes that a decision needs: the larger of the quorums for choosing a
/// value and for acknowledging it.
fn processes_needed(configuration: State<'_>) -> u32 {
    lists_needed(configuration).max(acks_needed(configuration))
}

impl Consensus for DlsProcess {
    const TERMINOLOGY: ConsensusTerminology = ConsensusTerminology {
        accepted: phrase!("locked", "锁定"),
        later: phrase!("later phases", "以后的阶段"),
        outcome: phrase!("decided", "已决定"),
    };

    fn describe_ballot(Ballot { round, .. }: Ballot, language: Language) -> String {
        say!(language, "phase {round}", "第 {round} 阶段")
    }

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
        let others = configuration.surviving().without([p].into_iter().collect());
        // A process that has decided replies with its decision to any that still runs rounds.
        let knows = |q: &ProcessId| state_of(configuration, *q).decided.is_some();
        let informed: ProcessSet = others.iter().filter(knows).collect();
        if !informed.is_empty() {
            return WaitingFor::Decision(informed);
        }
        match pending_quorum(configuration, p) {
            Some((kind, need, sent)) => {
                WaitingFor::Messages(MessageWait { sent, ..MessageWait::new(p, kind, need, sent) })
            }
            None if configuration.surviving().len() >= processes_needed(configuration) => {
                WaitingFor::Retry
            }
            None => waiting_for_crashed_senders(configuration, p),
        }
    }

    fn retries_by_itself(_: State<'_>, _: ProcessId) -> bool {
        true
    }

    /// Returns whether a decision is still possible: always if enough processes survive, and
    /// otherwise only with messages that the crashed processes have already sent.
    fn can_decide(configuration: State<'_>, _: ProcessId, wiped: ProcessSet) -> bool {
        let left = configuration.surviving();
        let n = configuration.processes();
        if left.len() >= processes_needed(configuration) {
            return true;
        }
        let may_lose_disk = !wiped.is_empty();

        // A process that is past the ack round acknowledges again only if it loses its disk.
        let may_confirm = |p: ProcessId, of: u32| {
            let Disk { round, received, .. } = state_of(configuration, p);
            let count = (phase_of_round(of) - 1) * ROUNDS_PER_PHASE + 3;
            let received = received.keys().copied().filter(|_| *round == count).collect();
            let can_confirm = |q: &ProcessId| {
                *q == p || may_lose_disk || state_of(configuration, *q).round < count
            };
            let able: ProcessSet = left.iter().filter(can_confirm).collect();
            let all = able.union(received).union(in_flight(configuration, p, count));
            of <= count && all.len() >= acks_needed(configuration)
        };
        let may_count = |p: ProcessId| {
            let Disk { round, chosen, .. } = state_of(configuration, p);
            coordinator(*round, n) == p && chosen.is_some() && may_confirm(p, *round)
        };
        let is_told = left.iter().any(|p| is_decision_in_flight(configuration, p));
        let is_known = left.iter().any(|p| state_of(configuration, p).decided.is_some());
        if is_told || is_known || left.iter().any(may_count) {
            return true;
        }
        let rounds_of = |p: ProcessId| {
            let all = configuration.messages_to(p).filter_map(|one| match one.message {
                Message::Round(round, ..) => Some(*round),
                Message::Decided(_) => None,
            });
            all.chain([state_of(configuration, p).round])
        };
        // Looks for a round in which a coordinator could still get enough lists and acks.
        left.iter().any(|p| {
            rounds_of(p).any(|round| {
                can_choose(configuration, p, round, may_lose_disk) && may_confirm(p, round)
            })
        })
    }

    fn guarantees_agreement(configuration: State<'_>) -> bool {
        configuration.ids().all(|p| configuration.state_of(p).process.config.bug == Bug::None)
    }

    /// True if the locks of `voters` rule out every value other than `value`, since choosing a
    /// value needs n - t processes to accept it.
    fn locks_value(
        configuration: State<'_>,
        ballot: Ballot,
        value: Value,
        voters: ProcessSet,
    ) -> bool {
        let locked = |p| configuration.state_of(p).stable.locks.get(&value).copied();
        Self::guarantees_agreement(configuration)
            && voters.iter().all(|p| locked(p) >= Some(ballot.round))
    }

    fn explain_obstacle(
        configuration: State<'_>,
        _: ProcessId,
        language: Language,
    ) -> ProgressObstacle {
        explain_too_few_survivors(configuration, processes_needed(configuration), language)
    }
}
