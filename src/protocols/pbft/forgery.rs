//! Manual editing of a Byzantine process's messages. Fields signed by other processes cannot be
//! changed.

use super::byzantine::corrupt_state;
use super::digest::{Digest, encode_operation};
use super::messages::{
    Checkpoint, FetchTarget, Message, NewView, Phase, PreparedClaim, ReplyResult, Request,
    SignedRequest, ViewChange, Vote,
};
use super::state::ReplicaState;
use bivalent_engine::check::{KEY_COUNT, KeyValueOperation, StoreKey};
use bivalent_engine::sim::{Context, ForgeError, MessageField, ProcessId, Signed};
use std::sync::Arc;

/// The signer of a message's signed part.
fn signer(message: &Message) -> Option<ProcessId> {
    Some(match message {
        Message::Request(request) | Message::Body(request) => request.signer(),
        Message::PrePrepare(vote, _) | Message::Vote(vote) => vote.signer(),
        Message::Reply(reply) => reply.signer(),
        Message::Checkpoint(vote) => vote.signer(),
        Message::ViewChange(change) => change.signer(),
        Message::NewView(new_view) => new_view.signer(),
        Message::Status(status) => status.signer(),
        Message::Fetch(missing) => missing.signer(),
        Message::State(..) => return None,
    })
}

/// Returns the fields of a message for manual editing. A field signed by a process other than
/// `sender` names that signer and cannot be changed.
pub fn editable_fields(sender: ProcessId, message: &Message) -> Vec<MessageField> {
    let sealed = signer(message).filter(|signer| *signer != sender);
    let part = |name, value: u32| MessageField { name, value: Some(value), signer: sealed };
    let choice = |name, sealed| MessageField { name, value: None, signer: sealed };
    match message {
        Message::Request(request) | Message::Body(request) => {
            let (kind, key, value) = encode_operation(request.operation);
            vec![
                part("timestamp", request.timestamp),
                part("operation", kind.into()),
                part("key", key.0.into()),
                part("value", value),
                part("read", request.read_only.into()),
            ]
        }
        Message::PrePrepare(vote, body) => {
            let client = body.as_ref().map(|request| request.signer().0);
            vec![
                part("view", vote.view),
                part("place", vote.sequence),
                choice("digest", sealed),
                MessageField { name: "request", value: client, signer: sealed },
                // The request is piggybacked outside the signed part.
                MessageField { name: "body", value: client, signer: None },
            ]
        }
        Message::Vote(vote) => {
            let phase = u32::from(vote.phase == Phase::Commit);
            vec![
                part("view", vote.view),
                part("place", vote.sequence),
                choice("digest", sealed),
                part("phase", phase),
            ]
        }
        Message::Reply(reply) => vec![
            part("view", reply.view),
            part("timestamp", reply.timestamp),
            MessageField { name: "result", value: reply.outcome.full(), signer: sealed },
            part("tentative", reply.tentative.into()),
        ],
        Message::Checkpoint(vote) => vec![part("place", vote.sequence), choice("digest", sealed)],
        Message::ViewChange(change) => {
            let proof = change.prepared.iter().find_map(|one| one.proof.as_ref());
            let certified = proof.map(|proof| proof.pre_prepare.signer());
            let witness = change.proof.iter().map(Signed::signer).find(|signer| *signer != sender);
            let stable = part("stable", change.stable);
            let mut parts = vec![
                part("view", change.view),
                MessageField { signer: sealed.or(witness), ..stable },
                choice("omit", sealed),
                choice("claim", sealed.or(certified)),
            ];
            // With MACs, a VIEW-CHANGE also has unproven claims about pre-prepared requests and
            // checkpoints.
            if !change.checkpoints.is_empty() {
                parts.push(choice("vouch", sealed));
                parts.push(choice("checkpoint", sealed));
            }
            parts
        }
        Message::NewView(new_view) => {
            let mut signers = new_view.view_changes.iter().map(|change| change.signer());
            let others = signers.find(|signer| *signer != sender);
            vec![
                part("view", new_view.view),
                choice("null", sealed),
                choice("invent", sealed),
                choice("leave-out", sealed),
                choice("changes", sealed.or(others)),
            ]
        }
        Message::Status(status) => vec![
            part("view", status.view),
            part("place", status.executed),
            part("stable", status.stable),
        ],
        Message::Fetch(missing) => match **missing {
            FetchTarget::Request(_) => vec![choice("digest", sealed)],
            FetchTarget::State(sequence) => vec![part("place", sequence)],
        },
        Message::State(sequence, state) => {
            let [a, b, c] = state.store.0;
            vec![part("place", *sequence), part("value", a), part("b", b), part("c", c)]
        }
    }
}

/// Returns a Byzantine process's message with one field changed.
///
/// # Errors
/// Returns an error if the field does not exist, another process signed it, or `value` refers to no
/// known request.
pub fn forge_message(
    replica: Option<&ReplicaState>,
    cx: Context,
    message: &Message,
    field: &str,
    value: u32,
) -> Result<Message, ForgeError> {
    let parts = editable_fields(cx.me, message);
    let part = parts.iter().find(|part| part.name == field).ok_or(ForgeError::NoSuchField)?;
    if let Some(signer) = part.signer {
        return Err(ForgeError::SignedBy(signer));
    }
    Ok(match message {
        Message::Request(request) => {
            Message::Request(Arc::new(cx.sign(forge_request(request, field, value))))
        }
        Message::PrePrepare(vote, _) if field == "request" || field == "body" => {
            let client = ProcessId(value);
            let replica = replica.ok_or(ForgeError::NoRequest(client))?;
            let (digest, request) = other_request(replica, vote.digest, client)?;
            let digest = if field == "body" { vote.digest } else { digest };
            Message::PrePrepare(cx.sign(Vote { digest, ..**vote }), Some(request))
        }
        Message::PrePrepare(vote, body) => {
            Message::PrePrepare(forge_vote(cx, vote, field, value), body.clone())
        }
        Message::Vote(vote) => Message::Vote(forge_vote(cx, vote, field, value)),
        Message::Reply(reply) => {
            let mut forged = **reply;
            match field {
                "view" => forged.view = value,
                "timestamp" => forged.timestamp = value,
                "tentative" => forged.tentative = value != 0,
                _ => forged.outcome = ReplyResult::Full(value),
            }
            Message::Reply(cx.sign(forged))
        }
        Message::Checkpoint(vote) => {
            let mut forged = **vote;
            match field {
                "place" => forged.sequence = value,
                _ => forged.digest = digest(cx, value),
            }
            Message::Checkpoint(cx.sign(forged))
        }
        Message::ViewChange(change) => {
            let forged = forge_change(cx, change, field, value);
            Message::ViewChange(Arc::new(cx.sign(forged)))
        }
        Message::NewView(new_view) => {
            let forged = forge_new_view(cx, new_view, field, value);
            Message::NewView(Arc::new(cx.sign(forged)))
        }
        Message::Status(status) => {
            let mut forged = **status;
            match field {
                "view" => forged.view = value,
                "stable" => forged.stable = value,
                _ => forged.executed = value,
            }
            Message::Status(cx.sign(forged))
        }
        Message::Fetch(missing) => Message::Fetch(cx.sign(match **missing {
            FetchTarget::Request(_) => FetchTarget::Request(digest(cx, value)),
            FetchTarget::State(_) => FetchTarget::State(value),
        })),
        Message::State(sequence, state) => match field {
            "place" => Message::State(value, Arc::clone(state)),
            "b" => Message::State(*sequence, corrupt_state(state, 1, value)),
            "c" => Message::State(*sequence, corrupt_state(state, 2, value)),
            _ => Message::State(*sequence, corrupt_state(state, 0, value)),
        },
        Message::Body(_) => return Err(ForgeError::NoSuchField),
    })
}

fn digest(cx: Context, value: u32) -> Digest {
    if value == 0 { Digest::NULL } else { Digest::fabricated(cx.me, value) }
}

fn forge_vote(cx: Context, vote: &Vote, field: &str, value: u32) -> Signed<Vote> {
    let mut forged = *vote;
    match field {
        "view" => forged.view = value,
        "place" => forged.sequence = value,
        "phase" => forged.phase = if value == 0 { Phase::Prepare } else { Phase::Commit },
        _ => forged.digest = digest(cx, value),
    }
    cx.sign(forged)
}

fn forge_request(request: &Request, field: &str, value: u32) -> Request {
    let (kind, key, operand) = encode_operation(request.operation);
    let mut forged = *request;
    match field {
        "timestamp" => forged.timestamp = value,
        "read" => forged.read_only = value != 0,
        "operation" => forged.operation = operation_of_kind(value, key, operand),
        "key" => {
            let key = StoreKey((value as usize % KEY_COUNT) as u8);
            forged.operation = operation_of_kind(kind.into(), key, operand);
        }
        _ => forged.operation = operation_of_kind(kind.into(), key, value),
    }
    forged
}

/// Returns the operation that has these parts, as [`encode_operation`] gives them.
fn operation_of_kind(kind: u32, key: StoreKey, value: u32) -> KeyValueOperation {
    match kind {
        0 => KeyValueOperation::Put(key, value),
        1 => KeyValueOperation::Add(key, value),
        _ => KeyValueOperation::Get(key),
    }
}

/// Returns the latest known request of `client`, other than the one with the digest `besides`.
fn other_request(
    replica: &ReplicaState,
    besides: Digest,
    client: ProcessId,
) -> Result<(Digest, SignedRequest), ForgeError> {
    let mut known = replica.bodies.iter().filter(|(_, it)| it.signer() == client).peekable();
    if known.peek().is_none() {
        return Err(ForgeError::NoRequest(client));
    }

    let others = known.filter(|(digest, _)| **digest != besides);
    let latest = others.max_by_key(|(_, request)| request.timestamp);
    let (digest, request) = latest.ok_or(ForgeError::SameRequest(client))?;
    Ok((*digest, Arc::clone(request)))
}

fn forge_change(cx: Context, change: &ViewChange, field: &str, value: u32) -> ViewChange {
    let mut forged = change.clone();
    match field {
        "view" => forged.view = value,
        "stable" => forged.stable = value,
        "checkpoint" => {
            let digest = digest(cx, value);
            forged.checkpoints.retain(|one| one.sequence != value);
            forged.checkpoints.push(Checkpoint { sequence: value, digest });
        }
        "omit" => forged.prepared.retain(|one| one.sequence != value),
        _ => {
            let view = forged.view.saturating_sub(1);
            let digest = Digest::NULL;
            let claim = Arc::new(PreparedClaim { view, sequence: value, digest, proof: None });
            let claims = match field {
                "vouch" => &mut forged.pre_prepared,
                _ => &mut forged.prepared,
            };
            claims.retain(|one| one.sequence != value);
            claims.push(claim);
        }
    }
    forged
}

fn forge_new_view(cx: Context, new_view: &NewView, field: &str, value: u32) -> NewView {
    let mut forged = new_view.clone();
    match field {
        "view" => forged.view = value,
        "leave-out" => forged.view_changes.retain(|change| change.signer() != ProcessId(value)),
        _ => {
            let digest =
                if field == "null" { Digest::NULL } else { Digest::fabricated(cx.me, value) };
            for vote in forged.pre_prepares.iter_mut().filter(|vote| vote.sequence == value) {
                *vote = cx.sign(Vote { digest, ..**vote });
            }
        }
    }
    forged
}
