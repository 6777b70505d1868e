//! The engine: processes exchange messages step by step, and monitors check properties. It is
//! independent of any protocol.
//!
//! | module | contents |
//! |---|---|
//! | [`sim`] | processes, messages, network, schedule, clocks, random numbers, the effects of interventions |
//! | [`check`] | properties and their verdicts: agreement, validity, termination, total order, consistency, assumptions |
//! | [`run`] | a run over time: scenario, parameters, interventions as text, event log, snapshots, undo, branches |
#![deny(clippy::float_arithmetic)]

pub mod check;
pub mod run;
pub mod sim;
