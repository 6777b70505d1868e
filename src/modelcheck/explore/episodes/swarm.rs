//! The probabilities with which one random run is generated. No single distribution finds every
//! bug, so each run draws its own (swarm testing).

use super::Guidance;
use bivalent_engine::sim::{KeyedRng, digest_of};

/// The randomly drawn parameters of one random run. All probabilities are in percent.
#[derive(Clone, Copy, Default)]
pub struct SwarmConfig {
    pub episodes: u16,
    /// The probability that the order of processes, whose front forms the quorum, is reversed or
    /// shuffled before the next action.
    pub reorder: u16,
    /// The probability that the acting process is picked from inside the quorum, not from its
    /// front.
    pub inner_actor: u16,
    /// The probability that all processes receive an action's messages, not just a quorum.
    pub full_group: u16,
    pub random_quorum: u16,
    pub both_ends: u16,
    /// The probability that an episode (a burst of related messages) begins with delayed messages
    /// instead of a new action.
    pub delayed_start: u16,
    /// The probability that the acting process's whole group repeats its action, or times out in
    /// another way.
    pub group_repeats: u16,
    /// The probability that a process acts twice and only the second action's messages are
    /// delivered.
    pub actor_repeats: u16,
    /// The probabilities that, after a broadcast: a process takes an extra fault-free action, the
    /// episode ends, its group changes, or only a few processes receive the broadcast.
    pub extra_action: u16,
    pub abort: u16,
    pub regroup: u16,
    pub partial_broadcast: u16,
    /// The probability that, after a broadcast, another sender takes over as the acting process.
    pub switch_actor: u16,
    /// The probability that the acting process takes another action in the same group.
    pub act_again: u16,
    /// The probability that a batch of delivered messages contains a forged one.
    pub forgery: u16,
    /// The probability that a delayed or duplicated message is delivered after an action's own
    /// messages.
    pub stale_message: u16,
    /// The probability that delivering a message on a FIFO link drops those ahead of it.
    pub loss: u16,
    /// The probability that a kind of action is disabled for the whole random run; `omit_seed`
    /// selects the kinds.
    omit: u16,
    omit_seed: u32,
}

impl SwarmConfig {
    pub fn random(guidance: Guidance, rng: &mut KeyedRng) -> Self {
        let is_guided = guidance != Guidance::None;
        let is_varied = guidance == Guidance::FeatureCoverage;
        let omit_seed = rng.next_u32();
        let mut pick = |chances: &[u16]| *rng.pick(chances);
        Self {
            episodes: pick(if is_guided { &[1, 2, 4, 6] } else { &[2, 3, 3, 4, 6, 8, 16, 48] }),
            reorder: pick(&[15, 50, 85]),
            inner_actor: if is_guided { pick(&[0, 25, 70]) } else { pick(&[25, 90, 90]) },
            full_group: pick(&[0, 0, 40]),
            random_quorum: pick(&[0, 10, 50]),
            both_ends: pick(&[0, 0, 60]),
            delayed_start: pick(&[0, 10, 25]),
            group_repeats: pick(if is_guided { &[0, 0, 60, 100] } else { &[0, 30, 60, 100] }),
            actor_repeats: if is_guided { pick(&[20, 50]) } else { 0 },
            extra_action: pick(&[0, 20, 60]),
            abort: pick(&[0, 20, 40]),
            regroup: pick(&[0, 15, 40]),
            partial_broadcast: pick(&[0, 20, 60]),
            switch_actor: if is_varied { pick(&[0, 60]) } else { 0 },
            act_again: if is_varied { pick(&[0, 60]) } else { 0 },
            forgery: pick(&[5, 15, 40]),
            stale_message: pick(&[0, 60, 100]),
            loss: [0, 15, 60][omit_seed as usize % 3],
            omit: pick(&[0, 35]),
            omit_seed,
        }
    }

    /// True if actions of this kind are enabled in this random run.
    pub fn allows_action(&self, kind: u64) -> bool {
        digest_of(&(self.omit_seed, kind)) as u64 % 100 >= self.omit.into()
    }
}
