//! The messages between the page and its worker.

pub(crate) mod answer;
pub mod check;
pub(crate) mod command;
pub(crate) mod moves;
pub(crate) mod packet;
