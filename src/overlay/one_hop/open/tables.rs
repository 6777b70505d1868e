//! The tables of one node.

use super::OneHopOverlay;
use crate::Node;
use crate::one_hop::NONE;
use crate::open::names::{entry, row, table};
use bivalent_engine::sim::Time;
use bivalent_wire::overlays::overlay::{ColumnView, EntryView, TableRowView, TableView};
use bivalent_wire::say;
use bivalent_wire::words::Language;

/// The maximum number of rows in a table.
const MAX_ROWS: usize = 64;
/// The maximum age of the missing events that are listed, in microseconds.
const RECENT: u64 = 300_000_000;

/// The membership table lists every node, so only the node's own unit, the leaders and the missing
/// events are shown.
pub fn tables(open: &OneHopOverlay, node: Node, language: Language) -> Vec<TableView> {
    vec![unit(open, node, language), leaders(open, node, language), unheard(open, node, language)]
}

/// The members of its unit that the node believes are up.
fn unit(open: &OneHopOverlay, node: Node, language: Language) -> TableView {
    let (system, layout) = (&open.system, open.system.layout());
    let members = layout.unit(layout.unit_of(node));
    let believed: Vec<Node> = members.filter(|other| system.believes(node, *other)).collect();
    let rows = vec![row(String::new(), &believed, &open.up)];
    let about = say!(
        language,
        "The members of its unit that it believes to be up. Events are piggybacked on keep-alives from node to node, and never leave the unit.",
        "它认为在线的本单元成员：事件由保活消息捎带，逐个节点传递，不越出单元。"
    );
    table("unit", say!(language, "its unit", "所在单元"), about, rows)
}

/// The leaders, as far as the node knows.
fn leaders(open: &OneHopOverlay, node: Node, language: Language) -> TableView {
    let (system, layout) = (&open.system, open.system.layout());
    let own = layout.slice_of(node);
    let others = (0..layout.slices()).filter(|slice| *slice != own);
    let cell = |leader| match leader {
        NONE => EntryView::default(),
        _ => entry(leader, open.up.contains(leader)),
    };
    let row = |slice: u32| {
        let mut entries = vec![cell(system.believed_leader(node, slice))];
        let units = layout.units_of(slice).filter(|_| slice == own);
        entries.extend(units.map(|unit| cell(system.believed_unit_leader(node, unit))));
        TableRowView { title: say!(language, "slice {slice}", "切片 {slice}"), entries }
    };
    let rows = [own].into_iter().chain(others).take(MAX_ROWS).map(row).collect();

    let mut columns = vec![ColumnView { title: say!(language, "slice", "切片") }];
    for nth in 0..layout.units_of(own).len() {
        columns.push(ColumnView { title: say!(language, "unit {nth}", "单元 {nth}") });
    }
    let about = say!(
        language,
        "The presumed leaders of its slice, that slice's units, and the other slices. There is no election: the membership determines the leader.",
        "它所认定的本切片、其各单元及其他切片的领导者。无需选举：领导者由成员列表决定。"
    );
    TableView { columns, ..table("leaders", say!(language, "leaders", "领导者"), about, rows) }
}

/// The events that have not reached the node yet.
fn unheard(open: &OneHopOverlay, node: Node, language: Language) -> TableView {
    let system = &open.system;
    let since = Time(system.now().0.saturating_sub(RECENT));
    let events = system.unheard(node, since);
    let rows = events.iter().take(MAX_ROWS).map(|event| {
        let event = system.history().event(*event);
        let title = match event.alive {
            true => say!(language, "joined", "加入"),
            false => say!(language, "left", "离开"),
        };
        row(title, &[event.node], &open.up)
    });
    let count = events.len();
    let about = say!(
        language,
        "It knows every node, except for {count} membership changes in the last five minutes that it has not received yet.",
        "它知道所有节点，只是最近五分钟内还有 {count} 次成员变更尚未收到。"
    );
    table("unheard", say!(language, "not yet received", "尚未得知"), about, rows.collect())
}
