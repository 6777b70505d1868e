//! Tests that span several modules.

mod layers;
mod modes;
mod narration;
mod outcomes;
mod playback;
mod tabs;
