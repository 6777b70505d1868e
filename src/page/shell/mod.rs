//! The frame around the open document: header, help, settings, keyboard shortcuts and notices.

pub mod dialogs;
pub mod engine_error;
pub mod header;
pub mod help;
pub mod keyboard;
pub mod preferences;
pub mod run_layout;
pub mod seeded_bugs;
pub mod setup;
pub mod toast;
pub mod update;
