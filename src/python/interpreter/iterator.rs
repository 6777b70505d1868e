//! The iterators of loops, which see the changes that the loop makes to their collections.
//!
//! An iterator is a value, so that a waiting invocation can save it, and so that changes are written
//! through to it. The loop counts the position itself.
//!
//! | iterator | items |
//! |---|---|
//! | a list | its items |
//! | a record with a deque | its items |
//! | `(set, a set, its first size)` | its items |
//! | `(set, a set, its first size, a list)` | its items, in the order of that list |
//! | `(dict.keys, a dict, its first keys)`; likewise `values` and `items` | its keys, values or pairs |
//! | `(enumerate, an iterator, the start)` | its items with their numbers |
//! | `(zip, iterators...)` | tuples of their items |
//! | `(reversed, an iterator, its first length)` | its items from that length downwards |
//! | `(iter, a list, variables, their first values)` | the items of a generator expression, `map` or the like |
//!
//! Python computes the items of the last kind one by one. Here they are computed in advance, which is a
//! difference only if one of the variables that they were computed from changes during the loop.

use super::call::Arguments;
use super::object::Mark;
use super::operation::{calculate, number};
use super::recorder::Slot;
use super::set_order::Traversal;
use super::{EvalResult, EvalStop, Interpreter};
use crate::ast::{Expression, ExpressionKind, Operator};
use crate::diagnostic::{SourceLocation, diagnostic};
use crate::differences::runtime::Difference;
use crate::flow::NodeId;
use crate::library::{Builtin, Method};
use crate::value::{Callable, Items, Measure, Value};
use std::sync::Arc;

/// A loop in progress.
pub(super) struct Loop {
    /// The items at the start. They hold until an object changes.
    first_items: Arc<Items<Value>>,
    pub iterator: Value,
    pub traversal: Option<Traversal>,
    start: Mark,
    /// The node of the items, if values are recorded.
    node: Option<NodeId>,
    position: usize,
    at: SourceLocation,
}

impl Interpreter<'_> {
    /// Evaluates the items of a loop. The caller must call [`Self::note_order`] unless their order
    /// cannot matter.
    #[inline(never)]
    pub(super) fn start_loop(&mut self, items: &Expression) -> EvalResult<Loop> {
        let (start, at) = (self.mark(), items.at);
        let (value, iterator) = self.evaluate_iterable(items)?;
        let node = self.latest_node();
        let (first_items, traversal) = self.traverse(&value, at)?;
        let iterator = iterator.unwrap_or_else(|| self.iterator_of(&value, at));
        Ok(Loop { first_items, iterator, traversal, start, node, position: 0, at })
    }

    /// Assigns the next item to the loop's variables. Returns false if there is none.
    #[inline]
    pub(super) fn advance(&mut self, it: &mut Loop, variables: &Expression) -> EvalResult<bool> {
        let item = if it.start == self.mark() {
            it.first_items.get(it.position).cloned()
        } else {
            self.item_of(&it.iterator, it.position, it.at)?
        };
        let Some(item) = item else { return Ok(false) };

        self.assign_item(variables, it.node, it.position, &item)?;
        it.position += 1;
        Ok(true)
    }

    /// Returns the iterator of a value, and charges for its items.
    pub(super) fn checked_iterator(
        &mut self,
        value: &Value,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        self.items_of(value, at)?;
        Ok(self.iterator_of(value, at))
    }

    /// Returns the iterator of a collection or a string.
    fn iterator_of(&mut self, value: &Value, at: SourceLocation) -> Value {
        match value.plain() {
            Value::List(items) if items.is_deque() => value.deque_iterator(),
            Value::List(_) => value.clone(),
            Value::Dict(_) => view_of(value, Method::Keys),
            Value::Set(sorted) => {
                let mut items = sorted.clone();
                self.set_order.orders.arrange_set(&mut items, at.line);
                if value.identity().is_none() {
                    return Value::List(items);
                }

                let mut operands = vec![value.clone(), Value::Int(items.len() as i64)];
                operands.extend((!Arc::ptr_eq(&items, sorted)).then_some(Value::List(items)));
                tagged(Callable::Builtin(Builtin::Set), operands)
            }
            Value::Text(text) => Value::list(text.chars().map(super::text::character).collect()),
            _ => value.items().map_or(Value::None, Value::List),
        }
    }

    /// Returns the item that an iterator now has at a position.
    #[inline(never)]
    pub(super) fn item_of(
        &mut self,
        iterator: &Value,
        position: usize,
        at: SourceLocation,
    ) -> EvalResult<Option<Value>> {
        let mut item = self.item_at(iterator, position, at)?;
        // The item comes from the latest version of its collection, which may be from any time.
        self.refresh_all(item.as_mut_slice(), Mark::START, at)?;
        Ok(item)
    }

    /// Evaluates an expression. If Python's result is lazy, also returns its iterator.
    fn evaluate_iterable(&mut self, it: &Expression) -> EvalResult<(Value, Option<Value>)> {
        if !it.is_lazy() {
            return Ok((self.evaluate(it)?, None));
        }

        let has_plain_operand = !it.parts.iter().any(Expression::is_starred);
        let mut iterator = None;
        let value = match it.kind {
            ExpressionKind::Method(view) if has_plain_operand => {
                self.evaluate_with(it, |this| {
                    let dict = this.evaluate(&it.parts[0])?;
                    let items = this.call_method(&dict, view, &Arguments::default(), it.at)?;
                    iterator = Some(view_of(&dict, view));
                    Ok(items)
                })?
            }
            ExpressionKind::Builtin(
                builtin @ (Builtin::Enumerate | Builtin::Zip | Builtin::Reversed),
            ) if has_plain_operand => {
                self.evaluate_with(it, |this| this.wrap_iterators(builtin, it, &mut iterator))?
            }
            _ => {
                let items = self.evaluate(it)?;
                iterator = Some(self.watch_operands(it, &items)?);
                items
            }
        };
        Ok((value, iterator))
    }

    /// Evaluates a call of `enumerate`, `zip` or `reversed`, and sets its iterator.
    fn wrap_iterators(
        &mut self,
        builtin: Builtin,
        call: &Expression,
        result: &mut Option<Value>,
    ) -> EvalResult<Value> {
        let mut arguments = Arguments::default();
        let mut iterators = Vec::new();
        for part in &call.parts {
            if let ExpressionKind::Keyword(name) = &part.kind {
                arguments.keywords.push((name.clone(), self.evaluate(&part.parts[0])?));
                continue;
            }
            let (value, iterator) = self.evaluate_iterable(part)?;
            iterators.push(iterator.unwrap_or_else(|| self.iterator_of(&value, call.at)));
            arguments.positional.push(value);
        }
        let items = self.builtin(builtin, &arguments, call.at)?;

        let number = match builtin {
            Builtin::Enumerate => Some(arguments.get(1, "start").and_then(number).unwrap_or(0)),
            Builtin::Reversed => items.length().map(|length| length as i64),
            _ => None,
        };
        if let Some(number) = number {
            iterators.truncate(1);
            iterators.push(Value::Int(number));
        }
        *result = Some(tagged(Callable::Builtin(builtin), iterators));
        Ok(items)
    }

    /// Returns an iterator over the `items` of a lazy expression, which notices a change to the
    /// objects that the expression mentions.
    fn watch_operands(&mut self, it: &Expression, items: &Value) -> EvalResult<Value> {
        let mut slots = Vec::new();
        let mut own_variables = Vec::new();
        let mut calls_function = false;
        it.walk(&mut |part| match &part.kind {
            ExpressionKind::Generator | ExpressionKind::Comprehension(_) => {
                for clause in part.parts[1..].chunks(3) {
                    clause[0].walk(&mut |variable| own_variables.extend(self.slot(variable)));
                }
            }
            ExpressionKind::Call(_) | ExpressionKind::CallValue | ExpressionKind::Closure(_) => {
                calls_function = true;
            }
            ExpressionKind::Constant(Value::Function(callable)) => {
                calls_function |= matches!(**callable, Callable::Function(_));
            }
            _ => slots.extend(self.slot(part)),
        });
        slots.retain(|slot| !own_variables.contains(slot));
        if calls_function {
            // The generated variables hold this very loop.
            let variables = self.program.variables.iter().enumerate();
            let declared = variables.filter(|(_, variable)| !variable.is_generated);
            slots.extend(declared.map(|(index, _)| Slot::Global(index)));
        }
        slots.sort();
        slots.dedup();

        let values = slots.into_iter().filter_map(|slot| self.value_in(slot));
        let objects = Value::tuple(values.filter(|it| it.size().is_mutable()).cloned().collect());
        self.spend(objects.size().values / 8, it.at)?;
        let first_values = objects.unshared();
        Ok(tagged(Callable::Builtin(Builtin::Iter), vec![items.clone(), objects, first_values]))
    }

    /// Returns an item of an iterator. The objects in the item may be out of date.
    fn item_at(
        &mut self,
        iterator: &Value,
        position: usize,
        at: SourceLocation,
    ) -> EvalResult<Option<Value>> {
        let parts = match self.latest(iterator) {
            Value::List(items) => return Ok(items.get(position).cloned()),
            Value::Record(fields) => return self.item_of_deque(&fields[0], position, at),
            Value::Tuple(parts) => Arc::clone(parts),
            _ => return Ok(None),
        };
        let [Value::Function(tag), operands @ ..] = &parts[..] else { return Ok(None) };

        match (&**tag, operands) {
            (Callable::Builtin(Builtin::Set), [set, Value::Int(size), order @ ..]) => {
                let latest = self.latest(set);
                if latest.length() != Some(*size as usize) {
                    return Err(changed_in_loop_error(set, at));
                }

                // After an item is replaced, Python may or may not visit the new one.
                if latest != set {
                    self.note_difference(at.line, Difference::SetOrder);
                }
                let items = order.first().unwrap_or(latest).items();
                Ok(items.and_then(|items| items.get(position).cloned()))
            }
            (Callable::Method(view, _), [dict, Value::Tuple(keys)]) => {
                self.entry_at(dict, keys, *view, position, at)
            }
            (Callable::Builtin(Builtin::Enumerate), [inner, Value::Int(start)]) => {
                let number = calculate(Operator::Plus, *start, position as i64, at)?;
                let item = self.item_at(inner, position, at)?;
                Ok(item.map(|item| Value::tuple(vec![number, item])))
            }
            (Callable::Builtin(Builtin::Reversed), [inner, Value::Int(length)]) => {
                match (*length as usize).checked_sub(position + 1) {
                    Some(position) => self.item_at(inner, position, at),
                    None => Ok(None),
                }
            }
            (Callable::Builtin(Builtin::Zip), [_, ..]) => {
                self.spend_each(operands.len(), at)?;
                let items = operands.iter().map(|inner| self.item_at(inner, position, at));
                let items: EvalResult<Option<Vec<Value>>> = items.collect();
                Ok(items?.map(Value::tuple))
            }
            (Callable::Builtin(Builtin::Iter), [items, objects, first_values]) => {
                let mut objects = objects.clone();
                self.refresh(&mut objects, Mark::START, at)?;
                self.spend(objects.size().values / 8, at)?;
                if objects != *first_values {
                    self.note_difference(at.line, Difference::EagerItems);
                }
                self.item_at(items, position, at)
            }
            _ => Ok(None),
        }
    }

    /// Returns an item of the deque that an iterator holds.
    fn item_of_deque(
        &self,
        held: &Value,
        position: usize,
        at: SourceLocation,
    ) -> EvalResult<Option<Value>> {
        match self.latest(held) {
            latest @ Value::List(items) if held.lets_loop_continue(latest) => {
                Ok(items.get(position).cloned())
            }
            _ => fail!(
                at,
                "This deque has changed during the loop over it, which is an error in Python too. Loop over a copy: `for x in list(...)`.",
                "遍历期间，这个双端队列被修改了，这在 Python 中也是错误。请遍历它的副本：`for x in list(...)`。"
            ),
        }
    }

    /// Returns an item of a view of a dict, which must still have these `keys`.
    fn entry_at(
        &mut self,
        dict: &Value,
        keys: &[Value],
        view: Method,
        position: usize,
        at: SourceLocation,
    ) -> EvalResult<Option<Value>> {
        let Value::Dict(entries) = self.latest(dict) else { return Ok(None) };
        let entry = entries.get(entries.index_of_nth(position));
        let is_same_key = entry.map(|(key, _)| key) == keys.get(position);
        if entries.len() != keys.len() || !is_same_key {
            return Err(changed_in_loop_error(dict, at));
        }

        Ok(entry.cloned().map(|(key, value)| match view {
            Method::Keys => key,
            Method::Values => value,
            _ => Value::tuple(vec![key, value]),
        }))
    }
}

fn tagged(tag: Callable, mut operands: Vec<Value>) -> Value {
    operands.insert(0, Value::Function(Arc::new(tag)));
    Value::tuple(operands)
}

pub(super) fn zip_of(iterators: Vec<Value>) -> Value {
    tagged(Callable::Builtin(Builtin::Zip), iterators)
}

fn view_of(dict: &Value, view: Method) -> Value {
    let keys = dict.items().map_or(Value::None, Value::Tuple);
    tagged(Callable::Method(view, Value::None), vec![dict.clone(), keys])
}

#[cold]
fn changed_in_loop_error(collection: &Value, at: SourceLocation) -> EvalStop {
    diagnostic!(
        at,
        "This is {kind} whose keys or items changed during the loop over it, which is an error in Python too. Loop over a copy: `for x in list(...)`.",
        "遍历期间，这个{kind}增加或删除了元素，这在 Python 中也是错误。请遍历它的副本：`for x in list(...)`。",
        kind = collection.kind()
    )
    .into()
}
