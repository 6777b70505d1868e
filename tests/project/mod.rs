//! Tests of the source tree, the manual and the public interface.

mod public_api;
mod reference;
pub mod sources;
mod wording;
