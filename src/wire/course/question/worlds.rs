//! The circumstances that the grader of a programming task imposes on a solution.

use serde::{Deserialize, Serialize};

/// One change to the run at which a programming task starts. `P` is the number of its [`World`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WorldKind {
    /// The proposals and requests come from the grader's set `P`.
    Inputs,
    /// Process `P` never starts.
    Down,
    /// The clock of process `P` is ahead of the others.
    Skew,
    /// Process `P` is paused until the others have stopped waiting for it.
    Slow,
}

/// The kinds with their names in links, in the order in which they are checked.
const KINDS: [(WorldKind, &str); 4] = [
    (WorldKind::Inputs, "inputs"),
    (WorldKind::Down, "down"),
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

    /// Parses a name such as `down.0`.
    pub fn from_name(name: &str) -> Option<Self> {
        TaskWorlds::ALL.iter().find(|world| world.name() == name)
    }

    pub fn name(self) -> String {
        format!("{}.{}", KINDS[self.kind as usize].1, self.number)
    }

    fn bit(self) -> u32 {
        1 << (self.kind as u32 * Self::PER_KIND + self.number)
    }
}

/// A set of worlds. A task lists those that its author's solution passes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TaskWorlds(u32);

impl TaskWorlds {
    pub const NONE: Self = Self(0);
    pub const ALL: Self = Self(u32::MAX);

    pub fn insert(&mut self, world: World) {
        self.0 |= world.bit();
    }

    pub fn iter(self) -> impl Iterator<Item = World> {
        let world = |index: u32| World {
            kind: KINDS[(index / World::PER_KIND) as usize].0,
            number: index % World::PER_KIND,
        };
        (0..u32::BITS).filter(move |index| self.0 >> index & 1 == 1).map(world)
    }
}
