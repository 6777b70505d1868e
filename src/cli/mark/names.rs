//! Compares names, and matches the signature of a solution to a student.

use super::folding::normalize_text;
use super::students::Student;
use std::collections::BTreeMap;

/// The maximum number of students with one name who are told apart.
const MAX_NAMESAKES: usize = 16;

/// The student whose name a solution is signed with.
#[derive(Debug, PartialEq, Eq)]
pub enum SignatureOwner {
    /// The student who submitted the solution. Also used for unsigned solutions.
    Own,
    /// The signature is the full name or number of the student with this index.
    Other(usize),
    Unknown,
}

/// The students listed in all input files, indexed by name and student number.
pub struct Roster<'a> {
    students: &'a [Student<'a>],
    /// Maps each full name or student number to the students who have it.
    bearers: BTreeMap<String, Vec<usize>>,
}

impl<'a> Roster<'a> {
    pub fn new(students: &'a [Student<'a>]) -> Self {
        let mut bearers: BTreeMap<String, Vec<usize>> = BTreeMap::new();
        for (nth, student) in students.iter().enumerate() {
            let ids = ids(student).flat_map(|id| [id, id.split('@').next().unwrap_or(id)]);
            let names = student.names.iter().flat_map(|name| keys(&words(name)));
            for key in names.chain(ids.map(|id| words(id).concat())) {
                let bearers = bearers.entry(key).or_default();
                if bearers.last() != Some(&nth) && bearers.len() < MAX_NAMESAKES {
                    bearers.push(nth);
                }
            }
        }
        Self { students, bearers }
    }

    /// Identifies the student named by `signed`, the signature of a solution that the student with
    /// index `sender` handed in. Case, accents, separators and word order do not matter.
    pub fn identify_signer(&self, sender: usize, signed: &str) -> SignatureOwner {
        let own = &self.students[sender];
        let signed = words(signed);
        let joined = signed.concat();
        let texts = || own.names.iter().map(String::as_str).chain(ids(own));
        let identity: Vec<String> = texts().flat_map(words).collect();
        if consists_of(&joined, &identity) || cells(own).any(|it| words(it).concat() == joined) {
            return SignatureOwner::Own;
        }
        // A row with an abbreviated name and no number may be another attempt of the signer.
        let may_be_own = |other: &usize| {
            let other = &self.students[*other];
            own.conflicts(other).next().is_none()
                && own.names.iter().any(|name| other.names.iter().any(|it| is_same_name(name, it)))
        };
        let signers = self.signers(&signed);
        match signers.first() {
            _ if signers.contains(&sender) => SignatureOwner::Own,
            _ if signers.iter().any(may_be_own) => SignatureOwner::Own,
            Some(other) => SignatureOwner::Other(*other),
            None if mentions(own, &joined) || resembles(&signed, texts(), &identity) => {
                SignatureOwner::Own
            }
            None => SignatureOwner::Unknown,
        }
    }

    /// Returns the student whom a signature names, if it fits exactly one.
    pub fn only_signer(&self, signed: &str) -> Option<usize> {
        let signers = self.signers(&words(signed));
        signers.first().copied().filter(|_| signers.len() == 1)
    }

    /// Returns the students whose full name or number a signature is.
    fn signers(&self, signed: &[String]) -> Vec<usize> {
        let keys = keys(signed).chain(signed.iter().cloned());
        let mut all: Vec<usize> =
            keys.filter_map(|key| self.bearers.get(&key)).flatten().copied().collect();
        all.sort_unstable();
        all.dedup();
        let joined = signed.concat();
        all.retain(|it| mentions(&self.students[*it], &joined));
        all
    }
}

/// Returns all identifiers of a student, including those that do not decide identity.
fn ids<'a>(student: &'a Student<'a>) -> impl Iterator<Item = &'a str> {
    let aliases = student.rows.iter().flat_map(|row| &row.aliases);
    student.ids.iter().chain(aliases).map(|id| id.text.as_str())
}

fn cells<'a>(student: &'a Student<'a>) -> impl Iterator<Item = &'a str> {
    student.rows.iter().flat_map(|row| &row.other_cells).map(String::as_str)
}

/// True if a signature consists of words from the student's rows.
fn mentions(student: &Student, joined: &str) -> bool {
    let all: Vec<String> = cells(student).chain(ids(student)).flat_map(words).collect();
    consists_of(joined, &all)
}

/// True if two texts are one name, except that one omits words or has initials for them.
pub fn is_same_name(a: &str, b: &str) -> bool {
    let is_initial = |short: &str, long: &str| short.len() == 1 && long.starts_with(short);
    let fits = |a: &str, b: &str| {
        without_digraphs(a) == without_digraphs(b) || is_initial(a, b) || is_initial(b, a)
    };
    let (mut fewer, mut more) = (words(a), words(b));
    if fewer.len() > more.len() {
        std::mem::swap(&mut fewer, &mut more);
    }
    if fewer.concat() == more.concat() {
        return true;
    }
    let is_chinese = |word: &&String| word.starts_with(is_han);
    if fewer.iter().any(|word| word.starts_with(is_han)) {
        // One character more makes another Chinese name.
        return fewer.iter().filter(is_chinese).eq(more.iter().filter(is_chinese));
    }
    let is_shared =
        |word: &String| more.iter().any(|it| without_digraphs(it) == without_digraphs(word));
    if !fewer.iter().any(is_shared) {
        return false;
    }
    // Whole words are matched before initials, and each word only once.
    fewer.sort_by_key(|word| !more.contains(word));
    let take = |word: &String| {
        let found = more.iter().position(|it| it == word);
        let found = found.or_else(|| more.iter().position(|it| fits(it, word)));
        found.map(|at| more.swap_remove(at)).is_some()
    };
    fewer.iter().all(take)
}

/// True if two names or signatures cannot be one person's. A Chinese name, a name in letters and a
/// number cannot be compared with each other.
pub fn names_differ(a: &str, b: &str) -> bool {
    let script = |text: &str| (text.contains(is_han), text.contains(char::is_alphabetic));
    script(a) == script(b) && !is_same_name(a, b)
}

/// Returns the least number of people who have these names, up to `MAX_NAMESAKES`.
pub fn count_people<'a>(names: impl Iterator<Item = &'a str>) -> usize {
    let mut people: Vec<&str> = Vec::new();
    for name in names.filter(|name| !name.is_empty()) {
        if people.len() < MAX_NAMESAKES && people.iter().all(|it| names_differ(it, name)) {
            people.push(name);
        }
    }
    people.len()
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

pub fn is_han(c: char) -> bool {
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
fn keys(words: &[String]) -> impl Iterator<Item = String> + use<> {
    let is_student_number = |word: &&String| is_number(word) && word.len() >= "<1000>".len();
    let name: Vec<&str> =
        words.iter().filter(|word| !is_student_number(word)).map(String::as_str).collect();
    let numbers: Vec<String> = words.iter().filter(is_student_number).cloned().collect();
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

/// Undoes the spelling of `ü` as `ue`.
fn without_digraphs(word: &str) -> String {
    word.replace("ae", "a").replace("oe", "o").replace("ue", "u")
}

/// True if the signature extends one of a student's names or numbers, or abbreviates them.
fn resembles<'a>(
    signed: &[String],
    mut own: impl Iterator<Item = &'a str>,
    identity: &[String],
) -> bool {
    let is_included = |text: &str| {
        let words = words(text);
        !words.is_empty() && words.iter().all(|word| signed.contains(word))
    };
    let is_abbreviation = |word: &String| {
        identity.iter().any(|whole| without_digraphs(whole).starts_with(&without_digraphs(word)))
    };
    own.any(is_included) || signed.iter().all(is_abbreviation)
}

#[cfg(test)]
mod tests {
    use super::super::ids::{Id, IdKind};
    use super::super::table::StudentRow;
    use super::*;

    #[test]
    fn abbreviations_and_translations_do_not_make_another_person() {
        for (a, b, differ) in [
            ("A. Student", "Student, Alpha", false),
            ("Ann", "Ann Lee", false),
            ("Müller", "MUELLER", false),
            ("张三", "Zhang San", false),
            ("Ann Lee", "2026001", false),
            ("Student A", "Student B", true),
            ("Student S", "Student B", true),
            ("Ann Lee", "Anna Lee", true),
            ("张三", "张三丰", true),
            ("2026001", "2026002", true),
        ] {
            assert_eq!(names_differ(a, b), differ, "{a} and {b}");
        }
    }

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
            ids: Vec::from_iter(Id::read(id, &IdKind::Number)),
            other_cells: vec![name.to_owned(), id.to_owned(), "2".to_owned()],
            ..StudentRow::default()
        });
        let students = entries.each_ref().map(|row| Student::of_row(row, ""));
        let roster = Roster::new(&students);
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
