//! The optional parts of an engine. Each entry point in `src/web` links those that it needs.

pub use bivalent_protocols::Part;
pub use bivalent_protocols::parts as protocols;

/// The simulator and the views of a run. Every protocol needs it.
pub static RUNS: Part = Part::optional();
/// The overlay networks.
pub static OVERLAYS: Part = Part::optional();
/// Histories of operations, which only the full engine opens.
pub static HISTORIES: Part = Part::optional();

pub fn link_all() {
    protocols::link_all();
    bivalent_draw::link_id_spaces();
    RUNS.link();
    OVERLAYS.link();
    HISTORIES.link();
}
