//! Shrinks a counterexample by removing moves (delta debugging).
//!
//! Removing one election lowers all later terms and so changes every later message. A move
//! therefore delivers the message it names if that is in transit, and otherwise the latest message
//! of the same shape on its link.

use super::forgery::Forgery;
use super::moves::{Move, MoveKind};
use super::rollout::{Rollout, SharedMessage, large_message_cost};
use super::shape::ValueShape;
use bivalent_engine::sim::{Process, ProcessId, ProcessSet, ProcessStatus};
use bivalent_wire::widening::tuning::MAX_SHRINK_MOVES;
use std::rc::Rc;

/// Removes as many moves from `trace` as it can while the trace still reaches the search target.
pub(super) fn shrink<P: Process>(start: &Rollout<'_, P>, trace: Vec<Move<P>>) -> Vec<Move<P>> {
    let mut best = Shrinker { trace, tried: 0 };
    let mut before = usize::MAX;
    while best.trace.len() < before {
        before = best.trace.len();
        for p in start.environment.processes().iter() {
            best.try_subset(start, |_, one| one.process != p);
        }
        let mut size = best.trace.len();
        while size > 1 {
            size = size * 2 / 3;
            best.try_removing_chunks(start, size);
        }
    }
    best.trace
}

/// Replays a trace on lossless FIFO links, delivering the messages that it had dropped. Returns
/// `None` if it then misses the search target.
pub(super) fn replay_without_loss<P: Process>(
    mut rollout: Rollout<'_, P>,
    trace: &[Move<P>],
) -> Option<Vec<Move<P>>> {
    for one in trace {
        if let MoveKind::Receive { envelope, .. } = &one.kind {
            let envelope =
                closest_message(&rollout, (envelope.from, envelope.to), &envelope.message);
            for envelope in envelope.map(|it| rollout.messages_ahead_of(it)).unwrap_or_default() {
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

struct Shrinker<P: Process> {
    trace: Vec<Move<P>>,
    tried: u64,
}

impl<P: Process> Shrinker<P> {
    /// Tries to remove `size` consecutive moves, at successive positions.
    fn try_removing_chunks(&mut self, start: &Rollout<'_, P>, size: usize) {
        let mut rollout = start.clone();
        let mut from = 0;
        while from + size < self.trace.len() && self.tried < MAX_SHRINK_MOVES {
            if !self.try_subset(&rollout, |nth, _| nth >= from + size) {
                let to = from + size.div_ceil(4);
                self.trace[from..to].iter().for_each(|one| _ = apply_similar(&mut rollout, one));
                from = to;
            }
        }
    }

    /// Continues `rollout` with the moves that `is_kept` selects. Returns true if the result is the
    /// new shortest trace.
    fn try_subset(
        &mut self,
        rollout: &Rollout<'_, P>,
        is_kept: impl Fn(usize, &Move<P>) -> bool,
    ) -> bool {
        let mut rollout = rollout.clone();
        for (_, one) in self.trace.iter().enumerate().filter(|(nth, one)| is_kept(*nth, one)) {
            if !rollout.reached_target && self.tried < MAX_SHRINK_MOVES {
                self.tried += apply_similar(&mut rollout, one).unwrap_or(1);
            }
        }
        if rollout.environment.is_out_of_operations() {
            self.tried = MAX_SHRINK_MOVES;
        }
        let is_better = rollout.reached_target && rollout.trace.len() < self.trace.len();
        if is_better {
            self.trace = rollout.trace;
        }
        is_better
    }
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
        MoveKind::Stop => false,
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
    Some(1 + large_message_cost(&rollout.apply(p, move_kind, one.crashed_after.is_some())))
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
    let original = &forgery
        .to
        .iter()
        .find_map(|to| closest_message(rollout, (byzantine, *to), &forgery.original))?
        .message;
    let original = original.clone();
    let to = ProcessSet::from_iter(forgery.to.iter().copied());
    let forged = rollout.forged_message(byzantine, &original, (forgery.field, forgery.value))?;
    let to = rollout.forge((byzantine, to), &original, &forged).iter().map(|it| it.to).collect();
    Some(Forgery { original, to, ..*forgery })
}
