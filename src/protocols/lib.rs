//! The protocols, one folder each, and their registry.
//!
//! To add a protocol, add a folder, a `mod` line and a line in the registry below. The gallery, URL
//! parsing, parameter sweeps, determinism tests and the browser smoke test all iterate over this
//! list, and so do the browser's small engines.
//! Code shared by several protocols is in [`shared`].
#![deny(clippy::float_arithmetic)]

mod any;
pub mod attempts;
pub mod ben_or;
pub mod cases;
pub mod chandra_toueg;
pub mod chord;
pub mod commit;
pub mod diagram;
pub mod dls;
pub mod initially_dead;
pub mod kademlia;
pub mod lamport_clocks;
pub mod memory;
pub mod multi_paxos;
pub mod mutual_exclusion;
pub mod one_hop;
pub mod pastry;
pub mod paxos;
pub mod pbft;
pub mod peers;
pub mod physical_clocks;
pub mod primary_backup;
pub mod python;
pub mod raft;
pub mod register;
pub mod ring;
pub mod shared;
pub mod total_order;

use any::{
    BufferedProcess, Downcast, ErasedMonitor, ErasedOverlay, Inline, PROTOCOL_MISMATCH, TypedState,
    define_any_process, define_any_protocol, downcast_step, downcast_trace, erased_enum,
};
use bivalent_engine::check::{Monitor, Value};
use bivalent_engine::run::{
    BuiltInScenario, InputError, InputSpec, LazyTrace, ProcessSummary, Protocol, ProtocolInfo,
    ProtocolSettings, ProtocolText, Scenario,
};
use bivalent_engine::run::{Cause, IdSpace, OverlayQueries, Step, Transition};
use bivalent_engine::sim::{
    Context, Effect, Effects, ForgeError, GlobalState, LocalClock, MessageField, Process,
    ProcessId, ProcessSet,
};
use bivalent_wire::words::{Clause, Language, Phrase};
use bivalent_wire::{
    ArrowLabel, EventLabel, GridView, MessageComplexityView, ProgramView, ReplicatedLogView,
    SummaryView,
};
pub use shared::part::{Part, SmallEngine};
use shared::part::{define_parts, linked};
use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

macro_rules! registry {
    ($($module:ident::$Protocol:ident $Message:ident $Stable:ident $($Engine:ident)?,)*) => {
        define_any_process! { $($module::$Protocol $Message $Stable,)* }
        define_any_protocol! { $($module::$Protocol,)* }
        define_parts! { $($module $($Engine)?,)* }
    };
}

// Each protocol, with the storage of its messages and persistent state: types over 40 bytes go
// behind an `Arc`. The last word is its `SmallEngine`; without one, it needs the full engine.
// All protocols share one enum, so a large inline message would enlarge every message. The macro
// does not declare the modules, because `cargo fmt` would then skip them.
registry! {
    paxos::Paxos Inline Inline Paxos,
    raft::Raft Arc Inline Raft,
    multi_paxos::MultiPaxos Arc Inline Raft,
    lamport_clocks::LamportClocks Inline Inline Others,
    mutual_exclusion::MutualExclusion Arc Inline Others,
    total_order::TotalOrder Inline Inline Others,
    physical_clocks::PhysicalClocks Inline Inline Others,
    diagram::Diagram Inline Inline Others,
    attempts::Attempts Inline Arc Paxos,
    commit::TwoPhaseCommit Inline Inline Consensus,
    ring::Ring Inline Inline Others,
    initially_dead::InitiallyDead Arc Arc Consensus,
    ben_or::BenOr Inline Arc Consensus,
    chandra_toueg::ChandraToueg Inline Arc Consensus,
    dls::Dls Arc Arc Consensus,
    pbft::Pbft Arc Inline Pbft,
    register::Register Inline Inline Stores,
    primary_backup::PrimaryBackup Inline Inline Stores,
    memory::BitFlips Inline Inline Others,
    chord::Chord Inline Inline Chord,
    pastry::Pastry Arc Inline Pastry,
    one_hop::OneHop Arc Inline Pastry,
    kademlia::Kademlia Arc Inline Chord,
    python::Python Arc Inline,
}

impl AnyProtocol {
    /// Looks up a protocol by the name used in scenario URLs, such as `raft`.
    pub fn from_name(name: &str) -> Option<Self> {
        Self::linked().find(|one| one.info().name == name)
    }
}
