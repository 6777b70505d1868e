//! An adversary that prevents a decision by letting timeouts expire at a fixed rhythm.
//!
//! Unlike the adversary of the proof, it needs no bivalent configuration and does not look ahead.

use super::DecisionObserver;
use super::proof::pending_events;
use bivalent_engine::run::ProtocolText;
use bivalent_engine::sim::{Action, Engine, ProcessId};
use bivalent_protocols::{AnyProcess, AnyProtocol};

/// The number of times that a loop must repeat.
pub const LOOP_REPETITIONS: usize = 100;

/// The maximum number of moves of a loop.
const MAX_PERIOD: usize = 500;

/// The number of moves in which a loop is sought.
const SAMPLE_MOVES: usize = 4 * MAX_PERIOD;

/// A prefix and [`LOOP_REPETITIONS`] repetitions of a loop, without a decision. No message or timer
/// waits longer than one repetition.
pub struct Livelock {
    pub actions: Vec<Action>,
    pub prefix: usize,
    pub period: usize,
}

/// Returns the livelocks of several rhythms, starting with those that have the fewest timeouts.
pub fn livelocks(
    protocol: AnyProtocol,
    start: &Engine<AnyProcess>,
) -> impl Iterator<Item = Livelock> {
    let n = start.configuration().process_count();
    let rhythms = [1, 2, n, 2 * n, 4 * n].into_iter().flat_map(|timeouts| {
        [(1, true), (2, false), (1, false)].map(|(delays, overtakes)| Rhythm {
            delays,
            timeouts,
            overtakes,
        })
    });
    rhythms.filter_map(move |rhythm| {
        let observer = DecisionObserver::new(&protocol, u32::MAX / 4);
        Adversary { engine: start.clone(), observer, rhythm, moves: Vec::new() }.find_loop()
    })
}

/// After every `delays` message delays, the `timeouts` oldest timers fire.
struct Rhythm {
    delays: u32,
    timeouts: u32,
    /// True if the messages that the timeouts send arrive first, and so preempt those in transit.
    overtakes: bool,
}

struct Adversary {
    engine: Engine<AnyProcess>,
    observer: DecisionObserver<AnyProtocol>,
    rhythm: Rhythm,
    moves: Vec<Move>,
}

struct Move {
    action: Action,
    /// The sender, the receiver and the kind of the message. Round numbers are left out.
    shape: (ProcessId, ProcessId, Option<usize>),
    /// The numbers of the oldest pending event and of the next effect, before the move.
    oldest: u32,
    next: u32,
}

impl Adversary {
    fn find_loop(mut self) -> Option<Livelock> {
        self.play_until(SAMPLE_MOVES)?;
        let mut loops = (1..=MAX_PERIOD).map(|period| (self.loop_start(period), period));
        let (prefix, period) = loops.find(|(prefix, _)| *prefix <= MAX_PERIOD)?;
        let end = prefix + period * LOOP_REPETITIONS;
        self.play_until(end)?;
        let is_repeated = self.loop_start(period) == prefix;
        let actions = self.moves.into_iter().take(end).map(|it| it.action).collect();
        is_repeated.then_some(Livelock { actions, prefix, period })
    }

    /// Returns the first move from which the moves repeat fairly with this period.
    fn loop_start(&self, period: usize) -> usize {
        let mut pairs = self.moves.iter().zip(&self.moves[period..]);
        let last_break =
            pairs.rposition(|(one, later)| one.shape != later.shape || later.oldest < one.next);
        last_break.map_or(0, |index| index + 1)
    }

    /// Returns `None` if the run decides, ends or needs a random choice.
    fn play_until(&mut self, moves: usize) -> Option<()> {
        while self.moves.len() < moves {
            let before = self.moves.len();
            for _ in 0..self.rhythm.delays {
                self.deliver_since(0)?;
            }
            let before_timeouts = self.observer.next_number;
            for _ in 0..self.rhythm.timeouts {
                self.take_oldest(|action, _| matches!(action, Action::Fire(_)))?;
            }
            if self.rhythm.overtakes {
                self.deliver_since(before_timeouts)?;
            }
            (1..=MAX_PERIOD).contains(&(self.moves.len() - before)).then_some(())?;
        }
        Some(())
    }

    /// Delivers the messages that were sent from effect number `first` until now.
    fn deliver_since(&mut self, first: u32) -> Option<()> {
        let sent = first..self.observer.next_number;
        let is_wanted =
            |action: &Action, since| matches!(action, Action::Deliver(_)) && sent.contains(&since);
        while self.take_oldest(is_wanted)? {}
        Some(())
    }

    /// Takes the oldest wanted event. Returns false if there is none.
    fn take_oldest(&mut self, is_wanted: impl Fn(&Action, u32) -> bool) -> Option<bool> {
        let all = self.engine.configuration();
        let mut pending = pending_events(&self.engine);
        pending.retain(|it| {
            matches!(it.action, Action::Deliver(_)) || !all.state_of(it.at).status.is_down()
        });
        if pending.iter().any(|it| matches!(it.action, Action::Choose(..))) {
            return None;
        }
        let oldest = pending.iter().map(|it| it.since).min()?;
        let events = pending
            .into_iter()
            .filter_map(|it| Some((it.action.clone().try_map_input(|_| Err(())).ok()?, it)));
        let wanted = events.filter(|(action, it)| is_wanted(action, it.since));
        let Some((action, event)) = wanted.min_by_key(|(_, it)| it.since) else {
            return Some(false);
        };
        self.engine.check_action(&event.action).ok()?;
        let message = action.affected_message().and_then(|id| all.buffer.get(all.buffer.find(id)?));
        let shape =
            (event.from, event.at, message.map(|it| self.observer.protocol.kind_of(&it.message)));
        self.moves.push(Move { action, shape, oldest, next: self.observer.next_number });
        self.engine.intervene(event.action, &mut self.observer);
        (self.observer.decided.is_none() && self.engine.memory_overrun().is_none()).then_some(true)
    }
}
