//! The passage of time in a [`Network`]: churn, periodic tasks and a lookup workload.

use super::Network;
use crate::Node;
use crate::churn::{Churn, exponential};
use crate::id::Id;
use crate::peer::{Event, Peer};
use crate::population::shuffle;
use crate::queue::Payload;
use bivalent_engine::sim::{KeyedRng, RngStream, Time};

/// The keys of the random draws for a lookup, and for the order of tasks.
const LOOKUP: u64 = 0x6c69 << 40;
const TASK_ORDER: u64 = 0x746f;

/// The churn and the lookups that take place while time passes.
#[derive(Clone, Copy, Debug)]
pub struct Workload {
    /// The mean time that a node is up, or [`Time::NEVER`] for no churn.
    pub session: Time,
    /// The mean time that a node is down.
    pub absence: Time,
    /// The mean time between two lookups in the whole overlay, or [`Time::NEVER`] for none.
    pub lookup_interval: Time,
}

impl Workload {
    pub const NONE: Self = Self::churn(Time::NEVER);

    /// Returns churn in which nodes are down as long as they are up, without lookups.
    pub const fn churn(session: Time) -> Self {
        Self { session, absence: session, lookup_interval: Time::NEVER }
    }

    pub const fn with_lookups(self, lookup_interval: Time) -> Self {
        Self { lookup_interval, ..self }
    }
}

/// The order in which nodes take turns at a periodic task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Turns {
    AroundTheRing,
    /// A fixed random order.
    Shuffled,
    /// A random node each time, so that a node's intervals are nearly exponential. Tasks with the
    /// same period still run together.
    Random,
}

/// The result of [`Schedule::step`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tick {
    /// A queue entry or a periodic task was processed.
    Event,
    /// Churn has started or crashed a node.
    Churn { node: Node, up: bool },
    /// A lookup is due, which the caller makes. `serial` can key its random choices.
    Lookup { source: Node, key: Id, serial: u64 },
}

/// The events that do not come from the message queue.
///
/// Its clock runs only during [`Self::step`]. Nodes take turns at each periodic task, so the queue
/// needs no timer per node.
#[derive(Clone, Debug)]
pub struct Schedule {
    lookup_interval: Time,
    churn: Churn,
    /// The network's time at which this clock read 0. All other times are relative to it.
    start: Time,
    end: Time,
    next_lookup: Time,
    lookups: u64,
    /// For each periodic task, the time of the next turn and its index in `order`.
    turns: Vec<(Time, usize)>,
    order: Vec<Node>,
    has_random_turns: bool,
}

impl Schedule {
    pub fn new<P: Peer<Message: Payload>>(
        network: &Network<P>,
        workload: Workload,
        turns: Turns,
    ) -> Self {
        let Workload { session, absence, lookup_interval } = workload;
        let seed = network.settings().seed;
        let mut order: Vec<Node> = (0..network.population().len()).collect();
        let up: Vec<bool> = order.iter().map(|node| network.up().contains(*node)).collect();
        if turns != Turns::AroundTheRing {
            shuffle(&mut order, &mut KeyedRng::keyed(seed, RngStream::Workload, 0, TASK_ORDER));
        }
        let tasks = if order.is_empty() { 0 } else { P::tasks(network.config()).len() };
        Self {
            lookup_interval,
            churn: match session {
                Time::NEVER => Churn::none(),
                _ => Churn::new(seed, &up, session, absence),
            },
            start: network.now(),
            end: Time(0),
            next_lookup: if lookup_interval == Time::NEVER { Time::NEVER } else { Time(0) },
            lookups: 0,
            turns: vec![(Time(0), 0); tasks],
            order,
            has_random_turns: turns == Turns::Random,
        }
    }

    /// Processes the next event before `until`, a time of the network. Returns `None` once the
    /// network's clock has reached it.
    pub fn step<P: Peer<Message: Payload>>(
        &mut self,
        network: &mut Network<P>,
        until: Time,
    ) -> Option<Tick> {
        if self.start + self.end < until {
            self.start = Time(network.now().0.saturating_sub(self.end.0));
            self.end += until.since(network.now());
        }
        let task = (0..self.turns.len()).min_by_key(|task| self.turns[*task].0);
        let next_turn = task.map_or(Time::NEVER, |task| self.turns[task].0);
        let next = self.churn.next_at().min(self.next_lookup).min(next_turn);
        let due = self.start + next.min(self.end);
        if network.step_until(due) {
            return Some(Tick::Event);
        }
        network.wait_until(due);
        if next >= self.end {
            return None;
        }
        if next == self.next_lookup {
            return Some(self.draw_lookup(network));
        }
        if let Some(task) = task.filter(|_| next == next_turn) {
            self.take_turn(network, task);
            return Some(Tick::Event);
        }
        let (_, node, up) = self.churn.pop()?;
        if up {
            network.join(node)
        } else {
            network.crash(node)
        }
        Some(Tick::Churn { node, up })
    }

    fn draw_lookup<P: Peer<Message: Payload>>(&mut self, network: &Network<P>) -> Tick {
        let serial = LOOKUP | self.lookups;
        self.lookups += 1;
        let mut rng = KeyedRng::keyed(network.settings().seed, RngStream::Workload, 0, serial);
        self.next_lookup += exponential(&mut rng, self.lookup_interval) + Time(1);
        let key = Id::random(&mut rng);
        let source = network.members().choose(&mut rng);
        source.map_or(Tick::Event, |source| Tick::Lookup { source, key, serial })
    }

    fn take_turn<P: Peer<Message: Payload>>(&mut self, network: &mut Network<P>, index: usize) {
        let task = P::tasks(network.config())[index];
        let (due, turn) = &mut self.turns[index];
        let node = match self.has_random_turns {
            true => {
                let seed = network.settings().seed;
                *KeyedRng::keyed(seed, RngStream::Timer, 0, due.0).pick(&self.order)
            }
            false => self.order[*turn],
        };
        *due += Time((P::period(network.config(), task).0 / self.order.len() as u64).max(1));
        *turn = (*turn + 1) % self.order.len();
        if network.members().contains(node) {
            network.handle(node, Event::Task(task));
        }
    }
}
