//! Replays the moves that remain of a counterexample in a rollout.
//!
//! Removing one election lowers all later terms and so changes every later message. A move
//! therefore delivers the message it names if that is in transit, and otherwise the latest message
//! of the same shape on its link.

use super::{Rollout, SharedMessage, large_message_cost};
use crate::explore::forgery::Forgery;
use crate::explore::moves::{Move, MoveKind};
use crate::explore::shape::ValueShape;
use crate::explore::shrinking::{Replayer, ShrinkableMove};
use bivalent_engine::sim::{Process, ProcessId, ProcessSet, ProcessStatus};
use std::rc::Rc;

impl<P: Process> Replayer for Rollout<'_, P> {
    type Run = Self;
    type Move = Move<P>;

    fn apply_similar(&mut self, run: &mut Self, one: &Move<P>) -> u64 {
        if run.reached_target { 0 } else { apply_similar(run, one).unwrap_or(1) }
    }

    fn finish(&mut self, run: Self) -> Option<Vec<Move<P>>> {
        run.reached_target.then_some(run.trace)
    }

    fn is_exhausted(&self) -> bool {
        self.environment.is_out_of_operations()
    }
}

impl<P: Process> ShrinkableMove for Move<P> {
    fn process(&self) -> Option<ProcessId> {
        Some(self.process)
    }
}

/// Replays a trace on lossless FIFO links, delivering the messages that it had dropped. Returns
/// `None` if it then misses the search target.
pub(in crate::explore) fn replay_without_loss<P: Process>(
    mut rollout: Rollout<'_, P>,
    trace: &[Move<P>],
) -> Option<Vec<Move<P>>> {
    for one in trace {
        if let MoveKind::Receive { envelope, .. } = &one.kind {
            let envelope =
                closest_message(&rollout, (envelope.from, envelope.to), &envelope.message);
            for envelope in envelope.map_or_default(|it| rollout.messages_ahead_of(it)) {
                if !rollout.reached_target {
                    let arrival = MoveKind::Receive { envelope, is_duplicate: false };
                    apply_similar(&mut rollout, &Move::new(one.process, arrival));
                }
            }
        }
        if !rollout.reached_target {
            apply_similar(&mut rollout, one);
        }
    }
    rollout.reached_target.then_some(rollout.trace)
}

/// Applies the enabled move that is most similar to `one`, if any. Returns its cost in search
/// steps.
fn apply_similar<P: Process>(rollout: &mut Rollout<'_, P>, one: &Move<P>) -> Option<u64> {
    let p = one.process;
    rollout.remaining_budget.checked_sub(rollout.fault_cost(p, &one.kind))?;
    let slot = rollout.process_state(p);
    let is_ready = rollout.is_ready(p);
    let is_possible = match &one.kind {
        MoveKind::Receive { .. } | MoveKind::ClientRequest(_) => is_ready,
        MoveKind::Fire(timer) => is_ready && slot.timers.iter().any(|it| it.timer == *timer),
        MoveKind::Choose(option) => {
            slot.status == ProcessStatus::Up && slot.choices.first().is_some_and(|all| option < all)
        }
        MoveKind::Reboot => slot.status == ProcessStatus::Up,
        MoveKind::Recover => slot.status == ProcessStatus::Crashed,
        MoveKind::Resume => slot.status == ProcessStatus::Paused,
        MoveKind::BecomeByzantine(_) | MoveKind::Forge(_) => rollout.may_be_byzantine(p),
    };
    let move_kind = match is_possible.then_some(&one.kind)? {
        MoveKind::Receive { envelope, is_duplicate } => {
            let envelope = closest_message(rollout, (envelope.from, p), &envelope.message)?;
            let envelope = if rollout.environment.is_lossy_fifo {
                Rc::clone(envelope)
            } else {
                rollout.next_on_link(envelope)?
            };
            MoveKind::Receive { envelope, is_duplicate: *is_duplicate }
        }
        MoveKind::Forge(forgery) => MoveKind::Forge(Rc::new(forge(rollout, p, forgery)?)),
        other => other.clone(),
    };
    Some(1 + large_message_cost(&rollout.apply(p, move_kind, one.crashed_after)))
}

/// Returns the message in transit on `link` that best matches `message`.
fn closest_message<'a, P: Process>(
    rollout: &'a Rollout<'_, P>,
    link: (ProcessId, ProcessId),
    message: &P::Message,
) -> Option<&'a SharedMessage<P>> {
    let all = || rollout.in_transit.iter().filter(|it| (it.from, it.to) == link);
    all().find(|it| it.message == *message).or_else(|| {
        let shape = ValueShape::from_value(message).shape;
        all().rfind(|it| ValueShape::from_value(&it.message).shape == shape)
    })
}

fn forge<P: Process>(
    rollout: &mut Rollout<'_, P>,
    byzantine: ProcessId,
    forgery: &Forgery<P::Message>,
) -> Option<Forgery<P::Message>> {
    let closest = |to: &ProcessId| closest_message(rollout, (byzantine, *to), &forgery.original);
    let original = forgery.to.iter().find_map(closest)?.message.clone();
    let to = ProcessSet::from_iter(forgery.to.iter().copied());
    let forged = rollout.forged_message(byzantine, &original, (forgery.field, forgery.value))?;
    let to = rollout.forge((byzantine, to), &original, &forged).iter().map(|it| it.to).collect();
    Some(Forgery { original, to, ..*forgery })
}
