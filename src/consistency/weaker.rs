//! Weak consistency models: causal consistency and the session guarantees.
//!
//! Each client may see its own order of all writes and its own reads, in which each read returns
//! the latest write. A model specifies which operations must keep their order in it. For registers
//! whose writes are all distinct this can be decided without search (Bouajjani, Enea, Guerraoui and
//! Hamza 2017): a write that must precede a read must also precede the write that it read from.

use crate::history::{History, Operation};
use crate::object::{Register, RegisterAction, Value};
use std::collections::BTreeMap;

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
    sources: BTreeMap<usize, ReadsFrom>,
    initial: &'a Value,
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
        let mut sources = BTreeMap::new();
        let mut unwritten = None;
        let initial = history.object.initial_value();
        for (index, one) in operations.iter().enumerate() {
            let source = match &one.action {
                RegisterAction::Read(Some(value)) if one.end.is_some() => {
                    match writes.get(&(one.object, value)) {
                        Some(write) => ReadsFrom::Write(*write),
                        None if value == initial => ReadsFrom::Initial,
                        None => {
                            unwritten = unwritten.or(Some(index));
                            continue;
                        }
                    }
                }
                RegisterAction::Read(_) => continue,
                _ => ReadsFrom::Itself,
            };
            sources.insert(index, source);
        }
        Some((Self { operations, sources, initial }, unwritten))
    }

    /// Checks a weak model, retrying with reads treated as reads of the initial value where that
    /// helps. `near` holds the operations that conflicted before the last retry, which are checked
    /// first.
    fn check(&mut self, model: WeakModel, near: &[usize], tries: &mut u32) -> WeakVerdict {
        let all: Vec<usize> = self.sources.keys().copied().collect();
        let conflict = self.conflict(model, near).or_else(|| self.conflict(model, &all));
        let Some(conflict) = conflict else { return WeakVerdict::Yes };
        let mut known = conflict.clone();
        // Only another source for one of these reads can resolve the conflict.
        for read in conflict.iter().copied() {
            let action = &self.operations[read].action;
            let (RegisterAction::Read(Some(value)), source @ ReadsFrom::Write(_)) =
                (action, self.sources[&read])
            else {
                continue;
            };
            if value != self.initial {
                continue;
            }
            if *tries == 0 {
                return WeakVerdict::Ambiguous;
            }
            *tries -= 1;
            self.sources.insert(read, ReadsFrom::Initial);
            let kept = self.check(model, &conflict, tries);
            self.sources.insert(read, source);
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
        Some(self.minimize(model, broken, all.to_vec()))
    }

    fn is_write(&self, index: usize) -> bool {
        self.sources[&index] == ReadsFrom::Itself
    }

    /// True if `one` precedes `other` in program order. An operation that never returned may take
    /// effect later.
    fn is_earlier(&self, one: usize, other: usize) -> bool {
        let (a, b) = (&self.operations[one], &self.operations[other]);
        a.client == b.client && a.end.is_some() && (a.start, one) < (b.start, other)
    }

    /// True if the model directly requires `one` to precede `other` in the order that `client`
    /// sees.
    fn must_precede(&self, model: WeakModel, client: u32, one: usize, other: usize) -> bool {
        let is_own = |index: usize| self.operations[index].client == client;
        let writes = self.is_write(one);
        let reads = !self.is_write(other);
        let is_earlier = self.is_earlier(one, other);
        let are_own_reads = is_earlier && is_own(one) && !writes && reads;
        match model {
            WeakModel::Causal => is_earlier,
            WeakModel::ReadYourWrites => is_earlier && is_own(one) && writes && reads,
            WeakModel::MonotonicReads | WeakModel::WritesFollowReads => are_own_reads,
            WeakModel::MonotonicWrites => are_own_reads || is_earlier && writes && !reads,
        }
    }

    fn is_violated(&self, model: WeakModel, client: u32, all: &[usize]) -> bool {
        let needs_more = matches!(model, WeakModel::MonotonicWrites | WeakModel::WritesFollowReads);
        let is_asked = !needs_more || !self.has_no_order(WeakModel::MonotonicReads, client, all);
        is_asked && self.has_no_order(model, client, all)
    }

    /// True if `client` could not have seen the operations `all` in any order that `model` allows.
    fn has_no_order(&self, model: WeakModel, client: u32, all: &[usize]) -> bool {
        let mut before = Precedence::new(all.len());
        let nth = |index: usize| all.binary_search(&index).ok();
        for (at, &index) in all.iter().enumerate() {
            if let ReadsFrom::Write(write) = self.sources[&index] {
                nth(write).into_iter().for_each(|write| before.add(write, at));
                if model == WeakModel::WritesFollowReads {
                    let later =
                        |it: &usize| self.is_write(all[*it]) && self.is_earlier(index, all[*it]);
                    for after in (0..all.len()).filter(later) {
                        nth(write).into_iter().for_each(|write| before.add(write, after));
                    }
                }
            }
            for (other, _) in all
                .iter()
                .enumerate()
                .filter(|(_, other)| self.must_precede(model, client, index, **other))
            {
                before.add(at, other);
            }
        }
        loop {
            before.close();
            if (0..all.len()).any(|at| before.has(at, at)) {
                return true;
            }
            let mut is_news = false;
            for (read, &index) in all.iter().enumerate() {
                let source = self.sources[&index];
                if self.operations[index].client != client || source == ReadsFrom::Itself {
                    continue;
                }
                let object = self.operations[index].object;
                for (write, &other) in all.iter().enumerate() {
                    let is_rival = self.is_write(other)
                        && self.operations[other].object == object
                        && source != ReadsFrom::Write(other);
                    if !is_rival || !before.has(write, read) {
                        continue;
                    }
                    let ReadsFrom::Write(source) = source else { return true };
                    let Some(source) = nth(source) else { continue };
                    if !before.has(write, source) {
                        before.add(write, source);
                        is_news = true;
                    }
                }
            }
            if !is_news {
                return false;
            }
        }
    }

    /// Removes the operations that the violation does not need.
    fn minimize(&self, model: WeakModel, client: u32, mut all: Vec<usize>) -> Vec<usize> {
        let mut at = all.len();
        while at > 0 {
            at -= 1;
            let one = all.remove(at);
            let is_read = all.iter().any(|it| self.sources[it] == ReadsFrom::Write(one));
            if is_read || !self.is_violated(model, client, &all) {
                all.insert(at, one);
            }
        }
        all
    }
}

/// A precedence relation between operations, as a bit matrix.
struct Precedence {
    rows: Vec<Vec<u64>>,
}

impl Precedence {
    fn new(count: usize) -> Self {
        Self { rows: vec![vec![0; count.div_ceil(64)]; count] }
    }

    fn add(&mut self, one: usize, other: usize) {
        self.rows[other][one / 64] |= 1 << (one % 64);
    }

    fn has(&self, one: usize, other: usize) -> bool {
        self.rows[other][one / 64] >> (one % 64) & 1 == 1
    }

    /// Computes the transitive closure.
    fn close(&mut self) {
        for middle in 0..self.rows.len() {
            let earlier = self.rows[middle].clone();
            for later in 0..self.rows.len() {
                if self.has(middle, later) {
                    self.rows[later]
                        .iter_mut()
                        .zip(&earlier)
                        .for_each(|(word, more)| *word |= more);
                }
            }
        }
    }
}
