//! The display text of Lamport clocks: their values, messages and events.

use super::messages::{Message, Reason, Tick, TimestampedEvent};
use super::process::LamportProcess;
use super::{LamportClocks, causes, explanation, rules};
use crate::shared::events::Input;
use bivalent_engine::check::{ClockEventKind, LogicalClock};
use bivalent_engine::run::{
    Cause, Explanation, LazyTrace, ProcessSummary, Protocol, ProtocolText, StateEntry, Step,
    Transition, Trigger,
};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ArrowLabel, EventLabel, LabelTone};
use bivalent_wire::{phrase, say};

impl ProtocolText for LamportClocks {
    fn find_cause(
        &self,
        trace: LazyTrace<'_, LamportProcess>,
        language: Language,
    ) -> Option<Cause> {
        causes::find(&trace(), language)
    }

    fn process_summary(
        &self,
        process: &LamportProcess,
        stable: &u64,
        _: u32,
        _: Language,
    ) -> ProcessSummary {
        let clock = || StateEntry::new(phrase!("C", "C"), process.clock());
        ProcessSummary {
            highlights: vec![clock()],
            state: vec![clock(), StateEntry::new(phrase!("events", "事件数"), process.events)],
            stable: vec![StateEntry::new(phrase!("C", "C"), stable)],
            ..ProcessSummary::default()
        }
    }

    fn labels(&self, step: &Step<'_, LamportProcess>, _: Language) -> Vec<EventLabel> {
        let stamps =
            step.outputs.iter().map(|stamped| EventLabel::new(stamped.0.clock.to_string()));
        stamps.map(|label| EventLabel { tone: LabelTone::Clock, ..label }).collect()
    }

    fn arrow_label(&self, message: &Message, _: Language) -> ArrowLabel {
        ArrowLabel::timestamp(message.timestamp)
    }

    fn rules(&self, step: &Step<'_, LamportProcess>, _: &LamportProcess) -> Vec<&'static str> {
        rules::of_step(step)
    }

    fn explains_steps(&self) -> bool {
        true
    }

    fn explain_step(&self, transition: &Transition<'_, LamportProcess>) -> Explanation {
        Explanation::because(explanation::of_step(transition))
    }

    fn kind_of(&self, _: &Message) -> usize {
        0
    }

    fn describe_message(&self, message: &Message, language: Language) -> String {
        let stamp = message.timestamp;
        say!(language, "Tm = {stamp}", "Tm = {stamp}")
    }

    fn timer_title(&self, _: Tick) -> Phrase {
        phrase!("next event", "下一个事件")
    }

    fn describe_input(&self, p: ProcessId, input: &Input, language: Language) -> String {
        match input {
            Input::Event => say!(
                language,
                "{p} is asked to perform an internal event",
                "要求 {p} 执行一个内部事件"
            ),
            Input::Send(to) => {
                say!(language, "{p} is asked to send to {to}", "要求 {p} 向 {to} 发送消息")
            }
        }
    }

    fn describe_choice(&self, p: ProcessId, option: u32, language: Language) -> String {
        match ProcessId(option) {
            me if me == p => say!(language, "{p} chooses an internal event", "{p} 选择内部事件"),
            other => say!(language, "{p} chooses to send to {other}", "{p} 选择发给 {other}"),
        }
    }

    fn describe_output(&self, stamped: &TimestampedEvent, language: Language) -> Option<String> {
        let clock = stamped.0.clock;
        Some(match stamped.0.event {
            ClockEventKind::Internal => {
                say!(language, "stamps the internal event {clock}", "内部事件的时间戳为 {clock}")
            }
            ClockEventKind::Send => {
                say!(language, "stamps the send event {clock}", "发送事件的时间戳为 {clock}")
            }
            ClockEventKind::Receive => {
                say!(language, "stamps the receive event {clock}", "接收事件的时间戳为 {clock}")
            }
        })
    }

    fn describe_step(&self, step: &Step<'_, LamportProcess>, language: Language) -> Option<String> {
        let [stamped] = step.outputs[..] else { return None };
        let (p, clock) = (step.process, stamped.0.clock);
        Some(match (&step.trigger, &step.sent[..]) {
            (Trigger::Message(from, message), []) => {
                let carried = message.timestamp;
                say!(
                    language,
                    "{p} receives a message with timestamp {carried} from {from}, and its clock is now {clock}",
                    "{p} 收到 {from} 发来的时间戳为 {carried} 的消息，时钟现为 {clock}"
                )
            }
            (_, []) => say!(
                language,
                "{p} performs an internal event with timestamp {clock}",
                "{p} 执行一个内部事件，时间戳为 {clock}"
            ),
            (Trigger::Message(..), _) | (_, [_, _, ..]) => return None,
            (_, [(to, _)]) => say!(
                language,
                "{p} sends a message with timestamp {clock} to {to}",
                "{p} 向 {to} 发送消息，时间戳为 {clock}"
            ),
        })
    }

    fn timestamp(&self, stamped: &TimestampedEvent) -> Option<u64> {
        Some(stamped.0.clock)
    }

    fn explain_delivery(
        &self,
        before: &LamportProcess,
        step: &Step<'_, LamportProcess>,
        language: Language,
    ) -> Option<String> {
        let (from, message) = step.received()?;
        let (to, own, sent) = (step.process, self.logical_clock(before)?, message.timestamp);
        let received = self.timestamp(step.outputs.first()?)?;

        // An injected bug computes something else.
        (received == own.max(sent) + 1).then(|| {
            say!(
                language,
                "{to} receives timestamp {sent} from {from}, so its clock goes from {own} to max({own}, {sent}) + 1 = {received}.",
                "{to} 收到 {from} 发来的时间戳 {sent}，所以它的时钟从 {own} 变为 max({own}, {sent}) + 1 = {received}。"
            )
        })
    }

    fn describe_reason(&self, reason: &Reason, language: Language) -> String {
        match reason {
            Reason::NoSuchProcess(to) => {
                say!(language, "there is no {to}", "不存在 {to}")
            }
        }
    }
}
