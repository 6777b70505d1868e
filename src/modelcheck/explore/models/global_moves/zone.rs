//! The possible deadlines of timers that are on time, as a zone (Dill, 1989).
//!
//! A zone bounds each deadline relative to the present, and the difference of any two. It therefore
//! stands for every duration in every timer's range. All bounds are kept as tight as possible, so
//! equal zones have equal representations.

use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_statespace::Id;

/// An upper bound in microseconds: `2t` for less than `t`, and `2t + 1` for at most `t`.
type Bound = i64;

const NEGATIVE: Bound = 0;
const ZERO: Bound = 1;
const POSITIVE: Bound = 2;

fn sum(a: Bound, b: Bound) -> Bound {
    a + b - ((a | b) & 1)
}

/// A timer of a process.
pub type Key = (ProcessId, Id);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Deadline {
    key: Key,
    /// The bound on the deadline minus the present.
    ahead: Bound,
    /// The bound on the present minus the deadline.
    behind: Bound,
}

impl Deadline {
    /// True if the timer can fire without time passing.
    pub fn may_be_due(self) -> bool {
        self.behind >= ZERO
    }

    pub fn is_due(self) -> bool {
        self.ahead <= ZERO
    }

    /// Returns the timer, and the least and the most microseconds until it fires.
    pub fn range(self) -> (Key, u64, u64) {
        (self.key, (-(self.behind >> 1)) as u64, (self.ahead >> 1) as u64)
    }
}

/// The chance that a timer is the next to fire.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Chance {
    Impossible,
    /// It needs a tie with a random duration.
    Negligible,
    Possible,
    Certain,
}

/// The deadlines of all pending timers. Only those of the processes that are `up` hold time back.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Zone {
    /// Sorted by key.
    deadlines: Vec<Deadline>,
    /// The bounds on the first deadline minus the second that `deadlines` does not imply, sorted.
    differences: Vec<((Key, Key), Bound)>,
}

impl Zone {
    pub fn get(&self, key: Key) -> Option<Deadline> {
        self.deadlines.iter().find(|it| it.key == key).copied()
    }

    pub fn is_empty(&self) -> bool {
        self.deadlines.is_empty()
    }

    pub fn deadlines(&self) -> &[Deadline] {
        &self.deadlines
    }

    /// Sets a timer to any duration in a range, but to none only if `latest` is 0.
    pub fn set(&mut self, key: Key, earliest: u64, latest: u64) {
        self.retain(|other| other != key);
        let behind =
            if earliest == 0 && latest > 0 { NEGATIVE } else { ZERO - 2 * earliest as i64 };
        let index = self.deadlines.partition_point(|it| it.key < key);
        self.deadlines.insert(index, Deadline { key, ahead: ZERO + 2 * latest as i64, behind });
    }

    pub fn retain(&mut self, is_kept: impl Fn(Key) -> bool) {
        self.deadlines.retain(|it| is_kept(it.key));
        self.differences.retain(|((a, b), _)| is_kept(*a) && is_kept(*b));
    }

    fn running(&self, up: ProcessSet) -> impl Iterator<Item = Deadline> {
        self.deadlines.iter().copied().filter(move |it| up.contains(it.key.0))
    }

    /// Returns the bound on `a` minus `b`.
    fn difference(&self, a: Deadline, b: Deadline) -> Bound {
        match self.differences.binary_search_by_key(&(a.key, b.key), |it| it.0) {
            Ok(index) => self.differences[index].1,
            Err(_) if a.key == b.key => ZERO,
            Err(_) => sum(a.ahead, b.behind),
        }
    }

    /// Returns the bound on the earliest deadline minus `other`. If no timer runs, time can pass `other`.
    fn earliest_minus(&self, other: Deadline, up: ProcessSet) -> Bound {
        self.running(up).map(|it| self.difference(it, other)).min().unwrap_or(POSITIVE)
    }

    /// True if a timer must fire before the next message arrives.
    pub fn has_due_timer(&self, up: ProcessSet) -> bool {
        self.running(up).any(Deadline::is_due)
    }

    /// Returns the processes with such a timer.
    pub fn due_processes(&self, up: ProcessSet) -> ProcessSet {
        self.running(up).filter(|it| it.is_due()).map(|it| it.key.0).collect()
    }

    pub fn may_have_due_timer(&self) -> bool {
        self.deadlines.iter().any(|it| it.may_be_due())
    }

    pub fn chance_to_be_next(&self, timer: Deadline, up: ProcessSet) -> Chance {
        let against = |rival| match self.difference(rival, timer) {
            ..ZERO => Chance::Impossible,
            _ if self.difference(timer, rival) <= ZERO => Chance::Certain,
            ZERO => Chance::Negligible,
            _ => Chance::Possible,
        };
        self.running(up).map(against).min().unwrap_or(Chance::Certain)
    }

    /// Keeps the cases in which no timer is due, so that a message can arrive.
    pub fn assume_none_due(&mut self, up: ProcessSet) {
        if self.running(up).any(Deadline::may_be_due) {
            self.update(|zone, it| {
                (it.ahead, it.behind.min(sum(NEGATIVE, zone.earliest_minus(it, up))))
            });
        }
    }

    /// Keeps the cases in which `timer` is due.
    pub fn assume_due(&mut self, timer: Deadline) {
        self.update(|zone, it| (it.ahead.min(zone.difference(it, timer)), it.behind));
    }

    /// Keeps the cases in which `timer` is the next, and advances time to its deadline.
    pub fn wait_for(&mut self, timer: Deadline, up: ProcessSet) {
        self.update(|zone, it| (zone.difference(it, timer), zone.earliest_minus(it, up)));
    }

    /// Advances time by any duration up to the next deadline.
    pub fn wait_any_time(&mut self, up: ProcessSet) {
        self.update(|zone, it| (it.ahead, zone.earliest_minus(it, up)));
    }

    /// Gives each deadline new bounds, and keeps what is known about their differences.
    fn update(&mut self, bounds: impl Fn(&Self, Deadline) -> (Bound, Bound)) {
        let (mut next, mut uncertain) = (Self::default(), Vec::new());
        for &old in &self.deadlines {
            let (ahead, behind) = bounds(self, old);
            // A timer that expires while its process is not up stays due.
            let may_have_expired = behind > ZERO;
            let new = Deadline { key: old.key, ahead: ahead.max(ZERO), behind: behind.min(ZERO) };
            next.deadlines.push(new);
            if sum(new.ahead, new.behind) > ZERO {
                uncertain.push((old, new, may_have_expired));
            }
        }

        for &(a, new_a, may_have_expired) in &uncertain {
            for &(b, new_b, _) in uncertain.iter().filter(|(b, ..)| b.key != a.key) {
                let mut bound = self.difference(a, b);
                if may_have_expired {
                    // Its deadline is then the present.
                    bound = bound.max(new_b.behind);
                }
                if bound < sum(new_a.ahead, new_b.behind) {
                    next.differences.push(((a.key, b.key), bound));
                }
            }
        }
        *self = next;
    }

    pub fn write(&self, to: &mut Vec<u32>) {
        let key = |(p, timer): Key| [p.0, timer];
        let bound = |bound: Bound| [bound as u32, (bound >> 32) as u32];
        to.push(self.deadlines.len() as u32);
        for it in &self.deadlines {
            to.extend([key(it.key), bound(it.ahead), bound(-it.behind)].as_flattened());
        }
        for &((a, b), difference) in &self.differences {
            to.extend([key(a), key(b), bound(difference)].as_flattened());
        }
    }

    /// Reads the words of [`Self::write`].
    pub fn read(words: &[u32]) -> Self {
        let key = |[p, timer]: [u32; 2]| (ProcessId(p), timer);
        let bound = |[low, high]: [u32; 2]| i64::from(high) << 32 | i64::from(low);
        let rows = words[1..].as_chunks::<2>().0.as_chunks::<3>().0;
        let (deadlines, differences) = rows.split_at(words[0] as usize);
        let deadline =
            |&[a, b, c]: &[_; 3]| Deadline { key: key(a), ahead: bound(b), behind: -bound(c) };
        let difference = |&[a, b, c]: &[_; 3]| ((key(a), key(b)), bound(c));
        Self {
            deadlines: deadlines.iter().map(deadline).collect(),
            differences: differences.iter().map(difference).collect(),
        }
    }
}
