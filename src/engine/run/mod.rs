//! Runs: a scenario with its interventions (injected faults and other user actions), which can be
//! replayed, inspected and branched.
//!
//! A run is data: a [`Scenario`] with its [`Intervention`]s determines it completely. The log,
//! snapshots, verdicts and branches are derived from it and can be discarded. This module is
//! independent of the page.

mod authored;
mod built_in;
mod cause;
mod changes;
mod errors_zh;
mod explanation;
mod fault_injection;
mod goal;
mod goal_text;
mod guarantee;
mod identifiers;
mod intervention;
mod limit;
mod log;
mod manual;
mod moment;
mod overlay_queries;
mod parameter;
mod presentation;
mod protocol;
mod scenario;
mod standing;
mod step;
mod time_machine;
mod tree;

pub use bivalent_wire::intervention::{
    Intervention, InterventionError, action_verb_list, format_actions, letter_for_verb,
    verb_for_letter,
};
pub use built_in::{BuiltInScenario, Caption, RunSpec, ScenarioSpec, WhatIfSpec};
pub use cause::{Cause, KeyStep, LazyTrace, Restarts, Trace, Transfer};
pub use changes::{changed_title, describe_changed_parameters, title_with_changes};
pub use explanation::{Explanation, Transition};
pub use fault_injection::random_faults;
pub use goal::{Goal, News, Purpose, Quorum, Upkeep};
pub use goal_text::{Answer, Decision, GoalText, UsualText};
pub use guarantee::{Guarantee, Survivor};
pub use identifiers::{IdSpace, KeyRef, LookupResult, NODE_COUNTS, OverlayEvent, TypedKey};
pub use intervention::{describe_action, describe_crashes, describe_schedule};
pub use log::{LogReader, LoggedEffect, SentMessage, StepRecord};
pub use moment::{Moment, MomentKind, MomentText};
pub use overlay_queries::OverlayQueries;
pub use parameter::{
    DEFAULT_SEED, EnumOption, FLAG_OPTIONS, Parameter, ParameterKind, ProtocolSettings,
    SettingError, TextError, TextSyntax, localize_options, option_names, seed_parameter_view,
};
pub use presentation::{
    Appearance, ProcessSummary, ProtocolText, Sketch, StateEntry, Voice, quorum_progress,
};
pub use protocol::{InputError, InputSpec, Milestone, Protocol, ProtocolInfo};
pub use scenario::{DeclaredDefaults, MAX_INTERVENTIONS, MAX_PROCESSES, Scenario, ScenarioError};
pub use standing::{Epoch, LogEnd, Role, Standing, StandingChange};
pub use step::{Step, Trigger};
pub use time_machine::{
    DigestMismatch, MAX_STEPS, MonitoredProperty, RunState, StepPreview, TimeMachine,
};
pub use tree::{Branch, BranchCause, RunError, RunTree};
