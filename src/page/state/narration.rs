//! Chooses the sentence below the picture of a run, and its button. It uses no browser APIs.
//!
//! During playback the sentence changes only at a stop, an action, a chapter or an outcome. Paused,
//! it is about the current step.

use super::outcome::{has_button, has_survived, reached_outcome, result_step};
use super::remark::{Remark, latest_remark};
use super::{PageState, Screen};
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Phrase;
use bivalent_wire::{Outcome, RunView, StepNote, Stop, StopKind, Story, phrase};

pub(super) const BEGINNING: Phrase = phrase!("The run begins.", "运行开始。");

/// What only the screen around the sentence knows.
#[derive(Clone, Copy, Default)]
pub struct Place<'a> {
    /// The lettered stops of the track.
    pub captions: &'a [StepNote],
    /// The story of a lesson's section, once the engine has told it.
    pub section: Option<&'a Story>,
    pub buttons: Buttons,
    /// True if an embed offers interventions at this step.
    pub is_invited: bool,
    /// How an embed's reader has broken a proved fix, and what the proof assumed.
    pub broken_fix: Option<(Phrase, Phrase)>,
}

/// The buttons that a screen has.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Buttons {
    #[default]
    None,
    /// Those that stay within the run.
    OfRun,
    /// Also those that lead to the rules and the challenges.
    All,
}

/// What the sentence says.
#[derive(Clone, Debug, PartialEq)]
pub enum Line<'a> {
    /// The progress or the result of the search.
    Search,
    /// The ending of a what-if beside that of its original.
    Comparison,
    Invitation,
    BrokenFix(Phrase, Phrase),
    /// The lies that wait to be sent.
    Lies,
    /// The comment on a configuration of FLP's game.
    Game,
    /// The request to break the algorithm without a clause of the rule with this number.
    ClauseOff(usize),
    /// The difference that a restored rule makes.
    Difference,
    /// The outcome of the last action.
    Outcome(&'a Outcome),
    /// The same, judged by the open task.
    Attempt(&'a Outcome),
    /// What the run has come to by this step.
    Conclusion(&'a Outcome),
    /// The bold words of a conclusion that playback is passing.
    Headline(&'a Outcome),
    /// A remark, in the colour of the conclusion that it stands for.
    Remark(Remark, Option<&'a Outcome>),
    /// The event at a lesson's stop with this index.
    Stop(usize, &'a str),
    Text(&'a str),
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Button<'a> {
    Skip,
    /// The remedy of an outcome, or a way to look at it again.
    Outcome(&'a Outcome),
    SendLies,
    ReplayWithRule,
    FirstChallenge,
    ShowMe,
}

/// Returns the sentence at the current step, and its button.
pub fn narrate<'a>(
    state: &'a PageState,
    view: &'a RunView,
    place: Place<'a>,
) -> (Line<'a>, Option<Button<'a>>) {
    let line = line(state, view, place);
    let button = button(state, view, &line, place.buttons);
    (line, button)
}

/// Returns the first line that applies.
fn line<'a>(state: &'a PageState, view: &'a RunView, place: Place<'a>) -> Line<'a> {
    // The workbench has a panel for the search and the what-ifs.
    let is_card = state.shows_card();
    let has_authors_text = !view.notes.is_empty() || state.is_reading();

    if is_card && shows_search(state, view) {
        Line::Search
    } else if state.playback.is_rewinding() {
        // The view is still that of the ending, which would flash by.
        Line::Text("")
    } else if state.has_chosen_lies() && state.open_challenge().is_none() {
        Line::Lies
    } else if is_card && state.ended_what_if().is_some() {
        Line::Comparison
    } else if place.is_invited {
        Line::Invitation
    } else if let Some((headline, text)) = place.broken_fix {
        Line::BrokenFix(headline, text)
    } else if is_card && shows_game(state, view) && !has_authors_text {
        Line::Game
    } else if is_section_end(state, view) {
        // Until the story arrives, the run's own conclusion could flash by.
        let ending = place.section.and_then(|it| it.outcome.as_ref().or(view.conclusion.as_ref()));
        ending.map_or(Line::Text(""), Line::Conclusion)
    } else if state.has_lesson_layout() {
        readers_outcome(state, view).unwrap_or_else(|| event(state, view))
    } else if let Some(rule) = untried_rule(state, view).filter(|_| place.buttons == Buttons::All) {
        Line::ClauseOff(rule + 1)
    } else if let Some(remark) = &state.playback.remark {
        let failure = view.conclusion.as_ref().filter(|it| it.step <= remark.step);
        Line::Remark(remark.clone(), failure)
    } else if state.is_at_difference() {
        Line::Difference
    } else if let Some(outcome) = shown_outcome(state, view) {
        Line::Outcome(outcome)
    } else {
        commentary(state, view, place.captions)
    }
}

/// Returns the first button that applies.
fn button<'a>(
    state: &PageState,
    view: &RunView,
    line: &Line<'a>,
    buttons: Buttons,
) -> Option<Button<'a>> {
    let can_skip = result_step(state).is_some_and(|step| {
        (state.playback.is_playing() && step > view.step) || state.playback.remark.is_some()
    });
    let has_all = buttons == Buttons::All;
    let is_shared = state.is_shared() && !state.is_reading();
    let may_restore = has_all || is_shared;
    // A button that opens another run would discard a counterexample.
    let may_leave = has_all && state.search.is_none();
    // The explanation of a single step needs the whole width.
    let explains_step = matches!(line, Line::Text(_)) && is_inspecting(state, view);

    match line {
        _ if buttons == Buttons::None => None,
        Line::Search | Line::Comparison | Line::Invitation | Line::BrokenFix(..) => None,
        Line::Lies => Some(Button::SendLies),
        Line::ClauseOff(_) => Some(Button::ShowMe),
        _ if can_skip => Some(Button::Skip),
        Line::Headline(_) => None,
        _ if may_restore && state.fails_without_rule() => Some(Button::ReplayWithRule),
        Line::Outcome(outcome) if outcome.sequel.is_some() => Some(Button::Outcome(outcome)),
        _ if may_leave && !explains_step && state.invites_to_challenge() => {
            Some(Button::FirstChallenge)
        }
        // On a card, time only moves forward.
        Line::Outcome(outcome) if outcome.earlier.is_some() && state.shows_card() => None,
        Line::Outcome(outcome) if has_button(view, outcome) => Some(Button::Outcome(outcome)),
        _ if may_leave && state.run_to_show().is_some() => Some(Button::ShowMe),
        _ => None,
    }
}

/// True for a run of FLP's game, unless it was shared with other pictures.
fn shows_game(state: &PageState, view: &RunView) -> bool {
    if view.opens.0 != ViewKind::Game {
        return false;
    }

    let views = state.open_figure().views().filter(|_| state.is_shared());
    views.is_none_or(|views| views.contains(ViewKind::Game))
}

/// True while a search is open. A counterexample's result is true only at its last step.
fn shows_search(state: &PageState, view: &RunView) -> bool {
    let Some(found) = state.current_counterexample() else { return state.search.is_some() };
    view.step == found.last_step && !state.playback.is_passing()
}

/// Returns the index of the rule whose clause is off, while nothing has been tried without it.
fn untried_rule(state: &PageState, view: &RunView) -> Option<usize> {
    let is_scenario = view.scenario.is_some() && !view.screen.is_opening;
    let has_moves = view.script.is_changed && !view.screen.acted.is_empty();
    let is_tried = is_scenario || has_moves || state.search.is_some();
    let is_inspecting = state.playback.is_paused() && view.step > 0 && !view.quiescent;
    let has_news = (is_inspecting || view.failed_property.is_some()) && !state.hides_violation();
    if is_tried || has_news || !state.card_has_rules() {
        return None;
    }
    state.run_to_show().and(state.off_switch()).map(|switch| switch.rule)
}

/// Returns the outcome, unless it could give away an answer or the author has written the ending.
fn shown_outcome<'a>(state: &PageState, view: &'a RunView) -> Option<&'a Outcome> {
    let is_narrated = !view.script.is_changed && !view.notes.is_empty();
    let has_other_text = is_narrated || state.search.is_some() || state.awaits_difference();
    let outcome = reached_outcome(view).filter(|_| state.plays_to_outcome() && !has_other_text);
    outcome.filter(|outcome| !is_outdated(state, view, outcome))
}

/// True if the visitor has paused a run of their own, and wants to know about its current step.
fn is_inspecting(state: &PageState, view: &RunView) -> bool {
    let is_own = state.screen == Screen::Play && view.notes.is_empty();
    is_own && state.playback.is_paused() && view.step > 0
}

/// True if the visitor has stepped past an outcome. A failure stays, and so does any result at the
/// end of the run.
fn is_outdated(state: &PageState, view: &RunView, outcome: &Outcome) -> bool {
    let is_at_end = view.quiescent || view.step == view.script.length;
    let is_past = outcome.step < view.step && !is_at_end;
    is_past && is_inspecting(state, view) && has_survived(view, outcome)
}

/// Returns the run's conclusion, or else the latest remark, or else its event or description.
fn commentary<'a>(state: &PageState, view: &'a RunView, captions: &[StepNote]) -> Line<'a> {
    let is_free = state.script().is_some();
    let is_told = state.is_story() && captions.first().is_some_and(|first| first.step <= view.step);
    let latest = latest_remark(view, captions, is_free && !is_told);
    let conclusion = view.conclusion.as_ref().filter(|it| is_free && !is_outdated(state, view, it));
    let is_playing = state.playback.is_playing();
    // The description would only flash before the first caption of an opening. A shared run has
    // none of those captions.
    let would_flash = view.screen.is_opening && is_playing && !Story::has_stretches(view);
    // Without a scenario of its own, a run has the description of the correct algorithm.
    let is_scenario = view.script.is_built_in && !view.screen.is_opening;
    let is_untrue = view.off_rule.is_some() && !is_scenario;
    let has_description = !would_flash && !is_untrue && state.search.is_none();
    let is_key_step = captions.iter().any(|caption| caption.step == view.step)
        && view.script.violation.as_ref().is_some_and(|violation| violation.step > view.step);

    match (latest, conclusion) {
        // An author's caption keeps its words, and takes the colour of a failure.
        (Some(remark), Some(it)) if remark.step >= it.step && is_written(view, remark.step) => {
            Line::Remark(remark, conclusion)
        }
        (_, Some(conclusion)) if state.playback.is_passing() => Line::Headline(conclusion),
        // A key step has the caption that it has in a figure, even if another property has failed.
        (Some(remark), Some(_)) if is_key_step => Line::Remark(remark, conclusion),
        (_, Some(conclusion)) => Line::Conclusion(conclusion),
        (Some(it), _) if it.step < view.step && is_inspecting(state, view) => {
            Line::Text(&view.happened)
        }
        (Some(it), _) if it.step == view.step && state.playback.is_paused() => {
            Line::Remark(it.in_full(view), None)
        }
        (Some(remark), _) => Line::Remark(remark, None),
        _ if view.step > 0 && !is_playing => Line::Text(&view.happened),
        _ if is_free && has_description => Line::Text(&view.about),
        // A run with another size has lost the captions of its opening.
        _ if is_free && (view.script.is_changed || is_untrue) => {
            Line::Text(BEGINNING.say(state.language))
        }
        _ => Line::Text(""),
    }
}

/// True if an author has written the caption of a step, or it quotes the values of a program.
fn is_written(view: &RunView, step: u32) -> bool {
    let is_authors = |stop: &Stop| matches!(stop.kind, StopKind::Caption | StopKind::Note);
    let mut stops = view.script.stops.iter().filter(|stop| stop.step == step);
    stops.any(|stop| is_authors(stop) || view.program.is_some())
}

/// True if the unchanged run of a lesson's section is at its last step, and may tell its result.
pub fn is_section_end(state: &PageState, view: &RunView) -> bool {
    let section = state.course.open_lesson.as_ref().and_then(|reading| reading.section());
    let is_at_end = section.is_some_and(|section| section.until == Some(view.step));
    is_at_end && !view.script.is_changed && !state.course.awaits_prediction()
}

/// Returns the outcome of the reader's action in a lesson or an exercise, judged if it has a task.
fn readers_outcome<'a>(state: &PageState, view: &'a RunView) -> Option<Line<'a>> {
    let outcome = reached_outcome(view).filter(|outcome| outcome.assumed.is_none())?;
    if !view.script.is_changed || state.course.awaits_prediction() || view.opens.0 == ViewKind::Game
    {
        return None;
    }
    Some(if state.course.has_task() { Line::Attempt(outcome) } else { Line::Outcome(outcome) })
}

/// Returns the event of the current step. During playback, that of the latest stop or action stays.
fn event<'a>(state: &'a PageState, view: &'a RunView) -> Line<'a> {
    let stops = state.course.stops(view.target);
    let actions = view.screen.acted.iter().map(|action| action.step);
    let latest = stops.iter().copied().chain(actions).filter(|step| *step <= view.step).max();
    let step = if state.playback.is_playing() { latest.unwrap_or(0) } else { view.step };

    let text = match state.log.get(&step) {
        _ if step == 0 => BEGINNING.say(state.language),
        _ if step == view.step => &view.happened,
        Some(event) => &event.text,
        None => "",
    };
    let stop = lettered(view, &stops).iter().position(|stop| *stop == step);
    stop.map_or(Line::Text(text), |index| Line::Stop(index, text))
}

/// Returns the stops that get letters. They belong to the section's run, and not to the reader's.
pub fn lettered<'a>(view: &RunView, stops: &'a [u32]) -> &'a [u32] {
    if view.script.is_changed || stops.len() < 2 { &[] } else { stops }
}
