//! Reads the terms of `docs/glossary.md`, which the page explains where they appear.

use bivalent_wire::navigation::catalog::Term;
use bivalent_wire::words::Language;

/// The heading of the terms that are too common to underline. The search still finds them.
const UNMARKED_SECTION: &str = "Simulation";

/// The headings of the terms that belong to one algorithm. Elsewhere, "promise" and "term" are
/// ordinary words.
const ALGORITHM_SECTIONS: [&str; 2] = ["Paxos", "Raft"];

/// A row of the glossary. Both arrays hold English, then Chinese.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GlossaryEntry {
    titles: [String; 2],
    meanings: [String; 2],
    /// True if the term is underlined in texts.
    pub(super) is_marked: bool,
    algorithm: Option<String>,
}

impl GlossaryEntry {
    pub(super) fn term(&self, language: Language) -> Term {
        let index = usize::from(language == Language::Chinese);
        let names = self.titles[index].split([',', '(', ')', '，', '（', '）']).map(str::trim);
        Term {
            // A single Chinese character also occurs within unrelated words.
            names: names.filter(|it| it.chars().count() > 1).map(str::to_ascii_lowercase).collect(),
            title: without_inflections(&self.titles[index]),
            translation: without_inflections(&self.titles[1 - index]),
            meaning: self.meanings[index].clone(),
            algorithm: self.algorithm.clone(),
        }
    }
}

fn without_inflections(title: &str) -> String {
    title.split_once(" (").map_or(title, |(term, _)| term).to_owned()
}

/// Reads all table rows with four columns: the term, its meaning, and both again in Chinese.
pub fn read_glossary(markdown: &str) -> Vec<GlossaryEntry> {
    let mut entries = Vec::new();
    let mut section = "";
    for line in markdown.lines() {
        section = line.strip_prefix("## ").unwrap_or(section);
        let Some(row) = line.strip_circumfix("| ", " |") else {
            continue;
        };
        let cells: Vec<String> = row.split(" | ").map(plain_text).collect();
        if let Ok([title, meaning, chinese_title, chinese_meaning]) = <[String; 4]>::try_from(cells)
            && meaning != "Meaning"
        {
            entries.push(GlossaryEntry {
                titles: [title, chinese_title],
                meanings: [meaning, chinese_meaning],
                is_marked: section != UNMARKED_SECTION,
                algorithm: ALGORITHM_SECTIONS.contains(&section).then(|| section.to_lowercase()),
            });
        }
    }
    entries
}

fn plain_text(markdown: &str) -> String {
    use pulldown_cmark::{Event, Parser};
    let text = |event| match event {
        Event::Text(text) | Event::Code(text) => Some(text.into_string()),
        _ => None,
    };
    Parser::new(markdown).filter_map(text).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rows_become_terms_in_both_languages() {
        let entries = read_glossary(
            "## Overlays\n| Term | Meaning | 中文 | 含义 |\n|---|---|---|---|\n\
             | Lookup, hop | A [search](x.md) for `key` | 查找，跳 | 寻找键 |\n| `do` | Links | Act |",
        );
        let [entry] = &entries[..] else { panic!("{entries:?}") };
        assert_eq!(entry.term(Language::English).names, ["lookup", "hop"]);
        assert_eq!(entry.term(Language::English).meaning, "A search for key");
        assert_eq!(entry.term(Language::Chinese).names, ["查找"]);
        assert_eq!(entry.term(Language::Chinese).translation, "Lookup, hop");
    }

    #[test]
    fn every_term_of_the_glossary_is_explained_in_both_languages() {
        let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/glossary.md");
        let text = std::fs::read_to_string(path).unwrap();
        let (terms, _) = text.split_once("## Terms in links").unwrap();
        let rows = terms.lines().filter(|it| it.starts_with("| ") && !it.contains("| Meaning |"));
        let entries = read_glossary(&text);
        assert_eq!(entries.len(), rows.count());

        let algorithm =
            |title| entries.iter().find(|it| it.titles[0] == title)?.algorithm.as_deref();
        assert_eq!(
            ["Promise", "Term", "Quorum"].map(algorithm),
            [Some("paxos"), Some("raft"), None]
        );
    }
}
