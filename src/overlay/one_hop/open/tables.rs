//! The tables of one node.

use super::OneHopOverlay;
use crate::Node;
use crate::one_hop::{Layout, NONE, OneHop, Role};
use crate::open::names::entry;
use bivalent_engine::sim::Time;
use bivalent_wire::overlays::overlay::{ColumnView, EntryView, TableRowView, TableView};
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::Language;

/// The maximum number of rows in a table.
const MAX_ROWS: usize = 64;
/// The maximum age of the missing events that are listed, in microseconds.
const RECENT: u64 = 300_000_000;

/// The role that a live node has now.
pub fn role(system: &OneHop, node: Node) -> Role {
    let layout = system.layout();
    let is_up = |node| system.is_up(node);
    if system.acting_leader(layout.slice_of(node)) == Some(node) {
        Role::SliceLeader
    } else if layout.unit_leader(layout.unit_of(node), is_up) == Some(node) {
        Role::UnitLeader
    } else {
        Role::Ordinary
    }
}

/// The membership table lists every node, so only the node's own unit, the leaders and the missing
/// events are shown.
pub fn tables(open: &OneHopOverlay, node: Node, language: Language) -> Vec<TableView> {
    let tables = Tables { open, node, language };
    vec![tables.unit(), tables.leaders(), tables.unheard()]
}

struct Tables<'a> {
    open: &'a OneHopOverlay,
    node: Node,
    language: Language,
}

impl Tables<'_> {
    fn entry(&self, node: Node) -> EntryView {
        if node == NONE {
            return EntryView::default();
        }
        entry(node, self.open.up.contains(node))
    }

    fn layout(&self) -> &Layout {
        self.open.system.layout()
    }

    /// The members of its unit that the node believes are up.
    fn unit(&self) -> TableView {
        let (language, system) = (self.language, &self.open.system);
        let members = self.layout().unit(self.layout().unit_of(self.node));
        let believed = members.filter(|other| system.believes(self.node, *other));
        let entries: Vec<EntryView> = believed.map(|other| self.entry(other)).collect();
        TableView {
            name: "unit".to_owned(),
            title: phrase!("its unit", "所在单元").say(language).to_owned(),
            about: phrase!(
                "The members of its unit that it believes to be up. Events are piggybacked on keep-alives from node to node, and never leave the unit.",
                "它认为在线的本单元成员：事件由保活消息捎带，逐个节点传递，不越出单元。"
            )
            .say(language)
            .to_owned(),
            columns: Vec::new(),
            rows: vec![TableRowView { title: String::new(), entries }],
        }
    }

    /// The leaders, as far as the node knows.
    fn leaders(&self) -> TableView {
        let (language, system) = (self.language, &self.open.system);
        let own = self.layout().slice_of(self.node);
        let others = (0..self.layout().slices()).filter(|slice| *slice != own);
        let row = |slice: u32| {
            let leader = self.entry(system.believed_leader(self.node, slice));
            let units = self.layout().units_of(slice).filter(|_| slice == own);
            let leaders =
                units.map(|unit| self.entry(system.believed_unit_leader(self.node, unit)));
            let title = say!(language, "slice {slice}", "切片 {slice}");
            TableRowView { title, entries: [leader].into_iter().chain(leaders).collect() }
        };
        let units = self.layout().units_of(own).enumerate();
        let unit = |(nth, _): (usize, u32)| ColumnView {
            title: say!(language, "unit {nth}", "单元 {nth}"),
        };
        let slice = ColumnView { title: phrase!("slice", "切片").say(language).to_owned() };
        TableView {
            name: "leaders".to_owned(),
            title: phrase!("leaders", "领导者").say(language).to_owned(),
            about: phrase!(
                "The presumed leaders of its slice, that slice's units, and the other slices. There is no election: the membership determines the leader.",
                "它所认定的本切片、其各单元及其他切片的领导者。无需选举：领导者由成员列表决定。"
            )
            .say(language)
            .to_owned(),
            columns: [slice].into_iter().chain(units.map(unit)).collect(),
            rows: [own].into_iter().chain(others).take(MAX_ROWS).map(row).collect(),
        }
    }

    /// The events that have not reached the node yet.
    fn unheard(&self) -> TableView {
        let (language, system) = (self.language, &self.open.system);
        let since = Time(system.now().0.saturating_sub(RECENT));
        let events = system.unheard(self.node, since);
        let count = events.len();
        let row = |event: &u32| {
            let event = system.history().event(*event);
            let title = match event.alive {
                true => phrase!("joined", "加入"),
                false => phrase!("left", "离开"),
            };
            let entries = vec![self.entry(event.node)];
            TableRowView { title: title.say(language).to_owned(), entries }
        };
        TableView {
            name: "unheard".to_owned(),
            title: phrase!("not yet received", "尚未得知").say(language).to_owned(),
            about: say!(
                language,
                "It knows every node, except for {count} membership changes in the last five minutes that it has not received yet.",
                "它知道所有节点，只是最近五分钟内还有 {count} 次成员变更尚未收到。"
            ),
            columns: Vec::new(),
            rows: events.iter().take(MAX_ROWS).map(row).collect(),
        }
    }
}
