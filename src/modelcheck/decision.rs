//! A monitor whose goal is a decision, for the searches that ask what can still be decided.

use bivalent_engine::check::{Monitor, PropertyVerdict, Value};
use bivalent_engine::run::ProtocolText;
use bivalent_engine::sim::{GlobalState, Process, ProcessId};
use bivalent_protocols::{AnyProcess, AnyProtocol};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{VerdictStatus, phrase};

/// A monitor that reaches its goal when a process decides a given value, or any other value.
#[derive(Clone)]
pub(crate) struct Decision {
    protocol: AnyProtocol,
    value: Value,
    /// Whether the goal is a decision on any value except `value`.
    is_other: bool,
    is_reached: bool,
}

impl Decision {
    /// Creates a monitor whose goal is a decision on `value`.
    pub(crate) fn on(protocol: AnyProtocol, value: Value) -> Self {
        Self { protocol, value, is_other: false, is_reached: false }
    }

    /// Creates a monitor whose goal is a decision on any value except `value`.
    pub(crate) fn other_than(protocol: AnyProtocol, value: Value) -> Self {
        Self { is_other: true, ..Self::on(protocol, value) }
    }
}

impl Monitor<AnyProcess> for Decision {
    fn property(&self) -> (&'static str, Phrase) {
        ("decision", phrase!("another decision", "另一个决定"))
    }

    fn on_output(&mut self, _: u32, _: ProcessId, output: &<AnyProcess as Process>::Output) {
        let (decided, _) = self.protocol.values(output);
        self.is_reached |= decided.is_some_and(|it| (it != self.value) == self.is_other);
    }

    fn is_goal_reached(&self) -> Option<bool> {
        Some(self.is_reached)
    }

    fn verdict(&self, _: &dyn GlobalState<AnyProcess>, language: Language) -> PropertyVerdict {
        let status = if self.is_reached { VerdictStatus::Holds } else { VerdictStatus::Pending };
        let (_, title) = Monitor::<AnyProcess>::property(self);
        PropertyVerdict { status, why: title.say(language).to_owned(), witness: Vec::new() }
    }

    fn fingerprint(&self) -> u128 {
        u128::from(self.is_reached)
    }
}
