//! The request that tests a service after an action.

use super::obstacle::connected_groups;
use crate::actions::{network_repairs, submitted_command, unused_command};
use crate::overlay::{Lookup, asked_to_join};
use crate::run::{Cursor, Tenure};
use bivalent_engine::run::{Goal, IdSpace, InputSpec, Protocol, Purpose, RunState};
use bivalent_engine::sim::{Action, Process, ProcessId, ProcessSet, ProcessStatus};
use bivalent_protocols::AnyProtocol;
use bivalent_wire::RoleKind;
use bivalent_wire::overlays::identifiers::{LookupStatus, LookupTrace};

/// The argument of the first request, chosen to differ from those of the workloads.
const FIRST_ARGUMENT: u32 = 7;

/// The maximum number of steps for which a lookup waits until a join or a repair has finished.
const MAX_SETTLING_STEPS: u32 = 300;

/// Returns the processes that take requests: the clients, or else the leaders, or else all that are up.
pub fn request_targets(state: &RunState<AnyProtocol>) -> ProcessSet {
    let all = state.engine().configuration();
    let up = all.processes_where(|state| state.status == ProcessStatus::Up);
    let standing = |p| state.protocol().standing(&all.state_of(p).process, p, all.process_count());
    let leaders = up.iter().filter(|p| standing(*p).has_role(RoleKind::Leader)).collect();
    let clients = all.processes_where(|state| state.process.is_client());
    [clients, leaders, up].into_iter().find(|group| !group.is_empty()).unwrap_or_default()
}

/// Returns the processes at which an action is aimed.
pub(crate) fn affected(action: &Action) -> ProcessSet {
    match action {
        Action::Mute(p) | Action::Deafen(p) | Action::Cut(_, p) => ProcessSet::from_iter([*p]),
        Action::Partition(group) | Action::SetBehaviour(group, _) => {
            group.iter().copied().collect()
        }
        Action::SetClock(..) => ProcessSet::default(),
        _ => action.process().into_iter().collect(),
    }
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum RequestStatus {
    /// Only those who wait already have to be served.
    #[default]
    Needless,
    /// It is made as soon as a process can take it.
    Due,
    Made(Tenure),
    Answered,
}

/// The request that a trial makes or follows.
#[derive(Clone, Copy, Default)]
pub(crate) struct Request {
    pub status: RequestStatus,
    /// True if the run must not change. A log then only has to commit what its leader has.
    pub is_passive: bool,
    /// True if a process that has nothing to propose gets a value.
    pub gives_values: bool,
    /// The number of violated properties that are on record from before the action, and that the
    /// trial therefore plays past.
    pub old_violations: usize,
    /// The key of a lookup.
    pub key: u32,
    /// The replica that is asked to read, in place of the usual request.
    reader: Option<ProcessId>,
    /// The only process that may be asked, because it has missed a message.
    receiver: Option<ProcessId>,
    /// True if commands are numbered like the arguments of other requests, as they are in old links.
    has_old_numbers: bool,
    /// The number of the process that is asked first.
    first_asked: u32,
    /// The processes that are asked last.
    avoided: ProcessSet,
    /// The step up to which a lookup waits for the network to be empty.
    settles_until: u32,
    /// The step that the run must reach before the request is made.
    pub postponed_to: u32,
}

impl Request {
    /// Follows what is pending and the latest lookup, and adds nothing.
    pub fn passive(now: &Cursor) -> Self {
        Self::following(now, Lookup::at(now))
    }

    /// Like [`Self::passive`], after an action. A lookup that ended before it is not its result.
    pub fn passive_after(before: &Cursor, after: &Cursor) -> Self {
        let is_concerned = |lookup: &Lookup| {
            lookup.started > before.step() || Lookup::at(before).is_some_and(|it| it.is_running())
        };
        Self::following(after, Lookup::at(after).filter(is_concerned))
    }

    fn following(now: &Cursor, lookup: Option<Lookup>) -> Self {
        let request = match lookup {
            Some(lookup) => Self::made(now, lookup.origin(), lookup.trace.key),
            None if now.goal.purpose == Purpose::Log => Self::due(),
            None => Self::default(),
        };
        Self { is_passive: true, ..request }
    }

    /// Chooses the request that shows what `action` does, given the run `before` and `after` it.
    pub fn testing(action: &Action, before: &Cursor, after: &Cursor) -> Self {
        if !after.goal.purpose.is_service() {
            return Self::default();
        }

        // A service goes on after a violation. A chosen order of events only continues the
        // counterexample.
        let old_violations = if action.is_scheduling() { 0 } else { before.violated().len() };
        Self { old_violations, ..Self::to_service(action, before, after) }
    }

    fn to_service(action: &Action, before: &Cursor, after: &Cursor) -> Self {
        let purpose = after.goal.purpose;
        if let Some(space) = after.id_space() {
            return Self::lookup(action, before, after, &space);
        }
        let buffer = &before.engine().configuration().buffer;
        let message = action.affected_message().and_then(|id| buffer.get(buffer.find(id)?));
        let addressee = message.map(|envelope| envelope.to);
        let reader = addressee.filter(|p| {
            after.goal.read.is_some()
                && after.running().contains(*p)
                && after.leader().is_none_or(|leader| leader.process != *p)
        });
        // Without retransmission, a missing message may block only its receiver's next request.
        let is_missed = matches!(action, Action::Drop(_) | Action::Hold(_));
        let receiver = addressee
            .filter(|p| is_missed && after.goal.needs_everyone && after.running().contains(*p));
        let due = Self { avoided: affected(action), reader, receiver, ..Self::due() };
        // At the start, the clients' own requests still have all their way to go.
        let is_at_start = after.goal.has_clients
            && after.step() as usize == after.scenario.interventions.len()
            && after.now().0 == 0;
        match action {
            _ if after.step() < after.last_planned_step() => due,
            // The lie is about a request that is under way.
            Action::Forge(..) if !after.waiting().is_empty() => Self::default(),
            Action::Input(p, _)
                if after.effects.ignored.is_none()
                    && (purpose != Purpose::Log || is_usual(action, after.goal)) =>
            {
                Self::made(after, *p, 0)
            }
            _ if purpose == Purpose::Log
                || receiver.is_some()
                || after.waiting().is_empty()
                || has_fault(after) && !is_at_start =>
            {
                due
            }
            _ => Self::default(),
        }
    }

    pub fn giving_values(self, gives_values: bool) -> Self {
        Self { gives_values, ..self }
    }

    pub fn postponed(self, step: u32) -> Self {
        Self { postponed_to: step, ..self }
    }

    /// Returns the request that makes this one again, at the same process.
    pub fn repeated(self) -> Self {
        let RequestStatus::Made(at) = self.status else { return self };
        Self { status: RequestStatus::Due, first_asked: at.process.0, ..self }
    }

    /// Numbers commands in the way of `recorded`, the next action of the run after `now`.
    pub fn numbered_like(self, recorded: Option<&Action>, now: &Cursor) -> Self {
        let command = recorded.and_then(submitted_command).zip(now.goal.request);
        let has_old_numbers = command.is_some_and(|(number, verb)| number == argument(now, verb));
        Self { has_old_numbers, ..self }
    }

    fn due() -> Self {
        Self { status: RequestStatus::Due, ..Self::default() }
    }

    fn made(now: &Cursor, p: ProcessId, key: u32) -> Self {
        Self { status: RequestStatus::Made(now.tenure(p)), key, ..Self::default() }
    }

    /// Follows the lookup in progress, or repeats the last one if the action concerns it, or else
    /// looks up the affected node from across the ring.
    fn lookup(action: &Action, before: &Cursor, after: &Cursor, space: &IdSpace) -> Self {
        let inputs = after.protocol().inputs(&after.scenario.settings);
        if let Action::Input(p, text) = action
            && let Ok(Some((_, typed))) = InputSpec::parse_key(inputs, text)
            && let Some(key) = space.key(typed).filter(|_| after.effects.ignored.is_none())
        {
            return Self::made(after, *p, key);
        }
        let avoided = affected(action);
        let node = avoided.iter().next();
        let starts_work = matches!(action, Action::Input(..) | Action::Recover(..));
        let settles_until = if starts_work { after.step() + MAX_SETTLING_STEPS } else { 0 };
        let due = Self { avoided, settles_until, ..Self::due() };

        // Maintenance continues the latest join. In one's own network, that has no lookup to repeat.
        let last = Lookup::at(before);
        let is_upkeep = matches!(action, Action::Input(_, text) if text == "upkeep");
        let newcomer = if is_upkeep && last.is_none() {
            let earlier = &before.scenario.interventions;
            earlier.iter().rev().find_map(|done| asked_to_join(&done.action))
        } else {
            asked_to_join(action)
        };

        let has_maintenance_ahead =
            after.scenario.interventions.last().is_some_and(|last| last.step > after.step());
        let stays_unknown = after.goal.joins_need_maintenance && !has_maintenance_ahead;

        match last {
            Some(last) if last.is_running() && after.running().contains(last.origin()) => {
                Self::made(after, last.origin(), last.trace.key)
            }
            // Until then a new node can find the others, but they cannot find it.
            _ if let Some(p) = newcomer.filter(|_| stays_unknown) => {
                let key = space.format.after(space.id(p), 1);
                Self { key, first_asked: p.0, avoided: ProcessSet::default(), ..due }
            }
            Some(last) if node.is_none_or(|p| last.involves(p)) => {
                let avoided = ProcessSet::default();
                let LookupTrace { key, origin, status, .. } = last.trace;
                let repeated = Self { key, first_asked: origin, avoided, ..due };
                if action.affected_message().is_none() || !repeated.hides_suspicion(after) {
                    repeated
                } else if status == LookupStatus::Correct {
                    // The suspicion is the outcome, and comes without a test.
                    Self::made(after, last.origin(), key)
                } else {
                    Self { key: space.format.after(key, 1), ..repeated }
                }
            }
            _ => {
                let node = node.unwrap_or(ProcessId(0));
                Self { key: space.id(node), first_asked: node.0 + space.members / 2, ..due }
            }
        }
    }

    /// True if this lookup would prevent a false suspicion. The acknowledgement of a repeated
    /// request also counts for the first, and so stands in for a lost one.
    fn hides_suspicion(&self, now: &Cursor) -> bool {
        let untested = false_suspicions(now.clone());
        if untested.is_empty() {
            return false;
        }

        let Some((_, next)) = self.make(now) else { return false };
        let tested = false_suspicions(next);
        untested.iter().any(|suspicion| !tested.contains(suspicion))
    }

    /// True if the run has a violation that ends the request's trial.
    pub fn is_ended_by_violation(&self, now: &Cursor) -> bool {
        now.violated().len() > self.old_violations
    }

    /// True if the request is postponed, or should wait for the messages of a join or a repair.
    pub fn is_early(&self, now: &Cursor) -> bool {
        let engine = now.engine();
        let is_settling = now.step() < self.settles_until
            && !engine.configuration().buffer.is_empty()
            && !engine.is_quiescent();
        is_settling || now.step() < self.postponed_to
    }

    /// Makes the request at a process that accepts it. Returns that process and the run after it.
    pub fn make(&self, now: &Cursor) -> Option<(ProcessId, Cursor)> {
        let targets = match now.goal.purpose {
            Purpose::Log => ProcessSet::from_iter([now.leader()?.process]),
            Purpose::Lookup => now.running(),
            _ if let Some(p) = self.receiver.filter(|p| now.running().contains(*p)) => {
                ProcessSet::from_iter([p])
            }
            _ if self.reader.is_some() => now.running().without(now.waiting()),
            _ if let Some(others) = beyond_isolated_leader(now) => others.without(now.waiting()),
            _ => request_targets(&now.state).intersection(now.running()).without(now.waiting()),
        };
        let n = now.scenario.processes;
        let first = self.reader.map_or(self.first_asked, |p| p.0);
        let in_order = (0..n).map(|offset| ProcessId((first + offset) % n));
        let candidates = in_order.filter(|p| targets.contains(*p));
        let preferred = candidates.clone().filter(|p| !self.avoided.contains(*p));
        preferred.chain(candidates.filter(|p| self.avoided.contains(*p))).find_map(|p| {
            let next = now.after(&[self.action(now, p)?])?;
            next.effects.ignored.is_none().then_some((p, next))
        })
    }

    /// Returns the protocol's usual request to `p`.
    pub fn action(&self, now: &Cursor, p: ProcessId) -> Option<Action> {
        let verb = self.reader.and(now.goal.read).or(now.goal.request)?;
        let inputs = now.protocol().inputs(&now.scenario.settings);
        let numbered = inputs.iter().find(|spec| spec.name == verb && spec.number.is_some());
        let text = match (now.id_space(), numbered) {
            (Some(space), _) => format!("{verb}.{}", space.format.write(self.key)),
            (None, Some(_)) if now.goal.purpose == Purpose::Log && !self.has_old_numbers => {
                format!("{verb}.{}", unused_command(&now.scenario, &now.state))
            }
            (None, Some(spec)) => format!("{verb}.{}", argument(now, verb).min(spec.high)),
            (None, None) => verb.to_owned(),
        };
        Some(Action::Input(p, text))
    }
}

/// Returns the argument of the next request with this verb.
fn argument(now: &Cursor, verb: &str) -> u32 {
    FIRST_ARGUMENT + now.scenario.count_requests(&[verb])
}

/// Returns the processes that cannot reach a fixed leader, if they are at least half. It may well
/// answer its own requests, which would hide that they get no answer.
fn beyond_isolated_leader(now: &Cursor) -> Option<ProcessSet> {
    let leader = now.leader().filter(|_| now.goal.quorum.is_none())?.process;
    let with_leader = connected_groups(now).into_iter().find(|group| group.contains(leader))?;
    let others = now.running().without(with_leader);
    (others.len() >= with_leader.len()).then_some(others)
}

/// Returns the requests to running nodes that time out soon, as (sender, receiver).
fn false_suspicions(mut now: Cursor) -> Vec<(ProcessId, ProcessId)> {
    let end = now.step() + MAX_SETTLING_STEPS;
    let mut found = Vec::new();
    while now.step() < end && now.advance() {
        found.extend(now.effects.timeout.filter(|(_, suspect)| now.running().contains(*suspect)));
    }
    found
}

/// True if the action is the kind of request that tests this service.
pub(crate) fn is_usual(action: &Action, goal: Goal) -> bool {
    goal.purpose.is_service()
        && matches!(action, Action::Input(_, text) if [goal.request, goal.read].contains(&text.split('.').next()))
}

fn has_fault(now: &Cursor) -> bool {
    let engine = now.engine();
    now.running().len() < now.scenario.processes
        || !engine.network().cuts.is_empty()
        || now.scenario.ids().any(|p| engine.planned_crash(p).is_some())
        || !network_repairs(engine).is_empty()
}
