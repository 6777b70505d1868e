//! Words a cause. Each sentence is about this run, because a change that saves one run need not be
//! a fix.

use super::change::{Change, fault_kind};
use super::recording::{Move, NEVER};
use super::replay::Reaction;
use super::{Experiment, SafeRun};
use bivalent_engine::run::{LoggedEffect, ProtocolText};
use bivalent_engine::sim::{Action, ProcessId};
use bivalent_protocols::{AnyInput, AnyMessage, AnyProtocol, python};
use bivalent_wire::words::{Language, join_sentences, verbatim};
use bivalent_wire::{CauseKind, CheckedCause, StepNote, say};

/// The length of the longest answer that a sentence compares with another, in bytes.
const MAX_ANSWER_BYTES: usize = 24;

/// The texts of a cause.
struct Wording {
    text: String,
    marks: Vec<StepNote>,
    question: String,
}

/// The names of the event of a move.
struct EventName {
    /// The kind of message, the timer or the request.
    short: String,
    full: String,
}

impl Experiment<'_> {
    pub(super) fn describe(
        &self,
        change: &Change,
        safe: &SafeRun,
        language: Language,
    ) -> Option<CheckedCause> {
        let (kind, Wording { text, marks, question }) = match change {
            Change::Swap(first, second) => {
                (CauseKind::Order, self.describe_order(first, second, safe, language)?)
            }
            Change::TakeBack(fault) | Change::TakeBackWithTimeouts(fault) => {
                let has_timeouts = matches!(change, Change::TakeBackWithTimeouts(_));
                (fault_kind(&fault.action)?, self.describe_fault(fault, has_timeouts, language)?)
            }
        };

        let (original, link) = (&self.recording.scenario, safe.run.link());
        let fork = original.parts_from(&link.scenario).map_or(0, |step| step.saturating_sub(1));
        let steps = marks.iter().map(|mark| mark.step).collect();
        Some(CheckedCause { kind, steps, text, marks, question, link: link.text(), fork })
    }

    fn describe_order(
        &self,
        first: &Move,
        second: &Move,
        safe: &SafeRun,
        language: Language,
    ) -> Option<Wording> {
        let (p, i, j) = (first.process?, first.step, second.step);
        let (early, late) = (self.name(first, language)?, self.name(second, language)?);
        let (a, b, name) = (&early.full, &late.full, &late.short);

        let (order, marks) = if j == NEVER {
            let order = say!(
                language,
                "{p} handles {a} (step {i}) before {b} arrives. If that message comes first, this run keeps the property.",
                "{p} 处理{a}（第 {i} 步）时，{b} 还没有到达。如果这条消息先到，这次运行就满足该性质。"
            );
            let from = second.message()?.from;
            let text =
                say!(language, "race: before “{name}” from {from}", "竞争：先于 {from} 的“{name}”");
            (order, vec![StepNote { step: i, text }])
        } else {
            let order = say!(
                language,
                "{p} handles {a} (step {i}) before {b} (step {j}). With these two swapped, this run keeps the property.",
                "{p} 先处理{a}（第 {i} 步），后处理{b}（第 {j} 步）。把这两步对调，这次运行就满足该性质。"
            );
            let marks = vec![
                StepNote { step: i, text: say!(language, "race: first", "竞争：先") },
                StepNote { step: j, text: say!(language, "race: second", "竞争：后") },
            ];
            (order, marks)
        };

        let difference = [i, j].iter().find_map(|step| {
            describe_answers(self.reactions.get(step)?, safe.reactions.get(step)?, language)
        });
        let question = if early.short == late.short {
            say!(language, "What if the two are swapped?", "如果把这两步对调呢？")
        } else {
            say!(language, "What if “{name}” comes first?", "如果“{name}”在先呢？")
        };
        let text = join_sentences(&[&order, &difference.unwrap_or_default()], language);
        Some(Wording { text, marks, question })
    }

    fn name(&self, one: &Move, language: Language) -> Option<EventName> {
        let protocol = AnyProtocol::Python;
        if let Some(timer) = one.timer {
            let process =
                &self.recording.start.engine().configuration().state_of(one.process?).process;
            let short = protocol.timer_title_at(process, timer).say(language).to_owned();
            let full = say!(language, "the timer “{short}”", "定时器“{short}”");
            return Some(EventName { short, full });
        }
        let log = self.recording.machine.log();
        if matches!(one.action, Action::Input(..))
            && let Some(Action::Input(_, AnyInput::Python(input))) = log.intervention(one.step)
        {
            let short = python::input_title(input, language);
            let full = say!(language, "the request “{short}”", "请求“{short}”");
            return Some(EventName { short, full });
        }

        // The handler gets the forgery, if there is one.
        let id = one.message()?;
        let (_, sent) = log.last_send(id, one.step.min(log.last_step() + 1))?;
        let (from, quoted) = (id.from, quote(sent.message, language)?);
        Some(EventName {
            short: protocol.kind(sent.message).1.say(language).to_owned(),
            full: say!(language, "{quoted} from {from}", "来自 {from} 的 {quoted}"),
        })
    }

    fn describe_fault(
        &self,
        fault: &Move,
        has_timeouts: bool,
        language: Language,
    ) -> Option<Wording> {
        let mut step = fault.step;
        let (subject, question) = match fault_kind(&fault.action)? {
            CauseKind::Crash => {
                let p = fault.process?;
                step = self.step_of_crash(fault, p)?;
                (
                    say!(language, "the crash of {p}", "{p} 没有崩溃"),
                    say!(language, "What if {p} does not crash?", "如果 {p} 没有崩溃呢？"),
                )
            }
            CauseKind::Loss => {
                let message = self.name_message(fault, language)?;
                (
                    say!(language, "the loss of {message}", "{message} 没有丢失"),
                    say!(language, "What if the message arrives?", "如果这条消息没有丢失呢？"),
                )
            }
            CauseKind::Duplicate => {
                let message = self.name_message(fault, language)?;
                (
                    say!(language, "the duplicate of {message}", "{message} 没有重复"),
                    say!(language, "What if it arrives only once?", "如果这条消息没有重复呢？"),
                )
            }
            CauseKind::Lie => {
                let message = self.name_message(fault, language)?;
                (
                    say!(language, "the forgery of {message}", "没有伪造 {message}"),
                    say!(language, "What if it is not forged?", "如果没有这次伪造呢？"),
                )
            }
            CauseKind::Order => return None,
        };

        let text = if has_timeouts {
            say!(
                language,
                "Without {subject} (step {step}) and the timeouts that follow it, this run keeps the property.",
                "如果 {subject}（第 {step} 步），随后也没有发生那些超时，这次运行就满足该性质。"
            )
        } else {
            say!(
                language,
                "Without {subject} (step {step}), this run keeps the property.",
                "如果 {subject}（第 {step} 步），这次运行就满足该性质。"
            )
        };
        let marks = vec![StepNote { step, text: say!(language, "cause", "起因") }];
        Some(Wording { text, marks, question })
    }

    /// Returns the step in which a crash happens, which may be later than the one that plans it.
    fn step_of_crash(&self, fault: &Move, p: ProcessId) -> Option<u32> {
        let crashes = self.recording.machine.engine().past_crashes();
        let (step, _) = crashes.iter().find(|(step, q)| *q == p && *step >= fault.step)?;
        Some(*step)
    }

    /// Names the message that a fault loses, duplicates or makes up.
    fn name_message(&self, fault: &Move, language: Language) -> Option<String> {
        let effects = self.recording.machine.log().effects(fault.step);
        let (id, to, message) = effects.iter().rev().find_map(|effect| match effect {
            LoggedEffect::Sent { id, to, message, .. }
            | LoggedEffect::Lost { id, to, message, .. } => Some((id, to, message)),
            _ => None,
        })?;
        let (from, quoted) = (id.from, quote(message, language)?);
        Some(say!(language, "{quoted} from {from} to {to}", "{from} 发给 {to} 的 {quoted}"))
    }
}

fn quote(message: &AnyMessage, language: Language) -> Option<String> {
    let AnyMessage::Python(message) = message else { return None };
    Some(python::quote_message(&message.inner, language))
}

/// Compares the answers to one call in the two runs, if they differ and are short.
fn describe_answers(failing: &Reaction, safe: &Reaction, language: Language) -> Option<String> {
    let ([(_, kind, old)], [(_, new_kind, new)]) = (&failing.sends[..], &safe.sends[..]) else {
        return None;
    };
    let request = verbatim(python::answered_kind(kind).filter(|_| kind == new_kind)?);
    let [old, new] = [old.first()?, new.first()?].map(|it| verbatim(it.to_literal()));
    let is_telling = old != new && old.len().max(new.len()) <= MAX_ANSWER_BYTES;
    is_telling.then(|| {
        say!(
            language,
            "`{request}` then answers `{new}` instead of `{old}`.",
            "那时 `{request}` 的回复是 `{new}`，而不是 `{old}`。"
        )
    })
}
