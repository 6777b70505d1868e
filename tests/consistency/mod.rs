//! Tests of histories and their consistency.

mod every_format;
mod history_files;
mod history_reasons;
mod one_verdict;
mod verdicts;
