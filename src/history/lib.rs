//! Reads and writes history files (Jepsen's formats and Bivalent's JSON), and describes the
//! verdicts of [`bivalent_consistency`] in text.
//!
//! `docs/histories.md` describes the supported files and data models.

mod action;
mod events;
mod evidence;
mod failure;
mod foreign;
mod form;
pub mod lab;
mod log;
mod number;
mod question;
mod read;
mod source;
mod tell;
mod touching;
mod write;

pub use bivalent_consistency::{Flaw, USUAL_LIMIT, Verdict};
pub use evidence::Evidence;
pub use foreign::FileKind;
pub use question::Question;
pub use read::{is_history, read};

use action::value;
use bivalent_consistency::{
    Bag, Exclusions, History, Lock, Operation, OwnedLock, Queue, Register, RegisterAction, Set,
    Value, Versioned, flaw, linearizable, sequential,
};
use bivalent_wire::words::{Explain, Language, Phrase};
use bivalent_wire::{phrase, say};

/// The maximum file size in bytes, enough for more than a million operations.
const MAX_FILE: usize = 256 * 1024 * 1024;

/// The data model of a history: the type of object that its clients share.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Model {
    Register,
    CasRegister,
    Store,
    Versioned,
    Counter,
    Set,
    Queue,
    /// An unordered queue.
    Bag,
    Lock,
    OwnedLock,
}

impl Model {
    pub const ALL: [Self; 10] = [
        Self::Register,
        Self::CasRegister,
        Self::Store,
        Self::Versioned,
        Self::Counter,
        Self::Set,
        Self::Queue,
        Self::Bag,
        Self::Lock,
        Self::OwnedLock,
    ];

    const EXPECTED: Phrase = phrase!(
        "a model: register, cas-register, kv, versioned-kv, counter, set, queue, unordered-queue, lock or owned-lock",
        "模型：register、cas-register、kv、versioned-kv、counter、set、queue、unordered-queue、lock 或 owned-lock"
    );

    pub fn name(self) -> &'static str {
        match self {
            Self::Register => "register",
            Self::CasRegister => "cas-register",
            Self::Store => "kv",
            Self::Versioned => "versioned-kv",
            Self::Counter => "counter",
            Self::Set => "set",
            Self::Queue => "queue",
            Self::Bag => "unordered-queue",
            Self::Lock => "lock",
            Self::OwnedLock => "owned-lock",
        }
    }

    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|model| model.name() == name)
    }
}

/// A history, by the type of its objects.
#[derive(Clone, Debug)]
pub enum Operations {
    Register(History<Register>),
    Versioned(History<Versioned>),
    Set(History<Set>),
    Queue(History<Queue>),
    Bag(History<Bag>),
    Lock(History<Lock>),
    OwnedLock(History<OwnedLock>),
}

/// Evaluates an expression for a history of any object type.
macro_rules! with {
    ($operations:expr, $history:ident => $body:expr) => {
        match $operations {
            $crate::Operations::Register($history) => $body,
            $crate::Operations::Versioned($history) => $body,
            $crate::Operations::Set($history) => $body,
            $crate::Operations::Queue($history) => $body,
            $crate::Operations::Bag($history) => $body,
            $crate::Operations::Lock($history) => $body,
            $crate::Operations::OwnedLock($history) => $body,
        }
    };
}
pub(crate) use with;

/// A history with the information needed to describe it: names of keys and clients, source lines
/// and times.
#[derive(Clone, Debug)]
pub struct Record {
    pub model: Model,
    pub operations: Operations,
    /// The object names, by index.
    keys: Vec<String>,
    /// The client names, by index, if they differ from the indices.
    clients: Vec<String>,
    /// The line on which each operation was invoked.
    lines: Vec<usize>,
    /// The index of each operation, if the file has several on one line. Otherwise empty.
    indices: Vec<u64>,
    failures: Vec<failure::Failure>,
    /// The initial values that `failures` rule out.
    exclusions: Exclusions,
    events: Events,
}

/// The meaning of a history's timestamps.
#[derive(Clone, Debug)]
enum Events {
    /// Real times with this many decimal places.
    Timed(u32),
    /// Event numbers in a log, from 1. Holds the line of each event.
    Lines(Vec<usize>),
    /// Like `Lines`, if several events share a line. Holds the index of each event.
    Indices(Vec<u64>),
    /// Event numbers in a simulated run, from 0. Holds the step of each event. The clients are
    /// processes.
    Steps(Vec<u32>),
}

impl Record {
    /// Creates a history without operations.
    fn empty(model: Model) -> Self {
        let operations = History { object: Lock, operations: Vec::new() };
        Self { model, ..Self::of(Operations::Lock(operations), Vec::new()) }
    }

    /// Creates a history that does not come from a file. `keys` names its objects.
    pub fn of(operations: Operations, keys: Vec<String>) -> Self {
        let model = match &operations {
            Operations::Register(_) => Model::CasRegister,
            Operations::Versioned(_) => Model::Versioned,
            Operations::Set(_) => Model::Set,
            Operations::Queue(_) => Model::Queue,
            Operations::Bag(_) => Model::Bag,
            Operations::Lock(_) => Model::Lock,
            Operations::OwnedLock(_) => Model::OwnedLock,
        };
        let lines = vec![0; with!(&operations, history => history.operations.len())];
        Self {
            model,
            operations,
            keys,
            clients: Vec::new(),
            lines,
            indices: Vec::new(),
            failures: Vec::new(),
            exclusions: Exclusions::default(),
            events: Events::Timed(0),
        }
    }

    /// Creates a register history from a simulated run. Its timestamps are indices into `steps`.
    pub fn of_run(
        initial: Value,
        operations: Vec<Operation<RegisterAction>>,
        keys: Vec<String>,
        steps: Vec<u32>,
    ) -> Self {
        let history = History { object: Register::new(initial), operations };
        let record = Self::of(Operations::Register(history), keys);
        Self { events: Events::Steps(steps), ..record }
    }

    /// Sets the initial value of the registers, written as in a history file.
    ///
    /// # Errors
    /// Returns an error if the objects are not registers: all other models have a fixed initial
    /// state.
    pub fn beginning_with(mut self, initial: &str) -> Result<Self, BadHistory> {
        let Operations::Register(history) = &mut self.operations else {
            return Err(BadHistory::NoInitial { model: self.model });
        };
        let form = form::line(initial, 1).into_iter().next().unwrap_or(form::Form::Nil);
        history.object = Register::new(value(self.model, &form));
        Ok(self)
    }

    /// The number of operations.
    pub fn len(&self) -> usize {
        self.lines.len()
    }

    pub fn is_empty(&self) -> bool {
        self.lines.is_empty()
    }

    /// Checks linearizability: whether one order that respects real time explains every response.
    pub fn linearizable(&self, limit: usize) -> Verdict {
        if let Operations::Register(history) = &self.operations {
            return touching::judge(history, |it| self.exclusions.linearizable(it, limit));
        }
        with!(&self.operations, history => touching::judge(history, |it| linearizable(it, limit)))
    }

    /// Checks a proposed order of the operations and returns its flaw, if any.
    pub fn flaw(&self, order: &[usize]) -> Option<Flaw> {
        with!(&self.operations, history => flaw(history, order))
    }

    /// Checks sequential consistency: whether one order that respects each client's program order
    /// explains every response.
    pub fn sequential(&self, limit: usize) -> Verdict {
        if let Operations::Register(history) = &self.operations {
            return self.exclusions.sequential(history, limit);
        }
        with!(&self.operations, history => sequential(history, limit))
    }
}

/// An operation as cited in an error: its line (0 if it has none) and its description.
pub type Named = (usize, String);

/// The reason why a file cannot be read as a history.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BadHistory {
    #[error("the file is too large: at most {} MiB", MAX_FILE / 1024 / 1024)]
    TooLarge,
    #[error("line {line}: expected {}, found `{found}`", expected.en)]
    Line { line: usize, expected: Phrase, found: String },
    #[error(
        "the file has no operations of clients: expected Jepsen's history.edn, history.txt or jepsen.log, or a history in Bivalent's JSON"
    )]
    Empty,
    #[error("every operation in the file failed, so there is nothing to judge")]
    AllFailed,
    #[error("the file is about transactions, which are not judged here (line {line})")]
    Transactions { line: usize },
    #[error(
        "operations of client {client} overlap, and one client does one thing at a time: {} and {}",
        named(&both[0], Language::English), named(&both[1], Language::English)
    )]
    Overlap { client: String, both: [Named; 2] },
    #[error("only registers can begin with another value, and this is a {}", model.name())]
    NoInitial { model: Model },
    #[error("{0}")]
    OtherKind(FileKind),
}

fn named((line, told): &Named, language: Language) -> String {
    match line {
        0 => format!("`{told}`"),
        _ => say!(language, "`{told}` (line {line})", "`{told}`（第 {line} 行）"),
    }
}

impl Explain for BadHistory {
    fn chinese(&self) -> String {
        match self {
            Self::TooLarge => format!("文件太大：最多 {} MiB", MAX_FILE / 1024 / 1024),
            Self::Line { line, expected, found } => {
                format!("第 {line} 行：应为{}，实为 `{found}`", expected.zh)
            }
            Self::Empty => "文件中没有客户端的操作：应为 Jepsen 的 history.edn、history.txt、jepsen.log，或 Bivalent 的 JSON 历史".to_owned(),
            Self::AllFailed => "文件中的操作全部失败，没有可以判断的内容".to_owned(),
            Self::Transactions { line } => {
                format!("文件记录的是事务（第 {line} 行），这里不判断事务")
            }
            Self::Overlap { client, both: [one, other] } => format!(
                "客户端 {client} 的操作有重叠，而一个客户端一次只做一件事：{} 和 {}",
                named(one, Language::Chinese),
                named(other, Language::Chinese)
            ),
            Self::OtherKind(kind) => kind.chinese(),
            Self::NoInitial { model } => {
                format!("只有寄存器才能指定初始值，而这里是 {}", model.name())
            }
        }
    }
}
