//! Recognises built-in exercises in links: in either language, and in any wording.
//!
//! A link contains its whole question, so editing an exercise changes its link. Links are therefore
//! compared by [`Question::identity`], which ignores the wording.

use super::exercises;
use bivalent_wire::words::Language;
use bivalent_wire::{ExerciseList, Question, Worksheet};
use std::sync::LazyLock;

/// The exercises as first published, one per line: name, English link, Chinese link. Never edit it:
/// browsers stored progress under hashes of these links, and three of them have other conditions.
const FIRST_EDITION: &str = include_str!("first_edition.tsv");

/// Later editions that a stricter one has replaced, in the same format, the newest last.
const SUPERSEDED: &str = include_str!("superseded.tsv");

/// Returns the links that a table of editions has for an exercise, the newest first.
fn links_in(table: &'static str, name: &str) -> impl Iterator<Item = &'static str> {
    let rows =
        table.lines().rev().filter_map(move |line| line.strip_prefix(name)?.strip_prefix('\t'));
    rows.flat_map(|links| links.split('\t'))
}

/// Returns the link of an exercise in the first edition, if it was part of it.
pub(super) fn first_edition_link(name: &str, language: Language) -> Option<&'static str> {
    links_in(FIRST_EDITION, name).nth(usize::from(language == Language::Chinese))
}

/// Returns the links of all earlier editions of an exercise that has been made stricter.
pub(super) fn superseded_links(name: &str) -> Vec<String> {
    if links_in(SUPERSEDED, name).next().is_none() {
        return Vec::new();
    }
    links_in(SUPERSEDED, name).chain(links_in(FIRST_EDITION, name)).map(str::to_owned).collect()
}

/// All exercises in English and in Chinese.
static ALL: LazyLock<[ExerciseList; 2]> =
    LazyLock::new(|| [Language::English, Language::Chinese].map(exercises));

/// Returns the name of the built-in exercise that asks `question` at the link `start`.
pub fn name_of(question: &Question, start: &str) -> Option<&'static str> {
    let link = question.clone().in_link(start)?;
    ALL.iter().find_map(|all| all.with_link(&link)).map(|exercise| exercise.name.as_str())
}

/// Returns the edition of the exercise `name` that asks `question` at the link `start`. The current
/// one is 0, and earlier ones have greater numbers. Rewording or translating makes no new edition.
pub fn edition_of(name: &str, question: &Question, start: &str) -> Option<usize> {
    let asked = question.clone().identity(start)?;
    let is_asked = |link: &str| {
        let question = Question::of_link(link).ok().flatten();
        question.and_then(|it| it.identity(link)).is_some_and(|it| it == asked)
    };

    let current = ALL.iter().filter_map(|all| Some(all.named(name)?.link.as_str()));
    let mut links = current.chain(links_in(SUPERSEDED, name)).chain(links_in(FIRST_EDITION, name));
    Some(links.position(is_asked)? / ALL.len())
}

/// Returns a name in an address with `?exercise=a,b` that no built-in exercise has.
pub fn unknown_name_in(address: &str) -> Option<String> {
    Worksheet::names_in_address(address)?.into_iter().find(|name| ALL[0].named(name).is_none())
}

/// Expands an address with `?exercise=a,b` to the link of that sheet.
///
/// Returns `None` for any other address, and if a name is unknown.
pub fn sheet_of_address(address: &str, language: Language) -> Option<String> {
    let names = Worksheet::names_in_address(address)?;
    let all = &ALL[usize::from(language == Language::Chinese)];
    let tasks = names.iter().map(|name| Some(all.named(name)?.link.clone()));
    Worksheet { title: String::new(), tasks: tasks.collect::<Option<_>>()? }.link()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Document;
    use crate::course::task::attempt;
    use bivalent_testing::{sample, sample_size};
    use bivalent_wire::{QuestionKind, without_question};

    /// `one-disk` as it was first published.
    const OLD_ONE_DISK: &str = "#v1/paxos?n=3&proposers=1&learn=off&do=1:split.2&at=11&ask=IXAwIGFuZCBwMSBoYXZlIGRlY2lkZWQgMTsgcDIgd2FzIGN1dCBvZmYuIEdldCBhIGRlY2lzaW9uIGZvciAyIGFmdGVyIGFsbC4gVGhlIGFsZ29yaXRobSBpcyByaWdodCwgYnV0IGEgcHJvY2VzcyBtYXkgbG9zZSBpdHMgZGlzay4KYWdyZWVtZW50IGlzIHZpb2xhdGVkIGFuZCBkb3duID0gMAolQSBjcmFzaCBhbG9uZSBoYXJtcyBub3RoaW5nLCBhcyBsb25nIGFzIHRoZSBkaXNrIGlzIHJlYWQgYWdhaW4uIFdoaWNoIHByb2Nlc3MgaXMgaW4gYm90aCBtYWpvcml0aWVzPwoK";

    #[test]
    fn published_links_are_recognised_in_both_languages() {
        let name = |link: &str| {
            let question = Question::of_link(link).ok().flatten().expect("a valid question");
            name_of(&question, without_question(link))
        };
        assert_eq!(name(OLD_ONE_DISK), Some("one-disk"));
        let address = "https://example.org/?exercise=write-the-acceptor%2Cone-disk&title=Week%203";
        let sheet = sheet_of_address(address, Language::Chinese).expect("both names exist");
        let tasks = Worksheet::of_link(&sheet).ok().flatten().expect("a valid sheet").tasks;
        let names: Vec<_> = tasks.iter().filter_map(|task| name(task)).collect();
        assert_eq!(names, ["write-the-acceptor", "one-disk"]);
        assert_eq!(name(&OLD_ONE_DISK.replace("n=3", "n=5")), None);
        assert_eq!(sheet_of_address("?exercise=one-disk,unknown", Language::English), None);
    }

    #[test]
    fn each_exercise_is_recognised_in_every_edition_and_wording() {
        let name = |question: Question, link: &str| name_of(&question, without_question(link));
        let mut count = 0;
        for exercise in sample(ALL.iter().flat_map(|all| &all.topics).flat_map(|it| &it.exercises))
        {
            for link in [&exercise.link].into_iter().chain(&exercise.previous_link) {
                let mut question = Question::of_link(link).ok().flatten().expect("a question");
                question.text.push('!');
                assert_eq!(name(question.clone(), link), Some(&*exercise.name));
                // A link that is graded differently is not the exercise.
                match &mut question.asks {
                    QuestionKind::Task(task) => task.condition = "step >= 0".to_owned(),
                    QuestionKind::Answers(key) if key.is_typed => key.options[0].text.push('0'),
                    QuestionKind::Answers(key) => {
                        key.options.iter_mut().for_each(|it| it.right = true)
                    }
                }
                assert_eq!(name(question, link), None, "{}", exercise.name);
                count += 1;
            }
        }
        assert!(count >= sample_size(1, 4 * FIRST_EDITION.lines().count()));
    }

    fn solves(name: &str, interventions: &str) -> bool {
        let all = exercises(Language::English);
        let task = &all.named(name).expect("the exercise exists").link;
        let settings = without_question(task).split("&do=").next().unwrap_or_default();
        let mut opened =
            Document::open(&format!("{settings}&do={interventions}")).expect("a valid link");
        attempt(task, &mut opened, Language::English).expect("a valid task").solved
    }

    #[test]
    fn tasks_accept_what_their_text_allows() {
        let crashed = "1:split.2;12:crash.1;recover.1.nothing;crash.0;join;ask.2.propose.2&at=40";
        assert!(solves("one-disk", crashed));
        let events = "ask.1.event;ask.0.event;ask.0.send.1;next.0-1;ask.1.send.2;next.1-1";
        assert!(solves("run-behind-numbers", &format!("move.0.400.200;{events}&at=7")));
        let other = "ask.0.send.1;ask.0.event;next.0-1;ask.1.event;ask.1.send.2;next.1-1&at=6";
        assert!(!solves("run-behind-numbers", other), "p1 has the timestamps 2 3 4");
        let five = "move.2.400.200;ask.0.event;ask.0.event;ask.0.event;ask.0.send.2;next.0-1&at=6";
        assert!(solves("number-five", five));
    }
}
