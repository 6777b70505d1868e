//! The comparison of overlays under churn. They advance in lockstep.

use super::churning::{Churning, all};
use super::{ChurnPlan, Comparison, Plan, SAMPLE, SHARE, Summary};
use crate::churn::{Churn, half};
use crate::id::Id;
use crate::measure::{ratio, table_sizes};
use crate::population::NodeSet;
use crate::{Node, Progress};
use bivalent_engine::sim::{KeyedRng, RngStream, Time};

pub(super) struct WithChurn {
    plan: Plan,
    churn_plan: ChurnPlan,
    overlays: Vec<Box<dyn Churning>>,
    summaries: Vec<Summary>,
    /// The number of overlays whose initial tables are complete.
    built: usize,
    churn: Churn,
    up: NodeSet,
    /// The number of intervals. All overlays finish one before the next begins. A further interval
    /// lets the last lookups end.
    steps: u64,
    /// The first interval that begins with a lookup.
    first: u64,
    step: u64,
    /// The overlay that runs next.
    turn: usize,
    /// The uptime of all nodes since the measurement began, in microseconds.
    uptime: u128,
    now: Time,
}

/// The time that the last lookup gets to end.
const GRACE_PERIOD: Time = Time::millis(10_000);

impl WithChurn {
    pub(super) fn new(plan: Plan, churn_plan: ChurnPlan) -> Self {
        let overlays = all(plan.nodes, churn_plan.session, plan.seed);
        let pool = half(plan.nodes.max(1) * 2, plan.seed);
        let up = NodeSet::filtered(pool.len() as u32, |node| pool[node as usize]);
        let first = plan.lookups.div_ceil(3).max(1);
        Self {
            summaries: Summary::all(),
            churn: Churn::new(plan.seed, &pool, churn_plan.session, churn_plan.session),
            steps: first + plan.lookups,
            overlays,
            built: 0,
            up,
            first,
            step: 0,
            turn: 0,
            uptime: 0,
            now: Time(0),
            plan,
            churn_plan,
        }
    }

    /// Returns the end of an interval.
    fn end_of(&self, step: u64) -> Time {
        if step == self.steps {
            return self.churn_plan.time + GRACE_PERIOD;
        }
        Time(ratio(self.churn_plan.time.0.into(), self.steps.into(), step + 1))
    }

    /// Ends an interval, once all overlays have reached `now`.
    fn arrive(&mut self, now: Time) {
        while self.churn.next_at() <= now {
            let Some((_, node, comes)) = self.churn.pop() else { break };
            if comes { self.up.insert(node) } else { self.up.remove(node) }
        }
        if self.step >= self.first {
            self.uptime += u128::from(self.up.len()) * u128::from(now.since(self.now).0);
        }
        self.now = now;
        self.step += 1;
        if self.step == self.first {
            self.overlays.iter_mut().for_each(|overlay| overlay.reset_stats());
            self.crash_some();
        }
        if (self.first..self.steps).contains(&self.step) {
            self.ask();
        }
        self.summarize();
    }

    fn crash_some(&mut self) {
        let mut rng = KeyedRng::keyed(self.plan.seed, RngStream::Workload, self.up.len(), 61);
        let dead: Vec<Node> = self.up.iter().filter(|_| rng.chance(self.plan.dead)).collect();
        for node in dead {
            self.up.remove(node);
            self.overlays.iter_mut().for_each(|overlay| overlay.crash(node));
        }
    }

    /// Starts the same lookup in all overlays, at a node that is a member of each.
    fn ask(&mut self) {
        let mut rng = KeyedRng::keyed(self.plan.seed, RngStream::Choice, 1, self.step);
        let key = Id::random(&mut rng);
        let mut drawn = (0..TRIES).filter_map(|_| self.up.choose(&mut rng));
        let is_member = |node: &Node| self.overlays.iter().all(|overlay| overlay.is_member(*node));
        if let Some(from) = drawn.find(is_member) {
            self.overlays.iter_mut().for_each(|overlay| overlay.start_lookup(from, key));
        }
    }

    fn summarize(&mut self) {
        let is_over = self.step > self.steps;
        for (overlay, summary) in self.overlays.iter().zip(&mut self.summaries) {
            let rate = |bytes: u64| ratio(u128::from(bytes) * 1_000_000, self.uptime, 1000);
            let [upkeep, lookups] = overlay.sent();
            (summary.upkeep, summary.lookups) = (rate(upkeep), rate(lookups));
            if is_over {
                summary.found = overlay.lookup_stats().clone();
                let has_joined = |node| self.up.contains(node) && overlay.is_member(node);
                let joined = NodeSet::filtered(2 * self.plan.nodes.max(1), has_joined);
                summary.state = table_sizes(&joined, SAMPLE, |node| overlay.known(node));
            }
        }
    }
}

/// The maximum number of draws of a node that is a member of all overlays.
const TRIES: u32 = 64;

impl Comparison for WithChurn {
    fn summaries(&self) -> &[Summary] {
        &self.summaries
    }

    fn advance(&mut self, budget: u64) -> Progress {
        let all = self.overlays.len();
        let total = all as u64 * (SHARE + self.steps + 1);
        if self.built < all {
            let Progress { done, total: nodes } = self.overlays[self.built].build(budget);
            let share = (done * SHARE).checked_div(nodes).unwrap_or(0);
            let before = self.built as u64 * SHARE;
            self.built += usize::from(done >= nodes);
            return Progress { done: before + share, total };
        }
        let mut left = budget.max(1);
        while left > 0 && self.step <= self.steps {
            let until = self.end_of(self.step);
            let part = left.min(256);
            if self.overlays[self.turn].run_until(until, part).is_done() {
                self.turn += 1;
            }
            left -= part;
            if self.turn == all {
                self.turn = 0;
                self.arrive(until);
            }
        }
        let taken = self.step * all as u64 + self.turn as u64;
        Progress { done: all as u64 * SHARE + taken, total }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn compared(session: u64, dead: u16, lookups: u64) -> Vec<Summary> {
        let churn_plan =
            ChurnPlan { session: Time::millis(session * 1000), time: Time::millis(400_000) };
        let plan = Plan { nodes: 150, dead, lookups, churn: Some(churn_plan), seed: 3 };
        let mut comparison = WithChurn::new(plan, churn_plan);
        while !comparison.advance(1 << 10).is_done() {}
        comparison.summaries().to_vec()
    }

    #[test]
    #[ignore = "slow"]
    fn more_churn_costs_more_maintenance() {
        let (calm, busy) = (compared(36_000, 0, 150), compared(900, 0, 150));
        for (calm, busy) in calm.iter().zip(&busy) {
            let name = calm.name;
            assert!(calm.upkeep > 0 && busy.upkeep > calm.upkeep, "{name}: {calm:?} {busy:?}");
            assert!(busy.lookups > 0 && busy.found.total() > 140, "{name}: {busy:?}");
            assert!(calm.found.failed <= 1 && busy.found.failed < 15, "{name}: {busy:?}");
            assert!(busy.state.mean() > 10_000, "{name}: {busy:?}");
        }
    }

    #[test]
    #[ignore = "slow"]
    fn overlays_recover_after_a_third_of_the_nodes_crash() {
        for Summary { name, found, .. } in compared(36_000, 330, 900) {
            assert!(found.delayed > 3, "{name} met {} of the dead", found.delayed);
            assert!(found.failed < 40, "{name} failed {}", found.failed);
        }
    }

    #[test]
    fn result_is_independent_of_the_step_budget() {
        let churn_plan = ChurnPlan { session: Time::millis(600_000), time: Time::millis(60_000) };
        let plan = Plan { nodes: 40, dead: 50, lookups: 20, churn: Some(churn_plan), seed: 4 };
        let by = |budget: u64| {
            let mut comparison = WithChurn::new(plan, churn_plan);
            while !comparison.advance(budget).is_done() {}
            comparison.summaries().to_vec()
        };
        assert_eq!(by(1), by(100_000));
    }
}
