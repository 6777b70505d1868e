//! Encodes questions and solutions in links.
//!
//! ```text
//! asking    = link "&ask=" base64url( lines )  ; a suffix that does not change what the link opens
//! lines     = ( "?" text *( NL answer ) [ NL "#" ] [ NL "@" step ] [ NL ";" interventions ]
//!           / "!" text NL condition            ; a task, see docs/conditions.md
//!             [ NL "~" restrictions ] [ NL "%" hint ] )
//!             [ NL "*" label of the solver's ID ]
//!             [ NL "=" link NL "<" ID NL ">" answer ]  ; a solution, with the question's link
//!             NL NL                            ; a terminator, to detect truncation
//! answer    = ( "+" / "-" ) text [ TAB remark ]  ; "+" is correct; all correct ones must be chosen
//! ```
//!
//! The restrictions are words, separated by spaces:
//!
//! | Word | Meaning |
//! |---|---|
//! | `timing` | Only delays, pauses and reordering are allowed |
//! | `crashes.N`, `acts.N` | The maximum number of crashes, and of interventions |
//! | `setup`, `search` | Parameters may be changed; the model checker may be used |
//! | `program.TIMEOUTS.CRASHES.DUPLICATES` | The task is a program that tolerates these faults |
//! | `inputs.N` | That program is also run with the set of inputs N (0 to 2) |
//! | `down.P`, `skew.P`, `slow.P` | Also with process P (0 to 7) down, its clock ahead, or paused |
//! | `alone.P` | That program must not reach the goal if only process P runs |
//!
//! With `#` the answer is typed, and the listed answers are the expected ones. Once the question is
//! answered, the run plays to the step after `@`, or the interventions after `;` are applied. The
//! encoding only keeps the correct answer out of plain sight: anyone can decode it.

use super::{
    AnswerKey, MAX_QUESTION_TEXT, OPTION_COUNT_RANGE, Question, QuestionError, QuestionKind,
    Submission, TaskRestrictions, TaskSpec, World,
};
use crate::link::fragment::{as_written, unseal, without_following_words};
use crate::{AnswerOption, FaultBudget};
use base64ct::{Base64UrlUnpadded, Encoding};

/// The separator between a scenario URL and the question appended to it.
pub(super) const QUESTION_SEPARATOR: &str = "&ask=";
/// The terminator of an encoded question.
const END: &str = "\n\n";
/// The maximum length of a task's condition or a question's list of actions, in bytes.
const MAX_CONDITION_LENGTH: usize = 500;
/// The maximum length of an encoded question, in bytes.
const MAX_LENGTH: usize = 64 * 1024;

impl Submission {
    fn sanitize(self) -> Self {
        let Self { start, by, answer } = self;
        let start = without_question(&start).replace(char::is_control, "");
        let [by, answer] = [by, answer].map(|text| sanitize_line(&text).unwrap_or_default());
        Self { start, by, answer }
    }
}

/// Returns the scenario URL without the question appended to it.
pub fn without_question(link: &str) -> &str {
    split_question(link).map_or(link, |(link, _)| link)
}

/// True if a URL has a question, up to and including its terminator.
pub(crate) fn has_whole_question(link: &str) -> bool {
    let Some((_, text)) = split_question(link) else { return false };
    let bytes = Base64UrlUnpadded::decode_vec(without_following_words(text));
    bytes.is_ok_and(|bytes| bytes.ends_with(END.as_bytes()))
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
        let worlds = self.worlds.iter().map(World::name);
        flags.chain(most).chain(program).chain(worlds).collect::<Vec<_>>().join(" ")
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
                // Any other word is a restriction from a newer version. The task cannot be graded
                // without understanding it.
                _ => means.worlds.insert(World::from_name(word)?),
            }
        }
        Some(means)
    }
}

impl AnswerKey {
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
        let hint = hint.and_then(|it| sanitize_line(&it));
        Some(Self { condition: exact_line(&condition)?, means, hint })
    }

    fn lines(&self) -> Vec<String> {
        let mut lines = vec![self.condition.clone()];
        let is_restricted = self.means != TaskRestrictions::default();
        lines.extend(is_restricted.then(|| format!("~{}", self.means.write())));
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
    /// Parses the question embedded in a scenario URL, if there is one.
    ///
    /// # Errors
    /// Returns an error if the question is malformed or truncated.
    pub fn of_link(link: &str) -> Result<Option<Self>, QuestionError> {
        let link = as_written(link);
        let encoded = split_question(&link).map(|(_, text)| without_following_words(text));
        encoded.map(|text| Self::read(text).ok_or(QuestionError)).transpose()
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
        let link = unseal(link);
        (text.len() <= MAX_LENGTH).then(|| {
            format!("{}{QUESTION_SEPARATOR}{text}", without_question(&link).trim_end_matches('&'))
        })
    }

    /// Builds the URL that submits a solution to the question in the URL `asked`: the run `way`,
    /// the solver's ID `by` and their `answer`. Returns `None` if `asked` has no question.
    pub fn solution(asked: &str, way: &str, by: &str, answer: &str) -> Option<String> {
        let question = Self::of_link(asked).ok()??;
        let asked = unseal(asked);
        let [start, by, answer] = [without_question(&asked), by, answer].map(str::to_owned);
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
