//! Interventions, the faults and requests that a user injects into a run: the [`Action`] type, the
//! values that it holds, and its syntax in URLs and scripts.

mod action;
mod clock;
mod ids;
mod kind;
mod network;
mod semantics;
mod syntax;

pub use action::{Action, HONEST_BEHAVIOUR};
pub use clock::{LocalClock, Time};
pub use ids::{MessageId, ProcessId, TimerId};
pub use network::{CanvasPosition, LinkQuality};
pub use semantics::{CrashRetention, CrashSemantics, RecoveredState, Recovery, Schedule};
pub use syntax::{
    Intervention, InterventionError, action_verb_list, format_actions, format_continuation,
    letter_for_verb, parse_continuation, parse_crash_semantics, parse_schedule, verb_for_letter,
};
