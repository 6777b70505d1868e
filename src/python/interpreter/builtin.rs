//! The built-in functions on single values, and the dispatch of all others.

use super::call::Arguments;
use super::comprehension::lists_items;
use super::operation::{calculate, number, overflow};
use super::text::character;
use super::{EvalResult, Interpreter};
use crate::ast::{Collection, Expression, ExpressionKind, Operator};
use crate::diagnostic::SourceLocation;
use crate::differences::runtime::{Difference, contains_dataclass};
use crate::library::Builtin;
use crate::value::{Callable, Identity, Measure, Missing, Value};
use std::num::IntErrorKind::{NegOverflow, PosOverflow};
use std::num::ParseIntError;
use std::sync::Arc;

impl Interpreter<'_> {
    #[inline(never)]
    pub(super) fn builtin_call(
        &mut self,
        builtin: Builtin,
        call: &Expression,
    ) -> EvalResult<Value> {
        if let (Builtin::Any | Builtin::All | Builtin::Next, [first, ..]) =
            (builtin, &call.parts[..])
            && matches!(first.kind, ExpressionKind::Generator)
        {
            return self.search(builtin, call);
        }
        if matches!(builtin, Builtin::Log | Builtin::Ignore | Builtin::Print) {
            return self.annotate(|this| {
                let arguments = this.arguments(&call.parts)?;
                this.builtin(builtin, &arguments, call.at)
            });
        }

        let arguments = match &call.parts[..] {
            [items, options @ ..] if lists_items(items) && ignores_order(builtin, options) => {
                self.unordered_arguments(builtin, items, options)?
            }
            all => self.arguments(all)?,
        };
        self.builtin(builtin, &arguments, call.at)
    }

    /// Evaluates the arguments of a function that ignores the order of its `items`.
    fn unordered_arguments(
        &mut self,
        builtin: Builtin,
        items: &Expression,
        options: &[Expression],
    ) -> EvalResult<Arguments> {
        let mut list = self.evaluate_unordered(items)?;
        // Among equal objects, the order decides which one these functions take.
        if matches!(builtin, Builtin::Min | Builtin::Max | Builtin::Sorted)
            && list.size().has_objects
        {
            self.set_order.orders.note_all(items.at.line);
        }

        let mark = self.mark();
        let mut arguments = self.arguments(options)?;
        self.refresh(&mut list, mark, items.at)?;
        arguments.positional.push(list);
        Ok(arguments)
    }

    /// Evaluates `any`, `all` or `next` of a generator, up to the first item that decides it.
    fn search(&mut self, builtin: Builtin, call: &Expression) -> EvalResult<Value> {
        let generator = &call.parts[0].parts;
        let mut found = Vec::new();
        let is_ordered = builtin == Builtin::Next;
        self.generate(&generator[0], &generator[1..], is_ordered, &mut |item| {
            let decides = builtin == Builtin::Next || item.is_true() == (builtin == Builtin::Any);
            found.extend(decides.then_some(item));
            !decides
        })?;
        if builtin != Builtin::Next {
            return Ok(Value::Bool(found.is_empty() == (builtin == Builtin::All)));
        }

        let mark = self.mark();
        let mut arguments = self.arguments(&call.parts[1..])?;
        self.refresh_all(&mut found, mark, call.at)?;
        arguments.positional.insert(0, Value::list(found));
        self.builtin(builtin, &arguments, call.at)
    }

    pub(super) fn builtin(
        &mut self,
        builtin: Builtin,
        arguments: &Arguments,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        arguments.check(builtin.signature(), at)?;
        let value = match builtin {
            _ if builtin.has_effect() => return self.effect(builtin, arguments, at),
            Builtin::Print => return self.print(arguments, at),
            Builtin::Now => return self.now(at),
            Builtin::Min | Builtin::Max => return self.min_or_max(builtin, arguments, at),
            Builtin::Sorted => return self.sorted(&arguments.positional[0], arguments, at),
            Builtin::Map | Builtin::Filter => self.apply(builtin, &arguments.positional, at),
            Builtin::Reduce => self.reduce(&arguments.positional, at),
            Builtin::DefaultDict => self.default_dict(arguments, at),
            _ => self.plain_builtin(builtin, arguments, at),
        }?;
        self.check_size(value.size(), at)?;
        Ok(value)
    }

    fn default_dict(&mut self, arguments: &Arguments, at: SourceLocation) -> EvalResult<Value> {
        if let [Value::None, entries @ ..] = &arguments.positional[..] {
            return self.update_dict(Value::dict(Vec::new()), &entries.to_vec().into(), at);
        }
        let mark = self.mark();
        let before = Identity::new();
        let default = self.call_value(&arguments.positional[0], Arguments::default(), at)?;

        // Each key gets a copy of the default, which is right only for objects that the call created.
        let created = before..Identity::new();
        default.for_each_object(&mut |object| {
            if !created.contains(&object) {
                Difference::SharedDefault.note();
            }
        });

        let mut entries = arguments.positional[1..].to_vec();
        self.refresh_all(&mut entries, mark, at)?;
        let dict = Value::dict(Vec::new()).with_missing(Missing::Default(default));
        self.update_dict(dict, &entries.into(), at)
    }

    /// Calls a function that has no effect and calls no other function.
    #[inline(never)]
    fn plain_builtin(
        &mut self,
        builtin: Builtin,
        arguments: &Arguments,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        let all = &arguments.positional[..];
        let first = all.first().unwrap_or(&Value::None);
        let empty_dict = || Value::dict(Vec::new());
        Ok(match builtin {
            Builtin::Len => {
                let first = first.plain();
                // Counting the characters of a string takes linear time.
                let is_text = matches!(first, Value::Text(_));
                self.spend(if is_text { first.size().values } else { 0 }, at)?;
                let Some(length) = first.length() else {
                    return fail!(
                        at,
                        "This is {kind}, which has no length.",
                        "这是{kind}，没有长度。",
                        kind = first.kind()
                    );
                };
                Value::Int(length as i64)
            }
            Builtin::List | Builtin::Deque | Builtin::Tuple | Builtin::Set | Builtin::FrozenSet => {
                let kind = match builtin {
                    Builtin::List | Builtin::Deque => Collection::List,
                    Builtin::Tuple => Collection::Tuple,
                    _ => Collection::Set,
                };
                let value = match all {
                    [] => self.collect(kind, Vec::new(), at)?,
                    _ => self.convert(kind, first, at)?,
                };
                match builtin {
                    Builtin::FrozenSet => value.with_identity(None),
                    Builtin::Deque => value.into_deque(),
                    _ => value,
                }
            }
            Builtin::Dict => self.update_dict(empty_dict(), arguments, at)?,
            Builtin::Counter => {
                self.update_dict(empty_dict().with_missing(Missing::Counter), arguments, at)?
            }
            Builtin::Copy => {
                self.spend_each(first.length().unwrap_or(0) / 8, at)?;
                first.shallow_copy()
            }
            Builtin::DeepCopy => {
                self.spend(first.size().values / 8, at)?;
                first.deep_copy()
            }
            Builtin::Ceil | Builtin::Floor | Builtin::Round => Value::Int(self.integer(first, at)?),
            Builtin::Replace => self.convert_record(builtin, first, arguments, at)?,
            Builtin::AsDict | Builtin::AsTuple => {
                if first.as_record().is_some_and(|(_, all)| all.iter().any(contains_dataclass)) {
                    Difference::NestedRecord.note();
                }
                self.spend(first.size().values / 8, at)?;
                self.convert_record(builtin, &first.unshared(), arguments, at)?
            }
            Builtin::Lock => Value::lock(),
            Builtin::Bool => Value::Bool(first.is_true()),
            Builtin::Int => Value::Int(self.int(all, at)?),
            Builtin::Str => self.join("", all, at)?,
            Builtin::Repr => self.repr(first, at)?,
            Builtin::Format => {
                let format = all.get(1).map_or(Ok(""), |it| self.text(it, at))?;
                self.format(first, format, at)?
            }
            Builtin::Ord => {
                let mut characters = self.text(first, at)?.chars();
                let (Some(c), None) = (characters.next(), characters.next()) else {
                    return fail!(at, "`ord` takes one character.", "`ord` 的参数必须是单个字符。");
                };
                Value::Int(u32::from(c).into())
            }
            Builtin::Chr => {
                let code = self.integer(first, at)?;
                let Some(c) = u32::try_from(code).ok().and_then(char::from_u32) else {
                    return fail!(
                        at,
                        "No character has the code {code}.",
                        "没有编码为 {code} 的字符。"
                    );
                };
                character(c)
            }
            Builtin::Bin => {
                let number = self.integer(first, at)?;
                let sign = if number < 0 { "-" } else { "" };
                Value::text(&format!("{sign}0b{:b}", number.unsigned_abs()))
            }
            Builtin::Hash => {
                self.spend(first.size().values, at)?;
                Value::Int(number(first).unwrap_or_else(|| hash(&first.to_literal())))
            }
            Builtin::Type if let Some(class) = first.class() => {
                Value::Function(Arc::new(Callable::Class(class.clone())))
            }
            Builtin::Type => type_of(first)
                .map_or(Value::None, |it| Value::Function(Arc::new(Callable::Builtin(it)))),
            Builtin::IsInstance => {
                self.spend(all[1].size().values, at)?;
                Value::Bool(is_instance(first, &all[1], at)?)
            }
            Builtin::Abs | Builtin::DivMod | Builtin::Pow | Builtin::Gcd | Builtin::Isqrt => {
                // A modulus of `None` is none.
                let all = if let [_, _, Value::None] = all { &all[..2] } else { all };
                let numbers = all.iter().map(|it| self.integer(it, at));
                let numbers = numbers.collect::<EvalResult<Vec<i64>>>()?;
                self.arithmetic(builtin, &numbers, at)?
            }
            _ => self.sequence_builtin(builtin, arguments, at)?,
        })
    }

    fn int(&mut self, all: &[Value], at: SourceLocation) -> EvalResult<i64> {
        let [value @ Value::Text(text), base @ ..] = all else {
            return all.first().map_or(Ok(0), |it| self.integer(it, at));
        };
        self.spend_each(text.len(), at)?;
        let base = base.first().map_or(Ok(10), |it| self.integer(it, at))?;
        match parse_integer(text, base) {
            Some(Ok(number)) => Ok(number),
            Some(Err(error)) if matches!(error.kind(), PosOverflow | NegOverflow) => overflow(at),
            _ => {
                let text = value.to_short_string();
                fail!(at, "\"{text}\" is not an integer.", "\"{text}\" 不是整数。")
            }
        }
    }

    fn arithmetic(
        &mut self,
        builtin: Builtin,
        all: &[i64],
        at: SourceLocation,
    ) -> EvalResult<Value> {
        match (builtin, all) {
            (Builtin::Abs, &[a]) => calculate(Operator::Times, a, a.signum(), at),
            (Builtin::DivMod, &[a, b]) => Ok(Value::tuple(vec![
                calculate(Operator::Divide, a, b, at)?,
                self.calculate(Operator::Remainder, a, b, at)?,
            ])),
            (Builtin::Pow, &[base, exponent]) => calculate(Operator::Power, base, exponent, at),
            (Builtin::Pow, &[base, exponent, modulus])
                if let Some(power) = modular_power(base, exponent, modulus) =>
            {
                self.spend(64, at)?;
                calculate(Operator::Remainder, power, modulus, at)
            }
            (Builtin::Gcd, &[mut a, mut b]) => {
                while b != 0 {
                    self.spend(1, at)?;
                    (a, b) = (b, a.wrapping_rem(b));
                }
                calculate(Operator::Times, a, a.signum(), at)
            }
            (Builtin::Isqrt, &[a @ 0..=i64::MAX]) => Ok(Value::Int(a.isqrt())),
            _ => {
                let name = builtin.signature().name;
                fail!(
                    at,
                    "`{name}` needs positive numbers here.",
                    "这里 `{name}` 的参数必须是正数。"
                )
            }
        }
    }
}

/// True if a function with these further arguments ignores the order of the items of its first.
fn ignores_order(builtin: Builtin, options: &[Expression]) -> bool {
    use Builtin::{All, Any, FrozenSet, Len, Max, Min, Set, Sorted, Sum};
    matches!(builtin, Sum | Len | Set | FrozenSet | Any | All | Sorted | Min | Max)
        && options.iter().all(|it| matches!(it.keyword(), Some("reverse" | "default")))
}

/// Reads an integer as `int` does. With base 0, its prefix selects the base.
fn parse_integer(text: &str, base: i64) -> Option<Result<i64, ParseIntError>> {
    let text = text.trim().to_ascii_lowercase();
    let (sign, rest) = text.split_at(usize::from(text.starts_with(['+', '-'])));

    let prefixed = [("0x", 16), ("0o", 8), ("0b", 2)].into_iter().find_map(|(prefix, own)| {
        let digits = rest.strip_prefix(prefix).filter(|_| base == 0 || base == own)?;
        Some((digits.trim_prefix('_'), own))
    });
    let (digits, base) = prefixed.unwrap_or((rest, if base == 0 { 10 } else { base }));

    // An underscore must stand between two digits.
    if !(2..=36).contains(&base)
        || digits.split('_').any(str::is_empty)
        || digits.contains(['+', '-'])
    {
        return None;
    }
    Some(i64::from_str_radix(&(sign.to_owned() + &digits.replace('_', "")), base as u32))
}

/// Returns a power modulo the absolute value of `modulus`, or `None` if there is none.
fn modular_power(base: i64, exponent: i64, modulus: i64) -> Option<i64> {
    let modulus = i128::from(modulus).abs();
    let mut base = i128::from(base).checked_rem_euclid(modulus)?;

    // A negative exponent needs the inverse, which the extended Euclidean algorithm finds.
    if exponent < 0 {
        let (mut a, mut b) = ((base, 1), (modulus, 0));
        while b.0 != 0 {
            let quotient = a.0 / b.0;
            (a, b) = (b, (a.0 % b.0, a.1 - quotient * b.1));
        }
        base = (a.0 == 1).then_some(a.1.rem_euclid(modulus))?;
    }

    let mut power = 1;
    for bit in (0..64).rev() {
        power = power * power % modulus;
        if exponent.unsigned_abs() >> bit & 1 == 1 {
            power = power * base % modulus;
        }
    }
    Some(power as i64)
}

/// Hashes a string with FNV-1a, to 61 bits. Unlike Python's hash, it is the same in every run.
fn hash(text: &str) -> i64 {
    let step = |hash: u64, byte| (hash ^ u64::from(byte)).wrapping_mul(0x100_0000_01b3);
    (text.bytes().fold(0xcbf2_9ce4_8422_2325, step) >> 3) as i64
}

fn type_of(value: &Value) -> Option<Builtin> {
    Some(match value.plain() {
        Value::Bool(_) => Builtin::Bool,
        Value::Int(_) => Builtin::Int,
        Value::Text(_) => Builtin::Str,
        Value::Tuple(_) => Builtin::Tuple,
        Value::List(_) => Builtin::List,
        Value::Set(_) => Builtin::Set,
        Value::Dict(entries) => match entries.missing() {
            Some(Missing::Counter) => Builtin::Counter,
            Some(Missing::Default(_)) => Builtin::DefaultDict,
            None => Builtin::Dict,
        },
        Value::None | Value::Function(_) | Value::Record(_) | Value::Member(..) => return None,
    })
}

fn is_instance(value: &Value, class: &Value, at: SourceLocation) -> EvalResult<bool> {
    let class = match class {
        Value::Tuple(all) => {
            return all.iter().try_fold(false, |is, it| Ok(is || is_instance(value, it, at)?));
        }
        // This is the result of `type(None)`.
        Value::None => return Ok(*value == Value::None),
        Value::Function(callable) => Some(&**callable),
        _ => None,
    };
    Ok(match class {
        Some(Callable::Class(class)) => value.class() == Some(class),
        Some(Callable::Builtin(Builtin::Int)) => number(value).is_some(),
        Some(Callable::Builtin(Builtin::FrozenSet)) => matches!(value, Value::Set(_)),
        Some(Callable::Builtin(Builtin::Deque)) => matches!(value, Value::List(_)),
        Some(Callable::Builtin(Builtin::Lock)) => value.is_lock(),
        Some(Callable::Builtin(Builtin::Dict)) => matches!(value, Value::Dict(_)),
        Some(Callable::Builtin(class)) if class.is_type() => type_of(value) == Some(*class),
        _ => {
            return fail!(
                at,
                "The second argument of `isinstance` is a type, such as `int` or `list`.",
                "`isinstance` 的第二个参数必须是类型，例如 `int` 或 `list`。"
            );
        }
    })
}
