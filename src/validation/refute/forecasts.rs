//! Checks that a text states as fact only what has happened by its step, and that a story which
//! stops early has a forecast that comes true.

use super::narration::Facts;
use super::outcomes::open;
use super::{FalseClaim, sentences};
use bivalent_session::{Link, OpenRun};
use bivalent_wire::words::Language::{Chinese, English};
use bivalent_wire::{Outcome, OutcomeKind, Story};

/// The words with which every forecast begins.
pub(super) const CONDITION: &str = "If the run goes on";

/// The words after which a text gives the reasons of its forecast.
const REASONS: &str = "In that run:";

/// Checks the forecast of a story, and the outcome's sentence. The run is at the story's last step.
pub fn check(run: &mut OpenRun, story: &Story) -> Result<(), FalseClaim> {
    if let Some(forecast) = &story.forecast {
        check_comes_true(forecast)?;
    }

    let view = run.view(English);
    let Some(outcome) = run.outcomes().outcome_so_far(English) else { return Ok(()) };
    let text = outcome.text(English);
    let fail = |flaw: &str| {
        let description = format!("at step {}, {flaw}: {text}", view.step);
        Err(FalseClaim { claim: "a forecast", description })
    };

    let chinese = run.outcomes().outcome_so_far(Chinese).unwrap_or_default().text(Chinese);
    if let Some(gap) = sentences::gap(&text).or_else(|| sentences::gap(&chinese)) {
        return fail(&gap);
    }
    if outcome.is_forecast && !text.contains(CONDITION) {
        return fail("it does not say that it is one");
    }
    let starts_in_past = outcome.is_forecast && outcome.step < view.step;
    if starts_in_past && !text.contains(&format!("from step {}", outcome.step)) {
        return fail("it assumes a request in the past, and does not say so");
    }
    let is_open =
        story.outcome.is_none() && view.failed_property.is_none() && !run.is_within_script();
    if outcome.is_forecast && is_open && Story::has_actions(&view) && story.forecast.is_none() {
        return fail("the story lacks it");
    }

    // An outcome that has been reached is checked at its own step.
    if outcome.step < view.step || outcome.kind == OutcomeKind::Violated {
        return Ok(());
    }
    let goal = run.goal();
    let facts = Facts { run, view: &view, goal, answer: None, has_added_request: None };
    match facts.read(&stated_facts(&text)).false_claim {
        Some(rest) => fail(&format!("`{rest}` has not happened")),
        None => Ok(()),
    }
}

/// Returns the sentences of a text that are no forecasts.
fn stated_facts(text: &str) -> String {
    let text = text.split_once(REASONS).map_or(text, |(before, _)| before);
    text.split_inclusive(". ").filter(|sentence| !sentence.starts_with(CONDITION)).collect()
}

fn check_comes_true(forecast: &Outcome) -> Result<(), FalseClaim> {
    let text = forecast.text(English);
    let fail = |flaw: String| {
        Err(FalseClaim { claim: "a forecast", description: format!("{flaw}: {text}") })
    };
    if !text.contains(CONDITION) {
        return fail("it does not say that it is one".to_owned());
    }

    let Some(mut run) = Link::read(&forecast.link).ok().and_then(|link| open(link.scenario)) else {
        return fail("its link does not open".to_owned());
    };
    // Verdicts word violations, and are checked elsewhere.
    if forecast.kind == OutcomeKind::Violated {
        return Ok(());
    }
    let view = run.view_without_outcome(English);
    let goal = run.goal();
    let facts = Facts { run: &run, view: &view, goal, answer: None, has_added_request: None };
    match facts.read(&text).false_claim {
        Some(rest) => fail(format!("its link differs at `{rest}`")),
        None => Ok(()),
    }
}
