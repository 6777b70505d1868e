//! The adversary's moves: the edges of the graph of configurations.

use super::valency::State;
use crate::explore::TracedRun;
use bivalent_engine::run::{Protocol, ProtocolText, format_actions};
use bivalent_engine::sim::{
    Action, Event, MessageId, ObservedEffect, Observer, Process, ProcessId, Time, TimerId,
};
use bivalent_protocols::{AnyProcess, AnyProtocol};
use bivalent_wire::compact::CompactSort;
use bivalent_wire::say;
use bivalent_wire::words::Language;

/// The maximum number of deliveries that are offered. The oldest messages have priority.
const MAX_DELIVERIES: usize = 10;

/// The maximum number of actions in one move.
const MAX_ACTIONS: usize = 40;

type Message = <AnyProcess as Process>::Message;

/// A label in two parts: `Prepare 1`, `to p2`.
pub(super) type Label = (String, String);

/// A delivery, a timeout or the end of a pause, with the deliveries that follow automatically.
pub(super) struct Move {
    actions: Vec<Action<String>>,
    pub label: Label,
    pub after: State,
}

impl Move {
    /// Returns the message whose delivery begins the move.
    pub fn message(&self) -> Option<MessageId> {
        match self.actions[0] {
            Action::Deliver(id) => Some(id),
            _ => None,
        }
    }

    pub fn is_timeout(&self) -> bool {
        matches!(self.actions[0], Action::Fire(_))
    }

    /// Returns the actions in the syntax of the `act` command.
    pub fn act(&self) -> String {
        format_actions(&self.actions)
    }

    fn new(state: &State, first: Action<String>, at: ProcessId, label: Label) -> Option<Self> {
        let mut made = TracedRun::new(state);
        made.apply(first)?;
        while made.trace.len() < MAX_ACTIONS {
            let waiting = deliverable(&made.run);
            let own = waiting.iter().find(|(id, to, _)| id.from == at && *to == at);
            let next = own.or_else(|| waiting.iter().find(|it| is_ignored(&made.run, it.0)));
            let Some(&(id, ..)) = next else { break };
            made.apply(Action::Deliver(id))?;
        }
        let actions = made.trace.into_iter().map(|it| it.action).collect();
        Some(Self { actions, label, after: made.run })
    }
}

/// Returns the possible moves: the deliveries, oldest message first, and then the others.
pub(super) fn possible_moves(state: &State, language: Language) -> Vec<Move> {
    let configuration = state.engine().configuration();
    let mut moves = Vec::new();
    for (id, to, message) in deliverable(state).into_iter().take(MAX_DELIVERIES) {
        let label = delivery_label(state.protocol(), message, to, language);
        moves.extend(Move::new(state, Action::Deliver(id), to, label));
    }
    for p in configuration.process_ids() {
        for timer in &configuration.state_of(p).timers {
            let fire = Action::Fire(TimerId { process: p, nth: timer.nth });
            moves.extend(Move::new(state, fire, p, timeout_label(p, language)));
        }
        if state.engine().check_action(&Action::Resume(p)).is_ok() {
            let label = (p.to_string(), say!(language, "resumes", "继续运行"));
            moves.extend(Move::new(state, Action::Resume(p), p, label));
        }
    }
    moves
}

pub(super) fn delivery_label(
    protocol: &AnyProtocol,
    message: &Message,
    to: ProcessId,
    language: Language,
) -> Label {
    let kind = protocol.info().kinds.get(protocol.kind_of(message));
    let mut name = kind.map_or("", |(_, title)| title.say(language)).to_owned();
    if let Some(first) = name.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    if let Some(instance) = protocol.arrow_label(message, language).instance {
        name = format!("{name} {instance}");
    }
    (name, say!(language, "to {to}", "送达 {to}"))
}

pub(super) fn timeout_label(p: ProcessId, language: Language) -> Label {
    (p.to_string(), say!(language, "times out", "超时"))
}

/// Returns the messages that can be delivered now, with their receivers, oldest first.
fn deliverable(state: &State) -> Vec<(MessageId, ProcessId, &Message)> {
    let engine = state.engine();
    let mut all: Vec<_> = engine.configuration().buffer.iter().collect();
    all.retain(|(_, it)| engine.check_action(&Action::Deliver(it.id)).is_ok());
    all.compact_sort_by_key(|(key, it)| {
        let delivery = engine.delivery_state(*key);
        (delivery.sent, delivery.origin, it.id)
    });
    all.into_iter().map(|(_, it)| (it.id, it.to, &it.message)).collect()
}

/// True if the receiver would ignore the message now.
fn is_ignored(state: &State, id: MessageId) -> bool {
    let mut reaction = Reaction::default();
    state.engine().clone().intervene(Action::Deliver(id), &mut reaction);
    reaction.ignores && !reaction.acts
}

#[derive(Default)]
struct Reaction {
    ignores: bool,
    acts: bool,
}

impl Observer<AnyProcess> for Reaction {
    fn event(&mut self, _: Time, _: &Event<AnyProcess>) {}

    fn effect(&mut self, what: ObservedEffect<'_, AnyProcess>) -> u32 {
        self.ignores |= matches!(what, ObservedEffect::Ignored(..));
        self.acts |= matches!(what, ObservedEffect::Sent { .. } | ObservedEffect::Output(..));
        0
    }
}
