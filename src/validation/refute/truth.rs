//! Safety computed again, from what processes show and were asked, and never from what monitors heard.

use super::Wrong;
use bivalent_engine::check::{Status, Value};
use bivalent_engine::run::{Happening, Machine, Protocol, Words};
use bivalent_engine::sim::{
    Action, CrashSemantics, Event, Memory, MessageId, Process, ProcessId, Recovery,
};
use bivalent_wire::property::{AGREEMENT, ASSUMPTIONS, TERMINATION, VALIDITY};
use bivalent_wire::words::Language;
use std::collections::{BTreeMap, BTreeSet};

/// Lanes that are about more than what an algorithm promises: what is awaited, what is presupposed, what becomes of a
/// flipped bit, and what people tell each other by telephone.
const OTHER_LANES: [&str; 6] =
    [TERMINATION, ASSUMPTIONS, "no-fault", "no-error", "no-failure", "telephone"];

/// What is known of a run so far.
pub struct Truth {
    /// Whether the algorithm is as its paper describes it.
    is_correct: bool,
    /// Whether what the algorithm presupposes was so all the time.
    is_promised: bool,
    proposed: BTreeSet<Value>,
    /// Whether a value was decided that nobody had proposed by then.
    is_invented: bool,
    decided: BTreeSet<(ProcessId, Value)>,
    /// What correct processes hold for good of a sequence that they have in common.
    settled: BTreeMap<u32, BTreeSet<String>>,
    forgetful: BTreeSet<ProcessId>,
    /// The last message that arrived over each link.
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

    /// Looks at the present step and compares it with the lanes.
    pub fn look<P: Protocol + Words>(&mut self, machine: &Machine<P>) -> Result<(), Wrong> {
        self.hear(machine)?;
        self.see(machine);
        let status = |wanted: &str| {
            let mut all = machine.moment().statuses();
            all.find(|(name, _)| *name == wanted).map(|(_, status)| status)
        };
        // Where only liveness is lost, `statements` goes on checking the guarantee that the reason gives.
        if status(ASSUMPTIONS) == Some(Status::Impossible) {
            self.is_promised = false;
        }
        let values: BTreeSet<Value> = self.decided.iter().map(|(_, value)| *value).collect();
        self.is_invented |= !values.is_subset(&self.proposed);
        let by: BTreeSet<ProcessId> = self.decided.iter().map(|(p, _)| *p).collect();
        let parted = self.settled.iter().find(|(_, held)| held.len() > 1);
        // Of a log, agreement may be that everybody gets its entries; that they are the same has a name of its own then.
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

    /// What happened in the present step.
    fn hear<P: Protocol + Words>(&mut self, machine: &Machine<P>) -> Result<(), Wrong> {
        let (log, step) = (machine.log(), machine.step());
        let outputs = log.done(step).iter().filter_map(|done| match done {
            Happening::Output(_, output) => machine.protocol().values(output).1,
            _ => None,
        });
        self.proposed.extend(outputs);
        // Whoever crashes in the middle of a step has forgotten by its end what it decided in it.
        let configuration = machine.engine().configuration();
        let lost = log.done(step).iter().filter_map(|done| match done {
            Happening::Output(p, output) if configuration.slot(*p).status.is_down() => {
                machine.protocol().values(output).0.map(|value| (*p, value))
            }
            _ => None,
        });
        let mut lost = lost.peekable();
        // What is settled in a log is no decision of a process.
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
                // What a process ignores it does not propose.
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

    /// Without stable storage nothing is promised, except where a lane says what is presupposed.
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

/// Whether the proof of a violation names the step at which somebody forgot everything.
fn is_of_forgetting<P: Protocol + Words>(machine: &Machine<P>, lane: &str) -> bool {
    let forgotten = machine.engine().forgotten();
    let mut lanes = machine.lanes(Language::English).into_iter().filter(|one| one.name == lane);
    !forgotten.is_empty()
        && lanes.any(|one| forgotten.iter().any(|(step, _)| one.verdict.witness.contains(step)))
}

fn is_ignored<P: Process>(done: &[Happening<P>]) -> bool {
    done.iter().any(|one| matches!(one, Happening::Ignored(..)))
}
