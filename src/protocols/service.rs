//! The service that servers with one log offer: a register, and a client beside each server that reads and writes it.
//!
//! A client looks for the leader, and repeats what it asks until it is answered. The store remembers the last operation of
//! each client and its answer, so that one that is in the log twice is executed once.

use crate::access::{self, Habit, Of, Output, would_write, written};
use bivalent_engine::check::{Event, Key, Moment, Value};
use bivalent_engine::run::{Entry, InputForm};
use bivalent_engine::sim::{Context, Effects, Process, ProcessId, Time};
use bivalent_wire::words::{Language, or_dash};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

/// An operation of a client. It has the same number whenever the client repeats it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    pub client: ProcessId,
    /// From 1.
    pub number: u32,
    /// What it writes; it reads if this is nothing.
    pub writes: Option<Value>,
}

/// The state machine: one register, and the last operation of each client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Store {
    pub value: Value,
    /// The number of the operation, and its answer.
    done: BTreeMap<ProcessId, (u32, Value)>,
}

impl Default for Store {
    fn default() -> Self {
        Self { value: Value(0), done: BTreeMap::new() }
    }
}

impl Store {
    /// True if the client has had an answer to this operation, or to a later one.
    pub fn has_executed(&self, request: Request) -> bool {
        self.done.get(&request.client).is_some_and(|(last, _)| *last >= request.number)
    }

    /// Returns the answer. An operation that was executed before gets its old one, unless the store `is_lax`.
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
    /// What it waits for: the value that it writes; nothing if it reads.
    pub operation: Option<Option<Value>>,
    /// How many operations it has begun.
    pub begun: u32,
    /// Whom it asks.
    pub asks: Option<ProcessId>,
    /// True if that one does not lead, and knows nobody else to ask.
    pub is_refused: bool,
}

impl Client {
    /// The client after a crash of the server beside it. Numbers stay used.
    pub fn rebooted(self) -> Self {
        Self { begun: self.begun, ..Self::default() }
    }

    /// What people see of a server and its client.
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

/// What a server tells.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Notice {
    /// It leads this term, or this ballot.
    Leads(u32),
    /// It applies the entries up to this index, of which this was the last command.
    Commits(u32, Option<Value>),
    /// A client begins or ends an operation.
    Client(Output),
    /// Marks a step that earlier versions took differently. Outputs are part of the digest, so the check digests of their
    /// links stop matching at exactly this step.
    Corrected,
}

impl Notice {
    /// The same for those who judge the answers.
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

    /// The value that it settles.
    pub fn settles(&self) -> Option<Value> {
        match self {
            Self::Commits(_, command) => *command,
            Self::Client(output) => output.answer(),
            Self::Leads(_) | Self::Corrected => None,
        }
    }
}

/// Why a client, or a server for it, ignores something.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Refusal {
    /// There are no clients.
    NoClients,
    /// The client is at another operation.
    Busy,
    /// The client does not need this answer any more.
    NotNeeded,
}

/// A server with a client beside it.
pub trait Hosts: Process {
    /// The client begins its next operation.
    const NEXT: Self::Timer;
    /// The client has waited long enough for an answer.
    const AGAIN: Self::Timer;

    fn client(&mut self) -> &mut Client;

    /// Who leads, as far as the server knows.
    fn leader(&self) -> Option<ProcessId>;

    fn habit(&self) -> Habit;

    /// How long the client waits for an answer before it asks the next server; `None` if there are no clients.
    fn patience(&self) -> Option<Time>;

    fn ask(request: Request) -> Self::Message;

    fn notice(output: Output) -> Self::Output;

    fn refusal(why: Refusal) -> Self::Reason;

    fn rest(&mut self, fx: &mut Effects<Self>) {
        let begun = self.client().begun;
        self.habit().rest(begun, Self::NEXT, fx);
    }

    /// Begins an operation: the one that somebody asks for, or its next.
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

    /// No answer came: it asks the next server.
    fn repeat(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let last = self.client().asks.unwrap_or(cx.me);
        self.send_request(cx, ProcessId((last.0 + 1) % cx.processes), fx);
    }

    /// The server that it asked does not lead.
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
            // It will ask the next server in a while.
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

/// To give the leader a command, where there is no client.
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

/// A request as an entry of a log.
pub fn entry(Request { client, writes, .. }: Request, language: Language) -> String {
    match writes {
        Some(value) => say!(language, "{client} writes {value}", "{client} 写入 {value}"),
        None => say!(language, "{client} reads", "{client} 读取"),
    }
}

/// A request on its way to a server.
pub fn asked(Request { number, writes, .. }: Request, language: Language) -> String {
    match writes {
        Some(value) => {
            say!(language, "operation {number}: write {value}", "操作 {number}：写入 {value}")
        }
        None => say!(language, "operation {number}: read", "操作 {number}：读取"),
    }
}

/// An answer on its way to a client.
pub fn answered(number: u32, value: Value, language: Language) -> String {
    say!(language, "operation {number}: {value}", "操作 {number}：{value}")
}

/// Why a server that does not lead takes no command.
pub fn no_leader(leader: Option<ProcessId>, language: Language) -> String {
    match leader {
        Some(p) => say!(language, "it does not lead, {p} does", "它不是领导者，{p} 才是"),
        None => {
            say!(language, "it does not lead, and knows no leader", "它不是领导者，也不知道谁是")
        }
    }
}

/// The answer of a server that does not lead.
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
