//! The message queue of large overlays: latency, timeouts, timers, and traffic by kind.
//!
//! Entries that are due at the same time are processed in the order of their insertion. A message to a
//! node that is down returns to its sender after the timeout.

use super::Node;
use bivalent_engine::sim::Time;
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// The size of a message without the nodes that it names.
pub const HEADER_BYTES: u64 = 20;

/// The size of a node in a message: its address, whose hash is its identifier, and some flags.
pub const NODE_BYTES: u64 = 10;

/// A message whose traffic can be counted.
pub trait Payload {
    /// The number of kinds.
    const KINDS: usize;

    /// Returns the kind, which is less than [`Payload::KINDS`].
    fn kind(&self) -> usize;

    /// Returns the size on the wire.
    fn bytes(&self) -> u64;
}

/// The messages of one kind that were sent.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Traffic {
    pub messages: u64,
    pub bytes: u64,
}

/// An entry of the queue.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Arrival<M, T> {
    Message {
        from: Node,
        to: Node,
        message: M,
    },
    /// A timeout at `from`, because `to` did not answer.
    Unanswered {
        from: Node,
        to: Node,
        message: M,
    },
    Timer {
        at: Node,
        timer: T,
    },
}

#[derive(Clone, Debug)]
pub struct MessageQueue<M, T> {
    now: Time,
    timeout: Time,
    sequence: u64,
    heap: BinaryHeap<Reverse<(Time, u64, u32)>>,
    /// The entries with the times of their insertion, by the last field of the heap's keys. `free`
    /// lists the unused slots.
    slots: Vec<Option<(Time, Arrival<M, T>)>>,
    free: Vec<u32>,
    traffic: Vec<Traffic>,
    events: u64,
}

impl<M: Payload, T> MessageQueue<M, T> {
    /// Creates an empty queue. `timeout` counts from the sending of a message.
    pub fn new(timeout: Time) -> Self {
        Self {
            now: Time(0),
            timeout,
            sequence: 0,
            heap: BinaryHeap::new(),
            slots: Vec::new(),
            free: Vec::new(),
            traffic: vec![Traffic::default(); M::KINDS],
            events: 0,
        }
    }

    /// Returns the virtual time.
    pub fn now(&self) -> Time {
        self.now
    }

    /// Returns the number of entries processed so far.
    pub fn events(&self) -> u64 {
        self.events
    }

    /// Returns the traffic by kind.
    pub fn traffic(&self) -> &[Traffic] {
        &self.traffic
    }

    pub fn reset_traffic(&mut self) {
        self.traffic.fill(Traffic::default());
    }

    /// Returns the number of entries.
    pub fn pending(&self) -> usize {
        self.heap.len()
    }

    /// Returns the time of the next entry.
    pub fn due(&self) -> Option<Time> {
        self.heap.peek().map(|Reverse((due, ..))| *due)
    }

    /// Advances the clock to `now`, or to the next entry if that is earlier.
    pub fn wait_until(&mut self, now: Time) {
        self.now = self.now.max(self.due().map_or(now, |due| due.min(now)));
    }

    pub fn send(&mut self, from: Node, to: Node, latency: Time, message: M) {
        let traffic = &mut self.traffic[message.kind()];
        traffic.messages += 1;
        traffic.bytes += message.bytes();
        self.push(self.now + latency, Arrival::Message { from, to, message });
    }

    /// Sets a timer.
    pub fn after(&mut self, at: Node, delay: Time, timer: T) {
        self.push(self.now + delay, Arrival::Timer { at, timer });
    }

    /// Returns a delivered message to its sender as unanswered, after `delay`.
    pub fn time_out(&mut self, from: Node, to: Node, delay: Time, message: M) {
        self.push(self.now + delay, Arrival::Unanswered { from, to, message });
    }

    fn push(&mut self, due: Time, arrival: Arrival<M, T>) {
        let slot = self.free.pop().unwrap_or_else(|| {
            self.slots.push(None);
            (self.slots.len() - 1) as u32
        });
        self.slots[slot as usize] = Some((self.now, arrival));
        self.heap.push(Reverse((due, self.sequence, slot)));
        self.sequence += 1;
    }

    /// Removes and returns the next event at a node that is up, if one is due by `until`.
    pub fn next_until(
        &mut self,
        until: Time,
        is_up: impl Fn(Node) -> bool,
    ) -> Option<Arrival<M, T>> {
        loop {
            self.due().filter(|due| *due <= until)?;
            let Reverse((due, _, slot)) = self.heap.pop()?;
            self.now = self.now.max(due);
            self.free.push(slot);
            self.events += 1;
            let (sent, arrival) = self.slots[slot as usize].take()?;
            match arrival {
                Arrival::Message { from, to, message } if !is_up(to) => {
                    let due = self.now.max(sent + self.timeout);
                    self.push(due, Arrival::Unanswered { from, to, message });
                }
                // The node has crashed meanwhile.
                Arrival::Unanswered { from: at, .. } | Arrival::Timer { at, .. } if !is_up(at) => {}
                _ => return Some(arrival),
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    impl Payload for &'static str {
        const KINDS: usize = 1;
        fn kind(&self) -> usize {
            0
        }
        fn bytes(&self) -> u64 {
            self.len() as u64
        }
    }

    #[test]
    fn entries_arrive_in_time_order_and_a_message_to_a_crashed_node_times_out() {
        let mut queue = MessageQueue::new(Time(100));
        queue.send(0, 1, Time(30), "far");
        queue.send(0, 2, Time(10), "near");
        queue.send(0, 9, Time(10), "hello?");
        queue.after(1, Time(30), "tick");
        let is_up = |node| node != 9;
        let mut seen = Vec::new();
        while let Some(arrival) = queue.next_until(Time::NEVER, is_up) {
            seen.push((queue.now().0, arrival));
        }
        assert_eq!(
            seen,
            [
                (10, Arrival::Message { from: 0, to: 2, message: "near" }),
                (30, Arrival::Message { from: 0, to: 1, message: "far" }),
                (30, Arrival::Timer { at: 1, timer: "tick" }),
                (100, Arrival::Unanswered { from: 0, to: 9, message: "hello?" }),
            ]
        );
        assert_eq!(queue.traffic(), [Traffic { messages: 3, bytes: 13 }]);
    }
}
