//! An index of the references in a program: which functions use which variables, messages, timers
//! and functions.

use crate::parse::{PREDEFINED_VARIABLES, Reference, ReferenceKind, ReferenceSource, Variable};
use std::collections::BTreeSet;

/// The predefined variables that are equal in all processes: `n`, `everyone`, `majority`.
const COMMON: [usize; 3] = [1, 2, 4];

pub struct ReferenceIndex<'a> {
    pub all: &'a [Reference],
    /// The kinds of messages that the program sends.
    pub sent: BTreeSet<&'a str>,
    pub timers: BTreeSet<&'a str>,
    /// For each variable, whether a function changes it.
    pub changed: Vec<bool>,
    /// For each variable, whether it always has the same value in all processes.
    pub common: Vec<bool>,
    /// For each function, whether it is called from outside itself.
    pub called: Vec<bool>,
    by_function: Vec<Vec<&'a Reference>>,
    /// For each variable that may hold a function, the references in the statements that define it.
    by_variable: Vec<Vec<&'a [Reference]>>,
}

impl<'a> ReferenceIndex<'a> {
    pub fn new(all: &'a [Reference], variables: &[Variable], functions: usize) -> Self {
        let mut sent = BTreeSet::new();
        let mut timers = BTreeSet::new();
        let mut changed = vec![false; variables.len()];
        let mut by_function = vec![Vec::new(); functions];
        let mut called = vec![false; functions];
        for one in all {
            match &one.kind {
                ReferenceKind::Message(kind, _) => drop(sent.insert(&**kind)),
                ReferenceKind::Timer(name, _) => drop(timers.insert(&**name)),
                ReferenceKind::Write(variable) => changed[usize::from(*variable)] = true,
                ReferenceKind::Call(function, _) => {
                    called[*function] |= one.source != ReferenceSource::Function(*function)
                }
                _ => {}
            }
            if let ReferenceSource::Function(function) = one.source {
                by_function[function].push(one);
            }
        }
        let is_common = |index: usize| {
            if index < PREDEFINED_VARIABLES.len() {
                COMMON.contains(&index)
            } else {
                !changed[index]
            }
        };
        let common = (0..changed.len()).map(is_common).collect();
        let by_variable = vec![Vec::new(); variables.len()];
        let mut index =
            Self { all, sent, timers, changed, common, called, by_function, by_variable };
        let statements = all.chunk_by(|a, b| a.source == b.source);
        for statement in
            statements.filter(|it| matches!(it[0].source, ReferenceSource::TopLevel(_)))
        {
            index.add_definitions(statement);
        }
        index
    }

    /// Records what the variables that a top-level statement defines depend on. One pass suffices,
    /// because such statements read only earlier variables.
    fn add_definitions(&mut self, statement: &'a [Reference]) {
        let (mut is_common, mut has_function) = (true, false);
        for one in statement {
            match one.kind {
                ReferenceKind::Read(read) => {
                    is_common &= self.common[usize::from(read)];
                    has_function |= !self.by_variable[usize::from(read)].is_empty();
                }
                ReferenceKind::FunctionValue => has_function = true,
                _ => {}
            }
        }
        for one in statement {
            if let ReferenceKind::Define(variable) = one.kind {
                self.common[usize::from(variable)] &= is_common;
                self.by_variable[usize::from(variable)].extend(has_function.then_some(statement));
            }
        }
    }

    /// Returns the references in `function` and in all functions that it may call, transitively.
    pub fn reached_from(&self, function: usize) -> Vec<&'a Reference> {
        let mut is_known = vec![false; self.by_function.len()];
        is_known[function] = true;
        let mut statements = BTreeSet::new();
        let mut all = self.by_function[function].clone();
        let mut next = 0;
        while let Some(one) = all.get(next) {
            match one.kind {
                ReferenceKind::Call(called, _)
                    if !std::mem::replace(&mut is_known[called], true) =>
                {
                    all.extend(&self.by_function[called]);
                }
                ReferenceKind::Read(variable) => {
                    let definitions = self.by_variable[usize::from(variable)].iter();
                    let unseen = definitions.filter(|it| statements.insert(it[0].at));
                    all.extend(unseen.copied().flatten());
                }
                _ => {}
            }
            next += 1;
        }
        all
    }
}
