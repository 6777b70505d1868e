//! Adds the texts, the times and the outline of a trace to the views of its run.

use crate::describe::message_of;
use crate::run::Run;
use bivalent_engine::sim::Action;
use bivalent_protocols::diagram::trace::{OTHER_KIND, Trace};
use bivalent_wire::view::trace::{ArrowStyle, BRANCH_TIMESTAMPS, TraceArrow, TraceOutline};
use bivalent_wire::words::{Language, clip};
use bivalent_wire::{FaultKind, RunView, ScriptedFault, Stop, say};

/// The maximum number of faults on the timeline.
const MAX_FAULTS: usize = 40;

/// Completes the part of a view that draws the network.
pub(crate) fn describe_trace_network(trace: &Trace, view: &mut RunView, language: Language) {
    let title = |kind: &str| match kind {
        OTHER_KIND => say!(language, "other", "其他"),
        word => word.to_owned(),
    };
    view.trace = Some(trace.counts());
    view.kinds = trace.kinds.iter().map(|(kind, _)| (kind.clone(), title(kind))).collect();
    // Messages have no latencies, so playback goes by steps.
    view.timed = false;
    view.now = trace.step(view.step).map_or(0, |step| step.time);
    if let Some((coming, step)) = view.coming.as_mut().zip(trace.step(view.step + 1)) {
        coming.time = step.time;
    }
    for shown in &mut view.messages {
        let Some(message) = message_of(trace, &shown.id) else { continue };
        (shown.kind, shown.title) = view.kinds[message.kind].clone();
        shown.text = message.text.replace('\n', " ");
        shown.sent = trace.step(shown.sent_step).map_or(0, |step| step.time);
        shown.due = shown.due.max(view.now);
    }
}

pub(crate) fn describe_trace(run: &Run, trace: &Trace, view: &mut RunView, language: Language) {
    describe_trace_network(trace, view, language);
    let text_at =
        |step: u32| run.events(step, step + 1, language).events.pop().unwrap_or_default().text;
    view.happened = text_at(view.step);
    view.algorithm = say!(language, "Sequence diagram", "时序图");
    if view.scenario.is_none() {
        view.title = trace.title.clone().unwrap_or_else(|| view.algorithm.clone());
        view.about = about(trace, language);
    }
    view.warnings.extend(log_warnings(trace, language));
    view.warnings.extend(trace.warnings.iter().map(|warning| warning.explain(language)));
    (view.inputs, view.parameters, view.actions.request) = (Vec::new(), Vec::new(), None);
    view.outline = TraceOutline {
        lines: trace.steps.iter().map(|step| step.line).collect(),
        sections: trace.sections.clone(),
        kind_counts: trace.kinds.iter().map(|kind| kind.1).collect(),
        parts: run.parts.iter().map(|part| part.title.clone()).collect(),
        part: run.parts.iter().position(|it| it.source == trace.source).map(|it| it as u32),
        is_log: trace.log.is_some(),
        arrows: styled_arrows(trace),
        notes: trace.notes.clone(),
        groups: trace.groups.clone(),
        participant_types: trace.participant_types.clone(),
    };
    if view.clocks.any() && view.outline.has_branches() {
        view.warnings.push(BRANCH_TIMESTAMPS.say(language).to_owned());
    }
    let faults = (1..).zip(&trace.steps).filter_map(|(step, it)| {
        let kind = match it.action {
            Action::Crash(_) => FaultKind::Crash,
            Action::Recover(..) => FaultKind::Repair,
            Action::Drop(_) => FaultKind::Network,
            _ => return None,
        };
        let title = text_at(step).trim_end_matches(['.', '。']).to_owned();
        Some(ScriptedFault { step, kind, title })
    });
    let script = &mut view.script;
    script.faults = faults.take(MAX_FAULTS).collect();
    (script.length, script.is_changed) = (trace.last_step(), false);
    for (&step, text) in &trace.captions {
        if let Err(index) = script.stops.binary_search_by_key(&step, |stop| stop.step) {
            let (title, caption) = (clip(text), text.clone());
            script.stops.insert(index, Stop { step, title, caption, ..Stop::default() });
        }
    }
}

fn styled_arrows(trace: &Trace) -> Vec<TraceArrow> {
    let mut arrows = Vec::new();
    for (id, message) in &trace.messages {
        if message.style != ArrowStyle::default() {
            arrows.push(TraceArrow { from: id.from.0, nth: id.nth, style: message.style.clone() });
        }
    }
    arrows
}

fn about(trace: &Trace, language: Language) -> String {
    match trace.log {
        Some(_) => say!(
            language,
            "Vector clocks reveal only the messages that told their receivers something new. The system may have sent others.",
            "向量时钟只能揭示给接收者带来新信息的消息。系统可能还发送过其他消息。"
        ),
        None => say!(
            language,
            "A run written as a Mermaid sequence diagram.",
            "用 Mermaid 时序图写成的运行。"
        ),
    }
}

fn log_warnings(trace: &Trace, language: Language) -> Vec<String> {
    let Some(log) = &trace.log else { return Vec::new() };
    let skipped = log.skipped.iter().map(|lines| {
        say!(
            language,
            "These lines of the log are garbled or repeat an event, and were skipped: {lines}.",
            "已跳过日志中格式错乱或事件重复的行：{lines}。"
        )
    });
    let missing = log.missing.iter().map(|hosts| {
        say!(
            language,
            "The clocks mention events that the log lacks, at {hosts}. If each host has its own file, open all files together.",
            "向量时钟引用了日志中没有的事件，涉及主机：{hosts}。如果每台主机各有一个文件，请一起打开。"
        )
    });
    let incomplete = log.incomplete.iter().map(|lines| {
        say!(
            language,
            "The clocks in these lines omit entries, which were taken from earlier events: {lines}.",
            "这些行的向量时钟省略了部分分量，已根据先前的事件补全：{lines}。"
        )
    });
    skipped.chain(missing).chain(incomplete).collect()
}
