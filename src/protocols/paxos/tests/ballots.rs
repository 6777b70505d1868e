//! The conditions B1, B2 and B3 on a set of ballots (*The Part-Time Parliament*, section 2.1).

use bivalent_engine::check::Value;
use bivalent_engine::sim::{ProcessId, ProcessSet};

/// A ballot as the paper defines it: a number, a value, a quorum and the set of voters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BallotRecord {
    pub number: u32,
    pub value: Value,
    /// The processes whose votes the ballot needs.
    pub quorum: ProcessSet,
    /// The members of the quorum that voted.
    pub voted: ProcessSet,
}

impl BallotRecord {
    /// True if every member of the ballot's quorum voted.
    pub fn is_successful(&self) -> bool {
        self.quorum.without(self.voted).is_empty()
    }
}

/// A violation of one of Paxos's ballot conditions B1 to B3, with the numbers of the ballots
/// involved.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BallotViolation {
    /// B1: two ballots have this number.
    DuplicateNumber(u32),
    /// B2: the quorums of these two ballots are disjoint.
    DisjointQuorums(u32, u32),
    /// B3: the first ballot must have the value of the second, in which a member of its quorum
    /// voted.
    WrongValue(u32, u32),
}

/// Checks Paxos's safety conditions on a set of ballots: numbers are unique (B1), quorums intersect
/// (B2), and each ballot has the value of its quorum's latest earlier vote (B3).
///
/// # Errors
/// Returns the first violated condition.
pub fn check_ballot_conditions(ballots: &[BallotRecord]) -> Result<(), BallotViolation> {
    for (i, a) in ballots.iter().enumerate() {
        for b in &ballots[i + 1..] {
            if a.number == b.number {
                return Err(BallotViolation::DuplicateNumber(a.number));
            }
            if a.quorum.intersection(b.quorum).is_empty() {
                return Err(BallotViolation::DisjointQuorums(a.number, b.number));
            }
        }
    }
    let by_latest = ballots.iter().map(|b| (b, latest_before(ballots, b)));
    for (ballot, latest) in by_latest {
        if let Some(latest) = latest
            && latest.value != ballot.value
        {
            return Err(BallotViolation::WrongValue(ballot.number, latest.number));
        }
    }
    Ok(())
}

/// Returns the latest earlier ballot in which a member of this ballot's quorum voted.
fn latest_before<'a>(
    ballots: &'a [BallotRecord],
    ballot: &BallotRecord,
) -> Option<&'a BallotRecord> {
    let earlier = ballots
        .iter()
        .filter(|b| b.number < ballot.number && !b.voted.intersection(ballot.quorum).is_empty());
    earlier.max_by_key(|b| b.number)
}

/// Parses a set of processes written as letters, with A for p0, B for p1 and so on.
pub fn parse_process_letters(letters: &str) -> ProcessSet {
    letters.bytes().map(|letter| ProcessId(u32::from(letter.saturating_sub(b'A')))).collect()
}
