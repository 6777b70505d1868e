//! Decides which submissions come from one student.
//!
//! A number, email address or user name decides first. The name joins rows whose identifiers do
//! not contradict each other. The signature decides only what the table leaves open.

use super::Submission;
use super::ids::{Id, IdKind};
use super::names::{Roster, canonical_name, count_people, names_differ};
use super::table::StudentRow;
use bivalent_wire::say;
use bivalent_wire::words::{Language, list};
use std::collections::BTreeMap;

/// The maximum number of names, and of identifiers, that are remembered for one student. It bounds
/// the work for a column in which all rows have the same value.
const MAX_SPELLINGS: usize = 16;

#[derive(Default)]
pub struct Student<'a> {
    /// The first name that a row gives, or else the signature.
    pub name: &'a str,
    /// The distinct spellings of the name, without identifiers.
    pub names: Vec<String>,
    pub ids: Vec<Id>,
    /// The student's first rows.
    pub rows: Vec<&'a StudentRow>,
    /// The place of the first row.
    pub place: &'a str,
}

impl<'a> Student<'a> {
    pub fn of_row(row: &'a StudentRow, place: &'a str) -> Self {
        let (name, mut ids) = Id::split_from_name(&row.name);
        ids.retain(|id| row.ids.iter().all(|other| other.kind != id.kind));
        let names = Vec::from_iter((!canonical_name(&name).is_empty()).then_some(name));
        let ids = [&row.ids[..], &ids].concat();
        Self { name: &row.name, names, ids, rows: vec![row], place }
    }

    /// Returns the student's identifiers as one text.
    pub fn id(&self) -> String {
        self.ids.iter().map(|id| id.text.as_str()).collect::<Vec<_>>().join(" ")
    }

    /// True if a table says who the student is.
    pub fn is_listed(&self) -> bool {
        !self.names.is_empty() || !self.ids.is_empty()
    }

    fn absorb(&mut self, other: Self) {
        fn extend<T>(own: &mut Vec<T>, more: Vec<T>, is_same: impl Fn(&T, &T) -> bool) {
            for item in more {
                if own.len() < MAX_SPELLINGS && !own.iter().any(|it| is_same(it, &item)) {
                    own.push(item);
                }
            }
        }
        if self.name.is_empty() {
            self.name = other.name;
        }
        extend(&mut self.names, other.names, |a, b| a == b);
        extend(&mut self.ids, other.ids, |a, b| (&a.kind, &a.key) == (&b.kind, &b.key));
        extend(&mut self.rows, other.rows, |a, b| std::ptr::eq(*a, *b));
    }

    /// Returns the kinds of identifier that both students have, with no value in common.
    pub fn conflicts<'b>(&'b self, other: &'b Self) -> impl Iterator<Item = &'b IdKind> {
        let is_shared = move |kind: &IdKind| {
            let is_in_other = |id: &Id| other.ids.iter().any(|it| it.key == id.key);
            self.ids.iter().any(|id| id.kind == *kind && is_in_other(id))
        };
        let kinds = self.ids.iter().map(|id| &id.kind);
        kinds.filter(move |kind| other.ids.iter().any(|id| id.kind == **kind) && !is_shared(kind))
    }

    /// True if both students have names, and one may be a spelling of the other's.
    pub fn has_name_of(&self, other: &Self) -> bool {
        self.names.iter().any(|name| other.names.iter().any(|it| !names_differ(name, it)))
    }

    /// True if two students who share an identifier are different people nevertheless.
    fn is_distinct_from(&self, other: &Self) -> bool {
        match self.names.is_empty() || other.names.is_empty() {
            true => self.conflicts(other).any(|kind| *kind == IdKind::Number),
            false => self.conflicts(other).next().is_some() && !self.has_name_of(other),
        }
    }
}

/// The students of all input files, in the order of their first rows.
pub struct Class<'a> {
    pub students: Vec<Student<'a>>,
    /// The index of the student of each submission.
    pub owners: Vec<usize>,
}

/// Disjoint sets of submissions. The first submission of a set holds its student.
struct Groups<'a> {
    parents: Vec<usize>,
    students: Vec<Student<'a>>,
}

impl Groups<'_> {
    fn root(&mut self, mut submission: usize) -> usize {
        while self.parents[submission] != submission {
            self.parents[submission] = self.parents[self.parents[submission]];
            submission = self.parents[submission];
        }
        submission
    }

    fn join(&mut self, a: usize, b: usize) {
        let (a, b) = (self.root(a), self.root(b));
        if a != b {
            let (first, second) = (a.min(b), a.max(b));
            let other = std::mem::take(&mut self.students[second]);
            self.students[first].absorb(other);
            self.parents[second] = first;
        }
    }

    /// Returns the distinct sets of `submissions`.
    fn roots(&mut self, submissions: &[usize]) -> Vec<usize> {
        let mut roots: Vec<usize> =
            submissions.iter().map(|submission| self.root(*submission)).collect();
        roots.sort_unstable();
        roots.dedup();
        roots
    }

    fn join_by_id(&mut self) {
        let mut holders: BTreeMap<(IdKind, String), Vec<usize>> = BTreeMap::new();
        for submission in 0..self.parents.len() {
            for Id { kind, key, .. } in self.students[submission].ids.clone() {
                let holders = holders.entry((kind, key)).or_default();
                let (own, others) = (self.root(submission), self.roots(holders));
                let is_same =
                    |it: &usize| !self.students[*it].is_distinct_from(&self.students[own]);
                match others.into_iter().find(is_same) {
                    Some(other) => self.join(own, other),
                    None if holders.len() < MAX_SPELLINGS => holders.push(submission),
                    None => {}
                }
            }
        }
    }

    /// Joins the sets that have the same name, unless the name belongs to several students.
    fn join_by_name(&mut self, submissions: &[Submission]) {
        let mut bearers: BTreeMap<String, Vec<usize>> = BTreeMap::new();
        for (submission, student) in self.students.iter().enumerate() {
            for name in &student.names {
                bearers.entry(canonical_name(name)).or_default().push(submission);
            }
        }
        for bearers in bearers.values() {
            let roots = self.roots(bearers);
            let (mut open, known): (Vec<usize>, Vec<usize>) =
                roots.into_iter().partition(|it| self.students[*it].ids.is_empty());
            let known = &known[..known.len().min(MAX_SPELLINGS)];
            let contradicts = |a: &usize| {
                known.iter().any(|b| self.students[*a].conflicts(&self.students[*b]).count() > 0)
            };
            if known.iter().any(contradicts) {
                open.retain(|submission| {
                    let signed = Id::split_from_name(&submissions[*submission].signed).1;
                    let known = self.roots(known);
                    let is_signer = |it: &usize| {
                        let ids = &self.students[*it].ids;
                        ids.iter().any(|id| signed.iter().any(|other| other.key == id.key))
                    };
                    let signer = known.into_iter().find(is_signer);
                    signer.inspect(|signer| self.join(*signer, *submission)).is_none()
                });
            } else {
                open.extend(known);
            }
            open.iter().for_each(|submission| self.join(open[0], *submission));
        }
    }

    /// Assigns the submissions whose rows name no student, such as those below a merged cell.
    fn join_by_signature(&mut self, submissions: &[Submission]) {
        let roster = Roster::new(&self.students);
        let mut signers: BTreeMap<String, usize> = BTreeMap::new();
        let mut pairs = Vec::new();
        for (nth, submission) in submissions.iter().enumerate() {
            if self.parents[nth] != nth || self.students[nth].is_listed() {
                continue;
            }
            let key = match Id::split_from_name(&submission.signed) {
                (_, ids) if !ids.is_empty() => ids[0].key.clone(),
                (name, _) if !canonical_name(&name).is_empty() => canonical_name(&name),
                _ => format!(" {}", submission.place),
            };
            let listed = roster.only_signer(&submission.signed);
            pairs.push((listed.unwrap_or(*signers.entry(key).or_insert(nth)), nth));
        }
        for (student, submission) in pairs {
            self.join(student, submission);
        }
    }
}

impl<'a> Class<'a> {
    pub fn new(submissions: &'a [Submission<'a>]) -> Self {
        let students = submissions.iter().map(|it| Student::of_row(it.row, &it.place)).collect();
        let mut groups = Groups { parents: (0..submissions.len()).collect(), students };
        groups.join_by_id();
        groups.join_by_name(submissions);
        groups.join_by_signature(submissions);
        let mut class = Self { students: Vec::new(), owners: Vec::new() };
        for (nth, submission) in submissions.iter().enumerate() {
            let root = groups.root(nth);
            if root == nth {
                let mut student = std::mem::take(&mut groups.students[nth]);
                if !student.is_listed() {
                    student.name = &submission.signed;
                }
                class.owners.push(class.students.len());
                class.students.push(student);
            } else {
                class.owners.push(class.owners[root]);
            }
        }
        class
    }

    /// Returns an identifier that several people share, if so many do that totals would be wrong.
    pub fn overused_id(&self) -> Option<String> {
        let people = |student: &Student| count_people(student.names.iter().map(String::as_str));
        let merged: usize = self.students.iter().map(|it| people(it).saturating_sub(1)).sum();
        let worst = self.students.iter().max_by_key(|it| people(it))?;
        (merged >= 2 && merged * 3 > self.students.len()).then(|| worst.id())
    }

    /// Describes the decisions that a lecturer should check.
    pub fn doubts(&self, submissions: &[Submission], language: Language) -> Vec<String> {
        let mut places: Vec<Vec<&str>> = vec![Vec::new(); self.students.len()];
        for (Submission { place, .. }, owner) in submissions.iter().zip(&self.owners) {
            if places[*owner].last() != Some(&place.as_str()) {
                places[*owner].push(place);
            }
        }
        let mut doubts = Vec::new();
        let mut repeated = Vec::new();
        let mut by_name: BTreeMap<String, Vec<usize>> = BTreeMap::new();
        let mut by_id: BTreeMap<(&IdKind, &str), Vec<usize>> = BTreeMap::new();
        for (nth, student) in self.students.iter().enumerate() {
            if let Some(name) = student.names.first() {
                by_name.entry(canonical_name(name)).or_default().push(nth);
            }
            for id in &student.ids {
                by_id.entry((&id.kind, &id.key)).or_default().push(nth);
            }
            if count_people(student.names.iter().map(String::as_str)) > 1 {
                let (lines, id) = (list(language, &places[nth]), student.id());
                doubts.push(say!(
                    language,
                    "lines {lines} have different names but the same id ({id}): counted as one student",
                    "行 {lines} 的姓名不同，但学号或账号相同（{id}）：按同一名学生统计"
                ));
            } else if student.ids.is_empty() && student.is_listed() && places[nth].len() > 1 {
                repeated.push(student.name);
            }
        }
        let names = by_name.values().map(|same| (self.students[same[0]].name, same));
        let ids = by_id.iter().map(|((_, key), same)| (*key, same));
        for (shared, same) in names.chain(ids).filter(|(_, same)| same.len() > 1) {
            let lines = list(language, same.iter().map(|it| self.students[*it].place));
            doubts.push(say!(
                language,
                "lines {lines} share \"{shared}\" but not all ids: counted as different students",
                "行 {lines} 都有“{shared}”，但学号或账号不完全相同：按不同的学生统计"
            ));
        }
        if !repeated.is_empty() {
            let names = list(language, repeated);
            doubts.push(say!(
                language,
                "rows with the same name and no id are counted as one student: {names}",
                "姓名相同且没有学号或账号的行按同一名学生统计：{names}"
            ));
        }
        doubts
    }
}
