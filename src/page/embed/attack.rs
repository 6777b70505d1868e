//! Tells a reader who has broken a fix which assumption of its proof no longer holds.

use crate::state::outcome::reached_outcome;
use bivalent_wire::intervention::Action;
use bivalent_wire::link::what_if::FixCheck;
use bivalent_wire::words::Phrase;
use bivalent_wire::{OutcomeKind, RunView, VerdictStatus, phrase};

/// What the reader did, and what the proof assumed.
type Explanation = (Phrase, Phrase);

const LOST: Explanation = (
    phrase!("You broke it by losing a message.", "你让消息丢失，攻破了这种修复。"),
    phrase!("The proof assumed that none is lost.", "证明的前提是消息不丢失。"),
);
const DUPLICATED: Explanation = (
    phrase!("You broke it by duplicating a message.", "你让消息重复，攻破了这种修复。"),
    phrase!("The proof assumed that none arrives twice.", "证明的前提是消息不重复。"),
);
const CRASHED: Explanation = (
    phrase!("You broke it with a crash.", "你让进程崩溃，攻破了这种修复。"),
    phrase!("The proof assumed that nothing crashes.", "证明的前提是没有进程崩溃。"),
);
const OTHER: Explanation = (
    phrase!("You broke it.", "你攻破了这种修复。"),
    phrase!("The proof's assumptions do not cover this run.", "这次运行不满足证明的前提。"),
);

/// Explains the failure of a proved fix, once the run has come to it.
pub fn explain_failure(view: &RunView, check: FixCheck) -> Option<Explanation> {
    let outcome = reached_outcome(view)?;
    let fails =
        matches!(outcome.kind, OutcomeKind::Violated | OutcomeKind::Blocked | OutcomeKind::Partial);
    // A run that merely stops has broken no property.
    let has_failed_property = view.properties.iter().any(|it| it.verdict != VerdictStatus::Holds);
    if !fails || !has_failed_property || !check.result.is_proved() {
        return None;
    }
    let mut actions = view.screen.acted.iter().rev().filter_map(|action| action.act.parse().ok());
    Some(actions.find_map(|action| ruled_out(&action, check)).unwrap_or(OTHER))
}

fn ruled_out(action: &Action, check: FixCheck) -> Option<Explanation> {
    match action {
        Action::Drop(_) | Action::Partition(_) if check.losses == 0 => Some(LOST),
        Action::Duplicate(_) if check.duplicates == 0 => Some(DUPLICATED),
        Action::Crash(_) | Action::CrashDuring(..) | Action::CrashDuringRestart(..)
            if check.crashes == 0 =>
        {
            Some(CRASHED)
        }
        _ => None,
    }
}
