//! The user's moves, and the rules by which they apply.

use serde::de::{self, IntoDeserializer, Visitor};
use serde::{Deserialize, Deserializer, Serialize};
use std::fmt;

/// A gesture or a button, for the `perform` command.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum Move {
    /// Actions at the current step, in the syntax of `act`, or `add-node=ID` in a small overlay.
    /// In free play, `STEP:ACTION` starts a new run that has the action at an earlier step.
    Gesture(String),
    /// The named action with this name.
    Button(String),
    /// The remedy of the current outcome.
    Remedy,
    /// The last action again, at the earlier step that the current outcome offers.
    Earlier,
    /// The same run again, with the setting that the current outcome offers, or a challenge's repair.
    Setting,
}

/// The rules by which a move finds its step, and by which requests are added to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum MoveRules {
    /// A gesture applies at the current step, or starts a new run if this one has finished or has
    /// violated a property. An open challenge applies its own rules instead.
    FreePlay,
    /// A gesture applies at the current step, and the user's own run keeps its later interventions.
    Workbench,
    /// Like the workbench, but the run takes no step before the gesture, and gets no request after it.
    Paused,
}

impl MoveRules {
    /// Reads the rules, or the flag `rewinds` that a script may send in their place.
    pub(super) fn deserialize_or_flag<'de, D: Deserializer<'de>>(
        source: D,
    ) -> Result<Self, D::Error> {
        // A packet does not name the types of its values.
        if source.is_human_readable() {
            source.deserialize_any(NameOrFlag)
        } else {
            Self::deserialize(source)
        }
    }
}

struct NameOrFlag;

impl Visitor<'_> for NameOrFlag {
    type Value = MoveRules;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("`freePlay`, `workbench` or `paused`")
    }

    fn visit_str<E: de::Error>(self, name: &str) -> Result<MoveRules, E> {
        MoveRules::deserialize(name.into_deserializer())
    }

    fn visit_bool<E: de::Error>(self, rewinds: bool) -> Result<MoveRules, E> {
        Ok(if rewinds { MoveRules::FreePlay } else { MoveRules::Workbench })
    }
}
