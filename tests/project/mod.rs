//! Tests of the source tree and the manual.

mod reference;
pub mod sources;
mod wording;
