//! Termination of Paxos: whether a process can still decide, and what it waits for.

use super::bugs::BugSelection;
use super::messages::{Message, Timer};
use super::process::{PaxosProcess, ProposerState, quorums};
use crate::shared::consensus::is_decision_in_flight;
use bivalent_engine::check::{
    Ballot, Consensus, ConsensusEvent, ConsensusTerminology, MessageWait, Value, WaitingFor,
    link_works, senders_in_transit,
};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, ProcessSet, ProcessStatus};
use bivalent_wire::words::{Language, Phrase, agreeing, list};
use bivalent_wire::{phrase, say};

/// The replies that a proposer has received, or can still receive, in its current phase.
struct PossibleReplies {
    /// The kind of reply: promise or vote.
    kind: Phrase,
    /// The number of replies that ends the phase.
    need: u32,
    received: ProcessSet,
    /// The acceptors whose replies are in flight.
    in_flight: ProcessSet,
    /// The acceptors to which a request is still in flight, and which would grant it.
    asked: ProcessSet,
}

impl PossibleReplies {
    fn of(configuration: &dyn GlobalState<PaxosProcess>, p: ProcessId) -> Option<Self> {
        let (kind, ballot, received, for_votes) = match configuration.state_of(p).process.proposer {
            ProposerState::Idle => return None,
            ProposerState::Preparing { ballot, promises, .. } => {
                (phrase!("promise", "个承诺"), ballot, promises, false)
            }
            ProposerState::Proposing { ballot, votes, .. } => {
                (phrase!("vote", "张赞成票"), ballot, votes, true)
            }
        };
        let mut sent = ProcessSet::default();
        let mut asked = ProcessSet::default();
        for (_, envelope) in configuration.messages() {
            let local_state = configuration.state_of(envelope.to);
            let (of, is_answer, is_for_votes) = match *envelope.message {
                Message::Promise(of, _) => (of, true, false),
                Message::Accepted(of, _) => (of, true, true),
                Message::Prepare(of) => (of, false, false),
                Message::Accept(of, _) => (of, false, true),
                _ => continue,
            };
            if of != ballot || is_for_votes != for_votes {
                continue;
            }
            if is_answer && envelope.to == p {
                sent.insert(envelope.id.from);
            }
            let PaxosProcess { disk, config, .. } = local_state.process;
            let may = disk.promised < Some(of)
                || for_votes && (disk.promised == Some(of) || !config.bug.keeps_promise());
            if !is_answer && may && local_state.status != ProcessStatus::Stopped {
                asked.insert(envelope.to);
            }
        }
        let sizes = quorums(configuration);
        Some(Self {
            kind,
            need: if for_votes { sizes.votes } else { sizes.promises },
            received,
            in_flight: sent.without(received),
            asked: asked.without(received),
        })
    }

    /// Returns the acceptors that have replied or still can.
    fn all(&self) -> ProcessSet {
        self.received.union(self.in_flight).union(self.asked)
    }
}

/// True if a process has a value to propose. For a process that is down, this refers to its state
/// after recovery.
fn has_value(local_state: LocalState<'_, PaxosProcess>) -> bool {
    let LocalState { process, status, .. } = local_state;
    let own_value = if status.is_down() { process.config.proposal } else { process.own_value };
    own_value.is_some() || local_state.persistent_state(|it| &it.disk).accepted.is_some()
}

/// True if `p` is up and will start a ballot on its own.
fn will_begin(configuration: &dyn GlobalState<PaxosProcess>, p: ProcessId) -> bool {
    let has = |q: ProcessId, timer: Timer| {
        configuration.state_of(q).status == ProcessStatus::Up
            && configuration.is_timer_set(q, timer)
    };
    let rules = configuration.state_of(p).process.config;
    if !rules.elect {
        return has(p, Timer::Retry);
    }
    // The highest process that sends heartbeats leads, and the others forward their values to it.
    let is_last = !configuration.ids().any(|q| q > p && has(q, Timer::Heartbeat));
    is_last && has(p, Timer::Heartbeat)
}

/// Returns the senders of the votes in flight to a process.
fn votes_in_flight(configuration: &dyn GlobalState<PaxosProcess>, to: ProcessId) -> ProcessSet {
    senders_in_transit(configuration, to, |message| matches!(message, Message::Accepted(..)))
}

/// True if `p` can still get a quorum of votes without starting another ballot. A crash ends its
/// ballot.
fn may_succeed(configuration: &dyn GlobalState<PaxosProcess>, p: ProcessId) -> bool {
    let local_state = configuration.state_of(p);
    if local_state.status.is_down() {
        return false;
    }
    let process = &local_state.process;
    let left = configuration.surviving();
    let need = quorums(configuration).votes;
    let is_voting = matches!(process.proposer, ProposerState::Proposing { .. });
    let of_ballot =
        PossibleReplies::of(configuration, p).filter(|_| is_voting || left.len() >= need);
    let in_ballot = of_ballot.is_some_and(|replies| replies.all().len() >= replies.need);
    // With an injected bug, votes from other ballots count too.
    let to_come = || votes_in_flight(configuration, p).union(left);
    let voters = process.tally.iter().map(|(_, it)| it.union(to_come()).len());
    in_ballot || may_count_duplicates(configuration, p) || voters.max() >= Some(need)
}

/// True if `p` counts duplicate replies (an injected bug) and is in a ballot or will start one. A
/// minority can then decide that ballot.
fn may_count_duplicates(configuration: &dyn GlobalState<PaxosProcess>, p: ProcessId) -> bool {
    let process = &configuration.state_of(p).process;
    let is_at_one = process.proposer != ProposerState::Idle;
    process.config.bug.counts_duplicates() && (is_at_one || will_begin(configuration, p))
}

impl Consensus for PaxosProcess {
    const TERMINOLOGY: ConsensusTerminology = ConsensusTerminology {
        outcome: phrase!("chosen", "已选定"),
        ..ConsensusTerminology::PAXOS_TERMS
    };

    fn consensus_event(output: &ConsensusEvent) -> Option<ConsensusEvent> {
        Some(*output)
    }

    fn announced_decision(message: &Message) -> Option<Value> {
        if let Message::Chosen(_, value, _) = message { Some(*value) } else { None }
    }

    fn decision(local_state: LocalState<'_, Self>) -> Option<Value> {
        local_state.stable.outcome
    }

    fn proposal(local_state: LocalState<'_, Self>) -> Option<Value> {
        local_state.process.own_value
    }

    fn waiting_for(configuration: &dyn GlobalState<Self>, p: ProcessId) -> WaitingFor {
        let can_begin = Self::all_can_decide(configuration);
        let can_vote = configuration.surviving().len() >= quorums(configuration).votes;
        let mut messages = configuration.messages().map(|(_, envelope)| envelope.message);
        let brings_value = |it: &Message| matches!(it, Message::Accept(..) | Message::Forward(_));
        if can_begin
            && !configuration.surviving().iter().any(|q| has_value(configuration.state_of(q)))
            && !messages.any(brings_value)
        {
            return WaitingFor::Proposal;
        }
        let local_state = configuration.state_of(p);
        let is_voting = matches!(local_state.process.proposer, ProposerState::Proposing { .. });
        // Without a surviving quorum, phase 2 cannot succeed even if phase 1 does.
        if let Some(replies) =
            PossibleReplies::of(configuration, p).filter(|_| can_vote || is_voting)
        {
            let need = replies.need.saturating_sub(replies.received.len()).max(1);
            let from = replies.in_flight.union(replies.asked);
            if from.len() >= need {
                let wait = MessageWait::new(p, replies.kind, need, from);
                return WaitingFor::Messages(MessageWait { sent: replies.in_flight, ..wait });
            }
        }
        let others = || configuration.ids().filter(|q| *q != p);
        if !can_begin {
            if may_count_duplicates(configuration, p) && will_begin(configuration, p) {
                return WaitingFor::Retry;
            }
            let hopeful = others().filter(|q| may_succeed(configuration, *q));
            return WaitingFor::Decision(hopeful.collect());
        }
        if will_begin(configuration, p) {
            return WaitingFor::Retry;
        }
        let is_at_it = |q: ProcessId| {
            let is_up = !configuration.state_of(q).status.is_down();
            let replies = PossibleReplies::of(configuration, q).filter(|_| is_up);
            will_begin(configuration, q) || replies.is_some_and(|it| it.all().len() >= it.need)
        };
        // A recovering process tries to learn the outcome, or has a value of its own.
        let comes_back = |q: ProcessId| {
            let LocalState { status, process, stable, .. } = configuration.state_of(q);
            let tries = process.config.learn || process.config.proposal.is_some();
            status == ProcessStatus::Crashed && stable.outcome.is_none() && tries
        };
        let at_it: ProcessSet = others().filter(|q| is_at_it(*q)).collect();
        let later: ProcessSet = others().filter(|q| comes_back(*q)).collect();
        match (at_it.is_empty(), later.is_empty()) {
            (false, _) => WaitingFor::Decision(at_it),
            (true, false) => WaitingFor::Decision(later),
            (true, true) => WaitingFor::Request(phrase!("start a ballot", "发起新的一轮")),
        }
    }

    fn retries_by_itself(configuration: &dyn GlobalState<Self>, p: ProcessId) -> bool {
        will_begin(configuration, p)
    }

    fn quorum_size(configuration: &dyn GlobalState<Self>) -> u32 {
        quorums(configuration).larger()
    }

    fn all_can_decide(configuration: &dyn GlobalState<Self>) -> bool {
        configuration.surviving().len() >= Self::quorum_size(configuration)
    }

    /// Returns whether `p` can still decide. If both quorums survive, another ballot can succeed.
    /// Otherwise `p` can only be told the chosen value or collect votes that were already cast.
    fn can_decide(configuration: &dyn GlobalState<Self>, p: ProcessId, wiped: ProcessSet) -> bool {
        let left = configuration.surviving();
        let need = Self::quorum_size(configuration);
        if left.len() >= need {
            return true;
        }
        let is_told = is_decision_in_flight(configuration, p);
        // If duplicates count, any process that is asked to start a ballot may decide it.
        let can_count = |q| configuration.state_of(q).process.config.bug.counts_duplicates();
        if is_told || left.iter().any(|q| can_count(q) || may_succeed(configuration, q)) {
            return true;
        }
        // A process that loses its disk may reuse a ballot for which votes are in flight.
        !wiped.is_empty()
            && left.iter().any(|q| votes_in_flight(configuration, q).union(left).len() >= need)
    }

    fn guarantees_agreement(configuration: &dyn GlobalState<Self>) -> bool {
        let is_sound = |p| configuration.state_of(p).process.config.bug == BugSelection::default();
        configuration.ids().all(is_sound)
            && quorums(configuration).intersect(configuration.processes())
    }

    /// True if the votes of `voters` in `ballot` rule out every other value: all are persisted, and
    /// no injected bug is enabled. By B2 and B3, any later vote of theirs is for the same value.
    fn locks_value(
        configuration: &dyn GlobalState<Self>,
        ballot: Ballot,
        _: Value,
        voters: ProcessSet,
    ) -> bool {
        let accepted = |p| configuration.state_of(p).stable.accepted;
        let is_written = |p| accepted(p).is_some_and(|vote| vote.ballot >= ballot);
        quorums(configuration).are_majorities(configuration.processes())
            && Self::guarantees_agreement(configuration)
            && voters.iter().all(is_written)
    }
}

/// Says that no ballot can have a value, if only that keeps a quorum from deciding.
pub(super) fn explain_blocking(
    all: &dyn GlobalState<PaxosProcess>,
    waiting: ProcessSet,
    language: Language,
) -> Option<String> {
    let is_informed = |q: &ProcessId| {
        let state = all.state_of(*q);
        has_value(state) || state.stable.outcome.is_some()
    };
    let informed: ProcessSet = all.ids().filter(is_informed).collect();
    let reached = reach_of_values(all, informed);
    let quorum = PaxosProcess::quorum_size(all);
    // A decision, unlike a proposal, spreads without a quorum.
    let is_decided = informed.iter().any(|q| all.state_of(q).stable.outcome.is_some());
    let may_learn = is_decided && reached != informed;
    if waiting.without(reached).len() < quorum || reached.len() >= quorum || may_learn {
        return None;
    }

    let who = list(language, informed.iter());
    let are_up = informed.iter().all(|q| all.state_of(q).status == ProcessStatus::Up);
    let are_cut_off = are_up && quorums(all).are_majorities(all.processes());
    Some(match informed.len() {
        0 => say!(
            language,
            "A ballot needs a proposal, and no process has one.",
            "发起表决需要提案，而所有进程都没有。"
        ),
        count if are_cut_off => {
            let (has, it_is) =
                (agreeing(count, "has", "have"), agreeing(count, "it is", "they are"));
            say!(
                language,
                "Only {who} {has} a proposal, and {it_is} cut off from the majority.",
                "只有 {who} 有提案，却联系不上多数派。"
            )
        }
        _ => say!(
            language,
            "Only {who} had a proposal, and no other process has accepted it.",
            "只有 {who} 有提案，而其他进程都还没有接受它。"
        ),
    })
}

/// Returns the `informed` processes, and the running ones to which a value can travel from them.
fn reach_of_values(all: &dyn GlobalState<PaxosProcess>, informed: ProcessSet) -> ProcessSet {
    let up: ProcessSet =
        all.ids().filter(|p| all.state_of(*p).status == ProcessStatus::Up).collect();
    let in_flight = all.messages().filter(|(_, envelope)| informed.contains(envelope.id.from));
    let receivers: ProcessSet = in_flight.map(|(_, envelope)| envelope.to).collect();

    let mut reached = informed.union(receivers.intersection(up));
    let mut senders: Vec<ProcessId> = reached.intersection(up).iter().collect();
    while let Some(from) = senders.pop() {
        for to in up.without(reached).iter().filter(|to| link_works(all, from, *to)) {
            reached.insert(to);
            senders.push(to);
        }
    }
    reached
}
