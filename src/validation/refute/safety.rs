//! An independent oracle for safety properties. It uses only the processes' states, inputs and
//! outputs, never the monitors' state.

use super::{FalseClaim, Machine, State};
use bivalent_engine::check::{Value, VerdictStatus};
use bivalent_engine::run::{LoggedEffect, ProtocolText};
use bivalent_engine::sim::{Action, Event, MessageId, ProcessId, RecoveredState, Recovery};
use bivalent_protocols::AnyProcess;
use bivalent_wire::property::{AGREEMENT, ASSUMPTIONS, TERMINATION, VALIDITY, is_assumption};
use bivalent_wire::words::{Language, VALUE_MARK};
use std::collections::{BTreeMap, BTreeSet};

/// The properties that are not safety guarantees of an algorithm: liveness, assumptions, the
/// consequences of a flipped bit, and ordering through an out-of-band channel.
const NON_SAFETY_PROPERTIES: [&str; 6] =
    [TERMINATION, ASSUMPTIONS, "no-fault", "no-error", "no-failure", "telephone"];

/// An independent checker of safety properties, which records the proposals, decisions and commits
/// of a run.
#[derive(Default)]
pub struct SafetyOracle {
    /// True if the algorithm is as published, without an injected bug.
    is_correct: bool,
    /// True if the algorithm's assumptions have held throughout the run.
    assumptions_held: bool,
    proposed: BTreeSet<Value>,
    /// True if a value was decided before it was proposed.
    has_unproposed_decision: bool,
    decided: BTreeSet<(ProcessId, Value)>,
    /// For each log index, the entries that correct processes have committed there.
    committed: BTreeMap<u32, BTreeSet<String>>,
    lost_disk: BTreeSet<ProcessId>,
    /// The last message delivered on each network link, by (sender, receiver).
    last_delivered: BTreeMap<(ProcessId, ProcessId), MessageId>,
}

impl SafetyOracle {
    pub fn new(is_correct: bool) -> Self {
        Self { is_correct, assumptions_held: true, ..Self::default() }
    }

    /// Records the current step and compares the oracle's verdicts with the monitors'.
    pub fn check_step(&mut self, machine: &Machine) -> Result<(), FalseClaim> {
        self.record_event(machine)?;
        self.record_states(machine);
        let status = |property: &str| super::liveness::status(machine.state(), property);
        // If only liveness is lost, `statements` still checks the guarantee that the explanation
        // gives.
        let mut assumptions = machine.state().statuses().filter(|(name, _)| is_assumption(name));
        self.assumptions_held &= assumptions.all(|(_, it)| it != VerdictStatus::Impossible);
        let values: BTreeSet<Value> = self.decided.iter().map(|(_, value)| *value).collect();
        self.has_unproposed_decision |= !values.is_subset(&self.proposed);
        let by: BTreeSet<ProcessId> = self.decided.iter().map(|(p, _)| *p).collect();
        let diverged = self.committed.iter().find(|(_, held)| held.len() > 1);
        // For a log, `agreement` may mean that all replicas get the entries. Their equality is then
        // a property of its own.
        let has_own_name =
            ["one-value", "state-machine-safety"].iter().any(|property| status(property).is_some());
        let has_diverged = diverged.is_some();
        let facts = [
            (AGREEMENT, values.len() > 1 || has_diverged && !has_own_name, !values.is_empty()),
            ("one-value", has_diverged, false),
            ("integrity", self.decided.len() > by.len(), !values.is_empty()),
            (VALIDITY, self.has_unproposed_decision, !values.is_empty()),
        ];
        for (property, is_broken, is_known) in facts {
            let Some(status) = status(property) else { continue };
            let is_reported = status == VerdictStatus::Violated;
            if is_broken && !is_reported || is_known && is_reported && !is_broken {
                let decided = &self.decided;
                let proposed = &self.proposed;
                return Err(FalseClaim {
                    claim: property,
                    description: format!(
                        "{property} {}; but decided are {decided:?}, proposed {proposed:?}, and settled \
                        differently {diverged:?}",
                        status.name()
                    ),
                });
            }
        }
        if self.is_correct
            && self.assumptions_held
            && let Some(property) = violated_safety(machine)
        {
            let description = format!("{property} is violated, though no rule is broken");
            return Err(FalseClaim { claim: "the algorithm of the paper", description });
        }
        Ok(())
    }

    /// Records the event and the outputs of the current step.
    fn record_event(&mut self, machine: &Machine) -> Result<(), FalseClaim> {
        let log = machine.log();
        let step = machine.step();
        let values = |output| machine.protocol().values(output);
        self.proposed.extend(log.outputs(step).filter_map(|(_, output)| values(output).1));
        // A process that crashes in the middle of a step no longer shows the decision that it made
        // in that step.
        let configuration = machine.engine().configuration();
        let of_crashed =
            log.outputs(step).filter(|(p, _)| configuration.state_of(*p).status.is_down());
        let mut lost = of_crashed.filter_map(|(p, output)| Some((p, values(output).0?))).peekable();
        // A committed log entry does not count as a decision of a process.
        let has_log =
            || machine.protocol().replicated_log(machine.engine(), Language::English).is_some();
        if lost.peek().is_some() && !has_log() {
            self.decided.extend(lost);
        }
        if step == 0 && machine.engine().crash_semantics().recovery == Recovery::Amnesia {
            self.record_lost_disk(machine);
        }
        let Some(event) = log.event(step) else { return Ok(()) };
        match event {
            Event::Deliver { id, to, .. } if machine.engine().network().fifo => {
                let last = self.last_delivered.insert((id.from, *to), *id);
                if let Some(last) = last.filter(|last| (last.nth, last.copy) > (id.nth, id.copy)) {
                    let description =
                        format!("{id} arrives after {last}, over a link that keeps the order");
                    return Err(FalseClaim { claim: "fifo", description });
                }
            }
            Event::Intervention(action) => match &**action {
                // An ignored input is not a proposal.
                Action::Input(_, input) if !is_ignored(log.effects(step)) => {
                    let said =
                        machine.protocol().describe_input(ProcessId(0), input, Language::English);
                    let number = said.rsplit(' ').next().unwrap_or_default();
                    let number = number.trim_start_matches(VALUE_MARK).parse().ok();
                    self.proposed.extend(number.map(Value));
                }
                Action::SetCrashSemantics(semantics) if semantics.recovery == Recovery::Amnesia => {
                    self.record_lost_disk(machine)
                }
                Action::Recover(p, disk) => {
                    let usual =
                        machine.engine().crash_semantics_of(*p).recovery == Recovery::Amnesia;
                    if disk.map_or(usual, |disk| disk == RecoveredState::Nothing) {
                        self.lost_disk.insert(*p);
                        self.record_lost_disk(machine);
                    }
                }
                _ => {}
            },
            _ => {}
        }
        Ok(())
    }

    /// Records a lost disk. This voids the guarantees, unless the protocol monitors its assumptions
    /// itself.
    fn record_lost_disk(&mut self, machine: &Machine) {
        let mut properties = machine.state().statuses();
        self.assumptions_held &= properties.any(|(name, _)| name == ASSUMPTIONS);
    }

    fn record_states(&mut self, machine: &Machine) {
        let configuration = machine.engine().configuration();
        for p in configuration.process_ids() {
            self.decided.extend(decision(machine.state(), p).map(|value| (p, value)));
        }
        let Some(log) = machine.protocol().replicated_log(machine.engine(), Language::English)
        else {
            return;
        };
        let last = log.stages.len() as u32;
        for row in &log.rows {
            for (holder, cell) in log.holders.iter().zip(&row.cells) {
                let p = ProcessId(holder.process);
                let is_byzantine = configuration.state_of(p).byzantine.is_some();
                let is_sound = !is_byzantine && !self.lost_disk.contains(&p);
                if let Some(what) = cell.what.clone().filter(|_| is_sound && cell.stage == last) {
                    self.committed.entry(row.index).or_default().insert(what);
                }
            }
        }
    }
}

/// Returns the decision that the state of a process shows.
pub fn decision(state: &State, p: ProcessId) -> Option<Value> {
    let configuration = state.engine().configuration();
    let (slot, n) = (configuration.state_of(p), configuration.process_count());
    state.protocol().process_summary(&slot.process, &slot.stable, n, Language::English).decided
}

/// The first violated safety property, unless a lost disk explains the violation.
pub fn violated_safety(machine: &Machine) -> Option<&'static str> {
    let mut properties = machine.state().statuses();
    let (property, _) = properties.find(|(name, status)| {
        *status == VerdictStatus::Violated
            && !NON_SAFETY_PROPERTIES.contains(name)
            && machine.state().promises(name)
    })?;
    (!is_due_to_lost_disk(machine, property)).then_some(property)
}

/// True if the steps cited as evidence for a violation of `property` include one at which a process
/// lost its disk.
fn is_due_to_lost_disk(machine: &Machine, property: &str) -> bool {
    let forgotten = machine.engine().storage_losses();
    let mut properties =
        machine.properties(Language::English).into_iter().filter(|one| one.name == property);
    !forgotten.is_empty()
        && properties
            .any(|one| forgotten.iter().any(|(step, _)| one.verdict.witness.contains(step)))
}

fn is_ignored(done: &[LoggedEffect<AnyProcess>]) -> bool {
    done.iter().any(|one| matches!(one, LoggedEffect::Ignored(..)))
}
