//! An index of the references in a program: which functions use which variables, messages, timers
//! and functions.

use crate::parse::{GIVEN, Use, Used, User, Variable};
use std::collections::BTreeSet;

/// The predefined variables that are equal in all processes: `n`, `everyone`, `majority`.
const COMMON: [usize; 3] = [1, 2, 4];

pub struct Uses<'a> {
    pub all: &'a [Use],
    /// The kinds of messages that are sent, and the timers that are set.
    pub sent: BTreeSet<&'a str>,
    pub timers: BTreeSet<&'a str>,
    /// For each variable, whether a function changes it.
    pub changed: Vec<bool>,
    /// For each variable, whether it always has the same value in all processes.
    pub common: Vec<bool>,
    /// For each function, whether it is called from outside itself.
    pub called: Vec<bool>,
    by_function: Vec<Vec<&'a Use>>,
}

impl<'a> Uses<'a> {
    pub fn new(all: &'a [Use], variables: &[Variable], functions: usize) -> Self {
        let (mut sent, mut timers) = (BTreeSet::new(), BTreeSet::new());
        let mut changed = vec![false; variables.len()];
        let mut by_function = vec![Vec::new(); functions];
        let mut called = vec![false; functions];
        for one in all {
            match &one.what {
                Used::Message(kind, _) => drop(sent.insert(&**kind)),
                Used::Timer(name) => drop(timers.insert(&**name)),
                Used::Change(variable) => changed[usize::from(*variable)] = true,
                Used::Call(function, _) => called[*function] |= one.by != User::Function(*function),
                _ => {}
            }
            if let User::Function(function) = one.by {
                by_function[function].push(one);
            }
        }
        let common = common(all, &changed);
        Self { all, sent, timers, changed, common, called, by_function }
    }

    pub fn of(&self, function: usize) -> &[&'a Use] {
        &self.by_function[function]
    }

    /// Returns the references in `function` and in all functions that it calls, transitively.
    pub fn reached_from(&self, function: usize) -> Vec<&'a Use> {
        let mut is_known = vec![false; self.by_function.len()];
        is_known[function] = true;
        let (mut functions, mut all) = (vec![function], Vec::new());
        while let Some(function) = functions.pop() {
            all.extend(self.of(function));
            for one in self.of(function) {
                if let Used::Call(called, _) = one.what
                    && !std::mem::replace(&mut is_known[called], true)
                {
                    functions.push(called);
                }
            }
        }
        all
    }
}

/// Computes `ReferenceIndex::common`. One pass suffices, because initializers read only earlier
/// variables.
fn common(all: &[Use], changed: &[bool]) -> Vec<bool> {
    let is_common = |place: usize| {
        if place < GIVEN.len() { COMMON.contains(&place) } else { !changed[place] }
    };
    let mut common: Vec<bool> = (0..changed.len()).map(is_common).collect();
    for one in all {
        if let (User::Variable(variable), Used::Read(read)) = (one.by, &one.what) {
            common[variable] &= common[usize::from(*read)];
        }
    }
    common
}
