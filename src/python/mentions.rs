//! The places at which a program mentions its variables, and what it does with them there.

use crate::ast::{Expression, ExpressionKind as Kind, Operator, StatementKind, all_statements};
use crate::library::{Builtin, Method};
use crate::value::Value;
use crate::variables::{FunctionId, Name, Variables};
use std::collections::BTreeMap;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Usage {
    /// The target of an assignment, an augmented assignment or `del`.
    Target,
    Receiver(Method),
    /// An operand whose order does not matter, as in `len(x)`, `if x:` or `y in x`.
    Unordered,
    /// A dict whose values are the only argument of `sorted`, `min` or `max`.
    SortedValues,
    Other,
}

/// The uses of each variable as a whole, without a subscript. `p.name` mentions the process variable
/// `name`.
pub type Mentions = BTreeMap<Name, Vec<Usage>>;

struct Finder<'a> {
    variables: &'a Variables<'a>,
    globals: BTreeMap<&'a str, Name>,
    function: FunctionId,
    mentions: Mentions,
}

pub fn find(variables: &Variables) -> Mentions {
    let all = (0..).zip(&variables.program.variables);
    let globals = all.map(|(index, it)| (it.name.as_str(), Name::Global(index))).collect();
    let mut finder = Finder { variables, globals, function: 0, mentions: Mentions::new() };

    for (id, function) in variables.functions() {
        finder.function = id;
        function.defaults.iter().flatten().for_each(|it| finder.visit(it, Usage::Other));
        for statement in all_statements(&function.body) {
            let expressions = statement.kind.expressions();
            for (index, it) in expressions.iter().enumerate() {
                let is_last = index + 1 == expressions.len();
                let usage = match statement.kind {
                    StatementKind::If(..) | StatementKind::While(..) => Usage::Unordered,
                    StatementKind::Delete(_) => Usage::Target,
                    StatementKind::Assign(..) | StatementKind::Update(..) if !is_last => {
                        Usage::Target
                    }
                    _ => Usage::Other,
                };
                finder.visit(it, usage);
            }
        }
    }
    finder.mentions
}

impl Finder<'_> {
    fn visit(&mut self, it: &Expression, usage: Usage) {
        let mut is_whole = true;
        let mut root = it;
        while let (Kind::Subscript, [collection, key]) = (&root.kind, &root.parts[..]) {
            self.visit(key, Usage::Other);
            if is_whole
                && let Kind::Constant(Value::Text(attribute)) = &key.kind
                && let Some(&name) = self.globals.get(&**attribute)
                && !matches!(collection.variable(), Some(Kind::Global(_)))
            {
                self.mentions.entry(name).or_default().push(usage);
            }
            is_whole = false;
            root = collection;
        }

        if let Some(name) = self.variables.name(root, self.function) {
            if is_whole {
                self.mentions.entry(name).or_default().push(usage);
            }
            return;
        }

        let usage = if is_whole { usage } else { Usage::Other };
        for (index, part) in root.parts.iter().enumerate() {
            self.visit(part, usage_of_part(root, index, usage));
        }
    }
}

fn usage_of_part(whole: &Expression, index: usize, usage: Usage) -> Usage {
    use Builtin::{All, Any, Bool, FrozenSet, Len, Max, Min, Set, Sorted, Sum};
    use Method::{Items, Keys, Values};
    let is_only_argument = whole.parts.len() == 1;
    let is_values = matches!(whole.parts[index].kind, Kind::Method(Values));

    match (&whole.kind, index) {
        // A view is used as its dict is.
        (Kind::Method(Keys | Values | Items), 0)
            if matches!(usage, Usage::Unordered | Usage::SortedValues) =>
        {
            usage
        }
        (Kind::Method(method), 0) => Usage::Receiver(*method),
        (Kind::Collection(_) | Kind::Starred, _) if usage == Usage::Target => usage,
        // `sorted(a.values() or b.values())` would hide its ties.
        (Kind::And | Kind::Or, _) if usage == Usage::Unordered && !is_values => usage,
        (Kind::Builtin(Min | Max | Sorted), _) if is_only_argument && is_values => {
            Usage::SortedValues
        }
        (Kind::Builtin(Min | Max | Sorted | Len | Bool | Sum | Any | All | Set | FrozenSet), _)
            if is_only_argument =>
        {
            Usage::Unordered
        }
        (Kind::Not | Kind::Conditional, 0)
        | (Kind::Operation(Operator::In | Operator::NotIn), 1) => Usage::Unordered,
        _ => Usage::Other,
    }
}
