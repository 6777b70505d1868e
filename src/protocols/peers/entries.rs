//! Describes the changes of a table whose entries have no names of their own, such as a leaf set.

use super::{Overlay, name};
use bivalent_engine::sim::ProcessSet;
use bivalent_overlay::peer::Context;
use bivalent_wire::say;
use bivalent_wire::words::{Language, agreeing, list};

/// The maximum number of entries that a line names.
const MAX_NAMED: u32 = 4;

/// The words for the entries of a table.
#[derive(Clone, Copy)]
pub struct EntryName {
    pub singular: &'static str,
    pub plural: &'static str,
    /// The table's name, with which a line begins in Chinese.
    pub chinese_table: &'static str,
}

/// Implements `changed_entries` by comparing the sets of neighbours.
pub fn changed_set<P: Overlay>(
    before: &P,
    now: &P,
    cx: Context<'_, P>,
    entry: EntryName,
    language: Language,
) -> Vec<String> {
    let neighbours = |peer: &P| peer.neighbours(cx).into_iter().map(name).collect::<ProcessSet>();
    let (old, new) = (neighbours(before), neighbours(now));
    let (removed, added) = (old.without(new), new.without(old));
    let (p, noun, table) = (name(cx.me), entry.singular, entry.chinese_table);

    if removed.len() == 1 && added.len() == 1 {
        let [old, new] = [removed, added].map(|nodes| list(language, nodes.iter()));
        return vec![say!(
            language,
            "{p} replaces {noun} {old} by {new}",
            "{p} 的{table}：{old} 换成 {new}"
        )];
    }

    // Among several entries, none is the replacement of a particular other.
    let line = |(nodes, verb): (ProcessSet, String)| {
        let (count, names) = (nodes.len(), list(language, nodes.iter()));
        let nouns = agreeing(count, noun, entry.plural);
        match count {
            0 => None,
            1..=MAX_NAMED => {
                Some(say!(language, "{p} {verb} {nouns} {names}", "{p} 的{table}：{verb} {names}"))
            }
            _ => Some(say!(
                language,
                "{p} {verb} {count} {nouns}",
                "{p} 的{table}：{verb} {count} 个节点"
            )),
        }
    };
    let changes =
        [(removed, say!(language, "drops", "删除")), (added, say!(language, "adds", "添加"))];
    changes.into_iter().filter_map(line).collect()
}
