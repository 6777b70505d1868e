//! The lines of a block that only the engine can turn into fields of its link.

/// The lines that [`Block::link`](super::Block::link) leaves out. Lines are counted from 1.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Pending {
    pub program: Option<ProgramLine>,
    /// The line `run: counterexample`.
    pub search: Option<usize>,
    pub fields: Vec<FieldLine>,
    pub captions: Vec<CaptionLine>,
    /// True if the block has the line [`KEEP_CAPTIONS`](super::KEEP_CAPTIONS).
    pub keeps_generated_captions: bool,
}

/// The line that names or starts a block's program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProgramLine {
    pub line: usize,
    pub source: ProgramSource,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProgramSource {
    /// A path from the folder of the Markdown file.
    File(String),
    /// The rest of the block.
    Inline(String),
}

/// A line such as `n: 4`, which sets a field of the link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldLine {
    pub line: usize,
    pub key: String,
    pub value: String,
}

/// A caption, or a note at an event, that names its step without a number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CaptionLine {
    pub line: usize,
    pub step: StepName,
    pub text: String,
    /// True for a line `point at`.
    pub is_point: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StepName {
    Last,
    /// The first step whose description contains this text.
    Containing(String),
}
