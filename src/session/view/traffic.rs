//! The messages that the network drawing treats specially: lost ones, late replies and repeats.

use bivalent_engine::run::{LoggedEffect, ProtocolText, TimeMachine};
use bivalent_engine::sim::{Action, LossReason, Network, ProcessId};
use bivalent_protocols::AnyProtocol;
use bivalent_wire::words::Language;
use bivalent_wire::{LossView, MessageView};
use std::collections::{BTreeMap, BTreeSet};

/// The number of recent steps whose losses are counted.
const LOSS_STEPS: u32 = 2000;

/// Returns the recent losses by link. A loss is forgotten when its receiver restarts, or when the
/// crash or the cut that caused it ends. One at a crashed receiver counts only from the step `since` on.
pub(super) fn losses(
    machine: &TimeMachine<AnyProtocol>,
    since: u32,
    language: Language,
) -> Vec<LossView> {
    let (log, network) = (machine.log(), machine.engine().network());
    let mut losses: Vec<LossView> = Vec::new();
    if machine.engine().intervention_count() == 0 && network.quality.loss == 0 {
        return losses;
    }
    let mut restarted = BTreeSet::new();
    for step in (machine.step().saturating_sub(LOSS_STEPS)..=machine.step()).rev() {
        for effect in log.effects(step).iter().rev() {
            let LoggedEffect::Lost { id, to, message, why, .. } = effect else { continue };
            let is_shown = match why {
                LossReason::Forged => false,
                LossReason::Cut => network.is_cut(id.from, *to),
                LossReason::SenderCrashed => !restarted.contains(&id.from),
                LossReason::ReceiverDown => step >= since,
                LossReason::Link | LossReason::Dropped => true,
            };
            let is_dropped = *why == LossReason::Dropped;
            if !is_shown || restarted.contains(to) || id.from == *to && !is_dropped {
                continue;
            }
            let link = (id.from.0, to.0);
            if let Some(later) = losses.iter_mut().find(|loss| (loss.from, loss.to) == link) {
                later.count += 1;
                later.is_dropped &= is_dropped;
            } else if losses.len() < LossView::MAX_LINKS {
                losses.push(LossView {
                    from: id.from.0,
                    to: to.0,
                    count: 1,
                    is_dropped,
                    is_at_receiver: *why == LossReason::ReceiverDown,
                    id: id.to_string(),
                    title: machine.protocol().kind(message).1.say(language).to_owned(),
                    mark: machine.protocol().proposed_value(message).map(|value| value.0),
                });
            }
        }
        if let Some(&Action::Recover(p, _)) = log.intervention(step) {
            restarted.insert(p);
        }
    }
    losses
}

/// Marks a positive reply as routine if its receiver has already sent the next request.
pub(super) fn with_late_replies(mut messages: Vec<MessageView>) -> Vec<MessageView> {
    let mut latest_requests: BTreeMap<(u32, u32), u32> = BTreeMap::new();
    for message in &messages {
        if message.label.accepts.is_none() && !message.label.is_routine {
            let latest = latest_requests.entry((message.from, message.to)).or_default();
            *latest = message.sent_step.max(*latest);
        }
    }
    for message in messages.iter_mut().filter(|message| message.label.accepts == Some(true)) {
        let request = latest_requests.get(&(message.to, message.from));
        message.label.is_routine |= request.is_some_and(|step| *step > message.sent_step);
    }
    messages
}

/// Marks a message to or from a slow process as routine if an earlier one of its kind is still on
/// the link. Retransmissions would otherwise fill the picture.
pub(super) fn with_repeats(mut messages: Vec<MessageView>, network: &Network) -> Vec<MessageView> {
    let is_slow = |p: u32| network.lags.contains_key(&ProcessId(p));
    let key = |message: &MessageView| (message.from, message.to, message.kind.clone());
    let mut first_steps: BTreeMap<(u32, u32, String), u32> = BTreeMap::new();
    for message in &messages {
        if !message.label.is_routine && (is_slow(message.from) || is_slow(message.to)) {
            let first = first_steps.entry(key(message)).or_insert(u32::MAX);
            *first = message.sent_step.min(*first);
        }
    }
    for message in &mut messages {
        if let Some(first) = first_steps.get(&key(message)) {
            message.label.is_routine |= *first < message.sent_step;
        }
    }
    messages
}
