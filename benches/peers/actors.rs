//! Paxos as stateright's actors, with that library's network.

use crate::paxos::{Message, PROCESSES, PROPERTY, Process, Votes};
use stateright::Expectation;
use stateright::actor::{Actor, ActorModel, Id, Network, Out};
use std::borrow::Cow;

#[derive(Clone, Copy)]
pub struct Paxos {
    proposes: bool,
}

impl Actor for Paxos {
    type Msg = Message;
    type State = Process;
    type Timer = ();
    type Random = ();
    type Storage = ();

    fn on_start(&self, _: Id, _: &Option<()>, out: &mut Out<Self>) -> Process {
        let mut process = Process::default();
        if self.proposes {
            process.propose(|to, sent| out.send(id(to), sent));
        }
        process
    }

    fn on_msg(
        &self,
        me: Id,
        process: &mut Cow<Process>,
        from: Id,
        message: Message,
        out: &mut Out<Self>,
    ) {
        // An untouched `Cow` tells stateright that the delivery is no transition.
        if process.handles(index(from), message) {
            let send = |to, sent| out.send(id(to), sent);
            process.to_mut().receive(index(me), index(from), message, send);
        }
    }
}

pub fn model(proposers: u8) -> ActorModel<Paxos, (), Votes> {
    ActorModel::new((), Votes::default())
        .actors((0..PROCESSES).map(|process| Paxos { proposes: process < proposers }))
        .init_network(Network::new_unordered_nonduplicating([]))
        .record_msg_out(|_, votes, sent| {
            let Message::Accepted { value } = *sent.msg else { return None };
            let mut votes = *votes;
            votes.record(index(sent.src), index(sent.dst), value);
            Some(votes)
        })
        .property(Expectation::Always, PROPERTY, |_, state| {
            state.history.is_safe(state.actor_states.iter().map(|process| process.decided))
        })
}

fn index(id: Id) -> u8 {
    usize::from(id) as u8
}

fn id(index: u8) -> Id {
    usize::from(index).into()
}
