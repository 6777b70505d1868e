//! A process that only executes the user's requests.

use super::messages::{InvalidReceiver, Message};
use crate::events::Input;
use bivalent_engine::sim::{Context, Effects, Process, ProcessId};

/// A process, drawn as one line of the diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct DiagramProcess;

impl Process for DiagramProcess {
    type Message = Message;
    type Timer = ();
    type Stable = ();
    type Input = Input;
    type Output = ();
    type Reason = InvalidReceiver;

    fn start(&mut self, _: Context, _: &mut Effects<Self>) {}

    fn receive(&mut self, _: Context, _: ProcessId, _: &Message, _: &mut Effects<Self>) {}

    fn timer(&mut self, _: Context, (): (), _: &mut Effects<Self>) {}

    fn input(&mut self, cx: Context, input: &Input, fx: &mut Effects<Self>) {
        match *input {
            Input::Event => {}
            Input::Send(to) if to.0 < cx.processes && to != cx.me => fx.send(to, Message),
            Input::Send(to) => fx.ignored(InvalidReceiver(to)),
        }
    }

    fn rebooted(&self) -> Self {
        *self
    }

    fn recover(&mut self, _: Context, (): &(), _: &mut Effects<Self>) {}
}
