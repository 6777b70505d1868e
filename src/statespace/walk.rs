//! Exhaustive search.

use crate::frontier::Frontier;
use crate::seen::Seen;
use crate::tables::{Id, Known, Model, Tables, scatter};
use crate::{Beginning, Budget};

/// The usual length of a row.
const USUAL_LENGTH: usize = 50;

/// The state of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// There is more to explore.
    Going,
    /// Every configuration within the budget was visited, without a violation.
    Exhausted,
    /// A property is violated in the configuration with this number.
    Broken(u32),
}

/// A step of a counterexample.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Step {
    /// The message that arrives, if one does.
    pub message: Option<Id>,
    /// True if the message stays in transit as well: the network duplicated it.
    pub is_copy: bool,
    /// The model's id of what happens.
    pub deed: Id,
}

/// A transition that is enabled in a configuration.
pub(crate) struct Move {
    pub outcome: Id,
    /// The index of the message that arrives.
    pub place: Option<usize>,
    is_copy: bool,
    /// True if earlier messages of a FIFO link are dropped.
    pub drops: bool,
    left: u32,
    pub memory: Id,
    /// The change of the fingerprint.
    pub weight: u64,
}

/// An exhaustive search that can be interrupted and resumed.
pub struct Walk {
    pub(crate) processes: usize,
    own_first: bool,
    pub(crate) start: Vec<u32>,
    seen: Seen,
    /// The predecessor of each configuration, and the move from there.
    parents: Vec<u32>,
    moves: Vec<u32>,
    frontier: Frontier,
    /// The configuration that is expanded, and a successor.
    here: Vec<u32>,
    next: Vec<u32>,
    /// True if moves were left out because processes receive their own messages first.
    left_out: bool,
    possible: Vec<Move>,
}

impl Walk {
    /// A breadth-first search from a configuration: the local states, the state of the monitors, and the messages.
    ///
    /// With `own_first`, a process receives its own messages before any other. That leaves out the runs in which they
    /// are slow, and gets much deeper.
    pub fn new(
        tables: &Tables,
        (states, memory, mut messages): Beginning,
        budget: Budget,
        own_first: bool,
    ) -> Self {
        messages.retain(|message| !tables.is_dead(states[tables.receiver(*message).0], *message));
        messages.sort_unstable();
        let processes = states.len();
        let start: Vec<u32> =
            states.into_iter().chain([budget.pack(), memory]).chain(messages).collect();
        let mut seen = Seen::default();
        seen.insert(Row::of(&start, processes).least_print(tables));
        Self {
            processes,
            own_first,
            frontier: Frontier::new(&start, false),
            here: Vec::new(),
            next: Vec::new(),
            start,
            seen,
            parents: vec![0],
            moves: vec![0],
            left_out: false,
            possible: Vec::new(),
        }
    }

    /// Makes the search depth first. It finds deep violations sooner, and not by the shortest run.
    pub fn depth_first(self) -> Self {
        Self { frontier: Frontier::new(&self.start, true), ..self }
    }

    /// The number of visited configurations.
    pub fn visited(&self) -> usize {
        self.seen.len()
    }

    /// The depth of the configurations that are being expanded.
    pub fn depth(&self) -> u32 {
        self.frontier.depth()
    }

    /// True if the search is incomplete: runs in which a process is slow to receive its own messages were left out.
    pub fn left_out(&self) -> bool {
        self.left_out
    }

    /// The memory that the search takes.
    pub fn bytes(&self) -> usize {
        let rows = self.frontier.room() * size_of::<u32>();
        self.seen.bytes() + rows + (self.parents.capacity() + self.moves.capacity()) * 4
    }

    /// Visits about `more` configurations; fewer if they are large, or if the model is full.
    pub fn go_on(&mut self, model: &mut dyn Model, tables: &mut Tables, more: usize) -> Progress {
        let until = self.seen.len() + more;
        let mut room = more.saturating_mul(USUAL_LENGTH);
        while self.seen.len() < until && room > 0 && !model.is_full() {
            let Some(number) = self.frontier.take(&mut self.here) else {
                return Progress::Exhausted;
            };
            let row = Row::of(&self.here, self.processes);
            self.left_out |= row.moves(model, tables, self.own_first, &mut self.possible);
            let last = self.possible.len().saturating_sub(1);
            if self.frontier.is_deep() {
                // The last one is taken first: deliveries come before faults.
                self.possible.reverse();
            }
            let print = row.print(tables);
            let ample = row.ample(tables, &self.possible).filter(|_| !self.own_first);
            let is_ample = |one: &Move| {
                ample.is_none_or(|process| tables.outcome(one.outcome).process == process)
            };
            let all = || self.possible.iter().enumerate();
            let first = all().filter(|(_, one)| is_ample(one));
            let mut is_news = false;
            for (nth, one) in first.chain(all().filter(|(_, one)| !is_ample(one))) {
                // If the ample set leads only to known configurations, the other moves are explored too, so that a
                // cycle postpones none for ever.
                if is_news && !is_ample(one) {
                    break;
                }
                let print = match tables.is_symmetric() {
                    false => print.wrapping_add(one.weight),
                    true => row.after(one, tables, &mut self.next).least_print(tables),
                };
                if !self.seen.insert(print) {
                    continue;
                }
                is_news = true;
                let new = self.parents.len() as u32;
                self.parents.push(number);
                self.moves.push(if self.frontier.is_deep() { last - nth } else { nth } as u32);
                let length = self.frontier.add(new, |to| row.write(one, tables, to));
                room = room.saturating_sub(length);
                if tables.is_broken(one.memory) {
                    return Progress::Broken(new);
                }
            }
        }
        Progress::Going
    }

    /// The steps to the configuration with this number.
    pub fn way(&self, model: &mut dyn Model, tables: &mut Tables, to: u32) -> Vec<Step> {
        let before = |&at: &u32| (at > 0).then(|| self.parents[at as usize]);
        let mut moves: Vec<u32> = std::iter::successors(Some(to), before)
            .filter(|at| *at > 0)
            .map(|at| self.moves[at as usize])
            .collect();
        moves.reverse();
        self.follow(model, tables, &moves, self.own_first)
    }

    /// The steps that a sequence of moves stands for.
    pub fn follow(
        &self,
        model: &mut dyn Model,
        tables: &mut Tables,
        moves: &[u32],
        own_first: bool,
    ) -> Vec<Step> {
        let (mut here, mut possible) = (self.start.clone(), Vec::new());
        let step = |nth: &u32| {
            let row = Row::of(&here, self.processes);
            row.moves(model, tables, own_first, &mut possible);
            let one = &possible[*nth as usize];
            let (step, mut next) = (row.step(one, tables), Vec::new());
            row.write(one, tables, &mut next);
            here = next.split_off(1);
            step
        };
        moves.iter().map(step).collect()
    }
}

/// The parts of a row.
pub(crate) struct Row<'a> {
    pub states: &'a [Id],
    pub left: u32,
    pub memory: Id,
    pub messages: &'a [Id],
}

impl<'a> Row<'a> {
    pub fn of(row: &'a [u32], processes: usize) -> Self {
        let (states, rest) = row.split_at(processes);
        Self { states, left: rest[0], memory: rest[1], messages: &rest[2..] }
    }

    /// The fingerprint.
    pub fn print(&self, tables: &Tables) -> u64 {
        let [states, messages] = [self.states, self.messages].map(|ids| ids.iter().copied());
        tables.print(states, self.left, self.memory, messages)
    }

    /// True if a move is no fault.
    pub fn is_free(&self, one: &Move) -> bool {
        one.left == self.left && !one.drops
    }

    /// True if a process waits for a timer.
    pub fn has_timer(&self, model: &mut dyn Model, tables: &mut Tables) -> bool {
        self.states.iter().any(|state| {
            let mut own = tables.react(model, *state, None);
            own.any(|outcome| Budget::unpack(tables.outcome(outcome).cost).timeouts > 0)
        })
    }

    /// Lists the enabled moves. Returns true if any were left out because of `own_first`.
    pub fn moves(
        &self,
        model: &mut dyn Model,
        tables: &mut Tables,
        own_first: bool,
        possible: &mut Vec<Move>,
    ) -> bool {
        possible.clear();
        if own_first {
            for place in 0..self.messages.len() {
                let message = self.messages[place];
                if tables.receiver(message).1 && !tables.is_behind(message, self.messages) {
                    self.deliver(model, tables, place, possible);
                    if !possible.is_empty() {
                        return true;
                    }
                }
            }
        }
        for place in 0..self.messages.len() {
            // Equal messages have equal outcomes.
            if place == 0 || self.messages[place - 1] != self.messages[place] {
                self.deliver(model, tables, place, possible);
            }
        }
        (0..self.states.len()).for_each(|process| self.act(model, tables, process, possible));
        false
    }

    /// Adds the moves that a process makes without a message.
    pub fn act(
        &self,
        model: &mut dyn Model,
        tables: &mut Tables,
        process: usize,
        possible: &mut Vec<Move>,
    ) {
        for outcome in tables.react(model, self.states[process], None) {
            self.add(model, tables, (outcome, None, false), self.left, possible);
        }
    }

    /// Adds the moves by which a message arrives.
    pub fn deliver(
        &self,
        model: &mut dyn Model,
        tables: &mut Tables,
        place: usize,
        possible: &mut Vec<Move>,
    ) {
        let message = self.messages[place];
        let drops = tables.is_behind(message, self.messages);
        if drops && !tables.is_lossy() {
            return;
        }
        let first = possible.len();
        let outcomes = tables.react(model, self.states[tables.receiver(message).0], Some(message));
        let twice = Budget::unpack(self.left).pay(Budget { duplicates: 1, ..Budget::default() });
        for outcome in outcomes {
            self.add(model, tables, (outcome, Some(place), false), self.left, possible);
            if let Some(left) = twice {
                self.add(model, tables, (outcome, Some(place), true), left.pack(), possible);
            }
        }
        if drops {
            let dropped = self.messages.iter().filter(|other| tables.precedes(**other, message));
            let weight = dropped.map(|id| tables.message_weight(*id)).fold(0, u64::wrapping_add);
            for one in &mut possible[first..] {
                (one.drops, one.weight) = (true, one.weight.wrapping_sub(weight));
            }
        }
    }

    /// Adds a move if the budget allows it.
    #[inline]
    pub fn add(
        &self,
        model: &mut dyn Model,
        tables: &mut Tables,
        (outcome, place, is_copy): (Id, Option<usize>, bool),
        left: u32,
        possible: &mut Vec<Move>,
    ) {
        let known = tables.outcome(outcome);
        let (deed, mut weight) = (known.deed, known.weight);
        let left = match known.cost {
            0 => left,
            cost => match Budget::unpack(left).pay(Budget::unpack(cost)) {
                Some(left) if self.may_lie(tables, known) => left.pack(),
                _ => return,
            },
        };
        if left != self.left {
            let weigh = |left: u32| scatter(left.into());
            weight = weight.wrapping_add(weigh(left)).wrapping_sub(weigh(self.left));
        }
        if let (Some(place), false) = (place, is_copy) {
            weight = weight.wrapping_sub(tables.message_weight(self.messages[place]));
        }
        if tables.forgets() {
            let arrived = place.filter(|_| !is_copy);
            weight = weight.wrapping_sub(self.forgotten(tables, outcome, arrived));
        }
        let memory = tables.hear(model, self.memory, deed);
        weight = weight.wrapping_add(tables.recall(self.memory, memory));
        possible.push(Move { outcome, place, is_copy, drops: false, left, memory, weight });
    }

    /// True if an outcome is no lie, or no other process has lied.
    fn may_lie(&self, tables: &Tables, known: &Known) -> bool {
        let mut others = self.states.iter().enumerate();
        Budget::unpack(known.cost).lies == 0
            || !others.any(|(p, state)| p != known.process as usize && tables.is_liar(*state))
    }

    /// The weight of the messages that become dead by an outcome.
    fn forgotten(&self, tables: &Tables, outcome: Id, arrived: Option<usize>) -> u64 {
        let known = tables.outcome(outcome);
        let places = if known.forgets { 0..self.messages.len() } else { 0..0 };
        let old = places.filter(|place| Some(*place) != arrived).map(|place| self.messages[place]);
        let old = old.filter(|message| self.is_over(tables, known, *message));
        let new = tables.sent(outcome).iter().copied();
        let all = old.chain(new.filter(|message| self.is_futile(tables, known, *message)));
        all.map(|message| tables.message_weight(message)).fold(0, u64::wrapping_add)
    }

    /// True if a message in transit is dead after an outcome.
    #[inline]
    fn is_over(&self, tables: &Tables, known: &Known, message: Id) -> bool {
        known.forgets
            && tables.receiver(message).0 == known.process as usize
            && tables.is_dead(known.after, message)
    }

    /// True if a message is dead when it is sent.
    fn is_futile(&self, tables: &Tables, known: &Known, message: Id) -> bool {
        let (to, _) = tables.receiver(message);
        let is_moved = to == known.process as usize;
        tables.is_dead(if is_moved { known.after } else { self.states[to] }, message)
    }

    /// A move as a step of a counterexample.
    pub fn step(&self, one: &Move, tables: &Tables) -> Step {
        let message = one.place.map(|place| self.messages[place]);
        Step { message, is_copy: one.is_copy, deed: tables.outcome(one.outcome).deed }
    }

    /// The successor by a move.
    fn after<'b>(&self, one: &Move, tables: &Tables, to: &'b mut Vec<u32>) -> Row<'b> {
        to.clear();
        self.write(one, tables, to);
        Row::of(&to[1..], self.states.len())
    }

    /// Appends the successor by a move, after its length.
    pub fn write(&self, one: &Move, tables: &Tables, to: &mut Vec<u32>) {
        let start = to.len();
        to.push(0);
        to.extend_from_slice(self.states);
        let known = tables.outcome(one.outcome);
        let process = known.process as usize;
        to[start + 1 + process] = known.after;
        to.extend([one.left, one.memory]);
        let matters = |message: &Id| !self.is_futile(tables, known, *message);
        let mut sent = tables.sent(one.outcome).iter().copied().filter(matters).peekable();
        let overtaking = one.place.filter(|_| one.drops).map(|place| self.messages[place]);
        for (place, &message) in self.messages.iter().enumerate() {
            if one.place == Some(place) && !one.is_copy
                || self.is_over(tables, known, message)
                || overtaking.is_some_and(|later| tables.precedes(message, later))
            {
                continue;
            }
            while let Some(new) = sent.next_if(|new| *new < message) {
                to.push(new);
            }
            to.push(message);
        }
        to.extend(sent);
        to[start] = (to.len() - start - 1) as u32;
    }
}
