//! The classification of actions, which the lists of actions and faults and all sentences share.

use super::{Action, HONEST_BEHAVIOUR, LinkQuality, Schedule, Time};
use crate::{ActionKind, FaultKind};

impl<I> Action<I> {
    /// Classifies the action. Returns `None` if it only picks the next of the events that could
    /// happen anyway, or its time.
    pub fn kind(&self) -> Option<ActionKind> {
        Some(match self {
            Self::Deliver(_) | Self::Fire(_) | Self::Choose(..) | Self::Wait(_) => return None,

            Self::Recover(..)
            | Self::Resume(_)
            | Self::Heal(..)
            | Self::HealAll
            | Self::Release(_)
            | Self::Lag(_, Time(0))
            | Self::Slow(_, Time(0))
            | Self::SetSchedule(Schedule::Timed) => ActionKind::Repair,
            Self::SetLink(_, quality) if *quality == LinkQuality::default() => ActionKind::Repair,
            Self::SetBehaviour(_, behaviour) if behaviour == HONEST_BEHAVIOUR => ActionKind::Repair,

            Self::Crash(_)
            | Self::CrashDuring(..)
            | Self::CrashDuringRestart(..)
            | Self::Pause(_) => ActionKind::Crash,
            Self::SetBehaviour(..) | Self::Forge(..) | Self::Replay(..) | Self::Send(..) => {
                ActionKind::Byzantine
            }
            Self::Drop(_) => ActionKind::Drop,
            Self::Delay(..)
            | Self::Hold(_)
            | Self::Hurry(..)
            | Self::Duplicate(_)
            | Self::Slow(..) => ActionKind::Delay,
            Self::Move(..) | Self::Lag(..) => ActionKind::Move,
            Self::Cut(..) | Self::Partition(_) | Self::Mute(_) | Self::Deafen(_) => {
                ActionKind::Partition
            }
            Self::Input(..) => ActionKind::Request,
            Self::SetClock(..)
            | Self::SetLink(..)
            | Self::SetSchedule(_)
            | Self::SetCrashSemantics(_)
            | Self::SetFailures(..) => ActionKind::Setting,
        })
    }

    /// True if the action ends a fault.
    pub fn is_repair(&self) -> bool {
        self.kind() == Some(ActionKind::Repair)
    }

    /// True if the action only picks the next of the events that could happen anyway.
    pub fn is_scheduling(&self) -> bool {
        self.kind().is_none()
    }

    /// Returns the coarser kind under which a script lists a fault or a repair.
    pub fn fault_kind(&self) -> Option<FaultKind> {
        match self.kind()? {
            ActionKind::Crash => Some(FaultKind::Crash),
            ActionKind::Repair => Some(FaultKind::Repair),
            ActionKind::Byzantine => Some(FaultKind::Byzantine),
            ActionKind::Drop | ActionKind::Delay | ActionKind::Partition => {
                Some(FaultKind::Network)
            }
            // Unlike other moves and settings, these two make links unreliable.
            _ if matches!(self, Self::Lag(..) | Self::SetLink(..)) => Some(FaultKind::Network),
            ActionKind::Move | ActionKind::Setting | ActionKind::Request | ActionKind::Lookup => {
                None
            }
        }
    }
}
