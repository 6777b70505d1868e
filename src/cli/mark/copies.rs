//! Whose a solution is, and which solutions are the same, over all files.

use super::Mark;
use super::table::Entry;
use crate::say;
use crate::words::Language;
use std::collections::{BTreeMap, BTreeSet};

/// So many other places of the same solution are named in a table.
const NAMED: usize = 8;

/// Where what somebody signed with stands.
#[derive(Debug, PartialEq, Eq)]
pub enum Signer {
    /// In the row of the solution; or nothing was signed.
    Own,
    /// In the row of this number.
    Other(usize),
    Unknown,
}

/// The rows in which each word stands.
pub struct Roster(BTreeMap<String, BTreeSet<usize>>);

impl Roster {
    pub fn of<'a>(entries: impl Iterator<Item = &'a Entry>) -> Self {
        let mut rows: BTreeMap<String, BTreeSet<usize>> = BTreeMap::new();
        for (nth, entry) in entries.enumerate() {
            for word in entry.about.iter().flat_map(|cell| words(cell)) {
                rows.entry(word).or_default().insert(nth);
            }
        }
        Self(rows)
    }

    /// Who signed a solution in this row. The order of words and what separates them do not matter.
    pub fn signer(&self, row: usize, signed: &str) -> Signer {
        let each: Option<Vec<_>> = words(signed).map(|word| self.0.get(&word)).collect();
        let Some(each) = each else { return Signer::Unknown };
        let has_all = |row: &usize| each.iter().all(|rows| rows.contains(row));
        if has_all(&row) {
            return Signer::Own;
        }
        let fewest = each.iter().min_by_key(|rows| rows.len());
        let other = fewest.and_then(|rows| rows.iter().copied().find(has_all));
        other.map_or(Signer::Unknown, Signer::Other)
    }
}

fn words(text: &str) -> impl Iterator<Item = String> {
    let words = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    words.map(str::to_lowercase)
}

/// Says which solutions are the same, and which links were handed in more than once.
pub fn compare(marks: &mut [Mark], language: Language) {
    let mut ways: BTreeMap<(Option<usize>, &str), Vec<usize>> = BTreeMap::new();
    for (nth, mark) in marks.iter().enumerate().filter(|(_, mark)| !mark.way.is_empty()) {
        ways.entry((mark.task, &mark.way)).or_default().push(nth);
    }
    let mut groups: Vec<Vec<usize>> = ways.into_values().filter(|same| same.len() > 1).collect();
    groups.sort_unstable();
    for (number, group) in (1..).zip(&groups) {
        for &nth in group {
            let Mark { place, file, .. } = &marks[nth];
            let others = || group.iter().map(|it| &marks[*it]).filter(|it| it.place != *place);
            let mut named: Vec<String> = others().take(NAMED).map(|it| it.place.clone()).collect();
            if group.len() > NAMED + 1 {
                named.push(format!("(+{})", group.len() - NAMED - 1));
            }
            let lines = others().filter(|it| it.file == *file).map(|it| it.line).collect();
            let mark = &mut marks[nth];
            (mark.group, mark.same, mark.same_as) = (Some(number), named.join(" "), lines);
        }
    }
    let mut links: BTreeMap<&str, &str> = BTreeMap::new();
    for mark in marks {
        let first = *links.entry(&mark.link).or_insert(&mark.place);
        let is_accepted = mark.why.is_none() || mark.result == super::judge::Result::Solved;
        if first != mark.place && !mark.signed.is_empty() && is_accepted {
            let bounds = mark.why.take().map(|it| it + language.gap()).unwrap_or_default();
            mark.why = Some(
                bounds
                    + &say!(
                        language,
                        "The very link of line {first}, signature included.",
                        "与行 {first} 的链接完全相同，署名也一样。"
                    ),
            );
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_signature_may_be_written_in_another_order() {
        let entries = [["Lee", "Ann", "s1"], ["Kim", "Bo", "s2"]]
            .map(|about| Entry { about: about.map(str::to_owned).into(), ..Entry::default() });
        let roster = Roster::of(entries.iter());
        for (signed, expected) in [
            ("Ann Lee", Signer::Own),
            ("S1", Signer::Own),
            ("", Signer::Own),
            ("s2", Signer::Other(1)),
            ("s9", Signer::Unknown),
            ("Ann Kim", Signer::Unknown),
        ] {
            assert_eq!(roster.signer(0, signed), expected, "{signed}");
        }
    }
}
