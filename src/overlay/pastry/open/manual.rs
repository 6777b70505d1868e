//! A lookup that the reader forwards hop by hop, compared with the route that Pastry would take.

use super::tables::cell_of;
use crate::Node;
use crate::id::Id;
use crate::open::action::ActionError;
use crate::open::digits::digit;
use crate::open::overlay::{TableCell, route};
use crate::pastry::{Hop, Pastry, Rule};
use bivalent_wire::overlays::overlay::{HopView, ManualLookupView, RouteView};
use bivalent_wire::say;
use bivalent_wire::words::Language;

#[derive(Clone, Debug, Default)]
pub struct ManualLookup {
    source: Node,
    key: Id,
    bits: u32,
    /// The node that has the lookup now.
    at: Node,
    /// The number of digits that this node shares with the key.
    shared: u32,
    /// True if this node is up and forwards messages.
    can_forward: bool,
    is_over: bool,
    hops: Vec<ManualHop>,
    /// The hops that Pastry would make from here.
    ahead: Vec<Hop>,
    /// The number of hops that Pastry would make from the source.
    best_length: u32,
}

#[derive(Clone, Debug)]
struct ManualHop {
    hop: Hop,
    used: Option<TableCell>,
    /// The hop that Pastry would have made instead.
    best: Hop,
    /// The number of digits shared with the key before the hop.
    before: u32,
}

impl ManualLookup {
    pub fn new(pastry: &Pastry, source: Node, key: Id) -> Self {
        let bits = pastry.settings().bits;
        let shared = pastry.population().id(source).shared(key, bits);
        Self { source, key, bits, at: source, shared, can_forward: true, ..Self::default() }
    }

    /// Computes how Pastry would continue.
    pub fn look_ahead(&mut self, pastry: &Pastry) {
        let drops = self.at != self.source && pastry.environment.droppers.contains(&self.at);
        self.can_forward = pastry.network.up().contains(self.at) && !drops;
        self.ahead = match self.can_forward {
            true => pastry.dry_run(self.at, self.key, 0).1,
            false => Vec::new(),
        };
        self.is_over = self.ahead.is_empty();
        if self.hops.is_empty() {
            self.best_length = self.ahead.len() as u32;
        }
    }

    /// True if Pastry would deliver the lookup here, or it is lost.
    pub fn is_over(&self) -> bool {
        self.is_over
    }

    /// Returns the reason if the lookup cannot be forwarded to a node.
    pub fn refusal(&self, pastry: &Pastry, to: Node) -> Option<ActionError> {
        let knows = pastry.tables(self.at).known().any(|node| node == to);
        match knows && to != self.at {
            true if pastry.network.up().contains(to) => None,
            true => Some(ActionError::Down(to)),
            false => Some(ActionError::NotInTables { at: self.at, to }),
        }
    }

    /// Forwards the lookup to a node that the current one knows.
    pub fn pass(&mut self, pastry: &Pastry, to: Node) {
        let Some(best) = self.ahead.first().copied() else { return };
        let population = pastry.population();
        let distance = population.distance(self.at, to);
        let shared = population.id(to).shared(self.key, self.bits);
        let hop = Hop { to, shared, distance, timeouts: 0, ..best };
        let used = cell_of(pastry, &hop);
        self.hops.push(ManualHop { hop, used, best, before: self.shared });
        (self.at, self.shared) = (to, shared);
    }

    pub fn view(&self) -> ManualLookupView {
        let is_last = self.shared >= Id::digits(self.bits);
        let next = || digit(self.key.digit(self.shared, self.bits), self.bits);
        ManualLookupView {
            at: self.at,
            shared: self.shared,
            next: if is_last { String::new() } else { next() },
            over: self.is_over,
            usual: self.best_length,
        }
    }

    pub fn route(&self, pastry: &Pastry, language: Language) -> RouteView {
        let owner = pastry.owner(self.key);
        RouteView {
            hops: self.hops.iter().map(|hop| hop.view(language)).collect(),
            outcome: self.outcome(owner, language),
            right: !self.is_over || self.can_forward && owner == Some(self.at),
            // The reader is to find the owner, so it is not shown before the end.
            owner: owner.filter(|_| self.is_over),
            travelled: self.hops.iter().map(|hop| hop.hop.distance).sum(),
            messages: self.hops.len() as u32,
            ..route(pastry.population(), (self.source, self.at), self.key, Some(self.bits))
        }
    }

    fn outcome(&self, owner: Option<Node>, language: Language) -> String {
        let (at, made, usual) = (self.at, self.hops.len(), self.best_length);
        if !self.can_forward {
            return say!(
                language,
                "node #{at} does not forward it, and the lookup is lost",
                "节点 #{at} 没有继续转发，查找丢失"
            );
        }
        if !self.is_over {
            let (shared, next) = (self.shared, self.view().next);
            return say!(
                language,
                "the lookup is at node #{at}. Matching digits: {shared}; the next digit is {next}. Which node is next?",
                "查找在节点 #{at}：已匹配 {shared} 位，下一位是 {next}。转发给谁？"
            );
        }
        match owner {
            Some(owner) if owner != at => say!(
                language,
                "delivered at node #{at}, though node #{owner} is closer",
                "到达节点 #{at}，而节点 #{owner} 更接近"
            ),
            _ => say!(
                language,
                "delivered at node #{at}, the closest live node: you took {made} hops, Pastry takes {usual}",
                "到达节点 #{at}，即离键最近的在线节点：你用了 {made} 跳，Pastry 用 {usual} 跳"
            ),
        }
    }
}

impl ManualHop {
    fn view(&self, language: Language) -> HopView {
        let Hop { from, to, shared, distance, .. } = self.hop;
        HopView {
            from,
            to,
            rule: "hand".to_owned(),
            why: self.why(language),
            shared,
            used: self.used,
            distance,
        }
    }

    fn why(&self, language: Language) -> String {
        let (before, after, other) = (self.before, self.hop.shared, self.best.to);
        let what = say!(
            language,
            "matching digits: {before} before, {after} now",
            "匹配位数从 {before} 变为 {after}"
        );
        if other == self.hop.to {
            return what + &say!(language, "; as Pastry does", "；与 Pastry 的选择相同");
        }
        what + &match self.best.rule {
            Rule::LeafSet => say!(
                language,
                "; Pastry chooses node #{other}, the closest in the leaf set",
                "；Pastry 选叶集中最接近的节点 #{other}"
            ),
            Rule::Table => say!(
                language,
                "; Pastry chooses node #{other} from the routing table",
                "；Pastry 选路由表中的节点 #{other}"
            ),
            _ => say!(language, "; Pastry chooses node #{other}", "；Pastry 选节点 #{other}"),
        }
    }
}
