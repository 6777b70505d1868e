//! All integration tests are modules of this one binary, because each additional binary takes
//! seconds to link.
//!
//! `cargo test pbft` runs the tests of one module.

mod command;
mod consistency;
mod courses;
mod figures;
mod input;
mod overlays;
mod pictures;
mod project;
mod protocols;
mod search;
mod simulator;
mod support;
