//! Narrates a run: its title, stops, last step, view and sentence.
//!
//! `actions` lists what was done, and `turns` finds what followed on the way. `title` puts both in
//! one sentence with the clauses of `messages`. `stops` lists each move with its chapters and its
//! result, and `picture` chooses how to show it all. `overlay` adds results that no outcome covers.
//!
//! Fields that a link does not set are derived from its interventions and their outcome, in the
//! reader's language. The title and the captions tell only what has happened by the last step. An
//! unchanged built-in scenario or opening keeps the title and the stops of its screen.

mod actions;
mod messages;
mod overlay;
mod picture;
mod stops;
mod title;
mod turns;

use crate::actions::is_scheduled;
use crate::chapters::Aftermath;
use crate::link::{Link, LoadError};
use crate::open::open_at_link_step;
use crate::outcome::{Analysis, Disruption, Outcomes, Scope, Wording};
use crate::run::{Cursor, Run};
use crate::view::{default_end, ends_counterexample, result_end};
use actions::ToldAction;
use bivalent_engine::run::{Protocol, Scenario};
use bivalent_wire::link::figure::FigureViews;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::{Clause, Language, join_chinese};
use bivalent_wire::{Outcome, OutcomeKind, RunView, ScriptView, Stop, StopKind, Story, say};
use turns::Turns;

/// The maximum number of actions in one text.
const MAX_LISTED_ACTIONS: usize = 4;

/// Returns the story of a run up to step `end`. With `None`, it goes on to the run's outcome.
///
/// # Errors
/// Returns an error if the scenario contains an input that the protocol does not accept.
pub fn story(scenario: Scenario, end: Option<u32>, language: Language) -> Result<Story, LoadError> {
    let open = |scenario| open_at_link_step(Link { scenario, checks: Vec::new() });
    let last_action = scenario.last_intervention_step();
    let at = end.unwrap_or(scenario.at.max(last_action));
    let mut run = open(Scenario { at, ..scenario.clone() })?;
    let mut view = run.view(language);
    let is_scripted = run.is_within_script();

    // The chapters depend on requests after the last step, so they are found before the run is cut.
    let aftermaths = run.aftermaths(&view, language);

    let mut later = None;
    if at < last_action && Story::has_actions(&view) {
        // Only the forecast knows what is done after the story's end.
        later = forecast(run.outcomes(), &view, language);
        let mut shown = Scenario { at, ..scenario.clone() };
        shown.interventions.retain(|intervention| intervention.step <= at);
        run = open(shown)?;
        view = run.view(language);
    }
    let is_told = Story::has_actions(&view) || ends_counterexample(&scenario, &view, view.step);
    if end.is_none() && (is_told || scenario.at == 0) {
        let last =
            result_end(run.outcomes(), &view, view.step).unwrap_or_else(|| default_end(&run));
        run.seek(last);
        view = run.view(language);
    }

    let views = picture::choose(&mut run, &view);
    let outcomes = run.outcomes();
    let mut story = if is_told {
        let analysis = view.outcome.as_ref().and_then(|_| outcomes.analysis_without_requests());
        Narrator::new(outcomes, &view, analysis.as_deref(), language).story(&aftermaths, views)
    } else {
        scripted_story(outcomes, &view, views, language)
    };
    let has_result = story.outcome.is_some() || ends_counterexample(&scenario, &view, view.step);
    story.forecast = match at < last_action || has_result {
        _ if is_scripted && story.end <= last_action => None,
        true => later,
        false => forecast(outcomes, &view, language),
    };

    story.failed_property = Story::sole_failure(&view);
    defer_to_author(&mut story, &scenario, &view);
    Ok(story)
}

/// Returns the outcome worded as a forecast, unless it is a fact at the view's step.
fn forecast(outcomes: Outcomes<'_>, view: &RunView, language: Language) -> Option<Outcome> {
    if view.outcome.is_none() || !Story::has_actions(view) {
        return None;
    }

    let (run, original) = (outcomes.run, outcomes.analysis()?);
    let postponed = outcomes.postponed_analysis(&original);
    let wording = Wording::new(outcomes, postponed.as_ref().unwrap_or(&original), language);
    if wording.is_fact_at(view.step) {
        return None;
    }

    let mut outcome = wording.outcome();
    run.names().apply(&mut outcome);
    let (headline, reason) = wording.forecast(&Cursor::at(run, view.step)).texts(language);
    let (headline, reason) = (run.with_names(headline), run.with_names(reason));
    Some(Outcome { headline, reason, is_forecast: true, ..outcome })
}

/// Returns the story of a run to which nothing was done: its scenario's, if it has one.
fn scripted_story(
    outcomes: Outcomes<'_>,
    view: &RunView,
    views: FigureViews,
    language: Language,
) -> Story {
    let mut stops = Story::scripted_stops(view);

    // The picture of quorums shows their sizes, and no result.
    let shows_run = outcomes.run.scenario().figure.view != Some(ViewKind::Quorums);
    let outcome = outcomes.conclusion(view, language).filter(|_| shows_run);

    // Without a caption, the run would end on a line of the event log.
    let has_caption = view.script.captioned_stops().any(|stop| stop.step <= view.step);
    if let Some(outcome) = outcome.as_ref().filter(|_| !has_caption) {
        let stop = Stop::event(view.step, outcome.headline.clone(), outcome.text(language));
        stops.retain(|other| other.step != stop.step);
        stops.insert(stops.partition_point(|other| other.step < stop.step), stop);
    }

    let (mut title, mut bugs) = (view.title.clone(), view.other_bugs());
    if Story::is_prepared(view) {
        let (subject, fault) = &view.screen.headline;
        title = format!("{subject}{}{fault}", language.gap()).trim_end().to_owned();
        bugs.retain(|bug| Some(bug) != view.broken_rules.first());
    }

    let outcome = outcome.filter(|_| !has_caption);
    Story { title, bugs, stops, outcome, ..Story::new(views, view.step) }
}

/// Replaces each derived part for which the link has a field.
fn defer_to_author(story: &mut Story, scenario: &Scenario, view: &RunView) {
    let figure = &scenario.figure;
    let steps = figure.from.unwrap_or(0)..=story.end;
    story.stops.retain(|stop| stop.kind != StopKind::Note && steps.contains(&stop.step));
    story.captions = story.stops.iter().map(Stop::note).collect();
    if !view.notes.is_empty() {
        story.captions.clone_from(&view.notes);
        story.captions.retain(|caption| steps.contains(&caption.step));
        story.about = None;
        if view.notes.iter().all(|note| note.step != story.poster) {
            story.poster = story.end;
        }
    }
    if let Some(title) = &figure.title {
        (story.title, story.about, story.bugs) = (title.clone(), None, view.other_bugs());
    }
    story.about = figure.about.clone().or(story.about.take());
    let derived = Some(story.poster).filter(|step| steps.contains(step));
    story.poster = figure.poster.or(derived).unwrap_or(story.end).min(story.end);
}

/// True if the run has gone on beyond the look-ahead, and served a process that it found waiting.
fn has_ended_stall(run: &Run, analysis: &Analysis) -> bool {
    let step = run.current_step();
    analysis.kind == OutcomeKind::Stalled
        && analysis.trial.cursor.step() < step
        && !analysis.trial.waiting().without(Cursor::at(run, step).waiting()).is_empty()
}

/// The facts of a run that its story tells. Their texts still have `p0` for the names.
struct Narrator<'a> {
    run: &'a Run,
    outcomes: Outcomes<'a>,
    /// The run at the story's last step.
    view: &'a RunView,
    script: ScriptView,
    actions: Vec<ToldAction>,
    turns: Turns,
    /// The outcome, if the story reaches it.
    analysis: Option<&'a Analysis>,
    /// The wording of that outcome for the title.
    wording: Option<Wording<'a>>,
    language: Language,
}

impl<'a> Narrator<'a> {
    fn new(
        outcomes: Outcomes<'a>,
        view: &'a RunView,
        analysis: Option<&'a Analysis>,
        language: Language,
    ) -> Self {
        let mut script = outcomes.planned_script(language);
        script.violation.take_if(|violation| violation.step > view.step);
        script.missed_goal.take_if(|goal| goal.step > view.step);
        let run = outcomes.run;
        let actions = actions::list(outcomes, language);
        let first_fault = actions.iter().find(|action| action.is_fault());
        let mut turns = first_fault
            .map_or_default(|fault| Turns::find(Cursor::at(run, fault.step - 1), run, language));

        // The log marks an overwritten entry only until the next move, and may then fold it.
        let last_move = actions.iter().rfind(|told| !told.is_added).map_or(0, |told| told.step);
        turns.overwrite.take_if(|overwrite| overwrite.step < last_move);

        let analysis = analysis.filter(|analysis| {
            Wording::new(outcomes, analysis, language).is_fact_at(view.step)
                && !has_ended_stall(run, analysis)
        });
        let mut narrator =
            Self { run, outcomes, view, script, actions, turns, analysis, wording: None, language };

        let for_title =
            |it| Wording::new(outcomes, it, language).with_scope(narrator.scope()).for_title();
        narrator.wording = analysis.map(for_title);
        narrator
    }

    fn scope(&self) -> Scope {
        if self.has_several_actions() { Scope::WholeRun } else { Scope::LastAction }
    }

    fn has_several_actions(&self) -> bool {
        self.actions.iter().filter(|told| !self.is_workload(told)).count() > 1
    }

    fn story(&self, aftermaths: &[Aftermath], views: FigureViews) -> Story {
        let result = self.last_result(aftermaths.last());
        let mut story = Story {
            title: join_chinese(&self.title()),
            about: self.about(),
            outcome: result.as_ref().map(|(outcome, _)| outcome.clone()),
            ..Story::new(views, self.view.step)
        };
        self.run.names().apply(&mut story);

        story.stops = self.stops(aftermaths, result.map(|(_, stop)| stop));
        story.poster = self.stop_of_old_violation(aftermaths).unwrap_or_else(|| self.poster(views));
        story
    }

    /// True if the violation comes of an order of events, which its key steps explain better than
    /// the actions do.
    fn is_counterexample(&self) -> bool {
        self.script.violation.is_some()
            && self.script.is_counterexample
            && is_scheduled(self.run.scenario())
    }

    fn kind(&self) -> Option<OutcomeKind> {
        let violated = self.script.violation.as_ref().map(|_| OutcomeKind::Violated);
        violated.or(self.analysis.map(|analysis| analysis.kind))
    }

    fn disruption(&self) -> Option<Disruption> {
        self.analysis?.told_disruption()
    }

    /// Explains the cause of a violation, or says what was done and is not in the title.
    fn about(&self) -> Option<String> {
        if self.is_counterexample() {
            let violation = self.script.violation.as_ref()?;
            return violation.cause.as_ref().map(|_| violation.explanation.replace('`', ""));
        }
        if !self.omits_actions() {
            let setting = self.changed_setting().filter(|_| self.has_faults());
            let clause = setting.or_else(|| self.earlier_takeover());
            let wording = self.wording.as_ref();
            let fault = wording.and_then(|it| it.earlier_equivocation().or(it.delayed_message()));
            let all = fault.into_iter().chain(clause.map(|clause| clause.sentence(self.language)));
            return all.reduce(|first, second| first + self.language.gap() + &second);
        }
        let is_replaced = |told: &ToldAction| self.actions.iter().any(|next| next.replaces(told));
        let disturbances: Vec<_> =
            self.actions.iter().filter(|told| self.is_move(told) && !is_replaced(told)).collect();
        Some(self.sentences(&disturbances)).filter(|text| !text.is_empty())
    }

    /// Says who has become the leader before the last move, since that move's result does not.
    fn earlier_takeover(&self) -> Option<Clause> {
        let (p, old) =
            (self.turns.leader?.process, self.turns.old_leader.filter(|_| self.has_faults())?);
        let is_earlier = self.analysis?.new_leader().is_none() && p != old;
        let role = self.run.protocol().info().presentation.leader?.say(self.language);
        is_earlier.then(|| {
            Clause::new(say!(
                self.language,
                "{p} has replaced {old} as the {role}",
                "{p} 已接替 {old} 成为{role}"
            ))
        })
    }

    /// Writes a sentence for each of the first actions, and counts the others. A repeated action has
    /// one sentence.
    fn sentences(&self, actions: &[&ToldAction]) -> String {
        let runs: Vec<_> = actions.chunk_by(|one, next| one.clause == next.clause).collect();
        let is_short = runs.len() <= MAX_LISTED_ACTIONS;
        let (listed, rest) =
            runs.split_at(if is_short { runs.len() } else { MAX_LISTED_ACTIONS - 1 });

        let mut all = Vec::new();
        for same in listed {
            let mut clause = Clause::new(&same[0].clause);
            if let times @ 2.. = same.len() {
                clause =
                    clause.followed_by(&say!(self.language, " ({times} times)", "（{times} 次）"));
            }
            all.push(clause.sentence(self.language));
        }
        if let count @ 1.. = rest.concat().len() {
            all.push(say!(
                self.language,
                "Then come {count} more actions.",
                "随后还有 {count} 次干预。"
            ));
        }
        all.join(self.language.gap())
    }
}
