//! The result of checking the editor's text.

use crate::link::figure::FigureFiles;
use crate::{DiagnosticView, ExportedFile};
use serde::{Deserialize, Serialize};

/// What is known about a text after one stage of its check. Lines are counted from 1.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TextCheck {
    /// The block that stands for a pasted document, link or log. Lines are then counted in it.
    pub converted: Option<String>,
    /// The lines that would turn a bare program into an equivalent block; otherwise empty.
    pub header: String,
    /// The link of the run before any search.
    pub start: Option<String>,
    /// The source of the program that the link runs.
    pub program: Option<String>,
    pub result: CheckResult,
    /// The answer, such as `Counterexample in 6 steps.`
    pub headline: String,
    /// The qualifications of the answer.
    pub detail: String,
    /// The line that the answer names.
    pub line: Option<u32>,
    pub errors: Vec<DiagnosticView>,
    pub warnings: Vec<DiagnosticView>,
    pub figure: Option<CheckedFigure>,
    /// True if `checkFurther` has a stage to run: the search, the experiment, or the search of a fix.
    pub has_more: bool,
    /// True if a fix is still to be searched.
    #[serde(default)]
    pub judges_fixes: bool,
    /// True if the search has found no failure, and a longer one would try nothing new.
    #[serde(default)]
    pub is_exhausted: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum CheckResult {
    /// The text is valid, and its run is yet to be found.
    #[default]
    Pending,
    Error,
    Counterexample,
    Proved,
    NotProved,
    /// The program has no property to check.
    NoProperty,
    /// The text asks for no search.
    Shown,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct CheckedFigure {
    pub title: String,
    /// The link that opens the figure, with the results of its fixes.
    pub link: String,
    pub files: FigureFiles,
    /// The cause of the run's failure, with code between backticks.
    #[serde(default)]
    pub cause: Option<String>,
    /// The original run, and then those of its what-ifs.
    pub tracks: Vec<CheckedTrack>,
}

/// One run of a figure, and the lines of the text that belong to it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct CheckedTrack {
    /// The setting that a fix changes, or else the what-if's number. The original has none.
    pub key: Option<String>,
    /// True for the what-if that lacks the cause of the failure. The text has no lines for it.
    #[serde(default)]
    pub is_safe_run: bool,
    /// The link at the last step.
    pub link: String,
    /// The number of the first of the `steps`.
    pub first: u32,
    pub steps: Vec<CheckedStep>,
    /// The lines of a block, without indentation, that keep what the first written caption would
    /// replace: the generated captions, and the settings that go with them.
    #[serde(default)]
    pub generated: Vec<String>,
    /// The lines that depend on the fix.
    pub marked: Vec<u32>,
    /// The still picture, as SVG.
    pub poster: ExportedFile,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct CheckedStep {
    /// The first and last line that the step ran.
    pub lines: Option<(u32, u32)>,
    /// The words before the colon of a caption for this step.
    pub name: String,
}
