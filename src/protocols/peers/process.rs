//! The adapter that runs a [`Peer`] as a process of the common engine.
//!
//! A request sets a timer that its reply cancels. If a message is dropped or delayed in every
//! attempt, the sender therefore suspects a node that is up.
//!
//! Equal requests that are pending together share that timer, and a reply answers them all. An
//! acknowledgement only says that one of them has arrived, so the timer starts again unless that is
//! the latest.

use super::messages::{Argument, Body, Fingerprint, Input, Message, Output, Reason, Tag, Timer};
use super::storage::{self, Store};
use super::{GET, JOIN, Overlay, PUT, Setup, to_id};
use bivalent_engine::run::TypedKey;
use bivalent_engine::sim::{
    self, CanvasPosition, Digest, Effects, Process, ProcessId, ProcessSet, SearchRequest,
    SystemModel, Time, TimerRole,
};
use bivalent_overlay::Node;
use bivalent_overlay::id::Id;
use bivalent_overlay::peer::{Action, Context, Event, Outbox, Peer};
use bivalent_overlay::plane::Position;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::mem::discriminant;
use std::sync::Arc;

const OUTSIDE: Phrase = phrase!("it is not in the overlay", "它不在覆盖网络中");
const NOT_JOINED: Phrase = phrase!("it has not joined the overlay", "它尚未加入覆盖网络");
const ALREADY_JOINED: Phrase =
    phrase!("it has already joined or is joining", "它已经加入或正在加入");
const NO_CONTACT: Phrase = phrase!("the contact must be another node", "引导节点必须是另一个节点");
const INVALID_KEY: Phrase = phrase!(
    "the key is out of range; keys have the same base and width as identifiers",
    "键超出范围；键的进制和位数与标识符相同"
);
const NOT_PENDING: Phrase =
    phrase!("the request has timed out or was already answered", "该请求已超时或已得到应答");

type TimerOf<P> = Timer<<P as Peer>::Timer, <P as Peer>::Task>;

/// A node of a small overlay.
#[derive(Clone)]
pub struct PeerProcess<P: Overlay> {
    pub setup: Arc<Setup<P>>,
    positions: Arc<[Position]>,
    state: State<P>,
}

/// The part of a process that is compared and hashed.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct State<P: Peer> {
    me: Node,
    /// `None` while the node is outside the overlay.
    peer: Option<P>,
    /// The requests that await an answer, sorted by receiver and fingerprint.
    pending: Vec<Pending<P::Message>>,
    store: Store,
    /// The peer's own pending timers, sorted.
    timers: Vec<P::Timer>,
    /// The contacts that the current join has tried.
    tried: ProcessSet,
    /// Those that get no second try, because they have not answered or have had it.
    exhausted: ProcessSet,
    behaviour: Option<u8>,
}

/// A request that awaits an answer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Pending<M> {
    to: Node,
    /// The tag of the latest copy.
    tag: Tag,
    body: Body<M>,
    /// The number of attempts that may follow the current one.
    retries: u8,
    /// True if the attempts start again at the timeout. See [`Overlay::is_repeated_after`].
    is_repeated: bool,
    /// True if an earlier copy has been acknowledged. A further one then counts as a new request.
    is_partly_acked: bool,
}

impl<P: Peer> State<P> {
    fn outside(me: Node, behaviour: Option<u8>) -> Self {
        let (pending, store, timers, tried, exhausted) = Default::default();
        Self { me, peer: None, pending, store, timers, tried, exhausted, behaviour }
    }
}

impl<P: Overlay> PartialEq for PeerProcess<P> {
    fn eq(&self, other: &Self) -> bool {
        self.state == other.state
    }
}

impl<P: Overlay> Eq for PeerProcess<P> {}

impl<P: Overlay> Hash for PeerProcess<P> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.state.hash(hasher);
    }
}

impl<P: Overlay> fmt::Debug for PeerProcess<P> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.state.fmt(f)
    }
}

impl<P: Overlay> PeerProcess<P> {
    pub(super) fn new(me: Node, setup: Setup<P>) -> Self {
        let positions = to_plane(&setup.space.positions());
        let mut state = State::outside(me, None);
        let initial = setup.space.members;
        if me < initial {
            let members: Vec<Node> =
                setup.ring.iter().copied().filter(|it| *it < initial).collect();
            let cx = setup.context(me, &positions, Time(0));
            let peer = state.peer.insert(P::converged(cx, &members));
            for key in setup.space.keys.iter().map(|key| to_id(&setup.space, *key)) {
                if P::HAS_STORAGE {
                    peer.preload(cx, key, &members);
                } else if storage::closest(cx, key, members.iter().copied()) == Some(me) {
                    state.store.insert(&[key]);
                }
            }
        }
        Self { setup: Arc::new(setup), positions, state }
    }

    /// Returns the node's state, or `None` while it is outside the overlay.
    pub fn peer(&self) -> Option<&P> {
        self.state.peer.as_ref()
    }

    pub fn is_member(&self) -> bool {
        self.peer().is_some_and(P::is_member)
    }

    /// Returns the node's context, with a clock that reads 0.
    pub fn context(&self) -> Context<'_, P> {
        self.setup.context(self.state.me, &self.positions, Time(0))
    }

    /// Returns the peer's requests that await an answer, with their receivers.
    pub fn pending(&self) -> impl Iterator<Item = (Node, &P::Message)> {
        self.requests().filter_map(|(to, body)| Some((to, body.peer()?)))
    }

    /// Like [`Self::pending`], and includes the storage's requests.
    pub(super) fn requests(&self) -> impl Iterator<Item = (Node, &Body<P::Message>)> {
        self.state.pending.iter().map(|it| (it.to, &it.body))
    }

    pub(super) fn store(&self) -> &Store {
        &self.state.store
    }

    /// Returns the keys of the user's lookups, puts and gets for which this node waits.
    pub(super) fn sought_keys(&self) -> impl Iterator<Item = Id> {
        let requested = self.requests().filter_map(|(_, body)| served_key::<P>(body));
        requested.chain(self.store().deferred_keys())
    }

    /// Returns a request with a key that a search may make, if the node is a member.
    pub(super) fn search_request(&self, verb: &str, key: u32) -> Option<SearchRequest> {
        let text = format!("{verb}.{}", self.setup.space.format.write(key));
        self.is_member().then(|| SearchRequest { text, is_round: self.system_model().rounds > 0 })
    }

    /// Returns the keys whose handover has not been acknowledged.
    pub(super) fn outgoing_keys(&self) -> Vec<Id> {
        let requests = self.requests().filter_map(|(_, body)| body.storage());
        requests.flat_map(storage::Message::handed_keys).copied().collect()
    }

    /// Lets the storage act on the step's events and on the peer's new tables.
    fn advance_storage(&mut self, fx: &mut Effects<Self>) {
        if self.state.store.is_empty() || !self.is_member() {
            return;
        }
        let outgoing = self.outgoing_keys();
        let State { me, peer: Some(peer), store, .. } = &mut self.state else { return };
        let effects =
            store.advance(peer, self.setup.context(*me, &self.positions, Time(0)), &outgoing);
        for output in effects.outputs {
            fx.output(Output::Storage(Arc::new(output)));
        }
        for (to, message) in effects.messages {
            self.request(to, Body::Storage(Arc::new(message)), fx);
        }
    }

    /// Sends the node's last messages, which nobody acknowledges, and takes it out of the overlay.
    fn leave(&mut self, now: Time, fx: &mut Effects<Self>) {
        self.handle(now, Event::Leave, None, fx);
        let mut store = std::mem::take(&mut self.state.store);
        store.insert(&self.outgoing_keys());
        let handovers = self.peer().map(|peer| store.hand_over(peer, self.context(), true));
        for (to, message) in handovers.unwrap_or_default() {
            fx.send(ProcessId(to), Message::OneWay(Body::Storage(Arc::new(message))));
        }
        self.discard(fx);
        fx.output(Output::Left);
    }

    pub(super) fn awaits(&self, node: Node, request: Fingerprint) -> bool {
        self.find_pending(node, request).is_ok()
    }

    /// True if a request to `node` is pending whose timeout would make this node suspect it.
    pub(super) fn may_suspect(&self, node: Node) -> bool {
        self.state.pending.iter().any(|it| it.to == node && !it.is_repeated && it.retries == 0)
    }

    /// Passes an event to the peer and performs its actions. `tag` belongs to the request that the
    /// event delivers, if it delivers one.
    fn handle(&mut self, now: Time, event: Event<P>, mut tag: Option<Tag>, fx: &mut Effects<Self>) {
        let Some(peer) = &mut self.state.peer else { return };
        let sender = if let Event::Message(from, _) = &event { *from } else { self.state.me };
        let was_member = peer.is_member();
        let mut out = Outbox::default();
        peer.handle(self.setup.context(self.state.me, &self.positions, now), event, &mut out);
        let mut retries_join = false;
        for action in out.actions {
            match action {
                Action::Send(to, message) => {
                    fx.send(ProcessId(to), Message::OneWay(Body::Peer(message)))
                }
                Action::Request(to, message) => self.request(to, Body::Peer(message), fx),
                Action::Reply(message) => match tag.take() {
                    Some(tag) => {
                        fx.send(ProcessId(sender), Message::Reply(tag, Body::Peer(message)))
                    }
                    None => fx.send(ProcessId(sender), Message::OneWay(Body::Peer(message))),
                },
                Action::Ignore(reason) => {
                    tag = None;
                    fx.ignored(Reason(reason));
                }
                Action::SetTimer(timer, delay) => {
                    if let Err(index) = self.state.timers.binary_search(&timer) {
                        self.state.timers.insert(index, timer);
                    }
                    fx.set_timer(Timer::Peer(timer), delay, delay);
                }
                Action::CancelTimer(timer) => {
                    self.state.timers.retain(|other| *other != timer);
                    fx.cancel_timer(Timer::Peer(timer));
                }
                Action::RetryJoin => retries_join = true,
                Action::Found(trace) => fx.output(Output::Lookup(Arc::new(trace))),
                Action::Output(output) => fx.output(Output::Peer(Arc::new(output))),
            }
        }
        if let Some(tag) = tag {
            fx.send(ProcessId(sender), Message::Ack(tag));
        }
        if !was_member && self.is_member() {
            (self.state.tried, self.state.exhausted) = Default::default();
            fx.output(Output::Joined);
            self.schedule_tasks(fx);
        } else if retries_join {
            self.join(now, None, fx);
        }
    }

    fn request(&mut self, to: Node, body: Body<P::Message>, fx: &mut Effects<Self>) {
        self.attempt(to, body, self.setup.attempts - 1, fx);
    }

    fn attempt(&mut self, to: Node, body: Body<P::Message>, retries: u8, fx: &mut Effects<Self>) {
        let mut digest = Digest::default();
        digest_body::<P>(&body, &mut digest);
        let request = digest.finish128() as Fingerprint;

        let earlier = self.take_pending(to, request);
        let copy = earlier.as_ref().map_or(0, |it| it.tag.copy.saturating_add(1));
        let tag = Tag { request, copy };

        match earlier.filter(|it| !it.is_partly_acked) {
            Some(earlier) => self.insert_pending(Pending { tag, ..earlier }),
            None => {
                let (body, is_repeated, is_partly_acked) = (body.clone(), false, false);
                let pending = Pending { to, tag, body, retries, is_repeated, is_partly_acked };
                self.await_answer(pending, fx);
            }
        }
        fx.send(ProcessId(to), Message::Request(tag, body));
    }

    fn await_answer(&mut self, pending: Pending<P::Message>, fx: &mut Effects<Self>) {
        let timer = Timer::Timeout(pending.to, pending.tag.request);
        fx.set_timer(timer, self.setup.timeout, self.setup.timeout);
        self.insert_pending(pending);
    }

    fn find_pending(&self, to: Node, request: Fingerprint) -> Result<usize, usize> {
        self.state.pending.binary_search_by_key(&(to, request), |it| (it.to, it.tag.request))
    }

    fn insert_pending(&mut self, pending: Pending<P::Message>) {
        let (Ok(index) | Err(index)) = self.find_pending(pending.to, pending.tag.request);
        self.state.pending.insert(index, pending);
    }

    fn take_pending(&mut self, to: Node, request: Fingerprint) -> Option<Pending<P::Message>> {
        let index = self.find_pending(to, request).ok()?;
        Some(self.state.pending.remove(index))
    }

    /// Ends the wait for the request that a reply or an acknowledgement answers.
    fn on_answer(
        &mut self,
        from: Node,
        tag: Tag,
        is_reply: bool,
        fx: &mut Effects<Self>,
    ) -> Result<(), Reason> {
        let pending = self.take_pending(from, tag.request).ok_or(Reason(NOT_PENDING))?;

        // The receiver may have crashed between two copies.
        let awaits_later_copy = !is_reply && tag.copy < pending.tag.copy;
        if awaits_later_copy {
            self.await_answer(Pending { is_partly_acked: true, ..pending }, fx);
        } else {
            fx.cancel_timer(Timer::Timeout(from, tag.request));
        }
        Ok(())
    }

    fn time_out(&mut self, now: Time, to: Node, request: Fingerprint, fx: &mut Effects<Self>) {
        let Some(pending) = self.take_pending(to, request) else { return };
        let Pending { body, retries, is_repeated, .. } = pending;
        if is_repeated {
            return self.request(to, body, fx);
        }
        if retries > 0 {
            fx.output(Output::Retry(to));
            return self.attempt(to, body, retries - 1, fx);
        }
        fx.output(Output::Timeout(to));
        if self.state.tried.contains(ProcessId(to)) {
            self.state.exhausted.insert(ProcessId(to));
        }
        match body {
            Body::Peer(request) => self.handle(now, Event::Timeout(to, request), None, fx),
            Body::Storage(request) => self.state.store.on_timeout(to, &request),
        }
    }

    /// Notes the pending requests that may have been sent before `from` restarted.
    fn mark_repeats(&mut self, from: Node, news: &P::Message) {
        let State { peer: Some(peer), pending, .. } = &mut self.state else { return };
        for it in pending.iter_mut().filter(|it| it.to == from) {
            it.is_repeated |=
                it.body.peer().is_some_and(|request| peer.is_repeated_after(request, from, news));
        }
    }

    /// Starts or retries a join. It fails when no contact is left to try.
    /// The only node of a run founds a new overlay.
    fn join(&mut self, now: Time, contact: Option<Node>, fx: &mut Effects<Self>) {
        let contact = contact.or_else(|| self.next_contact());
        if contact.is_none() && self.setup.count() > 1 {
            self.discard(fx);
            fx.output(Output::JoinFailed);
            self.schedule_join(fx);
            return;
        }
        if self.state.peer.is_none() {
            let mut peer = P::new(self.context());
            peer.set_behaviour(self.state.behaviour);
            self.state.peer = Some(peer);
            fx.cancel_timer(Timer::Join);
        }
        if let Some(contact) = contact.map(ProcessId) {
            let is_first_try = self.state.tried.insert(contact);
            if !is_first_try {
                self.state.exhausted.insert(contact);
            }
        }
        self.handle(now, Event::Join(contact), None, fx);
    }

    /// Returns the best contact that has not been tried, preferring the initial members. After them,
    /// each contact that has answered gets a second try, since it may have named a crashed node.
    fn next_contact(&self) -> Option<Node> {
        let (cx, State { tried, exhausted, .. }) = (self.context(), &self.state);
        let rank = |node: &Node| (*node >= self.setup.space.members, P::contact_rank(cx, *node));
        let best_except = |excluded: ProcessSet| {
            let is_left = |node: &Node| *node != cx.me && !excluded.contains(ProcessId(*node));
            (0..self.setup.count()).filter(is_left).min_by_key(rank)
        };

        // With periodic maintenance, a timer starts the whole join again instead.
        let awaited = self.requests().map(|(to, _)| ProcessId(to)).collect();
        let second_try = || best_except(exhausted.union(awaited)).filter(|_| !self.setup.is_timed);
        best_except(*tried).or_else(second_try)
    }

    /// Takes the node out of the overlay.
    fn discard(&mut self, fx: &mut Effects<Self>) {
        let timeouts = self.state.pending.iter().map(|it| Timer::Timeout(it.to, it.tag.request));
        let timers = self.state.timers.iter().copied().map(Timer::Peer);
        let tasks = P::tasks(&self.setup.config).iter().copied().map(Timer::Task);
        timeouts.chain(timers).chain(tasks).for_each(|timer| fx.cancel_timer(timer));
        self.state = State::outside(self.state.me, self.state.behaviour);
    }

    fn schedule_join(&self, fx: &mut Effects<Self>) {
        if self.setup.is_timed {
            fx.set_timer(Timer::Join, self.setup.timeout, Time(self.setup.timeout.0 * 3));
        }
    }

    fn schedule_tasks(&self, fx: &mut Effects<Self>) {
        P::tasks(&self.setup.config).iter().for_each(|task| self.schedule(*task, fx));
    }

    fn schedule(&self, task: P::Task, fx: &mut Effects<Self>) {
        if self.setup.is_timed {
            let Time(period) = P::period(&self.setup.config, task);
            fx.set_timer(Timer::Task(task), Time(period * 3 / 4), Time(period * 5 / 4));
        }
    }

    fn key(&self, typed: TypedKey) -> Result<Id, Reason> {
        let space = &self.setup.space;
        space.key(typed).map(|number| to_id(space, number)).ok_or(Reason(INVALID_KEY))
    }

    fn try_input(
        &mut self,
        now: Time,
        input: &Input<P::Task>,
        fx: &mut Effects<Self>,
    ) -> Result<(), Reason> {
        let is_valid = |node: Node| node != self.state.me && node < self.setup.count();
        match input {
            Input::Join(_) if self.peer().is_some() => return Err(Reason(ALREADY_JOINED)),
            Input::Join(Some(node)) if !is_valid(*node) => return Err(Reason(NO_CONTACT)),
            Input::Join(contact) => self.join(now, *contact, fx),
            _ if !self.is_member() => return Err(Reason(NOT_JOINED)),
            Input::Leave => self.leave(now, fx),
            Input::Lookup(key) => {
                let key = self.key(*key)?;
                self.handle(now, Event::Lookup(key), None, fx);
            }
            Input::Upkeep => {
                for task in P::tasks(&self.setup.config) {
                    self.handle(now, Event::Task(*task), None, fx);
                }
            }
            Input::Task(task) => self.handle(now, Event::Task(*task), None, fx),
            Input::Command(verb, Argument::Key(key))
                if !P::HAS_STORAGE && [PUT.name, GET.name].contains(verb) =>
            {
                let key = self.key(*key)?;
                self.state.store.start(self.state.me, key, *verb == PUT.name);
            }
            Input::Command(verb, argument) => {
                let argument = match *argument {
                    Argument::Key(key) => Argument::Key(self.key(key)?),
                    Argument::Number(number) => Argument::Number(number),
                };
                let command = P::command(self.context(), verb, argument).map_err(Reason)?;
                self.handle(now, Event::Command(command), None, fx);
            }
        }
        self.advance_storage(fx);
        Ok(())
    }
}

/// Returns the key if a message is part of a user's lookup, put or get.
pub(super) fn served_key<P: Overlay>(body: &Body<P::Message>) -> Option<Id> {
    match body {
        Body::Peer(message) => P::served_key(message),
        Body::Storage(message) => message.served_key(),
    }
}

fn digest_body<P: Overlay>(body: &Body<P::Message>, digest: &mut Digest) {
    match body {
        Body::Peer(message) => P::digest_message(message, digest),
        Body::Storage(_) => body.hash(digest),
    }
}

fn to_plane(positions: &[CanvasPosition]) -> Arc<[Position]> {
    let scale = |value: i32| value.clamp(0, CanvasPosition::SIZE) as u32 * 1000;
    positions.iter().map(|it| Position { x: scale(it.x), y: scale(it.y) }).collect()
}

impl<P: Overlay> Process for PeerProcess<P> {
    type Message = Message<P::Message>;
    type Timer = TimerOf<P>;
    type Stable = ();
    type Input = Input<P::Task>;
    type Output = Output<P::Output>;
    type Reason = Reason;

    /// Leaves out the number of a request's copy, as the digests in published links do.
    fn digest_message(message: &Self::Message, digest: &mut Digest) {
        discriminant(message).hash(digest);
        if let Message::Request(tag, _) | Message::Reply(tag, _) | Message::Ack(tag) = message {
            tag.request.hash(digest);
        }
        if let Some(body) = message.body() {
            digest_body::<P>(body, digest);
        }
    }

    fn start(&mut self, _: sim::Context, fx: &mut Effects<Self>) {
        match self.is_member() {
            true => self.schedule_tasks(fx),
            false => self.schedule_join(fx),
        }
    }

    fn receive(
        &mut self,
        cx: sim::Context,
        ProcessId(from): ProcessId,
        message: &Self::Message,
        fx: &mut Effects<Self>,
    ) {
        if self.peer().is_none() {
            return fx.ignored(Reason(OUTSIDE));
        }
        let mut request = None;
        match *message {
            Message::OneWay(_) => {}
            Message::Request(tag, _) => request = Some(tag),
            Message::Reply(tag, _) | Message::Ack(tag) => {
                if let Err(reason) = self.on_answer(from, tag, message.body().is_some(), fx) {
                    return fx.ignored(reason);
                }
            }
        }
        self.state.store.hear_from(from);
        match message.body() {
            Some(Body::Peer(payload)) => {
                self.mark_repeats(from, payload);
                self.handle(cx.clock, Event::Message(from, payload.clone()), request, fx);
            }
            Some(Body::Storage(message)) => {
                if let Some(output) = self.state.store.receive(from, message) {
                    fx.output(Output::Storage(Arc::new(output)));
                }
                if let Some(tag) = request {
                    fx.send(ProcessId(from), Message::Ack(tag));
                }
            }
            None => {}
        }
        self.advance_storage(fx);
    }

    fn timer(&mut self, cx: sim::Context, timer: Self::Timer, fx: &mut Effects<Self>) {
        // A timer can outlive a crash, so each case checks that it still applies.
        match timer {
            Timer::Timeout(to, request) => self.time_out(cx.clock, to, request, fx),
            Timer::Peer(timer) => {
                if let Ok(index) = self.state.timers.binary_search(&timer) {
                    self.state.timers.remove(index);
                    self.handle(cx.clock, Event::Timer(timer), None, fx);
                }
            }
            Timer::Task(task) if self.is_member() => {
                self.handle(cx.clock, Event::Task(task), None, fx);
                self.schedule(task, fx);
            }
            Timer::Join if self.peer().is_none() => self.join(cx.clock, None, fx),
            Timer::Task(_) | Timer::Join => {}
        }
        self.advance_storage(fx);
    }

    fn is_routine_timer(timer: Self::Timer) -> bool {
        match timer {
            Timer::Join => true,
            Timer::Peer(timer) => P::is_routine_timer(timer),
            Timer::Timeout(..) | Timer::Task(_) => false,
        }
    }

    fn keeps_number(&self, timer: Self::Timer) -> bool {
        let Timer::Timeout(to, request) = timer else { return false };
        self.find_pending(to, request).is_ok_and(|index| self.state.pending[index].is_partly_acked)
    }

    fn system_model(&self) -> SystemModel {
        P::system_model(&self.setup)
    }

    fn timer_role(&self, timer: Self::Timer) -> TimerRole {
        match timer {
            Timer::Timeout(to, _) => TimerRole::Awaits(ProcessId(to)),
            Timer::Task(task) if P::is_searched(task) => TimerRole::Round,
            Timer::Task(_) => TimerRole::Irrelevant,
            Timer::Peer(timer) => P::timer_role(timer),
            Timer::Join => TimerRole::Timeout,
        }
    }

    fn search_requests(&self) -> Vec<SearchRequest> {
        let request = |text: &str, is_round| SearchRequest { text: text.to_owned(), is_round };
        let Some(peer) = self.peer() else {
            return Vec::from_iter((!self.setup.is_timed).then(|| request(JOIN.name, false)));
        };
        let mut requests = peer.search_requests(&self.setup.space);
        if peer.is_member() && !self.setup.is_timed {
            let tasks = P::tasks(&self.setup.config);
            let searched =
                P::TASKS.iter().filter(|(it, _)| tasks.contains(it) && P::is_searched(*it));
            requests.extend(searched.map(|(_, spec)| request(spec.name, true)));
        }
        requests
    }

    fn may_crash(&self) -> bool {
        self.peer().is_some()
    }

    fn input(&mut self, cx: sim::Context, input: &Self::Input, fx: &mut Effects<Self>) {
        if let Err(reason) = self.try_input(cx.clock, input, fx) {
            fx.rejected(reason);
        }
    }

    fn positions_changed(&mut self, positions: &[CanvasPosition]) {
        self.positions = to_plane(positions);
        if let Some(peer) = &mut self.state.peer {
            peer.positions_changed(self.setup.context(self.state.me, &self.positions, Time(0)));
        }
    }

    fn rebooted(&self) -> Self {
        let state = State::outside(self.state.me, self.state.behaviour);
        Self { setup: self.setup.clone(), positions: self.positions.clone(), state }
    }

    fn recover(&mut self, cx: sim::Context, (): &(), fx: &mut Effects<Self>) {
        self.join(cx.clock, None, fx);
    }

    fn behaviours(&self) -> &'static [&'static str] {
        P::BEHAVIOURS
    }

    fn set_behaviour(
        &mut self,
        _: sim::Context,
        behaviour: Option<u8>,
        _: ProcessSet,
        _: &mut Effects<Self>,
    ) {
        self.state.behaviour = behaviour;
        if let Some(peer) = &mut self.state.peer {
            peer.set_behaviour(behaviour);
        }
    }
}
