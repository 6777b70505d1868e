//! A protocol's first screen, as its `screen.toml` describes it. `docs/content.md` has the format.

use super::challenge::ChallengeSpec;
use crate::AnyProtocol;
use bivalent_engine::run::{
    BuiltInScenario, Caption, Protocol, ProtocolInfo, RunSpec, ScenarioSpec,
};
use bivalent_wire::ActionKind;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Phrase;

/// The name of every protocol's opening run among its built-in scenarios.
pub const OPENING: &str = "opening";

/// The values that parameters, or counts such as `down`, must have: (name, value).
pub type Guard = &'static [(&'static str, &'static str)];

pub struct ScreenSpec {
    /// The first promise whose guard holds is shown.
    pub promises: &'static [Promise],
    pub challenges: &'static [ChallengeSpec],
    pub pictures: &'static [ViewKind],
    pub is_wide: bool,
    pub opening: RunSpec,
    /// True if the opening plays on after its captions instead of looping.
    pub is_endless: bool,
    pub captions: &'static [Caption],
    /// Of adjacent buttons with one place, the first whose guard holds is shown.
    pub buttons: &'static [ButtonSpec],
}

pub struct Promise {
    pub guard: Guard,
    pub text: Phrase,
}

/// A named action. Its settings and actions may contain targets, such as `{leader}`.
#[derive(Clone, Copy)]
pub struct ButtonSpec {
    pub name: &'static str,
    /// The name of the button that is usually shown in its place in the row.
    pub place: &'static str,
    pub label: Phrase,
    pub kind: ActionKind,
    pub guard: Guard,
    /// The parameters to change, which replays the run: (name, value).
    pub settings: &'static [(&'static str, &'static str)],
    pub moment: Moment,
    /// The actions in the syntax of links.
    pub actions: &'static str,
}

/// The condition that a button waits for, besides the existence of its targets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Moment {
    Possible,
    /// The run's first messages are in flight.
    Start,
    /// No request waits. A run that is stuck does not wait for this.
    Idle,
    /// A value is chosen, and no process knows that yet.
    Chosen,
    /// The next step delivers a message of this kind.
    Arrives(&'static str),
}

impl AnyProtocol {
    /// Returns the run without faults that the protocol opens with.
    pub fn opening(self) -> Option<BuiltInScenario> {
        let screen = self.screen()?;
        let RunSpec { settings, interventions, until } = screen.opening;
        let ProtocolInfo { title, summary, .. } = *self.info();
        let spec = ScenarioSpec {
            name: OPENING,
            title,
            about: summary,
            idea: title,
            invites: screen.is_endless,
            program: None,
            run: screen.opening,
            expect: &[],
            control: None,
            compare_from: 0,
            counterpart: None,
            scenes: &[],
            captions: screen.captions,
            picture: None,
            points: &[],
            what_ifs: &[],
        };
        let scenario = self.scripted_scenario(settings, interventions, until);
        Some(BuiltInScenario { spec, scenario, control: None })
    }
}
