//! Collects the protocol's labels of a step, and labels the faults, which are alike in all protocols.

use bivalent_engine::run::{LogReader, LoggedEffect, ProtocolText};
use bivalent_engine::sim::{Action, RecoveredState};
use bivalent_protocols::{AnyProtocol, AnyReason, python};
use bivalent_wire::words::Language;
use bivalent_wire::{EventLabel, EventView, StatusChange, say};

/// Returns the labels of an event whose other fields are complete.
pub(crate) fn labels(
    log: LogReader<'_, AnyProtocol>,
    event: &EventView,
    language: Language,
) -> Vec<EventLabel> {
    let mut labels = Vec::new();
    for step in log.reactions(event.step) {
        let earlier = (0..event.step).rev().flat_map(|number| log.reactions(number));
        let own = log.protocol().labels_in_run(&step, earlier, log.current_state(), language);
        let own = own.into_iter();
        labels.extend(own.map(|label| EventLabel { process: step.process.0, ..label }));
    }
    for effect in log.effects(event.step) {
        if let LoggedEffect::Ignored(p, AnyReason::Python(reason)) = effect {
            let label = python::label_of_ignored(reason, language);
            labels.extend(label.map(|label| EventLabel { process: p.0, ..label }));
        }
    }
    let fault = |process: u32, text: String| EventLabel { process, ..EventLabel::fault(text) };
    if let Some((process, turn)) = event.process.zip(event.turn) {
        labels.push(fault(process, describe_turn(log, event.step, turn, language)));
    }
    if let Some(action) = log.intervention(event.step) {
        labels.extend(match *action {
            Action::Lag(p, by) if by.0 > 0 => Some(fault(p.0, say!(language, "slow", "变慢"))),
            Action::Mute(p) => Some(fault(p.0, say!(language, "cannot send", "无法发送"))),
            Action::Deafen(p) => Some(fault(p.0, say!(language, "cannot receive", "无法接收"))),
            _ => None,
        });
    }
    labels.extend(event.turned.iter().map(|p| fault(*p, say!(language, "Byzantine", "拜占庭"))));
    labels.extend(
        event.cut_off.iter().flatten().map(|p| fault(*p, say!(language, "cut off", "被隔离"))),
    );
    labels
}

fn describe_turn(
    log: LogReader<'_, AnyProtocol>,
    step: u32,
    turn: StatusChange,
    language: Language,
) -> String {
    let is_emptied =
        matches!(log.intervention(step), Some(Action::Recover(_, Some(RecoveredState::Nothing))));
    match turn {
        StatusChange::Crash => say!(language, "crash", "崩溃"),
        StatusChange::Recover if is_emptied => say!(language, "disk lost", "数据丢失"),
        StatusChange::Recover => say!(language, "restart", "重启"),
        StatusChange::Pause => say!(language, "pause", "暂停"),
        StatusChange::Resume => say!(language, "resume", "恢复"),
    }
}
