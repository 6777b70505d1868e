//! Wrappers of browser APIs that never panic, and the connection to a worker.

pub mod boot;
pub mod browser;
pub mod canvas;
pub mod client;
pub mod files;
pub mod focus;
pub mod job;
pub mod keys;
pub mod listeners;
pub mod location;
pub mod media;
pub mod press;
pub mod scroll;
pub mod storage;
pub mod theme;
pub mod throttle;
pub mod timers;
pub mod touch;
pub mod viewport;
