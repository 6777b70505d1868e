//! Finds identical solutions across all files.

use super::GradedSubmission;
use bivalent_wire::say;
use bivalent_wire::words::Language;
use std::collections::BTreeMap;

/// The maximum number of identical solutions that one row of the printed table refers to.
pub const MAX_NAMED: usize = 8;

/// The maximum length of the `sameAs` list in JSON. Without it, the output grows quadratically with
/// the number of identical solutions.
const MAX_LISTED: usize = 100;

/// Groups identical solutions, and adds a remark where several students submitted the same URL.
pub fn flag_duplicates(marks: &mut [GradedSubmission], language: Language) {
    let mut solutions: BTreeMap<(Option<usize>, &str), Vec<usize>> = BTreeMap::new();
    for (nth, mark) in marks.iter().enumerate().filter(|(_, mark)| !mark.trace.is_empty()) {
        solutions.entry((mark.task, &mark.trace)).or_default().push(nth);
    }
    let mut groups: Vec<Vec<usize>> =
        solutions.into_values().filter(|same| same.len() > 1).collect();
    groups.sort_unstable();
    for (number, group) in (1..).zip(&groups) {
        let files: Vec<&[usize]> =
            group.chunk_by(|a, b| marks[*a].file == marks[*b].file).collect();
        for (file, &nth) in files.iter().flat_map(|file| file.iter().map(move |nth| (file, nth))) {
            let is_other = |other: &&GradedSubmission| other.place != marks[nth].place;
            let others = group.iter().map(|it| &marks[*it]).filter(is_other);
            let mut named: Vec<String> =
                others.take(MAX_NAMED).map(|it| it.place.clone()).collect();
            if group.len() > MAX_NAMED + 1 {
                named.push(format!("(+{})", group.len() - MAX_NAMED - 1));
            }
            let in_file = file.iter().map(|it| &marks[*it]).filter(is_other);
            let lines = in_file.take(MAX_LISTED).map(|it| it.line).collect();
            let mark = &mut marks[nth];
            (mark.group, mark.same, mark.same_as) = (Some(number), named.join(" "), lines);
        }
    }
    let mut links: BTreeMap<&str, (&str, usize)> = BTreeMap::new();
    for mark in marks {
        let (first, owner) = *links.entry(&mark.link).or_insert((&mark.place, mark.owner));
        let is_resubmission = !mark.name.is_empty() && owner == mark.owner;
        let is_accepted = mark.why.is_none() || mark.result == super::judge::Grade::Solved;
        if first != mark.place && !is_resubmission && !mark.signed.is_empty() && is_accepted {
            let bounds = mark.why.take().map_or_default(|it| it + language.gap());
            let remark = say!(
                language,
                "Identical to the link in line {first}, including the signature.",
                "与行 {first} 的链接完全相同，署名也一样。"
            );
            mark.why = Some(bounds + &remark);
        }
    }
}
