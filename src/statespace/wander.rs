//! Random walks, for state spaces that are too large to explore exhaustively.
//!
//! A scheduler that picks any message at any time hardly ever starves a process for long, and so
//! misses bugs that need a slow process. A walk therefore goes through network phases, in each of
//! which some links deliver nothing. It restarts after a fixed length or when nothing else can
//! happen, which is also when timers fire.
//!
//! No single distribution finds everything, so each seed has its own [`Style`] (swarm testing). Odd
//! seeds prefer transitions that were rarely taken, and so reach states that ordinary runs hardly
//! ever do.

use crate::tables::{Model, Tables, scatter};
use crate::walk::{Move, Row, Step, Walk};

/// The lengths at which a walk may restart. Short walks find shallow violations.
const LONGEST: [usize; 2] = [100, 400];

/// One in this many steps is a spontaneous one, although messages could be delivered.
const RESTLESS: [usize; 2] = [8, 64];

/// The mean length of a network phase in steps, unless it runs out of enabled moves.
const LASTING: usize = 32;

/// One in this many deliveries may have a fault: a duplicate, a crash, a forgery, or a loss on a
/// FIFO link.
const UNUSUAL: usize = 8;

/// The number of random moves from which a walk that prefers rare transitions takes the rarest.
const RAREST_OF: usize = 4;

/// The result of random walks or of a beam search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Wandered {
    /// The total number of steps taken.
    pub steps: u64,
    /// The trace to a violation, if one was found.
    pub way: Option<Vec<Step>>,
}

/// A small pseudorandom number generator, based on splitmix64.
pub(crate) struct Dice(u64);

impl Dice {
    pub fn new(seed: u64) -> Self {
        Self(scatter(seed))
    }

    pub fn roll(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(1);
        scatter(self.0)
    }

    /// A random number below `end`; 0 if `end` is 0.
    pub fn below(&mut self, end: usize) -> usize {
        ((u128::from(self.roll()) * end as u128) >> 64) as usize
    }
}

/// The parameters that all walks of a seed share.
#[derive(Clone, Copy)]
struct Style {
    longest: usize,
    restless: usize,
    /// True if processes receive the messages they sent to themselves first.
    own_first: bool,
    /// True if links have different priorities during a phase.
    is_ranked: bool,
    /// True if rarely taken transitions are preferred.
    is_curious: bool,
}

impl Style {
    fn of(seed: u64, dice: &mut Dice) -> Self {
        Self {
            longest: LONGEST[dice.below(2)],
            restless: RESTLESS[dice.below(2)],
            own_first: dice.below(2) == 0,
            is_ranked: dice.below(2) == 0,
            is_curious: !seed.is_multiple_of(2),
        }
    }

    /// The priority of a message by its link; the lowest is delivered first.
    fn rank(self, mood: &Mood, (from, to): (u32, u32)) -> (bool, u64) {
        let link = u64::from(from) << 32 | u64::from(to);
        let speed = if self.is_ranked { scatter(!mood.key ^ link) } else { 0 };
        (!(self.own_first && from == to), speed)
    }
}

/// A network phase: a random set of links that deliver nothing. Each candidate is slow with
/// probability `slow`/4.
struct Mood {
    key: u64,
    slow: u64,
    kind: Kind,
}

/// The pattern by which the slow links are chosen.
#[derive(Clone, Copy)]
enum Kind {
    Nothing,
    Sender,
    Receiver,
    /// Links that cross a partition of the processes.
    Crossing,
}

impl Mood {
    fn any(dice: &mut Dice) -> Self {
        let kinds = [Kind::Nothing, Kind::Sender, Kind::Receiver, Kind::Crossing];
        let (key, slow) = (dice.roll(), dice.below(4) as u64);
        Self { key, slow, kind: kinds[dice.below(kinds.len())] }
    }

    fn delivers(&self, (from, to): (u32, u32)) -> bool {
        let is_slow = |what: u64| scatter(self.key ^ what) % 4 < self.slow;
        from == to
            || !match self.kind {
                Kind::Nothing => is_slow(u64::from(from) << 32 | u64::from(to)),
                Kind::Sender => is_slow(from.into()),
                Kind::Receiver => is_slow(to.into()),
                Kind::Crossing => is_slow(from.into()) != is_slow(to.into()),
            }
    }
}

/// The number of times that each outcome was taken.
#[derive(Default)]
struct Taken(Vec<u32>);

impl Taken {
    fn count(&mut self, one: &Move) {
        let outcome = one.outcome as usize;
        self.0.resize(self.0.len().max(outcome + 1), 0);
        self.0[outcome] += 1;
    }

    fn times(&self, one: &Move) -> u32 {
        self.0.get(one.outcome as usize).copied().unwrap_or_default()
    }
}

impl Walk {
    /// Repeats random walks until a property is violated or `max_steps` steps were taken in total.
    /// Deterministic for a seed if the tables hold only the initial state.
    pub fn wander(
        &self,
        model: &mut dyn Model,
        tables: &mut Tables,
        seed: u64,
        most: u64,
    ) -> Wandered {
        let mut dice = Dice::new(seed);
        let style = Style::of(seed, &mut dice);
        let (mut here, mut next) = (Vec::new(), Vec::new());
        let (mut possible, mut way) = (Vec::new(), Vec::new());
        let (mut steps, mut mood, mut taken) = (0, None, Taken::default());
        while steps < most && !model.is_full() {
            if mood.is_none() || way.len() == style.longest {
                here.clone_from(&self.start);
                way.clear();
            }
            let is_over = dice.below(LASTING) == 0;
            let now = mood.take().filter(|_| !is_over).unwrap_or_else(|| Mood::any(&mut dice));
            let row = Row::of(&here, self.processes);
            steps += 1;
            let chosen = match style.is_curious {
                true => row.seek(model, tables, (style, &now, &taken), &mut dice, &mut possible),
                false => {
                    row.choose(model, tables, (style, &now, way.len()), &mut dice, &mut possible)
                }
            };
            let Some(one) = chosen.map(|nth| &possible[nth]) else {
                // If all links deliver, this is a deadlock.
                mood = (now.slow > 0).then(|| Mood::any(&mut dice));
                continue;
            };
            taken.count(one);
            way.push(row.step(one, tables));
            if tables.is_broken(one.memory) {
                return Wandered { steps, way: Some(way) };
            }
            next.clear();
            row.write(one, tables, &mut next);
            next.remove(0);
            std::mem::swap(&mut here, &mut next);
            mood = Some(now);
        }
        Wandered { steps, way: None }
    }
}

impl Row<'_> {
    /// Picks a random move that is enabled in this phase, if there is one.
    fn choose(
        &self,
        model: &mut dyn Model,
        tables: &mut Tables,
        (style, mood, taken): (Style, &Mood, usize),
        dice: &mut Dice,
        possible: &mut Vec<Move>,
    ) -> Option<usize> {
        possible.clear();
        // A Byzantine fault or a crash often matters most at the start.
        if dice.below(if taken == 0 { 2 } else { style.restless }) == 0 {
            self.act_somewhere(model, tables, dice, possible);
            if !possible.is_empty() {
                return Some(dice.below(possible.len()));
            }
        }
        let count = self.messages.len();
        let first = dice.below(count);
        let mut places: Vec<usize> = (first..count).chain(0..first).collect();
        places.sort_by_key(|place| style.rank(mood, tables.link(self.messages[*place])));
        for place in places {
            let message = self.messages[place];
            let waits = tables.is_behind(message, self.messages) && dice.below(UNUSUAL) > 0;
            if !waits && mood.delivers(tables.link(message)) {
                self.deliver(model, tables, place, possible);
            }
            if !possible.is_empty() {
                let is_usual = dice.below(UNUSUAL) > 0;
                return Some(if is_usual { 0 } else { dice.below(possible.len()) });
            }
        }
        if mood.slow == 0 || dice.below(2) == 0 {
            self.act_somewhere(model, tables, dice, possible);
        }
        (!possible.is_empty()).then(|| dice.below(possible.len()))
    }

    /// Picks the least taken of a few random moves that are enabled in this phase, if there is one.
    fn seek(
        &self,
        model: &mut dyn Model,
        tables: &mut Tables,
        (style, mood, taken): (Style, &Mood, &Taken),
        dice: &mut Dice,
        possible: &mut Vec<Move>,
    ) -> Option<usize> {
        self.moves(model, tables, style.own_first, possible);
        let is_usual = dice.below(style.restless) > 0;
        let is_delivered =
            |one: &Move| one.place.is_none_or(|at| mood.delivers(tables.link(self.messages[at])));
        let all = (0..possible.len()).filter(|nth| is_delivered(&possible[*nth]));
        let (some, others): (Vec<usize>, Vec<usize>) =
            all.partition(|nth| self.is_free(&possible[*nth]) == is_usual);
        let some = if some.is_empty() { others } else { some };
        let few = (0..RAREST_OF).filter_map(|_| some.get(dice.below(some.len())).copied());
        few.min_by_key(|nth| taken.times(&possible[*nth]))
    }

    /// Lists the spontaneous moves of one process, trying the processes from a random one on until
    /// one has any.
    fn act_somewhere(
        &self,
        model: &mut dyn Model,
        tables: &mut Tables,
        dice: &mut Dice,
        possible: &mut Vec<Move>,
    ) {
        let count = self.states.len();
        let first = dice.below(count);
        for process in (first..count).chain(0..first) {
            if possible.is_empty() {
                self.act(model, tables, process, possible);
            }
        }
    }
}
