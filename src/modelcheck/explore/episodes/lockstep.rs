//! Generates random runs in which all timers fire together, and some kinds of message arrive late.
//!
//! A protocol that works in epochs ignores the messages of a process in another epoch. Episodes let
//! timers drift apart, so they rarely get such a protocol through several epochs.

use super::Guidance;
use super::generator::{EpisodeGenerator, EpisodeState, MESSAGES_PER_STEP};
use super::run::{ActionKind, Run};
use super::swarm::SwarmConfig;
use bivalent_engine::sim::ProcessSet;

/// The probability, in percent, that a process receives its overdue messages in a round.
const CATCH_UP_PERCENT: u16 = 75;

/// The number of consecutive rounds without a step after which a run ends.
const MAX_IDLE_ROUNDS: u32 = 3;

impl<R: Run> EpisodeGenerator<R> {
    pub fn generate_lockstep_run(&mut self, start: &EpisodeState<R>) {
        self.draw.swarm = SwarmConfig::random(Guidance::None, &mut self.draw.rng);
        self.draw.swarm.interruption = 0;
        self.state = start.clone();
        let mut overdue = Vec::new();
        let mut idle_rounds = 0;
        while idle_rounds < MAX_IDLE_ROUNDS {
            // Every round has a cost, so that the search terminates.
            self.messages_handled += MESSAGES_PER_STEP;
            let before = self.state.run.move_count();
            self.deliver_fast_messages();
            self.deliver_overdue(overdue);
            self.deliver_fast_messages();
            overdue = self.state.run.in_transit().to_vec();
            self.fire_all_timers();
            idle_rounds = if self.state.run.move_count() == before { idle_rounds + 1 } else { 0 };
        }
    }

    fn deliver_fast_messages(&mut self) {
        loop {
            let (run, swarm) = (&self.state.run, &self.draw.swarm);
            let before = run.move_count();
            let fast = run.in_transit().iter().filter(|it| !swarm.is_slow(run.shape(it).kind));
            self.deliver_in_random_order(fast.cloned().collect());
            if self.state.run.move_count() == before {
                return;
            }
        }
    }

    fn deliver_overdue(&mut self, mut overdue: Vec<R::Message>) {
        let all = self.state.run.environment().processes();
        let receivers: ProcessSet =
            all.iter().filter(|_| self.draw.percent(CATCH_UP_PERCENT)).collect();
        overdue.retain(|it| receivers.contains(self.state.run.link(it).1));
        self.deliver_in_random_order(overdue);
    }

    fn deliver_in_random_order(&mut self, mut messages: Vec<R::Message>) {
        self.draw.rng.shuffle(&mut messages);
        messages.iter().for_each(|message| self.deliver(message));
        self.state.wave.clear();
    }

    fn fire_all_timers(&mut self) {
        for p in self.shuffled(self.state.run.environment().processes()) {
            self.take_urgent_moves(p);
            self.act(p, &|kind, _| matches!(kind, ActionKind::Timer(_)));
            self.take_urgent_moves(p);
        }
    }
}
