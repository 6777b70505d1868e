//! A scenario: everything that determines a run.

use super::parameter::{DEFAULT_SEED, Parameter, ProtocolSettings, SettingError, parse_number};
use crate::sim::{
    Action, CanvasPosition, CrashSemantics, EngineSettings, LinkQuality, Network,
    PARTS_PER_THOUSAND, ProcessId, Recovery, Schedule, Time,
};
use bivalent_wire::ShownClocks;
use bivalent_wire::intervention::{self, Intervention};
use bivalent_wire::link::figure::Figure;
use bivalent_wire::words::clip;
use std::collections::BTreeMap;

/// The maximum number of processes.
pub const MAX_PROCESSES: u32 = 100;

/// The maximum number of injected faults and other user actions in a scenario, chosen to fit in a
/// URL.
pub const MAX_INTERVENTIONS: usize = 5000;

/// The complete input of a run: protocol, parameters, processes, network, seed, and injected faults
/// and other user actions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scenario {
    pub protocol: &'static str,
    /// The name of the built-in scenario that this one started from, for its title.
    pub name: Option<String>,
    /// The number of processes.
    pub processes: u32,
    /// The seed of all random choices.
    pub seed: u64,
    pub settings: ProtocolSettings,
    /// The initial rates of loss, duplication and reordering on all network links.
    pub quality: LinkQuality,
    /// The maximum random latency, in milliseconds.
    pub jitter: u32,
    /// True if links are FIFO.
    pub fifo: bool,
    /// The initial timing model.
    pub schedule: Schedule,
    /// The initial crash semantics.
    pub crashes: CrashSemantics,
    /// The number of random faults to inject.
    pub random_fault_count: u32,
    /// The injected faults and other user actions, ordered by step, at most one per step.
    pub interventions: Vec<Intervention>,
    pub notes: BTreeMap<u32, String>,
    /// The clocks whose timestamps are shown at events.
    pub clocks: ShownClocks,
    /// The presentation of the run in an article. It does not affect the run.
    pub figure: Figure,
    /// The step at which the run is opened.
    pub at: u32,
    /// The shared parameters, such as `n`, that links contain even if they have the usual default.
    pub pinned: Vec<&'static str>,
    pub declared: DeclaredDefaults,
}

/// The defaults that a user's program declares for the shared parameters.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DeclaredDefaults {
    pub processes: Option<u32>,
    pub fifo: Option<bool>,
    pub recovery: Option<Recovery>,
}

/// An error for an invalid scenario parameter.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ScenarioError {
    /// A parameter has an invalid value.
    #[error(transparent)]
    Setting(#[from] SettingError),
    /// Not a schedule.
    #[error("`schedule` must be timed, async or gst.MILLISECONDS, not `{0}`")]
    Schedule(String),
    /// Not a list of clocks.
    #[error(
        "`{field}` must be lamport, vector, hybrid or hidden, or several separated by dots, not `{0}`",
        field = ShownClocks::FIELD
    )]
    Clocks(String),
    /// Not crash semantics.
    #[error(
        "`crashes` must be stop, stable or amnesia, optionally followed by lost or kept for incoming messages, outgoing messages and timers, not `{0}`"
    )]
    Crashes(String),
}

/// The default jitter, in milliseconds.
const DEFAULT_JITTER: u32 = 5;
/// The maximum jitter: ten seconds.
const MAX_JITTER: u32 = 10_000;
/// The maximum number of injected faults.
const MAX_RANDOM_FAULTS: u32 = 1000;

/// The parameters that all protocols share, in the order in which URLs list them.
pub(super) const COMMON_PARAMETERS: [&str; 11] = [
    "n",
    "seed",
    "schedule",
    "crashes",
    "loss",
    "dup",
    "reorder",
    "jitter",
    "fifo",
    "storm",
    ShownClocks::FIELD,
];

impl Scenario {
    /// Removes the author's captions and notes about the steps after `step`.
    pub fn keep_words_until(&mut self, step: u32) {
        self.notes.retain(|noted, _| *noted <= step);
        self.figure.points.retain(|point| point.step <= step);
    }

    /// Removes the author's captions and notes about all steps.
    pub fn clear_words(&mut self) {
        self.notes.clear();
        self.figure.points.clear();
    }

    /// The default scenario of a protocol, with five processes.
    pub fn new(protocol: &'static str, parameters: &'static [Parameter]) -> Self {
        Self {
            protocol,
            name: None,
            processes: 5,
            seed: DEFAULT_SEED,
            settings: ProtocolSettings::new(parameters),
            quality: LinkQuality::default(),
            jitter: DEFAULT_JITTER,
            fifo: false,
            schedule: Schedule::default(),
            crashes: CrashSemantics::default(),
            random_fault_count: 0,
            interventions: Vec::new(),
            notes: BTreeMap::new(),
            clocks: ShownClocks::default(),
            figure: Figure::default(),
            at: 0,
            pinned: Vec::new(),
            declared: DeclaredDefaults::default(),
        }
    }

    /// Returns a scenario in which the shared parameters have their defaults, including the
    /// declared ones.
    pub fn defaults(&self) -> Self {
        let mut plain = Self::new(self.protocol, &[]);
        let DeclaredDefaults { processes, fifo, recovery } = self.declared;
        plain.processes = processes.unwrap_or(plain.processes);
        plain.fifo = fifo.unwrap_or(plain.fifo);
        plain.crashes.recovery = recovery.unwrap_or(plain.crashes.recovery);
        plain
    }

    /// Sets a parameter of the scenario or of the protocol from its text in a URL.
    ///
    /// # Errors
    ///
    /// Returns an error that lists the allowed values if the name or value is invalid.
    pub fn set(&mut self, name: &str, text: &str) -> Result<(), ScenarioError> {
        let number = |low, high| parse_number(name, text, low, high);
        let chance = u64::from(PARTS_PER_THOUSAND);
        match name {
            "n" => self.processes = number(1, MAX_PROCESSES.into())? as u32,
            "seed" => self.seed = number(0, u64::MAX)?,
            "schedule" => {
                let bad = || ScenarioError::Schedule(clip(text));
                self.schedule = intervention::parse_schedule(text).ok_or_else(bad)?;
            }
            "crashes" => {
                let bad = || ScenarioError::Crashes(clip(text));
                self.crashes = intervention::parse_crash_semantics(text).ok_or_else(bad)?;
            }
            "loss" => self.quality.loss = number(0, chance)? as u16,
            "dup" => self.quality.duplicate = number(0, chance)? as u16,
            "reorder" => self.quality.reorder = number(0, chance)? as u16,
            "jitter" => self.jitter = number(0, MAX_JITTER.into())? as u32,
            "fifo" => self.fifo = number(0, 1)? == 1,
            "storm" => self.random_fault_count = number(0, MAX_RANDOM_FAULTS.into())? as u32,
            ShownClocks::FIELD => {
                let bad = || ScenarioError::Clocks(clip(text));
                self.clocks = ShownClocks::read(text).ok_or_else(bad)?;
            }
            _ => self
                .settings
                .set(name, text)
                .map_err(|error| error.with_known_names(&COMMON_PARAMETERS))?,
        }
        Ok(())
    }

    /// Returns the parameters that differ from their defaults, as (name, value) pairs of a URL.
    pub fn changed(&self) -> Vec<(&'static str, String)> {
        let defaults = [Self::new(self.protocol, &[]), self.defaults()];
        let common = COMMON_PARAMETERS.iter().map(|name| (*name, self.common(name)));
        let common = common.filter(|(name, value)| {
            defaults.iter().any(|plain| *value != plain.common(name)) || self.pinned.contains(name)
        });
        common.chain(self.settings.non_default_values()).collect()
    }

    /// Returns the value of a parameter that all protocols share, as written in URLs.
    pub fn common(&self, name: &str) -> String {
        match name {
            "n" => self.processes.to_string(),
            "seed" => self.seed.to_string(),
            "schedule" => self.schedule.to_string(),
            "crashes" => self.crashes.to_string(),
            "loss" => self.quality.loss.to_string(),
            "dup" => self.quality.duplicate.to_string(),
            "reorder" => self.quality.reorder.to_string(),
            "jitter" => self.jitter.to_string(),
            "fifo" => u32::from(self.fifo).to_string(),
            "storm" => self.random_fault_count.to_string(),
            ShownClocks::FIELD => self.clocks.to_string(),
            _ => String::new(),
        }
    }

    /// Adds an injected fault or other user action at `step`, replacing any that is there.
    pub fn intervene(&mut self, step: u32, action: Action<String>) {
        let one = Intervention { step, action };
        match self.interventions.binary_search_by_key(&step, |i| i.step) {
            Ok(position) => self.interventions[position] = one,
            Err(position) => self.interventions.insert(position, one),
        }
    }

    /// Returns the step of the last intervention, or 0.
    pub fn last_intervention_step(&self) -> u32 {
        self.interventions.last().map_or(0, |last| last.step)
    }

    /// Returns the number of requests with one of these verbs.
    pub fn count_requests(&self, verbs: &[&str]) -> u32 {
        let has_verb = |text: &str| text.split('.').next().is_some_and(|it| verbs.contains(&it));
        let actions = self.interventions.iter().map(|it| &it.action);
        actions.filter(|it| matches!(it, Action::Input(_, text) if has_verb(text))).count() as u32
    }

    /// Returns the first step at which the run of another scenario may differ; `None` if the runs
    /// are the same.
    pub fn parts_from(&self, other: &Self) -> Option<u32> {
        let beginning = |scenario: &Self| Self {
            name: None,
            interventions: Vec::new(),
            notes: BTreeMap::new(),
            clocks: ShownClocks::default(),
            figure: Figure::default(),
            at: 0,
            pinned: Vec::new(),
            ..scenario.clone()
        };
        if beginning(self) != beginning(other) {
            return Some(0);
        }
        let ours = &self.interventions;
        let theirs = &other.interventions;
        let same = ours.iter().zip(theirs).take_while(|(ours, theirs)| ours == theirs).count();
        let next = [ours.get(same), theirs.get(same)];
        next.into_iter().flatten().map(|intervention| intervention.step).min()
    }

    /// Returns the engine's initial settings for this scenario.
    pub fn surroundings(&self) -> EngineSettings {
        EngineSettings {
            seed: self.seed,
            positions: circle(self.processes),
            clocks: BTreeMap::new(),
            network: Network {
                jitter: Time::millis(self.jitter.into()),
                quality: self.quality,
                fifo: self.fifo,
                ..Network::default()
            },
            schedule: self.schedule,
            crashes: self.crashes,
        }
    }

    /// The ids of the processes.
    pub fn ids(&self) -> impl Iterator<Item = ProcessId> + use<> {
        (0..self.processes).map(ProcessId)
    }
}

/// Positions on a circle, clockwise from the top.
fn circle(n: u32) -> Vec<CanvasPosition> {
    (0..n).map(|i| on_circle((360 * i / n) as i32)).collect()
}

/// The position on the circle of processes at an angle in degrees, clockwise from the top.
pub(super) fn on_circle(angle: i32) -> CanvasPosition {
    let centre = CanvasPosition::SIZE / 2;
    let radius = CanvasPosition::SIZE * 2 / 5;
    let (sin, cos) = (sine(angle), sine(angle + 90));
    CanvasPosition { x: centre + radius * sin / 1000, y: centre - radius * cos / 1000 }
}

/// The sine of an angle in degrees, times 1000, by Bhaskara's formula: integers only, so that every platform gets the
/// same positions.
fn sine(degrees: i32) -> i32 {
    let angle = degrees.rem_euclid(360);
    let half = angle % 180;
    let value = 4000 * half * (180 - half) / (40_500 - half * (180 - half));
    if angle < 180 { value } else { -value }
}
