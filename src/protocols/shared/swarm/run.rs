//! A run under test: executes moves on the ordinary simulator, and checks every step.

use super::{Lemmas, Transition};
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{Guarantee, Protocol, RunState, Scenario, TimeMachine, format_actions};
use bivalent_engine::sim::{
    Action, Configuration, Envelope, FailureModel, MessageId, ObservedEffect, PendingTimer,
    Process, ProcessId, ProcessSet, ProcessState, ProcessStatus, Schedule, TimerId,
};
use bivalent_wire::RoleKind;
use bivalent_wire::words::Language;

pub type MessageOf<L> = <<L as Lemmas>::Process as Process>::Message;
pub type TimerOf<L> = <<L as Lemmas>::Process as Process>::Timer;

/// The way in which a run has failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Failure {
    /// A process sent a message, or restarted, without having on disk what it must remember.
    NotPersisted,
    /// The lemma with this statement does not hold.
    Lemma(&'static str),
    /// The safety property with this name is violated.
    Violated(&'static str),
    /// The liveness property with this name stays pending after the faults have ended.
    Stalled(&'static str),
}

/// A decision of the tester. Unlike an [`Action`], it still makes sense after earlier ones are
/// removed, and it leaves every process running or stopped permanently.
#[derive(Clone)]
pub enum Move<M, T> {
    Deliver(Envelope<M>),
    Duplicate(Envelope<M>),
    /// Sets a field of a Byzantine process's message.
    Forge(Envelope<M>, &'static str, u32),
    Fire(ProcessId, T),
    Choose(ProcessId, u32),
    Request(ProcessId, String),
    Restart(ProcessId),
    Stop(ProcessId),
    TurnByzantine(ProcessId, &'static str),
}

pub type MoveOf<L> = Move<MessageOf<L>, TimerOf<L>>;

pub struct Run<L: Lemmas> {
    /// The settings, without any interventions.
    pub scenario: Scenario,
    pub state: RunState<L::Protocol>,
    pub moves: Vec<MoveOf<L>>,
    /// The interventions, one for each step.
    pub actions: Vec<Action>,
    /// The messages that were sent since the caller last emptied this list.
    pub outbox: Vec<MessageId>,
    /// The numbers of moves and of steps before the recovery, once it has begun.
    pub before_recovery: (usize, usize),
    /// The start of the run, whose log has the effects of step 0.
    start: TimeMachine<L::Protocol>,
    lemmas: L,
    /// True if all timers have fired in the order of their deadlines.
    is_punctual: bool,
}

/// Executing and checking steps.
impl<L: Lemmas> Run<L> {
    pub fn new(scenario: Scenario) -> Self {
        let start =
            TimeMachine::new(L::Protocol::default(), &scenario).expect("it has no requests");
        let all = start.engine().configuration();

        // Linearizability implies sequential consistency, which takes far longer to check.
        let mut monitors = start.state().monitors().to_vec();
        monitors.retain(|monitor| monitor.name() != "sequential");

        Self {
            state: start.state().with_monitors(monitors),
            lemmas: L::new(&all.state_of(ProcessId(0)).process, scenario.processes),
            outbox: all.buffer.iter().map(|(_, envelope)| envelope.id).collect(),
            scenario,
            start,
            moves: Vec::new(),
            actions: Vec::new(),
            before_recovery: (0, 0),
            is_punctual: true,
        }
    }

    /// Checks the step in which all processes have started.
    pub fn start(&mut self) -> Result<(), Failure> {
        let (all, now) = (self.start.engine().configuration(), self.start.engine().now());
        for step in self.start.log().reactions(0) {
            let sent: Vec<_> = step.sent.iter().map(|&(to, it)| (to, it.clone())).collect();
            let outputs: Vec<_> = step.outputs.into_iter().cloned().collect();
            let (me, before) = (step.process, all.state_of(step.process));
            if !sent.is_empty() && before.stable != L::must_remember(&before.process) {
                return Err(Failure::NotPersisted);
            }

            let (sent, outputs) = (&sent, &outputs);
            let step = Transition { me, now, before, all, received: None, sent, outputs };
            self.lemmas.check(&step).map_err(Failure::Lemma)?;
        }
        Ok(())
    }

    /// Makes a move. A message that it names must be in flight.
    pub fn make(&mut self, next: MoveOf<L>) -> Result<(), Failure> {
        self.moves.push(next.clone());
        match next {
            Move::Deliver(it) => self.react(it.to, Action::Deliver(it.id), Some(&it.message)),
            Move::Duplicate(it) => self.inject(Action::Duplicate(it.id)),
            Move::Forge(it, field, value) => self.inject(Action::Forge(it.id, field.into(), value)),
            Move::Fire(p, timer) => self.fire(p, timer),
            Move::Choose(p, option) => self.react(p, Action::Choose(p, option), None),
            Move::Request(p, text) => self.react(p, Action::Input(p, text), None),
            Move::TurnByzantine(p, behaviour) => {
                self.react(p, Action::SetBehaviour(vec![p], behaviour.into()), None)
            }
            Move::Restart(p) => {
                self.inject(Action::Crash(p))?;
                self.react(p, Action::Recover(p, None), None)
            }
            Move::Stop(p) => {
                self.inject(Action::SetFailures(p, FailureModel::Stop))?;
                self.inject(Action::Crash(p))
            }
        }
    }

    /// Drops a message. This is no move, because a replay simply does not deliver the message.
    pub fn drop_message(&mut self, id: MessageId) -> Result<(), Failure> {
        self.inject(Action::Drop(id))
    }

    /// Makes deliveries take no more time, so that every message can arrive before any timeout.
    pub fn stop_clock(&mut self) -> Result<(), Failure> {
        self.inject(Action::SetSchedule(Schedule::Timed))
    }

    /// Lets time pass until a timer's deadline, and fires it. Any earlier timers are then late.
    fn fire(&mut self, process: ProcessId, timer: TimerOf<L>) -> Result<(), Failure> {
        let timers = &self.all().state_of(process).timers;
        let Some(pending) = timers.iter().find(|it| it.timer == timer).copied() else {
            return Ok(());
        };

        let is_earliest = self.timers().all(|(_, other)| other.due >= pending.due);
        self.is_punctual &= is_earliest;

        let id = TimerId { process, nth: pending.nth };
        self.state.advance_to_deadline(id);
        self.react(process, Action::Fire(id), None)
    }

    /// Takes a step in which no process runs a handler.
    fn inject(&mut self, action: Action) -> Result<(), Failure> {
        self.execute(action, &mut |_| {});
        self.check_monitors()
    }

    /// Takes a step in which process `me` runs a handler.
    fn react(
        &mut self,
        me: ProcessId,
        action: Action,
        received: Option<&MessageOf<L>>,
    ) -> Result<(), Failure> {
        let before = self.all().state_of(me).clone();
        let is_restart = matches!(action, Action::Recover(..));

        let (mut sent, mut outputs) = (Vec::new(), Vec::new());
        let mut is_write_late = false;
        self.execute(action, &mut |effect| match *effect {
            ObservedEffect::Sent { to, message, .. } => sent.push((to, message.clone())),
            ObservedEffect::Output(_, output) => outputs.push(output.clone()),
            ObservedEffect::Persisted(..) => is_write_late |= !sent.is_empty(),
            _ => {}
        });

        // If every step writes before it sends, a crash within a step is no worse than a crash
        // after it and some lost messages. The tester therefore crashes only between steps.
        let (all, now) = (self.state.engine().configuration(), self.state.engine().now());
        let ProcessState { process, stable, .. } = all.state_of(me);
        let relies_on_disk = is_restart || !sent.is_empty();
        if is_write_late || relies_on_disk && *stable != L::must_remember(process) {
            return Err(Failure::NotPersisted);
        }

        let (before, sent, outputs) = (&before, &sent, &outputs);
        let step = Transition { me, now, before, all, received, sent, outputs };
        self.lemmas.check(&step).map_err(Failure::Lemma)?;
        self.check_monitors()
    }

    fn execute(&mut self, action: Action, watch: &mut dyn FnMut(&ObservedEffect<'_, L::Process>)) {
        let parsed = action.clone().try_map_input(|text| self.state.protocol().parse_input(&text));
        let parsed = parsed.expect("the tester makes only declared requests");

        // A forgery replaces a message that the caller already knows.
        let is_forgery = matches!(action, Action::Forge(..));
        self.actions.push(action);
        self.state.step_with(
            |engine, observer| engine.intervene(parsed, observer),
            &mut |effect| {
                if let ObservedEffect::Sent { id, .. } = effect
                    && !is_forgery
                {
                    self.outbox.push(*id);
                }
                watch(effect);
            },
        );
    }

    fn check_monitors(&self) -> Result<(), Failure> {
        let failed = self.state.monitors().iter().find(|monitor| {
            // With punctual timers, only the algorithm can be to blame for a late lease.
            monitor.is_violated() == Some(true)
                || self.is_punctual && monitor.violates_timing() == Some(true)
        });
        failed.map_or(Ok(()), |monitor| Err(Failure::Violated(monitor.name())))
    }

    /// Checks all properties, including those whose status is too costly to compute at each step.
    pub fn check_statuses(&self) -> Result<(), Failure> {
        let violated = self.state.statuses().find(|(_, it)| *it == VerdictStatus::Violated);
        violated.map_or(Ok(()), |(name, _)| Err(Failure::Violated(name)))
    }

    /// True if the algorithm does not promise the failed property, because one of its monitors says
    /// that the run has broken an assumption. The lemmas need no such assumption.
    pub fn is_excused(&self, failure: Failure) -> bool {
        let is_property = matches!(failure, Failure::Violated(_) | Failure::Stalled(_));
        is_property
            && self.state.monitors().iter().any(|monitor| match monitor.violates_timing() {
                Some(is_untimely) => is_untimely && !self.is_punctual,
                None => monitor.broken_assumption(self.state.engine(), Language::English).is_some(),
            })
    }
}

/// Inspecting the run.
impl<L: Lemmas> Run<L> {
    pub fn all(&self) -> &Configuration<L::Process> {
        self.state.engine().configuration()
    }

    /// Returns a message that is in flight.
    pub fn message(&self, id: MessageId) -> Envelope<MessageOf<L>> {
        let found = self.all().buffer.iter().find(|(_, envelope)| envelope.id == id);
        found.expect("the message is in flight").1.clone()
    }

    pub fn timers(&self) -> impl Iterator<Item = (ProcessId, PendingTimer<TimerOf<L>>)> {
        let of = |p| self.all().state_of(p).timers.iter().map(move |timer| (p, *timer));
        self.all().process_ids().flat_map(of)
    }

    /// Returns a process that waits for a random choice, with the number of options.
    pub fn pending_choice(&self) -> Option<(ProcessId, u32)> {
        self.all().process_ids().find_map(|p| Some((p, *self.all().state_of(p).choices.first()?)))
    }

    pub fn processes(&self, filter: impl Fn(&ProcessState<L::Process>) -> bool) -> ProcessSet {
        self.all().process_ids().filter(|p| filter(self.all().state_of(*p))).collect()
    }

    /// Returns the processes that are Byzantine or have stopped permanently.
    pub fn faulty(&self) -> ProcessSet {
        self.processes(|it| it.byzantine.is_some() || it.status == ProcessStatus::Stopped)
    }

    /// Returns the running processes that take themselves to be leader.
    pub fn leaders(&self) -> Vec<ProcessId> {
        let leads = |p: &ProcessId| {
            let state = self.all().state_of(*p);
            let standing =
                self.state.protocol().standing(&state.process, *p, self.scenario.processes);
            !state.status.is_down() && standing.role.is_some_and(|it| it.kind == RoleKind::Leader)
        };
        self.all().process_ids().filter(leads).collect()
    }

    /// Returns the algorithm's liveness guarantee, given the settings and the requests so far.
    pub fn guarantee(&self) -> Guarantee {
        let mut scenario = self.scenario.clone();
        for (step, action) in (1..).zip(&self.actions) {
            if matches!(action, Action::Input(..)) {
                scenario.intervene(step, action.clone());
            }
        }

        let mut all = self.state.protocol().guarantees(&scenario).into_iter();
        all.find(|it| it.is_liveness).expect("the algorithm guarantees progress")
    }

    /// Returns the moves that have led to the failure. A stall is caused by those before the
    /// recovery.
    pub fn causes(&self, failure: Failure) -> &[MoveOf<L>] {
        match (failure, self.before_recovery) {
            (Failure::Stalled(_), (moves, _)) => &self.moves[..moves],
            _ => &self.moves,
        }
    }

    /// Returns a link that shows the failure.
    pub fn link(&self, failure: Failure) -> String {
        /// The steps for which a link shows a stall.
        const STALL_STEPS: usize = 600;

        let (steps, at) = match (failure, self.before_recovery) {
            (Failure::Stalled(_), (_, steps)) => (steps, steps + STALL_STEPS),
            _ => (self.actions.len(), self.actions.len()),
        };
        let actions = format_actions(&self.actions[..steps]);

        let settings = self.scenario.changed().into_iter();
        let settings: String = settings.map(|(name, value)| format!("{name}={value}&")).collect();
        format!("#v1/{}?{settings}do={actions}&at={at}", self.scenario.protocol)
    }
}
