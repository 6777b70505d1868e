//! Saves the branch trees of recently opened runs in `sessionStorage`, so that branches survive a
//! reload, history navigation and a worker crash.

use crate::platform::storage;

/// The `sessionStorage` key of the saved runs.
const KEY: &str = "bivalent.kept";
/// The maximum number of saved runs. The least recently saved is evicted first.
const MAX_RUNS: usize = 8;
/// The maximum total size of the saved runs, in bytes.
const MAX_BYTES: usize = 2 * 1024 * 1024;
/// The separator between saved runs. Like `FIELD_SEPARATOR`, it occurs in neither URLs nor branch
/// trees.
const RECORD_SEPARATOR: char = '\u{1e}';
const FIELD_SEPARATOR: char = '\u{1f}';

/// The runs saved in this tab, as pairs of a scenario URL and a serialized branch tree, the most
/// recent last.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SavedRuns {
    runs: Vec<(String, String)>,
}

impl SavedRuns {
    /// Loads the runs that this tab has saved.
    pub fn load() -> Self {
        storage::load_session(KEY).map_or_default(|text| Self::parse(&text))
    }

    /// Saves the branch tree for the scenario URL `link`, replacing any earlier one.
    pub fn save(&mut self, link: &str, tree: String) {
        self.put(link, tree);
        storage::save_session(KEY, &self.encode());
    }

    /// Returns the branch tree saved for the scenario URL `link`.
    pub fn branch_tree(&self, link: &str) -> Option<&str> {
        self.runs.iter().find(|(saved, _)| saved == link).map(|(_, tree)| tree.as_str())
    }

    /// Returns the scenario URLs, the most recent last.
    pub fn links(&self) -> impl Iterator<Item = &str> {
        self.runs.iter().map(|(link, _)| link.as_str())
    }

    /// Returns the most recently saved branch tree.
    pub fn latest_branch_tree(&self) -> Option<&str> {
        self.runs.last().map(|(_, tree)| tree.as_str())
    }

    fn put(&mut self, link: &str, tree: String) {
        self.runs.retain(|(saved, _)| saved != link);
        self.runs.push((link.to_owned(), tree));
        while self.runs.len() > MAX_RUNS || self.size() > MAX_BYTES {
            self.runs.remove(0);
        }
    }

    fn size(&self) -> usize {
        self.runs.iter().map(|(link, tree)| link.len() + tree.len() + 2).sum()
    }

    fn encode(&self) -> String {
        let runs: Vec<String> =
            self.runs.iter().map(|(link, tree)| format!("{link}{FIELD_SEPARATOR}{tree}")).collect();
        runs.join(&RECORD_SEPARATOR.to_string())
    }

    fn parse(text: &str) -> Self {
        let mut saved_runs = Self::default();
        let runs = text.split(RECORD_SEPARATOR).filter_map(|run| run.split_once(FIELD_SEPARATOR));
        runs.for_each(|(link, tree)| saved_runs.put(link, tree.to_owned()));
        saved_runs
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn saved_runs_round_trip() {
        let mut saved_runs = SavedRuns::default();
        saved_runs.put("#v1/paxos?at=3", "v1\t0\t3\n0\t-\t0\t3\t\t#v1/paxos\n".to_owned());
        saved_runs.put("#v1/lamport", "another".to_owned());
        assert_eq!(SavedRuns::parse(&saved_runs.encode()), saved_runs);
        assert_eq!(saved_runs.branch_tree("#v1/lamport"), Some("another"));
        assert_eq!(SavedRuns::parse("nonsense"), SavedRuns::default());
    }

    #[test]
    fn oldest_run_is_evicted_when_full() {
        let mut saved_runs = SavedRuns::default();
        for run in 0..20 {
            saved_runs.put(&format!("#{run}"), "tree".to_owned());
        }
        assert_eq!((saved_runs.runs.len(), saved_runs.branch_tree("#11")), (MAX_RUNS, None));
        saved_runs.put("#19", "x".repeat(MAX_BYTES - 8));
        assert_eq!(saved_runs.runs.len(), 1);
        saved_runs.put("#20", "x".repeat(MAX_BYTES));
        assert_eq!(saved_runs.latest_branch_tree(), None, "what does not fit is not kept");
    }
}
