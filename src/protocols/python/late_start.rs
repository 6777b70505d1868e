//! Lets a crash interrupt the first `on_start`.
//!
//! All processes start in step 0, before any intervention. With [`LATE_START`], a process instead
//! makes a choice with one option, and starts when that is resolved. Choices precede all other
//! events, so the runs are the same, except that the start is now a step like any other.

use super::process::ScriptProcess;
use bivalent_engine::run::Parameter;
use bivalent_python::{Effect, Reaction, Stimulus};
use bivalent_wire::link::what_if::WhatIf;
use bivalent_wire::phrase;

pub const LATE_START: Parameter = Parameter::new_flag(
    WhatIf::LATE_START,
    phrase!("separate start", "单独启动"),
    phrase!(
        "A process starts in a step of its own, which a crash can interrupt.",
        "进程的启动单独占一步，因此可以在启动途中崩溃。"
    ),
);

impl ScriptProcess {
    /// Returns the line of a send or delivery in step 0 that precedes a disk write. No crash can
    /// separate the two.
    pub fn unsaved_start_line(&self) -> Option<u32> {
        if self.starts_late {
            return None;
        }
        let Reaction { effects, effect_lines, .. } = self.first_reaction();
        let mut disk = self.inner.initial().disk();
        let mut visible_line = None;
        for (effect, line) in effects.into_iter().zip(effect_lines) {
            match effect {
                Effect::Send { .. } | Effect::Deliver(_) => visible_line = Some(line),
                Effect::Persist(new) if new != disk && visible_line.is_some() => {
                    return visible_line;
                }
                Effect::Persist(new) => disk = new,
                _ => {}
            }
        }
        None
    }

    /// True if the first `on_start` has an effect that outlasts a crash.
    pub(super) fn has_lasting_start(&self) -> bool {
        let lasts = |it: &Effect| {
            matches!(it, Effect::Send { .. } | Effect::Deliver(_) | Effect::Persist(_))
        };
        self.first_reaction().effects.iter().any(lasts)
    }

    fn first_reaction(&self) -> Reaction {
        self.inner.initial().react(Stimulus::Start)
    }
}
