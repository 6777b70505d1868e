//! Checks that the result of a step, a property or the top level does not depend on the order of a set.
//!
//! Sets are sorted here, while their order in Python is arbitrary. Code that may depend on the order of
//! some sets therefore runs again with every combination of their orders. If there are too many, it
//! gets a warning instead.
//!
//! Most uses of a set cannot depend on its order, and need no repetition at any size. In those, no item
//! leaves a trace that another could see, and the results go into a sum, a set or the like.
//!
//! If only the order of a dict changes, the step has not read that order. The dict is then marked, and
//! later steps treat it like a set.

use super::object::Mark;
use super::orders::{Orders, Plan, SetIndex};
use super::{Effect, EvalResult, Interpreter, MAX_OPERATIONS, TimerKeys};
use crate::ast::{Expression, ExpressionKind};
use crate::diagnostic::SourceLocation;
use crate::differences::runtime::Difference;
use crate::library::Builtin;
use crate::value::{Items, Measure, Value, total_size};
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

/// The operations that all repetitions of a step may take together.
const MAX_REPEATED_OPERATIONS: u64 = 4 * MAX_OPERATIONS as u64;

/// The cost of starting a repetition and of comparing its result, in operations.
const REPETITION_COST: u64 = 100;

#[derive(Default)]
pub(super) struct SetOrder {
    pub orders: Orders,
    /// The results of the random choices. A repetition takes them from the first run, because their
    /// positions in `choice(list(a_set))` change with the order.
    chosen: VecDeque<Value>,
    is_repetition: bool,
    /// The number of assignments to variables that outlive the current call.
    pub assignments: u32,
    /// True while items are tried that this order does not reach. They must change nothing.
    pub is_probing: bool,
    /// True while a text is built that only people read.
    is_annotating: bool,
}

/// A pass over a set that has several orders, with the state of the run at its start.
#[derive(Clone, Copy)]
pub(super) struct Traversal {
    set: SetIndex,
    line: u32,
    mark: Mark,
    assignments: u32,
    effects: usize,
    choices: usize,
}

impl<'a> Interpreter<'a> {
    /// Returns the items of a collection or a string in the order of this run. The caller must pass
    /// the traversal of a set to [`Self::note_order`], unless that order cannot matter.
    pub(super) fn traverse(
        &mut self,
        value: &Value,
        at: SourceLocation,
    ) -> EvalResult<(Arc<Items<Value>>, Option<Traversal>)> {
        let mut items = self.unordered_items_of(value, at)?;
        let Value::Set(_) = value else { return Ok((items, None)) };

        let traversal =
            self.set_order.orders.arrange_set(&mut items, at.line).map(|set| Traversal {
                set,
                line: at.line,
                mark: self.mark(),
                assignments: self.set_order.assignments,
                effects: self.effects.len(),
                choices: self.choices.len(),
            });
        Ok((items, traversal))
    }

    /// Records that the result may depend on the order of a traversal.
    pub(super) fn note_order(&mut self, traversal: Option<Traversal>) {
        if let Some(Traversal { set, line, .. }) = traversal {
            self.set_order.orders.note(set, line);
        }
    }

    /// True if the code since the start of a traversal has changed nothing but the variables of its own
    /// call, and has had no two effects whose order matters.
    pub(super) fn has_left_no_trace(&self, since: Traversal) -> bool {
        let has_changed = since.mark != self.mark()
            || since.assignments != self.set_order.assignments
            || since.choices != self.choices.len();
        !has_changed && by_target(&self.effects[since.effects..]).values().all(|it| it.len() == 1)
    }

    /// Returns an input of this run, with the order that its marked dicts have here.
    pub fn in_dict_order(&mut self, value: Value) -> Value {
        let orders = &mut self.set_order.orders;
        value
            .rearranged(&mut |part, line, dict| orders.arrange_dict(part, line, dict))
            .unwrap_or(value)
    }

    /// Returns a value as a text shows it, with its sets in the order of this run.
    pub(super) fn in_text_order(&mut self, value: &Value, at: SourceLocation) -> Value {
        if value.size().depth == 0 || self.set_order.is_annotating {
            return value.clone();
        }

        let orders = &mut self.set_order.orders;
        value.with_unsorted_sets(&mut |items| {
            if let Some(set) = orders.arrange_set(items, at.line) {
                orders.note(set, at.line);
            }
        })
    }

    /// Calls `run`, which builds a text for the event log or for an error.
    pub(super) fn annotate<T>(&mut self, run: impl FnOnce(&mut Self) -> T) -> T {
        let outer = std::mem::replace(&mut self.set_order.is_annotating, true);
        let result = run(self);
        self.set_order.is_annotating = outer;
        result
    }

    /// Returns the position of a randomly chosen item, which was `index` in the first run.
    pub(super) fn position_of_choice(&mut self, items: &[Value], index: usize) -> usize {
        if !self.set_order.is_repetition {
            self.set_order.chosen.push_back(items[index].clone());
            return index;
        }
        let chosen = self.set_order.chosen.pop_front();
        items.iter().position(|item| Some(item) == chosen.as_ref()).unwrap_or(index)
    }

    /// Repeats this finished run with all other orders of its sets, and records a warning if one ends
    /// differently. `create` returns the interpreter as it was before the run, with `variables`.
    /// `repeat` runs the code again, and returns true if its result is the same.
    pub fn check_set_order(
        &mut self,
        variables: &[Value],
        create: impl Fn() -> Interpreter<'a>,
        repeat: impl Fn(&mut Interpreter<'a>) -> bool,
    ) {
        // A repetition meets the dicts in the variables before any code runs.
        let mut inputs = Orders::default();
        for variable in variables {
            variable.rearranged(&mut |part, line, dict| inputs.arrange_dict(part, line, dict));
        }
        let mut plan = Plan::default();
        plan.append(inputs);
        plan.append(std::mem::take(&mut self.set_order.orders));

        let run_again = |orders: Orders, first: &mut Self, line: u32| {
            let mut other = create();
            other.observations = first.observations;
            let chosen = first.set_order.chosen.clone();
            other.set_order =
                SetOrder { orders, chosen, is_repetition: true, ..SetOrder::default() };
            other.variables = variables.iter().map(|it| other.in_dict_order(it.clone())).collect();

            let is_same = repeat(&mut other) && first.merge_orders(&other, line);
            other.count_operations();
            first.has_read_clock |= other.has_read_clock;
            is_same.then_some(other)
        };

        let cost = |run: &Self| {
            let operations = MAX_OPERATIONS - run.operations_left;
            REPETITION_COST + u64::from(operations) + u64::from(total_size(variables) / 8)
        };
        let mut work = 0;
        while let Some(line) = plan.first_line() {
            let excess = plan.line_of_excess(MAX_REPEATED_OPERATIONS / cost(self));
            if let Some(line) = excess.or((work > MAX_REPEATED_OPERATIONS).then_some(line)) {
                return self.note_difference(line, Difference::TooManyOrders);
            }

            let Some(lines) = plan.advance() else { return };
            let Some(other) = run_again(plan.orders(None), self, lines[0]) else {
                // Of the lines that use one set, the warning names one that matters by itself.
                let mut others = lines[1..].iter().copied();
                let line =
                    others.find(|line| run_again(plan.orders(Some(*line)), self, *line).is_none());
                return self.note_difference(line.unwrap_or(lines[0]), Difference::SetOrder);
            };
            work += cost(&other);
            plan.update(other.set_order.orders);
        }
    }

    /// Marks the dicts that have another order after a repetition. Returns false if its variables or
    /// its effects differ in anything else.
    fn merge_orders(&mut self, other: &Self, line: u32) -> bool {
        let merge = |own: &mut Arc<[Value]>, other: &Arc<[Value]>| {
            own == other || Value::merge_orders(Arc::make_mut(own), other, line)
        };
        let (own_effects, other_effects) = (by_target(&self.effects), by_target(&other.effects));
        if !own_effects.keys().eq(other_effects.keys())
            || !own_effects.values().map(Vec::len).eq(other_effects.values().map(Vec::len))
        {
            return false;
        }

        let own_indexes: Vec<usize> = own_effects.into_values().flatten().collect();
        let mut pairs = own_indexes.into_iter().zip(other_effects.into_values().flatten());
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
    use Builtin::{DefaultDict, Filter, Map, Print, Reduce};
    use ExpressionKind as Kind;
    let is_pure_itself = match &expression.kind {
        Kind::Builtin(builtin) => {
            !builtin.has_effect() && !matches!(builtin, Map | Filter | Reduce | DefaultDict | Print)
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
    /// A receiver, after the number of earlier disk writes. A crash can come before each of those.
    Link(u32, u32),
    Timer(&'a str, TimerKeys),
    Disk,
    Application,
}

/// Groups the indexes of the effects. It leaves out those that only annotate the event log.
fn by_target(effects: &[Effect]) -> BTreeMap<Target<'_>, Vec<usize>> {
    let mut all: BTreeMap<_, Vec<_>> = BTreeMap::new();
    let mut writes = 0;
    for (index, effect) in effects.iter().enumerate() {
        let target = match effect {
            Effect::Log(_) | Effect::Ignore(_) => continue,
            Effect::Send { to, .. } => Target::Link(writes, *to),
            Effect::SetTimer { name, keys, .. } | Effect::CancelTimer(name, keys) => {
                Target::Timer(name, *keys)
            }
            Effect::Persist(_) => {
                writes += 1;
                Target::Disk
            }
            _ => Target::Application,
        };
        all.entry(target).or_default().push(index);
    }
    all
}
