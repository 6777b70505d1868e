//! Parses the top level: variables, declarations, imports and initialization code.

use super::asyncio::check_member;
use super::hints::{THREAD_ADVICE, is_reserved, similar_name};
use super::names::Scope;
use super::{
    PREDEFINED_VARIABLES, ParseResult, Parser, ReferenceKind, ReferenceSource, Storage, Variable,
    ends_statement,
};
use crate::ast::{Expression, ExpressionKind, Function, Initializer, Statement, StatementKind};
use crate::declarations::starts_declaration;
use crate::diagnostic::{Diagnostic, SourceLocation, diagnostic};
use crate::lexer::Token;
use crate::library::MODULES;
use crate::show::{Shown, check_band, starts_show};
use crate::value::Value;

impl<'a> Parser<'a> {
    /// Collects the names of all variables and functions, so that they can be used before their
    /// definition.
    pub(super) fn declare(&mut self) {
        for (index, name) in PREDEFINED_VARIABLES.into_iter().enumerate() {
            self.declare_variable(name, SourceLocation::default());
            let variable = &mut self.output.variables[index];
            variable.storage = if index < 5 { Storage::Memory } else { Storage::Disk };
            variable.is_defined = true;
        }
        let mut depth = 0;
        let mut in_function = false;
        let mut globals = Vec::new();
        let mut previous = Token::Newline;
        for index in 0..self.tokens.len() {
            if self.class_ends.last_key_value().is_some_and(|(_, end)| index < *end) {
                previous = Token::Newline;
                continue;
            }
            let (token, at) = self.tokens[index];
            let starts_line = matches!(previous, Token::Newline | Token::Indent | Token::Dedent);
            let is_first = starts_line || previous == Token::Symbol(";");
            previous = token;
            self.next = index;
            match (token, self.peek(1)) {
                (Token::Indent, _) => depth += 1,
                (Token::Dedent, _) => depth -= 1,
                (Token::Word("global"), _) => globals.extend(self.names_until(usize::MAX)),
                _ if starts_line
                    && depth == 0
                    && let Some(name) = self.defined_name() =>
                {
                    in_function = true;
                    self.starts.push(index);
                    self.functions.entry(name).or_insert(self.output.functions.len());
                    let (name, is_async) = (name.to_owned(), self.is("async"));
                    let function = Function { name, at, is_async, ..Function::default() };
                    self.output.functions.push(function);
                }
                _ if starts_line
                    && depth == 0
                    && let Some(end) = self.class_end() =>
                {
                    self.class_ends.insert(index, end);
                }
                _ if is_first => {
                    in_function &= depth > 0 || !starts_line;
                    let rest = &self.tokens[index..];
                    if !in_function && !starts_declaration(rest) && !starts_show(rest) {
                        self.declare_targets();
                    }
                }
                _ => {}
            }
        }
        self.next = 0;
        self.uses_global = !globals.is_empty();
        // As in Python, `global` can create a variable. A name like another is a misspelling.
        let defined: Vec<&str> = self.variables.keys().copied().collect();
        for (name, at) in globals.into_iter().take(MAX_GLOBAL_NAMES) {
            if !self.variables.contains_key(name) && similar_name(name, defined.clone()).is_none() {
                self.declare_variable(name, at);
            }
        }
    }

    /// Returns the name of the function whose definition starts at the next token.
    fn defined_name(&self) -> Option<&'a str> {
        let offset = usize::from(self.is("async"));
        match (self.peek(offset), self.peek(offset + 1)) {
            (Token::Word("def"), Token::Word(name)) => Some(name),
            _ => None,
        }
    }

    /// Returns the statement's names before token `end`, without those that are indexed, called or
    /// part of an index.
    fn names_until(&self, end: usize) -> Vec<(&'a str, SourceLocation)> {
        let mut all = Vec::new();
        let mut skipped_depth = None;
        for (index, token, depth) in self.rest_of_statement().take_while(|it| it.0 < end) {
            let after = self.tokens.get(index + 1).map(|(token, _)| *token);
            match token {
                Token::Symbol("," | "=") if Some(depth) <= skipped_depth => skipped_depth = None,
                Token::Word("global") if index > self.next => break,
                _ if skipped_depth.is_some() => {}
                Token::Word(_) if matches!(after, Some(Token::Symbol("[" | "." | "("))) => {
                    skipped_depth = Some(depth);
                }
                Token::Word(name) if !is_reserved(name) => all.push((name, self.tokens[index].1)),
                _ => {}
            }
        }
        all
    }

    /// Declares the variables that the top-level statement at the next token assigns to.
    fn declare_targets(&mut self) {
        let start = self.next;
        if matches!(self.token(), Token::Word(word) if is_reserved(word)) {
            // The statement may follow the colon: `if me == 0: role = "leader"`.
            let colon = self.rest_of_statement().find(|it| (it.1, it.2) == (Token::Symbol(":"), 0));
            let Some((colon, ..)) = colon else { return };
            self.next = colon + 1;
        }
        let end = match self.peek(1) {
            Token::Symbol(":") => self.next + 1,
            _ => self.find_equals().last().copied().unwrap_or_default(),
        };
        for (name, at) in self.names_until(end) {
            self.declare_variable(name, at);
        }
        if let (Token::Word(name), Token::Symbol("="), Token::String(literal), Token::Newline) =
            (self.token(), self.peek(1), self.peek(2), self.peek(3))
            && self.next == start
            && !name.contains(char::is_lowercase)
            && !literal.is_formatted
            && let Some(index) = self.variables.get(name)
        {
            self.text_constants.insert(*index, literal.text);
        }
    }

    fn declare_variable(&mut self, name: &'a str, at: SourceLocation) {
        let variables = &mut self.output.variables;
        self.variables.entry(name).or_insert_with(|| {
            variables.push(Variable::new(name, at));
            variables.len() - 1
        });
    }

    /// Parses a top-level function or statement.
    pub(super) fn definition(&mut self) {
        let start = self.next;
        if let Some(end) = self.class_ends.get(&start) {
            self.next = *end;
            return;
        }
        self.scope = Scope::default();
        self.current = Some(match self.starts.binary_search(&start) {
            Ok(index) => ReferenceSource::Function(index),
            Err(_) => ReferenceSource::TopLevel(self.output.initializers.len()),
        });
        let at = self.at();
        let result = match (self.token(), self.peek(1)) {
            (Token::Indent, _) => {
                self.output.diagnostics.push(diagnostic!(
                    at,
                    "Unexpected indent: no line above starts a block.",
                    "这一行有缩进，但上面没有哪一行开始一个代码块。"
                ));
                self.current = None;
                self.body();
                return;
            }
            (Token::Dedent | Token::Newline, _) => {
                self.next += 1;
                return;
            }
            (Token::Word("def"), _) | (Token::Word("async"), Token::Word("def")) => {
                return self.function(at);
            }
            _ if starts_declaration(&self.tokens[start..]) => self.declaration(),
            (Token::Word(name), _) if starts_show(&self.tokens[start..]) => self.show(name, at),
            (Token::Word(name), Token::Symbol(":")) if !is_reserved(name) => {
                self.annotated_variable(name, at)
            }
            (Token::Word(name), Token::Symbol("=")) if !is_reserved(name) => {
                self.new_variable(name, at).and_then(|_| self.top_level_statement(at))
            }
            _ => self.top_level_statement(at),
        };
        if let Err(why) = result {
            if self.in_unindented_body {
                self.skip_line(start);
            } else {
                self.recover(start, why);
            }
            self.current = None;
            self.skip_body();
        }
    }

    fn top_level_statement(&mut self, at: SourceLocation) -> ParseResult<()> {
        let body = self.statement()?;
        let code = self.finish_function(Function { at, ..Function::default() }, body);

        let mut effect = None;
        code.walk(&mut |it| match it.kind {
            ExpressionKind::Builtin(builtin) if builtin.has_effect() => effect = Some(it.at),
            ExpressionKind::Send(_) => effect = Some(it.at),
            _ => {}
        });
        // A plain definition may hold a call that never runs, which version 1 accepts.
        let is_definition = |it: &Statement| matches!(it.kind, StatementKind::Assign(..));
        let is_accepted = code.body.iter().all(is_definition);
        self.output.initializers.push(Initializer { code, declared: None });
        if let Some(at) = effect.filter(|_| !is_accepted && !self.in_unindented_body) {
            self.output.diagnostics.push(diagnostic!(
                at,
                "The top level only initializes variables. Put this in a function, such as `def on_start():`.",
                "顶层只用来初始化变量。请把这一行写在函数里，例如 `def on_start():`。"
            ));
        }
        Ok(())
    }

    /// Parses `name: assume = values`.
    fn declaration(&mut self) -> ParseResult<()> {
        let start = self.next;
        while self.token() != Token::Newline {
            self.next += 1;
        }
        self.output.declarations.parse_line(&self.tokens[start..self.next])?;
        self.end()
    }

    /// Parses `name: show = value`.
    fn show(&mut self, name: &str, at: SourceLocation) -> ParseResult<()> {
        let subject = Shown::find(name, at)?;
        if self.output.shown.iter().any(|(known, _)| *known == subject) {
            return Err(diagnostic!(
                at,
                "`{name}` is already shown above.",
                "上面已经声明过 `{name}` 的画法。"
            ));
        }
        self.next += 3;
        self.expect("=", || {
            diagnostic!(at, "Write `{name}: show = ...`.", "请写 `{name}: show = ...`。")
        })?;
        self.current = Some(ReferenceSource::Declaration);
        let known = self.output.references.len();
        let value = self.tuple()?;
        if subject == Shown::Band {
            check_band(&value)?;
        }
        let body = vec![Statement { at, kind: StatementKind::Return(value) }];
        // The line must not change how the program runs, so its references are only checked.
        let added = self.output.references.split_off(known).into_iter();
        let checked = added
            .filter(|it| matches!(it.kind, ReferenceKind::Call(..) | ReferenceKind::Attribute(_)));
        self.output.references.extend(checked);
        let code = self.finish_function(Function { at, ..Function::default() }, body);
        self.output.shown.push((subject, code));
        self.end()
    }

    /// Parses `name: disk = value`, `name: setting = value` or `name: type = value`.
    fn annotated_variable(&mut self, name: &str, at: SourceLocation) -> ParseResult<()> {
        let index = self.new_variable(name, at)?;
        let storage = match self.peek(2) {
            Token::Word("disk") => Storage::Disk,
            Token::Word("setting") => Storage::Setting,
            _ => return self.top_level_statement(at),
        };
        self.next += 2;
        self.skip_type();
        self.expect("=", || {
            diagnostic!(
                at,
                "`{name}` needs an initial value, such as `= 0`.",
                "`{name}` 需要初始值，例如 `= 0`。"
            )
        })?;
        let value = self.tuple()?;
        if storage == Storage::Setting {
            self.output.variables[index].default = Some(setting_value(&value)?);
        }
        self.output.variables[index].storage = storage;
        let target = Expression::leaf(at, ExpressionKind::Global(index as u16));
        self.check_target(&target)?;
        let body = vec![Statement { at, kind: StatementKind::Assign(vec![target], value) }];
        let code = self.finish_function(Function { at, ..Function::default() }, body);
        self.output.initializers.push(Initializer { code, declared: Some(index) });
        if self.take(";") { Ok(()) } else { self.end() }
    }

    /// Returns the index of a variable that has not been defined yet.
    fn new_variable(&self, name: &str, at: SourceLocation) -> ParseResult<usize> {
        let index = self.variables.get(name).copied().unwrap_or_default();
        if index < PREDEFINED_VARIABLES.len() {
            return Err(diagnostic!(
                at,
                "`{name}` is predefined in every process. Remove this line, or choose another name.",
                "`{name}` 是每个进程的预定义变量。请删去这一行，或者换一个名字。"
            ));
        }
        if self.output.variables[index].is_defined {
            return Err(diagnostic!(
                at,
                "`{name}` is already defined. To change it, assign to it in a function.",
                "`{name}` 已经定义过了。要修改它，请在函数里赋值。"
            ));
        }
        Ok(index)
    }

    /// Parses the rest of a statement that starts with `word`, which is `import` or `from`.
    pub(super) fn import(&mut self, word: &str) -> ParseResult<()> {
        let mut expects_module = true;
        let mut original = "";
        let is_from_asyncio = word == "from" && self.is("asyncio");
        while !ends_statement(self.token()) {
            if is_from_asyncio && !expects_module {
                match self.token() {
                    Token::Word("import" | "as") => {}
                    Token::Word(name) | Token::Symbol(name @ "*") => check_member(name, self.at())?,
                    _ => {}
                }
            }

            match (self.token(), self.peek(1)) {
                (Token::Word("threading"), _) if expects_module => {
                    return Err(Diagnostic::from_phrase(self.at(), THREAD_ADVICE));
                }
                (Token::Word("as"), Token::Word(alias)) => {
                    self.aliases.insert(alias, original);
                    self.next += 1;
                }
                (Token::Word(name), _) if expects_module && !MODULES.contains(&name) => {
                    return Err(diagnostic!(
                        self.at(),
                        "The module `{name}` is not available. Model its values with integers, strings and tuples. `send`, `await call(...)`, `await sleep(...)` and `await wait_until(...)` need no import.",
                        "这里没有模块 `{name}`。请用整数、字符串和元组来表示它的值。`send`、`await call(...)`、`await sleep(...)` 和 `await wait_until(...)` 都不需要导入。"
                    ));
                }
                (Token::Word(name), _) => {
                    (original, expects_module) = (name, false);
                    self.aliases.insert(name, name);
                }
                (Token::Symbol(","), _) => expects_module = word == "import",
                _ => {}
            }
            self.next += 1;
        }
        Ok(())
    }
}

/// The number of names in `global` statements that can create a variable. Each is compared with
/// all other variables.
const MAX_GLOBAL_NAMES: usize = 1000;

/// Returns the default of a setting, which is a `u32` or boolean literal.
fn setting_value(value: &Expression) -> ParseResult<Value> {
    match value.kind {
        ExpressionKind::Constant(Value::Int(number)) if u32::try_from(number).is_ok() => {
            Ok(Value::Int(number))
        }
        ExpressionKind::Constant(Value::Bool(is_on)) => Ok(Value::Bool(is_on)),
        _ => Err(diagnostic!(
            value.at,
            "A setting's default must be a non-negative integer, True or False.",
            "设置项的默认值必须是非负整数、True 或 False。"
        )),
    }
}
