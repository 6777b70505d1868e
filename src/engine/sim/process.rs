//! The interface between protocol and simulator: a deterministic state machine whose effects are data.

use super::byzantine::{ForgeError, MessageField};
use super::footprint::{EffectSource, StateSize};
use super::system_model::{SearchRequest, SystemModel, TimerRole};
use super::{CanvasPosition, Digest, ProcessId, Time};
use std::fmt::Debug;
use std::hash::Hash;

/// A set of processes with ids below 128, as a bitmap: quorums, voters.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ProcessSet(u128);

impl ProcessSet {
    /// The maximum size of a set.
    pub const CAPACITY: u32 = u128::BITS;

    /// Creates the set of the processes with IDs `0..n`.
    pub fn from_count(n: u32) -> Self {
        Self(if n >= Self::CAPACITY { u128::MAX } else { (1 << n) - 1 })
    }

    /// Adds `p`. Returns true if it is new.
    pub fn insert(&mut self, p: ProcessId) -> bool {
        let before = self.0;
        self.0 |= 1 << p.0;
        before != self.0
    }

    pub fn remove(&mut self, p: ProcessId) {
        self.0 &= !(1 << p.0);
    }

    /// Inserts or removes `p`.
    pub fn set(&mut self, p: ProcessId, is_member: bool) {
        if is_member {
            self.insert(p);
        } else {
            self.remove(p);
        }
    }

    /// True if the set contains `p`.
    pub fn contains(&self, p: ProcessId) -> bool {
        self.0 >> p.0 & 1 == 1
    }

    /// The size of the set.
    pub fn len(&self) -> u32 {
        self.0.count_ones()
    }

    /// True if the set is empty.
    pub fn is_empty(&self) -> bool {
        self.0 == 0
    }

    /// The difference of two sets.
    pub fn without(&self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    /// The union of two sets.
    pub fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// The intersection of two sets.
    pub fn intersection(&self, other: Self) -> Self {
        Self(self.0 & other.0)
    }

    /// The members in increasing order.
    pub fn iter(self) -> impl Iterator<Item = ProcessId> {
        let mut left = self.0;
        std::iter::from_fn(move || {
            let next = (left != 0).then(|| ProcessId(left.trailing_zeros()));
            left &= left.wrapping_sub(1);
            next
        })
    }
}

impl FromIterator<ProcessId> for ProcessSet {
    fn from_iter<I: IntoIterator<Item = ProcessId>>(members: I) -> Self {
        let mut set = Self::default();
        members.into_iter().for_each(|p| {
            set.insert(p);
        });
        set
    }
}

/// The context of an event handler: the process's own ID, the number of processes and its clock.
///
/// It also serves as the process's signing key ([`Context::sign`]), so only the simulator can
/// create one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Context {
    pub me: ProcessId,
    /// The number of processes, including itself.
    pub processes: u32,
    /// The reading of the process's local clock. It stands still during model checking.
    pub clock: Time,
    /// Keeps other modules from creating a `Context`.
    _key: Key,
}

/// A token that only the simulator has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Key;

impl Context {
    pub(super) fn new(me: ProcessId, processes: u32) -> Self {
        Self { me, processes, clock: Time(0), _key: Key }
    }

    /// Returns a copy with the given clock reading.
    pub fn with_clock(self, clock: Time) -> Self {
        Self { clock, ..self }
    }

    /// A context for unit tests of a process; only the simulator makes others.
    pub fn in_test(me: ProcessId, processes: u32) -> Self {
        Self::new(me, processes)
    }

    /// Returns the IDs of all processes, including this one.
    pub fn everyone(&self) -> impl Iterator<Item = ProcessId> + use<> {
        (0..self.processes).map(ProcessId)
    }

    /// Returns the IDs of all other processes.
    pub fn others(&self) -> impl Iterator<Item = ProcessId> + use<> {
        let me = self.me;
        self.everyone().filter(move |&p| p != me)
    }
}

/// A deterministic state machine that handles one event at a time and returns effects.
///
/// It uses no randomness and no I/O, and its only source of time is its own clock
/// ([`Context::clock`]). A timer specifies a range of durations and a random choice its number of
/// options. The scheduler draws from them, and the model checker tries them all.
pub trait Process: Clone + Debug + PartialEq + Eq + Hash + Send + Sync + 'static {
    /// The messages between processes.
    type Message: Clone + Debug + PartialEq + Eq + Hash + Send + Sync;
    /// The kinds of timers; at most one of each kind is pending at a process.
    type Timer: Copy + Debug + Ord + Hash + Send + Sync;
    /// The state that survives a crash. Its `Default` is the empty disk, unless [`Process::empty_storage`]
    /// is overridden.
    type Stable: Clone + Debug + Default + PartialEq + Eq + Hash + Send + Sync;
    /// The requests that users and workloads make to a process.
    type Input: Clone + Debug + PartialEq + Eq + Hash + Send + Sync;
    /// The outputs, such as decisions, that the property monitors observe.
    type Output: Clone + Debug + PartialEq + Eq + Hash + Send + Sync;
    /// The reasons for which a process ignores an event or rejects a request.
    type Reason: Clone + Debug + PartialEq + Eq + Hash + Send + Sync;

    /// Called once, when the run starts.
    fn start(&mut self, cx: Context, fx: &mut Effects<Self>);

    fn receive(
        &mut self,
        cx: Context,
        from: ProcessId,
        message: &Self::Message,
        fx: &mut Effects<Self>,
    );

    fn timer(&mut self, cx: Context, timer: Self::Timer, fx: &mut Effects<Self>);

    /// Adds a message to the digest of the run. Links store digests, so override this if the message's
    /// `Hash` covers more than those do.
    fn digest_message(message: &Self::Message, digest: &mut Digest) {
        message.hash(digest);
    }

    /// Adds an output to the digest of the run, like [`Self::digest_message`].
    fn digest_output(output: &Self::Output, digest: &mut Digest) {
        output.hash(digest);
    }

    /// True for a timer that is part of normal operation, such as the next request of a workload.
    /// False for a timeout.
    fn is_routine_timer(_: Self::Timer) -> bool {
        false
    }

    /// True if the latest step only postpones this pending timer, which then keeps its number. Links
    /// name timers by number, so a new number would change what they say about the later timers.
    fn keeps_number(&self, _: Self::Timer) -> bool {
        false
    }

    /// True if the process can make progress in this state only through this timeout, so that
    /// firing it does not count as a fault.
    fn needs_timeout(&self, _: Self::Timer) -> bool {
        false
    }

    /// Returns the assumptions that every search keeps to. All processes of a run return the same.
    fn system_model(&self) -> SystemModel {
        SystemModel::default()
    }

    /// Returns the purpose of a pending timer. Searches consult it only if the system model
    /// declares rounds or accurate timeouts.
    fn timer_role(&self, _: Self::Timer) -> TimerRole {
        TimerRole::Timeout
    }

    /// Returns the requests that a search may make in this state, if the system model declares
    /// rounds or accurate timeouts. Other than rounds they are not counted, so a request must not
    /// be offered again once it is made.
    fn search_requests(&self) -> Vec<SearchRequest> {
        Vec::new()
    }

    /// False if the declared system model exempts the process from crashing in this state.
    fn may_crash(&self) -> bool {
        true
    }

    /// True for a client, which uses the other processes' service and is not part of their quorums.
    fn is_client(&self) -> bool {
        false
    }

    /// The source line of the handler that ran last, if the process runs a user's program.
    fn last_handler(&self) -> Option<u32> {
        None
    }

    /// Returns the estimated size of the process's state, for the memory budget of a run. Override
    /// it if one step can add much state.
    fn size(&self) -> StateSize {
        StateSize::default()
    }

    /// Handles a request.
    fn input(&mut self, _cx: Context, _input: &Self::Input, _fx: &mut Effects<Self>) {}

    /// Handles the result of a random choice requested by [`Effects::choose`].
    fn chosen(&mut self, _cx: Context, _option: u32, _fx: &mut Effects<Self>) {}

    /// Called if the process crashes in the middle of a step that would have led to the state
    /// `after`. The process must not reuse identifiers that it assigned in that step.
    fn interrupted(&mut self, _after: &Self) {}

    /// Called after [`Process::interrupted`] if some [lasting](Effect::is_lasting) effects of that step
    /// have happened, with their number. The process may take over what monitors should still see.
    fn keep_progress(&mut self, _after: &Self, _lasting: usize) {}

    /// True if [`Process::keep_progress`] keeps something else of the latest step after this number
    /// of lasting effects than after one more. A search then tries a crash at both points.
    fn has_progress_after(&self, _lasting: usize) -> bool {
        false
    }

    /// Called with the positions of all processes after the user has moved one. A process that
    /// measures proximity keeps them, also across a reboot.
    fn positions_changed(&mut self, _positions: &[CanvasPosition]) {}

    /// Returns the state after a reboot, which keeps only the identity and settings.
    /// [`Process::recover`] is then called with the stable storage.
    fn rebooted(&self) -> Self;

    /// Returns the contents of an empty disk.
    fn empty_storage(&self) -> Self::Stable {
        Self::Stable::default()
    }

    /// Recovers from a crash, given the contents of stable storage.
    fn recover(&mut self, cx: Context, stable: &Self::Stable, fx: &mut Effects<Self>);

    /// Returns the names of the Byzantine behaviours, as written in scenario URLs; empty if the
    /// protocol has no Byzantine faults. With the first one, the process follows its protocol and
    /// the user forges its messages.
    fn behaviours(&self) -> &'static [&'static str] {
        &[]
    }

    /// True if this process supports the given Byzantine behaviour.
    fn supports_behaviour(&self, _conduct: u8) -> bool {
        true
    }

    /// Makes the process Byzantine, or with `None` lets it follow its protocol again. Processes
    /// that become Byzantine in the same step collude.
    fn set_behaviour(
        &mut self,
        _cx: Context,
        _conduct: Option<u8>,
        _accomplices: ProcessSet,
        _fx: &mut Effects<Self>,
    ) {
    }

    /// Parses a message that this process makes up while it is Byzantine.
    fn parse_message(&self, _text: &str) -> Option<Self::Message> {
        None
    }

    /// Returns the messages that a search lets a Byzantine process make up, in the syntax of
    /// [`Process::parse_message`]. All processes of a run return the same.
    fn invented_messages(&self) -> Vec<String> {
        Vec::new()
    }

    /// Returns the fields of a message from `sender` that can be forged.
    fn forgeable_fields(_sender: ProcessId, _message: &Self::Message) -> Vec<MessageField> {
        Vec::new()
    }

    /// Returns the message with one field changed, signed again as far as this process is able to.
    ///
    /// # Errors
    ///
    /// Returns an error if the field cannot be forged.
    fn forge(
        &self,
        _cx: Context,
        _message: &Self::Message,
        _field: &str,
        _value: u32,
    ) -> Result<Self::Message, ForgeError> {
        Err(ForgeError::NoSuchField)
    }
}

/// An effect that an event handler requests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect<P: Process> {
    Send {
        /// The receiver, which may be the process itself.
        to: ProcessId,
        message: P::Message,
        /// True if a Byzantine process forged the message or sends it outside the protocol.
        forged: bool,
    },
    /// Sets a timer, replacing a pending one of the same kind.
    SetTimer {
        timer: P::Timer,
        /// The minimum duration on the process's own clock.
        from: Time,
        /// The maximum duration.
        to: Time,
    },
    /// Cancels the pending timer of this kind, if any.
    CancelTimer(P::Timer),
    /// Writes stable storage. The order matters: a crash can fall between any two effects.
    Persist(P::Stable),
    Output(P::Output),
    /// Requests a random choice among `0..options`.
    Choose(u32),
    /// The process ignored the event; the payload says why.
    Ignored(P::Reason),
    /// The process rejected a request; the payload says why.
    Rejected(P::Reason),
}

/// The effects of one step, in order.
#[derive(Clone, Debug)]
pub struct Effects<P: Process> {
    pub(super) list: Vec<Effect<P>>,
    /// The program statement that caused each effect, by index. Empty unless the process runs a
    /// user's program.
    pub(super) sources: Vec<Option<EffectSource>>,
}

impl<P: Process> Default for Effects<P> {
    fn default() -> Self {
        Self { list: Vec::new(), sources: Vec::new() }
    }
}

impl<P: Process> Effect<P> {
    /// True for a message or a disk write, which shows after a crash that its step has begun.
    pub fn is_lasting(&self) -> bool {
        matches!(self, Self::Send { .. } | Self::Persist(_))
    }
}

impl<P: Process> Effects<P> {
    /// Sends `message` to `to`.
    pub fn send(&mut self, to: ProcessId, message: P::Message) {
        self.list.push(Effect::Send { to, message, forged: false });
    }

    /// Sends a message to each of `recipients`, marked as forged or outside the protocol.
    pub fn send_forged_to_all(
        &mut self,
        recipients: impl IntoIterator<Item = ProcessId>,
        message: &P::Message,
    ) {
        let send = |to| Effect::Send { to, message: message.clone(), forged: true };
        self.list.extend(recipients.into_iter().map(send));
    }

    /// Sends `message` to each of `recipients`.
    pub fn send_all(
        &mut self,
        recipients: impl IntoIterator<Item = ProcessId>,
        message: &P::Message,
    ) {
        recipients.into_iter().for_each(|to| self.send(to, message.clone()));
    }

    /// Sets `timer` to a duration between `from` and `to`, on the process's own clock.
    pub fn set_timer(&mut self, timer: P::Timer, from: Time, to: Time) {
        self.list.push(Effect::SetTimer { timer, from, to });
    }

    /// Cancels the pending `timer`, if any.
    pub fn cancel_timer(&mut self, timer: P::Timer) {
        self.list.push(Effect::CancelTimer(timer));
    }

    /// Writes `stable` to stable storage.
    pub fn persist(&mut self, stable: P::Stable) {
        self.list.push(Effect::Persist(stable));
    }

    /// Writes stable storage before all other effects of this step (write-ahead).
    pub fn persist_first(&mut self, stable: P::Stable) {
        self.list.insert(0, Effect::Persist(stable));
    }

    /// Lets `filter` drop or change each message among the effects from index `first` on. Changed
    /// messages are marked as forged.
    pub fn tamper_with_messages(
        &mut self,
        first: usize,
        mut filter: impl FnMut(ProcessId, P::Message) -> Option<P::Message>,
    ) {
        for effect in self.list.split_off(first) {
            match effect {
                Effect::Send { to, message: meant, forged } => {
                    let judged = filter(to, meant.clone());
                    self.list.extend(judged.map(|message| {
                        let forged = forged || message != meant;
                        Effect::Send { to, message, forged }
                    }));
                }
                other => self.list.push(other),
            }
        }
    }

    /// Produces an output for the monitors.
    pub fn output(&mut self, output: P::Output) {
        self.list.push(Effect::Output(output));
    }

    /// Requests a random choice among `options`. [`Process::chosen`] gets the result.
    pub fn choose(&mut self, options: u32) {
        self.list.push(Effect::Choose(options));
    }

    /// Reports that the event was ignored, and why.
    pub fn ignored(&mut self, reason: P::Reason) {
        self.list.push(Effect::Ignored(reason));
    }

    /// Reports why a request was rejected. The reason is not part of the run's digest. Call this
    /// last, so that it does not shift the effect at which a crash is planned.
    pub fn rejected(&mut self, reason: P::Reason) {
        self.list.push(Effect::Rejected(reason));
    }

    /// Records the statement of a user's program that caused the last effect.
    pub fn set_last_source(&mut self, source: EffectSource) {
        self.sources.resize(self.list.len().saturating_sub(1), None);
        self.sources.push(Some(source));
    }

    /// Appends the effects of a process of another type, converted by `adapt`.
    pub fn append_mapped<Q: Process>(
        &mut self,
        other: &mut Effects<Q>,
        adapt: impl Fn(Effect<Q>) -> Effect<P>,
    ) {
        if !other.sources.is_empty() {
            self.sources.resize(self.list.len(), None);
            self.sources.append(&mut other.sources);
        }
        self.list.extend(other.list.drain(..).map(adapt));
    }

    /// The effects so far, in order.
    pub fn list(&self) -> &[Effect<P>] {
        &self.list
    }
}
