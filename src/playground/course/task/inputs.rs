//! The inputs of a programming task: its proposals and requests, and the sets that replace them.
//!
//! A commit protocol in which everybody votes yes never overrules a veto, however wrong it is.

use super::program::code_of;
use crate::{Link, open_at_link_step};
use bivalent_engine::sim::{Action, ProcessId};
use bivalent_protocols::python;
use bivalent_wire::link::fragment::unpack;
use std::collections::BTreeSet;

/// The number of random runs that show the proposals of a task. A solution gets more, because it may
/// ask for a proposal less often.
const RUNS_OF_TASK: u64 = 16;
const RUNS_OF_SOLUTION: u64 = 200;
const STEPS: u32 = 60;

/// The number of sets of inputs that the grader can supply.
pub const INPUT_SETS: u32 = 3;

/// The proposals that a program can make.
#[derive(Clone, Default)]
pub struct Proposals {
    /// Those of all runs, as (process, value).
    pairs: BTreeSet<(u32, u32)>,
    /// True if one run has two different values. Values from different runs never compete.
    has_conflict: bool,
}

impl Proposals {
    pub fn of_task(link: &Link) -> Self {
        Self::collect(link, RUNS_OF_TASK, &|_| false)
    }

    pub fn is_empty(&self) -> bool {
        self.pairs.is_empty()
    }

    /// True if the program in `link` has the variety of these proposals.
    pub fn are_made_by(&self, link: &Link) -> bool {
        self.is_matched_by(&self.made_by(link))
    }

    /// Returns the values that each process of `link` may propose.
    pub fn by_process(&self, link: &Link) -> Vec<Vec<u32>> {
        (0..link.scenario.processes).map(|p| self.of_process(p)).collect()
    }

    /// Returns the proposal of each process of `link` in a set of inputs: ascending from `first`,
    /// descending, or unanimous. Votes stay 0 or 1, because a program may compute with them.
    pub fn of_set(&self, set: u32, first: u32, link: &Link) -> Vec<u32> {
        let n = if self.is_empty() { 0 } else { link.scenario.processes };
        let are_votes = self.pairs.iter().all(|(_, value)| *value <= 1);
        let proposal = |p: u32| match are_votes {
            true => [p % 2, 0, 1],
            false => [first + p, first + n - 1 - p, first],
        };
        (0..n).map(|p| proposal(p)[set as usize]).collect()
    }

    /// Returns a process that never proposes in `link`, and its proposal in the task, if the others
    /// lack the variety of these proposals.
    pub fn silent_process(&self, link: &Link) -> Option<(ProcessId, u32)> {
        let made = self.made_by(link);
        let (p, value) = self.pairs.iter().find(|(p, _)| made.of_process(*p).is_empty())?;
        (!self.is_matched_by(&made)).then_some((ProcessId(*p), *value))
    }

    fn made_by(&self, link: &Link) -> Self {
        Self::collect(link, RUNS_OF_SOLUTION, &|made| self.is_matched_by(made))
    }

    /// True if `made` has every value that a process picks at random, and a conflict if these
    /// proposals have one.
    fn is_matched_by(&self, made: &Self) -> bool {
        let mut random = self.pairs.iter().filter(|(p, _)| self.of_process(*p).len() > 1);
        random.all(|it| made.pairs.contains(it)) && (made.has_conflict || !self.has_conflict)
    }

    fn of_process(&self, p: u32) -> Vec<u32> {
        self.pairs.iter().filter(|it| it.0 == p).map(|it| it.1).collect()
    }

    fn collect(link: &Link, runs: u64, is_enough: &dyn Fn(&Self) -> bool) -> Self {
        let mut all = Self::default();
        let Ok(start) = open_at_link_step(link.clone()) else { return all };
        let start = start.machine().state();

        for seed in 0..runs {
            if is_enough(&all) {
                break;
            }
            let mut run = start.with_random_schedule(seed);
            _ = (0..STEPS).all(|_| run.step());
            let scripts = (0..).zip(python::scripts(run.engine()));
            let made: Vec<_> =
                scripts.filter_map(|(p, it)| Some((p, it.inner.proposal()?))).collect();
            all.has_conflict |= made.iter().any(|(_, value)| *value != made[0].1);
            all.pairs.extend(made);
        }
        all
    }
}

/// Returns the first of the consecutive values of a set of inputs. The text of the program in `link`
/// contains none of them, and each set has its own.
pub fn first_fresh_value(link: &Link, set: u32) -> u32 {
    let source = unpack(code_of(link)).unwrap_or_default();
    let count = link.scenario.processes.max(link.scenario.interventions.len() as u32);
    let written = source.split(|c: char| !c.is_ascii_digit()).filter_map(|it| it.parse().ok());
    let written: BTreeSet<u32> = written.collect();

    let mut first = 41 + set * count;
    while written.range(first..first + count).next().is_some() {
        first += INPUT_SETS * count;
    }
    first
}

pub fn has_requests(link: &Link) -> bool {
    link.scenario.interventions.iter().any(|it| matches!(it.action, Action::Input(..)))
}

/// Gives each request in `link` to the process `shift` places further on, with a new number from
/// `first` upwards. Equal numbers stay equal.
pub fn replace_requests(link: &mut Link, shift: u32, first: u32) {
    let mut numbers: Vec<String> = Vec::new();
    for intervention in &mut link.scenario.interventions {
        let Action::Input(p, request) = &mut intervention.action else { continue };
        *p = ProcessId((p.0 + shift) % link.scenario.processes);

        let Some((name, number)) = request.split_once('.') else { continue };
        let index = numbers.iter().position(|it| it == number).unwrap_or(numbers.len());
        if index == numbers.len() {
            numbers.push(number.to_owned());
        }
        *request = format!("{name}.{}", first + index as u32);
    }
}
