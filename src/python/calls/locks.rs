//! Inspects the locks of a process, and the invocations that wait for them.

use crate::ast::Awaited;
use crate::process::Process;
use crate::program::Program;
use crate::value::Value;
use std::collections::BTreeSet;

/// A lock that some invocation holds.
pub struct HeldLock {
    /// The keys, positions and field names that lead from a variable to the lock.
    pub path: Vec<Value>,
    pub waiters: usize,
}

impl Program {
    /// True if the program has an `async with`.
    pub fn takes_locks(&self) -> bool {
        let mut takes_locks = false;
        super::for_each_await(&self.functions, &mut |it, _| takes_locks |= it == Awaited::Lock);
        takes_locks
    }
}

impl Process {
    /// True if an invocation waits for a lock.
    pub fn waits_for_lock(&self) -> bool {
        self.lock_waiters().next().is_some()
    }

    /// Returns the line at which an invocation waits for a lock. It prefers one that holds locks
    /// itself, because in a deadlock the others only queue behind it.
    pub fn lock_wait_line(&self) -> Option<u32> {
        let saved_locks = |number: u32| {
            let entry = self.waiting_entries().find(|(other, _)| *other == number);
            entry.map_or(0, |(_, values)| values.iter().flat_map(held_locks_in).count())
        };
        let (number, _) = self.lock_waiters().max_by_key(|(number, _)| saved_locks(*number))?;
        Some(self.program().calls.site(number)?.at.line)
    }

    /// Returns the held locks in the variable with this index.
    pub fn held_locks(&self, variable: usize) -> Vec<HeldLock> {
        let count_waiters = |(path, lock): (Vec<Value>, &Value)| {
            let waiters = self.lock_waiters().filter(|(_, it)| it.identity() == lock.identity());
            HeldLock { path, waiters: waiters.count() }
        };
        held_locks_in(&self.variables()[variable]).into_iter().map(count_waiters).collect()
    }

    /// Returns the indexes of the author's variables that contain a lock with waiters.
    pub fn contended_variables(&self) -> BTreeSet<usize> {
        if !self.waits_for_lock() {
            return BTreeSet::new();
        }
        let variables = &self.program().variables;
        let declared = (0..variables.len()).filter(|index| !variables[*index].is_generated);
        declared.filter(|index| self.held_locks(*index).iter().any(|it| it.waiters > 0)).collect()
    }

    /// Returns the number of each invocation that waits for a lock, with that lock, oldest first.
    pub(super) fn lock_waiters(&self) -> impl Iterator<Item = (u32, &Value)> {
        let scheduler = self.program().calls.scheduler;
        let queue = scheduler.map(|it| &self.variables()[usize::from(it.queues.lock_waiters)]);
        let waiters = if let Some(Value::List(waiters)) = queue { &waiters[..] } else { &[] };
        waiters.iter().filter_map(|waiter| {
            let Value::Tuple(pair) = waiter else { return None };
            let [Value::Int(number), lock] = &pair[..] else { return None };
            Some((*number as u32, lock))
        })
    }
}

/// Returns each occurrence of a held lock in a value, with the path to it.
pub(super) fn held_locks_in(value: &Value) -> Vec<(Vec<Value>, &Value)> {
    let parts: Vec<(Value, &Value)> = match (value, value.as_record()) {
        (_, Some((class, [is_locked]))) if class.is_lock() => {
            return Vec::from_iter(is_locked.is_true().then_some((Vec::new(), value)));
        }
        (_, Some((class, fields))) => {
            class.names().iter().map(|name| Value::text(name)).zip(fields).collect()
        }
        (Value::Dict(entries), _) => entries.iter().map(|(key, it)| (key.clone(), it)).collect(),
        (Value::List(items) | Value::Tuple(items), _) => {
            (0..).map(Value::Int).zip(items.iter()).collect()
        }
        _ => Vec::new(),
    };

    let mut all = Vec::new();
    for (key, part) in parts {
        for (mut path, lock) in held_locks_in(part) {
            path.insert(0, key.clone());
            all.push((path, lock));
        }
    }
    all
}
