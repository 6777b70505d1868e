//! The message matrix: the number and size of the messages between each pair of processes.

use crate::run::Run;
use bivalent_engine::run::{LoggedEffect, ProtocolText, TimeMachine, localize_options};
use bivalent_engine::sim::{Action, Event, MessageId, ProcessId};
use bivalent_protocols::{AnyMessage, AnyProtocol};
use bivalent_wire::words::Language;
use bivalent_wire::{MessageComplexityView, MessageMatrix, MessageMatrixCell};
use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};

/// Counts the messages sent, delivered and lost up to the current step of a run.
pub fn message_matrix(run: &Run, language: Language) -> MessageMatrix {
    let (machine, log) = (run.machine(), run.log());
    let step = machine.step();
    let mut cells = Cells { protocol: *run.protocol(), all: BTreeMap::new() };
    for at in 0..=step {
        // A forgery is logged as a loss and a send, but only changes a message that is counted.
        if let Some(Action::Forge(..)) = log.intervention(at) {
            continue;
        }
        if let Some(Event::Deliver { id, to, origin }) = log.event(at)
            && let Some(sent) = log.sent_message(*origin)
        {
            cells.of(*id, *to, sent.message).delivered += 1;
        }
        for done in log.effects(at) {
            match done {
                LoggedEffect::Sent { id, to, message, .. } if id.copy == 0 => {
                    count(cells.of(*id, *to, message), message);
                }
                LoggedEffect::Lost { id, to, message, origin, .. } => {
                    let cell = cells.of(*id, *to, message);
                    cell.lost += 1;
                    if origin.is_none() {
                        count(cell, message);
                    }
                    if let Some(Event::Deliver { id: arrived, .. }) = log.event(at)
                        && arrived == id
                    {
                        // The message was lost on arrival, so undo its count as delivered.
                        cell.delivered -= 1;
                    }
                }
                _ => {}
            }
        }
    }
    let kinds = localize_options(machine.message_kinds(), language);
    let cells = cells.all.into_values().collect();
    MessageMatrix { kinds, cells, complexity: message_complexity(machine) }
}

/// Returns the protocol's message complexity per request without faults, and the number of requests
/// so far.
fn message_complexity(machine: &TimeMachine<AnyProtocol>) -> Option<MessageComplexityView> {
    let complexity = machine.protocol().message_complexity(machine.engine())?;
    let outputs = (0..=machine.step()).flat_map(|step| machine.log().outputs(step));
    let requests = outputs.filter(|(_, output)| machine.protocol().starts_request(output));
    Some(MessageComplexityView { requests: requests.count() as u32, ..complexity })
}

struct Cells {
    protocol: AnyProtocol,
    /// The cells by sender, receiver and kind.
    all: BTreeMap<(u32, u32, u32), MessageMatrixCell>,
}

impl Cells {
    fn of(&mut self, id: MessageId, to: ProcessId, message: &AnyMessage) -> &mut MessageMatrixCell {
        let (from, to, kind) = (id.from.0, to.0, self.protocol.kind_of(message) as u32);
        let empty = MessageMatrixCell { from, to, kind, sent: 0, delivered: 0, lost: 0, bytes: 0 };
        self.all.entry((from, to, kind)).or_insert(empty)
    }
}

/// Counts a message that was sent.
fn count(cell: &mut MessageMatrixCell, message: &impl Hash) {
    let mut size = SizeCounter(0);
    message.hash(&mut size);
    cell.sent += 1;
    cell.bytes += size.0;
}

/// A hasher that measures a message's size in bytes: each number at its declared width and one byte
/// per enum discriminant, identically on every platform.
struct SizeCounter(u64);

impl Hasher for SizeCounter {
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
