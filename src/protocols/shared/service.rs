//! The replicated state machine of the log-based protocols: a register, and one client per server
//! that reads and writes it.
//!
//! A client looks for the leader and retries its request until it gets a reply. The state machine
//! records each client's last operation and its result, so a request that appears twice in the log
//! is executed only once.

use super::access::{self, OptionalKey, Output, Workload, is_next_write, value_to_write};
use bivalent_engine::check::{RegisterEvent, StoreKey, Value};
use bivalent_engine::run::{InputSpec, StateEntry};
use bivalent_engine::sim::{Context, Effects, Process, ProcessId, Time};
use bivalent_wire::words::{Language, or_dash};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

/// A client request. Retries use the same serial number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Request {
    pub client: ProcessId,
    /// The client's serial number for this request, starting at 1.
    pub number: u32,
    /// The value to write, or `None` for a read.
    pub writes: Option<Value>,
}

/// The state machine: one register, and the last operation of each client.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct StateMachine {
    pub value: Value,
    /// The serial number and result of each client's last operation.
    sessions: BTreeMap<ProcessId, (u32, Value)>,
}

impl StateMachine {
    /// True if this request, or a later one from the same client, has been executed.
    pub fn has_executed(&self, request: Request) -> bool {
        self.sessions.get(&request.client).is_some_and(|(last, _)| *last >= request.number)
    }

    /// Executes a request and returns its result. A duplicate returns the cached result, unless
    /// `skip_deduplication` is set.
    pub fn execute(&mut self, request: Request, skip_deduplication: bool) -> Value {
        let Request { client, number, writes } = request;
        if let Some((last, answer)) = self.sessions.get(&client)
            && *last >= number
            && !skip_deduplication
        {
            return *answer;
        }
        self.value = writes.unwrap_or(self.value);
        self.sessions.insert(client, (number, self.value));
        self.value
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Client {
    /// The pending operation, if any: `Some(value)` for a write, `None` for a read.
    pub operation: Option<Option<Value>>,
    /// The number of operations invoked so far.
    pub begun: u32,
    /// The server that the last request was sent to.
    pub target: Option<ProcessId>,
    /// True if the server that was last contacted is not the leader and could not redirect the
    /// client.
    pub is_refused: bool,
}

impl Client {
    /// Returns the client's state after a crash of its server. Serial numbers are not reused.
    pub fn after_reboot(self) -> Self {
        Self { begun: self.begun, ..Self::default() }
    }

    /// Returns the two rows that show the register's value and the client's current operation.
    pub fn state_entries(self, store: &StateMachine, language: Language) -> [StateEntry; 2] {
        let does = match self.operation {
            Some(Some(value)) => say!(language, "writes {value}", "写入 {value}"),
            Some(None) => say!(language, "reads", "读取"),
            None => or_dash(None::<u32>),
        };
        let register = StateEntry::new(phrase!("register", "寄存器"), store.value);
        [register, StateEntry::new(phrase!("its client", "它的客户端"), does)]
    }
}

/// An event that a server of a replicated log reports to the property monitors.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ServerOutput {
    /// The server became leader of this term or ballot.
    BecameLeader(u32),
    /// The server applied its log up to this index. The second field is the last command applied,
    /// if any.
    Applied(u32, Option<Value>),
    /// A client invoked or completed an operation.
    Client(Output),
    /// Marks a step that earlier versions of Bivalent executed differently. Outputs are hashed into
    /// a run's digest, so scenario URLs saved by those versions stop matching at exactly this step.
    Corrected,
}

impl ServerOutput {
    /// Converts the output to an event for the consistency checker.
    pub fn to_register_event(&self) -> Option<(StoreKey, RegisterEvent)> {
        if let Self::Client(output) = self { Some(output.to_register_event()) } else { None }
    }

    pub fn describe(&self, language: Language) -> Option<String> {
        Some(match self {
            Self::BecameLeader(_) | Self::Corrected => return None,
            Self::Applied(index, _) => {
                say!(language, "applies its log up to index {index}", "把日志执行到索引 {index}")
            }
            Self::Client(output) => {
                let description = output.describe(language);
                say!(language, "{description} as a client", "作为客户端{description}")
            }
        })
    }

    /// Returns the command applied or the value read, if any.
    pub fn result_value(&self) -> Option<Value> {
        match self {
            Self::Applied(_, command) => *command,
            Self::Client(output) => output.value_read(),
            Self::BecameLeader(_) | Self::Corrected => None,
        }
    }
}

/// The reason why a client ignores an input or a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ClientIgnoreReason {
    /// Clients are disabled in this scenario.
    NoClients,
    /// The client is still waiting for an earlier operation to complete.
    Busy,
    /// The reply is for an operation that the client no longer waits for.
    StaleReply,
}

/// A server with a co-located client. The provided methods implement the client.
pub trait ClientHost: Process<Output = ServerOutput> {
    /// The timer that starts the client's next operation.
    const NEXT_OPERATION_TIMER: Self::Timer;
    /// The timer that makes the client retry its request.
    const RETRY_TIMER: Self::Timer;

    fn client(&mut self) -> &mut Client;

    /// Returns the leader, if the server knows one.
    fn leader(&self) -> Option<ProcessId>;

    fn workload(&self) -> Workload;

    /// Returns the time that the client waits for a reply before it tries the next server, or
    /// `None` if there are no clients.
    fn client_timeout(&self) -> Option<Time>;

    fn request_message(request: Request) -> Self::Message;

    fn ignore_reason(why: ClientIgnoreReason) -> Self::Reason;

    fn schedule_next_operation(&mut self, fx: &mut Effects<Self>) {
        let begun = self.client().begun;
        self.workload().schedule_next(begun, Self::NEXT_OPERATION_TIMER, fx);
    }

    /// Invokes the operation given by `input`, or the next one of the workload.
    fn invoke(&mut self, cx: Context, input: Option<access::Input>, fx: &mut Effects<Self>) {
        if self.client_timeout().is_none() {
            return fx.ignored(Self::ignore_reason(ClientIgnoreReason::NoClients));
        }
        let leader = self.leader();
        let client = self.client();
        if client.operation.is_some() {
            return fx.ignored(Self::ignore_reason(ClientIgnoreReason::Busy));
        }
        let writes = match input {
            Some(input) => matches!(input, access::Input::Write(_)),
            None => is_next_write(cx.me, client.begun),
        };
        client.begun += 1;
        let writes = writes.then(|| value_to_write(cx, cx.me, client.begun));
        client.operation = Some(writes);
        let to = leader.or(client.target).unwrap_or(cx.me);
        fx.output(ServerOutput::Client(Output::invocation(OptionalKey(None), writes)));
        self.send_request(cx, to, fx);
    }

    fn send_request(&mut self, cx: Context, to: ProcessId, fx: &mut Effects<Self>) {
        let timeout = self.client_timeout().unwrap_or_default();
        let client = self.client();
        let Some(writes) = client.operation else { return };
        (client.target, client.is_refused) = (Some(to), false);
        fx.send(to, Self::request_message(Request { client: cx.me, number: client.begun, writes }));
        fx.set_timer(Self::RETRY_TIMER, timeout, timeout);
    }

    /// Resends the request to the next server after a timeout.
    fn retry(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let last = self.client().target.unwrap_or(cx.me);
        self.send_request(cx, ProcessId((last.0 + 1) % cx.processes), fx);
    }

    /// Handles a reply from a server that is not the leader.
    fn on_not_leader(
        &mut self,
        cx: Context,
        number: u32,
        leader: Option<ProcessId>,
        fx: &mut Effects<Self>,
    ) {
        let client = *self.client();
        match leader {
            _ if client.operation.is_none() || number != client.begun => {
                fx.ignored(Self::ignore_reason(ClientIgnoreReason::StaleReply));
            }
            Some(leader) if Some(leader) != client.target => self.send_request(cx, leader, fx),
            // The retry timer will try the next server.
            _ => self.client().is_refused = true,
        }
    }

    fn on_reply(&mut self, number: u32, value: Value, fx: &mut Effects<Self>) {
        let client = self.client();
        let Some(writes) = client.operation.filter(|_| number == client.begun) else {
            return fx.ignored(Self::ignore_reason(ClientIgnoreReason::StaleReply));
        };
        client.operation = None;
        fx.output(ServerOutput::Client(Output::response(OptionalKey(None), writes, value)));
        fx.cancel_timer(Self::RETRY_TIMER);
        self.schedule_next_operation(fx);
    }
}

/// The input that submits a command directly to the leader, for runs without clients.
pub const SUBMIT_COMMAND_INPUT: InputSpec =
    InputSpec::new("command", phrase!("submit a command", "发送一条命令"))
        .with_number(phrase!("command", "命令"), 999);

pub fn describe_command(p: ProcessId, value: Value, language: Language) -> String {
    say!(language, "{p} receives command {value}", "{p} 收到命令 {value}")
}

/// Describes a request as a log entry.
pub fn describe_entry(Request { client, writes, .. }: Request, language: Language) -> String {
    match writes {
        Some(value) => say!(language, "{client} writes {value}", "{client} 写入 {value}"),
        None => say!(language, "{client} reads", "{client} 读取"),
    }
}

/// Returns the display text of a client request, such as `operation 2: write 7`.
pub fn describe_request(Request { number, writes, .. }: Request, language: Language) -> String {
    match writes {
        Some(value) => {
            say!(language, "operation {number}: write {value}", "操作 {number}：写入 {value}")
        }
        None => say!(language, "operation {number}: read", "操作 {number}：读取"),
    }
}

/// Returns the display text of a reply to a client, such as `operation 2: 7`.
pub fn describe_reply(number: u32, value: Value, language: Language) -> String {
    say!(language, "operation {number}: {value}", "操作 {number}：{value}")
}

/// Explains why a server that is not the leader rejects a command.
pub fn describe_not_leader(leader: Option<ProcessId>, language: Language) -> String {
    match leader {
        Some(p) => say!(language, "it is not the leader, {p} is", "它不是领导者，{p} 才是"),
        None => {
            say!(language, "it is not the leader and knows of none", "它不是领导者，也不知道谁是")
        }
    }
}

/// Describes the redirect from a server that is not the leader.
pub fn describe_redirect(leader: Option<ProcessId>, language: Language) -> String {
    match leader {
        Some(leader) => say!(language, "try {leader}", "请联系 {leader}"),
        None => say!(language, "leader unknown", "领导者未知"),
    }
}

impl ClientIgnoreReason {
    pub fn describe(self, language: Language) -> String {
        match self {
            Self::NoClients => say!(language, "there are no clients", "没有客户端"),
            Self::Busy => say!(
                language,
                "its client is busy with another operation",
                "它的客户端正在进行另一个操作"
            ),
            Self::StaleReply => {
                say!(language, "the client no longer needs this reply", "客户端已不需要这个应答")
            }
        }
    }
}
