//! Models that promise less than one order for all: causal consistency and the session guarantees.
//!
//! Every client may see an order of its own, of all writes and its reads, in which each read returns the latest write.
//! What a model promises says which operations keep their order in it. For registers whose writes are all different that
//! can be told without a search (Bouajjani, Enea, Guerraoui and Hamza 2017): whatever must come before a read must also
//! come before the write that it read.

use crate::history::{History, Operation};
use crate::object::{Register, RegisterAction, Value};
use std::collections::BTreeMap;

/// More operations than that take too long.
const MOST: usize = 2000;

/// How many reads are tried as reads of the first value.
const MOST_TRIES: u32 = 200;

/// What a store can promise to each client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Promise {
    /// Nobody sees an effect without its cause: all of the following together (Ahamad et al. 1995).
    Causal,
    /// A client sees what it has written itself (this one and the next three: Terry et al. 1994).
    ReadYourWrites,
    /// What a client has seen does not disappear.
    MonotonicReads,
    /// The writes of a client are seen in the order in which it made them. Like the next one, this can be noticed only by a
    /// client whose reads are monotonic, so the others are not asked.
    MonotonicWrites,
    /// A write is not seen without what its client had read before.
    WritesFollowReads,
}

impl Promise {
    /// All of them, the strongest first.
    pub const ALL: [Self; 5] = [
        Self::Causal,
        Self::ReadYourWrites,
        Self::MonotonicReads,
        Self::MonotonicWrites,
        Self::WritesFollowReads,
    ];
}

/// Whether a promise was kept.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Kept {
    /// It was.
    Yes,
    /// These operations break it, in increasing order. Where one value can have been the first or a written one, they
    /// break it either way; otherwise none of them can be left out.
    No(Vec<usize>),
    /// Somebody read a value that nobody wrote. That is told of causal consistency alone: the session guarantees are about
    /// the order of writes, and judged without such reads.
    NeverWritten(usize),
    /// It cannot be told: a value was written twice, something else was done than to read and write, or there are too many
    /// operations.
    Unknown,
}

/// What a read has read.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Source {
    /// It is a write.
    Itself,
    Initial,
    Write(usize),
}

/// Whether a promise was kept to every client.
pub fn kept(history: &History<Register>, promise: Promise) -> Kept {
    kept_allowing(history, promise, &|_, _| true)
}

/// Says whether an object may have started with a value.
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
    /// What objects held at first, as far as that is known.
    firsts: BTreeMap<u32, &'a Value>,
    allows: Allows<'a>,
}

impl<'a> Question<'a> {
    /// Finds out what each read has read, and a read of what nobody wrote.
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
        // Where the first value is not known, one value that nobody wrote can have been it.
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

    /// Whether the promise was kept, if any reads that can have read the first value did so. `near` are operations that
    /// broke it before the last of them was chosen.
    fn judge(&mut self, promise: Promise, near: &[usize], tries: &mut u32) -> Kept {
        let all: Vec<usize> = self.sources.keys().copied().collect();
        let conflict = self.conflict(promise, near).or_else(|| self.conflict(promise, &all));
        let Some(conflict) = conflict else { return Kept::Yes };
        let mut known = conflict.clone();
        // Only another source for one of these reads can mend it.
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

    /// A few of these operations that break the promise, if they do.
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

    /// Whether one client did the one before the other. What never returned may take effect later.
    fn is_earlier(&self, one: usize, other: usize) -> bool {
        let (a, b) = (&self.operations[one], &self.operations[other]);
        a.client == b.client && a.end.is_some() && (a.start, one) < (b.start, other)
    }

    /// Whether the one comes before the other in what `client` sees, by the promise itself.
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

    /// Whether there is no order of these operations that `client` can have seen.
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

    /// Leaves out what is not needed to break the promise.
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

/// Which operations come before which: a row of bits for each.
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

    /// Whatever comes before something comes before all that comes after it.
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
