//! All integration tests are modules of this one binary, because each additional binary takes
//! seconds to link.
//!
//! `cargo test pbft` runs the tests of one module.

mod adversary;
mod cases;
mod cli;
mod clocks;
mod consistency;
mod course;
mod determinism;
mod drawing;
mod explore;
mod exports;
mod failure_models;
mod figures;
mod history_files;
mod hostile;
mod lessons;
mod links;
mod mark;
mod memory_budget;
mod overlay_chord;
mod overlay_command;
mod overlay_compare;
mod overlay_kademlia;
mod overlay_one_hop;
mod overlay_pastry;
mod overlay_session;
mod parallel_search;
mod paxos;
mod pbft;
mod portfolio_search;
mod public_api;
mod raft;
mod raft_figures;
mod random_user;
mod reasons;
mod reference;
mod refute;
mod rival;
mod salvaged_links;
mod sample_post;
mod scenarios;
mod search_claims;
mod search_cross_check;
mod snapshots;
mod sources;
mod stage;
mod story;
mod sweep;
mod time_machine;
mod variants;
mod verdicts;
mod view_size;
mod wording;
mod worker;
