//! Tests that span several modules.

mod layers;
mod playback;
