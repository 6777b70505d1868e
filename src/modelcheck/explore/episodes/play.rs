//! Generates the episodes of a rollout.
//!
//! In an episode one process, the actor, takes an action, and the resulting messages spread in
//! waves within a group around it. All other messages are delayed until a later episode begins with
//! them.
//!
//! The processes are ordered in a lineup, and the group is its front. Reversing the lineup gives
//! the quorum that overlaps least with the previous one. Clients are not in the lineup and belong
//! to every group.

use super::Guide;
use super::archive::Archive;
use super::manner::Manner;
use super::novelty::Novelty;
use crate::explore::Budget;
use crate::explore::requests::Requests;
use crate::explore::trial::{Mail, Trial};
use bivalent_engine::sim::{Dice, Process, ProcessId, ProcessSet};

/// A rollout ends after `MAX_STEPS` steps or `MAX_STEPS_PER_PROCESS` per process, whichever is
/// more.
const LONGEST: usize = 250;
const LONGEST_EACH: usize = 20;

/// The cost of a crash, duplicate or forgery, in steps: the budget it uses may be needed later.
const FAULT: usize = 8;

/// The number of messages that take as long to send or copy as one step.
pub const MESSAGES_A_STEP: u64 = 32;

/// A rollout together with the state of its current episode.
#[derive(Clone)]
pub struct Place<'a, P: Process> {
    pub trial: Trial<'a, P>,
    pub novelty: Novelty,
    line: Vec<ProcessId>,
    /// The processes to which messages are currently delivered.
    pub group: ProcessSet,
    /// The process that drives the episode.
    pub actor: ProcessId,
    /// The messages of the next wave.
    pub wave: Vec<Mail<P>>,
    /// True if the wave consists of messages from earlier episodes.
    pub is_late: bool,
    /// True if the wave includes a broadcast.
    pub is_broadcast: bool,
}

/// The generator of rollouts: the current one, and the archive of states from earlier ones.
pub struct Play<'a, P: Process> {
    pub requests: &'a Requests<P>,
    pub dice: Dice,
    guide: Guide,
    quorum: usize,
    clients: Vec<ProcessId>,
    budget: Budget,
    pub manner: Manner,
    pub at: Place<'a, P>,
    pub archive: Archive<Place<'a, P>>,
    /// The total steps of all rollouts, and the number of messages sent or copied for them.
    pub steps: u64,
    pub handled: u64,
    /// The effort at which a rollout is aborted.
    pub most: u64,
}

impl<'a, P: Process> Play<'a, P> {
    pub fn new(
        trial: Trial<'a, P>,
        requests: &'a Requests<P>,
        guide: Guide,
        mut dice: Dice,
    ) -> Self {
        let group = trial.setting.processes();
        let (clients, peers): (Vec<_>, Vec<_>) =
            group.iter().partition(|p| trial.slot(*p).process.is_client());
        let n = peers.len();
        // A protocol that tolerates Byzantine faults needs more than a majority.
        let quorum = if trial.setting.conducts > 0 { n - (n - 1) / 3 } else { n / 2 + 1 };
        let line = line(peers, &trial, &mut dice);
        Self {
            requests,
            dice,
            guide,
            quorum,
            clients,
            budget: trial.left,
            manner: Manner::default(),
            at: Place {
                trial,
                novelty: Novelty::new(guide),
                actor: line[0],
                line,
                group,
                wave: Vec::new(),
                is_late: false,
                is_broadcast: false,
            },
            archive: Archive::default(),
            steps: 0,
            handled: 0,
            most: u64::MAX,
        }
    }

    /// The total cost of all rollouts, in steps.
    pub fn effort(&self) -> u64 {
        self.steps + self.handled / MESSAGES_A_STEP
    }

    /// Generates another rollout, from a rare archived state or from `start`.
    pub fn again(&mut self, start: &Place<'a, P>) {
        self.manner = Manner::any(self.guide, &mut self.dice);
        let known = self.archive.draw(&mut self.dice).filter(|_| self.chance(90));
        self.at = known.as_deref().unwrap_or(start).clone();
        if known.is_some() && self.chance(60) {
            self.meddle();
            if self.chance(50) {
                self.regroup();
            }
            self.spread();
        }
        for _ in 0..self.manner.episodes {
            // Every episode has a cost, even if nothing can happen in it, so that the search
            // terminates.
            self.handled += MESSAGES_A_STEP;
            if self.is_over() {
                return;
            }
            self.cast();
            self.begin();
            self.spread();
            while !self.is_over() && self.chance(self.manner.persist) {
                self.at.wave.clear();
                self.act(self.at.actor, &|_, cost| cost.crashes + cost.lies == 0);
                self.note();
                self.spread();
            }
        }
    }

    pub fn chance(&mut self, percent: u16) -> bool {
        self.dice.chance(10 * percent)
    }

    pub fn is_over(&self) -> bool {
        let trial = &self.at.trial;
        self.effort() > self.most
            || trial.setting.is_out_of_operations()
            || trial.is_found
            || trial.is_untimely
            || trial.way.len() >= LONGEST.max(LONGEST_EACH * self.at.line.len())
    }

    /// Picks the actor and the group of an episode. May also crash a pivotal process or make a
    /// process Byzantine.
    fn cast(&mut self) {
        match self.chance(self.manner.turn) {
            true if self.guide != Guide::None || self.chance(50) => self.at.line.reverse(),
            true => self.dice.shuffle(&mut self.at.line),
            false => {}
        }
        let middle = self.at.line[self.at.line.len() / 2];
        self.at.actor = match self.chance(self.manner.inner) {
            true if self.chance(40) => middle,
            true => *self.dice.pick(&self.at.line[..self.quorum]),
            false => self.at.line[0],
        };
        let size = if self.chance(self.manner.whole) { self.at.line.len() } else { self.quorum };
        self.gather(size);
        if !self.clients.is_empty() && self.chance(20) {
            self.at.actor = *self.dice.pick(&self.clients);
        }
        self.at.wave.clear();
        (self.at.is_late, self.at.is_broadcast) = (false, false);
        if !self.at.trial.way.is_empty() && self.chance(20) {
            let process = *self.dice.pick(&[self.at.actor, middle]);
            self.act(process, &|_, cost| cost.crashes > 0);
        }
        if self.chance(self.manner.lie / 4) {
            let process = *self.dice.pick(&self.at.line);
            self.act(process, &|_, cost| cost.lies > 0);
        }
    }

    /// Creates the first wave of an episode.
    fn begin(&mut self) {
        let (actor, group, way) = (self.at.actor, self.at.group, &self.at.trial.way);
        let is_first = way.is_empty();
        if way.iter().all(|it| it.process != actor) && self.chance(80) {
            self.recall(&|from, _| from == actor || is_first && group.contains(from));
        }
        if self.at.wave.is_empty() && self.chance(self.manner.late) {
            self.release();
        }
        if self.at.wave.is_empty() {
            match self.act(actor, &|_, cost| cost.crashes + cost.lies == 0) {
                Some(sort) => self.echo(sort),
                None => self.release(),
            }
        }
        self.note();
        if self.chance(self.manner.late / 2) {
            self.release();
        }
    }

    /// May repeat the actor's action, either at its peers in the group or at the actor itself.
    fn echo(&mut self, sort: u64) {
        let (actor, first) = (self.at.actor, self.at.wave.len());
        let is_same = |other, _| other == sort;
        if self.chance(self.manner.chorus) {
            for other in self.at.group.iter().filter(|p| *p != actor) {
                let is_alike = self.clients.contains(&other) == self.clients.contains(&actor);
                if is_alike && self.act(other, &is_same).is_none() {
                    self.act(other, &|_, cost| cost.timeouts > 0);
                }
            }
        } else if self.chance(self.manner.twice) && self.act(actor, &is_same).is_some() {
            self.at.wave.drain(..first);
        }
    }

    /// Runs an episode to its end.
    fn spread(&mut self) {
        self.waves();
        if self.chance(self.manner.revive) && self.revive() {
            self.note();
            self.waves();
        }
    }

    /// Delivers waves of messages until none is left or the episode is aborted.
    fn waves(&mut self) {
        while !self.at.wave.is_empty() && !self.is_over() {
            if self.chance(self.manner.lie) {
                self.lie();
            }
            let mut wave = std::mem::take(&mut self.at.wave);
            let is_narrow = self.at.is_broadcast && self.chance(self.manner.narrow);
            let audience = if is_narrow { self.few(&wave) } else { self.at.group };
            wave.retain(|it| audience.contains(it.to) || is_narrow && it.to == it.from);
            self.dice.shuffle(&mut wave);
            self.at.is_broadcast = false;
            wave.iter().for_each(|letter| self.deliver(letter));
            self.at.is_late = false;
            self.note();
            // A broadcast starts a protocol phase, so it matters most which processes receive it.
            if self.at.is_broadcast || self.chance(5) {
                if self.at.is_broadcast && self.chance(self.manner.usurp) {
                    self.usurp();
                }
                self.meddle();
                if self.chance(self.manner.cut) {
                    return;
                }
                if self.chance(self.manner.regroup) {
                    self.regroup();
                }
            }
        }
    }

    /// Makes another sender of the wave the actor, in a group of the processes that have heard
    /// least.
    fn usurp(&mut self) {
        if let Some(letter) = self.at.wave.iter().rfind(|it| it.from != self.at.actor) {
            self.at.actor = letter.from;
            self.at.line.reverse();
            self.gather(self.quorum);
        }
    }

    /// Picks one or a few receivers of a wave, from the group or from all processes.
    fn few(&mut self, wave: &[Mail<P>]) -> ProcessSet {
        let is_open = self.chance(70);
        let all: ProcessSet = wave.iter().map(|it| it.to).collect();
        let mut all: Vec<_> =
            all.iter().filter(|p| is_open || self.at.group.contains(*p)).collect();
        self.dice.shuffle(&mut all);
        let more = if self.chance(50) { 0 } else { self.dice.below(all.len() as u32) };
        all.into_iter().take(1 + more as usize).collect()
    }

    /// May make the actor or a client take a fault-free action, whose messages may be delayed.
    fn meddle(&mut self) {
        let before = self.at.wave.len();
        let who =
            if self.clients.is_empty() { self.at.actor } else { *self.dice.pick(&self.clients) };
        if self.chance(self.manner.meddle)
            && let Some(sort) = self.act(who, &|_, cost| cost == Budget::NONE)
        {
            if self.chance(20) {
                self.act(who, &|other, _| other == sort);
            }
            if self.chance(30) {
                self.at.wave.truncate(before);
            }
            self.note();
        }
    }

    /// Picks a new group, which may be smaller than a quorum.
    fn regroup(&mut self) {
        let usual = self.quorum;
        let size = *self.dice.pick(&[usual, usual, usual - 1, usual.div_ceil(2)]);
        self.gather(size);
    }

    fn gather(&mut self, mut size: usize) {
        let (mut line, actor) = (self.at.line.clone(), self.at.actor);
        if self.chance(self.manner.stray) {
            self.dice.shuffle(&mut line);
        } else if size == self.quorum && line.len() > size && self.chance(self.manner.ends) {
            line.remove(line.len() / 2);
            size = line.len();
        }
        let others = size.saturating_sub(usize::from(line.contains(&actor)));
        let others = line.into_iter().filter(|p| *p != actor).take(others);
        self.at.group = others.chain([actor]).chain(self.clients.iter().copied()).collect();
    }

    /// Forms a wave from all or some delayed messages: those from the actor, to the actor, or from
    /// the group.
    fn release(&mut self) {
        let (which, actor, group) = (self.dice.below(3) as usize, self.at.actor, self.at.group);
        self.recall(&|from, to| [from == actor, to == actor, group.contains(from)][which]);
        if self.chance(50) {
            self.at.wave.retain(|_| self.dice.chance(300));
        }
        self.at.is_late = true;
    }

    /// Forms a wave from the messages in transit on the links that `is_on` selects.
    fn recall(&mut self, is_on: &dyn Fn(ProcessId, ProcessId) -> bool) {
        let all = self.at.trial.mail.iter();
        self.at.wave = all.filter(|it| is_on(it.from, it.to)).cloned().collect();
    }

    /// Offers the current state to the archive.
    fn note(&mut self) {
        if self.guide != Guide::None && !self.is_over() {
            let (traits, trial) = (self.at.novelty.fresh(), &self.at.trial);
            let spent = self.budget.pay(trial.left).unwrap_or_default();
            let faults = [spent.crashes, spent.duplicates, spent.lies].map(usize::from);
            let steps = trial.way.len() + FAULT * faults.iter().sum::<usize>();
            if self.archive.note(&traits, &self.at, self.at.novelty.price(steps)) {
                self.handled += trial.mail.len() as u64;
            }
        }
    }
}

/// Returns a random lineup. If several processes have sent messages, two of them are put at its
/// ends; a single sender is put in the middle, where both quorums include it.
fn line<P: Process>(
    mut all: Vec<ProcessId>,
    trial: &Trial<'_, P>,
    dice: &mut Dice,
) -> Vec<ProcessId> {
    let has_sent = |p: &ProcessId| trial.mail.iter().any(|it| it.from == *p);
    let n = all.len();
    dice.shuffle(&mut all);
    let (mut line, silent): (Vec<_>, Vec<_>) = all.into_iter().partition(has_sent);
    let (from, to) = if line.len() > 1 { (1, n - 1) } else { (0, n / 2) };
    line.extend(silent);
    line.swap(from, to);
    line
}
