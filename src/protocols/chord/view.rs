//! The tables and pointers of Chord's nodes.

use super::Cx;
use crate::peers::{OverlayTables, Scene, entry_cell, name, names, to_number};
use bivalent_engine::run::{ProcessSummary, StateEntry};
use bivalent_overlay::Node;
use bivalent_overlay::chord::node::{ChordNode, finger_start};
use bivalent_overlay::id::Id;
use bivalent_overlay::peer::{NextHop, Peer};
use bivalent_wire::overlays::identifiers::{
    PeerCell, PeerPointer, PeerTable, PeerView, PointerKind,
};
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{phrase, say};

const PREDECESSOR: Phrase = phrase!("predecessor", "前驱");

impl OverlayTables for ChordNode {
    fn summary(&self, _: Cx<'_>, _: Language) -> ProcessSummary {
        let all = names(self.successors().iter().copied());
        let successors = StateEntry::new(phrase!("successors", "后继列表"), all);
        let predecessor = StateEntry::new(PREDECESSOR, names(self.predecessor()));
        let state = vec![successors.clone(), predecessor];
        ProcessSummary { highlights: vec![successors], state, ..ProcessSummary::default() }
    }

    /// Describes the changes of a node's successors and of its predecessor.
    fn changed_entries(&self, before: &Self, cx: Cx<'_>, language: Language) -> Vec<String> {
        let p = name(cx.me);
        let describe = |entry: Phrase, nodes: &[Node]| {
            let (entry, value) =
                (entry.say(language), list(language, nodes.iter().copied().map(name)));
            match nodes {
                [] => say!(language, "{p} has no {entry} now", "{p} 暂时没有{entry}"),
                _ => say!(language, "{p}'s {entry} is now {value}", "{p} 的{entry}变为 {value}"),
            }
        };

        // The ring shows only the first successor, so the rest of the list matters less.
        let (old, new) = (before.successors(), self.successors());
        let mut lines = Vec::new();
        if old.first() != new.first() {
            lines.push(describe(phrase!("successor", "后继"), &new[..new.len().min(1)]));
        } else if old != new {
            lines.push(describe(phrase!("successor list", "后继列表"), new));
        }

        if before.predecessor() != self.predecessor() {
            lines.push(describe(PREDECESSOR, self.predecessor().as_slice()));
        }
        lines
    }

    fn view(&self, scene: &Scene<'_, Self>, key: Option<Id>) -> PeerView {
        let Scene { cx, world, language } = *scene;
        let space = &world.setup.space;
        let number = |id: Id| to_number(space, id);
        let is_member = world.is_member(cx.me);
        // Only the entries of live members are compared with those of an ideal ring.
        let ideal = is_member.then(|| ChordNode::converged(cx, &world.members));
        let ideal = ideal.as_ref().unwrap_or(self);

        let hop = key.filter(|_| is_member).map(|key| self.next_hop(cx, key, &[]));
        let next = if let Some(NextHop::Forward(next)) = hop { Some(next) } else { None };
        let used_finger = match hop {
            Some(NextHop::Owner(_)) => Some(0),
            Some(_) if !cx.config.uses_fingers => Some(0),
            _ => (0..cx.bits).rfind(|index| next.is_some() && self.finger(cx, *index) == next),
        };
        let finger_row = |index: u32| {
            let start = number(finger_start(cx, index));
            let [start, end] =
                [start, space.format.after(start, 1 << index)].map(|id| space.format.write(id));
            let is_used = used_finger == Some(index);
            vec![
                PeerCell::text(index + 1),
                PeerCell::text(&start),
                PeerCell::text(format!("[{start}, {end})")),
                entry_cell(self.finger(cx, index), ideal.finger(cx, index), is_used),
            ]
        };
        let fingers = PeerTable {
            title: say!(language, "Finger table", "指针表"),
            columns: vec![
                "i".to_owned(),
                say!(language, "start", "起点"),
                say!(language, "interval", "区间"),
                say!(language, "node", "节点"),
            ],
            rows: (0..cx.bits).map(finger_row).collect(),
        };

        let mut columns = vec![PREDECESSOR.say(language).to_owned()];
        let mut row = vec![entry_cell(self.predecessor(), ideal.predecessor(), false)];
        for index in 0..self.successors().len().max(ideal.successors().len()) {
            let [actual, correct] = [self, ideal].map(|it| it.successors().get(index).copied());
            let rank = index + 1;
            columns.push(say!(language, "successor {rank}", "后继 {rank}"));
            let is_used = used_finger.is_none() && next.is_some() && actual == next;
            row.push(entry_cell(actual, correct, is_used));
        }
        let neighbours =
            PeerTable { title: say!(language, "Neighbours", "邻居"), columns, rows: vec![row] };

        let pointer = |kind, index: u32, to| PeerPointer { to, kind, index: index + 1 };
        let successors = (0..).zip(self.successors());
        let successors = successors.map(|(index, to)| pointer(PointerKind::Successor, index, *to));
        let finger = |index| Some(pointer(PointerKind::Finger, index, self.finger(cx, index)?));
        let claim = |it| (space.format.after(number(cx.id(it)), 1), number(cx.my_id()));
        PeerView {
            pointers: successors.chain((0..cx.bits).filter_map(finger)).collect(),
            claim: self.predecessor().filter(|_| is_member).map(claim),
            tables: vec![fingers, neighbours],
            ..PeerView::default()
        }
    }
}
