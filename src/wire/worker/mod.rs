//! The messages between the page and its worker.

pub(crate) mod answer;
pub mod check;
pub(crate) mod command;
pub(crate) mod export_format;
pub(crate) mod figure_options;
pub(crate) mod moves;
pub(crate) mod packet;
