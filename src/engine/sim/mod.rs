//! A discrete-event simulator of processes and their network.
//!
//! This module is independent of protocols, properties, drawing and file formats. It has three
//! layers:
//!
//! * A [`Process`] is a deterministic state machine: it takes one event and returns [`Effect`]s as
//!   data.
//! * A [`Configuration`] is, as in FLP, the states of all processes, their stable storage and the
//!   message buffer. It is a value that can be cloned, compared and fingerprinted.
//! * An [`Engine`] adds the environment of a run: virtual time, the network that delays or loses
//!   messages, the schedule, local clocks and random numbers.
//!
//! All arithmetic is on integers, and every random draw is keyed by its purpose (see [`Dice`]), so
//! a scenario gives the same run natively and in every browser.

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
