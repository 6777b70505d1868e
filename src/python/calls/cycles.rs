//! Finds the tasks that wait for each other, in the wait-for graph of several processes.
//!
//! A task waits for the holder of a lock, for the handler of its call, or for the tasks that it has
//! gathered. Any other wait may end, such as a `sleep`, a `wait_until`, or a call whose handler was
//! lost in a crash.

use super::handlers::{CALL_IN_ENTRY, SENDER_IN_ENTRY};
use super::locks::held_locks_in;
use super::{Wait, tasks};
use crate::process::{Process, consensus_value};
use crate::value::Value;

/// A call, as (caller, callee, number).
type Call = (u32, u32, u32);

/// A waiting invocation.
struct Task<'a> {
    /// The position of its process in the list of processes.
    owner: u32,
    process: &'a Process,
    number: u32,
    /// Its entry in the table `waiting`.
    entry: &'a [Value],
}

/// Returns the waits for locks that can never end, each with the position of its process.
///
/// `may_end` is true for a call that has a pending timeout, or a message in transit.
pub fn deadlocked_waits(
    processes: &[&Process],
    may_end: &dyn Fn(Call) -> bool,
) -> Vec<(u32, Wait)> {
    if !processes.iter().any(|process| process.waits_for_lock()) {
        return Vec::new();
    }
    let tasks: Vec<_> = (0..).zip(processes).flat_map(|(owner, it)| tasks_of(owner, it)).collect();
    let awaited: Vec<_> = tasks.iter().map(|task| task.awaited_tasks(&tasks, may_end)).collect();

    let mut is_blocked: Vec<_> = awaited.iter().map(Option::is_some).collect();
    while let Some(free) = (0..tasks.len()).find(|&index| {
        is_blocked[index] && awaited[index].iter().flatten().any(|other| !is_blocked[*other])
    }) {
        is_blocked[free] = false;
    }

    let blocked = tasks.iter().zip(is_blocked).filter(|(_, is_blocked)| *is_blocked);
    let waits = blocked.filter_map(|(task, _)| {
        let wait = task.process.waits().into_iter().find(|wait| wait.number == task.number)?;
        wait.is_for_lock.then_some((task.owner, wait))
    });
    waits.collect()
}

fn tasks_of(owner: u32, process: &Process) -> Vec<Task<'_>> {
    let task = |(number, entry)| Task { owner, process, number, entry };
    process.waiting_entries().map(task).collect()
}

impl Task<'_> {
    /// Returns the indexes of the tasks of which one must continue before this one can. Returns
    /// `None` if it needs no other task.
    fn awaited_tasks(&self, all: &[Self], may_end: &dyn Fn(Call) -> bool) -> Option<Vec<usize>> {
        let select = |is_awaited: &dyn Fn(&Self) -> bool| -> Vec<usize> {
            (0..all.len()).filter(|index| is_awaited(&all[*index])).collect()
        };

        let mut lock_waiters = self.process.lock_waiters();
        if let Some((_, lock)) = lock_waiters.find(|(number, _)| *number == self.number) {
            return Some(select(&|it| it.owner == self.owner && it.may_hold(lock)));
        }

        let awaited = match self.callee() {
            Some(callee) if may_end((self.owner, callee, self.number)) => return None,
            Some(callee) => select(&|it| it.owner == callee && it.handles_call_of(self)),
            None => select(&|it| it.owner == self.owner && it.gatherer() == Some(self.number)),
        };
        (!awaited.is_empty()).then_some(awaited)
    }

    /// Only `async with` takes a lock, so its holder has the lock among its saved values.
    fn may_hold(&self, lock: &Value) -> bool {
        let mut held = self.entry.iter().flat_map(held_locks_in);
        held.any(|(_, held)| held.identity() == lock.identity())
    }

    /// Returns the process whose reply the task waits for.
    fn callee(&self) -> Option<u32> {
        let tables = self.process.program().calls.tables?;
        let Value::Dict(taken) = &self.process.variables()[usize::from(tables.taken)] else {
            return None;
        };
        let (_, callee) =
            taken.iter().find(|(key, _)| consensus_value(key) == Some(self.number))?;
        consensus_value(callee)
    }

    fn handles_call_of(&self, caller: &Self) -> bool {
        consensus_value(&self.entry[SENDER_IN_ENTRY]) == Some(caller.owner)
            && consensus_value(&self.entry[CALL_IN_ENTRY]) == Some(caller.number)
    }

    /// Returns the number of the task that waits for this one in a `gather`.
    fn gatherer(&self) -> Option<u32> {
        let Value::Tuple(place) = &self.entry[SENDER_IN_ENTRY] else { return None };
        let Value::List(group) = place.first()? else { return None };
        consensus_value(&group[tasks::NUMBER])
    }
}

impl Process {
    /// Returns the line of a task that waits for something other than a task of this process, whose
    /// number is `me`. The others only queue behind such a task.
    pub fn stuck_line(&self, me: u32) -> Option<u32> {
        let tasks = tasks_of(me, self);
        let stuck = tasks.iter().find(|task| task.awaited_tasks(&tasks, &|_| false).is_none());
        Some(self.program().calls.site(stuck.or(tasks.first())?.number)?.at.line)
    }

    /// Returns the waits for locks that can never end, whatever the other processes do.
    pub fn deadlocked_waits(&self) -> Vec<Wait> {
        deadlocked_waits(&[self], &|_| true).into_iter().map(|(_, wait)| wait).collect()
    }
}
