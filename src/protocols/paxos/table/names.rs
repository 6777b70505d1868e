//! Compares a label with the names of a table's rows, by their form alone.

use bivalent_wire::notation::{MAX_NAME_CHARS, stem};
use std::collections::BTreeSet;

/// The stem of a name such as `S3` in lower case, or `None` for a single letter; and its number, or
/// the letter's code.
pub type Place = (Option<String>, u32);

/// The names of the rows that begin with an entry.
pub struct RowNames<'a> {
    names: Vec<&'a str>,
    /// The places of those names, if all belong to one series such as S1, S2 or A, B.
    series: Option<BTreeSet<Place>>,
}

impl<'a> RowNames<'a> {
    pub fn new(names: Vec<&'a str>) -> Self {
        let places: Option<BTreeSet<Place>> = names.iter().map(|it| place_in_series(it)).collect();
        let has_one_stem = |places: &BTreeSet<Place>| {
            places.first().zip(places.last()).is_some_and(|(first, last)| first.0 == last.0)
        };
        Self { names, series: places.filter(has_one_stem) }
    }

    pub fn is_series(&self) -> bool {
        self.series.is_some()
    }

    /// True if a label could be the name of a further row, or begins with one.
    pub fn is_like(&self, label: &str) -> bool {
        let words = label.split_whitespace().count();
        let has_as_many_words = self.names.iter().any(|it| it.split_whitespace().count() >= words);
        let Some(series) = &self.series else {
            let last_word = label.rsplit(' ').next().unwrap_or(label);
            return is_name(label)
                && (has_as_many_words || last_word.starts_with(char::is_uppercase));
        };

        [label, first_name(label)].into_iter().filter_map(place_in_series).any(|place| {
            let has_same_stem = series.iter().any(|(stem, _)| *stem == place.0);
            // `west1` may begin a second series beside `east1`. `Figure 2` has a space, as headings do.
            let is_numbered_word = words == 1 && place.0.is_some();
            (has_same_stem || is_numbered_word) && !series.contains(&place)
        })
    }

    /// True if a name stands for several acceptors, as `S4 and S5` and `S4-5` do.
    pub fn is_list(&self, name: &str) -> bool {
        let joins = |(left, right): (&str, &str)| !left.is_empty() && !right.is_empty();
        let has_conjunction = name.contains(" and ") || name.split_once('和').is_some_and(joins);

        let first = first_name(name);
        let rest = name[first.len()..].trim_start_matches([' ', '-']);
        let Some((stem, _)) = place_in_series(first) else { return has_conjunction };
        let continues_series =
            self.names.iter().filter_map(|it| place_in_series(it)).any(|it| it.0 == stem);
        has_conjunction || continues_series && place_in_series(first_name(rest)).is_some()
    }
}

/// True if an acceptor can have this name.
pub fn is_name(text: &str) -> bool {
    text.chars().count() <= MAX_NAME_CHARS
        && text.chars().all(|c| c.is_alphanumeric() || " _-".contains(c))
}

/// True for one word, which a number may follow. Any other label may stand for many acceptors.
pub fn is_single_name(label: &str) -> bool {
    stem(label).trim_end().chars().all(char::is_alphanumeric) && !label.contains('和')
}

/// Returns the place of a name such as `S3`, `Server 3` or `C`.
pub fn place_in_series(name: &str) -> Option<Place> {
    if let [letter] = name.as_bytes()
        && letter.is_ascii_alphabetic()
    {
        return Some((None, letter.to_ascii_lowercase().into()));
    }

    let stem = stem(name);
    Some((Some(stem.trim_end().to_lowercase()), name[stem.len()..].parse().ok()?))
}

/// Returns the name that follows this one in its series.
pub fn next_in_series(name: &str) -> Option<String> {
    match place_in_series(name)? {
        (None, _) => Some(char::from(name.as_bytes()[0] + 1).to_string()),
        (Some(_), number) => {
            let (stem, width) = (stem(name), name.len() - stem(name).len());
            Some(format!("{stem}{:0width$}", number.checked_add(1)?))
        }
    }
}

/// True if a name occurs in a sentence, other than as a part of a longer word.
pub fn mentions(sentence: &str, name: &str) -> bool {
    let is_word = |c: char| c.is_ascii_alphanumeric();
    sentence.match_indices(name).any(|(at, _)| {
        !sentence[..at].ends_with(is_word) && !sentence[at + name.len()..].starts_with(is_word)
    })
}

/// Returns a label's first word if that is one letter, or else its text up to the end of a number.
fn first_name(label: &str) -> &str {
    let word = label.split(|c: char| !c.is_ascii_alphanumeric()).next().unwrap_or(label);
    if word.len() == 1 {
        return word;
    }

    let from_number = label.trim_start_matches(|c: char| !c.is_ascii_digit());
    let rest = from_number.trim_start_matches(|c: char| c.is_ascii_digit());
    &label[..label.len() - rest.len()]
}
