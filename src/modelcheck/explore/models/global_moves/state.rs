//! A global state and its moves, as data.

use super::zone::Zone;
use bivalent_engine::sim::{ProcessId, digest_of};
use bivalent_statespace::Id;

/// A message in transit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct InTransit {
    pub id: Id,
    /// True if the sender crashed in the step that sent it, so that it may never have left.
    pub is_interrupted: bool,
}

/// The faults and rounds of a run so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Usage {
    pub crashes: u8,
    pub timeouts: u8,
    pub duplicates: u8,
    pub byzantine: u8,
    pub rounds: u8,
    /// The messages that Byzantine processes have made up.
    pub inventions: u8,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct State {
    pub locals: Vec<Id>,
    /// Sorted by id, or on FIFO links by link and then by age.
    pub messages: Vec<InTransit>,
    /// Empty unless timers are on time.
    pub deadlines: Zone,
    /// The button presses at each process; empty if the search presses none.
    pub presses: Vec<u8>,
    pub monitors: Id,
    pub usage: Usage,
    /// False while only crashes and Byzantine onsets have happened since the start of the search.
    pub has_begun: bool,
}

impl State {
    pub fn fingerprint(&self) -> u64 {
        self.loop_fingerprint().wrapping_add(self.timeouts_hash())
    }

    /// The amount by which [`Self::fingerprint`] exceeds [`Self::loop_fingerprint`].
    pub fn timeouts_hash(&self) -> u64 {
        u64::from(self.usage.timeouts).wrapping_mul(0x9E37_79B9_7F4A_7C15)
    }

    /// A fingerprint that is equal for states that differ only in their number of timeouts.
    pub fn loop_fingerprint(&self) -> u64 {
        let Self { locals, messages, deadlines, presses, monitors, usage, has_begun } = self;
        let usage = Usage { timeouts: 0, ..*usage };
        digest_of(&(locals, messages, deadlines, presses, monitors, usage, has_begun)) as u64
    }

    /// Appends the state vector.
    pub fn write(&self, to: &mut Vec<u32>) {
        let Self { locals, messages, deadlines, presses, monitors, usage, has_begun } = self;
        let Usage { crashes, timeouts, duplicates, byzantine, rounds, inventions } = *usage;
        let faults = [crashes, timeouts, duplicates, byzantine];
        let counts = [u8::from(*has_begun), rounds, inventions, 0];
        to.extend([faults, counts].map(u32::from_le_bytes));
        to.extend([*monitors, locals.len() as u32, messages.len() as u32, presses.len() as u32]);
        to.extend(locals);
        assert!(
            messages.iter().all(|it| it.id >> 31 == 0),
            "the id of a message leaves a bit free"
        );
        to.extend(messages.iter().map(|it| it.id << 1 | u32::from(it.is_interrupted)));
        to.extend(presses.iter().map(|count| u32::from(*count)));
        deadlines.write(to);
    }

    /// Reads the words of [`Self::write`].
    pub fn read(words: &[u32]) -> Self {
        let (&[faults, counts, monitors, lengths @ ..], mut words) =
            words.split_first_chunk::<6>().expect("a state has its lengths");
        let [crashes, timeouts, duplicates, byzantine] = faults.to_le_bytes();
        let [has_begun, rounds, inventions, _] = counts.to_le_bytes();
        let [locals, messages, presses] = lengths
            .map(|length| words.split_off(..length as usize).expect("a state has its parts"));
        let message = |word: &u32| InTransit { id: word >> 1, is_interrupted: word & 1 == 1 };
        Self {
            locals: locals.to_vec(),
            messages: messages.iter().map(message).collect(),
            deadlines: Zone::read(words),
            presses: presses.iter().map(|count| *count as u8).collect(),
            monitors,
            usage: Usage { crashes, timeouts, duplicates, byzantine, rounds, inventions },
            has_begun: has_begun == 1,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MoveKind {
    Deliver {
        message: InTransit,
        /// The index of the forged variant that arrives in its place.
        forgery: Option<u8>,
        /// True if a copy stays in transit.
        is_duplicate: bool,
    },
    /// The arrival of a message that its Byzantine sender has made up.
    Invent(Id),
    Fire(Id),
    Choose(u32),
    /// A request that the process offers.
    Request(Id),
    /// A request through a button of a program. Each process has a limited number of them.
    Press(Id),
    Crash,
    Recover,
    Resume,
    BecomeByzantine,
}

/// The limit that a move counts toward, besides those that its kind and its faults imply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cost {
    Free,
    Timeout,
    Round,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Move {
    pub process: ProcessId,
    pub kind: MoveKind,
    pub cost: Cost,
    /// True if time passes first: for a timer until its deadline, and otherwise for any duration up
    /// to the next deadline. The messages that [cannot wait](super::system::System::outlasts_wait)
    /// are lost.
    pub waits: bool,
    pub crash: Option<Interruption>,
}

impl Move {
    /// Creates a move that is free and happens at once.
    pub fn new(process: ProcessId, kind: MoveKind) -> Self {
        Self { process, kind, cost: Cost::Free, waits: false, crash: None }
    }

    /// True if the move is a fault or includes one, so that no run has to take it.
    pub fn has_fault(self) -> bool {
        let is_fault =
            matches!(self.kind, MoveKind::Crash | MoveKind::BecomeByzantine | MoveKind::Invent(_));
        is_fault || self != self.without_faults()
    }

    /// Returns the move without its forgery, duplicate and crash.
    pub fn without_faults(self) -> Self {
        let kind = match self.kind {
            MoveKind::Deliver { message, .. } => {
                MoveKind::Deliver { message, forgery: None, is_duplicate: false }
            }
            other => other,
        };
        Self { kind, crash: None, ..self }
    }
}

/// A crash in the middle of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Interruption {
    /// Any of the step's messages may not have left.
    WhileSending,
    /// The process crashes before the end of its step, and any of the earlier messages may not have
    /// left. Holds an index into the step's `crashes`.
    AtPoint(u16),
}
