//! The error from opening a scenario link or a file.

use crate::notation::NotationError;
use bivalent_history::lab::HistoryEditorError;
use bivalent_overlay::open::OverlayError;
use bivalent_session::{LinkError, LoadError};
use bivalent_wire::words::LocalizedError;

/// The reason why a scenario link, a file or a saved session cannot be opened.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum OpenError {
    /// A run of a protocol cannot be opened.
    #[error(transparent)]
    Run(#[from] LoadError),
    /// A diagram, a table or a block is malformed.
    #[error(transparent)]
    Notation(#[from] NotationError),
    /// An overlay network cannot be opened.
    #[error(transparent)]
    Overlay(#[from] OverlayError),
    /// A history of operations cannot be opened.
    #[error(transparent)]
    History(#[from] HistoryEditorError),
}

impl From<LinkError> for OpenError {
    fn from(error: LinkError) -> Self {
        Self::Run(error.into())
    }
}

impl LocalizedError for OpenError {
    fn chinese(&self) -> String {
        match self {
            Self::Run(error) => error.chinese(),
            Self::Notation(error) => error.chinese(),
            Self::Overlay(error) => error.chinese(),
            Self::History(error) => error.chinese(),
        }
    }
}
