//! Paxos with three processes and one ballot per proposer, for both models of stateright.
//!
//! Process `p` owns the ballot `p + 1` and the value `p + 1`, so a message need not name its ballot.
//! Every variable is one byte, in which 0 means none.

pub const PROCESSES: u8 = 3;

/// The factor that makes room for a value in the low bits of a byte.
pub const VALUES: u8 = 4;

pub const PROPERTY: &str = "at most one value is chosen, and only it is decided";

/// `VALUES * ballot + value`, so that votes are ordered by their ballots.
type Vote = u8;

/// A set of processes, with one bit for each.
type ProcessSet = u8;

fn is_quorum(set: ProcessSet) -> bool {
    2 * set.count_ones() > u32::from(PROCESSES)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    Prepare,
    Promise { vote: Vote },
    Accept { value: u8 },
    Accepted { value: u8 },
    Chosen { value: u8, voters: ProcessSet },
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[repr(u8)]
enum Phase {
    #[default]
    Idle,
    Preparing,
    Accepting,
}

/// An acceptor and learner, which may also propose.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Process {
    promised: u8,
    vote: Vote,
    pub decided: u8,
    phase: Phase,
    /// The acceptors that have answered in this phase.
    heard: ProcessSet,
    /// The highest reported vote in the first phase, and the proposed value in the second.
    best: Vote,
}

impl Process {
    pub fn propose(&mut self, mut send: impl FnMut(u8, Message)) {
        self.phase = Phase::Preparing;
        (0..PROCESSES).for_each(|to| send(to, Message::Prepare));
    }

    /// Returns false if the process would ignore a message. No checker delivers such a message.
    pub fn handles(&self, from: u8, message: Message) -> bool {
        let senders_ballot = from + 1;
        match message {
            Message::Prepare => self.promised < senders_ballot,
            Message::Promise { .. } => self.phase == Phase::Preparing,
            Message::Accept { .. } => self.promised <= senders_ballot,
            Message::Accepted { .. } => self.phase == Phase::Accepting,
            Message::Chosen { .. } => self.decided == 0,
        }
    }

    pub fn receive(
        &mut self,
        me: u8,
        from: u8,
        message: Message,
        mut send: impl FnMut(u8, Message),
    ) {
        let senders_ballot = from + 1;
        match message {
            Message::Prepare => {
                self.promised = senders_ballot;
                send(from, Message::Promise { vote: self.vote });
            }
            Message::Promise { vote } => {
                self.heard |= 1 << from;
                self.best = self.best.max(vote);
                if is_quorum(self.heard) {
                    let value = if self.best == 0 { me + 1 } else { self.best % VALUES };
                    *self = Self { phase: Phase::Accepting, heard: 0, best: value, ..*self };
                    (0..PROCESSES).for_each(|to| send(to, Message::Accept { value }));
                }
            }
            Message::Accept { value } => {
                self.promised = senders_ballot;
                self.vote = VALUES * senders_ballot + value;
                send(from, Message::Accepted { value });
            }
            Message::Accepted { value } => {
                self.heard |= 1 << from;
                if is_quorum(self.heard) {
                    for to in (0..PROCESSES).filter(|to| *to != me) {
                        send(to, Message::Chosen { value, voters: self.heard });
                    }
                    self.decide(value);
                }
            }
            Message::Chosen { value, .. } => self.decide(value),
        }
    }

    fn decide(&mut self, value: u8) {
        *self = Self { decided: value, phase: Phase::Idle, heard: 0, best: 0, ..*self };
    }
}

/// The history variable from which the property is checked.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Votes {
    /// The voters of each value that is not chosen, with one column per proposer.
    voters: [ProcessSet; (PROCESSES * PROCESSES) as usize],
    /// The chosen values, with one bit for each.
    chosen: u8,
}

impl Votes {
    pub fn record(&mut self, voter: u8, proposer: u8, value: u8) {
        let is_chosen = self.chosen & (1 << value) != 0;
        if is_chosen {
            return;
        }

        let start = usize::from(PROCESSES * (value - 1));
        let row = &mut self.voters[start..][..usize::from(PROCESSES)];
        row[usize::from(proposer)] |= 1 << voter;
        if is_quorum(row[usize::from(proposer)]) {
            row.fill(0);
            self.chosen |= 1 << value;
        }
    }

    /// Checks [`PROPERTY`].
    pub fn is_safe(&self, mut decisions: impl Iterator<Item = u8>) -> bool {
        let is_allowed = |decided: u8| decided == 0 || self.chosen == 1 << decided;
        self.chosen.count_ones() < 2 && decisions.all(is_allowed)
    }
}
