//! Replaces `p0`, `p1`, ... in a run's texts by the names that a figure's author chose.
//!
//! Protocols and monitors know only numbers, so the names cannot affect a run.

use bivalent_wire::figure::Figure;
use bivalent_wire::{EventView, RunView, StopKind};

/// Renames the processes in one text.
pub fn in_text(figure: &Figure, text: &mut String) {
    if !figure.names.is_empty() {
        figure.rename("p", text);
    }
}

/// Renames the processes in the fields that `OpenRun::network_view` fills.
pub fn in_network(figure: &Figure, view: &mut RunView) {
    let mut rename = |text: &mut String| in_text(figure, text);
    for process in &mut view.processes {
        rename(&mut process.name);
        for field in process.glance.iter_mut().chain(&mut process.state).chain(&mut process.stable)
        {
            rename(&mut field.value);
            field.was.iter_mut().for_each(&mut rename);
        }
        process.choices.iter_mut().for_each(&mut rename);
        process.seen.iter_mut().for_each(|message| rename(&mut message.text));
    }
    view.messages.iter_mut().for_each(|message| rename(&mut message.text));
    for replica in view.ledger.iter_mut().flat_map(|ledger| &mut ledger.holders) {
        rename(&mut replica.name);
    }
    for row in view.ledger.iter_mut().flat_map(|ledger| &mut ledger.rows) {
        for entry in &mut row.cells {
            entry.what.iter_mut().chain(&mut entry.note).for_each(&mut rename);
        }
    }
}

/// Renames the processes in the remaining fields of a view, except in the author's own texts.
pub fn in_explanations(figure: &Figure, view: &mut RunView) {
    let mut rename = |text: &mut String| in_text(figure, text);
    [&mut view.title, &mut view.about, &mut view.happened].into_iter().for_each(&mut rename);
    view.warnings.iter_mut().for_each(&mut rename);
    view.lanes.iter_mut().for_each(|property| rename(&mut property.why));
    view.branches.iter_mut().for_each(|branch| rename(&mut branch.title));
    for section in view.account.iter_mut().flat_map(|summary| &mut summary.parts) {
        rename(&mut section.title);
        section.lines.iter_mut().for_each(|line| rename(&mut line.text));
    }
    let script = &mut view.script;
    script.faults.iter_mut().for_each(|fault| rename(&mut fault.title));
    for stop in script.stops.iter_mut().filter(|stop| stop.kind != StopKind::Note) {
        rename(&mut stop.title);
        rename(&mut stop.caption);
    }
    if let Some(violation) = &mut script.violation {
        violation.cause.iter_mut().chain([&mut violation.explanation]).for_each(&mut rename);
    }
}

/// Renames the processes in an event.
pub fn in_event(figure: &Figure, event: &mut EventView) {
    let messages = event.received.iter_mut().chain(&mut event.sends);
    for text in messages.map(|it| &mut it.text).chain([&mut event.text]).chain(&mut event.ignored) {
        in_text(figure, text);
    }
}
