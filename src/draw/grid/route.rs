//! The hops of a small overlay's lookup, the nodes that know of a membership event, and the changes
//! of a repair.

use super::GridPicture;
use super::routing_table::{TablePainter, draw_routing_table};
use crate::scene::id_spaces::slice_and_unit;
use bivalent_wire::overlays::identifiers::{IdSpaceView, PeerCell};
use bivalent_wire::overlays::routing::{RoutedHop, SpreadView, TableChange, Transit};
use bivalent_wire::words::Language;
use bivalent_wire::{RunView, say};

/// The number of latest hops that are listed.
const MAX_HOPS: usize = 8;

/// Draws the view *Route* for a figure's files. Without a lookup, an event or a repair, that is
/// the evidence of a violation or a routing table.
pub fn draw_route(run: &RunView, width: f64, language: Language) -> Option<GridPicture> {
    let space = run.overlay.as_ref()?;
    let repair = space.shown_repair();
    let is_about_table = space.join.is_some() || space.eviction().is_some();
    let lookup = space.shown_lookup().filter(|_| !is_about_table && !space.route.is_empty());
    let spread = space.spread.as_ref().zip(space.hierarchy);
    if lookup.is_none() && spread.is_none() && repair.is_none() {
        return draw_cited(run, space, width, language)
            .or_else(|| draw_routing_table(run, width, language));
    }

    let mut painter = TablePainter::new(run, width);
    if let Some(lookup) = lookup {
        let key = space.format.write(lookup.key);
        painter.title(&say!(language, "Key {key}", "键 {key}"));
        let hops = (1..).zip(&space.route).skip(space.route.len().saturating_sub(MAX_HOPS));
        let headings = [say!(language, "Hop", "跳"), String::new(), say!(language, "Rule", "规则")];
        let mut rows = vec![Vec::from(headings.map(PeerCell::heading))];
        rows.extend(hops.map(|(number, hop)| hop_row(run, number, hop, language)));
        painter.rows(&rows);
    }

    // One table has room, preferably that of the hop at which the route had to change.
    let lost = space.route.iter().find(|hop| hop.transit == Transit::Lost);
    let explained = lost.or(space.route.last()).filter(|hop| !hop.choice.table.rows.is_empty());
    if let Some((spread, hierarchy)) = spread {
        let (event, count) = (&spread.title, spread.informed.len());
        painter.title(&say!(
            language,
            "“{event}”: known to {count}",
            "“{event}”：{count} 个节点已得知"
        ));
        painter.rows(&unit_rows(run, space, spread, hierarchy, language));
    } else if let Some(repair) = repair {
        painter.title(&repair.title);
        painter.rows(&repair.changes.iter().map(change_row).collect::<Vec<_>>());
    } else if let Some(hop) = explained {
        painter.table_of(hop.from, &hop.choice.table, language);
    }
    Some(painter.finish())
}

/// Draws the disputed keys of a violation above the neighbours of the nodes that it cites.
fn draw_cited(
    run: &RunView,
    space: &IdSpaceView,
    width: f64,
    language: Language,
) -> Option<GridPicture> {
    let tables = space.cited_tables(run);
    if tables.is_empty() {
        return None;
    }

    let mut painter = TablePainter::new(run, width);
    if let Some(title) = space.disputed_keys(run, language) {
        painter.title(&title);
    }
    for (node, table) in tables {
        painter.table_of(node, table, language);
    }
    Some(painter.finish())
}

fn change_row(change: &TableChange) -> Vec<PeerCell> {
    vec![PeerCell { node: Some(change.node), ..PeerCell::text(&change.text) }]
}

fn hop_row(run: &RunView, number: u32, hop: &RoutedHop, language: Language) -> Vec<PeerCell> {
    let text = format!("{} → {}", run.name(hop.from), run.name(hop.to));
    let ends = PeerCell { text, node: Some(hop.to), ..PeerCell::default() };
    let rule = &hop.choice.rule;
    let remark = match hop.transit {
        Transit::Lost => say!(language, "{rule}, lost", "{rule}，丢失"),
        Transit::InFlight | Transit::Delivered => rule.clone(),
    };
    vec![PeerCell::heading(number.to_string()), ends, PeerCell::heading(remark)]
}

/// Returns a row for each unit, in which the nodes that know of the event are marked.
fn unit_rows(
    run: &RunView,
    space: &IdSpaceView,
    spread: &SpreadView,
    (slices, units): (u32, u32),
    language: Language,
) -> Vec<Vec<PeerCell>> {
    let unit_of = |p: &u32| slice_and_unit(space, (slices, units), *p);
    let cell = |&p: &u32| PeerCell {
        text: run.name(p),
        node: Some(p),
        is_used: spread.of(p).is_some(),
        ..PeerCell::default()
    };
    let row = |nodes: &[u32]| {
        let (slice, unit) = unit_of(&nodes[0]);
        let heading = match units {
            1 => say!(language, "Slice {slice}", "切片 {slice}"),
            _ => say!(language, "Slice {slice} unit {unit}", "切片 {slice} 单元 {unit}"),
        };
        [PeerCell::heading(heading)].into_iter().chain(nodes.iter().map(cell)).collect()
    };
    space.order().chunk_by(|one, next| unit_of(one) == unit_of(next)).map(row).collect()
}
