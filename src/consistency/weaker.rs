//! Weak consistency models: causal consistency and the session guarantees.
//!
//! Each client may see its own order of all writes and its own reads, in which each read returns
//! the latest write. A model specifies which operations must keep their order in it. For registers
//! whose writes are all distinct this can be decided without search (Bouajjani, Enea, Guerraoui and
//! Hamza 2017): a write that must precede a read must also precede the write that it read from.

use crate::history::{History, Operation};
use crate::object::{Register, RegisterAction, Value};
use std::collections::BTreeMap;

/// The maximum number of operations. Longer histories take too long.
const MOST: usize = 2000;

/// The maximum number of attempts to reinterpret a read as a read of the initial value.
const MOST_TRIES: u32 = 200;

/// A consistency model that is weaker than sequential consistency.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Promise {
    /// No client sees an effect without its cause. It implies all of the following (Ahamad et al.
    /// 1995).
    Causal,
    /// A client sees its own writes. This and the next three are the session guarantees of Terry et
    /// al. (1994).
    ReadYourWrites,
    /// A write that a client has seen stays visible to it.
    MonotonicReads,
    /// A client's writes are seen in the order in which it made them. Like the next one, this is
    /// checked only for observers whose reads are monotonic, because only they can notice a
    /// violation.
    MonotonicWrites,
    /// A write is seen only together with the writes that its client had read before.
    WritesFollowReads,
}

impl Promise {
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
pub enum Kept {
    /// The history satisfies the model.
    Yes,
    /// These operations (sorted indexes) violate the model. If a value could be either the initial
    /// one or a written one, they violate it both ways; otherwise the set is minimal.
    No(Vec<usize>),
    /// This read returned a value that was never written. Only causal consistency reports this: the
    /// session guarantees concern the order of writes and ignore such reads.
    NeverWritten(usize),
    /// The check does not apply: a value was written twice, there are operations other than reads
    /// and writes, or there are too many operations.
    Unknown,
}

/// The write that an operation reads from.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Source {
    /// The operation is itself a write.
    Itself,
    Initial,
    Write(usize),
}

/// Checks whether a history satisfies a weak model for every client.
pub fn kept(history: &History<Register>, promise: Promise) -> Kept {
    kept_allowing(history, promise, &|_, _| true)
}

/// A predicate that is true if an object may have started with a value.
type Allows<'a> = &'a dyn Fn(u32, &Value) -> bool;

/// Like [`kept`], but assumes only the initial values that `allows` accepts.
pub(crate) fn kept_allowing(history: &History<Register>, promise: Promise, allows: Allows) -> Kept {
    let Some((mut question, unwritten)) = Question::new(history, allows) else {
        return Kept::Unknown;
    };
    if let Some(read) = unwritten.filter(|_| promise == Promise::Causal) {
        return Kept::NeverWritten(read);
    }
    question.judge(promise, &[], &mut MOST_TRIES.clone())
}

struct Question<'a> {
    operations: &'a [Operation<RegisterAction>],
    sources: BTreeMap<usize, Source>,
    /// The initial values of the objects, as far as they are known.
    firsts: BTreeMap<u32, &'a Value>,
    allows: Allows<'a>,
}

impl<'a> Question<'a> {
    /// Computes the reads-from relation. Also returns a read of a value that was never written, if
    /// any.
    fn new(history: &'a History<Register>, allows: Allows<'a>) -> Option<(Self, Option<usize>)> {
        let operations = &history.operations;
        if operations.len() > MOST {
            return None;
        }
        let mut writes: BTreeMap<(u32, &Value), usize> = BTreeMap::new();
        for (place, one) in operations.iter().enumerate() {
            match &one.action {
                RegisterAction::Write(value) => {
                    if writes.insert((one.object, value), place).is_some() {
                        return None;
                    }
                }
                RegisterAction::Read(_) => {}
                _ => return None,
            }
        }
        let (mut sources, mut unwritten) = (BTreeMap::new(), None);
        // If the initial value is unknown, it can be one value that was never written.
        let initial = history.object.initial();
        let known = operations.iter().filter_map(|one| Some((one.object, initial?)));
        let mut firsts: BTreeMap<u32, &Value> = known.collect();
        for (place, one) in operations.iter().enumerate() {
            let source = match &one.action {
                RegisterAction::Read(Some(value)) if one.end.is_some() => {
                    match writes.get(&(one.object, value)) {
                        Some(write) => Source::Write(*write),
                        None => {
                            if !allows(one.object, value)
                                || *firsts.entry(one.object).or_insert(value) != value
                            {
                                unwritten = unwritten.or(Some(place));
                                continue;
                            }
                            Source::Initial
                        }
                    }
                }
                RegisterAction::Read(_) => continue,
                _ => Source::Itself,
            };
            sources.insert(place, source);
        }
        Some((Self { operations, sources, firsts, allows }, unwritten))
    }

    /// Checks the model, letting reads read from the initial value where that helps. `near` is the
    /// conflict before the last such choice, and is checked first.
    fn judge(&mut self, promise: Promise, near: &[usize], tries: &mut u32) -> Kept {
        let all: Vec<usize> = self.sources.keys().copied().collect();
        let conflict = self.conflict(promise, near).or_else(|| self.conflict(promise, &all));
        let Some(conflict) = conflict else { return Kept::Yes };
        let mut known = conflict.clone();
        // Only another source for one of these reads can resolve the conflict.
        for read in conflict.iter().copied() {
            let Operation { object, action, .. } = &self.operations[read];
            let (RegisterAction::Read(Some(value)), source @ Source::Write(_)) =
                (action, self.sources[&read])
            else {
                continue;
            };
            let first = self.firsts.get(object).copied();
            if first.is_some_and(|first| first != value) || !(self.allows)(*object, value) {
                continue;
            }
            if *tries == 0 {
                return Kept::Unknown;
            }
            *tries -= 1;
            self.sources.insert(read, Source::Initial);
            self.firsts.insert(*object, value);
            let kept = self.judge(promise, &conflict, tries);
            self.sources.insert(read, source);
            if first.is_none() {
                self.firsts.remove(object);
            }
            match kept {
                Kept::No(more) => known.extend(more),
                other => return other,
            }
        }
        known.sort_unstable();
        known.dedup();
        Kept::No(known)
    }

    /// Returns a small subset of these operations that violates the model, if they do.
    fn conflict(&self, promise: Promise, all: &[usize]) -> Option<Vec<usize>> {
        let mut clients: Vec<u32> = all.iter().map(|it| self.operations[*it].client).collect();
        clients.sort_unstable();
        clients.dedup();
        let broken = clients.into_iter().find(|it| self.is_broken(promise, *it, all))?;
        Some(self.smallest(promise, broken, all.to_vec()))
    }

    fn is_write(&self, place: usize) -> bool {
        self.sources[&place] == Source::Itself
    }

    /// True if `one` precedes `other` in program order. An operation that never returned may take
    /// effect later.
    fn is_earlier(&self, one: usize, other: usize) -> bool {
        let (a, b) = (&self.operations[one], &self.operations[other]);
        a.client == b.client && a.end.is_some() && (a.start, one) < (b.start, other)
    }

    /// True if the model directly requires `one` to precede `other` in the order that `client`
    /// sees.
    fn is_promised(&self, promise: Promise, client: u32, one: usize, other: usize) -> bool {
        let is_own = |place: usize| self.operations[place].client == client;
        let (writes, reads) = (self.is_write(one), !self.is_write(other));
        let is_earlier = self.is_earlier(one, other);
        let are_own_reads = is_earlier && is_own(one) && !writes && reads;
        match promise {
            Promise::Causal => is_earlier,
            Promise::ReadYourWrites => is_earlier && is_own(one) && writes && reads,
            Promise::MonotonicReads | Promise::WritesFollowReads => are_own_reads,
            Promise::MonotonicWrites => are_own_reads || is_earlier && writes && !reads,
        }
    }

    fn is_broken(&self, promise: Promise, client: u32, all: &[usize]) -> bool {
        let needs_more = matches!(promise, Promise::MonotonicWrites | Promise::WritesFollowReads);
        let is_asked = !needs_more || !self.has_no_order(Promise::MonotonicReads, client, all);
        is_asked && self.has_no_order(promise, client, all)
    }

    /// True if there is no order of these operations that `client` could have seen.
    fn has_no_order(&self, promise: Promise, client: u32, all: &[usize]) -> bool {
        let mut before = Before::new(all.len());
        let nth = |place: usize| all.binary_search(&place).ok();
        for (at, &place) in all.iter().enumerate() {
            if let Source::Write(write) = self.sources[&place] {
                nth(write).into_iter().for_each(|write| before.add(write, at));
                if promise == Promise::WritesFollowReads {
                    let later =
                        |it: &usize| self.is_write(all[*it]) && self.is_earlier(place, all[*it]);
                    for after in (0..all.len()).filter(later) {
                        nth(write).into_iter().for_each(|write| before.add(write, after));
                    }
                }
            }
            for (other, _) in all
                .iter()
                .enumerate()
                .filter(|(_, other)| self.is_promised(promise, client, place, **other))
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
            for (read, &place) in all.iter().enumerate() {
                let source = self.sources[&place];
                if self.operations[place].client != client || source == Source::Itself {
                    continue;
                }
                let object = self.operations[place].object;
                for (write, &other) in all.iter().enumerate() {
                    let is_rival = self.is_write(other)
                        && self.operations[other].object == object
                        && source != Source::Write(other);
                    if !is_rival || !before.has(write, read) {
                        continue;
                    }
                    let Source::Write(source) = source else { return true };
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
    fn smallest(&self, promise: Promise, client: u32, mut all: Vec<usize>) -> Vec<usize> {
        let mut at = all.len();
        while at > 0 {
            at -= 1;
            let one = all.remove(at);
            let is_read = all.iter().any(|it| self.sources[it] == Source::Write(one));
            if is_read || !self.is_broken(promise, client, &all) {
                all.insert(at, one);
            }
        }
        all
    }
}

/// A precedence relation between operations, as a bit matrix.
struct Before {
    rows: Vec<Vec<u64>>,
}

impl Before {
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
