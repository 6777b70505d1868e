//! The safety proof of Multi-Paxos, as checks for the random tester.
//!
//! Each slot is an instance of Paxos, so the lemmas of [`Synod`] hold in each. The rest concerns
//! what Multi-Paxos adds:
//!
//! 1. One promise covers many slots, and reports the latest vote or the chosen value of each. It
//!    omits the first slots, which the leader knows to be chosen and does not propose again.
//! 2. A leader announces chosen slots by index alone. Its followers then trust the proposals of its
//!    ballot, so those must have the chosen values.
//! 3. Only chosen values are marked as chosen, and the mark stays, because later ballots skip them.
//! 4. A server applies chosen values in order, and a client gets its reply only after that.
//!
//! A leader sends no messages to itself. Its own promise and votes are implied, and bind it as any
//! others do.

use super::MultiPaxos;
use super::messages::{Ballot, Disk, Entry, Message, SlotValue};
use super::process::{Role, Server};
use crate::shared::phase_quorums::PhaseQuorums;
use crate::shared::service::{Request, StateMachine};
use crate::shared::swarm::{Checked, Lemmas, Synod, Transition, require};
use bivalent_engine::sim::ProcessId;
use std::collections::BTreeSet;

type Step<'a> = Transition<'a, Server>;

pub struct MultiPaxosLemmas {
    synod: Synod<Ballot, SlotValue>,
    started: BTreeSet<Ballot>,
    /// The state machine after each number of applied slots, from 0.
    states: Vec<StateMachine>,
}

impl Lemmas for MultiPaxosLemmas {
    type Process = Server;
    type Protocol = MultiPaxos;

    fn new(_: &Server, n: u32) -> Self {
        Self {
            synod: Synod::new(PhaseQuorums::majorities(n)),
            started: BTreeSet::new(),
            states: vec![StateMachine::default()],
        }
    }

    fn must_remember(server: &Server) -> Disk {
        server.disk.clone()
    }

    fn is_waiting(server: &Server) -> bool {
        server.client.operation.is_some()
    }

    fn check(&mut self, step: &Step<'_>) -> Checked {
        self.check_new_ballot(step)?;
        for (to, message) in step.sent {
            self.check_message(step, *to, message)?;
        }
        self.check_counts(step.after())?;
        self.check_chosen_entries(step)?;
        self.check_state_machine(step.after())
    }
}

/// Paxos in each slot.
impl MultiPaxosLemmas {
    fn check_new_ballot(&mut self, step: &Step<'_>) -> Checked {
        let earlier = step.before.process.ballot();
        let Some(ballot) = step.after().ballot().filter(|it| Some(*it) != earlier) else {
            return Ok(());
        };
        self.synod.promise(step.me, ballot);
        require(self.started.insert(ballot), "no ballot number is used twice")
    }

    fn check_message(&mut self, step: &Step<'_>, to: ProcessId, message: &Message) -> Checked {
        match *message {
            Message::Promise { ballot, ref entries } => self.check_promise(step, ballot, entries),
            Message::Accept { ballot, index, content, .. } => {
                self.synod.propose(index, ballot, content)?;
                self.synod.vote(step.me, index, ballot)
            }
            Message::Accepted { ballot, index } => self.synod.vote(step.me, index, ballot),
            Message::ClientReply { number, .. } => {
                let request = Request { client: to, number, writes: None };
                require(step.after().store.has_executed(request), "a reply follows its execution")
            }
            _ => Ok(()),
        }
    }

    fn check_promise(&mut self, step: &Step<'_>, ballot: Ballot, all: &[(u32, Entry)]) -> Checked {
        let Some(&Message::Prepare { after, .. }) = step.received else {
            return Err("a promise answers a prepare");
        };
        self.synod.promise(step.me, ballot);

        let mut entries = all.iter().peekable();
        for slot in after + 1..=self.synod.last_slot() {
            let entry = entries.next_if(|(index, _)| *index == slot).map(|(_, entry)| entry);
            match entry {
                Some(chosen) if chosen.is_chosen => self.synod.learn(slot, chosen.content)?,
                _ => self.synod.report(step.me, slot, entry.map(|it| (it.ballot, it.content)))?,
            }
        }
        Ok(())
    }

    fn check_counts(&self, server: &Server) -> Checked {
        match &server.role {
            Role::Follower => Ok(()),
            Role::Preparing { ballot, promises, .. } => {
                self.synod.count_promises(*ballot, *promises)
            }
            Role::Leading { ballot, votes } => votes
                .iter()
                .try_for_each(|(slot, voters)| self.synod.count_votes(*slot, *ballot, *voters)),
        }
    }
}

/// Learning and applying the log.
impl MultiPaxosLemmas {
    fn check_chosen_entries(&self, step: &Step<'_>) -> Checked {
        let (before, after) = (&step.before.process.disk.log, &step.after().disk.log);
        if before == after {
            return Ok(());
        }

        let chosen = |entry: Option<Entry>| entry.filter(|it| it.is_chosen).map(|it| it.content);
        for slot in 1..=before.length().max(after.length()) {
            match (chosen(before.get(slot)), chosen(after.get(slot))) {
                (None, None) => {}
                (Some(old), new) => require(new == Some(old), "a chosen entry stays chosen")?,
                (None, Some(value)) => {
                    self.synod.learn(slot, value)?;

                    let own = step.after().ballot().and_then(|it| self.synod.proposal(slot, it));
                    require(
                        own.is_none_or(|proposed| proposed == value),
                        "a leader's proposals agree with the values that it knows to be chosen",
                    )?;
                }
            }
        }
        Ok(())
    }

    fn check_state_machine(&mut self, server: &Server) -> Checked {
        for slot in self.states.len() as u32..=server.applied {
            let entry = server.disk.log.get(slot).filter(|it| it.is_chosen);
            let entry = entry.ok_or("a server applies only chosen slots, and skips none")?;

            let mut state = self.states[slot as usize - 1].clone();
            if let SlotValue::Request(request) = entry.content {
                state.execute(request, false);
            }
            self.states.push(state);
        }

        require(
            server.store == self.states[server.applied as usize],
            "a server's state results from the chosen values that it has applied",
        )
    }
}
