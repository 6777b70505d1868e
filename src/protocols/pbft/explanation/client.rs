//! Explains the steps of a client.

use crate::pbft::client::Client;
use crate::pbft::messages::{Message, Output, Reply};
use crate::pbft::monitors::ReplicationEvent;
use crate::pbft::process::PbftProcess;
use crate::shared::tally::tally;
use bivalent_engine::run::{Step, Trigger};
use bivalent_engine::sim::{ProcessSet, Signed};
use bivalent_wire::words::{Language, list};
use bivalent_wire::{phrase, say};

/// Explains a step. `client` is the state before it.
pub fn of_step(
    step: &Step<'_, PbftProcess>,
    client: &Client,
    language: Language,
) -> Option<String> {
    match step.trigger {
        Trigger::Message(_, Message::Reply(reply)) if !step.is_ignored => {
            count_replies(step, client, reply, language)
        }
        Trigger::Timer(_) if !step.sent.is_empty() => Some(say!(
            language,
            "Too few matching replies came in time, so it asks every replica.",
            "按时到达的一致应答不够，于是它向每个副本发出请求。"
        )),
        _ => None,
    }
}

fn count_replies(
    step: &Step<'_, PbftProcess>,
    client: &Client,
    reply: &Signed<Reply>,
    language: Language,
) -> Option<String> {
    let is_accepted = |it: &&Output| matches!(it, Output::Event(ReplicationEvent::Accepted { .. }));
    let has_accepted = step.outputs.iter().any(is_accepted);

    // A tentative reply counts only toward a whole quorum of one view.
    let pending = client.state.pending.as_ref()?;
    let counts = |other: &Reply| match reply.tentative {
        true => pending.counts_in_view(other, reply.view),
        false => has_accepted || !other.tentative,
    };
    let need = if reply.tentative { client.config.quorum } else { client.config.reply_quorum() };
    let mut senders = ProcessSet::from_iter([reply.signer()]);
    for other in &pending.replies {
        if other.outcome.digest() == reply.outcome.digest() && counts(other) {
            senders.insert(other.signer());
        }
    }

    let (count, who) = (senders.len(), list(language, senders.iter()));
    Some(match (has_accepted, count < need) {
        (true, true) if !client.config.bug.waits_for_matching_replies() => say!(
            language,
            "It does not wait for another replica to agree.",
            "它没有等其他副本给出相同的结果。"
        ),
        (true, _) => say!(
            language,
            "It has this result from {who}, which is enough.",
            "这个结果来自 {who}，数量已够。"
        ),
        (false, true) => {
            tally((count, need), phrase!("matching replies", "条一致的应答"), senders, language)
        }
        (false, false) => say!(
            language,
            "It has only hashes, and waits for the result itself.",
            "它只收到了摘要，还在等结果本身。"
        ),
    })
}
