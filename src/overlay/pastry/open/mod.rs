//! A large Pastry overlay that was opened by a link.

mod manual;
mod tables;
mod view;

use crate::Node;
use crate::dht::{End, Lookup};
use crate::id::Id;
use crate::open::action::{ActionError, OverlayAction};
use crate::open::dht::{Controls, DhtView, Hop};
use crate::open::link::OverlayLink;
use crate::open::simulation::{SECOND, choose_share};
use crate::pastry::{
    Aim, Fallback, Heuristic, JoinMode, Keys, Lookups, Pastry, PastryNode, Settings, Variant,
    parameters,
};
use crate::population::{NodeSet, Population};
use bivalent_engine::sim::Time;
use bivalent_wire::overlays::overlay::{OverlayView, PaperFigureView, TableView};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use manual::ManualLookup;

impl DhtView for PastryNode {
    const KIND_TITLES: &'static [Phrase] = view::KIND_TITLES;
    const BOUNDS_FAILURES: bool = true;

    type Controls = PastryControls;

    fn config(link: &OverlayLink) -> Settings {
        settings(link).clamped()
    }

    fn newcomers(pastry: &Pastry, link: &OverlayLink) -> Vec<Node> {
        if link.settings.get(&parameters::BUILD) == 0 { Vec::new() } else { pastry.join_order() }
    }

    fn look_up(pastry: &mut Pastry, link: &OverlayLink, number: u64) {
        let get = |parameter| link.settings.get(parameter);
        let keys = if get(&parameters::KEYS) == 0 { Keys::Uniform } else { Keys::Nodes };
        Lookups::new(keys, 1).attempts(get(&parameters::ATTEMPTS)).look_up(pastry, number);
    }

    fn route(pastry: &mut Pastry, from: Node, key: Id, number: u64) -> (Lookup, Vec<Hop>) {
        let (walk, hops) = pastry.route(from, key, number);
        let hops = hops.iter().map(|hop| Hop {
            from: hop.from,
            to: hop.to,
            reason: (view::rule_name(hop.rule), tables::cell_of(pastry, hop)),
            timeouts: hop.timeouts,
        });
        (pastry.judge_walk(&walk), hops.collect())
    }

    fn outcome(pastry: &Pastry, lookup: &Lookup, language: Language) -> String {
        view::outcome(lookup, pastry.network.up().contains(lookup.at), language)
    }

    fn explain(pastry: &Pastry, hop: &Hop, key: Id, language: Language) -> String {
        view::explain(pastry, hop, key, language)
    }

    fn tables(pastry: &Pastry, node: Node, language: Language) -> Vec<TableView> {
        vec![
            tables::leaf_set(pastry, node, language),
            tables::routing_table(pastry, node, language),
            tables::neighbourhood(pastry, node, language),
        ]
    }

    fn gap_width(settings: &Settings) -> u32 {
        settings.leaves / 2
    }

    /// Looks across the gap from both sides, for the keys just past its middle and at its ends.
    fn gap_probes(population: &Population, (low, high): (Node, Node)) -> Vec<(Node, Id)> {
        let (start, end) = (population.id(low), population.id(high));
        let middle = start.0.wrapping_add(start.clockwise(end) / 2) >> 96;
        let key = |top: u128| Id(top << 96);
        vec![(low, key(middle + 1)), (high, key(middle)), (low, end), (high, start)]
    }

    fn cause(_: &Pastry, lookup: &Lookup) -> Option<Phrase> {
        (lookup.end == End::Lost).then_some(phrase!("its route loops", "路由陷入了环路"))
    }

    fn published(link: &OverlayLink, language: Language) -> Option<PaperFigureView> {
        use parameters::{B, BEST, COPIES, KEYS, L, M, NODES, VARIANT};
        let settings =
            [NODES, B, L, M, VARIANT, COPIES, KEYS, BEST].map(|it| link.settings.get(&it));
        (settings == [100_000, 4, 16, 32, 0, 1, 1, 1000]).then(|| PaperFigureView {
            source: say!(language, "figure 5 of the paper", "论文图 5"),
            values: vec![0, 6, 156, 1643, 6449, 1745, 0],
        })
    }
}

/// Moves, malicious nodes, and lookups by hand.
#[derive(Clone, Default)]
pub struct PastryControls {
    /// The lookup that the reader forwards. It is shown until the next route.
    manual: Option<ManualLookup>,
}

impl Controls<PastryNode> for PastryControls {
    fn apply(&mut self, pastry: &mut Pastry, action: &OverlayAction, index: u32) {
        match *action {
            OverlayAction::Move(node, position) => pastry.move_to(node, position),
            OverlayAction::Turn(node, drops) => pastry.set_dropper(node, drops),
            OverlayAction::Traitors(share) => {
                let all = NodeSet::full(pastry.population().len());
                let chosen = choose_share(&all, share, pastry.settings().seed, index);
                pastry.environment.droppers = chosen.into_iter().collect();
            }
            OverlayAction::Hand(source, key) if pastry.members().contains(source) => {
                self.manual = Some(ManualLookup::new(pastry, source, key));
            }
            OverlayAction::Pass(to) if self.refusal(pastry, action).is_none() => {
                self.manual.iter_mut().for_each(|manual| manual.pass(pastry, to));
            }
            _ => {}
        }
    }

    fn refusal(&self, pastry: &Pastry, action: &OverlayAction) -> Option<ActionError> {
        let OverlayAction::Pass(to) = *action else { return None };
        match &self.manual {
            Some(manual) if !manual.is_over() => manual.refusal(pastry, to),
            _ => Some(ActionError::NoManualLookup),
        }
    }

    fn finish(&mut self, pastry: &Pastry, action: Option<&OverlayAction>) {
        match (action, &mut self.manual) {
            (Some(OverlayAction::Route(from, ..)), manual) if pastry.members().contains(*from) => {
                *manual = None
            }
            (Some(OverlayAction::Live(1..)), _) => {}
            (_, Some(manual)) if !manual.is_over() => manual.look_ahead(pastry),
            _ => {}
        }
    }

    fn describe(&self, pastry: &Pastry, view: &mut OverlayView, language: Language) {
        view.droppers = pastry.environment.droppers.iter().copied().collect();
        if let Some(manual) = &self.manual {
            view.hand = Some(manual.view());
            view.route = Some(manual.route(pastry, language));
        }
    }

    fn role(&self, pastry: &Pastry, node: Node) -> Option<Phrase> {
        let drops = phrase!("malicious: drops messages", "丢弃应转发的消息");
        pastry.environment.droppers.contains(&node).then_some(drops)
    }
}

/// The parameters of the link that concern routing, joins and repair.
fn settings(link: &OverlayLink) -> Settings {
    let get = |parameter| link.settings.get(parameter);
    let heuristic =
        [Heuristic::Standard, Heuristic::Plain, Heuristic::Estimation, Heuristic::Perfect];
    let join = [JoinMode::WholeTablesAndFetch, JoinMode::WholeTables, JoinMode::SingleLevel];
    let aim = match get(&parameters::COPIES) {
        1 => Aim::Closest,
        k => Aim::Replica { k, heuristic: heuristic[get(&parameters::HEURISTIC) as usize % 4] },
    };
    Settings {
        bits: get(&parameters::B),
        leaves: get(&parameters::L),
        neighbours: get(&parameters::M),
        join: join[get(&parameters::JOIN) as usize % 3],
        fallback: if get(&parameters::FALLBACK) == 0 { Fallback::Closest } else { Fallback::Any },
        aim,
        best: get(&parameters::BEST).min(1000) as u16,
        repair: get(&parameters::REPAIR) == 0,
        variant: Variant::ALL[get(&parameters::VARIANT) as usize % Variant::ALL.len()].1,
        keep_alive: Time(u64::from(get(&parameters::KEEPALIVE)) * SECOND),
        seed: link.seed,
        ..Settings::default()
    }
}
