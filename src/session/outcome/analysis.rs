//! An outcome as data: its kind, the step that shows it, and the trials behind it.
//!
//! A run counts as blocked, wholly or in part, only for a structural reason: nothing more can
//! happen, the waiting processes reach no quorum, or they need a process that they cannot reach. A
//! broken assumption is named before any other reason.
//!
//! The kind and the step do not depend on the step that the user is looking at, unless the run has
//! passed the step of an assumed request. That request is then assumed after the step shown. During
//! playback it stays where it was, and the sentence names its step.

use super::attempt::Attempt;
use super::disruption::Disruption;
use super::moves::try_last_move;
use super::obstacle::{Obstacle, awaits_old_message};
use super::request::{Request, RequestStatus, affected};
use super::side_effects::{SideEffects, TOLERANCE};
use super::trial::{Trial, budget};
use super::{earlier, remedy};
use crate::actions::network_repairs;
use crate::overlay::{
    FailedJoins, Lookup, Maintenance, Repair, reconnects, repairs_itself, resumption,
};
use crate::run::{Cursor, Failure, Run, Tenure};
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{Intervention, Parameter, Protocol, Purpose};
use bivalent_engine::sim::{Action, MessageId, ProcessId, ProcessSet, Time};
use bivalent_wire::overlays::identifiers::{LookupStatus, LookupTrace};
use bivalent_wire::words::Language;
use bivalent_wire::{OutcomeKind, RepairResult};

/// The steps per process for which a run without progress is shown. In their second half, it
/// stops as soon as no message is in flight.
const SHOWN_STEPS_PER_PROCESS: u32 = 4;

/// The number of such rounds in which clocks drift visibly.
const SHOWN_ROUNDS_OF_DRIFT: u32 = 10;

/// The number of such rounds within which a run counts as ending soon.
const CLOSING_ROUNDS: u32 = 3;

/// The steps after a violation in which a more important property may fail too.
const STEPS_AFTER_VIOLATION: u32 = 100;

pub(crate) struct Analysis {
    pub kind: OutcomeKind,
    /// The interventions of the user's last gesture. Empty if it was not possible, or there is none.
    pub actions: Vec<Action>,
    /// The leader before the action.
    pub old_leader: Option<Tenure>,
    /// The processes that waited before the action, and that it has crashed.
    pub interrupted: ProcessSet,
    /// True if the network had a fault before the action.
    pub had_network_fault: bool,
    /// The run right after the action.
    pub start: Cursor,
    /// The run at the step that shows the outcome.
    pub shown: Cursor,
    pub trial: Trial,
    /// The time by which all were served.
    served_time: Option<Time>,
    /// The step of the first answer despite an attack, and the much later one by which all are served.
    pub two_results: Option<(u32, u32)>,
    /// The run without the action, at the step where it has served all.
    pub baseline: Option<Trial>,
    /// The differences from that run, if the action concerns a message or is a move.
    pub side_effects: SideEffects,
    /// The index of the violated property.
    pub violated: Option<usize>,
    /// True if that property was violated before the action. A service is instead judged by its
    /// next request.
    pub was_violated: bool,
    /// The lookup that a healing has interrupted, if it ends at the wrong node and is repeated.
    pub misdelivery: Option<LookupTrace>,
    pub obstacle: Option<Obstacle>,
    pub remedy: Option<Vec<Action>>,
    pub disruption: Option<Disruption>,
    /// The flag with which a stalled run would serve all, or a disruption would not occur.
    pub setting: Option<&'static Parameter>,
    /// The step after which an action that came too late matters most.
    pub earlier: Option<u32>,
    /// The requests of the trial that the run lacks.
    pub assumed: Vec<Intervention>,
    pub repair: Option<Repair>,
    pub failed_joins: FailedJoins,
}

impl Analysis {
    /// Analyzes the last action of a run.
    pub fn of_last_action(run: &Run) -> Option<Self> {
        Some(Self::of_attempt(run, try_last_move(run, Maintenance::of(run))?))
    }

    /// Analyzes the last action with its request after `step`. `None` if none can be made by then.
    pub fn with_request_after(run: &Run, step: u32) -> Option<Self> {
        let attempt = Attempt::new(run, &run.scenario().interventions, Maintenance::Manual, step)?;
        // A run that has done without a survivor's value has a result too.
        let Trial { test, is_violated, request, .. } = &attempt.trial;
        let has_result = test.is_some() || *is_violated || request.gives_values;
        has_result.then(|| Self::of_attempt(run, attempt))
    }

    fn of_attempt(run: &Run, attempt: Attempt) -> Self {
        let Attempt { actions, before, after, interrupted_end, request, trial } = attempt;
        let assumed = added_requests(run, &trial);
        let unjudged = Self::unjudged(actions, &before, after, trial.watched());
        // The wrong end of a lookup that is repeated belongs to the fault, and not to its healing.
        let known = interrupted_end.as_ref().unwrap_or(&before);
        let interrupted = interrupted_end.as_ref().and_then(Lookup::at).map(|it| it.trace);
        let misdelivery = interrupted.filter(|it| it.status == LookupStatus::Misdelivered);
        let mut analysis = Self { assumed, misdelivery, ..unjudged.judged(known) };
        // A value that is lost with its node needs no request to show that.
        if !analysis.assumed.is_empty()
            && let Some(index) = analysis.start.unpromised_failure_since(&before)
            && analysis.violated == Some(index)
        {
            analysis.assumed.clear();
            analysis.shown = analysis.start.clone();
        }
        if let Some(origin) = origin_of_interrupted_lookup(&before, &analysis.start) {
            analysis.interrupted.insert(origin);
        }
        if analysis.is_too_late(&before) {
            let previous = before.scenario.last_intervention_step();
            analysis.kind = OutcomeKind::TooLate;
            analysis.shown = analysis.start.clone();
            analysis.earlier = earlier::find(Cursor::at(run, previous), &analysis.actions);
        }
        if analysis.kind == OutcomeKind::Survived {
            analysis.compare(&before, request);
        }
        analysis.show_disruption();
        if repairs_itself(run) && analysis.assumed.is_empty() {
            analysis.show_repair();
        }
        if analysis.is_waiting() {
            analysis.find_remedy();
        }
        if analysis.remedy.is_none() && analysis.repair_result() == Some(RepairResult::Paused) {
            analysis.remedy = Some(resumption(&analysis.shown));
        }
        analysis.setting = analysis.find_setting();
        analysis
    }

    /// Returns the requests that the analysis of the last action would assume.
    pub fn missing_requests(run: &Run, maintenance: Maintenance) -> Vec<Intervention> {
        let attempt = try_last_move(run, maintenance);
        attempt.map_or_default(|attempt| added_requests(run, &attempt.trial))
    }

    /// Analyzes how a run goes on by itself. `request` is a passive one.
    pub fn of_continuation(now: Cursor, request: Request) -> Self {
        let trial = Trial::run(&now, request, budget(now.scenario.processes));
        let mut analysis =
            Self::unjudged(Vec::new(), &now, now.clone(), trial.watched()).judged(&now);
        analysis.show_disruption();
        analysis
    }

    pub fn action(&self) -> Option<&Action> {
        self.actions.last()
    }

    /// True if some process is not served.
    pub fn is_waiting(&self) -> bool {
        matches!(self.kind, OutcomeKind::Stalled | OutcomeKind::Partial | OutcomeKind::Blocked)
    }

    /// True if the obstacle is that no group of processes has a quorum.
    pub fn lacks_quorum(&self) -> bool {
        matches!(self.obstacle, Some(Obstacle::TooFew(_) | Obstacle::Fragmented))
    }

    /// Returns the last step up to the outcome that the open run shares with the trial.
    pub fn step(&self) -> u32 {
        self.assumed.first().map_or(self.shown.step(), |request| request.step - 1)
    }

    /// Returns the step by which all are served, if the outcome shows only the first answer.
    pub fn sequel_step(&self) -> Option<u32> {
        let (first, last) = self.two_results?;
        (self.step() == first && self.assumed.is_empty()).then_some(last)
    }

    /// True if the outcome has moved on from the first answer to the last.
    pub fn is_sequel(&self) -> bool {
        self.two_results.is_some_and(|(_, last)| self.step() == last)
    }

    /// Moves the outcome on to its sequel, if the run has passed the first answer at `step`.
    pub fn seen_from(mut self, step: u32) -> Self {
        if let Some(last) = self.sequel_step().filter(|_| step > self.step()) {
            self.shown.seek(last);
            self.trial.served = self.start.waiting().without(self.shown.waiting());
        }
        self
    }

    /// Returns the step of the first result, whether or not the outcome has moved on.
    pub fn first_step(&self) -> u32 {
        self.two_results.filter(|_| self.is_sequel()).map_or(self.step(), |(first, _)| first)
    }

    /// Returns the disruption, if the outcome's sentence tells of it.
    pub fn told_disruption(&self) -> Option<Disruption> {
        match self.kind {
            OutcomeKind::Survived | OutcomeKind::Partial | OutcomeKind::Stalled => self.disruption,
            _ => None,
        }
    }

    pub fn repair_result(&self) -> Option<RepairResult> {
        self.repair.as_ref().map(|repair| repair.result)
    }

    /// True if the outcome is shown at the end of an overlay's maintenance.
    pub fn ends_with_repair(&self) -> bool {
        self.repair_result().is_some_and(|result| result != RepairResult::Paused)
    }

    /// True if the action ends a lag or a partition.
    pub fn is_healing(&self) -> bool {
        self.action().is_some_and(reconnects)
    }

    /// True if the tables stay wrong after such an action.
    pub fn has_failed_to_heal(&self) -> bool {
        self.is_healing() && self.repair_result() == Some(RepairResult::Failed)
    }

    /// Returns the leader that has replaced the one before the action.
    pub fn new_leader(&self) -> Option<Tenure> {
        let old = self.old_leader.filter(|_| self.start.goal.replaces_leaders())?;
        self.shown.leader().filter(|new| new.process != old.process && new.epoch > old.epoch)
    }

    /// Returns the microseconds by which the action delays the first decision or the answer.
    fn delay_of_answer(&self) -> Option<i64> {
        difference(self.trial.answer?.time, self.baseline.as_ref()?.answer?.time)
    }

    /// Returns the microseconds by which the action delays the last process.
    fn delay_of_last(&self) -> Option<i64> {
        difference(self.served_time?, self.baseline.as_ref()?.cursor.now())
    }

    /// Returns the message that the action has sent or rescheduled. If a new message overtakes a
    /// delayed one, the result shows only when that arrives, so it is returned instead.
    pub fn message(&self) -> Option<MessageId> {
        let Action::Input(p, _) = self.action()? else { return self.action()?.affected_message() };
        let engine = self.start.engine();
        let in_flight = || {
            let own = engine.configuration().buffer.iter().filter(|(_, it)| it.id.from == *p);
            own.map(|(key, envelope)| (envelope, engine.delivery_state(key)))
        };

        let new = in_flight().filter(|(_, flight)| flight.sent == engine.now());
        let (new, new_flight) = new.max_by_key(|(envelope, _)| envelope.id)?;
        let overtaken = in_flight().filter(|(envelope, flight)| {
            envelope.to == new.to && flight.is_delayed && flight.due > new_flight.due
        });
        let last = overtaken.max_by_key(|(_, flight)| flight.due);
        Some(last.map_or(new.id, |(envelope, _)| envelope.id))
    }

    /// Returns an analysis of one step, which does not look ahead.
    pub fn of_step(now: Cursor) -> Self {
        Self::unjudged(Vec::new(), &now, now.clone(), Trial::unplayed(&now, Request::default()))
    }

    fn unjudged(actions: Vec<Action>, before: &Cursor, start: Cursor, trial: Trial) -> Self {
        let down = start.processes(|state| state.status.is_down());
        let network = before.engine().network();
        Self {
            kind: OutcomeKind::Survived,
            actions,
            old_leader: before.leader(),
            interrupted: before.waiting().intersection(down),
            had_network_fault: !network.cuts.is_empty()
                || !before.engine().is_timed()
                || !network_repairs(before.engine()).is_empty(),
            shown: start.following(&trial.cursor),
            start,
            trial,
            served_time: None,
            two_results: None,
            baseline: None,
            side_effects: SideEffects::default(),
            violated: None,
            was_violated: false,
            misdelivery: None,
            obstacle: None,
            remedy: None,
            disruption: None,
            setting: None,
            earlier: None,
            assumed: Vec::new(),
            repair: None,
            failed_joins: FailedJoins::default(),
        }
    }

    /// Finds the kind and the step. The failures that the run had `before` are not the action's.
    fn judged(mut self, before: &Cursor) -> Self {
        let (trial, end) = (&self.trial, &self.trial.cursor);
        let has_goal = end.goal.purpose != Purpose::Properties
            || end.goal_monitors().any(|goal| goal.status(end.engine()) != VerdictStatus::Unknown);
        if trial.is_violated || trial.lookup_status() == Some(LookupStatus::Misdelivered) {
            self.show_violation(&before.violated());
        } else if end.unpromised_failure_since(before).is_some() {
            self.show_unpromised_failure(before);
        } else if !has_goal {
            self.show_safety();
        } else if let Some(step) = trial.served_at {
            self.show_service(step);
        } else {
            self.show_waiting();
        }

        self.failed_joins = FailedJoins::ahead_of(&self.trial.cursor);
        if self.kind != OutcomeKind::Violated {
            self.disruption = Disruption::find(&self.start, &self.trial.cursor);
            self.shown.seek(self.failed_joins.last_step());
        }
        self
    }

    /// Shows a new violation, or else one of those that were `known` before the action.
    fn show_violation(&mut self, known: &[usize]) {
        let end = &self.trial.cursor;
        self.kind = OutcomeKind::Violated;
        self.shown = end.clone();
        if self.trial.lookup_status() == Some(LookupStatus::Misdelivered) {
            return;
        }

        let mut now = end.clone();
        let mut failures: Vec<Failure> = Vec::new();
        for _ in 0..STEPS_AFTER_VIOLATION {
            for property in now.violated() {
                if failures.iter().all(|failure| failure.property != property) {
                    failures.push(Failure { property, step: now.step() });
                }
            }
            if !now.advance() {
                break;
            }
        }

        let (old, new): (Vec<_>, _) = failures.iter().partition(|it| known.contains(&it.property));
        self.was_violated = new.is_empty();
        let failure = Failure::pick(&end.state, if self.was_violated { old } else { new }, None);
        self.violated = failure.map(|failure| failure.property);
        self.shown.seek(failure.map_or(0, |failure| failure.step));

        // Clocks count on after a violation, so a new message still has something to show.
        if self.was_violated && self.shown.has_logical_clocks() {
            self.show_arrival();
        }
    }

    /// Shows the failure of a property that the algorithm does not promise, after the last request.
    fn show_unpromised_failure(&mut self, before: &Cursor) {
        self.kind = OutcomeKind::Violated;
        self.shown.seek(self.trial.last_progress);
        while self.shown.unpromised_failure_since(before).is_none() && self.shown.advance() {}
        self.violated = self.shown.unpromised_failure_since(before);
    }

    /// Shows the step by which all are served. If the run ends soon, its last messages arrive first.
    fn show_service(&mut self, step: u32) {
        let first = self.first_answer_despite_attack(step);
        self.two_results = first.as_ref().map(|answered| (answered.step(), step));
        let early = first.or_else(|| self.all_but_slow_served(step));
        self.shown.seek(step);
        self.served_time = Some(self.shown.now());
        if let Some(answered) = early {
            self.trial.served = self.start.waiting().without(answered.waiting());
            self.shown = answered;
            return;
        }
        let end = &self.trial.cursor;
        let ends_soon =
            end.engine().is_quiescent() && end.step() <= step + CLOSING_ROUNDS * self.shown_steps();
        // A program's goal may stop holding on the way.
        if ends_soon
            && end.running() == self.shown.running()
            && end.goal.purpose != Purpose::Properties
        {
            while !self.shown.engine().configuration().buffer.is_empty() && self.shown.advance() {}
        }
    }

    /// Returns the run at the first answer after a process has turned Byzantine, if other clients
    /// wait until `served_at`. Their view change would take many steps, and hide the failed attack.
    fn first_answer_despite_attack(&self, served_at: u32) -> Option<Cursor> {
        let action = self.action()?;
        let is_attack = matches!(action, Action::SetBehaviour(..)) && !action.is_repair();
        let is_last = self.trial.cursor.last_planned_step() <= self.start.step();
        if !is_attack || !is_last || !self.start.goal.has_clients {
            return None;
        }
        let (waiting, mut now) = (self.start.waiting(), self.shown.clone());
        while waiting.without(now.waiting()).is_empty() && now.step() < served_at && now.advance() {
        }
        (now.step() + CLOSING_ROUNDS * self.shown_steps() < served_at).then_some(now)
    }

    /// Returns the run at the step from which only slow processes wait, if the action has slowed one
    /// down and a quorum can do without them. Waiting for those would delay the result for nothing.
    fn all_but_slow_served(&self, served_at: u32) -> Option<Cursor> {
        let slows = matches!(self.action()?, Action::Lag(_, lag) if lag.0 > 0);
        let is_last = self.trial.cursor.last_planned_step() <= self.trial.last_progress;
        let agrees = matches!(self.start.goal.purpose, Purpose::Decision | Purpose::Log);
        // If another has taken a slow proposer's place, the fate of its late messages is the point.
        let is_replaced = !self.trial.own_values.is_empty();
        if !slows || !is_last || !agrees || is_replaced || self.start.goal.quorum.is_none() {
            return None;
        }

        // A log is served once its leader has committed the request.
        let mut now = self.shown.clone();
        now.seek(self.trial.answer.map_or(0, |answer| answer.step));
        let have_moved_on = |now: &Cursor| {
            now.running() != now.slow() && now.waiting().without(now.slow()).is_empty()
        };
        while !have_moved_on(&now) && now.step() < served_at && now.advance() {}
        (now.step() < served_at && !now.waiting().is_empty()).then_some(now)
    }

    /// Goes on to the step in which a process first deposes a leader, if that is still to come.
    fn show_disruption(&mut self) {
        if let Some(disruption) = self.told_disruption() {
            self.shown.seek(disruption.step);
        }
    }

    /// Goes on to the end of an overlay's maintenance, unless a fault's new violation comes first.
    fn show_repair(&mut self) {
        let start = self.start.following(&self.trial.cursor);
        let Some(repair) = self.action().and_then(|action| Repair::find(action, &start)) else {
            return;
        };

        if repair.result != RepairResult::Paused {
            let is_new_violation = self.kind == OutcomeKind::Violated && !self.was_violated;
            if is_new_violation && !self.is_healing() {
                return;
            }
            self.shown = repair.end.clone();
        }
        // An action that has needed maintenance has made a difference.
        if self.kind == OutcomeKind::Unchanged && !repair.asked.is_empty() {
            self.kind = OutcomeKind::Survived;
        }
        self.repair = Some(repair);
    }

    /// Shows the arrival of the action's message, or else a few steps.
    fn show_safety(&mut self) {
        self.kind = OutcomeKind::Safe;
        let (message, end) = (self.message(), self.trial.cursor.step());
        if is_coming(message, &self.shown) && !is_coming(message, &self.trial.cursor) {
            self.show_arrival();
        } else {
            let mut monitors = self.start.state.monitors().iter();
            let is_measured =
                monitors.any(|monitor| monitor.time_series(Language::English).is_some());
            let rounds = if is_measured { SHOWN_ROUNDS_OF_DRIFT } else { 1 };
            self.shown.seek(end.min(self.start.step() + rounds * self.shown_steps()));
        }
    }

    /// Goes on until the action's message has arrived, but for no longer than a trial would.
    fn show_arrival(&mut self) {
        let message = self.message();
        let limit = self.shown.step() + budget(self.start.scenario.processes);
        let limit = limit.max(self.trial.cursor.step());
        while is_coming(message, &self.shown) && self.shown.step() < limit && self.shown.advance() {
        }
    }

    /// Shows a run in which processes keep waiting, from the step on at which its obstacle applies.
    fn show_waiting(&mut self) {
        let (end, waiting) = (&self.trial.cursor, self.trial.waiting());
        if self.trial.lookup_status() == Some(LookupStatus::Failed) {
            (self.kind, self.obstacle) = (OutcomeKind::Blocked, Some(Obstacle::LostLookup));
            self.shown = end.clone();
            return;
        }
        self.shown.seek(self.trial.last_progress);
        let is_conclusive = !awaits_old_message(end, self.shown.now());
        self.obstacle = Obstacle::find(end, waiting).filter(|_| is_conclusive);
        let latest = self.shown.step() + self.shown_steps();
        self.shown.seek(end.step().min(latest - self.shown_steps() / 2));
        let shows_it = |now: &Cursor| {
            let is_quiet = now.engine().configuration().buffer.is_empty();
            (is_quiet || now.step() >= latest)
                && now.running() == end.running()
                && waiting.intersection(end.waiting()).without(now.waiting()).is_empty()
                && (self.obstacle.is_none() || Obstacle::find(now, waiting) == self.obstacle)
        };
        while self.shown.step() < end.step() && !shows_it(&self.shown) && self.shown.advance() {}
        let are_others_served = match end.goal.purpose {
            Purpose::Log => {
                self.trial.request.status == RequestStatus::Answered && !self.lacks_quorum()
            }
            Purpose::Decision => end.decided_value().is_some(),
            Purpose::Properties => false,
            // Where every process is needed, those who were served cannot be served again.
            _ if end.goal.needs_everyone => false,
            _ => !waiting.is_empty() && !self.trial.served.without(end.waiting()).is_empty(),
        };
        self.kind = match self.obstacle {
            None => OutcomeKind::Stalled,
            Some(_) if are_others_served => OutcomeKind::Partial,
            Some(_) => OutcomeKind::Blocked,
        };
    }

    fn shown_steps(&self) -> u32 {
        SHOWN_STEPS_PER_PROCESS * self.start.scenario.processes
    }

    fn is_too_late(&self, before: &Cursor) -> bool {
        let running = before.running();
        before.goal.purpose.decides_once()
            && self.kind != OutcomeKind::Violated
            && self.action().is_some_and(|action| !action.is_repair() && !action.is_scheduling())
            && self.trial.last_progress == self.start.step()
            && self.trial.waiting().is_empty()
            && !running.is_empty()
            && running.iter().all(|p| before.decision(p).is_some())
    }

    /// Compares a run that serves all with the same run without the action.
    fn compare(&mut self, before: &Cursor, request: Request) {
        let Some(action) = self.action().cloned() else { return };
        let is_request = matches!(action, Action::Input(..)) && !before.goal.purpose.decides_once();
        if is_request || action.is_repair() || action.is_scheduling() {
            return;
        }
        let baseline = Trial::run(before, request, budget(before.scenario.processes));
        let route = |trial: &Trial| trial.lookup.as_ref().map(|lookup| lookup.trace.clone());
        let has_same_result = baseline.cursor.decided_value() == self.shown.decided_value()
            && route(&baseline) == route(&self.trial)
            && self.new_leader().is_none();
        self.baseline = baseline.served_at.is_some().then_some(baseline);

        // Any other action leaves a fault behind, which is a difference in itself.
        let is_move = matches!(action, Action::Move(..));
        let Some(baseline) = &self.baseline else { return };
        if !is_move && action.affected_message().is_none() {
            return;
        }

        self.side_effects = SideEffects::find(&self.start, &self.trial, before, baseline);
        if let Some(step) = self.side_effects.step() {
            self.shown.seek(step);
        }

        // The two runs make their requests at different times, so only a suspicion is comparable.
        if self.trial.request.postponed_to > 0 {
            let suspicion = self.side_effects.suspicion;
            self.side_effects = SideEffects { suspicion, ..SideEffects::default() };
            return;
        }

        // A process that has moved hears the result at another time, which delays no other.
        let delay = match self.trial.answer {
            Some(_) if is_move => self.delay_of_answer(),
            _ => self.delay_of_answer().or(self.delay_of_last()),
        };
        let has_side_effects = !self.side_effects.are_limited_to(affected(&action));
        let seems_unchanged = has_same_result && delay.is_none() && !has_side_effects;
        if seems_unchanged && !self.does_test_hide_effect(before, affected(&action)) {
            self.kind = OutcomeKind::Unchanged;
        }
    }

    /// True if the action has a side effect in the run without the trial's request, which may bring
    /// a process what a lost message did not.
    fn does_test_hide_effect(&self, before: &Cursor, exempt: ProcessSet) -> bool {
        if self.trial.test.is_none() {
            return false;
        }

        let left_alone =
            |now: &Cursor| Trial::run(now, Request::default(), budget(now.scenario.processes));
        let (ours, usual) = (left_alone(&self.start).watched(), left_alone(before));
        if ours.served_at.is_none() || usual.served_at.is_none() {
            return ours.waiting() != usual.waiting();
        }
        !SideEffects::find(&self.start, &ours, before, &usual).are_limited_to(exempt)
    }

    /// Returns a flag that is off, and with which the same interventions lead to no stall or no
    /// disruption.
    fn find_setting(&self) -> Option<&'static Parameter> {
        let end = &self.trial.cursor;
        // Other timing draws other random losses, so a success could be luck.
        let network = end.engine().network();
        if network.links.values().chain([&network.quality]).any(|it| it.loss > 0) {
            return None;
        }
        // Whoever lacks a decision that others have is waiting for a message, and not for a ballot.
        let has_decided = end.goal.purpose.decides_once() && end.decided_value().is_some();
        let is_stalled = self.kind == OutcomeKind::Stalled && !has_decided;

        end.protocol().info().parameters.iter().find(|flag| {
            if self.disruption.is_some() && end.goal.calming_flag == Some(flag.name) {
                self.retry_with(flag).is_some_and(|(start, trial)| {
                    trial.answer.is_some() && Disruption::find(&start, &trial.cursor).is_none()
                })
            } else if is_stalled && flag.stall_reason.is_some() {
                self.retry_with(flag).is_some_and(|(_, trial)| trial.served_at.is_some())
            } else {
                false
            }
        })
    }

    /// Repeats the run with a flag turned on. Returns the run after the action and its trial, unless
    /// the flag is on already, the action becomes impossible, or a property fails.
    fn retry_with(&self, flag: &Parameter) -> Option<(Cursor, Trial)> {
        let mut scenario = self.start.scenario_here();
        if scenario.settings.is_on(flag) {
            return None;
        }
        scenario.set(flag.name, "on").ok()?;
        let run = Run::at_start(scenario)?;

        let attempt = Attempt::new(&run, &run.scenario().interventions, Maintenance::Manual, 0)?;
        let trial = attempt.trial.watched();
        (attempt.actions == self.actions && !trial.is_violated).then_some((attempt.after, trial))
    }

    fn find_remedy(&mut self) {
        self.remedy = remedy::find(&self.shown, &self.trial).filter(|parts| {
            self.assumed.is_empty() || {
                let mut open = self.start.clone();
                open.seek(self.step());
                remedy::works(&open, parts, &self.trial)
            }
        });
    }
}

/// True if a message is in flight, and not held.
fn is_coming(message: Option<MessageId>, now: &Cursor) -> bool {
    let key = message.and_then(|id| now.engine().configuration().buffer.find(id));
    key.is_some_and(|key| !now.engine().delivery_state(key).held)
}

/// Returns the origin of a lookup that an action has ended by crashing it.
fn origin_of_interrupted_lookup(before: &Cursor, after: &Cursor) -> Option<ProcessId> {
    let crashed = before.running().intersection(after.processes(|state| state.status.is_down()));
    if crashed.is_empty() {
        return None;
    }

    let origin = Lookup::at(before).filter(Lookup::is_running)?.origin();
    if !crashed.contains(origin) {
        return None;
    }

    // A lookup that ends at the key's owner can do without its origin.
    let trial = Trial::run(after, Request::passive(after), budget(after.scenario.processes));
    (trial.lookup_status() == Some(LookupStatus::Failed)).then_some(origin)
}

fn added_requests(run: &Run, trial: &Trial) -> Vec<Intervention> {
    let all = trial.cursor.scenario.interventions.iter();
    all.skip(run.scenario().interventions.len()).cloned().collect()
}

/// Returns `ours - theirs` in microseconds, unless that is negligible.
fn difference(ours: Time, theirs: Time) -> Option<i64> {
    (ours.0.abs_diff(theirs.0) >= TOLERANCE.0).then(|| ours.0.wrapping_sub(theirs.0) as i64)
}
