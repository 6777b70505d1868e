//! How a protocol presents its processes and messages: plain data, in words.

use super::parameter::Settings;
use super::protocol::Protocol;
use crate::check::Value;
use crate::sim::{GlobalState, Process, ProcessId};
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{AccountView, Gathering, LedgerView, ProgramView};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    pub name: Phrase,
    /// The present value.
    pub value: String,
    /// The proposed value in it, for its colour and shape.
    pub mark: Option<Value>,
}

impl Entry {
    /// An entry without a proposed value.
    pub fn new(name: Phrase, value: impl ToString) -> Self {
        Self { name, value: value.to_string(), mark: None }
    }

    /// Sets the proposed value that it shows.
    pub fn marked(self, mark: Option<Value>) -> Self {
        Self { mark, ..self }
    }
}

/// A quorum being gathered: the processes that answered, the size of the quorum, and the proposed value that they
/// support.
pub fn gathering(
    title: Phrase,
    have: impl IntoIterator<Item = ProcessId>,
    need: u32,
    mark: Option<Value>,
    language: Language,
) -> Gathering {
    Gathering {
        title: title.say(language).to_owned(),
        have: have.into_iter().map(|p| p.0).collect(),
        need,
        mark: mark.map(|value| value.0),
    }
}

/// The presentation of one process.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Portrait {
    /// The most important two or three entries.
    pub glance: Vec<Entry>,
    pub state: Vec<Entry>,
    pub stable: Vec<Entry>,
    /// The quorum that it is gathering.
    pub gathering: Option<Gathering>,
    pub decided: Option<Value>,
    /// The reading of its logical clock.
    pub clock: Option<u64>,
}

/// The expected message count of one kind.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Price {
    /// The index in the protocol's list of kinds.
    pub kind: usize,
    /// The formula in the number of processes: `(n-1)²`.
    pub formula: &'static str,
    /// The value of the formula here.
    pub count: u32,
}

/// Message complexity: how many messages a request takes without faults, by kind.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tariff {
    pub prices: Vec<Price>,
    /// The formula of the total.
    pub formula: &'static str,
}

/// The texts of a protocol's messages, timers, inputs, outputs and reasons.
pub trait Words: Protocol {
    /// The presentation of one of `n` processes with its stable storage.
    fn portrait(
        &self,
        process: &Self::Process,
        stable: &<Self::Process as Process>::Stable,
        n: u32,
        language: Language,
    ) -> Portrait;

    /// The kind of a message, as an index in the protocol's list.
    fn kind_of(&self, message: &<Self::Process as Process>::Message) -> usize;

    /// The kind of a message: (name in code, name in words).
    fn kind(&self, message: &<Self::Process as Process>::Message) -> (&'static str, Phrase) {
        self.about().kinds[self.kind_of(message)]
    }

    /// A message's content in a few words.
    fn message(&self, message: &<Self::Process as Process>::Message, language: Language) -> String;

    /// The proposed value that a message carries.
    fn mark(&self, _message: &<Self::Process as Process>::Message) -> Option<Value> {
        None
    }

    /// The purpose of a timer.
    fn timer(&self, timer: <Self::Process as Process>::Timer) -> Phrase;

    /// The request to `p` in words.
    fn input(&self, _: ProcessId, _: &<Self::Process as Process>::Input, _: Language) -> String {
        String::new()
    }

    /// The outcome of a random choice of `p`, in words.
    fn choice(&self, p: ProcessId, option: u32, language: Language) -> String {
        say!(language, "{p} picks option {option}", "{p} 选择了第 {option} 项")
    }

    /// The output of `p` as a sentence, if it is worth one.
    fn output(
        &self,
        p: ProcessId,
        output: &<Self::Process as Process>::Output,
        language: Language,
    ) -> Option<String>;

    /// The value in an output: (decided, proposed).
    fn values(
        &self,
        _output: &<Self::Process as Process>::Output,
    ) -> (Option<Value>, Option<Value>) {
        (None, None)
    }

    /// The names of proposed values, by number; empty if they are shown as numbers.
    fn value_names(&self) -> &'static [Phrase] {
        &[]
    }

    /// The value that an output settles: a decision, or the answer of a store.
    fn settles(&self, output: &<Self::Process as Process>::Output) -> Option<Value> {
        self.values(output).0
    }

    /// The logical timestamp in an output, if the protocol has logical clocks.
    fn timestamp(&self, _output: &<Self::Process as Process>::Output) -> Option<u64> {
        None
    }

    /// The replicated log, if the protocol has one.
    fn ledger(&self, _: &dyn GlobalState<Self::Process>, _: Language) -> Option<LedgerView> {
        None
    }

    /// What the processes are doing together, if the protocol tells it.
    fn account(&self, _: &dyn GlobalState<Self::Process>, _: Language) -> Option<AccountView> {
        None
    }

    /// The program that the processes run, if it is one that people can change. `acted` is the process of the last step.
    fn program(
        &self,
        _: &Settings,
        _: &dyn GlobalState<Self::Process>,
        _acted: Option<ProcessId>,
        _: Language,
    ) -> Option<ProgramView> {
        None
    }

    /// The message complexity, if the protocol's paper gives it.
    fn tariff(&self, _: &dyn GlobalState<Self::Process>) -> Option<Tariff> {
        None
    }

    /// True if an output begins a request to which the message complexity applies.
    fn begins(&self, _output: &<Self::Process as Process>::Output) -> bool {
        false
    }

    /// How many Byzantine processes are tolerated, if the protocol has such faults.
    fn tolerated(&self, _: &dyn GlobalState<Self::Process>) -> Option<u32> {
        None
    }

    /// The title of a Byzantine behaviour, by its name in links.
    fn conduct(&self, _name: &str) -> Option<Phrase> {
        None
    }

    /// The title of a part of a message that can be forged, by its name in links.
    fn field(&self, _name: &str) -> Option<Phrase> {
        None
    }

    /// The values that such a part can take, by number; empty if it takes any number.
    fn field_options(&self, _name: &str) -> &'static [Phrase] {
        &[]
    }

    /// Warnings about settings that are valid, but probably not what was meant for `n` processes.
    fn warnings(&self, _: &Settings, _n: u32, _: Language) -> Vec<String> {
        Vec::new()
    }

    /// True if an output marks a step that earlier versions of the protocol took differently.
    fn marks_correction(&self, _output: &<Self::Process as Process>::Output) -> bool {
        false
    }

    /// Why a stimulus was ignored or rejected.
    fn reason(&self, reason: &<Self::Process as Process>::Reason, language: Language) -> String;
}
