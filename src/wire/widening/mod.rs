//! The search portfolio: schedules the model checker's rounds and merges their results.
//!
//! Exhaustive rounds start without faults and allow more and more of them; each rules out
//! violations within its fault budget. Randomized rounds between them reach deeper. Any number of
//! workers can share the rounds. The result does not depend on their timing: it is the shortest
//! counterexample from the lowest-numbered round that finds one and the few rounds after it.

mod report;
pub mod tuning;

pub use report::{NO_BYZANTINE, scope_notes, unchecked, unreached};
pub use tuning::{PROGRAM_ROUNDS, TASK_ROUNDS};

use crate::words::{Language, Phrase, list};
use crate::{Faults, Finding, Round, Scope, Searched, Sought};
use crate::{phrase, say};
use std::cmp::Ordering;
use std::collections::BTreeSet;
use tuning::{
    DEFAULT_FAULTS, EXHAUSTIVE_STAGES, MAX_ROUNDS, MAX_SHORT_TRACE_STEPS, RANDOM_METHODS,
    RANDOM_ROUND_WORK, SHORTENING_ROUNDS, STATES_PER_RANDOM_ROUND,
};

/// A fault count that means "any number": this kind of fault has no effect or cannot occur.
const ANY: u8 = u8::MAX;

const CRASHES: Phrase = phrase!("crashes", "崩溃");
const TIMEOUTS: Phrase = phrase!("timeouts", "超时");
const DUPLICATES: Phrase = phrase!("duplicated messages", "重复的消息");
const LIES: Phrase = phrase!("lies", "谎言");

/// The scheduler of a search's rounds, with their merged results.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Widening {
    sought: Sought,
    exhaustive: Vec<(Faults, u32)>,
    limits: Faults,
    /// True if the caller gave limits that allow Byzantine faults.
    wants_lies: bool,
    /// The last round, unless a counterexample is found earlier.
    last_round: u32,
    next: u32,
    /// The rounds that workers are running.
    open: BTreeSet<u32>,
    /// The maximal fault budgets within which exhaustive rounds proved that there is no violation.
    excluded: Vec<Faults>,
    /// True if that holds only for runs without further requests.
    omits_requests: bool,
    /// True once an exhaustive round has run out of memory.
    was_full: bool,
    /// The counterexamples found, each with the number of its round.
    findings: Vec<(u32, Finding)>,
    configurations: u64,
    samples: u64,
    properties: String,
    scope: Scope,
    /// The fault budget of the random rounds, without the faults that cannot occur.
    sampled: Option<Faults>,
    /// The handlers that no round has run; `None` before the first round.
    unreached: Option<Vec<String>>,
    /// Further remarks of exhaustive rounds, each with the fault budget that the round verified.
    remarks: Vec<(Faults, String)>,
    /// A stuck state that was found: (description, trace).
    stuck: Option<(String, String)>,
}

impl Faults {
    /// Returns the total number of faults, ignoring unlimited kinds.
    fn sum(self) -> u8 {
        let counts = [self.crashes, self.timeouts, self.duplicates, self.lies];
        counts.into_iter().filter(|count| *count < ANY).fold(0, u8::saturating_add)
    }

    /// True if `other` allows at least as many faults of every kind.
    fn is_within(self, other: Self) -> bool {
        self.crashes <= other.crashes
            && self.timeouts <= other.timeouts
            && self.duplicates <= other.duplicates
            && self.lies <= other.lies
    }

    /// Describes the budget: `with at most 2 timeouts`. Unlimited kinds are omitted.
    pub fn limits(self, language: Language) -> String {
        let Self { crashes, timeouts, duplicates, lies } = self;
        let kinds = [
            (
                crashes,
                CRASHES,
                say!(language, "one crash", "一次崩溃"),
                say!(language, "{crashes} crashes", "{crashes} 次崩溃"),
            ),
            (
                timeouts,
                TIMEOUTS,
                say!(language, "one timeout", "一次超时"),
                say!(language, "{timeouts} timeouts", "{timeouts} 次超时"),
            ),
            (
                duplicates,
                DUPLICATES,
                say!(language, "one duplicated message", "一条重复的消息"),
                say!(language, "{duplicates} duplicated messages", "{duplicates} 条重复的消息"),
            ),
            (
                lies,
                LIES,
                say!(language, "one lie", "一次谎言"),
                say!(language, "{lies} lies of one process", "同一进程的 {lies} 次谎言"),
            ),
        ];
        let possible = || kinds.iter().filter(|(count, ..)| *count < ANY);
        let some = possible().filter(|(count, ..)| *count > 0);
        let some: Vec<&str> =
            some.map(|(count, _, one, more)| if *count == 1 { &**one } else { &**more }).collect();
        if some.is_empty() {
            let none = list(language, possible().map(|(_, kind, ..)| kind.say(language)));
            return match none.is_empty() {
                true => none,
                false => say!(language, "without {none}", "没有{none}"),
            };
        }
        let some = list(language, some);
        say!(language, "with at most {some}", "最多有{some}")
    }

    /// Returns all budgets within `limits` that have at most `most` faults in total, smallest
    /// first.
    fn up_to(most: u8, limits: Self) -> Vec<Self> {
        let counts = |limit: u8| (0..=limit.min(most)).rev();
        let mut all: Vec<Self> = counts(limits.timeouts)
            .flat_map(|timeouts| counts(limits.crashes).map(move |crashes| (timeouts, crashes)))
            .flat_map(|so_far| {
                counts(limits.duplicates).map(move |duplicates| (so_far, duplicates))
            })
            .flat_map(|so_far| counts(limits.lies).map(move |lies| (so_far, lies)))
            .map(|(((timeouts, crashes), duplicates), lies)| Self {
                crashes,
                timeouts,
                duplicates,
                lies,
            })
            .filter(|faults| faults.sum() <= most)
            .collect();
        all.sort_by_key(|faults| faults.sum());
        all
    }
}

impl Widening {
    /// Creates a search within `limits`. Without limits, it uses a default budget and runs until it
    /// is stopped.
    pub fn new(sought: Sought, limits: Option<Faults>) -> Self {
        let within = limits.unwrap_or(DEFAULT_FAULTS);
        let up_to = |(faults, most): (u8, u32)| {
            Faults::up_to(faults, within).into_iter().map(move |faults| (faults, most))
        };
        let mut exhaustive: Vec<(Faults, u32)> =
            EXHAUSTIVE_STAGES.into_iter().flat_map(up_to).collect();
        // Try the full budget early: a small system can be verified at once, which ends the search.
        let (few, small) = EXHAUSTIVE_STAGES[0];
        exhaustive.insert(Faults::up_to(few, within).len(), (within, small));
        if limits.is_some() && within.sum() > EXHAUSTIVE_STAGES[3].0 {
            exhaustive.push((within, EXHAUSTIVE_STAGES[3].1));
        }
        let wants_lies = limits.is_some_and(|limits| limits.lies > 0);
        Self {
            exhaustive,
            limits: within,
            wants_lies,
            last_round: MAX_ROUNDS,
            sought,
            ..Self::default()
        }
    }

    /// Limits the search to `rounds` rounds. Rounds are measured in work and not time, so the
    /// verdict is deterministic.
    pub fn with_rounds(self, rounds: u32) -> Self {
        Self { last_round: rounds.saturating_sub(1), ..self }
    }

    /// Returns (rounds done or skipped, maximum number of rounds).
    pub fn progress(&self) -> (u32, u32) {
        (self.open.first().copied().unwrap_or(self.next), self.last_round + 1)
    }

    /// Returns the round with this number.
    fn round(&self, nth: u32) -> Round {
        let (mut turn, mut drawn) = (0, nth);
        for (place, &(faults, most)) in self.exhaustive.iter().enumerate() {
            if place > 0 {
                turn += 1 + most.div_ceil(STATES_PER_RANDOM_ROUND);
            }
            match turn.cmp(&nth) {
                Ordering::Less => drawn -= 1,
                Ordering::Equal => return Round::Exhaustive { faults, most },
                Ordering::Greater => break,
            }
        }
        let method = RANDOM_METHODS[drawn as usize % RANDOM_METHODS.len()];
        Round::Random {
            method,
            limits: self.limits,
            from: u64::from(nth) << 16,
            work: RANDOM_ROUND_WORK,
        }
    }

    /// True if it is proven that there is no violation within this budget.
    fn is_excluded(&self, faults: Faults) -> bool {
        self.excluded.iter().any(|known| faults.is_within(*known))
    }

    /// True if another exhaustive round is the same except for faults that have no effect.
    fn is_repeated(&self, faults: Faults, most: u32) -> bool {
        let matters = |count: u8, kind: fn(&Faults) -> u8| {
            if self.excluded.iter().any(|known| kind(known) == ANY) { 0 } else { count }
        };
        let same = Faults {
            crashes: matters(faults.crashes, |it| it.crashes),
            timeouts: matters(faults.timeouts, |it| it.timeouts),
            duplicates: matters(faults.duplicates, |it| it.duplicates),
            lies: matters(faults.lies, |it| it.lies),
        };
        same != faults && self.exhaustive.contains(&(same, most))
    }

    /// True if a round cannot find anything new.
    fn is_futile(&self, round: Round) -> bool {
        match round {
            Round::Exhaustive { faults, most } => {
                self.is_excluded(faults) || self.is_repeated(faults, most)
            }
            Round::Random { limits, .. } => self.is_excluded(limits) && !self.scope.has_buttons,
        }
    }

    /// Returns the last round whose result counts.
    fn last(&self) -> u32 {
        let first = self.findings.iter().min_by_key(|(nth, _)| nth);
        let last = first.map(|(nth, it)| {
            nth + if it.steps > MAX_SHORT_TRACE_STEPS { SHORTENING_ROUNDS } else { 0 }
        });
        last.unwrap_or(MAX_ROUNDS).min(self.last_round)
    }

    /// Assigns the next round to an idle worker. Returns it with its number, or `None` if no round
    /// is left.
    pub fn hand_out(&mut self) -> Option<(u32, Round)> {
        while self.next <= self.last() && !self.is_exhausted() {
            let nth = self.next;
            self.next += 1;
            let round = self.round(nth);
            if !self.is_futile(round) {
                self.open.insert(nth);
                return Some((nth, round));
            }
        }
        None
    }

    /// Records the result of a round.
    pub fn hear(&mut self, nth: u32, searched: Searched) {
        self.open.remove(&nth);
        self.configurations += searched.configurations;
        if let Some(faults) = searched.excluded
            && !self.is_excluded(faults)
        {
            self.excluded.retain(|known| !known.is_within(faults));
            self.excluded.push(faults);
        }
        self.omits_requests |= searched.omits_requests;
        self.scope = searched.scope;
        self.sampled = self.sampled.or(searched.sampled);
        let unreached = self.unreached.get_or_insert_with(|| searched.unreached.clone());
        unreached.retain(|handler| searched.unreached.contains(handler));
        self.was_full |= searched.is_full;
        self.samples += u64::from(searched.samples);
        if !searched.properties.is_empty() {
            self.properties = searched.properties;
        }
        match searched.stuck {
            Some(way) => _ = self.stuck.get_or_insert((searched.besides, way)),
            None => self.remarks.extend(searched.excluded.map(|faults| (faults, searched.besides))),
        }
        self.findings.extend(searched.finding.map(|finding| (nth, finding)));
    }

    /// Returns the shortest counterexample so far, among the rounds that count.
    pub fn finding(&self) -> Option<&Finding> {
        let last = self.last();
        let all = self.findings.iter().filter(|(nth, _)| *nth <= last);
        all.min_by_key(|(nth, finding)| (finding.steps, *nth)).map(|(_, finding)| finding)
    }

    /// True if every budget that was to be searched is verified. The smallest rounds are only first
    /// attempts and are not required.
    pub fn is_exhausted(&self) -> bool {
        let is_due = |(_, most): &&(Faults, u32)| *most > EXHAUSTIVE_STAGES[0].1;
        !self.scope.has_buttons
            && self.exhaustive.iter().filter(is_due).all(|(faults, _)| self.is_excluded(*faults))
    }

    /// True if the result is final.
    pub fn is_over(&self) -> bool {
        let last = self.last();
        let is_at_end = self.is_exhausted() || self.next > last;
        is_at_end && self.open.first().is_none_or(|open| *open > last)
    }

    /// Returns the number of configurations visited.
    pub fn configurations(&self) -> u64 {
        self.configurations
    }

    /// Returns the number of randomized searches.
    pub fn samples(&self) -> u64 {
        self.samples
    }

    /// Returns the checked properties, as a list for display.
    pub fn properties(&self) -> &str {
        &self.properties
    }

    /// Returns the interventions that lead to a stuck state, if one was found.
    pub fn stuck(&self) -> Option<&str> {
        self.stuck.as_ref().map(|(_, way)| way.as_str())
    }
}

impl Finding {
    /// Returns a sentence saying that fixing the seeded bug prevents the violation, if it does.
    pub fn prevented(&self, language: Language) -> Option<String> {
        self.is_rule_at_fault.then(|| {
            say!(
                language,
                "With that rule kept, the same steps break nothing, as far as they can be taken.",
                "若遵守这条规则，同样的步骤只要还能执行，就不会破坏任何性质。"
            )
        })
    }

    /// Describes the counterexample in full: the violation, its cause, the faults that it needs,
    /// and whether fixing the seeded bug prevents it.
    pub fn explained(&self, language: Language) -> String {
        let Self { told, why, faults, .. } = self;
        let faults = match &faults[..] {
            [] => say!(
                language,
                " Nothing has to go wrong: it is enough that messages are late.",
                "不需要任何故障：消息迟到就够了。"
            ),
            faults => faults.iter().map(|fault| format!(" {fault}")).collect(),
        };
        let rule = self.prevented(language).map(|rule| format!(" {rule}")).unwrap_or_default();
        format!("{told} {why}{faults}{rule}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Runs a search on `workers` workers in which the rounds selected by `finds` succeed. Returns
    /// the round whose counterexample wins.
    fn result(workers: usize, finds: impl Fn(u32) -> bool) -> Option<String> {
        let mut search = Widening::new(Sought::Violation, None);
        let mut at = Vec::new();
        while !search.is_over() {
            while at.len() < workers {
                let Some((nth, _)) = search.hand_out() else { break };
                at.push(nth);
            }
            // Finish the rounds in reverse order.
            let nth = at.pop()?;
            let steps = if nth.is_multiple_of(7) { 20 } else { 30 };
            let finding = Finding { told: nth.to_string(), steps, ..Finding::default() };
            let finding = Some(finding).filter(|_| finds(nth));
            search.hear(nth, Searched { finding, ..Searched::default() });
        }
        search.finding().map(|finding| finding.told.clone())
    }

    #[test]
    fn the_result_does_not_depend_on_how_many_work() {
        for (first, shortest) in [(0, 0), (4, 7), (18, 21)] {
            let results = [1, 2, 3, 8].map(|workers| result(workers, |nth| nth >= first));
            assert_eq!(results, [0; 4].map(|_| Some(shortest.to_string())));
        }
    }

    #[test]
    fn a_remark_is_made_only_while_it_is_true_of_all_that_is_excluded() {
        let mut search = Widening::new(Sought::Violation, None);
        let mut is_made = |crashes, timeouts, besides: &str| {
            let excluded = Some(Faults { crashes, timeouts, ..Faults::default() });
            search.hear(0, Searched { excluded, besides: besides.into(), ..Searched::default() });
            search.told(Language::English).contains("Nobody leads.")
        };
        assert!(is_made(0, 0, "Nobody leads."));
        assert!(!is_made(0, 1, ""));
        assert!(!is_made(1, 0, "Nobody leads."));
    }

    #[test]
    fn it_ends_when_everything_that_was_asked_for_is_excluded_and_says_so() {
        let limits = Faults { crashes: 1, timeouts: 2, ..Faults::default() };
        let mut search = Widening::new(Sought::Violation, Some(limits));
        let mut work = 0;
        while let Some((nth, round)) = search.hand_out() {
            let excluded = match round {
                Round::Exhaustive { faults, most } if most > 20_000 => Some(faults),
                _ => None,
            };
            let properties = "agreement".to_owned();
            search.hear(nth, Searched { excluded, properties, ..Searched::default() });
            if let Round::Random { work: more, .. } = round {
                work += more;
            }
        }
        assert!(search.is_over() && search.finding().is_none() && work < 39_000_000, "{work}");
        let told = search.told(Language::English);
        let expected = "No run with at most one crash and 2 timeouts breaks agreement";
        assert!(told.starts_with(expected), "{told}");
        assert!(!told.contains("random"), "{told}");
    }
}
