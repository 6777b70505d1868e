//! The picture that a program declares with lines such as `role: show = phase`.

use crate::ast::{Collection, Expression, ExpressionKind};
use crate::diagnostic::{Diagnostic, SourceLocation, Suggestion, diagnostic};
use crate::interpreter::{EvalStop, Interpreter};
use crate::lexer::{LocatedToken, Token};
use crate::parse::similar_name;
use crate::process::{Process, consensus_value};
use crate::program::Program;
use crate::value::Value;
use bivalent_wire::phrase;

/// The maximum number of operations of one line, which runs for every process and view.
const MAX_OPERATIONS: u32 = 10_000;

/// The subject of a `show` line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shown {
    Title,
    Name,
    Role,
    Badge,
    Leader,
    Log,
    Commit,
    Neighbours,
    Band,
    /// The Chinese labels of messages, variables, timers and values.
    Chinese,
}

impl Shown {
    pub const ALL: [(&str, Self); 10] = [
        ("title", Self::Title),
        ("name", Self::Name),
        ("role", Self::Role),
        ("badge", Self::Badge),
        ("leader", Self::Leader),
        ("log", Self::Log),
        ("commit", Self::Commit),
        ("neighbours", Self::Neighbours),
        ("band", Self::Band),
        ("chinese", Self::Chinese),
    ];

    pub(crate) fn find(name: &str, at: SourceLocation) -> Result<Self, Diagnostic> {
        let wanted = if name == "neighbors" { "neighbours" } else { name };
        Self::ALL.into_iter().find(|(it, _)| *it == wanted).map(|(_, it)| it).ok_or_else(|| {
            let names = Self::ALL.map(|(name, _)| name);
            let known = names.join("`, `");
            diagnostic!(
                at,
                "`{name}` is not a part of the picture. The parts are `{known}`.{hint}",
                "图中没有 `{name}` 这一项。可用的有 `{known}`。{hint}",
                hint = Suggestion(similar_name(name, names))
            )
        })
    }
}

/// True if `tokens` start with `NAME: show`.
pub(crate) fn starts_show(tokens: &[LocatedToken]) -> bool {
    matches!(tokens, [(Token::Word(word), _), (Token::Symbol(":"), _), (Token::Word("show"), _), ..] if *word != "else")
}

/// Checks that the value of `band: show` is one or more variables.
pub(crate) fn check_band(value: &Expression) -> Result<(), Diagnostic> {
    let items = match value.kind {
        ExpressionKind::Collection(Collection::Tuple | Collection::List) => &value.parts[..],
        _ => std::slice::from_ref(value),
    };
    match items.iter().find(|item| !matches!(item.kind, ExpressionKind::Global(_))) {
        None => Ok(()),
        Some(item) => Err(diagnostic!(
            item.at,
            "`band` lists variables, as in `band: show = records, watermark`. To show a computed text, use `badge`.",
            "`band` 只能列出变量，例如 `band: show = records, watermark`。要显示计算出的文字，请用 `badge`。"
        )),
    }
}

impl Program {
    /// Returns the number of the line that declares a subject.
    pub fn show_line(&self, subject: Shown) -> Option<u32> {
        self.shown.iter().find(|(it, _)| *it == subject).map(|(_, code)| code.at.line)
    }
}

impl Process {
    /// Evaluates a `show` line; to `Value::None` if the program has none for this subject. The title
    /// and the name are those of the initial state.
    ///
    /// # Errors
    /// Returns the line's runtime error, or an error if its value has the wrong type.
    pub fn shown(&self, subject: Shown) -> Result<Value, Diagnostic> {
        let Some((_, code)) = self.program().shown.iter().find(|(it, _)| *it == subject) else {
            return Ok(Value::None);
        };
        let variables = match subject {
            Shown::Title | Shown::Name | Shown::Chinese => self.initial_variables().clone(),
            _ => self.variables().into(),
        };
        let mut interpreter =
            Interpreter::without_effects(self.program(), variables).limited_to(MAX_OPERATIONS);
        let value = match (interpreter.call(code, std::iter::empty()), subject) {
            (Ok(Value::None) | Err(EvalStop::Choice(_)), _) => return Ok(Value::None),
            (Err(EvalStop::Error(error)), _) => return Err(*error),
            (Ok(one @ Value::Int(_)), Shown::Neighbours) => Value::list(vec![one]),
            (Ok(value), _) => value,
        };
        let is_process = |it: &Value| consensus_value(it).is_some_and(|p| p < self.process_count());
        let expected = match (subject, &value) {
            (Shown::Log, Value::List(_) | Value::Tuple(_))
            | (Shown::Commit, Value::Int(_))
            | (Shown::Chinese, Value::Dict(_))
            | (Shown::Leader, Value::Bool(_)) => return Ok(value),
            (Shown::Log, _) => phrase!("a list", "列表"),
            (Shown::Chinese, _) => {
                phrase!(
                    "a dict from words to their labels",
                    "字典，键是程序里的词，值是它的中文标签"
                )
            }
            (Shown::Commit, _) => phrase!("the number of committed entries", "已提交条目的个数"),
            (Shown::Leader, _) => {
                phrase!("a condition, such as `leader == me`", "条件，例如 `leader == me`")
            }
            (Shown::Neighbours, _)
                if !value.items().is_some_and(|all| all.iter().all(is_process)) =>
            {
                phrase!("process numbers below `n`", "小于 `n` 的进程编号")
            }
            _ => return Ok(value),
        };
        let value = value.to_short_string();
        Err(diagnostic!(
            code.at,
            "This line needs {expected}, but its value is {value}.",
            "这一行需要{expected}，而它的值是 {value}。",
            expected = expected
        ))
    }
}
