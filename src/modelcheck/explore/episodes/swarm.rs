//! The probabilities with which one random run is generated. No single distribution finds every
//! bug, so each run draws its own (swarm testing).

use super::Guidance;
use super::run::ActionKind;
use bivalent_engine::sim::{KeyedRng, ProcessId, digest_of};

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
    /// The probability that a kind of action is disabled for the whole random run.
    omit: u16,
    /// The seed of the decisions that stay the same throughout the run.
    seed: u32,
    /// The probability that a process crashes in the middle of a step.
    pub interruption: u16,

    // The remaining fields are zero unless the model has global moves.
    /// The probability that a crashed process recovers before its next event.
    pub recovery: u16,
    /// The probability that a message never arrives if its sender is Byzantine, or crashed while
    /// sending it.
    withholding: u16,
    /// The number of waves in which all processes catch up after the last episode.
    pub final_waves: u16,
    /// The probability that such a wave ends after a delivery, so that newer messages can overtake
    /// the rest.
    pub overtaking: u16,
}

impl SwarmConfig {
    pub fn random(guidance: Guidance, rng: &mut KeyedRng) -> Self {
        let is_guided = guidance != Guidance::None;
        let is_varied = guidance == Guidance::FeatureCoverage;
        let seed = rng.next_u32();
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
            loss: [0, 15, 60][seed as usize % 3],
            omit: pick(&[0, 35]),
            seed,
            interruption: 3,
            ..Self::default()
        }
    }

    /// Draws the parameters for a model with global moves.
    pub fn add_global_moves(&mut self, rng: &mut KeyedRng) {
        let mut pick = |chances: &[u16]| *rng.pick(chances);
        self.full_group = pick(&[0, 40, 100]);
        self.interruption = pick(&[0, 3, 20]);
        self.recovery = pick(&[10, 100]);
        self.withholding = pick(&[0, 50, 70]);
        self.final_waves = pick(&[0, 2, 8, 400]);
        self.overtaking = pick(&[0, 30, 100]);
    }

    /// True if the run also duplicates messages that cause no progress.
    pub fn duplicates_freely(&self) -> bool {
        self.seed.is_multiple_of(8)
    }

    /// True if a faulty sender withholds the message with this id.
    pub fn withholds(&self, message: u32) -> bool {
        digest_of(&(self.seed, message)) as u64 % 100 < self.withholding.into()
    }

    /// True if, in lockstep, messages of this kind miss the round in which they were sent.
    pub fn is_slow(&self, kind: u64) -> bool {
        digest_of(&(self.seed, kind)).is_multiple_of(2)
    }

    /// Returns the one value that Byzantine processes tell `p`; `None` if they forge at random.
    pub fn value_told_to(&self, p: ProcessId) -> Option<u32> {
        (!(self.seed / 3).is_multiple_of(3)).then(|| digest_of(&(p, self.seed)) as u32 % 2)
    }

    /// True if actions of this kind are enabled in this random run.
    pub fn allows_action(&self, kind: ActionKind) -> bool {
        let kind = match kind {
            ActionKind::Continue => 0,
            ActionKind::Crash => 1,
            ActionKind::Byzantine => 2,
            ActionKind::Request(nth) => 3 + nth,
            ActionKind::Timer(hash) => hash,
        };
        digest_of(&(self.seed, kind)) as u64 % 100 >= self.omit.into()
    }
}
