//! Scripted Byzantine behaviours of PBFT replicas and clients.
//!
//! A Byzantine process runs the correct protocol internally, but its outgoing messages are dropped,
//! changed or duplicated. A Byzantine primary may also choose its proposals maliciously. It signs
//! only with its own key, so it cannot impersonate others.

use super::config::Config;
use super::digest::Digest;
use super::messages::{Checkpoint, Message, Phase, PreparedClaim, Reply, ReplyResult, Timer, Vote};
use super::process::PbftProcess;
use super::replica::ReplicaStep;
use super::state::ServiceState;
use bivalent_engine::run::EnumOption;
use bivalent_engine::sim::{Context, Effects, ProcessId, ProcessSet, Signed, Time};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use std::sync::Arc;

/// A scripted way in which a Byzantine PBFT replica or client deviates from the protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Behaviour {
    /// The process follows the protocol, but the user may edit its messages by hand.
    Manual,
    Silent,
    /// A primary proposes different requests to two halves of the backups. A client signs two
    /// requests with the same timestamp.
    Equivocate,
    /// A primary ignores the first client.
    Starve,
    /// A primary delays each proposal to just below the timeout, so that it is not replaced.
    Slow,
    /// Votes for fabricated digests.
    WrongDigest,
    /// Hides its prepared requests in a view change. With MACs, it also makes false claims.
    FalseViewChange,
    /// Sends checkpoints of states that never existed.
    WrongCheckpoint,
    /// Sends wrong results to clients.
    WrongReply,
    /// Keeps resending old messages.
    Replay,
    /// The primary sends different proposals to two halves of the backups, and its accomplices vote
    /// for whichever one each half received.
    Collude,
    /// A client sends authenticators that are valid only for the primary.
    InvalidMacs,
    /// The replica sends nothing to clients, and nothing to one of the other replicas.
    Exclude,
}

/// The behaviours in the order of their variants, with their names in scenario URLs and titles.
pub(super) const BEHAVIOURS: [EnumOption<Behaviour>; 13] = [
    (Behaviour::Manual, "hand", phrase!("forged by hand", "由你手动篡改")),
    (Behaviour::Silent, "silent", phrase!("silent", "沉默")),
    (Behaviour::Equivocate, "equivocate", phrase!("equivocates", "发送相互矛盾的消息")),
    (Behaviour::Starve, "starve", phrase!("starves the first client", "使第一个客户端陷入饥饿")),
    (Behaviour::Slow, "slow", phrase!("stays just below the timeout", "刚好不超时")),
    (Behaviour::WrongDigest, "digest", phrase!("wrong digests", "错误的摘要")),
    (Behaviour::FalseViewChange, "lie", phrase!("forges view changes", "伪造视图切换消息")),
    (Behaviour::WrongCheckpoint, "checkpoint", phrase!("corrupt checkpoints", "损坏的检查点")),
    (Behaviour::WrongReply, "reply", phrase!("wrong replies", "错误的应答")),
    (Behaviour::Replay, "replay", phrase!("replays old messages", "重放旧消息")),
    (Behaviour::Collude, "collude", phrase!("colludes", "合谋")),
    (
        Behaviour::InvalidMacs,
        "unreadable",
        phrase!("MACs that backups cannot check", "备份节点无法验证的 MAC"),
    ),
    (
        Behaviour::Exclude,
        "exclude",
        phrase!("ignores a replica and all clients", "无视一个副本和所有客户端"),
    ),
];

/// The names of the behaviours, in the same order.
pub const BEHAVIOUR_NAMES: &[&str] = &{
    let mut names = [""; BEHAVIOURS.len()];
    let mut index = 0;
    while index < names.len() {
        names[index] = BEHAVIOURS[index].1;
        index += 1;
    }
    names
};

/// A one-line explanation of each behaviour, the most instructive first.
pub const EXPLANATIONS: &[(&str, Phrase)] = &[
    (
        "equivocate",
        phrase!(
            "As primary or client, tells replicas different things.",
            "作为主节点或客户端，向不同的副本发送不同的内容。"
        ),
    ),
    ("silent", phrase!("Sends nothing, so it looks crashed.", "不发送任何消息，看起来像崩溃了。")),
    (
        "reply",
        phrase!(
            "Follows the protocol, but lies to the client.",
            "遵守协议，但向客户端返回错误的结果。"
        ),
    ),
    ("hand", phrase!("You edit each message that it sends.", "它发出的每条消息都可以由你修改。")),
    (
        "collude",
        phrase!(
            "As primary, equivocates. Accomplices back both sides.",
            "作为主节点提出矛盾的提议，合谋节点两边都支持。"
        ),
    ),
    (
        "starve",
        phrase!(
            "As primary, never orders that client's requests.",
            "作为主节点，从不为该客户端的请求排序。"
        ),
    ),
    (
        "slow",
        phrase!("As primary, stalls without being replaced.", "作为主节点一再拖延，却不会被替换。"),
    ),
    ("digest", phrase!("Votes for requests that do not exist.", "为不存在的请求投票。")),
    (
        "lie",
        phrase!("Hides what it prepared when the view changes.", "视图切换时隐瞒已准备的请求。"),
    ),
    ("checkpoint", phrase!("Vouches for states that never existed.", "为从未出现过的状态作证。")),
    ("replay", phrase!("Keeps sending its earlier messages again.", "不断重发自己以前的消息。")),
    ("exclude", phrase!("Talks only to the remaining replicas.", "只与其余副本通信。")),
    (
        "unreadable",
        phrase!("Only the primary can verify its requests.", "只有主节点能验证它的请求。"),
    ),
];

/// The maximum number of messages stored for replay.
const REPLAY_BUFFER_SIZE: usize = 24;

impl Behaviour {
    /// Returns the behaviour at this index of [`BEHAVIOUR_NAMES`].
    pub fn from_index(index: u8) -> Option<Self> {
        BEHAVIOURS.get(usize::from(index)).map(|(behaviour, ..)| *behaviour)
    }

    /// True if a client can have this behaviour.
    pub fn applies_to_clients(self) -> bool {
        matches!(self, Self::Manual | Self::Silent | Self::Equivocate | Self::InvalidMacs)
    }
}

/// A replica's Byzantine behaviour, and the state that it needs.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Misbehaviour {
    /// The current behaviour, or `None` if the replica follows the protocol.
    pub behaviour: Option<Behaviour>,
    pub accomplices: ProcessSet,
    /// True while a slow primary's delay timer is running.
    is_delaying: bool,
    /// The sent messages available for replay. `replayed` selects the next one.
    replay_buffer: Vec<Message>,
    replayed: usize,
    /// The PRE-PREPAREs whose rivals an accomplice has yet to receive.
    colluding_proposals: Vec<Signed<Vote>>,
}

impl Misbehaviour {
    /// True if the replica has this behaviour.
    pub fn has_behaviour(&self, behaviour: Behaviour) -> bool {
        self.behaviour == Some(behaviour)
    }

    /// True if the replica, as primary, proposes different requests to two halves of the backups.
    pub fn equivocates(&self) -> bool {
        self.has_behaviour(Behaviour::Equivocate) || self.has_behaviour(Behaviour::Collude)
    }

    /// Drops, alters or duplicates outgoing messages according to the Byzantine behaviour. Only
    /// effects from index `first` onwards are touched.
    pub(super) fn tamper_with_messages(
        &mut self,
        config: &Config,
        cx: Context,
        fx: &mut Effects<PbftProcess>,
        first: usize,
    ) {
        let mut falsify = |lie: &dyn Fn(Message) -> Message| {
            fx.tamper_with_messages(first, |_, message| Some(lie(message)));
        };

        match self.behaviour {
            Some(Behaviour::Silent) => fx.tamper_with_messages(first, |_, _| None),
            Some(Behaviour::WrongDigest) => falsify(&|it| wrong_digest(cx, it)),
            Some(Behaviour::FalseViewChange) => falsify(&|it| false_view_change(config, cx, it)),
            Some(Behaviour::WrongCheckpoint) => falsify(&|it| wrong_checkpoint(cx, it)),
            Some(Behaviour::WrongReply) => falsify(&|it| wrong_reply(cx, it)),
            Some(Behaviour::Replay) => self.replay(config, cx, fx, first),
            Some(Behaviour::Exclude) => {
                let left_out = config.other_replicas(cx.me).last();
                fx.tamper_with_messages(first, |to, message| {
                    (config.is_replica(to) && Some(to) != left_out).then_some(message)
                });
            }
            _ => {}
        }
    }

    /// Stores the outgoing messages, and also resends an old one.
    fn replay(
        &mut self,
        config: &Config,
        cx: Context,
        fx: &mut Effects<PbftProcess>,
        first: usize,
    ) {
        fx.tamper_with_messages(first, |_, message| {
            let is_worth_it = matches!(
                message,
                Message::PrePrepare(..) | Message::Vote(_) | Message::Checkpoint(_)
            );
            if is_worth_it && !self.replay_buffer.contains(&message) {
                if self.replay_buffer.len() == REPLAY_BUFFER_SIZE {
                    self.replay_buffer.remove(0);
                }
                self.replay_buffer.push(message.clone());
            }
            Some(message)
        });
        if !self.replay_buffer.is_empty() {
            let old = self.replay_buffer[self.replayed % self.replay_buffer.len()].clone();
            self.replayed = (self.replayed + 1) % REPLAY_BUFFER_SIZE;
            fx.send_forged_to_all(config.other_replicas(cx.me), &old);
        }
    }
}

fn wrong_digest(cx: Context, message: Message) -> Message {
    let spoil = |vote: Signed<Vote>| {
        let digest = Digest::fabricated(cx.me, vote.sequence);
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
fn false_view_change(config: &Config, cx: Context, message: Message) -> Message {
    let Message::ViewChange(change) = message else { return message };
    let mut lie = (**change).clone();
    lie.prepared.clear();
    if config.macs {
        let view = lie.view.saturating_sub(1);
        let digest = Digest::NULL;
        let made_up = |sequence| Arc::new(PreparedClaim { view, sequence, digest, proof: None });
        let places = lie.stable + 1..=lie.stable.saturating_add(config.checkpoint_interval);
        lie.prepared = places.map(made_up).collect();
        lie.pre_prepared = lie.prepared.clone();
    }
    Message::ViewChange(Arc::new(cx.sign(lie)))
}

fn wrong_checkpoint(cx: Context, message: Message) -> Message {
    match message {
        Message::Checkpoint(vote) => {
            let digest = Digest::fabricated(cx.me, vote.sequence);
            Message::Checkpoint(cx.sign(Checkpoint { digest, ..*vote }))
        }
        Message::State(sequence, state) => Message::State(sequence, corrupt_state(&state, 0, 666)),
        other => other,
    }
}

pub(super) fn corrupt_state(state: &ServiceState, key: usize, value: u32) -> Arc<ServiceState> {
    let mut corrupt = state.clone();
    corrupt.store.0[key] = value;
    Arc::new(corrupt)
}

fn wrong_reply(cx: Context, message: Message) -> Message {
    let Message::Reply(reply) = message else { return message };
    let outcome = match reply.outcome {
        ReplyResult::Full(result) => ReplyResult::Full(result.wrapping_add(1)),
        ReplyResult::Digest(_) => ReplyResult::Digest(Digest::fabricated(cx.me, reply.timestamp)),
    };
    Message::Reply(cx.sign(Reply { outcome, ..*reply }))
}

impl ReplicaStep<'_> {
    /// Sets the replica's Byzantine behaviour. `None` makes it follow the protocol again.
    pub fn set_behaviour(&mut self, behaviour: Option<Behaviour>, accomplices: ProcessSet) {
        *self.byzantine = Misbehaviour { behaviour, accomplices, ..Misbehaviour::default() };
        self.fx.cancel_timer(Timer::DelayedProposal);
        self.propose_queued_requests();
    }

    /// Makes a deliberately slow Byzantine primary hold its next proposal for 60% of the view
    /// change timeout.
    pub fn delay_proposal(&mut self) {
        if !self.byzantine.is_delaying {
            self.byzantine.is_delaying = true;
            let wait = Time::millis(u64::from(self.config.timeout) * 6 / 10);
            self.fx.set_timer(Timer::DelayedProposal, wait, wait);
        }
    }

    /// Makes a deliberately slow Byzantine primary propose one request, once its delay has elapsed.
    pub fn propose_after_delay(&mut self) {
        self.byzantine.is_delaying = false;
        if !self.state.active || !self.is_primary() {
            return;
        }
        if let Some(digest) = self.next_to_propose() {
            self.propose_request(digest);
        }
        if self.next_to_propose().is_some() {
            self.delay_proposal();
        }
    }

    /// Splits the other replicas, except accomplices, into two halves.
    fn halves(&self) -> (Vec<ProcessId>, Vec<ProcessId>) {
        let accomplices = self.byzantine.accomplices;
        let victims = self.config.other_replicas(self.cx.me).filter(|p| !accomplices.contains(*p));
        let mut first: Vec<ProcessId> = victims.collect();
        let second = first.split_off(first.len().div_ceil(2));
        (first, second)
    }

    /// Makes a Byzantine primary propose a different request to each half of the backups, and send
    /// each half a COMMIT at once. Without a second request, the second half gets nothing.
    pub fn equivocate(&mut self, vote: Signed<Vote>) {
        let bodies = self.state.bodies.keys();
        let other = bodies.copied().find(|digest| *digest != vote.digest);
        let other = other.map(|digest| self.cx.sign(Vote { digest, ..*vote }));
        let mut both: Vec<Signed<Vote>> = [vote].into_iter().chain(other).collect();
        both.sort_by_key(|vote| vote.digest);
        let (first, second) = self.halves();
        for (proposal, half) in both.into_iter().zip([first, second]) {
            let body = self.state.bodies.get(&proposal.digest).cloned();
            let message = Message::PrePrepare(proposal, body);
            self.fx.send_forged_to_all(half.iter().copied(), &message);
            self.fx.send_forged_to_all(self.byzantine.accomplices.iter(), &message);
            let commit = self.cx.sign(Vote { phase: Phase::Commit, ..*proposal });
            self.fx.send_forged_to_all(half, &Message::Vote(commit));
        }
    }

    /// Makes an accomplice of an equivocating primary send each half of the backups votes for the
    /// proposal that this half received. Returns false, and does nothing, if this replica is not an
    /// accomplice of the PRE-PREPARE's signer.
    pub fn try_collude(&mut self, vote: Signed<Vote>) -> bool {
        let accomplices = self.byzantine.accomplices;
        if !self.byzantine.has_behaviour(Behaviour::Collude) || !accomplices.contains(vote.signer())
        {
            return false;
        }

        // The proposals for different sequence numbers can arrive in any order.
        let waiting = &mut self.byzantine.colluding_proposals;
        waiting.retain(|other| other.view == vote.view && *other != vote);
        let Some(index) = waiting.iter().position(|other| other.sequence == vote.sequence) else {
            waiting.push(vote);
            return true;
        };

        let mut both = [waiting.remove(index), vote];
        both.sort_by_key(|vote| vote.digest);
        let (first, second) = self.halves();
        for (proposal, half) in both.into_iter().zip([first, second]) {
            for phase in [Phase::Prepare, Phase::Commit] {
                let vote = self.cx.sign(Vote { phase, ..*proposal });
                self.fx.send_forged_to_all(half.iter().copied(), &Message::Vote(vote));
            }
        }
        true
    }
}
