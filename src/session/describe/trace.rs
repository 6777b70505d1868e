//! Gives the events of a trace its own texts and times.
//!
//! The texts are added after the processes have been named, so a `p1` in a label stays as it is.

use bivalent_engine::sim::{Action, MessageId};
use bivalent_protocols::diagram::trace::{Trace, TraceMessage};
use bivalent_wire::link::figure::Figure;
use bivalent_wire::words::{Language, list};
use bivalent_wire::{EventLabel, EventMessage, EventView, say};

pub(crate) fn describe_trace_event(
    trace: &Trace,
    figure: &Figure,
    event: &mut EventView,
    language: Language,
) {
    let Some(step) = trace.step(event.step) else { return };
    event.time = step.time;
    if let Some(causality) = trace.causality.get(event.step as usize) {
        event.causes.clone_from(&causality.causes);
        event.lamport = causality.lamport;
    }
    for view in event.received.iter_mut().chain(&mut event.sends) {
        let Some(message) = message_of(trace, &view.id) else { continue };
        view.kind.clone_from(&trace.kinds[message.kind].0);
        view.text = message.text.replace('\n', " ");
        view.label.text = Some(message.text.clone()).filter(|it| !it.is_empty());
        view.lost = view.lost.as_ref().map(|_| say!(language, "lost", "丢失"));
    }
    if let Some(process) = event.process.filter(|_| !step.note.is_empty()) {
        let label = EventLabel { process, ..EventLabel::default() };
        event.labels.insert(0, label.with_note(step.note.clone()));
    }
    let name = |p: u32| figure.name(p as usize).unwrap_or(&trace.names[p as usize]);
    event.text = sentence(event, &step.action, &step.note.replace('\n', " "), &name, language);
}

pub(crate) fn message_of<'a>(trace: &'a Trace, id: &str) -> Option<&'a TraceMessage> {
    trace.messages.get(&MessageId::parse(id)?)
}

fn sentence<'a>(
    event: &EventView,
    action: &Action,
    note: &str,
    name: &dyn Fn(u32) -> &'a str,
    language: Language,
) -> String {
    let quoted = |message: &EventMessage| match message.text.as_str() {
        "" => say!(language, "a message", "一条消息"),
        text => format!("“{text}”"),
    };
    if let (Action::Drop(_), [message]) = (action, &event.sends[..]) {
        let (what, to) = (quoted(message), name(message.to));
        return say!(language, "{to} never receives {what}.", "发给 {to} 的{what}丢失了。");
    }
    let mut clauses = Vec::from_iter(match action {
        Action::Crash(_) => Some(say!(language, "crashes", "崩溃")),
        Action::Recover(..) => Some(say!(language, "restarts", "重启")),
        _ => event.received.as_ref().map(|message| {
            let (what, from) = (quoted(message), name(message.from));
            say!(language, "receives {what} from {from}", "收到 {from} 的{what}")
        }),
    });
    for alike in event.sends.chunk_by(|a, b| a.text == b.text) {
        let receivers: Vec<&str> = alike.iter().map(|message| name(message.to)).collect();
        let (what, to) = (quoted(&alike[0]), list(language, &receivers));
        clauses.push(say!(language, "sends {what} to {to}", "向 {to} 发送{what}"));
    }
    let p = name(event.process.unwrap_or_default());
    let does = clauses.join(&say!(language, " and ", "，并"));
    match (does.is_empty(), note.is_empty()) {
        (true, true) => event.text.clone(),
        (true, false) => say!(language, "{p}: {note}", "{p}：{note}"),
        (false, true) => say!(language, "{p} {does}.", "{p} {does}。"),
        (false, false) => say!(language, "{p} {does}: {note}", "{p} {does}：{note}"),
    }
}
