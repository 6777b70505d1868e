//! Rollouts: lightweight runs without time, message ids or event log, mutated in place to try moves
//! quickly.
//!
//! Random runs seldom repeat a step, so a rollout runs the processes directly and caches nothing.

pub(crate) mod replayer;

use crate::explore::FaultCounts;
use crate::explore::environment::Environment;
use crate::explore::moves::{LinkMessage, Move, MoveKind};
use bivalent_engine::check::Monitor;
use bivalent_engine::run::{Protocol, RunState};
use bivalent_engine::sim::{
    Digest, Effect, LocalEvent, Process, ProcessId, ProcessSet, ProcessState, ProcessStatus,
};
use bivalent_portfolio::tuning::MAX_REQUESTS_PER_PROCESS;
use std::hash::Hash;
use std::rc::Rc;

/// A message counts as large if hashing it consumes more machine words than this.
const LARGE_MESSAGE_WORDS: u64 = 1_000;
/// The cost of a large message: each this many words beyond `LARGE_MESSAGE_WORDS` count as one
/// search step.
const WORDS_PER_STEP: u64 = 50;

pub type SharedMessage<P> = Rc<LinkMessage<<P as Process>::Message>>;

/// A simulated run without time or event log, in which a search tries moves. Clones share unchanged
/// process states.
#[derive(Clone)]
pub struct Rollout<'a, P: Process> {
    pub environment: &'a Environment,
    process_states: Vec<Rc<ProcessState<P>>>,
    monitors: Vec<Box<dyn Monitor<P>>>,
    /// The number of client requests that each process has handled.
    request_counts: Vec<u8>,
    /// The messages in transit, oldest first.
    pub in_transit: Vec<SharedMessage<P>>,
    /// The number of faults of each kind that the search may still inject.
    pub remaining_budget: FaultCounts,
    pub trace: Vec<Move<P>>,
    /// True once a property monitor has reported what the search looks for, such as a violation.
    pub reached_target: bool,
    /// True once a timing assumption on which safety depends was broken. Later violations do not
    /// count.
    pub is_untimely: bool,
}

impl<'a, P: Process> Rollout<'a, P> {
    pub fn from_run<Q: Protocol<Process = P>>(
        run: &RunState<Q>,
        environment: &'a Environment,
        remaining_budget: FaultCounts,
    ) -> Self {
        let configuration = run.engine().configuration();
        let mail = LinkMessage::in_transit(run.engine()).into_iter();
        let connected = mail.filter(|it| environment.is_connected(it.from, it.to));
        let states = configuration.process_ids().map(|p| configuration.state_of(p).clone());
        let clocks = run.monitors().iter().filter(|it| it.violates_timing() == Some(false));
        Self {
            environment,
            process_states: states.map(Rc::new).collect(),
            monitors: environment.target.monitors(run).into_iter().chain(clocks.cloned()).collect(),
            request_counts: vec![0; configuration.process_count() as usize],
            in_transit: connected.map(Rc::new).collect(),
            remaining_budget,
            trace: Vec::new(),
            reached_target: false,
            is_untimely: false,
        }
    }

    pub fn process_state(&self, p: ProcessId) -> &ProcessState<P> {
        &self.process_states[p.0 as usize]
    }

    /// True if the process can handle a message, a timer or a request.
    pub fn is_ready(&self, p: ProcessId) -> bool {
        self.process_state(p).status == ProcessStatus::Up
            && self.process_state(p).choices.is_empty()
    }

    /// True if `p` may commit a Byzantine fault now. No second process becomes Byzantine.
    pub fn may_be_byzantine(&self, p: ProcessId) -> bool {
        let is_byzantine = |q| self.process_state(q).byzantine.is_some();
        self.remaining_budget.byzantine > 0
            && self.environment.may_be_byzantine.contains(p)
            && self.is_ready(p)
            && (is_byzantine(p) || !self.environment.processes().iter().any(is_byzantine))
    }

    pub fn accepts_requests(&self, p: ProcessId) -> bool {
        self.request_counts[p.0 as usize] < MAX_REQUESTS_PER_PROCESS
    }

    /// Returns the fault budget that a move consumes.
    pub fn fault_cost(&self, p: ProcessId, move_kind: &MoveKind<P>) -> FaultCounts {
        match *move_kind {
            MoveKind::Fire(timer)
                if !P::is_routine_timer(timer)
                    && !self.process_state(p).process.needs_timeout(timer) =>
            {
                FaultCounts { timeouts: 1, ..FaultCounts::NONE }
            }
            MoveKind::Receive { is_duplicate: true, .. } => {
                FaultCounts { duplicates: 1, ..FaultCounts::NONE }
            }
            MoveKind::Reboot => FaultCounts { crashes: 1, ..FaultCounts::NONE },
            MoveKind::BecomeByzantine(_) | MoveKind::Forge(_) => {
                FaultCounts { byzantine: 1, ..FaultCounts::NONE }
            }
            _ => FaultCounts::NONE,
        }
    }

    /// Returns the state and the effects that an event at `p` would produce, without applying it.
    pub fn preview(
        &self,
        p: ProcessId,
        stimulus: &LocalEvent<P>,
    ) -> (ProcessState<P>, Vec<Effect<P>>) {
        let mut slot = self.process_state(p).clone();
        let effects = self.environment.step(p, &mut slot, stimulus);
        (slot, effects)
    }

    /// True if process `p` would not simply ignore the event.
    pub fn reacts_to(&self, p: ProcessId, stimulus: &LocalEvent<P>) -> bool {
        let (slot, effects) = self.preview(p, stimulus);
        match effects.iter().any(|effect| matches!(effect, Effect::Ignored(_))) {
            true => effects.iter().any(|it| matches!(it, Effect::Send { .. } | Effect::Output(_))),
            false => !effects.is_empty() || slot != *self.process_state(p),
        }
    }

    /// Returns the message that must be delivered next for `envelope` to arrive: the oldest on its
    /// network link if links are FIFO, otherwise `envelope` itself. `None` if it is not in transit.
    pub fn next_on_link(&self, envelope: &SharedMessage<P>) -> Option<SharedMessage<P>> {
        let before = &self.in_transit[..self.index_of(envelope)?];
        let is_on_link = |it: &&SharedMessage<P>| (it.from, it.to) == (envelope.from, envelope.to);
        let first = self.environment.fifo.then(|| before.iter().find(is_on_link)).flatten();
        Some(Rc::clone(first.unwrap_or(envelope)))
    }

    /// Returns the messages ahead of `envelope` on its FIFO network link. Delivering `envelope` now
    /// drops them.
    pub fn messages_ahead_of(&self, envelope: &SharedMessage<P>) -> Vec<SharedMessage<P>> {
        let end =
            self.environment.fifo.then(|| self.index_of(envelope)).flatten().unwrap_or_default();
        let is_on_link = |it: &&SharedMessage<P>| (it.from, it.to) == (envelope.from, envelope.to);
        self.in_transit[..end].iter().filter(is_on_link).cloned().collect()
    }

    fn index_of(&self, envelope: &SharedMessage<P>) -> Option<usize> {
        self.in_transit.iter().rposition(|it| Rc::ptr_eq(it, envelope))
    }

    /// Applies a move, which must be enabled and within the fault budget, and returns its effects.
    /// With `crash_near`, the process crashes inside the step if that makes a difference, after the
    /// closest possible number of effects.
    pub fn apply(
        &mut self,
        p: ProcessId,
        move_kind: MoveKind<P>,
        crash_near: Option<u32>,
    ) -> Vec<Effect<P>> {
        let left = self.remaining_budget.checked_sub(self.fault_cost(p, &move_kind));
        self.remaining_budget = left.expect("it is within the budget");
        if let MoveKind::Receive { envelope, is_duplicate } = &move_kind {
            let dropped = self.messages_ahead_of(envelope);
            for gone in dropped.iter().chain((!is_duplicate).then_some(envelope)) {
                self.in_transit.remove(self.index_of(gone).expect("it is in transit"));
            }
        }
        self.request_counts[p.0 as usize] +=
            u8::from(matches!(move_kind, MoveKind::ClientRequest(_)));
        let may_crash = self.remaining_budget.crashes > 0 && self.environment.can_crash(p);
        let crash = crash_near
            .filter(|_| may_crash)
            .map(|wanted| (wanted, Rc::clone(&self.process_states[p.0 as usize])));
        let mut effects = self.react(p, &move_kind);
        let crashed_after = crash.and_then(|(wanted, mut before)| {
            if matches!(move_kind, MoveKind::Reboot | MoveKind::Recover) {
                before = Rc::new(self.environment.before_restart(p, &before));
            }
            let after = &self.process_state(p).process;
            let points = self.environment.crash_points(p, (&before.stable, after), &effects);
            let count = points.into_iter().min_by_key(|count| count.abs_diff(wanted))?;
            effects.truncate(count as usize);

            let fired = if let MoveKind::Fire(timer) = move_kind { Some(timer) } else { None };
            let states = (&*before, self.process_state(p));
            let state = self.environment.crash_during(p, states, fired, &effects);
            self.process_states[p.0 as usize] = Rc::new(state);
            self.remaining_budget.crashes -= 1;
            Some(count)
        });
        for effect in &effects {
            if let Effect::Send { to, message, .. } = effect
                && self.environment.is_connected(p, *to)
            {
                let envelope = LinkMessage { from: p, to: *to, message: message.clone() };
                self.in_transit.push(Rc::new(envelope));
            }
        }
        let is_byzantine = matches!(move_kind, MoveKind::BecomeByzantine(_) | MoveKind::Forge(_));
        self.update_monitors(p, &effects, is_byzantine);
        self.trace.push(Move { process: p, kind: move_kind, crashed_after });
        effects
    }

    fn react(&mut self, p: ProcessId, move_kind: &MoveKind<P>) -> Vec<Effect<P>> {
        let slot = Rc::make_mut(&mut self.process_states[p.0 as usize]);
        let stimulus = match move_kind {
            MoveKind::Receive { envelope, .. } => {
                LocalEvent::Receive(envelope.from, envelope.message.clone())
            }
            MoveKind::Fire(timer) => LocalEvent::Fire(*timer),
            MoveKind::Choose(option) => LocalEvent::Choose(*option),
            MoveKind::ClientRequest(request) => LocalEvent::Request(request.1.clone()),
            MoveKind::BecomeByzantine(behaviour) => LocalEvent::BecomeByzantine(*behaviour),
            MoveKind::Forge(_) if slot.behaviour().is_none() => LocalEvent::BecomeByzantine(0),
            MoveKind::Reboot => return self.environment.reboot(p, slot),
            MoveKind::Recover => return self.environment.recover(p, slot),
            MoveKind::Resume => {
                slot.status = ProcessStatus::Up;
                return Vec::new();
            }
            MoveKind::Forge(_) => return Vec::new(),
        };
        self.environment.step(p, slot, &stimulus)
    }

    fn update_monitors(&mut self, p: ProcessId, effects: &[Effect<P>], is_byzantine: bool) {
        let state = self.process_states[p.0 as usize].local_state();
        for monitor in &mut self.monitors {
            for effect in effects {
                if let Effect::Output(output) = effect {
                    monitor.on_output(0, p, output);
                }
            }
            if is_byzantine {
                monitor.on_byzantine(0, p);
            }
            monitor.on_state(0, p, state);
            self.reached_target |=
                self.environment.target.is_reached(monitor.as_ref()) == Some(true);
            self.is_untimely |= monitor.violates_timing() == Some(true);
        }
        self.reached_target &= !self.is_untimely;
    }

    /// Returns the message with one field forged, or `None` if that is impossible or changes
    /// nothing.
    pub fn forged_message(
        &self,
        byzantine: ProcessId,
        original: &P::Message,
        (field, value): (&str, u32),
    ) -> Option<P::Message> {
        let sender = &self.process_state(byzantine).process;
        let forged = sender.forge(self.environment.context(byzantine), original, field, value);
        forged.ok().filter(|forged| forged != original)
    }

    /// For each receiver in `to`, replaces the latest copy of `original` in transit from the
    /// Byzantine process with `forged`. Returns the new messages.
    pub fn forge(
        &mut self,
        (byzantine, mut to): (ProcessId, ProcessSet),
        original: &P::Message,
        forged: &P::Message,
    ) -> Vec<SharedMessage<P>> {
        let mut all = Vec::new();
        for envelope in self.in_transit.iter_mut().rev() {
            if envelope.from == byzantine
                && to.contains(envelope.to)
                && envelope.message == *original
            {
                to = to.without(ProcessSet::from_iter([envelope.to]));
                *envelope = Rc::new(LinkMessage { message: forged.clone(), ..**envelope });
                all.push(Rc::clone(envelope));
            }
        }
        all
    }
}

/// Returns the extra cost of a move, in steps, for the time and memory that sending a large message
/// takes.
pub fn large_message_cost<P: Process>(effects: &[Effect<P>]) -> u64 {
    let mut digest = Digest::default();
    if let Some(Effect::Send { message, .. }) =
        effects.iter().find(|it| matches!(it, Effect::Send { .. }))
    {
        message.hash(&mut digest);
    }
    digest.word_count().saturating_sub(LARGE_MESSAGE_WORDS) / WORDS_PER_STEP
}
