//! Weak consistency models: causal consistency and the session guarantees.
//!
//! Each client may see its own order of all writes and its own reads, in which each read returns
//! the latest write. A model specifies which operations must keep their order in it. For registers
//! whose writes are all distinct this can be decided without search (Bouajjani, Enea, Guerraoui and
//! Hamza 2017): a write that must precede a read must also precede the write that it read from.

use crate::history::{History, Operation};
use crate::object::{Register, RegisterAction, Value};
use crate::precedence::{OperationSet, Precedence};
use std::collections::BTreeMap;
use std::ops::Range;

/// The maximum number of operations in a history that is checked against a weak model. Longer
/// histories take too long.
const MAX_OPERATIONS: usize = 2000;

/// The maximum number of attempts to reinterpret a read as a read of the initial value.
const MAX_TRIES: u32 = 200;

/// A consistency model that is weaker than sequential consistency.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WeakModel {
    /// No client sees an effect without its cause (Ahamad et al. 1995). It implies all four session
    /// guarantees.
    Causal,
    /// A client sees its own writes. One of the four session guarantees of Terry et al. (1994).
    ReadYourWrites,
    /// A write that a client has seen stays visible to it.
    MonotonicReads,
    /// A client's writes are seen in the order in which it made them. This is checked only for
    /// observers whose reads are monotonic, because only they can notice a violation.
    MonotonicWrites,
    /// A write is seen only together with the writes that its client had read before. This is
    /// checked only for observers whose reads are monotonic.
    WritesFollowReads,
}

impl WeakModel {
    /// All models, the strongest first.
    pub const ALL: [Self; 5] = [
        Self::Causal,
        Self::ReadYourWrites,
        Self::MonotonicReads,
        Self::MonotonicWrites,
        Self::WritesFollowReads,
    ];
}

/// The result of checking a weak consistency model.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WeakVerdict {
    /// The history satisfies the model.
    Yes,
    /// The sorted indexes of operations that violate the model. If a value could be either the
    /// initial one or a written one, they violate it both ways; otherwise the set is minimal.
    No(Vec<usize>),
    /// The read with this index returned a value that was never written. The session guarantees
    /// concern the order of writes, so they report this only if the other reads satisfy them.
    NeverWritten(usize),
    /// The check does not apply: a value was written twice, or there are operations other than reads
    /// and writes.
    Unknown,
    /// The history has more operations than this limit.
    TooLong(usize),
    /// Too many reads could have returned either an initial value or a written one.
    Ambiguous,
}

/// The write that an operation reads from.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ReadsFrom {
    /// The operation is itself a write.
    Itself,
    Initial,
    Write(usize),
}

/// Checks whether a history satisfies a weak model for every client.
pub fn check_weak_model(history: &History<Register>, model: WeakModel) -> WeakVerdict {
    if history.operations.len() > MAX_OPERATIONS {
        return WeakVerdict::TooLong(MAX_OPERATIONS);
    }

    let Some((mut checker, unwritten)) = WeakChecker::new(history) else {
        return WeakVerdict::Unknown;
    };
    if let Some(read) = unwritten.filter(|_| model == WeakModel::Causal) {
        return WeakVerdict::NeverWritten(read);
    }
    match (checker.check(model, &[], &mut MAX_TRIES.clone()), unwritten) {
        (WeakVerdict::Yes, Some(read)) => WeakVerdict::NeverWritten(read),
        (verdict, _) => verdict,
    }
}

struct WeakChecker<'a> {
    operations: &'a [Operation<RegisterAction>],
    register: &'a Register,
    /// The source of each operation. `None` for a read that returned no known value.
    sources: Vec<Option<ReadsFrom>>,
}

impl<'a> WeakChecker<'a> {
    /// Computes the reads-from relation. Also returns a read of a value that was never written, if
    /// any.
    fn new(history: &'a History<Register>) -> Option<(Self, Option<usize>)> {
        let operations = &history.operations;
        let mut writes: BTreeMap<(u32, &Value), usize> = BTreeMap::new();
        for (index, one) in operations.iter().enumerate() {
            match &one.action {
                RegisterAction::Write(value) => {
                    if writes.insert((one.object, value), index).is_some() {
                        return None;
                    }
                }
                RegisterAction::Read(_) => {}
                _ => return None,
            }
        }
        let mut sources = vec![None; operations.len()];
        let mut unwritten = None;
        let register = &history.object;
        for (index, one) in operations.iter().enumerate() {
            let source = match &one.action {
                RegisterAction::Read(Some(value)) if one.end.is_some() => {
                    match writes.get(&(one.object, value)) {
                        Some(write) => ReadsFrom::Write(*write),
                        None if value == register.initial_value(one.object) => ReadsFrom::Initial,
                        None => {
                            unwritten = unwritten.or(Some(index));
                            continue;
                        }
                    }
                }
                RegisterAction::Read(_) => continue,
                _ => ReadsFrom::Itself,
            };
            sources[index] = Some(source);
        }
        Some((Self { operations, register, sources }, unwritten))
    }

    /// Checks a weak model, retrying with reads treated as reads of the initial value where that
    /// helps. `near` holds the operations that conflicted before the last retry, which are checked
    /// first.
    fn check(&mut self, model: WeakModel, near: &[usize], tries: &mut u32) -> WeakVerdict {
        let all = Vec::from_iter((0..self.sources.len()).filter(|it| self.sources[*it].is_some()));
        let conflict = self.conflict(model, near).or_else(|| self.conflict(model, &all));
        let Some(conflict) = conflict else { return WeakVerdict::Yes };
        let mut known = conflict.clone();
        // Only another source for one of these reads can resolve the conflict.
        for read in conflict.iter().copied() {
            let Operation { object, action, .. } = &self.operations[read];
            let (RegisterAction::Read(Some(value)), source @ Some(ReadsFrom::Write(_))) =
                (action, self.sources[read])
            else {
                continue;
            };
            if value != self.register.initial_value(*object) {
                continue;
            }
            if *tries == 0 {
                return WeakVerdict::Ambiguous;
            }
            *tries -= 1;
            self.sources[read] = Some(ReadsFrom::Initial);
            let kept = self.check(model, &conflict, tries);
            self.sources[read] = source;
            match kept {
                WeakVerdict::No(more) => known.extend(more),
                other => return other,
            }
        }
        known.sort_unstable();
        known.dedup();
        WeakVerdict::No(known)
    }

    /// Returns a small subset of the operations `all` that violates `model`, or `None` if they
    /// satisfy it.
    fn conflict(&self, model: WeakModel, all: &[usize]) -> Option<Vec<usize>> {
        let mut clients: Vec<u32> = all.iter().map(|it| self.operations[*it].client).collect();
        clients.sort_unstable();
        clients.dedup();
        let broken = clients.into_iter().find(|it| self.is_violated(model, *it, all))?;

        // A write stays while it has a reader, so only the second pass can remove some writes.
        let fewer = self.minimize(model, broken, all.to_vec());
        Some(self.minimize(model, broken, fewer))
    }

    fn is_write(&self, index: usize) -> bool {
        self.sources[index] == Some(ReadsFrom::Itself)
    }

    /// Returns the position in `all` of the write that the operation `index` reads from.
    fn source_in(&self, all: &[usize], index: usize) -> Option<usize> {
        let ReadsFrom::Write(write) = self.sources[index]? else { return None };
        all.binary_search(&write).ok()
    }

    fn is_violated(&self, model: WeakModel, client: u32, all: &[usize]) -> bool {
        let needs_more = matches!(model, WeakModel::MonotonicWrites | WeakModel::WritesFollowReads);
        self.has_no_order(model, client, all)
            && !(needs_more && self.has_no_order(WeakModel::MonotonicReads, client, all))
    }

    /// Returns the order that `model` directly requires of the operations `all` in the view of
    /// `observer`. Operations are identified by their position in `all`.
    fn required_order(&self, model: WeakModel, observer: u32, all: &[usize]) -> Precedence {
        let mut before = Precedence::new(all.len());
        let operation = |at: &usize| &self.operations[all[*at]];
        let mut positions = Vec::from_iter(0..all.len());
        positions.sort_by_key(|at| (operation(at).client, operation(at).turn()));

        for program in positions.chunk_by(|a, b| operation(a).client == operation(b).client) {
            let is_own = operation(&program[0]).client == observer;
            // The group of operations that the client's later ones may have to follow.
            let mut past = None;
            let mut last_read = None;
            for &at in program {
                let is_write = self.is_write(all[at]);
                let source = self.source_in(all, all[at]);
                let (follows_past, joins_past) = match model {
                    WeakModel::Causal => (true, Some(at)),
                    WeakModel::ReadYourWrites => (is_own && !is_write, is_write.then_some(at)),
                    WeakModel::MonotonicReads => (false, None),
                    WeakModel::MonotonicWrites => (is_write, is_write.then_some(at)),
                    WeakModel::WritesFollowReads => (is_write, source),
                };
                before.add(source, at);
                before.add(past.filter(|_| follows_past), at);
                if is_own && !is_write && model != WeakModel::ReadYourWrites {
                    before.add(last_read.replace(at), at);
                }

                // An operation that never returned may take effect after its client's later ones.
                if joins_past.is_some() && operation(&at).end.is_some() {
                    past = Some(before.add_group(past.into_iter().chain(joins_past)));
                }
            }
        }
        before
    }

    /// True if `client` could not have seen the operations `all` in any order that `model` allows.
    fn has_no_order(&self, model: WeakModel, client: u32, all: &[usize]) -> bool {
        let mut reads = Vec::new();
        let mut writes: BTreeMap<u32, OperationSet> = BTreeMap::new();
        for (at, &index) in all.iter().enumerate() {
            let operation = &self.operations[index];
            let writes =
                writes.entry(operation.object).or_insert_with(|| OperationSet::new(all.len()));
            if self.is_write(index) {
                writes.insert(at);
            } else if operation.client == client {
                reads.push((at, index));
            }
        }

        let mut before = self.required_order(model, client, all);
        while before.close() {
            let mut is_news = false;
            for &(read, index) in &reads {
                let rivals = &writes[&self.operations[index].object];
                if let Some(source) = self.source_in(all, index) {
                    is_news |= before.move_before(rivals, read, source);
                } else if self.sources[index] == Some(ReadsFrom::Initial)
                    && before.has_any(rivals, read)
                {
                    return true;
                }
            }
            if !is_news {
                return false;
            }
        }
        true
    }

    /// Removes the operations that the violation does not need, from the last to the first. It
    /// tries many at once, because a violation usually needs few.
    fn minimize(&self, model: WeakModel, client: u32, mut all: Vec<usize>) -> Vec<usize> {
        let mut end = all.len();
        let mut size = end.div_ceil(2);
        while end > 0 {
            size = size.min(end);
            let fewer = self.without(&all, end - size..end);
            if self.is_violated(model, client, &fewer) {
                all = fewer;
                end -= size;
                size *= 2;
            } else if size == 1 {
                end -= 1;
            } else {
                size /= 2;
            }
        }
        all
    }

    /// Returns `all` without the positions in `range`, but with each write that is read before its
    /// position or after the range.
    fn without(&self, all: &[usize], range: Range<usize>) -> Vec<usize> {
        let mut is_read = vec![false; all.len()];
        for source in all[range.end..].iter().filter_map(|index| self.source_in(all, *index)) {
            is_read[source] = true;
        }

        let mut kept = Vec::new();
        for (at, &index) in all.iter().enumerate() {
            if is_read[at] || !range.contains(&at) {
                kept.push(index);
            }
            if let Some(source) = self.source_in(all, index) {
                is_read[source] = true;
            }
        }
        kept
    }
}
