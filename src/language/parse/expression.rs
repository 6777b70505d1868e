//! Parses expressions.

use super::hints::{FOREIGN, NAMES, RESERVED, advice, is_reserved, similar};
use super::{Local, Parser, Read, Threshold, Used};
use crate::mistake::{Hint, Mistake, Spot, mistake};
use crate::token::{Token, fragment};
use crate::tree::{Builtin, COMPARISON, Collection, Expression, Kind, Method, Operator};
use crate::value::Value;
use std::sync::Arc;

/// The maximum number of local variables of a function.
const MOST_LOCALS: usize = 200;

/// Returns the change in bracket depth that a token causes.
pub(super) fn turn(token: Token) -> i32 {
    match token {
        Token::Sign("(" | "[" | "{") => 1,
        Token::Sign(")" | "]" | "}") => -1,
        _ => 0,
    }
}

/// A binary operator, including `and` and `or`.
#[derive(Clone, Copy, PartialEq)]
enum Infix {
    Or,
    And,
    Operator(Operator),
}

impl<'a> Parser<'a> {
    /// Parses an expression, or a tuple of comma-separated expressions.
    pub(super) fn tuple(&mut self) -> Read<Expression> {
        let at = self.at();
        let first = self.expression()?;
        if !self.is(",") {
            return Ok(first);
        }
        let mut all = vec![first];
        while self.take(",") && !self.is(")") && !self.is("=") && self.token() != Token::End {
            all.push(self.expression()?);
        }
        self.node(at, Kind::Collection(Collection::Tuple), all)
    }

    pub(super) fn expression(&mut self) -> Read<Expression> {
        self.nested(|parser| {
            let value = parser.binary(1)?;
            if !parser.take("if") {
                return Ok(value);
            }
            let condition = parser.binary(1)?;
            let at = parser.at();
            parser.expect("else", || {
                mistake!(
                    at,
                    "An `if` within a line needs an `else`: `a if condition else b`.",
                    "写在一行之内的 `if` 需要 `else`：`a if condition else b`。"
                )
            })?;
            let other = parser.expression()?;
            parser.node(value.at, Kind::Choice, vec![condition, value, other])
        })
    }

    /// Peeks at the next binary operator. Returns it with its precedence and its length in tokens.
    fn infix(&self) -> Option<(Infix, u8, usize)> {
        let follows = |word| {
            self.tokens.get(self.next + 1).is_some_and(|(token, _)| *token == Token::Word(word))
        };
        let compare = |operator| (Infix::Operator(operator), COMPARISON);
        let (infix, strength, length) = match self.token() {
            Token::Word("or") => (Infix::Or, 1, 1),
            Token::Word("and") => (Infix::And, 2, 1),
            Token::Word("not") if follows("in") => {
                let (infix, strength) = compare(Operator::NotIn);
                (infix, strength, 2)
            }
            Token::Word("is") => {
                let is_not = follows("not");
                let operator = if is_not { Operator::Unequal } else { Operator::Equal };
                let (infix, strength) = compare(operator);
                (infix, strength, 1 + usize::from(is_not))
            }
            Token::Word(text) | Token::Sign(text) => {
                let (_, operator, strength) =
                    Operator::ALL.iter().find(|(sign, ..)| *sign == text)?;
                (Infix::Operator(*operator), *strength, 1)
            }
            _ => return None,
        };
        Some((infix, strength, length))
    }

    /// Parses an expression whose operators have at least `min_precedence` (precedence climbing).
    fn binary(&mut self, least: u8) -> Read<Expression> {
        let at = self.at();
        let mut left = if least < COMPARISON && self.take("not") {
            let inner = self.nested(|parser| parser.binary(COMPARISON - 1))?;
            self.node(at, Kind::Not, vec![inner])?
        } else {
            self.unary()?
        };
        while let Some((infix, strength, length)) = self.infix() {
            if strength < least {
                break;
            }
            if strength == COMPARISON {
                left = self.comparisons(left)?;
                continue;
            }
            self.next += length;
            let right = self.binary(strength + 1)?;
            let kind = match infix {
                Infix::Or => {
                    refuse_half(&left, &right)?;
                    Kind::Or
                }
                Infix::And => Kind::And,
                Infix::Operator(operator) => Kind::Operation(operator),
            };
            left = self.node(left.at, kind, vec![left, right])?;
        }
        Ok(left)
    }

    /// Parses `a < b`, or a chain `a < b <= c`.
    fn comparisons(&mut self, left: Expression) -> Read<Expression> {
        let (at, mut operators, mut parts) = (left.at, Vec::new(), vec![left]);
        while let Some((Infix::Operator(operator), COMPARISON, length)) = self.infix() {
            self.next += length;
            operators.push(operator);
            parts.push(self.binary(COMPARISON + 1)?);
        }
        if let ([operator], [left, right]) = (&operators[..], &parts[..]) {
            self.note_threshold(left, *operator, right);
            return self.node(at, Kind::Operation(*operator), parts);
        }
        self.node(at, Kind::Comparisons(operators), parts)
    }

    /// Records a comparison such as `len(votes) >= majority` as a quorum threshold.
    fn note_threshold(&mut self, left: &Expression, operator: Operator, right: &Expression) {
        use Operator::{Equal, Less, LessOrEqual, More, MoreOrEqual, Unequal};
        let first = left.parts.first().map(|part| &part.kind);
        let (Kind::Builtin(Builtin::Len), Some(Kind::Own(variable))) = (&left.kind, first) else {
            return;
        };
        let compares =
            matches!(operator, Equal | Unequal | Less | LessOrEqual | More | MoreOrEqual);
        let is_known = self.found.thresholds.iter().any(|known| known.variable == *variable);
        if compares && !is_known && is_lasting(right) {
            let exceeds = matches!(operator, More | LessOrEqual);
            self.found.thresholds.push(Threshold {
                variable: *variable,
                need: right.clone(),
                exceeds,
            });
        }
    }

    fn unary(&mut self) -> Read<Expression> {
        let at = self.at();
        if !self.take("-") {
            let value = self.atom()?;
            return self.postfix(value);
        }
        let value = self.nested(Self::unary)?;
        if let Kind::Constant(Value::Int(number)) = value.kind {
            return Ok(Expression::constant(at, Value::Int(-number)));
        }
        self.node(at, Kind::Negative, vec![value])
    }

    /// Parses the suffixes of a value: `[key]`, `[from:to]`, `.name`, `.name(...)`.
    fn postfix(&mut self, mut value: Expression) -> Read<Expression> {
        loop {
            let at = self.at();
            if self.take("[") {
                value = self.item(value, at)?;
            } else if self.take(".") {
                value = self.member(value)?;
            } else {
                return Ok(value);
            }
        }
    }

    fn item(&mut self, value: Expression, at: Spot) -> Read<Expression> {
        let from = if self.is(":") { None } else { Some(self.tuple()?) };
        let is_slice = self.take(":");
        let to = if is_slice && !self.is("]") { Some(self.expression()?) } else { None };
        let end = self.at();
        self.expect("]", || {
            mistake!(
                end,
                "Here a `]` is missing. A part of a list is written `log[2:5]`.",
                "这里缺少 `]`。列表的一段写作 `log[2:5]`。"
            )
        })?;
        let bound = |bound: Option<Expression>| {
            bound.unwrap_or_else(|| Expression::constant(at, Value::None))
        };
        if is_slice {
            return self.node(at, Kind::Slice, vec![value, bound(from), bound(to)]);
        }
        self.node(at, Kind::Item, vec![value, bound(from)])
    }

    /// Parses a method call `votes.add(sender)`, or an attribute `p.leader` in a property.
    fn member(&mut self, value: Expression) -> Read<Expression> {
        let at = self.at();
        let name =
            self.name("what is to be done, as in `.append(x)`", "要做什么，例如 `.append(x)`")?;
        if !self.take("(") {
            self.note(at, Used::Attribute(name.to_owned()));
            let key = Expression::constant(at, Value::text(name));
            return self.node(at, Kind::Item, vec![value, key]);
        }
        let mut parts = self.several(")")?;
        let method = choose(Method::ALL, name, parts.len(), at)?;
        if let (true, Some((Kind::Own(variable), _))) = (method.changes(), value.place()) {
            self.change(*variable, at)?;
        }
        parts.insert(0, value);
        if matches!(method, Method::Add | Method::Append) {
            self.note_answer(&parts[0], &parts[1], at);
        }
        self.node(at, Kind::Method(method), parts)
    }

    /// Records `votes.add(sender)` and `votes[sender] = ...` as collecting replies.
    pub(super) fn note_answer(&mut self, to: &Expression, who: &Expression, at: Spot) {
        let is_sender = matches!(who.kind, Kind::Local(place) if self.locals[usize::from(place)].name == "sender");
        if let (true, Some((Kind::Own(variable), _))) = (is_sender, to.place()) {
            self.note(at, Used::Answer(*variable));
        }
    }

    fn atom(&mut self) -> Read<Expression> {
        let (at, token) = (self.at(), self.token());
        let missing = || mistake!(at, "Here a value is missing.", "这里缺少一个值。");
        if matches!(token, Token::End | Token::Indent | Token::Dedent) {
            return Err(missing());
        }
        self.next += 1;
        match token {
            Token::Number(number) => Ok(Expression::constant(at, Value::Int(number))),
            Token::Text(text) => Ok(Expression::constant(at, Value::text(text))),
            Token::Template(text) => self.template(text, at),
            Token::Word("None") => Ok(Expression::constant(at, Value::None)),
            Token::Word(word @ ("True" | "False")) => {
                Ok(Expression::constant(at, Value::Bool(word == "True")))
            }
            Token::Word(word) if is_reserved(word) && word != "lambda" => Err(missing()),
            Token::Word(word) if self.take("(") => self.call(word, at),
            Token::Word(word) => self.named(word, at),
            Token::Sign("(") => self.parentheses(at),
            Token::Sign("[") => {
                let parts = self.several("]")?;
                self.collect(at, Collection::List, parts)
            }
            Token::Sign("{") => self.braces(at),
            _ => Err(missing()),
        }
    }

    fn parentheses(&mut self, at: Spot) -> Read<Expression> {
        if self.take(")") {
            return self.node(at, Kind::Collection(Collection::Tuple), Vec::new());
        }
        let inner = self.tuple()?;
        let end = self.at();
        self.expect(")", || mistake!(end, "Here a `)` is missing.", "这里缺少 `)`。"))?;
        Ok(inner)
    }

    /// Parses a set or dict literal. The entries of a dict are pairs.
    fn braces(&mut self, at: Spot) -> Read<Expression> {
        let mut parts = Vec::new();
        let mut kinds = Vec::new();
        while !self.take("}") {
            let (part, is_entry) = self.element(true)?;
            if kinds.first().is_some_and(|first| *first != is_entry) {
                return Err(mistake!(
                    part.at,
                    "A dict has entries `key: value`, a set has single values. This mixes both.",
                    "字典的每一项是 `key: value`，集合的每一项是单个值。这里把两者混在一起了。"
                ));
            }
            parts.push(part);
            kinds.push(is_entry);
            self.comma("}")?;
        }
        let is_dict = kinds.first() != Some(&false);
        self.collect(at, if is_dict { Collection::Dict } else { Collection::Set }, parts)
    }

    /// Builds a collection from `parts`, which may be a single comprehension.
    fn collect(
        &mut self,
        at: Spot,
        kind: Collection,
        mut parts: Vec<Expression>,
    ) -> Read<Expression> {
        if let [Expression { kind: Kind::Comprehension(of), .. }] = &mut parts[..] {
            *of = kind;
            return Ok(parts.remove(0));
        }
        self.node(at, Kind::Collection(kind), parts)
    }

    /// Parses comma-separated values up to the closing bracket `close`.
    fn several(&mut self, close: &str) -> Read<Vec<Expression>> {
        let mut all = Vec::new();
        while !self.take(close) {
            let after = self.tokens.get(self.next + 1).map(|(token, _)| *token);
            if let (Token::Word(_), Some(Token::Sign("="))) = (self.token(), after) {
                return Err(mistake!(
                    self.at(),
                    "Arguments have no names here: give them in their order. To compare, write `==`.",
                    "这里的参数不写名字，按顺序给出即可。要比较是否相等，请写 `==`。"
                ));
            }
            all.push(self.element(false)?.0);
            self.comma(close)?;
        }
        Ok(all)
    }

    fn comma(&mut self, close: &str) -> Read<()> {
        let at = self.at();
        if self.is(close) || self.take(",") {
            return Ok(());
        }
        Err(mistake!(at, "Here a comma or a `{close}` is missing.", "这里缺少逗号或 `{close}`。"))
    }

    /// Parses a value, a dict entry or a comprehension. The flag is true for a dict entry.
    fn element(&mut self, is_braced: bool) -> Read<(Expression, bool)> {
        let Some(place) = self.find_for() else { return self.entry(is_braced) };
        let (at, start, known) = (self.at(), self.next, self.locals.len());
        // Parse the element last, once its variables are in scope.
        self.next = place + 1;
        let variables = self.loop_variables(true)?;
        let items = self.nested(|parser| parser.binary(1))?;
        let condition = if self.take("if") {
            self.nested(|parser| parser.binary(1))?
        } else {
            Expression::constant(at, Value::Bool(true))
        };
        if self.is("for") {
            return Err(mistake!(
                self.at(),
                "One `for` is enough within brackets. Write a loop.",
                "括号里只能有一个 `for`。请改用循环。"
            ));
        }
        let end = std::mem::replace(&mut self.next, start);
        let (element, is_entry) = self.entry(is_braced)?;
        if self.next != place {
            return Err(mistake!(
                self.at(),
                "Before `for` stands one value, as in `[x + 1 for x in items]`.",
                "`for` 前面是一个值，例如 `[x + 1 for x in items]`。"
            ));
        }
        self.next = end;
        self.locals[known..].iter_mut().for_each(|local| local.name.clear());
        let parts = vec![element, variables, items, condition];
        Ok((self.node(at, Kind::Comprehension(Collection::List), parts)?, is_entry))
    }

    /// Returns the index of the `for` token if a comprehension starts here.
    fn find_for(&self) -> Option<usize> {
        let mut depth = 0;
        let rest = self.tokens[self.next.min(self.tokens.len())..].iter();
        let place = rest.map(|(token, _)| *token).position(|token| {
            depth += turn(token);
            let ends = matches!(token, Token::Sign(",") | Token::Word("for"));
            depth < 0 || depth == 0 && ends || token == Token::End
        });
        let place = self.next + place?;
        Some(place).filter(|place| self.tokens[*place].0 == Token::Word("for"))
    }

    fn entry(&mut self, is_braced: bool) -> Read<(Expression, bool)> {
        let at = self.at();
        let key = self.expression()?;
        if !is_braced || !self.take(":") {
            return Ok((key, false));
        }
        let value = self.expression()?;
        Ok((self.node(at, Kind::Collection(Collection::Tuple), vec![key, value])?, true))
    }

    /// Parses a loop's variables and its `in`. A comprehension (`is_inner`) always declares new
    /// variables.
    pub(super) fn loop_variables(&mut self, is_inner: bool) -> Read<Expression> {
        let at = self.at();
        let has_bracket = self.take("(");
        let mut all = Vec::new();
        while all.is_empty() || self.take(",") {
            let at = self.at();
            let name = self.name(
                "the name of a variable, as in `for x in items`,",
                "变量名，例如 `for x in items`",
            )?;
            let known = self.locals.iter().position(|local| local.name == name);
            let place = match known.filter(|_| !is_inner) {
                Some(place) => place,
                None => self.local(name, at)?,
            };
            all.push(self.node(at, Kind::Local(place as u16), Vec::new())?);
        }
        let end = self.at();
        let is_closed = !has_bracket || self.take(")");
        if !is_closed || !self.take("in") {
            return Err(mistake!(
                end,
                "A loop reads `for x in items`.",
                "循环写作 `for x in items`。"
            ));
        }
        if all.len() == 1 {
            return Ok(all.remove(0));
        }
        self.node(at, Kind::Collection(Collection::Tuple), all)
    }

    /// Declares a local variable and returns its index.
    fn local(&mut self, name: &str, at: Spot) -> Read<usize> {
        if self.locals.len() == MOST_LOCALS {
            return Err(mistake!(
                at,
                "This function has too many variables. Make several functions of it.",
                "这个函数的变量太多了。请把它拆成几个函数。"
            ));
        }
        self.locals.push(Local { name: name.to_owned(), at, is_read: self.next > self.equals });
        Ok(self.locals.len() - 1)
    }

    /// Parses an f-string into literal pieces and embedded expressions.
    fn template(&mut self, text: &'a str, at: Spot) -> Read<Expression> {
        let (mut pieces, mut rest) = (Vec::new(), text);
        while let Some((before, after)) = rest.split_once('{') {
            let Some((inner, end)) = after.split_once('}') else {
                return Err(mistake!(
                    at,
                    "In this text a `{{` is never closed.",
                    "这段字符串里有一个 `{{` 没有闭合。"
                ));
            };
            let column = text[..text.len() - after.len()].chars().count();
            pieces.push(Expression::constant(at, Value::text(before)));
            pieces.push(self.inserted(inner, at.right(2 + column))?);
            rest = end;
        }
        pieces.push(Expression::constant(at, Value::text(rest)));
        self.node(at, Kind::Text, pieces)
    }

    /// Parses an expression between the braces of an f-string.
    fn inserted(&mut self, text: &'a str, at: Spot) -> Read<Expression> {
        let tokens = fragment(text, at)?;
        let outer = std::mem::replace(&mut self.tokens, tokens);
        let (next, equals) = (std::mem::take(&mut self.next), std::mem::take(&mut self.equals));
        let value = self.nested(Self::whole);
        (self.tokens, self.next, self.equals) = (outer, next, equals);
        value
    }

    fn whole(&mut self) -> Read<Expression> {
        let value = self.tuple()?;
        self.end().map(|()| value)
    }

    /// Resolves a name to a variable. On the left of `=`, an unknown name declares a local.
    fn named(&mut self, name: &str, at: Spot) -> Read<Expression> {
        if let Some(place) = self.locals.iter().rposition(|local| local.name == name) {
            self.locals[place].is_read |= self.next > self.equals;
            return self.node(at, Kind::Local(place as u16), Vec::new());
        }
        if let Some(&place) = self.variables.get(name) {
            self.note(at, Used::Read(place as u16));
            return self.node(at, Kind::Own(place as u16), Vec::new());
        }
        if self.next <= self.equals && !self.is("[") && !self.is(".") {
            let place = self.local(name, at)?;
            return self.node(at, Kind::Local(place as u16), Vec::new());
        }
        if self.doubtful.contains(name) {
            return Ok(Expression::constant(at, Value::None));
        }
        Err(self.unknown(name, at))
    }

    fn unknown(&self, name: &str, at: Spot) -> Mistake {
        if let Some(why) = advice(&NAMES, name).or_else(|| advice(&FOREIGN, name)) {
            return mistake!(at, "{why}", "{why}", why = why);
        }
        if self.functions.contains_key(name)
            || Builtin::ALL.iter().any(|(known, ..)| *known == name)
        {
            return mistake!(
                at,
                "To call `{name}`, put brackets after it: `{name}()`.",
                "要调用 `{name}`，请在后面加括号：`{name}()`。"
            );
        }
        let locals = self.locals.iter().map(|local| local.name.as_str());
        let words = RESERVED.into_iter().filter(|word| word.len() > 3);
        let known = locals.chain(self.variables.keys().copied()).chain(words);
        if let Some(other) = similar(name, known) {
            let hint = Hint(Some(other));
            return mistake!(
                at,
                "There is no `{name}`.{hint}",
                "没有 `{name}`。{hint}",
                hint = hint
            );
        }
        mistake!(
            at,
            "`{name}` has no value yet. If it is to last, say at the top what it begins with: `{name} = 0`.",
            "`{name}` 还没有值。如果要长期保存它，请在最上面写明初始值：`{name} = 0`。"
        )
    }

    fn call(&mut self, name: &str, at: Spot) -> Read<Expression> {
        if let Some(&place) = self.functions.get(name) {
            let parts = self.several(")")?;
            self.note(at, Used::Call(place, parts.len()));
            return self.node(at, Kind::Call(place as u16), parts);
        }
        if name == "send" {
            return self.send(at);
        }
        if self.doubtful.contains(name) {
            self.several(")")?;
            return Ok(Expression::constant(at, Value::None));
        }
        if !Builtin::ALL.iter().any(|(known, ..)| *known == name) {
            let functions: Vec<&str> = self.functions.keys().copied().collect();
            return Err(no_function(name, at, &functions));
        }
        let parts = self.several(")")?;
        let builtin = choose(Builtin::ALL, name, parts.len(), at)?;
        match (builtin, parts.first().map(|part| &part.kind)) {
            (
                Builtin::SetTimer | Builtin::CancelTimer,
                Some(Kind::Constant(Value::Text(timer))),
            ) => {
                self.note(at, Used::Timer(timer.clone()));
            }
            (Builtin::SetTimer | Builtin::CancelTimer, _) => {
                return Err(mistake!(
                    at,
                    "A timer has a name, in quotes: `set_timer(\"retry\", 100)`.",
                    "定时器要有带引号的名字：`set_timer(\"retry\", 100)`。"
                ));
            }
            (Builtin::Choice | Builtin::Decide | Builtin::Deliver | Builtin::Stamp, _) => {
                self.note(at, Used::Builtin(builtin))
            }
            _ => {}
        }
        self.node(at, Kind::Builtin(builtin), parts)
    }

    /// `send(to, "kind", fields...)`
    fn send(&mut self, at: Spot) -> Read<Expression> {
        let mut parts = self.several(")")?;
        let Some(Kind::Constant(Value::Text(kind))) = parts.get(1).map(|part| &part.kind) else {
            return Err(mistake!(
                at,
                "This reads `send(to, \"kind\", fields)`: to whom, which kind of message, and what is in it.",
                "写法是 `send(to, \"kind\", fields)`：发给谁、哪种消息、包含什么内容。"
            ));
        };
        let kind: Arc<str> = kind.clone();
        parts.remove(1);
        self.note(at, Used::Message(kind.clone(), parts.len() - 1));
        self.node(at, Kind::Send(kind), parts)
    }
}

/// Rejects `x == 1 or 2`, which is always true.
fn refuse_half(left: &Expression, right: &Expression) -> Read<()> {
    let compares = matches!(left.kind, Kind::Operation(Operator::Equal));
    let (true, Kind::Constant(value @ (Value::Int(_) | Value::Text(_)))) = (compares, &right.kind)
    else {
        return Ok(());
    };
    let value = value.brief();
    Err(mistake!(
        right.at,
        "To compare with several values, write `x in [1, 2]`: {value} by itself is always true.",
        "要和多个值比较，请写 `x in [1, 2]`：单独的 {value} 总是成立的。"
    ))
}

/// Returns the error for an unknown function or method.
fn no_function(name: &str, at: Spot, known: &[&str]) -> Mistake {
    if let Some(why) = advice(&NAMES, name).or_else(|| advice(&FOREIGN, name)) {
        return mistake!(at, "{why}", "{why}", why = why);
    }
    let builtins = Builtin::ALL.iter().map(|(known, ..)| *known).chain(["send"]);
    let methods = Method::ALL.iter().map(|(known, ..)| *known);
    let hint = Hint(similar(name, known.iter().copied().chain(builtins).chain(methods)));
    mistake!(at, "There is no `{name}(...)`.{hint}", "没有 `{name}(...)`。{hint}", hint = hint)
}

/// Looks up a built-in function or method by name, and checks its argument count.
fn choose<T: Copy>(
    known: &[(&str, T, usize, usize)],
    name: &str,
    given: usize,
    at: Spot,
) -> Read<T> {
    let Some((_, found, least, most)) = known.iter().find(|(known, ..)| *known == name) else {
        return Err(no_function(name, at, &[]));
    };
    if (*least..=*most).contains(&given) {
        return Ok(*found);
    }
    let (or, chinese) = match most - least {
        0 => (String::new(), String::new()),
        _ => (format!(" to {most}"), format!(" 到 {most}")),
    };
    Err(mistake!(
        at,
        "`{name}` takes {least}{or} of these, and here it gets {given}.",
        "`{name}` 需要 {least}{chinese} 个值，这里给了 {given} 个。"
    ))
}

/// True if the expression uses only constants, process variables, operators and `len`, and so can
/// be evaluated outside its function.
fn is_lasting(it: &Expression) -> bool {
    let is_plain = matches!(
        it.kind,
        Kind::Constant(_) | Kind::Own(_) | Kind::Operation(_) | Kind::Builtin(Builtin::Len)
    );
    is_plain && it.parts.iter().all(is_lasting)
}
