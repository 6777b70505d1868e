//! String methods and formatting.

use super::call::Arguments;
use super::method::{clamp_index, not_found_error, unsupported_method_error};
use super::operation::number;
use super::{EvalResult, EvalStop, Interpreter};
use crate::ast::{Collection, Expression};
use crate::diagnostic::{SourceLocation, diagnostic};
use crate::differences::runtime::Difference;
use crate::library::Method;
use crate::value::{Measure, Size, Value, text_size};
use std::fmt::Write;
use std::sync::Arc;

pub(super) fn character(c: char) -> Value {
    Value::text(c.encode_utf8(&mut [0; 4]))
}

impl Interpreter<'_> {
    /// Returns a string's text, or an error for any other type.
    pub(super) fn text<'v>(&self, value: &'v Value, at: SourceLocation) -> EvalResult<&'v str> {
        match value.plain() {
            Value::Text(text) => Ok(text),
            _ => fail!(
                at,
                "A string is needed here, but this is {kind}. Convert it with `str(...)`.",
                "这里需要字符串，而这是{kind}。请用 `str(...)` 转换。",
                kind = value.kind()
            ),
        }
    }

    /// Appends a value as `str` formats it.
    fn append(&mut self, text: &mut String, value: &Value, at: SourceLocation) -> EvalResult<()> {
        self.spend(value.size().values, at)?;
        // Writing to a `String` cannot fail.
        let _ = write!(text, "{}", self.in_text_order(value.plain(), at));
        self.check_size(Size::flat(text_size(text.len())), at)
    }

    #[inline(never)]
    pub(super) fn f_string(&mut self, it: &Expression) -> EvalResult<Value> {
        let mut text = String::new();
        for piece in &it.parts {
            let value = self.evaluate(piece)?;
            self.append(&mut text, &value, it.at)?;
        }
        Ok(Value::text(&text))
    }

    pub(super) fn join(
        &mut self,
        separator: &str,
        items: &[Value],
        at: SourceLocation,
    ) -> EvalResult<Value> {
        self.reserve_text(separator.len().saturating_mul(items.len()), at)?;
        let mut text = String::new();
        for (nth, item) in items.iter().enumerate() {
            text += if nth > 0 { separator } else { "" };
            self.append(&mut text, item, at)?;
        }
        Ok(Value::text(&text))
    }

    pub(super) fn repr(&mut self, value: &Value, at: SourceLocation) -> EvalResult<Value> {
        self.spend(value.size().values, at)?;
        Ok(Value::text(&self.in_text_order(value, at).to_literal()))
    }

    /// Formats a value by a specification of the form `[[fill]align][+][0][width][type]`.
    pub(super) fn format(
        &mut self,
        value: &Value,
        format: &str,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        self.spend(value.size().values.saturating_add(text_size(format.len())), at)?;
        let is_align = |c: &char| matches!(c, '<' | '>' | '^');
        let mut chars = format.chars();
        let (fill, align, rest) = match (chars.next(), chars.next()) {
            (Some(fill), Some(align)) if is_align(&align) => {
                (Some(fill), Some(align), chars.as_str())
            }
            (Some(align), _) if is_align(&align) => (None, Some(align), &format[1..]),
            _ => (None, None, format),
        };
        let (plus, rest) = rest.strip_prefix('+').map_or(("", rest), |rest| ("+", rest));
        let (digits, kind) =
            rest.split_at(rest.find(|c: char| !c.is_ascii_digit()).unwrap_or(rest.len()));
        let width = if digits.is_empty() { 0 } else { digits.parse().unwrap_or(usize::MAX) };
        self.reserve_text(width.saturating_mul(4), at)?;
        let number = number(value).filter(|_| !format.is_empty());
        let sign = number.map_or("", |it| if it < 0 { "-" } else { plus });
        let body = match (kind, number.map(i64::unsigned_abs)) {
            ("" | "d", Some(number)) => number.to_string(),
            ("b", Some(number)) => format!("{number:b}"),
            ("x", Some(number)) => format!("{number:x}"),
            ("" | "s", None) => self.in_text_order(value, at).to_string(),
            ("d" | "b" | "x", None) | ("s", Some(_)) => return Err(format_error(at)),
            _ => {
                Difference::UnsupportedFormat.note();
                return Ok(Value::text(&value.to_string()));
            }
        };
        let padding = width.saturating_sub(sign.len() + body.chars().count());
        let has_zeros = digits.starts_with('0');
        let fill = fill.unwrap_or(if has_zeros { '0' } else { ' ' }).to_string();
        let (before, inside) = match (align, number) {
            (None, Some(_)) if has_zeros => (0, padding),
            (None, Some(_)) | (Some('>'), _) => (padding, 0),
            (Some('^'), _) => (padding / 2, 0),
            _ => (0, 0),
        };
        let [before, inside, after] =
            [before, inside, padding - before - inside].map(|it| fill.repeat(it));
        Ok(Value::text(&format!("{before}{sign}{inside}{body}{after}")))
    }

    /// Evaluates `template % values`, with `%s`, `%r` and `%d`.
    pub(super) fn interpolate(
        &mut self,
        template: &str,
        values: &Value,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        self.spend_each(template.len(), at)?;
        // Python takes these for a mapping, of which a template may use nothing.
        let may_be_unused = matches!(values, Value::Dict(_) | Value::List(_));
        let values =
            if let Value::Tuple(all) = values { all } else { std::slice::from_ref(values) };
        let mut values = values.iter();
        let (mut text, mut rest) = (String::new(), template);
        while let Some((before, after)) = rest.split_once('%') {
            text += before;
            let mut next = || values.next().ok_or_else(|| format_error(at));
            let value = match after.chars().next() {
                Some('%') => Value::text("%"),
                Some('s') => next()?.clone(),
                Some('r') => self.repr(next()?, at)?,
                Some('d') => Value::Int(self.integer(next()?, at)?),
                None => return Err(format_error(at)),
                Some(_) => {
                    Difference::UnsupportedFormat.note();
                    return Ok(Value::text(template));
                }
            };
            self.append(&mut text, &value, at)?;
            rest = &after[1..];
        }
        if values.next().is_some() && !may_be_unused {
            Err(format_error(at))
        } else {
            Ok(Value::text(&(text + rest)))
        }
    }

    /// Evaluates `template.format(...)`.
    fn fill(
        &mut self,
        template: &str,
        arguments: &Arguments,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        let (mut text, mut rest, mut next) = (String::new(), template, 0..);
        while let Some((before, after)) = rest.split_once('{') {
            text += &before.replace("}}", "}");
            if let Some(after) = after.strip_prefix('{') {
                text.push('{');
                rest = after;
                continue;
            }
            let (field, after) = after.split_once('}').ok_or_else(|| format_error(at))?;
            if field.contains(['!', '.', '[', '{']) {
                Difference::UnsupportedFormat.note();
                return Ok(Value::text(template));
            }
            let (name, format) = field.split_once(':').unwrap_or((field, ""));
            let index = if name.is_empty() { next.next() } else { name.parse().ok() };
            self.spend_each(arguments.keywords.len(), at)?;
            let value = arguments.get(index.unwrap_or(usize::MAX), name);
            let value = self.format(value.ok_or_else(|| format_error(at))?, format, at)?;
            self.append(&mut text, &value, at)?;
            rest = after;
        }
        Ok(Value::text(&(text + &rest.replace("}}", "}"))))
    }

    /// Calls a method of a string. The caller has charged for each of its characters.
    #[inline(never)]
    pub(super) fn text_method(
        &mut self,
        text: &Arc<str>,
        method: Method,
        arguments: &Arguments,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        let all = &arguments.positional[..];
        let first = all.first().unwrap_or(&Value::None);
        let value = match (method, first) {
            (Method::Format, _) => self.fill(text, arguments, at)?,
            (Method::Upper, _) => Value::text(&text.to_uppercase()),
            (Method::Lower, _) => Value::text(&text.to_lowercase()),
            (Method::IsDigit, _) => {
                Value::Bool(!text.is_empty() && text.bytes().all(|it| it.is_ascii_digit()))
            }
            (Method::Join, _) => {
                let items = self.items_of(first, at)?;
                items.iter().try_for_each(|item| self.text(item, at).map(drop))?;
                self.join(text, &items, at)?
            }
            (Method::ZeroFill, _) => {
                let width = usize::try_from(self.integer(first, at)?.max(0)).unwrap_or(usize::MAX);
                self.reserve_text(width, at)?;
                let (sign, digits) = text.split_at(usize::from(text.starts_with(['-', '+'])));
                let zeros = "0".repeat(width.saturating_sub(text.chars().count()));
                Value::text(&format!("{sign}{zeros}{digits}"))
            }
            (Method::Split, Value::None) => {
                let most = all.get(1).map_or(Ok(-1), |it| self.integer(it, at))?;
                self.collect(Collection::List, split_at_whitespace(text, most), at)?
            }
            (Method::Strip, Value::None) => Value::text(text.trim()),
            (Method::LeftStrip, Value::None) => Value::text(text.trim_start()),
            (Method::RightStrip, Value::None) => Value::text(text.trim_end()),
            (Method::StartsWith | Method::EndsWith, Value::Tuple(options)) => {
                let options = options.iter().map(|option| self.text(option, at));
                let options = options.collect::<EvalResult<Vec<&str>>>()?;
                let matches = |option: &&str| match method {
                    Method::StartsWith => text.starts_with(option),
                    _ => text.ends_with(option),
                };
                Value::Bool(options.iter().any(matches))
            }
            (Method::Count | Method::Index, _) => self.search_text(text, method, all, at)?,
            _ if method > Method::Join => self.search_text(text, method, all, at)?,
            _ => return Err(unsupported_method_error(&Value::Text(text.clone()), method, at)),
        };
        self.check_size(value.size(), at).map(|()| value)
    }

    /// Calls a method of a string whose first argument is another string.
    fn search_text(
        &mut self,
        text: &str,
        method: Method,
        all: &[Value],
        at: SourceLocation,
    ) -> EvalResult<Value> {
        let part = self.text(&all[0], at)?;
        let position_from = |start: usize| {
            let rest: String = text.chars().skip(start).collect();
            rest.find(part).map(|index| (start + rest[..index].chars().count()) as i64)
        };
        Ok(match method {
            Method::StartsWith => Value::Bool(text.starts_with(part)),
            Method::EndsWith => Value::Bool(text.ends_with(part)),
            Method::RemovePrefix => Value::text(text.trim_prefix(part)),
            Method::RemoveSuffix => Value::text(text.trim_suffix(part)),
            Method::Count => Value::Int(text.matches(part).count() as i64),
            Method::Find => Value::Int(position_from(0).unwrap_or(-1)),
            Method::Index => {
                let start = all.get(1).filter(|it| **it != Value::None);
                let start = start.map_or(Ok(0), |it| self.integer(it, at))?;
                let position = position_from(clamp_index(start, text.chars().count()));
                Value::Int(position.ok_or_else(|| not_found_error(&all[0], at))?)
            }
            Method::Replace => {
                let new = self.text(&all[1], at)?;
                self.reserve_text(text.matches(part).count().saturating_mul(new.len()), at)?;
                Value::text(&text.replace(part, new))
            }
            Method::Split if part.is_empty() => {
                return fail!(at, "The separator is empty.", "分隔符不能为空。");
            }
            Method::Split => {
                let most = all.get(1).map_or(Ok(-1), |it| self.integer(it, at))?;
                let count = usize::try_from(most).map_or(usize::MAX, |it| it.saturating_add(1));
                let pieces = text.splitn(count, part).map(Value::text).collect();
                self.collect(Collection::List, pieces, at)?
            }
            _ => {
                self.spend_each(text.len().saturating_mul(part.len() / 16), at)?;
                let is_stripped = |c| part.contains(c);
                Value::text(match method {
                    Method::LeftStrip => text.trim_start_matches(is_stripped),
                    Method::RightStrip => text.trim_end_matches(is_stripped),
                    _ => text.trim_matches(is_stripped),
                })
            }
        })
    }
}

/// Splits a string at runs of whitespace, at most `most` times unless that is negative.
fn split_at_whitespace(text: &str, most: i64) -> Vec<Value> {
    let mut parts = Vec::new();
    let mut rest = text.trim_start();
    while parts.len() as i64 != most
        && let Some((word, after)) = rest.split_once(char::is_whitespace)
    {
        parts.push(Value::text(word));
        rest = after.trim_start();
    }
    parts.extend((!rest.is_empty()).then(|| Value::text(rest)));
    parts
}

fn format_error(at: SourceLocation) -> EvalStop {
    diagnostic!(
        at,
        "This format does not match its values. Write an f-string, such as `f\"{{term}}\"` or `f\"{{term:>3}}\"`.",
        "这个格式与给出的值不匹配。请用 f 字符串，例如 `f\"{{term}}\"` 或 `f\"{{term:>3}}\"`。"
    )
    .into()
}
