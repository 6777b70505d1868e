//! Explains a program's counterexample by experiment: replays it with one fault taken back, or with
//! two events of one process swapped. If that run keeps the property, the change is a cause.
//!
//! | file | contents |
//! |---|---|
//! | `recording` | the counterexample as a list of moves |
//! | `change` | the lists of moves to try instead |
//! | `replay` | plays such a list, although its messages get other ids |
//! | `wording` | a cause in sentences |

mod change;
mod recording;
mod replay;
mod wording;

use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{RunState, Scenario};
use bivalent_engine::sim::Action;
use bivalent_protocols::{AnyProtocol, python};
use bivalent_session::{Link, OpenRun, open_at_link_step};
use bivalent_wire::CheckedCause;
use bivalent_wire::link::figure::Figure;
use bivalent_wire::property::is_assumption;
use bivalent_wire::words::Language;
use change::Change;
use recording::{Move, Recording};
use replay::{Reactions, Replay};

/// The limits of all experiments on one run: replays, and operations of the interpreter.
const MAX_REPLAYS: u32 = 200;
const MAX_OPERATIONS: u64 = 50_000_000;

/// The conditions under which a run counts as safe.
pub struct Requirement {
    /// The properties that must not be violated.
    properties: Vec<&'static str>,
    /// The liveness property that the counterexample misses, unless it violates a property.
    goal: Option<&'static str>,
}

impl Requirement {
    /// Returns what `end` fails among these properties, or `None` if it fails nothing.
    pub fn failed_by(end: &RunState<AnyProtocol>, properties: Vec<&'static str>) -> Option<Self> {
        let is_violated = end.statuses().any(|(name, status)| {
            status == VerdictStatus::Violated && properties.contains(&name) && !is_assumption(name)
        });
        if is_violated {
            return Some(Self { properties, goal: None });
        }

        // A run that goes on may still reach its goal.
        if !end.engine().is_quiescent() {
            return None;
        }
        let missed = end.monitors().iter().find(|monitor| {
            let status = monitor.status(end.engine());
            monitor.must_hold_eventually()
                && properties.contains(&monitor.name())
                && matches!(status, VerdictStatus::Pending | VerdictStatus::Impossible)
        })?;
        Some(Self { properties, goal: Some(missed.name()) })
    }

    fn is_violated(&self, run: &RunState<AnyProtocol>) -> bool {
        run.statuses().any(|(name, status)| {
            status == VerdictStatus::Violated && self.properties.contains(&name)
        })
    }

    fn is_met(&self, run: &RunState<AnyProtocol>) -> bool {
        let is_decided = |(name, status): (&'static str, VerdictStatus)| match self.goal {
            Some(goal) if goal == name => {
                status == VerdictStatus::Holds && run.engine().is_quiescent()
            }
            _ => status != VerdictStatus::Unknown || !self.properties.contains(&name),
        };
        let is_checked = !python::is_at_limit(&python::scripts(run.engine()));
        is_checked && !self.is_violated(run) && run.statuses().all(is_decided)
    }
}

/// A changed run that meets the requirement.
struct SafeRun {
    run: Box<OpenRun>,
    reactions: Reactions,
}

/// The experiments on one counterexample.
pub struct Experiment<'a> {
    recording: Recording,
    requirement: Requirement,
    /// True if a run keeps the program's assumptions.
    is_allowed: &'a dyn Fn(&OpenRun) -> bool,
    /// The effects of each move in the counterexample.
    reactions: Reactions,
    replays: u32,
    /// The count of the interpreter's operations at the start.
    operations: u64,
}

impl<'a> Experiment<'a> {
    /// Prepares the experiments on a scenario that fails by its step `at`. Returns `None` unless
    /// its unchanged moves fail too, because no changed ones could then be trusted.
    pub fn new(
        scenario: Scenario,
        requirement: Requirement,
        is_allowed: &'a dyn Fn(&OpenRun) -> bool,
    ) -> Option<Self> {
        let operations = python::operation_count();
        let recording = Recording::new(scenario, &requirement)?;
        let mut unchanged = Replay::of(&recording, &recording.moves, &requirement)?;
        unchanged.finish(&requirement);
        if requirement.is_met(&unchanged.run) {
            return None;
        }

        let reactions = unchanged.reactions;
        Some(Self { recording, requirement, is_allowed, reactions, replays: 0, operations })
    }

    /// Returns up to `wanted` causes, the most telling first. Texts call the processes `p0`, `p1`, ...
    pub fn find_causes(mut self, wanted: usize, language: Language) -> Vec<CheckedCause> {
        let mut causes = Vec::new();
        // A message that arrives late is a cause only once, however many events overtake it.
        let (mut overtaking, mut overtaken) = (Vec::<Move>::new(), Vec::<Move>::new());
        for change in self.recording.changes() {
            let is_exhausted = self.replays >= MAX_REPLAYS
                || python::operation_count() - self.operations >= MAX_OPERATIONS;
            if causes.len() >= wanted || is_exhausted {
                break;
            }
            let is_redundant = match &change {
                Change::Swap(first, second) => {
                    overtaking.contains(first) || overtaken.contains(second)
                }
                Change::TakeBack(_) => false,
                Change::TakeBackWithTimeouts(_) => !causes.is_empty(),
            };
            if is_redundant {
                continue;
            }

            let Some(safe) = self.try_change(&change) else { continue };
            if let Change::Swap(first, second) = &change {
                overtaken.push(second.clone());
                if self.commute(first, second, &safe) {
                    continue;
                }
                overtaking.push(first.clone());
            }
            causes.extend(self.describe(&change, &safe, language));
        }
        causes
    }

    fn try_change(&mut self, change: &Change) -> Option<SafeRun> {
        let moves = self.recording.moves_with(change)?;
        self.replays += 1;
        let mut replay = Replay::of(&self.recording, &moves, &self.requirement)?;

        // An impossible move is skipped, but not one that the cause would speak of.
        let is_taken = |it: &Move| replay.reactions.contains_key(&it.step);
        let is_carried_out = match change {
            Change::Swap(_, second) => {
                let mut earlier = moves.iter().take_while(|it| *it != second);
                is_taken(second)
                    && earlier.all(|it| it.process != second.process || it.is_lost || is_taken(it))
            }
            Change::TakeBack(fault) | Change::TakeBackWithTimeouts(fault) => {
                !matches!(fault.action, Action::Drop(_)) || is_taken(fault)
            }
        };
        if !is_carried_out {
            return None;
        }

        let at = replay.finish(&self.requirement);
        if !self.requirement.is_met(&replay.run) {
            return None;
        }

        // The reader gets a link, so it is the link's run that must be safe.
        let original = &self.recording.scenario;
        let scenario = Scenario {
            interventions: replay.interventions,
            at,
            notes: Default::default(),
            figure: Figure { names: original.figure.names.clone(), ..Figure::default() },
            ..original.clone()
        };
        let run = open_at_link_step(Link { scenario, checks: Vec::new() }).ok()?;
        let is_safe = self.requirement.is_met(run.machine().state()) && (self.is_allowed)(&run);
        is_safe.then_some(SafeRun { run, reactions: replay.reactions })
    }

    /// True if two moves do the same in either order. The swap has then helped only through the
    /// moves that it took along.
    fn commute(&self, first: &Move, second: &Move, safe: &SafeRun) -> bool {
        let (Some(one), Some(other)) =
            (safe.reactions.get(&first.step), safe.reactions.get(&second.step))
        else {
            return false;
        };
        let is_unchanged = self.reactions.get(&first.step) == Some(one)
            && self.reactions.get(&second.step).is_none_or(|before| before == other);
        is_unchanged && one.writes.keys().all(|variable| !other.writes.contains_key(variable))
    }
}
