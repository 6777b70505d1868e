//! The identifier ring of a large overlay. It shares `scene::ring_parts` with small overlays.

mod large_overlay;

pub use large_overlay::{LargeOverlay, draw_large_ring};
