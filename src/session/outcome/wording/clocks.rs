//! The sentences about what an action does to logical clocks.

use super::Wording;
use crate::run::Cursor;
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{Protocol, ProtocolText};
use bivalent_engine::sim::{Action, MessageId, ProcessId};
use bivalent_wire::say;
use bivalent_wire::words::{Clause, Language, list};

/// The maximum number of clocks whose readings are listed.
const MAX_LISTED: u32 = 6;

impl Wording<'_> {
    /// Says what has become of the message that was drawn, moved or dropped, wherever in the run
    /// that is.
    pub(super) fn edited_message(&self) -> Option<String> {
        let message = self.run.edited_message().filter(|_| self.now.has_logical_clocks())?;
        let reception = self.reception(message).map(|(_, text)| text);
        let is_in_flight = self.now.engine().configuration().buffer.find(message).is_some();
        reception.or_else(|| (!is_in_flight).then(|| lost_message(self.language)))
    }

    /// Says which arrow is the message that was last delayed, and what has become of it.
    pub fn delayed_message(&self) -> Option<String> {
        let log = self.replay().filter(|_| self.now.has_logical_clocks())?.log();
        let (language, end) = (self.language, self.now.step() + 1);
        let id =
            self.now.scenario.interventions.iter().rev().find_map(|done| match done.action {
                Action::Delay(id, ..) if done.step < end => Some(id),
                _ => None,
            })?;
        let (to, sent) = log.last_send(id, end)?;
        let send = log.reactions(sent.step).next()?;
        let timestamp = self.now.protocol().timestamp(send.outputs.first()?)?;

        if self.now.engine().configuration().buffer.find(id).is_some() {
            return Some(say!(
                language,
                "The delayed message has timestamp {timestamp}, and is still in transit.",
                "被延迟的消息的时间戳为 {timestamp}，它仍在途中。"
            ));
        }

        let arrival = log.arrival_step(id).filter(|step| *step < end)?;
        let is_overtaken = log.arrivals().any(|(other, receiver, step)| {
            let is_later = other.from == id.from && other.nth > id.nth;
            is_later && receiver == to && step < arrival
        });
        is_overtaken.then(|| {
            say!(
                language,
                "The delayed message has timestamp {timestamp}, and a later one has overtaken it.",
                "被延迟的消息的时间戳为 {timestamp}，后发的消息比它先到。"
            )
        })
    }

    /// Returns the step in which the edited message is received, or else sent. `None` if the
    /// sentence is about a violation instead.
    pub(super) fn edited_step(&self) -> Option<u32> {
        let message = self.run.edited_message().filter(|_| self.now.has_logical_clocks())?;
        let replay = self.replay()?;
        let reception = self.reception(message).map(|(step, _)| step);
        if let Some(violation) = replay.failure(VerdictStatus::Violated) {
            return reception.filter(|step| *step > violation.step);
        }

        let log = replay.log();
        reception.or_else(|| log.send_step_before(message, self.now.step() + 1))
    }

    /// Words the reason of a violation of the clock condition that the user's latest message has no
    /// part in: its arrival, and the step of the violation. `None` for any other violation.
    pub(super) fn after_violation(&self, violated_at: u32) -> Option<String> {
        let edited = self.run.edited_message();
        let message =
            edited.or(self.analysis.message()).filter(|_| self.now.has_logical_clocks())?;
        let (_, reception) = self.reception(message).filter(|(step, _)| *step > violated_at)?;

        let first = say!(
            self.language,
            "The first violation was in step {violated_at}.",
            "第一次违反发生在第 {violated_at} 步。"
        );
        Some(self.join(&[Some(reception), Some(first)]))
    }

    /// Returns the step in which a message is received, and a sentence about its timestamp.
    fn reception(&self, message: MessageId) -> Option<(u32, String)> {
        let log = self.replay()?.log();
        let step = log.arrival_step(message)?;
        let text = self.delivery_at(step).or_else(|| self.event_at(step))?;
        Some((step, text))
    }

    fn event_at(&self, step: u32) -> Option<String> {
        let event = self.replay()?.log().reactions(step).next()?;
        let text = self.now.protocol().describe_step(&event, self.language)?;
        Some(Clause::new(text).sentence(self.language))
    }

    /// Says what has become of the clocks, if the run is about them.
    pub(super) fn logical_clocks(&self) -> Option<String> {
        if !self.now.has_logical_clocks() {
            return None;
        }

        let text = self.join(&[self.effect_on_clocks(), self.readings()]);
        (!text.is_empty()).then_some(text)
    }

    fn effect_on_clocks(&self) -> Option<String> {
        let (language, step) = (self.language, self.analysis.start.step());
        Some(match self.analysis.action()? {
            Action::Input(..) => self.event_at(step)?,
            Action::Crash(p) | Action::Pause(p) => {
                let clock = reading(&Cursor::at(self.run, step - 1), *p)?;
                say!(language, "{p}'s clock stops at {clock}.", "{p} 的时钟停在 {clock}。")
            }
            Action::Recover(p, _) | Action::Resume(p) => {
                let clock = reading(&self.analysis.start, *p)?;
                say!(language, "{p} counts on from {clock}.", "{p} 从 {clock} 接着计数。")
            }
            action if action.is_repair() => return None,
            Action::Drop(_) => lost_message(language),
            Action::Partition(_) => say!(
                language,
                "Each side of the partition counts on by itself.",
                "分区两侧各自计数，互不影响。"
            ),
            Action::Lag(..) | Action::Slow(..) | Action::Move(..) => say!(
                language,
                "A logical clock counts events, however long the messages take.",
                "逻辑时钟只为事件计数，不管消息要走多久。"
            ),
            _ => return None,
        })
    }

    /// Lists the clocks of the running processes.
    fn readings(&self) -> Option<String> {
        let (language, running) = (self.language, self.now.running());
        if !(1..=MAX_LISTED).contains(&running.len()) {
            return None;
        }

        let mut readings = Vec::new();
        for p in running.iter() {
            let clock = reading(self.now, p)?;
            readings.push(say!(language, "{clock} at {p}", "{p} 为 {clock}"));
        }
        let readings = list(language, &readings);
        Some(say!(language, "The time is now {readings}.", "现在的逻辑时间：{readings}。"))
    }
}

fn lost_message(language: Language) -> String {
    say!(
        language,
        "The lost message does not advance its receiver's clock.",
        "丢失的消息不会推进接收者的时钟。"
    )
}

fn reading(now: &Cursor, p: ProcessId) -> Option<u64> {
    now.protocol().logical_clock(&now.engine().configuration().state_of(p).process)
}
