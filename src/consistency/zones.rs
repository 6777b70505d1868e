//! Linearizability of registers whose writes are all distinct (Gibbons and Korach 1997).
//!
//! A value's write and its reads must be adjacent, with no other write between them. If one of them
//! ended before another began, the value was current for the whole interval between the two: its
//! zone. Otherwise it needs to be current for only an instant. A linearization exists if no two
//! zones overlap and no value must have its instant inside another's zone.

use crate::hint::{ConflictHint, FastVerdict};
use crate::history::History;
use crate::object::{Register, RegisterAction, Value};
use crate::verdict::ConflictReason;
use std::ops::Range;

/// A write or a read of a value.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Access {
    value: Value,
    is_read: bool,
    start: u64,
    end: u64,
    place: u32,
}

/// Operations that must be adjacent in a linearization: a write and the reads of its value, or a
/// lock's acquire and release.
pub(crate) struct OperationBlock {
    pub accesses: Range<usize>,
    pub write: Option<u32>,
    /// The earliest end time of an operation in the block; `None` for the reads of the initial
    /// value.
    pub from: Option<u64>,
    /// The latest start time of an operation in the block.
    pub to: u64,
    /// The operations that determine `from` and `to`.
    pub first: u32,
    pub last: u32,
}

impl OperationBlock {
    fn new(accesses: &[Access], range: Range<usize>, is_initial: bool) -> Option<Self> {
        let block = &accesses[range.clone()];
        let first = block.iter().min_by_key(|it| it.end)?;
        let last = block.iter().max_by_key(|it| it.start)?;
        Some(Self {
            accesses: range,
            write: block.iter().find(|it| !it.is_read).map(|it| it.place),
            from: if is_initial { None } else { Some(first.end) },
            to: last.start,
            first: if is_initial { last.place } else { first.place },
            last: last.place,
        })
    }

    /// True if the register had to hold this block's value for longer than an instant.
    fn is_zone(&self) -> bool {
        self.from < Some(self.to)
    }

    fn conflict_with(&self, other: &Self, reason: ConflictReason) -> ConflictHint {
        let operations = [self, other]
            .into_iter()
            .flat_map(|it| it.write.into_iter().chain([it.first, it.last]));
        ConflictHint::new(operations.collect(), reason)
    }
}

/// Returns a linearization of a register's operations, or operations that contradict each other.
/// Returns `None` unless there are only reads and writes of distinct values.
pub(crate) fn linearize_distinct_writes(history: &History<Register>, all: &[u32]) -> FastVerdict {
    let mut accesses = accesses(history, all)?;
    let initial = history.object.initial_value(history.object_of(all));
    let blocks = match blocks(&mut accesses, initial)? {
        Ok(blocks) => blocks,
        Err(conflict_hint) => return Some(Err(conflict_hint)),
    };
    Some(order_blocks(&blocks).map(|positions| positions.map(|at| accesses[at].place).collect()))
}

/// Returns the writes and reads, sorted, or `None` if there are other operations.
fn accesses(history: &History<Register>, all: &[u32]) -> Option<Vec<Access>> {
    let mut accesses = Vec::with_capacity(all.len());
    for index in all.iter().copied() {
        let operation = &history.operations[index as usize];
        let (value, is_read) = match &operation.action {
            RegisterAction::Read(_) if operation.end.is_none() => continue,
            RegisterAction::Read(Some(value)) => (value.clone(), true),
            RegisterAction::Write(value) => (value.clone(), false),
            _ => return None,
        };
        let start = operation.start;
        let end = operation.end.unwrap_or(u64::MAX);
        accesses.push(Access { value, is_read, start, end, place: index });
    }
    accesses.sort_unstable();
    Some(accesses)
}

/// Groups the accesses by value. Returns `None` if a value is written twice.
fn blocks(
    accesses: &mut [Access],
    first: &Value,
) -> Option<Result<Vec<OperationBlock>, ConflictHint>> {
    // The earliest end of a write, or of a read of another value than the initial one.
    let others = accesses.iter().filter(|it| !it.is_read || it.value != *first);
    let changed = others.map(|it| it.end).min().unwrap_or(u64::MAX);
    let mut blocks = Vec::new();
    let mut end = 0;
    while end < accesses.len() {
        let begin = end;
        let value = accesses[begin].value.clone();
        end += accesses[begin..].iter().take_while(|it| it.value == value).count();
        let group = &mut accesses[begin..end];
        let writes = group.iter().filter(|access| !access.is_read).count();
        if writes > 1 {
            return None;
        }
        let mut begin = begin;
        if *first == value {
            // Reads that began by then can be treated as reading the initial value.
            let early = group.iter().skip(writes).take_while(|it| it.start <= changed).count();
            group[..writes + early].rotate_left(writes);
            let reads = if writes == 0 { group.len() } else { early };
            blocks.extend(OperationBlock::new(accesses, begin..begin + reads, true));
            begin += reads;
        }
        match &accesses[begin..end] {
            [] => {}
            [write, reads @ ..] if !write.is_read => {
                if let Some(read) = reads.iter().find(|read| read.end < write.start) {
                    let read = read.place;
                    let write = write.place;
                    let reason =
                        ConflictReason::ReadTooEarly { read: read as usize, write: write as usize };
                    return Some(Err(ConflictHint::new(vec![read], reason)));
                }
                // A write of unknown outcome that was never read can be treated as not having
                // happened.
                if !reads.is_empty() || write.end < u64::MAX {
                    blocks.extend(OperationBlock::new(accesses, begin..end, false));
                }
            }
            [read, ..] => {
                let reason = ConflictReason::NeverWritten { read: read.place as usize };
                return Some(Err(ConflictHint::new(vec![read.place], reason)));
            }
        }
    }
    Some(Ok(blocks))
}

/// Sorts blocks of adjacent operations in an order that respects real time. Returns the positions
/// of their accesses, or the operations of two blocks that cannot be ordered.
pub(crate) fn order_blocks(
    blocks: &[OperationBlock],
) -> Result<impl Iterator<Item = usize>, ConflictHint> {
    let mut zones: Vec<&OperationBlock> = blocks.iter().filter(|block| block.is_zone()).collect();
    zones.sort_unstable_by_key(|zone| zone.from);
    for &[one, other] in zones.array_windows() {
        if let Some(from) = other.from.filter(|from| *from < one.to) {
            let values = [one.last as usize, other.last as usize];
            let reason = ConflictReason::BothCurrent { values, from, to: one.to.min(other.to) };
            return Err(one.conflict_with(other, reason));
        }
    }
    let mut order: Vec<(Option<u64>, bool, &OperationBlock)> = Vec::with_capacity(blocks.len());
    for block in blocks {
        if block.is_zone() {
            order.push((block.from, true, block));
            continue;
        }
        let before = zones.partition_point(|zone| zone.from < Some(block.to));
        let around = before.checked_sub(1).map(|at| zones[at]).filter(|zone| block.to < zone.to);
        match around {
            None => order.push((Some(block.to), false, block)),
            Some(zone) if block.from >= Some(zone.to) => {
                order.push((Some(zone.to), false, block));
            }
            Some(zone) => {
                let missing = block.last as usize;
                let current = zone.last as usize;
                let reason =
                    ConflictReason::NeverCurrent { missing, current, from: zone.from, to: zone.to };
                return Err(zone.conflict_with(block, reason));
            }
        }
    }
    order.sort_unstable_by_key(|(at, is_zone, _)| (*at, *is_zone));
    Ok(order.into_iter().flat_map(|(.., block)| block.accesses.clone()))
}
