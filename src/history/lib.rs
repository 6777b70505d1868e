//! Reads and writes history files (Jepsen's formats and Bivalent's JSON), and describes the
//! verdicts of [`bivalent_consistency`] in text.
//!
//! `docs/histories.md` describes the supported files and data models.

mod action;
mod consistency_model;
mod describe;
mod edn;
mod events;
mod evidence;
mod failure;
mod foreign;
mod initial;
pub mod lab;
mod log;
mod number;
mod quoted_number;
mod read;
mod reason;
mod source;
mod textbook;
mod time;
mod touching;
mod value_text;
mod write;

pub use bivalent_consistency::{ConsistencyVerdict, DEFAULT_LIMIT, OrderFlaw};
pub use consistency_model::ConsistencyModel;
pub use evidence::Evidence;
pub use foreign::{FileKind, check_encoding};
pub use read::{is_history, read, unknown_operations};

use bivalent_consistency::{
    Bag, GrowOnlySet, History, Lock, LockAction, Operation, OwnedLock, Queue, QueueAction,
    Register, RegisterAction, SetAction, Value, VersionedAction, VersionedEntry,
    check_sequential_consistency, find_order_flaw,
};
use bivalent_wire::words::{Language, LocalizedError, Phrase};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

/// The maximum file size in bytes, enough for more than a million operations.
const MAX_FILE_BYTES: usize = 256 * 1024 * 1024;

/// The data model of a history: the type of object that its clients share.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DataModelKind {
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

impl DataModelKind {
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
pub enum TypedHistory {
    Register(History<Register>),
    Versioned(History<VersionedEntry>),
    Set(History<GrowOnlySet>),
    Queue(History<Queue>),
    Bag(History<Bag>),
    Lock(History<Lock>),
    OwnedLock(History<OwnedLock>),
}

/// The action of an operation in a history of any object type.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Action<'a> {
    Register(&'a RegisterAction),
    Queue(&'a QueueAction),
    Set(&'a SetAction),
    Versioned(&'a VersionedAction),
    Lock(&'a LockAction),
}

/// Evaluates an expression for a history of any object type.
macro_rules! with_history {
    ($operations:expr, $history:ident => $body:expr) => {
        match $operations {
            $crate::TypedHistory::Register($history) => $body,
            $crate::TypedHistory::Versioned($history) => $body,
            $crate::TypedHistory::Set($history) => $body,
            $crate::TypedHistory::Queue($history) => $body,
            $crate::TypedHistory::Bag($history) => $body,
            $crate::TypedHistory::Lock($history) => $body,
            $crate::TypedHistory::OwnedLock($history) => $body,
        }
    };
}
pub(crate) use with_history;

/// A history with the information needed to describe it: names of keys and clients, source lines
/// and times.
#[derive(Clone, Debug)]
pub struct RecordedHistory {
    pub model: DataModelKind,
    pub operations: TypedHistory,
    /// The object names, by index.
    keys: Vec<String>,
    /// The client names, by index, if they differ from the indices.
    clients: Vec<String>,
    /// The names that a figure gives the clients, which replace `client 0` and so on.
    client_titles: BTreeMap<u32, String>,
    /// The line on which each operation was invoked.
    lines: Vec<usize>,
    /// The index of each operation, if the file has several on one line. Otherwise empty.
    indices: Vec<u64>,
    /// The number of operations in the file that did not fail.
    operation_count: usize,
    /// The number of operations in the file that failed.
    failed_count: usize,
    failures: Vec<failure::FailedOperation>,
    /// True if the initial value of the registers that have none of their own was not stated.
    is_initial_assumed: bool,
    time_base: TimeBase,
    /// True if timestamps only order the operations of each client.
    is_untimed: bool,
    /// True if `add` was taken for an enqueue.
    assumes_queue: bool,
    /// True if the writes could have keys, but their pairs were taken for values.
    assumes_pairs: bool,
    /// True if the events were sorted by their `:time`.
    is_reordered: bool,
    /// The last line of a log, if it was skipped because it is cut.
    cut_line: Option<usize>,
}

/// The meaning of a history's timestamps.
#[derive(Clone, Debug)]
enum TimeBase {
    /// Real times, or their ranks in this list if it is not empty.
    Timed(Vec<time::Time>),
    /// Event numbers in a log, from 1. Holds the line of each event.
    Lines(Vec<usize>),
    /// Event numbers in a log with several events on one line. Holds the `:index` of each event.
    Indices(Vec<u64>),
    /// Event numbers in a simulated run, from 0. Holds the step of each event. The clients are
    /// processes.
    Steps(Vec<u32>),
    /// Columns in a text with one line per client, from 0.
    Columns,
}

impl RecordedHistory {
    /// Creates a history without operations.
    fn empty(model: DataModelKind) -> Self {
        let operations = History { object: Lock, operations: Vec::new() };
        Self { model, ..Self::of(TypedHistory::Lock(operations), Vec::new()) }
    }

    /// Creates a history that does not come from a file. `keys` names its objects.
    pub fn of(operations: TypedHistory, keys: Vec<String>) -> Self {
        let model = match &operations {
            TypedHistory::Register(_) => DataModelKind::CasRegister,
            TypedHistory::Versioned(_) => DataModelKind::Versioned,
            TypedHistory::Set(_) => DataModelKind::Set,
            TypedHistory::Queue(_) => DataModelKind::Queue,
            TypedHistory::Bag(_) => DataModelKind::Bag,
            TypedHistory::Lock(_) => DataModelKind::Lock,
            TypedHistory::OwnedLock(_) => DataModelKind::OwnedLock,
        };
        let lines = vec![0; with_history!(&operations, history => history.operations.len())];
        Self {
            model,
            operations,
            keys,
            clients: Vec::new(),
            client_titles: BTreeMap::new(),
            operation_count: lines.len(),
            failed_count: 0,
            lines,
            indices: Vec::new(),
            failures: Vec::new(),
            is_initial_assumed: false,
            time_base: TimeBase::Timed(Vec::new()),
            is_untimed: false,
            assumes_queue: false,
            assumes_pairs: false,
            is_reordered: false,
            cut_line: None,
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
        let record = Self::of(TypedHistory::Register(history), keys);
        Self { time_base: TimeBase::Steps(steps), ..record }
    }

    /// Returns the number of operations that texts state. It leaves out those that failed, and
    /// counts a drain once.
    pub fn operation_count(&self) -> usize {
        self.operation_count
    }

    /// The number of operations in the history. A drain is one for each value.
    pub fn len(&self) -> usize {
        self.lines.len()
    }

    pub fn is_empty(&self) -> bool {
        self.lines.is_empty()
    }

    fn operation(&self, index: usize) -> Operation<Action<'_>> {
        let action = match &self.operations {
            TypedHistory::Register(it) => Action::Register(&it.operations[index].action),
            TypedHistory::Versioned(it) => Action::Versioned(&it.operations[index].action),
            TypedHistory::Set(it) => Action::Set(&it.operations[index].action),
            TypedHistory::Queue(it) => Action::Queue(&it.operations[index].action),
            TypedHistory::Bag(it) => Action::Queue(&it.operations[index].action),
            TypedHistory::Lock(it) => Action::Lock(&it.operations[index].action),
            TypedHistory::OwnedLock(it) => Action::Lock(&it.operations[index].action),
        };
        with_history!(&self.operations, history => {
            let Operation { client, object, start, end, .. } = history.operations[index];
            Operation { client, object, start, end, action }
        })
    }

    /// Returns the models with a total order that apply, the strongest first. Linearizability needs
    /// times.
    pub fn strong_models(&self) -> &'static [ConsistencyModel] {
        &ConsistencyModel::STRONG[usize::from(self.is_untimed)..]
    }

    /// Returns the verdict for each of [`Self::strong_models`].
    fn strong_verdicts(&self, limit: usize) -> Vec<ConsistencyVerdict> {
        if self.is_untimed {
            return vec![self.sequential(limit)];
        }
        let linearizable = self.linearizable(limit);
        let sequential = self.sequential_given(&linearizable, limit);
        vec![linearizable, sequential]
    }

    /// Checks sequential consistency, without a search if the history is linearizable.
    fn sequential_given(
        &self,
        linearizable: &ConsistencyVerdict,
        limit: usize,
    ) -> ConsistencyVerdict {
        // Equal timestamps can leave a client's own operations unordered in real time.
        if let ConsistencyVerdict::Yes { order } = linearizable
            && with_history!(&self.operations, history => touching::keeps_program_order(history, order))
        {
            return linearizable.clone();
        }
        self.sequential(limit)
    }

    /// Checks linearizability: whether one order that respects real time explains every response.
    /// In a history without times, only the operations of one client are ordered in real time.
    pub fn linearizable(&self, limit: usize) -> ConsistencyVerdict {
        if self.is_untimed {
            return self.sequential(limit);
        }
        with_history!(&self.operations, history => touching::check_in_program_order(history, limit))
    }

    /// Checks a proposed order of the operations, and returns the reason why it is not a valid
    /// linearization, if any.
    pub fn flaw(&self, order: &[usize]) -> Option<OrderFlaw> {
        with_history!(&self.operations, history => find_order_flaw(history, order))
    }

    /// Checks sequential consistency: whether one order that respects each client's program order
    /// explains every response.
    pub fn sequential(&self, limit: usize) -> ConsistencyVerdict {
        with_history!(&self.operations, history => check_sequential_consistency(history, limit))
    }
}

/// An operation as cited in an error: its line (0 if it has none) and its description.
pub type CitedOperation = (usize, String);

/// The reason why a file cannot be read as a history.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum HistoryError {
    #[error("the file is too large: at most {} MiB", MAX_FILE_BYTES / 1024 / 1024)]
    TooLarge,
    #[error("line {line}: expected {}, found `{found}`", expected.en)]
    Line { line: usize, expected: Phrase, found: String },
    #[error(
        "the file has no operations of clients: expected Jepsen's history.edn, history.txt or jepsen.log, a history in Bivalent's JSON, or lines such as `P1: W(x)1`"
    )]
    Empty,
    #[error("every operation in the file failed, so there is nothing to check")]
    AllFailed,
    #[error("the file is about transactions, which are not judged here (line {line})")]
    Transactions { line: usize },
    #[error(
        "operations of client {client} overlap, and one client does one thing at a time: {} and {}",
        cite(&both[0], Language::English), cite(&both[1], Language::English)
    )]
    Overlap { client: String, both: [CitedOperation; 2] },
    #[error(
        "the order of lines {} and {} contradicts their {field}. If all clients share one {field}, sort the events by it. If the lines are in the order in which the events happened, remove that field",
        lines[0], lines[1]
    )]
    OutOfOrder { field: &'static str, lines: [usize; 2] },
    #[error(
        "`{0}` gives no initial values: expected one value for all registers, or keys of the history with their values, as in x=1,y=2"
    )]
    InitialValues(String),
    #[error("only registers can have a custom initial value, and this is a {}", model.name())]
    NoInitial { model: DataModelKind },
    #[error("{0}")]
    OtherKind(FileKind),
}

impl HistoryError {
    /// Returns the faulty line, counted from 1, if the error has one.
    pub fn line(&self) -> Option<usize> {
        match self {
            Self::Line { line, .. }
            | Self::Transactions { line }
            | Self::OutOfOrder { lines: [_, line], .. }
            | Self::Overlap { both: [_, (line, _)], .. } => Some(*line).filter(|line| *line > 0),
            _ => None,
        }
    }

    /// Explains the error to a reader who is already looking at its [line](Self::line).
    pub fn reason(&self, language: Language) -> String {
        let Self::Line { expected, found, .. } = self else { return self.explain(language) };
        let expected = expected.say(language);
        say!(language, "expected {expected}, found `{found}`", "应为{expected}，实为 `{found}`")
    }
}

fn cite((line, description): &CitedOperation, language: Language) -> String {
    match line {
        0 => format!("`{description}`"),
        _ => say!(language, "`{description}` (line {line})", "`{description}`（第 {line} 行）"),
    }
}

impl LocalizedError for HistoryError {
    fn chinese(&self) -> String {
        match self {
            Self::TooLarge => format!("文件太大：最多 {} MiB", MAX_FILE_BYTES / 1024 / 1024),
            Self::Line { line, .. } => format!("第 {line} 行：{}", self.reason(Language::Chinese)),
            Self::Empty => "文件中没有客户端的操作：应为 Jepsen 的 history.edn、history.txt、jepsen.log，Bivalent 的 JSON 历史，或 `P1: W(x)1` 这样的行".to_owned(),
            Self::AllFailed => "文件中的操作全部失败，没有可以检查的内容".to_owned(),
            Self::Transactions { line } => {
                format!("文件记录的是事务（第 {line} 行），这里不支持事务")
            }
            Self::Overlap { client, both: [one, other] } => format!(
                "客户端 {client} 的操作有重叠，而同一客户端的操作必须串行：{} 和 {}",
                cite(one, Language::Chinese),
                cite(other, Language::Chinese)
            ),
            Self::OutOfOrder { field, lines: [one, other] } => format!(
                "第 {one} 行和第 {other} 行的先后与它们的 {field} 矛盾。如果所有客户端共用一个 {field}，请按它给事件排序；如果各行已按事件发生的顺序排列，请删除这个字段"
            ),
            Self::InitialValues(text) => format!(
                "`{text}` 不是初始值：应为所有寄存器共同的一个值，或者历史中的键及其值，例如 x=1,y=2"
            ),
            Self::OtherKind(kind) => kind.chinese(),
            Self::NoInitial { model } => {
                format!("只有寄存器才能指定初始值，而这里是 {}", model.name())
            }
        }
    }
}
