//! The sentences for violations, and for runs without a goal.

use super::{Scope, Sentence, Wording};
use crate::script_view::plan_script;
use bivalent_engine::check::{Monitor, VerdictStatus};
use bivalent_engine::run::{ProtocolText, Purpose};
use bivalent_engine::sim::Event;
use bivalent_protocols::AnyProcess;
use bivalent_wire::property::{AGREEMENT, NO_ERRORS, ONE_CHOSEN, as_noun, describe_violation};
use bivalent_wire::words::{Clause, capitalize, verbatim};
use bivalent_wire::{ViolationView, say};

impl Wording<'_> {
    pub(super) fn violated(&self) -> Sentence {
        let language = self.language;
        let Some(index) = self.analysis.violated else { return self.misdelivered() };

        let explained = self.now.replay().and_then(|run| plan_script(&run, language).0.violation);
        let after_violation = explained.as_ref().and_then(|it| self.after_violation(it.step));
        // An edit of a drawing may have caused a violation anywhere in the run.
        let is_edited = self.run.edited_message().is_some();
        let explained = explained.filter(|it| is_edited || it.step >= self.analysis.start.step());
        let Sentence { headline, reason } = self.violation(index, explained.as_ref());
        if let Some(reason) = after_violation {
            return Sentence { headline, reason };
        }

        // A forecast looks ahead from a step at which the action is still to come.
        let is_old = self.analysis.was_violated
            && !is_edited
            && self.analysis.action().is_some()
            && self.scope != Scope::Forecast;

        // The sentence names a step, since a link does not tell what the user has done last.
        let step = self.analysis.start.step();
        let earlier = is_old.then(|| {
            say!(language, "That happened before step {step}.", "这发生在第 {step} 步之前。")
        });
        self.explained(headline, &[Some(reason), earlier])
    }

    /// Words the violation of the property with this index. `explained` may have its cause.
    pub fn violation(&self, index: usize, explained: Option<&ViolationView>) -> Sentence {
        let (language, now) = (self.language, self.now);
        let monitor = now.state.monitors()[index].as_ref();
        let headline = describe_violation(monitor.name(), monitor.title().say(language), language);

        let is_disagreement =
            monitor.name() == AGREEMENT && self.purpose.decides_once() && self.deciders().len() > 1;
        let decisions = is_disagreement.then(|| {
            let explained = now.protocol().explain_decision(now.engine(), language);
            let reason = explained.map(|(_, reason)| reason);
            reason.or_else(|| Some(self.decisions()?.sentence(language)))
        });

        // A program's cause has the same values as its verdict. That of an overlay is the broken
        // assumption, if there is one.
        let is_told = self.purpose == Purpose::Lookup && self.broken_assumption().is_some();
        let cause = explained.filter(|it| it.data_flow.is_none() && !is_told);
        let cause = cause.and_then(|it| it.cause.as_ref());
        let cause = cause.map(|cause| say!(language, "{cause}.", "{cause}。"));

        let reason = match (decisions.flatten(), cause) {
            (None, None) => monitor.verdict(now.engine(), language).why,
            (decisions, cause) => self.join(&[decisions, cause]),
        };
        let agreement = self.lasting_agreement().filter(|_| monitor.name() == ONE_CHOSEN);
        self.explained(Clause::new(verbatim(headline)), &[Some(reason), agreement])
    }

    /// Says why agreement holds, if processes have decided and it does. Beside two chosen values,
    /// its tick would look like a mistake.
    fn lasting_agreement(&self) -> Option<String> {
        let agreement = self.now.state.monitor(AGREEMENT)?;
        let holds = agreement.status(self.now.engine()) == VerdictStatus::Holds;
        let [(value, _)] = self.deciders()[..] else { return None };

        let property = capitalize(&self.noun(agreement));
        (holds && self.purpose.decides_once()).then(|| {
            say!(
                self.language,
                "{property} still holds, because only {value} has been decided so far.",
                "目前被决定的值只有 {value}，所以{property}仍然成立。"
            )
        })
    }

    pub(super) fn safe(&self) -> Sentence {
        let (language, now, end) = (self.language, self.now, &self.analysis.trial.cursor);
        if let Some(sentence) = self.summary_of_property() {
            return sentence;
        }

        let monitors = now.state.monitors();
        let open = monitors.iter().find(|it| it.status(now.engine()) != VerdictStatus::Holds);
        let first = monitors.first().filter(|monitor| monitor.name() != NO_ERRORS);
        let headline = match first.filter(|_| open.is_none() && !self.run.is_unproved()) {
            Some(monitor) => {
                let property = self.noun(monitor.as_ref());
                Clause::new(say!(language, "{property} still holds", "{property}仍然成立"))
            }
            None => self.no_violation(),
        };

        let unchecked = open.filter(|it| it.status(now.engine()) == VerdictStatus::Unknown);
        let reason = if let Some(delivery) = self.edited_message().or_else(|| self.delivery()) {
            delivery
        } else if let Some(monitor) = unchecked {
            let property = capitalize(&self.noun(monitor.as_ref()));
            say!(language, "{property} cannot be checked here.", "此时无法检查{property}。")
        } else if let Some(clocks) = self.logical_clocks() {
            clocks
        } else if end.engine().is_quiescent() || end.running().is_empty() {
            self.foreseen(say!(
                language,
                "no property is violated to the end",
                "直到结束都没有违反任何性质"
            ))
        } else {
            let horizon = self.horizon();
            self.foreseen(say!(
                language,
                "no property is violated within {horizon}",
                "{horizon}内没有违反任何性质"
            ))
        };
        Sentence { headline, reason }
    }

    pub(super) fn no_violation(&self) -> Clause {
        Clause::new(say!(self.language, "this run violates no property", "本次运行没有违反性质"))
    }

    /// Returns the sentence of a property that has more to say than that it holds.
    pub fn summary_of_property(&self) -> Option<Sentence> {
        let mut monitors = self.now.state.monitors().iter();
        let (headline, reason) =
            monitors.find_map(|monitor| monitor.summary(self.now.engine(), self.language))?;
        Some(Sentence { headline, reason })
    }

    pub(super) fn noun(&self, monitor: &dyn Monitor<AnyProcess>) -> String {
        verbatim(as_noun(monitor.name(), monitor.title().say(self.language), self.language))
    }

    /// Lets the protocol explain the delivery of the action's message, if this step is that.
    fn delivery(&self) -> Option<String> {
        let (message, step) = (self.analysis.message()?, self.now.step());
        let event = self.replay()?.log().event(step)?;
        if !matches!(event, Event::Deliver { id, .. } if *id == message) {
            return None;
        }
        self.delivery_at(step)
    }

    /// Lets the protocol explain the delivery in a step.
    pub(super) fn delivery_at(&self, step: u32) -> Option<String> {
        let machine = self.replay()?.machine();
        let reaction = machine.log().reactions(step).next()?;
        let before = machine.engine_at(step - 1);
        let receiver = &before.configuration().state_of(reaction.process).process;
        self.now.protocol().explain_delivery(receiver, &reaction, self.language)
    }
}
