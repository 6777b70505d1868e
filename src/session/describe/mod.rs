//! Describes the events, actions and processes of a run in text. It needs only the log.

mod labels;
mod latencies;
mod roles;
mod rules;
mod sentence;
mod trace;

pub(crate) use roles::{replicated_log, role};
pub(crate) use rules::rules_at_current_step;
pub(crate) use trace::{describe_trace_event, message_of};

use bivalent_engine::run::{
    LogReader, LoggedEffect, ProcessSummary, Protocol, ProtocolText, SentMessage, describe_action,
};
use bivalent_engine::sim::{
    Action, Configuration, Event, HONEST_BEHAVIOUR, LossReason, MessageId, ProcessId,
};
use bivalent_protocols::{AnyInput, AnyMessage, AnyProcess, AnyProtocol, python};
use bivalent_wire::compact::CompactSort;
use bivalent_wire::words::{Language, LocalizedError, VALUE_MARK, VERBATIM_MARK, capitalize};
use bivalent_wire::{EventKind, EventMessage, EventView, StatusChange, phrase, say};

/// True if the choice of `p` at `step` only stands for its start. See [`python::LATE_START`].
fn is_late_start(log: LogReader<'_, AnyProtocol>, step: u32, p: ProcessId) -> bool {
    let runs_handler = |event: &Event<AnyProcess>| match event {
        Event::Choose { process, .. } => *process == p,
        Event::Intervention(action) => matches!(**action, Action::Recover(q, _) if q == p),
        _ => false,
    };
    let script = python::script_of(log.current_state().state_of(p).process);
    let mut earlier = (1..step).filter_map(|step| log.event(step));
    script.is_some_and(|it| it.starts_late) && !earlier.any(runs_handler)
}

/// Describes why a message was lost.
pub fn loss_reason_text(why: LossReason, language: Language) -> String {
    let words = match why {
        LossReason::Link => phrase!("the link lost it", "链路丢包"),
        LossReason::Cut => phrase!("the link is cut", "链路已切断"),
        LossReason::Dropped => phrase!("dropped manually", "被手动丢弃"),
        LossReason::ReceiverDown => phrase!("the receiver is down", "接收者已崩溃"),
        LossReason::SenderCrashed => phrase!("its sender crashed", "发送者已崩溃"),
        LossReason::Forged => phrase!("forged by a Byzantine process", "被拜占庭节点篡改"),
    };
    words.say(language).to_owned()
}

/// Describes a message by its kind and, if it has any, its content.
pub(super) fn message_text(
    protocol: &AnyProtocol,
    message: &AnyMessage,
    is_forged: bool,
    language: Language,
) -> String {
    let title = message_name(protocol, message, language);
    let text = protocol.describe_message(message, language);
    let is_word = match language {
        Language::English => !text.contains(' '),
        Language::Chinese => text.replace(VERBATIM_MARK, "").split(VALUE_MARK).all(str::is_ascii),
    };
    let named = match (text.is_empty(), is_word) {
        (true, _) => title,
        (false, true) => format!("{title} {text}"),
        (false, false) => say!(language, "{title} ({text})", "{title}（{text}）"),
    };
    match is_forged {
        true => say!(language, "forged {named}", "伪造的{named}"),
        false => named,
    }
}

/// Returns the name of a message's kind, with the capital letter that it has in pictures.
pub(super) fn message_name(
    protocol: &AnyProtocol,
    message: &AnyMessage,
    language: Language,
) -> String {
    let title = protocol.kind(message).1.say(language);
    // An author's own names keep their spelling, and a protocol's only kind is a common noun.
    let is_proper_name = protocol.screen().is_some() && protocol.info().kinds.len() > 1;
    if is_proper_name { capitalize(title) } else { title.to_owned() }
}

/// Describes the message with this id that was sent before step `end`, such as
/// `p0's Prepare 1 to p2`.
pub fn sent_message_text(
    log: LogReader<'_, AnyProtocol>,
    id: MessageId,
    end: u32,
    language: Language,
) -> String {
    let Some((to, sent)) = log.last_send(id, end) else {
        return message_text_from_id(id, language);
    };
    let from = id.from;
    let named = message_text(log.protocol(), sent.message, sent.forged, language);
    say!(language, "{from}'s {named} to {to}", "{from} 发给 {to} 的“{named}”")
}

/// Describes a message of which only the id is known.
pub fn message_text_from_id(id: MessageId, language: Language) -> String {
    let from = id.from;
    say!(language, "a message from {from}", "{from} 的一条消息")
}

/// Returns the view of one step of the event log, or `None` if the step is not in the log.
pub fn event_view(
    log: LogReader<'_, AnyProtocol>,
    step: u32,
    language: Language,
) -> Option<EventView> {
    let record = log.step_record(step)?;
    let mut view = EventView {
        step,
        time: record.time.0,
        process: record.event.process().map(|p| p.0),
        sends: sends(log, step, language),
        causes: causes(log, step, &record.event),
        lamport: log.lamport_time(step),
        reading: log.clock_reading(step).filter(|reading| *reading != record.time).map(|it| it.0),
        ..EventView::default()
    };
    let (kind, what) = describe_trigger(log, &record.event, &mut view, language);
    view.kind = kind;
    let explanation = log.explain(step, language);
    view.text = sentence::event_line(log, &what, &explanation, &mut view, language);
    view.labels = labels::labels(log, &view, language);
    // Losses come last, because the reasons refer to the process as "it".
    let losses = sentence::losses(log, &view, language);
    let remarks = view.labels.iter_mut().filter_map(|label| label.sentence.take());
    for sentence in explanation.reasons.into_iter().chain(remarks).chain(losses) {
        view.text += language.gap();
        view.text += &sentence;
    }
    Some(view)
}

/// Says what the process of a step does and why, for a reader who has just caused that step.
pub(crate) fn decision(
    log: LogReader<'_, AnyProtocol>,
    step: u32,
    language: Language,
) -> Option<String> {
    let mut view = event_view(log, step, language)?;
    let explanation = log.explain(step, language);
    let labels = labels::labels(log, &view, language);
    let Some(line) = sentence::decision_line(log, &explanation, &mut view, language) else {
        return Some(view.text);
    };

    let mut sentences = vec![line];
    sentences.extend(explanation.reasons);
    sentences.extend(labels.into_iter().filter_map(|label| label.sentence));
    sentences.extend(sentence::losses(log, &view, language));
    Some(sentences.join(language.gap()))
}

/// Returns the direct causal predecessors of a step: the previous step of its process, and the step
/// that sent the message that it delivers or affects.
fn causes(log: LogReader<'_, AnyProtocol>, step: u32, event: &Event<AnyProcess>) -> Vec<u32> {
    let sent = match event {
        Event::Deliver { origin, .. } => Some(log.step_of_effect(*origin)),
        Event::Intervention(action) => {
            action.affected_message().and_then(|id| log.send_step_before(id, step))
        }
        _ => None,
    };
    let mut causes: Vec<u32> = log.previous_step_of_process(step).into_iter().chain(sent).collect();
    causes.compact_sort();
    causes.dedup();
    causes.retain(|cause| *cause < step);
    causes
}

/// Describes the event of a step, without its effects.
fn describe_trigger(
    log: LogReader<'_, AnyProtocol>,
    event: &Event<AnyProcess>,
    view: &mut EventView,
    language: Language,
) -> (EventKind, String) {
    match event {
        Event::Start => (EventKind::Start, say!(language, "All processes start", "所有进程启动")),
        Event::Idle => (EventKind::Idle, say!(language, "Nothing is pending", "没有待处理的事件")),
        Event::Deliver { id, to, origin } => {
            let Some(sent) = log.sent_message(*origin) else {
                return (EventKind::Deliver, String::new());
            };
            let named = message_text(log.protocol(), sent.message, sent.forged, language);
            let loss = log.effects(view.step).iter().find_map(|done| match done {
                LoggedEffect::Lost { id: lost, why, .. } if lost == id => Some(*why),
                _ => None,
            });
            let lost = loss.map(|why| loss_reason_text(why, language));
            let from = id.from;
            let is_refusal = |done: &LoggedEffect<AnyProcess>| {
                matches!(
                    done,
                    LoggedEffect::Ignored(..)
                        | LoggedEffect::Rejected(..)
                        | LoggedEffect::CrashedMidStep(_)
                )
            };
            let is_accepted = log.protocol().is_accepted_by_default(sent.message)
                && !log.effects(view.step).iter().any(is_refusal);
            let description = match &lost {
                None if is_accepted => {
                    let text = log.protocol().describe_message(sent.message, language);
                    let title = message_name(log.protocol(), sent.message, language);
                    say!(
                        language,
                        "{to} accepts {title} from {from} ({text})",
                        "{to} 接受 {from} 的“{title}”（{text}）"
                    )
                }
                None if from == *to => {
                    say!(language, "{to} receives its own {named}", "{to} 收到自己的“{named}”")
                }
                None => say!(
                    language,
                    "{to} receives {named} from {from}",
                    "{to} 收到 {from} 的“{named}”",
                ),
                Some(why) => say!(
                    language,
                    "{from}'s {named} does not reach {to}, because {why}",
                    "{from} 发给 {to} 的“{named}”没有送达，因为{why}",
                ),
            };
            let arrived = lost.is_none();
            view.received = Some(EventMessage {
                lost,
                is_receiver_down: loss == Some(LossReason::ReceiverDown),
                ..event_message(log.protocol(), *id, *to, sent, language)
            });
            (if arrived { EventKind::Deliver } else { EventKind::Lost }, description)
        }
        Event::Fire { id, timer, .. } => {
            let p = id.process;
            let process = &log.current_state().state_of(p).process;
            let title = log.protocol().timer_title_at(process, *timer).say(language);
            let text = say!(language, "{p}'s timer fires ({title})", "{p} 的定时器触发（{title}）");
            (EventKind::Timer, text)
        }
        Event::Choose { process, .. } if is_late_start(log, view.step, *process) => (
            EventKind::Choose,
            say!(language, "{process} runs on_start", "{process} 执行 on_start"),
        ),
        Event::Choose { process, option } => {
            (EventKind::Choose, log.protocol().describe_choice(*process, *option, language))
        }
        Event::Intervention(intervention) => {
            view.turn = status_change(intervention);
            view.cut_off = match &**intervention {
                Action::Partition(group) => Some(group.iter().map(|p| p.0).collect()),
                Action::HealAll => Some(Vec::new()),
                _ => None,
            };
            if let Action::SetBehaviour(group, behaviour) = &**intervention
                && behaviour != HONEST_BEHAVIOUR
            {
                view.turned = group.iter().map(|p| p.0).collect();
            }
            if let Action::Move(p, _) = **intervention
                && let Some(text) = latencies::describe_move(log, p, view.step, language)
            {
                return (EventKind::Act, text);
            }
            (EventKind::Act, describe_intervention(log, intervention, view.step, language))
        }
        Event::Refused(refused) => {
            let (intervention, why) = &**refused;
            let intervention = describe_intervention(log, intervention, view.step, language);
            let why = why.explain(language);
            let text = say!(
                language,
                "not possible: {intervention} ({why})",
                "无法执行：{intervention}（{why}）"
            );
            (EventKind::Refused, text)
        }
    }
}

/// Describes the user action, such as an injected fault, that was applied or attempted in a step.
pub fn describe_intervention(
    log: LogReader<'_, AnyProtocol>,
    intervention: &Action<AnyInput>,
    step: u32,
    language: Language,
) -> String {
    if let Action::Delay(id, _) = *intervention
        && let Some(text) = latencies::describe_delay(log, id, step, language)
    {
        return text;
    }
    let named = |id| sent_message_text(log, id, step, language);
    describe_action(log.protocol(), intervention, &named, language)
}

/// Describes an action as a scenario lists it, without the log. `None` if its request is invalid.
pub(crate) fn describe_planned(
    protocol: &AnyProtocol,
    action: &Action,
    language: Language,
) -> Option<String> {
    let typed = action.clone().try_map_input(|input| protocol.parse_input(&input)).ok()?;
    Some(describe_action(protocol, &typed, &|id| message_text_from_id(id, language), language))
}

/// Returns the change of a process's status (crash, recovery, pause or resumption) that an action
/// causes, if any.
fn status_change<I>(action: &Action<I>) -> Option<StatusChange> {
    match action {
        Action::Crash(_) => Some(StatusChange::Crash),
        Action::Recover(..) => Some(StatusChange::Recover),
        Action::Pause(_) => Some(StatusChange::Pause),
        Action::Resume(_) => Some(StatusChange::Resume),
        _ => None,
    }
}

/// Returns the messages sent in a step, lost or not, and those that a user action removed from the
/// network. A message lost on arrival is reported as the event itself.
fn sends(log: LogReader<'_, AnyProtocol>, step: u32, language: Language) -> Vec<EventMessage> {
    let is_arrival = matches!(log.event(step), Some(Event::Deliver { .. }));
    let sent_message = |effect: &LoggedEffect<AnyProcess>| match effect {
        LoggedEffect::Sent { id, to, message, forged } => {
            let sent = SentMessage { step, message, forged: *forged };
            Some(event_message(log.protocol(), *id, *to, sent, language))
        }
        LoggedEffect::Lost { why: LossReason::ReceiverDown, .. } => None,
        LoggedEffect::Lost { why: LossReason::Cut, origin: Some(_), .. } if is_arrival => None,
        // The forgery takes the place of its original, so no message is lost.
        LoggedEffect::Lost { why: LossReason::Forged, .. } => None,
        LoggedEffect::Lost { id, to, message, why, origin } => {
            let sent = origin.and_then(|origin| log.sent_message(origin));
            let sent = sent.unwrap_or(SentMessage { step, message, forged: false });
            let lost = Some(loss_reason_text(*why, language));
            Some(EventMessage { lost, ..event_message(log.protocol(), *id, *to, sent, language) })
        }
        _ => None,
    };
    log.effects(step).iter().filter_map(sent_message).collect()
}

/// Returns the view of a message that is not lost.
fn event_message(
    protocol: &AnyProtocol,
    id: MessageId,
    to: ProcessId,
    sent: SentMessage<'_, AnyProcess>,
    language: Language,
) -> EventMessage {
    EventMessage {
        id: id.to_string(),
        from: id.from.0,
        to: to.0,
        kind: protocol.kind(sent.message).0.to_owned(),
        text: protocol.describe_message(sent.message, language),
        mark: protocol.proposed_value(sent.message).map(|value| value.0),
        sent_step: sent.step,
        lost: None,
        is_receiver_down: false,
        forged: sent.forged,
        label: protocol.arrow_label(sent.message, language),
    }
}

/// Summarizes the state of each process.
pub fn process_summaries(
    protocol: &AnyProtocol,
    configuration: &Configuration<AnyProcess>,
    language: Language,
) -> Vec<ProcessSummary> {
    let n = configuration.process_count();
    let summary = |p| {
        let slot = configuration.state_of(p);
        protocol.process_summary(&slot.process, &slot.stable, n, language)
    };
    configuration.process_ids().map(summary).collect()
}
