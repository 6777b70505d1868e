//! Tells the story of a run with its picture. Figures, embeds and *Share* all get it from here.

use crate::{OpenError, OpenRun, recent_events};
use bivalent_draw::{EventCache, PictureOptions, draw_run};
use bivalent_engine::run::Scenario;
use bivalent_session::illustrated_story;
use bivalent_wire::Story;
use bivalent_wire::words::Language;

/// The width of an article's column, in pixels.
const WIDTH: f64 = 700.0;

/// The limits within which a diagram is taken in as one picture.
const MAX_ARROWS: usize = 30;
const MAX_HEIGHT: f64 = 800.0;

/// The number of steps beyond which no diagram is tried.
const MAX_STEPS: u32 = 400;

/// Returns the story of a run up to step `end`. With `None`, it goes on to the run's outcome.
pub fn tell(scenario: Scenario, end: Option<u32>, language: Language) -> Result<Story, OpenError> {
    Ok(illustrated_story(scenario, end, language, diagram_fits)?)
}

fn diagram_fits(run: &mut OpenRun) -> bool {
    if run.current_step() > MAX_STEPS {
        return false;
    }

    // A link has the same picture in every language.
    let language = Language::English;
    let view = run.view_without_outcome(language);
    let events: EventCache = recent_events(run, MAX_STEPS + 1, language).into_iter().collect();
    let diagram = draw_run(&view, &events, &PictureOptions::new(&run.figure(), WIDTH, language));
    diagram.plan.arrows.len() <= MAX_ARROWS && diagram.size.height <= MAX_HEIGHT
}
