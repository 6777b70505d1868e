//! Monitors for atomic broadcast (total order broadcast): all processes deliver the same messages
//! in the same order.
//!
//! A replicated log implements atomic broadcast. A client's request is *broadcast*, and an entry
//! that a server executes is *delivered*. The four properties are:
//!
//! * **Validity**: a process that broadcasts a message and stays up eventually delivers it.
//! * **Agreement**: if one server delivers a message, every server that stays up eventually
//!   delivers it.
//! * **Integrity**: a message is delivered at most once, and only if it was broadcast.
//! * **Total order**: all servers deliver the same messages in the same order.

use super::common_order::CommonOrder;
use super::progress::{LogReplica, current_leader, describe_missing_leader};
use super::service::{Client, Request, StateMachine};
use bivalent_engine::check::{
    Invariant, Liveness, Monitor, PropertyVerdict, VerdictStatus, always_eventually_monitor,
    invariant_monitor, with_blocking_faults,
};
use bivalent_engine::sim::{
    GlobalState, LocalState, ProcessId, ProcessSet, ProcessStatus, Recovery, digest_of,
};
use bivalent_wire::property::{AGREEMENT, VALIDITY};
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;
use std::fmt::Debug;
use std::hash::Hash;

/// A server that executes the entries of a replicated log in order.
pub trait AtomicBroadcast: LogReplica {
    type Entry: Copy + Debug + Eq + Hash + Send + Sync + 'static;

    /// The protocol's own name for the total order property: (identifier in URLs, display title).
    const ORDER_PROPERTY: (&'static str, Phrase);

    /// Returns the highest log index executed since the server last started.
    fn delivered(&self) -> u32;

    /// Returns the entry executed at `index`, or `None` if the server no longer has it.
    fn entry(&self, index: u32) -> Option<Self::Entry>;

    /// True if stable storage has an entry at this index, or a snapshot that covers it.
    fn stores(stable: &Self::Stable, index: u32) -> bool;

    /// True if `message` may give its receiver a log entry at `index`.
    fn carries(message: &Self::Message, index: u32) -> bool;

    /// True if `message` is the reply that completes a client's operation.
    fn is_reply(message: &Self::Message) -> bool;

    /// Returns the client request in an entry, if it has one.
    fn request(entry: Self::Entry) -> Option<Request>;

    fn store(&self) -> &StateMachine;

    fn client(&self) -> &Client;

    /// True if the server belongs to the cluster configuration, so that the log must be replicated
    /// to it.
    fn is_member(&self, _: ProcessId) -> bool {
        true
    }

    /// Returns a hash of the part of a server's state that the total order property depends on.
    fn order_digest(state: LocalState<'_, Self>) -> u128;
}

/// The explanation for a server that cannot make progress because no quorum is left.
pub const NO_QUORUM: Phrase = phrase!(
    "a quorum needs a majority of all servers, and too few are left",
    "需要多数派的服务器参与，而剩下的太少"
);

/// Returns the monitors for validity, agreement and integrity. They require servers with clients.
pub(crate) fn broadcast_monitors<P: AtomicBroadcast>() -> [Box<dyn Monitor<P>>; 3] {
    let is_answered = |it: LocalState<'_, P>| it.process.client().operation.is_none();
    [
        always_eventually_monitor(Liveness {
            name: VALIDITY,
            title: phrase!("validity", "有效性"),
            predicate: is_answered,
            obstacles: unanswered,
            missing: describe_missing_reply,
        }),
        Box::new(Agreement::new()),
        invariant_monitor::<P, Integrity>(),
    ]
}

fn describe_missing_reply<P: AtomicBroadcast>(
    all: &dyn GlobalState<P>,
    _: ProcessSet,
    language: Language,
) -> String {
    if is_stalled(all) && !all.messages().any(|(_, one)| P::is_reply(one.message)) {
        return say!(
            language,
            "no quorum is left, so a client can only abandon its operation by restarting",
            "已凑不齐多数派，客户端只能通过重启放弃手头的操作"
        );
    }
    let Some(leader) = current_leader(all) else { return describe_missing_leader(all, language) };
    let clause = say!(
        language,
        "a client waits for the reply of the leader {leader}, which needs a quorum",
        "客户端在等待领导者 {leader} 的应答，而这需要多数派的确认"
    );
    with_blocking_faults(all, clause, leader, all.ids().collect(), language)
}

/// True if nothing new can ever be committed.
fn is_stalled<P: AtomicBroadcast>(all: &dyn GlobalState<P>) -> bool {
    all.surviving().len() < all.processes() && P::lacks_quorum(all)
}

/// Returns the waiting clients that can never get a reply, each with the reason.
fn unanswered<P: AtomicBroadcast>(
    all: &dyn GlobalState<P>,
    waiting: ProcessSet,
) -> Vec<(ProcessId, Phrase)> {
    if !is_stalled(all) {
        return Vec::new();
    }
    let replies = all.messages().filter(|(_, one)| P::is_reply(one.message));
    let served: ProcessSet = replies.map(|(_, one)| one.to).collect();
    // A client that can crash and recover may still abandon its operation.
    let stays = |p: &ProcessId| {
        !all.state_of(*p).status.is_down()
            && all.environment().crash_semantics_of(*p).recovery == Recovery::Never
    };
    waiting.without(served).iter().filter(stays).map(|p| (p, NO_QUORUM)).collect()
}

/// The invariant that no two servers execute different entries at the same log index.
#[derive(Clone, Debug)]
pub struct TotalOrder<E> {
    applied: CommonOrder<E>,
    /// The highest index that each server has executed since it last started.
    last_applied: BTreeMap<ProcessId, u32>,
}

impl<E> Default for TotalOrder<E> {
    fn default() -> Self {
        Self { applied: CommonOrder::default(), last_applied: BTreeMap::new() }
    }
}

impl<P: AtomicBroadcast> Invariant<P> for TotalOrder<P::Entry> {
    const NAME: &'static str = P::ORDER_PROPERTY.0;
    const TITLE: Phrase = P::ORDER_PROPERTY.1;
    /// The log index, and the (server, step) of the two conflicting executions.
    type Violation = (u32, (ProcessId, u32), (ProcessId, u32));

    fn check(
        &mut self,
        step: u32,
        p: ProcessId,
        state: LocalState<'_, P>,
    ) -> Option<Self::Violation> {
        let delivered = state.process.delivered();
        let before = self.last_applied.insert(p, delivered).unwrap_or(0);
        for index in before + 1..=delivered {
            if let Some(entry) = state.process.entry(index) {
                self.applied.record(index, (p, step), entry, ());
            }
        }
        self.applied.divergence().map(|it| (it.position, it.earlier.by[0], it.later.by[0]))
    }

    fn conflicting_processes((_, (p, _), (q, _)): &Self::Violation) -> ProcessSet {
        ProcessSet::from_iter([*p, *q])
    }

    fn describe(
        (index, (p, then), (q, step)): &Self::Violation,
        language: Language,
    ) -> (String, Vec<u32>) {
        let description = say!(
            language,
            "{p} (step {then}) and {q} (step {step}) applied different entries at index {index}.",
            "在索引 {index} 处，{p} 执行了一个条目（第 {then} 步），{q} 执行的却是另一个（第 {step} 步）。"
        );
        (description, vec![*then, *step])
    }

    fn input_digest(state: LocalState<'_, P>) -> u128 {
        P::order_digest(state)
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&(self.applied.fingerprint(), &self.last_applied))
    }
}

/// The uniform agreement monitor: an entry executed by one server is eventually executed by every
/// server that stays up, even if the first one crashes.
#[derive(Clone, Debug)]
struct Agreement<E> {
    /// The executed entries. Reaching an index counts only if all servers have the same entry there.
    order: TotalOrder<E>,
    /// The highest index that any server has ever executed.
    max_applied: u32,
    /// The server that first executed entry `max_applied`, and the step.
    first: Option<(ProcessId, u32)>,
    /// True once entry `max_applied` has vanished from all logs and messages. A later entry at that
    /// index is a different entry.
    is_lost: bool,
    /// The highest executed index of each member that has not crashed permanently.
    last_applied: BTreeMap<ProcessId, u32>,
}

/// The index up to which a server has executed its log; 0 while it is down.
fn executed<P: AtomicBroadcast>(local_state: LocalState<'_, P>) -> u32 {
    if local_state.status.is_down() { 0 } else { local_state.process.delivered() }
}

impl<E> Agreement<E> {
    fn new() -> Self {
        Self {
            order: TotalOrder::default(),
            max_applied: 0,
            first: None,
            is_lost: false,
            last_applied: BTreeMap::new(),
        }
    }

    fn waiting(&self) -> ProcessSet {
        let lacking =
            self.last_applied.iter().filter(|(_, upto)| self.is_lost || **upto < self.max_applied);
        lacking.map(|(p, _)| *p).collect()
    }

    /// Returns the waiting servers that can never execute entry `max_applied`, because no quorum is
    /// left.
    fn stuck<P: AtomicBroadcast>(&self, all: &dyn GlobalState<P>) -> ProcessSet {
        if !is_stalled(all) {
            return ProcessSet::default();
        }
        self.waiting().iter().filter(|p| !P::may_catch_up(all, *p, self.max_applied)).collect()
    }
}

impl<P: AtomicBroadcast> Monitor<P> for Agreement<P::Entry> {
    fn property(&self) -> (&'static str, Phrase) {
        (AGREEMENT, phrase!("agreement", "一致性"))
    }

    fn on_state(&mut self, step: u32, p: ProcessId, local_state: LocalState<'_, P>) {
        self.order.check(step, p, local_state);

        let delivered = executed(local_state);
        if delivered > self.max_applied && !self.is_lost {
            (self.max_applied, self.first) = (delivered, Some((p, step)));
        }
        match local_state.status != ProcessStatus::Stopped && local_state.process.is_member(p) {
            true => self.last_applied.insert(p, delivered),
            false => self.last_applied.remove(&p),
        };
    }

    fn on_step_end(&mut self, all: &dyn GlobalState<P>) {
        let has_it = |p: ProcessId| {
            let local_state = all.state_of(p);
            local_state.status != ProcessStatus::Stopped
                && (executed(local_state) >= self.max_applied
                    || P::stores(local_state.stable, self.max_applied))
        };
        let is_in_flight =
            || all.messages().any(|(_, it)| P::carries(it.message, self.max_applied));
        self.is_lost =
            self.is_lost || self.max_applied > 0 && !all.ids().any(has_it) && !is_in_flight();
    }

    fn input_digest(&self, _: &[P::Output], _: LocalState<'_, P>) -> Option<u128> {
        None
    }

    fn status(&self, all: &dyn GlobalState<P>) -> VerdictStatus {
        if self.order.applied.divergence().is_some() {
            return VerdictStatus::Impossible;
        }

        match self.waiting() {
            waiting if waiting.is_empty() => VerdictStatus::Holds,
            _ if self.is_lost || !self.stuck(all).is_empty() => VerdictStatus::Impossible,
            _ => VerdictStatus::Pending,
        }
    }

    fn verdict(&self, engine: &dyn GlobalState<P>, language: Language) -> PropertyVerdict {
        let status = self.status(engine);
        if let Some(divergence) = self.order.applied.divergence() {
            let index = divergence.position;
            let these = list(language, divergence.earlier.processes());
            let those = list(language, divergence.later.processes());
            let why = say!(
                language,
                "At index {index}, {these} executed one entry, and {those} later executed another. That cannot be undone.",
                "在索引 {index} 处，{these} 执行了一个条目，{those} 后来却执行了另一个，且无法撤销。"
            );
            return PropertyVerdict { status, why, witness: divergence.steps() };
        }

        let who = list(language, self.waiting().iter());
        let most = self.max_applied;
        let Some((first, step)) = self.first else {
            let why = say!(language, "Nothing has been executed yet.", "还没有执行过任何条目。");
            return PropertyVerdict { status, why, witness: Vec::new() };
        };
        let why = match status {
            VerdictStatus::Holds if self.last_applied.is_empty() => say!(
                language,
                "No server is left that has to execute entry {most}.",
                "已没有服务器需要执行条目 {most}。"
            ),
            VerdictStatus::Holds => say!(
                language,
                "Every server has executed all entries up to {most}.",
                "所有服务器都已执行到条目 {most}。"
            ),
            VerdictStatus::Impossible if self.is_lost => say!(
                language,
                "{first} executed entry {most} at step {step}. That entry has since been lost from every remaining log, so {who} can never execute it.",
                "{first} 在第 {step} 步执行了条目 {most}。此后该条目已从剩下的所有日志中丢失，{who} 再也无法执行它。"
            ),
            VerdictStatus::Impossible => {
                let who = list(language, self.stuck(engine).iter());
                let why = NO_QUORUM.say(language);
                say!(language, "Never at {who}: {why}.", "在 {who} 上永远无法满足：{why}。")
            }
            _ if engine.ids().all(|p| executed(engine.state_of(p)) < most) => say!(
                language,
                "{first} executed entry {most} at step {step}, but no running server has reached it now. Still pending at {who}.",
                "{first} 在第 {step} 步执行了条目 {most}，但目前没有运行中的服务器执行到这里。{who} 仍须执行该条目。"
            ),
            _ => say!(
                language,
                "Some servers have executed all entries up to {most}; not yet {who}.",
                "有服务器已执行到条目 {most}，而 {who} 还没有。"
            ),
        };
        let witness = if status == VerdictStatus::Impossible { vec![step] } else { Vec::new() };
        PropertyVerdict { status, why, witness }
    }

    fn fingerprint(&self) -> u128 {
        let order = self.order.applied.fingerprint();
        digest_of(&(order, self.max_applied, self.is_lost, &self.last_applied))
    }
}

/// The integrity invariant: each operation takes effect at most once, and only if a client
/// requested it.
#[derive(Clone, Debug, Default)]
struct Integrity {
    /// The highest executed index of each server, and the resulting state machine.
    applied: BTreeMap<ProcessId, (u32, StateMachine)>,
    /// The number of operations that each client has invoked.
    begun: BTreeMap<ProcessId, u32>,
}

impl<P: AtomicBroadcast> Invariant<P> for Integrity {
    const NAME: &'static str = "integrity";
    const TITLE: Phrase = phrase!("integrity", "完整性");
    /// The step, the executing server, the operation, and whether a client requested it.
    type Violation = (u32, ProcessId, Request, bool);

    fn check(
        &mut self,
        step: u32,
        p: ProcessId,
        state: LocalState<'_, P>,
    ) -> Option<Self::Violation> {
        let server = state.process;
        let delivered = state.process.delivered();
        self.begun.insert(p, server.client().begun);
        let after = (delivered, server.store().clone());
        let (before, mut store) = self.applied.insert(p, after)?;
        // After a restart or a snapshot, a server starts from state that others computed, so there
        // is nothing to check.
        let new: Option<Vec<P::Entry>> =
            (before + 1..=delivered).map(|at| server.entry(at)).collect();
        let new = new.filter(|_| before <= delivered)?;
        let (mut again, mut breach) = (None, None);
        for request in new.into_iter().filter_map(P::request) {
            if self.begun.get(&request.client).is_none_or(|begun| *begun < request.number) {
                breach = breach.or(Some((step, p, request, false)));
            }
            if store.has_executed(request) {
                again = Some((step, p, request, true));
            }
            store.execute(request, false);
        }
        breach.or(again.filter(|_| store != *server.store()))
    }

    fn describe(
        (step, p, request, was_asked): &Self::Violation,
        language: Language,
    ) -> (String, Vec<u32>) {
        let Request { client, number, .. } = request;
        let description = match was_asked {
            true => say!(
                language,
                "At step {step}, operation {number} of {client} took effect again at {p}.",
                "第 {step} 步时，{client} 的操作 {number} 在 {p} 上又生效了一次。"
            ),
            false => say!(
                language,
                "At step {step}, {p} executed an operation that {client} never requested.",
                "第 {step} 步时，{p} 执行了 {client} 从未请求过的操作。"
            ),
        };
        (description, vec![*step])
    }

    fn input_digest(state: LocalState<'_, P>) -> u128 {
        let Client { begun, .. } = state.process.client();
        digest_of(&(P::order_digest(state), state.process.store(), begun))
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&(&self.applied, &self.begun))
    }
}
