//! Interventions in a run: the [`Action`] type, the values that it holds, and its syntax in links and scripts.

mod action;
mod clock;
mod ids;
mod network;
mod semantics;
mod syntax;

pub use action::Action;
pub use clock::{LocalClock, Time};
pub use ids::{MessageId, ProcessId, TimerId};
pub use network::{LinkQuality, Place};
pub use semantics::{CrashSemantics, Keep, Memory, Recovery, Schedule};
pub use syntax::{
    BadIntervention, Intervention, gesture, letter_of, read_crashes, read_schedule, verb_of, verbs,
};
