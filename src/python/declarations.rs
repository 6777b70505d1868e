//! The system model that a program declares with lines such as `links: assume = "fifo"`.

use crate::diagnostic::{Diagnostic, SourceLocation, Suggestion, diagnostic};
use crate::lexer::{LocatedToken, Token};
use crate::parse::{Variable, similar_name};
use crate::process::consensus_value;
use crate::value::Value;

/// The maximum number of processes, and of faults of one kind.
const MAX_COUNT: u32 = 100;

/// The assumptions of a program. A field is `None` if the program says nothing about it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Declarations {
    pub processes: Option<u32>,
    /// True if links are FIFO.
    pub fifo: Option<bool>,
    /// True if links may lose messages.
    pub lossy: Option<bool>,
    /// True if links may duplicate messages.
    pub duplicating: Option<bool>,
    /// The maximum number of crashes.
    pub crashes: Option<Count>,
    /// The fate of a crashed process. `None` also if no process crashes.
    pub crash_model: Option<CrashModel>,
    /// True if a timer expires only when no message is in transit.
    pub on_time: Option<bool>,
    /// The maximum number of Byzantine processes.
    pub byzantine: Option<Count>,
    /// The processes that never fail.
    pub correct: Vec<u32>,
    pub problem: Option<Problem>,
    /// The subject and location of each declaration, in source order.
    pub(crate) lines: Vec<(&'static str, SourceLocation)>,
}

/// A number of faults.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Count {
    Number(u32),
    /// The value of a setting or constant, such as `f = (n - 1) // 3`.
    Variable(String, SourceLocation),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CrashModel {
    /// A crashed process stays down.
    Stop,
    /// A crashed process restarts with its `disk` variables.
    Recover,
    /// A crashed process restarts with nothing.
    Amnesia,
}

/// The problem that a program solves, which selects the properties of `decide` or `deliver`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Problem {
    Consensus,
    AtomicCommit,
    ReliableBroadcast,
    UniformBroadcast,
    CausalBroadcast,
    TotalOrderBroadcast,
}

const PROBLEMS: [(&str, Problem); 6] = [
    ("consensus", Problem::Consensus),
    ("atomic commit", Problem::AtomicCommit),
    ("reliable broadcast", Problem::ReliableBroadcast),
    ("uniform reliable broadcast", Problem::UniformBroadcast),
    ("causal broadcast", Problem::CausalBroadcast),
    ("total order broadcast", Problem::TotalOrderBroadcast),
];

/// The subjects of declarations, each with an example value and the strings that it accepts.
pub const DECLARATION_SUBJECTS: [(&str, &str, &[&str]); 7] = [
    ("processes", "4", &[]),
    ("links", "\"fifo\", \"reliable\"", &["fifo", "unordered", "reliable", "lossy", "duplicating"]),
    ("crashes", "1, \"stop\"", &["stop", "recover", "amnesia"]),
    ("timers", "\"on time\"", &["on time", "any time"]),
    ("byzantine", "1", &[]),
    ("correct", "0", &[]),
    (
        "problem",
        "\"atomic commit\"",
        &[PROBLEMS[0].0, PROBLEMS[1].0, PROBLEMS[2].0, PROBLEMS[3].0, PROBLEMS[4].0, PROBLEMS[5].0],
    ),
];

/// True if `tokens` start with `NAME: assume`.
pub(crate) fn starts_declaration(tokens: &[LocatedToken]) -> bool {
    matches!(tokens, [(Token::Word(_), _), (Token::Symbol(":"), _), (Token::Word("assume"), _), ..])
}

/// The right side of a declaration.
#[derive(Default)]
struct Arguments {
    counts: Vec<Count>,
    words: Vec<&'static str>,
}

impl Declarations {
    /// True if the program declares nothing.
    pub fn is_empty(&self) -> bool {
        self.lines.is_empty()
    }

    pub(crate) fn location(&self, subject: &str) -> Option<SourceLocation> {
        self.lines.iter().find(|(name, _)| *name == subject).map(|(_, at)| *at)
    }

    /// Adds the declaration in `line`, which starts with `NAME: assume` and has no newline token.
    pub(crate) fn parse_line(&mut self, line: &[LocatedToken]) -> Result<(), Diagnostic> {
        let [(Token::Word(name), at), _, _, rest @ ..] = line else { return Ok(()) };
        let at = *at;
        let (subject, example, words) = find_subject(name, at)?;
        if self.location(subject).is_some() {
            return Err(diagnostic!(
                at,
                "`{subject}` is already declared above. Combine both in one line.",
                "上面已经声明过 `{subject}`。请合并成一行。"
            ));
        }
        let usage = |at| {
            diagnostic!(
                at,
                "Write this declaration like `{name}: assume = {example}`.",
                "这项声明的写法是 `{name}: assume = {example}`。"
            )
        };
        let [(Token::Symbol("="), _), values @ ..] = rest else { return Err(usage(at)) };
        let Arguments { counts, words } = parse_arguments(values, words, &usage)?;
        let has = |word| words.contains(&word);
        for (one, other) in [("fifo", "unordered"), ("reliable", "lossy")] {
            if has(one) && has(other) {
                return Err(diagnostic!(
                    at,
                    "Links cannot be both \"{one}\" and \"{other}\". Remove one of them.",
                    "链路不能既是 \"{one}\" 又是 \"{other}\"。请删去其中一个。"
                ));
            }
        }
        match (subject, &counts[..], &words[..]) {
            ("processes", [Count::Number(count @ 1..)], []) => self.processes = Some(*count),
            ("links", [], [_, ..]) => {
                self.fifo = (has("fifo") || has("unordered")).then_some(has("fifo"));
                if has("reliable") || has("lossy") || has("duplicating") {
                    self.lossy = Some(has("lossy"));
                    self.duplicating = Some(has("duplicating"));
                }
            }
            ("crashes", [Count::Number(0)], [] | [_]) => self.crashes = Some(Count::Number(0)),
            ("crashes", [_], [] | [_]) | ("crashes", [], [_]) => {
                self.crashes = counts.first().cloned();
                self.crash_model = Some(match words.first() {
                    Some(&"recover") => CrashModel::Recover,
                    Some(&"amnesia") => CrashModel::Amnesia,
                    _ => CrashModel::Stop,
                });
            }
            ("timers", [], [word]) => self.on_time = Some(*word == "on time"),
            ("byzantine", [count], []) => self.byzantine = Some(count.clone()),
            ("correct", [_, ..], []) => {
                for count in &counts {
                    let Count::Number(process) = count else { return Err(usage(at)) };
                    self.correct.push(*process);
                }
            }
            ("problem", [], [word]) => {
                self.problem = PROBLEMS.iter().find(|(name, _)| name == word).map(|(_, it)| *it);
            }
            _ => return Err(usage(at)),
        }
        self.lines.push((subject, at));
        Ok(())
    }

    /// Checks the names and process ids that the declarations use. `common` is true for each
    /// variable that always has the same value in all processes.
    pub(crate) fn check(&self, variables: &[Variable], common: &[bool]) -> Vec<Diagnostic> {
        let mut all = Vec::new();
        for count in self.crashes.iter().chain(&self.byzantine) {
            let Count::Variable(name, at) = count else { continue };
            let index = variables.iter().position(|variable| variable.name == *name);
            if !index.is_some_and(|index| common[index]) {
                all.push(diagnostic!(
                    *at,
                    "`{name}` must be a setting, or a constant that is the same in all processes: `{name}: setting = 1`.",
                    "`{name}` 必须是设置项，或者是各进程都相同的常量：`{name}: setting = 1`。"
                ));
            }
        }
        let count = self.processes.unwrap_or(MAX_COUNT);
        if let Some(process) = self.correct.iter().find(|process| **process >= count) {
            all.push(diagnostic!(
                self.location("correct").unwrap_or_default(),
                "{process} is not a process: they are numbered from 0, and there are {count}.",
                "{process} 不是进程：进程从 0 开始编号，一共有 {count} 个。"
            ));
        }
        all
    }
}

impl Count {
    /// Returns the number, given the variables of a process and their values. A variable that is
    /// not a non-negative integer or `True` counts as 0.
    pub fn resolve(&self, variables: &[Variable], values: &[Value]) -> u32 {
        let name = match self {
            Self::Number(number) => return *number,
            Self::Variable(name, _) => name,
        };
        let index = variables.iter().position(|variable| variable.name == *name);
        match index.and_then(|index| values.get(index)) {
            Some(Value::Bool(is_on)) => u32::from(*is_on),
            value => value.and_then(consensus_value).unwrap_or(0).min(MAX_COUNT),
        }
    }
}

fn find_subject(
    name: &str,
    at: SourceLocation,
) -> Result<(&'static str, &'static str, &'static [&'static str]), Diagnostic> {
    let wanted = if name == "traitors" { "byzantine" } else { name };
    DECLARATION_SUBJECTS.into_iter().find(|(subject, ..)| *subject == wanted).ok_or_else(|| {
        let subjects = DECLARATION_SUBJECTS.map(|(subject, ..)| subject);
        let known = subjects.join("`, `");
        diagnostic!(
            at,
            "`{name}` cannot be assumed. The declarations are `{known}`.{hint}",
            "不能对 `{name}` 作假设。可用的声明有 `{known}`。{hint}",
            hint = Suggestion(similar_name(name, subjects))
        )
    })
}

/// Parses comma-separated numbers, names and strings, optionally in brackets.
fn parse_arguments(
    tokens: &[LocatedToken],
    known: &[&'static str],
    usage: &dyn Fn(SourceLocation) -> Diagnostic,
) -> Result<Arguments, Diagnostic> {
    let tokens = match tokens {
        [(Token::Symbol("(" | "[" | "{"), _), inner @ .., (Token::Symbol(")" | "]" | "}"), _)] => {
            inner
        }
        _ => tokens,
    };
    let mut all = Arguments::default();
    for item in tokens.split(|(token, _)| *token == Token::Symbol(",")) {
        match *item {
            [] => {}
            [(Token::Number(number), at)] => {
                let count = u32::try_from(number).ok().filter(|count| *count <= MAX_COUNT);
                all.counts.push(Count::Number(count.ok_or_else(|| {
                    diagnostic!(
                        at,
                        "This number is too large: a run has at most {MAX_COUNT} processes.",
                        "这个数太大了：一次运行最多有 {MAX_COUNT} 个进程。"
                    )
                })?));
            }
            [(Token::Word(word), at)] if known.contains(&word) => {
                return Err(diagnostic!(
                    at,
                    "Put this word in quotes: `\"{word}\"`.",
                    "请给这个词加上引号：`\"{word}\"`。"
                ));
            }
            [(Token::Word(name), at)] => all.counts.push(Count::Variable(name.to_owned(), at)),
            [(Token::String(_), at), ..] if known.is_empty() => return Err(usage(at)),
            [(Token::String(literal), at)] => {
                for word in literal.text.split(',') {
                    all.words.push(find_word(word, known, at)?);
                }
            }
            [(Token::String(_), _), (_, at), ..] => return Err(usage(at)),
            [(_, at), ..] => {
                return Err(diagnostic!(
                    at,
                    "A declaration takes no expressions. For a number of faults, define a constant such as `f = (n - 1) // 2`, and write `f` here.",
                    "声明里不能写表达式。若要计算故障数，请先定义常量，例如 `f = (n - 1) // 2`，再在这里写 `f`。"
                ));
            }
        }
    }
    Ok(all)
}

/// Looks up a string. Case, hyphens and underscores do not matter, and neither does a leading
/// `crash-`.
fn find_word(
    text: &str,
    known: &[&'static str],
    at: SourceLocation,
) -> Result<&'static str, Diagnostic> {
    let plain = text.trim().to_ascii_lowercase().replace(['-', '_'], " ");
    let plain = match plain.trim_prefix("crash ") {
        "recovery" => "recover",
        other => other,
    };
    known.iter().copied().find(|word| *word == plain).ok_or_else(|| {
        let options = known.join("\", \"");
        diagnostic!(
            at,
            "\"{text}\" is not one of \"{options}\".{hint}",
            "\"{text}\" 不是可选值。可选的有 \"{options}\"。{hint}",
            hint = Suggestion(similar_name(plain, known.iter().copied()))
        )
    })
}
