//! The message matrix: the number and size of the messages between each pair of processes.

use super::kinds;
use bivalent_engine::run::{Happening, Machine, Tariff, Words};
use bivalent_engine::sim::{Event, ProcessId};
use bivalent_protocols::{AnyMessage, AnyProcess, AnyProtocol};
use bivalent_wire::words::Language;
use bivalent_wire::{Cell, Matrix, TariffView};
use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};

/// Counts the messages sent, delivered and lost up to the current step of a run.
pub fn matrix(machine: &Machine<AnyProtocol>, language: Language) -> Matrix {
    let (log, step) = (machine.log(), machine.step());
    let mut cells = Cells::default();
    for at in 0..=step {
        if let Some(Event::Deliver { id, to, origin }) = log.record(at).map(|record| &record.event)
            && let Some(sent) = log.passage(*origin)
        {
            cells.of(machine.protocol(), id.from, *to, sent.message).delivered += 1;
        }
        for done in log.done(at) {
            match done {
                Happening::Sent { id, to, message, .. } if id.copy == 0 => {
                    count(cells.of(machine.protocol(), id.from, *to, message), message);
                }
                Happening::Lost { id, to, message, origin, .. } => {
                    let cell = cells.of(machine.protocol(), id.from, *to, message);
                    cell.lost += 1;
                    if origin.is_none() {
                        count(cell, message);
                    }
                    if matches!(log.record(at).map(|r| &r.event),
                        Some(Event::Deliver { id: arrived, .. }) if arrived == id)
                    {
                        // The message was lost on arrival, so undo its count as delivered.
                        cell.delivered -= 1;
                    }
                }
                _ => {}
            }
        }
    }
    let (kinds, cells) = (kinds(machine, language), cells.0.into_values().collect());
    Matrix { step, kinds, cells, tariff: tariff(machine) }
}

/// Returns the protocol's message complexity per request without faults, and the number of requests
/// so far.
fn tariff(machine: &Machine<AnyProtocol>) -> Option<TariffView> {
    let Tariff { prices, formula } = machine.protocol().tariff(machine.engine())?;
    let done = (0..=machine.step()).flat_map(|step| machine.log().done(step));
    let begins = |done: &&Happening<AnyProcess>| matches!(done, Happening::Output(_, output) if machine.protocol().begins(output));
    Some(TariffView {
        prices: prices
            .into_iter()
            .map(|price| (price.kind as u32, price.formula.to_owned(), price.count))
            .collect(),
        formula: formula.to_owned(),
        requests: done.filter(begins).count() as u32,
    })
}

#[derive(Default)]
struct Cells(BTreeMap<(u32, u32, u32), Cell>);

impl Cells {
    fn of(
        &mut self,
        protocol: &AnyProtocol,
        from: ProcessId,
        to: ProcessId,
        message: &AnyMessage,
    ) -> &mut Cell {
        let (from, to, kind) = (from.0, to.0, protocol.kind_of(message) as u32);
        let empty = Cell { from, to, kind, sent: 0, delivered: 0, lost: 0, bytes: 0 };
        self.0.entry((from, to, kind)).or_insert(empty)
    }
}

/// Counts a message that was sent.
fn count(cell: &mut Cell, message: &impl Hash) {
    let mut size = Size(0);
    message.hash(&mut size);
    cell.sent += 1;
    cell.bytes += size.0;
}

/// A hasher that measures a message's size in bytes: each number at its declared width and one byte
/// per enum discriminant, identically on every platform.
struct Size(u64);

impl Hasher for Size {
    fn write(&mut self, bytes: &[u8]) {
        self.0 += bytes.len() as u64;
    }

    fn write_usize(&mut self, _: usize) {
        self.0 += 8;
    }

    fn write_isize(&mut self, _: isize) {
        self.0 += 1;
    }

    fn finish(&self) -> u64 {
        self.0
    }
}
