//! The parts of an episode that only a model with global moves needs.
//!
//! Elsewhere, a process that stays down looks like a slow one, and a message may be delayed forever.

use super::generator::EpisodeGenerator;
use super::run::{ActionKind, Run};
use crate::explore::FaultCounts;
use bivalent_engine::sim::{ProcessId, ProcessSet};

impl<R: Run> EpisodeGenerator<R> {
    /// May make random processes Byzantine, which is possible only before the first step.
    pub fn choose_byzantine_processes(&mut self) {
        // Some properties are evaluated only without a Byzantine process.
        if self.draw.percent(20) {
            return;
        }
        for p in self.shuffled(self.state.run.environment().processes()) {
            if self.state.run.remaining_budget().byzantine > 0 {
                self.act(p, &|kind, _| kind == ActionKind::Byzantine);
            }
        }
    }

    /// May crash some of the processes that take part in the current episode.
    pub fn maybe_crash(&mut self) {
        let (state, crashes) = (&self.state, self.state.run.remaining_budget().crashes);
        if crashes == 0 || !self.draw.percent(60) {
            return;
        }
        let ends = state.wave.iter().flat_map(|it| <[_; 2]>::from(state.run.link(it)));
        let involved = match state.wave.is_empty() {
            true => state.group,
            false => ends.chain([state.actor]).collect(),
        };
        let count = *self.draw.rng.pick(&[1, 1, 2, 3]);
        for p in self.shuffled(involved).into_iter().take(count) {
            self.act(p, &|kind, _| kind == ActionKind::Crash);
        }
    }

    /// Delivers the delayed messages to everyone and lets time pass, for some waves. A timer that is
    /// on time waits for those messages, and only such a run can violate liveness.
    pub fn catch_up(&mut self) {
        for _ in 0..self.draw.swarm.final_waves {
            if self.is_run_over() {
                return;
            }
            let before = self.state.run.move_count();
            let mut wave = self.state.run.in_transit().to_vec();
            self.draw.rng.shuffle(&mut wave);
            self.state.wave.clear();
            for message in wave {
                self.deliver(&message);
                if self.state.run.move_count() > before
                    && self.draw.percent(self.draw.swarm.overtaking)
                {
                    break;
                }
            }
            let is_quiet = self.state.run.move_count() == before;
            if is_quiet || self.draw.percent(10) {
                self.let_time_pass(is_quiet);
            }
            if self.draw.percent(self.draw.swarm.forgery) {
                self.forge_message();
            }
            if self.state.run.move_count() == before {
                return;
            }
            self.archive_state();
        }
    }

    /// Fires a timer or recovers a process. A timer that counts as a fault fires only if `is_quiet`.
    fn let_time_pass(&mut self, is_quiet: bool) {
        let fits = |kind, cost: FaultCounts| {
            matches!(kind, ActionKind::Timer(_) | ActionKind::Continue)
                && (is_quiet || cost.timeouts == 0)
        };
        for p in self.shuffled(self.state.run.environment().processes()) {
            self.take_urgent_moves(p);
            if self.act(p, &fits).is_some() {
                self.state.actor = p;
                return;
            }
        }
    }

    /// Charges the listing of global moves, which reads every message in transit.
    pub fn charge_listing(&mut self) {
        if R::HAS_GLOBAL_MOVES {
            self.messages_handled += self.state.run.in_transit().len() as u64;
        }
    }

    pub fn shuffled(&mut self, processes: ProcessSet) -> Vec<ProcessId> {
        let mut all: Vec<_> = processes.iter().collect();
        self.draw.rng.shuffle(&mut all);
        all
    }
}
