//! Shrinks a counterexample by removing moves (delta debugging).
//!
//! Removing one election lowers all later terms and so changes every later message. A move
//! therefore delivers the message it names if that is in transit, and otherwise the latest message
//! of the same shape on its link.

use super::lies::Lie;
use super::moves::{Move, What};
use super::outline::Outline;
use super::trial::{Mail, Trial, bulk};
use bivalent_engine::sim::{Process, ProcessId, ProcessSet, Status};
use bivalent_wire::widening::tuning::MAX_SHRINK_MOVES;
use std::rc::Rc;

/// Returns the shortest trace to the search target that it can build from these moves.
pub(super) fn shorten<P: Process>(start: &Trial<'_, P>, way: Vec<Move<P>>) -> Vec<Move<P>> {
    let mut best = Best { way, tried: 0 };
    let mut before = usize::MAX;
    while best.way.len() < before {
        before = best.way.len();
        for p in start.setting.processes().iter() {
            best.try_with(start, |_, one| one.process != p);
        }
        let mut size = best.way.len();
        while size > 1 {
            size = size * 2 / 3;
            best.try_without_each(start, size);
        }
    }
    best.way
}

/// Replays a trace on lossless FIFO links, delivering the messages that it had dropped. Returns
/// `None` if it then misses the search target.
pub(super) fn without_loss<P: Process>(
    mut trial: Trial<'_, P>,
    way: &[Move<P>],
) -> Option<Vec<Move<P>>> {
    for one in way {
        if let What::Receive { letter, .. } = &one.what {
            let letter = like(&trial, (letter.from, letter.to), &letter.message);
            for letter in letter.map(|it| trial.ahead_of(it)).unwrap_or_default() {
                if !trial.is_found {
                    let arrival = What::Receive { letter, is_copy: false };
                    repeat(&mut trial, &Move::new(one.process, arrival));
                }
            }
        }
        if !trial.is_found {
            repeat(&mut trial, one);
        }
    }
    trial.is_found.then_some(trial.way)
}

struct Best<P: Process> {
    way: Vec<Move<P>>,
    tried: u64,
}

impl<P: Process> Best<P> {
    /// Tries to remove `size` consecutive moves, at successive positions.
    fn try_without_each(&mut self, start: &Trial<'_, P>, size: usize) {
        let (mut trial, mut from) = (start.clone(), 0);
        while from + size < self.way.len() && self.tried < MAX_SHRINK_MOVES {
            if !self.try_with(&trial, |nth, _| nth >= from + size) {
                let to = from + size.div_ceil(4);
                self.way[from..to].iter().for_each(|one| _ = repeat(&mut trial, one));
                from = to;
            }
        }
    }

    /// Continues `rollout` with the moves that `is_kept` selects. Returns true if the result is the
    /// new shortest trace.
    fn try_with(
        &mut self,
        trial: &Trial<'_, P>,
        is_kept: impl Fn(usize, &Move<P>) -> bool,
    ) -> bool {
        let mut trial = trial.clone();
        for (_, one) in self.way.iter().enumerate().filter(|(nth, one)| is_kept(*nth, one)) {
            if !trial.is_found && self.tried < MAX_SHRINK_MOVES {
                self.tried += repeat(&mut trial, one).unwrap_or(1);
            }
        }
        if trial.setting.is_out_of_operations() {
            self.tried = MAX_SHRINK_MOVES;
        }
        let is_better = trial.is_found && trial.way.len() < self.way.len();
        if is_better {
            self.way = trial.way;
        }
        is_better
    }
}

/// Applies the closest enabled match of this move, if any. Returns its cost in steps.
fn repeat<P: Process>(trial: &mut Trial<'_, P>, one: &Move<P>) -> Option<u64> {
    let p = one.process;
    trial.left.pay(trial.cost(p, &one.what))?;
    let (slot, is_ready) = (trial.slot(p), trial.is_ready(p));
    let is_possible = match &one.what {
        What::Receive { .. } | What::Ask(_) => is_ready,
        What::Fire(timer) => is_ready && slot.timers.iter().any(|it| it.timer == *timer),
        What::Choose(option) => {
            slot.status == Status::Up && slot.choices.first().is_some_and(|all| option < all)
        }
        What::Reboot => slot.status == Status::Up,
        What::Recover => slot.status == Status::Crashed,
        What::Resume => slot.status == Status::Paused,
        What::Turn(_) | What::Lie(_) => trial.may_lie(p),
        What::Stop => false,
    };
    let what = match is_possible.then_some(&one.what)? {
        What::Receive { letter, is_copy } => {
            let letter = like(trial, (letter.from, p), &letter.message)?;
            let letter =
                if trial.setting.drops { Rc::clone(letter) } else { trial.next_for(letter)? };
            What::Receive { letter, is_copy: *is_copy }
        }
        What::Lie(lie) => What::Lie(Rc::new(forge(trial, p, lie)?)),
        other => other.clone(),
    };
    Some(1 + bulk(&trial.take(p, what, one.crashed_after.is_some())))
}

/// Returns the message in transit on `link` that best matches `message`.
fn like<'a, P: Process>(
    trial: &'a Trial<'_, P>,
    link: (ProcessId, ProcessId),
    message: &P::Message,
) -> Option<&'a Mail<P>> {
    let all = || trial.mail.iter().filter(|it| (it.from, it.to) == link);
    all().find(|it| it.message == *message).or_else(|| {
        let shape = Outline::of(message).shape;
        all().rfind(|it| Outline::of(&it.message).shape == shape)
    })
}

fn forge<P: Process>(
    trial: &mut Trial<'_, P>,
    liar: ProcessId,
    lie: &Lie<P::Message>,
) -> Option<Lie<P::Message>> {
    let meant = &lie.to.iter().find_map(|to| like(trial, (liar, *to), &lie.meant))?.message;
    let (meant, to) = (meant.clone(), ProcessSet::from_iter(lie.to.iter().copied()));
    let forged = trial.forged(liar, &meant, (lie.field, lie.value))?;
    let to = trial.forge((liar, to), &meant, &forged).iter().map(|it| it.to).collect();
    Some(Lie { meant, to, ..*lie })
}
