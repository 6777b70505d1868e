//! The inputs of the protocols that only order events: an internal event and a send.

use bivalent_engine::run::{InputError, InputSpec};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::phrase;

/// A user's request to a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Input {
    /// An internal event.
    Event,
    /// Sends a message to the given process.
    Send(ProcessId),
}

pub const INPUTS: [InputSpec; 2] = [
    InputSpec::new("event", phrase!("internal event", "内部事件")),
    InputSpec::new("send", phrase!("send a message", "发送消息"))
        .with_process(phrase!("to process", "接收进程")),
];

/// Parses one of [`INPUTS`].
pub(crate) fn parse_input(text: &str) -> Result<Input, InputError> {
    Ok(match InputSpec::parse(&INPUTS, text)? {
        ("send", to) => Input::Send(ProcessId(to)),
        _ => Input::Event,
    })
}
