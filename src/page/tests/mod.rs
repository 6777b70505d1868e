//! Tests that span several modules.

mod breaking_runs;
mod chapters;
mod demonstrations;
mod free_play;
mod layers;
mod modes;
mod narration;
mod outcomes;
mod playback;
mod tabs;
mod visit;
