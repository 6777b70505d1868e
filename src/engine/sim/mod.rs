//! The simulator: a discrete-event simulation of processes and their network.
//!
//! This module knows no protocol, property, picture or file format. It has three layers:
//!
//! * a [`Process`] is a deterministic state machine: one stimulus in, [`Effect`]s out as data;
//! * a [`Configuration`] is FLP's word for the states of all processes, their stable storage and
//!   the message buffer: a value that can be cloned, compared and fingerprinted;
//! * an [`Engine`] is what surrounds a configuration in a run: virtual time, the network that
//!   decides each message's fate, the schedule, local clocks and the dice.
//!
//! Everything is integer arithmetic, and every draw belongs to a name (see [`Dice`]), so the same
//! scenario gives the same run natively and in every browser.

mod configuration;
mod dice;
mod digest;
mod engine;
mod event;
mod footprint;
mod global_state;
mod network;
mod process;
mod refusal;
mod signature;
mod slot;
mod traitor;

pub use bivalent_wire::intervention::{
    Action, CrashSemantics, Keep, LinkQuality, LocalClock, Memory, MessageId, Place, ProcessId,
    Recovery, Schedule, Time, TimerId,
};
pub use bivalent_wire::{FailureModel, ProcessStatus as Status};
pub use configuration::{Buffer, Configuration, Envelope};
pub use dice::{Dice, Part};
pub use digest::{Digest, digest_of};
pub use engine::{Engine, EngineSettings, Flight, Surroundings};
pub use event::{Event, Nothing, Observer, Performed};
pub use footprint::{Exceeded, MAX_MEMORY, Source, StateSize};
pub use global_state::{GlobalState, LocalState};
pub use network::{Fate, Loss, Network, PARTS_PER_THOUSAND};
pub use process::{Context, Effect, Effects, Process, ProcessSet};
pub use refusal::Refusal;
pub use signature::Signed;
pub use slot::{PendingTimer, Slot, Stimulus};
pub use traitor::{Editable, HONEST, Treason, Unforgeable};
