//! Paxos as a `Model` of stateright, whose state has 73 bytes and no allocation.

use crate::paxos::{Message, PROCESSES, PROPERTY, Process, VALUES, Votes};
use stateright::{Model, Property};

const MESSAGE_KINDS: u8 = 5;
const LINKS: u8 = PROCESSES * PROCESSES;
const SLOTS: u8 = MESSAGE_KINDS * LINKS;

/// The messages in transit. Each kind, sender and receiver has a slot, which is 0 if it is empty.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Network([u8; SLOTS as usize]);

impl Network {
    fn send(&mut self, from: u8, to: u8, message: Message) {
        let (kind, body) = match message {
            Message::Prepare => (0, 0),
            Message::Promise { vote } => (1, vote),
            Message::Accept { value } => (2, value),
            Message::Accepted { value } => (3, value),
            Message::Chosen { value, voters } => (4, VALUES * voters + value),
        };
        self.0[usize::from(LINKS * kind + PROCESSES * from + to)] = body + 1;
    }

    /// Returns the sender, the receiver and the message of a slot.
    fn get(&self, slot: u8) -> Option<(u8, u8, Message)> {
        let body = self.0[usize::from(slot)].checked_sub(1)?;
        let message = match slot / LINKS {
            0 => Message::Prepare,
            1 => Message::Promise { vote: body },
            2 => Message::Accept { value: body },
            3 => Message::Accepted { value: body },
            _ => Message::Chosen { value: body % VALUES, voters: body / VALUES },
        };
        Some((slot / PROCESSES % PROCESSES, slot % PROCESSES, message))
    }

    fn remove(&mut self, slot: u8) {
        self.0[usize::from(slot)] = 0;
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    processes: [Process; PROCESSES as usize],
    network: Network,
    votes: Votes,
}

pub struct Paxos {
    pub proposers: u8,
}

impl Model for Paxos {
    type State = State;
    /// The slot of the message to deliver.
    type Action = u8;

    fn init_states(&self) -> Vec<State> {
        let mut processes = [Process::default(); PROCESSES as usize];
        let mut network = Network([0; SLOTS as usize]);
        for me in 0..self.proposers {
            processes[usize::from(me)].propose(|to, sent| network.send(me, to, sent));
        }
        vec![State { processes, network, votes: Votes::default() }]
    }

    fn actions(&self, state: &State, actions: &mut Vec<u8>) {
        for slot in 0..SLOTS {
            let Some((from, to, message)) = state.network.get(slot) else { continue };
            if state.processes[usize::from(to)].handles(from, message) {
                actions.push(slot);
            }
        }
    }

    fn next_state(&self, state: &State, slot: u8) -> Option<State> {
        let (from, me, message) = state.network.get(slot)?;
        let mut next = state.clone();
        next.network.remove(slot);
        next.processes[usize::from(me)].receive(me, from, message, |to, sent| {
            next.network.send(me, to, sent);
            if let Message::Accepted { value } = sent {
                next.votes.record(me, to, value);
            }
        });
        Some(next)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property::always(PROPERTY, |_, state: &State| {
            state.votes.is_safe(state.processes.iter().map(|process| process.decided))
        })]
    }
}
