//! An open run of one protocol: its branches, its views, and the links and files that it is saved as.
//!
//! This crate knows the protocols by their registry. It does not know the model checker, the overlays
//! or its caller.

mod avoidability;
mod event_counts;
mod explain;
mod file;
mod link;
mod rounds;
mod run;
mod salvage;
mod saved;
mod until;
mod view;

pub use file::{RunFileError, import, json, recent_events};
pub use link::{Link, LinkError, built_in_link, built_in_link_at};
pub use rounds::fair_rounds;
pub use run::OpenRun;
pub use salvage::salvage;
pub use saved::SavedTreeError;
pub use view::{describe, process_summaries};

use bivalent_engine::run::{InputError, Scenario};
use bivalent_protocols::AnyProtocol;
use saved::SavedTree;

/// An error from opening a run.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LoadError {
    /// The link cannot be parsed.
    #[error(transparent)]
    Link(#[from] LinkError),
    /// The link contains an input that the protocol does not accept.
    #[error(transparent)]
    Input(#[from] InputError),
    /// The saved tree of branches cannot be parsed.
    #[error(transparent)]
    Kept(#[from] SavedTreeError),
    /// A file cannot be imported.
    #[error(transparent)]
    File(#[from] RunFileError),
}

/// Opens a link (a whole URL or its fragment) at its first step.
///
/// # Errors
/// Returns an error that says what is wrong with the link and what was expected.
pub fn open(text: &str) -> Result<Box<OpenRun>, LoadError> {
    open_at_start(Link::read(text)?)
}

/// Returns the link of a scenario.
pub fn link_of(scenario: Scenario) -> String {
    Link { scenario, checks: Vec::new() }.text()
}

/// Opens a parsed link at its first step.
///
/// # Errors
/// Returns an error if the link contains an input that the protocol does not accept.
pub fn open_at_start(link: Link) -> Result<Box<OpenRun>, LoadError> {
    open_link(link, None)
}

/// Opens a parsed link at the step given by its `at` field.
///
/// # Errors
/// Returns an error if the link contains an input that the protocol does not accept.
pub fn open_at_link_step(link: Link) -> Result<Box<OpenRun>, LoadError> {
    let at = link.scenario.at;
    let mut session = open_at_start(link)?;
    session.seek(at);
    Ok(session)
}

/// Opens a parsed link. `damage` is the error that made it incomplete, if it was salvaged.
fn open_link(link: Link, damage: Option<LoadError>) -> Result<Box<OpenRun>, LoadError> {
    let name = link.scenario.protocol;
    let unknown = || LoadError::Link(LinkError::Protocol { name: name.to_owned() });
    let protocol = AnyProtocol::named(name).ok_or_else(unknown)?;
    Ok(Box::new(OpenRun::new(protocol, link, damage)?))
}

/// Opens a saved tree of branches.
///
/// # Errors
/// Returns an error if the text is malformed or contains an input that the protocol does not
/// accept.
pub fn restore(text: &str) -> Result<Box<OpenRun>, LoadError> {
    let saved = SavedTree::read(text)?;
    let name = saved.protocol();
    let unknown = || LoadError::Link(LinkError::Protocol { name: name.to_owned() });
    let protocol = AnyProtocol::named(name).ok_or_else(unknown)?;
    Ok(Box::new(OpenRun::restored(protocol, saved)?))
}
