//! The sentences about what Byzantine processes have sent: conflicting values, or no lie at all.

use super::Wording;
use crate::run::Run;
use bivalent_engine::check::{Value, VerdictStatus};
use bivalent_engine::run::{Intervention, LoggedEffect, ProtocolText};
use bivalent_engine::sim::{Action, HONEST_BEHAVIOUR, ProcessId, ProcessSet};
use bivalent_protocols::AnyMessage;
use bivalent_wire::property::TOTALITY;
use bivalent_wire::say;
use bivalent_wire::words::{agreeing, verbatim};
use std::collections::BTreeMap;
use std::iter::successors;

/// A message that the user has changed in flight.
struct Forgery<'a> {
    /// The step that sent the original.
    sent: u32,
    from: ProcessId,
    to: ProcessId,
    message: &'a AnyMessage,
}

/// Returns the forgeries of a run, in their order.
fn forgeries(run: &Run) -> Vec<Forgery<'_>> {
    let log = run.log();
    let forgery = |done: &Intervention| {
        let Action::Forge(id, ..) = done.action else { return None };
        let (to, forged) = log.last_send(id, done.step + 1)?;

        // Each forgery of a message counts as another send.
        let sends = successors(Some(forged.step), |step| log.send_step_before(id, *step));
        Some(Forgery { sent: sends.last()?, from: id.from, to, message: forged.message })
    };
    run.scenario().interventions.iter().filter_map(forgery).collect()
}

/// Returns the messages that a run sends in a step, with their receivers.
fn sends(run: &Run, step: u32) -> impl Iterator<Item = (ProcessId, &AnyMessage)> {
    run.log().effects(step).iter().filter_map(|effect| match effect {
        LoggedEffect::Sent { to, message, .. } => Some((*to, message)),
        _ => None,
    })
}

impl Wording<'_> {
    /// Says that the Byzantine processes have not used their power. The sentence stays on screen at
    /// later steps, in which they may lie, so it names the time for which it holds.
    pub(super) fn honesty(&self) -> Option<String> {
        let byzantine = self.byzantine_but_honest()?;
        let (who, count) = (self.names(byzantine), byzantine.len());
        let is = agreeing(count, "is", "are");
        Some(say!(
            self.language,
            "{who} {is} Byzantine, but told no lie before this result.",
            "{who} 是拜占庭节点，但在得出这个结果之前没有作恶。"
        ))
    }

    /// Returns the Byzantine processes, if the run has sent the same messages as with correct ones.
    pub fn byzantine_but_honest(&self) -> Option<ProcessSet> {
        let byzantine = self.now.processes(|state| state.behaviour().is_some());
        let replay = (!byzantine.is_empty()).then(|| self.replay())??;

        let mut scenario = self.now.scenario_here();
        for done in &mut scenario.interventions {
            if let Action::SetBehaviour(_, behaviour) = &mut done.action {
                HONEST_BEHAVIOUR.clone_into(behaviour);
            }
        }
        let honest = Run::replay(scenario)?;

        // A process can also be Byzantine by a parameter, and then it is so in both runs.
        let states = honest.engine().configuration();
        if byzantine.iter().any(|p| states.state_of(p).behaviour().is_some()) {
            return None;
        }

        let is_same = |step| sends(replay, step).eq(sends(&honest, step));
        (0..=self.now.step()).all(is_same).then_some(byzantine)
    }

    /// Says which replicas a forgery has left behind.
    pub(super) fn left_behind(&self) -> Option<String> {
        if !matches!(self.analysis.action(), Some(Action::Forge(..))) {
            return None;
        }

        let totality = self.now.state.monitor(TOTALITY)?;
        let verdict = totality.verdict(self.now.engine(), self.language);
        (verdict.status != VerdictStatus::Holds).then_some(verdict.why)
    }

    /// Describes the first step in which a Byzantine process sent conflicting values, from the
    /// action on, or from the sending of the message that the action forged.
    pub(super) fn equivocation(&self) -> Option<String> {
        self.equivocation_since(self.analysis.start.step(), true)
    }

    /// Describes an equivocation before the action, unless the outcome has a later one to tell.
    pub fn earlier_equivocation(&self) -> Option<String> {
        // The picture has moved on, and may no longer show the values.
        let lie = self.equivocation_since(0, false).filter(|_| self.equivocation().is_none())?;
        Some(match self.now.violated().is_empty() && self.lone_correct_replica().is_none() {
            true => {
                say!(self.language, "Earlier, {lie} The lie failed.", "此前，{lie}欺骗没有得逞。")
            }
            false => say!(self.language, "Earlier, {lie}", "此前，{lie}"),
        })
    }

    fn equivocation_since(&self, start: u32, names_values: bool) -> Option<String> {
        let byzantine = self.now.processes(|state| state.behaviour().is_some());
        let replay = (!byzantine.is_empty()).then(|| self.replay())??;
        let (protocol, log) = (self.now.protocol(), replay.log());
        let is_server =
            |p: ProcessId| self.now.goal.quorum.is_none_or(|quorum| quorum.servers.contains(p));
        let names = replay.drawn_value_names(self.language);

        let forgeries = forgeries(replay);
        let since = match (self.analysis.action(), forgeries.last()) {
            (Some(Action::Forge(..)), Some(last)) => last.sent,
            _ => start,
        };
        let steps =
            (since..=self.now.step()).flat_map(|at| log.reactions(at).map(move |step| (at, step)));

        steps.filter(|(_, step)| byzantine.contains(step.process)).find_map(|(at, step)| {
            let (_, first) = step.sent.first()?;
            let (kind, value) = (protocol.kind(first).0, protocol.proposed_value(first)?);
            let (mut told, mut told_both) = (BTreeMap::new(), ProcessSet::default());
            for (to, message) in &step.sent {
                let sent = protocol.proposed_value(message);
                let is_version = protocol.kind(message).0 == kind && is_server(*to);
                if is_version && *told.entry(*to).or_insert(sent) != sent {
                    told_both.insert(*to);
                }
            }
            // An accomplice gets both versions, and belongs to neither side.
            told.retain(|to, _| !told_both.contains(*to));
            for forgery in &forgeries {
                let is_same_send = (forgery.sent, forgery.from) == (at, step.process);
                if is_same_send && protocol.kind(forgery.message).0 == kind {
                    told.insert(forgery.to, protocol.proposed_value(forgery.message));
                }
            }

            let receivers = |of: Option<Value>| -> ProcessSet {
                told.iter().filter(|(_, sent)| **sent == of).map(|(to, _)| *to).collect()
            };
            let other = told.values().copied().find(|sent| *sent != Some(value))?;
            let same = Some(receivers(Some(value))).filter(|group| !group.is_empty())?;
            let (p, some, others) = (step.process, self.names(same), self.names(receivers(other)));
            let name = |Value(value)| {
                let number = replay.names().number(value);
                names.get(number as usize).filter(|name| **name != number.to_string()).map(verbatim)
            };
            Some(match name(value).zip(other.and_then(name)).filter(|_| names_values) {
                Some((one, another)) => say!(
                    self.language,
                    "{p} sent {one} to {some}, but {another} to {others}.",
                    "{p} 发给 {some} 的是 {one}，发给 {others} 的却是 {another}。"
                ),
                None => say!(
                    self.language,
                    "{p} told {some} one thing, and {others} another.",
                    "{p} 对 {some} 说一套，对 {others} 说另一套。"
                ),
            })
        })
    }
}
