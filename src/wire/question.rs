//! Questions and tasks embedded in links, and submitted solutions.
//!
//! ```text
//! asking    = link "&ask=" base64url( lines )  ; a suffix that does not change what the link opens
//! lines     = ( "?" text *( NL answer ) [ NL "#" ] [ NL "@" step ] [ NL ";" interventions ]
//!           / "!" text NL condition            ; a task, see src/session/condition.rs
//!             [ NL "~" restrictions ] [ NL "%" hint ] )
//!             [ NL "*" label of the solver's ID ]
//!             [ NL "=" link NL "<" ID NL ">" answer ]  ; a solution, with the question's link
//!             NL NL                            ; a terminator, to detect truncation
//! answer    = ( "+" / "-" ) text [ TAB remark ]  ; "+" is correct; all correct ones must be chosen
//! ```
//!
//! With `#` the answer is typed, and the listed answers are the expected ones. Once the question is
//! answered, the run plays to the step after `@`, or the interventions after `;` are applied. The
//! encoding only keeps the correct answer out of plain sight: anyone can decode it.

use super::{AnswerOption, FaultBudget};
use crate::words::LocalizedError;
use base64ct::{Base64UrlUnpadded, Encoding};
use percent_encoding::percent_decode_str;
use std::borrow::Cow;

/// The separator between a scenario URL and the question appended to it.
const QUESTION_SEPARATOR: &str = "&ask=";
/// The terminator of an encoded question.
const END: &str = "\n\n";
/// The minimum and maximum number of options of a question.
pub const OPTION_COUNT_RANGE: (usize, usize) = (2, 8);
/// The maximum length of each text of a question, in characters.
pub const MAX_QUESTION_TEXT: usize = 300;
/// The maximum length of a task's condition or a question's list of actions, in bytes.
const MAX_CONDITION_LENGTH: usize = 500;
/// The maximum length of an encoded question, in bytes.
const MAX_LENGTH: usize = 64 * 1024;

/// A question or task embedded in a scenario URL. Unlike in lessons, its texts are plain text and
/// not HTML.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    pub text: String,
    pub asks: QuestionKind,
    /// The label of the field in which solvers identify themselves, such as "Your student number".
    pub signed: Option<String>,
    /// The submitted solution, if the URL carries one.
    pub solution: Option<Submission>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum QuestionKind {
    /// A multiple-choice or typed question.
    Answers(AnswerKey),
    /// A goal to reach in the run, checked by the engine.
    Task(TaskSpec),
}

/// The options of a multiple-choice question, or the expected answers of a typed one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AnswerKey {
    pub options: Vec<AnswerOption>,
    pub is_typed: bool,
    /// The step to which the run plays after the answer. With `None` it keeps playing.
    pub until: Option<u32>,
    /// The actions, such as faults, applied after the question is answered, separated by `;`.
    pub does: Option<String>,
}

/// A task: a condition to reach in a run, with restrictions on how.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TaskSpec {
    /// The condition that solves the task.
    pub condition: String,
    pub means: TaskRestrictions,
    pub hint: Option<String>,
}

/// A student's solution to a question or task, which is appended to the URL of their run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Submission {
    /// The scenario URL at which the question was asked.
    pub start: String,
    /// The solver's name or ID; empty if none was requested.
    pub by: String,
    /// The numbers of the chosen options (from 1) or the typed text; empty for a task.
    pub answer: String,
}

impl Submission {
    fn sanitize(self) -> Self {
        let Self { start, by, answer } = self;
        let start = without_question(&start).replace(char::is_control, "");
        let [by, answer] = [by, answer].map(|text| sanitize_line(&text).unwrap_or_default());
        Self { start, by, answer }
    }
}

/// Restrictions on how a task may be solved. The default allows everything except changing the
/// settings and running the model checker.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TaskRestrictions {
    /// True if only the timing may be changed: delays, pauses and reordering.
    pub only_timing: bool,
    /// The maximum number of crashes.
    pub crashes: Option<u32>,
    /// The maximum number of user actions, such as injected faults.
    pub acts: Option<u32>,
    /// True if the settings may be changed.
    pub setup: bool,
    /// True if the model checker may be used.
    pub search: bool,
    /// For a programming task: the fault budget within which the model checker must find no
    /// violation.
    pub program: Option<FaultBudget>,
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error(
    "The question in this link cannot be read, perhaps because a chat app truncated it. The run is shown without it."
)]
pub struct QuestionError;

impl LocalizedError for QuestionError {
    fn chinese(&self) -> String {
        "无法读取此链接中的问题，可能被聊天软件截断了。这里只显示运行本身。".to_owned()
    }
}

/// Undoes the percent-encoding that some programs apply to the `/`, `?` and `=` of a URL.
pub(super) fn unescaped(link: &str) -> Cow<'_, str> {
    let fragment = link.rsplit('#').next().unwrap_or_default();
    match fragment.contains('/') {
        true => Cow::Borrowed(link),
        false => percent_decode_str(link).decode_utf8().unwrap_or(Cow::Borrowed(link)),
    }
}

/// Returns the scenario URL without the question appended to it.
pub fn without_question(link: &str) -> &str {
    split_question(link).map_or(link, |(link, _)| link)
}

/// Splits a URL into its scenario and its encoded question. In a hand-written URL the question may
/// be the first field.
fn split_question(link: &str) -> Option<(&str, &str)> {
    link.split_once(QUESTION_SEPARATOR).or_else(|| link.split_once("?ask="))
}

impl TaskRestrictions {
    fn write(self) -> String {
        let flags = [(self.only_timing, "timing"), (self.setup, "setup"), (self.search, "search")];
        let flags = flags.into_iter().filter(|(is_on, _)| *is_on).map(|(_, name)| name.to_owned());
        let most = [("crashes", self.crashes), ("acts", self.acts)];
        let most = most.into_iter().filter_map(|(name, most)| Some(format!("{name}.{}", most?)));
        let program = self.program.map(|faults| {
            let FaultBudget { timeouts, crashes, duplicates, .. } = faults;
            format!("program.{timeouts}.{crashes}.{duplicates}")
        });
        flags.chain(most).chain(program).collect::<Vec<_>>().join(" ")
    }

    fn read(text: &str) -> Option<Self> {
        let mut means = Self::default();
        for word in text.split(' ') {
            match word.split_once('.') {
                None if word == "timing" => means.only_timing = true,
                None if word == "setup" => means.setup = true,
                None if word == "search" => means.search = true,
                Some(("crashes", most)) => means.crashes = Some(most.parse().ok()?),
                Some(("acts", most)) => means.acts = Some(most.parse().ok()?),
                Some(("program", faults)) => {
                    let counts: Vec<u8> =
                        faults.split('.').map(|most| most.parse().ok()).collect::<Option<_>>()?;
                    let [timeouts, crashes, duplicates] = counts[..] else { return None };
                    means.program = Some(FaultBudget { timeouts, crashes, duplicates, lies: 0 });
                }
                // A restriction from a newer version. The task cannot be graded without
                // understanding it.
                _ => return None,
            }
        }
        Some(means)
    }
}

impl AnswerKey {
    /// True if several options are correct, so that all of them must be chosen.
    pub fn has_several(&self) -> bool {
        !self.is_typed && self.options.iter().filter(|option| option.right).count() > 1
    }

    /// True if the options with these indexes are a correct answer. If several are correct, all
    /// must be chosen, unless the answer is typed.
    pub fn is_right(&self, chosen: &[usize]) -> bool {
        let is_chosen = |index: usize| chosen.contains(&index);
        match self.has_several() {
            true => self.options.iter().enumerate().all(|(i, it)| it.right == is_chosen(i)),
            false => chosen.iter().any(|index| self.options.get(*index).is_some_and(|it| it.right)),
        }
    }

    /// Returns the indexes of the options in a submitted answer.
    pub fn given(&self, answer: &str) -> Vec<usize> {
        if self.is_typed {
            return self.typed(answer).into_iter().collect();
        }
        let indexes =
            answer.split(' ').filter_map(|index| index.parse::<usize>().ok()?.checked_sub(1));
        indexes.filter(|index| *index < self.options.len()).collect()
    }

    /// Returns the index of the expected answer that matches a typed text.
    pub fn typed(&self, text: &str) -> Option<usize> {
        let text = normalize_answer(text);
        self.options.iter().position(|option| normalize_answer(&option.text) == text)
    }

    fn sanitize(self) -> Option<Self> {
        let Self { options, is_typed, until, does } = self;
        let fewest = if is_typed { 1 } else { OPTION_COUNT_RANGE.0 };
        let is_answer = options.iter().any(|option| option.right);
        if !(fewest..=OPTION_COUNT_RANGE.1).contains(&options.len()) || !is_answer {
            return None;
        }
        let tidy = |option: AnswerOption| {
            let reveal = sanitize_line(&option.reveal).unwrap_or_default();
            Some(AnswerOption { text: sanitize_line(&option.text)?, reveal, ..option })
        };
        let options = options.into_iter().map(tidy).collect::<Option<_>>()?;
        let does = match does {
            Some(acts) => Some(exact_line(&acts)?),
            None => None,
        };
        Some(Self { options, is_typed, until, does })
    }

    fn lines(&self) -> Vec<String> {
        let answer = |AnswerOption { text, right, reveal }: &AnswerOption| {
            let mark = if *right { '+' } else { '-' };
            let tab = if reveal.is_empty() { "" } else { "\t" };
            format!("{mark}{text}{tab}{reveal}")
        };
        let mut lines: Vec<String> = self.options.iter().map(answer).collect();
        lines.extend(self.is_typed.then(|| "#".to_owned()));
        lines.extend(self.until.map(|step| format!("@{step}")));
        lines.extend(self.does.iter().map(|acts| format!(";{acts}")));
        lines
    }

    fn read(lines: &[&str]) -> Option<Self> {
        let mut answers = Self::default();
        for line in lines {
            match line.split_at_checked(1)? {
                (mark @ ("+" | "-"), rest) => {
                    let (text, reveal) = rest.split_once('\t').unwrap_or((rest, ""));
                    let text = text.to_owned();
                    let reveal = reveal.to_owned();
                    answers.options.push(AnswerOption { text, right: mark == "+", reveal });
                }
                ("#", "") => answers.is_typed = true,
                ("@", step) => answers.until = Some(step.parse().ok()?),
                (";", acts) => answers.does = Some(acts.to_owned()),
                _ => return None,
            }
        }
        Some(answers)
    }
}

impl TaskSpec {
    fn sanitize(self) -> Option<Self> {
        let Self { condition, means, hint } = self;
        Some(Self {
            condition: exact_line(&condition)?,
            means,
            hint: hint.and_then(|it| sanitize_line(&it)),
        })
    }

    fn lines(&self) -> Vec<String> {
        let mut lines = vec![self.condition.clone()];
        lines.extend(
            (self.means != TaskRestrictions::default()).then(|| format!("~{}", self.means.write())),
        );
        lines.extend(self.hint.iter().map(|hint| format!("%{hint}")));
        lines
    }

    fn read(lines: &[&str]) -> Option<Self> {
        let (condition, rest) = lines.split_first()?;
        let mut task = Self { condition: (*condition).to_owned(), ..Self::default() };
        for line in rest {
            match line.split_at_checked(1)? {
                ("~", means) => task.means = TaskRestrictions::read(means)?,
                ("%", hint) => task.hint = Some(hint.to_owned()),
                _ => return None,
            }
        }
        Some(task)
    }
}

impl Question {
    pub fn new(text: &str, asks: QuestionKind) -> Self {
        Self { text: text.to_owned(), asks, signed: None, solution: None }
    }

    /// Creates a task that is solved when `condition` holds.
    pub fn task(text: &str, condition: &str) -> Self {
        let condition = condition.to_owned();
        Self::new(text, QuestionKind::Task(TaskSpec { condition, ..TaskSpec::default() }))
    }

    /// Parses the question embedded in a scenario URL, if there is one.
    ///
    /// # Errors
    /// Returns an error if the question is malformed or truncated.
    pub fn of_link(link: &str) -> Result<Option<Self>, QuestionError> {
        let link = unescaped(link);
        let question = split_question(&link).map(|(_, text)| Self::read(text).ok_or(QuestionError));
        question.transpose()
    }

    /// Appends this question to the scenario URL `link`. Returns `None` if the question is
    /// incomplete or too long.
    pub fn in_link(self, link: &str) -> Option<String> {
        let Self { text, asks, signed, solution } = self.sanitize()?;
        let (mark, mut lines) = match asks {
            QuestionKind::Answers(answers) => ('?', answers.lines()),
            QuestionKind::Task(task) => ('!', task.lines()),
        };
        lines.extend(signed.map(|label| format!("*{label}")));
        if let Some(Submission { start, by, answer }) = solution {
            lines.extend([format!("={start}"), format!("<{by}"), format!(">{answer}")]);
        }
        let text = format!("{mark}{text}\n{}{END}", lines.join("\n"));
        let text = Base64UrlUnpadded::encode_string(text.as_bytes());
        (text.len() <= MAX_LENGTH)
            .then(|| format!("{}{QUESTION_SEPARATOR}{text}", without_question(link)))
    }

    /// Builds the URL that submits a solution to the question in the URL `asked`: the run `way`,
    /// the solver's ID `by` and their `answer`. Returns `None` if `asked` has no question.
    pub fn solution(asked: &str, way: &str, by: &str, answer: &str) -> Option<String> {
        let question = Self::of_link(asked).ok()??;
        let [start, by, answer] = [without_question(asked), by, answer].map(str::to_owned);
        Self { solution: Some(Submission { start, by, answer }), ..question }.in_link(way)
    }

    /// Returns the URL of the question that the URL `link` asks or solves, without a solution.
    pub fn unsolved_link(link: &str) -> Option<String> {
        let mut question = Self::of_link(link).ok()??;
        let solution = question.solution.take();
        question.in_link(solution.as_ref().map_or(link, |solution| &solution.start))
    }

    /// Returns the link of this question at `start`, without the texts that do not affect grading.
    /// It stays the same if the question is reworded or translated.
    pub fn identity(mut self, start: &str) -> Option<String> {
        "-".clone_into(&mut self.text);
        match &mut self.asks {
            QuestionKind::Task(task) => task.hint = None,
            QuestionKind::Answers(AnswerKey { options, is_typed, .. }) => {
                for option in options {
                    option.reveal.clear();
                    if !*is_typed {
                        "-".clone_into(&mut option.text);
                    }
                }
            }
        }
        self.in_link(start)
    }

    fn read(text: &str) -> Option<Self> {
        if text.len() > MAX_LENGTH {
            return None;
        }
        let text = String::from_utf8(Base64UrlUnpadded::decode_vec(text).ok()?).ok()?;
        let (first, rest) = text.strip_suffix(END)?.split_once('\n')?;
        let (mark, first) = first.split_at_checked(1)?;
        let mut signed = None;
        let mut solution = None::<Submission>;
        let mut lines = Vec::new();
        for line in rest.split('\n') {
            match (line.split_at_checked(1)?, &mut solution) {
                (("*", label), _) => signed = Some(label.to_owned()),
                (("=", start), none) => {
                    *none = Some(Submission { start: start.to_owned(), ..Submission::default() });
                }
                (("<", by), Some(solution)) => by.clone_into(&mut solution.by),
                ((">", answer), Some(solution)) => answer.clone_into(&mut solution.answer),
                _ => lines.push(line),
            }
        }
        let asks = match mark {
            "?" => QuestionKind::Answers(AnswerKey::read(&lines)?),
            "!" => QuestionKind::Task(TaskSpec::read(&lines)?),
            _ => return None,
        };
        Self { text: first.to_owned(), asks, signed, solution }.sanitize()
    }

    /// Limits each text to one line of bounded length. Returns `None` if a required part is
    /// missing.
    fn sanitize(self) -> Option<Self> {
        let asks = match self.asks {
            QuestionKind::Answers(answers) => QuestionKind::Answers(answers.sanitize()?),
            QuestionKind::Task(task) => QuestionKind::Task(task.sanitize()?),
        };
        let signed = self.signed.and_then(|label| sanitize_line(&label));
        let solution = self.solution.map(Submission::sanitize);
        Some(Self { text: sanitize_line(&self.text)?, asks, signed, solution })
    }
}

/// Normalises a typed answer: case, full-width forms, spaces, a leading plus, a final full stop and thousands
/// separators do not matter. A space between two numbers separates them as a comma does.
fn normalize_answer(text: &str) -> String {
    let narrow = |c: char| match c {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(c as u32 - 0xfee0).unwrap_or(c),
        '、' => ',',
        c => c,
    };
    let text: String = text.chars().map(narrow).flat_map(char::to_lowercase).collect();
    let text = text.trim().trim_end_matches(['.', '。']);
    let is_digit = |c: char| c.is_ascii_digit();
    let text = text.strip_prefix('+').filter(|rest| rest.starts_with(is_digit)).unwrap_or(text);
    let mut plain = String::new();
    for word in strip_thousands_separators(text).as_deref().unwrap_or(text).split_whitespace() {
        if plain.ends_with(is_digit) && word.starts_with(is_digit) {
            plain.push(',');
        }
        plain.push_str(word);
    }
    plain
}

/// Removes the thousands separators from a text with a single number, such as `1,000 ms`.
///
/// Returns `None` for anything else, including lists such as `1,10,2` and `[1,000]`.
fn strip_thousands_separators(text: &str) -> Option<String> {
    let is_digit = |c: char| c.is_ascii_digit();
    let (prefix, rest) = text.split_at(text.find(is_digit)?);
    let (number, suffix) = rest.split_at(rest.rfind(is_digit)? + 1);
    let (integer, fraction) = number.split_at(number.find('.').unwrap_or(number.len()));
    let separator = integer.chars().find(|c| matches!(c, ',' | '\'' | '’') || c.is_whitespace())?;
    let (first, groups) = integer.split_once(separator)?;
    let is_number = !prefix.contains(['[', '(', '{', '<', '⟨', ','])
        && first.len() <= 3
        && !first.starts_with('0')
        && first.chars().all(is_digit)
        && groups.split(separator).all(|group| group.len() == 3 && group.chars().all(is_digit))
        && fraction.chars().skip(1).all(is_digit);
    is_number.then(|| format!("{prefix}{}{fraction}{suffix}", integer.replace(separator, "")))
}

/// Validates a text that must not be truncated. Returns `None` if it is empty, too long or not a
/// single line.
fn exact_line(text: &str) -> Option<String> {
    let text = text.trim();
    let fits = text.len() <= MAX_CONDITION_LENGTH && !text.chars().any(char::is_control);
    (fits && !text.is_empty()).then(|| text.to_owned())
}

/// Reduces untrusted text to one line of bounded length, without bidirectional control characters.
fn sanitize_line(text: &str) -> Option<String> {
    let turns = |c: &char| matches!(c, '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    let seen = |c: char| if c.is_control() { ' ' } else { c };
    let text: String = text.chars().filter(|c| !turns(c)).map(seen).collect();
    let text: String = text.trim().chars().take(MAX_QUESTION_TEXT).collect();
    (!text.is_empty()).then(|| text.trim_end().to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;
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
            format!(
                "{LINK}{QUESTION_SEPARATOR}{}",
                Base64UrlUnpadded::encode_string(lines.as_bytes())
            )
        };
        let choose = Question::of_link(&old("?Who?\n-p0\n+p1\n\n"));
        assert_eq!(choose, Ok(Some(predict("Who?", &[("p0", false), ("p1", true)]))));
        let reach = Question::of_link(&old("!Break it\nagreement is violated\n\n"));
        assert_eq!(reach, Ok(Some(Question::task("Break it", "agreement is violated"))));
    }

    #[test]
    fn all_question_fields_round_trip() {
        let options = vec![
            choice("29", true, "1 + 3 + 9"),
            choice("13", false, "A message to all is three."),
        ];
        let answers = AnswerKey {
            options,
            is_typed: true,
            until: Some(29),
            does: Some("lookups.20".to_owned()),
        };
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
}
