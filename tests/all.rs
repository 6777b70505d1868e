//! All tests of the native program are modules of this one: each further program would take seconds to link.
//!
//! `cargo nextest run pbft` runs those of a module.

mod adversary;
mod cases;
mod cli;
mod clocks;
mod consistency;
mod determinism;
mod drawing;
mod explore;
mod exports;
mod failure_models;
mod history_files;
mod hostile;
mod lessons;
mod links;
mod mended_links;
mod overlay_chord;
mod overlay_command;
mod overlay_compare;
mod overlay_kademlia;
mod overlay_one_hop;
mod overlay_pastry;
mod overlay_session;
mod paxos;
mod pbft;
mod post;
mod raft;
mod raft_figures;
mod random_user;
mod reasons;
mod refute;
mod rival;
mod scenarios;
mod search_claims;
mod search_cross_check;
mod snapshots;
mod sources;
mod sweep;
mod time_machine;
mod variants;
mod verdicts;
mod view_size;
mod widening;
mod worker;
