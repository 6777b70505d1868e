//! Tests of peer-to-peer overlays, small and large.

mod chord;
mod command;
mod compare;
mod kademlia;
mod keys;
mod leaf_repair;
mod one_hop;
mod pastry;
mod pictures;
mod repair;
mod session;
mod sizes;
mod small;
mod stories;
mod verdicts;
