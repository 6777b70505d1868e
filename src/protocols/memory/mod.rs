//! Bit flips that illustrate fault, error and failure, as defined in A. Avižienis, J.-C. Laprie, B.
//! Randell, C. Landwehr, *Basic Concepts and Taxonomy of Dependable and Secure Computing*, IEEE
//! TDSC 1(1), 2004.
//!
//! The three terms name successive stages:
//!
//! * A **fault** is a cause: a bit flips in memory.
//! * An **error** is an incorrect state. There is none if the bit is corrected before it is used.
//! * A **failure** is an incorrect state that reaches other components. For them it is an external
//!   fault, and the chain starts again.
//!
//! A chain of processes replicates an account balance. `p0` takes deposits, and each process
//! periodically sends its balance to the next, which adopts it. A flipped bit therefore propagates
//! from memory to a message and on to the next memory, unless it is masked. An extended Hamming
//! code (R. Hamming, *Error Detecting and Error Correcting Codes*, 1950) corrects one flipped bit
//! and detects two. Triple redundancy outvotes one corrupted copy.
//!
//! The injected bug `no-parity` omits the code's overall parity bit. Two flipped bits then look like
//! a single different one and are miscorrected, so a detectable error becomes a silent one.

pub mod messages;
pub mod monitors;
mod picture;
pub mod process;
#[cfg(test)]
mod tests;
pub mod word;

use crate::shared::content;
use crate::shared::picture::picture_hooks;
use bivalent_engine::check::{Monitor, Value};
use bivalent_engine::run::{
    EnumOption, Guarantee, InputError, InputSpec, Milestone, Parameter, ProcessSummary, Protocol,
    ProtocolInfo, ProtocolSettings, ProtocolText, Scenario, ScenarioSpec, StateEntry, Voice,
    option_names,
};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::ParameterGroup;
use bivalent_wire::presentation::{Presentation, ViewKind};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use messages::{Input, Message, Output, Reason, ReportTimer};
use monitors::{BalanceEvent, dependability_monitors};
use process::{BalanceReplica, StoredBalance};
use word::{Protection, ReadResult};

#[derive(Clone, Copy, Debug, Default)]
pub struct BitFlips;

const PROTECTIONS: [EnumOption<Protection>; 3] = [
    (Protection::Unprotected, "none", phrase!("none", "无")),
    (Protection::Hamming, "ecc", phrase!("error-correcting code", "纠错码（ECC）")),
    (Protection::Triple, "triple", phrase!("triple redundancy", "三模冗余")),
];

const PROTECTION: Parameter = Parameter::new_choice(
    "protection",
    phrase!("memory protection", "内存保护"),
    phrase!("What protects the balance from a flipped bit.", "位翻转之后，靠什么保护余额。"),
    &option_names(PROTECTIONS),
)
.in_group(ParameterGroup::Basics);

const BUGS: [EnumOption<bool>; 2] = [
    (false, "none", phrase!("none", "无")),
    (
        true,
        "no-parity",
        phrase!(
            "the error-correcting code has no overall parity bit",
            "纠错码缺少覆盖全部位的奇偶校验"
        ),
    ),
];

const BUG: Parameter = Parameter::new_bug_choice(&option_names(BUGS))
    .implying(&[("no-parity", &[("protection", "ecc")])]);

const REPORT_INTERVAL: Parameter = Parameter::new_number(
    "pace",
    phrase!("interval (ms)", "间隔（毫秒）"),
    phrase!("How long a process waits between two reports.", "进程两次报告之间等待多久。"),
    (1, 10_000),
    100,
)
.in_group(ParameterGroup::Timing);

/// The width of the largest memory word.
const MAX_BITS: u32 = 24;

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "memory",
    title: phrase!("Unreliable memory", "不可靠内存"),
    summary: phrase!(
        "A bit flips in memory. How far does the error propagate?",
        "内存中有一位翻转了。错误会传播多远？",
    ),
    paper: "Avižienis, Laprie, Randell, Landwehr, Basic Concepts and Taxonomy of \
        Dependable and Secure Computing, IEEE TDSC 1(1), 2004; Hamming, Error Detecting and Error \
        Correcting Codes, 1950",
    parameters: &[PROTECTION, BUG, REPORT_INTERVAL],
    inputs: &[
        InputSpec::new("flip", phrase!("flip a bit", "翻转一位"))
            .with_number(phrase!("bit", "第几位"), MAX_BITS - 1),
        InputSpec::new("deposit", phrase!("deposit", "存款"))
            .with_number(phrase!("amount", "金额"), 255),
    ],
    kinds: &[("balance", phrase!("balance", "余额"))],
    is_store: false,
    presentation: Presentation::new(ViewKind::Diagram, ViewKind::Grid),
    lesson: Some("faults"),
    milestone: Some(Milestone {
        year: 2004,
        idea: phrase!(
            "Fault, error, failure: three words for three things.",
            "故障、错误、失效：三个词，三件事。"
        ),
        run: None,
    }),
};

impl Protocol for BitFlips {
    type Process = BalanceReplica;

    const SCENARIOS: &'static [ScenarioSpec] = content::memory::SCENARIOS;

    fn info(&self) -> &ProtocolInfo {
        &ABOUT
    }

    fn process(&self, _: ProcessId, _: u32, settings: &ProtocolSettings) -> BalanceReplica {
        let protection = match settings.selected_option(&PROTECTION, &PROTECTIONS) {
            Protection::Hamming if settings.selected_option(&BUG, &BUGS) => {
                Protection::HammingWithoutParity
            }
            other => other,
        };
        BalanceReplica::new(protection, settings.get(&REPORT_INTERVAL))
    }

    /// A memory should mask one flipped bit. The error-correcting code should also detect two.
    fn guarantees(&self, scenario: &Scenario) -> Vec<Guarantee> {
        let is_coded =
            scenario.settings.selected_option(&PROTECTION, &PROTECTIONS) == Protection::Hamming;
        let despite = |property, flips: u32| {
            let flips = flips.saturating_sub(scenario.count_requests(&["flip"]));
            Guarantee { requests: Some(("flip", flips)), ..Guarantee::safety(property) }
        };
        vec![despite("no-error", 1), despite("no-failure", if is_coded { 2 } else { 1 })]
    }

    fn monitors(&self, _: &ProtocolSettings) -> Vec<Box<dyn Monitor<BalanceReplica>>> {
        dependability_monitors()
    }

    fn parse_input(&self, text: &str) -> Result<Input, InputError> {
        Ok(match InputSpec::parse(ABOUT.inputs, text)? {
            ("deposit", amount) => Input::Deposit(amount as u8),
            (_, bit) => Input::Flip(bit),
        })
    }
}

/// Formats a memory word in groups of four bits, most significant first.
fn format_bits(StoredBalance { word, .. }: &StoredBalance, width: u32) -> String {
    let bit = |position: u32| {
        let digit = if word >> position & 1 == 1 { "1" } else { "0" };
        let is_last = position > 0 && position.is_multiple_of(4);
        [digit, if is_last { " " } else { "" }].concat()
    };
    (0..width).rev().map(bit).collect()
}

impl ProtocolText for BitFlips {
    fn process_summary(
        &self,
        replica: &BalanceReplica,
        disk: &Option<StoredBalance>,
        _: u32,
        language: Language,
    ) -> ProcessSummary {
        let name = phrase!("balance", "余额");
        let balance = match replica.decode_balance().map(ReadResult::value) {
            None => StateEntry::new(name, phrase!("unknown", "未知").say(language)),
            Some(None) => StateEntry::new(name, phrase!("unreadable", "无法读出").say(language)),
            Some(Some(value)) => {
                StateEntry::new(name, value).with_proposed_value(Some(Value(value.into())))
            }
        };
        let width = replica.protection.width();
        let bits =
            |copy: &StoredBalance| StateEntry::new(phrase!("bits", "位"), format_bits(copy, width));
        let deposits =
            |copy: &StoredBalance| StateEntry::new(phrase!("deposits", "存款次数"), copy.deposits);
        let stored_entries = |copy: &Option<StoredBalance>| {
            copy.iter().flat_map(|copy| [bits(copy), deposits(copy)]).collect::<Vec<_>>()
        };
        ProcessSummary {
            highlights: vec![balance.clone()],
            state: [balance].into_iter().chain(stored_entries(&replica.stored)).collect(),
            stable: stored_entries(disk),
            ..ProcessSummary::default()
        }
    }

    picture_hooks!(labels_in_run, arrow_label, grid);

    fn kind_of(&self, _: &Message) -> usize {
        0
    }

    fn describe_message(&self, message: &Message, _: Language) -> String {
        message.balance.to_string()
    }

    fn proposed_value(&self, message: &Message) -> Option<Value> {
        Some(Value(message.balance.into()))
    }

    fn timer_title(&self, _: ReportTimer) -> Phrase {
        phrase!("next report", "下一次报告")
    }

    fn input_voice(&self, _: &Input) -> Voice {
        Voice::Object
    }

    fn describe_input(&self, p: ProcessId, input: &Input, language: Language) -> String {
        match input {
            Input::Deposit(amount) => {
                say!(language, "{amount} is deposited at {p}", "向 {p} 存入 {amount}")
            }
            Input::Flip(bit) => {
                say!(language, "bit {bit} of {p}'s memory flips", "{p} 内存的第 {bit} 位翻转")
            }
        }
    }

    fn describe_output(&self, output: &Output, language: Language) -> Option<String> {
        match output.0 {
            BalanceEvent::Repaired => {
                Some(say!(language, "corrects a flipped bit", "纠正了一个翻转的位"))
            }
            BalanceEvent::Adopted { balance, .. } => {
                Some(say!(language, "adopts {balance}", "改为 {balance}"))
            }
            BalanceEvent::Deposited { .. } | BalanceEvent::Flipped { .. } => None,
        }
    }

    fn describe_reason(&self, reason: &Reason, language: Language) -> String {
        match reason {
            Reason::SameBalance => say!(language, "it has the same balance", "它的余额与此相同"),
            Reason::Outdated => say!(language, "it has a newer balance", "它的余额较新"),
            Reason::NotFirst(first) => {
                say!(language, "only {first} takes deposits", "只有 {first} 接受存款")
            }
            Reason::NoBalance => say!(language, "it has no balance", "它没有余额"),
            Reason::NoSuchBit(bits) => {
                say!(language, "its memory has only {bits} bits", "它的内存只有 {bits} 位")
            }
        }
    }
}
