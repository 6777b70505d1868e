//! Parses blocks and statements.

use super::hints::{FOREIGN, advice};
use super::{GIVEN, Parser, Read, Used};
use crate::mistake::{Mistake, Spot, mistake};
use crate::token::Token;
use crate::tree::{Action, Block, Collection, Expression, Kind, Method, Operator, Statement};
use crate::value::Value;

/// The augmented assignment operators.
const UPDATES: [(&str, Operator); 6] = [
    ("+=", Operator::Plus),
    ("-=", Operator::Minus),
    ("*=", Operator::Times),
    ("//=", Operator::Divide),
    ("%=", Operator::Remainder),
    ("|=", Operator::Union),
];

impl<'a> Parser<'a> {
    /// Parses a block's header up to its colon. Returns `None` after an error.
    pub(super) fn head<T>(
        &mut self,
        word: &str,
        read: impl FnOnce(&mut Self) -> Read<T>,
    ) -> Option<T> {
        let start = self.next;
        let head = read(self).and_then(|head| self.colon(word).map(|()| head));
        head.map_err(|why| self.give_up(start, why)).ok()
    }

    fn colon(&mut self, word: &str) -> Read<()> {
        if self.is("=") {
            return self.end();
        }
        let at = self.at();
        self.expect(":", || {
            mistake!(
                at,
                "A line that begins with `{word}` ends with a colon.",
                "以 `{word}` 开头的行要以冒号 `:` 结尾。"
            )
        })
    }

    /// Parses the block after a header: a statement on the same line, or an indented block.
    pub(super) fn block(&mut self, word: &str, head: Spot, is_head_right: bool) -> Block {
        if self.token() != Token::End {
            return self.line(Self::simple).into_iter().collect();
        }
        self.next += 1;
        if self.token() == Token::Indent {
            return self.body();
        }
        if is_head_right {
            self.refuse_flat(word, head.line);
        }
        Block::new()
    }

    /// Reports an unindented block, and parses the lines that probably belong to it.
    fn refuse_flat(&mut self, word: &str, line: u32) {
        self.found.mistakes.push(mistake!(
            self.at(),
            "What belongs to the `{word}` in line {line} has to be indented: put four spaces before it. Where nothing is to be done, write `pass`.",
            "属于第 {line} 行 `{word}` 的内容要缩进：在前面加四个空格。如果什么都不做，就写 `pass`。"
        ));
        self.is_flat = word == "def";
        if !self.is_flat && self.has_flat_else() {
            // After too many errors, the parser reaches the end before the `else`.
            while !self.is("elif") && !self.is("else") && !self.is_over() {
                self.line(Self::statement);
            }
        }
    }

    /// True if an `else` follows at the same indentation, so that the lines before it were meant as
    /// a block.
    fn has_flat_else(&self) -> bool {
        let (mut depth, mut is_first) = (0, true);
        for (token, _) in self.tokens.iter().skip(self.next) {
            match token {
                Token::Indent => depth += 1,
                Token::Dedent if depth == 0 => return false,
                Token::Dedent => depth -= 1,
                Token::Word("elif" | "else") if depth == 0 && is_first => return true,
                _ => {}
            }
            is_first = matches!(token, Token::End | Token::Indent | Token::Dedent);
        }
        false
    }

    /// Parses an indented block.
    pub(super) fn body(&mut self) -> Block {
        self.next += 1;
        let mut all = Block::new();
        let nested = self.nested(|parser| {
            while !parser.is_over() && parser.token() != Token::Dedent {
                all.extend(parser.line(Self::statement));
            }
            Ok(())
        });
        if let Err(why) = nested {
            self.found.mistakes.push(why);
            self.next = self.tokens.len();
        }
        self.next += 1;
        all
    }

    /// Parses the block under a line with an error, only to report further errors.
    pub(super) fn skip_body(&mut self) {
        self.next += 1;
        if self.token() == Token::Indent {
            self.body();
        }
    }

    /// Parses one line. Returns `None` after an error.
    fn line(&mut self, read: impl FnOnce(&mut Self) -> Read<Statement>) -> Option<Statement> {
        let start = self.next;
        match read(self) {
            Ok(statement) => Some(statement),
            Err(why) => {
                self.give_up(start, why);
                self.skip_body();
                None
            }
        }
    }

    fn statement(&mut self) -> Read<Statement> {
        let at = self.at();
        let kind = match self.token() {
            Token::Indent => {
                self.found.mistakes.push(mistake!(
                    at,
                    "This line is indented further than the one above it, which begins no block.",
                    "这一行比上一行缩进得更深，但上一行并没有开始代码块。"
                ));
                self.body();
                Action::Pass
            }
            Token::Word("if") => self.branches(),
            Token::Word("for") => self.iteration(at),
            _ => return self.simple(),
        };
        Ok(Statement { at, kind })
    }

    /// Parses an `if` with its `elif` and `else` branches.
    fn branches(&mut self) -> Action {
        let (mut branches, mut word) = (Vec::new(), "if");
        while self.is(word) {
            let at = self.at();
            self.next += 1;
            let condition = self.head(word, Self::expression);
            let block = self.block(word, at, condition.is_some());
            branches.extend(condition.map(|condition| (condition, block)));
            word = "elif";
        }
        let at = self.at();
        let mut otherwise = Block::new();
        if self.take("else") {
            let head = self.head("else", Self::no_condition);
            otherwise = self.block("else", at, head.is_some());
        }
        Action::If(branches, otherwise)
    }

    fn no_condition(&mut self) -> Read<()> {
        if !self.is("if") {
            return Ok(());
        }
        Err(mistake!(
            self.at(),
            "In Python `else if` is one word: `elif`.",
            "在 Python 中，`else if` 要写成一个词：`elif`。"
        ))
    }

    fn iteration(&mut self, at: Spot) -> Action {
        self.next += 1;
        let head = self.head("for", |parser| {
            let variables = parser.loop_variables(false)?;
            Ok((variables, parser.tuple()?))
        });
        let body = self.block("for", at, head.is_some());
        head.map_or(Action::Pass, |(variables, items)| Action::For(variables, items, body))
    }

    /// Parses a simple statement, up to the end of its line.
    fn simple(&mut self) -> Read<Statement> {
        let at = self.at();
        self.refuse_python(at)?;
        let kind = match self.token() {
            Token::Word("pass") => {
                self.next += 1;
                Action::Pass
            }
            Token::Word("return") => {
                self.next += 1;
                let is_bare = self.token() == Token::End;
                let nothing = Expression::constant(at, Value::None);
                Action::Return(if is_bare { nothing } else { self.tuple()? })
            }
            Token::Word("assert") => {
                self.next += 1;
                let condition = self.expression()?;
                let text = if self.take(",") { Some(self.expression()?) } else { None };
                Action::Assert(condition, text)
            }
            _ => self.assignment()?,
        };
        self.end()?;
        Ok(Statement { at, kind })
    }

    /// Parses an assignment, an augmented assignment or an expression statement.
    fn assignment(&mut self) -> Read<Action> {
        let start = self.next;
        if let Some(equals) = self.find_equals() {
            // Parse the right side first, so that `count = count + 1` requires an existing `count`.
            self.next = equals + 1;
            self.refuse_second_equals()?;
            let value = self.tuple()?;
            self.refuse_changed_in_place(&value)?;
            let end = std::mem::replace(&mut self.next, start);
            self.equals = equals;
            let place = self.tuple();
            self.equals = 0;
            let place = place?;
            if self.next != equals {
                return Err(self.no_place());
            }
            self.next = end;
            self.check_place(&place)?;
            return Ok(Action::Assign(place, value));
        }
        let place = self.tuple()?;
        let Some((_, operator)) = UPDATES.iter().find(|(sign, _)| self.is(sign)) else {
            return self.check_effect(&place).map(|()| Action::Evaluate(place));
        };
        self.next += 1;
        self.check_place(&place)?;
        Ok(Action::Update(place, *operator, self.tuple()?))
    }

    /// Rejects an expression statement without effect, such as `count + 1`.
    fn check_effect(&self, value: &Expression) -> Read<()> {
        let at = value.at;
        match value.kind {
            _ if self.token() != Token::End => Ok(()),
            Kind::Call(_) | Kind::Builtin(_) | Kind::Method(_) | Kind::Send(_) | Kind::Choice => {
                Ok(())
            }
            // A placeholder for the call of a function whose definition had an error.
            Kind::Constant(Value::None) => Ok(()),
            Kind::Operation(Operator::Equal) => Err(mistake!(
                at,
                "`==` compares. To give a variable a value, write `=`.",
                "`==` 用来比较。要给变量赋值，请写 `=`。"
            )),
            _ => Err(mistake!(
                at,
                "Nothing comes of this line. To keep the value, give it a name: `x = ...`.",
                "这一行没有任何作用。要保留这个值，请给它一个名字：`x = ...`。"
            )),
        }
    }

    fn no_place(&self) -> Mistake {
        let at = self.at();
        if self.is(":") {
            return mistake!(
                at,
                "Variables have no types here: write `count = 0`.",
                "这里的变量不写类型：直接写 `count = 0`。"
            );
        }
        mistake!(
            at,
            "On the left of `=` stands a variable, or a part of one.",
            "`=` 左边只能是变量，或者变量的一部分。"
        )
    }

    fn refuse_second_equals(&self) -> Read<()> {
        let Some(second) = self.find_equals() else { return Ok(()) };
        Err(mistake!(
            self.tokens[second].1,
            "One line has one `=`. To compare, write `==`.",
            "一行只写一个 `=`。要比较是否相等，请写 `==`。"
        ))
    }

    /// Returns the index of this line's `=` token outside brackets.
    fn find_equals(&self) -> Option<usize> {
        let mut depth = 0;
        let rest = self.tokens[self.next.min(self.tokens.len())..].iter();
        let place = rest.map(|(token, _)| *token).position(|token| {
            depth += super::expression::turn(token);
            depth == 0 && token == Token::Sign("=") || token == Token::End
        });
        place.map(|place| self.next + place).filter(|place| self.tokens[*place].0 != Token::End)
    }

    /// Rejects `heard = heard.add(p)`, which would set `heard` to None.
    fn refuse_changed_in_place(&self, value: &Expression) -> Read<()> {
        if !matches!(
            value.kind,
            Kind::Method(Method::Append | Method::Add | Method::Remove | Method::Discard)
        ) {
            return Ok(());
        }
        Err(mistake!(
            value.at,
            "This changes a list or set in its place and gives nothing back. Leave out what stands before it, and the `=`.",
            "它直接修改列表或集合，没有返回值。请去掉前面的变量名和 `=`。"
        ))
    }

    /// Checks that `target` can be assigned to, and records which process variables it writes.
    fn check_place(&mut self, place: &Expression) -> Read<()> {
        if let Kind::Collection(Collection::Tuple) = place.kind {
            return place.parts.iter().try_for_each(|part| self.check_place(part));
        }
        if let Kind::Item = place.kind {
            self.note_answer(&place.parts[0], &place.parts[1], place.at);
        }
        match place.place() {
            Some((Kind::Own(variable), _)) => self.change(*variable, place.at),
            Some(_) => Ok(()),
            None if matches!(place.kind, Kind::Slice) => Err(mistake!(
                place.at,
                "A part of a list cannot be replaced at once. Put it together anew: `log = log[:2] + entries`.",
                "不能一次替换列表的一段。请重新拼接：`log = log[:2] + entries`。"
            )),
            // A placeholder for a name from a line with an error.
            None if !self.doubtful.is_empty() => Ok(()),
            None => Err(mistake!(
                place.at,
                "On the left of `=` stands a variable, or a part of one.",
                "`=` 左边只能是变量，或者变量的一部分。"
            )),
        }
    }

    /// Records a write to a process variable. Predefined variables are read-only.
    pub(super) fn change(&mut self, variable: u16, at: Spot) -> Read<()> {
        let place = usize::from(variable);
        match GIVEN.get(place).copied() {
            None => {}
            Some(name @ ("decided" | "proposed")) => {
                let verb = if name == "decided" { "decide" } else { "propose" };
                return Err(mistake!(
                    at,
                    "`{name}` changes by itself when you call `{verb}(value)`.",
                    "调用 `{verb}(value)` 后，`{name}` 会自动改变。"
                ));
            }
            Some(name) => {
                return Err(mistake!(
                    at,
                    "`{name}` is given and stays as it is. Take another name.",
                    "`{name}` 是系统给出的，不能修改。请换一个名字。"
                ));
            }
        }
        self.note(at, Used::Change(variable));
        Ok(())
    }

    /// Consumes the end of a line.
    pub(super) fn end(&mut self) -> Read<()> {
        let at = self.at();
        Err(match self.token() {
            Token::End => {
                self.next += 1;
                return Ok(());
            }
            Token::Sign("=") => mistake!(
                at,
                "`=` gives a variable a value. To compare, write `==`.",
                "`=` 是给变量赋值。要比较是否相等，请写 `==`。"
            ),
            Token::Sign(":") => mistake!(
                at,
                "No block begins here, so that the colon has to go.",
                "这里不开始代码块，请去掉冒号。"
            ),
            _ => mistake!(
                at,
                "The line should end here. One line does one thing.",
                "这一行应该在这里结束。一行只做一件事。"
            ),
        })
    }

    /// Rejects a Python statement that this language does not support.
    pub(super) fn refuse_python(&self, at: Spot) -> Read<()> {
        let Token::Word(word) = self.token() else { return Ok(()) };
        // The word may still name a variable, unless Python reserves it.
        let is_variable = self.tokens.get(self.next + 1).is_some_and(|(token, _)| {
            matches!(token, Token::Sign("=" | ":" | "+=" | "-=" | "." | "["))
        });
        match advice(&FOREIGN, word) {
            Some(why) if !is_variable || super::hints::is_reserved(word) => {
                Err(mistake!(at, "{why}", "{why}", why = why))
            }
            _ => Ok(()),
        }
    }
}
