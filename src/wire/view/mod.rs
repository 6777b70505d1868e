//! The views of runs and histories: plain data, with texts in one language.

pub(crate) mod annotation;
pub(crate) mod branches;
pub(crate) mod card;
pub(crate) mod challenge;
pub(crate) mod curve;
pub(crate) mod ends;
pub(crate) mod events;
pub(crate) mod focus;
pub(crate) mod graph;
pub(crate) mod grid;
pub(crate) mod history;
pub(crate) mod hybrid;
pub(crate) mod outcome;
pub(crate) mod phases;
pub(crate) mod process;
pub(crate) mod quorums;
pub(crate) mod replicated_log;
pub(crate) mod role;
pub(crate) mod run;
pub(crate) mod screen;
pub(crate) mod script;
pub(crate) mod settings;
pub(crate) mod status;
pub(crate) mod story;
pub mod trace;
pub(crate) mod value_bands;
