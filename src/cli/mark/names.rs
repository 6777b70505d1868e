//! Matches the name with which a solution is signed to a row of the class roster.

use super::folding::normalize_text;
use super::table::StudentRow;
use std::collections::BTreeMap;

/// The student whose name a solution is signed with.
#[derive(Debug, PartialEq, Eq)]
pub enum SignatureOwner {
    /// The student who submitted the solution. Also used for unsigned solutions.
    Own,
    /// The signature is the full name or number of the student in the row with this index.
    Other(usize),
    Unknown,
}

/// The students listed in all input files, indexed by name and student number.
pub struct Roster<'a> {
    entries: Vec<&'a StudentRow>,
    /// Maps each full name or student number to its first row.
    rows: BTreeMap<String, usize>,
}

impl<'a> Roster<'a> {
    pub fn from_entries(entries: impl Iterator<Item = &'a StudentRow>) -> Self {
        let (entries, mut rows): (Vec<&StudentRow>, _) = (entries.collect(), BTreeMap::new());
        for (row, entry) in entries.iter().enumerate() {
            let ids =
                entry.ids.iter().flat_map(|id| [id.as_str(), id.split('@').next().unwrap_or(id)]);
            for key in keys(&words(&entry.name)).chain(ids.map(|id| words(id).concat())) {
                rows.entry(key).or_insert(row);
            }
        }
        Self { entries, rows }
    }

    /// Identifies the student named by `signed`, the signature of the solution in `row`. Case,
    /// accents, separators and word order do not matter.
    pub fn identify_signer(&self, row: usize, signed: &str) -> SignatureOwner {
        let own = self.entries[row];
        let signed = words(signed);
        let joined = signed.concat();
        let identity = words(&format!("{} {}", own.name, own.ids.join(" ")));
        if consists_of(&joined, &identity)
            || own.other_cells.iter().any(|cell| words(cell).concat() == joined)
        {
            return SignatureOwner::Own;
        }
        let is_in_row =
            |row: usize| consists_of(&joined, &words(&self.entries[row].other_cells.join(" ")));
        let candidates = keys(&signed).chain(signed.iter().cloned());
        let mut others = candidates.filter_map(|key| self.rows.get(&key).copied());
        match others.find(|other| *other != row && is_in_row(*other)) {
            Some(other) => SignatureOwner::Other(other),
            None if is_in_row(row) || resembles(&signed, own, &identity) => SignatureOwner::Own,
            None => SignatureOwner::Unknown,
        }
    }
}

/// Returns a canonical form that is equal for all spellings of one name.
pub fn canonical_name(name: &str) -> String {
    sorted(words(name).iter().map(String::as_str).collect())
}

/// Joins words in alphabetical order. Han characters keep their order, which distinguishes names.
fn sorted(mut words: Vec<&str>) -> String {
    words.sort_by_key(|word| if word.starts_with(is_han) { "" } else { *word });
    words.concat()
}

fn is_han(c: char) -> bool {
    matches!(c, '\u{3400}'..='\u{9fff}' | '\u{20000}'..='\u{3ffff}')
}

/// Normalizes text and splits it into words, numbers and single Han characters. A number is written
/// `<21006>`, without leading zeros, which spreadsheets drop; the brackets keep it from matching a
/// part of another number.
fn words(text: &str) -> Vec<String> {
    let chars: Vec<char> = normalize_text(text).chars().collect();
    let class = |c: char| (c.is_alphanumeric(), c.is_ascii_digit());
    let runs = chars.chunk_by(|a, b| class(*a) == class(*b) && !is_han(*a) && !is_han(*b));
    let word = |run: &[char]| {
        let word: String = run.iter().collect();
        if run[0].is_ascii_digit() { format!("<{}>", word.trim_start_matches('0')) } else { word }
    };
    runs.filter(|run| run[0].is_alphanumeric()).map(word).collect()
}

fn is_number(word: &str) -> bool {
    word.starts_with('<')
}

/// Returns the lookup keys of a full name, and of any student number written next to it.
fn keys(words: &[String]) -> impl Iterator<Item = String> {
    let is_student_number = |word: &&String| is_number(word) && word.len() >= "<1000>".len();
    let name: Vec<&str> =
        words.iter().filter(|word| !is_student_number(word)).map(String::as_str).collect();
    let numbers = words.iter().filter(is_student_number).cloned();
    [words.concat(), name.concat(), sorted(name)]
        .into_iter()
        .chain(numbers)
        .filter(|key| !key.is_empty())
}

/// True if `text` is a concatenation of some of `words`.
fn consists_of(text: &str, words: &[String]) -> bool {
    let mut is_reached = vec![false; text.len() + 1];
    is_reached[0] = true;
    for start in 0..text.len() {
        if is_reached[start] {
            let fitting = words.iter().filter(|word| text[start..].starts_with(word.as_str()));
            fitting.for_each(|word| is_reached[start + word.len()] = true);
        }
    }
    is_reached[text.len()]
}

/// True if the signature extends the row's name or number, abbreviates it, or writes `ue` for `ü`.
fn resembles(signed: &[String], own: &StudentRow, identity: &[String]) -> bool {
    let is_included = |text: &String| {
        let words = words(text);
        !words.is_empty() && words.iter().all(|word| signed.contains(word))
    };
    let plain = |word: &str| word.replace("ae", "a").replace("oe", "o").replace("ue", "u");
    let is_abbreviation =
        |word: &String| identity.iter().any(|whole| plain(whole).starts_with(&plain(word)));
    is_included(&own.name) || own.ids.iter().any(is_included) || signed.iter().all(is_abbreviation)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_whole_name_or_number_counts_as_another_signer() {
        let class = [
            ("Lee Robert", "0021006"),
            ("Chen Bob", "21007"),
            ("张 三", "2021001"),
            ("张三丰", "2021002"),
            ("José Müller", "jm@example.org"),
            ("Łukasz Groß", "s2"),
        ];
        let entries = class.map(|(name, id)| StudentRow {
            name: name.to_owned(),
            ids: vec![id.to_owned()],
            other_cells: vec![name.to_owned(), id.to_owned(), "2".to_owned()],
            ..StudentRow::default()
        });
        let roster = Roster::from_entries(entries.iter());
        let own: [&[&str]; 6] = [
            &["", "Robert Lee", "robertlee", "R. Lee", "21006", "Robert Lee (group 3)"],
            &["Bob", "CHEN, Bob", "２１００７"],
            &["张三", "张 三", "张三2021001", "2021001张三", "学号：2021001"],
            &["张三丰", "三丰"],
            &["Jose Muller", "Jose\u{301} Mu\u{308}ller", "Jose Mueller", "jm"],
            &["Lukasz Gross", "S2"],
        ];
        for (row, signatures) in own.into_iter().enumerate() {
            for signed in signatures {
                assert_eq!(roster.identify_signer(row, signed), SignatureOwner::Own, "{signed}");
            }
        }
        for (row, signed, expected) in [
            (0, "Bob", SignatureOwner::Unknown),
            (0, "Bob Lee", SignatureOwner::Unknown),
            (0, "2100", SignatureOwner::Unknown),
            (0, "Bob Chen", SignatureOwner::Other(1)),
            (0, "21007", SignatureOwner::Other(1)),
            (0, "张三2021001", SignatureOwner::Other(2)),
            (2, "张三丰", SignatureOwner::Other(3)),
            (0, "muller jose", SignatureOwner::Other(4)),
            (0, "s2", SignatureOwner::Other(5)),
        ] {
            assert_eq!(roster.identify_signer(row, signed), expected, "{signed}");
        }
    }
}
