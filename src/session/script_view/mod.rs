//! Describes the script of a run: its length, its faults, its stops, and the cause of its violation.
//!
//! Stops may lie ahead of the current step, so they come from a second replay of the branch.

mod stops;
mod violation;
mod what_ifs;

pub(crate) use stops::end_on_violation;

use crate::overlay::has_new_identifiers;
use crate::run::{Failure, Run, built_in_of};
use bivalent_engine::run::{BranchCause, Caption, ProtocolText, Scenario, TimeMachine};
use bivalent_engine::sim::{CrashSemantics, Recovery};
use bivalent_protocols::AnyProtocol;
use bivalent_wire::words::Language;
use bivalent_wire::{EventNote, Focus, ScriptView, StepNote, Stop, StopKind, ViolationView};
use violation::{explain_missed_goal, explain_violation};
use what_ifs::built_in_what_ifs;

/// The maximum number of steps that are replayed to find stops and causes.
const MAX_REPLAYED_STEPS: u32 = 2000;

/// The number of characters of a note that serve as its title.
const NOTE_TITLE_CHARS: usize = 24;

/// Writes the cause of the violation at the last step that is to blame, unless that has a note.
fn point_at_cause(script: &mut ScriptView, key_steps: &[Stop]) {
    let Some(ViolationView { step: since, cause: Some(text), .. }) = &script.violation else {
        return;
    };
    let blamed = key_steps.iter().filter(|stop| stop.kind == StopKind::Cause);
    let step = blamed.map(|stop| stop.step).max().unwrap_or(*since);
    if script.points.iter().all(|point| point.step != step) {
        let cause = EventNote { step, text: text.clone(), since: *since, is_authors: false };
        script.points.push(cause);
    }
}

/// Adds the author's notes, the what-ifs and the user's changes to a planned script.
pub(crate) fn complete_script(run: &Run, mut view: ScriptView, language: Language) -> ScriptView {
    for (&step, text) in &run.scenario().notes {
        let mut title: String = text.chars().take(NOTE_TITLE_CHARS).collect();
        if title.len() < text.len() {
            title.push('…');
        }
        let caption = text.clone();
        let note = Stop { step, kind: StopKind::Note, title, caption, ..Stop::default() };
        view.stops.retain(|stop| stop.step != step);
        stops::insert(&mut view.stops, note);
        view.length = view.length.max(step);
    }
    let authors = &run.scenario().figure.points;
    if !authors.is_empty() {
        let note =
            |StepNote { step, text }| EventNote { step, text, since: step, is_authors: true };
        view.points = authors.iter().cloned().map(note).collect();
    }
    view.what_ifs = built_in_what_ifs(run, language);
    view.is_changed = run.is_changed();
    view.intervened_at = intervened_at(run);
    view
}

/// Returns the step of the user's last intervention so far, or 0. Those made before the program
/// or a parameter changed were meant for another run, and do not count.
fn intervened_at(run: &Run) -> u32 {
    let mut ancestors = run.tree.ancestry();
    let restart = ancestors.find(|branch| matches!(branch.cause, BranchCause::Set { .. }));
    let inherited = restart.map_or(&[][..], |branch| &branch.scenario.interventions);
    let all = &run.scenario().interventions;
    let shared = all.iter().zip(inherited).take_while(|(ours, theirs)| ours == theirs).count();
    let mut past = all[shared..].iter().filter(|it| it.step <= run.current_step());
    past.rfind(|it| !run.script.contains(&it.action)).map_or(0, |last| last.step)
}

fn violation_in(run: &Run, machine: &TimeMachine<AnyProtocol>) -> Option<Failure> {
    let violations = Failure::violations(machine).filter(|it| run.explains(it.property));
    Failure::pick(machine.state(), violations, run.last_own_step())
}

/// Returns the failure to explain among the steps that the run has simulated.
pub(crate) fn known_failure(run: &Run) -> Option<Failure> {
    violation_in(run, run.machine()).or_else(|| Failure::missed_goal(run.machine(), run))
}

/// Returns the script of the current branch, and the violation that it explains. Only an outcome
/// can word the sentence about that violation.
pub(crate) fn plan_script(run: &Run, language: Language) -> (ScriptView, Option<Failure>) {
    let (scenario, known) = (run.scenario(), known_failure(run));
    let scripted = scenario.interventions.iter().rfind(|it| run.script.contains(&it.action));
    let length = match run.script.length {
        0 => 0,
        _ if run.performed().is_some_and(|action| !action.keeps_script) => 0,
        _ if has_new_identifiers(run) => 0,
        length => length.max(scripted.map_or(0, |last| last.step)),
    };
    let mut view = ScriptView {
        length,
        faults: stops::faults(run.protocol(), scenario, language),
        allow_restarts: allow_restarts(run),
        ..ScriptView::default()
    };
    let original = run.script.built_in.as_ref();
    let changed_from = original.map_or(Some(0), |original| original.parts_from(scenario));
    view.is_built_in = changed_from.is_none();
    view.picture = run.script.spec.and_then(|it| it.picture).filter(|_| view.is_built_in);
    let built_in = built_in_of(run.protocol(), scenario);
    let captions = built_in.as_ref().map_or(&[][..], |one| one.captions);
    for (step, text) in built_in.iter().filter(|_| view.is_built_in).flat_map(|one| one.points) {
        let text = text.say(language).to_owned();
        view.points.push(EventNote { step: *step, text, since: *step, is_authors: false });
    }
    let is_captioned = changed_from.is_none() && !captions.is_empty();
    let unchanged = captions.partition_point(|it| changed_from.is_none_or(|at| it.step < at));
    let captions = &captions[..unchanged];

    let captioned = captions.last().map_or(0, |last| last.step);
    let end = length.max(captioned).max(known.map_or(0, |violation| violation.step));
    let is_replayed = (end > 0 || known.is_some()) && end <= MAX_REPLAYED_STEPS;
    let machine = is_replayed.then(|| TimeMachine::new(*run.protocol(), scenario));
    let Some(Ok(mut machine)) = machine else { return (view, None) };
    view.length = length.min(machine.seek(end));
    view.faults.retain(|fault| !machine.log().is_refused(fault.step));

    let last_own = run.last_own_step();
    let violation = violation_in(run, &machine);
    let violated_at = violation.map(|it| it.step);
    let is_own = last_own.is_some() || original.is_none() && scenario.interventions.is_empty();
    view.is_counterexample = is_own && violated_at >= last_own.or(Some(1));
    // A counterexample ends with its violation.
    if let Some(step) = violated_at.filter(|_| violated_at == last_own) {
        view.length = step;
    }
    let marked: Vec<u32> = scenario.figure.points.iter().map(|point| point.step).collect();
    let mut key_steps = Vec::new();
    if let Some(violation) = violation {
        let (explained, steps) = explain_violation(violation, &marked, &mut machine, language);
        (view.violation, key_steps) = (Some(explained), steps);
    } else if let Some(goal) = Failure::missed_goal(&machine, run)
        && let Some((explained, steps)) = explain_missed_goal(goal, &marked, &mut machine, language)
    {
        (view.missed_goal, key_steps) = (Some(explained), steps);
    }
    let has_cause = view.violation.as_ref().is_some_and(|it| it.cause.is_some());

    // The bands of a program show the values that went wrong.
    if *run.protocol() != AnyProtocol::Python {
        point_at_cause(&mut view, &key_steps);
    }

    let mut all = Vec::new();
    if is_captioned || !has_cause {
        all.extend(captions.iter().map(|Caption { step, title, text, view, focus }| Stop {
            step: *step,
            title: title.say(language).to_owned(),
            caption: text.say(language).to_owned(),
            focus: Focus { view: *view, steps: focus.to_vec() },
            ..Stop::default()
        }));
    }
    if !is_captioned {
        all.extend(key_steps);
    }
    if !is_captioned && !has_cause {
        all.extend(stops::of_faults(scenario, &view));
    }
    for stop in all {
        stops::insert(&mut view.stops, stops::complete(stop, &machine, language));
    }
    (view, violation)
}

/// Returns crash semantics that allow restarts, if an injected bug has no effect without them.
fn allow_restarts(run: &Run) -> Option<String> {
    let Scenario { crashes, settings, .. } = run.scenario();
    let bugs = run.protocol().bugs_that_need_restarts();
    let is_needed = settings.bug_settings().iter().any(|(_, bug)| bugs.contains(&bug.as_str()));
    (is_needed && crashes.recovery == Recovery::Never)
        .then(|| CrashSemantics { recovery: Recovery::Stable, ..*crashes }.to_string())
}
