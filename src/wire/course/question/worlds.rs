//! The circumstances that the grader of a programming task imposes on a solution.

use serde::{Deserialize, Serialize};

/// One change to the run at which a programming task starts. `P` is the number of its [`World`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WorldKind {
    /// The proposals and requests come from the grader's set `P`.
    Inputs,
    /// Process `P` never starts.
    Down,
    /// Only process `P` starts, and it must not reach the goal.
    Alone,
    /// The clock of process `P` is ahead of the others.
    Skew,
    /// Process `P` is paused until the others have stopped waiting for it.
    Slow,
    /// Nothing is changed. Every task has this kind and the following ones, so no link lists them.
    Given,
    /// A solution whose proposals are less varied than the starter's gets those instead.
    Proposals,
    /// Every deadline passes at once. With a real clock, none would pass during a search.
    Racing,
}

/// The kinds that a task can list, with their names in links, in the order in which they are checked.
const KINDS: [(WorldKind, &str); 5] = [
    (WorldKind::Inputs, "inputs"),
    (WorldKind::Down, "down"),
    (WorldKind::Alone, "alone"),
    (WorldKind::Skew, "skew"),
    (WorldKind::Slow, "slow"),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct World {
    pub kind: WorldKind,
    /// A process, or a set of inputs. It is below [`World::PER_KIND`].
    pub number: u32,
}

impl World {
    /// The number of worlds of each kind. Further processes get none.
    pub const PER_KIND: u32 = 8;
    pub const GIVEN: Self = Self { kind: WorldKind::Given, number: 0 };

    /// True if every task has this world.
    pub fn is_implied(self) -> bool {
        self.kind as usize >= KINDS.len()
    }

    /// Parses a name such as `down.0`.
    pub fn from_name(name: &str) -> Option<Self> {
        TaskWorlds::ALL.iter().find(|world| world.name() == name)
    }

    /// Returns the name of a world that is not implied.
    pub fn name(self) -> String {
        format!("{}.{}", KINDS[self.kind as usize].1, self.number)
    }

    fn bit(self) -> u64 {
        1 << (self.kind as u32 * Self::PER_KIND + self.number)
    }
}

/// A set of worlds. A task lists those that its author's solution passes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TaskWorlds(u64);

impl TaskWorlds {
    pub const NONE: Self = Self(0);
    pub const ALL: Self = Self((1 << (KINDS.len() as u32 * World::PER_KIND)) - 1);

    pub fn insert(&mut self, world: World) {
        self.0 |= world.bit();
    }

    pub fn iter(self) -> impl Iterator<Item = World> {
        let world = |index: u32| World {
            kind: KINDS[(index / World::PER_KIND) as usize].0,
            number: index % World::PER_KIND,
        };
        (0..Self::ALL.0.count_ones()).filter(move |index| self.0 >> index & 1 == 1).map(world)
    }

    /// Returns these worlds and those of every task, in the order in which they are checked.
    pub fn with_implied(self) -> impl Iterator<Item = World> {
        let of_kind = |kind| World { kind, number: 0 };
        let first = [World::GIVEN, of_kind(WorldKind::Proposals)];
        first.into_iter().chain(self.iter()).chain([of_kind(WorldKind::Racing)])
    }
}
