//! Finds times for the moves of a trace with timers on time.
//!
//! A zone stands for many times at once, but the simulator needs one duration for each wait. The
//! trace bounds the difference between the times of any two of its moves that share a timer, and
//! the least solution of these constraints is a longest path.

use super::state::{Move, MoveKind};
use super::system::System;
use super::zone::Key;
use bivalent_engine::run::Protocol;
use bivalent_engine::sim::Time;

/// The least distances between a message and a deadline that it precedes, in microseconds. Whole
/// milliseconds read better, but a trace may leave no room for them.
const MARGINS: [i64; 2] = [1000, 1];

/// A timer that was set at an instant, with its least and its longest duration in microseconds.
struct PendingTimer {
    key: Key,
    set_at: usize,
    durations: [i64; 2],
}

/// The requirement that the instant `later` comes at least `distance` after `earlier`, which may be
/// negative. An instant is the time between two moves that wait.
struct Constraint {
    earlier: usize,
    later: usize,
    distance: i64,
    is_strict: bool,
}

/// Returns the time that passes before each move, except before a timer, which the simulator waits
/// for by itself. Returns `None` if no times fit the trace.
pub fn waits_before<P: Protocol>(system: &mut System<P>, moves: &[Move]) -> Option<Vec<Time>> {
    let needs_time = |one: &Move| one.waits && !matches!(one.kind, MoveKind::Fire(_));
    if !moves.iter().any(needs_time) {
        return Some(vec![Time(0); moves.len()]);
    }

    let constraints = constraints_of(system, moves)?;
    let instants = 1 + moves.iter().filter(|one| one.waits).count();
    let times =
        MARGINS.into_iter().find_map(|margin| earliest_times(&constraints, instants, margin))?;

    let mut now = 0;
    let wait = |one: &Move| {
        now += usize::from(one.waits);
        Time(if needs_time(one) { times[now].abs_diff(times[now - 1]) } else { 0 })
    };
    Some(moves.iter().map(wait).collect())
}

fn constraints_of<P: Protocol>(system: &mut System<P>, moves: &[Move]) -> Option<Vec<Constraint>> {
    let timer = |(key, earliest, latest): (Key, u64, u64), set_at| PendingTimer {
        key,
        set_at,
        durations: [earliest, latest].map(u64::cast_signed),
    };
    let mut state = system.start.clone();
    let mut pending: Vec<_> =
        state.deadlines.deadlines().iter().map(|it| timer(it.range(), 0)).collect();
    let (mut all, mut now) = (Vec::new(), 0);
    for &one in moves {
        if one.waits {
            all.push(Constraint { earlier: now, later: now + 1, distance: 0, is_strict: false });
            now += 1;
        }

        // Time passes no deadline of a running process, and a timer that is due precedes a message.
        let is_message = matches!(one.kind, MoveKind::Deliver { .. } | MoveKind::Invent(_));
        let up = system.timed_processes(&state);
        for &PendingTimer { key: (p, id), set_at, durations: [least, most] } in &pending {
            if up.contains(p) && (one.waits || is_message) {
                let is_strict = is_message;
                all.push(Constraint { earlier: now, later: set_at, distance: -most, is_strict });
            }
            if (one.process, one.kind) == (p, MoveKind::Fire(id)) {
                all.push(Constraint {
                    earlier: set_at,
                    later: now,
                    distance: least,
                    is_strict: false,
                });
            }
        }

        let next = system.apply(&state, one)?;
        for &(id, earliest, latest) in &system.cache.step(next.performed).timers_set {
            pending.retain(|it| it.key != (one.process, id));
            pending.push(timer(((one.process, id), earliest, latest), now));
        }
        state = next.state;
        pending.retain(|it| state.deadlines.get(it.key).is_some());
    }
    Some(all)
}

/// Returns the earliest time of each instant, by the algorithm of Bellman and Ford.
fn earliest_times(constraints: &[Constraint], instants: usize, margin: i64) -> Option<Vec<i64>> {
    let mut times = vec![0; instants];
    for _ in 0..=instants {
        let mut has_changed = false;
        for &Constraint { earlier, later, distance, is_strict } in constraints {
            let least = times[earlier] + distance + if is_strict { margin } else { 0 };
            has_changed |= least > times[later];
            times[later] = times[later].max(least);
        }
        if !has_changed {
            return Some(times);
        }
    }
    None
}
