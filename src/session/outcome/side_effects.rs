//! Finds what an action changes in a run that serves every process, besides the result.

use super::trial::Trial;
use crate::overlay::nodes;
use crate::run::{Cursor, Failure};
use bivalent_engine::check::{Value, VerdictStatus};
use bivalent_engine::run::{Goal, Purpose};
use bivalent_engine::sim::{Process, ProcessId, ProcessSet, Time};
use bivalent_protocols::AnyProcess;
use bivalent_wire::compact::CompactCollect;
use bivalent_wire::overlays::identifiers::{PeerCell, PeerView};
use std::collections::BTreeMap;

/// The difference of times that counts as none.
pub(super) const TOLERANCE: Time = Time::millis(1);

/// The differences between a run and the same run without its last action.
#[derive(Clone, Default)]
pub(crate) struct SideEffects {
    /// The first false suspicion that the other run lacks.
    pub suspicion: Option<Suspicion>,
    /// A property or an assumption that ends worse. It is not set beside a suspicion, which says more.
    pub failure: Option<Failure>,
    /// The nodes of an overlay that end with other tables.
    pub changed_tables: ProcessSet,
    /// Those of them whose tables are stale only in this run.
    pub stale_tables: ProcessSet,
    /// The processes that are served, execute a request or store a write later, and by how much.
    pub delays: BTreeMap<ProcessId, Time>,
    /// The replicas that execute a request only in the other run.
    pub left_behind: ProcessSet,
    /// The replicas of a store that end with another copy.
    pub changed_copies: ProcessSet,
}

/// The timeout of a request to a node that is running.
#[derive(Clone, Copy)]
pub(crate) struct Suspicion {
    pub node: ProcessId,
    pub suspect: ProcessId,
    pub step: u32,
}

impl SideEffects {
    /// Compares `trial`, which began at `start` and has been watched, with `baseline`, which began
    /// at `before`. Both have served every process.
    pub fn find(start: &Cursor, trial: &Trial, before: &Cursor, baseline: &Trial) -> Self {
        let end = &trial.cursor;
        let unmet = unmet_properties(end);

        // A timeout can fire long after the answer, but most runs have nothing to compare by then.
        let is_needed = awaits_only_requesters(end) || has_final_copies(end) || !unmet.is_empty();
        let baseline = if is_needed { baseline.clone().watched() } else { baseline.clone() };
        let (ours, usual) = (TrialEvents::of(start, trial), TrialEvents::of(before, &baseline));

        let mut effects = Self {
            suspicion: ours.suspicions.iter().copied().find(|it| !usual.has_suspicion(it)),
            delays: ours.delays_against(&usual),
            ..Self::default()
        };
        effects.compare_executions(&ours, &usual, end);
        if has_final_copies(end) && has_final_copies(&baseline.cursor) {
            effects
                .compare_copies(&final_copies(start, end), &final_copies(before, &baseline.cursor));
        }
        effects.compare_tables(end, &baseline.cursor);

        let ends_worse = |index: &usize| status(end, *index) != status(&baseline.cursor, *index);
        if effects.suspicion.is_none()
            && let Some(property) = unmet.into_iter().find(ends_worse)
        {
            effects.failure = Some(Failure { property, step: failing_step(start, end, property) });
        }
        effects
    }

    /// True if nothing differs, apart from the times of the `exempt` processes.
    pub fn are_limited_to(&self, exempt: ProcessSet) -> bool {
        self.suspicion.is_none()
            && self.failure.is_none()
            && self.changed_tables.is_empty()
            && self.left_behind.is_empty()
            && self.changed_copies.is_empty()
            && self.delays.keys().all(|p| exempt.contains(*p))
    }

    /// Returns the step from which the suspicion or the failure is a fact.
    pub fn step(&self) -> Option<u32> {
        self.suspicion.map(|it| it.step).or(self.failure.map(|it| it.step))
    }

    fn compare_executions(&mut self, ours: &TrialEvents, usual: &TrialEvents, end: &Cursor) {
        let running = end.running();
        for &(p, sequence, usual_time) in &usual.executions {
            if !running.contains(p) {
                continue;
            }

            // A trial that is cut short says nothing about later times.
            let is_overdue =
                end.engine().is_quiescent() || end.now().since(usual_time) >= TOLERANCE;
            match ours.execution_time(p, sequence).map(|time| time.since(usual_time)) {
                Some(delay) if delay >= TOLERANCE => _ = self.delays.entry(p).or_insert(delay),
                None if is_overdue => _ = self.left_behind.insert(p),
                _ => {}
            }
        }
    }

    fn compare_copies(&mut self, ours: &Copies, usual: &Copies) {
        for (p, copy, time) in ours {
            let Some((_, usual_copy, usual_time)) = usual.iter().find(|it| it.0 == *p) else {
                continue;
            };
            let delay = time.since(*usual_time);
            if copy != usual_copy {
                self.changed_copies.insert(*p);
            } else if delay >= TOLERANCE {
                self.delays.entry(*p).or_insert(delay);
            }
        }
    }

    fn compare_tables(&mut self, end: &Cursor, usual_end: &Cursor) {
        for (p, (ours, usual)) in end.scenario.ids().zip(nodes(end).iter().zip(&nodes(usual_end))) {
            if !end.running().contains(p) || entries(ours).eq(entries(usual)) {
                continue;
            }

            self.changed_tables.insert(p);
            if has_stale_entry(ours) && !has_stale_entry(usual) {
                self.stale_tables.insert(p);
            }
        }
    }
}

/// The events of a trial that are compared.
#[derive(Default)]
struct TrialEvents {
    /// The times at which each process is first and last served.
    services: BTreeMap<ProcessId, (Time, Time)>,
    /// The requests that replicas execute, in order: (replica, sequence number, time).
    executions: Vec<(ProcessId, Value, Time)>,
    suspicions: Vec<Suspicion>,
}

impl TrialEvents {
    fn of(start: &Cursor, trial: &Trial) -> Self {
        let mut course = Self::default();
        let is_overlay = start.goal.purpose == Purpose::Lookup;
        let served_at = trial.served_at.filter(|_| !awaits_only_requesters(start));
        let end = served_at.unwrap_or(trial.cursor.step());

        let mut now = start.following(&trial.cursor);
        let mut waiting = now.waiting();
        while now.step() < end && now.advance() {
            let (running, still_waiting) = (now.running(), now.waiting());
            // Once all are served, the two trials may stop at different requests of a workload.
            if trial.served_at.is_none_or(|step| now.step() <= step) {
                for p in waiting.without(still_waiting).intersection(running).iter() {
                    course.note_service(p, now.now());
                }
            }
            waiting = still_waiting;

            if let Some((p, sequence)) = now.effects.decided.filter(|_| now.goal.has_clients) {
                course.executions.push((p, sequence, now.now()));
            }

            if let Some((node, suspect)) = now.effects.timeout
                && running.contains(suspect)
            {
                course.suspicions.push(Suspicion { node, suspect, step: now.step() });
            }
        }

        // No monitor counts the origin of a lookup as waiting.
        if is_overlay && let Some(answer) = trial.answer {
            course.note_service(answer.at.process, answer.time);
        }
        course
    }

    fn note_service(&mut self, p: ProcessId, time: Time) {
        self.services.entry(p).or_insert((time, time)).1 = time;
    }

    /// Returns the time at which a replica gets as far as a sequence number.
    fn execution_time(&self, p: ProcessId, sequence: Value) -> Option<Time> {
        let mut all = self.executions.iter();
        all.find(|(q, reached, _)| *q == p && *reached >= sequence).map(|(_, _, time)| *time)
    }

    fn has_suspicion(&self, other: &Suspicion) -> bool {
        self.suspicions.iter().any(|it| (it.node, it.suspect) == (other.node, other.suspect))
    }

    fn delays_against(&self, usual: &Self) -> BTreeMap<ProcessId, Time> {
        let delay = |(p, (first, last)): (&ProcessId, &(Time, Time))| {
            let (usual_first, usual_last) = usual.services.get(p)?;
            let delays = [last.since(*usual_last), first.since(*usual_first)];
            Some((*p, delays.into_iter().find(|delay| *delay >= TOLERANCE)?))
        };
        self.services.iter().filter_map(delay).compact_collect()
    }
}

/// True if the goal waits only for those who make requests, so that others may finish later.
fn awaits_only_requesters(now: &Cursor) -> bool {
    now.goal.purpose == Purpose::Lookup || now.goal.has_clients
}

/// True at the end of a run of a store, whose operations can complete without some of its replicas.
fn has_final_copies(now: &Cursor) -> bool {
    let Goal { purpose, has_clients, needs_everyone, .. } = now.goal;
    let is_store = purpose == Purpose::Requests && !has_clients && !needs_everyone;
    is_store && now.engine().is_quiescent()
}

/// The stable storage of each running replica, with the time of its last change.
type Copies = Vec<(ProcessId, <AnyProcess as Process>::Stable, Time)>;

fn final_copies(start: &Cursor, end: &Cursor) -> Copies {
    let all = start.engine().configuration();
    let first_copy = |p| (p, all.state_of(p).stable.clone(), start.now());
    let mut copies: Copies = end.running().iter().map(first_copy).collect();

    let mut now = start.following(end);
    while now.step() < end.step() && now.advance() {
        for (p, known, time) in &mut copies {
            let copy = &now.engine().configuration().state_of(*p).stable;
            if known != copy {
                (*known, *time) = (copy.clone(), now.now());
            }
        }
    }
    copies
}

fn status(now: &Cursor, property: usize) -> VerdictStatus {
    now.state.monitors()[property].status(now.engine())
}

/// Returns the indices of the properties that have failed, or are pending when nothing more happens.
fn unmet_properties(end: &Cursor) -> Vec<usize> {
    let is_unmet = |property: &usize| match status(end, *property) {
        VerdictStatus::Violated | VerdictStatus::Impossible => true,
        VerdictStatus::Pending => end.engine().is_quiescent(),
        VerdictStatus::Holds | VerdictStatus::Unknown => false,
    };
    (0..end.state.monitors().len()).filter(is_unmet).collect()
}

/// Returns the first step that shows that a property is unmet at `end`.
fn failing_step(start: &Cursor, end: &Cursor, property: usize) -> u32 {
    let verdict = status(end, property);
    // Until the run is over, a pending property may still come to hold.
    if verdict == VerdictStatus::Pending {
        return end.step();
    }

    let mut now = start.following(end);
    while status(&now, property) != verdict && now.step() < end.step() && now.advance() {}
    now.step()
}

fn cells(node: &PeerView) -> impl Iterator<Item = &PeerCell> {
    node.tables.iter().flat_map(|table| &table.rows).flatten()
}

/// Returns the contents of a node's tables, without the remarks that compare them with ideal ones.
fn entries(node: &PeerView) -> impl Iterator<Item = (Option<u32>, &str)> {
    cells(node).map(|cell| (cell.node, cell.text.as_str()))
}

fn has_stale_entry(node: &PeerView) -> bool {
    cells(node).any(|cell| cell.correction.is_some())
}
