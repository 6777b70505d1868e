//! Timing models and crash semantics.

use super::clock::Time;
use std::fmt;

/// The timing model, which determines the next event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Schedule {
    /// Each message and timer has a due time, and the earliest is next.
    #[default]
    Timed,
    /// Asynchronous: any message in transit or set timer may be next. It is picked at random or by
    /// the user.
    Asynchronous,
    /// Partially synchronous: asynchronous until the global stabilisation time, and timed from then on (DLS 1988).
    PartiallySynchronous {
        /// The global stabilisation time.
        gst: Time,
    },
}

impl fmt::Display for Schedule {
    /// Formats the timing model as in a scenario URL: `timed`, `async`, `gst.300`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Schedule::Timed => f.write_str("timed"),
            Schedule::Asynchronous => f.write_str("async"),
            Schedule::PartiallySynchronous { gst } => write!(f, "gst.{}", gst.0 / 1000),
        }
    }
}

/// The state that a process recovers with.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RecoveredState {
    /// The process recovers with only its stable storage.
    Stable,
    /// No state: stable storage is lost too.
    Nothing,
}

/// Specifies whether a crashed process can recover, and whether it keeps its stable storage.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Recovery {
    /// Crash-stop: no recovery.
    Never,
    /// Crash-recovery: the process's stable storage survives.
    #[default]
    Stable,
    /// Crash-recovery with amnesia: nothing survives.
    Amnesia,
}

/// Specifies whether messages or timers survive a crash.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum CrashRetention {
    Lost,
    Kept,
}

/// The crash semantics: which state, messages and timers a crash loses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct CrashSemantics {
    /// The recovery model.
    pub recovery: Recovery,
    /// Messages that arrive while the process is down: lost, or kept until it recovers.
    pub inbound: CrashRetention,
    /// Specifies whether messages in transit from a crashing process are lost or still arrive.
    pub outbound: CrashRetention,
    pub timers: CrashRetention,
}

impl fmt::Display for CrashSemantics {
    /// Formats the crash semantics as in a scenario URL: recovery, then inbound, outbound and
    /// timers.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let recovery = match self.recovery {
            Recovery::Never => "stop",
            Recovery::Stable => "stable",
            Recovery::Amnesia => "amnesia",
        };
        let kept = |keep| match keep {
            CrashRetention::Lost => "lost",
            CrashRetention::Kept => "kept",
        };
        let CrashSemantics { inbound, outbound, timers, .. } = *self;
        write!(f, "{recovery}.{}.{}.{}", kept(inbound), kept(outbound), kept(timers))
    }
}

impl Default for CrashSemantics {
    /// Crash-recovery with stable storage. Messages in transit arrive; those that arrive while the process is down
    /// are lost, and so are its timers.
    fn default() -> Self {
        Self {
            recovery: Recovery::Stable,
            inbound: CrashRetention::Lost,
            outbound: CrashRetention::Kept,
            timers: CrashRetention::Lost,
        }
    }
}
