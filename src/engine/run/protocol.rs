//! The `Protocol` trait, which every protocol implements, and its metadata.

use super::built_in::{BuiltInScenario, RunSpec, ScenarioSpec};
use super::guarantee::Guarantee;
use super::identifiers::IdSpace;
use super::parameter::{Parameter, ProtocolSettings, SettingError};
use super::scenario::{MAX_PROCESSES, Scenario};
use super::standing::Standing;
use crate::check::Monitor;
use crate::sim::{CanvasPosition, LocalClock, Process, ProcessId};
use bivalent_wire::intervention::Intervention;
use bivalent_wire::presentation::Presentation;
use bivalent_wire::words::Phrase;
use std::collections::BTreeMap;

/// The metadata of a protocol, for galleries, menus and URLs.
#[derive(Clone, Copy, Debug)]
pub struct ProtocolInfo {
    /// The protocol's name in URLs.
    pub name: &'static str,
    pub title: Phrase,
    /// The protocol's purpose, in a sentence.
    pub summary: Phrase,
    /// The paper that the implementation follows.
    pub paper: &'static str,
    /// The protocol's own parameters.
    pub parameters: &'static [Parameter],
    /// The requests that the protocol's processes accept.
    pub inputs: &'static [InputSpec],
    /// The kinds of the protocol's messages: (name in code, display name).
    pub kinds: &'static [(&'static str, Phrase)],
    /// True if clients get responses from a store, instead of a decision.
    pub is_store: bool,
    /// The views that open first, and the name of the leader's role.
    pub presentation: Presentation,
    /// The lesson about the protocol: a folder of `www/lessons/`.
    pub lesson: Option<&'static str>,
    /// The protocol's entry in the historical timeline of distributed computing, if it has one.
    pub milestone: Option<Milestone>,
}

/// The entry of a protocol's paper in the historical timeline of distributed computing.
#[derive(Clone, Copy, Debug)]
pub struct Milestone {
    pub year: u32,
    /// The paper's question or result, in one sentence.
    pub idea: Phrase,
    /// The run that illustrates the paper, as the part of a scenario URL after the protocol's name;
    /// `None` if the protocol's lesson illustrates it.
    pub run: Option<&'static str>,
}

/// A protocol: a value that describes itself, and creates its processes and monitors.
///
/// To add one, create a folder that implements this trait and [`ProtocolText`](super::ProtocolText), add a `mod`
/// line, and list it in the registry.
pub trait Protocol: Clone + Send + Sync + 'static {
    type Process: Process;

    /// The entries of the protocol's `scenarios.toml`.
    const SCENARIOS: &'static [ScenarioSpec] = &[];

    fn info(&self) -> &ProtocolInfo;

    /// Creates process `p` of `n`.
    fn process(&self, p: ProcessId, n: u32, settings: &ProtocolSettings) -> Self::Process;

    /// Returns the requests that the processes accept with the given settings.
    fn inputs(&self, _: &ProtocolSettings) -> &'static [InputSpec] {
        self.info().inputs
    }

    /// Returns the other settings that a parameter value needs to have an effect. Choosing the
    /// value also applies them.
    fn implied_settings(&self, name: &str, value: &str) -> &'static [(&'static str, &'static str)] {
        let parameter = self.info().parameters.iter().find(|it| it.name == name);
        let implied = parameter.and_then(|it| it.implied.iter().find(|(of, _)| *of == value));
        implied.map_or(&[], |(_, settings)| settings)
    }

    /// Completes a scenario and checks its settings against each other. `given` names the fields of
    /// the link that was just read, or the one parameter that the user changed. Other parameters
    /// may be derived from them.
    ///
    /// # Errors
    ///
    /// Returns an error if the settings contradict each other.
    fn settle(&self, _: &mut Scenario, _given: &[&str]) -> Result<(), SettingError> {
        Ok(())
    }

    /// Returns every step of the run, if the settings record them. Nothing else happens in such a run.
    fn recorded_steps(&self, _: &ProtocolSettings) -> Option<Vec<Intervention>> {
        None
    }

    /// Returns the identifiers of the `n` nodes, if the protocol is an overlay. They also name the
    /// processes.
    fn id_space(&self, _n: u32, _: &ProtocolSettings) -> Option<IdSpace> {
        None
    }

    /// Returns the initial positions of the processes, unless they are evenly spaced on a circle.
    fn positions(&self, n: u32, settings: &ProtocolSettings) -> Option<Vec<CanvasPosition>> {
        self.id_space(n, settings).map(|space| space.positions())
    }

    /// Returns the local clocks that deviate from virtual time at the start of a run.
    fn clocks(&self, _n: u32, _: &ProtocolSettings) -> BTreeMap<ProcessId, LocalClock> {
        BTreeMap::new()
    }

    /// The process's own Lamport clock, if the protocol keeps one. That clock then numbers the events of the run.
    fn logical_clock(&self, _process: &Self::Process) -> Option<u64> {
        None
    }

    /// Returns the role and the term, view or ballot of process `p` of `n`. The network drawing shows
    /// the role, and event lines state every change.
    fn standing(&self, _process: &Self::Process, _p: ProcessId, _n: u32) -> Standing {
        Standing::default()
    }

    /// True if process `from` ever sends to process `to`. By default every process sends to all.
    fn sends(&self, _from: ProcessId, _to: ProcessId, _n: u32) -> bool {
        true
    }

    /// Returns the kinds of messages that the protocol uses with the given settings: (name in code,
    /// display name).
    fn kinds(&self, _: &ProtocolSettings) -> &'static [(&'static str, Phrase)] {
        self.info().kinds
    }

    /// Creates the monitors that check the protocol's properties.
    fn monitors(&self, settings: &ProtocolSettings) -> Vec<Box<dyn Monitor<Self::Process>>>;

    /// Returns the properties that a search checks by simulation, with their assumptions. The
    /// scenario ends where the search starts.
    fn guarantees(&self, _: &Scenario) -> Vec<Guarantee> {
        Vec::new()
    }

    /// Parses a request to a process: `propose.7`.
    ///
    /// # Errors
    ///
    /// Returns an error that lists the valid requests if there is no such request.
    fn parse_input(&self, text: &str) -> Result<<Self::Process as Process>::Input, InputError> {
        let (verb, _) = InputSpec::parse(self.info().inputs, text)?;
        Err(InputError::NoNumber(verb))
    }

    /// Returns the protocol's built-in scenarios, with and without deliberate bugs.
    fn scenarios(&self) -> Vec<BuiltInScenario> {
        let scenario_of =
            |run: &RunSpec| self.scripted_scenario(run.settings, run.interventions, run.until);
        Self::SCENARIOS.iter().map(|spec| BuiltInScenario::new(spec, &scenario_of)).collect()
    }

    /// Returns the protocol's scenario with default settings.
    fn default_scenario(&self) -> Scenario {
        Scenario::new(self.info().name, self.info().parameters)
    }

    /// Builds a scenario from settings and user actions written as in a scenario URL. Its
    /// properties are checked at step `at`.
    fn scripted_scenario(&self, set: &[(&str, &str)], interventions: &str, at: u32) -> Scenario {
        let mut scenario = self.default_scenario();
        for (name, value) in set {
            let done = scenario.set(name, value);
            debug_assert!(done.is_ok(), "{name}={value}: {done:?}");
        }
        let given: Vec<&str> = set.iter().map(|(name, _)| *name).collect();
        let settled = self.settle(&mut scenario, &given);
        debug_assert!(settled.is_ok(), "{set:?}: {settled:?}");
        let mut step = 0;
        for act in interventions.split(';').filter(|act| !act.is_empty()) {
            // Without a step number, an intervention directly follows the previous one.
            let read = match act.contains(':') {
                true => act.parse(),
                false => act.parse().map(|action| Intervention { step: step + 1, action }),
            };
            debug_assert!(read.is_ok(), "{read:?}");
            if let Ok(one) = read {
                step = one.step;
                scenario.interventions.push(one);
            }
        }
        scenario.at = at;
        scenario
    }
}

/// The syntax of a request that a process accepts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InputSpec {
    /// The request's verb in URLs.
    pub name: &'static str,
    pub title: Phrase,
    /// The label of the request's argument, if it takes one.
    pub number: Option<Phrase>,
    /// The maximum of the argument.
    pub high: u32,
    /// True if the argument is another process.
    pub is_process: bool,
}

impl InputSpec {
    /// Creates a request without an argument.
    pub const fn new(name: &'static str, title: Phrase) -> Self {
        Self { name, title, number: None, high: 0, is_process: false }
    }

    /// Adds an argument from 0 to `high`.
    pub const fn with_number(self, label: Phrase, high: u32) -> Self {
        Self { number: Some(label), high, ..self }
    }

    /// Adds an argument that names another process.
    pub const fn with_process(self, label: Phrase) -> Self {
        Self { is_process: true, ..self.with_number(label, MAX_PROCESSES - 1) }
    }

    /// Parses `verb` or `verb.number`, using the first entry with that verb.
    ///
    /// # Errors
    ///
    /// Returns an error if the verb is unknown or the number is invalid.
    pub fn parse(forms: &[InputSpec], text: &str) -> Result<(&'static str, u32), InputError> {
        let (verb, number) = text.split_once('.').unwrap_or((text, ""));
        let Some(form) = forms.iter().find(|form| form.name == verb) else {
            let known: Vec<&str> = forms.iter().map(|form| form.name).collect();
            return Err(InputError::Unknown { text: text.to_owned(), known: known.join(", ") });
        };
        match (form.number, number) {
            (None, "") => Ok((form.name, 0)),
            (None, _) => Err(InputError::NoNumber(form.name)),
            (Some(_), number) => match number.parse() {
                Ok(value) if value <= form.high => Ok((form.name, value)),
                _ => {
                    let name = form.name.to_owned();
                    let high = form.high.into();
                    let text = number.to_owned();
                    Err(InputError::Number(SettingError::NotInRange { name, text, low: 0, high }))
                }
            },
        }
    }
}

/// An error from parsing a request to a process, or a text that describes a run.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum InputError {
    /// The verb is unknown.
    #[error("unknown request `{text}`; expected one of: {known}")]
    Unknown { text: String, known: String },
    /// The verb takes no number.
    #[error("`{0}` takes no number")]
    NoNumber(&'static str),
    /// The number is out of its range.
    #[error(transparent)]
    Number(#[from] SettingError),
}
