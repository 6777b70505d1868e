//! Termination analysis for PBFT: whether a request can still complete after permanent crashes.
//!
//! Each process's state is read from its disk, because that is what it resumes from after a
//! restart.

use super::config::Config;
use super::messages::{Message, Phase, Vote};
use super::monitors::{RequestId, SequenceNumber};
use super::process::{Disk, PbftProcess};
use super::replica::signers;
use super::state::{ReplicaState, ServiceState};
use bivalent_engine::check::{MessageWait, senders_in_transit};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, ProcessSet, ProcessStatus, Signed};
use bivalent_wire::phrase;

type State<'a> = &'a dyn GlobalState<PbftProcess>;

/// Returns the replicas that have not crashed permanently.
fn surviving_replicas(configuration: State<'_>, config: &Config) -> ProcessSet {
    configuration.surviving().intersection(ProcessSet::from_count(config.replicas))
}

/// Returns the persistent state of `p`, if it is a replica.
pub fn persisted_state(configuration: State<'_>, p: ProcessId) -> Option<&ReplicaState> {
    match configuration.state_of(p).stable {
        Disk::Replica(replica) => Some(replica),
        _ => None,
    }
}

/// True if a replica can still execute all requests up to `sequence`. A surviving quorum suffices.
/// Otherwise it needs votes that were already cast, or a state transfer that enough replicas vouch
/// for.
pub fn can_execute_up_to(configuration: State<'_>, p: ProcessId, sequence: SequenceNumber) -> bool {
    let config = configuration.state_of(p).process.config();
    let surviving = surviving_replicas(configuration, config);
    if surviving.len() >= config.quorum {
        return true;
    }
    let senders = configuration.messages().map(|(_, envelope)| envelope.id.from);
    let senders: ProcessSet = senders.filter(|q| config.is_replica(*q)).collect();
    let able = senders.union(surviving);
    let Some(own) = persisted_state(configuration, p) else { return true };
    let others = able.iter().filter(|q| *q != p);
    let others: Vec<(ProcessId, &ReplicaState)> =
        others.filter_map(|q| Some((q, persisted_state(configuration, q)?))).collect();
    let commits =
        |replica: &ReplicaState, at| may_commit(config, replica, at, &replica.future_votes, able);
    let changes =
        others.iter().flat_map(|(_, it)| it.view_changes.keys()).chain(own.view_changes.keys());
    if able.union(changes.copied().collect()).len() >= config.quorum
        || others.iter().any(|(_, it)| commits(it, it.last_executed + 1))
    {
        return true;
    }
    let latest = |it: &ReplicaState| it.checkpoints.keys().next_back().copied().unwrap_or_default();
    let vouch = |(_, it): &&(ProcessId, &ReplicaState)| {
        latest(it) > own.last_executed || !it.checkpoint_votes.is_empty()
    };
    let vouchers = others.iter().filter(vouch).map(|(q, _)| *q);
    let signers = own.checkpoint_votes.values().flatten().map(Signed::signer);
    // A replica that enters a view trusts the starting checkpoint in NEW-VIEW.
    let is_proven = own.fetch_target.is_some() || others.iter().any(|(_, it)| it.view > own.view);
    let is_vouched = vouchers.chain(signers).collect::<ProcessSet>().len() >= config.weak_quorum();
    let state = others.iter().map(|(_, it)| latest(it)).max().filter(|_| is_proven || is_vouched);
    let from = own.last_executed.max(state.unwrap_or_default());
    (from + 1..=sequence).all(|at| commits(own, at))
}

/// True if `p` has left the view alone and nothing can bring it back. With no client left, the others
/// have no reason to change their view, and never reach another checkpoint.
pub fn is_left_alone(all: State<'_>, p: ProcessId) -> bool {
    let config = all.state_of(p).process.config();
    let Some(own) = persisted_state(all, p).filter(|it| !it.active) else { return false };
    let is_idle = |q: ProcessId| match persisted_state(all, q) {
        _ if all.state_of(q).is_byzantine => false,
        _ if !config.is_replica(q) => all.state_of(q).status == ProcessStatus::Stopped,
        Some(_) if q == p => true,
        Some(it) => {
            it.active
                && it.view < own.view
                && it.waiting.is_empty()
                && it.log.keys().all(|sequence| *sequence <= it.last_executed)
                && it.checkpoints.keys().all(|sequence| *sequence <= own.last_executed)
        }
        None => false,
    };
    let brings_work = |message: &Message| {
        matches!(message, Message::Request(_) | Message::PrePrepare(..) | Message::Body(_))
    };
    config.bug.0.is_none()
        && config.weak_quorum() > 1
        && all.may_lose_storage().is_empty()
        && all.storage_losses().is_empty()
        && all.ids().all(is_idle)
        && own.log.range(own.last_executed + 1..).all(|(_, entry)| entry.committed.is_none())
        && !all.messages().any(|(_, it)| brings_work(it.message))
}

/// True if the client can still get enough replies to a request. A surviving quorum suffices.
/// Without one, nothing new commits, but committed requests may still execute, and replies may be
/// in flight.
pub fn can_complete_request(configuration: State<'_>, request: RequestId) -> bool {
    let local_state = configuration.state_of(request.client);
    let (config, Disk::Client(client_state)) = (local_state.process.config(), &local_state.stable)
    else {
        return true;
    };
    let left = surviving_replicas(configuration, config);
    let Some(pending) = client_state.pending.as_ref().filter(|_| left.len() < config.quorum) else {
        return true;
    };
    let is_byzantine = |p: ProcessId| configuration.state_of(p).is_byzantine;
    let messages = || configuration.messages().map(|(_, envelope)| envelope);
    let replies = messages().filter_map(|envelope| match &envelope.message {
        Message::Reply(reply) if envelope.to == request.client => {
            // A Byzantine replica can still edit its reply to match this request.
            let fits = reply.timestamp == request.timestamp || is_byzantine(reply.signer());
            fits.then(|| reply.signer())
        }
        _ => None,
    });
    let replica = |p: ProcessId| persisted_state(configuration, p);
    let has_reply = |state: &ServiceState, since: u32| {
        let client_index = (request.client.0 - config.replicas) as usize;
        state.replies.get(client_index).is_some_and(|last| last.timestamp >= since)
    };
    let has_result = |state: &ServiceState| has_reply(state, request.timestamp);
    let is_kept =
        |replica: &ReplicaState| replica.checkpoints.values().any(|(_, it)| has_result(it));
    // A state that one survivor holds can be fetched by the others.
    let is_shared = left.iter().filter_map(replica).any(is_kept)
        || messages().any(|it| matches!(it.message, Message::State(_, state) if has_result(state)));
    let is_asked_again = messages().any(|envelope| match &envelope.message {
        Message::Request(old) => {
            let is_old = old.signer() == request.client && old.timestamp < request.timestamp;
            is_old && left.contains(envelope.to)
        }
        _ => false,
    });
    let answers = |p: &ProcessId| {
        let votes = configuration.messages_to(*p).filter_map(|envelope| match envelope.message {
            Message::Vote(vote) | Message::PrePrepare(vote, _) => Some(*vote),
            _ => None,
        });
        let votes: Vec<Signed<Vote>> = votes.collect();
        let may_execute = |replica: &ReplicaState| {
            let votes = [&votes[..], &replica.future_votes[..]].concat();
            // Requests execute in sequence number order.
            let places = replica.last_executed + 1..=replica.high_water_mark(config);
            let mut able = places.take_while(|at| may_commit(config, replica, *at, &votes, left));
            able.any(|at| is_byzantine(*p) || may_occupy(replica, at, request))
        };
        // A Byzantine replica can pass off an old reply as a new one, if an old request still
        // reaches it.
        let since = if is_byzantine(*p) && is_asked_again { 1 } else { request.timestamp };
        // A read-only request needs no agreement.
        let is_free = pending.request.read_only;
        is_free
            || is_shared
            || replica(*p).is_some_and(|it| has_reply(&it.service, since) || may_execute(it))
    };
    let able: ProcessSet = left.iter().filter(answers).collect();
    let all = able.union(signers(&pending.replies)).union(replies.collect());
    let need = if config.bug.waits_for_matching_replies() { config.reply_quorum() } else { 1 };
    all.len() >= need
}

/// True if a request can still commit at `sequence`, given the logged votes, those in `to_come` and
/// those of the `left` replicas.
fn may_commit(
    config: &Config,
    replica: &ReplicaState,
    sequence: SequenceNumber,
    to_come: &[Signed<Vote>],
    left: ProcessSet,
) -> bool {
    let entry = replica.log.get(&sequence);
    if entry.is_some_and(|entry| entry.committed.is_some()) {
        return true;
    }
    // A replica in a view change accepts no more votes of the old view.
    let logged = entry.filter(|_| replica.active || !config.bug.leaves_old_view());
    let is_commit = |vote: &&Signed<Vote>| vote.phase == Phase::Commit;
    let to_come = || to_come.iter().filter(|vote| vote.sequence == sequence);
    let commits = logged.iter().flat_map(|it| &it.commits).chain(to_come().filter(is_commit));
    let prepares = logged.iter().flat_map(|it| it.prepares.iter().chain(&it.pre_prepare));
    let prepares = prepares.chain(to_come().filter(|vote| !is_commit(vote)));
    let is_enough = |voters: ProcessSet| left.union(voters).len() >= config.quorum;
    let is_prepared = entry.is_some_and(|entry| entry.prepared.is_some());
    (is_prepared || is_enough(prepares.map(Signed::signer).collect()))
        && (!config.bug.waits_for_commits() || is_enough(commits.map(Signed::signer).collect()))
}

/// True if `request` may be the one executed at `sequence`, because no other is known to be
/// proposed there.
fn may_occupy(replica: &ReplicaState, sequence: SequenceNumber, request: RequestId) -> bool {
    let entry = replica.log.get(&sequence);
    let digest = entry.and_then(|it| it.digest());
    let known = digest.and_then(|digest| replica.bodies.get(&digest));
    known.is_none_or(|it| it.signer() == request.client && it.timestamp >= request.timestamp)
}

/// Returns a client's unanswered request. For a client that is down, returns the request that it
/// will resend after recovery.
pub fn pending_request(local_state: LocalState<'_, PbftProcess>) -> Option<RequestId> {
    match (&local_state.process, &local_state.stable) {
        (PbftProcess::Client(_), Disk::Client(state)) => state.pending_id(),
        _ => None,
    }
}

/// Returns the messages that a request waits for, at its client and at the replicas.
pub fn wait_chain(configuration: State<'_>, request: RequestId) -> Vec<MessageWait> {
    let process = configuration.get(request.client).map(|local_state| local_state.process);
    let Some(PbftProcess::Client(client)) = process else { return Vec::new() };
    let Some((need, from)) = client.missing_replies() else { return Vec::new() };
    let kind = phrase!("matching reply", "个一致的应答");
    let wait = MessageWait::new(request.client, kind, need, from);
    let behind = client.config.replica_ids().find_map(|p| {
        let local_state = configuration.state_of(p);
        // There is no telling what a Byzantine replica waits for.
        let is_sound = !local_state.status.is_down() && !local_state.is_byzantine;
        let replica = local_state.process.as_replica().filter(|_| is_sound && from.contains(p))?;
        replica.awaited_messages(p)
    });
    // From a permanently crashed replica, only in-flight messages can still arrive.
    let left = surviving_replicas(configuration, &client.config);
    let can_come = |wait: MessageWait| {
        let sent = senders_in_transit(configuration, wait.who, |_| true).intersection(wait.from);
        MessageWait { from: wait.from.intersection(left).union(sent), sent, ..wait }
    };
    let waits = [wait].into_iter().chain(behind).map(can_come);
    waits.filter(|wait| wait.from.len() >= wait.need).collect()
}
