//! `explore --random`: short random searches over a range of seeds.

use super::report::{counterexample_link, format_difference, format_goal_error};
use super::result_table;
use crate::seeds::{SeedRange, ShardResult};
use crate::start::SearchStart;
use crate::{CommandResult, OutputFormat, Report, VIOLATED, text};
use bivalent_playground::{Link, Session};
use bivalent_wire::words::{Language, Phrase, group_digits};
use bivalent_wire::{ExplorationStatus, FaultBudget, SearchSummary, say};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::error::Error;

/// The result of the random searches over a range of seeds.
#[derive(Serialize, Deserialize)]
pub struct RandomSearchResult {
    link: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    property_index: Option<u32>,
    faults: FaultBudget,
    seeds: SeedRange,
    #[serde(flatten)]
    totals: RandomSearchTotals,
}

/// Statistics of one or more random searches.
#[derive(Default, Serialize, Deserialize)]
struct RandomSearchTotals {
    searches: u64,
    steps: u64,
    /// The number of searches that found a counterexample.
    found: u64,
    /// The smallest seed that found a counterexample.
    violation: Option<ViolatingSeed>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct ViolatingSeed {
    seed: u64,
}

impl RandomSearchTotals {
    fn merge(self, other: Self) -> Self {
        let finds = self.violation.into_iter().chain(other.violation);
        Self {
            searches: self.searches + other.searches,
            steps: self.steps + other.steps,
            found: self.found + other.found,
            violation: finds.min_by_key(|find| find.seed),
        }
    }
}

/// Runs one random search per seed.
pub fn explore_randomly(
    start: &SearchStart,
    faults: FaultBudget,
    seeds: SeedRange,
    language: Language,
) -> Result<RandomSearchResult, Box<dyn Error>> {
    // An invalid link fails with every seed, so report it before the progress bar appears.
    start.open()?;
    let one = |run: &mut Option<Box<Session>>, seed| {
        let Some(run) = run else { return Ok(RandomSearchTotals::default()) };
        let explored = run.driver().run_random_search(faults, seed, language)?;
        let violation = explored.trace.map(|_| ViolatingSeed { seed });
        let steps = explored.configurations;
        let found = violation.is_some().into();
        Ok(RandomSearchTotals { searches: 1, steps, found, violation })
    };
    let totals =
        seeds.run_in_parallel(language, || start.open().ok(), one, RandomSearchTotals::merge);
    let (seeds, totals) = totals.map_err(|why: Phrase| why.say(language))?;
    let (link, property_index) = (start.link.write(), start.property);
    Ok(RandomSearchResult { link, property_index, faults, seeds, totals })
}

impl ShardResult for RandomSearchResult {
    fn seeds(&self) -> SeedRange {
        self.seeds
    }

    fn merge(self, next: Self) -> Option<Self> {
        let is_same = (&self.link, self.property_index, self.faults)
            == (&next.link, next.property_index, next.faults);
        let seeds = self.seeds.concat(next.seeds).filter(|_| is_same)?;
        Some(Self { seeds, totals: self.totals.merge(next.totals), ..self })
    }

    fn report(&self, format: &OutputFormat, language: Language) -> CommandResult {
        self.print(format, false, language)
    }
}

impl RandomSearchResult {
    pub(super) fn print(
        &self,
        format: &OutputFormat,
        has_details: bool,
        language: Language,
    ) -> CommandResult {
        let RandomSearchTotals { violation, .. } = &self.totals;
        let counts = [self.totals.searches, self.totals.steps, self.totals.found];
        let [searches, steps, found] = counts.map(group_digits);
        let mut run =
            SearchStart { link: Link::read(&self.link)?, property: self.property_index }.open()?;
        let (driver, explain) = (run.driver(), |why: Phrase| why.say(language));
        let violated = driver.describe_existing_violations(language);
        let limits = driver.describe_search_limits(self.faults, language).map_err(explain)?;
        let table = driver.random_search_table(self.faults, violation.map(|it| it.seed), language);
        let table = table.map_err(explain)?;
        let rows = if has_details { result_table::format(&table, language) } else { String::new() };
        let first = match violation {
            Some(ViolatingSeed { seed }) => {
                let explored = driver.run_random_search(self.faults, *seed, language);
                let ExplorationStatus { description, trace, .. } = explored.map_err(explain)?;
                let link = trace.map(|trace| counterexample_link(&mut run, &trace)).transpose()?;
                description.zip(link).map(|(description, link)| (seed, description, link))
            }
            None => None,
        };
        let notes = format_goal_error(&run, language) + &format_difference(&run, language);
        let text = match (first, format.json) {
            (first, true) => {
                let mut whole = serde_json::to_value(self)?;
                whole["table"] = json!(table);
                if let Some((_, description, link)) = first {
                    whole["violation"]["told"] = json!(description);
                    whole["violation"]["link"] = json!(link);
                }
                if violated.is_some() {
                    whole["already_violated"] = json!(true);
                }
                text::format_json(&whole)?
            }
            (Some((seed, description, link)), _) => say!(
                language,
                "{description}\n{notes}{found} of {searches} random searches found a violation. This one has the smallest seed ({seed}).\n{rows}{link}\n",
                "{description}\n{notes}{searches} 次随机搜索中有 {found} 次发现了违反，这是种子最小（{seed}）的一次。\n{rows}{link}\n",
            ),
            (None, _) => {
                let reach = say!(
                    language,
                    "{searches} random searches found no counterexample in {steps} steps, {limits}.",
                    "已尝试 {searches} 次随机搜索，共 {steps} 步（{limits}）。"
                );
                result_table::format_summary(&SearchSummary::unproved(reach, language)) + &rows
            }
        };
        let code = if violation.is_some() || violated.is_some() { VIOLATED } else { 0 };
        let violated =
            violated.filter(|_| !format.json).map(|it| text::replace_controls(&it) + "\n");
        let text = violated.unwrap_or_default() + &text;
        Ok(Report { text, notices: Vec::new(), code })
    }
}
