//! Tests that span several modules.

mod demonstrations;
mod layers;
mod modes;
mod narration;
mod outcomes;
mod playback;
mod tabs;
mod visit;
