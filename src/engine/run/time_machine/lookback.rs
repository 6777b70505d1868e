//! Recovers the states before and after a logged step, without moving the run.

use super::TimeMachine;
use super::observers::MonitorObserver;
use super::plan::take_step;
use crate::run::explanation::Transition;
use crate::run::protocol::Protocol;
use crate::run::step::Step;
use crate::sim::{Engine, Process};
use bivalent_wire::words::Language;

/// The number of transitions that are kept. A view and a list of events each read on from one.
const KEPT_TRANSITIONS: usize = 2;

/// The states around one step.
pub(super) struct KeptTransition<P: Process> {
    /// The step's process before it.
    before: P,
    after: Engine<P>,
}

impl<P: Protocol> TimeMachine<P> {
    /// Shows `read` a logged reaction with the states around it. Reading steps in ascending order
    /// replays each of them once.
    pub(in crate::run) fn around_step<T>(
        &self,
        reaction: &Step<'_, P::Process>,
        language: Language,
        read: impl FnOnce(&Transition<'_, P::Process>) -> T,
    ) -> T {
        let (step, p) = (reaction.number, reaction.process);
        let transition = match self.take_transition_up_to(step) {
            Some(known) if known.after.step_count() == step => known,
            earlier => {
                let mut engine = match earlier {
                    Some(earlier) => earlier.after,
                    None => self.nearest_state(step - 1).engine.clone(),
                };
                self.replay_to(&mut engine, step - 1);
                let before = engine.configuration().state_of(p).process.clone();
                self.replay_to(&mut engine, step);
                KeptTransition { before, after: engine }
            }
        };
        let result =
            read(&Transition::new(reaction, &transition.before, &transition.after, language));

        let mut kept = self.transitions.borrow_mut();
        kept.insert(0, transition);
        kept.truncate(KEPT_TRANSITIONS);
        result
    }

    /// Removes and returns the latest kept transition up to `step`, unless another state is nearer.
    fn take_transition_up_to(&self, step: u32) -> Option<KeptTransition<P::Process>> {
        let useful = self.nearest_state(step - 1).engine.step_count()..=step;
        let mut kept = self.transitions.borrow_mut();
        let steps = kept.iter().map(|it| it.after.step_count()).enumerate();
        let (index, _) = steps.filter(|(_, at)| useful.contains(at)).max_by_key(|(_, at)| *at)?;
        Some(kept.remove(index))
    }

    /// Advances a copy of the run's engine to a logged step.
    pub(super) fn replay_to(&self, engine: &mut Engine<P::Process>, step: u32) {
        for step in engine.step_count() + 1..=step {
            let next_number = self.events.index.first_effect(step);
            let mut observer = MonitorObserver { monitors: &mut [], step, next_number };
            take_step(engine, &self.plan, &mut observer);
        }
    }
}
