//! Tests of encoding and marking questions.

use super::encoding::QUESTION_SEPARATOR;
use super::*;
use base64ct::{Base64UrlUnpadded, Encoding};
use proptest::prelude::*;

const LINK: &str = "#v1/paxos?n=3&at=4";

fn choice(text: &str, right: bool, reveal: &str) -> AnswerOption {
    AnswerOption { text: text.to_owned(), right, reveal: reveal.to_owned() }
}

fn predict(question: &str, answers: &[(&str, bool)]) -> Question {
    let options = answers.iter().map(|(text, right)| choice(text, *right, "")).collect();
    let asks = QuestionKind::Answers(AnswerKey { options, ..AnswerKey::default() });
    Question::new(question, asks)
}

#[test]
fn question_round_trips_and_hides_the_answer() {
    let question = predict("谁先选定？", &[("p0", false), ("p1", true), ("nobody", false)]);
    let link = question.clone().in_link(LINK).expect("it is complete");
    assert!(!link.contains("nobody") && link.starts_with(LINK));
    assert_eq!(Question::of_link(&link), Ok(Some(question.clone())));
    let other = predict("Who?", &[("p0", true), ("p1", false)]).in_link(&link);
    assert!(
        other.is_some_and(|other| other.matches(QUESTION_SEPARATOR).count() == 1),
        "in place of the first"
    );
    let task = Question::task("Break it", "agreement is violated");
    let link = task.clone().in_link(LINK).expect("it is complete");
    assert_eq!(Question::of_link(&link), Ok(Some(task)));
    assert_eq!(Question::of_link(LINK), Ok(None));
    let alone = link.replace(&format!("{LINK}&"), "#v1/paxos?");
    assert_eq!(Question::of_link(&alone), Question::of_link(&link));
    assert_eq!(without_question(&alone), "#v1/paxos");
}

#[test]
fn invalid_question_yields_no_link() {
    for (question, answers) in [
        ("", &[("a", true), ("b", false)][..]),
        ("who?", &[("a", true)]),
        ("who?", &[("a", false), ("b", false)]),
        ("who?", &[("a", true), (" \n", false)]),
        ("who?", &[("a", true); OPTION_COUNT_RANGE.1 + 1]),
    ] {
        assert_eq!(predict(question, answers).in_link(LINK), None, "{question} {answers:?}");
    }
}

#[test]
fn first_version_questions_still_parse() {
    let old = |lines: &str| {
        format!("{LINK}{QUESTION_SEPARATOR}{}", Base64UrlUnpadded::encode_string(lines.as_bytes()))
    };
    let choose = Question::of_link(&old("?Who?\n-p0\n+p1\n\n"));
    assert_eq!(choose, Ok(Some(predict("Who?", &[("p0", false), ("p1", true)]))));
    let reach = Question::of_link(&old("!Break it\nagreement is violated\n\n"));
    assert_eq!(reach, Ok(Some(Question::task("Break it", "agreement is violated"))));
}

#[test]
fn all_question_fields_round_trip() {
    let options =
        vec![choice("29", true, "1 + 3 + 9"), choice("13", false, "A message to all is three.")];
    let answers =
        AnswerKey { options, is_typed: true, until: Some(29), does: Some("lookups.20".to_owned()) };
    let question = Question::new("How many?", QuestionKind::Answers(answers));
    let link = question.clone().in_link(LINK).expect("it is complete");
    assert_eq!(Question::of_link(&link), Ok(Some(question)));
    let means = TaskRestrictions {
        only_timing: true,
        crashes: Some(1),
        acts: Some(3),
        setup: true,
        search: true,
        program: Some(FaultBudget { timeouts: 2, crashes: 1, ..FaultBudget::default() }),
        worlds: TaskWorlds::ALL,
    };
    let hint = Some("Wait.".to_owned());
    let task = TaskSpec { condition: "decided = 0".to_owned(), means, hint };
    let signed = Some("Your number".to_owned());
    let question = Question { signed, ..Question::new("Stop them", QuestionKind::Task(task)) };
    let link = question.clone().in_link(LINK).expect("it is complete");
    assert_eq!(Question::of_link(&link), Ok(Some(question.clone())));
    let handed = Question::solution(&link, "#v1/paxos?n=3&at=9", "s0042", "");
    let handed = handed.expect("it is a task");
    let [start, by] = [LINK, "s0042"].map(str::to_owned);
    let solution = Some(Submission { start, by, answer: String::new() });
    assert_eq!(Question::of_link(&handed), Ok(Some(Question { solution, ..question })));
    assert_eq!(without_question(&handed), "#v1/paxos?n=3&at=9");
    assert_eq!(Question::unsolved_link(&handed), Some(link));
}

#[test]
fn overlong_condition_is_rejected_not_truncated() {
    let long = ["decided >= 1"; 60].join(" and ");
    assert_eq!(Question::task("Decide", &long).in_link(LINK), None);
}

#[test]
fn typed_number_accepts_common_formats() {
    let options = vec![choice("1000", true, ""), choice("p1", false, "")];
    let answers = AnswerKey { options, is_typed: true, ..AnswerKey::default() };
    for text in ["1000", " 1,000 ", "1 000", "１０００", "1'000", "1000."] {
        assert_eq!(answers.typed(text), Some(0), "{text}");
    }
    assert_eq!(answers.typed("P1"), Some(1));
    assert_eq!(answers.typed("100"), None);
}

#[test]
fn typed_answer_keeps_separators_between_numbers() {
    for (expected, typed, is_right) in [
        ("[1,10,2]", "[11,0,2]", false),
        ("[1,10,2]", "[1, 10, 2]", true),
        ("[1,10,2]", "［1，10，2］", true),
        ("1,10,2", "1 10 2", true),
        ("1 10 2", "11 0 2", false),
        ("1,10,2", "1102", false),
        ("[1,100]", "[1100]", false),
        ("(1,100,200)", "(1100,200)", false),
        ("15", "1,5", false),
        ("12", "1+2", false),
        ("12", "+12", true),
        ("1234567.5", "1,234,567.5", true),
        ("1000 ms", "1 000ms", true),
    ] {
        let options = vec![choice(expected, true, "")];
        let answers = AnswerKey { options, is_typed: true, ..AnswerKey::default() };
        assert_eq!(answers.typed(typed).is_some(), is_right, "{typed} for {expected}");
    }
}

#[test]
fn truncated_question_is_an_error() {
    let question = predict("Who decides first?", &[("p0", false), ("p1", true)]);
    let link = question.in_link(LINK).expect("it is complete");
    for end in LINK.len() + QUESTION_SEPARATOR.len()..link.len() {
        assert_eq!(Question::of_link(&link[..end]), Err(QuestionError), "{}", &link[..end]);
    }
}

proptest! {
    #[test]
    fn any_text_is_sanitized_to_one_bounded_line(text in any::<String>(), other in ".{0,400}") {
        let asked = predict(&text, &[(&other, true), ("no", false)]).in_link(LINK);
        if let Some(link) = asked {
            let question = Question::of_link(&link).expect("it was written here");
            let Some(Question { text, asks: QuestionKind::Answers(AnswerKey { options, .. }), .. }) = question else {
                panic!("another question")
            };
            for text in [text, options[0].text.clone()] {
                let is_line = text.chars().all(|c| !c.is_control() && c != '\u{202e}');
                prop_assert!(is_line && (1..=MAX_QUESTION_TEXT).contains(&text.chars().count()));
            }
        }
    }

    #[test]
    fn arbitrary_question_data_does_not_panic(bytes in proptest::collection::vec(any::<u8>(), 0..300), text in any::<String>()) {
        let _ = Question::of_link(&format!("{LINK}{QUESTION_SEPARATOR}{text}"));
        let _ = Question::of_link(&format!("{LINK}{QUESTION_SEPARATOR}{}", Base64UrlUnpadded::encode_string(&bytes)));
    }
}
