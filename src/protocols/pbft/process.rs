//! A PBFT process: a replica or a client.

use super::byzantine::{self, Behaviour};
use super::client::{Client, ClientState};
use super::config::Config;
use super::forgery;
use super::messages::{Input, Message, Output, Reason, Timer};
use super::monitors::{ReplicationEvent, RequestedOperation, describe_faulty_replicas};
use super::replica::{Replica, ReplicaStep};
use super::state::ReplicaState;
use bivalent_engine::check::{RegisterEvent, RegisterProtocol, StoreKey};
use bivalent_engine::sim::{
    Context, Effects, ForgeError, GlobalState, MessageField, Process, ProcessId, ProcessSet,
};
use bivalent_wire::say;
use bivalent_wire::words::{Language, list};
use std::sync::Arc;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum PbftProcess {
    Replica(Replica),
    Client(Client),
}

/// The persistent state of a process, which is all of its protocol state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub enum Disk {
    /// The disk is empty.
    #[default]
    Blank,
    Replica(Arc<ReplicaState>),
    Client(Box<ClientState>),
}

impl PbftProcess {
    pub(super) fn new(p: ProcessId, config: Config) -> Self {
        match config.is_replica(p) {
            true => PbftProcess::Replica(Replica::new(config)),
            false => PbftProcess::Client(Client::new(config)),
        }
    }

    pub fn config(&self) -> &Config {
        match self {
            PbftProcess::Replica(replica) => &replica.config,
            PbftProcess::Client(client) => &client.config,
        }
    }

    /// Returns the replica, or `None` for a client.
    pub fn as_replica(&self) -> Option<&Replica> {
        match self {
            PbftProcess::Replica(replica) => Some(replica),
            PbftProcess::Client(_) => None,
        }
    }
}

/// Returns the configuration that all processes of a run share.
pub(super) fn run_config(all: &dyn GlobalState<PbftProcess>) -> &Config {
    all.state_of(ProcessId(0)).process.config()
}

impl Client {
    /// Runs a client's event handler and persists any changes.
    fn step(
        &mut self,
        fx: &mut Effects<PbftProcess>,
        react: impl FnOnce(&mut Client, &mut Effects<PbftProcess>),
    ) {
        let before = self.state.clone();
        let first = fx.list().len();
        react(self, fx);
        if self.behaviour == Some(Behaviour::Silent) {
            fx.tamper_with_messages(first, |_, _| None);
        }
        if before != self.state {
            fx.persist_first(self.persistent_state());
        }
    }
}

impl ReplicaStep<'_> {
    fn receive(&mut self, from: ProcessId, message: &Message) {
        match message {
            Message::Request(request) => self.on_request(from, request),
            Message::PrePrepare(vote, body) => self.on_pre_prepare(*vote, body.as_ref()),
            Message::Vote(vote) => self.on_vote(*vote),
            Message::Checkpoint(vote) => self.on_checkpoint(*vote),
            Message::ViewChange(change) => self.on_view_change(change),
            Message::NewView(new_view) => self.on_new_view(new_view),
            Message::Status(status) => self.on_status(*status),
            Message::Fetch(missing) => self.on_fetch(*missing),
            Message::Body(request) => self.on_fetched_request(request),
            Message::State(sequence, state) => self.on_fetched_state(*sequence, state),
            Message::Reply(_) => self.fx.ignored(Reason::WrongRecipient),
        }
    }

    fn timer(&mut self, timer: Timer) {
        match timer {
            Timer::Request | Timer::ViewChange => self.on_view_timeout(),
            Timer::Status => self.on_status_timer(),
            Timer::DelayedProposal => self.propose_after_delay(),
            Timer::Retry => self.fx.ignored(Reason::WrongRecipient),
        }
    }
}

impl Process for PbftProcess {
    type Message = Message;
    type Timer = Timer;
    type Stable = Disk;
    type Input = Input;
    type Output = Output;
    type Reason = Reason;

    fn behaviours(&self) -> &'static [&'static str] {
        byzantine::BEHAVIOUR_NAMES
    }

    fn start(&mut self, cx: Context, fx: &mut Effects<Self>) {
        match self {
            PbftProcess::Replica(replica) => fx.persist(Disk::Replica(Arc::clone(&replica.state))),
            PbftProcess::Client(client) => client.step(fx, |client, fx| client.issue_next(cx, fx)),
        }
    }

    fn receive(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        match (self, message) {
            (PbftProcess::Replica(replica), message) => {
                replica.step(cx, fx, |step| step.receive(from, message));
            }
            (PbftProcess::Client(client), Message::Reply(reply)) => {
                client.step(fx, |client, fx| client.on_reply(cx, *reply, fx));
            }
            (PbftProcess::Client(_), _) => fx.ignored(Reason::WrongRecipient),
        }
    }

    fn timer(&mut self, cx: Context, timer: Timer, fx: &mut Effects<Self>) {
        match self {
            PbftProcess::Replica(replica) => replica.step(cx, fx, |step| step.timer(timer)),
            PbftProcess::Client(client) => client.step(fx, |client, fx| client.retry(cx, fx)),
        }
    }

    fn is_client(&self) -> bool {
        matches!(self, PbftProcess::Client(_))
    }

    fn input(&mut self, cx: Context, input: &Input, fx: &mut Effects<Self>) {
        match self {
            PbftProcess::Replica(_) => fx.ignored(Reason::WrongRecipient),
            PbftProcess::Client(client) => client.step(fx, |client, fx| {
                client.state.queue.push(input.0);
                client.issue_next(cx, fx);
            }),
        }
    }

    /// A change of Byzantine behaviour takes effect even if the process crashes during that step.
    fn interrupted(&mut self, after: &Self) {
        match (self, after) {
            (PbftProcess::Replica(replica), PbftProcess::Replica(after))
                if replica.byzantine.behaviour != after.byzantine.behaviour =>
            {
                replica.byzantine = after.byzantine.clone();
            }
            (PbftProcess::Client(client), PbftProcess::Client(after)) => {
                client.behaviour = after.behaviour
            }
            _ => {}
        }
    }

    fn rebooted(&self) -> Self {
        match self {
            PbftProcess::Replica(replica) => PbftProcess::Replica(Replica {
                byzantine: replica.byzantine.clone(),
                ..Replica::new(replica.config)
            }),
            PbftProcess::Client(client) => PbftProcess::Client(Client {
                behaviour: client.behaviour,
                ..Client::new(client.config)
            }),
        }
    }

    fn recover(&mut self, cx: Context, stable: &Disk, fx: &mut Effects<Self>) {
        match (&mut *self, stable) {
            (PbftProcess::Replica(replica), Disk::Replica(memory)) => {
                replica.state = Arc::clone(memory);
                replica.step(cx, fx, |step| step.resume_after_crash());
            }
            (PbftProcess::Replica(replica), _) => {
                fx.persist(Disk::Replica(Arc::clone(&replica.state)));
                fx.output(Output::Event(ReplicationEvent::LostStorage));
                replica.step(cx, fx, |step| step.on_status_timer());
            }
            (PbftProcess::Client(client), Disk::Client(state)) => {
                client.state = (**state).clone();
                client.step(fx, |client, fx| client.resume(cx, fx));
            }
            (PbftProcess::Client(client), _) => {
                fx.output(Output::Event(ReplicationEvent::LostStorage));
                client.step(fx, |client, fx| client.issue_next(cx, fx));
            }
        }
    }

    fn supports_behaviour(&self, behaviour: u8) -> bool {
        let behaviour = Behaviour::from_index(behaviour);
        match self {
            PbftProcess::Replica(_) => {
                behaviour.is_some_and(|behaviour| behaviour != Behaviour::InvalidMacs)
            }
            PbftProcess::Client(_) => behaviour.is_some_and(Behaviour::applies_to_clients),
        }
    }

    fn set_behaviour(
        &mut self,
        cx: Context,
        behaviour: Option<u8>,
        accomplices: ProcessSet,
        fx: &mut Effects<Self>,
    ) {
        let behaviour = behaviour.and_then(Behaviour::from_index);
        match self {
            PbftProcess::Replica(replica) => {
                replica.step(cx, fx, |step| step.set_behaviour(behaviour, accomplices));
            }
            PbftProcess::Client(client) => client.behaviour = behaviour,
        }
    }

    fn forgeable_fields(sender: ProcessId, message: &Message) -> Vec<MessageField> {
        forgery::editable_fields(sender, message)
    }

    fn forge(
        &self,
        cx: Context,
        message: &Message,
        field: &str,
        value: u32,
    ) -> Result<Message, ForgeError> {
        let replica = self.as_replica();
        let is_client = |p: ProcessId| {
            p.0 < cx.processes && replica.is_some_and(|replica| !replica.config.is_replica(p))
        };

        let state = replica.map(|replica| &*replica.state);
        match forgery::forge_message(state, cx, message, field, value) {
            Err(ForgeError::NoRequest(p)) if !is_client(p) => Err(ForgeError::NotClient(p)),
            result => result,
        }
    }
}

/// Describes the clients that had lost their disks by `step`, and returns the steps at which they
/// did.
fn wiped_clients_by(
    engine: &dyn GlobalState<PbftProcess>,
    step: u32,
    language: Language,
) -> Option<(String, Vec<u32>)> {
    let is_client = |p: ProcessId| matches!(engine.state_of(p).process, PbftProcess::Client(_));
    let forgot = engine.storage_losses().iter().filter(|(at, p)| *at <= step && is_client(*p));
    let forgot: Vec<(u32, ProcessId)> = forgot.copied().collect();
    let one = |(at, p): &(u32, ProcessId)| say!(language, "{p} (step {at})", "{p}（第 {at} 步）");
    let who = list(language, forgot.iter().map(one));
    let description = say!(
        language,
        "By then {who} had lost the record of earlier requests, and can mistake an old reply for a new one",
        "在此之前 {who}丢失了以往请求的记录，可能把旧的应答当作新的",
    );
    (!forgot.is_empty()).then(|| (description, forgot.iter().map(|(at, _)| *at).collect()))
}

impl RegisterProtocol for PbftProcess {
    // `ReplyConsistency` checks the replies more strictly.
    const IS_MODEL_CHECKED: bool = false;

    fn inconsistency_cause(
        engine: &dyn GlobalState<Self>,
        step: u32,
        language: Language,
    ) -> Option<(String, Vec<u32>)> {
        let causes = [
            describe_faulty_replicas(engine, step, language),
            wiped_clients_by(engine, step, language),
        ];
        causes.into_iter().flatten().reduce(|(one, steps), (other, more)| {
            (say!(language, "{one}. {other}", "{one}。{other}"), [steps, more].concat())
        })
    }

    fn register_event(output: &Output) -> Option<(StoreKey, RegisterEvent)> {
        match output.event()? {
            ReplicationEvent::Issued { request, operation, .. } => {
                let RequestedOperation(operation) = operation;
                let action = operation.to_invocation();
                Some((operation.key(), RegisterEvent::InvokeNumbered(request.timestamp, action)))
            }
            ReplicationEvent::Accepted { operation, result, .. } => {
                Some((operation.key(), operation.to_response(result)))
            }
            _ => None,
        }
    }
}
