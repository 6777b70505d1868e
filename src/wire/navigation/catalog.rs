//! The catalog of algorithms and the search index. Both are generated at build time, and fetched by
//! the page on demand.

use super::rules::RuleList;
use crate::course::lesson::LessonEntry;
use crate::phrase;
use crate::view::challenge::{Ladder, LadderStep};
use crate::words::Phrase;
use serde::{Deserialize, Serialize};

/// The title and the description of the list of papers.
pub const PAPERS_TITLE: Phrase = phrase!("History of the field", "历史发展");
pub const PAPERS_ABOUT: Phrase = phrase!(
    "The classic papers by year, each with a lesson or a run.",
    "按年份排列的经典论文，每篇都配有课程或演示。"
);

/// The page's navigation data. Its file also holds the [`Gallery`](crate::Gallery), which has the
/// scenarios.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Catalog {
    /// The algorithms, group by group.
    pub algorithms: Vec<Algorithm>,
    /// The ladders of challenges, in the order in which they are offered.
    pub ladders: Vec<Ladder>,
    /// The lessons in reading order.
    pub lessons: Vec<LessonEntry>,
    /// The terms that are underlined in texts.
    pub terms: Vec<Term>,
    /// True if the scenarios that are programs, and the links of the examples, are left out to
    /// shorten the first download. The page fetches the complete catalog when it opens a program.
    pub lacks_examples: bool,
}

impl Catalog {
    /// Finds an algorithm by its name in links or by an alias, ignoring case and punctuation.
    pub fn algorithm(&self, name: &str) -> Option<&Algorithm> {
        self.algorithms.iter().find(|it| it.name == name).or_else(|| {
            let name = compact(name);
            self.algorithms.iter().find(|it| it.aliases.contains(&name))
        })
    }

    pub fn ladder(&self, name: &str) -> Option<&Ladder> {
        self.ladders.iter().find(|ladder| ladder.name == name)
    }

    /// Finds a challenge by any of its names, and returns its ladder and its position there. The
    /// home page's ladder, which comes first and repeats some challenges, is the last resort.
    pub fn challenge(&self, name: &str) -> Option<(&Ladder, usize)> {
        let has_name = |step: &LadderStep| step.names().any(|known| known == name);
        self.ladders
            .iter()
            .rev()
            .find_map(|ladder| Some((ladder, ladder.steps.iter().position(has_name)?)))
    }

    /// Finds a lesson by its identifier, or by a name of the algorithm that it teaches.
    pub fn lesson(&self, name: &str) -> Option<&LessonEntry> {
        let with_id = |id: &str| self.lessons.iter().find(|it| it.id.eq_ignore_ascii_case(id));
        with_id(name).or_else(|| with_id(self.algorithm(name)?.lesson_ids().next()?))
    }

    /// Returns the algorithm that a lesson is about: the first whose main lesson it is as a whole, or
    /// else the first that lists it.
    pub fn subject_of(&self, lesson: &str) -> Option<&Algorithm> {
        let is_main = |it: &&Algorithm| it.lessons.first().is_some_and(|first| first == lesson);
        let lists = |it: &&Algorithm| it.lesson_ids().any(|id| id == lesson);
        self.algorithms.iter().find(is_main).or_else(|| self.algorithms.iter().find(lists))
    }
}

/// A protocol, an overlay network or the history editor.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Algorithm {
    /// The identifier in links.
    pub name: String,
    pub title: String,
    /// The title of the algorithm's group in the switcher. Empty for user-written protocols.
    pub group: String,
    /// The names that an address may use, in the form that [`compact`] returns.
    pub aliases: Vec<String>,
    /// The link that the algorithm's page opens with.
    pub link: String,
    /// Its lessons, most relevant first. `dht#kademlia` names the section that treats it.
    pub lessons: Vec<String>,
    pub rules: RuleList,
    pub bugs: Vec<Bug>,
    /// The names of its exercises.
    pub exercises: Vec<String>,
}

impl Algorithm {
    /// Returns the identifiers of its lessons.
    pub fn lesson_ids(&self) -> impl Iterator<Item = &str> {
        self.lessons.iter().map(|entry| entry.split_once('#').map_or(&**entry, |(id, _)| id))
    }

    /// Returns the name of the section that treats the algorithm, in a lesson about another.
    pub fn section_in(&self, lesson: &str) -> Option<&str> {
        self.lessons.iter().find_map(|entry| entry.strip_prefix(lesson)?.strip_prefix('#'))
    }
}

/// A case as the editor opens it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct CaseBlock {
    pub name: String,
    pub title: String,
    /// The text of its block, with the program.
    pub text: String,
}

/// A bug that can be injected by setting a parameter.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Bug {
    pub parameter: String,
    pub value: String,
    pub title: String,
    /// The name of a scenario that shows the bug's effect.
    pub scenario: Option<String>,
    /// True if the parameter belongs to a large overlay network, not to a run.
    pub is_large: bool,
}

/// An entry of the glossary.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Term {
    /// The spellings to look for in texts, in lower case.
    pub names: Vec<String>,
    pub title: String,
    /// The title in the other language.
    pub translation: String,
    pub meaning: String,
    /// The name of the algorithm in whose texts alone the term has this meaning.
    pub algorithm: Option<String>,
}

/// The entries that the search can find.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SearchIndex {
    pub entries: Vec<SearchEntry>,
    /// Topics that are not covered: their normalized names, separated by `|`, and a note.
    pub missing: Vec<(String, String)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum EntryKind {
    Algorithm,
    Term,
    Lesson,
    Scenario,
    Bug,
    Exercise,
    LessonPart,
    Case,
    Challenge,
    /// The list of papers.
    Papers,
}

/// A search result. `names`, `keywords` and `text` are [normalized](normalize) and hold both
/// languages, except the `text` of a lesson part.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SearchEntry {
    pub kind: EntryKind,
    /// The link of a scenario or bug, or the name of an algorithm, lesson, exercise, case or
    /// challenge. Empty for a term and for the papers, and `LESSON/NAME` for a lesson part.
    pub target: String,
    pub title: String,
    /// The title of the entry's algorithm, or the translation of a term.
    pub context: String,
    pub about: String,
    /// The titles and aliases, separated by `|`.
    pub names: String,
    /// The names of related topics, separated by `|`.
    pub keywords: String,
    /// The descriptions.
    pub text: String,
}

/// Converts to lower case and half width, and separates words by one space. Chinese is typed without
/// spaces, so a change between Latin and Han characters ends a word too.
pub fn normalize(text: &str) -> String {
    let mut normal = String::new();
    let mut previous = ' ';
    for character in text.chars().map(half_width) {
        if is_separator(character) {
            previous = ' ';
            continue;
        }
        let starts_word = previous == ' ' || is_han(previous) != is_han(character);
        if starts_word && !normal.is_empty() {
            normal.push(' ');
        }
        normal.push(character.to_ascii_lowercase());
        previous = character;
    }
    normal
}

fn half_width(character: char) -> char {
    match character {
        '！'..='～' => char::from((character as u32 - '！' as u32) as u8 + b'!'),
        _ => character,
    }
}

fn is_han(character: char) -> bool {
    ('\u{4e00}'..='\u{9fff}').contains(&character)
}

/// Converts to lower case, and removes spaces and punctuation.
pub fn compact(name: &str) -> String {
    normalize(name).replace(' ', "")
}

fn is_separator(character: char) -> bool {
    match character.is_ascii() {
        true => !character.is_ascii_alphanumeric(),
        false => "‑–’“”　，。：；、？！（）".contains(character),
    }
}
