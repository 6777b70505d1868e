//! The interface between the episode generator and the run that it extends.

use super::swarm::SwarmConfig;
use crate::explore::FaultCounts;
use crate::explore::environment::Environment;
use crate::explore::shape::ValueShape;
use bivalent_engine::sim::{KeyedRng, ProcessId, ProcessSet};

/// The maximum number of forgeries or stale messages tried to find one that has an effect.
pub const MAX_TRIES: usize = 12;

/// A run that offers the moves of its system model. Cloning it is cheap.
pub trait Run: Clone {
    type Message: Clone;
    type Move;

    /// True if a process can stay down, and a message or timer can hold up other moves.
    const HAS_GLOBAL_MOVES: bool;

    fn environment(&self) -> &Environment;

    fn is_client(&self, p: ProcessId) -> bool;

    /// True if `p` can handle a message, a timer or a request.
    fn is_ready(&self, p: ProcessId) -> bool;

    fn move_count(&self) -> usize;

    fn has_moved(&self, p: ProcessId) -> bool;

    fn remaining_budget(&self) -> FaultCounts;

    fn status(&self) -> RunStatus;

    fn in_transit(&self) -> &[Self::Message];

    /// Returns the sender and the receiver of a message.
    fn link(&self, message: &Self::Message) -> (ProcessId, ProcessId);

    fn shape(&self, message: &Self::Message) -> ValueShape;

    fn is_same(a: &Self::Message, b: &Self::Message) -> bool;

    /// True if the receiver would do more than reply to a message.
    fn causes_progress(&self, message: &Self::Message) -> bool;

    /// Returns a move that precedes the next step of `p`, such as a pending random choice.
    fn urgent_move(&self, p: ProcessId, draw: &mut Draw) -> Option<Self::Move>;

    /// Returns the delivery of a message, or of one that is ahead of it on a FIFO link.
    fn delivery(&self, message: &Self::Message, draw: &mut Draw) -> Option<Self::Move>;

    /// Returns the moves of `p` that need no message.
    fn actions(&self, p: ProcessId, draw: &mut Draw) -> Vec<Action<Self::Move>>;

    /// False for an action that changes nothing or breaks an assumption.
    fn is_useful(&self, one: &Self::Move) -> bool;

    /// Returns a Byzantine move against a member of `group`. Messages that it changes join `wave`.
    fn forge(
        &mut self,
        wave: &mut Vec<Self::Message>,
        group: ProcessSet,
        draw: &mut Draw,
    ) -> Option<Self::Move>;

    /// Returns the messages that `p` has received and whose duplicate could arrive now, each with
    /// the index of its move.
    fn duplicable_messages(&self, p: ProcessId) -> Vec<(usize, Self::Message)>;

    /// Duplicates the message received in move `nth` after the fact, because the search learns only
    /// later which duplicate matters.
    fn duplicate(&mut self, nth: usize);

    /// Applies a move, which a random crash may interrupt. Returns `None` if it changes nothing or
    /// breaks an assumption.
    fn step(
        &mut self,
        one: Self::Move,
        observed: Observed,
        draw: &mut Draw,
    ) -> Option<Step<Self::Message>>;
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum RunStatus {
    Open,
    /// The run is what the search looks for.
    Found,
    /// The run has broken a timing assumption, so later violations do not count.
    Untimely,
    /// The search has reached its limit on memory or on a program's operations.
    OutOfResources,
}

/// The source of the random decisions in one run.
pub struct Draw {
    pub swarm: SwarmConfig,
    pub rng: KeyedRng,
}

impl Draw {
    pub fn percent(&mut self, percent: u16) -> bool {
        self.rng.chance(10 * percent)
    }
}

/// A move that needs no message.
pub struct Action<M> {
    pub kind: ActionKind,
    pub cost: FaultCounts,
    pub one: M,
}

/// The kind of an action, which is equal for the same timer or request at every process.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ActionKind {
    /// A recovery or a resumption.
    Continue,
    Crash,
    Byzantine,
    Request(u64),
    Timer(u64),
}

/// The effects of a step that count as its statements.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Observed {
    Nothing,
    /// Its outputs and its first message.
    Outputs,
    /// Those, and its writes to stable storage.
    Storage,
}

/// A summary of an applied move.
pub struct Step<M> {
    pub received: Option<M>,
    /// A hash of the timer that fired.
    pub timer: Option<u64>,
    pub sent: Vec<M>,
    pub statements: Vec<ValueShape>,
    /// True if the step has an output or sends several messages.
    pub is_more_than_reply: bool,
    /// The time that the move took beyond that of an ordinary step, in steps.
    pub extra_cost: u64,
}
