//! Exports a run as a Mermaid sequence diagram that imports with the same causal order.
//!
//! An arrow stands where its message is sent, and comments say where it arrives or is lost.

use super::RunReport;
use bivalent_protocols::diagram::trace::{Fate, TraceWriter};
use bivalent_wire::{EventKind, EventMessage, EventView, StatusChange, say};
use std::collections::{BTreeMap, BTreeSet};

/// A message from its send to its end.
struct Flight<'a> {
    message: &'a EventMessage,
    /// The index of the event from which the message leaves.
    origin: usize,
    fate: Fate,
}

/// The indexes of the flights that begin and end at an event.
#[derive(Clone, Default)]
struct Traffic {
    /// The messages that were sent before the first exported event.
    earlier: Vec<usize>,
    delivered: Option<usize>,
    sent: Vec<usize>,
    lost: Vec<usize>,
}

fn flights(events: &[EventView]) -> (Vec<Flight<'_>>, Vec<Traffic>) {
    let mut flights: Vec<Flight<'_>> = Vec::new();
    let mut traffic = vec![Traffic::default(); events.len()];
    let mut by_id: BTreeMap<&str, usize> = BTreeMap::new();
    for (index, event) in events.iter().enumerate() {
        let received = event.received.iter().map(|message| (message, true));
        for (message, is_received) in received.chain(event.sends.iter().map(|it| (it, false))) {
            let open = by_id.get(&*message.id).filter(|it| flights[**it].fate == Fate::InFlight);
            let flight = open.copied().unwrap_or_else(|| {
                // A duplicate leaves from the event that sent the original.
                let original = message.id.split('.').next().and_then(|id| by_id.get(id));
                let origin = original.map_or(index, |it| flights[*it].origin);
                match message.sent_step < events[0].step {
                    true => traffic[0].earlier.push(flights.len()),
                    false => traffic[origin].sent.push(flights.len()),
                }
                flights.push(Flight { message, origin, fate: Fate::InFlight });
                flights.len() - 1
            });
            by_id.insert(&message.id, flight);
            if message.lost.is_some() {
                (flights[flight].fate, flights[flight].message) = (Fate::Lost, message);
                traffic[index].lost.push(flight);
            } else if is_received {
                flights[flight].fate = Fate::Delivered;
                traffic[index].delivered = Some(flight);
            } else {
                // A forgery takes the place of its original.
                flights[flight].message = message;
            }
        }
    }
    (flights, traffic)
}

/// Returns the run as a Mermaid sequence diagram.
pub fn render_mermaid(report: &RunReport) -> String {
    let names: Vec<String> = report.view.processes.iter().map(|it| it.name.clone()).collect();
    let mut writer = TraceWriter::new(&report.heading(), &names);
    let (flights, traffic) = flights(&report.events);
    let send = |writer: &mut TraceWriter, index: usize| {
        let Flight { message, fate, .. } = flights[index];
        let mut text = report.describe_message(message.sent_step, message);
        if fate == Fate::InFlight {
            text += &say!(report.language, ", still in flight", "，仍在途中");
        }
        writer.send(index + 1, (message.from, message.to), fate, &text);
    };
    let mut down = BTreeSet::new();
    for (event, traffic) in report.events.iter().zip(traffic) {
        for flight in traffic.earlier {
            send(&mut writer, flight);
            writer.end_event();
        }
        writer.set_time(event.time);
        let crashed = event.process.filter(|_| event.turn == Some(StatusChange::Crash));
        let crashes_last = event.kind != EventKind::Act || !traffic.sent.is_empty();
        match (event.process, traffic.delivered) {
            (Some(p), Some(flight)) => writer.deliver(flight + 1, p),
            (Some(p), _) if event.turn.is_some() && down.remove(&p) => writer.set_down(p, false),
            (Some(p), _) if crashed.is_some() && !crashes_last && down.insert(p) => {
                writer.set_down(p, true)
            }
            _ => {}
        }
        for text in report.remarks(event) {
            match event.process {
                Some(p) => writer.note(p, &text),
                None => writer.note_over_all(&text),
            }
        }
        traffic.sent.into_iter().for_each(|flight| send(&mut writer, flight));
        if let Some(p) = crashed.filter(|p| down.insert(*p)) {
            writer.set_down(p, true);
        }
        traffic.lost.into_iter().for_each(|flight| writer.lose(flight + 1));
        writer.end_event();
        if let Some(text) = report.note(event.step) {
            writer.note_over_all(&report.numbered(event.step, text));
            writer.directive("caption", text);
        }
    }
    format!("%% {}\n{}", report.view.link, writer.finish())
}
