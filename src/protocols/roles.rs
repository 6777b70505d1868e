//! The roles that several protocols share.

use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{RoleKind, RoleView, phrase};

/// Returns a leader's role titled `titles[0]`, or else a follower's role titled `titles[1]`.
pub fn leader_or_not(leads: bool, titles: [Phrase; 2], language: Language) -> RoleView {
    match leads {
        true => RoleView::new(RoleKind::Leader, titles[0], language),
        false => RoleView::new(RoleKind::Follower, titles[1], language),
    }
}

pub const LEADER: [Phrase; 2] = [phrase!("leader", "领导者"), phrase!("follower", "跟随者")];
pub const PRIMARY: [Phrase; 2] = [phrase!("primary", "主节点"), phrase!("backup", "备份节点")];
pub const COORDINATOR: [Phrase; 2] =
    [phrase!("coordinator", "协调者"), phrase!("participant", "参与者")];

pub fn candidate(language: Language) -> RoleView {
    RoleView::new(RoleKind::Candidate, phrase!("candidate", "候选人"), language)
}
