//! A single process that a unit test drives by hand, without a simulator.

use bivalent_engine::run::Protocol;
use bivalent_engine::sim::{Context, Effect, Effects, Process, ProcessId};
use std::ops::Deref;

/// A process and its context. Each event returns the messages that the process sends in response.
#[derive(Clone)]
pub struct TestProcess<P> {
    pub process: P,
    cx: Context,
}

impl<P: Process> TestProcess<P> {
    /// Starts process `me` of a run with these settings.
    pub fn start(protocol: impl Protocol<Process = P>, me: u32, settings: &[(&str, &str)]) -> Self {
        let scenario = protocol.scripted_scenario(settings, "", 0);
        let cx = Context::in_test(ProcessId(me), scenario.processes);
        let mut process = protocol.process(cx.me, cx.processes, &scenario.settings);
        process.start(cx, &mut Effects::default());
        Self { process, cx }
    }

    pub fn receive(&mut self, from: u32, message: P::Message) -> Vec<P::Message> {
        sent_by::<P>(|fx| self.process.receive(self.cx, ProcessId(from), &message, fx))
    }

    pub fn input(&mut self, input: P::Input) -> Vec<P::Message> {
        sent_by::<P>(|fx| self.process.input(self.cx, &input, fx))
    }

    pub fn fire(&mut self, timer: P::Timer) -> Vec<P::Message> {
        sent_by::<P>(|fx| self.process.timer(self.cx, timer, fx))
    }

    /// True if the message would neither change the process's state nor make it send anything.
    pub fn ignores(&self, from: u32, message: P::Message) -> bool {
        let mut after = self.clone();
        after.receive(from, message).is_empty() && after.process == self.process
    }

    /// Asserts that the message would leave the state unchanged, and returns the response to it.
    #[track_caller]
    pub fn refusal(&self, from: u32, message: P::Message) -> Vec<P::Message> {
        let mut after = self.clone();
        let sent = after.receive(from, message.clone());
        assert_eq!(after.process, self.process, "after {message:?}");
        sent
    }
}

impl<P> Deref for TestProcess<P> {
    type Target = P;

    fn deref(&self) -> &P {
        &self.process
    }
}

fn sent_by<P: Process>(handler: impl FnOnce(&mut Effects<P>)) -> Vec<P::Message> {
    let mut fx = Effects::default();
    handler(&mut fx);
    let sent = fx.list().iter().filter_map(|effect| match effect {
        Effect::Send { message, .. } => Some(message.clone()),
        _ => None,
    });
    sent.collect()
}
