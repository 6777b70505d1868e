//! The messages that the network drawing treats specially: lost ones, late replies and repeats.

use bivalent_engine::run::{LoggedEffect, ProtocolText, TimeMachine};
use bivalent_engine::sim::{Action, LossReason, Network, ProcessId};
use bivalent_protocols::AnyProtocol;
use bivalent_wire::words::Language;
use bivalent_wire::{LossView, MessageView};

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
    let mut restarted = Vec::new();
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
            restarted.push(p);
        }
    }
    losses
}

/// Marks a positive reply as routine if its receiver has already sent the next request. A view
/// lists few enough messages to compare all pairs.
pub(super) fn mark_late_replies(messages: &mut [MessageView]) {
    for index in 0..messages.len() {
        let MessageView { from, to, sent_step, ref label, .. } = messages[index];
        let is_next_request = |it: &MessageView| {
            let is_request = it.label.accepts.is_none() && !it.label.is_routine;
            is_request && (it.from, it.to) == (to, from) && it.sent_step > sent_step
        };
        if label.accepts == Some(true) && messages.iter().any(is_next_request) {
            messages[index].label.is_routine = true;
        }
    }
}

/// Marks a message to or from a slow process as routine if an earlier one of its kind is still on
/// the link. Retransmissions would otherwise fill the picture.
pub(super) fn mark_repeats(messages: &mut [MessageView], network: &Network) {
    let is_slow = |p: u32| network.lags.contains_key(&ProcessId(p));
    for index in 0..messages.len() {
        let MessageView { from, to, sent_step, ref kind, .. } = messages[index];
        let is_original = |it: &MessageView| {
            let is_alike = (it.from, it.to, &it.kind) == (from, to, kind);
            is_alike && !it.label.is_routine && it.sent_step < sent_step
        };
        if (is_slow(from) || is_slow(to)) && messages.iter().any(is_original) {
            messages[index].label.is_routine = true;
        }
    }
}
