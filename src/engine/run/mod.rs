//! Runs: a scenario with its interventions, which can be replayed, inspected and branched.
//!
//! A run is data: a [`Scenario`] with its [`Intervention`]s determines it completely. The log,
//! snapshots, verdicts and branches are derived from it and can be discarded. This module is
//! independent of the page.

mod changes;
mod drawing;
mod explain;
mod intervention;
mod limit;
mod log;
mod machine;
mod parameter;
mod portrait;
mod protocol;
mod scenario;
mod storm;
mod tree;

pub use bivalent_wire::intervention::{
    BadIntervention, Intervention, gesture, letter_of, verb_of, verbs,
};
pub use changes::{reset, retitled};
pub use intervention::{describe, describe_crashes, describe_schedule};
pub use log::{Happening, Log, Passage, Record};
pub use machine::{Coming, Lane, MAX_STEPS, Machine, Mismatch, Moment};
pub use parameter::{
    BadSetting, Choice, FLAG, Kind, Parameter, SEED, Settings, TextError, TextForm, named, options,
    seed,
};
pub use portrait::{Entry, Portrait, Price, Tariff, Words, gathering};
pub use protocol::{About, BadInput, BuiltIn, InputForm, Milestone, Protocol};
pub use scenario::{BadScenario, MAX_INTERVENTIONS, MAX_PROCESSES, Scenario};
pub use storm::storm;
pub use tree::{Branch, Departure, RunError, Tree};
