//! The probabilities with which one rollout is generated. No single distribution finds every bug,
//! so each rollout draws its own (swarm testing).

use super::Guide;
use bivalent_engine::sim::{Dice, digest_of};

/// The random parameters of one rollout. All probabilities are in percent.
#[derive(Clone, Copy, Default)]
pub struct Manner {
    pub episodes: u16,
    /// The probability that the lineup is reversed or shuffled before an episode.
    pub turn: u16,
    /// The probability that the actor is not the first process of the lineup.
    pub inner: u16,
    /// The probabilities that the group is all processes, a random quorum, or both ends of the
    /// lineup.
    pub whole: u16,
    pub stray: u16,
    pub ends: u16,
    /// The probability that an episode begins with delayed messages.
    pub late: u16,
    /// The probability that the whole group repeats the actor's action, or times out in another
    /// way.
    pub chorus: u16,
    /// The probability that the actor acts twice and only the second action's messages are
    /// delivered.
    pub twice: u16,
    /// The probabilities that, after a broadcast: a process takes an extra fault-free action, the
    /// episode ends, its group changes, or only a few processes receive the broadcast.
    pub meddle: u16,
    pub cut: u16,
    pub regroup: u16,
    pub narrow: u16,
    /// The probability that another process that broadcasts becomes the actor of the episode.
    pub usurp: u16,
    /// The probability that the actor takes another action in the same group.
    pub persist: u16,
    /// The probability that a wave contains a forged message.
    pub lie: u16,
    /// The probability that a finished episode is continued by a stale message.
    pub revive: u16,
    /// The probability that delivering a message on a FIFO link drops those ahead of it.
    pub loss: u16,
    /// The probability that a kind of action is disabled for the whole rollout; `omit_seed` selects
    /// the kinds.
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

    /// True if actions of this kind are enabled in this rollout.
    pub fn allows(&self, sort: u64) -> bool {
        digest_of(&(self.key, sort)) as u64 % 100 >= self.omit.into()
    }
}
