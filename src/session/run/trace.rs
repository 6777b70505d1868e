//! Edits a trace, and adds its texts and times to the views of its run.
//!
//! The texts are added after the processes have been named, so a `p1` in a label stays as it is.

use crate::OpenRun;
use bivalent_engine::run::{MAX_STEPS, RunError, ScenarioError, SettingError};
use bivalent_engine::sim::{Action, MessageId};
use bivalent_protocols::diagram::trace::{OTHER_KIND, Trace, TraceError, TraceMessage};
use bivalent_protocols::{AnyProtocol, diagram, parts};
use bivalent_wire::view::trace::{
    ArrowStyle, BRANCH_TIMESTAMPS, PART_PARAMETER, TraceArrow, TraceOutline,
};
use bivalent_wire::words::{Language, clip, list};
use bivalent_wire::{
    EventLabel, EventMessage, EventView, FaultKind, RunView, ScriptedFault, Stop, say,
};
use std::sync::Arc;

/// The maximum number of faults on the timeline.
const MAX_FAULTS: usize = 40;

/// One of the diagrams or executions in a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TracePart {
    pub title: String,
    pub source: String,
    /// The number of lines that precede `source` in the file.
    pub offset: u32,
}

impl TracePart {
    /// Checks the diagram, and returns it as the value of a link's `text`.
    ///
    /// # Errors
    /// Returns the first error, with its line in the file.
    pub fn pack(&self) -> Result<String, TraceError> {
        Trace::pack(&self.source).map_err(|mut error| {
            error.line = error.line.map(|line| line + self.offset);
            error
        })
    }
}

fn run_error(error: impl Into<SettingError>) -> RunError {
    ScenarioError::Setting(error.into()).into()
}

impl OpenRun {
    /// Returns the trace, if the run is one. Inlining removes traces from engines that lack them.
    #[inline(always)]
    pub fn trace(&self) -> Option<Arc<Trace>> {
        match parts::diagram::PART.is_linked() && *self.protocol() == AnyProtocol::Diagram {
            true => diagram::trace_of(&self.scenario().settings),
            false => None,
        }
    }

    /// Offers the other diagrams or executions of the file that the trace comes from.
    pub fn offer_parts(&mut self, parts: Vec<TracePart>) {
        self.parts = parts;
    }

    /// Logs all steps of a trace, so that its diagram is whole at any step.
    pub(crate) fn with_whole_trace(mut self) -> Self {
        if self.trace().is_some() {
            let step = self.current_step();
            self.seek(MAX_STEPS);
            self.seek(step);
        }
        self
    }

    /// Sets a parameter of a trace, and stays at the same step or at the end.
    pub(crate) fn set_trace_parameter(&mut self, name: &str, value: &str) -> Result<(), RunError> {
        if name == PART_PARAMETER {
            let part = value.parse().ok().and_then(|it: usize| self.parts.get(it.checked_sub(1)?));
            let (name, text, high) = (name.to_owned(), clip(value), self.parts.len() as u64);
            let part = part
                .ok_or_else(|| run_error(SettingError::NotInRange { name, text, low: 1, high }))?;
            return self.set_trace_parameter(diagram::TEXT.name, &part.pack().map_err(run_error)?);
        }
        let is_unplayed = self.current_step() == 0 && name == diagram::TEXT.name;
        let step = if is_unplayed || self.tree.current_run().is_over() {
            MAX_STEPS
        } else {
            self.current_step()
        };
        self.tree.set_parameter(name, value)?;
        self.seek(MAX_STEPS);
        self.seek(step);
        Ok(())
    }

    pub(crate) fn move_arrival(
        &mut self,
        trace: &Trace,
        id: MessageId,
        step: u32,
    ) -> Result<(), RunError> {
        match self.tree.current_run().log().send_step(id) {
            Some(sent) if step <= sent => return Err(RunError::BeforeSent { message: id, sent }),
            _ if trace.step(step).is_some_and(|it| it.action == Action::Deliver(id)) => {
                return Ok(());
            }
            _ => {}
        }
        let packed = trace.with_arrival(id, step).and_then(|source| Trace::pack(&source));
        self.set_trace_parameter(diagram::TEXT.name, &packed.map_err(run_error)?)
    }

    pub(crate) fn describe_trace_event(
        &self,
        trace: &Trace,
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
        let name =
            |p: u32| self.scenario().figure.name(p as usize).unwrap_or(&trace.names[p as usize]);
        event.text = sentence(event, &step.action, &step.note.replace('\n', " "), &name, language);
    }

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

    pub(crate) fn describe_trace(&self, trace: &Trace, view: &mut RunView, language: Language) {
        Self::describe_trace_network(trace, view, language);
        let text_at =
            |step: u32| self.events(step, step + 1, language).events.pop().unwrap_or_default().text;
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
            parts: self.parts.iter().map(|part| part.title.clone()).collect(),
            part: self.parts.iter().position(|it| it.source == trace.source).map(|it| it as u32),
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
}

fn styled_arrows(trace: &Trace) -> Vec<TraceArrow> {
    let styled =
        trace.messages.iter().filter(|(_, message)| message.style != ArrowStyle::default());
    styled
        .map(|(id, message)| TraceArrow {
            from: id.from.0,
            nth: id.nth,
            style: message.style.clone(),
        })
        .collect()
}

fn message_of<'a>(trace: &'a Trace, id: &str) -> Option<&'a TraceMessage> {
    trace.messages.get(&MessageId::parse(id)?)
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
