//! Follows a value back through the graph, to the node that created it.

use super::{FlowGraph, NodeId, Role, Source};
use crate::value::{Value, find_dict_entry};
use std::collections::VecDeque;
use std::sync::Arc;

/// A part of a node's value, given by the positions of the children that lead to it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Part {
    pub node: NodeId,
    pub path: Vec<usize>,
}

impl Part {
    pub fn whole(node: NodeId) -> Self {
        Self { node, path: Vec::new() }
    }

    pub fn join(&self, path: &[usize]) -> Self {
        Self { node: self.node, path: [&self.path, path].concat() }
    }
}

pub(super) fn child(value: &Value, index: usize) -> Option<&Value> {
    match value {
        Value::Tuple(items) | Value::List(items) | Value::Set(items) | Value::Record(items) => {
            items.get(index)
        }
        Value::Dict(entries) => entries.get(index / 2).map(|(key, value)| [key, value][index % 2]),
        _ => None,
    }
}

pub(super) fn children(value: &Value) -> impl Iterator<Item = (usize, &Value)> {
    (0..).map_while(move |index| Some((index, child(value, index)?)))
}

fn descend<'v>(value: &'v Value, path: &[usize]) -> Option<&'v Value> {
    path.iter().try_fold(value, |value, index| child(value, *index))
}

fn is_key(value: &Value, path: &[usize]) -> bool {
    matches!(path, [outer @ .., last] if last % 2 == 0 && matches!(descend(value, outer), Some(Value::Dict(_))))
}

/// True if one value is a copy of the other, as far as their addresses tell.
fn is_identical(a: &Value, b: &Value) -> bool {
    match (a, b) {
        (
            Value::Tuple(a) | Value::List(a) | Value::Set(a) | Value::Record(a),
            Value::Tuple(b) | Value::List(b) | Value::Set(b) | Value::Record(b),
        ) => Arc::ptr_eq(a, b),
        (Value::Dict(a), Value::Dict(b)) => Arc::ptr_eq(a, b),
        _ => false,
    }
}

/// Returns the path in `old` that has the same keys as `path` has in `new`.
fn same_keys<'v>(mut old: &'v Value, mut new: &'v Value, path: &[usize]) -> Option<Vec<usize>> {
    let step = |index: &usize| {
        let found = match (old, new) {
            (Value::Dict(old), Value::Dict(new)) => {
                2 * find_dict_entry(old, &new.get(index / 2)?.0).ok()? + index % 2
            }
            (Value::Set(old), Value::Set(new)) => old.binary_search(new.get(*index)?).ok()?,
            _ => *index,
        };
        (old, new) = (child(old, found)?, child(new, *index)?);
        Some(found)
    };
    path.iter().map(step).collect()
}

impl FlowGraph {
    pub(super) fn value(&self, part: &Part) -> Option<&Value> {
        descend(&self.nodes[part.node].value, &part.path)
    }

    /// Returns the occurrences of `wanted` in the values of `nodes`, the least nested first.
    pub(super) fn occurrences(&self, nodes: &[NodeId], wanted: &Value) -> Vec<Part> {
        let mut queue: VecDeque<_> =
            nodes.iter().map(|id| (Part::whole(*id), &self.nodes[*id].value)).collect();
        let mut found = Vec::new();
        while let Some((part, value)) = queue.pop_front().filter(|_| self.spend(1)) {
            if value.equals(wanted) {
                found.push(part);
            } else {
                let affordable = children(value).take_while(|_| self.spend(4));
                queue.extend(affordable.map(|(index, it)| (part.join(&[index]), it)));
            }
        }
        found
    }

    /// Finds a part among the operands of its node, within the largest value that both have in common.
    fn among_operands(&self, Part { node, path }: &Part) -> Option<Part> {
        let node = &self.nodes[*node];
        let (found, wanted, rest) = (0..=path.len()).find_map(|depth| {
            let wanted = descend(&node.value, &path[..depth])?;
            let found = self.occurrences(&node.operands, wanted);
            let identical =
                found.iter().find(|it| self.value(it).is_some_and(|it| is_identical(it, wanted)));
            let likely = match node.source {
                // In `counts[key] = count`, the key is evaluated last.
                Source::Changed(_) if is_key(&node.value, &path[..depth]) => {
                    found.iter().rfind(|it| it.path.is_empty())
                }
                // A function such as `max` iterates over the keys.
                _ if matches!(node.role, Role::Call(_))
                    && !matches!(node.value, Value::Dict(_)) =>
                {
                    found.iter().find(|it| {
                        it.path.len() == 1 && is_key(&self.nodes[it.node].value, &it.path)
                    })
                }
                _ => None,
            };
            Some((identical.or(likely).or(found.first())?.clone(), wanted, &path[depth..]))
        })?;

        // A process still equals its earlier self after a read has added a key to a `defaultdict`.
        Some(found.join(&same_keys(self.value(&found)?, wanted, rest)?))
    }

    /// Returns the part from which `part` was copied, or `None` if its node created it.
    fn predecessor(&self, part: &Part) -> Option<Part> {
        let node = &self.nodes[part.node];
        let at = |node: NodeId, first: &[usize], rest: &[usize]| {
            Some(Part { node, path: [first, rest].concat() })
        };
        let is_equal = |other: &Part| {
            self.value(other).zip(self.value(part)).is_some_and(|(a, b)| a.equals(b))
        };
        let key_of_nth = |dict: NodeId, nth: usize| match &self.nodes[dict].value {
            Value::Dict(entries) => 2 * entries.index_of_nth(nth),
            _ => 2 * nth,
        };
        let found = match (&node.source, &part.path[..]) {
            (Source::Copy(id), path) => at(*id, &[], path),
            (Source::Child(id, index), path) => at(*id, &[*index], path),
            (Source::Items, [index, rest @ ..]) => {
                node.operands.get(*index).and_then(|id| at(*id, &[], rest))
            }
            (Source::Slice(id, start), [index, rest @ ..]) => at(*id, &[start + index], rest),
            (Source::Joined(first, second), [index, rest @ ..]) => {
                match index.checked_sub(self.nodes[*first].value.length()?) {
                    None => at(*first, &[*index], rest),
                    Some(index) => at(*second, &[index], rest),
                }
            }
            (Source::Pairs, [index, rest @ ..]) => {
                let has_key = |id: &&NodeId| {
                    child(&self.nodes[**id].value, 0) == child(&node.value, index & !1)
                };
                let entries = node.operands.iter().take_while(|_| self.spend(1));
                at(*entries.filter(has_key).last()?, &[index % 2], rest)
            }
            (Source::Zip, [index, side, rest @ ..]) => {
                at(*node.operands.get(*side)?, &[*index], rest)
            }
            (Source::Values(id), [nth, rest @ ..]) => at(*id, &[key_of_nth(*id, *nth) + 1], rest),
            (Source::Entries(id), [nth, side, rest @ ..]) => {
                at(*id, &[key_of_nth(*id, *nth) + side], rest)
            }
            (Source::Changed(old), path) => same_keys(&self.nodes[*old].value, &node.value, path)
                .and_then(|path| at(*old, &[], &path)),
            (Source::Among | Source::Slice(..) | Source::Joined(..), _) => None,
            _ => return None,
        };
        found.filter(is_equal).or_else(|| self.among_operands(part))
    }

    /// Returns `part` and all that it was copied from. The last is its creation.
    pub(super) fn provenance(&self, part: Part) -> impl Iterator<Item = Part> {
        std::iter::successors(Some(part), |part| self.spend(4).then(|| self.predecessor(part))?)
    }
}
