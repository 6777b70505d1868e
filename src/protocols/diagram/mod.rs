//! Hand-drawn space-time diagrams, as in L. Lamport, *Time, Clocks, and the Ordering of Events in a
//! Distributed System*, CACM 21(7), 1978: one line per process, and messages wherever the user
//! draws them.
//!
//! The processes do nothing by themselves and have no clocks. The happened-before relation and
//! logical timestamps are computed from the diagram, as for any run; exercises hide them at first.
//!
//! A drawing is an ordinary run: an event is an input, and a drawn message is an input at its
//! sender followed later by its delivery. So it has a URL, supports undo and can be exported. No
//! time passes in it; only the order of events matters, and the engine can insert a new event
//! between others without reordering them.
//!
//! | input | effect |
//! |---|---|
//! | `event` | an internal event |
//! | `send.2` | a message to p2; ignored if that is the sender or does not exist |

pub mod messages;
mod process;
#[cfg(test)]
mod tests;

use crate::events::{self, INPUTS, Input};
use bivalent_engine::check::Monitor;
use bivalent_engine::run::{
    BuiltInScenario, InputError, ProcessSummary, Protocol, ProtocolInfo, ProtocolSettings,
    ProtocolText,
};
use bivalent_engine::run::{Step, Trigger};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::ArrowLabel;
use bivalent_wire::presentation::{Presentation, ViewKind};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use messages::{InvalidReceiver, Message};
pub use process::DiagramProcess;

#[derive(Clone, Copy, Debug, Default)]
pub struct Diagram;

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "diagram",
    title: phrase!("Space-time diagrams", "时空图"),
    summary: phrase!(
        "Draw messages between processes, and explore the happened-before order.",
        "画出进程之间的消息，查看事件的先于关系。",
    ),
    paper: "Lamport, Time, Clocks, and the Ordering of Events in a \
        Distributed System, CACM 21(7), 1978",
    parameters: &[],
    inputs: &INPUTS,
    kinds: &[("message", phrase!("message", "消息"))],
    is_store: false,
    presentation: Presentation::new(ViewKind::Diagram, ViewKind::Events),
    lesson: Some("clocks"),
    milestone: None,
};

impl Protocol for Diagram {
    type Process = DiagramProcess;

    fn info(&self) -> &ProtocolInfo {
        &ABOUT
    }

    fn process(&self, _: ProcessId, _: u32, _: &ProtocolSettings) -> DiagramProcess {
        DiagramProcess
    }

    fn monitors(&self, _: &ProtocolSettings) -> Vec<Box<dyn Monitor<DiagramProcess>>> {
        Vec::new()
    }

    fn parse_input(&self, text: &str) -> Result<Input, InputError> {
        events::parse_input(text)
    }

    fn scenarios(&self) -> Vec<BuiltInScenario> {
        BuiltInScenario::all(self, crate::content::diagram::SCENARIOS)
    }
}

impl ProtocolText for Diagram {
    fn process_summary(&self, _: &DiagramProcess, (): &(), _: u32, _: Language) -> ProcessSummary {
        ProcessSummary::default()
    }

    fn arrow_label(&self, _: &Message, _: Language) -> ArrowLabel {
        ArrowLabel::default()
    }

    fn kind_of(&self, _: &Message) -> usize {
        0
    }

    fn describe_message(&self, _: &Message, _: Language) -> String {
        String::new()
    }

    fn timer_title(&self, (): ()) -> Phrase {
        phrase!("", "")
    }

    fn describe_input(&self, p: ProcessId, input: &Input, language: Language) -> String {
        match input {
            Input::Event => {
                say!(language, "{p} performs an internal event", "{p} 执行一个内部事件")
            }
            Input::Send(to) => {
                say!(language, "{p} sends a message to {to}", "{p} 向 {to} 发送消息")
            }
        }
    }

    fn describe_step(&self, step: &Step<'_, Self::Process>, language: Language) -> Option<String> {
        let p = step.process;
        match step.trigger {
            Trigger::Input(input) => Some(self.describe_input(p, input, language)),
            Trigger::Message(from, _) => Some(say!(
                language,
                "{p} receives a message from {from}",
                "{p} 收到 {from} 发来的消息"
            )),
            _ => None,
        }
    }

    fn describe_output(&self, _: ProcessId, (): &(), _: Language) -> Option<String> {
        None
    }

    fn describe_reason(&self, InvalidReceiver(to): &InvalidReceiver, language: Language) -> String {
        say!(language, "{to} is not another process", "{to} 不是另一个进程")
    }
}
