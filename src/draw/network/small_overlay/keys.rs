//! Draws the stored keys: each at its identifier, and in a list beside the node that stores it.

use super::Painter;
use super::names::{FULL_LENGTH, shortened};
use crate::scene::ring_parts::Symbol;
use bivalent_wire::overlays::identifiers::{IdFormat, StoredKey};
use bivalent_wire::say;

/// A node with more keys shows only their number.
const MAX_LISTED_KEYS: usize = 4;

/// Returns the name of a key: its own, or `K54` in base 10, or else its digits.
pub fn key_name(format: IdFormat, key: &StoredKey) -> String {
    let prefix = if format.radix == 10 { "K" } else { "" };
    key.name.clone().unwrap_or_else(|| format!("{prefix}{}", format.write(key.key)))
}

impl Painter<'_> {
    pub(super) fn stored_keys(&mut self) {
        let (space, language, points) = (self.space, self.language, &self.picture.points);
        let short_name = |key: &StoredKey| shortened(&key_name(space.format, key), FULL_LENGTH);
        for (node, at) in (0..).zip(points) {
            let held = space.keys.iter().filter(|key| key.holders.contains(&node));
            let names: Vec<String> = held.map(short_name).collect();
            let count = names.len();
            if count == 0 {
                continue;
            }
            if count > MAX_LISTED_KEYS || !self.pen.pill("id-held", &names.join(" "), &[], *at) {
                self.pen.pill("id-held", &format!("×{count}"), &[], *at);
            }
            if space.is_tree {
                self.pen.encircle("id-replica", *at);
            }
        }
        for key in &space.keys {
            let (at, name) = (self.point_of_key(key.key), short_name(key));
            let class = if key.is_lost() { "id-stored id-lost" } else { "id-stored" };
            if !space.is_tree && self.pen.clear_of_nodes(at) == at {
                self.pen.labels.extend(Symbol::Square(class).draw().map(|it| it.translated_to(at)));
            }
            if key.is_lost() {
                let text = say!(language, "{name} lost", "{name} 已丢失");
                self.pen.pill("id-held id-lost", &text, &[], at);
            } else if let Some((_, to)) = key.transfer.filter(|_| key.holders.is_empty()) {
                let text = format!("{name} → {}", self.name(to as usize));
                self.pen.pill("id-held id-moving", &text, &[], at);
            }
        }
        if !space.keys.is_empty() {
            self.pen
                .explain(Symbol::Square("id-stored"), &say!(language, "Stored key", "存储的键"));
        }
    }
}
