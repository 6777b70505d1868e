//! The quorum sizes of the two phases of Paxos.
//!
//! Safety needs only that every quorum of phase 1 intersects every quorum of phase 2 (Howard, Malkhi
//! and Spiegelman, *Flexible Paxos*, 2016). Majorities are the symmetric choice.

use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct PhaseQuorums {
    /// The number of promises that end phase 1.
    pub promises: u32,
    /// The number of votes that choose a value.
    pub votes: u32,
}

impl PhaseQuorums {
    pub fn majorities(acceptors: u32) -> Self {
        let majority = acceptors / 2 + 1;
        Self { promises: majority, votes: majority }
    }

    pub fn are_majorities(self, acceptors: u32) -> bool {
        self == Self::majorities(acceptors)
    }

    /// True if every quorum of phase 1 shares an acceptor with every quorum of phase 2.
    pub fn intersect(self, acceptors: u32) -> bool {
        self.promises + self.votes > acceptors
    }

    /// Returns the number of acceptors that a whole ballot needs.
    pub fn larger(self) -> u32 {
        self.promises.max(self.votes)
    }

    /// Returns the word for one of these quorums.
    pub fn noun(self, acceptors: u32) -> Phrase {
        match self.are_majorities(acceptors) {
            true => phrase!("majority", "多数派"),
            false => phrase!("quorum", "法定人数"),
        }
    }
}
