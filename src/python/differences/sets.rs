//! Warnings about code whose result depends on the order of a set, which is sorted here.
//!
//! These are the uses that the source shows. The interpreter finds the others when they run.

use super::runtime::Difference;
use super::{VariableId, contains, variable_id};
use crate::ast::{
    Awaited, Collection, Expression, ExpressionKind as Kind, Operator, Statement, StatementKind,
    all_statements,
};
use crate::diagnostic::{Diagnostic, SourceLocation};
use crate::library::{Builtin, Method};
use crate::program::{Handler, Program};
use crate::value::{Callable, Value};
use crate::variables::assignments;
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of passes over the program. Each follows values one step further against the
/// order of the source.
const MAX_PASSES: usize = 8;

/// The number of levels of nested collections that are followed.
const DEPTH: usize = 4;

/// The relation of a value to Python's order. A variable has the last that it may have.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
enum Order {
    #[default]
    Unrelated,
    /// A sequence in the order of a set.
    Sequence,
    /// A set, or a dict whose keys come from one.
    Unordered,
}

/// The order of a value, of its items, of their items, and so on.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct Orders([Order; DEPTH]);

impl Orders {
    fn own(self) -> Order {
        self.0[0]
    }

    fn with_own(mut self, own: Order) -> Self {
        self.0[0] = own;
        self
    }

    fn item(mut self) -> Self {
        self.0[0] = Order::Unrelated;
        self.0.rotate_left(1);
        self
    }

    /// Returns the orders of a list with such items.
    fn in_list(mut self) -> Self {
        self.0.rotate_right(1);
        self.with_own(Order::Unrelated)
    }

    fn join(self, other: Self) -> Self {
        Self(std::array::from_fn(|level| self.0[level].max(other.0[level])))
    }

    /// Returns the orders of a list with the same items.
    fn as_list(self) -> Self {
        self.with_own(if self.own() >= Order::Sequence {
            Order::Sequence
        } else {
            Order::Unrelated
        })
    }
}

/// Something whose values are summarized together.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Slot<'a> {
    Variable(VariableId),
    /// The fields and constant keys of this name, in all records and dicts.
    Field(&'a str),
    /// The result of a function.
    Result(usize),
}

struct Analysis<'a> {
    program: &'a Program,
    slots: BTreeMap<Slot<'a>, Orders>,
    /// The process variables, which a property reads as fields.
    globals: BTreeMap<&'a str, u16>,
    handlers: BTreeMap<&'a str, &'a Handler>,
    /// The functions that append to a process variable or deliver, directly or through calls.
    appending: BTreeSet<usize>,
    has_grown: bool,
    function: usize,
    found: BTreeSet<SourceLocation>,
}

pub fn find(program: &Program) -> Vec<Diagnostic> {
    find_uses(program).into_iter().map(|at| Difference::SetOrder.warning_at(at)).collect()
}

fn find_uses(program: &Program) -> BTreeSet<SourceLocation> {
    let mut analysis = Analysis {
        program,
        slots: BTreeMap::new(),
        globals: program.variables.iter().map(|it| it.name.as_str()).zip(0..).collect(),
        handlers: program.messages.iter().map(|it| (&*it.name, it)).collect(),
        appending: BTreeSet::new(),
        has_grown: true,
        function: 0,
        found: BTreeSet::new(),
    };
    for _ in 0..MAX_PASSES {
        if !std::mem::take(&mut analysis.has_grown) {
            break;
        }
        analysis.found.clear();
        for (index, function) in program.all_code().enumerate() {
            analysis.function = index;
            for (parameter, default) in function.parameters.iter().zip(&function.defaults) {
                let orders = default.as_ref().map(|it| analysis.orders(it)).unwrap_or_default();
                analysis.infer(Slot::Field(parameter), orders);
            }
            all_statements(&function.body).into_iter().for_each(|it| analysis.statement(it));
            function.walk(&mut |it| {
                analysis.follow_values(it);
                analysis.record_appending(it);
                analysis.check_expression(it);
            });
        }
    }
    analysis.found
}

impl<'a> Analysis<'a> {
    fn orders(&self, it: &Expression) -> Orders {
        use Builtin::{
            Chain, Choice, DeepCopy, Deque, Filter, Iter, List, Reversed, Sorted, Tuple,
        };
        use Operator::{Intersection, Minus, Plus, Times, Union, Xor};
        if let Some(id) = variable_id(it, self.function) {
            return self.slot(Slot::Variable(id));
        }
        if let Some(orders) = self.new_dict(it).or_else(|| new_set(it)) {
            return orders;
        }
        match (&it.kind, &it.parts[..]) {
            (Kind::Call(function), _) => self.slot(Slot::Result(usize::from(*function))),
            (Kind::CallValue, [factory]) => self.made_by(factory),
            (Kind::Await(Awaited::Helper | Awaited::Gather) | Kind::Coroutine, [call]) => {
                self.orders(call)
            }
            (
                Kind::Await(Awaited::Reply),
                [Expression { kind: Kind::Send(Some(kind)), .. }, ..],
            ) => {
                let callee = self.handlers.get(&**kind);
                callee.map(|it| self.slot(Slot::Result(it.function))).unwrap_or_default()
            }
            (Kind::Subscript, [all, key]) => self.entry(all, key),
            (
                Kind::Method(Method::Get | Method::SetDefault | Method::Pop),
                [all, key, rest @ ..],
            ) => self.entry(all, key).join(self.join_all(rest)),
            (Kind::Method(Method::Pop | Method::PopLeft), [all])
            | (Kind::Builtin(Choice | Builtin::Next | Builtin::Min | Builtin::Max), [all, ..]) => {
                self.orders(all).item()
            }
            (Kind::Conditional, [_, values @ ..])
            | (Kind::NamedValue, [_, values @ ..])
            | (Kind::And | Kind::Or | Kind::Keyword(_), values)
            | (Kind::Method(Method::Copy) | Kind::Builtin(Builtin::Copy | DeepCopy), values)
            | (Kind::Operation(Union | Intersection | Xor | Minus | Plus | Times), values) => {
                self.join_all(values)
            }
            (
                Kind::Method(Method::Keys | Method::Values | Method::Items | Method::MostCommon),
                [all, ..],
            ) => {
                let dict = self.orders(all);
                let items = match it.kind {
                    Kind::Method(Method::Values) => dict,
                    Kind::Method(Method::Items) => dict.in_list(),
                    _ => Orders::default(),
                };
                items.with_own(dict.as_list().own())
            }
            (Kind::Builtin(Sorted), [all, ..]) => self.orders(all).with_own(Order::Unrelated),
            (Kind::Builtin(List | Tuple | Deque | Iter | Reversed | Filter | Chain), parts) => {
                self.join_all(parts).as_list()
            }
            (Kind::Slice, [all, ..]) => self.orders(all),
            (Kind::Builtin(_), parts) if it.is_lazy() => {
                let all = self.join_all(parts).as_list();
                all.item().in_list().in_list().with_own(all.own())
            }
            (Kind::Collection(Collection::List | Collection::Tuple), parts) => {
                let add = |all: Orders, part: &Expression| match part.kind {
                    Kind::Starred => all.join(self.orders(&part.parts[0]).as_list()),
                    _ => all.join(self.orders(part).in_list()),
                };
                parts.iter().fold(Orders::default(), add)
            }
            (Kind::Generator | Kind::Comprehension(Collection::List), [element, clauses @ ..]) => {
                let is_unsorted = clauses.chunks(3).any(|clause| self.is_unsorted(&clause[1]));
                let own = if is_unsorted { Order::Sequence } else { Order::Unrelated };
                self.orders(element).in_list().with_own(own)
            }
            _ => Orders::default(),
        }
    }

    /// Returns the orders of an expression that creates a dict.
    fn new_dict(&self, it: &Expression) -> Option<Orders> {
        use Builtin::{Counter, DefaultDict, Dict, FromKeys};
        let value_of = |entry: &Expression| match (&entry.kind, &entry.parts[..]) {
            (Kind::Collection(_), [_, value]) => self.orders(value),
            _ => Orders::default(),
        };
        let (values, has_keys_of_set) = match (&it.kind, &it.parts[..]) {
            (Kind::Comprehension(Collection::Dict), [entry, clauses @ ..]) => {
                (value_of(entry), clauses.chunks(3).any(|clause| self.is_unsorted(&clause[1])))
            }
            (Kind::Collection(Collection::Dict), entries) => {
                (entries.iter().map(value_of).fold(Orders::default(), Orders::join), false)
            }
            (Kind::Builtin(FromKeys | Counter), [items, values @ ..]) => {
                (self.join_all(values), self.is_unsorted(items))
            }
            (Kind::Builtin(DefaultDict), [factory, ..]) => (self.made_by(factory), false),
            (Kind::Builtin(Dict | Counter), parts) => {
                (self.join_all(parts).item(), parts.iter().any(|it| self.is_unsorted(it)))
            }
            _ => return None,
        };
        let own = if has_keys_of_set { Order::Unordered } else { Order::Unrelated };
        Some(values.in_list().with_own(own))
    }

    /// Returns the orders of the result of a function without parameters.
    fn made_by(&self, factory: &Expression) -> Orders {
        match &factory.kind {
            Kind::Closure(index) => {
                self.slot(Slot::Result(self.program.functions.len() + usize::from(*index)))
            }
            Kind::Constant(Value::Function(callable)) => match **callable {
                Callable::Builtin(it) => {
                    self.orders(&Expression::leaf(factory.at, Kind::Builtin(it)))
                }
                Callable::Function(index) => self.slot(Slot::Result(index.into())),
                _ => Orders::default(),
            },
            _ => Orders::default(),
        }
    }

    /// Returns the orders of `all[key]`.
    fn entry(&self, all: &Expression, key: &Expression) -> Orders {
        let Kind::Constant(Value::Text(name)) = &key.kind else { return self.orders(all).item() };
        let global =
            self.globals.get(&**name).map(|index| self.slot(Slot::Variable((None, *index))));
        self.slot(Slot::Field(name)).join(global.unwrap_or_default())
    }

    fn slot(&self, slot: Slot) -> Orders {
        let slots: &BTreeMap<Slot, Orders> = &self.slots;
        slots.get(&slot).copied().unwrap_or_default()
    }

    fn join_all(&self, all: &[Expression]) -> Orders {
        all.iter().map(|it| self.orders(it)).fold(Orders::default(), Orders::join)
    }

    fn is_unsorted(&self, it: &Expression) -> bool {
        self.orders(it).own() >= Order::Sequence
    }

    fn is_unpacked_in_order(&self, argument: &Expression) -> bool {
        matches!(argument.kind, Kind::Starred) && self.is_unsorted(&argument.parts[0])
    }

    fn infer(&mut self, slot: Slot<'a>, orders: Orders) {
        let joined = self.slot(slot).join(orders);
        if joined != self.slot(slot) {
            self.slots.insert(slot, joined);
            self.has_grown = true;
        }
    }

    /// Records that a value is assigned to a target.
    fn store(&mut self, target: &'a Expression, orders: Orders) {
        if let Some(variable) = variable_id(target, self.function) {
            return self.infer(Slot::Variable(variable), orders);
        }
        match (&target.kind, &target.parts[..]) {
            (Kind::Subscript | Kind::Method(Method::Get | Method::SetDefault), [all, key, ..]) => {
                if let Kind::Constant(Value::Text(name)) = &key.kind {
                    self.infer(Slot::Field(name), orders);
                }
                self.store(all, orders.in_list());
            }
            // The first of a pair is usually a key or an index.
            (Kind::Collection(_), [.., last]) => self.store(last, orders.item()),
            _ => {}
        }
    }

    fn statement(&mut self, statement: &'a Statement) {
        for (target, value) in assignments(&statement.kind) {
            let orders = self.orders(value);
            let depends = match (variable_id(target, self.function), &target.kind) {
                (Some((Some(_), _)), _) => false,
                (_, Kind::Collection(_)) => orders.own() >= Order::Sequence,
                _ => orders.own() == Order::Sequence,
            };
            if depends {
                self.found.insert(value.at);
            } else {
                self.store(target, orders);
            }
        }

        match &statement.kind {
            StatementKind::For(variables, items, body, _) => {
                self.store(variables, self.orders(items).item());
                if self.is_unsorted(items) && depends_on_order(variables, body, &self.appending) {
                    self.found.insert(items.at);
                }
            }
            StatementKind::Update(_, Operator::Plus, more) if self.is_unsorted(more) => {
                self.found.insert(more.at);
            }
            StatementKind::Return(value) => {
                self.infer(Slot::Result(self.function), self.orders(value))
            }
            _ => {}
        }
    }

    /// Records the values that an expression binds, passes or stores.
    fn follow_values(&mut self, it: &'a Expression) {
        match (&it.kind, &it.parts[..]) {
            (Kind::Call(function), arguments) => self.pass(usize::from(*function), 0, arguments),
            (Kind::Send(Some(kind)), [_, fields @ ..]) => {
                if let Some(handler) = self.handlers.get(&**kind).copied() {
                    self.pass(handler.function, handler.has_sender.into(), fields);
                }
            }
            (Kind::CallValue, [callee, fields @ ..]) => {
                if let Kind::Constant(Value::Function(callable)) = &callee.kind
                    && let Callable::Class(class) = &**callable
                {
                    for (name, field) in class.names.iter().zip(fields) {
                        self.infer(Slot::Field(name), self.orders(field));
                    }
                }
            }
            (Kind::Keyword(name), [value]) => self.infer(Slot::Field(name), self.orders(value)),
            (Kind::Collection(Collection::Tuple), [key, value]) => {
                if let Kind::Constant(Value::Text(name)) = &key.kind {
                    self.infer(Slot::Field(name), self.orders(value));
                }
            }
            (Kind::NamedValue, [target, value]) => self.store(target, self.orders(value)),
            (Kind::Method(Method::SetDefault), [_, _, value]) => self.store(it, self.orders(value)),
            (Kind::Method(Method::Append), [list, item]) => {
                self.store(list, self.orders(item).in_list());
            }
            (Kind::Comprehension(_) | Kind::Generator, [_, clauses @ ..]) => {
                for clause in clauses.chunks(3) {
                    self.store(&clause[0], self.orders(&clause[1]).item());
                }
            }
            _ => {}
        }
    }

    fn record_appending(&mut self, it: &Expression) {
        let appends = match it.kind {
            Kind::Method(Method::Append | Method::AppendLeft | Method::Extend | Method::Insert) => {
                matches!(it.parts[0].kind, Kind::Global(_))
            }
            Kind::Builtin(builtin) => matches!(builtin, Builtin::Deliver | Builtin::Submit),
            Kind::Call(function) => self.appending.contains(&function.into()),
            _ => false,
        };
        self.has_grown |= appends && self.appending.insert(self.function);
    }

    /// Records the arguments of a call, from the parameter `first` on.
    fn pass(&mut self, function: usize, first: u16, arguments: &[Expression]) {
        let parameters = &self.program.functions[function].parameters;
        for (position, argument) in (first..).zip(arguments) {
            let parameter = match &argument.kind {
                Kind::Keyword(name) => parameters.iter().position(|it| **it == **name),
                _ => Some(position.into()),
            };
            if let Some(parameter) = parameter {
                let variable = (Some(function), parameter as u16);
                self.infer(Slot::Variable(variable), self.orders(argument));
            }
        }
    }

    fn check_expression(&mut self, it: &Expression) {
        let is_sequence = |it: &Expression| self.orders(it).own() == Order::Sequence;
        let depends = match (&it.kind, &it.parts[..]) {
            (Kind::Method(Method::Pop | Method::PopItem), [all]) => self.is_unsorted(all),
            (
                Kind::Subscript
                | Kind::Slice
                | Kind::Method(Method::Pop | Method::PopLeft | Method::Index)
                | Kind::Builtin(Builtin::Next | Builtin::Deliver),
                [all, ..],
            ) => is_sequence(all),
            (Kind::Method(Method::Join | Method::Extend), [_, all])
            | (Kind::Builtin(Builtin::Sum), [all, Expression { kind: Kind::Collection(_), .. }])
            | (Kind::Builtin(Builtin::Reduce), [_, all, ..]) => self.is_unsorted(all),
            (Kind::Method(Method::Append), [_, item]) => is_sequence(item),
            // These pair each item with its position.
            (Kind::Builtin(Builtin::Enumerate | Builtin::Zip), all) => {
                all.iter().any(|it| self.is_unsorted(it))
            }
            (Kind::Call(_) | Kind::CallValue | Kind::Send(_), arguments)
                if arguments.iter().any(|it| self.is_unpacked_in_order(it)) =>
            {
                true
            }
            (
                Kind::Builtin(Builtin::Min | Builtin::Max | Builtin::Sorted)
                | Kind::Method(Method::Sort),
                [all, options @ ..],
            ) => options.iter().any(|it| may_tie(it, self.program)) && self.is_unsorted(all),
            (Kind::Operation(Operator::Equal | Operator::NotEqual), parts) => {
                parts.iter().any(|it| is_sequence(it) && !matches!(it.kind, Kind::Method(_)))
            }
            (Kind::Send(_), [_, fields @ ..]) => fields.iter().any(is_sequence),
            _ => false,
        };
        self.found.extend(depends.then_some(it.at));
    }
}

/// Returns the orders of an expression that creates a set.
fn new_set(it: &Expression) -> Option<Orders> {
    use Operator::{Intersection, Minus, Union, Xor};
    let is_set = match it.kind {
        Kind::Collection(Collection::Set)
        | Kind::Comprehension(Collection::Set)
        | Kind::Builtin(Builtin::Set | Builtin::FrozenSet) => true,
        Kind::Method(method) => (Method::Union..=Method::SymmetricDifference).contains(&method),
        Kind::Operation(Minus | Intersection | Xor | Union) => {
            it.parts.iter().any(Expression::is_lazy)
        }
        _ => false,
    };
    is_set.then(|| Orders::default().with_own(Order::Unordered))
}

/// True for a `key=` argument, unless it breaks ties by the item, as `lambda p: (votes[p], p)` does.
fn may_tie(argument: &Expression, program: &Program) -> bool {
    if !matches!(&argument.kind, Kind::Keyword(name) if &**name == "key") {
        return false;
    }
    let Kind::Closure(index) = argument.parts[0].kind else { return true };
    let [Statement { kind: StatementKind::Return(key), .. }] =
        &program.closures[usize::from(index)].body[..]
    else {
        return true;
    };
    !matches!(key.kind, Kind::Collection(_))
        || !key.parts.iter().any(|it| matches!(it.kind, Kind::Local(0)))
}

/// True if a loop builds a sequence, or keeps its first or last item. The `appending` functions
/// build one.
fn depends_on_order(
    variables: &Expression,
    body: &[Statement],
    appending: &BTreeSet<usize>,
) -> bool {
    let mentions = |it: &Expression, names: &Expression| {
        contains(it, &|part| {
            variable_id(part, 0)
                .is_some_and(|id| contains(names, &|it| variable_id(it, 0) == Some(id)))
        })
    };
    let is_ordered = |it: &Expression| match it.kind {
        Kind::Method(Method::Append | Method::AppendLeft | Method::Extend | Method::Insert)
        | Kind::Send(_) => !mentions(&it.parts[0], variables),
        Kind::Builtin(builtin) => {
            matches!(builtin, Builtin::Deliver | Builtin::Submit | Builtin::CreateTask)
        }
        Kind::Call(function) => appending.contains(&function.into()) && mentions(it, variables),
        // Others see the state between two items.
        Kind::Await(_) => true,
        _ => false,
    };
    all_statements(body).into_iter().any(|statement| {
        // An unconditional assignment to a local variable only names a part of the item.
        let is_conditional = body.binary_search_by_key(&statement.at, |it| it.at).is_err();
        let keeps = |(target, value): (&Expression, &Expression)| {
            let outlives_item = match variable_id(target, 0) {
                Some((local, _)) => local.is_none() || is_conditional,
                None => matches!(target.kind, Kind::Subscript) && !mentions(target, variables),
            };
            outlives_item && mentions(value, variables) && !mentions(value, target)
        };
        match &statement.kind {
            StatementKind::Break => true,
            StatementKind::Return(value) => mentions(value, variables),
            StatementKind::Update(_, Operator::Plus, more) => matches!(
                more.kind,
                Kind::Collection(_) | Kind::FString | Kind::Builtin(Builtin::Str)
            ),
            kind => {
                assignments(kind).into_iter().any(keeps)
                    || kind.expressions().iter().any(|it| contains(it, &is_ordered))
            }
        }
    })
}
