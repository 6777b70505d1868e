//! The source from which a figure is recorded.

use bivalent_history::lab::HistoryEditor;

/// The link of a figure, and the file of its history if the link holds only an excerpt.
///
/// The verdicts on that file are not part of the link, whose reader could not check them.
#[derive(Clone, Copy)]
pub struct FigureSource<'a> {
    pub link: &'a str,
    /// The editor that has the file open. It is ignored unless the link is that file's excerpt.
    pub file: Option<&'a HistoryEditor>,
}

impl<'a, T: AsRef<str> + ?Sized> From<&'a T> for FigureSource<'a> {
    fn from(link: &'a T) -> Self {
        Self { link: link.as_ref(), file: None }
    }
}
