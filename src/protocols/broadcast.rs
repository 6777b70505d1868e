//! Atomic broadcast: whoever has something to say gives it to all, and all hear everything in the same order.
//!
//! Servers that copy one log solve it. What a client asks for is *broadcast*, and what a server executes is *delivered*.
//! Four properties say what that has to be like:
//!
//! * **Validity**: who broadcasts something and stays up delivers it in the end.
//! * **Agreement**: what one server delivers, every server that stays up delivers in the end.
//! * **Integrity**: only what was broadcast is delivered, and only once.
//! * **Total order**: all deliver the same, in the same order.

use crate::blocks::Blocks;
use crate::service::{Client, Request, Store};
use bivalent_engine::check::{
    Invariant, Monitor, Status, Verdict, always_eventually_together, invariant,
};
use bivalent_engine::sim::{
    GlobalState, LocalState, Process, ProcessId, ProcessSet, Status as Life, digest_of,
};
use bivalent_wire::property::{AGREEMENT, VALIDITY};
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;
use std::fmt::Debug;
use std::hash::Hash;

/// A server that executes the entries of one log in order.
pub trait Delivers: Process {
    type Entry: Copy + Debug + PartialEq + Hash + Send + Sync;

    /// What the protocol's paper calls total order: (name in links, name in words).
    const ORDER: (&'static str, Phrase);

    /// Up to which index it has executed the log since it started.
    fn delivered(&self) -> u32;

    /// What it executed at an index; nothing if it no longer has that.
    fn entry(&self, index: u32) -> Option<Self::Entry>;

    /// True if stable storage has an entry at this index, or a snapshot that covers it.
    fn stores(stable: &Self::Stable, index: u32) -> bool;

    /// True if a message may give its receiver an entry at this index.
    fn carries(message: &Self::Message, index: u32) -> bool;

    /// True if too few servers are left for any leader to execute another entry or to answer a client.
    ///
    /// May assume that no message of a permanently crashed server is in flight.
    fn lacks_quorum(all: &dyn GlobalState<Self>) -> bool;

    /// True if `p` may still execute this index although there is no quorum.
    fn may_catch_up(all: &dyn GlobalState<Self>, p: ProcessId, index: u32) -> bool;

    /// True if a message ends a client's operation.
    fn is_reply(message: &Self::Message) -> bool;

    /// The operation of a client in an entry.
    fn request(entry: Self::Entry) -> Option<Request>;

    fn store(&self) -> &Store;

    fn client(&self) -> &Client;

    /// True if others have to send it the log.
    fn takes_part(&self, _: ProcessId) -> bool {
        true
    }

    /// Digest of the part of its state that the order depends on.
    fn heeded(state: LocalState<'_, Self>) -> u128;
}

/// Why a server can get no further, where that is so.
pub const TOO_FEW: Phrase = phrase!(
    "a majority of all servers has to take part, and too few are left",
    "需要所有服务器中的多数参与，而剩下的太少"
);

/// The properties besides total order, for servers with clients.
pub fn broadcast_monitors<P: Delivers>() -> [Box<dyn Monitor<P>>; 3] {
    let is_answered = |it: LocalState<'_, P>| it.process.client().operation.is_none();
    [
        always_eventually_together(
            VALIDITY,
            phrase!("validity", "有效性"),
            is_answered,
            unanswered,
        ),
        Box::new(Agreement::default()),
        invariant::<P, Integrity>(),
    ]
}

/// True if nothing new can ever be committed.
fn is_stalled<P: Delivers>(all: &dyn GlobalState<P>) -> bool {
    let left = all.left();
    left.len() < all.processes()
        && P::lacks_quorum(all)
        && all.messages().all(|(_, one)| left.contains(one.id.from) || !left.contains(one.to))
}

/// The waiting clients that can never get a reply.
fn unanswered<P: Delivers>(
    all: &dyn GlobalState<P>,
    waiting: ProcessSet,
) -> Vec<(ProcessId, Phrase)> {
    if !is_stalled(all) {
        return Vec::new();
    }
    let replies = all.messages().filter(|(_, one)| P::is_reply(one.message));
    let served: ProcessSet = replies.map(|(_, one)| one.to).collect();
    waiting.without(served).iter().map(|p| (p, TOO_FEW)).collect()
}

/// No two servers execute different entries at one index.
#[derive(Clone, Debug)]
pub struct TotalOrder<E> {
    /// By index, less 1; nothing where no entry was seen.
    applied: Blocks<Option<(E, ProcessId, u32)>>,
    /// Up to where each server has executed its log since it started.
    upto: BTreeMap<ProcessId, u32>,
}

impl<E> Default for TotalOrder<E> {
    fn default() -> Self {
        Self { applied: Blocks::default(), upto: BTreeMap::new() }
    }
}

impl<P: Delivers> Invariant<P> for TotalOrder<P::Entry>
where
    P::Entry: Eq + 'static,
{
    const NAME: &'static str = P::ORDER.0;
    const TITLE: Phrase = P::ORDER.1;
    /// The index, and who executed what there, and when.
    type Breach = (u32, (ProcessId, u32), (ProcessId, u32));

    fn look(&mut self, step: u32, p: ProcessId, state: LocalState<'_, P>) -> Option<Self::Breach> {
        let delivered = state.process.delivered();
        let before = self.upto.insert(p, delivered).unwrap_or(0);
        (before + 1..=delivered).find_map(|index| {
            let entry = state.process.entry(index);
            let Some(applied) = self.applied.get(index as usize - 1) else {
                self.applied.push(entry.map(|entry| (entry, p, step)));
                return None;
            };
            let (known, q, then) = (*applied)?;
            entry.is_some_and(|entry| known != entry).then_some((index, (q, then), (p, step)))
        })
    }

    fn told(
        (index, (p, then), (q, step)): &Self::Breach,
        language: Language,
    ) -> (String, Vec<u32>) {
        let told = say!(
            language,
            "{p} applied one entry at index {index} (step {then}), and {q} another (step {step}).",
            "在索引 {index} 处，{p} 执行了一个条目（第 {then} 步），{q} 执行的却是另一个（第 {step} 步）。"
        );
        (told, vec![*then, *step])
    }

    fn heeds(state: LocalState<'_, P>) -> u128 {
        P::heeded(state)
    }

    fn memory(&self) -> u128 {
        let applied = self.applied.iter().map(|it| it.map(|(entry, ..)| entry));
        digest_of(&(applied.collect::<Vec<_>>(), &self.upto))
    }
}

/// What one server executed, every server that stays up executes in the end, even if the first one crashes.
#[derive(Clone, Debug, Default)]
struct Agreement {
    /// The most that any server ever executed.
    most: u32,
    /// The server that first executed entry `most`, and the step.
    first: Option<(ProcessId, u32)>,
    /// True once entry `most` has vanished from all logs and messages. A later entry at its index is another one.
    is_lost: bool,
    /// How far those are that have not crashed for good.
    upto: BTreeMap<ProcessId, u32>,
}

/// The index up to which a server has executed its log; 0 while it is down.
fn executed<P: Delivers>(slot: LocalState<'_, P>) -> u32 {
    if slot.status.is_down() { 0 } else { slot.process.delivered() }
}

impl Agreement {
    fn waiting(&self) -> ProcessSet {
        let lacking = self.upto.iter().filter(|(_, upto)| self.is_lost || **upto < self.most);
        lacking.map(|(p, _)| *p).collect()
    }

    /// The waiting servers that can never execute entry `most`, because too few are left.
    fn stuck<P: Delivers>(&self, all: &dyn GlobalState<P>) -> ProcessSet {
        if !is_stalled(all) {
            return ProcessSet::default();
        }
        self.waiting().iter().filter(|p| !P::may_catch_up(all, *p, self.most)).collect()
    }
}

impl<P: Delivers> Monitor<P> for Agreement {
    fn name(&self) -> &'static str {
        AGREEMENT
    }

    fn title(&self) -> Phrase {
        phrase!("agreement", "一致性")
    }

    fn state(&mut self, step: u32, p: ProcessId, slot: LocalState<'_, P>) {
        let delivered = executed(slot);
        if delivered > self.most && !self.is_lost {
            (self.most, self.first) = (delivered, Some((p, step)));
        }
        match slot.status != Life::Stopped && slot.process.takes_part(p) {
            true => self.upto.insert(p, delivered),
            false => self.upto.remove(&p),
        };
    }

    fn settled(&mut self, all: &dyn GlobalState<P>) {
        let has_it = |p: ProcessId| {
            let slot = all.slot(p);
            slot.status != Life::Stopped
                && (executed(slot) >= self.most || P::stores(slot.stable, self.most))
        };
        let is_in_flight = || all.messages().any(|(_, it)| P::carries(it.message, self.most));
        self.is_lost = self.is_lost || self.most > 0 && !all.ids().any(has_it) && !is_in_flight();
    }

    fn heeds(&self, _: &[P::Output], _: LocalState<'_, P>) -> Option<u128> {
        None
    }

    fn status(&self, all: &dyn GlobalState<P>) -> Status {
        match self.waiting() {
            waiting if waiting.is_empty() => Status::Holds,
            _ if self.is_lost || !self.stuck(all).is_empty() => Status::Impossible,
            _ => Status::Pending,
        }
    }

    fn verdict(&self, engine: &dyn GlobalState<P>, language: Language) -> Verdict {
        let (who, most) = (list(language, self.waiting().iter()), self.most);
        let status = self.status(engine);
        let Some((first, step)) = self.first else {
            let why = say!(language, "Nothing has been executed yet.", "还没有执行过任何条目。");
            return Verdict { status, why, witness: Vec::new() };
        };
        let why = match status {
            Status::Holds if self.upto.is_empty() => say!(
                language,
                "No server is left that has to execute entry {most}.",
                "已没有服务器需要执行条目 {most}。"
            ),
            Status::Holds => say!(
                language,
                "All have executed everything up to entry {most}.",
                "所有服务器都已执行到条目 {most}。"
            ),
            Status::Impossible if self.is_lost => say!(
                language,
                "{first} executed entry {most} at step {step}. That entry has since been lost from every remaining log, so {who} can never execute it.",
                "{first} 在第 {step} 步执行了条目 {most}。此后该条目已从剩下的所有日志中丢失，{who} 再也无法执行它。"
            ),
            Status::Impossible => {
                let (who, why) = (list(language, self.stuck(engine).iter()), TOO_FEW.say(language));
                say!(language, "Never at {who}: {why}.", "{who} 永远等不到：{why}。")
            }
            _ if engine.ids().all(|p| executed(engine.slot(p)) < most) => say!(
                language,
                "{first} executed entry {most} at step {step}, but no running server is that far now. Still to execute it: {who}.",
                "{first} 在第 {step} 步执行了条目 {most}，但目前没有运行中的服务器执行到这里。还要执行它的有：{who}。"
            ),
            _ => say!(
                language,
                "Some have executed everything up to entry {most}; not yet {who}.",
                "有服务器已执行到条目 {most}，而 {who} 还没有。"
            ),
        };
        let witness = if status == Status::Impossible { vec![step] } else { Vec::new() };
        Verdict { status, why, witness }
    }

    fn memory(&self) -> u128 {
        digest_of(&(self.most, self.is_lost, &self.upto))
    }

    fn boxed(&self) -> Box<dyn Monitor<P>> {
        Box::new(self.clone())
    }
}

/// Each operation takes effect once at most, and only if a client asked for it.
#[derive(Clone, Debug, Default)]
struct Integrity {
    /// Up to where each server has executed its log, and what that came to.
    upto: BTreeMap<ProcessId, (u32, Store)>,
    /// How many operations each client has begun.
    begun: BTreeMap<ProcessId, u32>,
}

impl<P: Delivers> Invariant<P> for Integrity {
    const NAME: &'static str = "integrity";
    const TITLE: Phrase = phrase!("integrity", "完整性");
    /// The step, who executed the operation, the operation, and whether it was asked for.
    type Breach = (u32, ProcessId, Request, bool);

    fn look(&mut self, step: u32, p: ProcessId, state: LocalState<'_, P>) -> Option<Self::Breach> {
        let (server, delivered) = (state.process, state.process.delivered());
        self.begun.insert(p, server.client().begun);
        let after = (delivered, server.store().clone());
        let (before, mut store) = self.upto.insert(p, after)?;
        // Who restarts, or gets a snapshot, begins with what others executed.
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

    fn told(
        (step, p, request, was_asked): &Self::Breach,
        language: Language,
    ) -> (String, Vec<u32>) {
        let Request { client, number, .. } = request;
        let told = match was_asked {
            true => say!(
                language,
                "At step {step} operation {number} of {client} took effect at {p} once more.",
                "第 {step} 步时，{client} 的操作 {number} 在 {p} 上又生效了一次。"
            ),
            false => say!(
                language,
                "At step {step} {p} executed an operation that {client} had not asked for.",
                "第 {step} 步时，{p} 执行了 {client} 从未请求过的操作。"
            ),
        };
        (told, vec![*step])
    }

    fn heeds(state: LocalState<'_, P>) -> u128 {
        let Client { begun, .. } = state.process.client();
        digest_of(&(P::heeded(state), state.process.store(), begun))
    }

    fn memory(&self) -> u128 {
        digest_of(&(&self.upto, &self.begun))
    }
}
