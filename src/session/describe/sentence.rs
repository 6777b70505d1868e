//! Joins the event of a step and its effects into one sentence.

use super::{message_name, message_text};
use bivalent_engine::run::{Explanation, LogReader, LoggedEffect, ProtocolText, Trigger, Voice};
use bivalent_engine::sim::{Action, Event, ProcessId};
use bivalent_protocols::AnyProtocol;
use bivalent_wire::compact::CompactSort;
use bivalent_wire::words::{Language, list};
use bivalent_wire::{EventKind, EventView, StatusChange, say};

/// The most receivers of lost messages that a line names. Beyond that, it counts the messages.
const MAX_NAMED_RECEIVERS: usize = 4;

/// One effect of a step.
enum Clause {
    /// A verb phrase about the step's process.
    Action(String),
    /// A verb phrase that gives the reason why the process ignores or rejects the event.
    Refusal(String),
    /// A verb phrase about messages that the step's process sends.
    Send {
        words: String,
        /// True if it lists several receivers.
        has_list: bool,
    },
    /// A clause with its own subject.
    Other(String),
}

/// Returns the line of an event, given the clause that describes its cause. Records the effects in
/// `view`.
pub(super) fn event_line(
    log: LogReader<'_, AnyProtocol>,
    opening: &str,
    explanation: &Explanation,
    view: &mut EventView,
    language: Language,
) -> String {
    let mut clauses = effects(log, explanation, view, language);

    if let Some(decision) = refusal_of_message(log, explanation, view, language) {
        // A rejection is itself the reply.
        clauses.retain(|clause| match clause {
            Clause::Refusal(_) => false,
            Clause::Send { .. } => view.ignored.is_some(),
            Clause::Action(_) | Clause::Other(_) => true,
        });
        let rest = enumerate(None, &clauses, language);
        return match clauses.is_empty() {
            true => say!(language, "{decision}.", "{decision}。"),
            false => say!(language, "{decision}. It also {rest}.", "{decision}。同时，{rest}。"),
        };
    }

    let is_plain = view.turn.is_none() && view.ignored.is_none();
    let mut own = log.reactions(view.step).filter(|_| is_plain && view.process.is_some());
    let whole = own.next().and_then(|step| log.protocol().describe_step(&step, language));
    let line =
        whole.unwrap_or_else(|| join(opening, voice(log, view), view.process, &clauses, language));
    say!(language, "{line}.", "{line}。")
}

/// Returns the line of an event without its cause, if its process does anything. The line of a
/// refusal already begins with the decision.
pub(super) fn decision_line(
    log: LogReader<'_, AnyProtocol>,
    explanation: &Explanation,
    view: &mut EventView,
    language: Language,
) -> Option<String> {
    let p = ProcessId(view.process?);
    let clauses = effects(log, explanation, view, language);

    let is_deed = |clause: &Clause| matches!(clause, Clause::Action(_) | Clause::Send { .. });
    if clauses.is_empty() || !clauses.iter().all(is_deed) {
        return None;
    }
    let deeds = enumerate(None, &clauses, language);
    Some(say!(language, "{p} {deeds}.", "{p} {deeds}。"))
}

/// Returns a clause that begins with the decision to ignore, keep or reject a message, in a protocol
/// that explains its steps.
fn refusal_of_message(
    log: LogReader<'_, AnyProtocol>,
    explanation: &Explanation,
    view: &EventView,
    language: Language,
) -> Option<String> {
    let protocol = log.protocol();
    if !protocol.explains_steps() || view.turn.is_some() {
        return None;
    }
    let step = log.reactions(view.step).next()?;
    let Trigger::Message(from, message) = step.trigger else { return None };
    let p = step.process;

    if let Some(why) = &view.ignored {
        let named = message_text(protocol, message, view.received.as_ref()?.forged, language);
        if explanation.keeps_message {
            return Some(say!(
                language,
                "{p} keeps {from}'s {named} for later",
                "{p} 暂存 {from} 的“{named}”"
            ));
        }
        return Some(match from == p {
            true => say!(
                language,
                "{p} ignores its own {named}, because {why}",
                "{p} 忽略自己的“{named}”，因为{why}"
            ),
            false => say!(
                language,
                "{p} ignores {from}'s {named}, because {why}",
                "{p} 忽略 {from} 的“{named}”，因为{why}"
            ),
        });
    }

    let why = log.effects(view.step).iter().find_map(|effect| match effect {
        LoggedEffect::Rejected(_, reason) => Some(protocol.describe_reason(reason, language)),
        _ => None,
    })?;
    let title = message_name(protocol, message, language);
    Some(say!(
        language,
        "{p} rejects {from}'s {title}, because {why}",
        "{p} 拒绝 {from} 的“{title}”，因为{why}"
    ))
}

fn voice(log: LogReader<'_, AnyProtocol>, view: &EventView) -> Voice {
    match log.event(view.step) {
        _ if view.kind == EventKind::Lost => Voice::Object,
        Some(Event::Fire { .. }) => Voice::Possessive,
        Some(Event::Choose { .. }) => log.protocol().choice_voice(),
        Some(Event::Intervention(action)) => match &**action {
            Action::Input(_, input) => log.protocol().input_voice(input),
            Action::Pause(_) => Voice::Passive,
            Action::SetClock(..) => Voice::Possessive,
            _ => Voice::Active,
        },
        _ => Voice::Active,
    }
}

fn join(
    opening: &str,
    voice: Voice,
    process: Option<u32>,
    clauses: &[Clause],
    language: Language,
) -> String {
    let Some(first) = clauses.first() else { return opening.to_owned() };
    let Some(p) = process.map(ProcessId) else {
        let rest = enumerate(None, clauses, language);
        return say!(language, "{opening}: {rest}", "{opening}：{rest}");
    };
    let subject = match voice {
        _ if matches!(first, Clause::Other(_)) => String::new(),
        Voice::Active => String::new(),
        Voice::Passive => say!(language, "it ", "它"),
        Voice::Possessive => say!(language, "{p} ", ""),
        Voice::Object => say!(language, "{p} ", "它"),
    };
    let rest = enumerate(None, clauses, language);
    match first {
        Clause::Refusal(_) => {
            say!(language, "{opening}, but {subject}{rest}", "{opening}，但{subject}{rest}")
        }
        _ if voice == Voice::Active => enumerate(Some(opening), clauses, language),
        _ => say!(language, "{opening}, so {subject}{rest}", "{opening}，于是{subject}{rest}"),
    }
}

/// Lists `clauses` after an optional first one, with a conjunction before the last.
fn enumerate(first: Option<&str>, clauses: &[Clause], language: Language) -> String {
    let mut text = first.unwrap_or_default().to_owned();
    let is_simple = clauses.iter().all(|it| matches!(it, Clause::Action(_) | Clause::Send { .. }));
    let mut before_last = clauses.iter().rev().skip(1);
    let follows_list = before_last.any(|it| matches!(it, Clause::Send { has_list: true, .. }));
    for (nth, clause) in clauses.iter().enumerate() {
        let (Clause::Action(words)
        | Clause::Refusal(words)
        | Clause::Send { words, .. }
        | Clause::Other(words)) = clause;
        text += match language {
            _ if text.is_empty() => "",
            Language::English if nth + 1 < clauses.len() => ", ",
            Language::English if is_simple && !follows_list => " and ",
            Language::English => ", and ",
            Language::Chinese
                if nth + 1 == clauses.len() && matches!(clause, Clause::Send { .. }) =>
            {
                "，并"
            }
            Language::Chinese => "，",
        };
        text += words;
    }
    text
}

/// Returns the effects of a step. Changes of role, term, view or ballot come first, and messages
/// last.
fn effects(
    log: LogReader<'_, AnyProtocol>,
    explanation: &Explanation,
    view: &mut EventView,
    language: Language,
) -> Vec<Clause> {
    let (protocol, process) = (log.protocol(), view.process);
    let about = |p: ProcessId, words: String| match process == Some(p.0) {
        true => Clause::Action(words),
        false => Clause::Other(format!("{p} {words}")),
    };
    let is_restart = view.turn == Some(StatusChange::Recover);
    let mut clauses = Vec::new();
    for change in log.standing_changes(view.step) {
        let words = change.clauses(is_restart, language).into_iter();
        clauses.extend(words.map(|words| about(change.process, words)));
    }
    let has_changed = !clauses.is_empty();
    clauses.extend(explanation.actions.iter().cloned().map(Clause::Action));
    for effect in log.effects(view.step) {
        match effect {
            LoggedEffect::Output(p, output) => {
                let (decided, proposed) = protocol.values(output);
                view.decided = decided.map(|v| v.0).or(view.decided);
                view.proposed = proposed.map(|v| v.0).or(view.proposed);
                view.clock = protocol.timestamp(output).or(view.clock);
                if explanation.actions.is_empty() {
                    let words = protocol.describe_output(output, language);
                    clauses.extend(words.map(|words| about(*p, words)));
                }
            }
            // The explanation gives the reason for the change, and something else was ignored.
            LoggedEffect::Ignored(..) if has_changed && !explanation.reasons.is_empty() => {}
            // An event that changes a process is not ignored. After a new term, the reason would
            // only describe the state that the event has brought about.
            LoggedEffect::Ignored(_, reason) if has_changed => {
                let mut changes = log.standing_changes(view.step);
                if changes.all(|it| it.after.epoch <= it.before.epoch) {
                    let why = protocol.describe_reason(reason, language);
                    clauses.push(Clause::Refusal(say!(
                        language,
                        "does nothing more, because {why}",
                        "不再继续处理，因为{why}"
                    )));
                }
            }
            LoggedEffect::Ignored(_, reason) => {
                let why = protocol.describe_reason(reason, language);
                clauses.push(Clause::Refusal(match view.kind {
                    EventKind::Deliver => {
                        say!(language, "ignores it, because {why}", "将其忽略，因为{why}")
                    }
                    _ => say!(language, "does nothing, because {why}", "不做处理，因为{why}"),
                }));
                view.ignored = Some(why);
            }
            LoggedEffect::Rejected(_, reason) => {
                let why = protocol.describe_reason(reason, language);
                let words = say!(language, "rejects it, because {why}", "予以拒绝，因为{why}");
                clauses.push(Clause::Refusal(words));
            }
            LoggedEffect::CrashedMidStep(p) => {
                view.turn = Some(StatusChange::Crash);
                clauses.push(about(*p, say!(language, "crashes mid-step", "在此过程中崩溃")));
            }
            _ => {}
        }
    }
    if !explanation.covers_messages {
        clauses.extend(sends(log, view, language));
    }
    clauses
}

/// Returns a clause for each kind of message that was sent. It names the receivers, or the senders
/// if the step belongs to no single process.
fn sends(log: LogReader<'_, AnyProtocol>, view: &EventView, language: Language) -> Vec<Clause> {
    // What follows the reply to a call is a new request.
    let question = view.received.as_ref().filter(|message| !message.label.is_reply);
    let asker = question.map(|message| ProcessId(message.from));
    let mut kinds: Vec<(&'static str, String, Vec<ProcessId>)> = Vec::new();
    let mut answers = Vec::new();
    for effect in log.effects(view.step) {
        // A process does not know that a message is lost as it leaves. A duplicate is the network's doing.
        if let LoggedEffect::Sent { id, to, message, .. }
        | LoggedEffect::Lost { id, to, message, origin: None, .. } = effect
            && id.copy == 0
        {
            if let Some(request) = log.protocol().answered_request(message)
                && view.process.is_some()
            {
                let caller = (Some(*to) != asker).then_some(*to);
                let result = log.protocol().describe_message(message, language);
                let words = describe_answer(caller, request.say(language), &result, language);
                answers.push(Clause::Send { words, has_list: false });
                continue;
            }
            let (name, _) = log.protocol().kind(message);
            let who = if view.process.is_some() { *to } else { id.from };
            match kinds.iter_mut().find(|(kind, ..)| *kind == name) {
                Some((.., processes)) => processes.push(who),
                None => {
                    kinds.push((name, message_name(log.protocol(), message, language), vec![who]))
                }
            }
        }
    }
    let clause = |(_, what, mut processes): (_, String, Vec<ProcessId>)| {
        processes.compact_sort();
        processes.dedup();
        let count = processes.len() as u32;
        let who = list(language, &processes);
        let Some(me) = view.process.map(ProcessId) else {
            let verb = if count == 1 { "sends" } else { "send" };
            return Clause::Other(say!(language, "{who} {verb} {what}", "{who} 发送“{what}”"));
        };
        let left_out = log.process_count().saturating_sub(count);
        let is_broadcast = left_out == 0 || left_out == 1 && !processes.contains(&me);
        let words = match processes[..] {
            // An author's name for a reply, such as "accepted", would read as part of the sentence.
            [to] if Some(to) == asker && log.protocol().screen().is_none() => {
                say!(language, "replies with “{what}”", "回复“{what}”")
            }
            [to] if Some(to) == asker => say!(language, "replies with {what}", "回复“{what}”"),
            [to] if to == me => say!(language, "sends {what} to itself", "向自己发送“{what}”"),
            _ if left_out == 0 => say!(language, "sends {what} to all", "向所有进程发送“{what}”"),
            [_, _, ..] if is_broadcast => {
                say!(language, "sends {what} to all others", "向其他所有进程发送“{what}”")
            }
            _ => say!(language, "sends {what} to {who}", "向 {who} 发送“{what}”"),
        };
        Clause::Send { words, has_list: count > 1 && !is_broadcast }
    };
    kinds.into_iter().map(clause).chain(answers).collect()
}

/// Says which of the messages sent in a step are lost as they leave, if any are.
pub(super) fn losses(
    log: LogReader<'_, AnyProtocol>,
    view: &EventView,
    language: Language,
) -> Option<String> {
    let (mut reached, mut missed) = (Vec::new(), Vec::new());
    for effect in log.effects(view.step) {
        match effect {
            LoggedEffect::Sent { to, .. } => reached.push(*to),
            LoggedEffect::Lost { to, origin: None, .. } => missed.push(*to),
            _ => {}
        }
    }

    let count = missed.len();
    missed.compact_sort();
    missed.dedup();
    // A receiver identifies the lost messages only if it gets no other.
    let is_by_receiver =
        missed.len() <= MAX_NAMED_RECEIVERS && !missed.iter().any(|to| reached.contains(to));
    let who = list(language, &missed);

    Some(match count {
        0 => return None,
        1 if is_by_receiver => {
            say!(language, "The message to {who} is lost.", "发给 {who} 的消息丢失了。")
        }
        _ if is_by_receiver => {
            say!(language, "The messages to {who} are lost.", "发给 {who} 的消息都丢失了。")
        }
        1 => say!(language, "One of the messages is lost.", "有一条消息丢失了。"),
        _ => say!(language, "Of the messages, {count} are lost.", "有 {count} 条消息丢失了。"),
    })
}

/// Returns the clause about the reply to a call. `caller` is `None` if the line has named it.
fn describe_answer(
    caller: Option<ProcessId>,
    request: &str,
    result: &str,
    language: Language,
) -> String {
    let request = match caller {
        Some(p) => say!(language, "{p}'s {request}", " {p} 的“{request}”"),
        None => say!(language, "{request}", "“{request}”"),
    };
    if result.is_empty() {
        return say!(language, "answers {request}", "回复{request}");
    }
    // Without quotation marks, a Chinese result would read as a part of the sentence.
    if result.starts_with(char::is_alphabetic) && !result.starts_with(|c: char| c.is_ascii()) {
        return say!(language, "answers {request} with {result}", "对{request}回复“{result}”");
    }
    say!(language, "answers {request} with {result}", "对{request}回复 {result}")
}
