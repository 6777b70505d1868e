//! Scripted Byzantine behaviours of PBFT replicas and clients.
//!
//! A Byzantine process runs the correct protocol internally, but its outgoing messages are dropped,
//! changed or duplicated. A Byzantine primary may also choose its proposals maliciously. It signs
//! only with its own key, so it cannot impersonate others.

use super::digest::Digest;
use super::memory::State;
use super::messages::{Checkpoint, Message, Outcome, Phase, Prepared, Reply, Timer, Vote};
use super::process::Node;
use super::replica::Step;
use super::rules::Rules;
use bivalent_engine::sim::{Context, Effects, ProcessId, ProcessSet, Signed, Time};
use std::sync::Arc;

/// A Byzantine behaviour.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Conduct {
    /// Follows the protocol, while the user edits its messages.
    Hand,
    Silent,
    /// A primary proposes different requests to two halves of the backups. A client signs two
    /// requests with the same timestamp.
    Equivocate,
    /// A primary ignores the first client.
    Starve,
    /// A primary is just fast enough not to be replaced.
    Slow,
    /// Votes for fabricated digests.
    Digest,
    /// Hides its prepared requests in a view change. With MACs, it also makes false claims.
    Lie,
    /// Sends checkpoints of states that never existed.
    Checkpoint,
    /// Sends wrong results to clients.
    Reply,
    /// Keeps resending old messages.
    Replay,
    /// The primary equivocates, and its accomplices vote with each half.
    Collude,
    /// A client sends authenticators that are valid only for the primary.
    Unreadable,
    /// Sends nothing to one replica or to any client.
    Exclude,
}

/// The names of the behaviours in links, in the order of the variants of [`Conduct`].
pub const NAMES: &[&str] = &[
    "hand",
    "silent",
    "equivocate",
    "starve",
    "slow",
    "digest",
    "lie",
    "checkpoint",
    "reply",
    "replay",
    "collude",
    "unreadable",
    "exclude",
];

const ALL: [Conduct; 13] = [
    Conduct::Hand,
    Conduct::Silent,
    Conduct::Equivocate,
    Conduct::Starve,
    Conduct::Slow,
    Conduct::Digest,
    Conduct::Lie,
    Conduct::Checkpoint,
    Conduct::Reply,
    Conduct::Replay,
    Conduct::Collude,
    Conduct::Unreadable,
    Conduct::Exclude,
];

/// The maximum number of messages stored for replay.
const ATTIC: usize = 24;

impl Conduct {
    /// Returns the behaviour at this index of [`NAMES`].
    pub fn at(place: u8) -> Option<Self> {
        ALL.get(usize::from(place)).copied()
    }

    /// True if a client can have this behaviour.
    pub fn suits_a_client(self) -> bool {
        matches!(self, Conduct::Hand | Conduct::Silent | Conduct::Equivocate | Conduct::Unreadable)
    }
}

/// A replica's Byzantine behaviour, and the state that it needs.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Treachery {
    /// The current behaviour, or `None` if the replica follows the protocol.
    pub conduct: Option<Conduct>,
    pub accomplices: ProcessSet,
    /// True while a slow primary's delay timer is running.
    dawdles: bool,
    /// The sent messages available for replay. `replayed` selects the next one.
    attic: Vec<Message>,
    replayed: usize,
    plots: Vec<Signed<Vote>>,
}

impl Treachery {
    /// True if the replica has this behaviour.
    pub fn does(&self, conduct: Conduct) -> bool {
        self.conduct == Some(conduct)
    }

    /// True if the replica proposes different requests to different halves.
    pub fn equivocates(&self) -> bool {
        self.does(Conduct::Equivocate) || self.does(Conduct::Collude)
    }

    /// Applies the behaviour to the messages sent from effect index `first` onwards.
    pub(super) fn distort(
        &mut self,
        rules: &Rules,
        cx: Context,
        fx: &mut Effects<Node>,
        first: usize,
    ) {
        match self.conduct {
            Some(Conduct::Silent) => fx.censor(first, |_, _| None),
            Some(Conduct::Digest) => fx.censor(first, |_, message| Some(wrong_digest(cx, message))),
            Some(Conduct::Lie) => fx.censor(first, |_, message| Some(lie(rules, cx, message))),
            Some(Conduct::Checkpoint) => {
                fx.censor(first, |_, message| Some(wrong_checkpoint(cx, message)));
            }
            Some(Conduct::Reply) => fx.censor(first, |_, message| Some(wrong_reply(cx, message))),
            Some(Conduct::Replay) => self.replay(rules, cx, fx, first),
            Some(Conduct::Exclude) => {
                let left_out = rules.others(cx.me).last();
                fx.censor(first, |to, message| {
                    (rules.is_replica(to) && Some(to) != left_out).then_some(message)
                });
            }
            _ => {}
        }
    }

    /// Stores the outgoing messages, and also resends an old one.
    fn replay(&mut self, rules: &Rules, cx: Context, fx: &mut Effects<Node>, first: usize) {
        fx.censor(first, |_, message| {
            let is_worth_it = matches!(
                message,
                Message::PrePrepare(..) | Message::Vote(_) | Message::Checkpoint(_)
            );
            if is_worth_it && !self.attic.contains(&message) {
                if self.attic.len() == ATTIC {
                    self.attic.remove(0);
                }
                self.attic.push(message.clone());
            }
            Some(message)
        });
        if !self.attic.is_empty() {
            let old = self.attic[self.replayed % self.attic.len()].clone();
            self.replayed = (self.replayed + 1) % ATTIC;
            fx.forge_all(rules.others(cx.me), &old);
        }
    }
}

fn wrong_digest(cx: Context, message: Message) -> Message {
    let spoil = |vote: Signed<Vote>| {
        let digest = Digest::made_up(cx.me, vote.place);
        cx.sign(Vote { digest, ..*vote })
    };
    match message {
        Message::PrePrepare(vote, body) => Message::PrePrepare(spoil(vote), body),
        Message::Vote(vote) => Message::Vote(spoil(vote)),
        other => other,
    }
}

/// Falsifies a VIEW-CHANGE. Signed certificates can only be omitted. With MACs, it also claims that
/// the null request prepared in the latest view at the next K sequence numbers.
fn lie(rules: &Rules, cx: Context, message: Message) -> Message {
    let Message::ViewChange(change) = message else { return message };
    let mut lie = (**change).clone();
    lie.prepared.clear();
    if rules.macs {
        let view = lie.view.saturating_sub(1);
        let digest = Digest::NULL;
        let made_up = |place| Arc::new(Prepared { view, place, digest, proof: None });
        let places = lie.stable + 1..=lie.stable.saturating_add(rules.interval);
        lie.prepared = places.map(made_up).collect();
        lie.proposed = lie.prepared.clone();
    }
    Message::ViewChange(Arc::new(cx.sign(lie)))
}

fn wrong_checkpoint(cx: Context, message: Message) -> Message {
    match message {
        Message::Checkpoint(vote) => {
            let digest = Digest::made_up(cx.me, vote.place);
            Message::Checkpoint(cx.sign(Checkpoint { digest, ..*vote }))
        }
        Message::State(place, state) => Message::State(place, corrupt(&state, 0, 666)),
        other => other,
    }
}

pub(super) fn corrupt(state: &State, key: usize, value: u32) -> Arc<State> {
    let mut corrupt = state.clone();
    corrupt.store.0[key] = value;
    Arc::new(corrupt)
}

fn wrong_reply(cx: Context, message: Message) -> Message {
    let Message::Reply(reply) = message else { return message };
    let outcome = match reply.outcome {
        Outcome::Full(result) => Outcome::Full(result.wrapping_add(1)),
        Outcome::Digest(_) => Outcome::Digest(Digest::made_up(cx.me, reply.timestamp)),
    };
    Message::Reply(cx.sign(Reply { outcome, ..*reply }))
}

impl Step<'_> {
    /// Sets the replica's Byzantine behaviour. `None` makes it follow the protocol again.
    pub fn turn(&mut self, conduct: Option<Conduct>, accomplices: ProcessSet) {
        *self.treachery = Treachery { conduct, accomplices, ..Treachery::default() };
        self.fx.cancel_timer(Timer::Dawdle);
        self.propose_waiting();
    }

    /// At a slow primary: delays the next proposal until it is barely in time.
    pub fn dawdle(&mut self) {
        if !self.treachery.dawdles {
            self.treachery.dawdles = true;
            let wait = Time::millis(u64::from(self.rules.timeout) * 6 / 10);
            self.fx.set_timer(Timer::Dawdle, wait, wait);
        }
    }

    /// At a slow primary: proposes one request after the delay.
    pub fn propose_at_last(&mut self) {
        self.treachery.dawdles = false;
        if !self.memory.active || !self.is_primary() {
            return;
        }
        if let Some(digest) = self.next_to_propose() {
            self.propose(digest);
        }
        if self.next_to_propose().is_some() {
            self.dawdle();
        }
    }

    /// Splits the other replicas, except accomplices, into two halves.
    fn halves(&self) -> (Vec<ProcessId>, Vec<ProcessId>) {
        let accomplices = self.treachery.accomplices;
        let victims = self.rules.others(self.cx.me).filter(|p| !accomplices.contains(*p));
        let mut first: Vec<ProcessId> = victims.collect();
        let second = first.split_off(first.len().div_ceil(2));
        (first, second)
    }

    /// At an equivocating primary: proposes a different request to each half, and sends each a
    /// COMMIT at once. Without a second request, the second half gets nothing.
    pub fn equivocate(&mut self, vote: Signed<Vote>) {
        let bodies = self.memory.bodies.keys();
        let other = bodies.copied().find(|digest| *digest != vote.digest);
        let other = other.map(|digest| self.cx.sign(Vote { digest, ..*vote }));
        let mut both: Vec<Signed<Vote>> = [vote].into_iter().chain(other).collect();
        both.sort_by_key(|vote| vote.digest);
        let (first, second) = self.halves();
        for (proposal, half) in both.into_iter().zip([first, second]) {
            let body = self.memory.bodies.get(&proposal.digest).cloned();
            let message = Message::PrePrepare(proposal, body);
            self.fx.forge_all(half.iter().copied(), &message);
            self.fx.forge_all(self.treachery.accomplices.iter(), &message);
            let commit = self.cx.sign(Vote { phase: Phase::Commit, ..*proposal });
            self.fx.forge_all(half, &Message::Vote(commit));
        }
    }

    /// At an accomplice of an equivocating primary: sends each half votes for the proposal that it
    /// received, instead of handling the PRE-PREPARE. Returns false if this replica is no
    /// accomplice of the signer.
    pub fn conspire(&mut self, vote: Signed<Vote>) -> bool {
        let accomplices = self.treachery.accomplices;
        if !self.treachery.does(Conduct::Collude) || !accomplices.contains(vote.by()) {
            return false;
        }
        let plots = &mut self.treachery.plots;
        plots.retain(|plot| plot.view == vote.view && plot.place == vote.place && *plot != vote);
        plots.push(vote);
        if plots.len() < 2 {
            return true;
        }
        let mut both = std::mem::take(plots);
        both.sort_by_key(|vote| vote.digest);
        let (first, second) = self.halves();
        for (proposal, half) in both.into_iter().zip([first, second]) {
            for phase in [Phase::Prepare, Phase::Commit] {
                let vote = self.cx.sign(Vote { phase, ..*proposal });
                self.fx.forge_all(half.iter().copied(), &Message::Vote(vote));
            }
        }
        true
    }
}
