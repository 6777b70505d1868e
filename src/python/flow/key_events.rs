//! Selects the lines that created, chose, discarded and stored the values of a violation.

use super::provenance::Part;
use super::{FlowGraph, Node, NodeId, Role, Source, Witness};
use crate::answered_kind;
use crate::diagnostic::SourceLocation;
use crate::library::Builtin;
use crate::parse::Storage;
use crate::process::Message;
use crate::value::Value;
use std::collections::{BTreeMap, BTreeSet};

/// Messages are added to an explanation until it has this many events.
const WANTED_EVENTS: usize = 6;
/// The number of messages by which a store is followed back.
const MAX_HOPS: usize = 3;
/// The maximum number of restarts, of duplicates, and of the replies behind one store.
const MAX_OF_A_KIND: usize = 3;
const MAX_LAST_WRITES: usize = 4;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FlowEvent {
    Creates(Value),
    /// The named parameter of a handler has this value.
    Gets(String, Value),
    /// The named variable has this value, or contains it, from the start.
    StartsWith(String, Value),
    /// The named variable becomes this value.
    Sets(String, Value),
    /// The value becomes a part of the named variable.
    Stores(String, Value),
    /// The value is passed to the named function, such as `decide`.
    Calls(String, Value),
    /// The process has both values, and goes on with the first.
    Picks(Value, Value),
    /// The value is removed from the named variable.
    Discards(String, Value),
    /// A message is sent to this process, among others.
    Sends(Message, u32),
    Forges(Message),
    /// A duplicate of a message arrives.
    ReceivesAgain(Message),
    Receives(Message),
    /// The process restarts, and loses the named variables.
    Restarts(Vec<String>),
    /// The run has ended, and a handler still waits at an `await`.
    StillWaits,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyEvent {
    pub step: u32,
    pub process: u32,
    /// The source line; 0 if there is none.
    pub line: u32,
    pub event: FlowEvent,
}

/// A witness with its provenance.
struct Trail<'a> {
    witness: &'a Witness,
    value: &'a Value,
    chain: Vec<Part>,
    /// The location that created the value. It tells a decided 1 from ballot 1.
    origin: SourceLocation,
}

impl FlowGraph {
    /// Returns the history of the witnesses, in the order of steps. Without witnesses, it has the
    /// messages that led to step `last`. It includes the last write of each variable in `reads`,
    /// and the `marked` steps.
    pub fn key_events(
        &self,
        witnesses: &[Witness],
        reads: &[Witness],
        marked: &[u32],
        last: u32,
    ) -> Vec<KeyEvent> {
        let trails: Vec<_> = witnesses.iter().filter_map(|it| self.trail(it)).collect();
        let (nodes, stores): (Vec<_>, Vec<_>) =
            trails.iter().filter_map(|it| self.store(it)).unzip();
        let is_store = |it: &KeyEvent| {
            stores.iter().any(|store| {
                (store.step, store.process, store.line) == (it.step, it.process, it.line)
            })
        };
        let picks: Vec<_> = match &trails[..] {
            [a, b] if a.value != b.value => match [self.pick(a, b), self.pick(b, a)] {
                // A process that goes on with both values has dropped neither.
                [Some(one), Some(other)] if one.process == other.process => Vec::new(),
                picks => picks.into_iter().flatten().collect(),
            },
            _ => Vec::new(),
        };
        let mut all =
            [self.restart_events(), self.restored_variables(), self.duplicates()].concat();
        all.extend(trails.iter().filter_map(|it| self.creation(it)).filter(|it| !is_store(it)));
        if picks.is_empty() {
            all.extend(trails.iter().take(2).filter_map(|it| self.discard(it, witnesses)));
        }
        let wanted = if picks.is_empty() { WANTED_EVENTS } else { 0 };
        let mut all = distinct([all, picks, stores].concat());
        let of_marks = marked.iter().filter_map(|step| self.event_of_step(*step));
        for event in of_marks.chain(self.last_writes(reads)) {
            if all.iter().all(|known| (known.step, known.line) != (event.step, event.line)) {
                all.push(event);
            }
        }

        for sends in self.rounds_of_messages(&trails, &nodes, last) {
            let is_new = |it: &KeyEvent| {
                all.iter().all(|known| (known.step, known.process) != (it.step, it.process))
            };
            let added = sends
                .into_iter()
                .filter(|it| {
                    matches!(it.event, FlowEvent::Forges(_)) || all.len() < wanted && is_new(it)
                })
                .collect();
            all = distinct([all, added].concat());
        }

        let mut all = distinct(all.into_iter().map(|it| self.named_after_its_line(it)).collect());
        all.sort_by_key(|it| (it.step, it.process));
        all
    }

    /// Returns groups of messages, the most telling first: those that first carried the values, those
    /// that led to the `stores` and to step `last`, and then their causes.
    fn rounds_of_messages(
        &self,
        trails: &[Trail<'_>],
        stores: &[NodeId],
        last: u32,
    ) -> Vec<Vec<KeyEvent>> {
        let mut rounds = vec![trails.iter().filter_map(|it| self.first_send(it)).collect()];
        let mut steps: Vec<_> =
            stores.iter().flat_map(|id| self.enabling_steps(*id)).chain([last]).collect();
        for _ in 0..MAX_HOPS {
            let received = steps.iter().filter_map(|step| self.received.get(step));
            let sends: Vec<_> = received.filter_map(|(id, to, _)| self.send(*id, *to)).collect();
            steps = sends.iter().map(|it| it.step).collect();
            rounds.push(sends);
        }
        rounds
    }

    /// Returns the first message that carried the value of a trail.
    fn first_send(&self, trail: &Trail<'_>) -> Option<KeyEvent> {
        let mut hops = trail.chain.array_windows().rev();
        hops.find_map(|[one, next]| self.send(next.node, self.nodes[one.node].process))
    }

    /// Returns the step of a store and, if it waited for a quorum as in `len(votes) >= majority`, the
    /// latest steps that added to that quorum.
    fn enabling_steps(&self, store: NodeId) -> Vec<u32> {
        let earlier = |id: &NodeId| match (&self.nodes[*id].source, &self.nodes[*id].role) {
            (Source::Copy(from) | Source::Changed(from), _) => Some(*from),
            (_, Role::Expression | Role::Comparison(_) | Role::Call(_)) => {
                self.nodes[*id].operands.first().copied()
            }
            _ => None,
        };
        let nodes =
            std::iter::successors(self.nodes[store].guard, earlier).map(|id| &self.nodes[id]);
        let changes = nodes
            .filter(|it| matches!((&it.source, &it.role), (Source::Changed(_), Role::Store(..))));
        changes.take(MAX_OF_A_KIND).chain([&self.nodes[store]]).map(|it| it.step).collect()
    }

    fn duplicates(&self) -> Vec<KeyEvent> {
        let mut seen = BTreeSet::new();
        let repeated = self.received.iter().filter(|(_, it)| !seen.insert(**it));
        let event = |(&step, &(id, process, line))| {
            let event = FlowEvent::ReceivesAgain(self.message(id)?);
            Some(KeyEvent { step, process, line, event })
        };
        repeated.filter_map(event).take(MAX_OF_A_KIND).collect()
    }

    /// Returns what a step has done last: a change of a variable, or else a send, or else nothing
    /// but receive its message.
    fn event_of_step(&self, step: u32) -> Option<KeyEvent> {
        let sent = self.sent.iter().filter(|((sent, ..), _)| *sent == step);
        let send = || sent.max_by_key(|(_, id)| **id).and_then(|(key, id)| self.send(*id, key.2));
        let receipt = || {
            let &(id, process, line) = self.received.get(&step)?;
            Some(KeyEvent { step, process, line, event: FlowEvent::Receives(self.message(id)?) })
        };
        self.last_change(step).or_else(send).or_else(receipt)
    }

    /// Returns the last write of a step that changes one of the author's variables.
    fn last_change(&self, step: u32) -> Option<KeyEvent> {
        let nodes = self.nodes.iter().enumerate().rev();
        nodes.filter(|(_, node)| node.step == step).find_map(|(id, _)| self.change(id))
    }

    /// Describes a node that changes one of the author's variables. Of a dict it names one value.
    fn change(&self, id: NodeId) -> Option<KeyEvent> {
        let Role::Store(variable, old) = self.nodes[id].role else { return None };
        let (old, new) = (&self.nodes[old].value, &self.nodes[id].value);
        if self.program.variables[variable].is_generated || old == new {
            return None;
        }

        let name = self.name(variable);
        let event = if let Some(added) = missing_entry(new, old) {
            FlowEvent::Stores(name, added)
        } else if let Some(removed) = missing_entry(old, new) {
            FlowEvent::Discards(name, removed)
        } else {
            FlowEvent::Sets(name, new.clone())
        };
        Some(self.event(id, event))
    }

    /// Returns the last write of each variable that a property has read, the latest first.
    fn last_writes(&self, reads: &[Witness]) -> Vec<KeyEvent> {
        let mut writes = BTreeSet::new();
        for read in reads {
            let node = &self.nodes[read.part.node];
            let (Role::Read(_), &Source::Copy(mut id)) = (&node.role, &node.source) else {
                continue;
            };
            // A write of the same value changes nothing.
            while let Role::Store(_, old) = self.nodes[id].role
                && self.nodes[old].value == self.nodes[id].value
            {
                id = old;
            }
            writes.insert(id);
        }
        writes.into_iter().rev().filter_map(|id| self.change(id)).take(MAX_LAST_WRITES).collect()
    }

    /// Replaces a reply that a handler sends by running off its end with the change on that line.
    fn named_after_its_line(&self, event: KeyEvent) -> KeyEvent {
        let FlowEvent::Sends(reply, _) = &event.event else { return event };
        if answered_kind(&reply.kind).is_none() || !reply.fields.is_empty() {
            return event;
        }
        self.last_change(event.step).filter(|change| change.line == event.line).unwrap_or(event)
    }

    fn trail<'a>(&'a self, witness: &'a Witness) -> Option<Trail<'a>> {
        let chain: Vec<_> = self.provenance(witness.part.clone()).collect();
        Some(Trail {
            witness,
            value: self.value(&witness.part)?,
            origin: self.nodes[chain.last()?.node].at,
            chain,
        })
    }

    fn event(&self, id: NodeId, event: FlowEvent) -> KeyEvent {
        let node = &self.nodes[id];
        // Generated code sends a reply, after the author's code has returned it.
        let in_step = self.nodes[..=id].iter().rev().take_while(|it| it.step == node.step);
        let mut written = in_step.filter(|it| !it.at.is_generated());
        let line = written.next().unwrap_or(node).at.line;
        KeyEvent { step: node.step, process: node.process, line, event }
    }

    fn name(&self, variable: usize) -> String {
        self.program.variables[variable].name.clone()
    }

    /// Returns the event that put a witness where the property found it.
    fn store(&self, Trail { witness, value, chain, .. }: &Trail<'_>) -> Option<(NodeId, KeyEvent)> {
        let (name, value) = (witness.name.clone(), Value::clone(value));
        let Role::Read(variable) = self.nodes[witness.part.node].role else {
            let call = witness.part.node;
            return Some((call, self.event(call, FlowEvent::Calls(name, value))));
        };
        // Later writes that only carry the value over, such as `log.append(other)`, do not count.
        let local = chain.iter().take_while(|it| match self.nodes[it.node].role {
            Role::Store(other, _) => other == variable,
            Role::Send(_) => false,
            _ => true,
        });
        let first =
            local.filter(|it| matches!(self.nodes[it.node].role, Role::Store(..))).last()?;
        let is_field = witness.subscripts.matches('.').count() == first.path.len()
            && !witness.subscripts.contains('[');
        let event = if is_field {
            FlowEvent::Sets(name + &witness.subscripts, value)
        } else {
            FlowEvent::Stores(name, value)
        };
        Some((first.node, self.event(first.node, event)))
    }

    fn creation(&self, trail: &Trail<'_>) -> Option<KeyEvent> {
        let value = trail.value.clone();
        let is_constant = |it: &&Part| matches!(self.nodes[it.node].role, Role::Initial(index) if self.is_constant(index));
        let position = trail.chain.iter().rposition(|it| !is_constant(&it))?;
        let id = trail.chain[position].node;
        match self.nodes[id].role {
            Role::Initial(index) => {
                let whole = self.nodes[id].value.clone();
                Some(self.event(id, FlowEvent::StartsWith(self.name(index), whole)))
            }
            Role::Reset(..) | Role::Restored(..) | Role::Read(_) => None,
            Role::Argument(ref name) => Some(self.event(id, FlowEvent::Gets(name.clone(), value))),
            Role::Forge(_) => self.send(id, 0),
            _ if matches!(value, Value::Bool(_) | Value::None) => None,
            _ if self.is_literal(id) && self.is_sent_unnamed(&trail.chain[..position]) => {
                self.first_send(trail)
            }
            _ => {
                let creates = || self.event(id, FlowEvent::Creates(value));
                Some(self.assignment(&trail.chain[..=position]).unwrap_or_else(creates))
            }
        }
    }

    /// Returns the write of a variable by the line that creates its value. `copies` end with the
    /// creation.
    fn assignment(&self, copies: &[Part]) -> Option<KeyEvent> {
        let creation = &self.nodes[copies.last()?.node];
        let is_on_line = |it: &&Part| {
            let node = &self.nodes[it.node];
            it.path.is_empty() && (node.step, node.at.line) == (creation.step, creation.at.line)
        };
        copies.iter().rev().take_while(is_on_line).find_map(|it| self.change(it.node))
    }

    /// True if the program's text contains the value of a node, or names it as a constant.
    fn is_literal(&self, id: NodeId) -> bool {
        let node = &self.nodes[id];
        match (&node.role, &node.source) {
            (Role::Initial(index), _) => self.is_constant(*index),
            (Role::Expression, Source::Created) => node.operands.is_empty(),
            (Role::Expression, Source::Copy(from)) => self.is_literal(*from),
            (Role::Expression, Source::Items | Source::Pairs)
                if node.value.as_record().is_none() =>
            {
                node.operands.iter().all(|it| self.is_literal(*it))
            }
            _ => false,
        }
    }

    /// True if a new value goes into a message, without being assigned on its own or stored first.
    /// `copies` are its later parts, the last one first.
    fn is_sent_unnamed(&self, copies: &[Part]) -> bool {
        let is_assigned = copies.last().is_some_and(|Part { node, path }| {
            let Node { source, role, at, .. } = &self.nodes[*node];
            let is_assignment = matches!(source, Source::Among) && !matches!(role, Role::Call(_));
            is_assignment && path.is_empty() && !at.is_generated()
        });
        let mut nodes = copies.iter().rev().map(|it| &self.nodes[it.node]);
        let end = nodes.find(|it| match it.role {
            Role::Store(variable, _) => !self.program.variables[variable].is_generated,
            _ => matches!(it.role, Role::Send(_)),
        });
        !is_assigned && end.is_some_and(|it| matches!(it.role, Role::Send(_)))
    }

    fn message(&self, id: NodeId) -> Option<Message> {
        let node = &self.nodes[id];
        let (Role::Send(kind) | Role::Forge(kind)) = &node.role else { return None };
        Some(Message::new(kind.clone(), node.value.items()?.to_vec()))
    }

    fn send(&self, id: NodeId, to: u32) -> Option<KeyEvent> {
        let event = match self.nodes[id].role {
            Role::Send(_) => FlowEvent::Sends(self.message(id)?, to),
            _ => FlowEvent::Forges(self.message(id)?),
        };
        Some(self.event(id, event))
    }

    /// True if one of the nodes contains the value of a trail.
    fn holds(&self, nodes: &[NodeId], trail: &Trail<'_>) -> bool {
        let occurrences = self.occurrences(nodes, trail.value).into_iter();
        let mut creations = occurrences.filter_map(|it| self.provenance(it).last());
        creations.any(|it| self.nodes[it.node].at == trail.origin)
    }

    /// Returns the first line at which `kept` was selected from values that included `dropped`.
    fn pick(&self, kept: &Trail<'_>, dropped: &Trail<'_>) -> Option<KeyEvent> {
        let mut picks = kept.chain.iter().rev().filter(|it| {
            let node = &self.nodes[it.node];
            let options = match &node.source {
                // Restoring a variable after an `await` chooses nothing.
                _ if node.at.is_generated() => &[][..],
                Source::Child(all, _) if matches!(self.nodes[*all].role, Role::Send(_)) => &[][..],
                Source::Child(all, _) => std::slice::from_ref(all),
                Source::Among => &node.operands,
                _ => &[],
            };
            self.holds(options, dropped)
                && !self.holds(&[it.node], dropped)
                && !self.goes_on_with(dropped, options, node.step)
        });
        // A loop takes each item in turn, so the step's last selection is the real one.
        let first = picks.next()?;
        let step = self.nodes[first.node].step;
        let found = picks.take_while(|it| self.nodes[it.node].step == step).last().unwrap_or(first);
        Some(self.event(found.node, FlowEvent::Picks(kept.value.clone(), dropped.value.clone())))
    }

    /// True if a step takes the value of a trail from `options`, and sends it, outputs it or leaves
    /// it in a variable.
    fn goes_on_with(&self, trail: &Trail<'_>, options: &[NodeId], step: u32) -> bool {
        use Builtin::{Decide, Deliver, Respond, Submit};
        let Some(&first) = options.iter().min() else { return false };
        let later = (first..).zip(&self.nodes[first..]).take_while(|(_, it)| it.step <= step);

        let (mut outputs, mut last_stores) = (Vec::new(), BTreeMap::new());
        for (id, node) in later.take_while(|_| self.spend(1)) {
            match node.role {
                Role::Send(_) => outputs.push(id),
                Role::Call(Decide | Deliver | Respond | Submit) => outputs.extend(&node.operands),
                Role::Store(variable, _) if !self.program.variables[variable].is_generated => {
                    last_stores.insert(variable, id);
                }
                _ => {}
            }
        }
        outputs.extend(last_stores.into_values());

        let mut uses = self.occurrences(&outputs, trail.value).into_iter();
        uses.any(|part| self.provenance(part).any(|it| options.contains(&it.node)))
    }

    /// Returns the first write that removes a value from a collection on disk, or from one that the
    /// property reads.
    fn discard(&self, trail: &Trail<'_>, witnesses: &[Witness]) -> Option<KeyEvent> {
        self.nodes.iter().enumerate().find_map(|(id, node)| {
            let Role::Store(index, old) = node.role else { return None };
            let variable = &self.program.variables[index];
            let matters = variable.storage == Storage::Disk
                || witnesses.iter().any(|it| it.name == variable.name);
            let is_removed = matters
                && self.nodes[old].value != *trail.value
                && self.occurrences(&[id], trail.value).is_empty()
                && self.holds(&[old], trail);
            is_removed
                .then(|| self.event(id, FlowEvent::Discards(self.name(index), trail.value.clone())))
        })
    }

    fn restart_events(&self) -> Vec<KeyEvent> {
        let event = |&(step, process, line): &(u32, u32, u32)| {
            let resets = self.nodes.iter().filter(|it| it.step == step);
            let lost: Vec<_> = resets
                .filter_map(|it| match it.role {
                    Role::Reset(index) if !self.program.variables[index].is_generated => {
                        Some((self.name(index), it.at.line))
                    }
                    _ => None,
                })
                .collect();
            let line = lost.iter().map(|(_, line)| *line).find(|line| *line > 0).unwrap_or(line);
            let names = lost.into_iter().map(|(name, _)| name).collect();
            KeyEvent { step, process, line, event: FlowEvent::Restarts(names) }
        };
        self.restarts.iter().rev().take(MAX_OF_A_KIND).map(event).collect()
    }

    /// Returns the latest values that the top level has computed from the disk.
    fn restored_variables(&self) -> Vec<KeyEvent> {
        let events = self.nodes.iter().enumerate().rev().filter_map(|(id, node)| {
            let Role::Restored(index) = node.role else { return None };
            let event = || self.event(id, FlowEvent::Sets(self.name(index), node.value.clone()));
            (!self.program.variables[index].is_generated).then(event)
        });
        events.take(MAX_OF_A_KIND).collect()
    }
}

/// Returns the value of the first entry of one dict that another dict lacks.
fn missing_entry(dict: &Value, other: &Value) -> Option<Value> {
    let (Value::Dict(entries), Value::Dict(others)) = (dict, other) else { return None };
    let (_, value) = entries.iter().find(|entry| others.iter().all(|it| it != *entry))?;
    Some(value.clone())
}

fn distinct(events: Vec<KeyEvent>) -> Vec<KeyEvent> {
    let is_first = |(nth, it): &(usize, &KeyEvent)| !events[..*nth].contains(it);
    events.iter().enumerate().filter(is_first).map(|(_, it)| it.clone()).collect()
}
