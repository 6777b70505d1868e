//! The parser and name resolver: turns tokens into functions and variables. After an error it
//! resumes at the next line.

mod assignment;
mod asyncio;
mod awaits;
mod bindings;
mod call;
mod class;
mod collection;
mod expression;
mod fraction;
mod function;
mod hints;
mod names;
mod statement;
mod string;
mod top_level;

use crate::ast::{Expression, ExpressionKind, Function, Initializer};
use crate::class::Class;
use crate::declarations::Declarations;
use crate::diagnostic::{Diagnostic, SourceLocation, diagnostic};
use crate::lexer::{LocatedToken, MAX_DIAGNOSTICS, Token, tokenize};
use crate::library::Builtin;
use crate::order::OrderUse;
use crate::show::Shown;
use crate::value::Value;
use names::Scope;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

pub use hints::similar_name;

type ParseResult<T> = Result<T, Diagnostic>;

/// The maximum source length, in bytes.
pub const MAX_SOURCE_BYTES: usize = 64 << 10;

/// The maximum nesting depth of brackets and blocks.
const MAX_NESTING: u32 = 30;

/// The maximum height of an expression's tree: `a + b + c` has three levels.
const MAX_EXPRESSION_HEIGHT: u32 = 60;

// A variable or a function takes at least two bytes, so its index fits in a `u16`. The distance to an
// enclosing function fits in a `u8`.
const _: () = assert!(MAX_SOURCE_BYTES / 2 < u16::MAX as usize && MAX_NESTING < u8::MAX as u32);

/// The variables predefined in every process. `decided` and `proposed` are in stable storage.
pub const PREDEFINED_VARIABLES: [&str; 7] =
    ["me", "n", "everyone", "others", "majority", "decided", "proposed"];

/// The storage class of a variable.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Storage {
    /// Lost in a crash.
    #[default]
    Memory,
    /// Stable storage: survives a crash.
    Disk,
    /// Set before the run, and constant.
    Setting,
}

/// A top-level variable, of which each process has its own instance.
#[derive(Clone, Debug, Default)]
pub struct Variable {
    pub name: String,
    pub at: SourceLocation,
    pub storage: Storage,
    /// True if a function names this variable to change it. A change through another name does not
    /// count; see [`Process::is_mutated`](crate::Process::is_mutated).
    pub is_mutated: bool,
    /// True if a property reads the variable by its name, and so relies on its initial value.
    pub(crate) is_constant: bool,
    pub(crate) order_use: OrderUse,
    /// The default value, if the variable is a setting.
    pub(crate) default: Option<Value>,
    /// True for a table of waiting invocations, which the author never sees.
    pub is_generated: bool,
    is_defined: bool,
}

impl Variable {
    fn new(name: &str, at: SourceLocation) -> Self {
        Self { name: name.to_owned(), at, ..Self::default() }
    }

    pub(crate) fn generated() -> Self {
        Self { is_generated: true, order_use: OrderUse::None, ..Self::default() }
    }
}

/// A reference to a variable, function, message or timer, recorded for the whole-program checks.
#[derive(Clone, Debug)]
pub struct Reference {
    pub source: ReferenceSource,
    pub at: SourceLocation,
    pub kind: ReferenceKind,
}

/// The code that contains a reference: a function or a top-level statement, by index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReferenceSource {
    Function(usize),
    TopLevel(usize),
    /// A `show` line, or a default in a class.
    Declaration,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReferenceKind {
    /// A message is sent: its kind, and the number of fields unless some are starred or named.
    Message(Arc<str>, Option<usize>),
    /// A timer is set or cancelled: its name, and the number of keys.
    Timer(Arc<str>, usize),
    /// A function is called or used as a value: its index, and, if they are known, the number of
    /// positional arguments and the keywords.
    Call(usize, Option<(usize, Vec<Arc<str>>)>),
    /// A lambda or a function's name is used as a value.
    FunctionValue,
    Read(u16),
    Write(u16),
    /// A top-level statement assigns to a variable.
    Define(u16),
    /// The sender of a message is added to a variable.
    AddSender(u16),
    /// A property reads `p.name`.
    Attribute(String),
    /// A call of a built-in function that has an effect.
    Builtin(Builtin),
}

/// A quorum threshold such as `len(votes) >= majority`: the number of items that a variable needs.
#[derive(Clone, Debug)]
pub struct Threshold {
    pub variable: u16,
    pub need: Expression,
    /// True if the count must exceed `need`, not just reach it.
    pub exceeds: bool,
}

/// The output of the parser.
#[derive(Default)]
pub struct ParsedProgram {
    pub variables: Vec<Variable>,
    pub functions: Vec<Function>,
    /// The lambdas and nested functions.
    pub closures: Vec<Function>,
    pub initializers: Vec<Initializer>,
    pub references: Vec<Reference>,
    pub thresholds: Vec<Threshold>,
    pub declarations: Declarations,
    pub classes: Vec<Arc<Class>>,
    pub shown: Vec<(Shown, Function)>,
    pub diagnostics: Vec<Diagnostic>,
    /// Warnings about code that means something else in Python.
    pub warnings: Vec<Diagnostic>,
}

#[derive(Default)]
struct Parser<'a> {
    tokens: Vec<LocatedToken<'a>>,
    next: usize,
    /// The current nesting depth of brackets and blocks.
    nesting: u32,
    scope: Scope<'a>,
    /// The scopes of the enclosing functions, outermost first.
    outer_scopes: Vec<Scope<'a>>,
    /// The index of the `=` token of the current assignment. Names before it may declare new
    /// variables.
    equals: usize,
    /// The nesting depth of subscripts and argument lists, in which a name is read even before `=`.
    operand_depth: u32,
    /// The location of the latest statement that is only an expression.
    statement_start: SourceLocation,
    /// The indexes of the tokens at which functions start.
    starts: Vec<usize>,
    /// The index of the token after each class, by that of its first token.
    class_ends: BTreeMap<usize, usize>,
    /// The fractions that are not yet part of a comparison or a rounding.
    loose_fractions: BTreeSet<SourceLocation>,
    /// The function or initializer being parsed.
    current: Option<ReferenceSource>,
    /// The indexes of variables and functions, by name.
    variables: BTreeMap<&'a str, usize>,
    functions: BTreeMap<&'a str, usize>,
    /// The top-level constants such as `PREPARE = "prepare"`, by variable index.
    text_constants: BTreeMap<usize, &'a str>,
    /// The constants among them that name a message or a timer.
    name_constants: BTreeSet<u16>,
    /// The original names of imports that were renamed with `as`.
    aliases: BTreeMap<&'a str, &'a str>,
    /// True if the program contains a `global` statement.
    uses_global: bool,
    /// The index of the token after the latest `key=`.
    key_argument: usize,
    /// Identifiers from lines with errors. They cause no follow-on errors.
    poisoned: BTreeSet<&'a str>,
    /// True after a function with an unindented body, whose lines cause no follow-on errors.
    in_unindented_body: bool,
    output: ParsedProgram,
}

/// Parses a program. If there are errors, the rest of the output is incomplete.
pub fn parse(source: &str) -> ParsedProgram {
    let (tokens, diagnostics) = tokenize(source);
    let mut parser = Parser { tokens, ..Parser::default() };
    parser.output.diagnostics = diagnostics;
    parser.declare();
    parser.parse_classes();
    while !parser.is_at_end() {
        parser.definition();
    }
    parser.reject_changed_constants();
    parser.reject_loose_fractions();
    parser.output
}

impl<'a> Parser<'a> {
    fn record_reference(&mut self, at: SourceLocation, kind: ReferenceKind) {
        self.output.references.extend(self.current.map(|source| Reference { source, at, kind }));
    }

    /// Records an error and skips to the end of the line.
    fn recover(&mut self, start: usize, why: Diagnostic) {
        self.output.diagnostics.push(why);
        if self.output.diagnostics.len() >= MAX_DIAGNOSTICS {
            self.next = self.tokens.len();
        }
        self.skip_line(start);
    }

    /// Skips to the end of a line with an error, and marks its identifiers so that they cause no
    /// further errors.
    fn skip_line(&mut self, start: usize) {
        while !self.is_at_end() && self.token() != Token::Newline {
            self.next += 1;
        }
        for (token, _) in self.tokens.get(start..self.next).unwrap_or_default() {
            if let Token::Word(word) = token
                && hints::find_advice(word).is_none()
            {
                self.poisoned.insert(word);
            }
        }
    }

    fn is_at_end(&self) -> bool {
        self.next >= self.tokens.len()
    }

    fn at(&self) -> SourceLocation {
        self.tokens.get(self.next).or(self.tokens.last()).map_or_default(|(_, at)| *at)
    }

    fn token(&self) -> Token<'a> {
        self.peek(0)
    }

    /// Returns the token `offset` positions after the next one.
    fn peek(&self, offset: usize) -> Token<'a> {
        self.tokens.get(self.next + offset).map_or(Token::Newline, |(token, _)| *token)
    }

    /// Returns the remaining tokens of the statement, each with its index and the bracket depth
    /// after it.
    fn rest_of_statement(&self) -> impl Iterator<Item = (usize, Token<'a>, i32)> {
        let mut depth = 0;
        let rest = self.tokens.iter().enumerate().skip(self.next);
        rest.take_while(|(_, (token, _))| !ends_statement(*token)).map(
            move |(index, (token, _))| {
                depth += depth_change(*token);
                (index, *token, depth)
            },
        )
    }

    /// True if the next token is the symbol or word `text`.
    fn is(&self, text: &str) -> bool {
        matches!(self.token(), Token::Symbol(it) | Token::Word(it) if it == text)
    }

    /// Consumes the symbol or word `text`. Returns false if it is not next.
    fn take(&mut self, text: &str) -> bool {
        let is = self.is(text);
        self.next += usize::from(is);
        is
    }

    fn expect(&mut self, text: &str, why: impl FnOnce() -> Diagnostic) -> ParseResult<()> {
        self.take(text).ok_or_else(why)
    }

    /// Parses an identifier. `what` and `chinese` describe it in the error if it is missing.
    fn name(&mut self, what: &str, chinese: &str) -> ParseResult<&'a str> {
        let Token::Word(word) = self.token() else {
            return Err(diagnostic!(self.at(), "Expected {what} here.", "这里缺少{chinese}。"));
        };
        if hints::is_reserved(word) {
            return Err(diagnostic!(
                self.at(),
                "`{word}` is reserved in Python. Choose another name.",
                "`{word}` 是 Python 的保留字。请换一个名字。"
            ));
        }
        self.next += 1;
        Ok(word)
    }

    /// Calls `read` one nesting level deeper, enforcing the nesting limit.
    fn nested<T>(&mut self, read: impl FnOnce(&mut Self) -> ParseResult<T>) -> ParseResult<T> {
        if self.nesting == MAX_NESTING {
            return Err(diagnostic!(
                self.at(),
                "This is nested too deeply. Store part of it in a variable.",
                "这里嵌套得太深了。请把其中一部分存入变量。"
            ));
        }
        self.nesting += 1;
        let result = read(self);
        self.nesting -= 1;
        result
    }

    /// Builds an expression node, enforcing the height limit.
    fn node(
        &mut self,
        at: SourceLocation,
        kind: ExpressionKind,
        parts: Vec<Expression>,
    ) -> ParseResult<Expression> {
        // The interpreter recurses once for each `for` of a comprehension.
        let levels = match kind {
            ExpressionKind::Comprehension(_) | ExpressionKind::Generator => parts.len() as u32 / 3,
            _ => 1,
        };
        let height = parts.iter().map(|part| part.height).max().unwrap_or(0) + levels;
        if height > MAX_EXPRESSION_HEIGHT {
            return Err(diagnostic!(
                at,
                "This expression is too long. Store part of it in a variable.",
                "这个表达式太长了。请把其中一部分存入变量。"
            ));
        }
        self.scope.height = self.scope.height.max(self.nesting + height);
        Ok(self.absorb_fractions(Expression { at, kind, parts, height, follows_is: false }))
    }
}

fn ends_statement(token: Token) -> bool {
    matches!(token, Token::Newline | Token::Symbol(";"))
}

/// Returns the change in bracket depth that a token causes.
fn depth_change(token: Token) -> i32 {
    match token {
        Token::Symbol("(" | "[" | "{") => 1,
        Token::Symbol(")" | "]" | "}") => -1,
        _ => 0,
    }
}
