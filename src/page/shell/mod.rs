//! The frame around the open document: header, side panel, actions, help, settings, keyboard shortcuts and notices.

pub mod actions;
pub mod dialogs;
pub mod document;
pub mod engine_error;
pub mod header;
pub mod help;
mod identifiers;
pub mod keyboard;
mod model;
mod open_file;
pub mod preferences;
pub mod setup;
pub mod side_panel;
pub mod storage;
pub mod system_size;
pub mod toast;
pub mod update;
pub mod workbench_layout;
