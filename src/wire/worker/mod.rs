//! The messages between the page and its worker.

pub(crate) mod answer;
pub(crate) mod command;
pub(crate) mod packet;
