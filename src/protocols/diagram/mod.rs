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
//! | `send.1-2` | one event that sends to p1 and p2 |
//!
//! With the parameter `text`, the run replays a [`trace`] instead.

pub mod messages;
mod process;
#[cfg(test)]
mod tests;
pub mod trace;

use crate::shared::events::{self, INPUTS};
use bivalent_engine::check::Monitor;
use bivalent_engine::run::{
    BuiltInScenario, InputError, ProcessSummary, Protocol, ProtocolInfo, ProtocolSettings,
    ProtocolText, Voice,
};
use bivalent_engine::run::{
    Intervention, Parameter, RunSpec, Scenario, ScenarioSpec, SettingError, Step, TextSyntax,
    Trigger,
};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::ArrowLabel;
use bivalent_wire::link::fragment::pack;
use bivalent_wire::presentation::{Presentation, ViewKind};
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{phrase, say};
use messages::{Input, InvalidReceiver, Message};
pub use process::DiagramProcess;
use std::collections::BTreeSet;
use std::sync::Arc;
use trace::{Trace, TraceError};

#[derive(Clone, Copy, Debug, Default)]
pub struct Diagram;

pub const TEXT: Parameter = Parameter::new_text(
    bivalent_wire::view::trace::TEXT_FIELD,
    phrase!("sequence diagram", "时序图"),
    phrase!("The trace that the run replays.", "运行所重放的轨迹。"),
    TextSyntax {
        expected: phrase!(
            "a Mermaid sequence diagram, percent-encoded",
            "经百分号编码的 Mermaid 时序图"
        ),
        parse: |text| Ok(Trace::normalize(text)?),
        program: Some(|_| &[]),
    },
);

/// The built-in scenario that is a trace, and its text.
const EXAMPLE: (&str, &str) = ("fencing", include_str!("fencing.mmd"));

const NO_INTERVENTIONS: Phrase = phrase!(
    "a trace has only the events in its text, so its link cannot have `do`",
    "轨迹只包含文本中写出的事件，因此链接中不能有 `do`"
);

/// Returns the trace that a diagram with these settings replays, if any.
pub fn trace_of(settings: &ProtocolSettings) -> Option<Arc<Trace>> {
    Trace::load(Some(settings.text_value(&TEXT)).filter(|text| !text.is_empty())?).ok()
}

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "diagram",
    title: phrase!("Space-time diagrams", "时空图"),
    summary: phrase!(
        "Draw messages between processes, and explore the happened-before order.",
        "画出进程之间的消息，查看事件的先于关系。",
    ),
    paper: "Lamport, Time, Clocks, and the Ordering of Events in a \
        Distributed System, CACM 21(7), 1978",
    parameters: &[TEXT],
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

    fn process(&self, p: ProcessId, _: u32, settings: &ProtocolSettings) -> DiagramProcess {
        trace_of(settings).map_or_default(|trace| DiagramProcess::in_trace(&trace, p))
    }

    fn settle(&self, scenario: &mut Scenario, _: &[&str]) -> Result<(), SettingError> {
        let Some(trace) = trace_of(&scenario.settings) else { return Ok(()) };
        if !scenario.interventions.is_empty() {
            return Err(TraceError::new(NO_INTERVENTIONS, "").into());
        }
        // The text alone determines the run, so the network's settings keep their defaults.
        let Scenario { name, settings, notes, clocks, figure, at, .. } = scenario.clone();
        let name = name.filter(|name| (name.as_str(), trace.source.as_str()) == EXAMPLE);
        let (processes, usual) = (trace.names.len() as u32, self.default_scenario());
        *scenario = Scenario { name, processes, settings, notes, clocks, figure, at, ..usual };
        Ok(())
    }

    fn recorded_steps(&self, settings: &ProtocolSettings) -> Option<Vec<Intervention>> {
        let trace = trace_of(settings)?;
        let steps = (1..).zip(&trace.steps);
        Some(steps.map(|(step, it)| Intervention { step, action: it.action.clone() }).collect())
    }

    fn monitors(&self, _: &ProtocolSettings) -> Vec<Box<dyn Monitor<DiagramProcess>>> {
        Vec::new()
    }

    fn parse_input(&self, text: &str) -> Result<Input, InputError> {
        if let Some(list) = text.strip_prefix("send.").filter(|list| list.contains('-')) {
            let mut all = BTreeSet::new();
            for to in list.split('-') {
                all.extend(self.parse_input(&format!("send.{to}"))?.receivers().iter().copied());
            }
            return Ok(Input::Multicast(all.into_iter().collect()));
        }
        Ok(match events::parse_input(text)? {
            events::Input::Event => Input::Event,
            events::Input::Send(to) => Input::Send(to),
        })
    }

    fn scenarios(&self) -> Vec<BuiltInScenario> {
        let built_in = |spec: &ScenarioSpec| {
            let text = if spec.name == EXAMPLE.0 { pack(EXAMPLE.1) } else { String::new() };
            BuiltInScenario::new(spec, &|run: &RunSpec| {
                let settings = [run.settings, &[(TEXT.name, text.as_str())]].concat();
                self.scripted_scenario(&settings, run.interventions, run.until)
            })
        };
        crate::shared::content::diagram::SCENARIOS.iter().map(built_in).collect()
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

    fn input_voice(&self, _: &Input) -> Voice {
        Voice::Active
    }

    fn describe_input(&self, p: ProcessId, input: &Input, language: Language) -> String {
        match input {
            Input::Event => {
                say!(language, "{p} performs an internal event", "{p} 执行一个内部事件")
            }
            Input::Send(_) | Input::Multicast(_) => {
                let to = list(language, input.receivers());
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

    fn describe_output(&self, (): &(), _: Language) -> Option<String> {
        None
    }

    fn describe_reason(&self, InvalidReceiver(to): &InvalidReceiver, language: Language) -> String {
        say!(language, "{to} is not another process", "{to} 不是另一个进程")
    }
}
