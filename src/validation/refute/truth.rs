//! An independent oracle for safety properties. It uses only the processes' states, inputs and
//! outputs, never the monitors' state.

use super::Wrong;
use bivalent_engine::check::{Status, Value};
use bivalent_engine::run::{Happening, Machine, Protocol, Words};
use bivalent_engine::sim::{
    Action, CrashSemantics, Event, Memory, MessageId, Process, ProcessId, Recovery,
};
use bivalent_wire::property::{AGREEMENT, ASSUMPTIONS, TERMINATION, VALIDITY};
use bivalent_wire::words::Language;
use std::collections::{BTreeMap, BTreeSet};

/// The properties that are not safety guarantees of an algorithm: liveness, assumptions, the
/// consequences of a flipped bit, and ordering through an out-of-band channel.
const OTHER_LANES: [&str; 6] =
    [TERMINATION, ASSUMPTIONS, "no-fault", "no-error", "no-failure", "telephone"];

/// The oracle's record of a run so far.
pub struct Truth {
    /// True if the algorithm is as published, without a seeded bug.
    is_correct: bool,
    /// True if the algorithm's assumptions have held throughout the run.
    is_promised: bool,
    proposed: BTreeSet<Value>,
    /// True if a value was decided before it was proposed.
    is_invented: bool,
    decided: BTreeSet<(ProcessId, Value)>,
    /// For each log index, the entries that correct processes have committed there.
    settled: BTreeMap<u32, BTreeSet<String>>,
    forgetful: BTreeSet<ProcessId>,
    /// The last message delivered on each link.
    last: BTreeMap<(ProcessId, ProcessId), MessageId>,
}

impl Truth {
    pub fn new(is_correct: bool) -> Self {
        Self {
            is_correct,
            is_promised: true,
            proposed: BTreeSet::new(),
            is_invented: false,
            decided: BTreeSet::new(),
            settled: BTreeMap::new(),
            forgetful: BTreeSet::new(),
            last: BTreeMap::new(),
        }
    }

    /// Records the current step and compares the oracle's verdicts with the monitors'.
    pub fn look<P: Protocol + Words>(&mut self, machine: &Machine<P>) -> Result<(), Wrong> {
        self.hear(machine)?;
        self.see(machine);
        let status = |wanted: &str| {
            let mut all = machine.moment().statuses();
            all.find(|(name, _)| *name == wanted).map(|(_, status)| status)
        };
        // If only liveness is lost, `statements` still checks the guarantee that the explanation
        // gives.
        if status(ASSUMPTIONS) == Some(Status::Impossible) {
            self.is_promised = false;
        }
        let values: BTreeSet<Value> = self.decided.iter().map(|(_, value)| *value).collect();
        self.is_invented |= !values.is_subset(&self.proposed);
        let by: BTreeSet<ProcessId> = self.decided.iter().map(|(p, _)| *p).collect();
        let parted = self.settled.iter().find(|(_, held)| held.len() > 1);
        // For a log, `agreement` may mean that all replicas get the entries. Their equality is then
        // a property of its own.
        let has_own_name =
            ["one-value", "state-machine-safety"].iter().any(|lane| status(lane).is_some());
        let is_parted = parted.is_some();
        let facts = [
            (AGREEMENT, values.len() > 1 || is_parted && !has_own_name, !values.is_empty()),
            ("one-value", is_parted, false),
            ("integrity", self.decided.len() > by.len(), !values.is_empty()),
            (VALIDITY, self.is_invented, !values.is_empty()),
        ];
        for (lane, is_broken, is_known) in facts {
            let Some(status) = status(lane) else { continue };
            let is_told = status == Status::Violated;
            if is_broken && !is_told || is_known && is_told && !is_broken {
                let (decided, proposed) = (&self.decided, &self.proposed);
                return Err(Wrong {
                    claim: lane,
                    told: format!(
                        "{lane} {}; but decided are {decided:?}, proposed {proposed:?}, and settled \
                        differently {parted:?}",
                        status.name()
                    ),
                });
            }
        }
        match (self.is_correct && self.is_promised).then(|| violated_safety(machine)).flatten() {
            Some(lane) => Err(Wrong {
                claim: "the algorithm of the paper",
                told: format!("{lane} is violated, though no rule is broken"),
            }),
            None => Ok(()),
        }
    }

    /// Records the event and the outputs of the current step.
    fn hear<P: Protocol + Words>(&mut self, machine: &Machine<P>) -> Result<(), Wrong> {
        let (log, step) = (machine.log(), machine.step());
        let outputs = log.done(step).iter().filter_map(|done| match done {
            Happening::Output(_, output) => machine.protocol().values(output).1,
            _ => None,
        });
        self.proposed.extend(outputs);
        // A process that crashes in the middle of a step no longer shows the decision that it made
        // in that step.
        let configuration = machine.engine().configuration();
        let lost = log.done(step).iter().filter_map(|done| match done {
            Happening::Output(p, output) if configuration.slot(*p).status.is_down() => {
                machine.protocol().values(output).0.map(|value| (*p, value))
            }
            _ => None,
        });
        let mut lost = lost.peekable();
        // A committed log entry does not count as a decision of a process.
        let has_log = || machine.protocol().ledger(machine.engine(), Language::English).is_some();
        if lost.peek().is_some() && !has_log() {
            self.decided.extend(lost);
        }
        if step == 0 {
            self.mean(machine, machine.engine().crashes());
        }
        let Some(record) = log.record(step) else { return Ok(()) };
        match &record.event {
            Event::Deliver { id, to, .. } if machine.engine().network().fifo => {
                let last = self.last.insert((id.from, *to), *id);
                if let Some(last) = last.filter(|last| (last.nth, last.copy) > (id.nth, id.copy)) {
                    let told =
                        format!("{id} arrives after {last}, over a link that keeps the order");
                    return Err(Wrong { claim: "fifo", told });
                }
            }
            Event::Act(action) => match &**action {
                // An ignored input is not a proposal.
                Action::Input(_, input) if !is_ignored(log.done(step)) => {
                    let said = machine.protocol().input(ProcessId(0), input, Language::English);
                    let number = said.rsplit(' ').next().and_then(|word| word.parse().ok());
                    self.proposed.extend(number.map(Value));
                }
                Action::SetCrashSemantics(semantics) => self.mean(machine, *semantics),
                Action::Recover(p, memory) => {
                    let usual = machine.engine().crashes_of(*p).recovery == Recovery::Amnesia;
                    if memory.map_or(usual, |memory| memory == Memory::Nothing) {
                        self.forgetful.insert(*p);
                        self.forget(machine);
                    }
                }
                _ => {}
            },
            _ => {}
        }
        Ok(())
    }

    fn mean<P: Protocol>(&mut self, machine: &Machine<P>, semantics: CrashSemantics) {
        if semantics.recovery == Recovery::Amnesia {
            self.forget(machine);
        }
    }

    /// Records a lost disk. This voids the guarantees, unless the protocol monitors its assumptions
    /// itself.
    fn forget<P: Protocol>(&mut self, machine: &Machine<P>) {
        let mut lanes = machine.moment().statuses();
        self.is_promised &= lanes.any(|(name, _)| name == ASSUMPTIONS);
    }

    fn see<P: Protocol + Words>(&mut self, machine: &Machine<P>) {
        let configuration = machine.engine().configuration();
        let n = configuration.processes();
        for p in configuration.ids() {
            let slot = configuration.slot(p);
            let shown = machine
                .protocol()
                .portrait(&slot.process, &slot.stable, n, Language::English)
                .decided;
            self.decided.extend(shown.map(|value| (p, value)));
        }
        let Some(ledger) = machine.protocol().ledger(machine.engine(), Language::English) else {
            return;
        };
        let last = ledger.stages.len() as u32;
        for row in &ledger.rows {
            for (holder, cell) in ledger.holders.iter().zip(&row.cells) {
                let p = ProcessId(holder.process);
                let is_liar = configuration.slot(p).treason.is_some();
                let is_sound = !is_liar && !self.forgetful.contains(&p);
                if let Some(what) = cell.what.clone().filter(|_| is_sound && cell.stage == last) {
                    self.settled.entry(row.place).or_default().insert(what);
                }
            }
        }
    }
}

/// The first violated safety property, unless a lost disk explains the violation.
pub fn violated_safety<P: Protocol + Words>(machine: &Machine<P>) -> Option<&'static str> {
    let mut lanes = machine.moment().statuses();
    let (lane, _) =
        lanes.find(|(name, status)| *status == Status::Violated && !OTHER_LANES.contains(name))?;
    (!is_of_forgetting(machine, lane)).then_some(lane)
}

/// True if the witness of a violation includes a step at which a process lost its disk.
fn is_of_forgetting<P: Protocol + Words>(machine: &Machine<P>, lane: &str) -> bool {
    let forgotten = machine.engine().forgotten();
    let mut lanes = machine.lanes(Language::English).into_iter().filter(|one| one.name == lane);
    !forgotten.is_empty()
        && lanes.any(|one| forgotten.iter().any(|(step, _)| one.verdict.witness.contains(step)))
}

fn is_ignored<P: Process>(done: &[Happening<P>]) -> bool {
    done.iter().any(|one| matches!(one, Happening::Ignored(..)))
}
