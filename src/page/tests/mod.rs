//! Tests that span several modules.

mod layers;
mod outcomes;
mod playback;
