//! The messages, input and outputs of the ring election.

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// A candidate's unique ID, travelling round the ring.
    Election(u32),
    /// Announces that the process with this ID is the leader.
    Elected(u32),
}

impl Message {
    pub fn number(self) -> u32 {
        let (Self::Election(number) | Self::Elected(number)) = self;
        number
    }
}

/// The input that makes a process start an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct StartElection;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RingOutput {
    /// This process was elected leader. The field is its ID.
    Elected(u32),
    /// The process has learned the leader's number.
    Follows(u32),
}

/// The reason why a message is not forwarded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// The process has already sent its own number, which is higher.
    OwnNumberIsHigher(u32),
    RoundTrip,
}
