//! Tests that span several modules.

mod breaking_runs;
mod challenges;
mod chapters;
mod demonstrations;
mod ends;
mod free_play;
mod homework;
mod layers;
mod modes;
mod moves;
mod narration;
mod outcomes;
mod playback;
mod shared_chapters;
mod shared_runs;
mod shared_stops;
mod tabs;
mod visit;
