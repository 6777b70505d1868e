//! The parser and name resolver: turns tokens into functions and variables. After an error it
//! resumes at the next line.

mod expression;
mod hints;
mod statement;

use crate::mistake::{Hint, Mistake, Spot, mistake};
use crate::token::{MOST_MISTAKES, Placed, Token, tokens};
use crate::tree::{Action, Builtin, Expression, Function, Kind, Statement};
use crate::value::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

pub use hints::similar;

type Read<T> = Result<T, Mistake>;

/// The maximum source length, in bytes.
pub const MOST_SOURCE: usize = 64 << 10;

/// The maximum nesting depth of brackets and blocks.
const MOST_NESTING: u32 = 30;

/// The maximum height of an expression's tree: `a + b + c` has three levels.
const MOST_HEIGHT: u32 = 60;

/// The variables predefined in every process. `decided` and `proposed` are in stable storage.
pub const GIVEN: [&str; 7] = ["me", "n", "everyone", "others", "majority", "decided", "proposed"];

/// The storage class of a variable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Storage {
    /// Lost in a crash.
    Memory,
    /// Stable storage: survives a crash.
    Disk,
    /// Set before the run, and constant.
    Setting,
}

/// A top-level variable, of which each process has its own instance.
#[derive(Clone, Debug)]
pub struct Variable {
    pub name: String,
    pub at: Spot,
    pub storage: Storage,
    /// True if any function mutates it.
    pub changes: bool,
    /// The function that computes the initial value.
    pub(crate) initial: Function,
    is_defined: bool,
}

/// A reference to a variable, function, message or timer, recorded for the whole-program checks.
#[derive(Clone, Debug)]
pub struct Use {
    pub by: User,
    pub at: Spot,
    pub what: Used,
}

/// The code that contains a reference: a function, or a variable's initializer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum User {
    Function(usize),
    Variable(usize),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Used {
    /// A message is sent: its kind, and the number of fields.
    Message(Arc<str>, usize),
    Timer(Arc<str>),
    /// A function is called: its index, and the number of arguments.
    Call(usize, usize),
    Read(u16),
    Change(u16),
    /// The sender of a message is added to a variable.
    Answer(u16),
    /// A property reads `p.name`.
    Attribute(String),
    /// A call of `decide`, `deliver` or `stamp`, which select the checked properties, or of
    /// `choice`.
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

/// A local variable. Its name is cleared when it goes out of scope.
struct Local {
    name: String,
    at: Spot,
    /// False if the variable is only assigned, which suggests a misspelling.
    is_read: bool,
}

/// The output of the parser.
#[derive(Default)]
pub struct Parsed {
    pub variables: Vec<Variable>,
    pub functions: Vec<Function>,
    pub uses: Vec<Use>,
    pub thresholds: Vec<Threshold>,
    pub mistakes: Vec<Mistake>,
}

#[derive(Default)]
struct Parser<'a> {
    tokens: Vec<Placed<'a>>,
    next: usize,
    /// The current nesting depth of brackets and blocks.
    nesting: u32,
    /// The local variables of the current function.
    locals: Vec<Local>,
    /// The index of the `=` token of the current assignment. Names before it may declare new
    /// variables.
    equals: usize,
    /// The indexes of the tokens at which functions start.
    starts: Vec<usize>,
    /// The function or initializer being parsed.
    by: Option<User>,
    height: u32,
    /// The indexes of variables and functions, by name.
    variables: BTreeMap<&'a str, usize>,
    functions: BTreeMap<&'a str, usize>,
    /// Identifiers from lines with errors. They cause no follow-on errors.
    doubtful: BTreeSet<&'a str>,
    /// True after a function with an unindented body, whose lines cause no follow-on errors.
    is_flat: bool,
    found: Parsed,
}

/// Parses a program. If there are errors, the rest of the output is incomplete.
pub fn parse(source: &str) -> Parsed {
    let (tokens, mistakes) = tokens(source);
    let mut parser = Parser { tokens, ..Parser::default() };
    parser.found.mistakes = mistakes;
    parser.declare();
    while !parser.is_over() {
        parser.definition();
    }
    parser.found
}

impl<'a> Parser<'a> {
    /// Collects the names of all variables and functions, so that they can be used before their
    /// definition.
    fn declare(&mut self) {
        for (place, name) in GIVEN.into_iter().enumerate() {
            let storage = if place < 5 { Storage::Memory } else { Storage::Disk };
            self.declare_variable(name, Spot::default(), storage);
        }
        let (mut depth, mut is_first) = (0, true);
        for place in 0..self.tokens.len() {
            let (token, at) = self.tokens[place];
            let after = self.tokens.get(place + 1).map(|(token, _)| *token);
            match (token, after) {
                (Token::Indent, _) => depth += 1,
                (Token::Dedent, _) => depth -= 1,
                (Token::Word("def"), Some(Token::Word(name))) if is_first && depth == 0 => {
                    self.starts.push(place);
                    self.functions.entry(name).or_insert(self.found.functions.len());
                    let function = Function { name: name.to_owned(), at, ..Function::default() };
                    self.found.functions.push(function);
                }
                (Token::Word(name), Some(Token::Sign("=" | ":")))
                    if is_first && depth == 0 && !self.variables.contains_key(name) =>
                {
                    self.declare_variable(name, at, Storage::Memory);
                }
                _ => {}
            }
            is_first = matches!(token, Token::End | Token::Indent | Token::Dedent);
        }
    }

    fn declare_variable(&mut self, name: &'a str, at: Spot, storage: Storage) {
        self.variables.insert(name, self.found.variables.len());
        self.found.variables.push(Variable::new(name, at, storage));
    }

    /// Parses a top-level variable or function.
    fn definition(&mut self) {
        let start = self.next;
        self.locals.clear();
        self.height = 0;
        self.by = self.starts.binary_search(&start).ok().map(User::Function);
        let at = self.at();
        let result = match self.token() {
            Token::Indent => {
                let why = mistake!(
                    at,
                    "This line is indented, but no line above it begins a block.",
                    "这一行有缩进，但上面没有哪一行开始一个代码块。"
                );
                self.found.mistakes.push(why);
                self.body();
                return;
            }
            Token::Dedent | Token::End => {
                self.next += 1;
                return;
            }
            Token::Word("def") => return self.function(at),
            _ => self.definition_of_variable(at),
        };
        if let Err(why) = result.and_then(|()| self.end()) {
            if self.is_flat {
                self.skip_line(start);
            } else {
                self.give_up(start, why);
            }
            self.skip_body();
        }
    }

    fn function(&mut self, at: Spot) {
        self.next += 1;
        self.is_flat = false;
        let head = self.head("def", Self::signature);
        let parameters = self.locals.iter().map(|local| local.name.clone()).collect();
        let body = self.block("def", at, head.is_some());
        let (Some(name), Some(User::Function(place))) = (head, self.by) else { return };
        if self.functions.get(name) != Some(&place) {
            let why = mistake!(
                at,
                "There is a function `{name}` already, further up.",
                "上面已经有函数 `{name}` 了。"
            );
            self.found.mistakes.push(why);
        }
        self.refuse_misspelt();
        let (locals, height) = (self.locals.len(), self.height);
        let name = name.to_owned();
        self.found.functions[place] = Function { name, at, parameters, locals, body, height };
    }

    /// Reports an unread local whose name resembles a process variable, as in `balot = 1`.
    fn refuse_misspelt(&mut self) {
        for local in self.locals.iter().filter(|local| !local.is_read) {
            if let Some(other) = similar(&local.name, self.variables.keys().copied()) {
                let (name, hint) = (&local.name, Hint(Some(other)));
                self.found.mistakes.push(mistake!(
                    local.at,
                    "Nobody reads `{name}`.{hint}",
                    "没有地方用到 `{name}`。{hint}",
                    hint = hint
                ));
            }
        }
    }

    /// Parses a function's name and parameters.
    fn signature(&mut self) -> Read<&'a str> {
        let name = self.name("the name of the function", "函数名")?;
        let at = self.at();
        self.expect("(", || {
            mistake!(
                at,
                "After the name of a function stand its parameters in brackets, or empty ones: `()`.",
                "函数名后面要有括号，里面写参数；没有参数就写 `()`。"
            )
        })?;
        while !self.take(")") {
            let at = self.at();
            let name = self.name("the name of a parameter", "参数名")?.to_owned();
            self.locals.push(Local { name, at, is_read: true });
            let at = self.at();
            if !self.is(")") {
                self.expect(",", || {
                    mistake!(
                        at,
                        "Between two parameters stands a comma. They have neither types nor defaults here.",
                        "两个参数之间要有逗号。这里的参数不写类型，也没有默认值。"
                    )
                })?;
            }
        }
        Ok(name)
    }

    /// Parses `name = value`, `name: disk = value` or `name: setting = value`.
    fn definition_of_variable(&mut self, at: Spot) -> Read<()> {
        self.refuse_python(at)?;
        let name = self.name("a name or `def`", "名字或 `def`")?;
        let storage = self.storage()?;
        self.expect("=", || {
            mistake!(
                at,
                "Here stand only variables, `name = value`, and functions, `def name():`. What is to be done stands in a function.",
                "这里只能写变量 `name = value` 和函数 `def name():`。要执行的内容请写在函数里。"
            )
        })?;
        let place = self.place_of_variable(name, at)?;
        self.by = Some(User::Variable(place));
        let value = self.tuple()?;
        if storage == Storage::Setting && !is_number(&value) {
            return Err(mistake!(
                value.at,
                "A setting begins with a whole number from 0, or with True or False.",
                "设置项的初始值是从 0 开始的整数，或者 True、False。"
            ));
        }
        let body = vec![Statement { at, kind: Action::Return(value) }];
        let (locals, height) = (self.locals.len(), self.height);
        let initial = Function { at, locals, body, height, ..Function::default() };
        let name = name.to_owned();
        self.found.variables[place] =
            Variable { name, at, storage, changes: false, initial, is_defined: true };
        Ok(())
    }

    /// Parses an optional `: disk` or `: setting`.
    fn storage(&mut self) -> Read<Storage> {
        let at = self.at();
        if !self.take(":") {
            return Ok(Storage::Memory);
        }
        match self.name("`disk` or `setting`", "`disk` 或 `setting`")? {
            "disk" => Ok(Storage::Disk),
            "setting" => Ok(Storage::Setting),
            _ => Err(mistake!(
                at,
                "After the colon stands `disk`, for what survives a crash, or `setting`, for what can be set on the page.",
                "冒号后面写 `disk`（崩溃后仍保留）或 `setting`（可以在页面上设置）。"
            )),
        }
    }

    fn place_of_variable(&self, name: &str, at: Spot) -> Read<usize> {
        let place = self.variables.get(name).copied().unwrap_or_default();
        if place < GIVEN.len() {
            return Err(mistake!(
                at,
                "Every process is given `{name}`. Take another name.",
                "每个进程都已经有 `{name}` 了。请换一个名字。"
            ));
        }
        if self.found.variables[place].is_defined {
            return Err(mistake!(
                at,
                "`{name}` has a value already. To change it, do so in a function.",
                "`{name}` 已经有值了。要改变它，请在函数里进行。"
            ));
        }
        Ok(place)
    }

    fn note(&mut self, at: Spot, what: Used) {
        self.found.uses.extend(self.by.map(|by| Use { by, at, what }));
    }

    /// Records an error and skips to the end of the line.
    fn give_up(&mut self, start: usize, why: Mistake) {
        self.found.mistakes.push(why);
        if self.found.mistakes.len() >= MOST_MISTAKES {
            self.next = self.tokens.len();
        }
        self.skip_line(start);
    }

    /// Skips to the end of a line with an error, and poisons its identifiers.
    fn skip_line(&mut self, start: usize) {
        while !self.is_over() && self.token() != Token::End {
            self.next += 1;
        }
        for (token, _) in self.tokens.get(start..self.next).unwrap_or_default() {
            if let Token::Word(word) = token
                && !hints::is_foreign(word)
            {
                self.doubtful.insert(word);
            }
        }
    }

    fn is_over(&self) -> bool {
        self.next >= self.tokens.len()
    }

    fn at(&self) -> Spot {
        self.tokens.get(self.next).or(self.tokens.last()).map_or(Spot::default(), |(_, at)| *at)
    }

    fn token(&self) -> Token<'a> {
        self.tokens.get(self.next).map_or(Token::End, |(token, _)| *token)
    }

    /// True if the next token is the symbol or word `text`.
    fn is(&self, text: &str) -> bool {
        match self.token() {
            Token::Sign(sign) => sign == text,
            Token::Word(word) => word == text,
            _ => false,
        }
    }

    /// Consumes the symbol or word `text`. Returns false if it is not next.
    fn take(&mut self, text: &str) -> bool {
        let is = self.is(text);
        self.next += usize::from(is);
        is
    }

    fn expect(&mut self, text: &str, why: impl FnOnce() -> Mistake) -> Read<()> {
        if self.take(text) { Ok(()) } else { Err(why()) }
    }

    /// Parses an identifier. `what` and `chinese` describe it in the error if it is missing.
    fn name(&mut self, what: &str, chinese: &str) -> Read<&'a str> {
        let Token::Word(word) = self.token() else {
            return Err(mistake!(self.at(), "Here {what} is missing.", "这里缺少{chinese}。"));
        };
        if hints::is_reserved(word) {
            return Err(mistake!(
                self.at(),
                "`{word}` has a meaning of its own in Python. Take another name.",
                "`{word}` 在 Python 中另有含义。请换一个名字。"
            ));
        }
        self.next += 1;
        Ok(word)
    }

    /// Calls `read` one nesting level deeper, enforcing the nesting limit.
    fn nested<T>(&mut self, read: impl FnOnce(&mut Self) -> Read<T>) -> Read<T> {
        if self.nesting == MOST_NESTING {
            return Err(mistake!(
                self.at(),
                "This is nested too deeply. Give a part of it a name of its own.",
                "这里嵌套得太深了。请把其中一部分单独取个名字。"
            ));
        }
        self.nesting += 1;
        let result = read(self);
        self.nesting -= 1;
        result
    }

    /// Builds an expression node, enforcing the height limit.
    fn node(&mut self, at: Spot, kind: Kind, parts: Vec<Expression>) -> Read<Expression> {
        let height = parts.iter().map(|part| part.height).max().unwrap_or(0) + 1;
        if height > MOST_HEIGHT {
            return Err(mistake!(
                at,
                "This is too long for one line. Give a part of it a name of its own.",
                "这一行太长了。请把其中一部分单独取个名字。"
            ));
        }
        self.height = self.height.max(self.nesting + height);
        Ok(Expression { at, kind, parts, height })
    }
}

impl Variable {
    fn new(name: &str, at: Spot, storage: Storage) -> Self {
        let initial = Function::default();
        let name = name.to_owned();
        Self { name, at, storage, changes: false, initial, is_defined: false }
    }

    /// Returns the initial value if it is a literal constant.
    pub(crate) fn constant(&self) -> Option<Value> {
        match &self.initial.body.first()?.kind {
            Action::Return(Expression { kind: Kind::Constant(value), .. }) => Some(value.clone()),
            _ => None,
        }
    }
}

/// True if `value` is valid for a setting: a `u32` or boolean literal.
fn is_number(value: &Expression) -> bool {
    match value.kind {
        Kind::Constant(Value::Int(number)) => u32::try_from(number).is_ok(),
        Kind::Constant(Value::Bool(_)) => true,
        _ => false,
    }
}
