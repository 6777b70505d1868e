//! The syntax of links, and the figures, fenced blocks and what-ifs that are written with it.

pub mod block;
pub(crate) mod editor_link;
pub mod figure;
pub mod fragment;
mod seal;
pub mod snippet;
pub(crate) mod transit;
pub mod what_if;
