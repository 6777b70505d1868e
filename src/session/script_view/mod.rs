//! The script of a run: its length, its faults, its stops, and the cause of its violation.
//!
//! Stops may lie ahead of the current step, so they come from a second replay of the branch.

mod stops;
mod violation;
mod what_ifs;

use crate::OpenRun;
use crate::perform::{Performed, is_request};
use crate::run::failure::Failure;
use bivalent_engine::run::{
    BranchCause, Caption, Intervention, Protocol, ProtocolText, Scenario, TimeMachine, WhatIfSpec,
};
use bivalent_engine::sim::{Action, CrashSemantics, Recovery};
use bivalent_protocols::AnyProtocol;
use bivalent_protocols::shared::screen::OPENING;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Language;
use bivalent_wire::{EventNote, Focus, ScriptView, StepNote, Stop, StopKind, ViolationView};
use std::collections::BTreeMap;
pub(crate) use stops::is_refused;

/// The maximum number of steps that are replayed to find stops and causes.
const MAX_REPLAYED_STEPS: u32 = 2000;

/// The number of characters of a note that serve as its title.
const NOTE_TITLE_CHARS: usize = 24;

/// The branch, language and known failure for which a script was computed.
type CacheKey = (u32, Language, Option<Failure>);

/// The planned part of a run, as opposed to the user's own interventions.
pub(crate) struct Script {
    actions: Vec<Action>,
    /// The built-in scenario that the run started from.
    built_in: Option<Scenario>,
    /// The requests with which that scenario, or else the opened link, begins.
    opening_requests: Vec<Action>,
    what_ifs: &'static [WhatIfSpec],
    /// The picture that the built-in scenario names for its figure.
    pub(crate) picture: Option<ViewKind>,
    /// The step up to which the scenario or link plans the run; 0 if it does not.
    length: u32,
    /// The branch that was opened from a link, until the page is reloaded.
    opened_branch: Option<u32>,
    /// The actions of the page, by the branch that each has created.
    pub(crate) performed: BTreeMap<u32, Performed>,
    /// The last result.
    cached: Option<(CacheKey, ScriptView)>,
}

impl Script {
    /// Collects the interventions of the built-in scenario, and those of `opened` that come after
    /// the step at which it was opened.
    pub(crate) fn new(protocol: &AnyProtocol, opened: &Scenario, branch: Option<u32>) -> Self {
        let find = |name: &str| protocol.scenarios().into_iter().find(|one| one.name == name);
        let built_in = opened.name.as_deref().and_then(find);
        let scripted = built_in.as_ref().filter(|one| !one.invites);
        let length = scripted.map_or(0, |one| one.scenario.at);
        let what_ifs = built_in.as_ref().map_or(&[][..], |one| one.what_ifs);
        let picture = built_in.as_ref().and_then(|one| one.picture);
        let built_in = built_in.map(|one| with_cures_of(one.scenario, opened, protocol));
        let original = built_in.as_ref().map_or(&[][..], |one| &one.interventions);
        let added = opened.interventions.iter().rfind(|one| !original.contains(one));
        let is_resized = built_in.as_ref().is_some_and(|one| one.processes != opened.processes);
        let length = match added {
            Some(last) => length.max(last.step).max(opened.at),
            // At another size, an opening's last step would be an arbitrary one.
            None if is_resized && opened.name.as_deref() == Some(OPENING) => 0,
            None => length,
        };
        let later = opened.interventions.iter().filter(|one| one.step > opened.at);
        let actions = original.iter().chain(later).map(|one| one.action.clone()).collect();
        Self {
            actions,
            opening_requests: opening_requests(built_in.as_ref().unwrap_or(opened)),
            built_in,
            what_ifs,
            picture,
            length,
            opened_branch: branch,
            performed: BTreeMap::new(),
            cached: None,
        }
    }

    pub(crate) fn contains(&self, action: &Action) -> bool {
        self.actions.contains(action)
    }

    pub(crate) fn built_in_interventions(&self) -> &[Intervention] {
        self.built_in.as_ref().map_or(&[], |scenario| &scenario.interventions)
    }

    pub(crate) fn opening_requests(&self) -> &[Action] {
        &self.opening_requests
    }

    /// True if the run began as the built-in scenario of an injected bug.
    pub(crate) fn demonstrates_bug(&self) -> bool {
        self.built_in.as_ref().is_some_and(|scenario| scenario.settings.has_bug())
    }

    /// True if the built-in scenario has this action at any step.
    pub(crate) fn is_built_in(&self, action: &Action) -> bool {
        self.built_in_interventions().iter().any(|scripted| scripted.action == *action)
    }
}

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

/// Returns the requests that a scenario makes before its first event.
fn opening_requests(scenario: &Scenario) -> Vec<Action> {
    let numbered = scenario.interventions.iter().zip(1..);
    let first =
        numbered.take_while(|(done, step)| done.step == *step && !done.action.is_scheduling());
    first.map(|(done, _)| done.action.clone()).filter(is_request).collect()
}

/// Gives a first screen the values that `opened` has for the flags that only cure stalls. Its run
/// has no stall, so a link that lacks such a flag still opens that first screen.
fn with_cures_of(mut built_in: Scenario, opened: &Scenario, protocol: &AnyProtocol) -> Scenario {
    if opened.name.as_deref() != Some(OPENING) {
        return built_in;
    }
    for flag in protocol.info().parameters.iter().filter(|it| it.stall_reason.is_some()) {
        let value = if opened.settings.is_on(flag) { "on" } else { "off" };
        built_in.set(flag.name, value).expect("a flag can be on or off");
    }
    built_in
}

impl OpenRun {
    /// Returns the first screen that the run began as, if it did.
    pub(crate) fn original_opening(&self) -> Option<Scenario> {
        let now = self.scenario();
        if now.name.as_deref() != Some(OPENING) {
            return None;
        }
        Some(with_cures_of(self.protocol().opening()?.scenario, now, self.protocol()))
    }

    /// Returns the latest action of the page that led to the current branch.
    pub(crate) fn performed(&self) -> Option<&Performed> {
        self.tree.ancestry().find_map(|branch| self.script.performed.get(&branch.id))
    }

    /// Goes to a step, and makes all interventions part of the script, so that they outlast an
    /// earlier one by the user.
    pub fn rewind(&mut self, step: u32) {
        let all = self.scenario().interventions.iter();
        self.script.actions = all.map(|one| one.action.clone()).collect();
        self.seek(step);
    }

    /// Returns the script of the current branch, without its chapters and its author's notes.
    pub(crate) fn planned_script(&mut self, language: Language) -> ScriptView {
        let branch = self.tree.current_branch().id;
        let run = self.tree.current_run();
        let known = self.violation_in(run).or_else(|| Failure::missed_goal(run));
        let key = (branch, language, known);
        let cached = self.script.cached.take().filter(|(cached, _)| *cached == key);
        let view = cached.map_or_else(|| self.plan(known, language), |(_, view)| view);
        self.script.cached = Some((key, view.clone()));
        view
    }

    /// Returns the script of the current branch, without its chapters.
    pub(crate) fn script_view(&mut self, language: Language) -> ScriptView {
        let mut view = self.planned_script(language);
        for (&step, text) in &self.scenario().notes {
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
        let authors = &self.scenario().figure.points;
        if !authors.is_empty() {
            let note = |StepNote { step, text }: &StepNote| EventNote {
                step: *step,
                text: text.clone(),
                since: *step,
                is_authors: true,
            };
            view.points = authors.iter().map(note).collect();
        }
        view.what_ifs = self.built_in_what_ifs(language);
        view.is_changed = self.is_changed();
        view.intervened_at = self.intervened_at();
        view
    }

    /// True if the user has changed the run since it was opened.
    pub(crate) fn is_changed(&self) -> bool {
        self.tree.can_undo() && self.script.opened_branch != Some(self.tree.current_branch().id)
    }

    /// Returns the step of the user's last intervention so far, or 0. Those made before the program
    /// or a parameter changed were meant for another run, and do not count.
    fn intervened_at(&self) -> u32 {
        let mut ancestors = self.tree.ancestry();
        let restart = ancestors.find(|branch| matches!(branch.cause, BranchCause::Set { .. }));
        let inherited = restart.map_or(&[][..], |branch| &branch.scenario.interventions);
        let all = &self.scenario().interventions;
        let shared = all.iter().zip(inherited).take_while(|(ours, theirs)| ours == theirs).count();
        let mut past = all[shared..].iter().filter(|it| it.step <= self.current_step());
        past.rfind(|it| !self.script.contains(&it.action)).map_or(0, |last| last.step)
    }

    /// Returns the step of the last intervention, unless it is scripted.
    pub(crate) fn last_own_step(&self) -> Option<u32> {
        let last = self.scenario().interventions.last()?;
        let is_scripted = self.script.contains(&last.action)
            && self.scenario().interventions.iter().all(|one| self.script.contains(&one.action));
        (!is_scripted).then_some(last.step)
    }

    fn violation_in(&self, machine: &TimeMachine<AnyProtocol>) -> Option<Failure> {
        Failure::pick(machine.state(), Failure::violations(machine), self.last_own_step())
    }

    fn plan(&self, known: Option<Failure>, language: Language) -> ScriptView {
        let scenario = self.scenario();
        let scripted = scenario.interventions.iter().rfind(|it| self.script.contains(&it.action));
        let length = match self.script.length {
            0 => 0,
            _ if self.performed().is_some_and(|action| !action.keeps_script) => 0,
            _ if self.has_new_identifiers() => 0,
            length => length.max(scripted.map_or(0, |last| last.step)),
        };
        let mut view = ScriptView {
            length,
            faults: stops::faults(self.protocol(), scenario, language),
            allow_restarts: self.allow_restarts(),
            ..ScriptView::default()
        };
        let original = self.script.built_in.as_ref();
        let changed_from = original.map_or(Some(0), |original| original.parts_from(scenario));
        view.is_built_in = changed_from.is_none();
        view.picture = self.script.picture.filter(|_| view.is_built_in);
        let name = scenario.name.as_deref();
        let named = |name| self.protocol().scenarios().into_iter().find(|one| one.name == name);
        let built_in = name.and_then(named);
        let captions = built_in.as_ref().map_or(&[][..], |one| one.captions);
        for (step, text) in built_in.iter().filter(|_| view.is_built_in).flat_map(|one| one.points)
        {
            let text = text.say(language).to_owned();
            view.points.push(EventNote { step: *step, text, since: *step, is_authors: false });
        }
        let is_captioned = changed_from.is_none() && !captions.is_empty();
        let unchanged = captions.partition_point(|it| changed_from.is_none_or(|at| it.step < at));
        let captions = &captions[..unchanged];

        let captioned = captions.last().map_or(0, |last| last.step);
        let end = length.max(captioned).max(known.map_or(0, |violation| violation.step));
        let is_replayed = (end > 0 || known.is_some()) && end <= MAX_REPLAYED_STEPS;
        let machine = is_replayed.then(|| TimeMachine::new(*self.protocol(), scenario));
        let Some(Ok(mut machine)) = machine else { return view };
        view.length = length.min(machine.seek(end));
        view.faults.retain(|fault| !stops::is_refused(&machine, fault.step));

        let last_own = self.last_own_step();
        let violation = self.violation_in(&machine);
        let violated_at = violation.map(|it| it.step);
        let is_own = last_own.is_some() || original.is_none() && scenario.interventions.is_empty();
        view.is_counterexample = is_own && violated_at >= last_own.or(Some(1));
        // A counterexample ends with its violation.
        if let Some(step) = violated_at.filter(|_| violated_at == last_own) {
            view.length = step;
        }
        let mut key_steps = Vec::new();
        if let Some(violation) = violation {
            let (mut explained, steps) = violation.explain(&mut machine, language);
            self.word_violation(violation, &mut explained, language);
            (view.violation, key_steps) = (Some(explained), steps);
        } else if let Some(goal) = Failure::missed_goal(&machine)
            && let Some((explained, steps)) = goal.explain_missed_goal(&mut machine, language)
        {
            (view.missed_goal, key_steps) = (Some(explained), steps);
        }
        let has_cause = view.violation.as_ref().is_some_and(|it| it.cause.is_some());

        // The bands of a program show the values that went wrong.
        if *self.protocol() != AnyProtocol::Python {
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
        stops::end_on_violation(&mut view, language);
        view
    }

    /// Returns crash semantics that allow restarts, if an injected bug has no effect without them.
    fn allow_restarts(&self) -> Option<String> {
        let Scenario { crashes, settings, .. } = self.scenario();
        let bugs = self.protocol().bugs_that_need_restarts();
        let is_needed = settings.bug_settings().iter().any(|(_, bug)| bugs.contains(&bug.as_str()));
        (is_needed && crashes.recovery == Recovery::Never)
            .then(|| CrashSemantics { recovery: Recovery::Stable, ..*crashes }.to_string())
    }
}
