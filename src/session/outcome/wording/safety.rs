//! The sentences for violations, and for runs without a goal.

use super::{Sentence, Wording, capitalized};
use bivalent_engine::check::{Monitor, VerdictStatus};
use bivalent_engine::run::{Protocol, ProtocolText};
use bivalent_engine::sim::{Event, ProcessId};
use bivalent_protocols::AnyProcess;
use bivalent_wire::property::{AGREEMENT, as_noun};
use bivalent_wire::say;
use bivalent_wire::words::verbatim;

impl Wording<'_> {
    pub(super) fn violated(&self) -> Sentence {
        let (language, now) = (self.language, self.now);
        let Some(index) = self.analysis.violated else { return self.misdelivered() };
        let monitor = now.state.monitors()[index].as_ref();
        let property = self.subject(monitor);
        let headline = match self.analysis.was_violated {
            true => {
                say!(language, "{property} was already violated.", "此前已经违反了{property}。")
            }
            false => say!(language, "{property} is violated.", "违反了{property}。"),
        };
        let is_disagreement =
            monitor.name() == AGREEMENT && self.purpose.decides_once() && self.deciders().len() > 1;
        let explained =
            || now.protocol().explain_decision(now.engine(), language).or_else(|| self.decisions());
        let reason = is_disagreement.then(explained).flatten();
        Sentence {
            headline,
            reason: reason.unwrap_or_else(|| monitor.verdict(now.engine(), language).why),
        }
    }

    fn misdelivered(&self) -> Sentence {
        let nodes = self
            .analysis
            .trial
            .lookup
            .as_ref()
            .and_then(|lookup| lookup.trace.owner.zip(lookup.trace.true_owner));
        let reason = nodes.map(|(found, owner)| {
            let (found, owner) = (ProcessId(found), ProcessId(owner));
            say!(
                self.language,
                "It returns {found}, but the key belongs to {owner}.",
                "它返回了 {found}，而这个键属于 {owner}。"
            )
        });
        let headline = say!(self.language, "The lookup finds the wrong node.", "查找找错了节点。");
        Sentence { headline, reason: reason.unwrap_or_default() }
    }

    pub(super) fn safe(&self) -> Sentence {
        let (language, now, end) = (self.language, self.now, &self.analysis.trial.cursor);
        let monitors = now.state.monitors();
        let open =
            monitors.iter().find(|monitor| monitor.status(now.engine()) != VerdictStatus::Holds);
        let headline = match monitors.first().filter(|_| open.is_none() && !self.run.is_unproved())
        {
            Some(monitor) => {
                let property = self.subject(monitor.as_ref());
                say!(language, "{property} still holds.", "{property}仍然成立。")
            }
            None => say!(language, "No violation in this run.", "本次运行没有违反性质。"),
        };
        let horizon = self.horizon();
        let unchecked = open
            .filter(|monitor| monitor.status(now.engine()) == VerdictStatus::Unknown)
            .map(|monitor| {
                let property = self.subject(monitor.as_ref());
                say!(language, "{property} cannot be checked here.", "此时无法检查{property}。")
            });
        let reason = self.timestamp().or_else(|| self.skew()).or(unchecked).unwrap_or_else(|| {
            match end.engine().is_quiescent() || end.running().is_empty() {
                true => say!(
                    language,
                    "The run ends with no property violated.",
                    "直到运行结束，都没有性质被违反。"
                ),
                false => say!(
                    language,
                    "No property is violated in the next {horizon}.",
                    "接下来的 {horizon}内没有性质被违反。"
                ),
            }
        });
        Sentence { headline, reason }
    }

    fn subject(&self, monitor: &dyn Monitor<AnyProcess>) -> String {
        let title = monitor.title().say(self.language);
        verbatim(capitalized(&as_noun(monitor.name(), title, self.language)))
    }

    /// Works out the Lamport time at which the action's message arrives.
    fn timestamp(&self) -> Option<String> {
        let (message, step) = (self.analysis.message()?, self.now.step());
        let clock = |all: &bivalent_engine::sim::Engine<AnyProcess>, p| {
            self.now.protocol().logical_clock(&all.configuration().state_of(p).process)
        };
        clock(self.now.engine(), message.from)?;
        let replay = self.now.replay()?;
        let machine = replay.tree.current_run();
        let Event::Deliver { id, to, origin } = machine.log().step_record(step)?.event else {
            return None;
        };
        let from = id.from;
        let sent = clock(&machine.engine_at(machine.log().step_of_effect(origin)), from)?;
        let own = clock(&machine.engine_at(step - 1), to)?;
        let outputs = machine.log().reactions(step).next()?.outputs;
        let received = self.now.protocol().timestamp(outputs.first()?)?;
        (id == message && received == own.max(sent) + 1).then(|| say!(self.language,
            "{from} sent the message at {sent}. {to} had reached {own}, so it receives it at max({own}, {sent}) + 1 = {received}.",
            "{from} 在时刻 {sent} 发出消息。{to} 的时钟已到 {own}，所以接收时刻是 max({own}, {sent}) + 1 = {received}。"))
    }

    /// Compares the skew of physical clocks with its bound.
    fn skew(&self) -> Option<String> {
        let curve = self
            .now
            .state
            .monitors()
            .iter()
            .find_map(|monitor| monitor.time_series(self.language))?;
        let (_, skew) = curve.points.last()?;
        let [skew, bound] = [*skew, curve.bound].map(|microseconds| microseconds.div_ceil(1000));
        Some(say!(
            self.language,
            "The clocks are within {skew} ms of each other; the bound is {bound} ms.",
            "各时钟相差不超过 {skew} 毫秒，而上界是 {bound} 毫秒。"
        ))
    }
}
