//! Chooses the variables that the bands show, and the families whose values get colours.
//!
//! A band shows the variables of `band: show`, or else the badge, or else the variables that the
//! failed property reads. A process that has none of these shows the mutable variables that its
//! conditions test.

use super::rows::ChangingFields;
use super::{Failure, RecordedState, Recording};
use crate::python::properties::is_exempt;
use bivalent_python::{
    Families, Family, Faults, FlowGraph, Program, ProgramProperty, Shown, Value,
};
use std::collections::BTreeSet;

/// The number of variables on one band at most.
const MAX_VARIABLES: usize = 6;
/// The number of variables up to which a band of flags is filled.
const MAX_VARIABLES_WITH_FLAGS: usize = 3;

/// The state that a run's diagram is about. Variables are indexes into [`Program::variables`], and
/// the index after the last stands for the delivered messages.
pub struct Subject<'a> {
    pub program: &'a Program,
    pub process_count: u32,
    pub families: Families,
    /// The variables of the property.
    pub variables: Vec<usize>,
    /// The variables of `band: show`.
    pub declared: Vec<usize>,
    /// The declared variables, and those that a fix tests.
    pub helpers: Vec<usize>,
    pub leases: Vec<usize>,
    /// The families of the values in the property's variables.
    pub followed: BTreeSet<Family>,
    /// The families of the values in messages.
    pub travelling: BTreeSet<Family>,
    /// The variables on each process's band.
    pub shown: Vec<Vec<usize>>,
    /// The variables that are shown because they may explain a flag of the property.
    pub behind_flags: BTreeSet<usize>,
    /// The variables of each process with a lock for which a task waits at some step.
    pub locks: Vec<BTreeSet<usize>>,
    pub changing_fields: ChangingFields,
    /// The processes whose states make the property false.
    pub culprits: BTreeSet<u32>,
}

impl<'a> Subject<'a> {
    pub fn new(run: &'a Recording, first: &'a RecordedState, failure: Option<Failure>) -> Self {
        let any = &first.script.inner;
        let program = &**any.program();
        let families = Families::new(program);
        let fields = program.messages.iter().flat_map(|handler| {
            (0..handler.fields.len()).map(|nth| families.of_field(handler, nth))
        });
        let travelling = fields.flat_map(|family| families.leaves(family)).collect();
        let declared = program.shown_variables(Shown::Band);
        let tested = any.tested_with_settings().into_iter().filter(|it| !declared.contains(it));
        let mut subject = Self {
            program,
            process_count: any.process_count(),
            families,
            variables: Vec::new(),
            helpers: declared.iter().copied().chain(tested).collect(),
            declared,
            leases: any.leases(),
            followed: BTreeSet::new(),
            travelling,
            shown: Vec::new(),
            behind_flags: BTreeSet::new(),
            locks: (0..any.process_count()).map(|process| contended_locks(run, process)).collect(),
            changing_fields: ChangingFields::default(),
            culprits: BTreeSet::new(),
        };
        let last = run.states_after(failure.map_or(run.last, |it| it.step));
        // Without a failure, the bands are those that the first property's failure would have.
        let property = match failure {
            Some(failure) => program.properties.iter().find(|it| *it.name == *failure.property),
            None => program.properties.first(),
        };
        let assertion = match failure {
            Some(_) => last
                .iter()
                .find_map(|state| program.failed_assertion(state.script.inner.failure()?)),
            None => program.assertions.first(),
        };
        let read = property.map(|it| &it.reads).or(assertion.map(|it| &it.reads));
        subject.choose_variables(run, read.map_or(&[], Vec::as_slice));
        let reads = property.and_then(|it| reads(it, &last)).unwrap_or_default();
        let uses = [program.assignments(), program.uses_of(&subject.declared)].concat();
        let shown = (0..subject.process_count).map(|process| {
            let mut used = used_variables(run, process, &uses);
            used.extend(reads.iter().filter(|it| it.process == process).map(|it| it.variable));
            let shown = subject.variables_of(&used);

            // The cause of a failure may lie in a process whose state the property does not read.
            let needs_band = shown.is_empty() && subject.declared.is_empty() && read.is_some();
            if needs_band { tested_variables(run, program, process) } else { shown }
        });
        subject.shown = shown.collect();
        if subject.declared.is_empty() {
            last.iter().for_each(|state| subject.explain_flags(run, state));
        }
        subject.changing_fields = ChangingFields::new(run, &subject.shown, &subject.families);
        subject.culprits = match (failure, property) {
            (None, _) => BTreeSet::new(),
            (Some(_), Some(_)) => reads.iter().map(|it| it.process).collect(),
            (Some(failure), None) => subject.culprits_of_problem(failure, &last),
        };
        subject
    }

    /// Returns the index that stands for the delivered messages.
    pub fn delivered(&self) -> usize {
        self.program.variables.len()
    }

    pub fn family_of(&self, variable: usize) -> Family {
        match variable == self.delivered() {
            true => self.families.decisions(),
            false => self.families.of_variable(variable),
        }
    }

    /// True if a family has values of the property's families, other than process numbers.
    pub fn has_followed_values(&self, family: Family) -> bool {
        let leaves = self.families.leaves(family);
        leaves.intersection(&self.followed).any(|it| *it != self.families.processes())
    }

    /// True if a family has values that a declared band shows.
    pub fn has_declared_values(&self, family: Family) -> bool {
        let leaves = self.families.leaves(family);
        self.declared
            .iter()
            .any(|it| !self.families.leaves(self.family_of(*it)).is_disjoint(&leaves))
    }

    fn choose_variables(&mut self, run: &Recording, read: &[usize]) {
        let Self { program, families, .. } = &*self;
        let is_mutated =
            |index: &usize| run.states.iter().any(|it| it.script.inner.is_mutated(*index));
        let read: Vec<usize> = read.iter().copied().filter(is_mutated).collect();
        let leaves = |index: &usize| families.leaves(families.of_variable(*index));
        let decisions = families.leaves(families.decisions());
        let holds_proposals = |index: &usize| {
            let name = program.variables[*index].name.as_str();
            !matches!(name, "decided" | "proposed") && !leaves(index).is_disjoint(&decisions)
        };
        (self.followed, self.variables) = if !read.is_empty() {
            (read.iter().flat_map(leaves).collect(), read)
        } else if program.delivers {
            (decisions, vec![self.delivered()])
        } else {
            let first = (0..self.delivered()).filter(is_mutated).find(holds_proposals);
            (decisions, first.into_iter().collect())
        };
    }

    /// Returns the variables on the band of a process that uses some.
    fn variables_of(&self, used: &BTreeSet<usize>) -> Vec<usize> {
        let is_used = |index: &usize| used.contains(index) || *index == self.delivered();
        let mut shown: Vec<usize> = self.variables.iter().copied().filter(is_used).collect();
        let crowned = self.program.shown_variables(Shown::Leader);
        if !self.declared.is_empty() {
            shown.clear();
        } else if shown.iter().any(|it| !crowned.contains(it)) {
            shown.retain(|it| !crowned.contains(it));
        }
        for helper in self.helpers.iter().copied().filter(is_used) {
            if !shown.contains(&helper) {
                shown.push(helper);
            }
        }
        if shown.is_empty() && self.declared.is_empty() {
            shown.extend(self.leases.iter().copied().find(is_used));
        }
        shown.truncate(MAX_VARIABLES);
        shown
    }

    /// Adds the variables that a process tests and changes, if its band has only flags of the
    /// property. A flag says that something went wrong, but not why.
    fn explain_flags(&mut self, run: &Recording, state: &RecordedState) {
        let values = state.script.inner.variables();
        let is_flag = |index: &usize| matches!(values.get(*index), Some(Value::Bool(_)));
        let shown = &mut self.shown[state.process as usize];
        let mut read = shown.iter().filter(|it| self.variables.contains(it)).peekable();
        if read.peek().is_none() || !read.all(is_flag) {
            return;
        }

        let changed = used_variables(run, state.process, &[]);
        for variable in tested_variables(run, self.program, state.process) {
            let has_room = shown.len() < MAX_VARIABLES_WITH_FLAGS;
            if has_room && changed.contains(&variable) && !shown.contains(&variable) {
                shown.push(variable);
                self.behind_flags.insert(variable);
            }
        }
    }

    /// Returns the processes that take part in the failure of a built-in property.
    fn culprits_of_problem(&self, failure: Failure, last: &[&RecordedState]) -> BTreeSet<u32> {
        let takes_part = |state: &RecordedState| match state.script.inner.decision() {
            _ if state.status.is_down() || state.is_byzantine => false,
            _ if self.program.delivers => failure.is_liveness || state.delivered.is_true(),
            decision => failure.is_liveness && self.program.decides && decision.is_none(),
        };
        last.iter().filter(|it| takes_part(it)).map(|it| it.process).collect()
    }
}

/// A variable of one process.
struct Read {
    process: u32,
    variable: usize,
}

/// Returns the variables on which a property's result for some states depends.
fn reads(property: &ProgramProperty, states: &[&RecordedState]) -> Option<Vec<Read>> {
    let any = &states.first()?.script.inner;
    let program = any.program();
    let view = |state: &&RecordedState| {
        let faults = Faults { crashed: state.status.is_down(), byzantine: state.is_byzantine };
        let is_left_out =
            is_exempt(program, property, faults) && property.scope.covers(state.process, any);
        (!is_left_out)
            .then(|| (state.process, state.script.inner.view_with_faults(property, faults)))
    };
    let views: Vec<(u32, Value)> = states.iter().filter_map(view).collect();
    let witnesses = FlowGraph::new(program).explain(property, any, &views)?.witnesses;
    let read = witnesses.iter().filter_map(|witness| {
        let variable = program.variables.iter().position(|it| it.name == witness.name)?;
        Some(Read { process: witness.process, variable })
    });
    Some(read.collect())
}

/// Returns the variables that a process changes, and those of `uses` in the lines that it runs.
fn used_variables(run: &Recording, process: u32, uses: &[(u32, usize)]) -> BTreeSet<usize> {
    let mut changed = BTreeSet::new();
    for RecordedState { script, step, .. } in run.states.iter().filter(|it| it.process == process) {
        let all = 0..script.inner.variables().len();
        changed.extend(all.filter(|index| !script.inner.has_initial_value(*index)));
        // All processes run `on_start`, usually each its own branch of it.
        if let Some((first, last)) = script.last_lines.filter(|_| *step > 0) {
            let ran = uses.iter().filter(|(line, _)| (first..=last).contains(line));
            changed.extend(ran.map(|(_, variable)| *variable));
        }
    }
    changed
}

/// Returns the variables that can change, and that a process tests in the lines that it runs.
fn tested_variables(run: &Recording, program: &Program, process: u32) -> Vec<usize> {
    let states = || run.states.iter().filter(|it| it.process == process);
    // All processes run `on_start`, usually each its own branch of it.
    let ranges = states().filter(|it| it.step > 0).filter_map(|it| it.script.last_lines);
    let lines = ranges.flat_map(|(first, last)| first..=last).collect();

    let is_mutated = |index: &usize| states().any(|it| it.script.inner.is_mutated(*index));
    program.tested_on(&lines).into_iter().filter(is_mutated).take(MAX_VARIABLES).collect()
}

fn contended_locks(run: &Recording, process: u32) -> BTreeSet<usize> {
    let states = run.states.iter().filter(|it| it.process == process);
    states.flat_map(|it| it.script.inner.contended_variables()).collect()
}
