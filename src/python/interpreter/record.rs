//! Creates records and members of enums, and accesses their attributes.

use super::call::Arguments;
use super::{EvalResult, Interpreter};
use crate::class::Class;
use crate::diagnostic::SourceLocation;
use crate::library::Builtin;
use crate::value::{Callable, Measure, Value};
use std::sync::Arc;

impl Interpreter<'_> {
    /// Evaluates `Entry(term, command)` or `Role(1)`.
    pub(super) fn construct(
        &mut self,
        class: &Arc<Class>,
        arguments: Arguments,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        if class.is_lock() {
            return self.builtin(Builtin::Lock, &arguments, at);
        }

        let fields =
            self.bind_arguments(&self.program.closures[class.constructor], arguments, at)?;
        if !class.is_enum() {
            let record = class.instance(fields).unwrap_or(Value::None);
            return self.check_size(record.size(), at).map(|()| record);
        }
        self.spend_each(class.values.len(), at)?;
        match class.member_with(&fields[0]) {
            Some(member) => Ok(member),
            None if fields[0].class() == Some(class) => Ok(fields[0].clone()),
            None => {
                let (name, value) = (&class.name, fields[0].to_short_string());
                fail!(
                    at,
                    "No member of `{name}` has the value {value}.",
                    "`{name}` 没有值为 {value} 的成员。"
                )
            }
        }
    }

    /// Implements `replace`, `asdict` and `astuple`.
    pub(super) fn convert_record(
        &mut self,
        builtin: Builtin,
        record: &Value,
        arguments: &Arguments,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        let Some((class, fields)) = record.as_record() else {
            return fail!(
                at,
                "A named tuple or a dataclass is needed here, but this is {kind}.",
                "这里需要具名元组或数据类，而这是{kind}。",
                kind = record.kind()
            );
        };
        self.spend_each(fields.len(), at)?;
        let mut fields = fields.to_vec();
        for (name, value) in &arguments.keywords {
            fields[field_index(class, &Value::Text(name.clone()), at)?] = value.clone();
        }
        let value = match builtin {
            Builtin::AsDict => {
                Value::dict(class.names.iter().map(|it| Value::text(it)).zip(fields).collect())
            }
            Builtin::AsTuple => Value::tuple(fields),
            _ => class.instance(fields).unwrap_or(Value::None),
        };
        self.check_size(value.size(), at).map(|()| value)
    }
}

/// Returns the position of the field or member called `key`.
pub(super) fn field_index(class: &Class, key: &Value, at: SourceLocation) -> EvalResult<usize> {
    if let Value::Text(key) = key
        && let Some(index) = class.position(key)
    {
        return Ok(index);
    }
    let (name, key, known) = (&class.name, key.to_short_string(), class.names.join("`, `"));
    fail!(
        at,
        "`{name}` has no `{key}`. It has `{known}`.",
        "`{name}` 没有 `{key}`。可用的有 `{known}`。"
    )
}

/// Evaluates `role.name`, `role.value` or `Role["LEADER"]`. Returns `None` for other subscripts.
pub(super) fn enum_item(
    value: &Value,
    key: &Value,
    at: SourceLocation,
) -> EvalResult<Option<Value>> {
    Ok(match (value, key) {
        (Value::Member(..), Value::Text(key)) if &**key == "name" => {
            Some(Value::text(&value.to_label()))
        }
        (Value::Member(index, class), Value::Text(key)) if &**key == "value" => {
            Some(class.values[*index as usize].clone())
        }
        (Value::Function(callable), _) if let Callable::Class(class) = &**callable => {
            class.member(field_index(class, key, at)?)
        }
        _ => None,
    })
}
