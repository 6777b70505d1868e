//! Facts about one process's steps that no state shows: the differences from Python that
//! they met, the assertions that they evaluated, the variables that they changed, and whether they
//! read the clock.
//!
//! A process shares its record with its clones, which are its states in other orders of events. A
//! process with other settings, or in another run, has its own. The record is no part of any state,
//! so it changes neither digests nor searches.

use crate::diagnostic::{Diagnostic, SourceLocation};
use crate::differences::runtime::Difference;
use crate::program::Program;
use crate::value::Value;
use std::cell::Cell;
use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, PoisonError};

thread_local! {
    /// Set while [`speculate`] runs. True once it has met a warning.
    static SPECULATION: Cell<Option<bool>> = const { Cell::new(None) };
}

/// Calls `run`, which takes steps in states that perhaps no run has, and records none of their
/// warnings. Returns true if they have met one. The caller must then forget those steps, so that a
/// search which really takes them meets it again.
pub fn speculate(run: impl FnOnce()) -> bool {
    SPECULATION.set(Some(false));
    run();
    SPECULATION.take() == Some(true)
}

#[derive(Default)]
pub struct Observations {
    /// False if this only collects the warnings of one call of a property.
    is_of_process: bool,
    /// Each difference, after its line.
    differences: Mutex<BTreeSet<(u32, Difference)>>,
    /// A flag for each of [`Program::assertions`].
    assertions: Box<[AtomicBool]>,
    /// A flag for each of [`Program::variables`].
    variables: Box<[AtomicBool]>,
    has_read_clock: AtomicBool,
}

impl Observations {
    pub(crate) fn new(program: &Program) -> Self {
        let flags = |count| (0..count).map(|_| AtomicBool::new(false)).collect();
        Self {
            is_of_process: true,
            assertions: flags(program.assertions.len()),
            variables: flags(program.variables.len()),
            ..Self::default()
        }
    }

    #[cold]
    pub(crate) fn note_difference(&self, line: u32, difference: Difference) {
        if self.is_of_process && SPECULATION.get().is_some() {
            return SPECULATION.set(Some(true));
        }
        self.differences.lock().unwrap_or_else(PoisonError::into_inner).insert((line, difference));
    }

    /// Records the limit of the interpreter that has caused a runtime error, if one has.
    pub(crate) fn note_error(&self, error: &Diagnostic) {
        if let Some(limit) = error.limit {
            self.note_difference(error.at.line, limit);
        }
    }

    #[inline(never)]
    pub(crate) fn note_assertion(&self, program: &Program, condition: SourceLocation) {
        let index = program.assertions.binary_search_by_key(&condition, |it| it.at);
        let flag = index.ok().and_then(|index| self.assertions.get(index));

        // Threads that only read a flag do not slow each other down.
        if let Some(flag) = flag.filter(|flag| !flag.load(Ordering::Relaxed)) {
            flag.store(true, Ordering::Relaxed);
        }
    }

    pub(crate) fn note_changes(&self, before: &[Value], after: &[Value]) {
        for (is_changed, (old, new)) in self.variables.iter().zip(before.iter().zip(after)) {
            if !is_changed.load(Ordering::Relaxed) && old != new {
                is_changed.store(true, Ordering::Relaxed);
            }
        }
    }

    /// Forgets the changes to a variable, because the steps that made them may belong to no run.
    pub fn forget_changes(&self, variable: usize) {
        self.variables[variable].store(false, Ordering::Relaxed);
    }

    /// Records that a step has called `now()`.
    pub fn note_clock_reading(&self) {
        if !self.has_read_clock() {
            self.has_read_clock.store(true, Ordering::Relaxed);
        }
    }

    pub fn has_read_clock(&self) -> bool {
        self.has_read_clock.load(Ordering::Relaxed)
    }

    pub(crate) fn differences(&self) -> BTreeSet<(u32, Difference)> {
        self.differences.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// True if a step has evaluated the assertion with this index in [`Program::assertions`].
    pub fn has_checked(&self, assertion: usize) -> bool {
        self.assertions[assertion].load(Ordering::Relaxed)
    }

    /// True if a step has changed the variable with this index in [`Program::variables`].
    pub fn has_changed(&self, variable: usize) -> bool {
        self.variables[variable].load(Ordering::Relaxed)
    }
}
