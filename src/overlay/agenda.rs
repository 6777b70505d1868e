//! The event queue of One-Hop's aggregate model.

use super::churn::Churn;
use bivalent_engine::sim::Time;
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// The next event in an overlay under churn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Due<T> {
    /// A node joins or crashes.
    Change { node: u32, up: bool },
    /// A scheduled task.
    Planned(T),
}

/// Tasks in the order of their times. Ties are broken by the order of scheduling.
#[derive(Clone, Debug)]
pub struct Agenda<T> {
    due: BinaryHeap<Reverse<(Time, u64, T)>>,
    planned: u64,
}

impl<T: Ord> Default for Agenda<T> {
    fn default() -> Self {
        Self { due: BinaryHeap::new(), planned: 0 }
    }
}

impl<T: Ord> Agenda<T> {
    /// Schedules a task.
    pub fn plan(&mut self, at: Time, what: T) {
        self.planned += 1;
        self.due.push(Reverse((at, self.planned, what)));
    }

    /// Returns the time of the next task.
    pub fn next_at(&self) -> Time {
        self.due.peek().map_or(Time::NEVER, |Reverse((at, _, _))| *at)
    }

    pub fn pop(&mut self) -> Option<(Time, T)> {
        self.due.pop().map(|Reverse((at, _, what))| (at, what))
    }

    /// Removes the next task or change of membership that is due by `until`, and returns it with its
    /// time. Changes win ties.
    pub fn next_beside(&mut self, churn: &mut Churn, until: Time) -> Option<(Time, Due<T>)> {
        let (planned, change) = (self.next_at(), churn.next_at());
        if planned.min(change) > until {
            return None;
        }
        if change <= planned {
            let (at, node, up) = churn.pop()?;
            return Some((at, Due::Change { node, up }));
        }
        let (at, what) = self.pop()?;
        Some((at, Due::Planned(what)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::assert_matches;

    #[test]
    fn events_are_ordered_by_time_and_changes_win_ties() {
        let mut churn = Churn::new(1, &[true, false], Time(1_000), Time(1_000));
        let changes: Vec<Time> = std::iter::from_fn({
            let mut churn = churn.clone();
            move || churn.pop().map(|(at, _, _)| at)
        })
        .take(2)
        .collect();
        let mut agenda = Agenda::default();
        agenda.plan(changes[0], "with the first change");
        agenda.plan(Time(0), "before all");
        let mut next = |until| agenda.next_beside(&mut churn, until);

        assert_eq!(next(Time(0)), Some((Time(0), Due::Planned("before all"))));
        assert_eq!(next(Time(0)), None, "nothing more is due by then");
        assert_matches!(next(changes[0]), Some((at, Due::Change { .. })) if at == changes[0]);
        let planned = Due::Planned("with the first change");
        assert_eq!(next(changes[0]), Some((changes[0], planned)));
        assert_matches!(next(Time::NEVER), Some((at, Due::Change { .. })) if at == changes[1]);
    }
}
