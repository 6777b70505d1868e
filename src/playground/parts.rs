//! The optional parts of an engine. Each entry point in `src/web` links those that it needs.

pub use bivalent_protocols::parts as protocols;
pub use bivalent_protocols::{Part, SmallEngine};

/// The simulator and the views of a run. Every protocol needs it.
pub static RUNS: Part = Part::optional();
/// The overlay networks.
pub static OVERLAYS: Part = Part::optional();
/// Histories of operations.
pub static HISTORIES: Part = Part::optional();

/// Links the simulator and the protocols of a small engine.
#[inline(always)]
pub fn link_runs(engine: SmallEngine) {
    RUNS.link();
    protocols::link(engine);
}

pub fn link_all() {
    protocols::link_all();
    RUNS.link();
    OVERLAYS.link();
    HISTORIES.link();
}

/// The table from which `www/engines.js` chooses a small engine.
#[derive(serde::Serialize)]
pub struct EngineTable {
    /// The engine for each name in a link. The empty name is the home page.
    engines: std::collections::BTreeMap<&'static str, String>,
    /// The names that open a large overlay, unless the link gives a small one's nodes.
    overlays: Vec<&'static str>,
}

impl EngineTable {
    pub fn from_registry() -> Self {
        use bivalent_engine::run::Protocol;
        use bivalent_protocols::AnyProtocol;

        let entry = |name, engine: Option<SmallEngine>| {
            Some((name, format!("{:?}", engine?).to_lowercase()))
        };
        let protocols = AnyProtocol::linked().map(|one| entry(one.info().name, one.small_engine()));
        let others = [
            entry("", AnyProtocol::Attempts.small_engine()),
            // The first lesson of the course is not named after its protocol.
            entry("clocks", AnyProtocol::LamportClocks.small_engine()),
            Some((bivalent_history::lab::NAME, "histories".to_owned())),
        ];
        Self {
            engines: protocols.chain(others).flatten().collect(),
            overlays: bivalent_wire::overlays::overlay::OVERLAY_NAMES.to_vec(),
        }
    }
}
