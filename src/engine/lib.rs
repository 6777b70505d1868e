//! The engine: processes exchange messages step by step, and monitors judge what happens. It knows no protocol.
//!
//! | module | look here for |
//! |---|---|
//! | [`sim`] | processes, messages, network, schedule, clocks, dice, what an intervention does |
//! | [`check`] | properties and their verdicts: agreement, validity, termination, total order, consistency, assumptions |
//! | [`run`] | a run over time: scenario, parameters, interventions as text and in words, log, snapshots, undo, branches |
#![deny(clippy::float_arithmetic)]

pub mod check;
pub mod run;
pub mod sim;
