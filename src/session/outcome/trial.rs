//! Plays a copy of a run on until every running process is served, a property fails, or the budget ends.

use super::request::{Request, RequestStatus};
use super::survivor;
use super::survivor::OwnValue;
use crate::overlay::Lookup;
use crate::run::{Cursor, Tenure};
use bivalent_engine::check::Value;
use bivalent_engine::run::{IdSpace, OverlayQueries, ProtocolText, Purpose};
use bivalent_engine::sim::{ProcessId, ProcessSet, Time};
use bivalent_wire::overlays::identifiers::LookupStatus;

/// The limits of a trial's steps, and their number per pair of processes.
const MIN_STEPS: u32 = 1000;
const MAX_STEPS: u32 = 20_000;
const STEPS_PER_PAIR: u32 = 40;

/// The steps within which a goal that stops holding counts as disturbed by the action.
const DISTURBANCE_STEPS: u32 = 100;

/// The maximum number of requests in a trial: one for each leader.
pub(super) const MAX_REQUESTS: usize = 4;

/// Returns the number of steps for which a trial with `n` processes waits.
pub(super) fn budget(n: u32) -> u32 {
    (STEPS_PER_PAIR * n * n).clamp(MIN_STEPS, MAX_STEPS)
}

/// The first decision of a run, or the answer to the request.
#[derive(Clone, Copy)]
pub(crate) struct Answer {
    pub at: Tenure,
    pub time: Time,
    /// The value that was decided or read.
    pub value: Option<Value>,
    pub step: u32,
}

#[derive(Clone)]
pub(crate) struct Trial {
    pub cursor: Cursor,
    pub request: Request,
    pub answer: Option<Answer>,
    /// The lookup, once it has ended.
    pub lookup: Option<Lookup>,
    /// The step by which all were served.
    pub served_at: Option<u32>,
    /// The last step with an intervention, or in which a process was served.
    pub last_progress: u32,
    /// The processes that were served since the last request or action.
    pub served: ProcessSet,
    /// The step at which each process was first served, in order.
    pub service_steps: Vec<(ProcessId, u32)>,
    /// The last request that the trial has added: its process and its step.
    pub test: Option<(ProcessId, u32)>,
    /// The values that the trial has given to processes which had nothing to propose.
    pub own_values: Vec<OwnValue>,
    /// True if a property has failed, other than those that the request plays past.
    pub is_violated: bool,
    /// The processes that have waited without interruption.
    unserved: ProcessSet,
    requests_left: usize,
    is_undecided: bool,
    /// The identifiers of an overlay, until its lookup has ended.
    space: Option<IdSpace>,
}

impl Trial {
    /// Creates a trial that has taken no step.
    pub fn unplayed(start: &Cursor, request: Request) -> Self {
        Self {
            cursor: start.clone(),
            request,
            answer: None,
            lookup: None,
            served_at: None,
            last_progress: 0,
            served: ProcessSet::default(),
            service_steps: Vec::new(),
            test: None,
            own_values: Vec::new(),
            is_violated: request.is_ended_by_violation(start),
            unserved: ProcessSet::default(),
            requests_left: MAX_REQUESTS,
            is_undecided: false,
            space: start.id_space(),
        }
    }

    /// Plays the remaining random faults, and then up to `steps` steps until all are served.
    pub fn run(start: &Cursor, request: Request, steps: u32) -> Self {
        let mut trial = Self::unplayed(start, request);
        while trial.cursor.step() < start.last_planned_step() && trial.advance() {}
        let now = &trial.cursor;
        trial.is_undecided = now.goal.purpose.decides_once()
            && now.scenario.ids().all(|p| now.decision(p).is_none());
        trial.last_progress = now.step();

        if request.gives_values && !trial.is_violated {
            (trial.cursor, trial.own_values) = survivor::plan(&trial.cursor, request.postponed_to);
            trial.last_progress = trial.own_values.last().map_or(trial.last_progress, |it| it.step);
        }
        if let Some(disturbed) = trial.at_disturbed_goal() {
            trial = disturbed;
        }
        trial.served_at = trial.serve(steps);
        trial
    }

    /// Returns the trial at the step where a program's goal, which holds now, stops holding soon.
    fn at_disturbed_goal(&self) -> Option<Self> {
        let now = &self.cursor;
        if now.goal.purpose != Purpose::Properties || now.goal_monitors().next().is_none() {
            return None;
        }
        let mut later = self.clone();
        while later.cursor.waiting().is_empty() {
            if later.cursor.step() >= now.step() + DISTURBANCE_STEPS || !later.advance() {
                return None;
            }
        }
        Some(later)
    }

    /// Goes on after all were served, in case a property fails or a process gets stuck later.
    pub fn watched(mut self) -> Self {
        let Some(served_at) = self.served_at else { return self };
        while self.cursor.step() < served_at + MIN_STEPS && self.advance() {}
        if self.serve(budget(self.cursor.scenario.processes)).is_none() {
            self.served_at = None;
        }
        self
    }

    /// Takes the same steps as `later` did, up to a violation.
    pub fn follow(&mut self, later: &Cursor) {
        self.cursor = self.cursor.following(later);
        while self.cursor.step() < later.step() && self.advance() {}
    }

    /// Returns the processes that are not served.
    pub fn waiting(&self) -> ProcessSet {
        let Cursor { goal, .. } = self.cursor;
        let running = self.cursor.running();
        match self.request.status {
            RequestStatus::Due | RequestStatus::Made(_) if goal.purpose == Purpose::Log => {
                goal.quorum.map_or(running, |quorum| quorum.servers.intersection(running))
            }
            RequestStatus::Made(at) if goal.purpose == Purpose::Lookup => {
                ProcessSet::from_iter([at.process])
            }
            _ if self.cursor.engine().is_quiescent() => self.cursor.waiting(),
            RequestStatus::Made(at) => self.unserved.union(ProcessSet::from_iter([at.process])),
            _ => self.unserved,
        }
    }

    pub fn lookup_status(&self) -> Option<LookupStatus> {
        self.lookup.as_ref().map(|lookup| lookup.trace.status)
    }

    fn advance(&mut self) -> bool {
        let has_moved = !self.is_violated && self.cursor.advance();
        self.is_violated |= has_moved && self.request.is_ended_by_violation(&self.cursor);
        has_moved
    }

    /// Returns the step by which all who wait now are served, and the request is answered.
    fn serve(&mut self, steps: u32) -> Option<u32> {
        let limit = self.cursor.step().max(self.request.postponed_to) + steps;
        self.unserved = self.cursor.waiting();
        loop {
            self.observe();
            if self.is_violated || self.cursor.running().is_empty() {
                return None;
            }
            let status = self.request.status;
            match status {
                RequestStatus::Needless | RequestStatus::Answered if self.unserved.is_empty() => {
                    return Some(self.cursor.step());
                }
                RequestStatus::Made(_)
                    if self.space.is_none() && self.cursor.goal.purpose == Purpose::Lookup =>
                {
                    return None;
                }
                RequestStatus::Due if self.make_request() => continue,
                _ => {}
            }
            if self.cursor.step() >= limit || !self.advance() {
                return None;
            }
        }
    }

    /// Notes who was served in the last step.
    fn observe(&mut self) {
        let (waiting, running) = (self.cursor.waiting(), self.cursor.running());
        let served = self.unserved.without(waiting).intersection(running);
        self.unserved = self.unserved.intersection(waiting);
        for p in served.iter() {
            if self.service_steps.iter().all(|(known, _)| *known != p) {
                self.service_steps.push((p, self.cursor.step()));
            }
        }
        if let Some(p) = served.iter().next() {
            self.served = self.served.union(served);
            self.last_progress = self.cursor.step();
            if std::mem::take(&mut self.is_undecided) {
                self.note_answer(p);
            }
        }
        let RequestStatus::Made(at) = self.request.status else { return };
        let is_answered = match self.cursor.goal.purpose {
            Purpose::Lookup => self.follow_lookup(),
            purpose
                if !running.contains(at.process)
                    || purpose == Purpose::Log && self.cursor.leader() != Some(at) =>
            {
                self.request.status = RequestStatus::Due;
                false
            }
            _ => !waiting.contains(at.process),
        };
        if is_answered {
            self.request.status = RequestStatus::Answered;
            self.served.insert(at.process);
            self.last_progress = self.cursor.step();
            self.unserved = waiting;
            self.note_answer(at.process);
        }
    }

    /// Records the lookup if it has ended. Returns true if it has found the right node.
    fn follow_lookup(&mut self) -> bool {
        let (Some(space), now) = (&self.space, &self.cursor) else { return false };
        let is_active =
            |it: &dyn OverlayQueries<_>| it.is_lookup_active(space, now.engine(), self.request.key);
        if !now.effects.ends_lookup
            && now.step() > self.last_progress
            && now.protocol().overlay().is_some_and(is_active)
        {
            return false;
        }
        let lookup = Lookup::at(now);
        if !lookup.as_ref().is_some_and(Lookup::is_running) {
            (self.lookup, self.space) = (lookup, None);
        }
        self.lookup_status() == Some(LookupStatus::Correct)
    }

    fn note_answer(&mut self, p: ProcessId) {
        let now = &self.cursor;
        let (time, step, value) = (now.now(), now.step(), now.effects.value);
        self.answer = Some(Answer { at: now.tenure(p), time, value, step });
    }

    /// Makes the request if its time has come. Returns true if it was made.
    fn make_request(&mut self) -> bool {
        let purpose = self.cursor.goal.purpose;
        if self.request.is_passive {
            let running = self.cursor.running();
            let leader = self.cursor.leader().filter(|leader| running.contains(leader.process));
            self.request.status = leader.map_or(RequestStatus::Due, RequestStatus::Made);
            return leader.is_some();
        }
        let is_busy = purpose != Purpose::Log && !self.unserved.is_empty();
        if self.requests_left == 0 || is_busy || self.request.is_early(&self.cursor) {
            return false;
        }
        let Some((p, next)) = self.request.make(&self.cursor) else {
            // An overlay without members gets none by waiting.
            if purpose == Purpose::Lookup {
                self.requests_left = 0;
            }
            return false;
        };
        self.requests_left -= 1;
        self.test = Some((p, next.step()));
        self.request.status = RequestStatus::Made(next.tenure(p));
        self.is_violated = self.request.is_ended_by_violation(&next);
        (self.served, self.last_progress) = (ProcessSet::default(), next.step());
        self.cursor = next;
        true
    }
}
