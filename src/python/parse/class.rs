//! Parses enums, named tuples and dataclasses. They are parsed first, so that any code can use them.

use super::hints::{CLASS_ADVICE, similar_name};
use super::names::Scope;
use super::{ParseResult, Parser, ReferenceSource};
use crate::ast::{Collection, Expression, ExpressionKind, Function};
use crate::class::{Class, ClassKind};
use crate::diagnostic::{Diagnostic, SourceLocation, Suggestion, diagnostic};
use crate::lexer::Token;
use crate::value::{Callable, Measure, Value};
use std::sync::Arc;

/// The maximum number of a class's fields or members.
const MAX_FIELDS: usize = 100;
/// The maximum length of their names, and of the class's. Names do not count towards memory limits.
const MAX_NAME_CHARS: usize = 60;

/// A field with its default, or a member with its value unless that is `auto()`.
type Field = (String, Option<Expression>);

impl<'a> Parser<'a> {
    /// If a class is defined at the next token, returns the index of the token after its definition.
    pub(super) fn class_end(&self) -> Option<usize> {
        let callee = if self.peek(3) == Token::Symbol(".") { 4 } else { 2 };
        let is_call = match (self.peek(1), self.peek(callee), self.peek(callee + 1)) {
            (Token::Symbol("="), Token::Word(word), Token::Symbol("(")) => {
                base_kind(word).is_some() && (callee == 4 || !self.is_bound(word))
            }
            _ => false,
        };
        let line_end = |from: usize| {
            (from..self.tokens.len())
                .find(|it| self.tokens[*it].0 == Token::Newline)
                .map(|it| it + 1)
        };
        let head = if self.is("@") { line_end(self.next)? } else { self.next };
        if !is_call && self.tokens.get(head)?.0 != Token::Word("class") {
            return None;
        }
        let (mut end, mut depth) = (line_end(head)?, 0);
        while let Some((token, _)) =
            self.tokens.get(end).filter(|it| !is_call && (depth > 0 || it.0 == Token::Indent))
        {
            depth += i32::from(*token == Token::Indent) - i32::from(*token == Token::Dedent);
            end += 1;
        }
        Some(end)
    }

    /// True if the program gives its own meaning to a name such as `Enum`.
    fn is_bound(&self, name: &str) -> bool {
        self.variables.contains_key(name)
            || self.tokens.array_windows().any(|[before, word]| {
                matches!(before.0, Token::Word("def" | "as")) && word.0 == Token::Word(name)
            })
    }

    pub(super) fn parse_classes(&mut self) {
        self.current = Some(ReferenceSource::Declaration);
        for start in self.class_ends.clone().into_keys() {
            (self.next, self.scope) = (start, Scope::default());
            if let Err(why) = self.class() {
                self.recover(start, why);
            }
        }
        self.next = 0;
    }

    /// Parses a name, without the module in `enum.Enum`.
    fn qualified_name(&mut self) -> ParseResult<&'a str> {
        self.next += if self.peek(1) == Token::Symbol(".") { 2 } else { 0 };
        self.name("a name", "名字")
    }

    /// Consumes `name(` or `module.name(`, if it is next.
    fn take_call(&mut self, name: &str) -> bool {
        let skipped = if self.peek(1) == Token::Symbol(".") { 2 } else { 0 };
        let is_next =
            self.peek(skipped) == Token::Word(name) && self.peek(skipped + 1) == Token::Symbol("(");
        self.next += if is_next { skipped + 2 } else { 0 };
        is_next
    }

    fn class(&mut self) -> ParseResult<()> {
        let at = self.at();
        let decorated = if self.take("@") { self.decorator()? } else { None };
        let is_statement = self.take("class");
        let name = self.name("the name of the class", "类名")?;
        let mut bases = Vec::new();
        if self.take("(") || self.take("=") {
            while matches!(self.token(), Token::Word(_)) {
                bases.push(self.qualified_name()?);
                self.take(",");
            }
            self.take(")");
        }
        let kind = match (decorated, &bases[..]) {
            (_, []) => decorated,
            (None, ["int" | "str", "Enum"]) => Some(ClassKind::ValueEnum),
            (None, [base]) => base_kind(base),
            _ => None,
        };
        let kind = kind.ok_or_else(|| unsupported_class(at))?;
        let (index, names, values) = (self.output.classes.len(), Vec::new(), Vec::new());
        let mut class = Class {
            index,
            name: name.to_owned(),
            kind,
            names,
            values,
            constants: Vec::new(),
            constructor: 0,
        };
        // A default's own variables must follow the fields, whose number is not known yet.
        for _ in 0..MAX_FIELDS {
            self.declare_local("", at, true)?;
        }
        let fields =
            if is_statement { self.class_body(&mut class)? } else { self.listed_fields()? };
        let mut defaults;
        (class.names, defaults) = fields.into_iter().unzip::<_, _, _, Vec<_>>();
        self.check_class(&class, at)?;
        let mut parameters = class.names.clone();
        if class.is_enum() {
            class.values = member_values(&class.names, &defaults, bases == ["StrEnum"])?;
            (parameters, defaults) = (vec!["value".to_owned()], vec![None]);
        }
        let positional = parameters.len();
        if self.scope.local_count() == MAX_FIELDS {
            self.scope.locals.truncate(positional);
        }
        let name = name.to_owned();
        let head = Function { name, at, parameters, defaults, positional, ..Function::default() };
        class.constructor = self.output.closures.len();
        self.output.closures.push(self.finish_function(head, Vec::new()));
        self.output.classes.push(Arc::new(class));
        Ok(())
    }

    fn check_class(
        &self,
        Class { name, names, constants, .. }: &Class,
        at: SourceLocation,
    ) -> ParseResult<()> {
        if names.len() + constants.len() > MAX_FIELDS
            || names.iter().chain([name]).any(|it| it.chars().count() > MAX_NAME_CHARS)
        {
            return Err(diagnostic!(
                at,
                "A class has at most {MAX_FIELDS} fields or members, with names of up to {MAX_NAME_CHARS} characters.",
                "一个类最多有 {MAX_FIELDS} 个字段或成员，名字最长 {MAX_NAME_CHARS} 个字符。"
            ));
        }
        let is_taken = self.variables.contains_key(&**name)
            || self.functions.contains_key(&**name)
            || self.find_class(name).is_some();
        let repeated = names.iter().enumerate().find(|(nth, it)| names[..*nth].contains(it));
        match repeated.map(|(_, it)| it).or(is_taken.then_some(name)) {
            Some(name) => Err(diagnostic!(
                at,
                "`{name}` is defined twice. Rename one.",
                "`{name}` 定义了两次。请给其中一个改名。"
            )),
            None => Ok(()),
        }
    }

    /// Parses the rest of the line `@dataclass(...)`, or of `@unique`, which has no effect.
    fn decorator(&mut self) -> ParseResult<Option<ClassKind>> {
        let at = self.at();
        let name = self.qualified_name()?;
        let (mut is_frozen, mut is_ordered) = (false, false);
        for option in if self.take("(") { self.arguments()? } else { Vec::new() } {
            let is_on = option.parts.first().and_then(constant).map(|it| it.is_true());
            match (option.keyword().unwrap_or_default(), is_on) {
                ("frozen", Some(is_on)) => is_frozen = is_on,
                ("order", Some(is_on)) => is_ordered = is_on,
                ("eq" | "init" | "repr", Some(true)) | ("slots" | "unsafe_hash" | "kw_only", _) => {
                }
                _ => return Err(unsupported_option(option.at, "`frozen=True`, `order=True`")),
            }
        }
        self.end()?;
        match name {
            "dataclass" => Ok(Some(ClassKind::Dataclass { is_frozen, is_ordered })),
            "unique" => Ok(None),
            _ => Err(unsupported_class(at)),
        }
    }

    /// Returns the fields or members, and adds the constants to the class.
    fn class_body(&mut self, class: &mut Class) -> ParseResult<Vec<Field>> {
        let is_enum = class.is_enum();
        self.colon("class")?;
        let is_block = self.peek(1) == Token::Indent;
        self.next += if is_block { 2 } else { 0 };
        let mut all = Vec::new();
        while !self.is_at_end() && self.token() != Token::Dedent {
            match (self.token(), self.peek(1)) {
                (Token::String(_) | Token::Word("pass") | Token::Symbol("..."), _) => {
                    self.next += 1
                }
                (Token::Word(name), Token::Symbol("=")) if is_enum => {
                    self.next += 2;
                    let is_auto = self.take_call("auto") && self.take(")");
                    all.push((name.to_owned(), if is_auto { None } else { Some(self.tuple()?) }));
                }
                (Token::Word(name), Token::Symbol(":")) if !is_enum => {
                    self.next += 2;
                    let is_class_variable = self.field_type()?;
                    let default = if self.take("=") { Some(self.field_default()?) } else { None };
                    if !is_class_variable {
                        all.push((name.to_owned(), default));
                    } else if let Some(value) = default {
                        class.constants.push((name.to_owned(), class_constant(&value)?));
                    }
                }
                _ => {
                    let example = if is_enum { "LEADER = 1" } else { "term: int = 0" };
                    return Err(diagnostic!(
                        self.at(),
                        "This class can have only lines such as `{example}`. Write a method as a top-level function.",
                        "这个类里只能写 `{example}` 这样的行。方法请写成顶层函数。"
                    ));
                }
            }
            if !self.take(";") {
                self.end()?;
                if !is_block {
                    break;
                }
            }
        }
        Ok(all)
    }

    /// Parses the type hint of a field. Returns true for a `ClassVar`, which declares no field.
    fn field_type(&mut self) -> ParseResult<bool> {
        let at = self.at();
        let skipped = if self.peek(1) == Token::Symbol(".") { 2 } else { 0 };
        let name = match self.peek(skipped) {
            Token::Word(name) => name,
            Token::String(quoted) => {
                let qualified = quoted.text.split('[').next().unwrap_or_default();
                qualified.rsplit('.').next().unwrap_or_default().trim()
            }
            _ => "",
        };
        self.skip_type();

        // The imports are parsed after the classes.
        let renamed = self.tokens.array_windows().find_map(|words| match *words {
            [(Token::Word(old), _), (Token::Word("as"), _), (Token::Word(new), _)] => {
                (new == name).then_some(old)
            }
            _ => None,
        });
        match renamed.unwrap_or(name) {
            name @ ("InitVar" | "KW_ONLY") => Err(diagnostic!(
                at,
                "`{name}` is not supported. Write only ordinary fields, such as `term: int = 0`.",
                "不支持 `{name}`。请只写普通字段，例如 `term: int = 0`。"
            )),
            name => Ok(name == "ClassVar"),
        }
    }

    fn field_default(&mut self) -> ParseResult<Expression> {
        let at = self.at();
        if !self.take_call("field") {
            return self.tuple();
        }
        match &self.arguments()?[..] {
            [option] if option.keyword() == Some("default") => Ok(option.parts[0].clone()),
            [option] if option.keyword() == Some("default_factory") => {
                self.node(at, ExpressionKind::CallValue, option.parts.clone())
            }
            _ => Err(unsupported_option(at, "`default=...`, `default_factory=...`")),
        }
    }

    /// Parses the arguments of `namedtuple("Entry", "term command")` or `Enum("Role", [...])`.
    fn listed_fields(&mut self) -> ParseResult<Vec<Field>> {
        let at = self.at();
        let usage = || {
            diagnostic!(
                at,
                "Write the class's name and its fields in quotes: `(\"Entry\", \"term command\")`.",
                "请给类名和各字段加上引号：`(\"Entry\", \"term command\")`。"
            )
        };
        self.expect("(", usage)?;
        let arguments = self.arguments()?;
        self.end()?;
        let (names, defaults) = match &arguments[..] {
            [_, names] => (names, &[][..]),
            [_, names, option]
                if option.keyword() == Some("defaults") && is_sequence(&option.parts[0]) =>
            {
                (names, &option.parts[0].parts[..])
            }
            [_, _, option, ..] => return Err(unsupported_option(option.at, "`defaults=[...]`")),
            _ => return Err(usage()),
        };
        let mut all: Vec<Field> = Vec::new();
        for part in if is_sequence(names) { &names.parts[..] } else { std::slice::from_ref(names) }
        {
            let Some(Value::Text(text)) = constant(part) else { return Err(usage()) };
            let names = text.replace(',', " ");
            all.extend(names.split_whitespace().map(|name| (name.to_owned(), None)));
        }
        for (field, default) in all.iter_mut().rev().zip(defaults.iter().rev()) {
            field.1 = Some(default.clone());
        }
        Ok(all)
    }

    pub(super) fn find_class(&self, name: &str) -> Option<Arc<Class>> {
        self.output.classes.iter().find(|class| class.name == name).cloned()
    }

    /// Parses what follows the name of a class: the member in `Role.LEADER`, or nothing.
    pub(super) fn class_value(
        &mut self,
        class: Arc<Class>,
        at: SourceLocation,
    ) -> ParseResult<Expression> {
        if !self.take(".") {
            return Ok(Expression::callable(at, Callable::Class(class)));
        }
        let (name, member) = (&class.name, self.name("a name", "名字")?);
        let value = class.position(member).and_then(|index| class.member(index));
        match value.or_else(|| class.constant(member).cloned()) {
            Some(value) => Ok(Expression::constant(at, value)),
            None => Err(diagnostic!(
                at,
                "`{name}` has no member `{member}`.{hint}",
                "`{name}` 没有成员 `{member}`。{hint}",
                hint = Suggestion(similar_name(member, class.names.iter().map(String::as_str)))
            )),
        }
    }
}

fn base_kind(name: &str) -> Option<ClassKind> {
    match name {
        "Enum" => Some(ClassKind::Enum),
        "IntEnum" | "StrEnum" => Some(ClassKind::ValueEnum),
        "namedtuple" | "NamedTuple" => Some(ClassKind::NamedTuple),
        _ => None,
    }
}

/// Returns the values of an enum's members. `auto()` is the next number, or the name in a `StrEnum`.
fn member_values(
    names: &[String],
    given: &[Option<Expression>],
    is_text: bool,
) -> ParseResult<Vec<Value>> {
    let mut all = Vec::new();
    for (name, given) in names.iter().zip(given) {
        all.push(match (given, all.iter().max()) {
            (Some(it), _) => constant(it).filter(|it| it.size().values <= 8).ok_or_else(|| {
                diagnostic!(
                    it.at,
                    "A member's value is a number, a short string or `auto()`.",
                    "枚举成员的值必须是整数、短字符串或 `auto()`。"
                )
            })?,
            _ if is_text => Value::text(&name.to_lowercase()),
            (_, Some(Value::Int(highest))) => Value::Int(highest.saturating_add(1)),
            _ => Value::Int(all.len() as i64 + 1),
        });
    }
    Ok(all)
}

/// Returns the value of a `ClassVar`.
fn class_constant(value: &Expression) -> ParseResult<Value> {
    match &value.kind {
        ExpressionKind::Constant(value) => Ok(value.clone()),
        _ => Err(diagnostic!(
            value.at,
            "A `ClassVar` holds a constant, such as a number or a string. Keep any other value in a top-level variable.",
            "`ClassVar` 只能是常量，例如整数或字符串。其他值请放在顶层变量里。"
        )),
    }
}

fn constant(it: &Expression) -> Option<Value> {
    match &it.kind {
        ExpressionKind::Constant(Value::Member(..) | Value::Function(_)) => None,
        ExpressionKind::Constant(value) => Some(value.clone()),
        _ => None,
    }
}

fn is_sequence(it: &Expression) -> bool {
    matches!(it.kind, ExpressionKind::Collection(Collection::List | Collection::Tuple))
        && it.is_plain_call()
}

fn unsupported_class(at: SourceLocation) -> Diagnostic {
    Diagnostic::from_phrase(at, CLASS_ADVICE)
}

fn unsupported_option(at: SourceLocation, known: &str) -> Diagnostic {
    diagnostic!(at, "The supported options are {known}.", "这里支持的选项只有 {known}。")
}
