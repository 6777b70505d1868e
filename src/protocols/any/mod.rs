//! Type erasure for protocols: one type that wraps any protocol, so that the engine, the replay,
//! the model checker and the session are compiled only once.
//!
//! Each associated type of a protocol (message, timer, persistent state and so on) is a variant of
//! one enum. `Hash` and `Debug` forward to the wrapped value and add nothing, so digests equal
//! those of the unwrapped protocol.
//!
//! Tests and benchmarks can use a protocol's concrete type, which is 10 to 20% faster.

mod downcast;
mod overlay;
mod process;
mod protocol;

pub(super) use downcast::{Downcast, ErasedMonitor, TypedState, downcast_step, downcast_trace};
pub(super) use overlay::ErasedOverlay;
pub(super) use process::{Inline, PROTOCOL_MISMATCH, define_any_process, erased_enum};
pub(super) use protocol::define_any_protocol;

use bivalent_engine::sim::{Effects, Process};

/// A process of one protocol, with an effects buffer that is reused at every step.
pub struct BufferedProcess<P: Process> {
    pub process: P,
    pub effects: Effects<P>,
}

impl<P: Process> From<P> for BufferedProcess<P> {
    fn from(process: P) -> Self {
        Self { process, effects: Effects::default() }
    }
}

impl<P: Process> Clone for BufferedProcess<P> {
    fn clone(&self) -> Self {
        self.process.clone().into()
    }
}

impl<P: Process> PartialEq for BufferedProcess<P> {
    fn eq(&self, other: &Self) -> bool {
        self.process == other.process
    }
}

impl<P: Process> Eq for BufferedProcess<P> {}
