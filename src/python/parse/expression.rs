//! Parses operators, subscripts and atoms.

use super::fraction::is_fraction;
use super::hints::is_reserved;
use super::{ParseResult, Parser, Threshold, ends_statement};
use crate::ast::{COMPARISON_PRECEDENCE, Collection, Expression, ExpressionKind, Operator};
use crate::diagnostic::{SourceLocation, diagnostic};
use crate::lexer::Token;
use crate::library::Builtin;
use crate::value::Value;

/// A binary operator, including `and` and `or`.
#[derive(Clone, Copy, PartialEq)]
enum Infix {
    Or,
    And,
    /// `/`
    Fraction,
    Operator(Operator),
}

impl<'a> Parser<'a> {
    /// Parses an expression, or a tuple of comma-separated expressions.
    pub(super) fn tuple(&mut self) -> ParseResult<Expression> {
        let at = self.at();
        let first = self.starred_or_expression()?;
        if !self.is(",") {
            return self.reject_starred(first);
        }
        let mut all = vec![first];
        while self.take(",") {
            let is_closed = matches!(self.token(), Token::Symbol(")" | "]" | "=" | ":"));
            if is_closed || ends_statement(self.token()) {
                break;
            }
            all.push(self.starred_or_expression()?);
        }
        self.node(at, ExpressionKind::Collection(Collection::Tuple), all)
    }

    pub(super) fn starred_or_expression(&mut self) -> ParseResult<Expression> {
        let at = self.at();
        if !self.take("*") {
            return self.expression();
        }
        let items = self.expression()?;
        self.node(at, ExpressionKind::Starred, vec![items])
    }

    pub(super) fn reject_starred(&self, value: Expression) -> ParseResult<Expression> {
        if !value.is_starred() {
            return Ok(value);
        }
        Err(diagnostic!(
            value.at,
            "`*` unpacks only in a call or a list of values, as in `[*items]`.",
            "`*` 只能在调用或一组值里解包，例如 `[*items]`。"
        ))
    }

    pub(super) fn expression(&mut self) -> ParseResult<Expression> {
        self.nested(|parser| {
            match (parser.token(), parser.peek(1)) {
                (Token::Word("lambda"), _) => return parser.lambda(),
                (Token::Word(_), Token::Symbol(":=")) => return parser.named_value(),
                _ => {}
            }
            let value = parser.binary(1)?;
            if !parser.take("if") {
                return Ok(value);
            }
            let condition = parser.binary(1)?;
            let at = parser.at();
            parser.expect("else", || {
                diagnostic!(
                    at,
                    "A conditional expression needs an `else`: `a if condition else b`.",
                    "条件表达式需要 `else`：`a if condition else b`。"
                )
            })?;
            let other = parser.expression()?;
            parser.node(value.at, ExpressionKind::Conditional, vec![condition, value, other])
        })
    }

    /// Peeks at the next binary operator. Returns it with its precedence and its length in tokens.
    fn infix(&self) -> Option<(Infix, u8, usize)> {
        let compare = |operator, length| (Infix::Operator(operator), COMPARISON_PRECEDENCE, length);
        Some(match (self.token(), self.peek(1)) {
            (Token::Symbol("/"), _) => (Infix::Fraction, 10, 1),
            (Token::Word("or"), _) => (Infix::Or, 1, 1),
            (Token::Word("and"), _) => (Infix::And, 2, 1),
            (Token::Word("not"), Token::Word("in")) => compare(Operator::NotIn, 2),
            (Token::Word("is"), Token::Word("not")) => compare(Operator::NotEqual, 2),
            (Token::Word("is"), _) => compare(Operator::Equal, 1),
            (Token::Word(text) | Token::Symbol(text), _) => {
                let (_, operator, precedence) =
                    Operator::ALL.iter().find(|(symbol, ..)| *symbol == text)?;
                (Infix::Operator(*operator), *precedence, 1)
            }
            _ => return None,
        })
    }

    /// Parses an expression whose operators have at least `min_precedence` (precedence climbing).
    pub(super) fn binary(&mut self, min_precedence: u8) -> ParseResult<Expression> {
        let at = self.at();
        let mut left = if min_precedence < COMPARISON_PRECEDENCE && self.take("not") {
            let inner = self.nested(|parser| parser.binary(COMPARISON_PRECEDENCE - 1))?;
            self.node(at, ExpressionKind::Not, vec![inner])?
        } else {
            self.unary()?
        };
        while let Some((infix, precedence, length)) = self.infix() {
            if precedence < min_precedence {
                break;
            }
            if precedence == COMPARISON_PRECEDENCE {
                left = self.comparisons(left)?;
                continue;
            }
            let at = if infix == Infix::Fraction { self.at() } else { left.at };
            self.next += length;
            let right = self.binary(precedence + 1)?;
            let kind = match infix {
                Infix::Or => {
                    reject_or_with_constant(&left, &right)?;
                    ExpressionKind::Or
                }
                Infix::Fraction => ExpressionKind::Fraction(Operator::Divide),
                Infix::And => ExpressionKind::And,
                Infix::Operator(operator) => ExpressionKind::Operation(operator),
            };
            left = self.node(at, kind, vec![left, right])?;
        }
        Ok(left)
    }

    /// Parses `a < b`, or a chain `a < b <= c`.
    fn comparisons(&mut self, left: Expression) -> ParseResult<Expression> {
        let at = left.at;
        let mut operators = Vec::new();
        let mut parts = vec![left];
        while let Some((Infix::Operator(operator), COMPARISON_PRECEDENCE, length)) = self.infix() {
            let follows_is = self.is("is");
            self.next += length;
            operators.push(operator);
            parts.push(Expression { follows_is, ..self.binary(COMPARISON_PRECEDENCE + 1)? });
        }
        if let ([operator], [left, right]) = (&operators[..], &parts[..]) {
            self.record_threshold(left, *operator, right);
            return self.node(at, ExpressionKind::Operation(*operator), parts);
        }
        self.node(at, ExpressionKind::Comparisons(operators), parts)
    }

    /// Records a comparison such as `len(votes) >= majority` as a quorum threshold.
    fn record_threshold(&mut self, left: &Expression, operator: Operator, right: &Expression) {
        use Operator::{Greater, In, LessOrEqual, NotIn};
        let first = left.parts.first().map(|part| &part.kind);
        let (ExpressionKind::Builtin(Builtin::Len), Some(ExpressionKind::Global(variable))) =
            (&left.kind, first)
        else {
            return;
        };
        let compares = !matches!(operator, In | NotIn);
        let is_known = self.output.thresholds.iter().any(|known| known.variable == *variable);
        if compares && !is_known && is_context_free(right) {
            let exceeds = matches!(operator, Greater | LessOrEqual);
            let mut need = right.clone();
            if is_fraction(right) {
                let kind =
                    ExpressionKind::Rounding(if exceeds { Builtin::Floor } else { Builtin::Ceil });
                need = Expression { parts: vec![need], ..Expression::leaf(right.at, kind) };
            }
            self.output.thresholds.push(Threshold { variable: *variable, need, exceeds });
        }
    }

    fn unary(&mut self) -> ParseResult<Expression> {
        let at = self.at();
        let (left, operator) = match self.token() {
            Token::Symbol("-") => (0, Operator::Minus),
            Token::Symbol("+") => (0, Operator::Plus),
            Token::Symbol("~") => (-1, Operator::Minus),
            _ => return self.power(),
        };
        self.next += 1;
        let value = self.nested(Self::unary)?;
        if let (0, Operator::Minus, ExpressionKind::Constant(Value::Int(number))) =
            (left, operator, &value.kind)
        {
            return Ok(Expression::constant(at, Value::Int(-number)));
        }
        let left = Expression::constant(at, Value::Int(left));
        self.node(at, ExpressionKind::Operation(operator), vec![left, value])
    }

    fn power(&mut self) -> ParseResult<Expression> {
        let base = self.atom()?;
        let base = self.postfix(base)?;
        if !self.take("**") {
            return Ok(base);
        }
        let exponent = self.nested(Self::unary)?;
        self.node(base.at, ExpressionKind::Operation(Operator::Power), vec![base, exponent])
    }

    /// Parses the suffixes of a value: `[key]`, `[from:to]`, `.name`, `.name(...)`, `(...)`.
    fn postfix(&mut self, mut value: Expression) -> ParseResult<Expression> {
        loop {
            let at = self.at();
            let is_literal = matches!(
                value.kind,
                ExpressionKind::Constant(Value::Int(_) | Value::Text(_))
                    | ExpressionKind::Collection(_)
            );
            value = if self.take("[") {
                self.operand(|parser| parser.subscript(value, at))?
            } else if self.take(".") {
                self.member(value)?
            } else if !is_literal && self.take("(") {
                self.call_value(value)?
            } else {
                return Ok(value);
            };
        }
    }

    /// Calls `read` for code that only reads its names, even on the left of `=`.
    pub(super) fn operand<T>(&mut self, read: impl FnOnce(&mut Self) -> T) -> T {
        self.operand_depth += 1;
        let result = read(self);
        self.operand_depth -= 1;
        result
    }

    fn subscript(&mut self, value: Expression, at: SourceLocation) -> ParseResult<Expression> {
        let none = || Expression::constant(at, Value::None);
        let mut parts = vec![value, if self.is(":") { none() } else { self.tuple()? }];
        while parts.len() < 4 && self.take(":") {
            parts.push(if self.is("]") || self.is(":") { none() } else { self.expression()? });
        }
        let end = self.at();
        self.expect("]", || {
            diagnostic!(
                end,
                "Expected `]` here. A slice is written `log[2:5]`.",
                "这里缺少 `]`。切片写作 `log[2:5]`。"
            )
        })?;
        if parts.len() == 2 {
            return self.node(at, ExpressionKind::Subscript, parts);
        }
        parts.resize_with(4, none);
        self.node(at, ExpressionKind::Slice, parts)
    }

    fn atom(&mut self) -> ParseResult<Expression> {
        let at = self.at();
        let token = self.token();
        let missing = || diagnostic!(at, "Expected a value here.", "这里缺少一个值。");
        match token {
            Token::Newline | Token::Indent | Token::Dedent => return Err(missing()),
            Token::String(_) => return self.strings(),
            _ => self.next += 1,
        }
        match token {
            Token::Number(number) => Ok(Expression::constant(at, Value::Int(number))),
            Token::Word("None") | Token::Symbol("...") => Ok(Expression::constant(at, Value::None)),
            Token::Word(word @ ("True" | "False")) => {
                Ok(Expression::constant(at, Value::Bool(word == "True")))
            }
            Token::Word("await") => self.awaited(at),
            Token::Word(word @ "yield") => Err(self.unknown_name(word, at)),
            Token::Word(word) if is_reserved(word) => Err(missing()),
            Token::Word(word) if self.take("(") => self.call(word, at),
            Token::Word(word) => self.resolve_name(word, at),
            Token::Symbol("(") => self.parentheses(at),
            Token::Symbol("[") => self.brackets(at),
            Token::Symbol("{") => self.braces(at),
            _ => Err(missing()),
        }
    }
}

/// Rejects `x == 1 or 2`, which is always true.
fn reject_or_with_constant(left: &Expression, right: &Expression) -> ParseResult<()> {
    let compares = matches!(left.kind, ExpressionKind::Operation(Operator::Equal));
    let (true, ExpressionKind::Constant(value @ (Value::Int(_) | Value::Text(_)))) =
        (compares, &right.kind)
    else {
        return Ok(());
    };
    let value = value.to_short_string();
    Err(diagnostic!(
        right.at,
        "To compare with several values, write `x in [1, 2]`: {value} by itself is always true.",
        "要和多个值比较，请写 `x in [1, 2]`：单独的 {value} 总是成立的。"
    ))
}

/// True if the expression uses only constants, process variables, operators and `len`, and so can
/// be evaluated outside its function.
fn is_context_free(it: &Expression) -> bool {
    let is_plain = matches!(
        it.kind,
        ExpressionKind::Constant(_)
            | ExpressionKind::Global(_)
            | ExpressionKind::Operation(_)
            | ExpressionKind::Fraction(_)
            | ExpressionKind::Builtin(Builtin::Len)
    );
    is_plain && it.parts.iter().all(is_context_free)
}
