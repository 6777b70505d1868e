//! Tests of histories and their consistency.

mod every_format;
mod history_arrows;
mod history_files;
mod history_pictures;
mod history_reasons;
mod one_verdict;
mod verdicts;
