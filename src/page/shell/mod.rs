//! The frame around the open document: header, help, settings, keyboard shortcuts and notices.

pub mod engine_error;
pub mod header;
pub mod help;
pub mod keyboard;
pub mod seeded_bugs;
pub mod setup;
pub mod update;
