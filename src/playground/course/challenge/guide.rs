//! Guides the visitor who runs an algorithm by hand: the moves on offer, the hint, and the reason for
//! each click.

use super::attempt::{Attempt, is_local_delivery};
use super::{Challenge, parse_move};
use bivalent_engine::sim::Action;
use bivalent_session::{OpenRun, explain_in, open_at_link_step};
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::{Language, capitalize};
use bivalent_wire::{Gesture, Move, RunView, say};
use std::cmp::Reverse;

impl Challenge {
    /// Makes the view of a move's last step explain the step that matters: the first that sends
    /// something, or else the first.
    pub(super) fn explain_last_move(
        &self,
        view: &mut RunView,
        attempt: &Attempt,
        run: &OpenRun,
        language: Language,
    ) -> Option<()> {
        let last = attempt.own.last().filter(|last| last.step == view.step)?.step;
        let events = run.events(self.start.at + 1, last + 1, Language::English).events;

        // A move is one action or one click's, and then the messages that processes send to themselves.
        let end = events.iter().rposition(|event| !is_local_delivery(event))? + 1;
        let actions = attempt.actions();
        let chosen = actions.get(..end)?;
        let length = self.clicks.iter().find(|click| chosen.ends_with(click)).map_or(1, Vec::len);
        let steps = &events[end - length..];
        let telling = steps.iter().find(|event| !event.sends.is_empty()).or(steps.first())?;

        let mut copy = open_at_link_step(run.link()).ok()?;
        copy.seek(telling.step);
        explain_in(&copy, view, language);
        Some(())
    }

    /// Reduces a view to what a guided challenge is about, and words its hint.
    pub(super) fn guide(&self, view: &mut RunView, language: Language) {
        // The visitor clicks in the network, so it gets the room, also after a win.
        (view.screen.is_wide, view.opens.0) = (false, ViewKind::Network);
        view.main_properties.clear();

        for process in &mut view.processes {
            process.timers.retain(|timer| self.is_in_solution(&format!("fire.{}", timer.id)));

            // The visitor is the network here, and not the Byzantine process.
            process.caption.take_if(|_| process.is_byzantine);
        }
        offer_batches(view);

        // A detour can change the IDs of the solution's messages. The latest one then leads on.
        let latest = view.messages.iter().min_by_key(|message| Reverse(message.sent_step));
        if let Some(challenge) = view.challenge.as_mut().filter(|it| it.accepts(Gesture::Deliver)) {
            let delivery = latest.map(|message| Move::Gesture(format!("next.{}", message.id)));
            challenge.next_move = challenge.next_move.take().or(delivery);
        }

        let hint = hint(view, language).unwrap_or_default();
        if let Some(challenge) = &mut view.challenge {
            challenge.hint = hint;
        }
    }
}

/// Returns the IDs of the messages that a click delivers.
fn delivered_by(click: &str) -> Vec<String> {
    let actions = parse_move(click).unwrap_or_default();
    actions.iter().filter_map(Action::affected_message).map(|id| id.to_string()).collect()
}

/// Offers each click only while all its messages are in flight, and hides the other messages.
fn offer_batches(view: &mut RunView) {
    let Some(click) = view.challenge.as_mut().and_then(|it| it.click.as_mut()) else { return };

    let mut offered = Vec::new();
    for act in &mut click.acts {
        let batch = delivered_by(act);
        if batch.iter().all(|id| view.messages.iter().any(|message| message.id == *id)) {
            offered.extend(batch);
        } else {
            act.clear();
        }
    }
    view.messages.retain(|message| offered.contains(&message.id));
}

/// Names the next move of the solution.
fn hint(view: &RunView, language: Language) -> Option<String> {
    let challenge = view.challenge.as_ref()?;
    let Move::Gesture(next) = challenge.next_move.as_ref()? else { return None };
    let first = parse_move(next)?.into_iter().next()?;

    if let Action::Fire(timer) = &first {
        let name = view.name(timer.process.0);
        return Some(say!(language, "Time out {name}.", "让 {name} 超时。"));
    }

    let message = view.message(&first.affected_message()?.to_string())?;
    let (from, to) = (view.name(message.from), view.name(message.to));
    let title = capitalize(message.label.name.as_deref().unwrap_or(&message.title));
    Some(if challenge.click.is_some() {
        say!(language, "Deliver the messages for {to}.", "送达发给 {to} 的消息。")
    } else if title.is_empty() {
        say!(language, "Deliver the message from {from} to {to}.", "送达 {from} 发给 {to} 的消息。")
    } else {
        say!(
            language,
            "Deliver {title} from {from} to {to}.",
            "送达 {from} 发给 {to} 的“{title}”。"
        )
    })
}
