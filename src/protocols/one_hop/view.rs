//! The roles, tables and ring drawing of One-Hop's nodes.

use super::Cx;
use super::text::describe_change;
use crate::peers::{EntryName, OverlayTables, Scene, Setup, changed_set, name, names, to_number};
use bivalent_engine::run::Role;
use bivalent_engine::run::{ProcessSummary, StateEntry};
use bivalent_overlay::Node;
use bivalent_overlay::id::Id;
use bivalent_overlay::one_hop::node::{OneHopNode, Route};
use bivalent_wire::overlays::identifiers::{
    PeerCell, PeerPointer, PeerTable, PeerView, PointerKind,
};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{RoleKind, phrase, say};

const SLICE_LEADER: Phrase = phrase!("slice leader", "切片领导者");
const LEADS_SLICE: Role =
    Role::new(RoleKind::Leader, SLICE_LEADER, phrase!("becomes slice leader", "成为切片领导者"))
        .with_left(phrase!("steps down as slice leader", "不再是切片领导者"));
const LEADS_UNIT: Role = Role::new(
    RoleKind::Follower,
    phrase!("unit leader", "单元领导者"),
    phrase!("becomes unit leader", "成为单元领导者"),
)
.with_left(phrase!("steps down as unit leader", "不再是单元领导者"));

/// Returns the leadership of `other` according to the table of `node`.
pub fn leadership(node: &OneHopNode, cx: Cx<'_>, other: Node) -> Option<&'static Role> {
    let (config, is_up) = (cx.config, |it| node.believes(it));
    if config.slice_leader(config.slice_of(other), is_up) == Some(other) {
        return Some(&LEADS_SLICE);
    }
    let leads_unit = config.unit_leader(config.unit_of(other), is_up) == Some(other);
    leads_unit.then_some(&LEADS_UNIT)
}

impl OverlayTables for OneHopNode {
    fn summary(&self, cx: Cx<'_>, _: Language) -> ProcessSummary {
        let partner = |title, route| StateEntry::new(title, names(self.partner(route)));
        let count = (0..cx.ids.len() as Node).filter(|other| self.believes(*other)).count();
        let members = StateEntry::new(phrase!("members", "成员数"), count);
        let state = vec![
            members.clone(),
            partner(phrase!("predecessor", "前驱"), Route::Predecessor),
            partner(phrase!("successor", "后继"), Route::Successor),
            partner(SLICE_LEADER, Route::Leader),
        ];
        ProcessSummary { highlights: vec![members], state, ..ProcessSummary::default() }
    }

    fn changed_entries(&self, before: &Self, cx: Cx<'_>, language: Language) -> Vec<String> {
        let entry = EntryName { singular: "member", plural: "members", chinese_table: "成员表" };
        changed_set(before, self, cx, entry, language)
    }

    fn view(&self, scene: &Scene<'_, Self>, key: Option<Id>) -> PeerView {
        let Scene { cx, world, language } = *scene;
        let space = &world.setup.space;
        let number = |it: Node| to_number(space, cx.id(it));
        let is_member = world.is_member(cx.me);
        let predecessor = self.partner(Route::Predecessor).unwrap_or(cx.me);
        let first = space.format.after(number(predecessor), 1);
        let successor = self.partner(Route::Successor);
        let pointer = |to| PeerPointer { to, kind: PointerKind::Successor, index: 0 };
        let mut nodes = 0..world.setup.count();
        let unheard = nodes.find(|it| self.believes(*it) != world.is_member(*it)).map(name);
        let mut tables = vec![membership(self, scene, key)];
        tables.extend(queued_events(self, language));
        PeerView {
            pointers: Vec::from_iter(successor.map(pointer)),
            claim: is_member.then_some((first, number(cx.me))),
            mark: unheard
                .filter(|_| is_member)
                .map(|it| say!(language, "has not heard about {it}", "尚未得知 {it} 的变更")),
            tables,
            ..PeerView::default()
        }
    }

    fn hierarchy(setup: &Setup<Self>) -> Option<(u32, u32)> {
        let layout = setup.config.layout();
        Some((layout.slices(), layout.arcs() / layout.slices()))
    }
}

/// Returns the membership table. It includes the members that the node has not heard of.
fn membership(node: &OneHopNode, scene: &Scene<'_, OneHopNode>, key: Option<Id>) -> PeerTable {
    let Scene { cx, world, language } = *scene;
    let owner = key.and_then(|key| cx.config.from_key(cx.ids, key).find(|it| node.believes(*it)));
    let status = |is_up| match is_up {
        true => say!(language, "up", "在线"),
        false => say!(language, "gone", "离线"),
    };
    let row = |&other: &Node| {
        let (entry, is_up) = (node.latest(other), world.is_member(other));
        let listed = if entry.version == 0 { "–".to_owned() } else { status(entry.is_join()) };
        let correction = (entry.is_join() != is_up).then(|| status(is_up));
        let role = leadership(node, cx, other).map_or("", |it| it.title.say(language));
        (entry.version > 0 || is_up).then(|| {
            vec![
                PeerCell { is_used: owner == Some(other), ..PeerCell::node(other) },
                PeerCell { correction, ..PeerCell::text(listed) },
                PeerCell::text(cx.config.slice_of(other) + 1),
                PeerCell::text(role),
            ]
        })
    };
    PeerTable {
        title: say!(language, "Membership table", "成员表"),
        columns: vec![
            say!(language, "node", "节点"),
            say!(language, "status", "状态"),
            say!(language, "slice", "切片"),
            say!(language, "role", "角色"),
        ],
        rows: world.setup.ring.iter().filter_map(row).collect(),
    }
}

fn queued_events(node: &OneHopNode, language: Language) -> Option<PeerTable> {
    let mut rows = Vec::new();
    for (_, to, queue) in node.queues() {
        let row = |it| vec![PeerCell::text(describe_change(it, language)), PeerCell::node(to)];
        rows.extend(queue.iter().copied().map(row));
    }
    (!rows.is_empty()).then(|| PeerTable {
        title: say!(language, "Events to pass on", "待转发的事件"),
        columns: vec![say!(language, "event", "事件"), say!(language, "receiver", "接收者")],
        rows,
    })
}
