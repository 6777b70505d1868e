//! The result of a check, and the resources that it may use.

use bivalent_portfolio::tuning::{MAX_BOUNDED_SEARCH_BYTES, MAX_PROGRAM_OPERATIONS};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

/// The result of a check within a fault budget. It has no default, so that a check which stops
/// early cannot pass for one that has succeeded.
#[must_use]
pub enum Check<Run> {
    /// Every run within the budget was examined.
    Proved,
    Refuted(Run),
    GaveUp(Obstacle),
}

/// The reason why a check has no answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// It has reached one of its [`Limits`].
    Resources,
    /// Some runs need more timeouts or requests than the budget allows.
    CutOff,
    /// From some state, no continuation counts as fair, so liveness would hold only vacuously.
    NoFairRun,
    /// In a loop, a Byzantine process may decide which timer fires first.
    SteeredTimers,
    /// A task still waits, long after the budget has cut its run off.
    StillWaiting,
    /// The simulator does not reproduce the run that was found.
    NoReplay,
}

impl Obstacle {
    /// Returns the reason as a sentence.
    pub fn phrase(self) -> Phrase {
        match self {
            Self::Resources => phrase!("There are too many states.", "状态太多。"),
            Self::CutOff => phrase!(
                "Some runs need more timeouts or requests than the bounds allow.",
                "有些运行需要的超时或请求超出了搜索范围。"
            ),
            Self::NoFairRun => phrase!(
                "The search cannot judge runs in which a timer repeats while a message is always in transit.",
                "有些运行中定时器反复触发，同时始终有消息在途，搜索无法判定这样的运行。"
            ),
            Self::SteeredTimers => phrase!(
                "The search cannot judge loops in which the time of a Byzantine message decides which timer fires first.",
                "有些循环中，拜占庭消息的到达时刻决定了哪个定时器先触发，搜索无法判定这样的循环。"
            ),
            Self::StillWaiting => phrase!(
                "A task still waits for a lock when a run is continued beyond the bounds.",
                "把运行延续到搜索范围之外，仍有任务在等待锁。"
            ),
            Self::NoReplay => phrase!(
                "The search found a stuck run that the simulator does not reproduce.",
                "搜索找到了一次卡住的运行，但模拟器无法重现它。"
            ),
        }
    }
}

/// The resources of one check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    pub states: usize,
    pub bytes: u64,
    /// The operations of the user's program.
    pub operations: u64,
}

impl Limits {
    /// The limits within a round of the automatic search.
    pub const ROUND: Self = Self {
        states: usize::MAX,
        bytes: MAX_BOUNDED_SEARCH_BYTES,
        operations: MAX_PROGRAM_OPERATIONS,
    };

    pub(crate) fn with_max_states(self, states: usize) -> Self {
        Self { states: self.states.min(states), ..self }
    }
}
