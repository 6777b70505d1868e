//! An open simulation run of one protocol: its branches, its display data, and the URLs and files
//! that it is saved as.
//!
//! This crate looks protocols up in their registry. It does not depend on the model checker, the
//! overlay networks or its caller.

mod chapters;
mod command_number;
mod damaged_link;
mod describe;
mod link;
pub mod outcome;
mod overlay;
mod perform;
mod recent;
mod rounds;
mod run;
mod script_view;
mod story;
mod switch;
mod view;

pub use damaged_link::open_leniently;
pub use describe::{event_view, message_text_from_id};
pub use link::file::{RunFileError, export_run_json, import_run, recent_events};
pub use link::saved::SavedTreeError;
pub use link::{Link, LinkError, built_in_link, built_in_link_at};
pub use outcome::blocked_reason;
pub use perform::{PerformError, timed_gesture};
pub use rounds::fair_rounds;
pub use run::OpenRun;
pub use run::chosen::chosen_steps;
pub use run::trace::TracePart;
pub use story::{illustrated_story, story};
pub use view::process_summaries;

use bivalent_engine::run::{InputError, Scenario};
use bivalent_protocols::AnyProtocol;
use link::saved::SavedTree;

/// An error from opening a run.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LoadError {
    /// The scenario URL cannot be parsed.
    #[error(transparent)]
    Link(#[from] LinkError),
    /// The scenario URL contains an input that the protocol does not accept.
    #[error(transparent)]
    Input(#[from] InputError),
    /// The saved text of a run and its branches cannot be parsed.
    #[error(transparent)]
    Kept(#[from] SavedTreeError),
    /// A file cannot be imported.
    #[error(transparent)]
    File(#[from] RunFileError),
}

/// Opens the run that a scenario URL, or just its fragment, describes, at the first step.
///
/// # Errors
/// Returns an error that says what is wrong with the URL and what was expected.
pub fn open_url(text: &str) -> Result<Box<OpenRun>, LoadError> {
    open_at_start(Link::read(text)?)
}

/// Returns the shareable URL fragment that encodes a scenario.
pub fn link_of(scenario: Scenario) -> String {
    Link { scenario, checks: Vec::new() }.text()
}

/// Opens the run that a parsed scenario URL describes, at its first step.
///
/// # Errors
/// Returns an error if the scenario contains an input that the protocol does not accept.
pub fn open_at_start(link: Link) -> Result<Box<OpenRun>, LoadError> {
    open_link(link, None)
}

/// Opens the run that a parsed scenario URL describes, at the step given by its `at` field.
///
/// # Errors
/// Returns an error if the scenario contains an input that the protocol does not accept.
pub fn open_at_link_step(link: Link) -> Result<Box<OpenRun>, LoadError> {
    let at = link.scenario.at;
    let mut session = open_at_start(link)?;
    session.seek(at);
    Ok(session)
}

/// Opens the run that a parsed scenario URL describes. If only part of the URL could be parsed,
/// `damage` is the parse error.
fn open_link(link: Link, damage: Option<LoadError>) -> Result<Box<OpenRun>, LoadError> {
    let protocol = find_protocol(link.scenario.protocol)?;
    Ok(Box::new(OpenRun::new(protocol, link, damage)?))
}

/// Reopens a run, with all its branches, from the text that it was saved as.
///
/// # Errors
/// Returns an error if the text is malformed or contains an input that the protocol does not
/// accept.
pub fn restore_saved_run(text: &str) -> Result<Box<OpenRun>, LoadError> {
    let saved = SavedTree::parse(text)?;
    let protocol = find_protocol(saved.protocol())?;
    Ok(Box::new(OpenRun::restored(protocol, saved)?))
}

fn find_protocol(name: &str) -> Result<AnyProtocol, LinkError> {
    AnyProtocol::from_name(name).ok_or_else(|| LinkError::Protocol { name: name.to_owned() })
}
