//! Liveness: finds deadlocks and livelocks among the runs in which every message arrives.

use crate::tables::{Model, Tables};
use crate::walk::{Move, Row, Step, Walk};
use crate::wander::Dice;
use std::collections::BTreeMap;

/// The number of random runs tried before the exhaustive search, since most deadlocks are easy to
/// find.
const PLAYED: u64 = 200;

/// The maximum length of such a run, in steps.
const LONGEST: usize = 1000;

/// The result of a search for deadlocks and livelocks. The awaited event is encoded as a violation,
/// so that runs stop at it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum End {
    /// The awaited event happens in every run.
    Always,
    /// A deadlock: after these steps no transition is enabled.
    Stuck(Vec<Step>),
    /// A livelock: a trace, and the length of the cycle at its end. Every message in transit is
    /// delivered within the cycle, so the cycle is fair and can repeat forever.
    Circle(Vec<Step>, usize),
    /// Inconclusive: there are too many states, processes set timers, or all cycles are unfair.
    Unknown,
}

impl Walk {
    /// Searches for a deadlock or livelock from the initial state. Gives up after `max_states`
    /// states.
    pub fn ends(&self, model: &mut dyn Model, tables: &mut Tables, most: usize) -> End {
        let end = (0..PLAYED).find_map(|seed| self.play(model, tables, seed));
        end.unwrap_or_else(|| self.visit(model, tables, most))
    }

    /// Simulates one random run and returns the deadlock or livelock that it ends in, if any.
    fn play(&self, model: &mut dyn Model, tables: &mut Tables, seed: u64) -> Option<End> {
        let (mut dice, mut here) = (Dice::new(seed), self.start.clone());
        let (mut possible, mut way) = (Vec::new(), Vec::new());
        let mut been = BTreeMap::new();
        while way.len() < LONGEST {
            let row = Row::of(&here, self.processes);
            row.moves(model, tables, false, &mut possible);
            if let Some(since) = been.insert(row.print(tables), way.len())
                && row.has_all_arrived(tables, &possible, &way[since..])
            {
                let length = way.len() - since;
                return Some(End::Circle(way, length));
            }
            // A fault may happen, but progress must not depend on it.
            if !possible.iter().any(|one| row.is_free(one)) {
                return (!row.has_timer(model, tables)).then_some(End::Stuck(way));
            }
            let one = &possible[dice.below(possible.len())];
            if tables.is_broken(one.memory) {
                return None;
            }
            way.push(row.step(one, tables));
            let mut next = Vec::new();
            row.write(one, tables, &mut next);
            here = next.split_off(1);
        }
        None
    }

    /// Explores all states breadth first.
    fn visit(&self, model: &mut dyn Model, tables: &mut Tables, most: usize) -> End {
        let first = Row::of(&self.start, self.processes).print(tables);
        let mut known = BTreeMap::from([(first, 0)]);
        // Per state: its vector with its predecessor and the move from there, its successors, and
        // its in-degree.
        let mut rows = vec![(self.start.clone(), 0, 0u32)];
        let (mut next, mut before, mut possible) = (Vec::new(), vec![0u32], Vec::new());
        while next.len() < rows.len() {
            let from = next.len();
            let here = rows[from].0.clone();
            let row = Row::of(&here, self.processes);
            if rows.len() > most || row.has_timer(model, tables) {
                return End::Unknown;
            }
            row.moves(model, tables, false, &mut possible);
            if !possible.iter().any(|one| row.is_free(one)) {
                let before = |&at: &usize| (at > 0).then(|| rows[at].1);
                let way = std::iter::successors(Some(from), before).filter(|at| *at > 0);
                let mut moves: Vec<u32> = way.map(|at| rows[at].2).collect();
                moves.reverse();
                return End::Stuck(self.follow(model, tables, &moves, false));
            }
            let (print, mut after) = (row.print(tables), Vec::new());
            for (nth, one) in possible.iter().enumerate() {
                if tables.is_broken(one.memory) {
                    continue;
                }
                let to = *known.entry(print.wrapping_add(one.weight)).or_insert_with(|| {
                    let mut new = Vec::new();
                    row.write(one, tables, &mut new);
                    rows.push((new.split_off(1), from, nth as u32));
                    before.push(0);
                    rows.len() - 1
                });
                before[to] += 1;
                after.push(to);
            }
            next.push(after);
        }
        if has_circle(&next, before) { End::Unknown } else { End::Always }
    }
}

impl Row<'_> {
    /// True if the cycle is fair: all its steps are deliveries, and every message that is
    /// deliverable here is among them.
    fn has_all_arrived(&self, tables: &Tables, possible: &[Move], way: &[Step]) -> bool {
        let free = possible.iter().filter(|one| self.is_free(one));
        let mut awaited = free.map(|one| self.step(one, tables).message);
        way.iter().all(|step| step.message.is_some())
            && awaited.all(|message| way.iter().any(|step| step.message == message))
    }
}

/// True if the graph has a cycle: some nodes are left after a topological sort.
fn has_circle(next: &[Vec<usize>], mut before: Vec<u32>) -> bool {
    let mut free: Vec<usize> = (0..next.len()).filter(|place| before[*place] == 0).collect();
    let mut taken = 0;
    while let Some(place) = free.pop() {
        taken += 1;
        for &to in &next[place] {
            before[to] -= 1;
            if before[to] == 0 {
                free.push(to);
            }
        }
    }
    taken < next.len()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Budget, Id, Outcome};

    /// A process that receives a message from itself and resends it forever (`true`) or never
    /// (`false`).
    struct Again(bool);

    impl Model for Again {
        fn react(&mut self, _: &mut Tables, _: Id, message: Option<Id>) -> Vec<Outcome> {
            let sent = if self.0 { vec![0] } else { Vec::new() };
            let outcome = Outcome { after: 0, sent, cost: Budget::NONE, deed: 0 };
            message.map(|_| outcome).into_iter().collect()
        }

        fn heard(&self, _: Id) -> u64 {
            0
        }

        fn hear(&mut self, _: &mut Tables, memory: Id, _: Id) -> Id {
            memory
        }
    }

    #[test]
    fn a_run_that_can_go_round_in_a_circle_does_not_always_end() {
        for is_circle in [true, false] {
            let mut tables = Tables::default();
            let state = tables.add_state(1, 0, false);
            let message = tables.add_message(2, (0, 0), 0);
            let memory = tables.add_memory(3, false);
            let beginning = (vec![state], memory, vec![message]);
            let walk = Walk::new(&tables, beginning, Budget::NONE, false);
            let end = walk.ends(&mut Again(is_circle), &mut tables, 100);
            let step = Step { message: Some(message), is_copy: false, deed: 0 };
            let expected =
                if is_circle { End::Circle(vec![step], 1) } else { End::Stuck(vec![step]) };
            assert_eq!(end, expected);
        }
    }
}
