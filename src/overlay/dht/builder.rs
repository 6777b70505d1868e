//! The construction of converged tables, in slices.

use super::DhtPeer;
use crate::network::Network;
use crate::{Node, Progress};
use std::fmt::Debug;

/// A job that gives nodes the tables of a converged overlay, and makes them members.
pub trait Builder<P: DhtPeer>: Clone + Debug {
    /// Starts the job for the sorted `members`.
    fn new(network: &mut Network<P>, members: Vec<Node>) -> Self;

    /// Takes about `budget` steps.
    fn advance(&mut self, network: &mut Network<P>, budget: u64) -> Progress;
}

/// Calls [`Peer::converged`](crate::peer::Peer::converged) for one node per step.
#[derive(Clone, Debug)]
pub struct NodeByNode {
    members: Vec<Node>,
    built: usize,
}

impl<P: DhtPeer> Builder<P> for NodeByNode {
    fn new(_: &mut Network<P>, members: Vec<Node>) -> Self {
        Self { members, built: 0 }
    }

    fn advance(&mut self, network: &mut Network<P>, budget: u64) -> Progress {
        let total = self.members.len() as u64;
        let done = (self.built as u64).saturating_add(budget).min(total);
        for node in &self.members[self.built..done as usize] {
            network.install_converged(*node, &self.members);
        }
        self.built = done as usize;
        Progress { done, total }
    }
}
