//! The global states of a search, and the successor that each move leads to.

use super::fairness::Repetition;
use super::state::{Cost, InTransit, Interruption, Move, MoveKind, State};
use super::zone::{Chance, Key};
use crate::explore::cache::{Cache, Event, LocalInfo, Miss};
use crate::explore::environment::Environment;
use crate::explore::moves::LinkMessage;
use crate::explore::requests::ClientRequests;
use crate::explore::rules::Rules;
use bivalent_engine::run::{Protocol, RunState};
use bivalent_engine::sim::{CrashRetention, ProcessId, ProcessSet, ProcessStatus};
use bivalent_statespace::Id;

pub struct Successor {
    pub state: State,
    pub step: Id,
    /// The part of `step` that has happened, which is all of it unless a crash has cut it short.
    pub performed: Id,
    /// The messages that were lost before the step.
    pub lost: Vec<Id>,
    pub repetition: Repetition,
}

pub struct System<P: Protocol> {
    pub cache: Cache<P>,
    pub start: State,
    /// The messages that were sent at the instant at which the search starts.
    just_sent: Vec<Id>,
    /// The buttons of each process, with each of their arguments.
    pub buttons: Vec<Vec<Id>>,
    pub max_presses: u8,
    /// The messages that each process can make up once it is Byzantine.
    pub inventions: Vec<Vec<Id>>,
}

impl<P: Protocol> System<P> {
    pub fn new(
        run: &RunState<P>,
        environment: Environment,
        rules: Rules,
        (requests, max_presses): (&ClientRequests<P::Process>, u8),
    ) -> Self {
        let (engine, configuration) = (run.engine(), run.engine().configuration());
        let mut cache = Cache::new(run, environment, rules);
        let mut start = State::default();
        let mut buttons: Vec<Vec<Id>> = Vec::new();
        let mut pending = Vec::new();
        for p in configuration.process_ids() {
            let state = configuration.state_of(p);
            start.locals.push(cache.intern_local(p, state.clone()));
            for timer in &state.timers {
                // The run has drawn a duration, but nothing has depended on it unless it is over.
                let left = timer.due.since(engine.now()).0;
                let [below, above] = timer.slack.map(|it| if left > 0 { it.into() } else { 0 });
                let key = (p, cache.intern_timer(timer.timer));
                pending.push((key, left.saturating_sub(below), left + above));
            }
            let texts = requests.for_process(p).iter().flatten();
            buttons.push(texts.filter_map(|it| cache.intern_request(&it.0)).collect());
        }
        if buttons.iter().any(|it| !it.is_empty()) {
            start.presses = vec![0; buttons.len()];
        }
        let inventions = cache.intern_inventions(run);
        let mut system = Self {
            cache,
            start: State::default(),
            just_sent: Vec::new(),
            buttons,
            max_presses,
            inventions,
        };
        for (timer, earliest, latest) in pending {
            system.set_deadline(&mut start, timer, earliest, latest);
        }
        for (key, envelope) in LinkMessage::in_transit_with_keys(engine) {
            let sender = configuration.state_of(envelope.from);
            let may_be_forged = sender.behaviour().is_some() || system.rules().budget.byzantine > 0;
            if let Some(id) = system.cache.intern_sent(envelope, sender, may_be_forged) {
                system.send(&mut start, InTransit { id, is_interrupted: false });
                if engine.delivery_state(key).sent == engine.now() {
                    system.just_sent.push(id);
                }
            }
        }
        Self { start, ..system }
    }

    pub fn rules(&self) -> &Rules {
        &self.cache.rules
    }

    pub fn local(&self, state: &State, p: ProcessId) -> &LocalInfo {
        self.cache.local(state.locals[p.0 as usize])
    }

    pub fn locals<'a>(
        &'a self,
        state: &'a State,
    ) -> impl Iterator<Item = (ProcessId, &'a LocalInfo)> {
        (0..).map(ProcessId).zip(state.locals.iter().map(|id| self.cache.local(*id)))
    }

    pub fn link(&self, message: InTransit) -> (ProcessId, ProcessId) {
        let info = self.cache.message(message.id);
        (info.from, info.to)
    }

    pub fn is_forgeable(&self, state: &State, message: InTransit) -> bool {
        self.local(state, self.link(message).0).is_byzantine
    }

    /// True if a message may fail to arrive even over a reliable link, because its sender is faulty.
    pub fn is_optional(&self, state: &State, message: InTransit) -> bool {
        message.is_interrupted || self.is_forgeable(state, message)
    }

    /// True if the goals must be reached even if this message is lost. A message from a process to
    /// itself does not cross the network.
    pub fn must_survive_loss_of(&self, message: Id) -> bool {
        let info = self.cache.message(message);
        self.rules().requires_goals_despite_loss() && info.from != info.to
    }

    /// True if no message is in transit that a reliable link would have to deliver before time passes.
    pub fn is_quiet(&self, state: &State) -> bool {
        state
            .messages
            .iter()
            .all(|it| self.is_optional(state, *it) || self.awaits_restart(state, *it))
    }

    /// True if timers are on time, and the network keeps a message until its receiver is up again.
    fn awaits_restart(&self, state: &State, message: InTransit) -> bool {
        let to = self.link(message).1;
        self.rules().is_on_time()
            && self.local(state, to).status == ProcessStatus::Crashed
            && self.rules().crash_semantics[to.0 as usize].inbound == CrashRetention::Kept
    }

    /// True if a message stays in transit while time passes before a move of this kind. A Byzantine
    /// process can send its own up to the next deadline. Beyond that, it has to make them up.
    pub fn outlasts_wait(&self, state: &State, message: InTransit, kind: MoveKind) -> bool {
        let is_timer = matches!(kind, MoveKind::Fire(_));
        self.awaits_restart(state, message) || !is_timer && self.is_forgeable(state, message)
    }

    /// Returns the processes whose timers hold time back.
    pub fn timed_processes(&self, state: &State) -> ProcessSet {
        let all = self.locals(state).take_while(|_| self.rules().is_on_time());
        all.filter(|(_, it)| it.status == ProcessStatus::Up).map(|(p, _)| p).collect()
    }

    /// Returns the processes that wait for a random choice, each with its number of options. The
    /// simulator resolves these choices before any other event.
    pub fn choosers<'a>(&'a self, state: &'a State) -> impl Iterator<Item = (ProcessId, u32)> {
        let up = self.locals(state).filter(|(_, it)| it.status == ProcessStatus::Up);
        up.filter_map(|(p, it)| Some((p, it.choice?)))
    }

    /// Returns the processes with a random choice or a timer that precedes the next message.
    pub fn urgent_processes(&self, state: &State) -> ProcessSet {
        match self.choosers(state).next() {
            Some((p, _)) => ProcessSet::from_iter([p]),
            None => state.deadlines.due_processes(self.timed_processes(state)),
        }
    }

    pub fn may_duplicate(&self, state: &State) -> bool {
        state.usage.duplicates < self.rules().budget.duplicates
    }

    /// True if a crash may interrupt a move. Elsewhere a crash after the move has the same effect.
    pub fn may_interrupt(&self, state: &State, one: Move) -> bool {
        state.usage.crashes < self.rules().budget.crashes
            && self.rules().distinguishes_loss()
            && self.rules().may_crash.contains(one.process)
            && !matches!(one.kind, MoveKind::Crash | MoveKind::Resume | MoveKind::BecomeByzantine)
    }

    /// Returns the number of points at which a crash may interrupt a move; 0 until its step is
    /// cached.
    pub fn crash_point_count(&self, state: &State, one: Move) -> u16 {
        if state.usage.crashes >= self.rules().budget.crashes {
            return 0;
        }
        let step = self.cache.step_id(state.locals[one.process.0 as usize], self.event(one.kind));
        let count = step.map_or(0, |id| self.cache.step(id).crashes.len());
        u16::try_from(count).expect("the limit on a step's operations allows fewer effects")
    }

    /// Returns all [variants](Self::variants) of a listed move, and fills the cache as needed.
    pub fn all_variants(&mut self, state: &State, one: Move) -> Vec<Move> {
        let mut all = Vec::new();
        self.variants(state, one, |variant| all.push(variant));
        for variant in all.drain(..) {
            self.cache.step_process(state.locals[one.process.0 as usize], self.event(variant.kind));
        }

        self.variants(state, one, |variant| all.push(variant));
        all
    }

    /// Passes a listed move to `emit`, and its variants with a forgery, a duplicate or a crash. Those
    /// with a crash before the end of a step are missing until that step is cached.
    pub fn variants(&self, state: &State, one: Move, mut emit: impl FnMut(Move)) {
        let mut emit = |kind| {
            emit(Move { kind, ..one });
            if self.may_interrupt(state, one) {
                emit(Move { kind, crash: Some(Interruption::WhileSending), ..one });
            }
            for nth in 0..self.crash_point_count(state, Move { kind, ..one }) {
                emit(Move { kind, crash: Some(Interruption::AtPoint(nth)), ..one });
            }
        };
        let MoveKind::Deliver { message, .. } = one.kind else { return emit(one.kind) };
        let count = match self.is_forgeable(state, message) {
            true => self.cache.forgeries(message.id).len(),
            false => 0,
        };
        let count = u8::try_from(count).expect("a message has a small sample of forgeries");
        for forgery in [None].into_iter().chain((0..count).map(Some)) {
            emit(MoveKind::Deliver { message, forgery, is_duplicate: false });
            if self.may_duplicate(state) {
                emit(MoveKind::Deliver { message, forgery, is_duplicate: true });
            }
        }
    }

    fn event(&self, kind: MoveKind) -> Event {
        match kind {
            MoveKind::Deliver { message, forgery: None, .. } => Event::Receive(message.id),
            MoveKind::Deliver { message, forgery: Some(index), .. } => {
                Event::Receive(self.cache.forgeries(message.id)[usize::from(index)].message)
            }
            MoveKind::Invent(message) => Event::Receive(message),
            MoveKind::Fire(timer) => Event::Fire(timer),
            MoveKind::Choose(option) => Event::Choose(option),
            MoveKind::Request(request) | MoveKind::Press(request) => Event::Request(request),
            MoveKind::Crash => Event::Crash,
            MoveKind::Recover => Event::Recover,
            MoveKind::Resume => Event::Resume,
            MoveKind::BecomeByzantine => Event::BecomeByzantine(0),
        }
    }

    /// Applies an enabled move, and fills the cache as needed. See [`Self::try_apply`].
    pub fn apply(&mut self, state: &State, one: Move) -> Option<Successor> {
        loop {
            match self.try_apply(state, one) {
                Ok(successor) => return successor,
                Err(miss) => self.cache.fill(miss),
            }
        }
    }

    /// Applies an enabled move. Returns `None` if it is redundant or breaks an assumption.
    pub fn try_apply(&self, state: &State, one: Move) -> Result<Option<Successor>, Miss> {
        let (cache, p) = (&self.cache, one.process);
        let local = state.locals[p.0 as usize];
        let step_id = cache.step_id(local, self.event(one.kind))?;
        let step = cache.step(step_id);
        if step.is_idle && self.is_redundant_if_idle(one.kind) {
            return Ok(None);
        }
        let (first, second) = match one.crash {
            None => (step_id, None),
            Some(_) if state.usage.crashes >= self.rules().budget.crashes => return Ok(None),
            Some(Interruption::WhileSending) => {
                let is_sending = step.sent.iter().any(|id| cache.message(*id).to != p);
                if !is_sending || !cache.local(step.next).may_crash {
                    return Ok(None);
                }
                (step_id, Some(cache.step_id(step.next, Event::Crash)?))
            }
            Some(Interruption::AtPoint(nth)) => match step.crashes.get(usize::from(nth)) {
                Some(&(_, torn)) => (torn, None),
                None => return Ok(None),
            },
        };
        let mut monitors = cache.observe(state.monitors, cache.step(first).observation)?;
        if let Some(second) = second {
            if cache.monitor_set(monitors).is_target {
                return Ok(None);
            }
            monitors = cache.observe(monitors, cache.step(second).observation)?;
        }

        let mut next = State { monitors, ..state.clone() };
        next.has_begun |= !matches!(one.kind, MoveKind::Crash | MoveKind::BecomeByzantine);
        let (lost, repetition) = self.begin_move(&mut next, one);
        let is_loss = self.rules().requires_goals_despite_loss() && !lost.is_empty();
        if is_loss && !lost.iter().all(|id| self.must_survive_loss_of(*id)) {
            return Ok(None);
        }

        self.perform(&mut next, p, first, one.crash.is_some() && self.rules().distinguishes_loss());
        second.into_iter().for_each(|step| self.perform(&mut next, p, step, false));
        let is_crash = one.crash.is_some() || one.kind == MoveKind::Crash;
        if is_crash {
            self.finish_crash(&mut next, p);
        }
        let repetition = if is_crash || is_loss { Repetition::Never } else { repetition };
        let successor =
            Successor { state: next, step: step_id, performed: first, lost, repetition };
        Ok(self.keeps_assumptions(&successor.state, is_crash).then_some(successor))
    }

    /// True if nothing is lost by omitting a move that its process ignores.
    fn is_redundant_if_idle(&self, kind: MoveKind) -> bool {
        match kind {
            MoveKind::Request(_)
            | MoveKind::Press(_)
            | MoveKind::Invent(_)
            | MoveKind::Deliver { is_duplicate: true, .. } => true,
            MoveKind::Deliver { .. } => {
                !self.rules().distinguishes_loss() && self.cache.assumptions.is_empty()
            }
            _ => false,
        }
    }

    /// Charges a move, takes its message from the network and lets time pass. Returns the lost
    /// messages, and how the move can repeat.
    fn begin_move(&self, state: &mut State, one: Move) -> (Vec<Id>, Repetition) {
        match one.cost {
            Cost::Free => {}
            Cost::Timeout => state.usage.timeouts = state.usage.timeouts.saturating_add(1),
            Cost::Round => state.usage.rounds += 1,
        }

        let mut lost = Vec::new();
        if one.waits {
            let all = std::mem::take(&mut state.messages).into_iter();
            let (kept, gone) =
                all.partition::<Vec<_>, _>(|it| self.outlasts_wait(state, *it, one.kind));
            state.messages = kept;
            lost.extend(gone.iter().map(|it| it.id));
        }

        let up = self.timed_processes(state);
        if one.waits && !matches!(one.kind, MoveKind::Fire(_)) {
            state.deadlines.wait_any_time(up);
        }

        let repetition = match one.kind {
            MoveKind::Deliver { message, is_duplicate, .. } => {
                state.deadlines.assume_none_due(up);
                let index = state.messages.iter().position(|it| *it == message);
                let index = index.expect("a listed delivery has its message in transit");
                match is_duplicate {
                    true => state.usage.duplicates += 1,
                    false => _ = state.messages.remove(index),
                }
                let is_ahead =
                    |it: &&InTransit| self.rules().fifo && self.link(**it) == self.link(message);
                let ahead = state.messages[..index].iter().rev().take_while(is_ahead).count();
                lost.extend(state.messages.drain(index - ahead..index).map(|it| it.id));
                Repetition::Forever
            }
            MoveKind::Invent(id) => {
                state.deadlines.assume_none_due(up);
                state.usage.inventions += 1;
                let link = self.link(InTransit { id, is_interrupted: false });
                let ahead =
                    state.messages.extract_if(.., |it| self.rules().fifo && self.link(*it) == link);
                lost.extend(ahead.map(|it| it.id));
                Repetition::Never
            }
            MoveKind::Fire(timer) => self.begin_firing(state, one, timer),
            MoveKind::Choose(_) => Repetition::ByChance,
            MoveKind::Press(_) => {
                state.presses[one.process.0 as usize] += 1;
                Repetition::Forever
            }
            MoveKind::BecomeByzantine => {
                state.usage.byzantine += 1;
                Repetition::Never
            }
            MoveKind::Request(_) | MoveKind::Crash | MoveKind::Recover | MoveKind::Resume => {
                Repetition::Forever
            }
        };
        (lost, repetition)
    }

    /// Brings the deadlines to the moment at which a timer fires. Returns how that move can repeat.
    fn begin_firing(&self, state: &mut State, one: Move, timer: Id) -> Repetition {
        let up = self.timed_processes(state);
        match state.deadlines.get((one.process, timer)) {
            None if one.waits => Repetition::Never,
            None if one.cost == Cost::Timeout && !self.is_quiet(state) => Repetition::Never,
            None => Repetition::Forever,
            Some(deadline) if one.waits => {
                let chance = state.deadlines.chance_to_be_next(deadline, up);
                state.deadlines.wait_for(deadline, up);
                match chance {
                    Chance::Certain => Repetition::Forever,
                    Chance::Possible => Repetition::ByChance,
                    Chance::Negligible | Chance::Impossible => Repetition::Never,
                }
            }
            Some(deadline) if deadline.is_due() => Repetition::Forever,
            Some(deadline) => {
                state.deadlines.assume_due(deadline);
                Repetition::Never
            }
        }
    }

    /// Applies the effects of a step of `p`.
    fn perform(&self, state: &mut State, p: ProcessId, step: Id, is_interrupted: bool) {
        let step = self.cache.step(step);
        state.locals[p.0 as usize] = step.next;
        step.sent.iter().for_each(|&id| self.send(state, InTransit { id, is_interrupted }));
        let pending = &self.cache.local(step.next).timers;
        state.deadlines.retain(|(q, timer)| q != p || pending.iter().any(|it| it.id == timer));
        for &(timer, earliest, latest) in &step.timers_set {
            self.set_deadline(state, (p, timer), earliest, latest);
        }
    }

    fn send(&self, state: &mut State, message: InTransit) {
        let link = self.link(message);
        if !self.local(state, link.1).is_stopped {
            let index = match self.rules().fifo {
                true => state.messages.partition_point(|it| self.link(*it) <= link),
                false => state.messages.partition_point(|it| *it <= message),
            };
            state.messages.insert(index, message);
        }
    }

    /// Records the deadline of a timer, if timers are on time and this one is still pending.
    fn set_deadline(&self, state: &mut State, (p, timer): Key, earliest: u64, latest: u64) {
        if self.rules().is_on_time() && self.local(state, p).timers.iter().any(|it| it.id == timer)
        {
            state.deadlines.set((p, timer), earliest, latest);
        }
    }

    /// Updates the network after a crash. At the start, the crash interrupts the step that
    /// preceded the search.
    fn finish_crash(&self, state: &mut State, p: ProcessId) {
        state.usage.crashes += 1;
        let loses_outbound =
            self.rules().crash_semantics[p.0 as usize].outbound == CrashRetention::Lost;
        let interrupts = !state.has_begun && self.rules().distinguishes_loss();
        for mut message in std::mem::take(&mut state.messages) {
            let is_own = self.link(message).0 == p;
            message.is_interrupted |= is_own && interrupts && self.just_sent.contains(&message.id);
            if !(is_own && loses_outbound) {
                self.send(state, message);
            }
        }
    }

    fn keeps_assumptions(&self, state: &State, is_crash: bool) -> bool {
        let monitors = &self.cache.monitor_set(state.monitors).monitors;
        let all = self.cache.assumptions.iter().map(|index| &monitors[*index]);
        all.filter(|it| is_crash || !it.constrains_only_crashes()).all(|monitor| {
            let all = state.messages.iter().map(|it| (self.link(*it).1, self.cache.content(it.id)));
            let live = all.filter(|(to, _)| !self.local(state, *to).status.is_down());
            monitor.assumptions_hold(&live.collect::<Vec<_>>()) != Some(false)
        })
    }
}
