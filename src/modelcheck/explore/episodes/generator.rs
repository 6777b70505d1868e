//! Generates the episodes of a random run.
//!
//! In an episode one process, the actor, takes an action, and the resulting messages spread in
//! waves within a group around it. All other messages are delayed until a later episode begins with
//! them.
//!
//! The processes are ordered in a lineup, and the group is its front. Reversing the lineup gives
//! the quorum that overlaps least with the previous one. Clients are not in the lineup and belong
//! to every group.

use super::novelty::NoveltyTracker;
use super::run::{ActionKind, Draw, Run, RunStatus};
use super::swarm::SwarmConfig;
use super::{EpisodeConfig, Guidance};
use crate::explore::FaultCounts;
use crate::explore::archive::StateArchive;
use bivalent_engine::sim::{KeyedRng, ProcessId, ProcessSet};

/// A random run ends after `MAX_STEPS` steps or `MAX_STEPS_PER_PROCESS` per process, whichever is
/// more.
const MAX_STEPS: usize = 250;
const MAX_STEPS_PER_PROCESS: usize = 20;

/// The value of `MAX_STEPS` with global moves, where a run may have to end to violate a property.
const MAX_GLOBAL_STEPS: usize = 400;

/// The number of archived runs that are compared to pick one.
const TOURNAMENT_SIZE: usize = 32;

/// The cost of a crash, duplicate or forgery, in steps: the budget it uses may be needed later.
const FAULT_COST: usize = 8;

/// The number of messages that take as long to send or copy as one step.
pub const MESSAGES_PER_STEP: u64 = 32;

/// A random run in progress, with the state of its current episode (one process's action and the
/// messages it causes).
#[derive(Clone)]
pub struct EpisodeState<R: Run> {
    pub run: R,
    pub novelty: NoveltyTracker,
    lineup: Vec<ProcessId>,
    /// The processes to which messages are currently delivered.
    pub group: ProcessSet,
    /// The process whose action starts the current episode.
    pub actor: ProcessId,
    /// The messages to deliver in the next batch (wave).
    pub wave: Vec<R::Message>,
    /// True if the next batch consists of messages that were delayed earlier in the run.
    pub is_late: bool,
    /// True if the next batch of messages includes a broadcast.
    pub is_broadcast: bool,
}

/// Generates random runs. Holds the current run, and an archive of states from earlier ones.
pub struct EpisodeGenerator<R: Run> {
    pub draw: Draw,
    guidance: Guidance,
    /// The kinds of messages that have caused more than a reply. Only these are tried as stale
    /// messages. `None` for built-in protocols, which handle a message fast enough to try them all.
    pub progress_kinds: Option<Vec<u64>>,
    quorum: usize,
    clients: Vec<ProcessId>,
    budget: FaultCounts,
    pub state: EpisodeState<R>,
    /// The archives of runs without a crash and with one. A process that stays down produces so many
    /// features that they would crowd out the others. Without global moves, only the first is used.
    archives: [StateArchive<EpisodeState<R>>; 2],
    /// The total number of steps in all random runs so far.
    pub steps: u64,
    pub messages_handled: u64,
    /// The total cost, in steps, at which the current random run is aborted.
    pub max_effort: u64,
}

impl<R: Run> EpisodeGenerator<R> {
    pub fn new(run: R, config: EpisodeConfig, mut rng: KeyedRng) -> Self {
        let group = run.environment().processes();
        let (clients, peers): (Vec<_>, Vec<_>) = group.iter().partition(|p| run.is_client(*p));
        let n = peers.len();
        // A protocol that tolerates Byzantine faults needs more than a majority.
        let quorum =
            if run.environment().behaviour_count > 0 { n - (n - 1) / 3 } else { n / 2 + 1 };
        let lineup = random_lineup(peers, &run, &mut rng);
        Self {
            draw: Draw { swarm: SwarmConfig::default(), rng },
            guidance: config.guidance,
            progress_kinds: config.is_program.then(Vec::new),
            quorum,
            clients,
            budget: run.remaining_budget(),
            state: EpisodeState {
                run,
                novelty: NoveltyTracker::new(config),
                actor: lineup[0],
                lineup,
                group,
                wave: Vec::new(),
                is_late: false,
                is_broadcast: false,
            },
            archives: Default::default(),
            steps: 0,
            messages_handled: 0,
            max_effort: u64::MAX,
        }
    }

    /// The total cost of all random runs so far, in steps.
    pub fn effort(&self) -> u64 {
        self.steps + self.messages_handled / MESSAGES_PER_STEP
    }

    /// Generates another random run, from an archived state with rarely seen behaviour or from
    /// `start`.
    pub fn generate_run(&mut self, start: &EpisodeState<R>) {
        self.draw.swarm = SwarmConfig::random(self.guidance, &mut self.draw.rng);
        if R::HAS_GLOBAL_MOVES {
            self.draw.swarm.add_global_moves(&mut self.draw.rng);
        }
        let archive =
            usize::from(R::HAS_GLOBAL_MOVES && self.budget.crashes > 0 && self.draw.percent(40));
        let known = self.archives[archive]
            .pick(TOURNAMENT_SIZE, &mut self.draw.rng)
            .filter(|_| self.draw.percent(90));
        self.state = known.as_deref().unwrap_or(start).clone();
        if R::HAS_GLOBAL_MOVES {
            if known.is_none() {
                self.choose_byzantine_processes();
            }
            self.maybe_crash();
        }
        if known.is_some() && self.draw.percent(60) {
            self.maybe_extra_action();
            if self.draw.percent(50) {
                self.regroup();
            }
            self.finish_episode();
        }
        for _ in 0..self.draw.swarm.episodes {
            // Every episode has a cost, even if nothing can happen in it, so that the search
            // terminates.
            self.messages_handled += MESSAGES_PER_STEP;
            if self.is_run_over() {
                return;
            }
            self.choose_participants();
            self.start_episode();
            self.finish_episode();
            while !self.is_run_over() && self.draw.percent(self.draw.swarm.act_again) {
                self.state.wave.clear();
                self.act_spontaneously(self.state.actor, &|_, cost| {
                    cost.crashes + cost.byzantine == 0
                });
                self.archive_state();
                self.finish_episode();
            }
        }
        if R::HAS_GLOBAL_MOVES {
            self.catch_up();
        }
    }

    pub fn is_run_over(&self) -> bool {
        let run = &self.state.run;
        let max_steps = if R::HAS_GLOBAL_MOVES { MAX_GLOBAL_STEPS } else { MAX_STEPS };
        self.effort() > self.max_effort
            || run.status() != RunStatus::Open
            || run.move_count() >= max_steps.max(MAX_STEPS_PER_PROCESS * self.state.lineup.len())
    }

    /// Picks the process that acts next and the group that receives its messages. May also crash
    /// that process or one shared by two quorums, or make a process Byzantine.
    fn choose_participants(&mut self) {
        match self.draw.percent(self.draw.swarm.reorder) {
            true if self.guidance != Guidance::None || self.draw.percent(50) => {
                self.state.lineup.reverse()
            }
            true => self.draw.rng.shuffle(&mut self.state.lineup),
            false => {}
        }
        let middle = self.state.lineup[self.state.lineup.len() / 2];
        self.state.actor = match self.draw.percent(self.draw.swarm.inner_actor) {
            true if self.draw.percent(40) => middle,
            true => *self.draw.rng.pick(&self.state.lineup[..self.quorum]),
            false => self.state.lineup[0],
        };
        let includes_all = self.draw.percent(self.draw.swarm.full_group);
        self.form_group(if includes_all { self.state.lineup.len() } else { self.quorum });
        if !self.clients.is_empty() && self.draw.percent(20) {
            self.state.actor = *self.draw.rng.pick(&self.clients);
        }
        self.state.wave.clear();
        (self.state.is_late, self.state.is_broadcast) = (false, false);
        if self.state.run.move_count() > 0 && self.draw.percent(20) {
            let process = *self.draw.rng.pick(&[self.state.actor, middle]);
            self.act_spontaneously(process, &|_, cost| cost.crashes > 0);
        }
        if self.draw.percent(self.draw.swarm.forgery / 4) {
            let process = *self.draw.rng.pick(&self.state.lineup);
            self.act_spontaneously(process, &|_, cost| cost.byzantine > 0);
        }
    }

    /// Starts an episode by creating its first batch of messages, from a new action or from delayed
    /// messages.
    fn start_episode(&mut self) {
        let actor = self.state.actor;
        let group = self.state.group;
        let is_first = self.state.run.move_count() == 0;
        if !self.state.run.has_moved(actor) && self.draw.percent(80) {
            self.wave_from_links(&|(from, _)| from == actor || is_first && group.contains(from));
        }
        if self.state.wave.is_empty() && self.draw.percent(self.draw.swarm.delayed_start) {
            self.release_delayed();
        }
        if self.state.wave.is_empty() {
            match self.act_spontaneously(actor, &|_, cost| cost.crashes + cost.byzantine == 0) {
                Some(kind) => self.maybe_repeat_action(kind),
                None => self.release_delayed(),
            }
        }
        self.archive_state();
        if self.draw.percent(self.draw.swarm.delayed_start / 2) {
            self.release_delayed();
        }
    }

    /// May repeat the actor's action, either at its peers in the group or at the actor itself.
    fn maybe_repeat_action(&mut self, kind: ActionKind) {
        let actor = self.state.actor;
        let first = self.state.wave.len();
        let is_same = |other, _| other == kind;
        if self.draw.percent(self.draw.swarm.group_repeats) {
            for other in self.state.group.iter().filter(|p| *p != actor) {
                let is_alike = self.clients.contains(&other) == self.clients.contains(&actor);
                if is_alike && self.act_spontaneously(other, &is_same).is_none() {
                    self.act_spontaneously(other, &|_, cost| cost.timeouts > 0);
                }
            }
        } else if self.draw.percent(self.draw.swarm.actor_repeats)
            && self.act_spontaneously(actor, &is_same).is_some()
        {
            self.state.wave.drain(..first);
        }
    }

    /// Delivers the remaining messages of the current episode, and possibly a stale one.
    fn finish_episode(&mut self) {
        self.deliver_waves();
        if self.draw.percent(self.draw.swarm.stale_message) && self.deliver_stale_message() {
            self.archive_state();
            self.deliver_waves();
        }
    }

    /// Delivers batches of messages until none is left or the episode is aborted.
    fn deliver_waves(&mut self) {
        while !self.state.wave.is_empty() && !self.is_run_over() {
            if self.draw.percent(self.draw.swarm.forgery) {
                self.forge_message();
            }
            let mut wave = std::mem::take(&mut self.state.wave);
            let is_narrow =
                self.state.is_broadcast && self.draw.percent(self.draw.swarm.partial_broadcast);
            let audience = if is_narrow { self.pick_receivers(&wave) } else { self.state.group };
            wave.retain(|it| {
                let (from, to) = self.state.run.link(it);
                audience.contains(to) || is_narrow && to == from
            });
            self.draw.rng.shuffle(&mut wave);
            self.state.is_broadcast = false;
            wave.iter().for_each(|envelope| self.deliver(envelope));
            self.state.is_late = false;
            self.archive_state();
            // A broadcast starts a protocol phase, so it matters most which processes receive it.
            if self.state.is_broadcast || self.draw.percent(5) {
                if self.state.is_broadcast && self.draw.percent(self.draw.swarm.switch_actor) {
                    self.switch_actor();
                }
                self.maybe_extra_action();
                if self.draw.percent(self.draw.swarm.abort) {
                    return;
                }
                if self.draw.percent(self.draw.swarm.regroup) {
                    self.regroup();
                }
            }
        }
    }

    /// Makes another sender of the next batch the acting process, in a quorum that overlaps least
    /// with the previous one.
    fn switch_actor(&mut self) {
        let mut senders = self.state.wave.iter().map(|it| self.state.run.link(it).0);
        if let Some(sender) = senders.rfind(|p| *p != self.state.actor) {
            self.state.actor = sender;
            self.state.lineup.reverse();
            self.form_group(self.quorum);
        }
    }

    /// Picks one or a few receivers of a batch of messages, from the current group or from all
    /// processes.
    fn pick_receivers(&mut self, wave: &[R::Message]) -> ProcessSet {
        let is_open = self.draw.percent(70);
        let all: ProcessSet = wave.iter().map(|it| self.state.run.link(it).1).collect();
        let mut all: Vec<_> =
            all.iter().filter(|p| is_open || self.state.group.contains(*p)).collect();
        self.draw.rng.shuffle(&mut all);
        let more = if self.draw.percent(50) { 0 } else { self.draw.rng.below(all.len() as u32) };
        all.into_iter().take(1 + more as usize).collect()
    }

    /// May make the actor or a client take a fault-free action, whose messages may be delayed.
    fn maybe_extra_action(&mut self) {
        let before = self.state.wave.len();
        let who = if self.clients.is_empty() {
            self.state.actor
        } else {
            *self.draw.rng.pick(&self.clients)
        };
        if self.draw.percent(self.draw.swarm.extra_action)
            && let Some(kind) = self.act_spontaneously(who, &|_, cost| cost == FaultCounts::NONE)
        {
            if self.draw.percent(20) {
                self.act_spontaneously(who, &|other, _| other == kind);
            }
            if self.draw.percent(30) {
                self.state.wave.truncate(before);
            }
            self.archive_state();
        }
    }

    /// Picks a new group of processes to receive messages, which may be smaller than a quorum.
    fn regroup(&mut self) {
        let usual = self.quorum;
        let size = *self.draw.rng.pick(&[usual, usual, usual - 1, usual.div_ceil(2)]);
        self.form_group(size);
    }

    fn form_group(&mut self, mut size: usize) {
        let mut lineup = self.state.lineup.clone();
        let actor = self.state.actor;
        if self.draw.percent(self.draw.swarm.random_quorum) {
            self.draw.rng.shuffle(&mut lineup);
        } else if size == self.quorum
            && lineup.len() > size
            && self.draw.percent(self.draw.swarm.both_ends)
        {
            lineup.remove(lineup.len() / 2);
            size = lineup.len();
        }
        let others = size.saturating_sub(usize::from(lineup.contains(&actor)));
        let others = lineup.into_iter().filter(|p| *p != actor).take(others);
        self.state.group = others.chain([actor]).chain(self.clients.iter().copied()).collect();
    }

    /// Forms the next batch from all or some delayed messages: those from the acting process, to
    /// it, or from its group.
    fn release_delayed(&mut self) {
        let which = self.draw.rng.below(3) as usize;
        let actor = self.state.actor;
        let group = self.state.group;
        self.wave_from_links(&|(from, to)| {
            [from == actor, to == actor, group.contains(from)][which]
        });
        if self.draw.percent(50) {
            self.state.wave.retain(|_| self.draw.rng.chance(300));
        }
        self.state.is_late = true;
    }

    /// Forms the next batch from the messages in transit on the network links that `is_on` selects.
    fn wave_from_links(&mut self, is_on: &dyn Fn((ProcessId, ProcessId)) -> bool) {
        let all = self.state.run.in_transit().iter();
        self.state.wave = all.filter(|it| is_on(self.state.run.link(it))).cloned().collect();
    }

    /// Offers the current state to the archive.
    pub fn archive_state(&mut self) {
        if self.guidance != Guidance::None && !self.is_run_over() {
            let features = self.state.novelty.take_new_features();
            let run = &self.state.run;
            let spent = self.budget.checked_sub(run.remaining_budget()).unwrap_or_default();
            let faults = [spent.crashes, spent.duplicates, spent.byzantine].map(usize::from);
            let steps = run.move_count() + FAULT_COST * faults.iter().sum::<usize>();
            let archive = &mut self.archives[usize::from(R::HAS_GLOBAL_MOVES && spent.crashes > 0)];
            if archive.record(&features, &self.state, self.state.novelty.cost(steps)) {
                self.messages_handled += run.in_transit().len() as u64;
            }
        }
    }
}

/// Returns a random order of the processes, whose two ends form the quorums. If several processes
/// have sent messages, two of them are put at the ends; a single sender is put in the middle, where
/// both quorums include it.
fn random_lineup<R: Run>(mut all: Vec<ProcessId>, run: &R, rng: &mut KeyedRng) -> Vec<ProcessId> {
    let has_sent = |p: &ProcessId| run.in_transit().iter().any(|it| run.link(it).0 == *p);
    let n = all.len();
    rng.shuffle(&mut all);
    let (mut lineup, silent): (Vec<_>, Vec<_>) = all.into_iter().partition(has_sent);
    let (from, to) = if lineup.len() > 1 { (1, n - 1) } else { (0, n / 2) };
    lineup.extend(silent);
    lineup.swap(from, to);
    lineup
}
