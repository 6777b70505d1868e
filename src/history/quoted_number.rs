//! Names the difference between a number and the string that spells it, which is easy to overlook.

use crate::action::parse_value;
use crate::edn::parse_line;
use crate::value_text::format_value;
use crate::{Action, DataModelKind, RecordedHistory};
use bivalent_consistency::{SetAction, Value, ValueAccess};
use bivalent_wire::say;
use bivalent_wire::words::Language;
use std::collections::BTreeMap;

impl RecordedHistory {
    /// Returns a sentence about a value of the conflict that the history has both with and without
    /// quotation marks.
    pub(crate) fn explain_quoted_number(
        &self,
        conflict: &[usize],
        language: Language,
    ) -> Option<String> {
        let mut by_twin = BTreeMap::new();
        for value in conflict.iter().flat_map(|index| self.values_of(*index)) {
            by_twin.extend(self.twin(&value).map(|twin| (twin, value)));
        }
        let first_twin = by_twin.keys().next()?;

        // A counter holds numbers that no operation has written.
        let is_count =
            self.model == DataModelKind::Counter && matches!(first_twin, Value::Number(_));
        let initial = conflict.iter().filter_map(|index| {
            Some(self.register()?.initial_value(self.operation(*index).object).clone())
        });
        let mut all = initial.chain((0..self.len()).flat_map(|index| self.values_of(index)));
        let twin =
            if is_count { first_twin.clone() } else { all.find(|it| by_twin.contains_key(it))? };

        let value = &by_twin[&twin];
        let pair = if matches!(twin, Value::Text(_)) { [&twin, value] } else { [value, &twin] };
        let [string, plain] = pair.map(format_value);
        Some(say!(
            language,
            "{string} is a string, and differs from {plain}.",
            "{string} 是字符串，不等于 {plain}。"
        ))
    }

    /// Returns the values that an operation stored or observed.
    fn values_of(&self, index: usize) -> Vec<Value> {
        let (stored, observed) = match self.operation(index).action {
            Action::Register(action) => (action.stored(), action.observed()),
            Action::Queue(action) => (action.stored(), action.observed()),
            Action::Set(SetAction::Add(value)) => (Some(value), None),
            Action::Set(SetAction::Read(Some(all))) => return all.iter().cloned().collect(),
            _ => (None, None),
        };
        stored.cloned().into_iter().chain(observed).collect()
    }

    /// Returns the string that spells a number or a truth value, and the reverse.
    fn twin(&self, value: &Value) -> Option<Value> {
        match value {
            Value::Number(_) | Value::Literal(_) => Some(format_value(value).as_str().into()),
            Value::Text(text) => {
                let [form] = &parse_line(text, 1)[..] else { return None };
                let is_plain = |it: &Value| matches!(it, Value::Number(_) | Value::Literal(_));
                Some(parse_value(self.model, form)).filter(is_plain)
            }
            Value::EmptyString => None,
        }
    }
}
