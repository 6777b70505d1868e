//! The initial values that processes propose in consensus scenarios.

use bivalent_engine::run::{EnumOption, Parameter};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::ParameterGroup;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

/// Maps a process to the value that it proposes.
pub type Proposal = fn(ProcessId) -> u32;

pub const DISTINCT_PROPOSALS: EnumOption<Proposal> =
    (|p| p.0 + 1, "distinct", phrase!("all different", "各不相同"));
pub const ALTERNATING_PROPOSALS: EnumOption<Proposal> =
    (|p| p.0 % 2, "mixed", phrase!("alternating 0, 1", "0 和 1 交替"));
pub const IDENTICAL_PROPOSALS: EnumOption<Proposal> = (|_| 1, "same", phrase!("all 1", "全部为 1"));

/// Returns the `values` parameter, which selects the proposed values.
pub const fn values_parameter(options: &'static [(&'static str, Phrase)]) -> Parameter {
    let help = phrase!("Which values the processes propose.", "各个进程提出哪些值。");
    Parameter::new_choice("values", phrase!("values", "提出的值"), help, options)
        .in_group(ParameterGroup::Basics)
}
