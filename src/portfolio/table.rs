//! Merges the results of a portfolio's rounds into one table.

use crate::SearchPortfolio;
use bivalent_wire::compact::CompactSort;
use bivalent_wire::property::NO_DEADLOCK;
use bivalent_wire::words::Language;
use bivalent_wire::{
    Coverage, FaultBudget, PropertyResult, PropertyRow, ResultTable, SearchRound, SearchTarget, say,
};

/// The maximum number of fault budgets listed as exhaustively searched.
const MAX_LISTED: usize = 3;

impl SearchPortfolio {
    /// Returns the largest fault budgets that were searched exhaustively, first those with
    /// the tolerated faults.
    pub(super) fn listed_budgets(&self) -> Vec<FaultBudget> {
        let mut all = self.verified.clone();
        all.compact_sort_by_key(|it| {
            let is_tested = self.scope.is_tested_by(*it);
            std::cmp::Reverse((is_tested, it.sum(), it.timeouts, it.crashes, it.duplicates))
        });
        all.truncate(MAX_LISTED);
        all
    }

    /// Returns the result so far, if the search looks for a violation and a round has ended.
    pub fn table(&self, language: Language) -> Option<ResultTable> {
        if self.target != SearchTarget::Violation || self.scope.properties.is_empty() {
            return None;
        }
        // Which other rounds have ended by then depends on the workers' speed.
        if let Some(search) = self.refuting_search() {
            let mut table =
                ResultTable::new(&self.scope, self.scope.properties.clone(), &[search], language);
            table.observed = self.observations();
            table.record(None, self.counterexample(), language);
            return Some(table);
        }
        let exhaustive = self.listed_budgets().into_iter().map(|it| (Coverage::Exhaustive, it));
        let random = self.sampled.filter(|_| !self.is_exhausted()).map(|it| (Coverage::Random, it));
        let searches: Vec<_> = exhaustive.chain(random).collect();
        let rows = self.merged_rows(language);
        let mut table = ResultTable::new(&self.scope, rows, &searches, language);
        table.observed = self.observations();
        table.unreached = self.unreached_handlers().to_vec();
        if self.omits_requests {
            table.omissions.push(say!(
                language,
                "further requests in exhaustive searches",
                "穷举搜索中的新请求"
            ));
        }
        table.record(self.simulated(), self.counterexample(), language);
        Some(table)
    }

    /// Returns the search that has found the counterexample's failure, unless only a simulation has.
    fn refuting_search(&self) -> Option<(Coverage, FaultBudget)> {
        let shown = self.counterexample()?;
        let found = self.searched_counterexample().filter(|it| it.property == shown.property)?;
        let finders = self.counterexamples.iter().filter(|it| it.1 == *found).map(|it| it.0);
        let Some(nth) = finders.min() else {
            let (_, budget) = self.proof_finding().filter(|(it, _)| it == found)?;
            return Some((Coverage::Partial, *budget));
        };
        let (_, budget) = self.refuting_budgets.iter().find(|it| it.0 == nth)?;
        let is_random = matches!(self.scheduled_round(nth), SearchRound::Random { .. });
        Some((if is_random { Coverage::Random } else { Coverage::Partial }, *budget))
    }

    pub(super) fn merged_rows(&self, language: Language) -> Vec<PropertyRow> {
        let rows = self.scope.properties.iter().map(|row| self.merged_row(row, language));
        let deadlock = self.outcomes.iter().map(|(_, row)| row).find(|row| row.name == NO_DEADLOCK);
        let mut rows = rows.chain(deadlock.cloned()).collect();
        if let Some(observed) = &self.observed {
            observed.qualify(&mut rows, language);
        }
        rows
    }

    /// Returns the least certain result of the exhaustive searches that checked a property.
    fn merged_row(&self, initial: &PropertyRow, language: Language) -> PropertyRow {
        let is_same = |row: &&PropertyRow| row.name == initial.name;
        let rows = self.outcomes.iter().map(|(_, row)| row).filter(is_same);
        let weakest = rows.min_by_key(|row| (row.result == PropertyResult::NotChecked, row.result));
        let row = self.reached.iter().find(is_same).or(weakest).unwrap_or(initial);

        // A larger budget may still reach what the smaller ones have not.
        if row.result == PropertyResult::Refuted && row != initial && !self.is_exhausted() {
            let note = say!(language, "No run has reached it so far.", "目前还没有运行达到它。");
            return PropertyRow { note, ..initial.clone() };
        }
        row.clone()
    }
}
