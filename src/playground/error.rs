//! The error from opening a link or a file.

use bivalent_engine::run::BadInput;
use bivalent_history::lab::BadLab;
use bivalent_overlay::open::OverlayError;
use bivalent_session::{BadFile, BadKept, LinkError, LoadError};
use bivalent_wire::words::Explain;

/// The reason why a link, a file or a saved session cannot be opened.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum OpenError {
    /// The link cannot be read.
    #[error(transparent)]
    Link(#[from] LinkError),
    /// The link contains an input that the protocol does not accept.
    #[error(transparent)]
    Input(#[from] BadInput),
    /// What was kept cannot be read.
    #[error(transparent)]
    Kept(#[from] BadKept),
    /// A file cannot be imported.
    #[error(transparent)]
    File(#[from] BadFile),
    /// An overlay cannot be opened.
    #[error(transparent)]
    Overlay(#[from] OverlayError),
    /// A history of operations cannot be opened.
    #[error(transparent)]
    Lab(#[from] BadLab),
}

impl From<LoadError> for OpenError {
    fn from(error: LoadError) -> Self {
        match error {
            LoadError::Link(error) => Self::Link(error),
            LoadError::Input(error) => Self::Input(error),
            LoadError::Kept(error) => Self::Kept(error),
            LoadError::File(error) => Self::File(error),
        }
    }
}

impl Explain for OpenError {
    fn chinese(&self) -> String {
        match self {
            Self::Link(error) => error.chinese(),
            Self::Input(error) => error.chinese(),
            Self::Kept(error) => error.chinese(),
            Self::File(error) => error.chinese(),
            Self::Overlay(error) => error.chinese(),
            Self::Lab(error) => error.chinese(),
        }
    }
}
