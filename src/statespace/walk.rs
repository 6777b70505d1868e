//! Exhaustive search of the state space, breadth first or depth first.

use crate::frontier::Frontier;
use crate::seen::Seen;
use crate::tables::{Id, Known, Model, Tables, scatter};
use crate::{Beginning, Budget};

/// The typical length of a state vector, in words.
const USUAL_LENGTH: usize = 50;

/// The status of an exhaustive search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// The frontier is not empty yet.
    Going,
    /// Every state within the fault budget was visited, and none violates a property.
    Exhausted,
    /// A property is violated in the visited state with this index.
    Broken(u32),
}

/// One step of a trace, as interned ids.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Step {
    /// The delivered message, if any.
    pub message: Option<Id>,
    /// True if the network duplicated the message, so that a copy stays in transit.
    pub is_copy: bool,
    /// The model's id of the transition.
    pub deed: Id,
}

/// A transition that is enabled in a global state.
pub(crate) struct Move {
    pub outcome: Id,
    /// The index of the delivered message among those in transit.
    pub place: Option<usize>,
    is_copy: bool,
    /// True if earlier messages of a FIFO link are dropped.
    pub drops: bool,
    left: u32,
    pub memory: Id,
    /// The amount that the move adds to the fingerprint.
    pub weight: u64,
}

/// An exhaustive search, with its visited set and frontier. It can be paused and resumed.
pub struct Walk {
    pub(crate) processes: usize,
    own_first: bool,
    pub(crate) start: Vec<u32>,
    seen: Seen,
    /// For each visited state, its predecessor and the index of the move from there.
    parents: Vec<u32>,
    moves: Vec<u32>,
    frontier: Frontier,
    /// Buffers for the state being expanded and for a successor.
    here: Vec<u32>,
    next: Vec<u32>,
    /// True if moves were omitted because of `own_first`.
    left_out: bool,
    possible: Vec<Move>,
}

impl Walk {
    /// Creates a breadth-first search from an initial state.
    ///
    /// With `own_first`, a process receives the messages it sent to itself before any other. This
    /// omits the runs in which those are delayed and lets the search go much deeper.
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

    /// Switches to depth-first search, which finds deep violations sooner but not by a shortest
    /// trace.
    pub fn depth_first(self) -> Self {
        Self { frontier: Frontier::new(&self.start, true), ..self }
    }

    /// The number of visited states.
    pub fn visited(&self) -> usize {
        self.seen.len()
    }

    /// The depth of the states being expanded.
    pub fn depth(&self) -> u32 {
        self.frontier.depth()
    }

    /// True if the search is incomplete because `own_first` has omitted runs.
    pub fn left_out(&self) -> bool {
        self.left_out
    }

    /// The memory used by the visited set, the frontier and the back pointers, in bytes.
    pub fn bytes(&self) -> usize {
        let rows = self.frontier.room() * size_of::<u32>();
        self.seen.bytes() + rows + (self.parents.capacity() + self.moves.capacity()) * 4
    }

    /// Visits about `more` further states; fewer if they are large or the model reaches its
    /// resource limit.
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
                // The last state pushed is expanded first, so reverse to try deliveries before
                // faults.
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
                // Cycle proviso: if the ample set leads only to visited states, explore the other
                // moves too, so that no cycle postpones them forever.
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

    /// Returns the trace to the visited state with index `to`.
    pub fn way(&self, model: &mut dyn Model, tables: &mut Tables, to: u32) -> Vec<Step> {
        let before = |&at: &u32| (at > 0).then(|| self.parents[at as usize]);
        let mut moves: Vec<u32> = std::iter::successors(Some(to), before)
            .filter(|at| *at > 0)
            .map(|at| self.moves[at as usize])
            .collect();
        moves.reverse();
        self.follow(model, tables, &moves, self.own_first)
    }

    /// Converts a sequence of move indices, starting at the initial state, into a trace.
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

/// A global state: a view of the parts of a state vector.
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

    pub fn print(&self, tables: &Tables) -> u64 {
        let [states, messages] = [self.states, self.messages].map(|ids| ids.iter().copied());
        tables.print(states, self.left, self.memory, messages)
    }

    /// True if a move involves no fault.
    pub fn is_free(&self, one: &Move) -> bool {
        one.left == self.left && !one.drops
    }

    /// True if some process has a pending timeout.
    pub fn has_timer(&self, model: &mut dyn Model, tables: &mut Tables) -> bool {
        self.states.iter().any(|state| {
            let mut own = tables.react(model, *state, None);
            own.any(|outcome| Budget::unpack(tables.outcome(outcome).cost).timeouts > 0)
        })
    }

    /// Lists the enabled moves. Returns true if any were omitted because of `own_first`.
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

    /// Adds the spontaneous moves of a process: those that consume no message.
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

    /// Adds the moves that deliver the message at this index.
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

    /// True if the outcome is not a Byzantine fault, or no other process is Byzantine.
    fn may_lie(&self, tables: &Tables, known: &Known) -> bool {
        let mut others = self.states.iter().enumerate();
        Budget::unpack(known.cost).lies == 0
            || !others.any(|(p, state)| p != known.process as usize && tables.is_liar(*state))
    }

    /// The sum of the hashes of the messages that an outcome makes dead.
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

    /// True if a message is already dead when it is sent.
    fn is_futile(&self, tables: &Tables, known: &Known, message: Id) -> bool {
        let (to, _) = tables.receiver(message);
        let is_moved = to == known.process as usize;
        tables.is_dead(if is_moved { known.after } else { self.states[to] }, message)
    }

    /// Converts a move into a step of a trace.
    pub fn step(&self, one: &Move, tables: &Tables) -> Step {
        let message = one.place.map(|place| self.messages[place]);
        Step { message, is_copy: one.is_copy, deed: tables.outcome(one.outcome).deed }
    }

    /// Returns the successor state, using `to` as its buffer.
    fn after<'b>(&self, one: &Move, tables: &Tables, to: &'b mut Vec<u32>) -> Row<'b> {
        to.clear();
        self.write(one, tables, to);
        Row::of(&to[1..], self.states.len())
    }

    /// Appends the successor state to `to`, prefixed by its length.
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
