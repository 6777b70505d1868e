//! The replicated state machine of the log-based protocols: a register, and one client per server
//! that reads and writes it.
//!
//! A client looks for the leader and retries its request until it gets a reply. The state machine
//! records each client's last operation and its result, so a request that appears twice in the log
//! is executed only once.

use crate::access::{self, Habit, Of, Output, would_write, written};
use bivalent_engine::check::{Event, Key, Moment, Value};
use bivalent_engine::run::{Entry, InputForm};
use bivalent_engine::sim::{Context, Effects, Process, ProcessId, Time};
use bivalent_wire::words::{Language, or_dash};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

/// A client request. Retries use the same serial number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    pub client: ProcessId,
    /// The serial number, from 1.
    pub number: u32,
    /// The value to write, or `None` for a read.
    pub writes: Option<Value>,
}

/// The state machine: one register, and the last operation of each client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Store {
    pub value: Value,
    /// The serial number and result of each client's last operation.
    done: BTreeMap<ProcessId, (u32, Value)>,
}

impl Default for Store {
    fn default() -> Self {
        Self { value: Value(0), done: BTreeMap::new() }
    }
}

impl Store {
    /// True if this request, or a later one from the same client, has been executed.
    pub fn has_executed(&self, request: Request) -> bool {
        self.done.get(&request.client).is_some_and(|(last, _)| *last >= request.number)
    }

    /// Executes a request and returns its result. A duplicate returns the cached result, unless
    /// `skip_deduplication` is set.
    pub fn execute(&mut self, request: Request, is_lax: bool) -> Value {
        let Request { client, number, writes } = request;
        if let Some((last, answer)) = self.done.get(&client)
            && *last >= number
            && !is_lax
        {
            return *answer;
        }
        self.value = writes.unwrap_or(self.value);
        self.done.insert(client, (number, self.value));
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
    pub asks: Option<ProcessId>,
    /// True if that server is not the leader and could not redirect the client.
    pub is_refused: bool,
}

impl Client {
    /// Returns the client's state after a crash of its server. Serial numbers are not reused.
    pub fn rebooted(self) -> Self {
        Self { begun: self.begun, ..Self::default() }
    }

    /// Returns the display entries for the register and the client.
    pub fn portrait(self, store: &Store, language: Language) -> [Entry; 2] {
        let does = match self.operation {
            Some(Some(value)) => say!(language, "writes {value}", "写入 {value}"),
            Some(None) => say!(language, "reads", "读取"),
            None => or_dash(None::<u32>),
        };
        let register = Entry::new(phrase!("register", "寄存器"), store.value);
        [register, Entry::new(phrase!("its client", "它的客户端"), does)]
    }
}

/// An output of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Notice {
    /// The server became leader of this term or ballot.
    Leads(u32),
    /// The server applied the entries up to this index. The value is the last command among them.
    Commits(u32, Option<Value>),
    /// A client invoked or completed an operation.
    Client(Output),
    /// Marks a step that earlier versions took differently. Outputs are part of the digest, so the check digests of their
    /// links stop matching at exactly this step.
    Corrected,
}

impl Notice {
    /// Converts the output to an event for the consistency checker.
    pub fn event(&self) -> Option<(Key, Event)> {
        if let Self::Client(output) = self { Some(output.event()) } else { None }
    }

    pub fn told(&self, language: Language) -> Option<String> {
        Some(match self {
            Self::Corrected => return None,
            Self::Leads(term) => say!(language, "leads term {term}", "领导任期 {term}"),
            Self::Commits(index, _) => {
                say!(language, "applies its log up to entry {index}", "把日志执行到条目 {index}")
            }
            Self::Client(output) => {
                let told = output.told(language);
                say!(language, "its client {told}", "它的客户端{told}")
            }
        })
    }

    /// Returns the command applied or the value read, if any.
    pub fn settles(&self) -> Option<Value> {
        match self {
            Self::Commits(_, command) => *command,
            Self::Client(output) => output.answer(),
            Self::Leads(_) | Self::Corrected => None,
        }
    }
}

/// The reason why a client ignores an input or a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Refusal {
    /// There are no clients.
    NoClients,
    /// The client has another operation pending.
    Busy,
    /// The reply is for an operation that is no longer pending.
    NotNeeded,
}

/// A server with a co-located client. The provided methods implement the client.
pub trait Hosts: Process {
    /// The timer that starts the client's next operation.
    const NEXT: Self::Timer;
    /// The timer that makes the client retry its request.
    const AGAIN: Self::Timer;

    fn client(&mut self) -> &mut Client;

    /// Returns the leader, if the server knows one.
    fn leader(&self) -> Option<ProcessId>;

    fn habit(&self) -> Habit;

    /// Returns the time that the client waits for a reply before it tries the next server, or
    /// `None` if there are no clients.
    fn patience(&self) -> Option<Time>;

    fn ask(request: Request) -> Self::Message;

    fn notice(output: Output) -> Self::Output;

    fn refusal(why: Refusal) -> Self::Reason;

    fn rest(&mut self, fx: &mut Effects<Self>) {
        let begun = self.client().begun;
        self.habit().rest(begun, Self::NEXT, fx);
    }

    /// Invokes the operation given by `input`, or the next one of the workload.
    fn begin(&mut self, cx: Context, input: Option<access::Input>, fx: &mut Effects<Self>) {
        if self.patience().is_none() {
            return fx.ignored(Self::refusal(Refusal::NoClients));
        }
        let leader = self.leader();
        let client = self.client();
        if client.operation.is_some() {
            return fx.ignored(Self::refusal(Refusal::Busy));
        }
        let writes = match input {
            Some(input) => matches!(input, access::Input::Write(_)),
            None => would_write(cx.me, client.begun),
        };
        client.begun += 1;
        let writes = writes.then(|| written(cx, cx.me, client.begun));
        client.operation = Some(writes);
        let to = leader.or(client.asks).unwrap_or(cx.me);
        let moment = writes.map_or(Moment::Reads, Moment::Writes);
        fx.output(Self::notice(Output(Of(None), moment)));
        self.send_request(cx, to, fx);
    }

    fn send_request(&mut self, cx: Context, to: ProcessId, fx: &mut Effects<Self>) {
        let (client, patience) = (*self.client(), self.patience().unwrap_or_default());
        let Some(writes) = client.operation else { return };
        (self.client().asks, self.client().is_refused) = (Some(to), false);
        fx.send(to, Self::ask(Request { client: cx.me, number: client.begun, writes }));
        fx.set_timer(Self::AGAIN, patience, patience);
    }

    /// Resends the request to the next server after a timeout.
    fn repeat(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let last = self.client().asks.unwrap_or(cx.me);
        self.send_request(cx, ProcessId((last.0 + 1) % cx.processes), fx);
    }

    /// Handles a reply from a server that is not the leader.
    fn on_elsewhere(
        &mut self,
        cx: Context,
        number: u32,
        leader: Option<ProcessId>,
        fx: &mut Effects<Self>,
    ) {
        let client = *self.client();
        match leader {
            _ if client.operation.is_none() || number != client.begun => {
                fx.ignored(Self::refusal(Refusal::NotNeeded));
            }
            Some(leader) if Some(leader) != client.asks => self.send_request(cx, leader, fx),
            // The retry timer will try the next server.
            _ => self.client().is_refused = true,
        }
    }

    fn on_done(&mut self, number: u32, value: Value, fx: &mut Effects<Self>) {
        let client = self.client();
        let Some(writes) = client.operation.filter(|_| number == client.begun) else {
            return fx.ignored(Self::refusal(Refusal::NotNeeded));
        };
        client.operation = None;
        let moment = writes.map_or(Moment::HasRead(value), Moment::HasWritten);
        fx.output(Self::notice(Output(Of(None), moment)));
        fx.cancel_timer(Self::AGAIN);
        self.rest(fx);
    }
}

/// The input that submits a command directly to the leader, for runs without clients.
pub const COMMAND: InputForm = InputForm {
    name: "command",
    title: phrase!("give it a command", "给它一条命令"),
    number: Some(phrase!("command", "命令")),
    high: 999,
    is_process: false,
};

pub fn given(p: ProcessId, value: Value, language: Language) -> String {
    say!(language, "{p} is given the command {value}", "给 {p} 命令 {value}")
}

/// Describes a request as a log entry.
pub fn entry(Request { client, writes, .. }: Request, language: Language) -> String {
    match writes {
        Some(value) => say!(language, "{client} writes {value}", "{client} 写入 {value}"),
        None => say!(language, "{client} reads", "{client} 读取"),
    }
}

/// Describes a request message.
pub fn asked(Request { number, writes, .. }: Request, language: Language) -> String {
    match writes {
        Some(value) => {
            say!(language, "operation {number}: write {value}", "操作 {number}：写入 {value}")
        }
        None => say!(language, "operation {number}: read", "操作 {number}：读取"),
    }
}

/// Describes a reply message.
pub fn answered(number: u32, value: Value, language: Language) -> String {
    say!(language, "operation {number}: {value}", "操作 {number}：{value}")
}

/// Explains why a server that is not the leader rejects a command.
pub fn no_leader(leader: Option<ProcessId>, language: Language) -> String {
    match leader {
        Some(p) => say!(language, "it does not lead, {p} does", "它不是领导者，{p} 才是"),
        None => {
            say!(language, "it does not lead, and knows no leader", "它不是领导者，也不知道谁是")
        }
    }
}

/// Describes the redirect from a server that is not the leader.
pub fn sent_on(leader: Option<ProcessId>, language: Language) -> String {
    match leader {
        Some(leader) => say!(language, "ask {leader}", "去问 {leader}"),
        None => say!(language, "knows no leader", "不知道谁是领导者"),
    }
}

impl Refusal {
    pub fn told(self, language: Language) -> String {
        match self {
            Self::NoClients => say!(language, "there are no clients", "没有客户端"),
            Self::Busy => {
                say!(language, "its client is at another operation", "它的客户端正在进行另一个操作")
            }
            Self::NotNeeded => say!(
                language,
                "the client does not need this answer any more",
                "客户端已不需要这个应答"
            ),
        }
    }
}
