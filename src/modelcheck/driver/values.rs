//! Replaces the values that a search has made up by letters or small numbers.

use super::Driver;
use crate::explore::{CounterexampleTrace, TracedRun};
use bivalent_engine::run::{Intervention, Protocol, ProtocolText};
use bivalent_engine::sim::Action;
use bivalent_wire::compact::CompactCollect;
use bivalent_wire::words::VALUE_LETTERS;
use std::collections::{BTreeMap, BTreeSet};

/// The smallest number that is worth replacing.
const LARGE: u32 = 100;

impl Driver<'_> {
    /// Renames the values of a counterexample's requests, if it then still violates its property.
    pub(super) fn with_small_values(&self, found: CounterexampleTrace) -> CounterexampleTrace {
        let is_renamed = self.program().is_none() && !self.is_overlay();
        match is_renamed.then(|| self.renamed(&found)).flatten() {
            Some(trace) => CounterexampleTrace { trace, ..found },
            None => found,
        }
    }

    fn renamed(&self, found: &CounterexampleTrace) -> Option<Vec<Intervention>> {
        let has_letters =
            |verb: &str| self.run.protocol().parse_input(&format!("{verb}.X")).is_ok();
        let requested = found.trace.iter().filter_map(|one| request(&one.action));
        let made_up: BTreeSet<_> = requested
            .filter(|(verb, value)| has_letters(verb) || *value >= LARGE)
            .map(|(_, value)| value)
            .collect();
        made_up.first()?;
        let used = self.values_in(&found.trace, found.property.0)?;
        let free = (1..).filter(|value| made_up.contains(value) || !used.contains(value));
        let names: BTreeMap<u32, u32> = made_up.iter().copied().zip(free).compact_collect();
        let rename = |one: &Intervention| {
            let (verb, value) = request(&one.action)?;
            let small = *names.get(&value)?;
            let letter =
                VALUE_LETTERS.chars().nth(small as usize - 1).filter(|_| has_letters(verb));
            let text = format!("{verb}.{}", letter.map_or_else(|| small.to_string(), String::from));
            let Action::Input(p, _) = one.action else { return None };
            Some(Intervention { step: one.step, action: Action::Input(p, text) })
        };
        let trace: Vec<_> =
            found.trace.iter().map(|one| rename(one).unwrap_or_else(|| one.clone())).collect();
        self.values_in(&trace, found.property.0).map(|_| trace)
    }

    /// Returns the values that the messages of a trace carry, if it violates the property.
    fn values_in(&self, trace: &[Intervention], property: &str) -> Option<BTreeSet<u32>> {
        let (protocol, mut replay) = (self.run.protocol(), TracedRun::new(self.start()));
        let mut values = BTreeSet::new();
        for one in trace {
            let messages = replay.run.engine().configuration().buffer.iter();
            let proposed = messages.filter_map(|(_, sent)| protocol.proposed_value(&sent.message));
            values.extend(proposed.map(|value| value.0));
            replay.apply(one.action.clone())?;
        }
        let monitor = replay.run.monitors().iter().find(|monitor| monitor.name() == property)?;
        (monitor.is_violated() == Some(true)).then_some(values)
    }
}

/// Returns the verb and the number of a request.
fn request(action: &Action) -> Option<(&str, u32)> {
    let Action::Input(_, text) = action else { return None };
    let (verb, number) = text.split_once('.')?;
    Some((verb, number.parse().ok()?))
}
