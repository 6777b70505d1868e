//! Recognises built-in exercises in links: in either language, and in the versions published earlier.
//!
//! A link contains its whole question, so editing an exercise changes its link. Sheets that were handed out before
//! still have the old one.

use super::{Exercise, exercises, question};
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ExerciseList, Question, QuestionKind, Worksheet};
use std::sync::LazyLock;

/// Earlier versions of tasks: (name, text, condition). `None` means unchanged.
const PREVIOUS: [(&str, Option<Phrase>, Option<&str>); 8] = [
    (
        "run-behind-numbers",
        None,
        Some(
            "clock(p0) = 2 and clock(p1) = 4 and clock(p2) = 5 and past(p2 of p2) = 0 and delivered(message) = 2 and step = 6",
        ),
    ),
    (
        "one-late-message",
        Some(phrase!(
            "Each process waits for two of three values, its own included, and takes the most frequent. Get two different decisions. Nobody may crash, and you may do one thing only.",
            "每个进程等到三个值中的两个（包括自己的），取出现最多的。让它们做出两个不同的决定。不许崩溃，而且你只能做一件事。"
        )),
        Some("agreement is violated and down = 0"),
    ),
    (
        "new-coordinator",
        Some(phrase!(
            "Somebody proposes: if the coordinator is gone, let a survivor take over. Make a run after which the survivor p2 could only guess, while the others have already decided.",
            "有人提议：协调者没了，就让幸存者接手。做出一次运行，使幸存的 p2 只能靠猜，而其他进程已经做出决定。"
        )),
        None,
    ),
    ("one-disk", None, Some("agreement is violated and down = 0")),
    (
        "four-neighbours",
        Some(phrase!(
            "Pastry: each node knows the four closest on either side. Let as few nodes as possible fail, so that a lookup ends at the wrong node.",
            "Pastry：每个节点认识两侧各四个最近的节点。让尽量少的节点失效，使一次查找到达错误的节点。"
        )),
        None,
    ),
    (
        "all-have-to-agree",
        Some(phrase!(
            "A transaction is committed (1) only if everybody votes for it, and aborted (0) otherwise. This program is too hasty. Correct it.",
            "只有全体赞成，事务才能提交（1），否则中止（0）。这个程序太着急了，请改正。"
        )),
        None,
    ),
    (
        "one-leader-a-term",
        Some(phrase!(
            "Raft's election: in each term there may be one leader at most, whoever crashes and comes back. This program breaks that. Correct it.",
            "Raft 的选举：无论谁崩溃后恢复，每个任期最多只能有一个领导者。这个程序做不到，请改正。"
        )),
        None,
    ),
    (
        "write-the-acceptor",
        Some(phrase!(
            "Paxos: once a majority has accepted a value, no other one may be chosen. This program accepts everything. Write what is missing.",
            "Paxos：多数进程接受了一个值以后，就不能再选定别的值。这个程序什么都接受，请补上缺少的部分。"
        )),
        None,
    ),
];

/// Returns the link of the earlier version of an exercise that begins at `start`, if it has one.
pub(super) fn previous_link(
    exercise: &Exercise,
    start: &str,
    language: Language,
) -> Option<String> {
    let (_, text, condition) = PREVIOUS.iter().find(|(name, ..)| *name == exercise.name)?;
    let mut question =
        question(&Exercise { text: text.unwrap_or(exercise.text), ..*exercise }, language);
    if let (QuestionKind::Task(task), Some(condition)) = (&mut question.asks, condition) {
        (*condition).clone_into(&mut task.condition);
    }
    question.in_link(start)
}

/// All exercises in English and in Chinese.
static ALL: LazyLock<[ExerciseList; 2]> =
    LazyLock::new(|| [Language::English, Language::Chinese].map(exercises));

/// Returns the name of the built-in exercise that asks `question` at the link `start`.
pub fn name_of(question: &Question, start: &str) -> Option<&'static str> {
    let link = question.clone().in_link(start)?;
    ALL.iter().find_map(|all| all.with_link(&link)).map(|exercise| exercise.name.as_str())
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
    use crate::task::attempt;
    use bivalent_wire::without_question;

    /// *One disk is enough* as it was first published.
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
