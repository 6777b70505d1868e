//! Parses string literals and f-strings.

use super::{ParseResult, Parser};
use crate::ast::{Expression, ExpressionKind};
use crate::diagnostic::{SourceLocation, diagnostic};
use crate::lexer::{StringLiteral, Token, has_unsupported_escape, tokenize_fragment, unescape};
use crate::library::Builtin;
use crate::value::Value;

impl<'a> Parser<'a> {
    /// Parses adjacent string literals, which form one string.
    pub(super) fn strings(&mut self) -> ParseResult<Expression> {
        let at = self.at();
        let mut pieces = Vec::new();
        let mut text = String::new();
        while let Token::String(literal) = self.token() {
            if !literal.is_raw && has_unsupported_escape(literal.text) {
                self.output.warnings.push(diagnostic!(
                    self.at(),
                    "Unlike in Python, an escape in this string is not replaced. Write the character itself, or its code, as in `\\x41` or `\\u2022`.",
                    "与 Python 不同，这个字符串中有一个转义序列不会被替换。请直接写该字符，或者写它的编码，例如 `\\x41` 或 `\\u2022`。"
                ));
            }
            if literal.is_formatted {
                self.f_string(literal, self.at().shifted_right(2), &mut text, &mut pieces)?;
            } else {
                text += &unescape(literal.text, literal.is_raw);
            }
            self.next += 1;
        }
        self.join_pieces(pieces, &text, at)
    }

    fn join_pieces(
        &mut self,
        mut pieces: Vec<Expression>,
        rest: &str,
        at: SourceLocation,
    ) -> ParseResult<Expression> {
        let rest = Expression::constant(at, Value::text(rest));
        if pieces.is_empty() {
            return Ok(rest);
        }
        pieces.push(rest);
        self.node(at, ExpressionKind::FString, pieces)
    }

    /// Appends the pieces of an f-string. `text` holds the literal text after the last piece.
    fn f_string(
        &mut self,
        literal: StringLiteral<'a>,
        mut at: SourceLocation,
        text: &mut String,
        pieces: &mut Vec<Expression>,
    ) -> ParseResult<()> {
        // Without `{{`, version 1 keeps both braces of `}}`.
        let closing = if literal.text.contains("{{") { "}" } else { "}}" };
        let plain = |text: &str| unescape(text, literal.is_raw).replace("}}", closing);
        let mut rest = literal.text;
        while let Some((before, after)) = rest.split_once('{') {
            *text += &plain(before);
            at = at.shifted_right(before.chars().count() + 1);
            let end = if after.starts_with('{') {
                text.push('{');
                0
            } else {
                let end = find_outside_brackets(after, |rest| rest.starts_with('}'));
                let end = end.ok_or_else(|| {
                    diagnostic!(
                        at,
                        "A `{{` in this string is never closed.",
                        "这段字符串里有一个 `{{` 没有闭合。"
                    )
                })?;
                let field = self.nested(|parser| parser.field(&after[..end], at, text))?;
                pieces.extend([Expression::constant(at, Value::text(text)), field]);
                text.clear();
                end
            };
            at = at.shifted_right(after[..end].chars().count() + 1);
            rest = &after[end + 1..];
        }
        *text += &plain(rest);
        Ok(())
    }

    /// Parses `value=!r:format` between the braces of an f-string. `before` is the preceding text.
    fn field(
        &mut self,
        field: &'a str,
        at: SourceLocation,
        before: &mut String,
    ) -> ParseResult<Expression> {
        let colon = find_outside_brackets(field, |rest| rest.starts_with(':'));
        let code = &field[..colon.unwrap_or(field.len())];
        let conversion = ["!r", "!s"].into_iter().find(|it| code.ends_with(it));
        let code = &code[..code.len() - conversion.map_or(0, str::len)];
        let named = code.trim_end().strip_suffix('=');
        if named.is_some() {
            *before += code;
        }
        let mut value = self.embedded_expression(named.unwrap_or(code), at)?;
        if conversion == Some("!r") || named.is_some() && conversion.is_none() && colon.is_none() {
            value = self.node(at, ExpressionKind::Builtin(Builtin::Repr), vec![value])?;
        }
        let Some(colon) = colon else { return Ok(value) };
        let literal = StringLiteral { text: &field[colon + 1..], is_formatted: true, is_raw: true };
        let (mut text, mut pieces) = (String::new(), Vec::new());
        self.f_string(literal, at, &mut text, &mut pieces)?;
        let format = self.join_pieces(pieces, &text, at)?;
        self.node(at, ExpressionKind::Builtin(Builtin::Format), vec![value, format])
    }

    fn embedded_expression(
        &mut self,
        text: &'a str,
        at: SourceLocation,
    ) -> ParseResult<Expression> {
        let tokens = tokenize_fragment(text, at)?;
        let outer = std::mem::replace(&mut self.tokens, tokens);
        let next = std::mem::take(&mut self.next);
        let equals = std::mem::take(&mut self.equals);
        let value = self.tuple().and_then(|value| self.end().map(|()| value));
        (self.tokens, self.next, self.equals) = (outer, next, equals);
        value
    }
}

/// Returns the first offset outside brackets and quotes at which the remaining text matches.
fn find_outside_brackets(text: &str, is_match: impl Fn(&str) -> bool) -> Option<usize> {
    let mut depth = 0;
    let mut quote = None;
    for (index, c) in text.char_indices() {
        match (quote, c) {
            (Some(open), _) => quote = Some(open).filter(|open| *open != c),
            _ if depth == 0 && is_match(&text[index..]) => return Some(index),
            (_, '"' | '\'') => quote = Some(c),
            (_, '(' | '[' | '{') => depth += 1,
            (_, ')' | ']' | '}') => depth -= 1,
            _ => {}
        }
    }
    None
}
