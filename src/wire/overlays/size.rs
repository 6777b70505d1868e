//! The choice between a small and a large overlay, by the fields of a link.

use crate::intervention::Action;
use crate::link::fragment::{FragmentError, LinkFragment};
use crate::overlays::overlay::OVERLAY_NAMES;
use crate::words::clip;

/// The maximum number of nodes in a small overlay.
pub const MAX_SMALL_NODES: u32 = 64;

/// The injected bugs that exist at both sizes.
pub const SHARED_BUGS: [&str; 4] =
    ["leaf-set-on-a-line", "no-rare-case", "leader-anywhere", "no-recovery"];

const SMALL_FIELDS: &str = "n ids bits joins base upkeep period timeout routing fingers schedule \
    crashes loss dup reorder jitter fifo storm event-clocks at d";
const SMALL_BUGS: &str =
    "paper short-join blind replaces lazy-list announce timestamps probes leases evicts-live";
const LARGE_FIELDS: &str = "nodes session absence rate build join repair copies heuristic best \
    keepalive t_big t_wait t_small misses representatives watch stabilize refresh lookup crashed joined";
const LARGE_BUGS: &str = "leaf-set-without-itself table-first careless-rare-case crosses-units \
    all-at-once returns-finger ignores-wrap";
const LARGE_VERBS: [&str; 7] = ["fail", "traitors", "repair", "hand", "pass", "lookups", "live"];

fn is_among(word: &str, words: &str) -> bool {
    words.split(' ').any(|other| other == word)
}

fn verb(action: &str) -> &str {
    action.split('.').next().unwrap_or_default()
}

/// True if only a small overlay understands a field.
fn needs_small(overlay: &str, key: &str, value: &str) -> bool {
    let is_pastry = overlay == "pastry";
    let is_small_action = |action: &str| match verb(action) {
        "crash" | "recover" => false,
        "move" => overlay == "one-hop",
        "turn" => overlay == "kademlia",
        _ => action.contains(':') || action.parse::<Action>().is_ok(),
    };
    match key {
        "bug" | "variant" => is_among(value, SMALL_BUGS),
        "do" => value.split(';').any(is_small_action),
        // Large Pastry has other parameters with these names.
        "keys" => !is_pastry || !is_among(value, "any nodes"),
        "attempts" | "fallback" => !is_pastry,
        _ => is_among(key, SMALL_FIELDS),
    }
}

/// True if only a large overlay understands a field.
fn needs_large(key: &str, value: &str) -> bool {
    match key {
        "bug" | "variant" => is_among(value, LARGE_BUGS),
        "do" => value.split(';').any(|action| LARGE_VERBS.contains(&verb(action))),
        _ => is_among(key, LARGE_FIELDS),
    }
}

/// Writes a large overlay's action as an intervention, if there is an equivalent one.
fn as_intervention(text: &str) -> String {
    let (step, action) = text.split_at(text.find(':').map_or(0, |colon| colon + 1));
    match action.splitn(4, '.').collect::<Vec<_>>()[..] {
        ["kill", node] => format!("{step}crash.{node}"),
        ["revive", node] => format!("{step}recover.{node}"),
        ["route" | "lookup", node, key] => format!("{step}ask.{node}.lookup.{key}"),
        _ => text.to_owned(),
    }
}

impl LinkFragment {
    /// True if the URL opens a large overlay. A field that only small overlays have opens a run
    /// instead, unless `nodes` asks for more nodes than a run can have.
    pub fn is_large_overlay(&self) -> bool {
        let name = self.name();
        if !OVERLAY_NAMES.contains(&name) || self.field("n").or(self.field("ids")).is_some() {
            return false;
        }
        let nodes = self.field("nodes").and_then(|nodes| nodes.parse::<u32>().ok());
        nodes > Some(MAX_SMALL_NODES)
            || !self.fields().any(|(key, value)| needs_small(name, key, value))
    }

    /// Checks that an overlay of the link's size understands all its fields.
    ///
    /// # Errors
    /// Returns the first field that needs the other size.
    pub fn check_overlay_size(&self) -> Result<(), FragmentError> {
        let (name, is_large) = (self.name(), self.is_large_overlay());
        let mut fields = self.fields().filter(|_| OVERLAY_NAMES.contains(&name));
        let conflict = fields.find(|(key, value)| match is_large {
            true => needs_small(name, key, value),
            false => needs_large(key, value),
        });
        match conflict.map(|(key, value)| clip(&format!("{key}={value}"))) {
            Some(field) if is_large => Err(FragmentError::NeedsSmallOverlay(field)),
            Some(field) => Err(FragmentError::NeedsLargeOverlay(field)),
            None => Ok(()),
        }
    }

    /// Replaces the words of large overlays, such as `nodes` and `kill`, in the link of a small one.
    pub fn with_words_of_runs(&self) -> Self {
        if !OVERLAY_NAMES.contains(&self.name()) {
            return self.clone();
        }
        let count = self.field("n");
        let fields = self.fields().map(|(key, value)| match key {
            "nodes" if count.is_none_or(|count| count == value) => format!("n={value}"),
            "variant" if value == "sound" => "bug=none".to_owned(),
            "variant" if is_among(value, SMALL_BUGS) || SHARED_BUGS.contains(&value) => {
                format!("bug={value}")
            }
            "do" => {
                let actions: Vec<String> = value.split(';').map(as_intervention).collect();
                format!("do={}", actions.join(";"))
            }
            _ => format!("{key}={value}"),
        });
        self.with_fields(&fields.collect::<Vec<_>>())
    }
}
