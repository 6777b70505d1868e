//! The individual moves of a random run: deliveries, spontaneous actions (timeouts, requests,
//! crashes), forgeries and stale messages.

use super::generator::{EpisodeGenerator, MESSAGES_PER_STEP};
use super::run::{Action, ActionKind, MAX_TRIES, Run};
use crate::explore::FaultCounts;
use bivalent_engine::sim::ProcessId;

/// A condition on the kind and the cost of an action.
type Filter<'a> = &'a dyn Fn(ActionKind, FaultCounts) -> bool;

impl<R: Run> EpisodeGenerator<R> {
    /// Delivers a message if the model allows that now. On a FIFO link, the messages ahead of it are
    /// first delivered or dropped.
    pub fn deliver(&mut self, message: &R::Message) {
        if self.is_run_over() {
            return;
        }
        self.charge_listing();
        let (_, to) = self.state.run.link(message);
        self.take_urgent_moves(to);
        while !self.is_run_over()
            && let Some(one) = self.state.run.delivery(message, &mut self.draw)
        {
            let received = self.apply(one);
            self.take_urgent_moves(to);
            if received.is_none_or(|it| R::is_same(&it, message)) {
                return;
            }
        }
    }

    /// Makes `p` take an action that needs no message, such as a timeout, unless the run omits its
    /// kind. Returns the kind.
    pub fn act_spontaneously(&mut self, p: ProcessId, fits: Filter) -> Option<ActionKind> {
        let swarm = self.draw.swarm;
        self.take_urgent_moves(p);
        let kind = self.act(p, &|kind, cost| fits(kind, cost) && swarm.allows_action(kind))?;
        self.take_urgent_moves(p);
        Some(kind)
    }

    /// Applies a random action of `p` that satisfies `fits`, and returns its kind.
    pub fn act(&mut self, p: ProcessId, fits: Filter) -> Option<ActionKind> {
        self.charge_listing();
        let run = &self.state.run;
        let mut all = run.actions(p, &mut self.draw);
        self.draw.rng.shuffle(&mut all);
        let Action { kind, one, .. } = all.into_iter().find(|it| {
            fits(it.kind, it.cost)
                && run.remaining_budget().checked_sub(it.cost).is_some()
                && run.is_useful(&it.one)
        })?;
        self.apply(one);
        Some(kind)
    }

    pub fn forge_message(&mut self) {
        let state = &mut self.state;
        if let Some(one) = state.run.forge(&mut state.wave, state.group, &mut self.draw) {
            self.apply(one);
        }
    }

    /// Delivers a delayed or duplicated message to the acting process if that lets it make
    /// progress, as when it lacks one vote and counts one that it should not. Returns true if a
    /// message was delivered.
    pub fn deliver_stale_message(&mut self) -> bool {
        let (run, actor) = (&self.state.run, self.state.actor);
        if !run.is_ready(actor) || self.is_run_over() {
            return false;
        }
        let late = run.in_transit().iter().filter(|it| run.link(it).1 == actor);
        let mut all: Vec<_> = late.map(|it| (None, it.clone())).collect();
        if run.remaining_budget().duplicates > 0 {
            all.extend(run.duplicable_messages(actor).into_iter().map(|(nth, it)| (Some(nth), it)));
        }
        self.draw.rng.shuffle(&mut all);
        // A program's properties read its variables, so a duplicate can matter without any output.
        let takes_any_duplicate =
            self.progress_kinds.is_some() && self.draw.swarm.duplicates_freely();
        let causes_progress = |it: &R::Message| {
            !self.state.wave.iter().any(|new| R::is_same(new, it))
                && self.progress_kinds.as_ref().is_none_or(|all| all.contains(&run.shape(it).kind))
                && run.causes_progress(it)
        };
        let stale = all.into_iter().take(MAX_TRIES).find(|(delivery, it)| {
            takes_any_duplicate && delivery.is_some() || causes_progress(it)
        });
        let Some((delivery, message)) = stale else { return false };
        if let Some(nth) = delivery {
            self.state.run.duplicate(nth);
        }
        self.state.wave.clear();
        self.state.is_late = true;
        self.deliver(&message);
        self.state.is_late = false;
        true
    }

    pub fn take_urgent_moves(&mut self, p: ProcessId) {
        while !self.is_run_over()
            && let Some(one) = self.state.run.urgent_move(p, &mut self.draw)
        {
            self.apply(one);
        }
    }

    /// Applies a move, and returns the message that it receives. Those that it sends join the next
    /// batch to deliver.
    fn apply(&mut self, one: R::Move) -> Option<R::Message> {
        if self.is_run_over() {
            return None;
        }
        let state = &mut self.state;
        let Some(step) = state.run.step(one, state.novelty.observed, &mut self.draw) else {
            self.messages_handled += MESSAGES_PER_STEP;
            return None;
        };
        self.steps += 1;
        self.messages_handled += step.sent.len() as u64 + MESSAGES_PER_STEP * step.extra_cost;
        let cause = step.received.as_ref().filter(|_| step.is_more_than_reply);
        state.novelty.observe(&step, cause.filter(|_| state.is_late).map(|it| state.run.shape(it)));
        if let (Some(kinds), Some(message)) = (&mut self.progress_kinds, cause) {
            let kind = state.run.shape(message).kind;
            kinds.extend((!kinds.contains(&kind)).then_some(kind));
        }
        state.is_broadcast |= step.received.is_some() && step.sent.len() > 1;
        state.wave.extend(step.sent);
        step.received
    }
}
