//! Finds the values on which the result of a property, or a runtime error, depends.

use super::provenance::{Part, child, children};
use super::{FlowGraph, Node, NodeId, Role, Source};
use crate::ast::Operator;
use crate::diagnostic::SourceLocation;
use crate::interpreter::{Interpreter, Recorder};
use crate::library::Builtin;
use crate::process::{DECIDED, PROPOSED, Process};
use crate::program::ProgramProperty;
use crate::value::Value;
use std::collections::{BTreeSet, VecDeque};

/// A value that takes part in a violation.
#[derive(Clone, Debug)]
pub struct Witness {
    pub process: u32,
    /// The variable that holds the value, or the function that it was passed to, such as `deliver`.
    pub name: String,
    /// The subscripts and fields that lead from the variable to the value: `[0].term`.
    pub subscripts: String,
    pub value: Value,
    /// The subscripts and the value of the outermost short list that contains the value, if one does.
    short_list: Option<(String, Value)>,
    /// The value of the whole variable.
    pub whole: Value,
    /// The step that last wrote the variable, or that made the call.
    pub written: Option<u32>,
    pub(super) part: Part,
}

impl Witness {
    /// Creates the witness of a node's whole value.
    fn whole(node: &Node, name: &str, written: Option<u32>, part: Part) -> Self {
        Self {
            process: node.process,
            name: name.to_owned(),
            subscripts: String::new(),
            value: node.value.clone(),
            short_list: None,
            whole: node.value.clone(),
            written,
            part,
        }
    }

    /// Returns the expression and the value by which to name the witness. An item cannot show what
    /// its list lacks, so a short list is named whole.
    pub fn named(&self) -> (String, &Value) {
        match &self.short_list {
            Some((subscripts, list)) => (format!("{}{subscripts}", self.name), list),
            None => (format!("{}{}", self.name, self.subscripts), &self.value),
        }
    }
}

/// The comparison that decided a property.
#[derive(Clone, Debug)]
pub struct Comparison {
    /// The operator with the values of its operands: `(3, 1) == (8, 1)`.
    pub text: String,
    pub is_true: bool,
}

/// The reason for the result of a property.
#[derive(Clone, Debug)]
pub struct Finding {
    /// The line of the comparison, or else that of the result.
    pub line: u32,
    pub comparison: Option<Comparison>,
    pub witnesses: Vec<Witness>,
    /// The variables of the witnesses' processes that the property has read.
    pub reads: Vec<Witness>,
    /// True if the witnesses are the two sides of an equality that does not hold.
    pub is_conflict: bool,
}

impl FlowGraph {
    /// Evaluates a property for the [`Process::view_with_faults`] of each listed process. `any` supplies
    /// the constants. Returns `None` if the property has a runtime error or is too large.
    pub fn explain(
        &mut self,
        property: &ProgramProperty,
        any: &Process,
        views: &[(u32, Value)],
    ) -> Option<Finding> {
        let first = self.nodes.len();
        let operands = views.iter().map(|(p, view)| self.add_view(*p, view)).collect();
        let processes = Value::list(views.iter().map(|(_, view)| view.clone()).collect());
        let list = self.add(processes.clone(), Source::Items, Role::Expression, property.at);
        self.nodes[list].operands = operands;
        self.now.1 = u32::MAX;
        let constants = self.variables_in(any);
        let mut interpreter = Interpreter::without_effects(any.program(), any.variables().into());
        interpreter.recorder = Some(Box::new(Recorder::new(self, constants, &[list])));
        let value = interpreter
            .call(&any.program().functions[property.function], [processes.unshared()].into_iter())
            .ok()?;
        let result = interpreter.recorder?.finish(&value);
        let mut finding = self.slice(result, list);
        if finding.witnesses.is_empty() {
            finding.witnesses =
                (first..list).filter_map(|id| self.witness(Part::whole(id))).collect();
        }
        finding.reads = self.reads_after(list);
        finding.reads.retain(|read| finding.witnesses.iter().any(|it| it.process == read.process));
        (!self.is_abandoned()).then_some(finding)
    }

    /// Returns the variables that a property has read from its input, the node `processes`.
    fn reads_after(&self, processes: NodeId) -> Vec<Witness> {
        let mut reads = BTreeSet::new();
        for (id, node) in self.nodes.iter().enumerate().skip(processes + 1) {
            if let Source::Child(owner, _) = node.source
                && self.nodes[owner].value.is_process()
            {
                reads.extend(self.back_to_read(Part::whole(id)).last().map(|read| read.node));
            }
        }
        reads.into_iter().filter_map(|id| self.witness(Part::whole(id))).collect()
    }

    /// Returns the versions of variables from which process `p` computed the values of its failed
    /// assertion or runtime error in `step`. The nearest come first.
    pub fn witnesses_of_failure(&mut self, p: u32, step: u32) -> Vec<Witness> {
        self.now = (step, p);
        let mut open = VecDeque::from(self.failed_operands.remove(&p).unwrap_or_default());
        let (mut seen, mut witnesses) = (BTreeSet::new(), Vec::new());
        while let Some(id) = open.pop_front().filter(|_| self.spend(1)) {
            if !seen.insert(id) {
                continue;
            }
            let Node { value, source, role, operands, guard, at, step: written, .. } =
                self.nodes[id].clone();

            let variable = match role {
                Role::Store(index, _)
                | Role::Initial(index)
                | Role::Reset(index)
                | Role::Restored(index) => Some(index),
                _ => None,
            };
            if let Some(index) = variable.filter(|it| !self.program.variables[*it].is_generated) {
                let read = self.add(value, Source::Copy(id), Role::Read(index), at);
                witnesses.extend(self.witness(Part::whole(read)));
            }

            // The history of an earlier value is the job of `key_events`.
            if written == step {
                open.extend(operands);
                if let Source::Copy(from) = source {
                    open.push_back(from);
                }
                // `assert False` reads nothing, so the conditions around it are the cause.
                if witnesses.is_empty() && open.iter().all(|id| seen.contains(id)) {
                    open.extend(guard);
                }
            }
        }
        witnesses
    }

    fn add_view(&mut self, p: u32, view: &Value) -> NodeId {
        self.now.1 = p;
        let at = SourceLocation::default();
        let attribute = |(index, value): (usize, &Value)| {
            let name = child(view, index & !1).filter(|_| index % 2 == 1).map(Value::to_string);
            let variable =
                self.program.variables.iter().position(|it| Some(&it.name) == name.as_ref());
            let stored = variable.and_then(|index| Some(self.variables.get(&p)?[index]));
            let source = stored.map_or(Source::Created, Source::Copy);
            self.add(value.clone(), source, variable.map_or(Role::Expression, Role::Read), at)
        };
        let operands = children(view).map(attribute).collect();
        let id = self.add(view.clone(), Source::Items, Role::Expression, at);
        self.nodes[id].operands = operands;
        id
    }

    /// Collects the reads on which `result` depends. The nodes up to `processes` are the property's input.
    fn slice(&self, result: NodeId, processes: NodeId) -> Finding {
        let mut finding = Finding {
            line: self.nodes[result].at.line,
            comparison: None,
            witnesses: Vec::new(),
            reads: Vec::new(),
            is_conflict: false,
        };
        let (mut open, mut seen) = (vec![Part::whole(result)], BTreeSet::new());
        let mut is_first = true;
        let mut pair: Option<Vec<Witness>> = None;
        while let Some(part) = open.pop().filter(|_| self.spend(1)) {
            let chain = self.back_to_read(part);
            let guards = chain.iter().filter_map(|it| self.nodes[it.node].guard).map(Part::whole);
            open.extend(guards.filter(|it| !seen.contains(it)));
            let Some(origin) = chain.last().filter(|it| !seen.contains(*it)) else {
                seen.extend(chain);
                continue;
            };
            seen.extend(chain.iter().cloned());
            if origin.node <= processes {
                finding.witnesses.extend(self.witness(origin.clone()));
                continue;
            }
            let (node, reasons) = (&self.nodes[origin.node], self.reasons(origin));
            // `p != q` only selects the processes, and reads none of their variables.
            let is_process = |id: &NodeId| self.nodes[*id].value.is_process();
            if matches!(node.role, Role::Comparison(_)) && node.operands.iter().any(is_process) {
                continue;
            }
            if let (Role::Comparison(operator), &[a, b]) = (&node.role, &node.operands[..])
                && std::mem::take(&mut is_first)
            {
                let [a, b] = [a, b].map(|id| &self.nodes[id].value);
                let symbol =
                    Operator::ALL.iter().find(|it| it.1 == *operator).map_or("not in", |it| it.0);
                let text = format!("{} {symbol} {}", a.to_short_literal(), b.to_short_literal());
                finding.line = node.at.line;
                finding.comparison =
                    (a != b).then(|| Comparison { text, is_true: node.value.is_true() });
                if a != b && matches!(operator, Operator::Equal | Operator::NotEqual) {
                    pair = reasons.iter().map(|it| self.compared_witness(it.clone())).collect();
                }
            }
            open.extend(reasons.into_iter().rev());
        }
        finding.witnesses.sort_by_key(|it| it.process);
        if let Some(pair) = pair {
            (finding.witnesses, finding.is_conflict) = (pair, true);
        }
        finding
    }

    /// Returns the value that an operand of a comparison is, wraps in a list, or is a slice of.
    fn compared_witness(&self, part: Part) -> Option<Witness> {
        let origin = self.back_to_read(part).pop()?;
        let node = &self.nodes[origin.node];
        self.witness(match (&node.source, &node.operands[..]) {
            (Source::Items | Source::Slice(..), &[only]) => {
                self.back_to_read(Part::whole(only)).pop()?
            }
            _ => origin,
        })
    }

    /// Returns the provenance of a part within the property.
    fn back_to_read(&self, part: Part) -> Vec<Part> {
        let mut is_read = false;
        self.provenance(part)
            .take_while(|it| {
                !std::mem::replace(&mut is_read, matches!(self.nodes[it.node].role, Role::Read(_)))
            })
            .collect()
    }

    /// Returns the parts that determine a newly computed value.
    fn reasons(&self, part: &Part) -> Vec<Part> {
        use Operator::{Equal, In, NotEqual, NotIn};
        let node = &self.nodes[part.node];
        let items = |part: &Part, is_wanted: &dyn Fn(&Value) -> bool| -> Vec<Part> {
            let all = self.value(part).into_iter().flat_map(children);
            all.filter(|(_, it)| is_wanted(it)).map(|(index, _)| part.join(&[index])).collect()
        };
        let operands: Vec<_> = node.operands.iter().map(|id| Part::whole(*id)).collect();
        let narrowed = match (&node.role, &operands[..]) {
            (Role::Comparison(Equal | NotEqual), [a, b]) => self.difference(a, b).into(),
            (Role::Comparison(In | NotIn), [item, all]) => {
                let found = items(all, &|it| Some(it) == self.value(item)).into_iter().next();
                vec![item.clone(), found.unwrap_or_else(|| all.clone())]
            }
            (Role::Call(Builtin::Sum | Builtin::Any), [all]) => items(all, &Value::is_true),
            (Role::Call(Builtin::All), [all]) => items(all, &|it| !it.is_true()),
            _ if matches!(node.source, Source::Among | Source::Pairs) => items(part, &|_| true),
            _ => Vec::new(),
        };
        if narrowed.is_empty() { operands } else { narrowed }
    }

    /// Narrows two lists or dicts to the first items in which they differ.
    fn difference(&self, a: &Part, b: &Part) -> [Part; 2] {
        let index = match (self.value(a), self.value(b)) {
            (Some(Value::List(a)), Some(Value::List(b))) => {
                a.iter().zip(b.iter()).position(|(a, b)| !a.equals(b))
            }
            (Some(Value::Dict(a)), Some(Value::Dict(b))) => {
                let mut pairs = a.iter().zip(b.iter());
                pairs.position(|(a, b)| a.0 == b.0 && !a.1.equals(&b.1)).map(|it| 2 * it + 1)
            }
            _ => None,
        };
        [a, b].map(|it| it.join(index.as_slice()))
    }

    /// Describes a part of a variable that a property has read, unless the variable is constant.
    fn witness(&self, part: Part) -> Option<Witness> {
        let node = &self.nodes[part.node];
        let Role::Read(index) = node.role else { return None };
        if self.is_constant(index) && ![DECIDED, PROPOSED].contains(&index) {
            return None;
        }
        let variable = &self.program.variables[index];
        let written = match node.source {
            Source::Copy(id) if !matches!(self.nodes[id].role, Role::Initial(_)) => {
                Some(self.nodes[id].step)
            }
            _ => None,
        };
        // An item of a set and a key of a dict have no subscript, so their collection is named.
        let (mut subscripts, mut value) = (String::new(), &node.value);
        let mut short_list = None;
        for index in &part.path {
            let is_list = matches!(value, Value::List(_));
            if short_list.is_none() && is_list && !value.to_short_string().ends_with('…') {
                short_list = Some((subscripts.clone(), value.clone()));
            }
            subscripts += &match value {
                _ if let Some((class, _)) = value.as_record() => {
                    format!(".{}", class.names[*index])
                }
                Value::Dict(entries) if index % 2 == 1 => {
                    format!("[{}]", entries[index / 2].0.to_short_literal())
                }
                Value::List(_) | Value::Tuple(_) => format!("[{index}]"),
                _ => break,
            };
            value = child(value, *index)?;
        }
        let whole = Witness::whole(node, &variable.name, written, part);
        Some(Witness { subscripts, value: value.clone(), short_list, ..whole })
    }

    /// Returns the argument of each call of a built-in function such as `deliver`, in order.
    pub fn arguments_of(&self, function: &str) -> Vec<Witness> {
        let role = Builtin::find(function).map(Role::Call);
        let calls = self.nodes.iter().filter(|node| Some(&node.role) == role.as_ref());
        let witness = |id: &NodeId| {
            let node = &self.nodes[*id];
            Witness::whole(node, function, Some(node.step), Part::whole(*id))
        };
        calls.filter_map(|call| call.operands.first()).map(witness).collect()
    }
}
