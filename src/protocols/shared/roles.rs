//! The roles that several protocols share.

use bivalent_engine::run::{Role, Standing};
use bivalent_wire::RoleKind::{Candidate, Follower, Leader};
use bivalent_wire::phrase;

/// Returns the first of two roles for a process that leads, and otherwise the second.
pub fn leader_or_not(leads: bool, [leader, other]: &'static [Role; 2]) -> Standing {
    Standing::of_role(if leads { leader } else { other })
}

pub const LEADER: [Role; 2] = [
    Role::new(
        Leader,
        phrase!("leader", "领导者"),
        phrase!("becomes leader of {}", "成为{}的领导者"),
    )
    .with_left(phrase!("steps down as leader", "不再是领导者")),
    Role::new(Follower, phrase!("follower", "跟随者"), phrase!("becomes a follower", "成为跟随者")),
];

pub const CANDIDATE: Role = Role::new(
    Candidate,
    phrase!("candidate", "候选人"),
    phrase!("becomes a candidate", "成为候选人"),
);

pub const PRIMARY: [Role; 2] = [
    Role::new(
        Leader,
        phrase!("primary", "主节点"),
        phrase!("enters {} as primary", "作为主节点进入{}"),
    )
    .with_left(phrase!("steps down as primary", "不再是主节点")),
    Role::new(
        Follower,
        phrase!("backup", "备份节点"),
        phrase!("enters {} as a backup", "作为备份节点进入{}"),
    ),
];

pub const COORDINATOR: [Role; 2] = [
    Role::new(
        Leader,
        phrase!("coordinator", "协调者"),
        phrase!("becomes coordinator in {}", "在{}成为协调者"),
    ),
    Role::new(
        Follower,
        phrase!("participant", "参与者"),
        phrase!("stops coordinating", "不再担任协调者"),
    ),
];
