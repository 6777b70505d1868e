//! The differences between a simulated run of a program and its ordinary run.

use crate::explore::{TracedRun, max_faults, system_model};
use bivalent_engine::run::RunState;
use bivalent_engine::sim::{
    Action, DeliveryState, KeyedRng, MessageId, Process, ProcessId, ProcessSet, ProcessStatus, Time,
};
use bivalent_protocols::AnyProtocol;
use bivalent_wire::FaultBudget;
use std::collections::BTreeSet;

/// The latency of a message that overtakes the others, in milliseconds.
pub const FAST_MS: u32 = 1;

/// The maximum number of slow messages in a run, and also that of fast ones.
const MAX_RETIMED_MESSAGES: usize = 12;

/// The maximum number of losses and duplicates in a run, and also that of crashes.
const MAX_FAULTS: usize = 4;

/// The numbers of steps after which a crashed process restarts. Each crash draws one.
const DOWNTIMES: [u32; 3] = [0, 1, 3];

/// The probability, in thousandths, that a crash keeps its process's last step from reaching a receiver.
const UNSENT_CHANCE: u16 = 300;

/// The faults that a program declares, and so must tolerate.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub struct DeclaredFaults {
    may_lose: bool,
    duplicates: usize,
    crashes: usize,
    recovers: bool,
}

impl DeclaredFaults {
    /// Returns the faults that remain possible from `start` on.
    pub fn of(start: &RunState<AnyProtocol>) -> Self {
        let model = system_model(start);
        let crashes = model.crashes.map_or(0, |_| usize::from(max_faults(start).crashes));
        Self {
            may_lose: model.loss == Some(true),
            duplicates: if model.duplication == Some(true) { MAX_FAULTS } else { 0 },
            crashes: crashes.min(MAX_FAULTS),
            recovers: model.crashes.is_some_and(|it| it.recovers),
        }
    }

    /// Leaves out the crashes and duplicates that exceed a budget.
    pub fn within(self, budget: FaultBudget) -> Self {
        Self {
            duplicates: self.duplicates.min(budget.duplicates.into()),
            crashes: self.crashes.min(budget.crashes.into()),
            ..self
        }
    }
}

/// A difference from the ordinary run.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Change {
    /// The message takes this many milliseconds.
    Latency(MessageId, u32),
    /// The run's `nth` random choice picks this option.
    Choice {
        nth: u32,
        option: u32,
    },
    Drop(MessageId),
    Duplicate(MessageId),
    /// The process crashes before the event number `step`, and restarts before the event `restart`.
    Crash {
        process: ProcessId,
        step: u32,
        restart: Option<u32>,
    },
    /// The crash before the event number `step` interrupts its process, whose latest messages to this
    /// receiver are never sent.
    Unsent {
        step: u32,
        to: ProcessId,
    },
}

impl Change {
    fn is_link_fault(&self) -> bool {
        matches!(self, Self::Drop(_) | Self::Duplicate(_))
    }

    fn is_crash(&self) -> bool {
        matches!(self, Self::Crash { .. })
    }
}

/// The changes of one run. With a generator, they are drawn as the run needs them.
#[derive(Default)]
pub struct Plan {
    pub changes: Vec<Change>,
    pub generator: Option<Generator>,
}

pub struct Generator {
    pub rng: KeyedRng,
    /// The longest latency, in milliseconds; `None` if latencies stay as they are.
    pub max_latency: Option<u32>,
    /// The probability, in thousandths, that a message gets another latency.
    pub chance: u16,
    /// True if the other messages are fast.
    pub hurries_others: bool,
    pub faults: DeclaredFaults,
    /// The probability, in thousandths, of a fault of each message and of a crash after each step.
    pub fault_chance: u16,
}

impl Plan {
    pub fn of(changes: Vec<Change>) -> Self {
        Self { changes, generator: None }
    }

    pub fn latencies(&self) -> impl Iterator<Item = (MessageId, u32)> {
        self.changes.iter().filter_map(|change| match *change {
            Change::Latency(id, millis) => Some((id, millis)),
            _ => None,
        })
    }

    pub fn has_faults(&self) -> bool {
        self.changes.iter().any(|it| it.is_link_fault() || it.is_crash())
    }

    fn latency(&mut self, message: MessageId) -> Option<u32> {
        let fast = self.latencies().filter(|(_, millis)| *millis == FAST_MS).count();
        let slow = self.latencies().count() - fast;
        let Some(Generator { rng, max_latency, chance, hurries_others, .. }) = &mut self.generator
        else {
            return self.latencies().find(|(id, _)| *id == message).map(|(_, millis)| millis);
        };

        let max = (*max_latency)?;
        let drawn = if max == FAST_MS { fast } else { slow };
        let millis = if drawn < MAX_RETIMED_MESSAGES && rng.chance(*chance) {
            // Equal delays keep the order of messages, and different ones change it.
            let tenths = if rng.chance(500) { 10 } else { 1 + rng.below(10) };
            (max / 10 * tenths).max(FAST_MS)
        } else if *hurries_others && fast < MAX_RETIMED_MESSAGES {
            FAST_MS
        } else {
            return None;
        };
        self.changes.push(Change::Latency(message, millis));
        Some(millis)
    }

    pub fn choice(&mut self, wanted: u32, options: u32) -> Option<u32> {
        let Some(Generator { rng, .. }) = &mut self.generator else {
            return self.changes.iter().find_map(|change| match *change {
                Change::Choice { nth, option } if nth == wanted => Some(option % options),
                _ => None,
            });
        };
        let option = rng.below(options);
        self.changes.push(Change::Choice { nth: wanted, option });
        Some(option)
    }

    /// Returns the action that loses or duplicates a message, if it suffers a fault.
    fn link_fault(&mut self, message: MessageId) -> Option<Action> {
        let (loss, duplicate) = (Change::Drop(message), Change::Duplicate(message));
        if let Some(Generator { rng, faults, fault_chance, .. }) = &mut self.generator {
            let count = self.changes.iter().filter(|it| it.is_link_fault()).count();
            let copies = self.changes.iter().filter(|it| matches!(it, Change::Duplicate(_)));
            let may_duplicate = copies.count() < faults.duplicates;
            let is_possible = (faults.may_lose || may_duplicate) && count < MAX_FAULTS;
            if is_possible && rng.chance(*fault_chance) {
                let is_lost = faults.may_lose && (!may_duplicate || rng.chance(500));
                self.changes.push(if is_lost { loss } else { duplicate });
            }
        }

        if self.changes.contains(&loss) {
            return Some(Action::Drop(message));
        }
        self.changes.contains(&duplicate).then_some(Action::Duplicate(message))
    }

    /// Returns the crashes and restarts that precede the event number `now` of `run`, and the losses
    /// of messages that are not `seen` yet and whose sending a crash interrupts.
    pub fn outages(
        &mut self,
        run: &RunState<AnyProtocol>,
        now: u32,
        seen: &BTreeSet<MessageId>,
    ) -> Vec<Action> {
        self.draw_crash(run, now, seen);

        let mut actions = Vec::new();
        for change in &self.changes {
            let Change::Crash { process, step, restart } = *change else { continue };
            if step == now {
                actions.push(Action::Crash(process));
                for (id, to) in latest_messages(run, process, seen) {
                    let is_unsent = self.changes.contains(&Change::Unsent { step, to });
                    actions.extend(is_unsent.then_some(Action::Drop(id)));
                }
            }
            actions.extend((restart == Some(now)).then_some(Action::Recover(process, None)));
        }
        actions
    }

    /// True if a process restarts after the event number `now`.
    pub fn has_later_restart(&self, now: u32) -> bool {
        let is_later =
            |it: &Change| matches!(it, Change::Crash { restart, .. } if *restart > Some(now));
        self.changes.iter().any(is_later)
    }

    fn draw_crash(
        &mut self,
        run: &RunState<AnyProtocol>,
        step: u32,
        seen: &BTreeSet<MessageId>,
    ) -> Option<()> {
        let Generator { rng, faults, fault_chance, .. } = self.generator.as_mut()?;
        let count = self.changes.iter().filter(|it| it.is_crash()).count();
        if count >= faults.crashes || !rng.chance(*fault_chance) {
            return None;
        }

        let all = run.engine().configuration();
        let candidates =
            all.processes_where(|it| it.status == ProcessStatus::Up && it.process.may_crash());
        let process = candidates.iter().nth(rng.below(candidates.len()) as usize)?;

        let downtime = DOWNTIMES[rng.below(DOWNTIMES.len() as u32) as usize];
        let restart = faults.recovers.then_some(step + downtime);
        self.changes.push(Change::Crash { process, step, restart });

        // A receiver gets all of its messages or none, so that a FIFO link has no gap.
        let receivers: ProcessSet = latest_messages(run, process, seen).map(|(_, to)| to).collect();
        for to in receivers.iter() {
            self.changes.extend(rng.chance(UNSENT_CHANCE).then_some(Change::Unsent { step, to }));
        }
        Some(())
    }
}

/// Gives each message that is not `seen` yet its fault and its latency in `plan`. Returns the last
/// arrival among those whose latency it has changed.
pub fn disturb_messages(
    run: &mut TracedRun<AnyProtocol>,
    plan: &mut Plan,
    seen: &mut BTreeSet<MessageId>,
) -> Option<Time> {
    // Faults come first, so that a duplicate gets a latency of its own.
    for (id, _) in unseen_messages(&run.run, seen) {
        plan.link_fault(id).and_then(|action| run.apply(action));
    }

    let mut last = None;
    for (id, delivery) in unseen_messages(&run.run, seen) {
        seen.insert(id);
        let Some(millis) = plan.latency(id) else { continue };
        let arrival = delivery.sent + Time::millis(millis.into());

        // A link stores whole milliseconds.
        let later = Time::millis(arrival.since(delivery.due).0.div_ceil(1000));
        let earlier = Time::millis(delivery.due.since(arrival).0 / 1000);
        let action = match millis {
            FAST_MS if earlier > Time(0) => Action::Hurry(id, earlier),
            _ if later > Time(0) => Action::Delay(id, later),
            _ => continue,
        };
        last = last.max(run.apply(action).map(|()| arrival));
    }
    last
}

/// Returns the messages that `sender` has just sent to other processes, with their receivers.
fn latest_messages(
    run: &RunState<AnyProtocol>,
    sender: ProcessId,
    seen: &BTreeSet<MessageId>,
) -> impl Iterator<Item = (MessageId, ProcessId)> {
    let engine = run.engine();
    engine.configuration().buffer.iter().filter_map(move |(key, it)| {
        let is_new = !seen.contains(&it.id) && engine.delivery_state(key).sent == engine.now();
        (is_new && it.id.from == sender && it.to != sender).then_some((it.id, it.to))
    })
}

fn unseen_messages(
    run: &RunState<AnyProtocol>,
    seen: &BTreeSet<MessageId>,
) -> Vec<(MessageId, DeliveryState)> {
    let engine = run.engine();
    // A message from a process to itself does not cross the network.
    let remote = engine.configuration().buffer.iter().filter(|(_, it)| it.id.from != it.to);
    let new = remote.filter(|(_, it)| !seen.contains(&it.id));
    new.map(|(key, it)| (it.id, engine.delivery_state(key))).collect()
}
