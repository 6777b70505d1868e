//! Checks that the result of a step, a property or the top level does not depend on the order of a set.
//!
//! Sets are sorted here, while their order in Python is arbitrary. Code that has iterated over a set
//! therefore runs again with each rotation of the sorted order, forwards and backwards. Among those
//! orders every item is once the first and once the last, and any three items occur in all their
//! six arrangements.
//!
//! If only the order of a dict changes, the step has not read that order. The dict is then marked, and
//! later steps treat it like a set.

use super::{Effect, Interpreter, MAX_OPERATIONS, TimerKeys};
use crate::ast::{Expression, ExpressionKind};
use crate::diagnostic::SourceLocation;
use crate::differences::runtime::Difference;
use crate::library::Builtin;
use crate::value::{Identity, Items, Value, total_size};
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

/// The operations after which no further repetition of a step begins.
const MAX_REPEATED_OPERATIONS: u64 = 4 * MAX_OPERATIONS as u64;

#[derive(Default)]
pub(super) struct SetOrder {
    /// The iterations over sets on each line.
    lines: BTreeMap<u32, Iterations>,
    /// The results of the random choices. A repetition takes them from the first run, because their
    /// positions in `choice(list(a_set))` change with the order.
    chosen: VecDeque<Value>,
    /// `None` in the first run, whose order is sorted.
    repetition: Option<Repetition>,
    /// The identity of the first collection that a repetition has met.
    first: Option<Option<Identity>>,
}

#[derive(Clone, Copy, Default)]
struct Iterations {
    count: u32,
    /// The size of the largest set.
    size: usize,
}

#[derive(Clone, Copy)]
struct Repetition {
    /// The only line whose sets have another order, or `None` for all lines.
    line: Option<u32>,
    rotation: usize,
    is_reversed: bool,
    /// True if the first set keeps its order. Equal sets need not have the same order in Python.
    spares_first: bool,
}

impl SetOrder {
    /// Records that the result may depend on the order of a set with `size` items.
    pub fn note(&mut self, line: u32, size: usize) {
        if size > 1 {
            let iterations = self.lines.entry(line).or_default();
            *iterations =
                Iterations { count: iterations.count + 1, size: size.max(iterations.size) };
        }
    }

    /// Gives the items of a collection the order that they have in this run.
    fn arrange<T>(&mut self, items: &mut [T], line: u32, identity: Option<Identity>) {
        let Some(repetition) = self.repetition else { return self.note(line, items.len()) };
        if repetition.line.is_some_and(|only| only != line) {
            return;
        }
        if repetition.spares_first && *self.first.get_or_insert(identity) == identity {
            return;
        }

        items.rotate_left(repetition.rotation % items.len());
        if repetition.is_reversed {
            items.reverse();
        }
    }

    /// Returns the repetitions that the first run calls for.
    fn repetitions(&self) -> impl Iterator<Item = Repetition> + use<> {
        let mut groups: Vec<_> = self.lines.iter().map(|(line, it)| (Some(*line), *it)).collect();
        if groups.len() > 1 {
            let size = self.lines.values().map(|it| it.size).max().unwrap_or(0);
            groups.push((None, Iterations { count: 1, size }));
        }

        groups.into_iter().flat_map(|(line, Iterations { count, size })| {
            let nth = move |nth: usize| Repetition {
                line,
                rotation: nth / 2,
                is_reversed: nth % 2 == 1,
                spares_first: false,
            };
            // Two items have only two orders, which are the first two of this sequence.
            let orders = if size == 2 { 2 } else { 2 * size };
            let opposite = (count > 1).then_some(Repetition { spares_first: true, ..nth(1) });
            (1..orders).map(nth).chain(opposite)
        })
    }
}

impl<'a> Interpreter<'a> {
    /// Returns the items of a set in the order in which this run iterates over them.
    pub(super) fn in_set_order(
        &mut self,
        items: Arc<Items<Value>>,
        at: SourceLocation,
    ) -> Arc<Items<Value>> {
        if items.len() < 2 || !self.is_repetition() {
            self.set_order.note(at.line, items.len());
            return items;
        }
        let mut all = items.to_vec();
        self.set_order.arrange(&mut all, at.line, Value::Set(items).identity());
        Arc::new(Items::new(all))
    }

    /// Returns an input of this run, with the order that its marked dicts have here.
    pub fn in_dict_order(&mut self, value: Value) -> Value {
        let order = &mut self.set_order;
        value.rearranged(&mut |part, line, dict| order.arrange(part, line, dict)).unwrap_or(value)
    }

    /// True if this run repeats another with a different order of sets.
    pub(super) fn is_repetition(&self) -> bool {
        self.set_order.repetition.is_some()
    }

    /// Returns the position of a randomly chosen item, which was `index` in the first run.
    pub(super) fn position_of_choice(&mut self, items: &[Value], index: usize) -> usize {
        if !self.is_repetition() {
            self.set_order.chosen.push_back(items[index].clone());
            return index;
        }
        let chosen = self.set_order.chosen.pop_front();
        items.iter().position(|item| Some(item) == chosen.as_ref()).unwrap_or(index)
    }

    /// Repeats this finished run with other orders of sets, and records a warning if one ends
    /// differently. `create` returns the interpreter as it was before the run, with `variables`.
    /// `repeat` runs the code again, and returns true if its result is the same.
    pub fn check_set_order(
        &mut self,
        variables: &[Value],
        create: impl Fn() -> Interpreter<'a>,
        repeat: impl Fn(&mut Interpreter<'a>) -> bool,
    ) {
        for variable in variables {
            variable.rearranged(&mut |part, line, _| self.set_order.note(line, part.len()));
        }
        let Some(&first_line) = self.set_order.lines.keys().next() else { return };

        let mut work = 0;
        for repetition in self.set_order.repetitions() {
            let line = repetition.line.unwrap_or(first_line);
            if work > MAX_REPEATED_OPERATIONS {
                return self.note_difference(line, Difference::TooManyOrders);
            }

            let mut other = create();
            other.observations = None;
            other.set_order.repetition = Some(repetition);
            other.set_order.chosen.clone_from(&self.set_order.chosen);
            other.variables = variables.iter().map(|it| other.in_dict_order(it.clone())).collect();

            let is_same = repeat(&mut other) && self.merge_orders(&other, line);
            other.count_operations();
            if !is_same {
                return self.note_difference(line, Difference::SetOrder);
            }

            // Rearranging and comparing take time too, even if the code does nothing.
            let size = self.set_order.lines[&line].size as u64;
            let operations = MAX_OPERATIONS - other.operations_left;
            work += u64::from(operations) + u64::from(total_size(variables) / 8) + size;
        }
    }

    /// Marks the dicts that have another order after a repetition. Returns false if its variables or
    /// its effects differ in anything else.
    fn merge_orders(&mut self, other: &Self, line: u32) -> bool {
        let merge = |own: &mut Arc<[Value]>, other: &Arc<[Value]>| {
            own == other || Value::merge_orders(Arc::make_mut(own), other, line)
        };
        let (own_effects, other_effects) = (by_target(&self.effects), by_target(&other.effects));
        if own_effects.len() != other_effects.len() {
            return false;
        }

        let mut pairs = own_effects.into_iter().zip(other_effects);
        let has_same_effects =
            pairs.all(|(i, j)| match (&mut self.effects[i], &other.effects[j]) {
                (Effect::Persist(own), Effect::Persist(other)) => merge(own, other),
                (
                    Effect::Send { to, message: own },
                    Effect::Send { to: other_to, message: other },
                ) => {
                    let fields = Arc::make_mut(&mut own.fields);
                    (*to, &own.kind, own.call) == (*other_to, &other.kind, other.call)
                        && Value::merge_orders(fields, &other.fields, line)
                }
                (own, other) => own == other,
            });
        has_same_effects && merge(&mut self.variables, &other.variables)
    }
}

/// True if evaluating an expression can change no variable and no object, except by adding a key to
/// a `defaultdict`.
pub(super) fn is_pure(expression: &Expression) -> bool {
    use Builtin::{Filter, Map, Reduce};
    use ExpressionKind as Kind;
    let is_pure_itself = match &expression.kind {
        Kind::Builtin(builtin) => {
            !builtin.has_effect() && !matches!(builtin, Map | Filter | Reduce)
        }
        Kind::Method(method) => !method.is_mutating(),
        // A keyword argument may be a function.
        Kind::Call(_) | Kind::CallValue | Kind::Keyword(_) | Kind::NamedValue | Kind::Send(_) => {
            false
        }
        _ => true,
    };
    is_pure_itself && expression.parts.iter().all(is_pure)
}

/// The object of an effect. Only effects on the same one have an order that matters.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Target<'a> {
    Link(u32),
    Timer(&'a str, TimerKeys),
    Disk,
    Application,
}

/// Returns the indexes of the effects, sorted by their targets. It leaves out those that only annotate
/// the event log.
fn by_target(effects: &[Effect]) -> Vec<usize> {
    let mut all: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (index, effect) in effects.iter().enumerate() {
        let target = match effect {
            Effect::Log(_) | Effect::Ignore(_) => continue,
            Effect::Send { to, .. } => Target::Link(*to),
            Effect::SetTimer { name, keys, .. } | Effect::CancelTimer(name, keys) => {
                Target::Timer(name, *keys)
            }
            Effect::Persist(_) => Target::Disk,
            _ => Target::Application,
        };
        all.entry(target).or_default().push(index);
    }
    all.into_values().flatten().collect()
}
