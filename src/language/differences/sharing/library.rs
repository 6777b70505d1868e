//! The rules for built-in functions and methods.

use super::Analysis;
use super::expression::Operand;
use super::place::{Key, Place};
use crate::ast::{Collection, Expression, ExpressionKind as Kind};
use crate::differences::variables::Type;
use crate::library::{Builtin, Method};
use crate::value::Value;

impl Analysis<'_> {
    pub fn builtin(&mut self, builtin: Builtin, call: &Expression, to: Place) {
        if returns_new_value(builtin) {
            return self.evaluate_all(&call.parts);
        }
        let arguments = self.operands(&call.parts);
        self.call_builtin(builtin, &arguments, to);
    }

    pub fn call_builtin(&mut self, builtin: Builtin, arguments: &[Operand], to: Place) {
        use Builtin::{
            Chain, Choice, Combinations, DeepCopy, DefaultDict, Deque, Dict, Enumerate, Filter,
            FromKeys, Iter, List, Map, Max, Min, Next, Permutations, Product, Replace, Reversed,
            Sample, Sorted, Sum, Tuple, Zip,
        };
        if returns_new_value(builtin) || arguments.is_empty() {
            return;
        }
        if has_star(arguments) {
            return self.without_rule(arguments, to);
        }

        let (positional, keywords) = split_keywords(arguments);
        match (builtin, positional) {
            (List | Tuple | Deque | Sorted | Sample, [items, ..]) => {
                self.call_key(keywords, items.place.item());
                self.take_items(to.item(), items);
            }
            (Min | Max | Next | Choice, [items]) | (Next, [items, _]) => {
                self.call_key(keywords, items.place.item());
                self.take_items(to, items);
                if let Some(default) = positional.get(1).or(keyword(keywords, "default")) {
                    self.transfer(to, default.place);
                }
            }
            (Min | Max, values) => {
                values.iter().for_each(|value| self.call_key(keywords, value.place));
                values.iter().for_each(|value| self.transfer(to, value.place));
            }
            (Sum, [items, ..]) => {
                // Without a start, the items are numbers.
                if let Some(start) = arguments.get(1) {
                    self.transfer(to, start.place);
                    self.transfer(to.item(), items.place.item().item());
                }
            }
            (Reversed | Iter | Chain, collections) => {
                for items in collections {
                    self.yield_items(to, to.item(), items);
                }
            }
            (Enumerate, [items, ..]) => {
                self.yield_items(to, to.item().then(Key::Position(1)), items);
            }
            (Zip, collections) => {
                for (position, items) in (0..).zip(collections) {
                    self.yield_items(to, to.item().then(Key::Position(position)), items);
                }
            }
            (Product | Combinations | Permutations, pools) => {
                pools.iter().for_each(|pool| self.take_items(to.item().item(), pool));
                self.repeat_items(to.item());
            }
            (Filter, [function, items]) => {
                self.call_for_test(function, items.place.item());
                self.yield_items(to, to.item(), items);
            }
            (Map, [function, collections @ ..]) => {
                let items: Vec<_> = collections.iter().map(|it| it.place.item()).collect();
                self.call_back(*function, &items, to.item());
                collections.iter().for_each(|collection| self.follow(to, collection));
            }
            (Dict, _) => self.add_entries(to, arguments),
            (DefaultDict, [factory, entries @ ..]) => {
                self.call_back(*factory, &[], to.item());
                self.add_entries(to, entries);
            }
            (FromKeys, [_]) => {}
            (FromKeys, [_, value]) => {
                self.transfer(to.item(), value.place);
                if !self.is_immutable(value.source) {
                    self.repeat_items(to);
                }
            }
            (Builtin::Copy | Builtin::Counter | Replace, [value]) => {
                self.transfer(to.item(), value.place.item());
                self.add_entries(to, keywords);
            }
            (DeepCopy, [value]) => self.deep_copy(to, value.place),
            _ => self.without_rule(arguments, to),
        }
    }

    pub fn method(&mut self, method: Method, call: &Expression, to: Place) {
        if method.is_mutating() {
            return self.mutating_method(method, call, to);
        }
        if method_returns_new_value(method) {
            return self.evaluate_all(&call.parts);
        }

        let operands = self.operands(&call.parts);
        let (receiver, arguments) = (&operands[0], &operands[1..]);
        match (method, arguments) {
            _ if has_star(&operands) => self.without_rule(&operands, to),
            (Method::Get, [key, default @ ..]) => {
                let key = self.key(key.source);
                self.transfer(to, receiver.place.then(key));
                default.iter().for_each(|default| self.transfer(to, default.place));
            }
            (Method::Keys, _) => self.follow(to, receiver),
            (Method::Values, _) => {
                self.transfer(to.item(), receiver.place.item());
                self.follow(to, receiver);
            }
            (Method::Items | Method::MostCommon, _) => {
                self.transfer(to.item().then(Key::Position(1)), receiver.place.item());
                if method == Method::Items {
                    self.follow(to, receiver);
                }
            }
            (Method::Copy | Method::ReplaceFields | Method::AsDict, keywords) => {
                self.transfer(to.item(), receiver.place.item());
                self.add_entries(to, keywords);
            }
            _ => self.without_rule(&operands, to),
        }
    }

    fn mutating_method(&mut self, method: Method, call: &Expression, to: Place) {
        // The default of `pop` is not stored, and may be the result.
        if let (Method::Pop, [receiver, key, default]) = (method, &call.parts[..])
            && call.is_plain_call()
        {
            let dicts = self.locate(receiver);
            let key = self.evaluate_key(key);
            self.evaluate(default, to);
            self.change_receiver(&dicts, receiver);
            return dicts.iter().for_each(|dict| self.transfer(to, dict.then(key)));
        }

        let key = call.parts.get(1).map_or(Key::Any, |key| self.key(key));
        for receiver in self.mutate(method, call) {
            match method {
                _ if method.returns_nothing() => {}
                _ if !call.is_plain_call() => self.share_everything(to, receiver),
                // The collection loses its reference to the item.
                Method::Pop | Method::PopLeft | Method::HeapPop => {
                    self.transfer(to, receiver.then(key));
                }
                Method::PopItem => self.transfer(to.then(Key::Position(1)), receiver.item()),
                Method::SetDefault => self.share(to, receiver.then(key)),
                _ => self.share_everything(to, receiver),
            }
        }
    }

    /// Runs a mutating method, without its result. Returns the places of its receiver.
    pub fn mutate(&mut self, method: Method, call: &Expression) -> Vec<Place> {
        let receivers = self.locate(&call.parts[0]);
        let added = self.temporary();
        self.scope(|this| {
            let arguments = this.operands(&call.parts[1..]);
            if method == Method::Sort {
                receivers.iter().for_each(|list| this.call_key(&arguments, list.item()));
            }
            if this.type_of(&call.parts[0]) != Type::Set {
                this.collect_additions(method, &arguments, added);
            }
        });

        self.change_receiver(&receivers, &call.parts[0]);
        for receiver in &receivers {
            self.transfer(receiver.without_positions(), added);
        }
        receivers
    }

    /// Stores what a mutating method adds to its receiver in the collection at `to`.
    fn collect_additions(&mut self, method: Method, arguments: &[Operand], to: Place) {
        use Method::{
            Add, Append, AppendLeft, Clear, DifferenceUpdate, Discard, Extend, HeapPop, HeapPush,
            Heapify, Insert, IntersectionUpdate, Pop, PopItem, PopLeft, Remove, Reverse,
            SetDefault, Sort, SymmetricDifferenceUpdate, Update,
        };
        match (method, arguments) {
            _ if has_star(arguments) => self.without_rule(arguments, to.item()),
            (Append | AppendLeft | HeapPush | Insert, [.., item]) => {
                self.transfer(to.item(), item.place);
            }
            (Extend, [items]) => self.take_items(to.item(), items),
            (Update, _) => self.add_entries(to, arguments),
            (SetDefault, [key, default]) => {
                let key = self.key(key.source);
                self.transfer(to.then(key).without_positions(), default.place);
            }
            (Pop | PopLeft | PopItem | HeapPop | Remove | Discard | Clear | SetDefault, _) => {}
            (Sort | Reverse | Heapify, _) => {}
            // The items of a set are immutable.
            (Add | DifferenceUpdate | IntersectionUpdate | SymmetricDifferenceUpdate, _) => {}
            _ => self.without_rule(arguments, to.item()),
        }
    }

    /// Adds the arguments of `dict(...)` or `.update(...)` to the dict at `to`.
    fn add_entries(&mut self, to: Place, arguments: &[Operand]) {
        for Operand { place, source } in arguments {
            if let Kind::Keyword(name) = &source.kind {
                let field = self.field(name);
                self.transfer(to.then(field), *place);
                continue;
            }

            let is_list = matches!(
                source.kind,
                Kind::Collection(Collection::List) | Kind::Comprehension(Collection::List)
            );
            if !is_list && !source.is_lazy() {
                self.transfer(to.item(), place.item());
            }
            if self.type_of(source) != Type::Dict {
                self.transfer(to.item(), place.item().then(Key::Position(1)));
            }
        }
    }

    /// Makes `iterator` yield the items of a collection at `to`.
    fn yield_items(&mut self, iterator: Place, to: Place, collection: &Operand) {
        self.take_items(to, collection);
        self.follow(iterator, collection);
    }

    /// Calls the `key=` among the keyword arguments with each of the `items`.
    fn call_key(&mut self, keywords: &[Operand], items: Place) {
        if let Some(Operand { place, source }) = keyword(keywords, "key") {
            self.call_for_test(&Operand { place: *place, source: &source.parts[0] }, items);
        }
    }

    /// Calls a function whose results are only compared or tested.
    fn call_for_test(&mut self, function: &Operand, items: Place) {
        if !matches!(function.source.kind, Kind::BoundMethod(_) | Kind::Constant(Value::None)) {
            self.scope(|this| {
                let results = this.temporary();
                this.call_back(*function, &[items], results);
            });
        }
    }
}

fn has_star(arguments: &[Operand]) -> bool {
    arguments.iter().any(|it| matches!(it.source.kind, Kind::Starred))
}

/// Returns the positional arguments and the keyword arguments.
fn split_keywords<'o, 'e>(all: &'o [Operand<'e>]) -> (&'o [Operand<'e>], &'o [Operand<'e>]) {
    all.split_at(all.partition_point(|it| !matches!(it.source.kind, Kind::Keyword(_))))
}

fn keyword<'o, 'e>(arguments: &'o [Operand<'e>], name: &str) -> Option<&'o Operand<'e>> {
    arguments.iter().find(|it| matches!(&it.source.kind, Kind::Keyword(it) if **it == *name))
}

/// True if the function calls no other, and its result shares nothing mutable with its arguments.
fn returns_new_value(builtin: Builtin) -> bool {
    use Builtin::{
        Abs, All, Any, AsDict, AsTuple, Bin, Bool, CancelTimer, Ceil, Chr, Decide, Deliver, DivMod,
        Floor, Format, FrozenSet, Gcd, Hash, Ignore, Int, IsInstance, Isqrt, Len, Log, Now, Ord,
        Pow, Print, Propose, RandInt, RandRange, Range, Repr, Respond, Round, Set, SetTimer, Stamp,
        Str, Submit,
    };
    let is_effect = matches!(
        builtin,
        SetTimer | CancelTimer | Propose | Decide | Deliver | Submit | Respond | Stamp
    );
    let is_output = matches!(builtin, Ignore | Log | Print);
    let is_arithmetic = matches!(builtin, Abs | DivMod | Pow | Gcd | Isqrt | Ceil | Floor | Round);
    let is_number = matches!(builtin, Len | Int | Ord | Hash | Now | RandInt | RandRange);
    let is_test = matches!(builtin, Any | All | Bool | IsInstance | Builtin::Type);
    let is_text = matches!(builtin, Str | Repr | Format | Chr | Bin);
    let is_new_collection = matches!(builtin, Range | Set | FrozenSet | AsDict | AsTuple);
    is_effect || is_output || is_arithmetic || is_number || is_test || is_text || is_new_collection
}

/// True if the method gives a number, a truth value, a string, or a collection of immutable values.
fn method_returns_new_value(method: Method) -> bool {
    let is_of_set = (Method::Union..=Method::IsDisjoint).contains(&method);
    let is_of_text = (Method::Join..=Method::Format).contains(&method);
    let is_number =
        matches!(method, Method::Count | Method::Index | Method::Total | Method::BitLength);
    is_of_set || is_of_text || is_number
}
