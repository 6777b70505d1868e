//! The moves that are enabled in a global state.

use super::state::{Cost, Move, MoveKind, State};
use super::system::System;
use super::zone::{Chance, Deadline};
use crate::explore::cache::{LocalInfo, TimerInfo};
use bivalent_engine::run::Protocol;
use bivalent_engine::sim::{ProcessId, ProcessSet, ProcessStatus, TimerRole, Timing};

/// The costs of taking a move at once, and after time has passed; `None` if it cannot be taken then.
type Costs = [Option<Cost>; 2];

/// Returns a move for each of the times at which it can be taken.
fn at_each_time(process: ProcessId, kind: MoveKind, costs: Costs) -> impl Iterator<Item = Move> {
    let times = costs.into_iter().zip([false, true]);
    times.filter_map(move |(cost, waits)| {
        Some(Move { process, kind, cost: cost?, waits, crash: None })
    })
}

impl<P: Protocol> System<P> {
    /// Fills `moves` with the enabled moves, without their faulty [variants](Self::variants).
    /// Returns true if a move would count as a timeout, whether or not the budget allows it.
    pub fn list_moves(&self, state: &State, moves: &mut Vec<Move>) -> bool {
        let everyone = self.cache.environment.processes();
        let has_timeouts = self.list_moves_of(state, everyone, moves);
        self.list_inventions(state, everyone, moves);
        has_timeouts
    }

    /// Lists the [moves](Self::list_moves) of some processes, except for made-up messages.
    pub fn list_moves_of(
        &self,
        state: &State,
        processes: ProcessSet,
        moves: &mut Vec<Move>,
    ) -> bool {
        let (rules, usage) = (self.rules(), state.usage);
        let mut has_timeouts = false;
        moves.clear();
        let mut add = |one: Move| {
            has_timeouts |= one.cost == Cost::Timeout;
            if self.is_affordable(state, one) && processes.contains(one.process) {
                moves.push(one);
            }
        };
        let locals = || processes.iter().map(|p| (p, self.local(state, p)));
        let mut is_choosing = false;
        for (p, options) in self.choosers(state) {
            is_choosing = true;
            (0..options).for_each(|it| add(Move::new(p, MoveKind::Choose(it))));
        }
        if !is_choosing {
            if !state.deadlines.has_due_timer(self.timed_processes(state)) {
                self.list_deliveries(state, processes, &mut add);
            }
            for (p, local) in locals().filter(|(_, it)| !it.is_stopped) {
                self.list_local_moves(state, (p, local), &mut add);
            }
        }

        // A crash could as well precede the step that asks for a choice, unless the start has asked.
        let may_crash_now = usage.crashes < rules.budget.crashes
            && (!is_choosing || self.choosers(&self.start).next().is_some());
        let is_start = !state.has_begun;
        for (p, local) in locals().filter(|(_, it)| it.status == ProcessStatus::Up) {
            if local.may_crash && may_crash_now {
                add(Move::new(p, MoveKind::Crash));
            }
            // Becoming Byzantine later is the same as following the protocol until then.
            if is_start
                && !local.is_byzantine
                && usage.byzantine < rules.budget.byzantine
                && rules.may_be_byzantine.contains(p)
            {
                add(Move::new(p, MoveKind::BecomeByzantine));
            }
        }
        has_timeouts
    }

    fn is_affordable(&self, state: &State, one: Move) -> bool {
        let is_press = matches!(one.kind, MoveKind::Press(_));
        if is_press && state.presses[one.process.0 as usize] >= self.max_presses {
            return false;
        }

        match one.cost {
            Cost::Free => true,
            Cost::Timeout => state.usage.timeouts < self.rules().budget.timeouts,
            Cost::Round => state.usage.rounds < self.rules().model.rounds,
        }
    }

    fn list_deliveries(&self, state: &State, receivers: ProcessSet, add: &mut impl FnMut(Move)) {
        let rules = self.rules();
        let mut first_on_link = 0;
        for (index, &message) in state.messages.iter().enumerate() {
            let link = self.link(message);
            if link != self.link(state.messages[first_on_link]) {
                first_on_link = index;
            }
            let ahead = &state.messages[first_on_link..index];
            if !receivers.contains(link.1)
                || ahead.contains(&message)
                || self.local(state, link.1).status == ProcessStatus::Paused
            {
                continue;
            }

            let kind = MoveKind::Deliver { message, forgery: None, is_duplicate: false };
            if self.is_forgeable(state, message) {
                self.at_any_time(state, link.1, kind).for_each(&mut *add);
                continue;
            }

            // An interrupted step has sent a prefix of its messages on each FIFO link.
            let needs_loss =
                rules.fifo && ahead.iter().any(|it| message.is_interrupted || !it.is_interrupted);
            if !needs_loss {
                add(Move::new(link.1, kind));
            } else if rules.is_lossy {
                let cost = if rules.is_on_time() { Cost::Timeout } else { Cost::Free };
                add(Move { cost, ..Move::new(link.1, kind) });
            }
        }
    }

    /// Appends the arrivals of made-up messages.
    pub fn list_inventions(&self, state: &State, receivers: ProcessSet, moves: &mut Vec<Move>) {
        if state.usage.inventions >= self.rules().inventions
            || !self.urgent_processes(state).is_empty()
        {
            return;
        }
        let senders = self.locals(state).zip(&self.inventions);
        let senders =
            senders.filter(|((_, it), _)| it.is_byzantine && it.status == ProcessStatus::Up);
        for &id in senders.flat_map(|(_, messages)| messages) {
            let to = self.cache.message(id).to;
            let receiver = self.local(state, to);
            if receivers.contains(to)
                && receiver.status == ProcessStatus::Up
                && !receiver.is_byzantine
            {
                let arrivals = self.at_any_time(state, to, MoveKind::Invent(id));
                moves.extend(arrivals.filter(|one| self.is_affordable(state, *one)));
            }
        }
    }

    fn list_local_moves(
        &self,
        state: &State,
        (p, local): (ProcessId, &LocalInfo),
        add: &mut impl FnMut(Move),
    ) {
        if local.status != ProcessStatus::Up {
            let is_paused = local.status == ProcessStatus::Paused;
            let kind = if is_paused { MoveKind::Resume } else { MoveKind::Recover };
            return self.at_any_time(state, p, kind).for_each(add);
        }

        for info in &local.timers {
            let costs = match state.deadlines.get((p, info.id)) {
                None => {
                    // A message that merely stayed in transit would make every later loop unfair.
                    let may_lose =
                        self.rules().requires_goals_despite_loss() && !self.is_quiet(state);
                    let cost = self.timeout_cost(state, p, info);
                    [cost, cost.filter(|_| may_lose)]
                }
                Some(deadline) => self.deadline_costs(state, deadline),
            };
            at_each_time(p, MoveKind::Fire(info.id), costs).for_each(&mut *add);
        }
        for &(request, is_round) in &local.requests {
            let cost = if is_round { Cost::Round } else { Cost::Free };
            add(Move { cost, ..Move::new(p, MoveKind::Request(request)) });
        }
        for &button in &self.buttons[p.0 as usize] {
            self.at_any_time(state, p, MoveKind::Press(button)).for_each(&mut *add);
        }
    }

    /// Returns the moves of an event that no timer controls, such as a restart. It can come at any
    /// time up to the next deadline, and the timers that it sets count from then.
    fn at_any_time(
        &self,
        state: &State,
        process: ProcessId,
        kind: MoveKind,
    ) -> impl Iterator<Item = Move> {
        let mut costs = [Some(Cost::Free), None];
        let deadlines = &state.deadlines;
        if !deadlines.is_empty() && !deadlines.has_due_timer(self.timed_processes(state)) {
            // Waiting includes waiting for no time, unless it loses a message.
            let is_included = state.messages.iter().all(|it| self.outlasts_wait(state, *it, kind));
            costs = [(!is_included).then_some(Cost::Free), self.waiting_cost(state)];
        }
        at_each_time(process, kind, costs)
    }

    /// Returns the cost of letting time pass; `None` if a message must arrive first.
    fn waiting_cost(&self, state: &State) -> Option<Cost> {
        match self.is_quiet(state) {
            true => Some(Cost::Free),
            false => self.rules().is_lossy.then_some(Cost::Timeout),
        }
    }

    /// Returns the costs of firing a timer on time.
    fn deadline_costs(&self, state: &State, deadline: Deadline) -> Costs {
        let up = self.timed_processes(state);
        let can_wait = !state.deadlines.has_due_timer(up)
            && state.deadlines.chance_to_be_next(deadline, up) != Chance::Impossible;
        // Waiting includes waiting for no time, but it loses the messages in transit.
        let is_included = can_wait && state.messages.is_empty();
        [
            (deadline.may_be_due() && !is_included).then_some(Cost::Free),
            self.waiting_cost(state).filter(|_| can_wait),
        ]
    }

    /// Returns the cost of firing a timer in an asynchronous model; `None` if it cannot fire.
    fn timeout_cost(&self, state: &State, p: ProcessId, timer: &TimerInfo) -> Option<Cost> {
        let environment = &self.cache.environment;
        let is_unreachable = |q: ProcessId| {
            !environment.is_connected(p, q)
                || !environment.is_connected(q, p)
                || self.local(state, q).status.is_down()
        };
        match timer.role {
            TimerRole::Round => Some(Cost::Round),
            TimerRole::Awaits(q) if is_unreachable(q) => Some(Cost::Free),
            TimerRole::Timeout if timer.is_routine => Some(Cost::Free),
            _ => (self.rules().model.timing != Timing::AccurateTimeouts).then_some(Cost::Timeout),
        }
    }
}
