//! Episodes in a [`Rollout`], which runs the processes directly.

use super::run::{Action, ActionKind, Draw, MAX_TRIES, Observed, Run, RunStatus, Step};
use crate::explore::FaultCounts;
use crate::explore::environment::Environment;
use crate::explore::forgery::{Forgery, forged_values};
use crate::explore::models::rollout::{Rollout, SharedMessage, large_message_cost};
use crate::explore::moves::{Move, MoveKind};
use crate::explore::requests::ClientRequests;
use crate::explore::shape::ValueShape;
use bivalent_engine::sim::{
    Effect, LocalEvent, Process, ProcessId, ProcessSet, ProcessStatus, digest_of,
};
use std::rc::Rc;

/// A rollout with the requests that clients may make.
#[derive(Clone)]
pub struct DirectRun<'a, P: Process> {
    pub rollout: Rollout<'a, P>,
    pub requests: &'a ClientRequests<P>,
}

impl<P: Process> Run for DirectRun<'_, P> {
    type Message = SharedMessage<P>;
    type Move = Move<P>;

    const HAS_GLOBAL_MOVES: bool = false;

    fn environment(&self) -> &Environment {
        self.rollout.environment
    }

    fn is_client(&self, p: ProcessId) -> bool {
        self.rollout.process_state(p).process.is_client()
    }

    fn is_ready(&self, p: ProcessId) -> bool {
        self.rollout.is_ready(p)
    }

    fn move_count(&self) -> usize {
        self.rollout.trace.len()
    }

    fn has_moved(&self, p: ProcessId) -> bool {
        self.rollout.trace.iter().any(|it| it.process == p)
    }

    fn remaining_budget(&self) -> FaultCounts {
        self.rollout.remaining_budget
    }

    fn status(&self) -> RunStatus {
        if self.rollout.reached_target {
            RunStatus::Found
        } else if self.environment().is_out_of_operations() {
            RunStatus::OutOfResources
        } else if self.rollout.is_untimely {
            RunStatus::Untimely
        } else {
            RunStatus::Open
        }
    }

    fn in_transit(&self) -> &[Self::Message] {
        &self.rollout.in_transit
    }

    fn link(&self, envelope: &Self::Message) -> (ProcessId, ProcessId) {
        (envelope.from, envelope.to)
    }

    fn shape(&self, envelope: &Self::Message) -> ValueShape {
        ValueShape::from_value(&envelope.message)
    }

    fn is_same(a: &Self::Message, b: &Self::Message) -> bool {
        Rc::ptr_eq(a, b)
    }

    fn causes_progress(&self, envelope: &Self::Message) -> bool {
        let event = LocalEvent::Receive(envelope.from, envelope.message.clone());
        is_more_than_reply(&self.rollout.preview(envelope.to, &event).1)
    }

    fn urgent_move(&self, p: ProcessId, draw: &mut Draw) -> Option<Move<P>> {
        let state = self.rollout.process_state(p);
        let options = state.choices.first().filter(|_| state.status == ProcessStatus::Up)?;
        Some(Move::new(p, MoveKind::Choose(draw.rng.below(*options))))
    }

    fn delivery(&self, wanted: &Self::Message, draw: &mut Draw) -> Option<Move<P>> {
        let next = self.rollout.next_on_link(wanted).filter(|_| self.is_ready(wanted.to))?;
        let drops = self.environment().is_lossy_fifo
            && !Rc::ptr_eq(&next, wanted)
            && draw.percent(draw.swarm.loss);
        let envelope = if drops { Rc::clone(wanted) } else { next };
        Some(Move::new(wanted.to, MoveKind::Receive { envelope, is_duplicate: false }))
    }

    /// Returns one action per kind, so that a kind with many variants does not crowd out the others.
    fn actions(&self, p: ProcessId, draw: &mut Draw) -> Vec<Action<Move<P>>> {
        let (rollout, state) = (&self.rollout, self.rollout.process_state(p));
        let action =
            |kind, one| Action { kind, cost: rollout.fault_cost(p, &one), one: Move::new(p, one) };
        match state.status {
            ProcessStatus::Crashed => return vec![action(ActionKind::Continue, MoveKind::Recover)],
            ProcessStatus::Paused => return vec![action(ActionKind::Continue, MoveKind::Resume)],
            _ if !rollout.is_ready(p) => return Vec::new(),
            _ => {}
        }
        let fire =
            |timer| action(ActionKind::Timer(digest_of(&timer) as u64), MoveKind::Fire(timer));
        let mut all: Vec<_> = state.timers.iter().map(|it| fire(it.timer)).collect();
        if rollout.environment.can_reboot(p) {
            all.push(action(ActionKind::Crash, MoveKind::Reboot));
        }
        if state.byzantine.is_none() && rollout.may_be_byzantine(p) {
            // Behaviour 0 only has its messages forged.
            let behaviour = draw.rng.below(rollout.environment.behaviour_count.into()) as u8;
            if behaviour > 0 && state.process.supports_behaviour(behaviour) {
                all.push(action(ActionKind::Byzantine, MoveKind::BecomeByzantine(behaviour)));
            }
        }
        if rollout.accepts_requests(p) {
            for (kind, forms) in (0..).zip(self.requests.for_process(p)) {
                let request = MoveKind::ClientRequest(draw.rng.pick(forms).clone());
                all.push(action(ActionKind::Request(kind), request));
            }
        }
        all
    }

    fn is_useful(&self, one: &Move<P>) -> bool {
        let MoveKind::ClientRequest(request) = &one.kind else { return true };
        self.rollout.reacts_to(one.process, &LocalEvent::Request(request.1.clone()))
    }

    /// Forges a message of the wave so that its receiver reacts to it, either for that receiver or
    /// for all receivers of the same message.
    fn forge(
        &mut self,
        wave: &mut Vec<Self::Message>,
        group: ProcessSet,
        Draw { rng, .. }: &mut Draw,
    ) -> Option<Move<P>> {
        let rollout = &mut self.rollout;
        if rollout.remaining_budget.byzantine == 0 {
            return None;
        }
        let envelope = (0..MAX_TRIES).map(|_| rng.pick(wave)).find(|it| {
            group.contains(it.to) && rollout.is_ready(it.to) && rollout.may_be_byzantine(it.from)
        })?;
        let (byzantine, original) = (envelope.from, envelope.message.clone());
        let mut values: Vec<_> =
            P::forgeable_fields(byzantine, &original).iter().flat_map(forged_values).collect();
        rng.shuffle(&mut values);
        // A forgery is most often accepted if its value is plausible: 0 (nothing yet) or 1 (the
        // first).
        if rng.chance(600) {
            values.retain(|(_, value)| *value <= 1);
        }
        let forge = |(field, value): (&'static str, u32)| {
            let forged = rollout.forged_message(byzantine, &original, (field, value))?;
            let has_effect =
                rollout.reacts_to(envelope.to, &LocalEvent::Receive(byzantine, forged.clone()));
            has_effect.then_some((field, value, forged))
        };
        let (field, value, forged) = values.into_iter().take(MAX_TRIES).find_map(forge)?;
        let to = match rng.chance(600) {
            true => rollout.environment.processes(),
            false => ProcessSet::from_iter([envelope.to]),
        };
        let envelopes = rollout.forge((byzantine, to), &original, &forged);
        let to = envelopes.iter().map(|it| it.to).collect();
        wave.extend(envelopes);
        Some(Move::new(byzantine, MoveKind::Forge(Rc::new(Forgery { original, field, value, to }))))
    }

    fn duplicable_messages(&self, p: ProcessId) -> Vec<(usize, Self::Message)> {
        let mut links = ProcessSet::default();
        let moves = self.rollout.trace.iter().enumerate().rev();
        let received = moves.filter_map(|(nth, one)| match &one.kind {
            MoveKind::Receive { envelope, is_duplicate } if envelope.to == p => {
                let is_overtaken = !links.insert(envelope.from) && self.environment().fifo;
                (!is_duplicate && !is_overtaken).then(|| (nth, Rc::clone(envelope)))
            }
            _ => None,
        });
        received.collect()
    }

    fn duplicate(&mut self, nth: usize) {
        let rollout = &mut self.rollout;
        if let MoveKind::Receive { envelope, is_duplicate } = &mut rollout.trace[nth].kind {
            *is_duplicate = true;
            rollout.remaining_budget.duplicates -= 1;
            rollout.in_transit.insert(0, Rc::clone(envelope));
        }
    }

    fn step(
        &mut self,
        one: Move<P>,
        observed: Observed,
        draw: &mut Draw,
    ) -> Option<Step<Self::Message>> {
        let rollout = &mut self.rollout;
        let (received, timer) = match &one.kind {
            MoveKind::Receive { envelope, .. } => (Some(Rc::clone(envelope)), None),
            MoveKind::Fire(timer) => (None, Some(digest_of(timer) as u64)),
            _ => (None, None),
        };
        let may_crash =
            (received.is_some() || timer.is_some()) && draw.percent(draw.swarm.interruption);
        let removed = received.as_ref().map_or(0, |it| 1 + rollout.messages_ahead_of(it).len());
        let before = rollout.in_transit.len() - removed;
        let mut effects = rollout.apply(one.process, one.kind, may_crash.then_some(u32::MAX));
        // Most bugs need the process back. The exhaustive search also lets it stay down.
        if may_crash
            && !rollout.reached_target
            && rollout.process_state(one.process).status == ProcessStatus::Crashed
        {
            effects.extend(rollout.apply(one.process, MoveKind::Recover, None));
        }
        Some(Step {
            received,
            timer,
            sent: rollout.in_transit[before..].to_vec(),
            statements: statements(&effects, observed),
            is_more_than_reply: is_more_than_reply(&effects),
            extra_cost: large_message_cost(&effects),
        })
    }
}

fn statements<P: Process>(effects: &[Effect<P>], observed: Observed) -> Vec<ValueShape> {
    if observed == Observed::Nothing {
        return Vec::new();
    }
    let outputs = effects.iter().filter_map(|effect| match effect {
        Effect::Output(output) => Some(ValueShape::from_value(output)),
        Effect::Persist(stable) if observed == Observed::Storage => {
            Some(ValueShape::from_value(stable))
        }
        _ => None,
    });
    let sent = effects.iter().find_map(|effect| match effect {
        Effect::Send { message, .. } => Some(ValueShape::from_value(message)),
        _ => None,
    });
    outputs.chain(sent).collect()
}

fn is_more_than_reply<P: Process>(effects: &[Effect<P>]) -> bool {
    effects.iter().any(|effect| matches!(effect, Effect::Output(_)))
        || effects.iter().filter(|effect| matches!(effect, Effect::Send { .. })).count() > 1
}
