//! What a person is shown: plain data, in the words of one language.

use super::command::Clocks;
use super::curve::CurveView;
use super::explore::{Explored, Searched};
use super::failures::FailureRow;
use super::lab::LabView;
use super::ledger::{AccountView, Gathering, LedgerView};
use super::outlook::Outlook;
use super::overlay::OverlayAnswer;
use super::status::{EventKind, FailureModel, ProcessStatus, Status, Turn};
use super::task::{Attempt, Checklist, Outcome, Posed};
use crate::words::{Language, Phrase, percent};
use crate::{phrase, say};
use serde::{Deserialize, Serialize};

/// The answer to a [`Request`](super::Request).
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Response {
    /// The number of the request.
    pub id: u32,
    pub answer: Answer,
    /// What the run's log has that the sender of the request lacks.
    pub news: Option<News>,
}

/// How a command changed the log of the run that is shown.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct News {
    /// The first step that may have changed: events known from there on no longer hold.
    pub changed: Option<u32>,
    /// The missing events around the present step.
    pub events: Events,
}

/// The answer to a command.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum Answer {
    /// The run at its present step.
    View(Box<View>),
    /// Events that were asked for.
    Events(Events),
    /// The protocols and their scenarios.
    Gallery(Gallery),
    /// The run after stepping until a condition held.
    Ran {
        /// The run as it is now.
        view: Box<View>,
        met: bool,
    },
    /// For each intervention, why it is not possible; null if it is.
    Possible(Vec<Option<String>>),
    /// The progress of a search, or its result.
    Explored(Explored),
    /// The result of one round of a search.
    Searched(Box<Searched>),
    /// The valence of the run.
    Outlook(Outlook),
    /// How many of the reruns violated the property.
    Retried { violated: u32, runs: u32 },
    /// A row of the table of failure models; null after the last one.
    Failures(Option<FailureRow>),
    /// The differences between two branches.
    Comparison(Box<Comparison>),
    /// Message counts by sender and receiver.
    Matrix(Matrix),
    /// One story under two protocols; empty if the run has none beside it.
    SideBySide(Vec<super::Telling>),
    /// The tree of branches, to be kept.
    Kept(String),
    /// A run's space-time diagram, as SVG text.
    Drawing(String),
    /// The run's link in the form that was asked for: the fragment, `#` included.
    Link(String),
    /// The run as a file.
    File(File),
    /// The state of each condition.
    Judged(Vec<Judgement>),
    /// How what is open stands to a task.
    Attempted(Attempt),
    /// The conditions of a task.
    Checklist(Checklist),
    /// The tasks of which what is open would be a solution.
    Posed(Box<Posed>),
    /// What the run shows if it goes on by itself.
    Outcome(Outcome),
    /// The answer of an overlay: its view, if it was opened or changed.
    Overlay(OverlayAnswer),
    /// A history of operations as it is now.
    Lab(Box<LabView>),
    /// Done, without a result.
    Nothing,
    /// The mistakes in a program, which changed nothing.
    Mistakes(Vec<MistakeView>),
    /// The command could not be carried out; nothing changed. Scripts get a rejected promise instead.
    #[cfg_attr(test, ts(skip))]
    Error {
        /// What is wrong and what to do, in words.
        message: String,
    },
}

/// An exported file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct File {
    /// A suitable file name.
    pub name: String,
    /// The media type.
    pub media: String,
    pub content: Content,
    /// What to know about it, in words.
    pub remark: Option<String>,
}

/// The content of a file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "FileContent"))]
#[serde(rename_all = "camelCase")]
pub enum Content {
    Text(String),
    /// A binary file.
    Bytes(Vec<u8>),
}

impl Content {
    /// The bytes of the file.
    pub fn bytes(&self) -> &[u8] {
        match self {
            Self::Text(text) => text.as_bytes(),
            Self::Bytes(bytes) => bytes,
        }
    }
}

/// The state of a condition.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Judgement {
    /// True if it holds.
    pub met: bool,
    /// For a condition that counts something: (present number, required number).
    pub progress: Option<(u32, u32)>,
}

/// A run at one step.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct View {
    /// The protocol's name in links.
    pub protocol: String,
    /// The lesson about it, by name.
    pub lesson: Option<String>,
    /// What the run is called.
    pub title: String,
    /// What there is to see in it.
    pub about: String,
    /// The same story under another protocol.
    pub beside: Option<Beside>,
    /// The rules of the algorithm that are switched off.
    pub broken_rules: Vec<BrokenRule>,
    /// The built-in scenario that it began as.
    pub scenario: Option<String>,
    /// The program of a protocol that a visitor wrote.
    pub program: Option<ProgramView>,
    /// The step that is shown.
    pub step: u32,
    /// The known length of this branch. The run may go on.
    pub steps: u32,
    /// The step that the link asked for.
    pub target: u32,
    /// Virtual time at this step, in microseconds.
    pub now: u64,
    /// The next step, if there is one.
    pub coming: Option<Coming>,
    /// True if pending events happen in the order of their due times. In an asynchronous schedule any may be next.
    pub timed: bool,
    /// True if nothing more happens without an intervention.
    pub quiescent: bool,
    /// A digest of everything up to this step, 16 hexadecimal digits.
    pub digest: String,
    /// The properties with their verdicts.
    pub lanes: Vec<Lane>,
    /// The processes by number.
    pub processes: Vec<ProcessView>,
    /// The messages in transit. Of very many, only the next to arrive and those that are held.
    pub messages: Vec<MessageView>,
    /// How many messages are in transit, unlisted ones included.
    pub under_way: u32,
    /// The links that the protocol uses, (from, to); empty if each process sends to all others.
    pub topology: Vec<(u32, u32)>,
    /// The links that are cut, (from, to).
    pub cuts: Vec<(u32, u32)>,
    /// The default quality of a link.
    pub quality: QualityView,
    /// The links that have a quality of their own.
    pub links: Vec<LinkView>,
    /// True if nothing happens by itself, so that messages can be drawn anywhere in the run.
    pub by_hand: bool,
    /// The clocks whose timestamps stand at the events.
    pub clocks: Clocks,
    /// The minimum latency of a link, in microseconds.
    pub base: u64,
    /// The latency per unit of distance, in microseconds.
    pub per_unit: u64,
    /// The maximum random latency, in milliseconds.
    pub jitter: u32,
    /// True if links are FIFO.
    pub fifo: bool,
    /// What happened in this step, in one sentence.
    pub happened: String,
    /// The branches in the order in which they were made.
    pub branches: Vec<BranchView>,
    /// True if there is a gesture to undo.
    pub can_undo: bool,
    /// True if there is a gesture to redo.
    pub can_redo: bool,
    /// The link of exactly this run at this step: the fragment, `#` included.
    pub link: String,
    /// What to know about this run: an intervention that did not apply, a link of another version.
    pub warnings: Vec<String>,
    /// The notes that the link carries.
    pub notes: Vec<Note>,
    /// The parameters of the scenario.
    pub parameters: Vec<ParameterView>,
    /// The requests that a process accepts.
    pub inputs: Vec<InputView>,
    /// The timing model as in a link: `timed`, `async`, `gst.300`.
    pub schedule: String,
    /// The timing model in words.
    pub schedule_title: String,
    /// What a crash erases, as in a link: `stable.lost.kept.lost`.
    pub crashes: String,
    /// What a crash erases, in words.
    pub crashes_title: String,
    /// The kinds of messages in the run so far: (as in code, in words).
    pub kinds: Vec<(String, String)>,
    /// The names of proposed values, by number; empty if they are shown as numbers.
    pub values: Vec<String>,
    /// The Byzantine behaviours that a process can be given: (as in a link, in words). Empty if the protocol has no
    /// Byzantine faults.
    pub conducts: Vec<(String, String)>,
    /// How many Byzantine processes are tolerated, if the protocol has such faults.
    pub tolerated: Option<u32>,
    /// The replicated log, if the protocol has one.
    pub ledger: Option<LedgerView>,
    /// What the processes are doing together, if the protocol tells it.
    pub account: Option<AccountView>,
    /// A measure over time, if a property is about one.
    pub curve: Option<CurveView>,
}

impl View {
    /// How many messages are under way that are not listed.
    pub fn unlisted(&self) -> usize {
        (self.under_way as usize).saturating_sub(self.messages.len())
    }

    pub fn process(&self, id: u32) -> Option<&ProcessView> {
        self.processes.iter().find(|process| process.id == id)
    }

    /// A message under way by its name.
    pub fn message(&self, id: &str) -> Option<&MessageView> {
        self.messages.iter().find(|message| message.id == id)
    }

    /// A process's name, also of one that is not in the view.
    pub fn name(&self, id: u32) -> String {
        self.process(id).map_or_else(|| format!("p{id}"), |process| process.name.clone())
    }
}

/// The next step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Coming {
    /// Virtual time, in microseconds.
    pub time: u64,
    /// The message that will be delivered, or lost at its receiver.
    pub message: Option<String>,
    /// The timer that will fire.
    pub timer: Option<String>,
    /// The process at which it will happen.
    pub process: Option<u32>,
    /// False if it changes nothing, like a message that is ignored.
    pub matters: bool,
    /// True if it violates a property that holds so far.
    pub violates: bool,
}

impl Coming {
    /// How long the step is shown when a run plays at normal speed, in milliseconds. Virtual time does
    /// not count: steps arranged by hand all happen at one moment, and a reader follows events.
    pub fn duration(&self) -> u32 {
        match (self.violates, self.matters, self.process) {
            // Whoever watches is to see what leads to it.
            (true, ..) => 1500,
            (_, true, _) => 500,
            (_, false, Some(_)) => 200,
            // Nothing happens at all: the run waits for an intervention.
            (_, false, None) => 20,
        }
    }
}

/// A rule of the algorithm that is switched off. What happens in such a run says nothing against the algorithm.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct BrokenRule {
    /// The rule in a sentence: `Rule broken: promises are not written to disk`.
    pub title: String,
    /// The parameter that switches it off.
    pub parameter: String,
    /// The value of that parameter that restores it.
    pub restored: String,
}

/// A title and the rules that are broken, for a place that has one line for both.
pub fn heading(title: &str, broken_rules: &[BrokenRule]) -> String {
    let rules = broken_rules.iter().map(|rule| rule.title.as_str());
    std::iter::once(title).chain(rules).collect::<Vec<_>>().join(" · ")
}

/// Link quality as it is set. Probabilities are in thousandths.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct QualityView {
    /// The probability that a message is lost.
    pub loss: u16,
    /// The probability that a message arrives twice.
    pub duplicate: u16,
    /// The probability that later messages overtake one.
    pub reorder: u16,
    /// The latency added to that of the distance, in milliseconds.
    pub slow: u32,
}

/// One direction of a link.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LinkView {
    /// The sender.
    pub from: u32,
    /// The receiver.
    pub to: u32,
    /// How well it works.
    pub quality: QualityView,
}

/// A property with its verdict.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Lane {
    /// Its name in scripts: `agreement`.
    pub name: String,
    /// Its name in words.
    pub title: String,
    pub verdict: Status,
    /// The verdict in words.
    pub verdict_title: String,
    /// The reason, in a sentence.
    pub why: String,
    /// The evidence: steps that prove the verdict.
    pub witness: Vec<u32>,
    /// The changes of the verdict: (first step, verdict).
    pub strip: Vec<(u32, Status)>,
    /// The history of operations that it judges, as a link under which it can be edited.
    pub history: Option<String>,
}

/// A process.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ProcessView {
    /// Its number.
    pub id: u32,
    /// Its name.
    pub name: String,
    pub status: ProcessStatus,
    /// Its status in words.
    pub status_title: String,
    /// Its horizontal position, 0 to 1000.
    pub x: i32,
    /// Its vertical position, 0 to 1000.
    pub y: i32,
    /// The reading of its clock, in microseconds.
    pub clock: u64,
    /// The offset of that clock, in microseconds.
    pub clock_offset: i64,
    /// The drift of that clock, in parts per million.
    pub clock_drift: i32,
    /// The most important values of its state.
    pub glance: Vec<Field>,
    /// Its volatile state.
    pub state: Vec<Field>,
    /// Its stable state.
    pub stable: Vec<Field>,
    /// Its pending timers.
    pub timers: Vec<TimerView>,
    /// The possible outcomes of its next random choice, in words; empty if it makes none.
    pub choices: Vec<String>,
    /// The quorum that it is gathering.
    pub gathering: Option<Gathering>,
    /// The value that it decided.
    pub decided: Option<u32>,
    /// If it will crash during its next event: after how many effects.
    pub doomed: Option<u32>,
    /// Its failure model.
    pub fails: FailureModel,
    /// True if it is or was Byzantine. No property covers it.
    pub traitor: bool,
    /// Its present Byzantine behaviour: (as in a link, in words).
    pub conduct: Option<(String, String)>,
    /// The messages that it can replay, the oldest first.
    pub seen: Vec<Memento>,
}

/// A message that a Byzantine process can replay.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Memento {
    /// Its name: `2-4`.
    pub id: String,
    /// The sender.
    pub from: u32,
    /// The receiver.
    pub to: u32,
    /// Its kind in words.
    pub title: String,
    /// Its content in words.
    pub text: String,
}

/// A part of a message that a Byzantine sender can forge.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Part {
    /// Its name in links.
    pub name: String,
    /// Its name in words.
    pub title: String,
    /// Its present value, if that is a number.
    pub value: Option<u32>,
    /// The values that it can take, by number; empty if it takes any number.
    pub options: Vec<String>,
    /// The signer, if that is not the sender. Then it cannot be forged.
    pub sealed: Option<u32>,
}

/// A labelled value.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Field {
    /// Its label, in words.
    pub name: String,
    /// Its present value.
    pub value: String,
    /// The proposed value in it, for its colour and shape.
    pub mark: Option<u32>,
    /// True if this step changed it.
    pub changed: bool,
    /// Its value before this step, if that changed it.
    pub was: Option<String>,
}

/// A pending timer.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TimerView {
    /// Its name: `2-4`.
    pub id: String,
    /// Its purpose, in words.
    pub title: String,
    /// When it fires, in microseconds.
    pub due: u64,
}

/// A message in transit.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MessageView {
    /// Its name: `2-4`.
    pub id: String,
    /// The sender.
    pub from: u32,
    /// The receiver.
    pub to: u32,
    /// Its kind, as in code: `prepare`.
    pub kind: String,
    /// Its kind in words.
    pub title: String,
    /// Its content in words.
    pub text: String,
    /// The proposed value that it carries.
    pub mark: Option<u32>,
    /// When it was sent, in microseconds.
    pub sent: u64,
    /// When it arrives, in microseconds.
    pub due: u64,
    /// True if it is held back by hand.
    pub held: bool,
    /// The step that sent it.
    pub sent_step: u32,
    /// True if a Byzantine process forged it or sent it out of turn.
    pub forged: bool,
    /// What can be forged in it, if its sender is Byzantine.
    pub parts: Vec<Part>,
}

/// Events of one branch.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Events {
    /// The number of the branch.
    pub branch: u32,
    /// The step of the first event in the list.
    pub from: u32,
    /// The events, one a step.
    pub events: Vec<EventView>,
}

/// An event: what happened in one step.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct EventView {
    /// The step.
    pub step: u32,
    /// Virtual time, in microseconds.
    pub time: u64,
    pub kind: EventKind,
    /// Where it happened.
    pub process: Option<u32>,
    /// The event in a sentence.
    pub text: String,
    /// The message that arrived or was lost.
    pub received: Option<Passage>,
    /// The messages that were sent.
    pub sends: Vec<Passage>,
    /// The value that the process decided.
    pub decided: Option<u32>,
    /// The value that the process proposed.
    pub proposed: Option<u32>,
    /// Why the process ignored it.
    pub ignored: Option<String>,
    /// Its direct predecessors in the happened-before order: the last step of the same process, and the one that sent
    /// the message.
    pub causes: Vec<u32>,
    /// Its Lamport time.
    pub lamport: u32,
    /// Its timestamp, if the protocol has logical clocks.
    pub clock: Option<u64>,
    /// The reading of its process's clock, in microseconds, if that is not the virtual time.
    pub reading: Option<u64>,
    /// The change of the process's status, if there was one.
    pub turn: Option<Turn>,
    /// The processes that were partitioned from all others; empty if all links were healed.
    pub cut_off: Option<Vec<u32>>,
    /// The processes that became Byzantine.
    pub turned: Vec<u32>,
}

/// A message at its sender or receiver.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Passage {
    /// Its name: `2-4`.
    pub id: String,
    /// The sender.
    pub from: u32,
    /// The receiver.
    pub to: u32,
    /// Its kind, as in code.
    pub kind: String,
    /// Its content in words.
    pub text: String,
    /// The proposed value that it carries.
    pub mark: Option<u32>,
    /// The step that sent it.
    pub sent_step: u32,
    /// Why it was lost at this end, in words, if it was.
    pub lost: Option<String>,
    /// True if a Byzantine process forged it or sent it out of turn.
    pub forged: bool,
}

/// Two branches compared after the same number of steps. The shorter one is extended to be compared.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Comparison {
    /// The last step that they have in common; null if they begin differently.
    pub same_until: Option<u32>,
    /// The one.
    pub left: Side,
    /// The other.
    pub right: Side,
}

/// One of two branches that are compared.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Side {
    pub branch: BranchView,
    /// The first event that differs, in a sentence; null if the branch ends before.
    pub parts_with: Option<String>,
    /// The step at which it is compared.
    pub step: u32,
    /// Virtual time at that step, in microseconds.
    pub time: u64,
    /// How many messages were sent.
    pub messages: u64,
    /// The properties with their verdicts at that step.
    pub lanes: Vec<Lane>,
    /// The decisions up to that step: (process, value).
    pub decided: Vec<(u32, u32)>,
}

/// Message counts by sender, receiver and kind, up to one step.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Matrix {
    /// The step.
    pub step: u32,
    /// The kinds of messages: (as in code, in words).
    pub kinds: Vec<(String, String)>,
    /// The cells that are not empty.
    pub cells: Vec<Cell>,
    /// The message complexity, if the protocol's paper gives it.
    pub tariff: Option<TariffView>,
}

/// Message complexity: how many messages a request takes without faults.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TariffView {
    /// By kind: (index in `kinds`, formula, value of the formula here).
    pub prices: Vec<(u32, String, u32)>,
    /// The formula of the total.
    pub formula: String,
    /// How many requests were made up to this step.
    pub requests: u32,
}

/// The messages of one kind from one process to another.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Cell {
    /// The sender.
    pub from: u32,
    /// The receiver.
    pub to: u32,
    /// An index in `kinds`.
    pub kind: u32,
    /// How many were sent, without duplicates made by the network.
    pub sent: u32,
    /// How many arrived, duplicates included.
    pub delivered: u32,
    /// How many were lost, duplicates included.
    pub lost: u32,
    /// The total size of their contents.
    pub bytes: u64,
}

/// A branch of the tree of runs.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct BranchView {
    /// Its number.
    pub id: u32,
    /// The branch that it grew from.
    pub parent: Option<u32>,
    /// The step at which it left its parent.
    pub at: u32,
    /// Its interventions, in words.
    pub title: String,
    /// Its known length.
    pub steps: u32,
    /// True for the branch that is shown.
    pub current: bool,
}

/// Another run that tells the same story.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Beside {
    /// Its protocol, in words.
    pub protocol: String,
    /// What it is called.
    pub title: String,
    /// Its link.
    pub link: String,
}

/// A note at a step.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Note {
    /// The step.
    pub step: u32,
    /// The text as its author typed it, never markup.
    pub text: String,
}

/// The topic of a parameter, by which they are grouped.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ParameterGroup"))]
#[serde(rename_all = "lowercase")]
pub enum Group {
    /// What people change most, whatever its topic.
    Basics,
    #[default]
    Algorithm,
    Lookups,
    Network,
    Timing,
    Failures,
    Churn,
}

impl Group {
    /// All of them, in the order in which they are shown.
    pub const ALL: [Self; 7] = [
        Self::Basics,
        Self::Algorithm,
        Self::Lookups,
        Self::Network,
        Self::Timing,
        Self::Failures,
        Self::Churn,
    ];

    /// Its name in words.
    pub const fn title(self) -> Phrase {
        match self {
            Self::Basics => phrase!("Basics", "基本设置"),
            Self::Algorithm => phrase!("Algorithm options", "算法选项"),
            Self::Lookups => phrase!("Lookups", "查找"),
            Self::Network => phrase!("Network", "网络"),
            Self::Timing => phrase!("Timing", "时间"),
            Self::Failures => phrase!("Failures", "故障"),
            Self::Churn => phrase!("Churn and load", "节点进出与负载"),
        }
    }
}

/// The program that the processes run, if it can be read and changed.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ProgramView {
    pub source: String,
    /// What keeps it from running.
    pub mistakes: Vec<MistakeView>,
    /// Probable mistakes that do not keep it from running.
    #[serde(default)]
    pub warnings: Vec<MistakeView>,
    /// The first and the last line that the last step ran, from 1.
    pub ran: Option<(u32, u32)>,
}

/// A mistake in a program.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MistakeView {
    /// From 1.
    pub line: u32,
    /// From 1, in characters.
    pub column: u32,
    /// What is wrong, and what to write instead.
    pub text: String,
}

/// A parameter of the scenario.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ParameterView {
    /// Its name in links.
    pub name: String,
    /// Its name in words.
    pub title: String,
    /// Its effect, in words.
    pub help: String,
    pub group: Group,
    /// Its value as in a link.
    pub value: String,
    /// Its default value.
    pub usual: String,
    /// The allowed values: (as in a link, in words); empty for a number.
    pub options: Vec<(String, String)>,
    /// True for a switch: `options` has its two values, off first.
    pub flag: bool,
    /// The minimum, for a number.
    pub low: u64,
    /// The maximum, for a number.
    pub high: u64,
    /// True if its number is in thousandths, which people read and type in percent.
    pub per_mille: bool,
    /// True for a text.
    pub text: bool,
}

impl ParameterView {
    /// That it is set to a value, in words.
    pub fn set_to(&self, value: &str, language: Language) -> String {
        let (title, value) = (&self.title, self.words(value));
        say!(language, "{title}: {value}", "{title}：{value}")
    }

    /// One of its values as people read it.
    pub fn words(&self, value: &str) -> String {
        let option = self.options.iter().find(|(name, _)| name == value);
        match (option, value.parse::<u64>()) {
            (Some((_, words)), _) => words.clone(),
            (None, Ok(thousandths)) if self.per_mille => format!("{}%", percent(thousandths)),
            _ => value.to_owned(),
        }
    }
}

/// A request that a process accepts.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct InputView {
    /// Its verb in links: `propose`.
    pub name: String,
    /// Its name in words.
    pub title: String,
    /// The label of its argument, in words, if it takes one.
    pub number: Option<String>,
    /// The maximum of its argument.
    pub high: u32,
    /// True if its argument is a process.
    pub is_process: bool,
}

impl InputView {
    /// True if it has the process send a message to the one that its number names.
    pub fn is_send(&self) -> bool {
        self.is_process && self.name == "send"
    }
}

/// All protocols and their scenarios.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Gallery {
    /// The first scenarios for newcomers: (protocol, scenario).
    pub start: Vec<(String, String)>,
    /// The protocols.
    pub protocols: Vec<ProtocolView>,
    /// The overlays, which are opened by links as runs are.
    pub overlays: Vec<ProtocolView>,
    /// Histories of operations, which are opened by links as well.
    pub histories: ProtocolView,
    /// Search terms.
    pub subjects: Vec<Subject>,
}

/// A topic that people search for.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Subject {
    /// Its names and abbreviations in both languages, in lower case.
    pub names: Vec<String>,
    /// What shows it: names of protocols, or `protocol/scenario`.
    pub runs: Vec<String>,
    /// The lessons about it, by name.
    pub lessons: Vec<String>,
    /// If it is not in the gallery: that, and what comes closest, in words.
    pub missing: Option<String>,
}

impl Gallery {
    /// Whatever can be opened.
    pub fn all(&self) -> impl Iterator<Item = &ProtocolView> {
        self.protocols.iter().chain([&self.histories]).chain(&self.overlays)
    }
}

/// One protocol of the gallery.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ProtocolView {
    /// Its name in links.
    pub name: String,
    /// Its name in words.
    pub title: String,
    /// Its purpose, in a sentence.
    pub about: String,
    /// The paper that it follows.
    pub paper: String,
    /// Its scenarios.
    pub scenarios: Vec<ScenarioView>,
    /// Its papers' places in the tour of the field.
    pub milestones: Vec<MilestoneView>,
    /// The link of a program that does the same and lacks one idea, for who wants to write it.
    pub exercise: Option<String>,
}

/// A paper's place in the history of the field.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MilestoneView {
    pub year: u32,
    /// What the paper asked or found, in a sentence.
    pub idea: String,
    /// Its authors and its title.
    pub paper: String,
    /// What shows it.
    pub play: Play,
}

/// Something to play.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum Play {
    /// The lesson of this name.
    Lesson(String),
    /// The run, overlay or history of this link.
    Link(String),
}

/// One scenario of the gallery.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ScenarioView {
    /// Its name in scripts.
    pub name: String,
    /// Its name in words.
    pub title: String,
    /// What there is to see, in a sentence.
    pub about: String,
    /// The idea that it illustrates, in words.
    pub idea: String,
    /// Its link, at its beginning: the fragment, `#` included.
    pub link: String,
    /// The step at which it shows what is expected.
    pub until: u32,
    /// The verdicts that are expected there.
    pub expect: Vec<Expectation>,
    /// The rules of the algorithm that are switched off: (parameter, value), as in a link.
    pub broken: Vec<(String, String)>,
}

/// The expected verdict on a property.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Expectation {
    /// The property's name in scripts.
    pub lane: String,
    /// The property's name in words.
    pub title: String,
    pub verdict: Status,
}
