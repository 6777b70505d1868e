//! The names of columns and categories in JSON output, which stay the same when a title is reworded.

use bivalent_wire::words::Phrase;

/// The English titles that differ from their JSON names: (title, name).
const NAMES: &[(&str, &str)] = &[
    ("share of nodes without keys", "nodes without keys, of 1"),
    ("stretch", "way over the direct one"),
    ("routing entries per node", "nodes that a node knows"),
    ("messages per lookup", "messages a lookup"),
    ("share that hit a failed node", "share that met a dead node"),
    ("maintenance, B/s per node", "upkeep, bytes a second and node"),
    ("lookups, B/s per node", "lookups, bytes a second and node"),
    ("Pastry, maintenance", "Pastry, upkeep"),
    ("One-Hop, maintenance", "One-Hop, upkeep"),
    ("Chord, maintenance", "Chord, upkeep"),
    ("Kademlia, maintenance", "Kademlia, upkeep"),
    ("mean queries", "mean questions"),
    ("share found, with republishing", "share found, published again"),
    ("share found, without republishing", "share found, never again"),
    ("events per second", "events a second"),
    ("mean dissemination time, s", "mean time to hear, s"),
    ("bytes per node", "bytes a node"),
    ("simulator steps per node and hour", "steps of the simulator, a node and hour"),
    ("first attempt failed, %", "percent failed at first"),
    ("entries per node", "entries a node"),
    ("routing table entries per node", "routing table entries a node"),
    ("rows per node", "rows a node"),
    ("hops per lookup", "hops of a lookup"),
    ("bytes per node / log2 N", "bytes a node over log2 N"),
    ("all except liveness probes", "all but checks of who is there"),
    ("leaf sets and entries, up to the first reply", "leaf sets and entries, to the first answer"),
    ("requests per failed node", "requests for each failed node"),
    ("rejections", "refusals"),
];

/// Returns the JSON name of a column or category.
pub fn json_name(title: Phrase) -> &'static str {
    NAMES.iter().find(|(known, _)| *known == title.en).map_or(title.en, |(_, name)| name)
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::phrase;

    #[test]
    fn reworded_titles_keep_their_json_names() {
        assert_eq!(json_name(phrase!("stretch", "伸展率")), "way over the direct one");
        assert_eq!(json_name(phrase!("hops", "跳数")), "hops");
    }
}
