//! The changes to a counterexample that are worth trying, and the moves of each.

use super::recording::{Move, NEVER, Recording};
use bivalent_engine::sim::{Action, Process, ProcessId};
use bivalent_wire::CauseKind;
use std::collections::BTreeSet;

pub enum Change {
    /// Leaves out a crash, a duplicate or a lie, or delivers a lost message.
    TakeBack(Move),
    /// Lets a process handle the second move just before the first.
    Swap(Move, Move),
    /// Delivers a lost message, and leaves out all later timeouts, which could overtake its effects.
    TakeBackWithTimeouts(Move),
}

/// Returns the kind of a fault that can be taken back.
pub fn fault_kind(action: &Action) -> Option<CauseKind> {
    match action {
        Action::Crash(_) | Action::CrashDuring(..) | Action::CrashDuringRestart(..) => {
            Some(CauseKind::Crash)
        }
        Action::Duplicate(_) => Some(CauseKind::Duplicate),
        Action::Forge(..) | Action::Send(..) | Action::Replay(..) => Some(CauseKind::Lie),
        Action::Drop(_) => Some(CauseKind::Loss),
        _ => None,
    }
}

impl Recording {
    /// Lists the changes in the order in which to try them. Among several true causes, a fault
    /// usually tells more than an order, and a late step more than an early one.
    pub fn changes(&self) -> Vec<Change> {
        let faults = self.moves.iter().rev().filter(|it| fault_kind(&it.action).is_some());
        let (losses, others): (Vec<&Move>, Vec<&Move>) =
            faults.partition(|it| matches!(it.action, Action::Drop(_)));

        let mut all: Vec<_> =
            others.iter().chain(&losses).map(|it| Change::TakeBack(Move::clone(it))).collect();
        all.extend(self.swaps());
        all.extend(losses.into_iter().cloned().map(Change::TakeBackWithTimeouts));
        all
    }

    fn swaps(&self) -> Vec<Change> {
        let byzantine = self.machine.engine().byzantine_onsets();
        // A crash is planned for whichever step comes next, so a swap would move it too.
        let is_handled = |it: &&Move| {
            let is_correct = byzantine.iter().all(|(_, p)| it.process != Some(*p));
            is_correct && !it.is_lost && !it.is_interrupted
        };
        // A request comes when its client pleases, so it is never the one that is late.
        let may_be_late = |it: &Move| matches!(it.action, Action::Deliver(_) | Action::Fire(_));
        let undelivered = self.undelivered();

        let mut swaps = Vec::new();
        for first in self.moves.iter().rev().filter(is_handled) {
            if !may_be_late(first) && !matches!(first.action, Action::Input(..)) {
                continue;
            }
            for second in self.moves.iter().chain(&undelivered).filter(is_handled) {
                if second.step > first.step
                    && second.process == first.process
                    && may_be_late(second)
                {
                    swaps.push(Change::Swap(first.clone(), second.clone()));
                }
            }
        }
        swaps
    }

    /// Returns the arrivals of the messages that no handler gets, the latest message first.
    fn undelivered(&self) -> Vec<Move> {
        let handled =
            self.moves.iter().filter(|it| matches!(it.action, Action::Deliver(_)) && !it.is_lost);
        let handled: Vec<_> = handled.filter_map(Move::message).collect();

        let mut arrivals = Vec::new();
        for step in (0..=self.machine.step()).rev() {
            let sent = self.messages.iter().rev().filter(|(_, it)| it.step == step);
            let missing = sent.filter(|(id, _)| !handled.contains(id));
            arrivals.extend(missing.filter_map(|(id, _)| self.arrival(*id, NEVER)));
        }
        arrivals
    }

    /// Returns the moves of the changed run, or `None` if the change contradicts causality.
    pub fn moves_with(&self, change: &Change) -> Option<Vec<Move>> {
        match change {
            Change::TakeBack(fault) => Some(self.without(fault)),
            Change::Swap(first, second) => self.swapped(first, second),
            Change::TakeBackWithTimeouts(loss) => {
                let mut moves = self.without(loss);
                moves.retain(|it| it.timer.is_none() || it.step < loss.step);
                Some(moves)
            }
        }
    }

    /// Takes a fault back. The restart after a crash is then impossible, and is skipped like any
    /// such move.
    fn without(&self, fault: &Move) -> Vec<Move> {
        // A reliable link loses a message only if one of its ends crashes.
        let model =
            self.start.engine().configuration().state_of(ProcessId(0)).process.system_model();
        let crashed = fault.action.process().filter(|_| model.loss == Some(false));

        let mut moves = Vec::new();
        for one in &self.moves {
            let is_excused = one
                .message()
                .zip(self.message_of(one))
                .is_some_and(|(id, sent)| [Some(id.from), Some(sent.to)].contains(&crashed));
            match one.action {
                Action::Drop(id) if one == fault || is_excused => {
                    moves.extend(self.arrival(id, one.step));
                }
                _ if one == fault => {}
                _ => moves.push(one.clone()),
            }
        }
        moves
    }

    /// Moves `second`, with all that it needs, to just before `first`.
    fn swapped(&self, first: &Move, second: &Move) -> Option<Vec<Move>> {
        let needed = self.prerequisites(second);
        if needed.contains(&first.step) {
            return None;
        }

        // A random choice is a step of its own, but belongs to the handler that makes it.
        let later = self.moves.iter().filter(|it| it.step > second.step);
        let choices = later
            .filter(|it| it.process == second.process)
            .take_while(|it| matches!(it.action, Action::Choose(..)));
        let moved: Vec<Move> = [second].into_iter().chain(choices).cloned().collect();

        let is_undone_loss = |it: &Move| {
            let is_loss = it.is_lost || matches!(it.action, Action::Drop(_));
            is_loss && second.step == NEVER && it.message() == second.message()
        };
        let others = self.moves.iter().filter(|it| !moved.contains(it) && !is_undone_loss(it));
        let (before, after): (Vec<Move>, Vec<Move>) =
            others.cloned().partition(|it| it.step < first.step || needed.contains(&it.step));
        Some([before, moved, after].concat())
    }

    /// Returns the steps that must precede a move, if its own process may be at any point.
    fn prerequisites(&self, target: &Move) -> BTreeSet<u32> {
        let mut found = BTreeSet::new();
        let mut open = vec![target];
        while let Some(later) = open.pop() {
            for earlier in self.moves.iter().take_while(|it| it.step < later.step) {
                // A move without a process or a message changes the whole system, as a partition does.
                let is_ordered = match earlier.process {
                    Some(p) => later.process == Some(p),
                    None => earlier.message().is_none(),
                };
                let is_needed = self.enables(earlier, later) || is_ordered && later != target;
                if is_needed && found.insert(earlier.step) {
                    open.push(earlier);
                }
            }
        }
        found
    }

    /// True if `earlier` makes the message or timer of `later`, or clears its FIFO link.
    fn enables(&self, earlier: &Move, later: &Move) -> bool {
        if later.origin == Some(earlier.step) {
            return true;
        }
        let (Some(theirs), Some(ours)) = (earlier.message(), later.message()) else { return false };
        if theirs == ours {
            return matches!(earlier.action, Action::Duplicate(_) | Action::Forge(..));
        }

        let receiver = |id| self.messages.get(&id).map(|sent| sent.to);
        let shares_link = theirs.from == ours.from && receiver(theirs) == receiver(ours);
        self.start.engine().network().fifo && shares_link && theirs < ours
    }
}
