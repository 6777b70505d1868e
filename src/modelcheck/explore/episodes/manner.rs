//! How one run is drawn. No single distribution finds everything, so each run has its own (swarm testing).

use super::Guide;
use bivalent_engine::sim::{Dice, digest_of};

/// Chances are in percent.
#[derive(Clone, Copy, Default)]
pub struct Manner {
    pub episodes: u16,
    /// That the line changes before an episode.
    pub turn: u16,
    /// That another than the first of the line acts.
    pub inner: u16,
    /// That a group is everybody, that it is any quorum, and that it is both ends of the line.
    pub whole: u16,
    pub stray: u16,
    pub ends: u16,
    /// That an episode begins with late messages.
    pub late: u16,
    /// That the whole group does what the actor does, or loses patience in another way.
    pub chorus: u16,
    /// That the actor does it twice, and only the second is heard.
    pub twice: u16,
    /// After a broadcast: that somebody is asked for something, that the episode ends, that its group changes, that only a
    /// few hear it.
    pub meddle: u16,
    pub cut: u16,
    pub regroup: u16,
    pub narrow: u16,
    /// That the episode becomes that of another who broadcasts in it.
    pub usurp: u16,
    /// That the actor does yet another thing, in the same group.
    pub persist: u16,
    /// That a wave has a lie in it.
    pub lie: u16,
    /// That an episode that has ended goes on by a message from long ago.
    pub revive: u16,
    /// That a message on a FIFO link arrives and those before it are dropped.
    pub loss: u16,
    /// That a sort of deed does not occur at all; `key` says which.
    omit: u16,
    key: u32,
}

impl Manner {
    pub fn any(guide: Guide, dice: &mut Dice) -> Self {
        let (is_guided, is_varied) = (guide != Guide::None, guide == Guide::Variety);
        let key = dice.next_u32();
        let mut of = |chances: &[u16]| *dice.pick(chances);
        Self {
            episodes: of(if is_guided { &[1, 2, 4, 6] } else { &[2, 3, 3, 4, 6, 8, 16, 48] }),
            turn: of(&[15, 50, 85]),
            inner: if is_guided { of(&[0, 25, 70]) } else { of(&[25, 90, 90]) },
            whole: of(&[0, 0, 40]),
            stray: of(&[0, 10, 50]),
            ends: of(&[0, 0, 60]),
            late: of(&[0, 10, 25]),
            chorus: of(if is_guided { &[0, 0, 60, 100] } else { &[0, 30, 60, 100] }),
            twice: if is_guided { of(&[20, 50]) } else { 0 },
            meddle: of(&[0, 20, 60]),
            cut: of(&[0, 20, 40]),
            regroup: of(&[0, 15, 40]),
            narrow: of(&[0, 20, 60]),
            usurp: if is_varied { of(&[0, 60]) } else { 0 },
            persist: if is_varied { of(&[0, 60]) } else { 0 },
            lie: of(&[5, 15, 40]),
            revive: of(&[0, 60, 100]),
            loss: [0, 15, 60][key as usize % 3],
            omit: of(&[0, 35]),
            key,
        }
    }

    /// True if deeds of this sort occur.
    pub fn allows(&self, sort: u64) -> bool {
        digest_of(&(self.key, sort)) as u64 % 100 >= self.omit.into()
    }
}
