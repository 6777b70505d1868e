//! Exports an open run as a JSON file, and imports one.

use super::{OpenRun, open_at_link_step};
use crate::link::{LoadError, read_run_file, write_run_file};
use crate::run::Run;
use bivalent_wire::EventView;
use bivalent_wire::words::Language;

/// The maximum number of events in a file. The latest ones are kept.
const MAX_EVENTS: u32 = 10_000;

/// The maximum number of events requested from the session at once.
const EVENTS_PER_BATCH: u32 = 4000;

/// Returns the open run up to its current step as JSON, one event per line. `vector` gives the
/// events' vector timestamps.
pub fn export_run_json(
    run: &mut OpenRun,
    vector: &dyn Fn(&EventView) -> Option<Vec<u32>>,
    language: Language,
) -> String {
    let view = run.view(language);
    let events = recent_events(run, MAX_EVENTS, language);
    write_run_file(&view, &run.link(), &events, vector, language)
}

/// Returns the last `max_events` events up to the current step.
pub fn recent_events(run: &Run, max_events: u32, language: Language) -> Vec<EventView> {
    let end = run.current_step() + 1;
    let first = end.saturating_sub(max_events);
    let batches = (first..end).step_by(EVENTS_PER_BATCH as usize);
    batches
        .flat_map(|from| run.events(from, (from + EVENTS_PER_BATCH).min(end), language).events)
        .collect()
}

/// Opens a file written by [`export_run_json`], or a scenario URL, at the step that it specifies.
///
/// # Errors
/// Returns an error that says what is wrong and what was expected.
pub fn import_run(text: &str) -> Result<Box<OpenRun>, LoadError> {
    open_at_link_step(read_run_file(text)?)
}
