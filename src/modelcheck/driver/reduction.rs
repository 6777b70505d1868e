//! Reduces a search, and keeps that from changing what is observed of a program.
//!
//! A reduction first runs the handlers in every state that a process might have, including states
//! that no run has. The handlers that it reaches and the variables that it changes are therefore
//! only candidates, which count once a real run has confirmed them.

use super::Driver;
use super::query::Query;
use crate::explore::{ModelChecker, Reductions, SearchStatus};
use bivalent_portfolio::tuning::{CONFIRMING_SAMPLES, CONFIRMING_STATES};
use bivalent_protocols::{AnyProtocol, python};
use bivalent_wire::words::{Language, Phrase};
use std::collections::BTreeSet;

/// The number of states between two checks of whether all candidates are confirmed.
const STATES_PER_CHECK: usize = 100;

type Checker = ModelChecker<AnyProtocol>;

impl Driver<'_> {
    /// False while no run has reached an assertion of the program. After a reduction, the assertion
    /// would count as checked.
    pub(super) fn may_reduce(&self) -> bool {
        self.observations(Language::English).unreached_assertions.is_empty()
    }

    /// Creates a search and applies `reduce` to it. Returns one without reductions if that gives up.
    pub(super) fn reduced(
        &self,
        query: Query,
        create: &dyn Fn() -> Result<Checker, Phrase>,
        reduce: &dyn Fn(&mut Checker),
    ) -> Result<Checker, Phrase> {
        let known = self.changed_variables();
        let mut search = create()?;
        reduce(&mut search);

        let (handlers, variables) = (search.reached_handlers(), self.changed_variables());
        for script in python::scripts(self.start().engine()) {
            for variable in variables.difference(&known) {
                script.inner.observations().forget_changes(*variable as usize);
            }
        }
        if search.reductions() == Reductions::NONE {
            // A new search frees the tables that the reduction has filled.
            drop(search);
            return create();
        }

        if self.program().is_some() {
            let is_confirmed = |reached: &BTreeSet<u32>| {
                handlers.is_subset(reached) && variables.is_subset(&self.changed_variables())
            };
            let reached = self.run_until(query, create()?, &is_confirmed)?;
            search.set_reached_handlers(&reached & &handlers);
        }
        Ok(search)
    }

    fn changed_variables(&self) -> BTreeSet<u32> {
        self.observations(Language::English).changed_variables.into_iter().collect()
    }

    /// Tries the short runs of `search`, and then some long ones, until `is_enough` accepts the
    /// handlers that they have reached. Returns those.
    fn run_until(
        &self,
        query: Query,
        mut search: Checker,
        is_enough: &dyn Fn(&BTreeSet<u32>) -> bool,
    ) -> Result<BTreeSet<u32>, Phrase> {
        for _ in 0..CONFIRMING_STATES / STATES_PER_CHECK {
            let has_ended = search.advance(STATES_PER_CHECK) != SearchStatus::InProgress;
            if has_ended || is_enough(&search.reached_handlers()) {
                return Ok(search.reached_handlers());
            }
        }

        let mut reached = search.reached_handlers();
        for seed in 0..CONFIRMING_SAMPLES {
            reached.extend(self.random_search(query, seed)?.0.reached_handlers());
            if is_enough(&reached) {
                break;
            }
        }
        Ok(reached)
    }
}
