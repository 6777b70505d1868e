//! Tests of the simulator and the sessions around it.

pub mod actions;
mod determinism;
mod failure_models;
mod kept_work;
mod memory_budget;
mod new_runs;
mod random_user;
mod rounds;
mod survivors;
mod time_machine;
mod view_size;
mod worker;
