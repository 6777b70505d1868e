//! A PBFT process: a replica or a client.

use super::client::{Client, Notebook};
use super::forgery;
use super::memory::Memory;
use super::messages::{Input, Message, Output, Reason, Timer};
use super::outlook;
use super::replica::{Replica, Step};
use super::rules::Rules;
use super::traitor::{self, Conduct};
use bivalent_engine::check::{
    Asks, Deed, Event, Key, Registers, Replication, RequestId, Tolerance, Wait, faulty_by,
};
use bivalent_engine::sim::{
    Context, Editable, Effects, GlobalState, LocalState, Process, ProcessId, ProcessSet, Time,
    Unforgeable,
};
use bivalent_wire::words::{Language, list};
use bivalent_wire::{phrase, say};
use std::sync::Arc;

/// A replica or a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    Replica(Replica),
    Client(Client),
}

/// The persistent state of a process, which is all of its protocol state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub enum Disk {
    /// The disk is empty.
    #[default]
    Blank,
    Replica(Arc<Memory>),
    Client(Box<Notebook>),
}

impl Node {
    pub(super) fn new(p: ProcessId, rules: Rules) -> Self {
        match rules.is_replica(p) {
            true => Node::Replica(Replica::new(rules)),
            false => Node::Client(Client::new(rules)),
        }
    }

    /// Returns the process's configuration.
    pub fn rules(&self) -> &Rules {
        match self {
            Node::Replica(replica) => &replica.rules,
            Node::Client(client) => &client.rules,
        }
    }

    /// Returns the replica, or `None` for a client.
    pub fn replica(&self) -> Option<&Replica> {
        match self {
            Node::Replica(replica) => Some(replica),
            Node::Client(_) => None,
        }
    }
}

impl Client {
    /// Runs a client's event handler and persists any changes.
    fn step(
        &mut self,
        fx: &mut Effects<Node>,
        react: impl FnOnce(&mut Client, &mut Effects<Node>),
    ) {
        let (before, first) = (self.notebook.clone(), fx.list().len());
        react(self, fx);
        if self.conduct == Some(Conduct::Silent) {
            fx.censor(first, |_, _| None);
        }
        if before != self.notebook {
            fx.persist_first(self.disk());
        }
    }
}

impl Step<'_> {
    fn receive(&mut self, from: ProcessId, message: &Message) {
        match message {
            Message::Request(request) => self.on_request(from, request),
            Message::PrePrepare(vote, body) => self.on_pre_prepare(*vote, body.as_ref()),
            Message::Vote(vote) => self.on_vote(*vote),
            Message::Checkpoint(vote) => self.on_checkpoint(*vote),
            Message::ViewChange(change) => self.on_view_change(change),
            Message::NewView(new_view) => self.on_new_view(new_view),
            Message::Status(status) => self.on_status(*status),
            Message::Fetch(lack) => self.on_fetch(*lack),
            Message::Body(request) => self.on_body(request),
            Message::State(place, state) => self.on_state(*place, state),
            Message::Reply(_) => self.fx.ignored(Reason::NotForMe),
        }
    }

    fn timer(&mut self, timer: Timer) {
        match timer {
            Timer::Request | Timer::Change => {
                self.edit().watched = None;
                self.edit().hurried = false;
                let next = self.memory.view.saturating_add(1);
                self.suspect(next);
            }
            Timer::Status => self.ask(),
            Timer::Dawdle => self.propose_at_last(),
            Timer::Retry => self.fx.ignored(Reason::NotForMe),
        }
    }
}

impl Process for Node {
    type Message = Message;
    type Timer = Timer;
    type Stable = Disk;
    type Input = Input;
    type Output = Output;
    type Reason = Reason;

    fn conducts(&self) -> &'static [&'static str] {
        traitor::NAMES
    }

    fn start(&mut self, cx: Context, fx: &mut Effects<Self>) {
        match self {
            Node::Replica(replica) => fx.persist(Disk::Replica(Arc::clone(&replica.memory))),
            Node::Client(client) => client.step(fx, |client, fx| client.go_on(cx, fx)),
        }
    }

    fn receive(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        match (self, message) {
            (Node::Replica(replica), message) => {
                replica.step(cx, fx, |step| step.receive(from, message));
            }
            (Node::Client(client), Message::Reply(reply)) => {
                client.step(fx, |client, fx| client.on_reply(cx, *reply, fx));
            }
            (Node::Client(_), _) => fx.ignored(Reason::NotForMe),
        }
    }

    fn timer(&mut self, cx: Context, timer: Timer, fx: &mut Effects<Self>) {
        match self {
            Node::Replica(replica) => replica.step(cx, fx, |step| step.timer(timer)),
            Node::Client(client) => client.step(fx, |client, fx| client.retry(cx, fx)),
        }
    }

    fn is_client(&self) -> bool {
        matches!(self, Node::Client(_))
    }

    fn input(&mut self, cx: Context, input: &Input, fx: &mut Effects<Self>) {
        match self {
            Node::Replica(_) => fx.ignored(Reason::NotForMe),
            Node::Client(client) => client.step(fx, |client, fx| {
                client.notebook.queue.push(input.0);
                client.go_on(cx, fx);
            }),
        }
    }

    /// A change of Byzantine behaviour takes effect even if the process crashes during that step.
    fn interrupted(&mut self, after: &Self) {
        match (self, after) {
            (Node::Replica(replica), Node::Replica(after))
                if replica.treachery.conduct != after.treachery.conduct =>
            {
                replica.treachery = after.treachery.clone();
            }
            (Node::Client(client), Node::Client(after)) => client.conduct = after.conduct,
            _ => {}
        }
    }

    fn rebooted(&self) -> Self {
        match self {
            Node::Replica(replica) => Node::Replica(Replica {
                treachery: replica.treachery.clone(),
                ..Replica::new(replica.rules)
            }),
            Node::Client(client) => {
                Node::Client(Client { conduct: client.conduct, ..Client::new(client.rules) })
            }
        }
    }

    fn recover(&mut self, cx: Context, stable: &Disk, fx: &mut Effects<Self>) {
        match (&mut *self, stable) {
            (Node::Replica(replica), Disk::Replica(memory)) => {
                replica.memory = Arc::clone(memory);
                replica.step(cx, fx, |step| step.wake());
            }
            (Node::Replica(replica), _) => {
                fx.persist(Disk::Replica(Arc::clone(&replica.memory)));
                fx.output(Output::Deed(Deed::Forgot));
                replica.step(cx, fx, |step| step.ask());
            }
            (Node::Client(client), Disk::Client(notebook)) => {
                client.notebook = (**notebook).clone();
                client.step(fx, |client, fx| client.wake(cx, fx));
            }
            (Node::Client(client), _) => {
                fx.output(Output::Deed(Deed::Forgot));
                client.step(fx, |client, fx| client.go_on(cx, fx));
            }
        }
    }

    fn can_turn(&self, conduct: u8) -> bool {
        let conduct = Conduct::at(conduct);
        match self {
            Node::Replica(_) => conduct.is_some_and(|conduct| conduct != Conduct::Unreadable),
            Node::Client(_) => conduct.is_some_and(Conduct::suits_a_client),
        }
    }

    fn turn(
        &mut self,
        cx: Context,
        conduct: Option<u8>,
        accomplices: ProcessSet,
        fx: &mut Effects<Self>,
    ) {
        let conduct = conduct.and_then(Conduct::at);
        match self {
            Node::Replica(replica) => {
                replica.step(cx, fx, |step| step.turn(conduct, accomplices));
            }
            Node::Client(client) => client.conduct = conduct,
        }
    }

    fn editable(sender: ProcessId, message: &Message) -> Vec<Editable> {
        forgery::editable(sender, message)
    }

    fn forge(
        &self,
        cx: Context,
        message: &Message,
        field: &str,
        value: u32,
    ) -> Result<Message, Unforgeable> {
        let memory = self.replica().map(|replica| &*replica.memory);
        forgery::forge(memory, cx, message, field, value)
    }
}

/// Describes the clients that had lost their disks by `step`, and returns the steps at which they
/// did.
fn forgetful_by(
    engine: &dyn GlobalState<Node>,
    step: u32,
    language: Language,
) -> Option<(String, Vec<u32>)> {
    let is_client = |p: ProcessId| matches!(engine.slot(p).process, Node::Client(_));
    let forgot = engine.forgotten().iter().filter(|(at, p)| *at <= step && is_client(*p));
    let forgot: Vec<(u32, ProcessId)> = forgot.copied().collect();
    let one = |(at, p): &(u32, ProcessId)| say!(language, "{p} (step {at})", "{p}（第 {at} 步）");
    let who = list(language, forgot.iter().map(one));
    let told = say!(
        language,
        "By then {who} had forgotten what was requested before, and can take an old answer for a new one",
        "在此之前 {who}忘了以前请求过什么，可能把旧的应答当作新的",
    );
    (!forgot.is_empty()).then(|| (told, forgot.iter().map(|(at, _)| *at).collect()))
}

impl Registers for Node {
    // `OneExecution` checks the replies more strictly.
    const IS_SEARCHED: bool = false;

    fn cause(
        engine: &dyn GlobalState<Self>,
        step: u32,
        language: Language,
    ) -> Option<(String, Vec<u32>)> {
        let causes = [faulty_by(engine, step, language), forgetful_by(engine, step, language)];
        causes.into_iter().flatten().reduce(|(one, steps), (other, more)| {
            (say!(language, "{one}. {other}", "{one}。{other}"), [steps, more].concat())
        })
    }

    fn event(output: &Output) -> Option<(Key, Event)> {
        match output {
            Output::Deed(Deed::Issued { request, asks: Asks(operation), .. }) => {
                Some((operation.key(), Event::Asks(request.timestamp, operation.asked())))
            }
            Output::Deed(Deed::Accepted { operation, result, .. }) => {
                Some((operation.key(), operation.answered(*result)))
            }
            _ => None,
        }
    }
}

impl Replication for Node {
    fn deed(output: &Output) -> Option<Deed> {
        match output {
            Output::Deed(deed) => Some(*deed),
            _ => None,
        }
    }

    fn tolerance(&self) -> Tolerance {
        let rules = self.rules();
        let Rules { replicas, faults, quorum, timeout, .. } = *rules;
        let (answers, patience) = (rules.answers(), Time::millis(timeout.into()));
        Tolerance { replicas, faults, quorum, answers, patience }
    }

    fn awaits(slot: LocalState<'_, Self>) -> Option<RequestId> {
        match (&slot.process, &slot.stable) {
            (Node::Client(_), Disk::Client(notebook)) => notebook.awaits(),
            _ => None,
        }
    }

    fn can_answer(configuration: &dyn GlobalState<Self>, request: RequestId) -> bool {
        outlook::can_answer(configuration, request)
    }

    fn missing(configuration: &dyn GlobalState<Self>, request: RequestId) -> Vec<Wait> {
        let Some(Node::Client(client)) = configuration.get(request.client).map(|slot| slot.process)
        else {
            return Vec::new();
        };
        let Some((need, from)) = client.missing() else { return Vec::new() };
        let kind = phrase!("matching answer", "个一致的应答");
        let wait = Wait::new(request.client, kind, need, from);
        let behind = client.rules.everyone().find_map(|p| {
            let slot = configuration.slot(p);
            // There is no telling what a Byzantine replica waits for.
            let is_sound = !slot.status.is_down() && !slot.is_traitor;
            let replica = slot.process.replica().filter(|_| is_sound && from.contains(p))?;
            replica.missing(p)
        });
        // From a permanently crashed replica, only in-flight messages can still arrive.
        let left = outlook::left(configuration, &client.rules);
        let sent = |to: ProcessId| -> ProcessSet {
            let under_way = configuration.messages().filter(|(_, sent)| sent.to == to);
            under_way.map(|(_, sent)| sent.id.from).collect()
        };
        let can_come = |wait: Wait| {
            let sent = sent(wait.who).and(wait.from);
            Wait { from: wait.from.and(left).or(sent), sent, ..wait }
        };
        let waits = [wait].into_iter().chain(behind).map(can_come);
        waits.filter(|wait| wait.from.len() >= wait.need).collect()
    }
}
