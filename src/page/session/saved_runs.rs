//! Saves the branch tree of recently opened links in `sessionStorage`, so that branches survive a
//! reload, history navigation and a worker crash.

use crate::platform::browser;

/// The key in `sessionStorage`.
const KEY: &str = "bivalent.kept";
/// The maximum number of saved runs. The least recently saved is evicted first.
const MOST: usize = 8;
/// The maximum total size, in bytes.
const ROOM: usize = 2 * 1024 * 1024;
/// The separators between runs and between a link and its tree. Neither occurs in links or trees.
const BETWEEN: char = '\u{1e}';
const WITHIN: char = '\u{1f}';

/// Pairs of a link and its serialized branch tree, the most recent last.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Shelf {
    runs: Vec<(String, String)>,
}

impl Shelf {
    /// Loads the runs that this tab has saved.
    pub fn load() -> Self {
        browser::kept_here(KEY).map_or_else(Self::default, |text| Self::read(&text))
    }

    /// Saves the branch tree of `link`, replacing any earlier one.
    pub fn keep(&mut self, link: &str, tree: String) {
        self.put(link, tree);
        browser::keep_here(KEY, &self.write());
    }

    /// Returns the saved branch tree of `link`.
    pub fn tree(&self, link: &str) -> Option<&str> {
        self.runs.iter().find(|(kept, _)| kept == link).map(|(_, tree)| tree.as_str())
    }

    /// Returns the most recently saved branch tree.
    pub fn latest(&self) -> Option<&str> {
        self.runs.last().map(|(_, tree)| tree.as_str())
    }

    fn put(&mut self, link: &str, tree: String) {
        self.runs.retain(|(kept, _)| kept != link);
        self.runs.push((link.to_owned(), tree));
        while self.runs.len() > MOST || self.size() > ROOM {
            self.runs.remove(0);
        }
    }

    fn size(&self) -> usize {
        self.runs.iter().map(|(link, tree)| link.len() + tree.len() + 2).sum()
    }

    fn write(&self) -> String {
        let runs: Vec<String> =
            self.runs.iter().map(|(link, tree)| format!("{link}{WITHIN}{tree}")).collect();
        runs.join(&BETWEEN.to_string())
    }

    fn read(text: &str) -> Self {
        let mut shelf = Self::default();
        let runs = text.split(BETWEEN).filter_map(|run| run.split_once(WITHIN));
        runs.for_each(|(link, tree)| shelf.put(link, tree.to_owned()));
        shelf
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_written_is_read_again() {
        let mut shelf = Shelf::default();
        shelf.put("#v1/paxos?at=3", "v1\t0\t3\n0\t-\t0\t3\t\t#v1/paxos\n".to_owned());
        shelf.put("#v1/lamport", "another".to_owned());
        assert_eq!(Shelf::read(&shelf.write()), shelf);
        assert_eq!(shelf.tree("#v1/lamport"), Some("another"));
        assert_eq!(Shelf::read("nonsense"), Shelf::default());
    }

    #[test]
    fn the_oldest_goes_when_there_is_no_room() {
        let mut shelf = Shelf::default();
        for run in 0..20 {
            shelf.put(&format!("#{run}"), "tree".to_owned());
        }
        assert_eq!((shelf.runs.len(), shelf.tree("#11")), (MOST, None));
        shelf.put("#19", "x".repeat(ROOM - 8));
        assert_eq!(shelf.runs.len(), 1);
        shelf.put("#20", "x".repeat(ROOM));
        assert_eq!(shelf.latest(), None, "what does not fit is not kept");
    }
}
