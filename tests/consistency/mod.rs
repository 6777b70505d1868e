//! Tests of histories and their consistency.

mod history_files;
mod history_reasons;
mod verdicts;
