//! The comparison of overlays with converged tables and no repair.

use super::converged::{Converged, ConvergedOneHop};
use super::{Comparison, Plan, SAMPLE, SHARE, Summary};
use crate::Progress;
use crate::chord::{self, Chord};
use crate::dht::Workload;
use crate::id::Id;
use crate::kademlia::Kademlia;
use crate::measure::{LookupResult, table_sizes};
use crate::pastry::Pastry;
use crate::population::{NodeSet, Population};
use bivalent_engine::sim::{KeyedRng, RngStream};

pub(super) struct WithoutChurn {
    plan: Plan,
    population: Population,
    live: NodeSet,
    overlays: Vec<Box<dyn Converged>>,
    /// The number of overlays whose tables are complete.
    built: usize,
    summaries: Vec<Summary>,
    asked: u64,
}

impl WithoutChurn {
    pub(super) fn new(plan: Plan) -> Self {
        let Plan { nodes, seed, .. } = plan;
        let population = Population::random(nodes, seed);
        let ids = population.ids().to_vec();
        let overlays: Vec<Box<dyn Converged>> = vec![
            Box::new(Pastry::new(population.clone(), Default::default(), Workload::NONE, seed)),
            Box::new(ConvergedOneHop::new(ids)),
            Box::new(Chord::new(population.clone(), chord::config(16), Workload::NONE, seed)),
            Box::new(Kademlia::new(population.clone(), Default::default(), Workload::NONE, seed)),
        ];
        Self {
            summaries: Summary::all(),
            live: survivors(&plan, population.len()),
            population,
            overlays,
            built: 0,
            asked: 0,
            plan,
        }
    }

    /// Crashes the planned nodes of an overlay that has been built, and measures its tables.
    fn begin(&mut self, nth: usize) {
        let (overlay, summary) = (&mut self.overlays[nth], &mut self.summaries[nth]);
        summary.bytes = overlay.bytes();
        let dead = (0..self.population.len()).filter(|&node| !self.live.contains(node));
        dead.for_each(|node| overlay.crash(node));
        summary.state = table_sizes(&self.live, SAMPLE, |node| overlay.known(node));
    }

    fn ask(&mut self) {
        let mut rng = KeyedRng::keyed(self.plan.seed, RngStream::Choice, 0, self.asked);
        let Some(from) = self.live.choose(&mut rng) else { return };
        let key = Id::random(&mut rng);
        for (overlay, summary) in self.overlays.iter_mut().zip(&mut self.summaries) {
            let found = overlay.look_up(from, key);
            summary.found.add(&LookupResult::of(&found, &self.population, overlay.owner(key)));
        }
    }
}

/// Chooses the nodes that do not crash, out of `count`.
fn survivors(plan: &Plan, count: u32) -> NodeSet {
    let mut rng = KeyedRng::keyed(plan.seed, RngStream::Workload, count, 61);
    NodeSet::filtered(count, |_| !rng.chance(plan.dead))
}

impl Comparison for WithoutChurn {
    fn summaries(&self) -> &[Summary] {
        &self.summaries
    }

    fn advance(&mut self, budget: u64) -> Progress {
        let all = self.overlays.len();
        let total = all as u64 * SHARE + self.plan.lookups;
        if self.built < all {
            let Progress { done, total: nodes } = self.overlays[self.built].build(budget);
            let share = (done * SHARE).checked_div(nodes).unwrap_or(0);
            let before = self.built as u64 * SHARE;
            if done >= nodes {
                self.begin(self.built);
                self.built += 1;
            }
            return Progress { done: (before + share).min(total - 1), total };
        }
        for _ in 0..budget.min(self.plan.lookups - self.asked) {
            self.ask();
            self.asked += 1;
        }
        Progress { done: all as u64 * SHARE + self.asked, total }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn compared(dead: u16, seed: u64) -> WithoutChurn {
        let mut comparison =
            WithoutChurn::new(Plan { nodes: 500, dead, lookups: 1000, churn: None, seed });
        while !comparison.advance(1 << 10).is_done() {}
        comparison
    }

    #[test]
    fn every_lookup_finds_the_owner_without_failures() {
        let compared = compared(0, 1);
        for Summary { name, found, .. } in compared.summaries() {
            assert_eq!((found.failed, found.delayed), (0, 0), "{name}");
            assert_eq!(found.hops.total(), 1000);
        }
        let [pastry, one_hop, chord, kademlia] = compared.summaries() else { panic!("four") };
        assert!(pastry.found.hops.mean() < 3000 && pastry.found.stretch() < 2000);
        assert!(one_hop.found.hops.max() == 1 && one_hop.found.stretch() == 1000);
        assert!(chord.found.hops.mean() > 4000 && chord.found.stretch() > 3000);
        assert!(kademlia.found.hops.mean() < chord.found.hops.mean());
        assert!(kademlia.state.mean() > chord.state.mean());
    }

    #[test]
    fn lookups_meet_failed_nodes_but_rarely_fail() {
        for Summary { name, found, .. } in compared(200, 2).summaries() {
            assert!(found.delayed > 100, "{name} met none");
            assert!(found.failed < 20, "{name} failed {}", found.failed);
        }
    }
}
