//! Edits of a history, with undo and redo.

use super::drawing::unchanged;
use super::import::check_and_draw;
use super::link::{parse_indices, parse_operation};
use super::{DEFAULT_INITIAL, DrawnHistory, HistoryEditor, HistoryEditorError};
use bivalent_wire::compact::CompactSort;
use bivalent_wire::link::figure::Figure;
use bivalent_wire::words::clip;
use bivalent_wire::{HistoryValue, ObjectType, OperationKind, OperationView};

impl HistoryEditor {
    /// Applies an edit such as `add.1.w5.10-25`. The module's documentation gives the grammar.
    ///
    /// # Errors
    /// Returns an error if the edit is malformed or makes the history invalid. The history is then
    /// unchanged.
    pub fn act(&mut self, act: &str) -> Result<(), HistoryEditorError> {
        let (joins_undo_group, text) =
            act.strip_prefix('~').map_or((false, act), |text| (true, text));
        let (verb, rest) = text.split_once('.').unwrap_or((text, ""));
        let mut next = DrawnHistory { name: None, ..self.current.clone() };
        let operations = &mut next.operations;
        let count = operations.len();
        let index = |text: &str| {
            let index = text.parse().map_err(|_| HistoryEditorError::Act(clip(act)))?;
            if index < count { Ok(index) } else { Err(HistoryEditorError::Place(index)) }
        };
        match verb {
            "add" => {
                operations.push(parse_operation(rest)?);
                next.resolve_overlap(count, None);
            }
            "set" => {
                let (which, what) = rest.split_once('.').unwrap_or((rest, ""));
                let index: usize = index(which)?;
                let was = std::mem::replace(&mut operations[index], parse_operation(what)?);
                next.resolve_overlap(index, Some(&was));
            }
            "remove" => {
                let index = index(rest)?;
                operations.remove(index);
                next.order.clear();
            }
            "share" => {
                let object = match rest {
                    "register" => ObjectType::Register,
                    "queue" => ObjectType::Queue,
                    "lock" => ObjectType::Lock,
                    _ => return Err(HistoryEditorError::Act(clip(act))),
                };
                next = next.with_object(object);
            }
            "order" => {
                next.order = parse_indices(rest)?;
                next.order.iter().try_for_each(|it| index(&it.to_string()).map(|_| ()))?;
                next.name = self.current.name.clone();
            }
            "initial" if let Some(file) = self.file() => {
                let checked = check_and_draw(file.record().clone().beginning_with(rest)?);
                let figure =
                    Figure { values: checked.figure.values.clone(), ..self.figure.clone() };
                *self = Self { figure, has_given_initial: true, ..checked };
                return Ok(());
            }
            "initial" => {
                let record = next.to_recorded().beginning_with(rest)?;
                let value = |object| unchanged(record.register()?.initial_value(object));
                let values: Option<Vec<_>> = (0..record.keys.len() as u32).map(value).collect();
                next = next.starting_with(values.ok_or(HistoryEditorError::Value)?);
            }
            _ => return Err(HistoryEditorError::Act(clip(act))),
        }

        // An edit makes the history the user's own. So does an order for an excerpt, which would
        // prove nothing about the file.
        if verb != "order" || next.excerpt.is_some() {
            (next.is_imported, next.excerpt, next.clients) = (false, None, Vec::new());
        }
        let before = std::mem::replace(&mut self.current, next.validated()?);
        if !joins_undo_group || self.undo_stack.is_empty() {
            self.undo_stack.push(before);
        }
        self.redo_stack.clear();
        Ok(())
    }

    pub fn undo(&mut self) {
        if let Some(before) = self.undo_stack.pop() {
            self.redo_stack.push(std::mem::replace(&mut self.current, before));
        }
    }

    pub fn redo(&mut self) {
        if let Some(after) = self.redo_stack.pop() {
            self.undo_stack.push(std::mem::replace(&mut self.current, after));
        }
    }
}

impl DrawnHistory {
    /// Adjusts an added or moved operation so that it overlaps no other of its client. If only one
    /// end was moved, it stops at the neighbouring operation; otherwise the operation shifts to the
    /// next free interval.
    fn resolve_overlap(&mut self, index: usize, previous: Option<&OperationView>) {
        let now = self.operations[index].clone();
        let others = self.operations.iter().enumerate();
        let others = others.filter(|(at, one)| *at != index && one.client == now.client);
        let mut taken: Vec<(u32, u32)> =
            others.map(|(_, one)| (one.start, one.end.unwrap_or(one.start))).collect();
        taken.compact_sort();
        let mut start = now.start;
        let mut end = now.end;
        let previous = previous.filter(|previous| previous.client == now.client);
        if previous.is_some_and(|previous| previous.start == start && previous.end != end) {
            let next = taken.iter().find(|(from, _)| *from > start);
            let most = next.map_or(u32::MAX, |(from, _)| from.saturating_sub(1).max(start));
            end = end.map(|end| end.min(most));
        } else if previous.is_some_and(|previous| previous.end == end && previous.start != start) {
            let before = taken.iter().rfind(|(_, to)| end.is_none_or(|end| *to < end));
            start = before.map_or(start, |(_, to)| start.max(to + 1));
        } else {
            for (from, to) in taken {
                if from <= end.unwrap_or(start) && start <= to {
                    end = end.map(|end| end - start + to + 1);
                    start = to + 1;
                }
            }
        }
        let operation = &mut self.operations[index];
        (operation.start, operation.end) = (start, end);
    }

    /// Converts the history to another type of object.
    fn with_object(mut self, object: ObjectType) -> Self {
        for one in &mut self.operations {
            let asks = one.kind.asks() || one.kind == OperationKind::Release;
            one.kind = object.operation_kinds()[usize::from(asks)];
            (one.expected, one.has_failed) = (HistoryValue::Nothing, false);
            match (one.kind.has_value(), &one.value) {
                (true, HistoryValue::Nothing) if !asks => one.value = HistoryValue::Number(1),
                (false, _) => one.value = HistoryValue::Nothing,
                _ => {}
            }
        }
        Self { initial: vec![DEFAULT_INITIAL], order: Vec::new(), ..self }
    }
}
