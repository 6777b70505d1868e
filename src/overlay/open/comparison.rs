//! The four overlays side by side on the nodes of the one that is open.

use crate::Progress;
use crate::compare::{ChurnPlan, Comparison, Plan, Summary};
use crate::open::OverlayKind;
use bivalent_engine::sim::Time;
use bivalent_wire::overlays::overlay::{JobProgressView, OverlayAnswer, OverlayStatsView};
use bivalent_wire::phrase;
use bivalent_wire::words::Language;

pub struct ComparisonJob {
    pub plan: Plan,
    comparison: Box<dyn Comparison>,
    progress: Progress,
    /// True if the user has stopped it.
    is_stopped: bool,
}

/// The maximum number of lookups per overlay.
const MAX_LOOKUPS: u32 = 1_000_000;

/// The maximum nodes, lookups and seconds under churn, where every message is simulated.
const CHURN_LIMITS: (u32, u32, u32) = (2_048, 20_000, 24 * 3_600);

/// Returns a plan within the limits. `dead` is in thousandths, `session` and `time` are in seconds, and
/// a session of 0 means no churn.
pub fn plan(
    seed: u64,
    nodes: u32,
    (dead, lookups): (u16, u32),
    (session, time): (u32, u32),
) -> Plan {
    let dead = dead.min(1000);
    if session == 0 {
        return Plan { nodes, dead, lookups: lookups.min(MAX_LOOKUPS).into(), churn: None, seed };
    }
    let (most_nodes, most_lookups, longest) = CHURN_LIMITS;
    let seconds = |count: u32| Time::millis(u64::from(count.clamp(1, longest)) * 1000);
    Plan {
        nodes: nodes.min(most_nodes),
        dead,
        lookups: lookups.min(most_lookups).into(),
        churn: Some(ChurnPlan { session: seconds(session), time: seconds(time) }),
        seed,
    }
}

impl ComparisonJob {
    pub fn new(plan: Plan) -> Self {
        Self {
            comparison: plan.start(),
            plan,
            progress: Progress { done: 0, total: 1 },
            is_stopped: false,
        }
    }

    /// True if it is neither done nor stopped.
    pub fn is_running(&self) -> bool {
        !self.is_stopped && !self.progress.is_done()
    }

    /// Pauses it until the next [`Self::advance`].
    pub fn stop(&mut self) {
        self.is_stopped = true;
    }

    /// Takes about `budget` steps.
    pub fn advance(&mut self, budget: u64) {
        self.is_stopped = false;
        if !self.progress.is_done() {
            self.progress = self.comparison.advance(budget);
        }
    }

    /// Returns the measurements so far.
    pub fn answer(&self, language: Language) -> OverlayAnswer {
        let Progress { done, total } = self.progress;
        let work = self.is_running().then(|| JobProgressView {
            what: phrase!("comparing four overlays", "正在比较四种覆盖网络")
                .say(language)
                .to_owned(),
            done,
            total,
            can_cancel: true,
        });
        let overlays =
            self.comparison.summaries().iter().map(|it| compared(it, language)).collect();
        OverlayAnswer::Compared { work, nodes: self.plan.nodes, overlays }
    }
}

fn compared(summary: &Summary, language: Language) -> OverlayStatsView {
    let (kind, found) = (OverlayKind::named(summary.name), &summary.found);
    OverlayStatsView {
        name: summary.name.to_owned(),
        title: kind.map_or(summary.name, |kind| kind.info().title.say(language)).to_owned(),
        hops: found.hops.counts().to_vec(),
        lookups: found.total(),
        mean: found.hops.mean(),
        stretch: found.stretch(),
        state: summary.state.mean(),
        messages: found.messages.mean(),
        delayed: found.delayed,
        failed: found.failed,
        upkeep: summary.upkeep,
        looking: summary.lookups,
        bytes: summary.bytes,
    }
}
