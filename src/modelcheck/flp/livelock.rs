//! An adversary that prevents a decision by letting timeouts expire at a fixed rhythm, or by
//! delaying each leader (Miller et al., *The Honey Badger of BFT Protocols*, CCS 2016).
//!
//! Unlike the adversary of the proof, it needs no bivalent configuration and does not look ahead.
//!
//! Ballots and terms grow in such a livelock, so no state repeats. Comparing only their order would
//! be unsound, because a lagging proposer gains on the others with each retry. The loop is
//! therefore replayed, and no message or timer may wait longer than one repetition.

use super::DecisionObserver;
use super::proof::pending_events;
use bivalent_engine::run::{Epoch, Protocol, ProtocolText};
use bivalent_engine::sim::{Action, Engine, MessageId, ProcessId};
use bivalent_protocols::{AnyProcess, AnyProtocol};
use bivalent_wire::RoleKind;
use std::collections::BTreeMap;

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
    pub delays_leaders: bool,
}

/// Returns the livelocks of several strategies, starting with those that have the fewest timeouts.
pub fn livelocks(
    protocol: AnyProtocol,
    start: &Engine<AnyProcess>,
) -> impl Iterator<Item = Livelock> {
    let n = start.configuration().process_count();
    let rhythms = [1, 2, n, 2 * n, 4 * n].into_iter().flat_map(|timeouts| {
        let rhythm = |(delays, overtakes)| Rhythm { delays, timeouts, overtakes };
        [(1, true), (2, false), (1, false)].map(rhythm)
    });
    let strategies = rhythms.map(Strategy::Rhythm).chain([Strategy::DelayLeaders]);
    strategies.filter_map(move |strategy| {
        let observer = DecisionObserver::new(&protocol, u32::MAX / 4);
        let (epochs, moves) = (BTreeMap::new(), Vec::new());
        Adversary { engine: start.clone(), observer, strategy, epochs, moves }.find_loop()
    })
}

#[derive(Clone, Copy)]
enum Strategy {
    Rhythm(Rhythm),
    /// A leader's message arrives once its receiver has moved on to a later epoch.
    DelayLeaders,
}

/// After every `delays` message delays, the `timeouts` oldest timers fire.
#[derive(Clone, Copy)]
struct Rhythm {
    delays: u32,
    timeouts: u32,
    /// True if the messages that the timeouts send arrive first, and so preempt those in transit.
    overtakes: bool,
}

struct Adversary {
    engine: Engine<AnyProcess>,
    observer: DecisionObserver<AnyProtocol>,
    strategy: Strategy,
    /// For each message in transit, the epoch that its sender was leading when it sent it.
    epochs: BTreeMap<MessageId, Option<Epoch>>,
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
        let delays_leaders = matches!(self.strategy, Strategy::DelayLeaders);
        is_repeated.then_some(Livelock { actions, prefix, period, delays_leaders })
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
            match self.strategy {
                Strategy::Rhythm(rhythm) => self.play_rhythm(rhythm)?,
                Strategy::DelayLeaders => self.delay_leaders()?,
            }
            (1..=MAX_PERIOD).contains(&(self.moves.len() - before)).then_some(())?;
        }
        Some(())
    }

    fn play_rhythm(&mut self, rhythm: Rhythm) -> Option<()> {
        for _ in 0..rhythm.delays {
            self.deliver_since(0)?;
        }
        let before_timeouts = self.observer.next_number;
        for _ in 0..rhythm.timeouts {
            self.take_oldest(|action, _| matches!(action, Action::Fire(_)))?;
        }
        if rhythm.overtakes {
            self.deliver_since(before_timeouts)?;
        }
        Some(())
    }

    /// Delivers the oldest message that is not delayed, or else fires the oldest timer.
    fn delay_leaders(&mut self) -> Option<()> {
        let all = self.engine.configuration();
        let standing =
            |p| self.observer.protocol.standing(&all.state_of(p).process, p, all.process_count());
        let (known, mut delayed) = (std::mem::take(&mut self.epochs), Vec::new());
        for (_, sent) in all.buffer.iter() {
            let led = known.get(&sent.id).copied().unwrap_or_else(|| {
                let sender = standing(sent.id.from);
                sender.epoch.filter(|_| sender.has_role(RoleKind::Leader))
            });
            self.epochs.insert(sent.id, led);
            let is_up = !all.state_of(sent.to).status.is_down();
            if is_up && standing(sent.to).epoch.is_some_and(|epoch| Some(epoch) <= led) {
                delayed.push(sent.id);
            }
        }
        if !self.take_oldest(
            |action, _| matches!(action, Action::Deliver(id) if !delayed.contains(id)),
        )? {
            self.take_oldest(|action, _| matches!(action, Action::Fire(_)))?;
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
