//! Random runs that consist of a few episodes each.
//!
//! A deep violation takes dozens of steps, but only a few decisions: somebody begins a ballot, just enough others hear
//! of it, and it breaks off halfway. So these decisions are drawn, and not the steps. In an episode one process does
//! something, and what follows from that spreads in waves within a group around it. All other messages are late, until
//! another episode begins with them.
//!
//! The processes stand in a line, and the group is its front. Turned round, the line gives the quorum that has least in
//! common with the one before.

use crate::Budget;
use crate::archive::Archive;
use crate::tables::{Id, Model, Tables, scatter};
use crate::walk::{Row, Step, Walk};
use crate::wander::{Dice, Wandered};
use std::collections::BTreeMap;

/// A run ends after so many steps.
const LONGEST: usize = 250;

/// A crash or a lie makes a way as much longer as so many steps: it may be needed later.
const FAULT: usize = 8;

/// The parameters of a search by episodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Episodes {
    /// How many processes an episode usually reaches.
    pub group: usize,
    /// True if runs go on from rare places of earlier ones, all with one line. Otherwise each begins anew, and the line
    /// is shuffled now and then.
    pub is_guided: bool,
    /// About so many steps are taken in all.
    pub steps: u64,
}

/// How one run is drawn: no single distribution finds everything. Chances are in percent.
#[derive(Clone, Copy)]
struct Manner {
    episodes: usize,
    /// That the line changes before an episode.
    turn: usize,
    /// That another than the first of the line acts.
    inner: usize,
    /// That a group is any, and not the front of the line.
    stray: usize,
    /// That an episode begins with late messages.
    late: usize,
    /// That the whole group does what the actor does, or loses patience in another way.
    chorus: usize,
    /// That the actor does it twice, and only the second is heard.
    twice: usize,
    /// After a broadcast: that the actor is asked for something, that the episode ends, that its group changes.
    meddle: usize,
    cut: usize,
    regroup: usize,
    /// How many faults of each sort there are in 10,000 steps.
    fault: usize,
    /// That a sort of deed does not occur at all; `key` says which.
    omit: u64,
    key: u64,
}

impl Manner {
    fn any(is_guided: bool, dice: &mut Dice) -> Self {
        Self {
            episodes: dice.pick(if is_guided { &[1, 2, 4] } else { &[12, 24, 48] }),
            turn: dice.pick(&[15, 50, 85]),
            inner: if is_guided { dice.pick(&[0, 25, 90]) } else { 90 },
            stray: dice.pick(&[0, 25]),
            late: dice.pick(&[5, 20, 40]),
            chorus: dice.pick(if is_guided { &[0, 0, 0, 60] } else { &[0, 30, 60, 100] }),
            twice: if is_guided { dice.pick(&[20, 50]) } else { 0 },
            meddle: dice.pick(&[0, 20, 60]),
            cut: dice.pick(&[0, 20, 40]),
            regroup: dice.pick(&[0, 15, 40]),
            fault: dice.pick(&[3, 15, 60]),
            omit: dice.pick(&[0, 25]),
            key: dice.roll(),
        }
    }
}

/// How far a run has come.
#[derive(Clone)]
struct Place {
    row: Vec<u32>,
    way: Vec<Step>,
    /// How many crashes and lies it took.
    faults: usize,
    line: Vec<usize>,
    /// The process that the episode is about.
    actor: usize,
    /// The messages of the next wave.
    wave: Vec<Id>,
    /// For each process, the outline of its last step, 0 before its first, and that of all its outputs.
    pasts: Vec<(u64, u64)>,
}

impl Place {
    fn row(&self) -> Row<'_> {
        Row::of(&self.row, self.line.len())
    }
}

/// The run that is being drawn, and what is kept of those before.
struct Run<'a> {
    model: &'a mut dyn Model,
    tables: &'a mut Tables,
    dice: Dice,
    asked: Episodes,
    manner: Manner,
    at: Place,
    /// The steps of all runs, and in how many each sort of fault was possible.
    steps: usize,
    occasions: BTreeMap<u64, usize>,
    /// Who hears anything at present.
    group: Vec<usize>,
    /// Places by what all processes have put out, and by a step after the one before it.
    by_outputs: Archive<Place>,
    by_steps: Archive<Place>,
    /// The features for `by_steps` since a place was noted last.
    features: Vec<u64>,
}

impl Walk {
    /// Repeats runs of random episodes until a property is violated. Deterministic for a seed if the tables are those of
    /// the initial configuration.
    pub fn episodes(
        &self,
        model: &mut dyn Model,
        tables: &mut Tables,
        seed: u64,
        asked: Episodes,
    ) -> Wandered {
        let mut dice = Dice::new(seed);
        let start = Place {
            row: self.start.clone(),
            way: Vec::new(),
            faults: 0,
            line: self.line(tables, &mut dice),
            actor: 0,
            wave: Vec::new(),
            pasts: vec![(0, 0); self.processes],
        };
        let mut run = Run {
            model,
            tables,
            manner: Manner::any(asked.is_guided, &mut dice),
            dice,
            asked,
            at: start.clone(),
            group: Vec::new(),
            steps: 0,
            occasions: BTreeMap::new(),
            by_outputs: Archive::new(),
            by_steps: Archive::new(),
            features: Vec::new(),
        };
        let mut steps = 0;
        while steps < asked.steps && !run.is_broken() {
            steps += run.again(&start) as u64;
        }
        Wandered { steps, way: run.is_broken().then_some(run.at.way) }
    }

    /// A random line. Two that have sent something stand at its ends; one alone stands where both sides hear it.
    fn line(&self, tables: &Tables, dice: &mut Dice) -> Vec<usize> {
        let messages = Row::of(&self.start, self.processes).messages;
        let has_sent = |p: &usize| messages.iter().any(|it| tables.link(*it).0 as usize == *p);
        let mut all: Vec<usize> = (0..self.processes).collect();
        dice.shuffle(&mut all);
        let (mut line, silent): (Vec<usize>, Vec<usize>) = all.into_iter().partition(has_sent);
        let (from, to) =
            if line.len() > 1 { (1, self.processes - 1) } else { (0, self.processes / 2) };
        line.extend(silent);
        line.swap(from, to);
        line
    }
}

/// What happens in which order.
impl Run<'_> {
    /// Draws another run. Returns how many steps that took, and one at least for each episode.
    fn again(&mut self, start: &Place) -> usize {
        self.manner = Manner::any(self.asked.is_guided, &mut self.dice);
        let archive = if self.dice.chance(50) { &mut self.by_outputs } else { &mut self.by_steps };
        let known = archive.draw(&mut self.dice).filter(|_| self.dice.chance(95));
        self.at = known.unwrap_or_else(|| start.clone());
        self.features.clear();
        let before = self.at.way.len();
        if before > 0 && self.dice.chance(40) {
            self.meddle();
            self.regroup();
            self.spread();
        }
        for _ in 0..self.manner.episodes {
            if !self.is_over() {
                self.cast();
                self.begin();
                self.spread();
            }
        }
        (self.at.way.len() - before).max(self.manner.episodes)
    }

    fn is_broken(&self) -> bool {
        self.tables.is_broken(self.at.row().memory)
    }

    fn is_over(&self) -> bool {
        self.at.way.len() >= LONGEST || self.is_broken()
    }

    /// Draws the actor and the group of an episode, and perhaps crashes one on whom much depends.
    fn cast(&mut self) {
        let line = &mut self.at.line;
        match self.dice.chance(self.manner.turn) {
            true if self.asked.is_guided => line.reverse(),
            true => self.dice.shuffle(line),
            false => {}
        }
        let middle = line[line.len() / 2];
        self.at.actor = match self.dice.chance(self.manner.inner) {
            true if self.dice.chance(40) => middle,
            true => self.dice.pick(&line[..self.asked.group]),
            false => line[0],
        };
        self.gather(self.asked.group);
        self.at.wave.clear();
        if !self.at.way.is_empty() && self.dice.chance(20) {
            let process = self.dice.pick(&[self.at.actor, middle]);
            self.act(process, &|_, cost| cost.crashes > 0);
        }
    }

    /// Makes the first wave of an episode.
    fn begin(&mut self) {
        let (actor, is_first) = (self.at.actor, self.at.way.is_empty());
        if self.at.pasts[actor].0 == 0 && self.dice.chance(80) {
            let group = self.group.clone();
            self.recall(&|from, _| from == actor || is_first && group.contains(&from));
        }
        if self.at.wave.is_empty() && self.dice.chance(self.manner.late) {
            self.release();
        }
        if self.at.wave.is_empty() {
            match self.act(actor, &|_, cost| cost.crashes == 0) {
                Some(sort) => self.echo(sort),
                None => self.release(),
            }
        }
        self.note();
        if self.dice.chance(self.manner.late / 2) {
            self.release();
        }
    }

    /// Perhaps has what the actor did done again: by the others of its group, or by itself.
    fn echo(&mut self, sort: u64) {
        let (actor, first) = (self.at.actor, self.at.wave.len());
        let is_same = |other, _| other == sort;
        if self.dice.chance(self.manner.chorus) {
            for other in self.group.clone().into_iter().filter(|p| *p != actor) {
                if self.act(other, &is_same).is_none() {
                    self.act(other, &|_, cost| cost.timeouts > 0 && cost.crashes == 0);
                }
            }
        } else if self.dice.chance(self.manner.twice) && self.act(actor, &is_same).is_some() {
            self.at.wave.drain(..first);
        }
    }

    /// Delivers wave after wave within the group, until the episode ends.
    fn spread(&mut self) {
        while !self.at.wave.is_empty() && !self.is_over() {
            let (mut wave, mut has_broadcast) = (std::mem::take(&mut self.at.wave), false);
            self.dice.shuffle(&mut wave);
            for message in wave {
                let before = self.at.wave.len();
                self.deliver(message);
                has_broadcast |= self.at.wave.len() > before + 1;
            }
            self.note();
            // A broadcast begins a phase, and it matters most who hears of that.
            if has_broadcast || self.dice.chance(20) {
                self.meddle();
                if self.dice.chance(self.manner.cut) {
                    return;
                }
                if self.dice.chance(self.manner.regroup) {
                    self.regroup();
                }
            }
        }
    }

    /// Perhaps has the actor do something that is no fault, of which the others may hear only later.
    fn meddle(&mut self) {
        let before = self.at.wave.len();
        if self.dice.chance(self.manner.meddle)
            && self.act(self.at.actor, &|_, cost| cost == Budget::NONE).is_some()
        {
            if self.dice.chance(40) {
                self.at.wave.truncate(before);
            }
            self.note();
        }
    }

    /// Draws the group anew, perhaps too small.
    fn regroup(&mut self) {
        let usual = self.asked.group;
        let size = self.dice.pick(&[usual, usual, usual - 1, usual.div_ceil(2)]);
        self.gather(size);
    }

    fn gather(&mut self, size: usize) {
        self.group = self.at.line.iter().copied().filter(|p| *p != self.at.actor).collect();
        if self.dice.chance(self.manner.stray) {
            self.dice.shuffle(&mut self.group);
        }
        self.group.truncate(size.saturating_sub(1));
        self.group.push(self.at.actor);
    }

    /// Makes a wave of all or some late messages: from the actor, to it, or within the group.
    fn release(&mut self) {
        let (which, actor, group) = (self.dice.below(3), self.at.actor, self.group.clone());
        self.recall(&|from, to| [from == actor, to == actor, group.contains(&from)][which]);
        if self.dice.chance(50) {
            self.at.wave.retain(|_| self.dice.chance(30));
        }
    }

    /// Makes a wave of the messages in transit on these links.
    fn recall(&mut self, is_on: &dyn Fn(usize, usize) -> bool) {
        let is_on = |message: &Id| {
            let (from, to) = self.tables.link(*message);
            is_on(from as usize, to as usize)
        };
        self.at.wave = self.at.row().messages.iter().copied().filter(is_on).collect();
    }

    fn note(&mut self) {
        if self.asked.is_guided && !self.is_over() {
            let outputs = self.at.pasts.iter().map(|(_, outputs)| scatter(*outputs));
            let outputs = outputs.fold(0, u64::wrapping_add);
            let steps = self.at.way.len() + FAULT * self.at.faults;
            self.by_outputs.note(std::iter::once(outputs), &self.at, steps);
            self.by_steps.note(self.features.drain(..), &self.at, steps);
        }
    }
}

/// Single steps.
impl Run<'_> {
    /// Delivers a message if it can arrive now, perhaps with a fault.
    fn deliver(&mut self, message: Id) {
        let (row, (to, _)) = (self.at.row(), self.tables.receiver(message));
        let Ok(place) = row.messages.binary_search(&message) else { return };
        if !self.group.contains(&to) || self.tables.is_behind(message, row.messages) {
            return;
        }
        let all = self.tables.react(self.model, row.states[to], Some(message));
        let usual = all.clone().find(|outcome| self.tables.outcome(*outcome).cost == 0);
        let faulty = self.any(all, &|_, cost| cost != Budget::NONE);
        let faulty = faulty.filter(|(sort, _)| self.dares(*sort)).map(|(_, outcome)| outcome);
        let is_copy = self.dice.chance(self.manner.fault / 3);
        if let Some(outcome) = faulty.or(usual) {
            self.take(outcome, Some(place), is_copy);
        }
    }

    /// Draws whether a fault of this sort is committed now. All sorts are committed about equally often, so that those
    /// which are always possible do not use up the budget.
    fn dares(&mut self, sort: u64) -> bool {
        let occasions = self.occasions.entry(sort).or_default();
        *occasions += 1;
        self.dice.below(*occasions * 10_000) < self.manner.fault * self.steps
    }

    /// Has a process do something by itself whose sort and cost fit. Returns the sort.
    fn act(&mut self, process: usize, fits: &dyn Fn(u64, Budget) -> bool) -> Option<u64> {
        let all = self.tables.react(self.model, self.at.row().states[process], None);
        let (sort, outcome) = self.any(all, fits)?;
        self.take(outcome, None, false);
        Some(sort)
    }

    /// Draws a sort and then an outcome of it, so that a sort with many forms hides no other.
    fn any(
        &mut self,
        outcomes: std::ops::Range<Id>,
        fits: &dyn Fn(u64, Budget) -> bool,
    ) -> Option<(u64, Id)> {
        let (left, key) = (Budget::unpack(self.at.row().left), self.dice.roll());
        let allowed = outcomes.filter_map(|outcome| {
            let known = self.tables.outcome(outcome);
            let cost = Some(Budget::unpack(known.cost)).filter(|cost| left.pay(*cost).is_some())?;
            let sort = self.model.sort(known.deed);
            let occurs = scatter(self.manner.key ^ sort) % 100 >= self.manner.omit;
            (occurs && fits(sort, cost)).then_some((sort, outcome))
        });
        allowed.min_by_key(|(sort, it)| (scatter(key ^ sort), scatter(key ^ u64::from(*it))))
    }

    /// Takes a step. With `is_copy` its message stays in transit as well, if the budget allows that.
    fn take(&mut self, outcome: Id, place: Option<usize>, is_copy: bool) {
        if self.is_over() {
            return;
        }
        let (row, mut possible) = (self.at.row(), Vec::new());
        let twice = Budget::unpack(row.left).pay(Budget { duplicates: 1, ..Budget::NONE });
        let twice = twice.filter(|_| is_copy).map(Budget::pack);
        let wanted = (outcome, place, twice.is_some());
        row.add(self.model, self.tables, wanted, twice.unwrap_or(row.left), &mut possible);
        let Some(one) = possible.first() else { return };
        let (step, sent) = (row.step(one, self.tables), self.tables.sent(outcome));
        let mut next = Vec::with_capacity(1 + self.at.row.len() + sent.len());
        row.write(one, self.tables, &mut next);
        next.remove(0);
        self.at.row = next;
        self.at.way.push(step);
        self.steps += 1;
        let cost = Budget::unpack(self.tables.outcome(outcome).cost);
        self.at.faults += usize::from(cost.crashes + cost.lies);
        self.at.wave.extend(sent);
        let (outline, output) = self.model.outline(step, sent);
        let (last, outputs) = &mut self.at.pasts[self.tables.outcome(outcome).process as usize];
        self.features.push(scatter(std::mem::replace(last, outline)) ^ outline);
        *outputs = output.map_or(*outputs, |output| scatter(*outputs ^ output));
    }
}
