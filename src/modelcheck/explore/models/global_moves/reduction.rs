//! Bisimulation reduction of a [`System`].
//!
//! Local states are merged only if no sequence of events tells them apart by their messages, timers or
//! properties. A reduced trace is therefore a trace of the real processes, and its loops repeat there.
//! A *dead* message, to which its receiver will never react, arrives as soon as it can.

use super::state::{InTransit, Move, MoveKind, State};
use super::system::System;
use crate::explore::cache::{Event, Step};
use crate::explore::id_map::{IdMap, KeyedList};
use bivalent_engine::run::Protocol;
use bivalent_engine::sim::{ProcessStatus, digest_of};
use bivalent_statespace::{FaultCounts, Id, Model, StepOutcome, TransitionTables};

/// The approximate size of a step in the tables, in bytes.
const BYTES_PER_STEP: u64 = 100;

/// The result of [`System::reduce`].
pub struct DeadMessages {
    tables: TransitionTables,
    /// The approximate memory use, identical on every platform.
    pub bytes: u64,
}

/// The steps that each process can take in any global state.
struct LocalSteps<'a, P: Protocol> {
    system: &'a mut System<P>,
    /// For each local state, a hash of everything that moves and monitors read of it.
    appearances: Vec<u64>,
    /// The hashes of all that steps do besides changing hidden state; 0 if they do nothing else.
    labels: KeyedList<u64>,
    bytes: u64,
    max_bytes: u64,
}

impl<P: Protocol> System<P> {
    /// Merges the equivalent local states of a system that has taken no step. Returns `None` if
    /// that takes more than `max_calls` calls of the protocol, or more than `max_bytes`.
    pub fn reduce(&mut self, max_calls: usize, max_bytes: u64) -> Option<DeadMessages> {
        // The assumptions of overlays read the messages in transit, dead or not.
        if !self.cache.assumptions.is_empty() || self.rules().has_timer_roles() {
            return None;
        }
        // The messages so far are those in transit, their forgeries, and those that can be made up.
        let start = (self.start.locals.clone(), 0, (0..self.cache.message_count()).collect());
        // Any message is tried any number of times, which frees `duplicates` to count button presses.
        let presses = self.start.presses.len() * usize::from(self.max_presses);
        let budget = FaultCounts { duplicates: u8::try_from(presses).ok()?, ..self.rules().budget };
        let (mut tables, labels) = (TransitionTables::default(), KeyedList::default());
        let mut steps =
            LocalSteps { system: self, appearances: Vec::new(), labels, bytes: 0, max_bytes };
        steps.copy_ids(&mut tables);
        let closure = tables.reachable_steps(&mut steps, &start, budget, max_calls)?;
        tables.merge_bisimilar(&mut steps, &closure);

        let (LocalSteps { appearances, bytes, .. }, mut first) = (steps, IdMap::default());
        let representative = |(id, appearance): (Id, u64)| match closure.contains(id) {
            true => first.get_or_insert(digest_of(&(tables.state_hash(id), appearance)) as u64, id),
            false => id,
        };
        self.cache.representatives = (0..).zip(appearances).map(representative).collect();
        Some(DeadMessages { tables, bytes })
    }
}

impl DeadMessages {
    /// Removes the dead messages that can arrive now, and passes their deliveries to `record`.
    pub fn deliver<P: Protocol>(
        &self,
        system: &System<P>,
        state: &mut State,
        mut record: impl FnMut(Move),
    ) {
        // A delivery must not rule out a crash in the first step, or a timer that may be due.
        if !state.has_begun
            || state.deadlines.may_have_due_timer()
            || system
                .locals(state)
                .any(|(_, it)| it.choice.is_some() && it.status == ProcessStatus::Up)
            || system.cache.monitor_set(state.monitors).is_target
        {
            return;
        }
        let mut index = 0;
        while let Some(&message) = state.messages.get(index) {
            let link = system.link(message);
            // Fairness notices the delivery only if no equal message stays behind.
            let is_held = || {
                system.rules().fifo
                    && (index > 0 && system.link(state.messages[index - 1]) == link
                        || state.messages[index + 1..].iter().any(|it| it.id == message.id))
            };
            if self.is_dead(system, state, message) && !is_held() {
                state.messages.remove(index);
                let kind = MoveKind::Deliver { message, forgery: None, is_duplicate: false };
                record(Move::new(link.1, kind));
            } else {
                index += 1;
            }
        }
    }

    fn is_dead<P: Protocol>(&self, system: &System<P>, state: &State, message: InTransit) -> bool {
        let receiver = state.locals[system.link(message).1.0 as usize];
        let is_dead = |id| self.tables.is_dead(receiver, id);
        is_dead(message.id)
            && system.cache.local(receiver).status != ProcessStatus::Paused
            && (!system.is_forgeable(state, message)
                || system.cache.forgeries(message.id).iter().all(|it| is_dead(it.message)))
    }
}

impl<P: Protocol> LocalSteps<'_, P> {
    /// Adds the cache's new local states and messages to the tables, under the same ids.
    fn copy_ids(&mut self, tables: &mut TransitionTables) {
        let cache = &self.system.cache;
        for id in self.appearances.len() as Id..cache.local_count() {
            let (local, state) = (cache.local(id), cache.process_state(id));
            let appearance = (local, state.byzantine.is_some(), cache.monitor_inputs(&[], state));
            self.appearances.push(digest_of(&appearance) as u64);
            tables.add_state(0, local.process.0, false);
        }
        for id in tables.message_count()..cache.message_count() {
            tables.add_message(0, (cache.message(id).from.0, cache.message(id).to.0), 0);
        }
    }

    /// Returns the events that some global state may enable, each with its least cost.
    fn events(&self, id: Id, message: Option<Id>) -> Vec<(Event, FaultCounts)> {
        let (system, free) = (&*self.system, FaultCounts::NONE);
        let (local, rules) = (system.cache.local(id), system.rules());
        let mut all = match (local.status, local.choice, message) {
            (ProcessStatus::Up, None, Some(message)) => {
                return vec![(Event::Receive(message), free)];
            }
            _ if local.is_stopped || message.is_some() => return Vec::new(),
            (ProcessStatus::Up, Some(options), _) => {
                (0..options).map(|it| (Event::Choose(it), free)).collect()
            }
            (ProcessStatus::Up, ..) => {
                let timers = local.timers.iter().map(|it| {
                    let timeouts = u8::from(!it.is_routine && !rules.is_on_time());
                    (Event::Fire(it.id), FaultCounts { timeouts, ..free })
                });
                let press = |id: &Id| (Event::Request(*id), FaultCounts { duplicates: 1, ..free });
                let presses = system.buttons[local.process.0 as usize].iter().map(press);
                Vec::from_iter(timers.chain(presses))
            }
            (ProcessStatus::Paused, ..) => return vec![(Event::Resume, free)],
            _ => return vec![(Event::Recover, free)],
        };
        if local.may_crash && rules.budget.crashes > 0 {
            all.push((Event::Crash, FaultCounts { crashes: 1, ..free }));
        }
        if system.start.locals.contains(&id) && rules.may_be_byzantine.contains(local.process) {
            all.push((Event::BecomeByzantine(0), FaultCounts { byzantine: 1, ..free }));
        }
        all
    }

    fn outcome(
        &mut self,
        before: Id,
        step: Step,
        crashed_after: Option<u32>,
        mut cost: FaultCounts,
    ) -> StepOutcome {
        let Step { next, mut sent, timers_set, has_output, event, observation, is_idle, .. } = step;
        let appearance = self.appearances[next as usize];
        let is_receipt = matches!(event, Event::Receive(_));
        let is_hidden = is_receipt
            && crashed_after.is_none()
            && sent.is_empty()
            && timers_set.is_empty()
            && !has_output
            && appearance == self.appearances[before as usize];
        let label = (event, crashed_after, &sent, timers_set, observation, appearance, is_idle);
        let label = if is_hidden { 0 } else { digest_of(&label) as u64 };
        let cache = &self.system.cache;
        if cache.local(next).is_byzantine {
            let forgeries = sent.clone().into_iter().flat_map(|id| cache.forgeries(id));
            sent.extend(forgeries.map(|it| it.message));
        }
        cost.crashes += u8::from(crashed_after.is_some());
        self.bytes += BYTES_PER_STEP;
        StepOutcome { after: next, sent, cost, transition: self.labels.intern(label, || label) }
    }
}

impl<P: Protocol> Model for LocalSteps<'_, P> {
    fn compute_steps(
        &mut self,
        tables: &mut TransitionTables,
        id: Id,
        message: Option<Id>,
    ) -> Vec<StepOutcome> {
        let mut all = Vec::new();
        for (event, cost) in self.events(id, message) {
            if let Some((step, crashes)) = self.system.cache.take_step(id, event, message.is_some())
            {
                self.copy_ids(tables);
                all.push(self.outcome(id, step, None, cost));
                for (effects, torn) in crashes {
                    all.push(self.outcome(id, torn, Some(effects), cost));
                }
            }
        }
        all
    }

    fn observation(&self, transition: Id) -> u64 {
        self.labels[transition as usize]
    }

    fn is_at_resource_limit(&self) -> bool {
        let cache = &self.system.cache;
        self.bytes + cache.bytes() > self.max_bytes || cache.environment.is_out_of_operations()
    }

    fn step_monitors(&mut self, _: &mut TransitionTables, _: Id, _: Id) -> Id {
        unreachable!("the monitors' inputs are part of the labels")
    }
}
