//! An open run of one protocol: its branches, its views, and the links and files that it is saved as.
//!
//! This crate knows the protocols by their registry. It does not know the model checker, the overlays
//! or its caller.

mod explain;
mod file;
mod hindsight;
mod kept;
mod link;
mod mend;
mod rounds;
mod run;
mod tally;
mod until;
mod view;

pub use file::{BadFile, events_of, import, json};
pub use kept::BadKept;
pub use link::{Link, LinkError, built_in_link, built_in_link_at};
pub use mend::mend;
pub use rounds::fair_rounds;
pub use run::Session;
pub use view::{portraits, tell};

use bivalent_engine::run::{BadInput, Scenario};
use bivalent_protocols::AnyProtocol;
use kept::Kept;

/// An error from opening a run.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LoadError {
    /// The link cannot be parsed.
    #[error(transparent)]
    Link(#[from] LinkError),
    /// The link contains an input that the protocol does not accept.
    #[error(transparent)]
    Input(#[from] BadInput),
    /// The saved tree of branches cannot be parsed.
    #[error(transparent)]
    Kept(#[from] BadKept),
    /// A file cannot be imported.
    #[error(transparent)]
    File(#[from] BadFile),
}

/// Opens a link (a whole URL or its fragment) at its first step.
///
/// # Errors
/// Returns an error that says what is wrong with the link and what was expected.
pub fn open(text: &str) -> Result<Box<Session>, LoadError> {
    start(Link::read(text)?)
}

/// Returns the link of a scenario.
pub fn link_of(scenario: Scenario) -> String {
    Link { scenario, checks: Vec::new() }.text()
}

/// Opens a parsed link at its first step.
///
/// # Errors
/// Returns an error if the link contains an input that the protocol does not accept.
pub fn start(link: Link) -> Result<Box<Session>, LoadError> {
    begin(link, None)
}

/// Opens a parsed link at the step given by its `at` field.
///
/// # Errors
/// Returns an error if the link contains an input that the protocol does not accept.
pub fn arrive(link: Link) -> Result<Box<Session>, LoadError> {
    let at = link.scenario.at;
    let mut session = start(link)?;
    session.seek(at);
    Ok(session)
}

/// Opens a parsed link. `damage` is the error that made it incomplete, if it was salvaged.
fn begin(link: Link, damage: Option<LoadError>) -> Result<Box<Session>, LoadError> {
    let name = link.scenario.protocol;
    let unknown = || LoadError::Link(LinkError::Protocol { name: name.to_owned() });
    let protocol = AnyProtocol::named(name).ok_or_else(unknown)?;
    Ok(Box::new(Session::new(protocol, link, damage)?))
}

/// Opens a saved tree of branches.
///
/// # Errors
/// Returns an error if the text is malformed or contains an input that the protocol does not
/// accept.
pub fn restore(text: &str) -> Result<Box<Session>, LoadError> {
    let kept = Kept::read(text)?;
    let name = kept.protocol();
    let unknown = || LoadError::Link(LinkError::Protocol { name: name.to_owned() });
    let protocol = AnyProtocol::named(name).ok_or_else(unknown)?;
    Ok(Box::new(Session::restored(protocol, kept)?))
}
