//! The processes that share a search, and the collective operations among them.

use crate::varint;
use std::collections::VecDeque;
use std::sync::atomic::{AtomicU64, Ordering};

/// A transport between the processes of a search. It is fail-stop: if a process is lost, the
/// transport ends the search in all others.
pub trait Network: Send + Sync {
    /// The index of this process.
    fn process(&self) -> usize;

    /// The number of processes.
    fn process_count(&self) -> usize;

    /// Sends a message to another process without waiting. Messages arrive in order.
    fn send(&self, to: usize, message: Vec<u8>);

    /// Waits for the next message from another process.
    fn receive(&self, from: usize) -> Vec<u8>;

    /// Ends the search because `peer` has computed something else than this process.
    fn abort_diverged(&self, peer: usize) -> !;
}

/// A part of a message.
pub(super) type Part = Vec<u8>;

/// The processes that share a search. The default is this process alone.
///
/// All processes perform the same operations in the same order. Each operation takes a `checksum`
/// of the caller's state, so that a process that computes something else is detected before its
/// data is used.
#[derive(Default)]
pub struct Cluster {
    network: Option<Box<dyn Network>>,
    sent_bytes: AtomicU64,
}

impl Cluster {
    /// Creates the cluster of the processes on a network.
    pub fn new(network: Box<dyn Network>) -> Self {
        Self { network: Some(network), sent_bytes: AtomicU64::new(0) }
    }

    pub(super) fn process(&self) -> usize {
        self.network.as_ref().map_or(0, |network| network.process())
    }

    pub(super) fn process_count(&self) -> usize {
        self.network.as_ref().map_or(1, |network| network.process_count())
    }

    /// The number of bytes that this process has sent to the others.
    pub fn sent_bytes(&self) -> u64 {
        self.sent_bytes.load(Ordering::Relaxed)
    }

    /// Returns the sum of every process's `number`.
    pub fn sum(&self, checksum: u64, number: u64) -> u64 {
        self.all_gather(checksum, [number]).iter().map(|[number]| number).sum()
    }

    /// Returns the `numbers` of every process.
    pub(super) fn all_gather<const N: usize>(
        &self,
        checksum: u64,
        numbers: [u64; N],
    ) -> Vec<[u64; N]> {
        let all = self.broadcast(checksum, vec![varint::encode(&numbers)]);
        all.iter().map(|parts| varint::decode(&parts[0])).collect()
    }

    /// Sends `parts` to every process. Returns the parts from each process.
    pub(super) fn broadcast(&self, checksum: u64, parts: Vec<Part>) -> Vec<VecDeque<Part>> {
        self.all_to_all(checksum, vec![parts; self.process_count()])
    }

    /// Sends `outgoing[p]` to process `p`. Returns the parts from each process.
    pub(super) fn all_to_all(
        &self,
        checksum: u64,
        mut outgoing: Vec<Vec<Part>>,
    ) -> Vec<VecDeque<Part>> {
        let mut own = VecDeque::from(std::mem::take(&mut outgoing[self.process()]));
        let Some(network) = &self.network else { return vec![own] };
        let me = network.process();
        for (peer, parts) in outgoing.into_iter().enumerate().filter(|(peer, _)| *peer != me) {
            let mut message = varint::encode(&[checksum]);
            for part in parts {
                varint::write(&mut message, part.len() as u64);
                message.extend_from_slice(&part);
            }
            self.sent_bytes.fetch_add(message.len() as u64, Ordering::Relaxed);
            network.send(peer, message);
        }
        let receive = |peer| {
            if peer == me {
                return std::mem::take(&mut own);
            }
            split(&network.receive(peer), checksum).unwrap_or_else(|| network.abort_diverged(peer))
        };
        (0..network.process_count()).map(receive).collect()
    }
}

/// Splits a message into its parts. Returns `None` if it is truncated or has another checksum.
fn split(mut message: &[u8], checksum: u64) -> Option<VecDeque<Part>> {
    if varint::read(&mut message) != checksum {
        return None;
    }
    let mut parts = VecDeque::new();
    while !message.is_empty() {
        let length = varint::read(&mut message) as usize;
        parts.push_back(message.split_off(..length)?.to_vec());
    }
    Some(parts)
}

/// Takes the next part from each of the `senders` in turn.
pub(super) fn interleave(mut incoming: Vec<VecDeque<Part>>, senders: &[usize]) -> Vec<Part> {
    senders.iter().map(|sender| incoming[*sender].pop_front().unwrap_or_default()).collect()
}
