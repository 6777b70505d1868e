//! The families of a program's values: the variables and parameters between which values move.
//!
//! Two of them are in one family if the program assigns, sends, appends or equates one to the other.
//! This is unification as in Steensgaard's analysis (1996). It only chooses the colours of a picture,
//! so a construct that it does not know connects nothing.

use crate::ast::{
    Awaited, Collection, Expression, ExpressionKind, Function, Operator, StatementKind,
    all_statements,
};
use crate::calls::answered_kind;
use crate::library::{Builtin, Method};
use crate::parse::PREDEFINED_VARIABLES;
use crate::process::{DECIDED, EVERYONE, ME, OTHERS, PROPOSED};
use crate::program::{Handler, Program};
use crate::value::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The depth to which the parts of a family are followed.
const MAX_DEPTH: u32 = 4;

/// A set of variables and parameters that hold the same kind of value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Family(usize);

/// A part of a collection or a tuple.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum FamilyPart {
    Key,
    /// An item of a list or a set, or a value of a dict.
    Item,
    Field(usize),
    /// The value of a constant key of a dict, by a number for that key.
    Entry(usize),
}

/// The families of one program, as a union-find forest whose first nodes are the process variables.
#[derive(Clone, Debug, Default)]
pub struct Families {
    parents: Vec<usize>,
    parts: Vec<BTreeMap<FamilyPart, Family>>,
    /// The node of the first local variable of each function, in the order of `Program::all_code`.
    locals: Vec<usize>,
    /// The node of the result of each function that a program awaits, by the function's index.
    results: BTreeMap<usize, Family>,
    /// The numbers of the constant keys of dicts.
    keys: BTreeMap<Arc<str>, usize>,
}

impl Families {
    pub fn new(program: &Program) -> Self {
        let mut families = Self::default();
        families.add(program.variables.len());
        for function in program.all_code() {
            let first = families.add(function.locals.len());
            families.locals.push(first.0);
        }
        for (index, function) in program.functions.iter().enumerate() {
            let is_callee = program.messages.iter().any(|it| it.takes_call && it.function == index);
            if is_callee || function.is_async {
                let result = families.add(1);
                families.results.insert(index, result);
            }
        }

        let mut analysis = Analysis { program, families, function: 0 };
        analysis.connect_predefined();
        // The top level comes first, because it tells dicts from lists.
        let code: Vec<(usize, &Function)> = program.all_code().enumerate().collect();
        let (functions, top_level) = code.split_at(code.len() - program.initializers.len());
        for (index, function) in top_level.iter().chain(functions) {
            analysis.function = *index;
            all_statements(&function.body).into_iter().for_each(|it| analysis.statement(&it.kind));
        }
        analysis.families.join_entries_with_items();
        analysis.families
    }

    pub fn of_variable(&self, index: usize) -> Family {
        self.root(Family(index))
    }

    /// Returns the family of a message's or a timer's field.
    pub fn of_field(&self, handler: &Handler, nth: usize) -> Family {
        if answered_kind(&handler.name).is_some() {
            return self.root(self.results[&handler.function]);
        }
        self.root(Family(self.locals[handler.function] + usize::from(handler.has_sender) + nth))
    }

    /// Returns the family of process numbers.
    pub fn processes(&self) -> Family {
        self.of_variable(ME)
    }

    /// Returns the family of the values that are proposed, decided or delivered.
    pub fn decisions(&self) -> Family {
        self.of_variable(DECIDED)
    }

    /// Returns the family of a part. If the program never takes that part, it is `whole`.
    pub fn part(&self, whole: Family, part: FamilyPart) -> Family {
        self.root(self.parts[self.root(whole).0].get(&part).copied().unwrap_or(whole))
    }

    /// Returns the family of the value that a dict has for a key.
    pub fn entry(&self, dict: Family, key: &Value) -> Family {
        let number = if let Value::Text(key) = key { self.keys.get(key) } else { None };
        let entry = number.map(|it| FamilyPart::Entry(*it)).filter(|it| self.has_part(dict, *it));
        self.part(dict, entry.unwrap_or(FamilyPart::Item))
    }

    /// Returns the families of the single values within a family's values.
    pub fn leaves(&self, family: Family) -> BTreeSet<Family> {
        let mut all = BTreeSet::from([self.root(family)]);
        for _ in 0..MAX_DEPTH {
            let inner = |whole: &Family| {
                let parts = &self.parts[whole.0];
                parts.values().map(|it| self.root(*it)).chain(parts.is_empty().then_some(*whole))
            };
            all = all.iter().flat_map(inner).collect();
        }
        all
    }

    /// Adds families, and returns the first.
    fn add(&mut self, count: usize) -> Family {
        let first = self.parents.len();
        self.parents.extend(first..first + count);
        self.parts.resize(first + count, BTreeMap::new());
        Family(first)
    }

    fn root(&self, Family(mut node): Family) -> Family {
        while self.parents[node] != node {
            node = self.parents[node];
        }
        Family(node)
    }

    fn has_part(&self, whole: Family, part: FamilyPart) -> bool {
        self.parts[self.root(whole).0].contains_key(&part)
    }

    fn make_part(&mut self, whole: Family, part: FamilyPart) -> Family {
        if !self.has_part(whole, part) {
            let (root, new) = (self.root(whole), self.add(1));
            self.parts[root.0].insert(part, new);
        }
        self.part(whole, part)
    }

    fn join(&mut self, a: Family, b: Family) -> Family {
        let mut pairs = vec![(a, b)];
        while let Some((a, b)) = pairs.pop() {
            let (a, b) = (self.root(a), self.root(b));
            let (kept, merged) = (a.min(b), a.max(b));
            if kept == merged {
                continue;
            }
            self.parents[merged.0] = kept.0;
            for (part, family) in std::mem::take(&mut self.parts[merged.0]) {
                pairs.push((*self.parts[kept.0].entry(part).or_insert(family), family));
            }
        }
        self.root(a)
    }

    fn join_part(&mut self, whole: Family, part: FamilyPart, value: Family) {
        let part = self.make_part(whole, part);
        self.join(part, value);
    }

    /// Returns the part of a dict that a key selects. A constant string is the name of a field.
    fn part_at(&mut self, key: &Expression) -> FamilyPart {
        let ExpressionKind::Constant(Value::Text(name)) = &key.kind else {
            return FamilyPart::Item;
        };
        let next = self.keys.len();
        FamilyPart::Entry(*self.keys.entry(name.clone()).or_insert(next))
    }

    /// Joins the fields of each dict that is also used with other keys, which may name any of them.
    fn join_entries_with_items(&mut self) {
        for node in 0..self.parts.len() {
            let Some(&items) = self.parts[node].get(&FamilyPart::Item) else { continue };
            let entries = self.parts[node].range(FamilyPart::Entry(0)..).map(|(_, it)| *it);
            for entry in entries.collect::<Vec<_>>() {
                self.join(items, entry);
            }
        }
    }

    /// Returns the family of the values that a loop or `in` finds: the keys of a dict, or else the items.
    fn members(&mut self, whole: Family) -> Family {
        let is_dict = self.has_part(whole, FamilyPart::Key);
        self.make_part(whole, if is_dict { FamilyPart::Key } else { FamilyPart::Item })
    }
}

/// A pass over a program that joins the families that its code connects.
struct Analysis<'a> {
    program: &'a Program,
    families: Families,
    /// The index of the function that is visited.
    function: usize,
}

impl Analysis<'_> {
    fn connect_predefined(&mut self) {
        let families = &mut self.families;
        let everyone = families.join(Family(EVERYONE.into()), Family(OTHERS.into()));
        families.join_part(everyone, FamilyPart::Item, Family(ME));
        families.join(Family(DECIDED), Family(PROPOSED));
        for handler in self.program.messages.iter().filter(|it| it.has_sender) {
            families.join(Family(families.locals[handler.function]), Family(ME));
        }
    }

    fn statement(&mut self, statement: &StatementKind) {
        match statement {
            StatementKind::Assign(targets, value) => {
                let value = self.visit(value);
                targets.iter().for_each(|target| self.join_with(value, target));
            }
            StatementKind::Update(target, operator, value) => {
                self.operation(*operator, target, value);
            }
            StatementKind::For(target, items, ..) => self.iterate(target, items),
            StatementKind::Return(value)
                if let Some(&result) = self.families.results.get(&self.function) =>
            {
                self.join_with(result, value);
            }
            other => other.expressions().into_iter().for_each(|it| _ = self.visit(it)),
        }
    }

    fn join_with(&mut self, family: Family, expression: &Expression) {
        let other = self.visit(expression);
        self.families.join(family, other);
    }

    fn join_both(&mut self, a: &Expression, b: &Expression) -> Family {
        let family = self.visit(a);
        self.join_with(family, b);
        family
    }

    fn part_of(&mut self, whole: &Expression, part: FamilyPart) -> Family {
        let whole = self.visit(whole);
        self.families.make_part(whole, part)
    }

    fn iterate(&mut self, target: &Expression, items: &Expression) {
        let items = self.visit(items);
        let members = self.families.members(items);
        self.join_with(members, target);
    }

    /// Visits expressions that connect nothing, and returns a family of its own.
    fn visit_all(&mut self, expressions: &[Expression]) -> Family {
        expressions.iter().for_each(|it| _ = self.visit(it));
        self.families.add(1)
    }

    /// Joins the families that an expression connects, and returns that of its value.
    fn visit(&mut self, expression: &Expression) -> Family {
        use ExpressionKind as Kind;
        match (&expression.kind, &expression.parts[..]) {
            (Kind::Global(index), _) => Family(usize::from(*index)),
            (Kind::Local(index), _) => {
                Family(self.families.locals[self.function] + usize::from(*index))
            }
            (Kind::Operation(operator), [a, b]) => self.operation(*operator, a, b),
            (Kind::Comparisons(operators), [a, b]) => self.operation(operators[0], a, b),
            (Kind::Conditional, [condition, a, b]) => {
                self.visit(condition);
                self.join_both(a, b)
            }
            (Kind::NamedValue, [a, b]) => self.join_both(a, b),
            (Kind::Slice | Kind::Keyword(_), [whole, ..]) => self.visit(whole),
            (Kind::Subscript, [whole, key]) => self.subscript(whole, key),
            (Kind::Collection(kind), items) => self.collection(*kind, items),
            (Kind::Comprehension(kind), [item, loops @ ..]) => {
                self.comprehension(*kind, item, loops)
            }
            (Kind::Generator, [item, loops @ ..]) => {
                self.comprehension(Collection::List, item, loops)
            }
            (Kind::Method(method), [whole, arguments @ ..]) => {
                self.method(*method, whole, arguments)
            }
            (Kind::Builtin(builtin), arguments) => self.builtin(*builtin, arguments),
            (Kind::Send(Some(kind)), [receivers, fields @ ..]) => {
                let to = self.visit(receivers);
                if self.families.leaves(to) == BTreeSet::from([self.families.root(to)]) {
                    self.families.join(to, Family(ME));
                }
                self.handle(&self.program.messages, kind, fields)
            }
            (Kind::Await(Awaited::Gather), [coroutines]) => self.visit(coroutines),
            (Kind::Starred, [items]) if is_coroutines(items) => {
                self.part_of(items, FamilyPart::Item)
            }
            (Kind::Await(_) | Kind::Coroutine, [operand, ..]) => {
                let other = self.visit_all(&expression.parts);
                self.result_of(operand).unwrap_or(other)
            }
            (Kind::Call(function), arguments) => self.call(usize::from(*function), 0, arguments),
            (Kind::CallValue, [callee, fields @ ..]) if is_class(callee) => {
                self.collection(Collection::Tuple, fields)
            }
            (_, parts) => self.visit_all(parts),
        }
    }

    /// Returns the family of the result of an awaited request or helper.
    fn result_of(&self, awaited: &Expression) -> Option<Family> {
        let function = match &awaited.kind {
            ExpressionKind::Send(Some(kind)) => {
                self.program.messages.iter().find(|it| it.name == *kind)?.function
            }
            ExpressionKind::Call(function) => usize::from(*function),
            _ => return None,
        };
        self.families.results.get(&function).copied()
    }

    fn operation(&mut self, operator: Operator, a: &Expression, b: &Expression) -> Family {
        let is_list = matches!(b.kind, ExpressionKind::Collection(Collection::List));
        match operator {
            Operator::Union | Operator::Intersection => return self.join_both(a, b),
            Operator::Plus if is_list => return self.join_both(a, b),
            Operator::Equal | Operator::NotEqual => _ = self.join_both(a, b),
            Operator::In | Operator::NotIn if b.variable().is_some() => self.iterate(a, b),
            _ => _ = [a, b].map(|it| self.visit(it)),
        }
        self.families.add(1)
    }

    fn subscript(&mut self, whole: &Expression, key: &Expression) -> Family {
        let whole = self.visit(whole);
        if self.families.has_part(whole, FamilyPart::Key) {
            let keys = self.families.part(whole, FamilyPart::Key);
            self.join_with(keys, key);
            let part = self.families.part_at(key);
            return self.families.make_part(whole, part);
        }
        let field = match &key.kind {
            // An attribute is a subscript with its name.
            ExpressionKind::Constant(Value::Text(name)) => {
                let variables = &self.program.variables;
                let variable = variables.iter().position(|it| *it.name == **name);
                let field = self.program.classes.iter().find_map(|class| class.position(name));
                match variable.filter(|it| field.is_none() || *it < PREDEFINED_VARIABLES.len()) {
                    Some(index) => return Family(index),
                    None => field,
                }
            }
            ExpressionKind::Constant(Value::Int(index)) => usize::try_from(*index)
                .ok()
                .filter(|_| !self.families.has_part(whole, FamilyPart::Item)),
            _ => None,
        };
        self.visit(key);
        let part = field.map_or_else(|| self.families.part_at(key), FamilyPart::Field);
        self.families.make_part(whole, part)
    }

    fn collection(&mut self, kind: Collection, items: &[Expression]) -> Family {
        let whole = self.families.add(1);
        if kind == Collection::Dict {
            self.families.make_part(whole, FamilyPart::Key);
        }
        for (nth, item) in items.iter().enumerate() {
            let parts = match (kind, &item.parts[..]) {
                (Collection::Dict, [key, value]) => {
                    vec![(FamilyPart::Key, key), (self.families.part_at(key), value)]
                }
                (Collection::Tuple, _) => vec![(FamilyPart::Field(nth), item)],
                _ => vec![(FamilyPart::Item, item)],
            };
            for (part, value) in parts {
                let value = self.visit(value);
                self.families.join_part(whole, part, value);
            }
        }
        whole
    }

    fn comprehension(
        &mut self,
        kind: Collection,
        item: &Expression,
        loops: &[Expression],
    ) -> Family {
        for clause in loops.chunks(3) {
            if let [target, items, condition] = clause {
                self.iterate(target, items);
                self.visit(condition);
            }
        }
        self.collection(kind, std::slice::from_ref(item))
    }

    fn method(&mut self, method: Method, whole: &Expression, arguments: &[Expression]) -> Family {
        use Method::{
            Add, Append, Copy, Discard, Extend, Get, Pop, PopLeft, Remove, Union, Update,
        };
        match (method, arguments) {
            (Append | Add | Discard | Remove, [item]) => {
                let items = self.part_of(whole, FamilyPart::Item);
                self.join_with(items, item);
                items
            }
            (Extend | Update | Union, [other]) => self.join_both(whole, other),
            (Get | Pop, [key, ..]) => {
                let part = self.families.part_at(key);
                self.part_of(whole, part)
            }
            (Pop | PopLeft, _) => self.part_of(whole, FamilyPart::Item),
            (Copy, _) => self.visit(whole),
            (Method::Values, _) => {
                let (list, values) = (self.families.add(1), self.part_of(whole, FamilyPart::Item));
                self.families.join_part(list, FamilyPart::Item, values);
                list
            }
            (Method::Items, _) => {
                let list = self.families.add(1);
                let pair = self.families.make_part(list, FamilyPart::Item);
                let dict = self.visit(whole);
                for (nth, part) in [FamilyPart::Key, FamilyPart::Item].into_iter().enumerate() {
                    let family = self.families.make_part(dict, part);
                    self.families.join_part(pair, FamilyPart::Field(nth), family);
                }
                list
            }
            _ => {
                self.visit(whole);
                self.visit_all(arguments)
            }
        }
    }

    fn builtin(&mut self, builtin: Builtin, arguments: &[Expression]) -> Family {
        use Builtin::{
            Decide, Deliver, Dict, List, Max, Min, Propose, Respond, Set, Sorted, Submit,
        };
        match (builtin, arguments) {
            (Propose | Decide | Deliver | Submit | Respond, [value]) => {
                self.join_with(Family(DECIDED), value);
                self.families.add(1)
            }
            (List | Set | Sorted | Dict, [items]) => self.visit(items),
            (Min | Max | Builtin::Choice, [items]) => self.part_of(items, FamilyPart::Item),
            (Min | Max, [a, b]) if !matches!(b.kind, ExpressionKind::Keyword(_)) => {
                self.join_both(a, b)
            }
            (Builtin::SetTimer, [timer, ..])
                if let [name, keys @ ..] = &timer.parts[..]
                    && let ExpressionKind::Constant(Value::Text(name)) = &name.kind =>
            {
                self.handle(&self.program.timers, name, keys)
            }
            _ => self.visit_all(arguments),
        }
    }

    /// Passes the fields of a message or a timer to its handler.
    fn handle(&mut self, handlers: &[Handler], name: &str, fields: &[Expression]) -> Family {
        match handlers.iter().find(|it| *it.name == *name) {
            Some(handler) => self.call(handler.function, handler.has_sender.into(), fields),
            None => self.visit_all(fields),
        }
    }

    /// Passes arguments to the parameters of a function, from the index `first` on.
    fn call(&mut self, function: usize, first: usize, arguments: &[Expression]) -> Family {
        let parameters = &self.program.functions[function].parameters;
        for (nth, argument) in (first..parameters.len()).zip(arguments) {
            let index = match &argument.kind {
                ExpressionKind::Keyword(name) => parameters.iter().position(|it| **it == **name),
                _ => Some(nth),
            };
            if let Some(index) = index {
                self.join_with(Family(self.families.locals[function] + index), argument);
            }
        }
        self.families.add(1)
    }
}

fn is_class(callee: &Expression) -> bool {
    matches!(&callee.kind, ExpressionKind::Constant(Value::Function(callable))
        if matches!(**callable, crate::value::Callable::Class(_)))
}

/// True for the comprehension in `gather(*[...])`.
fn is_coroutines(items: &Expression) -> bool {
    items.parts.first().is_some_and(|element| matches!(element.kind, ExpressionKind::Coroutine))
}
