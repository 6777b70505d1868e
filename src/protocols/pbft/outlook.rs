//! Termination analysis for PBFT: whether a request can still complete after permanent crashes.
//!
//! Each process's state is read from its disk, because that is what it resumes from after a
//! restart.

use super::memory::{Memory, State};
use super::messages::{Message, Phase, Vote};
use super::process::{Disk, Node};
use super::replica::signers;
use super::rules::Rules;
use bivalent_engine::check::{RequestId, Sequence};
use bivalent_engine::sim::{GlobalState, ProcessId, ProcessSet, Signed, Status};

/// Returns the replicas that have not crashed permanently.
pub fn left(configuration: &dyn GlobalState<Node>, rules: &Rules) -> ProcessSet {
    let stays = |p: &ProcessId| configuration.slot(*p).status != Status::Stopped;
    rules.everyone().filter(stays).collect()
}

/// Returns the persistent state of `p`, if it is a replica.
pub fn memory(configuration: &dyn GlobalState<Node>, p: ProcessId) -> Option<&Memory> {
    match configuration.slot(p).stable {
        Disk::Replica(memory) => Some(memory),
        _ => None,
    }
}

/// True if a replica can still execute all requests up to `sequence`. A surviving quorum suffices.
/// Otherwise it needs votes that were already cast, or a state transfer that enough replicas vouch
/// for.
pub fn can_reach(configuration: &dyn GlobalState<Node>, p: ProcessId, place: Sequence) -> bool {
    let rules = configuration.slot(p).process.rules();
    let senders = configuration.messages().map(|(_, envelope)| envelope.id.from);
    let senders: ProcessSet = senders.filter(|q| rules.is_replica(*q)).collect();
    let able = senders.or(left(configuration, rules));
    let Some(own) = memory(configuration, p) else { return true };
    let others = able.iter().filter(|q| *q != p);
    let others: Vec<(ProcessId, &Memory)> =
        others.filter_map(|q| Some((q, memory(configuration, q)?))).collect();
    let commits = |memory: &Memory, at| may_commit(rules, memory, at, &memory.early, able);
    let changes = others.iter().flat_map(|(_, it)| it.changes.keys()).chain(own.changes.keys());
    if able.or(changes.copied().collect()).len() >= rules.quorum
        || others.iter().any(|(_, it)| commits(it, it.executed + 1))
    {
        return true;
    }
    let latest = |it: &Memory| it.checkpoints.keys().next_back().copied().unwrap_or_default();
    let vouch = |(_, it): &&(ProcessId, &Memory)| latest(it) > own.executed || !it.votes.is_empty();
    let vouchers = others.iter().filter(vouch).map(|(q, _)| *q);
    let signers = own.votes.values().flatten().map(Signed::by);
    // A replica that enters a view trusts the starting checkpoint in NEW-VIEW.
    let is_proven = own.target.is_some() || others.iter().any(|(_, it)| it.view > own.view);
    let is_vouched = vouchers.chain(signers).collect::<ProcessSet>().len() >= rules.weak();
    let state = others.iter().map(|(_, it)| latest(it)).max().filter(|_| is_proven || is_vouched);
    let from = own.executed.max(state.unwrap_or_default());
    (from + 1..=place).all(|at| commits(own, at))
}

/// True if a request can still be answered. A surviving quorum suffices. Without one, nothing new
/// commits, but committed requests may still execute, and replies may be in flight.
pub fn can_answer(configuration: &dyn GlobalState<Node>, request: RequestId) -> bool {
    let slot = configuration.slot(request.client);
    let (rules, Disk::Client(notebook)) = (slot.process.rules(), &slot.stable) else { return true };
    let left = left(configuration, rules);
    let Some(pending) = notebook.pending.as_ref().filter(|_| left.len() < rules.quorum) else {
        return true;
    };
    let is_liar = |p: ProcessId| configuration.slot(p).is_traitor;
    let messages = || configuration.messages().map(|(_, envelope)| envelope);
    let replies = messages().filter_map(|envelope| match &envelope.message {
        Message::Reply(reply) if envelope.to == request.client => {
            // A Byzantine replica can still edit its reply to match this request.
            let fits = reply.timestamp == request.timestamp || is_liar(reply.by());
            fits.then(|| reply.by())
        }
        _ => None,
    });
    let memory = |p: ProcessId| memory(configuration, p);
    let has_reply = |state: &State, since: u32| {
        let place = (request.client.0 - rules.replicas) as usize;
        state.replies.get(place).is_some_and(|last| last.timestamp >= since)
    };
    let has_result = |state: &State| has_reply(state, request.timestamp);
    let is_kept = |memory: &Memory| memory.checkpoints.values().any(|(_, it)| has_result(it));
    // A state that one survivor holds can be fetched by the others.
    let is_shared = left.iter().filter_map(memory).any(is_kept)
        || messages().any(|envelope| match &envelope.message {
            Message::State(_, state) => has_result(state),
            _ => false,
        });
    let is_asked_again = messages().any(|envelope| match &envelope.message {
        Message::Request(old) => {
            let is_old = old.by() == request.client && old.timestamp < request.timestamp;
            is_old && left.contains(envelope.to)
        }
        _ => false,
    });
    let answers = |p: &ProcessId| {
        let votes = messages().filter(|envelope| envelope.to == *p);
        let votes = votes.filter_map(|envelope| match envelope.message {
            Message::Vote(vote) | Message::PrePrepare(vote, _) => Some(*vote),
            _ => None,
        });
        let votes: Vec<Signed<Vote>> = votes.collect();
        let may_execute = |memory: &Memory| {
            let votes = [&votes[..], &memory.early[..]].concat();
            // Requests execute in sequence number order.
            let places = memory.executed + 1..=memory.high(rules);
            let mut able = places.take_while(|at| may_commit(rules, memory, *at, &votes, left));
            able.any(|at| is_liar(*p) || may_be(memory, at, request))
        };
        // A Byzantine replica can pass off an old reply as a new one, if an old request still
        // reaches it.
        let since = if is_liar(*p) && is_asked_again { 1 } else { request.timestamp };
        // A read-only request needs no agreement.
        let is_free = pending.request.read;
        is_free
            || is_shared
            || memory(*p).is_some_and(|it| has_reply(&it.state, since) || may_execute(it))
    };
    let able: ProcessSet = left.iter().filter(answers).collect();
    let all = able.or(signers(&pending.replies)).or(replies.collect());
    let need = if rules.believes_anybody() { 1 } else { rules.answers() };
    all.len() >= need
}

/// True if a request can still commit at `sequence`, given the logged votes, those in `to_come` and
/// those of the `left` replicas.
fn may_commit(
    rules: &Rules,
    memory: &Memory,
    place: Sequence,
    to_come: &[Signed<Vote>],
    left: ProcessSet,
) -> bool {
    let entry = memory.log.get(&place);
    if entry.is_some_and(|entry| entry.committed.is_some()) {
        return true;
    }
    // A replica in a view change accepts no more votes of the old view.
    let logged = entry.filter(|_| memory.active || rules.lingers());
    let is_commit = |vote: &&Signed<Vote>| vote.phase == Phase::Commit;
    let to_come = || to_come.iter().filter(|vote| vote.place == place);
    let commits = logged.iter().flat_map(|it| &it.commits).chain(to_come().filter(is_commit));
    let prepares = logged.iter().flat_map(|it| it.prepares.iter().chain(&it.proposal));
    let prepares = prepares.chain(to_come().filter(|vote| !is_commit(vote)));
    let is_enough = |voters: ProcessSet| left.or(voters).len() >= rules.quorum;
    let is_prepared = entry.is_some_and(|entry| entry.prepared.is_some());
    (is_prepared || is_enough(prepares.map(Signed::by).collect()))
        && (rules.skips_commits() || is_enough(commits.map(Signed::by).collect()))
}

/// True if `request` may be the one executed at `sequence`, because no other is known to be
/// proposed there.
fn may_be(memory: &Memory, place: Sequence, request: RequestId) -> bool {
    let entry = memory.log.get(&place);
    let digest = entry.and_then(|it| it.committed.or(it.proposal.map(|vote| vote.digest)));
    let known = digest.and_then(|digest| memory.bodies.get(&digest));
    known.is_none_or(|it| it.by() == request.client && it.timestamp >= request.timestamp)
}
