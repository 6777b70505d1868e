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
//! All arithmetic is on integers, and every random draw is keyed by its purpose (see [`KeyedRng`]), so
//! a scenario gives the same run natively and in every browser.

mod byzantine;
mod configuration;
mod digest;
mod engine;
mod envelope;
mod event;
mod footprint;
mod global_state;
mod network;
mod process;
mod process_state;
mod refusal;
mod rng;
mod signature;
mod system_model;

pub use bivalent_wire::intervention::{
    Action, CanvasPosition, CrashRetention, CrashSemantics, HONEST_BEHAVIOUR, LinkQuality,
    LocalClock, MessageId, ProcessId, RecoveredState, Recovery, Schedule, Time, TimerId,
};
pub use bivalent_wire::{FailureModel, ProcessStatus};
pub use byzantine::{ByzantineState, ForgeError, MessageField};
pub use configuration::{Configuration, MessageBuffer};
pub use digest::{Digest, digest_of};
pub use engine::{DeliveryState, Engine, EngineSettings, SimEnvironment};
pub use envelope::Envelope;
pub use event::{Event, NullObserver, ObservedEffect, Observer};
pub use footprint::{EffectSource, MAX_MEMORY, MemoryOverrun, StateSize};
pub use global_state::{GlobalState, LocalState};
pub use network::{LossReason, Network, PARTS_PER_THOUSAND, SendOutcome};
pub use process::{Context, Effect, Effects, Process, ProcessSet};
pub use process_state::{LocalEvent, PendingTimer, ProcessState};
pub use refusal::InterventionRefusal;
pub use rng::{KeyedRng, RngStream};
pub use signature::Signed;
pub use system_model::{CrashModel, SearchRequest, SystemModel, TimerRole, Timing};
