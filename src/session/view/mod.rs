//! Builds the view of a run at its current step.

mod actions;
mod branches;
mod byzantine;
mod edge_lag;
mod ends;
mod grid;
mod inputs;
mod matrix;
mod network;
mod parameters;
mod phases;
mod rules;
mod screen;
mod side_by_side;
mod sketch;
mod trace;
mod traffic;
mod value_bands;
mod warnings;

pub(crate) use ends::{default_end, ends_counterexample, result_end, run_ends};
pub use matrix::message_matrix;
pub(crate) use network::network_view;
pub(crate) use phases::PhaseCache;
pub use rules::explain_in;
pub(crate) use screen::headline;
pub use side_by_side::run_side_by_side;
pub use sketch::sketch;

use crate::describe::{self, rules_at_current_step};
use crate::outcome::{OutcomeCache, Outcomes, add_progress};
use crate::overlay::ChoiceCache;
use crate::recent::Latest;
use crate::run::{Run, built_in_of};
use crate::script_view::complete_script;
use crate::switch::{Blame, fails_with_rule};
use actions::action_hints;
use bivalent_engine::run::{
    Protocol, ProtocolInfo, ProtocolText, Scenario, changed_title, describe_crashes,
    describe_schedule,
};
use bivalent_engine::sim::ProcessId;
use bivalent_history::lab;
use bivalent_protocols::python;
use bivalent_protocols::shared::screen::OPENING;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::property::{MAX_MAIN, NO_ERRORS, RETRIEVABLE, TERMINATION, main_properties};
use bivalent_wire::words::{Language, verbatim};
use bivalent_wire::{
    FLP_LESSON, FLP_TITLE, OperationView, PropertyStatus, RunView, VerdictStatus, has_graph,
};
use branches::branch_views;
use edge_lag::edge_lag;
use inputs::input_views;
use network::unnamed_network_view;
use parameters::parameter_views;
use rules::off_rule;
use screen::screen_view;
use side_by_side::counterpart;
use trace::describe_trace;
use value_bands::{BandCache, value_bands};
use warnings::warnings;

/// The maximum number of client operations in a view.
const MAX_OPERATIONS: usize = 16;

/// The parts of a view that take a replay, and that the next view can use again.
#[derive(Default)]
pub(crate) struct ViewCache {
    choices: ChoiceCache,
    bands: BandCache,
    /// The latest failure that was replayed with the rules restored.
    blame: Blame,
    /// The lag at the edge of the stage, after the branch for which it was computed.
    edge_lag: Latest<u32, u32>,
}

/// Returns the view of a run without its outcome, its chapters and its ends, which lie ahead.
pub(crate) fn basic_view(
    run: &mut Run,
    outcomes: &OutcomeCache,
    cache: &mut ViewCache,
    language: Language,
) -> RunView {
    let stage = unnamed_network_view(run, cache, language);
    let value_bands = value_bands(run, &mut cache.bands, language);
    let outcomes = Outcomes::new(run, outcomes);
    let script = complete_script(run, outcomes.planned_script(language), language);

    let (title, about) = title_and_summary(run, language);
    let machine = run.machine();
    let engine = machine.engine();
    let happened = describe::event_view(machine.log(), machine.step(), language);
    let acted = happened.as_ref().and_then(|event| event.process).map(ProcessId);
    let properties: Vec<&str> = machine.verdict_timelines().map(|(name, _)| name).collect();
    let preferred = run.protocol().info().presentation.main_properties;
    let mut main_properties = main_properties(&properties, preferred);
    if stage.overlay.as_ref().is_some_and(|space| space.keys.is_empty()) {
        main_properties.retain(|name| name != RETRIEVABLE);
    }
    if run.is_table() {
        main_properties.retain(|name| name != TERMINATION);
    }
    if machine.state().has_assertions() && main_properties.len() < MAX_MAIN {
        main_properties.push(NO_ERRORS.to_owned());
    }
    let failed = run.failed_property(VerdictStatus::Violated);
    let failed = failed.or_else(|| run.failed_property(VerdictStatus::Impossible));
    let mut view = RunView {
        protocol: run.protocol().info().name.to_owned(),
        algorithm: run.protocol().info().title.say(language).to_owned(),
        screen: screen_view(outcomes, language),
        has_history: run.protocol().info().presentation.has_history,
        actions: action_hints(run, stage.log.as_ref().is_some_and(|it| !it.is_list), language),
        lesson: run.protocol().info().lesson.map(str::to_owned),
        title,
        about,
        beside: counterpart(run, language),
        broken_rules: run.scenario().settings.injected_bugs(language),
        scenario: run.scenario().name.clone(),
        program: run.protocol().program(&run.scenario().settings, engine, acted, language),
        steps: machine.log().last_step(),
        target: run.link_step,
        quiescent: machine.is_over(),
        digest: format!("{:016x}", engine.digest()),
        properties: property_statuses(run, language),
        main_properties,
        failed_property: failed.map(str::to_owned),
        operations: latest_operations(run),
        by_hand: run.is_drawn_by_hand(),
        clocks: run.scenario().clocks,
        edge_lag: edge_lag(run, &cache.edge_lag),
        jitter: run.scenario().jitter,
        fifo: run.scenario().fifo,
        happened: happened.map_or_default(|event| event.text),
        rules: rules_at_current_step(machine).into_iter().map(str::to_owned).collect(),
        rules_note: run.protocol().rules_note(engine, language),
        off_rule: off_rule(run, language),
        difference: run.switch_difference(language),
        fails_with_rule: fails_with_rule(run, &cache.blame),
        branches: branch_views(run, language),
        can_undo: run.tree.can_undo(),
        can_redo: run.tree.can_redo(),
        link: run.link().text(),
        warnings: warnings(run, language),
        notes: run.figure().captions,
        parameters: parameter_views(run.scenario(), language),
        inputs: input_views(run, language),
        schedule: engine.schedule().to_string(),
        schedule_title: describe_schedule(engine.schedule(), language),
        crashes: engine.crash_semantics().to_string(),
        crashes_title: describe_crashes(engine.crash_semantics(), language),
        behaviours: byzantine::behaviour_options(run, language),
        tolerated: run.protocol().tolerated_faults(engine),
        quorum_attack: run.protocol().info().presentation.quorum_attack.map(str::to_owned),
        summary: run.protocol().progress_summary(engine, machine.state().locked_value(), language),
        curve: machine.state().monitors().iter().find_map(|it| it.time_series(language)),
        script,
        value_bands,
        ..stage
    };
    add_progress(run, &mut view, language);
    if let Some(name) = python::program_name(run.scenario(), language) {
        view.algorithm = name;
    }
    if has_graph(view.scenario.as_deref()) {
        view.algorithm = FLP_TITLE.say(language).to_owned();
        view.opens = (ViewKind::Game, ViewKind::Network);
        view.lesson = Some(FLP_LESSON.to_owned());
    }
    run.names().apply(&mut view);
    if let Some(trace) = run.trace() {
        describe_trace(run, &trace, &mut view, language);
    }
    view
}

/// Returns the run's title and description.
fn title_and_summary(run: &Run, language: Language) -> (String, String) {
    let now = run.scenario();
    let ProtocolInfo { title, summary, .. } = *run.protocol().info();
    let heading = |scenario: &Scenario| {
        let usual = (title.say(language).to_owned(), summary.say(language).to_owned());
        python::heading(scenario, language)
            .map_or(usual, |(title, about)| (verbatim(title), verbatim(about)))
    };
    let named = Some(now).filter(|now| now.name.as_deref() != Some(OPENING));
    let Some(original) = named.and_then(|now| built_in_of(run.protocol(), now)) else {
        let comment = python::first_comment(now, language);
        return match comment.filter(|_| python::heading(now, language).is_none()) {
            Some(comment) => (verbatim(comment), summary.say(language).to_owned()),
            None => heading(now),
        };
    };
    // A title that invites interventions still applies after them.
    let invites = original.invites;
    let is_like = |it: &Scenario| it.parts_from(now).is_none_or(|step| invites && step > 0);
    if is_like(&original.scenario)
        || python::with_equivalent_program(&original.scenario, now).is_some_and(|it| is_like(&it))
    {
        return (original.title.say(language).to_owned(), original.about.say(language).to_owned());
    }
    if python::is_user_program(now)
        && python::with_equivalent_program(&original.scenario, now).is_none()
    {
        return heading(&Scenario { name: None, ..now.clone() });
    }
    // A drawing on an empty diagram changes nothing that the scenario's title could name.
    if original.scenario.interventions.is_empty() && run.is_drawn_by_hand() {
        return heading(now);
    }
    let title = if invites { title } else { original.title };
    (changed_title(title, language), summary.say(language).to_owned())
}

fn latest_operations(run: &Run) -> Vec<OperationView> {
    if !run.protocol().info().presentation.has_history {
        return Vec::new();
    }
    let mut operations = run.history();
    operations.split_off(operations.len().saturating_sub(MAX_OPERATIONS))
}

/// Returns the status of each property at the current step of a run.
fn property_statuses(run: &Run, language: Language) -> Vec<PropertyStatus> {
    let show = |property: bivalent_engine::run::MonitoredProperty<'_>| PropertyStatus {
        name: property.name.to_owned(),
        title: property.title.say(language).to_owned(),
        verdict: property.verdict.status,
        verdict_title: property.verdict.status.title_on(property.name).say(language).to_owned(),
        why: property.verdict.why,
        witness: property.verdict.witness,
        conflicting: (!property.conflicting.is_empty())
            .then(|| property.conflicting.iter().map(|p| p.0).collect()),
        timeline: property.timeline.to_vec(),
        history: lab::link_of(property.history),
        ..PropertyStatus::default()
    };
    run.machine().properties(language).into_iter().map(show).collect()
}
