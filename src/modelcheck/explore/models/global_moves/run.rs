//! Episodes in a [`System`]. Each move is one that the exhaustive search could take.

use super::path::Path;
use super::state::{Cost, InTransit, Interruption, Move, MoveKind};
use super::system::System;
use crate::explore::FaultCounts;
use crate::explore::cache::Event;
use crate::explore::environment::Environment;
use crate::explore::episodes::run::{
    Action, ActionKind, Draw, MAX_TRIES, Observed, Run, RunStatus, Step,
};
use crate::explore::shape::ValueShape;
use bivalent_engine::run::Protocol;
use bivalent_engine::sim::{Process, ProcessId, ProcessSet, ProcessStatus};
use std::cell::RefCell;
use std::rc::Rc;

/// A run of a system. All runs of a search share its cache.
#[derive(Clone)]
pub struct GlobalRun<'a, P: Protocol> {
    pub system: &'a RefCell<System<P>>,
    pub environment: &'a Environment,
    /// The memory limit of the cache.
    pub max_bytes: u64,
    pub path: Rc<Path>,
}

impl<P: Protocol> GlobalRun<'_, P> {
    fn moves_of(&self, processes: ProcessSet) -> Vec<Move> {
        let mut moves = Vec::new();
        if !processes.is_empty() {
            self.system.borrow().list_moves_of(&self.path.state, processes, &mut moves);
        }
        moves
    }

    /// Returns the chance of a crash while sending. It is high for a process that has heard from a
    /// crashing one, because it may be the only one that has.
    fn interruption_percent(&self, one: Move, draw: &Draw) -> u16 {
        let is_last_message = |it: Move| {
            it.process == one.process
                && matches!(it.kind, MoveKind::Deliver { message, .. } if message.is_interrupted)
        };
        let has_heard = self.path.state.usage.crashes > 0
            && [one].into_iter().chain(self.path.recent_moves()).any(is_last_message);
        if has_heard { 50 } else { draw.swarm.interruption }
    }

    /// Returns a random variant of a listed move, with a forgery or a crash.
    fn with_faults(&self, mut one: Move, draw: &mut Draw) -> Move {
        let (system, state) = (self.system.borrow(), &self.path.state);
        if let MoveKind::Deliver { message, forgery, .. } = &mut one.kind
            && system.is_forgeable(state, *message)
        {
            let value = draw.swarm.value_told_to(one.process);
            let all = (0..).zip(system.cache.forgeries(message.id));
            let fitting =
                all.filter(|(_, it)| value.is_none_or(|v| it.changes.iter().all(|c| c.1 == v)));
            let indices: Vec<u8> = fitting.map(|(index, _)| index).collect();
            let is_forged = value.is_some() || draw.percent(2 * draw.swarm.forgery);
            *forgery = (is_forged && !indices.is_empty()).then(|| *draw.rng.pick(&indices));
        }
        let points = system.crash_point_count(state, one);
        if system.may_interrupt(state, one) && draw.percent(self.interruption_percent(one, draw)) {
            one.crash = Some(Interruption::WhileSending);
        } else if points > 0 && draw.percent(draw.swarm.interruption) {
            one.crash = Some(Interruption::AtPoint(draw.rng.below(points.into()) as u16));
        }
        one
    }
}

impl<P: Protocol> Run for GlobalRun<'_, P> {
    type Message = InTransit;
    type Move = Move;

    const HAS_GLOBAL_MOVES: bool = true;

    fn environment(&self) -> &Environment {
        self.environment
    }

    fn is_client(&self, p: ProcessId) -> bool {
        let local = self.path.state.locals[p.0 as usize];
        self.system.borrow().cache.process_state(local).process.is_client()
    }

    fn is_ready(&self, p: ProcessId) -> bool {
        let system = self.system.borrow();
        let local = system.local(&self.path.state, p);
        local.status == ProcessStatus::Up && local.choice.is_none()
    }

    fn move_count(&self) -> usize {
        self.path.len
    }

    fn has_moved(&self, p: ProcessId) -> bool {
        self.path.recent_moves().any(|it| it.process == p && it.kind != MoveKind::BecomeByzantine)
    }

    fn remaining_budget(&self) -> FaultCounts {
        let (budget, usage) = (self.system.borrow().rules().budget, self.path.state.usage);
        FaultCounts {
            crashes: budget.crashes - usage.crashes,
            timeouts: budget.timeouts - usage.timeouts,
            duplicates: budget.duplicates - usage.duplicates,
            byzantine: budget.byzantine - usage.byzantine,
        }
    }

    fn status(&self) -> RunStatus {
        if self.path.ending.is_some() {
            RunStatus::Found
        } else if self.environment.is_out_of_operations()
            || self.system.borrow().cache.bytes() > self.max_bytes
        {
            RunStatus::OutOfResources
        } else {
            RunStatus::Open
        }
    }

    fn in_transit(&self) -> &[InTransit] {
        &self.path.state.messages
    }

    fn link(&self, message: &InTransit) -> (ProcessId, ProcessId) {
        self.system.borrow().link(*message)
    }

    fn shape(&self, message: &InTransit) -> ValueShape {
        ValueShape::from_value(self.system.borrow().cache.content(message.id))
    }

    fn is_same(a: &InTransit, b: &InTransit) -> bool {
        a.id == b.id
    }

    fn causes_progress(&self, message: &InTransit) -> bool {
        let local = self.path.state.locals[self.link(message).1.0 as usize];
        let cache = &mut self.system.borrow_mut().cache;
        let step = cache.step_process(local, Event::Receive(message.id));
        cache.step(step).is_more_than_reply()
    }

    fn urgent_move(&self, p: ProcessId, draw: &mut Draw) -> Option<Move> {
        let (system, state) = (self.system.borrow(), &self.path.state);
        let mut moves = self.moves_of(system.urgent_processes(state));
        moves.retain(|it| matches!(it.kind, MoveKind::Choose(_) | MoveKind::Fire(_)));
        if !moves.is_empty() {
            return Some(*draw.rng.pick(&moves));
        }
        let local = system.local(state, p);
        if !local.status.is_down() || local.is_stopped || !draw.percent(draw.swarm.recovery) {
            return None;
        }
        drop(system);
        let mut moves = self.moves_of(ProcessSet::from_iter([p])).into_iter();
        moves.find(|it| it.kind == MoveKind::Recover && self.is_useful(it))
    }

    fn delivery(&self, wanted: &InTransit, draw: &mut Draw) -> Option<Move> {
        let wanted = self.in_transit().iter().find(|it| it.id == wanted.id)?;
        let (system, link) = (self.system.borrow(), self.link(wanted));
        if system.is_optional(&self.path.state, *wanted) && draw.swarm.withholds(wanted.id) {
            return None;
        }
        let keeps_order = system.rules().fifo;
        drop(system);
        let message = |one: &Move| match one.kind {
            MoveKind::Deliver { message, .. } => Some(message),
            _ => None,
        };
        let mut moves = self.moves_of(ProcessSet::from_iter([link.1]));
        moves.retain(|one| message(one).is_some_and(|it| self.link(&it) == link));
        let direct = moves.iter().copied().find(|one| message(one) == Some(*wanted));
        if !keeps_order || direct.is_some() && draw.percent(draw.swarm.loss) {
            return direct;
        }
        moves.into_iter().find(|one| Some(*one) == direct || self.is_useful(one))
    }

    fn actions(&self, p: ProcessId, _: &mut Draw) -> Vec<Action<Move>> {
        let action = |one: Move| {
            let kind = match one.kind {
                MoveKind::Fire(timer) => ActionKind::Timer(timer.into()),
                MoveKind::Request(request) | MoveKind::Press(request) => {
                    ActionKind::Request(request.into())
                }
                MoveKind::Recover | MoveKind::Resume => ActionKind::Continue,
                MoveKind::Crash => ActionKind::Crash,
                MoveKind::BecomeByzantine => ActionKind::Byzantine,
                MoveKind::Deliver { .. } | MoveKind::Invent(_) | MoveKind::Choose(_) => {
                    return None;
                }
            };
            let cost = FaultCounts {
                crashes: u8::from(kind == ActionKind::Crash),
                timeouts: u8::from(one.cost == Cost::Timeout),
                duplicates: 0,
                byzantine: u8::from(kind == ActionKind::Byzantine),
            };
            Some(Action { kind, cost, one })
        };
        self.moves_of(ProcessSet::from_iter([p])).into_iter().filter_map(action).collect()
    }

    fn is_useful(&self, one: &Move) -> bool {
        self.system.borrow_mut().apply(&self.path.state, *one).is_some()
    }

    /// Makes up a message. Those in transit are forged when they arrive.
    fn forge(
        &mut self,
        _: &mut Vec<InTransit>,
        group: ProcessSet,
        draw: &mut Draw,
    ) -> Option<Move> {
        let mut moves = Vec::new();
        self.system.borrow().list_inventions(&self.path.state, group, &mut moves);
        let mut tries = (0..MAX_TRIES.min(moves.len())).map(|_| *draw.rng.pick(&moves));
        tries.find(|one| self.is_useful(one))
    }

    fn duplicable_messages(&self, p: ProcessId) -> Vec<(usize, InTransit)> {
        let (fifo, mut links) = (self.system.borrow().rules().fifo, ProcessSet::default());
        let moves = (0..self.path.len).rev().zip(self.path.recent_moves());
        // No message stays in transit while time passes.
        let moves = moves.take_while(|(_, it)| !it.waits);
        let received = moves.filter_map(|(nth, one)| match one.kind {
            MoveKind::Deliver { message, is_duplicate, .. } if one.process == p => {
                let is_overtaken = !links.insert(self.link(&message).0) && fifo;
                (!is_duplicate && !is_overtaken).then_some((nth, message))
            }
            _ => None,
        });
        received.collect()
    }

    /// Repeats the run with the duplicate, as far as the model allows.
    fn duplicate(&mut self, nth: usize) {
        let mut moves = self.path.moves();
        if let MoveKind::Deliver { is_duplicate, .. } = &mut moves[nth].kind {
            *is_duplicate = true;
        }
        let system = &mut self.system.borrow_mut();
        self.path = super::replayer::follow(system, self.path.prefix(nth), &moves[nth..]);
    }

    fn step(
        &mut self,
        plain: Move,
        observed: Observed,
        draw: &mut Draw,
    ) -> Option<Step<InTransit>> {
        let faulty = self.with_faults(plain, draw);
        let system = &mut *self.system.borrow_mut();
        let before = self.path.state.locals[plain.process.0 as usize];
        let evaluations = system.cache.evaluations;
        let tries = [faulty, Move { crash: None, ..faulty }, plain];
        self.path = tries.into_iter().find_map(|one| self.path.extend(system, one))?;

        let cache = &system.cache;
        let step = cache.step(self.path.last_step()?);
        let mut statements = Vec::new();
        if observed != Observed::Nothing {
            let [old, new] = [before, step.next].map(|id| &cache.process_state(id).stable);
            if observed == Observed::Storage && old != new {
                statements.push(ValueShape::from_value(new));
            }
            statements.extend(cache.outputs(step).iter().map(ValueShape::from_value));
            statements
                .extend(step.sent.first().map(|id| ValueShape::from_value(cache.content(*id))));
        }
        let (received, timer) = match plain.kind {
            MoveKind::Deliver { message, .. } => (Some(message), None),
            MoveKind::Fire(timer) => (None, Some(timer.into())),
            _ => (None, None),
        };
        Some(Step {
            received,
            timer,
            sent: step.sent.iter().map(|&id| InTransit { id, is_interrupted: false }).collect(),
            statements,
            is_more_than_reply: step.is_more_than_reply(),
            extra_cost: cache.evaluations - evaluations,
        })
    }
}
