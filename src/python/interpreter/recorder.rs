//! Records the data flow of one call in a [`FlowGraph`].

use super::assign::item_index;
use super::method::clamp_index;
use super::operation::number;
use super::{Effect, EvalResult, Flow, Interpreter, too_long_error};
use crate::ast::{Collection, Expression, ExpressionKind as Kind, Operator, Statement};
use crate::diagnostic::SourceLocation;
use crate::flow::{FlowGraph, NodeId, Role, Source};
use crate::library::{Builtin, Method};
use crate::process::{DECIDED, PROPOSED};
use crate::value::{Value, find_dict_entry};
use std::collections::BTreeMap;

/// A process variable by index, or a local one by its position in the stack.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Slot {
    Global(usize),
    Local(usize),
}

pub struct Recorder<'a> {
    graph: &'a mut FlowGraph,
    /// The current node of each process variable.
    pub variables: Vec<NodeId>,
    /// Those nodes at each of the interpreter's [moments](Interpreter::moments).
    pub moments: Vec<Vec<NodeId>>,
    locals: BTreeMap<usize, NodeId>,
    /// The values that no finished expression has consumed, each with the address of its expression.
    stack: Vec<(NodeId, *const Expression)>,
    /// The position in `stack` of the first operand of the current expression or statement.
    base: usize,
    guard: Option<NodeId>,
}

impl<'a> Recorder<'a> {
    pub fn new(graph: &'a mut FlowGraph, variables: Vec<NodeId>, arguments: &[NodeId]) -> Self {
        let stack = arguments.iter().map(|id| (*id, std::ptr::null())).collect();
        let (moments, locals) = (Vec::new(), BTreeMap::new());
        Self { graph, variables, moments, locals, stack, base: 0, guard: None }
    }

    fn operands(&self) -> Vec<NodeId> {
        self.graph.spend((self.stack.len() - self.base) as u32);
        self.stack[self.base..].iter().map(|(id, _)| *id).collect()
    }

    fn latest(&self) -> Option<NodeId> {
        self.stack.last().map(|(id, _)| *id)
    }

    fn value(&self, id: NodeId) -> &Value {
        &self.graph.nodes[id].value
    }

    fn add(
        &mut self,
        value: &Value,
        (source, operands): (Source, Vec<NodeId>),
        at: SourceLocation,
    ) -> NodeId {
        let id = self.graph.add(value.clone(), source, Role::Expression, at);
        (self.graph.nodes[id].operands, self.graph.nodes[id].guard) = (operands, self.guard);
        id
    }

    fn node_of(&self, slot: Slot) -> Option<NodeId> {
        match slot {
            Slot::Global(index) => self.variables.get(index).copied(),
            Slot::Local(index) => self.locals.get(&index).copied(),
        }
    }

    fn store(&mut self, slot: Slot, id: NodeId) {
        match slot {
            Slot::Global(index) => {
                self.graph.nodes[id].role =
                    Role::Store(index, std::mem::replace(&mut self.variables[index], id))
            }
            Slot::Local(index) => drop(self.locals.insert(index, id)),
        }
    }

    /// Records that the latest value is assigned to a variable.
    fn assign(&mut self, slot: Slot, value: &Value, at: SourceLocation) {
        let id = self.add(value, (Source::Among, self.latest().into_iter().collect()), at);
        self.store(slot, id);
    }

    /// Records that a variable's value is derived from its old one.
    fn change(&mut self, slot: Slot, value: &Value, at: SourceLocation) {
        let old = self.node_of(slot);
        let operands = self.operands().into_iter().chain(old).collect();
        let id = self.add(value, (old.map_or(Source::Among, Source::Changed), operands), at);
        self.store(slot, id);
    }

    /// Connects the parameters that start at `base` to the operands of the call.
    pub(super) fn bind(&mut self, base: usize, parameters: &[Option<Value>], at: SourceLocation) {
        let operands = self.operands();
        for (nth, value) in parameters.iter().flatten().enumerate() {
            let id = match operands.get(nth) {
                Some(id) if self.value(*id) == value => *id,
                _ => self.add(value, (Source::Among, operands.clone()), at),
            };
            self.locals.insert(base + nth, id);
        }
    }

    /// Returns the source of a function's result. A constant that is returned after all checks depends
    /// on them all.
    fn returned(&self, value: &Value) -> (Source, Vec<NodeId>) {
        let is_result = |id: &NodeId| {
            let node = &self.graph.nodes[*id];
            let is_constant = matches!(node.source, Source::Created) && node.operands.is_empty();
            node.value == *value && !(is_constant && node.guard == self.guard)
        };
        match self.latest().filter(is_result) {
            Some(id) => (Source::Copy(id), vec![id]),
            None => (Source::Created, self.operands()),
        }
    }

    /// Returns the values with which the call has stopped: the operands of the failing expression or
    /// statement, and the condition under which it ran.
    pub fn last_operands(&self) -> Vec<NodeId> {
        self.operands().into_iter().chain(self.guard).collect()
    }

    /// Adds the result of the recorded call, at its last expression.
    pub fn finish(mut self, value: &Value) -> NodeId {
        let at = self.latest().map_or_default(|id| self.graph.nodes[id].at);
        self.add(value, self.returned(value), at)
    }

    /// Returns the values that an expression has had among the current operands.
    fn values_of(&self, it: &Expression) -> Vec<NodeId> {
        let operands = self.stack[self.base..].iter();
        operands.filter(|(_, of)| std::ptr::eq(*of, it)).map(|(id, _)| *id).collect()
    }

    /// Returns a comprehension's elements or, if it has none, the conditions that excluded them.
    fn elements(&self, generator: &Expression) -> Vec<NodeId> {
        let found = self.values_of(&generator.parts[0]);
        if found.is_empty() { self.operands() } else { found }
    }

    fn child(&self, all: NodeId, key: NodeId) -> Option<Source> {
        let index = match (self.value(all), self.value(key)) {
            (Value::Dict(entries), key) => 2 * find_dict_entry(entries, key).ok()? + 1,
            (Value::List(items) | Value::Tuple(items) | Value::Record(items), key) => {
                item_index(items, key, SourceLocation::default()).ok()?
            }
            _ => return None,
        };
        Some(Source::Child(all, index))
    }

    /// Returns the source of an expression's value, and the operands that determine it.
    fn source(&self, it: &Expression, value: &Value) -> (Source, Vec<NodeId>) {
        use Builtin::{All, Any, Choice, Int, Max, Min, Next, Zip};
        let all = self.operands();
        let generator = it.parts.first().filter(|it| matches!(it.kind, Kind::Generator));
        let generator = generator.filter(|it| self.values_of(it).is_empty());
        let is_collection = value.length().is_some() && !matches!(value, Value::Text(_));
        let source = match (&it.kind, &all[..]) {
            (Kind::And | Kind::Or, &[first, last]) if matches!(value, Value::Bool(is) if *is == matches!(it.kind, Kind::And)) =>
            {
                return (Source::Created, vec![last, first]);
            }
            (Kind::And | Kind::Or | Kind::Conditional | Kind::NamedValue, &[.., last]) => {
                Source::Copy(last)
            }
            (Kind::Subscript, &[all, key]) => self.child(all, key).unwrap_or(Source::Created),
            (Kind::Method(Method::Get), &[all, key, ref default @ ..]) => self
                .child(all, key)
                .or(default.first().map(|id| Source::Copy(*id)))
                .unwrap_or(Source::Created),
            (Kind::Iterator, &[all]) if matches!(value, Value::List(_)) => Source::Copy(all),
            (Kind::Item, &[all, position]) => {
                let is_list = matches!(self.value(all), Value::List(_));
                let child = if is_list { self.child(all, position) } else { None };
                return (child.unwrap_or(Source::Among), vec![all]);
            }
            (Kind::Method(Method::Values), &[all]) => Source::Values(all),
            (Kind::Method(Method::Items), &[all]) => Source::Entries(all),
            (Kind::Collection(Collection::Tuple | Collection::List), _) => Source::Items,
            (Kind::Comprehension(Collection::List) | Kind::Generator, _) => {
                return (Source::Items, self.elements(it));
            }
            (Kind::Collection(Collection::Dict), _) => Source::Pairs,
            (Kind::Comprehension(Collection::Dict), _) => {
                return (Source::Pairs, self.elements(it));
            }
            (Kind::Operation(Operator::Plus), &[first, second]) if is_collection => {
                Source::Joined(first, second)
            }
            (Kind::Comprehension(_), _) => return (Source::Among, self.elements(it)),
            (Kind::Builtin(builtin @ (Any | All | Next)), _) if let Some(generator) = generator => {
                let mut elements = self.elements(generator);
                if *builtin != Next && value.is_true() == (*builtin == Any) {
                    elements = elements.pop().into_iter().collect();
                }
                return (if *builtin == Next { Source::Among } else { Source::Created }, elements);
            }
            (Kind::Builtin(Zip), _) => Source::Zip,
            (Kind::Builtin(Min | Max | Next | Choice | Int), _) => {
                // The operands after a `key` function are its results.
                let options =
                    all.iter().take_while(|id| !matches!(self.value(**id), Value::Function(_)));
                return (Source::Among, options.copied().collect());
            }
            (Kind::CallValue, [_, fields @ ..])
                if value.as_record().is_some() && matches!(it.parts[0].kind, Kind::Constant(_)) =>
            {
                return (Source::Items, fields.to_vec());
            }
            (Kind::Call(_) | Kind::CallValue | Kind::Coroutine, _) => return self.returned(value),
            (Kind::Slice, &[all, from, ..]) => {
                let length = self.value(all).length().unwrap_or(0);
                let start = clamp_index(number(self.value(from)).unwrap_or(0), length);
                return (Source::Slice(all, start), vec![all]);
            }
            (Kind::Method(method), _) if method.is_mutating() => Source::Among,
            (_, [_, ..]) if is_collection || value.as_record().is_some() => Source::Among,
            _ => Source::Created,
        };
        (source, all)
    }

    /// Records the effects of a call of `send` or of a built-in function.
    fn effects(&mut self, it: &Expression, effects: &[Effect]) {
        let operands = self.operands();
        match (&it.kind, effects.last()) {
            (Kind::Send(kind), Some(Effect::Send { message: last, .. })) => {
                let fields = Value::tuple(last.fields.to_vec());
                let given = operands.get(1 + usize::from(kind.is_none())..).unwrap_or_default();
                let id = self.add(&fields, (Source::Items, given.to_vec()), it.at);
                self.graph.nodes[id].role = Role::Send(last.kind.clone());
                for effect in effects {
                    if let Effect::Send { to, message } = effect
                        && message == last
                    {
                        self.graph.add_message(*to, message, id);
                    }
                }
            }
            (Kind::Builtin(Builtin::Decide), Some(Effect::Decide(value))) => {
                self.assign(Slot::Global(DECIDED), &Value::Int((*value).into()), it.at)
            }
            (Kind::Builtin(Builtin::Propose), Some(Effect::Propose(value))) => {
                self.assign(Slot::Global(PROPOSED), &Value::Int((*value).into()), it.at)
            }
            _ => {}
        }
    }
}

fn role(it: &Expression) -> Role {
    match it.kind {
        Kind::Operation(operator) if operator.is_comparison() => Role::Comparison(operator),
        Kind::Builtin(builtin) => Role::Call(builtin),
        _ => Role::Expression,
    }
}

impl Interpreter<'_> {
    /// Returns the variable that an expression names.
    #[inline]
    pub(super) fn slot(&self, it: &Expression) -> Option<Slot> {
        match it.kind {
            Kind::Global(index) => Some(Slot::Global(index.into())),
            Kind::Local(index) => Some(Slot::Local(self.base + usize::from(index))),
            Kind::Outer(levels, index) => Some(Slot::Local(self.outer_index(levels, index))),
            _ => None,
        }
    }

    /// Starts a new list of operands. Returns the base and the guard to restore afterwards.
    fn open_operands(&mut self) -> (usize, Option<NodeId>) {
        let Some(recorder) = &mut self.recorder else { return (0, None) };
        (std::mem::replace(&mut recorder.base, recorder.stack.len()), recorder.guard)
    }

    #[cold]
    pub(super) fn evaluate_recorded(&mut self, it: &Expression) -> EvalResult<Value> {
        self.record(it, &mut |this| this.evaluate_unrecorded(it))
    }

    /// Records the value of an expression, which `compute` evaluates.
    #[cold]
    pub(super) fn record(
        &mut self,
        it: &Expression,
        compute: &mut dyn FnMut(&mut Self) -> EvalResult<Value>,
    ) -> EvalResult<Value> {
        let ((base, guard), effects, slot) =
            (self.open_operands(), self.effects.len(), self.slot(it));
        let value = compute(self)?;
        let Some(recorder) = self.recorder.as_mut().filter(|it| !it.graph.is_abandoned()) else {
            return Err(too_long_error(it.at));
        };
        recorder.guard = guard;
        recorder.effects(it, &self.effects[effects..]);
        let source = match slot.and_then(|slot| recorder.node_of(slot)) {
            Some(variable) => (Source::Copy(variable), Vec::new()),
            None => recorder.source(it, &value),
        };
        let id = recorder.add(&value, source, it.at);
        recorder.graph.nodes[id].role = role(it);
        recorder.stack.truncate(std::mem::replace(&mut recorder.base, base));
        recorder.stack.push((id, it));
        Ok(value)
    }

    #[cold]
    pub(super) fn test_recorded(&mut self, condition: &Expression) -> EvalResult<bool> {
        let value = self.evaluate_recorded(condition)?;
        if let Some(recorder) = &mut self.recorder {
            recorder.guard = recorder.latest();
        }
        Ok(value.is_true())
    }

    #[cold]
    pub(super) fn statement_recorded(&mut self, statement: &Statement) -> EvalResult<Flow> {
        let outer = self.open_operands();
        let flow = self.statement(statement)?;
        if let Some(recorder) = &mut self.recorder {
            (recorder.base, recorder.guard) = outer;
        }
        Ok(flow)
    }

    #[cold]
    pub(super) fn record_assignment(&mut self, slot: Slot, at: SourceLocation) {
        if let (Some(value), Some(recorder)) = (self.value_in(slot).cloned(), &mut self.recorder) {
            recorder.assign(slot, &value, at);
        }
    }

    #[cold]
    pub(super) fn record_change(&mut self, slot: Slot, at: SourceLocation) {
        if let (Some(value), Some(recorder)) = (self.value_in(slot).cloned(), &mut self.recorder) {
            recorder.change(slot, &value, at);
        }
    }

    /// Returns the node of the latest value, if values are recorded.
    #[inline]
    pub(super) fn latest_node(&self) -> Option<NodeId> {
        self.recorder.as_ref()?.latest()
    }

    /// Assigns item `index` of the collection whose node is `all`, in a loop or in unpacking.
    #[inline]
    pub(super) fn assign_item(
        &mut self,
        to: &Expression,
        all: Option<NodeId>,
        index: usize,
        item: &Value,
    ) -> EvalResult<()> {
        if let Some(all) = all {
            self.record_item(all, index, item, to.at)?;
        }
        self.assign(to, item.clone())
    }

    /// Replaces the latest operand by its items, for `*items`.
    pub(super) fn record_unpacking(
        &mut self,
        items: &[Value],
        at: SourceLocation,
    ) -> EvalResult<()> {
        let Some((all, _)) = self.recorder.as_mut().and_then(|it| it.stack.pop()) else {
            return Ok(());
        };
        items
            .iter()
            .enumerate()
            .try_for_each(|(index, item)| self.record_item(all, index, item, at))
    }

    #[cold]
    fn record_item(
        &mut self,
        all: NodeId,
        index: usize,
        item: &Value,
        at: SourceLocation,
    ) -> EvalResult<()> {
        let Some(recorder) = self.recorder.as_mut().filter(|it| !it.graph.is_abandoned()) else {
            return Err(too_long_error(at));
        };
        recorder.guard = recorder.graph.nodes[all].guard;
        let index = match recorder.value(all) {
            Value::Dict(entries) => 2 * entries.index_of_nth(index),
            _ => index,
        };
        let id = recorder.add(item, (Source::Child(all, index), vec![all]), at);
        recorder.stack.push((id, std::ptr::null()));
        Ok(())
    }
}
