//! Reduces the network drawing to who says what, for challenges about lies.

use crate::run::Run;
use bivalent_engine::run::{ProtocolText, Sketch};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::words::Language;
use bivalent_wire::{RoleKind, RunView, say};

/// The place of a value's name in a caption.
const VALUE: &str = "{value}";

/// Labels the messages of a view with their claims, and its processes with what they want or
/// have done.
pub fn sketch(run: &Run, view: &mut RunView, language: Language) {
    for (_, envelope) in run.engine().configuration().buffer.iter() {
        let id = envelope.id.to_string();
        if let Some(message) = view.messages.iter_mut().find(|message| message.id == id) {
            message.label.claim = run.protocol().claim(&envelope.message, language);
        }
    }

    for index in 0..view.processes.len() {
        let (caption, settled) = if view.processes[index].is_byzantine {
            (say!(language, "You", "你"), None)
        } else if let Some(sketch) = sketch_of(run, ProcessId(index as u32)) {
            let value = sketch.value.map(|value| run.names().number(value.0));
            let name = value.map_or_default(|value| view.value_name(value));
            let settled = if sketch.is_final { value } else { None };
            (sketch.caption.say(language).replace(VALUE, &name), settled)
        } else {
            // A program's badge already says what its process has done.
            let role = view.processes[index].role.as_ref().filter(|_| view.program.is_some());
            let badge = role.and_then(|role| role.term.clone());
            (badge.map_or_default(|(_, text)| text), None)
        };

        let process = &mut view.processes[index];
        process.caption = Some(caption);
        process.decided = process.decided.or(settled);

        // Only the quorums of honest servers decide what the lies achieve.
        let is_client = process.role.as_ref().is_some_and(|role| role.kind == RoleKind::Client);
        if process.is_byzantine || is_client {
            process.gathering = None;
        }
    }
}

fn sketch_of(run: &Run, p: ProcessId) -> Option<Sketch> {
    let machine = run.machine();
    let outputs = (0..=machine.step()).flat_map(|step| machine.log().outputs(step));
    let outputs: Vec<_> = outputs.filter(|(by, _)| *by == p).map(|(_, output)| output).collect();
    run.protocol().sketch(&machine.engine().configuration().state_of(p).process, &outputs)
}
