//! The messages, timers, inputs and persistent state of Paxos.

use bivalent_engine::check::{Ballot, ConsensusEvent, Value};
use bivalent_engine::sim::ProcessSet;

/// A vote: the latest proposal that an acceptor accepted (`prevVote`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Vote {
    pub ballot: Ballot,
    pub value: Value,
}

/// The five messages of Paxos, and two for electing a distinguished proposer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// Phase 1a, `NextBallot(b)`: asks acceptors to promise not to vote in lower ballots.
    Prepare(Ballot),
    /// Phase 1b, `LastVote(b, v)`: the promise, with the acceptor's latest vote.
    Promise(Ballot, Option<Vote>),
    /// Phase 2a, `BeginBallot(b, d)`: asks acceptors to vote for this value.
    Accept(Ballot, Value),
    /// Phase 2b, `Voted(b)`: the acceptor's vote.
    Accepted(Ballot, Value),
    /// `Success(d)`: the chosen value, with its ballot and voters.
    Chosen(Ballot, Value, ProcessSet),
    /// A heartbeat. The highest process ID heard from becomes the distinguished proposer.
    Heartbeat,
    /// Forwards a value to the distinguished proposer.
    Forward(Value),
}

/// A timer of a Paxos process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// Starts a new ballot, because no value was chosen in time.
    Retry,
    /// Sends the next heartbeat.
    Heartbeat,
    /// No heartbeat from a process with a higher ID arrived in time, so this process becomes the
    /// distinguished proposer (the leader).
    Election,
}

/// The persistent state of a process.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The highest round that this proposer has tried (`lastTried`).
    pub last_tried: u32,
    /// The highest ballot that this acceptor has promised (`nextBal`).
    pub promised: Option<Ballot>,
    /// The acceptor's latest vote (`prevVote`).
    pub accepted: Option<Vote>,
    /// The chosen value, once learned (`outcome`).
    pub outcome: Option<Value>,
}

/// A request from the user to a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Input {
    Propose(Value),
    /// Starts a ballot immediately.
    StartBallot,
    /// Starts a ballot in this round, or in the next unused one, perhaps with a new own value.
    StartRound(u32, Option<Value>),
}

/// An event that a Paxos process reports: a proposal, a vote or a decision.
pub type Output = ConsensusEvent;

/// The reason why a message, timer or input was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// The acceptor has already promised the given ballot, which is at least as high as the
    /// message's.
    AlreadyPromised(Ballot),
    /// The acceptor was asked to vote in a ballot that it has not promised, which `acceptor=strict`
    /// forbids.
    NotPromised,
    /// The reply belongs to a ballot that is no longer in progress.
    Stale(Ballot),
    /// A quorum has already replied.
    QuorumReached,
    /// The sender's reply has already been counted.
    AlreadyCounted,
    /// The process already knows that this value was chosen.
    AlreadyDecided(Value),
    /// The proposer has no value of its own, and no promise reported one.
    NothingToPropose,
    /// Another process is the distinguished proposer.
    NotDistinguished,
}
